//! Measurements from a real Kafka cluster, which the picture shows beside the simulated ones.
//!
//! The runs of the lesson that compares the rebalance protocols were also played on a real cluster.
//! For each, a table has the longest *pause*: the longest time for which a partition had no reader.

use crate::settings::{Action, Settings};
use crate::world::World;
use explainer::{LinkAction, SettingsSchema};
use sim::{MS, Micros};

/// A test writes this from the recording. Each line has a `ScriptId`, a space, and the longest
/// pause in milliseconds.
const TABLE: &str = include_str!("../measured_pauses.txt");

/// A digest of a run's settings, its seed and its actions so far.
#[derive(Clone, Copy)]
pub struct ScriptId(pub u64);

impl ScriptId {
    pub fn new(settings: &Settings, seed: u64) -> ScriptId {
        let settings = settings.for_single_run();
        let mut digest = seed;
        for index in 0..Settings::SCHEMA.len() {
            digest = sim::digest(&(digest, settings.get(index)));
        }
        ScriptId(digest)
    }

    /// The id of the run after one more action.
    pub fn with(self, at: Micros, action: &Action) -> ScriptId {
        ScriptId(sim::digest(&(self.0, at, action.to_link())))
    }
}

impl World {
    /// The longest pause on the real cluster. `None` unless exactly this run was recorded, and also
    /// until its rebalance is over, because the simulated pauses are not final before that.
    pub fn measured_longest_pause(&self) -> Option<Micros> {
        if self.setup.is_pasted || self.system.is_rebalancing() {
            return None;
        }
        let mut rows = TABLE.lines().filter_map(|line| line.split_once(' '));
        let (_, millis) = rows.find(|(id, _)| id.parse() == Ok(self.script.0))?;
        Some(millis.parse::<Micros>().ok()? * MS)
    }
}
