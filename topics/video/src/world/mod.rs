//! The models in simulated time, and the events that they report.

pub mod playback;

use crate::import::OwnLadder;
use crate::model::LADDER;
use crate::model::bill::{Bill, bills};
use crate::model::transcoding::{Job, schedule};
use crate::settings::{Action, Network, Settings, Show};
use crate::subjects::{PLAYER, span};
use explainer::words::count;
use explainer::{Event, Simulation, Tone};
use playback::{Playback, State, TICK};
use sim::{Micros, SECOND};

/// The length of the train ride, and of the film.
pub const RIDE_SECONDS: u32 = 120;
pub const RIDE: Micros = RIDE_SECONDS as Micros * SECOND;
/// The time in which the catalogue's month passes.
pub const MONTH: Micros = 10 * SECOND;
pub const WEAK_KBPS: u32 = 1_000;
const TUNNEL_BEGINS: usize = 40;

#[derive(Clone, Hash)]
pub struct World {
    pub settings: Settings,
    /// Never later than `end`.
    pub now: Micros,
    /// The bandwidth in each second of the ride, in kbit/s.
    pub line: Vec<u32>,
    pub playback: Playback,
    /// For each transcoding worker, whether the reader has slowed it down.
    pub is_slow: Vec<bool>,
    pub jobs: Vec<Job>,
    pub events: Vec<Event>,
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = OwnLadder;

    fn new(settings: &Settings, seed: u64, data: &OwnLadder) -> World {
        let is_own = settings.has_player() && !data.0.is_empty();
        let is_slow = vec![false; settings.workers];
        let mut world = World {
            settings: settings.clone(),
            now: 0,
            line: bandwidth_line(settings, seed),
            playback: Playback::new(settings, if is_own { &data.0 } else { &LADDER }),
            jobs: schedule(settings.pieces, &is_slow),
            is_slow,
            events: Vec::new(),
        };

        let (head, text) = match settings.show {
            Show::Film | Show::Live => ("The viewer presses play", "The first download begins."),
            Show::Upload => ("A video is uploaded", "Workers make each rendition from it."),
            Show::Catalogue => ("A month begins", "The CDN keeps the most popular videos."),
        };
        world.report(0, Tone::Plain, head, text);
        world
    }

    fn advance(&mut self, to: Micros) {
        let end = self.end();
        let to = to.min(end);
        while self.settings.has_player() && self.playback.now + TICK <= to {
            let state = self.playback.state;
            let rung = self.playback.rung;
            self.playback.tick(&self.line);
            self.report_changes(state, rung);
        }

        if self.now < end && to == end {
            let head = match self.settings.show {
                Show::Film | Show::Live => "The ride is over",
                Show::Upload => "All renditions are ready",
                Show::Catalogue => "The month is over",
            };
            self.now = end;
            self.report(end, Tone::Plain, head, &self.summary());
        }
        self.now = self.now.max(to);
    }

    fn settled(&self) -> Micros {
        self.end().max(self.events.last().map_or(0, |event| event.at))
    }

    fn events(&self) -> &[Event] {
        &self.events
    }
}

impl World {
    pub fn end(&self) -> Micros {
        match self.settings.show {
            Show::Film | Show::Live => RIDE,
            Show::Upload => self.jobs.iter().map(|job| job.ends).max().unwrap_or(0),
            Show::Catalogue => MONTH,
        }
    }

    pub fn is_over(&self) -> bool {
        self.now >= self.end()
    }

    pub fn bandwidth_kbps(&self) -> u32 {
        self.line.get((self.now / SECOND) as usize).or(self.line.last()).copied().unwrap_or(0)
    }

    pub fn bills(&self) -> Vec<Bill> {
        bills(self.settings.skew_percent, self.settings.mean_kbps)
    }

    pub fn bill(&self) -> Bill {
        self.bills().get(self.settings.kept as usize).copied().unwrap_or_default()
    }

    pub fn summary(&self) -> String {
        match self.settings.show {
            Show::Film | Show::Live => {
                let buffer = span(self.playback.buffer());
                let stalled = span(self.playback.stalled());
                format!("The buffer holds {buffer}. The picture has stalled for {stalled} in all.")
            }
            Show::Upload => {
                let done = self.jobs.iter().filter(|job| job.ends <= self.now).count();
                format!("The workers have done {done} of {}.", count(self.jobs.len(), "job"))
            }
            Show::Catalogue => format!("The CDN keeps {}.", count(self.settings.kept, "video")),
        }
    }

    pub fn report(&mut self, at: Micros, tone: Tone, head: &str, text: &str) {
        let subject = self.settings.has_player().then_some(PLAYER);
        self.events.push(Event { at, head: head.into(), text: text.into(), tone, subject });
    }

    fn report_changes(&mut self, earlier_state: State, earlier_rung: usize) {
        let Playback { now, state, rung, .. } = self.playback;
        if rung != earlier_rung {
            let way = if rung > earlier_rung { "up" } else { "down" };
            let head = format!("The player steps {way} to {}", self.quality_name(rung));
            self.report(now, Tone::Plain, &head, &self.summary());
        }
        if state == earlier_state {
            return;
        }
        if state == State::Stalled {
            self.report(now, Tone::Bad, "The picture stalls", "The buffer is empty.");
        } else {
            self.report(now, Tone::Plain, "The video plays", "A download has arrived.");
        }
    }
}

fn bandwidth_line(settings: &Settings, seed: u64) -> Vec<u32> {
    let best = settings.bandwidth_mbps * 1_000;
    let mut line = vec![best; RIDE_SECONDS as usize];
    let tunnel = TUNNEL_BEGINS..TUNNEL_BEGINS + (settings.tunnel.micros() / SECOND) as usize;
    match settings.network {
        Network::Steady => {}
        Network::Weak => line[tunnel].fill(WEAK_KBPS),
        Network::Dead => line[tunnel].fill(0),
        Network::Shaky => {
            const SPELL_SECONDS: usize = 5;
            const LEAST_KBPS: u32 = 1_200;
            let mut chance = sim::random::stream(seed, "bandwidth");
            for spell in line.chunks_mut(SPELL_SECONDS) {
                // Squaring makes slow spells more frequent than fast ones.
                let tenths = chance.below(11);
                spell.fill(LEAST_KBPS + (best - LEAST_KBPS) * tenths * tenths / 100);
            }
        }
    }
    line
}
