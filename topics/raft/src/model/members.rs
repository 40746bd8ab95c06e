//! Adding and removing one server at a time (Ongaro’s thesis, 4.1 and 4.2).

use super::{Command, Outbox, Role, Server, Servers, has};

impl Server {
    /// The log index and member set of the latest configuration entry, which takes effect even
    /// before it is committed.
    fn configuration(&self) -> (u32, Servers) {
        let latest =
            self.log.iter().enumerate().rev().find_map(|(place, entry)| match entry.command {
                Command::Members(members) => Some((place as u32 + 1, members)),
                _ => None,
            });
        latest.unwrap_or((0, self.founders))
    }

    /// The voting members, according to this server's latest configuration.
    pub fn members(&self) -> Servers {
        self.configuration().1
    }

    /// Whether this server may be leader. A removed server may until its removal is committed,
    /// because it could be the only server with that log entry.
    pub fn may_lead(&self) -> bool {
        let (index, members) = self.configuration();
        has(members, self.id) || index > self.commit
    }

    /// Whether this server can start a membership change. It must be the leader, and have committed
    /// both the previous change and an entry of its term. Otherwise concurrent changes could
    /// produce disjoint majorities.
    pub fn can_change_members(&self) -> bool {
        self.role == Role::Leader
            && self.configuration().0 <= self.commit
            && self.term_at(self.commit) == self.term
    }

    /// Proposes a set of members that differs from the present one by a single server.
    pub fn change_members(&mut self, members: Servers, out: &mut Outbox) {
        if self.can_change_members() && (members ^ self.members()).count_ones() == 1 && members != 0
        {
            self.write(Command::Members(members), out);
        }
    }
}
