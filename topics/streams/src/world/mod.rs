//! Runs one of the three models of a counter of video views in simulated time, step by step, and
//! logs what happens.

pub mod captions;
pub mod windowing;

use crate::import::Data;
use crate::model::dataflow::Dataflow;
use crate::model::storage::Storage;
use crate::model::{Ms, SECOND_MS};
use crate::settings::{Action, Settings, Show};
use crate::workload;
use captions::Caption;
use explainer::{Event, Simulation};
use sim::{MS, Micros, SECOND};
use windowing::Windowing;

pub const DATAFLOW_STEP: Micros = 250 * MS;

/// The model that a run simulates.
#[derive(Clone, Hash)]
pub enum Job {
    Windows(Box<Windowing>),
    Storage(Box<Storage>),
    Workers(Box<Dataflow>),
}

impl Job {
    fn step_length(&self) -> Micros {
        match self {
            Job::Windows(_) => windowing::STEP_MS as Micros * MS,
            Job::Storage(_) => SECOND,
            Job::Workers(_) => DATAFLOW_STEP,
        }
    }

    pub fn is_done(&self) -> bool {
        match self {
            Job::Windows(run) => run.is_done(),
            Job::Storage(storage) => storage.is_done(),
            Job::Workers(flow) => flow.is_done,
        }
    }

    fn take_step(&mut self) -> Vec<Caption> {
        match self {
            Job::Windows(run) => {
                let arrived = run.fates.len();
                let sent = run.sent.len();
                run.take_step();
                let arrivals = run.fates[arrived..]
                    .iter()
                    .map(|(view, fate)| captions::arrival(run, *view, *fate));
                let closed = run.sent[sent..].iter().filter(|sent| !sent.is_correction);
                arrivals.chain(closed.map(|sent| captions::closing(run, sent))).collect()
            }
            Job::Storage(storage) => {
                let has_recounted = storage.take_step();
                captions::storage_step(storage, has_recounted).into_iter().collect::<Vec<_>>()
            }
            Job::Workers(flow) => match flow.take_step() {
                Some(progress) => vec![captions::progress(flow, progress)],
                None => Vec::new(),
            },
        }
    }
}

#[derive(Clone, Hash)]
pub struct World {
    pub job: Job,
    /// The moment of the job's latest step.
    pub stepped: Micros,
    /// The moment at which the job will be done, if the reader does nothing more.
    ends: Micros,
    /// How much time of the reader's log one second of the run stands for.
    pub second_ms: Ms,
    pub events: Vec<Event>,
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = Data;

    fn new(settings: &Settings, seed: u64, data: &Data) -> World {
        let imported = data.0.as_ref();
        let job = match settings.show {
            Show::Windows => {
                let views = match imported {
                    Some(excerpt) => excerpt.views.clone(),
                    None => workload::timed_views(settings, seed),
                };
                Job::Windows(Windowing::new(settings, views).into())
            }
            Show::Storage => {
                let views = workload::views_per_second(seed);
                Job::Storage(Storage::new(settings.keep, settings.retention.0 as u32, views).into())
            }
            Show::Workers => {
                let logs = workload::logs(settings, seed);
                let interval = (settings.interval.micros() / DATAFLOW_STEP) as u32;
                Job::Workers(
                    Dataflow::new(logs, settings.workers, settings.saves, interval, settings.sink)
                        .into(),
                )
            }
        };

        let events = vec![captions::start(&job).at(0)];
        let mut world = World {
            job,
            stepped: 0,
            ends: 0,
            second_ms: imported.map_or(SECOND_MS, |excerpt| excerpt.second_ms),
            events,
        };
        world.find_end();
        world
    }

    fn advance(&mut self, to: Micros) {
        while !self.job.is_done() && self.stepped + self.job.step_length() <= to {
            self.stepped += self.job.step_length();
            self.events
                .extend(self.job.take_step().into_iter().map(|caption| caption.at(self.stepped)));
        }
    }

    fn settled(&self) -> Micros {
        self.ends.max(self.events.last().map_or(0, |event| event.at))
    }

    fn events(&self) -> &[Event] {
        &self.events
    }
}

impl World {
    /// Updates `ends`, by running a copy of the job until it is done.
    pub fn find_end(&mut self) {
        let mut job = self.job.clone();
        self.ends = self.stepped;
        while !job.is_done() {
            job.take_step();
            self.ends += job.step_length();
        }
    }
}
