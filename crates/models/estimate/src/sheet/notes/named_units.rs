//! Units that are only in a line's name: after `rps = 5000`, `rps × 200 ms` is 1,000, and not a
//! time.

use crate::bare_factor::MACHINES;
use crate::compile::value_of;
use crate::dim::{Base, Dim, plural, singular};
use crate::infer::ACTORS;
use crate::notepad::{is_among, says, words};
use crate::operator::Operator;
use crate::parse::{Expr, Kind};
use crate::sheet::{Line, Sheet};
use crate::shorthand;
use crate::units::{self, Unit};
use quantity::Dimension;
use sim::spelling::Lowercase;

/// The `GB` of `price per GB`.
fn unit_after_per(name: &str, base: Base) -> Option<Unit> {
    let wanted = Dim::of(base);
    words(name)
        .skip_while(|word| !is_among(word, "per"))
        .filter_map(shorthand::unit)
        .find(|unit| unit.dim == wanted)
}

fn period(name: &str) -> Option<Unit> {
    let implied = || {
        if says(name, "rps qps tps iops") {
            units::unit("s")
        } else {
            words(name).find_map(shorthand::period)
        }
    };
    unit_after_per(name, Base::Time).or_else(implied)
}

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

fn attach(operand: &mut Expr, operator: Operator, unit: Unit) {
    *operand = operator.join(operand.clone(), Expr::amount(1.0, unit, operand.to..operand.to));
}

/// Gives the factors of line `i` the units that its result, of the dimension `dim`, lacks. Returns
/// whether it has.
pub fn apply(sheet: &Sheet, i: usize, expr: &mut Expr, dim: &Dim) -> bool {
    let values: Vec<_> =
        multipliers(expr).iter().filter_map(|it| value_of(it, sheet).ok()).collect();
    let mut product = Product { sheet, line: i, dim: dim.clone(), values };
    for factor in multipliers(expr) {
        let Kind::Name(name) = &factor.kind else { continue };
        let Some(line) = sheet.find(name) else { continue };
        for rule in [Product::missing_measure, Product::missing_noun] {
            if let (Some(name), Some(own)) = (&sheet.lines[line].name, sheet.outcome(line))
                && let Some((operator, unit)) = rule(&product, name, &own.dim)
            {
                product.dim = if operator == Operator::Divide {
                    product.dim.over(&unit.dim)
                } else {
                    product.dim.times(&unit.dim)
                };
                attach(factor, operator, unit);
            }
        }
    }
    if let Some(unit) = product.workers_per_task() {
        attach(expr, Operator::Multiply, unit);
        return true;
    }
    if product.counts_machines() && expr.nodes().iter().any(|it| matches!(it.kind, Kind::Div(..))) {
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
    dim: Dim,
    /// Of its factors.
    values: Vec<(f64, Dim)>,
}

impl Product<'_> {
    fn name(&self) -> &str {
        self.sheet.lines[self.line].name.as_deref().unwrap_or_default()
    }

    fn missing_measure(&self, name: &str, own: &Dim) -> Option<(Operator, Unit)> {
        let Dimension { time, data } = self.dim.dimension();
        let is_price = own.exponent(&Base::Dollar) + own.exponent(&Base::Euro) == 1;
        let divisor = if is_price && data == 1 && own.dimension().data == 0 {
            unit_after_per(name, Base::Data)
        } else if own.dimension().time != 0 {
            None
        } else if time == 1 {
            // `daily views × 5 min` stays a time.
            let seconds = self
                .values
                .iter()
                .find(|(_, dim)| dim.dimension().time == 1)
                .map_or(1.0, |it| it.0);
            period(name).filter(|unit| unit.factor <= seconds.max(1.0))
        } else if time == -1 && own.is_plain() {
            return Some((Operator::Multiply, self.duration(name)?));
        } else {
            period(name).filter(|unit| unit.factor == 1.0 && self.is_meant_as_bandwidth())
        };
        Some((Operator::Divide, divisor?))
    }

    /// The unit of `retention days = 14`, if all rates so far are per day.
    fn duration(&self, name: &str) -> Option<Unit> {
        let word = words(name)
            .find(|word| is_among(word, "seconds minutes hours days weeks months years"))?;
        let unit =
            shorthand::unit(word).filter(|_| !says(name, "per in") && period(name).is_none())?;
        let divisors = self
            .sheet
            .literals
            .iter()
            .flat_map(|(_, it)| &it.unit.words)
            .filter(|(_, power)| *power < 0);
        let mut periods =
            divisors.filter_map(|(word, _)| units::unit(word)).filter(|it| it.dim == unit.dim);
        let fits =
            periods.next()?.factor == unit.factor && periods.all(|it| it.factor == unit.factor);
        Some(unit).filter(|_| fits)
    }

    /// Not if the author turns it into a total by hand, as with `× 86400` here or in another line.
    fn is_meant_as_bandwidth(&self) -> bool {
        const SECONDS: [f64; 4] = [60.0, 3_600.0, 86_400.0, 1e5];
        let lines = &self.sheet.lines;
        let asks_for_rate = |line: &Line| {
            line.parsed
                .as_ref()
                .and_then(|it| it.shown_in.as_ref())
                .map(|it| it.dim.dimension().time == -1)
        };
        let is_named = (says(self.name(), "bandwidth bw throughput ingress egress")
            || (self.name().is_empty() && self.values.len() == 2))
            && period(self.name()).is_none_or(|it| it.factor == 1.0);
        self.dim.dimension() == Dimension::DATA
            && lines[self.line].parts.result.is_none()
            && asks_for_rate(&lines[self.line]).unwrap_or(is_named)
            && (self.values.len() == 2
                || !self
                    .values
                    .iter()
                    .any(|(value, dim)| dim.is_plain() && SECONDS.contains(value)))
            && lines
                .iter()
                .all(|it| !it.uses.contains(&self.line) || asks_for_rate(it) == Some(true))
    }

    /// Lets `users = 8M` cancel the noun in `25 requests/user`.
    fn missing_noun(&self, name: &str, own: &Dim) -> Option<(Operator, Unit)> {
        let (noun, _) = self.dim.nouns().find(|(noun, power)| *power < 0 && counts(name, noun))?;
        let fits = own.nouns().next().is_none() && own.dimension().data == 0;
        if fits { Some((Operator::Multiply, units::counted(noun))) } else { None }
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
        self.values.iter().find(|(_, dim)| {
            dim.dimension() == Dimension::TIME
                && !is_among(task, ACTORS)
                && !counts(self.name(), task)
        })?;
        Some(units::counted(&worker.lowercase()).and(units::counted(task), true))
    }
}
