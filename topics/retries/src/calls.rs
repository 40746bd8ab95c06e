//! The simulation of one system: what happens to each attempt of a request.
//!
//! An attempt passes the circuit breaker and any intermediate services, and queues at a server. If
//! it fails, the deepest service that has retries left retries it. After that the client may retry,
//! if the retry budget allows, after a backoff. A client may also *hedge*: send a copy of a request
//! that has no answer yet.
//!
//! Layer 0 is the clients, and the services are layers 1 and 2. The crate `flow` owns the clock and
//! the queues, in `System`. It calls a server a *station*, and the breaker and the services
//! *gates*.

use crate::model::breaker::{Admission, Breaker, State};
use crate::readouts::Invariant;
use crate::records::{Charge, Followed, ItemResult, Pass, Records};
use crate::recovery::Recovery;
use crate::settings::{Action, Beside, BreakerKind, MOST_LAYERS, Resend, Routing, Settings};
use explainer::Tone;

use flow::{Health, Outcome, Place, Request, RequestKind, System, Topic};
use sim::{CowVec, MS, Micros, SECOND, decimal};
use std::collections::VecDeque;

pub const BREAKER: Place = Place::Gate(0);
const MAX_WAIT: Micros = 10 * SECOND;
/// The credit that one retry takes from the retry budget. Each new request adds `retry_budget`
/// credits.
const RETRY_COST: i64 = 100;
/// How many unused retries the budget saves.
pub const MOST_SAVED: usize = 5;
const MOST_CREDIT: i64 = MOST_SAVED as i64 * RETRY_COST;
/// The limit on retries in one run. Without it, a run could take minutes to compute.
const MOST_RETRIES: usize = 200_000;

#[derive(Clone, Copy)]
pub enum Timer {
    /// The client sends a copy of a request that has no answer yet.
    Hedge,
    /// The intermediate service in this layer, counted from 1, retries its call.
    Retry { layer: usize },
}

impl flow::Timer for Timer {
    fn id(self) -> u8 {
        match self {
            Timer::Hedge => 0,
            Timer::Retry { layer } => layer as u8,
        }
    }

    fn from_id(id: u8) -> Option<Timer> {
        Some(if id == 0 { Timer::Hedge } else { Timer::Retry { layer: id.into() } })
    }
}

/// The state of a request across its attempts. `applied` and `confirmed` are bit masks with one bit
/// per batch item.
#[derive(Clone, Copy, Default, Hash)]
struct Progress {
    /// The items that have taken effect.
    applied: u16,
    /// The items of which the client knows that they have taken effect.
    confirmed: u16,
    last_wait: Micros,
    /// `Some(is_trial)` while an attempt that the circuit breaker admitted is in flight.
    admitted: Option<bool>,
    /// The index of its client in `Records::clients`.
    client: Option<u8>,
}

#[derive(Clone, Default, Hash)]
pub struct Counts {
    pub duplicates: usize,
    /// How often the breaker has opened.
    pub trips: usize,
    /// The most calls that have waited at the breaker at once.
    pub most_held: usize,
    /// The number of calls made by each layer. Index 0 is the clients; 1 and 2 are intermediate
    /// services.
    pub calls: [u32; MOST_LAYERS],
    retries: usize,
}

#[derive(Clone, Hash)]
pub struct Calls {
    pub settings: Settings,
    pub breaker: Option<Breaker>,
    /// Calls waiting for the circuit breaker to admit or refuse them.
    pub held: VecDeque<Request>,
    pub counts: Counts,
    pub recovery: Recovery,
    pub records: Records,
    logged_state: State,
    /// Indexed by the request's id.
    progress: CowVec<Progress>,
    /// What is left of the retry budget, in hundredths of a retry.
    credit: i64,
    next_server: usize,
}

impl Topic for Calls {
    type Settings = Settings;
    type Action = Action;
    type Setup = ();
    type Timer = Timer;

    fn lanes(settings: &Settings) -> Vec<Settings> {
        let mut lanes = vec![settings.clone()];
        match settings.beside {
            Beside::None => {}
            Beside::WithoutDefences => lanes.push(settings.without_defences()),
            Beside::OtherBreakers => {
                for breaker in
                    [BreakerKind::Opossum, BreakerKind::Cockatiel, BreakerKind::Pybreaker]
                {
                    if breaker != settings.breaker {
                        lanes.push(Settings { breaker, ..settings.clone() });
                    }
                }
            }
        }
        lanes
    }

    fn new(settings: Settings, _setup: &(), system: &mut System) -> Calls {
        for _ in 0..settings.servers {
            system.add_station(settings.slots, settings.queue_limit);
        }
        system.client_timeout = settings.timeout.micros();
        system.honours_deadlines = settings.propagates_deadlines;
        let capacity = decimal::trimmed(settings.capacity(), 1);
        let text = match settings.retries {
            0 => "Clients try each request only once.".into(),
            retries => format!("Clients try each request up to {} times.", retries + 1),
        };
        system.log_event(
            Tone::Plain,
            &format!("The system can serve {capacity} requests a second."),
            &text,
        );
        Calls::with(settings)
    }

    fn arrive(&mut self, system: &mut System, request: Request) {
        if request.kind == RequestKind::First {
            self.credit = MOST_CREDIT.min(self.credit + self.settings.retry_budget.0 as i64);
            self.progress.entry(request.id as usize).client = self.records.clients.assign(&request);
            let followed = self.records.followed.as_ref();
            if followed.is_none_or(|followed| followed.may_be_replaced(system.now)) {
                self.records.followed = Some(Followed::new(request));
            }
        }

        self.records.clients.send(self.client_of(&request), &request, system.now);
        if self.breaker.is_some() {
            system.hop(request, Place::Clients, BREAKER);
        }
        self.held.push_back(Request { tag: 0, ..request });
        self.admit(system);
    }

    fn served(&mut self, system: &mut System, _station: usize, request: Request, outcome: Outcome) {
        let has_succeeded = outcome == Outcome::Good && self.apply(system, &request);
        self.record_answer(system, request, outcome, has_succeeded);
        if has_succeeded {
            if system.is_awaited(&request) {
                self.record_end(system, &request, outcome, None);
                let has_failed = false;
                self.report_to_breaker(system, &request, has_failed);
            }
            return system.answer(request, outcome);
        }

        let is_too_late = system.honours_deadlines && request.is_abandoned(system.now);
        if !is_too_late && self.retry_in_service(system, request) {
            return;
        }
        system.answer(request, if outcome == Outcome::Good { Outcome::Failed } else { outcome });
    }

    fn retry_after(
        &mut self,
        system: &mut System,
        request: &Request,
        outcome: Outcome,
    ) -> Option<Micros> {
        let has_failed = true;
        let was_admitted = self.report_to_breaker(system, request, has_failed);
        let wait =
            if was_admitted { self.next_wait(system, request, request.retries) } else { None };
        self.record_end(system, request, outcome, wait);
        wait
    }

    fn timer(&mut self, system: &mut System, timer: Timer, request: Request) {
        let retry = Request { kind: RequestKind::Retry, ..request };
        match timer {
            Timer::Hedge => {
                if system.is_awaited(&request) && self.may_retry(system) {
                    if let Some(record) =
                        self.records.clients.attempt_mut(self.client_of(&request), &request)
                    {
                        record.has_copy = true;
                    }
                    self.call(system, retry, 0);
                }
            }
            Timer::Retry { layer } => self.call(system, retry, layer),
        }
    }

    fn tick(&mut self, system: &mut System) {
        self.log_breaker_transition(system);
        self.recovery.watch(system);
        self.records.tick(system);
    }

    fn lane_name(&self) -> String {
        self.settings.defences()
    }
}

impl Calls {
    pub fn with(settings: Settings) -> Calls {
        Calls {
            breaker: settings.breaker().map(Breaker::new),
            records: Records::new(settings.servers),
            settings,
            held: VecDeque::new(),
            counts: Counts::default(),
            recovery: Recovery::default(),
            logged_state: State::Closed,
            progress: CowVec::default(),
            credit: MOST_CREDIT,
            next_server: 0,
        }
    }

    /// The index of the client that sent a request, if the picture has one for it.
    pub fn client_of(&self, request: &Request) -> Option<u8> {
        self.progress.get(request.id as usize)?.client
    }

    /// How many retries the budget allows now, with the fraction that is earned of the next one.
    pub fn retries_saved(&self) -> f32 {
        self.credit.max(0) as f32 / RETRY_COST as f32
    }

    /// Asks the breaker about the held calls in order, until it makes one wait.
    fn admit(&mut self, system: &mut System) {
        while let Some(request) = self.held.pop_front() {
            if !system.is_awaited(&request) {
                continue;
            }
            let admission = match &mut self.breaker {
                Some(breaker) => breaker.call(system.now / MS),
                None => Admission::Runs { is_trial: false },
            };
            match admission {
                Admission::Runs { is_trial } => {
                    self.progress.entry(request.id as usize).admitted = Some(is_trial);
                    if let Some(record) =
                        self.records.clients.attempt_mut(self.client_of(&request), &request)
                    {
                        record.admitted = Some(system.now);
                        record.is_trial = is_trial;
                    }
                    self.call(system, request, 0);
                    if !self.settings.hedge_after.is_zero() {
                        system.set_timer(self.settings.hedge_after.micros(), Timer::Hedge, request);
                    }
                }
                Admission::Refused => {
                    self.records.blocked.add(system.now, request);
                    system.refuse(request, BREAKER);
                }
                Admission::Waits => {
                    self.held.push_front(request);
                    break;
                }
            }
        }
        self.counts.most_held = self.counts.most_held.max(self.held.len());
        self.log_breaker_transition(system);
    }

    /// Opens the breaker by hand.
    pub fn trip(&mut self, system: &mut System) -> Result<(), String> {
        self.breaker
            .as_mut()
            .ok_or("there is no circuit breaker; choose one in the settings")?
            .open(system.now / MS);
        self.admit(system);
        Ok(())
    }

    pub fn log_breaker_transition(&mut self, system: &mut System) {
        let state =
            self.breaker.as_ref().map_or(State::Closed, |breaker| breaker.state(system.now / MS));
        if state == self.logged_state {
            return;
        }
        self.logged_state = state;
        self.records.breaker_became(system.now, state);
        if state == State::Open {
            self.counts.trips += 1;
        }
        let (tone, head, text) = match state {
            State::Open => (
                Tone::Warn,
                "The breaker opens.",
                "It refuses all calls at once, and the servers get none.",
            ),
            State::HalfOpen => {
                (Tone::Plain, "The breaker is half-open.", "One call may go through as a trial.")
            }
            State::Closed => (
                Tone::Plain,
                "The breaker closes.",
                "The trial has succeeded, so all calls go through.",
            ),
        };
        system.log_event(tone, head, text);
    }

    /// Forwards `request` from `layer` through the remaining service layers to a server.
    fn call(&mut self, system: &mut System, request: Request, layer: usize) {
        let from =
            if layer == 0 && self.breaker.is_none() { Place::Clients } else { Place::Gate(layer) };
        self.counts.calls[layer] += 1;
        if layer + 1 < self.settings.layers {
            system.hop(request, from, Place::Gate(layer + 1));
            return self.call(system, request, layer + 1);
        }

        let server = self.choose_server(system, request.user);
        self.next_server = server + 1;
        if let Some(followed) = self.records.followed_mut(&request) {
            followed.call(&request);
        }
        system.submit(request, from, server);
        self.records.watch_servers(system);

        let fatal_length = self.settings.fatal_queue_length;
        if fatal_length > 0 && system.stations[server].queue.len() >= fatal_length {
            system.set_health(server, Health::Down);
            self.records.out_of_memory[server] = Some(system.now);
            system.log_server_event(
                Tone::Bad,
                server,
                "runs out of memory",
                "Too many attempts were waiting in its queue. They all fail.",
            );
        }
    }

    fn choose_server(&self, system: &System, user: u16) -> usize {
        let count = system.stations.len();
        let shard = usize::from(user) % count;
        match self.settings.routing {
            Routing::Shard => shard,
            Routing::Any => {
                let mut in_turn = (0..count).map(|nth| (self.next_server + nth) % count);
                in_turn
                    .find(|server| system.stations[*server].health != Health::Down)
                    .unwrap_or(shard)
            }
        }
    }

    /// Executes each item in the request's batch. Returns whether all items succeeded.
    fn apply(&mut self, system: &mut System, request: &Request) -> bool {
        let items: Vec<_> = (0..self.settings.batch_size)
            .map(|item| self.apply_item(system, request, item))
            .collect();
        let is_complete = !items.contains(&ItemResult::Failed);
        if let Some(followed) = self.records.followed_mut(request) {
            followed.add_pass(Pass { retries: request.retries, items });
        }
        is_complete
    }

    fn apply_item(&mut self, system: &mut System, request: &Request, item: usize) -> ItemResult {
        let progress = self.progress.entry(request.id as usize);
        let bit = 1 << item;
        let was_applied = progress.applied & bit != 0;
        let was_confirmed = progress.confirmed & bit != 0;
        if self.settings.resend == Resend::FailedItems && was_confirmed {
            return ItemResult::LeftOut;
        }
        if self.settings.idempotency_keys && was_applied {
            return ItemResult::KeyKnown;
        }
        if u64::from(system.random.below(100)) < self.settings.item_failure_rate.0 {
            return ItemResult::Failed;
        }

        progress.applied |= bit;
        if system.is_awaited(request) {
            progress.confirmed |= bit;
        }
        self.records.charge(Charge { request: *request, item, is_duplicate: was_applied });
        if !was_applied {
            return ItemResult::Applied;
        }
        self.counts.duplicates += 1;
        system.violate(Invariant::Once, || {
            format!("Request {} is sent again, and takes effect a second time.", request.id)
        });
        ItemResult::AppliedAgain
    }

    /// Records a server's answer for the picture, and counts work that was wasted or refused.
    fn record_answer(
        &mut self,
        system: &System,
        request: Request,
        outcome: Outcome,
        has_succeeded: bool,
    ) {
        self.records.watch_servers(system);
        if let Some(followed) = self.records.followed_mut(&request) {
            followed.answer(&request, !has_succeeded);
        }
        if let Some(record) = self.records.clients.attempt_mut(self.client_of(&request), &request) {
            record.served = Some(system.now);
        }

        let discarded = match outcome {
            Outcome::Good if !system.is_awaited(&request) => &mut self.records.wasted,
            Outcome::Refused if self.is_skipped(system, &request) => &mut self.records.skipped,
            Outcome::Refused => &mut self.records.shed,
            _ => return,
        };
        discarded.add(system.now, request);
    }

    /// Whether a server refused an attempt because of its deadline, and not because of a full
    /// queue.
    fn is_skipped(&self, system: &System, request: &Request) -> bool {
        let has_just_come = request.deadline == system.now + system.client_timeout;
        let was_shed = has_just_come && self.settings.sheds_load();
        system.honours_deadlines && request.deadline > 0 && !was_shed
    }

    /// Records how an attempt has ended for its client, and how long the client waits before the
    /// next.
    pub fn record_end(
        &mut self,
        system: &System,
        request: &Request,
        outcome: Outcome,
        wait: Option<Micros>,
    ) {
        let retry_at = wait.map(|wait| system.now + wait);
        self.records.clients.end(self.client_of(request), request, (system.now, outcome), retry_at);
        if wait.is_none()
            && let Some(followed) = self.records.followed_mut(request)
        {
            followed.ended = Some(system.now);
        }
    }

    /// Schedules a retry by the deepest intermediate service that has retries left. Returns whether
    /// there is one.
    fn retry_in_service(&mut self, system: &mut System, request: Request) -> bool {
        // Byte `i` of `tag` counts the retries of layer `i`.
        let mut retries = request.tag.to_le_bytes();
        for layer in (1..self.settings.layers).rev() {
            if let Some(wait) = self.next_wait(system, &request, retries[layer]) {
                retries[layer] += 1;
                system.set_timer(
                    wait,
                    Timer::Retry { layer },
                    Request { tag: u32::from_le_bytes(retries), ..request },
                );
                return true;
            }
            retries[layer] = 0;
        }
        false
    }

    /// Reports an attempt's outcome to the circuit breaker. Returns `false` if the attempt was
    /// never admitted.
    pub fn report_to_breaker(
        &mut self,
        system: &mut System,
        request: &Request,
        has_failed: bool,
    ) -> bool {
        let Some(is_trial) = self.progress.entry(request.id as usize).admitted.take() else {
            return false;
        };
        if let Some(breaker) = &mut self.breaker {
            // While the breaker is open, the picture keeps the outcomes that opened it.
            if breaker.state(system.now / MS) != State::Open {
                self.records.breaker_saw(has_failed);
            }
            breaker.end(system.now / MS, is_trial, has_failed);
        }
        self.admit(system);
        true
    }

    /// Takes one retry from the budget. Returns whether the caller may make it.
    fn may_retry(&mut self, system: &mut System) -> bool {
        if !self.settings.retry_budget.is_zero() && self.credit < RETRY_COST {
            self.records.denied += 1;
            return false;
        }
        self.credit -= RETRY_COST;
        self.counts.retries += 1;
        if self.counts.retries == MOST_RETRIES {
            system.log_event(
                Tone::Warn,
                "The simulation stops retrying.",
                "It computes at most 200,000 retries. Choose fewer requests.",
            );
        }
        self.counts.retries < MOST_RETRIES
    }

    /// The backoff delay before the next retry, given the `retries` made so far; `None` if the
    /// caller gives up.
    pub fn next_wait(
        &mut self,
        system: &mut System,
        request: &Request,
        retries: u8,
    ) -> Option<Micros> {
        if usize::from(retries) >= self.settings.retries || !self.may_retry(system) {
            return None;
        }
        let progress = self.progress.entry(request.id as usize);
        let limits = (self.settings.first_wait.micros(), MAX_WAIT);
        progress.last_wait =
            self.settings.backoff().wait(limits, retries, progress.last_wait, &mut system.random);
        Some(progress.last_wait)
    }
}
