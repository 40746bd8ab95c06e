//! Replays the scripts that `recorder/` has run on real brokers and consumers. The README explains
//! the method.

mod counterexamples;
#[path = "../../recorder/inputs.rs"]
mod inputs;
mod outcome;
mod sample;

use super::runs;
use explainer::{Actions, Simulation};
pub use inputs::Inputs;
use kafka::settings::Action;
use kafka::wording::length;
use kafka::{Data, ENTRY, REGISTRATION, Settings, World};
use outcome::{Outcome, Tolerance};
use sim::{MS, Micros};
use testkit::comparison::{Comparison, assert_all_agree};
use testkit::{Json, Value, files};

/// How many samples of a script are tried if the link's own run differs from the real one.
const SAMPLES: u64 = 300;

/// The settings and timed actions of a link, and the time at which the recording ends.
struct Script {
    inputs: Inputs,
    until: Micros,
}

impl Script {
    fn read(recorded: &Value) -> Script {
        let mut inputs = Inputs::of(recorded.text("link")).unwrap();
        // The model's brokers start at once, so they start when the real ones were ready.
        let of_brokers = inputs.actions.iter_mut().filter(|(_, action)| {
            matches!(
                action,
                Action::Fail(_) | Action::Repair(_) | Action::Wipe(_) | Action::Replace(_)
            )
        });
        for (index, (at, _)) in of_brokers.enumerate() {
            *at = recorded["broker_actions_ms"].u64(index) * MS;
        }
        inputs.actions.sort_by_key(|(at, _)| *at);
        Script { inputs, until: recorded.u64("until_ms") * MS }
    }

    /// The model's run with the link's own seed.
    fn own_run(&self) -> World {
        let mut world = World::new(&self.inputs.settings, self.inputs.seed, &Data::default());
        for (at, action) in self.actions() {
            world.act(*at, action).unwrap();
        }
        world.advance(self.until);
        world
    }

    fn actions(&self) -> impl Iterator<Item = &(Micros, Action)> {
        self.inputs.actions.iter().filter(|(at, _)| *at < self.until)
    }
}

/// One run of the model must agree with the real one in every row. If none does, the table shows
/// the link's own run.
fn compare(recorded: &Value) -> Comparison {
    let link = recorded.text("link");
    let script = Script::read(recorded);
    let real: Outcome = serde_json::from_value(recorded["outcome"].clone()).unwrap();
    let tolerance = Tolerance::of(&script.inputs);
    let own = Outcome::of(&script.own_run()).beside(&real, &tolerance, link);
    if own.agrees() {
        return own;
    }

    let mut samples = (1..=SAMPLES).filter_map(|number| {
        let title = format!(
            "{own}That run differs, but sample {number}, with other member ids and timing, agrees:"
        );
        Some(Outcome::of(&sample::run(&script, number)?).beside(&real, &tolerance, &title))
    });
    samples.find(Comparison::agrees).unwrap_or(own)
}

#[test]
fn recorded_scripts_end_as_on_a_real_cluster() {
    let scripts: Vec<_> = runs::truth("cluster").list("scripts").iter().map(compare).collect();
    assert_all_agree(&scripts);
    runs::agrees(
        "scripts: a running cluster of Apache Kafka 4.3.1 with Java clients, on owners, \
         evictions, errors and leaders, and within tolerances on repeats, skips, losses and \
         pauses; real member ids and timing are random, so up to 300 samples are tried",
        scripts.len(),
    );
}

/// One step of a lesson shows the longest pause on real Kafka beside the model's. Those numbers are
/// in `measured_pauses.txt`, which must match the recording.
#[test]
fn readers_see_the_recorded_pauses_beside_ours() {
    const STEP: &str = "partitions=4&consumers=2&rate=6&process=120&copies=1&even=on";
    // Readers see the stored recording, not a new one.
    let stored: Value =
        serde_json::from_str(&files::read(&REGISTRATION, "tests/truth/cluster.json")).unwrap();
    let scripts: Vec<_> =
        stored.list("scripts").iter().filter(|script| script.text("link").contains(STEP)).collect();
    assert_eq!(
        scripts.len(),
        3 * 5 + 1,
        "three protocols at five values of the slider, and the step before"
    );

    let scripts: Vec<_> =
        scripts.into_iter().filter(|script| script.text("link").contains("assignor=")).collect();
    let line = |recorded: &&Value| {
        let id = Script::read(recorded).own_run().script;
        format!("{} {}\n", id.0, recorded["outcome"].u64("longest_pause_ms"))
    };
    files::assert_approved(
        &REGISTRATION,
        "measured_pauses.txt",
        &scripts.iter().map(line).collect::<String>(),
        "recorded",
    );
    if files::is_updating() {
        return;
    }

    // The real pause is shown only for exactly the recorded settings.
    for recorded in scripts {
        let link = format!("{}&beside=on&t=30", recorded.text("link").trim_start_matches("#/"));
        let real =
            format!("real Kafka: {}", length(recorded["outcome"].u64("longest_pause_ms") * MS));
        assert!(runs::texts(&link).concat().contains(&real), "{link}: {real}");
        assert!(
            !runs::texts(&format!("{link}&heartbeat=2")).concat().contains("real Kafka"),
            "{link}"
        );
    }
}
