//! `swim-recorder SEED COUNT` prints random scenarios, and the distributions that the crate `foca`
//! gives in them.

mod cluster;
mod trials;

use cluster::{Cluster, Fault, Settings};
use rand::rngs::SmallRng;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use serde_json::{Value, json};
use std::num::NonZeroU8;
use trials::{Sample, Samples};

const RUNS: usize = 1_000;
/// A tolerance holds for the mean of this many runs of the model.
const MODEL_RUNS: f64 = 200.0;
const STANDARD_ERRORS: f64 = 4.0;
/// A value that is seen in a smaller share of the runs gets no tolerance, and is not compared.
const LEAST_SHARE: f64 = 0.15;
/// Stands in for a smaller standard deviation, which may only mean that a rare event was not seen.
const LEAST_DEVIATION: f64 = 0.1;

fn rounded(value: f64) -> f64 {
    (value * 1_000.0).round() / 1_000.0
}

fn summary(samples: &[Sample]) -> Value {
    let number = |sample: &Sample| match *sample {
        Sample::Number(number) => number,
        Sample::Happened(happened) => Some(happened.into()),
    };
    let values: Vec<f64> = samples.iter().filter_map(number).collect();
    let count = values.len() as f64;
    let seen = count / RUNS as f64;
    if seen < LEAST_SHARE {
        return json!({ "never": rounded(1.0 - seen) });
    }
    let mean = values.iter().sum::<f64>() / count;
    let deviation = (values.iter().map(|value| (value - mean).powi(2)).sum::<f64>() / count).sqrt();
    let error = deviation.max(LEAST_DEVIATION) * (1.0 / (MODEL_RUNS * seen) + 1.0 / count).sqrt();
    let tolerance = rounded(STANDARD_ERRORS * error + 0.02);
    match samples[0] {
        Sample::Happened(_) => json!({ "share": rounded(mean), "tolerance": tolerance }),
        Sample::Number(_) => {
            json!({ "mean": rounded(mean), "sd": rounded(deviation), "tolerance": tolerance, "never": rounded(1.0 - seen) })
        }
    }
}

fn record(
    event: Value,
    settings: Settings,
    random: &mut SmallRng,
    trial: impl Fn(Cluster) -> Samples,
) -> Value {
    let runs: Vec<Samples> =
        (0..RUNS).map(|_| trial(Cluster::new(settings, random.random()))).collect();
    let mut vector = json!({
        "event": event,
        "members": settings.members,
        "suspicion_periods": settings.suspicion_periods,
        "indirect_probes": settings.indirect_probes,
        "times_each_news_is_sent": settings.sends,
        "new_identity_after_down": settings.rejoins,
        "runs": RUNS,
    });
    for (place, (key, _)) in runs[0].iter().enumerate() {
        vector[key] = summary(&runs.iter().map(|run| run[place].1).collect::<Vec<_>>());
    }
    vector
}

/// Makes and records the scenario with this number. The kinds of event take turns.
fn scenario(nth: u64, random: &mut SmallRng) -> Value {
    let settings = Settings {
        members: random.random_range(5..=16),
        suspicion_periods: *[0, 1, 1, 2, 3, 5, 8].choose(random).expect("a choice"),
        indirect_probes: random.random_range(0..=5),
        sends: NonZeroU8::new(random.random_range(2..=8)).expect("more than 0"),
        rejoins: false,
    };
    match nth % 5 {
        0 => record(json!("crash"), settings, random, trials::crash),
        1 => record(json!("join"), settings, random, trials::join),
        2 => {
            let share = f64::from(random.random_range(2..=10) * 5) / 100.0;
            let trial = |cluster| trials::bad_member(cluster, Fault::Lossy(share));
            record(json!({ "lossy_member": share }), settings, random, trial)
        }
        3 => {
            let periods = f64::from(random.random_range(2..=7)) / 4.0;
            let trial = |cluster| trials::bad_member(cluster, Fault::Slow(periods));
            record(json!({ "slow_member": periods }), settings, random, trial)
        }
        _ => {
            let side = random.random_range(1..=settings.members / 2);
            let periods = random.random_range(1..=20);
            let settings = Settings { rejoins: random.random(), ..settings };
            let trial = |cluster| trials::cut(cluster, side, periods);
            record(json!({ "cut_off": side, "for_periods": periods }), settings, random, trial)
        }
    }
}

fn main() {
    let numbers: Vec<u64> =
        std::env::args().skip(1).map(|word| word.parse().expect("a number")).collect();
    let [seed, count] = numbers[..] else { panic!("usage: swim-recorder SEED COUNT") };
    let mut random = SmallRng::seed_from_u64(seed);
    let vectors: Vec<String> =
        (0..count).map(|nth| scenario(nth, &mut random).to_string()).collect();
    let what = "random scenarios: distributions over many runs, in protocol periods";
    println!(r#"{{"source": "crate foca 2.0.0", "what": "{what}", "seed": {seed}, "vectors": ["#);
    println!("{}\n]}}", vectors.join(",\n"));
}
