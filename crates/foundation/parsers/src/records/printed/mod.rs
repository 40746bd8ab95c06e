//! Tables as databases and data frames print them. Their form shows which line has the names, so no
//! name need be known.

mod commands;
mod expanded;
mod grid;
mod inserts;
mod listing;
mod margin;
mod wal;

pub use margin::{is_box, is_margin, is_partial, is_remark, is_rule, row_count};

use super::row::Texts;
use commands::Commands;
use expanded::Expanded;
use grid::Grid;
use inserts::Inserts;
use listing::Listing;

/// How many lines may stand above a result, such as those of its query.
const MOST_LINES_ABOVE: usize = 30;

/// The form of a printed table, and how far it has been read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Printed {
    Grid(Grid),
    Expanded(Expanded),
    Inserts(Inserts),
    Commands(Commands),
    Listing(Listing),
    Wal,
}

impl Printed {
    /// `document` has more lines than `lines`, because a dump may begin with a long schema.
    pub fn of(lines: &[&str], document: &[&str]) -> Option<Printed> {
        Expanded::of(lines)
            .map(Printed::Expanded)
            .or_else(|| Listing::of(lines).map(Printed::Listing))
            .or_else(|| Grid::of(lines).map(Printed::Grid))
            .or_else(|| Inserts::of(document).map(Printed::Inserts))
            .or_else(|| Commands::of(lines).map(Printed::Commands))
            .or_else(|| wal::is_dump(lines).then_some(Printed::Wal))
    }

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

    /// Calls `take` for each row that ends in this line.
    pub fn line(&mut self, line: &str, take: &mut dyn FnMut(&Texts)) -> Result<(), String> {
        match self {
            Printed::Grid(grid) => grid.line(line, take),
            Printed::Expanded(expanded) => expanded.line(line, take),
            Printed::Inserts(inserts) => inserts.line(line, take),
            Printed::Commands(commands) => commands.line(line, take),
            Printed::Listing(listing) => listing.line(line, take),
            Printed::Wal => wal::line(line, take),
        }
    }
}
