//! What an order of machines has to withstand.

use explainer::words::{count, whole_percent};

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Plan {
    /// The share of its limits that a machine may use at the peak, even after the loss.
    pub target: f64,
    /// The machines are spread evenly over this many zones, and the largest may fail. `None`: no
    /// zone fails.
    pub zones: Option<u64>,
    /// How many single machines may fail, besides a zone.
    pub failing_machines: u64,
}

impl Plan {
    /// How many of these machines remain after the loss.
    pub fn survivors(self, machines: u64) -> u64 {
        let largest_zone = self.zones.map_or(0, |zones| machines.div_ceil(zones));
        machines.saturating_sub(largest_zone + self.failing_machines)
    }

    /// The fewest machines of which `survivors` remain after the loss.
    pub fn machines_for(self, survivors: u64) -> u64 {
        let outside_the_zone = survivors + self.failing_machines;
        self.zones.map_or(outside_the_zone, |zones| (outside_the_zone * zones).div_ceil(zones - 1))
    }

    /// “1 of 3 zones”. `None` if nothing may fail.
    pub fn loss(self) -> Option<String> {
        let machines = count(self.failing_machines, "machine");
        match (self.zones, self.failing_machines) {
            (None, 0) => None,
            (None, _) => Some(machines),
            (Some(zones), 0) => Some(format!("1 of {zones} zones")),
            (Some(zones), _) => Some(format!("1 of {zones} zones and {machines}")),
        }
    }

    /// What an order for this plan guarantees, as a sentence.
    pub fn promise(self) -> String {
        let target = whole_percent(self.target);
        match self.loss() {
            Some(loss) => {
                format!("After losing {loss}, no machine uses more than {target} of its limits.")
            }
            None => {
                format!("No machine uses more than {target} of its limits, as long as none fails.")
            }
        }
    }
}
