//! What a pause consists of. At each moment, it waits for one consumer: the silent owner, the one
//! that gives the partition up, the last to join a round of the classic protocol, or else the next
//! reader.

use crate::observer::history::{ConsumerHistory, PartitionHistory};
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
        .map(|words| words.trim_end().into())
    }

    /// Such as “1.9 s for the next heartbeat, 0.4 s for a batch to end”. Leaves out waits below a
    /// twentieth of the pause.
    pub fn listed(&self) -> String {
        let whole: Micros = self.0.iter().map(|(_, time)| time).sum();
        let notable = self.0.iter().filter(|(_, time)| 20 * time >= whole);
        notable
            .map(|(wait, time)| format!("{} for {}", length(*time), wait.name()))
            .collect::<Vec<_>>()
            .join(", ")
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

    /// The moments in a time at which the consumer entered a phase.
    fn entries(&self, phase: Phase, during: Range<Micros>) -> impl Iterator<Item = Micros> {
        let later =
            self.phases.from(self.phases.partition_point(|(from, _)| *from <= during.start));
        later
            .take_while(move |(from, _)| *from < during.end)
            .filter(move |it| it.1 == phase)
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
        let next_reader = self.consumer(holder_at(partition, pause.end).0.reader()?)?;
        // A new reader ends the pause with a request for the committed offsets.
        let assigned = pause.end.saturating_sub(2 * self.settings().latency()).max(pause.start);
        let mut waits = vec![(Wait::Coordinator, pause.end - assigned)];
        let mut at = pause.start;
        while at < assigned {
            let (wait, until) = self.wait_at(partition, next_reader, at..assigned);
            match waits.iter_mut().find(|(known, _)| *known == wait) {
                Some((_, time)) => *time += until - at,
                None => waits.push((wait, until - at)),
            }
            at = until;
        }
        waits.sort_by_key(|(_, time)| Reverse(*time));
        Some(Waits(waits))
    }

    /// What the rest of a pause waits for first, and until when.
    fn wait_at(
        &self,
        partition: &PartitionHistory,
        next_reader: &Consumer,
        rest: Range<Micros>,
    ) -> (Wait, Micros) {
        let at = rest.start;
        let (holder, hold_end) = holder_at(partition, at);
        let earliest =
            |ends: &[Option<Micros>]| ends.iter().flatten().copied().fold(rest.end, Micros::min);
        if let Some(owner) = last_owner(partition, at).and_then(|who| self.consumer(who)) {
            let (phase, phase_end) = self.history_of(owner).phase_at(at);
            // With KIP-848, the old owner confirms its revocation only after the batch that it
            // began right then.
            let mut polls = self
                .observer
                .late_polls
                .from(self.observer.late_polls.partition_point(|poll| poll.until <= at));
            if self.settings().uses_kip_848()
                && let Some(poll) = polls.find(|poll| poll.who == owner.id && poll.from == at)
            {
                return (Wait::Batch, earliest(&[Some(poll.until)]));
            }
            let wait = match phase {
                Phase::Revoking => Some(Wait::Revoke),
                _ if holder == Holder::Nobody => None,
                Phase::Down
                    if owner.instance.is_some()
                        && (phase_end.is_some() || self.system.start_time(owner.id).is_some()) =>
                {
                    let is_back_in_time =
                        phase_end.is_some_and(|back| hold_end.is_none_or(|end| back <= end));
                    Some(if is_back_in_time { Wait::Restart } else { Wait::Expiry })
                }
                Phase::Finding | Phase::Joining | Phase::Syncing if owner.instance.is_some() => {
                    Some(Wait::Coordinator)
                }
                _ => Some(Wait::Session),
            };
            if let Some(wait) = wait {
                return (wait, earliest(&[phase_end, hold_end]));
            }
        }
        let round = self.last_to_join(rest.clone());
        let awaited = round.map_or(next_reader, |(last, _)| last);
        let (phase, phase_end) = self.history_of(awaited).phase_at(at);
        let mut later_polls = self
            .observer
            .late_polls
            .from(self.observer.late_polls.partition_point(|poll| poll.until <= at));
        let late_poll = later_polls.find(|poll| poll.who == awaited.id);
        let is_late = late_poll.is_some_and(|poll| poll.from <= at);
        let wait = match phase {
            Phase::Revoking => Wait::Revoke,
            Phase::Down => Wait::Restart,
            Phase::Hung => Wait::Session,
            _ if is_late => Wait::Batch,
            Phase::Steady => Wait::Heartbeat,
            Phase::Finding | Phase::Joining | Phase::Syncing => Wait::Coordinator,
        };
        let poll_change = late_poll.map(|poll| if is_late { poll.until } else { poll.from });
        (wait, earliest(&[phase_end, hold_end, poll_change, round.map(|(_, end)| end)]))
    }

    /// Of the first round of joining that ends in a time: the member that joins last, and the
    /// round's end.
    fn last_to_join(&self, during: Range<Micros>) -> Option<(&Consumer, Micros)> {
        let end = self
            .consumers()
            .iter()
            .filter_map(|it| self.history_of(it).entries(Phase::Syncing, during.clone()).next())
            .min()?;
        let joined =
            |it: &Consumer| self.history_of(it).entries(Phase::Joining, during.start..end).last();
        let members = self
            .consumers()
            .iter()
            .filter(|it| self.history_of(it).phase_at(end).0 == Phase::Syncing);
        Some((members.max_by_key(|it| joined(it))?, end))
    }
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
