//! Checks consistency guarantees during the simulation, and keeps the first counterexample to each.

use super::{Freshness, Sealed};
use crate::invariant::Invariant;
use crate::model::entry::Entry;
use crate::model::version::{self, Relation, Stamp};
use crate::naming::found;
use crate::protocol::{Protocol, Written};
use crate::settings::Settings;
use crate::subjects::op as op_subject;
use crate::types::*;
use crate::world::World;
use explainer::report::Violations;
use explainer::{Check, impossible};
use histories::session::{Breach, Call, Guarantee, ObservedVersion, Sessions};
use histories::zones;
use sim::Micros;
use std::rc::Rc;

/// An acknowledged write. Some disk must still hold its version, or a newer one that replaced it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct AckedWrite {
    version: Entry,
    invoked: Micros,
    acked: Micros,
}

#[derive(Clone, Debug, Hash)]
pub struct ConsistencyChecker {
    /// The consistency guarantees that were broken, each with the time and a counterexample.
    broken: Violations<Invariant>,
    /// For each key, the acknowledged write that was invoked last; 0 if there is none.
    newest: Vec<Value>,
    /// For each key, the newest acknowledged versions.
    newest_acked: Vec<Versions>,
    /// For each key, the acknowledged writes that no later acknowledged write has replaced.
    kept: Vec<Vec<AckedWrite>>,
    /// For each key, the newest tombstones that a replica has purged. They still count as stored.
    purged: Vec<Versions>,
    /// An incremental linearizability checker for each key.
    zones: Vec<zones::Watch>,
    pub sessions: Sessions<Entry>,
    /// The operations that together prove the first violation of linearizability. The read among
    /// them comes last.
    pub clash: Vec<OpId>,
    /// How many acknowledged writes are no longer stored on any disk.
    pub lost: u64,
    /// How many acknowledged writes were replaced by a concurrent write.
    pub dropped: u64,
}

impl ConsistencyChecker {
    pub fn new(settings: &Settings, keys: usize) -> ConsistencyChecker {
        ConsistencyChecker {
            broken: Violations::default(),
            newest: vec![0; keys],
            newest_acked: vec![Versions::default(); keys],
            kept: vec![Vec::new(); keys],
            purged: vec![Versions::default(); keys],
            zones: vec![zones::Watch::default(); keys],
            sessions: Sessions::new(settings.staleness_bound.micros()),
            clash: Vec::new(),
            lost: 0,
            dropped: 0,
        }
    }

    /// Of all acknowledged writes of a key, the one that was invoked last; 0 if there is none.
    pub fn newest(&self, key: KeyId) -> Value {
        self.newest.get(usize::from(key)).copied().unwrap_or(0)
    }

    pub fn newest_acked(&self, key: KeyId) -> Versions {
        self.newest_acked.get(usize::from(key)).cloned().unwrap_or_default()
    }

    pub fn purged(&self, key: KeyId) -> &[Entry] {
        self.purged.get(usize::from(key)).map_or(&[], |purged| purged)
    }

    pub fn is_broken(&self, check: Invariant) -> bool {
        self.broken.contains(check)
    }

    fn break_check(&mut self, check: Invariant, at: Micros, why: impl FnOnce() -> String) -> bool {
        let fresh = !self.is_broken(check);
        self.broken.add_with(check, at, why);
        fresh
    }
}

impl Protocol {
    /// Whether the write of `value` was acknowledged before the time `invoked`.
    fn before(&self, value: Value, invoked: Micros) -> bool {
        self.record(value).and_then(|written| written.acked).is_some_and(|acked| acked < invoked)
    }

    /// The version that a stale read missed. It was acknowledged before the read began, and is
    /// newer than what the read returned.
    fn missed(&self, op: &Op) -> Option<Value> {
        if let Some(version) = op
            .freshness
            .0
            .newest_acked
            .iter()
            .find(|version| !version::covers(&op.versions, version))
        {
            return Some(version.value);
        }
        let newest = self.record(op.freshness.0.newest)?;
        let fresh = |version: &Entry| {
            version.value == op.freshness.0.newest || !self.before(version.value, newest.invoked)
        };
        (!op.versions.iter().any(fresh)).then_some(op.freshness.0.newest)
    }

    /// Notes what an operation that begins now must not miss.
    pub(crate) fn watch_invoked(
        &mut self,
        at: Micros,
        key: KeyId,
        kind: OpKind,
        id: OpId,
    ) -> Sealed<Freshness> {
        let watch = &mut self.observer.watch;
        if let Some(zones) = watch.zones.get_mut(usize::from(key)).filter(|_| kind == OpKind::Write)
        {
            zones.begin(id, at);
        }
        Sealed(Freshness {
            newest: watch.newest(key),
            newest_acked: watch.newest_acked(key),
            stale: false,
            missed: 0,
        })
    }

    pub(crate) fn watch_purged(&mut self, key: KeyId, tombstones: &[Entry]) {
        if let Some(purged) = self.observer.watch.purged.get_mut(usize::from(key)) {
            version::merge_all(Rc::make_mut(purged), tombstones);
        }
    }

    /// Counts, checks and logs an operation whose client has its result.
    pub(crate) fn observe_completed(&mut self, at: Micros, id: OpId) {
        if let Some(op) = self.op(id).cloned() {
            self.observer.stats.count_completed(&op);
        }
        let before = self.observer.watch.is_broken(Invariant::Linearizable);
        self.watch_completed(at, id);
        let clash = !before && self.observer.watch.is_broken(Invariant::Linearizable);
        // The event that is logged last becomes the caption. For a stale read, the caption should
        // name the version that the read missed.
        let stale = self.op(id).is_some_and(|op| op.freshness.0.stale);
        if clash && stale {
            self.log_clash(at, id);
        }
        self.log_completed(at, id);
        if clash && !stale {
            self.log_clash(at, id);
        }
    }

    fn watch_completed(&mut self, at: Micros, id: OpId) {
        let Some(mut op) = self.op(id).cloned() else {
            return impossible!("an operation is kept when it ends");
        };
        if op.outcome != Some(Outcome::Ok) {
            return;
        }
        if op.kind == OpKind::Read && self.setup.settings.deletes {
            self.watch_deleted(at, &op);
            Rc::make_mut(&mut op).versions = self.with_implied_tombstones(&op);
        }
        let client = u32::from(op.client);
        let key = u32::from(op.key);
        let call = Call { id, client, key, invoked: op.invoked, completed: at };
        self.watch_sessions(at, &op, &call);
        match op.kind {
            OpKind::Write => self.watch_written(at, &op),
            OpKind::Read => self.watch_read(at, &op),
        }
    }

    /// A read that lacks the prices which a delete has replaced has seen that delete, with or
    /// without its tombstone.
    fn with_implied_tombstones(&self, read: &Op) -> Versions {
        let mut seen = read.versions.clone();
        let deletes = self
            .observer
            .watch
            .purged(read.key)
            .iter()
            .chain(read.freshness.0.newest_acked.iter().filter(|it| it.is_tombstone));
        for tombstone in deletes {
            if read.versions.iter().all(|entry| entry.is_tombstone || !tombstone.covers(entry)) {
                version::merge(Rc::make_mut(&mut seen), *tombstone);
            }
        }
        seen
    }

    /// Whether this is a price that an acknowledged delete had replaced, and whose tombstone has
    /// been purged.
    fn is_resurrected(&self, key: KeyId, entry: &Entry) -> bool {
        let had_replaced_it = |tombstone: &Entry| {
            let was_acknowledged =
                self.record(tombstone.value).is_some_and(|delete| delete.acked.is_some());
            was_acknowledged && entry.value < tombstone.value && tombstone.covers(entry)
        };
        !entry.is_tombstone && self.observer.watch.purged(key).iter().any(had_replaced_it)
    }

    fn holders_of_deleted_price(&self, key: KeyId) -> NodeSet {
        let has_one = |node: &&NodeId| {
            self.stored_versions(**node, key).iter().any(|it| self.is_resurrected(key, it))
        };
        self.replicas(key).iter().filter(has_one).fold(0, |set, node| set | 1 << node)
    }

    fn watch_deleted(&mut self, at: Micros, read: &Op) {
        let Some(entry) = read.versions.iter().find(|entry| self.is_resurrected(read.key, entry))
        else {
            return;
        };
        let (read, name, price) = (
            self.call_name(read.id),
            self.naming.the_key(read.key),
            self.naming.value(entry.value),
        );
        self.observer.watch.break_check(Invariant::StaysDeleted, at, || {
            format!(
                "{read} returned {price} for {name}: a replica missed its delete, and the \
                 tombstone is purged"
            )
        });
    }

    /// A deleted price is back, read or not, once a running replica has it and none has a tombstone
    /// to beat it.
    pub(crate) fn watch_resurrection(&mut self, at: Micros, key: KeyId) {
        if self.observer.watch.purged(key).is_empty() {
            return;
        }
        let newest = self.newest_on_running_replicas(key);
        let Some(entry) = newest.iter().find(|entry| self.is_resurrected(key, entry)) else {
            return;
        };
        let day = self.calendar.today;
        let holders = self.holders_of_deleted_price(key);
        self.observer.watch.break_check(Invariant::StaysDeleted, at, || {
            let price = self.naming.value(entry.value);
            let name = self.naming.the_key(key);
            let holders = self.naming.nodes(holders);
            format!(
                "On day {day}, the deleted {price} for {name} is on {holders}, and its tombstone \
                 is purged"
            )
        });
    }

    fn watch_repair_schedule(&mut self, at: Micros, write: &Op) {
        let Some(day) = self.record(write.value).filter(|it| it.is_delete).map(|it| it.day) else {
            return;
        };
        let purged_on = day + self.setup.settings.grace_days;
        if self.setup.settings.repairs_between(day, purged_on) {
            return;
        }
        let delete = self.call_name(write.id);
        self.observer.watch.break_check(Invariant::RepairInTime, at, || {
            format!(
                "The tombstone of {delete} is purged on day {purged_on}, before any repair. From \
                 that day, a replica that has missed the delete can bring the {} back",
                self.naming.value_noun()
            )
        });
    }

    fn watch_written(&mut self, at: Micros, op: &Op) {
        self.watch_repair_schedule(at, op);
        let place = usize::from(op.key);
        if let Some(written) =
            (op.value as usize).checked_sub(1).and_then(|i| self.written.get_mut(i))
        {
            written.held = op.counted;
        }
        let since = |written: Option<&Written>| written.map_or(0, |written| written.invoked);
        let latest = since(self.record(self.observer.watch.newest(op.key)));
        if let Some(newest) = self
            .observer
            .watch
            .newest
            .get_mut(place)
            .filter(|newest| **newest == 0 || latest <= op.invoked)
        {
            *newest = op.value;
        }
        if let Some(zones) = self.observer.watch.zones.get_mut(place) {
            zones.acknowledge(op.id, at);
        }
        let Some(version) = op.versions.first().copied() else {
            return impossible!("an acknowledged write has a version");
        };
        if let Some(newest_acked) = self.observer.watch.newest_acked.get_mut(place) {
            version::merge(Rc::make_mut(newest_acked), version);
        }
        let new = AckedWrite { version, invoked: op.invoked, acked: at };
        let Some(kept) = self.observer.watch.kept.get_mut(place) else {
            return impossible!("each key is watched");
        };
        // Of two overlapping writes to a key, the store keeps one and drops the other without
        // telling its client. Vector clocks prevent that: they keep both writes as siblings, or
        // show that one write had seen the other.
        let blind = |old: &AckedWrite| {
            old.acked >= new.invoked && !matches!(version.stamp, Stamp::Vector(_))
        };
        if kept.iter().any(|old| {
            old.version.relation(&version) == Relation::After && old.acked >= new.invoked
        }) {
            self.observer.watch.dropped += u64::from(!matches!(version.stamp, Stamp::Vector(_)));
        } else {
            self.observer.watch.dropped +=
                kept.iter().filter(|old| version.covers(&old.version) && blind(old)).count() as u64;
            kept.retain(|old| !version.covers(&old.version));
            kept.push(new);
        }
        self.watch_stored(at, op.key);
    }

    /// Called when a disk changes: checks that every acknowledged write is still stored somewhere.
    pub(crate) fn watch_stored(&mut self, at: Micros, key: KeyId) {
        let Some(kept) = self.observer.watch.kept.get(usize::from(key)) else {
            return impossible!("each key is watched");
        };
        let gone = kept.iter().position(|kept| {
            let answers = |held: &Entry| {
                *held == kept.version
                    || (held.covers(&kept.version) && !self.before(held.value, kept.invoked))
            };
            !self.on_disk(key).chain(self.observer.watch.purged(key)).any(answers)
        });
        let Some(gone) = gone else { return };
        let Some(kept) =
            self.observer.watch.kept.get_mut(usize::from(key)).map(|kept| kept.remove(gone))
        else {
            return;
        };
        let value = kept.version.value;
        let winner = self.on_disk(key).find(|held| held.covers(&kept.version)).copied();
        self.observer.watch.lost += 1;
        let name = self.naming.the_key(key);
        let lost = self.written_text(value);
        let winner_text = winner.map(|winner| self.written_text(winner.value));
        let fresh = self.observer.watch.break_check(Invariant::Durable, at, || match winner_text {
            Some(winner) => format!(
                "{lost} for {name} was acknowledged, but {winner}, which had ended before {lost} \
                 began, has the later timestamp and replaces it"
            ),
            None => format!("{lost} for {name} was acknowledged, but no disk has it any more"),
        });
        if fresh {
            self.log_lost(at, value, key, winner.map(|winner| winner.value));
        }
        // The function calls itself again, because a change of one disk can lose several
        // acknowledged writes, and each call finds only one.
        self.watch_stored(at, key);
    }

    /// Every version of a key on any disk, including hints and the disks of crashed nodes.
    pub(crate) fn on_disk(&self, key: KeyId) -> impl Iterator<Item = &Entry> {
        self.nodes.iter().flat_map(move |node| {
            let store = node.store.get(usize::from(key)).into_iter().flat_map(|held| held.iter());
            let hints = node.hints.iter().filter(move |hint| hint.key == key);
            store.chain(hints.flat_map(|hint| hint.versions.iter()))
        })
    }

    fn watch_read(&mut self, at: Micros, op: &Op) {
        if let Some(missed) = self.missed(op) {
            self.observer.stats.stale += 1;
            if let Some(op) = self.live_op_mut(op.id) {
                op.freshness.0.stale = true;
                op.freshness.0.missed = missed;
            }
        }
        self.watch_zones(at, op);
        let missed =
            self.record(op.freshness.0.newest).is_some_and(|newest| newest.held & op.counted == 0);
        if missed {
            let held = self.record(op.freshness.0.newest).map_or(0, |newest| newest.held);
            let name = self.naming.the_key(op.key);
            let newest = self.written_text(op.freshness.0.newest);
            let read = self.call_name(op.id);
            let by = self.naming.nodes(op.counted);
            let took = self.naming.nodes(held);
            self.observer.watch.break_check(Invariant::Overlap, at, || {
                format!(
                    "{read} was answered by {by}, but {newest} for {name} had been acknowledged \
                     by {took}"
                )
            });
        }
    }

    /// Passes an operation to the checks of session guarantees.
    fn watch_sessions(&mut self, at: Micros, op: &Op, call: &Call) {
        if op.kind == OpKind::Write {
            if let Some(version) = op.versions.first() {
                self.observer.watch.sessions.wrote(call, version);
            }
            return;
        }
        let sighting = |version: &Entry| {
            let written = self.record(version.value)?;
            Some(ObservedVersion { write: written.op, begun: written.invoked, version: *version })
        };
        let sightings: Vec<ObservedVersion<Entry>> =
            op.versions.iter().filter_map(sighting).collect();
        self.observer.watch.sessions.read(call, &sightings);
        for guarantee in Guarantee::ALL {
            if self.observer.watch.is_broken(guarantee.into()) {
                continue;
            }
            let by_stamps = self.observer.watch.sessions.breach(guarantee).cloned();
            let Some(breach) = by_stamps.or_else(|| self.hidden_write(guarantee, op, call)) else {
                continue;
            };
            let bound = self.setup.settings.staleness_bound.micros();
            let words = breach.words(&|id| self.name_in_breach(&breach, id), bound);
            self.observer
                .watch
                .break_check(guarantee.into(), at, || words.trim_end_matches('.').to_string());
        }
    }

    /// A write that a read had to see, and that began after the returned version was acknowledged.
    /// `Sessions` trusts the store's order, so it overlooks such a write if a clock gave it the
    /// earlier stamp.
    fn hidden_write(&self, guarantee: Guarantee, read: &Op, call: &Call) -> Option<Breach> {
        let deadline = match guarantee {
            Guarantee::ReadYourWrites | Guarantee::Strong => read.invoked,
            Guarantee::BoundedStaleness => {
                read.invoked.saturating_sub(self.setup.settings.staleness_bound.micros())
            }
            Guarantee::MonotonicReads | Guarantee::ConsistentPrefix => return None,
        };
        let returned = read
            .versions
            .first()
            .filter(|it| it.dot.is_none() && self.missed(read).is_some())?
            .value;
        let hidden = self.written.from(returned as usize).find(|write| {
            write.key == read.key
                && (guarantee != Guarantee::ReadYourWrites || write.client == read.client)
                && write.acked.is_some_and(|acked| acked < deadline)
                && self.before(returned, write.invoked)
        })?;
        let late = read.invoked - hidden.acked?;
        let Call { id, client, key, completed, .. } = *call;
        Some(Breach {
            guarantee,
            at: completed,
            read: id,
            client,
            key,
            missed: hidden.op,
            late,
            shown: None,
        })
    }

    /// Without random load, operations need no numbers: “Ben’s earlier read”, with a link on its
    /// last word.
    fn name_in_breach(&self, breach: &Breach, id: OpId) -> String {
        let words = self.call_words(id);
        let Some((start, last)) = words.rsplit_once(' ').filter(|_| self.setup.settings.load == 0)
        else {
            return self.call_name(id);
        };
        let is_earlier_read = id != breach.read && breach.shown.is_some_and(|(read, _)| read == id);
        format!(
            "{start} {}[{last}]({})",
            if is_earlier_read { "earlier " } else { "" },
            op_subject(id).word()
        )
    }

    /// An operation in words, with a link to it: “Ben’s read (operation 7)”.
    fn call_name(&self, id: OpId) -> String {
        format!("{} ([operation {}]({}))", self.call_words(id), id + 1, op_subject(id).word())
    }

    /// “Ben’s read” or “Ann’s write of $9”.
    pub(crate) fn call_words(&self, id: OpId) -> String {
        let index = self.written.partition_point(|written| written.op < id);
        match self.written.get(index).filter(|written| written.op == id) {
            Some(written) if written.is_delete => {
                format!("{}’s delete", self.naming.client(written.client))
            }
            Some(written) => {
                format!(
                    "{}’s write of {}",
                    self.naming.client(written.client),
                    self.naming.value(index as Value + 1)
                )
            }
            None => match self.op(id) {
                Some(op) => format!("{}’s read", self.naming.client(op.client)),
                None => "a read".into(),
            },
        }
    }

    /// Passes a read to the online check of linearizability.
    fn watch_zones(&mut self, at: Micros, op: &Op) {
        if self.observer.watch.is_broken(Invariant::Linearizable) {
            return;
        }
        let returned = self.op(op.id).map(|read| read.versions.clone()).unwrap_or_default();
        if found(&returned).len() <= 1 {
            let of = |value: Value| self.record(value).map(|written| written.op);
            let read = found(&returned)
                .first()
                .or(op.versions.last())
                .map(|version| of(version.value).unwrap_or(OpId::MAX));
            let Some(zones) = self.observer.watch.zones.get_mut(usize::from(op.key)) else {
                return impossible!("each key is watched");
            };
            zones.read(op.id, op.invoked, read, at);
            let Some(clash) = zones.clash() else { return };
            self.observer.watch.clash = clash.ops();
        }
        let why = self.clash_clauses(op, &|id| self.call_name(id)).concat();
        self.observer.watch.break_check(Invariant::Linearizable, at, || why);
    }

    /// Why a read has broken linearizability. The sentence may end after any clause. `name` names
    /// an operation.
    pub(super) fn clash_clauses(&self, read: &Op, name: &dyn Fn(OpId) -> String) -> Vec<String> {
        let value = |id: OpId| {
            let index = self.written.partition_point(|written| written.op < id);
            self.written_text(index as Value + 1)
        };
        let mut clauses = match self
            .observer
            .watch
            .zones
            .get(usize::from(read.key))
            .and_then(zones::Watch::clash)
        {
            Some(clash) => clash.clauses(name, &value),
            None => {
                let siblings = self
                    .op(read.id)
                    .map(|read| self.naming.versions(&read.versions))
                    .unwrap_or_default();
                vec![format!(
                    "{} returned {siblings}, but a single copy has one value",
                    name(read.id)
                )]
            }
        };
        if let Some(first) = clauses.first_mut() {
            *first = format!("For {}, {first}", self.naming.the_key(read.key));
        }
        clauses
    }
}

impl World {
    pub(crate) fn consistency_checks(&self) -> Vec<Check> {
        let applicable = Invariant::ALL
            .iter()
            .filter(|check| self.setup.settings.deletes || !check.needs_deletes());
        applicable.map(|check| self.watch().broken.check(*check)).collect()
    }

    /// The replicas that have missed the key's latest delete, and the day on which its tombstone
    /// will be purged. `None` if no replica has missed it, or if a repair is due before that day.
    pub fn coming_resurrection(&self, key: KeyId) -> Option<(NodeSet, u32)> {
        let settings = &self.setup.settings;
        let today = self.calendar.today;
        let tombstone = *self.watch().newest_acked(key).iter().find(|entry| entry.is_tombstone)?;
        let deleted_on = self.record(tombstone.value)?.day;
        let purged_on = deleted_on + settings.grace_days;
        let behind = self.replicas_behind(key, &[tombstone]);
        // On the day of the delete, it may still be on its way.
        let is_coming =
            deleted_on < today && today < purged_on && !settings.repairs_between(today, purged_on);
        (is_coming && behind != 0).then_some((behind, purged_on))
    }

    pub fn replicas_with_deleted_price(&self, key: KeyId) -> NodeSet {
        self.holders_of_deleted_price(key)
    }
}
