//! Log replication, and the rule that says when an entry is committed.

use super::{
    Command, Entry, LastLogPosition, Message, Outbox, Progress, Role, Server, ServerId, Servers,
};

impl Server {
    /// Appends a client's command to the log. Returns the entry's index, or `None` if this server
    /// is not the leader.
    pub fn propose(&mut self, command: Command, out: &mut Outbox) -> Option<u32> {
        if self.role != Role::Leader {
            return None;
        }
        self.write(command, out);
        Some(self.log.len() as u32)
    }

    pub(super) fn write(&mut self, command: Command, out: &mut Outbox) {
        self.log.push(Entry { term: self.term, command });
        self.commit_by_majority();
        self.send_unconfirmed(out);
    }

    /// Handles the heartbeat timer: sends a heartbeat to every follower, and resends unacknowledged
    /// entries.
    pub fn send_heartbeats(&mut self, out: &mut Outbox) {
        self.send_unconfirmed(out);
    }

    /// Sends each follower all entries that it has not confirmed, even if they were sent before.
    fn send_unconfirmed(&mut self, out: &mut Outbox) {
        // Until a follower has confirmed something, the leader assumes that it has the entries of
        // earlier terms.
        let inherited = self.log.partition_point(|entry| entry.term < self.term) as u32;
        for progress in &mut self.progress {
            let known = if progress.matched == 0 { inherited } else { progress.matched };
            // Never rewinds `next` into the compacted log, which would resend a large snapshot with
            // each heartbeat.
            if known >= self.compacted {
                progress.next = known + 1;
            }
        }
        self.send_to_all(out);
    }

    pub(super) fn send_to_all(&mut self, out: &mut Outbox) {
        if self.role == Role::Leader {
            for to in self.others() {
                self.send_entries(to, out);
            }
        }
    }

    /// Sends all entries that the receiver may lack.
    fn send_entries(&mut self, to: ServerId, out: &mut Outbox) {
        let end = self.log.len() as u32 + 1;
        let Some(progress) = self.progress.get_mut(usize::from(to)) else { return };
        let before = progress.next.clamp(1, end) - 1;
        if before < self.compacted {
            progress.next = self.compacted + 1;
            let applied = self.log.get(..self.compacted as usize).unwrap_or_default().to_vec();
            return out
                .push((to, Message::Snapshot { term: self.term, applied, round: self.round }));
        }
        progress.next = end;
        let entries = self.log.get(before as usize..).unwrap_or_default().to_vec();
        let previous = (self.term_at(before), before);
        let Server { term, commit, round, .. } = *self;
        out.push((to, Message::Append { term, previous, entries, commit, round }));
    }

    /// Appends the leader's entries to this follower's log. Returns `(true, match index)`, or
    /// `(false, index)` with a hint where the leader should retry.
    pub(super) fn append(
        &mut self,
        from: ServerId,
        term: u32,
        (previous_term, previous): LastLogPosition,
        entries: &[Entry],
        commit: u32,
    ) -> (bool, u32) {
        if term < self.term {
            return (false, 0);
        }
        self.follow(term, from);
        if self.term_at(previous) != previous_term {
            // Finds the last index at which the two logs could still match. The leader retries with
            // the entries after it.
            let mut guess = (self.log.len() as u32).min(previous.saturating_sub(1));
            while guess > self.commit && self.term_at(guess) > previous_term {
                guess -= 1;
            }
            return (false, guess);
        }
        for (index, entry) in (previous + 1..).zip(entries) {
            if self.term_at(index) != entry.term {
                // A conflicting entry cannot have been committed, so it is dropped along with all
                // later entries.
                self.log.truncate(index as usize - 1);
                self.log.push(*entry);
            }
        }
        let matched = previous + entries.len() as u32;
        // Beyond the entries of this message, the log may still differ from the leader's.
        self.commit_up_to(commit.min(matched));
        (true, matched)
    }

    pub(super) fn note_progress(
        &mut self,
        from: ServerId,
        term: u32,
        accepted: bool,
        matched: u32,
        out: &mut Outbox,
    ) {
        if self.role != Role::Leader || term != self.term {
            return;
        }
        self.active |= 1 << from;
        let Some(progress) = self.progress.get_mut(usize::from(from)) else { return };
        if !accepted {
            // Ignores a stale rejection, whose hint is below the known match index.
            if matched >= progress.matched {
                progress.next = matched + 1;
                self.send_entries(from, out);
            }
            return;
        }
        progress.matched = progress.matched.max(matched);
        if self.commit_by_majority() {
            // Sends the new commit index to the followers without waiting for the next heartbeat.
            self.send_to_all(out);
            if !self.may_lead() {
                self.follow(self.term, 0);
            }
        }
    }

    fn commit_up_to(&mut self, index: u32) {
        self.commit = self.commit.max(index);
        let since_snapshot = self.commit.saturating_sub(self.compacted);
        if self.options.snapshot_every > 0 && since_snapshot >= self.options.snapshot_every {
            self.compacted = self.commit;
        }
    }

    /// The set of servers whose `Progress` satisfies `test`, plus this leader.
    pub(super) fn servers_where(&self, test: impl Fn(&Progress) -> bool) -> Servers {
        let passed = self.progress.iter().enumerate().filter(|(_, progress)| test(progress));
        passed.fold(1 << self.id, |set, (id, _)| set | 1 << id)
    }

    /// Commits up to the last entry that a majority has stored, and returns whether the commit
    /// index advanced. The entry must be from the current term, because another leader could still
    /// overwrite an older one.
    fn commit_by_majority(&mut self) -> bool {
        let having = |index| self.servers_where(|progress| progress.matched >= index);
        let mut indexes = self.commit + 1..=self.log.len() as u32;
        let most = indexes.rfind(|index| self.is_majority(having(*index))).unwrap_or(0);
        let counts = self.options.counts_old_terms || self.term_at(most) == self.term;
        let commits = most > self.commit && counts;
        if commits {
            self.commit_up_to(most);
        }
        commits
    }

    /// Called once per election timeout. The leader steps down unless a majority has replied since
    /// the last call.
    pub fn check_quorum(&mut self) {
        if self.options.check_quorum && self.role == Role::Leader && !self.is_majority(self.active)
        {
            self.follow(self.term, 0);
        }
        if self.role == Role::Leader {
            self.active = 1 << self.id;
        }
    }
}
