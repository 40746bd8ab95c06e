//! Hands tasks to free workers, starts backups, and repeats what a crash has destroyed.
//!
//! This is a discrete-event simulation of a whole job. `schedule` jumps from one moment to the next
//! at which an attempt ends, a fault strikes or a backup is due. A backup is a second attempt at a
//! task that runs late (speculative execution); the first of the two to finish wins.

use super::{Attempt, Fault, Harm, Reason, State, holders};
use crate::model::{Operation, Origin, Plan, Stage, Task};
use crate::settings::Settings;
use sim::Micros;
use sim::random::{Stream, stream};

const STAGES: [Stage; 3] = [Stage::Map, Stage::Reduce, Stage::Merge];
/// The defaults of Spark 3: once this share of a stage is done, a task gets a backup after this
/// share of the median time.
const BACKUP_QUANTILE_PERCENT: usize = 75;
const BACKUP_AFTER_PERCENT: u64 = 150;

#[derive(Clone, Default)]
struct Worker {
    is_down: bool,
    /// Whether it has finished a task, and so has a copy of a broadcast join's table.
    has_table: bool,
    /// An index into the attempts.
    running: Option<usize>,
}

/// Counts the attempts at one task.
#[derive(Clone, Default)]
struct Tries {
    started: usize,
    running: usize,
}

/// The state of one stage. Its tasks are known by their index.
struct Progress {
    /// The tasks that need a worker.
    waiting: Vec<usize>,
    tries: Vec<Tries>,
    unfinished: usize,
    /// The times that successful attempts took, in rising order.
    durations: Vec<Micros>,
}

struct Coordinator<'a> {
    plan: &'a Plan,
    settings: &'a Settings,
    seed: u64,
    /// Chooses a worker's split if data locality is off.
    placement: Stream,
    now: Micros,
    /// When the last task that was handed out starts.
    busy_until: Micros,
    workers: Vec<Worker>,
    /// When each running attempt will end, and its worker, in rising order.
    ends: Vec<(Micros, usize)>,
    stages: [Progress; 3],
    attempts: Vec<Attempt>,
}

/// All attempts of a job, and the faults that took effect. A fault changes nothing before its
/// moment.
pub fn schedule(
    plan: &Plan,
    settings: &Settings,
    seed: u64,
    faults: &[Fault],
) -> (Vec<Attempt>, Vec<Fault>) {
    let stages = STAGES.map(|stage| plan.inputs(stage).len()).map(|tasks| Progress {
        waiting: (0..tasks).collect(),
        tries: vec![Tries::default(); tasks],
        unfinished: tasks,
        durations: Vec::new(),
    });
    let workers = vec![Worker::default(); settings.workers];
    let placement = stream(seed, "placement");
    let mut coordinator = Coordinator {
        plan,
        settings,
        seed,
        placement,
        now: 0,
        busy_until: 0,
        workers,
        ends: Vec::new(),
        stages,
        attempts: Vec::new(),
    };

    let mut coming = faults.to_vec();
    let mut applied = Vec::new();
    loop {
        coordinator.hand_out();
        let next_backup = coordinator.start_backups();
        let Some(&(next_end, _)) = coordinator.ends.first() else { break };

        // Attempts that end at this very moment finish before a fault can hit them.
        let due = coming.iter().position(|fault| fault.at <= coordinator.now);
        if let Some(due) = due
            && next_end > coordinator.now
        {
            let fault = coming.remove(due);
            if coordinator.apply_fault(fault) {
                applied.push(fault);
            }
            continue;
        }

        coordinator.now =
            coming.iter().map(|fault| fault.at).chain(next_backup).fold(next_end, Micros::min);
        coordinator.collect_finished();
    }
    (coordinator.attempts, applied)
}

impl Coordinator<'_> {
    /// The running attempts, in the order in which they will end.
    fn running(&self) -> impl Iterator<Item = &Attempt> {
        self.ends.iter().filter_map(|(_, worker)| self.attempts.get(self.workers[*worker].running?))
    }

    fn plan_end(&mut self, index: usize) {
        let attempt = &mut self.attempts[index];
        attempt.end = attempt.planned_end();
        let entry = (attempt.end, attempt.worker);
        self.ends.insert(self.ends.partition_point(|other| *other < entry), entry);
    }

    fn cancel_end(&mut self, index: usize) {
        let Attempt { end, worker, .. } = self.attempts[index];
        if let Ok(place) = self.ends.binary_search(&(end, worker)) {
            self.ends.remove(place);
        }
    }

    fn is_free(&self, worker: usize) -> bool {
        !self.workers[worker].is_down && self.workers[worker].running.is_none()
    }

    /// The stage whose tasks may start. Lost map output is made again only if a reducer waits for
    /// it.
    fn open_stage(&self) -> Option<Stage> {
        let [maps, reducers, _] = &self.stages;
        let are_maps_needed = reducers.tries.is_empty() || !reducers.waiting.is_empty();
        if maps.unfinished > 0 && are_maps_needed {
            Some(Stage::Map)
        } else if reducers.unfinished == 0 {
            Some(Stage::Merge)
        } else if maps.unfinished == 0 {
            Some(Stage::Reduce)
        } else {
            None
        }
    }

    /// A free worker whose own disk has this split.
    fn free_holder(&self, split: usize) -> Option<usize> {
        holders(split, self.workers.len()).into_iter().find(|worker| self.is_free(*worker))
    }

    /// Starts waiting tasks on free workers: first where their splits are stored, then anywhere.
    fn hand_out(&mut self) {
        let Some(stage) = self.open_stage() else { return };
        let mut waiting = std::mem::take(&mut self.stages[stage as usize].waiting);
        if stage == Stage::Map && self.settings.locality {
            waiting.retain(|&index| {
                let Some(worker) = self.free_holder(index) else { return true };
                self.start(Task { stage, index }, worker);
                false
            });
        }

        let is_random = stage == Stage::Map && !self.settings.locality;
        for worker in 0..self.workers.len() {
            if waiting.is_empty() {
                break;
            }
            if self.is_free(worker) {
                let place =
                    if is_random { self.placement.below(waiting.len() as u32) as usize } else { 0 };
                self.start(Task { stage, index: waiting.remove(place) }, worker);
            }
        }
        self.stages[stage as usize].waiting = waiting;
    }

    /// Starts a backup for each late task. Returns the moment at which the next backup is due, or
    /// `None` if there is none or no worker is free.
    fn start_backups(&mut self) -> Option<Micros> {
        if !self.settings.backups {
            return None;
        }
        let stage = self.open_stage()?;
        let Progress { tries, unfinished, durations, .. } = &self.stages[stage as usize];
        if tries.len() - unfinished < tries.len() * BACKUP_QUANTILE_PERCENT / 100 {
            return None;
        }

        let median = durations.get(durations.len() / 2)?;
        let patience = median * BACKUP_AFTER_PERCENT / 100;
        let without_backup = self.running().filter(|attempt| {
            attempt.task.stage == stage && tries[attempt.task.index].running == 1
        });
        let mut late = Vec::new();
        let mut next_due = None;
        let workers = self.workers.len();
        for attempt in without_backup {
            let due = attempt.start + patience;
            if due > self.now {
                next_due = Some(due.min(next_due.unwrap_or(due)));
            } else {
                // In the order of the workers, because a coordinator cannot know which attempt will
                // end first.
                late.insert(
                    late.partition_point(|(worker, _)| *worker < attempt.worker),
                    (attempt.worker, attempt.task),
                );
            }
        }

        let prefers_holder = stage == Stage::Map && self.settings.locality;
        for (_, task) in late {
            let holder = if prefers_holder { self.free_holder(task.index) } else { None };
            let worker = holder.or_else(|| (0..workers).find(|worker| self.is_free(*worker)))?;
            self.start(task, worker);
        }
        next_due
    }

    fn start(&mut self, task: Task, worker: usize) {
        let tries = &mut self.stages[task.stage as usize].tries[task.index];
        let reason = match tries {
            Tries { started: 0, .. } => Reason::First,
            Tries { running: 0, .. } => Reason::Repeat,
            _ => Reason::Backup,
        };

        // Each try has its own stream, so that the same tasks are slow with and without backups.
        let mut luck = stream(
            self.seed,
            &format!("speed {} {} {}", task.stage as u8, task.index, tries.started),
        );
        let is_slow = u64::from(luck.below(100)) < self.settings.stragglers.0;
        tries.started += 1;
        tries.running += 1;

        let records = self.plan.input(task).len();
        let is_remote =
            task.stage == Stage::Map && !holders(task.index, self.workers.len()).contains(&worker);
        let mut fetches = if is_remote || task.stage != Stage::Map { records } else { 0 };
        if self.plan.operation == Operation::BroadcastJoin && !self.workers[worker].has_table {
            fetches += self.plan.table.len();
        }

        // The coordinator launches one task at a time.
        let start = self.busy_until.max(self.now) + self.settings.launch.micros();
        self.busy_until = start;
        let attempt = Attempt {
            task,
            worker,
            reason,
            assigned: self.now,
            start,
            end: start,
            fetches,
            records,
            is_remote,
            slow_from: is_slow.then_some(start),
            outcome: State::Running,
            output_lost: None,
        };
        self.workers[worker].running = Some(self.attempts.len());
        self.attempts.push(attempt);
        self.plan_end(self.attempts.len() - 1);
    }

    fn next_finished(&self) -> Option<Attempt> {
        self.running().next().filter(|attempt| attempt.end <= self.now).copied()
    }

    fn collect_finished(&mut self) {
        while let Some(Attempt { task, worker, start, end, .. }) = self.next_finished() {
            self.stop(worker, State::Done);
            self.workers[worker].has_table = true;
            let stage = &mut self.stages[task.stage as usize];
            stage.unfinished -= 1;
            stage.durations.insert(
                stage.durations.partition_point(|other| *other <= end - start),
                end - start,
            );
            if stage.tries[task.index].running > 0 {
                self.stop_all(State::Overtaken, &|other| other.task == task);
            }
        }
    }

    /// Ends a worker's attempt now. A task whose last attempt a crash has ended waits again.
    fn stop(&mut self, worker: usize, outcome: State) {
        let Some(index) = self.workers[worker].running.take() else { return };
        self.cancel_end(index);
        let attempt = &mut self.attempts[index];
        attempt.end = self.now;
        attempt.outcome = outcome;
        let stage = &mut self.stages[attempt.task.stage as usize];
        let task = attempt.task.index;
        stage.tries[task].running -= 1;
        if stage.tries[task].running == 0 && matches!(outcome, State::Lost | State::FetchFailed) {
            stage.waiting.insert(stage.waiting.partition_point(|other| *other < task), task);
        }
    }

    fn stop_all(&mut self, outcome: State, matches: &dyn Fn(&Attempt) -> bool) {
        let matching = self.running().filter(|attempt| matches(attempt));
        let workers: Vec<_> = matching.map(|attempt| attempt.worker).collect();
        for worker in workers {
            self.stop(worker, outcome);
        }
    }

    /// Returns whether the fault has an effect. The last worker never crashes.
    fn apply_fault(&mut self, Fault { worker, harm, .. }: Fault) -> bool {
        let Some(victim) = self.workers.get(worker).filter(|victim| !victim.is_down) else {
            return false;
        };
        match (harm, victim.running) {
            (Harm::Slow, Some(index)) if self.attempts[index].slow_from.is_none() => {
                let attempt = &mut self.attempts[index];
                attempt.slow_from = Some(self.now.max(attempt.start));
                self.cancel_end(index);
                self.plan_end(index);
            }
            (Harm::Crash, _) if self.workers.iter().filter(|other| !other.is_down).count() > 1 => {
                self.crash(worker)
            }
            _ => return false,
        }
        true
    }

    /// Results are in shared storage and survive. Map output for a shuffle is only on the worker's
    /// own disk.
    fn crash(&mut self, worker: usize) {
        self.stop(worker, State::Lost);
        self.workers[worker].is_down = true;
        let plan = self.plan;
        let now = self.now;
        if plan.writing_stage() == Stage::Map {
            return;
        }

        // The map tasks that this worker has finished become unfinished again.
        let maps = &mut self.stages[Stage::Map as usize];
        let mut lost = Vec::new();
        for attempt in &mut self.attempts {
            if attempt.worker == worker
                && attempt.task.stage == Stage::Map
                && attempt.outcome == State::Done
            {
                attempt.output_lost = Some(now);
                maps.unfinished += 1;
                maps.waiting.push(attempt.task.index);
                lost.push(Origin::Split(attempt.task.index));
            }
        }

        // A reducer fails if it has yet to fetch any of their output.
        self.stop_all(State::FetchFailed, &|attempt| {
            let mut missing = plan.input(attempt.task).iter().skip(attempt.fetched(now));
            attempt.task.stage == Stage::Reduce
                && missing.any(|record| lost.contains(&record.origin))
        });
    }
}
