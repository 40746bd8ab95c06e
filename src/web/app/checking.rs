//! Answers the queries of browser tests and of `cargo xtask bench`.

use crate::benchmarks::{BenchRunner, PARTS, json};
use crate::web::dom::browser;
use crate::web::loading::topics;
use crate::web::paint::painter::Painter;
use leptos::prelude::document;
use std::pin::Pin;
use wasm_bindgen::{JsCast, JsValue};

#[derive(Clone, Copy)]
pub enum Query {
    Digest,
    Pictures,
    Bench,
}

/// `None` if the argument names nothing, or a topic fails to load.
pub type Answer = Pin<Box<dyn Future<Output = Option<String>>>>;

pub fn answer(query: Query, argument: JsValue) -> Answer {
    Box::pin(async move {
        match query {
            Query::Digest => state_digest(argument.as_string()?).await,
            Query::Pictures => picture_digests(argument.as_string()?).await,
            Query::Bench => bench(argument.as_f64()? as usize).await,
        }
    })
}

/// The hash of the simulation's state that a link opens, in hexadecimal.
async fn state_digest(fragment: String) -> Option<String> {
    let (link, _) = link::parse(&fragment);
    let entry = topics::find(&link.slug)?.load_whole().await.ok()?;
    let (run, _) = (entry.open)(&link);
    Some(format!("{:016x}", run.digest()))
}

/// The name and the digest of each picture that an explainer's tests approve, a line each.
async fn picture_digests(slug: String) -> Option<String> {
    let card = topics::find(&slug)?;
    let entry = card.load_with_lessons().await?;
    card.load_archive().await?;
    Some(teaching::snapshots::all(entry).iter().map(|snapshot| snapshot.heading() + "\n").collect())
}

/// Runs the benchmark group `PARTS[group]`, and returns JSON rows of name, value and unit.
async fn bench(group: usize) -> Option<String> {
    let run_group = PARTS.get(group)?;
    let mut entries = Vec::new();
    for slug in ["hash-ring", "quorum", "kafka", "cache", "lsm-tree", "b-tree"] {
        entries.push(topics::find(slug)?.load_whole().await.ok()?);
    }

    let canvas = || document().create_element("canvas").ok()?.dyn_into().ok();
    let mut painter = canvas().zip(canvas()).and_then(|(base, live)| Painter::new(base, live));
    let mut paint = |scene: &draw::scene::Scene| {
        if let Some(painter) = &mut painter {
            painter.paint(scene, browser::theme(), 1.0);
            painter.settle();
        }
    };
    let mut runner = BenchRunner {
        now: &browser::now_ms,
        paint: &mut paint,
        entries: &entries,
        rows: Vec::new(),
    };
    run_group(&mut runner);
    Some(json(&runner.rows))
}
