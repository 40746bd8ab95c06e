//! Puts the report on stale reads into sentences and readouts: its result, a comparison with
//! another write strategy, and its assumptions.

use super::Staleness;
use crate::settings::{MILLION, WriteStrategy, WrittenKeys};
use crate::steady_state::cache::ROUGH_OVERLAP;
use crate::steady_state::renewal::seconds;
use crate::steady_state::write_cost::WriteCost;
use crate::wording::{DAY, rounded_time, share, share_readout, time_readout};
use explainer::Readout;
use explainer::words::{abbreviated, capitalised, count, percent};
use sim::{SECOND, decimal};

impl Staleness {
    /// The answer: how many reads are stale, and how old their values are.
    pub fn result(&self) -> String {
        let ttl = match self.cache.settings().time_to_live() {
            Some(ttl) => format!("With a time to live of {}", rounded_time(ttl as f64)),
            None => "With no time to live".into(),
        };
        let Some((mean, longest)) = self.cache.reads.mean_age().zip(self.longest_age()) else {
            return ttl + ", no read is stale under these conditions.";
        };
        let age = if !mean.is_finite() {
            "ever longer".into()
        } else if !longest.is_finite() {
            format!("by {} on average, with no limit", rounded_time(mean))
        } else {
            format!("by {} on average, and {} at most", rounded_time(mean), rounded_time(longest))
        };
        let written = match self.cache.settings().written_keys {
            WrittenKeys::Popular if self.cache.settings().skew > 0 => "most writes to popular keys",
            _ => "writes to all keys equally",
        };
        let stale = share(self.cache.reads.stale_share());
        format!("{ttl} and {written}, {stale} of the reads are stale. They are out of date {age}.")
    }

    /// The share of stale reads under the alternative write strategy.
    pub fn comparison(&self) -> String {
        let alternative = &self.alternative;
        let stale = share(alternative.stale_share);
        if !alternative.has_deletes {
            return format!("With the time to live alone, and no deletes, {stale} are stale.");
        }

        let cause = if alternative.stale_share == 0.0 {
            String::new()
        } else if alternative.stale_share_from_races > alternative.stale_share / 2.0 {
            ", mostly from races with loads".into()
        } else {
            format!(", mostly because {}", self.lost_deletes())
        };
        let rough = if alternative.is_rough { ROUGH_OVERLAP } else { "" };
        format!("If each write deletes the entry, {stale} are stale{cause}.{rough}")
    }

    /// The alternative write strategy, as the heading of a column.
    pub fn alternative_name(&self) -> &'static str {
        if self.alternative.has_deletes { "with deletes" } else { "without deletes" }
    }

    /// A clause that says how many deletes are lost.
    fn lost_deletes(&self) -> String {
        match f64::from(self.cache.settings().lost_deletes) / f64::from(MILLION) {
            0.0 => "no delete is lost".into(),
            lost if lost < 0.001 => share(lost) + " of the deletes are lost",
            lost => percent(lost) + " of the deletes are lost",
        }
    }

    /// The workload, and what can make an entry stale.
    pub fn assumptions(&self) -> String {
        let settings = self.cache.settings();
        let writes = if self.cache.traffic.writes_per_second == 0.0 {
            "no".into()
        } else {
            per_day(self.cache.traffic.writes_per_second)
        };
        let rough = self.cache.warning();
        let reading = if settings.write.stores() && settings.is_read_through() {
            "read-through"
        } else {
            "cache-aside"
        };
        let keys = count(settings.keys, "key");
        let exponent = decimal::trimmed(settings.zipf_exponent(), 2);
        let reads = per_day(self.cache.reads.all);
        let causes = self.causes_of_staleness();
        let capacity = self.cache.capacity_in_words();
        format!(
            "Steady state of {reading}, by formula: {keys}, Zipf {exponent}, {capacity}. A day \
             has {reads} reads and {writes} writes. {causes}.{rough}"
        )
    }

    fn causes_of_staleness(&self) -> String {
        let conditions = &self.cache.conditions;
        let write_strategy = match self.cache.settings().write {
            WriteStrategy::Around => "Writers delete nothing".into(),
            WriteStrategy::Delete | WriteStrategy::DeleteFirst | WriteStrategy::ChangeLog => {
                capitalised(&self.lost_deletes())
            }
            WriteStrategy::Set => "Writers set the entry, and never fail to".into(),
            WriteStrategy::Through => "Write-through stores each write".into(),
            WriteStrategy::Back => "Write-back stores each write; the cache never crashes".into(),
        };

        let mut causes = vec![write_strategy];
        for (delay, seconds) in [
            ("the log lags", conditions.delete_lag),
            ("the replica lags", conditions.replica_lag),
            ("a client holds a loaded value for", conditions.store_delay),
        ] {
            if seconds > 0.0 {
                causes.push(format!("{delay} {}", rounded_time(seconds * SECOND as f64)));
            }
        }
        causes.join("; ")
    }

    pub fn readouts(&self) -> Vec<Readout> {
        let reads = &self.cache.reads;
        let stale_label = format!(
            "of the reads are stale: {} of {} a day",
            per_day(reads.stale),
            per_day(reads.all)
        );
        let mean_age_label = "average time since the value of a stale read was replaced";
        let longest_age_label = "limit of that time, set by the time to live";
        let entries_label = "entries are in the cache, on average";
        let mut readouts = vec![
            share_readout("stale-share", Some(reads.stale_share()), &stale_label),
            self.alternative_readout(),
            time_readout("stale-age", reads.mean_age(), mean_age_label),
            time_readout("stale-longest", self.longest_age(), longest_age_label),
            self.cache.hit_ratio_readout(),
            self.cache.database_load_readout(),
            Readout::number("entries", Some(reads.entries), 0, "", entries_label),
        ];
        readouts.extend(WriteCost::of(&self.cache.traffic, self.cache.settings().write).readouts());
        readouts
    }

    fn alternative_readout(&self) -> Readout {
        let alternative = &self.alternative;
        let key =
            if alternative.has_deletes { "stale-with-deletes" } else { "stale-without-deletes" };
        let roughly = if alternative.is_rough { ", roughly" } else { "" };
        let label = format!("would be stale {}{roughly}", self.alternative_name());
        share_readout(key, Some(alternative.stale_share), &label)
    }
}

/// A rate as a short number of events in a day, such as “1.2M”.
fn per_day(per_second: f64) -> String {
    abbreviated(per_second * seconds(DAY))
}
