//! Checks consistency guarantees during the simulation, and keeps the first counterexample to each.
//!
//! The protocol calls `observe_invoked` and `observe_completed` for every operation. This module
//! has the checker's state and these entry points, and each submodule one family of checks.

mod deletes;
mod durability;
mod linearizability;
mod reads;

use super::{Freshness, Sealed};
use crate::invariant::Invariant;
use crate::model::entry::Entry;
use crate::model::version;
use crate::protocol::Protocol;
use crate::settings::Settings;
use crate::subjects;
use crate::types::*;
use crate::world::World;
use durability::AckedWrite;
use explainer::report::Violations;
use explainer::{Check, impossible};
use histories::session::{Call, Sessions};
use histories::zones;
use sim::Micros;
use std::rc::Rc;

#[derive(Clone, Debug, Hash)]
pub struct ConsistencyChecker {
    /// The consistency guarantees that were broken, each with the time and a counterexample.
    violations: Violations<Invariant>,
    /// For each key, the acknowledged write that was invoked last; 0 if there is none.
    newest: Vec<Value>,
    /// For each key, the newest acknowledged versions, in the order of their timestamps or clocks.
    newest_acked: Vec<Versions>,
    /// For each key, the acknowledged writes that no later acknowledged write has replaced.
    must_survive: Vec<Vec<AckedWrite>>,
    /// For each key, the newest tombstones that a replica has purged. They still count as stored.
    purged: Vec<Versions>,
    /// An incremental linearizability checker for each key.
    linearizability: Vec<zones::Watch>,
    /// Checks what each client sees over time, such as “read your writes”.
    pub sessions: Sessions<Entry>,
    /// The operations that together prove the first violation of linearizability. The read among
    /// them comes last.
    pub non_linearizable_ops: Vec<OpId>,
    /// How many acknowledged writes are no longer stored on any disk.
    pub lost: u64,
    /// How many acknowledged writes were replaced by a concurrent write.
    pub dropped: u64,
}

impl ConsistencyChecker {
    pub fn new(settings: &Settings) -> ConsistencyChecker {
        let keys = settings.keys;
        ConsistencyChecker {
            violations: Violations::default(),
            newest: vec![0; keys],
            newest_acked: vec![Versions::default(); keys],
            must_survive: vec![Vec::new(); keys],
            purged: vec![Versions::default(); keys],
            linearizability: vec![zones::Watch::default(); keys],
            sessions: Sessions::new(settings.staleness_bound.micros()),
            non_linearizable_ops: Vec::new(),
            lost: 0,
            dropped: 0,
        }
    }

    /// Of all acknowledged writes of a key, the one that was invoked last; 0 if there is none.
    pub fn newest(&self, key: KeyId) -> Value {
        self.newest.get(usize::from(key)).copied().unwrap_or(0)
    }

    pub fn newest_acked(&self, key: KeyId) -> Versions {
        self.newest_acked.get(usize::from(key)).cloned().unwrap_or_default()
    }

    /// The newest tombstones of a key that some replica has purged.
    pub fn purged(&self, key: KeyId) -> &[Entry] {
        self.purged.get(usize::from(key)).map_or(&[], |purged| purged)
    }

    pub fn is_broken(&self, check: Invariant) -> bool {
        self.violations.contains(check)
    }
}

impl Protocol {
    /// Notes that an operation begins, and returns the writes that it must not miss.
    pub(crate) fn observe_invoked(
        &mut self,
        at: Micros,
        key: KeyId,
        kind: OpKind,
        id: OpId,
    ) -> Sealed<Freshness> {
        let checker = &mut self.observer.checker;
        if kind == OpKind::Write
            && let Some(linearizability) = checker.linearizability.get_mut(usize::from(key))
        {
            linearizability.begin(id, at);
        }

        let freshness = Freshness {
            newest: checker.newest(key),
            newest_acked: checker.newest_acked(key),
            stale: false,
            missed: 0,
        };
        Sealed { inner: freshness }
    }

    /// Counts, checks and logs an operation whose client has its result.
    pub(crate) fn observe_completed(&mut self, at: Micros, id: OpId) {
        let Some(op) = self.op(id).cloned() else {
            return impossible!("an operation is kept when it ends");
        };
        self.observer.stats.count_completed(&op);

        let was_linearizable = !self.observer.checker.is_broken(Invariant::Linearizable);
        if op.outcome == Some(Outcome::Ok) {
            self.check_successful_op(at, op);
        }
        let breaks_linearizability =
            was_linearizable && self.observer.checker.is_broken(Invariant::Linearizable);

        // The event that is logged last becomes the caption. For a stale read, the caption should
        // name the version that the read missed.
        let is_stale = self.op(id).is_some_and(|op| op.freshness().stale);
        if breaks_linearizability && is_stale {
            self.log_not_linearizable(at, id);
        }
        self.log_completed(at, id);
        if breaks_linearizability && !is_stale {
            self.log_not_linearizable(at, id);
        }
    }

    fn check_successful_op(&mut self, at: Micros, mut op: Rc<Op>) {
        let call = Call {
            id: op.id,
            client: u32::from(op.client),
            key: u32::from(op.key),
            invoked: op.invoked,
            completed: at,
        };
        if op.kind == OpKind::Write {
            return self.observe_acked_write(at, &op, &call);
        }

        if self.setup.settings.deletes {
            self.check_read_of_deleted_value(at, &op);
            // This changes only the copy that the remaining checks see.
            Rc::make_mut(&mut op).versions = self.with_implied_tombstones(&op);
        }
        self.check_session_guarantees(at, &op, &call);
        self.check_staleness(&op);
        self.check_linearizability(at, &op);
        self.check_quorum_overlap(at, &op);
    }

    /// Records an acknowledged write as something that later reads must see, and disks must keep.
    fn observe_acked_write(&mut self, at: Micros, write: &Op, call: &Call) {
        let Some(version) = write.versions.first().copied() else {
            return impossible!("an acknowledged write has a version");
        };
        self.observer.checker.sessions.wrote(call, &version);
        self.check_repair_schedule(at, write);
        if let Some(record) = self.write_record_mut(write.value) {
            record.acked_by = write.counted;
        }

        let newest_so_far = self.write_record(self.observer.checker.newest(write.key));
        let was_invoked_last = newest_so_far.is_none_or(|newest| newest.invoked <= write.invoked);
        let checker = &mut self.observer.checker;
        let key_index = usize::from(write.key);
        if was_invoked_last && let Some(newest) = checker.newest.get_mut(key_index) {
            *newest = write.value;
        }
        if let Some(linearizability) = checker.linearizability.get_mut(key_index) {
            linearizability.acknowledge(write.id, at);
        }
        if let Some(newest_acked) = checker.newest_acked.get_mut(key_index) {
            version::merge(Rc::make_mut(newest_acked), version);
        }

        let acked_write = AckedWrite { version, invoked: write.invoked, acked: at };
        checker.expect_to_survive(write.key, acked_write);
        self.check_durability(at, write.key);
    }

    /// Whether the write of `value` was acknowledged before this time.
    fn was_acked_before(&self, value: Value, time: Micros) -> bool {
        let acked = self.write_record(value).and_then(|record| record.acked);
        acked.is_some_and(|acked| acked < time)
    }

    /// The value that a write operation wrote. The records are sorted by operation.
    fn value_written_by(&self, write: OpId) -> Value {
        let index = self.write_records.partition_point(|record| record.op < write);
        index as Value + 1
    }

    /// “Ben’s read” or “Ann’s write of $9”.
    pub(super) fn op_name(&self, id: OpId) -> String {
        // A write has its record even after the operation has been dropped.
        let value = self.value_written_by(id);
        if let Some(write) = self.write_record(value).filter(|record| record.op == id) {
            let client = self.naming.client(write.client);
            if write.is_delete {
                return format!("{client}’s delete");
            }
            return format!("{client}’s write of {}", self.naming.value(value));
        }

        match self.op(id) {
            Some(read) => format!("{}’s read", self.naming.client(read.client)),
            None => "a read".into(),
        }
    }

    /// The same with a Markdown link to the operation: “Ben’s read (operation 7)”.
    fn linked_op_name(&self, id: OpId) -> String {
        let name = self.op_name(id);
        let number = id + 1;
        let target = subjects::op(id).word();
        format!("{name} ([operation {number}]({target}))")
    }
}

impl World {
    /// The verdict on each guarantee that applies to this run.
    pub(crate) fn consistency_checks(&self) -> Vec<Check> {
        let has_deletes = self.setup.settings.deletes;
        let applicable =
            Invariant::ALL.iter().filter(|check| has_deletes || !check.needs_deletes());
        applicable.map(|check| self.checker().violations.check(*check)).collect()
    }
}
