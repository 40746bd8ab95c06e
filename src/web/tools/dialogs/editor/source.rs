//! What the figure editor starts from, and how it stores the author's edits.
//!
//! The `Source` is the run or lesson step that the page showed when the editor opened. A `Draft`
//! holds the author's choices. The "fresh" draft is the one that the source gives without any
//! edits.

use crate::export::draft::{Content, Draft, Options, is_authors_key};
use crate::export::suggestion;
use crate::learning::speaker_notes::link_for_students;
use crate::web::dom::storage::Store;
use crate::web::state::PageState;
use explainer::figure::Figure;
use explainer::lesson::own;
use link::Link;
use sim::Micros;
use std::collections::BTreeMap;

/// What the editor keeps for the whole visit.
#[derive(Default)]
pub struct Drafts {
    /// A copy of what is in the browser's storage, which may refuse it.
    stored: BTreeMap<String, String>,
    /// The options of the pasted code whose page is opening.
    pub pasted: Option<Options>,
}

/// What the page showed when the editor opened.
#[derive(Clone, Default, PartialEq)]
pub struct Source {
    pub run: Link,
    pub figure: Figure,
    /// The link to the open lesson, for embedding the whole of it.
    pub lesson: Option<Link>,
    /// When the actions so far have had their effect, if that is later than the moment on the page.
    pub settled: Option<Micros>,
    is_own_lesson: bool,
    /// Each topic, step and reopened figure has a draft of its own, which outlasts changes of the
    /// settings.
    storage_key: String,
}

impl Source {
    pub fn of(state: &PageState) -> Source {
        let step = state.lesson.place.zip(state.lesson.step());
        let now = state.runs.now();
        let mut run = match step {
            // A step's text is about its last frame.
            Some(_) => Link {
                at: Some(state.lesson.step_end().max(now).min(state.runs.end())),
                ..state.link_to_explore()
            },
            None => Link { at: Some(now), ..state.link() },
        };
        own::take_text(&mut run);
        let figure = Figure::of(&run).or(step.map(|(_, step)| Figure::of_step(step)));
        // A step and an earlier figure have a moment that their author has chosen.
        let settled = if figure.is_none() {
            Some(suggestion::settled_moment(state)).filter(|at| *at > now)
        } else {
            None
        };
        let figure = figure.unwrap_or_else(|| suggestion::figure(state));
        let is_own_lesson = step.is_some_and(|(place, _)| place.lesson.own.is_some());
        let lesson = step.map(|(place, _)| {
            link_for_students(place.lesson.link(if is_own_lesson { 0 } else { place.step }))
        });
        let choices: Vec<_> = run.parts.iter().filter(|(key, _)| is_authors_key(key)).collect();
        let storage_key =
            format!("moving-parts.figure.{}", sim::digest(&(&run.slug, &run.back, choices)));
        Source { run, figure, lesson, settled, is_own_lesson, storage_key }
    }

    pub fn fresh_draft(&self) -> Draft {
        let mut draft = Draft::of(&self.run, &self.figure);
        draft.moment = self.settled.unwrap_or(draft.moment);
        if self.is_own_lesson {
            draft.options.content = Content::Lesson;
        }
        draft
    }

    /// The draft with which the editor opens: that of pasted code, or a stored one, or a fresh one.
    pub fn opening_draft(&self, drafts: &mut Drafts) -> Draft {
        let moment = self.run.at.unwrap_or(0);
        let pasted =
            drafts.pasted.take().map(|options| Draft { options, moment, ..self.fresh_draft() });
        let mut draft =
            pasted.or_else(|| self.stored_draft(drafts)).unwrap_or_else(|| self.fresh_draft());
        if self.lesson.is_none() && draft.options.content == Content::Lesson {
            draft.options = Options::default();
        }
        draft
    }

    /// The stored draft, adapted to the page as it is now. If the page's moment has changed since,
    /// the draft takes it. Controls that the author has not edited follow the page too.
    fn stored_draft(&self, drafts: &Drafts) -> Option<Draft> {
        let in_memory = drafts.stored.get(&self.storage_key).cloned();
        let text = in_memory.or_else(|| Store::Tab.get(&self.storage_key))?;
        let (fresh_then, edited) = text.split_once('\n')?;
        let fresh_then = Draft::read(fresh_then);
        let fresh = self.fresh_draft();
        let mut draft = Draft::read(edited);
        if fresh.moment != fresh_then.moment {
            draft.moment = fresh.moment;
        }
        if draft.controls == fresh_then.controls {
            draft.controls = fresh.controls;
        }
        Some(draft)
    }

    /// Stores two lines, the fresh draft and the edited one, so that the edits can be told apart.
    pub fn store(&self, draft: &Draft, drafts: &mut Drafts) {
        let text = [self.fresh_draft().write(), draft.write()].join("\n");
        Store::Tab.set(&self.storage_key, &text);
        drafts.stored.insert(self.storage_key.clone(), text);
    }
}
