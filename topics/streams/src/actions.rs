//! Applies the user's actions to the running job, and lists the buttons that trigger them.
//!
//! A "view" is one event of the stream: somebody has watched a video. Each action returns a caption
//! for the event log, or the reason why it is not possible now.

use crate::model::dataflow::Dataflow;
use crate::model::storage::{Keep, Replay, STEPS, Storage};
use crate::model::windows::Fate;
use crate::model::{Ms, SECOND_MS};
use crate::settings::{Action, Setting, Settings};
use crate::subjects::SubjectKind;
use crate::subjects::{JOB, nth};
use crate::workload::{SPAN_MS, Times};
use crate::world::captions::Caption;
use crate::world::windowing::{STEP_MS, Windowing, in_seconds};
use crate::world::{Job, World};
use explainer::words::{no_such, within};
use explainer::{ActionButton, Actions, SettingRules, Tone};
use sim::{Micros, SECOND};

pub const MAX_DELAY_SECONDS: u32 = 47;
/// How much a button or a click adds to a view's delay.
const EXTRA_DELAY_SECONDS: Ms = 10;
/// The event time that a phone with a wrong clock reports.
const WRONG_TIME_MS: Ms = SPAN_MS - SECOND_MS;
/// The last moment at which `WRONG_TIME_MS` is still far enough in the future.
const LAST_WRONG_CLOCK_MS: Ms = 35 * SECOND_MS;
const ENDED: &str = "the input has ended; go back to an earlier moment";

impl Actions for World {
    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        let was_done = self.job.is_done();
        let caption = match (&mut self.job, action) {
            (Job::Windows(run), Action::Delay(view, seconds)) => delay(run, *view, *seconds),
            (Job::Windows(run), Action::WrongClock) => wrong_clock(run),
            (Job::Windows(run), Action::Silence | Action::Resume) => {
                set_silence(run, *action == Action::Silence)
            }
            (Job::Storage(storage), Action::Bug | Action::Fix) => {
                deploy(storage, *action == Action::Bug)
            }
            (Job::Storage(storage), Action::Replay) => replay(storage),
            (Job::Workers(flow), Action::Crash(worker)) => crash(flow, *worker),
            (_, Action::Crash(_)) => Err("this picture has no workers; set show=workers".into()),
            (_, Action::Bug | Action::Fix | Action::Replay) => {
                Err("this action needs show=storage".into())
            }
            _ => Err("this action needs show=windows".into()),
        }?;

        // A replay can restart a job that had finished. Its next step is then counted from now.
        if was_done && !self.job.is_done() {
            self.stepped = at;
        }

        self.events.push(caption.at(at));
        self.find_end();
        Ok(())
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        match &self.job {
            Job::Windows(run) => window_buttons(run),
            Job::Storage(storage) => {
                deploy_button(storage).into_iter().chain(replay_button(storage)).collect()
            }
            Job::Workers(flow) => {
                (0..flow.workers.len()).filter_map(|worker| crash_button(flow, worker)).collect()
            }
        }
    }

    fn latest(_settings: &Settings) -> Micros {
        600 * SECOND
    }
}

/// The action that adds to a view's delay.
pub fn delay_further(run: &Windowing, view: usize) -> Action {
    let seconds = (run.views[view].delay() / SECOND_MS + EXTRA_DELAY_SECONDS)
        .clamp(0, MAX_DELAY_SECONDS.into());
    Action::Delay(view as u32 + 1, seconds as u32)
}

fn window_buttons(run: &Windowing) -> Vec<ActionButton<Action>> {
    let latest = run
        .fates
        .iter()
        .rfind(|(_, fate)| *fate == Fate::OnTime)
        .map_or(0, |(view, _)| *view as usize);
    let mut buttons =
        vec![ActionButton::new("Delay the latest view", delay_further(run, latest), 'd')];
    if run.now <= LAST_WRONG_CLOCK_MS {
        buttons.push(ActionButton::new("Send a view from the future", Action::WrongClock, 'w'));
    }

    if run.settings.matters(Setting::Idle) && !run.is_done() {
        buttons.push(if run.is_silent() {
            ActionButton::new("Resume partition 2", Action::Resume, 'i')
        } else {
            ActionButton::new("Silence partition 2", Action::Silence, 'i')
        });
    }

    for view in 0..run.views.len() {
        let button = ActionButton::new("Delay this view", delay_further(run, view), 'v');
        buttons.push(button.about(nth(SubjectKind::View, view)));
    }
    buttons
}

pub fn deploy_button(storage: &Storage) -> Option<ActionButton<Action>> {
    if storage.has_bug {
        Some(ActionButton::new("Fix the bug", Action::Fix, 'b'))
    } else if storage.keep != Keep::Raw && storage.step < STEPS {
        Some(ActionButton::new("Deploy a bug", Action::Bug, 'b'))
    } else {
        None
    }
}

pub fn replay_button(storage: &Storage) -> Option<ActionButton<Action>> {
    let can_replay = storage.keep == Keep::Kappa && !matches!(storage.replay, Replay::At(_));
    can_replay.then(|| ActionButton::new("Replay the log", Action::Replay, 'a'))
}

pub fn crash_button(flow: &Dataflow, worker: usize) -> Option<ActionButton<Action>> {
    if flow.crashed.is_some() || flow.is_done {
        return None;
    }
    let number = worker as u32 + 1;
    let key = if worker == 0 { Some('c') } else { None };
    Some(ActionButton {
        label: format!("Crash worker {number}"),
        act: Action::Crash(number),
        subject: None,
        key,
    })
}

/// Sets the delay of a view, numbered from 1, and repeats the run so far with it.
fn delay(run: &mut Windowing, number: u32, seconds: u32) -> Result<Caption, String> {
    // Number 0 wraps to an index that is out of range.
    let index = (number as usize).wrapping_sub(1);
    let views = run.views.len();
    let view = run.views.get_mut(index).ok_or_else(|| no_such("view", number, views))?;
    let seconds = within(seconds, 0..=MAX_DELAY_SECONDS, "the delay in seconds")?;

    *view = Times::delayed(view.happened, Ms::from(seconds) * SECOND_MS);
    let head = format!(
        "The view from second {} arrives at {}",
        in_seconds(view.happened),
        in_seconds(view.arrived)
    );
    *run = run.rerun(&run.settings, run.now);
    run.edited = Some(index);
    Ok(Caption::new(Tone::Warn, &head, "The picture shows the whole run with this delay.")
        .about(nth(SubjectKind::View, index)))
}

/// Adds a view that arrives in the next step, with an event time in the future.
fn wrong_clock(run: &mut Windowing) -> Result<Caption, String> {
    if run.now > LAST_WRONG_CLOCK_MS {
        return Err("the picture has no future left; go back to an earlier moment".into());
    }
    run.views.push(Times { happened: WRONG_TIME_MS, arrived: run.now + STEP_MS });
    *run = run.rerun(&run.settings, run.now);
    run.edited = Some(run.views.len() - 1);
    let text = format!("Its view claims to be from second {}.", in_seconds(WRONG_TIME_MS));
    Ok(Caption::new(Tone::Warn, "A phone’s clock is ahead", &text))
}

/// Stops or resumes the flow of views through the second partition.
fn set_silence(run: &mut Windowing, to_silent: bool) -> Result<Caption, String> {
    if !run.settings.matters(Setting::Idle) {
        return Err("this action needs partitions=2 and clock=event".into());
    }
    if run.is_done() {
        return Err(ENDED.into());
    }

    let caption = match (run.is_silent(), to_silent) {
        (true, true) => Err("partition 2 is already silent; resume it first"),
        (false, false) => Err("partition 2 is not silent; silence it first"),
        (false, true) => Ok(Caption::new(
            Tone::Warn,
            "Partition 2 falls silent",
            "All views come through partition 1.",
        )),
        (true, false) => {
            Ok(Caption::new(Tone::Plain, "Partition 2 resumes", "It gets every second view again."))
        }
    }?;
    run.switches.push(run.now);
    Ok(caption)
}

/// Deploys the stream job's code, with or without the bug that counts every view twice.
fn deploy(storage: &mut Storage, with_bug: bool) -> Result<Caption, String> {
    if storage.keep == Keep::Raw {
        return Err("raw events need no stream job; store counts, or both".into());
    }

    let caption = match (storage.has_bug, with_bug) {
        (true, true) => Err("the bug is already deployed; fix it first"),
        (false, false) => Err("there is no bug to fix; deploy one first"),
        (false, true) if storage.step >= STEPS => Err(ENDED),
        (false, true) => Ok(Caption::new(
            Tone::Bad,
            "A bug is deployed",
            "The stream job counts every view twice.",
        )),
        (true, false) => {
            Ok(Caption::new(Tone::Plain, "The bug is fixed", "New views are counted once."))
        }
    }?;
    storage.has_bug = with_bug;
    Ok(caption.about(JOB))
}

fn replay(storage: &mut Storage) -> Result<Caption, String> {
    if storage.keep != Keep::Kappa {
        return Err("only the Kappa design replays its log; set keep=kappa".into());
    }
    if matches!(storage.replay, Replay::At(_)) {
        return Err("a replay is under way; wait until it has caught up".into());
    }
    storage.start_replay();
    Ok(Caption::new(
        Tone::Plain,
        "A new job replays the log",
        "The page still reads the old counts.",
    ))
}

fn crash(flow: &mut Dataflow, number: u32) -> Result<Caption, String> {
    let worker = (number as usize).wrapping_sub(1);
    if worker >= flow.workers.len() {
        return Err(no_such("worker", number, flow.workers.len()));
    }
    if flow.is_done {
        return Err(ENDED.into());
    }
    if flow.crashed.is_some() {
        return Err("the job is already down; wait until it has restarted".into());
    }
    flow.crash(worker);
    let text = "The whole job stops, and loses what was in memory.";
    Ok(Caption::new(Tone::Bad, &format!("Worker {number} crashes"), text)
        .about(nth(SubjectKind::Worker, worker)))
}
