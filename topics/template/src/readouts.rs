//! The metrics and invariant checks that the page shows beside the picture.

use crate::world::World;
use explainer::{Check, Ranked, Readout, Readouts};

explainer::checks! {
    pub enum Invariant {
        Available = ("available", "At least one server is always running", "All servers were down at once"),
    }
}

impl Readouts for World {
    const RANKING: &'static [Ranked] =
        &[Ranked::higher_is_better("running", "servers up at the end")];

    fn readouts(&self) -> Vec<Readout> {
        vec![
            Readout::count("running", self.group.running(), "servers are running"),
            Readout::count("fewest", self.fewest_running, "servers at the worst moment"),
        ]
    }

    fn checks(&self) -> Vec<Check> {
        Invariant::ALL.iter().map(|invariant| self.violations.check(*invariant)).collect()
    }
}
