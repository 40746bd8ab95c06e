//! What the editor of a calculator does: it changes the text, by typing or with a slider.

use super::edits::Edit;
use super::history::Series;
use super::{Changed, PageState, Side};
use explainer::PlainPlayer;

/// Changes to the picture with a row for each line, if the calculator has one.
fn show_rows(player: &mut dyn PlainPlayer) {
    let Some(wanted) = player.worksheet().map(|worksheet| worksheet.row_picture) else { return };
    if let Some(index) = player.schema().iter().position(|spec| spec.key == wanted.key)
        && player.setting_value(index) != wanted.value
    {
        player.set_setting(index, wanted.value);
    }
}

/// Sets the calculator's text to what the user has typed. `follow_text` updates the rest of the
/// page. Returns `false` if the text is refused, and then a message says why.
pub fn type_text(state: &mut PageState, text: &str) -> bool {
    edit_text(state, text, Some(Series::Typing))
}

/// Like `type_text`, for a button. Each press is undone by itself.
pub fn set_text(state: &mut PageState, text: &str) -> bool {
    edit_text(state, text, None)
}

fn edit_text(state: &mut PageState, text: &str, series: Option<Series>) -> bool {
    let is_accepted = check_text(state, text);
    if is_accepted {
        if state.question().is_some() && state.latest_edit() != Some(Edit::Data) {
            // The browser's Back button returns to the question as it was.
            state.leave_address();
        }
        state.edit(Edit::Data, series, |state| {
            // A form's text is another design, and not other numbers for the same question.
            if state.has_form() {
                state.forget_question();
            }
            replace_text(state, text);
        });
    }
    is_accepted
}

/// Whether the editor can hold all of this text. If not, a message says why.
pub fn check_text(state: &mut PageState, text: &str) -> bool {
    state.messages.forget_refusal();
    let Some(why) = text_refusal(state, text) else { return true };
    state.messages.refuse("Nothing was inserted", &why);
    false
}

fn text_refusal(state: &PageState, text: &str) -> Option<String> {
    let run = state.edited_run();
    let why = run.parameter_error(run.text_link_key(), text)?;
    if !state.has_form() {
        return Some(why);
    }
    // The limit above applies to the text that the form shows now, which may be another text:
    // an interview has a design after its sheet. So try the text on a fresh run.
    let (mut trial, _) = run.begin_plain_beside(&link::Link::default()).finish_plain();
    trial.set_text(text);
    trial.data_missing_from_link()?;
    let first_error = trial.annotated_text().notes.into_iter().find_map(|note| note.error);
    Some(first_error.map_or(why, |error| error.why))
}

fn replace_text(state: &mut PageState, text: &str) {
    if state.playback.is_playing {
        state.pause();
    }
    let keeps_picture = state.runs.are_compared()
        || state.environment.is_embedded()
        || state.latest_question().is_some();
    let Some(run) = state.runs.get_mut(state.edited_side) else { return };
    run.set_text(text);
    if !keeps_picture {
        show_rows(&mut **run);
    }
    if state.edited_side == Side::Second {
        // The second run is stored as its differences from the first. The new text replaces the
        // old one there, and the settings that it overrides.
        let text_key = run.text_link_key();
        let overridden =
            run.schema().iter().enumerate().filter(|(index, _)| run.is_setting_overridden(*index));
        let replaced: Vec<_> = overridden.map(|(_, spec)| spec.key).collect();
        state.runs.overrides.retain(|(key, _)| key != text_key && !replaced.contains(&&**key));
        state.runs.overrides.push((text_key.into(), text.into()));
    }
    state.calculator.is_typing = true;
    state.calculator.refined_ms = (state.environment.now_ms)();
    state.changes.add(&[Changed::Text, Changed::Typing, Changed::Sampling]);
}

/// Gives the nth number of the text this value. The picture follows at once, and a run that
/// plays goes on.
pub fn slide(state: &mut PageState, nth: usize, value: &str) -> Result<(), String> {
    let run = state.edited_extras().ok_or("there is no slider")?;
    let text = run.text_with_slider_at(nth, value)?;
    let was_playing = state.playback.is_playing;
    state.edit(Edit::Data, Some(Series::Dragging(nth)), |state| replace_text(state, &text));
    state.follow_text();
    state.changes.add(&[Changed::Text]);
    if was_playing {
        state.play();
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use crate::state::editor;
    use crate::state::tests::open;
    use crate::state::{PageState, Place};

    const CALCULATORS: [(&str, &str); 2] =
        [("#/capacity?sheet=", "x = 5 GB"), ("#/latency?path=", "db: 5 ms")];

    fn text_of(state: &PageState) -> String {
        state.run().annotated_text().text
    }

    fn too_long_for_a_link(lines: &str) -> String {
        format!("{lines}\n# {}", "größer & 100% ".repeat(500))
    }

    #[test]
    fn a_long_text_survives_a_reload_and_back_from_a_lesson() {
        for (fragment, line) in CALCULATORS {
            let mut state = open(&[fragment, line].concat());
            assert_eq!(state.history_entry().complete, None);
            let text = too_long_for_a_link(line);
            assert!(editor::type_text(&mut state, &text));
            let entry = state.history_entry();
            assert!(entry.fragment.len() < 100);
            let reloaded = open(entry.complete.as_ref().unwrap());
            assert_eq!((text_of(&reloaded), reloaded.messages.all()), (text, &[][..]));
            let place = Place::start_of(&state.lessons()[0]);
            assert_eq!(state.command(|state| state.enter(place)).1.left, Some(entry));
        }
    }

    #[test]
    fn a_reload_applies_an_action_to_a_long_text_only_once() {
        let mut state = open("#/capacity?preset=peak-load");
        editor::set_text(&mut state, &too_long_for_a_link("x = 5 GB\ngone = 6 GB"));
        state.act("drop(gone)");
        let reloaded = open(&state.history_entry().complete.unwrap());
        assert!(!text_of(&state).contains("gone"));
        assert_eq!((text_of(&reloaded), reloaded.messages.all()), (text_of(&state), &[][..]));
    }

    #[test]
    fn an_oversized_paste_is_refused_and_the_lines_below_it_stay() {
        for (fragment, line) in CALCULATORS {
            for paste in ["1\n".repeat(2_000), "1".repeat(400_000)] {
                let mut state = open(&[fragment, line].concat());
                assert!(!editor::type_text(&mut state, &(paste + line)));
                assert_eq!(text_of(&state), line);
                assert!(state.messages.all()[0].why.contains("the text has"));
                assert!(editor::type_text(&mut state, "") && state.messages.all().is_empty());
            }
        }
    }

    #[test]
    fn a_link_with_too_much_text_says_so_and_can_be_edited() {
        for (fragment, _) in CALCULATORS {
            let mut state = open(&[fragment, &"%23%0A".repeat(2_500)].concat());
            assert!(state.messages.all()[0].why.contains("2,500 lines"));
            let edited = text_of(&state) + "!";
            assert!(editor::type_text(&mut state, &edited));
        }
    }

    #[test]
    fn a_form_refuses_a_text_that_its_link_cannot_hold() {
        for fragment in ["#/design", "#/interview"] {
            let mut state = open(fragment);
            let before = text_of(&state);
            assert!(!editor::type_text(&mut state, &too_long_for_a_link(&before)));
            assert_eq!(text_of(&state), before);
            assert!(state.messages.all()[0].why.contains("bytes"));
        }
    }
}
