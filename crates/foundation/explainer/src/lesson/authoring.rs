//! Makes the parts of a draft from what an author has on the screen.

use super::draft::{Choice, Draft, DraftStep};
use super::write::number_text;
use super::{Lesson, parse};
use crate::{Parts, Player, Readout, Verdict, prose, revision};
use link::Link;
use quantity::{Number, Separators};
use sim::{Micros, decimal};

/// A new step plays for at most this many seconds of watching, unless it shows an earlier action.
const PLAYS_SECONDS: u64 = 6;

/// A step that ends at the player's moment. It begins just before the latest action, so that a
/// question can ask what that action does. `parts` are the optional parts that the picture shows.
pub fn step_of_run(player: &dyn Player, parts: Parts) -> DraftStep {
    let now = player.now();
    let meta = player.meta();
    let mut link = player.link();
    link.actions.retain(|(at, _)| *at <= now);
    let begins = match &link.actions[..] {
        // The earlier action is the set-up for the last one, so the first picture has to show it.
        [.., (earlier, _), (at, _)] => at.saturating_sub(meta.pace / 2).max(*earlier),
        [(at, _)] => at.saturating_sub(meta.pace / 2),
        [] => now.saturating_sub(PLAYS_SECONDS * meta.pace),
    };
    let failing = player.checks().into_iter().filter(|check| check.verdict != Verdict::Holds);
    let shown = player.parts().iter().filter(|part| parts.has_listed(player.parts(), part));
    let mut step = DraftStep {
        topic: meta.slug.into(),
        until: now,
        breaks: failing.map(|check| check.key.into()).collect(),
        parts: shown.map(|part| part.key.into()).collect(),
        ..DraftStep::default()
    };
    step.set_run(&revision::stamped(Link { at: Some(begins), ..link }, meta.corrections.len()));
    step
}

impl DraftStep {
    pub(super) fn set_run(&mut self, link: &Link) {
        let link = Link { at: link.at.filter(|at| *at > 0), ..link.clone() };
        self.state = link::write(&link).split_once('?').map_or("", |(_, query)| query).into();
    }

    pub fn begins(&self) -> Micros {
        self.link().at.unwrap_or(0)
    }

    pub fn begin_at(&mut self, at: Micros) {
        self.set_run(&Link { at: Some(at), ..self.link() });
    }

    /// Takes the run and its moments from another step, and keeps the words.
    pub fn take_run(&mut self, of: DraftStep) {
        if of.topic != self.topic {
            self.charts = of.charts;
            self.picture = of.picture;
        }
        self.topic = of.topic;
        self.state = of.state;
        self.until = of.until;
        self.breaks = of.breaks;
        self.parts = of.parts;
    }
}

/// A lesson as the start of an author's own.
pub fn draft_of(lesson: &Lesson) -> Draft {
    if let Some(draft) =
        lesson.own.and_then(|own| parse(own.text, lesson.steps.first()?.topic).ok())
    {
        return draft;
    }
    let steps = lesson
        .reading_order()
        .into_iter()
        .filter_map(|(index, _)| DraftStep::referring_to(lesson, index));
    let steps = steps.collect();
    let [opening, recap, in_practice] =
        [lesson.opening, lesson.recap, lesson.in_practice].map(String::from);
    Draft { title: lesson.title.into(), steps, opening, recap, in_practice, ..Draft::default() }
}

/// Whether a readout is shown as its number. Others are shown as a name, such as “C” for 3, or in a
/// unit of their own.
pub fn is_plain_number(readout: &Readout) -> bool {
    let is_digits = readout.text.starts_with(|first: char| first.is_ascii_digit());
    let is_near =
        |(shown, value): (f64, f64)| (shown - value).abs() <= 0.5_f64.max(0.05 * value.abs());
    is_digits && number_in(&readout.text).zip(readout.value).is_some_and(is_near)
}

/// Answers for a readout: its value, and others that are far from it. `seed` moves the right one
/// about. If the readout is no plain number, the author has to word the others.
pub fn choices_around(readout: &Readout, seed: usize) -> Vec<Choice> {
    let value = readout.value.unwrap_or(0.0);
    let is_small_count = value.fract() == 0.0 && (0.0..=4.0).contains(&value);
    let values = match (is_small_count, seed % 3) {
        (true, place) => [0.0, 1.0, 2.0].map(|more| (value - place as f64).max(0.0) + more),
        (false, 0) if readout.unit != "%" || value <= 15.0 => [value, 3.0 * value, 6.0 * value],
        (false, 1) if readout.unit != "%" || value <= 30.0 => [value / 3.0, value, 3.0 * value],
        (false, _) => [value / 6.0, value / 2.0, value],
    };
    let choice = |value: f64| {
        if !is_plain_number(readout) {
            let label = if Some(value) == readout.value {
                prose::with_unit(readout)
            } else {
                String::new()
            };
            return Choice { label, value, ..Choice::default() };
        }
        // All have two digits, so that the right one does not stand out.
        let value = two_digits(value);
        let text = decimal::with_thousands_separators(&number_text(value));
        Choice {
            label: prose::with_unit(&Readout { text, ..readout.clone() }),
            value,
            ..Choice::default()
        }
    };
    values.map(choice).into()
}

fn two_digits(value: f64) -> f64 {
    let size = value.abs();
    let power = (-12..=18)
        .rfind(|power| decimal::parse(&format!("10e{power}")).is_some_and(|it| it <= size));
    let unit = |digits: i64| decimal::parse(&format!("{digits}e{}", power.unwrap_or(0)));
    unit(1).and_then(|one| unit((value / one + 0.5 * value.signum()) as i64)).unwrap_or(value)
}

/// The number with which an answer begins, such as 300 in “300 ms” or “about 300”.
pub fn number_in(label: &str) -> Option<f64> {
    let start = label.find(|letter: char| letter.is_ascii_digit())?;
    Number::at_start(&label[start..], Separators::Typed).ok().map(|(number, _)| number.value)
}

/// The number for which an answer stands, as the editor shows it.
pub fn value_text(choice: &Choice) -> String {
    number_text(choice.value)
}
