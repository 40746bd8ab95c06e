//! Stores the record of an interview in a link, and reads it back. `README.md` describes the
//! format. A link looks like this:
//!
//! ```text
//! interview?record=2&problem=chat&step=break&asked=users,peak:estimates&api=b&guess1=few:late
//! ```

use crate::model::decisions::{DecisionKind, Pick};
use crate::model::named;
use crate::model::problem::Problem;
use crate::model::question::Question;
use crate::model::record::{Choice, LAST_VARIANT, Prediction, Record, Seen, Step};
use crate::model::trial::{Harm, Trial};
use crate::model::versions::{self, InterviewRules};
use designer::model::MOST_BYTES as MAX_DESIGN_BYTES;
use explainer::OwnData;

pub const MAX_SHEET_BYTES: usize = 2_000;

/// For each of `Trial::ALL`, the key of its prediction and that of the earlier design which it was
/// about.
const TRIAL_KEYS: [(&str, &str); 4] =
    [("guess1", "design1"), ("guess2", "design2"), ("guess3", "design3"), ("guess4", "design4")];
/// The keys of a link, besides those of the decisions and `TRIAL_KEYS`.
const KEYS: [&str; 16] = [
    "record", "problem", "variant", "step", "clock", "since", "spent", "asked", "sheet", "seen",
    "design", "changed", "trial", "demo", "decision", "try",
];

#[derive(Clone, Debug, Default)]
pub struct Data {
    pub record: Record,
    /// Whether the link has a newer format. None of it is read then, because a report on half of it
    /// would be untrue.
    is_newer: bool,
}

impl Data {
    /// Begins anew, which also forgets a link that could not be read.
    pub fn of(record: Record) -> Data {
        Data { record, is_newer: false }
    }
}

/// Whether a text is short enough for the link.
pub fn within_limit(text: &str, max_bytes: usize, what: &str) -> Result<(), String> {
    let length = text.len();
    if length > max_bytes {
        return Err(format!(
            "{what} can have at most {max_bytes} bytes, and this one has {length}; shorten it"
        ));
    }
    Ok(())
}

pub fn read_variant(text: &str) -> Result<u32, String> {
    let variant = text.trim().parse().ok().filter(|variant| (1..=LAST_VARIANT).contains(variant));
    variant.ok_or_else(|| format!("write a whole number from 1 to {LAST_VARIANT}"))
}

fn read_seen(key: &str) -> Result<Seen, String> {
    named(key, &Seen::ALL, Seen::key)
}

/// Reads a list such as `users,peak:estimates`: each question, with what the reader had seen when
/// they asked it.
fn read_asked(text: &str, rules: InterviewRules) -> Result<Vec<(Question, Seen)>, String> {
    let most = Question::max_asked(rules);
    let mut asked: Vec<(Question, Seen)> = Vec::new();
    for entry in text.split(',').filter(|entry| !entry.is_empty()) {
        let (question, seen) = entry.split_once(':').unwrap_or((entry, Seen::Nothing.key()));
        let question = Question::read(question, rules)?;
        if asked.iter().any(|(earlier, _)| *earlier == question) || asked.len() == most {
            return Err(format!("name at most {most} questions, and each of them once"));
        }
        asked.push((question, read_seen(seen)?));
    }
    Ok(asked)
}

/// Reads the seconds of each timed step, such as `300,240,400,900,600`.
fn read_spent(text: &str, rules: InterviewRules) -> Option<[u32; 5]> {
    let mut spent = [0; 5];
    let mut numbers = text.split(',');
    for step in Step::timed(rules) {
        spent[step as usize] = numbers.next()?.parse().ok()?;
    }
    numbers.next().is_none().then_some(spent)
}

/// Splits `few:late` into the key of a prediction or a choice, and whether it was made too late.
fn read_late(value: &str) -> (&str, bool) {
    value.strip_suffix(":late").map_or((value, false), |key| (key, true))
}

fn write_late(key: &str, is_late: bool) -> String {
    if is_late { format!("{key}:late") } else { key.into() }
}

/// The rules decide how questions, steps and times are read, so they cannot change after them.
fn set_rules(record: &mut Record, rules: InterviewRules) -> Result<(), String> {
    let has_begun = !record.asked.is_empty() || record.total_s() > 0 || record.step == Step::Decide;
    if has_begun && rules != record.rules {
        return Err("write it at the start of the link".into());
    }
    record.rules = rules;
    Ok(())
}

/// Reads one `key=value` of a link into the record.
fn read_part(record: &mut Record, key: &str, value: &str) -> Result<(), String> {
    let design =
        || within_limit(value, MAX_DESIGN_BYTES, "a design").map(|()| Some(value.to_string()));
    match key {
        "record" => {
            let problem = record.problem.map_or("", |problem| problem.profile().key);
            set_rules(record, versions::rules_of(value)?.for_problem(problem))?;
        }
        "problem" => {
            let problem = Problem::read(value)?;
            set_rules(record, record.rules.for_problem(problem.profile().key))?;
            record.problem = Some(problem);
        }
        "variant" => record.variant = read_variant(value)?,
        "step" => record.step = Step::read(value, record.rules)?,
        "clock" => {
            record.shows_clock =
                named(value, &[true, false], |is_on| if is_on { "on" } else { "off" })?
        }
        "since" => record.since_s = value.parse().map_err(|_| "write the seconds since 1970")?,
        "spent" => {
            let advice = if record.rules.has_decisions {
                "write five numbers of seconds, such as 300,240,400,900,600"
            } else {
                "write four numbers of seconds, such as 300,240,900,600"
            };
            record.spent_s = read_spent(value, record.rules).ok_or(advice)?
        }
        "asked" => record.asked = read_asked(value, record.rules)?,
        "sheet" => {
            record.sheet = within_limit(value, MAX_SHEET_BYTES, "a sheet").map(|()| value.into())?
        }
        "seen" => record.seen = read_seen(value)?,
        "design" => record.design = design()?,
        // These two flags have only one valid value.
        "changed" => record.has_changed_after_report = named(value, &[true], |_| "late")?,
        "demo" => record.is_demonstration = named(value, &[true], |_| "on")?,
        "trial" => record.trial = Trial::read(value)?,
        "decision" => record.decision_kind = DecisionKind::read(value)?,
        "try" => record.trying = Some(Pick::read(value)?),
        _ => {}
    }
    if let Ok(decision_kind) = DecisionKind::read(key) {
        let (pick, is_late) = read_late(value);
        record.choices[decision_kind as usize] = Some(Choice { pick: Pick::read(pick)?, is_late });
    }
    for ((guess_key, design_key), prediction) in TRIAL_KEYS.into_iter().zip(&mut record.predictions)
    {
        if key == guess_key {
            let (harm, is_late) = read_late(value);
            *prediction =
                Some(Prediction { harm: Harm::read(harm)?, earlier_design: None, is_late });
        } else if key == design_key {
            let prediction =
                prediction.as_mut().ok_or_else(|| format!("write {guess_key} before it"))?;
            prediction.earlier_design = design()?;
        }
    }
    Ok(())
}

fn write_asked(asked: &[(Question, Seen)]) -> String {
    let entry = |(question, seen): &(Question, Seen)| match seen {
        Seen::Nothing => question.key().to_string(),
        seen => format!("{}:{}", question.key(), seen.key()),
    };
    let entries: Vec<_> = asked.iter().map(entry).collect();
    entries.join(",")
}

/// The keys and values of a record's link. What is as in a new record is left out.
fn write_parts(record: &Record) -> Vec<(&'static str, String)> {
    let usual = Record::default();
    let mut parts = Vec::new();
    let mut add = |key: &'static str, value: &str| parts.push((key, value.to_string()));

    add("record", &record.rules.version.to_string());
    if let Some(problem) = record.problem {
        add("problem", problem.profile().key);
    }
    if record.variant != usual.variant {
        add("variant", &record.variant.to_string());
    }
    if record.step != usual.step {
        add("step", record.step.key());
    }

    if !record.shows_clock {
        add("clock", "off");
    }
    if record.since_s > 0 {
        add("since", &record.since_s.to_string());
    }
    if record.total_s() > 0 {
        let times: Vec<_> = record.times().map(|(_, spent)| spent.to_string()).collect();
        add("spent", &times.join(","));
    }

    if !record.asked.is_empty() {
        add("asked", &write_asked(&record.asked));
    }
    if !record.sheet.is_empty() {
        add("sheet", &record.sheet);
    }
    if record.seen != usual.seen {
        add("seen", record.seen.key());
    }
    if let Some(design) = &record.design {
        add("design", design);
    }
    if record.has_changed_after_report {
        add("changed", "late");
    }

    if record.trial != usual.trial {
        add("trial", record.trial.key());
    }
    if record.is_demonstration {
        add("demo", "on");
    }
    if record.decision_kind != usual.decision_kind {
        add("decision", record.decision_kind.key());
    }
    if let Some(pick) = record.trying {
        add("try", pick.key());
    }

    for ((guess_key, design_key), prediction) in TRIAL_KEYS.into_iter().zip(&record.predictions) {
        let Some(Prediction { harm, earlier_design, is_late }) = prediction else { continue };
        add(guess_key, &write_late(harm.key(), *is_late));
        if let Some(design) = earlier_design {
            add(design_key, design);
        }
    }
    for decision_kind in DecisionKind::ALL {
        if let Some(choice) = record.choice(decision_kind) {
            add(decision_kind.key(), &write_late(choice.pick.key(), choice.is_late));
        }
    }
    parts
}

impl OwnData for Data {
    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        if self.record == Record::default() {
            return (Vec::new(), None);
        }

        let mut parts = write_parts(&self.record);
        let fits = |(key, text): &(&str, String)| {
            text.len() <= if *key == "sheet" { MAX_SHEET_BYTES } else { MAX_DESIGN_BYTES }
        };
        let left_out =
            (!parts.iter().all(fits)).then(|| "your text, which is too long for a link".into());
        parts.retain(fits);
        (parts, left_out)
    }

    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        if self.is_newer {
            return Some(Ok(()));
        }
        if key == "record" {
            self.is_newer =
                value.parse::<u32>().is_ok_and(|version| version > versions::TODAY.version);
            if self.is_newer {
                self.record = Record::default();
                return Some(Err("this interview was saved by a newer version of the page; \
                                 reload the page"
                    .into()));
            }
        }
        let is_known = KEYS.contains(&key)
            || DecisionKind::read(key).is_ok()
            || TRIAL_KEYS.iter().any(|(guess, design)| [*guess, *design].contains(&key));
        is_known.then(|| read_part(&mut self.record, key, value))
    }
}
