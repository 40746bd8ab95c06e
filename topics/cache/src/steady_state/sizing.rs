//! How large an LRU cache must be for the wanted hit ratio, and for some others.

use super::cache::SteadyCache;
use super::renewal::Reads;
use super::report::{Report, Row};
use crate::settings::Setting;
use crate::wording::{rough_bytes, rough_number, rough_time, share, time_readout};
use explainer::words::{abbreviated, bytes, bytes_and_unit, count};
use explainer::{Percent, Readout};
use sim::SECOND;

/// The wanted hit ratio is compared with these percentages.
const COMPARED_PERCENTAGES: [u64; 5] = [50, 80, 90, 95, 99];
const HEADINGS: [[&str; 2]; 4] = [
    ["memory", "memory"],
    ["entries", "entries"],
    ["top keys (the minimum)", "top keys"],
    ["misses a second", "misses/s"],
];

pub struct Sizing {
    /// With the user's own limit, if there is one.
    cache: SteadyCache,
    wanted: Size,
    /// The lowest hit ratio first. The wanted one is among them.
    sizes: Vec<Size>,
}

/// The smallest cache that reaches a hit ratio, or else one with room for all keys.
#[derive(Clone, Copy)]
struct Size {
    hit_ratio: Percent,
    /// In seconds. Infinite if no size reaches the hit ratio.
    eviction_age: f64,
    reads: Reads,
}

impl Size {
    fn of(cache: &SteadyCache, hit_ratio: Percent) -> Size {
        let is_enough = |reads: Reads| reads.hit_share() >= hit_ratio.fraction();
        let eviction_age = cache.traffic.eviction_age_for(&cache.conditions, &is_enough);
        let reads = cache.traffic.evicting_at(&cache.conditions, eviction_age);
        Size { hit_ratio, eviction_age, reads }
    }

    /// `None` if no size reaches the hit ratio.
    fn entries(&self) -> Option<f64> {
        self.eviction_age.is_finite().then(|| self.reads.entries.ceil())
    }
}

impl Sizing {
    pub(super) fn of(cache: SteadyCache) -> Sizing {
        let wanted = Size::of(&cache, cache.settings().wanted_hit_ratio);
        let mut sizes = Vec::new();
        for hit_ratio in COMPARED_PERCENTAGES.map(Percent) {
            if hit_ratio != wanted.hit_ratio {
                sizes.push(Size::of(&cache, hit_ratio));
            }
        }
        sizes.insert(sizes.partition_point(|size| size.hit_ratio < wanted.hit_ratio), wanted);
        Sizing { cache, wanted, sizes }
    }

    fn bytes_of(&self, entries: f64) -> f64 {
        entries * self.cache.settings().entry_bytes as f64
    }

    /// No cache with fewer entries reaches this size's hit ratio, whatever it evicts.
    fn top_keys(&self, size: &Size) -> f64 {
        self.cache.traffic.top_keys_with(size.hit_ratio.fraction()).ceil()
    }

    pub fn report(&self) -> Report {
        let workload = self.cache.workload_in_words();
        let warning = self.cache.warning_at(self.wanted.eviction_age, self.wanted.entries());
        Report {
            answer: self.answer(),
            assumptions: format!(
                "Che’s approximation for {workload}, and popularity that never changes. An \
                 entry’s size includes its key and overhead.{warning}"
            ),
            remark: self.check_by_hand(),
            headings: &HEADINGS,
            rows: self.sizes.iter().map(|size| self.row(size)).collect(),
        }
    }

    fn answer(&self) -> String {
        let settings = self.cache.settings();
        let percentage = self.wanted.hit_ratio.0;
        let mut answer = match self.wanted.entries() {
            None => format!(
                "No size gives {percentage}% hits. Writes and expiry leave at most {}.",
                share(self.wanted.reads.hit_share())
            ),
            Some(entries) => {
                let memory = self.bytes_of(entries);
                let on_each_node = match settings.nodes {
                    1 => String::new(),
                    nodes => {
                        let each = rough_bytes(memory / f64::from(nodes));
                        format!(", or {each} on each of {}", count(nodes, "node"))
                    }
                };
                format!(
                    "For {percentage}% hits, an LRU cache needs {}{on_each_node}: {} of the {} \
                     keys, at {} each.",
                    rough_bytes(memory),
                    abbreviated(entries),
                    abbreviated(settings.keys),
                    bytes(settings.entry_bytes),
                )
            }
        };
        if let Some(capacity) = settings.steady_capacity() {
            let memory = rough_bytes(self.bytes_of(capacity as f64));
            answer += &format!(" Your {memory} give {}.", share(self.cache.reads.hit_share()));
        }
        answer
    }

    fn check_by_hand(&self) -> String {
        let top_keys = self.top_keys(&self.wanted);
        let mut text = format!(
            "To check by hand: the top {} keys get {}% of the reads, so no eviction policy can do \
             with less than {}.",
            abbreviated(top_keys),
            self.wanted.hit_ratio.0,
            rough_bytes(self.bytes_of(top_keys)),
        );
        if self.wanted.entries().is_some() {
            let age = rough_time(self.wanted.eviction_age * SECOND as f64);
            text += &format!(" LRU holds rare keys too, until they are unused for {age}.");
        }
        text
    }

    fn row(&self, size: &Size) -> Row {
        let top_keys = abbreviated(self.top_keys(size));
        let cells = match size.entries() {
            Some(entries) => {
                let memory = rough_bytes(self.bytes_of(entries));
                let misses = self.cache.reads.all * (1.0 - size.hit_ratio.fraction());
                vec![memory, abbreviated(entries), top_keys, rough_number(misses)]
            }
            None => vec!["no size".into(), "–".into(), top_keys, "–".into()],
        };
        Row {
            name: format!("{}% hits", size.hit_ratio.0),
            bar: size.entries().unwrap_or(0.0) / f64::from(self.cache.settings().keys),
            is_harmful: false,
            cells,
            is_chosen: size.hit_ratio == self.wanted.hit_ratio,
            choice: Some(Setting::WantedHitRatio.to(size.hit_ratio)),
        }
    }

    pub fn readouts(&self) -> Vec<Readout> {
        let entries = self.wanted.entries();
        let memory = entries.map(|entries| self.bytes_of(entries));
        let (text, unit) =
            memory.map_or(("–".into(), ""), |memory| bytes_and_unit(memory as u64));
        let label = format!("of memory give {}% hits under LRU", self.wanted.hit_ratio.0);
        let top_keys = Some(self.top_keys(&self.wanted));
        let eviction_age = Some(self.wanted.eviction_age * SECOND as f64);

        let mut readouts = vec![
            Readout { key: "needed-memory", value: memory, text, unit, label },
            Readout::number("needed-entries", entries, 0, "", "entries fill that memory"),
            Readout::number("top-keys", top_keys, 0, "", "keys get that share of the reads"),
            time_readout("eviction-age", eviction_age, "without a use, and an entry is evicted"),
        ];
        if self.cache.settings().steady_capacity().is_some() {
            let label = "of the reads are hits with your own limit".into();
            readouts.push(Readout { label, ..self.cache.hit_ratio_readout() });
        }
        readouts
    }
}
