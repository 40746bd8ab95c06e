//! Made-up histories with a known verdict, for tests and benchmarks.

use super::history::{History, Kind, NIL, Op, Outcome};
use sim::random::stream;

/// Generates a linearizable history of one register: 50% reads, 40% writes, 10% compare-and-sets.
/// Written values range from 1 to `values`, and are unique if `values >= ops`. About `lost` in
/// 1,000 updates have an unknown outcome.
pub fn good(seed: u64, clients: u32, ops: u32, values: u32, lost: u32) -> History {
    let mut random = stream(seed, "sample history");
    // For each operation that takes effect: the time of the effect, and the operation's number.
    let mut effects: Vec<(u64, u32)> = Vec::new();
    let mut generated: Vec<Op> = Vec::new();
    // For each client, the time at which it begins its next operation.
    let mut free_at: Vec<u64> =
        (0..clients.max(1)).map(|_| u64::from(random.below(10_000))).collect();
    for id in 0..ops {
        // The next operation comes from the client that is free first.
        let client =
            (0..free_at.len()).min_by_key(|client| free_at.get(*client).copied()).unwrap_or(0);
        let invoked = free_at.get(client).copied().unwrap_or(0);
        let duration = u64::from(1_000 + random.below(20_000));
        let effect_at = invoked + u64::from(random.below(duration as u32 + 1));
        let value = 1 + if values >= ops { id } else { random.below(values.max(1)) };
        let kind = match random.below(10) {
            0..5 => Kind::Read(None),
            5 => Kind::Cas(NIL, value),
            _ => Kind::Write(value),
        };
        let is_lost = kind != Kind::Read(None) && random.below(1_000) < lost;
        // An operation with an unknown outcome takes effect at some later time, or never.
        if !is_lost || random.below(2) == 0 {
            let delay = if is_lost { u64::from(random.below(200_000)) } else { 0 };
            effects.push((effect_at + delay, id));
        }
        let (completed, outcome) =
            if is_lost { (None, Outcome::Info) } else { (Some(invoked + duration), Outcome::Ok) };
        generated.push(Op { id, client: client as u32, key: 0, kind, invoked, completed, outcome });
        if let Some(next) = free_at.get_mut(client) {
            *next = invoked + duration + 1 + u64::from(random.below(10_000));
        }
    }

    // Play the effects on a register in time order, to find what each operation observes.
    sim::order::sort(&mut effects);
    let mut state = NIL;
    for (_, id) in effects {
        let Some(op) = generated.get_mut(id as usize) else { continue };
        match op.kind {
            Kind::Write(value) => state = value,
            Kind::Read(_) => op.kind = Kind::Read(Some(state)),
            // A compare-and-set expects the current value, but every fourth one expects another
            // value and fails.
            Kind::Cas(_, to) if id % 4 != 0 => {
                op.kind = Kind::Cas(state, to);
                state = to;
            }
            Kind::Cas(_, to) => {
                op.kind = Kind::Cas(state + 1, to);
                if op.outcome == Outcome::Ok {
                    op.outcome = Outcome::Fail;
                }
            }
        }
    }

    // Register a name for each value, key and client. `number` interns a name.
    let mut history = History { ops: generated, ..History::default() };
    for name in 1..=values.max(ops) + 1 {
        history.values.number(&name.to_string());
    }
    history.keys.number("x");
    for client in 0..clients {
        history.clients.number(&client.to_string());
    }
    history
}

/// A copy of the history with a stale read in its last tenth, so that it is not linearizable. The
/// read returns the first value that was ever read, if a single write wrote it and it was replaced
/// long ago. Otherwise the read returns nil, which is never written. `None` if there is no read to
/// change.
pub fn broken(good: &History) -> Option<History> {
    let mut history = good.clone();
    let ops = &mut history.ops;
    let last_tenth = ops.len() * 9 / 10;
    // An operation `needs` the value that it finds in the register, and `gives` the one it leaves.
    let is_read = |op: &Op| op.needs().is_some() && op.gives().is_none();
    let read = last_tenth + ops.get(last_tenth..)?.iter().position(is_read)?;
    let read_begins = ops.get(read)?.invoked;

    let first = ops.iter().find_map(|op| op.needs().filter(|value| *value != NIL))?;
    let writes_of_first: Vec<&Op> = ops.iter().filter(|op| op.gives() == Some(first)).collect();
    let is_overwritten = |write: &Op| {
        ops.iter().any(|op| {
            let writes_other = matches!(op.kind, Kind::Write(value) if value != first);
            writes_other && write.before(op) && op.ends() < read_begins
        })
    };
    let old = match writes_of_first[..] {
        [only] if is_overwritten(only) => first,
        _ => NIL,
    };
    ops.get_mut(read)?.kind = Kind::Read(Some(old));
    Some(history)
}

/// A copy of the history with a lost update at its end: a value is written, and then two clients
/// each replace that value. So it is not linearizable.
pub fn lost_update(good: &History) -> History {
    let (a, b, c) = unused_values(good);
    with_appended(good, &[(Kind::Write(a), 1, 2), (Kind::Cas(a, b), 3, 9), (Kind::Cas(a, c), 4, 8)])
}

/// Copies the history and appends concurrent writes of A and B, and reads that return A, B, then A
/// again. The result is not linearizable, but only an exhaustive search shows that.
pub fn flicker(good: &History) -> History {
    let (a, b, _) = unused_values(good);
    let read = |value| Kind::Read(Some(value));
    with_appended(
        good,
        &[
            (Kind::Write(a), 1, 20),
            (Kind::Write(b), 2, 21),
            (read(a), 3, 4),
            (read(b), 5, 6),
            (read(a), 7, 8),
        ],
    )
}

/// Three values that do not occur in the history.
fn unused_values(good: &History) -> (u32, u32, u32) {
    let next = good.values.len() as u32;
    (next, next + 1, next + 2)
}

/// Appends operations to a copy of the history. They begin after all earlier operations have ended,
/// and each has a client of its own. `more` has each one's kind, start and end.
fn with_appended(good: &History, more: &[(Kind, u64, u64)]) -> History {
    let mut history = good.clone();
    let last = history.ops.iter().map(Op::ends).filter(|ends| *ends != u64::MAX).max().unwrap_or(0);
    let id = history.ops.len() as u32;
    // Name the three values of `unused_values`.
    for _ in 0..3 {
        let name = history.values.len().to_string();
        history.values.number(&name);
    }
    for (nth, (kind, begin, end)) in (0..).zip(more) {
        let invoked = last + begin;
        let completed = Some(last + end);
        let client = history.clients.number(&format!("late {nth}"));
        history.ops.push(Op {
            id: id + nth,
            client,
            key: 0,
            kind: *kind,
            invoked,
            completed,
            outcome: Outcome::Ok,
        });
    }
    history
}
