//! Reads notes that were written for people: calculations among prose, with their results after
//! them.

mod claims;
mod clauses;
mod conversions;
mod named_units;
mod prose;
mod side;
mod slips;
mod stated;
#[cfg(test)]
mod tests;
mod unused;
mod wording;

pub use claims::Claim;
pub use unused::Unused;

use super::{Line, MOST_BYTES, MOST_LINES, Price, Sheet};
use crate::compile::{Outcome, value_of};
use crate::dim::Base;
use crate::infer::preposition;
use crate::line::{Parts, colon, equals, is_figure, parts, without_remark};
use crate::notepad::{Layout, Reference};
use crate::parse::{self, Fault, Kind, Parsed};
use std::ops::Range;
use wording::calculates;

/// A longer line is read only as a formula.
const MOST_NOTE_BYTES: usize = 600;
const MOST_LINKS: usize = 6;

impl Sheet {
    /// Like [`read`](Sheet::read), but prose is no error, `30 days × 24 hours` is a month, and the
    /// results that lines claim are checked. Returns those checks, one for each line.
    pub fn read_notes(text: &str) -> (Sheet, Vec<Option<Claim>>) {
        Sheet::read_with_prices(text, &[])
    }

    /// Like [`read_notes`](Sheet::read_notes), with prices that lines may use by name.
    pub fn read_with_prices(text: &str, prices: &[Price]) -> (Sheet, Vec<Option<Claim>>) {
        let (sheet, mut claims) = Sheet::check_lines(text, prices);
        let clauses: Vec<_> = sheet.lines.iter().map(clauses::split).collect();
        let all = clauses.concat();
        if all.len() > clauses.len() && all.len() <= MOST_LINES {
            // The values stay those of whole lines. Only the checks come from the clauses.
            let mut checks = Sheet::check_lines(&all.join("\n"), prices).1.into_iter();
            for (i, own) in clauses.iter().enumerate() {
                let mut checks: Vec<_> = checks.by_ref().take(own.len()).collect();
                let lends_unit = claims[i].as_ref().is_some_and(|it| it.lends_unit);
                if own.len() > 1 {
                    claims[i] = Some(Claim { lends_unit, ..Claim::joined(own, checks) });
                } else if sheet.lines[i].uses.is_empty() {
                    // A line that uses names keeps its check, because a clause may have taken one
                    // of them.
                    claims[i] = checks.pop().flatten().map(|it| Claim { lends_unit, ..it });
                }
            }
        }
        for (own, claim) in clauses.iter().zip(&mut claims) {
            slips::check_ratio(own, claim);
        }
        (sheet, claims)
    }

    fn check_lines(text: &str, prices: &[Price]) -> (Sheet, Vec<Option<Claim>>) {
        let mut sheet = Sheet::laid_out(text, parts_of_note, prices);
        if text.len() <= MOST_BYTES {
            (0..sheet.lines.len()).for_each(|i| sheet.reread(i));
        }
        sheet.resolve_names(Sheet::link_references);
        let mut as_typed = sheet.clone();
        as_typed.calculate(Sheet::evaluate_as_typed);
        if as_typed.cancels_a_time() {
            sheet = as_typed;
        } else {
            sheet.calculate(Sheet::evaluate_as_meant);
        }
        let mut checker = claims::Checker::default();
        let mut claims: Vec<_> =
            (0..sheet.lines.len()).map(|i| checker.check(&mut sheet, i)).collect();
        prose::check(&sheet, &checker, &mut claims);
        (sheet, claims)
    }

    fn evaluate_as_typed(&mut self, i: usize) -> Result<Outcome, Fault> {
        self.expand_sum(i);
        let outcome = self.evaluate_formula(i);
        if self.reread_per_as_conversion(i).is_some() { self.evaluate(i) } else { outcome }
    }

    /// Supplies the units that a note leaves to its reader.
    fn evaluate_as_meant(&mut self, i: usize) -> Result<Outcome, Fault> {
        let outcome = self.evaluate_as_typed(i);
        let Some(mut parsed) = self.lines[i].parsed.clone() else { return outcome };
        let Ok((_, dim)) = value_of(&parsed.expr, self) else { return outcome };
        if (outcome.is_ok() && conversions::apply(&mut parsed.expr, &dim))
            || named_units::apply(self, i, &mut parsed.expr, &dim)
        {
            self.lines[i].parsed = Some(parsed);
            return self.evaluate(i);
        }
        outcome
    }

    /// Whether a line divides the surplus time out of another, and so counts on `days × hours` as
    /// it is typed.
    fn cancels_a_time(&self) -> bool {
        let has_surplus = |i: usize| {
            let dim = &self.outcome(i)?.dim;
            let time = dim.exponent(&Base::Time);
            Some(time.abs() > 1 || (time == 1 && dim.parts().len() > 1))
        };
        let uses_surplus =
            |i: usize| self.lines[i].uses.iter().any(|used| has_surplus(*used) == Some(true));
        (0..self.lines.len()).any(|i| has_surplus(i) == Some(false) && uses_surplus(i))
    }

    fn unknown_name(&self, parsed: &Parsed) -> Option<String> {
        let mut unknown = None;
        parse::names(&parsed.expr, &mut |name, _, _| {
            if self.find(name).or_else(|| self.line_that_counts(name)).is_none()
                && self.price(name).is_none()
                && self.defined_in_list(name).is_none()
                && Reference::at_start(name).is_none_or(|(_, length)| length < name.len())
            {
                unknown = Some(name.to_string());
            }
        });
        unknown
    }

    /// Reads a line that is no formula without its describing words, or else leaves it as prose.
    fn reread(&mut self, i: usize) {
        let line = &self.lines[i];
        if line.parts.is_blank()
            || (line.is_formula()
                && !(line.continues() && (i > 0 || calculates(line.calculation()))))
        {
            return;
        }
        let has_claim = line.parts.result.is_some();
        // As in `1M (users) × 2 KB (profile)`.
        let has_labels = line.is_arithmetic()
            && line.text.split(" (").skip(1).any(|it| it.starts_with(char::is_alphabetic));
        let is_bare = line.name.is_none() && !has_claim;
        if let Some(parsed) = &line.parsed {
            let is_kept = match self.unknown_name(parsed) {
                Some(_) if is_bare => line.is_arithmetic(),
                Some(name) => !has_claim && self.similar_name(&name).is_some(),
                None if is_bare => {
                    !line.calculation().contains(":1 ratio") && !line.qualifies_amount(parsed)
                }
                None => {
                    !wording::multiplies_b_by_b(line.calculation())
                        && !line.qualifies_amount(parsed)
                }
            };
            if is_kept {
                return;
            }
        } else if is_bare
            && line.is_arithmetic()
            && !has_labels
            && (!line.text.contains("% of") || calculates(&line.text.replace("% of", "")))
        {
            return;
        }
        let found = self.first_calculation(line).filter(|(_, parsed)| match parsed.expr.kind {
            _ if has_claim || line.continues() || line.layout == Layout::Continuation => true,
            Kind::Literal(_) => line.name.is_some() && is_figure(line.calculation()),
            _ => line.name.is_some() || has_labels,
        });
        let name = line
            .name
            .clone()
            .filter(|name| self.find(name) == Some(i) && parse::bad_name(name).is_none());
        let why_unread = match (&line.parsed, &line.outcome) {
            _ if !calculates(line.calculation()) => None,
            (Some(parsed), _) => {
                self.unknown_name(parsed).map(|name| format!("no line is called “{name}”"))
            }
            (_, Some(Err(fault))) => Some(fault.why.clone()),
            _ => None,
        };
        let line = &mut self.lines[i];
        line.why_unread = why_unread;
        line.name = name;
        line.parsed = None;
        line.outcome = None;
        if let Some((place, parsed)) = found {
            line.parts.calculation = place;
            line.parsed = Some(parsed);
        }
    }

    /// In `QPS = users × posts / day = 5 M × 2 / 86400`, only the second link may have numbers.
    fn first_calculation(&self, line: &Line) -> Option<(Range<usize>, Parsed)> {
        line.links().into_iter().enumerate().find_map(|(link, place)| {
            let text = &line.text[place.clone()];
            let sign = if line.layout == Layout::Continuation {
                text.find([' ', '(']).unwrap_or(0)
            } else {
                0
            };
            let bare = " ".repeat(place.start)
                + &text[..sign]
                + &wording::bare(&text[sign..], &self.names);
            let parsed = parse::parse(&bare, place.clone(), &self.names, line.letters()).ok()?;
            let is_only_result = link > 0 && matches!(parsed.expr.kind, Kind::Literal(_));
            (self.unknown_name(&parsed).is_none() && !is_only_result).then_some((place, parsed))
        })
    }
}

impl Line {
    /// Whether the line is written as `name = …` or as plain arithmetic, so that its author wants
    /// to hear of errors.
    fn is_formula(&self) -> bool {
        let text = without_remark(&self.text);
        let is_assignment =
            text.split_once('=').is_some_and(|(name, _)| self.name.as_deref() == Some(name.trim()));
        self.parts.result.is_none() && (is_assignment || !text.contains(char::is_alphabetic))
    }

    /// Whether it begins with a number and calculates, without the punctuation of a sentence.
    fn is_arithmetic(&self) -> bool {
        let text = without_remark(&self.text).trim();
        is_figure(text)
            && (calculates(text)
                || text.ends_with(" *")
                || (text.contains('/') && !text.contains(' ')))
            && !["* ", "**"].iter().any(|it| text.starts_with(it))
            && ![", ", ". ", "|"].iter().any(|it| text.contains(it))
    }

    /// In a note such as `Storage: 43 TB over 3 years`, the preposition begins a description, and
    /// no calculation.
    fn qualifies_amount(&self, parsed: &Parsed) -> bool {
        let is_labelled = self.parts.calculation.start > 0 || self.parts.result.is_some();
        let has_preposition = |node: &&parse::Expr| matches!(&node.kind, Kind::Mul(a, b) if preposition(a, b, &self.text).is_some());
        let is_total =
            || crate::evaluate(self.calculation()).is_ok_and(|it| it.dimension.time >= 0);
        is_labelled
            && parsed.expr.nodes().iter().any(has_preposition)
            && (self.parts.result.is_some() || !is_total())
    }

    /// Whether it begins with `=`, and so goes on with the line above.
    fn continues(&self) -> bool {
        self.parts.name.as_ref().is_some_and(Range::is_empty)
    }

    /// The calculation, and what follows each `=` after it.
    fn links(&self) -> Vec<Range<usize>> {
        let text = wording::with_plain_signs(without_remark(&self.text));
        let mut from = self.parts.calculation.start;
        let mut links = Vec::new();
        for (sign, after) in equals(&text).into_iter().chain([(text.len(), text.len())]) {
            if text.len() <= MOST_NOTE_BYTES
                && text.get(from..sign).is_some_and(|link| !link.trim().is_empty())
            {
                links.push(from..sign);
            }
            from = from.max(after);
        }
        links.truncate(MOST_LINKS);
        links
    }
}

/// In `cache (80/20) = …`, the brackets have shares of 100, and no division.
fn has_split_in_label(line: &str) -> bool {
    let Some((label, rest)) = line.split_once('(') else { return false };
    let shares = rest.split([')', ' ']).next().unwrap_or_default().split_once('/');
    let sum = shares
        .and_then(|(first, second)| first.parse::<u8>().ok()?.checked_add(second.parse().ok()?));
    sum == Some(100)
        && label.trim_end().ends_with(char::is_alphabetic)
        && !label.contains(['=', '/'])
        && !calculates(label)
}

/// In `Writes: 100M/day = 1,160/s or so`, what stands before `=` is no name. A line that is valid
/// as typed keeps its parts.
fn parts_of_note(line: &str) -> Parts {
    if Sheet::laid_out(line, parts, &[]).lines.first().is_some_and(|it| it.parsed.is_some())
        && !line.contains('|')
    {
        return parts(line);
    }
    let plain = wording::with_plain_signs(line);
    let found =
        if has_split_in_label(line) { parts(&plain.replacen('/', "_", 1)) } else { parts(&plain) };
    let Some(name) = found.name.clone() else { return found };
    let before = &line[..name.start];
    let text = &line[name.clone()];
    let is_rate = text.contains('/') || text.contains(" per ");
    let next = &line[found.calculation.clone()];
    if !is_figure(text)
        || line[name.end..].starts_with(':')
        || !(calculates(text) || is_rate)
        || calculates(next)
    {
        return found;
    }
    let label = colon(before).and_then(|at| parts(&format!("{} 1", &before[..=at])).name);
    Parts { name: label, calculation: name, result: found.result.or(Some(found.calculation)) }
}
