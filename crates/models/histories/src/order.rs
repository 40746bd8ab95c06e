//! Checks the two guarantees that respect the order of each client's operations, but not real time:
//! sequential consistency (Lamport, "How to Make a Multiprocessor Computer That Correctly Executes
//! Multiprocess Programs", 1979) and causal consistency with convergence (CCv in Bouajjani, Enea,
//! Guerraoui and Hamza, "On Verifying Causal Consistency", 2017).
//!
//! Unlike linearizability, neither can be checked key by key. Both checkers take short histories of
//! reads and writes, in the order in which the operations began. The registers start empty, and no
//! value is written to a key twice. A write without an answer may take effect at any later time, so
//! its client's later operations need not follow it.

use super::history::{Before, History, Kind, NIL, Op, Outcome};
use std::collections::BTreeSet;

#[cfg(test)]
mod tests;

/// A set of operations: bit i is set if it has the operation with index i.
type Set = u128;

/// The most operations that a history may have, apart from those that failed.
pub const MOST_OPS: usize = Set::BITS as usize;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    Holds,
    Broken,
    /// The history is not of the kind that these checkers take, or the search reached its limit.
    Undecided,
}

/// An operation, and how it is related to the others.
struct Related {
    is_write: bool,
    /// The client's earlier operations that were answered, and for a read the write that it
    /// returned.
    after: Set,
    /// For a read, the write that it returned. It is empty if the read found the register empty.
    source: Set,
    /// The writes to the same key.
    writes: Set,
    /// The reads of the same key.
    reads: Set,
}

fn only(index: usize) -> Set {
    1 << index
}

fn contains(set: Set, index: usize) -> bool {
    set & only(index) != 0
}

fn is_subset(part: Set, whole: Set) -> bool {
    part & !whole == 0
}

/// The indexes in a set, in ascending order.
fn members(set: Set) -> impl Iterator<Item = usize> {
    // `x & (x − 1)` clears the lowest bit.
    let rests = std::iter::successors(Some(set), |rest| Some(rest & rest.wrapping_sub(1)));
    rests.take_while(|rest| *rest != 0).map(|rest| rest.trailing_zeros() as usize)
}

/// Relates the operations to each other. If the verdict is clear without a search, returns it as
/// the error.
fn relate(history: &History) -> Result<Vec<Related>, Verdict> {
    let counts = |op: &&Op| match op.kind {
        Kind::Read(value) => op.outcome == Outcome::Ok && value.is_some(),
        _ => op.outcome != Outcome::Fail,
    };
    let ops: Vec<&Op> = history.ops.iter().filter(counts).collect();
    if ops.len() > MOST_OPS || history.before != Before::Empty {
        return Err(Verdict::Undecided);
    }
    let mut related = Vec::new();
    let mut has_invented_value = false;
    for (index, op) in ops.iter().enumerate() {
        let mut new =
            Related { is_write: op.gives().is_some(), after: 0, source: 0, writes: 0, reads: 0 };
        for (place, other) in ops.iter().enumerate().filter(|(place, _)| *place != index) {
            let bit = only(place);
            if place < index && other.client == op.client && other.outcome == Outcome::Ok {
                new.after |= bit;
            }
            if other.key != op.key {
                continue;
            }
            let Some(written) = other.gives() else {
                new.reads |= bit;
                continue;
            };
            if op.gives() == Some(written) {
                return Err(Verdict::Undecided);
            }
            new.writes |= bit;
            if op.needs() == Some(written) {
                new.source |= bit;
            }
        }

        match op.kind {
            Kind::Cas(..) | Kind::Write(NIL) => return Err(Verdict::Undecided),
            Kind::Read(Some(value)) => has_invented_value |= value != NIL && new.source == 0,
            _ => {}
        }
        new.after |= new.source;
        related.push(new);
    }
    if has_invented_value { Err(Verdict::Broken) } else { Ok(related) }
}

/// Given what comes directly before each operation, returns all that comes before it; `None` if
/// there is a cycle.
fn closure(direct: &[Set]) -> Option<Vec<Set>> {
    let mut pasts = direct.to_vec();
    let mut done: Set = 0;
    for _ in direct {
        let next = (0..direct.len())
            .find(|index| !contains(done, *index) && is_subset(direct[*index], done))?;
        pasts[next] =
            members(direct[next]).fold(direct[next], |past, earlier| past | pasts[earlier]);
        done |= only(next);
    }
    Some(pasts)
}

/// Whether the writes have one order in which causes come first, and each read returns the last
/// write of its causal past. That past is what its client has done or read before, and so on
/// backwards.
pub fn causal(history: &History) -> Verdict {
    let ops = match relate(history) {
        Ok(ops) => ops,
        Err(verdict) => return verdict,
    };
    let mut direct: Vec<Set> = ops.iter().map(|op| op.after).collect();
    let Some(pasts) = closure(&direct) else { return Verdict::Broken };

    // Every other write in a read's past must come before the write that the read returned.
    for (read, past) in ops.iter().zip(pasts).filter(|(op, _)| !op.is_write) {
        let overwritten = past & read.writes & !read.source;
        match members(read.source).next() {
            Some(source) => direct[source] |= overwritten,
            None if overwritten != 0 => return Verdict::Broken,
            None => {}
        }
    }
    if closure(&direct).is_some() { Verdict::Holds } else { Verdict::Broken }
}

/// Whether all operations have one order that keeps each client's own order, and in which each read
/// returns the last write. The search gives up after `limit` partial orders.
pub fn sequential(history: &History, limit: usize) -> Verdict {
    let ops = match relate(history) {
        Ok(ops) => ops,
        Err(verdict) => return verdict,
    };
    // A value never comes back. So a write must wait for all reads of the value that it replaces,
    // and then the set of the operations placed so far says all about a partial order.
    let can_follow = |placed: Set, index: usize| {
        let op = &ops[index];
        let reads_current_value = |read: usize| is_subset(ops[read].source, placed);
        let must_wait = || op.is_write && members(op.reads & !placed).any(reads_current_value);
        !contains(placed, index) && is_subset(op.after, placed) && !must_wait()
    };

    // Search depth-first. Placing a read, or a write that no client reads, takes no choice away, so
    // those are placed as soon as possible.
    let were_read = ops.iter().fold(0, |set, op| set | op.source);
    let mut seen = BTreeSet::new();
    let mut open: Vec<Set> = vec![0];
    while let Some(mut placed) = open.pop() {
        while let Some(index) =
            (0..ops.len()).find(|index| !contains(were_read, *index) && can_follow(placed, *index))
        {
            placed |= only(index);
        }
        if placed.count_ones() as usize == ops.len() {
            return Verdict::Holds;
        }
        if seen.len() >= limit {
            return Verdict::Undecided;
        }
        if seen.insert(placed) {
            let next = (0..ops.len()).rev().filter(|index| can_follow(placed, *index));
            open.extend(next.map(|index| placed | only(index)));
        }
    }
    Verdict::Broken
}
