//! The main button of a question, which plays its story on the user's system. Whatever that or a
//! question's control takes away from the user is *overruled*: the page says so, and offers Undo.

use crate::state::edits::Edit;
use crate::state::explore::demonstration;
use crate::state::{PageState, Question, Side};
use explainer::words::{count, listed};
use questions::TimedAction;
use questions::roles::name_of;

/// What the user had before a command that may have to take some of it away.
pub struct Overruled {
    /// Why, as the start of a sentence.
    reason: &'static str,
    actions: Vec<TimedAction>,
    /// The index and the value of each setting that the user has chosen.
    settings: Vec<(usize, i64)>,
}

/// Plays the question's story after what the user has done. A second press plays it again.
pub fn play_story(state: &mut PageState) {
    state.when_ready(|state| {
        if let Some(question) = state.question() {
            begin_story(state, question);
        }
    });
}

fn begin_story(state: &mut PageState, question: &'static Question) {
    let Some(run) = state.extras() else { return };
    let actions = question.actions_in(run);
    let replayed_delay = question.delay_of_story(run).filter(|delay| {
        // The user may have done the same with other buttons. The story then goes on from that.
        let was_told = *delay == 0 || *delay == state.story_delay;
        was_told && actions.after_story.is_empty()
    });
    let (earlier, delay) = match replayed_delay {
        Some(delay) => (actions.before_story, delay),
        None => (question.without_setup(&run.link().actions), question.delay_after_actions(run)),
    };
    let Some(opening) = question.begin_story(run.entry(), run, &earlier, delay) else { return };

    let settings = chosen_values(state);
    state.story_delay = delay;
    state.pause();
    state.edit(Edit::Action, None, |state| {
        state.runs.begin_replacing_first(opening);
        state.recompute();
    });
    state.overruled = Some(Overruled { reason: "To play this story,", actions: earlier, settings });
    state.when_ready(PageState::follow_action);
}

/// The index and the value of each setting that differs from the question's.
pub(in crate::state) fn chosen_values(state: &PageState) -> Vec<(usize, i64)> {
    let values = state.setting_values(Side::First).into_iter().enumerate();
    let first = demonstration::first_settings(state);
    let is_chosen = |&(index, value): &(usize, i64)| {
        let spec = &state.run().schema()[index];
        let opening = first.iter().find(|(known, _)| known.key == spec.key);
        value != opening.map_or(spec.default, |(_, value)| *value)
    };
    values.filter(is_chosen).collect()
}

/// Makes a change of settings, after which the story's roles may be other servers or places.
pub(in crate::state) fn with_roles_recast(state: &mut PageState, change: &dyn Fn(&mut PageState)) {
    let actions =
        state.question().and_then(|question| question.actions_with_roles(state.extras()?));
    change(state);
    if let Some((actions, run)) = actions.zip(state.extras()) {
        let opening = questions::begin_recast(run.entry(), run, actions);
        state.runs.begin_replacing_first(opening);
        state.recompute();
    }
}

/// Notes the actions from before a change of settings. During a drag, the first ones stay.
pub(in crate::state) fn note_overruled_actions(state: &mut PageState, actions: Vec<TimedAction>) {
    let reason = "To fit this setting,";
    state.overruled.get_or_insert(Overruled { reason, actions, settings: Vec::new() });
}

/// What the latest edit has taken away from the user, as a sentence.
pub fn overruled_notice(state: &PageState) -> Option<String> {
    let Overruled { reason, actions, settings } = state.overruled.as_ref()?;
    if state.runs.is_busy() || state.question().is_none() {
        return None;
    }
    let run = state.run();

    let mut losses = Vec::new();
    let present = run.link().actions;
    let is_lost = |(at, action): &&TimedAction| {
        !present.iter().any(|(kept_at, kept)| kept_at == at && name_of(kept) == name_of(action))
    };
    match actions.iter().filter(is_lost).count() {
        0 => {}
        1 => losses.push("your earlier action was removed".into()),
        lost => losses.push(format!("{} were removed", count(lost, "earlier action"))),
    }
    for &(index, chosen) in settings {
        let spec = run.schema().get(index)?;
        let value = run.setting_value(index);
        if value != chosen {
            losses.push(format!("“{}” was set to {}", spec.label, spec.show(value)));
        }
    }
    (!losses.is_empty()).then(|| format!("{reason} {}.", listed(&losses)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::explore::demonstration;
    use crate::state::tests::open;
    use explainer::player::HistoryDirection::Back;

    fn set(state: &mut PageState, key: &str, text: &str) {
        let index = state.setting_index(key).unwrap();
        demonstration::choose_setting(
            state,
            index,
            state.run().schema()[index].read(text).unwrap(),
        );
    }

    fn actions(state: &PageState) -> Vec<String> {
        state.link().actions.into_iter().map(|(_, action)| action).collect()
    }

    #[test]
    fn a_story_goes_on_from_the_users_actions_and_a_second_press_replays_it() {
        let mut state = open("#/hash-ring");
        set(&mut state, "servers", "7");
        state.pause_at(3 * sim::SECOND);
        state.act("crash(1)");
        for _press in 0..2 {
            play_story(&mut state);
            assert_eq!(actions(&state), ["crash(1)", "add"]);
            assert!(state.playback.is_playing() && overruled_notice(&state).is_none());
        }
    }

    #[test]
    fn an_action_that_the_user_did_before_the_storys_time_stays_where_it_is() {
        let mut state = open("#/kafka?explore=crash");
        state.pause_at(sim::SECOND);
        state.act("crash(3)");
        let own = state.link().actions.remove(0);
        play_story(&mut state);
        assert_eq!(state.link().actions[0], own);
        assert_eq!(actions(&state), ["crash(3)", "crash(2)"]);
    }

    #[test]
    fn a_role_follows_the_settings_before_and_after_the_press() {
        let mut state = open("#/kafka?explore=crash");
        set(&mut state, "consumers", "2");
        play_story(&mut state);
        assert_eq!(actions(&state), ["crash(2)"]);
        set(&mut state, "consumers", "5");
        assert_eq!(actions(&state), ["crash(5)"]);
        assert_eq!((state.messages.all(), overruled_notice(&state)), (&[][..], None));
    }

    #[test]
    fn a_story_that_cannot_fit_says_what_it_changes_and_undo_brings_that_back() {
        let mut state = open("#/hash-ring?explore=replicas");
        set(&mut state, "keys", "20");
        set(&mut state, "servers", "1");
        let before = state.link();
        play_story(&mut state);
        assert_eq!(
            overruled_notice(&state).unwrap(),
            "To play this story, “Servers at the start” was set to 5."
        );
        assert_eq!(state.run().setting_value(state.setting_index("keys").unwrap()), 20);
        state.revert(Back);
        assert_eq!((state.link().parts, overruled_notice(&state)), (before.parts, None));
    }
}
