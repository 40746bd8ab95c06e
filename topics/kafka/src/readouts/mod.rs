//! The readouts and checks.

mod charts;
mod pending;
mod ranking;

use crate::names::SECOND_GROUP;
use crate::observer::invariants::Invariant;
use crate::settings::{Acks, Commit};
use crate::traffic::Overload;
use crate::types::Holder;
use crate::wording::{is_brief, length};
use crate::world::World;
use draw::chart::Chart;
use explainer::words::{count, whole_percent};
use explainer::{Check, KeyResult, Ranked, Readout, Readouts, Verdict, grouped};
use sim::{MS, Micros, SECOND, decimal, quantile};

/// Delay statistics cover this many of the most recent records.
const WINDOW: usize = 10_000;

/// Compares the moves of a rebalance with the fewest that give even shares. Range may move fewer,
/// and stay uneven.
fn necessary_moves(moved: u32, least: u32) -> String {
    if moved < least {
        format!("even shares would take {least}")
    } else {
        format!("{least} had to")
    }
}

/// Adds a readout, given its key, value, text, unit and label.
type AddReadout<'a> = dyn FnMut(&'static str, Option<f64>, String, &'static str, String) + 'a;

impl Readouts for World {
    const RANKING: &'static [Ranked] = ranking::ONE_RUN;

    fn key_results(&self) -> Vec<KeyResult> {
        let readouts = self.readouts();
        let ranking =
            if self.compared_runs.is_empty() { Self::RANKING } else { ranking::SIDE_BY_SIDE };
        explainer::summary::ranked(&ranking::damage_first(ranking, &readouts), &readouts)
    }

    fn readouts(&self) -> Vec<Readout> {
        let mut out = Vec::new();
        let mut add = |key, value: Option<f64>, text: String, unit, label: String| {
            let text = if value.is_some() { text } else { "–".into() };
            out.push(Readout { key, value, text, unit, label: self.naming().with_names(&label) });
        };
        self.add_side_by_side(&mut add);
        let own_run = self.own_run_name().map_or(String::new(), |name| format!(" ({name} run)"));
        let mut add = |key, value, text, unit, label: String| {
            add(key, value, text, unit, if label.is_empty() { label } else { label + &own_run });
        };
        self.add_pauses(&mut add);
        self.add_lag(&mut add);
        self.add_partitions_without_traffic(&mut add);
        self.add_last_rebalance(&mut add);
        self.add_consumers(&mut add);
        self.add_delays(&mut add);
        self.add_mishaps(&mut add);
        self.add_key_spread(&mut add);
        self.add_group_totals(&mut add);
        self.add_peak_lag_and_deploy(&mut add);
        self.add_write_costs(&mut add);
        out
    }

    fn checks(&self) -> Vec<Check> {
        let mut checks = Vec::new();
        for &invariant in Invariant::ALL {
            if invariant == Invariant::LeastMoves && !self.settings().is_sticky() {
                continue;
            }
            let verdict = match self.observer.invariants.broken.verdict(invariant) {
                Verdict::Broken(at, why) => Verdict::Broken(at, self.naming().with_names(&why)),
                Verdict::Holds => Verdict::Holds,
            };
            checks.push(invariant.judged(verdict));
        }
        checks
    }

    fn pending_reason(&self, check: &Check) -> Option<String> {
        pending::reason(self, Invariant::of(check)?)
    }

    fn charts(&self) -> Vec<Chart> {
        let mut charts = Vec::new();
        if self.observer.stats.lag.len() > 1 {
            charts.push(charts::lag(self));
        }
        if !self.observer.rebalances.is_empty() {
            charts.push(charts::unread(self));
            charts.push(charts::moved(self));
        }
        charts
    }
}

/// The value and the text of a count.
fn whole(n: u64) -> (Option<f64>, String) {
    (Some(n as f64), grouped(n as i64))
}

/// The value and the text of a time in seconds.
fn seconds(time: Micros) -> (Option<f64>, String) {
    let value = time as f64 / SECOND as f64;
    (Some(value), decimal::fixed(value, if is_brief(time) { 3 } else { 1 }))
}

impl World {
    fn add_side_by_side(&self, add: &mut AddReadout) {
        for (variant, run) in self.side_by_side() {
            let [longest, unread] = variant.readouts;
            let pauses = run.pauses(0, self.now);
            let name = format!(
                "{}{}",
                variant.name,
                if run.deploy.is_under_way() { ", unfinished" } else { "" }
            );
            let (value, text) = seconds(pauses.longest);
            add(longest, value, text, "s", format!("longest pause of a partition: {name}"));
            let (value, text) = seconds(pauses.total);
            add(unread, value, text, "s", format!("without a consumer, added up: {name}"));
        }
    }

    fn add_pauses(&self, add: &mut AddReadout) {
        // A comparison shows the first four readouts with only one label each, so these labels have
        // no numbers.
        let pauses = self.pauses(0, self.now);
        let (value, text) = seconds(pauses.longest);
        add(
            "longest",
            value,
            text,
            "s",
            "longest pause so far, in which a partition had no consumer".into(),
        );
        let (value, text) = seconds(pauses.total);
        add(
            "unread",
            value,
            text,
            "s",
            "without a consumer, added up over all partitions (partition-seconds)".into(),
        );
        let rebalances = self.observer.rebalances_since(0);
        let (value, text) = whole(rebalances.into());
        add(
            "rebalances",
            value,
            text,
            "",
            if rebalances == 1 { "rebalance so far" } else { "rebalances so far" }.into(),
        );
    }

    fn add_lag(&self, add: &mut AddReadout) {
        let (value, text) = whole(self.system.lag());
        let (lag_warning, _) = self.traffic_warnings();
        let label = format!(
            "records of lag: the group can read them, and has not committed them{lag_warning}"
        );
        add("lag", value, text, "", label);
        let worst = self
            .cluster()
            .consumed_partitions()
            .filter_map(|id| Some((self.partition(id)?.lag(), id)))
            .max_by_key(|it| it.0);
        let (most_lag, id) = worst.unwrap_or_default();
        let (value, text) = whole(most_lag);
        let label = format!("records of that lag are in {}", self.naming().partition_name(id));
        add("lag-most", value, text, "", if most_lag > 0 { label } else { String::new() });
        if self.settings().second_group_start().is_some() {
            let progress = self.second_progress();
            let billing = progress.unwrap_or_default();
            let name = self.naming().group_name(SECOND_GROUP);
            for (key, records, label) in [
                (
                    "second-skipped",
                    billing.skipped,
                    format!("older records that {name}, the second group, has skipped"),
                ),
                ("second-read", billing.read, format!("records that {name} has read")),
                ("second-lag", billing.lag, format!("records of lag in {name}")),
            ] {
                let (value, text) = whole(records);
                add(key, progress.and(value), text, "", label);
            }
        }
    }

    fn add_peak_lag_and_deploy(&self, add: &mut AddReadout) {
        let peak = self.observer.stats.lag.iter().map(|(_, lag)| *lag).max().unwrap_or(0);
        let (value, text) = whole(peak.into());
        add(
            "lag-peak",
            value,
            text,
            if peak == 1 { "record" } else { "records" },
            "of lag at its peak".into(),
        );
        let took = self.deploy.ended.map(|ended| ended - self.deploy.began);
        let (value, text) = seconds(took.unwrap_or(0));
        add(
            "deploy-time",
            took.and(value),
            text,
            "s",
            took.map_or("", |_| "for the last deploy").into(),
        );
    }

    fn add_partitions_without_traffic(&self, add: &mut AddReadout) {
        let leaderless = self.leaderless(self.now);
        let (value, text) = seconds(leaderless);
        let label = if leaderless > 0 {
            "without a leader, added up over all partitions: nobody can write to a partition then, \
             or read it"
        } else {
            ""
        };
        add("leaderless", value, text, "s", label.into());
        let keyless = self.keyless().len();
        let (value, text) = whole(keyless as u64);
        let all = count(self.cluster().source_partition_count(), "partition");
        let keys = count(self.settings().keys, "key");
        let label = format!("of {all} cannot get records: with {keys}, no key goes there");
        add("keyless", value, text, "", if keyless > 0 { label } else { String::new() });
    }

    fn add_last_rebalance(&self, add: &mut AddReadout) {
        let last = self.observer.rebalances.iter().rev().find(|it| it.ended.is_some());
        let moved = last.map(|it| f64::from(it.moved));
        let least = last.map_or(0, |it| it.least);
        let text = last.map_or(String::new(), |it| it.moved.to_string());
        let had =
            last.map_or(String::new(), |it| format!("; {}", necessary_moves(it.moved, it.least)));
        let noun = if last.is_some_and(|it| it.moved == 1) { "partition" } else { "partitions" };
        add(
            "moved",
            moved,
            text,
            "",
            format!("{noun} got another consumer in the last rebalance{had}"),
        );
        add("least", last.map(|it| f64::from(it.least)), least.to_string(), "", String::new());
        let restart = self.restart_outcome();
        let label = restart.map_or(String::new(), |it| {
            format!("of the partitions changed owner across the restart: {}", it.cause())
        });
        let (value, text) = whole(restart.map_or(0, |it| it.swapped));
        add("swapped", restart.and(value), text, "", label);
        let took = last.and_then(|it| Some(it.ended?.saturating_sub(it.began)));
        let (value, text) = seconds(took.unwrap_or(0));
        let label = match last.map(|it| it.finished()) {
            Some(several @ 2..) => {
                format!("for the last {several} rebalances, which overlapped and count as one here")
            }
            _ => "for the last rebalance".into(),
        };
        add("took", took.and(value), text, "s", label);
        let (value, text) = seconds(last.map_or(0, |it| it.unread));
        add("unread-last", last.and(value), text, "s", String::new());
        let (value, text) = whole(u64::from(last.map_or(0, |it| it.stopped)));
        let label = last.filter(|it| it.stopped > 0).map_or(String::new(), |it| {
            let all = count(self.cluster().consumed_partitions().count(), "partition");
            format!(
                "of {all} had no consumer during the last rebalance; the longest pause was {}",
                length(it.longest)
            )
        });
        add("stopped", last.and(value), text, "", label);
    }

    fn add_consumers(&self, add: &mut AddReadout) {
        let s = &self.observer.stats;
        let (value, text) = whole(s.again);
        let twice = match self.settings().commit {
            Commit::Transaction => "results committed",
            _ => "records processed",
        };
        let label = format!("{twice} a second time, of {} in all", grouped(s.processed as i64));
        add("again", value, text, "", label);
        let shares = self.shares();
        let (value, text) = whole(self.idle_consumers().count() as u64);
        let label = self.idle_consumers().next().map_or(String::new(), |idle| {
            let [cause, _] = self.idle_cause(idle).wordings();
            format!("consumers with nothing to read: {cause}")
        });
        add("idle", value, text, "", label);
        let most = shares.iter().max().copied().unwrap_or(0);
        add("most", Some(most as f64), most.to_string(), "", String::new());
    }

    fn add_delays(&self, add: &mut AddReadout) {
        let delays = quantile::sorted_latest(&self.observer.stats.delays, WINDOW);
        let at_p = |p: f64| quantile::of_sorted(&delays, p);
        let ms = |v: Option<Micros>| {
            (v.map(|v| v as f64), v.map_or(String::new(), |v| grouped(v as i64)))
        };
        let (value, text) = ms(at_p(0.5));
        let (_, delay_warning) = self.traffic_warnings();
        let p99 = ms(at_p(0.99)).1;
        let label = format!(
            "from a record’s append until it is processed, median; 99th percentile: {p99} \
             ms{delay_warning}"
        );
        add("delay", value, text, "ms", label);
        let (value, text) = ms(at_p(0.99));
        add("delay-p99", value, text, "ms", String::new());
    }

    fn add_mishaps(&self, add: &mut AddReadout) {
        let s = &self.observer.stats;
        // With acks=0 there are no acknowledgements, so a record counts as lost if the producer
        // considers it written.
        let lost = match self.settings().acks {
            Acks::None => "records that producers consider written, and that no log has any more",
            Acks::All | Acks::Leader => "acknowledged records that no log has any more",
        };
        for (key, n, label) in [
            (
                "skipped",
                s.skipped,
                "records that the group has passed over, and will never process",
            ),
            ("lost", s.lost, lost),
            ("copies", s.copies, "duplicates that producers’ retries left in logs"),
            ("retries", s.retries, ""),
            (
                "set-aside",
                s.set_aside,
                "records that could not be processed: they were skipped, or are dead letters",
            ),
            (
                "refused",
                s.commits_refused,
                if s.commits_refused == 1 { "commit refused" } else { "commits refused" },
            ),
            (
                "poll-timeouts",
                self.observer.poll_timeouts.into(),
                "poll timeouts: a consumer exceeded max.poll.interval.ms",
            ),
            ("messages", s.group_messages, ""),
        ] {
            let (value, text) = whole(n);
            let label = if n > 0 { label.to_string() } else { String::new() };
            add(key, value, text, "", label);
        }
    }

    fn add_write_costs(&self, add: &mut AddReadout) {
        let (value, text) =
            whole(self.observer.stats.ack_wait / self.observer.stats.acked.max(1) / MS);
        add(
            "ack-wait",
            value,
            text,
            "ms",
            "that a producer waits for an acknowledgement, on average".into(),
        );
        let failed = self.observer.fates.iter().filter(|fate| fate.given_up).count();
        let (value, text) = whole(failed as u64);
        let label = if failed > 0 { "records that producers gave up with an error" } else { "" };
        add("given-up", value, text, "", label.into());
    }

    fn add_key_spread(&self, add: &mut AddReadout) {
        let sizes = || self.partitions().map(|partition| partition.log.len() as u64);
        let (value, text) = whole(sizes().filter(|size| *size > 0).count() as u64);
        add("used", value, text, "", String::new());
        // The share comes with its base, because the first few records say little about the run.
        let all = sizes().sum::<u64>();
        let most = sizes().max().unwrap_or(0);
        let share = most as f64 / all.max(1) as f64;
        let text = format!("{} of {}", whole_percent(share), grouped(all as i64));
        add("busiest", (all > 0).then_some(share * 100.0), text, "", String::new());
        let (value, text) = whole(self.rekeyed());
        add("rekeyed", value, text, "", String::new());
    }

    fn add_group_totals(&self, add: &mut AddReadout) {
        let s = &self.observer.stats;
        let epoch = self.system.coordinator.group.status().epoch;
        add("generation", Some(f64::from(epoch)), epoch.to_string(), "", String::new());
        let members = self.system.group_view().members.len() as u64;
        let (value, text) = whole(members);
        add("members", value, text, "", String::new());
        let held = self.latest_owner();
        add(
            "owner",
            held.map(f64::from),
            held.map_or(String::new(), |who| who.to_string()),
            "",
            String::new(),
        );
        let throughput =
            (self.now > 0).then(|| s.processed as f64 * SECOND as f64 / self.now as f64);
        add(
            "throughput",
            throughput,
            decimal::fixed(throughput.unwrap_or(0.0), 1),
            "/s",
            String::new(),
        );
        let waiting = self
            .cluster()
            .consumed_partitions()
            .map(|partition| self.waiting_in(partition))
            .fold(0, u64::saturating_add);
        let readers = self.shares().iter().filter(|share| **share > 0).count() as u64;
        for (key, n) in [
            ("waiting", waiting),
            ("readers", readers),
            ("produced", s.produced),
            ("acked", s.acked),
            ("processed", s.processed),
        ] {
            let (value, text) = whole(n);
            add(key, value, text, "", String::new());
        }
    }

    /// What the labels of the lag and of the delay add if the traffic makes these numbers look too
    /// good.
    fn traffic_warnings(&self) -> (&'static str, &'static str) {
        const STOPPED: &str = "; producers have stopped, so it no longer grows";
        match (self.producers_stopped(), self.overload()) {
            (None, None) => ("", ""),
            (None, Some(Overload { round_trip: Some(_), .. })) => {
                ("; the group cannot keep up, because each commit waits for a round trip", "")
            }
            (None, Some(_)) => ("; producers write more than the group can handle", ""),
            (Some(_), Some(_)) => (STOPPED, "; it would keep growing if producers had not stopped"),
            _ if self.has_paused_without_traffic() => {
                (STOPPED, "; too low, because pauses met no traffic")
            }
            _ => (STOPPED, ""),
        }
    }

    /// How many partitions each running consumer owns.
    pub fn shares(&self) -> Vec<usize> {
        self.consumers().iter().filter(|it| it.is_running()).map(|it| it.claims.len()).collect()
    }

    /// The number of keys that map to a different partition of the first topic than at the start of
    /// the run.
    fn rekeyed(&self) -> u64 {
        let now = self.cluster().topics.first().map_or(1, |topic| topic.partitions.len() as u32);
        let before = self.settings().partitions_per_topic().min(now);
        let moved = |key: &u32| {
            self.settings().partition_for(*key, before) != self.settings().partition_for(*key, now)
        };
        (1..=self.settings().keys).filter(moved).count() as u64
    }

    /// The number of the consumer that reads the first partition.
    fn latest_owner(&self) -> Option<u32> {
        match self.partition(self.cluster().partitions_by_topic().next()?)?.holder() {
            Holder::Reads(who) => Some(who.number()),
            _ => None,
        }
    }
}
