//! Explains a linearizability violation: picks the conflicting operations and describes them in a
//! sentence.

use super::search::Stuck;
use super::{History, Kind, NIL, Op, Outcome, Violation, counts};

/// An explanation names at most this many operations of one kind.
const MAX_NAMED: usize = 4;

/// Describes the violation that stopped the search. `any_start` means that the history would not be
/// linearizable with any initial value of the register.
pub fn violation(history: &History, places: &[u32], stuck: Stuck, any_start: bool) -> Violation {
    let at = |place: &u32| history.ops.get(*place as usize);
    let all: Vec<&Op> = places.iter().filter_map(at).filter(|op| counts(op)).collect();
    let order = stuck.order.iter().filter_map(at).map(|op| op.id).collect();
    let mut violation = Violation {
        key: 0,
        stuck: 0,
        at: 0,
        order,
        could: stuck.could,
        concurrent: Vec::new(),
        against: Vec::new(),
        unless: None,
        words: String::new(),
    };
    let Some(op) = at(&stuck.op) else { return violation };
    let (against, words) = Case { history, all: &all, op, any_start }.explain(&violation.could);
    let beside = |other: &&&Op| other.id != op.id && !other.before(op) && !op.before(other);
    violation.key = op.key;
    violation.stuck = op.id;
    violation.at = op.ends();
    violation.concurrent = all.iter().filter(beside).map(|op| op.id).collect();
    violation.against = against.iter().map(|op| op.id).collect();
    violation.words = words;
    violation
}

struct Case<'a> {
    history: &'a History,
    all: &'a [&'a Op],
    /// The operation that observed a value that the register cannot have held at that time.
    op: &'a Op,
    any_start: bool,
}

impl<'a> Case<'a> {
    /// Finds proof that `value` was overwritten: an operation that read or wrote a different value,
    /// began after `since`, and ended before `self.op` began.
    fn proof(&self, value: u32, since: Option<u64>) -> Option<&'a Op> {
        let proves = |other: &&Op| {
            let shows = match other.kind {
                Kind::Read(seen) => seen != Some(value),
                _ => other.gives() != Some(value),
            };
            shows && other.before(self.op) && since.is_none_or(|since| since < other.invoked)
        };
        self.all.iter().copied().filter(proves).max_by_key(|other| other.ends())
    }

    fn explain(&self, could: &[u32]) -> (Vec<&'a Op>, String) {
        let history = self.history;
        let all = self.all;
        let op = self.op;
        let value = op.needs().unwrap_or(NIL);
        let wanted = history.value(value);
        let described = history.describe_op(op);
        let writers: Vec<&Op> =
            all.iter().copied().filter(|other| other.gives() == Some(value)).collect();
        // An operation cannot be the source of the value that it found, even if it is a
        // compare-and-set to the same value.
        let sources: Vec<&Op> =
            writers.iter().copied().filter(|w| w.id != op.id && !op.before(w)).collect();
        if sources.is_empty() && value != NIL {
            return self.without_source(value, &writers);
        }
        let last = sources.iter().copied().max_by_key(|w| w.ends());
        if let Some(proof) = self.proof(value, last.map(Op::ends)) {
            let how = match proof.kind {
                Kind::Read(Some(seen)) => format!("had already found {}", history.value(seen)),
                _ => "had already replaced it".to_string(),
            };
            let set = match last {
                None => String::new(),
                Some(one) if sources.len() == 1 => format!(", set by {}", history.describe_op(one)),
                Some(last) => format!(", last set by {}", history.describe_op(last)),
            };
            // Omits writes that ended before the last write of the same value began, since they add
            // nothing to the explanation.
            let late = sources
                .iter()
                .copied()
                .filter(|w| last.is_none_or(|last| !w.before(last) || w.id == last.id));
            let named: Vec<&Op> = late.take(MAX_NAMED).chain([proof]).collect();
            let words = format!(
                "{described} found the old value {wanted}{set}, although {} {how}.",
                history.describe_op(proof)
            );
            return (named, words);
        }
        // A lost update: a value must be set once for each compare-and-set that replaces it.
        let changes =
            |other: &&&Op| matches!(other.kind, Kind::Cas(from, to) if from == value && to != from);
        let rivals = all
            .iter()
            .filter(changes)
            .filter(|other| other.outcome == Outcome::Ok && !op.before(other));
        let rivals: Vec<&Op> = rivals.copied().filter(|other| other.id != op.id).collect();
        let times = sources.len() + usize::from(value == NIL || self.any_start);
        if changes(&&op) && rivals.len() >= times {
            let all: Vec<String> =
                rivals.iter().take(MAX_NAMED).map(|rival| history.describe_op(rival)).collect();
            let times = if times == 1 { "once".to_string() } else { format!("{times} times") };
            let words = format!(
                "{described} replaced {wanted}, and so did {}; but it was set only {times}.",
                all.join(" and ")
            );
            return (
                sources
                    .into_iter()
                    .take(MAX_NAMED)
                    .chain(rivals.into_iter().take(MAX_NAMED))
                    .collect(),
                words,
            );
        }
        let left: Vec<String> =
            could.iter().take(MAX_NAMED).map(|value| history.value(*value)).collect();
        let words = format!(
            "{described} found {wanted}, but no order of the operations until then leaves \
             {wanted} there: the register could have held {}.",
            left.join(" or ")
        );
        let beside = |other: &&&Op| other.id != op.id && !other.before(op) && !op.before(other);
        let mut named: Vec<&Op> = sources.into_iter().take(MAX_NAMED).collect();
        named.extend(
            all.iter()
                .filter(beside)
                .filter(|other| !writers.iter().any(|w| w.id == other.id))
                .take(MAX_NAMED),
        );
        (named, words)
    }

    /// Explains why `self.op` cannot have observed `value`: it was written too late, or never.
    fn without_source(&self, value: u32, writers: &[&'a Op]) -> (Vec<&'a Op>, String) {
        let history = self.history;
        let wanted = history.value(value);
        let mut named: Vec<&Op> = writers.iter().copied().take(MAX_NAMED).collect();
        let why = match writers.iter().find(|w| w.id != self.op.id) {
            Some(late) => format!("{wanted} came only later, by {}", history.describe_op(late)),
            None => format!("nothing ever set it to {wanted}"),
        };
        // An unknown initial value could equal the observed value. To rule that out, the
        // explanation cites an earlier operation that read or wrote a different value.
        let proof = self.proof(value, None).filter(|_| self.any_start);
        let gone = proof.map_or(String::new(), |proof| {
            named.push(proof);
            let how = match proof.kind {
                Kind::Read(Some(seen)) => format!("had already found {}", history.value(seen)),
                _ => "had already replaced what was there at first".to_string(),
            };
            format!(", and {} {how}", history.describe_op(proof))
        });
        (named, format!("{} found {wanted}, but {why}{gone}.", history.describe_op(self.op)))
    }
}
