//! What the reader can set and do.

use crate::model::{Design, Split, Typos};
use explainer::{Assignment, Kind, Measure, Millis, Percent, SettingRules};
use serde::{Deserialize, Serialize};

pub const MOST_QUERIES: usize = 10_000;

explainer::choice! {
    pub enum Show {
        Trie = ("trie", "The trie"),
        Log = ("log", "Counts from a log"),
        Shards = ("shards", "Shards"),
        Network = ("network", "Requests and responses"),
        Table = ("table", "A plain table"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// Which part of the service is drawn.
        #[setting("show", "Picture")]
        show: Show = Show::Trie,
        /// How many different queries there are. They and their counts are made up.
        #[setting("queries", "Made-up queries", Kind::log(4, 10_000))]
        queries: u32 = 18,
        /// Whether each node keeps a list of the best queries below it. Without lists, a lookup
        /// searches the subtree.
        #[setting("lists", "Top k in each node")]
        has_lists: bool = false,
        /// Whether a chain of nodes without a branch becomes one node, as in a radix tree.
        #[setting("compress", "Path compression")]
        is_compressed: bool = false,
        /// How many letters may be missing, extra, wrong or swapped, once three are typed.
        #[setting("typos", "Typos allowed", Kind::linear(0, 2))]
        typos: u32 = 0,
        /// Whether the first letter must be right, even if typos are allowed.
        #[setting("first", "Trust the first letter")]
        trusts_first_letter: bool = true,
        /// How many suggestions are shown.
        #[setting("k", "Suggestions (k)", Kind::linear(1, 8))]
        top: u32 = 5,
        /// After how many days the trie is built again from the log.
        #[setting("rebuild", "Days between rebuilds", Kind::linear(1, 14).measuring(Measure::Days))]
        rebuild_days: u32 = 7,
        /// How much of its score a query keeps from one day to the next. At 100%, the score is a
        /// plain count.
        #[setting("keep", "Score kept each day", Kind::linear(0, 100))]
        kept: Percent = 100,
        /// Over how many servers the queries are spread.
        #[setting("shards", "Shards", Kind::linear(2, 6))]
        shards: u32 = 4,
        /// What decides the shard of a query, or of a prefix’s top-k list.
        #[setting("split", "Shard by")]
        split: Split = Split::Letters,
        /// How long the typing must pause before the browser sends a request, in ms.
        #[setting("debounce", "Debounce", Kind::linear(0, 500))]
        debounce: Millis = 0,
        /// Whether the browser ignores a response that is older than the one on the screen.
        #[setting("drop", "Drop stale responses")]
        drops_old_answers: bool = false,
    }
}

impl Settings {
    pub fn design(&self) -> Design {
        let is_trie = self.show == Show::Trie;
        Design {
            top: self.top,
            has_lists: self.has_lists || !is_trie,
            is_compressed: self.is_compressed && is_trie,
        }
    }

    pub fn allowed_typos(&self) -> Typos {
        let most = if self.show == Show::Trie { self.typos } else { 0 };
        Typos { most, trusts_first_letter: self.trusts_first_letter }
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[Setting::TrustsFirstLetter, Setting::Top];

    fn versus() -> Vec<Assignment> {
        vec![
            Setting::HasLists.to(true),
            Setting::RebuildDays.to(1),
            Setting::Kept.to(50),
            Setting::Split.to(Split::Traffic),
            Setting::DropsOldAnswers.to(true),
        ]
    }

    fn matters(&self, setting: Setting) -> bool {
        match setting {
            Setting::HasLists | Setting::IsCompressed | Setting::Typos => self.show == Show::Trie,
            Setting::TrustsFirstLetter => self.allowed_typos().most > 0,
            Setting::RebuildDays | Setting::Kept => self.show == Show::Log,
            Setting::Shards | Setting::Split => self.show == Show::Shards,
            Setting::Debounce | Setting::DropsOldAnswers => self.show == Show::Network,
            _ => true,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// A keystroke: the field, the position, how many characters are deleted, and what is inserted.
    Edit(u32, u32, u32, String),
    /// Empties the search box, and types a text letter by letter.
    Type(String),
    /// Replaces the text at once.
    Paste(String),
    /// Lets this many days pass.
    Days(u32),
    /// Sends the keystrokes of all searches to the shards.
    Replay,
    /// Holds up the response to the next request.
    Slow,
}

impl explainer::LinkAction for Action {}
