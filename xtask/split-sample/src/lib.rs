//! The smallest app with a part that is loaded later. A test of `xtask` links it as a development
//! build.

#![cfg(target_arch = "wasm32")]

use std::pin::pin;
use std::task::{Context, Waker};

use wasm_bindgen::prelude::wasm_bindgen;
use wasm_split_helpers::{SplitLoaderError, wasm_split};

#[wasm_split(later, fallible)]
fn greeting(number: u32) -> Result<String, SplitLoaderError> {
    Ok(format!("part {number}"))
}

#[wasm_bindgen]
pub fn is_loaded(number: u32) -> bool {
    pin!(greeting(number)).poll(&mut Context::from_waker(Waker::noop())).is_ready()
}
