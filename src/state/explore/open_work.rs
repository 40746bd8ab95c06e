//! Keeps a page's sheet, design or interview in the store of the user's work, as a link. It looks
//! only at the page's state, so it does not matter which control has changed that.

use crate::state::PageState;
use crate::work::{Id, Item, Kind, Store, linked_body};
use explainer::words::capitalised;
use explainer::{Parts, revision};
use link::{Link, QUESTION_KEY};
use std::collections::BTreeSet;

/// The link parameters that name what a design or an interview has started from.
const START_KEYS: [&str; 3] = ["challenge", "example", "problem"];
/// The link parameters with an interview's step and clock, which change all the time.
const PASSING_KEYS: [&str; 3] = ["step", "since", "spent"];

/// Follows one page, and knows which item that page shows.
pub struct OpenWork {
    kind: Kind,
    /// The item as this page has last seen it. `None` while the page shows none.
    item: Option<Item>,
    /// The `input_of` the page's link, and its `wording`, when they were last looked at.
    input: Link,
    wording: String,
}

/// The part of a link that the user has made, without the moment and the view.
fn input_of(link: &Link) -> Link {
    let is_input = |(key, _): &&(String, String)| {
        ![revision::KEY, QUESTION_KEY, Parts::LINK_KEY].contains(&key.as_str())
    };
    Link {
        slug: link.slug.clone(),
        parts: link.parts.iter().filter(is_input).cloned().collect(),
        versus: link.versus.clone(),
        seed: link.seed,
        actions: link.actions.clone(),
        ..Link::default()
    }
}

fn link_of(item: &Item) -> Link {
    link::parse(item.fragment().unwrap_or_default()).0
}

fn start_of(link: &Link) -> Option<&str> {
    let start = link.parts.iter().find(|(key, _)| START_KEYS.contains(&key.as_str()));
    start.map(|(_, name)| name.as_str())
}

/// Whether the text is cleared at once, or has lost most of its words. The user has then begun
/// something else, as by pasting over a sheet, and that must not overwrite the stored item.
fn is_replaced(before: &str, now: &str) -> bool {
    fn words(text: &str) -> BTreeSet<&str> {
        text.split(|letter: char| !letter.is_alphabetic()).filter(|word| !word.is_empty()).collect()
    }
    let is_cleared = now.is_empty() && before.chars().count() > 1;
    let words_before = words(before);
    let lost = words_before.difference(&words(now)).count();
    // Each keystroke replaces one word, which may be the only one.
    is_cleared || (lost > 1 && lost > words_before.len() / 2)
}

impl OpenWork {
    /// `None` if the page's topic has no text to edit.
    pub fn new(state: &PageState, store: &Store) -> Option<OpenWork> {
        let kind = match state.topic.meta().slug {
            "design" => Kind::Design,
            "interview" => Kind::Interview,
            _ if state.has_text() => Kind::Sheet,
            _ => return None,
        };
        let mut work =
            OpenWork { kind, item: None, input: Link::default(), wording: String::new() };
        work.look_at(state);
        work.item = work.stored_with_same_input(store);
        Some(work)
    }

    pub fn id(&self) -> Option<Id> {
        self.item.as_ref().map(|item| item.id)
    }

    fn look_at(&mut self, state: &PageState) {
        self.input = input_of(&complete_link(state));
        self.wording = if self.kind == Kind::Interview {
            let parts = self.input.parts.iter().filter(|(key, _)| !PASSING_KEYS.contains(&&**key));
            parts.map(|(_, value)| format!("{value}\n")).collect()
        } else {
            state.run().annotated_text().text
        };
    }

    /// An item and its copy have the same input, so the one that this tab has opened comes first.
    fn stored_with_same_input(&self, store: &Store) -> Option<Item> {
        let opened = store.open_in(&self.input.slug).and_then(|id| store.get(id));
        let mut items = opened.into_iter().chain(store.all_of(self.kind));
        items.find(|item| input_of(&link_of(item)) == self.input)
    }

    /// The user's latest work in this topic, unless the page shows work of theirs. A design for the
    /// page's challenge is preferred.
    pub fn latest(&self, store: &Store) -> Option<Item> {
        if self.item.is_some() {
            return None;
        }
        let mut items = store.all_of(self.kind);
        items.retain(|item| link_of(item).slug == self.input.slug);
        let start = start_of(&self.input);
        let with_same_start =
            items.iter().find(|item| start.is_some() && start_of(&link_of(item)) == start);
        with_same_start.or(items.first()).cloned()
    }

    /// Saves the page's run, if the user has changed it.
    pub fn save(&mut self, state: &PageState, store: &mut Store) {
        let input_before = std::mem::take(&mut self.input);
        let wording_before = std::mem::take(&mut self.wording);
        self.look_at(state);
        if self.input == input_before {
            return;
        }
        if !self.is_users_own(state) {
            self.item = None;
            return;
        }

        let has_other_start = start_of(&self.input) != start_of(&input_before);
        if self.item.is_none() || has_other_start || is_replaced(&wording_before, &self.wording) {
            // Undo may have led back to a stored item.
            self.item = self.stored_with_same_input(store);
            if self.item.is_some() || self.wording.trim().is_empty() {
                return;
            }
        }
        let id = self.id().unwrap_or_else(|| store.unused_id(self.kind));
        let base = self.item.take().map(|item| item.body).unwrap_or_default();
        store.save(id, &base, &self.body(state));
        store.set_open_in(&self.input.slug, Some(id));
        self.item = store.get(id);
    }

    /// Whether the run is more than one of our examples or lessons with other settings.
    fn is_users_own(&self, state: &PageState) -> bool {
        let run = state.run();
        if state.lesson.place.is_some() {
            return false;
        }
        if self.kind == Kind::Interview {
            return run.has_own_data();
        }

        let is_own_text = |part: &(String, String)| {
            let is_ours =
                state.question().is_some_and(|question| question.run.parts.contains(part));
            part.0 == run.text_link_key() && !is_ours
        };
        if self.input.parts.iter().chain(self.input.versus.iter().flatten()).any(is_own_text) {
            return true;
        }
        if self.kind != Kind::Sheet || self.input.actions.is_empty() {
            return false;
        }
        // Actions can rewrite an example's text, at a moment that the page may not have reached.
        let text_after = |actions| {
            let link = Link { actions, at: Some(state.runs.end()), ..self.input.clone() };
            let (at_end, _) = run.begin_plain_beside(&link).finish_plain();
            at_end.annotated_text().text
        };
        text_after(self.input.actions.clone()) != text_after(Vec::new())
    }

    fn body(&self, state: &PageState) -> String {
        // A sheet has its final text only after its actions, so it opens a second after the last
        // one. A design's run starts again.
        let after_actions = self.input.actions.last().map_or(0, |(at, _)| at + state.pace());
        let moment = after_actions.min(state.runs.end()).max(state.runs.now());
        let at = if self.kind == Kind::Sheet { Some(moment) } else { None };
        let link = Link { at, follow: None, back: None, ..complete_link(state) };
        let title = match start_of(&link) {
            Some(start) => capitalised(&start.replace('-', " ")),
            None if self.kind == Kind::Sheet => self.wording.clone(),
            None => String::new(),
        };
        linked_body(&title, &link::write(&link))
    }

    /// Whether another tab has changed the page's item.
    pub fn is_outdated(&self, store: &Store) -> bool {
        let Some(seen) = &self.item else { return false };
        store.get(seen.id).is_some_and(|stored| stored.body != seen.body)
    }

    /// Shows the stored version of the page's item. The page forgets its history, because an Undo
    /// would now take back the other tab's change as well.
    pub fn catch_up(&mut self, state: &mut PageState, store: &Store) {
        self.item = self.id().and_then(|id| store.get(id));
        let Some(item) = &self.item else { return };
        let link = link_of(item);
        state.pause();
        state.end_comparison();
        state.open_run(&Link { at: link.at, versus: None, ..input_of(&link) });
        state.finish_work();
        if let Some(overrides) = link.versus {
            state.compare(overrides);
            state.finish_work();
        }
        state.history = Default::default();
        self.look_at(state);
    }
}

/// The page's address, including a text that is too long for a link.
fn complete_link(state: &PageState) -> Link {
    let address = state.address();
    state.with_long_text(address.clone()).map_or(address, |fragment| link::parse(&fragment).0)
}
