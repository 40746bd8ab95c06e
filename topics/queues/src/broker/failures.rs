//! What becomes of a message whose delivery fails: it goes back into the queue, is lost, or becomes
//! a *dead letter*, which is set aside in a queue of its own.
//!
//! `index` always identifies a subscriber's queue. A request's `tag` is the worker that had it
//! last.

use super::Broker;
use crate::readouts::Invariant;
use crate::records::Mishap;
use crate::settings::Ack;
use explainer::Tone;
use flow::{Outcome, Request, System};

impl Broker {
    /// Puts a message back into its queue, unless it has reached the limit on deliveries.
    pub(super) fn requeue(&mut self, system: &mut System, request: Request, mishap: Mishap) {
        let index = self.queue_of(request.tag as usize);
        let retries = request.retries.saturating_add(1);
        if self.settings.delivery_limit().is_some_and(|limit| usize::from(retries) >= limit) {
            return self.discard(
                system,
                index,
                Request { retries, ..request },
                Mishap::OutOfDeliveries,
            );
        }

        let why = match mishap {
            Mishap::TimedOut => "Its visibility timeout is over, and nobody has deleted it.",
            Mishap::Disconnected => {
                "Its consumer’s connection has closed without an acknowledgement."
            }
            _ => "Its consumer has rejected it.",
        };
        self.log_message_event(system, Tone::Warn, &request, "goes back into the queue", why);
        self.report(system, mishap, index, request);
        self.queues[index].put_back(self.settings.queue_type(), Request { retries, ..request });
    }

    /// Disposes of a message that a queue gives up. It is lost, unless there is a dead-letter
    /// queue.
    pub(super) fn discard(
        &mut self,
        system: &mut System,
        index: usize,
        request: Request,
        cause: Mishap,
    ) {
        if !self.settings.has_dead_letter_queue() {
            return self.lose(system, index, request, cause);
        }
        let (mishap, why) = match cause {
            Mishap::Dropped => (Mishap::PushedOut, "The full queue has dropped it."),
            _ => (Mishap::DeadLetter, "It has been delivered too often."),
        };
        self.queues[index].dead_letters.push(request);
        self.report(system, mishap, index, request);
        self.log_message_event(system, Tone::Warn, &request, "goes to the dead-letter queue", why);
        system.answer(request, Outcome::Failed);
    }

    pub(super) fn refuse_late_delete(&mut self, system: &mut System, request: Request) {
        let why = "A FIFO queue refuses a delete after the visibility timeout. A slow consumer \
                   has to extend the timeout with ChangeMessageVisibility.";
        self.log_message_event(system, Tone::Warn, &request, "is not deleted", why);
    }

    /// Moves each subscriber's latest dead letter back into its queue, with a fresh count of
    /// deliveries.
    pub fn redrive(&mut self, system: &mut System) {
        for index in 0..self.queues.len() {
            let dead_letters = &mut self.queues[index].dead_letters;
            let Some(&request) = dead_letters.last() else { continue };
            dead_letters.truncate(dead_letters.len() - 1);
            let head = format!("Message {} leaves the dead-letter queue.", request.id);
            system.log_event(
                Tone::Plain,
                &head,
                "It is sent again, which helps only if the cause of its failure is gone.",
            );

            // The picture's note about the dead letter is no longer true.
            self.records.incident.take_if(|incident| {
                matches!(incident.mishap, Mishap::DeadLetter | Mishap::PushedOut)
            });
            self.queues[index]
                .put_back(self.settings.queue_type(), Request { retries: 0, ..request });
        }
    }

    /// Counts and reports a message as lost, unless it has already taken effect or been counted.
    pub(super) fn lose(
        &mut self,
        system: &mut System,
        index: usize,
        request: Request,
        mishap: Mishap,
    ) {
        let message = self.message(index, &request);
        if message.is_processed || message.is_lost {
            return;
        }
        message.is_lost = true;
        self.counts.lost += 1;

        let why = match (mishap, self.settings.ack) {
            (Mishap::Dropped, _) => "The full queue has dropped it, and nobody is told.",
            (Mishap::OutOfDeliveries, _) => {
                "It has been delivered too often, and there is no dead-letter queue."
            }
            (Mishap::LostInRestart, _) => {
                "Only persistent messages in a durable queue survive a restart."
            }
            (_, Ack::AfterWork) => {
                "Its consumer has failed, and the restart had erased the queue’s copy."
            }
            (_, Ack::OnDelivery) => {
                "Its consumer has failed, and the queue had deleted it on delivery."
            }
        };
        if mishap != Mishap::LostAtWorker {
            self.queues[index].dropped.add(system.now, request);
        }
        self.report(system, mishap, index, request);
        self.log_message_event(system, Tone::Bad, &request, "is lost", why);
        system.violate(Invariant::Processed, || format!("Message {} is lost. {why}", request.id));
        system.answer(request, Outcome::Failed);
    }

    /// Requeues a worker's unacknowledged messages, as RabbitMQ does when a connection closes.
    pub fn disconnect(&mut self, system: &mut System, worker: usize) {
        self.leave_line(worker);
        for request in std::mem::take(&mut self.unacked[worker]) {
            self.requeue(system, request, Mishap::Disconnected);
        }
    }

    /// Restarts RabbitMQ. Workers finish the messages they already have, but can no longer
    /// acknowledge them.
    pub fn restart(&mut self, system: &mut System) {
        if self.settings.survives_restart() {
            for worker in 0..self.unacked.len() {
                self.disconnect(system, worker);
            }
            return;
        }
        for worker in 0..self.unacked.len() {
            for request in std::mem::take(&mut self.unacked[worker]) {
                self.message(self.queue_of(worker), &request).is_deleted = true;
            }
        }
        for index in 0..self.queues.len() {
            self.queues[index].turns.clear();
            for request in std::mem::take(&mut self.queues[index].ready) {
                self.lose(system, index, request, Mishap::LostInRestart);
            }
        }
    }
}
