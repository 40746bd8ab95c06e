//! Words one step of a counterexample that “Try to break it” has found, from the run's event log.

use crate::protocol::HOP;
use crate::settings::Action;
use draw::scene::Subject;
use explainer::faults::{Move, logged_sentence};
use explainer::{Event, Tone};

/// The two events that end an operation.
struct Ending<'a> {
    /// The last event at the coordinator before it answers.
    decision: &'a Event,
    /// The client has its result.
    answer: &'a Event,
}

/// `events` is the log from the step's own event to the failure.
pub fn sentence(step: &Move, events: &[Event]) -> String {
    let logged = logged_sentence(step, events);
    let Ok(action) = link::call::read(&step.action) else { return logged };

    match (action, ending_of_first_operation(events)) {
        (Action::Cut(_), _) => events.first().map_or(logged, |cut| first_sentence(cut).into()),
        (Action::Read(..), Some(Ending { decision, answer })) => {
            format!("{}. {} {}", step.label, decision.text, answer.head)
        }
        (Action::Write(..) | Action::Delete(..), Some(Ending { answer, .. })) => {
            if next_operation_begins_before(events, answer) {
                format!("{logged} It is unfinished when the next request begins.")
            } else {
                format!("{logged} {}", first_sentence(answer))
            }
        }
        _ => logged,
    }
}

fn next_operation_begins_before(events: &[Event], answer: &Event) -> bool {
    let next_op = answer.subject.map(|op| Subject { id: op.id + 1, ..op });
    events.iter().any(|event| event.subject == next_op && event.at < answer.at)
}

fn first_sentence(event: &Event) -> &str {
    event.text.split_inclusive(". ").next().unwrap_or_default().trim_end()
}

/// Finds the end of the operation with which `events` begins. Events have no kinds, so it looks for
/// the last pair that is one `HOP` apart: the time from the coordinator to the client.
fn ending_of_first_operation(events: &[Event]) -> Option<Ending<'_>> {
    /// The request, and its arrival or refusal. These are one hop apart, too.
    const OPENING_EVENTS: usize = 2;

    let operation = events.first()?.subject;
    let candidates: Vec<&Event> = events
        .iter()
        .filter(|event| event.subject == operation && event.tone != Tone::Bad)
        .skip(OPENING_EVENTS)
        .collect();

    for &answer in candidates.iter().rev() {
        if let Some(&decision) = candidates.iter().rfind(|event| event.at + HOP == answer.at) {
            return Some(Ending { decision, answer });
        }
    }
    None
}
