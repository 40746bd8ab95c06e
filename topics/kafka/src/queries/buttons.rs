//! The buttons that offer actions. `actions.rs` carries them out.

use crate::settings::Action;
use crate::subjects::{broker, consumer, partition, producer};
use crate::system::cluster::Disk;
use crate::system::consumer::Consumer;
use crate::system::{MAX_CONSUMERS, MAX_PARTITIONS};
use crate::types::*;
use crate::world::World;
use explainer::ActionButton;
use explainer::words::count;

/// The highest rate that a button doubles, in records a second.
const MAX_DOUBLED_RATE: u32 = 100;
pub const FASTER: &str = "Producers send twice as fast";

impl World {
    pub fn buttons(&self) -> Vec<ActionButton<Action>> {
        let offer = |label: String, act, subject, key| ActionButton {
            label: self.naming().with_names(&label),
            act,
            subject,
            key,
        };
        let mut out = Vec::new();
        if self.consumers().len() < MAX_CONSUMERS {
            out.push(offer("A consumer joins".into(), Action::Join, None, Some('j')));
        }
        let last = self.consumer_to_stop().map(|who| who.number());
        let mut leave = last.map(|number| {
            offer(format!("C{number} leaves"), Action::Leave(number), None, Some('l'))
        });
        // A start takes the place of the leave, so that it is in sight, and no other button moves.
        match self.consumer_to_start().map(|who| who.number()) {
            Some(number) => {
                out.push(offer(format!("C{number} starts"), Action::Start(number), None, None))
            }
            None => out.extend(leave.take()),
        }
        if let Some(number) = last {
            out.push(offer(format!("C{number} crashes"), Action::Crash(number), None, Some('c')));
        }
        if self.deploy_obstacle().is_none() && last.is_some() {
            out.push(offer(self.deploy_name().into(), Action::Deploy, None, Some('d')));
        }
        out.extend(leave);
        for (it, number) in self.consumers().iter().zip(1u32..) {
            let subject = Some(consumer(it.id));
            if !it.is_running() {
                out.push(offer(
                    format!("C{number} starts"),
                    Action::Start(number),
                    subject,
                    Some('s'),
                ));
                continue;
            }
            out.push(offer(format!("C{number} leaves"), Action::Leave(number), subject, Some('l')));
            out.push(offer(
                format!("C{number} crashes"),
                Action::Crash(number),
                subject,
                Some('c'),
            ));
            out.push(offer(
                format!("C{number} restarts"),
                Action::Restart(number),
                subject,
                Some('s'),
            ));
            let hang = self.settings().session_timeout.0 as u32 + 5;
            if it.hangs.is_none() {
                let label = format!("C{number} hangs for {hang} s");
                let act = Action::Hang(number, hang);
                out.push(offer(label, act, subject, Some('g')));
            }
            let slow = self.settings().longest_record().0 as u32 + 5;
            out.push(offer(
                format!("C{number} works on one record for {slow} s"),
                Action::Slow(number, slow),
                subject,
                Some('w'),
            ));
            for (topic, i) in self
                .cluster()
                .topics
                .iter()
                .zip(0u16..)
                .filter(|(topic, _)| topic.role == Role::Source)
                .take(3)
            {
                let name = &topic.name;
                let (act, verb) = if !it.topics.contains(&i) {
                    (Action::Subscribe(number, name.to_string()), "subscribes to")
                } else if it.topics.len() > 1 {
                    (Action::Unsubscribe(number, name.to_string()), "no longer subscribes to")
                } else {
                    continue;
                };
                out.push(offer(
                    format!("C{number} {verb} {}", self.naming().topic_label(i)),
                    act,
                    subject,
                    None,
                ));
            }
        }
        for (it, id) in self.cluster().brokers.iter().zip(self.cluster().broker_ids()) {
            let number = id.number();
            let (label, act) = self.broker_toggle(id);
            out.push(offer(label, act, Some(broker(id)), Some(if it.up { 'f' } else { 'b' })));
            if it.disk != Disk::Lost {
                out.push(offer(
                    format!("B{number} loses its disk"),
                    Action::Wipe(number),
                    Some(broker(id)),
                    None,
                ));
            }
        }
        for (topic, i) in self
            .cluster()
            .topics
            .iter()
            .zip(0u16..)
            .filter(|(topic, _)| topic.role == Role::Source)
            .take(3)
        {
            if self.cluster().partitions.len() + topic.partitions.len() > MAX_PARTITIONS
                || !self.cluster().brokers.iter().any(|it| it.serving)
            {
                continue;
            }
            let n = topic.partitions.len() as u32;
            let first = topic.partitions.first().map(|id| partition(*id));
            out.push(offer(
                format!("{} gets {}", self.naming().topic_label(i), count(n, "more partition")),
                Action::Grow(topic.name.to_string(), n),
                first,
                Some('p'),
            ));
        }
        out.extend(
            self.faster_rate()
                .map(|act| offer(FASTER.into(), act, Some(producer(ProducerId(0))), None)),
        );
        out
    }

    /// The action that crashes a broker or brings it back, with its label.
    pub fn broker_toggle(&self, id: BrokerId) -> (String, Action) {
        let number = id.number();
        let (does, action) = match self.cluster().brokers.get(id.index()) {
            Some(it) if it.up => ("fails", Action::Fail(number)),
            Some(it) if it.disk == Disk::Lost => ("comes back empty", Action::Replace(number)),
            _ => ("comes back", Action::Repair(number)),
        };
        (format!("B{number} {does}"), action)
    }

    /// The action that doubles the producers' rate, unless they pause, have stopped or are fast
    /// already.
    pub fn faster_rate(&self) -> Option<Action> {
        let can_double = (1..=MAX_DOUBLED_RATE).contains(&self.system.producers.rate)
            && self.producers_stopped().is_none();
        if can_double { Some(Action::Rate(2 * self.system.producers.rate)) } else { None }
    }

    /// The consumer that stopped last, unless it will start by itself or a surge deploy has
    /// replaced it.
    fn consumer_to_start(&self) -> Option<ConsumerId> {
        let is_replaced =
            |who| self.settings().surge && self.deploy.size > 0 && self.has_closed(who);
        let stopped = self.consumers().iter().filter(|it| {
            !it.is_running() && !is_replaced(it.id) && self.system.start_time(it.id).is_none()
        });
        self.deploy_blocker().or(stopped
            .max_by_key(|it| self.history_of(it).phases.last().map(|(since, _)| *since))
            .map(|it| it.id))
    }

    /// The last consumer that runs and is not closing, preferably one that gets records. Each
    /// partition counts for its latest owner, so that the choice stays the same during a rebalance.
    fn consumer_to_stop(&self) -> Option<ConsumerId> {
        let keyless = self.keyless();
        let with_records = self
            .cluster()
            .consumed_partitions()
            .filter(|id| !keyless.contains(id))
            .filter_map(|id| self.partition(id));
        let owners = with_records.filter_map(|partition| {
            partition.history.holds.iter().rev().find_map(|hold| hold.holder.owner())
        });
        let stays = |it: &Consumer| it.is_running() && !it.process.closing;
        let last_busy = owners.filter(|who| self.consumer(*who).is_some_and(stays)).max();
        last_busy.or_else(|| self.consumers().iter().rfind(|it| stays(it)).map(|it| it.id))
    }
}
