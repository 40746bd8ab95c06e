//! The set of servers that a walk over a ring or a table has met.

/// Most walks look for a few replicas, and a short list for them needs no allocation.
const LISTED: usize = 8;

/// A set of server indices.
#[derive(Default)]
pub(super) struct ServerSet {
    len: usize,
    /// The first members.
    listed: [u32; LISTED],
    /// Whether a server is one of the further members, by its index.
    flags: Vec<bool>,
}

impl ServerSet {
    pub fn len(&self) -> usize {
        self.len
    }

    /// Adds a server, and returns whether it is new.
    #[inline]
    pub fn insert(&mut self, server: u32) -> bool {
        let index = server as usize;
        let is_listed = self.listed[..self.len.min(LISTED)].contains(&server);
        if is_listed || self.flags.get(index) == Some(&true) {
            return false;
        }

        if let Some(free) = self.listed.get_mut(self.len) {
            *free = server;
        } else {
            self.flags.resize(self.flags.len().max(index + 1), false);
            self.flags[index] = true;
        }
        self.len += 1;
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_server_is_new_only_once() {
        let mut set = ServerSet::default();
        let servers = (0..3 * LISTED as u32).rev();
        assert!(servers.clone().all(|server| set.insert(server)));
        assert!(servers.clone().all(|server| !set.insert(server)));
        assert_eq!(set.len(), servers.len());
    }
}
