//! Two versions of a sale’s schema, and what one version’s reader makes of the other’s bytes.

use super::record::read::{Failure, Slot};
use super::record::{Field, Message, Value};
use super::sales::FIRST_ID;

const TIP: i64 = 9;

explainer::choice! {
    pub enum Change {
        Add = ("add", "Add a tip"),
        Remove = ("remove", "Remove the price"),
        Rename = ("rename", "Rename the price"),
        Swap = ("swap", "Swap id and price"),
        Reuse = ("reuse", "Tip takes the price’s number"),
    }
}

/// What a field stands for, whatever its name and number.
#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub enum Meaning {
    Id,
    City,
    Price,
    Tip,
}

#[derive(Clone, Hash)]
pub struct Sale {
    pub city: String,
    pub price: i64,
}

#[derive(Clone, Hash)]
pub struct Version {
    pub fields: Vec<Field>,
    pub meanings: Vec<Meaning>,
}

impl Sale {
    /// The sale in the old schema, or in the new one after a change. Fields are numbered in their
    /// order.
    pub fn version(&self, change: Option<Change>) -> Version {
        use Meaning::{City, Id, Price, Tip};
        let meanings = match change {
            None | Some(Change::Rename) => vec![Id, City, Price],
            Some(Change::Add) => vec![Id, City, Price, Tip],
            Some(Change::Remove) => vec![Id, City],
            Some(Change::Swap) => vec![Price, City, Id],
            Some(Change::Reuse) => vec![Id, City, Tip],
        };

        let field = |(meaning, number): (&Meaning, u32)| {
            let (name, value) = match meaning {
                Id => ("id", Value::Number(FIRST_ID)),
                City => ("city", Value::Text(self.city.clone())),
                Price if change == Some(Change::Rename) => ("amount", Value::Number(self.price)),
                Price => ("price", Value::Number(self.price)),
                Tip => ("tip", Value::Number(TIP)),
            };
            Field { number, name: name.into(), value }
        };
        Version { fields: meanings.iter().zip(1..).map(field).collect(), meanings }
    }
}

/// What became of one of the reader’s fields, from harmless to harmful.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fate {
    Right,
    /// The writer has no such field.
    NotSent,
    /// The writer sent the value, but the reader did not find it.
    Lost,
    /// It has another field’s value.
    Mixed,
}

#[derive(Clone, Hash)]
pub struct Exchange {
    pub writer: Version,
    pub reader: Version,
    pub message: Message,
    pub result: Result<Vec<Slot>, Failure>,
}

impl Exchange {
    /// Empty if reading failed.
    pub fn slots(&self) -> &[Slot] {
        self.result.as_deref().unwrap_or_default()
    }

    pub fn fates(&self) -> Vec<Fate> {
        let fate = |(slot, meaning): (&Slot, &Meaning)| {
            // The writer's field that this slot should have got its value from.
            let sent = self.writer.meanings.iter().position(|written| written == meaning);
            if slot.source.is_some() && slot.source != sent {
                return Fate::Mixed;
            }
            let Some(sent) = sent else { return Fate::NotSent };
            let has_arrived = slot.value.as_ref() == Some(&self.writer.fields[sent].value);
            if has_arrived { Fate::Right } else { Fate::Lost }
        };
        self.slots().iter().zip(&self.reader.meanings).map(fate).collect()
    }

    pub fn wrong_fields(&self) -> usize {
        self.fates().into_iter().filter(|fate| *fate >= Fate::Lost).count()
    }

    /// Whether the reader passed over the bytes of one of the writer’s fields.
    pub fn skips(&self, field: usize) -> bool {
        let is_used = self.slots().iter().any(|slot| slot.source == Some(field));
        self.result.is_ok() && self.message.span_of(field).is_some() && !is_used
    }
}
