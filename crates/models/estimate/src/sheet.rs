//! A sheet: the lines of an estimate. Each line has a calculation, which can use the results of
//! other lines in any order.
//!
//! Reading a sheet has four steps: `split` finds each line's name and calculation, `parse` builds
//! the expression trees, `resolve_names` orders the lines by their dependencies, and `calculate`
//! evaluates them in that order. A line that fails in one step keeps its error and is skipped in
//! the later ones.

mod dependencies;

mod layout;
mod notes;
mod prices;
mod references;
mod roles;

pub use notes::{Claim, Unused};
pub use prices::{Price, Tier};

use super::compile::{Outcome, Scope, compile};
use super::dim::{Base, Dim};
use super::line::{Names, Parts, joined_name, parts, without_remark};
use super::notepad::{CUT_OFF, Layout, LineRole, Reference, is_among, split_tag};
use super::parse::{self, Expr, Fault, Kind, Literal, Parsed};
use super::program::{Op, run};
use super::reading::Reading;
use super::{show, units};
use std::collections::BTreeSet;
use std::ops::Range;

/// A sheet can have at most this many lines.
pub const MOST_LINES: usize = 2_000;
/// A line can have at most this many characters.
pub const MOST_WIDE: usize = 10_000;
/// A sheet can have at most this many bytes.
pub const MOST_BYTES: usize = 400_000;

#[derive(Clone, Debug, Default)]
pub struct Line {
    pub text: String,
    pub parts: Parts,
    /// The name of the line as one word, such as `Daily_active_users`.
    pub name: Option<String>,
    pub parsed: Option<Parsed>,
    /// The result of the line, or its error. `None` if there is nothing to calculate, because the
    /// line is empty, a remark or a heading.
    pub outcome: Option<Result<Outcome, Fault>>,
    /// The lines whose results this line uses.
    pub uses: Vec<usize>,
    layout: Layout,
    /// The line that `prev` or a leading operator refers to.
    previous: Option<usize>,
    /// The lines that `total` adds, in ascending order.
    terms: Vec<usize>,
    /// The role that its tag sets.
    tag: Option<LineRole>,
    /// Whether a line above includes it, so that sums leave it out.
    is_part: bool,
    /// The later lines that give its name another value.
    redefinitions: Vec<usize>,
    /// If it uses a name that has several values, the lines that give them.
    pub meanings: Vec<usize>,
    /// The lines that use its result.
    pub users: Vec<usize>,
    /// Its index in `Sheet::order`, once it is calculated.
    place_in_order: usize,
    /// Its entries in `Sheet::literals`.
    literals: Range<usize>,
    /// Why a note that looks like a calculation has no value.
    why_unread: Option<String>,
    program: Vec<Op>,
    /// Whether the result is an availability. Then `program` calculates the share of time that the
    /// system is down.
    is_availability: bool,
}

impl Line {
    /// The calculation of the line, as it was typed.
    pub fn calculation(&self) -> &str {
        self.text.get(self.parts.calculation.clone()).unwrap_or_default()
    }

    /// How ambiguous numbers such as `10m` are read in this line.
    fn reading(&self) -> Reading {
        let named = self.name.as_deref().map(Reading::of).unwrap_or_default();
        Reading { continues: self.layout == Layout::Continuation, ..named }
    }

    /// Whether it has a formula in LaTeX, whose `$` is no dollar.
    fn has_latex(&self) -> bool {
        const COMMANDS: &str = "times cdot div frac dfrac approx text mathrm";
        let text = without_remark(&self.text);
        let is_command = |rest: &str| {
            rest.split(|letter: char| !letter.is_alphabetic())
                .next()
                .is_some_and(|word| is_among(word, COMMANDS))
        };
        // A dollar sign stands on the same side of each amount, and LaTeX has it on both.
        let is_enclosed = text.split_once('$').is_some_and(|(before, rest)| {
            !before.ends_with(char::is_alphanumeric)
                && rest.starts_with(|sign: char| sign.is_alphanumeric() || "($".contains(sign))
                && rest.trim_start_matches('$').split_once('$').is_some_and(|(inner, after)| {
                    inner.ends_with(|sign: char| sign.is_numeric() || sign == ')')
                        && !after.starts_with(char::is_alphanumeric)
                })
        });
        is_enclosed || text.split('\\').skip(1).any(is_command)
    }

    /// Whether the line has only words, without a figure or an operator, such as a heading.
    fn is_prose(&self) -> bool {
        let figure = |letter: char| letter.is_numeric() || "+*/×÷^()%$€=".contains(letter);
        self.name.is_none() && !self.calculation().contains(figure)
    }
}

#[derive(Clone, Debug, Default)]
pub struct Sheet {
    pub lines: Vec<Line>,
    /// All numbers and ranges of the sheet, each with the index of its line.
    pub literals: Vec<(usize, Literal)>,
    /// The order in which the lines are calculated: each line comes after all lines that it uses.
    order: Vec<usize>,
    names: Names,
    prices: Vec<Price>,
}

impl Sheet {
    /// Reads formulas. Only [`read_notes`](Sheet::read_notes) knows sums, tables and continued
    /// lines.
    pub fn read(text: &str) -> Sheet {
        let mut sheet = Sheet::split(text, parts).parse();
        sheet.resolve_names(|_, _| {});
        sheet.calculate(Sheet::evaluate_formula);
        sheet
    }

    fn split(text: &str, parts: fn(&str) -> Parts) -> Sheet {
        let mut sheet = Sheet::default();
        for text in text.lines().take(MOST_LINES) {
            let tag = LineRole::of_tag(text);
            let is_note = tag == Some(LineRole::Note);
            let parts = if is_note { Parts::default() } else { parts(split_tag(text).0) };
            let name = parts.name.clone().and_then(|name| text.get(name)).map(joined_name);
            sheet.lines.push(Line { text: text.into(), parts, name, tag, ..Line::default() });
        }
        sheet.collect_names();
        sheet
    }

    fn parse(mut self) -> Sheet {
        let mut bytes = 0;
        for i in 0..self.lines.len() {
            bytes += self.lines[i].text.len();
            match self.parse_line(i, bytes) {
                Some(Ok(parsed)) => self.lines[i].parsed = Some(parsed),
                Some(Err(fault)) => self.lines[i].outcome = Some(Err(fault)),
                None => {}
            }
        }
        self
    }

    fn collect_names(&mut self) {
        let mut typed = Vec::new();
        for (i, line) in self.lines.iter().enumerate() {
            if let Some(name) = line.parts.name.clone().and_then(|range| line.text.get(range)) {
                typed.push((name, i));
            }
        }
        self.names = Names::new(&typed);
    }

    /// Parses a line. `bytes` is the length of the sheet up to the end of this line. `None` if
    /// there is nothing to calculate.
    fn parse_line(&self, i: usize, bytes: usize) -> Option<Result<Parsed, Fault>> {
        let line = &self.lines[i];
        let whole = |why: &str| Some(Err(Fault { from: 0, to: line.text.len(), why: why.into() }));
        if line.text == CUT_OFF {
            return whole("the lines from here on are missing: split the text into several");
        }
        if line.parts.is_blank() {
            return None;
        }
        if bytes > MOST_BYTES {
            return whole("a sheet has 400,000 bytes at most: this line is not read");
        }
        if line.text.chars().count() > MOST_WIDE {
            return whole("a line has 10,000 characters at most");
        }
        if line.has_latex() {
            return whole("LaTeX is not read: write the formula plainly, such as 4000 × 800 bytes");
        }
        if let (Some(name), Some(place)) = (&line.name, &line.parts.name) {
            let taken = self.find(name).filter(|first| *first < i);
            let taken = taken.map(|first| {
                format!("line {} is called “{name}” already: use another name", first + 1)
            });
            if let Some(why) = parse::bad_name(name).or(taken) {
                return Some(Err(Fault { from: place.start, to: place.end, why }));
            }
        }
        let parsed =
            parse::parse(&line.text, line.parts.calculation.clone(), &self.names, line.reading());
        if parsed.is_err() && line.is_prose() {
            return None;
        }
        // If a line begins with two unknown words, it is a sentence and not a calculation.
        let words = line.calculation().split_whitespace().take(2);
        let is_unknown =
            |word: &&str| word.chars().all(char::is_alphabetic) && !self.is_known(word);
        let is_sentence = words.filter(is_unknown).count() == 2;
        match parsed {
            Err(_) if line.name.is_none() && is_sentence => whole(
                "a line is a name, “=” and a calculation, such as users = 5 M users; a remark \
                 begins with #",
            ),
            parsed => Some(parsed),
        }
    }

    fn is_known(&self, word: &str) -> bool {
        self.names.find_in_any_case(word).is_some() || units::unit(word).is_some()
    }

    /// The index of the line with this name, which may also be a reference such as `line 3`.
    pub fn find(&self, name: &str) -> Option<usize> {
        // The names of list prices have the index `MOST_LINES`.
        if let Some(line) = self.names.find(name)
            && line < MOST_LINES
        {
            return Some(line);
        }
        let (Reference::Line(line), length) = Reference::at_start(name)? else { return None };
        (length == name.len() && line < self.lines.len()).then_some(line)
    }

    /// The result of a line, unless it has none or has an error.
    pub fn outcome(&self, line: usize) -> Option<&Outcome> {
        self.lines.get(line)?.outcome.as_ref()?.as_ref().ok()
    }

    /// The entries of `literals` that belong to a line.
    pub fn literals_of(&self, line: usize) -> &[(usize, Literal)] {
        let range = self.lines.get(line).map(|line| line.literals.clone());
        range.and_then(|range| self.literals.get(range)).unwrap_or_default()
    }

    /// Evaluates the lines in dependency order, and leaves only those in `order` that were
    /// evaluated.
    fn calculate(&mut self, evaluate: fn(&mut Sheet, usize) -> Result<Outcome, Fault>) {
        let order = std::mem::take(&mut self.order);
        let mut kept = Vec::new();
        for &i in &order {
            if self.lines[i].outcome.is_some() || self.lines[i].parsed.is_none() {
                continue;
            }
            self.lines[i].outcome = Some(evaluate(self, i));
            self.lines[i].place_in_order = kept.len();
            kept.push(i);
        }
        self.order = kept;
    }

    fn evaluate_formula(&mut self, i: usize) -> Result<Outcome, Fault> {
        let outcome = self.evaluate(i);
        if self.reread_b_as_billion(i, &outcome) { self.evaluate(i) } else { outcome }
    }

    /// In `3B / 86400`, `3B * 300 bytes` and `3B/day in qps`, bytes would give less than one bit,
    /// bytes squared or an error. Returns whether the line was parsed anew.
    fn reread_b_as_billion(&mut self, i: usize, as_bytes: &Result<Outcome, Fault>) -> bool {
        let line = &self.lines[i];
        let shown_in = line.parsed.as_ref().and_then(|parsed| parsed.shown_in.as_ref());
        // The exponent of bytes that the result should have.
        let wanted = match (as_bytes, shown_in) {
            (Ok(outcome), _) if is_no_data(outcome) => outcome.dim.exponent(&Base::Data) - 1,
            (Err(_), Some(unit)) => unit.dim.exponent(&Base::Data),
            _ => return false,
        };
        let found = [false, true].into_iter().find_map(|last_b_is_bytes| {
            let reading = Reading { b_is_billion: true, last_b_is_bytes, ..line.reading() };
            let mut parsed =
                parse::parse(&line.text, line.parts.calculation.clone(), &self.names, reading)
                    .ok()?;
            let outcome = compile(&mut parsed, &line.text, self, 0).outcome.ok()?;
            (outcome.dim.exponent(&Base::Data) == wanted).then_some(parsed)
        });
        let Some(parsed) = found else { return false };
        self.lines[i].parsed = Some(parsed);
        true
    }

    /// Compiles and runs the calculation of a line. All lines that it uses must have their values
    /// already.
    fn evaluate(&mut self, i: usize) -> Result<Outcome, Fault> {
        let Some(mut parsed) = self.lines[i].parsed.clone() else {
            return Err(Fault { from: 0, to: 0, why: "there is nothing to calculate".into() });
        };
        // Forget the literals of an earlier evaluation of this line.
        while self.literals.pop_if(|(line, _)| *line == i).is_some() {}
        let compiled = compile(&mut parsed, &self.lines[i].text, self, self.literals.len());
        let first_literal = self.literals.len();
        self.literals.extend(compiled.literals.into_iter().map(|literal| (i, literal)));
        let line = &mut self.lines[i];
        line.literals = first_literal..self.literals.len();
        line.parsed = Some(parsed);
        line.program = compiled.program;
        line.is_availability = compiled.is_availability;
        compiled.outcome
    }

    /// The result of a line as it is stored: its value or, for an availability, the downtime.
    pub fn stored(&self, line: usize) -> f64 {
        self.outcome(line).map_or(f64::NAN, |outcome| outcome.downtime.unwrap_or(outcome.value))
    }

    /// Converts the stored result of a line into the line's value, or back. The two differ only for
    /// an availability, which is stored as a downtime.
    pub(super) fn value_of_stored(&self, line: usize, value: f64) -> f64 {
        if self.is_stored_as_downtime(line) { 1.0 - value } else { value }
    }

    /// Whether the result of a line is an availability, which is stored as a downtime.
    pub(super) fn is_stored_as_downtime(&self, line: usize) -> bool {
        self.lines.get(line).is_some_and(|line| line.is_availability)
    }

    pub(super) fn program(&self, line: usize) -> &[Op] {
        self.lines.get(line).map_or(&[], |line| &line.program)
    }

    /// Evaluates `line`, looking up other lines' results in `lines` and its own numbers and ranges
    /// in `literals`.
    pub(super) fn run(
        &self,
        line: usize,
        lines: &dyn Fn(usize) -> f64,
        literals: &dyn Fn(usize) -> f64,
    ) -> f64 {
        run(self.program(line), lines, literals)
    }

    /// Re-evaluates a line with the input values supplied by `literals`. `among` must be that
    /// line's `dependencies`. Returns NaN if the line has no value.
    pub fn value_with(&self, among: &[usize], literals: &dyn Fn(usize) -> f64) -> f64 {
        let stored = self.stored_with(among, literals);
        among.last().map_or(f64::NAN, |last| self.value_of_stored(*last, stored))
    }

    /// Like [`value_with`](Sheet::value_with), but gives the downtime of an availability.
    pub fn stored_with(&self, among: &[usize], literals: &dyn Fn(usize) -> f64) -> f64 {
        let mut values = vec![f64::NAN; self.lines.len()];
        for &i in among {
            values[i] =
                self.run(i, &|line| values.get(line).copied().unwrap_or(f64::NAN), literals);
        }
        among.last().map_or(f64::NAN, |last| values.get(*last).copied().unwrap_or(f64::NAN))
    }

    /// A line and all lines that it depends on. Each comes after the lines that it uses. Empty if
    /// the line has no value.
    pub fn dependencies(&self, line: usize) -> Vec<usize> {
        // The place in `order` of each line that is needed.
        let mut places = BTreeSet::new();
        let mut pending = vec![line];
        while let Some(next) = pending.pop() {
            let place = self.lines.get(next).map_or(0, |line| line.place_in_order);
            if self.order.get(place) == Some(&next) && places.insert(place) {
                pending.extend(&self.lines[next].uses);
            }
        }
        places.into_iter().map(|place| self.order[place]).collect()
    }

    /// All lines with a value. Each comes after the lines that it uses.
    pub fn order(&self) -> &[usize] {
        &self.order
    }
}

impl Scope for Sheet {
    fn find(&self, name: &str) -> Option<usize> {
        self.find(name)
    }

    fn outcome(&self, line: usize) -> Option<&Outcome> {
        self.outcome(line)
    }

    fn unit_size(&self, line: usize) -> Option<f64> {
        show::shown_in_bytes(self, line, self.outcome(line)?.value).map(|shown| show::size(&shown))
    }

    fn load_price(
        &self,
        expr: &Expr,
        amount: &Dim,
        program: &mut Vec<Op>,
    ) -> Option<Result<Dim, Fault>> {
        let Kind::Name(name) = &expr.kind else { return None };
        Some(self.price(name)?.load(amount, program).map_err(|why| Fault {
            from: expr.from,
            to: expr.to,
            why,
        }))
    }

    fn is_price(&self, expr: &Expr) -> bool {
        matches!(&expr.kind, Kind::Name(name) if self.price(name).is_some())
    }

    fn is_percent(&self, line: usize) -> bool {
        self.lines.get(line).and_then(|line| line.parsed.as_ref()).is_some_and(Parsed::is_percent)
    }
}

/// Whether a result makes no sense as a data size: its unit is bytes squared, or it is less than
/// one bit.
fn is_no_data(outcome: &Outcome) -> bool {
    let size = outcome.value.abs();
    outcome.dim.exponent(&Base::Data) > 1
        || (outcome.dim == Dim::of(Base::Data) && size > 0.0 && size < 0.125)
}

#[cfg(test)]
mod tests;
