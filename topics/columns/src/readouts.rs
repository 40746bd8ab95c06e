//! The readouts and checks.

use crate::model::layout::{bytes_read, places_read};
use crate::model::record::{Format, Role, Value};
use crate::model::sales;
use crate::model::shrink::plain_bytes;
use crate::model::table::Query;
use crate::model::versions::Meaning;
use crate::settings::Show;
use crate::world::World;
use explainer::words::{bytes_and_unit, percent_number};
use explainer::{Check, Ranked, Readout, Readouts};

explainer::checks! {
    pub enum Invariant {
        Skips = (
            "skips",
            "A query for one value skips at least one row group",
            "A query for one value skipped no row group",
        ),
        Footers = (
            "footers",
            "Footers are at most 5% of the stored bytes",
            "Footers are more than 5% of the stored bytes",
        ),
        NoGrowth = (
            "no-growth",
            "The encoding does not make the column larger",
            "The encoding makes the column larger",
        ),
        Readable = (
            "readable",
            "The reader can decode the record",
            "The reader cannot decode the record",
        ),
        Faithful = (
            "faithful",
            "No value is silently lost or put into the wrong field",
            "A value was silently lost or put into the wrong field",
        ),
    }
}

const MOST_FOOTER_PERCENT: u64 = 5;

fn size(key: &'static str, bytes: u64, label: &str) -> Readout {
    let (text, unit) = bytes_and_unit(bytes);
    Readout { key, value: Some(bytes as f64), text, unit, label: label.into() }
}

impl Readouts for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("by-rows", "row store reads"),
        Ranked::lower_is_better("by-columns", "column store reads"),
        Ranked::lower_is_better("places", "column store seeks"),
        Ranked::lower_is_better("read", "data read"),
        Ranked::lower_is_better("stored", "data stored"),
        Ranked::lower_is_better("requests", "storage requests"),
        Ranked::lower_is_better("footer", "footer size"),
        Ranked::neutral("groups-read", "row groups read"),
        Ranked::lower_is_better("encoded", "encoded size"),
        Ranked::neutral("plain", "plain size"),
        Ranked::lower_is_better("bytes", "record size"),
        Ranked::neutral("json", "size as JSON"),
        Ranked::neutral("protobuf", "size as Protobuf"),
        Ranked::neutral("avro", "size as Avro"),
        Ranked::neutral("thrift", "size as Thrift"),
        Ranked::lower_is_better("wrong", "silently wrong fields"),
        Ranked::lower_is_better("errors", "decoding errors"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let mut readouts = match self.settings.show {
            Show::Rows | Show::Layouts => self.layout_readouts(),
            Show::File | Show::Files => self.parquet_readouts(),
            Show::Record | Show::Formats => self.record_readouts(),
            Show::Versions => self.exchange_readouts(),
            Show::Column => {
                let (column, shrunk) = self.shrunk();
                vec![
                    size("encoded", shrunk.bytes(column), "encoded"),
                    size("plain", plain_bytes(column), "plain"),
                ]
            }
        };
        if self.settings.show.has_query() {
            readouts.push(Readout::number(
                "answer",
                self.answer.map(|answer| answer as f64),
                0,
                "",
                "is the query’s answer",
            ));
        }

        // The numbers appear only when the animation has ended.
        if !self.has_ended {
            for readout in &mut readouts {
                readout.value = None;
                readout.text = "–".into();
            }
        }
        readouts
    }

    fn checks(&self) -> Vec<Check> {
        self.violations
            .check_each(&self.claims().into_iter().map(|(claim, _)| claim).collect::<Vec<_>>())
    }
}

impl World {
    /// The claims that apply to this picture, and whether the current pass keeps each.
    pub fn claims(&self) -> Vec<(Invariant, bool)> {
        let show = self.settings.show;
        let groups = self.store.groups().count();
        let cost = self.store.cost(&self.query);
        let mut claims = Vec::new();
        if groups > 1 {
            claims.push((Invariant::Skips, cost.groups < groups || self.query == Query::Total));
        }

        if show.is_parquet() {
            claims.push((
                Invariant::Footers,
                100 * cost.footer_bytes <= MOST_FOOTER_PERCENT * self.store.bytes(),
            ));
        }

        if show == Show::Column {
            let (column, shrunk) = self.shrunk();
            claims.push((Invariant::NoGrowth, shrunk.bytes(column) <= plain_bytes(column)));
        }
        if show == Show::Versions {
            let exchange = self.exchange();
            claims.extend([
                (Invariant::Readable, exchange.result.is_ok()),
                (Invariant::Faithful, exchange.wrong_fields() == 0),
            ]);
        }
        claims
    }

    fn layout_readouts(&self) -> Vec<Readout> {
        let mut readouts = vec![size("by-rows", bytes_read(&self.by_rows()), "read by rows")];
        if self.settings.show == Show::Layouts {
            readouts.extend([
                size("by-columns", bytes_read(&self.by_columns()), "read by columns"),
                Readout::count(
                    "places",
                    places_read(&self.by_columns()),
                    "places are read by columns",
                ),
                Readout::count(
                    "groups-read",
                    self.store.cost(&self.query).groups,
                    "row groups are read",
                ),
            ]);
        }
        readouts
    }

    fn parquet_readouts(&self) -> Vec<Readout> {
        let store = &self.store;
        let cost = self.store.cost(&self.query);
        let share = cost.bytes() as f64 / store.bytes() as f64;
        let label = "of the stored bytes are read".into();
        let mut readouts = vec![
            size("read", cost.bytes(), "read"),
            size("stored", store.bytes(), "stored"),
            Readout {
                key: "share",
                value: Some(100.0 * share),
                text: percent_number(share),
                unit: "%",
                label,
            },
            size("footer", cost.footer_bytes, "in footers"),
            Readout::count("groups-read", cost.groups, "row groups are read"),
            Readout::count("requests", cost.requests, "requests go to the storage"),
        ];
        if !self.has_own_table {
            readouts.push(size("days", store.column_bytes(sales::DAY), "in the day column"));
            readouts.push(size("ids", store.column_bytes(sales::ID), "in the id column"));
        }
        readouts
    }

    fn record_readouts(&self) -> Vec<Readout> {
        let length = |format| self.message(format).bytes.len() as u64;
        let mut readouts = Vec::new();
        if self.settings.show == Show::Record {
            let price =
                self.message(self.settings.format).span_of(Meaning::Price as usize).unwrap_or(0..0);
            readouts.push(size("bytes", length(self.settings.format), "in the record"));
            readouts.push(size("price-bytes", price.len() as u64, "for the price field"));
        }

        let keys = ["json", "protobuf", "thrift", "avro"];
        for (key, format) in keys.into_iter().zip(Format::ALL) {
            readouts.push(size(key, length(format), &format!("as {}", format.name())));
        }
        readouts.push(size(
            "names",
            self.message(Format::Json).bytes_for(Role::Name) as u64,
            "of names in JSON",
        ));
        readouts
    }

    fn exchange_readouts(&self) -> Vec<Readout> {
        let exchange = self.exchange();
        let price =
            exchange.slots().iter().zip(&exchange.reader.meanings).find_map(|(slot, meaning)| {
                match slot.value {
                    Some(Value::Number(price)) if *meaning == Meaning::Price => Some(price as f64),
                    _ => None,
                }
            });
        vec![
            Readout::count("wrong", exchange.wrong_fields(), "fields are silently wrong"),
            Readout::count("errors", exchange.result.is_err().into(), "errors are reported"),
            Readout::number("price", price, 0, "", "is the price that the reader sees"),
        ]
    }
}
