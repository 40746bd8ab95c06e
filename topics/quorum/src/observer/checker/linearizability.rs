//! Checks that each key is *linearizable*: that it behaves as if there were a single copy of it.
//! `histories::zones` has the algorithm. This module feeds it reads, and words its counterexample.

use crate::invariant::Invariant;
use crate::model::entry::Entry;
use crate::naming::visible_versions;
use crate::protocol::Protocol;
use crate::types::{Op, OpId};
use explainer::impossible;
use sim::Micros;

impl Protocol {
    /// `read` includes its implied tombstones (see `with_implied_tombstones`).
    pub(super) fn check_linearizability(&mut self, at: Micros, read: &Op) {
        if self.observer.checker.is_broken(Invariant::Linearizable) {
            return;
        }
        let returned = self.op(read.id).map(|op| op.versions.clone()).unwrap_or_default();
        let visible = visible_versions(&returned);

        // Siblings are a violation in themselves. Any other result needs the full check.
        let has_siblings = visible.len() > 1;
        if !has_siblings {
            // A read that returns no value has read the latest delete, or else the initial state.
            let version_read = visible.first().or(read.versions.last());
            let write = version_read.map(|version| self.op_that_wrote(version));

            let checker = &mut self.observer.checker;
            let Some(history) = checker.linearizability.get_mut(usize::from(read.key)) else {
                return impossible!("each key is checked");
            };
            history.read(read.id, read.invoked, write, at);
            let Some(violation) = history.clash() else { return };
            checker.non_linearizable_ops = violation.ops();
        }

        let why = self.why_not_linearizable(read, &|id| self.linked_op_name(id)).concat();
        self.observer.checker.violations.add_with(Invariant::Linearizable, at, || why);
    }

    fn op_that_wrote(&self, version: &Entry) -> OpId {
        let Some(record) = self.write_record(version.value) else {
            impossible!("each version has a record");
            return OpId::MAX;
        };
        record.op
    }

    /// The clauses of a sentence on why a read has broken linearizability. The sentence may end
    /// after any clause.
    pub(in crate::observer) fn why_not_linearizable(
        &self,
        read: &Op,
        name_op: &dyn Fn(OpId) -> String,
    ) -> Vec<String> {
        let history = self.observer.checker.linearizability.get(usize::from(read.key));
        let mut clauses = match history.and_then(|history| history.clash()) {
            Some(violation) => {
                let name_value = |write: OpId| self.written_text(self.value_written_by(write));
                violation.clauses(name_op, &name_value)
            }
            None => {
                let read_name = name_op(read.id);
                let siblings = self.op(read.id).map(|op| self.naming.versions(&op.versions));
                let siblings = siblings.unwrap_or_default();
                vec![format!("{read_name} returned {siblings}, but a single copy has one value")]
            }
        };

        if let Some(first) = clauses.first_mut() {
            *first = format!("For {}, {first}", self.naming.the_key(read.key));
        }
        clauses
    }
}
