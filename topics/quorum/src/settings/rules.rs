//! What the page says about the settings: when each matters, its caveats, and its name and default
//! in Cassandra.

use super::*;
use crate::holding::slowest_write;
use explainer::{Assignment, RealDefaults, RealName, SettingRules};

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::Driver,
        Setting::Deletes,
        Setting::Nodes,
        Setting::DataCentreDelay,
        Setting::Loss,
        Setting::Timeout,
        Setting::ConflictResolution,
        Setting::ClockSkew,
        Setting::ReplicasAsked,
        Setting::DigestReads,
        Setting::SpeculativeRetryAfter,
        Setting::SloppyQuorum,
        Setting::HintedHandoff,
        Setting::AntiEntropyInterval,
        Setting::DeadAfter,
        Setting::Clients,
        Setting::ReadShare,
        Setting::Keys,
        Setting::LoadDuration,
        Setting::StalenessBound,
    ];

    fn versus() -> Vec<Assignment> {
        vec![Setting::WriteQuorum.to(1), Setting::ReadQuorum.to(1)]
    }

    fn matters(&self, setting: Setting) -> bool {
        match setting {
            Setting::GraceDays | Setting::RepairIntervalDays => self.deletes,
            Setting::Replicas => self.replicas_per_dc == 0,
            Setting::WriteQuorum => self.write_level == WriteLevel::Count,
            Setting::ReadQuorum => self.read_level == ReadLevel::Count,
            Setting::DataCentreDelay => self.data_centres > 1,
            Setting::ClockSkew => self.conflict_resolution == ConflictResolution::LastWriteWins,
            Setting::SpeculativeRetryAfter => self.replicas_asked == ReplicasAsked::Needed,
            Setting::SloppyQuorum => !self.dead_after.is_zero(),
            Setting::ReadShare | Setting::LoadDuration => self.load > 0,
            _ => true,
        }
    }

    fn limit(&self, setting: Setting) -> Option<i64> {
        match setting {
            // Cassandra's levels also count replicas that have no node, so there a higher N has an
            // effect.
            Setting::Replicas if !self.has_named_level() => Some(self.nodes as i64),
            Setting::WriteQuorum | Setting::ReadQuorum => Some(self.replication_factor() as i64),
            _ => None,
        }
    }

    /// Cassandra's names, and Riak's `n_val` and `allow_mult`.
    fn real_names() -> Vec<RealName> {
        vec![
            RealName::new(Setting::Replicas, "replication_factor"),
            RealName::new(Setting::Replicas, "n_val"),
            RealName::new(Setting::ReplicasPerDc, "NetworkTopologyStrategy"),
            RealName::new(Setting::GraceDays, "gc_grace_seconds")
                .needing(Setting::Deletes.to(true)),
            RealName::new(Setting::Timeout, "read_request_timeout"),
            RealName::new(Setting::Timeout, "write_request_timeout"),
            RealName::new(Setting::ConflictResolution, "allow_mult"),
            RealName::new(Setting::ReadRepair, "read_repair"),
            RealName::new(Setting::SpeculativeRetryAfter, "speculative_retry")
                .needing(Setting::ReplicasAsked.to(ReplicasAsked::Needed)),
            RealName::new(Setting::HintedHandoff, "hinted_handoff_enabled"),
        ]
    }

    /// Warnings for settings that another setting limits (such as W > N), and for a timeout too
    /// short for a round trip.
    fn caveats(&self) -> Vec<(Setting, String)> {
        let mut all = Vec::new();
        let n = self.replication_factor();
        let copies = if n == 1 { "1 replica".to_string() } else { format!("{n} replicas") };
        if self.matters(Setting::Replicas) && n < self.replicas {
            let levels = if self.has_named_level() {
                " Cassandra’s levels still count the missing ones."
            } else {
                ""
            };
            all.push((
                Setting::Replicas,
                format!(
                    "There are only {n} nodes, so each key has {copies} and not {}.{levels}",
                    self.replicas
                ),
            ));
        }
        if self.node_count() > self.nodes {
            all.push((
                Setting::Nodes,
                format!(
                    "Each replica needs a node, so there are {n} nodes and not {}.",
                    self.nodes
                ),
            ));
        }
        let coordinators = self.coordinator_count();
        if coordinators < self.node_count() {
            let why = format!(
                "Vector clocks have {coordinators} counters here, so only that many nodes \
                 coordinate."
            );
            all.push((Setting::ConflictResolution, why));
        }
        for (key, what, count) in [
            (Setting::WriteQuorum, "write", self.write_quorum),
            (Setting::ReadQuorum, "read", self.read_quorum),
        ] {
            if self.matters(key) && count > n {
                let why = format!(
                    "A {what} cannot wait for more than the {copies} of a key, so {n} is used."
                );
                all.push((key, why));
            }
        }
        let is_per_dc =
            |level| matches!(level, Level::LocalOne | Level::LocalQuorum | Level::EachQuorum);
        let counts_per_dc = is_per_dc(self.level_of_writes()) || is_per_dc(self.level_of_reads());
        let has_few_per_dc = n < USUAL_REPLICAS_PER_DC * self.data_centres;
        if self.matters(Setting::Replicas)
            && self.data_centres > 1
            && counts_per_dc
            && has_few_per_dc
        {
            let why = format!(
                "All data centres together have {copies} of a key. To give each its own number, \
                 set “Replicas in each data centre”."
            );
            all.push((Setting::Replicas, why));
        }
        let far = if self.data_centres > 1 { self.data_centre_delay.micros() } else { 0 };
        let round_trip = 2 * far.max(self.extra_delay());
        if round_trip >= self.timeout.micros() {
            let way = round_trip / MS;
            let timeout = self.timeout.0;
            all.push((
                Setting::Timeout,
                format!(
                    "An answer from another data centre takes more than {way} ms, there and back, \
                     and the timeout is {timeout} ms: operations that need such an answer fail."
                ),
            ));
        } else if far > 0 && self.delays == MessageDelays::Plain {
            let longest = (round_trip + 2 * LONGEST_PLAIN_DELAY) / MS;
            let timeout = self.timeout.0;
            let why = format!(
                "An answer from another data centre takes up to {longest} ms, and the timeout is \
                 {timeout} ms: operations that need such an answer can fail."
            );
            all.extend((longest > timeout).then_some((Setting::Timeout, why)));
        } else if self.delays == MessageDelays::WorstCase
            && self.has_named_level()
            && slowest_write(n) + far >= self.timeout.micros()
        {
            let why = "In the worst case, a write can arrive after the timeout, and Cassandra \
                       then discards it. Raise the timeout to let every replica store it.";
            all.push((Setting::Timeout, why.into()));
        }
        all
    }

    /// Stores with vector clocks work like Riak, and the others like Cassandra. No product is
    /// named, because neither has fixed times for failure detection and speculative retries.
    fn real_defaults(&self) -> RealDefaults {
        let like_cassandra = vec![
            Setting::Delays.to(MessageDelays::LinkedInSsd),
            Setting::Timeout.to(2_000),
            Setting::ReadRepair.to(ReadRepair::Blocking),
            Setting::ReplicasAsked.to(ReplicasAsked::Needed),
            Setting::DigestReads.to(true),
            Setting::SpeculativeRetryAfter.to(5),
            Setting::HintedHandoff.to(true),
            Setting::DeadAfter.to(20_000),
        ];
        let like_riak = vec![
            Setting::Delays.to(MessageDelays::LinkedInSsd),
            Setting::Timeout.to(2_000),
            Setting::ReadRepair.to(ReadRepair::Background),
            Setting::SloppyQuorum.to(true),
            Setting::HintedHandoff.to(true),
            Setting::DeadAfter.to(2_000),
        ];
        let mut values = if self.conflict_resolution == ConflictResolution::VectorClocks {
            like_riak
        } else {
            like_cassandra
        };
        let mut without_default = vec![
            Setting::Driver,
            Setting::Deletes,
            Setting::RepairIntervalDays,
            Setting::Nodes,
            Setting::Replicas,
            Setting::WriteQuorum,
            Setting::ReadQuorum,
            Setting::DataCentres,
            Setting::ReplicasPerDc,
            Setting::DataCentreDelay,
            Setting::ConflictResolution,
            Setting::Clients,
            Setting::Load,
            Setting::ReadShare,
            Setting::Keys,
            Setting::LoadDuration,
            Setting::StalenessBound,
        ];
        if self.driver == Driver::None {
            without_default.extend([Setting::WriteLevel, Setting::ReadLevel]);
        } else {
            let level = self.driver.default_level();
            values.extend([level.for_writes(), level.for_reads()].into_iter().flatten());
        }
        RealDefaults::new("", values).without_default_for(&without_default)
    }
}
