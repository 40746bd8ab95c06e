//! What the user can set and do.

use crate::model::{Copies, Indexes, Layout};
use explainer::{Assignment, Kind, SettingRules};
use serde::{Deserialize, Serialize};

/// Defines a choice between the seven layouts and one other option, which comes first.
macro_rules! layout_choice {
    ($name:ident, $other:ident, $word:literal, $label:literal) => {
        explainer::choice! {
            pub enum $name {
                $other = ($word, $label),
                Tables = ("tables", "Tables"),
                Documents = ("documents", "Documents"),
                Keys = ("keys", "Key-value"),
                Wide = ("wide", "Wide-column"),
                Columns = ("columns", "Columns"),
                Graph = ("graph", "Graph"),
                Search = ("search", "Search index"),
            }
        }

        impl $name {
            fn layout(self) -> Option<Layout> {
                Layout::EVERY.get((self as usize).checked_sub(1)?).copied()
            }
        }
    };
}

layout_choice!(Show, All, "all", "All seven");
layout_choice!(Beside, Nothing, "none", "Nothing");

explainer::settings! {
    pub struct Settings {
        /// Which layout is drawn. One or two layouts are large enough to show what is in their
        /// cells. All seven always run.
        #[setting("show", "Layout")]
        show: Show = Show::All,
        /// A second layout in the picture.
        #[setting("beside", "Beside it")]
        beside: Beside = Beside::Nothing,
        /// Extra lists that lead to posts. They shorten queries, and each new post must be added to
        /// them. The search index always has its own.
        #[setting("indexes", "Indexes")]
        indexes: Indexes = Indexes::Posts,
        /// Whether each post holds a copy of its author’s city (denormalisation). The wide-column
        /// store then keeps a second table of whole posts. Documents and the graph get no copies.
        #[setting("copies", "Copies of the city")]
        copies: Copies = Copies::None,
        /// How many posts the site has at first.
        #[setting("posts", "Posts", Kind::linear(6, 60))]
        posts: u32 = 12,
        /// How much it costs to go to another place in a store, compared with reading the next
        /// cell. A layout’s cost is its cells plus this price for each seek.
        #[setting("jump", "Price of a seek", Kind::linear(0, 50).with_unit("cells"))]
        jump: u32 = 4,
        /// How many users the site has. Each follows two others.
        #[setting("users", "Users", Kind::linear(3, 12))]
        users: u32 = 6,
    }
}

impl Settings {
    /// The layouts in the picture.
    pub fn shown(&self) -> Vec<Layout> {
        match (self.show.layout(), self.beside.layout()) {
            (None, _) => Layout::EVERY.to_vec(),
            (Some(first), Some(second)) if second != first => vec![first, second],
            (Some(only), _) => vec![only],
        }
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[Setting::Users];

    fn versus() -> Vec<Assignment> {
        vec![Setting::Indexes.to(Indexes::None)]
    }

    fn matters(&self, setting: Setting) -> bool {
        setting != Setting::Beside || self.show != Show::All
    }

    fn has_use_for(&self, name: &str) -> bool {
        !matches!(name, "sample" | "all" | "costs") || self.show == Show::All
    }
}

/// Users are named by their letter, and posts by their number.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// Shows a post with its author’s city.
    Post(u32),
    /// Shows a user’s city and all their posts.
    Profile(String),
    /// Adds up the likes of all posts.
    Total,
    /// Finds the posts that contain a word.
    Word(String),
    /// Finds the users who are two follows away from a user.
    Friends(String),
    /// A user writes a new post.
    Publish(String),
    /// Adds a like to a post.
    Like(u32),
    /// A user moves to the next city.
    Move(String),
    /// Says how each layout stores the data, one layout after the other.
    Tour,
    /// Runs the mix of queries and writes, on the data as it was at first.
    Mix,
    /// Runs the mix, and chooses a store from its costs and the site's needs.
    Choose,
    /// Changes the answer to one question about the site's needs, and chooses again.
    Need(String, String),
}

impl explainer::LinkAction for Action {}
