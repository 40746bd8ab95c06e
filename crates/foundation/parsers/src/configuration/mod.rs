//! Turns a real product's pasted configuration into the settings of a topic's simulation.
//!
//! A setting's *real name* is the one that the product uses, such as `max.poll.interval.ms`.
//! Reading takes three steps:
//!
//! 1. `scanner` finds names with values, in any file format or programming language.
//! 2. `statements` keeps those whose names are spellings of a real name. Each is a [`Statement`].
//! 3. Each statement gets a [`Conversion`], which says which settings it determines, or why none.
//!
//! On the way, `conflicts` finds settings with two values, and `complaints` error messages that
//! name a setting. Only the settings' numbers and options come out, so no pasted text, such as a
//! password, can reach a link.

mod complaints;
mod conflicts;
mod conversion;
mod doubts;
mod logged;
mod report;
mod scanner;
mod spelling;
mod statements;
mod values;

pub use conversion::Conversion;
pub(crate) use doubts::add_doubts;
pub use scanner::{Version, is_diff};
pub use spelling::{switch, words};
pub use statements::{Found, HANDLER, Source, Statement};

use crate::alarm::Certainty;
use complaints::Complaint;
use conflicts::Conflict;
use explainer::own_data::{Span, Text};
use explainer::settings::SettingKey;
use explainer::{Assignment, RealName, SettingRules};
use quantity::Unit;
use statements::{KnownNames, UnknownSetting};
use std::collections::BTreeSet;

/// The reason for ignoring a statement that disagrees with a later or a logged one.
const OVERRIDDEN: &str = "another line has another value";

/// What a topic knows about its product's configuration, beyond `SettingRules::real_names`.
pub struct Dialect<S> {
    /// Each entry is a name, followed by its other spellings, with spaces between them. Spellings
    /// that differ only in case or punctuation need not be listed. One with `*` in front counts
    /// after any prefix, and one with `?` in front is used by other products, too.
    pub spellings: &'static [&'static str],
    /// The names that a sound configuration may have with several values, such as the ids of
    /// clients.
    pub repeatable: &'static [&'static str],
    /// Converts a statement. It also gets all statements, and the client's default settings.
    /// Returns `None` if the value is simply a number, switch or option of its setting.
    pub convert: fn(&Statement, &[Statement], &S) -> Option<Conversion>,
    /// Finds statements that a name alone does not reveal, such as a value whose meaning depends on
    /// the code around it. It gets the lines, and the client's default settings.
    pub find: fn(&[CodeLine], &S) -> Vec<Found>,
}

/// A line's number, and its text without comments.
pub type CodeLine<'a> = (u32, &'a str);

/// A statement with what has become of it.
type Converted<'a> = (&'a Statement, &'a Conversion);

/// Reads a time in which a bare number means seconds, as in nginx and Redis. Returns milliseconds.
pub fn seconds_as_millis(value: &str) -> Option<i64> {
    quantity::whole(spelling::amount(value, Unit::SECOND, Unit::MILLISECOND)?)
}

/// A pasted configuration. `S` is the type of the topic's settings.
pub struct Configuration<S> {
    /// The stated values, and the product's defaults for all other settings.
    pub settings: S,
    /// The client, and the values that the paste states, clamped to the settings' ranges.
    pub stated: Vec<Assignment>,
    /// The stated values before they were clamped.
    unclamped: Vec<Assignment>,
    /// The values that other settings need, so that the stated ones have an effect.
    pub implied: Vec<Assignment>,
    pub statements: Vec<Statement>,
    /// One for each statement.
    conversions: Vec<Conversion>,
    unknown_settings: Vec<UnknownSetting>,
    conflicts: Vec<Conflict>,
    complaints: Vec<Complaint>,
}

impl<S: SettingRules> Configuration<S> {
    /// `skipped_lines` are known to be something else, such as error messages, whose advice names
    /// settings, too.
    pub fn read(
        text: &Text,
        dialect: &Dialect<S>,
        client: Option<Assignment>,
        version: Version,
        skipped_lines: &BTreeSet<u32>,
    ) -> Self {
        let real_names = S::real_names();
        let known_names = KnownNames::new(&real_names, dialect.spellings);
        let client_defaults: S = with_defaults(client.as_slice(), &[]);

        let mut lines = scanner::lines(text, version);
        lines.retain(|(number, _)| !skipped_lines.contains(number));

        // A value that an error message quotes is not a setting.
        let alarm_lines = complaints::alarm_lines(&lines);
        let certainty_of_alarm = |number: u32| {
            let index = alarm_lines.binary_search_by_key(&number, |line| line.number).ok()?;
            Some(alarm_lines[index].alarm.certainty)
        };
        lines.retain(|(number, _)| certainty_of_alarm(*number) != Some(Certainty::Certain));

        let found_by_dialect = (dialect.find)(&lines, &client_defaults);
        let (statements, mut unknown_settings) =
            statements::collect(text, &lines, &known_names, found_by_dialect);
        unknown_settings.retain(|unknown| certainty_of_alarm(unknown.entry.at.line).is_none());
        let complaints =
            complaints::find(text, &alarm_lines, &known_names, &statements, &unknown_settings);

        let convert = |statement| {
            (dialect.convert)(statement, &statements, &client_defaults)
                .or_else(|| conversion::plain::<S>(statement, &real_names))
                .unwrap_or(Conversion::Unreadable)
        };
        let conversions: Vec<Conversion> = statements.iter().map(convert).collect();
        let converted: Vec<Converted> = statements.iter().zip(&conversions).collect();
        let mut conflicts = conflicts::among_known(&converted, dialect.repeatable);
        conflicts.extend(conflicts::among_unknown(&unknown_settings));

        let mut configuration = Configuration {
            settings: client_defaults,
            stated: client.into_iter().collect(),
            unclamped: Vec::new(),
            implied: Vec::new(),
            statements,
            conversions,
            unknown_settings,
            conflicts,
            complaints,
        };
        configuration.apply_statements(&real_names);
        configuration
    }

    /// Derives the settings from the statements, of which the last one wins. Updates the
    /// conversions of those that are clamped or overridden.
    fn apply_statements(&mut self, real_names: &[RealName]) {
        for (statement, conversion) in self.statements.iter().zip(&mut self.conversions).rev() {
            let as_pasted = conversion.assignments().to_vec();
            conversion.clamp_to_ranges(S::SCHEMA);

            // Among the statements that it finds, a dialect chooses by itself.
            let loses_conflict = statement.source != Source::Found
                && self.conflicts.iter().any(|conflict| conflict.overrides(statement));
            let disagrees_with_later = conversion.assignments().iter().any(|assignment| {
                self.stated.iter().any(|later| later.key == assignment.key && later != assignment)
            });
            if loses_conflict || disagrees_with_later {
                // The two values may belong to two producers or profiles, so the setting stays in
                // doubt.
                let keys = match conversion {
                    Conversion::Unmodelled(keys, _) => std::mem::take(keys),
                    _ => as_pasted.iter().map(|assignment| assignment.key).collect(),
                };
                *conversion = Conversion::Unmodelled(keys, OVERRIDDEN.into());
            } else if !as_pasted.is_empty() {
                self.unclamped.extend(as_pasted);
                self.stated.extend(conversion.assignments());
                for real_name in real_names.iter().filter(|real| real.name == statement.name) {
                    self.implied.extend(&real_name.needs);
                }
            }
        }
        self.settings = with_defaults(&self.stated, &self.implied);
    }

    /// Prepares the old side of a diff, `self`, and its new side for comparison, so that they
    /// differ only in what they state.
    pub fn align_with(&mut self, after: &mut Self) {
        self.implied.append(&mut after.implied);
        after.implied.clone_from(&self.implied);
        self.settings = with_defaults(&self.stated, &self.implied);
        after.settings = with_defaults(&after.stated, &after.implied);

        // An added line changes a setting from its default, which therefore counts as stated.
        for (index, setting) in S::Setting::ALL.iter().enumerate() {
            let old_value = self.settings.get(index);
            if old_value != after.settings.get(index) {
                self.stated.push(Assignment::new(*setting, old_value));
            }
        }
    }

    fn converted(&self) -> impl Iterator<Item = Converted<'_>> {
        self.statements.iter().zip(&self.conversions)
    }

    /// Whether an error or a warning in the paste names the setting of this statement.
    fn has_complaint_about(&self, statement: &Statement) -> bool {
        let mut names = self.complaints.iter().flat_map(|complaint| &complaint.names);
        names.any(|name| name == statement.name)
    }

    /// Whether the text is a configuration of this product. If the text `names_product`, usable
    /// settings count even if other products have them, too.
    pub fn is_recognised(&self, names_product: bool) -> bool {
        self.converted().any(|(statement, conversion)| match conversion {
            Conversion::Covered => false,
            // A value that a program has refused is often one that is not known here either.
            Conversion::Unreadable => {
                statement.is_distinctive && self.has_complaint_about(statement)
            }
            Conversion::Unused(_) | Conversion::Unmodelled(..) => statement.is_distinctive,
            Conversion::Exact(_) | Conversion::Approximate(..) | Conversion::Clamped(..) => {
                statement.is_distinctive || names_product
            }
        })
    }

    /// The value that the paste states, even if it is outside the setting's range. Findings are
    /// about this value.
    pub fn pasted(&self, setting: S::Setting) -> Option<i64> {
        let assignment = self.unclamped.iter().find(|stated| stated.key == setting.key())?;
        Some(assignment.value)
    }

    /// Where the paste states the setting that has this key in links.
    pub fn place_of(&self, key: &str) -> Option<Span> {
        let (statement, _) = self.converted().find(|(_, conversion)| {
            conversion.assignments().iter().any(|assignment| assignment.key == key)
        })?;
        Some(statement.at)
    }

    /// The stated settings as keys and values of a link, for `Imported::set`.
    pub fn link_parts(&self) -> Vec<(&'static str, String)> {
        let mut parts = Vec::new();
        for spec in S::SCHEMA {
            if let Some(value) = spec.value_in(&self.stated) {
                parts.push((spec.key, spec.write(value)));
            }
        }
        parts
    }
}

/// Gives each setting its stated value, or else its implied value, the product's default or the
/// simulation's default.
fn with_defaults<S: SettingRules>(stated: &[Assignment], implied: &[Assignment]) -> S {
    let given: Vec<Assignment> = stated.iter().chain(implied).copied().collect();
    let mut settings = S::new();
    // The first round selects the product or client whose defaults apply in the second.
    for _ in 0..2 {
        let real_defaults = settings.real_defaults();
        for (index, spec) in S::SCHEMA.iter().enumerate() {
            let value = spec.value_in(&given).or(real_defaults.of(spec)).unwrap_or(spec.default);
            settings.set(index, value);
        }
    }
    settings
}
