//! What is compared at the end of a script, and how closely.

use super::inputs::Inputs;
use kafka::World;
use kafka::settings::{Action, AssignorChoice, ClientIds};
use serde::Deserialize;
use sim::{MS, SECOND};
use std::collections::BTreeSet;
use std::fmt::Debug;
use testkit::comparison::Comparison;

/// How a script has ended, on a real cluster or in the model. Consumers and brokers count from 1,
/// and 0 is nobody. `owners`, `leaders` and `in_sync` have an entry for each partition.
#[derive(Deserialize)]
pub struct Outcome {
    running: Vec<u32>,
    owners: Vec<u32>,
    evictions: u64,
    poll_timeouts: u64,
    errors: Vec<String>,
    processed: u64,
    repeated: u64,
    skipped: u64,
    lost: u64,
    duplicates: u64,
    second_group_read: u64,
    longest_pause_ms: u64,
    total_pause_ms: u64,
    median_delay_ms: u64,
    leaders: Vec<u32>,
    in_sync: Vec<usize>,
}

pub struct Tolerance {
    /// Otherwise random member ids decide who gets which partition, and only the sizes of the
    /// shares are compared.
    are_owners_fixed: bool,
    pause_ms: u64,
    records: u64,
}

impl Tolerance {
    pub fn of(Inputs { settings, actions, .. }: &Inputs) -> Tolerance {
        let sorts_members =
            matches!(settings.assignor, AssignorChoice::Range | AssignorChoice::RoundRobin);
        let has_fixed_order = settings.static_membership || settings.client_ids == ClientIds::Own;

        let round_trip = 2 * settings.latency();
        let has_broker_failure =
            actions.iter().any(|(_, action)| matches!(action, Action::Fail(_) | Action::Wipe(_)));
        let failover = if has_broker_failure { 2 * SECOND } else { 0 };
        let pause = 500 * MS + 4 * round_trip + settings.full_batch_time().min(SECOND) + failover;
        Tolerance {
            are_owners_fixed: sorts_members && has_fixed_order,
            pause_ms: pause / MS,
            records: settings.max_poll_records.clamp(2, 5) as u64,
        }
    }
}

impl Outcome {
    pub fn of(world: &World) -> Outcome {
        let partitions =
            || world.cluster().partitions_by_topic().filter_map(|id| world.partition(id));
        let stats = &world.observer.stats;
        let pauses = world.pauses(0, world.now);
        let [median_delay] = stats.delays.quantiles([0.5]);
        let errors: Vec<_> = world
            .observer
            .exceptions
            .iter()
            .map(|exception| exception.name().to_string())
            .collect();
        Outcome {
            running: world
                .consumers()
                .iter()
                .filter(|consumer| consumer.is_running())
                .map(|consumer| consumer.id.number())
                .collect(),
            owners: partitions()
                .map(|partition| partition.holder().reader().map_or(0, |who| who.number()))
                .collect(),
            evictions: world.observer.stats.evictions.into(),
            poll_timeouts: world.observer.poll_timeouts.into(),
            errors,
            processed: stats.processed - stats.again,
            repeated: stats.again,
            skipped: stats.skipped,
            lost: stats.lost,
            duplicates: stats.copies,
            second_group_read: world.second_progress().map_or(0, |progress| progress.read),
            longest_pause_ms: pauses.longest / MS,
            total_pause_ms: pauses.total / MS,
            median_delay_ms: median_delay.unwrap_or(0),
            leaders: partitions()
                .map(|partition| partition.leader.map_or(0, |id| id.number()))
                .collect(),
            in_sync: partitions().map(|partition| partition.isr.len()).collect(),
        }
    }

    /// A transaction's timeout has two names, depending on which of the producer's requests meets
    /// it first.
    fn exceptions(&self) -> BTreeSet<&str> {
        let names = self.errors.iter().map(|name| match name.as_str() {
            "InvalidProducerEpochException" | "ProducerFencedException" => {
                "InvalidProducerEpoch or ProducerFenced"
            }
            name => name,
        });
        names.collect()
    }

    /// How many partitions each running consumer has, in ascending order.
    fn shares(&self) -> Vec<usize> {
        let share = |who: &u32| self.owners.iter().filter(|owner| *owner == who).count();
        let mut shares: Vec<_> = self.running.iter().map(share).collect();
        shares.sort_unstable();
        shares
    }

    /// Compares the model's outcome, `self`, with the real one in a table.
    pub fn beside(&self, real: &Outcome, tolerance: &Tolerance, title: &str) -> Comparison {
        let mut table = Comparison::new(title);
        let mut same = |what, ours: &dyn Debug, real: &dyn Debug| {
            table.exact(what, format!("{ours:?}"), format!("{real:?}"))
        };
        same("running consumers", &self.running, &real.running);
        if tolerance.are_owners_fixed {
            same("owners", &self.owners, &real.owners);
        } else {
            same("partitions per consumer", &self.shares(), &real.shares());
        }
        same("leaders", &self.leaders, &real.leaders);
        same("in-sync replicas", &self.in_sync, &real.in_sync);
        same("exceptions", &self.exceptions(), &real.exceptions());
        same("evictions", &self.evictions, &real.evictions);

        for (what, ours, real, allowed) in [
            ("poll timeouts", self.poll_timeouts, real.poll_timeouts, 0),
            ("records repeated", self.repeated, real.repeated, tolerance.records),
            ("records skipped", self.skipped, real.skipped, tolerance.records),
            ("records lost", self.lost, real.lost, tolerance.records),
            ("duplicates in the logs", self.duplicates, real.duplicates, tolerance.records),
        ] {
            // Whether it happens at all has no tolerance.
            let agrees = (ours == 0) == (real == 0) && ours.abs_diff(real) <= allowed.max(real / 4);
            table.row(what, ours, real, agrees);
        }

        let throughput = |records: u64| tolerance.records.max(records / 10);
        let partitions = real.owners.len() as u64;
        let delay = tolerance.pause_ms + real.median_delay_ms / 4;
        for (what, ours, real, allowed) in [
            ("records processed", self.processed, real.processed, throughput(real.processed)),
            (
                "read by a second group",
                self.second_group_read,
                real.second_group_read,
                throughput(real.second_group_read),
            ),
            ("longest pause, ms", self.longest_pause_ms, real.longest_pause_ms, tolerance.pause_ms),
            (
                "all pauses, ms",
                self.total_pause_ms,
                real.total_pause_ms,
                partitions * tolerance.pause_ms,
            ),
            ("median delay, ms", self.median_delay_ms, real.median_delay_ms, delay),
        ] {
            table.row(what, ours, format!("{real} (±{allowed})"), ours.abs_diff(real) <= allowed);
        }
        table
    }
}
