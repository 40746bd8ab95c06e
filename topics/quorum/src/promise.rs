//! What the consistency levels promise in theory: whether a read must reach a replica that has
//! acknowledged the latest write.
//!
//! If a write waits for W of N nodes and a read for R of them, at least W + R − N nodes are in both
//! quorums. This module finds W, R and N for every level and every pair of data centres (`dc`). The
//! picture, the log and the readouts all take these numbers from here.

use crate::model::level::Level;
use crate::protocol::Protocol;
use crate::types::*;
use explainer::words::count;

/// The nodes from which a write's quorum and a read's quorum are both drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pool {
    Replicas,
    /// The replicas of one data centre, in which both levels wait for answers.
    DataCentre(usize),
    /// The replicas, and the nodes that can stand in for them in a sloppy quorum.
    WithStandIns,
}

/// A write's quorum of `w` nodes and a read's quorum of `r`, in a pool of `n`.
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
    /// The least number of nodes that are in both quorums.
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
    /// Only in the data centre that coordinated the write.
    SameDataCentre,
    Nowhere,
    /// Operations of this kind never succeed, because their level asks for too many replicas.
    Refused(OpKind),
}

/// Where the coordinators of a write and of a read are.
#[derive(Clone, Copy, PartialEq)]
pub enum Coordinators {
    InSameDataCentre,
    InDifferentDataCentres,
}

impl Protocol {
    /// The worst case for a write and a read of a key, given the data centres of their
    /// coordinators.
    pub fn overlap(&self, key: KeyId, writer_dc: usize, reader_dc: usize) -> Overlap {
        let replicas = self.replicas_per_dc(key);
        let refused = if !self.meets_level(OpKind::Write, key, replicas, writer_dc) {
            Some(OpKind::Write)
        } else if !self.meets_level(OpKind::Read, key, replicas, reader_dc) {
            Some(OpKind::Read)
        } else {
            None
        };

        // If both levels need answers from one data centre, the quorums can only meet there.
        let common_dc = self.dc_needed_by_both(writer_dc, reader_dc);
        let is_in_pool = |node: &NodeId| common_dc.is_none_or(|dc| self.dc(*node) == dc);
        let (pool, n) = if self.has_stand_ins() {
            (Pool::WithStandIns, self.node_ids().filter(is_in_pool).count())
        } else {
            let pool = common_dc.map_or(Pool::Replicas, Pool::DataCentre);
            (pool, self.replicas(key).iter().copied().filter(is_in_pool).count())
        };

        let needed_in_pool = |level: Level, coordinator_dc: usize| {
            let factors = self.replication_factors(level, key);
            match common_dc {
                Some(dc) => level.needed(&[factors[dc]], 0),
                None => level.needed(&factors, coordinator_dc),
            }
        };
        let r = needed_in_pool(self.setup.read_level, reader_dc);
        let w = if self.always_succeeds(OpKind::Write) {
            0
        } else {
            needed_in_pool(self.setup.write_level, writer_dc)
        };
        Overlap { w, r, n: n as u8, pool, refused }
    }

    /// The data centre that a local level is confined to, if the other level needs answers from
    /// there as well.
    fn dc_needed_by_both(&self, writer_dc: usize, reader_dc: usize) -> Option<usize> {
        let writes_locally = self.is_local(OpKind::Write);
        let reads_locally = self.is_local(OpKind::Read);
        match (writes_locally, reads_locally) {
            (true, true) if writer_dc == reader_dc => Some(writer_dc),
            (true, false) if self.setup.read_level == Level::EachQuorum => Some(writer_dc),
            (false, true) if self.setup.write_level == Level::EachQuorum => Some(reader_dc),
            _ => None,
        }
    }

    /// Whether these answers are enough for a coordinator in this data centre.
    fn meets_level(&self, kind: OpKind, key: KeyId, answers: PerDataCentre, dc: usize) -> bool {
        let level = self.level(kind);
        level.satisfied(&answers, &self.replication_factors(level, key), dc)
    }

    /// The smallest overlap of a write and a read by any two clients.
    pub fn overlap_of_clients(&self, key: KeyId) -> Overlap {
        let client_dcs = || self.client_ids().map(|client| self.dc_of_client(client));
        let overlaps = client_dcs().flat_map(|writer_dc| {
            client_dcs().map(move |reader_dc| self.overlap(key, writer_dc, reader_dc))
        });
        overlaps.min_by_key(|overlap| overlap.shared()).unwrap_or_else(|| self.overlap(key, 0, 0))
    }

    /// The smallest overlap of any key, wherever such coordinators are. `None` if no such write and
    /// read can both succeed.
    pub fn least_overlap(&self, coordinators: Coordinators) -> Option<Overlap> {
        let wants_same_dc = coordinators == Coordinators::InSameDataCentre;
        let dcs = || 0..self.setup.settings.data_centres;
        let dc_pairs = dcs()
            .flat_map(|writer_dc| dcs().map(move |reader_dc| (writer_dc, reader_dc)))
            .filter(|(writer_dc, reader_dc)| (writer_dc == reader_dc) == wants_same_dc);

        let overlaps = dc_pairs.flat_map(|(writer_dc, reader_dc)| {
            self.keys().map(move |key| self.overlap(key, writer_dc, reader_dc))
        });
        overlaps.filter(|overlap| overlap.refused.is_none()).min_by_key(|overlap| overlap.shared())
    }

    pub fn promise(&self) -> Promise {
        let within_dc = self.least_overlap(Coordinators::InSameDataCentre);
        let across_dcs = self.least_overlap(Coordinators::InDifferentDataCentres);
        if within_dc.is_none() && across_dcs.is_none() {
            return Promise::Refused(self.overlap(0, 0, 0).refused.unwrap_or(OpKind::Write));
        }

        let can_miss_within_dc = within_dc.is_some_and(|overlap| !overlap.is_sure());
        let can_miss_across_dcs = across_dcs.is_some_and(|overlap| !overlap.is_sure());
        if !can_miss_within_dc && !can_miss_across_dcs {
            Promise::Everywhere
        } else if within_dc.is_some_and(Overlap::is_sure) {
            Promise::SameDataCentre
        } else {
            Promise::Nowhere
        }
    }

    /// Whether all other data centres still have enough replicas of every key, whichever one is
    /// lost.
    pub fn survives_lost_dc(&self, kind: OpKind) -> bool {
        let dcs = || 0..self.setup.settings.data_centres;
        let survives = |key: KeyId, lost_dc: usize| {
            let replicas = self.replicas_per_dc(key);
            let alive: PerDataCentre =
                std::array::from_fn(|dc| if dc == lost_dc { 0 } else { replicas[dc] });
            dcs().all(|dc| dc == lost_dc || self.meets_level(kind, key, alive, dc))
        };

        self.always_succeeds(kind)
            || self.keys().all(|key| dcs().all(|lost_dc| survives(key, lost_dc)))
    }

    /// A sentence on what the first client's writes and the second client's reads of the first key
    /// wait for, and what follows from it.
    pub fn promise_text(&self) -> String {
        let writer_dc = self.dc_of_client(0);
        let reader_dc = self.dc_of_client(self.usual_reader());

        let replicas = count(self.replicas(0).len(), "replica");
        let writes = self.needed_text(OpKind::Write, 0, writer_dc);
        let reads = self.needed_text(OpKind::Read, 0, reader_dc);
        let result = self.conclusion_text(self.overlap(0, writer_dc, reader_dc));
        format!("Of {replicas}, a write waits for {writes} and a read for {reads}: {result}.")
    }

    fn conclusion_text(&self, overlap: Overlap) -> String {
        let Overlap { w, r, n, pool, refused } = overlap;
        match refused {
            Some(OpKind::Write) => return "there are too few replicas for a write".into(),
            Some(OpKind::Read) => return "there are too few replicas for a read".into(),
            None => {}
        }
        if pool == Pool::WithStandIns {
            return "stand-ins count, so they may share none".into();
        }

        let sign = if overlap.shared() > 0 { ">" } else { "≤" };
        let place = if matches!(pool, Pool::DataCentre(_)) { " in that centre" } else { "" };
        let inequality = format!("{w} + {r} {sign} {n}{place}");
        match self.promise() {
            Promise::Everywhere => format!("{inequality}, so they always share one"),
            Promise::SameDataCentre => "they are sure to share one only within a centre".into(),
            Promise::Nowhere | Promise::Refused(_) => {
                if overlap.is_sure() {
                    "other writes and reads may share none".into()
                } else {
                    format!("{inequality}, so they may share none")
                }
            }
        }
    }
}
