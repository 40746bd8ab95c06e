//! Coordinators: which nodes they ask, and when enough of them have answered.

use crate::model::entry::{self, Dot, Entry};
use crate::model::level::Level;
use crate::model::version::{self, Lamport, Stamp};
use crate::protocol::{Due, Protocol};
use crate::settings::{ConflictResolution, ReadRepair, ReplicasAsked};
use crate::types::*;
use explainer::impossible;
use sim::Micros;
use std::rc::Rc;

impl Protocol {
    pub(super) fn dc(&self, node: NodeId) -> usize {
        self.node(node).map_or(0, |node| usize::from(node.dc))
    }

    /// How many nodes of a set are in each data centre.
    pub(super) fn count_per_dc(&self, set: NodeSet) -> PerDataCentre {
        let mut per = PerDataCentre::default();
        for node in members(set) {
            if let Some(count) = per.get_mut(self.dc(node)) {
                *count += 1;
            }
        }
        per
    }

    pub(super) fn replicas_per_dc(&self, key: KeyId) -> PerDataCentre {
        self.setup.replicas_per_dc.get(usize::from(key)).copied().unwrap_or_default()
    }

    /// The replication factors that a level counts from.
    pub(super) fn factors(&self, level: Level, key: KeyId) -> PerDataCentre {
        self.setup.settings.factors(level, self.replicas_per_dc(key))
    }

    pub(super) fn level(&self, kind: OpKind) -> Level {
        match kind {
            OpKind::Read => self.setup.read_level,
            OpKind::Write => self.setup.write_level,
        }
    }

    fn considered_dead_by(&self, node: NodeId) -> NodeSet {
        self.node(node).map_or(0, |node| node.dead)
    }

    /// Returns the nodes to send an operation to, and the set of replicas that are considered dead
    /// and have no fallback node. In a sloppy quorum, the next live node on the ring is the
    /// fallback for a dead replica, and is paired with that replica's id.
    fn targets(&self, key: KeyId, dead: NodeSet) -> (Vec<(NodeId, Option<NodeId>)>, NodeSet) {
        let replicas = self.replicas(key);
        let mut targets: Vec<(NodeId, Option<NodeId>)> =
            replicas.iter().filter(|node| !has(dead, **node)).map(|node| (*node, None)).collect();
        let gone = replicas.iter().filter(|node| has(dead, **node));
        let mut missing = 0;
        let ring = self.setup.rings.get(usize::from(key)).map_or(&[][..], |ring| ring);
        let mut spare = ring.iter().filter(|node| !replicas.contains(node) && !has(dead, **node));
        for owner in gone {
            match spare.next().filter(|_| self.setup.settings.sloppy_quorum) {
                Some(stand_in) => targets.push((*stand_in, Some(*owner))),
                None => missing |= 1 << owner,
            }
        }
        (targets, missing)
    }

    /// The coordinator receives a client's request.
    pub(super) fn coordinate(&mut self, at: Micros, id: OpId, node: NodeId) {
        let Some(op) = self.live_op_mut(id) else { return };
        // The client may have given up meanwhile.
        if op.phase != Phase::Asking || op.completed.is_some() {
            return;
        }
        op.received = Some(at);
        let kind = op.kind;
        let key = op.key;
        let (targets, missing) = self.targets(key, self.considered_dead_by(node));
        let alive = targets.iter().fold(0, |set, (target, _)| set | 1 << target);
        let needed = self.needed(kind, key, self.dc(node));
        let past_hint_window = self.node(node).map_or(0, |node| node.past_hint_window);
        if let Some(op) = self.live_op_mut(id) {
            op.needed = needed;
            op.missing = missing;
            op.past_hint_window = past_hint_window;
        }
        // Until a failure is detected, the replica counts as alive here, and the operation may time
        // out instead.
        if self.lacking(kind, key, node, alive) > 0 && !self.always_succeeds(kind) {
            return self.decide(at, id, Outcome::Unavailable, Rc::default());
        }
        if let Some(op) = self.live_op_mut(id) {
            op.phase = Phase::Gathering;
        }
        let expiry = at + self.timeout();
        self.schedule_for_op(expiry, id, Due::Expire(id));
        match kind {
            OpKind::Write => self.send_write(at, id, node, &targets),
            OpKind::Read => self.send_read(at, id, node, &targets),
        }
        self.log_coordinated(at, id);
        if kind == OpKind::Write && self.setup.settings.hinted_handoff {
            let replaced =
                set_of(&targets.iter().filter_map(|(_, owner)| *owner).collect::<Vec<_>>());
            self.log_withheld_hints(
                at,
                node,
                set_of(self.replicas(key)) & past_hint_window & !replaced,
            );
        }
    }

    /// Creates the entry of a write, with its timestamp or clock.
    fn new_entry(&self, at: Micros, op: &Op, by: NodeId) -> Option<Entry> {
        let key = usize::from(op.key);
        let node = self.node(by)?;
        let (stamp, dot) = match self.setup.settings.conflict_resolution {
            ConflictResolution::LastWriteWins => (Stamp::Time(self.local_time(by, at)), None),
            ConflictResolution::LamportClocks => {
                (Stamp::Lamport(Lamport { counter: node.lamport, node: by as u8 }), None)
            }
            ConflictResolution::VectorClocks => {
                let seen =
                    entry::context(self.clients.get(usize::from(op.client))?.context.get(key)?);
                // A node that has lost its counter with its disk goes on from the highest one that
                // it has heard of.
                let heard_of = seen.join(&entry::context(node.store.get(key)?)).get(by as u8);
                let counter = heard_of.max(node.issued.get(key)?.counter) + 1;
                (Stamp::Vector(seen), Some(Dot { node: by as u8, counter, client: op.client }))
            }
        };
        Some(Entry { value: op.value, stamp, dot, is_tombstone: self.is_delete(op.value) })
    }

    /// Records an entry that has a dot, and returns it together with its siblings through the same
    /// coordinator.
    fn issue(&mut self, by: NodeId, key: KeyId, entry: Entry) -> Option<Versions> {
        let issued = self.nodes.get_mut(usize::from(by))?.issued.get_mut(usize::from(key))?;
        issued.counter = entry.dot?.counter;
        version::merge(Rc::make_mut(&mut issued.siblings), entry);
        Some(issued.siblings.clone())
    }

    fn send_write(
        &mut self,
        at: Micros,
        id: OpId,
        by: NodeId,
        targets: &[(NodeId, Option<NodeId>)],
    ) {
        let Some(entry) = self.live_op(id).and_then(|op| self.new_entry(at, op, by)) else {
            return impossible!("a write’s client, coordinator and key exist");
        };
        let versions: Versions = Rc::new(vec![entry]);
        let asked = targets.iter().fold(0, |set, (target, _)| set | 1 << target);
        let Some(op) = self.live_op_mut(id) else { return };
        op.versions = versions.clone();
        op.asked = asked;
        op.waiting = asked;
        let key = op.key;
        let hinted = op.missing & !op.past_hint_window;
        let sent = self.issue(by, key, entry).unwrap_or_else(|| versions.clone());
        for (target, owner) in targets {
            let kind = owner.map_or(MessageKind::Write, MessageKind::HintedWrite);
            self.send(at, id, kind, (Place::Node(by), Place::Node(*target)), sent.clone());
        }
        if self.setup.settings.hinted_handoff {
            for owner in members(hinted) {
                self.keep_hint(at, by, owner, key, &sent, false);
            }
            if hinted != 0 && self.setup.write_level == Level::Any {
                self.decide(at, id, Outcome::Ok, versions);
            }
        }
    }

    pub(super) fn acknowledged(&mut self, at: Micros, id: OpId, from: NodeId) {
        let level = self.setup.write_level;
        let digest = false;
        // An acknowledgement that is late, or from the wrong data centre, does not count.
        let Some(enough) = self.record_reply(at, id, from, level, digest, &Rc::default()) else {
            return;
        };
        self.log_reply(at, id, from);
        if enough && let Some(versions) = self.live_op(id).map(|op| op.versions.clone()) {
            self.decide(at, id, Outcome::Ok, versions);
        }
    }

    /// Records a replica's answer, and returns whether enough replicas have answered now. `None`:
    /// this answer does not count.
    fn record_reply(
        &mut self,
        at: Micros,
        id: OpId,
        from: NodeId,
        level: Level,
        digest: bool,
        versions: &Versions,
    ) -> Option<bool> {
        let (key, by) = self.live_op(id).map(|op| (op.key, op.coordinator))?;
        let local = self.dc(by);
        let spread = self.factors(level, key);
        let place = self.dc(from);
        // A read of digests needs its one full answer, from whichever data centre.
        let is_surplus = self
            .live_op(id)
            .is_some_and(|op| self.has_quorum_in_dc_of(op, from) && (digest || op.digests == 0));
        let op = self.live_op_mut(id)?;
        let waited = has(op.waiting, from);
        op.waiting &= !(1 << from);
        let is_open = matches!(op.phase, Phase::Gathering | Phase::Comparing);
        let counted = is_open && waited && level.counts(place, local) && !is_surplus;
        if waited {
            op.replies.push(Reply { from, at, versions: versions.clone(), digest, counted });
        }
        if counted {
            op.counted |= 1 << from;
        }
        let set = op.counted;
        counted.then(|| level.satisfied(&self.count_per_dc(set), &spread, local))
    }

    /// Sorts replicas by preference: first the coordinator itself, then the nodes of its data
    /// centre, then all others. Within these groups, replicas keep the order of the ring.
    fn nearest(&self, by: NodeId, targets: &[NodeId]) -> Vec<NodeId> {
        let n = self.nodes.len() as NodeId;
        let round = |same_dc: bool| {
            let fits = move |node: &NodeId| {
                (self.dc(*node) == self.dc(by)) == same_dc && targets.contains(node)
            };
            (0..n).map(move |step| (by + step) % n.max(1)).filter(fits)
        };
        round(true).chain(round(false)).collect()
    }

    fn send_read(
        &mut self,
        at: Micros,
        id: OpId,
        by: NodeId,
        targets: &[(NodeId, Option<NodeId>)],
    ) {
        let Some(key) = self.live_op(id).map(|op| op.key) else { return };
        let mut order =
            self.nearest(by, &targets.iter().map(|target| target.0).collect::<Vec<_>>());
        if self.setup.settings.replicas_asked == ReplicasAsked::Needed {
            let enough = self.just_enough(OpKind::Read, key, by, &order);
            order.retain(|node| has(enough, *node));
        }
        let digest = self.setup.settings.digest_reads;
        let asked = set_of(&order);
        let first = order.first().copied();
        if let Some(op) = self.live_op_mut(id) {
            op.asked = asked;
            op.waiting = asked;
            op.digests = if digest { asked & !first.map_or(0, |first| 1 << first) } else { 0 };
        }
        for node in order {
            let kind = if digest && Some(node) != first {
                MessageKind::DigestRead
            } else {
                MessageKind::Read
            };
            self.send(at, id, kind, (Place::Node(by), Place::Node(node)), Rc::default());
        }
        if let Some(delay) = self.speculation_delay() {
            self.schedule_for_op(at + delay, id, Due::Speculate(id));
        }
    }

    fn speculation_delay(&self) -> Option<Micros> {
        Some(self.setup.settings.speculative_retry_after.micros())
            .filter(|delay| (1..self.timeout()).contains(delay))
    }

    /// Cassandra never speculates at EACH_QUORUM, and after a digest mismatch only if the read
    /// needs a majority.
    fn may_speculate(&self, op: &Op) -> bool {
        match (self.setup.read_level, op.phase) {
            (Level::EachQuorum, _) => false,
            (_, Phase::Gathering) | (Level::LocalQuorum, Phase::Comparing) => true,
            (level, Phase::Comparing) => {
                op.needed >= Level::Quorum.needed(&self.factors(level, op.key), 0)
            }
            _ => false,
        }
    }

    /// Speculative retry: the read has waited long enough and asks one more replica.
    pub(super) fn speculate(&mut self, at: Micros, id: OpId) {
        // Most reads have enough answers by now.
        let Some(op) = self.live_op(id).filter(|op| self.may_speculate(op)) else { return };
        let by = op.coordinator;
        let asked = op.asked;
        let key = op.key;
        let has_value = op.replies.iter().any(|reply| !reply.digest);
        let wants_digest = self.setup.settings.digest_reads && has_value && !op.is_rereading;
        // A strict quorum keeps to the replicas that seemed alive when the read began.
        let dead = if self.has_stand_ins() { self.considered_dead_by(by) } else { op.missing };
        let (targets, _) = self.targets(key, dead);
        let level = self.setup.read_level;
        let fresh = targets.iter().map(|target| target.0).filter(|node| !has(asked, *node));
        let useful: Vec<NodeId> =
            fresh.filter(|node| level.counts(self.dc(*node), self.dc(by))).collect();
        // Every replica that could help may have been asked already.
        let Some(next) = self.nearest(by, &useful).first().copied() else { return };
        if let Some(op) = self.live_op_mut(id) {
            op.asked |= 1 << next;
            op.waiting |= 1 << next;
            op.digests |= NodeSet::from(wants_digest) << next;
        }
        let kind = if wants_digest { MessageKind::DigestRead } else { MessageKind::Read };
        self.send(at, id, kind, (Place::Node(by), Place::Node(next)), Rc::default());
        self.log_speculation(at, id, "asks", 1 << next);
    }

    /// The coordinator receives a replica's answer to a read.
    pub(super) fn replied(
        &mut self,
        at: Micros,
        id: OpId,
        from: NodeId,
        digest: bool,
        versions: &Versions,
    ) {
        let Some(op) = self.live_op_mut(id) else { return };
        if op.decided.is_some()
            && !digest
            && op.replies.iter().any(|reply| reply.from == from && reply.digest)
        {
            // A replica that had sent a digest now sends its versions, which background repair
            // needs.
            if let Some(reply) = op.replies.iter_mut().find(|reply| reply.from == from) {
                reply.versions = versions.clone();
                reply.digest = false;
            }
            op.waiting &= !(1 << from);
            return self.repair_in_background(at, id, false);
        }
        let level = self.setup.read_level;
        let enough = self.record_reply(at, id, from, level, digest, versions);
        self.log_reply(at, id, from);
        let Some(op) = self.live_op(id) else { return };
        let whole = op.replies.iter().any(|reply| reply.counted && !reply.digest);
        match enough {
            Some(true) if whole => self.compare_digests(at, id),
            _ => self.repair_in_background(at, id, false),
        }
    }

    /// Enough replicas have answered. If their digests differ, the coordinator starts over, and
    /// asks the same replicas for the versions themselves.
    fn compare_digests(&mut self, at: Micros, id: OpId) {
        let uses_digests = self.setup.settings.digest_reads;
        let Some(op) = self.live_op_mut(id) else { return };
        let mut counted = op.replies.iter().filter(|reply| reply.counted);
        let Some(first) = counted.next() else {
            return impossible!("enough answers are at least one");
        };
        if !uses_digests
            || op.is_rereading
            || counted.all(|reply| look_alike(&reply.versions, &first.versions))
        {
            return self.reconcile(at, id);
        }
        op.phase = Phase::Comparing;
        op.is_rereading = true;
        op.waiting = op.asked;
        op.counted = 0;
        op.digests = 0;
        op.replies.clear();
        let by = op.coordinator;
        let elapsed = at - op.received.unwrap_or(at);
        for node in members(op.asked) {
            self.send(
                at,
                id,
                MessageKind::Read,
                (Place::Node(by), Place::Node(node)),
                Rc::default(),
            );
        }
        self.log_mismatch(at, id);
        if self.speculation_delay().is_some_and(|delay| elapsed >= delay) {
            self.speculate(at, id);
        }
    }

    /// Merges the answers into what the read returns: the newest version, or all siblings.
    fn reconcile(&mut self, at: Micros, id: OpId) {
        let Some(op) = self.live_op(id) else { return };
        let counted = || op.replies.iter().filter(|reply| reply.counted);
        let Some(first) = counted().next() else {
            return impossible!("enough answers are at least one");
        };
        let mut merged = first.versions.clone();
        for reply in counted()
            .filter(|reply| reply.versions != merged)
            .map(|reply| &reply.versions)
            .collect::<Vec<_>>()
        {
            version::merge_all(Rc::make_mut(&mut merged), reply);
        }
        // Only the key's own replicas are repaired. A fallback node in a sloppy quorum holds just a
        // hint.
        let replicas = self.replicas(op.key);
        let behind = counted().filter(|reply| {
            !look_alike(&reply.versions, &merged) && replicas.contains(&reply.from)
        });
        let stale: NodeSet = behind.fold(0, |set, reply| set | 1 << reply.from);
        if self.setup.settings.read_repair != ReadRepair::Blocking {
            return self.decide(at, id, Outcome::Ok, merged);
        }
        let dead = set_of(replicas) & self.considered_dead_by(op.coordinator);
        let Some(quorum) = self.quorum_to_repair(op, dead) else {
            if let Some(op) = self.live_op_mut(id) {
                op.missing = dead;
            }
            return self.decide(at, id, Outcome::Unavailable, Rc::default());
        };
        if stale == 0 {
            return self.decide(at, id, Outcome::Ok, merged);
        }
        let stale = quorum & (stale | !op.counted);
        let others = set_of(replicas) & !quorum & !dead;
        if let Some(op) = self.live_op_mut(id) {
            op.phase = Phase::Repairing;
            op.repairs_needed = stale.count_ones() as u8;
            op.versions = merged;
        }
        self.send_repairs(at, id, stale);
        self.log_repairing(at, id);
        if let Some(delay) = self.speculation_delay()
            && self.setup.settings.replicas_asked == ReplicasAsked::Needed
        {
            self.schedule_for_op(at + delay, id, Due::RepairOthers(id, others));
        }
    }

    /// The replicas that must have what a read returns. After a digest mismatch, Cassandra replaces
    /// those that it has found dead since they answered; `None` if too few are left.
    fn quorum_to_repair(&self, op: &Op, dead: NodeSet) -> Option<NodeSet> {
        if !op.is_rereading || self.has_stand_ins() {
            return Some(op.counted);
        }
        let candidates = members(op.counted).chain(self.replicas(op.key).iter().copied());
        let alive: Vec<_> = candidates.filter(|node| !has(dead, *node)).collect();
        Some(self.just_enough(op.kind, op.key, op.coordinator, &alive))
            .filter(|quorum| self.lacking(op.kind, op.key, op.coordinator, *quorum) == 0)
    }

    fn send_repairs(&mut self, at: Micros, id: OpId, nodes: NodeSet) {
        let Some(op) = self.live_op_mut(id) else { return };
        op.repairing |= nodes;
        let by = op.coordinator;
        let versions = op.versions.clone();
        for node in members(nodes) {
            self.observer.count_repair();
            self.send(
                at,
                id,
                MessageKind::Repair,
                (Place::Node(by), Place::Node(node)),
                versions.clone(),
            );
        }
    }

    /// A repair that is not confirmed in time also goes to the replicas outside the read's quorum,
    /// as in Cassandra.
    pub(super) fn repair_others(&mut self, at: Micros, id: OpId, mut others: NodeSet) {
        // The repair may have been confirmed, or the read have timed out.
        let Some(op) = self.live_op(id).filter(|op| op.phase == Phase::Repairing) else { return };
        if self.is_local(OpKind::Read) {
            others &= self.nodes_of_dc(self.dc(op.coordinator));
        }
        if others != 0 {
            self.send_repairs(at, id, others);
            self.log_speculation(at, id, "repairs", others);
        }
    }

    /// A replica confirms a blocking read repair. The read needs one confirmation for each stale
    /// answer that counted.
    pub(super) fn repaired(&mut self, at: Micros, id: OpId, from: NodeId) {
        let Some(op) = self.live_op_mut(id) else { return };
        op.repairing &= !(1 << from);
        op.repairs_needed = op.repairs_needed.saturating_sub(1);
        if op.phase == Phase::Repairing && op.repairs_needed == 0 {
            op.repairing = 0;
            let versions = op.versions.clone();
            self.decide(at, id, Outcome::Ok, versions);
        }
    }

    /// Records the outcome of an operation and sends the coordinator's response to the client.
    fn decide(&mut self, at: Micros, id: OpId, outcome: Outcome, versions: Versions) {
        let Some(op) = self.live_op_mut(id) else { return };
        debug_assert!(op.decided.is_none(), "a coordinator decides once");
        op.decided = Some(at);
        op.outcome = Some(outcome);
        op.phase = Phase::Answering;
        if op.kind == OpKind::Read {
            op.versions = versions.clone();
        }
        let by = op.coordinator;
        let client = op.client;
        let kind = op.kind;
        let carried = if kind == OpKind::Read { versions } else { Rc::default() };
        self.send(at, id, MessageKind::Answer, (Place::Node(by), Place::Client(client)), carried);
        self.log_decided(at, id);
        self.repair_in_background(at, id, false);
    }

    /// Background read repair. It starts when all replicas have answered, or when the coordinator
    /// stops waiting (`late`).
    fn repair_in_background(&mut self, at: Micros, id: OpId, late: bool) {
        let background = self.setup.settings.read_repair == ReadRepair::Background;
        let Some(op) = self.live_op_mut(id) else { return };
        let over = op.waiting == 0 || late;
        if op.background_repair_done
            || op.kind != OpKind::Read
            || op.decided.is_none()
            || !over
            || op.outcome != Some(Outcome::Ok)
        {
            return;
        }
        let by = op.coordinator;
        if !background {
            op.background_repair_done = true;
            return;
        }
        let Some(op) = self.live_op(id) else { return };
        let mut merged = op.versions.clone();
        for reply in op.replies.iter().filter(|reply| !reply.digest) {
            if reply.versions != merged {
                version::merge_all(Rc::make_mut(&mut merged), &reply.versions);
            }
        }
        // A digest shows that a replica differs but not whether it is behind, so its versions are
        // fetched.
        let unseen = op.replies.iter().filter(|reply| reply.digest && reply.versions != merged);
        let unseen: Vec<NodeId> = unseen.map(|reply| reply.from).collect();
        if !unseen.is_empty() && !late {
            if let Some(op) = self.live_op_mut(id) {
                op.waiting |= unseen.iter().fold(0, |set, node| set | 1 << node);
            }
            for node in unseen {
                self.send(
                    at,
                    id,
                    MessageKind::Read,
                    (Place::Node(by), Place::Node(node)),
                    Rc::default(),
                );
            }
            self.schedule_for_op(at + self.timeout(), id, Due::Expire(id));
            return;
        }
        let replicas = self.replicas(op.key);
        let stale = op.replies.iter().filter(|reply| !reply.digest && reply.versions != merged);
        let stale: Vec<NodeId> =
            stale.map(|reply| reply.from).filter(|node| replicas.contains(node)).collect();
        if let Some(op) = self.live_op_mut(id) {
            op.background_repair_done = true;
        }
        for node in &stale {
            self.observer.count_repair();
            self.send(
                at,
                id,
                MessageKind::Repair,
                (Place::Node(by), Place::Node(*node)),
                merged.clone(),
            );
        }
        if !stale.is_empty() {
            self.log_background_repair(at, id, &stale);
        }
    }

    /// The coordinator's timeout has passed.
    pub(super) fn expire(&mut self, at: Micros, id: OpId) {
        let Some(op) = self.live_op(id) else { return };
        let by = op.coordinator;
        let kind = op.kind;
        let key = op.key;
        let waiting = op.waiting;
        let unhinted = op.past_hint_window | 1 << by;
        let sent = op
            .messages
            .iter()
            .find(|message| message.is_write())
            .map(|message| message.versions.clone());
        // A crash has taken the timer with it.
        if matches!(op.phase, Phase::Orphaned)
            || !self.is_up(by)
            || (kind == OpKind::Write && op.is_forgotten)
        {
            return;
        }
        if matches!(op.phase, Phase::Gathering | Phase::Comparing | Phase::Repairing) {
            let outcome = if self.always_succeeds(kind) { Outcome::Ok } else { Outcome::Timeout };
            self.decide(at, id, outcome, Rc::default());
        }
        match kind {
            OpKind::Write => {
                // Replicas that have not acknowledged get a hint even if the write succeeded, as in
                // Cassandra.
                if let Some(sent) = sent.filter(|_| self.setup.settings.hinted_handoff) {
                    // If a fallback node (sloppy quorum) did not reply, address the hint to the
                    // replica that the node replaced.
                    let meant = |node: NodeId| match self.replicas(key).contains(&node) {
                        true => Some(node),
                        false => {
                            self.live_op(id)?.messages.iter().find_map(|message| {
                                match message.kind {
                                    MessageKind::HintedWrite(owner)
                                        if message.to == Place::Node(node) =>
                                    {
                                        Some(owner)
                                    }
                                    _ => None,
                                }
                            })
                        }
                    };
                    let owners: Vec<NodeId> = members(waiting)
                        .filter_map(meant)
                        .filter(|owner| !has(unhinted, *owner))
                        .collect();
                    for owner in owners {
                        self.keep_hint(at, by, owner, key, &sent, false);
                    }
                }
            }
            OpKind::Read => {
                // Keep waiting for reads that background repair sent later, because each read has
                // its own timeout.
                let since = (at + 1).saturating_sub(self.timeout());
                let reads = |message: &Message| {
                    let Place::Node(to) = message.to else { return false };
                    message.kind == MessageKind::Read && has(waiting, to) && message.sent >= since
                };
                if self.live_op(id).is_some_and(|op| op.messages.iter().any(reads)) {
                    return;
                }
                self.repair_in_background(at, id, true);
            }
        }
    }

    /// A crashed coordinator forgets its unfinished operations.
    pub(super) fn orphan_operations(&mut self, by: NodeId) {
        for op in self
            .ops
            .iter_mut()
            .filter(|op| op.coordinator == by && op.received.is_some() && op.pending > 0)
        {
            let op = Rc::make_mut(op);
            op.is_forgotten = true;
            if matches!(op.phase, Phase::Gathering | Phase::Comparing | Phase::Repairing) {
                op.phase = Phase::Orphaned;
            }
        }
    }
}

fn look_alike(a: &[Entry], b: &[Entry]) -> bool {
    a.len() == b.len() && a.iter().zip(b).all(|(a, b)| a.looks_like(b))
}
