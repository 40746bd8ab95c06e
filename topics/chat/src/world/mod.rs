//! Runs the models in simulated time. A run simulates one of three scenarios, called stages: a
//! conversation ([`talk`]), a channel with many readers, or one user's presence.

pub mod channel;
pub mod presence;
pub mod talk;

use crate::readouts::Invariant;
use crate::settings::{Action, Settings, Show};
use crate::subjects::SubjectKind;
use channel::Channel;
use draw::scene::Subject;
use explainer::report::Violations;
use explainer::{Event, Simulation, Tone};
use presence::Presence;
use sim::{MS, Micros, SECOND};
use talk::Talk;

/// The time between a phone and its server.
pub const OUTER_DELAY: Micros = 150 * MS;
/// The time between two machines of the service. It is far longer than a real one, so that it can
/// be watched.
pub const INNER_DELAY: Micros = 100 * MS;
/// Comments and heartbeats stop at this moment, and no action may be later.
pub const END: Micros = 120 * SECOND;

#[derive(Clone, Hash)]
pub enum Stage {
    Talk(Talk),
    Channel(Channel),
    Presence(Presence),
}

#[derive(Clone, Hash)]
pub struct World {
    pub settings: Settings,
    pub stage: Stage,
    pub last_action: Micros,
}

/// A stage's event log, and the invariants that it has violated.
#[derive(Clone, Default, Hash)]
pub struct Journal {
    pub events: Vec<Event>,
    pub violations: Violations<Invariant>,
}

impl Journal {
    /// Adds an event with a headline and a sentence of detail.
    pub fn record(
        &mut self,
        at: Micros,
        tone: Tone,
        subject: Option<Subject>,
        head: &str,
        text: &str,
    ) {
        self.events.push(Event { at, head: head.into(), text: text.into(), tone, subject });
    }
}

pub fn device_subject(device: usize) -> Subject {
    SubjectKind::Device.subject(device as u32 + 1)
}

pub fn server_subject(server: usize) -> Subject {
    SubjectKind::Server.subject(server as u32 + 1)
}

pub fn server_name(server: usize) -> String {
    format!("Server {}", server + 1)
}

/// The error message for an action that belongs to another stage.
fn belongs_elsewhere(action: &Action) -> String {
    let (what, show) = match action {
        Action::Post(_) => ("a channel", "channel"),
        Action::Flap(_) => ("presence", "presence"),
        _ => ("a conversation", "talk"),
    };
    format!("this action is for {what}; set show={show}, or remove it")
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = ();

    fn new(settings: &Settings, seed: u64, _data: &()) -> World {
        let stage = match settings.show {
            Show::Talk => Stage::Talk(Talk::new(settings)),
            Show::Channel => Stage::Channel(Channel::new(settings)),
            Show::Presence => Stage::Presence(Presence::new(settings, seed)),
        };
        World { settings: settings.clone(), stage, last_action: 0 }
    }

    fn advance(&mut self, to: Micros) {
        match &mut self.stage {
            Stage::Talk(talk) => talk.advance(to),
            Stage::Channel(channel) => channel.advance(to),
            Stage::Presence(presence) => presence.advance(to),
        }
    }

    fn settled(&self) -> Micros {
        match &self.stage {
            Stage::Talk(talk) => talk.settled(),
            Stage::Channel(channel) => channel.settled(),
            Stage::Presence(_) => END,
        }
    }

    fn events(&self) -> &[Event] {
        &self.journal().events
    }

    /// Where playing stops after an action, in a run whose traffic goes on by itself.
    fn played_until(&self) -> Option<Micros> {
        let until = match &self.stage {
            Stage::Channel(_) if self.settings.rate > 0 => self.last_action + 4 * SECOND,
            Stage::Presence(presence) => {
                presence.last_change().max(self.last_action) + presence.time_to_notice()
            }
            _ => return None,
        };
        Some(until.min(END))
    }
}

impl World {
    pub fn journal(&self) -> &Journal {
        match &self.stage {
            Stage::Talk(talk) => &talk.journal,
            Stage::Channel(channel) => &channel.journal,
            Stage::Presence(presence) => &presence.journal,
        }
    }
}
