//! The whole simulation: the protocol, seen from outside.

use crate::import::Data;
use crate::protocol::{Due, Protocol};
use crate::settings::{Action, ConflictResolution, Settings};
use crate::types::*;
use explainer::{Event, Names, Simulation};
use sim::Micros;
use std::ops::{Deref, DerefMut};
use std::rc::Rc;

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
    type Data = Data;

    fn new(settings: &Settings, seed: u64, data: &Data) -> World {
        World::named(settings, seed, data, &Names::default())
    }

    fn named(settings: &Settings, seed: u64, data: &Data, names: &Names) -> World {
        let mut world = World(Protocol::new(settings, seed, data, names));
        world.announce(data);
        world
    }

    fn advance(&mut self, to: Micros) {
        while let Some((at, due)) = self.queue.pop(to) {
            self.process(at, due);
        }
    }

    /// The time at which the simulation is expected to become idle, based on the events scheduled
    /// so far.
    fn settled(&self) -> Micros {
        let unequal =
            !self.setup.settings.anti_entropy_interval.is_zero() && self.replicas_differ();
        let compares = |id: u32| {
            self.background_message(id)
                .is_some_and(|it| matches!(it.kind, MessageKind::Merkle | MessageKind::Stream))
        };
        let due = self.queue.iter().filter(|(_, due)| match due {
            Due::Replay(node) => self.can_replay(*node),
            Due::AntiEntropy => unequal,
            // Automatic anti-entropy never ends, so ignore its messages once all replicas agree.
            Due::ArriveInBackground(id, _) => {
                unequal || self.setup.settings.anti_entropy_interval.is_zero() || !compares(*id)
            }
            _ => true,
        });
        let span = self.setup.settings.capped_load_duration().micros();
        let load = if self.setup.settings.load > 0 { span } else { 0 };
        due.map(|(at, _)| at).max().unwrap_or(0).max(load).max(self.days_over_at())
    }

    fn events(&self) -> &[Event] {
        self.logged_events()
    }

    /// Checkpoints share the run's history. If it counted for each of them, a long run would keep
    /// few, and seek slowly.
    fn bytes(&self, earlier: &World) -> usize {
        /// What the records and the checks keep of one operation.
        const HISTORY_BYTES: usize = 250;
        /// The last pages of what one client knows of one key, which a change copies.
        const PAGE_BYTES: usize = 1_500;
        let is_new = |op: &&Rc<Op>| earlier.op(op.id).is_none_or(|old| !Rc::ptr_eq(old, op));
        let of_op = |op: &Rc<Op>| {
            size_of::<Op>()
                + op.messages.capacity() * size_of::<Message>()
                + op.replies.capacity() * size_of::<Reply>()
        };
        let begun = self.next_op.saturating_sub(earlier.next_op) as usize;
        let pages = begun.min(self.clients.len() * self.setup.replicas.len());
        let events = self.logged_events();
        let log = if Rc::ptr_eq(events, earlier.logged_events()) {
            0
        } else {
            3 * sim::estimated_bytes(events)
        };
        let pointers = self.ops.len() * size_of::<usize>() + self.written.len();
        let state =
            sim::estimated_bytes(&(&self.nodes, &self.clients, &self.background, &self.queue));
        let ops: usize = self.ops.iter().filter(is_new).map(of_op).sum();
        let has_siblings =
            self.setup.settings.conflict_resolution == ConflictResolution::VectorClocks;
        let history = begun * HISTORY_BYTES * if has_siblings { 3 } else { 1 };
        ops + history + pages * PAGE_BYTES + log + pointers + state
    }
}
