//! Leader failover. A monitoring node that misses the leader's heartbeats collects votes from a
//! majority of the monitoring nodes, asks the servers for their log positions, and promotes one
//! server.

use crate::model::Epoch;
use crate::record::Report;
use crate::settings::Promotion;
use crate::{Context, server};
use cluster::NodeId;
use sim::Micros;

#[derive(Clone, Default, Hash)]
pub struct FailoverState {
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
    Silence,
    Attempt,
    Choose(u32),
}

fn send(context: &mut Context, to: NodeId, message: Message) {
    if to == context.id {
        receive(context, to, message)
    } else {
        context.send(to, server::Message::Failover(message))
    }
}

pub fn expect_heartbeat(context: &mut Context) {
    context.node.watch.is_suspicious = false;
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
    let has_rivals = context.settings.failover_voters().len() > 1;
    let max_jitter = if has_rivals { context.settings.failure_timeout.micros() / 2 } else { 0 };
    let jitter = context.random.below(max_jitter as u32);
    context.set(server::Timer::Failover(Timer::Attempt), least + Micros::from(jitter));
}

pub fn timer(context: &mut Context, timer: Timer) {
    let watch = &mut context.node.watch;
    match timer {
        Timer::Silence => {
            watch.is_suspicious = true;
            context.report(Report::Suspects);
            attempt_after(context, 0);
        }
        Timer::Attempt if watch.is_suspicious => {
            let epoch =
                watch.voted.max(context.node.promised).max(context.node.replica.epoch.number) + 1;
            for to in context.settings.failover_voters() {
                send(context, to, Message::AskForVote(epoch));
            }
        }
        Timer::Choose(epoch) if epoch == watch.voted => {
            // Always consumes a random number, so that the choice of `promotion` does not change
            // later timers.
            let random_index = context.random.below(watch.candidates.len() as u32) as usize;
            let candidate = match context.settings.promotion {
                Promotion::MostAdvanced => watch.candidates.iter().max(),
                Promotion::Any => watch.candidates.get(random_index),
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
    let watch = &mut context.node.watch;
    let replica = &context.node.replica;
    match message {
        Message::AskForVote(epoch) if watch.is_suspicious && epoch > watch.voted => {
            *watch =
                FailoverState { is_suspicious: true, voted: epoch, ..FailoverState::default() };
            attempt_after(
                context,
                settings.failure_timeout.micros() + 10 * settings.mean_delay.micros(),
            );
            send(context, from, Message::Vote(epoch));
        }
        Message::Vote(epoch) if watch.is_suspicious && epoch == watch.voted => {
            watch.votes += 1;
            if watch.votes == settings.failover_voters().len() / 2 + 1 {
                for to in 0..settings.servers() {
                    send(context, to, Message::AskForPosition(epoch));
                }
                context.set(
                    server::Timer::Failover(Timer::Choose(epoch)),
                    4 * settings.mean_delay.micros(),
                );
            }
        }
        Message::AskForPosition(epoch) => {
            let position = LogPosition { epoch: replica.epoch, len: replica.log.len() };
            server::fence(context, epoch);
            send(context, from, Message::Position(epoch, position));
        }
        Message::Position(epoch, position) if epoch == watch.voted => {
            watch.candidates.push((position, from))
        }
        Message::Promote(epoch)
            if epoch > replica.epoch.number && epoch >= context.node.promised =>
        {
            server::lead(context, epoch)
        }
        _ => {}
    }
}
