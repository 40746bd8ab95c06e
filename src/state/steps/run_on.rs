//! Lets a step's figure run on until its results are finished.
//!
//! A step's `Until` fits its author's run. At the reader's settings, a pause may last longer. So
//! each result that is finished when the author's figure rests is *awaited* in the reader's run too.
//! Other results, such as a count of requests so far, describe a moment in both.

use crate::state::PageState;
use explainer::{Entry, Player, Readout, Verdict};
use sim::Micros;
use teaching::ending::{Outlook, outlook};
use teaching::fact::{Evidence, evidence};
use teaching::lesson::{Condition, Variation};
use teaching::prose::{Piece, pieces};
use teaching::{Fact, Step, handout};

/// A readout or a check, by its key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepResult {
    Readout(&'static str),
    Check(&'static str),
}

impl StepResult {
    /// A check counts 1 once it is broken.
    pub fn value(self, run: &dyn Player) -> Option<f64> {
        match self {
            StepResult::Readout(key) => {
                run.readouts().into_iter().find(|readout| readout.key == key)?.value
            }
            StepResult::Check(key) => {
                let check = run.checks().into_iter().find(|check| check.key == key)?;
                Some(if check.verdict == Verdict::Holds { 0.0 } else { 1.0 })
            }
        }
    }

    /// What becomes of it after `moment`, until the run's next action.
    fn outlook(self, run: &mut dyn Player, moment: Micros) -> Outlook {
        let next_action = run.link().actions.into_iter().find(|(at, _)| *at > moment);
        let horizon = next_action.map_or(run.end(), |(at, _)| at - 1);
        outlook(run, &|run| self.value(run), moment, horizon)
    }
}

/// How the reader's run of a step ends.
#[derive(Clone, Default)]
pub struct Ending {
    /// The moment at which the awaited results are finished.
    pub until: Micros,
    /// The awaited results that are still growing when the figure rests.
    unfinished: Vec<StepResult>,
}

/// The results that a step shows, quotes, asks for or judges.
fn results_of(step: &'static Step) -> Vec<StepResult> {
    let mut results = Vec::new();
    match step.fact {
        Fact::Readout(key) | Fact::Named(key, _) => results.push(StepResult::Readout(key)),
        Fact::Check(key) => results.push(StepResult::Check(key)),
        Fact::Auto | Fact::None => {}
    }
    results.extend(step.ask.iter().map(|ask| StepResult::Readout(ask.readout)));
    results.extend(step.breaks.iter().map(|key| StepResult::Check(key)));
    if let Ok(Some(guess)) = Variation::read(&step.metadata) {
        results.push(StepResult::Readout(guess.readout));
    }
    results.extend(step.metadata.table.columns.iter().map(|(key, _)| StepResult::Readout(key)));
    for piece in pieces(step.lead).into_iter().chain(pieces(step.text)) {
        if let Piece::Readout(key, _) = piece {
            results.push(StepResult::Readout(key));
        }
    }
    for condition in step.task.iter().flat_map(|task| &task.goal) {
        match Condition::read(condition) {
            Ok(Condition::Readout { key, .. }) => results.push(StepResult::Readout(key)),
            Ok(Condition::Check { key, .. }) => results.push(StepResult::Check(key)),
            Err(_) => {}
        }
    }
    results
}

/// The step's results that are finished in the run that its text describes.
pub fn awaited_results(entry: &Entry, step: &'static Step) -> Vec<StepResult> {
    let mut run = handout::explained(entry, step);
    let rests_at = run.now();
    let mut awaited = Vec::new();
    for result in results_of(step) {
        if !awaited.contains(&result) && result.outlook(&mut *run, rests_at) == Outlook::Finished {
            awaited.push(result);
        }
    }
    awaited
}

/// Finds out where the reader's run of the step ends. That run must be computed.
pub(in crate::state) fn find_ending(state: &mut PageState) {
    let (Some(step), Some(attempt)) = (state.lesson.step(), &state.lesson.attempt) else {
        return;
    };
    let planned_end = attempt.until;
    let Some(entry) = state.topic.entry() else { return };
    let awaited = state.lesson.awaited.get_or_insert_with(|| awaited_results(entry, step));
    let Some(run) = state.runs.first_mut().extras_mut() else { return };

    // A goal may be to finish in time, so more time must never turn a miss into a success.
    let now = run.now();
    let may_run_on = step.task.as_ref().is_none_or(|task| {
        run.seek(planned_end);
        task.is_solved(run)
    });
    let mut ending = Ending::default();
    for &result in awaited.iter() {
        match result.outlook(run, planned_end) {
            Outlook::FinishesAt(moment) if may_run_on => ending.until = ending.until.max(moment),
            Outlook::FinishesAt(_) | Outlook::NeverFinishes => ending.unfinished.push(result),
            Outlook::Finished | Outlook::Momentary => {}
        }
    }
    run.seek(now);
    state.lesson.ending = ending;
}

/// Whether a result is still growing although the figure rests.
pub fn is_unfinished(state: &PageState, result: StepResult) -> bool {
    state.is_at_end_of_step() && state.lesson.ending.unfinished.contains(&result)
}

/// Says “at least” before an unfinished number.
pub fn qualified(state: &PageState, readout: Readout) -> Readout {
    let is_unfinished = is_unfinished(state, StepResult::Readout(readout.key));
    if is_unfinished { readout.at_least() } else { readout }
}

/// The number or check that a step is about, as the run has it now. See `fact::evidence`.
pub fn shown_evidence(
    state: &PageState,
    step: &Step,
    final_readouts: &[Readout],
) -> Option<Evidence> {
    Some(match evidence(state.extras()?, step, final_readouts)? {
        Evidence::Readout(readout) => Evidence::Readout(qualified(state, readout)),
        Evidence::Check(check) if is_unfinished(state, StepResult::Check(check.key)) => {
            Evidence::Check(check).pending()
        }
        check @ Evidence::Check(_) => check,
    })
}

/// Whether the step's number is still what it was before the latest action, and so describes
/// an earlier event.
pub fn is_evidence_outdated(state: &PageState, step: &Step) -> bool {
    let Some(Evidence::Readout(before)) = &state.lesson.evidence_before_action else {
        return false;
    };
    let now = state.extras().and_then(|run| evidence(run, step, &[]));
    matches!(now, Some(Evidence::Readout(now)) if now == *before)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::steps::attempt;
    use crate::state::tests::open;

    fn shown_number(state: &PageState) -> String {
        match shown_evidence(state, state.lesson.step().unwrap(), &[]) {
            Some(Evidence::Readout(readout)) => readout.text,
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn a_figure_runs_on_until_a_longer_pause_is_over_and_back_again() {
        let mut state = open("#/kafka?lesson=stop.2");
        state.lesson.answer = Some(Default::default());
        let step = state.lesson.step().unwrap();
        state.attempt_setting("poll", "30");
        assert!(state.runs.now() > step.until);
        assert_eq!(shown_number(&state), "16.1");

        state.attempt_setting("poll", "5");
        assert_eq!(state.runs.now(), step.until);
    }

    #[test]
    fn a_pause_that_never_ends_is_a_lower_bound() {
        let mut state = open("#/kafka?lesson=stop.2");
        state.lesson.answer = Some(Default::default());
        attempt::attempt_anew(&mut state, &|attempt| {
            attempt.set("consumers", "1");
            attempt.link.actions = vec![(4 * sim::SECOND, "crash(1)".into())];
        });
        assert!(shown_number(&state).starts_with("at least "), "{}", shown_number(&state));
    }

    #[test]
    fn a_what_if_may_do_what_the_slide_was_about_to() {
        let mut state = open("#/raft?lesson=elect.3");
        state.lesson.is_presented = true;
        state.act("crash(2)");
        assert_eq!((state.messages.all(), state.run().link().actions.len()), (&[][..], 1));
    }

    #[test]
    fn a_what_if_does_not_show_the_result_of_an_earlier_event() {
        let mut state = open("#/raft?lesson=elect.3");
        state.lesson.is_presented = true;
        let step = state.lesson.step().unwrap();
        state.pause_at(step.until);
        for action in ["crash(3)", "crash(1)"] {
            state.act(action);
            state.pause_at(state.lesson.step_end());
            assert!(is_evidence_outdated(&state, step), "no majority can end this gap");
        }
        state.act("restart(1)");
        state.act("restart(3)");
        state.pause_at(state.lesson.step_end());
        assert!(!is_evidence_outdated(&state, step));
    }
}
