//! The clauses of a line that limit its step: `timeout 1 s, 3 retries, backoff 1, 2, 4
//! s` and `(budget 50 ms)`.

use super::problem::{Problem, Span};
use super::token::{Kind, Token, at, before, has, span_of, unit_of};
use super::value::Value;
use super::vocabulary::{BUDGET, number_word};
use crate::model::attempts::Attempts;
use crate::model::path::Distribution;
use quantity::Unit;
use std::ops::Range;

const TIMEOUT: &str = "timeout timeouts time-out";
const BACKOFF: &str = "backoff backoffs back-off";
/// These mean a backoff only next to retries.
const WAIT: &str = "wait waits waiting delay delays sleep pause apart between after interval";
const CAP: &str = "cap capped max maximum";
const DOUBLING: &str = "exponential exponentially exp doubling doubles doubled";
const FILLERS: &str = ": = < ≤ a an of is at to up after from per each every with and then set \
                       attempt try call time base initial starting starts start fixed constant \
                       max maximum worst case worst-case no";
const MOST_RETRIES: f64 = 100.0;

/// All times are in ns.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Limits {
    pub timeout: Option<f64>,
    pub retries: Option<f64>,
    pub backoffs: Vec<f64>,
    /// Each backoff after the listed ones is this many times the one before.
    growth: Option<f64>,
    longest_backoff: Option<f64>,
    pub budget: Option<f64>,
    is_worst_case: bool,
    mentions_backoff: bool,
}

/// A line's tokens, from which clauses are taken one by one.
pub struct Clauses<'a> {
    pub rest: Vec<Token<'a>>,
    pub taken: Vec<Token<'a>>,
}

fn ns(token: &Token) -> Option<f64> {
    token.value()?.fixed_ns()
}

fn count(token: &Token) -> Option<f64> {
    let adverb = ["no", "once", "twice", "thrice"]
        .iter()
        .position(|word| token.is(word))
        .map(|it| it as f64);
    if token.is_count() { Some(token.amount()) } else { number_word(token.text).or(adverb) }
}

fn is_filler(token: &Token) -> bool {
    token.is(FILLERS)
        || token.is(DOUBLING)
        || matches!(token.kind, Kind::Open | Kind::Close | Kind::Name)
}

impl Clauses<'_> {
    /// The last of these words, also at the end of `read_timeout` or `per-try-timeout`.
    fn find(&self, words: &str) -> Option<usize> {
        let is_keyword = |it: &Token| {
            it.is(words)
                || (it.text.contains(['_', '-', '.'])
                    && Token {
                        text: it.text.rsplit(['_', '-', '.']).next().unwrap_or(""),
                        ..it.clone()
                    }
                    .is(words))
        };
        self.rest.iter().rposition(is_keyword)
    }

    fn after_fillers(&self, keyword: usize) -> usize {
        let is_skipped =
            |it: &&Token| is_filler(it) || it.is("between retries attempts tries delay");
        keyword + 1 + self.rest[keyword + 1..].iter().take_while(is_skipped).count()
    }

    /// Takes tokens, unless they are a part of a calculation.
    fn take(&mut self, range: Range<usize>) -> Option<()> {
        if before(&self.rest, range.start).is_operator() || at(&self.rest, range.end).is_operator()
        {
            return None;
        }
        self.taken.extend(self.rest.drain(range));
        Some(())
    }

    /// The time after a keyword, or else before it.
    fn time(&mut self, words: &str) -> Option<f64> {
        let keyword = self.find(words)?;
        let after = self.after_fillers(keyword);
        if let Some(time) =
            ns(at(&self.rest, after)).filter(|_| !has(&self.rest[keyword..after], "and with then"))
        {
            return self.take(keyword..after + 1).map(|()| time);
        }
        let first =
            self.rest[..keyword].iter().rposition(|it| !it.is_word() || it.is("no without"))?;
        let time = ns(&self.rest[first])?;
        self.take(first..keyword + 1).map(|()| time)
    }

    fn retries(&mut self) -> Option<f64> {
        const COUNTED: &str =
            "retries retry retried attempts tries max_retries max_attempts maxretries maxattempts";
        (0..self.rest.len()).find_map(|keyword| {
            let word = Some(self.rest[keyword].clone()).filter(|it| it.is(COUNTED))?;
            let is_times = |index: usize| {
                at(&self.rest, index).is("times") || at(&self.rest, index).kind == Kind::Times
            };
            let mut after = self.after_fillers(keyword);
            after += usize::from(is_times(after));
            let (number, range) = match count(before(&self.rest, keyword)) {
                Some(number) => (number, keyword - 1..keyword + 1),
                // “retry 2: 100 ms” says which retry.
                None if word.is("retry")
                    && self.rest.get(after)?.is_count()
                    && !is_times(after + 1)
                    && !is_times(after - 1) =>
                {
                    return None;
                }
                None => (
                    count(at(&self.rest, after))?,
                    keyword..after + 1 + usize::from(is_times(after + 1)),
                ),
            };
            self.take(range)?;
            Some(if word.is("attempts tries max_attempts maxattempts") {
                number - 1.0
            } else {
                number
            })
        })
    }

    /// A list such as `1, 2 and 4 s` after a keyword, or else before it.
    fn backoffs(&mut self, words: &str) -> Option<Vec<f64>> {
        let keyword = self.find(words)?;
        let is_listed = |it: &&Token| {
            it.is_count()
                || ns(it).is_some()
                || it.is(", and then → ->")
                || matches!(it.kind, Kind::Plus | Kind::Over)
        };
        let after = self.after_fillers(keyword);
        let listed = self.rest[after..].iter().take_while(is_listed).count();
        let range = match self.rest[after..after + listed].iter().rposition(Token::is_time) {
            Some(last) => keyword..after + last + 1,
            None => {
                let mut first = self.rest[..keyword]
                    .iter()
                    .rposition(|it| !is_filler(it))
                    .filter(|it| self.rest[*it].is_time())?;
                while first > 1 && self.rest[first - 1].kind == Kind::Over {
                    first -= 2;
                }
                first..keyword + 1
            }
        };
        let tokens = &self.rest[range.clone()];
        let unit = tokens.iter().rfind(|it| it.is_time()).and_then(unit_of);
        let times = tokens
            .iter()
            .filter(|it| it.is_operand())
            .map(|it| ns(it).or_else(|| unit?.convert(it.amount(), Unit::NANOSECOND)));
        let times = times.collect::<Option<_>>()?;
        self.take(range).map(|()| times)
    }

    /// As in `backoff 100 ms, factor 2`.
    fn growth(&mut self) -> Option<f64> {
        let keyword = self.find("factor multiplier")?;
        let after = self.after_fillers(keyword);
        let factor = count(at(&self.rest, after))?;
        self.take(keyword..after + 1).map(|()| factor)
    }

    /// Takes the words and signs that only connected the clauses.
    fn tidy(&mut self) {
        let Some(start) = self.taken.iter().map(|it| it.span.start).min() else { return };
        let first = self.rest.iter().take_while(|it| it.span.start < start).count();
        let is_connection = |it: &&Token| {
            it.is(", ; : with a an and up to max") || it.is(DOUBLING) || it.kind == Kind::Open
        };
        let first = first - self.rest[..first].iter().rev().take_while(is_connection).count();
        if !self.rest[first..].iter().any(Token::is_operand) {
            self.taken.extend(self.rest.drain(first..));
        }
    }
}

impl Limits {
    pub fn split<'a>(tokens: &[Token<'a>], is_retried: bool) -> (Limits, Clauses<'a>) {
        let mut clauses = Clauses { rest: tokens.to_vec(), taken: Vec::new() };
        let times_out = tokens
            .windows(2)
            .position(|pair| pair[0].is("time times timed timing") && pair[1].is("out"));
        if let Some(index) = times_out {
            let span = span_of(&tokens[index..index + 2]);
            clauses
                .rest
                .splice(index..index + 2, [Token { kind: Kind::Word, text: "timeout", span }]);
        }
        let mut limits = Limits {
            retries: clauses.retries(),
            timeout: clauses.time(TIMEOUT),
            ..Limits::default()
        };
        limits.is_worst_case = has(tokens, "worst worst-case");
        limits.mentions_backoff = clauses
            .find(BACKOFF)
            .is_some_and(|index| !before(&clauses.rest, index).is("no without"));
        let is_retried = is_retried || limits.retries.is_some();
        if limits.mentions_backoff || is_retried {
            limits.growth = clauses.growth().or(has(tokens, DOUBLING).then_some(2.0));
            limits.backoffs = clauses
                .backoffs(if limits.mentions_backoff { BACKOFF } else { WAIT })
                .unwrap_or_default();
        }
        if !limits.backoffs.is_empty() {
            limits.longest_backoff = clauses.time(CAP);
        }
        if clauses.rest.iter().filter(|it| it.is_time()).count() > 1 {
            limits.budget = clauses.time(BUDGET).or_else(|| clauses.time("target limit"));
            limits.timeout = limits.timeout.or_else(|| clauses.time("cap capped"));
        }
        // As in `attempt 2 times out after 1 s`.
        if at(&clauses.rest, 0).is("attempt try retry") && at(&clauses.rest, 1).is_count() {
            clauses.rest[1].kind = Kind::Name;
        }
        clauses.tidy();
        (limits, clauses)
    }

    /// `None` if both set the same limit.
    pub fn merged(&self, other: &Limits) -> Option<Limits> {
        if self
            .timeout
            .and(other.timeout)
            .or(self.retries.and(other.retries))
            .or(self.backoffs.first().and(other.backoffs.first()).copied())
            .is_some()
        {
            return None;
        }
        Some(Limits {
            timeout: self.timeout.or(other.timeout),
            retries: self.retries.or(other.retries),
            backoffs: [&self.backoffs[..], &other.backoffs].concat(),
            growth: self.growth.or(other.growth),
            longest_backoff: self.longest_backoff.or(other.longest_backoff),
            budget: self.budget.or(other.budget),
            is_worst_case: self.is_worst_case || other.is_worst_case,
            mentions_backoff: self.mentions_backoff || other.mentions_backoff,
        })
    }

    pub fn is_retried(&self) -> bool {
        self.retries.is_some() || self.backoffs.len() > 1
    }

    /// Whether they determine the attempts. Otherwise, retries are a plain count, and a backoff is
    /// a plain step.
    pub fn are_complete(&self) -> bool {
        if self.backoffs.is_empty() {
            self.timeout.is_some()
        } else {
            self.retries.is_some() || (self.timeout.is_some() && self.is_retried())
        }
    }

    fn waits(&self) -> Result<Vec<f64>, &'static str> {
        let retries = self.retries.unwrap_or(self.backoffs.len() as f64);
        if !(0.0..=MOST_RETRIES).contains(&retries) || quantity::whole(retries).is_none() {
            return Err("the number of retries must be a whole number from 0 to 100");
        }
        if self.mentions_backoff && self.backoffs.is_empty() {
            return Err("the backoff needs its time, such as “backoff 100 ms doubling” or \
                        “backoff 1, 2, 4 s”");
        }
        let listed = self.backoffs.len() as f64;
        if listed > 1.0 && (listed > retries || (listed < retries && self.growth.is_none())) {
            return Err("list one backoff for each retry; the first attempt has none");
        }
        let mut wait = 0.0;
        let next = |retry: usize| {
            wait = self.backoffs.get(retry).copied().unwrap_or(wait * self.growth.unwrap_or(1.0));
            wait.min(self.longest_backoff.unwrap_or(wait))
        };
        Ok((0..retries as usize).map(next).collect())
    }

    /// Without a time of the step or without a timeout, all attempts are made.
    pub fn attempts(&self, own: Option<&Value>, span: &Span) -> Result<Attempts, Problem> {
        let fail = |why: &str| Problem::new(span, why);
        let waits = self.waits().map_err(fail)?;
        let each = match own.map(|value| (value.delays.as_slice(), value.varies())) {
            None => None,
            Some(([only], _)) => Some(only.time.clone()),
            Some((all, false)) => {
                Some(Distribution::Fixed(all.iter().map(|it| it.time.least()).sum()))
            }
            Some(_) => {
                return Err(fail(
                    "a timeout caps one time that varies: give the others their own lines",
                ));
            }
        };
        match (each, self.timeout) {
            (Some(each), Some(timeout)) if !self.is_worst_case => {
                Ok(Attempts::new(each, timeout, waits))
            }
            (_, Some(ns)) | (Some(Distribution::Fixed(ns)), None) => {
                Ok(Attempts::all_failing(ns, waits))
            }
            _ => Err(fail("these retries need a timeout, such as “timeout 1 s”")),
        }
    }
}
