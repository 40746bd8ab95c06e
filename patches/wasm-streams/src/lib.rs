//! Takes the place of the crate `wasm-streams`, which the app never calls.
//!
//! Leptos always depends on it, to stream to and from server functions. The app has no server. But
//! the real crate exports classes to JavaScript, so no linker may remove it, and every figure would
//! download it. This crate has only the signatures with which Leptos' `server_fn` compiles.

use futures_util::stream::Empty;
use wasm_bindgen::JsValue;

/// It has no values.
pub enum ReadableStream {}

const NO_SERVER: &str = "the app has no server functions";

impl ReadableStream {
    pub fn from_stream<S>(_stream: S) -> ReadableStream {
        unreachable!("{NO_SERVER}")
    }

    pub fn from_raw<R>(_raw: R) -> ReadableStream {
        unreachable!("{NO_SERVER}")
    }

    pub fn into_raw(self) -> JsValue {
        match self {}
    }

    pub fn into_stream(self) -> Empty<Result<JsValue, JsValue>> {
        match self {}
    }
}
