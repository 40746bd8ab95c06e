//! Cancels a heavy change, and goes back to the run from before it.

use super::edits::{Edit, Edits, Snapshot};
use super::steps::run_on::Ending;
use super::{Changed, PageState, place};
use link::Link;
use teaching::lesson::Attempt;

/// The page's input at the last time that its runs were fully computed.
pub(super) struct Computed {
    link: Link,
    attempt: Option<Attempt>,
    ending: Ending,
    /// Has more than the link, such as branches. A step and a plain figure may have none.
    snapshot: Option<Snapshot>,
    history: Edits,
}

impl PageState {
    /// Keeps what `cancel_work` leads back to. This follows each command.
    pub(super) fn remember_computed(&mut self) {
        if self.runs.is_busy() {
            return;
        }
        self.is_cancelling = false;
        let has_same_attempt =
            self.computed.as_ref().is_some_and(|known| known.attempt == self.lesson.attempt);
        if has_same_attempt && !self.changes.has(Changed::Input) {
            return;
        }
        self.computed = Some(Computed {
            link: self.run().link(),
            attempt: self.lesson.attempt.clone(),
            ending: self.lesson.ending.clone(),
            snapshot: self.snapshot(Edit::Run).filter(|it| it.version().is_some()),
            history: self.history().clone(),
        });
    }

    /// Whether a change was cancelled, and the run from before that change is now being computed.
    pub fn is_cancelling(&self) -> bool {
        self.is_cancelling
    }

    /// Drops all changes that are still being computed. Undo does not know of them afterwards.
    pub fn cancel_work(&mut self) {
        if !self.runs.is_busy() || self.is_cancelling {
            return;
        }
        let Some(before) = self.computed.take() else { return };
        self.pause();
        self.waiting_actions.clear();
        let has_input_changed = self.runs.abandon_openings();
        self.lesson.attempt.clone_from(&before.attempt);
        self.lesson.ending = before.ending.clone();
        *self.history_mut() = before.history.clone();
        self.end_series();

        // Until a change is complete, the run shows its old moment.
        let now = self.runs.now();
        if !has_input_changed {
            self.seek(now);
        } else if let Some(snapshot) = before.snapshot.clone() {
            self.restore(snapshot.at(now));
        } else {
            // A run that was to be replaced as a whole is still there. Any other has been changed
            // in place, and must be computed again.
            if !place::is_same_run(&self.run().link(), &before.link) {
                let link = Link { at: Some(now), ..before.link.clone() };
                self.runs.begin_replacing_first(self.run().begin_plain_beside(&link));
            }
            self.runs.begin_seek(now);
            self.recompute();
        }
        self.is_cancelling = self.runs.is_busy();
        self.computed = Some(before);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::explore::asking;
    use crate::state::explore::comparing;
    use crate::state::explore::demonstration;
    use crate::state::tests::open;
    use explainer::player::HistoryDirection::Back;
    use sim::SECOND;
    use std::cell::Cell;

    /// Opens a link with a clock so fast that every change takes several slices.
    fn open_heavy(fragment: &str) -> PageState {
        thread_local!(static CLOCK_MS: Cell<f64> = const { Cell::new(0.0) });
        let mut state = open(fragment);
        state.environment.now_ms = || CLOCK_MS.replace(CLOCK_MS.get() + 100.0);
        state
    }

    fn set_consumers(state: &mut PageState, count: i64) {
        demonstration::choose_setting(state, state.setting_index("consumers").unwrap(), count);
    }

    #[test]
    fn cancelling_leads_to_the_run_before() {
        let changes: [fn(&mut PageState); 5] = [
            |state| set_consumers(state, 4),
            |state| state.act("join"),
            comparing::toggle_compare,
            |state| state.seek(5 * SECOND),
            |state| {
                set_consumers(state, 4);
                state.act("join");
            },
        ];
        for (index, change) in changes.into_iter().enumerate() {
            let mut state = open_heavy("#/kafka?consumers=2&do=1s:join&t=9");
            let before = (state.address(), state.extras().unwrap().digest());
            state.command(change);
            assert!(state.runs.is_busy(), "change {index}");

            state.command(PageState::cancel_work);
            state.command(PageState::finish_work);
            assert_eq!(
                (state.address(), state.extras().unwrap().digest()),
                before,
                "change {index}"
            );
            assert!(!state.can_revert(Back) && !state.playback.is_playing(), "change {index}");
        }
    }

    #[test]
    fn cancelling_in_a_step_keeps_the_readers_earlier_change() {
        let mut state = open_heavy("#/kafka?lesson=shop.4");
        state.command(|state| state.attempt_setting("partitions", "3"));
        state.command(PageState::finish_work);
        let before = (state.lesson.attempt.clone(), state.extras().unwrap().digest());

        let changes: [fn(&mut PageState); 2] =
            [|state| state.attempt_setting("consumers", "4"), |state| state.act("join")];
        for change in changes {
            state.command(change);
            assert!(state.runs.is_busy());
            state.command(PageState::cancel_work);
            state.command(PageState::finish_work);
            assert_eq!((state.lesson.attempt.clone(), state.extras().unwrap().digest()), before);
        }
    }

    #[test]
    fn a_setting_that_is_changed_while_a_question_opens_is_kept() {
        let mut state = open_heavy("#/kafka");
        asking::ask(&mut state, &questions::of(&kafka::ENTRY)[1]);
        assert!(state.runs.is_busy());
        set_consumers(&mut state, 7);
        state.finish_work();
        assert_eq!(state.run().setting_value(state.setting_index("consumers").unwrap()), 7);
    }

    #[test]
    fn a_questions_story_waits_for_a_control_that_is_still_computed() {
        let mut state = open_heavy("#/kafka?explore=crash");
        let question = state.question().unwrap();
        let setting = &question.settings[0];
        let scale = questions::Scale::of(question, setting, state.extras().unwrap()).unwrap();
        asking::choose_stop(&mut state, &scale, 2);
        assert!(state.runs.is_busy());
        asking::play_story(&mut state);
        state.finish_work();

        assert_eq!(scale.position(state.extras().unwrap()), Some(2));
        assert!(question.is_story_in(state.extras().unwrap()));
    }

    #[test]
    fn actions_wait_for_a_heavy_change_without_blocking() {
        let mut state = open_heavy("#/kafka?consumers=2&t=1");
        set_consumers(&mut state, 3);
        state.act("join");
        state.act("crash(1)");
        assert!(state.runs.is_busy() && state.link().actions.is_empty());
        state.finish_work();
        let actions: Vec<_> = state.link().actions.into_iter().map(|(_, name)| name).collect();
        assert_eq!(actions, ["join", "crash(1)"]);
    }
}
