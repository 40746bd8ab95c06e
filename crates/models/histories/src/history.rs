//! Histories of registers: which client did which operation when, and with what result.
//!
//! Values, keys and clients are numbers, whose texts are in [`Names`]. Times only need to be in the
//! right order: they are virtual microseconds, or positions in a file that has no times.

use super::table::{Table, hash};

/// The value of a register that nobody has written.
pub const NIL: u32 = 0;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Kind {
    Write(u32),
    /// The value that the read returned; `None` if that is not known.
    Read(Option<u32>),
    /// Compare-and-set from the first value to the second.
    Cas(u32, u32),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    Ok,
    /// The operation certainly did not take effect.
    Fail,
    /// Unknown: the operation may have taken effect, or may still do so at any later time.
    Info,
}

/// One operation on one key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Op {
    /// The operation's number in reports, unique in its history.
    pub id: u32,
    pub client: u32,
    pub key: u32,
    pub kind: Kind,
    pub invoked: u64,
    /// When the client received its answer; `None` if it never did.
    pub completed: Option<u64>,
    pub outcome: Outcome,
}

impl Op {
    /// The latest time at which the operation can have taken effect.
    pub fn ends(&self) -> u64 {
        match (self.outcome, self.completed) {
            (Outcome::Info, _) | (_, None) => u64::MAX,
            (_, Some(at)) => at.max(self.invoked),
        }
    }

    /// Whether this operation ended strictly before `other` began. Equal timestamps count as
    /// concurrent.
    pub fn before(&self, other: &Op) -> bool {
        self.ends() < other.invoked
    }

    /// The value that the register has after the operation; `None` if the operation changes
    /// nothing.
    pub fn gives(&self) -> Option<u32> {
        match self.kind {
            Kind::Write(to) | Kind::Cas(_, to) => Some(to),
            Kind::Read(_) => None,
        }
    }

    /// The value that the register must have before the operation; `None` if any value will do.
    pub fn needs(&self) -> Option<u32> {
        match self.kind {
            Kind::Write(_) => None,
            Kind::Read(value) => value,
            Kind::Cas(from, _) => Some(from),
        }
    }
}

/// What the registers held before the first event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Before {
    /// The registers were empty.
    #[default]
    Empty,
    /// The registers' initial values are unknown.
    Unknown,
    /// The registers' initial values are unknown, because the history is an excerpt of a longer
    /// one.
    Midway,
}

/// A string interner: assigns ids to strings in order of first appearance.
#[derive(Clone, Debug, Default)]
pub struct Names {
    texts: Vec<String>,
    table: Table,
}

impl Names {
    /// Creates an interner for register values, in which `nil` has the id [`NIL`].
    pub fn of_values() -> Names {
        let mut names = Names::default();
        names.number("nil");
        names
    }

    /// Interns `text` and returns its id.
    pub fn number(&mut self, text: &str) -> u32 {
        let hash = hash(text.as_bytes());
        let same =
            &mut |place: u32| self.texts.get(place as usize).is_some_and(|known| known == text);
        if let Some(place) = self.table.find(hash, same) {
            return place;
        }
        let place = self.texts.len() as u32;
        self.table.add(hash, place);
        self.texts.push(text.to_string());
        place
    }

    /// The string with the id `number`, if there is one.
    pub fn get(&self, number: u32) -> Option<&str> {
        self.texts.get(number as usize).map(String::as_str)
    }

    pub fn len(&self) -> usize {
        self.texts.len()
    }

    pub fn is_empty(&self) -> bool {
        self.texts.is_empty()
    }
}

#[derive(Clone, Debug)]
pub struct History {
    /// The operations, in the order in which they began, where that is known.
    pub ops: Vec<Op>,
    pub values: Names,
    pub keys: Names,
    pub clients: Names,
    pub before: Before,
}

impl Default for History {
    fn default() -> History {
        History {
            ops: Vec::new(),
            values: Names::of_values(),
            keys: Names::default(),
            clients: Names::default(),
            before: Before::Empty,
        }
    }
}

fn name_or_number(names: &Names, number: u32) -> String {
    names.get(number).map_or_else(|| number.to_string(), str::to_string)
}

impl History {
    pub fn value(&self, number: u32) -> String {
        name_or_number(&self.values, number)
    }

    pub fn key(&self, number: u32) -> String {
        name_or_number(&self.keys, number)
    }

    pub fn client(&self, number: u32) -> String {
        name_or_number(&self.clients, number)
    }

    /// Describes an operation, such as `read x → 3 (operation 12, client 4)`. The key is left out
    /// if there is only one.
    pub fn describe_op(&self, op: &Op) -> String {
        let of = if self.keys.len() > 1 { format!(" {}", self.key(op.key)) } else { String::new() };
        let what = match op.kind {
            Kind::Write(value) => format!("write{of} = {}", self.value(value)),
            Kind::Read(Some(value)) => format!("read{of} → {}", self.value(value)),
            Kind::Read(None) => format!("read{of} → ?"),
            Kind::Cas(from, to) => {
                format!("compare-and-set{of} {} → {}", self.value(from), self.value(to))
            }
        };
        format!("{what} (operation {}, client {})", op.id, self.client(op.client))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_numbered_in_order_of_first_appearance() {
        let mut names = Names::of_values();
        assert_eq!(
            (names.number("b"), names.number("a"), names.number("b"), names.number("nil")),
            (1, 2, 1, NIL)
        );
        assert_eq!((names.get(2), names.get(3), names.len()), (Some("a"), None, 3));
        let many: Vec<u32> = (0..5_000).map(|i| names.number(&format!("v{i}"))).collect();
        assert_eq!(many, (3..5_003).collect::<Vec<u32>>());
    }

    #[test]
    fn equal_timestamps_and_unknown_outcomes_are_concurrent() {
        let op = |invoked, completed, outcome| Op {
            id: 0,
            client: 0,
            key: 0,
            kind: Kind::Write(1),
            invoked,
            completed: Some(completed),
            outcome,
        };
        let later = op(5, 9, Outcome::Ok);
        assert!(op(0, 4, Outcome::Ok).before(&later));
        assert!(!op(0, 5, Outcome::Ok).before(&later));
        assert!(!op(0, 4, Outcome::Info).before(&later));
    }
}
