//! Lets a teacher's lesson include steps of the site's built-in lessons.
//!
//! The teacher's file has only a reference, such as ``- Built-in step: `#/kafka?lesson=logs.4` ``,
//! and the step's text comes from the built-in lesson. So a file cannot pass its own text off as
//! the site's, its link stays short, and later corrections of the step reach it.

use super::draft::DraftStep;
use super::{Lesson, Step, StepKind, StepMetadata, archive};
use explainer::{Entry, revision};

impl DraftStep {
    /// A reference to a step of a built-in lesson.
    pub fn referring_to(lesson: &Lesson, step: &Step) -> DraftStep {
        DraftStep {
            reference: Some((lesson.slug.into(), step.name)),
            title: step.title.into(),
            topic: step.topic.into(),
            ..DraftStep::default()
        }
    }

    /// A copy of the built-in step to which this one refers. `None` if this is no reference, or the
    /// step does not exist.
    fn original(&self, entries: &[&Entry]) -> Option<DraftStep> {
        let (slug, name) = self.reference.as_ref()?;
        let entry = entries.iter().find(|entry| entry.meta.slug == self.topic)?;
        let mut copy = DraftStep::from(archive::step_named(entry, slug, name.0)?);

        // The other metadata concerns the step's place in its own lesson and in the topic's
        // article.
        let StepMetadata { replay, notes, slide, not_yet, table, .. } =
            std::mem::take(&mut copy.metadata);
        copy.metadata =
            StepMetadata { replay, notes, slide, not_yet, table, ..StepMetadata::default() };
        copy.set_run(&revision::stamped(copy.link(), entry.meta.corrections.len()));

        // Error messages must point at the reference in the teacher's file.
        if let Some(question) = &mut copy.question {
            for choice in &mut question.choices {
                choice.line = self.line;
            }
        }
        Some(DraftStep { line: self.line, kind: StepKind::BuiltIn, ..copy })
    }

    /// This step with its reference, if it has one, replaced by the built-in step. The teacher's
    /// title, notes and slide text are kept, and the step counts as built-in only if none of them
    /// differs from the original's. `entries` must include the step's topic, with its lessons
    /// loaded.
    pub fn resolved(&self, entries: &[&Entry]) -> Result<DraftStep, String> {
        let Some((slug, name)) = &self.reference else { return Ok(self.clone()) };
        let Some(original) = self.original(entries) else {
            let link = link::shorten(&format!("#/{}?lesson={slug}.{name}", self.topic));
            return Err(format!(
                "there is no built-in step “{link}”; check its link, or use a newer Moving Parts"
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

    /// Like `resolved`, but a reference that cannot be resolved becomes a text slide that says so.
    /// Only readers get that slide: the teacher's text keeps the reference.
    pub fn resolved_or_notice(&self, entries: &[&Entry]) -> DraftStep {
        self.resolved(entries).unwrap_or_else(|why| {
            // The message quotes the teacher's text, which must not be read as markup.
            let why = why.replace(['\\', '`', '*', '[', '{'], "");
            DraftStep {
                line: self.line,
                kind: StepKind::Text,
                title: self.title.clone(),
                topic: self.topic.clone(),
                text: format!("This slide is missing: {why}."),
                metadata: StepMetadata {
                    notes: self.metadata.notes.clone(),
                    ..StepMetadata::default()
                },
                ..DraftStep::default()
            }
        })
    }

    /// Applies a change to the resolved step. The result is still a reference if only the title,
    /// notes or slide text differ from the built-in step, and is a full copy otherwise. A reference
    /// that cannot be resolved stays as it is.
    pub fn edit(&mut self, entries: &[&Entry], change: impl FnOnce(&mut DraftStep)) {
        let Ok(mut edited) = self.resolved(entries) else { return };
        change(&mut edited);
        let Some(original) = self.original(entries) else {
            *self = edited;
            return;
        };

        // Stores all that a reference can hold.
        self.title.clone_from(&edited.title);
        self.metadata.notes = override_of(&original.metadata.notes, &edited.metadata.notes);
        self.metadata.slide = override_of(&original.metadata.slide, &edited.metadata.slide);

        // That is enough if resolving it gives the edited step. Their kinds are not compared.
        edited.kind = StepKind::Run;
        let is_reference_enough = self
            .resolved(entries)
            .is_ok_and(|step| DraftStep { kind: StepKind::Run, ..step } == edited);
        if !is_reference_enough {
            *self = edited;
        }
    }
}

/// The text that a reference stores: the edited one, or an empty one to keep the original.
fn override_of(original: &str, edited: &str) -> String {
    if edited == original { String::new() } else { edited.into() }
}
