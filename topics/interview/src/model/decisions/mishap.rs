//! Damage that is done while every request succeeds, in the words of a problem.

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
    /// `None` unless one of the design's goals forbids it.
    pub fn of(problem: Problem, design: &Design) -> Option<Mishap> {
        let (metric, sound, damaged, label) = match problem {
            Problem::Tickets => {
                (Metric::Clashes, "seat was free", "seat was taken", "Double bookings")
            }
            Problem::Rides => {
                (Metric::Clashes, "car was free", "car was taken", "Riders sent to a taken car")
            }
            Problem::Payments => {
                (Metric::Duplicates, "a payment", "charged again", "Double charges")
            }
            Problem::Chat => {
                (Metric::Duplicates, "a message", "stored again", "Messages stored again")
            }
            _ => return None,
        };
        design.goals.iter().any(|goal| goal.metric == metric).then_some(Mishap {
            metric,
            sound,
            damaged,
            label,
        })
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
