//! Checks the invariants of a conversation by looking at the screens, as a user would: no message
//! is missing or duplicated, no answer is above its question, and all devices agree on the order.

use super::{Client, Talk};
use crate::model::MessageId;
use crate::readouts::Invariant;
use explainer::Tone;

/// The accepted messages on a screen from top to bottom. One that is there twice has no clear
/// place, and is left out.
fn ordered_messages(client: &Client) -> Vec<MessageId> {
    client
        .device
        .entries()
        .map(|entry| entry.message)
        .filter(|message| client.device.copies(*message) == 1)
        .collect()
}

impl Talk {
    /// The last message that is on the device's screen more than once.
    pub fn shown_twice(&self, client: &Client) -> Option<MessageId> {
        client
            .device
            .entries()
            .map(|entry| entry.message)
            .filter(|message| client.device.copies(*message) > 1)
            .last()
    }

    /// The first pair of an answer and its question in which the answer is higher on the screen.
    pub fn early_answer(&self, client: &Client) -> Option<(MessageId, MessageId)> {
        let placed = ordered_messages(client);
        placed.iter().enumerate().find_map(|(place, answer)| {
            let question = self.message(*answer).answers?;
            placed[place..].contains(&question).then_some((*answer, question))
        })
    }

    /// Two messages in the order of this device, and a device that has them the other way round.
    pub fn disagreement(&self, client: &Client) -> Option<(MessageId, MessageId, &'static str)> {
        // Without ids, two devices may have different copies of a message. So copies are compared,
        // by their stamps.
        self.clients.iter().find_map(|other| {
            let has = |client: &Client, stamp: u64| {
                client.device.entries().any(|entry| entry.stamp == stamp)
            };
            let ours = client.device.entries().filter(|entry| has(other, entry.stamp));
            let theirs = other.device.entries().filter(|entry| has(client, entry.stamp));
            let (first, second) =
                ours.zip(theirs).find(|(ours, theirs)| ours.message != theirs.message)?;
            Some((first.message, second.message, other.name))
        })
    }

    /// Checks a screen after it has changed. Each invariant is reported only the first time.
    pub(super) fn check_screen(&mut self, index: usize) {
        let client = &self.clients[index];
        let twice =
            self.shown_twice(client).map(|message| format!("shows {} twice", self.quoted(message)));
        let above =
            |upper, lower| format!("shows {} above {}", self.quoted(upper), self.quoted(lower));
        let early = self.early_answer(client).map(|(answer, question)| above(answer, question));
        let disagreeing = self
            .disagreement(client)
            .map(|(upper, lower, name)| above(upper, lower) + ", unlike " + name);

        for (claim, fault, text) in [
            (Invariant::Once, twice, "Nothing tells the retry from a new message."),
            (Invariant::Causal, early, "The answer stands before its question."),
            (Invariant::SameOrder, disagreeing, "Each device keeps the order of arrival."),
        ] {
            if let Some(fault) = fault
                && !self.journal.violations.contains(claim)
            {
                self.violate(claim, index, &fault, text);
            }
        }
    }

    /// Looks for acknowledged messages that a connected device lacks. They count as missing only
    /// when no packet is under way, because nothing can bring them then.
    pub(super) fn check_for_missing_messages(&mut self) {
        if !self.flights.is_empty() {
            return;
        }
        for index in 0..self.clients.len() {
            for message in 0..self.messages.len() as MessageId {
                let client = &self.clients[index];
                let should_have = client.is_connected() && self.message(message).acked.is_some();
                let is_reported = client.missing.contains(&message);
                if should_have && !is_reported && client.device.copies(message) == 0 {
                    self.clients[index].missing.push(message);
                    let fault = format!("lacks {}", self.quoted(message));
                    self.violate(
                        Invariant::Complete,
                        index,
                        &fault,
                        "The message counts as sent, but nothing will bring it.",
                    );
                }
            }
        }
    }

    fn violate(&mut self, claim: Invariant, client_index: usize, fault: &str, text: &str) {
        self.journal
            .violations
            .add_with(claim, self.now, || format!("{} {fault}.", self.clients[client_index].name));
        self.record_about(client_index, Tone::Bad, fault, text);
    }
}
