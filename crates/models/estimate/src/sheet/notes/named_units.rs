//! Units that are only in a line's name: after `rps = 5000`, `rps × 200 ms` is 1,000, and not a
//! time.
//!
//! A unit is taken from a name only if the product is implausible without it. It is inserted into
//! the expression, so that the steps shown to the user include it.

use crate::bare_factor::MACHINES;
use crate::compile::value_of;
use crate::dim::{Base, Dim, plural, singular};
use crate::infer::ACTORS;
use crate::notepad::{is_among, says, words};
use crate::operator::Operator;
use crate::parse::{Expr, Kind};
use crate::sheet::{Line, Sheet};
use crate::shorthand;
use crate::units::{self, Unit, unit_after_per};
use quantity::Dimension;
use sim::spelling::Lowercase;

/// The period of a rate with this name: a second for `qps`, a day for `daily views`.
fn period(name: &str) -> Option<Unit> {
    if let Some(unit) = unit_after_per(name, Base::Time) {
        return Some(unit);
    }
    if says(name, "rps qps tps iops") {
        units::unit("s")
    } else {
        words(name).find_map(shorthand::period)
    }
}

/// The factors of a product, without its divisors. Looks inside rounding functions.
fn multipliers(expr: &mut Expr) -> Vec<&mut Expr> {
    let count = match &expr.kind {
        Kind::Mul(..) => 2,
        Kind::Div(..) => 1,
        Kind::Call(call, _) if call.rounds() => 1,
        _ => return vec![expr],
    };
    expr.operands_mut().into_iter().take(count).flat_map(multipliers).collect()
}

/// Whether a name has this noun in the plural.
fn counts(name: &str, noun: &str) -> bool {
    words(name).any(|word| singular(word) != word && is_among(&singular(word), noun))
        || (noun == "user" && says(name, "dau mau"))
        || (is_among(noun, "request query") && says(name, "rps qps"))
}

/// Multiplies or divides an operand by one `unit`.
fn attach(operand: &mut Expr, operator: Operator, unit: Unit) {
    *operand = operator.join(operand.clone(), Expr::amount(1.0, unit, operand.to..operand.to));
}

/// Gives the factors of line `i` the units that its result lacks. If the terms of a sum cannot be
/// added, each is completed by itself. Returns whether `expr` has changed.
pub fn apply(sheet: &Sheet, i: usize, expr: &mut Expr) -> bool {
    if let Ok((_, dim)) = value_of(expr, sheet) {
        return complete_product(sheet, i, expr, &dim);
    }
    let (Kind::Add(left, right) | Kind::Sub(left, right)) = &mut expr.kind else { return false };
    let has_left_changed = apply(sheet, i, left);
    let has_right_changed = apply(sheet, i, right);
    has_left_changed || has_right_changed
}

/// Implements `apply` for an expression of the dimension `dim`.
fn complete_product(sheet: &Sheet, i: usize, expr: &mut Expr, dim: &Dim) -> bool {
    let values: Vec<_> =
        multipliers(expr).iter().filter_map(|factor| value_of(factor, sheet).ok()).collect();
    let mut product = Product { sheet, line: i, dim: dim.clone(), values };
    for factor in multipliers(expr) {
        let Kind::Name(name) = &factor.kind else { continue };
        let Some(line) = sheet.find(name) else { continue };
        let (Some(name), Some(outcome)) = (&sheet.lines[line].name, sheet.outcome(line)) else {
            continue;
        };
        for rule in [Product::missing_measure, Product::missing_noun, Product::missing_ratio] {
            if let Some((operator, unit)) = rule(&product, name, &outcome.dim) {
                product.dim = if operator == Operator::Divide {
                    product.dim.over(&unit.dim)
                } else {
                    product.dim.times(&unit.dim)
                };
                attach(factor, operator, unit);
            }
        }
    }
    // The name of the line itself may also say what its result is.
    if let Some(unit) = product.workers_per_task() {
        attach(expr, Operator::Multiply, unit);
        return true;
    }
    if product.counts_machines()
        && expr.nodes().iter().any(|node| matches!(node.kind, Kind::Div(..)))
    {
        let nouns = product
            .dim
            .nouns()
            .fold(Unit::none(), |all, (noun, power)| all.and(units::counted(noun), power < 0));
        attach(expr, Operator::Divide, nouns);
        return true;
    }
    // As in `bandwidth = daily data / 86400`.
    if let (Kind::Div(_, divisor), Some(second)) = (&mut expr.kind, units::unit("s"))
        && value_of(divisor, sheet) == Ok((86_400.0, Dim::plain()))
        && !product.name().is_empty()
        && product.is_meant_as_bandwidth()
    {
        attach(divisor, Operator::Multiply, second);
        return true;
    }
    product.dim != *dim
}

struct Product<'a> {
    sheet: &'a Sheet,
    line: usize,
    /// The dimension of the product, with the units that were added so far.
    dim: Dim,
    /// The value and dimension of each factor.
    values: Vec<(f64, Dim)>,
}

impl Product<'_> {
    fn name(&self) -> &str {
        self.sheet.lines[self.line].name.as_deref().unwrap_or_default()
    }

    /// The unit of time or data that a factor lacks, judging by its name, and whether it multiplies
    /// or divides the factor.
    fn missing_measure(&self, name: &str, factor: &Dim) -> Option<(Operator, Unit)> {
        let Dimension { time, data } = self.dim.dimension();
        let is_price = factor.exponent(&Base::Dollar) + factor.exponent(&Base::Euro) == 1;
        if is_price && data == 1 && factor.dimension().data == 0 {
            return Some((Operator::Divide, unit_after_per(name, Base::Data)?));
        }
        if factor.dimension().time != 0 {
            return None;
        }
        if time == -1 && factor.is_plain() {
            return Some((Operator::Multiply, self.duration(name)?));
        }

        let period = period(name)?;
        let is_meant_as_rate = if time == 1 {
            // The period must not exceed the duration: `daily views × 5 min` stays a time.
            let duration = self.values.iter().find(|(_, dim)| dim.dimension().time == 1);
            let seconds = duration.map_or(1.0, |(seconds, _)| *seconds);
            period.factor <= seconds.max(1.0)
        } else {
            period.factor == 1.0 && self.is_meant_as_bandwidth()
        };
        is_meant_as_rate.then_some((Operator::Divide, period))
    }

    /// The unit of `retention days = 14`, if all rates so far are per day.
    fn duration(&self, name: &str) -> Option<Unit> {
        if says(name, "per in") || period(name).is_some() {
            return None;
        }
        let word = words(name)
            .find(|word| is_among(word, "seconds minutes hours days weeks months years"))?;
        let unit = shorthand::unit(word)?;

        let unit_words = self.sheet.literals.iter().flat_map(|(_, literal)| &literal.unit.words);
        let mut periods = unit_words
            .filter(|(_, power)| *power < 0)
            .filter_map(|(word, _)| units::unit(word))
            .filter(|divisor| divisor.dim == unit.dim);
        let is_same = |period: Unit| period.factor == unit.factor;
        let fits = is_same(periods.next()?) && periods.all(is_same);
        fits.then_some(unit)
    }

    /// Whether a product that comes out as a size is meant to be per second. It is not if the
    /// author turns it into a total by hand, as with `× 86400` here or in another line.
    fn is_meant_as_bandwidth(&self) -> bool {
        const SECONDS: [f64; 4] = [60.0, 3_600.0, 86_400.0, 1e5];
        let lines = &self.sheet.lines;
        let line = &lines[self.line];
        if self.dim.dimension() != Dimension::DATA || line.parts.result.is_some() {
            return false;
        }
        // `None` if the line does not end in a unit such as `in MB/s`.
        let asks_for_rate = |line: &Line| {
            let unit = line.parsed.as_ref()?.shown_in.as_ref()?;
            Some(unit.dim.dimension().time == -1)
        };

        let has_two_factors = self.values.len() == 2;
        let name = self.name();
        let sounds_like_bandwidth = says(name, "bandwidth bw throughput ingress egress")
            || (name.is_empty() && has_two_factors);
        let names_longer_period = period(name).is_some_and(|period| period.factor != 1.0);
        let wants_rate =
            asks_for_rate(line).unwrap_or(sounds_like_bandwidth && !names_longer_period);

        let is_totalled_here = !has_two_factors
            && self.values.iter().any(|(value, dim)| dim.is_plain() && SECONDS.contains(value));
        let mut dependents = line.users.iter().map(|user| &lines[*user]);
        wants_rate
            && !is_totalled_here
            && dependents.all(|other| asks_for_rate(other) == Some(true))
    }

    /// Lets `users = 8M` cancel the noun in `25 requests/user`.
    fn missing_noun(&self, name: &str, factor: &Dim) -> Option<(Operator, Unit)> {
        let (noun, _) = self.dim.nouns().find(|(noun, power)| *power < 0 && counts(name, noun))?;
        let fits = factor.nouns().next().is_none() && factor.dimension().data == 0;
        if fits { Some((Operator::Multiply, units::counted(noun))) } else { None }
    }

    /// Lets `messages per user = 40/day` turn users into messages.
    fn missing_ratio(&self, name: &str, factor: &Dim) -> Option<(Operator, Unit)> {
        let name = name.lowercase();
        let words: Vec<_> = words(&name).collect();
        let per = words.iter().position(|word| *word == "per")?;
        let items = *words[..per].last()?;
        let owner = units::counted(words.get(per + 1)?);

        let is_plural_noun = singular(items) != items && shorthand::unit(items).is_none();
        let is_bare = factor.parts().iter().all(|(base, power)| *base == Base::Time && *power < 0);
        let counts_owners = self.dim.nouns().eq(owner.dim.nouns());
        let ratio = units::counted(items).and(owner, true);
        (is_plural_noun && is_bare && counts_owners).then_some((Operator::Multiply, ratio))
    }

    /// In `pods = 1200 requests / 40`, the name says that the result counts no requests.
    fn counts_machines(&self) -> bool {
        let is_work = |(noun, power): (&str, i16)| {
            power.abs() == 1
                && !is_among(&plural(noun), MACHINES)
                && !says(self.name(), &plural(noun))
        };
        says(self.name(), MACHINES)
            && !says(self.name(), "per each")
            && self.dim.is_count()
            && !self.dim.is_plain()
            && self.dim.nouns().all(is_work)
    }

    /// In `busy cores = 9000 rps × 14 ms`, each request in flight keeps one core busy.
    fn workers_per_task(&self) -> Option<Unit> {
        let [(Base::Thing(task), 1)] = self.dim.parts() else { return None };
        let worker = words(self.name()).find(|word| counts(word, "core cpu vcpu thread worker"))?;
        let has_duration = self.values.iter().any(|(_, dim)| dim.dimension() == Dimension::TIME);
        if !has_duration || is_among(task, ACTORS) || counts(self.name(), task) {
            return None;
        }
        Some(units::counted(&worker.lowercase()).and(units::counted(task), true))
    }
}
