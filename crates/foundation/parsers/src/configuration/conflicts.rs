//! Finds the settings for which a paste has two different values.
//!
//! A value is either *written* by a person, in a file or in code, or *logged* by a running program.
//! Two written values may be meant for two clients. If the program logs a value that was never
//! written, the user's settings do not reach it, which is a fault.

use super::scanner::Entry;
use super::spelling::{self, switch};
use super::statements::{HANDLER, Source, Statement, UnknownSetting};
use super::{Conversion, Converted};
use explainer::own_data::{Finding, Span};
use explainer::words::{count, shortened};
use std::collections::{BTreeMap, BTreeSet};

/// A finding spells out this many settings, and counts the rest.
const MOST_NAMED: usize = 5;
/// Longer values, such as lists of classes, are only highlighted.
const MOST_VALUE_LETTERS: usize = 40;

pub struct Conflict {
    pub name: String,
    /// The statement whose value is not in force, or is not simulated.
    loser_at: Span,
    winner_at: Span,
    /// The values of the loser and the winner. `None` if they are too long to quote, or belong to
    /// an unknown setting, which may be a secret.
    values: Option<[String; 2]>,
    /// Whether a running program logs a value that no written one agrees with.
    is_contradicted_by_log: bool,
}

impl Conflict {
    /// Whether this statement is the loser.
    pub fn overrides(&self, statement: &Statement) -> bool {
        self.name == statement.name && self.loser_at == statement.at
    }

    fn sentence(&self) -> String {
        let name = &self.name;
        let loser_line = self.loser_at.line;
        let winner_line = self.winner_at.line;
        match &self.values {
            Some([loser, winner]) => format!(
                "Line {loser_line} has {loser} for {name}, but line {winner_line} has {winner}."
            ),
            None => format!("Lines {loser_line} and {winner_line} differ in {name}."),
        }
    }
}

/// At most one conflict for each known name that is not `repeatable`. `statements` have their
/// values as they were pasted, and end with the ones in force.
pub fn among_known(statements: &[Converted], repeatable: &[&str]) -> Vec<Conflict> {
    let mut skipped_names = BTreeSet::from([HANDLER]);
    skipped_names.extend(repeatable);

    let mut conflicts = Vec::new();
    for (Statement { name, .. }, _) in statements {
        let is_new = skipped_names.insert(name);
        if is_new {
            let same_name: Vec<Converted> =
                statements.iter().copied().filter(|(other, _)| other.name == *name).collect();
            conflicts.extend(among_same_name(&same_name));
        }
    }
    conflicts
}

fn among_same_name(statements: &[Converted]) -> Option<Conflict> {
    let (loser, winner) = last_disagreement(statements)?;
    let values = if is_quotable(&loser.value) && is_quotable(&winner.value) {
        Some([loser.value.clone(), winner.value.clone()])
    } else {
        None
    };
    Some(Conflict {
        name: loser.name.into(),
        loser_at: loser.at,
        winner_at: winner.at,
        values,
        is_contradicted_by_log: is_contradicted_by_log(statements),
    })
}

/// Finds the last statement that differs from an earlier one, and returns `(earlier, later)`.
fn last_disagreement<'a>(statements: &[Converted<'a>]) -> Option<(&'a Statement, &'a Statement)> {
    for (index, &later) in statements.iter().enumerate().rev() {
        let earlier = statements[..index].iter().find(|earlier| differ(**earlier, later));
        if let Some((earlier_statement, _)) = earlier {
            let (later_statement, _) = later;
            return Some((earlier_statement, later_statement));
        }
    }
    None
}

fn is_quotable(value: &str) -> bool {
    shortened(value, MOST_VALUE_LETTERS) == value && !value.contains('\n')
}

fn is_contradicted_by_log(statements: &[Converted]) -> bool {
    let (logged, written): (Vec<Converted>, Vec<Converted>) =
        statements.iter().partition(|(statement, _)| statement.source == Source::Logged);
    if logged.is_empty() || written.is_empty() {
        return false;
    }
    written.iter().all(|written| logged.iter().all(|logged| differ(*written, *logged)))
}

/// Whether two values surely mean different things. `30s` and `30000` do not, and a variable may
/// have any value.
fn differ((left, left_conversion): Converted, (right, right_conversion): Converted) -> bool {
    if let (Some(left_ms), Some(right_ms)) = (left.millis(), right.millis()) {
        return left_ms != right_ms;
    }

    let left_assignments = left_conversion.assignments();
    let right_assignments = right_conversion.assignments();
    if !left_assignments.is_empty() && !right_assignments.is_empty() {
        if left_assignments != right_assignments {
            return true;
        }
        // Equal approximations may still come from different values.
        if let (Conversion::Exact(_), Conversion::Exact(_)) = (left_conversion, right_conversion) {
            return false;
        }
    }

    is_literal(left, left_conversion)
        && is_literal(right, right_conversion)
        && texts_differ(&left.value, &right.value)
}

/// Whether a statement's text is the value itself, and not the name of a variable.
fn is_literal(statement: &Statement, conversion: &Conversion) -> bool {
    // Names of variables tend to have capitals or underscores.
    let may_be_variable = statement.source == Source::Written
        && conversion.assignments().is_empty()
        && statement.value.contains(|letter: char| letter.is_uppercase() || letter == '_')
        && switch(&statement.value).is_none();
    !may_be_variable && !matches!(conversion, Conversion::Unreadable)
}

/// Compares two switches, two numbers with the same unit, or two words. Anything else is not known
/// to differ.
fn texts_differ(left: &str, right: &str) -> bool {
    if let (Some(left), Some(right)) = (switch(left), switch(right)) {
        return left != right;
    }

    let normalise = |text: &str| text.to_ascii_lowercase().replace(['_', '-'], "");
    let left = normalise(left);
    let right = normalise(right);

    let is_digit = |letter: char| letter.is_ascii_digit();
    let are_numbers = left.starts_with(is_digit) && right.starts_with(is_digit);
    let have_same_unit = left.trim_start_matches(is_digit) == right.trim_start_matches(is_digit);
    let are_comparable = (are_numbers && have_same_unit) || (is_word(&left) && is_word(&right));
    are_comparable && left != right
}

fn is_word(text: &str) -> bool {
    text.starts_with(char::is_alphabetic) && text.chars().all(char::is_alphanumeric)
}

/// The unknown settings for which a program logs another value than was written. Two written values
/// are no conflict, because an unknown setting may be meant to be repeated.
pub fn among_unknown(settings: &[UnknownSetting]) -> Vec<Conflict> {
    let mut logged = logged_entries_by_name(settings);
    if logged.is_empty() {
        return Vec::new();
    }

    let mut conflicts = Vec::new();
    for setting in settings.iter().filter(|setting| setting.is_written_literal()) {
        let written = &setting.entry;
        let readings = spelling::readings(&written.parents, &written.name);
        let Some(name) = readings.iter().find(|name| logged.contains_key(*name)) else { continue };
        if !logged[name].iter().all(|entry| texts_differ(&entry.value, &written.value)) {
            continue;
        }

        // The name is removed, so that it gets only one conflict.
        let Some(reported) = logged.remove(name).and_then(|mut entries| entries.pop()) else {
            continue;
        };
        conflicts.push(Conflict {
            name: link::shorten(&reported.name),
            loser_at: written.at,
            winner_at: reported.at,
            values: None,
            is_contradicted_by_log: true,
        });
    }
    conflicts
}

fn logged_entries_by_name(settings: &[UnknownSetting]) -> BTreeMap<String, Vec<&Entry>> {
    /// A log lists all settings again for each client, and this many listings suffice.
    const MOST_LISTINGS: usize = 20;
    let mut by_name = BTreeMap::<String, Vec<&Entry>>::new();
    for UnknownSetting { entry, is_logged } in settings {
        if *is_logged && entry.begins_line {
            let entries = by_name.entry(spelling::normalised(&entry.name)).or_default();
            if entries.len() < MOST_LISTINGS {
                entries.push(entry);
            }
        }
    }
    by_name
}

/// One finding for the values that a running program contradicts, and one for the other conflicts.
/// Both are shown before all other findings.
pub fn findings(conflicts: &[Conflict]) -> Vec<Finding> {
    let (contradicted, repeated): (Vec<_>, Vec<_>) =
        conflicts.iter().partition(|conflict| conflict.is_contradicted_by_log);

    let mut findings = Vec::new();
    if !contradicted.is_empty() {
        let head = "The running program reports other values than you have set, so your settings \
                    do not reach it.";
        let finding = Finding::fault(head).check(
            "Find out which settings that process gets: your code, an environment variable or \
             another file can replace these. If you run several, make sure that the output is \
             from the one that you mean.",
        );
        findings.push(with_details(finding, &contradicted, "Only the reported values are taken."));
    }

    if !repeated.is_empty() {
        let settings = match repeated[..] {
            [only] => only.name.clone(),
            _ => count(repeated.len(), "setting"),
        };
        let finding = Finding::risk(format!("The paste has two values for {settings}."));
        let conclusion = "Unless they are meant for different things, such as two clients or \
                          profiles, only one is in force.";
        findings.push(with_details(finding, &repeated, conclusion));
    }
    findings
}

/// Gives a finding a reason that lists the conflicts, and highlights their lines.
fn with_details(finding: Finding, conflicts: &[&Conflict], conclusion: &str) -> Finding {
    let mut sentences: Vec<String> =
        conflicts.iter().take(MOST_NAMED).map(|conflict| conflict.sentence()).collect();
    if conflicts.len() > MOST_NAMED {
        let others = count(conflicts.len() - MOST_NAMED, "other setting");
        sentences.push(format!("The same goes for {others}."));
    }
    sentences.push(conclusion.into());

    let places = conflicts.iter().flat_map(|conflict| [conflict.loser_at, conflict.winner_at]);
    finding.because(sentences.join(" ")).on(places).leading()
}
