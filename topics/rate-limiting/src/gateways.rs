//! The gateways that enforce the rate limit: their counters, their responses, and statistics on
//! admitted requests.
//!
//! Each request goes to a random gateway, which asks a *counter*: the limiter's state for one
//! client, kept in that gateway or in a shared store. A *client* is what the limit applies to: a
//! user, an IP address or the whole site. Each decision is recorded as a `Verdict` for the picture.

use crate::model::{Decision, Limiter};
use crate::settings::{
    Action, Beside, LimiterKind, MOST_GATEWAYS, NANOS_PER_MICRO, Reaction, Settings,
};
use crate::tracing;
use crate::trail::{Refusal, Trail, Verdict};
use explainer::settings::Choice;
use explainer::{Import, Tone};

use explainer::words::count;
use flow::{Outcome, Pattern, Place, Request, System, Topic};
use sim::time::label;
use sim::{CowVec, MS, Micros, SECOND};
use std::collections::VecDeque;

explainer::checks! {
    pub enum Invariant {
        Limit = (
            "limit",
            "No stretch as long as the window lets more pass than the limit, plus a full bucket",
            "More requests passed in one window’s time than the limit allows",
        ),
        Fair = (
            "fair",
            "A user who keeps to the limit is never refused",
            "A user who kept to the limit was refused",
        ),
    }
}

/// The backend service that the gateways protect. Lower gate numbers are the gateways.
pub const SERVICE: Place = Place::Gate(MOST_GATEWAYS);
/// The store that holds the counters which several gateways share.
pub const STORE: Place = Place::Gate(MOST_GATEWAYS + 1);

const MOST_RETRIES: u8 = 9;

flow::timers! {
    pub enum Timer {
        /// An admitted request leaves its gateway. The request's `tag` is the gateway's index.
        Forward,
        /// A request finishes and frees its concurrency slot. The request's `tag` is the counter's
        /// index.
        FreeSlot,
        /// A gateway writes a shared counter back.
        WriteBack,
    }
}

#[derive(Clone, Default, Hash)]
pub struct Counter {
    pub limiter: Limiter,
    /// For a concurrency limit, the number of requests in progress.
    under_way: u64,
}

/// The timestamps of the requests in a sliding window, and the peak count in any window so far.
#[derive(Clone, Default, Hash)]
struct SlidingWindowLog {
    times: VecDeque<Micros>,
    most: usize,
}

impl SlidingWindowLog {
    /// Records a request, and returns the peak count.
    fn add(&mut self, now: Micros, window: Micros) -> usize {
        while self.times.pop_front_if(|at| *at + window <= now).is_some() {}
        self.times.push_back(now);
        self.most = self.most.max(self.times.len());
        self.most
    }
}

#[derive(Clone, Default, Hash)]
pub struct AdmissionStats {
    /// The recently admitted requests of each client.
    passed: CowVec<SlidingWindowLog>,
    /// The recently sent requests of each user.
    sent: CowVec<SlidingWindowLog>,
    /// The most requests of one client that have passed within one window.
    pub peak: usize,
    /// How many requests were refused although their user had never exceeded the limit.
    pub unfair: usize,
    pub passed_by_gateway: [u32; MOST_GATEWAYS],
    next_caption: Micros,
}

#[derive(Clone, Hash)]
pub struct Gateways {
    pub settings: Settings,
    pub record: AdmissionStats,
    pub trail: Trail,
    counters: CowVec<Counter>,
    /// The number of the first attempt since the counters were last lost.
    first_counted: u32,
    /// Pending writes to the shared store, as (counter index, updated limiter state). There is one
    /// for each `Timer::WriteBack`, in the same order; `None` is a write that was lost with the
    /// counters.
    writes: VecDeque<Option<(usize, Limiter)>>,
}

impl Topic for Gateways {
    type Settings = Settings;
    type Action = Action;
    type Setup = ();
    type Timer = Timer;
    const IMPORTS: &'static [Import] = &[flow::TIMES, crate::import::CONFIGURATION];
    const HAS_STATIONS: bool = false;

    fn lanes(settings: &Settings) -> Vec<Settings> {
        let mut lanes = vec![settings.clone()];
        for &limiter in settings.beside.limiters() {
            if limiter != settings.limiter {
                lanes.push(Settings { limiter, ..settings.clone() });
            }
        }
        lanes
    }

    fn new(settings: Settings, _setup: &(), system: &mut System) -> Gateways {
        let period = if settings.limiter == LimiterKind::Concurrency {
            "at a time"
        } else if settings.is_bucket() {
            &format!("in {} s, on average", settings.window.0)
        } else {
            &format!("in {} s", settings.window.0)
        };
        let text = if settings.beside != Beside::None {
            "All algorithms get exactly the same requests."
        } else if settings.limiter == LimiterKind::TokenBucket {
            &format!(
                "The bucket holds {}, and each request takes one.",
                count(settings.capacity(), "token")
            )
        } else if settings.is_bucket() {
            &format!("There is room for a burst of {}.", settings.capacity())
        } else {
            "Further requests are refused."
        };
        let traffic = if settings.pattern == Pattern::Daily {
            " Traffic rises and falls every 24 s."
        } else {
            ""
        };
        let head = format!("The limit is {} {period}.", count(settings.limit, "request"));
        system.log_event(Tone::Plain, &head, &format!("{text}{traffic}"));
        tracing::report_start(&settings);
        Gateways::with(settings)
    }

    fn arrive(&mut self, system: &mut System, request: Request) {
        let gateway = system.random.below(self.settings.gateways as u32) as usize;
        let sent = self.record.sent.entry(request.user.into());
        let most_sent = sent.add(system.now, self.settings.window.micros());

        let index = self.settings.counter_index(self.settings.client_of(request.user), gateway);
        let wasted_refill = self.wasted_refill(index, system.now);
        let turn = tracing::turn(system.now, gateway);
        let (decision, left) = self.decide(system, request, index);
        drop(turn);
        let Request { user, retries, .. } = request;
        let verdict = Verdict {
            at: system.now,
            user,
            retries,
            is_sudden: retries > 0,
            gateway,
            left,
            wasted_refill,
            refusal: None,
        };
        system.hop(request, Place::Clients, Place::Gate(gateway));

        let wait = match decision {
            Decision::Pass(delay) => {
                self.record.passed_by_gateway[gateway] += 1;
                self.trail.add_verdict(verdict);
                let delay = delay.saturating_sub(self.settings.head_start());
                system.set_timer(
                    delay / NANOS_PER_MICRO,
                    Timer::Forward,
                    Request { tag: gateway as u32, ..request },
                );
                return;
            }
            Decision::Refuse(wait) => wait,
            Decision::Never => 0,
        };

        let is_unfair = self.check_fairness(system, user, most_sent);
        // The tag of a refused request is its `Retry-After`, in whole seconds.
        let retry_after = wait.div_ceil(SECOND * NANOS_PER_MICRO) as u32;
        self.trail
            .add_verdict(Verdict { refusal: Some(Refusal { retry_after, is_unfair }), ..verdict });
        self.log_refusal(system, user);
        system.refuse(Request { tag: retry_after, ..request }, Place::Gate(gateway));
    }

    fn retry_after(
        &mut self,
        system: &mut System,
        request: &Request,
        _outcome: Outcome,
    ) -> Option<Micros> {
        if request.retries >= MOST_RETRIES {
            return None;
        }
        match self.settings.reaction {
            Reaction::GiveUp => None,
            Reaction::Hammer => Some(200 * MS),
            Reaction::Wait => {
                // Without jitter, clients that were refused together would all retry at the same
                // time.
                let jitter = Micros::from(system.random.below(SECOND as u32));
                Some(Micros::from(request.tag) * SECOND + jitter)
            }
        }
    }

    fn timer(&mut self, system: &mut System, timer: Timer, request: Request) {
        match timer {
            Timer::Forward => self.forward_request(system, request),
            Timer::FreeSlot => {
                if self.holds_slot(&request) {
                    self.counters.entry(request.tag as usize).under_way -= 1;
                }
            }
            Timer::WriteBack => {
                if let Some((index, limiter)) = self.writes.pop_front().flatten() {
                    self.counters.entry(index).limiter = limiter;
                }
            }
        }
    }

    /// How many more requests the first counter would let pass, and what the algorithm calls that
    /// number.
    fn level(&self, system: &System) -> (&'static str, f64) {
        let name = match self.settings.limiter {
            LimiterKind::TokenBucket => "tokens",
            LimiterKind::LeakyQueue => "free places",
            _ => "allowance",
        };
        (name, self.remaining(0, system.now))
    }

    fn lane_name(&self) -> String {
        self.settings.limiter.label().into()
    }
}

impl Gateways {
    pub fn with(settings: Settings) -> Gateways {
        Gateways {
            trail: Trail::new(settings.history_length()),
            settings,
            record: AdmissionStats::default(),
            counters: CowVec::default(),
            first_counted: 0,
            writes: VecDeque::new(),
        }
    }

    pub fn reset_counters(&mut self, system: &System) {
        self.trail.counters_lost_at = Some(system.now);
        self.first_counted = system.stats.total.sent;
        self.counters = CowVec::default();
        self.writes.iter_mut().for_each(|write| *write = None);
    }

    /// Whether a request in progress has a slot. It has none if the counters were lost since it
    /// began.
    pub fn holds_slot(&self, request: &Request) -> bool {
        request.attempt >= self.first_counted
    }

    /// `None` if the counter has not been used.
    pub fn counter(&self, index: usize) -> Option<&Counter> {
        self.counters.get(index)
    }

    /// How many requests of a client have reached the service in the window that ends now, and the
    /// time from the first of them to the last.
    pub fn passed_in_window(&self, client: usize, now: Micros) -> (usize, Micros) {
        let Some(SlidingWindowLog { times, .. }) = self.record.passed.get(client) else {
            return (0, 0);
        };
        let expired = times.partition_point(|at| at + self.settings.window.micros() <= now);
        let stretch = times.back().zip(times.get(expired)).map_or(0, |(last, first)| last - first);
        (times.len() - expired, stretch)
    }

    /// How many more requests a counter would let pass now.
    pub fn remaining(&self, index: usize, now: Micros) -> f64 {
        let unused = Counter::default();
        let counter = self.counters.get(index).unwrap_or(&unused);
        match self.settings.rule() {
            Some(rule) => counter.limiter.remaining(rule, now * NANOS_PER_MICRO),
            None => (self.settings.share(self.settings.limit) - counter.under_way) as f64,
        }
    }

    /// See `Verdict::wasted_refill`.
    fn wasted_refill(&self, index: usize, now: Micros) -> Option<u8> {
        if self.settings.limiter != LimiterKind::TokenBucket {
            return None;
        }
        let rule = self.settings.rule()?;
        let unused = Counter::default();
        let counter = self.counters.get(index).unwrap_or(&unused);
        let surplus = counter.limiter.surplus(rule, now * NANOS_PER_MICRO);
        (surplus >= 0.0).then(|| (surplus.fract() * 100.0) as u8)
    }

    /// Asks a counter, and updates it. Also returns how many more requests it would let pass, as
    /// the gateway sees it.
    fn decide(&mut self, system: &mut System, request: Request, index: usize) -> (Decision, usize) {
        let settings = &self.settings;
        let counter = self.counters.entry(index);
        let now = system.now * NANOS_PER_MICRO;
        match settings.rule() {
            Some(rule) if settings.has_race() => {
                // The gateway decides on a copy, and writes it back later. Until then, other
                // gateways read the old value.
                let mut copy = counter.limiter.clone();
                let decision = copy.decide(rule, now, 1);
                copy.trace_state();
                let left = copy.allowance(rule, now) as usize;
                if matches!(decision, Decision::Pass(_)) || rule.counts_refused {
                    self.writes.push_back(Some((index, copy)));
                    system.set_timer(settings.write_delay.micros(), Timer::WriteBack, request);
                }
                (decision, left)
            }
            Some(rule) => {
                let decision = counter.limiter.decide(rule, now, 1);
                counter.limiter.trace_state();
                (decision, counter.limiter.allowance(rule, now) as usize)
            }
            // A concurrency limit has no rule.
            None if counter.under_way < settings.share(settings.limit) => {
                counter.under_way += 1;
                system.set_timer(
                    request.work,
                    Timer::FreeSlot,
                    Request { tag: index as u32, ..request },
                );
                (Decision::Pass(0), settings.capacity() - counter.under_way as usize)
            }
            // A concurrency limit cannot know when a slot will be free, so it names the shortest
            // wait.
            None => (Decision::Refuse(1), 0),
        }
    }

    /// Counts a refusal as unfair if the user's busiest window, with `most_sent` requests, was
    /// within the limit.
    fn check_fairness(&mut self, system: &mut System, user: u16, most_sent: usize) -> bool {
        let settings = &self.settings;
        let allowed = if settings.is_bucket() {
            settings.limit.min(settings.bucket_size)
        } else {
            settings.limit
        };
        let is_unfair = settings.rule().is_some() && most_sent <= allowed;
        if is_unfair {
            self.record.unfair += 1;
            system.violate(Invariant::Fair, || {
                format!(
                    "User {} is refused, and has sent only {most_sent} in any window.",
                    u32::from(user) + 1
                )
            });
        }
        is_unfair
    }

    /// Shows a refusal as a caption, at most once in two seconds.
    fn log_refusal(&mut self, system: &mut System, user: u16) {
        if system.now < self.record.next_caption {
            return;
        }
        self.record.next_caption = system.now + 2 * SECOND;
        let limit = count(self.settings.capacity(), "request");
        let reason = match self.settings.limiter {
            LimiterKind::TokenBucket => "The bucket had no token left.".into(),
            LimiterKind::LeakyQueue => "The bucket was full of waiting requests.".into(),
            LimiterKind::Gcra => "Earlier requests had spent all tokens.".into(),
            LimiterKind::Concurrency => format!("The limit of {limit} at a time was reached."),
            LimiterKind::SlidingLog => {
                format!("The log already held {limit} from the last {} s.", self.settings.window.0)
            }
            _ => format!(
                "The counter had reached its limit of {limit} in {} s.",
                self.settings.window.0
            ),
        };
        system.log_event(
            Tone::Warn,
            &format!("User {} gets 429 Too Many Requests.", u32::from(user) + 1),
            &reason,
        );
    }

    fn forward_request(&mut self, system: &mut System, request: Request) {
        let settings = &self.settings;
        let now = system.now;
        let passed = self.record.passed.entry(settings.client_of(request.user));
        let count = passed.add(now, settings.window.micros());
        let first = passed.times[0];
        self.record.peak = self.record.peak.max(count);
        self.trail.add_passed(now, request.user);
        if settings.rule().is_some() && count > settings.allowed_per_window() {
            system.violate(Invariant::Limit, || {
                format!(
                    "{count} requests of one client pass from {} to {}.",
                    label(first, SECOND),
                    label(now, SECOND)
                )
            });
        }
        system.hop(request, Place::Gate(request.tag as usize), SERVICE);
        system.answer(request, Outcome::Good);
    }
}
