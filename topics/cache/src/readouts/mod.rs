//! The metrics displayed for a run, with theoretical values for comparison.

pub mod charts;
pub mod miss_ratios;
mod ranking;

use crate::observer::Invariant;
use crate::settings::{CapacityUnit, KeyPattern, WriteStrategy};
use crate::types::*;
use crate::wording::{rate_decimals, rounded_time, share_readout, time_readout};
use crate::world::World;
use draw::chart::Chart;
use explainer::words::{count, entries, milliseconds_number, percent_number};
use explainer::{Check, KeyResult, Readout, Readouts, grouped};
use sim::cow_vec::CowVec;
use sim::{MS, Micros, SECOND, decimal, quantile};

/// How many recent reads the latency percentiles cover. This is enough for a 99th percentile, and
/// sorting all reads would slow down every frame.
const PERCENTILE_READS: usize = 10_000;
/// A longer wait for a timer, after the last request, does not count towards the database's average
/// load.
const LONGEST_COUNTED_IDLE: Micros = 2 * SECOND;
/// Fewer requests than this are no crowd.
pub const CROWD: usize = 5;

/// Adds a readout, given its key, value, text, unit and label.
type AddReadout<'a> = dyn FnMut(&'static str, Option<f64>, String, &'static str, String) + 'a;

impl Readouts for World {
    fn readouts(&self) -> Vec<Readout> {
        if let Some(state) = &self.setup.steady_state {
            return state.as_ref().map(|state| state.readouts()).unwrap_or_default();
        }
        let mut out = Vec::new();
        let mut add = |key, value: Option<f64>, text: String, unit, label: String| {
            let text = if value.is_some() { text } else { "–".into() };
            out.push(Readout { key, value, text, unit, label });
        };
        if !self.nodes.is_empty() {
            self.add_hits(&mut add);
            if self.settings().key_pattern == KeyPattern::Scan {
                self.add_scan_hits(&mut add);
            }
        }
        self.add_mean_read_time(&mut add);
        self.add_read_percentiles(&mut add);
        self.add_load_shares(&mut add);
        self.add_database(&mut add);
        self.add_staleness(&mut add);
        self.add_mean_write_time(&mut add);
        self.add_last_answer(&mut add);
        let stale = out.iter().position(|readout| readout.key == "stale").unwrap_or(0);
        out.insert(stale, self.stale_share());
        let (mean, longest) = self.stale_ages().unzip();
        out.extend([
            time_readout("stale-age", mean, ""),
            time_readout("stale-longest", longest, ""),
        ]);
        let stats = self.stats();
        // Unlike `hits`, this share falls while the cache is down.
        let overall = (stats.reads > 0).then(|| stats.hits as f64 / stats.reads as f64);
        out.push(share_readout("hits-overall", overall, ""));
        out.push(Readout::number("at-risk", Some(stats.taken as f64), 0, "", ""));
        out
    }

    fn key_results(&self) -> Vec<KeyResult> {
        let mut results = explainer::summary::ranked(&ranking::of(self), &self.readouts());
        results.retain(|it| it.value.is_some());
        results
    }

    fn checks(&self) -> Vec<Check> {
        if self.settings().is_steady {
            return Vec::new();
        }
        let applicable = Invariant::ALL
            .iter()
            .filter(|it| **it != Invariant::Fresh || self.settings().checks_freshness);
        applicable.map(|it| self.violations().check(*it)).collect()
    }

    fn pending_reason(&self, check: &Check) -> Option<String> {
        match Invariant::of(check)? {
            Invariant::Bounded => match self.stale_entries().0 {
                0 => None,
                stale => Some(format!("The cache still has an old value in {}.", entries(stale))),
            },
            Invariant::Durable => match self.dirty() as usize + self.orphans.len() {
                0 => None,
                unsaved => Some(format!(
                    "The database has yet to confirm {}.",
                    count(unsaved, "acknowledged value")
                )),
            },
            _ => None,
        }
    }

    fn charts(&self) -> Vec<Chart> {
        let stretches = charts::stretches(self);
        if stretches.len() < 2 {
            return Vec::new();
        }
        let cached = !self.nodes.is_empty();
        let hits = cached.then(|| charts::hits(&stretches));
        hits.into_iter()
            .chain([charts::latency(self, &stretches), charts::queries(self, &stretches)])
            .collect()
    }
}

fn evicted(n: u64) -> String {
    [entries(n).as_str(), if n == 1 { " was" } else { " were" }].concat()
}

/// A clause for a result that comes from a smaller run than the reader has asked for.
fn limited(simulated: u32, chosen: u32, what: &str) -> String {
    if simulated == chosen {
        return String::new();
    }
    format!(
        "; this run has only {} of your {} {what}",
        grouped(simulated.into()),
        grouped(chosen.into())
    )
}

fn one_decimal(value: Option<f64>) -> String {
    decimal::fixed(value.unwrap_or(0.0), 1)
}

impl World {
    /// The words for a number that would be larger if a run could simulate the chosen request rate.
    pub(crate) fn capped_rate(&self) -> Option<String> {
        let [run, chosen] = [self.settings(), &self.setup.chosen].map(|it| i64::from(it.rate));
        if run == chosen {
            return None;
        }
        Some(format!("at only {} of your {} requests/s", grouped(run), grouped(chosen)))
    }

    /// A clause for a workload that is shorter than the user has asked for. Empty unless write-back
    /// is the reason.
    fn early_end(&self) -> String {
        if !self.settings().is_cut_short_by_write_back() {
            return String::new();
        }
        format!(
            "; with write-back, the workload ends after {}",
            rounded_time(self.settings().workload_length() as f64)
        )
    }

    fn stampede_label(&self) -> String {
        if (self.stats().loads as usize) < CROWD {
            return String::new();
        }
        let cap = self.capped_rate().map_or(String::new(), |rate| format!(", simulated {rate}"));
        format!("loads of one key at once, at the peak of a stampede{cap}")
    }

    fn add_hits(&self, add: &mut AddReadout) {
        let s = self.stats();
        let settings = self.settings();
        let h = self.hit_ratio();
        let theory = match (settings.key_pattern, settings.capacity_unit) {
            // All keys are equally popular, so the hit ratio is the share of the keys that fit into
            // the cache.
            (KeyPattern::Uniform, CapacityUnit::Entries)
                if settings.ttl.is_zero() && settings.hot_key_share.is_zero() =>
            {
                let room = self.room.saturating_mul(settings.shards());
                let share = (room as f64 / f64::from(self.setup.keys)).min(1.0);
                format!("; the cache has room for {}% of the keys", percent_number(share))
            }
            _ => String::new(),
        };
        let all = match self.through_cache() {
            1 => format!("1 read{} was a hit", self.so_far()),
            n => format!("{} reads{} were hits", grouped(n as i64), self.so_far()),
        };
        let all = match s.direct {
            0 => all,
            n => format!("{all}; {} more found the cache down", grouped(n as i64)),
        };
        let all = match s.failed_misses {
            0 => all,
            n => format!("{all}; {} missed and then failed", grouped(n as i64)),
        };
        let early = match s.early {
            0 => String::new(),
            n => format!("; {} loaded a value again before it expired", grouped(n as i64)),
        };
        let label = format!(
            "of {all}{early}{theory}; the database served {}, and {} evicted",
            count(s.db_reads, "read"),
            evicted(s.evictions)
        );
        let label = if h.is_some() {
            label + &limited(settings.keys, self.setup.chosen.keys, "keys") + &self.early_end()
        } else {
            "of the reads were hits".into()
        };
        add("hits", h.map(|h| h * 100.0), percent_number(h.unwrap_or(0.0)), "%", label);
    }

    fn add_scan_hits(&self, add: &mut AddReadout) {
        let s = self.stats();
        let share = |hits: u64, all: u64| (all > 0).then(|| hits as f64 / all as f64);
        let scan = share(s.scan_hits, s.scan_reads);
        let others = share(s.hits - s.scan_hits, self.through_cache() - s.scan_reads);
        let text = |share: Option<f64>| percent_number(share.unwrap_or(0.0));
        let outside = count(self.through_cache() - s.scan_reads, "read");
        let mut label = format!("of {outside} outside the scan{} were hits", self.so_far());
        if scan.is_some() {
            label +=
                &format!("; of the scan’s own {} {}%", count(s.scan_reads, "read"), text(scan));
        }
        add("hits-others", others.map(|h| h * 100.0), text(others), "%", label);
        add("hits-scan", scan.map(|h| h * 100.0), text(scan), "%", String::new());
    }

    fn add_mean_read_time(&self, add: &mut AddReadout) {
        let cached = !self.nodes.is_empty();
        let (hit, load) = self.read_times();
        let formula = self.by_formula();
        let one = one_decimal(formula.map(|it| it.0));
        let both = one_decimal(formula.map(|it| it.1));
        let label = if cached {
            format!(
                "average read latency; h · {hit} + (1 − h) · {load} predicts {one} ms, or {both} \
                 ms if a miss takes both times",
                hit = decimal::fixed(hit, 0),
                load = decimal::fixed(load, 0)
            )
        } else {
            format!("average read latency; {one} ms if no read has to wait")
        };
        let mean = self.mean_read();
        let label = if mean.is_some() { label } else { "average read latency".into() };
        add("mean", mean, one_decimal(mean), "ms", label);
        add("formula", formula.map(|it| it.0), one, "ms", String::new());
        add("formula-both", formula.map(|it| it.1), both, "ms", String::new());
    }

    fn add_read_percentiles(&self, add: &mut AddReadout) {
        let s = self.stats();
        let cached = !self.nodes.is_empty();
        let sorted = |list: &CowVec<u32>| quantile::sorted_latest(list, PERCENTILE_READS);
        let latencies = sorted(&s.read_latency);
        let p99 = quantile::of_sorted(&latencies, 0.99);
        let median = milliseconds_number(quantile::of_sorted(&latencies, 0.5).unwrap_or(0));
        // Report the 99th percentile separately for hits and misses, because the mean hides the gap
        // between them.
        let apart =
            [&s.hit_latency, &s.miss_latency].map(|some| quantile::of_sorted(&sorted(some), 0.99));
        let covered = if s.read_latency.len() > PERCENTILE_READS { "the latest " } else { "" };
        let covered = [covered, &count(latencies.len(), "answered read")].concat();
        let label = match apart {
            [Some(hits), Some(others)] if cached => {
                format!(
                    "99% of {covered} took at most this; for hits alone {} ms, for other reads {} \
                     ms",
                    milliseconds_number(hits),
                    milliseconds_number(others)
                )
            }
            _ if p99.is_some() => {
                format!("99% of {covered} took at most this; half of them took at most {median} ms")
            }
            _ => "99% of the reads take at most this".into(),
        };
        add(
            "p99",
            p99.map(|v| v as f64 / MS as f64),
            milliseconds_number(p99.unwrap_or(0)),
            "ms",
            label,
        );
        for (key, value) in ["p99-hits", "p99-misses"].into_iter().zip(apart) {
            add(
                key,
                value.map(|v| v as f64 / MS as f64),
                milliseconds_number(value.unwrap_or(0)),
                "ms",
                String::new(),
            );
        }
        let slowest = latencies.last().map(|v| *v as f64 / MS as f64);
        add("slowest", slowest, one_decimal(slowest), "ms", String::new());
    }

    fn add_load_shares(&self, add: &mut AddReadout) {
        let asked = self.nodes.iter().map(|node| self.tally(node).hits + self.tally(node).misses);
        let (all, most) = asked.fold((0, 0), |(all, most): (u64, u64), n| (all + n, most.max(n)));
        let busiest = (all > 0).then(|| most as f64 * 100.0 / all as f64);
        add("busiest", busiest, one_decimal(busiest), "%", String::new());
        let answered = self.answered_reads();
        if !self.nodes.is_empty() {
            let saved = (answered > 0)
                .then(|| (1.0 - self.stats().db_reads as f64 / answered as f64) * 100.0);
            add("saved", saved, one_decimal(saved), "%", String::new());
            let missed = saved.map(|saved| 100.0 - saved);
            add("missed", missed, one_decimal(missed), "%", String::new());
        }
    }

    fn add_mean_write_time(&self, add: &mut AddReadout) {
        let s = self.stats();
        let n = s.writes.saturating_sub(s.failed_writes);
        let label = if n == 0 {
            String::new()
        } else {
            format!("average latency of {}", count(n, "acknowledged write"))
        };
        let mean = (n > 0).then(|| s.write_time as f64 / n as f64 / MS as f64);
        add("write-mean", mean, one_decimal(mean), "ms", label);
    }

    fn add_last_answer(&self, add: &mut AddReadout) {
        if let Some(own) = self.last_answer() {
            let value = (!self.absent(own.key)).then_some(f64::from(own.version));
            add("answer", value, self.version_name(own.key, own.version), "", String::new());
            let took = own.latency().map(|took| took as f64 / MS as f64);
            add("took", took, one_decimal(took), "ms", String::new());
        }
    }

    /// Marks a share that will still change, because the workload goes on.
    fn so_far(&self) -> &'static str {
        if self.now < self.settings().workload_length() { " so far" } else { "" }
    }

    /// The number of finished reads that did not fail.
    pub fn answered_reads(&self) -> u64 {
        self.stats().reads.saturating_sub(self.stats().failed_reads)
    }

    pub(crate) fn failed_requests(&self) -> u64 {
        self.stats().failed_reads + self.stats().failed_writes
    }

    fn stale_share(&self) -> Readout {
        let answered = self.answered_reads();
        let share = (answered > 0).then(|| self.stats().stale as f64 / answered as f64);
        let verb = if answered == 1 { "was" } else { "were" };
        let mut label =
            format!("of {}{} {verb} stale", count(answered, "answered read"), self.so_far());
        if self.stats().failed_reads > 0 {
            label += &format!("; {} more failed", grouped(self.stats().failed_reads as i64));
        }
        if self.settings().is_short_for_ttl() {
            let ttl = rounded_time(self.settings().ttl.micros() as f64);
            label += &format!(
                "; this run is too short for a time to live of {ttl}, so see the steady state"
            );
        }
        share_readout("stale-share", share, &label)
    }

    /// The mean and the longest time since the value of a stale read was replaced, in µs.
    fn stale_ages(&self) -> Option<(f64, f64)> {
        let s = self.stats();
        (s.stale > 0).then(|| (s.stale_ages as f64 / s.stale as f64, s.longest_stale_age as f64))
    }

    /// The number of finished reads that asked the cache, including those that then failed in the
    /// database.
    pub fn through_cache(&self) -> u64 {
        let s = self.stats();
        s.hits + s.misses + s.shared + s.early + s.failed_misses
    }

    /// The share of hits among the reads that asked the cache, from 0 to 1.
    pub fn hit_ratio(&self) -> Option<f64> {
        let all = self.through_cache();
        (all > 0).then(|| self.stats().hits as f64 / all as f64)
    }

    /// The average time of successful reads, in ms.
    pub fn mean_read(&self) -> Option<f64> {
        let n = self.answered_reads();
        (n > 0).then(|| self.stats().read_time as f64 / n as f64 / MS as f64)
    }

    /// The latency of a cache hit, and of a database read without queueing, in ms.
    pub fn read_times(&self) -> (f64, f64) {
        let settings = self.settings();
        (
            settings.cache_round_trip.0 as f64,
            (settings.database_round_trip.0 + settings.operation_time.0) as f64,
        )
    }

    /// Two estimates of the mean read latency in ms, for the hit ratio h: h·t_cache + (1 − h)·t_db,
    /// and h·t_cache + (1 − h)·(t_cache + t_db).
    pub fn by_formula(&self) -> Option<(f64, f64)> {
        let (hit, load) = self.read_times();
        if self.nodes.is_empty() {
            return Some((load, load));
        }
        let h = self.hit_ratio()?;
        Some((h * hit + (1.0 - h) * load, h * hit + (1.0 - h) * (hit + load)))
    }

    fn add_database(&self, add: &mut AddReadout) {
        let s = self.stats();
        let settings = self.settings();
        let active =
            self.messages().back().map_or(0, |it| it.arrives).max(settings.workload_length());
        let is_long_idle =
            s.queries > 0 && self.db.serving.is_empty() && self.now > active + LONGEST_COUNTED_IDLE;
        let (until, period) = if is_long_idle {
            (active, "while requests came")
        } else {
            (self.now, "since the start")
        };
        let seconds = until as f64 / SECOND as f64;
        let per = (until > 0).then(|| s.queries as f64 / seconds);
        let busy = self.utilisation(until);
        let takes = if s.queries > 0 {
            s.served as f64 / s.queries as f64 / MS as f64
        } else {
            settings.operation_time.0 as f64
        };
        let law = per.unwrap_or(0.0) * takes / 1_000.0 / self.db.slots.max(1) as f64;
        let label = format!(
            "operations of the database, on average {period}; {}% of {} busy (rate × {} ms \
             predicts {}%), and up to {} waited at once",
            percent_number(busy.unwrap_or(0.0)),
            count(self.db.slots as u64, "slot"),
            decimal::fixed(takes, 1),
            percent_number(law),
            grouped(i64::from(s.queue))
        );
        let label = label + &limited(settings.rate, self.setup.chosen.rate, "requests a second");
        add(
            "load",
            per,
            decimal::fixed(per.unwrap_or(0.0), rate_decimals(per.unwrap_or(0.0))),
            "/s",
            label,
        );
        add(
            "busy",
            busy.map(|share| share * 100.0),
            percent_number(busy.unwrap_or(0.0)),
            "%",
            String::new(),
        );
        let whole = |n: u64| (Some(n as f64), grouped(n as i64));
        let failed = self.failed_requests();
        if let Some(filter) = &self.setup.bloom {
            let asked = s.filtered + s.passed;
            let share = (asked > 0).then(|| s.passed as f64 / asked as f64);
            let theory = percent_number(filter.false_positives(u64::from(self.setup.keys)));
            let label = format!(
                "of {} of absent keys passed the Bloom filter; in theory {theory}%",
                count(asked, "read")
            );
            add(
                "false-positives",
                share.map(|it| it * 100.0),
                percent_number(share.unwrap_or(0.0)),
                "%",
                label,
            );
        }
        let (value, text) = whole(failed);
        let label = match failed {
            0 => "",
            1 => "request failed",
            _ => "requests failed",
        };
        let label = label.to_string();
        add("failed", value, text, "", label);
        for (key, n) in [
            ("queue", u64::from(s.queue)),
            ("waiting", self.db.waiting.len() as u64),
            ("turned-away", s.turned_away),
            ("db-reads", s.db_reads),
            ("flushes", s.flushes),
            ("requests", s.reads + s.writes),
            ("reads", s.reads),
            ("writes", s.writes),
            ("hit-count", s.hits),
            ("misses", s.misses),
            ("shared", s.shared),
            ("early", s.early),
            ("refreshes", s.refreshes),
            ("filtered", s.filtered),
            ("passed", s.passed),
            ("evictions", s.evictions),
            (
                "mug-evictions",
                self.entry_changes_of(0).filter(|it| it.what == EntryState::Evicted).count() as u64,
            ),
            ("expired", s.expired),
            ("refused-sets", s.refused_sets),
            ("bypassed", s.bypassed),
            ("lost-deletes", s.lost_deletes),
        ] {
            let (value, text) = whole(n);
            add(key, value, text, "", String::new());
        }
    }

    fn add_staleness(&self, add: &mut AddReadout) {
        let s = self.stats();
        let whole = |n: u64| (Some(n as f64), grouped(n as i64));
        let (value, text) = whole(s.stale);
        let noun = self.naming.value_noun();
        let label = match self.stale_ages() {
            None => "reads were stale: a newer write had been acknowledged before".to_string(),
            Some((age, _)) if s.stale == 1 => {
                format!("read was stale: its {noun} was out of date by {}", rounded_time(age))
            }
            Some((mean, longest)) => format!(
                "reads were stale: their {noun}s were out of date by {} on average, and {} at most",
                rounded_time(mean),
                rounded_time(longest)
            ),
        };
        add("stale", value, text, "", label);
        let oldest = (s.stale > 0).then(|| s.oldest as f64 / MS as f64);
        add("oldest", oldest, milliseconds_number(s.oldest), "ms", String::new());
        let (now, longest) = self.stale_entries();
        let (value, text) = whole(now);
        add("stale-entries", value, text, "", String::new());
        if !self.nodes.is_empty() {
            let label = format!(
                "longest time that an entry was stale; {} stale now",
                match now {
                    0 => "no entry is".to_string(),
                    1 => "1 entry is".to_string(),
                    n => format!("{} entries are", grouped(n as i64)),
                }
            );
            let label =
                if longest > 0 { label + &self.remaining_staleness() } else { String::new() };
            let Readout { value, text, unit, .. } =
                time_readout("disagree", Some(longest as f64), "");
            add("disagree", value, text, unit, label);
            let (value, text) = whole(u64::from(s.loads));
            add("loads", value, text, "", self.stampede_label());
        }
        let back = self.settings().write_strategy() == WriteStrategy::Back;
        let (value, text) = whole(s.lost);
        let lost = if s.lost == 1 { "acknowledged write lost" } else { "acknowledged writes lost" };
        let label = if back { lost.to_string() } else { String::new() };
        add("lost", value, text, "", label);
        let (value, text) = whole(u64::from(self.dirty()));
        let merged = s.flushed_writes.saturating_sub(s.flushed);
        let label = match back {
            true => format!(
                "{} dirty now; {} wrote {} to the database, and {} merged into later writes",
                if self.dirty() == 1 { "value is" } else { "values are" },
                count(s.flushes, "flush").replace("flushs", "flushes"),
                count(s.flushed, "value"),
                [count(merged, "write").as_str(), if merged == 1 { " was" } else { " were" }]
                    .concat()
            ),
            false => String::new(),
        };
        add("dirty", value, text, "", label);
    }

    /// A clause that says how long the stale entries can stay. Empty if there are none.
    fn remaining_staleness(&self) -> String {
        let entries = self.nodes.iter().flat_map(|node| node.entries.iter().flatten());
        match entries
            .filter(|entry| self.stale_since(entry).is_some())
            .map(|entry| entry.expires)
            .max()
        {
            None => String::new(),
            Some(None) => ", with no time to live".into(),
            Some(Some(last)) => {
                format!(", for up to {} more", rounded_time(last.saturating_sub(self.now) as f64))
            }
        }
    }

    /// The number of entries that are stale now, and the longest time for which any entry was
    /// stale, in µs.
    pub fn stale_entries(&self) -> (u64, Micros) {
        let entries = self.nodes.iter().flat_map(|node| node.entries.iter().flatten());
        let stale = entries.filter_map(|entry| self.stale_since(entry));
        stale.fold((0, self.stats().disagreed), |(n, longest), since| {
            (n + 1, longest.max(self.now.saturating_sub(since)))
        })
    }

    /// The latest request that the reader started, if it is a read and has been answered.
    fn last_answer(&self) -> Option<&Request> {
        self.request(self.own_request()?)
            .filter(|own| own.kind == OpKind::Read && own.ended.is_some())
    }
}
