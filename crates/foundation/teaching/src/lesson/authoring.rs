//! Helpers for the lesson editor. They make the parts of a [`Draft`] from what the author has on
//! the screen: a step from the current simulation run, and suggested answers from a readout (a
//! metric of that run).

use super::draft::{Choice, Draft, DraftStep};
use super::write::number_text;
use super::{Lesson, parse};
use crate::{formats, prose};
use explainer::{Parts, PlainPlayer, Readout, Verdict, revision};
use link::Link;
use quantity::{Number, Separators};
use sim::{Micros, decimal};

/// A new step without actions plays for at most this many seconds of playback.
const PLAYS_SECONDS: u64 = 6;

/// A step that ends at the player's current time. `parts` are the optional layers that the picture
/// shows.
pub fn step_of_run(player: &dyn PlainPlayer, parts: Parts) -> DraftStep {
    let now = player.now();
    let meta = player.meta();
    let mut link = player.link();
    link.actions.retain(|(at, _)| *at <= now);
    link.at = Some(start_time(&link.actions, now, meta.pace));

    let failing = player.checks().into_iter().filter(|check| check.verdict != Verdict::Holds);
    let shown = player.parts().iter().filter(|part| parts.has_listed(player.parts(), part));
    let mut step = DraftStep {
        topic: meta.slug.into(),
        until: now,
        breaks: failing.map(|check| check.key.into()).collect(),
        parts: shown.map(|part| part.key.into()).collect(),
        ..DraftStep::default()
    };
    step.set_run(&revision::stamped(link, meta.corrections.len()));
    step
}

/// When a new step begins: just before the last action, so that a question can ask what that action
/// does. `pace` is the simulated time in one second of playback.
fn start_time(actions: &[(Micros, String)], now: Micros, pace: Micros) -> Micros {
    let lead_in = pace / 2;
    match actions {
        // The earlier action is the set-up for the last one, so the first picture has to show it.
        [.., (earlier, _), (last, _)] => last.saturating_sub(lead_in).max(*earlier),
        [(only, _)] => only.saturating_sub(lead_in),
        [] => now.saturating_sub(PLAYS_SECONDS * pace),
    }
}

impl DraftStep {
    /// Stores the query of a link as the step's run.
    pub(super) fn set_run(&mut self, link: &Link) {
        let link = Link { at: link.at.filter(|at| *at > 0), ..link.clone() };
        self.state = link::write(&link).split_once('?').map_or("", |(_, query)| query).into();
    }

    /// The simulated time at which the step begins.
    pub fn begins(&self) -> Micros {
        self.link().at.unwrap_or(0)
    }

    pub fn begin_at(&mut self, at: Micros) {
        let was_handwritten = formats::links::is_handwritten(&self.state);
        self.set_run(&Link { at: Some(at), ..self.link() });
        // With a version but no revision, the run would count as one of the first model.
        if was_handwritten && let Some(query) = self.state.strip_prefix("v=1&") {
            self.state = query.into();
        }
    }

    /// Takes the run, with its start and end, from another step, and keeps this step's texts.
    pub fn take_run(&mut self, source: DraftStep) {
        if source.topic != self.topic {
            self.charts = source.charts;
            self.picture = source.picture;
            self.metadata.table = source.metadata.table;
        }
        self.topic = source.topic;
        self.state = source.state;
        self.until = source.until;
        self.breaks = source.breaks;
        self.parts = source.parts;
    }
}

/// A draft with which an author can adapt a lesson. The steps of a built-in lesson become
/// references to it.
pub fn draft_of(lesson: &Lesson) -> Draft {
    if let Some(own) = lesson.own
        && let Some(first_step) = lesson.steps.first()
        && let Ok(draft) = parse(own.text, first_step.topic)
    {
        return draft;
    }

    Draft {
        title: lesson.title.into(),
        steps: lesson.steps.iter().map(|step| DraftStep::referring_to(lesson, step)).collect(),
        opening: lesson.opening.into(),
        recap: lesson.recap.into(),
        in_practice: lesson.in_practice.into(),
        ..Draft::default()
    }
}

/// Whether a readout is shown as its value, apart from rounding. Others are shown as a name, such
/// as “C” for 3, or converted to another unit.
pub fn is_plain_number(readout: &Readout) -> bool {
    if !readout.text.starts_with(|first: char| first.is_ascii_digit()) {
        return false;
    }
    let (Some(shown), Some(value)) = (number_in(&readout.text), readout.value) else {
        return false;
    };
    let rounding_error = 0.5_f64.max(0.05 * value.abs());
    (shown - value).abs() <= rounding_error
}

/// Three answers to a question about a readout: its value, and two that are far from it. `seed`
/// varies the position of the right one. If the readout is no plain number, the wrong answers have
/// no label, and the author has to write one.
pub fn choices_around(readout: &Readout, seed: usize) -> Vec<Choice> {
    let values = values_around(readout, seed % 3);
    // “0 or 1 of 1” leaves no third answer.
    let most = most_of(readout).max(readout.value.unwrap_or(0.0)).max(1.0);
    let possible = values.into_iter().filter(|value| *value <= most);
    possible.map(|value| choice_for(readout, value)).collect()
}

/// Three rising values, with the readout's own value at the index `position` where possible. The
/// others are values that the readout could have: whole for a count, and not above its `most`.
fn values_around(readout: &Readout, position: usize) -> [f64; 3] {
    let value = readout.value.unwrap_or(0.0);
    let is_count = value.fract() == 0.0;
    let most = most_of(readout);
    if is_count && (0.0..=4.0).contains(&value) {
        let lowest = (value - position as f64).min(most - 2.0).max(value - 2.0).max(0.0);
        return [0.0, 1.0, 2.0].map(|offset| lowest + offset);
    }

    let values = if position == 0 && 6.0 * value <= most {
        [value, 3.0 * value, 6.0 * value]
    } else if position == 1 && 3.0 * value <= most {
        [value / 3.0, value, 3.0 * value]
    } else {
        [value / 6.0, value / 2.0, value]
    };
    if is_count { values.map(|value| (value + 0.5).floor()) } else { values }
}

/// The greatest value to propose: 90 for a percentage, and 3 for a label such as “of 3 replicas”.
fn most_of(readout: &Readout) -> f64 {
    if readout.unit == "%" {
        return 90.0;
    }
    let total = readout.label.strip_prefix("of ").filter(|rest| rest.starts_with(char::is_numeric));
    total.and_then(number_in).unwrap_or(f64::INFINITY)
}

/// The answer which says that the readout has this value.
fn choice_for(readout: &Readout, value: f64) -> Choice {
    if !is_plain_number(readout) {
        let is_right = Some(value) == readout.value;
        let label = if is_right { prose::with_unit(readout) } else { String::new() };
        return Choice { label, value, ..Choice::default() };
    }

    // All answers are rounded alike, so that the right one does not stand out.
    let value = round_to_two_digits(value).unwrap_or(value);
    let text = decimal::with_thousands_separators(&number_text(value));
    let label = prose::with_unit(&Readout { text, ..readout.clone() });
    Choice { label, value, ..Choice::default() }
}

/// Rounds to two significant digits: 287.4 becomes 290. Powers of ten are parsed from text, so the
/// result is the same float as when its digits are read from a lesson's file.
fn round_to_two_digits(value: f64) -> Option<f64> {
    let scaled = |digits: i64, exponent: i32| decimal::parse(&format!("{digits}e{exponent}"));

    // The place of the second digit: the highest at which the value has at least 10 units.
    let has_two_digits =
        |exponent: &i32| scaled(10, *exponent).is_some_and(|ten_units| ten_units <= value.abs());
    let exponent = (-12..=18).rfind(has_two_digits).unwrap_or(0);

    let unit = scaled(1, exponent)?;
    let rounded_units = (value / unit + 0.5 * value.signum()) as i64;
    scaled(rounded_units, exponent)
}

/// The number with which an answer begins, such as 300 in “300 ms” or “about 300”.
pub fn number_in(label: &str) -> Option<f64> {
    let start = label.find(|letter: char| letter.is_ascii_digit())?;
    Number::at_start(&label[start..], Separators::Typed).ok().map(|(number, _)| number.value)
}

/// An answer's value, as the editor shows it.
pub fn value_text(choice: &Choice) -> String {
    number_text(choice.value)
}
