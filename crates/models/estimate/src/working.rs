//! The steps of a calculation as on a whiteboard: values in place of names, and units that cancel
//! struck out.

use super::dim::{Base, Dim};
use super::parse::{Expr, Kind, Literal};
use super::sheet::Sheet;
use super::show::{Shown, literal_shown, shown};
use super::units;

/// A span of text in a displayed calculation. Each cancelled unit gets its own span, so that it can
/// be struck out.
#[derive(Clone, Debug, PartialEq)]
pub struct Piece {
    pub text: String,
    /// Whether the text is a unit that cancels, and so is struck out.
    pub struck: bool,
}

/// The expression of a line with values in place of names; empty for a line that is only a number.
pub fn working(sheet: &Sheet, line: usize) -> Vec<Piece> {
    let mut out = Vec::new();
    if let (Some(parsed), Some(outcome)) =
        (sheet.lines.get(line).and_then(|line| line.parsed.as_ref()), sheet.outcome(line))
        && !matches!(parsed.expr.kind, Kind::Literal(_))
    {
        write(sheet, &parsed.expr, &outcome.dim.without_counts(), Precedence::Sum, &mut out);
        if let Some(text) = conversion(sheet, line, &parsed.expr) {
            push_text(&mut out, &text);
        }
    }
    out
}

/// The conversion between two units of time, such as “÷ 86,400 s/day”, if the line is a product
/// that needs a conversion. Decimal prefixes such as kilo and giga need none, because they are
/// powers of ten.
fn conversion(sheet: &Sheet, line: usize, expr: &Expr) -> Option<String> {
    let (large, small, n) = &time_units(sheet, line, expr)?;
    let word =
        |unit: &units::Unit| unit.words.first().map_or(String::new(), |(word, _)| word.clone());
    let many = match word(small) {
        word if word.len() > 2 && word != "min" => super::dim::plural(&word),
        word => word,
    };
    let sign = if *n > 0 { "×" } else { "÷" };
    let ratio = super::number::words(large.factor / small.factor);
    Some(format!(" {sign} {ratio}\u{a0}{many}/{}", word(large)))
}

/// Finds the two units of time in a product, if it has two. Returns the larger one, the smaller
/// one, and whether the product is multiplied by their ratio (1) or divided by it (−1).
pub(super) fn time_units(
    sheet: &Sheet,
    line: usize,
    expr: &Expr,
) -> Option<(units::Unit, units::Unit, i16)> {
    let mut words: Vec<(String, i16)> = Vec::new();
    if !collect_units(sheet, expr, 1, &mut words) {
        return None;
    }
    // Divide by the unit of the result. The units of time that do not cancel need the conversion.
    words.extend(shown(sheet, line)?.units.into_iter().map(|(word, n)| (word, -n)));
    let mut times: Vec<(units::Unit, i16)> = Vec::new();
    for (word, n) in words {
        let Some(unit) = units::unit(&word).filter(|unit| unit.dim == Dim::of(Base::Time)) else {
            continue;
        };
        match times.iter_mut().find(|(other, _)| other.factor == unit.factor) {
            Some((_, exponent)) => *exponent += n,
            None => times.push((unit, n)),
        }
    }
    times.retain(|(_, exponent)| *exponent != 0);

    let [(a, a_exponent), (b, b_exponent)] = &times[..] else { return None };
    if a_exponent.abs() != 1 || a_exponent + b_exponent != 0 {
        return None;
    }
    if a.factor > b.factor {
        Some((a.clone(), b.clone(), *a_exponent))
    } else {
        Some((b.clone(), a.clone(), *b_exponent))
    }
}

/// Collects the units of a product, with negative exponents for the denominator. Returns `false` if
/// `expr` is not a product.
fn collect_units(sheet: &Sheet, expr: &Expr, sign: i16, words: &mut Vec<(String, i16)>) -> bool {
    let add = |units: Vec<(String, i16)>, words: &mut Vec<(String, i16)>| {
        words.extend(units.into_iter().map(|(word, n)| (word, n * sign)));
        true
    };
    match &expr.kind {
        Kind::Literal(literal) => add(literal_text(literal).units, words),
        Kind::Name(name) => {
            let used = sheet.find(name);
            used.and_then(|used| shown(sheet, used)).is_some_and(|shown| add(shown.units, words))
        }
        Kind::Negative(inner) => collect_units(sheet, inner, sign, words),
        Kind::Mul(a, b) => {
            collect_units(sheet, a, sign, words) && collect_units(sheet, b, sign, words)
        }
        Kind::Div(a, b) => {
            collect_units(sheet, a, sign, words) && collect_units(sheet, b, -sign, words)
        }
        _ => false,
    }
}

fn push_text(out: &mut Vec<Piece>, text: &str) {
    match out.last_mut().filter(|last| !last.struck) {
        Some(last) => last.text.push_str(text),
        None => out.push(Piece { text: text.into(), struck: false }),
    }
}

/// How tightly an operator binds.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Precedence {
    Sum,
    Product,
    Power,
    Operand,
}

fn precedence(expr: &Expr) -> Precedence {
    match expr.kind {
        Kind::Add(..) | Kind::Sub(..) => Precedence::Sum,
        Kind::Mul(..) | Kind::Div(..) => Precedence::Product,
        Kind::Negative(_) | Kind::Power(..) => Precedence::Power,
        _ => Precedence::Operand,
    }
}

/// Appends an expression, in brackets if it binds less tightly than `needed`. Units that the
/// dimension of the `result` lacks are struck out.
fn write(sheet: &Sheet, expr: &Expr, result: &Dim, needed: Precedence, out: &mut Vec<Piece>) {
    let wrapped = precedence(expr) < needed;
    if wrapped {
        push_text(out, "(");
    }
    match &expr.kind {
        Kind::Literal(literal) => value(&literal_text(literal), result, out),
        Kind::Name(name) => {
            let found = sheet.find(name).and_then(|line| {
                Some(match literal_of(sheet, line) {
                    Some(literal) => literal_text(literal),
                    None => shown(sheet, line)?,
                })
            });
            match found {
                Some(shown) => value(&shown, result, out),
                None => push_text(out, name),
            }
        }
        Kind::Negative(inner) => {
            push_text(out, "−");
            write(sheet, inner, result, Precedence::Power, out);
        }
        Kind::Add(a, b) | Kind::Sub(a, b) => {
            write(sheet, a, result, Precedence::Sum, out);
            push_text(out, if matches!(expr.kind, Kind::Add(..)) { " + " } else { " − " });
            write(sheet, b, result, Precedence::Product, out);
        }
        Kind::Mul(a, b) | Kind::Div(a, b) => {
            write(sheet, a, result, Precedence::Product, out);
            push_text(out, if matches!(expr.kind, Kind::Mul(..)) { " × " } else { " ÷ " });
            write(sheet, b, result, Precedence::Power, out);
        }
        Kind::Power(base, exponent) => {
            write(sheet, base, result, Precedence::Operand, out);
            push_text(out, "^");
            write(sheet, exponent, result, Precedence::Operand, out);
        }
        Kind::Call(call, given) => {
            push_text(out, &format!("{}(", call.name()));
            for (i, each) in given.iter().enumerate() {
                if i > 0 {
                    push_text(out, "; ");
                }
                write(sheet, each, result, Precedence::Sum, out);
            }
            push_text(out, ")");
        }
    }
    if wrapped {
        push_text(out, ")");
    }
}

/// If a line's expression is a single number, returns this number.
fn literal_of(sheet: &Sheet, line: usize) -> Option<&Literal> {
    let parsed = sheet.lines.get(line)?.parsed.as_ref()?;
    match &parsed.expr.kind {
        Kind::Literal(literal) if parsed.shown_in.is_none() => Some(literal),
        _ => None,
    }
}

/// A literal as it was written, with both ends of a range.
pub fn literal_text(literal: &Literal) -> Shown {
    let one = |v: f64| literal_shown(literal, v * literal.unit.factor);
    let mut shown = one(literal.high);
    if literal.is_range() {
        let low = one(literal.low).number;
        // Write a scale word that both bounds share only once: “50..80 million”.
        let word = |number: &str| number.split_once(' ').map(|(_, word)| word.to_string());
        let low = match (word(&low), word(&shown.number)) {
            (Some(a), Some(b)) if a == b => low.split(' ').next().unwrap_or(&low).to_string(),
            _ => low,
        };
        shown.number = format!("{low}..{}", shown.number);
    }
    shown
}

/// Appends a number and its units to `out`, striking out the units that cancel.
fn value(shown: &Shown, result: &Dim, out: &mut Vec<Piece>) {
    // A currency symbol goes before the number.
    let sign =
        shown.units.first().filter(|(word, n)| ["$", "€"].contains(&word.as_str()) && *n == 1);
    if let Some((sign, _)) = sign {
        push_text(out, sign);
    }
    push_text(out, &shown.number);
    let units_written = if sign.is_some() { 1 } else { 0 };
    for (i, (word, n)) in shown.units.iter().enumerate().skip(units_written) {
        let base = match units::unit(word) {
            Some(unit) => unit.dim.parts().first().map(|(base, _)| base.clone()),
            None => Some(Base::Thing(super::dim::singular(word).into())),
        };
        let struck = base.is_some_and(|base| result.exponent(&base) == 0);
        let power =
            if n.unsigned_abs() == 1 { String::new() } else { format!("^{}", n.unsigned_abs()) };
        let separator = match (i, n) {
            (_, ..0) => "/",
            (0, _) => "\u{a0}",
            _ => "·",
        };
        push_text(out, separator);
        let text = format!("{word}{power}");
        if struck { out.push(Piece { text, struck: true }) } else { push_text(out, &text) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn worked(text: &str, line: usize) -> String {
        let strike =
            |piece: Piece| if piece.struck { format!("[{}]", piece.text) } else { piece.text };
        working(&Sheet::read(text), line)
            .into_iter()
            .map(strike)
            .collect::<String>()
            .replace('\u{a0}', " ")
    }

    #[test]
    fn units_that_cancel_are_struck() {
        let text = "users = 150 M users\n\
                    posts = users × 2 posts/user/day\n\
                    size = posts × (10% × 1 MB/post + 200 B/post)";
        assert_eq!(worked(text, 1), "150 million [users] × 2 posts/[user]/day ÷ 86,400 s/day");
        assert_eq!(worked(text, 2), "3,472 [posts]/s × (10% × 1 MB/[post] + 200 B/[post])");
        assert_eq!(worked(text, 0), "");
        let media = "media = 30 TB/day\n\
                     five = media × 5 years\n\
                     one = media × 1 week in TB\n\
                     x = media / 2 in TB/day";
        assert_eq!(worked(media, 1), "30 TB/[day] × 5 [years] × 365 days/year");
        assert_eq!(worked(media, 2), "30 TB/[day] × 1 [week] × 7 days/week");
        assert_eq!(worked(media, 3), "30 TB/day ÷ 2");
        assert_eq!(worked("a = 1 GB / (30 MB/min)\nx = a + 3 h", 0), "1 [GB] ÷ 30 [MB]/min");
        assert_eq!(worked("a = $30/user × 5 users × 2%", 0), "$30/[user] × 5 [users] × 2%");
        assert_eq!(worked("a = 5 B/s × 7 days", 0), "5 B/[s] × 7 [days] × 86,400 s/day");
        assert_eq!(worked("a = 2^3 × ceil(5 TB ÷ 2 GB)", 0), "2^3 × ceil(5 [TB] ÷ 2 [GB])");
        assert_eq!(worked("a = (1 − (2 − 3)) × −4", 0), "(1 − (2 − 3)) × −4");
    }
}
