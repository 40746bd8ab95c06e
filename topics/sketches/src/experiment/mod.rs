//! Feeds one stream of items to a sketch and to an exact count (the "truth"), so that the two can
//! be compared. The first items are animated one by one, and the rest come in growing batches.

mod accuracy;
mod captions;
mod operations;
mod tracing;

pub use accuracy::{Sample, top_items_right};
pub use captions::size_in_words;

use crate::import::Data;
use crate::model::Summary;
use crate::settings::{Action, Settings};
use crate::stream::{Stream, server_of};
use crate::truth::Truth;
use accuracy::Probes;
use explainer::Tone;
use explainer::settings::Choice;
use explainer::words::number;
use sim::{MS, Micros};
use std::rc::Rc;
use steps::{STEP, Step, Story, Structure, Touch};

explainer::checks! {
    pub enum Invariant {
        NeverForgets = (
            "no-false-negative",
            "A Bloom filter never says “no” to an item that it holds",
            "A Bloom filter said “no” to an item that it holds",
        ),
        NeverInvents = (
            "no-false-positive",
            "Each “maybe” that you got from a Bloom filter was right",
            "A Bloom filter’s “maybe” was wrong",
        ),
        WithinBound = (
            "within-bound",
            "The error is within its bound",
            "The error exceeds its bound",
        ),
    }
}

/// The first items of a run are shown step by step, unless the sketch already has many.
const ANIMATED_ITEMS: u32 = 3;
const MANY_ITEMS: u32 = 50;
/// The others come in batches, each of which is this part of all items before it.
const BATCH_DIVISOR: u32 = 16;
const MAX_BATCH_SIZE: u32 = 10_000;
const SLOWDOWN: u16 = 3;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Verb {
    Add,
    Ask,
    Remove,
}

/// What a step shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /// The item is hashed, and finds its cells.
    Finding,
    /// Its cells are written, or read.
    Done,
    /// Lossy counting drops rare items.
    Pruning,
    /// Many items are added, of which this is the last.
    Batch,
}

/// The item that a step follows.
#[derive(Clone, Debug, Hash)]
pub struct Focus {
    pub verb: Verb,
    pub phase: Phase,
    pub item: Rc<str>,
    /// The response time in ms.
    pub time: u16,
    pub server: usize,
    /// The other items that have distorted the answer, or that a removal has harmed, each after the
    /// cell that it shares with this item.
    pub others: Vec<(u32, Rc<str>)>,
}

impl Focus {
    pub fn new(verb: Verb, item: &str) -> Focus {
        Focus {
            verb,
            phase: Phase::Done,
            item: item.into(),
            time: 0,
            server: 0,
            others: Vec::new(),
        }
    }

    fn step(&self, phase: Phase, touch: Touch) -> Step<Option<Focus>> {
        Step::new(touch, Some(Focus { phase, ..self.clone() }))
    }
}

/// What has been done with the sketches of two servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Union {
    Apart,
    Merged,
    Intersected,
}

#[derive(Clone, Hash)]
pub struct Experiment {
    pub settings: Settings,
    pub truth: Truth,
    /// With two servers, this is what merging their sketches gives.
    pub summary: Rc<Summary>,
    /// The sketches of servers A and B, or none.
    pub servers: Vec<Rc<Summary>>,
    pub union: Union,
    /// The latest item, whose estimate stands beside its true count.
    pub watched: Rc<str>,
    pub is_slow: bool,
    /// The error after each change.
    pub history: Rc<Vec<Sample>>,
    probes: Rc<Probes>,
}

impl Structure for Experiment {
    type Settings = Settings;
    type Operation = Action;
    type Detail = Option<Focus>;
    type Data = Data;

    fn new(settings: &Settings, seed: u64, data: &Data) -> Self {
        let stream = data.0.clone().unwrap_or_else(|| Rc::new(Stream::generated(settings, seed)));
        let summary = Rc::new(settings.empty_summary(seed));
        let mut experiment = Experiment {
            settings: settings.clone(),
            watched: stream.item(0).unwrap_or_default().into(),
            truth: Truth::new(stream),
            servers: vec![summary.clone(); if settings.has_two_servers() { 2 } else { 0 }],
            probes: Rc::new(summary.filter().map(Probes::new).unwrap_or_default()),
            summary,
            union: Union::Apart,
            is_slow: false,
            history: Rc::default(),
        };
        experiment.measure();
        let start = settings.start.min(experiment.length());
        while experiment.truth.fed < start {
            experiment.feed(batch_after(experiment.truth.fed, start));
        }
        experiment.trace_start();
        experiment
    }

    fn introduction(&self) -> (String, String) {
        let head = format!(
            "{} with {}.",
            self.settings.method.label(),
            captions::size_in_words(&self.summary)
        );
        let text = match (self.length(), self.truth.fed) {
            (0, _) => "Your data has no response times. Choose a field with them, or add times by \
                       hand."
                .into(),
            (_, 0) => "It is empty, and the stream is about to begin.".into(),
            (_, fed) if !self.servers.is_empty() => {
                format!("Two servers have one each, and took {} in turn.", items(fed))
            }
            (_, fed) => format!("It has been given {}.", items(fed)),
        };
        (head, text)
    }

    /// Adds the next item or batch of the stream.
    fn work(&mut self, story: &mut Story<Self>) {
        let fed = self.truth.fed;
        let length = self.length();
        if fed >= length {
            return;
        }

        if self.is_animated(fed) {
            return self.add(self.arrival(fed), story, |truth| truth.fed += 1);
        }
        let batch = batch_after(fed, length);
        self.feed(batch);
        self.check_planned_rate(story);
        let (head, tone) = if self.truth.fed == length {
            (format!("The stream has ended after {}.", items(length)), Tone::Plain)
        } else {
            (format!("The stream is at item {}.", number(self.truth.fed)), Tone::Minor)
        };
        let step = self.arrival(self.truth.fed - 1).step(Phase::Batch, Touch::Written).times(batch);
        story.record(
            self,
            step.lasting(batch_duration(batch)).saying(head, self.state_in_words()).in_tone(tone),
        );
    }

    fn work_left(&self) -> Micros {
        let mut fed = self.truth.fed;
        let mut left = 0;
        while fed < self.length() {
            let batch = if self.is_animated(fed) { 1 } else { batch_after(fed, self.length()) };
            left += if self.is_animated(fed) { 2 * STEP } else { batch_duration(batch) };
            fed += batch;
        }
        left
    }
}

impl Experiment {
    /// How many items of the stream this sketch can take.
    pub fn length(&self) -> u32 {
        let lacks_times = self.settings.is_timed() && !self.truth.stream.has_times();
        if lacks_times { 0 } else { self.truth.stream.length() }
    }

    /// The response time at a position of the stream, in ms.
    pub fn time_at(&self, position: u32) -> u16 {
        let factor = if self.is_slow { SLOWDOWN } else { 1 };
        self.truth.stream.time(position).unwrap_or(0).saturating_mul(factor)
    }

    /// Whether `summary` may be shown: there is one server, or the sketches of two have been
    /// merged.
    pub fn is_whole(&self) -> bool {
        self.servers.is_empty() || self.union != Union::Apart
    }

    fn is_animated(&self, position: u32) -> bool {
        position < (self.settings.start + ANIMATED_ITEMS).min(MANY_ITEMS)
    }

    fn arrival(&self, position: u32) -> Focus {
        let item = self.truth.stream.item(position).unwrap_or_default();
        Focus {
            time: self.time_at(position),
            server: server_of(position),
            ..Focus::new(Verb::Add, &item)
        }
    }

    fn feed(&mut self, count: u32) {
        let stream = self.truth.stream.clone();
        let from = self.truth.fed;
        for position in from..from + count {
            self.insert(
                &stream.item(position).unwrap_or_default(),
                self.time_at(position),
                server_of(position),
            );
        }
        self.truth.fed += count;
        self.watched = stream.item(self.truth.fed - 1).unwrap_or_default().into();
        self.measure();
    }

    fn insert(&mut self, item: &str, time: u16, server: usize) {
        Rc::make_mut(self.servers.get_mut(server).unwrap_or(&mut self.summary)).add(item, time);
        if self.settings.is_timed() {
            self.truth.note_time(time);
        }
    }

    /// Brings the merged sketch and the history up to date.
    fn measure(&mut self) {
        if let [a, b] = &self.servers[..]
            && let Some(merged) = a.merged(b)
        {
            self.summary = Rc::new(merged);
        }
        let sample = self.sample();
        Rc::make_mut(&mut self.history).push(sample);
    }
}

pub fn items(count: u32) -> String {
    explainer::words::count(count as usize, "item")
}

/// The size of the next batch, when `fed` items of `length` have been added.
fn batch_after(fed: u32, length: u32) -> u32 {
    (fed / BATCH_DIVISOR).clamp(1, MAX_BATCH_SIZE).min(length - fed)
}

fn batch_duration(batch: u32) -> Micros {
    if batch == 1 { 300 * MS } else { 150 * MS }
}
