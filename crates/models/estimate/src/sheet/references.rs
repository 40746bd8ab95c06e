//! Resolves the words with which a line refers to other lines without naming them: `prev`, `total`
//! and `subtotal`. They are replaced in the expression by explicit references such as `line 3`.
//!
//! The *terms* of a sum are the lines that it adds. A *stated* total is one that the author typed
//! as a number; it is compared with the sum of its terms.

use super::{Line, Sheet};
use crate::dim::{Base, Dim};
use crate::line::{Names, without_remark};
use crate::notepad::{
    Layout, LineRole, Reference, agrees, line_numbers, says_only, without_bullet,
};
use crate::operator::Operator;
use crate::parse::{self, Expr, Fault, Kind, Parsed};
use crate::reading::Reading;
use crate::units::{self, Unit};

/// A sum is a tree as deep as it has terms. To protect the stack, a longer one is added in groups
/// of this many.
const TERMS_IN_GROUP: usize = 200;

impl Line {
    /// Whether it has a number, but no value.
    pub fn is_unread(&self) -> bool {
        self.parsed.is_none()
            && !self.parts.is_blank()
            && (self.why_unread.is_some() || without_remark(&self.text).contains(char::is_numeric))
    }

    /// Whether it has a value, or was meant to have one.
    pub(super) fn is_operand(&self) -> bool {
        self.parsed.is_some() || self.outcome.is_some() || self.is_unread()
    }

    pub(super) fn is_lone_amount(&self) -> bool {
        self.parsed.as_ref().is_some_and(|parsed| matches!(parsed.expr.kind, Kind::Literal(_)))
    }

    fn has_bullet(&self) -> bool {
        without_bullet(self.text.trim()) != self.text.trim()
    }

    /// Whether its calculation is a word such as `total`, and nothing else.
    pub(super) fn is_only_sum(&self) -> bool {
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

fn remove_once(lines: &mut Vec<usize>, line_index: usize) {
    if let Some(place) = lines.iter().position(|other| *other == line_index) {
        lines.remove(place);
    }
}

fn reference_to(line_index: usize) -> Kind {
    Kind::Name(line_numbers(&[line_index]))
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
                let why = format!("“{name}” finds no value: it takes the lines above it");
                self.lines[i].outcome = Some(Err(Fault { from, to, why }));
            }
        });
        self.lines[i].parsed = Some(parsed);
    }

    /// The terms of a sum in line `i`: the lines of the paragraph above, or all lines above if the
    /// paragraph is empty. A line is left out if another one includes it.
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

        let mut is_included = vec![false; i];
        for line in &above[start..] {
            let continued = if line.name.is_none() { line.previous } else { None };
            for term in line.terms.iter().chain(&continued) {
                is_included[*term] = true;
            }
        }
        let is_term = |index: &usize| {
            let line = &above[*index];
            let is_stated_total = line.terms.is_empty()
                && (line.tag == Some(LineRole::Total) || self.heads_its_terms(*index));
            line.is_operand() && !is_included[*index] && !line.is_part && !is_stated_total
        };
        (start..i).filter(is_term).collect()
    }

    /// Whether a line such as `Total: 95 TB` is followed by a list of what it adds.
    fn heads_its_terms(&self, i: usize) -> bool {
        let line = &self.lines[i];
        line.is_lone_amount()
            && line.tag.is_none()
            && line.name.as_deref().and_then(Reference::in_label).is_some()
            && !line.has_bullet()
            && self.lines.get(i + 1).is_some_and(|next| next.has_bullet() && !next.is_part)
    }

    /// Writes out a sum. It leaves out inputs of another dimension, such as a price or a number of
    /// rows.
    pub(super) fn expand_sum(&mut self, i: usize) {
        let all = self.lines[i].terms.clone();
        let dim = |line: &usize| Some(self.outcome(*line)?.dim.without_nouns());
        // Whether some line uses the term other than as a term of its own sum.
        let is_input = |term: &usize| {
            let mut uses_by_line = self.lines[*term].users.chunk_by(usize::eq);
            uses_by_line.any(|uses| {
                uses.len() > 1 || self.lines[uses[0]].terms.binary_search(term).is_err()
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
            let add = |sum, next| Operator::Add.join(sum, next);
            let name = |term: &usize| Expr { kind: reference_to(*term), ..*span };
            let groups = terms.chunks(TERMS_IN_GROUP);
            Some(groups.filter_map(|group| group.iter().map(name).reduce(add)).reduce(add)?.kind)
        });
        for input in inputs {
            remove_once(&mut self.lines[i].uses, input);
            remove_once(&mut self.lines[input].users, i);
        }
        let line = &mut self.lines[i];
        line.terms = terms;
        line.parsed = Some(parsed);
    }

    /// The terms of a typed `Total: $900`, and their sum. `Total users: 5M` may be an
    /// assumption, so a total with a longer label must be near that sum.
    pub(super) fn stated_total(&self, i: usize) -> Option<(Vec<usize>, f64)> {
        const NEAR: std::ops::Range<f64> = 0.5..2.0;
        let line = &self.lines[i];
        if !line.is_lone_amount() {
            return None;
        }
        let name = match line.tag {
            Some(LineRole::Total) => "total",
            Some(_) => return None,
            None => line.name.as_deref()?,
        };
        let sum = Reference::in_label(name)?;
        let mut terms = if self.heads_its_terms(i) {
            let list = (i + 1..self.lines.len()).take_while(|line| self.lines[*line].has_bullet());
            list.filter(|line| self.lines[*line].is_operand() && !self.lines[*line].is_part)
                .collect()
        } else {
            self.terms(i, sum)
        };
        let stated = self.outcome(i)?;
        let dim = stated.dim.without_nouns();
        let is_sum = |term: &usize| {
            self.lines[*term].name.as_deref().and_then(Reference::in_label).is_some()
        };
        if terms.iter().any(is_sum) {
            return None;
        }
        terms.retain(|term| self.lines[*term].users.iter().all(|user| *user >= i));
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
            let used = line.uses.iter().find(|used| {
                terms.binary_search(used).is_ok() && self.stored(**used) < self.stored(*term)
            })?;
            Some(format!(
                "line {} is added, and so is line {}, which builds on it",
                used + 1,
                term + 1
            ))
        })
    }

    /// Which lines a line takes without naming them, or why its numbers are not used.
    pub fn reading(&self, i: usize) -> Option<String> {
        let line = self.lines.get(i)?;
        if line.is_unread() && line.outcome.is_none() {
            let default = "read as text: for a value, write name = amount";
            Some(line.why_unread.as_deref().unwrap_or(default).into())
        } else if let Some((terms, _)) = self.stated_total(i) {
            Some(format!("compared with {}", line_numbers(&terms)))
        } else if line.is_part {
            Some("a line above includes it".into())
        } else if line.terms.is_empty() {
            Some(format!("from {}", line_numbers(&[line.previous?])))
        } else {
            Some(format!("sum of {}", line_numbers(&line.terms)))
        }
    }
}
