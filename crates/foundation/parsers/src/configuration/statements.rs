//! Collects the settings that a paste states, by their real names.

use super::scanner::{self, Entry};
use super::spelling::{self, words};
use super::{CodeLine, logged};
use crate::known_errors::AMBIGUOUS;
use explainer::RealName;
use explainer::own_data::{Span, Text};
use quantity::Unit;
use std::collections::{BTreeMap, BTreeSet};

/// The name under which a dialect lists the calls that show application code. They are no settings.
pub const HANDLER: &str = "handler";
const FIELD: &str = "Known setting";
/// Of a setting that is stated with more values than this, the earliest are not listed.
const MOST_REPEATS: usize = 4;

/// A statement that `Dialect::find` has found. Of equal ones, the first counts.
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

#[derive(Clone, Copy, PartialEq)]
pub enum Source {
    /// A file or code.
    Written,
    /// A running program has reported the value.
    Logged,
    /// `Dialect::find`.
    Found,
}

/// A known name with its value.
pub struct Statement {
    /// The real name, however the paste spells it.
    pub name: &'static str,
    pub value: String,
    pub at: Span,
    /// The name as the paste spells it.
    pub written: String,
    pub source: Source,
    pub(super) is_distinctive: bool,
}

impl Statement {
    pub fn last<'a>(all: &'a [Statement], name: &str) -> Option<&'a Statement> {
        all.iter().rfind(|it| it.name == name)
    }

    /// The first option whose name is in the value, as one word or several in a row. Of a list, the
    /// first item counts.
    pub fn choose<T: Copy>(&self, options: &[(&str, T)]) -> Option<T> {
        const MOST_WORDS: usize = 3;
        let words = words(self.value.split(',').next().filter(|it| !it.contains('$'))?);
        let has = |name: &str| {
            (1..=MOST_WORDS).flat_map(|length| words.windows(length)).any(|it| it.concat() == name)
        };
        options.iter().find(|(name, _)| has(name)).map(|(_, option)| *option)
    }

    /// A time without a unit has the one that its name ends with, or else milliseconds.
    pub(super) fn amount(&self, wanted: Unit) -> Option<f64> {
        let named = [&*self.written, self.name]
            .into_iter()
            .find_map(|name| spelling::time_unit(words(name).last()?));
        let is_time = wanted.dimension == Unit::SECOND.dimension;
        spelling::amount(
            &self.value,
            if is_time { named.unwrap_or(Unit::MILLISECOND) } else { wanted },
            wanted,
        )
    }

    pub fn count(&self) -> Option<i64> {
        quantity::whole(self.amount(Unit::ONE)?)
    }

    pub fn millis(&self) -> Option<i64> {
        quantity::whole(self.amount(Unit::MILLISECOND)?)
    }
}

/// The spellings of a product's settings.
pub struct KnownNames {
    /// For the joined words of each spelling: the real name, and whether only this product uses
    /// that spelling.
    spellings: BTreeMap<String, (&'static str, bool)>,
}

impl KnownNames {
    pub fn new(real_names: &[RealName], dialect: &[&'static str]) -> KnownNames {
        let mut spellings = BTreeMap::new();
        for entry in real_names.iter().map(|real| real.name).chain(dialect.iter().copied()) {
            let name = entry.split(' ').next().unwrap_or_default().trim_start_matches(AMBIGUOUS);
            spellings.extend(
                entry
                    .split(' ')
                    .map(|it| (spelling::joined(it), (name, !it.starts_with(AMBIGUOUS)))),
            );
        }
        KnownNames { spellings }
    }

    /// The real name of a key, and whether only this product spells it so.
    pub fn find(&self, parents: &[String], key: &str) -> Option<(&'static str, bool)> {
        spelling::readings(parents, key).iter().find_map(|it| self.spellings.get(it)).copied()
    }
}

/// A setting whose name is not known.
pub struct OtherSetting {
    pub entry: Entry,
    pub is_logged: bool,
}

/// Returns the known settings and the others. Logged values come last, because they are the ones in
/// force.
pub fn collect(
    text: &Text,
    lines: &[CodeLine],
    known: &KnownNames,
    found: Vec<Found>,
) -> (Vec<Statement>, Vec<OtherSetting>) {
    let logged_lines = logged::lines_in(lines);
    let mut all: Vec<Statement> = Vec::new();
    let mut others = Vec::new();
    scanner::scan(text, lines, |entry| {
        let is_logged = logged_lines.contains(&entry.at.line);
        if let Some((name, is_distinctive)) = known.find(&entry.parents, &entry.name) {
            // In `acks: ${ACKS:all}`, both names are of one statement.
            if entry.is_placeholder
                && all.iter().any(|it| it.name == name && it.at.line == entry.at.line)
            {
                return;
            }
            let at =
                if name == HANDLER { entry.at } else { text.mark_at(span_of(&entry, text), FIELD) };
            let source = if is_logged { Source::Logged } else { Source::Written };
            add(
                &mut all,
                Statement {
                    name,
                    value: entry.value,
                    at,
                    written: entry.name,
                    source,
                    is_distinctive,
                },
            );
        } else if !entry.is_call
            && entry.name.starts_with(char::is_alphabetic)
            && entry.name.contains(['.', '_', '-'])
        {
            others.push(OtherSetting { entry, is_logged });
        }
    });

    let found_lines: BTreeSet<u32> = found.iter().map(|it| it.line).collect();
    others.retain(|it| !found_lines.contains(&it.entry.at.line));
    for Found { name, value, line } in found {
        let at = text.mark_at(text.line(line).map(|it| it.whole()).unwrap_or_default(), FIELD);
        if all.iter().all(|it| it.name != name || it.value != value) {
            let index = all.partition_point(|it| it.at.line <= line);
            let source = Source::Found;
            all.insert(
                index,
                Statement { name, value, at, written: name.into(), source, is_distinctive: false },
            );
        }
    }
    all.sort_by_key(|it| it.source == Source::Logged);
    (all, others)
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

fn add(all: &mut Vec<Statement>, new: Statement) {
    let is_same_kind = |it: &Statement| it.name == new.name && it.source == new.source;
    all.retain(|it| !is_same_kind(it) || it.written != new.written || it.value != new.value);
    if all.iter().filter(|it| is_same_kind(it)).count() == MOST_REPEATS
        && let Some(earliest) = all.iter().position(is_same_kind)
    {
        all.remove(earliest);
    }
    all.push(new);
}
