//! Feeds events ("views" of a video) to the windowed counter in steps of simulated time, and
//! records the history that the picture shows: what became of each view, how the watermarks rose,
//! and which counts were sent. A pane is a window together with its count.

use crate::model::watermark::Watermarks;
use crate::model::windows::{self, Counter, Fate, Pane, Window};
use crate::model::{Ms, SECOND_MS};
use crate::settings::{Clock, Settings, ms};
use crate::workload::{END_MS, Times};

pub const STEP_MS: Ms = 100;
/// The partition that can fall silent.
pub const SECOND_PARTITION: usize = 1;

/// Each moment at which a watermark rose, with its new value.
pub type Stairs = Vec<(Ms, Ms)>;

/// A count that the job has emitted.
#[derive(Clone, Copy, Hash)]
pub struct Sent {
    pub at: Ms,
    pub pane: Pane,
    pub is_correction: bool,
}

#[derive(Clone, Hash)]
pub struct Windowing {
    pub settings: Settings,
    pub views: Vec<Times>,
    /// The moments at which the second partition falls silent and resumes, in turn.
    pub switches: Vec<Ms>,
    /// The view that the user has last delayed or added.
    pub edited: Option<usize>,
    /// The indices of the views, in the order of arrival.
    order: Vec<u32>,
    pub now: Ms,
    /// The views that have arrived, in that order.
    pub fates: Vec<(u32, Fate)>,
    pub counter: Counter,
    pub watermarks: Watermarks,
    /// When each partition last delivered a view.
    last_heard: Vec<Ms>,
    /// The history of the job's watermark.
    pub stairs: Stairs,
    pub partition_stairs: Vec<Stairs>,
    pub sent: Vec<Sent>,
}

/// Adds a step to the stairs if the watermark has risen.
fn climb(stairs: &mut Stairs, now: Ms, watermark: Ms) {
    if watermark > stairs.last().map_or(0, |(_, height)| *height) {
        stairs.push((now, watermark));
    }
}

impl Windowing {
    pub fn new(settings: &Settings, views: Vec<Times>) -> Windowing {
        let arrival = |index: &u32| views[*index as usize].arrived as u64;
        Windowing {
            settings: settings.clone(),
            order: sim::order::sorted_by_key(0..views.len() as u32, arrival),
            views,
            switches: Vec::new(),
            edited: None,
            now: 0,
            fates: Vec::new(),
            counter: Counter::new(
                settings.assigner(),
                if settings.has_watermark() { ms(settings.lateness) } else { 0 },
            ),
            watermarks: Watermarks::new(settings.partitions, ms(settings.lag)),
            last_heard: vec![0; settings.partitions],
            stairs: Stairs::new(),
            partition_stairs: vec![Stairs::new(); settings.partitions],
            sent: Vec::new(),
        }
    }

    /// The same views and faults, counted from the start.
    pub fn rerun(&self, settings: &Settings, until: Ms) -> Windowing {
        let mut run = Windowing {
            switches: self.switches.clone(),
            ..Windowing::new(settings, self.views.clone())
        };
        while run.now < until {
            run.take_step();
        }
        run
    }

    pub fn take_step(&mut self) {
        self.now += STEP_MS;
        while let Some(&view) = self.order.get(self.fates.len())
            && self.views[view as usize].arrived <= self.now
        {
            self.receive(view);
        }

        for partition in 0..self.settings.partitions {
            if !self.settings.idle.is_zero()
                && self.now - self.last_heard[partition] >= ms(self.settings.idle)
            {
                self.watermarks.mark_idle(partition);
            }
        }

        let complete_up_to = if self.is_done() {
            Ms::MAX
        } else if self.settings.clock == Clock::Event {
            self.watermarks.combined
        } else {
            self.now
        };
        self.close_up_to(complete_up_to);
    }

    fn receive(&mut self, view: u32) {
        let Times { happened, arrived } = self.views[view as usize];
        let mut corrections = Vec::new();
        let time = if self.settings.has_watermark() { happened } else { arrived };
        self.fates.push((view, self.counter.add(time, &mut corrections)));
        self.sent.extend(corrections.into_iter().map(|pane| Sent {
            at: self.now,
            pane,
            is_correction: true,
        }));

        if self.settings.has_watermark() {
            // The partitions take turns, unless the second is silent: after an odd number of
            // switches.
            let is_silent = self.switches.iter().filter(|at| **at < self.now).count() % 2 == 1;
            let partition = if is_silent { 0 } else { view as usize % self.settings.partitions };
            self.last_heard[partition] = self.now;
            self.watermarks.observe(partition, happened);
            climb(
                &mut self.partition_stairs[partition],
                self.now,
                self.watermarks.partitions[partition].watermark,
            );
            self.close_up_to(self.watermarks.combined);
        }
    }

    fn close_up_to(&mut self, watermark: Ms) {
        let mut closed = Vec::new();
        self.counter.advance(watermark, &mut closed);
        self.sent.extend(closed.into_iter().map(|pane| Sent {
            at: self.now,
            pane,
            is_correction: false,
        }));
        if self.settings.has_watermark() {
            climb(&mut self.stairs, self.now, watermark);
        }
    }

    pub fn is_done(&self) -> bool {
        self.now >= END_MS
    }

    pub fn is_silent(&self) -> bool {
        self.switches.len() % 2 == 1
    }

    /// When the watermark reached a time.
    pub fn reached(&self, time: Ms) -> Option<Ms> {
        self.stairs.iter().find(|(_, height)| *height >= time).map(|(at, _)| *at)
    }

    pub fn fate(&self, view: usize) -> Option<Fate> {
        self.fates.iter().find(|(index, _)| *index as usize == view).map(|(_, fate)| *fate)
    }

    pub fn count_of(&self, wanted: Fate) -> usize {
        self.fates.iter().filter(|(_, fate)| *fate == wanted).count()
    }

    /// The counts that have been sent, without those that a later one has replaced.
    pub fn results(&self) -> Vec<Pane> {
        let mut results: Vec<Pane> = Vec::new();
        for sent in &self.sent {
            results.retain(|earlier| !sent.pane.window.covers(earlier.window));
            results.push(sent.pane);
        }
        results
    }

    /// The closed windows and the open ones.
    pub fn panes(&self) -> Vec<Pane> {
        let mut panes = self.results();
        panes.retain(|closed| !self.counter.open().any(|open| open.window.covers(closed.window)));
        panes.extend(self.counter.open());
        panes
    }

    /// What a batch job counts among the views that have arrived.
    pub fn batch(&self) -> Vec<Pane> {
        let times = self.fates.iter().map(|(view, _)| self.views[*view as usize].happened);
        windows::batch(self.settings.assigner(), times)
    }
}

/// “10 to 20”.
pub fn span(window: Window) -> String {
    format!("{} to {}", in_seconds(window.start), in_seconds(window.end))
}

pub fn in_seconds(time: Ms) -> String {
    sim::decimal::trimmed(time as f64 / SECOND_MS as f64, 1)
}
