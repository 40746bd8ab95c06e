//! What the reader can set and do.

use crate::model::{Tokenizer, Weighting};
use explainer::{Assignment, Kind, Percent, SettingRules};
use serde::{Deserialize, Serialize};

explainer::choice! {
    pub enum Terms {
        Stems = ("stems", "Stems (porter)"),
        Words = ("words", "Whole words (unicode61)"),
    }
}

explainer::choice! {
    pub enum Counting {
        Local = ("local", "Each shard’s own counts"),
        Global = ("global", "The counts of all shards"),
    }
}

explainer::choice! {
    pub enum Refresh {
        Auto = ("auto", "Soon after each write"),
        Manual = ("manual", "Only when you ask"),
    }
}

explainer::choice! {
    pub enum Delivery {
        Dual = ("dual", "By a dual write"),
        Outbox = ("outbox", "Through an outbox"),
    }
}

explainer::choice! {
    pub enum Show {
        Documents = ("documents", "Documents, by words"),
        Names = ("names", "Products, by name"),
        Points = ("points", "Products, by meaning"),
        Cells = ("cells", "Products, by meaning in cells"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// How many documents the index starts with. All after the first twelve are generated.
        #[setting("docs", "Documents", Kind::log(12, 2_000))]
        documents: u32 = 12,
        /// Whether “running” and “runs” are both filed under “run”.
        #[setting("terms", "The index holds")]
        terms: Terms = Terms::Stems,
        /// How many postings one skip pointer passes. Below 2, there are none.
        #[setting("skip", "Skip distance", Kind::linear(0, 128))]
        skip: u32 = 0,
        /// Whether a query with only OR passes over documents that cannot be among the best
        /// (MaxScore).
        #[setting("prune", "Skip what cannot win (MaxScore)")]
        prunes: bool = false,
        /// How many of the best results are returned.
        #[setting("top", "Results", Kind::linear(1, 10))]
        top: u32 = 4,
        /// How much a long document is held back: BM25’s b, which is 75% in FTS5.
        #[setting("length", "Length normalisation", Kind::linear(0, 100))]
        length_penalty: Percent = 75,
        /// How many shards share the documents. Each takes a run of consecutive ones.
        #[setting("shards", "Shards", Kind::linear(1, 4))]
        shards: u32 = 1,
        /// The counts from which a shard computes the weight of a term.
        #[setting("counts", "Shards score by")]
        counting: Counting = Counting::Local,
        /// When the buffer becomes a segment, which searches can see.
        #[setting("refresh", "Refresh")]
        refresh: Refresh = Refresh::Auto,
        /// How a change in the database gets to the index.
        #[setting("sync", "Changes reach the index")]
        delivery: Delivery = Delivery::Dual,
        /// The formula for the weight of a term. In half of the documents or more, a term weighs
        /// almost nothing in FTS5, but keeps some weight in Lucene.
        #[setting("weights", "Weights of terms (IDF)")]
        weighting: Weighting = Weighting::Fts5,
        /// What is searched, and how. The products are those of a made-up shop.
        #[setting("show", "Search in")]
        show: Show = Show::Documents,
        /// How many cells a search opens, beginning with that of the nearest centroid.
        #[setting("probes", "Probes", Kind::linear(1, 8))]
        probes: u32 = 1,
        /// Whether a filter rejects the products that are not on sale.
        #[setting("sale", "Only products on sale")]
        only_on_sale: bool = false,
        /// Whether a search opens further cells while it has too few results.
        #[setting("widen", "Probe until there are enough")]
        widens: bool = false,
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::Prunes,
        Setting::Top,
        Setting::LengthPenalty,
        Setting::Delivery,
        Setting::Weighting,
    ];

    fn versus() -> Vec<Assignment> {
        vec![Setting::Terms.to(Terms::Words)]
    }

    fn has_use_for(&self, name: &str) -> bool {
        if self.show != Show::Documents {
            return name == "find";
        }
        match name {
            "find" => false,
            // Only the documents after the samples are random.
            "seed" => self.documents as usize > crate::documents::SAMPLES.len(),
            _ => true,
        }
    }

    fn matters(&self, setting: Setting) -> bool {
        match setting {
            Setting::Show | Setting::Top => true,
            Setting::Probes | Setting::Widens => self.show == Show::Cells,
            Setting::OnlyOnSale => self.has_map(),
            Setting::Counting => self.show == Show::Documents && self.shards > 1,
            _ => self.show == Show::Documents,
        }
    }
}

impl Settings {
    pub fn has_map(&self) -> bool {
        matches!(self.show, Show::Points | Show::Cells)
    }

    pub fn filters(&self) -> bool {
        self.only_on_sale && self.has_map()
    }

    pub fn tokenizer(&self) -> Tokenizer {
        match self.terms {
            Terms::Stems => Tokenizer::Porter,
            Terms::Words => Tokenizer::Unicode61,
        }
    }
}

/// In a link, `Delete(2)` is `delete(2)`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    Search(String),
    /// Writes a new document to the database.
    Add(String),
    /// Deletes a document from the database.
    Delete(u32),
    Refresh,
    /// Rewrites the segments of each shard as one.
    Merge,
    /// Cuts the link on which changes reach the index.
    Cut,
    Heal,
    /// Looks for one word in every document of the database, without the index.
    Scan(String),
    /// Searches the products for a word.
    Find(String),
    /// Looks for the products that are nearest to the one with this name.
    Like(String),
    /// Looks for the products that are nearest to this softness and size.
    Near(u32, u32),
}

impl explainer::LinkAction for Action {}
