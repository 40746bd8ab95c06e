//! What the reader can set and do.

use crate::model::{
    Bloom, CountMin, CountingBloom, DdSketch, Family, Frugal, HyperLogLog, Lossy, Shape, Stride,
    Summary, TopList, Update,
};
use explainer::{Assignment, Kind, Measure, SettingRules};
use serde::{Deserialize, Serialize};

pub const MOST_ITEMS: u32 = 1_000_000;
/// How likely a count-min sketch that is sized for an error keeps it.
const CONFIDENCE: f64 = 0.99;

explainer::choice! {
    pub enum Method {
        Bloom = ("bloom", "Bloom filter"),
        Counting = ("counting", "Counting Bloom filter"),
        CountMin = ("count-min", "Count-min sketch"),
        HyperLogLog = ("hll", "HyperLogLog"),
        Lossy = ("lossy", "Lossy counting"),
        Frugal = ("frugal", "Frugal streaming"),
        DdSketch = ("ddsketch", "DDSketch"),
        List = ("list", "Exact list"),
    }
}

explainer::choice! {
    pub enum Mix {
        Zipf = ("zipf", "A few are popular (Zipf)"),
        Even = ("even", "All are equally likely"),
        InTurn = ("turn", "Each in turn"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// Bloom filters say whether an item has come. Count-min and lossy counting say how often,
        /// HyperLogLog how many distinct items, and DDSketch and frugal streaming how long they
        /// took.
        #[setting("sketch", "Sketch")]
        method: Method = Method::Bloom,
        /// How many items the stream has, with repeats.
        #[setting("items", "Items in the stream", Kind::log(1, MOST_ITEMS as i64))]
        items: u32 = 200,
        /// How many distinct items there are to choose from. Rare ones may never come.
        #[setting("distinct", "Possible items", Kind::log(1, MOST_ITEMS as i64))]
        distinct: u32 = 40,
        /// The size of the Bloom filter. The counting kind has a counter of four bits in place of
        /// each bit.
        #[setting("bits", "Bits", Kind::log(8, 1_000_000).measuring(Measure::Bits))]
        bits: u32 = 128,
        /// How many bits each item sets.
        #[setting("hashes", "Hash functions", Kind::linear(1, 16))]
        hashes: u32 = 3,
        /// How many counters a row has. Twice as many halve the error.
        #[setting("width", "Width: counters in a row", Kind::log(2, 30_000))]
        width: u32 = 12,
        /// Each row has its own hash function. More rows make a large error less likely.
        #[setting("depth", "Depth: rows", Kind::linear(1, 7))]
        depth: u32 = 3,
        /// How many bits of the hash choose the register: 4 bits give 16 registers. Redis uses 14.
        #[setting("precision", "Precision", Kind::linear(4, 16).with_unit("bits"))]
        precision: u32 = 4,
        /// After each window of this many items, rare items are dropped. A count may be too low by
        /// one for each window.
        #[setting("window", "Items in a window", Kind::log(2, 10_000))]
        window: u32 = 10,
        /// Which percentile of the response times is estimated. 50 is the median.
        #[setting("percentile", "Percentile", Kind::linear(1, 99))]
        percentile: u32 = 50,
        /// Whether the size of the sketch is computed from the error that you accept.
        #[setting("sized", "Size for a wanted error")]
        is_sized: bool = false,
        /// 100 means 1%: of false positives for a Bloom filter, of the stream’s length for
        /// count-min and lossy counting, and as the standard error of HyperLogLog.
        #[setting("error", "Wanted error: 1 in", Kind::log(2, 10_000))]
        error_one_in: u32 = 100,
        /// How many distinct items the Bloom filter is sized for.
        #[setting("capacity", "Planned items", Kind::log(1, 50_000))]
        capacity: u32 = 1_000,
        /// How the stream chooses among the possible items.
        #[setting("mix", "Popularity of the items")]
        mix: Mix = Mix::Zipf,
        /// How many items of the stream the sketch already has when the run begins.
        #[setting("start", "Items added before the start", Kind::linear(0, MOST_ITEMS as i64))]
        start: u32 = 0,
        /// Two servers take the items in turn. Each has a sketch of its own, and the two can be
        /// merged.
        #[setting("servers", "Servers", Kind::linear(1, 2))]
        servers: u32 = 1,
        /// How many of the most frequent items are listed beside the count-min sketch.
        #[setting("top", "Length of the top-k list", Kind::linear(1, 10))]
        top: u32 = 5,
        /// An item raises only the smallest of its counters. Estimates are closer, and still never
        /// too low.
        #[setting("conservative", "Conservative update")]
        is_conservative: bool = false,
        /// With a second number, the step, the estimate moves faster while it is far off
        /// (Frugal-2U). Without it, each move is by 1 ms (Frugal-1U).
        #[setting("step", "Growing step")]
        has_step: bool = true,
        /// By what share of the true time an estimate of DDSketch may be off. A smaller share takes
        /// more buckets.
        #[setting("tolerance", "Allowed error", Kind::linear(1, 25).with_unit("%"))]
        tolerance_percent: u32 = 10,
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::ErrorOneIn,
        Setting::Capacity,
        Setting::Mix,
        Setting::Start,
        Setting::Servers,
        Setting::Top,
        Setting::IsConservative,
        Setting::HasStep,
    ];

    fn versus() -> Vec<Assignment> {
        vec![
            Setting::Bits.to(512),
            Setting::Width.to(48),
            Setting::Precision.to(6),
            Setting::Window.to(40),
            Setting::HasStep.to(false),
            Setting::TolerancePercent.to(2),
        ]
    }

    fn matters(&self, setting: Setting) -> bool {
        let is = |method| self.method == method;
        match setting {
            Setting::Bits | Setting::Hashes => self.is_filter() && !self.is_sized,
            Setting::Width | Setting::Depth => is(Method::CountMin) && !self.is_sized,
            Setting::Precision => is(Method::HyperLogLog) && !self.is_sized,
            Setting::Window => is(Method::Lossy) && !self.is_sized,
            Setting::Percentile => self.is_timed(),
            Setting::HasStep => is(Method::Frugal),
            Setting::TolerancePercent => is(Method::DdSketch),
            Setting::Distinct | Setting::Mix => !self.is_timed(),
            Setting::IsSized => !self.is_timed() && !is(Method::List),
            Setting::ErrorOneIn => self.is_sized && self.matters(Setting::IsSized),
            Setting::Capacity => self.is_sized && self.is_filter(),
            Setting::Servers => self.can_merge(),
            Setting::Top | Setting::IsConservative => is(Method::CountMin),
            _ => true,
        }
    }

    fn has_use_for(&self, name: &str) -> bool {
        match name {
            "remove" => self.is_filter(),
            "top" => self.method == Method::CountMin,
            _ => true,
        }
    }

    fn caveats(&self) -> Vec<(Setting, String)> {
        let is_too_fine =
            |error| HyperLogLog::precision_for(error) > *HyperLogLog::PRECISIONS.end();
        let is_short =
            self.method == Method::HyperLogLog && self.wanted_error().is_some_and(is_too_fine);
        let warning =
            "HyperLogLog has at most 65,536 registers here, with a standard error of 0.41%.";
        if is_short { vec![(Setting::ErrorOneIn, warning.into())] } else { Vec::new() }
    }
}

impl Settings {
    pub fn is_filter(&self) -> bool {
        matches!(self.method, Method::Bloom | Method::Counting)
    }

    /// Whether the sketch takes response times, and not items.
    pub fn is_timed(&self) -> bool {
        matches!(self.method, Method::Frugal | Method::DdSketch)
    }

    fn can_merge(&self) -> bool {
        self.is_filter() || matches!(self.method, Method::CountMin | Method::HyperLogLog)
    }

    pub fn has_two_servers(&self) -> bool {
        self.servers == 2 && self.can_merge()
    }

    pub fn wanted_error(&self) -> Option<f64> {
        self.is_sized.then(|| 1.0 / f64::from(self.error_one_in))
    }

    pub fn empty_summary(&self, seed: u64) -> Summary {
        let error = self.wanted_error();
        let by_hand = Shape::new(self.bits, self.hashes);
        let shape = error.map_or(by_hand, |error| Shape::for_rate(self.capacity.into(), error));
        match self.method {
            Method::Bloom => Summary::Bloom(Bloom::new(shape)),
            Method::Counting => Summary::Counting(CountingBloom::new(shape)),
            Method::CountMin => {
                let (width, depth) = error.map_or((self.width, self.depth), |error| {
                    CountMin::size_for(error, CONFIDENCE)
                });
                let update = if self.is_conservative { Update::Conservative } else { Update::All };
                Summary::CountMin(
                    CountMin::new(width, depth, Family::Murmur3, update),
                    TopList::new(self.top),
                )
            }
            Method::HyperLogLog => Summary::HyperLogLog(HyperLogLog::new(
                error.map_or(self.precision, HyperLogLog::precision_for),
            )),
            Method::Lossy => Summary::Lossy(Lossy::new(if self.is_sized {
                self.error_one_in
            } else {
                self.window
            })),
            Method::DdSketch => Summary::DdSketch(DdSketch::new(self.tolerance_percent)),
            Method::List => Summary::List,
            Method::Frugal => {
                let stride = if self.has_step { Stride::Growing } else { Stride::One };
                Summary::Frugal(Frugal::new(
                    self.percentile,
                    stride,
                    sim::random::stream(seed, "coin"),
                ))
            }
        }
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// Adds an item. For a sketch of percentiles, it is a response time in ms.
    Add(String),
    Ask(String),
    /// Asks for the item about which the sketch is most wrong.
    Worst,
    /// Removes an item from a Bloom filter.
    Remove(String),
    /// Merges the sketches of two servers.
    Merge,
    /// Estimates from two HyperLogLogs how many items both servers have seen.
    Intersect,
    /// Makes the rest of the stream's response times three times as long, or as they were again.
    Slow,
}

impl explainer::LinkAction for Action {}
