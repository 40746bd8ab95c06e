//! Requests of which a few are slow: their times, their traces, and which traces are kept.

use sim::random::Stream;

pub const COUNT: usize = 200;
pub const MOST_SLOW: u32 = 40;
/// No healthy request takes longer, and every slow one does.
pub const SLOW_MS: u32 = 500;
/// The times of slow requests, in per cent of the chosen time. Each further round adds one.
const SLOW_PERCENTS: [u32; 5] = [100, 96, 104, 92, 108];

pub struct Service {
    pub name: &'static str,
    pub caller: Option<usize>,
    /// Its own work, in per cent of a healthy request.
    work: u32,
}

/// In the order in which they are called.
pub const SERVICES: [Service; 5] = [
    Service { name: "shop", caller: None, work: 10 },
    Service { name: "cart", caller: Some(0), work: 14 },
    Service { name: "database", caller: Some(1), work: 26 },
    Service { name: "payment", caller: Some(0), work: 14 },
    Service { name: "bank", caller: Some(3), work: 36 },
];

#[derive(Clone, Copy)]
pub struct Request {
    pub trace_id: u32,
    pub ms: u32,
    /// The time without the fault.
    pub healthy_ms: u32,
}

#[derive(Clone, Copy, Default)]
pub struct Span {
    pub start_ms: u32,
    pub end_ms: u32,
    /// The time in which the service waits for no other.
    pub own_ms: u32,
}

/// Two hosts take turns. The slow requests are on the second host, in the second half.
pub fn generate(random: &mut Stream, slow: u32, slow_ms: u32) -> Vec<Request> {
    let healthy = |_| {
        // The sum makes a hump, and the product skews it to the right.
        let ms =
            20 + random.below(80) + random.below(80) + random.below(300) * random.below(100) / 100;
        Request { trace_id: 1000 + random.below(9000), ms, healthy_ms: ms }
    };
    let mut requests: Vec<_> = (0..COUNT).map(healthy).collect();
    let mut candidates: Vec<_> = (COUNT / 2 + 1..COUNT).step_by(2).collect();
    for nth in 0..slow.min(MOST_SLOW) {
        let chosen = candidates.swap_remove(random.below(candidates.len() as u32) as usize);
        let round = nth / SLOW_PERCENTS.len() as u32;
        let percent = SLOW_PERCENTS[nth as usize % SLOW_PERCENTS.len()] + round;
        requests[chosen].ms = slow_ms * percent / 100;
    }
    requests
}

/// The lowest of the times that at least 99% do not exceed.
pub fn p99(times: &[u32]) -> u32 {
    let covers =
        |time: &u32| times.iter().filter(|other| *other <= time).count() * 100 >= times.len() * 99;
    times.iter().copied().filter(covers).min().unwrap_or(0)
}

pub fn mean(times: &[u32]) -> f64 {
    f64::from(times.iter().sum::<u32>()) / times.len().max(1) as f64
}

impl Request {
    pub fn is_slow(&self) -> bool {
        self.ms > SLOW_MS
    }

    /// Head sampling knows only the id. Tail sampling also `knows_duration`, and keeps every slow
    /// trace.
    pub fn is_kept(&self, percent: u32, knows_duration: bool) -> bool {
        self.trace_id % 100 < percent || (knows_duration && self.is_slow())
    }

    /// A span for each of `SERVICES`. The culprit takes all the time beyond the usual.
    pub fn trace(&self, culprit: usize) -> [Span; 5] {
        let mut spans = SERVICES.map(|service| Span {
            own_ms: self.healthy_ms * service.work / 100,
            ..Span::default()
        });
        spans[culprit].own_ms += self.ms - spans.iter().map(|span| span.own_ms).sum::<u32>();
        call(&mut spans, 0, 0);
        spans
    }
}

/// A service does its own work, and then calls the others in turn. Returns when it answers.
fn call(spans: &mut [Span], service: usize, start_ms: u32) -> u32 {
    let mut end_ms = start_ms + spans[service].own_ms;
    for callee in (0..SERVICES.len()).filter(|callee| SERVICES[*callee].caller == Some(service)) {
        end_ms = call(spans, callee, end_ms);
    }
    spans[service] = Span { start_ms, end_ms, ..spans[service] };
    end_ms
}
