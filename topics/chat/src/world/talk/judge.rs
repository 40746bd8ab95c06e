//! The checks of a conversation. They look at the screens, as a user would.

use super::{Client, Talk};
use crate::model::MessageId;
use crate::readouts::Invariant;
use explainer::Tone;

/// The accepted messages on a screen from top to bottom. One that stands there twice has no clear
/// place, and is left out.
fn placed(client: &Client) -> Vec<MessageId> {
    client
        .device
        .entries()
        .map(|entry| entry.message)
        .filter(|message| client.device.copies(*message) == 1)
        .collect()
}

impl Talk {
    pub fn shown_twice(&self, client: &Client) -> Option<MessageId> {
        client
            .device
            .entries()
            .map(|entry| entry.message)
            .filter(|it| client.device.copies(*it) > 1)
            .last()
    }

    /// An answer, and the message that it answers and stands above.
    pub fn early_answer(&self, client: &Client) -> Option<(MessageId, MessageId)> {
        let placed = placed(client);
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

    pub(super) fn judge_screen(&mut self, index: usize) {
        let client = &self.clients[index];
        let twice =
            self.shown_twice(client).map(|message| format!("shows {} twice", self.quoted(message)));
        let above =
            |upper, lower| format!("shows {} above {}", self.quoted(upper), self.quoted(lower));
        let early = self.early_answer(client).map(|(answer, question)| above(answer, question));
        let other = self
            .disagreement(client)
            .map(|(upper, lower, name)| above(upper, lower) + ", unlike " + name);
        for (claim, fault, text) in [
            (Invariant::Once, twice, "Nothing tells the retry from a new message."),
            (Invariant::Causal, early, "The answer stands before its question."),
            (Invariant::SameOrder, other, "Each device keeps the order of arrival."),
        ] {
            if let Some(fault) = fault.filter(|_| !self.journal.violations.contains(claim)) {
                self.violate(claim, index, &fault, text);
            }
        }
    }

    /// While no packet is under way, nothing will bring a connected device what it lacks.
    pub(super) fn judge_at_rest(&mut self) {
        if !self.flights.is_empty() {
            return;
        }
        for index in 0..self.clients.len() {
            for message in 0..self.messages.len() as MessageId {
                let client = &self.clients[index];
                let is_due = client.is_connected() && self.message(message).acked.is_some();
                if is_due
                    && client.device.copies(message) == 0
                    && !client.missing.contains(&message)
                {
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

    fn violate(&mut self, claim: Invariant, client: usize, fault: &str, text: &str) {
        self.journal
            .violations
            .add_with(claim, self.now, || format!("{} {fault}.", self.clients[client].name));
        self.tell_of(client, Tone::Bad, fault, text);
    }
}
