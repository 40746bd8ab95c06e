//! The second half of the explainer: a table of orders, with indexes, queries and writes.

mod reading;
mod writing;

use crate::database::Database;
use crate::model::orders::{Address, CUSTOMERS, Column, Index, Orders, PRODUCTS, Row, Storage};
use crate::model::query::{Query, Read, Start};
use crate::settings::{Action, IndexKind, MOST_ORDERS, Settings};
use derive_where::derive_where;
use explainer::words::{count, within};
use explainer::{ActionButton, Readout};
use reading::LIMIT;
use sim::random::{Stream, stream};
use std::rc::Rc;
use steps::{Step, Story};

/// A number of pages with its label, drawn as a bar under the table.
#[derive(Clone)]
#[derive_where(Hash)]
pub struct Tally {
    #[derive_where(skip)]
    pub label: &'static str,
    pub pages: u32,
}

/// What the SQL statement that is being animated has done so far.
#[derive(Clone, Default)]
#[derive_where(Hash)]
pub struct Activity {
    pub statement: String,
    /// All that a query will read, and how much of it has been read.
    all_reads: Rc<Vec<Read>>,
    reads_done: u32,
    /// The column whose values a query looks at.
    pub column: Option<Column>,
    /// The orders that match, although the index could not lead to them.
    pub out_of_reach: Vec<u32>,
    /// Whether the index alone answers the query.
    pub is_covered: bool,
    /// Whether the query asks for a page of the list of orders, which goes by their ids.
    pub is_list: bool,
    /// The rows that an offset has walked past, from the oldest to the newest.
    pub skipped: Option<(u32, u32)>,
    /// The orders that the page before has already shown.
    pub repeated: Vec<u32>,
    pub written: Vec<Address>,
    /// The orders from this one on have just been added.
    pub first_new: Option<u32>,
    /// The cost of this statement, and then a cost to compare it with.
    pub tallies: Vec<Tally>,
    /// The cost that fills the room for a tally, if it is known to be more than the table’s pages.
    pub scale: u32,
    /// A sentence for the picture, and the page that it is about.
    #[derive_where(skip)]
    pub note: Option<(String, Address)>,
}

impl Activity {
    pub fn reads(&self) -> &[Read] {
        self.all_reads.get(..self.reads_done as usize).unwrap_or_default()
    }

    /// Whether the query has read a page, or is going to.
    pub fn needs(&self, page: Address) -> bool {
        self.all_reads.iter().any(|read| read.address == page)
    }

    fn found(&self) -> Vec<u32> {
        crate::model::query::answer(self.reads(), self.is_covered)
    }
}

#[derive(Clone, Hash)]
pub struct Shop {
    settings: Settings,
    pub orders: Orders,
    /// The rows of the table, or the rows that it will have at the end of a load.
    pub planned_rows: u32,
    pub activity: Activity,
    /// The latest page of the list of orders.
    listed: Option<(Start, Vec<u32>)>,
    random: Stream,
}

pub fn index_name(index: &Index) -> String {
    let kind = if matches!(index.storage, Storage::Hashed(_)) { "Hash index" } else { "Index" };
    match index.second {
        Some(second) => format!("{kind} on {}, {}", index.first.name(), second.name()),
        None => format!("{kind} on {}", index.first.name()),
    }
}

impl Shop {
    pub fn new(settings: &Settings, seed: u64) -> Shop {
        let first = match settings.index {
            IndexKind::None => None,
            IndexKind::Customer => Some(Index::sorted(Column::Customer, None)),
            IndexKind::CustomerProduct => {
                Some(Index::sorted(Column::Customer, Some(Column::Product)))
            }
            IndexKind::ProductCustomer => {
                Some(Index::sorted(Column::Product, Some(Column::Customer)))
            }
            IndexKind::Hash => Some(Index::hashed(Column::Customer)),
        };

        let more = [Column::Price, Column::City, Column::Coupon]
            .into_iter()
            .take(settings.more_indexes as usize);
        let indexes =
            first.into_iter().chain(more.map(|column| Index::sorted(column, None))).collect();
        let mut orders = Orders::new(indexes, settings.cache_pages);
        let mut random = stream(seed, "orders");
        for _ in 0..settings.orders {
            orders.add(Row::random(&mut random));
        }

        let planned_rows = settings.orders;
        let activity = Activity::default();
        Shop { settings: settings.clone(), orders, planned_rows, activity, listed: None, random }
    }

    pub fn perform(&mut self, action: &Action, story: &mut Story<Database>) -> Result<(), String> {
        let customer = |number| within(number, 1..=CUSTOMERS, "a customer");
        let product = |number| within(number, 1..=PRODUCTS, "a product");
        let of = |first, last| Query {
            customers: Some((first, last)),
            product: None,
            selects_product: false,
        };
        match *action {
            Action::Customer(number) => self.animate_query(of(customer(number)?, number), story),
            Action::Customers(first, last) => {
                self.animate_query(
                    of(customer(first)?, within(last, first..=CUSTOMERS, "the last customer")?),
                    story,
                );
            }
            Action::Product(number) => {
                self.animate_query(
                    Query {
                        customers: None,
                        product: Some(product(number)?),
                        selects_product: false,
                    },
                    story,
                );
            }
            Action::Bought(buyer, number) => {
                self.animate_query(
                    Query { product: Some(product(number)?), ..of(customer(buyer)?, buyer) },
                    story,
                );
            }
            Action::ProductsOf(buyer) => {
                self.animate_query(
                    Query { selects_product: true, ..of(customer(buyer)?, buyer) },
                    story,
                );
            }
            Action::Offset(rows) => {
                self.animate_list(Start::Offset(within(rows, 0..=MOST_ORDERS, "an offset")?), story)
            }
            Action::Before(order) => {
                self.animate_list(
                    Start::Before(within(order, 1..=MOST_ORDERS, "an order’s number")?),
                    story,
                );
            }
            Action::Add(orders) => {
                if within(orders, 1..=LIMIT, "the number of new orders")? > self.room() {
                    return Err(format!(
                        "the table can have at most {MOST_ORDERS} orders here; add fewer"
                    ));
                }
                self.animate_adding(orders, story);
            }
            Action::Load => self.animate_loading(writing::Indexing::WithEachRow, story),
            Action::LoadThenIndex => self.animate_loading(writing::Indexing::Afterwards, story),
            Action::Find(_) | Action::Insert(_) | Action::Delete(_) | Action::Range(..) => {
                return Err("this action needs a single tree; set “Picture” to “One B-tree”".into());
            }
        }
        Ok(())
    }

    fn room(&self) -> u32 {
        MOST_ORDERS.saturating_sub(self.orders.count())
    }

    fn add_step(&self, story: &mut Story<Database>, step: Step<()>) {
        story.record(&Database::Indexes(self.clone().into()), step);
    }

    pub fn introduction(&self) -> (String, String) {
        let text = match self.orders.indexes.len() {
            0 => "It has no index. The rows are sorted by id, so the newest is last.".into(),
            1 => "Its index has an entry for each row.".into(),
            indexes => format!("Each of its {indexes} indexes has an entry for each row."),
        };
        (format!("A table holds {}.", count(self.orders.count() as usize, "order")), text)
    }

    pub fn describe(&self) -> String {
        let (head, text) = self.introduction();
        let mut words = format!("{head} {text}");
        if let Some(tally) = self.activity.tallies.first() {
            words += &format!(
                " {} has cost {}.",
                self.activity.statement,
                count(tally.pages as usize, "page")
            );
        }
        words
    }

    pub fn readouts(&self) -> Vec<Readout> {
        let activity = &self.activity;
        let tally =
            |place: usize| activity.tallies.get(place).map_or(0, |tally| tally.pages as usize);
        vec![
            Readout::count("cost", tally(0), "pages read or changed"),
            Readout::count("found", activity.found().len(), "rows were found"),
            Readout::count("table-pages", self.orders.table.leaf_count(), "pages hold the table"),
            Readout::count("other-cost", tally(1), ""),
            Readout::count(
                "index-reads",
                activity.reads().iter().filter(|read| read.address.index.is_some()).count(),
                "",
            ),
            Readout::count("repeated", activity.repeated.len(), ""),
        ]
    }

    pub fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        // Each statement suggests another customer for the next one.
        let turn = (sim::digest(&self.activity.statement) % u64::from(CUSTOMERS)) as u32;
        let customer = 1 + turn;
        let product = 1 + turn % PRODUCTS;
        let listed = self.listed.as_ref();
        let offset = match listed {
            Some((Start::Offset(rows), _)) if rows + LIMIT < self.orders.count() => rows + LIMIT,
            _ => 0,
        };
        let before = listed.and_then(|(_, orders)| orders.last()).filter(|order| **order > 1);
        let before = before.copied().unwrap_or(self.orders.count());
        let about_table = |label: &str, act: Action| ActionButton {
            key: None,
            ..ActionButton::new(label, act, ' ').about(crate::subjects::TABLE)
        };
        let mut buttons = vec![
            ActionButton::new("One customer", Action::Customer(customer), 'c'),
            ActionButton::new(
                "Ten customers",
                Action::Customers(customer.min(31), customer.min(31) + 9),
                'r',
            ),
            ActionButton::new("One product", Action::Product(product), 'g'),
            ActionButton::new("A customer’s products", Action::ProductsOf(customer), 'd'),
            about_table("One customer and product", Action::Bought(customer, product)),
            about_table("Next page by offset", Action::Offset(offset)),
            about_table("Next page by key", Action::Before(before)),
            about_table("Load with the indexes", Action::Load),
            about_table("Load, then index", Action::LoadThenIndex),
        ];
        if self.room() > 0 {
            buttons.push(ActionButton::new("Add an order", Action::Add(1), 'i'));
        }
        buttons
    }
}
