//! A server's message and timer handlers, which connect the model to the simulated network and
//! clocks.

use crate::model::{Entry, Message, Options, Outbox, Role, Server, ServerId};
use crate::record::{PreviousServerState, Report};
use crate::settings::{CommitRule, ReadMode, Settings};
use crate::{Context, Rules, regions};
use cluster::{NodeId, Nodes};
use sim::Micros;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    Election,
    Heartbeat,
    /// The leader checks whether a majority has answered.
    Quorum,
    /// Fires when a server has not heard from the leader for one election timeout.
    Lease,
}

impl Nodes for Rules {
    type Settings = Settings;
    type Node = Server;
    type Message = Message;
    type Timer = Timer;
    type Report = Report;

    fn nodes(settings: &Settings) -> usize {
        settings.servers
    }

    /// How much longer a message takes because its sender and receiver are in different regions.
    fn extra_delay(settings: &Settings, from: NodeId, to: NodeId) -> Micros {
        if regions::region_of(settings, from) == regions::region_of(settings, to) {
            0
        } else {
            settings.region_delay.micros()
        }
    }

    fn start(settings: &Settings, id: NodeId, disk: Option<&Server>) -> Server {
        let members = (1..=settings.servers).fold(0, |set, server| set | 1 << server);
        let options = Options {
            pre_vote: settings.pre_vote,
            check_quorum: settings.check_quorum || settings.read_mode == ReadMode::Lease,
            snapshot_every: settings.snapshot_every,
            counts_old_terms: settings.commit_rule == CommitRule::AnyTerm,
        };
        disk.map_or_else(|| Server::new(server_of(id), members, options), Server::restarted)
    }

    fn begin(context: &mut Context) {
        if context.settings.read_mode == ReadMode::Lease && context.node.term > 0 {
            // Before its crash, the server may have promised a leader to ignore candidates.
            context.node.may_have_promised = true;
            context.set(Timer::Lease, context.settings.election_timeout.micros());
        }
        wait_for_leader(context);
        context.report(Report::Started);
    }

    fn receive(context: &mut Context, from: NodeId, message: Message) {
        let vote_before = context.node.vote;
        let term_before = context.node.term;
        let is_from_leader = matches!(message, Message::Append { .. } | Message::Snapshot { .. });
        if matches!(&message, Message::Snapshot { applied, .. } if applied.len() > context.node.commit as usize)
            && message.term() >= term_before
        {
            context.report(Report::InstalledSnapshot);
        }
        let conflict = first_conflict(context.node, &message);
        let mut refuses_old_log = false;
        step(context, |server, out| {
            server.receive(server_of(from), message, out);
            refuses_old_log =
                matches!(out.first(), Some((_, Message::Vote { has_newer_log: true, .. })));
        });
        if refuses_old_log {
            context.report(Report::RefusedOldLog(from));
        }
        if let Some((index, entry)) =
            conflict.filter(|(index, entry)| context.node.term_at(*index) != entry.term)
        {
            context.report(Report::Replaced(index, entry));
        }
        let server = &context.node;
        let has_voted = server.vote == server_of(from)
            && (server.vote != vote_before || server.term != term_before);
        let follows = is_from_leader && server.leader == server_of(from);
        if server.role != Role::Leader && (has_voted || follows) {
            wait_for_leader(context);
        }
        if follows && context.node.options.check_quorum {
            context.set(Timer::Lease, context.settings.election_timeout.micros());
        }
    }

    fn timer(context: &mut Context, timer: Timer) {
        match timer {
            Timer::Election => {
                wait_for_leader(context);
                step(context, Server::time_out);
            }
            Timer::Heartbeat => {
                context.set(Timer::Heartbeat, context.settings.heartbeat_interval.micros());
                step(context, Server::send_heartbeats);
            }
            Timer::Quorum => {
                context.set(Timer::Quorum, context.settings.election_timeout.micros());
                step(context, |server, _| server.check_quorum());
            }
            Timer::Lease => {
                context.node.heard = false;
                context.node.may_have_promised = false;
            }
        }
    }
}

pub fn node_of(server: ServerId) -> NodeId {
    server.saturating_sub(1).into()
}

pub fn server_of(id: NodeId) -> ServerId {
    id as ServerId + 1
}

/// Runs `what` on the server, then updates its timers and sends its outgoing messages.
pub fn step(context: &mut Context, what: impl FnOnce(&mut Server, &mut Outbox)) {
    let before = PreviousServerState::of(context.node);
    let mut out = Outbox::new();
    if context.settings.read_mode == ReadMode::Lease {
        // Use the leader's clock as the round number, so that each reply identifies when its
        // heartbeat was sent.
        context.node.round = context.node.round.max(context.monotonic());
    }
    what(context.node, &mut out);
    after_step(context, before, out);
}

fn after_step(context: &mut Context, before: PreviousServerState, out: Outbox) {
    let was_leader = before.role == Role::Leader;
    context.report(Report::Changed(before));
    for number in context.node.answer_reads() {
        context.report(Report::Answered(number));
    }
    let settings = context.settings;
    match (was_leader, context.node.role == Role::Leader) {
        (false, true) => {
            context.stop(Timer::Election);
            context.set(Timer::Heartbeat, settings.heartbeat_interval.micros());
            context.set(Timer::Quorum, settings.election_timeout.micros());
        }
        (true, false) => {
            context.stop(Timer::Heartbeat);
            context.stop(Timer::Quorum);
            wait_for_leader(context);
        }
        _ => {}
    }
    for (to, message) in out {
        context.send(node_of(to), message);
    }
}

/// Starts the election timer with a randomised timeout, which makes split votes rare.
fn wait_for_leader(context: &mut Context) {
    let least = context.settings.election_timeout.micros();
    let more = context.random.below(least as u32);
    context.set(Timer::Election, least + Micros::from(more));
}

/// The first entry of a server's log that differs from the entries in a message, with its index.
fn first_conflict(server: &Server, message: &Message) -> Option<(u32, Entry)> {
    let Message::Append { previous: (_, previous), entries, .. } = message else { return None };
    let own = (previous + 1..).zip(server.log.get(*previous as usize..)?);
    own.zip(entries)
        .find(|((_, own), sent)| own.term != sent.term)
        .map(|((index, own), _)| (index, *own))
}
