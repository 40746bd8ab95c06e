//! One column of a table that the user has pasted: its values as shard keys, their order, and the
//! text form in which a link stores them.

use super::FEWEST_ROWS;
use crate::model::Key;
use crate::table::{Table, Value};
use sim::order::sort_key;

/// The longest name or value that is shown, in characters.
const MAX_LABEL_LENGTH: usize = 20;

#[derive(Clone, Default)]
pub struct Column {
    pub name: String,
    /// The value in each row. A missing value is empty.
    pub values: Vec<String>,
    /// For dates and times, the moment in each row, which orders them better than their text does.
    pub moments: Vec<u64>,
}

/// A text as a short label, without control characters.
pub fn brief(text: &str) -> String {
    let letters = text.chars().take(MAX_LABEL_LENGTH);
    let mut shown: String =
        letters.map(|letter| if letter.is_control() { ' ' } else { letter }).collect();
    if text.chars().nth(MAX_LABEL_LENGTH).is_some() {
        shown.push('…');
    }
    shown
}

pub fn label(value: &str) -> String {
    if value.is_empty() { "NULL".into() } else { brief(value) }
}

impl Column {
    /// The values as `bigint` if all are whole numbers, and otherwise as `text`. A leading zero
    /// makes a text.
    pub fn keys(&self) -> Vec<Key> {
        let integer =
            |value: &str| value.parse::<i64>().ok().filter(|number| number.to_string() == value);
        let are_integers =
            self.values.iter().all(|value| value.is_empty() || integer(value).is_some());
        let key = |value: &String| {
            if value.is_empty() {
                Key::Null
            } else if are_integers && let Some(number) = integer(value) {
                Key::Integer(number)
            } else {
                Key::Text(value.clone())
            }
        };
        self.values.iter().map(key).collect()
    }

    /// A number for each row that rises with its value, if the values are moments or numbers.
    fn magnitudes(&self, keys: &[Key]) -> Option<Vec<u64>> {
        if self.moments.len() == self.values.len() {
            return Some(self.moments.clone());
        }
        let magnitude = |key: &Key| match key {
            Key::Null => Some(0),
            // The distance from the smallest integer is unsigned, and keeps the order.
            Key::Integer(number) => Some(number.abs_diff(i64::MIN)),
            Key::Text(text) => sim::decimal::parse(text).map(sort_key),
        };
        keys.iter().map(magnitude).collect()
    }

    /// Whether the values nearly always rise, or nearly always fall, from row to row.
    pub fn is_ordered(&self) -> bool {
        const ORDERED_SHARE: f64 = 0.9;
        let keys = self.keys();
        let magnitudes = self.magnitudes(&keys);
        let step = |row: usize| match &magnitudes {
            Some(magnitudes) => magnitudes[row].cmp(&magnitudes[row - 1]),
            None => keys[row].cmp(&keys[row - 1]),
        };
        let rises = (1..keys.len()).filter(|row| step(*row).is_gt()).count();
        let falls = (1..keys.len()).filter(|row| step(*row).is_lt()).count();
        rises.max(falls) as f64 >= ORDERED_SHARE * (rises + falls) as f64
    }

    /// At most this many rows, evenly spaced.
    pub fn sample(&self, most: usize) -> Column {
        let rows = self.values.len();
        let taken = self.values.len().min(most);
        let picked = || (0..taken).map(|index| index * rows / taken);
        Column {
            name: self.name.clone(),
            values: picked().filter_map(|row| self.values.get(row).cloned()).collect(),
            moments: picked().filter_map(|row| self.moments.get(row).copied()).collect(),
        }
    }

    /// A table for the simulation, with this column as its shard key.
    pub fn table(&self) -> Table {
        let keys = self.keys();
        let magnitudes = self.magnitudes(&keys);
        let order =
            |row: usize| (magnitudes.as_ref().map(|magnitudes| magnitudes[row]), &keys[row]);
        // One row for each value, in the order of the values.
        let mut examples: Vec<usize> = Vec::new();
        for row in 0..keys.len() {
            if let Err(place) =
                examples.binary_search_by_key(&order(row), |example| order(*example))
            {
                examples.insert(place, row);
            }
        }
        let rank = |row| examples.partition_point(|example| order(*example) < order(row)) as u32;
        Table {
            key_name: self.name.clone(),
            values: examples
                .iter()
                .map(|row| Value { key: keys[*row].clone(), label: label(&self.values[*row]) })
                .collect(),
            ranks: (0..keys.len()).map(rank).collect(),
            orders: Vec::new(),
        }
    }

    /// The name, and a line for each row. A tab and the moment follow the value, if there are
    /// moments.
    pub fn to_lines(&self) -> String {
        let mut text = self.name.clone();
        for (row, value) in self.values.iter().enumerate() {
            text.push('\n');
            text += value;
            if let Some(moment) = self.moments.get(row) {
                text += &format!("\t{moment}");
            }
        }
        text
    }

    /// Reads what `to_lines` writes.
    pub fn from_lines(text: &str) -> Result<Column, String> {
        let mut lines = text.split('\n');
        let mut column =
            Column { name: brief(lines.next().unwrap_or_default()), ..Column::default() };
        let has_moments = text.contains('\t');
        for line in lines {
            let (value, moment) = line.split_once('\t').unwrap_or((line, ""));
            column.values.push(value.into());
            if has_moments {
                let moment =
                    moment.parse().map_err(|_| "each row needs a whole number after its tab")?;
                column.moments.push(moment);
            }
        }

        if column.values.len() < FEWEST_ROWS {
            return Err(format!(
                "write the column’s name and at least {FEWEST_ROWS} rows, each on a line of its own"
            ));
        }
        Ok(column)
    }
}
