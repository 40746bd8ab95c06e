//! Going from event to event in a step that shows an algorithm's rules.
//!
//! The run alone says which event is shown (`Walkthrough::beside`), so rules and picture cannot
//! drift apart. Only the rules and the slides call this code, and a plain figure does not load it.

use crate::state::PageState;
use teaching::Step;
use teaching::algorithm::Walkthrough;

/// Records the events of a step, with the user's changes.
pub fn record(state: &PageState, step: &Step) -> Walkthrough {
    let end = state.runs.end();
    let planned_end = state.lesson.planned_end();
    let until = if planned_end == 0 { end } else { planned_end.min(end) };
    state.extras().map(|run| Walkthrough::of_step(step, run, until)).unwrap_or_default()
}

/// Pauses just after one of the walkthrough's steps.
pub fn show_event(state: &mut PageState, walkthrough: &Walkthrough, event: usize) {
    let Some(stop) = walkthrough.stop_after(event) else { return };
    state.messages.forget_refusal();
    state.pause_at(stop.at);
    state.finish_work();
    if let Some(run) = state.runs.first_mut().extras_mut() {
        run.seek_stop(stop);
    }
    state.moment_changed();
}

/// Limits the events to those of the actor that `word` names. An empty word lifts the limit.
pub fn follow_actor(state: &mut PageState, walkthrough: &Walkthrough, word: &str) {
    let actor = state.run().parse_subject(word);
    // The actor may not exist before its first event, so the run goes there first.
    let cursor = walkthrough.at(state.runs.now(), state.run().stop(), actor);
    if let Some(event) = cursor.progress.step.or(cursor.first()) {
        show_event(state, walkthrough, event);
    }
    state.follow(actor);
}

/// Makes a newly computed run rest only where the rules have values: it opens at its first
/// event, and plays no further than its last.
pub fn rest_at_events(state: &mut PageState, walkthrough: &Walkthrough) {
    let Some(step) = state.lesson.step().filter(|step| step.is_stepped()) else { return };
    if state.runs.is_busy() {
        return;
    }
    let stops = walkthrough.steps(None).into_iter().filter_map(|it| walkthrough.stop_after(it));
    state.lesson.event_times = stops.map(|stop| stop.at).collect();
    end_at_last_event(state);
    state.moment_changed();

    let is_untouched = state.lesson.attempt.is_none() && state.run().stop().is_none();
    let waits_at_start = !state.playback.is_playing && state.runs.now() == step.start();
    if is_untouched
        && waits_at_start
        && let Some(first) = walkthrough.beside(state.run()).first()
    {
        show_event(state, walkthrough, first);
    }
}

fn end_at_last_event(state: &mut PageState) {
    let Some(&last) = state.lesson.event_times.last() else { return };
    // An action that runs no rule, such as a crash, must still be seen. And an end of 0 would
    // mean that the step shows the whole run.
    let has_later_action = state.run().link().actions.iter().any(|(at, _)| *at > last);
    if has_later_action || last == 0 {
        return;
    }

    state.lesson.last_event_at = Some(last);
    if state.runs.now() > last {
        state.pause_at(last);
    } else if state.playback.is_playing {
        state.playback.stop_at = Some(last);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::tests::{open, play_for};

    /// Does what the page does whenever the run's input has changed.
    fn record(state: &mut PageState) -> Walkthrough {
        let walkthrough = super::record(state, state.lesson.step().unwrap());
        rest_at_events(state, &walkthrough);
        walkthrough
    }

    fn token_bucket() -> PageState {
        open("#/rate-limiting?lesson=algorithm.1")
    }

    #[test]
    fn a_step_opens_at_its_first_event_and_returns_there() {
        let mut state = token_bucket();
        assert!(record(&mut state).beside(state.run()).position().starts_with("Event 1 of"));
        state.act("burst(1)");
        record(&mut state);
        state.restart_step(None);
        assert!(record(&mut state).beside(state.run()).position().starts_with("Event 1 of"));
        assert!(!state.playback.is_playing());
    }

    #[test]
    fn a_button_plays_up_to_its_last_event_and_time_passes_between_presses() {
        let mut state = token_bucket();
        let mut times = Vec::new();
        for _ in 0..2 {
            state.act("burst(1)");
            let walkthrough = record(&mut state);
            play_for(&mut state, 60_000.0);
            let cursor = walkthrough.beside(state.run());
            assert!(cursor.progress.is_pictured && cursor.next().is_none());
            times.push(state.runs.now());
        }
        assert!(times[0] < times[1]);
    }

    #[test]
    fn each_request_of_a_burst_has_a_state_of_its_own_which_no_later_run_keeps() {
        let mut state = token_bucket();
        state.act("burst(5)");
        let walkthrough = record(&mut state);
        let whole_burst = state.extras().unwrap().digest();

        let mut states = Vec::new();
        for event in walkthrough.steps(None).into_iter().rev().take(5) {
            show_event(&mut state, &walkthrough, event);
            states.push(state.extras().unwrap().digest());
        }
        states.dedup();
        assert_eq!((states.len(), states[0]), (5, whole_burst));

        state.seek(state.runs.now());
        assert_eq!(state.extras().unwrap().digest(), whole_burst);
    }
}
