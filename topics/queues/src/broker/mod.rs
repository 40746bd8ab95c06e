//! The message broker: queueing, delivery, and redelivery of unacknowledged messages.
//!
//! Each subscriber has a queue, and its own *workers* (consumers). A delivered message stays in
//! `unacked` until its worker acknowledges it. RabbitMQ takes it back if the worker fails or
//! disconnects, and SQS when its visibility timeout ends. So a message whose work was done, but not
//! acknowledged, takes effect twice.
//!
//! A message is a `flow::Request`, whose `tag` is the worker that it was last delivered to. `flow`
//! calls a worker a *station*, and a queue a *gate*. A `Message` is one queue's record of what has
//! happened to a request. In the topic's example, a message's effect is to charge a customer.

mod failures;
mod length_limit;
mod recording;
mod turns;

use crate::readouts::Invariant;
use crate::records::{Ending, Entry, Mishap, Records, WorkerLog};
use crate::settings::{Ack, Action, BrokerKind, MOST_WORKERS, Overflow, Settings};
use explainer::Tone;
use explainer::settings::Choice;

use explainer::words::count;
use flow::message_queue::{Message, Queue, QueueType};
use flow::{Health, Outcome, Place, Request, RequestKind, System, Topic};
use sim::{Micros, SECOND};
use std::collections::VecDeque;

/// The lowest gate numbers are the subscribers' queues.
pub const DEAD_LETTERS: Place = Place::Gate(3);
/// How many messages a FIFO queue scans to find one whose user has no other message in flight.
const LOOKAHEAD: usize = 200;
const AUTOSCALING_INTERVAL: Micros = 2 * SECOND;
/// A worker's own queue has no limit. This is not `usize::MAX`, because the limit is hashed with
/// the run's state, and that hash must be the same in the browser, where `usize` has 32 bits.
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
    /// How often any message has taken effect.
    pub effects: usize,
    /// The earliest time of the next event about a single message.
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

impl Topic for Broker {
    type Settings = Settings;
    type Action = Action;
    type Setup = ();
    type Timer = Timer;
    const NOUNS: (&'static str, &'static str) = ("Consumer", "message");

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

    fn level(&self, system: &System) -> (&'static str, f64) {
        ("waiting", self.backlog(system) as f64)
    }

    fn lane_name(&self) -> String {
        self.settings.broker.label().into()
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
        for _ in &self.queues {
            system.add_station(1, WORKER_QUEUE_LIMIT);
        }
        self.unacked.resize(system.stations.len(), VecDeque::new());
        self.records.workers.resize(
            system.stations.len(),
            WorkerLog { added_at: system.now, ..WorkerLog::default() },
        );
        // Stop timing a backlog that is still draining. The time that a formula predicts for it
        // assumes a constant number of workers.
        self.records.drain.take_if(|drain| drain.ended.is_none());
    }

    /// Adds a worker at regular intervals, while the backlog for each worker is too large.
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

    /// The workers of a queue. Workers are numbered across all queues in turn.
    pub fn workers_of(&self, queue_index: usize) -> impl Iterator<Item = usize> {
        (queue_index..self.unacked.len()).step_by(self.queues.len())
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

    /// Logs an event about a message, at most twice a second.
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
            for queue_index in 0..self.queues.len() {
                // A classic queue drops what is too much before it delivers, and a quorum queue
                // afterwards.
                if self.settings.queue_type() == QueueType::Classic {
                    self.enforce_limit(system, queue_index);
                }
                while self.deliver(system, queue_index) {}
                self.enforce_limit(system, queue_index);
            }

            let holds_producer_back = self.settings.overflow == Overflow::Block
                && self.queues.iter().any(|queue| self.is_full(queue));
            if holds_producer_back {
                return;
            }
            let Some(request) = self.blocked.pop_front() else { return };
            self.publish(system, request);
        }
    }

    /// Adds a message to every subscriber's queue.
    fn publish(&mut self, system: &mut System, mut request: Request) {
        request.is_urgent = u64::from(system.random.below(100)) < self.settings.urgent_share.0
            && !self.settings.is_sqs();
        let is_poison = u64::from(system.random.below(100)) < self.settings.poison_share.0;
        for queue_index in 0..self.queues.len() {
            if self.refuses(&self.queues[queue_index]) {
                self.refuse(system, queue_index, request);
                continue;
            }
            *self.message(queue_index, &request) =
                Message { work: request.work, is_poison, ..Message::default() };
            self.queues[queue_index].push(self.settings.queue_type(), request);
        }
    }

    /// A queue's own record of a message.
    fn message(&mut self, queue_index: usize, request: &Request) -> &mut Message {
        self.queues[queue_index].messages.entry(request.id as usize)
    }

    /// Whether a queue holds a full batch, or its first message has waited long enough for one.
    fn is_batch_due(&self, queue: &Queue, now: Micros) -> bool {
        let Some(first) = queue.ready.front() else { return false };
        queue.ready.len() >= self.settings.batch_size
            || now >= first.born + self.settings.linger.micros()
    }

    /// Removes the next message to deliver. A FIFO queue skips the users who have a message in
    /// flight.
    fn take_next(&mut self, queue_index: usize) -> Option<Request> {
        if !self.settings.is_fifo() {
            return self.queues[queue_index].pop(self.settings.queue_type());
        }
        let in_flight = || self.workers_of(queue_index).flat_map(|worker| &self.unacked[worker]);
        let is_free = |request: &Request| in_flight().all(|other| other.user != request.user);
        let place = self.queues[queue_index].ready.iter().take(LOOKAHEAD).position(is_free)?;
        self.queues[queue_index].ready.remove(place)
    }

    /// Gives a batch to the next worker that can take one. Returns whether the queue has become
    /// shorter.
    fn deliver(&mut self, system: &mut System, queue_index: usize) -> bool {
        if !self.is_batch_due(&self.queues[queue_index], system.now) {
            return false;
        }
        let Some(worker) = self.free_worker(system, queue_index) else { return false };

        let before = self.queues[queue_index].ready.len();
        let mut has_delivered = false;
        for nth in 0..self.settings.batch_size {
            let Some(request) = self.take_next(queue_index) else { break };
            // SQS may have accepted a late delete after it had put the message back.
            if self.message(queue_index, &request).is_deleted {
                continue;
            }
            // The cost of the whole batch is added to its first message.
            let overhead = if nth == 0 { self.settings.batch_overhead.micros() } else { 0 };
            self.hand_over(system, request, worker, overhead);
            has_delivered = true;
        }
        if has_delivered {
            self.end_turn(system, worker);
        }
        self.queues[queue_index].ready.len() < before
    }

    /// Gives one message to a worker, who needs `extra_work` on top of the message's own.
    fn hand_over(
        &mut self,
        system: &mut System,
        mut request: Request,
        worker: usize,
        extra_work: Micros,
    ) {
        let queue_index = self.queue_of(worker);
        let is_redelivery = request.kind == RequestKind::Retry;
        let message = self.message(queue_index, &request);
        message.delivered_at = system.now;
        message.previous_worker = is_redelivery.then_some(request.tag as u8);
        request.work = message.work + extra_work;
        request.tag = worker as u32;

        let has_waited = request.born < system.now;
        if has_waited {
            self.queues[queue_index].advanced_at = system.now;
        }
        if is_redelivery {
            self.counts.redeliveries += 1;
        }
        if self.settings.ack == Ack::AfterWork {
            self.unacked[worker].push_back(request);
        }
        if self.settings.is_sqs() {
            let timeout = self.settings.visibility_timeout.micros();
            system.set_timer(timeout, Timer::VisibilityTimeout, request);
        }
        system.submit(request, Place::Gate(queue_index), worker);
    }

    /// Removes a delivery from `unacked`. Returns whether it was still awaiting acknowledgement.
    fn settle(&mut self, request: &Request) -> bool {
        let unacked = &mut self.unacked[request.tag as usize];
        let place = unacked
            .iter()
            .position(|other| (other.id, other.retries) == (request.id, request.retries));
        place.and_then(|place| unacked.remove(place)).is_some()
    }

    /// Handles the end of a worker's job: schedules the ack, or requeues or loses the message. A
    /// failed message of SQS just waits for its visibility timeout.
    pub fn finish(&mut self, system: &mut System, request: Request, outcome: Outcome) {
        let worker = request.tag as usize;
        let queue_index = self.queue_of(worker);
        let ending = if outcome == Outcome::Good && !self.message(queue_index, &request).is_poison {
            self.process_message(system, queue_index, request)
        } else if system.stations[worker].health == Health::Down {
            Ending::Crashed
        } else {
            Ending::Failed
        };
        if let Some(attempt) = self.records.workers[worker]
            .attempt_at(&request)
            .filter(|attempt| attempt.ending.is_none())
        {
            attempt.ends = system.now;
            attempt.ending = Some(ending);
        }

        if ending.is_success() {
            let is_first_subscriber = queue_index == 0;
            if is_first_subscriber {
                self.records.book(Entry { at: system.now, request, ending });
            }
            system.set_timer(self.settings.ack_delay.micros(), Timer::SendAck, request);
        } else if self.settings.ack == Ack::OnDelivery {
            // The queue dropped its copy when it delivered the message.
            self.lose(system, queue_index, request, Mishap::LostAtWorker);
        } else if !self.settings.is_sqs() && self.settle(&request) {
            // `settle` has just removed the delivery, which RabbitMQ now puts back.
            self.requeue(system, request, Mishap::Rejected);
        } else if self.message(queue_index, &request).is_deleted {
            // The queue has already deleted its copy, so it cannot deliver the message again.
            self.lose(system, queue_index, request, Mishap::LostAtWorker);
        }
    }

    /// Lets a message take effect, unless it is a duplicate and the workers skip those.
    fn process_message(
        &mut self,
        system: &mut System,
        queue_index: usize,
        request: Request,
    ) -> Ending {
        let is_repeated =
            std::mem::replace(&mut self.message(queue_index, &request).is_processed, true);
        if is_repeated && self.settings.skips_duplicates {
            self.report(system, Mishap::Skipped, queue_index, request);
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
        if is_repeated {
            self.report(system, Mishap::ChargedTwice, queue_index, request);
        } else if request.kind == RequestKind::Retry {
            self.report(system, Mishap::Recovered, queue_index, request);
        }

        // The id of the newest message of this user that has taken effect.
        let latest = self.queues[queue_index].latest.entry(request.user.into());
        if is_repeated {
            self.count_duplicate(system, &request);
        } else if request.id >= *latest {
            *latest = request.id;
        } else {
            self.count_out_of_order(system, &request);
        }

        // Latency is measured for the first subscriber only.
        if queue_index == 0 {
            system.answer(request, Outcome::Good);
        }
        if is_repeated { Ending::ChargedAgain } else { Ending::Charged }
    }

    fn count_duplicate(&mut self, system: &mut System, request: &Request) {
        self.counts.duplicates += 1;
        let why = "The queue had not heard that it was done.";
        self.log_message_event(system, Tone::Bad, request, "takes effect again", why);

        let id = request.id;
        system.violate(Invariant::Charged, || {
            format!(
                "No ack for message {id} reached the queue in time, so it was delivered again. \
                 Both deliveries charged the customer."
            )
        });
        if self.settings.ack == Ack::OnDelivery {
            system.violate(Invariant::Once, || format!("Message {id} takes effect twice."));
        }
    }

    fn count_out_of_order(&mut self, system: &mut System, request: &Request) {
        self.counts.out_of_order += 1;
        // Without FIFO, adding a second worker during the run ends the promise.
        let still_keeps_order = self.settings.is_fifo() || self.workers_per_queue() == 1;
        if self.settings.promises_order() && still_keeps_order {
            system.violate(Invariant::Order, || {
                format!("Message {} takes effect after a later one of its user.", request.id)
            });
        }
    }

    pub fn on_timer(&mut self, system: &mut System, timer: Timer, request: Request) {
        let worker = request.tag as usize;
        let queue_index = self.queue_of(worker);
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
                    self.message(queue_index, &request).is_deleted = true;
                }
            }
            Timer::VisibilityTimeout => {
                let was_unacked = self.settle(&request);
                if was_unacked && !self.message(queue_index, &request).is_deleted {
                    if let Some(attempt) = self.records.workers[worker].attempt_at(&request) {
                        attempt.timed_out_at = Some(system.now);
                    }
                    self.requeue(system, request, Mishap::TimedOut);
                }
            }
        }
    }
}
