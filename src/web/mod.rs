//! The page in the browser. No other folder of `src` uses the DOM. `docs/architecture.md` has the
//! order of these layers.

mod app;
mod dom;
mod loading;
mod paint;
mod screens;
mod state;
mod tools;
mod widgets;
mod worker;
