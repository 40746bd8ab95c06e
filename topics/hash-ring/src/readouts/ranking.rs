//! The results by which a whole run is judged.

use super::{ratio, size};
use crate::amounts::Unit;
use crate::world::World;
use explainer::summary::ranked;
use explainer::{KeyResult, Ranked, Readout};

const RANKING: &[Ranked] = &[
    Ranked::lower_is_better("handed-over", "keys moved in all"),
    Ranked::neutral("streamed", "last handover’s data"),
    Ranked::neutral("hours", "least streaming time"),
    Ranked::lower_is_better("lost", "keys lost"),
    Ranked::lower_is_better("lost-data", "data lost"),
    Ranked::lower_is_better("peak", "highest load ÷ mean"),
    Ranked::higher_is_better("tolerated", "crashes tolerated"),
    Ranked::lower_is_better("most", "keys on fullest server"),
    Ranked::lower_is_better("fullest", "data on fullest server"),
    Ranked::neutral("up", "servers up at the end"),
    Ranked::neutral("points", "points on the ring"),
];

impl World {
    pub(super) fn ranked_results(&self) -> Vec<KeyResult> {
        let count = |key, count: usize| Readout::count(key, count, "");
        let counts_bytes = self.unit() == Unit::Bytes;
        let mut all = vec![
            count("up", self.live.len()),
            count("tolerated", self.replicas_per_key() as usize - 1),
        ];
        if counts_bytes {
            all.extend(self.movement_readouts(self.change.as_ref().filter(|_| self.moved() > 0)));
            all.push(size("lost-data", Some(self.lost_amount()), ""));
        } else {
            all.push(count("lost", self.lost.len()));
            all.push(count("handed-over", self.handed_over));
        }
        // Losing data can make servers emptier and more even, which is no gain.
        if self.lost_amount() == 0 {
            let most = self.live.iter().map(|id| self.stored(*id)).max().unwrap_or(0);
            all.push(if counts_bytes {
                size("fullest", Some(most), "")
            } else {
                count("most", most as usize)
            });
            // With weights, the loads are meant to differ.
            if !self.has_weights() {
                all.push(ratio(
                    "peak",
                    self.balance(World::burden).map(|balance| balance.peak),
                    "",
                ));
            }
        }
        if self.setup.settings.ring_like() {
            all.push(count("points", self.placement.points().len()));
        }
        ranked(RANKING, &all)
    }
}
