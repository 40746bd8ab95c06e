//! A registry as it is built on etcd: each instance has an entry, which lives as long as its lease.

#[derive(Clone, Copy, Hash)]
struct Lease {
    instance: usize,
    length: u64,
    ends: u64,
}

/// What a watcher is told.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Change {
    pub instance: usize,
    pub is_listed: bool,
}

/// All times are in the caller's unit. Call `expire` whenever time has passed.
#[derive(Clone, Default, Hash)]
pub struct Registry {
    leases: Vec<Lease>,
    changes: Vec<Change>,
}

impl Registry {
    pub fn register(&mut self, instance: usize, length: u64, now: u64) {
        self.leases.retain(|lease| lease.instance != instance);
        self.leases.push(Lease { instance, length, ends: now + length });
        self.changes.push(Change { instance, is_listed: true });
    }

    /// Returns `false` if the lease is gone, so that the instance has to register again.
    pub fn renew(&mut self, instance: usize, now: u64) -> bool {
        let Some(lease) = self.leases.iter_mut().find(|lease| lease.instance == instance) else {
            return false;
        };
        lease.ends = now + lease.length;
        true
    }

    pub fn revoke(&mut self, instance: usize) {
        if self.lease_end(instance).is_some() {
            self.leases.retain(|lease| lease.instance != instance);
            self.changes.push(Change { instance, is_listed: false });
        }
    }

    pub fn expire(&mut self, now: u64) {
        while let Some(lease) = self.leases.iter().find(|lease| lease.ends <= now) {
            self.revoke(lease.instance);
        }
    }

    pub fn lease_end(&self, instance: usize) -> Option<u64> {
        self.leases.iter().find(|lease| lease.instance == instance).map(|lease| lease.ends)
    }

    /// The changes since the last call.
    pub fn watch(&mut self) -> Vec<Change> {
        std::mem::take(&mut self.changes)
    }
}
