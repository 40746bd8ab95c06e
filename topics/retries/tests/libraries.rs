//! Compares backoff with the distributions of AWS' formulas, and the circuit breakers with traces
//! of three libraries.

use super::runs::{agrees, value_of, vectors};
use retries::model::backoff::Backoff;
use retries::model::breaker::{Admission, Breaker, Config, Library, State, Trip};
use serde_json::Value;
use sim::random::stream;
use std::collections::BTreeMap;
use testkit::Json;

#[test]
fn waits_have_the_recorded_ranges_and_means() {
    const DRAWS: u32 = 2_500;
    let mut random = stream(1, "test");
    let vectors = vectors("traffic/backoff");
    for vector in &vectors {
        let micros = |key| vector.f64(key) * 1e6;
        let limits = (micros("base") as u64, micros("cap") as u64);
        let retry = vector.u8("retry");
        let mut draw = |kind: Backoff| {
            (0..=retry).fold(0, |last, nth| kind.wait(limits, nth, last, &mut random)) as f64
        };
        assert_eq!(draw(Backoff::Exponential), micros("exponential"));
        for (kind, name) in [
            (Backoff::FullJitter, "full"),
            (Backoff::EqualJitter, "equal"),
            (Backoff::Decorrelated, "decorrelated"),
        ] {
            let [min, max, mean, sd] =
                ["min", "max", "mean", "sd"].map(|key| vector[name].f64(key) * 1e6);
            let waits: Vec<f64> = (0..DRAWS).map(|_| draw(kind)).collect();
            assert!(waits.iter().all(|wait| (min..=max).contains(wait)), "{name} {vector}");

            let found_mean = waits.iter().sum::<f64>() / f64::from(DRAWS);
            let standard_error = sd / f64::from(DRAWS).sqrt();
            assert!((found_mean - mean).abs() <= 4.0 * standard_error, "{name} {vector}");
            assert!(
                (waits.iter().sum::<f64>() / 2_500.0 - mean).abs() <= 4.0 * sd / 50.0,
                "{name} {vector}"
            );
        }
    }
}

/// Translates a library's own options, as recorded, into the model's. cockatiel has three kinds of
/// breaker: consecutive, count, and sampling over time.
fn config(library: Library, recorded: &Value) -> Config {
    let rate = |percent: f64, volume: f64, buckets: f64, ms: f64| Trip::Rate {
        percent: percent.round() as u32,
        volume: volume.ceil() as u32,
        buckets: buckets as usize,
        bucket_ms: (ms / buckets) as u64,
    };
    let trip = match (library, recorded["breaker"].as_str()) {
        (Library::Opossum, _) => rate(
            recorded.f64("errorThresholdPercentage"),
            recorded.f64("volumeThreshold"),
            recorded.f64("rollingCountBuckets"),
            recorded.f64("rollingCountTimeout"),
        ),
        (Library::Pybreaker, _) => Trip::InARow(recorded.u32("fail_max")),
        (_, Some("consecutive")) => Trip::InARow(recorded.u32("threshold")),
        (_, Some("count")) => rate(
            100.0 * recorded.f64("threshold"),
            recorded.f64("minimumNumberOfCalls"),
            recorded.f64("size"),
            0.0,
        ),
        _ => {
            let seconds = recorded.f64("duration") / 1e3;
            rate(
                100.0 * recorded.f64("threshold"),
                seconds * recorded.f64("minimumRps"),
                seconds.ceil().max(5.0),
                recorded.f64("duration"),
            )
        }
    };
    let open: Vec<u64> = match (library, recorded["halfOpenAfter"].as_array()) {
        (Library::Opossum, _) => vec![recorded.u64("resetTimeout")],
        (Library::Pybreaker, _) => vec![recorded.u64("reset_timeout") * 1_000],
        (_, Some(all)) => all.iter().map(Value::to).collect(),
        _ => vec![recorded.u64("halfOpenAfter")],
    };
    Config {
        library,
        trip,
        open_ms: (open[0], open[open.len() - 1]),
        successes_to_close: recorded["success_threshold"].as_u64().unwrap_or(1) as u32,
    }
}

/// In-flight calls by id: the start time, and whether the call is a half-open breaker's trial call.
type Running = BTreeMap<u64, (u64, bool)>;

/// Makes the call in `row`, and returns its outcome in the words of the recording. A call with an
/// id keeps running, and one without ends at once.
fn call(breaker: &mut Breaker, running: &mut Running, now: u64, row: &Value) -> &'static str {
    match (breaker.call(now), row[2].as_u64()) {
        (Admission::Refused, _) => return "refused",
        (Admission::Waits, _) => return "waiting",
        (Admission::Runs { is_trial }, Some(id)) => _ = running.insert(id, (now, is_trial)),
        (Admission::Runs { is_trial }, None) => breaker.end(now, is_trial, row[1] == "fail"),
    }
    "let through"
}

/// Plays a recorded trace through the model. Each row has the time in ms, an event, and what the
/// library did. The event is a call, the "end" of a running call, or just a "look" at the state.
fn replay_trace(library: Library, vector: &Value, place: &str) {
    let mut breaker = Breaker::new(config(library, &vector["config"]));
    let mut running = Running::new();
    let mut held = Vec::new();
    let timeout = vector["config"]["timeout"].as_u64().unwrap_or(u64::MAX);

    for row in vector.list("rows") {
        let now = row.u64(0);
        let cells = row.items();
        let timed_out = running.extract_if(.., |_, (began, _)| now - *began >= timeout);
        for (_, (began, is_trial)) in timed_out {
            breaker.end(began + timeout, is_trial, true);
        }

        if row[1] == "end" {
            if let Some((_, is_trial)) = running.remove(&row.u64(2)) {
                breaker.end(now, is_trial, row[3] == "fail");
            }
            // The row lists the held calls that this end has released, with their outcomes.
            let mut released = cells[cells.len() - 1]["late"].as_array().into_iter().flatten();
            held.retain(|waiting| {
                let outcome = call(&mut breaker, &mut running, now, waiting);
                let still_waits = outcome == "waiting";
                if !still_waits {
                    assert!(
                        released.next().is_some_and(|call| call[1] == outcome),
                        "{place} {row}"
                    );
                }
                still_waits
            });
        } else if row[1] != "look" {
            let outcome = call(&mut breaker, &mut running, now, row);
            assert!(cells.iter().any(|cell| cell == outcome), "{place} {row}: {outcome}");
            if outcome == "waiting" {
                held.push(row.clone());
            }
        }

        let state = match breaker.state(now) {
            State::Closed => "closed",
            State::Open => "open",
            State::HalfOpen => "half-open",
        };
        assert!(cells.iter().any(|cell| cell == state), "{place} {row}: {state}");
    }
}

#[test]
fn breakers_repeat_the_traces_of_their_libraries() {
    for (library, name, what) in [
        (
            Library::Opossum,
            "opossum",
            "sequences of calls: the npm package opossum 9.0, on the breaker’s state and answer \
             at every call",
        ),
        (
            Library::Cockatiel,
            "cockatiel",
            "sequences of calls: the npm package cockatiel 3.2, on the breaker’s state and answer \
             at every call",
        ),
        (
            Library::Pybreaker,
            "pybreaker",
            "sequences of calls: the Python package pybreaker 1.4, on the breaker’s state and \
             answer at every call",
        ),
    ] {
        let vectors = vectors(&format!("traffic/breaker_{name}"));
        for (line, vector) in vectors.iter().enumerate() {
            replay_trace(library, vector, &format!("{name} {line}"));
        }
        agrees(what, vectors.len());
    }
}

#[test]
fn opossum_opens_at_the_first_failure_unless_it_has_a_volume_threshold() {
    let link = "retries?arrivals=none&retries=0&breaker=opossum&do=0s:fail(1);1s:burst(1);1.5s:\
                restart(1);2s:burst(1)";
    assert_eq!(value_of(link, "good"), 0.0);
    assert_eq!(value_of(&format!("{link}&volume=5"), "good"), 1.0);
}
