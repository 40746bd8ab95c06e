//! Keeps a page's sheet, design, interview or plan in the store of the user's work, as a link. It looks
//! only at the page's state, so it does not matter which control has changed that.
//!
//! An item ends where the user turns to an example, a challenge, another change or a blank page. No
//! edit ends it: what a paste replaces is an earlier version of the same item. Going from question
//! to question saves nothing.

use crate::state::edits::Edit;
use crate::state::explore::planning;
use crate::state::explore::sizing::choice::is_pick;
use crate::state::{PageState, Question};
use crate::work::{Id, Item, Kind, Store, linked_body};
use explainer::form::{Control, Form};
use explainer::words::capitalised;
use explainer::{Parts, revision};
use link::Link;
use teaching::formats::links::with_numbers_of_today;

/// The link parameters that name what a design or an interview has started from.
const START_KEYS: [&str; 3] = ["challenge", "example", "problem"];

/// What the title of a design ends with, if it passes its challenge or has done so before an edit.
const PASSED: &str = ": passed";
const PASSED_EARLIER: &str = ": passed earlier";

/// Follows one page, and knows which item that page shows.
pub struct OpenWork {
    kind: Kind,
    /// The item as this page has last seen it. `None` while the page shows none.
    item: Option<Item>,
    /// The `input_of` the page's link when it was last looked at.
    input: Link,
    /// The question that the page had then.
    question: Option<&'static Question>,
}

/// The part of a link that the user has made, without the moment and the view.
fn input_of(link: &Link) -> Link {
    let is_input = |(key, _): &&(String, String)| {
        let is_view = link::is_of_explore(key) && !is_pick(key);
        !is_view && ![revision::KEY, Parts::LINK_KEY].contains(&key.as_str())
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

/// An interview begins anew with each variant of its problem.
fn variant_of(link: &Link) -> Option<&(String, String)> {
    link.parts.iter().find(|(key, _)| key == "variant")
}

/// What the user's work on this page is. `None` if the page's topic has no text and no plan to edit.
pub fn kind_of_work(state: &PageState) -> Option<Kind> {
    match state.topic.meta().slug {
        "design" => Some(Kind::Design),
        "interview" => Some(Kind::Interview),
        _ if state.has_text() => Some(Kind::Sheet),
        _ => changes(state).next().map(|_| Kind::Plan),
    }
}

/// The topic's questions about a change to a running system.
fn changes(state: &PageState) -> impl Iterator<Item = &'static Question> {
    let all = state.topic.entry().map_or(&[][..], questions::of);
    all.iter().filter(|question| question.is_about_change())
}

/// Whether the run has a plan with other steps or sizes than those that we offer.
fn has_own_plan(state: &PageState) -> bool {
    let Some(rehearsal) = planning::rehearsal(state) else { return false };
    let Some(run) = state.extras() else { return false };
    !changes(state).any(|question| {
        question.has_its_settings_in(run)
            && question.orders.iter().any(|it| it.has_steps_of(&rehearsal))
    })
}

/// The link parameter of an empty sheet or design. `text_key` is that of the topic's text.
fn blank_text(slug: &str, text_key: &str) -> (String, String) {
    (text_key.into(), if slug == "design" { design::workbench::NOTHING } else { "" }.into())
}

/// The link of an empty sheet or design.
pub fn blank(slug: &str, text_key: &str) -> Link {
    let parts = vec![blank_text(slug, text_key)];
    with_numbers_of_today(Link { slug: slug.into(), parts, ..Link::default() })
}

/// Like `blank`, with the prices or the known numbers that the page has.
pub fn blank_beside(state: &PageState) -> Link {
    let run = state.run();
    let mut link = blank(state.topic.meta().slug, run.text_link_key());
    let questions = state.topic.entry().map_or(&[][..], questions::of);
    for (index, spec) in run.schema().iter().enumerate() {
        if questions.iter().any(|question| question.sheet_settings.contains(&spec.key)) {
            link.parts.retain(|(key, _)| key != spec.key);
            link.parts.push((spec.key.into(), spec.write(run.setting_value(index))));
        }
    }
    link
}

/// Whether the page shows a design that passes its challenge.
pub fn passes_challenge(state: &PageState) -> bool {
    kind_of_work(state) == Some(Kind::Design)
        && form_of(state).is_some_and(|it| design::passes(&it))
}

fn form_of(state: &PageState) -> Option<Form> {
    state.extras()?.form()
}

impl OpenWork {
    pub fn new(state: &PageState, store: &Store) -> Option<OpenWork> {
        let kind = kind_of_work(state)?;
        let input = input_of(&complete_link(state));
        let mut work = OpenWork { kind, item: None, input, question: state.latest_question() };
        work.find_item(state, store);
        Some(work)
    }

    pub fn id(&self) -> Option<Id> {
        self.item.as_ref().map(|item| item.id)
    }

    /// Finds the stored item that the page shows. An item and its copy have the same input, so the
    /// one that this tab has had open comes first. A sheet is the same under any question.
    fn find_item(&mut self, state: &PageState, store: &Store) {
        let has_same_input = |item: &Item| input_of(&link_of(item)) == self.input;
        let has_same_sheet = |item: &Item| {
            let run = state.run();
            let stored = || state.topic.begin(&link_of(item)).finish_plain().0;
            self.kind == Kind::Sheet && stored().annotated_text().text == run.annotated_text().text
        };
        let opened = store.open_in(&self.input.slug).and_then(|id| store.get(id));
        self.item = (opened.filter(|item| has_same_input(item) || has_same_sheet(item)))
            .or_else(|| store.all_of(self.kind).into_iter().find(has_same_input));
        if let Some(id) = self.id() {
            store.set_open_in(&self.input.slug, Some(id));
        }
    }

    /// The user's latest work in this topic, apart from what the page shows. A design for the page's
    /// challenge is preferred.
    pub fn latest(&self, store: &Store) -> Option<Item> {
        let mut items = store.all_of(self.kind);
        items.retain(|item| Some(item.id) != self.id() && link_of(item).slug == self.input.slug);
        let start = start_of(&self.input);
        let with_same_start =
            items.iter().find(|item| start.is_some() && start_of(&link_of(item)) == start);
        with_same_start.or(items.first()).cloned()
    }

    /// Saves the page's run, if the user has changed it.
    pub fn save(&mut self, state: &PageState, store: &mut Store) {
        if state.runs.is_replacing_first() {
            return;
        }
        let input_before = std::mem::replace(&mut self.input, input_of(&complete_link(state)));
        let question_before = std::mem::replace(&mut self.question, state.latest_question());
        if self.input == input_before {
            return;
        }
        if state.latest_edit() == Some(Edit::Visit) {
            return self.find_item(state, store);
        }
        if !self.is_users_own(state) {
            self.item = None;
            return;
        }

        let has_other_start = start_of(&self.input) != start_of(&input_before)
            || variant_of(&self.input) != variant_of(&input_before)
            || (self.kind == Kind::Plan && self.question != question_before);
        if self.item.is_none() || has_other_start {
            // Undo may have led back to a stored item. The same text on a blank page is a copy.
            let nothing = blank_text(&self.input.slug, state.run().text_link_key());
            if input_before.parts.contains(&nothing) {
                self.item = None;
            } else {
                self.find_item(state, store);
            }
            if self.item.is_some() || self.is_blank(state) {
                return;
            }
        }
        self.write(&self.body(state), store);
    }

    /// Adds to the item's title that its design passes the challenge. That is known only some time
    /// after the edit.
    pub fn note_passed(&mut self, state: &PageState, store: &mut Store) {
        if let Some(fragment) = self.item.as_ref().and_then(Item::fragment) {
            self.write(&linked_body(&(self.title(state) + PASSED), fragment), store);
        }
    }

    fn is_blank(&self, state: &PageState) -> bool {
        match self.kind {
            Kind::Interview if start_of(&self.input).is_some() => false,
            Kind::Plan => false,
            _ => state.run().annotated_text().text.trim().is_empty(),
        }
    }

    fn write(&mut self, body: &str, store: &mut Store) {
        let id = self.id().unwrap_or_else(|| store.unused_id(self.kind));
        let base = self.item.take().map(|item| item.body).unwrap_or_default();
        store.save(id, &base, body);
        store.set_open_in(&self.input.slug, Some(id));
        self.item = store.get(id);
    }

    /// Whether the run is more than one of our examples or lessons with other settings.
    fn is_users_own(&self, state: &PageState) -> bool {
        let run = state.run();
        if state.lesson.place.is_some() {
            return false;
        }
        match self.kind {
            Kind::Interview => return run.has_own_data(),
            Kind::Plan => return has_own_plan(state),
            _ => {}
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
        // one. A plan opens on its outcome, and a design's run starts again.
        let after_actions = self.input.actions.last().map_or(0, |(at, _)| at + state.pace());
        let moment = after_actions.min(state.runs.end()).max(state.runs.now());
        let at = match self.kind {
            Kind::Sheet => Some(moment),
            Kind::Plan => Some(state.runs.end()),
            _ => None,
        };
        let link = Link { at, follow: None, back: None, ..complete_link(state) };
        let title_before = self.item.as_ref().and_then(|item| item.body.lines().next());
        let has_passed =
            self.kind == Kind::Design && title_before.is_some_and(|it| it.contains(PASSED));
        let title = self.title(state) + if has_passed { PASSED_EARLIER } else { "" };
        linked_body(&title, &link::write(&link))
    }

    fn title(&self, state: &PageState) -> String {
        match self.kind {
            Kind::Sheet => state.run().annotated_text().text,
            Kind::Plan => {
                let steps = planning::rehearsal(state).unwrap_or_default().steps;
                capitalised(
                    &steps.into_iter().map(|step| step.short).collect::<Vec<_>>().join(", "),
                )
            }
            Kind::Design => match form_of(state).unwrap_or_default().controls.first() {
                Some(Control::Title(challenge)) => challenge.clone(),
                _ => {
                    let parts =
                        design::model::read(&state.run().annotated_text().text).design.parts;
                    parts.into_iter().map(|part| part.name).collect::<Vec<_>>().join(", ")
                }
            },
            _ => capitalised(&start_of(&self.input).unwrap_or_default().replace('-', " ")),
        }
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
        let parameters = &mut state.exploring.parameters;
        parameters.retain(|(key, _)| !is_pick(key));
        parameters.extend(link.parts.iter().filter(|(key, _)| is_pick(key)).cloned());
        state.open_run(&Link { at: link.at, versus: None, ..input_of(&link) });
        state.finish_work();
        if let Some(overrides) = link.versus {
            state.compare(overrides);
            state.finish_work();
        }
        state.history = Default::default();
        self.input = input_of(&complete_link(state));
    }
}

/// The page's address, including a text that is too long for a link.
fn complete_link(state: &PageState) -> Link {
    let address = state.address();
    state.with_long_text(address.clone()).map_or(address, |fragment| link::parse(&fragment).0)
}
