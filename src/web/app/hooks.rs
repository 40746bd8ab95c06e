//! Hooks for JavaScript: entry points for browser tests and benchmarks, and the panic message.
//!
//! Code behind a `wasm_split` function is in a separate module, which is fetched on first use.

use crate::web::dom::hosting;
use crate::web::loading::topics;
use explainer::Entry;
use js_sys::{Object, Promise, Reflect};
use std::pin::Pin;
use wasm_bindgen::prelude::*;
use wasm_split_helpers::{SplitLoaderError, wasm_split};

/// Shows a message after a panic, which ends this program. The message comes from `assets/boot.js`,
/// which still runs.
pub fn on_panic() {
    std::panic::set_hook(Box::new(|info| {
        let text = JsValue::from_str(&format!("{info}"));
        if hosting::call("crashed", &text).is_none() {
            web_sys::console::error_1(&text);
        }
    }));
}

/// Defines `window.movingParts` with `digest(fragment)`, `pictures(slug)` and `bench(part)`, which
/// return promises, and `panic()`.
pub fn publish() {
    let api = Object::new();
    let define = |name: &str, function: JsValue| {
        let _ = Reflect::set(&api, &name.into(), &function);
    };

    let digest = Closure::<dyn Fn(String) -> Promise>::new(|fragment: String| {
        promise(Box::pin(state_digest(fragment)))
    });
    define("digest", digest.into_js_value());

    let pictures = Closure::<dyn Fn(String) -> Promise>::new(|slug: String| {
        promise(Box::pin(picture_digests(slug)))
    });
    define("pictures", pictures.into_js_value());

    let bench = Closure::<dyn Fn(usize) -> Promise>::new(|group| promise(Box::pin(bench(group))));
    define("bench", bench.into_js_value());

    #[expect(clippy::panic, reason = "only the console can call this")]
    let panic = Closure::<dyn Fn()>::new(|| {
        panic!("started from the console, to test the message that readers get")
    });
    define("panic", panic.into_js_value());

    if let Some(window) = web_sys::window() {
        let _ = Reflect::set(&window.into(), &"movingParts".into(), &api);
    }
}

/// Resolves to an empty string if an explainer is unknown or fails to load.
fn promise(answer: Pin<Box<dyn Future<Output = Option<String>>>>) -> Promise {
    wasm_bindgen_futures::future_to_promise(
        async move { Ok(answer.await.unwrap_or_default().into()) },
    )
}

/// The hash of the simulation's state that a link opens, in hexadecimal.
async fn state_digest(fragment: String) -> Option<String> {
    let (link, _) = link::parse(&fragment);
    let entry = topics::find(&link.slug)?.load_whole().await.ok()?;
    let (run, _) = (entry.open)(&link);
    Some(format!("{:016x}", run.digest()))
}

type Bench = fn(&[&'static Entry], usize) -> String;

#[wasm_split(data, fallible)]
fn bench_module() -> Result<Bench, SplitLoaderError> {
    Ok(super::bench::run)
}

/// Runs one benchmark group and returns JSON rows of name, value and unit, or an empty string if
/// `group` is out of range.
async fn bench(group: usize) -> Option<String> {
    let mut entries = Vec::new();
    for slug in ["hash-ring", "quorum", "kafka", "cache", "lsm-tree", "b-tree"] {
        entries.push(topics::find(slug)?.load_whole().await.ok()?);
    }
    let run_group = bench_module().await.ok()?;
    Some(run_group(&entries, group))
}

#[wasm_split(data, fallible)]
fn snapshots_module() -> Result<fn(&Entry) -> String, SplitLoaderError> {
    Ok(|entry| {
        teaching::snapshots::all(entry).iter().map(|snapshot| snapshot.heading() + "\n").collect()
    })
}

/// The name and the digest of each picture that an explainer's tests approve, a line each.
async fn picture_digests(slug: String) -> Option<String> {
    let card = topics::find(&slug)?;
    let entry = card.load_with_lessons().await?;
    card.load_archive().await?;
    let list_digests = snapshots_module().await.ok()?;
    Some(list_digests(entry))
}
