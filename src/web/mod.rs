//! The web app: Leptos components, and the only code in `src` that uses the DOM.
//!
//! The modules are layers, and each may import only those before it: `dom`, `loading`, `paint`,
//! `worker`, `state`, `widgets`, `tools`, `screens`, `app`. See `docs/architecture.md`.

mod app;
mod dom;
mod loading;
mod paint;
mod screens;
mod state;
mod tools;
mod widgets;
mod worker;
