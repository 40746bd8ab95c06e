//! Tells whether a step's figure still shows the run that a text describes.
//!
//! No text is searched for numbers or claims. Every text of a step describes one run, and is marked
//! whenever the figure shows another.

use crate::state::PageState;
use explainer::SettingSpec;
use explainer::overlay::NOTE_KEY;
use link::Link;
use teaching::lesson::Attempt;

/// Whether the reader's run differs from the step's own. A control that is back at its first
/// value makes no difference.
pub fn has_left_start(state: &PageState) -> bool {
    state.lesson.attempt.is_some()
        && state.lesson.shown_step().is_some_and(|step| !shows_run(state, &step.attempt()))
}

/// Whether the step's figure has the settings and actions of this run.
pub fn shows_run(state: &PageState, described: &Attempt) -> bool {
    let Some(step) = state.lesson.shown_step() else { return false };
    let shown = state.lesson.attempt.as_ref().map_or_else(|| step.link(), |it| it.link.clone());
    has_same_input(state.run().schema(), &shown, &described.link)
}

fn has_same_input(schema: &[SettingSpec], one: &Link, other: &Link) -> bool {
    let has_same_value = |key: &str| {
        let texts = [one, other].map(|link| value_of(link, key));
        let Some(spec) = schema.iter().find(|spec| spec.key == key) else {
            return texts[0] == texts[1];
        };
        // A link may leave a default out, and may spell a value in several ways.
        let values = texts.map(|text| text.map_or(Some(spec.default), |it| spec.read(it).ok()));
        values[0] == values[1]
    };
    // An author's note is dropped at the reader's first change, and is no input of the run.
    let mut parts = one.parts.iter().chain(&other.parts).filter(|(key, _)| key != NOTE_KEY);
    one.actions == other.actions
        && one.seed == other.seed
        && parts.all(|(key, _)| has_same_value(key))
}

fn value_of<'a>(link: &'a Link, key: &str) -> Option<&'a str> {
    link.parts.iter().rfind(|(known, _)| known == key).map(|(_, value)| value.as_str())
}

#[cfg(test)]
mod tests {
    use crate::state::steps::described;
    use crate::state::tests::open;

    #[test]
    fn a_setting_leaves_the_start_until_it_is_moved_back() {
        let mut state = open("#/cache?lesson=production.5");
        assert!(!described::has_left_start(&state));
        state.attempt_setting("capacity", "10");
        assert!(described::has_left_start(&state));
        state.attempt_setting("capacity", "60");
        assert!(!described::has_left_start(&state));
    }

    #[test]
    fn an_action_leaves_the_start_although_the_text_quotes_no_number() {
        let mut state = open("#/databases?lesson=rows.2");
        state.act("post(1)");
        assert!(described::has_left_start(&state));
        state.restart_step(None);
        assert!(!described::has_left_start(&state));
    }
}
