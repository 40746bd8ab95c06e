//! Reads one link from each line of input. Prints a line of JSON for each: its script, or why
//! Cassandra cannot run it.

use quorum::script::Script;
use serde_json::json;
use teaching::lesson::archive::step_named;

fn main() -> std::io::Result<()> {
    for link in std::io::stdin().lines() {
        match Script::of(&link?, |lesson, step| {
            Some(step_named(&quorum::ENTRY, lesson, step)?.link())
        }) {
            Ok(script) => println!("{}", json!(script)),
            Err(why) => println!("{}", json!({ "refused": why })),
        }
    }
    Ok(())
}
