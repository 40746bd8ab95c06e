//! Configures the automatic search for failures, for each of the three patterns.
//!
//! The search combines ordinary operations (the workload) with a few faults, and looks for a run
//! that breaks a guarantee. A remedy is a change of settings that it then tries on that run.

use crate::model::books::Service;
use crate::model::outbox::Publish;
use crate::model::saga::{Lead, OnTimeout, Sequence};
use crate::readouts::Invariant;
use crate::settings::{Action, Pattern, Setting, Settings};
use crate::subjects::{LOG, ORDERS, PROJECTOR, READ_MODEL, RELAY, subject};
use draw::scene::Subject;
use explainer::faults::{FaultKind, Guarantee, Move, Plan, Remedy, logged_sentence, settings_of};
use explainer::settings::Choice;
use explainer::words::listed;
use explainer::{Assignment, Event, LinkAction, Player};
use sim::SECOND;

pub fn plan(run: &dyn Player) -> Result<Plan, String> {
    let settings: Settings = settings_of(run);
    Ok(match settings.pattern {
        Pattern::Saga => saga(&settings),
        Pattern::Outbox => outbox(&settings),
        Pattern::EventSourcing => event_sourcing(&settings),
    })
}

fn saga(settings: &Settings) -> Plan {
    let order = |action, label| vec![Move::ordinary(action, label).about(ORDERS)];
    let mut setup = format!("{}, {}", settings.lead.label(), keys(settings));
    if settings.lead == Lead::Orchestration {
        let log = if settings.log { "saga log" } else { "no saga log" };
        setup +=
            &format!(", {log}; after a timeout: {}", settings.on_timeout.label().to_lowercase());
    }

    let mut crashes = vec![crash(ORDERS)];
    crashes.extend([Service::Payment, Service::Stock, Service::Shipping].map(subject).map(crash));
    Plan {
        setup,
        // Two orders compete only for the last item.
        workload_settings: vec![Setting::Orders.to(0), Setting::Stock.to(1)],
        guarantees: vec![
            guarantee(Invariant::Books, "Money and stock add up", saga_remedies(settings)),
            guarantee(Invariant::Ends, "No saga is left half done", saga_remedies(settings)),
            guarantee(Invariant::Isolated, "An undone order blocks no other", Vec::new()),
        ],
        workload: vec![
            order(Action::Order, "An order"),
            order(Action::Order, "An order"),
            order(Action::BadAddress, "Bad address"),
            order(Action::BadCard, "Bad card"),
        ],
        operations: 2,
        faults: vec![
            kind("crashes", crashes),
            kind("lost messages", [Move::fault(Action::Lose, "Message lost")]),
            kind("duplicated messages", [Move::fault(Action::Duplicate, "Duplicate")]),
            kind("delayed messages", [Move::fault(Action::Delay, "Delay")]),
            kind("lost disks", []),
        ],
        most_faults: 3,
        window: SECOND..14 * SECOND,
        sentence,
    }
}

/// Each missing safeguard alone, and then all of them together.
fn saga_remedies(settings: &Settings) -> Vec<Remedy> {
    let is_orchestrated = settings.lead == Lead::Orchestration;
    let mut remedies = Vec::new();
    if !settings.keys {
        remedies.push(remedy("idempotency keys", Setting::Keys.to(true)));
    }
    if is_orchestrated && !settings.log {
        remedies.push(remedy("a saga log", Setting::Log.to(true)));
    }
    if is_orchestrated && settings.on_timeout != OnTimeout::Retry {
        remedies.push(remedy("retries", Setting::OnTimeout.to(OnTimeout::Retry)));
    }
    if settings.sequence != Sequence::ShipLast {
        remedies.push(remedy("shipping last", Setting::Sequence.to(Sequence::ShipLast)));
    }

    if remedies.len() > 1 {
        let names: Vec<_> = remedies.iter().map(|remedy| remedy.name.as_str()).collect();
        let name = listed(&names);
        remedies.push(Remedy::together(name, &remedies));
    }
    if is_orchestrated && settings.on_timeout == OnTimeout::Compensate && !settings.refuses_late {
        remedies.insert(0, remedy("late commands refused", Setting::RefusesLate.to(true)));
    }
    remedies
}

fn outbox(settings: &Settings) -> Plan {
    let polling = remedy("an outbox of unsent rows", Setting::Publish.to(Publish::Unsent));
    let mut crashes = vec![crash(ORDERS)];
    if settings.publish.has_relay() {
        crashes.push(crash(RELAY));
    }
    Plan {
        setup: format!("{}, {}", settings.publish.label(), keys(settings)),
        workload_settings: vec![Setting::Orders.to(0)],
        guarantees: vec![
            guarantee(Invariant::Kept, "No event is lost", vec![polling.clone()]),
            guarantee(Invariant::Real, "Every event has an order", vec![polling]),
            guarantee(
                Invariant::Once,
                "No order is shipped twice",
                vec![remedy("idempotency keys", Setting::Keys.to(true))],
            ),
        ],
        workload: vec![vec![Move::ordinary(Action::Order, "An order").about(ORDERS)]],
        operations: 2,
        faults: vec![
            kind("crashes", crashes),
            kind("late commits", [Move::fault(Action::SlowOrder, "Slow order").about(ORDERS)]),
            kind("duplicated messages", []),
            kind("lost disks", []),
        ],
        most_faults: 3,
        window: SECOND..10 * SECOND,
        sentence,
    }
}

fn event_sourcing(settings: &Settings) -> Plan {
    let command = |action, label| Move::ordinary(action, label).about(LOG);
    let deposit = command(Action::Deposit, "A deposit");
    let withdrawal = command(Action::Withdraw, "A withdrawal");
    let queries = if settings.wait { "queries wait" } else { "queries do not wait" };
    let version =
        if settings.expects_version { "an expected version" } else { "no expected version" };
    let until_applied = SECOND..u64::from(settings.apply + 3) * SECOND;
    Plan {
        setup: format!(
            "Withdrawals checked against {}, {version}, {queries}",
            settings.basis.label().to_lowercase()
        ),
        workload_settings: vec![Setting::Commands.to(0)],
        guarantees: vec![
            guarantee(
                Invariant::Covered,
                "The account is never overdrawn",
                vec![remedy("an expected version", Setting::ExpectsVersion.to(true))],
            ),
            guarantee(
                Invariant::Fresh,
                "A query shows every earlier write",
                vec![remedy("queries that wait", Setting::Wait.to(true))],
            ),
            guarantee(
                Invariant::Faithful,
                "The read model matches its events",
                vec![remedy("a correct projector", Setting::Bug.to(false))],
            ),
        ],
        workload: vec![
            vec![deposit.clone()],
            vec![deposit, withdrawal.clone().after(until_applied)],
            vec![withdrawal],
            vec![Move::ordinary(Action::Query, "A query").about(READ_MODEL)],
        ],
        operations: 4,
        faults: vec![
            kind("crashes", [crash(PROJECTOR)]),
            kind("concurrent withdrawals", [Move::fault(Action::Race, "2 withdrawals").about(LOG)]),
            kind("duplicated messages", []),
            kind("lost disks", []),
        ],
        most_faults: 2,
        window: SECOND..12 * SECOND,
        sentence,
    }
}

/// Describes a move of a run that the search has found. Most moves use their entry in the event
/// log. Orders do not: their entry omits what is special about them, or describes a waiting fault.
fn sentence(step: &Move, events: &[Event]) -> String {
    let orders = [
        (Action::Order, "A customer places an order."),
        (Action::BadAddress, "An order comes with a bad address, which shipping would refuse."),
        (Action::BadCard, "An order comes with a bad card, which payment would refuse."),
        (Action::SlowOrder, "An order gets its id, but commits much later."),
    ];
    match orders.into_iter().find(|(action, _)| action.to_link() == step.action) {
        Some((_, words)) => words.into(),
        None => logged_sentence(step, events),
    }
}

fn keys(settings: &Settings) -> &'static str {
    if settings.keys { "idempotency keys" } else { "no idempotency keys" }
}

/// Crashes a component. No move is needed to restart it, because it does so by itself.
fn crash(part: Subject) -> Move {
    Move::fault(Action::Crash(part.kind.into()), "Crash").about(part)
}

/// A kind of fault whose occurrences are each a single move. With no moves, it is never injected.
fn kind(name: &'static str, moves: impl IntoIterator<Item = Move>) -> FaultKind {
    FaultKind {
        name,
        is_default: true,
        episodes: moves.into_iter().map(|only| vec![only]).collect(),
    }
}

fn guarantee(claim: Invariant, title: &'static str, remedies: Vec<Remedy>) -> Guarantee {
    Guarantee {
        check: claim.key(),
        title,
        parts: Vec::new(),
        shown_after: SECOND,
        remedies,
        ..Guarantee::default()
    }
}

fn remedy(name: &str, setting: Assignment) -> Remedy {
    Remedy::new(name, vec![setting])
}
