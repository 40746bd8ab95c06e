//! Joins tokens that together are one operand or operator: `two hundred`, `divided by`, `5 to 9
//! ms`, `10 ms p99 60 ms`. Each kind of phrase has a `Rule`, and `join` passes over the line once
//! for each.

use super::known::named;
use super::problem::Problem;
use super::token::{Kind, Token, at, before, has, measure, span_of, unit_of};
use super::value::Value;
use super::vocabulary::{EACH, MEAN, VAGUE, is_countable, number_word};
use crate::model::cities::CITIES;
use crate::model::light::{self, mentions};
use crate::model::numbers::NumberSet;
use crate::model::path::Distribution;
use crate::model::percentiles::{Percentiles, median_of_log_normal};
use crate::model::show::time;
use quantity::{Dimension, Unit, magnitude};
use std::rc::Rc;

/// The number of tokens in a phrase and the kind of the token that replaces them. `None` if no
/// phrase begins here.
type Match = Result<Option<(usize, Kind)>, Problem>;
/// Looks for a phrase at one position. It gets the line, the tokens before the position, and those
/// from there on.
type Rule<'a> = &'a dyn Fn(&str, &[Token], &[Token]) -> Match;

/// The most tokens in a name of the table.
const MAX_NAME_TOKENS: usize = 6;

/// Replaces each phrase with a single token.
pub fn join<'a>(
    line: &'a str,
    mut tokens: Vec<Token<'a>>,
    numbers: NumberSet,
) -> Result<Vec<Token<'a>>, Problem> {
    let name: Rule = &|line, earlier, rest| full_name(line, earlier, rest, numbers);
    let rules: [Rule; 7] =
        [&fibre, name, &spelt_number, &spelt_operator, &refuse_ambiguous, &range, &percentiles];
    for rule in rules {
        let mut joined = Vec::new();
        let mut rest = tokens.as_slice();
        while let Some(first) = rest.first() {
            let (length, kind) =
                rule(line, &joined, rest)?.unwrap_or_else(|| (1, first.kind.clone()));
            let (phrase, after) = rest.split_at(length.clamp(1, rest.len()));
            joined.push(Token { kind, text: text_of(line, phrase), span: span_of(phrase) });
            rest = after;
        }
        tokens = joined;
    }
    Ok(tokens)
}

pub fn text_of<'a>(line: &'a str, tokens: &[Token]) -> &'a str {
    line.get(span_of(tokens)).unwrap_or_default()
}

fn operand(length: usize, value: Value) -> Match {
    Ok(Some((length, Kind::Operand(Rc::new(value)))))
}

/// Whether an operand may begin here: at the start or after an operator, and not in the label.
fn begins_operand(earlier: &[Token], rest: &[Token]) -> bool {
    let may_precede = |token: &Token| {
        token.is_operator() || token.is_count() || token.kind == Kind::Open || token.is(": = ,")
    };
    earlier.last().is_none_or(may_precede) && !has(rest, ":")
}

/// The time of light between two cities, as in `fibre London – Sydney`.
fn fibre(line: &str, earlier: &[Token], rest: &[Token]) -> Match {
    if !at(rest, 0).is("fibre fiber") || !begins_operand(earlier, rest) {
        return Ok(None);
    }
    let length = rest
        .iter()
        .take_while(|token| !matches!(token.kind, Kind::Plus | Kind::Times | Kind::Close))
        .count();
    let span = span_of(&rest[..length]);
    let route = &rest[1..length];
    let text = text_of(line, route);
    if route.iter().any(Token::is_operand) && !CITIES.iter().any(|city| mentions(text, city.name)) {
        return Ok(None);
    }
    if route.iter().any(Token::is_time) {
        return Err(Problem::new(
            &span,
            "the time of a fibre follows from its length: leave the time out",
        ));
    }
    let (time, origin) = light::fibre(text).map_err(|why| Problem::new(&span, &why))?;
    operand(length, Value::time(time, origin))
}

/// A name of the table that has a size or a comma in it, such as “SSD random read, 4 KiB”.
fn full_name(line: &str, earlier: &[Token], rest: &[Token], numbers: NumberSet) -> Match {
    if !at(rest, 0).is_word() || !begins_operand(earlier, rest) {
        return Ok(None);
    }
    for length in (2..=MAX_NAME_TOKENS.min(rest.len())).rev() {
        let (name, after) = rest.split_at(length);
        let ends =
            |next: &Token| next.kind == Kind::Plus || (next.is(",") && at(after, 1).is_word());
        if (after.first().is_none_or(ends) || after.iter().all(|token| token.kind == Kind::Close))
            && name.iter().any(|token| token.is_size() || token.is(","))
            && let Some(value) =
                named(text_of(line, name)).and_then(|row| Value::of_row(row, numbers))
        {
            return operand(length, value);
        }
    }
    Ok(None)
}

/// A number in words, or a unit without a number. Words are a number only where they count
/// something, so not in “two phase commit”.
fn spelt_number(line: &str, earlier: &[Token], rest: &[Token]) -> Match {
    let previous = before(earlier, earlier.len());
    let first = at(rest, 0);
    let unit_at = |index: usize| {
        let word = at(rest, index).text;
        if word.len() > 1 { Unit::named(word) } else { None }
    };

    // The unit of “2 ms per MB”.
    if (previous.is("per") || previous.kind == Kind::Over)
        && let Some(unit) = unit_at(0).filter(|unit| unit.dimension == Dimension::DATA)
    {
        return operand(1, measure(1.0, Some(unit), first.text));
    }
    // The unit of “(20 + 5) ms”.
    if previous.kind == Kind::Close
        && before(earlier, earlier.len() - 1).is_count()
        && let Some(unit) = unit_at(0)
    {
        return operand(1, measure(1.0, Some(unit), first.text));
    }
    // Multiples and fractions: “twice”, “half of”, “a third of”.
    let scales = at(rest, 1).is_operand() || at(rest, 1).is("of a an the") || rest.len() == 1;
    for (words, before_operand, factor) in [
        ("twice doubled", "double", 2.0),
        ("thrice tripled", "triple", 3.0),
        ("halved", "half", 0.5),
    ] {
        if first.is(words) || (first.is(before_operand) && scales) {
            return operand(1, Value::count(factor));
        }
    }
    for (word, parts) in [("third", 3.0), ("quarter", 4.0), ("fifth", 5.0), ("tenth", 10.0)] {
        if first.is(word) && at(rest, 1).is("of") {
            return operand(1, Value::count(1.0 / parts));
        }
    }
    let (number, length) = number_in_words(rest);
    if length == 0 {
        return Ok(None);
    }
    let after = rest.get(length..).unwrap_or_default();
    // “A second call 5 ms” has its time elsewhere.
    if let Some(unit) = unit_at(length)
        && (number > 1.0 || !at(after, 1).is_word())
    {
        return operand(
            length + 1,
            measure(number.max(1.0), Some(unit), text_of(line, &rest[..=length])),
        );
    }

    let counts =
        after.iter().take_while(|token| token.is_word()).any(|token| is_countable(token.text))
            || has(after, EACH);
    let next = at(after, 0);
    let multiplies = previous.is_operator()
        || previous.is("times by of")
        || next.kind == Kind::Times
        || next.is("of at @");
    let counts_times = next.is_operand() && at(after, 1).is_word();
    if number > 1.0 && (counts || multiplies || counts_times) && !next.is("way phase factor") {
        return operand(length, Value::count(number));
    }
    Ok(None)
}

/// The number with which the tokens begin, such as “a dozen” or “two hundred fifty”, and how many
/// tokens it has. A lone “a” has one token and the value 0.
fn number_in_words(tokens: &[Token]) -> (f64, usize) {
    let mut number = 0.0;
    let mut length = if at(tokens, 0).is("a an") { 1 } else { 0 };
    while let Some(word) = tokens.get(length).filter(|word| word.is_word() && word.text.len() > 2) {
        let factor = if word.is("dozen") { Some(12.0) } else { magnitude(word.text) };
        // A plural such as “hundreds” is no exact number.
        let factor = factor.filter(|factor| *factor > number && !word.text.ends_with('s'));
        match (number_word(word.text), factor) {
            (Some(more), _) if number == 0.0 || (number >= 20.0 && more < number) => number += more,
            (_, Some(factor)) => number = f64::max(number, 1.0) * factor,
            _ => break,
        }
        length += 1;
    }
    (number, length)
}

/// An operator in words, such as “plus” or “divided by”.
fn spelt_operator(_: &str, earlier: &[Token], rest: &[Token]) -> Match {
    let first = at(rest, 0);
    let next = at(rest, 1);
    let follows_operand = earlier.iter().any(Token::is_operand);
    let is_times = before(earlier, earlier.len()).is_operand()
        || next.is_count()
        || (follows_operand && next.is_operand());
    Ok(if first.is("plus") {
        Some((1, Kind::Plus))
    } else if first.is("minus less") && follows_operand && !next.is("than") {
        Some((1, Kind::Minus))
    } else if first.is("times") && is_times {
        Some((1, Kind::Times))
    } else if first.is("multiplied") && next.is("by") {
        Some((2, Kind::Times))
    } else if first.is("divided") && next.is("by") {
        Some((2, Kind::Over))
    } else if first.is("per") && next.is_operand() && follows_operand {
        Some((1, Kind::Over))
    } else {
        None
    })
}

/// Refuses phrases that have more than one meaning, such as “each way”, “3-5 calls” and “10 ± 2
/// ms”. It never matches.
fn refuse_ambiguous(line: &str, earlier: &[Token], rest: &[Token]) -> Match {
    match rest {
        [each, way, ..] if each.is("each both") && way.is("way ways direction directions") => {
            if !earlier.iter().any(Token::is_time)
                || earlier.iter().chain(rest).any(|token| token.kind == Kind::Times)
            {
                return Ok(None);
            }
            let problem = Problem::quoting(
                &span_of(&rest[..2]),
                text_of(line, &rest[..2]),
                "may count once or twice",
            );
            Err(problem.asking("There and back?", &["× 2".into(), "one way".into()]))
        }
        [low, dash, high, next, ..]
            if low.is_count()
                && high.is_count()
                && low.amount() < high.amount()
                && (dash.kind == Kind::Minus || dash.is("to .."))
                && (next.kind == Kind::Times || is_countable(next.text)) =>
        {
            let problem = Problem::new(&span_of(&rest[..3]), "a count cannot be a range");
            Err(problem.asking("How many?", &[low.text.into(), high.text.into()]))
        }
        [word, ..]
            if word.is("faster speedup")
                && earlier.iter().any(|token| token.kind == Kind::Times) =>
        {
            Err(Problem::quoting(
                &word.span,
                word.text,
                "is not calculated: divide the time, such as “100 ms / 2”",
            ))
        }
        [word, ..] if word.is(VAGUE) && !earlier.iter().chain(rest).any(Token::is_count) => {
            let is_count = has(earlier, EACH) || has(rest, EACH) || has(rest, "times @ at");
            if is_count {
                Err(Problem::quoting(&word.span, word.text, "is not a number: write how many"))
            } else {
                Ok(None)
            }
        }
        [_, sign, ..] if sign.is("± +- +/-") => {
            let span = span_of(&rest[..rest.len().min(3)]);
            let problem =
                Problem::quoting(&span, sign.text, "may be a range or a standard deviation");
            Err(match ends(at(rest, 0), at(rest, 2)).filter(|(middle, spread)| middle > spread) {
                Some((middle, spread)) => {
                    let choices = [(middle - spread, " to "), (middle, " p99 ")];
                    problem.asking(
                        "Which spread?",
                        &choices.map(|(low, word)| time(low) + word + &time(middle + spread)),
                    )
                }
                None => problem,
            })
        }
        _ => Ok(None),
    }
}

/// Two times in ns, of which the first may leave its unit to the second.
fn ends(first: &Token, last: &Token) -> Option<(f64, f64)> {
    first.value().filter(|value| !value.is_reference)?;
    let high = last.value().filter(|value| !value.is_reference)?.fixed_ns()?;
    let low = if first.is_count() {
        unit_of(last)?.convert(first.amount(), Unit::NANOSECOND)
    } else {
        first.value()?.fixed_ns()
    };
    Some((low?, high))
}

/// A log-uniform range of times, such as `5 to 9 ms`.
fn range(_: &str, earlier: &[Token], rest: &[Token]) -> Match {
    let [first, sign, last, ..] = rest else { return Ok(None) };
    let Some((low, high)) = ends(first, last) else { return Ok(None) };
    let previous = before(earlier, earlier.len());
    // “10-20 ms” and “10 ms - 20 ms” are ranges. “HTTP 2 - 5 ms” and “9 ms + 1 ms - 2 ms” are not.
    let is_dash = match sign.kind {
        Kind::Minus if sign.text.contains(char::is_alphabetic) => false,
        Kind::Minus if first.is_count() => {
            first.span.end == sign.span.start || (low < high && !previous.is_word())
        }
        Kind::Minus
            if low <= high && first.span.end == sign.span.start && previous.kind == Kind::Times =>
        {
            true
        }
        Kind::Minus if low < high && previous.kind == Kind::Times => {
            let problem = Problem::quoting(&sign.span, sign.text, "may be a range or a difference");
            return Err(problem.asking("Range, or difference?", &["to".into(), "minus".into()]));
        }
        Kind::Minus => {
            low <= high && (!previous.is_operator() || !earlier.iter().any(Token::is_operand))
        }
        _ => false,
    };
    if !(is_dash || sign.is(".. ... … to") || (sign.is("and") && previous.is("between"))) {
        return Ok(None);
    }

    let span = span_of(&rest[..3]);
    if low <= 0.0 {
        return Err(Problem::new(&span, "a range has to begin above 0"));
    }
    if low > high {
        return Err(Problem::new(&span, "the range runs backwards: write the shorter time first"));
    }
    operand(3, Value::time(Distribution::LogUniform(low, high), String::new()))
}

/// A time in ns or a percentile from 0 to 1, and the number of tokens up to its end.
#[derive(Clone, Copy)]
enum Mark {
    Time(f64, usize),
    Share(f64, usize),
}

/// The share that stands for the mean among percentiles. It sorts before them.
const MEAN_SHARE: f64 = -1.0;

/// The times and percentiles with which the tokens begin.
fn marks(tokens: &[Token]) -> Vec<Mark> {
    let mut marks = Vec::new();
    for (index, token) in tokens.iter().enumerate() {
        let is_filler = token
            .is(", ; : = < ≤ at @ in is of and with a but typical typically latency")
            || matches!(token.kind, Kind::Open | Kind::Close | Kind::Over);
        // In “10% of 50 ms” and “5 ms 10%”, the percentage is no percentile.
        let is_percentile =
            token.is_percent() && !at(tokens, 0).is_time() && !at(tokens, index + 1).is("of at @");

        if let Kind::Percentile(share) = token.kind {
            marks.push(Mark::Share(share, index + 1));
        } else if let Some(ns) = token.value().and_then(Value::fixed_ns) {
            marks.push(Mark::Time(ns, index + 1));
        } else if token.is(MEAN) {
            marks.push(Mark::Share(MEAN_SHARE, index + 1));
        } else if is_percentile {
            marks.push(Mark::Share(token.amount(), index + 1));
        } else if !is_filler || index == 0 {
            break;
        }
    }
    marks
}

/// A distribution given by percentiles, such as `10 ms p99 60 ms` or `p50 1 ms, p90 4 ms`.
fn percentiles(_: &str, earlier: &[Token], rest: &[Token]) -> Match {
    use Mark::{Share, Time};
    if !rest.iter().any(|token| matches!(token.kind, Kind::Percentile(_)) || token.is_percent()) {
        return Ok(None);
    }
    let marks = marks(rest);
    let mut points = Vec::new();
    let mut length = 0;

    // A first time without a percentile of its own is the median.
    let bare_median = match marks.as_slice() {
        [Time(ns, _), Time(..), Share(share, _)] if *share > 0.5 => Some(*ns),
        [Time(ns, _), Share(share, _), Time(..), ..]
            if *share != 0.5 && *share != MEAN_SHARE && matches!(marks.last(), Some(Time(..))) =>
        {
            Some(*ns)
        }
        _ => None,
    };
    let bare_share = if has(earlier, MEAN) { MEAN_SHARE } else { 0.5 };
    points.extend(bare_median.map(|ns| (bare_share, ns)));

    // The other marks come in pairs, in either order. `points` stays sorted by share.
    for pair in marks[points.len()..].chunks(2) {
        let ([Share(share, _), Time(ns, end)] | [Time(ns, _), Share(share, end)]) = *pair else {
            break;
        };
        points.insert(points.iter().filter(|(earlier, _)| *earlier < share).count(), (share, ns));
        length = end;
    }
    let count = |kind: Kind| rest[..length].iter().filter(|token| token.kind == kind).count();
    // The phrase `10 ms (p99 60 ms)` includes its closing bracket.
    if count(Kind::Open) > count(Kind::Close) && at(rest, length).kind == Kind::Close {
        length += 1;
    }
    let first = at(rest, 0);
    let fail = |why: &str| Err(Problem::new(&span_of(&rest[..length.max(1)]), why));
    // Beside a median, a mean is not needed. Otherwise it gives the median.
    let mut is_log_normal = bare_median.is_some();
    if let [(MEAN_SHARE, mean), ..] = points[..] {
        points.remove(0);
        let Some(&(share, ns)) = points.last() else { return Ok(None) };
        if !points.iter().any(|(share, _)| *share == 0.5) {
            let Some(median) = median_of_log_normal(mean, share, ns) else {
                return fail(
                    "no log-normal time has this mean and this percentile: give the median",
                );
            };
            points.insert(points.partition_point(|(share, _)| *share < 0.5), (0.5, median));
            is_log_normal = true;
        }
    }
    let time = match *points.as_slice() {
        [] if first.kind == Kind::Percentile(0.5) => return Ok(Some((1, Kind::Word))),
        [] if !matches!(first.kind, Kind::Percentile(_)) => return Ok(None),
        [_] if first.is_percent() => return Ok(None),
        [(0.5, ns)] => Distribution::Fixed(ns),
        [] | [_] => {
            return fail("a percentile needs its time and the median, such as “10 ms p99 60 ms”");
        }
        [(low, _), (high, _)] if first.is_percent() && quantity::whole(low + high) == Some(1) => {
            return fail(
                "these may be percentiles or weights: write “p10 1 ms p90 5 ms” or “10% × 1 ms + \
                 90% × 5 ms”",
            );
        }
        [(0.5, median), (0.99, p99)] if p99 < median => {
            return fail(
                "the 99th percentile is below the median: write the larger time after “p99”",
            );
        }
        [(0.5, median), (0.99, p99)] if is_log_normal && median > 0.0 => {
            Distribution::LogNormal(median, p99)
        }
        _ => {
            if points.windows(2).any(|pair| pair[0].0 == pair[1].0) {
                return fail("a percentile is given twice");
            }
            let Some(known) = Percentiles::new(points) else {
                return fail("the times must be above 0, and rise with their percentiles");
            };
            Distribution::Measured(Rc::new(known))
        }
    };
    operand(length, Value::time(time, String::new()))
}
