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
/// How many rounds of each benchmark are timed.
const ROUNDS: usize = 15;
const NS_PER_MS: f64 = 1e6;
/// The worker tags each result with its benchmark's index. Two tags are reserved: `CLOCK_STEP` for
/// the clock's resolution, and `PONG` for the reply to a ping.
pub const CLOCK_STEP: u32 = 1_000;
pub const PONG: u32 = 1_001;

/// The lower quartile, the median and the upper quartile. They are NaN if there are no values.
pub fn quartiles(values: &[f64]) -> Measured {
    let sorted = order::sorted_floats(values);
    let quartile = |number: usize| {
        let rank = values.len().saturating_sub(1) * number / 4;
        sorted.get(rank).copied().unwrap_or(f64::NAN)
    };
    Measured { low: quartile(1), middle: quartile(2), high: quartile(3) }
}

/// Returns a closure that takes one measurement per call: first the clock's resolution, then each
/// probe. Results are tagged with `CLOCK_STEP` or the probe's index.
pub fn begin(probes: &'static [Probe]) -> impl FnMut() -> Option<(u32, Measured)> {
    // `None` until the clock has been measured.
    let mut next_probe = None::<usize>;
    let mut resolution_ms = 0.0;
    move || {
        let Some(index) = next_probe else {
            next_probe = Some(0);
            let resolution_ns = clock_resolution();
            resolution_ms = resolution_ns.middle / NS_PER_MS;
            return Some((CLOCK_STEP, resolution_ns));
        };
        let probe = probes.get(index)?;
        next_probe = Some(index + 1);
        Some((index as u32, time(probe, resolution_ms)))
    }
}

/// Measures the clock's resolution in nanoseconds: the smallest difference between two readings.
/// It watches 64 ticks, but for at most 200 ms.
fn clock_resolution() -> Measured {
    let start = browser::now_ms();
    let mut steps = Vec::new();
    let mut last = start;
    while steps.len() < 64 && last - start < 200.0 {
        let now = browser::now_ms();
        if now > last {
            steps.push((now - last) * NS_PER_MS);
            last = now;
        }
    }
    quartiles(&steps)
}

/// Measures one iteration of `probe`, in nanoseconds.
fn time(probe: &Probe, resolution_ms: f64) -> Measured {
    let mut kernel = (probe.make)();
    let mut time_round_ms = |iterations: u32| {
        let begun = browser::now_ms();
        black_box(kernel.run(black_box(iterations)));
        browser::now_ms() - begun
    };

    // Raise the number of iterations until a round is long enough. These first rounds also fill
    // caches, and let the browser compile the code fully.
    let target_ms = ROUND_MS.max(STEPS * resolution_ms);
    let mut iterations = 1u32;
    loop {
        let took_ms = time_round_ms(iterations);
        if took_ms >= target_ms || iterations >= 1 << 30 {
            break;
        }
        // Aim 20% above the target, so that the next round is likely to reach it.
        let growth =
            if took_ms > 0.0 { (target_ms / took_ms * 1.2).clamp(1.5, 16.0) } else { 16.0 };
        iterations = (f64::from(iterations) * growth).ceil() as u32;
    }

    let ns_per_iteration: Vec<f64> = (0..ROUNDS)
        .map(|_| time_round_ms(iterations) * NS_PER_MS / f64::from(iterations))
        .collect();
    quartiles(&ns_per_iteration)
}

/// Runs the next microbenchmark on each call, and returns its id and result.
pub type Measuring = Box<dyn FnMut() -> Option<(u32, Measured)>>;

#[wasm_split(calculator, fallible)]
fn measure_module() -> Result<fn(&'static [Probe]) -> Measuring, SplitLoaderError> {
    Ok(|probes| Box::new(begin(probes)))
}

/// Like `begin`, after loading the benchmarks' code. `None` if the loading fails.
pub async fn measure(probes: &'static [Probe]) -> Option<Measuring> {
    Some(measure_module().await.ok()?(probes))
}
