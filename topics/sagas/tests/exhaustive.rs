//! Tries every placement of a few faults on the models that the explainer runs, and collects the
//! checks that break.

use sagas::model::Breach;
use sagas::model::books::Service;
use sagas::model::event_log::{self, Basis, EventLog};
use sagas::model::outbox::{Outbox, Publish};
use sagas::model::saga::{Fault, Flaw, Lead, OnTimeout, Rules, Saga, Sequence};
use std::collections::BTreeSet;
use std::hash::Hash;

/// A run that is longer than this does not end.
const MOST_BEATS: u32 = 100;

/// The most messages of a saga that are under way at once in these tests.
const MOST_MESSAGES: usize = 8;
const SERVICES: [Service; 3] = [Service::Payment, Service::Stock, Service::Shipping];

// A saga's faults are numbered: first the crash of the order service and of each other service,
// then the loss of each message, and then the duplication of each.
const FIRST_LOSS: usize = 1 + SERVICES.len();
const FIRST_DUPLICATE: usize = FIRST_LOSS + MOST_MESSAGES;

/// What the search needs from each of the three models.
trait Model: Clone + Hash {
    /// Faults are numbered from 0 to below this.
    const FAULTS: usize;
    /// Injects a fault, and returns whether that was possible.
    fn inject(&mut self, fault: usize) -> bool;
    /// Runs one beat. Returns `false`, and does nothing, if nothing is left to happen.
    fn step(&mut self) -> bool;
    fn broken(&self) -> Vec<Breach>;
}

impl Model for Saga {
    const FAULTS: usize = FIRST_DUPLICATE + MOST_MESSAGES;

    fn inject(&mut self, fault: usize) -> bool {
        assert!(self.messages.len() <= MOST_MESSAGES);
        match fault {
            0 => self.crash_order_service().is_ok(),
            1..FIRST_LOSS => self.crash_service(SERVICES[fault - 1]).is_ok(),
            FIRST_LOSS..FIRST_DUPLICATE => self.strike(fault - FIRST_LOSS, Fault::Loss).is_some(),
            _ => self.strike(fault - FIRST_DUPLICATE, Fault::Duplicate).is_some(),
        }
    }

    fn step(&mut self) -> bool {
        if self.is_quiet() {
            return false;
        }
        self.beat();
        // Runs that differ only in their past are one state of the search.
        self.trail.clear();
        true
    }

    fn broken(&self) -> Vec<Breach> {
        self.breaches()
    }
}

impl Model for Outbox {
    const FAULTS: usize = 2;

    fn inject(&mut self, fault: usize) -> bool {
        match fault {
            0 => self.crash_service().is_ok(),
            _ => self.crash_relay().is_ok(),
        }
    }

    fn step(&mut self) -> bool {
        if self.is_quiet() {
            return false;
        }
        self.beat();
        true
    }

    fn broken(&self) -> Vec<Breach> {
        self.breaches()
    }
}

impl Model for EventLog {
    /// Beside a crash, a withdrawal, a rebuild and a query can each come at any moment.
    const FAULTS: usize = 4;

    fn inject(&mut self, fault: usize) -> bool {
        match fault {
            0 => return self.crash_projector().is_ok(),
            1 => return self.command(-40).is_ok(),
            2 => self.rebuild(),
            _ => _ = self.ask(),
        }
        true
    }

    fn step(&mut self) -> bool {
        if self.is_quiet() {
            return false;
        }
        self.beat();
        true
    }

    fn broken(&self) -> Vec<Breach> {
        self.breaches()
    }
}

/// The checks that some run with at most this many faults breaks, in alphabetical order.
fn breakable<M: Model>(start: M, faults: u32) -> Vec<&'static str> {
    let mut broken = BTreeSet::new();
    let mut seen = BTreeSet::new();
    let mut open = vec![(start, faults, 0)];
    while let Some((mut model, faults, beats)) = open.pop() {
        assert!(beats < MOST_BEATS, "a run does not end");
        // The beats are part of the state, so that a run that goes in circles is not taken for one
        // that was seen.
        if !seen.insert((sim::digest(&model), faults, beats)) {
            continue;
        }

        broken.extend(model.broken().into_iter().map(|(claim, _)| claim.key()));

        // From each state, the search branches into every possible fault, and into the next beat.
        if faults > 0 {
            for fault in 0..M::FAULTS {
                let mut next = model.clone();
                if next.inject(fault) {
                    open.push((next, faults - 1, beats));
                }
            }
        }
        if model.step() {
            open.push((model, faults, beats + 1));
        }
    }
    broken.into_iter().collect()
}

const SAFE: Rules = Rules {
    lead: Lead::Orchestration,
    sequence: Sequence::ShipLast,
    on_timeout: OnTimeout::Retry,
    has_keys: true,
    has_log: true,
    refuses_late: false,
    stock: 1,
};
/// No check breaks.
const ALL_HOLD: [&str; 0] = [];

#[test]
fn a_saga_with_log_keys_and_retries_survives_every_placement_of_faults() {
    for lead in [Lead::Orchestration, Lead::Choreography] {
        for flaw in [Flaw::None, Flaw::Address, Flaw::Card] {
            let rules = Rules { lead, ..SAFE };
            assert_eq!(breakable(Saga::new(rules, 1, flaw), 3), ALL_HOLD, "{lead:?} {flaw:?}");
            // Two orders compete for one item.
            let expected: &[&str] = if flaw == Flaw::Address { &["isolated"] } else { &[] };
            assert_eq!(breakable(Saga::new(rules, 2, flaw), 2), expected, "{lead:?} {flaw:?}");
        }
    }
}

#[test]
fn a_saga_needs_each_of_its_rules() {
    let with_one_fault = |rules| breakable(Saga::new(rules, 1, Flaw::Address), 1);
    assert_eq!(with_one_fault(Rules { has_keys: false, stock: 2, ..SAFE }), ["books"]);
    assert_eq!(
        with_one_fault(Rules { has_keys: false, stock: 2, lead: Lead::Choreography, ..SAFE }),
        ["books"]
    );
    assert_eq!(with_one_fault(Rules { has_log: false, ..SAFE }), ["books", "ends"]);
    assert_eq!(with_one_fault(Rules { on_timeout: OnTimeout::GiveUp, ..SAFE }), ["books", "ends"]);
    let pays_last = Saga::new(Rules { sequence: Sequence::PayLast, ..SAFE }, 1, Flaw::Card);
    assert_eq!(breakable(pays_last, 0), ["books", "ends"]);
}

#[test]
fn only_polling_unsent_rows_and_cdc_publish_exactly_the_committed_events() {
    let broken =
        |publish, has_keys, is_slow| breakable(Outbox::new(publish, has_keys, 3, is_slow), 3);
    for is_slow in [false, true] {
        assert_eq!(broken(Publish::CommitFirst, true, is_slow), ["kept"]);
        assert_eq!(broken(Publish::PublishFirst, true, is_slow), ["real"]);
        for publish in [Publish::Unsent, Publish::Cdc] {
            assert_eq!(broken(publish, true, is_slow), ALL_HOLD);
            assert_eq!(broken(publish, false, is_slow), ["once"]);
        }
    }
    assert_eq!(broken(Publish::LastId, true, false), ALL_HOLD);
    assert_eq!(broken(Publish::LastId, true, true), ["kept"]);
}

#[test]
fn a_read_model_may_lag_if_queries_wait_and_commands_check_the_log() {
    let safe = event_log::Rules {
        basis: Basis::Log,
        beats_per_event: 2,
        queries_wait: true,
        expects_version: false,
    };
    let broken = |rules, has_bug| breakable(EventLog::new(rules, 4, has_bug), 3);
    assert_eq!(broken(safe, false), ALL_HOLD);
    assert_eq!(broken(safe, true), ["faithful"]);
    assert_eq!(broken(event_log::Rules { queries_wait: false, ..safe }, false), ["fresh"]);
    assert_eq!(broken(event_log::Rules { basis: Basis::ReadModel, ..safe }, false), ["covered"]);
}

#[test]
fn concurrent_withdrawals_need_an_expected_version() {
    let broken = |basis, expects_version| {
        let rules =
            event_log::Rules { basis, beats_per_event: 1, queries_wait: true, expects_version };
        let mut log = EventLog::new(rules, 1, false);
        while log.step() {}
        log.race(-40).expect("the log has room");
        breakable(log, 3)
    };
    for basis in [Basis::Log, Basis::ReadModel] {
        assert_eq!(broken(basis, false), ["covered"]);
        assert_eq!(broken(basis, true), ALL_HOLD);
    }
}

#[test]
fn a_delayed_command_must_be_retried_or_refused_after_its_compensation() {
    let broken = |on_timeout, refuses_late| {
        let mut saga = Saga::new(Rules { on_timeout, refuses_late, ..SAFE }, 1, Flaw::Address);
        saga.next_fault = Some(Fault::Delay);
        breakable(saga, 2)
    };
    assert_eq!(broken(OnTimeout::Retry, false), ALL_HOLD);
    assert_eq!(broken(OnTimeout::Compensate, false), ["books"]);
    assert_eq!(broken(OnTimeout::Compensate, true), ALL_HOLD);
}
