//! The models in time. A run is a series of passes: a query reads the table, or a record is written
//! and read.

use crate::import::Data;
use crate::model::layout::{self, Stored};
use crate::model::record::read::Reader;
use crate::model::record::{Field, Format, Message};
use crate::model::sales;
use crate::model::shrink::Shrunk;
use crate::model::table::{Cell, Column, Query};
use crate::model::versions::{Exchange, Sale};
use crate::readouts::Invariant;
use crate::settings::{Age, Method, Settings, Show};
use crate::store::Store;
use explainer::report::Violations;
use explainer::{Event, Simulation, Tone};
use sim::{Micros, SECOND};
use std::rc::Rc;

/// How long the cells of the small table take to reach their files, before the first query.
pub const STORING: Micros = 2 * SECOND;
const PASS: Micros = 3 * SECOND;
const FIRST_DAY: i64 = 5;
const FIRST_PRICE: i64 = 300;

#[derive(Clone, Hash)]
pub struct World {
    pub settings: Settings,
    pub store: Rc<Store>,
    pub query: Query,
    /// The column that was last asked about.
    pub filter: usize,
    /// The answer to the query, once its pass has ended.
    pub answer: Option<i64>,
    pub sale: Sale,
    pub own_record: Option<Rc<[Field]>>,
    pub has_own_table: bool,
    pub pass_start: Micros,
    pub has_ended: bool,
    pub events: Vec<Event>,
    pub violations: Violations<Invariant>,
}

impl Simulation for World {
    type Settings = Settings;
    type Action = crate::settings::Action;
    type Data = Data;

    fn new(settings: &Settings, seed: u64, data: &Data) -> World {
        let own = if settings.show.is_parquet() { data.table.as_deref() } else { None };
        let (filter, value) = match own {
            Some(own) => {
                let column = &own.table.columns[own.filter];
                let middle = column.cell(own.table.rows() / 2);
                (own.filter, if *middle == Cell::Null { column.value(0) } else { middle }.clone())
            }
            None => (sales::DAY, Cell::Number(FIRST_DAY)),
        };

        let mut world = World {
            settings: settings.clone(),
            store: Rc::new(Store::new(settings, seed, own)),
            query: Query::Where(filter, value),
            filter,
            answer: None,
            sale: Sale { city: "Oslo".into(), price: FIRST_PRICE },
            own_record: if settings.show == Show::Formats { data.record.clone() } else { None },
            has_own_table: own.is_some(),
            pass_start: 0,
            has_ended: false,
            events: Vec::new(),
            violations: Violations::default(),
        };
        world.begin_pass(0);
        world
    }

    fn advance(&mut self, to: Micros) {
        let end = self.settled();
        if self.has_ended || to < end {
            return;
        }
        self.has_ended = true;
        self.answer = self.store.answer(&self.query);
        let (head, text) = self.outcome();
        let mut tone = Tone::Plain;
        for (claim, _) in self.claims().into_iter().filter(|(_, holds)| !holds) {
            self.violations.add_with(claim, end, || text.clone());
            tone = Tone::Bad;
        }
        self.events.push(Event { at: end, head, text, tone, subject: None });
    }

    fn settled(&self) -> Micros {
        self.pass_start + PASS
    }

    fn events(&self) -> &[Event] {
        &self.events
    }
}

impl World {
    pub fn begin_pass(&mut self, at: Micros) {
        self.pass_start = if self.settings.show.is_layout() { at.max(STORING) } else { at };
        self.has_ended = false;
        self.answer = None;
        let (head, text) = self.task();
        self.events.push(Event { at, head, text, tone: Tone::Plain, subject: None });
    }

    /// How far the pass has come, from 0 to 1.
    pub fn progress(&self, at: Micros) -> f32 {
        draw::motion::between(at, self.pass_start, self.settled())
    }

    pub fn by_rows(&self) -> Vec<Stored> {
        layout::by_rows(&self.store.table, &self.query)
    }

    pub fn by_columns(&self) -> Vec<Stored> {
        self.store
            .groups()
            .flat_map(|group| layout::by_columns(&self.store.table, &self.query, group))
            .collect()
    }

    /// For `Show::Column`: the column, and its encoding.
    pub fn shrunk(&self) -> (&Column, Shrunk) {
        let column = &self.store.table.columns[self.settings.column as usize];
        let shrunk = match self.settings.method {
            Method::Dictionary => Shrunk::dictionary(column),
            Method::Runs => Shrunk::runs(column),
            Method::Delta => Shrunk::deltas(column),
        };
        (column, shrunk)
    }

    pub fn record(&self) -> Rc<[Field]> {
        self.own_record.clone().unwrap_or_else(|| self.sale.version(None).fields.into())
    }

    pub fn message(&self, format: Format) -> Message {
        Message::of(&self.record(), format)
    }

    pub fn exchange(&self) -> Exchange {
        let settings = &self.settings;
        let old = self.sale.version(None);
        let new = self.sale.version(Some(settings.change));
        let (writer, reader) = if settings.reader == Age::Old { (new, old) } else { (old, new) };
        let message = Message::of(&writer.fields, settings.format);
        let writer_schema = settings.has_writer_schema.then_some(&writer.fields[..]);
        let result =
            Reader { schema: &reader.fields, writer_schema, has_defaults: settings.has_defaults }
                .read(&message);
        Exchange { writer, reader, message, result }
    }
}
