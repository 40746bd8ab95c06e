//! Cuts one column of a row group into pages, with pyarrow’s default limits. Rows hold *ranks*,
//! which are indexes into the column's sorted values. A *code* is an index into a chunk's
//! dictionary.

use super::{Encoding, encodings, metadata};
use crate::model::shrink::code_bits;
use crate::model::table::{Column, Kind, NULL_RANK};
use std::ops::Range;

const PAGE_ROWS: usize = 20_000;
/// At this size a page ends, and a dictionary is given up for the rest of its chunk.
const PAGE_BYTES: usize = 1 << 20;
/// Sizes are checked each time after this many rows.
const BATCH_ROWS: usize = 1_024;
const NO_CODE: u32 = u32::MAX;

#[derive(Default)]
pub struct Pages {
    /// Empty if the chunk has no dictionary.
    pub dictionary: Vec<u8>,
    pub data: Vec<u8>,
    /// The encoding of each data page.
    pub encodings: Vec<Encoding>,
}

/// Writes the chunks of one column.
pub struct ColumnWriter<'a> {
    pub column: &'a Column,
    encoding: Encoding,
    /// The code of each rank in the current chunk. It is kept so that a small chunk of a long
    /// column costs little.
    code_of: Vec<u32>,
}

impl<'a> ColumnWriter<'a> {
    /// `Delta` is for whole numbers, and leaves texts and doubles plain.
    pub fn new(column: &'a Column, encoding: Encoding) -> ColumnWriter<'a> {
        let encoding =
            if encoding == Encoding::Delta && matches!(column.kind, Kind::Text | Kind::Double) {
                Encoding::Plain
            } else {
                encoding
            };
        ColumnWriter { column, encoding, code_of: vec![NO_CODE; column.values.len()] }
    }

    pub fn chunk(&mut self, mut rows: Range<usize>) -> Pages {
        let mut pages = Pages::default();
        if self.encoding == Encoding::Dictionary {
            self.write_coded(&mut rows, &mut pages);
        }

        while !rows.is_empty() {
            let ranks = next_page(self.column, &rows);
            if self.encoding == Encoding::Delta {
                let numbers: Vec<_> =
                    ranks.iter().filter_map(|rank| self.column.value(*rank).number()).collect();
                self.add_page(
                    &mut pages,
                    &mut rows,
                    ranks.len(),
                    Encoding::Delta,
                    &encodings::deltas(&numbers, self.column.kind),
                );
                continue;
            }

            let mut body = Vec::new();
            let mut taken = 0;
            for batch in ranks.chunks(BATCH_ROWS) {
                batch.iter().for_each(|rank| {
                    encodings::plain(self.column.value(*rank), self.column.kind, &mut body)
                });
                taken += batch.len();
                if body.len() >= PAGE_BYTES {
                    break;
                }
            }
            self.add_page(&mut pages, &mut rows, taken, Encoding::Plain, &body);
        }
        pages
    }

    /// Takes rows from the front until none is left or the dictionary is full.
    fn write_coded(&mut self, rows: &mut Range<usize>, pages: &mut Pages) {
        let mut entries = Vec::new();
        let mut dictionary = Vec::new();
        while rows.start < rows.end && dictionary.len() < PAGE_BYTES {
            let mut codes = Vec::new();
            let mut taken = 0;
            for batch in next_page(self.column, rows).chunks(BATCH_ROWS) {
                taken += batch.len();
                for &rank in batch.iter().filter(|rank| **rank != NULL_RANK) {
                    let code = &mut self.code_of[rank as usize];
                    if *code == NO_CODE {
                        *code = entries.len() as u32;
                        entries.push(rank);
                        encodings::plain(
                            self.column.value(rank),
                            self.column.kind,
                            &mut dictionary,
                        );
                    }
                    codes.push(u64::from(*code));
                }

                if dictionary.len() >= PAGE_BYTES {
                    break;
                }
            }

            let body = encodings::codes(
                &codes,
                if entries.is_empty() { 0 } else { code_bits(entries.len()) },
            );
            self.add_page(pages, rows, taken, Encoding::Dictionary, &body);
        }

        entries.iter().for_each(|rank| self.code_of[*rank as usize] = NO_CODE);
        pages.dictionary =
            [metadata::dictionary_header(entries.len(), dictionary.len()), dictionary].concat();
    }

    /// Appends a data page with the first `taken` of `rows`, and removes these from `rows`.
    fn add_page(
        &self,
        pages: &mut Pages,
        rows: &mut Range<usize>,
        taken: usize,
        encoding: Encoding,
        body: &[u8],
    ) {
        let page = rows.start..rows.start + taken;
        let levels = if self.column.has_nulls {
            encodings::levels(&self.column.ranks[page.clone()])
        } else {
            Vec::new()
        };
        pages.data.extend(metadata::page_header(
            self.column,
            page,
            encoding,
            levels.len(),
            body.len(),
        ));
        pages.data.extend(levels);
        pages.data.extend_from_slice(body);
        pages.encodings.push(encoding);
        rows.start += taken;
    }
}

fn next_page<'a>(column: &'a Column, rows: &Range<usize>) -> &'a [u32] {
    &column.ranks[rows.start..rows.end.min(rows.start + PAGE_ROWS)]
}
