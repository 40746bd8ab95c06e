//! Reads rows as database clients, dumps and data frames print them, with a module for each form.
//!
//! Unlike in CSV, the form itself shows what the column names are, for example by a rule below
//! them. So the names need not be familiar ones.

mod commands;
mod expanded;
mod grid;
mod inserts;
mod listing;
mod margin;
mod wal;

pub use margin::{is_box_drawing, is_margin, is_partial, is_remark, is_rule, row_count};

use super::row::Texts;
use commands::Commands;
use expanded::Expanded;
use grid::Grid;
use inserts::Inserts;
use listing::Listing;

/// How many lines may be above a result, such as the lines of its query.
const MOST_LINES_ABOVE: usize = 30;

/// The form of a printed table, and how far it has been read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Printed {
    /// A row on each line, in aligned columns.
    Grid(Grid),
    /// A field on each line.
    Expanded(Expanded),
    /// An SQL dump.
    Inserts(Inserts),
    /// Commands of YCSB or HBase.
    Commands(Commands),
    /// A list from redis-cli, R or NumPy.
    Listing(Listing),
    /// RocksDB's write-ahead log.
    Wal,
}

impl Printed {
    /// Recognises the form by the first lines. `more_lines` has more of them, because a dump may
    /// begin with a long schema.
    pub fn of(lines: &[&str], more_lines: &[&str]) -> Option<Printed> {
        Expanded::of(lines)
            .map(Printed::Expanded)
            .or_else(|| Listing::of(lines).map(Printed::Listing))
            .or_else(|| Grid::of(lines).map(Printed::Grid))
            .or_else(|| Inserts::of(more_lines).map(Printed::Inserts))
            .or_else(|| Commands::of(lines).map(Printed::Commands))
            .or_else(|| wal::is_dump(lines).then_some(Printed::Wal))
    }

    /// The names of the columns.
    pub fn names(&self) -> Vec<String> {
        match self {
            Printed::Grid(grid) => grid.names.clone(),
            Printed::Expanded(expanded) => expanded.names.clone(),
            Printed::Inserts(inserts) => inserts.names.clone(),
            Printed::Commands(_) => commands::NAMES.map(String::from).into(),
            Printed::Listing(listing) => {
                listing.names().iter().copied().map(String::from).collect()
            }
            Printed::Wal => wal::NAMES.map(String::from).into(),
        }
    }

    /// Whether a row has begun and not ended.
    pub fn is_open(&self) -> bool {
        match self {
            Printed::Expanded(expanded) => expanded.is_open(),
            Printed::Inserts(inserts) => inserts.is_open(),
            Printed::Grid(_) | Printed::Commands(_) | Printed::Listing(_) | Printed::Wal => false,
        }
    }

    /// Calls `on_row` for each row that ends in this line.
    pub fn line(&mut self, line: &str, on_row: &mut dyn FnMut(&Texts)) -> Result<(), String> {
        match self {
            Printed::Grid(grid) => grid.line(line, on_row),
            Printed::Expanded(expanded) => expanded.line(line, on_row),
            Printed::Inserts(inserts) => inserts.line(line, on_row),
            Printed::Commands(commands) => commands.line(line, on_row),
            Printed::Listing(listing) => listing.line(line, on_row),
            Printed::Wal => wal::line(line, on_row),
        }
    }
}
