//! Going from event to event in a step that shows an algorithm's rules.
//!
//! The run alone says which event is shown (`Walkthrough::beside`), so rules and picture cannot
//! drift apart. Only the rules and the slides call this code, and a plain figure does not load it.

use super::PageState;
use teaching::Step;
use teaching::algorithm::Walkthrough;

impl PageState {
    /// Records the events of a step, with the user's changes.
    pub fn walkthrough(&self, step: &Step) -> Walkthrough {
        let end = self.runs.end();
        let planned_end = self.lesson.planned_end();
        let until = if planned_end == 0 { end } else { planned_end.min(end) };
        self.extras().map(|run| Walkthrough::of_step(step, run, until)).unwrap_or_default()
    }

    /// Pauses just after one of the walkthrough's steps.
    pub fn show_event(&mut self, walkthrough: &Walkthrough, event: usize) {
        let Some(stop) = walkthrough.stop_after(event) else { return };
        self.pause_at(stop.at);
        self.finish_work();
        if let Some(run) = self.runs.first_mut().extras_mut() {
            run.seek_stop(stop);
        }
        self.moment_changed();
    }

    /// Limits the events to those of the actor that `word` names. An empty word lifts the limit.
    pub fn follow_actor(&mut self, walkthrough: &Walkthrough, word: &str) {
        let actor = self.run().parse_subject(word);
        // The actor may not exist before its first event, so the run goes there first.
        let cursor = walkthrough.at(self.runs.now(), self.run().stop(), actor);
        if let Some(event) = cursor.progress.step.or(cursor.first()) {
            self.show_event(walkthrough, event);
        }
        self.follow(actor);
    }

    /// Makes a newly computed run rest only where the rules have values: it opens at its first
    /// event, and plays no further than its last.
    pub fn rest_at_events(&mut self, walkthrough: &Walkthrough) {
        let Some(step) = self.lesson.step().filter(|step| step.is_stepped()) else { return };
        if self.runs.is_busy() {
            return;
        }
        self.end_at_last_event(walkthrough);

        let is_untouched = self.lesson.attempt.is_none() && self.run().stop().is_none();
        let waits_at_start = !self.playback.is_playing && self.runs.now() == step.start();
        if is_untouched
            && waits_at_start
            && let Some(first) = walkthrough.beside(self.run()).first()
        {
            self.show_event(walkthrough, first);
        }
    }

    fn end_at_last_event(&mut self, walkthrough: &Walkthrough) {
        let last = walkthrough.steps(None).pop();
        let Some(stop) = last.and_then(|last| walkthrough.stop_after(last)) else { return };
        // An action that runs no rule, such as a crash, must still be seen. And an end of 0 would
        // mean that the step shows the whole run.
        let has_later_action = self.run().link().actions.iter().any(|(at, _)| *at > stop.at);
        if has_later_action || stop.at == 0 {
            return;
        }

        self.lesson.last_event_at = Some(stop.at);
        if self.runs.now() > stop.at {
            self.pause_at(stop.at);
        } else if self.playback.is_playing {
            self.playback.stop_at = Some(stop.at);
        }
        self.moment_changed();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::tests::{open, play_for};

    /// Does what the page does whenever the run's input has changed.
    fn record(state: &mut PageState) -> Walkthrough {
        let walkthrough = state.walkthrough(state.lesson.step().unwrap());
        state.rest_at_events(&walkthrough);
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
            state.show_event(&walkthrough, event);
            states.push(state.extras().unwrap().digest());
        }
        states.dedup();
        assert_eq!((states.len(), states[0]), (5, whole_burst));

        state.seek(state.runs.now());
        assert_eq!(state.extras().unwrap().digest(), whole_burst);
    }
}
