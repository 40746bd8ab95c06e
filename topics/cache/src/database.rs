//! The simulated database: its slots (one per concurrent operation), its wait queue, and its
//! committed values.

use crate::observer::Count;
use crate::protocol::{Due, Protocol};
use crate::settings::WriteStrategy;
use crate::types::*;
use explainer::impossible;
use sim::Micros;
use std::rc::Rc;

impl Protocol {
    /// Sends the database's answer to a message.
    fn db_answers(&mut self, at: Micros, to: &Message, kind: MessageKind, version: Version) {
        let message = Protocol::message_of(kind, Place::Db, to.from, to.key);
        let request = to.request;
        let token = to.token;
        let batch = to.batch.clone();
        self.send(at, Message { version, request, token, batch, ..message });
    }

    /// Refuses an operation, because the database is down or overloaded.
    fn turn_away(&mut self, at: Micros, message: &Message, kind: MessageKind) {
        self.observer.count(Count::Refusal);
        if let Some(batch) = &message.batch {
            self.lose_batch(at, message.from, batch);
        }
        self.db_answers(at, message, kind, 0);
        self.report_turned_away(at, message, kind);
    }

    /// An operation arrives at the database and gets a slot, waits for one, or is refused.
    pub(super) fn db_gets(&mut self, at: Micros, message: &Rc<Message>) {
        if !self.db.up {
            return self.turn_away(at, message, MessageKind::Down);
        }
        let most = self.settings().queue_limit;
        let db = self.db_mut();
        let job = Job { id: db.next, message: message.clone(), arrived: at, begun: 0, ends: 0 };
        if db.serving.len() < db.slots {
            db.next = db.next.wrapping_add(1);
            self.serve(at, job);
        } else if db.waiting.len() < most {
            db.next = db.next.wrapping_add(1);
            db.waiting.push_back(job);
            self.observe_queue();
        } else {
            self.turn_away(at, message, MessageKind::Overloaded);
        }
    }

    /// Begins an operation in a free slot.
    fn serve(&mut self, at: Micros, mut job: Job) {
        let longest = self.settings().operation_time.micros() * 10;
        let takes = self.settings().database_time().sample(&mut self.random.database).min(longest);
        self.count_busy_time(at);
        let db = self.db_mut();
        job.begun = at;
        job.ends = at + takes * Micros::from(db.slow);
        let ends = job.ends;
        let id = job.id;
        db.serving.push(job);
        self.queue.schedule(ends, Due::Served(id));
    }

    /// Ends an operation, and gives its slot to the next one in the queue.
    pub(super) fn served(&mut self, at: Micros, id: u32) {
        // If the database has gone down since the operation began, there is no operation to end.
        let Some(place) = self.db.serving.iter().position(|job| job.id == id) else { return };
        self.count_busy_time(at);
        let job = self.db_mut().serving.remove(place);
        self.observer.count_served(at.saturating_sub(job.begun));
        self.complete(at, &job.message);
        while self.db.serving.len() < self.db.slots
            && let Some(next) = self.db_mut().waiting.pop_front()
        {
            if at.saturating_sub(next.arrived) > self.settings().queue_timeout.micros() {
                self.turn_away(at, &next.message, MessageKind::Overloaded);
            } else {
                self.serve(at, next);
            }
        }
    }

    /// Applies an operation once its service time has elapsed, and sends the reply.
    fn complete(&mut self, at: Micros, message: &Message) {
        let key = message.key;
        match message.kind {
            MessageKind::Query => {
                self.observer.count(Count::DatabaseRead);
                let version = self.read_row(at, key);
                self.db_answers(at, message, MessageKind::Row, version);
            }
            MessageKind::Write => {
                let Some(version) = self.issue_version(at, key) else {
                    return impossible!("a written key has a row");
                };
                self.commit(at, key, version);
                self.report_committed(at, message, version);
                self.db_answers(at, message, MessageKind::Committed, version);
                if self.settings().write_strategy() == WriteStrategy::ChangeLog {
                    let lag = self.settings().change_log_lag.micros();
                    self.queue.schedule(at + lag, Due::Log(key));
                }
            }
            MessageKind::Flush => {
                self.observer.count(Count::Flush);
                for (key, version) in message.batch.iter().flat_map(|batch| batch.iter().copied()) {
                    self.flush_one(at, key, version, message.from);
                }
                self.db_answers(at, message, MessageKind::Flushed, 0);
                self.report_flushed(at, message);
            }
            _ => impossible!("the database gets no other messages"),
        }
    }

    /// The version that a database read returns: the latest one committed at least the replica lag
    /// ago.
    fn read_row(&self, at: Micros, key: KeyId) -> Version {
        let lag = self.settings().replica_lag.micros();
        if lag == 0 {
            return self.row(key).version;
        }
        let seen = self.commits_of(key).find(|commit| commit.at + lag <= at);
        seen.map_or(0, |commit| commit.version)
    }

    /// Commits a version of a key. Older versions in the cache are stale from now on.
    fn commit(&mut self, at: Micros, key: KeyId, version: Version) {
        let Some(before) = self.row_mut(key).map(|row| row.commits) else { return };
        let place = self.commits.push(Commit { at, key, version, before }) as u32 + 1;
        let Some(row) = self.row_mut(key) else { return };
        row.version = version;
        row.since = at;
        row.commits = place;
        self.note_newest(key, version);
        self.turn_stale(at, key);
    }

    /// Commits one value of a flush, unless the database has a newer version.
    fn flush_one(&mut self, at: Micros, key: KeyId, version: Version, from: Place) {
        let mut writes = self.settle_flush(from, key, version, true);
        self.orphans.retain(|orphan| {
            let this = orphan.key == key && orphan.version == version;
            writes += if this { orphan.writes } else { 0 };
            !this
        });
        self.observer.count_flushed(writes);
        if version > self.row(key).version {
            self.commit(at, key, version);
        }
    }

    pub(super) fn db_down(&mut self, at: Micros) {
        self.report_down(at);
        self.count_busy_time(at);
        let db = self.db_mut();
        db.up = false;
        db.since = at;
        let serving = std::mem::take(&mut db.serving);
        let waiting = std::mem::take(&mut db.waiting);
        for job in serving.into_iter().chain(waiting) {
            self.turn_away(at, &job.message, MessageKind::Down);
        }
    }

    pub(super) fn db_up(&mut self, at: Micros) {
        let db = self.db_mut();
        db.up = true;
        db.since = at;
        self.report_up(at);
    }
}
