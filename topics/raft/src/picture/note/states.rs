//! Notes on a state that lasts. Each is `None` unless the cluster is in that state.

use super::{Cluster, Note, about, about_entry, about_lock};
use crate::clients::{Proof, confirmers};
use crate::lock::{Outcome, queue};
use crate::model::{Command, Entry, Role, Server, has};
use crate::picture::lock::LockPart;
use crate::picture::logs::{copies, entry_at};
use crate::record::leader;
use crate::regions::waits_for_other_region;
use crate::subjects::command_text;
use crate::trail::{DWELL, Refusal, election_deadline};
use cluster::{NodeId, letter};
use explainer::words::milliseconds;

/// How many of the latest writes, or of the entries at the end of a log, are searched.
const SEARCHED: usize = 16;

impl Cluster<'_> {
    pub(super) fn storage_write(&self) -> Option<Note> {
        let lock = &self.world.record.lock;
        let writes =
            lock.writes.iter().zip(1..).filter_map(|(write, number)| Some(((*write)?, number)));
        let (write, number) = writes.max_by_key(|(write, _)| write.at)?;
        let token = write.token;
        let highest = lock.highest_token;
        let words = match write.outcome {
            Outcome::Taken => {
                format!("The storage takes the write of client {number}, with token {token}.")
            }
            Outcome::Refused => format!(
                "The storage has seen token {highest}, so it refuses client {number}’s write with \
                 token {token}."
            ),
            Outcome::Overwrites => {
                format!(
                    "Client {number} has lost the lock, but its late write replaces the new \
                     holder’s data."
                )
            }
        };
        about_lock(LockPart::Storage, words).filter(|_| write.at + DWELL >= self.world.now)
    }

    pub(super) fn lock(&self) -> Option<Note> {
        let world = self.world;
        let lock = &self.world.record.lock;
        let holder = *queue(&world.record.committed).first().filter(|_| lock.is_alarm_set)?;
        let number = holder.client + 1;
        let other = 1 - holder.client;
        if lock.sessions[other].token.is_some() {
            let former = other + 1;
            let words = format!(
                "Client {former}’s lease has ended, and client {number} has the lock. Client \
                 {former} does not know."
            );
            return about_lock(LockPart::Lock, words);
        }
        let (id, leader) = leader(world)?;
        if lock.sessions[holder.client].stalled_until > world.now {
            let words =
                format!("Client {number} is paused and does not renew its lease, which runs out.");
            return about_lock(LockPart::Client(holder.client), words);
        }
        let index = holder.token;
        let words = match leader.term_at(index) < leader.term {
            true => format!(
                "The new leader {} has entry {index}, too, so client {number} still holds the \
                 lock.",
                letter(id)
            ),
            false => {
                format!(
                    "Entry {index} is the oldest open request in the log, so client {number} \
                     holds the lock."
                )
            }
        };
        about_lock(LockPart::Lock, words)
    }

    pub(super) fn stranded_value(&self) -> Option<Note> {
        let world = self.world;
        let mut recent = world.record.committed.iter().enumerate().rev().take(SEARCHED);
        let (place, entry) = recent.find(|(_, entry)| entry.value().is_some())?;
        let holders = || {
            world
                .nodes()
                .filter(|(_, server)| server.log.get(place) == Some(entry))
                .map(|(id, _)| id)
        };
        let id = holders().next().filter(|_| holders().all(|id| !world.is_up(id)))?;
        let words = format!(
            "The value {} is committed, but every server that has it is down.",
            command_text(entry.command)
        );
        about_entry(id, place as u32 + 1, words)
    }

    pub(super) fn waiting_read(&self) -> Option<Note> {
        let (id, server) = self.world.running().find(|(_, server)| !server.reads.is_empty())?;
        let read = self.world.record.reads.get(server.reads.last()?.number as usize - 1)?;
        match read.proof {
            Proof::Round(round) if server.is_majority(confirmers(server, round)) => about(
                id,
                format!(
                    "The read waits until {} has committed an entry of its own term.",
                    letter(id)
                ),
            ),
            Proof::Round(round) => {
                let so_far = self.share((confirmers(server, round) & self.members).count_ones());
                let words = format!(
                    "Only {so_far} servers have confirmed that {} still leads. The read waits for \
                     {}.",
                    letter(id),
                    self.majority()
                );
                about(id, words)
            }
            Proof::Entry { index, .. } => {
                let words = format!(
                    "The read is entry {index} of the log, and waits until that is committed."
                );
                about_entry(id, index, words)
            }
            Proof::None | Proof::Lease => None,
        }
    }

    /// How many members a server can exchange messages with, itself included.
    fn reach(&self, id: NodeId) -> u32 {
        let network = &self.world.network;
        let is_reached = |other: NodeId| {
            other == id || !(network.is_cut(id, other) || network.is_cut(other, id))
        };
        self.world
            .running()
            .filter(|(other, server)| has(self.members, server.id) && is_reached(*other))
            .count() as u32
    }

    pub(super) fn election(&self) -> Option<Note> {
        let world = self.world;
        let candidates = || {
            world
                .running()
                .filter(|(_, it)| matches!(it.role, Role::Candidate | Role::PreCandidate))
        };
        let (id, server) = candidates().max_by_key(|(_, server)| server.term)?;
        let name = letter(id);
        let term = server.term;
        let needed = self.majority();
        let votes = |server: &Server| (server.votes & self.members).count_ones();
        let rival = candidates()
            .find(|(other, it)| *other != id && it.term == term && it.role == Role::Candidate);
        let reach = self.share(self.reach(id));
        let has = self.share(votes(server));
        let words = match (server.role, rival, world.record.trail.refusal) {
            (Role::PreCandidate, ..) => format!(
                "Server {name} only asks whether it could win. Until {needed} say yes, it stays \
                 in term {term}."
            ),
            _ if self.reach(id) < needed && self.members.count_ones() == 2 => {
                format!(
                    "Server {name} cannot tell a crash from a partition. It needs both votes, and \
                     has only its own."
                )
            }
            _ if self.reach(id) == 1 && needed > 1 => {
                format!(
                    "Candidate {name} asks for votes in term {term}. It needs {needed}, but \
                     reaches no other server."
                )
            }
            _ if self.reach(id) < needed => format!(
                "Candidate {name} asks for votes in term {term}. It needs {needed}, but reaches \
                 only {reach} servers."
            ),
            (_, _, Some(Refusal { voter, candidate }))
                if candidate == id && server.refusals != 0 =>
            {
                format!(
                    "Server {} refuses to vote for {name}, whose log is older than its own.",
                    letter(voter)
                )
            }
            (_, Some((other, rival)), _) => {
                format!(
                    "Two candidates split the votes: {} has {}, {name} has {}. A leader needs \
                     {needed}.",
                    letter(other),
                    votes(rival),
                    votes(server)
                )
            }
            _ => format!(
                "Candidate {name} asks for votes in term {term}. It has {has}, and needs {needed}."
            ),
        };
        about(id, words)
    }

    /// The latest write that is not committed: the server that took it, and its index and entry in
    /// that server's log.
    pub(super) fn waiting_value(&self) -> Option<(NodeId, u32, Entry)> {
        let mut recent = self.world.record.writes.iter().enumerate().rev().take(SEARCHED);
        let (place, write) = recent.find(|(_, write)| write.committed.is_none())?;
        let server = self.world.node(write.leader)?;
        let mut indexes = (1..=server.log.len() as u32).rev().take(SEARCHED);
        indexes.find_map(|index| {
            let entry = entry_at(server, index)
                .filter(|entry| entry.command == Command::Value(place as u32 + 1))?;
            Some((write.leader, index, entry))
        })
    }

    pub(super) fn uncommitted_value(&self) -> Option<Note> {
        let (id, index, entry) = self.waiting_value()?;
        let still_leads = self.world.is_up(id) && self.world.node(id)?.role == Role::Leader;
        if !still_leads && leader(self.world).is_some() {
            return None;
        }
        let count = copies(self.world, self.members, index, entry);
        let what = command_text(entry.command);
        let stored = self.share(count);
        let needed = self.majority();
        // While the copies are on their way, the words stay the same, so that they can be read.
        let is_spreading = still_leads && (count >= needed || self.reach(id) >= needed);
        // A leader that has been replaced will not commit anything.
        if is_spreading && leader(self.world).is_some_and(|(newest, _)| newest != id) {
            return None;
        }
        let words = if is_spreading
            && waits_for_other_region(&self.world.settings, self.world.node(id)?)
        {
            format!(
                "Leader {} has no majority in its own region, so {what} waits for another region.",
                letter(id)
            )
        } else if is_spreading {
            format!(
                "Leader {} sends {what} to the others. It commits it once {} servers have it.",
                letter(id),
                self.share(needed)
            )
        } else if count >= needed {
            format!("The value {what} is on {stored} servers, but there is no leader to commit it.")
        } else {
            format!(
                "The value {what} is on only {stored} servers. It is not committed until {needed} \
                 have it."
            )
        };
        about_entry(id, index, words)
    }

    pub(super) fn two_leaders(&self) -> Option<Note> {
        let (id, newest) = leader(self.world)?;
        let (other, old) = self
            .world
            .running()
            .find(|(other, server)| *other != id && server.role == Role::Leader)?;
        let words = format!(
            "Server {} leads term {}. {} has not heard of that, and still leads term {}.",
            letter(id),
            newest.term,
            letter(other),
            old.term
        );
        about(other, words)
    }

    /// The member whose election timer will run out first.
    fn first_to_time_out(&self) -> Option<NodeId> {
        let members = self.world.running().filter(|(_, server)| has(self.members, server.id));
        members
            .filter_map(|(id, _)| Some((election_deadline(self.world, id)?, id)))
            .min()
            .map(|(_, id)| id)
    }

    pub(super) fn no_leader(&self) -> Option<Note> {
        let id = self.first_to_time_out().filter(|_| leader(self.world).is_none())?;
        about(
            id,
            "No server leads. The first one whose election timer runs out will ask for votes."
                .into(),
        )
    }

    pub(super) fn heartbeats(&self) -> Option<Note> {
        let world = self.world;
        let (id, _) = leader(world)?;
        let name = letter(id);
        let every = milliseconds(world.settings.heartbeat_interval.micros());
        let is_silent =
            |other: NodeId| world.network.is_cut(id, other) || world.paused_until(id).is_some();
        let followers = || {
            world.running().filter(|(other, server)| *other != id && has(self.members, server.id))
        };
        if let Some((other, _)) = followers().find(|(other, _)| is_silent(*other)) {
            let other_name = letter(other);
            let words = format!(
                "Server {other_name} gets no heartbeats from leader {name}, so nothing restarts \
                 its timer."
            );
            return about(other, words);
        }
        if let Some(event) =
            world.fresh_action().filter(|event| world.events().last() == Some(event))
        {
            return about(world.node_in(event).unwrap_or(id), event.head.clone());
        }
        let words = match followers().next() {
            Some(_) => format!(
                "Leader {name} sends a heartbeat every {every}, which restarts each follower’s \
                 timer."
            ),
            None if self.majority() == 1 => {
                format!("Server {name} is the only member, so it is a majority by itself.")
            }
            None => format!("Server {name} still leads, but no other member is running."),
        };
        about(id, words)
    }
}
