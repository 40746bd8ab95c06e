//! The reader's actions and their buttons.

use crate::import::MOST_IN_RUN;
use crate::model::File;
use crate::run::{Fault, Harm, PROCESS_TIME, Run};
use crate::settings::{Action, Input, MOST_SALTS, Setting};
use crate::subjects::{MOST_LISTED, worker_name, worker_subject};
use crate::world::World;
use explainer::words::no_such;
use explainer::{ActionButton, Actions, Assignment, TextAction};
use sim::Micros;
use std::rc::Rc;

impl Actions for World {
    const TEXT_ACTIONS: &'static [TextAction] = &[TextAction {
        label: "Your words",
        hint: "a sentence, such as to be or not to be",
        act: "count",
        is_main: false,
    }];

    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        let mut settings = self.run.settings.clone();
        let mut file = self.run.file.clone();
        match action {
            Action::Slow(number) => return self.harm(at, *number, Harm::Slow),
            Action::Crash(number) => return self.harm(at, *number, Harm::Crash),
            Action::Salt if self.can_salt() => settings.salts += 1,
            Action::Salt => {
                return Err(format!(
                    "salting needs a job with a shuffle and fewer than {MOST_SALTS} salts"
                ));
            }
            Action::Count(text) => {
                file = Rc::new(file_of(text)?);
                settings.input = Input::Words;
            }
            Action::Again => {}
        }
        self.restart(at, Run::new(&settings, self.run.seed, file, &[]));
        Ok(())
    }

    fn replaces(action: &Action, setting: Setting) -> bool {
        matches!((action, setting), (Action::Count(_), Setting::Input))
    }

    fn present_values(&self) -> Vec<Assignment> {
        vec![Setting::Salts.to(self.run.settings.salts), Setting::Input.to(self.run.settings.input)]
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let mut buttons = Vec::new();
        for (harm, label, key) in
            [(Harm::Slow, "Slow a task down", 's'), (Harm::Crash, "Crash a worker", 'c')]
        {
            let eligible =
                (0..self.run.settings.workers).filter(|worker| self.can_harm(*worker, harm));
            for (place, worker) in eligible.take(MOST_LISTED).enumerate() {
                let (worker_label, act) = self.button(worker, harm);
                // The general button, which has a shortcut, acts on the first eligible worker.
                if place == 0 {
                    buttons.push(ActionButton::new(label, act.clone(), key));
                }
                buttons.push(ActionButton {
                    label: worker_label,
                    act,
                    subject: Some(worker_subject(worker)),
                    key: None,
                });
            }
        }

        if self.can_salt() {
            buttons.push(ActionButton::new("Salt the hot key", Action::Salt, 'h'));
        }
        buttons.push(ActionButton::new("Run the job again", Action::Again, 'a'));
        buttons
    }
}

/// A file with one record for each word of a text, in lower case and without punctuation.
fn file_of(text: &str) -> Result<File, String> {
    let text = text.to_lowercase();
    let words = text.split(|c: char| c.is_whitespace() || c.is_control() || ",;".contains(c));
    let words = words
        .map(|word| word.trim_matches(|c: char| c.is_ascii_punctuation() || "“”‘’…".contains(c)));
    let words: Vec<_> = words.filter(|word| !word.is_empty()).collect();
    match words.len() {
        0 => Err("there is no word to count; write a sentence, such as to be or not to be".into()),
        1..=MOST_IN_RUN => Ok(File::of_words(&words)),
        _ => Err(format!("the text is too long; write at most {MOST_IN_RUN} words")),
    }
}

impl World {
    pub fn can_salt(&self) -> bool {
        !self.run.plan.partitions.is_empty() && self.run.settings.salts < MOST_SALTS
    }

    /// The label and the action of the button that slows down or crashes a worker.
    pub fn button(&self, worker: usize, harm: Harm) -> (String, Action) {
        let name = worker_name(worker, &self.run);
        let number = worker as u32 + 1;
        match harm {
            Harm::Slow => (format!("Slow down the task on {name}"), Action::Slow(number)),
            Harm::Crash => (format!("Crash worker {name}"), Action::Crash(number)),
        }
    }

    /// Whether the fault would have an effect: now or, after the job, at the start of the next run.
    pub fn can_harm(&self, worker: usize, harm: Harm) -> bool {
        let run = &self.run;
        let at = if self.is_done() { 0 } else { self.elapsed };
        match harm {
            Harm::Slow => run
                .running_on(worker, at)
                .is_some_and(|attempt| self.is_done() || attempt.slow_from.is_none()),
            Harm::Crash => {
                !run.is_down(worker, at) && run.crashes(at).count() + 1 < run.settings.workers
            }
        }
    }

    /// Injects a fault into the running job, or runs a finished job again with that fault.
    /// `number` counts the workers from 1.
    fn harm(&mut self, at: Micros, number: u32, harm: Harm) -> Result<(), String> {
        let run = self.run.clone();
        let worker =
            (number as usize).checked_sub(1).filter(|worker| *worker < run.settings.workers);
        let worker = worker.ok_or_else(|| no_such("worker", number, run.settings.workers))?;
        if !self.can_harm(worker, harm) {
            let why = match harm {
                Harm::Slow => "runs no task at full speed; choose one that does",
                Harm::Crash if run.is_down(worker, self.elapsed) => {
                    "has already crashed; choose another"
                }
                Harm::Crash => "is the last one, and the job needs it; add workers first",
            };
            return Err(format!("worker {} {why}", worker_name(worker, &run)));
        }

        let run_with =
            |faults: &[Fault]| Run::new(&run.settings, run.seed, run.file.clone(), faults);
        if self.is_done() {
            // A crash comes halfway through the worker's first task, so that there is something to
            // lose.
            let halfway = run
                .running_on(worker, 0)
                .map_or(0, |first| first.records as u64 * PROCESS_TIME / 2);
            let fault_at = if harm == Harm::Crash { halfway } else { 0 };
            self.restart(at, run_with(&[Fault { at: fault_at, worker, harm }]));
        } else {
            let mut faults = run.faults.clone();
            faults.push(Fault { at: self.elapsed, worker, harm });
            self.continue_with(run_with(&faults));
        }
        Ok(())
    }
}
