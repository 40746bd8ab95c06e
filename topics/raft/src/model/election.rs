//! Leader election.

use super::{Command, LastLogPosition, Message, Outbox, Progress, Role, Server, ServerId, Servers};

impl Server {
    /// The election timer has fired: the server has heard from no leader for too long.
    pub fn time_out(&mut self, out: &mut Outbox) {
        match self.role {
            Role::Leader => {}
            _ if !self.may_lead() => {}
            _ if self.options.pre_vote => {
                self.role = Role::PreCandidate;
                self.leader = 0;
                self.heard = false;
                self.ask_for_votes(true, false, out);
            }
            _ => self.campaign(false, out),
        }
    }

    /// Starts an election in a new term.
    pub(super) fn campaign(&mut self, handed_over: bool, out: &mut Outbox) {
        self.role = Role::Candidate;
        self.leader = 0;
        self.heard = false;
        self.term += 1;
        self.vote = self.id;
        self.is_successor = handed_over;
        self.ask_for_votes(false, handed_over, out);
    }

    fn ask_for_votes(&mut self, pre: bool, handed_over: bool, out: &mut Outbox) {
        self.votes = 1 << self.id;
        self.refusals = 0;
        if self.is_majority(self.votes) {
            return self.on_vote_won(pre, out);
        }
        let term = self.term + u32::from(pre);
        let last = self.last();
        out.extend(
            self.others().map(|to| (to, Message::RequestVote { term, last, pre, handed_over })),
        );
    }

    /// Starts a leadership transfer to `to`. Does nothing and returns `false` unless this server
    /// leads and `to` has its whole log.
    pub fn transfer_leadership(&mut self, to: ServerId, out: &mut Outbox) -> bool {
        let has_all = |progress: &Progress| progress.matched as usize == self.log.len();
        let can =
            self.role == Role::Leader && self.progress.get(usize::from(to)).is_some_and(has_all);
        if can {
            self.is_handing_over = true;
            out.push((to, Message::TakeOver { term: self.term }));
        }
        can
    }

    pub(super) fn answer_candidate(
        &mut self,
        from: ServerId,
        term: u32,
        last: LastLogPosition,
        pre: bool,
        out: &mut Outbox,
    ) {
        let is_undecided = self.vote == 0 && self.leader == 0;
        // Each server votes once in a term, and only for a log that is at least as complete as its
        // own.
        let is_free = self.vote == from || is_undecided || (pre && term > self.term);
        let granted = term >= self.term && is_free && last >= self.last();
        if granted && !pre {
            self.vote = from;
        }
        let term = if granted { term } else { self.term };
        let has_newer_log = !granted && last < self.last();
        out.push((from, Message::Vote { term, granted, pre, has_newer_log }));
    }

    pub(super) fn count_vote(
        &mut self,
        from: ServerId,
        term: u32,
        granted: bool,
        pre: bool,
        out: &mut Outbox,
    ) {
        let awaited = match self.role {
            Role::PreCandidate => pre && (!granted || term == self.term + 1),
            Role::Candidate => !pre && term == self.term,
            _ => false,
        };
        if !awaited {
            return;
        }
        let answers = if granted { &mut self.votes } else { &mut self.refusals };
        *answers |= 1 << from;
        if self.is_majority(self.votes) {
            self.on_vote_won(pre, out);
        }
    }

    fn on_vote_won(&mut self, pre: bool, out: &mut Outbox) {
        if pre {
            return self.campaign(false, out);
        }
        self.role = Role::Leader;
        self.leader = self.id;
        self.active = 1 << self.id;
        let next = self.log.len() as u32 + 1;
        self.progress = vec![Progress { next, ..Progress::default() }; Servers::BITS as usize];
        // A new leader appends a no-op, because entries of earlier terms commit only along with an
        // entry of the current term. With `counts_old_terms`, the no-op is unnecessary.
        match self.options.counts_old_terms {
            true => self.send_heartbeats(out),
            false => self.write(Command::Empty, out),
        }
    }
}
