//! Finds the quantities that a line states in words, such as `1.2 TB of new data per month`.
//!
//! The line is split into words first. The `take…` functions consume words from the front of a
//! slice. Lists of words are strings with spaces, and are matched in any case.

use crate::dim::{Base, Dim, singular};
pub use crate::shorthand::is_among;
use crate::units::{self, Unit};
use crate::{number, shorthand, show};

/// How many quantities are read from one line.
pub const MOST_IN_LINE: usize = 10;
const PER: &str = "/ per a an each every";
const EACH: &str = "each every a an";
const HAS_SIZE: &str = "is takes needs uses weighs occupies averages";
const ENDS_UNIT: &str = ", ; . ( ) = > → ≈ * × + x and or is are at in for over with if so to \
                         that which we makes gives means needs takes costs about roughly";

pub fn has_any(words: &[&str], list: &str) -> bool {
    words.iter().any(|word| is_among(word, list))
}

/// Splits a text into numbers, words and single signs.
pub fn words(mut text: &str) -> Vec<&str> {
    let mut words = Vec::new();
    while let Some(first) = text.chars().next() {
        let goes_on = |c: char| match first {
            '0'..='9' => c.is_ascii_digit() || c == ',' || c == '.',
            '*' => c == '*',
            _ => first.is_alphabetic() && c.is_alphanumeric(),
        };
        let run =
            text.split(|c| !goes_on(c)).next().unwrap_or_default().trim_end_matches([',', '.']);
        let (word, rest) = text.split_at(run.len().max(first.len_utf8()));
        if !first.is_whitespace() && !is_among(word, "` ** _ \\") {
            words.push(word);
        }
        text = rest;
    }
    words
}

/// The value of a number in digits, or of a number word from “one” up.
pub fn figure(word: &str) -> Option<f64> {
    let is_digits =
        word.starts_with(char::is_numeric) && !word.split([',', '.']).any(str::is_empty);
    let has_three_digits = |group: &str| group.find('.').unwrap_or(group.len()) == 3;
    if is_digits && word.split(',').skip(1).all(has_three_digits) {
        return Some(quantity::Number::parse(word, quantity::Separators::Typed).ok()?.value);
    }
    shorthand::number(word).filter(|number| *number >= 1.0)
}

fn is_adverb(word: &str) -> bool {
    word.ends_with("ly") || is_among(word, "also then still often")
}

fn noun(word: &str) -> Unit {
    units::counted(&if is_among(word, "dau") { "user".into() } else { word.to_ascii_lowercase() })
}

/// Takes a number and its scale from the front. Returns both ends of a range, or the number twice.
fn take_number(words: &mut &[&str]) -> Option<[f64; 2]> {
    let mut ends = [figure(words.first()?)?; 2];
    *words = &words[1..];
    if let [sign @ ("-" | "–" | "to" | "^"), second, rest @ ..] = *words
        && let Some(second) = figure(second)
    {
        ends = if *sign == "^" { [libm::pow(ends[0], second); 2] } else { [ends[0], second] };
        *words = rest;
    }
    let scale = match *words {
        ["B", next, ..] if singular(next) != *next => Some(1e9),
        ["m", ..] => Some(1e6),
        [word, ..] => units::scale(word),
        [] => None,
    };
    if scale.is_some() {
        *words = &words[1..];
    }
    Some(ends.map(|end| end * scale.unwrap_or(1.0)))
}

/// A quantity in a sentence.
pub struct Stated<'a> {
    pub line: usize,
    /// All words of the line.
    pub sentence: &'a [&'a str],
    /// The value in `unit`.
    pub number: f64,
    /// The high end of a range divided by `number`, or 1.
    pub spread: f64,
    pub unit: Unit,
    /// The words between the quantity before and this one.
    pub lead: &'a [&'a str],
    /// The factor that puts it right: 1 unless it was found to be wrong.
    pub correction: f64,
}

impl<'a> Stated<'a> {
    pub fn all_in(line: usize, sentence: &'a [&'a str]) -> Vec<Stated<'a>> {
        let mut all = Vec::<Stated>::new();
        let mut words = sentence;
        while all.len() < MOST_IN_LINE
            && let Some(at) = words.iter().position(|word| figure(word).is_some())
        {
            let lead = &words[..at];
            words = &words[at..];
            let [number, high] = take_number(&mut words).unwrap_or_default();
            let money = match lead.last() {
                Some(sign @ (&"$" | &"€")) => shorthand::unit(sign),
                _ => None,
            };
            let mut stated = Stated {
                line,
                sentence,
                number,
                spread: high / number,
                unit: money.unwrap_or_else(Unit::none),
                lead,
                correction: 1.0,
            };
            // `20% of` and `3x` are plain factors.
            if !words.starts_with(&["of"]) && !words.starts_with(&["x"]) {
                stated.take_unit(&mut words);
                stated.read_lead();
            }
            // In `5M posts a day, or 58 per second`, the noun is said once.
            if let ([(Base::Time, -1)], Some(before)) = (stated.unit.dim.parts(), all.last())
                && let [(Base::Time, -1), (Base::Thing(thing), 1)] = before.unit.dim.parts()
            {
                stated.multiply_by(noun(thing));
            }
            let is_list_mark = lead.is_empty() && words.starts_with(&["."]);
            if stated.value().is_normal() && !is_list_mark {
                all.push(stated);
            }
        }
        all
    }

    pub fn value(&self) -> f64 {
        self.number * self.unit.factor
    }

    /// Whether this base unit is in the numerator.
    pub fn has(&self, base: &Base) -> bool {
        self.unit.dim.exponent(base) > 0
    }

    fn multiply_by(&mut self, unit: Unit) {
        self.join(unit, false);
    }

    fn divide_by(&mut self, unit: Unit) {
        self.join(unit, true);
    }

    /// Multiplies or divides by `unit`, unless `unit` is in the denominator already.
    fn join(&mut self, unit: Unit, divides: bool) {
        let is_repeated = unit.dim.parts().iter().any(|(base, _)| self.unit.dim.exponent(base) < 0);
        if !is_repeated {
            self.unit = self.unit.clone().and(unit, divides);
        }
    }

    /// Consumes the words after a number, and builds the unit from those that have a meaning.
    fn take_unit(&mut self, words: &mut &[&str]) {
        while let [word, rest @ ..] = *words
            && !is_among(word, ENDS_UNIT)
            && figure(word).is_none()
        {
            *words = rest;
            let has_numerator = self.unit.words.iter().any(|(_, power)| *power >= 0);
            // In a price such as `$0.02/GB-month`, the hyphen means “per”.
            if is_among(word, PER) || (*word == "-" && self.has(&Base::Dollar)) {
                let count = take_number(words).map_or(1.0, |[low, _]| low);
                let Some(next) = words.first().filter(|next| next.starts_with(char::is_alphabetic))
                else {
                    return;
                };
                if let Some(unit) = denominator(word, count, next) {
                    self.divide_by(unit);
                    *words = &words[1..];
                }
            } else if let Some(period) = shorthand::period(word) {
                // `daily active users` are not a rate.
                if !rest.first().is_some_and(|next| is_among(next, "active users")) {
                    self.divide_by(period);
                }
            } else if !has_numerator && !is_among(word, "times replicas copies") {
                if let Some(unit) = shorthand::unit(word) {
                    self.multiply_by(unit);
                } else if singular(word) != *word || is_among(word, "dau") {
                    self.multiply_by(noun(word));
                }
            }
        }
    }

    /// Completes the unit from `Posts per day:`, `each user sends` or `photo size`.
    fn read_lead(&mut self) {
        let clause =
            self.lead.rsplit(|word| is_among(word, ", ; . and * - >")).next().unwrap_or_default();
        if has_any(clause, ": = |") {
            let mut label = clause;
            self.take_unit(&mut label);
        }
        // The item that the quantity is per.
        let owner = match clause {
            // In `a stored point takes`, the noun is the last word before the verb.
            [each, _, owner, verb, ..]
                if is_among(each, EACH) && is_among(verb, HAS_SIZE) && !is_adverb(owner) =>
            {
                Some(owner)
            }
            [each, owner, _, ..] if is_among(each, EACH) => Some(owner),
            _ => clause.windows(2).find(|pair| is_among(pair[1], "size")).map(|pair| &pair[0]),
        };
        if let Some(owner) = owner.filter(|owner| !is_among(owner, "total")) {
            self.divide_by(shorthand::unit(owner).unwrap_or_else(|| noun(owner)));
        }
    }

    /// The quantity or range as text.
    pub fn as_said(&self) -> String {
        if self.spread == 1.0 {
            self.scaled(1.0)
        } else {
            [self.scaled(1.0), self.scaled(self.spread)].join(" to ")
        }
    }

    /// A multiple of the quantity as text.
    pub fn scaled(&self, times: f64) -> String {
        shown_in(self.value() * times, &self.unit)
    }
}

/// The unit in `per 1,000 posts` or `a day`. Only `/` and `per` can be followed by any noun.
fn denominator(per: &str, count: f64, word: &str) -> Option<Unit> {
    let mut unit = match shorthand::unit(word) {
        Some(unit) => unit,
        None if is_among(per, "/ per") => noun(word),
        None => return None,
    };
    if count != 1.0
        && let Some((name, _)) = unit.words.first_mut()
    {
        *name = format!("{} {word}", number::words(count));
        unit.factor *= count;
    }
    Some(unit)
}

/// Shows a value in a unit, with bytes in the size that suits them.
fn shown_in(value: f64, unit: &Unit) -> String {
    let mut shown = show::show_in(value, &unit.dim, unit);
    if let Some(first) = shown.units.first_mut()
        && let (name, 1) = &*first
        && name.ends_with('B')
        && let Some(size) = units::unit(name)
    {
        let mut bytes = show::show(
            number::to_digits(value / unit.factor * size.factor, 4),
            &Dim::of(Base::Data),
        );
        shown.number = bytes.number;
        *first = bytes.units.remove(0);
    }
    shown.text()
}
