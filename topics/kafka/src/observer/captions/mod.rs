//! Writes the list of events that the user reads beside the picture. Each `caption_…` method adds
//! one event: a headline, a text that explains it, and the subject that it is about.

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
    /// Adds an event at the present time. Its texts call consumers by their ids, such as C1. A
    /// second copy is stored with the names that the user has chosen.
    pub fn add_event(
        &mut self,
        mut head: String,
        mut text: String,
        tone: Tone,
        subject: Option<Subject>,
    ) {
        if self.observer.events.len() >= MAX_EVENTS {
            return;
        }
        let is_last = self.observer.events.len() + 1 == MAX_EVENTS;
        if is_last {
            head = "More events are left out".into();
            text = "This run has too many events to list the rest. The picture, the figures and \
                    the checks go on."
                .into();
        }

        let naming = self.naming();
        let caption = Event {
            at: self.at,
            head: naming.with_names(&head),
            text: naming.with_names(&text),
            tone,
            subject,
        };
        Rc::make_mut(&mut self.observer.captions).push(caption);
        self.observer.events.push(Event { at: self.at, head, text, tone, subject });
    }
}
