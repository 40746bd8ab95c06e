//! Resolves the words with which a line refers to other lines without naming them: `prev`, `total`
//! and `subtotal`. They are replaced in the expression by explicit references such as `line 3`.
//!
//! The *terms* of a sum are the lines that it adds. A *stated* total is one that the author typed
//! as a number; it is compared with the sum of its terms.

use super::{Line, Sheet};
use crate::dim::{Base, Dim};
use crate::line::{Names, without_remark};
use crate::notepad::{Layout, Reference, agrees, line_numbers, says_only};
use crate::operator::Operator;
use crate::parse::{self, Expr, Fault, Kind, Parsed};
use crate::reading::Reading;
use crate::units::{self, Unit};

/// A sum is a tree as deep as it has terms, so they are limited to protect the stack.
const MOST_TERMS: usize = 200;

impl Line {
    /// Whether it has a number, but no value.
    fn is_unread(&self) -> bool {
        self.parsed.is_none()
            && !self.parts.is_blank()
            && (self.why_unread.is_some() || without_remark(&self.text).contains(char::is_numeric))
    }

    /// Whether it has a value, or was meant to have one.
    fn is_operand(&self) -> bool {
        self.parsed.is_some() || self.outcome.is_some() || self.is_unread()
    }

    fn is_lone_amount(&self) -> bool {
        self.parsed.as_ref().is_some_and(|parsed| matches!(parsed.expr.kind, Kind::Literal(_)))
    }

    /// Whether its calculation is a word such as `total`, and nothing else.
    fn is_only_sum(&self) -> bool {
        !self.terms.is_empty()
            && !self.calculation().contains(['*', '×', '/', '+', '-'])
            && !self.calculation().contains(char::is_numeric)
    }
}

/// The name and the value of a clause such as `RF = 3`.
pub(super) fn definition(clause: &str) -> Option<(&str, Kind)> {
    let (name, value) =
        clause.split_once(['=', ':']).filter(|(name, _)| !name.contains(char::is_numeric))?;
    let parsed = parse::parse(value, 0..value.len(), &Names::default(), Reading::of(name)).ok()?;
    let is_number = matches!(&parsed.expr.kind, Kind::Literal(literal) if !literal.is_range());
    is_number.then_some((name.trim(), parsed.expr.kind))
}

/// Replaces each name in `expr` for which `replacement` returns something.
fn replace_names(expr: &mut Expr, replacement: &mut dyn FnMut(&str, &Expr) -> Option<Kind>) {
    if let Kind::Name(name) = &expr.kind {
        if let Some(kind) = replacement(name, expr) {
            expr.kind = kind;
        }
        return;
    }
    for operand in expr.operands_mut() {
        replace_names(operand, replacement);
    }
}

fn reference_to(line: usize) -> Kind {
    Kind::Name(line_numbers(&[line]))
}

impl Sheet {
    /// The value of `RF` after a line such as `data = 18 TB, RF = 3`, unless it has several.
    pub(crate) fn defined_in_list(&self, name: &str) -> Option<Kind> {
        let mut values = Vec::new();
        for line in self.lines.iter().filter(|line| line.parts.result.is_some()) {
            for clause in without_remark(&line.text).split(", ").skip(1) {
                if clause.starts_with(name)
                    && let Some((defined, value)) = definition(clause)
                    && defined == name
                {
                    values.push(value);
                }
            }
        }
        if values.len() == 1 { values.pop() } else { None }
    }

    /// If `ingest` is a rate already, `ingest per day` only chooses its unit. Returns `None` if the
    /// line is not like that.
    pub(super) fn reread_per_as_conversion(&mut self, i: usize) -> Option<()> {
        let line = &self.lines[i];
        let Parsed { expr, shown_in: None } = line.parsed.as_ref()? else { return None };
        let Kind::Div(rate, divisor) = &expr.kind else { return None };
        let word = line.text.get(rate.to..divisor.to)?.trim().strip_prefix("per ")?;
        let period = units::unit(word).filter(|unit| unit.dim == Dim::of(Base::Time))?;

        // Choose the largest unit that the amount in one period reaches.
        let (value, dim) = crate::compile::value_of(rate, self).ok()?;
        let amount = (value * period.factor).max(1.0);
        let amount_dim = dim.without_nouns().times(&period.dim);
        let symbols = crate::show::SIZES.into_iter().chain(["$", "€"]);
        let mut candidates = symbols.filter_map(units::unit).chain([Unit::none()]);
        let unit = candidates.rfind(|unit| unit.dim == amount_dim && unit.factor <= amount)?;

        self.lines[i].parsed =
            Some(Parsed { expr: (**rate).clone(), shown_in: Some(unit.and(period, true)) });
        Some(())
    }

    /// The reference that a name in line `i` is, if no other line has that name.
    pub(super) fn reference(&self, i: usize, name: &str) -> Option<Reference> {
        let (reference, length) = Reference::at_start(name)?;
        let names_other_line = self.find(name).is_some_and(|line| line != i);
        (length == name.len() && !names_other_line).then_some(reference)
    }

    /// The only line without a name that counts this noun, such as `10M users`.
    pub(super) fn line_that_counts(&self, noun: &str) -> Option<usize> {
        let counts = |line: &Line| {
            let last_word = line.calculation().rsplit(' ').next().unwrap_or_default();
            line.name.is_none()
                && line.is_lone_amount()
                && last_word.eq_ignore_ascii_case(noun)
                && !line.calculation().contains(" per ")
        };
        let mut found = (0..self.lines.len()).filter(|i| counts(&self.lines[*i]));
        let first = found.next()?;
        if found.next().is_some() { None } else { Some(first) }
    }

    /// What a name in line `i` is replaced with, if anything. `is_alone` says whether the name is
    /// the whole calculation. Also records the line's `previous` and `terms`.
    fn resolve_reference(&mut self, i: usize, name: &str, is_alone: bool) -> Option<Kind> {
        let above = &self.lines[..i];
        match self.reference(i, name) {
            None if self.find(name).is_none() && !is_alone => {
                self.line_that_counts(name).map(reference_to).or_else(|| self.defined_in_list(name))
            }
            None | Some(Reference::Line(_)) => None,
            Some(Reference::Previous) => {
                let previous = above.iter().rposition(Line::is_operand)?;
                self.lines[i].previous = Some(previous);
                Some(reference_to(previous))
            }
            Some(sum) => {
                // After a line that is only `total`, `total × 2` means that line.
                let is_same_sum = |line: &Line| {
                    line.is_only_sum() && line.calculation().eq_ignore_ascii_case(name)
                };
                if let Some(earlier) = above.iter().rposition(is_same_sum)
                    && !is_alone
                    && above[earlier].name.is_none()
                {
                    return Some(reference_to(earlier));
                }
                self.lines[i].terms = self.terms(i, sum);
                None
            }
        }
    }

    /// Replaces references with line numbers. A sum stays until the dimensions of its `terms` are
    /// known.
    pub(super) fn link_references(&mut self, i: usize) {
        let Some(mut parsed) = self.lines[i].parsed.take() else { return };
        let is_alone = matches!(parsed.expr.kind, Kind::Name(_));
        replace_names(&mut parsed.expr, &mut |name, _| self.resolve_reference(i, name, is_alone));

        // A reference that is left has found nothing.
        parse::names(&parsed.expr, &mut |name, from, to| {
            if self.reference(i, name).is_some()
                && self.find(name).is_none()
                && self.lines[i].terms.is_empty()
                && !self.lines[i].is_prose()
            {
                let why = format!("“{name}” finds no value: it takes 1 to 200 lines above it");
                self.lines[i].outcome = Some(Err(Fault { from, to, why }));
            }
        });
        self.lines[i].parsed = Some(parsed);
    }

    /// The terms of a sum in line `i`: the lines of the paragraph above, or all lines above if that
    /// is empty. A line is left out if a later one includes it.
    fn terms(&self, i: usize, sum: Reference) -> Vec<usize> {
        let above = &self.lines[..i];
        let ends_paragraph = |line: &Line| {
            line.layout == Layout::Blank || (sum == Reference::Subtotal && line.is_only_sum())
        };
        let is_grand_total = sum == Reference::Total && above.last().is_some_and(Line::is_only_sum);
        let start = match above.iter().rposition(ends_paragraph) {
            Some(end) if end + 1 < i && !is_grand_total => end + 1,
            _ => 0,
        };

        let mut terms = Vec::new();
        for (index, line) in above.iter().enumerate().skip(start) {
            let is_continued = |term: &usize| line.previous == Some(*term) && line.name.is_none();
            terms.retain(|term| !is_continued(term) && line.terms.binary_search(term).is_err());
            if line.is_operand() {
                terms.push(index);
            }
        }
        if terms.len() > MOST_TERMS { Vec::new() } else { terms }
    }

    /// Writes out a sum. It leaves out inputs of another dimension, such as a price or a number of
    /// rows.
    pub(super) fn expand_sum(&mut self, i: usize) {
        let all = self.lines[i].terms.clone();
        let dim = |line: &usize| Some(self.outcome(*line)?.dim.without_nouns());
        // Whether some line uses the term other than as a term of its own sum.
        let is_input = |term: &usize| {
            self.lines.iter().any(|line| {
                let uses_as_term = if line.terms.contains(term) { 1 } else { 0 };
                line.uses.iter().filter(|used| *used == term).count() > uses_as_term
            })
        };
        // The last term that is not an input sets the dimension of the sum.
        let Some(wanted) = all.iter().rfind(|term| !is_input(term)).or(all.last()).map(dim) else {
            return;
        };
        let (terms, inputs): (Vec<usize>, Vec<usize>) = all
            .iter()
            .partition(|term| dim(term).is_none() || dim(term) == wanted || !is_input(term));
        let Some(mut parsed) = self.lines[i].parsed.take() else { return };
        replace_names(&mut parsed.expr, &mut |name, span| {
            if !self.reference(i, name)?.is_sum() {
                return None;
            }
            let names = terms.iter().map(|term| Expr { kind: reference_to(*term), ..*span });
            Some(names.reduce(|sum, next| Operator::Add.join(sum, next))?.kind)
        });
        let line = &mut self.lines[i];
        for input in inputs {
            if let Some(place) = line.uses.iter().position(|used| *used == input) {
                line.uses.remove(place);
            }
        }
        line.terms = terms;
        line.parsed = Some(parsed);
    }

    /// The lines above a typed `Total: $900`, and their sum. `Total users: 5M` may be an
    /// assumption, so a total with a longer label must be near that sum.
    pub(super) fn stated_total(&self, i: usize) -> Option<(Vec<usize>, f64)> {
        const NEAR: std::ops::Range<f64> = 0.5..2.0;
        let line = &self.lines[i];
        if !line.is_lone_amount() {
            return None;
        }
        let name = line.name.as_deref()?;
        let mut terms = self.terms(i, Reference::in_label(name)?);
        let stated = self.outcome(i)?;
        let dim = stated.dim.without_nouns();
        let is_sum = |term: &usize| {
            self.lines[*term].name.as_deref().and_then(Reference::in_label).is_some()
        };
        if terms.iter().any(is_sum) {
            return None;
        }
        terms.retain(|term| !self.lines[..i].iter().any(|line| line.uses.contains(term)));
        let mut sum = 0.0;
        for term in &terms {
            let outcome = self.outcome(*term)?;
            if outcome.dim.without_nouns() != dim || outcome.has_range {
                return None;
            }
            sum += outcome.value;
        }

        let is_meant = says_only(name, "grand total subtotal sum")
            || (!dim.is_plain() && NEAR.contains(&(stated.value / sum)));
        if is_meant && terms.len() > 1 { Some((terms, sum)) } else { None }
    }

    /// Why a sum may not be what its author meant.
    pub(crate) fn doubt_about_sum(&self, i: usize) -> Option<String> {
        if let Some((terms, sum)) = self.stated_total(i)
            && !agrees(self.stored(i), sum)
        {
            let sum = crate::shown_as(self, i, sum)?.text();
            let lines = line_numbers(&terms);
            let stated = self.lines[i].calculation();
            return Some(format!("{lines} add up to {sum}, not {stated}"));
        }

        let terms = &self.lines[i].terms;
        terms.iter().find_map(|term| {
            let line = &self.lines[*term];
            let rest = without_remark(&line.text).get(line.parts.calculation.end..)?;
            if line.parts.result.is_none() && rest.split('|').any(crate::line::is_figure) {
                return Some(format!(
                    "only the first value of line {} is added: write a product in one cell",
                    term + 1
                ));
            }
            let used = line
                .uses
                .iter()
                .find(|used| terms.contains(used) && self.stored(**used) < self.stored(*term))?;
            Some(format!(
                "line {} is added, and so is line {}, which builds on it",
                used + 1,
                term + 1
            ))
        })
    }

    /// Which lines a line takes without naming them, or why its numbers are not used.
    pub fn role(&self, i: usize) -> Option<String> {
        let line = self.lines.get(i)?;
        if line.is_unread() && line.outcome.is_none() {
            let default = "read as text: for a value, write name = amount";
            Some(line.why_unread.as_deref().unwrap_or(default).into())
        } else if let Some((terms, _)) = self.stated_total(i) {
            Some(format!("compared with {}", line_numbers(&terms)))
        } else if line.terms.is_empty() {
            Some(format!("from {}", line_numbers(&[line.previous?])))
        } else {
            Some(format!("sum of {}", line_numbers(&line.terms)))
        }
    }
}
