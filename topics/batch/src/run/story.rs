//! The turning points of a job in words. They become the captions and the picture's note.

use super::{Attempt, Harm, Reason, Run, SLOWDOWN, State};
use crate::model::{HOTTEST, Operation, Stage};
use crate::settings::Job;
use crate::subjects::{key_name, worker_name};
use explainer::Tone;
use explainer::words::{count, duration, number};
use sim::Micros;

pub struct Notice {
    pub at: Micros,
    pub tone: Tone,
    /// A sentence that fits one line of a phone.
    pub head: String,
    pub detail: String,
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
pub fn tell(run: &Run) -> Vec<Notice> {
    let mut story = vec![opening(run)];
    for notice in turns(run).into_iter().chain(faults(run)).filter(|notice| notice.at < run.end) {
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

fn turns(run: &Run) -> Vec<Notice> {
    let mut turns = Vec::new();
    for stage in [Stage::Map, Stage::Reduce, Stage::Merge] {
        for reason in [Reason::First, Reason::Backup, Reason::Repeat] {
            let Some(first) =
                run.attempts.iter().find(|it| it.task.stage == stage && it.reason == reason)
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
            turns.push(notice(
                first.assigned,
                head,
                detail,
                (reason != Reason::First).then_some(first),
            ));
        }
    }
    turns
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

/// Names what has mattered most in this run.
fn ending(run: &Run) -> Notice {
    let plan = &run.plan;
    let end = run.end;
    let records = run.file.records.len();
    let find =
        |matches: &dyn Fn(&Attempt) -> bool| run.attempts.iter().rfind(|attempt| matches(attempt));
    let say =
        |head: &str, about| notice(end, head, &format!("The job took {}.", duration(end)), about);
    let stage_end = |stage| {
        run.attempts
            .iter()
            .filter(|it| it.task.stage == stage && it.outcome == State::Done)
            .max_by_key(|it| it.end)
    };
    let busiest =
        find(&|it| it.task.stage == Stage::Reduce && it.records == plan.largest_partition());

    if run.counted(end) > records {
        let head =
            format!("The result has {} too many", count(run.counted(end) - records, "record"));
        return Notice { tone: Tone::Bad, ..say(&head, None) };
    }

    if run.crashes(end).next().is_some() {
        return match [Stage::Map, Stage::Reduce].map(|stage| run.repeated(stage, end)) {
            [0, 0] => say("No map task or reducer ran again", None),
            [maps, reducers] => {
                let more = if reducers > 0 {
                    format!(" and {}", count(reducers, "reducer"))
                } else {
                    String::new()
                };
                let first = run.attempts.iter().find(|it| it.reason == Reason::Repeat);
                say(&format!("{}{more} ran again", count(maps, "map task")), first)
            }
        };
    }

    if let Some(winner) = find(&|it| it.reason == Reason::Backup && it.outcome == State::Done) {
        return say("A backup overtook the late task", Some(winner));
    }
    if let Some(slow) =
        [Stage::Map, Stage::Reduce].into_iter().filter_map(stage_end).find(|it| it.is_slow(end))
    {
        return say("Everybody waited for a straggler", Some(slow));
    }

    if let Some(loser) = find(&|it| it.reason == Reason::Backup) {
        return say("The backup had the same work, and lost", Some(loser));
    }
    let moved = number(run.moved(end));
    let largest = number(plan.largest_partition());
    match plan.operation {
        _ if run.settings.job == Job::Alone => {
            say(&format!("One machine read {}", count(records, "record")), None)
        }
        _ if run.settings.job == Job::Apart => say("Each task knows only its own counts", None),
        _ if !run.settings.launch.is_zero() && !plan.is_skewed() => {
            let starting = duration(run.attempts.len() as u64 * run.settings.launch.micros());
            say(&format!("Starting {} took {starting}", count(run.attempts.len(), "task")), None)
        }
        Operation::MapOnly => say(
            &format!(
                "{} crossed the network",
                count(run.count_attempts(end, &|it| it.is_remote), "split")
            ),
            None,
        ),
        Operation::BroadcastJoin => say(&format!("No shuffle, and {moved} rows fetched"), None),
        _ if !plan.merges.is_empty() => {
            let sum: usize = plan.merges.iter().flatten().map(|record| record.count).sum();
            say(
                &format!("A last task adds up “{}”: {}", key_name(&run.file, HOTTEST), number(sum)),
                run.attempts.last(),
            )
        }
        Operation::CombinedCount => say(
            &format!("{} for {} records", count(plan.shuffled(), "subtotal"), number(records)),
            None,
        ),
        _ if plan.is_skewed() => say(
            &format!("One reducer got {largest} of {} records", number(plan.shuffled())),
            busiest,
        ),
        _ => say(&format!("The shuffle moved {}", count(plan.shuffled(), "record")), None),
    }
}
