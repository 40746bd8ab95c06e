//! What the reader can set and do.

use crate::model::Level;
use crate::presets::Preset;
use crate::schedule::Product;
use explainer::settings::{Choice, Value};
use explainer::{Assignment, SettingRules};
use serde::{Deserialize, Serialize};

explainer::choice! {
    pub enum Isolation {
        ReadUncommitted = ("read-uncommitted", "Read uncommitted"),
        ReadCommitted = ("read-committed", "Read committed"),
        RepeatableRead = ("repeatable-read", "Repeatable read"),
        Serializable = ("serializable", "Serializable"),
    }
}

impl Isolation {
    pub fn level(self) -> Level {
        match self {
            Isolation::ReadUncommitted => Level::ReadUncommitted,
            Isolation::ReadCommitted => Level::ReadCommitted,
            Isolation::RepeatableRead => Level::RepeatableRead,
            Isolation::Serializable => Level::Serializable,
        }
    }
}

explainer::choice! {
    pub enum Show {
        Schedule = ("schedule", "The schedule"),
        Table = ("table", "Table of anomalies"),
    }
}

/// How links spell a choice.
pub fn link_word<C: Choice + Value>(choice: C) -> &'static str {
    let (word, _) = spellings(choice);
    word
}

/// The label of a choice on the page.
pub fn label_of<C: Choice + Value>(choice: C) -> &'static str {
    let (_, label) = spellings(choice);
    label
}

fn spellings<C: Choice + Value>(choice: C) -> (&'static str, &'static str) {
    C::OPTIONS.get(choice.to_integer() as usize).copied().unwrap_or_default()
}

explainer::settings! {
    pub struct Settings {
        /// One schedule as it runs, or which anomalies each level of each product allows.
        #[setting("show", "Show")]
        show: Show = Show::Schedule,
        /// The statements of the sessions, in the order in which they are sent. You can drag its
        /// steps, or edit its SQL.
        #[setting("schedule", "Schedule")]
        preset: Preset = Preset::Stock,
        /// PostgreSQL 15, or MariaDB 10.11 with InnoDB.
        #[setting("db", "Database")]
        product: Product = Product::Postgres,
        /// The level of every BEGIN that names none. PostgreSQL’s default is read committed,
        /// MariaDB’s repeatable read.
        #[setting("level", "Isolation level")]
        level: Isolation = Isolation::ReadCommitted,
    }
}

impl SettingRules for Settings {
    fn versus() -> Vec<Assignment> {
        vec![Setting::Level.to(Isolation::Serializable)]
    }

    fn has_use_for(&self, name: &str) -> bool {
        name != "seed"
    }

    fn matters(&self, setting: Setting) -> bool {
        self.show == Show::Schedule || setting == Setting::Show
    }

    fn caveats(&self) -> Vec<(Setting, String)> {
        let is_alias =
            (self.product, self.level) == (Product::Postgres, Isolation::ReadUncommitted);
        if !is_alias {
            return Vec::new();
        }
        vec![(Setting::Level, "PostgreSQL treats read uncommitted as read committed.".into())]
    }

    fn plays(&self) -> bool {
        self.show == Show::Schedule
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// Plays the schedule from its first step.
    Replay,
    /// Puts the steps into the order of these sessions: `order(stock,AABBABAB)`. The name of the
    /// schedule keeps an order from being applied to another one.
    Order(String, String),
}

impl explainer::LinkAction for Action {}
