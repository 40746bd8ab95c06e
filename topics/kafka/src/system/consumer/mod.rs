//! A consumer: its messages, and the life of its process from start to crash, hang or close.

mod classic;
mod commits;
mod connection;
mod fetching;
mod membership;
mod modern;
mod polling;
mod processing;
mod state;
mod transactions;

pub use commits::Exception;
pub use processing::{MAX_ATTEMPTS, Work};
pub use state::{Claim, Consumer};

use super::Context;
use super::coordinator::CoordinatorReply;
use super::network::Message;
use super::owners::{Change, OwnersMessage};
use super::report::{ConsumerReport, Report};
use crate::types::{BrokerId, ConsumerId, PartId, Phase};
use commits::CommitCall;
use explainer::impossible;
use fetching::FetchedRange;
use sim::Micros;
use state::{NO_EPOCH, Process};
use std::ops::Range;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ConsumerMessage {
    /// A timer or a response. It is dropped if the process `life` has ended, and waits while that
    /// hangs.
    Step {
        life: u32,
        step: Step,
    },

    /// The process ends, without a LeaveGroup.
    Crash,
    /// All threads freeze until this time.
    Hang(Micros),
    /// The consumer closes once it is idle: it commits, leaves the group and exits.
    Close {
        restart_after: Option<Micros>,
    },
    /// The record in hand, or else the next one, takes this much longer.
    SlowDown(Micros),
    Subscribe {
        topic: u16,
        wants: bool,
    },

    /// This broker has records for one of the consumer's partitions.
    RecordsReady(BrokerId),
    BrokerDown {
        broker: BrokerId,
        was_coordinator: bool,
    },
    /// A partition's log differs from the former one, from the offset `fork` on.
    Rewind {
        part: PartId,
        fork: u64,
    },
    TransactionCommitted {
        by: ConsumerId,
        part: PartId,
        offsets: Range<u64>,
    },
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Step {
    Start,
    Poll,
    /// The consumer polls because its next automatic commit is due.
    PollToCommit,
    /// A fetch reaches its broker.
    FetchArrived(BrokerId),
    /// Fetched records reach the consumer.
    Fetched(BrokerId, Rc<[FetchedRange]>),
    /// The consumer has finished the record that it was processing.
    RecordDone(u32),
    /// The consumer's callback `onPartitionsRevoked` returns.
    RevocationDone,
    FindCoordinator,
    /// The consumer learns which broker is the coordinator; `None`: there is none.
    CoordinatorFound(Option<BrokerId>),
    /// The number is the generation in the consumer's request, if the request had one.
    Reply(Rc<CoordinatorReply>, Option<i32>),
    Heartbeat(u32),
    /// Checks whether the consumer has polled within `max.poll.interval.ms`.
    CheckPollInterval,
    RefreshMetadata,
    HangEnds,
}

impl Consumer {
    pub(super) fn handle(&mut self, message: ConsumerMessage, cx: &mut Context) {
        match message {
            ConsumerMessage::Step { life, step } => self.receive_step(life, step, cx),
            ConsumerMessage::Crash => self.crash(cx),
            ConsumerMessage::Hang(until) => self.hang(until, cx),
            ConsumerMessage::Close { restart_after } => self.close(restart_after, cx),
            ConsumerMessage::SlowDown(more) => self.slow_down(more, cx),
            ConsumerMessage::Subscribe { topic, wants } => self.subscribe(topic, wants, cx),
            ConsumerMessage::RecordsReady(broker) => self.records_ready(broker, cx),
            ConsumerMessage::BrokerDown { broker, was_coordinator } => {
                self.broker_down(broker, was_coordinator, cx)
            }
            ConsumerMessage::Rewind { part, fork } => self.rewind(part, fork, cx),
            ConsumerMessage::TransactionCommitted { by, part, offsets } => {
                self.settle_results(by, part, offsets, cx)
            }
        }
    }

    fn receive_step(&mut self, life: u32, step: Step, cx: &mut Context) {
        if life != self.life {
            return;
        }
        debug_assert!(self.up() || step == Step::Start, "a process begins with its start");
        if let Some((_, until)) = self.hangs
            && !matches!(step, Step::HangEnds | Step::Start)
        {
            return self.schedule(until, step, cx);
        }
        match step {
            // The user may have started the process before its restart was due.
            Step::Start if self.up() => {}
            Step::Start => self.start(cx),
            Step::Poll => self.poll(cx),
            Step::PollToCommit => self.poll_to_commit(cx),
            Step::FetchArrived(broker) => self.answer_fetch(broker, cx),
            Step::Fetched(broker, ranges) => self.fetched(broker, &ranges, cx),
            Step::RecordDone(no) => self.finish_record(no, cx),
            Step::RevocationDone => self.revocation_done(cx),
            Step::FindCoordinator => self.find_coordinator(cx),
            Step::CoordinatorFound(found) => self.coordinator_found(found, cx),
            Step::Reply(reply, generation) => self.reply_arrived(&reply, generation, cx),
            Step::Heartbeat(no) => self.heartbeat_due(no, cx),
            Step::CheckPollInterval => self.check_poll_interval(cx),
            Step::RefreshMetadata => self.refresh_metadata(cx),
            Step::HangEnds => self.wake_up(cx),
        }
    }

    fn schedule(&self, at: Micros, step: Step, cx: &mut Context) {
        cx.net.schedule(
            at,
            Message::Consumer(self.id, ConsumerMessage::Step { life: self.life, step }),
        );
    }

    fn report(&self, report: ConsumerReport, cx: &mut Context) {
        cx.net.report(Report::Consumer(self.id, report));
    }

    fn announce(&self, change: Change, parts: Vec<PartId>, cx: &mut Context) {
        cx.net.tell(Message::Owners(OwnersMessage::Change(self.id, change, parts)));
    }

    fn set_phase(&mut self, phase: Phase, cx: &mut Context) {
        if self.phase != phase {
            self.phase = phase;
            self.report(ConsumerReport::NewPhase(phase), cx);
        }
    }

    fn start(&mut self, cx: &mut Context) {
        if cx.settings.modern() {
            self.member = Some(self.generate_member_id(cx));
            self.epoch = 0;
        } else {
            self.member = None;
            self.epoch = NO_EPOCH;
        }
        self.last_poll = cx.now;
        self.process = Process {
            must_join: true,
            started: cx.now,
            known_partitions: cx.cluster.partition_counts(),
            send_all: true,
            next_commit: cx.now + cx.settings.commit_interval.micros(),
            ..Process::default()
        };
        self.set_phase(Phase::Finding, cx);
        self.report(ConsumerReport::Started, cx);
        self.find_coordinator(cx);
    }

    fn crash(&mut self, cx: &mut Context) {
        await_session_end(cx);
        self.exit(Change::FallsSilent, cx);
    }

    /// Ends the process. `change` says whether the group goes on counting on it.
    fn exit(&mut self, change: Change, cx: &mut Context) {
        debug_assert!(self.up(), "only a running process exits");
        self.announce(change, self.all_claimed(), cx);
        self.life += 1;
        self.claims.clear();
        self.unprocessed.clear();
        self.busy = None;
        self.hangs = None;
        self.leads = false;
        self.process = Process::default();
        self.set_phase(Phase::Down, cx);
        self.report(ConsumerReport::Exited, cx);
    }

    fn hang(&mut self, until: Micros, cx: &mut Context) {
        debug_assert!(self.up() && self.hangs.is_none(), "only a running process freezes");
        self.hangs = Some((cx.now, until));
        self.process.before_hang = Some(self.phase);
        self.announce(Change::FallsSilent, self.all_claimed(), cx);
        self.set_phase(Phase::Hung, cx);
        cx.net.report(Report::AwaitedTimer(until));
        self.schedule(until, Step::HangEnds, cx);
    }

    fn wake_up(&mut self, cx: &mut Context) {
        let Some(((since, _), phase)) = self.hangs.take().zip(self.process.before_hang.take())
        else {
            return impossible!("only a hang ends");
        };
        self.process.fetcher.cancel_waiting();
        self.announce(Change::Resumes, self.claimed(&|claim| claim.ready), cx);
        self.set_phase(phase, cx);
        self.report(ConsumerReport::Woke, cx);
        // After a whole session without a response, a classic consumer suspects the coordinator,
        // and reads on.
        if phase == Phase::Steady
            && !cx.settings.modern()
            && cx.now >= since + cx.settings.session_timeout.micros()
        {
            self.lose_coordinator(cx);
        }
        self.poll_soon(cx);
    }

    fn close(&mut self, restart_after: Option<Micros>, cx: &mut Context) {
        self.process.closing = true;
        self.process.restarts_after = restart_after;
        self.poll_soon(cx);
    }

    /// The last commit, then `onPartitionsRevoked`, then the consumer leaves the group.
    fn begin_closing(&mut self, cx: &mut Context) {
        if cx.settings.commit.has_timer() || cx.settings.commits_in_callback() {
            self.commit(CommitCall::Async, cx);
        }
        let revoke_time = cx.settings.revoke_time.micros();
        if revoke_time == 0 || self.claims.is_empty() {
            return self.finish_closing(cx);
        }
        self.process.leaving = true;
        self.process.revoking = true;
        if !cx.settings.modern() {
            self.stop_heartbeats();
        }
        self.announce(Change::FallsSilent, self.all_claimed(), cx);
        self.report(ConsumerReport::Closing(self.all_claimed()), cx);
        self.set_phase(Phase::Revoking, cx);
        self.schedule(cx.now + revoke_time, Step::RevocationDone, cx);
    }

    fn finish_closing(&mut self, cx: &mut Context) {
        let restart_after = self.process.restarts_after;
        self.report(ConsumerReport::Closed, cx);
        self.leave_group(cx);
        if self.instance.is_some() {
            // The group considers a static member the owner of its partitions until its session
            // ends.
            self.exit(Change::FallsSilent, cx);
            await_session_end(cx);
        } else {
            self.exit(Change::Drops, cx);
        }
        if let Some(delay) = restart_after {
            cx.net.report(Report::AwaitedTimer(cx.now + delay));
            self.schedule(cx.now + delay, Step::Start, cx);
        }
    }

    /// Shifts the consumer's timestamps back by `by`, so that the clock can be reset to 0 after the
    /// group has formed.
    pub(super) fn rebase(&mut self, by: Micros, cx: &mut Context) {
        self.last_poll = self.last_poll.saturating_sub(by);
        self.busy = self.busy.map(|(from, to)| (from.saturating_sub(by), to.saturating_sub(by)));
        self.process.started = self.process.started.saturating_sub(by);
        self.process.polls_to_commit_at = None;
        // Spreads the consumers' automatic commits over the commit interval, so that they do not
        // all commit at once.
        self.process.next_commit =
            cx.settings.commit_interval.micros() * (1 + Micros::from(self.id) % 8) / 8;
        if self.up() {
            self.schedule_auto_commit(cx);
        }
    }
}

fn await_session_end(cx: &mut Context) {
    cx.net.report(Report::AwaitedTimer(cx.now + cx.settings.session_timeout.micros()));
}
