//! What the figure editor starts from, and how it saves the author's edits in the store of
//! their work.
//!
//! The `Source` is the run or lesson step that the page showed when the editor opened. A `Draft`
//! holds the author's choices. The "fresh" draft is the one that the source gives without any
//! edits.

use crate::export::destinations::DESTINATIONS;
use crate::export::draft::{Content, Draft, Options, is_authors_key};
use crate::export::pasted_code::Published;
use crate::export::suggestion;
use crate::learning::speaker_notes::link_for_students;
use crate::web::state::PageState;
use crate::web::state::work::{change_work, with_work_untracked};
use crate::work::figure::{Drafts, REQUESTED};
use crate::work::{Item, Kind};
use link::Link;
use sim::Micros;
use teaching::figure::Figure;
use teaching::lesson::own;

/// The pasted code whose page is opening.
#[derive(Default)]
pub struct Pasted(pub Option<Published>);

/// What the page showed when the editor opened.
#[derive(Clone, Default, PartialEq)]
pub struct Source {
    pub run: Link,
    pub figure: Figure,
    /// The link to the open lesson, for embedding the whole of it.
    pub lesson: Option<Link>,
    /// When the actions so far have had their effect, if that time is later than the moment on the
    /// page.
    pub settled: Option<Micros>,
    is_own_lesson: bool,
    /// Identifies the topic, step or reopened figure. In one tab, each has a draft of its own for
    /// each question, which outlasts changes of the settings.
    digest: u64,
    /// The name of the open question, or empty.
    question: &'static str,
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
            link_for_students(place.lesson.link(if is_own_lesson {
                place.lesson.first_step()
            } else {
                place.step
            }))
        });
        let choices: Vec<_> = run.parts.iter().filter(|(key, _)| is_authors_key(key)).collect();
        let digest = sim::digest(&(&run.slug, &run.back, choices));
        let question = state.question().map_or("", |question| question.name);
        Source { run, figure, lesson, settled, is_own_lesson, digest, question }
    }

    pub fn fresh_draft(&self) -> Draft {
        let mut draft = Draft::of(&self.run, &self.figure);
        draft.moment = self.settled.unwrap_or(draft.moment);
        if self.is_own_lesson {
            draft.options.content = Content::Lesson;
        }
        draft
    }

    /// The name under which the tab remembers the figure that it has made from this source.
    fn editor_name(&self) -> String {
        format!("figure-{}{}", self.digest, self.question)
    }

    /// Makes the editor open with a fresh draft next time.
    pub fn leave_draft(&self) {
        with_work_untracked(|store| store.set_open_in(&self.editor_name(), None));
    }

    /// The draft with which the editor opens, and the stored figure that it continues. The draft
    /// comes from pasted code, from a figure chosen in “My work” or from this tab's earlier edits,
    /// or else is fresh.
    pub fn opening(&self, pasted: Option<&Published>) -> (Draft, Option<Item>) {
        let (mut draft, item) = if let Some(pasted) = pasted {
            let destination = DESTINATIONS.iter().position(|it| it.form == pasted.form);
            let draft = Draft {
                options: pasted.options.clone(),
                destination: destination.unwrap_or(0),
                has_moving_poster: pasted.has_moving_poster,
                moment: self.run.at.unwrap_or(0),
                ..self.fresh_draft()
            };
            (draft, None)
        } else {
            let stored = self.requested_figure().or_else(|| self.earlier_figure());
            stored.map_or_else(|| (self.fresh_draft(), None), |(draft, item)| (draft, Some(item)))
        };
        if self.lesson.is_none() && draft.options.content == Content::Lesson {
            draft.options = Options::default();
        }
        (draft, item)
    }

    fn requested_figure(&self) -> Option<(Draft, Item)> {
        with_work_untracked(|store| {
            let id = store.open_in(REQUESTED)?;
            store.set_open_in(REQUESTED, None);
            store.set_open_in(&self.editor_name(), Some(id));
            let item = store.get(id)?;
            Some((Draft::read(Drafts::of(&item)?.edited), item))
        })
    }

    /// The stored draft, adapted to the page as it is now. If the page's moment has changed since,
    /// the draft takes it. Controls that the author has not edited follow the page too.
    fn earlier_figure(&self) -> Option<(Draft, Item)> {
        let item = change_work(|store| {
            let migrated = store.migrate_figure(self.digest, &link::write(&self.run));
            let id = migrated.or_else(|| store.open_in(&self.editor_name()))?;
            store.set_open_in(&self.editor_name(), Some(id));
            store.get(id)
        })?;
        let drafts = Drafts::of(&item)?;
        let fresh_then = Draft::read(drafts.fresh);
        let fresh = self.fresh_draft();
        let mut draft = Draft::read(drafts.edited);
        if fresh.moment != fresh_then.moment {
            draft.moment = fresh.moment;
            draft.plays_from = None;
        }
        if draft.controls == fresh_then.controls {
            draft.controls = fresh.controls;
        }
        Some((draft, item))
    }

    /// Saves a draft, whose figure has the link `fragment`, as the next version of `before`.
    /// Returns the stored figure.
    pub fn save(&self, draft: &Draft, fragment: &str, before: Option<Item>) -> Option<Item> {
        let drafts = Drafts { fresh: &self.fresh_draft().write(), edited: &draft.write() };
        let body = drafts.body(&draft.caption(), fragment);
        change_work(|store| {
            let id = before.as_ref().map_or_else(|| store.unused_id(Kind::Figure), |item| item.id);
            store.save(id, before.as_ref().map_or("", |item| &item.body), &body);
            store.set_open_in(&self.editor_name(), Some(id));
            store.get(id)
        })
    }
}
