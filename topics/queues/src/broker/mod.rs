//! The message broker: queueing, delivery, and redelivery of unacknowledged messages.

mod failures;
mod length_limit;
mod recording;
mod turns;

use crate::records::{Ending, Entry, Mishap, Records, WorkerLog};
use crate::settings::{Ack, Action, BrokerKind, MOST_WORKERS, Overflow, Settings};
use explainer::Tone;
use explainer::report::Claim;
use explainer::words::count;
use flow::message_queue::{Message, Queue, QueueType};
use flow::{Health, Outcome, Place, Request, RequestKind, Simulation, Station, System};
use sim::{Micros, SECOND};
use std::collections::VecDeque;

pub const PROCESSED: Claim = Claim::new(
    "processed",
    "Every accepted message is processed, waiting, or in the dead-letter queue",
    "An accepted message was lost",
);
pub const ONCE: Claim = Claim::new(
    "once",
    "Where that is promised, no message takes effect twice",
    "A message took effect twice",
);
/// Unlike `ONCE`, this also fails where the broker promises only at-least-once delivery.
pub const CHARGED: Claim =
    Claim::new("charged", "No customer is charged twice", "A customer was charged twice");
pub const ORDER: Claim = Claim::new(
    "order",
    "Where that is promised, each user’s messages take effect in order",
    "A user’s messages took effect out of order",
);

/// The lowest gate numbers are the subscribers' queues.
pub const DEAD_LETTERS: Place = Place::Gate(3);
/// How many messages a FIFO queue scans to find one whose user has no other message in flight.
const LOOKAHEAD: usize = 200;
const AUTOSCALING_INTERVAL: Micros = 2 * SECOND;
/// A worker's own queue has no limit. This is not `usize::MAX`, which would give another digest in
/// the browser.
const WORKER_QUEUE_LIMIT: usize = u32::MAX as usize;

flow::timers! {
    /// Each timer carries a `Request` whose `tag` is the worker's index.
    pub enum Timer {
        SendAck,
        VisibilityTimeout,
    }
}

#[derive(Clone, Default, Hash)]
pub struct Counts {
    pub lost: usize,
    pub duplicates: usize,
    pub redeliveries: usize,
    pub out_of_order: usize,
    pub effects: usize,
    next_caption: Micros,
}

#[derive(Clone, Hash)]
pub struct Broker {
    pub settings: Settings,
    pub queues: Vec<Queue>,
    /// The delivered but unacknowledged messages of each worker.
    pub unacked: Vec<VecDeque<Request>>,
    /// The messages that the producer cannot publish yet.
    pub blocked: VecDeque<Request>,
    pub counts: Counts,
    pub records: Records,
}

impl Simulation for Broker {
    type Settings = Settings;
    type Action = Action;
    type Setup = ();
    type Timer = Timer;

    fn lanes(settings: &Settings) -> Vec<Settings> {
        vec![settings.clone()]
    }

    fn new(settings: Settings, _setup: &(), system: &mut System) -> Broker {
        let broker = Broker::with_workers(settings, system);
        let head =
            format!("A producer sends messages to {}.", count(system.stations.len(), "consumer"));
        system.log_event(
            Tone::Plain,
            &head,
            "It does not wait for them: the queue keeps the messages in between.",
        );
        broker
    }

    fn arrive(&mut self, system: &mut System, request: Request) {
        self.blocked.push_back(request);
        self.pump(system);
    }

    fn served(&mut self, system: &mut System, _station: usize, request: Request, outcome: Outcome) {
        self.finish(system, request, outcome);
        self.pump(system);
    }

    fn timer(&mut self, system: &mut System, timer: Timer, request: Request) {
        self.on_timer(system, timer, request);
        self.pump(system);
    }

    fn tick(&mut self, system: &mut System) {
        self.autoscale(system);
        self.pump(system);
    }
}

impl Broker {
    pub fn with_workers(settings: Settings, system: &mut System) -> Broker {
        let mut broker = Broker {
            queues: vec![Queue::default(); settings.subscribers],
            settings,
            unacked: Vec::new(),
            blocked: VecDeque::new(),
            counts: Counts::default(),
            records: Records::default(),
        };
        for _ in 0..broker.settings.workers {
            broker.add_workers(system);
        }
        broker
    }

    /// Adds one worker to each queue.
    pub fn add_workers(&mut self, system: &mut System) {
        system.stations.extend(self.queues.iter().map(|_| Station::new(1, WORKER_QUEUE_LIMIT)));
        self.unacked.resize(system.stations.len(), VecDeque::new());
        self.records.workers.resize(
            system.stations.len(),
            WorkerLog { added_at: system.now, ..WorkerLog::default() },
        );
        self.records.drain.take_if(|drain| drain.ended.is_none());
    }

    pub fn autoscale(&mut self, system: &mut System) {
        let is_due =
            self.settings.scaling_backlog > 0 && system.now.is_multiple_of(AUTOSCALING_INTERVAL);
        let waiting = self.queues[0].ready.len();
        let most = self.settings.scaling_backlog * self.workers_per_queue();
        if is_due && waiting > most && self.workers_per_queue() < MOST_WORKERS {
            let text = format!("{waiting} messages were waiting, more than {most}.");
            system.log_event(Tone::Plain, "A consumer is added.", &text);
            self.add_workers(system);
        }
    }

    pub fn workers_per_queue(&self) -> usize {
        self.unacked.len() / self.queues.len()
    }

    pub fn workers_of(&self, queue: usize) -> impl Iterator<Item = usize> {
        (queue..self.unacked.len()).step_by(self.queues.len())
    }

    pub fn queue_of(&self, worker: usize) -> usize {
        worker % self.queues.len()
    }

    pub fn dead_letters(&self) -> usize {
        self.queues.iter().map(|queue| queue.dead_letters.len()).sum()
    }

    /// How many messages wait at the producer, in the queues and at the workers.
    pub fn backlog(&self, system: &System) -> usize {
        let ready: usize = self.queues.iter().map(|queue| queue.ready.len()).sum();
        self.blocked.len() + ready + system.queued()
    }

    /// The messages that a worker has been given, and of which the queue still keeps a copy. Each
    /// comes with the moment of its delivery.
    pub fn kept_for(&self, worker: usize) -> impl Iterator<Item = (Micros, &Request)> {
        let messages = &self.queues[self.queue_of(worker)].messages;
        self.unacked[worker].iter().filter_map(|request| {
            let message =
                messages.get(request.id as usize).filter(|message| !message.is_deleted)?;
            Some((message.delivered_at, request))
        })
    }

    /// How many messages `kept_for` has. Only SQS deletes a message that is still with a worker.
    pub fn count_kept_for(&self, worker: usize) -> usize {
        if self.settings.is_sqs() {
            self.kept_for(worker).count()
        } else {
            self.unacked[worker].len()
        }
    }

    /// Emits a caption about a message, at most twice a second.
    fn log_message_event(
        &mut self,
        system: &mut System,
        tone: Tone,
        request: &Request,
        does: &str,
        text: &str,
    ) {
        if system.now >= self.counts.next_caption {
            self.counts.next_caption = system.now + SECOND / 2;
            system.log_event(tone, &format!("Message {} {does}.", request.id), text);
        }
    }

    /// Moves all messages that can move, and records the result.
    pub fn pump(&mut self, system: &mut System) {
        self.move_messages(system);
        self.record(system);
    }

    /// Delivers queued messages and publishes blocked ones until no more progress is possible.
    fn move_messages(&mut self, system: &mut System) {
        self.line_up_workers(system);
        loop {
            for index in 0..self.queues.len() {
                // A classic queue drops what is too much before it delivers, and a quorum queue
                // afterwards.
                if self.settings.queue_type() == QueueType::Classic {
                    self.enforce_limit(system, index);
                }
                while self.deliver(system, index) {}
                self.enforce_limit(system, index);
            }
            if self.settings.overflow == Overflow::Block
                && self.queues.iter().any(|queue| self.is_full(queue))
            {
                return;
            }
            let Some(request) = self.blocked.pop_front() else { return };
            self.publish(system, request);
        }
    }

    fn publish(&mut self, system: &mut System, mut request: Request) {
        request.is_urgent = u64::from(system.random.below(100)) < self.settings.urgent_share.0
            && !self.settings.is_sqs();
        let is_poison = u64::from(system.random.below(100)) < self.settings.poison_share.0;
        for index in 0..self.queues.len() {
            if self.refuses(&self.queues[index]) {
                self.refuse(system, index, request);
                continue;
            }
            *self.message(index, &request) =
                Message { work: request.work, is_poison, ..Message::default() };
            self.queues[index].push(self.settings.queue_type(), request);
        }
    }

    fn message(&mut self, queue: usize, request: &Request) -> &mut Message {
        self.queues[queue].messages.entry(request.id as usize)
    }

    /// Whether a queue holds a full batch, or its first message has waited long enough for one.
    fn is_batch_due(&self, queue: &Queue, now: Micros) -> bool {
        let Some(first) = queue.ready.front() else { return false };
        queue.ready.len() >= self.settings.batch_size
            || now >= first.born + self.settings.linger.micros()
    }

    /// Removes the next message to deliver. A FIFO queue skips the users who have a message in
    /// flight.
    fn take_next(&mut self, index: usize) -> Option<Request> {
        if !self.settings.is_fifo() {
            return self.queues[index].pop(self.settings.queue_type());
        }
        let in_flight = || self.workers_of(index).flat_map(|worker| &self.unacked[worker]);
        let is_free = |request: &Request| in_flight().all(|other| other.user != request.user);
        let place = self.queues[index].ready.iter().take(LOOKAHEAD).position(is_free)?;
        self.queues[index].ready.remove(place)
    }

    /// Gives a batch to the next worker that can take one. Returns whether the queue has become
    /// shorter.
    fn deliver(&mut self, system: &mut System, index: usize) -> bool {
        if !self.is_batch_due(&self.queues[index], system.now) {
            return false;
        }
        let Some(worker) = self.free_worker(system, index) else { return false };
        let before = self.queues[index].ready.len();
        let mut has_delivered = false;
        for nth in 0..self.settings.batch_size {
            let Some(mut request) = self.take_next(index) else { break };
            let message = *self.message(index, &request);
            if message.is_deleted {
                continue;
            }
            let previous_worker = (request.kind == RequestKind::Retry).then_some(request.tag as u8);
            *self.message(index, &request) =
                Message { delivered_at: system.now, previous_worker, ..message };
            if request.born < system.now {
                self.queues[index].advanced_at = system.now;
            }
            request.tag = worker as u32;
            request.work = message.work;
            if nth == 0 {
                request.work += self.settings.batch_overhead.micros();
            }
            has_delivered = true;
            if request.kind == RequestKind::Retry {
                self.counts.redeliveries += 1;
            }
            if self.settings.ack == Ack::AfterWork {
                self.unacked[worker].push_back(request);
            }
            if self.settings.is_sqs() {
                system.set_timer(
                    self.settings.visibility_timeout.micros(),
                    Timer::VisibilityTimeout,
                    request,
                );
            }
            system.submit(request, Place::Gate(index), worker);
        }
        if has_delivered {
            self.end_turn(system, worker);
        }
        self.queues[index].ready.len() < before
    }

    /// Removes a delivery from `unacked`. Returns whether it was still awaiting acknowledgement.
    fn settle(&mut self, request: &Request) -> bool {
        let unacked = &mut self.unacked[request.tag as usize];
        let place = unacked
            .iter()
            .position(|other| (other.id, other.retries) == (request.id, request.retries));
        place.and_then(|place| unacked.remove(place)).is_some()
    }

    pub fn finish(&mut self, system: &mut System, request: Request, outcome: Outcome) {
        let worker = request.tag as usize;
        let index = self.queue_of(worker);
        let ending = if outcome == Outcome::Good && !self.message(index, &request).is_poison {
            self.process_message(system, index, request)
        } else if system.stations[worker].health == Health::Down {
            Ending::Crashed
        } else {
            Ending::Failed
        };
        if let Some(attempt) =
            self.records.workers[worker].attempt_at(&request).filter(|it| it.ending.is_none())
        {
            attempt.ends = system.now;
            attempt.ending = Some(ending);
        }
        if ending.is_success() {
            if index == 0 {
                self.records.book(Entry { at: system.now, request, ending });
            }
            system.set_timer(self.settings.ack_delay.micros(), Timer::SendAck, request);
        } else if self.settings.ack == Ack::OnDelivery {
            self.lose(system, index, request, Mishap::LostAtWorker);
        } else if !self.settings.is_sqs() && self.settle(&request) {
            self.requeue(system, request, Mishap::Rejected);
        } else if self.message(index, &request).is_deleted {
            self.lose(system, index, request, Mishap::LostAtWorker);
        }
    }

    fn process_message(&mut self, system: &mut System, index: usize, request: Request) -> Ending {
        let is_repeated = std::mem::replace(&mut self.message(index, &request).is_processed, true);
        if is_repeated && self.settings.skips_duplicates {
            self.report(system, Mishap::Skipped, index, request);
            self.log_message_event(
                system,
                Tone::Plain,
                &request,
                "is skipped",
                "Its id is stored already, so it has no second effect.",
            );
            return Ending::Skipped;
        }
        self.counts.effects += 1;
        if is_repeated || request.kind == RequestKind::Retry {
            self.report(
                system,
                if is_repeated { Mishap::ChargedTwice } else { Mishap::Recovered },
                index,
                request,
            );
        }
        let latest = self.queues[index].latest.entry(request.user.into());
        if is_repeated {
            self.counts.duplicates += 1;
            self.log_message_event(
                system,
                Tone::Bad,
                &request,
                "takes effect again",
                "The queue had not heard that it was done.",
            );
            system.violate(CHARGED, || {
                format!(
                    "No ack for message {} reached the queue in time, so it was delivered again. \
                     Both deliveries charged the customer.",
                    request.id
                )
            });
            if self.settings.ack == Ack::OnDelivery {
                system.violate(ONCE, || format!("Message {} takes effect twice.", request.id));
            }
        } else if request.id >= *latest {
            *latest = request.id;
        } else {
            self.counts.out_of_order += 1;
            if self.settings.promises_order()
                && (self.settings.is_fifo() || self.workers_per_queue() == 1)
            {
                system.violate(ORDER, || {
                    format!("Message {} takes effect after a later one of its user.", request.id)
                });
            }
        }
        if index == 0 {
            system.answer(request, Outcome::Good);
        }
        if is_repeated { Ending::ChargedAgain } else { Ending::Charged }
    }

    pub fn on_timer(&mut self, system: &mut System, timer: Timer, request: Request) {
        let worker = request.tag as usize;
        let index = self.queue_of(worker);
        match timer {
            Timer::SendAck => {
                if system.stations[worker].health == Health::Down {
                    return;
                }
                if let Some(attempt) = self.records.workers[worker].attempt_at(&request) {
                    attempt.acked_at = Some(system.now);
                }
                let was_unacked = self.settle(&request);
                if !was_unacked && self.settings.broker == BrokerKind::SqsFifo {
                    return self.refuse_late_delete(system, request);
                }
                // A standard queue of SQS also accepts a delete that comes after the visibility
                // timeout.
                if was_unacked || self.settings.is_sqs() {
                    self.message(index, &request).is_deleted = true;
                }
            }
            Timer::VisibilityTimeout => {
                let was_unacked = self.settle(&request);
                if was_unacked && !self.message(index, &request).is_deleted {
                    if let Some(attempt) = self.records.workers[worker].attempt_at(&request) {
                        attempt.timed_out_at = Some(system.now);
                    }
                    self.requeue(system, request, Mishap::TimedOut);
                }
            }
        }
    }
}
