//! Monte Carlo sampling of inputs given as ranges: how widely the results vary, and which input
//! matters most.
//!
//! Ranges are sampled independently and uniformly, or log-uniformly if the bounds differ by a
//! factor of ten or more. A line's samples are its *column*. The work is done one line per `step`,
//! so that the page stays responsive, and the columns of unchanged lines survive an edit.

mod quantiles;
mod sensitivity;

use quantiles::spread;
pub use sensitivity::{MOST_RANGES, Swing, tornado};

use super::call::called;
use super::parse::Literal;
use super::program::{Op, tier_adjustment};
use super::sheet::Sheet;
use sim::random;
use sim::{digest, order};
use std::rc::Rc;

/// The 90% range and the median of a line's result, in base units.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Spread {
    pub low: f64,
    pub middle: f64,
    pub high: f64,
}

/// How many samples are calculated together. The number is small enough for their values to fit
/// into the L1 cache.
const BLOCK: usize = 250;
/// Samples are cached between edits only if at most this many lines depend on ranges. With 10,000
/// samples, each line takes 80 kB.
const MOST_KEPT_LINES: usize = 300;

/// Draws samples from the ranges in a sheet, and calculates the sheet's lines with them, one line
/// at a time.
pub struct Sampler {
    sheet: Rc<Sheet>,
    seed: u64,
    samples: usize,
    /// For each line, its result in each sample; for an availability, this is the downtime. Empty
    /// if the line is not calculated yet, has no range, or is no longer needed.
    columns: Vec<Vec<f64>>,
    spreads: Vec<Option<Spread>>,
    /// The lines to calculate. Each line comes after the lines that it uses.
    lines: Vec<usize>,
    /// For each line, the last position in `lines` at which another line needs its samples.
    needed: Vec<usize>,
    /// The position in `lines` of the next line to calculate.
    next: usize,
    /// The stack machine's stack, with one block of samples in each slot.
    stack: Vec<[f64; BLOCK]>,
    /// For each line, a digest of everything that its samples depend on.
    digests: Vec<u64>,
    /// Whether the samples of all lines are kept, so that they can be used again after an edit.
    keeps: bool,
}

impl Sampler {
    pub fn new(sheet: Rc<Sheet>, samples: usize, seed: u64) -> Sampler {
        let lines = sheet.order().to_vec();
        Sampler::among(sheet, lines, samples, seed)
    }

    /// A sampler for a sheet that was edited. Only changed lines, and lines that depend on them,
    /// are sampled again.
    pub fn after(sheet: Rc<Sheet>, samples: usize, seed: u64, before: Option<Sampler>) -> Sampler {
        let mut sampler = Sampler::new(sheet.clone(), samples, seed);
        let has_range =
            |line: &usize| sheet.outcome(*line).is_some_and(|outcome| outcome.has_range);
        let sampled_lines: Vec<usize> = sampler.lines.iter().copied().filter(has_range).collect();
        sampler.keeps = sampled_lines.len() <= MOST_KEPT_LINES;
        sampler.digests = digests(&sheet);
        if let Some(before) = before
            && before.samples == samples
            && before.seed == seed
        {
            sampler.reuse(before, &sampled_lines);
        }

        // Visit the lines in reverse dependency order: each line comes after the lines that use it.
        let mut is_column_needed = vec![false; sheet.lines.len()];
        let mut to_calculate = Vec::new();
        for &line in sampled_lines.iter().rev() {
            let has_column = sampler.columns[line].len() == samples;
            if sampler.spreads[line].is_none() || (is_column_needed[line] && !has_column) {
                to_calculate.push(line);
                for &used in &sheet.lines[line].uses {
                    is_column_needed[used] = true;
                }
            }
        }
        to_calculate.reverse();
        sampler.plan(to_calculate);
        sampler
    }

    /// Takes over the results of each of `lines` that has the same digest as a line in the previous
    /// sampler.
    fn reuse(&mut self, mut before: Sampler, lines: &[usize]) {
        let mut old_lines: Vec<(u64, u32)> = before.digests.iter().copied().zip(0..).collect();
        order::sort(&mut old_lines);
        for &line in lines.iter().rev() {
            let Ok(at) = old_lines.binary_search_by_key(&self.digests[line], |(digest, _)| *digest)
            else {
                continue;
            };
            let (_, old_line) = old_lines[at];
            self.spreads[line] = before.spread(old_line as usize);
            if let Some(column) = before.columns.get_mut(old_line as usize) {
                self.columns[line] = std::mem::take(column);
            }
        }
    }

    /// Creates a sampler for one line and all lines that it depends on. Only the samples of that
    /// one line are kept.
    pub fn of(sheet: Rc<Sheet>, line: usize, samples: usize, seed: u64) -> Sampler {
        let lines = sheet.dependencies(line);
        let mut sampler = Sampler::among(sheet, lines, samples, seed);
        if let Some(until) = sampler.needed.get_mut(line) {
            *until = usize::MAX;
        }
        sampler
    }

    fn among(sheet: Rc<Sheet>, lines: Vec<usize>, samples: usize, seed: u64) -> Sampler {
        let line_count = sheet.lines.len();
        let mut sampler = Sampler {
            sheet,
            seed,
            samples,
            columns: vec![Vec::new(); line_count],
            spreads: vec![None; line_count],
            lines: Vec::new(),
            needed: vec![0; line_count],
            next: 0,
            stack: Vec::new(),
            digests: Vec::new(),
            keeps: false,
        };
        sampler.plan(lines);
        sampler
    }

    /// Sets which lines to calculate. Each line must come after the lines that it uses.
    fn plan(&mut self, lines: Vec<usize>) {
        self.needed.fill(0);
        for (place, line) in lines.iter().enumerate() {
            for &used in &self.sheet.lines[*line].uses {
                self.needed[used] = place;
            }
        }
        self.lines = lines;
    }

    /// Calculates the samples of the next line. Returns `false` if all lines are done.
    pub fn step(&mut self) -> bool {
        let Some(&line) = self.lines.get(self.next) else { return false };
        if self.sheet.outcome(line).is_some_and(|outcome| outcome.has_range) {
            let column = self.column_of(line);
            self.spreads[line] = spread(&column, |stored| self.sheet.value_of_stored(line, stored));
            self.columns[line] = column;
            // Free the columns that no later line needs.
            for used in self.sheet.lines[line].uses.iter().chain([&line]) {
                if !self.keeps && self.needed[*used] <= self.next {
                    self.columns[*used] = Vec::new();
                }
            }
        }
        self.next += 1;
        true
    }

    fn column_of(&mut self, line: usize) -> Vec<f64> {
        // Each range has its own random stream, keyed by its line and its position within that
        // line, so adding a line does not change the samples of other lines.
        let mut drawn: Vec<(usize, Vec<f64>)> = Vec::new();
        let literals = self.sheet.literals.iter().enumerate().filter(|(_, (at, _))| *at == line);
        for (position, (id, (_, literal))) in literals.enumerate() {
            if literal.is_range() {
                let stream = format!("{}/{position}", stream_of(&self.sheet, line));
                let mut generator = random::stream(self.seed, &stream);
                let range = RangeSampler::new(literal);
                let values = (0..self.samples).map(|_| range.at(generator.next_u32())).collect();
                drawn.push((id, values));
            }
        }

        let mut column = vec![0.0; self.samples];
        for from in (0..self.samples).step_by(BLOCK) {
            let to = (from + BLOCK).min(self.samples);
            self.block(line, from, to, &drawn, &mut column[from..to]);
        }
        column
    }

    /// Evaluates `line` for samples `from..to` in one batch, and writes the results to `out`.
    /// `drawn` has the id and the samples of each range in the line.
    ///
    /// This is `program::run` on many values at once, in loops that the compiler can vectorise.
    fn block(
        &mut self,
        line: usize,
        from: usize,
        to: usize,
        drawn: &[(usize, Vec<f64>)],
        out: &mut [f64],
    ) {
        let sheet = &self.sheet;
        let stack = &mut self.stack;
        let n = to - from;
        // The number of stack slots in use.
        let mut top = 0;
        for op in sheet.program(line) {
            if stack.len() < top + 1 {
                stack.push([0.0; BLOCK]);
            }
            match op {
                Op::Literal(id) => {
                    match drawn.iter().find(|(known, _)| known == id) {
                        Some((_, values)) => stack[top][..n].copy_from_slice(&values[from..to]),
                        None => stack[top][..n].fill(sheet.literals[*id].1.at(0.5)),
                    }
                    top += 1;
                }
                Op::Line(used) => {
                    match self.columns.get(*used).and_then(|column| column.get(from..to)) {
                        Some(values) => stack[top][..n].copy_from_slice(values),
                        None => stack[top][..n].fill(sheet.stored(*used)),
                    }
                    top += 1;
                }
                Op::Size(bits) => {
                    stack[top][..n].fill(f64::from_bits(*bits));
                    top += 1;
                }
                Op::Tier { from, change } => {
                    let [.., amounts, prices] = &mut stack[..top] else { return };
                    for (price, amount) in prices.iter_mut().zip(&amounts[..n]) {
                        *price += tier_adjustment(*amount, *from, *change);
                    }
                }
                Op::Negative | Op::OneMinus if top == 0 => return,
                Op::Negative => stack[top - 1][..n].iter_mut().for_each(|v| *v = -*v),
                Op::OneMinus => stack[top - 1][..n].iter_mut().for_each(|v| *v = 1.0 - *v),
                Op::Call(call, count) => {
                    if *count == 0 || *count > top {
                        return;
                    }
                    let first = top - count;
                    let mut given = vec![0.0; *count];
                    for i in 0..n {
                        for (value, row) in given.iter_mut().zip(&stack[first..top]) {
                            *value = row[i];
                        }
                        stack[first][i] = called(*call, &given);
                    }
                    top = first + 1;
                }
                binary => {
                    if top < 2 {
                        return;
                    }
                    let (low, high) = stack.split_at_mut(top - 1);
                    let pairs = low[top - 2][..n].iter_mut().zip(&high[0][..n]);
                    match binary {
                        Op::Add => pairs.for_each(|(a, b)| *a += b),
                        Op::Sub => pairs.for_each(|(a, b)| *a -= b),
                        Op::Mul => pairs.for_each(|(a, b)| *a *= b),
                        Op::Div => pairs.for_each(|(a, b)| *a /= b),
                        _ => pairs.for_each(|(a, b)| *a = libm::pow(*a, *b)),
                    }
                    top -= 1;
                }
            }
        }
        if top > 0 {
            out.copy_from_slice(&stack[0][..n]);
        }
    }

    /// How many lines are still to be calculated.
    pub fn left(&self) -> usize {
        self.lines.len() - self.next
    }

    /// The share of the lines that are calculated already, from 0 to 1.
    pub fn progress(&self) -> f64 {
        self.next as f64 / self.lines.len().max(1) as f64
    }

    pub fn spread(&self, line: usize) -> Option<Spread> {
        self.spreads.get(line).copied().flatten()
    }

    /// The value of a line in each sample. Empty if the samples were not kept.
    pub fn column(&self, line: usize) -> Vec<f64> {
        let stored = self.columns.get(line).map_or(&[][..], |column| column);
        stored.iter().map(|stored| self.sheet.value_of_stored(line, *stored)).collect()
    }
}

/// The name of the random streams from which the ranges of a line are drawn.
fn stream_of(sheet: &Sheet, line: usize) -> String {
    sheet.lines[line].name.clone().unwrap_or_else(|| line.to_string())
}

/// For each line, a digest of everything that its samples depend on: its ranges, the names of their
/// random streams, its calculation, and the digests of the lines that it uses.
fn digests(sheet: &Sheet) -> Vec<u64> {
    let mut digests = vec![0; sheet.lines.len()];
    for &line in sheet.order() {
        // Each instruction becomes a tag for its kind, and up to three values.
        let parts: Vec<(u8, u64, u64, u64)> = sheet
            .program(line)
            .iter()
            .map(|op| match op {
                Op::Literal(id) => {
                    let literal = &sheet.literals[*id].1;
                    let [low, high, factor] =
                        [literal.low, literal.high, literal.unit.factor].map(f64::to_bits);
                    (1, low, high, factor)
                }
                Op::Line(used) if sheet.outcome(*used).is_some_and(|outcome| outcome.has_range) => {
                    (2, digests[*used], 0, 0)
                }
                Op::Line(used) => (3, sheet.stored(*used).to_bits(), 0, 0),
                other => (4, digest(other), 0, 0),
            })
            .collect();
        digests[line] = digest(&(stream_of(sheet, line), sheet.is_stored_as_downtime(line), parts));
    }
    digests
}

/// Draws values from a range. The range has 2^32 equal steps, which is finer than any estimate
/// needs.
struct RangeSampler {
    low: f64,
    /// `high − low`, or `ln(high / low)` for a log-uniform range.
    width: f64,
    /// Precomputed factors for log-uniform sampling. The top ten bits of a random number index
    /// `upper`, and the next ten index `middle`. Both tables are empty for uniform ranges.
    upper: Vec<f64>,
    middle: Vec<f64>,
}

impl RangeSampler {
    fn new(literal: &Literal) -> RangeSampler {
        let low = literal.low;
        let factor = literal.unit.factor;
        if !literal.is_log_uniform() {
            return RangeSampler {
                low: low * factor,
                width: (literal.high - low) * factor,
                upper: Vec::new(),
                middle: Vec::new(),
            };
        }
        let width = libm::log(literal.high / low);
        let powers =
            |steps: f64| (0..1024).map(|i| libm::exp(width * f64::from(i) / steps)).collect();
        RangeSampler {
            low: low * factor,
            width,
            upper: powers(1024.0),
            middle: powers(1_048_576.0),
        }
    }

    fn at(&self, draw: u32) -> f64 {
        let power =
            |powers: &[f64], shift: u32| powers.get((draw >> shift & 1023) as usize).copied();
        match (power(&self.upper, 22), power(&self.middle, 12)) {
            // The low twelve bits cover less than a millionth of the range, so a linear
            // approximation is accurate enough.
            (Some(upper), Some(middle)) => {
                self.low * upper * middle * (1.0 + self.width * share(draw & 4095))
            }
            _ => self.low + self.width * share(draw),
        }
    }
}

/// Maps a random `u32` to a fraction between 0 and 1: the midpoint of one of 2^32 equal intervals.
fn share(draw: u32) -> f64 {
    (f64::from(draw) + 0.5) / 4_294_967_296.0
}

#[cfg(test)]
mod tests;
