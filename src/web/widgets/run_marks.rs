//! Shows the marks of `markup::run_marks` while a step's figure has left the run that a text
//! describes.

use super::transport;
use crate::markup::handle;
use crate::markup::run_marks::{self, Described};
use crate::state::steps::described;
use crate::state::steps::playing;
use crate::state::steps::run_on;
use crate::web::dom::bind::Bound;
use crate::web::dom::markup::markup;
use crate::web::state::{PageContext, PageState, use_page};
use leptos::prelude::*;
use std::sync::OnceLock;
use teaching::Step;
use teaching::lesson::Variation;
use teaching::prose::with_unit;

/// Whether the figure shows another run than the described one.
fn has_left(page: PageContext, step: &'static Step, described: Described) -> Memo<bool> {
    // Making a solution or a variation takes simulations, so it waits until it is needed.
    let other_run = OnceLock::new();
    let has_left = move |state: &PageState| {
        let shows_other_run = || {
            let other = other_run.get_or_init(|| match described {
                Described::Start => None,
                Described::Solution => step.solution(state.topic.entry()?),
                Described::Guess => step.with_moves(
                    state.topic.entry()?,
                    &Variation::read(&step.metadata).ok()??.moves,
                ),
            });
            other.as_ref().is_some_and(|other| described::shows_run(state, other))
        };
        match described {
            Described::Start => described::has_left_start(state),
            Described::Solution => state.lesson.is_solved && !shows_other_run(),
            Described::Guess => described::has_left_start(state) && !shows_other_run(),
        }
    };
    page.memo(has_left)
}

/// Binds all marks and live values within `root`.
pub fn bind(root: &Bound, page: PageContext, step: &'static Step) {
    for described in Described::ALL {
        let is_changed = has_left(page, step, described);
        for element in root.find_all(handle::DESCRIBES.with_value(described.word())) {
            element.flag("data-changed", move || is_changed.get());
        }
    }
    for mark in root.find_all(handle::RUN_MARK) {
        bind_mark(&mark, page);
    }
    for place in root.find_all(handle::READOUT) {
        bind_live_value(&place, page);
    }
}

fn bind_mark(mark: &Bound, page: PageContext) {
    if let Some(button) = mark.try_find(handle::RESET) {
        transport::bind_reset_button(&button, page);
    }
}

/// A readout as the text quotes it, and as the reader's run has it.
#[derive(Clone, Default, PartialEq)]
struct LiveValue {
    /// Such as `82% → `. Empty if the value is the same.
    quoted: String,
    now: String,
    label: String,
}

impl LiveValue {
    fn of(state: &PageState, key: &str) -> Option<LiveValue> {
        // An untouched figure needs no second run for the quoted values.
        if state.lesson.attempt.is_none() && !state.lesson.is_solved {
            return None;
        }
        let quoted = with_unit(playing::outcome(state).iter().find(|readout| readout.key == key)?);
        let live = state.extras()?.readouts().into_iter().find(|readout| readout.key == key);
        let live = live.map(|readout| run_on::qualified(state, readout));
        // The text quotes the end of the step, with which no earlier value can be compared.
        let is_at_rest = !state.runs.is_busy() && state.is_at_end_of_step();
        let now = match &live {
            Some(live) if is_at_rest && live.value.is_some() => with_unit(live),
            _ if is_at_rest => "–".into(),
            _ => "…".into(),
        };
        // After a semicolon, a label has other numbers.
        let label = live.as_ref().and_then(|live| live.label.split(';').next());
        // A readout that exists only for texts has no label, but its key is made of words.
        let label = label.filter(|label| !label.is_empty());
        let label = label.map_or_else(|| key.replace(['-', '_'], " "), String::from);
        Some(LiveValue {
            quoted: if quoted == now { String::new() } else { format!("{quoted} → ") },
            now,
            label: format!(" {label}"),
        })
    }
}

fn bind_live_value(place: &Bound, page: PageContext) {
    let key = place.data(handle::READOUT);
    let value = page.memo(move |state| LiveValue::of(state, &key).unwrap_or_default());
    place.find(handle::QUOTED_VALUE).text(move || value.get().quoted);
    place.find(handle::LIVE_VALUE).text(move || value.get().now);
    place.find(handle::READOUT_LABEL).text(move || value.get().label);
}

/// Texts about a run, under their mark. An article has these in its HTML instead.
#[component]
pub fn AboutRun(step: &'static Step, described: Described, children: Children) -> impl IntoView {
    let page = use_page();
    let is_changed = has_left(page, step, described);
    let mark =
        if described == Described::Start { run_marks::mark_with_reset() } else { described.mark() };
    let mark = markup(mark, |mark| bind_mark(mark, page));
    view! {
        <div data-describes=described.word() data-changed=move || is_changed.get()>
            {mark}
            {children()}
        </div>
    }
}

/// Tells screen readers once that the marks have appeared.
#[component]
pub fn MarkAnnouncer(is_marked: Memo<bool>) -> impl IntoView {
    const NOTICE: &str = "You have changed the figure. Its text describes the starting settings.";
    let text = move || if is_marked.get() { NOTICE } else { "" };
    view! { <div class="heard mark-notice" aria-live="polite" prop:textContent=text /> }
}
