//! The one sentence: under the databases, or above the coordinators.

use super::Stage;
use super::coordinators::successor;
use crate::model::{COORDINATOR, FIRST_PARTICIPANT, Outcome, Point, State, Variant};
use crate::record::{self, Incident};
use cluster::NodeId;
use sketch::{Sketch, Text};

pub fn draw(sketch: &mut Sketch, stage: &Stage) {
    let is_above = stage.layout.note.y < stage.layout.wires.y;
    let (id, words) = if is_above { about_decision(stage) } else { note(stage) };
    let words = about_action(stage).unwrap_or_else(|| words.replace('@', &stage.world.name(id)));
    let card = stage.layout.card(id);
    // In Percolator's table, a line to an upper row would cross the rows below it.
    let target = match stage.is_table() && id != stage.setup.participants {
        _ if is_above => card.top_middle(),
        true => card.right_middle().right(sketch.space.medium),
        false if stage.layout.queue(id).y > card.bottom() => {
            card.bottom_left().right(sketch.space.tiny)
        }
        false if stage.is_table() => card.bottom_middle(),
        false => card.point(0.08, 1.0),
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
        (true, true) if record::blocked(stage.world).is_empty() => {
            "@ has decided, and told the banks."
        }
        (true, true) => "This one write decides for all banks.",
        (true, false) => "Nothing is decided until it is in this log.",
        (false, true) => "@ is down, but its log can still be read.",
        (false, false) => "@ has crashed before it could decide.",
    };
    (COORDINATOR, words)
}

/// The database that the note is about, and its words, in which `@` stands for that database.
fn note(stage: &Stage) -> (NodeId, &'static str) {
    let world = stage.world;
    let committed = record::ended_with(world, Outcome::Commit);
    let aborted = record::ended_with(world, Outcome::Abort);
    let last = stage.setup.participants;
    let doubting = record::blocked(world).last().copied();
    let crashed = record::participants_that(world, State::is_in_doubt)
        .into_iter()
        .find(|id| !world.is_up(*id));
    if let Some(id) = aborted.last().filter(|_| !committed.is_empty()) {
        return (*id, "@ has aborted what another bank has committed.");
    }
    if let Some(note) = cause(stage).filter(|_| crashed.is_none()) {
        return note;
    }
    let running = stage.setup.coordinators().into_iter().filter(|id| world.is_up(*id)).count();
    let lacks_majority = stage.setup.tolerated > 0 && running <= usize::from(stage.setup.tolerated);
    let is_fixed = world.is_up(COORDINATOR)
        && record::state(world, COORDINATOR) == State::Ended(Outcome::Commit);
    match (crashed, doubting) {
        (Some(id), _) => (id, "@ is down, with its promise on its disk."),
        (_, Some(id)) if stage.is_table() => match record::state(world, FIRST_PARTICIPANT) {
            State::Ended(_) => (id, "The primary lock is gone, but @ is still locked."),
            _ => (FIRST_PARTICIPANT, "The primary lock on @ stands for the whole transaction."),
        },
        (_, Some(id)) if lacks_majority => (id, "@ waits, and most coordinators are down."),
        (_, Some(id)) if is_fixed => (id, "The outcome is fixed, but @ has not heard it."),
        (_, Some(id)) if record::time_in_doubt(world, id) > world.settings.timeout.micros() => {
            (id, "@ has voted yes, and still holds its lock.")
        }
        (_, Some(id)) if record::state(world, id) == State::Precommitted => {
            (id, "@ knows that all have voted yes.")
        }
        (_, Some(id)) if !world.is_up(COORDINATOR) => {
            (id, "@ has voted yes, and may not decide alone.")
        }
        (_, Some(id)) => (id, "@ has voted yes, and does not know the outcome yet."),
        _ if committed.len() == usize::from(last) && successor(stage).is_some() => {
            (last, "The new leader found the yes votes, and all have committed.")
        }
        _ if committed.len() == usize::from(last) => {
            (last, "All have committed, and the locks are free.")
        }
        _ if aborted.len() == usize::from(last) && stage.has_voted_no(last) => {
            (last, "@ voted no, so no balance has changed.")
        }
        _ if aborted.len() == usize::from(last) => {
            (last, "All have aborted, and no balance has changed.")
        }
        _ => {
            let id = record::participants_that(world, |state| state == State::Working)
                .last()
                .copied()
                .unwrap_or(last);
            match stage.setup.variant {
                Variant::OnePhase if !world.is_up(id) => {
                    (id, "@ has crashed, and forgotten the payment.")
                }
                _ if !world.is_up(id) => (id, "@ is down, and had promised nothing."),
                Variant::Percolator => {
                    (id, "A reader follows the newest write record to the data.")
                }
                _ => (id, "@ has locked its row, and has the change only in memory."),
            }
        }
    }
}

/// How a database has come to its state, if not in the usual way.
fn cause(stage: &Stage) -> Option<(NodeId, &'static str)> {
    stage.setup.participants().filter(|id| stage.world.is_up(*id)).find_map(|id| {
        let node = stage.world.node(id)?;
        let words = match (stage.world.record.row(id).incident, node.state().outcome()) {
            _ if node.machine.leads() => "@ has taken over from the coordinator.",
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
