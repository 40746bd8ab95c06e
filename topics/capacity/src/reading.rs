//! Says how the numbers of a line were read, and asks where there are two plausible readings.

use crate::edit::written;
use crate::eval::{Eval, literals};
use estimate::notepad::line_numbers;
use estimate::{Literal, Sheet, literal_shown, literal_text};
use explainer::page::{Clarification, Note, Rewrite};
use quantity::{Number, Separators};
use sim::decimal;
use std::ops::Range;

/// A number of a line, with its unit.
struct Operand<'a> {
    line: &'a str,
    bytes: Range<usize>,
    typed: &'a str,
    literal: &'a Literal,
}

/// Adds to a line's note which numbers it uses, how they were read, and any question about them.
pub fn add_to(note: &mut Note, eval: &Eval, index: usize) {
    let Some(expr) = eval.expression(index) else { return };
    let line = &*eval.sheet.lines[index].text;
    let mut own = eval.sheet.literals_of(index).iter();
    let mut operands: Vec<Operand> = Vec::new();
    literals(expr, &mut |from, to| {
        // Skip numbers that are only implied, or that overlap an earlier one.
        let is_ascending = from < to && operands.last().is_none_or(|last| last.bytes.end <= from);
        if let (Some((_, literal)), Some(typed)) = (own.next(), line.get(from..to))
            && is_ascending
        {
            operands.push(Operand { line, bytes: from..to, typed, literal });
        }
    });

    let mut readings: Vec<_> = eval
        .sheet
        .reading(index)
        .into_iter()
        .chain(operands.iter().filter_map(Operand::reading))
        .collect();
    readings.extend(
        eval.sheet.prices_in(index).iter().filter_map(|price| eval.prices.citation(price.name)),
    );
    note.reading = readings.join("; ");
    note.clarification = operands
        .iter()
        .find_map(|operand| operand.point_or_thousands().or_else(|| operand.bits_or_bytes()));
    note.operands = operands.into_iter().map(|operand| operand.bytes).collect();
    note.colour = Some(eval.colour(index));
}

/// If a line uses a name that has several values, asks which one it means.
pub fn which_value(eval: &Eval, index: usize) -> Option<Clarification> {
    /// The latest values are offered. Each costs one more evaluation of the sheet.
    const MOST_CHOICES: usize = 4;
    const MOST_LINES_WITH_RESULTS: usize = 100;

    let lines = &eval.sheet.lines;
    let asking = &lines[index];
    let Some(Err(fault)) = &asking.outcome else { return None };
    let before = asking.text.get(..fault.from)?;
    let after = asking.text.get(fault.to..)?;
    let result_with = |line: &str| {
        let is_first = lines[..index].iter().all(|line| line.meanings.is_empty());
        if !is_first || lines.len() > MOST_LINES_WITH_RESULTS || eval.hidden.contains(&true) {
            return None;
        }
        let mut texts: Vec<&str> = lines.iter().map(|line| &*line.text).collect();
        texts[index] = line;
        let (sheet, _) = Sheet::read_with_prices(&texts.join("\n"), eval.sheet.prices());
        Some(format!(" gives {}", estimate::shown(&sheet, index)?.text()))
    };
    let choice = |meaning: &usize| {
        let line = format!("{before}{}{after}", line_numbers(&[*meaning]));
        let label =
            lines[*meaning].calculation().to_string() + &result_with(&line).unwrap_or_default();
        Rewrite { label, line }
    };
    let latest = &asking.meanings[asking.meanings.len().saturating_sub(MOST_CHOICES)..];
    if latest.is_empty() {
        return None;
    }
    let question = format!("Which {}?", asking.text.get(fault.from..fault.to)?);
    Some(Clarification { question, choices: latest.iter().map(choice).collect() })
}

impl Operand<'_> {
    /// Such as `“4k rps” is 4,000 requests/s`. `None` if it is typed as the sheet would write it.
    fn reading(&self) -> Option<String> {
        let compact = |text: &str| text.replace([' ', '\u{a0}', ',', '(', ')'], "");
        let read = literal_text(self.literal).text();
        if self.literal.is_log_uniform() {
            let middle = literal_shown(self.literal, self.literal.at(0.5)).text();
            return Some(format!(
                "{read} spans a factor of ten or more, so this calculator takes its geometric \
                 mean, {middle}"
            ));
        }
        let usual = [&read, &written(self.literal, self.literal.low, self.literal.high)]
            .map(|text| compact(text));
        if usual.contains(&compact(self.typed)) {
            None
        } else {
            Some(format!("“{}” is {read}", self.typed))
        }
    }

    /// The whole line, with `old` replaced by `new` in this number.
    fn rewrite(&self, label: &str, old: &str, new: &str) -> Rewrite {
        let mut line = self.line.to_string();
        line.replace_range(self.bytes.clone(), &self.typed.replacen(old, new, 1));
        Rewrite { label: label.into(), line }
    }

    /// In `1.700`, the last zero suggests that the point separates thousands.
    fn point_or_thousands(&self) -> Option<Clarification> {
        let typed = self.typed.trim_start_matches(['$', '€', '~', '(']);
        let (number, rest) = Number::at_start(typed, Separators::Typed).ok()?;
        let digits = typed.strip_suffix(rest).filter(|digits| {
            digits.contains('.') && digits.ends_with('0') && !self.literal.percent
        })?;
        let values = [number.value, number.alternative?].map(|value| decimal::trimmed(value, 3));
        let choices = values.iter().map(|value| self.rewrite(value, digits, value)).collect();
        Some(Clarification { question: "Which number?".into(), choices })
    }

    /// In `500 Kb`, the small b may mean bits or bytes.
    fn bits_or_bytes(&self) -> Option<Clarification> {
        let mut words = self.typed.split(|letter: char| !letter.is_ascii_alphabetic());
        let (word, prefix) = words.find_map(|word| {
            let typed_prefix = word.strip_suffix('b')?;
            let mut prefixes = ["k", "M", "G", "T", "P"].into_iter();
            Some((word, prefixes.find(|prefix| prefix.eq_ignore_ascii_case(typed_prefix))?))
        })?;
        let units = ["B", "bit"].map(|unit| format!("{prefix}{unit}"));
        let choices = units.iter().map(|unit| self.rewrite(unit, word, unit)).collect();
        Some(Clarification { question: "Bytes or bits?".into(), choices })
    }
}
