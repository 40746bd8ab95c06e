//! The state of the simulation. A scene (a page load, a call, a pool of connections, or a message
//! that passes an attacker) is computed whole when it begins. Advancing the time only reveals it.

use crate::import::Timings;
use crate::model::cipher::Cipher;
use crate::model::tls::Exchange;
use crate::pool::{self, Turn};
use crate::readouts::Invariant;
use crate::settings::{Action, Settings, Show};
use crate::story::{self, StoryEvent};
use crate::transfer::{SOUND_PER_PACKET, Segment, Transfer};
use explainer::report::Violations;
use explainer::{Event, Simulation};
use sim::{MS, Micros};
use std::rc::Rc;

// The moments of the scene with the attacker ("stranger").
pub const KEYS_AGREED: Micros = 150 * MS;
pub const AT_STRANGER: Micros = 300 * MS;
pub const AT_SERVER: Micros = 450 * MS;

#[derive(Clone, Hash)]
pub struct World {
    pub settings: Settings,
    /// The segments that the network loses, counted from 1.
    pub lost: Vec<u32>,
    /// When the scene last began. All its own times count from there.
    pub began: Micros,
    pub elapsed: Micros,
    pub transfer: Rc<Transfer>,
    pub turns: Vec<Turn>,
    pub exchange: Exchange,
    pub violations: Violations<Invariant>,
    /// All events of the scene, including those still to come.
    story: Rc<Vec<StoryEvent>>,
    /// How many of them have been copied to `events`.
    logged: usize,
    events: Vec<Event>,
}

/// A segment as the phone sees it.
#[derive(Clone, Copy, PartialEq)]
pub enum State {
    Coming,
    /// It should have arrived by now, but was lost.
    Missing,
    /// It has arrived, but the application has not read it.
    Waiting,
    Delivered,
    /// A piece of sound that was not handed over when it had to be played.
    Missed,
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = Timings;

    fn new(settings: &Settings, seed: u64, _data: &Timings) -> World {
        let mut random = sim::random::stream(seed, "key");
        let cipher =
            Cipher { key: std::array::from_fn(|_| random.next_u32() as u8), nonce: [0; 12] };
        let mut world = World {
            settings: settings.clone(),
            lost: if settings.lose > 0 { vec![settings.lose] } else { Vec::new() },
            began: 0,
            elapsed: 0,
            transfer: Rc::default(),
            turns: pool::turns(settings),
            exchange: Exchange::new(settings.tls, settings.stranger, settings.verify, &cipher),
            violations: Violations::default(),
            story: Rc::default(),
            logged: 0,
            events: Vec::new(),
        };
        world.begin(0);
        world
    }

    fn advance(&mut self, to: Micros) {
        self.elapsed = to.saturating_sub(self.began).min(self.length());
        while let Some(entry) =
            self.story.get(self.logged).filter(|entry| entry.event.at <= self.elapsed)
        {
            let at = self.began + entry.event.at;
            if let Some(claim) = entry.breaks {
                self.violations
                    .add_with(claim, at, || format!("{}. {}", entry.event.head, entry.event.text));
            }
            self.events.push(Event { at, ..entry.event.clone() });
            self.logged += 1;
        }
    }

    fn settled(&self) -> Micros {
        self.began + self.length().max(self.settings.span.micros())
    }

    fn events(&self) -> &[Event] {
        &self.events
    }
}

impl World {
    /// Computes the scene with the current losses, and starts it at `at`.
    pub fn begin(&mut self, at: Micros) {
        if self.settings.has_segments() {
            self.transfer = Rc::new(Transfer::new(&self.settings, &self.lost));
        }
        self.story = Rc::new(story::of(self));
        self.began = at;
        self.logged = 0;
        self.advance(at);
    }

    pub fn length(&self) -> Micros {
        match self.settings.show {
            Show::Page => self.transfer.ends,
            Show::Call => self
                .transfer
                .segments
                .last()
                .map_or(0, |segment| self.due(segment))
                .max(self.transfer.ends),
            Show::Pool => self.turns.iter().map(|turn| turn.ends).max().unwrap_or(0),
            Show::Stranger if self.exchange.is_sent() => AT_SERVER,
            Show::Stranger => KEYS_AGREED,
        }
    }

    pub fn is_done(&self) -> bool {
        self.elapsed >= self.length()
    }

    /// When a piece of sound has to be played.
    pub fn due(&self, piece: &Segment) -> Micros {
        let first = self.transfer.segments.first().map_or(0, |first| first.expected);
        first + Micros::from(piece.place_in_file) * SOUND_PER_PACKET + self.settings.delay.micros()
    }

    pub fn state_of(&self, segment: &Segment) -> State {
        let now = self.elapsed;
        let has_missed_turn = self.settings.is_call()
            && now >= self.due(segment)
            && segment.delivered > self.due(segment);
        if has_missed_turn {
            State::Missed
        } else if now >= segment.delivered {
            State::Delivered
        } else if now >= segment.arrives {
            State::Waiting
        } else if now >= segment.expected {
            State::Missing
        } else {
            State::Coming
        }
    }

    pub fn count(&self, state: State) -> usize {
        self.transfer.segments.iter().filter(|segment| self.state_of(segment) == state).count()
    }

    pub fn round_trips(&self) -> usize {
        self.settings.handshakes().len() + self.transfer.flights() as usize
    }

    /// How many connections the pool has opened so far.
    pub fn opened(&self) -> usize {
        self.turns
            .iter()
            .filter(|turn| turn.opens_connection && turn.begins <= self.elapsed)
            .count()
    }
}
