//! The page's state as a link.

use super::question::Exploring;
use super::{Host, PageState, Place, first_view};
use explainer::revision;
use explainer::session::LEFT_OUT;
use link::Link;

/// What the browser's history holds of a page, for Back and a reload.
#[derive(Debug, PartialEq)]
pub struct HistoryEntry {
    pub fragment: String,
    /// The fragment with the text that is too long for a link, if there is one. It stays in the
    /// browser.
    pub complete: Option<String>,
}

impl PageState {
    /// The link that reproduces the run, the comparison and the place in a lesson.
    pub fn link(&self) -> Link {
        let lesson = &self.lesson;
        // A link with the user's changes to a step would open that run without the step's text, so
        // they are left out. The page that embeds a figure does get them.
        let is_changed = lesson.attempt.is_some() && !self.environment.is_embedded();
        if let Some(place) = lesson.place
            && is_changed
        {
            return place.lesson.link(place.step);
        }
        let mut link = self.run().link();
        if self.runs.are_compared() {
            link.versus = Some(self.runs.overrides.clone());
        }
        link.lesson = lesson.place.map(Place::named);
        link.back = if link.lesson.is_none() { lesson.waiting.map(Place::named) } else { None };

        // A link without parameters opens the topic's example (its “first view”) instead of the
        // default run. Stating the seed prevents that.
        let replacement = first_view::instead_of(self.topic.meta(), &link, &self.environment);
        if replacement.is_some_and(|example| !self.has_form() || revision::names_run(&example)) {
            link.seed = Some(self.run().seed());
        }
        let mut link = revision::stamped(link, self.topic.meta().corrections.len());
        if let Some(place) = lesson.place.or(lesson.waiting) {
            // A teacher's own lesson travels in the link.
            link.parts.extend(place.lesson.link(place.lesson.first_step()).parts);
        }
        link
    }

    /// The link that others get. A teacher's own lesson is shared as a whole, from its first step.
    pub fn shared_link(&self) -> Link {
        if let Some(place) = self.lesson.place
            && place.lesson.own.is_some()
        {
            return place.lesson.link(place.lesson.first_step());
        }
        if self.lesson.attempt.is_some() { self.link_to_explore() } else { self.address() }
    }

    /// The link to the page as it is, without the user's estimate if the run comes from one.
    pub fn address(&self) -> Link {
        let mut link = self.own_address();
        link.parts.retain(|(key, _)| !link::is_of_estimate(key));
        link
    }

    /// The link in the browser's address bar, from which a reload builds the same screen.
    pub fn own_address(&self) -> Link {
        let mut link = self.link();
        link.parts.extend(self.view_parameters());
        link.parts.extend(self.exploring().map(Exploring::link_parameters).unwrap_or_default());
        link
    }

    pub fn history_entry(&self) -> HistoryEntry {
        let address = self.own_address();
        HistoryEntry { fragment: link::write(&address), complete: self.with_long_text(address) }
    }

    /// The fragment of one of this page's links, with the editor's text that it leaves out. `None`
    /// if it lacks no text.
    pub fn with_long_text(&self, mut link: Link) -> Option<String> {
        if !self.has_text() {
            return None;
        }
        let run = self.run();
        let gap = link.parts.iter_mut().find(|(key, _)| key == LEFT_OUT)?;
        // Actions rewrite the text, and the link will repeat them.
        let page = if link.actions.is_empty() {
            run.annotated_text()
        } else {
            run.begin_plain_beside(&Link::default()).finish_plain().0.annotated_text()
        };
        *gap = (run.text_link_key().into(), page.text);
        Some(link::write(&link))
    }

    /// Opens the run of one of our steps in Explore, as it is now.
    pub fn link_to_explore(&self) -> Link {
        let link = Link {
            back: self.lesson.place.map(Place::named),
            at: Some(self.runs.now()),
            ..self.run().link()
        };
        revision::stamped(link, self.topic.meta().corrections.len())
    }

    /// The URL of an author's own figure stays as they have written it, because it has their
    /// moment.
    pub fn writes_address(&self) -> bool {
        self.environment.host == Host::Window && self.lesson.own_figure.is_none()
    }

    /// Pauses, and makes what follows a new entry of the browser's history.
    pub(super) fn leave_address(&mut self) {
        self.pause();
        if self.changes.left.is_none() {
            self.changes.left = Some(self.history_entry());
        }
    }
}
