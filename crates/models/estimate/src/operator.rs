//! Reads operators, as signs (`×`) and as words (`times`, `divided by`, `at`).
//!
//! The parser is `Copy`, so a function looks ahead on a copy. `Parser::word` returns the next word
//! as `(start, end, text)` without consuming it, and the `eat…` methods consume what they match.

use super::parse::{Expr, Fault, Kind, Parser};
use super::shorthand::{self, is_among};
use super::units;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operator {
    Add,
    Subtract,
    Multiply,
    Divide,
}

/// These multiply or divide, depending on the units. They are parsed as products, and `infer`
/// decides.
pub const PREPOSITIONS: &str = "@ at for over in";

const PARTICIPLES: &str =
    "sending writing producing generating emitting uploading making storing streaming";

const WORDS: [(&str, Operator); 13] = [
    ("plus", Operator::Add),
    ("minus", Operator::Subtract),
    ("times", Operator::Multiply),
    ("multiplied by", Operator::Multiply),
    ("at", Operator::Multiply),
    ("for", Operator::Multiply),
    ("over", Operator::Multiply),
    ("in", Operator::Multiply),
    ("divided by", Operator::Divide),
    ("split across", Operator::Divide),
    ("across", Operator::Divide),
    ("every", Operator::Divide),
    ("out of", Operator::Divide),
];

impl Operator {
    pub fn join(self, left: Expr, right: Expr) -> Expr {
        let kind = match self {
            Operator::Add => Kind::Add,
            Operator::Subtract => Kind::Sub,
            Operator::Multiply => Kind::Mul,
            Operator::Divide => Kind::Div,
        };
        Expr { from: left.from, to: right.to, kind: kind(Box::new(left), Box::new(right)) }
    }
}

impl Parser<'_> {
    pub(super) fn sum_operator(&mut self) -> Option<Operator> {
        if self.eat(&["+"]) {
            Some(Operator::Add)
        } else if !self.rest().starts_with("->") && self.eat(&["-", "−", "–"]) {
            Some(Operator::Subtract)
        } else {
            self.eat_operator_word([Operator::Add, Operator::Subtract])
        }
    }

    /// Consumes an operator that multiplies or divides the operand `left`.
    pub(super) fn product_operator(&mut self, left: &Expr) -> Result<Option<Operator>, Fault> {
        if self.eat(&["*", "×", "·", "⋅", "✕", "✖", "∗", "@"])
            || self.is_bracketed_factor_next(left)
        {
            return Ok(Some(Operator::Multiply));
        }
        if self.asks_for_per_second() {
            return Ok(None);
        }
        if self.eat(&["/", "÷"]) || self.eat_word("per") || self.eat_ratio() {
            return Ok(Some(Operator::Divide));
        }
        if let Some(to) = self.end_of_x() {
            self.at = to;
            if self.rest().trim().is_empty() {
                let why = "“x” means ×, but no number follows: add one, or leave out the “x”";
                return Err(Fault { from: to - 1, to, why: why.into() });
            }
            return Ok(Some(Operator::Multiply));
        }
        if let Some((from, to, "of")) = self.word() {
            self.at = to;
            // After a number, “of” is only accepted in `20% of users` and `1M rows of 2 KB`.
            if let Kind::Literal(literal) = &left.kind {
                let dim = &literal.unit.dim;
                let is_share = literal.percent || (literal.high <= 1.0 && dim.is_plain());
                let counts_sizes = dim.is_count() && !dim.is_plain() && self.is_size_next();
                if !is_share && !counts_sizes {
                    let why = "“of” takes a share, such as 20% of users: to multiply, write ×";
                    return Err(Fault { from, to, why: why.into() });
                }
            }
            return Ok(Some(Operator::Multiply));
        }
        Ok(self.eat_operator_word([Operator::Multiply, Operator::Divide]))
    }

    fn eat_operator_word(&mut self, wanted: [Operator; 2]) -> Option<Operator> {
        let (operator, end) =
            self.operator_word().filter(|(operator, _)| wanted.contains(operator))?;
        self.at = end;
        Some(operator)
    }

    /// The operator that the next words spell, and where they end. Without an operand, as in
    /// `at peak`, there is none.
    pub(super) fn operator_word(&self) -> Option<(Operator, usize)> {
        let mut ahead = *self;
        ahead.space();

        // As in `50,000 devices each sending 200 bytes`.
        let mut verb = ahead;
        verb.eat_word("each");
        if let Some((_, to, word)) = verb.word()
            && is_among(word, PARTICIPLES)
        {
            verb.at = to;
            verb.space();
            return verb.is_digit().then_some((Operator::Multiply, verb.at));
        }
        // As in `with 3 replicas` and `with 20% overhead`.
        if ahead.eat_word("with") {
            let operator = match ahead.rest().split_whitespace().nth(1)? {
                "replicas" | "replication" | "copies" => Operator::Multiply,
                "overhead" => Operator::Add,
                _ => return None,
            };
            ahead.space();
            return ahead.is_digit().then_some((operator, ahead.at));
        }
        let (words, operator) = WORDS.iter().find(|(words, _)| {
            ahead.rest().strip_prefix(words).is_some_and(|rest| rest.starts_with([' ', '(']))
        })?;
        ahead.at += words.len();
        ahead.space();
        ahead.is_operand_next(words).then_some((*operator, ahead.at))
    }

    /// Whether an operand follows the operator that is spelt `operator`.
    fn is_operand_next(&mut self, operator: &str) -> bool {
        if operator == "in" {
            // `in 1/s` chooses the unit of the result.
            let is_unit = self.rest().trim_start_matches(['1', ' ']).starts_with('/');
            return self.is_number_next() && !is_unit;
        }
        // `3 times a day` is a rate.
        if operator == "times" && self.period_ahead().is_some() {
            return false;
        }
        let is_amount = self.is_number_next() || self.rest().starts_with(['$', '€', '~']);
        // In `5 servers at peak`, a line that is called `peak` is no operand.
        if is_among(operator, PREPOSITIONS) {
            return is_amount;
        }
        is_amount || self.is_name_next() || self.rest().starts_with('(')
    }

    /// Whether the name of a line comes next.
    pub(super) fn is_name_next(&mut self) -> bool {
        let names = self.context.names;
        self.word().is_some_and(|(.., word)| names.find_in_any_case(word).is_some())
            || names.phrase(self.rest()).is_some()
    }

    /// As in `1M rows of 2 KB`.
    fn is_size_next(&self) -> bool {
        let found = quantity::Notation::printed(&[]).at_start(self.rest().trim_start());
        found.is_ok_and(|(size, _)| size.unit.is_some_and(|unit| unit.dimension.data == 1))
    }

    /// As in `2(3 + 4)`. People disagree on what `6/2(3)` is, so that stays an error.
    fn is_bracketed_factor_next(&mut self, left: &Expr) -> bool {
        let is_attached = self.at == left.to && self.rest().starts_with('(');
        is_attached && !matches!(left.kind, Kind::Div(..) | Kind::Name(_)) && !self.is_remark()
    }

    /// In `1M/day per second`, the last words choose the unit of the result.
    pub(super) fn asks_for_per_second(&self) -> bool {
        let before = self.text.get(..self.at).unwrap_or_default().trim_end();
        let ends_with_period = |period: &str| {
            before
                .strip_suffix(period)
                .is_some_and(|rest| ["/", "per ", " a "].iter().any(|sign| rest.ends_with(sign)))
        };
        matches!(self.rest().trim(), "per second" | "per sec")
            && ["hour", "day", "week", "month", "year"].into_iter().any(ends_with_period)
    }

    /// Reads the colon of a ratio: `100:1` is 100 ÷ 1.
    fn eat_ratio(&mut self) -> bool {
        let is_digit = |letter: char| letter.is_ascii_digit();
        let found = self.follows_digit()
            && self.rest().strip_prefix(':').is_some_and(|rest| rest.starts_with(is_digit));
        if found {
            self.at += 1;
        }
        found
    }

    pub(super) fn follows_digit(&self) -> bool {
        self.text
            .get(..self.at)
            .is_some_and(|text| text.ends_with(|letter: char| letter.is_ascii_digit()))
    }

    /// Finds the end of an “x” that means ×, as in `3x average` and `2 x 3`. `None` if the word is
    /// the name of a line.
    pub(super) fn end_of_x(&mut self) -> Option<usize> {
        let (from, _, word) = self.word()?;
        let rest = word.strip_prefix(['x', 'X'])?;
        let is_sign = rest.chars().next().is_none_or(|letter| letter.is_ascii_digit())
            && !(self.context.known)(word);
        is_sign.then_some(from + 1)
    }
}

/// Cuts a word such as the `GBx3` of `5GBx3` before its operator.
pub fn before_attached_x(word: &str) -> Option<&str> {
    let (unit, factor) = word.split_once('x')?;
    let is_unit = || shorthand::unit(unit).is_some() || units::scale(unit).is_some();
    (factor.starts_with(|letter: char| letter.is_ascii_digit()) && is_unit()).then_some(unit)
}
