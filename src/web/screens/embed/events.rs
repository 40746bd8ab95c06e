//! The events that an embedded figure sends to its host page: `checkbroken`, `stepchange` and
//! `statechange`. Each has a JavaScript object as its *detail*, in which times are seconds.

use crate::web::dom::browser::object;
use crate::web::dom::host::send_event;
use crate::web::dom::owned::effect;
use crate::web::state::PageContext;
use explainer::Verdict;
use js_sys::Array;
use sim::{Micros, SECOND};
use std::cell::{Cell, RefCell};
use wasm_bindgen::JsValue;
use web_sys::Window;

fn seconds(at: Micros) -> JsValue {
    JsValue::from_f64(at as f64 / SECOND as f64)
}

/// An invariant that the run has violated.
struct BrokenCheck {
    key: &'static str,
    claim: &'static str,
    at: Micros,
    why: String,
}

impl BrokenCheck {
    fn detail(&self) -> JsValue {
        object(&[
            ("check", self.key.into()),
            ("claim", self.claim.into()),
            ("time", seconds(self.at)),
            ("why", self.why.as_str().into()),
        ])
    }
}

fn broken_checks(page: PageContext) -> Vec<BrokenCheck> {
    let checks = page.run().with_untracked(|player| player.checks()).unwrap_or_default();
    let broken = checks.into_iter().filter_map(|check| match check.verdict {
        Verdict::Broken(at, why) => {
            Some(BrokenCheck { key: check.key, claim: check.claim, at, why })
        }
        Verdict::Holds => None,
    });
    broken.collect()
}

#[derive(Clone, Copy, PartialEq)]
struct LessonStep {
    lesson_slug: &'static str,
    /// The step's name.
    number: usize,
    step_count: usize,
}

/// `None` outside of lessons.
fn current_step(page: PageContext) -> Option<LessonStep> {
    let place = page.place()?;
    Some(LessonStep {
        lesson_slug: place.lesson.slug,
        number: place.step.0,
        step_count: place.lesson.highest_name().0,
    })
}

fn step_properties(step: Option<LessonStep>) -> Vec<(&'static str, JsValue)> {
    match step {
        Some(step) => vec![
            ("lesson", step.lesson_slug.into()),
            ("step", JsValue::from_f64(step.number as f64)),
            ("steps", JsValue::from_f64(step.step_count as f64)),
        ],
        None => vec![("lesson", JsValue::NULL), ("step", JsValue::NULL), ("steps", JsValue::NULL)],
    }
}

/// The figure's whole state, as the host sees it.
pub fn state_detail(page: PageContext) -> JsValue {
    let broken: Array =
        broken_checks(page).into_iter().map(|check| JsValue::from_str(check.key)).collect();
    let mut properties = vec![
        ("link", JsValue::from_str(&link::write(&page.link()))),
        ("time", seconds(page.with_untracked(|state| state.runs.now()))),
        ("end", seconds(page.with_untracked(|state| state.runs.end()))),
        ("playing", page.is_playing().into()),
        ("broken", broken.into()),
    ];
    properties.extend(step_properties(current_step(page)));
    object(&properties)
}

/// A hash that changes with the figure's state.
fn state_digest(page: PageContext, broken_keys: &[&str]) -> u64 {
    let (now, end) = page.with_untracked(|state| (state.runs.now(), state.runs.end()));
    sim::digest(&(link::write(&page.link()), now, end, page.is_playing(), broken_keys))
}

/// Compares the page with its previous state after each change, and reports the differences.
pub fn report_changes(page: PageContext, host: Window) {
    let previous_broken_keys = RefCell::new(Vec::new());
    let previous_step = Cell::new(current_step(page));
    let previous_digest = Cell::new(None);
    effect(move || {
        page.track();

        let broken = broken_checks(page);
        let broken_keys: Vec<_> = broken.iter().map(|check| check.key).collect();
        let reported_keys = previous_broken_keys.replace(broken_keys.clone());
        for check in broken.iter().filter(|check| !reported_keys.contains(&check.key)) {
            send_event(&host, "checkbroken", check.detail());
        }

        let step = current_step(page);
        if previous_step.replace(step) != step {
            send_event(&host, "stepchange", object(&step_properties(step)));
        }

        // The first state is not a change. The host has got it with the event `ready`.
        let digest = state_digest(page, &broken_keys);
        if previous_digest.replace(Some(digest)).is_some_and(|previous| previous != digest) {
            send_event(&host, "statechange", state_detail(page));
        }
    });
}
