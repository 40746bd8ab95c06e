//! Decides which worker (consumer) gets the next message.
//!
//! RabbitMQ keeps a line of the workers that can take a message, in `Queue::turns`, and serves them
//! in turn. With SQS, idle workers fetch messages, which is modelled as round robin over them.

use super::Broker;
use flow::message_queue::QueueType;
use flow::{Health, System};

impl Broker {
    fn can_take(&self, system: &System, worker: usize) -> bool {
        let settings = &self.settings;
        let station = &system.stations[worker];
        if station.health == Health::Down {
            false
        } else if settings.is_sqs() || settings.batch_size > 1 {
            station.load() == 0
        } else {
            // Messages that are acknowledged on delivery never count against the prefetch limit.
            settings.prefetch == 0 || self.unacked[worker].len() < settings.prefetch
        }
    }

    /// Puts each worker of RabbitMQ that can take a message again at the end of its queue's line.
    pub(super) fn line_up_workers(&mut self, system: &System) {
        if self.settings.is_sqs() {
            return;
        }
        for worker in 0..self.unacked.len() {
            let index = self.queue_of(worker);
            if self.can_take(system, worker) && !self.queues[index].turns.contains(&(worker as u8))
            {
                self.queues[index].turns.push_back(worker as u8);
            }
        }
    }

    /// The next worker in turn that can take a batch from the queue `index`.
    pub(super) fn free_worker(&mut self, system: &System, index: usize) -> Option<usize> {
        if self.settings.is_sqs() {
            let count = self.unacked.len();
            let mut in_turn = (0..count).map(|nth| (self.queues[index].next_worker + nth) % count);
            return in_turn
                .find(|worker| self.queue_of(*worker) == index && self.can_take(system, *worker));
        }
        loop {
            let worker = usize::from(*self.queues[index].turns.front()?);
            if self.can_take(system, worker) {
                return Some(worker);
            }
            self.leave_line(worker);
        }
    }

    /// Ends the turn of a worker that has been given a batch. If the worker can take no more, it
    /// leaves a quorum queue's line at once. A classic queue notices that only in the worker's next
    /// turn.
    pub(super) fn end_turn(&mut self, system: &System, worker: usize) {
        let index = self.queue_of(worker);
        match self.settings.queue_type() {
            QueueType::Sqs => self.queues[index].next_worker = worker + 1,
            QueueType::Quorum if !self.can_take(system, worker) => self.leave_line(worker),
            QueueType::Quorum | QueueType::Classic => self.queues[index].turns.rotate_left(1),
        }
    }

    pub(super) fn leave_line(&mut self, worker: usize) {
        let index = self.queue_of(worker);
        self.queues[index].turns.retain(|other| usize::from(*other) != worker);
    }
}
