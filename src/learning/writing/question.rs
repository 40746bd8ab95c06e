//! The words with which a slide asks the class something.
//!
//! A step can word its question twice: in full for a reader, and in its line `Slide` for a
//! projector. A teacher edits one text, which replaces both. Without answers or a task, a question
//! is *open*, and only the line `Slide` holds it.

use explainer::Entry;
use teaching::lesson::draft::{DraftStep, Question};
use teaching::{Step, lesson::archive};

/// What the class reads under the slide's picture.
pub fn words(step: &DraftStep) -> &str {
    if step.metadata.slide.is_empty() { full_words(step) } else { &step.metadata.slide }
}

/// The question or task as a reader gets it. Empty for an open question.
fn full_words(step: &DraftStep) -> &str {
    match (&step.question, &step.task) {
        (Some(question), _) => &question.text,
        (None, Some(task)) => &task.text,
        (None, None) => "",
    }
}

/// Replaces every wording of the step's question or task.
pub fn set_words(step: &mut DraftStep, words: String) {
    let full_words = match (&mut step.question, &mut step.task) {
        (Some(question), _) => &mut question.text,
        (None, Some(task)) => &mut task.text,
        (None, None) => {
            step.metadata.slide = words;
            return;
        }
    };
    *full_words = on_one_line(&words);
    // Only the line `Slide` can keep line breaks.
    step.metadata.slide = if words.trim().contains('\n') { words } else { String::new() };
}

fn on_one_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Gives the step's question other answers, or makes it an open one. Its words stay.
pub fn set_answers(step: &mut DraftStep, answers: Option<Question>) {
    let words = words(step).to_string();
    step.question = answers;
    set_words(step, words);
}

/// The full wording, if the author has written both it and a different one for the projector.
pub fn second_wording<'a>(step: &'a DraftStep, entries: &[&Entry]) -> Option<&'a str> {
    let full = full_words(step);
    let differs = !full.is_empty() && on_one_line(full) != on_one_line(words(step));
    (differs && !is_built_in(step, entries, |ours| ours.prompt() == full)).then_some(full)
}

/// If a teacher has rewritten only one of a built-in question's two wordings, theirs replaces the
/// other. Versions up to 1.4 stored such steps, and a built-in step with a line `Slide` is one.
pub fn prefer_own_words(step: &mut DraftStep, entries: &[&Entry]) {
    let full = full_words(step);
    let slide = &step.metadata.slide;
    if full.is_empty() || slide.is_empty() {
        return;
    }
    let is_full_ours = is_built_in(step, entries, |ours| ours.prompt() == full);
    let is_slide_ours = is_built_in(step, entries, |ours| ours.metadata.slide == *slide);
    let own_words = match (is_full_ours, is_slide_ours) {
        (true, false) => slide.clone(),
        (false, true) => full.to_string(),
        (true, true) | (false, false) => return,
    };
    set_words(step, own_words);
}

/// Whether `prefer_own_words` finds neither of a step's two wordings among the loaded steps.
pub(super) fn may_copy_archived_step(step: &DraftStep, entry: &Entry) -> bool {
    let full = full_words(step);
    let slide = &step.metadata.slide;
    let has_either = |ours: &Step| ours.prompt() == full || ours.metadata.slide == *slide;
    !full.is_empty() && !slide.is_empty() && !is_built_in(step, &[entry], has_either)
}

/// Whether any built-in step of this step's topic `matches`.
fn is_built_in(step: &DraftStep, entries: &[&Entry], matches: impl Fn(&Step) -> bool) -> bool {
    let entry = entries.iter().find(|entry| entry.meta.slug == step.topic);
    let lessons = entry.into_iter().flat_map(|entry| archive::with_live_lessons(entry));
    lessons.flat_map(|lesson| lesson.steps_by_name()).any(matches)
}
