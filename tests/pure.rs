//! The tests without a browser that span topics. `src/lib.rs` includes this module.

mod alternatives;
mod any_setting;
mod archive;
mod articles;
mod cargo;
mod demonstrations;
mod design_links;
mod examples;
mod exercises;
mod figures;
mod frames;
mod front;
mod fuzz;
mod laws;
mod layers;
mod learning;
mod manual;
mod recognition;
// The native program, for its tests. Testing the program itself would compile the library once
// more.
#[allow(dead_code)]
#[path = "../src/native/main.rs"]
mod native;
mod search;
mod settings;
mod tidy;
