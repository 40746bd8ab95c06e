//! The user's actions. Each is checked here, and then sent as a message to the part that it
//! concerns.

use crate::names::broker_name;
use crate::settings::{Action, Setting};
use crate::subjects::{consumer, key, partition, producer};
use crate::system::cluster::ClusterMessage;
use crate::system::cluster::Disk;
use crate::system::consumer::Consumer;
use crate::system::consumer::ConsumerMessage;
use crate::system::network::Message;
use crate::system::producer::ProducerMessage;
use crate::system::{MAX_CONSUMERS, MAX_PARTITIONS};
use crate::types::*;
use crate::world::World;
use explainer::words::{count, no_such};
use explainer::{ActionButton, Actions, Assignment, Percent, Simulation, Tone, grouped};
use link::shorten;
use sim::{Micros, SECOND};

/// The longest time, in seconds, for which a user can make a consumer hang or delay the processing
/// of a record.
const MAX_SECONDS: u32 = 10_800;
const MAX_RATE: u32 = 5_000;

impl Actions for World {
    fn contradicts(action: &Action, setting: Setting) -> bool {
        setting == Setting::Consumers && *action == Action::Join
    }

    fn replaces(action: &Action, setting: Setting) -> bool {
        matches!(
            (action, setting),
            (Action::Rate(1..), Setting::Rate) | (Action::Hot(_), Setting::HotKeyShare)
        )
    }

    fn present_values(&self) -> Vec<Assignment> {
        let consumers =
            self.consumers().iter().filter(|it| it.up() || self.system.start_time(it.id).is_some());
        let mut values = vec![
            Setting::Consumers.to(consumers.count()),
            Setting::Rate.to(self.system.producers.rate),
            Setting::HotKeyShare.to(Percent(self.system.producers.hot.into())),
        ];
        let mut sizes = self
            .cluster()
            .topics
            .iter()
            .filter(|it| it.role == Role::Source)
            .map(|it| it.parts.len());
        let common_size = sizes.next().filter(|first| sizes.all(|size| size == *first));
        values.extend(common_size.map(|size| Setting::Partitions.to(size)));
        values
    }

    /// Advances the simulation to `at`, applies `action`, and processes its immediate effects.
    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        self.advance(at);
        self.act_now(action).map_err(|why| self.naming().with_names(&why))?;
        for rival in &mut self.rivals {
            // Under another protocol, a consumer may be down at this moment. That run then goes on
            // without the action.
            rival.act(at, action).ok();
        }
        self.observe().record_action(action);
        self.script = self.script.with(at, action);
        self.advance(at);
        Ok(())
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        self.buttons()
    }
}

fn lasting(seconds: u32) -> Result<Micros, String> {
    if (1..=MAX_SECONDS).contains(&seconds) {
        Ok(Micros::from(seconds) * SECOND)
    } else {
        Err(format!("the time must be from 1 to {} seconds", grouped(i64::from(MAX_SECONDS))))
    }
}

impl World {
    fn act_now(&mut self, action: &Action) -> Result<(), String> {
        match action {
            Action::Join => self.join_new_consumer(),
            Action::Leave(number) => self.close_consumer(*number, None),
            Action::Restart(number) => {
                self.close_consumer(*number, Some(self.settings().restart_time.micros()))
            }
            Action::Crash(number) => self.crash_consumer(*number),
            Action::Start(number) => self.start_stopped_consumer(*number),
            Action::Hang(number, seconds) => self.hang_consumer(*number, *seconds),
            Action::Slow(number, seconds) => self.slow_down_record(*number, *seconds),
            Action::Subscribe(number, name) => self.set_subscription(*number, name, true),
            Action::Unsubscribe(number, name) => self.set_subscription(*number, name, false),
            Action::Deploy => self.deploy(),
            Action::Grow(name, more) => self.grow_topic(self.topic_of(name)?, *more),
            Action::Fail(number) => self.fail_broker(self.broker_of(*number)?),
            Action::Repair(number) => self.repair_broker(self.broker_of(*number)?),
            Action::Wipe(number) => self.wipe_disk(self.broker_of(*number)?),
            Action::Replace(number) => self.replace_disk(self.broker_of(*number)?),
            Action::Hot(share) => self.set_hot_key_share(*share),
            Action::Rate(rate) => self.set_rate(*rate),
        }
    }

    fn consumer_of(&self, number: u32) -> Result<ConsumerId, String> {
        match number.checked_sub(1).filter(|id| (*id as usize) < self.consumers().len()) {
            Some(id) => Ok(id as ConsumerId),
            None => Err(no_such("consumer", number, self.consumers().len())),
        }
    }

    /// Finds a consumer by its number. Returns an error if it is not running.
    fn running(&self, number: u32) -> Result<&Consumer, String> {
        let consumer = self.consumer(self.consumer_of(number)?).filter(|it| it.up());
        consumer.ok_or_else(|| format!("C{number} cannot do this, because it is not running"))
    }

    fn broker_of(&self, number: u32) -> Result<BrokerId, String> {
        match number.checked_sub(1).filter(|id| (*id as usize) < self.cluster().brokers.len()) {
            Some(id) => Ok(id as BrokerId),
            None => Err(no_such("broker", number, self.cluster().brokers.len())),
        }
    }

    fn topic_of(&self, name: &str) -> Result<u16, String> {
        let place = self.cluster().topics.iter().position(|topic| &*topic.name == name);
        place.map(|place| place as u16).ok_or_else(|| {
            let names: Vec<&str> =
                self.cluster().topics.iter().take(8).map(|topic| &*topic.name).collect();
            let which = if names.len() == 1 { "the only topic is" } else { "the topics are" };
            format!("there is no topic “{}”: {which} {}", shorten(name), names.join(", "))
        })
    }

    fn join_new_consumer(&mut self) -> Result<(), String> {
        if self.consumers().len() >= MAX_CONSUMERS {
            return Err(format!(
                "there are {MAX_CONSUMERS} consumers already, the most that are possible here"
            ));
        }
        let sources = || {
            (0..)
                .zip(self.cluster().topics.iter())
                .filter(|(_, it)| it.role == Role::Source)
                .map(|(i, _)| i)
        };
        let topics =
            self.consumers().first().map_or_else(|| sources().collect(), |it| it.topics.clone());
        self.add_consumer(topics);
        Ok(())
    }

    fn close_consumer(&mut self, number: u32, restart_after: Option<Micros>) -> Result<(), String> {
        let who = self.running(number)?.id;
        self.tell(Message::Consumer(who, ConsumerMessage::Close { restart_after }));
        Ok(())
    }

    fn crash_consumer(&mut self, number: u32) -> Result<(), String> {
        let who = self.running(number)?.id;
        self.observe().caption_crash(who);
        self.tell(Message::Consumer(who, ConsumerMessage::Crash));
        Ok(())
    }

    fn start_stopped_consumer(&mut self, number: u32) -> Result<(), String> {
        let who = self.consumer_of(number)?;
        if self.consumer(who).is_some_and(Consumer::up) {
            return Err(format!("consumer C{number} is already running"));
        }
        self.system.start_consumer(self.now, who);
        Ok(())
    }

    fn hang_consumer(&mut self, number: u32, seconds: u32) -> Result<(), String> {
        let &Consumer { id: who, hangs, .. } = self.running(number)?;
        let until = self.now + lasting(seconds)?;
        if hangs.is_some() {
            return Err(format!("C{number} cannot hang again, because it still hangs"));
        }
        self.observe().caption_hang(who, until);
        self.tell(Message::Consumer(who, ConsumerMessage::Hang(until)));
        Ok(())
    }

    fn slow_down_record(&mut self, number: u32, seconds: u32) -> Result<(), String> {
        let slowed = self.running(number)?;
        let who = slowed.id;
        let more = lasting(seconds)?;
        let effect = if self.producers_stopped().is_some() && self.unprocessed() == 0 {
            "But the producers have stopped, so no record will come: raise “Production time”."
        } else if slowed.is_stuck_in_join(self.settings()) {
            "It is joining the group again, and sends no heartbeats until its next poll."
        } else if slowed.is_silent_at_work(self.settings(), self.cluster()) {
            "KafkaJS sends no heartbeats meanwhile."
        } else if self.settings().processes_in_poll_loop() {
            "Its heartbeats go on, but it polls again only after its batch."
        } else {
            "Its heartbeats and polls go on, because another thread does the work."
        };
        let text = format!("One of its records takes {seconds} s longer. {effect}");
        self.observe().add_event(
            format!("C{number} is slow"),
            text,
            Tone::Warn,
            Some(consumer(who)),
        );
        self.tell(Message::Consumer(who, ConsumerMessage::SlowDown(more)));
        Ok(())
    }

    fn set_subscription(&mut self, number: u32, name: &str, wants: bool) -> Result<(), String> {
        let subscriber = self.running(number)?;
        let who = subscriber.id;
        let topic = self.topic_of(name)?;
        let name = self.naming().topic_label(topic);
        if subscriber.topics.contains(&topic) == wants {
            let now = if wants { "already" } else { "not" };
            return Err(format!("C{number} is {now} subscribed to {name}"));
        }
        let verb = if wants { "subscribes to" } else { "no longer subscribes to" };
        let text = if !wants && subscriber.topics.len() == 1 {
            "That was its last topic, so it stops being a member, without an automatic commit."
        } else {
            "The group has to assign its partitions again."
        };
        self.observe().add_event(
            format!("C{number} {verb} {name}"),
            text.into(),
            Tone::Plain,
            Some(consumer(who)),
        );
        self.tell(Message::Consumer(who, ConsumerMessage::Subscribe { topic, wants }));
        Ok(())
    }

    fn grow_topic(&mut self, topic: u16, more: u32) -> Result<(), String> {
        let existing = self.cluster().partitions.len();
        if more == 0 || more as usize > MAX_PARTITIONS.saturating_sub(existing) {
            return Err(format!(
                "add from 1 to {} partitions; all topics together can have at most {}",
                grouped(MAX_PARTITIONS.saturating_sub(existing) as i64),
                grouped(MAX_PARTITIONS as i64)
            ));
        }
        if !self.cluster().brokers.iter().any(|broker| broker.serving) {
            return Err("new partitions need a broker, but all brokers are down".into());
        }
        let Topic { parts, role, .. } = &self.cluster().topics[usize::from(topic)];
        let before = parts.len() as u32;
        let settings = self.settings();
        let moves = |key: &u32| {
            settings.partition_for(*key, before) != settings.partition_for(*key, before + more)
        };
        let moved = (1..=settings.keys).filter(moves).count();
        let first_refresh =
            self.system.producers.metadata_refreshes(self.now, settings).min().unwrap_or(self.now);
        let when = format!(
            "Producers learn of them in {} s at the earliest, with their next metadata request.",
            grouped((first_refresh - self.now).div_ceil(SECOND) as i64)
        );
        let text = match settings.keys {
            _ if *role != Role::Source => {
                "Only consumers write to this topic, not producers.".to_string()
            }
            0 => format!("{when} Records have no keys, so no key goes to another partition."),
            keys => format!(
                "{when} Then {moved} of {} {} to another partition: a key’s partition is its hash \
                 modulo {}, no longer {before}.",
                count(keys as usize, "key"),
                if moved == 1 { "goes" } else { "go" },
                before + more,
            ),
        };
        let head = format!(
            "{} gets {}",
            self.naming().topic_label(topic),
            count(more as usize, "partition")
        );
        let tone = if moved > 0 { Tone::Warn } else { Tone::Plain };
        self.observe().add_event(head, text, tone, Some(partition(existing as PartId)));
        self.tell(Message::Cluster(ClusterMessage::Grow { topic, more }));
        Ok(())
    }

    fn fail_broker(&mut self, id: BrokerId) -> Result<(), String> {
        if !self.cluster().broker(id).up {
            return Err(format!("{} is down already", broker_name(id)));
        }
        self.tell(Message::Cluster(ClusterMessage::Crash(id)));
        Ok(())
    }

    fn repair_broker(&mut self, id: BrokerId) -> Result<(), String> {
        let broker = self.cluster().broker(id);
        if broker.up {
            return Err(format!("{} is running already", broker_name(id)));
        }
        if broker.disk == Disk::Lost {
            let number = u32::from(id) + 1;
            return Err(format!(
                "B{number} has lost its disk; replace({number}) gives it a new one"
            ));
        }
        self.tell(Message::Cluster(ClusterMessage::Start(id)));
        Ok(())
    }

    fn wipe_disk(&mut self, id: BrokerId) -> Result<(), String> {
        if self.cluster().broker(id).disk == Disk::Lost {
            return Err(format!("{} has lost its disk already", broker_name(id)));
        }
        self.tell(Message::Cluster(ClusterMessage::WipeDisk(id)));
        Ok(())
    }

    fn replace_disk(&mut self, id: BrokerId) -> Result<(), String> {
        if self.cluster().broker(id).disk != Disk::Lost {
            return Err(format!("{} has not lost its disk", broker_name(id)));
        }
        self.tell(Message::Cluster(ClusterMessage::ReplaceDisk(id)));
        Ok(())
    }

    fn set_hot_key_share(&mut self, share: u32) -> Result<(), String> {
        if share > 100 {
            return Err(format!("the hot key’s share has to be from 0 to 100%, not {share}"));
        }
        let keys = self.settings().keys;
        if keys == 0 {
            return Err("there is no hot key, because records have no keys here".into());
        }
        self.tell(Message::Producers(ProducerMessage::SetHotShare(share)));
        let n = self.cluster().topics.first().map_or(1, |topic| topic.parts.len() as u32);
        let to = self.settings().partition_for(1, n);
        let (head, text) = match share {
            0 => (
                "There is no hot key any more".to_string(),
                format!("All {keys} keys are equally frequent."),
            ),
            _ => (
                format!("{share}% of all records have key k1"),
                format!(
                    "They all go to partition {to}, one of {n}. More consumers or partitions do \
                     not change that."
                ),
            ),
        };
        self.observe().add_event(
            head,
            text,
            if share > 0 { Tone::Warn } else { Tone::Plain },
            Some(key(1)),
        );
        Ok(())
    }

    fn set_rate(&mut self, rate: u32) -> Result<(), String> {
        if rate > MAX_RATE {
            return Err(format!(
                "{rate} records per second are too many: write {MAX_RATE} at most"
            ));
        }
        if self.system.producers.rate == 0 && rate > 0 {
            self.observe().record_resumed_traffic();
        }
        self.tell(Message::Producers(ProducerMessage::SetRate(rate)));
        let text = match self.system.producers.until.saturating_sub(self.now) / SECOND {
            _ if rate == 0 => "They pause until the rate is raised.".to_string(),
            0 => "But the production time is over, so they make no more records.".to_string(),
            seconds => format!("They go on for {} more seconds.", grouped(seconds as i64)),
        };
        let head = format!("Producers make {} records per second", grouped(i64::from(rate)));
        self.observe().add_event(head, text, Tone::Plain, Some(producer(0)));
        Ok(())
    }
}
