//! What the reader can set and do.

use crate::model::record::Format;
use crate::model::versions::Change;
use explainer::{Assignment, Kind, SettingRules};
use serde::{Deserialize, Serialize};

/// The table of twelve sales is drawn with at most this many row groups.
pub const MOST_SMALL_GROUPS: usize = 4;

explainer::choice! {
    pub enum Show {
        Rows = ("rows", "A table by rows"),
        Layouts = ("layouts", "Rows against columns"),
        Column = ("column", "One column, encoded"),
        File = ("file", "A Parquet file"),
        Files = ("files", "Many Parquet files"),
        Record = ("record", "One record, byte by byte"),
        Formats = ("formats", "One record in four formats"),
        Versions = ("versions", "Old and new code"),
    }
}

impl Show {
    pub fn is_layout(self) -> bool {
        matches!(self, Show::Rows | Show::Layouts)
    }

    pub fn is_parquet(self) -> bool {
        matches!(self, Show::File | Show::Files)
    }

    pub fn has_query(self) -> bool {
        self.is_layout() || self.is_parquet()
    }

    pub fn has_record(self) -> bool {
        matches!(self, Show::Record | Show::Formats | Show::Versions)
    }
}

explainer::choice! {
    /// The first three have the indexes of their columns.
    pub enum Order {
        Day = ("day", "By day"),
        City = ("city", "By city"),
        Price = ("price", "By price"),
        Shuffled = ("shuffled", "Shuffled"),
    }
}

explainer::choice! {
    /// In the order of the table.
    pub enum SalesColumn {
        Day = ("day", "Day"),
        City = ("city", "City"),
        Price = ("price", "Price"),
        Id = ("id", "Id"),
    }
}

explainer::choice! {
    pub enum Method {
        Dictionary = ("dictionary", "Dictionary"),
        Runs = ("runs", "Run-length"),
        Delta = ("delta", "Delta"),
    }
}

explainer::choice! {
    pub enum Packing {
        Plain = ("plain", "Plain"),
        Dictionary = ("dictionary", "Dictionary"),
        Smallest = ("smallest", "Smallest for each"),
    }
}

explainer::choice! {
    pub enum Age {
        Old = ("old", "Old code"),
        New = ("new", "New code"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// Which table or record the picture shows.
        #[setting("show", "Picture")]
        show: Show = Show::Layouts,
        /// Which column of the twelve sales is encoded.
        #[setting("column", "Column")]
        column: SalesColumn = SalesColumn::City,
        /// How the column is stored: as codes, as counts of equal neighbours, or as differences.
        #[setting("encoding", "Encoding")]
        method: Method = Method::Dictionary,
        /// Into how many files the same rows are cut.
        #[setting("files", "Files", Kind::log(1, 200))]
        files: usize = 100,
        /// How the rows are sorted before they are written.
        #[setting("order", "Order of the rows")]
        order: Order = Order::Day,
        /// Whether your own table is sorted by the column that you filter by.
        #[setting("sorted", "Sort by the filter column")]
        is_sorted: bool = false,
        /// Into how many row groups the table is cut. It is rounded up until all files have equally
        /// many.
        #[setting("groups", "Row groups", Kind::log(1, 200))]
        groups: usize = 3,
        /// How Parquet encodes the columns. A dictionary, whose codes are run-length encoded, is
        /// pyarrow’s default.
        #[setting("packing", "Encoding of the columns")]
        packing: Packing = Packing::Dictionary,
        /// How many sales the month has.
        #[setting("rows", "Rows", Kind::log(200, 50_000))]
        rows: usize = 20_000,
        /// How a record becomes bytes. Thrift uses its compact protocol.
        #[setting("format", "Format")]
        format: Format = Format::Protobuf,
        /// How the new schema differs from the old one.
        #[setting("change", "Change of the schema")]
        change: Change = Change::Add,
        /// Which version reads the record. The other one has written it.
        #[setting("reader", "Reader")]
        reader: Age = Age::Old,
        /// Whether an Avro reader is given the schema with which the bytes were written.
        #[setting("schema", "Reader has the writer’s schema")]
        has_writer_schema: bool = true,
        /// Whether the fields of an Avro reader declare a value to use if the writer has no such
        /// field.
        #[setting("defaults", "Fields have defaults")]
        has_defaults: bool = true,
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] =
        &[Setting::Rows, Setting::HasWriterSchema, Setting::HasDefaults];

    fn versus() -> Vec<Assignment> {
        vec![
            Setting::Order.to(Order::Shuffled),
            Setting::IsSorted.to(true),
            Setting::Format.to(Format::Avro),
        ]
    }

    fn matters(&self, setting: Setting) -> bool {
        match setting {
            Setting::Column | Setting::Method => self.show == Show::Column,
            Setting::Files => self.show == Show::Files,
            Setting::Order => !self.show.has_record(),
            Setting::Groups => self.show.has_query() && self.show != Show::Rows,
            Setting::IsSorted | Setting::Packing | Setting::Rows => self.show.is_parquet(),
            Setting::Format => matches!(self.show, Show::Record | Show::Versions),
            Setting::Change | Setting::Reader => self.show == Show::Versions,
            Setting::HasWriterSchema | Setting::HasDefaults => {
                self.show == Show::Versions && self.format == Format::Avro
            }
            _ => true,
        }
    }

    fn has_use_for(&self, name: &str) -> bool {
        match name {
            "seed" => {
                self.show.is_parquet()
                    || (self.matters(Setting::Order) && self.order == Order::Shuffled)
            }
            "find" => self.show.has_query(),
            _ => self.show.has_record(),
        }
    }

    fn caveats(&self) -> Vec<(Setting, String)> {
        let is_capped = self.show == Show::Layouts && self.groups > MOST_SMALL_GROUPS;
        if !is_capped {
            return Vec::new();
        }
        let why = format!(
            "Twelve rows get at most {MOST_SMALL_GROUPS} row groups. Choose the Parquet file for \
             more."
        );
        vec![(Setting::Groups, why)]
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// Asks about the rows in which the column with this name has this value.
    Ask(String, String),
    /// Asks about this value of the column that was last asked about.
    Find(String),
    /// Asks about a later value of that column.
    Next,
    /// Asks about all rows.
    Total,
    /// Fetches one whole row, counted from 1.
    Fetch(u32),
    /// Changes the record’s price.
    Price(String),
    /// Changes the record’s city.
    City(String),
    /// Plays the same once more.
    Again,
}

impl explainer::LinkAction for Action {}
