//! Calculates one term of a sum, which is a product of operands. Its operators may be words or
//! missing: `10 calls @ 15 ms`, `5 MB over 100 Mbps`. Where they cannot be inferred, the `Problem`
//! says what to write.

use super::phrase::text_of;
use super::problem::{NO_TIME, Problem, Span, WHICH_UNIT};
use super::sum::Parser;
use super::token::{Kind, Token, at, before, has, span_of};
use super::value::{Value, copies};
use super::vocabulary::{EACH, FAN_OUT, PARALLEL, ROUND_TRIP, is_among, is_countable};
use super::{known, names};
use crate::model::path::MOST_TIMES;
use crate::model::reading::{Repetition, Transfer};
use crate::model::show::SECOND;
use quantity::Dimension;

const UNCLEAR_PARALLEL: &str = "it is not clear what runs in parallel: write “all of 10 × 5 ms”";
const UNCLEAR_SINGLE: &str = "may or may not include what follows: add that as a step with its \
                              own time, or begin a remark with #";
const TIMES: &str = " × ";
const OVER: &str = " ÷ ";
const POWER: &str = "^";

/// An operand with the operator before it, which is empty for the first.
type Factor<'a> = (&'a str, &'a Value);

/// The index of the word that says that something runs in parallel.
pub fn parallel_word(tokens: &[Token]) -> Option<usize> {
    (0..tokens.len()).find(|index| {
        let previous = before(tokens, *index);
        let token = &tokens[*index];
        let is_denied = has(&tokens[index.saturating_sub(2)..*index], "not no non");
        (token.is(PARALLEL) && !is_denied)
            || (token.is("once") && previous.is("at"))
            || (token.is("time") && previous.is("same"))
    })
}

impl<'a> Parser<'a> {
    /// The value of the tokens of one term.
    pub fn product(&mut self, typed: &[Token<'a>]) -> Result<Value, Problem> {
        let span = span_of(typed);

        // Without a time, the words may name a known number, as in `30 disk seeks`.
        let needs_time =
            !typed.iter().any(|token| token.is_time() || token.is_speed()) && !self.takes_any_unit;
        let resolved =
            if needs_time { known::resolved(self.line, typed, self.numbers) } else { None };
        if let Some(resolved) = &resolved {
            let is_used = |size: &Token| !resolved.iter().any(|left| left.span == size.span);
            self.described_sizes.extend(
                typed
                    .iter()
                    .filter(|token| token.is_size() && is_used(token))
                    .map(|token| token.span.clone()),
            );
        }
        let mut tokens = resolved.unwrap_or_else(|| typed.to_vec());
        self.mark_per(&mut tokens);
        names::mark_in_product(&mut tokens);

        let operand_indices: Vec<_> =
            (0..tokens.len()).filter(|index| tokens[*index].is_operand()).collect();
        let (Some(&first), Some(&last)) = (operand_indices.first(), operand_indices.last()) else {
            return Err(Problem::new(&span, NO_TIME));
        };

        self.note_used(&tokens);
        for row in tokens.iter().filter_map(|token| token.value()?.known) {
            if !self.known_rows.contains(&row) {
                self.known_rows.push(row);
            }
        }
        if needs_time
            && !tokens.iter().any(Token::is_time)
            && outer_signs(&tokens, first, last).next().is_some()
        {
            return Err(Problem::new(&span, NO_TIME));
        }
        check_outer_signs(&tokens, first, last)?;

        let fans_out = has(&tokens, FAN_OUT) && !tokens.iter().any(|token| token.text == "×");
        let is_parallel =
            (parallel_word(&tokens).is_some() || fans_out) && tokens.iter().any(Token::is_count);
        let mut factors: Vec<_> =
            tokens.iter().filter_map(|token| Some(("", token.value()?))).collect();

        // A bandwidth before a size, as in “at 1 Gbps, send 5 MB”.
        if let [(_, speed), (_, size)] = *factors.as_slice()
            && speed.is_speed()
            && size.dimension == Dimension::DATA
            && !tokens.iter().any(Token::is_operator)
        {
            return multiply_factors(&[("", size), (OVER, speed)], &span);
        }
        for (factor, pair) in factors.iter_mut().skip(1).zip(operand_indices.windows(2)) {
            factor.0 = operator(&tokens, pair[0], pair[1], is_parallel)
                .ok_or_else(|| self.missing_operator(&tokens, pair[0], pair[1]))?;
        }
        // “100 × 5 ms / 4 parallel workers” has done the division itself.
        if is_parallel && !factors.iter().any(|(sign, value)| *sign == OVER && value.is_count()) {
            self.signs.extend(parallel_word(&tokens).map(|index| tokens[index].span.clone()));
            return in_parallel(&factors, &span);
        }
        multiply_factors(&factors, &span)
    }

    /// Reads `2 ms/hop` as `2 ms per hop`, and keeps both out of the name.
    fn mark_per(&mut self, tokens: &mut [Token]) {
        let has_count = tokens.iter().any(Token::is_count);
        for index in 1..tokens.len() {
            let noun = at(tokens, index + 1);
            let is_attached = tokens[index].span.end == noun.span.start;
            let is_slash = tokens[index].kind == Kind::Over
                && (is_attached || (has_count && !at(tokens, index + 2).is_operand()));
            if tokens[index - 1].is_operand()
                && noun.is_word()
                && (is_slash || tokens[index].is("per"))
            {
                self.signs.push(tokens[index].span.start..noun.span.end);
                tokens[index].kind = Kind::Word;
                tokens[index].text = "per";
            }
        }
    }

    /// The problem with two operands that no operator connects. `left` and `right` are their
    /// indices.
    fn missing_operator(&self, tokens: &[Token], left: usize, right: usize) -> Problem {
        let span = tokens[left].span.start.min(tokens[right].span.start)..tokens[right].span.end;
        let pair = [&tokens[left], &tokens[right]];
        if tokens[left..right].iter().any(Token::is_operator) {
            return Problem::new(&span, "a number is missing between two operators");
        }

        // A time and the term's only count, as in “3 calls 20 ms” or “db 3 20 ms”.
        if let Some(count) = [left, right].into_iter().find(|index| tokens[*index].is_count())
            && let Some(time) = pair.iter().find(|token| token.is_time())
            && tokens.iter().filter(|token| token.is_count()).count() == 1
        {
            let number = &tokens[count];
            if tokens[count + 1..]
                .iter()
                .take_while(|token| token.is_word())
                .any(|token| is_countable(token.text))
            {
                if count == right && number.amount() == 1.0 {
                    return Problem::quoting(&span, time.text, UNCLEAR_SINGLE);
                }
                let choices = [" each", " in total"].map(|word| format!("{}{word}", time.text));
                let why = format!("may be for one or for all {}", number.text);
                return Problem::quoting(&time.span, time.text, &why)
                    .asking("Each, or in total?", &choices);
            }
            if count == right {
                return which_unit(number);
            }
            let choices = [
                format!("{} ×", number.text),
                format!("{} ms +", number.text),
                format!("#{}", number.text),
            ];
            let problem = Problem::quoting(
                &number.span,
                number.text,
                "may be a count, a time or a part of the name",
            );
            return problem.asking("What is this number?", &choices);
        }

        if parallel_word(tokens).is_some() {
            return Problem::new(&span, UNCLEAR_PARALLEL);
        }
        if pair.iter().all(|token| token.is_time())
            && tokens[left..right].iter().all(|token| token.kind != Kind::Name && !token.is("="))
        {
            let choices = [" +", " ||"].map(|sign| format!("{}{sign}", pair[0].text));
            let problem = Problem::quoting(
                &pair[0].span,
                pair[0].text,
                "needs an operator before the next time",
            );
            return problem.asking("In series, or in parallel?", &choices);
        }
        if pair.iter().any(|token| token.is_percent()) && pair.iter().any(|token| token.is_time()) {
            return Problem::new(
                &span,
                "a share needs an operator: write “10% × 50 ms” for the mean, or a group under \
                 “cache 1 ms, hit 90%, else:”",
            );
        }
        let why = format!(
            "and “{}” need an operator such as + or × between them; a remark begins with #",
            pair[1].text
        );
        Problem::quoting(&span, pair[0].text, &why)
    }

    /// Why these tokens, which have this value, are not a time.
    pub fn not_a_time(&self, tokens: &[Token], value: &Value) -> Problem {
        let span = span_of(tokens);
        let last = tokens.iter().rposition(Token::is_operand).unwrap_or(0);
        let number = at(tokens, last);
        let why = match value.dimension {
            Dimension::DATA => "is a size, not a time: add a bandwidth, such as “over 100 Mbps”",
            Dimension::BANDWIDTH => {
                "is a bandwidth, not a time: add a size, such as “5 MB over 100 Mbps”"
            }
            Dimension::RATE => "is a rate, not a time: write how long one takes, such as “20 ms”",
            _ => {
                if value.is_count() && number.is_count() && !tokens.iter().any(Token::is_time) {
                    return missing_unit(self.line, tokens, last);
                }
                "is not a time: check its units"
            }
        };
        Problem::quoting(&span, &value.shown, why)
    }
}

/// The indices of the operators before the `first` operand and after the `last`.
fn outer_signs(tokens: &[Token], first: usize, last: usize) -> impl Iterator<Item = usize> {
    (0..first).chain(last..tokens.len()).filter(|index| tokens[*index].is_operator())
}

/// An operator outside the operands must be the `×` of a count: “x3 20 ms”, “20 ms, 3 times”.
fn check_outer_signs(tokens: &[Token], first: usize, last: usize) -> Result<(), Problem> {
    for index in outer_signs(tokens, first, last) {
        let sign = &tokens[index];
        let follows_count = before(tokens, index).is_count() && !before(tokens, last).is_operator();
        let has_count = follows_count || at(tokens, index + 1).is_count();
        if sign.kind != Kind::Times || (!has_count && sign.text != "times") {
            return Err(Problem::quoting(&sign.span, sign.text, "needs a number on both sides"));
        }
    }
    Ok(())
}

/// Asks about a number that is not a time, although it should be. `last` is its index.
fn missing_unit(line: &str, tokens: &[Token], last: usize) -> Problem {
    let span = span_of(tokens);
    let noun = at(tokens, last + 1);
    if !noun.is_word() {
        return which_unit(at(tokens, last));
    }
    if has(tokens, ROUND_TRIP) {
        let trips = text_of(line, tokens);
        let choices = [" × 500 µs", " × 60 ms", " × 150 ms"].map(|time| format!("{trips}{time}"));
        return Problem::new(&span, "the time of one trip is missing")
            .asking("How long is one?", &choices);
    }
    if at(tokens, last + 2).is_word() {
        return Problem::new(&span, NO_TIME);
    }
    Problem::quoting(&span, noun.text, "is not a unit of time: write ns, µs, ms, s, min or h")
}

fn which_unit(number: &Token) -> Problem {
    let choices = [" ms", " µs", " ns"].map(|unit| format!("{}{unit}", number.text));
    Problem::quoting(&number.span, number.text, "has no unit").asking(WHICH_UNIT, &choices)
}

/// The operator between the neighbouring operands at two indices, written or implied. `None` if it
/// is unclear.
fn operator(tokens: &[Token], from: usize, to: usize, is_parallel: bool) -> Option<&'static str> {
    let gap = &tokens[from + 1..to];
    let mut signs = gap.iter().filter(|token| token.is_operator());
    if let Some(sign) = signs.next() {
        // A second operator is allowed only in “3 times × 5 ms”.
        if signs.any(|other| sign.text != "times" || other.kind != Kind::Times) {
            return None;
        }
        return match sign.kind {
            Kind::Times => Some(TIMES),
            Kind::Over => Some(OVER),
            Kind::Power => Some(POWER),
            _ => None,
        };
    }

    // No operator is written, so the units and the words must imply one.
    let left = &tokens[from];
    let right = &tokens[to];
    if right.is_speed() && (left.is_size() || left.is_count()) {
        return Some(OVER);
    }
    let is_adverb = |token: &Token| {
        is_among(token.text, "twice thrice double doubled triple tripled half halved")
    };
    let is_first = !tokens[..from].iter().any(Token::is_operand);
    let is_last = !tokens[to + 1..].iter().any(Token::is_operand);
    let has_outer_sign = (is_first && left.is_count() && before(tokens, from).kind == Kind::Times)
        || (is_last && right.is_count() && at(tokens, to + 1).kind == Kind::Times);
    let is_each = has(tokens, EACH) || is_parallel;
    let multiplies = if left.is_count() && right.is_time() {
        let is_named = right.value()?.known.is_some() || right.value()?.is_reference;
        let is_adjacent = gap.is_empty()
            && (right.text.starts_with('(')
                || left.text.ends_with(')')
                || is_countable(at(tokens, to + 1).text));
        let is_single = left.amount() == 1.0 && (from == 0 || has(gap, "rtt trip"));
        // “3 round trips, 20 ms RTT” names the trip twice.
        let trips = tokens[from..].iter().filter(|token| token.is(ROUND_TRIP)).count();
        is_each
            || trips > 1
            || is_named
            || is_adjacent
            || is_single
            || has(gap, "at @")
            || before(tokens, to).is("of")
    } else if left.is_time() && right.is_count() {
        is_each && is_first
    } else if left.is_size() && right.is_time() {
        at(tokens, to + 1).kind == Kind::Over
    } else {
        // As in “3 files of 2 MB” and “10% of 50 ms”.
        let counts_sizes = left.is_count()
            && right.is_size()
            && !has(tokens, "total")
            && (is_each || has(gap, "of at @"));
        counts_sizes || (left.is_percent() && has(gap, "of at @"))
    };
    if multiplies || has_outer_sign || is_adverb(left) || is_adverb(right) {
        Some(TIMES)
    } else {
        None
    }
}

/// The value of a count and a time, as in “10 parallel calls × 5 ms”.
fn in_parallel(factors: &[Factor], span: &Span) -> Result<Value, Problem> {
    let (count, each) = match *factors {
        [(_, count), (TIMES, each)] | [(_, each), (TIMES, count)]
            if count.is_count() && each.is_time() =>
        {
            (count, each)
        }
        _ => return Err(Problem::new(span, UNCLEAR_PARALLEL)),
    };
    let runs = copies(count.amount, span)?;
    let shown = format!("the slowest of {}{TIMES}{}", count.shown, each.shown);
    Ok(Value {
        runs,
        is_parallel: true,
        delays: each.unrolled(1.0, span)?,
        shown,
        repetition: None,
        ..each.clone()
    })
}

/// The product of the factors. If they are one time and plain numbers, it keeps the time's
/// distribution, and records how often it repeats.
fn multiply_factors(factors: &[Factor], span: &Span) -> Result<Value, Problem> {
    if let [(_, only)] = factors {
        return Ok((*only).clone());
    }
    let mut result = Value::calculated("", factors, span)?;
    if let [(_, size), (OVER, speed)] = factors
        && size.dimension == Dimension::DATA
        && speed.dimension == Dimension::BANDWIDTH
    {
        result.transfer = Some(Transfer { bytes: size.amount, bytes_per_second: speed.amount });
    }

    // Only a product with exactly one time can be a repetition.
    let mut times = factors.iter().filter(|(_, value)| value.is_time());
    let (Some((sign, each)), None, true) = (times.next(), times.next(), result.is_time()) else {
        if factors.iter().any(|(_, value)| value.varies()) {
            return Err(Problem::new(
                span,
                "a time that varies can only be multiplied by a number",
            ));
        }
        return Ok(result);
    };

    // Find the factor by which that time is multiplied.
    let one = Value::count(1.0);
    let others: Vec<_> = factors
        .iter()
        .map(|&(sign, value)| (sign, if value.is_time() { &one } else { value }))
        .collect();
    let count = Value::calculated("", &others, span)?.amount;
    if *sign == OVER {
        return Ok(result);
    }
    if count > 1.0 {
        result.repetition =
            Some(Repetition { count, each_ns: each.fixed_ns().unwrap_or(each.amount * SECOND) });
        result.transfer = each.transfer;
    }

    // Show `20 ms × 3` as `3 × 20 ms`.
    if let [(_, first), (TIMES, second)] = factors
        && first.is_time()
    {
        result.shown = [&second.shown, TIMES, &first.shown].concat();
    }
    // A whole count repeats the time, so that each run is sampled by itself. Any other scales it.
    let problem = match copies(count, span) {
        Ok(runs) => return Ok(Value { runs, delays: each.unrolled(1.0, span)?, ..result }),
        Err(problem) => problem,
    };
    let is_typed_zero = count == 0.0 && !factors.iter().any(|(_, value)| value.is_reference);
    if is_typed_zero || (each.varies() && count > f64::from(MOST_TIMES)) {
        Err(problem)
    } else if each.varies() {
        Ok(Value { delays: each.unrolled(count, span)?, ..result })
    } else {
        Ok(result)
    }
}
