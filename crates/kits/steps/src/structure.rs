//! What a topic on the steps kit supplies for its simulation.

use crate::Story;
use explainer::{LinkAction, OwnData, SettingRules};
use sim::Micros;
use std::hash::Hash;

/// A data structure with its settings and counters. The kit keeps a clone for each step, so large
/// parts are shared.
pub trait Structure: Clone + Hash + 'static {
    type Settings: SettingRules;
    /// What the reader can do: the explainer's action.
    type Operation: LinkAction;
    /// What the picture must know about a step, such as the page that is read.
    type Detail: Clone + Hash;
    type Data: OwnData;

    fn new(settings: &Self::Settings, seed: u64, data: &Self::Data) -> Self;
    /// The caption before the first step: what there is, and a sentence about it.
    fn introduction(&self) -> (String, String);
    /// Does the next piece of what happens by itself, such as a batch of a workload. It is called
    /// whenever a story has ended. If it records no step, the structure is idle until the next
    /// operation.
    fn work(&mut self, _story: &mut Story<Self>) {}
    /// About how long `work` will go on from this state. The play bar needs it to find the end of
    /// the run.
    fn work_left(&self) -> Micros {
        0
    }
    /// Estimates the bytes that this state does not share with an earlier one. The default hashes
    /// all of it, which is too slow and too much for a large structure.
    fn bytes(&self, _earlier: &Self) -> usize {
        sim::estimated_bytes(self)
    }
}
