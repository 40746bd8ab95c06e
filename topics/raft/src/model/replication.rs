//! Log replication and the commit rule (sections 5.3 and 5.4.2 of the Raft paper), and snapshots
//! (section 7).
//!
//! The leader sends its new entries together with the position of the entry before them. A follower
//! that lacks that entry rejects them, and the leader retries from further back. Where the logs
//! conflict, the leader's entries replace the follower's.

use super::{
    Command, Entry, LastLogPosition, Message, NO_SERVER, Outbox, Role, Server, ServerId, ServerSet,
};

/// The position before the first entry, at which all logs match.
const START_OF_LOG: LastLogPosition = (0, 0);

/// What a follower has done with the leader's entries.
#[derive(Clone, Copy)]
enum AppendOutcome {
    /// Its log now matches the leader's up to this index.
    Accepted { match_index: u32 },
    /// The leader should retry with the entries after this index.
    Rejected { retry_after: u32 },
}

// The leader's side.
impl Server {
    /// Appends a client's command to the log. Returns the entry's index, or `None` if this server
    /// is not the leader.
    pub fn propose(&mut self, command: Command, out: &mut Outbox) -> Option<u32> {
        if self.role != Role::Leader {
            return None;
        }
        self.append_and_replicate(command, out);
        Some(self.last_index())
    }

    pub(super) fn append_and_replicate(&mut self, command: Command, out: &mut Outbox) {
        self.log.push(Entry { term: self.term, command });
        // In a cluster of one, the leader's own copy is already a majority.
        self.advance_commit_index();
        self.resend_unconfirmed(out);
    }

    /// Handles the heartbeat timer: sends every follower an AppendEntries, with any entries that it
    /// has not confirmed. Does nothing unless this server leads.
    pub fn send_heartbeats(&mut self, out: &mut Outbox) {
        self.resend_unconfirmed(out);
    }

    /// Sends each follower all entries that it has not confirmed, even if they were sent before.
    fn resend_unconfirmed(&mut self, out: &mut Outbox) {
        // Until a follower has confirmed something, the leader assumes that it has the entries of
        // earlier terms.
        let last_of_earlier_terms = self.log.partition_point(|entry| entry.term < self.term) as u32;
        for progress in &mut self.progress {
            let has_confirmed = progress.matched > 0;
            let assumed_match =
                if has_confirmed { progress.matched } else { last_of_earlier_terms };
            // Rewinding into the compacted log would resend a large snapshot with each heartbeat.
            if assumed_match >= self.compacted {
                progress.next = assumed_match + 1;
            }
        }
        self.replicate_to_all(out);
    }

    pub(super) fn replicate_to_all(&mut self, out: &mut Outbox) {
        if self.role == Role::Leader {
            for follower in self.others() {
                self.replicate_to(follower, out);
            }
        }
    }

    /// Sends a follower the entries from its `nextIndex` on, or the snapshot if the first of them
    /// is compacted. Moves `nextIndex` past what is sent, without waiting for the reply.
    fn replicate_to(&mut self, follower: ServerId, out: &mut Outbox) {
        let Server { term, commit, round, compacted, .. } = *self;
        let end_of_log = self.last_index() + 1;
        let Some(progress) = self.progress.get_mut(usize::from(follower)) else { return };
        let previous_index = progress.next.clamp(1, end_of_log) - 1;

        if previous_index < compacted {
            progress.next = compacted + 1;
            let applied = self.log.get(..compacted as usize).unwrap_or_default().to_vec();
            out.push((follower, Message::Snapshot { term, applied, round }));
        } else {
            progress.next = end_of_log;
            let previous = (self.term_at(previous_index), previous_index);
            let entries = self.log.get(previous_index as usize..).unwrap_or_default().to_vec();
            out.push((follower, Message::Append { term, previous, entries, commit, round }));
        }
    }

    /// Handles the reply to AppendEntries or InstallSnapshot. See [`Message::Appended`] for the
    /// arguments.
    pub(super) fn on_append_entries_reply(
        &mut self,
        follower: ServerId,
        term: u32,
        accepted: bool,
        matched: u32,
        round: u64,
        out: &mut Outbox,
    ) {
        if self.role != Role::Leader || term != self.term {
            return;
        }

        // Even a rejection shows that the follower still accepts this server as its leader.
        self.active.insert(follower);
        let Some(progress) = self.progress.get_mut(usize::from(follower)) else { return };
        progress.round = progress.round.max(round);

        if !accepted {
            // A hint below the known match index comes from an outdated request.
            if matched >= progress.matched {
                progress.next = matched + 1;
                self.replicate_to(follower, out);
            }
            return;
        }

        progress.matched = progress.matched.max(matched);
        let has_committed = self.advance_commit_index();
        if has_committed {
            // The followers learn the new commit index without waiting for the next heartbeat.
            self.replicate_to_all(out);
            // A leader that has just committed its own removal steps down.
            if !self.may_lead() {
                self.become_follower(self.term, NO_SERVER);
            }
        }
    }

    /// The commit rule: commits up to the last entry that a majority has stored, if that entry is
    /// from the current term. Returns whether the commit index has advanced.
    fn advance_commit_index(&mut self) -> bool {
        let is_on_majority = |index: &u32| {
            self.is_majority(self.self_and_followers_where(|progress| progress.matched >= *index))
        };
        let mut uncommitted = self.commit + 1..=self.last_index();
        let Some(index) = uncommitted.rfind(is_on_majority) else { return false };

        // Another leader could still overwrite an entry of an earlier term, even on a majority of
        // the servers (the paper's figure 8).
        if self.term_at(index) != self.term && !self.options.counts_old_terms {
            return false;
        }
        self.commit_up_to(index);
        true
    }
}

// The follower's side.
impl Server {
    /// Handles AppendEntries, and returns the reply.
    pub(super) fn on_append_entries(
        &mut self,
        leader: ServerId,
        term: u32,
        previous: LastLogPosition,
        entries: &[Entry],
        leader_commit: u32,
        round: u64,
    ) -> Message {
        let outcome = self.append_from_leader(leader, term, previous, entries, leader_commit);
        self.reply_to_leader(outcome, entries, round)
    }

    /// Handles InstallSnapshot, and returns the reply. A snapshot is treated as committed entries
    /// from the start of the log.
    pub(super) fn on_install_snapshot(
        &mut self,
        leader: ServerId,
        term: u32,
        applied: &[Entry],
        round: u64,
    ) -> Message {
        let last_included = applied.len() as u32;
        let outcome = self.append_from_leader(leader, term, START_OF_LOG, applied, last_included);
        if let AppendOutcome::Accepted { match_index } = outcome {
            self.compacted = self.compacted.max(match_index);
        }
        self.reply_to_leader(outcome, applied, round)
    }

    /// The receiver's rules for AppendEntries, numbered as in the paper's figure 2.
    fn append_from_leader(
        &mut self,
        leader: ServerId,
        term: u32,
        previous: LastLogPosition,
        entries: &[Entry],
        leader_commit: u32,
    ) -> AppendOutcome {
        // 1. Reject the leader of an earlier term. The reply's term makes it step down.
        if term < self.term {
            return AppendOutcome::Rejected { retry_after: 0 };
        }
        self.become_follower(term, leader);

        // 2. Reject the entries unless the log has the entry before them.
        let (previous_term, previous_index) = previous;
        if self.term_at(previous_index) != previous_term {
            return AppendOutcome::Rejected { retry_after: self.last_possible_match(previous) };
        }

        // 3. and 4. Append each entry that the log lacks. A conflicting entry cannot have been
        // committed, so it is dropped along with all later ones.
        for (index, entry) in (previous_index + 1..).zip(entries) {
            if self.term_at(index) != entry.term {
                self.log.truncate(index as usize - 1);
                self.log.push(*entry);
            }
        }

        // 5. Adopt the leader's commit index, but only up to the entries of this message. Beyond
        // them, the log may still differ from the leader's.
        let match_index = previous_index + entries.len() as u32;
        self.commit_up_to(leader_commit.min(match_index));
        AppendOutcome::Accepted { match_index }
    }

    /// The last index at which this log could match the leader's, given an entry of the leader that
    /// it lacks. This saves the leader from going back one entry at a time.
    fn last_possible_match(&self, (missing_term, missing_index): LastLogPosition) -> u32 {
        let mut index = self.last_index().min(missing_index.saturating_sub(1));
        // Before the missing entry, the leader's log has no term above `missing_term`.
        while index > self.commit && self.term_at(index) > missing_term {
            index -= 1;
        }
        index
    }

    fn reply_to_leader(&self, outcome: AppendOutcome, entries: &[Entry], round: u64) -> Message {
        let (accepted, matched) = match outcome {
            AppendOutcome::Accepted { match_index } => (true, match_index),
            AppendOutcome::Rejected { retry_after } => (false, retry_after),
        };
        let stored = entries.len() as u32;
        Message::Appended { term: self.term, accepted, matched, stored, round }
    }
}

// Both sides.
impl Server {
    /// Raises the commit index, and takes a snapshot if one is due.
    fn commit_up_to(&mut self, index: u32) {
        self.commit = self.commit.max(index);

        let takes_snapshots = self.options.snapshot_every > 0;
        let since_snapshot = self.commit.saturating_sub(self.compacted);
        if takes_snapshots && since_snapshot >= self.options.snapshot_every {
            self.compacted = self.commit;
        }
    }
}
