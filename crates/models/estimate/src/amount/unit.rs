//! The part of the parser that reads the unit after a number, such as `GB/day` or `active users`.
//!
//! Any noun can be a unit, so the difficulty is to decide where a unit ends: the next word may also
//! be an operator (`times`), a remark (`total`), or the name of another line of the sheet.
//! `Parser::word` returns the next word as `(start, end, text)` without consuming it.

use crate::dim::{Base, Dim, singular};
use crate::parse::{Fault, Parser};
use crate::shorthand::{self, is_among};
use crate::units::{self, Unit};
use quantity::Dimension;

/// Words after an amount that do not change its unit.
const ADVERBS: [&str; 12] = [
    "total", "each", "approx", "roughly", "average", "avg", "overall", "only", "max", "peak",
    "today", "assumed",
];

/// What a factor such as `3x` may be called. Any other word after it is an operand, perhaps a
/// misspelt one.
const FACTORS: &str = "replication replicas copies redundancy compression overhead headroom \
                       growth peak burst fanout safety margin buffer amplification factor ratio";

/// A unit such as `GB/day`.
pub(super) struct ParsedUnit {
    /// Only the `GB`.
    pub numerator: Unit,
    pub whole: Unit,
}

/// What to do with a word that could be a noun, but is also the name of a line.
#[derive(Clone, Copy, PartialEq)]
enum LineNames {
    /// Read it as a noun, as in `users = 5 M users`.
    AreNouns,
    EndTheUnit,
}

impl Parser<'_> {
    /// Parses the unit after a number. `prefix` is the unit before the number, such as `$`.
    pub(super) fn units(&mut self, prefix: Unit, is_percentage: bool) -> Result<ParsedUnit, Fault> {
        if self.skip_factor_name() {
            return Ok(ParsedUnit { numerator: prefix.clone(), whole: prefix });
        }
        if is_percentage {
            self.skip_percentage_name()?;
        }

        // Skip the hyphen of `64-bit`.
        self.space();
        let next_word = self.rest().split(' ').next();
        if self.follows_digit() && matches!(next_word, Some("-bit" | "-byte")) {
            self.at += 1;
        }

        let numerator = match self.unit_word(LineNames::AreNouns)? {
            Some(unit) => prefix.and(unit, false),
            None => prefix,
        };
        let whole = self.denominators(numerator.clone(), LineNames::EndTheUnit)?;
        Ok(ParsedUnit { numerator, whole })
    }

    /// Skips the end of a factor such as `3x` or `3x replication`, whose `x` has no second operand.
    /// Returns whether there was one.
    fn skip_factor_name(&mut self) -> bool {
        let mut ahead = *self;
        let Some(end) = ahead.end_of_x() else { return false };
        if !ahead.follows_digit() {
            return false;
        }
        ahead.at = end;
        while let Some((_, to, word)) = ahead.word()
            && is_among(word, FACTORS)
            && !ahead.is_name_next()
        {
            ahead.at = to;
        }

        let rest = ahead.rest();
        let operators = ["*", "×", "/", "+", ")", "x ", "in "];
        let has_no_operand = rest.is_empty() || operators.iter().any(|sign| rest.starts_with(sign));
        if has_no_operand {
            self.at = ahead.at;
        }
        has_no_operand
    }

    /// Skips words that only name a percentage, as in `+ 30% overhead`.
    fn skip_percentage_name(&mut self) -> Result<(), Fault> {
        while let Some((from, to, word)) = self.word()
            && self.is_counted_next()
        {
            let is_operand = self.operators > 0 || self.rest().contains(['*', '×']);
            let changes_meaning = shorthand::is_arithmetic(word)
                || is_among(word, "more less fewer off smaller larger");
            let names_other_line = self.is_name_next() && !is_among(word, FACTORS);
            if !is_operand || changes_meaning || names_other_line {
                let why = format!("a share is written with “of” or ×, such as 10% of {word}");
                return Err(Fault { from, to, why });
            }
            self.at = to;
        }
        Ok(())
    }

    /// If “a day”, “every hour” or “daily” comes next, returns its unit of time and where it ends.
    /// In “daily users”, the word is an adjective, so there is none.
    pub(crate) fn period_ahead(&self) -> Option<(Unit, usize)> {
        let (_, to, word) = Parser { ..*self }.word()?;
        let next = Parser { at: to, ..*self }.word();
        if ["a", "an", "each", "every"].contains(&word) {
            let (_, end, time) = next?;
            let unit = shorthand::unit(time)?;
            return (unit.dim == Dim::of(Base::Time)).then_some((unit, end));
        }

        let ends_amount =
            next.is_none_or(|(.., word)| is_among(word, "in to per x times for over"));
        if !ends_amount {
            return None;
        }
        Some((shorthand::period(word)?, to))
    }

    /// Consumes the next word if it is a unit or a countable noun.
    fn unit_word(&mut self, line_names: LineNames) -> Result<Option<Unit>, Fault> {
        let Some((from, to, word)) = self.word() else { return Ok(None) };
        let names = &self.context.names;
        let is_line_name = line_names == LineNames::EndTheUnit
            && (names.find(word).is_some() || names.phrase(self.rest()).is_some());
        let begins_duration = self.context.reading.continues && word == "for";
        if self.is_joining_word_next() || is_line_name || begins_duration {
            return Ok(None);
        }

        if let Some(why) = units::unclear(word) {
            return Err(Fault { from, to, why: why.into() });
        }
        // A single letter that names a line is a variable, not a unit.
        if word.chars().count() == 1 && (self.context.known)(word) && !units::is_reserved(word) {
            let why = format!("“{word}” is a line here: to multiply by it, write × {word}");
            return Err(Fault { from, to, why });
        }

        self.at = to;
        let built_in = shorthand::unit(word);
        if built_in.is_none()
            && let Some(why) = shorthand::refusal(word)
        {
            return Err(Fault { from, to, why });
        }
        Ok(Some(match built_in {
            Some(unit) => {
                self.skip_description();
                unit
            }
            None => self.rest_of_noun_phrase(word),
        }))
    }

    /// Skips the words after a unit of measure, as in `64 GB RAM` or `100 GB of logs`.
    fn skip_description(&mut self) {
        let mut ahead = *self;
        if ahead.eat_word("of")
            && ahead.is_counted_next()
            && !ahead.is_name_next()
            && !ahead.is_number_next()
        {
            self.at = ahead.at;
        }
        self.skip_nouns();

        // `in the table` says where, and asks for no conversion.
        let mut ahead = *self;
        if ahead.eat_word("in") && ahead.eat_word("the") {
            self.at = ahead.at;
            self.skip_nouns();
        }
    }

    /// Skips nouns and adverbs.
    fn skip_nouns(&mut self) {
        while let Some((to, word)) = self.next_word_of_phrase() {
            // If the word is the name of a line, the author has left out a × before it.
            let describes = is_noun(word) && !(self.context.known)(word);
            if !describes && !ADVERBS.contains(&word) {
                break;
            }
            self.at = to;
        }
    }

    /// Reads the words after the noun `first`, up to a plural. In `active users` and
    /// `photo uploads`, the last noun is what is counted.
    fn rest_of_noun_phrase(&mut self, first: &str) -> Unit {
        let mut unit = units::counted(first);
        let mut may_continue = is_singular(first);
        while let Some((to, word)) = self.next_word_of_phrase() {
            // The phrase may end in a rate, as in `5k write QPS`.
            if may_continue
                && let Some(rate) = shorthand::unit(word)
                && rate.dim.dimension() == Dimension::RATE
            {
                self.at = to;
                return rate;
            }
            if !ADVERBS.contains(&word) {
                if !may_continue || !is_noun(word) {
                    break;
                }
                unit = units::counted(word);
                may_continue = is_singular(word);
            }
            self.at = to;
        }
        unit
    }

    /// Parses a unit's denominators, such as `/user/day` or `per day`. Stops at a word that is not
    /// a unit.
    ///
    /// A slash can also be a division in the calculation. So each round reads the slash, looks at
    /// what follows, and goes back before the slash if no unit follows.
    fn denominators(&mut self, mut unit: Unit, line_names: LineNames) -> Result<Unit, Fault> {
        loop {
            if let Some((time, end)) = self.period_ahead().or_else(|| self.billed_time_ahead(&unit))
            {
                unit = unit.and(time, true);
                self.at = end;
                continue;
            }
            // In `1M/day per second`, the last words are the unit of the result.
            if line_names == LineNames::EndTheUnit && self.asks_for_per_second() {
                return Ok(unit);
            }

            let before_slash = self.at;
            let is_unspaced =
                self.rest().starts_with('/') && self.rest()[1..].starts_with(char::is_alphabetic);
            // In `a / 4 s / user`, the divisor is `4 s`, not `4 s / user`.
            if self.is_divisor && !is_unspaced && unit.dim == Dim::of(Base::Time) {
                return Ok(unit);
            }
            let has_slash = self.eat(&["/"]);
            if !has_slash && !self.eat_word("per") {
                return Ok(unit);
            }
            let is_spaced_slash = has_slash && !is_unspaced;

            // `/ seconds per day` and `per million requests` divide by an amount.
            let mut ahead = *self;
            let next_word = self.word().map(|(.., word)| word);
            if (is_spaced_slash && ahead.units_in_unit().is_some())
                || next_word.is_some_and(is_number_word)
            {
                self.at = before_slash;
                return Ok(unit);
            }

            // `16 B/entry` means bytes per entry, even if a line of the sheet has the name `entry`.
            // With spaces, `16 B / entry` divides by the value of that line.
            let is_noun = !is_spaced_slash
                && next_word
                    .is_some_and(|word| is_singular(word) && !self.is_variable(word, &unit));
            match self.unit_word(if is_noun { LineNames::AreNouns } else { line_names })? {
                Some(divisor) => unit = unit.and(divisor, true),
                // A bracket or a number follows, so the slash is a division in the calculation.
                None => {
                    self.at = before_slash;
                    return Ok(unit);
                }
            }
        }
    }

    /// Whether `word`, after `numerator` and a slash, is the one-letter name of a line.
    fn is_variable(&self, word: &str, numerator: &Unit) -> bool {
        let names_line = word.len() == 1 && word != "s" && (self.context.known)(word);
        names_line && (numerator.words.is_empty() || !units::is_reserved(word))
    }

    /// The month in a price such as `$0.02/GB-month`, and where it ends.
    fn billed_time_ahead(&self, price: &Unit) -> Option<(Unit, usize)> {
        let ends_in_denominator = price.words.last().is_some_and(|(_, exponent)| *exponent < 0);
        if !ends_in_denominator || !self.rest().starts_with('-') {
            return None;
        }
        let (_, end, word) = Parser { at: self.at + 1, ..*self }.word()?;
        if (self.context.known)(word) {
            return None;
        }
        let unit = shorthand::unit(word)?;
        let adds_time = unit.dim == Dim::of(Base::Time) && price.dim.exponent(&Base::Time) == 0;
        adds_time.then_some((unit, end))
    }

    /// Reads the unit after `in`, in which the result is shown.
    pub(crate) fn unit_after_in(&mut self) -> Result<Unit, Fault> {
        // “in 1/s” and “in /s” ask for a rate without a noun, such as 5/s.
        let start = self.at;
        self.eat(&["1"]);
        self.space();
        if self.rest().starts_with('/') || self.rest().starts_with("per ") {
            return self.denominators(Unit::none(), LineNames::AreNouns);
        }
        self.at = start;

        if let Some((_, to, "%" | "percent")) = self.word() {
            self.at = to;
            return Ok(Unit { words: vec![("%".into(), 1)], factor: 0.01, ..Unit::none() });
        }
        match self.unit_word(LineNames::AreNouns)? {
            Some(unit) => self.denominators(unit, LineNames::AreNouns),
            None => Err(self.fault("a unit was expected, such as GB/day")),
        }
    }
}

impl<'a> Parser<'a> {
    /// The end and the text of the next word, unless it is an operator or begins a line's name of
    /// several words.
    fn next_word_of_phrase(&mut self) -> Option<(usize, &'a str)> {
        if self.is_joining_word_next() || self.context.names.phrase(self.rest()).is_some() {
            return None;
        }
        let (_, to, word) = self.word()?;
        if shorthand::is_arithmetic(word) { None } else { Some((to, word)) }
    }
}

fn is_singular(word: &str) -> bool {
    singular(word) == word
}

fn is_noun(word: &str) -> bool {
    word.chars().all(char::is_alphabetic) && units::is_counted(word) && units::scale(word).is_none()
}

fn is_number_word(word: &str) -> bool {
    quantity::magnitude(word).is_some() || shorthand::number(word).is_some()
}
