//! A small table as bare bytes, by rows or by columns, and what a query reads of it.

use super::table::{Cell, Chunk, Column, Group, Query, Table, split};

/// The size of a number, and of the length before a text.
pub const NUMBER_BYTES: u64 = 4;

pub fn bytes_of(cell: &Cell) -> u64 {
    match cell {
        Cell::Text(text) => NUMBER_BYTES + text.len() as u64,
        _ => NUMBER_BYTES,
    }
}

/// A cell at its place in the file.
#[derive(Clone, Copy)]
pub struct Stored {
    pub row: usize,
    pub column: usize,
    pub bytes: u64,
    pub is_read: bool,
}

fn stored_cell(
    table: &Table,
    query: &Query,
    row: usize,
    column: usize,
    is_scanned: bool,
) -> Stored {
    let is_read = if let Query::Row(wanted) = query { *wanted == row } else { is_scanned };
    Stored { row, column, bytes: bytes_of(table.columns[column].cell(row)), is_read }
}

/// Without an index, a sum scans all rows.
pub fn by_rows(table: &Table, query: &Query) -> Vec<Stored> {
    let width = table.columns.len();
    (0..table.rows() * width)
        .map(|cell| stored_cell(table, query, cell / width, cell % width, true))
        .collect()
}

pub fn by_columns(table: &Table, query: &Query, group: &Group) -> Vec<Stored> {
    let mut cells = Vec::new();
    for column in 0..table.columns.len() {
        let is_scanned = table.needs_group(query, group) && table.needs_column(query, column);
        cells.extend(
            group.rows.clone().map(|row| stored_cell(table, query, row, column, is_scanned)),
        );
    }
    cells
}

pub fn groups(table: &Table, count: usize) -> Vec<Group> {
    let group = |rows: std::ops::Range<usize>| {
        let chunk = |column: &Column| Chunk {
            bytes: rows.clone().map(|row| bytes_of(column.cell(row))).sum(),
            bounds: column.bounds(rows.clone()),
        };
        Group { chunks: table.columns.iter().map(chunk).collect(), rows }
    };
    split(0..table.rows(), count).map(group).collect()
}

pub fn bytes_read(cells: &[Stored]) -> u64 {
    cells.iter().filter(|cell| cell.is_read).map(|cell| cell.bytes).sum()
}

/// How many separate stretches of the file are read.
pub fn places_read(cells: &[Stored]) -> usize {
    cells.split(|cell| !cell.is_read).filter(|stretch| !stretch.is_empty()).count()
}
