//! The current job in simulated time, and the events that it reports.

use crate::import::Data;
use crate::model::File;
use crate::run::Run;
use crate::run::story::{self, Notice};
use crate::settings::{Action, Input, Settings};
use crate::subjects::worker_subject;
use explainer::{Event, Simulation};
use sim::Micros;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

const SENTENCE: [&str; 12] =
    ["the", "cat", "ran", "the", "dog", "ran", "and", "the", "cat", "saw", "the", "dog"];

#[derive(Clone)]
pub struct World {
    pub run: Rc<Run>,
    /// All notices of the run, including those that are still to come.
    pub story: Rc<[Notice]>,
    /// When the current job started, in the simulation's time.
    pub started: Micros,
    /// The time since `started`. It stops at the end of the job.
    pub elapsed: Micros,
    events: Vec<Event>,
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = Data;

    fn new(settings: &Settings, seed: u64, data: &Data) -> World {
        let file = data.file().unwrap_or_else(|| match settings.input {
            Input::Words => File::of_words(&SENTENCE),
            Input::Orders => {
                let random = &mut sim::random::stream(seed, "orders");
                File::of_orders(settings.records, settings.keys, settings.hot.0 as usize, random)
            }
        });
        let run = Rc::new(Run::new(settings, seed, Rc::new(file), &[]));
        let mut world = World {
            story: story::notices(&run).into(),
            run,
            started: 0,
            elapsed: 0,
            events: Vec::new(),
        };
        world.report_from(0);
        world
    }

    fn advance(&mut self, to: Micros) {
        let reported = self.notices_so_far().len();
        self.elapsed = self.elapsed.max(self.job_time(to));
        self.report_from(reported);
    }

    fn settled(&self) -> Micros {
        (self.started + self.run.end).min(sim::time::MAX)
    }

    fn events(&self) -> &[Event] {
        &self.events
    }
}

impl World {
    pub fn job_time(&self, at: Micros) -> Micros {
        at.saturating_sub(self.started).min(self.run.end)
    }

    pub fn is_done(&self) -> bool {
        self.elapsed == self.run.end
    }

    pub fn notices_so_far(&self) -> &[Notice] {
        &self.story[..self.story.partition_point(|notice| notice.at <= self.elapsed)]
    }

    pub fn restart(&mut self, at: Micros, run: Run) {
        self.story = story::notices(&run).into();
        self.run = Rc::new(run);
        self.started = at;
        self.elapsed = 0;
        self.report_from(0);
    }

    /// Goes on with a run that has the same past, and one more fault at this moment.
    pub fn continue_with(&mut self, run: Run) {
        self.story = story::notices(&run).into();
        self.run = Rc::new(run);
        self.report_from(self.notices_so_far().len().saturating_sub(1));
    }

    /// Adds the notices so far to the event log, from the one with the index `first` on.
    fn report_from(&mut self, first: usize) {
        for index in first..self.notices_so_far().len() {
            let Notice { at, tone, head, detail, about } = &self.story[index];
            let subject = about.map(|attempt| worker_subject(attempt.worker));
            self.events.push(Event {
                at: self.started + at,
                head: head.clone(),
                text: detail.clone(),
                tone: *tone,
                subject,
            });
        }
    }
}

impl Hash for World {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.run, self.started, self.elapsed, &self.events).hash(state);
    }
}
