//! Runs microbenchmarks on the user's machine, in a worker. Browser clocks have a resolution of 5
//! to 100 µs, sometimes 1 ms or worse. So each benchmark repeats for many clock ticks, and the
//! elapsed time is divided by the number of iterations.

use crate::web::dom::browser;
use explainer::{Measured, Probe};
use sim::order;
use std::hint::black_box;
use wasm_split_helpers::{SplitLoaderError, wasm_split};

/// The minimum duration of a timing round, in ms. A round must also last at least `STEPS` clock
/// ticks.
const ROUND_MS: f64 = 8.0;
const STEPS: f64 = 50.0;
const ROUNDS: usize = 15;
/// The worker tags each result with its benchmark's index. Two tags are reserved: `CLOCK_STEP` for
/// the clock's resolution, and `PONG` for the reply to a ping.
pub const CLOCK_STEP: u32 = 1_000;
pub const PONG: u32 = 1_001;

pub fn quartiles(values: &[f64]) -> Measured {
    let places = order::sorted_indices(
        &values.iter().map(|value| order::sort_key(*value)).collect::<Vec<_>>(),
    );
    let at = |quarter: usize| {
        let place = places.get((values.len().saturating_sub(1)) * quarter / 4);
        place.and_then(|place| values.get(*place as usize)).copied().unwrap_or(f64::NAN)
    };
    Measured { low: at(1), middle: at(2), high: at(3) }
}

/// Returns a closure that takes one measurement per call: first the clock's resolution, then each
/// probe. Results are tagged with `CLOCK_STEP` or the probe's index.
pub fn begin(probes: &'static [Probe]) -> impl FnMut() -> Option<(u32, Measured)> {
    let mut next = None::<usize>;
    let mut step = 0.0f64;
    move || {
        let Some(i) = next else {
            next = Some(0);
            let found = clock();
            step = found.middle / 1e6;
            return Some((CLOCK_STEP, found));
        };
        let probe = probes.get(i)?;
        next = Some(i + 1);
        Some((i as u32, time(probe, step)))
    }
}

/// Measures the clock's resolution: the smallest difference between two readings.
fn clock() -> Measured {
    let start = browser::now_ms();
    let mut steps = Vec::new();
    let mut last = start;
    while steps.len() < 64 && last - start < 200.0 {
        let now = browser::now_ms();
        if now > last {
            steps.push((now - last) * 1e6);
            last = now;
        }
    }
    quartiles(&steps)
}

/// Measures one iteration of `probe`, in nanoseconds. `step` is the clock's resolution in
/// milliseconds.
fn time(probe: &Probe, step: f64) -> Measured {
    let mut kernel = (probe.make)();
    let long = ROUND_MS.max(STEPS * step);
    let mut round = |times: u32| {
        let begun = browser::now_ms();
        black_box(kernel.run(black_box(times)));
        browser::now_ms() - begun
    };
    let mut times = 1u32;
    // The first rounds fill caches and let the browser compile the code fully.
    loop {
        let took = round(times);
        if took >= long || times >= 1 << 30 {
            break;
        }
        let more = if took > 0.0 { (long / took * 1.2).clamp(1.5, 16.0) } else { 16.0 };
        times = (f64::from(times) * more).ceil() as u32;
    }
    let rounds: Vec<f64> = (0..ROUNDS).map(|_| round(times) * 1e6 / f64::from(times)).collect();
    quartiles(&rounds)
}

/// Runs the next microbenchmark on each call, and returns its id and result.
pub type Measuring = Box<dyn FnMut() -> Option<(u32, Measured)>>;

#[wasm_split(calculator, fallible)]
fn measure_module() -> Result<fn(&'static [Probe]) -> Measuring, SplitLoaderError> {
    Ok(|probes| Box::new(begin(probes)))
}

pub async fn measure(probes: &'static [Probe]) -> Option<Measuring> {
    Some(measure_module().await.ok()?(probes))
}
