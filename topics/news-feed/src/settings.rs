//! What the reader can set and do.

use crate::model::{Batching, Cleanup, Ends, FanOut, Rules};
use crate::people::Role;
use explainer::{Assignment, Kind, SettingRules};
use serde::{Deserialize, Serialize};

explainer::choice! {
    pub enum Design {
        Write = ("write", "On write: copy to every follower"),
        Read = ("read", "On read: no copies"),
        Mixed = ("mixed", "Hybrid: copy up to a threshold"),
    }
}

explainer::choice! {
    pub enum Show {
        Feed = ("feed", "Posts and timelines"),
        Tail = ("tail", "All accounts and the threshold"),
        Pages = ("pages", "Pagination"),
        Friends = ("friends", "Friends of friends"),
        Graph = ("graph", "Graph queries"),
    }
}

explainer::choice! {
    pub enum Query {
        Suggest = ("suggest", "Mutual friends"),
        Circle = ("circle", "Everybody within three hops"),
        Path = ("path", "The shortest path"),
    }
}

explainer::choice! {
    pub enum Store {
        Memory = ("memory", "The app’s memory"),
        Table = ("table", "A table"),
        Graph = ("graph", "A graph database"),
        Hash = ("hash", "Shards, by hash"),
        Community = ("community", "Shards, by community"),
    }
}

explainer::choice! {
    pub enum Paging {
        Cursor = ("cursor", "A cursor: the last id seen"),
        Offset = ("offset", "An offset: the number of posts seen"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// Which side of the design the picture shows.
        #[setting("show", "Picture")]
        show: Show = Show::Feed,
        /// When a post finds its way into feeds: when it is written, or when a feed is read.
        #[setting("fanout", "Fan-out")]
        design: Design = Design::Write,
        /// The posts of an account with more followers than this are not copied.
        #[setting("threshold", "Threshold", Kind::log(1, 5_000).with_unit("followers"))]
        threshold: u32 = 500,
        /// How many copies are made at the same time. Each takes half a second, so that you can
        /// watch it.
        #[setting("workers", "Workers", Kind::linear(1, 12))]
        workers: usize = 3,
        /// How the app asks for the next page of the feed.
        #[setting("paging", "The next page begins at")]
        paging: Paging = Paging::Cursor,
        /// Whether somebody posts, and the reader refreshes the feed, every three seconds.
        #[setting("traffic", "Posts keep coming")]
        has_traffic: bool = false,
        /// How many accounts there are. Nine in ten follow the celebrity.
        #[setting("users", "Users", Kind::log(100, 5_000))]
        users: u32 = 1_000,
        /// How many accounts each user follows.
        #[setting("follows", "Accounts that a user follows", Kind::linear(5, 40))]
        follows: usize = 20,
        /// Whether the jobs of accounts with at most 100 followers overtake all others in the
        /// queue.
        #[setting("priority", "Small accounts go first")]
        has_priority: bool = false,
        /// The share of the users whose timelines the cache keeps: those who have read last. The
        /// others get no copies.
        #[setting("cached", "Users with a timeline", Kind::linear(5, 100).with_unit("%"))]
        cached_percent: u32 = 100,
        /// What becomes of the copies of a deleted post, or of an account that is no longer
        /// followed.
        #[setting("stale", "Stale copies are")]
        cleanup: Cleanup = Cleanup::Filter,
        /// Whether a post enters its author's timeline before the request returns, and not through
        /// the queue.
        #[setting("own", "Own timeline is written at once")]
        is_own_copy_at_once: bool = true,
        /// How many posts a timeline keeps. Older pages are put together from the accounts' own
        /// posts.
        #[setting("length", "Posts in a timeline", Kind::linear(4, 30))]
        length: usize = 10,
        /// What a search looks for when you press a person.
        #[setting("query", "Search for")]
        query: Query = Query::Path,
        /// Where each person’s list of friends is stored.
        #[setting("store", "Friend lists are in")]
        store: Store = Store::Memory,
        /// Whether the search for a path spreads only from A, or from B too.
        #[setting("ends", "Search from")]
        ends: Ends = Ends::One,
        /// Whether the lists that a hop needs from one shard are asked for together.
        #[setting("batch", "One request for")]
        batching: Batching = Batching::PerList,
        /// How many friendships join people of different communities.
        #[setting("bridges", "Friendships between communities", Kind::linear(0, 120))]
        bridges: usize = 12,
    }
}

impl Settings {
    pub fn has_timelines(&self) -> bool {
        self.design != Design::Read
    }

    pub fn rules(&self) -> Rules {
        let fan_out = match self.design {
            Design::Read => FanOut::OnRead,
            Design::Write => FanOut::OnWriteUpTo(u32::MAX),
            Design::Mixed => FanOut::OnWriteUpTo(self.threshold),
        };
        let Settings { cleanup, is_own_copy_at_once, length, .. } = *self;
        Rules {
            fan_out,
            cleanup,
            is_own_copy_at_once,
            length,
            timelines: self.users * self.cached_percent / 100,
        }
    }

    /// Whether the picture shows posts, and not only the graph.
    pub fn has_posts(&self) -> bool {
        matches!(self.show, Show::Feed | Show::Pages)
    }

    pub fn has_shards(&self) -> bool {
        matches!(self.store, Store::Hash | Store::Community)
    }

    /// Whether posts and reads keep coming by themselves.
    pub fn is_busy(&self) -> bool {
        self.has_traffic && self.has_posts()
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::Users,
        Setting::Follows,
        Setting::HasPriority,
        Setting::CachedPercent,
        Setting::Cleanup,
        Setting::IsOwnCopyAtOnce,
        Setting::Length,
    ];

    fn versus() -> Vec<Assignment> {
        vec![Setting::Design.to(Design::Read)]
    }

    fn matters(&self, setting: Setting) -> bool {
        let is_graph = self.show == Show::Graph;
        match setting {
            Setting::Query | Setting::Store | Setting::Bridges => is_graph,
            Setting::Ends => is_graph && self.query == Query::Path,
            Setting::Batching => is_graph && self.has_shards(),
            Setting::Design | Setting::Threshold | Setting::Users | Setting::Follows
                if is_graph =>
            {
                false
            }
            Setting::Design => self.show != Show::Friends,
            Setting::Threshold => self.design == Design::Mixed && self.show != Show::Friends,
            Setting::Workers => {
                self.show == Show::Tail || (self.has_posts() && self.has_timelines())
            }
            Setting::Paging | Setting::HasTraffic => self.has_posts(),
            Setting::HasPriority
            | Setting::CachedPercent
            | Setting::Cleanup
            | Setting::IsOwnCopyAtOnce
            | Setting::Length => self.has_posts() && self.has_timelines(),
            _ => true,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    Post(Role),
    /// Deletes the newest post of an account.
    Delete(Role),
    /// The reader follows an account.
    Follow(Role),
    Unfollow(Role),
    /// The reader loads the first page of the feed.
    Read,
    /// The reader loads the next page.
    More,
    /// One of the author's other followers, counted from 1, opens the app.
    Visit(u32),
    /// Searches the graph one hop further from the reader.
    Hop,
    /// Starts a graph query around a person, or for a path to that person. People are counted from
    /// 1.
    Pick(u32),
}

impl explainer::LinkAction for Action {}
