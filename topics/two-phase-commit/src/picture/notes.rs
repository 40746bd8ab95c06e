//! Chooses and draws the *note*: one sentence under the databases or above the coordinators, with
//! a line to the node that it is about. In the sentences here, `@` stands for that node's name.

use super::Stage;
use super::coordinators::successor;
use crate::model::{COORDINATOR, FIRST_PARTICIPANT, Outcome, Point, State, Variant};
use crate::record::{self, Incident};
use cluster::NodeId;
use explainer::Simulation;
use sketch::{Sketch, Text};

pub fn draw(sketch: &mut Sketch, stage: &Stage) {
    let is_above = stage.layout.note.y < stage.layout.wires.y;
    let (id, words) = if is_above { about_decision(stage) } else { note(stage) };
    let words = about_action(stage).unwrap_or_else(|| words.replace('@', &stage.world.name(id)));
    let card = stage.layout.card(id);

    // In Percolator's table, a line to an upper row would cross the rows below it.
    let is_upper_row = stage.is_table() && id != stage.setup.participants;
    let target = if is_above {
        card.top_middle()
    } else if is_upper_row {
        card.right_middle().right(sketch.space.medium)
    } else if stage.layout.queue(id).y > card.bottom() {
        card.bottom_left().right(sketch.space.tiny)
    } else if stage.is_table() {
        card.bottom_middle()
    } else {
        card.point(0.08, 1.0)
    };
    sketch.note(stage.layout.note, Text::note(&words), target);
}

/// Names a fresh action whose consequences take a while: a new transaction, or a change of the
/// network.
fn about_action(stage: &Stage) -> Option<String> {
    let world = stage.world;
    let event = world.fresh_action()?;
    if world.record.round == 1 || event.at != world.record.began {
        let is_latest = world.events().last() == Some(event);
        return if is_latest && event.subject.is_none() { Some(event.head.clone()) } else { None };
    }
    Some(match world.settings.points().find(|(point, ..)| Some(*point) == world.record.crash)? {
        (Point::Never, ..) => "A new transaction begins, with no crash planned.".into(),
        (.., label) => format!("New transaction. To crash: {label}."),
    })
}

fn about_decision(stage: &Stage) -> (NodeId, &'static str) {
    if let Some(id) = successor(stage) {
        return (id, "@ has the votes too, and has taken over.");
    }
    let is_decided = record::state(stage.world, COORDINATOR).outcome().is_some();
    let words = match (stage.world.is_up(COORDINATOR), is_decided) {
        (true, true) if record::blocked_participants(stage.world).is_empty() => {
            "@ has decided, and told the banks."
        }
        (true, true) => "This one write decides for all banks.",
        (true, false) => "Nothing is decided until it is in this log.",
        (false, true) => "@ is down, but its log can still be read.",
        (false, false) => "@ has crashed before it could decide.",
    };
    (COORDINATOR, words)
}

/// The database whose situation matters most, and a sentence on it.
fn note(stage: &Stage) -> (NodeId, &'static str) {
    let world = stage.world;
    let has_committed = !record::ended_with(world, Outcome::Commit).is_empty();
    if has_committed && let Some(id) = record::ended_with(world, Outcome::Abort).last() {
        return (*id, "@ has aborted what another bank has committed.");
    }

    let in_doubt = record::participants_that(world, State::is_in_doubt);
    if let Some(crashed) = in_doubt.into_iter().find(|id| !world.is_up(*id)) {
        return (crashed, "@ is down, with its promise on its disk.");
    }
    if let Some(note) = cause(stage) {
        return note;
    }
    match record::blocked_participants(world).last() {
        Some(&id) => about_doubt(stage, id),
        None => without_doubt(stage),
    }
}

/// The note on a running database that is in doubt.
fn about_doubt(stage: &Stage, id: NodeId) -> (NodeId, &'static str) {
    let world = stage.world;
    if stage.is_table() {
        return match record::state(world, FIRST_PARTICIPANT) {
            State::Ended(_) => (id, "The primary lock is gone, but @ is still locked."),
            _ => (FIRST_PARTICIPANT, "The primary lock on @ stands for the whole transaction."),
        };
    }

    let running = stage.setup.coordinators().into_iter().filter(|id| world.is_up(*id)).count();
    let lacks_majority = stage.setup.tolerated > 0 && running <= usize::from(stage.setup.tolerated);
    let is_fixed = world.is_up(COORDINATOR)
        && record::state(world, COORDINATOR) == State::Ended(Outcome::Commit);
    let words = if lacks_majority {
        "@ waits, and most coordinators are down."
    } else if is_fixed {
        "The outcome is fixed, but @ has not heard it."
    } else if record::time_in_doubt(world, id) > world.settings.timeout.micros() {
        "@ has voted yes, and still holds its lock."
    } else if record::state(world, id) == State::Precommitted {
        "@ knows that all have voted yes."
    } else if !world.is_up(COORDINATOR) {
        "@ has voted yes, and may not decide alone."
    } else {
        "@ has voted yes, and does not know the outcome yet."
    };
    (id, words)
}

/// The note while no database is in doubt: all have ended, or some have not voted yet.
fn without_doubt(stage: &Stage) -> (NodeId, &'static str) {
    let world = stage.world;
    let last = stage.setup.participants;
    let all_ended_with = |outcome| record::ended_with(world, outcome).len() == usize::from(last);
    if all_ended_with(Outcome::Commit) {
        return match successor(stage) {
            Some(_) => (last, "The new leader found the yes votes, and all have committed."),
            None => (last, "All have committed, and the locks are free."),
        };
    }

    if all_ended_with(Outcome::Abort) {
        if stage.has_voted_no(last) {
            return (last, "@ voted no, so no balance has changed.");
        }
        return (last, "All have aborted, and no balance has changed.");
    }

    let working = record::participants_that(world, |state| state == State::Working);
    let id = working.last().copied().unwrap_or(last);
    let words = match (stage.setup.variant, world.is_up(id)) {
        (Variant::OnePhase, false) => "@ has crashed, and forgotten the payment.",
        (_, false) => "@ is down, and had promised nothing.",
        (Variant::Percolator, true) => "A reader follows the newest write record to the data.",
        (_, true) => "@ has locked its row, and has the change only in memory.",
    };
    (id, words)
}

/// How a database has come to its state, if not in the usual way.
fn cause(stage: &Stage) -> Option<(NodeId, &'static str)> {
    stage.setup.participants().filter(|id| stage.world.is_up(*id)).find_map(|id| {
        let node = stage.world.node(id)?;
        if node.machine.leads() {
            return Some((id, "@ has taken over from the coordinator."));
        }

        let words = match (stage.world.record.row(id).incident, node.state().outcome()) {
            (Some(Incident::Restarted), None) => "@ has restarted, and holds its lock again.",
            (Some(Incident::Restarted), Some(_)) => "@ has restarted, and then learnt the outcome.",
            (Some(Incident::EndedByOperator), Some(_)) => {
                "An operator has ended the transaction on @."
            }
            (Some(Incident::EndedOnItsOwn), Some(_)) => "@ has ended the transaction on its own.",
            (Some(Incident::LockExpired), Some(Outcome::Abort)) => {
                "The lock on @ expired, and was rolled back."
            }
            (Some(Incident::LockExpired), Some(Outcome::Commit)) => {
                "The lock on @ expired, and was rolled forward."
            }
            _ => return None,
        };
        Some((id, words))
    })
}
