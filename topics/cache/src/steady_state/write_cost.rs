//! What a write strategy costs the writer in the long run: how long a write takes, and how many
//! acknowledged writes a crash loses.

use super::renewal::seconds;
use super::traffic::Traffic;
use crate::settings::{MILLION, WriteStrategy};
use crate::wording::time_readout;
use explainer::Readout;
use sim::SECOND;

pub struct WriteCost {
    /// The mean time until the acknowledgement, in µs. Infinite if writes pile up.
    pub latency: f64,
    /// The mean number of writes that are lost if one node crashes at a random moment.
    pub lost_in_crash: f64,
}

impl WriteCost {
    pub fn of(traffic: &Traffic, write: WriteStrategy) -> WriteCost {
        let settings = &traffic.settings;
        let cache = seconds(settings.cache_round_trip.micros());
        let database = seconds(settings.load_time());
        let latency = match write {
            WriteStrategy::Around | WriteStrategy::ChangeLog => database,
            WriteStrategy::Delete | WriteStrategy::DeleteFirst => {
                // Nobody waits for a delete that is lost.
                let lost_share = f64::from(settings.lost_deletes) / f64::from(MILLION);
                database + cache * (1.0 - lost_share)
            }
            WriteStrategy::Set => database + cache,
            WriteStrategy::Through => cache + wait_for_earlier_writes(traffic) + database,
            WriteStrategy::Back => cache,
        };
        let lost_in_crash = if write == WriteStrategy::Back { unsent_writes(traffic) } else { 0.0 };
        WriteCost { latency: latency * SECOND as f64, lost_in_crash }
    }

    pub fn readouts(&self) -> [Readout; 2] {
        let lost_label = "acknowledged writes are lost if a node crashes, on average";
        [
            time_readout("write-mean", Some(self.latency), "average latency of a write"),
            Readout::number("lost", Some(self.lost_in_crash), 1, "", lost_label),
        ]
    }
}

/// Write-through sends the writes of a key one after the other, so each key is an M/D/1 queue.
/// This is the mean wait of all writes, in seconds.
fn wait_for_earlier_writes(traffic: &Traffic) -> f64 {
    let service_time = seconds(traffic.settings.load_time());
    let mut mean_wait = 0.0;
    for (keys, rates) in traffic.groups().filter(|(_, rates)| rates.writes > 0.0) {
        let utilisation = rates.writes * service_time;
        if utilisation >= 1.0 {
            return f64::INFINITY;
        }
        let share_of_writes = keys * rates.writes / traffic.writes_per_second;
        mean_wait += share_of_writes * service_time * utilisation / (2.0 * (1.0 - utilisation));
    }
    mean_wait
}

/// The mean number of writes that wait for a flush in one write-back node. A first write starts
/// the timer, and the others come while that runs.
fn unsent_writes(traffic: &Traffic) -> f64 {
    let write_rate = traffic.writes_per_second / f64::from(traffic.settings.nodes);
    let later_writes = write_rate * seconds(traffic.settings.write_back_delay.micros());
    let share_with_timer = later_writes / (1.0 + later_writes);
    share_with_timer * (1.0 + later_writes / 2.0)
}
