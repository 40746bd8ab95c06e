//! Says how a line was read where its author may have meant something else.

use super::call::Call;
use super::dim::{Base, singular};
use super::notepad::words;
use super::parse::{Expr, Kind, Literal};
use super::sheet::{Line, Sheet};
use super::units;
use quantity::{Number, Separators};

/// From here on, `200 B records` may well be a size.
const LIKELY_BYTES: f64 = 100e9;

/// A line that claims a result gets no warning, because the check of that claim shows a misreading.
pub fn warning(sheet: &Sheet, i: usize) -> Option<String> {
    let line = sheet.lines.get(i).filter(|line| line.parts.result.is_none())?;
    let expr = &line.parsed.as_ref()?.expr;
    let dim = &sheet.outcome(i)?.dim;
    if let Some(doubt) = sheet.doubt_about_sum(i) {
        return Some(doubt);
    }
    let is_labelled_note =
        line.name.is_some() && !line.text.contains('=') && matches!(expr.kind, Kind::Literal(_));
    // In `DAU: 100M (20%)`, the share says where the amount comes from.
    let names_its_share =
        line.calculation().ends_with("%)") && !line.calculation().contains(['+', '-']);
    if is_labelled_note
        && (names_its_share || !sheet.lines.iter().any(|other| other.uses.contains(&i)))
    {
        return None;
    }
    if dim.exponent(&Base::Data) > 1 {
        return Some("two sizes are multiplied: one of them is probably a count".into());
    }
    if dim.exponent(&Base::Data) == 1
        && dim.exponent(&Base::Dollar) + dim.exponent(&Base::Euro) == 1
    {
        return Some(
            "a size is multiplied by money: write what the price is for, such as $0.09/GB".into(),
        );
    }
    if let Some(word) = words(line.calculation()).find(|it| {
        units::unit(it).is_some() && sheet.find(it).is_none() && sheet.defined_in_list(it).is_some()
    }) {
        return Some(format!("“{word}” is read as a unit: define it in a line of its own"));
    }
    let nodes = expr.nodes();
    let source = |expr: &Expr| line.text.get(expr.from..expr.to).unwrap_or_default();
    let of_node = |node: &&Expr| match &node.kind {
        Kind::Literal(literal) => of_literal(literal, source(node), dim.exponent(&Base::Data) != 0),
        Kind::Call(Call::Log10, _) if source(node).starts_with("log(") => {
            Some("“log” is read as log10: write ln, log2 or log10".into())
        }
        Kind::Div(..) => fraction_before_unit(source(node)),

        _ => None,
    };
    nodes
        .iter()
        .find_map(of_node)
        .or_else(|| super::bare_factor::warning(sheet, i))
        .or_else(|| unused_number(line, &nodes))
        .or_else(|| unused_operator(line))
}

fn of_literal(literal: &Literal, source: &str, has_data: bool) -> Option<String> {
    let text = source.trim_start_matches(['$', '€', '(']);
    let Ok((number, rest)) = Number::at_start(text, Separators::Typed) else {
        let is_like_name = units::unit(source).is_some()
            && ["qps", "rps", "days", "months", "years"].contains(&source);
        return is_like_name.then(|| {
            format!("no line is called “{source}”, so it is read as 1 {}", singular(source))
        });
    };
    let digits = &text[..text.len() - rest.len()];
    if number.alternative.is_some()
        && digits.contains('.')
        && digits.ends_with('0')
        && !literal.percent
    {
        let decimal = digits.trim_end_matches('0').trim_end_matches('.');
        return Some(format!(
            "“{digits}” is read as {decimal}: for thousands, write {}",
            digits.replace('.', ",")
        ));
    }
    if rest == "B" && literal.low < 10.0 && (digits == "1" || digits.contains('.')) {
        return Some(format!("“{text}” is read as bytes: for billions, write {digits} billion"));
    }
    let has_noun = literal.unit.dim.nouns().next().is_some();
    if let Some(noun) = rest.split([' ', '/']).find(|word| has_noun && hides_number(word)) {
        return Some(format!("“{noun}” is read as one word: put an operator before its number"));
    }
    let may_be_size = rest.trim_start().starts_with("B ")
        && literal.low >= LIKELY_BYTES
        && literal.unit.dim.is_count();
    (may_be_size && !has_data).then(|| {
        format!("“{digits} B” is read as {digits} billion: for a size, write {digits} bytes")
    })
}

/// As `users5` and `day2h` do, but not `tier1` or `S3`.
fn hides_number(noun: &str) -> bool {
    let Some((word, _)) = noun.split_once(|letter: char| letter.is_ascii_digit()) else {
        return false;
    };
    noun != "s3" && (word.ends_with(['s', 'x']) || units::unit(word).is_some())
}

/// As in `1/2 GB`.
fn fraction_before_unit(source: &str) -> Option<String> {
    let (before, word) = source.rsplit_once(' ')?;
    let fraction = before.rsplit(' ').next()?;
    let is_proper = matches!(fraction.as_bytes(), [above @ b'1'..=b'3', b'/', below @ b'2'..=b'4'] if above < below);
    units::unit(word).filter(|_| is_proper)?;
    Some(format!(
        "“{fraction} {word}” divides by {word}: for a part of it, write {fraction} × 1 {word}"
    ))
}

/// Finds a number in what was taken for a remark, as in `10 TB (3 replicas)`.
fn unused_number(line: &Line, nodes: &[&Expr]) -> Option<String> {
    let is_used = |at: usize| {
        let is_operand = |node: &&&Expr| matches!(node.kind, Kind::Literal(_) | Kind::Name(_));
        nodes.iter().filter(is_operand).any(|node| (node.from..node.to).contains(&at))
    };
    let text = line.calculation();
    let is_unused = |at: &usize| {
        let begins_word =
            text[..*at].trim_end_matches('x').ends_with([' ', '(', '~', '×', '*', '+', '/', '$']);
        begins_word
            && !text[..=*at].ends_with("in 1")
            && !is_used(line.parts.calculation.start + at)
    };
    let at = text
        .match_indices(|letter: char| letter.is_ascii_digit())
        .map(|(at, _)| at)
        .find(is_unused)?;
    let number = text[at..].split([' ', ')']).next()?;
    Some(format!(
        "“{number}” is not part of the result: put an operator before it, or # before the remark"
    ))
}

/// Finds an operator that was taken for a bullet or for the start of a remark.
fn unused_operator(line: &Line) -> Option<String> {
    let is_number =
        |text: &str| Number::parse(text.trim_end_matches('%'), Separators::Typed).is_ok();
    let before = line.text.get(..line.parts.calculation.start)?.trim();
    if ["+", "-", "*"].contains(&before) && is_number(line.calculation()) {
        return Some(format!(
            "“{before}” is read as a bullet: to go on from a line, write its name first"
        ));
    }
    let after = line.text.get(line.parts.calculation.end..)?.trim().strip_prefix("//")?;
    is_number(after).then(|| "“//” begins a remark: to divide, write /".into())
}
