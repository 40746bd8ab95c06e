//! A video player, in ticks of 10 ms: downloads fill its buffer, and playing drains it. The
//! "ladder" is the bitrates that it can choose from, and a "rung" is an index into that.

use super::RIDE;
use crate::model::by_buffer;
use crate::model::by_throughput::{ByThroughput, LEAST_SAMPLE_BYTES};
use crate::settings::{Rule, Settings};
use sim::{MS, Micros, SECOND};

pub const TICK: Micros = 10 * MS;
/// How long a live segment takes from the end of its recording to the server.
const ENCODING: Micros = SECOND;
/// How often a running download is measured.
const MEASURE_EVERY: Micros = 500 * MS;
/// How much more film is played in a tick while the player catches up.
const HURRY: Micros = TICK / 10;

#[derive(Clone, Copy, Hash)]
pub struct Download {
    pub rung: usize,
    pub bits: u64,
    pub received: u64,
    measured_at: Micros,
    measured_bits: u64,
}

#[derive(Clone, Copy, Hash)]
pub struct Stall {
    pub from: Micros,
    pub until: Micros,
}

#[derive(Clone, Copy, Hash, PartialEq)]
pub enum State {
    Waiting,
    Playing,
    Stalled,
}

#[derive(Clone, Hash)]
pub struct Playback {
    settings: Settings,
    pub ladder: Vec<u32>,
    pub now: Micros,
    pub state: State,
    /// How much of the film has been played.
    pub position: Micros,
    /// The rung of each segment that has arrived.
    pub loaded: Vec<u8>,
    pub download: Option<Download>,
    /// The rung of the latest request.
    pub rung: usize,
    /// The segment and rung of each download that was given up.
    pub abandoned: Vec<(u32, u8)>,
    pub started: Option<Micros>,
    pub stalls: Vec<Stall>,
    pub throughput: ByThroughput,
    /// The estimate at each whole second.
    pub estimates_kbps: Vec<u32>,
}

impl Playback {
    pub fn new(settings: &Settings, ladder: &[u32]) -> Playback {
        let mut playback = Playback {
            settings: settings.clone(),
            ladder: ladder.to_vec(),
            now: 0,
            state: State::Waiting,
            position: 0,
            loaded: Vec::new(),
            download: None,
            rung: 0,
            abandoned: Vec::new(),
            started: None,
            stalls: Vec::new(),
            throughput: ByThroughput::new(ladder, settings.interval.micros() / MS),
            estimates_kbps: Vec::new(),
        };
        playback.request(playback.choice());
        playback
    }

    /// `line` has the bandwidth of each second, in kbit/s.
    pub fn tick(&mut self, line: &[u32]) {
        if self.now.is_multiple_of(SECOND) {
            self.estimates_kbps.push((self.throughput.estimate() / 1e3).round() as u32);
        }
        let kbps = line.get((self.now / SECOND) as usize).copied().unwrap_or(0);
        self.play();
        self.now += TICK;
        self.receive(u64::from(kbps) * TICK / MS);
        if self.download.is_none() && self.has_room() && self.next_exists() {
            self.request(self.choice());
        }
    }

    fn play(&mut self) {
        if self.buffer() > 0 {
            let step = if self.is_catching_up() { TICK + HURRY } else { TICK };
            self.position += step.min(self.buffer());
            return;
        }
        if self.state == State::Playing {
            self.state = State::Stalled;
            self.stalls.push(Stall { from: self.now, until: self.now });
        }
        if let Some(stall) = self.stalls.last_mut() {
            stall.until += TICK;
        }
    }

    fn receive(&mut self, bits: u64) {
        let Some(download) = &mut self.download else { return };
        download.received = download.bits.min(download.received + bits);
        let missing = download.bits - download.received;
        let took = self.now - download.measured_at;
        let bytes = (download.received - download.measured_bits) / 8;
        if missing > 0 && (took < MEASURE_EVERY || bytes < LEAST_SAMPLE_BYTES) {
            return;
        }

        download.measured_at = self.now;
        download.measured_bits = download.received;
        self.throughput.downloaded(&self.ladder, self.now / MS, took / MS, bytes);
        // At the speed just measured, the missing bits would take longer than half the buffer
        // lasts.
        let is_risky = missing * took > 8 * bytes * (self.buffer() / 2);
        let may_abandon = self.settings.abandons && self.settings.rule == Rule::Throughput;
        if missing == 0 {
            self.loaded.push(self.rung as u8);
            self.download = None;
            self.started.get_or_insert(self.now);
            self.state = State::Playing;
        } else if may_abandon && is_risky && self.segment_bits(self.choice()) < missing {
            self.abandoned.push((self.loaded.len() as u32, self.rung as u8));
            self.request(self.choice());
        }
    }

    fn request(&mut self, rung: usize) {
        self.rung = rung;
        let bits = self.segment_bits(rung);
        self.download =
            Some(Download { rung, bits, received: 0, measured_at: self.now, measured_bits: 0 });
    }

    fn choice(&self) -> usize {
        match self.settings.rule {
            Rule::Throughput => self.throughput.rung,
            Rule::Buffer => by_buffer::choose(&self.marks(), self.buffer(), self.rung),
            Rule::Best => self.best(),
            Rule::Lowest => 0,
        }
    }

    pub fn best(&self) -> usize {
        self.ladder.len().saturating_sub(1)
    }

    pub fn bitrate(&self, rung: usize) -> u64 {
        self.ladder.get(rung).copied().unwrap_or(0).into()
    }

    pub fn segment_bits(&self, rung: usize) -> u64 {
        self.bitrate(rung) * self.settings.segment_length() / SECOND
    }

    /// The level of the buffer that stands for each quality. A broadcast cannot fill more than its
    /// reserve.
    pub fn marks(&self) -> Vec<Micros> {
        let room = self.settings.room();
        let usable = if self.settings.is_live() { room.min(self.reserve()) } else { room };
        by_buffer::marks(&self.ladder, usable - self.settings.segment_length())
    }

    pub fn loaded_until(&self) -> Micros {
        self.loaded.len() as Micros * self.settings.segment_length()
    }

    pub fn buffer(&self) -> Micros {
        self.loaded_until() - self.position
    }

    fn has_room(&self) -> bool {
        self.buffer() + self.settings.segment_length() <= self.settings.room()
    }

    /// Whether the segment that begins at this position can be downloaded.
    pub fn exists(&self, begins: Micros) -> bool {
        if self.settings.is_live() {
            begins + self.settings.segment_length() + ENCODING <= self.camera()
        } else {
            begins < RIDE
        }
    }

    pub fn next_exists(&self) -> bool {
        self.exists(self.loaded_until())
    }

    fn reserve(&self) -> Micros {
        Micros::from(self.settings.behind) * self.settings.segment_length()
    }

    /// The position that is being recorded. The viewer joins just as a segment appears.
    pub fn camera(&self) -> Micros {
        self.reserve() + ENCODING + self.now
    }

    pub fn delay(&self) -> Micros {
        self.camera() - self.position
    }

    pub fn is_catching_up(&self) -> bool {
        let is_late = self.started.is_some_and(|started| self.position + started < self.now);
        self.settings.is_live() && self.settings.catches_up && is_late
    }

    /// The rung on the screen.
    pub fn shown(&self) -> Option<usize> {
        let segment = (self.position / self.settings.segment_length()) as usize;
        self.loaded.get(segment).or(self.loaded.last()).map(|rung| usize::from(*rung))
    }

    pub fn stalled(&self) -> Micros {
        self.stalls.iter().map(|stall| stall.until - stall.from).sum()
    }

    pub fn switches(&self) -> usize {
        self.loaded.windows(2).filter(|pair| pair[0] != pair[1]).count()
    }

    /// Of the segments that have arrived.
    pub fn mean_mbps(&self) -> Option<f64> {
        let sum: u64 = self.loaded.iter().map(|rung| self.bitrate(usize::from(*rung))).sum();
        (sum > 0).then(|| sum as f64 / 1e6 / self.loaded.len() as f64)
    }
}
