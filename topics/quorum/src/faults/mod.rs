//! The guarantees that “Try to break it” tests, their remedies, and the sentences of a
//! counterexample.

mod cassandra;
mod episodes;

pub use cassandra::COMMIT_LOG;

use crate::invariant::Invariant;
use crate::model::level::Level;
use crate::picture::Extra;
use crate::protocol::HOP;
use crate::settings::*;
use crate::types::PerDataCentre;
use draw::scene::Subject;
use episodes::Episodes;
use explainer::faults::{Guarantee, Move, Plan, Premise, Remedy, logged_sentence, settings_of};
use explainer::settings::Choice;
use explainer::{Assignment, Event, OptionalPart, Player, Tone};

pub fn plan(run: &dyn Player) -> Result<Plan, String> {
    let settings: Settings = settings_of(run);
    let [w, r] = quorum_sizes(&settings);
    if usize::from(r.max(w)) > settings.replication_factor() {
        return Err("A consistency level needs more replicas than there are. Lower it, or add \
                    replicas."
            .into());
    }
    let episodes = Episodes::new(&settings, &run.overlay().names);
    Ok(Plan {
        setup: setup(&settings),
        workload_settings: vec![Setting::Load.to(0)],
        guarantees: guarantees(&settings),
        workload: episodes.workload(),
        operations: 1,
        faults: episodes.faults(),
        most_faults: 3,
        window: episodes.window(),
        sentence,
    })
}

fn guarantees(settings: &Settings) -> Vec<Guarantee> {
    let is_cassandra =
        settings.driver != Driver::None || (settings.has_named_level() && !is_sloppy(settings));
    let (remedies, monotonic_remedies) = if is_cassandra {
        (cassandra::remedies(settings), cassandra::monotonic_remedies(settings))
    } else {
        (remedies(settings), monotonic_remedies(settings))
    };
    let premises = |with_reads| {
        if is_cassandra { cassandra::premises(settings, with_reads) } else { Vec::new() }
    };
    let of_reads = |check: Invariant, title, remedies, also: Option<Setting>| Guarantee {
        check: check.key(),
        title,
        parts: vec![Extra::Coordinators.key()],
        remedies,
        premises: premises(true)
            .into_iter()
            .chain(also.map(|setting| Premise::new(setting, "")))
            .collect(),
        ..Guarantee::default()
    };
    let of_sessions = |guarantee| Guarantee {
        not_judged: cassandra::doubt_about_sessions(settings),
        ..guarantee
    };
    vec![
        of_reads(Invariant::Strong, "A read sees the latest write", remedies.clone(), None),
        of_sessions(of_reads(
            Invariant::ReadYourWrites,
            "You see your own writes",
            remedies.clone(),
            None,
        )),
        if settings.deletes {
            // No setting helps against an outage that outlasts the grace period.
            of_reads(
                Invariant::StaysDeleted,
                "Deleted data stays deleted",
                Vec::new(),
                Some(Setting::GraceDays),
            )
        } else {
            let repair = Some(Setting::ReadRepair);
            of_sessions(of_reads(
                Invariant::MonotonicReads,
                "Reads never go back in time",
                monotonic_remedies,
                repair,
            ))
        },
        Guarantee {
            check: Invariant::Durable.key(),
            title: "No acknowledged write is lost",
            parts: vec![Extra::Stamps.key()],
            remedies,
            premises: premises(false),
            not_judged: cassandra::doubt_about_durability(settings),
            ..Guarantee::default()
        },
    ]
}

/// How many replicas a write and a read wait for, if their coordinator is in the first data centre.
fn quorum_sizes(settings: &Settings) -> [u8; 2] {
    let mut placed = PerDataCentre::default();
    (0..settings.replication_factor()).for_each(|node| placed[node % settings.data_centres] += 1);
    [settings.level_of_writes(), settings.level_of_reads()]
        .map(|level| level.needed(&settings.factors(level, placed), 0))
}

fn is_sloppy(settings: &Settings) -> bool {
    settings.sloppy_quorum && !settings.dead_after.is_zero()
}

fn setup(settings: &Settings) -> String {
    let n = settings.replication_factor();
    let [w, r] = [settings.level_of_writes(), settings.level_of_reads()].map(|level| match level {
        Level::Count(count) => n.min(count.into()).to_string(),
        named => named.name().into(),
    });
    let store = match settings.driver {
        _ if is_sloppy(settings) => "Sloppy quorum, ".into(),
        Driver::None | Driver::Unknown => String::new(),
        driver => format!("{}, ", driver.label()),
    };
    format!("{store}N = {n}, W = {w}, R = {r}")
}

fn remedy(name: &str, setting: Assignment) -> Remedy {
    Remedy::new(name, vec![setting])
}

/// The candidates for a store like Dynamo, the cheapest first.
fn remedies(settings: &Settings) -> Vec<Remedy> {
    let mut all = Vec::new();
    if is_sloppy(settings) {
        all.push(remedy("a strict quorum", Setting::SloppyQuorum.to(false)));
    }
    if settings.write_level == WriteLevel::Count {
        let [_, r] = quorum_sizes(settings);
        let w = (settings.replication_factor() + 1 - usize::from(r)).min(LARGEST_QUORUM);
        if w > settings.write_quorum {
            all.push(remedy(&format!("W = {w}"), Setting::WriteQuorum.to(w)));
        }
    }
    all.push(remedy(
        "vector clocks",
        Setting::ConflictResolution.to(ConflictResolution::VectorClocks),
    ));
    all
}

/// Reads are monotonic if they overlap each other, and each repairs its quorum before it returns.
fn monotonic_remedies(settings: &Settings) -> Vec<Remedy> {
    let mut cure = remedy("blocking read repair", Setting::ReadRepair.to(ReadRepair::Blocking));
    let [_, r] = quorum_sizes(settings);
    if 2 * usize::from(r) <= settings.replication_factor() {
        cure.name = "QUORUM reads that repair".into();
        cure.settings.push(Setting::ReadLevel.to(ReadLevel::Quorum));
    }
    if is_sloppy(settings) {
        cure.name = "strict, repaired quorums".into();
        cure.settings.push(Setting::SloppyQuorum.to(false));
    }
    vec![cure]
}

fn sentence(step: &Move, events: &[Event]) -> String {
    let logged = logged_sentence(step, events);
    match (link::call::read(&step.action), decision_and_answer(events)) {
        (Ok(Action::Cut(_)), _) => events.first().map_or(logged, |cut| first_sentence(cut).into()),
        (Ok(Action::Read(..)), Some((decision, answer))) => {
            format!("{}. {} {}", step.label, decision.text, answer.head)
        }
        (Ok(Action::Write(..) | Action::Delete(..)), Some((_, answer))) => {
            if is_overtaken(events, answer) {
                format!("{logged} It is unfinished when the next request begins.")
            } else {
                format!("{logged} {}", first_sentence(answer))
            }
        }
        _ => logged,
    }
}

/// Whether a later operation begins before this answer.
fn is_overtaken(events: &[Event], answer: &Event) -> bool {
    let next_op = answer.subject.map(|op| Subject { id: op.id + 1, ..op });
    events.iter().any(|it| it.subject == next_op && it.at < answer.at)
}

fn first_sentence(event: &Event) -> &str {
    event.text.split_inclusive(". ").next().unwrap_or_default().trim_end()
}

/// The events that end the operation with which a log begins. The answer reaches the client one hop
/// after the decision.
fn decision_and_answer(events: &[Event]) -> Option<(&Event, &Event)> {
    /// The request, and its arrival or refusal.
    const OPENING_EVENTS: usize = 2;
    let op = events.first()?.subject;
    let later: Vec<_> = events
        .iter()
        .filter(|it| it.subject == op && it.tone != Tone::Bad)
        .skip(OPENING_EVENTS)
        .collect();
    later
        .iter()
        .rev()
        .find_map(|answer| Some((*later.iter().rfind(|it| it.at + HOP == answer.at)?, *answer)))
}
