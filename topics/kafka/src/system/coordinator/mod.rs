//! The group coordinator: it passes the members' requests to the group's state machine, fires its
//! timers, and keeps the committed offsets.

mod group;
mod offsets;

pub use group::{Group, GroupState, GroupStatus};
pub use offsets::{GroupOffset, Offsets};

use super::cluster::Cluster;
use super::network::{Message, Network, News};
use super::owners::OwnersMessage;
use super::report::{GroupReport, Report};
use crate::group::types::{Config, Error, Id, OffsetCommit, Request, Response, Token};
use crate::group::{Classic, Modern};
use crate::settings::Settings;
use crate::types::{ConsumerId, PartId};
use explainer::impossible;
use sim::SECOND;
use std::rc::Rc;

#[derive(Clone, Debug, Hash)]
pub struct Coordinator {
    pub group: Group,
    pub offsets: Offsets,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum CoordinatorMessage {
    /// It arrives even if its sender has died since.
    Request(Connection, Rc<CoordinatorRequest>),
    /// Another broker loads the group from the log: pending requests are lost, and session timers
    /// restart.
    TakeOver,
}

/// The connection of one process of a consumer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Connection {
    pub who: ConsumerId,
    pub life: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum CoordinatorRequest {
    Group(Request),
    Commit(CommitRequest),
    /// Asks for the committed offsets of some partitions.
    Offsets(Vec<PartId>),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct CommitRequest {
    pub sender: OffsetCommit,
    pub offsets: Vec<(PartId, u64)>,
    pub is_transactional: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum CoordinatorReply {
    Group(Response),
    Commit(Error),
    Offsets(Vec<(PartId, Option<u64>)>),
}

impl Connection {
    fn token(self) -> Token {
        (u64::from(self.who) << 32) | u64::from(self.life)
    }

    fn of(token: Token) -> Connection {
        Connection { who: (token >> 32) as ConsumerId, life: token as u32 }
    }

    /// `generation` is the one in the request that this answers, if it had one.
    fn reply(self, reply: CoordinatorReply, generation: Option<i32>, net: &mut Network) {
        net.tell(Message::Reply(self, Rc::new(reply), generation));
    }
}

impl Coordinator {
    pub(super) fn new(settings: &Settings, seed: u64, cluster: &Cluster) -> Coordinator {
        let config = Rc::new(Config {
            initial_rebalance_delay: settings.initial_rebalance_delay.micros(),
            consumer_session_timeout: settings.session_timeout.micros(),
            // The simulated coordinator accepts shorter sessions than a real broker does by
            // default. `Settings::caveats` warns of that.
            min_session_timeout: SECOND,
            seed,
            ..Config::default()
        });
        let group = if settings.modern() {
            Group::Modern(Modern::new(config, cluster.topics_to_assign().into()))
        } else {
            Group::Classic(Classic::new(config))
        };
        Coordinator { group, offsets: Offsets::default() }
    }

    pub(super) fn handle(
        &mut self,
        message: CoordinatorMessage,
        cluster: &Cluster,
        net: &mut Network,
    ) {
        match message {
            // The broker has died while the request was on its way.
            CoordinatorMessage::Request(..) if !cluster.is_coordinator_up() => return,
            CoordinatorMessage::Request(from, request) => match &*request {
                CoordinatorRequest::Group(of_member) => {
                    let before = self.group.status();
                    net.tell(Message::Owners(OwnersMessage::Identify(from.who)));
                    net.report(Report::Group(GroupReport::Handled {
                        who: from.who,
                        request: request.clone(),
                        before,
                    }));
                    self.answer_member(from, of_member, net);
                }
                CoordinatorRequest::Commit(commit) => self.commit(from, commit, cluster, net),
                CoordinatorRequest::Offsets(parts) => {
                    let offsets =
                        parts.iter().map(|part| (*part, self.offsets.of(*part).committed));
                    from.reply(CoordinatorReply::Offsets(offsets.collect()), None, net);
                }
            },
            CoordinatorMessage::TakeOver => self.group.failover(net.now()),
        }
        net.report(Report::Group(GroupReport::Progress));
    }

    /// Fires the timer that is due now: a session times out, or the wait for members to join, sync
    /// or revoke ends.
    pub(super) fn fire_timer(&mut self, net: &mut Network) {
        let before = self.group.status();
        let Some(fired) = self.group.fire(net.now()) else { return impossible!("a timer is due") };
        let removed: Rc<[Id]> = fired.removed.into();
        net.tell(Message::Owners(OwnersMessage::Evicted(removed.clone())));
        net.report(Report::Group(GroupReport::TimerFired { timer: fired.timer, removed, before }));
        for (to, response) in fired.answers {
            Connection::of(to).reply(CoordinatorReply::Group(response), None, net);
        }
        net.report(Report::Group(GroupReport::Progress));
    }

    /// With KIP-848, the coordinator notices new partitions. In a classic group, the leader has to.
    pub(super) fn update_topics(&mut self, cluster: &Cluster, net: &mut Network) {
        let before = self.group.status();
        if let Group::Modern(group) = &mut self.group {
            group.set_topics(cluster.topics_to_assign().into());
            net.report(Report::Group(GroupReport::TopicsChanged { before }));
        }
    }

    /// A request can also release the responses for which other members wait.
    fn answer_member(&mut self, from: Connection, request: &Request, net: &mut Network) {
        let generation = match request {
            Request::Heartbeat(it) => Some(it.generation),
            Request::SyncGroup(it) => Some(it.generation),
            Request::ConsumerGroupHeartbeat(it) => Some(it.epoch),
            _ => None,
        };
        for (to, response) in self.group.handle(net.now(), from.token(), request.clone()) {
            let to = Connection::of(to);
            to.reply(CoordinatorReply::Group(response), generation.filter(|_| to == from), net);
        }
    }

    fn commit(
        &mut self,
        from: Connection,
        request: &CommitRequest,
        cluster: &Cluster,
        net: &mut Network,
    ) {
        let answers = self.group.handle(
            net.now(),
            from.token(),
            Request::OffsetCommit(request.sender.clone()),
        );
        let [(_, Response::OffsetCommit(error))] = answers[..] else {
            return impossible!("a commit has one response");
        };
        if error == Error::None {
            self.store_offsets(from.who, request, cluster, net);
        }
        from.reply(CoordinatorReply::Commit(error), Some(request.sender.generation), net);
    }

    fn store_offsets(
        &mut self,
        who: ConsumerId,
        request: &CommitRequest,
        cluster: &Cluster,
        net: &mut Network,
    ) {
        for &(part, offset) in &request.offsets {
            let former = self.offsets.commit(part, offset, cluster.partition(part).end());
            let from = former.truncated_at.or(former.committed).unwrap_or(0);
            if former.truncated_at.is_none() && from > offset {
                net.report(Report::Group(GroupReport::CommitWentBack {
                    who,
                    part,
                    from,
                    to: offset,
                }));
            }
            if request.is_transactional {
                net.tell(Message::News(News::TransactionCommitted {
                    who,
                    part,
                    offsets: from..offset,
                }));
            }
        }
    }
}
