//! Imports a table that the user pastes. Each column is judged as a shard key, and the simulation
//! then runs with the chosen one in place of the example shop.

mod column;
mod reading;
mod rules;
mod totals;

use crate::settings::Setting;
use crate::table::{MOST_ROWS, Table};
use column::Column;
use explainer::SettingSpec;
use explainer::own_data::{Import, InputMode, OwnData};
use parsers::records;
use std::any::Any;
use std::rc::Rc;

const MOST_BYTES: usize = 16 << 20;
const FEWEST_ROWS: usize = 12;
/// A column travels in a link if its text has at most this many bytes.
const MAX_LENGTH_IN_LINK: usize = 4_000;

#[derive(Clone, Default)]
pub struct Data {
    pub table: Option<Rc<Table>>,
    /// The rows of the run as a link has them: the column's name, and then a line for each row.
    lines: Rc<str>,
}

impl Data {
    /// The data for a run, which takes evenly spaced rows of a long column.
    fn of(column: &Column) -> Data {
        let sample = column.sample(MOST_ROWS as usize);
        Data { table: Some(Rc::new(sample.table())), lines: sample.to_lines().into() }
    }
}

impl OwnData for Data {
    const PLAYS_AT_ONCE: bool = true;
    const IMPORTS: &'static [Import] = &[Import {
        key: "rows",
        kind: "table",
        title: "Your table",
        hint: "Paste rows in the order in which they were written: CSV, JSON, SQL inserts, or the \
               output of psql, MySQL or mongosh. The number of rows for each value of a key is \
               fine too. Each column is judged as a shard key, and the run plays the one that you \
               choose. Up to 50,000 rows, 20 columns and 16 MB are read.",
        example: "id,tenant,plan,created\n\
                  1,k7,free,2026-03-01\n\
                  2,b2,free,2026-03-02\n\
                  3,x9,pro,2026-03-03\n\
                  4,d4,free,2026-03-04\n\
                  5,k7,free,2026-03-05\n\
                  6,m1,free,2026-03-06\n\
                  7,a5,pro,2026-03-07\n\
                  8,t3,free,2026-03-08\n\
                  9,b2,free,2026-03-09\n\
                  10,q8,free,2026-03-10\n\
                  11,f6,free,2026-03-11\n\
                  12,x9,pro,2026-03-12\n\
                  13,h2,free,2026-03-13\n\
                  14,d4,free,2026-03-14\n\
                  15,r5,pro,2026-03-15\n\
                  16,m1,free,2026-03-16\n",
        fit: |text| records::fit(text, reading::fit),
        fields: include_str!("fields.tsv"),
        input_mode: InputMode::Rows,
        most_bytes: MOST_BYTES,
        read: reading::read,
    }];

    fn adopt(&mut self, made: Box<dyn Any>) {
        if let Ok(data) = made.downcast::<Data>() {
            *self = *data;
        }
    }

    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        match self.table {
            None => (Vec::new(), None),
            Some(_) if self.lines.len() > MAX_LENGTH_IN_LINK => {
                (Vec::new(), Some("your table".into()))
            }
            Some(_) => (vec![("rows", self.lines.to_string())], None),
        }
    }

    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        if key != "rows" {
            return None;
        }
        if value.len() > MAX_LENGTH_IN_LINK {
            let why = "a table in a link may have at most 4,000 bytes; paste it instead";
            return Some(Err(why.into()));
        }
        Some(Column::from_lines(value).map(|column| *self = Data::of(&column)))
    }

    fn replaces(&self, setting: &SettingSpec) -> bool {
        self.table.is_some()
            && setting.is_among(&[
                Setting::Key,
                Setting::Celebrity,
                Setting::Salt,
                Setting::Index,
                Setting::Products,
            ])
    }
}
