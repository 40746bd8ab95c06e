//! Breaks a pause (a period in which nobody reads a partition) down into what it has waited for, so
//! that the picture can say which setting would shorten it.
//!
//! At each moment, a pause waits for one consumer: the silent owner, the one that gives the
//! partition up, the last to join a round of the classic protocol, or else the next reader. That
//! consumer's phase at the time says what kind of `Wait` it is.

use crate::observer::history::{ConsumerHistory, LatePoll, PartitionHistory};
use crate::settings::Settings;
use crate::system::consumer::Consumer;
use crate::types::{ConsumerId, Holder, Phase};
use crate::wording::length;
use crate::world::World;
use sim::Micros;
use std::cmp::Reverse;
use std::ops::Range;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wait {
    /// A member has not heard of the change yet.
    Heartbeat,
    /// A member has heard of it, but acts only at its next poll.
    Batch,
    Revoke,
    Restart,
    /// A static member restarts, but its session ends before it is back.
    Expiry,
    /// The group still counts on a member that does not read.
    Session,
    /// Messages are on their way, or a timer of the coordinator runs.
    Coordinator,
}

/// The waits that make up one pause, the longest first.
pub struct Waits(pub Vec<(Wait, Micros)>);

impl Wait {
    fn name(self) -> &'static str {
        match self {
            Wait::Heartbeat => "the next heartbeat",
            Wait::Batch => "a batch to end",
            Wait::Revoke => "onPartitionsRevoked",
            Wait::Restart => "the restart",
            Wait::Expiry => "the session to end",
            Wait::Session => "a silent member",
            Wait::Coordinator => "the coordinator",
        }
    }

    /// A sentence that says what shortens this wait. Empty if no single setting does.
    fn remedy(self, settings: &Settings) -> String {
        match self {
            Wait::Heartbeat if settings.uses_kip_848() => {
                "Lower the broker’s heartbeat interval.".into()
            }
            Wait::Heartbeat if settings.heartbeat_interval.0 <= 1 => {
                "This model has no shorter interval.".into()
            }
            Wait::Heartbeat => {
                format!("Lower heartbeat.interval (now {} s).", settings.heartbeat_interval.0)
            }
            Wait::Batch if settings.max_poll_records == 1 => "Process records faster.".into(),
            Wait::Batch => "Lower max.poll.records.".into(),
            Wait::Revoke => "Shorten that callback.".into(),
            Wait::Restart | Wait::Expiry => "Start faster.".into(),
            Wait::Session => "Lower session.timeout.".into(),
            Wait::Coordinator => String::new(),
        }
    }
}

impl Waits {
    /// The wait that takes most of the pause.
    pub fn main(&self) -> Wait {
        self.0.first().map_or(Wait::Coordinator, |(wait, _)| *wait)
    }

    /// What the pause waits for and what helps, in several wordings, the longest first.
    pub fn advice(&self, settings: &Settings) -> [String; 3] {
        let main = self.main().name();
        let remedy = self.main().remedy(settings);
        if self.main() == Wait::Expiry {
            let since = if settings.restart_time < settings.session_timeout {
                " from the last heartbeat"
            } else {
                ""
            };
            let cause = format!(
                "The restart outlasts session.timeout ({} s{since})",
                settings.session_timeout.0
            );
            return [
                format!("{cause}, so static membership is lost. {remedy}"),
                format!("{cause}: membership is lost. {remedy}"),
                format!("Restart outlasts session.timeout. {remedy}"),
            ];
        }

        let shortest =
            if remedy.is_empty() { format!("It waits for {main}.") } else { remedy.clone() };
        [
            format!("It waits {}. {remedy}", self.listed()),
            format!("It waits for {main}. {remedy}"),
            shortest,
        ]
        .map(|sentence| sentence.trim_end().into())
    }

    /// Such as “1.9 s for the next heartbeat, 0.4 s for a batch to end”. Leaves out waits below a
    /// twentieth of the pause.
    pub fn listed(&self) -> String {
        let whole: Micros = self.0.iter().map(|(_, time)| time).sum();
        let notable = self.0.iter().filter(|(_, time)| 20 * time >= whole);
        let parts: Vec<_> =
            notable.map(|(wait, time)| format!("{} for {}", length(*time), wait.name())).collect();
        parts.join(", ")
    }
}

impl ConsumerHistory {
    /// The consumer's phase at a moment, and the end of that phase if it is over.
    fn phase_at(&self, at: Micros) -> (Phase, Option<Micros>) {
        let next = self.phases.partition_point(|(from, _)| *from <= at);
        let phase =
            self.phases.get(next.saturating_sub(1)).map_or(Phase::Down, |(_, phase)| *phase);
        (phase, self.phases.get(next).map(|(from, _)| *from))
    }

    /// The moments within a period at which the consumer entered a phase.
    fn entries(&self, phase: Phase, during: Range<Micros>) -> impl Iterator<Item = Micros> {
        let later =
            self.phases.from(self.phases.partition_point(|(from, _)| *from <= during.start));
        later
            .take_while(move |(from, _)| *from < during.end)
            .filter(move |(_, entered)| *entered == phase)
            .map(|(from, _)| *from)
    }
}

impl World {
    /// The waits that make up the longest pause between two moments. `None` if there is no pause,
    /// or the longest is not over.
    pub fn longest_pause_waits(&self, from: Micros, to: Micros) -> Option<Waits> {
        let read =
            self.partitions().filter(|partition| self.cluster().is_read(partition.partition));
        let pauses = read.flat_map(|partition| {
            partition.history.each_pause(from, to).map(move |pause| (partition.history, pause))
        });
        let (partition, pause) = pauses.max_by_key(|(_, pause)| pause.end - pause.start)?;
        let (next_holder, _) = holder_at(partition, pause.end);
        let next_reader = self.consumer(next_holder.reader()?)?;

        // A new reader ends the pause with a request for the committed offsets.
        let assigned = pause.end.saturating_sub(2 * self.settings().latency()).max(pause.start);
        let mut waits = vec![(Wait::Coordinator, pause.end - assigned)];
        let mut at = pause.start;
        while at < assigned {
            let (wait, until) = self.wait_at(partition, next_reader, at..assigned);
            match waits.iter_mut().find(|(kind, _)| *kind == wait) {
                Some((_, time)) => *time += until - at,
                None => waits.push((wait, until - at)),
            }
            at = until;
        }
        waits.sort_by_key(|(_, time)| Reverse(*time));
        Some(Waits(waits))
    }

    /// What the `rest` of a pause waits for first, and until when.
    fn wait_at(
        &self,
        partition: &PartitionHistory,
        next_reader: &Consumer,
        rest: Range<Micros>,
    ) -> (Wait, Micros) {
        if let Some(wait) = self.wait_for_old_owner(partition, &rest) {
            return wait;
        }

        let at = rest.start;
        let round = self.last_to_join(rest.clone());
        let awaited = round.map_or(next_reader, |(last, _)| last);
        let (phase, phase_end) = self.history_of(awaited).phase_at(at);
        // A classic member that is joining also waits for the batches of the others.
        let is_in_round =
            !self.settings().uses_kip_848() && matches!(phase, Phase::Joining | Phase::Syncing);
        let late_polls =
            self.late_polls_after(at).filter(|poll| is_in_round || poll.who == awaited.id);
        let late_poll = late_polls.min_by_key(|poll| poll.from);
        let is_late = late_poll.is_some_and(|poll| poll.from <= at);
        let wait = match phase {
            Phase::Revoking => Wait::Revoke,
            Phase::Down => Wait::Restart,
            Phase::Hung => Wait::Session,
            Phase::Steady | Phase::Finding | Phase::Joining | Phase::Syncing if is_late => {
                Wait::Batch
            }
            Phase::Steady => Wait::Heartbeat,
            Phase::Finding | Phase::Joining | Phase::Syncing => Wait::Coordinator,
        };

        // The answer holds until any of the things that it rests on changes.
        let (_, hold_end) = holder_at(partition, at);
        let poll_change = late_poll.map(|poll| if is_late { poll.until } else { poll.from });
        let round_end = round.map(|(_, end)| end);
        (wait, earliest(rest.end, &[phase_end, hold_end, poll_change, round_end]))
    }

    /// Like `wait_at`, if the partition still waits for the consumer that owned it last.
    fn wait_for_old_owner(
        &self,
        partition: &PartitionHistory,
        rest: &Range<Micros>,
    ) -> Option<(Wait, Micros)> {
        let at = rest.start;
        let owner = self.consumer(last_owner(partition, at)?)?;

        // With KIP-848, the old owner confirms its revocation only after the batch that it began
        // right then.
        if self.settings().uses_kip_848()
            && let Some(poll) =
                self.late_polls_after(at).find(|poll| poll.who == owner.id && poll.from == at)
        {
            return Some((Wait::Batch, poll.until.min(rest.end)));
        }

        let (holder, hold_end) = holder_at(partition, at);
        let (phase, phase_end) = self.history_of(owner).phase_at(at);
        if holder == Holder::Nobody && phase != Phase::Revoking {
            return None;
        }
        let is_static = owner.instance.is_some();
        let starts_again = || phase_end.is_some() || self.system.start_time(owner.id).is_some();
        let wait = match phase {
            Phase::Revoking => Wait::Revoke,
            Phase::Down if is_static && starts_again() => {
                let is_back_in_time =
                    phase_end.is_some_and(|back| hold_end.is_none_or(|end| back <= end));
                if is_back_in_time { Wait::Restart } else { Wait::Expiry }
            }
            Phase::Finding | Phase::Joining | Phase::Syncing if is_static => Wait::Coordinator,
            _ => Wait::Session,
        };
        Some((wait, earliest(rest.end, &[phase_end, hold_end])))
    }

    /// The late polls that come after a moment, in their order.
    fn late_polls_after(&self, at: Micros) -> impl Iterator<Item = &LatePoll> {
        let polls = &self.observer.late_polls;
        polls.from(polls.partition_point(|poll| poll.until <= at))
    }

    /// Finds the first round of joining that ends within a period. Returns the member that joins
    /// last, and the round's end, which is when the members begin to sync.
    fn last_to_join(&self, during: Range<Micros>) -> Option<(&Consumer, Micros)> {
        let first_sync =
            |who: &Consumer| self.history_of(who).entries(Phase::Syncing, during.clone()).next();
        let end = self.consumers().iter().filter_map(|who| first_sync(who)).min()?;

        let members = self.consumers().iter().filter(|who| {
            let (phase, _) = self.history_of(who).phase_at(end);
            phase == Phase::Syncing
        });
        let last_join =
            |who: &Consumer| self.history_of(who).entries(Phase::Joining, during.start..end).last();
        Some((members.max_by_key(|who| last_join(who))?, end))
    }
}

/// The earliest of the times that are known, but no later than `limit`.
fn earliest(limit: Micros, times: &[Option<Micros>]) -> Micros {
    times.iter().flatten().copied().fold(limit, Micros::min)
}

/// A partition's holder at a moment, and the end of that hold if it is over.
fn holder_at(partition: &PartitionHistory, at: Micros) -> (Holder, Option<Micros>) {
    let next = partition.holds.partition_point(|hold| hold.from <= at);
    let holder =
        partition.holds.get(next.saturating_sub(1)).map_or(Holder::Nobody, |hold| hold.holder);
    (holder, partition.holds.get(next).map(|hold| hold.from))
}

fn last_owner(partition: &PartitionHistory, at: Micros) -> Option<ConsumerId> {
    partition.holds.iter().rev().filter(|hold| hold.from <= at).find_map(|hold| hold.holder.owner())
}
