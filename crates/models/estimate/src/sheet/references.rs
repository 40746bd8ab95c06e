//! Applies the grammar of `notepad` to a sheet: labels without a sign, tables, `prev`, `total` and
//! continued lines.

use super::{Line, MOST_BYTES, MOST_LINES, Price, Sheet};
use crate::dim::{Base, Dim};
use crate::line::{Names, Parts, equals, joined_name, without_remark};
use crate::notepad::{self, Layout, Reference, agrees, line_numbers, says, says_only, words};
use crate::operator::Operator;
use crate::parse::{self, Expr, Fault, Kind, Parsed};
use crate::reading::Reading;
use crate::units;

/// A sum is a tree as deep as it has terms.
const MOST_TERMS: usize = 200;

impl Line {
    /// Finds the parts that only a line's neighbours reveal. `names` has the names before `=` and
    /// `:`.
    fn apply_layout(&mut self, names: &Names, is_above_value: bool) {
        let text = without_remark(&self.text).trim_end();
        let body = notepad::without_bullet(text.trim_start());
        let start = text.len() - body.len();
        let bare = body.trim_matches(['|', '*', ' ', ':', '=', '?']);
        let is_only_label = bare.chars().all(|letter| letter.is_alphabetic() || letter == ' ')
            && !says(bare, "in to as x times plus minus of is")
            && words(bare).count() <= 4
            && (self.name.is_some()
                || names.at_start(bare).is_none_or(|(_, length)| length < bare.len()));
        let is_heading = is_above_value && (bare.contains(' ') || body.ends_with(':'));
        if self.layout == Layout::Continuation
            && (self.name.is_none() || !body.starts_with(char::is_alphabetic))
        {
            let signs = equals(text);
            let end = signs.first().map_or(text.len(), |sign| sign.0);
            let calculation = text.len() - text.trim_start().len()..end;
            self.parts = Parts {
                name: None,
                calculation,
                result: signs.last().map(|sign| sign.1..text.len()),
            };
        } else if self.layout == Layout::Heading {
            self.parts = Parts::default();
        } else if is_only_label && !is_heading && Reference::in_label(bare).is_some() {
            let word = words(bare).find(|word| Reference::at_start(word).is_some()).unwrap_or(bare);
            let place = |part: &str| text.find(part).map(|at| at..at + part.len());
            let name = place(bare).filter(|_| bare != word);
            self.parts = Parts { name, calculation: place(word).unwrap_or_default(), result: None };
        } else if self.layout == Layout::Continuation {
            self.layout = Layout::Plain;
        } else if self.parts.name.is_none()
            && self.parts.result.is_none()
            && let Some((label, value)) = notepad::split_label(body, names)
            && names.find_in_any_case(&joined_name(label)).is_none()
            && !value.ends_with('.')
            && Reference::at_start(label)
                .is_none_or(|(_, length)| length < label.len() || !body.contains(" - "))
            && parse::parse(body, 0..body.len(), names, Reading::default()).ok().is_none_or(|it| {
                matches!(it.expr.kind, Kind::Sub(..))
                    && names.at_start(label).is_none()
                    && Reference::at_start(label).is_none()
                    && !label.contains(['(', '+', '/', '-'])
                    && crate::line::is_figure(value)
            })
            && parse::parse(value, 0..value.len(), names, Reading::of(label)).is_ok()
        {
            self.parts.name = Some(start..start + label.len());
            self.parts.calculation = text.len() - value.len()..text.len();
        }
        self.name = self.parts.name.clone().and_then(|name| self.text.get(name)).map(joined_name);
    }

    /// Whether it has a number, but no value.
    fn is_unread(&self) -> bool {
        self.parsed.is_none()
            && !self.parts.is_blank()
            && (self.why_unread.is_some() || without_remark(&self.text).contains(char::is_numeric))
    }

    fn is_only_sum(&self) -> bool {
        !self.terms.is_empty()
            && !self.calculation().contains(['*', '×', '/', '+', '-'])
            && !self.calculation().contains(char::is_numeric)
    }
}

fn with_column_unit(mut cell: Expr, title: &str) -> Expr {
    let one =
        notepad::column_unit(title).and_then(|unit| Some(definition(&format!("= 1 {unit}"))?.1));
    if let (Kind::Literal(number), Some(Kind::Literal(one))) = (&mut cell.kind, one)
        && number.unit.words.is_empty()
        && !number.percent
    {
        number.unit = one.unit;
    }
    cell
}

/// The name and the value of a clause such as `RF = 3`.
pub(super) fn definition(clause: &str) -> Option<(&str, Kind)> {
    let (name, value) =
        clause.split_once(['=', ':']).filter(|(name, _)| !name.contains(char::is_numeric))?;
    let kind =
        parse::parse(value, 0..value.len(), &Names::default(), Reading::of(name)).ok()?.expr.kind;
    if matches!(&kind, Kind::Literal(it) if !it.is_range()) {
        Some((name.trim(), kind))
    } else {
        None
    }
}

fn replace_names(expr: &mut Expr, replacement: &mut dyn FnMut(&str, &Expr) -> Option<Kind>) {
    if let Kind::Name(name) = &expr.kind {
        if let Some(kind) = replacement(name, expr) {
            expr.kind = kind;
        }
        return;
    }
    expr.operands_mut().into_iter().for_each(|operand| replace_names(operand, replacement));
}

impl Sheet {
    pub(super) fn laid_out(text: &str, parts: fn(&str) -> Parts, prices: &[Price]) -> Sheet {
        let mut sheet = Sheet::split(text, parts);
        let texts: Vec<_> =
            text.lines().take(if text.len() <= MOST_BYTES { MOST_LINES } else { 0 }).collect();
        for (i, layout) in notepad::layout(&texts).into_iter().enumerate() {
            let is_first = i == 0 || texts[i - 1].trim().is_empty();
            let line = &mut sheet.lines[i];
            let was_unnamed = line.name.is_none();
            line.layout = layout;
            line.apply_layout(&sheet.names, is_first && i + 1 < texts.len());
            if let Some(label) = line.parts.name.clone().filter(|_| was_unnamed) {
                sheet.names.add(&line.text[label], i);
            }
        }
        sheet.prices = prices.to_vec();
        sheet.add_price_names();
        sheet = sheet.parse();
        for i in 0..texts.len() {
            sheet.apply_columns(i);
        }
        sheet
    }

    /// The value of `RF` after a line such as `data = 18 TB, RF = 3`, unless it has several.
    pub(crate) fn defined_in_list(&self, name: &str) -> Option<Kind> {
        let mut values = Vec::new();
        for line in self.lines.iter().filter(|line| line.parts.result.is_some()) {
            for clause in
                without_remark(&line.text).split(", ").skip(1).filter(|it| it.starts_with(name))
            {
                values.extend(definition(clause).filter(|it| it.0 == name).map(|it| it.1));
            }
        }
        values.pop().filter(|_| values.is_empty())
    }

    /// If `ingest` is a rate already, `ingest per day` only chooses its unit.
    pub(super) fn reread_per_as_conversion(&mut self, i: usize) -> Option<()> {
        let line = &self.lines[i];
        let Kind::Div(rate, period) =
            &line.parsed.as_ref().filter(|it| it.shown_in.is_none())?.expr.kind
        else {
            return None;
        };
        let period = units::unit(line.text.get(rate.to..period.to)?.trim().strip_prefix("per ")?)
            .filter(|it| it.dim == Dim::of(Base::Time))?;
        let (value, dim) = crate::compile::value_of(rate, self).ok()?;
        let amount = dim.without_nouns().times(&period.dim);
        let fitting = crate::show::SIZES
            .into_iter()
            .chain(["$", "€"])
            .filter_map(units::unit)
            .chain([units::Unit::none()]);
        let unit = fitting
            .filter(|it| it.dim == amount)
            .rfind(|it| it.factor <= (value * period.factor).max(1.0))?;
        self.lines[i].parsed =
            Some(Parsed { expr: (**rate).clone(), shown_in: Some(unit.and(period, true)) });
        Some(())
    }

    /// Gives a table's row the unit in its column's header, and multiplies it by a column of
    /// counts. A column of totals includes the count already.
    fn apply_columns(&mut self, i: usize) -> Option<()> {
        let line = &self.lines[i];
        let Layout::Row(header) = line.layout else { return None };
        let titles = notepad::cells(&self.lines[header].text);
        let mut place = line.parts.calculation.clone();
        let column = notepad::cells(line.text.get(..place.start)?).len() - 1;
        let mut expr = with_column_unit(line.parsed.clone()?.expr, titles.get(column)?);
        let pair = titles.get(column..column + 2).unwrap_or_default();
        let is_sum = |title: &&str| Reference::in_label(title).is_some();
        let is_product =
            pair.iter().any(|it| notepad::is_count_column(it)) && !pair.iter().any(is_sum);
        let has_total =
            matches!(pair, [count, next] if notepad::is_count_column(count) && is_sum(next));
        if is_product || has_total {
            let separator = notepad::cell_separator(&line.text);
            let start = place.end + line.text[place.end..].find(separator)? + 1;
            place.end = start + line.text[start..].split(separator).next()?.trim_end().len();
            let cell = parse::parse(&line.text, start..place.end, &self.names, Reading::default())
                .ok()?
                .expr;
            let next = with_column_unit(cell, titles[column + 1]);
            if has_total {
                place.start = place.end - line.text[start..place.end].trim_start().len();
                expr = next;
            } else {
                expr = Operator::Multiply.join(expr, next);
            }
        }
        self.lines[i].parts.calculation = place;
        self.lines[i].parsed.as_mut()?.expr = expr;
        Some(())
    }

    /// The reference that a name in line `i` is, if no other line has that name.
    pub(super) fn reference(&self, i: usize, name: &str) -> Option<Reference> {
        let (reference, length) = Reference::at_start(name)?;
        Some(reference)
            .filter(|_| length == name.len() && self.find(name).is_none_or(|line| line == i))
    }

    /// The only line without a name that counts this noun, such as `10M users`.
    pub(super) fn line_that_counts(&self, noun: &str) -> Option<usize> {
        let counts = |line: &Line| {
            line.name.is_none()
                && line.parsed.as_ref().is_some_and(|it| matches!(it.expr.kind, Kind::Literal(_)))
                && line
                    .calculation()
                    .rsplit(' ')
                    .next()
                    .is_some_and(|last| last.eq_ignore_ascii_case(noun))
                && !line.calculation().contains(" per ")
        };
        let mut found = (0..self.lines.len()).filter(|i| counts(&self.lines[*i]));
        found.next().filter(|_| found.next().is_none())
    }

    /// Replaces references with line numbers. A sum stays until the dimensions of its `terms` are
    /// known.
    pub(super) fn link_references(&mut self, i: usize) {
        let Some(mut parsed) = self.lines[i].parsed.take() else { return };
        let is_alone = matches!(parsed.expr.kind, Kind::Name(_));
        replace_names(&mut parsed.expr, &mut |name, _| {
            let above = &self.lines[..i];
            let line = match self.reference(i, name) {
                None if self.find(name).is_none() && !is_alone => match self.line_that_counts(name)
                {
                    Some(line) => line,
                    None => return self.defined_in_list(name),
                },
                None | Some(Reference::Line(_)) => return None,
                Some(Reference::Previous) => {
                    let line = above.iter().rposition(|it| {
                        it.parsed.is_some() || it.outcome.is_some() || it.is_unread()
                    })?;
                    self.lines[i].previous = Some(line);
                    line
                }
                Some(sum) => {
                    let stated = above.iter().rposition(|it| {
                        it.is_only_sum() && it.calculation().eq_ignore_ascii_case(name)
                    });
                    let stated = stated.filter(|line| !is_alone && above[*line].name.is_none());
                    if stated.is_none() {
                        self.lines[i].terms = self.terms(i, sum);
                    }
                    stated?
                }
            };
            Some(Kind::Name(line_numbers(&[line])))
        });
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

    /// The lines of the paragraph above, or all if it is empty, without those that a later one has
    /// taken in.
    fn terms(&self, i: usize, sum: Reference) -> Vec<usize> {
        let above = &self.lines[..i];
        let ends = |line: &Line| {
            line.layout == Layout::Blank || (sum == Reference::Subtotal && line.is_only_sum())
        };
        let is_grand = sum == Reference::Total && above.last().is_some_and(Line::is_only_sum);
        let start = above
            .iter()
            .rposition(ends)
            .map(|at| at + 1)
            .filter(|start| *start < i && !is_grand)
            .unwrap_or(0);
        let mut terms = Vec::new();
        for (index, line) in above.iter().enumerate().skip(start) {
            let is_replaced = |term: &usize| line.previous == Some(*term) && line.name.is_none();
            terms.retain(|term| !is_replaced(term) && line.terms.binary_search(term).is_err());
            if line.parsed.is_some() || line.outcome.is_some() || line.is_unread() {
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
        let is_input = |term: &usize| {
            self.lines.iter().any(|line| {
                line.uses.iter().filter(|it| *it == term).count()
                    > usize::from(line.terms.contains(term))
            })
        };
        let Some(wanted) = all.iter().rfind(|term| !is_input(term)).or(all.last()).map(dim) else {
            return;
        };
        let (terms, inputs): (Vec<usize>, Vec<usize>) = all
            .iter()
            .partition(|term| dim(term).is_none() || dim(term) == wanted || !is_input(term));
        let Some(mut parsed) = self.lines[i].parsed.take() else { return };
        replace_names(&mut parsed.expr, &mut |name, place| {
            self.reference(i, name).filter(|it| it.is_sum())?;
            let names = terms
                .iter()
                .map(|term| Expr { kind: Kind::Name(line_numbers(&[*term])), ..*place });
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
        line.parsed.as_ref().filter(|it| matches!(it.expr.kind, Kind::Literal(_)))?;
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
        terms.retain(|term| !self.lines[..i].iter().any(|it| it.uses.contains(term)));
        let mut sum = 0.0;
        for term in &terms {
            sum += self
                .outcome(*term)
                .filter(|it| it.dim.without_nouns() == dim && !it.has_range)?
                .value;
        }
        let is_meant = says_only(name, "grand total subtotal sum")
            || (!dim.is_plain() && NEAR.contains(&(stated.value / sum)));
        if is_meant && terms.len() > 1 { Some((terms, sum)) } else { None }
    }

    /// Why a sum may not be what its author meant.
    pub(crate) fn doubt_about_sum(&self, i: usize) -> Option<String> {
        if let Some((terms, sum)) = self.stated_total(i).filter(|it| !agrees(self.stored(i), it.1))
        {
            let sum = crate::shown_as(self, i, sum)?.text();
            return Some(format!(
                "{} add up to {sum}, not {}",
                line_numbers(&terms),
                self.lines[i].calculation()
            ));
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
            Some(
                line.why_unread
                    .clone()
                    .unwrap_or_else(|| "read as text: for a value, write name = amount".into()),
            )
        } else if let Some((terms, _)) = self.stated_total(i) {
            Some(format!("compared with {}", line_numbers(&terms)))
        } else if line.terms.is_empty() {
            Some(format!("from {}", line_numbers(&[line.previous?])))
        } else {
            Some(format!("sum of {}", line_numbers(&line.terms)))
        }
    }
}
