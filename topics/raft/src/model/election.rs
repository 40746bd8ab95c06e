//! Leader election (section 5.2 of the Raft paper, with the restriction of section 5.4.1).
//!
//! A server whose election timer fires starts a new term, votes for itself, and asks the others for
//! their votes. With the votes of a majority, it leads that term.
//!
//! Three extensions keep a healthy leader in office, or replace it without a gap:
//!
//! - *Pre-vote:* a server first asks whether it could win, and raises its term only then.
//! - *Check quorum:* a server with a live leader ignores candidates. In return, a leader that
//!   reaches no majority steps down.
//! - *Leadership transfer:* a leader asks an up-to-date follower to start an election at once.

use super::{
    Command, LastLogPosition, Message, NO_SERVER, Outbox, Progress, Role, Server, ServerId,
    ServerSet, Servers,
};

/// Why a server asks for votes.
#[derive(Clone, Copy, PartialEq)]
enum Campaign {
    /// To learn whether it could win an election. No term or vote changes.
    PreVote,
    /// It has heard from no leader for too long.
    Election,
    /// The leader has asked it to take over.
    Transfer,
}

// The candidate's side.
impl Server {
    /// Handles the election timer: the server has heard from no leader for too long.
    pub fn time_out(&mut self, out: &mut Outbox) {
        if self.role == Role::Leader || !self.may_lead() {
            return;
        }
        let campaign = if self.options.pre_vote { Campaign::PreVote } else { Campaign::Election };
        self.start_campaign(campaign, out);
    }

    /// Handles TimeoutNow, the leader's request to take over.
    pub(super) fn on_timeout_now(&mut self, term: u32, out: &mut Outbox) {
        if term == self.term && self.role != Role::Leader {
            self.start_campaign(Campaign::Transfer, out);
        }
    }

    fn start_campaign(&mut self, campaign: Campaign, out: &mut Outbox) {
        let pre = campaign == Campaign::PreVote;
        let handed_over = campaign == Campaign::Transfer;
        let term = self.term + 1;
        if pre {
            self.role = Role::PreCandidate;
        } else {
            self.role = Role::Candidate;
            self.term = term;
            self.vote = self.id;
            self.is_successor = handed_over;
        }
        self.leader = NO_SERVER;
        self.heard = false;
        self.votes = Servers::only(self.id);
        self.refusals = Servers::EMPTY;

        // In a cluster of one, the server's own vote is enough.
        if self.is_majority(self.votes) {
            self.win_campaign(out);
            return;
        }
        let last = self.last();
        for voter in self.others() {
            out.push((voter, Message::RequestVote { term, last, pre, handed_over }));
        }
    }

    pub(super) fn on_request_vote_reply(
        &mut self,
        voter: ServerId,
        term: u32,
        granted: bool,
        out: &mut Outbox,
    ) {
        if self.role == Role::Candidate && term == self.term {
            self.count_reply(voter, granted, out);
        }
    }

    pub(super) fn on_pre_vote_reply(
        &mut self,
        voter: ServerId,
        term: u32,
        granted: bool,
        out: &mut Outbox,
    ) {
        // A granted pre-vote names the term that was asked for. A refusal names the voter's term.
        let is_stale_grant = granted && term != self.term + 1;
        if self.role == Role::PreCandidate && !is_stale_grant {
            self.count_reply(voter, granted, out);
        }
    }

    fn count_reply(&mut self, voter: ServerId, granted: bool, out: &mut Outbox) {
        if granted {
            self.votes.insert(voter);
        } else {
            self.refusals.insert(voter);
        }
        if self.is_majority(self.votes) {
            self.win_campaign(out);
        }
    }

    fn win_campaign(&mut self, out: &mut Outbox) {
        if self.role == Role::PreCandidate {
            self.start_campaign(Campaign::Election, out);
        } else {
            self.become_leader(out);
        }
    }

    fn become_leader(&mut self, out: &mut Outbox) {
        self.role = Role::Leader;
        self.leader = self.id;
        self.active = Servers::only(self.id);
        // Every possible id gets a place, because members may be added during the term.
        let initial = Progress { next: self.last_index() + 1, ..Progress::default() };
        self.progress = vec![initial; Servers::ID_LIMIT.into()];

        if self.options.counts_old_terms {
            self.send_heartbeats(out);
        } else {
            // Entries of earlier terms commit only along with an entry of this term. A no-op makes
            // sure that there is one, even if no client writes.
            self.append_and_replicate(Command::Empty, out);
        }
    }
}

// The voter's side.
impl Server {
    /// Handles RequestVote, and returns the reply. If the candidate's term was newer, `receive` has
    /// already adopted it.
    pub(super) fn on_request_vote(
        &mut self,
        candidate: ServerId,
        term: u32,
        candidate_log: LastLogPosition,
    ) -> Message {
        let has_newer_log = self.last() > candidate_log;
        let granted = term == self.term && self.can_vote_for(candidate) && !has_newer_log;
        if granted {
            self.vote = candidate;
        }
        Message::Vote { term: self.term, granted, pre: false, has_newer_log }
    }

    /// Returns whether the server would vote for the candidate in `term`, and changes nothing.
    pub(super) fn on_pre_vote(
        &self,
        candidate: ServerId,
        term: u32,
        candidate_log: LastLogPosition,
    ) -> Message {
        let has_newer_log = self.last() > candidate_log;
        let has_vote_to_give =
            term > self.term || (term == self.term && self.can_vote_for(candidate));
        let granted = has_vote_to_give && !has_newer_log;
        let reply_term = if granted { term } else { self.term };
        Message::Vote { term: reply_term, granted, pre: true, has_newer_log }
    }

    /// A server votes for at most one candidate in a term, and for no new one once it has a leader.
    fn can_vote_for(&self, candidate: ServerId) -> bool {
        let is_undecided = self.vote == NO_SERVER && self.leader == NO_SERVER;
        is_undecided || self.vote == candidate
    }

    /// Whether the server ignores candidates, because it knows a leader that is alive.
    pub fn has_lease(&self) -> bool {
        let follows_live_leader = self.leader != NO_SERVER && self.heard;
        let knows_live_leader = self.role == Role::Leader || follows_live_leader;
        (self.options.check_quorum && knows_live_leader) || self.may_have_promised
    }
}

// How a leader gives up its office.
impl Server {
    /// Starts a leadership transfer to `successor`. Does nothing and returns `false` unless this
    /// server leads and `successor` has its whole log.
    pub fn transfer_leadership(&mut self, successor: ServerId, out: &mut Outbox) -> bool {
        let progress = self.progress.get(usize::from(successor));
        let has_whole_log = progress.is_some_and(|progress| progress.matched == self.last_index());
        if self.role != Role::Leader || !has_whole_log {
            return false;
        }
        self.is_handing_over = true;
        out.push((successor, Message::TakeOver { term: self.term }));
        true
    }

    /// Call this once per election timeout. With [`Options::check_quorum`], the leader steps down
    /// unless a majority has replied since the last call.
    ///
    /// [`Options::check_quorum`]: super::Options::check_quorum
    pub fn check_quorum(&mut self) {
        if self.role != Role::Leader {
            return;
        }
        if self.options.check_quorum && !self.is_majority(self.active) {
            self.become_follower(self.term, NO_SERVER);
        } else {
            self.active = Servers::only(self.id);
        }
    }
}
