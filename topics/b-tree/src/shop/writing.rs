//! Animates writes to the table of orders: adding a few rows, and loading the whole table with its
//! indexes built during or after the load.

use super::{Activity, Shop, Tally};
use crate::database::Database;
use crate::model::orders::{Address, Index, Orders, Row};
use explainer::words::{count, number};
use sim::{MS, Micros};
use steps::{Step, Story, Touch};

/// A load shows this many rows or entries in each step.
const AT_ONCE: usize = 8;
const LOADING_STEP: Micros = 120 * MS;

#[derive(Clone, Copy, PartialEq)]
pub enum Indexing {
    WithEachRow,
    Afterwards,
}

/// Loads the rows of a table into an empty one. `show` gets the new table and its latest writes
/// after each batch.
fn load(
    from: &Orders,
    cache_pages: u32,
    indexing: Indexing,
    show: &mut dyn FnMut(&Orders, Vec<Address>),
) -> Orders {
    let mut orders = Orders::new(from.indexes.iter().map(Index::emptied).collect(), cache_pages);
    let rows: Vec<_> = (1..=from.count()).map(|order| from.row(order)).collect();
    for batch in rows.chunks(AT_ONCE) {
        let add = |row: &Row| match indexing {
            Indexing::WithEachRow => orders.add(*row),
            Indexing::Afterwards => orders.add_unindexed(*row).1,
        };
        let written = batch.iter().flat_map(add).collect();
        show(&orders, written);
    }

    if indexing == Indexing::WithEachRow {
        return orders;
    }

    for index in (0..from.indexes.len()).rev() {
        for batch in orders.sorted_entries(index).chunks(AT_ONCE * from.indexes.len()) {
            let written = batch.iter().flat_map(|key| orders.add_entry(index, *key)).collect();
            show(&orders, written);
        }
    }
    orders
}

fn disk_accesses(orders: &Orders) -> u32 {
    orders.traffic().reads + orders.traffic().writes
}

impl Shop {
    pub(super) fn animate_adding(&mut self, order_count: u32, story: &mut Story<Database>) {
        let new = count(order_count as usize, "order");
        let first_new = Some(self.orders.count() + 1);
        self.activity =
            Activity { statement: format!("INSERT {new}"), first_new, ..Activity::default() };
        let mut changed: Vec<Address> = Vec::new();
        for _ in 0..order_count {
            for address in self.orders.add(Row::random(&mut self.random)) {
                if !changed.contains(&address) {
                    changed.push(address);
                }
            }
        }
        self.planned_rows = self.orders.count();

        // One step for the table (`None`), and one for each index.
        let files = [None].into_iter().chain((0..self.orders.indexes.len() as u8).rev().map(Some));
        for index in files {
            let pages: Vec<_> =
                changed.iter().copied().filter(|address| address.index == index).collect();
            self.activity.written.extend_from_slice(&pages);
            let pages_so_far = self.activity.written.len();
            self.activity.tallies =
                vec![Tally { label: "pages changed", pages: pages_so_far as u32 }];
            let (head, note) = match index {
                None => ("The table grows at its end.", "New rows go to the end of the table."),
                Some(_) if pages.len() > order_count as usize => {
                    ("An index makes room.", "A full page has shared its entries.")
                }
                Some(_) => ("An index is updated.", "Each index needs an entry too."),
            };
            self.activity.note = pages.first().map(|page| (note.into(), *page));
            let text = format!("Adding {new} has now changed {}.", count(pages_so_far, "page"));
            self.add_step(story, Step::new(Touch::Written, ()).saying(head, text));
        }
    }

    pub(super) fn animate_loading(&mut self, indexing: Indexing, story: &mut Story<Database>) {
        let full = self.orders.clone();
        let cache_pages = self.settings.cache_pages;
        let (statement, text, note) = match indexing {
            Indexing::WithEachRow => (
                "CREATE INDEX, then load the rows",
                "Each row updates every index.",
                "Entries land all over the index.",
            ),
            Indexing::Afterwards => (
                "Load the rows, then CREATE INDEX",
                "Each index is then built from a scan of the table and a sort.",
                "Sorted entries fill the index from the left.",
            ),
        };

        let with_indexes =
            disk_accesses(&load(&full, cache_pages, Indexing::WithEachRow, &mut |_, _| {}));
        self.activity =
            Activity { statement: statement.into(), scale: with_indexes, ..Activity::default() };
        let head = format!(
            "The table is loaded anew, with a cache of {}.",
            count(cache_pages as usize, "page")
        );
        let mut first_step = Some(Step::new(Touch::Written, ()).saying(head, text));
        load(&full, cache_pages, indexing, &mut |orders, written| {
            self.orders = orders.clone();
            self.activity.written = written;
            self.activity.tallies =
                vec![Tally { label: "disk accesses", pages: disk_accesses(orders) }];
            self.add_step(
                story,
                first_step.take().unwrap_or(Step::new(Touch::Written, ())).lasting(LOADING_STEP),
            );
        });

        let traffic = self.orders.traffic();
        if indexing == Indexing::Afterwards {
            self.activity.tallies.push(Tally { label: "indexes first", pages: with_indexes });
        }
        let has_missed = indexing == Indexing::Afterwards || traffic.reads > 0;
        let latest_entry =
            self.activity.written.iter().find(|page| page.index == Some(0) && has_missed);
        self.activity.note = latest_entry.map(|page| (note.into(), *page));
        let head = format!(
            "Loading has cost {} disk accesses.",
            number(disk_accesses(&self.orders) as usize)
        );
        let text = format!(
            "It has read {} and written {}.",
            count(traffic.reads as usize, "page"),
            number(traffic.writes as usize)
        );
        self.add_step(story, Step::new(Touch::Written, ()).saying(head, text));
    }
}
