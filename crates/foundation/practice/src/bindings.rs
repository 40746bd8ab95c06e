//! Draws an exercise's numbers from a seed, and fills the gaps, such as `{n}`, in its texts.
//!
//! ```text
//! - Draw: `n` 3..7
//! - Let: `majority` floor(n / 2) + 1
//! - Only if: `majority < n`
//! ```

use crate::exercise::{Exercise, Key, Template};
use crate::formatting;
use crate::formula::{self, Names};
use explainer::{Check, Player, Readout, Verdict};
use sim::decimal;
use sim::random::{Stream, stream};
use teaching::lesson::draft::LineError;
use teaching::lesson::properties::key_and_rest;
use teaching::prose::with_unit;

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
            match key {
                Key::Draw => numbers.draw_line(line, random)?,
                Key::Let => {
                    let (name, formula) = name_and_rest(line)?;
                    let value = numbers.number(&line.with_text(formula))?;
                    numbers.set(name, &formatting::exact(value));
                }
                Key::OnlyIf if !numbers.is_met(line)? => return Ok(None),
                _ => {}
            }
        }
        Ok(Some(numbers))
    }

    /// Draws one of a line's values. Several names are drawn together: `` `a/b` 1 / 2 | 3 / 4 ``.
    fn draw_line(&mut self, line: &Template, random: &mut Stream) -> Result<(), LineError> {
        let (names, values) = name_and_rest(line)?;
        let values = self.values(&line.with_text(values))?;
        let names: Vec<_> = names.split('/').collect();

        let row = &values[random.below(values.len() as u32) as usize];
        let cells: Vec<_> = row.splitn(names.len(), " / ").collect();
        if cells.len() != names.len() {
            return Err(line.error("write a value for each name, with “ / ” between them"));
        }
        for (name, cell) in names.iter().zip(cells) {
            self.set(name, cell);
        }
        Ok(())
    }

    /// Reads `3..7`, `10..90 by 20` or `a | b | c`. There is at least one value.
    pub fn values(&self, list: &Template) -> Result<Vec<String>, LineError> {
        let text = self.fill(&list.with_text(list.code()), Style::Link)?;
        let range = if text.contains('|') { None } else { text.split_once("..") };
        let Some((first, rest)) = range else {
            return Ok(text.split('|').map(|value| value.trim().into()).collect());
        };
        let (last, step) = rest.split_once(" by ").unwrap_or((rest, "1"));
        let first = self.number(&list.with_text(first))?;
        let step = self.number(&list.with_text(step))?;
        let last = self.number(&list.with_text(last))?;

        let steps = (last - first) / step;
        if step <= 0.0 || !(0.0..MOST_IN_RANGE).contains(&steps) {
            return Err(list.error(format!(
                "“{}” must rise, through at most 1,000 values",
                link::shorten(&text)
            )));
        }
        // A rounding error must not drop the last value of a range such as `0.1..0.3 by 0.1`.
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
        // A list of conditions, each in backticks, means all of them.
        let formula = line.code().replace("`, `", " and ");
        let text = self.fill(&line.with_text(&formula), Style::Link)?;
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

    /// Replaces each `{gap}` by its value. A brace after a backslash begins no gap.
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
        let parts: Vec<_> = gap.text.split('|').collect();
        if let [formula, singular, plural] = parts[..] {
            let is_one = self.number(&gap.with_text(formula))? == 1.0;
            return Ok(if is_one { singular } else { plural }.into());
        }

        if let Some(text) = self.drawn(&gap.text) {
            if style == Style::Link || decimal::parse(text).is_none() {
                return Ok(text.into());
            }
            if has_few_decimals(text) {
                return Ok(decimal::with_thousands_separators(text));
            }
        } else if style == Style::Prose
            && let Some(readout) = self.readout(&gap.text)
        {
            return Ok(with_unit(readout));
        }

        let value = self.number(gap)?;
        Ok(match style {
            Style::Prose => formatting::shown(value),
            Style::Link => formatting::exact(value),
        })
    }
}

/// Splits a line such as `` `n` 3..7 ``.
fn name_and_rest(line: &Template) -> Result<(&str, &str), LineError> {
    key_and_rest(&line.text).ok_or_else(|| line.error("begin with a name between ` signs"))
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
                let drawn_names = self.drawn.iter().map(|(name, _)| name.as_str());
                let readout_keys = self.readouts.iter().map(|readout| readout.key);
                let known: Vec<_> = drawn_names.chain(readout_keys).collect();
                let hint =
                    if name.contains('-') { " (a minus needs spaces around it)" } else { "" };
                Err(format!("there is no “{name}”{hint}; the names here are: {}", known.join(", ")))
            }
        }
    }

    fn holds(&self, name: &str) -> Result<bool, String> {
        let Some(check) = self.checks.iter().find(|check| check.key == name) else {
            let known: Vec<_> = self.checks.iter().map(|check| check.key).collect();
            return Err(format!("there is no check “{name}”, only: {}", known.join(", ")));
        };
        Ok(check.verdict == Verdict::Holds)
    }
}
