//! Lets the user paste their own keys, or writes, reads and deletes, to run on a B-tree or an LSM
//! tree. It also stores those operations in a link.
//!
//! `format` parses the text, `collect` turns its keys into integers, and `rules` comments on their
//! order.

mod collect;
mod format;
mod rules;
#[cfg(test)]
mod tests;

use crate::workload::{Operation, OwnOperations};
use explainer::own_data::InputMode;
use explainer::words::count;
use explainer::{Import, OwnData, SettingSpec, SharedInput};
use parsers::records;
use std::any::Any;

/// The key of the operations in a link.
pub const OWN_OPERATIONS: &str = "own-ops";
/// Lets a link carry the user's operations from one tree's topic to the other's.
pub const SHARED: SharedInput = SharedInput { name: "operations", keys: &[OWN_OPERATIONS] };
pub const MOST_OPERATIONS: usize = 1_000_000;
/// Pasted keys are kept if all are whole numbers below this. Otherwise they are replaced by their
/// ranks.
pub const KEY_LIMIT: u64 = 1_000_001;
const MOST_IN_LINK: usize = 1_000;

/// The settings that have no effect while there are pasted operations. Choosing an `order` returns
/// to generated operations.
const GENERATOR_SETTINGS: [&str; 5] = ["keys", "ops", "reads", "deletes", "overwrites"];

const OPERATIONS: Import = Import {
    key: "operations",
    kind: "operations",
    title: "Keys, or writes, reads and deletes",
    hint: "One key per line, in the order of their inserts; or commands such as “put 31”, “get \
           31” and “del 31”; a trace of YCSB; or a table, SQL inserts or JSON with a key and \
           perhaps an operation. Keys may be numbers, UUIDs or any text.",
    example: "put 31\nput 5\nput 53\nput 27\nput 22\nput 46\nput 5\nget 27\ndel 27\nput 12\n\
              put 60\nput 38\nget 27\nget 5\n",
    fit: |text| records::fit(text, format::fit),
    fields: include_str!("fields.tsv"),
    input_mode: InputMode::Rows,
    most_bytes: records::MOST_BYTES,
    read: format::read,
};

impl OwnData for OwnOperations {
    const IMPORTS: &'static [Import] = &[OPERATIONS];
    const PLAYS_AT_ONCE: bool = true;

    fn adopt(&mut self, made: Box<dyn Any>) {
        if let Ok(operations) = made.downcast() {
            *self = *operations;
        }
    }

    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        match self.list().len() {
            0 => (Vec::new(), None),
            1..=MOST_IN_LINK => (vec![(OWN_OPERATIONS, encode(self.list()))], None),
            many => (Vec::new(), Some(count(many, "operation"))),
        }
    }

    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        if key != OWN_OPERATIONS {
            return None;
        }
        Some(decode(value).map(|list| *self = OwnOperations::new(list)))
    }

    fn replaces(&self, setting: &SettingSpec) -> bool {
        !self.is_empty() && GENERATOR_SETTINGS.contains(&setting.key)
    }

    fn setting_chosen(&mut self, setting: &SettingSpec) {
        if setting.key == "order" {
            *self = OwnOperations::default();
        }
    }
}

/// Encodes operations for a link. `31.g31.d31` is a put, a get and a delete of key 31.
fn encode(list: &[Operation]) -> String {
    let word = |operation: &Operation| match operation {
        Operation::Put(key) => key.to_string(),
        Operation::Get(key) => format!("g{key}"),
        Operation::Delete(key) => format!("d{key}"),
    };
    let words: Vec<_> = list.iter().map(word).collect();
    words.join(".")
}

/// The inverse of `encode`.
fn decode(text: &str) -> Result<Vec<Operation>, String> {
    let key = |digits: &str| digits.parse().ok().filter(|key| *key < KEY_LIMIT);
    let operation = |word: &str| match word.split_at_checked(1)? {
        ("g", digits) => key(digits).map(Operation::Get),
        ("d", digits) => key(digits).map(Operation::Delete),
        _ => key(word).map(Operation::Put),
    };
    let list: Option<Vec<_>> = text.split('.').map(operation).collect();
    let hint = "write keys up to 1,000,000, separated by dots, with g before a read and d before a \
               delete, such as 31.g31.d31. The limit is 1,000 operations";
    list.filter(|list| list.len() <= MOST_IN_LINK).ok_or(hint.into())
}
