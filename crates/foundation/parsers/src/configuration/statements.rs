//! Collects the *statements* of a paste: the names with values that `scanner` finds, if the name is
//! a spelling of one of the product's settings. For example, `MAX_POLL_RECORDS=50` is a statement
//! about `max.poll.records`.

use super::scanner::{self, Entry};
use super::spelling::{self, words};
use super::{CodeLine, logged};
use crate::known_errors::AMBIGUOUS;
use explainer::RealName;
use explainer::own_data::{Span, Text};
use quantity::Unit;
use std::collections::{BTreeMap, BTreeSet};

/// A pseudo-setting. As its spellings, a dialect lists the calls which show that the paste has
/// application code.
pub const HANDLER: &str = "handler";
/// The field name with which a statement is marked in the paste.
const FIELD: &str = "Known setting";
/// If a setting is stated with more values than this, the earliest are dropped.
const MOST_REPEATS: usize = 4;

/// A statement that `Dialect::find` has found. If an equal one is already known, it is dropped.
pub struct Found {
    pub name: &'static str,
    pub value: String,
    pub line: u32,
}

impl Found {
    pub fn new(name: &'static str, value: impl Into<String>, line: u32) -> Found {
        Found { name, value: value.into(), line }
    }
}

/// Where a statement comes from.
#[derive(Clone, Copy, PartialEq)]
pub enum Source {
    /// Somebody has written it in a file or in code.
    Written,
    /// A running program has reported the value.
    Logged,
    /// `Dialect::find` has inferred it.
    Found,
}

/// A known name with its value.
pub struct Statement {
    /// The product's own name for the setting, however the paste spells it.
    pub name: &'static str,
    pub value: String,
    pub at: Span,
    /// The name as the paste spells it.
    pub written: String,
    pub source: Source,
    /// Whether only this product uses that spelling.
    pub(super) is_distinctive: bool,
}

impl Statement {
    /// The last statement with this name, which is the one in force.
    pub fn last<'a>(statements: &'a [Statement], name: &str) -> Option<&'a Statement> {
        statements.iter().rfind(|statement| statement.name == name)
    }

    /// The first option whose name occurs in the value, as one word or as several in a row:
    /// `localquorum` occurs in `ConsistencyLevel.LOCAL_QUORUM`. Of a list, the first item counts.
    pub fn choose<T: Copy>(&self, options: &[(&str, T)]) -> Option<T> {
        const MOST_WORDS_OF_A_NAME: usize = 3;
        let first_item = self.value.split(',').next()?;
        let is_variable = first_item.contains('$');
        if is_variable {
            return None;
        }

        let words = words(first_item);
        let occurs = |name: &str| {
            let mut runs = (1..=MOST_WORDS_OF_A_NAME).flat_map(|length| words.windows(length));
            runs.any(|run| run.concat() == name)
        };
        options.iter().find(|(name, _)| occurs(name)).map(|(_, option)| *option)
    }

    /// The value in the unit `wanted`.
    pub(super) fn amount(&self, wanted: Unit) -> Option<f64> {
        let is_time = wanted.dimension == Unit::SECOND.dimension;
        let bare_unit = if is_time { self.unit_of_bare_time() } else { wanted };
        spelling::amount(&self.value, bare_unit, wanted)
    }

    /// A time without a unit has the one that its name ends with, or else milliseconds.
    fn unit_of_bare_time(&self) -> Unit {
        let unit_at_end = |name: &str| spelling::time_unit(words(name).last()?);
        unit_at_end(&self.written).or_else(|| unit_at_end(self.name)).unwrap_or(Unit::MILLISECOND)
    }

    /// The value as a whole number.
    pub fn count(&self) -> Option<i64> {
        quantity::whole(self.amount(Unit::ONE)?)
    }

    /// The value as a whole number of milliseconds.
    pub fn millis(&self) -> Option<i64> {
        quantity::whole(self.amount(Unit::MILLISECOND)?)
    }
}

/// What a spelling means.
#[derive(Clone, Copy)]
pub struct KnownName {
    pub real_name: &'static str,
    /// Whether only this product uses the spelling.
    pub is_distinctive: bool,
}

/// All spellings of a product's settings.
pub struct KnownNames {
    by_normalised_spelling: BTreeMap<String, KnownName>,
}

impl KnownNames {
    /// `spellings` comes from `Dialect::spellings`.
    pub fn new(real_names: &[RealName], spellings: &[&'static str]) -> KnownNames {
        let lists = real_names.iter().map(|real| real.name).chain(spellings.iter().copied());
        let mut by_normalised_spelling = BTreeMap::new();
        for list in lists {
            let first = list.split(' ').next().unwrap_or_default();
            let real_name = first.trim_start_matches(AMBIGUOUS);
            for name in list.split(' ') {
                let known = KnownName { real_name, is_distinctive: !name.starts_with(AMBIGUOUS) };
                by_normalised_spelling.insert(spelling::normalised(name), known);
            }
        }
        KnownNames { by_normalised_spelling }
    }

    /// Looks up a key that is within the blocks `parents`.
    pub fn find(&self, parents: &[String], key: &str) -> Option<KnownName> {
        let readings = spelling::readings(parents, key);
        readings.iter().find_map(|reading| self.by_normalised_spelling.get(reading)).copied()
    }
}

/// A setting whose name is not known.
pub struct UnknownSetting {
    pub entry: Entry,
    /// Whether a running program has reported it.
    pub is_logged: bool,
}

impl UnknownSetting {
    /// Whether somebody has written it, with a value that is no variable.
    pub fn is_written_literal(&self) -> bool {
        !self.is_logged && self.entry.is_literal
    }
}

/// Marks the known settings in a paste, and returns them with the unknown ones. Logged statements
/// come last, because their values are the ones in force.
pub fn collect(
    text: &Text,
    lines: &[CodeLine],
    known_names: &KnownNames,
    found_by_dialect: Vec<Found>,
) -> (Vec<Statement>, Vec<UnknownSetting>) {
    let logged_lines = logged::line_numbers(lines);
    let mut statements: Vec<Statement> = Vec::new();
    let mut unknown_settings = Vec::new();
    scanner::scan(text, lines, |entry| {
        let is_logged = logged_lines.contains(&entry.at.line);
        if let Some(known) = known_names.find(&entry.parents, &entry.name) {
            let source = if is_logged { Source::Logged } else { Source::Written };
            add_entry(&mut statements, text, entry, known, source);
        } else if looks_like_setting(&entry) {
            unknown_settings.push(UnknownSetting { entry, is_logged });
        }
    });

    let found_lines: BTreeSet<u32> = found_by_dialect.iter().map(|found| found.line).collect();
    unknown_settings.retain(|unknown| !found_lines.contains(&unknown.entry.at.line));
    for found in found_by_dialect {
        add_found(&mut statements, text, found);
    }

    statements.sort_by_key(|statement| statement.source == Source::Logged);
    (statements, unknown_settings)
}

/// Whether an unknown name has the form of a setting, such as `linger.ms` or `max_clients`.
fn looks_like_setting(entry: &Entry) -> bool {
    !entry.is_call
        && entry.name.starts_with(char::is_alphabetic)
        && entry.name.contains(['.', '_', '-'])
}

/// Marks an entry whose name is known, and adds it as a statement.
fn add_entry(
    statements: &mut Vec<Statement>,
    text: &Text,
    entry: Entry,
    known: KnownName,
    source: Source,
) {
    let KnownName { real_name: name, is_distinctive } = known;
    // In `acks: ${ACKS:all}`, both names belong to one statement.
    let is_same_statement =
        |earlier: &Statement| earlier.name == name && earlier.at.line == entry.at.line;
    if entry.is_placeholder && statements.iter().any(is_same_statement) {
        return;
    }

    let at = if name == HANDLER { entry.at } else { text.mark_at(span_of(&entry, text), FIELD) };
    let Entry { name: written, value, .. } = entry;
    push_without_repeats(
        statements,
        Statement { name, value, at, written, source, is_distinctive },
    );
}

/// The whole line if it has nothing but this setting, or else the name.
fn span_of(entry: &Entry, text: &Text) -> Span {
    match text.line(entry.at.line) {
        Some(line) if entry.begins_line && line.text.trim_end().ends_with(&entry.value) => {
            line.whole()
        }
        _ => entry.at,
    }
}

/// Appends a statement. Drops an earlier copy of it, and keeps at most `MOST_REPEATS` statements
/// for each name and source.
fn push_without_repeats(statements: &mut Vec<Statement>, new: Statement) {
    let is_repeat = |old: &Statement| old.name == new.name && old.source == new.source;
    let is_copy =
        |old: &Statement| is_repeat(old) && old.written == new.written && old.value == new.value;
    statements.retain(|old| !is_copy(old));

    let repeats = statements.iter().filter(|old| is_repeat(old)).count();
    if repeats == MOST_REPEATS
        && let Some(earliest) = statements.iter().position(is_repeat)
    {
        statements.remove(earliest);
    }
    statements.push(new);
}

/// Marks the line of a statement that the dialect has found, and inserts it in the order of lines.
fn add_found(statements: &mut Vec<Statement>, text: &Text, found: Found) {
    let Found { name, value, line } = found;
    let whole_line = text.line(line).map(|pasted| pasted.whole()).unwrap_or_default();
    let at = text.mark_at(whole_line, FIELD);
    if statements.iter().any(|earlier| earlier.name == name && earlier.value == value) {
        return;
    }

    let index = statements.partition_point(|earlier| earlier.at.line <= line);
    let source = Source::Found;
    let statement =
        Statement { name, value, at, written: name.into(), source, is_distinctive: false };
    statements.insert(index, statement);
}
