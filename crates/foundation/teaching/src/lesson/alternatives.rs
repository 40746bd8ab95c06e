//! A step's table of alternatives: several variants of its run, with the same results of each.
//!
//! ```text
//! - Row: `write=through` Write-through
//! - Row: `write=back&flush=100` Write-back
//! - Column: `hits` Hit ratio
//! - Column: `lost` Writes lost
//! - Fault: `do=1s:crash(1);1001ms:restart(1)` Crash the cache
//! ```
//!
//! Each row is a run of its own. The picture shows one of them, and the step's controls and the
//! fault apply to all.

use super::own::{MOST_COLUMNS, MOST_ROWS};
use super::{Attempt, Step};
use crate::ending::{Outlook, outlook};
use crate::handout::MOST_REFINEMENTS;
use crate::prose::{self, Piece, pieces};
use explainer::{Entry, Opened, Player, Readout};
use link::Link;
use std::collections::BTreeMap;

/// A step's lines `Row`, `Column` and `Fault`. Each has the text between its backticks, and a label.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct TableLines {
    pub rows: Vec<(String, String)>,
    pub columns: Vec<(String, String)>,
    pub fault: Option<(String, String)>,
}

/// The settings and actions by which a row or the fault changes a run.
pub struct Variant<'a> {
    pub label: &'a str,
    changes: Link,
}

impl<'a> Variant<'a> {
    fn read((parameters, label): &'a (String, String)) -> Result<Variant<'a>, String> {
        let (changes, complaints) = link::parse(&format!("#/?{}", parameters.trim()));
        match complaints.first() {
            Some(complaint) => Err(format!("{}: {}", complaint.part, complaint.why)),
            None => Ok(Variant { label, changes }),
        }
    }

    pub fn is_in(&self, run: &Link) -> bool {
        self.changes.parts.iter().all(|part| run.parts.contains(part))
            && self.changes.actions.iter().all(|action| run.actions.contains(action))
    }

    fn sets(&self, key: &str) -> bool {
        self.changes.parts.iter().any(|(own_key, _)| own_key == key)
    }

    fn remove_from(&self, run: &mut Link) {
        run.parts.retain(|(key, _)| !self.sets(key));
        run.actions.retain(|action| !self.changes.actions.contains(action));
    }

    fn add_to(&self, run: &mut Link) {
        self.remove_from(run);
        run.parts.extend(self.changes.parts.iter().cloned());
        for (at, action) in &self.changes.actions {
            let position = run.actions.partition_point(|(earlier, _)| earlier <= at);
            run.actions.insert(position, (*at, action.clone()));
        }
    }
}

pub struct Alternatives<'a> {
    pub rows: Vec<Variant<'a>>,
    /// The key of each column's readout, and its heading.
    pub columns: &'a [(String, String)],
    pub fault: Option<Variant<'a>>,
}

/// The readout in each column of one row. `None` if the row's run does not have it.
pub type Cells = Vec<Option<Readout>>;

impl<'a> Alternatives<'a> {
    /// `None` if the step has no table.
    pub fn read(lines: &'a TableLines) -> Result<Option<Alternatives<'a>>, String> {
        if *lines == TableLines::default() {
            return Ok(None);
        }
        if !(2..=MOST_ROWS).contains(&lines.rows.len()) {
            return Err(format!("write 2 to {MOST_ROWS} lines “Row”"));
        }
        if !(1..=MOST_COLUMNS).contains(&lines.columns.len()) {
            return Err(format!("write 1 to {MOST_COLUMNS} lines “Column”"));
        }
        Ok(Some(Alternatives {
            rows: lines.rows.iter().map(Variant::read).collect::<Result<_, _>>()?,
            columns: &lines.columns,
            fault: lines.fault.as_ref().map(Variant::read).transpose()?,
        }))
    }

    /// The index of the row that a run shows. If one row's changes include another's, it wins.
    pub fn row_of(&self, run: &Link) -> Option<usize> {
        let matching = self.rows.iter().enumerate().filter(|(_, row)| row.is_in(run));
        let size = |row: &Variant| row.changes.parts.len() + row.changes.actions.len();
        matching.max_by_key(|(_, row)| size(row)).map(|(index, _)| index)
    }

    /// Turns the run of any row into that of the row with this index.
    pub fn choose_row(&self, index: usize, run: &mut Link) {
        for row in &self.rows {
            row.remove_from(run);
        }
        if let Some(row) = self.rows.get(index) {
            row.add_to(run);
        }
    }

    /// Switching the fault off restores the settings of `original`, the step's own run.
    pub fn switch_fault(&self, is_on: bool, run: &mut Link, original: &Link) {
        let Some(fault) = &self.fault else { return };
        if is_on {
            fault.add_to(run);
        } else {
            fault.remove_from(run);
            run.parts.extend(original.parts.iter().filter(|(key, _)| fault.sets(key)).cloned());
        }
    }

    /// The link of a row's run, with the reader's other changes, at the end of the step.
    pub fn link_of_row(&self, index: usize, attempt: &Attempt) -> Link {
        let mut link = attempt.link_at(attempt.until);
        self.choose_row(index, &mut link);
        link
    }

    /// Computes a row in one piece. To compute it in slices, use [`RowRun`].
    pub fn cells(&self, entry: &Entry, index: usize, attempt: &Attempt) -> Cells {
        let mut run = RowRun::new(self, (entry.open)(&self.link_of_row(index, attempt)));
        while run.refine() {}
        run.cells()
    }

    pub fn all_cells(&self, entry: &Entry, attempt: &Attempt) -> Vec<Cells> {
        (0..self.rows.len()).map(|index| self.cells(entry, index, attempt)).collect()
    }

    /// The computed table as Markdown, for paper and for the terminal.
    pub fn markdown(&self, entry: &Entry, attempt: &Attempt) -> String {
        let line = |first: &str, others: Vec<String>| {
            let escaped: Vec<_> = others.iter().map(|text| prose::with_links_only(text)).collect();
            format!("| {} | {} |\n", prose::with_links_only(first), escaped.join(" | "))
        };
        let mut table = line("", self.columns.iter().map(|(_, label)| label.clone()).collect());
        table += &line("---", vec!["---".into(); self.columns.len()]);
        for (row, cells) in self.rows.iter().zip(self.all_cells(entry, attempt)) {
            table += &line(row.label, cells.iter().map(cell_text).collect());
        }
        table
    }
}

pub fn cell_text(cell: &Option<Readout>) -> String {
    match cell {
        Some(readout) if readout.text != "–" => prose::with_unit(readout),
        _ => "–".into(),
    }
}

/// The run of one row, at the moment at which its results are finished.
pub struct RowRun<'a> {
    columns: &'a [(String, String)],
    /// `None` if a setting or an action is impossible in this row.
    run: Option<Box<dyn Player>>,
    /// The keys of the results that are still growing when the run ends.
    unfinished: Vec<&'a str>,
    refinements: usize,
}

impl<'a> RowRun<'a> {
    /// Takes the opened [`Alternatives::link_of_row`], and lets it run on while a result grows.
    pub fn new(table: &Alternatives<'a>, (mut run, complaints): Opened) -> RowRun<'a> {
        let mut unfinished = Vec::new();
        if run.is_playable() {
            let mut end = run.now();
            for (key, _) in table.columns {
                match outlook_of_column(&mut *run, key) {
                    Outlook::FinishesAt(moment) => end = end.max(moment),
                    Outlook::NeverFinishes => unfinished.push(key.as_str()),
                    Outlook::Finished | Outlook::Momentary => {}
                }
            }
            run.seek(end);
        }
        let run = complaints.is_empty().then_some(run);
        RowRun { columns: table.columns, run, unfinished, refinements: 0 }
    }

    /// Draws more random samples, if the results come from samples. Returns `false` when done.
    pub fn refine(&mut self) -> bool {
        self.refinements += 1;
        self.refinements <= MOST_REFINEMENTS && self.run.as_mut().is_some_and(|run| run.refine())
    }

    pub fn cells(&self) -> Cells {
        let readouts = self.run.as_ref().map(|run| run.readouts()).unwrap_or_default();
        let cell = |(key, _): &(String, String)| {
            let readout = readouts.iter().find(|readout| readout.key == key)?.clone();
            let is_unfinished = self.unfinished.contains(&readout.key);
            Some(if is_unfinished { readout.at_least() } else { readout })
        };
        self.columns.iter().map(cell).collect()
    }
}

/// What becomes of the readout `key` after the run's present moment.
pub(super) fn outlook_of_column(run: &mut dyn Player, key: &str) -> Outlook {
    let value = |run: &dyn Player| run.readouts().into_iter().find(|it| it.key == key)?.value;
    let (now, end) = (run.now(), run.end());
    outlook(run, &value, now, end)
}

/// A placeholder that quotes a cell: `{lost@2}` is the column `lost` of the second row, and
/// `{lost@2+fault}` is the same with the fault.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct CellName<'a> {
    pub column: &'a str,
    /// Counted from 0.
    pub row: usize,
    pub has_fault: bool,
}

impl<'a> CellName<'a> {
    /// `None` if the key of a placeholder names no cell.
    pub fn read(key: &'a str) -> Option<CellName<'a>> {
        let (column, rest) = key.split_once('@')?;
        let number = rest.strip_suffix("+fault").unwrap_or(rest);
        let row = number.parse::<usize>().ok()?.checked_sub(1)?;
        Some(CellName { column, row, has_fault: number != rest })
    }

    /// The cells that some texts quote, each with the key of its placeholder.
    pub fn all_in(texts: &[&'a str]) -> Vec<(&'a str, CellName<'a>)> {
        let named = |piece| match piece {
            Piece::Readout(key, _) => Some((key, CellName::read(key)?)),
            _ => None,
        };
        texts.iter().flat_map(|text| pieces(text)).filter_map(named).collect()
    }
}

impl Step {
    /// `None` if the step has no table, or one with a mistake.
    pub fn alternatives(&self) -> Option<Alternatives<'_>> {
        Alternatives::read(&self.metadata.table).ok()?
    }

    /// The cells that the step's texts quote, as readouts with the keys of their placeholders.
    pub fn quoted_cells(&self, entry: &Entry) -> Vec<Readout> {
        let Some(table) = self.alternatives() else { return Vec::new() };
        let mut computed = BTreeMap::new();
        let quote = |(key, name): (&'static str, CellName)| {
            let cells = computed.entry((name.row, name.has_fault)).or_insert_with(|| {
                let mut attempt = self.attempt();
                table.switch_fault(name.has_fault, &mut attempt.link, &self.link());
                table.cells(entry, name.row, &attempt)
            });
            let cell = cells.iter().flatten().find(|readout| readout.key == name.column)?;
            Some(Readout { key, ..cell.clone() })
        };
        CellName::all_in(&[self.lead, self.text]).into_iter().filter_map(quote).collect()
    }
}
