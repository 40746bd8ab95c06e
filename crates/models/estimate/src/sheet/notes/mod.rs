//! Reads notes that were written for people: calculations among prose, with their results after
//! them, such as `Writes: 100M/day = about 1,200/s`.
//!
//! A line is first parsed as a formula. If that fails, it is read again without its describing
//! words (`wording`), or else left as prose. Units that the note leaves to its reader are supplied
//! (`conversions`, `named_units`). Finally, the results that the author *claims* are checked: those
//! after an `=` by `claims`, and those in sentences by `prose`.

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
/// How many sides of a chain such as `a = b = c` are checked.
const MOST_SIDES: usize = 6;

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
        let all_clauses = clauses.concat();
        let has_split_line = all_clauses.len() > clauses.len();
        if has_split_line && all_clauses.len() <= MOST_LINES {
            // Read the sheet again with one clause in each line. The values still come from whole
            // lines. Only the checks come from the clauses.
            let (_, clause_checks) = Sheet::check_lines(&all_clauses.join("\n"), prices);
            let mut clause_checks = clause_checks.into_iter();
            for (i, line_clauses) in clauses.iter().enumerate() {
                let mut checks: Vec<_> = clause_checks.by_ref().take(line_clauses.len()).collect();
                let lends_unit = claims[i].as_ref().is_some_and(|claim| claim.lends_unit);
                if line_clauses.len() > 1 {
                    claims[i] = Some(Claim { lends_unit, ..Claim::joined(line_clauses, checks) });
                } else if sheet.lines[i].uses.is_empty() {
                    // A line that uses names keeps its check, because a clause may have taken one
                    // of them.
                    claims[i] = checks.pop().flatten().map(|check| Claim { lends_unit, ..check });
                }
            }
        }

        for (line_clauses, claim) in clauses.iter().zip(&mut claims) {
            slips::check_ratio(line_clauses, claim);
        }
        (sheet, claims)
    }

    fn check_lines(text: &str, prices: &[Price]) -> (Sheet, Vec<Option<Claim>>) {
        let mut sheet = Sheet::laid_out(text, parts_of_note, prices);
        if text.len() <= MOST_BYTES {
            for i in 0..sheet.lines.len() {
                sheet.reread(i);
            }
        }
        sheet.find_redefinitions();
        sheet.find_parts();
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
        let is_converted = outcome.is_ok()
            && value_of(&parsed.expr, self)
                .is_ok_and(|(_, dim)| conversions::apply(&mut parsed.expr, &dim));
        if is_converted || named_units::apply(self, i, &mut parsed.expr) {
            self.lines[i].parsed = Some(parsed);
            return self.evaluate(i);
        }
        outcome
    }

    /// Whether a line divides the surplus time out of another, and so relies on `days × hours` as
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

    /// The last name in a calculation that refers to nothing.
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
        let continues_chain = line.continues() && (i > 0 || calculates(line.calculation()));
        if line.parts.is_blank() || (line.is_formula() && !continues_chain) {
            return;
        }
        if line.has_latex() || self.keeps_first_reading(line) {
            return;
        }

        let found = self.first_calculation(line).filter(|(_, parsed)| line.is_meant_as(parsed));
        let is_valid_name =
            |name: &String| self.find(name) == Some(i) && parse::bad_name(name).is_none();
        let name = line.name.clone().filter(is_valid_name);
        let why_unread = self.why_unread(line);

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

    /// Whether the outcome of parsing a line as a formula is kept, even if the outcome is an error.
    fn keeps_first_reading(&self, line: &Line) -> bool {
        let has_claim = line.parts.result.is_some();
        let is_bare = line.name.is_none() && !has_claim;
        let Some(parsed) = &line.parsed else {
            let is_only_share =
                line.text.contains("% of") && !calculates(&line.text.replace("% of", ""));
            return is_bare
                && line.is_arithmetic()
                && !line.has_labelled_operands()
                && !is_only_share;
        };
        match self.unknown_name(parsed) {
            Some(_) if is_bare => line.is_arithmetic(),
            // A likely typo should be reported.
            Some(name) => !has_claim && self.similar_name(&name).is_some(),
            None if is_bare => !line.is_title(parsed) && !line.qualifies_amount(parsed),
            None => {
                !wording::multiplies_b_by_b(line.calculation()) && !line.qualifies_amount(parsed)
            }
        }
    }

    /// Why a line that looks like a calculation could not be read as a formula.
    fn why_unread(&self, line: &Line) -> Option<String> {
        if !calculates(line.calculation()) {
            return None;
        }
        match (&line.parsed, &line.outcome) {
            (Some(parsed), _) => {
                Some(format!("no line is called “{}”", self.unknown_name(parsed)?))
            }
            (None, Some(Err(fault))) => Some(fault.why.clone()),
            _ => None,
        }
    }

    /// The first side of a chain that can be calculated once its prose is removed. In
    /// `QPS = users × posts / day = 5 M × 2 / 86400`, that may be the last one.
    fn first_calculation(&self, line: &Line) -> Option<(Range<usize>, Parsed)> {
        line.chain().into_iter().enumerate().find_map(|(position, range)| {
            let text = &line.text[range.clone()];
            // A continued line keeps its leading operator.
            let operator_length = if line.layout == Layout::Continuation {
                text.find([' ', '(']).unwrap_or(0)
            } else {
                0
            };
            let (operator, operands) = text.split_at(operator_length);
            // The padding keeps byte offsets the same as in the line.
            let bare = " ".repeat(range.start) + operator + &wording::bare(operands, &self.names);

            let parsed = parse::parse(&bare, range.clone(), &self.names, line.reading()).ok()?;
            let is_only_result = position > 0 && matches!(parsed.expr.kind, Kind::Literal(_));
            (self.unknown_name(&parsed).is_none() && !is_only_result).then_some((range, parsed))
        })
    }
}

impl Line {
    /// Whether the author meant `parsed`, which was found among prose, as the line's value.
    fn is_meant_as(&self, parsed: &Parsed) -> bool {
        if self.parts.result.is_some() || self.continues() || self.layout == Layout::Continuation {
            return true;
        }
        match parsed.expr.kind {
            Kind::Literal(_) => self.name.is_some() && is_figure(self.calculation()),
            _ => self.name.is_some() || self.has_labelled_operands(),
        }
    }

    /// Whether it only looks like an amount: a unit alone, such as `QPS`, or the name of a
    /// proportion, such as `80-20 rule`.
    fn is_title(&self, parsed: &Parsed) -> bool {
        let text = self.calculation();
        let is_unit =
            matches!(parsed.expr.kind, Kind::Literal(_)) && text.chars().all(char::is_alphabetic);
        is_unit || text.contains(":1 ratio") || (is_figure(text) && text.ends_with("0 rule"))
    }

    /// As in `1M (users) × 2 KB (profile)`.
    fn has_labelled_operands(&self) -> bool {
        let mut in_brackets = self.text.split(" (").skip(1);
        self.is_arithmetic() && in_brackets.any(|text| text.starts_with(char::is_alphabetic))
    }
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
        let has_operator =
            calculates(text) || text.ends_with(" *") || (text.contains('/') && !text.contains(' '));
        let is_markdown = text.starts_with("* ") || text.starts_with("**");
        let has_punctuation = [", ", ". ", "|"].iter().any(|mark| text.contains(mark));
        is_figure(text) && has_operator && !is_markdown && !has_punctuation
    }

    /// In a note such as `Storage: 43 TB over 3 years`, the preposition begins a description, and
    /// no calculation.
    fn qualifies_amount(&self, parsed: &Parsed) -> bool {
        let is_labelled = self.parts.calculation.start > 0 || self.parts.result.is_some();
        let has_preposition = |node: &&parse::Expr| match &node.kind {
            Kind::Mul(left, right) => preposition(left, right, &self.text).is_some(),
            _ => false,
        };
        let is_total =
            || crate::evaluate(self.calculation()).is_ok_and(|result| result.dimension.time >= 0);
        is_labelled
            && parsed.expr.nodes().iter().any(has_preposition)
            && (self.parts.result.is_some() || !is_total())
    }

    /// Whether it begins with `=`, and so goes on with the line above.
    fn continues(&self) -> bool {
        self.parts.name.as_ref().is_some_and(Range::is_empty)
    }

    /// The byte ranges of the calculation, and of what follows each `=` after it.
    fn chain(&self) -> Vec<Range<usize>> {
        let text = wording::with_plain_signs(without_remark(&self.text));
        if text.len() > MOST_NOTE_BYTES {
            return Vec::new();
        }
        let mut from = self.parts.calculation.start;
        let mut sides = Vec::new();
        for (sign_start, sign_end) in equals(&text).into_iter().chain([(text.len(), text.len())]) {
            if text.get(from..sign_start).is_some_and(|side| !side.trim().is_empty()) {
                sides.push(from..sign_start);
            }
            from = from.max(sign_end);
        }
        sides.truncate(MOST_SIDES);
        sides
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

/// Like `parts`, for a line of prose. In `Writes: 100M/day = 1,160/s or so`, the text before `=` is
/// the calculation, and not a name.
fn parts_of_note(line: &str) -> Parts {
    let alone = Sheet::laid_out(line, parts, &[]);
    let is_valid_as_typed = alone.lines.first().is_some_and(|line| line.parsed.is_some());
    if is_valid_as_typed && !line.contains('|') {
        return parts(line);
    }

    let plain = wording::with_plain_signs(line);
    let found =
        if has_split_in_label(line) { parts(&plain.replacen('/', "_", 1)) } else { parts(&plain) };
    let Some(name) = found.name.clone() else { return found };
    let before = &line[..name.start];
    let text = &line[name.clone()];
    let is_rate = text.contains('/') || text.contains(" per ");
    let is_calculation = is_figure(text) && (calculates(text) || is_rate);
    let is_label = line[name.end..].starts_with(':');
    if !is_calculation || is_label || calculates(&line[found.calculation.clone()]) {
        return found;
    }

    // To find the label's range without bullets and markup, split `label: 1`.
    let label = colon(before).and_then(|at| parts(&format!("{} 1", &before[..=at])).name);
    Parts { name: label, calculation: name, result: found.result.or(Some(found.calculation)) }
}
