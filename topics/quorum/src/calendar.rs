//! What takes days: tombstones and hints expire, and the operator's repairs come round.

use crate::model::entry::Entry;
use crate::model::version;
use crate::protocol::{Due, Protocol};
use crate::subjects;
use crate::types::*;
use explainer::Tone;
use sim::Micros;
use std::rc::Rc;

#[derive(Clone, Debug, Default, Hash)]
pub struct Calendar {
    /// The run begins on day 0.
    pub today: u32,
}

impl Protocol {
    /// A day is long enough to detect every failure, for every hint that can be delivered, and for
    /// regular anti-entropy to reach every replica.
    pub(super) fn end_day(&mut self, at: Micros) {
        if !self.setup.settings.anti_entropy_interval.is_zero() {
            for key in self.keys() {
                self.stream_missing_versions(at, key);
            }
        }
        self.end_timeouts_of_finished_operations(at);
        self.queue.retain(|_, due| !matches!(due, Due::Suspect));
        self.suspect(at, at);
        for holder in 0..self.nodes.len() as NodeId {
            if !self.can_replay(holder) {
                continue;
            }
            if let Some(node) = self.node_mut(holder) {
                node.hints.iter_mut().for_each(|hint| hint.sent = None);
            }
            self.replay(at, holder, true);
        }
    }

    pub(super) fn begin_day(&mut self, at: Micros) {
        self.calendar.today += 1;
        for node in 0..self.nodes.len() as NodeId {
            self.age_hints(at, node);
        }
        for key in self.keys() {
            self.purge_tombstones(at, key);
            self.watch_stored(at, key);
            self.watch_resurrection(at, key);
        }
        let every = self.setup.settings.repair_interval_days;
        if every > 0 && self.calendar.today.is_multiple_of(every) {
            self.repair_all_keys(at);
        }
    }

    /// A coordinator writes its hints when the timeout ends, which must not be days after the
    /// write.
    fn end_timeouts_of_finished_operations(&mut self, at: Micros) {
        let finished = |(_, due): (Micros, &Due)| match due {
            Due::Expire(id) => self.op(*id).filter(|op| op.completed.is_some()).map(|op| op.id),
            _ => None,
        };
        let mut ids: Vec<_> = self.queue.iter().filter_map(finished).collect();
        ids.sort_unstable();
        self.queue
            .retain(|_, due| !matches!(due, Due::Expire(id) if ids.binary_search(id).is_ok()));
        for id in ids {
            self.timeout_ended(at, id);
        }
    }

    pub(super) fn has_expired(&self, entry: &Entry) -> bool {
        self.record(entry.value)
            .is_some_and(|it| self.calendar.today - it.day >= self.setup.settings.grace_days)
    }

    /// Each running node forgets the tombstones whose grace period is over.
    pub(super) fn purge_tombstones(&mut self, at: Micros, key: KeyId) {
        let mut purging: NodeSet = 0;
        for id in 0..self.nodes.len() as NodeId {
            let (expired, kept): (Vec<Entry>, Vec<Entry>) = self
                .stored_versions(id, key)
                .iter()
                .partition(|entry| entry.is_tombstone && self.has_expired(entry));
            if expired.is_empty() || !self.is_up(id) {
                continue;
            }
            purging |= 1 << id;
            self.watch_purged(key, &expired);
            if let Some(held) = self
                .nodes
                .get_mut(usize::from(id))
                .and_then(|it| it.store.get_mut(usize::from(key)))
            {
                *held = Rc::new(kept);
            }
            for issued in
                self.nodes.iter_mut().filter_map(|node| node.issued.get_mut(usize::from(key)))
            {
                Rc::make_mut(&mut issued.siblings)
                    .retain(|entry| !version::covers(&expired, entry));
            }
        }
        if purging != 0 {
            self.log_purge(at, key);
        }
    }

    /// A node drops the hints that are as old as the grace period, because they could bring back a
    /// deleted price. It writes no more hints for the nodes that it cannot reach now.
    fn age_hints(&mut self, at: Micros, holder: NodeId) {
        let unreachable = self.unreachable_from(holder);
        let mut hints = self.node(holder).map(|node| node.hints.clone()).unwrap_or_default();
        for hint in hints.iter_mut().filter(|hint| !hint.stand_in) {
            Rc::make_mut(&mut hint.versions).retain(|entry| !self.has_expired(entry));
        }
        let (dropped, kept): (Vec<Hint>, Vec<Hint>) =
            hints.into_iter().partition(|hint| hint.versions.is_empty());
        if let Some(node) = self.node_mut(holder) {
            node.hints = kept;
            node.past_hint_window = unreachable;
        }
        for hint in dropped {
            let head = format!(
                "{} drops its hint for {}.",
                self.naming.node(holder),
                self.naming.node(hint.owner)
            );
            let text = "A hint lives no longer than the grace period of tombstones.".into();
            self.log_remark(at, head, text, Tone::Warn, Some(subjects::node(holder)));
        }
    }

    /// The operator's repair: each replica is sent what another one has and it lacks. A key is
    /// repaired only if all its replicas reach each other.
    fn repair_all_keys(&mut self, at: Micros) {
        let mut unreachable = 0;
        let mut receivers = 0;
        for key in self.keys() {
            let replicas = self.replicas(key).to_vec();
            let running = replicas.iter().filter(|node| self.is_up(**node));
            let away =
                running.fold(0, |set, node| set | self.unreachable_from(*node)) & set_of(&replicas);
            unreachable |= away;
            if away == 0 {
                receivers |= self.stream_missing_versions(at, key);
            }
        }
        let today = self.calendar.today;
        let (text, tone) = match (unreachable, receivers) {
            (0, 0) => ("The replicas agree, so nothing is sent.".into(), Tone::Plain),
            (0, _) if self.keys().len() == 1 => {
                let sent = self.newest_on_running_replicas(0);
                (
                    format!(
                        "It sends {} to {}.",
                        self.naming.versions(&sent),
                        self.naming.nodes(receivers)
                    ),
                    Tone::Plain,
                )
            }
            (0, _) => (
                format!("It sends what is missing to {}.", self.naming.nodes(receivers)),
                Tone::Plain,
            ),
            _ => {
                self.observer.note_failed_repair(today);
                (
                    format!(
                        "It fails for the {}s on {}, which it cannot reach.",
                        self.naming.value_noun(),
                        self.naming.nodes(unreachable)
                    ),
                    Tone::Warn,
                )
            }
        };
        self.log_remark(at, format!("Day {today}: the scheduled repair runs."), text, tone, None);
    }

    /// Sends each replica what it lacks from the replicas that reach it. Returns the receivers.
    fn stream_missing_versions(&mut self, at: Micros, key: KeyId) -> NodeSet {
        let replicas = self.replicas(key).to_vec();
        let mut receivers = 0;
        for to in &replicas {
            let mut known = self.stored_versions(*to, key).to_vec();
            for from in &replicas {
                let theirs = self.stored_versions(*from, key);
                if self.reaches(*from, *to) && version::merge_all(&mut known, &theirs) {
                    receivers |= 1 << to;
                    self.send_in_background(
                        at,
                        MessageKind::Stream,
                        (*from, *to),
                        key,
                        theirs,
                        Rc::new([]),
                    );
                }
            }
        }
        receivers
    }

    pub(super) fn newest_on_running_replicas(&self, key: KeyId) -> Vec<Entry> {
        let mut newest = Vec::new();
        for node in self.replicas(key).iter().filter(|node| self.is_up(**node)) {
            version::merge_all(&mut newest, &self.stored_versions(*node, key));
        }
        newest
    }

    /// The replicas that hold a price which one of these tombstones replaces.
    pub(super) fn replicas_behind(&self, key: KeyId, tombstones: &[Entry]) -> NodeSet {
        let is_replaced = |entry: &Entry| !entry.is_tombstone && version::covers(tombstones, entry);
        let is_behind = |node: &&NodeId| self.stored_versions(**node, key).iter().any(is_replaced);
        self.replicas(key).iter().filter(is_behind).fold(0, |set, node| set | 1 << node)
    }
}
