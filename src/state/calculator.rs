//! A calculator's editable text, the sampling that computes its ranges, and the times measured on
//! this machine.

use super::edits::Edit;
use super::history::Series;
use super::{Changed, PageState, Side};
use explainer::{Measured, PlainPlayer};
use std::cell::RefCell;

/// Milliseconds of each frame that go to sampling.
const SLICE_MS: f64 = 8.0;
/// Milliseconds between two updates of sampled results.
const SHOW_MS: f64 = 120.0;

#[derive(Default)]
pub struct Calculator {
    /// Whether pictures and readouts have yet to follow the latest keystroke. A long sheet is slow
    /// to lay out, so only the results of its lines follow at once.
    pub is_typing: bool,
    /// Whether the user has typed since the question was opened.
    pub(super) has_typed: bool,
    /// The name of the question that `has_replaced_text` has last looked at, and its text.
    text_of_question: RefCell<(&'static str, String)>,
    /// When the latest edit was recorded.
    pub(super) edited_ms: f64,
    /// When sampled results were last shown.
    refined_ms: f64,
    has_unshown_samples: bool,
    /// The measurements made on this machine, each with its key.
    pub measurements: Vec<(String, Measured)>,
}

/// Changes to the picture with a row for each line, if the calculator has one.
fn show_rows(player: &mut dyn PlainPlayer) {
    let Some(wanted) = player.worksheet().map(|worksheet| worksheet.row_picture) else { return };
    if let Some(index) = player.schema().iter().position(|spec| spec.key == wanted.key)
        && player.setting_value(index) != wanted.value
    {
        player.set_setting(index, wanted.value);
    }
}

/// The start of each line, up to its first number or sign.
fn names_of_lines(text: &str) -> Vec<&str> {
    let ends_name = |letter: char| letter.is_numeric() || "=:".contains(letter);
    let lines = text.lines().filter(|line| !line.trim().is_empty());
    lines.filter_map(|line| line.split(ends_name).next()).collect()
}

impl PageState {
    /// Sets the calculator's text to what the user has typed. `follow_text` updates the rest of the
    /// page. Returns `false` if the text is refused, and then a message says why.
    pub fn type_text(&mut self, text: &str) -> bool {
        self.edit_text(text, Some(Series::Typing))
    }

    /// Like `type_text`, for a button. Each press is undone by itself.
    pub fn set_text(&mut self, text: &str) -> bool {
        self.edit_text(text, None)
    }

    fn edit_text(&mut self, text: &str, series: Option<Series>) -> bool {
        let is_accepted = self.check_text(text);
        if is_accepted {
            if self.shows_text_of_question() {
                // The browser's Back button returns to the question as it was.
                self.leave_address();
                self.calculator.has_typed = true;
            }
            self.edit(Edit::Data, series, |state| {
                // A form's text is another design, and not other numbers for the same question.
                if state.has_form() {
                    state.leave_question();
                }
                state.replace_text(text);
            });
        }
        is_accepted
    }

    /// Whether the user has not typed into the open question's text yet.
    fn shows_text_of_question(&self) -> bool {
        self.question().is_some() && !self.calculator.has_typed
    }

    /// Whether the text is no longer about the open question, because it is another example, or
    /// fewer than half of its lines are the question's. Their numbers may differ.
    pub fn has_replaced_text(&self) -> bool {
        let run = self.run();
        let Some(question) = self.question() else { return false };
        if !self.has_text() || !run.has_own_data() {
            return self.has_other_example();
        }
        let parts = run.link().parts;
        let Some((_, text)) = parts.iter().find(|(key, _)| key == run.text_link_key()) else {
            return run.data_missing_from_link().is_some();
        };

        let (name, asked) = &mut *self.calculator.text_of_question.borrow_mut();
        if *name != question.name {
            *name = question.name;
            *asked = self.topic.begin(&question.run).finish_plain().0.annotated_text().text;
        }
        let asked = names_of_lines(asked);
        let own = names_of_lines(text);
        2 * own.iter().filter(|name| asked.contains(name)).count() < own.len().max(asked.len())
    }

    /// Whether the editor can hold all of this text. If not, a message says why.
    pub fn check_text(&mut self, text: &str) -> bool {
        self.messages.forget_refusal();
        let Some(why) = self.text_refusal(text) else { return true };
        self.messages.refuse("Nothing was inserted", &why);
        false
    }

    fn text_refusal(&self, text: &str) -> Option<String> {
        let run = self.edited_run();
        let why = run.parameter_error(run.text_link_key(), text)?;
        if !self.has_form() {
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

    fn replace_text(&mut self, text: &str) {
        if self.playback.is_playing {
            self.pause();
        }
        let keeps_picture =
            self.runs.are_compared() || self.environment.is_embedded() || self.question().is_some();
        let Some(run) = self.runs.get_mut(self.comparison.side) else { return };
        run.set_text(text);
        if !keeps_picture {
            show_rows(&mut **run);
        }
        if self.comparison.side == Side::Second {
            // The second run is stored as its differences from the first. The new text replaces the
            // old one there, and the settings that it overrides.
            let text_key = run.text_link_key();
            let overridden = run
                .schema()
                .iter()
                .enumerate()
                .filter(|(index, _)| run.is_setting_overridden(*index));
            let replaced: Vec<_> = overridden.map(|(_, spec)| spec.key).collect();
            self.runs.overrides.retain(|(key, _)| key != text_key && !replaced.contains(&&**key));
            self.runs.overrides.push((text_key.into(), text.into()));
        }
        self.calculator.is_typing = true;
        self.calculator.refined_ms = (self.environment.now_ms)();
        self.changes.add(&[Changed::Text, Changed::Typing, Changed::Sampling]);
    }

    /// Brings the pictures and readouts up to date with the text, once typing pauses.
    pub fn follow_text(&mut self) {
        if std::mem::take(&mut self.calculator.is_typing) {
            self.update_second_run();
            self.input_changed();
            // The user may have typed on since.
            self.changes.remove(Changed::Text);
        }
    }

    /// Gives the nth number of the text this value. The picture follows at once, and a run that
    /// plays goes on.
    pub fn slide(&mut self, nth: usize, value: &str) -> Result<(), String> {
        let run = self.edited_extras().ok_or("there is no slider")?;
        let text = run.text_with_slider_at(nth, value)?;
        let was_playing = self.playback.is_playing;
        self.edit(Edit::Data, Some(Series::Dragging(nth)), |state| state.replace_text(&text));
        self.follow_text();
        self.changes.add(&[Changed::Text]);
        if was_playing {
            self.play();
        }
        Ok(())
    }

    pub fn has_text(&self) -> bool {
        !self.run().text_label().is_empty()
    }

    pub fn has_worksheet(&self) -> bool {
        self.run().worksheet().is_some()
    }

    /// A worksheet's text can be edited beside the picture, so its numbers need no sliders.
    pub fn has_sliders(&self) -> bool {
        self.extras().is_some_and(|run| !self.has_worksheet() && run.sliders().is_some())
    }

    /// Whether the topic may have sampled results.
    pub(super) fn can_refine(&self) -> bool {
        self.has_text() || self.has_form()
    }

    /// Samples for a few milliseconds.
    pub fn refine(&mut self) {
        let now_ms = self.environment.now_ms;
        let begun_ms = now_ms();
        let mut has_sampled = false;
        let mut needs_more = false;
        while !needs_more && self.runs.iter_mut().any(|run| run.refine()) {
            has_sampled = true;
            needs_more = now_ms() - begun_ms > SLICE_MS;
        }
        self.calculator.has_unshown_samples |= has_sampled;
        let is_update_due = !needs_more || begun_ms - self.calculator.refined_ms > SHOW_MS;
        if self.calculator.has_unshown_samples && is_update_due {
            self.calculator.has_unshown_samples = false;
            self.calculator.refined_ms = begun_ms;
            self.changes.add(&[Changed::Text]);
            if !self.calculator.is_typing {
                self.changes.add(&[Changed::Results, Changed::Picture]);
            }
        }
        if needs_more {
            self.changes.add(&[Changed::Sampling]);
        }
    }

    pub fn store_measurement(&mut self, key: &str, found: Measured) {
        self.calculator.measurements.retain(|(known, _)| known != key);
        self.calculator.measurements.push((key.to_string(), found));
        self.pass_on_measurements();
        self.changes.add(&[Changed::Results, Changed::Picture]);
    }

    /// Gives all measurements made on this machine to the runs, because a new run has none.
    pub(super) fn pass_on_measurements(&mut self) {
        for run in self.runs.iter_mut().filter_map(|run| run.extras_mut()) {
            for (key, found) in &self.calculator.measurements {
                run.store_measurement(key, *found);
            }
        }
    }
}

#[cfg(test)]
mod tests {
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
            assert!(state.type_text(&text));
            let entry = state.history_entry();
            assert!(entry.fragment.len() < 100);
            let reloaded = open(entry.complete.as_ref().unwrap());
            assert_eq!((text_of(&reloaded), reloaded.messages.all()), (text, &[][..]));
            let place = Place::start_of(&state.lessons()[0]);
            assert_eq!(state.command(|state| state.enter(place)).1.left, Some(entry));
        }
    }

    #[test]
    fn another_example_ends_the_heading_unless_the_question_offers_it() {
        for (question, is_replaced) in [("size", true), ("services", false)] {
            let mut state = open(&format!("#/capacity?explore={question}"));
            state.choose_setting(0, state.run().schema()[0].read("video").unwrap());
            assert_eq!(state.has_replaced_text(), is_replaced);
        }
    }

    #[test]
    fn other_numbers_keep_the_question_as_the_heading_and_other_lines_do_not() {
        for topic in ["#/capacity", "#/latency"] {
            let mut state = open(topic);
            assert!(!state.has_replaced_text());
            state.type_text(&text_of(&state).replace('1', "2"));
            assert!(!state.has_replaced_text());
            state.type_text("orders = 5000 requests/s\nper server = 400 requests/s");
            assert!(state.has_replaced_text());
        }
    }

    #[test]
    fn a_reload_applies_an_action_to_a_long_text_only_once() {
        let mut state = open("#/capacity?preset=peak-load");
        state.set_text(&too_long_for_a_link("x = 5 GB\ngone = 6 GB"));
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
                assert!(!state.type_text(&(paste + line)));
                assert_eq!(text_of(&state), line);
                assert!(state.messages.all()[0].why.contains("the text has"));
                assert!(state.type_text("") && state.messages.all().is_empty());
            }
        }
    }

    #[test]
    fn a_link_with_too_much_text_says_so_and_can_be_edited() {
        for (fragment, _) in CALCULATORS {
            let mut state = open(&[fragment, &"%23%0A".repeat(2_500)].concat());
            assert!(state.messages.all()[0].why.contains("2,500 lines"));
            assert!(state.type_text(&(text_of(&state) + "!")));
        }
    }

    #[test]
    fn a_form_refuses_a_text_that_its_link_cannot_hold() {
        for fragment in ["#/design", "#/interview"] {
            let mut state = open(fragment);
            let before = text_of(&state);
            assert!(!state.type_text(&too_long_for_a_link(&before)));
            assert_eq!(text_of(&state), before);
            assert!(state.messages.all()[0].why.contains("bytes"));
        }
    }
}
