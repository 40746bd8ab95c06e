//! Notes on what has just happened.

use super::{Cluster, Note, about, about_entry, about_tail};
use crate::clients::{Proof, answer_name, value_name};
use crate::model::Role;
use crate::picture::logs::{copies, entry_at, repeated_effect};
use crate::record::leader;
use crate::regions::waits_for_other_region;
use crate::server::node_of;
use crate::settings::Duplicates;
use crate::subjects::command_text;
use crate::trail::{Moment, Refusal, Replaced};
use cluster::{NodeId, letter};
use explainer::words::milliseconds;
use sim::Micros;

impl Cluster<'_> {
    pub(super) fn moment(&self, moment: Moment, age: Micros) -> Option<Note> {
        let world = self.world;
        match moment {
            Moment::Elected { leader, refusal } => self.elected(leader, refusal, age),
            Moment::SteppedDown { server, has_newer_term } => {
                let name = letter(server);
                let term = world.node(server)?.term;
                let then = if leader(world).is_none() { " Now no server leads." } else { "" };
                let words = match has_newer_term {
                    true => format!(
                        "Server {name} has heard of the newer term {term}, so it steps down.{then}"
                    ),
                    false => format!("Server {name} has stepped down.{then}"),
                };
                about(server, words)
            }
            Moment::Rejoined(id) => {
                let name = letter(id);
                let term = world.node(id)?.term;
                let words = format!(
                    "Server {name} never raised its term. It is still in term {term}, and follows \
                     the leader again."
                );
                about(id, words)
            }
            Moment::Committed { leader, index } => self.committed(leader, index),
            Moment::CaughtUp { server, first } => {
                let words = format!(
                    "Server {} was behind. The leader has sent it everything from entry {first} \
                     on.",
                    letter(server)
                );
                about_tail(server, first, words)
            }
            Moment::InstalledSnapshot(id) => {
                let words = format!(
                    "Server {} lacked entries that the leader has dropped, so it got the snapshot.",
                    letter(id)
                );
                about(id, words)
            }
            Moment::Replaced(replaced) => self.replaced(replaced),
            Moment::Answered(number) => self.answered(number),
            Moment::FoundNoLeader => {
                let note = self.election().or_else(|| self.no_leader())?;
                Some(Note {
                    words: "No server leads, so nobody takes the client’s request.".into(),
                    ..note
                })
            }
        }
    }

    fn elected(&self, id: NodeId, refusal: Option<Refusal>, age: Micros) -> Option<Note> {
        let server = self.world.node(id).filter(|server| server.role == Role::Leader)?;
        let record = &self.world.record;
        let mut committed = (1..).zip(&record.committed).filter(|_| record.lost_commits > 0);
        if let Some((index, entry)) =
            committed.find(|(index, entry)| server.term_at(*index) != entry.term)
        {
            let what =
                entry.value().map_or(format!("the old entry {index}"), |value| format!("v{value}"));
            return about(
                id,
                format!("The new leader {} lacks {what}, which was committed.", letter(id)),
            );
        }
        if let Some(note) = self.two_leaders() {
            return Some(note);
        }
        let name = letter(id);
        let term = server.term;
        if let Some(Refusal { candidate, .. }) = refusal {
            let loser = letter(candidate);
            let words = format!(
                "{name} has won term {term}. Server {loser} was refused votes, because its log \
                 was too old."
            );
            return about(id, words);
        }
        let votes = self.share((server.votes & self.members).count_ones());
        let words = format!(
            "Server {name} has {votes} votes. That is a majority, so it leads term {term}."
        );
        about(id, words).filter(|_| age < self.world.settings.heartbeat_interval.micros())
    }

    fn committed(&self, id: NodeId, index: u32) -> Option<Note> {
        let world = self.world;
        let server = world.node(id)?;
        let entry = entry_at(server, index)?;
        let name = letter(id);
        let what = command_text(entry.command);
        let Some(value) = entry.value() else {
            let majority = self.share(self.majority());
            let listed: Vec<_> = cluster::members(self.members >> 1).collect();
            let names = if listed.len() > 4 {
                format!("{} servers", listed.len())
            } else {
                cluster::names(&listed, world.count())
            };
            let words =
                format!("Entry {index} lists the members: {names}. Now a majority is {majority}.");
            return about_entry(id, index, words);
        };
        let write = world.record.writes.get(value as usize - 1)?;
        let count = copies(world, self.members, index, entry);
        let stored = self.share(count);
        let words = match (repeated_effect(world, index, entry), self.waiting_value()) {
            (Some(Duplicates::Applied), _) => {
                format!("The value {what} is in the log twice, and the servers apply it twice.")
            }
            (Some(Duplicates::Ignored), _) => {
                format!(
                    "The value {what} is in the log twice. The servers know its number, and apply \
                     it once."
                )
            }
            _ if write.leader != id => {
                format!(
                    "Leader {name} has committed {what}. The client does not know: it waits for \
                     {} to answer.",
                    letter(write.leader)
                )
            }
            _ if write.times_sent > 1 => {
                format!(
                    "The client has sent {what} again. This time it reached {stored} servers, and \
                     is committed."
                )
            }
            _ if entry.term < server.term => format!(
                "The value {what} from term {} is on {stored} servers now, and {name} has \
                 committed it.",
                entry.term
            ),
            (_, Some((holder, other_index, other))) if holder != id => {
                let few = copies(world, self.members, other_index, other);
                format!(
                    "The value {what} is on {stored} servers, and committed. {}’s {} is on only \
                     {few}, and is not.",
                    letter(holder),
                    command_text(other.command)
                )
            }
            _ if self.majority() == 1 => {
                format!("Server {name} is a majority by itself, so it commits {what} at once.")
            }
            _ if waits_for_other_region(&world.settings, server) => {
                let took = milliseconds(write.committed? - write.sent);
                format!(
                    "Leader {name} needed an answer from another region, so it committed {what} \
                     after {took}."
                )
            }
            _ if count > self.majority() => {
                format!(
                    "Leader {name} committed {what} as soon as {} servers had it. By now, {count} \
                     have it.",
                    self.share(self.majority())
                )
            }
            _ => format!(
                "The value {what} is on {stored} servers. That is a majority, so {name} has \
                 committed it."
            ),
        };
        about_entry(id, index, words)
    }

    fn replaced(
        &self,
        Replaced { server, index, entry, was_committed, .. }: Replaced,
    ) -> Option<Note> {
        let what = if entry.value().is_some() {
            format!("value {}", command_text(entry.command))
        } else {
            format!("old entry {index}")
        };
        let by = letter(node_of(self.world.node(server)?.leader));
        let words = match was_committed {
            true => format!("The {what} was committed, and yet leader {by} has overwritten it."),
            false => {
                format!("The {what} was never committed, so the entries of leader {by} replace it.")
            }
        };
        about_tail(server, index, words)
    }

    fn answered(&self, number: u32) -> Option<Note> {
        let read = self.world.record.reads.get(number as usize - 1)?;
        let id = read.server;
        let name = letter(read.server);
        let got = answer_name(read.value);
        let latest = value_name(
            read.latest.and_then(|place| self.world.record.committed.get(place)?.value()),
        );
        let words = match read.proof {
            Proof::Lease if read.is_old => {
                format!(
                    "By its own clock, {name} still has a lease. It answers {got}, although \
                     {latest} is committed."
                )
            }
            _ if read.is_old => {
                format!(
                    "Server {name} believes that it still leads. It answers {got}, although \
                     {latest} is committed."
                )
            }
            Proof::None => {
                format!("Leader {name} answers {got} from its own log, without asking the others.")
            }
            Proof::Lease => {
                format!(
                    "Leader {name} still has its lease, so it answers {got} without asking the \
                     others."
                )
            }
            Proof::Round(_) => {
                format!("A majority has confirmed that {name} still leads, so it answers {got}.")
            }
            Proof::Entry { index, .. } => {
                let words = format!(
                    "The read is entry {index} of the log. Once that is committed, {name} answers \
                     {got}."
                );
                return about_entry(id, index, words);
            }
        };
        about(id, words)
    }
}
