//! The picture's one-sentence note for each lasting state of the cluster, such as an election or a
//! write that is not yet committed. Each function returns `None` unless the cluster is in its
//! state.

use super::{Cluster, Note};
use crate::clients::LeadershipProof;
use crate::lock::{self, WriteOutcome};
use crate::model::{Command, Entry, Role, Server, ServerSet};
use crate::picture::lock::LockPart;
use crate::picture::logs::copies;
use crate::recent::{election_deadline, is_fresh};
use crate::record::leader;
use crate::regions::waits_for_other_region;
use crate::subjects::{are_connected, command_text};
use cluster::{NodeId, letter};
use explainer::Simulation;
use explainer::words::milliseconds;

/// How many of the latest writes, or of the entries at the end of a log, are searched.
const SEARCH_DEPTH: usize = 16;

/// A write that is not committed, in the log of the server that took it.
pub(super) struct PendingWrite {
    pub server: NodeId,
    pub index: u32,
    pub entry: Entry,
}

impl Cluster<'_> {
    /// A client has just written to the storage that the lock protects.
    pub(super) fn storage_write(&self) -> Option<Note> {
        let lock = &self.world.record.lock;
        let (client, write) = lock.latest_write()?;
        if !is_fresh(write.at, self.world.now) {
            return None;
        }

        let number = client + 1;
        let token = write.token;
        let highest = lock.highest_token;
        let text = match write.outcome {
            WriteOutcome::Taken => {
                format!("The storage takes the write of client {number}, with token {token}.")
            }
            WriteOutcome::Refused => format!(
                "The storage has seen token {highest}, so it refuses client {number}’s write with \
                 token {token}."
            ),
            WriteOutcome::Overwrites => format!(
                "Client {number} has lost the lock, but its late write replaces the new holder’s \
                 data."
            ),
        };
        Some(Note::about_lock(LockPart::Storage, text))
    }

    /// A client holds the lock.
    pub(super) fn lock_holder(&self) -> Option<Note> {
        let world = self.world;
        let sessions = &world.record.lock.sessions;
        let holder = lock::holder(&world.record.committed)?;
        let number = holder.client + 1;

        let other_client = 1 - holder.client;
        if sessions[other_client].token.is_some() {
            let former = other_client + 1;
            let text = format!(
                "Client {former}’s lease has ended, and client {number} has the lock. Client \
                 {former} does not know."
            );
            return Some(Note::about_lock(LockPart::Lock, text));
        }

        let (leader_id, leader) = leader(world)?;
        if sessions[holder.client].paused_until > world.now {
            let text =
                format!("Client {number} is paused and does not renew its lease, which runs out.");
            return Some(Note::about_lock(LockPart::Client(holder.client), text));
        }

        let index = holder.token;
        let is_from_earlier_term = leader.term_at(index) < leader.current_term;
        let text = if is_from_earlier_term {
            let name = letter(leader_id);
            format!(
                "The new leader {name} has entry {index}, too, so client {number} still holds the \
                 lock."
            )
        } else {
            format!(
                "Entry {index} is the oldest open request in the log, so client {number} holds \
                 the lock."
            )
        };
        Some(Note::about_lock(LockPart::Lock, text))
    }

    /// The latest committed value is only on servers that are down.
    pub(super) fn unavailable_value(&self) -> Option<Note> {
        let world = self.world;
        let mut newest_first = world.record.committed.iter().enumerate().rev().take(SEARCH_DEPTH);
        let (position, entry) = newest_first.find(|(_, entry)| entry.value().is_some())?;
        let has_entry = |server: &Server| server.log.get(position) == Some(entry);
        if world.running().any(|(_, server)| has_entry(server)) {
            return None;
        }

        let (holder, _) = world.nodes().find(|(_, server)| has_entry(server))?;
        let value = command_text(entry.command);
        let text = format!("The value {value} is committed, but every server that has it is down.");
        Some(Note::about_entry(holder, position as u32 + 1, text))
    }

    /// A leader cannot answer a read yet.
    pub(super) fn waiting_read(&self) -> Option<Note> {
        let (id, leader) = self.world.running().find(|(_, server)| !server.reads.is_empty())?;
        let read = self.world.record.read(leader.reads.last()?.number)?;
        let name = letter(id);
        match read.proof {
            LeadershipProof::Round(round) if leader.is_round_confirmed(round) => {
                let text =
                    format!("The read waits until {name} has committed an entry of its own term.");
                Some(Note::about_server(id, text))
            }
            LeadershipProof::Round(round) => {
                let confirmed = self.out_of_all(self.count_members(leader.confirmers_of(round)));
                let needed = self.majority();
                let text = format!(
                    "Only {confirmed} servers have confirmed that {name} still leads. The read \
                     waits for {needed}."
                );
                Some(Note::about_server(id, text))
            }
            LeadershipProof::Entry { index, .. } => {
                let text = format!(
                    "The read is entry {index} of the log, and waits until that is committed."
                );
                Some(Note::about_entry(id, index, text))
            }
            LeadershipProof::None | LeadershipProof::Lease => None,
        }
    }

    fn running_members(&self) -> impl Iterator<Item = NodeId> {
        let members = self.world.running().filter(|(_, server)| self.members.contains(server.id));
        members.map(|(id, _)| id)
    }

    /// How many running members a server can exchange messages with, itself included.
    fn reachable_from(&self, id: NodeId) -> u32 {
        self.running_members().filter(|other| are_connected(self.world, id, *other)).count() as u32
    }

    /// A server asks for votes. If several do, the note is about the one with the highest term.
    pub(super) fn election(&self) -> Option<Note> {
        let campaigning = self.world.running().filter(|(_, server)| server.role.is_campaigning());
        let (id, candidate) = campaigning.max_by_key(|(_, server)| server.current_term)?;
        let name = letter(id);
        let term = candidate.current_term;
        let needed = self.majority();

        let text = if candidate.role == Role::PreCandidate {
            format!(
                "Server {name} only asks whether it could win. Until {needed} say yes, it stays \
                 in term {term}."
            )
        } else if self.reachable_from(id) < needed {
            self.hopeless_election(id, term)
        } else {
            self.open_election(id, candidate)
        };
        Some(Note::about_server(id, text))
    }

    /// The text for a candidate that reaches no majority.
    fn hopeless_election(&self, id: NodeId, term: u32) -> String {
        let name = letter(id);
        if self.members.size() == 2 {
            return format!(
                "Server {name} cannot tell a crash from a partition. It needs both votes, and has \
                 only its own."
            );
        }
        let needed = self.majority();
        let reached = match self.reachable_from(id) {
            1 => "no other server",
            several => &format!("only {} servers", self.out_of_all(several)),
        };
        format!(
            "Candidate {name} asks for votes in term {term}. It needs {needed}, but reaches \
             {reached}."
        )
    }

    /// The text for a candidate that reaches enough servers.
    fn open_election(&self, id: NodeId, candidate: &Server) -> String {
        let name = letter(id);
        if let Some(refusal) = self.world.record.recent.refusal
            && refusal.candidate == id
            && !candidate.refusals.is_empty()
        {
            let voter = letter(refusal.voter);
            return format!(
                "Server {voter} refuses to vote for {name}, whose log is older than its own."
            );
        }

        let term = candidate.current_term;
        let needed = self.majority();
        let votes = self.count_members(candidate.votes);
        let competitor = self.world.running().find(|(other_id, other)| {
            *other_id != id && other.role == Role::Candidate && other.current_term == term
        });
        if let Some((other_id, other)) = competitor {
            let other_name = letter(other_id);
            let other_votes = self.count_members(other.votes);
            return format!(
                "Two candidates split the votes: {other_name} has {other_votes}, {name} has \
                 {votes}. A leader needs {needed}."
            );
        }

        let votes = self.out_of_all(votes);
        format!(
            "Candidate {name} asks for votes in term {term}. It has {votes}, and needs {needed}."
        )
    }

    /// The latest write that is not committed, if its server still has it.
    pub(super) fn pending_write(&self) -> Option<PendingWrite> {
        let mut newest_first = self.world.record.writes.iter().enumerate().rev().take(SEARCH_DEPTH);
        let (position, write) = newest_first.find(|(_, write)| write.committed.is_none())?;
        let command = Command::Value(position as u32 + 1);

        let server = self.world.node(write.leader)?;
        (1..=server.last_index()).rev().take(SEARCH_DEPTH).find_map(|index| {
            let entry = server.entry_at(index).filter(|entry| entry.command == command)?;
            Some(PendingWrite { server: write.leader, index, entry })
        })
    }

    /// A value is in a log, but not committed.
    pub(super) fn uncommitted_value(&self) -> Option<Note> {
        let world = self.world;
        let PendingWrite { server: id, index, entry } = self.pending_write()?;
        let server = world.node(id)?;
        let copies = copies(world, self.members, index, entry);
        let needed = self.majority();

        let still_leads = world.is_up(id) && server.role == Role::Leader;
        // While the copies are on their way, the text stays the same, so that it can be read.
        let is_spreading = still_leads && (copies >= needed || self.reachable_from(id) >= needed);
        // A leader that has been replaced will not commit anything. Its value is worth a note only
        // while it is cut off and still tries.
        let is_replaced = leader(world).is_some_and(|(newest, _)| newest != id);
        if is_replaced && (!still_leads || is_spreading) {
            return None;
        }

        let name = letter(id);
        let value = command_text(entry.command);
        let stored = self.out_of_all(copies);
        let text = if is_spreading && waits_for_other_region(&world.settings, server) {
            format!(
                "Leader {name} has no majority in its own region, so {value} waits for another \
                 region."
            )
        } else if is_spreading {
            let majority = self.out_of_all(needed);
            format!(
                "Leader {name} sends {value} to the others. It commits it once {majority} servers \
                 have it."
            )
        } else if copies >= needed {
            format!(
                "The value {value} is on {stored} servers, but there is no leader to commit it."
            )
        } else {
            format!(
                "The value {value} is on only {stored} servers. It is not committed until \
                 {needed} have it."
            )
        };
        Some(Note::about_entry(id, index, text))
    }

    /// The leader of an earlier term does not know that it has been replaced.
    pub(super) fn two_leaders(&self) -> Option<Note> {
        let (new_id, new) = leader(self.world)?;
        let mut running = self.world.running();
        let (old_id, old) =
            running.find(|(id, server)| *id != new_id && server.role == Role::Leader)?;

        let new_name = letter(new_id);
        let old_name = letter(old_id);
        let text = format!(
            "Server {new_name} leads term {}. {old_name} has not heard of that, and still leads \
             term {}.",
            new.current_term, old.current_term
        );
        Some(Note::about_server(old_id, text))
    }

    /// Nobody leads. The note points at the member whose election timer will run out first.
    pub(super) fn no_leader(&self) -> Option<Note> {
        if leader(self.world).is_some() {
            return None;
        }
        let deadlines =
            self.running_members().filter_map(|id| Some((election_deadline(self.world, id)?, id)));
        let (_, first_to_time_out) = deadlines.min()?;
        let text =
            "No server leads. The first one whose election timer runs out will ask for votes.";
        Some(Note::about_server(first_to_time_out, text.into()))
    }

    /// There is a leader, and nothing more important is going on.
    pub(super) fn steady_leader(&self) -> Option<Note> {
        let world = self.world;
        let (id, _) = leader(world)?;
        let name = letter(id);
        let followers = || self.running_members().filter(|member| *member != id);

        let is_paused = world.paused_until(id).is_some();
        let misses_heartbeats =
            |follower: &NodeId| is_paused || world.network.is_cut(id, *follower);
        if let Some(follower) = followers().find(misses_heartbeats) {
            let follower_name = letter(follower);
            let text = format!(
                "Server {follower_name} gets no heartbeats from leader {name}, so nothing \
                 restarts its timer."
            );
            return Some(Note::about_server(follower, text));
        }

        // The user's latest action has had no consequences so far, so the note just names it.
        if let Some(action) = world.fresh_action()
            && world.events().last() == Some(action)
        {
            let subject = world.node_in(action).unwrap_or(id);
            return Some(Note::about_server(subject, action.head.clone()));
        }

        let text = if followers().next().is_some() {
            let interval = milliseconds(world.settings.heartbeat_interval.micros());
            format!(
                "Leader {name} sends a heartbeat every {interval}, which restarts each follower’s \
                 timer."
            )
        } else if self.majority() == 1 {
            format!("Server {name} is the only member, so it is a majority by itself.")
        } else {
            format!("Server {name} still leads, but no other member is running.")
        };
        Some(Note::about_server(id, text))
    }
}
