//! Setting a system up: its machines, a group that is running when the clock starts, and a pasted
//! group's state.

use super::cluster::Cluster;
use super::consumer::{Consumer, ConsumerMessage, Step};
use super::coordinator::Coordinator;
use super::network::{Message, Network};
use super::owners::Owners;
use super::producer::{ProducerMessage, Producers};
use super::random::RandomStreams;
use super::second_group::SecondGroup;
use super::{MAX_CONSUMERS, System};
use crate::group::types::{Id, Partitions};
use crate::import::{Described, GroupState};
use crate::settings::{ClientIds, InitialGroup, Settings};
use crate::types::{ConsumerId, Holder, PartId, Phase, Role};
use sim::{MS, Micros};
use std::rc::Rc;

/// The `client.id` that the Java client gives to the first consumer of a process in the group
/// “shipping”.
const DEFAULT_CLIENT_ID: &str = "consumer-shipping-1";
/// The time between the starts of two consumers, if the group is empty when the run begins.
const START_INTERVAL: Micros = 100 * MS;

impl System {
    /// The consumers are about to start. The producers wait for `start_traffic`.
    pub fn new(settings: Rc<Settings>, seed: u64, pasted: Option<&Described>) -> System {
        let mut net = Network::new(settings.latency());
        let cluster = Cluster::new(&settings, pasted, &mut net);
        let mut system = System {
            coordinator: Coordinator::new(&settings, seed, &cluster),
            cluster,
            consumers: Vec::new(),
            producers: Producers::new(&settings),
            second_group: SecondGroup::default(),
            owners: Owners::default(),
            net,
            random: RandomStreams::new(seed),
            settings,
        };
        match pasted {
            Some(group) if !group.members.is_empty() || group.state == Some(GroupState::Empty) => {
                system.add_pasted_consumers(group);
            }
            _ => {
                let read = (0..)
                    .zip(system.cluster.topics.iter())
                    .filter(|(_, topic)| topic.role != Role::DeadLetter);
                let read: Vec<_> = read.map(|(topic, _)| topic).collect();
                for _ in 0..system.settings.consumers {
                    system.add_consumer(read.clone(), pasted.is_some());
                }
            }
        }
        let is_running = system.settings.initial_group == InitialGroup::Running;
        if is_running {
            for (id, part) in (0..).zip(&system.cluster.partitions) {
                system.coordinator.offsets.load(id, Some(part.base));
            }
        } else if let Some(group) = pasted {
            system.load_pasted_offsets(group);
        }
        for who in 0..system.consumers.len() as ConsumerId {
            system.start_consumer(
                if is_running { 0 } else { Micros::from(who) * START_INTERVAL },
                who,
            );
        }
        system
    }

    /// Adds a consumer whose process does not run yet.
    pub fn add_consumer(&mut self, topics: Vec<u16>, joins_pasted_group: bool) -> ConsumerId {
        let name = match self.settings.client_ids {
            ClientIds::Shared if !joins_pasted_group => Id::from(DEFAULT_CLIENT_ID),
            _ => Id::from(format!("C{}", self.consumers.len() + 1)),
        };
        self.add_named_consumer(name, None, topics)
    }

    fn add_named_consumer(
        &mut self,
        name: Id,
        mut instance: Option<Id>,
        topics: Vec<u16>,
    ) -> ConsumerId {
        let who = self.consumers.len() as ConsumerId;
        if instance.is_none() && self.settings.static_membership {
            instance = Some(Id::from(format!("i{}", who + 1)));
        }
        self.consumers.push(Rc::new(Consumer::new(who, name, instance, topics)));
        who
    }

    pub fn start_consumer(&mut self, at: Micros, who: ConsumerId) {
        let life = self.consumer(who).map_or(0, |consumer| consumer.life);
        self.net.schedule(
            at,
            Message::Consumer(who, ConsumerMessage::Step { life, step: Step::Start }),
        );
    }

    /// Sets the clock back to 0, after the group has formed.
    pub fn restart_clock(&mut self) {
        let by = self.net.now();
        self.net.set_time(0);
        self.net.queue.rebase(by);
        self.coordinator.group.rebase(by);
        let (clients, mut cx) = self.clients();
        for consumer in clients.consumers {
            Rc::make_mut(consumer).rebase(by, &mut cx);
        }
    }

    pub fn start_traffic(&mut self) {
        SecondGroup::schedule_assignment(&mut self.clients().1);
        self.net.tell(Message::Producers(ProducerMessage::Start));
    }

    fn add_pasted_consumers(&mut self, group: &Described) {
        for member in group.members.iter().take(MAX_CONSUMERS) {
            let name = if member.client.is_empty() { &member.id } else { &member.client };
            let topics = if member.topics.is_empty() {
                // Its subscriptions are unknown.
                (0..self.cluster.topics.len() as u16).collect::<Vec<_>>()
            } else {
                member.topics.clone()
            };
            self.add_named_consumer(
                Id::from(name.as_str()),
                member.instance.as_deref().map(Id::from),
                topics,
            );
        }
    }

    pub fn load_pasted_offsets(&mut self, group: &Described) {
        let pasted = group.topics.iter().flat_map(|topic| &topic.partitions);
        for ((id, part), pasted) in (0..).zip(&self.cluster.partitions).zip(pasted) {
            // A committed offset beyond the end is out of range: reading begins at the earliest
            // record.
            self.coordinator
                .offsets
                .load(id, pasted.committed.filter(|offset| *offset <= part.base));
        }
    }

    /// Gives a stable group the pasted assignment. Partitions with no pasted owner keep the
    /// assignor's choice.
    pub fn adopt_pasted_assignment(&mut self, group: &Described) {
        let mut pasted = group.topics.iter().flat_map(|topic| &topic.partitions);
        let mut shares: Vec<Vec<PartId>> = vec![Vec::new(); self.consumers.len()];
        for (id, part) in (0..).zip(&self.cluster.partitions) {
            let pasted_owner = pasted.next().and_then(|it| self.consumers.get(it.owner?));
            let able_owner = pasted_owner
                .filter(|it| it.phase == Phase::Steady && it.topics.contains(&part.tp.topic));
            let owner = able_owner.map(|it| it.id).or(self.owners.holder(id).reader());
            self.owners.set(id, owner.map_or(Holder::Nobody, Holder::Reads), &mut self.net);
            if let Some(who) = owner {
                shares[usize::from(who)].push(id);
            }
        }
        let mut given: Vec<(Id, Partitions)> = Vec::new();
        let (clients, mut cx) = self.clients();
        for (consumer, share) in
            clients.consumers.iter_mut().zip(shares).filter(|(it, _)| it.phase == Phase::Steady)
        {
            let assignment = Rc::make_mut(consumer).adopt(&share, &mut cx);
            given.extend(consumer.member.clone().map(|member| (member, assignment)));
        }
        self.coordinator.group.set_assignments(&given);
    }
}
