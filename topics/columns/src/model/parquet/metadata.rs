//! Writes Parquet's page headers and footer, which are Thrift structs. Each function's comment
//! names its struct in the format's `parquet.thrift`. In a call such as `.i32(2, bytes)`, the first
//! argument is the field's number there.

use super::pages::Pages;
use super::{Encoding, encodings};
use crate::model::table::{Cell, Column, Kind, Table};
use crate::model::thrift::{self, BINARY, I32, I64, STRUCT, Struct};
use crate::model::varint;
use std::ops::{Range, RangeInclusive};

/// The writer’s name counts towards the size of each footer.
const CREATED_BY: &str = "parquet-cpp-arrow version 27.0.0";
const FORMAT_VERSION: usize = 2;
const DATA_PAGE: usize = 0;
const DICTIONARY_PAGE: usize = 2;
const DATA_PAGE_V2: usize = 3;
const INT32: usize = 1;
const INT64: usize = 2;
const DOUBLE: usize = 5;
const BYTE_ARRAY: usize = 6;
const REQUIRED: usize = 0;
const OPTIONAL: usize = 1;
const UTF8: usize = 0;
const DATE: usize = 6;
const TIMESTAMP_MILLIS: usize = 9;
const UNCOMPRESSED: usize = 0;
/// Levels mark missing and nested values. Their encoding is listed even if there are none.
const LEVEL_ENCODING: usize = 3;
const REPETITION_LEVEL_BYTES: usize = 0;

fn physical_type(column: &Column) -> usize {
    match column.kind {
        Kind::Date => INT32,
        Kind::Integer | Kind::Timestamp => INT64,
        Kind::Double => DOUBLE,
        Kind::Text => BYTE_ARRAY,
    }
}

/// The first choice of a union: `STRING` as a logical type, `MILLIS` as a unit, `TYPE_ORDER` as a
/// column order.
fn first_choice() -> Struct {
    Struct::default().nested(1, Struct::default())
}

/// `Statistics`. Numbers also have their bounds in two older fields.
fn statistics(column: &Column, bounds: &RangeInclusive<u32>, nulls: usize) -> Struct {
    if bounds.is_empty() {
        return Struct::default().i64(3, nulls);
    }
    let [least, most] = [bounds.start(), bounds.end()].map(|rank| match column.value(*rank) {
        Cell::Text(text) => text.as_bytes().to_vec(),
        number => {
            let mut bytes = Vec::new();
            encodings::plain(number, column.kind, &mut bytes);
            bytes
        }
    });

    // A minimum of 0.0 is written as −0.0, so that both zeros lie within the bounds.
    let is_zero = column.kind == Kind::Double && least == 0f64.to_le_bytes();
    let least = if is_zero { (-0f64).to_le_bytes().to_vec() } else { least };
    let older = if column.is_text() {
        Struct::default()
    } else {
        Struct::default().binary(1, &most).binary(2, &least)
    };
    let is_exact = true;
    older.i64(3, nulls).binary(5, &most).binary(6, &least).bool(7, is_exact).bool(8, is_exact)
}

/// `PageHeader` with a `DictionaryPageHeader`.
pub fn dictionary_header(entries: usize, bytes: usize) -> Vec<u8> {
    let is_sorted = false;
    let details =
        Struct::default().i32(1, entries).i32(2, Encoding::Plain as usize).bool(3, is_sorted);
    Struct::default()
        .i32(1, DICTIONARY_PAGE)
        .i32(2, bytes)
        .i32(3, bytes)
        .nested(7, details)
        .finish()
}

/// `PageHeader` with a `DataPageHeaderV2`.
pub fn page_header(
    column: &Column,
    rows: Range<usize>,
    encoding: Encoding,
    level_bytes: usize,
    value_bytes: usize,
) -> Vec<u8> {
    let bytes = level_bytes + value_bytes;
    let nulls = column.nulls_in(rows.clone());
    let is_compressed = false;
    let details = Struct::default()
        .i32(1, rows.len())
        .i32(2, nulls)
        .i32(3, rows.len())
        .i32(4, encoding as usize);
    let details = details.i32(5, level_bytes).i32(6, REPETITION_LEVEL_BYTES).bool(7, is_compressed);
    let details = details.nested(8, statistics(column, &column.bounds(rows), nulls));
    Struct::default().i32(1, DATA_PAGE_V2).i32(2, bytes).i32(3, bytes).nested(8, details).finish()
}

/// `ColumnChunk` with its `ColumnMetaData`.
pub fn chunk(
    column: &Column,
    rows: Range<usize>,
    bounds: &RangeInclusive<u32>,
    pages: &Pages,
    offset: usize,
) -> Vec<u8> {
    let bytes = pages.dictionary.len() + pages.data.len();
    let has_dictionary = !pages.dictionary.is_empty();
    let mut used = Vec::new();
    if has_dictionary {
        used.push(Encoding::Plain as usize);
    }
    used.push(LEVEL_ENCODING);
    used.extend(pages.encodings.first().map(|encoding| *encoding as usize));
    let mut about = Struct::default()
        .i32(1, physical_type(column))
        .list(
            2,
            I32,
            &used.iter().map(|encoding| varint::zigzag(*encoding as i64)).collect::<Vec<_>>(),
        )
        .list(3, BINARY, &[thrift::binary(column.name.as_bytes())])
        .i32(4, UNCOMPRESSED)
        .i64(5, rows.len())
        .i64(6, bytes)
        .i64(7, bytes)
        .i64(9, offset + pages.dictionary.len());
    if has_dictionary {
        about = about.i64(11, offset);
    }

    let nulls = column.nulls_in(rows.clone());
    about =
        about.nested(12, statistics(column, bounds, nulls)).list(13, STRUCT, &page_counts(pages));
    if column.is_text() || column.has_nulls {
        about = about.nested(16, sizes(column, rows, nulls));
    }
    let unused_offset = 0;
    Struct::default().i64(2, unused_offset).nested(3, about).finish()
}

/// `SizeStatistics`.
fn sizes(column: &Column, rows: Range<usize>, nulls: usize) -> Struct {
    let rows_by_level = [nulls, rows.len() - nulls].map(|count| varint::zigzag(count as i64));
    let letters =
        rows.map(|row| if let Cell::Text(text) = column.cell(row) { text.len() } else { 0 }).sum();
    let sizes =
        if column.is_text() { Struct::default().i64(1, letters) } else { Struct::default() };
    sizes.list(2, I64, &[]).list(3, I64, if column.has_nulls { &rows_by_level } else { &[] })
}

/// `SchemaElement`.
fn schema_element(column: &Column) -> Struct {
    let repetition = if column.has_nulls { OPTIONAL } else { REQUIRED };
    let bare = Struct::default()
        .i32(1, physical_type(column))
        .i32(3, repetition)
        .binary(4, column.name.as_bytes());
    match column.kind {
        Kind::Integer | Kind::Double => bare,
        Kind::Text => bare.i32(6, UTF8).nested(10, first_choice()),
        Kind::Date => bare.i32(6, DATE).nested(10, Struct::default().nested(6, Struct::default())),
        Kind::Timestamp => {
            let is_utc = false;
            let details = Struct::default().bool(1, is_utc).nested(2, first_choice());
            bare.i32(6, TIMESTAMP_MILLIS).nested(10, Struct::default().nested(8, details))
        }
    }
}

/// A `PageEncodingStats` for each kind of page.
fn page_counts(pages: &Pages) -> Vec<Vec<u8>> {
    let mut counts = Vec::new();
    if !pages.dictionary.is_empty() {
        counts.push((DICTIONARY_PAGE, Encoding::Plain, 1));
    }
    for encoding in Encoding::ALL {
        let count = pages.encodings.iter().filter(|used| **used == encoding).count();
        if count > 0 {
            counts.push((DATA_PAGE, encoding, count));
        }
    }
    let written = |(page, encoding, count)| {
        Struct::default().i32(1, page).i32(2, encoding as usize).i32(3, count)
    };
    counts.into_iter().map(written).map(Struct::finish).collect()
}

/// `RowGroup`.
pub fn group(chunks: &[Vec<u8>], rows: usize, bytes: Range<usize>) -> Vec<u8> {
    let group = Struct::default().list(1, STRUCT, chunks).i64(2, bytes.len()).i64(3, rows);
    group.i64(5, bytes.start).i64(6, bytes.len()).finish()
}

/// `FileMetaData`, with a `SchemaElement` for the table and for each column.
pub fn footer(table: &Table, rows: usize, groups: &[Vec<u8>]) -> Vec<u8> {
    let mut schema = vec![
        Struct::default()
            .i32(3, REQUIRED)
            .binary(4, b"schema")
            .i32(5, table.columns.len())
            .finish(),
    ];
    schema.extend(table.columns.iter().map(|column| schema_element(column).finish()));
    Struct::default()
        .i32(1, FORMAT_VERSION)
        .list(2, STRUCT, &schema)
        .i64(3, rows)
        .list(4, STRUCT, groups)
        .binary(6, CREATED_BY.as_bytes())
        .list(7, STRUCT, &vec![first_choice().finish(); table.columns.len()])
        .finish()
}
