//! Checks the dimensions of an expression, compiles it for the stack machine, and runs it once.
//!
//! A *dimension* is the kind of a quantity, such as bytes per second. A `Fault` is an error message
//! with the span of text that it is about. Availabilities are computed and stored as *downtimes*
//! (1 − availability), which keeps the precision of many nines.

use super::call::Call;
use super::dim::{Base, Dim};
use super::infer::infer;
use super::parse::{Expr, Fault, Kind, Literal, Parsed};
use super::program::{Op, run};
use super::{show, units};

/// The result of a line's calculation.
#[derive(Clone, Debug, PartialEq)]
pub struct Outcome {
    /// The value in base units, such as bytes or seconds. For a range, this is the midpoint.
    pub value: f64,
    pub dim: Dim,
    /// Whether the line has a range, or uses a line that has one.
    pub has_range: bool,
    /// For an availability, the fraction of time that the system is down. Stored separately,
    /// because computing `1 - value` would lose precision.
    pub downtime: Option<f64>,
}

/// The lines whose results an expression may use.
pub trait Scope {
    /// The index of the line with this name.
    fn find(&self, name: &str) -> Option<usize>;
    fn outcome(&self, line: usize) -> Option<&Outcome>;
    fn is_percent(&self, line: usize) -> bool;
    /// The size of the unit in which a line is rounded.
    fn unit_size(&self, line: usize) -> Option<f64>;
    /// Compiles the list price that `expr` names, for the `amount` on top of the stack. `None` if
    /// it names none.
    fn load_price(
        &self,
        _expr: &Expr,
        _amount: &Dim,
        _program: &mut Vec<Op>,
    ) -> Option<Result<Dim, Fault>> {
        None
    }
    fn is_price(&self, _expr: &Expr) -> bool {
        false
    }
}

pub struct Compiled {
    pub program: Vec<Op>,
    pub literals: Vec<Literal>,
    /// Whether the program calculates the share of time that a system is down.
    pub is_availability: bool,
    pub outcome: Result<Outcome, Fault>,
}

/// The program numbers its literals from `first_literal`. `parsed`, which comes from `text`, is
/// rewritten to what was calculated.
pub fn compile(
    parsed: &mut Parsed,
    text: &str,
    scope: &dyn Scope,
    first_literal: usize,
) -> Compiled {
    let inferred = infer(&mut parsed.expr, text, scope);
    let mut compiler = Compiler::new(scope, Some(parsed), first_literal);
    let is_availability = compiler.is_availability(&parsed.expr);
    let dim = if is_availability {
        compiler.compile_downtime(&parsed.expr)
    } else {
        compiler.compile(&parsed.expr)
    };
    let stored = compiler.run(&compiler.program);
    let Compiler { program, literals, has_range, .. } = compiler;
    let outcome = inferred.and(dim).and_then(|dim| {
        let line_fault = |why: String| fault_at(&parsed.expr, why);
        if let Some(unit) = &mut parsed.shown_in {
            let unit_fits =
                unit.dim.is_comparable_to(&dim) || (unit.is_percent() && dim.is_ratio_of_counts());
            if !unit_fits {
                // The requested unit may only lack the nouns of the result.
                let why = format!("{} cannot be shown in {}", dim.words(), unit.dim.words());
                *unit = units::with_nouns_of(unit, &dim).ok_or(line_fault(why))?;
            }
        }
        if !stored.is_finite() {
            return Err(line_fault(reason_for_no_number(&parsed.expr)));
        }
        let value = if is_availability { 1.0 - stored } else { stored };
        Ok(Outcome { value, dim, has_range, downtime: is_availability.then_some(stored) })
    });
    Compiled { program, literals, is_availability, outcome }
}

/// The value and the dimension of a part of an expression.
pub fn value_of(expr: &Expr, scope: &dyn Scope) -> Result<(f64, Dim), Fault> {
    let mut compiler = Compiler::new(scope, None, 0);
    let dim = compiler.compile(expr)?;
    Ok((compiler.run(&compiler.program), dim))
}

fn fault_at(expr: &Expr, why: String) -> Fault {
    Fault { from: expr.from, to: expr.to, why }
}

struct Compiler<'a> {
    scope: &'a dyn Scope,
    /// The whole line, unless only a part of it is compiled.
    parsed: Option<&'a Parsed>,
    first_literal: usize,
    program: Vec<Op>,
    literals: Vec<Literal>,
    has_range: bool,
}

impl<'a> Compiler<'a> {
    fn new(scope: &'a dyn Scope, parsed: Option<&'a Parsed>, first_literal: usize) -> Self {
        Compiler {
            scope,
            parsed,
            first_literal,
            program: Vec::new(),
            literals: Vec::new(),
            has_range: false,
        }
    }

    /// Runs a program with every range at its midpoint.
    fn run(&self, program: &[Op]) -> f64 {
        let stored = |line| {
            self.scope.outcome(line).map_or(f64::NAN, |used| used.downtime.unwrap_or(used.value))
        };
        run(program, &stored, &|id| self.literals[id - self.first_literal].at(0.5))
    }

    /// Puts the stored result of a line on the stack.
    fn load(&mut self, name: &str, expr: &Expr) -> Result<&'a Outcome, Fault> {
        let fault = |why: String| fault_at(expr, why);
        let Some(line) = self.scope.find(name) else {
            return Err(fault(format!("“{name}” is not a number or a known name")));
        };
        self.program.push(Op::Line(line));
        let Some(outcome) = self.scope.outcome(line) else {
            return Err(fault(format!("“{name}” has no value yet: see line {}", line + 1)));
        };
        self.has_range |= outcome.has_range;
        Ok(outcome)
    }

    /// Compiles an expression, and returns its dimension.
    fn compile(&mut self, expr: &Expr) -> Result<Dim, Fault> {
        match &expr.kind {
            Kind::Literal(literal) => {
                self.program.push(Op::Literal(self.first_literal + self.literals.len()));
                self.literals.push(literal.clone());
                self.has_range |= literal.is_range();
                Ok(literal.unit.dim.clone())
            }
            Kind::Name(name) => {
                if let Some(price) = self.scope.load_price(expr, &Dim::plain(), &mut self.program) {
                    return price;
                }
                let outcome = self.load(name, expr)?;
                if outcome.downtime.is_some() {
                    self.program.push(Op::OneMinus);
                }
                // Use the referenced line's dimension as displayed: 3 students × 40 GB is plain
                // bytes, so `students` must not reappear in later results.
                Ok(outcome.dim.without_counts())
            }
            Kind::Negative(inner) => {
                let dim = self.compile(inner)?;
                self.program.push(Op::Negative);
                Ok(dim)
            }
            Kind::Add(a, b) | Kind::Sub(a, b) => {
                let left = self.compile(a)?;
                let right = self.compile(b)?;
                let (op, word) = if matches!(expr.kind, Kind::Add(..)) {
                    (Op::Add, "added")
                } else {
                    (Op::Sub, "subtracted")
                };
                self.program.push(op);
                left.common(&right).ok_or_else(|| {
                    let why = format!("{} and {} cannot be {word}", left.words(), right.words());
                    fault_at(expr, why)
                })
            }
            Kind::Mul(amount, price) | Kind::Mul(price, amount) if self.scope.is_price(price) => {
                let amount = self.compile(amount)?;
                let price = self.scope.load_price(price, &amount, &mut self.program);
                let price = price.unwrap_or_else(|| Ok(Dim::plain()))?;
                self.program.push(Op::Mul);
                Ok(amount.times(&price))
            }
            Kind::Mul(a, b) | Kind::Div(a, b) => {
                let left = self.compile(a)?;
                let right = self.compile(b)?;
                let divides = matches!(expr.kind, Kind::Div(..));
                self.program.push(if divides { Op::Div } else { Op::Mul });
                Ok(if divides { left.over(&right) } else { left.times(&right) })
            }
            Kind::Power(base, exponent) => self.compile_power(expr, base, exponent),
            Kind::Call(call, _) if call.is_availability() => {
                let dim = self.compile_downtime(expr)?;
                self.program.push(Op::OneMinus);
                Ok(dim)
            }
            Kind::Call(call, arguments) => self.compile_call(expr, *call, arguments),
        }
    }

    fn compile_power(&mut self, expr: &Expr, base: &Expr, exponent: &Expr) -> Result<Dim, Fault> {
        let base_dim = self.compile(base)?;
        let exponent_dim = self.compile(exponent)?;
        self.program.push(Op::Power);

        if !exponent_dim.is_plain() {
            let why = format!("an exponent must be a plain number, not {}", exponent_dim.words());
            return Err(fault_at(expr, why));
        }
        if base_dim.is_plain() {
            return Ok(base_dim);
        }
        let Some(exponent) = as_whole_number(exponent) else {
            let unit = base_dim.words();
            let why = format!("{unit} can only be raised to a whole number from −9 to 9");
            return Err(fault_at(expr, why));
        };
        Ok(base_dim.power(exponent))
    }

    /// Compiles a call of a function whose result is not an availability.
    fn compile_call(&mut self, expr: &Expr, call: Call, arguments: &[Expr]) -> Result<Dim, Fault> {
        let start = self.program.len();
        let mut dims = Vec::new();
        for argument in arguments {
            let dim = if call.takes_availabilities() {
                self.compile_downtime(argument)?
            } else {
                self.compile(argument)?
            };
            dims.push(dim);
        }

        // A rounding function gets the size of its unit as an extra argument.
        let mut unit_size = 1.0;
        if call.rounds()
            && let (Some(argument), Some(dim)) = (arguments.first(), dims.first())
        {
            let program = self.program.get(start..).unwrap_or_default();
            unit_size = self.rounding_unit(expr, argument, dim, program);
        }
        if unit_size == 1.0 {
            self.program.push(Op::Call(call, arguments.len()));
        } else {
            self.program.push(Op::Size(unit_size.to_bits()));
            self.program.push(Op::Call(call, arguments.len() + 1));
        }

        dimension_of_call(call, &dims).map_err(|why| fault_at(expr, why))
    }

    /// The size of the unit in which a function such as `ceil` rounds. This is the unit in which
    /// the result is shown, so `ceil(2.4 TB)` is 3 TB. For counted things, it is 1.
    /// `program` computes `argument`, whose dimension is `dim`.
    fn rounding_unit(&self, call: &Expr, argument: &Expr, dim: &Dim, program: &[Op]) -> f64 {
        // If the call is the whole calculation, a final `in GB` gives the unit.
        if let Some(parsed) = self.parsed
            && (parsed.expr.from, parsed.expr.to) == (call.from, call.to)
            && let Some(unit) = &parsed.shown_in
            && unit.dim.is_comparable_to(dim)
        {
            return unit.factor;
        }
        if dim.is_count() {
            return 1.0;
        }
        let unit_of_line = match &argument.kind {
            Kind::Literal(literal) => return literal.unit.factor,
            Kind::Name(name) => self.scope.find(name).and_then(|used| self.scope.unit_size(used)),
            _ => None,
        };
        let value = self.run(program);
        unit_of_line.unwrap_or_else(|| {
            if value.is_finite() { show::size(&show::show(value, dim)) } else { 1.0 }
        })
    }

    /// Whether the result of an expression is an availability, which is stored as a downtime.
    fn is_availability(&self, expr: &Expr) -> bool {
        match &expr.kind {
            Kind::Call(call, _) => call.is_availability(),
            Kind::Name(name) => {
                self.scope.find(name).and_then(|line| self.scope.outcome(line)?.downtime).is_some()
            }
            _ => false,
        }
    }

    /// Compiles an availability expression to compute its downtime (1 − availability), which
    /// preserves precision.
    fn compile_downtime(&mut self, expr: &Expr) -> Result<Dim, Fault> {
        let fault = |why: String| Err(fault_at(expr, why));
        match &expr.kind {
            Kind::Name(name) if self.is_availability(expr) => {
                self.load(name, expr).map(|_| Dim::plain())
            }
            Kind::Call(Call::Up, given) => {
                let mut dims = Vec::new();
                for value in given {
                    dims.push(self.compile(value)?);
                }
                self.program.push(Op::Call(Call::Up, given.len()));
                match dims.iter().find(|dim| **dim != Dim::of(Base::Time)) {
                    Some(other) => {
                        fault(format!("this function takes two times, not {}", other.words()))
                    }
                    None => Ok(Dim::plain()),
                }
            }
            Kind::Call(call, given) if call.is_availability() => {
                for (i, value) in given.iter().enumerate() {
                    // The first argument of `of` is the number of parts that are needed.
                    let is_count = *call == Call::Of && i == 0;
                    let dim =
                        if is_count { self.compile(value)? } else { self.compile_downtime(value)? };
                    if !dim.is_plain() {
                        return fault(format!(
                            "an availability is a plain number such as 99.9%, not {}",
                            dim.words()
                        ));
                    }
                }
                self.program.push(Op::Call(*call, given.len()));
                Ok(Dim::plain())
            }
            _ => {
                let dim = self.compile(expr)?;
                self.program.push(Op::OneMinus);
                Ok(dim)
            }
        }
    }
}

/// The dimension of a function's result, or why it cannot take arguments of these dimensions.
fn dimension_of_call(call: Call, dims: &[Dim]) -> Result<Dim, String> {
    let first = dims.first().cloned().unwrap_or_default();
    match call {
        Call::Min | Call::Max => dims.iter().try_fold(first, |so_far, next| {
            let why = || format!("{} and {} cannot be compared", so_far.words(), next.words());
            so_far.common(next).ok_or_else(why)
        }),
        Call::Ceil | Call::Floor | Call::Round => Ok(first),
        Call::Log2 | Call::Log10 | Call::Digits if dims.iter().all(Dim::is_count) => {
            Ok(Dim::plain())
        }
        Call::Sqrt | Call::Nines | Call::Downtime if first.is_plain() => Ok(first),
        _ => Err(format!("this function takes a plain number, not {}", first.words())),
    }
}

/// Explains why the result of an expression is not a finite number.
fn reason_for_no_number(expr: &Expr) -> String {
    let as_number = |argument: &Expr| match &argument.kind {
        Kind::Literal(number) if !number.is_range() => Some(number.low),
        _ => None,
    };
    let text = match &expr.kind {
        Kind::Call(Call::Of, parts) => {
            let given = parts.len().saturating_sub(1);
            if let Some(needed) = parts.first().and_then(as_number)
                && needed > given as f64
            {
                let needed = super::number::digits(needed);
                return format!(
                    "{needed} parts must be up, but only {given} is listed: list the availability \
                     of every part, such as of(2; 99%; 99%; 98%) for two of three parts"
                );
            }
            "write how many parts must be up, and then each availability from 0 to 100%, such as \
             of(2; 99%; 99%; 98%) for two of three parts"
        }
        Kind::Call(call, _) if call.takes_availabilities() => {
            "an availability must be at least 0% and below 100%"
        }
        _ => "this divides by zero, or its result is too large",
    };
    text.into()
}

/// The value of an expression that is a literal whole number from −9 to 9.
fn as_whole_number(expr: &Expr) -> Option<i16> {
    match &expr.kind {
        Kind::Literal(literal) if !literal.is_range() && literal.unit.dim.is_plain() => {
            let value = literal.low * literal.unit.factor;
            (libm::trunc(value) == value && value.abs() <= 9.0).then_some(value as i16)
        }
        Kind::Negative(inner) => as_whole_number(inner).map(|n| -n),
        _ => None,
    }
}
