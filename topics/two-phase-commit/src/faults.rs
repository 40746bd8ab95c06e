//! The plan for the failure search, which tries sequences of faults until a guarantee breaks. It
//! lists the guarantees, the faults to draw from, and the settings that would prevent a failure.
//! The workload is the transaction with which every run begins.

use crate::model::{COORDINATOR, Doubt, Point, Variant};
use crate::record::Invariant;
use crate::record::TIMEOUTS_IN_DOUBT;
use crate::settings::{Action, Setting, Settings};
use cluster::{CommonFaults, letter, node, step_sentence};
use explainer::faults::{FaultKind, Guarantee, Move, Plan, Remedy, settings_of};
use explainer::settings::Choice;
use explainer::{Event, LinkAction, Player};

/// A crash at a random time never falls between two messages of one broadcast, so the search plans
/// these crashes explicitly.
const WITHIN_BROADCASTS: [(Point, &str); 3] = [
    (Point::AskedOne, "A is set to crash after it has asked only B."),
    (Point::PrecommittedOne, "A is set to crash after its pre-commit to only B."),
    (Point::ToldOne, "A is set to crash after it has told only B the outcome."),
];

pub fn plan(run: &dyn Player) -> Result<Plan, String> {
    let settings: Settings = settings_of(run);
    let setup = settings.setup();
    let timeout = settings.timeout.micros();
    let common =
        CommonFaults::<Action>::new(setup.nodes(), COORDINATOR, 0..2 * TIMEOUTS_IN_DOUBT * timeout);
    // A pause outlasts a timeout, but is too short to count as blocking by itself.
    let brief = CommonFaults::<Action>::new(setup.nodes(), COORDINATOR, 0..3 * timeout);

    // The plain outage is listed as often as there are planned crashes, so that it is drawn as
    // often.
    let mut coordinator_crashes = vec![common.outage(&[COORDINATOR]); WITHIN_BROADCASTS.len()];
    for (point, _) in WITHIN_BROADCASTS.into_iter().filter(|(point, _)| point.is_in(setup.variant))
    {
        let crash = Move::fault(crash_at(point), "A will crash").about(node(COORDINATOR));
        coordinator_crashes.push(vec![crash, common.restart(COORDINATOR)]);
    }

    let guesses = setup.participants().flat_map(|id| {
        [
            (Action::CommitPrepared(node(id).id), "Commit"),
            (Action::RollbackPrepared(node(id).id), "Rollback"),
        ]
        .map(|(action, noun)| {
            vec![Move::fault(action, format!("{noun} on {}", letter(id))).about(node(id))]
        })
    });

    // How many messages in a row the protocol needs. Faults begin within that time.
    let hops = match setup.variant {
        Variant::OnePhase => 1,
        Variant::TwoPhase => 3,
        Variant::ThreePhase | Variant::Paxos | Variant::Percolator => 5,
    };
    Ok(Plan {
        setup: format!("{}, {} participants", protocol(&settings), setup.participants),
        workload_settings: vec![Setting::Crash.to(Point::Never)],
        guarantees: guarantees(&settings),
        workload: Vec::new(),
        operations: 0,
        faults: vec![
            FaultKind { name: "crashes of A", is_default: true, episodes: coordinator_crashes },
            FaultKind {
                name: "other crashes",
                is_default: true,
                episodes: (1..setup.nodes()).map(|id| common.outage(&[id])).collect(),
            },
            common.partitions(),
            brief.pauses(),
            common.lost_disks(),
            FaultKind {
                name: "operators’ guesses",
                is_default: false,
                episodes: guesses.collect(),
            },
        ],
        most_faults: 3,
        window: 0..hops * (settings.mean_delay.micros() + settings.disk.micros()),
        sentence,
    })
}

fn crash_at(point: Point) -> Action {
    Action::Again(point.word().into())
}

fn sentence(step: &Move, events: &[Event]) -> String {
    let planned =
        WITHIN_BROADCASTS.into_iter().find(|(point, _)| crash_at(*point).to_link() == step.action);
    planned.map_or_else(|| step_sentence(step, events), |(_, words)| words.into())
}

fn protocol(settings: &Settings) -> String {
    match (settings.variant, settings.doubt) {
        (Variant::TwoPhase, Doubt::Abort) => "Two-phase commit that aborts in doubt".into(),
        (Variant::TwoPhase, Doubt::Commit) => "Two-phase commit that commits in doubt".into(),
        (Variant::Paxos, _) => format!("Paxos commit, f = {}", settings.tolerated),
        (variant, _) => Variant::OPTIONS[variant as usize].1.into(),
    }
}

fn guarantees(settings: &Settings) -> Vec<Guarantee> {
    let waiting = Remedy {
        name: if settings.variant == Variant::TwoPhase {
            "participants that wait"
        } else {
            "two-phase commit"
        }
        .into(),
        settings: vec![
            Setting::Variant.to(Variant::TwoPhase),
            Setting::Doubt.to(Doubt::AskCoordinator),
        ],
        recipe: None,
    };

    let paxos = Remedy {
        name: if settings.variant == Variant::Paxos { "more coordinators" } else { "Paxos commit" }
            .into(),
        settings: vec![
            Setting::Variant.to(Variant::Paxos),
            Setting::Tolerated.to(settings.tolerated.max(1)),
        ],
        recipe: None,
    };

    let guarantee = |check, title, remedy| Guarantee {
        check,
        title,
        parts: vec!["queues"],
        shown_after: 0,
        remedies: vec![remedy],
        ..Guarantee::default()
    };
    vec![
        guarantee(Invariant::Atomic.key(), "All commit, or none does", waiting),
        guarantee(Invariant::Unblocked.key(), "No participant stays blocked", paxos),
    ]
}
