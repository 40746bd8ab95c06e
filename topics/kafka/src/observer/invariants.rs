//! The checks of a run.

use super::{Observation, entry};
use crate::group::types::Config;
use crate::names::broker_name;
use crate::settings::Acks;
use crate::system::consumer::{Consumer, Work};
use crate::types::*;
use crate::wording::secs;
use explainer::report::Violations;
use explainer::words::count;
use sim::{Micros, SECOND};
use std::ops::Range;

/// More than the messages and retries of two rounds take on the slowest network.
const MESSAGE_TIME: Micros = 15 * SECOND;

explainer::checks! {
    pub enum Invariant {
        OneOwner = (
            "one-owner",
            "No partition has two owners in one generation or epoch",
            "A partition had two owners in one generation or epoch",
        ),
        Processed = ("processed", "Every record is processed at least once", "A record was never processed"),
        Acked = ("acked", "No acknowledged record is lost", "An acknowledged record was lost"),
        StoredOnce = ("stored-once", "No record is stored twice", "A record was stored twice"),
        ProcessedOnce = ("processed-once", "No record is processed twice", "A record was processed twice"),
        Order = (
            "order",
            "Records with the same key are processed and retried in order",
            "Records with the same key were handled out of order",
        ),
        Commits = (
            "commits",
            "A committed offset never goes back, unless the log is truncated",
            "A committed offset went back",
        ),
        Recovers = (
            "recovers",
            "After the faults end, every partition is read again",
            "A partition stayed unread after the faults had ended",
        ),
        LeastMoves = (
            "least-moves",
            "A sticky assignor moves no more partitions than it must",
            "A sticky assignor moved more partitions than it had to",
        ),
    }
}

/// Why records are lost that producers consider written.
#[derive(Clone, Copy)]
pub enum LossCause {
    NeverArrived,
    NotReplicated,
    UncleanElection,
    LostDisk(BrokerId),
    EmptyLeader(BrokerId),
}

impl LossCause {
    pub fn words(self) -> String {
        match self {
            LossCause::NeverArrived => {
                "a producer wrote to a dead leader, and waited for no acknowledgement".into()
            }
            LossCause::NotReplicated => {
                "the old leader crashed before the new one had a copy".into()
            }
            LossCause::UncleanElection => "the new leader was not in sync, and has no copy".into(),
            LossCause::LostDisk(id) => {
                format!("the last copy was on the disk of {}", broker_name(id))
            }
            LossCause::EmptyLeader(id) => {
                format!("{} leads again, and its empty log now counts", broker_name(id))
            }
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct InvariantChecker {
    /// The broken invariants, each with the time when it broke, and a counterexample.
    pub broken: Violations<Invariant>,
    /// The latest time at which a partition waited for a fault to end.
    last_fault: Micros,
    /// For each partition, the offset up to which records are processed or known to be skipped.
    passed: Vec<u64>,
    /// For each topic, producer and key, the record that was processed last.
    latest: Vec<Option<RecordId>>,
}

impl Observation<'_> {
    fn violate(&mut self, invariant: Invariant, why: impl FnOnce() -> String) {
        self.seen.invariants.broken.add_with(invariant, self.at, why);
    }

    /// Restarts a partition's checks at `fork`, the offset where its new log diverges.
    pub(super) fn recheck_from(&mut self, partition: PartitionId, fork: u64) {
        let passed = entry(&mut self.seen.invariants.passed, partition.index());
        *passed = fork.min(*passed);
    }

    /// When a consumer begins to read a partition at the offset `start`, checks that all records
    /// before this offset have been processed.
    pub(super) fn watch_start(&mut self, who: ConsumerId, id: PartitionId, start: u64) {
        self.watch_owner(who, id);
        let partition = self.system.cluster.partition(id);
        let passed = entry(&mut self.seen.invariants.passed, id.index());
        let from = partition.base.max(*passed);
        *passed = start.max(*passed);

        let is_undone = |offset: &u64| {
            let fate = partition
                .record(*offset)
                .and_then(|record| self.seen.fates.get(record.id as usize));
            fate.is_some_and(|fate| fate.processed == 0 && !fate.set_aside && !fate.poison)
        };
        // A record that a running consumer has fetched may still be processed.
        let mut skipped = (from..start)
            .filter(is_undone)
            .filter(|offset| !self.is_fetched_unprocessed(id, *offset));
        if let Some(first) = skipped.next() {
            let records = 1 + skipped.count();
            self.on_skip(who, id, first..start, records);
        }
    }

    fn on_skip(
        &mut self,
        who: ConsumerId,
        partition: PartitionId,
        offsets: Range<u64>,
        records: usize,
    ) {
        let Range { start: first, end: start } = offsets;
        let name = self.naming().partition_name(partition);
        let some = if records == 1 {
            format!("the record at offset {first}")
        } else {
            format!("{records} records from offset {first} on")
        };
        let (origin, cause) = if self.has_no_commit(partition) {
            ("the latest offset", "")
        } else {
            (
                "the committed offset",
                ". A commit is the group’s bookmark, and it was moved before the work was done",
            )
        };
        self.violate(Invariant::Processed, || {
            format!(
                "C{} begins at {origin} {start} of {name}, but nobody has processed {some}{cause}",
                who.number()
            )
        });
        self.seen.stats.skipped += records as u64;
        self.caption_skipped(who, partition, first, records);
    }

    fn is_fetched_unprocessed(&self, partition: PartitionId, offset: u64) -> bool {
        let it = |hand: &FetchedRecord| (hand.partition, hand.offset) == (partition, offset);
        self.system
            .consumers
            .iter()
            .any(|consumer| consumer.is_running() && consumer.unprocessed.iter().any(it))
    }

    /// Checks that records with the same key are processed in order.
    pub(super) fn watch_order(&mut self, who: ConsumerId, Work { fetched, failed, .. }: Work) {
        // Records without a key have no order, and those from before the run have no key.
        let Some(fate) = self.seen.fates.get(fetched.record as usize).filter(|_| fetched.key > 0)
        else {
            return;
        };
        let producer = fate.producer;
        let source = usize::from(fate.topic) * self.system.settings.producers + producer.index();
        let keys = self.system.settings.keys as usize + 1;
        let latest = entry(&mut self.seen.invariants.latest, source * keys + fetched.key as usize);
        let Some(later) = latest.filter(|latest| *latest > fetched.record) else {
            *latest = Some(fetched.record);
            return;
        };
        let name = self.naming().partition_name(fetched.partition);
        self.violate(Invariant::Order, || {
            let does = if failed > 0 { "tries again to process" } else { "processes" };
            format!(
                "C{} {does} record #{} (key k{} of P{}, offset {} of {name}) after record #{}, \
                 which was made later",
                who.number(),
                fetched.record + 1,
                fetched.key,
                producer.number(),
                fetched.offset,
                later + 1
            )
        });
    }

    fn watch_owner(&mut self, who: ConsumerId, partition: PartitionId) {
        let me = &self.system.consumers[who.index()];
        let modern = self.system.settings.uses_kip_848();
        if modern && !self.is_member(me) {
            // A member that was removed while it hung still applies its old assignment. This breaks
            // no invariant, because the coordinator no longer accepts the member's epoch.
            return;
        }
        let other = self.system.consumers.iter().find(|it| {
            it.id != who
                && it.is_running()
                && it.claim(partition).is_some_and(|claim| claim.ready)
                && (if modern { self.is_member(it) } else { it.epoch == me.epoch })
        });
        if let Some(other) = other.map(|it| it.id.number()) {
            let name = self.naming().partition_name(partition);
            self.violate(Invariant::OneOwner, || {
                format!("C{other} and C{} own {name} at the same time", who.number())
            });
        }
    }

    fn is_member(&self, consumer: &Consumer) -> bool {
        let view = self.system.group_view();
        view.members.iter().any(|it| it.who == Some(consumer.id) && it.epoch == consumer.epoch)
    }

    pub(super) fn watch_commit(
        &mut self,
        who: ConsumerId,
        partition: PartitionId,
        before: u64,
        now: u64,
    ) {
        let name = self.naming().partition_name(partition);
        self.violate(Invariant::Commits, || {
            format!("C{} commits offset {now} of {name} after offset {before}", who.number())
        });
    }

    /// Marks the check “no acknowledged record is lost” as broken.
    pub(super) fn watch_lost(&mut self, partitions: &[PartitionId], lost: u64, cause: LossCause) {
        let names = self.naming().partitions_named(partitions);
        let promise = match self.system.settings.acks {
            Acks::None => "With acks=0, a producer waits for no broker at all",
            Acks::Leader => {
                "With acks=1, a leader confirms a record before any other broker has copied it"
            }
            Acks::All => {
                "With acks=all, a leader waits only for the replicas that are in sync at that time"
            }
        };
        self.violate(Invariant::Acked, || {
            format!(
                "Kafka has lost {} of {names}: {}. {promise}",
                count(lost, "record"),
                cause.words()
            )
        });
    }

    pub(super) fn watch_duplicate(&mut self, partition: PartitionId) {
        let name = self.naming().partition_name(partition);
        self.violate(Invariant::StoredOnce, || {
            format!(
                "a producer got no acknowledgement and sent a record again, so {name} has it twice"
            )
        });
    }

    pub(super) fn watch_repeat(&mut self, who: ConsumerId, partition: PartitionId, why: &str) {
        let name = self.naming().partition_name(partition);
        self.violate(Invariant::ProcessedOnce, || {
            format!("C{} processes records of {name} again: {why}", who.number())
        });
    }

    pub(super) fn watch_moves(&mut self, moved: u32, least: u32) {
        if self.system.settings.is_sticky() && moved > least {
            self.violate(Invariant::LeastMoves, || {
                format!("{moved} partitions moved, though {least} would have been enough")
            });
        }
    }

    /// Checks that every partition is read again after the faults have ended.
    pub(super) fn watch_recovery(&mut self, is_deploying: bool) {
        let system = self.system;
        let is_wanted =
            |topic| system.consumers.iter().any(|it| it.is_running() && it.topics.contains(&topic));
        let orphans = system.cluster.consumed_partitions().filter_map(|id| {
            let hold = self.seen.partitions.get(id.index())?.holds.last()?;
            let is_orphan =
                hold.holder.reader().is_none() && is_wanted(system.cluster.partition(id).tp.topic);
            if is_orphan { Some((hold.from, id)) } else { None }
        });
        // Otherwise, all are read.
        let Some((unread_since, id)) = orphans.min() else { return };
        if is_deploying || self.is_fault_pending() {
            self.seen.invariants.last_fault = self.at;
        }
        let heartbeat = system
            .settings
            .heartbeat_interval
            .micros()
            .max(Config::default().consumer_heartbeat_interval);
        let allowed =
            2 * (heartbeat + system.settings.initial_rebalance_delay.micros()) + MESSAGE_TIME;
        let since = unread_since.max(self.seen.invariants.last_fault).max(self.seen.last_action);
        if self.at > since + allowed {
            let why = format!(
                "nobody has read {} for {}, although no fault is left",
                self.naming().partition_name(id),
                secs(self.at - since)
            );
            self.violate(Invariant::Recovers, || why);
        }
    }

    /// Whether the group still has to wait: for a coordinator, a timer, a busy consumer or a silent
    /// member's session.
    fn is_fault_pending(&self) -> bool {
        self.system.cluster.coordinator.is_none()
            || self.at <= self.seen.last_timer
            || self
                .system
                .consumers
                .iter()
                .any(|it| it.process.revoking || it.process.lost_membership)
            || self.seen.consumers.iter().any(|it| it.late_since.is_some())
            || self.system.has_absent_member()
    }
}
