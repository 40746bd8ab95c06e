//! The lecture that a teacher is writing, with its history. The Markdown is what is stored; the
//! form edits what was read from it. A text with a mistake stays as it is until the author mends
//! it.

pub mod question;
#[cfg(test)]
mod tests;

use crate::slides::{self, Kind};
use crate::work::merge;
use explainer::Entry;
use std::ops::Range;
use teaching::lesson::draft::{Draft, DraftStep, LineError};
use teaching::lesson::{StepKind, archive, own, parse, write};
use teaching::prose::blocks::with_hard_breaks;
use teaching::{Lesson, Step};

/// The name of the lecture's page in links.
pub const SLUG: &str = "lecture";
/// A lecture on the six headline topics, to present or to change.
pub const READY_LECTURE: &str = include_str!("ready_lecture.md");
pub const UNTITLED: &str = "My lecture";
const MOST_UNDOS: usize = 100;

/// A change that Undo or Redo can take back.
struct Edit {
    before: String,
    after: String,
    /// The step that was selected before.
    selected: usize,
}

pub struct Writing {
    text: String,
    draft: Result<Draft, LineError>,
    /// The step whose form is open, if there is one with this index.
    pub selected: usize,
    /// See `selection_id`.
    selection_id: u32,
    /// This tab's own edits, and those that Undo has made. The latest is last.
    undo: Vec<Edit>,
    redo: Vec<Edit>,
    /// The field that was changed last. Typing in one field is undone as a whole.
    field: Option<(usize, &'static str)>,
    /// The explainers whose built-in steps can be looked up.
    entries: Vec<&'static Entry>,
}

fn read(text: &str) -> Result<Draft, LineError> {
    if text.trim().is_empty() { Ok(Draft::default()) } else { parse(text, "") }
}

/// Says whose words a slide has, unless they are from one of our lessons or from the ready lecture.
pub fn byline_of_slide(lesson: &Lesson, step: Option<&Step>) -> Option<String> {
    let is_ready_lecture = lesson.own.is_some_and(|own| own.text == READY_LECTURE);
    let is_built_in = step.is_some_and(|step| step.kind == StepKind::BuiltIn);
    if is_ready_lecture || is_built_in { None } else { lesson.byline() }
}

/// Like `own::resolve`, and a teacher's question replaces every built-in wording of it.
pub fn resolve(draft: Draft, entries: &[&Entry]) -> Draft {
    let mut draft = own::resolve(draft, entries);
    for step in &mut draft.steps {
        question::prefer_own_words(step, entries);
    }
    draft
}

/// Whether the page must load the archive of a slide's topic before it resolves the slide.
pub fn needs_archive(step: &DraftStep, entry: &Entry) -> bool {
    match &step.reference {
        Some((lesson, name)) => archive::is_needed_for_step(entry, lesson, *name),
        None => question::may_copy_archived_step(step, entry),
    }
}

/// The text of each page that a slide takes when it is presented.
pub fn pages_of(step: &DraftStep) -> Vec<String> {
    if step.has_run() {
        return vec![step.text.clone()];
    }
    let without_hard_breaks =
        |page: &String| page.lines().map(str::trim_end).collect::<Vec<_>>().join("\n");
    let pages = slides::pages(Kind::of(step.kind), &with_hard_breaks(&step.text));
    pages.iter().map(without_hard_breaks).collect()
}

fn new_slide(kind: StepKind, title: &str) -> DraftStep {
    DraftStep { kind, title: title.into(), ..DraftStep::default() }
}

fn begins_with_its_title(draft: &Draft) -> bool {
    draft.steps.first().is_some_and(|first| !first.has_run() && first.title == draft.title)
}

impl Writing {
    pub fn new(text: String) -> Writing {
        let draft = read(&text);
        Writing {
            draft,
            text,
            selected: 0,
            selection_id: 0,
            undo: Vec::new(),
            redo: Vec::new(),
            field: None,
            entries: Vec::new(),
        }
    }

    /// Turns to another lecture, which has a history of its own.
    pub fn switch_to(&mut self, text: String) {
        let entries = std::mem::take(&mut self.entries);
        *self = Writing { entries, selection_id: self.selection_id + 1, ..Writing::new(text) };
    }

    /// Makes the built-in steps of an explainer known, whose lessons have been loaded. Returns
    /// whether they are new.
    pub fn learn(&mut self, entry: &'static Entry) -> bool {
        let is_new = self.entry(entry.meta.slug).is_none();
        if is_new {
            self.entries.push(entry);
        }
        is_new
    }

    pub fn entry(&self, topic: &str) -> Option<&'static Entry> {
        self.entries.iter().copied().find(|entry| entry.meta.slug == topic)
    }

    pub fn text(&self) -> &str {
        &self.text
    }

    pub fn draft(&self) -> Result<&Draft, &LineError> {
        self.draft.as_ref()
    }

    /// A lecture without a title is shown with a usual one.
    pub fn title(&self) -> &str {
        match self.draft() {
            Ok(draft) if !draft.title.is_empty() => &draft.title,
            _ => UNTITLED,
        }
    }

    /// The steps as they are written. There are none while the text has a mistake.
    pub fn steps(&self) -> &[DraftStep] {
        self.draft().map_or(&[], |draft| &draft.steps)
    }

    /// The whole selected step. `None` for a built-in one that cannot be looked up.
    pub fn step(&self) -> Option<DraftStep> {
        let mut step = self.steps().get(self.selected)?.resolved(&self.entries).ok()?;
        question::prefer_own_words(&mut step, &self.entries);
        Some(step)
    }

    pub fn is_empty(&self) -> bool {
        self.draft().is_ok_and(|draft| *draft == Draft::default())
    }

    /// What keeps the lesson from being shown, as far as that can be known without running it.
    pub fn faults(&self, explainers: &[&str]) -> Vec<LineError> {
        let mut all = self
            .draft()
            .map_or_else(|fault| vec![fault.clone()], |draft| own::faults(draft, explainers));
        if let Err(why) = own::check_size(self.text.len()) {
            all.push((1, why));
        }
        all
    }

    /// The step to which a line of the text belongs.
    pub fn step_at_line(&self, line: usize) -> Option<usize> {
        self.draft().ok()?.steps.iter().rposition(|step| step.line <= line)
    }

    /// Replaces the Markdown. `field` names what is being typed in, if anything.
    pub fn set_text(&mut self, text: String, field: Option<&'static str>) {
        if text == self.text {
            return;
        }
        let field = field.map(|name| (self.selected, name));
        let continues_typing = field.is_some() && field == self.field;
        if continues_typing && let Some(edit) = self.undo.last_mut() {
            edit.after.clone_from(&text);
        } else {
            self.undo.push(self.edit_to(&text));
            self.undo.drain(..self.undo.len().saturating_sub(MOST_UNDOS));
        }
        self.redo.clear();
        self.show(text, self.selected);
        self.field = field;
    }

    /// Shows the text as another tab has left it. The selected slide stays selected, wherever it is
    /// now. Undo does not take that change back. Returns whether the text is new.
    pub fn take_in(&mut self, text: String) -> bool {
        if text == self.text {
            return false;
        }
        let selected = self.steps().get(self.selected);
        let line = selected.and_then(|step| merge::slides::follow(&self.text, step.line, &text));
        self.show(text, self.selected);
        match line.and_then(|line| self.step_at_line(line)) {
            Some(index) => self.selected = index,
            None => self.selection_id += 1,
        }
        true
    }

    /// Whether another tab's text lacks the selected slide.
    pub fn is_selection_missing_from(&self, text: &str) -> bool {
        let selected = self.steps().get(self.selected).filter(|_| text != self.text);
        selected.is_some_and(|step| merge::slides::follow(&self.text, step.line, text).is_none())
    }

    /// Changes whenever the selection passes to another slide without the author's doing, as when
    /// another tab removes theirs.
    pub fn selection_id(&self) -> u32 {
        self.selection_id
    }

    fn edit_to(&self, text: &str) -> Edit {
        Edit { before: self.text.clone(), after: text.into(), selected: self.selected }
    }

    fn show(&mut self, text: String, selected: usize) {
        self.draft = read(&text);
        self.selected = selected.min(self.steps().len().saturating_sub(1));
        self.text = text;
        self.field = None;
    }

    /// Changes the lesson, and writes its Markdown anew. Does nothing while the text has a mistake.
    pub fn edit(&mut self, field: Option<&'static str>, change: impl FnOnce(&mut Draft)) {
        if let Ok(mut draft) = self.draft.clone() {
            change(&mut draft);
            self.set_text(write(&draft), field);
        }
    }

    /// Does nothing to a built-in step whose explainer is not known yet.
    pub fn edit_step(&mut self, field: Option<&'static str>, change: impl FnOnce(&mut DraftStep)) {
        let selected = self.selected;
        let entries = self.entries.clone();
        self.edit(field, |draft| {
            if let Some(step) = draft.steps.get_mut(selected) {
                step.edit(&entries, |step| {
                    question::prefer_own_words(step, &entries);
                    change(step);
                });
            }
        });
    }

    /// Changes the lecture's title, and the first slide's title if the two are the same.
    pub fn rename(&mut self, title: String) {
        self.edit(Some("lecture's title"), |draft| {
            if begins_with_its_title(draft) {
                draft.steps[0].title.clone_from(&title);
            }
            draft.title = title;
        });
    }

    /// Changes the selected step's title, and the lecture's if that step shows it.
    pub fn rename_step(&mut self, title: String) {
        if self.selected == 0 && self.draft().is_ok_and(begins_with_its_title) {
            self.rename(title);
        } else {
            self.edit_step(Some("title"), |step| step.title = title);
        }
    }

    /// Makes the selected title slide a text slide, or the other way round.
    pub fn switch_layout(&mut self) {
        self.edit_step(None, |step| match step.kind {
            StepKind::Title => step.kind = StepKind::Text,
            StepKind::Text => step.kind = StepKind::Title,
            StepKind::Run | StepKind::BuiltIn => {}
        });
    }

    /// Adds steps at the end, and selects the last one.
    pub fn add_steps(&mut self, steps: Vec<DraftStep>) -> Result<(), String> {
        self.insert_steps(self.steps().len(), steps)
    }

    /// The first title slide opens the lecture. Later ones are added at the end.
    pub fn add_title_slide(&mut self) -> Result<(), String> {
        if self.steps().first().is_some_and(|first| first.kind == StepKind::Title) {
            return self.add_steps(vec![new_slide(StepKind::Title, "A new section")]);
        }
        self.insert_steps(0, vec![new_slide(StepKind::Title, self.title())])
    }

    pub fn add_text_slide(&mut self) -> Result<(), String> {
        self.add_steps(vec![new_slide(StepKind::Text, "A new slide")])
    }

    pub fn duplicate_step(&mut self) -> Result<(), String> {
        let Some(copy) = self.steps().get(self.selected).cloned() else { return Ok(()) };
        self.insert_steps(self.selected + 1, vec![copy])
    }

    /// Makes each page of the selected slide a slide of its own. The first keeps the notes.
    pub fn split_step(&mut self) -> Result<(), String> {
        let index = self.selected;
        let Some(step) = self.steps().get(index) else { return Ok(()) };
        let slide = |text| DraftStep { text, ..new_slide(step.kind, &step.title) };
        let mut slides: Vec<_> = pages_of(step).into_iter().map(slide).collect();
        let [first, _, ..] = &mut slides[..] else { return Ok(()) };
        first.metadata = step.metadata.clone();
        self.replace_steps(index..index + 1, slides)
    }

    fn insert_steps(&mut self, index: usize, steps: Vec<DraftStep>) -> Result<(), String> {
        self.replace_steps(index..index, steps)
    }

    /// Puts all of these steps in the place of the `old` ones, or says why it changes nothing.
    fn replace_steps(&mut self, old: Range<usize>, steps: Vec<DraftStep>) -> Result<(), String> {
        let mut draft = match self.draft() {
            Ok(draft) => draft.clone(),
            Err((line, _)) => {
                return Err(format!("line {line} of your lecture has a mistake; mend that first"));
            }
        };
        let present = draft.steps.len();
        let added = steps.len();
        if present - old.len() + added > own::MOST_STEPS {
            let most = own::MOST_STEPS;
            return Err(format!(
                "a lecture may have {most} slides, and yours has {present}; remove some, or begin \
                 another lecture"
            ));
        }
        if draft.title.is_empty() {
            draft.title = UNTITLED.into();
        }
        draft.steps.splice(old.clone(), steps);
        let text = write(&draft);
        own::check_size(text.len())?;
        self.set_text(text, None);
        self.selected = (old.start + added).saturating_sub(1);
        Ok(())
    }

    /// Removes the selected step, and selects the one that takes its place.
    pub fn remove_step(&mut self) {
        let selected = self.selected;
        if selected < self.steps().len() {
            self.edit(None, |draft| drop(draft.steps.remove(selected)));
            self.selected = selected.min(self.steps().len().saturating_sub(1));
        }
    }

    /// Moves the selected step, so that it has the index `to`.
    pub fn move_step(&mut self, to: usize) {
        let from = self.selected;
        if from != to && from.max(to) < self.steps().len() {
            self.edit(None, |draft| {
                let step = draft.steps.remove(from);
                draft.steps.insert(to, step);
            });
            self.selected = to;
        }
    }

    pub fn can_undo(&self) -> bool {
        !self.undo.is_empty()
    }

    pub fn can_redo(&self) -> bool {
        !self.redo.is_empty()
    }

    pub fn undo(&mut self) {
        let reversal = self.undo.pop().and_then(|edit| self.take_back(edit));
        self.redo.extend(reversal);
    }

    pub fn redo(&mut self) {
        let reversal = self.redo.pop().and_then(|edit| self.take_back(edit));
        self.undo.extend(reversal);
    }

    /// Takes back one edit, and keeps what other tabs have changed since. Returns the change that
    /// this has made, or `None` if another tab has replaced the edit.
    fn take_back(&mut self, edit: Edit) -> Option<Edit> {
        let text = merge::slides::merge(&edit.after, &edit.before, &self.text)?;
        let reversal = self.edit_to(&text);
        self.show(text, edit.selected);
        Some(reversal)
    }
}
