//! The fan-out in simulated time. A post or a deletion becomes a [`Batch`] with one job for each
//! timeline. The jobs travel to a queue, from which workers take them one at a time.

use super::{FRESH_WITHIN, JOB_TIME, Latest, QUEUE, TRAVEL, Timer, World};
use crate::model::{Post, User};
use crate::people::{START_MS, clock_ms, name, time_of};
use crate::settings::Show;
use crate::world::Invariant;
use explainer::Tone;
use explainer::words::{count, duration};
use flow::Request;
use flow::message_queue::QueueType;
use sim::Micros;

/// With priority, the jobs of an account with at most this many followers go first.
const SMALL_ACCOUNT: usize = 100;

#[derive(Clone, Copy, PartialEq, Hash)]
pub enum Task {
    Copy,
    Remove,
}

/// The jobs for one post or deletion.
#[derive(Clone, Copy, Hash)]
pub struct Batch {
    pub post: Post,
    pub task: Task,
    pub at: Micros,
    pub jobs: usize,
    pub done: usize,
    /// How long it took until the last job was done.
    pub took: Option<Micros>,
    tone: Tone,
}

#[derive(Clone, Copy, Hash)]
pub struct Job {
    /// An index into `World::batches`.
    pub batch: u32,
    pub user: User,
    pub started: Micros,
}

impl World {
    pub fn batch(&self, index: u32) -> Option<&Batch> {
        self.batches.get(index as usize)
    }

    /// The post that a worker is copying for this user, or else the one that waits furthest back in
    /// the queue.
    pub fn next_copy_for(&self, user: User) -> Option<Post> {
        let waiting = self
            .queue
            .ready
            .iter()
            .rev()
            .filter(|job| User::from(job.user) == user)
            .map(|job| job.tag);
        let begun =
            self.workers.iter().flatten().filter(|job| job.user == user).map(|job| job.batch);
        let batch = begun
            .chain(waiting)
            .filter_map(|index| self.batch(index))
            .find(|batch| batch.task == Task::Copy);
        batch.map(|batch| batch.post)
    }

    /// Whether a post was written during the run, and not in the history before it.
    pub fn is_of_this_run(&self, post: Post) -> bool {
        clock_ms(post) >= START_MS
    }

    /// Sends a job for each of these users' timelines to the queue.
    pub fn begin_batch(
        &mut self,
        at: Micros,
        post: Post,
        task: Task,
        users: Vec<User>,
        tone: Tone,
    ) {
        // The end of a fan-out is worth a caption only where the picture shows it.
        let tone = if self.settings.show == Show::Feed { tone } else { Tone::Minor };
        let index = self.batches.push(Batch {
            post,
            task,
            at,
            jobs: users.len(),
            done: 0,
            took: None,
            tone,
        });
        self.open_jobs += users.len();
        if !users.is_empty() {
            self.timers.schedule(at + TRAVEL, Timer::Arrive(index as u32, users.into()));
        }

        self.latest = Latest::Batch;
        // A new post that is merged on read changes no timeline, so it cannot make a feed wrong.
        if task == Task::Remove || self.service.is_copied(post.author) {
            self.mark_changed(at, post.author);
        }
    }

    /// Notes that the feeds with this account's posts must be compared with the plain query again.
    pub fn mark_changed(&mut self, at: Micros, account: User) {
        if self.settings.has_timelines() && !self.unchecked.contains(&account) {
            self.unchecked.push(account);
        }
        self.check_feeds(at);
    }

    /// Puts a batch's jobs into the queue, and lets idle workers begin.
    pub(super) fn enqueue(&mut self, at: Micros, batch: u32, users: &[User]) {
        let followers = self.batch(batch).map_or(0, |batch| self.followers(batch.post.author));
        let is_urgent = self.settings.has_priority && followers <= SMALL_ACCOUNT;
        for user in users {
            let request =
                Request { user: *user as u16, tag: batch, is_urgent, ..Request::default() };
            self.queue.push(QueueType::Classic, request);
        }
        for worker in (0..self.workers.len()).rev() {
            self.take_job(at, worker);
        }
    }

    /// Gives a worker the next job, if it is idle and there is one.
    fn take_job(&mut self, at: Micros, worker: usize) {
        if let Some(job) = self.workers.get_mut(worker)
            && job.is_none()
            && let Some(request) = self.queue.pop(QueueType::Classic)
        {
            *job = Some(Job { batch: request.tag, user: request.user.into(), started: at });
            self.timers.schedule(at + JOB_TIME, Timer::Done(worker));
        }
    }

    pub(super) fn finish_job(&mut self, at: Micros, worker: usize) {
        let Some(job) = self.workers.get_mut(worker).and_then(Option::take) else { return };
        let Some(batch) = self.batches.get_mut(job.batch as usize) else { return };
        let age = at - batch.at;
        batch.done += 1;
        batch.took = (batch.done == batch.jobs).then_some(age);
        let batch = *batch;
        match batch.task {
            Task::Copy => self.service.copy(job.user, batch.post),
            Task::Remove => self.service.remove(job.user, batch.post),
        }
        self.open_jobs -= 1;
        self.take_job(at, worker);

        let post = || format!("{}’s post of {}", name(batch.post.author), time_of(batch.post));
        let is_late = batch.task == Task::Copy && age > FRESH_WITHIN;
        if is_late && !self.violations.contains(Invariant::Fresh) {
            let why = format!("A copy of {} has taken {}.", post(), duration(age));
            self.violations.add_with(Invariant::Fresh, at, || why.clone());
            self.report(at, Tone::Bad, "Copies are late", why, Some(QUEUE));
        }

        if batch.took.is_some() {
            let verb = if batch.task == Task::Copy { "is copied" } else { "is removed" };
            let text = format!(
                "The last of {} was done after {}.",
                count(batch.jobs, "job"),
                duration(age)
            );
            self.report(at, batch.tone, &format!("{} {verb}", post()), text, Some(QUEUE));
        }
        self.check_feeds(at);
    }
}
