//! Logical clocks: Lamport clocks and vector clocks, and how two of their times relate.

use std::cmp::Ordering;

/// The largest number of nodes in a vector clock. Further nodes are ignored.
pub const MAX_NODES: usize = 9;

/// How one version relates to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Relation {
    Equal,
    /// Older: the other version supersedes this one.
    Before,
    After,
    /// The versions are concurrent: neither write knew of the other.
    Concurrent,
}

impl From<Ordering> for Relation {
    fn from(ordering: Ordering) -> Self {
        match ordering {
            Ordering::Less => Relation::Before,
            Ordering::Equal => Relation::Equal,
            Ordering::Greater => Relation::After,
        }
    }
}

/// A logical time: a counter, and a node to break ties (Lamport, "Time, Clocks, and the Ordering of
/// Events in a Distributed System", CACM 21(7), 1978). If one event could have caused another, the
/// cause has the lower time. But a lower time does not prove that an event was the cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Lamport {
    pub counter: u32,
    pub node: u8,
}

impl Lamport {
    /// The clock of a node before its first event.
    pub fn new(node: u8) -> Lamport {
        Lamport { counter: 0, node }
    }

    /// Counts an event at this node and returns its time (Lamport's rule IR1).
    pub fn tick(&mut self) -> Lamport {
        self.counter = self.counter.saturating_add(1);
        *self
    }

    /// Takes in the time of a received message (rule IR2), so that every later event of this node
    /// gets a higher time.
    pub fn observe(&mut self, seen: Lamport) {
        self.counter = self.counter.max(seen.counter);
    }
}

/// A vector clock: for each node, how many of its writes a version includes (Fidge 1988, Mattern
/// 1989; Dynamo, SOSP 2007, section 4.4).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Vector([u32; MAX_NODES]);

impl From<[u32; MAX_NODES]> for Vector {
    fn from(entries: [u32; MAX_NODES]) -> Vector {
        Vector(entries)
    }
}

impl Vector {
    pub fn get(&self, node: u8) -> u32 {
        self.0.get(usize::from(node)).copied().unwrap_or(0)
    }

    /// The clock of a new version whose writer had seen `self`. The coordinator raises its own
    /// entry, as in Dynamo.
    ///
    /// `seen` is the coordinator's own clock for the key. The new entry is also above the
    /// coordinator's entry in `seen`. Otherwise a client that had read nothing could get a clock
    /// that an older write already has. As a consequence, the new version supersedes versions of
    /// this coordinator that its writer has not seen.
    pub fn written(&self, node: u8, seen: &Vector) -> Vector {
        let mut next = *self;
        let above = self.get(node).max(seen.get(node));
        if let Some(entry) = next.0.get_mut(usize::from(node)) {
            *entry = above.saturating_add(1);
        }
        next
    }

    /// Counts an event at a node.
    pub fn ticked(&self, node: u8) -> Vector {
        self.written(node, self)
    }

    /// Joins two vector clocks. The result is the least clock that includes both.
    pub fn join(&self, other: &Vector) -> Vector {
        let mut both = *self;
        for (entry, other) in both.0.iter_mut().zip(other.0) {
            *entry = other.max(*entry);
        }
        both
    }

    pub fn relation(&self, other: &Vector) -> Relation {
        let entries = || self.0.iter().zip(other.0.iter());
        match (entries().all(|(a, b)| a <= b), entries().all(|(a, b)| a >= b)) {
            (true, true) => Relation::Equal,
            (true, false) => Relation::Before,
            (false, true) => Relation::After,
            (false, false) => Relation::Concurrent,
        }
    }

    /// The nodes whose entry is above 0, each with its entry.
    pub fn entries(&self) -> impl Iterator<Item = (u8, u32)> {
        (0..).zip(self.0).filter(|(_, count)| *count > 0)
    }
}
