//! The buttons with which the user acts on a run. `actions.rs` carries their actions out.
//!
//! The general buttons are always in sight. Each of the others belongs to a subject, such as one
//! consumer.

use crate::settings::Action;
use crate::subjects::{broker, consumer, partition, producer};
use crate::system::cluster::Disk;
use crate::system::consumer::Consumer;
use crate::system::{MAX_CONSUMERS, MAX_PARTITIONS};
use crate::types::*;
use crate::world::World;
use crate::zones::zone_of;
use draw::scene::Subject;
use explainer::ActionButton;
use explainer::words::count;

/// The highest rate that a button doubles, in records a second.
const MAX_DOUBLED_RATE: u32 = 100;
pub const FASTER: &str = "Producers send twice as fast";
/// Only this many topics get buttons.
const MAX_TOPICS: usize = 3;
/// By how many seconds a hang or a slow record exceeds its timeout.
const OVERDUE: u32 = 5;

/// Collects buttons.
struct ButtonList<'a> {
    world: &'a World,
    /// What the buttons that are added next belong to.
    subject: Option<Subject>,
    buttons: Vec<ActionButton<Action>>,
}

impl ButtonList<'_> {
    /// `label` calls consumers by their ids, such as C1. `key` is the keyboard shortcut.
    fn add(&mut self, label: &str, act: Action, key: Option<char>) {
        let label = self.world.naming().with_names(label);
        self.buttons.push(ActionButton { label, act, subject: self.subject, key });
    }

    /// Adds a button such as “C2 crashes”.
    fn add_for_consumer(
        &mut self,
        who: ConsumerId,
        verb: &str,
        act: fn(u32) -> Action,
        key: Option<char>,
    ) {
        self.add(&format!("C{} {verb}", who.number()), act(who.number()), key);
    }
}

impl World {
    pub fn buttons(&self) -> Vec<ActionButton<Action>> {
        let mut list = ButtonList { world: self, subject: None, buttons: Vec::new() };
        self.add_general_buttons(&mut list);
        for who in self.consumers() {
            self.add_consumer_buttons(&mut list, who);
        }
        for id in self.cluster().broker_ids() {
            self.add_broker_buttons(&mut list, id);
        }
        self.add_topic_buttons(&mut list);
        if let Some(action) = self.faster_rate() {
            list.subject = Some(producer(ProducerId(0)));
            list.add(FASTER, action, None);
        }
        list.buttons
    }

    fn add_general_buttons(&self, list: &mut ButtonList) {
        if self.consumers().len() < MAX_CONSUMERS {
            list.add("A consumer joins", Action::Join, Some('j'));
        }

        // If a consumer can start, that button takes the place of “leaves”, which moves to the end.
        // So it is in sight, and no other button moves.
        let to_start = self.consumer_to_start();
        if let Some(who) = to_start {
            list.add_for_consumer(who, "starts", Action::Start, None);
        }
        let Some(to_stop) = self.consumer_to_stop() else { return };
        if to_start.is_none() {
            list.add_for_consumer(to_stop, "leaves", Action::Leave, Some('l'));
        }
        list.add_for_consumer(to_stop, "crashes", Action::Crash, Some('c'));
        if self.deploy_obstacle().is_none() {
            list.add(self.deploy_name(), Action::Deploy, Some('d'));
        }
        if to_start.is_some() {
            list.add_for_consumer(to_stop, "leaves", Action::Leave, Some('l'));
        }
        if self.entry_size().is_some() {
            self.add_zone_button(list, BrokerId(0));
        }
    }

    fn add_consumer_buttons(&self, list: &mut ButtonList, who: &Consumer) {
        list.subject = Some(consumer(who.id));
        if !who.is_running() {
            return list.add_for_consumer(who.id, "starts", Action::Start, Some('s'));
        }
        list.add_for_consumer(who.id, "leaves", Action::Leave, Some('l'));
        list.add_for_consumer(who.id, "crashes", Action::Crash, Some('c'));
        list.add_for_consumer(who.id, "restarts", Action::Restart, Some('s'));

        let number = who.id.number();
        if who.hangs.is_none() {
            let seconds = self.settings().session_timeout.0 as u32 + OVERDUE;
            let label = format!("C{number} hangs for {seconds} s");
            list.add(&label, Action::Hang(number, seconds), Some('g'));
        }
        let seconds = self.settings().longest_record().0 as u32 + OVERDUE;
        let label = format!("C{number} works on one record for {seconds} s");
        list.add(&label, Action::Slow(number, seconds), Some('w'));

        for (id, topic) in self.topics_with_buttons() {
            let name = topic.name.to_string();
            let (action, verb) = if !who.topics.contains(&id) {
                (Action::Subscribe(number, name), "subscribes to")
            } else if who.topics.len() > 1 {
                (Action::Unsubscribe(number, name), "no longer subscribes to")
            } else {
                continue;
            };
            list.add(&format!("C{number} {verb} {}", self.naming().topic_label(id)), action, None);
        }
    }

    fn add_broker_buttons(&self, list: &mut ButtonList, id: BrokerId) {
        list.subject = Some(broker(id));
        let state = self.cluster().broker(id);
        let (label, action) = self.broker_toggle(id);
        list.add(&label, action, Some(if state.up { 'f' } else { 'b' }));
        if state.disk != Disk::Lost {
            list.add(&format!("B{} loses its disk", id.number()), Action::Wipe(id.number()), None);
        }
        self.add_zone_button(list, id);
    }

    /// Adds the button that fails a broker's zone, or brings it back if that broker is down.
    fn add_zone_button(&self, list: &mut ButtonList, id: BrokerId) {
        let zone = zone_of(id.index());
        let broker = self.cluster().broker(id);
        if broker.up {
            list.add(&format!("Zone {zone} fails"), Action::FailZone(zone), None);
        } else if broker.disk != Disk::Lost {
            list.add(&format!("Zone {zone} comes back"), Action::RepairZone(zone), None);
        }
    }

    /// Adds a button for each topic that doubles its partitions.
    fn add_topic_buttons(&self, list: &mut ButtonList) {
        let cluster = self.cluster();
        if !cluster.brokers.iter().any(|broker| broker.serving) {
            return;
        }
        for (id, topic) in self.topics_with_buttons() {
            let added = topic.partitions.len();
            if cluster.partitions.len() + added > MAX_PARTITIONS {
                continue;
            }
            list.subject = topic.partitions.first().map(|first| partition(*first));
            let name = self.naming().topic_label(id);
            let label = format!("{name} gets {}", count(added, "more partition"));
            list.add(&label, Action::Grow(topic.name.to_string(), added as u32), Some('p'));
        }
    }

    fn topics_with_buttons(&self) -> impl Iterator<Item = (TopicId, &Topic)> {
        let topics = (0..).zip(self.cluster().topics.iter());
        topics.filter(|(_, topic)| topic.role == Role::Source).take(MAX_TOPICS)
    }

    /// The action that crashes a broker or brings it back, with its label.
    pub fn broker_toggle(&self, id: BrokerId) -> (String, Action) {
        let number = id.number();
        let (verb, action) = match self.cluster().brokers.get(id.index()) {
            Some(broker) if broker.up => ("fails", Action::Fail(number)),
            Some(broker) if broker.disk == Disk::Lost => {
                ("comes back empty", Action::Replace(number))
            }
            _ => ("comes back", Action::Repair(number)),
        };
        (format!("B{number} {verb}"), action)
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
        let stopped = self.consumers().iter().filter(|who| {
            !who.is_running() && !is_replaced(who.id) && self.system.start_time(who.id).is_none()
        });
        let stopped_last =
            stopped.max_by_key(|who| self.history_of(who).phases.last().map(|(since, _)| *since));
        self.deploy_blocker().or(stopped_last.map(|who| who.id))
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
        let stays = |candidate: &Consumer| candidate.is_running() && !candidate.process.closing;
        let last_busy = owners.filter(|who| self.consumer(*who).is_some_and(stays)).max();
        last_busy.or_else(|| {
            self.consumers()
                .iter()
                .rfind(|candidate| stays(candidate))
                .map(|candidate| candidate.id)
        })
    }
}
