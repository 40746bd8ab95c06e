//! Explains a linearizability violation: picks the conflicting operations and describes them in a
//! sentence.
//!
//! The search only says which operation is *stuck*: it observed a value that no order allows. The
//! *sources* of that value are the writes that it may have come from. The first explanation that
//! fits is used: no source, a stale read, a lost update, or else just that no order exists.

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
    violation.key = op.key;
    violation.stuck = op.id;
    violation.at = op.ends();
    violation.concurrent =
        all.iter().filter(|other| overlaps(op, other)).map(|other| other.id).collect();
    violation.against = against.iter().map(|op| op.id).collect();
    violation.words = words;
    violation
}

fn overlaps(op: &Op, other: &Op) -> bool {
    other.id != op.id && !other.before(op) && !op.before(other)
}

/// The operations that contradict the stuck one, and a sentence that says how.
type Explanation<'a> = (Vec<&'a Op>, String);

struct Case<'a> {
    history: &'a History,
    /// The operations on the key.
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

    /// `could` has the values that the register could have held.
    fn explain(&self, could: &[u32]) -> Explanation<'a> {
        let op = self.op;
        let value = op.needs().unwrap_or(NIL);
        let writers: Vec<&Op> =
            self.all.iter().copied().filter(|other| other.gives() == Some(value)).collect();
        // An operation cannot be the source of the value that it found, even if it is a
        // compare-and-set to the same value.
        let sources: Vec<&Op> = writers
            .iter()
            .copied()
            .filter(|write| write.id != op.id && !op.before(write))
            .collect();
        if sources.is_empty() && value != NIL {
            return self.without_source(value, &writers);
        }
        self.stale_read(value, &sources)
            .or_else(|| self.lost_update(value, &sources))
            .unwrap_or_else(|| self.no_order(value, &sources, could))
    }

    fn stale_read(&self, value: u32, sources: &[&'a Op]) -> Option<Explanation<'a>> {
        let history = self.history;
        let last = sources.iter().copied().max_by_key(|write| write.ends());
        let proof = self.proof(value, last.map(Op::ends))?;

        let how = match proof.kind {
            Kind::Read(Some(seen)) => format!("had already found {}", history.value(seen)),
            _ => "had already replaced it".to_string(),
        };
        let set = match last {
            None => String::new(),
            Some(only) if sources.len() == 1 => format!(", set by {}", history.describe_op(only)),
            Some(last) => format!(", last set by {}", history.describe_op(last)),
        };
        let stuck = history.describe_op(self.op);
        let old = history.value(value);
        let witness = history.describe_op(proof);
        let words = format!("{stuck} found the old value {old}{set}, although {witness} {how}.");

        // Omits writes that ended before the last write of the same value began, since they add
        // nothing to the explanation.
        let is_recent =
            |write: &&Op| last.is_none_or(|last| !write.before(last) || write.id == last.id);
        let recent = sources.iter().copied().filter(is_recent);
        Some((recent.take(MAX_NAMED).chain([proof]).collect(), words))
    }

    /// A value must be set once for each compare-and-set that replaces it.
    fn lost_update(&self, value: u32, sources: &[&'a Op]) -> Option<Explanation<'a>> {
        let op = self.op;
        let replaces =
            |op: &Op| matches!(op.kind, Kind::Cas(from, to) if from == value && to != from);
        let competes = |other: &&Op| {
            other.id != op.id
                && replaces(other)
                && other.outcome == Outcome::Ok
                && !op.before(other)
        };
        let mut competitors: Vec<&Op> = self.all.iter().copied().filter(competes).collect();
        let may_be_initial = value == NIL || self.any_start;
        let times_set = if may_be_initial { sources.len() + 1 } else { sources.len() };
        if !replaces(op) || competitors.len() < times_set {
            return None;
        }

        competitors.truncate(MAX_NAMED);
        let others: Vec<String> =
            competitors.iter().map(|other| self.history.describe_op(other)).collect();
        let others = others.join(" and ");
        let stuck = self.history.describe_op(op);
        let old = self.history.value(value);
        let times = if times_set == 1 { "once".to_string() } else { format!("{times_set} times") };
        let words =
            format!("{stuck} replaced {old}, and so did {others}; but it was set only {times}.");
        Some((sources.iter().copied().take(MAX_NAMED).chain(competitors).collect(), words))
    }

    fn no_order(&self, value: u32, sources: &[&'a Op], could: &[u32]) -> Explanation<'a> {
        let stuck = self.history.describe_op(self.op);
        let found = self.history.value(value);
        let possible: Vec<String> =
            could.iter().take(MAX_NAMED).map(|value| self.history.value(*value)).collect();
        let words = format!(
            "{stuck} found {found}, but no order of the operations until then leaves {found} \
             there: the register could have held {}.",
            possible.join(" or ")
        );

        let concurrent = self
            .all
            .iter()
            .filter(|other| overlaps(self.op, other) && other.gives() != Some(value));
        let named = sources.iter().take(MAX_NAMED).chain(concurrent.take(MAX_NAMED));
        (named.copied().collect(), words)
    }

    /// Explains why `self.op` cannot have observed `value`: it was written too late, or never.
    fn without_source(&self, value: u32, writers: &[&'a Op]) -> Explanation<'a> {
        let history = self.history;
        let wanted = history.value(value);
        let mut named: Vec<&Op> = writers.iter().copied().take(MAX_NAMED).collect();
        let why = match writers.iter().find(|w| w.id != self.op.id) {
            Some(late) => format!("{wanted} came only later, by {}", history.describe_op(late)),
            None => format!("nothing ever set it to {wanted}"),
        };
        // An unknown initial value could equal the observed value. To rule that out, the
        // explanation cites an earlier operation that read or wrote a different value.
        let mut gone = String::new();
        if self.any_start
            && let Some(proof) = self.proof(value, None)
        {
            named.push(proof);
            let how = match proof.kind {
                Kind::Read(Some(seen)) => format!("had already found {}", history.value(seen)),
                _ => "had already replaced what was there at first".to_string(),
            };
            gone = format!(", and {} {how}", history.describe_op(proof));
        }
        (named, format!("{} found {wanted}, but {why}{gone}.", history.describe_op(self.op)))
    }
}
