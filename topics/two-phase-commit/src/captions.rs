//! The sentences of the event log, and the words for states and log entries.

use crate::model::{Entry, FIRST_PARTICIPANT, Outcome, State, Variant};
use crate::{World, record};
use cluster::NodeId;
use explainer::Tone;

pub fn begin(world: &mut World) {
    let payees: Vec<_> = world.settings.setup().participants().skip(1).collect();
    let head =
        format!("A transaction moves money from B to {}.", cluster::names(&payees, world.count()));
    let text = match world.settings.variant {
        Variant::Percolator => "The client has kept its writes to itself so far. Now it commits.",
        _ => "Each database has changed and locked its row. It has yet to commit.",
    };
    world.log_event(Tone::Plain, None, &head, text);
}

pub fn announce_log_entry(world: &mut World, id: NodeId, entry: Entry) {
    let setup = world.settings.setup();
    let is_participant = setup.participants().contains(&id);
    let is_row = setup.variant == Variant::Percolator;
    let (does, text) = match entry {
        Entry::Prepared if is_row && id == FIRST_PARTICIPANT => (
            "stores the data and the primary lock",
            "This row will hold the outcome of the whole transaction.",
        ),
        Entry::Prepared if is_row => {
            ("stores the data and a lock", "The lock names the primary row, B.")
        }
        Entry::Prepared => {
            ("has prepared", "The change is on its disk, so it can promise to commit.")
        }
        Entry::Precommit => {
            ("logs pre-commit", "It now knows that every participant has voted yes.")
        }
        Entry::Decided(Outcome::Commit) if is_row => {
            ("commits", "A write record replaces the lock, and points to the data.")
        }
        Entry::Decided(Outcome::Abort) if is_row => {
            ("rolls back", "A rollback record refuses any late request.")
        }
        Entry::Decided(Outcome::Commit) if is_participant => {
            ("commits", "The new balance is visible, and the lock is free.")
        }
        Entry::Decided(Outcome::Abort) if is_participant => {
            ("aborts", "The old balance stays, and the lock is free.")
        }
        Entry::Decided(Outcome::Commit) => {
            ("has the outcome: commit", "The participants have yet to hear it.")
        }
        Entry::Decided(Outcome::Abort) => {
            ("has the outcome: abort", "An abort needs no forced log write.")
        }
        Entry::End => {
            ("may forget the transaction", "Every participant has acknowledged the outcome.")
        }
        Entry::Promised(_) => {
            ("promises a new ballot", "It will accept nothing from an older ballot.")
        }
        Entry::Accepted(_, Outcome::Commit) => {
            ("stores the yes votes", "They count once a majority of the coordinators has them.")
        }
        Entry::Accepted(_, Outcome::Abort) => {
            ("accepts abort", "The leader has found no stored votes.")
        }
    };
    let is_split = [Outcome::Commit, Outcome::Abort]
        .iter()
        .all(|outcome| !record::ended_with(world, *outcome).is_empty());
    log_action(world, if is_split { Tone::Bad } else { Tone::Plain }, id, does, text);
}

/// Logs what a node does, and names it by its role, as the lessons do.
fn log_action(world: &mut World, tone: Tone, id: NodeId, does: &str, text: &str) {
    let role = if !world.settings.setup().participants().contains(&id) {
        "Coordinator"
    } else if world.settings.variant == Variant::Percolator {
        "Row"
    } else {
        "Database"
    };
    world.log_event(tone, Some(id), &format!("{role} {} {does}.", world.name(id)), text);
}

/// Logs only a participant's first timeout in doubt, because the later ones repeat it.
pub fn timed_out(world: &mut World, id: NodeId) {
    let is_first = record::time_in_doubt(world, id) < 2 * world.settings.timeout.micros();
    if is_first && record::blocked_participants(world).contains(&id) {
        let text = match world.settings.variant {
            Variant::Percolator => {
                "Its lock has expired, so a waiting reader checks the primary row."
            }
            _ => "It has voted yes, and its timeout has passed.",
        };
        log_action(world, Tone::Warn, id, "has heard no outcome", text);
    }
}

pub fn state_word(variant: Variant, state: State) -> &'static str {
    match (state, variant) {
        (State::Working, Variant::Percolator) => "unchanged",
        (State::Working, _) => "working",
        (State::Prepared, Variant::Percolator) => "locked",
        (State::Prepared | State::Precommitted, _) => "in doubt",
        (State::Ended(Outcome::Commit), _) => "committed",
        (State::Ended(Outcome::Abort), _) => "aborted",
    }
}

pub fn entry_words(entry: Entry) -> String {
    match entry {
        Entry::Prepared => "prepared".into(),
        Entry::Precommit => "pre-commit".into(),
        Entry::Decided(Outcome::Commit) => "commit".into(),
        Entry::Decided(Outcome::Abort) => "abort".into(),
        Entry::End => "end".into(),
        Entry::Promised(ballot) => format!("ballot {ballot}"),
        Entry::Accepted(_, Outcome::Commit) => "all yes".into(),
        Entry::Accepted(_, Outcome::Abort) => "no".into(),
    }
}
