//! Reads and analyses the user's data in time slices, and holds the state of its dialog.
//!
//! A topic has one or more imports, each of which reads one kind of data. The source, a text or a
//! file, is parsed in chunks and then analysed. Both yield to the browser regularly, so that the
//! page stays responsive and the user can cancel.

use super::paste_dialog;
use super::source::Source;
use crate::explainers::imports;
use crate::recognition::{self, Offer};
use crate::web::dom::browser;
use crate::web::dom::owned::Tasks;
use crate::web::dom::signal::State;
use explainer::own_data::Imported;
use explainer::{Choice, Fit, Import, ImportAnalysis, Interpretation};
use gloo_timers::future::TimeoutFuture;
use leptos::prelude::*;
use parsers::paste::{Answer, Paste};
use std::rc::Rc;

/// The number of bytes that are read at a time.
const CHUNK_BYTES: usize = 1 << 18;
/// How long the import runs before it yields to the browser, in ms. Each yield costs 4 ms, however
/// short the work was.
const SLICE_MS: f64 = 20.0;
/// The interval between updates of the progress bar, in ms.
const PROGRESS_INTERVAL_MS: f64 = 200.0;

/// The state of the dialog: the progress of reading, or the result.
#[derive(Default)]
pub enum Reading {
    #[default]
    Idle,
    Busy,
    /// The data is parsed and is being loaded into the simulation.
    Applying,
    Failed(String),
    /// The data is unmistakably meant for another topic, so what was made of it here is not shown.
    Misplaced,
    /// The data is parsed. Its analysis may still be running.
    Read(Box<Answer>),
}

/// The import of one source.
#[derive(Default)]
pub struct Job {
    pub reading: Reading,
    /// The text or file that was read last, and the fields that the user has chosen in it.
    pub source: Option<Rc<Source>>,
    choices: Vec<Choice>,
    /// The other topics that read the source.
    pub elsewhere: Vec<Offer>,
    is_misplaced: bool,
    /// Incremented whenever an import starts or is cancelled. A running import stops when it sees a
    /// new value.
    generation: u32,
}

impl Job {
    /// Whether the result is shown instead of the input form. This stays true while the source is
    /// read again because the user has chosen other fields.
    pub fn is_answered(&self) -> bool {
        match &self.reading {
            Reading::Read(answer) => answer.result.is_ok(),
            Reading::Busy => !self.choices.is_empty(),
            Reading::Applying => true,
            _ => false,
        }
    }

    pub fn analysis(&self) -> Option<&dyn ImportAnalysis> {
        let Reading::Read(answer) = &self.reading else { return None };
        answer.analysis()
    }

    /// Analyses for one time slice. Returns the progress, or `None` if nothing is left to do.
    fn analyse(&mut self) -> Option<f64> {
        let Reading::Read(answer) = &mut self.reading else { return None };
        let slice_start = browser::now_ms();
        while !answer.is_complete() && browser::now_ms() - slice_start < SLICE_MS {
            answer.analyse();
        }
        if answer.is_complete() {
            return None;
        }
        answer.analysis().map(ImportAnalysis::progress)
    }
}

/// The handle of the dialog's state. Its work ends when the dialog closes.
#[derive(Clone, Copy)]
pub struct Importer {
    topic: &'static str,
    /// The index of the chosen import.
    pub kind: State<usize>,
    /// Which fields were read. It stays while the source is read again, so that a list keeps the
    /// keyboard focus.
    pub interpretation: RwSignal<Option<Interpretation>>,
    /// The progress of parsing or analysing, from 0 to 1. It is not part of `Reading`, whose change
    /// would rebuild the Cancel button while it is pressed.
    pub progress: State<f64>,
    job: StoredValue<Job, LocalStorage>,
    version: State<u64>,
    tasks: Tasks,
}

impl Importer {
    pub fn new(topic: &'static str) -> Importer {
        Importer {
            topic,
            kind: State::new(0),
            interpretation: RwSignal::new(None),
            progress: State::new(0.0),
            job: StoredValue::new_local(Job::default()),
            version: State::new(0),
            tasks: Tasks::new(),
        }
    }

    pub fn imports(self) -> &'static [Import] {
        imports(self.topic)
    }

    pub fn chosen_import(self) -> Option<&'static Import> {
        self.imports().get(self.kind.get()).or(self.imports().first())
    }

    /// Counts the changes of `Job::reading`.
    pub fn version(self) -> u64 {
        self.version.get()
    }

    /// Reads the job, and subscribes to `version`. `None` once the dialog is closed.
    pub fn with<T>(self, read: impl FnOnce(&Job) -> T) -> Option<T> {
        self.version();
        self.job.try_with_value(read)
    }

    fn notify(self) {
        self.version.set(self.version.get_untracked() + 1);
    }

    fn set(self, reading: Reading) {
        self.job.update_value(|job| job.reading = reading);
        self.progress.set(0.0);
        self.notify();
    }

    fn generation(self) -> u32 {
        self.job.read_value().generation
    }

    /// Stops, and forgets the source.
    pub fn clear(self) {
        self.job
            .update_value(|job| *job = Job { generation: job.generation + 1, ..Job::default() });
        self.interpretation.set(None);
        self.notify();
    }

    /// Finds out which other topics could read a new source, and then reads it.
    pub fn start(self, source: Rc<Source>) {
        self.clear();
        self.job.write_value().source = Some(source.clone());
        let generation = self.generation();
        self.tasks.spawn(async move {
            let mut offers = paste_dialog::offers_for(&source).await.unwrap_or_default();
            if self.generation() != generation {
                return;
            }
            self.job.update_value(|job| {
                job.is_misplaced = recognition::is_misplaced(&offers, self.topic);
                offers.retain(|offer| offer.topic.slug != self.topic && offer.fit >= Fit::Likely);
                job.elsewhere = offers;
            });
            self.read_source();
        });
    }

    /// Reads the source again, with a field that the user has chosen.
    pub fn choose(self, choice: Choice) {
        self.job.update_value(|job| job.choices.push(choice));
        self.read_source();
    }

    pub fn read_here_anyway(self) {
        self.job.update_value(|job| job.is_misplaced = false);
        self.read_source();
    }

    /// Hands over the parsed data, for the simulation.
    pub fn take_imported(self) -> Option<Imported> {
        let reading =
            std::mem::replace(&mut self.job.try_write_value()?.reading, Reading::Applying);
        self.notify();
        let Reading::Read(answer) = reading else { return None };
        answer.result.ok()
    }

    fn read_source(self) {
        let Some(source) = self.job.try_with_value(|job| job.source.clone()).flatten() else {
            return;
        };
        self.job.write_value().generation += 1;
        self.set(Reading::Busy);
        self.tasks.spawn(self.read(source, self.generation()));
    }

    /// Reads the data in chunks. Stops early if another import starts or the user cancels.
    async fn read(self, source: Rc<Source>, generation: u32) {
        let mut reader = Paste::new(self.imports(), self.kind.get_untracked())
            .choosing(&self.job.read_value().choices);
        let size = source.size();
        let mut offset = 0u64;
        let mut slice_start = browser::now_ms();
        while offset < size && !reader.has_stopped() {
            let chunk = source.bytes(offset, CHUNK_BYTES).await;
            if self.generation() != generation {
                return;
            }
            match chunk {
                Ok(bytes) => reader.push(&bytes),
                Err(why) => return self.set(Reading::Failed(why)),
            }
            offset = (offset + CHUNK_BYTES as u64).min(size);

            let is_slice_over = browser::now_ms() - slice_start >= SLICE_MS;
            if offset == size || is_slice_over {
                self.progress.set(offset as f64 / size as f64);
                TimeoutFuture::new(0).await;
                slice_start = browser::now_ms();
            }
        }
        if self.generation() != generation {
            return;
        }

        let answer = reader.finish();
        if self.job.read_value().is_misplaced && answer.result.is_ok() {
            return self.set(Reading::Misplaced);
        }
        self.interpretation.set(answer.interpretation());
        self.kind.set(answer.kind);
        let is_complete = answer.is_complete();
        self.set(Reading::Read(Box::new(answer)));
        if !is_complete {
            self.analyse(generation).await;
        }
    }

    /// Runs the data's analysis. Stops early if another import starts or the user cancels.
    async fn analyse(self, generation: u32) {
        let mut last_update = browser::now_ms();
        loop {
            TimeoutFuture::new(0).await;
            if self.generation() != generation {
                return;
            }
            let Some(progress) = self.job.try_update_value(Job::analyse).flatten() else {
                return self.notify();
            };
            if browser::now_ms() - last_update > PROGRESS_INTERVAL_MS {
                last_update = browser::now_ms();
                self.progress.set(progress);
            }
        }
    }
}
