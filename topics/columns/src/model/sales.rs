//! The made-up sales of a shop, in the order in which they happened.

use super::table::{Cell, Column, Table};

pub const DAY: usize = 0;
pub const CITY: usize = 1;
pub const PRICE: usize = 2;
pub const ID: usize = 3;
pub const FIRST_ID: i64 = 101;
const DAYS: usize = 30;
const MAX_PRICE: u32 = 99;
const CITIES: [&str; 10] =
    ["Baku", "Bern", "Doha", "Kyiv", "Lima", "Oslo", "Pune", "Riga", "Rome", "Suva"];

/// Few enough to draw each cell.
pub fn dozen() -> Table {
    let cities = [
        "Oslo", "Lima", "Lima", "Oslo", "Oslo", "Lima", "Oslo", "Lima", "Oslo", "Lima", "Lima",
        "Oslo",
    ];
    let columns = vec![
        Column::new("day", &[1, 1, 2, 2, 2, 3, 3, 4, 4, 5, 5, 5].map(Cell::Number)),
        Column::new("city", &cities.map(|city| Cell::Text(city.into()))),
        Column::new("price", &[5, 8, 3, 6, 9, 4, 7, 2, 6, 9, 4, 7].map(Cell::Number)),
    ];
    Table { columns, summed: Some(PRICE) }
}

pub fn with_ids(mut table: Table) -> Table {
    let rows = table.rows();
    table.columns.push(Column::ranked(
        "id",
        (FIRST_ID..).take(rows).map(Cell::Number).collect(),
        (0..rows as u32).collect(),
    ));
    table
}

/// A month of sales. Each also has an id, and a random receipt code.
pub fn month(rows: usize, seed: u64) -> Table {
    let mut random = sim::random::stream(seed, "sales");
    let mut drawn = |kinds: u32| (0..rows).map(|_| random.below(kinds)).collect::<Vec<_>>();
    let up_to = |last: i64| (1..=last).map(Cell::Number).collect();
    let columns = vec![
        Column::ranked(
            "day",
            up_to(DAYS as i64),
            (0..rows).map(|row| (row * DAYS / rows) as u32).collect(),
        ),
        Column::ranked(
            "city",
            CITIES.map(|city| Cell::Text(city.into())).into(),
            drawn(CITIES.len() as u32),
        ),
        Column::ranked("price", up_to(MAX_PRICE.into()), drawn(MAX_PRICE)),
    ];

    let mut table = with_ids(Table { columns, summed: Some(PRICE) });
    // The codes are made in ascending order and then dealt to the rows, which saves sorting texts.
    let step = u32::MAX / rows as u32;
    let code = |rank| Cell::Text(format!("{:08x}{:016x}", rank * step, random.next_u64()));
    let codes = (0..rows as u32).map(code).collect();
    let mut ranks: Vec<_> = (0..rows as u32).collect();
    for row in 1..rows {
        ranks.swap(row, random.below(row as u32 + 1) as usize);
    }
    table.columns.push(Column::ranked("receipt", codes, ranks));
    table
}
