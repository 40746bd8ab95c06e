//! Counting by windows of event time, by the rules of Flink's window operator.
//!
//! A window closes, and sends its count, when the watermark (the job's guess of how far event time
//! has got) reaches its end. It stays in memory for the allowed lateness, during which a late event
//! sends a corrected count. After that, its events are dropped.

use super::Ms;
use std::collections::VecDeque;

/// The times from `start` up to, but not including, `end`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Window {
    pub start: Ms,
    pub end: Ms,
}

impl Window {
    pub fn contains(self, time: Ms) -> bool {
        (self.start..self.end).contains(&time)
    }

    pub fn covers(self, other: Window) -> bool {
        self.start <= other.start && other.end <= self.end
    }
}

/// How events are put into windows. All lengths are above zero, and a slide is at most the size.
#[derive(Clone, Copy, Debug, Hash)]
pub enum Assigner {
    Sliding { size: Ms, slide: Ms },
    Sessions { gap: Ms },
}

impl Assigner {
    pub fn tumbling(size: Ms) -> Assigner {
        Assigner::Sliding { size, slide: size }
    }

    /// The windows of one event, the latest first, before any sessions merge.
    fn windows(self, time: Ms) -> impl Iterator<Item = Window> {
        let (latest, size, slide) = match self {
            Assigner::Sliding { size, slide } => (time - time.rem_euclid(slide), size, slide),
            Assigner::Sessions { gap } => (time, gap, gap),
        };
        let starts = (0..).map(move |back| latest - back * slide);
        starts
            .map(move |start| Window { start, end: start + size })
            .take_while(move |window| window.contains(time))
    }
}

/// A window with its count at one moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Pane {
    pub window: Window,
    pub count: u32,
}

/// What becomes of an event. With several windows, it is the worst that happens in any of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Fate {
    OnTime,
    /// The event is on time, and joins two sessions.
    Merges,
    /// The window has closed, but is still kept, and sends a new count.
    Corrects,
    Dropped,
}

#[derive(Clone, Hash)]
pub struct Counter {
    assigner: Assigner,
    lateness: Ms,
    watermark: Ms,
    /// The windows in memory, in order.
    kept: VecDeque<Pane>,
}

impl Counter {
    pub fn new(assigner: Assigner, lateness: Ms) -> Counter {
        Counter { assigner, lateness, watermark: Ms::MIN, kept: VecDeque::new() }
    }

    /// Counts an event, and appends any corrected counts to `sent`.
    pub fn add(&mut self, time: Ms, sent: &mut Vec<Pane>) -> Fate {
        self.assigner
            .windows(time)
            .map(|window| self.add_to(window, sent))
            .max()
            .unwrap_or(Fate::Dropped)
    }

    /// Counts an event in one of its windows.
    fn add_to(&mut self, window: Window, sent: &mut Vec<Pane>) -> Fate {
        // Find the kept windows to merge with. A session merges with all that it touches, and any
        // other window only with an identical one.
        let (least_end, most_start) = match self.assigner {
            Assigner::Sessions { .. } => (window.start, window.end),
            Assigner::Sliding { .. } => (window.end, window.start),
        };
        let first = self.kept.partition_point(|pane| pane.window.end < least_end);
        let joined =
            self.kept.range(first..).take_while(|pane| pane.window.start <= most_start).count();

        let mut pane = Pane { window, count: 1 };
        for other in self.kept.drain(first..first + joined) {
            pane.window.start = pane.window.start.min(other.window.start);
            pane.window.end = pane.window.end.max(other.window.end);
            pane.count += other.count;
        }

        if self.has_forgotten(pane.window) {
            return Fate::Dropped;
        }
        self.kept.insert(first, pane);
        if pane.window.end <= self.watermark {
            sent.push(pane);
            return Fate::Corrects;
        }
        if joined > 1 { Fate::Merges } else { Fate::OnTime }
    }

    /// Raises the watermark, and appends the counts of the windows that close to `sent`.
    pub fn advance(&mut self, watermark: Ms, sent: &mut Vec<Pane>) {
        sent.extend(self.open().take_while(|pane| pane.window.end <= watermark));
        self.watermark = self.watermark.max(watermark);
        while self.kept.front().is_some_and(|pane| self.has_forgotten(pane.window)) {
            self.kept.pop_front();
        }
    }

    fn has_forgotten(&self, window: Window) -> bool {
        window.end + self.lateness <= self.watermark
    }

    /// The windows whose end the watermark has not reached.
    pub fn open(&self) -> impl Iterator<Item = Pane> {
        let first_open = self.kept.partition_point(|pane| pane.window.end <= self.watermark);
        self.kept.range(first_open..).copied()
    }

    pub fn windows_in_memory(&self) -> usize {
        self.kept.len()
    }
}

/// The counts of a job that has all events before it answers.
pub fn batch(assigner: Assigner, times: impl Iterator<Item = Ms>) -> Vec<Pane> {
    let mut counter = Counter::new(assigner, 0);
    for time in times {
        counter.add(time, &mut Vec::new());
    }
    counter.open().collect()
}
