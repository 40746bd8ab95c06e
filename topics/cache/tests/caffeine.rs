//! Compares the model with what `recorder/record.py` has recorded from the Java library Caffeine:
//! the hit ratio of W-TinyLFU on generated workloads, and the number of loads with single flight.
//! `runs::agrees` registers a passed comparison for the documentation.

use super::runs;
use cache::model::{Cache, Key, Policy};
use cache::settings::{Loads, Setting, Settings};
use explainer::SettingRules;
use serde_json::Value;
use std::ops::RangeBounds;
use testkit::Json;

/// Mean hit ratios may differ by this much, and by `STANDARD_ERRORS` of their difference, since
/// both caches randomise.
const TOLERANCE: f64 = 0.01;
const STANDARD_ERRORS: f64 = 3.0;
const LARGEST_ADAPTIVE_CAPACITY: u64 = 4_096;

/// The same generator, and below it the same workloads, as in `recorder/workloads.py`. A checksum
/// confirms that.
struct Generator(u64);

impl Generator {
    fn below(&mut self, limit: u64) -> u64 {
        self.0 =
            self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        ((self.0 >> 32) * limit) >> 32
    }
}

/// The size of each key's value: 1 if the capacity counts entries, or else 32 bytes to 8 KiB.
fn sizes(workload: &Value) -> Vec<u32> {
    const SMALLEST_BYTES: u64 = 32;
    const SIZE_DOUBLINGS: u64 = 8;
    let keys = workload.usize("keys");
    if workload.text("unit") == "entries" {
        return vec![1; keys];
    }
    let mut chance = Generator(workload.u64("seed") + 1);
    let lowest: Vec<_> =
        (0..keys).map(|_| SMALLEST_BYTES << chance.below(SIZE_DOUBLINGS)).collect();
    lowest.into_iter().map(|size| (size + chance.below(size)) as u32).collect()
}

/// The sequence of keys that a workload requests.
fn requests(workload: &Value) -> Vec<Key> {
    const HOT_SPOT_PARTS: u64 = 5;
    const TOP_KEY_WEIGHT: f64 = 1e7;
    let pattern = workload.text("pattern");
    let keys = workload.u64("keys");
    let length = workload.u64("length");
    let hot_keys = keys / HOT_SPOT_PARTS;
    let mut chance = Generator(workload.u64("seed"));

    // The running totals of the keys' weights under Zipf's law.
    let mut total = 0;
    let bounds: Vec<_> = (1..=keys)
        .map(|rank| {
            total += (TOP_KEY_WEIGHT / libm::pow(rank as f64, workload.f64("skew")) + 0.25) as u64;
            total
        })
        .collect();

    let mut key = |index: u64| match pattern {
        "uniform" => chance.below(keys),
        "loop" => index,
        "scan" if index % 2 == 1 => index / 2,
        // A fifth of the keys gets four fifths of the requests, and moves on five times.
        "hotspot" => {
            let first = index * HOT_SPOT_PARTS / length * hot_keys;
            if chance.below(HOT_SPOT_PARTS) == 0 {
                return first + hot_keys + chance.below(keys - hot_keys);
            }
            first + chance.below(hot_keys)
        }
        _ => {
            let drawn = chance.below(total);
            bounds.partition_point(|bound| *bound <= drawn) as u64
        }
    };
    (0..length).map(|index| (key(index) % keys) as Key).collect()
}

fn count_hits(mut cache: Cache, sizes: &[u32], requests: &[Key]) -> u32 {
    let mut hits = 0;
    let mut evicted = Vec::new();
    for key in requests {
        if cache.hit(*key) {
            hits += 1;
        } else {
            cache.insert(*key, sizes[*key as usize], &mut evicted);
        }
    }
    hits
}

/// The hit ratio over several runs.
struct HitRatio {
    mean: f64,
    standard_error: f64,
}

impl HitRatio {
    fn of(hits: &[u32], requests: usize) -> HitRatio {
        let ratios = hits.iter().map(|hits| f64::from(*hits) / requests as f64);
        let runs = hits.len() as f64;
        let mean = ratios.clone().sum::<f64>() / runs;
        let variance =
            ratios.map(|ratio| (ratio - mean) * (ratio - mean)).sum::<f64>() / (runs - 1.0);
        HitRatio { mean, standard_error: (variance / runs).sqrt() }
    }
}

/// Describes the difference between our hit ratio and Caffeine's, if it is beyond the tolerance.
fn difference(workload: &Value, tolerance: f64) -> Option<String> {
    let sizes = sizes(workload);
    let requests = requests(workload);
    let checksum: u64 =
        requests.iter().map(|key| u64::from(*key) * u64::from(sizes[*key as usize])).sum();
    assert_eq!(checksum, workload.u64("checksum"), "Caffeine got other requests: {workload}");

    let real_hits = workload.list_of::<u32>("hits");
    let caches = (0..real_hits.len() as u64)
        .map(|seed| Cache::new(Policy::TinyLfu, workload.u64("capacity"), seed));
    let our_hits: Vec<_> = caches.map(|cache| count_hits(cache, &sizes, &requests)).collect();

    let ours = HitRatio::of(&our_hits, requests.len());
    let real = HitRatio::of(&real_hits, requests.len());
    let noise = STANDARD_ERRORS * libm::hypot(ours.standard_error, real.standard_error);
    if (ours.mean - real.mean).abs() <= tolerance + noise {
        return None;
    }
    Some(format!("ours {:.3}, Caffeine {:.3}: {workload}\n", ours.mean, real.mean))
}

/// Compares the workloads with these capacities, and returns their number.
fn assert_close(capacities: impl RangeBounds<u64>, tolerance: f64) -> usize {
    let mut workloads = runs::vectors("caffeine_hits");
    workloads.retain(|workload| capacities.contains(&workload.u64("capacity")));
    let differences: Vec<_> =
        workloads.iter().filter_map(|workload| difference(workload, tolerance)).collect();
    assert!(
        differences.is_empty(),
        "{} of {} differ:\n{}",
        differences.len(),
        workloads.len(),
        differences.concat()
    );
    workloads.len()
}

#[test]
fn hit_ratios_are_as_recorded() {
    runs::agrees(
        "workloads with a capacity of up to 4,096: Caffeine 3.3.1, on the mean hit ratio of \
         W-TinyLFU over ten runs, within one percentage point and three standard errors; single \
         hits and evictions are left out",
        assert_close(..=LARGEST_ADAPTIVE_CAPACITY, TOLERANCE),
    );
}

/// Larger caches are known to differ from Caffeine, as `META.simplified` says, so this is not
/// registered as an agreement. It only limits the difference.
#[test]
fn larger_caches_differ_from_the_recorded_ones_within_a_limit() {
    const LIMIT: f64 = 0.1;
    assert!(assert_close(LARGEST_ADAPTIVE_CAPACITY + 1.., LIMIT) > 0);
}

#[test]
fn refresh_after_write_brings_single_flight() {
    let names = Settings::real_names();
    let name = names.iter().find(|name| name.name == "refreshAfterWrite").unwrap();
    assert!(name.needs.contains(&Setting::Loads.to(Loads::SingleFlight)));
}

#[test]
fn single_flight_loads_as_often_as_recorded() {
    let scripts = runs::vectors("caffeine_loads");
    for script in &scripts {
        let bursts = script
            .list("bursts")
            .iter()
            .map(|burst| format!("{}ms:burst({},1)", burst.u32(0), burst.u32(1)));
        let link = format!(
            "cache?read=ahead&flight=single&rule=tinylfu&rate=0&warm=0&ttl={}&ahead={}&do={}&t=300",
            script.u32("ttl"),
            script.u32("ahead"),
            bursts.collect::<Vec<_>>().join(";")
        );
        assert_eq!(runs::value_of(&link, "db-reads"), script.f64("loads"), "{link}");
    }
    runs::agrees(
        "series of bursts: a LoadingCache of Caffeine 3.3.1, on the number of loads with \
         refresh-ahead and single flight; writes and failed loads are left out",
        scripts.len(),
    );
}
