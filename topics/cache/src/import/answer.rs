//! Analyses an imported request trace: key popularity, working set, miss-ratio curves for every
//! eviction policy, and the cache sizes needed for target hit ratios.
//!
//! The work is done in small steps, so that the page stays responsive: first the reads of each key
//! are counted, and then the trace is replayed at several cache sizes. A `line` is the index of one
//! policy's curve, and `OPTIMAL` is the index for Bélády's optimum.

use super::trace::Trace;
use crate::model::curves::{Curves, LINES, OPTIMAL, line_name};
use crate::model::popularity::{Popularity, Zipf};
use crate::model::trace::{Op, decoded};
use crate::model::{Key, Policy};
use crate::picture::analysis;
use crate::readouts::miss_ratios::SLICE;
use draw::chart::figure;
use draw::scene::Scene;
use explainer::own_data::{Finding, judge};
use explainer::words::{self, percent_number};
use explainer::{ImportAnalysis, grouped};
use sim::decimal::fixed;

/// The target hit ratios for which the required cache size is reported.
pub const WANTED: [f64; 5] = [0.5, 0.8, 0.9, 0.95, 0.99];
/// How many of the most popular keys the report lists by name.
const NAMED_KEYS: usize = 3;
const SEED: u64 = 7;
/// With fewer keys than this, Zipf's law is not fitted, because the result would mean nothing.
const MIN_ZIPF_KEYS: u64 = 10;
/// The minimum number of requests for fitting Zipf's law.
const MIN_ZIPF_REQUESTS: u64 = 50;
/// The minimum number of keys for reporting the share of requests that go to the top 10% of keys.
const MIN_KEYS_FOR_TENTH: u64 = 20;

pub struct Answer {
    pub trace: Trace,
    /// The number of reads of each key so far.
    counts: Vec<u32>,
    /// How many requests of the trace have been counted so far.
    counted: usize,
    pub popularity: Popularity,
    pub zipf: Option<Zipf>,
    /// The most popular keys, each with its number of requests.
    pub top: Vec<(Key, u32)>,
    pub curves: Curves,
    done: bool,
}

impl Answer {
    pub fn new(trace: Trace) -> Answer {
        let curves =
            Curves::replayed(trace.requests.clone(), u64::from(trace.keys), trace.reads, SEED);
        Answer {
            counts: vec![0; trace.keys as usize],
            counted: 0,
            popularity: Popularity::default(),
            zipf: None,
            top: Vec::new(),
            curves,
            trace,
            done: false,
        }
    }

    /// Counts the reads per key in the next chunk of the trace. After the last chunk, computes the
    /// popularity statistics.
    fn count(&mut self) {
        let to = (self.counted + 5 * SLICE).min(self.trace.requests.len());
        for request in &self.trace.requests[self.counted..to] {
            let (op, key) = decoded(*request);
            self.counts[key as usize] += u32::from(op == Op::Read);
        }
        self.counted = to;
        if to < self.trace.requests.len() {
            return;
        }

        let counts = std::mem::take(&mut self.counts);
        self.popularity = Popularity::of(&counts);
        let enough =
            self.popularity.keys >= MIN_ZIPF_KEYS && self.popularity.requests >= MIN_ZIPF_REQUESTS;
        self.zipf = if enough { self.popularity.zipf() } else { None };

        for (key, &count) in counts.iter().enumerate().filter(|(_, count)| **count > 0) {
            let beats_last = self.top.last().is_some_and(|(_, last)| *last < count);
            if self.top.len() < NAMED_KEYS || beats_last {
                let at = self.top.partition_point(|(_, other)| *other >= count);
                self.top.insert(at, (key as Key, count));
                self.top.truncate(NAMED_KEYS);
            }
        }
    }

    /// The number of entries that a policy needs for a hit ratio, interpolated on a logarithmic
    /// scale between two computed sizes. `None`: no size is enough.
    pub fn entries_for_hit_ratio(&self, line: usize, hits: f64) -> Option<f64> {
        let sizes = self.curves.sizes();
        let missed = |i: usize| self.curves.ratio(line, i);
        let at = (0..sizes.len())
            .find(|i| missed(*i).is_some_and(|missed| missed <= 1.0 - hits + 1e-12))?;
        let size = sizes[at] as f64;
        let Some(before) = at.checked_sub(1) else { return Some(size) };
        let high = missed(before)?;
        let low = missed(at)?;

        let share = (high - (1.0 - hits)) / (high - low);
        let smaller_size = sizes[before] as f64;
        Some(
            libm::ceil(libm::exp(libm::log(smaller_size) + libm::log(size / smaller_size) * share))
                .min(size),
        )
    }

    /// The hit ratio of a policy at a number of entries, interpolated on a logarithmic scale
    /// between two computed sizes.
    fn hits_at(&self, line: usize, entries: f64) -> f64 {
        let sizes = self.curves.sizes();
        let at = sizes
            .partition_point(|size| (*size as f64) < entries)
            .min(sizes.len().saturating_sub(1));
        let hits = |i: usize| 1.0 - self.curves.ratio(line, i).unwrap_or(1.0);
        let size = |i: usize| sizes.get(i).map_or(1.0, |size| *size as f64);
        let Some(before) = at.checked_sub(1) else { return hits(at) };
        let share = libm::log(entries / size(before)) / libm::log(size(at) / size(before));
        hits(before) + (hits(at) - hits(before)) * share.clamp(0.0, 1.0)
    }

    /// The line of the policy that reaches the hit ratio `hits` with the smallest cache, and that
    /// cache's size in entries.
    pub fn best(&self, hits: f64) -> Option<(usize, f64)> {
        let needs =
            (0..OPTIMAL).filter_map(|line| Some((line, self.entries_for_hit_ratio(line, hits)?)));
        needs.min_by(|a, b| a.1.total_cmp(&b.1))
    }

    /// The hit ratio of an unbounded cache, which still misses on new and deleted keys. Available
    /// once the miss-ratio curves are computed.
    pub fn max_hit_ratio(&self) -> f64 {
        1.0 - f64::from(self.curves.compulsory()) / self.popularity.requests.max(1) as f64
    }

    /// A clause that explains the trace's compulsory misses, which no cache can avoid.
    pub fn compulsory(&self) -> String {
        let share = percent_number(1.0 - self.max_hit_ratio());
        if self.has_writes() {
            format!("for {share}% of the reads, the key is new or was deleted")
        } else {
            format!("{share}% of the requests are the first for their key")
        }
    }

    /// Whether the trace also has writes or deletions.
    pub fn has_writes(&self) -> bool {
        self.trace.reads < self.trace.requests.len() as u64
    }

    /// The cache size at which LRU is farthest from the optimum.
    pub fn size_with_widest_gap(&self) -> f64 {
        let lru = lru();
        let gap = |i: usize| Some(self.curves.ratio(lru, i)? - self.curves.ratio(OPTIMAL, i)?);
        let sizes = self.curves.sizes();
        let gap_or_zero = |i: &usize| gap(*i).unwrap_or(0.0);
        let at =
            (0..sizes.len()).max_by(|a, b| gap_or_zero(a).total_cmp(&gap_or_zero(b))).unwrap_or(0);
        sizes.get(at).map_or(1.0, |size| *size as f64)
    }

    /// A sentence about how well Zipf's law fits. Empty if the trace is too short for that.
    pub fn zipf_sentence(&self) -> String {
        let Some(zipf) = self.zipf else {
            return String::new();
        };
        let how = match zipf.off {
            off if off < 0.02 => "a close fit",
            off if off < 0.05 => "a fair fit",
            off if off < 0.1 => "a rough fit",
            _ => "a poor fit",
        };
        format!(
            " Zipf’s law with exponent {} is {how}: for any number of the most popular keys, it \
             predicts their share of the requests to within {} percentage points.",
            fixed(zipf.exponent, 2),
            fixed(zipf.off * 100.0, 1)
        )
    }

    /// A key's name in quotation marks.
    fn name(&self, key: Key) -> String {
        self.trace
            .name(key)
            .map_or_else(|| "a key whose name was not kept".into(), |name| format!("“{name}”"))
    }

    /// Names the most popular keys, and says how many requests the most popular tenth of the keys
    /// gets.
    pub fn popular(&self) -> String {
        let all = self.popularity.requests.max(1) as f64;
        let share = |count: u32| percent_number(f64::from(count) / all);
        let named: Vec<String> = self
            .top
            .iter()
            .map(|(key, count)| format!("{} {}%", self.name(*key), share(*count)))
            .collect();
        let keys = self.popularity.keys;
        if let [(key, _)] = self.top[..] {
            return format!("All reads are for one key, {}", self.name(key));
        }
        let spread = if keys < MIN_KEYS_FOR_TENTH {
            format!("Of {keys} keys,")
        } else {
            let share = percent_number(self.popularity.share(keys.div_ceil(10)));
            format!("A tenth of the keys get {share}% of the requests;")
        };
        // The last group has the keys with the fewest requests.
        let keys_read_once = match self.popularity.groups.last() {
            Some(&(1, keys)) => keys,
            _ => 0,
        };
        let once = match keys_read_once {
            0 => "none is".into(),
            1 => "one is".into(),
            n if u64::from(n) == keys => "each is".into(),
            n => words::number(n) + " are",
        };
        format!("Most requested: {}. {spread} {once} requested only once", named.join(", "))
    }
}

/// The index of LRU among the miss-ratio curves.
pub fn lru() -> usize {
    Policy::ALL.iter().position(|rule| *rule == Policy::Lru).unwrap_or(0)
}

/// Formats an entry count, rounded.
pub fn entries(n: f64) -> String {
    grouped(libm::round(n) as i64)
}

impl ImportAnalysis for Answer {
    fn step(&mut self) -> bool {
        if self.counted < self.trace.requests.len() {
            self.count();
            return true;
        }
        self.done = !self.curves.step(SLICE);
        !self.done
    }

    fn progress(&self) -> f64 {
        let counted = self.counted as f64 / self.trace.requests.len().max(1) as f64;
        0.01 * counted + 0.99 * self.curves.progress()
    }

    fn findings(&self) -> Vec<Finding> {
        if self.done {
            judge(self, &[late_hit_ratio, needed_size, popular_keys, working_set])
        } else {
            Vec::new()
        }
    }

    fn scene(&self, width: f32) -> Scene {
        analysis::scene(self, width)
    }
}

/// The hit ratio of a trace that was too long to replay while it was being read.
fn late_hit_ratio(answer: &Answer) -> Option<Finding> {
    let trace = &answer.trace;
    if trace.is_quickly_replayed() {
        return None;
    }
    Some(trace.headline(answer.hits_at(lru(), trace.headline_size() as f64)))
}

fn needed_size(answer: &Answer) -> Option<Finding> {
    // `Err` is the sentence for a hit ratio that cannot be reached.
    let sentence = |hits: f64| {
        let share = words::percent(hits);
        let Some(((best, least), of_lru)) =
            answer.best(hits).zip(answer.entries_for_hit_ratio(lru(), hits))
        else {
            return Err(format!("{share} hits are out of reach: {}.", answer.compulsory()));
        };
        let better = if least < of_lru {
            format!(", and {} {}", line_name(best), entries(least))
        } else {
            String::new()
        };
        Ok(format!("For {share} hits, LRU needs {}{better}.", words::entries(of_lru as u64)))
    };
    Some(match (sentence(0.8), sentence(0.95)) {
        (Ok(head), Ok(reason) | Err(reason)) => Finding::note(head).because(reason),
        (Err(head), _) => {
            Finding::note(head).because("The replay starts empty, so a longer trace may do better.")
        }
    })
}

fn popular_keys(answer: &Answer) -> Option<Finding> {
    let (key, reads) = *answer.top.first()?;
    let head = if reads > 1 {
        format!("The hottest key is read {}.", words::count(reads, "time"))
    } else {
        "No key is read twice.".into()
    };
    let cells = answer.trace.spans.iter().filter(|(other, _)| *other == key).map(|(_, at)| *at);
    Some(Finding::note(head).because(answer.popular() + ".").on(cells))
}

fn working_set(answer: &Answer) -> Option<Finding> {
    let sets = answer.curves.working().means();
    let (window, mean) =
        sets.iter().rev().find(|(window, _)| window * 2 <= answer.popularity.requests)?;
    let head = format!(
        "{} requests in a row are for {} different keys on average.",
        grouped(*window as i64),
        figure(*mean)
    );
    Some(Finding::limit(head + &answer.zipf_sentence()))
}

// The optimum is the last line, so `0..OPTIMAL` are the real policies.
const _: () = assert!(LINES == OPTIMAL + 1);
