//! The events of a run, in words.

mod brokers;
mod consumers;
mod group;
mod records;

use super::Observation;
use draw::scene::Subject;
use explainer::{Event, Tone};
use std::rc::Rc;

/// The maximum number of events that a run reports.
const MAX_EVENTS: usize = 2_000;

impl Observation<'_> {
    /// The texts have the model's ids, such as C1.
    pub fn add_event(&mut self, head: String, text: String, tone: Tone, subject: Option<Subject>) {
        let (head, text) = match self.seen.events.len() {
            MAX_EVENTS.. => return,
            n if n + 1 == MAX_EVENTS => {
                let text = "This run has too many events to list the rest. The picture, the \
                            figures and the checks go on.";
                ("More events are left out".to_string(), text.to_string())
            }
            _ => (head, text),
        };
        let naming = self.naming();
        let caption = Event {
            at: self.at,
            head: naming.with_names(&head),
            text: naming.with_names(&text),
            tone,
            subject,
        };
        Rc::make_mut(&mut self.seen.captions).push(caption);
        Rc::make_mut(&mut self.seen.events).push(Event { at: self.at, head, text, tone, subject });
    }
}
