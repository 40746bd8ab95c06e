//! Finds the quantities that a line states in words, such as `1.2 TB of new data per month`.

use crate::dim::{Base, Dim, singular};
pub use crate::shorthand::is_among;
use crate::units::{self, Unit};
use crate::{number, shorthand, show};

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
        let goes_on = |it: char| match first {
            '0'..='9' => it.is_ascii_digit() || it == ',' || it == '.',
            '*' => it == '*',
            _ => first.is_alphabetic() && it.is_alphanumeric(),
        };
        let run =
            text.split(|it| !goes_on(it)).next().unwrap_or_default().trim_end_matches([',', '.']);
        let (word, rest) = text.split_at(run.len().max(first.len_utf8()));
        if !first.is_whitespace() && !is_among(word, "` ** _ \\") {
            words.push(word);
        }
        text = rest;
    }
    words
}

pub fn figure(word: &str) -> Option<f64> {
    let is_plain =
        word.starts_with(char::is_numeric) && word.split([',', '.']).all(|it| !it.is_empty());
    if is_plain && word.split(',').skip(1).all(|group| group.find('.').unwrap_or(group.len()) == 3)
    {
        return quantity::Number::parse(word, quantity::Separators::Typed).ok().map(|it| it.value);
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
    *words = &words[usize::from(scale.is_some())..];
    Some(ends.map(|end| end * scale.unwrap_or(1.0)))
}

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
    /// The factor that corrects it.
    pub correction: f64,
}

impl<'a> Stated<'a> {
    pub fn all_in(line: usize, sentence: &'a [&'a str]) -> Vec<Stated<'a>> {
        let mut all = Vec::<Stated>::new();
        let mut words = sentence;
        while let Some(at) =
            words.iter().position(|it| figure(it).is_some()).filter(|_| all.len() < MOST_IN_LINE)
        {
            let lead;
            (lead, words) = words.split_at(at);
            let [number, high] = take_number(&mut words).unwrap_or_default();
            let money =
                lead.last().filter(|it| is_among(it, "$ €")).and_then(|it| shorthand::unit(it));
            let mut stated = Stated {
                line,
                sentence,
                number,
                spread: high / number,
                unit: money.unwrap_or_else(Unit::none),
                lead,
                correction: 1.0,
            };
            if !words.starts_with(&["of"]) && !words.starts_with(&["x"]) {
                stated.take_unit(&mut words);
                stated.read_lead();
            }
            // In `5M posts a day, or 58 per second`, the noun is said once.
            if let ([(Base::Time, -1)], Some(before)) = (stated.unit.dim.parts(), all.last())
                && let [(Base::Time, -1), (Base::Thing(thing), 1)] = before.unit.dim.parts()
            {
                stated.join(noun(thing), false);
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

    pub fn has(&self, base: &Base) -> bool {
        self.unit.dim.exponent(base) > 0
    }

    fn join(&mut self, unit: Unit, divides: bool) {
        let is_repeated = unit.dim.parts().iter().any(|it| self.unit.dim.exponent(&it.0) < 0);
        if !is_repeated {
            self.unit = self.unit.clone().and(unit, divides);
        }
    }

    fn take_unit(&mut self, words: &mut &[&str]) {
        while let [word, rest @ ..] = *words
            && !is_among(word, ENDS_UNIT)
            && figure(word).is_none()
        {
            *words = rest;
            if is_among(word, PER) || (*word == "-" && self.has(&Base::Dollar)) {
                let count = take_number(words).map_or(1.0, |ends| ends[0]);
                let Some(next) = words.first().filter(|it| it.starts_with(char::is_alphabetic))
                else {
                    return;
                };
                if let Some(mut unit) =
                    shorthand::unit(next).or(is_among(word, "/ per").then(|| noun(next)))
                {
                    if let Some(first) = unit.words.first_mut().filter(|_| count != 1.0) {
                        first.0 = format!("{} {next}", number::words(count));
                        unit.factor *= count;
                    }
                    self.join(unit, true);
                    *words = &words[1..];
                }
            } else if let Some(period) = shorthand::period(word) {
                if !has_any(&rest[..rest.len().min(1)], "active users") {
                    self.join(period, true);
                }
            } else if self.unit.words.iter().all(|it| it.1 < 0)
                && !is_among(word, "times replicas copies")
            {
                let is_noun = singular(word) != *word || is_among(word, "dau");
                self.join(
                    shorthand::unit(word)
                        .or(is_noun.then(|| noun(word)))
                        .unwrap_or_else(Unit::none),
                    false,
                );
            }
        }
    }

    /// Completes the unit from `Posts per day:`, `each user sends` or `photo size`.
    fn read_lead(&mut self) {
        let clause =
            self.lead.rsplit(|it| is_among(it, ", ; . and * - >")).next().unwrap_or_default();
        if has_any(clause, ": = |") {
            self.take_unit(&mut { clause });
        }
        let owner = match clause {
            // In `a stored point takes`, the noun is the last word before the verb.
            [each, _, owner, verb, ..]
                if is_among(each, EACH) && is_among(verb, HAS_SIZE) && !is_adverb(owner) =>
            {
                Some(owner)
            }
            [each, owner, _, ..] if is_among(each, EACH) => Some(owner),
            _ => clause.windows(2).find(|it| is_among(it[1], "size")).map(|it| &it[0]),
        };
        if let Some(owner) = owner.filter(|it| !is_among(it, "total")) {
            self.join(shorthand::unit(owner).unwrap_or_else(|| noun(owner)), true);
        }
    }

    pub fn as_said(&self) -> String {
        if self.spread == 1.0 {
            self.scaled(1.0)
        } else {
            [self.scaled(1.0), self.scaled(self.spread)].join(" to ")
        }
    }

    pub fn scaled(&self, times: f64) -> String {
        shown_in(self.value() * times, &self.unit)
    }
}

/// Shows a value in a unit, with bytes in the size that suits them.
fn shown_in(value: f64, unit: &Unit) -> String {
    let mut shown = show::show_in(value, &unit.dim, unit);
    if let Some(first) = shown.units.first_mut().filter(|it| it.1 == 1 && it.0.ends_with('B'))
        && let Some(size) = units::unit(&first.0)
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
