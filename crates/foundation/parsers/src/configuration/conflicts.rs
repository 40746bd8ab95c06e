//! Finds the settings for which a paste has two values.

use super::Conversion;
use super::spelling::{self, switch};
use super::statements::{HANDLER, OtherSetting, Source, Statement};
use explainer::own_data::{Finding, Span};
use explainer::words::{count, shortened};
use std::collections::{BTreeMap, BTreeSet};

/// A finding spells out this many settings, and counts the rest.
const MOST_NAMED: usize = 5;
/// Longer values, such as lists of classes, are only highlighted.
const MOST_VALUE_LETTERS: usize = 40;

pub struct Conflict {
    pub name: String,
    /// The line whose value is not in force, or not simulated, comes first.
    pub places: [Span; 2],
    /// `None` if they are too long, or of an unknown setting, which may be a secret.
    values: Option<[String; 2]>,
    /// Whether a running program reports a value that no written one agrees with.
    is_contradicted: bool,
}

type Row<'a> = (&'a Statement, &'a Conversion);

/// `rows` have the values as they were pasted, and end with the ones in force. `repeatable` names
/// are left out.
pub fn of_known(rows: &[Row], repeatable: &[&str]) -> Vec<Conflict> {
    let mut seen = BTreeSet::from([HANDLER]);
    seen.extend(repeatable);
    let mut all = Vec::new();
    for (Statement { name, .. }, _) in rows {
        if seen.insert(name) {
            let namesakes: Vec<Row> =
                rows.iter().copied().filter(|(it, _)| it.name == *name).collect();
            all.extend(among(&namesakes));
        }
    }
    all
}

fn among(namesakes: &[Row]) -> Option<Conflict> {
    let ((first, _), (second, _)) =
        namesakes.iter().enumerate().rev().find_map(|(index, later)| {
            let earlier = namesakes[..index].iter().find(|earlier| differ(**earlier, *later))?;
            Some((earlier, later))
        })?;
    let (logged, written): (Vec<Row>, Vec<Row>) =
        namesakes.iter().partition(|(it, _)| it.source == Source::Logged);
    let is_confirmed = written.iter().any(|own| logged.iter().any(|other| !differ(*own, *other)));
    let is_short = |it: &Statement| {
        shortened(&it.value, MOST_VALUE_LETTERS) == it.value && !it.value.contains('\n')
    };
    Some(Conflict {
        name: first.name.into(),
        places: [first.at, second.at],
        values: (is_short(first) && is_short(second))
            .then(|| [first.value.clone(), second.value.clone()]),
        is_contradicted: !written.is_empty() && !logged.is_empty() && !is_confirmed,
    })
}

/// Whether two values surely mean different things. `30s` and `30000` do not, and a variable may be
/// anything.
fn differ((one, one_conversion): Row, (other, other_conversion): Row) -> bool {
    if let (Some(one), Some(other)) = (one.millis(), other.millis()) {
        return one != other;
    }
    let assignments = [one_conversion.assignments(), other_conversion.assignments()];
    if assignments.iter().all(|it| !it.is_empty()) {
        if assignments[0] != assignments[1] {
            return true;
        }
        if matches!(
            (one_conversion, other_conversion),
            (Conversion::Exact(_), Conversion::Exact(_))
        ) {
            return false;
        }
    }
    let is_literal = |statement: &Statement, conversion: &Conversion| {
        // Names of variables tend to have capitals or underscores.
        let may_be_variable = statement.source == Source::Written
            && conversion.assignments().is_empty()
            && statement.value.contains(|it: char| it.is_uppercase() || it == '_')
            && switch(&statement.value).is_none();
        !may_be_variable && !matches!(conversion, Conversion::Unreadable)
    };
    is_literal(one, one_conversion)
        && is_literal(other, other_conversion)
        && texts_differ(&one.value, &other.value)
}

/// Compares two switches, two numbers with the same unit, or two words.
fn texts_differ(one: &str, other: &str) -> bool {
    if let (Some(one), Some(other)) = (switch(one), switch(other)) {
        return one != other;
    }
    let [one, other] = [one, other].map(|it| it.to_ascii_lowercase().replace(['_', '-'], ""));
    let is_number = |text: &str| text.starts_with(|it: char| it.is_ascii_digit());
    let is_word = |text: &str| {
        text.starts_with(char::is_alphabetic) && text.chars().all(char::is_alphanumeric)
    };
    let unit = |text: &str| text.trim_start_matches(|it: char| it.is_ascii_digit()).to_string();
    let are_numbers = is_number(&one) && is_number(&other) && unit(&one) == unit(&other);
    (are_numbers || (is_word(&one) && is_word(&other))) && one != other
}

/// The unknown settings for which a program reports another value. Two written values may be of
/// anything.
pub fn of_others(others: &[OtherSetting]) -> Vec<Conflict> {
    /// A log repeats its listing for each client, and this many suffice.
    const MOST_LISTINGS: usize = 20;
    let mut logged = BTreeMap::<String, Vec<_>>::new();
    for OtherSetting { entry, .. } in
        others.iter().filter(|it| it.is_logged && it.entry.begins_line)
    {
        let entries = logged.entry(spelling::joined(&entry.name)).or_default();
        if entries.len() < MOST_LISTINGS {
            entries.push(entry);
        }
    }
    let mut all = Vec::new();
    if logged.is_empty() {
        return all;
    }
    for OtherSetting { entry, .. } in
        others.iter().filter(|it| !it.is_logged && it.entry.is_literal)
    {
        let readings = spelling::readings(&entry.parents, &entry.name);
        let Some(reading) = readings.iter().find(|it| logged.contains_key(*it)) else { continue };
        if logged[reading].iter().all(|it| texts_differ(&it.value, &entry.value))
            && let Some(reported) = logged.remove(reading).and_then(|mut entries| entries.pop())
        {
            let name = link::shorten(&reported.name);
            all.push(Conflict {
                name,
                places: [entry.at, reported.at],
                values: None,
                is_contradicted: true,
            });
        }
    }
    all
}

/// One finding for what the running program contradicts, and one for the rest. Both come before all
/// others.
pub fn findings(conflicts: &[Conflict]) -> Vec<Finding> {
    let (contradicted, repeated): (Vec<_>, Vec<_>) =
        conflicts.iter().partition(|it| it.is_contradicted);
    let mut all = Vec::new();
    if !contradicted.is_empty() {
        let head = "The running program reports other values than you have set, so your settings \
                    do not reach it.";
        let finding = Finding::fault(head).check(
            "Find out which settings that process gets: your code, an environment variable or \
             another file can replace these. If you run several, make sure that the output is \
             from the one that you mean.",
        );
        all.push(about(finding, &contradicted, "Only the reported values are taken."));
    }
    if let [first, rest @ ..] = &repeated[..] {
        let subject =
            if rest.is_empty() { first.name.clone() } else { count(repeated.len(), "setting") };
        let finding = Finding::risk(format!("The paste has two values for {subject}."));
        let conclusion = "Unless they are meant for different things, such as two clients or \
                          profiles, only one is in force.";
        all.push(about(finding, &repeated, conclusion));
    }
    all
}

fn about(finding: Finding, conflicts: &[&Conflict], conclusion: &str) -> Finding {
    let mut sentences: Vec<String> =
        conflicts.iter().take(MOST_NAMED).map(|it| it.sentence()).collect();
    if conflicts.len() > MOST_NAMED {
        sentences.push(format!(
            "The same goes for {}.",
            count(conflicts.len() - MOST_NAMED, "other setting")
        ));
    }
    sentences.push(conclusion.into());
    finding.because(sentences.join(" ")).on(conflicts.iter().flat_map(|it| it.places)).leading()
}

impl Conflict {
    fn sentence(&self) -> String {
        let name = &self.name;
        let [first_line, second_line] = self.places.map(|at| at.line);
        match &self.values {
            Some([first, second]) => {
                format!(
                    "Line {first_line} has {first} for {name}, but line {second_line} has \
                     {second}."
                )
            }
            None => format!("Lines {first_line} and {second_line} differ in {name}."),
        }
    }
}
