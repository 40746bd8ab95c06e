//! Our steps in a teacher's lesson. The file only refers to such a step, and its words come from
//! our own lessons. So a file cannot pass its words off as ours, its link stays short, and our
//! corrections reach it.

use super::draft::DraftStep;
use super::{Lesson, StepKind, StepMetadata};
use crate::{Entry, revision};

impl DraftStep {
    /// Stands for a step of one of our lessons, counted from 0.
    pub fn referring_to(lesson: &Lesson, index: usize) -> Option<DraftStep> {
        let step = lesson.steps.get(index)?;
        let reference = Some((lesson.slug.into(), index + 1));
        Some(DraftStep {
            reference,
            title: step.title.into(),
            topic: step.topic.into(),
            ..DraftStep::default()
        })
    }

    /// A copy of the step to which this one refers.
    fn original(&self, entries: &[&Entry]) -> Option<DraftStep> {
        let (slug, number) = self.reference.as_ref()?;
        let entry = entries.iter().find(|entry| entry.meta.slug == self.topic)?;
        let lesson = (entry.lessons)().iter().find(|lesson| lesson.slug == slug)?;
        let mut copy = DraftStep::from(lesson.steps.get(number.checked_sub(1)?)?);
        // The copy has no released number and no article.
        let StepMetadata { replay, notes, slide, not_yet, .. } = std::mem::take(&mut copy.metadata);
        copy.metadata = StepMetadata { replay, notes, slide, not_yet, ..StepMetadata::default() };
        copy.set_run(&revision::stamped(copy.link(), entry.meta.corrections.len()));
        copy.question
            .iter_mut()
            .flat_map(|it| &mut it.choices)
            .for_each(|choice| choice.line = self.line);
        Some(DraftStep { line: self.line, kind: StepKind::BuiltIn, ..copy })
    }

    /// The whole step. One that refers to a built-in step keeps its own title, notes and question
    /// for the slide, and is ours only if none of them differs. `entries` has its explainer, with
    /// the lessons.
    pub fn resolved(&self, entries: &[&Entry]) -> Result<DraftStep, String> {
        let Some((slug, number)) = &self.reference else { return Ok(self.clone()) };
        let Some(original) = self.original(entries) else {
            let name = link::shorten(&format!("#/{}?lesson={slug}.{number}", self.topic));
            return Err(format!(
                "there is no built-in step “{name}”; check its link, or use a newer Moving Parts"
            ));
        };
        let mut step = DraftStep { title: self.title.clone(), ..original.clone() };
        if !self.metadata.notes.is_empty() {
            step.metadata.notes.clone_from(&self.metadata.notes);
        }
        if !self.metadata.slide.is_empty() {
            step.metadata.slide.clone_from(&self.metadata.slide);
        }
        if step != original {
            step.kind = StepKind::Run;
        }
        Ok(step)
    }

    /// Applies a change to the whole step. The result still refers to its built-in step if a
    /// reference can say it all, and is a copy otherwise. A reference that cannot be resolved stays
    /// as it is.
    pub fn edit(&mut self, entries: &[&Entry], change: impl FnOnce(&mut DraftStep)) {
        let Ok(mut whole) = self.resolved(entries) else { return };
        change(&mut whole);
        let Some(original) = self.original(entries) else {
            *self = whole;
            return;
        };
        let if_changed =
            |now: &String, before: &String| if now == before { String::new() } else { now.clone() };
        self.title.clone_from(&whole.title);
        self.metadata.notes = if_changed(&whole.metadata.notes, &original.metadata.notes);
        self.metadata.slide = if_changed(&whole.metadata.slide, &original.metadata.slide);
        whole.kind = StepKind::Run;
        if !self
            .resolved(entries)
            .is_ok_and(|step| DraftStep { kind: StepKind::Run, ..step } == whole)
        {
            *self = whole;
        }
    }
}
