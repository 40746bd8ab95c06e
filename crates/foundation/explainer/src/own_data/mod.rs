//! Lets users bring their own data into a topic, by pasting text or dropping a file, such as the
//! output of `kafka-consumer-groups --describe`.
//!
//! A topic lists the formats that it understands as [`Import`]s. The page asks each how well a
//! paste [`Fit`]s, and lets the best one parse it. The result, [`Imported`], has findings to show,
//! and the settings and data with which the simulation plays the paste. The topic keeps that data
//! in its [`OwnData`] type, which also stores it in links.

mod advice;
mod defaults;
mod fields;
mod finding;
mod text;

pub use advice::{Advice, argument};
pub use fields::Meaning;
pub use finding::{Evidence, Finding, Rank, Rule, judge};
pub use text::{Line, Located, Mark, Rejected, Span, Text, find_word, offset_in};

use crate::SettingSpec;
use draw::scene::Scene;
use std::any::Any;

/// The user's own data in a run. The default value means that there is none. A topic that takes no
/// data uses `()`.
pub trait OwnData: Clone + Default + 'static {
    /// The formats that the user can paste or drop.
    const IMPORTS: &'static [Import] = &[];
    /// The text that users type into this topic's editor, if they may also paste it on other pages.
    const TYPED: Option<Typed> = None;
    /// Whether the run plays as soon as it has the data, because its first moment shows none of it.
    const PLAYS_AT_ONCE: bool = false;
    /// Stores `Imported::data`, which the topic downcasts to its own type.
    fn adopt(&mut self, _made: Box<dyn Any>) {}
    /// Encodes the data as URL parameters. Also returns a description of any data too large for a
    /// URL.
    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        (Vec::new(), None)
    }
    /// Reads a URL parameter into the data. Returns `None` if `key` is not a data parameter.
    fn read_link(&mut self, _key: &str, _value: &str) -> Option<Result<(), String>> {
        None
    }
    /// Whether a setting has no effect, because the data replaces it.
    fn replaces(&self, _setting: &SettingSpec) -> bool {
        false
    }
    /// Called when the user changes a setting, so that data which this choice replaces can be
    /// discarded.
    fn setting_chosen(&mut self, _setting: &SettingSpec) {}
}

impl OwnData for () {}

/// A format that users can import, with its parser. `docs/parsers.md` says how to write one.
pub struct Import {
    pub key: &'static str,
    /// The name of the format in `native read KIND FILE`.
    pub kind: &'static str,
    pub title: &'static str,
    pub hint: &'static str,
    pub example: &'static str,
    /// How well the start of a text fits this format. Its last line may be cut off.
    pub fit: fn(&str) -> Fit,
    /// The table of the format's fields, with a line for each [`Meaning`].
    pub fields: &'static str,
    pub input_mode: InputMode,
    pub most_bytes: usize,
    /// The parser. An error refuses the paste, in whole sentences that name the cause.
    pub read: fn(&Text) -> Result<Reading, String>,
}

/// How much of a paste `Import::read` is given.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InputMode {
    /// All of a tool's report. A report longer than `Import::most_bytes` is refused.
    Whole,
    /// The start of data that may be large. The parser returns [`Reading::Rows`], which then gets
    /// each line up to the limit.
    Rows,
    /// Like `Rows`, and the timestamps that Docker and kubectl put before each line stay.
    TimedRows,
    /// The exact bytes, as `Text::file`.
    File,
}

/// A kind of text that replaces an explainer's editable text.
#[derive(Clone, Copy)]
pub struct Typed {
    pub title: &'static str,
    pub fit: fn(&str) -> Fit,
}

/// How well a text fits a kind of data. It decides to which explainers a paste is offered, and in
/// which order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fit {
    /// Nothing speaks for this kind. The text is still read as this kind if the user asks for that.
    No,
    /// The text has a form that many kinds have, as a list of words does.
    Possible,
    /// Names or values point to this kind, as the columns `lat` and `lon` do.
    Likely,
    /// The text is unmistakably one tool's output. That overrides the kind which the user chose.
    Certain,
}

impl Fit {
    /// This fit if the condition holds, and otherwise `Fit::No`.
    pub fn only_if(self, holds: bool) -> Fit {
        if holds { self } else { Fit::No }
    }
}

/// What a parser returns.
pub enum Reading {
    Done(Imported),
    /// The parser wants to see the paste line by line.
    Rows(Box<dyn Rows>),
}

/// Collects the facts of large data line by line, from the first, so that the page stays
/// responsive.
pub trait Rows {
    /// An error rejects the line.
    fn line(&mut self, line: Line) -> Result<(), String>;
    /// Whether further lines would change nothing. If the reason is a limit, a finding must say so.
    fn has_stopped(&self) -> bool {
        false
    }
    fn finish(self: Box<Self>, text: &Text) -> Result<Imported, String>;
}

/// All that a parser has made of a paste.
#[derive(Default)]
pub struct Imported {
    /// Such as “Your group “ingest””.
    pub title: String,
    /// What was read, without a verdict or a full stop: “Two runs, with 3 partitions”.
    pub summary: String,
    pub findings: Vec<Finding>,
    /// The faults that the rules have looked for in a tool's report, whether found or not, such as
    /// “partitions without a consumer”.
    pub checked: Vec<&'static str>,
    pub totals: Vec<Totals>,
    /// For `OwnData::adopt`. Only the topic knows its type.
    pub data: Option<Box<dyn Any>>,
    /// The settings with which the simulation shows the paste, as a link spells them:
    /// `(Setting::Rate.key(), value)`.
    pub set: Vec<(&'static str, String)>,
    /// A whole run that shows the paste, in place of `data`. The link has no slug. If the paste is
    /// a diff, the link's `versus` has the changed settings.
    pub run: Option<Box<link::Link>>,
    /// A longer analysis, which the page runs in small steps.
    pub inquiry: Option<Box<dyn ImportAnalysis>>,
}

/// A table with a row for each member or host, in which a person can see an imbalance that no rule
/// detects.
#[derive(Clone, Debug, PartialEq)]
pub struct Totals {
    /// The first says what a row is, such as “Consumer”.
    pub headings: Vec<&'static str>,
    pub rows: Vec<Vec<String>>,
    /// How many further rows there would be.
    pub omitted: usize,
}

impl Imported {
    pub fn new(
        title: impl Into<String>,
        summary: impl Into<String>,
        findings: Vec<Finding>,
    ) -> Imported {
        Imported { title: title.into(), summary: summary.into(), findings, ..Imported::default() }
    }

    /// Adds to [`Imported::checked`]. List only the faults that this paste has enough facts to
    /// show.
    pub fn checked_for(mut self, faults: impl IntoIterator<Item = &'static str>) -> Imported {
        self.checked.extend(faults);
        self
    }

    /// Adds a table, if it has rows to compare. Put the largest first, because a long table is cut
    /// off.
    pub fn with_totals(
        mut self,
        headings: &[&'static str],
        mut rows: Vec<Vec<String>>,
    ) -> Imported {
        const MOST_ROWS: usize = 40;
        let omitted = rows.len().saturating_sub(MOST_ROWS);
        rows.truncate(MOST_ROWS);
        if rows.len() > 1 {
            self.totals.push(Totals { headings: headings.into(), rows, omitted });
        }
        self
    }

    /// Lets the simulation play the paste. If settings are enough for that, the data is `()`.
    pub fn playing(self, data: impl Any, set: Vec<(&'static str, String)>) -> Imported {
        Imported { data: Some(Box::new(data)), set, ..self }
    }

    pub fn analysing(self, inquiry: impl ImportAnalysis + 'static) -> Imported {
        Imported { inquiry: Some(Box::new(inquiry)), ..self }
    }
}

/// How a log or table was read, so that the user can check it and choose otherwise.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Interpretation {
    /// The format in words, such as “a table”. Empty if no fields were read.
    pub format: &'static str,
    pub picks: Vec<Pick>,
    /// The first values of each field that was read, with its role.
    pub columns: Vec<(&'static str, Vec<String>)>,
}

/// One decision about the input, such as which field is the time.
#[derive(Clone, Debug, PartialEq)]
pub struct Pick {
    /// What is being decided.
    pub role: &'static str,
    pub options: Vec<String>,
    /// An index into `options`.
    pub chosen: usize,
    /// What to ask the user, if the decision is a doubtful guess.
    pub question: Option<String>,
}

/// The option that the user has chosen for a role.
#[derive(Clone, Debug, PartialEq)]
pub struct Choice {
    pub role: String,
    pub option: String,
}

/// An incremental analysis of imported data, such as a linearizability check. It does not change
/// the simulation.
pub trait ImportAnalysis {
    /// Runs the analysis for about a millisecond. Returns `false` when it is complete.
    fn step(&mut self) -> bool;
    /// The completed fraction of the analysis, from 0 to 1.
    fn progress(&self) -> f64;
    /// What the completed analysis adds to the parser's findings.
    fn findings(&self) -> Vec<Finding>;
    fn scene(&self, width: f32) -> Scene;
}
