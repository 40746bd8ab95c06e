//! Names and descriptions of the workers and tasks in the picture, for tooltips and screen readers.

use crate::model::{File, Stage, Task};
use crate::run::{Run, State};
use crate::world::World;
use draw::scene::Subject;
use explainer::Subjects;
use explainer::words::{count, number, shortened};
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Worker = "worker",
        Map = "map",
        Reducer = "reducer",
    }
}

/// The most workers, or tasks of a stage, that can be followed or clicked one by one.
pub const MOST_LISTED: usize = 12;
const LETTERS: usize = 26;
const MAX_KEY_LENGTH: usize = 10;

impl Subjects for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        let tasks = [Stage::Map, Stage::Reduce]
            .into_iter()
            .flat_map(|stage| self.run.plan.tasks(stage).take(MOST_LISTED));
        (0..self.run.settings.workers.min(MOST_LISTED))
            .map(worker_subject)
            .chain(tasks.map(task_subject))
            .collect()
    }

    fn name(&self, subject: Subject) -> Option<String> {
        let worker = || Some(format!("Worker {}", worker_name(self.worker(subject)?, &self.run)));
        self.task(subject).map(task_name).or_else(worker)
    }

    fn state(&self, subject: Subject) -> Option<String> {
        let run = &self.run;
        let at = self.elapsed;
        if let Some(worker) = self.worker(subject) {
            let idle = if run.is_down(worker, at) { "crashed" } else { "idle" };
            let task = run
                .running_on(worker, at)
                .map(|attempt| task_name(attempt.task).to_ascii_lowercase());
            return Some(task.map_or(idle.into(), |task| format!("runs {task}")));
        }

        let Some(attempt) = run.leading(self.task(subject)?, at) else {
            return Some("waits".into());
        };
        Some(match attempt.state(at) {
            State::Running => format!("runs on worker {}", worker_name(attempt.worker, run)),
            State::Done => format!("done with {}", count(attempt.records, "record")),
            State::Overtaken | State::FetchFailed | State::Lost => "lost".into(),
        })
    }

    fn describe(&self, _at: Micros) -> String {
        let run = &self.run;
        format!(
            "A file of {} goes through {} and {}, on {}. {}.",
            count(run.file.records.len(), "record"),
            count(run.plan.splits.len(), "map task"),
            count(run.plan.partitions.len(), "reducer"),
            count(run.settings.workers, "worker"),
            self.notices_so_far().last().map_or("", |notice| &notice.head)
        )
    }
}

impl World {
    fn worker(&self, subject: Subject) -> Option<usize> {
        (subject.id as usize).checked_sub(1).filter(|index| {
            SubjectKind::Worker.includes(subject) && *index < self.run.settings.workers
        })
    }

    fn task(&self, subject: Subject) -> Option<Task> {
        let plan = &self.run.plan;
        plan.tasks(Stage::Map)
            .chain(plan.tasks(Stage::Reduce))
            .find(|task| task_subject(*task) == subject)
    }
}

pub fn worker_subject(worker: usize) -> Subject {
    SubjectKind::Worker.subject(worker as u32 + 1)
}

pub fn task_subject(task: Task) -> Subject {
    let kind = if task.stage == Stage::Map { SubjectKind::Map } else { SubjectKind::Reducer };
    kind.subject(task.index as u32 + 1)
}

/// A letter, or a number if there are more workers than letters.
pub fn worker_name(worker: usize, run: &Run) -> String {
    if run.settings.workers <= LETTERS {
        char::from(b'A' + worker as u8).into()
    } else {
        number(worker + 1)
    }
}

pub fn task_name(task: Task) -> String {
    match task.stage {
        Stage::Map => format!("Map task {}", task.index + 1),
        Stage::Reduce => format!("Reducer {}", task.index + 1),
        Stage::Merge => "The last sum".into(),
    }
}

pub fn key_name(file: &File, key: usize) -> String {
    let name = file.name(key);
    if name.is_empty() { "NULL".into() } else { shortened(&name, MAX_KEY_LENGTH) }
}
