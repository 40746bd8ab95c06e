//! The reader’s own table, which is written as Parquet, or their own record, which is written in
//! four formats.

mod column;
mod record;
mod rules;
mod table;

use crate::model::record::{Field, Format, Message};
use crate::model::table::Table;
use crate::settings::Setting;
use explainer::SettingSpec;
use explainer::own_data::{Import, InputMode, OwnData};
use parsers::records;
use std::any::Any;
use std::rc::Rc;

const MAX_LENGTH_IN_LINK: usize = 2_000;

pub struct OwnTable {
    pub table: Table,
    /// The column that queries filter by. It has at least one value.
    pub filter: usize,
}

#[derive(Clone, Default)]
pub struct Data {
    pub table: Option<Rc<OwnTable>>,
    pub record: Option<Rc<[Field]>>,
}

impl OwnData for Data {
    const PLAYS_AT_ONCE: bool = true;
    const IMPORTS: &'static [Import] = &[
        Import {
            key: "table",
            kind: "parquet",
            title: "Your table as Parquet",
            hint: "Paste rows in the order in which you store them: CSV, JSON, or the output of a \
                   database. You see the size of each column as Parquet, and what a filter can \
                   skip. Up to 50,000 rows, 40 columns and 8 MB are read.",
            example: "date,shop,items,amount\n2026-03-01,north,2,19.90\n2026-03-04,south,1,4.50\n2026-03-02,north,5,61.00\n2026-03-03,north,1,7.25\n2026-03-01,south,3,22.10\n2026-03-04,north,2,12.00\n2026-03-02,south,1,3.80\n2026-03-03,north,4,40.00\n",
            fit: |text| records::fit(text, table::fit),
            fields: include_str!("fields.tsv"),
            input_mode: InputMode::Rows,
            most_bytes: table::MOST_BYTES,
            read: table::read,
        },
        Import {
            key: "record",
            kind: "record",
            title: "Your record in four formats",
            hint: "Paste one JSON object of up to 16 kB. It may have lists and further objects in \
                   it. You see its bytes as JSON, Protobuf, Thrift and Avro.",
            example: "{\"order\": 70412, \"paid\": true, \"discount\": -5, \"items\": [\"tea\", \"rice\"]}\n",
            fit: record::fit,
            fields: include_str!("record.tsv"),
            input_mode: InputMode::Whole,
            most_bytes: record::MOST_BYTES,
            read: record::read,
        },
    ];

    fn adopt(&mut self, made: Box<dyn Any>) {
        if let Ok(data) = made.downcast::<Data>() {
            *self = *data;
        }
    }

    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        match self.record.as_ref().map(|fields| Message::of(fields, Format::Json).bytes) {
            Some(json) if json.len() > MAX_LENGTH_IN_LINK => {
                (Vec::new(), Some("your record".into()))
            }
            Some(json) => (vec![("record", String::from_utf8_lossy(&json).into())], None),
            None => (Vec::new(), self.table.as_ref().map(|_| "your table".into())),
        }
    }

    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        if key != "record" {
            return None;
        }
        Some(record::parse(value).map(|parsed| self.record = Some(parsed.fields.into())))
    }

    fn replaces(&self, setting: &SettingSpec) -> bool {
        if self.table.is_some() {
            setting.is_among(&[Setting::Order, Setting::Rows])
        } else {
            setting.is(Setting::IsSorted)
        }
    }
}
