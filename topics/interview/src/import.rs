//! The record of an interview as the parts of a link. `README.md` describes the format.

use crate::model::decisions::{Matter, Pick};
use crate::model::named;
use crate::model::problem::Problem;
use crate::model::question::Question;
use crate::model::record::{Choice, Format, LAST_VARIANT, Prediction, Record, Seen, Step};
use crate::model::trial::{Harm, Trial};
use designer::model::MOST_BYTES as MOST_DESIGN_BYTES;
use explainer::OwnData;

pub const MOST_SHEET_BYTES: usize = 2_000;

/// For each of `Trial::ALL`, the key of its prediction and that of the earlier design which it was
/// about.
const TRIAL_KEYS: [(&str, &str); 4] =
    [("guess1", "design1"), ("guess2", "design2"), ("guess3", "design3"), ("guess4", "design4")];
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
pub fn within_limit(text: &str, most_bytes: usize, what: &str) -> Result<(), String> {
    match text.len() <= most_bytes {
        true => Ok(()),
        false => Err(format!(
            "{what} can have at most {most_bytes} bytes, and this one has {}; shorten it",
            text.len()
        )),
    }
}

pub fn read_variant(text: &str) -> Result<u32, String> {
    let variant = text.trim().parse().ok().filter(|variant| (1..=LAST_VARIANT).contains(variant));
    variant.ok_or_else(|| format!("write a whole number from 1 to {LAST_VARIANT}"))
}

fn read_seen(key: &str) -> Result<Seen, String> {
    named(key, &Seen::ALL, Seen::key)
}

fn read_asked(text: &str, format: Format) -> Result<Vec<(Question, Seen)>, String> {
    let most = Question::most(format);
    let mut asked: Vec<(Question, Seen)> = Vec::new();
    for entry in text.split(',').filter(|entry| !entry.is_empty()) {
        let (question, seen) = entry.split_once(':').unwrap_or((entry, Seen::Nothing.key()));
        let question = Question::read(question, format)?;
        if asked.iter().any(|(earlier, _)| *earlier == question) || asked.len() == most {
            return Err(format!("name at most {most} questions, and each of them once"));
        }
        asked.push((question, read_seen(seen)?));
    }
    Ok(asked)
}

fn read_spent(text: &str, format: Format) -> Option<[u32; 5]> {
    let mut spent = [0; 5];
    let mut numbers = text.split(',');
    for step in Step::timed(format) {
        spent[step as usize] = numbers.next()?.parse().ok()?;
    }
    numbers.next().is_none().then_some(spent)
}

/// A prediction or a choice without its mark, and whether it was late.
fn read_late(value: &str) -> (&str, bool) {
    value.strip_suffix(":late").map_or((value, false), |key| (key, true))
}

fn write_late(key: &str, is_late: bool) -> String {
    [key, if is_late { ":late" } else { "" }].concat()
}

/// The format decides how questions, steps and times are read, so it cannot change after them.
fn set_format(record: &mut Record, format: Format) -> Result<(), String> {
    let has_begun = !record.asked.is_empty() || record.total_s() > 0 || record.step == Step::Decide;
    if has_begun && format != record.format {
        return Err("write it at the start of the link".into());
    }
    record.format = format;
    Ok(())
}

fn read_part(record: &mut Record, key: &str, value: &str) -> Result<(), String> {
    let design =
        || within_limit(value, MOST_DESIGN_BYTES, "a design").map(|()| Some(value.to_string()));
    match key {
        "record" => {
            let least = record.problem.map_or(Format::First, Problem::since);
            set_format(record, named(value, &Format::ALL, Format::key)?.max(least))?;
        }
        "problem" => {
            let problem = Problem::read(value)?;
            set_format(record, record.format.max(problem.since()))?;
            record.problem = Some(problem);
        }
        "variant" => record.variant = read_variant(value)?,
        "step" => record.step = Step::read(value, record.format)?,
        "clock" => {
            record.shows_clock =
                named(value, &[true, false], |is_on| if is_on { "on" } else { "off" })?
        }
        "since" => record.since_s = value.parse().map_err(|_| "write the seconds since 1970")?,
        "spent" => {
            record.spent_s = read_spent(value, record.format).ok_or(match record.format {
                Format::First => "write four numbers of seconds, such as 300,240,900,600",
                Format::Second => "write five numbers of seconds, such as 300,240,400,900,600",
            })?
        }
        "asked" => record.asked = read_asked(value, record.format)?,
        "sheet" => {
            record.sheet =
                within_limit(value, MOST_SHEET_BYTES, "a sheet").map(|()| value.into())?
        }
        "seen" => record.seen = read_seen(value)?,
        "design" => record.design = design()?,
        "changed" => record.has_changed_after_report = named(value, &[true], |_| "late")?,
        "demo" => record.is_demonstration = named(value, &[true], |_| "on")?,
        "trial" => record.trial = Trial::read(value)?,
        "decision" => record.matter = Matter::read(value)?,
        "try" => record.trying = Some(Pick::read(value)?),
        _ => {}
    }
    if let Ok(matter) = Matter::read(key) {
        let (pick, is_late) = read_late(value);
        record.choices[matter as usize] = Some(Choice { pick: Pick::read(pick)?, is_late });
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

impl OwnData for Data {
    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        let record = &self.record;
        let usual = Record::default();
        if *record == usual {
            return (Vec::new(), None);
        }
        let asked = record.asked.iter().map(|(question, seen)| match seen {
            Seen::Nothing => question.key().to_string(),
            seen => format!("{}:{}", question.key(), seen.key()),
        });
        let values: [Option<String>; KEYS.len()] = [
            Some(record.format.key().into()),
            record.problem.map(|problem| problem.profile().key.into()),
            (record.variant != usual.variant).then(|| record.variant.to_string()),
            (record.step != usual.step).then(|| record.step.key().into()),
            (!record.shows_clock).then(|| "off".into()),
            (record.since_s > 0).then(|| record.since_s.to_string()),
            (record.total_s() > 0)
                .then(|| record.times().map(|it| it.1.to_string()).collect::<Vec<_>>().join(",")),
            (!record.asked.is_empty()).then(|| asked.into_iter().collect::<Vec<_>>().join(",")),
            (!record.sheet.is_empty()).then(|| record.sheet.clone()),
            (record.seen != usual.seen).then(|| record.seen.key().into()),
            record.design.clone(),
            record.has_changed_after_report.then(|| "late".into()),
            (record.trial != usual.trial).then(|| record.trial.key().into()),
            record.is_demonstration.then(|| "on".into()),
            (record.matter != usual.matter).then(|| record.matter.key().into()),
            record.trying.map(|pick| pick.key().into()),
        ];
        let mut parts: Vec<_> =
            KEYS.into_iter().zip(values).filter_map(|(key, value)| Some((key, value?))).collect();
        for ((guess_key, design_key), prediction) in TRIAL_KEYS.into_iter().zip(&record.predictions)
        {
            let Some(Prediction { harm, earlier_design, is_late }) = prediction else { continue };
            parts.push((guess_key, write_late(harm.key(), *is_late)));
            parts.extend(earlier_design.clone().map(|design| (design_key, design)));
        }
        for matter in Matter::ALL {
            parts.extend(
                record
                    .choice(matter)
                    .map(|it| (matter.key(), write_late(it.pick.key(), it.is_late))),
            );
        }
        let fits = |(key, text): &(&str, String)| {
            text.len() <= if *key == "sheet" { MOST_SHEET_BYTES } else { MOST_DESIGN_BYTES }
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
            self.is_newer = value.parse::<u32>().is_ok_and(|format| format > Format::LATEST as u32);
            if self.is_newer {
                self.record = Record::default();
                return Some(Err("this interview was saved by a newer version of the page; \
                                 reload the page"
                    .into()));
            }
        }
        let is_known = KEYS.contains(&key)
            || Matter::read(key).is_ok()
            || TRIAL_KEYS.iter().any(|(guess, design)| [*guess, *design].contains(&key));
        is_known.then(|| read_part(&mut self.record, key, value))
    }
}
