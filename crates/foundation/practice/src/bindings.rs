//! Draws an exercise's numbers from a seed, and fills the gaps in its texts.

use crate::exercise::{Exercise, Key, Template};
use crate::formatting;
use crate::formula::{self, Names};
use explainer::lesson::draft::LineError;
use explainer::lesson::properties::key_and_rest;
use explainer::prose::with_unit;
use explainer::{Check, Player, Readout, Verdict};
use sim::decimal;
use sim::random::{Stream, stream};

const MOST_DRAWS: usize = 1_000;
const MOST_IN_RANGE: f64 = 1_000.0;
/// Gaps may be filled with texts that had gaps, so a short file could otherwise make a huge text.
const MOST_FILLED_BYTES: usize = 16_000;

/// How numbers are written into a text.
#[derive(Clone, Copy, PartialEq)]
pub enum Style {
    Prose,
    Link,
}

/// What names stand for: drawn values and, where there is a run, its readouts and checks.
#[derive(Clone, Default)]
pub struct Bindings {
    drawn: Vec<(String, String)>,
    readouts: Vec<Readout>,
    checks: Vec<Check>,
}

impl Exercise {
    /// The same for two seeds that draw the same values. It runs no model. `None` if the draw has a
    /// mistake.
    pub fn digest_of_draw(&self, seed: u64) -> Option<u64> {
        Bindings::draw(self, seed).ok().map(|numbers| sim::digest(&numbers.drawn))
    }
}

impl Bindings {
    pub fn draw(exercise: &Exercise, seed: u64) -> Result<Bindings, LineError> {
        let mut random = stream(seed, "exercise");
        for _ in 0..MOST_DRAWS {
            if let Some(numbers) = Bindings::draw_once(exercise, &mut random)? {
                return Ok(numbers);
            }
        }
        Err(exercise
            .require(Key::OnlyIf)?
            .error(format!("none of {MOST_DRAWS} draws meets the lines “Only if”")))
    }

    /// `None` if a line `Only if` refuses the draw.
    fn draw_once(exercise: &Exercise, random: &mut Stream) -> Result<Option<Bindings>, LineError> {
        let mut numbers = Bindings::default();
        for (key, line) in &exercise.lines {
            let named = || {
                key_and_rest(&line.text)
                    .ok_or_else(|| line.error("begin with a name between ` signs"))
            };
            match key {
                Key::Draw => {
                    let (names, values) = named()?;
                    let values = numbers.values(&line.with_text(values))?;
                    let names: Vec<_> = names.split('/').collect();
                    let row = &values[random.below(values.len() as u32) as usize];
                    let cells: Vec<_> = row.splitn(names.len(), " / ").collect();
                    if cells.len() != names.len() {
                        return Err(
                            line.error("write a value for each name, with “ / ” between them")
                        );
                    }
                    names.iter().zip(cells).for_each(|(name, cell)| numbers.set(name, cell));
                }
                Key::Let => {
                    let (name, formula) = named()?;
                    numbers
                        .set(name, &formatting::exact(numbers.number(&line.with_text(formula))?));
                }
                Key::OnlyIf if !numbers.is_met(line)? => return Ok(None),
                _ => {}
            }
        }
        Ok(Some(numbers))
    }

    /// Reads `3..7`, `10..90 by 20` or `a | b | c`. There is at least one value.
    pub fn values(&self, list: &Template) -> Result<Vec<String>, LineError> {
        let text = self.fill(&list.with_text(list.code()), Style::Link)?;
        let Some((first, rest)) = text.split_once("..").filter(|_| !text.contains('|')) else {
            return Ok(text.split('|').map(|value| value.trim().into()).collect());
        };
        let (last, step) = rest.split_once(" by ").unwrap_or((rest, "1"));
        let [first, last, step] =
            [first, last, step].map(|part| self.number(&list.with_text(part)));
        let first = first?;
        let step = step?;
        let steps = (last? - first) / step;
        if step <= 0.0 || !(0.0..MOST_IN_RANGE).contains(&steps) {
            return Err(list.error(format!(
                "“{}” must rise, through at most 1,000 values",
                link::shorten(&text)
            )));
        }
        let steps = if formula::is_equal(steps, steps.round()) { steps.round() } else { steps };
        Ok((0..=steps as u32).map(|nth| formatting::exact(first + step * f64::from(nth))).collect())
    }

    pub fn set(&mut self, name: &str, value: &str) {
        self.drawn.push((name.trim().into(), value.trim().into()));
    }

    pub fn with_run(&self, run: &dyn Player) -> Bindings {
        Bindings { drawn: self.drawn.clone(), readouts: run.readouts(), checks: run.checks() }
    }

    fn drawn(&self, name: &str) -> Option<&str> {
        self.drawn.iter().rfind(|(known, _)| known == name).map(|(_, value)| &**value)
    }

    fn readout(&self, name: &str) -> Option<&Readout> {
        self.readouts.iter().find(|readout| readout.key == name)
    }

    fn evaluate(&self, line: &Template) -> Result<f64, LineError> {
        let text =
            self.fill(&line.with_text(&line.code().replace("`, `", " and ")), Style::Link)?;
        formula::evaluate(&text, self)
            .map_err(|why| line.error(format!("in “{}”: {why}", link::shorten(&text))))
    }

    pub fn number(&self, formula: &Template) -> Result<f64, LineError> {
        match self.evaluate(formula)? {
            value if value.is_finite() => Ok(value),
            _ => {
                Err(formula.error(format!("“{}” has no value here", link::shorten(formula.code()))))
            }
        }
    }

    pub fn is_met(&self, condition: &Template) -> Result<bool, LineError> {
        self.evaluate(condition).map(formula::is_true)
    }

    pub fn fill(&self, template: &Template, style: Style) -> Result<String, LineError> {
        let mut parts = template.text.split('{');
        let mut text = String::from(parts.next().unwrap_or_default());
        for part in parts {
            if text.ends_with('\\') {
                text.extend(["{", part]);
                continue;
            }
            let (gap, after) =
                part.split_once('}').ok_or_else(|| template.error("a “{” lacks its “}”"))?;
            text.extend([&self.gap(&template.with_text(gap), style)?, after]);
            if text.len() > MOST_FILLED_BYTES {
                return Err(template.error(format!(
                    "with its gaps filled, this has more than {MOST_FILLED_BYTES} bytes"
                )));
            }
        }
        Ok(text)
    }

    /// A name, a formula, or `formula|words for 1|words for other values`.
    fn gap(&self, gap: &Template, style: Style) -> Result<String, LineError> {
        if let [formula, one, other] = gap.text.split('|').collect::<Vec<_>>()[..] {
            return Ok(
                if self.number(&gap.with_text(formula))? == 1.0 { one } else { other }.into()
            );
        }
        Ok(match (self.drawn(&gap.text), self.readout(&gap.text), style) {
            (Some(text), _, Style::Link) => text.into(),
            (Some(text), _, Style::Prose) if decimal::parse(text).is_none() => text.into(),
            (Some(text), _, Style::Prose) if has_few_decimals(text) => {
                decimal::with_thousands_separators(text)
            }
            (None, Some(readout), Style::Prose) => with_unit(readout),
            (_, _, Style::Prose) => formatting::shown(self.number(gap)?),
            (_, _, Style::Link) => formatting::exact(self.number(gap)?),
        })
    }
}

/// A given number such as 99.99 must not be rounded.
fn has_few_decimals(number: &str) -> bool {
    const FEW: usize = 4;
    !number.contains(['e', 'E'])
        && number.split_once('.').is_none_or(|(_, decimals)| decimals.len() <= FEW)
}

impl Names for Bindings {
    fn value(&self, name: &str) -> Result<f64, String> {
        match (self.drawn(name), self.readout(name)) {
            (Some(text), _) => decimal::parse(text)
                .ok_or_else(|| format!("“{name}” stands for words, not for a number")),
            (None, Some(readout)) => Ok(readout.value.unwrap_or(f64::NAN)),
            (None, None) if self.drawn.is_empty() && self.readouts.is_empty() => {
                Err(format!("no earlier line draws “{name}”"))
            }
            (None, None) => {
                let known = self
                    .drawn
                    .iter()
                    .map(|(name, _)| &**name)
                    .chain(self.readouts.iter().map(|it| it.key));
                let hint =
                    if name.contains('-') { " (a minus needs spaces around it)" } else { "" };
                Err(format!(
                    "there is no “{name}”{hint}; the names here are: {}",
                    known.into_iter().collect::<Vec<_>>().join(", ")
                ))
            }
        }
    }

    fn holds(&self, name: &str) -> Result<bool, String> {
        let known = || self.checks.iter().map(|check| check.key).collect::<Vec<_>>().join(", ");
        let check = self.checks.iter().find(|check| check.key == name);
        check
            .map(|it| it.verdict == Verdict::Holds)
            .ok_or_else(|| format!("there is no check “{name}”, only: {}", known()))
    }
}
