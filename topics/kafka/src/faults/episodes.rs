//! The faults that “Try to break it” can inject while it searches for a run that breaks a
//! guarantee.
//!
//! A `Move` is one action, with a range for its delay. An `Episode` is a series of moves that
//! belong together, such as a crash and the repair. Each `FaultKind` has several episodes to choose
//! from.

use crate::names::CONSUMERS;
use crate::names::broker_name;
use crate::settings::{Action, OffsetReset, Settings};
use crate::subjects::{broker, consumer, partition, producer};
use crate::system::cluster::{consecutive_brokers, topic_name};
use crate::types::{BrokerId, ConsumerId, PartitionId, ProducerId};
use explainer::Player;
use explainer::faults::{Episode, FaultKind, Move};
use sim::{MS, Micros, SECOND};
use std::ops::Range;

/// By how many seconds a stalled consumer exceeds its timeout.
const OVERDUE: u32 = 5;
/// In a traffic spike, a broker gets one record in this many network latencies, so that a crash can
/// meet one.
const LATENCIES_PER_RECORD: Micros = 3;
/// In records a second.
const HIGHEST_SPIKE: u32 = 500;
// The delays of moves.
const MOMENTS_LATER: Range<Micros> = 100 * MS..SECOND;
const SECONDS_LATER: Range<Micros> = SECOND..5 * SECOND;
const MOST_ADDED_PARTITIONS: u32 = 3;

pub struct Episodes<'a> {
    /// The run in which faults are injected.
    pub run: &'a dyn Player,
    pub settings: &'a Settings,
}

impl Episodes<'_> {
    pub fn kinds(&self) -> Vec<FaultKind> {
        let settings = self.settings;
        let usual = |name, episodes| FaultKind { name, is_default: true, episodes };
        let optional = |name, episodes| FaultKind { name, is_default: false, episodes };
        let replicas = self.replicas();
        let leader = replicas[0];
        let return_empty =
            recovery(on_broker(leader, Action::Replace, "returns")).after(self.failover());
        let freeze = |number| Action::Hang(number, settings.session_timeout.0 as u32 + OVERDUE);
        let stall = |number| Action::Slow(number, settings.longest_record().0 as u32 + OVERDUE);

        vec![
            usual("broker crashes", self.broker_crashes()),
            // Always the same disk, because no setting withstands the loss of all.
            usual(
                "lost disks",
                vec![vec![wipe(leader)], vec![wipe(leader).after(self.failover())]],
            ),
            usual("consumer crashes", self.consumer_crashes()),
            usual("frozen consumers", self.on_each_consumer(&freeze, "freezes")),
            usual("consumer restarts", self.on_each_consumer(&Action::Restart, "restarts")),
            FaultKind {
                name: "added partitions",
                is_default: settings.reset == OffsetReset::Latest,
                episodes: self.growth(),
            },
            FaultKind {
                name: if settings.client.has_poll_limit() {
                    "poll timeouts"
                } else {
                    "slow records"
                },
                is_default: settings.can_fall_silent_at_work(),
                episodes: self.on_each_consumer(&stall, "is slow"),
            },
            optional("several lost disks", replicas.iter().map(|id| vec![wipe(*id)]).collect()),
            optional(
                "restarts with an empty disk",
                vec![vec![wipe(leader).after(SECONDS_LATER), return_empty]],
            ),
            // The model cannot simulate these two.
            optional("network partitions", Vec::new()),
            optional("power cuts", Vec::new()),
        ]
    }

    /// The run's brokers: those whose subjects have a name.
    fn brokers(&self) -> impl Iterator<Item = BrokerId> {
        (0..u8::MAX).map(BrokerId).take_while(|id| self.run.subject_name(broker(*id)).is_some())
    }

    fn consumers(&self) -> impl Iterator<Item = ConsumerId> {
        (0..u16::MAX)
            .map(ConsumerId)
            .take_while(|who| self.run.subject_name(consumer(*who)).is_some())
    }

    fn consumer_name(&self, who: ConsumerId) -> Option<String> {
        let group = self.run.name_groups().into_iter().find(|group| group.key == CONSUMERS)?;
        let custom_name = self.run.overlay().names.get(CONSUMERS, who.index());
        custom_name.or_else(|| group.defaults.into_iter().nth(who.index()))
    }

    /// The brokers of a partition that gets records, with its leader first.
    fn replicas(&self) -> Vec<BrokerId> {
        let of_first_key = self.settings.partition_for(1, self.settings.partitions_per_topic());
        consecutive_brokers(
            of_first_key as usize,
            self.settings.replication_factor,
            self.brokers().count(),
        )
    }

    /// The time from a crash until the cluster has worked for some seconds without that broker.
    fn failover(&self) -> Range<Micros> {
        let noticed = self.settings.broker_session_timeout.micros();
        noticed + SECONDS_LATER.start..noticed + 2 * SECONDS_LATER.end
    }

    fn broker_crashes(&self) -> Vec<Episode> {
        let replicas = self.replicas();
        let followers_crash: Vec<_> =
            replicas[1..].iter().map(|id| fail(*id).after(MOMENTS_LATER)).collect();

        // The leader goes on alone, and crashes too. Then the outdated followers return first.
        let mut whole_outage = followers_crash.clone();
        whole_outage.push(fail(replicas[0]).after(self.failover()));
        whole_outage.extend(replicas.iter().rev().map(|id| repair(*id).after(SECONDS_LATER)));

        // The last two are repeated for each broker, so that all four are equally frequent.
        let mut episodes = Vec::new();
        for id in self.brokers() {
            let crash = vec![fail(id), repair(id).after(SECOND..self.failover().end)];
            episodes.extend([
                crash,
                self.crash_under_load(id),
                followers_crash.clone(),
                whole_outage.clone(),
            ]);
        }
        episodes.retain(|episode| !episode.is_empty());
        episodes
    }

    /// A crash during a traffic spike, unless the traffic is nearly that high anyway.
    fn crash_under_load(&self, id: BrokerId) -> Episode {
        let settings = self.settings;
        let spike =
            settings.brokers as Micros * SECOND / (LATENCIES_PER_RECORD * settings.latency());
        let spike = HIGHEST_SPIKE.min(spike as u32);
        if spike < 2 * settings.rate {
            return vec![fail(id)];
        }

        let traffic =
            |rate, label| Move::ordinary(Action::Rate(rate), label).about(producer(ProducerId(0)));
        let calm = traffic(settings.rate, "Traffic falls").after(MOMENTS_LATER);
        vec![traffic(spike, "Traffic rises"), fail(id).after(MOMENTS_LATER), calm]
    }

    fn consumer_crashes(&self) -> Vec<Episode> {
        // A commit in the background has to meet the record before the crash does.
        let wait = if self.settings.commits_record_in_hand() {
            self.settings.commit_interval.micros()
        } else {
            0
        };
        let before_crash = wait + SECONDS_LATER.start..wait + SECONDS_LATER.end;
        let slow_seconds = 2 + wait.div_ceil(SECOND) as u32;

        let mut episodes = Vec::new();
        for who in self.consumers() {
            let crash = self.on_consumer(who, &Action::Crash, "crashes");
            let start =
                recovery(self.on_consumer(who, &Action::Start, "starts")).after(SECONDS_LATER);
            // A quick consumer is rarely caught in the middle of a batch.
            let busy =
                self.on_consumer(who, &|number| Action::Slow(number, slow_seconds), "is slow");
            episodes.push(vec![crash.clone(), start.clone()]);
            episodes.push(vec![recovery(busy), crash.after(before_crash.clone()), start]);
        }
        episodes
    }

    fn growth(&self) -> Vec<Episode> {
        // A pasted group has other topics.
        if self.run.has_own_data() {
            return Vec::new();
        }
        let grow = |more| {
            let action = Action::Grow(topic_name(0), more);
            vec![Move::fault(action, "Topic grows").about(partition(PartitionId(0)))]
        };
        (1..=MOST_ADDED_PARTITIONS).map(grow).collect()
    }

    fn on_each_consumer(&self, action: &dyn Fn(u32) -> Action, verb: &str) -> Vec<Episode> {
        self.consumers().map(|who| vec![self.on_consumer(who, action, verb)]).collect()
    }

    fn on_consumer(&self, who: ConsumerId, action: &dyn Fn(u32) -> Action, verb: &str) -> Move {
        let subject = consumer(who);
        let name = self.consumer_name(who).unwrap_or_default();
        Move::fault(action(subject.id), format!("{name} {verb}")).about(subject)
    }
}

fn on_broker(id: BrokerId, action: fn(u32) -> Action, verb: &str) -> Move {
    Move::fault(action(broker(id).id), format!("{} {verb}", broker_name(id))).about(broker(id))
}

/// The same move, but not counted as a fault.
fn recovery(step: Move) -> Move {
    Move { is_fault: false, ..step }
}

fn fail(id: BrokerId) -> Move {
    on_broker(id, Action::Fail, "crashes")
}

fn repair(id: BrokerId) -> Move {
    recovery(on_broker(id, Action::Repair, "returns"))
}

fn wipe(id: BrokerId) -> Move {
    on_broker(id, Action::Wipe, "loses disk")
}
