//! What there is to say about the reader’s table as a Parquet file.

use crate::model::table::{Column, Kind, Query, split};
use crate::store::Store;
use crate::words::brief;
use explainer::own_data::{Finding, Rule};
use explainer::words::{bytes, count, listed, quantity};

pub const RULES: &[Rule<File>] = &[size, largest_columns, skipping, digits_as_text, types];

const MOST_NAMED: usize = 3;
/// Far fewer than in a real file, so that a sample shows what could be skipped.
const ROWS_PER_GROUP: usize = 100;
const MOST_GROUPS: usize = 10;
const FEW_ROWS: usize = 5_000;

pub struct File {
    pub store: Store,
    pub filter: usize,
    pub groups: usize,
    pub csv_bytes: u64,
}

pub fn groups_for(rows: usize) -> usize {
    (rows / ROWS_PER_GROUP).clamp(2, MOST_GROUPS)
}

/// How many row groups a query reads, on average over the column’s different values.
fn mean_groups_read(column: &Column, groups: usize) -> String {
    let covered: usize =
        split(0..column.ranks.len(), groups).map(|rows| column.bounds(rows).count()).sum();
    quantity(covered as f64 / column.values.len() as f64)
}

fn quoted_name(column: &Column) -> String {
    format!("“{}”", brief(&column.name))
}

fn size(File { store, groups, csv_bytes, .. }: &File) -> Option<Finding> {
    let [parquet, csv, footer] =
        [store.bytes(), *csv_bytes, store.cost(&Query::Total).footer_bytes].map(bytes);
    let mut reason = format!(
        "That is in {groups} row groups, with dictionaries and without compression. The footer \
         takes {footer}."
    );
    if store.table.rows() < FEW_ROWS {
        reason += " With so few rows, headers and the footer weigh far more than in a full file.";
    }
    Some(
        Finding::note(format!("It takes {parquet} as Parquet, and about {csv} as CSV."))
            .because(reason),
    )
}

fn largest_columns(File { store, .. }: &File) -> Option<Finding> {
    let mut columns: Vec<_> = store
        .table
        .columns
        .iter()
        .enumerate()
        .map(|(at, column)| (store.column_bytes(at), column))
        .collect();
    columns.sort_by_key(|(size, _)| *size);
    let sizes = columns.iter().rev().take(MOST_NAMED).map(|(size, column)| {
        format!(
            "{} takes {} for {}",
            quoted_name(column),
            bytes(*size),
            count(column.values.len(), "different value")
        )
    });
    Some(
        Finding::note(format!("The largest column is {}.", quoted_name(columns.last()?.1)))
            .because(listed(&sizes.into_iter().collect::<Vec<_>>()) + "."),
    )
}

fn skipping(File { store, filter, groups, .. }: &File) -> Option<Finding> {
    let column = &store.table.columns[*filter];
    let [now, sorted] = [column, &store.table.sorted_by(*filter).columns[*filter]]
        .map(|column| mean_groups_read(column, *groups));
    let head = format!(
        "On average, a query for one value of {} reads {now} of the row groups.",
        quoted_name(column)
    );
    Some(
        Finding::note(head)
            .because(format!("After sorting by that column, it reads {sorted}."))
            .on_field("filter"),
    )
}

fn digits_as_text(file: &File) -> Option<Finding> {
    let column = &file.store.table.columns[file.filter];
    let has_digit = |value| column.written(value).contains(|letter: char| letter.is_ascii_digit());
    let finding = Finding::note("The filter is compared as text, in which 10 comes before 9.")
        .on_field("filter");
    (column.is_text() && column.values.iter().any(has_digit)).then_some(finding)
}

fn types(file: &File) -> Option<Finding> {
    let table = &file.store.table;
    let mut sentences = Vec::new();
    let mut name_columns = |what: &str, applies: &dyn Fn(&Column) -> bool| {
        let names: Vec<_> =
            table.columns.iter().filter(|column| applies(column)).map(quoted_name).collect();
        if !names.is_empty() {
            sentences.push(format!("{what}: {}.", listed(&names)));
        }
    };
    name_columns("Stored as dates", &|column| column.kind == Kind::Date);
    name_columns("Stored as timestamps in milliseconds", &|column| column.kind == Kind::Timestamp);
    name_columns("Stored as decimals in whole units, like cents", &|column| column.decimals > 0);
    name_columns("Stored as floating-point numbers", &|column| column.kind == Kind::Double);
    name_columns("Stored as text", &Column::is_text);
    let nulls: usize = table.columns.iter().map(|column| column.nulls_in(0..table.rows())).sum();
    if nulls > 0 {
        let missing = count(nulls, "missing value");
        sentences.push(format!("Minimums and maximums ignore {missing}, stored as null."));
    }

    sentences.push(
        "With the usual settings, a table of this size would be compressed, and have one row \
         group."
            .into(),
    );
    Some(Finding::limit(sentences.join(" ")))
}
