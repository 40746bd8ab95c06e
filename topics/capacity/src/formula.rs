//! The formula of a sheet line: its text for display, and its structure.

use crate::eval::Eval;
use estimate::{Call, Dim, Expr, Kind};

/// Formats a line's formula with display names. A reference to a line for which `inlined` is true
/// is replaced by that line's value.
pub fn formula(eval: &Eval, line: usize, inlined: &dyn Fn(usize) -> bool) -> String {
    let Some((written, parsed)) =
        eval.sheet.lines.get(line).and_then(|line| Some((line, line.parsed.as_ref()?)))
    else {
        return String::new();
    };
    if eval.is_input(line) {
        return String::new();
    }

    let text = written.text.as_str();
    let calculation = written.parts.calculation.clone();
    // Omits a trailing `in <unit>` conversion, because the displayed value already shows the unit.
    let end = if parsed.shown_in.is_some() { parsed.expr.to } else { calculation.end };

    // Copy the typed text, and replace each name in it. `at` is how far it has been copied.
    let mut at = calculation.start;
    let mut out = String::new();
    let mut starts = Vec::new();
    names(&parsed.expr, &mut |expr, _| starts.push(expr.from));
    names(&parsed.expr, &mut |expr, name| {
        // A word such as `total` refers to several lines, and stays as it is typed.
        let meanings = starts.iter().filter(|start| **start == expr.from).take(2).count();
        let used = if meanings == 1 { eval.sheet.find(name) } else { None };
        let shown = used.map(|used| {
            if inlined(used) {
                literal_of(eval, used).unwrap_or_else(|| eval.value(used))
            } else {
                eval.title(used)
            }
        });
        if let (Some(before), Some(shown)) = (text.get(at..expr.from), shown) {
            out.extend([eval.wording.shown(before), shown]);
            // The first operand of a continued line is not typed.
            if expr.from == expr.to {
                out.push(' ');
            }
            at = expr.to;
        }
    });
    out.push_str(&eval.wording.shown(text.get(at..end).unwrap_or_default()));
    out.trim().replace("..", "–")
}

/// The text of a line that is only a number or a range. `None`: the line is a calculation.
fn literal_of(eval: &Eval, line: usize) -> Option<String> {
    match &eval.sheet.lines.get(line)?.parsed.as_ref()?.expr.kind {
        Kind::Literal(literal) => Some(eval.literal_text(literal)),
        _ => None,
    }
}

/// Calls `each` with every name in an expression, from left to right.
fn names(expr: &Expr, each: &mut dyn FnMut(&Expr, &str)) {
    match &expr.kind {
        Kind::Literal(_) => {}
        Kind::Name(name) => each(expr, name),
        Kind::Negative(a) => names(a, each),
        Kind::Add(a, b)
        | Kind::Sub(a, b)
        | Kind::Mul(a, b)
        | Kind::Div(a, b)
        | Kind::Power(a, b) => {
            names(a, each);
            names(b, each);
        }
        Kind::Call(_, arguments) => arguments.iter().for_each(|value| names(value, each)),
    }
}

/// Which of several sheet lines a `max` or `min` call selects. For `max`, the selected line is the
/// bottleneck.
pub struct Choice {
    /// Whether the formula has `max`, not `min`.
    pub largest: bool,
    pub chosen: usize,
    /// The lines that `max` or `min` compares, without the chosen one.
    pub others: Vec<usize>,
}

/// What the first `max` or `min` in a formula chooses. `None`: the formula has neither, or they do
/// not compare lines.
pub fn choice(eval: &Eval, line: usize) -> Option<Choice> {
    fn find(expr: &Expr) -> Option<(bool, &[Expr])> {
        match &expr.kind {
            Kind::Call(call @ (Call::Max | Call::Min), arguments) => {
                Some((*call == Call::Max, arguments))
            }
            Kind::Call(_, arguments) => arguments.iter().find_map(find),
            Kind::Negative(a) => find(a),
            Kind::Add(a, b)
            | Kind::Sub(a, b)
            | Kind::Mul(a, b)
            | Kind::Div(a, b)
            | Kind::Power(a, b) => find(a).or_else(|| find(b)),
            _ => None,
        }
    }

    let (largest, arguments) = find(&eval.sheet.lines.get(line)?.parsed.as_ref()?.expr)?;
    let line_of = |expr: &Expr| match &expr.kind {
        Kind::Name(name) => eval.sheet.find(name),
        _ => None,
    };
    let candidates: Vec<usize> = arguments.iter().map(line_of).collect::<Option<_>>()?;

    let value =
        |index: &usize| eval.sheet.outcome(*index).map_or(f64::NAN, |outcome| outcome.value);
    let by_value = |a: &usize, b: &usize| value(a).total_cmp(&value(b));
    let lines = candidates.iter().copied();
    let chosen = if largest { lines.max_by(by_value) } else { lines.min_by(by_value) }?;
    let others = candidates.into_iter().filter(|index| *index != chosen).collect();
    Some(Choice { largest, chosen, others })
}

/// A number or a line by which a formula multiplies or divides.
pub struct Factor<'a> {
    pub line: Option<usize>,
    pub value: f64,
    pub dim: &'a Dim,
    pub divides: bool,
    /// Whether it is written with “%”, in the formula or in a line of its own.
    pub is_percentage: bool,
}

/// The factors of a line that is a product, without those that are calculations themselves.
pub fn factors(eval: &Eval, line: usize) -> Vec<Factor<'_>> {
    eval.expression(line).map(|expr| factors_in(eval, expr)).unwrap_or_default()
}

/// Like `factors`, for a part of a line.
pub fn factors_in<'a>(eval: &'a Eval, product: &'a Expr) -> Vec<Factor<'a>> {
    let is_percentage =
        |expr: &Expr| matches!(&expr.kind, Kind::Literal(literal) if literal.percent);
    let mut pending = vec![(product, false)];
    let mut factors = Vec::new();
    while let Some((expr, divides)) = pending.pop() {
        match &expr.kind {
            Kind::Mul(a, b) => pending.extend([(&**b, divides), (&**a, divides)]),
            Kind::Div(a, b) => pending.extend([(&**b, !divides), (&**a, divides)]),
            Kind::Literal(literal) => {
                let value = literal.at(0.5);
                let dim = &literal.unit.dim;
                factors.push(Factor {
                    line: None,
                    value,
                    dim,
                    divides,
                    is_percentage: literal.percent,
                })
            }
            Kind::Name(name) => {
                let line = eval.sheet.find(name);
                let outcome = line.and_then(|line| eval.sheet.outcome(line));
                let is_percentage =
                    line.and_then(|line| eval.expression(line)).is_some_and(is_percentage);
                factors.extend(outcome.map(|outcome| Factor {
                    line,
                    value: outcome.value,
                    dim: &outcome.dim,
                    divides,
                    is_percentage,
                }));
            }
            _ => {}
        }
    }
    factors
}

/// `need`, if the expression is `ceil(need / n) × n`.
pub fn rounded_to_multiple(expr: &Expr) -> Option<&Expr> {
    let Kind::Mul(groups, factor) = &expr.kind else { return None };
    let Kind::Call(Call::Ceil, arguments) = &groups.kind else { return None };
    let Kind::Div(need, divisor) = &arguments.first()?.kind else { return None };
    (divisor.kind == factor.kind).then_some(need)
}

/// The lines that a line adds up. `None` if it does anything else.
pub fn addends(eval: &Eval, line: usize) -> Option<Vec<usize>> {
    fn is_sum(expr: &Expr) -> bool {
        match &expr.kind {
            Kind::Add(a, b) => is_sum(a) && is_sum(b),
            other => matches!(other, Kind::Name(_)),
        }
    }
    let items = eval.uses(line);
    if is_sum(eval.expression(line)?) && items.len() > 1 { Some(items.to_vec()) } else { None }
}
