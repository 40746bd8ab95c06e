//! Reports a node's variables to the lesson “The algorithm”.

use crate::model::{Outcome, State};
use crate::server::Node;
use cluster::NodeSet;
use sim::{trace, trace_state};

pub fn report_variables(node: &Node) {
    if !trace::is_on() {
        return;
    }
    // The picture shows a new state only when it is on disk.
    let note = if node.waits_for_disk() { " (writing)" } else { "" };

    if let Some(coordinator) = node.machine.as_coordinator() {
        let decision = coordinator.votes.decision.map_or("none", Outcome::word);
        trace_state!("decision", "{decision}{note}");
        trace_state!("sets", "{}; {}", set(coordinator.votes.yes), set(coordinator.done));
    }
    if let Some(participant) = node.machine.as_participant() {
        let state = match participant.state {
            State::Working => "working",
            State::Prepared | State::Precommitted => "prepared",
            State::Ended(outcome) => outcome.word(),
        };
        trace_state!("state", "{state}{note}");
    }
}

/// “{B, C}”.
fn set(nodes: NodeSet) -> String {
    let names: Vec<String> = cluster::members(nodes).map(|id| cluster::letter(id).into()).collect();
    format!("{{{}}}", names.join(", "))
}
