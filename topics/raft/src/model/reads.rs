//! Reads from the leader: at once, or only after a majority has confirmed that it still leads.

use super::{Command, Outbox, Role, Server, ServerId};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ReadRule {
    /// The leader answers at once. It may have been replaced without knowing it.
    AtOnce,
    /// The leader first makes sure that a majority still follows it (“read index”).
    Majority,
    /// The read becomes an entry of the log, and is answered when that entry is committed.
    Log,
}

/// A read that a leader has received.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PendingRead {
    pub number: u32,
    /// The commit index that the leader must reach before it answers the read.
    index: u32,
    /// The heartbeat round that a majority must acknowledge before the read is answered; 0 if none
    /// is needed.
    round: u64,
}

impl Server {
    /// A client reads from this server. Returns `false` if the server does not believe that it
    /// leads.
    pub fn read(&mut self, number: u32, rule: ReadRule, out: &mut Outbox) -> bool {
        if self.role != Role::Leader {
            return false;
        }
        let mut read = PendingRead { number, index: 0, round: 0 };
        match rule {
            ReadRule::AtOnce => {}
            ReadRule::Majority => {
                // A new leader's commit index may be out of date until it has committed an entry of
                // its own term.
                let knows = self.term_at(self.commit) == self.term;
                read.index = if knows { self.commit } else { self.log.len() as u32 };
                self.round += 1;
                read.round = self.round;
                self.send_to_all(out);
            }
            ReadRule::Log => {
                self.write(Command::Empty, out);
                read.index = self.log.len() as u32;
            }
        }
        self.reads.push(read);
        true
    }

    pub(super) fn note_round(&mut self, from: ServerId, term: u32, round: u64) {
        if let Some(progress) =
            self.progress.get_mut(usize::from(from)).filter(|_| term == self.term)
        {
            progress.round = progress.round.max(round);
        }
    }

    /// Whether a majority has acknowledged the heartbeat round `round`, or a later one.
    fn is_confirmed(&self, round: u64) -> bool {
        self.is_majority(self.servers_where(|progress| progress.round >= round))
    }

    /// Whether this leader holds a lease to answer reads locally (Ongaro’s thesis, 6.4.1). `round`
    /// is the oldest heartbeat round recent enough that its receivers still ignore candidates.
    pub fn has_read_lease(&self, round: u64) -> bool {
        !self.is_handing_over
            && self.term_at(self.commit) == self.term
            && self.is_confirmed(round.max(1))
    }

    /// Removes the pending reads that are ready to be answered, and returns their ids.
    pub fn answer_reads(&mut self) -> Vec<u32> {
        let mut reads = std::mem::take(&mut self.reads);
        let mut answered = Vec::new();
        reads.retain(|read| {
            let is_ready = read.index <= self.commit && self.is_confirmed(read.round);
            if is_ready {
                answered.push(read.number);
            }
            !is_ready
        });
        self.reads = reads;
        answered
    }
}
