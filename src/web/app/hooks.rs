//! Hooks for JavaScript: the panic message, and the entry points of browser tests and benchmarks.

use super::checking::{self, Answer, Query};
use crate::web::dom::hosting;
use js_sys::{Object, Promise, Reflect};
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

/// The answers are loaded on first use, so that no figure downloads them.
#[wasm_split(data, fallible)]
fn checking_module() -> Result<fn(Query, JsValue) -> Answer, SplitLoaderError> {
    Ok(checking::answer)
}

/// Defines `window.movingParts` with `digest(fragment)`, `pictures(slug)` and `bench(part)`, which
/// return promises, and `panic()`. A promise resolves to an empty string if an explainer is unknown
/// or fails to load.
pub fn publish() {
    let api = Object::new();
    let define = |name: &str, function: JsValue| {
        let _ = Reflect::set(&api, &name.into(), &function);
    };

    for (name, query) in
        [("digest", Query::Digest), ("pictures", Query::Pictures), ("bench", Query::Bench)]
    {
        let function = Closure::<dyn Fn(JsValue) -> Promise>::new(move |argument| {
            wasm_bindgen_futures::future_to_promise(async move {
                let Ok(answer) = checking_module().await else { return Ok("".into()) };
                Ok(answer(query, argument).await.unwrap_or_default().into())
            })
        });
        define(name, function.into_js_value());
    }

    #[expect(clippy::panic, reason = "only the console can call this")]
    let panic = Closure::<dyn Fn()>::new(|| {
        panic!("started from the console, to test the message that readers get")
    });
    define("panic", panic.into_js_value());

    if let Some(window) = web_sys::window() {
        let _ = Reflect::set(&window.into(), &"movingParts".into(), &api);
    }
}
