//! A replica of any data type, and what its user reads.

use crate::model::Author;
use crate::model::counter::{Counter, CounterRule};
use crate::model::ot::Site;
use crate::model::register::{Register, RegisterRule};
use crate::model::sequence::Sequence;
use crate::model::set::{Set, SetRule};
use crate::settings::{DataType, Settings, TextRule};
use explainer::grouped;

#[derive(Clone, Debug, PartialEq, Hash)]
pub enum Replica {
    Counter(Counter),
    Register(Register),
    Set(Set),
    /// A text as a CRDT, whose edits name characters by id.
    Sequence(Sequence),
    /// A text whose edits name positions, as in operational transformation.
    Positions(Site),
}

impl Replica {
    pub fn new(settings: &Settings, own: Author) -> Replica {
        let start = settings.start.text();
        let site =
            |transforms_from: &[Author]| Replica::Positions(Site::new(own, start, transforms_from));
        match (settings.data_type, settings.text) {
            (DataType::Counter, _) => {
                Replica::Counter(Counter::new(settings.counter, settings.stock))
            }
            (DataType::Register, _) => Replica::Register(Register::new(settings.register)),
            (DataType::Set, _) => Replica::Set(Set::new(settings.set)),
            (DataType::Text, TextRule::Sequence) => Replica::Sequence(Sequence::new(start)),
            (DataType::Text, TextRule::Server) if own != Author::Server => site(&[Author::Server]),
            (DataType::Text, TextRule::Server | TextRule::Peers) => site(&Author::REPLICAS),
            (DataType::Text, TextRule::Plain) => site(&[]),
        }
    }

    /// The same data type with the rule that loses nothing. The checks compare with it. A text has
    /// no such rule.
    pub fn reference(settings: &Settings) -> Option<Replica> {
        match settings.data_type {
            DataType::Counter => {
                Some(Replica::Counter(Counter::new(CounterRule::Pn, settings.stock)))
            }
            DataType::Register => Some(Replica::Register(Register::new(RegisterRule::Multi))),
            DataType::Set => Some(Replica::Set(Set::new(SetRule::ObservedRemove))),
            DataType::Text => None,
        }
    }

    /// Merges a whole state. Texts exchange edits instead.
    pub fn merge(&mut self, other: &Replica) {
        match (self, other) {
            (Replica::Counter(own), Replica::Counter(other)) => own.merge(other),
            (Replica::Register(own), Replica::Register(other)) => own.merge(other),
            (Replica::Set(own), Replica::Set(other)) => own.merge(other),
            _ => {}
        }
    }

    /// What the user reads.
    pub fn value(&self) -> String {
        match self {
            Replica::Counter(counter) => grouped(counter.value()).replace('-', "−"),
            Replica::Register(register) => register.values().join(" or "),
            Replica::Set(set) => set.items().join(", "),
            Replica::Sequence(sequence) => sequence.text(),
            Replica::Positions(site) => site.text(),
        }
    }

    /// The count, or else the number of values, items or characters.
    pub fn size(&self) -> i64 {
        match self {
            Replica::Counter(counter) => counter.value(),
            Replica::Register(register) => register.writes.len() as i64,
            Replica::Set(set) => set.items().len() as i64,
            Replica::Sequence(_) | Replica::Positions(_) => self.value().chars().count() as i64,
        }
    }

    pub fn tombstones(&self) -> usize {
        match self {
            Replica::Set(set) => set.members.iter().filter(|member| member.is_tombstone).count(),
            Replica::Sequence(sequence) => {
                sequence.items.iter().filter(|item| item.is_tombstone).count()
            }
            _ => 0,
        }
    }

    /// How many characters or edits have arrived too early.
    pub fn waiting(&self) -> usize {
        match self {
            Replica::Sequence(sequence) => sequence.waiting.len(),
            Replica::Positions(site) => site.waiting.len(),
            _ => 0,
        }
    }
}
