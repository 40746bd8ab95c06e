//! The whole simulation: the protocol, seen from outside.

use crate::import::Traces;
use crate::latest_action::READING_TIME;
use crate::picture::GLIDE;
use crate::protocol::{Due, Protocol};
use crate::settings::{Action, Settings};
use crate::types::*;
use explainer::{Event, Names, Simulation};
use sim::Micros;
use std::ops::{Deref, DerefMut};

/// The memory of an event with its texts, and that of a key in the lists of an eviction policy.
const EVENT_BYTES: usize = 250;
const POLICY_BYTES_PER_KEY: usize = 32;

/// The protocol, and the right to read its observer. The protocol's own methods never get a
/// `World`.
#[derive(Clone, Hash)]
pub struct World(Protocol);

impl Deref for World {
    type Target = Protocol;

    fn deref(&self) -> &Protocol {
        &self.0
    }
}

impl DerefMut for World {
    fn deref_mut(&mut self) -> &mut Protocol {
        &mut self.0
    }
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = Traces;

    fn new(settings: &Settings, seed: u64, data: &Traces) -> World {
        World::named(settings, seed, data, &Names::default())
    }

    fn named(settings: &Settings, seed: u64, _data: &Traces, names: &Names) -> World {
        let mut world = World(Protocol::new(settings, seed, names));
        world.report_start();
        if !settings.is_steady {
            world.warm_up();
            world.plan();
        }
        world
    }

    /// Runs the simulation up to time `to`.
    fn advance(&mut self, to: Micros) {
        while let Some((at, due)) = self.queue.pop(to) {
            self.handle(at, due);
        }
        self.now = to;
    }

    /// The end of all work, and of the timers of stale entries. A workload always leaves some stale
    /// entries behind, so it waits only for the expiry of the key that the reader has last asked
    /// for.
    fn settled(&self) -> Micros {
        let stale = |id: NodeId, key: KeyId| {
            self.entry_in(id, key).filter(|entry| self.stale_since(entry).is_some())
        };
        let own_key = self.own_request().and_then(|id| self.request(id)).map(|request| request.key);
        let timers = self.queue.iter().filter(|(at, due)| match due {
            Due::Bound(id, key, since) => {
                stale(*id, *key).is_some_and(|entry| self.stale_since(entry) == Some(*since))
            }
            Due::Expire(id, key, _) if self.settings().rate == 0 || own_key == Some(*key) => {
                stale(*id, *key).is_some_and(|entry| entry.expires == Some(*at))
            }
            _ => false,
        });
        timers.map(|(at, _)| at).fold(self.work_ends(), Micros::max)
    }

    /// A workload would soon replace the result of an action, so playback rests on that result.
    fn played_until(&self) -> Option<Micros> {
        let shown = self
            .shown_action()
            .filter(|_| self.settings().rate > 0 && !self.settings().compares_writes)?;
        let is_broadcast =
            self.settings().broadcasts() && matches!(shown.action, Action::Write(..));
        let delivery = if is_broadcast { self.settings().broadcast_delay.micros() } else { 0 };
        Some(
            shown.completes_at(self)?
                + delivery
                + if shown.requests.is_empty() { READING_TIME } else { GLIDE },
        )
    }

    fn events(&self) -> &[Event] {
        self.logged_events()
    }

    /// An upper estimate from the lengths of the lists. A long run has a thousand checkpoints, and
    /// the default would visit every request for each of them.
    fn bytes(&self, _earlier: &World) -> usize {
        let per_key = size_of::<Row>()
            + self.nodes.len() * (size_of::<Option<Entry>>() + POLICY_BYTES_PER_KEY);
        self.requests.len() * size_of::<Request>()
            + self.entry_changes().len() * size_of::<EntryChange>()
            + self.commits.len() * size_of::<Commit>()
            + self.messages().len() * size_of::<Message>()
            + self.queue.count() * size_of::<(Micros, Due)>()
            + (self.db.serving.len() + self.db.waiting.len()) * size_of::<Job>()
            + self.events().len() * EVENT_BYTES
            + self.all_keys() as usize * per_key
    }
}
