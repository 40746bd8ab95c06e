//! The readouts about all changes of a run together.

use super::{share_readout, size_readout};
use crate::amounts::time_text;
use crate::world::World;
use explainer::Readout;
use explainer::words::number;

impl World {
    /// They have labels only if they say more than the readouts about the latest change.
    pub(super) fn whole_change_readouts(&self) -> Vec<Readout> {
        let has_several_changes = self.totals.changes > 1;
        let mut readouts = self.whole_change_counts();
        if !has_several_changes {
            remove_labels(&mut readouts);
        }

        let whole = self.whole_change();
        let Some(seconds) = whole.seconds() else { return readouts };
        let estimated = if whole.is_estimate() { "; estimated from the keys" } else { "" };
        let size = |key, amount, label: &str| {
            size_readout(key, whole.bytes(amount), &format!("{label}{estimated}"))
        };
        let limit = number(self.settings().stream_limit);
        let time_label = format!("at least for all changes, with {limit} MiB/s for each sender");
        let mut sizes = vec![
            size("net-data", whole.net(), "on another server than at the start"),
            size("all-data", whole.traffic.sent, "streamed in all changes"),
            Readout::word("all-hours", Some((seconds / 3_600.0, time_text(seconds))), &time_label),
            size("start-fullest", whole.fullest_before, "on the fullest server at the start"),
            size("now-fullest", whole.fullest_after, "on the fullest server after all changes"),
        ];
        if !has_several_changes && !whole.is_estimate() {
            remove_labels(&mut sizes);
        }
        readouts.extend(sizes);
        readouts
    }

    fn whole_change_counts(&self) -> Vec<Readout> {
        let in_keys = self.whole_change_in_keys();
        let noun = self.key_unit().noun();
        let count = |key, amount: u64, label: &str| {
            Readout::count(key, amount as usize, &format!("{noun} {label}"))
        };
        let net_label = format!("of {} on another server than at the start", self.unit().noun());
        vec![
            share_readout("net", Some(self.whole_change().net_share()), &net_label),
            count("net-keys", in_keys.net(), "on another server than at the start"),
            count("all-keys", in_keys.traffic.sent, "sent in all changes"),
            count("start-most", in_keys.fullest_before, "on the fullest server at the start"),
            count("now-most", in_keys.fullest_after, "on the fullest server after all changes"),
        ]
    }
}

fn remove_labels(readouts: &mut [Readout]) {
    for readout in readouts {
        readout.label.clear();
    }
}
