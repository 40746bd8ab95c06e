//! A *mishap* is damage that is done although every request succeeds, such as a seat that is sold
//! twice. This names it in the terms of each problem.

use crate::model::problem::Problem;
use designer::model::{Design, Figures, Metric};

#[derive(Clone, Copy, Debug)]
pub struct Mishap {
    pub metric: Metric,
    /// The words for a write that did no damage, and for one that did.
    pub sound: &'static str,
    pub damaged: &'static str,
    /// The words before a count of the damage.
    pub label: &'static str,
}

impl Mishap {
    /// The mishap of a problem, or `None` if it has none or no goal of the design forbids it.
    pub fn of(problem: Problem, design: &Design) -> Option<Mishap> {
        let mishap = match problem {
            Problem::Tickets => Mishap {
                metric: Metric::Clashes,
                sound: "seat was free",
                damaged: "seat was taken",
                label: "Double bookings",
            },
            Problem::Rides => Mishap {
                metric: Metric::Clashes,
                sound: "car was free",
                damaged: "car was taken",
                label: "Riders sent to a taken car",
            },
            Problem::Payments => Mishap {
                metric: Metric::Duplicates,
                sound: "a payment",
                damaged: "charged again",
                label: "Double charges",
            },
            Problem::Chat => Mishap {
                metric: Metric::Duplicates,
                sound: "a message",
                damaged: "stored again",
                label: "Messages stored again",
            },
            _ => return None,
        };
        design.goals.iter().any(|goal| goal.metric == mishap.metric).then_some(mishap)
    }

    /// The confirmed writes that did no damage. A clash is one of the confirmed writes, while a
    /// duplicate comes on top.
    pub fn sound_writes(self, figures: &Figures) -> u64 {
        if self.metric == Metric::Clashes {
            figures.writes.saturating_sub(figures.clashes)
        } else {
            figures.writes
        }
    }
}
