//! What the reader can set and do.

use crate::model::base62::Alphabet;
use crate::model::{Caching, Design, Guard, Redirect, Scheme};
use explainer::{Assignment, Kind, SettingRules};
use serde::{Deserialize, Serialize};

/// In seconds.
pub const DAY: u64 = 86_400;

explainer::choice! {
    pub enum Answer {
        Found = ("302", "302 Found"),
        Moved = ("301", "301 Moved Permanently"),
        MovedBriefly = ("301-90s", "301 with max-age=90"),
    }
}

explainer::choice! {
    pub enum Letters {
        LowerFirst = ("lower", "0–9, a–z, A–Z"),
        UpperFirst = ("upper", "0–9, A–Z, a–z"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// Where the key of a new link comes from.
        #[setting("keys", "Keys come from")]
        scheme: Scheme = Scheme::Counter,
        /// How many characters a hashed or random key has.
        #[setting("length", "Key length", Kind::linear(2, 8))]
        length: u32 = 7,
        /// What keeps a new link from overwriting another one with the same key. The database
        /// refuses it if the key has a unique index.
        #[setting("guard", "If a key is taken")]
        guard: Guard = Guard::Unique,
        /// The status of the redirect. A browser caches a 301, and asks again after a 302.
        #[setting("redirect", "Redirect")]
        answer: Answer = Answer::Found,
        /// How many links the cache holds. It evicts the least recently used one. 0: no cache.
        #[setting("cache", "Links in the cache", Kind::linear(0, 4))]
        cache: u32 = 4,
        /// After how many days a link expires. 0: never.
        #[setting("lifetime", "Links expire after", Kind::linear(0, 365).with_unit("days"))]
        lifetime: u32 = 0,
        /// How many links other people have made before A's first one.
        #[setting("links", "Links of other people", Kind::linear(0, 3_000))]
        links: u32 = 200,
        /// The number of the first link.
        #[setting("start", "The counter starts at", Kind::log(1, 100_000_000_000_000))]
        start: u64 = 123_456_789_012,
        /// The order of the 62 characters. Libraries differ in it.
        #[setting("alphabet", "Alphabet")]
        letters: Letters = Letters::LowerFirst,
        /// Whether deleting or overwriting a link also removes its copy from the cache.
        #[setting("invalidate", "Invalidate the cache")]
        invalidates: bool = true,
        /// Whether the key of a deleted or swept link can be given to a new link.
        #[setting("reuse", "Reuse keys")]
        reuses_keys: bool = false,
        /// How many reads a second the database can answer. Further clicks fail.
        #[setting("database", "Database capacity", Kind::linear(40, 600).with_unit("/s"))]
        database: u32 = 200,
        /// How often each visitor clicks a link that goes viral. The number of all clicks stays the
        /// same.
        #[setting("repeats", "Clicks per visitor", Kind::linear(1, 6))]
        repeats: u32 = 1,
    }
}

impl Settings {
    pub fn design(&self) -> Design {
        Design {
            scheme: self.scheme,
            alphabet: match self.letters {
                Letters::LowerFirst => Alphabet::LowerFirst,
                Letters::UpperFirst => Alphabet::UpperFirst,
            },
            length: self.length,
            first_number: self.start,
            guard: self.guard,
            cache_entries: self.cache,
            invalidates: self.invalidates,
            lifetime: (self.lifetime > 0).then_some(u64::from(self.lifetime) * DAY),
            reuses_keys: self.reuses_keys,
        }
    }

    pub fn redirect(&self) -> Redirect {
        match self.answer {
            Answer::Found => Redirect { status: 302, caching: Caching::Unstated },
            Answer::Moved => Redirect { status: 301, caching: Caching::Unstated },
            Answer::MovedBriefly => Redirect { status: 301, caching: Caching::MaxAge(90) },
        }
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::Links,
        Setting::Start,
        Setting::Letters,
        Setting::Invalidates,
        Setting::ReusesKeys,
        Setting::Database,
        Setting::Repeats,
    ];

    fn versus() -> Vec<Assignment> {
        vec![Setting::Scheme.to(Scheme::Hash)]
    }

    fn matters(&self, setting: Setting) -> bool {
        match setting {
            Setting::Length => self.scheme != Scheme::Counter,
            Setting::Start => self.scheme == Scheme::Counter,
            Setting::Invalidates => self.cache > 0,
            _ => true,
        }
    }
}

/// “The link” is the latest one that A has made.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// A shortens this URL.
    Shorten(String),
    /// A shortens the next example URL.
    Another,
    /// A asks for this alias as a key for the link's URL.
    Name(String),
    /// B asks for this alias, for another URL.
    Rival(String),
    /// A and B ask for this alias at the same moment.
    Race(String),
    /// Browser 1 (A) or 2 (B) follows the link.
    Click(u32),
    /// B opens this key, or this short link.
    Open(String),
    /// Other people shorten this many URLs.
    Fill(u32),
    /// A stranger tries the keys before the latest one.
    Guess,
    /// A traffic spike hits the link.
    Viral,
    /// Deletes the link.
    Delete,
    /// Lets this many days pass.
    Wait(u32),
    /// Deletes all expired links.
    Sweep,
}

impl explainer::LinkAction for Action {}
