//! Writes Parquet files as pyarrow does without compression. Only a column with nulls is declared
//! nullable.

mod encodings;
mod metadata;
mod pages;

use super::table::{Chunk, Column, Group, Table, split};
use pages::ColumnWriter;
use std::ops::Range;

const MAGIC: &[u8] = b"PAR1";

/// The numbers are Parquet’s.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Encoding {
    Plain = 0,
    Delta = 5,
    Dictionary = 8,
}

impl Encoding {
    const ALL: [Encoding; 3] = [Encoding::Plain, Encoding::Delta, Encoding::Dictionary];

    /// Tries each encoding on a column that is cut into this many row groups.
    pub fn smallest(column: &Column, groups: usize) -> Encoding {
        let bytes = |encoding: &Encoding| {
            let mut writer = ColumnWriter::new(column, *encoding);
            let chunks = split(0..column.ranks.len(), groups).map(|rows| writer.chunk(rows));
            chunks.map(|pages| pages.dictionary.len() + pages.data.len()).sum::<usize>()
        };
        Encoding::ALL.into_iter().min_by_key(bytes).unwrap_or(Encoding::Plain)
    }
}

/// What a reader learns from a file’s footer.
#[derive(Clone, Hash)]
pub struct File {
    pub groups: Vec<Group>,
    /// With the footer’s length and the closing mark.
    pub footer_bytes: u64,
    pub bytes: u64,
}

pub struct Writer<'a> {
    table: &'a Table,
    columns: Vec<ColumnWriter<'a>>,
}

impl<'a> Writer<'a> {
    /// Takes an encoding for each column.
    pub fn new(table: &'a Table, encodings: &[Encoding]) -> Writer<'a> {
        let columns = table
            .columns
            .iter()
            .zip(encodings)
            .map(|(column, encoding)| ColumnWriter::new(column, *encoding));
        Writer { table, columns: columns.collect() }
    }

    /// Writes some rows as one file, and returns its outline and its bytes.
    pub fn file(&mut self, rows: Range<usize>, group_count: usize) -> (File, Vec<u8>) {
        let mut out = MAGIC.to_vec();
        let mut groups = Vec::new();
        let mut group_entries = Vec::new();
        for rows in split(rows.clone(), group_count) {
            let start = out.len();
            let mut chunks = Vec::new();
            let mut chunk_entries = Vec::new();
            for writer in &mut self.columns {
                let pages = writer.chunk(rows.clone());
                let offset = out.len();
                let bounds = writer.column.bounds(rows.clone());
                chunk_entries.push(metadata::chunk(
                    writer.column,
                    rows.clone(),
                    &bounds,
                    &pages,
                    offset,
                ));
                out.extend(pages.dictionary);
                out.extend(pages.data);
                chunks.push(Chunk { bytes: (out.len() - offset) as u64, bounds });
            }
            group_entries.push(metadata::group(&chunk_entries, rows.len(), start..out.len()));
            groups.push(Group { rows, chunks });
        }

        let footer = metadata::footer(self.table, rows.len(), &group_entries);
        let footer = [&footer[..], &(footer.len() as u32).to_le_bytes(), MAGIC].concat();
        out.extend_from_slice(&footer);
        (File { groups, footer_bytes: footer.len() as u64, bytes: out.len() as u64 }, out)
    }
}
