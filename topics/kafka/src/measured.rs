//! The pauses that a real cluster had in the runs of the lesson that compares the rebalance
//! protocols.

use crate::settings::{Action, Settings};
use crate::world::World;
use explainer::{LinkAction, SettingsSchema};
use sim::{MS, Micros};

/// A test writes this from the recording. A line has a `ScriptId` and the longest pause in
/// milliseconds.
const TABLE: &str = include_str!("../measured_pauses.txt");

/// A digest of a run's settings, its seed and its actions so far.
#[derive(Clone, Copy)]
pub struct ScriptId(pub u64);

impl ScriptId {
    pub fn new(settings: &Settings, seed: u64) -> ScriptId {
        let settings = settings.alone();
        ScriptId(
            (0..Settings::SCHEMA.len())
                .fold(seed, |digest, index| sim::digest(&(digest, settings.get(index)))),
        )
    }

    pub fn with(self, at: Micros, action: &Action) -> ScriptId {
        ScriptId(sim::digest(&(self.0, at, action.to_link())))
    }
}

impl World {
    /// `None` unless exactly this run was recorded. Also `None` until its rebalance is over, and
    /// our pauses are final.
    pub fn measured_longest_pause(&self) -> Option<Micros> {
        if self.setup.is_pasted || self.system.in_progress() {
            return None;
        }
        let mut rows = TABLE.lines().filter_map(|line| line.split_once(' '));
        let (_, millis) = rows.find(|(id, _)| id.parse() == Ok(self.script.0))?;
        Some(millis.parse::<Micros>().ok()? * MS)
    }
}
