//! A table in memory, and the questions that are put to it.

use std::collections::BTreeMap;
use std::ops::{Range, RangeInclusive};
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Cell {
    Number(i64),
    Text(String),
    Null,
}

/// The rank of a missing value, which sorts last.
pub const NULL_RANK: u32 = u32::MAX;

/// A column’s type. All but texts are held as `Cell::Number`.
#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub enum Kind {
    Integer,
    Double,
    /// In days.
    Date,
    /// In milliseconds.
    Timestamp,
    Text,
}

/// Turns the bits of a double into a whole number that sorts as the double does, and back.
pub fn flip_if_negative(bits: i64) -> i64 {
    if bits < 0 { bits ^ i64::MAX } else { bits }
}

impl Cell {
    pub fn double(number: f64) -> Cell {
        Cell::Number(if number == 0.0 { 0 } else { flip_if_negative(number.to_bits() as i64) })
    }

    pub fn number(&self) -> Option<i64> {
        if let Cell::Number(number) = self { Some(*number) } else { None }
    }
}

#[derive(Clone, Hash)]
pub struct Column {
    pub name: String,
    /// The different values in ascending order. None of them is null.
    pub values: Rc<[Cell]>,
    /// For each row, the index of its value. Comparing ranks is comparing values.
    pub ranks: Vec<u32>,
    /// With 2, the number 1250 stands for 12.50.
    pub decimals: u32,
    pub kind: Kind,
    pub has_nulls: bool,
    /// For doubles, dates and timestamps: how each of `values` was written.
    pub spellings: Rc<[String]>,
}

impl Column {
    pub fn new(name: &str, cells: &[Cell]) -> Column {
        let mut rank_of = BTreeMap::new();
        for cell in cells.iter().filter(|cell| **cell != Cell::Null) {
            rank_of.insert(cell, 0);
        }
        rank_of.values_mut().zip(0..).for_each(|(rank, index)| *rank = index);
        let ranks =
            cells.iter().map(|cell| rank_of.get(cell).copied().unwrap_or(NULL_RANK)).collect();
        Column::ranked(name, rank_of.into_keys().cloned().collect(), ranks)
    }

    pub fn ranked(name: &str, values: Vec<Cell>, ranks: Vec<u32>) -> Column {
        let kind =
            if matches!(values.first(), Some(Cell::Text(_))) { Kind::Text } else { Kind::Integer };
        let has_nulls = ranks.contains(&NULL_RANK);
        Column {
            name: name.into(),
            values: values.into(),
            ranks,
            decimals: 0,
            kind,
            has_nulls,
            spellings: Rc::new([]),
        }
    }

    pub fn value(&self, rank: u32) -> &Cell {
        self.values.get(rank as usize).unwrap_or(&Cell::Null)
    }

    pub fn nulls_in(&self, rows: Range<usize>) -> usize {
        if self.has_nulls {
            self.ranks[rows].iter().filter(|rank| **rank == NULL_RANK).count()
        } else {
            0
        }
    }

    pub fn cell(&self, row: usize) -> &Cell {
        self.value(self.ranks[row])
    }

    pub fn is_text(&self) -> bool {
        self.kind == Kind::Text
    }

    /// The ranks of the minimum and the maximum of some rows. Empty if all are null.
    pub fn bounds(&self, rows: Range<usize>) -> RangeInclusive<u32> {
        let mut least = u32::MAX;
        let mut most = 0;
        for &rank in self.ranks[rows].iter().filter(|rank| **rank != NULL_RANK) {
            least = least.min(rank);
            most = most.max(rank);
        }
        least..=most
    }

    /// Whether rows with these bounds can hold a value. This is all that a reader knows without
    /// reading them.
    pub fn may_hold(&self, bounds: &RangeInclusive<u32>, wanted: &Cell) -> bool {
        !bounds.is_empty()
            && (self.value(*bounds.start())..=self.value(*bounds.end())).contains(&wanted)
    }

    pub fn written(&self, cell: &Cell) -> String {
        if let Some(spelling) =
            self.values.binary_search(cell).ok().and_then(|rank| self.spellings.get(rank))
        {
            return spelling.clone();
        }

        match cell {
            Cell::Null => "null".into(),
            Cell::Text(text) => text.clone(),
            Cell::Number(number) if self.decimals == 0 => number.to_string(),
            Cell::Number(number) => {
                let unit = 10u64.pow(self.decimals);
                let size = number.unsigned_abs();
                let sign = if *number < 0 { "-" } else { "" };
                format!(
                    "{sign}{}.{:0digits$}",
                    size / unit,
                    size % unit,
                    digits = self.decimals as usize
                )
            }
        }
    }

    /// The inverse of `written`.
    pub fn parse(&self, text: &str) -> Option<Cell> {
        match self.kind {
            Kind::Text => Some(Cell::Text(text.into())),
            Kind::Integer => parse_scaled_decimal(text, self.decimals).map(Cell::Number),
            _ => self
                .spellings
                .iter()
                .position(|spelling| spelling == text)
                .map(|rank| self.values[rank].clone()),
        }
    }
}

/// A decimal number as a whole one: “12.5” with 2 decimals is 1250.
pub fn parse_scaled_decimal(text: &str, decimals: u32) -> Option<i64> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    if fraction.starts_with(['+', '-']) {
        return None;
    }
    let zeros = decimals.checked_sub(fraction.len() as u32)?;
    [whole, fraction].concat().parse::<i64>().ok()?.checked_mul(10i64.checked_pow(zeros)?)
}

/// At least one column and one row.
#[derive(Clone, Hash)]
pub struct Table {
    pub columns: Vec<Column>,
    /// The column that queries add up. Without one, they count rows.
    pub summed: Option<usize>,
}

#[derive(Clone, Debug, PartialEq, Hash)]
pub enum Query {
    /// Adds up all rows.
    Total,
    /// Adds up the rows in which a column has a value.
    Where(usize, Cell),
    /// Fetches the whole row at a position.
    Row(usize),
}

impl Table {
    pub fn rows(&self) -> usize {
        self.columns.first().map_or(0, |column| column.ranks.len())
    }

    /// The rows in the order of their keys. Rows with equal keys keep their order.
    pub fn ordered_by(&self, keys: &[u64]) -> Table {
        let order = sim::order::sorted_by_key(0..keys.len(), |row| keys[*row]);
        let mut table = self.clone();
        for column in &mut table.columns {
            column.ranks = order.iter().map(|row| column.ranks[*row]).collect();
        }
        table
    }

    pub fn sorted_by(&self, column: usize) -> Table {
        self.ordered_by(
            &self.columns[column].ranks.iter().map(|rank| u64::from(*rank)).collect::<Vec<_>>(),
        )
    }

    pub fn needs_column(&self, query: &Query, column: usize) -> bool {
        match query {
            Query::Total => self.summed == Some(column),
            Query::Where(filter, _) => *filter == column || self.summed == Some(column),
            Query::Row(_) => true,
        }
    }

    pub fn needs_row(&self, query: &Query, row: usize) -> bool {
        match query {
            Query::Total => true,
            Query::Where(filter, wanted) => self.columns[*filter].cell(row) == wanted,
            Query::Row(wanted) => row == *wanted,
        }
    }

    pub fn needs_group(&self, query: &Query, group: &Group) -> bool {
        match query {
            Query::Total => self.summed.is_some(),
            Query::Where(filter, wanted) => {
                self.columns[*filter].may_hold(&group.chunks[*filter].bounds, wanted)
            }
            Query::Row(row) => group.rows.contains(row),
        }
    }

    /// The chunks of a row group that a query reads, each with its column.
    pub fn needed_chunks<'a>(
        &'a self,
        query: &'a Query,
        group: &'a Group,
    ) -> impl Iterator<Item = (usize, &'a Chunk)> {
        let is_needed = self.needs_group(query, group);
        group
            .chunks
            .iter()
            .enumerate()
            .filter(move |(column, _)| is_needed && self.needs_column(query, *column))
    }
}

/// A row group: some rows, stored column by column.
#[derive(Clone, Hash)]
pub struct Group {
    pub rows: Range<usize>,
    pub chunks: Vec<Chunk>,
}

/// One column of one row group.
#[derive(Clone, Hash)]
pub struct Chunk {
    pub bytes: u64,
    pub bounds: RangeInclusive<u32>,
}

impl Group {
    pub fn bytes(&self) -> u64 {
        self.chunks.iter().map(|chunk| chunk.bytes).sum()
    }
}

/// Cuts rows into nearly equal parts, none of them empty.
pub fn split(rows: Range<usize>, parts: usize) -> impl Iterator<Item = Range<usize>> {
    let first = rows.start;
    let count = rows.len();
    let parts = parts.min(rows.len());
    (0..parts).map(move |part| first + count * part / parts..first + count * (part + 1) / parts)
}
