//! What the consistency levels promise. The picture, the words and the readouts all take these
//! numbers from here.

use crate::model::level::{self, Level};
use crate::protocol::Protocol;
use crate::types::*;
use explainer::words::count;

/// The nodes from which a write's set and a read's set are both drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pool {
    Replicas,
    /// The replicas of one data centre, in which both levels wait for answers.
    DataCentre(usize),
    /// The replicas, and the nodes that can stand in for them in a sloppy quorum.
    WithStandIns,
}

/// A write's set of `w` nodes and a read's set of `r`, in a pool of `n`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Overlap {
    pub w: u8,
    pub r: u8,
    pub n: u8,
    pub pool: Pool,
    /// The kind of operation whose level asks for more replicas than there are.
    pub refused: Option<OpKind>,
}

impl Overlap {
    /// The least number of nodes that are in both sets.
    pub fn shared(self) -> u8 {
        if self.refused.is_some() { 0 } else { (self.w + self.r).saturating_sub(self.n) }
    }

    /// Whether the read is sure to reach a replica that has acknowledged the write.
    pub fn is_sure(self) -> bool {
        self.shared() > 0 && self.pool != Pool::WithStandIns
    }
}

/// Where a read is sure to reach a replica of each acknowledged write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Promise {
    Everywhere,
    SameDataCentre,
    Nowhere,
    Refused(OpKind),
}

impl Protocol {
    /// The worst case for a write and a read of a key, given the data centres of their
    /// coordinators.
    pub fn overlap(&self, key: KeyId, writer_dc: usize, reader_dc: usize) -> Overlap {
        let write = self.setup.write_level;
        let read = self.setup.read_level;
        let spread = self.replicas_per_dc(key);
        let is_impossible = |(kind, dc): &(OpKind, usize)| !self.is_met(*kind, key, spread, *dc);
        let refused =
            [(OpKind::Write, writer_dc), (OpKind::Read, reader_dc)].into_iter().find(is_impossible);
        let common_dc = match (self.is_local(OpKind::Write), self.is_local(OpKind::Read)) {
            (true, true) if writer_dc == reader_dc => Some(writer_dc),
            (true, false) if read == Level::EachQuorum => Some(writer_dc),
            (false, true) if write == Level::EachQuorum => Some(reader_dc),
            _ => None,
        };
        let is_in_pool = |node: &NodeId| common_dc.is_none_or(|dc| self.dc(*node) == dc);
        let replicas = self.replicas(key).iter().copied().filter(is_in_pool).count() as u8;
        let needed = |level: Level, dc: usize| match common_dc {
            Some(common) => level.needed(&[self.factors(level, key)[common]], 0),
            None => level.needed(&self.factors(level, key), dc),
        };
        let (n, pool) = match self.has_stand_ins() {
            true => (
                (0..self.nodes.len() as NodeId).filter(is_in_pool).count() as u8,
                Pool::WithStandIns,
            ),
            false => (replicas, common_dc.map_or(Pool::Replicas, Pool::DataCentre)),
        };
        let w = if self.always_succeeds(OpKind::Write) { 0 } else { needed(write, writer_dc) };
        Overlap { w, r: needed(read, reader_dc), n, pool, refused: refused.map(|(kind, _)| kind) }
    }

    /// The smallest overlap of a write and a read by any two clients.
    pub fn overlap_of_clients(&self, key: KeyId) -> Overlap {
        let centres =
            || (0..self.clients.len() as ClientId).map(|client| self.dc_of_client(client));
        let all = centres()
            .flat_map(|writer| centres().map(move |reader| self.overlap(key, writer, reader)));
        all.min_by_key(|overlap| overlap.shared()).unwrap_or_else(|| self.overlap(key, 0, 0))
    }

    /// The smallest overlap of any key, with both coordinators in the same data centre, or in
    /// different ones. `None` if no such write and read can both succeed.
    pub fn least_overlap(&self, in_same_dc: bool) -> Option<Overlap> {
        let centres = || 0..self.setup.settings.data_centres;
        let pairs = centres()
            .flat_map(|a| centres().map(move |b| (a, b)))
            .filter(|(a, b)| (a == b) == in_same_dc);
        let all = pairs.flat_map(|(writer, reader)| {
            self.keys().map(move |key| self.overlap(key, writer, reader))
        });
        all.filter(|overlap| overlap.refused.is_none()).min_by_key(|overlap| overlap.shared())
    }

    pub fn promise(&self) -> Promise {
        match [true, false].map(|in_same_dc| self.least_overlap(in_same_dc).map(Overlap::is_sure)) {
            [None, None] => {
                Promise::Refused(self.overlap(0, 0, 0).refused.unwrap_or(OpKind::Write))
            }
            [Some(true), Some(false)] => Promise::SameDataCentre,
            [Some(false), _] | [_, Some(false)] => Promise::Nowhere,
            _ => Promise::Everywhere,
        }
    }

    /// Whether all other data centres still have enough replicas of every key, whichever one is
    /// lost.
    pub fn survives_lost_dc(&self, kind: OpKind) -> bool {
        let centres = || 0..self.setup.settings.data_centres;
        let survives = |key: KeyId, lost: usize| {
            let spread = self.replicas_per_dc(key);
            let alive: PerDataCentre =
                std::array::from_fn(|dc| if dc == lost { 0 } else { spread[dc] });
            centres().all(|dc| dc == lost || self.is_met(kind, key, alive, dc))
        };
        self.always_succeeds(kind)
            || self.keys().all(|key| centres().all(|lost| survives(key, lost)))
    }

    pub fn has_stand_ins(&self) -> bool {
        let settings = &self.setup.settings;
        settings.sloppy_quorum
            && !settings.dead_after.is_zero()
            && self.nodes.len() > settings.replication_factor()
    }

    /// The nodes whose answers can count for a key with these replicas.
    pub(super) fn quorum_pool(&self, replicas: &[NodeId]) -> NodeSet {
        if self.has_stand_ins() { (1 << self.nodes.len()) - 1 } else { set_of(replicas) }
    }

    pub(super) fn reaches_quorum(&self, client: ClientId, kind: OpKind, key: KeyId) -> bool {
        self.running_coordinator(client).is_some_and(|by| {
            let reached = self.quorum_pool(self.replicas(key)) & !self.unreachable_from(by);
            self.always_succeeds(kind) || self.lacking(kind, key, by, reached) == 0
        })
    }

    /// The level ANY accepts a hint in place of an acknowledgement. At the timeout, it succeeds
    /// even without one.
    pub fn always_succeeds(&self, kind: OpKind) -> bool {
        self.level(kind) == Level::Any
    }

    /// Whether these answers are enough for a coordinator in this data centre.
    fn is_met(&self, kind: OpKind, key: KeyId, answers: PerDataCentre, dc: usize) -> bool {
        self.level(kind).satisfied(&answers, &self.factors(self.level(kind), key), dc)
    }

    /// Whether the level ignores the answers of other data centres, and there are such centres.
    pub fn is_local(&self, kind: OpKind) -> bool {
        self.setup.settings.data_centres > 1
            && matches!(self.level(kind), Level::LocalOne | Level::LocalQuorum)
    }

    fn waits_for_each_dc(&self, kind: OpKind) -> bool {
        self.setup.settings.data_centres > 1 && self.level(kind) == Level::EachQuorum
    }

    /// The data centre of the node that coordinates a client's next operation.
    pub fn dc_of_client(&self, client: ClientId) -> usize {
        self.clients.get(usize::from(client)).map_or(0, |client| self.dc(client.coordinator))
    }

    /// How many answers a coordinator in this data centre waits for.
    pub fn needed(&self, kind: OpKind, key: KeyId, dc: usize) -> u8 {
        self.level(kind).needed(&self.factors(self.level(kind), key), dc)
    }

    /// The same in words, which also say where the answers must come from: “2”, “2 in centre 1”, “2
    /// in each centre”.
    pub fn needed_text(&self, kind: OpKind, key: KeyId, dc: usize) -> String {
        let needed = self.needed(kind, key, dc);
        let spread = self.factors(self.level(kind), key);
        let centres = self.setup.settings.data_centres;
        let is_even = spread.iter().take(centres).all(|replicas| *replicas == spread[0]);
        match () {
            () if self.always_succeeds(kind) => {
                format!(
                    "1 or {}",
                    if self.setup.settings.hinted_handoff { "a hint" } else { "a timeout" }
                )
            }
            () if self.is_local(kind) => format!("{needed} in centre {}", dc + 1),
            () if self.waits_for_each_dc(kind) && is_even => {
                format!("{} in each centre", level::quorum(spread[0]))
            }
            () if self.waits_for_each_dc(kind) => format!("{needed} across the centres"),
            () => needed.to_string(),
        }
    }

    /// The first of these nodes that together satisfy the level of a coordinator.
    pub fn just_enough(&self, kind: OpKind, key: KeyId, by: NodeId, nodes: &[NodeId]) -> NodeSet {
        nodes.iter().fold(0, |set, node| {
            let with_it = set | 1 << node;
            if self.lacking(kind, key, by, with_it) < self.lacking(kind, key, by, set) {
                with_it
            } else {
                set
            }
        })
    }

    /// Whether one more answer from this node would bring an operation no nearer to EACH_QUORUM.
    pub fn has_quorum_in_dc_of(&self, op: &Op, node: NodeId) -> bool {
        let with_it = self.lacking(op.kind, op.key, op.coordinator, op.counted | 1 << node);
        self.waits_for_each_dc(op.kind)
            && with_it == self.lacking(op.kind, op.key, op.coordinator, op.counted)
    }

    pub(crate) fn lacking(&self, kind: OpKind, key: KeyId, by: NodeId, answered: NodeSet) -> u8 {
        self.level(kind).lacking(
            &self.count_per_dc(answered),
            &self.factors(self.level(kind), key),
            self.dc(by),
        )
    }

    /// How far an operation has come: “1 of 2 answers”, or for EACH_QUORUM “a quorum in 1 of 2
    /// centres”.
    pub fn answers_text(&self, op: &Op) -> String {
        let answers = self.count_per_dc(op.counted);
        let spread = self.factors(self.level(op.kind), op.key);
        if self.waits_for_each_dc(op.kind) {
            let centres = || spread.iter().zip(answers).filter(|(replicas, _)| **replicas > 0);
            let done = centres()
                .filter(|(replicas, answers)| *answers >= level::quorum(**replicas))
                .count();
            return format!("a quorum in {done} of {}", count(centres().count(), "centre"));
        }
        match (op.counted_replies(), self.needed(op.kind, op.key, self.dc(op.coordinator))) {
            // A read goes on until one answer has the value itself, and not only a digest.
            (got, needed) if got > needed.into() => count(got, "response"),
            (got, needed) => format!("{got} of {}", count(needed, "response")),
        }
    }

    /// The level as the reader has set it: “W = 2” or “LOCAL_QUORUM”.
    pub fn level_text(&self, kind: OpKind) -> String {
        match (self.level(kind), kind) {
            (Level::Count(_), OpKind::Write) => format!("W = {}", self.needed(kind, 0, 0)),
            (Level::Count(_), OpKind::Read) => format!("R = {}", self.needed(kind, 0, 0)),
            (named, _) => named.name().into(),
        }
    }

    /// What Ann's writes and Ben's reads wait for, and what follows from it.
    pub fn promise_text(&self) -> String {
        let writer_dc = self.dc_of_client(0);
        let reader_dc = self.dc_of_client(self.usual_reader());
        let writes = self.needed_text(OpKind::Write, 0, writer_dc);
        let reads = self.needed_text(OpKind::Read, 0, reader_dc);
        let overlap = self.overlap(0, writer_dc, reader_dc);
        let Overlap { w, r, n, .. } = overlap;
        let place =
            if matches!(overlap.pool, Pool::DataCentre(_)) { " in that centre" } else { "" };
        let sum = format!("{w} + {r} {} {n}{place}", if overlap.shared() > 0 { ">" } else { "≤" });
        let result = match (overlap.refused, self.promise(), overlap.pool) {
            (Some(OpKind::Write), ..) => "there are too few replicas for a write".into(),
            (Some(OpKind::Read), ..) => "there are too few replicas for a read".into(),
            (_, _, Pool::WithStandIns) => "stand-ins count, so they may share none".into(),
            (_, Promise::SameDataCentre, _) => {
                "they are sure to share one only within a centre".into()
            }
            (_, Promise::Everywhere, _) => format!("{sum}, so they always share one"),
            _ if overlap.is_sure() => "other writes and reads may share none".into(),
            _ => format!("{sum}, so they may share none"),
        };
        let replicas = count(self.replicas(0).len(), "replica");
        format!("Of {replicas}, a write waits for {writes} and a read for {reads}: {result}.")
    }
}
