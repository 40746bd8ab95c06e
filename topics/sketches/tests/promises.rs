//! What theory promises of each sketch, and that the truth beside it is true.

use super::runs;
use explainer::SettingsSchema;
use sim::random::stream;
use sketches::model::{
    CountMin, CountingBloom, DdSketch, Family, Frugal, HyperLogLog, Lossy, Shape, Stride, Summary,
    Update,
};
use sketches::settings::{Method, Settings};
use sketches::stream::Stream;
use sketches::truth::Truth;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

fn settings() -> Settings {
    Settings { items: 5_000, distinct: 800, ..Settings::new() }
}

fn items(seed: u64) -> Vec<String> {
    let stream = Stream::generated(&settings(), seed);
    (0..stream.length()).filter_map(|position| stream.item(position).map(String::from)).collect()
}

fn counts(items: &[String]) -> BTreeMap<&str, u32> {
    let mut counts = BTreeMap::new();
    items.iter().for_each(|item| *counts.entry(&**item).or_default() += 1);
    counts
}

#[test]
fn the_index_of_a_stream_agrees_with_plain_counting() {
    let items = items(1);
    for fed in [0, 1, 77, 5_000] {
        let mut truth = Truth::new(Rc::new(Stream::generated(&settings(), 1)));
        let part = &items[..fed];
        truth.fed = fed as u32;
        let expected = counts(part);
        assert_eq!((truth.distinct(), truth.items().count()), (expected.len(), expected.len()));
        assert!(truth.items().all(|(item, count)| expected[&*item] == count));
        let mut highest: Vec<_> = expected.values().copied().collect();
        highest.sort_by_key(|count| std::cmp::Reverse(*count));
        highest.truncate(7);
        assert_eq!(truth.highest_counts(7), highest);
        assert_eq!(truth.name_bytes(), expected.keys().map(|item| item.len() as u64).sum::<u64>());
        assert_eq!(
            truth.distinct_on(1),
            part.iter().skip(1).step_by(2).collect::<BTreeSet<_>>().len()
        );
        assert_eq!((truth.count("fig01"), truth.count("fig99999999999")), (0, 0));
    }
}

#[test]
fn lossy_counting_is_never_too_high_and_misses_at_most_one_per_window() {
    for (seed, window) in [(1, 2), (2, 37), (3, 500)] {
        let items = items(seed);
        let mut table = Lossy::new(window);
        items.iter().for_each(|item| table.add(item));
        for (item, count) in counts(&items) {
            assert!(
                (count.saturating_sub(5_000 / window)..=count).contains(&table.estimate(item)),
                "{item}"
            );
            assert!(table.entry(item).is_none_or(|entry| count <= entry.at_most()));
        }
        assert!(
            table.entries().len() as f64
                <= f64::from(window) * libm::log2(5_000.0 / f64::from(window))
        );
    }
}

#[test]
fn count_min_is_never_too_low_and_closer_with_conservative_updates() {
    let items = items(4);
    let mut plain = CountMin::new(60, 3, Family::Murmur3, Update::All);
    let mut careful = CountMin::new(60, 3, Family::Murmur3, Update::Conservative);
    for item in &items {
        plain.add(item.as_bytes());
        careful.add(item.as_bytes());
    }

    let counts = counts(&items);
    let mut beyond = 0.0;
    let mut gain = 0;
    for (item, count) in &counts {
        let [loose, close] = [&plain, &careful].map(|table| table.estimate(item.as_bytes()));
        assert!(*count <= close && close <= loose);
        if f64::from(loose - count) > plain.error_bound() {
            beyond += 1.0;
        }
        gain += loose - close;
    }
    assert!(gain > 0 && beyond / counts.len() as f64 <= 1.0 - plain.confidence());
}

#[test]
fn hyperloglog_has_its_standard_error() {
    for precision in [5, 8] {
        let errors = (0..150u32).map(|trial| {
            let mut sketch = HyperLogLog::new(precision);
            (0..4_000).for_each(|item| _ = sketch.add(format!("{trial}:{item}").as_bytes()));
            (sketch.count() as f64 / 4_000.0 - 1.0) / sketch.standard_error()
        });
        let spread = (errors.map(|error| error * error).sum::<f64>() / 150.0).sqrt();
        assert!((0.8..1.25).contains(&spread), "{spread}");
    }
    assert_eq!(HyperLogLog::new(4).count(), 0);
    assert_eq!([0.0082, 0.0081].map(HyperLogLog::precision_for), [14, 15]);
}

#[test]
fn frugal_streaming_settles_at_its_percentile() {
    for (percentile, stride) in
        [(50, Stride::One), (50, Stride::Growing), (90, Stride::One), (10, Stride::Growing)]
    {
        let mut frugal = Frugal::new(percentile, stride, stream(1, "coin"));
        let mut values = stream(2, "values");
        (0..30_000).for_each(|_| frugal.add(values.below(1_000).into()));
        assert!((frugal.estimate() - 10 * i64::from(percentile)).abs() < 50, "{frugal:?}");
    }
}

#[test]
fn a_merged_sketch_is_the_sketch_of_the_whole_stream() {
    for method in [Method::Bloom, Method::Counting, Method::CountMin, Method::HyperLogLog] {
        let empty = Settings { method, bits: 4_000, precision: 8, ..settings() }.empty_summary(0);
        let mut whole = empty.clone();
        let mut halves = [empty.clone(), empty];
        for (position, item) in items(5).iter().enumerate() {
            whole.add(item, 0);
            halves[position % 2].add(item, 0);
        }
        let cells = |summary: &Summary| {
            (0..summary.cell_count()).map(|place| summary.cell(place)).collect::<Vec<_>>()
        };
        assert_eq!(halves[0].merged(&halves[1]).as_ref().map(cells), Some(cells(&whole)));
    }
}

#[test]
fn a_full_counter_stays_full() {
    let mut filter = CountingBloom::new(Shape::new(64, 2));
    (0..20).for_each(|_| filter.insert(b"fig"));
    assert!((0..30).all(|_| filter.remove(b"fig")));
}

#[test]
fn each_check_has_a_run_that_breaks_it() {
    assert_eq!(runs::broken("sketches?start=200&do=0s:worst"), ["no-false-positive"]);
    assert_eq!(runs::broken("sketches?bits=32&start=200&do=0s:remove(fig)"), ["no-false-negative"]);
    assert_eq!(
        runs::broken("sketches?sketch=counting&bits=32&items=20&start=20&do=0s:remove(fig)"),
        [""; 0]
    );
    assert_eq!(runs::broken("sketches?sized=on&capacity=10"), ["within-bound"]);
    assert_eq!(
        runs::broken(
            "sketches?sketch=count-min&depth=1&width=100&distinct=200&items=2000&start=2000&do=0s:\
             worst"
        ),
        ["within-bound"]
    );
}

#[test]
fn conservative_update_raises_only_the_smallest_counters() {
    let mut table = CountMin::new(8, 3, Family::Murmur3, Update::Conservative);
    for item in items(6).iter().map(String::as_bytes) {
        let counters = |table: &CountMin| {
            table.places(item).map(|place| table.counter(place)).collect::<Vec<_>>()
        };
        let expected: Vec<_> =
            counters(&table).into_iter().map(|old| old.max(table.estimate(item) + 1)).collect();
        table.add(item);
        assert_eq!(counters(&table), expected);
    }
}

#[test]
fn the_frugal_step_grows_stops_at_the_value_and_starts_anew_after_a_turn() {
    let mut frugal = Frugal::new(50, Stride::Growing, stream(1, "coin"));
    let moves = [100, 100, 100, 13, 0, 100, 0].map(|value| {
        frugal.add(value);
        (frugal.estimate(), frugal.step().unwrap())
    });
    assert_eq!(moves, [(2, 2), (5, 3), (9, 4), (13, 4), (10, 1), (11, 0), (10, -1)]);
}

#[test]
fn a_list_in_a_link_replaces_the_stream() {
    let link = "sketches?sketch=count-min&list=a%20b%0Ac%0Aa%20b&start=3&do=0s:ask(a%20b)";
    assert_eq!(
        ["items", "distinct", "truth"].map(|key| runs::value_of(link, key)),
        [3.0, 2.0, 2.0]
    );
    assert_eq!(
        runs::value_of("sketches?sketch=frugal&list=a%0940%0Ab%0960%0Ac%0950", "truth"),
        50.0
    );
}

#[test]
fn ddsketch_is_within_its_error_of_every_percentile() {
    for percent in 1..=25 {
        let mut random = stream(percent.into(), "values");
        let mut values: Vec<_> =
            (0..300).map(|_| (random.below(1 << 16) >> random.below(16)) as u16).collect();
        let mut sketch = DdSketch::new(percent);
        values.iter().for_each(|value| sketch.add(*value));
        values.sort_unstable();
        for percentile in 1..=99 {
            let truth = f64::from(values[3 * percentile as usize - 1]);
            let error = (sketch.estimate(percentile) - truth).abs();
            assert!(
                error <= truth * f64::from(percent) / 100.0 + 1e-9,
                "p{percentile} at {percent}%"
            );
        }
    }
}

#[test]
fn the_exact_list_pays_for_each_different_item_once() {
    let run = "sketches?sketch=list&items=1&start=1&mix=turn";
    let memory = |actions: &str| runs::value_of(&format!("{run}{actions}&t=20"), "memory");
    assert_eq!(memory("&do=0s:add(abcde);3s:add(abcde)") - memory(""), 5.0);
}
