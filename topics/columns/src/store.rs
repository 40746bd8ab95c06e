//! The table of a run as it is stored, and what a query costs.

use crate::import::OwnTable;
use crate::model::parquet::{Encoding, File, Writer};
use crate::model::table::{Group, Query, Table, split};
use crate::model::{layout, sales};
use crate::settings::{MOST_SMALL_GROUPS, Order, Packing, Settings, Show};
use std::hash::{Hash, Hasher};

pub struct Store {
    pub table: Table,
    /// The twelve sales are one file without a footer.
    pub files: Vec<File>,
    /// One for each column of a Parquet file.
    pub encodings: Vec<Encoding>,
}

/// The sizes and bounds in the files stand for the table, which is too long to hash often.
impl Hash for Store {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.files.hash(hasher);
    }
}

#[derive(Default)]
pub struct Cost {
    pub groups: usize,
    /// One for each footer, and one for each chunk.
    pub requests: usize,
    pub footer_bytes: u64,
    pub chunk_bytes: u64,
}

impl Cost {
    pub fn bytes(&self) -> u64 {
        self.footer_bytes + self.chunk_bytes
    }
}

impl Store {
    pub fn new(settings: &Settings, seed: u64, own: Option<&OwnTable>) -> Store {
        let table = match own {
            Some(own) if settings.is_sorted => own.table.sorted_by(own.filter),
            Some(own) => own.table.clone(),
            None => ordered_sales(settings, seed),
        };
        match settings.show {
            Show::File => Store::parquet(table, 1, settings.groups, settings.packing),
            Show::Files => Store::parquet(table, settings.files, settings.groups, settings.packing),
            show => {
                let count =
                    if show == Show::Layouts { settings.groups.min(MOST_SMALL_GROUPS) } else { 1 };
                let groups = layout::groups(&table, count);
                let bytes = groups.iter().map(Group::bytes).sum();
                Store {
                    table,
                    files: vec![File { groups, footer_bytes: 0, bytes }],
                    encodings: Vec::new(),
                }
            }
        }
    }

    pub fn parquet(table: Table, files: usize, groups: usize, packing: Packing) -> Store {
        let groups_per_file = groups.div_ceil(files);
        let encodings: Vec<_> = table
            .columns
            .iter()
            .map(|column| match packing {
                Packing::Plain => Encoding::Plain,
                Packing::Dictionary => Encoding::Dictionary,
                Packing::Smallest => Encoding::smallest(column, files * groups_per_file),
            })
            .collect();

        let mut writer = Writer::new(&table, &encodings);
        let files = split(0..table.rows(), files)
            .map(|rows| writer.file(rows, groups_per_file).0)
            .collect();
        Store { table, files, encodings }
    }

    pub fn groups(&self) -> impl Iterator<Item = &Group> {
        self.files.iter().flat_map(|file| &file.groups)
    }

    pub fn bytes(&self) -> u64 {
        self.files.iter().map(|file| file.bytes).sum()
    }

    pub fn column_bytes(&self, column: usize) -> u64 {
        self.groups().map(|group| group.chunks[column].bytes).sum()
    }

    pub fn cost(&self, query: &Query) -> Cost {
        let footer_bytes = self.files.iter().map(|file| file.footer_bytes).sum();
        let mut cost = Cost { requests: self.files.len(), footer_bytes, ..Cost::default() };
        for group in self.groups() {
            cost.groups += usize::from(self.table.needs_group(query, group));
            for (_, chunk) in self.table.needed_chunks(query, group) {
                cost.requests += 1;
                cost.chunk_bytes += chunk.bytes;
            }
        }
        cost
    }

    /// The sum or the count, from only those row groups that are not skipped.
    pub fn answer(&self, query: &Query) -> Option<i64> {
        let table = &self.table;
        let amount = |row| {
            table.summed.and_then(|column| table.columns[column].cell(row).number()).unwrap_or(1)
        };
        match query {
            Query::Total => Some((0..table.rows()).map(amount).sum()),
            Query::Where(..) => {
                let rows = self
                    .groups()
                    .filter(|group| table.needs_group(query, group))
                    .flat_map(|group| group.rows.clone());
                Some(rows.filter(|row| table.needs_row(query, *row)).map(amount).sum())
            }
            Query::Row(_) => None,
        }
    }
}

fn ordered_sales(settings: &Settings, seed: u64) -> Table {
    let table = match settings.show {
        Show::File | Show::Files => sales::month(settings.rows, seed),
        Show::Column => sales::with_ids(sales::dozen()),
        _ => sales::dozen(),
    };
    match settings.order {
        Order::Day => table,
        Order::City => table.sorted_by(sales::CITY),
        Order::Price => table.sorted_by(sales::PRICE),
        Order::Shuffled => {
            let mut random = sim::random::stream(seed, "shuffle");
            table.ordered_by(
                &(0..table.rows()).map(|_| random.next_u32().into()).collect::<Vec<_>>(),
            )
        }
    }
}
