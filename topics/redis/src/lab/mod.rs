//! The state of the simulation. The setting `show` chooses one of several independent experiments,
//! each a variant of `Stage`.
//!
//! Some stages only react to the reader's actions. The others also play by themselves, for a fixed
//! number of ticks, and each tick adds a step to the story that the page animates.

pub mod console;
pub mod items;
pub mod locking;
mod notes;

use crate::import::Reports;
use crate::model::eviction::FullMemory;
use crate::model::persistence::{Fork, PAGES, WRITES_A_SECOND, Writes};
use crate::model::thread::{self, Job, PIPELINE_COMMANDS, Progress, ROUND_TRIP, Trip};
use crate::readouts::Invariant;
use crate::settings::{Settings, Show, SlowJob};
use console::Console;
use locking::Locking;
use sim::random::{Stream, stream};
use sim::{MS, Micros, SECOND};
use std::rc::Rc;
use steps::{Step, Story, Structure, Touch};

/// In how many ticks the thread and the pipeline play.
pub const FRAMES: u32 = 100;
/// How many writes the picture of a crash plays.
pub const WRITES: u32 = 31;
/// The microseconds that the thread's picture covers if it has no slow job.
const SHORT_WINDOW: u32 = 1_000;
/// The work of one call of SCAN, in microseconds.
const SCAN_CALL: u32 = 1_000;
/// A request that waits for more microseconds than this violates `Invariant::Prompt`.
const PATIENCE: u32 = 10_000;

#[derive(Clone, Hash)]
pub struct Lab {
    pub settings: Settings,
    pub seed: u64,
    pub stage: Stage,
    pub tick: u32,
}

#[derive(Clone, Hash)]
pub enum Stage {
    Console(Console),
    /// The progress at each tick.
    Thread(Rc<[Progress]>),
    Pipeline,
    Crash(Writes),
    /// The random stream chooses the pages that clients write to.
    Snapshot(Fork, Stream),
    Eviction {
        memory: FullMemory,
        /// How many writes were refused because eviction is off.
        refused: usize,
    },
    Lock(Locking),
}

impl Structure for Lab {
    type Settings = Settings;
    type Operation = crate::settings::Action;
    type Detail = ();
    type Data = Reports;

    fn new(settings: &Settings, seed: u64, _data: &Reports) -> Lab {
        let stage = match settings.show {
            Show::Thread => Stage::Thread(serve(settings).into()),
            Show::Pipeline => Stage::Pipeline,
            Show::Crash => Stage::Crash(Writes::default()),
            Show::Snapshot => Stage::Snapshot(Fork::default(), stream(seed, "pages")),
            Show::Eviction => Stage::Eviction { memory: FullMemory::new(seed), refused: 0 },
            Show::Lock => Stage::Lock(Locking::new(settings.servers)),
            _ => Stage::Console(Console::new(settings, seed)),
        };
        Lab { settings: settings.clone(), seed, stage, tick: 0 }
    }

    fn introduction(&self) -> (String, String) {
        ("Redis is ready".into(), self.note())
    }

    fn work(&mut self, story: &mut Story<Lab>) {
        let (ticks, duration) = self.schedule();
        if self.tick >= ticks {
            return;
        }
        self.tick += 1;
        match &mut self.stage {
            Stage::Thread(trace) if trace[self.tick as usize].longest_wait > PATIENCE => {
                story.violate(
                    Invariant::Prompt,
                    "A request has waited for the thread for more than 10 ms.".into(),
                );
            }
            Stage::Crash(writes) => writes.write(self.settings.saving),
            Stage::Snapshot(fork, chance) => {
                // The child saves one page in each tick. The writes are spread evenly over them.
                let writes_until = |tick: u32| (self.settings.writes * tick).div_ceil(PAGES);
                for _ in writes_until(self.tick - 1)..writes_until(self.tick) {
                    fork.writes[chance.below(PAGES) as usize] += 1;
                }
                fork.saved += 1;
            }
            _ => {}
        }
        let step = if self.tick == ticks {
            self.step("The result")
        } else {
            Step::new(Touch::Written, ())
        };
        story.record(self, step.lasting(duration));
    }

    fn work_left(&self) -> Micros {
        let (ticks, duration) = self.schedule();
        Micros::from(ticks.saturating_sub(self.tick)) * duration
    }

    fn bytes(&self, earlier: &Lab) -> usize {
        match (&self.stage, &earlier.stage) {
            (Stage::Console(now), Stage::Console(then))
                if !Rc::ptr_eq(&now.server, &then.server) =>
            {
                now.bytes()
            }
            _ => size_of::<Lab>(),
        }
    }
}

impl Lab {
    /// How many ticks the stage plays by itself, and how long each takes.
    fn schedule(&self) -> (u32, Micros) {
        match self.stage {
            Stage::Thread(_) | Stage::Pipeline => (FRAMES, 50 * MS),
            Stage::Crash(Writes { crash: None, .. }) => {
                (WRITES, SECOND / Micros::from(WRITES_A_SECOND))
            }
            Stage::Snapshot(..) => (PAGES, 400 * MS),
            _ => (0, 0),
        }
    }

    /// A step whose caption has the picture's note.
    pub fn step(&self, head: &str) -> Step<()> {
        Step::new(Touch::Written, ()).saying(head, self.note())
    }

    pub fn trips(&self) -> Vec<Trip> {
        thread::pipeline(self.settings.batch, self.settings.request_time)
    }

    /// The microseconds that the commands take without pipelining.
    pub fn pipeline_window(&self) -> u32 {
        PIPELINE_COMMANDS * (ROUND_TRIP + self.settings.request_time)
    }

    /// The microseconds for which the pipeline's client has waited so far.
    pub fn pipeline_time(&self) -> u32 {
        self.trips().last().map_or(0, |trip| trip.returns) * self.tick / FRAMES
    }
}

/// Runs the thread with the chosen slow job, and returns its progress at each tick.
fn serve(settings: &Settings) -> Vec<Progress> {
    let work = settings.job_time.micros() as u32;
    let (calls, window) = match settings.job {
        SlowJob::Absent => (0, SHORT_WINDOW),
        SlowJob::Scan => (work / SCAN_CALL, work * 5 / 2),
        SlowJob::Keys | SlowJob::Other => (1, work * 5 / 2),
    };
    let job = Job { arrives: work / 4, calls, call_time: work / calls.max(1) };
    thread::serve(settings.request_time, job, (0..=FRAMES).map(|tick| window / FRAMES * tick))
}
