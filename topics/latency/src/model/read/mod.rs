//! Reads one line of a request's path, such as `db 5 ms`.
//!
//! `token` splits the line, `phrase` joins what belongs together, and `names` sets aside the
//! numbers in the step's name. `sum` and `product` must then use every operand and operator that is
//! left, or return a `Problem`.

mod describe;
mod hit_ratio;
mod known;
mod limits;
mod list;
mod mentions;
mod names;
mod phrase;
mod problem;
mod product;
mod rewrite;
mod step;
mod sum;
pub mod table_row;
#[cfg(test)]
mod tests;
mod token;
mod value;
pub mod vocabulary;

pub use known::is_new_name;
pub use limits::Limits;
pub use mentions::{Mention, after_label, find as find_mentions};
pub use problem::Problem;
pub use rewrite::around_amount;
pub use step::{Amount, Step};
pub use value::Value;

use super::numbers::NumberSet;
use super::path::{Distribution, MOST_TIMES};
use super::show::{SECOND, time};
use hit_ratio::split_hit_ratio;
use problem::Span;
use quantity::{Notation, Unit};
use std::ops::Range;
use sum::Parser;
use token::{Kind, Token, at, before, has, span_of};
use value::copies;

/// All runs of a step together may take at most this many ns.
const LONGEST: f64 = MOST_TIMES as f64 * 3_600.0 * SECOND;

/// Reads a single time with its unit. Returns it in ns.
pub fn time_ns(text: &str) -> Option<f64> {
    let time = Notation::typed(&[]).parse(text).ok()?;
    time.unit?
        .convert(time.number.value, Unit::NANOSECOND)
        .filter(|ns| (0.0..=LONGEST).contains(ns))
}

/// Reads a line by itself.
pub fn step(text: &str, numbers: NumberSet) -> Option<Step> {
    line(without_remark(text), &[], &Limits::default(), numbers).ok()
}

/// The tokens after a line's label.
fn value_tokens<'a>(text: &'a str, mentions: &[Mention]) -> Result<Vec<Token<'a>>, Problem> {
    mentions::check(text, mentions)?;
    let start = after_label(text);
    let mut tokens = token::tokens_with(text, mentions)?;
    tokens.retain(|it| it.span.start >= start);
    Ok(tokens)
}

/// Reads a line that is no step, such as `size = 2 MB`.
pub fn value(text: &str, mentions: &[Mention], numbers: NumberSet) -> Option<Value> {
    let mut parser = Parser::new(text, numbers);
    parser.takes_any_unit = true;
    parser.is_formula = !mentions.is_empty();
    parser.time(&phrase::join(text, value_tokens(text, mentions).ok()?, numbers).ok()?).ok()
}

/// The times that are typed in a line, in ns. In `2 + 40 = 42 ms`, all numbers have the unit of the
/// result.
pub fn times(text: &str) -> Vec<f64> {
    let tokens = token::tokens(text).unwrap_or_default();
    let unit = sum::stated_result(&tokens)
        .filter(|(left, _)| {
            left.iter().any(|it| it.kind == Kind::Plus) && !left.iter().any(Token::is_time)
        })
        .and_then(|(_, result)| token::unit_of(result));
    let ns = |it: &Token| {
        if it.is_count() {
            unit?.convert(it.amount(), Unit::NANOSECOND)
        } else {
            it.value()?.fixed_ns()
        }
    };
    tokens.iter().filter_map(ns).collect()
}

/// The percentage that is a line's only number.
pub fn share(text: &str) -> Option<Value> {
    text.find('%')?;
    let tokens = token::tokens(text).ok()?;
    let mut values = tokens.iter().filter_map(Token::value);
    values.next().filter(|it| it.is_percent && values.next().is_none()).cloned()
}

/// The time in ns of a line such as `SLO: 99% under 200 ms`.
pub fn budget(text: &str, mentions: &[Mention], numbers: NumberSet) -> Result<f64, Problem> {
    let mut tokens = value_tokens(text, mentions)?;
    if !tokens.iter().any(Token::is_operator) && tokens.iter().any(Token::is_time) {
        tokens.retain(Token::is_time);
    }
    let time = Parser::new(text, numbers)
        .time(&phrase::join(text, tokens, numbers)?)
        .ok()
        .filter(|it| !it.varies() && it.amount * SECOND <= LONGEST);
    time.map(|it| it.fixed_ns().unwrap_or(it.amount * SECOND)).ok_or_else(|| {
        Problem::new(&(0..text.len()), "a budget needs one time, such as “budget 200 ms”")
    })
}

/// A line's limits, and its other words if it has no other number.
pub fn own_limits(text: &str, is_retried: bool) -> Option<(Limits, Option<String>)> {
    let (limits, clauses) = Limits::split(&token::tokens(text).ok()?, is_retried);
    let words = clauses.rest.iter().map(|it| it.text).collect::<Vec<_>>().join(" ");
    clauses.taken.first()?;
    Some((limits, Some(words).filter(|_| !clauses.rest.iter().any(Token::is_operand))))
}

/// Reads a line without its bullet and remark. `attached` has the limits that other lines set for
/// it.
pub fn line(
    text: &str,
    mentions: &[Mention],
    attached: &Limits,
    numbers: NumberSet,
) -> Result<Step, Problem> {
    mentions::check(text, mentions)?;
    let head = text.ends_with(':');
    let (text, share) = split_hit_ratio(text.strip_suffix(':').unwrap_or(text).trim_end(), head)?;
    let mentions = &mentions[..mentions.iter().take_while(|it| it.span.end <= text.len()).count()];
    let mut tokens = token::tokens_with(text, mentions)?;
    let mut parser = Parser::new(text, numbers);
    let start = after_label(text);
    parser.is_formula = !mentions.is_empty() && (start > 0 || mentions.len() > 1);
    let (own, clauses) = Limits::split(&tokens, false);
    let limits = own.merged(attached).filter(|it| {
        !head
            && (it.are_complete()
                || (it.budget.is_some() && !it.is_retried() && it.backoffs.is_empty()))
    });
    if limits.is_some() {
        parser.note_used(&clauses.taken);
        parser.signs.extend(clauses.taken.iter().map(|it| it.span.clone()));
        tokens = clauses.rest;
    }
    let is_defined = start > 0
        && (!mentions.is_empty()
            || (text[..start].ends_with('=')
                && at(&tokens, 1).is("=")
                && !at(&tokens, 2).is_count()
                && tokens.iter().filter(|it| it.is("=")).count() == 1));
    tokens
        .iter_mut()
        .filter(|it| is_defined && it.span.end < start)
        .for_each(|it| it.kind = Kind::Name);
    let mut tokens = phrase::join(text, tokens, numbers)?;
    let colon = names::colon(text, &tokens);
    let label = colon.and_then(|colon| text.get(..tokens[colon].span.start)).unwrap_or_default();
    let label = if is_defined { &text[..start - 1] } else { label };
    let mut step = Step { label: label.trim().into(), times: 1, share, head, ..Step::default() };
    if let Some((many, range)) = fan(&tokens, colon.map_or(0, |colon| colon + 1))? {
        step.many = many;
        parser.note_used(&tokens[range.clone()]);
        parser.signs.push(span_of(&tokens[range.clone()]));
        // The name may repeat what the line says: “3 replicas in parallel: 2 of 3 × 5 ms”.
        for (index, token) in tokens.iter_mut().enumerate() {
            if index < range.start || token.is(vocabulary::PARALLEL) {
                token.kind = Kind::Name;
            }
        }
        tokens.drain(range);
    }
    if head && share.is_none() {
        group(step, parser, &tokens)
    } else {
        names::mark_in_line(&mut tokens, colon);
        timed(step, parser, &tokens, &limits.unwrap_or_default())
    }
}

/// A remark begins with `#` or `//`, but “shard #2” has none.
pub fn without_remark(text: &str) -> &str {
    let begins_remark = |index: &usize| {
        let rest = text[*index..].trim_start();
        rest.starts_with("//")
            || rest.strip_prefix('#').is_some_and(|rest| !rest.starts_with(char::is_numeric))
    };
    &text[..text
        .match_indices([' ', '\t'])
        .map(|(index, _)| index)
        .find(begins_remark)
        .unwrap_or(text.len())]
}

/// Finds `all of 100 ×`, `first of` or `2 of 3 ×` before any other operand from the token `first`
/// on.
fn fan(tokens: &[Token], first: usize) -> Result<Option<(Amount, Range<usize>)>, Problem> {
    let begins = |index: &usize| {
        tokens[*index].is_operand()
            || (tokens[*index].is("all slowest max first fastest")
                && at(tokens, index + 1).is("of"))
    };
    let Some(start) =
        (first..tokens.len()).find(begins).filter(|index| at(tokens, index + 1).is("of"))
    else {
        return Ok(None);
    };
    let span = span_of(&tokens[start..]);
    let awaited = &tokens[start];
    let count = at(tokens, start + 2);
    let need = if awaited.is("first fastest") { Some(1) } else { None };
    if !count.is_count() {
        let lists_times = tokens.iter().filter(|it| it.is_time()).count() > 1 && !awaited.is("all");
        let has_branches = start == first && awaited.is_word() && !lists_times;
        return Ok(if has_branches {
            Some((Amount::Fan { need, of: None }, start..start + 2))
        } else {
            None
        });
    }
    if awaited.is_operand()
        && (!awaited.is_count() || (awaited.amount() > 0.0 && awaited.amount() < 1.0))
    {
        return Ok(None);
    }
    let of = copies(count.amount(), &span)?;
    let need = if awaited.is_count() {
        Some(copies(awaited.amount(), &span)?).filter(|need| *need != of)
    } else {
        need
    };
    if let Some(need) = need.filter(|need| *need > of) {
        let why =
            format!("{need} of {of} is more than there are: the first number cannot be larger");
        return Err(Problem::new(&span, &why));
    }
    let sign = start + 3 + tokens[start + 3..].iter().take_while(|it| it.is_word()).count();
    let end = if at(tokens, sign).kind == Kind::Times { sign + 1 } else { start + 3 };
    Ok(Some((Amount::Fan { need, of: Some(of) }, start..end)))
}

/// Completes a step that only groups other steps, so it may have a name and a count but no time.
fn group(mut step: Step, mut parser: Parser, tokens: &[Token]) -> Result<Step, Problem> {
    let is_parallel = product::parallel_word(tokens).is_some();
    let mut has_count = step.many != Amount::Once;
    for (index, token) in tokens.iter().enumerate() {
        if token.is_time()
            && token.value().is_some_and(|it| it.delays.iter().all(|delay| delay.origin.is_empty()))
        {
            let why =
                "a line that ends with “:” only groups others: put its own time on a line under it";
            return Err(Problem::new(&token.span, why));
        }
        let sign = [at(tokens, index + 1), before(tokens, index)]
            .into_iter()
            .find(|it| it.kind == Kind::Times);
        let repeats = has(tokens, "each repeat loop retries attempts iterations rounds")
            || token.text == "twice";
        if token.is_count() && (sign.is_some() || repeats) {
            if has_count {
                return Err(Problem::new(
                    &token.span,
                    "a group has one count: put this one on a line under it",
                ));
            }
            has_count = true;
            step.times = copies(token.amount(), &span_of(&tokens[index..]))?;
            parser.operands.push(token.span.clone());
            parser.signs.extend(sign.map(|sign| sign.span.clone()));
        }
    }
    if step.label.is_empty() {
        step.label = parser.name();
    }
    if is_parallel && step.many == Amount::Once {
        step.many = Amount::Fan { need: None, of: Some(step.times).filter(|_| has_count) };
        step.times = 1;
    }
    step.reading.words = step.working();
    if !has_count && !is_parallel && tokens.iter().any(Token::is_operand) {
        step.reading.words = format!("once, named “{}”", step.label);
    }
    step.reading.operands = parser.operands;
    Ok(step)
}

/// Completes a step that takes time itself.
fn timed<'a>(
    mut step: Step,
    mut parser: Parser<'a>,
    tokens: &[Token<'a>],
    limits: &Limits,
) -> Result<Step, Problem> {
    let whole = 0..parser.line.len();
    if matches!(step.many, Amount::Fan { of: None, .. }) {
        let why = "the number of copies is missing: write “all of 100 × 10 ms”, or end the line \
                   with “:” and indent the branches";
        return Err(Problem::new(&whole, why));
    }
    let value = match parser.time(tokens) {
        own if !limits.are_complete() => own?,
        Err(problem) if tokens.iter().any(Token::is_operand) => return Err(problem),
        own => {
            let own = own.ok().filter(|it| it.known.is_none());
            if own.is_some() && has(tokens, "jitter") {
                return Err(Problem::new(
                    &whole,
                    "jitter is not calculated: add it to the backoff",
                ));
            }
            let attempts = step.attempts.insert(limits.attempts(own.as_ref(), &whole)?);
            step.is_only_timeout = own.is_none() && !limits.is_retried();
            own.unwrap_or_else(|| Value::fixed(attempts.timeout)).attempted(attempts)
        }
    };
    let delays = if step.many == Amount::Once {
        value.delays.clone()
    } else {
        value.unrolled(1.0, &whole)?
    };
    match step.many {
        Amount::Once if value.is_parallel => {
            step.many = Amount::Fan { need: None, of: Some(value.runs) }
        }
        Amount::Once => step.times = value.runs,
        Amount::Fan { .. } => {}
    }
    if step.share.is_some()
        && (step.many != Amount::Once || (value.repetition.is_some() && value.runs == 1))
    {
        return Err(Problem::new(
            &whole,
            "a hit ratio belongs to a single step: put that step on a line of its own",
        ));
    }
    if !delays
        .iter()
        .all(|delay| (0.0..=LONGEST).contains(&(delay.time.quantile(0.99) * f64::from(step.times))))
    {
        return Err(Problem::new(&whole, "a step takes from 0 to 100,000 hours"));
    }
    (step.delays, step.origins) =
        delays.into_iter().map(|delay| (delay.time, delay.origin)).unzip();
    if step.label.is_empty() {
        step.label = parser.name();
    }
    if step.label == parser.line && matches!(step.delays.as_slice(), [Distribution::Measured(_)]) {
        step.label = step::MEASURED.into();
    }
    if step.label == parser.line && limits.is_retried() {
        step.label = "attempts".into();
    }
    step.reading = parser.reading(&value, step.many, &step.label);
    if let Some(attempts) = &step.attempts {
        step.reading.words = [
            if value.runs > 1 || step.many != Amount::Once { "each: " } else { "" },
            &attempts.words(),
        ]
        .concat();
    } else if let Some(budget) = limits.budget {
        step.reading.words = format!("its budget of {} is not added", time(budget));
    }
    if let Some(budget) = limits.budget.filter(|ns| value.amount > ns / SECOND) {
        step.doubt = Some(format!("This step is over its budget of {}.", time(budget)));
    }
    step.value = Some(value).filter(|it| !step.head && (step.many == Amount::Once || !it.varies()));
    Ok(step)
}
