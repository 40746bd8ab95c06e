//! What the user does to the run of a lesson's step: moving its controls and solving its task.
//! `pressing` has its actions.
//!
//! The step itself never changes. The user's changes go into an `Attempt`, which is a link and the
//! time until which it plays.

use crate::state::PageState;
use crate::state::steps::run_on;
use explainer::overlay::NOTE_KEY;
use teaching::Step;
use teaching::lesson::{Attempt, SheetNumber, Variation};

/// The guided step, unless its question is still open: that is about the step's own run.
fn changeable_step(state: &PageState) -> Option<&'static Step> {
    let step = state.guided_step()?;
    state.open_question().is_none().then_some(step)
}

/// The user's changes so far, to which another can be added.
pub(super) fn attempt_so_far(state: &mut PageState) -> Option<Attempt> {
    let step = changeable_step(state)?;
    leave_guess(state, step);
    let mut attempt = state.lesson.attempt.clone().unwrap_or_else(|| step.attempt());
    // An author's note is about their own run, and may be false of the user's.
    attempt.link.parts.retain(|(key, note)| key != NOTE_KEY || note.is_empty());
    Some(attempt)
}

/// Plays the changed run that the step's guess asks about.
pub fn play_guess(state: &mut PageState) {
    let Some(step) = state.guided_step() else { return };
    let Ok(Some(guess)) = Variation::read(&step.metadata) else { return };
    let attempt = state.entry_of(step).and_then(|entry| step.with_moves(entry, &guess.moves));
    state.restart_step(attempt.map(|attempt| Attempt { is_guess: true, ..attempt }));
}

/// Takes back what a guess has changed, except for the settings that the figure's controls show.
fn leave_guess(state: &mut PageState, step: &Step) {
    let Some(guess) = state.lesson.attempt.take_if(|attempt| attempt.is_guess) else { return };
    let schema = state.run().schema();
    let inputs: Vec<_> = step.controls.iter().flat_map(|control| control.input(schema)).collect();
    let mut attempt = step.attempt();
    for (key, value) in &guess.link.parts {
        if inputs.iter().any(|input| input.can_set(key, value)) {
            attempt.set(key, value);
        }
    }
    state.pause();
    state.open_run(&attempt.link_at(attempt.until));
    state.finish_work();
    state.lesson.set_attempt(Some(attempt));
}

pub(in crate::state) fn attempt_setting(state: &mut PageState, key: &str, value: &str) {
    // As in Explore, a setting replaces a calculator's text that would override it.
    let overridden =
        state.setting_index(key).filter(|index| state.run().is_setting_overridden(*index));
    let text_key = overridden.map(|_| state.run().text_link_key());
    attempt_anew(state, &|attempt| {
        attempt.link.parts.retain(|(known, _)| Some(&**known) != text_key);
        attempt.set(key, value);
    });
}

pub fn attempt_sheet_number(
    state: &mut PageState,
    number: &SheetNumber,
    position: usize,
) -> Result<(), String> {
    let Some(mut changed) = attempt_so_far(state) else { return Ok(()) };
    state.seek(state.runs.now().max(changed.earliest_action()));
    state.finish_work();
    let Some(run) = state.extras() else { return Ok(()) };
    number.choose(position, run, &mut changed)?;
    attempt_anew(state, &|attempt| attempt.clone_from(&changed));
    Ok(())
}

/// Plays the step from its start with another value of a setting.
pub fn replay_with_setting(state: &mut PageState, key: &str, value: &str) {
    let Some(mut attempt) = attempt_so_far(state) else { return };
    attempt.set(key, value);
    state.restart_step(Some(attempt));
}

/// Plays the run of one row of the step's table from its start.
pub fn show_row(state: &mut PageState, index: usize) {
    let table = state.guided_step().and_then(Step::alternatives);
    let (Some(table), Some(mut attempt)) = (table, attempt_so_far(state)) else { return };
    table.choose_row(index, &mut attempt.link);
    state.restart_step(Some(attempt));
}

/// Switches the fault of the step's table on or off.
pub fn switch_fault(state: &mut PageState, is_on: bool) {
    let Some(step) = state.guided_step() else { return };
    let Some(table) = step.alternatives() else { return };
    attempt_anew(state, &|attempt| table.switch_fault(is_on, &mut attempt.link, &step.link()));
}

/// Computes the run anew with a change. A run that plays goes on; any other shows at once what
/// comes of it.
pub fn attempt_anew(state: &mut PageState, change: &dyn Fn(&mut Attempt)) {
    let Some(mut attempt) = attempt_so_far(state) else { return };
    change(&mut attempt);
    if !state.playback.is_playing {
        state.pause();
    }
    let link =
        attempt.link_at(if state.playback.is_playing { state.runs.now() } else { attempt.until });
    state.lesson.set_attempt(Some(attempt));
    state.open_run(&link);
    state.when_ready(go_to_ending);
}

/// Shows the end of the user's run of the step. A run that plays heads there.
pub fn go_to_ending(state: &mut PageState) {
    if state.lesson.attempt.is_none() {
        return;
    }
    run_on::find_ending(state);
    let end = state.lesson.step_end();
    if !state.playback.is_playing {
        state.seek(end);
    } else if state.playback.stop_at.is_some_and(|stop| stop != end) {
        state.play_step(end);
    }
}

/// Plays the step to its end, as soon as its changed run is computed.
pub(super) fn play_attempt(state: &mut PageState) {
    state.when_ready(|state| {
        run_on::find_ending(state);
        state.play_step(state.lesson.step_end());
    });
}

/// Plays the step from its start: as it was written, or with these changes.
pub(in crate::state) fn restart_step(state: &mut PageState, attempt: Option<Attempt>) {
    let Some(step) = changeable_step(state) else {
        return;
    };
    state.pause();
    let link = attempt.as_ref().map_or_else(|| step.link(), |attempt| attempt.link.clone());
    let waits_for_reader = attempt.is_none() && step.is_stepped();
    state.lesson.set_attempt(attempt);
    state.open_run(&link);
    if !waits_for_reader {
        play_attempt(state);
    }
}

/// Plays the step with the solution of its task.
pub fn show_solution(state: &mut PageState) {
    state.lesson.is_solved = true;
    state.restart_step(state.guided_step().and_then(|step| step.solution(state.entry_of(step)?)));
}

/// Whether the run meets the goal of the step's task. `None` unless it rests at its end.
pub fn meets_goal(state: &PageState) -> Option<bool> {
    let is_at_rest = !state.runs.is_busy() && state.is_at_end_of_step();
    let task = state.guided_step()?.task.as_ref()?;
    let run = state.extras()?;
    is_at_rest.then(|| task.is_solved(run))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::explainers::REGISTRY;
    use crate::state::tests::open;

    #[test]
    fn a_guess_leaves_no_change_that_the_controls_do_not_show() {
        let mut hidden_changes = 0;
        for entry in REGISTRY {
            for lesson in teaching::lessons_of(entry) {
                let guessed = lesson.steps.iter().filter(|step| !step.metadata.guess.is_empty());
                for step in testkit::tier::sample(guessed) {
                    let mut state = open(&link::write(&lesson.link(step.name)));
                    state.answer(Default::default());
                    play_guess(&mut state);
                    state.finish_work();
                    let Some(guess) = state.lesson.attempt.clone() else { continue };

                    attempt_anew(&mut state, &|_| ());
                    let after = state.lesson.attempt.clone().unwrap().link;
                    assert_eq!(after.actions, step.link().actions, "{}", step.title);
                    for (key, value) in &after.parts {
                        let shows_it = |control: &teaching::lesson::Control| {
                            control.input(state.run().schema()).unwrap().can_set(key, value)
                        };
                        let is_the_steps =
                            step.link().parts.contains(&(key.clone(), value.clone()));
                        assert!(
                            is_the_steps || step.controls.iter().any(shows_it),
                            "{key}={value}"
                        );
                    }
                    hidden_changes += usize::from(after != guess.link);
                }
            }
        }
        assert!(hidden_changes > 0);
    }
}
