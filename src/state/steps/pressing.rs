//! The user's actions in a step: its buttons, its text fields, and clicks in its picture.
//!
//! An action comes after the script that the step's text is about. On a slide it joins the script,
//! and in an author's figure it replaces the rest. An algorithm's figure has one run and one
//! *cursor*, the event on the screen: an action comes right after that, drops what came later, and
//! plays on until its own result.

use super::attempt::{attempt_so_far, play_attempt};
use crate::state::PageState;
use explainer::overlay::NoteChoice;
use explainer::player::Change;
use link::Link;
use sim::Micros;
use teaching::Step;
use teaching::fact::{Evidence, evidence};
use teaching::lesson::Attempt;
use teaching::lesson::control::Press;

/// For how many seconds a slide plays at most after a “what if”: an action that the presenter
/// improvises, and that may need longer than the step allows for its own controls.
const WHAT_IF_SECONDS: u64 = 15;
/// The same for an algorithm, whose result may be a timeout.
const ALGORITHM_SECONDS: u64 = 60;

/// The time up to which no rule runs after the cursor, and the script does nothing. `None` while a
/// request is under way.
fn idle_until(state: &PageState) -> Option<Micros> {
    let now = state.runs.now();
    let next_event = state.lesson.event_times.iter().copied().find(|at| *at > now);
    let next_action = state.run().link().actions.into_iter().map(|(at, _)| at).find(|at| *at > now);
    match (next_event, next_action) {
        (Some(event), _) if next_action.is_none_or(|action| event < action) => None,
        (_, Some(action)) => Some(action - 1),
        (_, None) => Some(state.lesson.planned_end()),
    }
}

/// When an action happens in an algorithm's figure, or why it cannot happen at the cursor. That is
/// just after the cursor, so that Back leads to before it. Idle time passes first if the model needs
/// that, and after the last event of a step that says how long an action takes.
fn time_of_press(state: &PageState, step: &Step, action: &str) -> Result<Micros, String> {
    let now = state.runs.now();
    let Some(run) = state.extras() else { return Ok(now) };
    let idle_until = idle_until(state).filter(|until| *until > now);
    // Some models carry out an operation at once, and show its events one by one.
    let is_done_ahead = || {
        let is_later_event = |at| at > now && state.lesson.event_times.contains(&at);
        idle_until.is_none() && run.trace(now).turns.iter().any(|turn| is_later_event(turn.at))
    };
    let obstacle = (run.refusal(now + 1, action).or_else(|| run.reason_to_wait(action)))
        .or_else(|| is_done_ahead().then(|| "the previous operation is still under way".into()));

    let takes_time = step.after_action.is_some() && state.lesson.last_event_at == Some(now);
    let is_clear_at = |at: &Micros| {
        let (later, _) = run.open_beside(&Link { at: Some(*at), ..run.link() });
        run.refusal(*at, action).or_else(|| later.reason_to_wait(action)).is_none()
    };
    let later = idle_until.filter(|_| obstacle.is_some() || takes_time).filter(is_clear_at);
    match (later, obstacle) {
        (Some(at), _) => Ok(at),
        (None, Some(why)) => Err(why),
        (None, None) => Ok(now + 1),
    }
}

/// Why the model cannot take an action at the cursor of an algorithm's figure. `None` in any other.
pub fn why_disabled(state: &PageState, action: &str) -> Option<String> {
    let step = state.guided_step().filter(|step| step.is_stepped() && !state.runs.is_busy())?;
    time_of_press(state, step, action).err()
}

pub(in crate::state) fn act_in_step(state: &mut PageState, step: &Step, action: &str, name: &str) {
    if let Err(why) = attempt_action(state, step, action) {
        state.messages.refuse(name, &why);
    }
}

fn attempt_action(state: &mut PageState, step: &Step, action: &str) -> Result<(), String> {
    let mut attempt = attempt_so_far(state).ok_or("answer the question first, or skip it")?;
    let at_cursor = step.is_stepped().then(|| time_of_press(state, step, action)).transpose()?;
    let now = state.runs.now();
    attempt.presses.push(Press {
        actions: attempt.link.actions.clone(),
        until: attempt.until,
        shown_at: now,
        shown_stop: state.run().stop(),
    });
    let replaces_script = step.is_stepped() || state.lesson.own_figure.is_some();
    let mut later = Vec::new();
    if (replaces_script || state.lesson.is_presented) && now < attempt.earliest_action() {
        let done = attempt.link.actions.iter().take_while(|(at, _)| *at <= now).count();
        later = attempt.link.actions.split_off(done);
        if replaces_script {
            later.clear();
            attempt.until = now;
        }
    }

    let before = match at_cursor {
        Some(at) => act_at(state, step, &attempt, (at, action.into())),
        None => act_when_ready(state, step, attempt.earliest_action(), action)?,
    };

    // Until the run is computed, only the time for which the action plays is unknown.
    let mut so_far = attempt.clone();
    so_far.link.actions.push((state.runs.now(), action.into()));
    state.lesson.set_attempt(Some(so_far));
    let (action, after_action) = (action.to_string(), step.after_action);
    state.when_ready(move |state| {
        let play_time = play_time(state, after_action, at_cursor.is_some());
        attempt.acted(state.run(), &action, play_time);
        continue_attempt(state, attempt, later);
        state.lesson.evidence_before_action = before;
    });
    Ok(())
}

/// Opens the attempt's run with one more action, which may lie beyond that run's end. This and the
/// next function return what the step has shown before.
fn act_at(
    state: &mut PageState,
    step: &Step,
    attempt: &Attempt,
    (at, action): (Micros, String),
) -> Option<Evidence> {
    let before = state.extras().and_then(|run| evidence(run, step, &[]));
    let mut link = attempt.link_at(at);
    link.actions.push((at, action));
    state.pause();
    state.open_run(&link);
    state.finish_work();
    before
}

fn act_when_ready(
    state: &mut PageState,
    step: &Step,
    earliest: Micros,
    action: &str,
) -> Result<Option<Evidence>, String> {
    let outcome = state.change_at_rest(|run| {
        run.seek(run.now().max(earliest));
        run.seek(run.ready_at(action));
        let before = run.extras().and_then(|run| evidence(run, step, &[]));
        run.begin(Change::Act(action)).map(|()| before)
    });
    // On a slide, a refused action must not play the answer.
    if outcome.is_err() && !state.lesson.is_presented {
        play_attempt(state);
    }
    outcome
}

/// For how long the action that was just done plays. `None` leaves that to `Attempt::acted`.
fn play_time(state: &PageState, after_action: Option<Micros>, has_rules: bool) -> Option<Micros> {
    let now = state.runs.now();
    let settled_at = state.run().settled_at();
    if has_rules && after_action.is_none() {
        // A timer may run a rule after all else has settled.
        let latest = (now + ALGORITHM_SECONDS * state.pace()).min(state.runs.end());
        let turns = state.extras()?.trace(latest).turns;
        let last_turn = turns.iter().map(|turn| turn.at).max().unwrap_or(now);
        Some(settled_at.max(last_turn).min(latest).saturating_sub(now))
    } else if state.lesson.is_presented && !has_rules {
        after_action.max(Some((settled_at - now).min(WHAT_IF_SECONDS * state.pace())))
    } else {
        after_action
    }
}

/// Plays on from the user's action, with the step's own actions that were `postponed` for it.
fn continue_attempt(state: &mut PageState, mut attempt: Attempt, postponed: Vec<(Micros, String)>) {
    let acted_at = state.runs.now();
    // The open run lacks the postponed actions, and still has the author's note.
    let must_reopen =
        !postponed.is_empty() || matches!(state.run().overlay().note, NoteChoice::Own(_));
    for (at, action) in postponed {
        attempt.link.actions.push((at.max(acted_at), action));
    }
    let link = attempt.link_at(acted_at);
    state.lesson.set_attempt(Some(attempt));
    if !must_reopen {
        return play_attempt(state);
    }

    state.open_run(&link);
    state.when_ready(|state| {
        // The user's action may have made a later one impossible, as by crashing the same server
        // first. That one is dropped, which is no mistake of theirs.
        state.messages.clear();
        let possible = state.run().link().actions;
        if let Some(attempt) = &mut state.lesson.attempt {
            attempt.link.actions = possible;
        }
        play_attempt(state);
    });
}

pub fn can_undo_press(state: &PageState) -> bool {
    state.lesson.attempt.as_ref().is_some_and(|attempt| !attempt.presses.is_empty())
}

/// Takes back the user's latest action, brings back the part of the script that it has replaced,
/// and shows the event at which they have acted.
pub fn undo_press(state: &mut PageState) {
    let Some(mut attempt) = attempt_so_far(state) else { return };
    let Some(press) = attempt.presses.pop() else { return };
    attempt.link.actions = press.actions;
    attempt.until = press.until;

    state.pause();
    state.open_run(&attempt.link_at(press.shown_at));
    state.finish_work();
    if let Some((run, stop)) = state.runs.first_mut().extras_mut().zip(press.shown_stop) {
        run.seek_stop(stop);
    }
    let is_changed = state.guided_step().is_some_and(|step| step.attempt() != attempt);
    state.lesson.set_attempt(is_changed.then_some(attempt));
    state.moment_changed();
}
