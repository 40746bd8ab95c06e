//! The turning points of a job in words. They become the captions and the picture's note.

use super::{Attempt, Harm, Reason, Run, SLOWDOWN, State};
use crate::model::{HOTTEST, Operation, Stage};
use crate::settings::Job;
use crate::subjects::{key_name, worker_name};
use explainer::Tone;
use explainer::words::{count, duration, number};
use sim::Micros;

/// One event of a job, as the user reads it.
pub struct Notice {
    pub at: Micros,
    pub tone: Tone,
    /// A sentence that fits one line of a phone.
    pub head: String,
    pub detail: String,
    /// The attempt that the picture's note points at.
    pub about: Option<Attempt>,
}

fn notice(at: Micros, head: &str, detail: &str, about: Option<&Attempt>) -> Notice {
    Notice {
        at,
        tone: Tone::Plain,
        head: head.into(),
        detail: detail.into(),
        about: about.copied(),
    }
}

/// The notices of a whole job, the earliest first.
pub fn notices(run: &Run) -> Vec<Notice> {
    let mut story = vec![opening(run)];
    for notice in
        milestones(run).into_iter().chain(faults(run)).filter(|notice| notice.at < run.end)
    {
        story.insert(story.partition_point(|other| other.at <= notice.at), notice);
    }
    story.push(ending(run));
    story
}

fn opening(run: &Run) -> Notice {
    match run.settings.job {
        Job::Alone => notice(0, "One machine reads the whole file", "It counts as it reads.", None),
        Job::Broadcast => {
            notice(0, "Each worker fetches the whole table", "The file stays where it is.", None)
        }
        Job::Count | Job::Join if run.settings.salts > 1 => {
            let head = format!(
                "“{}” is split into {} keys",
                key_name(&run.file, HOTTEST),
                run.settings.salts
            );
            notice(0, &head, "Its records get the salts in turn.", None)
        }
        _ => notice(0, "Each map task reads its own split", "No task needs another.", None),
    }
}

/// A notice for the start of each later stage, and for each stage's first backup and first repeat.
fn milestones(run: &Run) -> Vec<Notice> {
    let mut milestones = Vec::new();
    for stage in [Stage::Map, Stage::Reduce, Stage::Merge] {
        for reason in [Reason::First, Reason::Backup, Reason::Repeat] {
            let Some(first) = run
                .attempts
                .iter()
                .find(|attempt| attempt.task.stage == stage && attempt.reason == reason)
            else {
                continue;
            };
            let (head, detail) = match (reason, stage) {
                (Reason::First, Stage::Map) => continue,
                (Reason::First, Stage::Reduce) => {
                    ("Each reducer collects its keys", "Equal keys meet in one place.")
                }
                (Reason::First, Stage::Merge) => {
                    ("A last task adds up the salted key", "Each salt has a partial count.")
                }
                (Reason::Backup, _) => {
                    ("A late task gets a backup task", "The first of the two to finish wins.")
                }
                (Reason::Repeat, _) => {
                    ("A lost task starts again", "It begins with its first record.")
                }
            };
            let about = if reason == Reason::First { None } else { Some(first) };
            milestones.push(notice(first.assigned, head, detail, about));
        }
    }
    milestones
}

fn faults(run: &Run) -> impl Iterator<Item = Notice> {
    run.faults.iter().map(|fault| {
        let name = worker_name(fault.worker, run);
        let (tone, head, detail) = match fault.harm {
            Harm::Slow => (
                Tone::Warn,
                format!("The task on {name} is {SLOWDOWN} times slower"),
                "It reports no error.",
            ),
            Harm::Crash => (
                Tone::Bad,
                format!("Worker {name} crashes"),
                "Everything on its disk is out of reach.",
            ),
        };
        let victim = run.begun(fault.at).iter().rfind(|attempt| attempt.worker == fault.worker);
        Notice { tone, ..notice(fault.at, &head, detail, victim) }
    })
}

/// The last notice. It names what has mattered most: a wrong result, a crash, a slow task, or else
/// the flow of data.
fn ending(run: &Run) -> Notice {
    let surplus = run.counted(run.end).saturating_sub(run.file.records.len());
    if surplus > 0 {
        let head = format!("The result has {} too many", count(surplus, "record"));
        return Notice { tone: Tone::Bad, ..final_notice(run, &head, None) };
    }
    if run.crashes(run.end).next().is_some() {
        return ending_after_crash(run);
    }
    ending_after_late_task(run).unwrap_or_else(|| ordinary_ending(run))
}

fn final_notice(run: &Run, head: &str, about: Option<&Attempt>) -> Notice {
    notice(run.end, head, &format!("The job took {}.", duration(run.end)), about)
}

fn ending_after_crash(run: &Run) -> Notice {
    let maps = run.repeated(Stage::Map, run.end);
    let reducers = run.repeated(Stage::Reduce, run.end);
    if maps == 0 && reducers == 0 {
        return final_notice(run, "No map task or reducer ran again", None);
    }

    let mut tasks = count(maps, "map task");
    if reducers > 0 {
        tasks = format!("{tasks} and {}", count(reducers, "reducer"));
    }
    let first_repeat = run.attempts.iter().find(|attempt| attempt.reason == Reason::Repeat);
    final_notice(run, &format!("{tasks} ran again"), first_repeat)
}

/// `None` if no backup was started, and no stage had to wait for a slow task.
fn ending_after_late_task(run: &Run) -> Option<Notice> {
    let backups = || run.attempts.iter().filter(|attempt| attempt.reason == Reason::Backup);
    if let Some(winner) = backups().rfind(|attempt| attempt.outcome == State::Done) {
        return Some(final_notice(run, "A backup overtook the late task", Some(winner)));
    }

    for stage in [Stage::Map, Stage::Reduce] {
        let last_to_finish = run
            .attempts
            .iter()
            .filter(|attempt| attempt.task.stage == stage && attempt.outcome == State::Done)
            .max_by_key(|attempt| attempt.end);
        if last_to_finish.is_some_and(|attempt| attempt.is_slow(run.end)) {
            return Some(final_notice(run, "Everybody waited for a straggler", last_to_finish));
        }
    }

    let loser = backups().next_back()?;
    Some(final_notice(run, "The backup had the same work, and lost", Some(loser)))
}

/// The ending of a job in which nothing went wrong.
fn ordinary_ending(run: &Run) -> Notice {
    let plan = &run.plan;
    let records = run.file.records.len();
    let say = |head: &str| final_notice(run, head, None);

    if run.settings.job == Job::Alone {
        return say(&format!("One machine read {}", count(records, "record")));
    }
    if run.settings.job == Job::Apart {
        return say("Each task knows only its own counts");
    }
    if !run.settings.launch.is_zero() && !plan.is_skewed() {
        let tasks = count(run.attempts.len(), "task");
        let starting = duration(run.attempts.len() as u64 * run.settings.launch.micros());
        return say(&format!("Starting {tasks} took {starting}"));
    }

    // Jobs without a shuffle.
    if plan.operation == Operation::MapOnly {
        let remote_reads = run.count_attempts(run.end, &|attempt| attempt.is_remote);
        return say(&format!("{} crossed the network", count(remote_reads, "split")));
    }
    if plan.operation == Operation::BroadcastJoin {
        return say(&format!("No shuffle, and {} rows fetched", number(run.moved(run.end))));
    }

    // Jobs with a shuffle.
    if !plan.merges.is_empty() {
        let sum: usize = plan.merges.iter().flatten().map(|record| record.count).sum();
        let key = key_name(&run.file, HOTTEST);
        let head = format!("A last task adds up “{key}”: {}", number(sum));
        return final_notice(run, &head, run.attempts.last());
    }
    if plan.operation == Operation::CombinedCount {
        let subtotals = count(plan.shuffled(), "subtotal");
        return say(&format!("{subtotals} for {} records", number(records)));
    }
    if plan.is_skewed() {
        let largest = plan.largest_partition();
        let busiest = run
            .attempts
            .iter()
            .rfind(|attempt| attempt.task.stage == Stage::Reduce && attempt.records == largest);
        let head =
            format!("One reducer got {} of {} records", number(largest), number(plan.shuffled()));
        return final_notice(run, &head, busiest);
    }
    say(&format!("The shuffle moved {}", count(plan.shuffled(), "record")))
}
