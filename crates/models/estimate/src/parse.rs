//! Parses a line's calculation into an expression tree, or an error with its byte range.
//!
//! This is a recursive-descent parser that works on the text, without a tokenizer. From the loosest
//! binding to the tightest, the rules are `sum`, `product`, `sign`, `power` and `primary`. The
//! modules `amount`, `numeral` and `operator` add more methods to `Parser`.

mod tree;

pub use tree::{Expr, Kind, Literal, Parsed};

use super::call;
use super::dim::singular;
use super::line::{CONVERSION_SIGNS, Names};
use super::notepad::Reference;
use super::operator::{Operator, before_attached_x};
use super::reading::Reading;
use super::shorthand::is_among;
use super::units::{self, Unit};
use sim::spelling::Lowercase;
use std::ops::Range;

/// An error message, with the byte range `from..to` of the line that it refers to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    pub from: usize,
    pub to: usize,
    pub why: String,
}

/// How many levels deep parentheses may be nested.
const MAX_DEPTH: usize = 40;
/// The maximum number of operators in a calculation, so that recursing over the expression cannot
/// overflow the stack.
pub const MAX_OPERATORS: usize = 200;
pub const TOO_MANY_OPERATORS: &str =
    "a calculation has 200 operators at most: put a part of it on a line of its own";

/// Why a line of the sheet cannot have this name; `None` if it can.
pub fn bad_name(name: &str) -> Option<String> {
    if name.is_empty() {
        return Some("this line needs a name, such as “users”".into());
    }
    // A name of several words may begin with a number: `5 year storage`.
    let begins = |letter: char| {
        letter.is_alphabetic() || letter == '_' || (letter.is_numeric() && name.contains('_'))
    };
    if !name.starts_with(begins) || (!name.contains(char::is_alphabetic) && !name.contains('_')) {
        return Some("a name begins with a letter, such as “users”".into());
    }
    if units::is_reserved(name) && name.len() > 1 {
        return Some(format!("“{name}” is a unit already: use another name, such as “{name}_1”"));
    }
    let reserved = ["of", "in", "to", "per"].contains(&name);
    reserved.then(|| {
        format!(
            "“{name}” cannot be a name, because calculations use this word: write “{name}_1”, for \
             example"
        )
    })
}

/// Whether `one` is the singular of `many`.
pub fn singular_of(many: &str, one: &str) -> bool {
    many != one && singular(many) == one
}

/// Parses the calculation in the byte range `place` of `line`.
pub fn parse(
    line: &str,
    place: Range<usize>,
    names: &Names,
    reading: Reading,
) -> Result<Parsed, Fault> {
    parse_as(line, place.clone(), names, reading).or_else(|fault| {
        // In `10m × 2 KB`, minutes would make no sense.
        let in_millions = parse_as(line, place, names, Reading { m_is_million: true, ..reading });
        in_millions.ok().filter(|parsed| is_count_times_size(&parsed.expr)).ok_or(fault)
    })
}

/// Whether an expression is a product of literals without time, of which one is a size.
fn is_count_times_size(expr: &Expr) -> bool {
    let mut data_exponent = 0;
    for node in expr.nodes() {
        match &node.kind {
            Kind::Literal(literal) if literal.unit.dim.dimension().time == 0 => {
                data_exponent += i32::from(literal.unit.dim.dimension().data);
            }
            Kind::Mul(..) => {}
            _ => return false,
        }
    }
    data_exponent == 1
}

fn parse_as(
    line: &str,
    place: Range<usize>,
    names: &Names,
    reading: Reading,
) -> Result<Parsed, Fault> {
    let text = line.get(..place.end).unwrap_or(line).trim_end_matches(['=', '?', ' ']);
    let at = place.start.min(text.len());
    let refused = |word: &str| names.find(word).is_some() && bad_name(word).is_some();
    let known = |word: &str| names.find(word).is_some() && bad_name(word).is_none();
    let context = Context { names, known: &known, refused: &refused, reading };
    let mut parser = Parser {
        text,
        at,
        context: &context,
        depth: 0,
        operators: 0,
        open_calls: 0,
        takes_several: false,
        is_divisor: false,
    };
    if !parser.is_name_next() {
        parser.eat(&[
            "what is ",
            "What is ",
            "what's ",
            "how much is ",
            "how many ",
            "How many ",
            "convert ",
        ]);
    }
    let mut expr = parser.sum()?;
    if parser.eat(&[", rounded up", ", round up"]) {
        expr = Expr::call("ceil", vec![expr], at..parser.at)?;
    }
    if parser.eat(&[", rounded down", ", round down"]) {
        expr = Expr::call("floor", vec![expr], at..parser.at)?;
    }

    let asks_for_unit = match parser.word() {
        Some((_, to, "in" | "to" | "as" | "into")) => {
            parser.at = to;
            true
        }
        // The “per” of `per second` is a part of the unit.
        Some((.., "per")) => true,
        _ => parser.eat(&CONVERSION_SIGNS),
    };
    let shown_in = if asks_for_unit { Some(parser.unit_after_in()?) } else { None };

    // Only a remark may be left.
    parser.space();
    if parser.is_remark() {
        return Ok(Parsed { expr, shown_in });
    }
    match parser.rest().chars().next() {
        None => Ok(Parsed { expr, shown_in }),
        Some(')') => Err(parser.fault("there is no “(” for this “)”")),
        Some(c) if c.is_alphanumeric() => Err(parser
            .fault("an operator such as × or + is missing before this; a remark begins with #")),
        Some('.') => Err(parser.fault("a range needs a number on both sides, such as 50..80")),
        Some(':') => Err(parser.fault("“=” was expected between a name and its value")),
        Some(_) => Err(parser.fault("this was not expected here; a remark begins with #")),
    }
}

/// The information about the sheet's other lines that is needed to parse one line.
pub(super) struct Context<'a> {
    pub(super) names: &'a Names,
    /// Whether a word is the valid name of a line.
    pub(super) known: &'a dyn Fn(&str) -> bool,
    /// Whether a word is a line's name that was rejected as invalid, such as `day` in
    /// `day = 86400`.
    refused: &'a dyn Fn(&str) -> bool,
    pub(super) reading: Reading,
}

#[derive(Clone, Copy)]
pub(super) struct Parser<'a> {
    /// The text of the line, up to the end of its calculation.
    pub(super) text: &'a str,
    /// The byte offset of the next character to read.
    pub(super) at: usize,
    pub(super) context: &'a Context<'a>,
    /// How many parentheses are open.
    pub(super) depth: usize,
    /// How many operators of the calculation were read so far.
    pub(super) operators: usize,
    /// The current nesting depth of function calls. Inside a call, a comma separates arguments.
    pub(super) open_calls: usize,
    /// Whether the innermost function takes several arguments.
    pub(super) takes_several: bool,
    /// Whether the value that is read next is a divisor.
    pub(super) is_divisor: bool,
}

impl<'a> Parser<'a> {
    pub(super) fn rest(&self) -> &'a str {
        self.text.get(self.at..).unwrap_or("")
    }

    /// Skips whitespace.
    pub(super) fn space(&mut self) {
        let rest = self.rest();
        // Treat `|` as whitespace, because in a table row it can separate an amount from its unit.
        self.at += rest.len()
            - rest.trim_start_matches(|letter: char| letter.is_whitespace() || letter == '|').len();
    }

    /// Creates an error that points to the next token.
    pub(super) fn fault(&mut self, why: &str) -> Fault {
        self.space();
        let to = match self.word() {
            Some((_, to, _)) => to,
            None => self.at + self.rest().chars().next().map_or(0, char::len_utf8),
        };
        Fault { from: self.at, to, why: why.into() }
    }

    /// Consumes the first of `signs` that comes next. Returns whether there was one.
    pub(super) fn eat(&mut self, signs: &[&str]) -> bool {
        self.space();
        let found = signs.iter().find(|sign| self.rest().starts_with(**sign));
        self.at += found.map_or(0, |sign| sign.len());
        found.is_some()
    }

    /// Peeks at the next word. Returns its start offset, end offset and text.
    pub(super) fn word(&mut self) -> Option<(usize, usize, &'a str)> {
        self.space();
        let rest = self.rest();
        let first = rest.chars().next()?;
        if first.is_ascii_digit() {
            return None;
        }

        // `$`, `€` and `%` are tokens of their own, even when attached to a number as in `$5` or
        // `10%`.
        let is_in_word = |c: char| c.is_alphanumeric() || "_%µμ".contains(c);
        let mut end = if "$€%".contains(first) {
            first.len_utf8()
        } else {
            rest.find(|c| !is_in_word(c)).unwrap_or(rest.len())
        };
        if let Some(unit) = before_attached_x(&rest[..end])
            && !(self.context.known)(&rest[..end])
        {
            end = unit.len();
        }

        let word = match &rest[..end] {
            word @ ("Per" | "PER") if !(self.context.known)(word) => "per",
            "IN" if !(self.context.known)("IN") => "in",
            word => word,
        };
        (end > 0).then_some((self.at, self.at + end, word))
    }

    /// Whether the rest of the line is a remark in parentheses, as in `10 M users (assumed)` and
    /// `100 M (20%)`.
    pub(super) fn is_remark(&mut self) -> bool {
        let inner =
            self.rest().trim_end().strip_prefix('(').and_then(|rest| rest.strip_suffix(')'));
        inner.is_some_and(|inner| {
            let mut words = inner.split(|c: char| !c.is_alphanumeric() && c != '_');
            // The parentheses in `2 (3)` and `2 (a + 1)` may be factors of a product, so they do
            // not count as comments.
            let is_prose = inner.contains(|c: char| c.is_alphabetic() || c == '%')
                && !inner.contains(['+', '×', '*', '^', '(']);
            is_prose && !words.any(|word| (self.context.known)(word))
        })
    }

    fn one_more_operator(&mut self) -> Result<(), Fault> {
        self.operators += 1;
        if self.operators > MAX_OPERATORS {
            return Err(self.fault(TOO_MANY_OPERATORS));
        }
        Ok(())
    }

    fn sum(&mut self) -> Result<Expr, Fault> {
        let mut left = self.product()?;
        while let Some(operator) = self.sum_operator() {
            self.one_more_operator()?;
            left = operator.join(left, self.product()?);
        }
        Ok(left)
    }

    fn product(&mut self) -> Result<Expr, Fault> {
        // In a line such as `× 30 days`, the first operand is the line above.
        let is_continued = self.context.reading.continues && self.operators == 0 && self.depth == 0;
        let mut left = if is_continued {
            Expr { kind: Kind::Name("prev".into()), from: self.at, to: self.at }
        } else {
            self.sign()?
        };
        while let Some(operator) = self.product_operator(&left)? {
            self.one_more_operator()?;
            self.is_divisor = operator == Operator::Divide;
            let right = self.sign();
            self.is_divisor = false;
            left = operator.join(left, right?);
        }
        Ok(left)
    }

    pub(super) fn eat_word(&mut self, wanted: &str) -> bool {
        match self.word() {
            Some((_, to, word)) if word == wanted => {
                self.at = to;
                true
            }
            _ => false,
        }
    }

    /// Skips words and signs that only say “about”, as in “~10 M” and “about 10 M”.
    fn skip_about(&mut self) {
        while self.eat(&["~", "≈", "≅", "±"]) {}
        let words = ["about", "approx", "approximately", "around", "roughly", "ca", "circa", "say"];
        if let Some((_, to, word)) = self.word()
            && words.contains(&word.lowercase().as_str())
        {
            let rest = self.text.get(to..).unwrap_or_default().trim_start_matches(['.', ' ', '~']);
            if !(self.context.known)(word) && rest.starts_with(|c: char| c.is_ascii_digit()) {
                self.at = self.text.len() - rest.len();
            }
        }
    }

    fn sign(&mut self) -> Result<Expr, Fault> {
        self.skip_about();
        self.space();
        let from = self.at;
        if !self.eat(&["-", "−", "–"]) {
            return self.power();
        }
        self.deeper()?;
        let inner = self.sign()?;
        self.depth -= 1;
        Ok(Expr { from, to: inner.to, kind: Kind::Negative(Box::new(inner)) })
    }

    fn deeper(&mut self) -> Result<(), Fault> {
        self.depth += 1;
        if self.depth > MAX_DEPTH {
            return Err(
                self.fault("this is nested too deeply: put a part of it on a line of its own")
            );
        }
        Ok(())
    }

    fn power(&mut self) -> Result<Expr, Fault> {
        let base = self.primary()?;
        if !self.eat(&["^", "**"]) {
            return Ok(base);
        }
        self.deeper()?;
        let exponent = self.sign()?;
        self.depth -= 1;
        Ok(Expr {
            from: base.from,
            to: exponent.to,
            kind: Kind::Power(Box::new(base), Box::new(exponent)),
        })
    }

    /// Parses one operand: a name, an amount, a function call or an expression in brackets.
    fn primary(&mut self) -> Result<Expr, Fault> {
        self.space();
        let from = self.at;
        if let Some((name, bytes)) = self.context.names.phrase(self.rest()) {
            self.at += bytes;
            return Ok(Expr { kind: Kind::Name(name.into()), from, to: self.at });
        }
        if let Some((Reference::Line(_), length)) = Reference::at_start(self.rest())
            && !self.is_name_next()
        {
            self.at += length;
            return Ok(Expr {
                kind: Kind::Name(self.text[from..self.at].into()),
                from,
                to: self.at,
            });
        }
        if self.eat(&["("]) {
            return self.bracketed(from, "(", ")");
        }
        if self.eat(&["["]) {
            return self.bracketed(from, "[", "]");
        }
        if let Some(amount) = self.compound_duration().or_else(|| self.units_in_unit()) {
            return Ok(amount);
        }
        if self.is_number_next() {
            return self.literal(from, Unit::none());
        }
        let Some((_, to, word)) = self.word() else {
            let why = if self.rest().is_empty() {
                "a number or a name is missing at the end"
            } else {
                "a number or a name was expected"
            };
            return Err(self.fault(why));
        };
        if word == "$" || word == "€" {
            self.at = to;
            self.space();
            let money = units::unit(word).unwrap_or_else(Unit::none);
            if self.rest().starts_with(|c: char| c.is_ascii_digit() || c == '.') {
                return self.literal(from, money);
            }
            return Err(self.fault("an amount of money was expected"));
        }
        self.at = to;
        match self.function_call(from, word)? {
            Some(call) => Ok(call),
            None => self.name_or_unit(from, to, word),
        }
    }

    /// Parses the rest of an expression in brackets, whose `opening` at `from` has been consumed.
    fn bracketed(&mut self, from: usize, opening: &str, closing: &str) -> Result<Expr, Fault> {
        self.deeper()?;
        // Inside plain brackets, a comma cannot separate arguments.
        let open_calls = std::mem::take(&mut self.open_calls);
        self.is_divisor = false;
        let mut inner = self.sum()?;
        self.open_calls = open_calls;
        if !self.eat(&[closing]) {
            return Err(Fault {
                from,
                to: from + 1,
                why: format!("this “{opening}” is never closed"),
            });
        }
        self.depth -= 1;

        inner.from = from;
        inner.to = self.at;
        self.with_unit_after(inner)
    }

    /// Parses the arguments after `word`, if it names a function and a bracket follows.
    fn function_call(&mut self, from: usize, word: &str) -> Result<Option<Expr>, Fault> {
        if let Some(call) = call::named(word)
            && self.rest().trim_start().starts_with('(')
            && (call.name() == word || !(self.context.known)(word))
        {
            let takes_several = call.refuses(2).is_none();
            let arguments = self.arguments(takes_several)?;
            return Expr::call(word, arguments, from..self.at).map(Some);
        }

        // The other functions allow no space before the bracket.
        if !self.rest().starts_with('(') {
            return Ok(None);
        }
        if is_among(word, "ln log exp pow") {
            let arguments = self.arguments(is_among(word, "log pow"))?;
            return Expr::call(&word.lowercase(), arguments, from..self.at).map(Some);
        }
        if is_among(word, "sum avg average mean") {
            return self.sum_or_mean(from, word).map(Some);
        }
        Ok(None)
    }

    /// Interprets a word that is an operand on its own.
    fn name_or_unit(&self, from: usize, to: usize, word: &str) -> Result<Expr, Fault> {
        let name = |name: String| Ok(Expr { kind: Kind::Name(name), from, to });
        // Parse even a rejected line name, such as `day`, as a name, so that the error can point to
        // the line that defines it. Parsing it as a unit would silently give a wrong result.
        if (self.context.known)(word) || (self.context.refused)(word) {
            return name(word.into());
        }
        if let Some(why) = units::unclear(word) {
            return Err(Fault { from, to, why: why.into() });
        }
        // A unit without a number means one of that unit: `posts / day` is posts per one day.
        let is_line =
            self.context.names.find_in_any_case(word).is_some() && !units::is_reserved(word);
        if let Some(unit) = units::unit(word)
            && !is_line
        {
            return Ok(Expr::amount(1.0, unit, from..to));
        }
        // The word is read as the name of a line. If no line has this name, the sheet reports the
        // error later, because it knows all names.
        name(self.context.names.find_in_any_case(word).unwrap_or(word).into())
    }

    fn sum_or_mean(&mut self, from: usize, name: &str) -> Result<Expr, Fault> {
        let given = self.arguments(true)?;
        let count = Expr::number(given.len() as f64, self.at..self.at);
        for _ in &given {
            self.one_more_operator()?;
        }
        let sum = given.into_iter().reduce(|sum, next| Operator::Add.join(sum, next));
        let sum = sum.ok_or_else(|| self.fault("a number or a name was expected"))?;
        let whole = if is_among(name, "sum") { sum } else { Operator::Divide.join(sum, count) };
        Ok(Expr { kind: whole.kind, from, to: self.at })
    }

    fn arguments(&mut self, takes_several: bool) -> Result<Vec<Expr>, Fault> {
        self.eat(&["("]);
        self.deeper()?;
        self.open_calls += 1;
        let outer = std::mem::replace(&mut self.takes_several, takes_several);
        self.is_divisor = false;
        // Each argument has the limit on operators to itself.
        let operators = self.operators;
        let mut given = vec![self.sum()?];
        while self.eat(&[",", ";"]) {
            self.operators = operators;
            given.push(self.sum()?);
        }
        self.operators = operators;
        self.open_calls -= 1;
        self.takes_several = outer;
        self.depth -= 1;
        if !self.eat(&[")"]) {
            return Err(self.fault("“)” was expected"));
        }
        Ok(given)
    }
}

/// Calls `each` with every name in `expr` and the name's start and end offsets.
pub fn names(expr: &Expr, each: &mut dyn FnMut(&str, usize, usize)) {
    for node in expr.nodes() {
        if let Kind::Name(name) = &node.kind {
            each(name, node.from, node.to);
        }
    }
}
