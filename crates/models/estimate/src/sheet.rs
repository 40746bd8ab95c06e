//! A sheet: the lines of an estimate. Each line has a calculation, which can use the results of
//! other lines in any order.

mod notes;
mod prices;
mod references;

pub use notes::{Claim, Unused};
pub use prices::{Price, Tier};

use super::compile::{Outcome, Scope, compile};
use super::dim::{Base, Dim};
use super::line::{Names, Parts, joined_name, parts};
use super::notepad::{self, Layout, Reference};
use super::parse::{self, Expr, Fault, Kind, Literal, Parsed};
use super::program::{Op, run};
use super::reading::Reading;
use super::{show, units};
use sim::spelling::Lowercase;
use sim::spelling::differs_by_one_letter;

/// A sheet can have at most this many lines.
pub const MOST_LINES: usize = 500;
/// A line can have at most this many characters.
pub const MOST_WIDE: usize = 10_000;
/// A sheet can have at most this many bytes.
const MOST_BYTES: usize = 200_000;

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

    fn letters(&self) -> Reading {
        let named = self.name.as_deref().map(Reading::of).unwrap_or_default();
        Reading { continues: self.layout == Layout::Continuation, ..named }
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
            let parts = parts(text);
            let name = parts.name.clone().and_then(|name| text.get(name)).map(joined_name);
            sheet.lines.push(Line { text: text.into(), parts, name, ..Line::default() });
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
        let typed = self
            .lines
            .iter()
            .zip(0..)
            .filter_map(|(line, i)| Some((line.text.get(line.parts.name.clone()?)?, i)));
        self.names = Names::new(&typed.into_iter().collect::<Vec<_>>());
    }

    /// Parses a line. `bytes` is the length of the sheet up to the end of this line. `None` if
    /// there is nothing to calculate.
    fn parse_line(&self, i: usize, bytes: usize) -> Option<Result<Parsed, Fault>> {
        let line = &self.lines[i];
        let whole = |why: &str| Some(Err(Fault { from: 0, to: line.text.len(), why: why.into() }));
        if line.parts.is_blank() {
            return None;
        }
        if bytes > MOST_BYTES {
            return whole("a sheet has 200,000 characters at most: this line is not read");
        }
        if line.text.chars().count() > MOST_WIDE {
            return whole("a line has 10,000 characters at most");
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
            parse::parse(&line.text, line.parts.calculation.clone(), &self.names, line.letters());
        if parsed.is_err() && line.is_prose() {
            return None;
        }
        // If a line begins with two unknown words, it is a sentence and not a calculation.
        let words = line.calculation().split_whitespace().take(2);
        let sentence = words
            .filter(|word| word.chars().all(char::is_alphabetic) && !self.is_known(word))
            .count()
            == 2;
        match parsed {
            Err(_) if line.name.is_none() && sentence => whole(
                "a line is a name, “=” and a calculation, such as users = 5 M users; a remark \
                 begins with #",
            ),
            parsed => Some(parsed),
        }
    }

    fn is_known(&self, word: &str) -> bool {
        self.names.find_in_any_case(word).is_some() || units::unit(word).is_some()
    }

    pub fn find(&self, name: &str) -> Option<usize> {
        self.names.find(name).filter(|line| *line < MOST_LINES).or_else(|| {
            match Reference::at_start(name)? {
                (Reference::Line(line), length)
                    if length == name.len() && line < self.lines.len() =>
                {
                    Some(line)
                }
                _ => None,
            }
        })
    }

    pub fn outcome(&self, line: usize) -> Option<&Outcome> {
        self.lines.get(line)?.outcome.as_ref()?.as_ref().ok()
    }

    /// Resolves references between lines and sorts the lines topologically. Reports circular
    /// references as errors.
    fn resolve_names(&mut self, link: fn(&mut Sheet, usize)) {
        for i in 0..self.lines.len() {
            link(self, i);
            let Some(parsed) = &self.lines[i].parsed else { continue };
            let mut uses = self.lines[i].terms.clone();
            let has_terms = !uses.is_empty();
            let mut missing = None;
            parse::names(&parsed.expr, &mut |name, from, to| match self.find(name) {
                _ if has_terms && self.reference(i, name).is_some_and(Reference::is_sum) => {}
                Some(line) => uses.push(line),
                None if self.price(name).is_some() => {}
                None => missing = missing.take().or(Some((name.to_string(), from, to))),
            });
            if let Some((name, from, to)) = missing.filter(|_| self.lines[i].outcome.is_none()) {
                let similar = self.similar_name(&name).map(str::to_string);
                if similar.is_none() && self.lines[i].is_prose() {
                    self.lines[i].parsed = None;
                    continue;
                }
                let why = match similar {
                    Some(meant) if parse::singular_of(&meant, &name) => {
                        format!(
                            "no line is called “{name}”: did you mean “{meant}”? To count one of \
                             them, write 1 {name}"
                        )
                    }
                    Some(meant) => format!("no line is called “{name}”: did you mean “{meant}”?"),
                    None => format!(
                        "no line is called “{name}”: add one, or write how many, such as 1 {name}"
                    ),
                };
                self.lines[i].outcome = Some(Err(Fault { from, to, why }));
            }
            self.lines[i].uses = uses;
        }
        // The search goes depth-first, but without recursion, because a sheet may be a single long
        // chain of lines that would overflow the stack.
        let mut state = vec![0u8; self.lines.len()];
        for start in 0..self.lines.len() {
            let mut path: Vec<(usize, usize)> = vec![(start, 0)];
            if state[start] != 0 {
                continue;
            }
            state[start] = 1;
            while let Some((line, next)) = path.last_mut() {
                let line = *line;
                let Some(used) = self.lines[line].uses.get(*next).copied() else {
                    state[line] = 2;
                    self.order.push(line);
                    path.pop();
                    continue;
                };
                *next += 1;
                match state[used] {
                    0 => {
                        state[used] = 1;
                        path.push((used, 0));
                    }
                    1 => {
                        let from = path.iter().position(|(line, _)| *line == used).unwrap_or(0);
                        let round: Vec<usize> =
                            path[from..].iter().map(|(line, _)| *line).collect();
                        self.report_cycle(&round);
                    }
                    _ => {}
                }
            }
        }
    }

    fn report_cycle(&mut self, round: &[usize]) {
        let name = |line: &usize| {
            self.lines[*line].name.clone().unwrap_or_else(|| notepad::line_numbers(&[*line]))
        };
        let mut words: Vec<String> = round.iter().map(name).collect();
        words.extend(words.first().cloned());
        let why = match round.len() {
            1 => format!("“{}” uses itself", words[0]),
            _ => format!("these lines need each other’s results: {}", words.join(" ← ")),
        };
        for line in round {
            let line = &mut self.lines[*line];
            let from = line.text.find('=').map_or(line.parts.calculation.start, |at| at + 1);
            if line.outcome.is_none() {
                line.outcome = Some(Err(Fault { from, to: line.text.len(), why: why.clone() }));
            }
        }
    }

    /// Finds a line name similar to the unknown `word`, to suggest as a correction.
    fn similar_name(&self, word: &str) -> Option<&str> {
        let like = |a: &str| super::dim::singular(&a.lowercase());
        let names = self.lines.iter().filter_map(|line| line.name.as_deref());
        let close = |name: &&str| {
            like(name) == like(word)
                || (word.chars().count() > 3 && differs_by_one_letter(&like(name), &like(word)))
        };
        names.chain(self.prices.iter().map(|price| price.name)).find(close)
    }

    fn calculate(&mut self, evaluate: fn(&mut Sheet, usize) -> Result<Outcome, Fault>) {
        let order = std::mem::take(&mut self.order);
        let mut kept = Vec::new();
        for &i in &order {
            if self.lines[i].outcome.is_some() || self.lines[i].parsed.is_none() {
                continue;
            }
            self.lines[i].outcome = Some(evaluate(self, i));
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
        let wanted = match (as_bytes, shown_in) {
            (Ok(outcome), _) if is_no_data(outcome) => outcome.dim.exponent(&Base::Data) - 1,
            (Err(_), Some(unit)) => unit.dim.exponent(&Base::Data),
            _ => return false,
        };
        let found = [false, true].into_iter().find_map(|last_b_is_bytes| {
            let reading = Reading { b_is_billion: true, last_b_is_bytes, ..line.letters() };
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
        while self.literals.pop_if(|(line, _)| *line == i).is_some() {}
        let compiled = compile(&mut parsed, &self.lines[i].text, self, self.literals.len());
        self.literals.extend(compiled.literals.into_iter().map(|literal| (i, literal)));
        let line = &mut self.lines[i];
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
        let mut part = vec![false; self.lines.len()];
        let place = self.order.iter().position(|known| *known == line);
        let before = place.and_then(|place| self.order.get(..=place)).unwrap_or_default();
        for &i in before.iter().rev() {
            if i == line || part[i] {
                part[i] = true;
                self.lines[i].uses.iter().for_each(|used| part[*used] = true);
            }
        }
        before.iter().copied().filter(|i| part[*i]).collect()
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
