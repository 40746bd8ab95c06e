//! Sets of servers, such as the members of the cluster or the voters of a candidate. This is the
//! only file that knows how they are stored.

use super::ServerId;

/// A set of servers as a bit mask: server i is in the set if bit i is 1.
pub type Servers = u16;

/// Whether a set contains a server.
pub fn has(set: Servers, server: ServerId) -> bool {
    (set >> server) & 1 == 1
}

/// The set operations of [`Servers`]. They are in a trait because the public API defines that type
/// as a plain integer.
pub(crate) trait ServerSet: Copy {
    const EMPTY: Self;
    /// The ids in a set are below this number.
    const ID_LIMIT: ServerId;

    /// The set that has just this server.
    fn only(server: ServerId) -> Self;
    fn contains(self, server: ServerId) -> bool;
    fn insert(&mut self, server: ServerId);
    fn remove(&mut self, server: ServerId);
    fn size(self) -> u32;
    fn is_empty(self) -> bool;
    fn intersection(self, other: Self) -> Self;
    /// The servers that are in exactly one of the two sets.
    fn symmetric_difference(self, other: Self) -> Self;
    /// The servers in the set, in ascending order.
    fn iter(self) -> impl Iterator<Item = ServerId>;
}

impl ServerSet for Servers {
    const EMPTY: Servers = 0;
    const ID_LIMIT: ServerId = Servers::BITS as ServerId;

    fn only(server: ServerId) -> Servers {
        1 << server
    }

    fn contains(self, server: ServerId) -> bool {
        has(self, server)
    }

    fn insert(&mut self, server: ServerId) {
        *self |= Servers::only(server);
    }

    fn remove(&mut self, server: ServerId) {
        *self &= !Servers::only(server);
    }

    fn size(self) -> u32 {
        self.count_ones()
    }

    fn is_empty(self) -> bool {
        self == Servers::EMPTY
    }

    fn intersection(self, other: Servers) -> Servers {
        self & other
    }

    fn symmetric_difference(self, other: Servers) -> Servers {
        self ^ other
    }

    fn iter(self) -> impl Iterator<Item = ServerId> {
        (1..Servers::ID_LIMIT).filter(move |server| self.contains(*server))
    }
}
