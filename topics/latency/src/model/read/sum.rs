//! The top level of a line's calculation: brackets, functions, and terms that are added or run in
//! parallel, as in `5 ms + max(10 ms, 20 ms)`. `product` calculates each term.

use super::known;
use super::list::{self, Term};
use super::problem::{NO_TIME, Problem, Span};
use super::product::parallel_word;
use super::token::{Kind, Token, at, before, has, measure, span_of, unit_of};
use super::value::Value;
use super::vocabulary::{AND, EACH, FUNCTIONS, PHASES, THEN};
use crate::model::numbers::NumberSet;
use crate::model::show::{SECOND, time};
use estimate::notepad::agrees;
use sim::spelling::Lowercase;

const PLUS: &str = " + ";
const MINUS: &str = " − ";

/// Calculates a line, and records which parts of it the calculation uses. The rest is the step's
/// name.
#[derive(Default)]
pub struct Parser<'a> {
    pub line: &'a str,
    pub numbers: NumberSet,
    /// The known numbers that the line uses.
    pub known_rows: Vec<usize>,
    /// Whether the line may be any value, and not only a time.
    pub takes_any_unit: bool,
    /// In a formula, `+` is never a part of the name.
    pub is_formula: bool,
    /// The numbers that were used.
    pub operands: Vec<Span>,
    /// The operators and other text that the calculation used, and that the name leaves out.
    pub signs: Vec<Span>,
    /// Operands that also stay in the name, as in “read 30 MB from disk”.
    pub described_sizes: Vec<Span>,
    /// Whether the line lists parts of its time, which are not added.
    pub has_parts: bool,
    /// Brackets and functions that have become one operand.
    groups: Vec<Span>,
}

impl<'a> Parser<'a> {
    pub fn new(line: &'a str, numbers: NumberSet) -> Self {
        Parser { line, numbers, ..Parser::default() }
    }

    /// The value of a whole line. If the line states its result (`2 × 5 ms = 10 ms`), that is
    /// checked.
    pub fn time(&mut self, tokens: &[Token<'a>]) -> Result<Value, Problem> {
        if tokens.is_empty() {
            return Err(Problem::new(&(self.line.len()..self.line.len()), NO_TIME));
        }
        let mut flat = self.without_brackets(tokens)?;
        if let Some(colon) = list::colon_before_parts(&flat) {
            self.has_parts = true;
            self.signs.push(span_of(&flat[colon..]));
            flat.truncate(colon);
        }
        let (flat, claimed) = match stated_result(&flat) {
            Some((left, result)) if self.is_checked(left, result) => (left, Some(result)),
            _ => (flat.as_slice(), None),
        };
        let mut value = self.sum(flat)?;
        // In `2 + 40 = 42 ms`, the numbers take the unit of the result.
        if let Some(claimed) = claimed
            && value.is_count()
        {
            value = Value { shown: value.shown, ..measure(value.amount, unit_of(claimed), "") };
        }
        if let Some(claimed) = claimed
            && value.is_time()
        {
            if !agrees(claimed.amount(), value.amount) {
                let why = format!("is not the result, which is {}", time(value.amount * SECOND));
                return Err(Problem::quoting(&claimed.span, claimed.text, &why));
            }
            self.signs.push(claimed.span.start..span_of(tokens).end);
        }

        if self.takes_any_unit {
            return Ok(value);
        }
        if !value.is_time() {
            return Err(self.not_a_time(flat, &value));
        }
        if value.amount < 0.0 {
            return Err(Problem::new(&span_of(tokens), "a time cannot be negative"));
        }
        Ok(value)
    }

    /// Whether `left = result` is a calculation with its result. If not, `left` ends with the name
    /// of that time, as in `db = 5 ms`.
    fn is_checked(&self, left: &[Token<'a>], result: &Token) -> bool {
        if is_timed(left) && (before(left, left.len()).is_operand() || has(left, EACH)) {
            return true;
        }
        let Ok(value) = Parser::new(self.line, self.numbers).sum(left) else { return false };
        let amount = if value.is_count() {
            measure(value.amount, unit_of(result), "").amount
        } else {
            value.amount
        };
        // In `dns = 5 ms + query = 10 ms`, each term has its own time.
        let is_sum = value.shown.contains(PLUS) && !(value.known.is_some() && is_timed(left));
        let is_calculated = left.iter().any(Token::is_operator) && agrees(result.amount(), amount);
        (value.is_time() || value.is_count()) && (is_sum || is_calculated)
    }

    /// Records the typed numbers and the operators among these tokens as used.
    pub fn note_used(&mut self, tokens: &[Token]) {
        for token in tokens {
            let is_typed = |value: &Value| {
                value.known.is_none() && value.delays.iter().all(|delay| delay.origin.is_empty())
            };
            if token.is_operator() || self.groups.contains(&token.span) {
                self.signs.push(token.span.clone());
            } else if token.value().is_some_and(is_typed) {
                self.operands.push(token.span.clone());
            }
        }
    }

    /// Replaces each calculation in brackets with its value. Other brackets are punctuation.
    fn without_brackets(&mut self, tokens: &[Token<'a>]) -> Result<Vec<Token<'a>>, Problem> {
        let mut flat: Vec<Token> = Vec::new();
        for token in tokens {
            flat.push(token.clone());
            if token.kind != Kind::Close {
                continue;
            }
            match flat.iter().rposition(|token| token.kind == Kind::Open) {
                Some(open) => self.close(&mut flat, open)?,
                None if flat.iter().any(Token::is_operand) => {
                    return Err(Problem::quoting(&token.span, token.text, "closes no bracket"));
                }
                None => {}
            }
        }
        match flat.iter().find(|token| token.kind == Kind::Open) {
            Some(open) => Err(Problem::quoting(&open.span, open.text, "is not closed")),
            None => Ok(flat),
        }
    }

    /// Resolves the brackets from `open` to the last token.
    fn close(&mut self, flat: &mut Vec<Token<'a>>, open: usize) -> Result<(), Problem> {
        let previous = before(flat, open);
        let inner = &flat[open + 1..flat.len() - 1];
        let operands = inner.iter().filter(|token| token.is_operand()).count();
        let has_sign = inner.iter().any(Token::is_operator);
        let is_attached = previous.span.end == flat[open].span.start;
        let is_call = previous.is(FUNCTIONS)
            && (operands > 1 || (is_attached && !inner.is_empty()))
            && !(previous.is("log") && inner.iter().any(Token::is_time));
        let is_factor = (open == 0 && has_sign && !inner.iter().any(Token::is_count))
            || (previous.is_operator() && previous.kind != Kind::Minus);
        let has_times = inner.iter().any(|token| token.is_time() || token.is_speed());

        // A remark such as “(was 80 ms)” is a part of the name.
        if open > 0
            && at(inner, 0)
                .is("was previously formerly before instead down vs saves includes including incl")
        {
            flat[open..].iter_mut().for_each(|token| token.kind = Kind::Name);
            return Ok(());
        }
        // In `640 ms (views 90 ms, db 510 ms)`, the brackets have parts of the time.
        let mut times = inner.iter().filter(|token| token.is_time()).peekable();
        let has_parts = previous.is_time()
            && times.peek().is_some()
            && times.all(|part| part.amount() <= previous.amount())
            && !at(inner, 0).is_operator()
            && !has(inner, "plus then extra excluding excl");
        if has_parts {
            self.has_parts = true;
            self.signs.push(span_of(&flat[open..]));
            flat.truncate(open);
            return Ok(());
        }
        let is_calculation = is_call
            || is_factor
            || (operands > 1 && (has_sign || has_times))
            || (has_sign && has_times);
        if !is_calculation {
            // The brackets are punctuation. Their content is a remark, unless it affects the time.
            let matters = operands > 0
                || has(inner, EACH)
                || has(inner, "total ssd nvme")
                || parallel_word(inner).is_some();
            for token in &mut flat[open..] {
                if (!matters && open > 0) || matches!(token.kind, Kind::Open | Kind::Close) {
                    token.kind = Kind::Name;
                }
            }
            return Ok(());
        }
        // As in `3 parallel calls (10 ms, 20 ms, 30 ms)`.
        let lead = &flat[..open];
        let is_parallel_list =
            parallel_word(lead).is_some() && !lead.iter().any(Token::is_operand) && has(inner, ",");
        let start = if is_call { open - 1 } else { open };
        let span = span_of(&flat[start..]);
        let value = if is_call && !previous.is("sum") {
            self.call(previous, inner, &span)?
        } else if is_parallel_list {
            self.call(&Token { text: "max", ..previous.clone() }, inner, &span)?
        } else {
            let value = self.sum(inner)?;
            Value { shown: format!("({})", value.shown), ..value }
        };
        flat.truncate(start);
        self.groups.push(span.clone());
        flat.push(Token::operand(self.line, span, value));
        Ok(())
    }

    /// The value of a function such as `max(a, b)`. `inner` has the tokens between its brackets.
    fn call(&mut self, name: &Token, inner: &[Token<'a>], span: &Span) -> Result<Value, Problem> {
        let mut arguments = Vec::new();
        for argument in inner.split(|token| token.is(", ;")) {
            arguments.push(self.sum(argument)?);
        }
        match (name.text.lowercase().as_str(), arguments.as_slice()) {
            ("ceil" | "floor" | "round", [value]) if !value.is_count() => {
                Err(Problem::quoting(span, name.text, "rounds only a count here"))
            }
            ("parallel", _) => apply_function("max", &arguments, span),
            ("race", _) => apply_function("min", &arguments, span),
            (function, _) => apply_function(function, &arguments, span),
        }
    }

    /// Splits the tokens into terms. A sign that does not separate any becomes a plain word.
    fn terms<'t>(&self, tokens: &'t mut [Token<'a>]) -> Result<Vec<Term<'t, 'a>>, Problem> {
        let mut starts = vec![0];
        let mut start = 0;
        for index in 0..tokens.len() {
            if !may_separate(&tokens[index]) {
                continue;
            }
            if self.separates(&tokens[start..index], &tokens[index], &tokens[index + 1..])? {
                start = index + 1;
                starts.push(start);
            } else {
                tokens[index].kind = Kind::Word;
            }
        }
        starts.push(tokens.len() + 1);
        let tokens = &*tokens;
        Ok(starts
            .windows(2)
            .map(|pair| Term {
                separator: before(tokens, pair[0]),
                tokens: &tokens[pair[0]..pair[1] - 1],
            })
            .collect())
    }

    /// Whether a sign or a word ends the term `left`. If not, it is punctuation or a part of the
    /// name.
    fn separates(
        &self,
        left: &[Token<'a>],
        sign: &Token,
        rest: &[Token<'a>],
    ) -> Result<bool, Problem> {
        // In “db 5 ms, cross-AZ” and “cold start and init 2 s”, the name only describes the time.
        let adds = sign.is("then")
            || has(rest, "then")
            || (!sign.is(",") && self.numbers == NumberSet::Today);
        let may_describe = !adds && (is_timed(left) || is_timed(rest));

        // Whether the tokens name a known latency number, and are not only a label.
        let is_known = |tokens: &[Token<'a>]| {
            let is_label = may_describe
                && ((sign.kind != Kind::Plus && !sign.is("and"))
                    || has(tokens, PHASES)
                    || tokens.len() == 1)
                && !tokens.iter().any(Token::is_count)
                && known::is_new_name(super::phrase::text_of(self.line, tokens));
            !is_label && known::resolved(self.line, tokens, self.numbers).is_some()
        };

        let right = &rest[..rest.iter().take_while(|token| !may_separate(token)).count()];
        let previous = before(left, left.len());
        let next = at(rest, 0);
        let has_operand = left.iter().any(Token::is_operand);
        if sign.is_operator() && (rest.is_empty() || next.kind == Kind::Plus) {
            return Err(Problem::quoting(&sign.span, sign.text, "needs a number on both sides"));
        }
        if sign.kind == Kind::Plus {
            // In “TCP + TLS 30 ms”, the plus is a part of the name.
            let is_in_name = !has_operand && !self.is_formula && !has(left, "=") && next.is_word();
            return Ok(!left.is_empty() && (!is_in_name || is_known(left)));
        }

        if sign.kind == Kind::Minus {
            let are_alike =
                previous.value().zip(next.value()).is_some_and(|(a, b)| a.dimension == b.dimension);
            let subtracts =
                are_alike || is_timed(left) || (has_operand && is_known(left) && !has(right, EACH));
            let is_attached = sign.span.end == next.span.start || previous.is_operator();
            if !subtracts && next.is_operand() && is_attached {
                let negative_number = sign.span.start..next.span.end;
                return Err(Problem::new(&negative_number, "a time cannot be negative"));
            }
            // A dash before mere words begins a remark, but the word “minus” always subtracts.
            let has_subtrahend =
                right.iter().any(Token::is_operand) || sign.text.contains(char::is_alphabetic);
            return Ok((self.is_formula && has_operand) || (subtracts && has_subtrahend));
        }

        if sign.is("||") {
            return Ok(true);
        }

        // A comma or a word separates only if both sides have a time. “redis, 5 ms” and “query and
        // render 5 ms” have just one.
        let is_listed =
            !next.is_time() && (sign.is(", ; then") || has_operand) && !has(right, EACH);
        let left_has_time = is_timed(left) || ((is_listed || !is_timed(rest)) && is_known(left));
        let right_is_known =
            is_known(right) && (!has(left, EACH) || left.iter().any(Token::is_count));
        // In “5 ms, 3 times, db 2 ms”, the count belongs to the first term.
        let right_counts_left = at(right, 0).kind == Kind::Times
            || before(right, right.len()).kind == Kind::Times
            || (right.len() == 1 && next.is_count());
        let term = &rest[..rest.iter().take_while(|token| token.kind != Kind::Plus).count()];
        let right_has_time =
            (is_timed(term) && !right_counts_left) || (right_is_known && !sign.is("with"));
        Ok(left_has_time && !right.is_empty() && right_has_time)
    }

    /// The value of tokens without brackets: their terms added, or the longest or the shortest if
    /// they run in parallel.
    fn sum(&mut self, tokens: &[Token<'a>]) -> Result<Value, Problem> {
        let span = span_of(tokens);
        let mut copy = tokens.to_vec();
        let terms = self.terms(&mut copy)?;
        let mut values = Vec::new();
        for term in &terms {
            values.push(self.product(term.tokens)?);

            // Only the first term names the step. The words of a later one are left out of the
            // name, unless that would hide an unused number.
            if term.separator.is_operator() {
                // The first term names the step, but a number that is not used has to stay in
                // sight.
                let is_used = |token: &Token| {
                    self.operands.contains(&token.span)
                        || self.groups.contains(&token.span)
                        || self.described_sizes.contains(&token.span)
                };
                if term
                    .tokens
                    .iter()
                    .all(|token| !token.text.starts_with(char::is_numeric) || is_used(token))
                {
                    self.signs.push(term.separator.span.start..span_of(term.tokens).end);
                }
            }
        }

        list::share_unit(&terms, &mut values);
        let has_time = values.iter().any(Value::is_time);
        for (term, value) in terms.iter().zip(&values) {
            if has_time && !value.is_time() && !value.is_percent {
                return Err(self.not_a_time(term.tokens, value));
            }
        }

        if let Some(mean) = list::weighted(&terms, &values, &span) {
            return mean;
        }
        if let Some(whole) = list::whole(&terms, &values) {
            self.has_parts = true;
            return Ok(values.swap_remove(whole));
        }
        match (list::overlap(&terms, tokens)?, values.as_slice()) {
            (_, [only]) => Ok(only.clone()),
            (Some(function), _) => apply_function(function, &values, &span),
            // The last term states the result (`…, so 76 ms`), or repeats it (`…, so 3 × 76 ms`).
            (None, [earlier @ .., last]) if list::concludes(&terms) => {
                let sum = add_terms(&terms, earlier, &span)?;
                if agrees(last.amount, sum.amount) && !last.varies() {
                    Ok(sum)
                } else if last.repetition.is_some_and(|token| Some(token.each_ns) == sum.fixed_ns())
                {
                    Ok(last.clone())
                } else {
                    Err(list::question(&terms[earlier.len()]))
                }
            }
            (None, _) => match list::without_own_step(&terms, &values) {
                Some(term) => Err(list::question(term)),
                None => add_terms(&terms, &values, &span),
            },
        }
    }
}

/// Splits `a + b = 2.3 s in total` into its calculation and its result.
pub fn stated_result<'t, 'a>(tokens: &'t [Token<'a>]) -> Option<(&'t [Token<'a>], &'t Token<'a>)> {
    let equals = tokens.iter().rposition(|token| token.is("="))?;
    let mut right = tokens[equals..]
        .iter()
        .filter(|token| token.is_operand() || token.is_operator() || token.is(EACH));
    let result = right.next().filter(|token| token.is_time() && right.next().is_none())?;
    Some((&tokens[..equals], result))
}

fn may_separate(token: &Token) -> bool {
    matches!(token.kind, Kind::Plus | Kind::Minus)
        || token.is(AND)
        || token.is(THEN)
        || token.is("||")
}

/// Whether the operands are enough for a time.
fn is_timed(tokens: &[Token]) -> bool {
    let has_work = tokens.iter().any(|token| token.is_size() || token.is_count());
    tokens.iter().any(|token| token.is_time() || (token.is_speed() && has_work))
}

/// The value of a function of these arguments.
fn apply_function(function: &str, arguments: &[Value], span: &Span) -> Result<Value, Problem> {
    if arguments.iter().any(Value::varies) {
        return Err(Problem::new(
            span,
            "these times vary: write “all of:” or “first of:”, and indent them under it",
        ));
    }
    let separated = arguments
        .iter()
        .enumerate()
        .map(|(index, value)| (if index == 0 { "" } else { "; " }, value));
    Value::calculated(function, &separated.into_iter().collect::<Vec<_>>(), span)
}

/// The sum of the terms' values, each with the sign of its separator.
fn add_terms(terms: &[Term], values: &[Value], span: &Span) -> Result<Value, Problem> {
    // The first term has the empty name as its separator.
    let sign = |term: &Term| match term.separator.kind {
        Kind::Name => "",
        Kind::Minus => MINUS,
        _ => PLUS,
    };
    let signed: Vec<_> = terms.iter().map(sign).zip(values).collect();
    let mut result = Value::calculated("", &signed, span)?;

    // A plain sum keeps the distribution of each term. Otherwise a time that varies can only be
    // scaled, as in `1..9 ms + 20%`.
    if signed.iter().all(|(sign, value)| *sign != MINUS && value.is_time()) {
        result.delays.clear();
        for value in values {
            result.delays.extend(value.unrolled(1.0, span)?);
        }
    } else if values.iter().any(Value::varies) {
        result.delays = match values {
            [time, share] if share.is_percent => {
                time.unrolled(result.amount / time.amount, span)?
            }
            _ => {
                return Err(Problem::new(
                    span,
                    "a time that varies can only be added to other times",
                ));
            }
        };
    }
    Ok(result)
}
