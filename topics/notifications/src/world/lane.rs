//! A *lane* is the state of one channel (push, SMS or email): its queue, its workers and its
//! provider. Its unit of work is the [`Job`]. *Offers* are the marketing messages of a campaign,
//! and user A is the one user whose phone is simulated.

use crate::model::{Autoscaler, Channel, Pacer, Provider};
use crate::settings::{MOST_WORKERS, Settings};
use flow::Request;
use flow::message_queue::{Queue, QueueType};
use sim::{CowVec, Micros};
use std::collections::VecDeque;

pub type JobId = u32;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Content {
    #[default]
    Offer,
    Code,
    /// One notification about this many likes.
    Likes(u32),
}

/// What a worker sends in one call: a batch of offers, or one message for user A.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub struct Job {
    pub content: Content,
    pub created: Micros,
    pub messages: u32,
    /// How many of the messages go to dead tokens.
    pub dead: u32,
    /// Whether one of the messages is for user A.
    pub is_for_a: bool,
    pub is_urgent: bool,
    /// Whether user A had opted out when a worker last took the job.
    pub is_unwanted: bool,
    /// How many retries the job has used up.
    pub failures: u32,
    /// Whether the provider has accepted a copy. The worker may not know it.
    pub is_accepted: bool,
    /// Whether a copy has left the provider, so that any further one is a duplicate.
    pub has_left: bool,
    /// Whether a copy has reached the phone of user A.
    pub has_arrived: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    Accepted,
    /// The provider has room again at this moment.
    Throttled(Micros),
    Unavailable,
    RequestLost,
    ReplyLost,
}

#[derive(Clone, Copy, Debug, Hash)]
pub struct Call {
    pub job: JobId,
    pub began: Micros,
    /// `None` until the call has reached the provider.
    pub answer: Option<Answer>,
}

/// Counts of messages. Each queued message ends in exactly one of `sent`, `dead`, `lost` and
/// `withdrawn`.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub struct Tally {
    pub queued: u64,
    /// Messages that have left the provider, without their duplicates.
    pub sent: u64,
    pub dead: u64,
    /// Messages that the workers have given up, and that the provider has never accepted.
    pub lost: u64,
    /// Offers that were dropped because of an opt-out.
    pub withdrawn: u64,
    /// Messages that the workers have given up, whether they were sent or not.
    pub given_up: u64,
    /// Further copies that have left the provider.
    pub duplicates: u64,
    pub throttled: u64,
}

#[derive(Clone, Hash)]
pub struct Lane {
    pub channel: Channel,
    pub batch_size: u32,
    jobs: CowVec<Job>,
    queue: Queue,
    pub pacer: Option<Pacer>,
    /// Whether a `Due::Wake` is scheduled for the moment at which the pacer has tokens again.
    pub(super) is_wake_scheduled: bool,
    pub workers: u32,
    /// The call of each worker. A worker that the autoscaler has removed still finishes its call.
    pub calls: Vec<Option<Call>>,
    pub(super) autoscaler: Autoscaler,
    pub provider: Provider,
    pub down_until: Micros,
    /// The moment at which the provider has promised room again, after its latest refusal.
    pub throttled_until: Micros,
    /// The jobs in the provider's own queue.
    pub at_provider: VecDeque<JobId>,
    /// How many jobs wait for a retry.
    pub retrying: u32,
    /// The jobs that have used up their retries.
    pub dead_letters: CowVec<JobId>,
    /// How many offers have been neither sent, lost nor withdrawn yet.
    pub open_offers: u64,
    /// How many offers of the latest campaign have been sent.
    pub offers_sent: u64,
    pub tally: Tally,
}

impl Lane {
    pub fn new(channel: Channel, batch_size: u32, settings: &Settings) -> Lane {
        Lane {
            channel,
            batch_size,
            jobs: CowVec::default(),
            queue: Queue::default(),
            pacer: (settings.pace.0 > 0).then(|| Pacer::new(channel, settings.pace.0)),
            is_wake_scheduled: false,
            workers: settings.workers,
            calls: vec![None; settings.workers.max(MOST_WORKERS) as usize],
            autoscaler: Autoscaler::new(settings.scale, settings.workers..=MOST_WORKERS),
            provider: Provider::new(channel),
            down_until: 0,
            throttled_until: 0,
            at_provider: VecDeque::new(),
            retrying: 0,
            dead_letters: CowVec::default(),
            open_offers: 0,
            offers_sent: 0,
            tally: Tally::default(),
        }
    }

    pub fn job(&self, id: JobId) -> Job {
        self.jobs.get(id as usize).copied().unwrap_or_default()
    }

    pub(super) fn job_mut(&mut self, id: JobId) -> &mut Job {
        self.jobs.entry(id as usize)
    }

    /// How many jobs the lane has ever had.
    pub fn job_count(&self) -> usize {
        self.jobs.len()
    }

    /// The queue, from its head.
    pub fn waiting(&self) -> impl ExactSizeIterator<Item = JobId> + '_ {
        self.queue.ready.iter().map(|request| request.id)
    }

    pub fn messages_in(&self, jobs: impl Iterator<Item = JobId>) -> u64 {
        jobs.map(|id| u64::from(self.job(id).messages)).sum()
    }

    /// How many jobs wait in the queue, for a retry, or at the provider.
    pub fn backlog(&self) -> u32 {
        (self.waiting().len() + self.at_provider.len()) as u32 + self.retrying
    }

    pub fn is_down(&self, now: Micros) -> bool {
        now < self.down_until
    }

    pub fn enqueue(&mut self, job: Job) -> JobId {
        let id = self.jobs.push(job) as JobId;
        self.tally.queued += u64::from(job.messages);
        if job.content == Content::Offer {
            self.open_offers += u64::from(job.messages);
        }
        self.queue.push(QueueType::Classic, self.request(id));
        id
    }

    /// Returns a job to its old place in the queue, after its wait for a retry.
    pub(super) fn put_back(&mut self, id: JobId) {
        self.retrying -= 1;
        self.queue.put_back(QueueType::Classic, self.request(id));
    }

    fn request(&self, id: JobId) -> Request {
        Request { id, is_urgent: self.job(id).is_urgent, ..Request::default() }
    }

    pub(super) fn remove_head(&mut self) {
        self.queue.pop(QueueType::Classic);
    }

    /// Moves some messages of a job into a new one. The message for user A stays.
    pub(super) fn split_off(&mut self, id: JobId, messages: u32) -> JobId {
        let job = self.job_mut(id);
        let dead =
            (u64::from(job.dead) * u64::from(messages)).div_ceil(job.messages.max(1).into()) as u32;
        job.messages -= messages;
        job.dead -= dead;

        let part = Job { messages, dead, is_for_a: false, ..*job };
        let part = self.jobs.push(part) as JobId;
        // A copy that waits at the provider goes on under the old id, so the new part is counted
        // now.
        if self.job(id).is_accepted && !self.job(id).has_left {
            self.count_as_sent(part);
        }
        part
    }

    /// The rest of a batch, without the message for user A.
    pub(super) fn without_a(&mut self, id: JobId) -> JobId {
        self.split_off(id, self.job(id).messages.saturating_sub(1))
    }

    /// Counts the first copy of a job that leaves the provider.
    pub(super) fn count_as_sent(&mut self, id: JobId) {
        let job = self.job(id);
        self.job_mut(id).has_left = true;
        self.tally.sent += u64::from(job.messages - job.dead);
        self.tally.dead += u64::from(job.dead);
        if job.content == Content::Offer {
            self.offers_sent += u64::from(job.messages - job.dead);
        }
        self.close(job, job.messages);
    }

    /// Records that this many messages of a job are finished: sent, lost or withdrawn.
    pub(super) fn close(&mut self, job: Job, messages: u32) {
        if job.content == Content::Offer {
            self.open_offers -= u64::from(messages);
        }
    }
}
