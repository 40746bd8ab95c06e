//! Turns a product's configuration into a topic's settings, by their real names. Only the settings'
//! numbers and options come out, so no pasted text, such as a password, can reach a link.

mod complaints;
mod conflicts;
mod doubts;
mod logged;
mod report;
mod scanner;
mod spelling;
mod statements;
mod values;

pub(crate) use doubts::add_doubts;
pub use scanner::{Version, is_diff};
pub use spelling::{switch, words};
pub use statements::{Found, HANDLER, Source, Statement};

use crate::alarm::Certainty;
use complaints::Complaint;
use conflicts::Conflict;
use explainer::own_data::{Span, Text};
use explainer::settings::SettingKey;
use explainer::{Assignment, Kind, RealName, SettingRules, SettingSpec};
use quantity::Unit;
use statements::{KnownNames, OtherSetting};
use std::collections::BTreeSet;

/// Why a statement is not taken that disagrees with a later or a logged one.
const OVERRIDDEN: &str = "another line has another value";

/// What a product adds to `SettingRules::real_names`.
pub struct Dialect<S> {
    /// Each entry is a name, followed by its other spellings, with spaces between them. Case and
    /// punctuation need none. A spelling with `*` in front counts after any prefix.
    pub spellings: &'static [&'static str],
    /// The names that a sound configuration may have with several values, such as the ids of
    /// clients.
    pub repeatable: &'static [&'static str],
    /// Converts a statement, given all of them, and settings in which only the client is chosen.
    /// `None`: it is a plain number, switch or option of its setting.
    pub convert: fn(&Statement, &[Statement], &S) -> Option<Conversion>,
    /// Finds what a name alone does not tell, such as a value whose meaning depends on the code
    /// around it. It gets the numbered lines without comments, and settings in which only the
    /// client is chosen.
    pub find: fn(&[CodeLine], &S) -> Vec<Found>,
}

/// A line's number, and its text without comments.
pub type CodeLine<'a> = (u32, &'a str);

/// Reads a time whose bare unit is the second, as in nginx and Redis. Returns milliseconds.
pub fn seconds_as_millis(value: &str) -> Option<i64> {
    quantity::whole(spelling::amount(value, Unit::SECOND, Unit::MILLISECOND)?)
}

/// What becomes of a statement. A reason has no capital and no full stop.
pub enum Conversion {
    Exact(Vec<Assignment>),
    /// The difference changes no verdict.
    Approximate(Vec<Assignment>, String),
    /// The run gets other values than the user has, so what rests on these settings is not judged.
    Clamped(Vec<Assignment>, String),
    /// It changes no verdict.
    Unused(String),
    /// It is part of another statement, and is not listed.
    Covered,
    /// It is not taken, so what rests on the settings with these keys is not judged.
    Unmodelled(Vec<&'static str>, String),
    /// What rests on its `RealName`'s setting is not judged; without one, nothing is.
    Unreadable,
}

impl Conversion {
    pub fn of(assignment: Option<Assignment>) -> Conversion {
        assignment.map_or(Conversion::Unreadable, |it| Conversion::Exact(vec![it]))
    }

    pub fn unmodelled(settings: &[impl SettingKey], why: &str) -> Conversion {
        Conversion::Unmodelled(settings.iter().map(|it| it.key()).collect(), why.into())
    }

    fn assignments(&self) -> &[Assignment] {
        match self {
            Conversion::Exact(all)
            | Conversion::Approximate(all, _)
            | Conversion::Clamped(all, _) => all,
            Conversion::Unused(_)
            | Conversion::Covered
            | Conversion::Unmodelled(..)
            | Conversion::Unreadable => &[],
        }
    }

    fn within_ranges(self, schema: &[SettingSpec]) -> Conversion {
        let mut all = self.assignments().to_vec();
        let mut limits = Vec::new();
        for assignment in &mut all {
            if let Some(spec) = schema.iter().find(|it| {
                it.key == assignment.key && it.clamp(assignment.value) != assignment.value
            }) {
                let (min, max) = spec.range();
                limits.push(format!(
                    "{} is outside the simulator’s {min} to {}",
                    spec.show(assignment.value),
                    spec.show(max)
                ));
                assignment.value = spec.clamp(assignment.value);
            }
        }
        if limits.is_empty() { self } else { Conversion::Clamped(all, limits.join(", and ")) }
    }
}

fn plain_conversion<S: SettingRules>(
    statement: &Statement,
    real_names: &[RealName],
) -> Option<Conversion> {
    let real = real_names.iter().find(|real| real.name == statement.name)?;
    let (spec, setting) =
        S::SCHEMA.iter().zip(S::Setting::ALL).find(|(spec, _)| spec.key == real.key)?;
    let to = |value: i64| vec![Assignment::new(*setting, value)];
    let Kind::Number { unit, .. } = spec.kind else {
        let as_switch = || spec.read(if switch(&statement.value)? { "on" } else { "off" }).ok();
        return Some(Conversion::Exact(to(spec.read(&statement.value).ok().or_else(as_switch)?)));
    };
    let time_unit = spelling::time_unit(unit);
    let Some(amount) = statement.amount(time_unit.unwrap_or(Unit::ONE)) else {
        let value = spec.typed(&statement.value).value.filter(|_| time_unit.is_none())?;
        return Some(Conversion::Exact(to(value)));
    };
    Some(match quantity::whole(amount) {
        Some(whole) => Conversion::Exact(to(whole)),
        None => Conversion::Approximate(
            to(amount.round() as i64),
            "the simulator takes only whole numbers".into(),
        ),
    })
}

pub struct Configuration<S> {
    /// As stated, and otherwise the real defaults.
    pub settings: S,
    /// What the paste states, within the settings' ranges, and its client.
    pub stated: Vec<Assignment>,
    unclamped: Vec<Assignment>,
    /// What the stated settings need to have an effect.
    pub implied: Vec<Assignment>,
    pub statements: Vec<Statement>,
    /// One for each statement.
    conversions: Vec<Conversion>,
    others: Vec<OtherSetting>,
    conflicts: Vec<Conflict>,
    complaints: Vec<Complaint>,
}

impl<S: SettingRules> Configuration<S> {
    /// `skipped_lines` are known to be something else, such as errors, whose advice names settings,
    /// too.
    pub fn read(
        text: &Text,
        dialect: &Dialect<S>,
        client: Option<Assignment>,
        version: Version,
        skipped_lines: &BTreeSet<u32>,
    ) -> Self {
        let real_names = S::real_names();
        let mut stated: Vec<_> = client.into_iter().collect();
        let of_client: S = with_defaults(&stated, &[]);
        let mut lines = scanner::lines(text, version);
        lines.retain(|(number, _)| !skipped_lines.contains(number));
        // A value that an error message quotes is not a setting.
        let alarms = complaints::alarms_in(&lines);
        let messages = alarms.iter().filter(|(_, alarm)| alarm.certainty == Certainty::Certain);
        let messages: BTreeSet<u32> = messages.map(|((number, _), _)| *number).collect();
        lines.retain(|(number, _)| !messages.contains(number));

        let known = KnownNames::new(&real_names, dialect.spellings);
        let (statements, mut others) =
            statements::collect(text, &lines, &known, (dialect.find)(&lines, &of_client));
        others.retain(|it| {
            alarms.binary_search_by_key(&it.entry.at.line, |((number, _), _)| *number).is_err()
        });
        let complaints = complaints::find(text, &alarms, &known, &statements, &others);
        let convert = |statement| {
            let conversion = (dialect.convert)(statement, &statements, &of_client);
            conversion
                .or_else(|| plain_conversion::<S>(statement, &real_names))
                .unwrap_or(Conversion::Unreadable)
        };
        let as_pasted: Vec<Conversion> = statements.iter().map(convert).collect();
        let rows: Vec<_> = statements.iter().zip(&as_pasted).collect();
        let mut conflicts = conflicts::of_known(&rows, dialect.repeatable);
        conflicts.extend(conflicts::of_others(&others));

        let mut unclamped = Vec::new();
        let mut implied = Vec::new();
        let mut conversions = Vec::new();
        for (statement, conversion) in statements.iter().zip(as_pasted).rev() {
            let pasted = conversion.assignments().to_vec();
            let mut conversion = conversion.within_ranges(S::SCHEMA);
            // Two values may be those of two producers or profiles, so the later one does not
            // settle the matter.
            let disagrees =
                |own: &Assignment| stated.iter().any(|it| it.key == own.key && it != own);
            let has_lost =
                |it: &Conflict| it.name == statement.name && it.places[0] == statement.at;
            // Among the statements that it finds, a dialect chooses by itself.
            let is_overridden = statement.source != Source::Found && conflicts.iter().any(has_lost);
            if is_overridden || conversion.assignments().iter().any(disagrees) {
                let keys = match conversion {
                    Conversion::Unmodelled(keys, _) => keys,
                    _ => pasted.iter().map(|it| it.key).collect(),
                };
                conversion = Conversion::Unmodelled(keys, OVERRIDDEN.into());
            } else {
                unclamped.extend(pasted);
            }
            if !conversion.assignments().is_empty() {
                implied.extend(
                    real_names
                        .iter()
                        .filter(|real| real.name == statement.name)
                        .flat_map(|it| &it.needs),
                );
            }
            stated.extend(conversion.assignments());
            conversions.insert(0, conversion);
        }
        Configuration {
            settings: with_defaults(&stated, &implied),
            stated,
            unclamped,
            implied,
            statements,
            conversions,
            others,
            conflicts,
            complaints,
        }
    }

    /// Lets the two sides of a diff differ only in what they state. An added line changes a setting
    /// from its default.
    pub fn align_with(&mut self, after: &mut Self) {
        self.implied.append(&mut after.implied);
        after.implied.clone_from(&self.implied);
        self.settings = with_defaults(&self.stated, &self.implied);
        after.settings = with_defaults(&after.stated, &after.implied);
        for (index, setting) in S::Setting::ALL.iter().enumerate() {
            if self.settings.get(index) != after.settings.get(index) {
                self.stated.push(Assignment::new(*setting, self.settings.get(index)));
            }
        }
    }

    fn rows(&self) -> impl Iterator<Item = (&Statement, &Conversion)> {
        self.statements.iter().zip(&self.conversions)
    }

    fn is_in_complaint(&self, statement: &Statement) -> bool {
        self.complaints.iter().flat_map(|it| &it.names).any(|name| name == statement.name)
    }

    /// Whether the text is a configuration of this product.
    pub fn is_recognised(&self, names_product: bool) -> bool {
        self.rows().any(|(statement, conversion)| match conversion {
            Conversion::Covered => false,
            // A value that a program has refused is often one that is not known here either.
            Conversion::Unreadable => statement.is_distinctive && self.is_in_complaint(statement),
            Conversion::Unused(_) | Conversion::Unmodelled(..) => statement.is_distinctive,
            Conversion::Exact(_) | Conversion::Approximate(..) | Conversion::Clamped(..) => {
                statement.is_distinctive || names_product
            }
        })
    }

    /// The value that the paste states, even if it is outside the setting's range. Findings are
    /// about this value.
    pub fn pasted(&self, setting: S::Setting) -> Option<i64> {
        self.unclamped.iter().find(|it| it.key == setting.key()).map(|it| it.value)
    }

    /// Where the paste states a setting, by its key in links.
    pub fn place_of(&self, key: &str) -> Option<Span> {
        self.rows()
            .find(|(_, conversion)| conversion.assignments().iter().any(|it| it.key == key))
            .map(|(it, _)| it.at)
    }

    /// The stated settings, for `Imported::set`.
    pub fn link_parts(&self) -> Vec<(&'static str, String)> {
        S::SCHEMA
            .iter()
            .filter_map(|spec| Some((spec.key, spec.write(spec.value_in(&self.stated)?))))
            .collect()
    }
}

fn with_defaults<S: SettingRules>(stated: &[Assignment], implied: &[Assignment]) -> S {
    let mut settings = S::new();
    let given = [stated, implied].concat();
    // The first round finds the product whose defaults apply in the second.
    for _ in 0..2 {
        let defaults = settings.real_defaults();
        for (index, spec) in S::SCHEMA.iter().enumerate() {
            settings
                .set(index, spec.value_in(&given).or(defaults.of(spec)).unwrap_or(spec.default));
        }
    }
    settings
}
