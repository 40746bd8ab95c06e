//! Leader failover. The *voters* are the nodes that watch the leader: separate failover managers,
//! or the servers themselves. Each new leader starts a numbered term, its *epoch*.
//!
//! 1. A voter that misses the leader's heartbeats becomes suspicious, and asks all voters for their
//!    vote.
//! 2. Other suspicious voters grant it, at most once for each epoch.
//! 3. With a majority, it asks the servers how far their logs have got. If fencing is on, they then
//!    reject the old leader.
//! 4. After a short wait for their answers, it promotes one of them.

use crate::model::Epoch;
use crate::record::Report;
use crate::settings::Promotion;
use crate::{Context, server};
use cluster::NodeId;
use sim::Micros;

#[derive(Clone, Default, Hash)]
pub struct FailoverState {
    /// Whether the leader has been silent for longer than the failure timeout.
    pub is_suspicious: bool,
    /// The highest epoch in which this node has voted. `votes` counts the votes it has received in
    /// that epoch.
    voted: u32,
    pub votes: usize,
    /// The servers that have reported their log position.
    pub candidates: Vec<(LogPosition, NodeId)>,
}

/// How far a server's log has got. The greater position is more up to date.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LogPosition {
    epoch: Epoch,
    pub len: usize,
}

/// A failover message. The `u32` in each variant is the epoch that the new leader will have.
#[derive(Clone, Hash)]
pub enum Message {
    AskForVote(u32),
    Vote(u32),
    AskForPosition(u32),
    Position(u32, LogPosition),
    Promote(u32),
}

#[derive(Clone, Copy, PartialEq, Hash)]
pub enum Timer {
    /// The leader's heartbeat is overdue.
    Silence,
    /// It is time to ask for votes.
    Attempt,
    /// It is time to choose this epoch's leader from the servers that have answered.
    Choose(u32),
}

/// Sends a message. One to the node itself is handled at once.
fn send(context: &mut Context, to: NodeId, message: Message) {
    if to == context.id {
        receive(context, to, message)
    } else {
        context.send(to, server::Message::Failover(message))
    }
}

/// Ends any suspicion, and restarts the timeout for the leader's next heartbeat.
pub fn expect_heartbeat(context: &mut Context) {
    context.node.failover.is_suspicious = false;
    let silence = server::Timer::Failover(Timer::Silence);
    if context.settings.failover_voters().contains(&context.id) && !context.node.replica.is_leader {
        context.set(silence, context.settings.failure_timeout.micros());
    } else {
        context.stop(silence);
    }
}

/// Schedules a failover attempt after `least`. Adds jitter if several nodes can start a failover,
/// to avoid split votes.
fn attempt_after(context: &mut Context, least: Micros) {
    let has_several_voters = context.settings.failover_voters().len() > 1;
    let max_jitter =
        if has_several_voters { context.settings.failure_timeout.micros() / 2 } else { 0 };
    let jitter = context.random.below(max_jitter as u32);
    context.set(server::Timer::Failover(Timer::Attempt), least + Micros::from(jitter));
}

pub fn timer(context: &mut Context, timer: Timer) {
    let failover = &mut context.node.failover;
    match timer {
        Timer::Silence => {
            failover.is_suspicious = true;
            context.report(Report::Suspects);
            attempt_after(context, 0);
        }
        Timer::Attempt if failover.is_suspicious => {
            let epoch =
                failover.voted.max(context.node.promised).max(context.node.replica.epoch.number)
                    + 1;
            for to in context.settings.failover_voters() {
                send(context, to, Message::AskForVote(epoch));
            }
        }
        Timer::Choose(epoch) if epoch == failover.voted => {
            // Always consumes a random number, so that the choice of `promotion` does not change
            // later timers.
            let random_index = context.random.below(failover.candidates.len() as u32) as usize;
            let candidate = match context.settings.promotion {
                Promotion::MostAdvanced => failover.candidates.iter().max(),
                Promotion::Any => failover.candidates.get(random_index),
            };
            if let Some(&(_, chosen)) = candidate {
                send(context, chosen, Message::Promote(epoch));
            }
        }
        _ => {}
    }
}

pub fn receive(context: &mut Context, from: NodeId, message: Message) {
    let settings = context.settings;
    let failover = &mut context.node.failover;
    let replica = &context.node.replica;
    match message {
        Message::AskForVote(epoch) if failover.is_suspicious && epoch > failover.voted => {
            *failover =
                FailoverState { is_suspicious: true, voted: epoch, ..FailoverState::default() };
            // Give the candidate time to finish its failover before trying one.
            let grace = settings.failure_timeout.micros() + 10 * settings.mean_delay.micros();
            attempt_after(context, grace);
            send(context, from, Message::Vote(epoch));
        }
        Message::Vote(epoch) if failover.is_suspicious && epoch == failover.voted => {
            failover.votes += 1;
            let majority = settings.failover_voters().len() / 2 + 1;
            if failover.votes == majority {
                for to in 0..settings.servers() {
                    send(context, to, Message::AskForPosition(epoch));
                }
                let two_round_trips = 4 * settings.mean_delay.micros();
                context.set(server::Timer::Failover(Timer::Choose(epoch)), two_round_trips);
            }
        }
        Message::AskForPosition(epoch) => {
            let position = LogPosition { epoch: replica.epoch, len: replica.log.len() };
            server::fence(context, epoch);
            send(context, from, Message::Position(epoch, position));
        }
        Message::Position(epoch, position) if epoch == failover.voted => {
            failover.candidates.push((position, from))
        }
        Message::Promote(epoch)
            if epoch > replica.epoch.number && epoch >= context.node.promised =>
        {
            server::lead(context, epoch)
        }
        _ => {}
    }
}
