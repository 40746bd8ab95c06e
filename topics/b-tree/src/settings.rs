//! What the reader can set and do.

use crate::model::{Format, Splits};
use explainer::{Assignment, Kind, Percent, SettingRules};
use serde::{Deserialize, Serialize};
use storage::workload::KeyOrder;

/// The limits of a run, in keys and operations together. Beyond them, a run would take too much
/// time or memory.
pub const MOST_ON_SMALL_PAGES: u32 = 2_000;
pub const MOST_WITH_A_RIVAL: u32 = 200_000;
pub const MOST_ANIMATED_OPERATIONS: u32 = 200;
pub const MOST_ORDERS: u32 = 480;

explainer::choice! {
    pub enum Show {
        Tree = ("tree", "One B-tree"),
        Indexes = ("indexes", "A table and its indexes"),
    }
}

explainer::choice! {
    pub enum PageSize {
        Small = ("small", "Small: 6 rows"),
        Kb4 = ("4k", "4 KB (SQLite)"),
        Kb8 = ("8k", "8 KB (PostgreSQL)"),
        Kb16 = ("16k", "16 KB (InnoDB)"),
    }
}

explainer::choice! {
    pub enum Beside {
        Nothing = ("nothing", "Nothing"),
        Order = ("order", "Another order of keys"),
        Splits = ("splits", "Another way to split"),
        Lsm = ("lsm", "An LSM tree"),
    }
}

explainer::choice! {
    pub enum Pace {
        Quick = ("quick", "Quickly"),
        Steps = ("steps", "Step by step"),
    }
}

explainer::choice! {
    pub enum IndexKind {
        None = ("none", "None"),
        Customer = ("customer", "On customer"),
        CustomerProduct = ("customer-product", "On customer, product"),
        ProductCustomer = ("product-customer", "On product, customer"),
        Hash = ("hash", "Hash index on customer"),
    }
}

explainer::choice! {
    pub enum Plan {
        Cheapest = ("cheapest", "Index or scan, whichever is cheaper"),
        Index = ("index", "The index, whenever it can help"),
        Bitmap = ("bitmap", "The index, as a bitmap scan"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// One tree with its pages, or a table of orders with indexes and queries.
        #[setting("show", "Picture")]
        show: Show = Show::Tree,
        /// How many keys are inserted before the run begins. On small pages they are even numbers,
        /// so that you can insert odd ones between them.
        #[setting("keys", "Keys at the start", Kind::log(1, 1_000_000))]
        keys: u32 = 44,
        /// The order in which new keys arrive.
        #[setting("order", "Order of new keys")]
        order: KeyOrder = KeyOrder::Random,
        /// A database reads and writes whole pages. Small pages show every key.
        #[setting("pages", "Page size")]
        page_size: PageSize = PageSize::Small,
        /// What happens to a full page. SQLite first shares its keys with two neighbours. In its
        /// indexes, the keys of internal pages are entries themselves.
        #[setting("splits", "Pages split")]
        splits: Splits = Splits::Textbook,
        /// A second structure that gets the same operations.
        #[setting("beside", "Beside the tree")]
        beside: Beside = Beside::Nothing,
        /// How many pages fit into memory. The least recently used page leaves first.
        #[setting("cache", "Page cache", Kind::log(1, 10_000).with_unit("pages"))]
        cache_pages: u32 = 8,
        /// How many operations run by themselves after the start. Those that neither read nor
        /// delete insert a key.
        #[setting("ops", "Operations of the workload", Kind::log(0, 100_000))]
        operations: u32 = 0,
        /// The share of the workload that looks a key up.
        #[setting("reads", "Lookups", Kind::linear(0, 100))]
        reads: Percent = 0,
        /// The share of the workload that deletes a key, as far as lookups leave room.
        #[setting("deletes", "Deletes", Kind::linear(0, 100))]
        deletes: Percent = 0,
        /// Whether the workload runs in batches, or shows each page that it reads and changes.
        #[setting("pace", "The workload runs")]
        pace: Pace = Pace::Quick,
        /// The room that a row takes in a leaf, with its key.
        #[setting("row", "Row size", Kind::linear(50, 200).with_unit("bytes"))]
        row_bytes: u32 = 100,
        /// The size of a key in an internal page: 8 bytes for a big integer, 16 for a UUID, and 36
        /// for a UUID as text.
        #[setting("key", "Key size", Kind::linear(3, 40).with_unit("bytes"))]
        key_bytes: u32 = 8,
        /// The index that queries can use.
        #[setting("index", "Index")]
        index: IndexKind = IndexKind::Customer,
        /// How a query chooses between the index and a full scan of the table. A bitmap scan
        /// collects the matching entries first, and then reads each of their pages once.
        #[setting("plan", "Queries use")]
        plan: Plan = Plan::Cheapest,
        /// Indexes on other columns. No query here uses them, but every write has to keep them up
        /// to date.
        #[setting("more", "More indexes", Kind::linear(0, 3))]
        more_indexes: u32 = 0,
        /// How many rows the table has at the start.
        #[setting("orders", "Orders", Kind::linear(40, 400))]
        orders: u32 = 236,
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::CachePages,
        Setting::Operations,
        Setting::Reads,
        Setting::Deletes,
        Setting::Pace,
        Setting::RowBytes,
        Setting::KeyBytes,
    ];

    fn versus() -> Vec<Assignment> {
        vec![Setting::Splits.to(Splits::SqliteTable), Setting::Index.to(IndexKind::None)]
    }

    /// The fields for keys and the optional parts all belong to the picture of one tree.
    fn has_use_for(&self, _name: &str) -> bool {
        self.show == Show::Tree
    }

    fn matters(&self, setting: Setting) -> bool {
        let is_tree = self.show == Show::Tree;
        match setting {
            Setting::Show | Setting::CachePages => true,
            Setting::Plan => !is_tree && self.index != IndexKind::None,
            Setting::Index | Setting::MoreIndexes | Setting::Orders => !is_tree,
            Setting::Reads | Setting::Deletes => is_tree && self.operations > 0,
            Setting::RowBytes | Setting::KeyBytes => {
                is_tree && !self.has_small_pages(self.keys + self.operations)
            }
            _ => is_tree,
        }
    }

    fn caveats(&self) -> Vec<(Setting, String)> {
        let size = self.keys + self.operations;
        let mut caveats = Vec::new();
        let mut warn = |key, applies: bool, words: &str| {
            if applies && self.show == Show::Tree {
                caveats.push((key, words.to_string()));
            }
        };
        warn(
            Setting::PageSize,
            self.page_size == PageSize::Small && size > MOST_ON_SMALL_PAGES,
            "Small pages are for up to 2,000 keys and operations. This run has pages of 4 KB.",
        );
        warn(
            Setting::Beside,
            self.beside != Beside::Nothing && size > MOST_WITH_A_RIVAL,
            "A second structure runs beside up to 200,000 keys and operations. Choose fewer to \
             see it.",
        );
        warn(
            Setting::Pace,
            self.pace == Pace::Steps && self.operations > MOST_ANIMATED_OPERATIONS,
            "Up to 200 operations run step by step. This workload runs quickly.",
        );
        caveats
    }
}

impl Settings {
    /// `size` is the number of keys and operations of the run.
    pub fn has_small_pages(&self, size: u32) -> bool {
        self.page_size == PageSize::Small && size <= MOST_ON_SMALL_PAGES
    }

    pub fn page_bytes(&self) -> u32 {
        match self.page_size {
            PageSize::Small | PageSize::Kb4 => 4_096,
            PageSize::Kb8 => 8_192,
            PageSize::Kb16 => 16_384,
        }
    }

    pub fn format(&self, splits: Splits, size: u32) -> Format {
        // An inner cell has the number of its child, and a pointer to itself.
        const INNER_CELL_OVERHEAD: u32 = 4 + 2;
        if self.has_small_pages(size) {
            return Format::of_capacity(splits, 6, 4);
        }
        let inner_cell = match splits {
            Splits::SqliteIndex => self.row_bytes + 4,
            _ => self.key_bytes + INNER_CELL_OVERHEAD,
        };
        Format::of_bytes(splits, self.page_bytes(), self.row_bytes, inner_cell)
    }
}

/// In a link, `Find(46)` is `find(46)`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    Find(u32),
    Insert(u32),
    Delete(u32),
    /// Reads the keys from the first to the second.
    Range(u32, u32),

    /// The orders of a customer.
    Customer(u32),
    /// The orders of the customers from the first to the second.
    Customers(u32, u32),
    /// The orders of a product.
    Product(u32),
    /// The orders in which a customer has bought a product.
    Bought(u32, u32),
    /// Only the products in a customer's orders.
    ProductsOf(u32),
    /// Ten orders, the newest first, after skipping this many.
    Offset(u32),
    /// The ten orders before the one with this number.
    Before(u32),
    /// Inserts this many orders.
    Add(u32),
    /// Loads all orders anew, and updates the indexes with each.
    Load,
    /// Loads all orders anew, and builds the indexes afterwards.
    LoadThenIndex,
}

impl explainer::LinkAction for Action {}
