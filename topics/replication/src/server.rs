//! A simulated server: its state, and its handlers for messages and timers.
//!
//! A leader appends each write to its log, *flushes* it to disk, and sends it to the followers. A
//! follower flushes it too, *replays* (applies) it so that reads see it, and *confirms* its
//! progress. The leader acknowledges the write when the commit mode is satisfied.
//!
//! Each leader has a numbered term, its *epoch*. With *fencing*, nodes that know a newer epoch
//! reject an old leader.

use crate::failover::{self, FailoverState};
use crate::model::{Commit, Entry, Epoch, Replica, includes};
use crate::record::{self, Gap, Report};
use crate::settings::{Leaders, ReadSource, Settings};
use crate::{Context, Rules};
use cluster::{NodeId, NodeSet, Nodes};
use sim::{MS, Micros};
use std::rc::Rc;

const HEARTBEAT: Micros = 50 * MS;
/// The flush delay when commits do not wait for the disk: PostgreSQL's default `wal_writer_delay`.
const WAL_WRITER_DELAY: Micros = 200 * MS;

/// The state of a database server or a watcher. A watcher only monitors the leader, so its log
/// stays empty.
#[derive(Clone, Default, Hash)]
pub struct Node {
    pub replica: Replica,
    pub failover: FailoverState,
    /// The highest epoch that this node has seen. With fencing on, the node rejects leaders of
    /// older epochs.
    pub promised: u32,
    pub extra_replay_ms: u32,
    pub replay: Replay,
    /// The servers whose connection to this one was closed by their crash.
    pub disconnected: NodeSet,
    /// The log length that will be on disk when the current flush completes; `None` if no flush is
    /// running.
    flushing: Option<usize>,
    is_replaying: bool,
    /// How many entries this follower could confirm when it last looked.
    last_confirmed: usize,
}

/// Whether a follower applies its log.
#[derive(Clone, Copy, Default, PartialEq, Hash)]
pub enum Replay {
    #[default]
    Running,
    Paused,
    /// Paused, and the connection to the leader has been lost since. In PostgreSQL it is the
    /// replaying process that asks for a new connection, so the follower receives nothing until it
    /// resumes.
    PausedWithoutStream,
}

impl Node {
    /// How long this server takes to apply one write as a follower.
    pub fn replay_time(&self, settings: &Settings) -> Micros {
        settings.replay_time.micros() + Micros::from(self.extra_replay_ms) * MS
    }
}

#[derive(Clone, Hash)]
pub enum Message {
    /// The first `len` entries of the leader's log. Sending the whole prefix models a stream that
    /// retransmits lost data. If `is_news` is false, the message is a heartbeat.
    Log {
        epoch: Epoch,
        log: Rc<Vec<Entry>>,
        len: usize,
        is_news: bool,
    },
    /// A follower has got this many entries far enough for the commit mode. If `is_news` is false,
    /// the message only answers a heartbeat.
    Confirm {
        epoch: Epoch,
        entries: usize,
        is_news: bool,
    },
    /// Rejects a stale leader. Carries the number of the newer epoch.
    Fenced(u32),
    Failover(failover::Message),
    Write(u32),
    /// Acknowledges the write of this value.
    Done(u32),
    /// A client's read request. `needs` holds the client's last written and last read values; a
    /// follower that has both counts as caught up.
    Read {
        number: usize,
        needs: [u32; 2],
    },
    Answer {
        number: usize,
        value: u32,
    },
    /// The receiver of a write is not the leader.
    Refused,
}

#[derive(Clone, Copy, PartialEq, Hash)]
pub enum Timer {
    Heartbeat,
    Flush,
    Replay,
    /// The semi-synchronous timer, with a number of log entries. If fewer are acknowledged when it
    /// fires, the leader falls back to asynchronous replication.
    Fallback(Epoch, usize),
    Failover(failover::Timer),
}

impl Nodes for Rules {
    type Settings = Settings;
    type Node = Node;
    type Message = Message;
    type Timer = Timer;
    type Report = record::Report;

    fn nodes(settings: &Settings) -> usize {
        settings.nodes().into()
    }

    fn start(_settings: &Settings, _id: NodeId, disk: Option<&Node>) -> Node {
        disk.map(restarted).unwrap_or_default()
    }

    fn begin(context: &mut Context) {
        // Assign roles only at time 0, so that a server restarted with an empty disk does not
        // regain its initial role.
        if context.monotonic() == 0 {
            let replica = &mut context.node.replica;
            let epoch = first_epoch(context.settings, context.id);
            replica.epoch = epoch;
            replica.is_leader = epoch.leader == context.id;
        }
        if context.node.replica.is_leader {
            Rules::timer(context, Timer::Heartbeat);
        } else {
            start_replay(context);
        }
        failover::expect_heartbeat(context);
    }

    fn receive(context: &mut Context, from: NodeId, message: Message) {
        let time_of_day = context.time_of_day();
        let replica = &mut context.node.replica;
        match message {
            Message::Log { log, len, .. } if context.settings.leaders == Leaders::Two => {
                replica.merge_missing_writes(&log[..len]);

                // A leader that has lost its disk leads again once it has the other's writes.
                if !replica.is_leader {
                    lead(context, 1);
                }
            }
            Message::Log { epoch, log, len, is_news } => {
                follow(context, epoch, &log[..len], is_news)
            }
            Message::Confirm { epoch, entries, .. } if epoch == replica.epoch => {
                replica.confirm(from.into(), entries)
            }
            Message::Fenced(number) => fence(context, number),
            Message::Failover(message) => failover::receive(context, from, message),
            Message::Write(value) if replica.is_leader => replica.write(value, time_of_day),
            Message::Write(_) => context.send(from, Message::Refused),
            Message::Read { number, needs } => {
                let leader = replica.epoch.leader;
                let has_caught_up = needs.iter().all(|value| includes(replica.readable(), *value));
                let must_catch_up = context.settings.read_source == ReadSource::CaughtUpFollower;
                if must_catch_up && !has_caught_up && leader != context.id {
                    // Without needs, the read is not forwarded again.
                    context.send(leader, Message::Read { number, needs: [0, 0] });
                } else {
                    context.report(Report::Read(number));
                }
            }
            _ => {}
        }
        start_work(context);
    }

    fn timer(context: &mut Context, timer: Timer) {
        let replica = &mut context.node.replica;
        match timer {
            Timer::Heartbeat if replica.is_leader => {
                context.set(Timer::Heartbeat, HEARTBEAT);
                send_log(context, LogPurpose::Heartbeat);
            }
            Timer::Flush => finish_flush(context),
            Timer::Replay => {
                replica.applied = replica.flushed.min(replica.applied + 1);
                context.node.is_replaying = false;
            }
            Timer::Fallback(epoch, entries)
                if replica.is_leader
                    && epoch == replica.epoch
                    && replica.acknowledged < entries =>
            {
                replica.has_fallen_back = true;
                context.report(Report::FellBack);
            }
            Timer::Failover(timer) => failover::timer(context, timer),
            _ => {}
        }
        start_work(context);
    }
}

/// What survives a crash.
pub fn restarted(disk: &Node) -> Node {
    Node { replica: disk.replica.restarted(), promised: disk.promised, ..Node::default() }
}

/// Marks the flushed entries as on disk. A leader then sends its own new entries to the followers.
fn finish_flush(context: &mut Context) {
    let replica = &mut context.node.replica;
    let from = replica.flushed;
    // `flushing` is `None` if entries were dropped during the flush, which then adds nothing.
    let to = from.max(context.node.flushing.take().unwrap_or(0));
    replica.flushed = to;

    let epoch = replica.epoch;
    if replica.is_leader && replica.log[from..to].iter().any(|entry| entry.epoch == epoch) {
        send_log(context, LogPurpose::NewEntries);
        if context.settings.commit().can_fall_back() {
            context.set(Timer::Fallback(epoch, to), context.settings.semi_sync_timeout.micros());
        }
    }
}

fn first_epoch(settings: &Settings, id: NodeId) -> Epoch {
    let leader = match settings.leaders {
        Leaders::One => 0,
        Leaders::Two => id,
    };
    Epoch { number: 1, leader }
}

/// Makes this server the leader of epoch `number`.
pub fn lead(context: &mut Context, number: u32) {
    context.node.replica.lead(Epoch { number, leader: context.id });
    context.node.promised = number;
    context.node.replay = Replay::Running;
    context.report(Report::Promoted);
    failover::expect_heartbeat(context);
    Rules::timer(context, Timer::Heartbeat);
}

/// If fencing is on and epoch `number` is newer than the node's own, records it and makes a leader
/// step down.
pub fn fence(context: &mut Context, number: u32) {
    if context.settings.fencing && number > context.node.replica.epoch.number {
        context.node.promised = context.node.promised.max(number);
        step_down(
            context,
            "It has heard of a higher epoch than its own, so it takes no more writes.",
        );
    }
}

pub fn step_down(context: &mut Context, why: &'static str) {
    if context.node.replica.is_leader {
        context.node.replica.is_leader = false;
        context.report(Report::SteppedDown(why));
        failover::expect_heartbeat(context);
    }
}

/// Handles a leader's log: copies it, unless that leader is outdated or the stream is interrupted.
fn follow(context: &mut Context, epoch: Epoch, log: &[Entry], is_news: bool) {
    fence(context, epoch.number);
    let node = &mut *context.node;
    if context.settings.fencing && epoch.number < node.promised {
        let newer = node.promised;
        return context.send(epoch.leader, Message::Fenced(newer));
    }
    if epoch < node.replica.epoch || node.replica.is_leader {
        return;
    }

    // A new leader needs a new connection, which a follower with paused replay does not make.
    if node.replay == Replay::Paused && epoch != node.replica.epoch {
        node.replay = Replay::PausedWithoutStream;
    }
    if node.replay == Replay::PausedWithoutStream {
        return failover::expect_heartbeat(context);
    }

    // Only a new leader's log can make this server drop entries.
    let is_server = context.id < context.settings.servers();
    let old_log = (epoch != node.replica.epoch).then(|| node.replica.log.clone());
    let dropped = node.replica.copy_leader_log(epoch, if is_server { log } else { &[] });
    let entries = node.replica.confirmable(context.settings.commit());
    if dropped > 0
        && let Some(old_log) = old_log
    {
        let index = old_log.len() - dropped;
        node.flushing = None;
        context.report(Report::Dropped(dropped, Gap { index, value: old_log[index].value }));
    }

    // Answering heartbeats makes up for lost confirmations.
    if !is_news && entries > 0 {
        context.send(epoch.leader, Message::Confirm { epoch, entries, is_news });
    }
    failover::expect_heartbeat(context);
}

#[derive(PartialEq)]
enum LogPurpose {
    NewEntries,
    Heartbeat,
}

/// Sends the flushed part of the leader's log to the other servers. A heartbeat also goes to the
/// watchers.
fn send_log(context: &mut Context, purpose: LogPurpose) {
    let is_news = purpose == LogPurpose::NewEntries;
    let Replica { epoch, log, flushed: len, .. } = context.node.replica.clone();
    let id = context.id;
    let receivers = if is_news { context.settings.servers() } else { context.settings.nodes() };
    for to in (0..receivers).filter(|to| *to != id) {
        context.send(to, Message::Log { epoch, log: log.clone(), len, is_news });
    }
}

pub fn pause_replay(context: &mut Context) {
    context.node.replay = Replay::Paused;
    context.node.is_replaying = false;
    context.stop(Timer::Replay);
}

pub fn resume_replay(context: &mut Context) {
    context.node.replay = Replay::Running;
    start_work(context);
}

/// Server `other` has crashed, which closes its connections.
pub fn disconnect(context: &mut Context, other: NodeId) {
    context.node.disconnected |= 1 << other;
    forget_disconnected(context);
}

/// Server `other` runs again, and its connections have to be made anew.
pub fn reconnect(context: &mut Context, other: NodeId) {
    disconnect(context, other);
    let node = &mut *context.node;
    node.disconnected &= !(1 << other);
    if node.replay == Replay::Paused && node.replica.epoch.leader == other {
        node.replay = Replay::PausedWithoutStream;
    }
}

/// PostgreSQL counts only the confirmations of followers that are still connected.
fn forget_disconnected(context: &mut Context) {
    if !context.settings.commit().can_fall_back() {
        for id in cluster::members(context.node.disconnected) {
            context.node.replica.forget(id.into());
        }
    }
}

/// Begins to apply the next entry on a follower's disk, if there is one.
fn start_replay(context: &mut Context) {
    let node = &mut *context.node;
    let next = node.replica.log[..node.replica.flushed].get(node.replica.applied).copied();
    let can_start = !node.is_replaying && node.replay == Replay::Running;
    if can_start && let Some(entry) = next {
        node.is_replaying = true;
        let takes = node.replay_time(context.settings).max(remaining_apply_delay(context, entry));
        context.set(Timer::Replay, takes);
    }
}

/// How long it takes until an entry is old enough for this follower to apply it.
fn remaining_apply_delay(context: &Context, entry: Entry) -> Micros {
    match context.settings.apply_delay_of(context.id) {
        0 => 0,
        delay => (entry.timestamp + delay).saturating_sub(context.time_of_day()),
    }
}

/// Starts any pending work on the log: flushing, replaying, confirming to the leader, or
/// acknowledging writes.
pub fn start_work(context: &mut Context) {
    context.report(Report::Progress);
    let settings = context.settings;
    let commit = context.settings.commit();
    let Replica { is_leader, epoch, flushed, .. } = context.node.replica;
    let len = context.node.replica.log.len();

    if flushed < len && context.node.flushing.is_none() {
        context.node.flushing = Some(len);
        let wait = if is_leader && commit == Commit::Off { WAL_WRITER_DELAY } else { 0 };
        context.set(Timer::Flush, wait + settings.flush_time.micros());
    }

    if is_leader {
        let done = context.node.replica.acknowledge(commit, settings.confirmations).to_vec();
        for entry in done {
            context.report(Report::Committed(entry));
        }
        // A confirmation that was sent before its follower crashed has had its chance now.
        return forget_disconnected(context);
    }
    start_replay(context);
    let entries = context.node.replica.confirmable(commit);
    let is_news = entries > context.node.last_confirmed;
    context.node.last_confirmed = entries;
    if is_news && epoch.leader != context.id {
        context.send(epoch.leader, Message::Confirm { epoch, entries, is_news });
    }
}
