//! Benchmarks that run in the page for `cargo xtask bench`.

use crate::benchmarks::{BenchRunner, PARTS, json};
use crate::web::dom::browser;
use crate::web::paint::painter::Painter;
use explainer::Entry;
use leptos::prelude::document;
use wasm_bindgen::JsCast;

/// Runs the benchmark group `PARTS[group]` and returns its results as JSON, or an empty string if
/// `group` is out of range.
pub fn run(entries: &[&'static Entry], group: usize) -> String {
    let Some(run_group) = PARTS.get(group) else { return String::new() };

    let canvas = || document().create_element("canvas").ok()?.dyn_into().ok();
    let mut painter = canvas().zip(canvas()).and_then(|(base, live)| Painter::new(base, live));
    let mut paint = |scene: &draw::scene::Scene| {
        if let Some(painter) = &mut painter {
            painter.paint(scene, browser::theme(), 1.0);
            painter.settle();
        }
    };
    let mut runner =
        BenchRunner { now: &browser::now_ms, paint: &mut paint, entries, rows: Vec::new() };
    run_group(&mut runner);
    json(&runner.rows)
}
