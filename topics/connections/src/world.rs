//! Plays a scene, and says what has happened so far.

use crate::import::Timings;
use crate::model::cipher::Cipher;
use crate::model::tls::Exchange;
use crate::pool::{self, Turn};
use crate::readouts::Invariant;
use crate::settings::{Action, Settings, Show};
use crate::story::{self, Beat};
use crate::transfer::{PIECE, Segment, Transfer};
use explainer::report::Violations;
use explainer::{Event, Simulation};
use sim::{MS, Micros};
use std::rc::Rc;

/// The moments of the scene with the stranger.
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
    story: Rc<Vec<Beat>>,
    told: usize,
    events: Vec<Event>,
}

/// A segment as the phone sees it.
#[derive(Clone, Copy, PartialEq)]
pub enum State {
    Coming,
    Missing,
    Waiting,
    Handed,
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
            lost: (settings.lose > 0).then_some(settings.lose).into_iter().collect(),
            began: 0,
            elapsed: 0,
            transfer: Rc::default(),
            turns: pool::turns(settings),
            exchange: Exchange::new(settings.tls, settings.stranger, settings.verify, &cipher),
            violations: Violations::default(),
            story: Rc::default(),
            told: 0,
            events: Vec::new(),
        };
        world.begin(0);
        world
    }

    fn advance(&mut self, to: Micros) {
        self.elapsed = to.saturating_sub(self.began).min(self.length());
        while let Some(beat) =
            self.story.get(self.told).filter(|beat| beat.event.at <= self.elapsed)
        {
            let at = self.began + beat.event.at;
            if let Some(claim) = beat.breaks {
                self.violations
                    .add_with(claim, at, || format!("{}. {}", beat.event.head, beat.event.text));
            }
            self.events.push(Event { at, ..beat.event.clone() });
            self.told += 1;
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
    pub fn begin(&mut self, at: Micros) {
        if self.settings.has_segments() {
            self.transfer = Rc::new(Transfer::new(&self.settings, &self.lost));
        }
        self.story = Rc::new(story::of(self));
        self.began = at;
        self.told = 0;
        self.advance(at);
    }

    pub fn length(&self) -> Micros {
        match self.settings.show {
            Show::Page => self.transfer.ends,
            Show::Call => {
                self.transfer.segments.last().map_or(0, |it| self.due(it)).max(self.transfer.ends)
            }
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
        first + Micros::from(piece.place_in_file) * PIECE + self.settings.delay.micros()
    }

    pub fn state_of(&self, segment: &Segment) -> State {
        match self.elapsed {
            now if self.settings.is_call()
                && now >= self.due(segment)
                && segment.handed > self.due(segment) =>
            {
                State::Missed
            }
            now if now >= segment.handed => State::Handed,
            now if now >= segment.arrives => State::Waiting,
            now if now >= segment.expected => State::Missing,
            _ => State::Coming,
        }
    }

    pub fn count(&self, state: State) -> usize {
        self.transfer.segments.iter().filter(|segment| self.state_of(segment) == state).count()
    }

    pub fn round_trips(&self) -> usize {
        self.settings.handshakes().len() + self.transfer.flights() as usize
    }

    pub fn opened(&self) -> usize {
        self.turns
            .iter()
            .filter(|turn| turn.opens_connection && turn.begins <= self.elapsed)
            .count()
    }
}
