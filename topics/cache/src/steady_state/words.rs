//! The steady state in sentences and readouts.

use super::SteadyState;
use super::renewal::seconds;
use crate::settings::{MILLION, WriteStrategy, WrittenKeys};
use crate::wording::{DAY, rate_decimals, rounded_time, share, share_readout, time_readout};
use explainer::Readout;
use explainer::words::{abbreviated, capitalised, count, percent};
use sim::{SECOND, decimal};

const ROUGH: &str = " Rough: writes often overlap loads.";

impl SteadyState {
    /// The answer: how many reads are stale, and how old their values are.
    pub fn result(&self) -> String {
        let ttl = match self.settings.time_to_live() {
            Some(ttl) => format!("With a time to live of {}", rounded_time(ttl as f64)),
            None => "With no time to live".into(),
        };
        let Some((mean, longest)) = self.reads.mean_age().zip(self.longest_age()) else {
            return ttl + ", no read is stale under these conditions.";
        };
        let age = match (mean.is_finite(), longest.is_finite()) {
            (false, _) => "ever longer".into(),
            (true, false) => format!("by {} on average, with no limit", rounded_time(mean)),
            (true, true) => format!(
                "by {} on average, and {} at most",
                rounded_time(mean),
                rounded_time(longest)
            ),
        };
        let written = match self.settings.written_keys {
            WrittenKeys::Popular if self.settings.skew > 0 => "most writes to popular keys",
            _ => "writes to all keys equally",
        };
        format!(
            "{ttl} and {written}, {} of the reads are stale. They are out of date {age}.",
            share(self.reads.stale_share())
        )
    }

    /// The share of stale reads under the other way to write.
    pub fn comparison(&self) -> String {
        let stale = share(self.rival_stale_share);
        if self.rival == WriteStrategy::Around {
            return format!("With the time to live alone, and no deletes, {stale} are stale.");
        }
        let cause = if self.rival_stale_share == 0.0 {
            String::new()
        } else if self.race_share > self.rival_stale_share / 2.0 {
            ", mostly from races with loads".into()
        } else {
            format!(", mostly because {}", self.lost_deletes())
        };
        let rough = if self.is_rival_rough { ROUGH } else { "" };
        format!("If each write deletes the entry, {stale} are stale{cause}.{rough}")
    }

    /// The other way to write, as the head of a column.
    pub fn rival_name(&self) -> &'static str {
        if self.rival == WriteStrategy::Around { "without deletes" } else { "with deletes" }
    }

    fn lost_deletes(&self) -> String {
        match f64::from(self.settings.lost_deletes) / f64::from(MILLION) {
            0.0 => "no delete is lost".into(),
            lost if lost < 0.001 => share(lost) + " of the deletes are lost",
            lost => percent(lost) + " of the deletes are lost",
        }
    }

    /// The workload, and what can make an entry stale.
    pub fn assumptions(&self) -> String {
        let settings = &self.settings;
        let writes = if self.writes_per_second == 0.0 {
            "no".into()
        } else {
            per_day(self.writes_per_second)
        };
        let rough = if self.is_rough { ROUGH } else { "" };
        let reading = if settings.write.stores() && settings.cache_loads() {
            "read-through"
        } else {
            "cache-aside"
        };
        format!(
            "Steady state of {reading}, by formula: {}, Zipf {}, no evictions. A day has {} reads \
             and {writes} writes. {}.{rough}",
            count(settings.keys, "key"),
            decimal::trimmed(f64::from(settings.skew) / 100.0, 2),
            per_day(self.reads.all),
            self.causes()
        )
    }

    fn causes(&self) -> String {
        let conditions = &self.conditions;
        let mut causes = vec![match self.settings.write {
            WriteStrategy::Around => "Writers delete nothing".into(),
            WriteStrategy::Delete | WriteStrategy::DeleteFirst | WriteStrategy::ChangeLog => {
                capitalised(&self.lost_deletes())
            }
            WriteStrategy::Set => "Writers set the entry, and never fail to".into(),
            WriteStrategy::Through => "Write-through stores each write".into(),
            WriteStrategy::Back => "Write-back stores each write; the cache never crashes".into(),
        }];
        for (what, time) in [
            ("the log lags ", conditions.log_lag),
            ("the replica lags ", conditions.replica_lag),
            ("a client holds a loaded value for ", conditions.store_delay),
        ] {
            if time > 0.0 {
                causes.push([what, &rounded_time(time * SECOND as f64)].concat());
            }
        }
        causes.join("; ")
    }

    pub fn readouts(&self) -> Vec<Readout> {
        let reads = &self.reads;
        let stale = format!(
            "of the reads are stale: {} of {} a day",
            per_day(reads.stale),
            per_day(reads.all)
        );
        let (load, operations) = match self.settings.write {
            WriteStrategy::Back => {
                (reads.misses, "operations of the database: misses, without the flushes")
            }
            _ => (
                reads.misses + self.writes_per_second,
                "operations of the database: misses and writes",
            ),
        };
        let rival_key = if self.rival == WriteStrategy::Around {
            "stale-without-deletes"
        } else {
            "stale-with-deletes"
        };
        let rival = format!(
            "would be stale {}{}",
            self.rival_name(),
            if self.is_rival_rough { ", roughly" } else { "" }
        );
        vec![
            share_readout("stale-share", Some(reads.stale_share()), &stale),
            share_readout(rival_key, Some(self.rival_stale_share), &rival),
            time_readout(
                "stale-age",
                reads.mean_age(),
                "average time since the value of a stale read was replaced",
            ),
            time_readout(
                "stale-longest",
                self.longest_age(),
                "limit of that time, set by the time to live",
            ),
            share_readout(
                "hits",
                Some(1.0 - reads.miss_share()),
                "of the reads are hits, stale ones included",
            ),
            Readout::number("load", Some(load), rate_decimals(load), "/s", operations),
            Readout::number(
                "entries",
                Some(reads.entries),
                0,
                "",
                "entries are in the cache, on average",
            ),
        ]
    }
}

fn per_day(per_second: f64) -> String {
    abbreviated(per_second * seconds(DAY))
}
