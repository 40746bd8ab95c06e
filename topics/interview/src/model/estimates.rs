//! The four quantities that the reader estimates, and how their estimates are judged.
//!
//! The reader writes a *sheet* with lines such as `writes = 3 million * 4/day`, which the crate
//! `estimate` evaluates with units. An estimate is good if it has the right kind of unit and is
//! within a factor of about 3 of the true value.

use super::facts::Facts;
use estimate::{Base, Dim, Sheet};
use explainer::words::in_byte_unit;
use sim::decimal;

/// An estimate is good if it is off by at most half an order of magnitude: a factor of 3, and a
/// small margin.
pub const GOOD_FACTOR: f64 = 3.2;
pub const ROUGH_FACTOR: f64 = 10.0;

const DAY_S: f64 = 86_400.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Quantity {
    Writes,
    Reads,
    Storage,
    Bandwidth,
}

impl Quantity {
    pub const ALL: [Quantity; 4] =
        [Quantity::Writes, Quantity::Reads, Quantity::Storage, Quantity::Bandwidth];

    /// The name of its line in the sheet.
    pub fn key(self) -> &'static str {
        match self {
            Quantity::Writes => "writes",
            Quantity::Reads => "reads",
            Quantity::Storage => "storage",
            Quantity::Bandwidth => "bandwidth",
        }
    }

    pub fn label(self) -> &'static str {
        match self {
            Quantity::Writes => "Writes, on average",
            Quantity::Reads => "Reads, at the peak",
            Quantity::Storage => "Storage, one copy",
            Quantity::Bandwidth => "Bandwidth of peak reads",
        }
    }

    /// The label of its input field. It says “a second”, so the reader may leave out that unit.
    pub fn field_label(self) -> &'static str {
        match self {
            Quantity::Writes => "Writes a second, on average",
            Quantity::Reads => "Reads a second, at the peak",
            Quantity::Storage => self.label(),
            Quantity::Bandwidth => "Data read a second, at the peak",
        }
    }

    /// The kind of unit that it has, in words.
    pub fn unit_words(self) -> &'static str {
        match self {
            Quantity::Writes | Quantity::Reads => "a rate, such as 50/s",
            Quantity::Storage => "bytes, such as 5 GB",
            Quantity::Bandwidth => "a data rate, such as 5 MB/s",
        }
    }

    /// The exponents of data and of time in its unit.
    fn exponents(self) -> (i16, i16) {
        match self {
            Quantity::Writes | Quantity::Reads => (0, -1),
            Quantity::Storage => (1, 0),
            Quantity::Bandwidth => (1, -1),
        }
    }

    /// The true value, in bytes and seconds.
    pub fn truth(self, facts: &Facts) -> f64 {
        let daily_writes = (facts.daily_users * facts.daily_writes_per_100_users) as f64 / 100.0;
        let peak_reads =
            (facts.daily_users * facts.daily_reads_per_user * facts.peak_factor) as f64 / DAY_S;
        match self {
            Quantity::Writes => daily_writes / DAY_S,
            Quantity::Reads => peak_reads,
            Quantity::Storage => {
                daily_writes * 365.0 * (facts.years_kept * facts.item_bytes) as f64
            }
            Quantity::Bandwidth => peak_reads * facts.item_bytes as f64,
        }
    }

    /// The calculation of the true value, as a line of a sheet would have it.
    pub fn working(self, facts: &Facts) -> String {
        let users = format!("{} users", decimal::grouped(facts.daily_users as i64));
        let size = bytes(facts.item_bytes as f64).replace('\u{a0}', " ");
        match self {
            Quantity::Writes => format!("{users} × {}/user/day", facts.daily_writes_per_user()),
            Quantity::Reads => {
                format!("{users} × {}/user/day × {}", facts.daily_reads_per_user, facts.peak_factor)
            }
            Quantity::Storage => format!("writes × {size} × {}", facts.time_kept()),
            Quantity::Bandwidth => format!("reads × {size}"),
        }
    }

    /// A value with its unit, to three digits.
    pub fn shown(self, value: f64) -> String {
        match self {
            Quantity::Writes | Quantity::Reads => rounded(value) + "/s",
            Quantity::Storage => bytes(value),
            Quantity::Bandwidth => bytes(value) + "/s",
        }
    }

    /// Whether a result has this quantity's unit. Nouns such as “links” are free, unless a “per
    /// user” is left over.
    fn fits(self, dim: &Dim) -> bool {
        let nouns = dim.parts().iter().filter(|(base, _)| matches!(base, Base::Thing(_)));
        let has_money = dim.exponent(&Base::Dollar) != 0 || dim.exponent(&Base::Euro) != 0;
        let divides_by_noun = nouns.map(|(_, exponent)| i32::from(*exponent)).sum::<i32>() < 0;
        let exponents = (dim.exponent(&Base::Data), dim.exponent(&Base::Time));
        exponents == self.exponents() && !divides_by_noun && !has_money
    }
}

/// A number to three significant digits: “0.579”, “11,600”, “2.5 billion”.
pub fn rounded(value: f64) -> String {
    const WORDS: [(f64, &str); 3] =
        [(1e12, "\u{a0}trillion"), (1e9, "\u{a0}billion"), (1e6, "\u{a0}million")];
    if value >= 1e15 {
        return "over 1,000\u{a0}trillion".into();
    }
    if value < 0.001 {
        return "under 0.001".into();
    }
    let (size, word) = WORDS.into_iter().find(|(size, _)| value >= *size).unwrap_or((1.0, ""));
    let value = value / size;
    let decimals = 2 - libm::floor(libm::log10(value)) as i32;
    let step = libm::pow(10.0, f64::from(-decimals));
    let digits = decimal::trimmed(libm::round(value / step) * step, decimals.max(0) as u32);
    decimal::with_thousands_separators(&digits) + word
}

/// “1.2”, “25.9”, “1,830”.
pub fn shown_factor(factor: f64) -> String {
    if factor < 100.0 { decimal::trimmed(factor, 1) } else { rounded(factor) }
}

pub fn bytes(value: f64) -> String {
    let (value, unit) = in_byte_unit(value);
    format!("{}\u{a0}{unit}", rounded(value))
}

/// What the reader's sheet says about a quantity.
#[derive(Clone, Debug, PartialEq)]
pub enum Guess {
    Missing,
    /// The line has no positive result, for this reason.
    Unreadable(String),
    /// The result with its unit, which is of the wrong kind.
    WrongUnit(String),
    /// In bytes and seconds.
    Value(f64),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Grade {
    Good,
    Rough,
    Wrong,
    Missing,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Estimate {
    pub quantity: Quantity,
    /// The calculation, as it was typed.
    pub typed: String,
    pub guess: Guess,
    pub truth: f64,
}

/// The line of a quantity, whatever the case of its name.
fn line_of(sheet: &Sheet, quantity: Quantity) -> Option<usize> {
    let has_name = |name: &String| name.eq_ignore_ascii_case(quantity.key());
    sheet.lines.iter().position(|line| line.name.as_ref().is_some_and(has_name))
}

/// Evaluates the line `index` of a sheet as an estimate of a quantity.
fn guess(sheet: &Sheet, index: usize, quantity: Quantity) -> Guess {
    let line = sheet.lines.get(index).filter(|line| !line.calculation().trim().is_empty());
    let outcome = match line.and_then(|line| line.outcome.as_ref()) {
        None => return Guess::Missing,
        Some(Err(fault)) => return Guess::Unreadable(fault.why.clone()),
        Some(Ok(outcome)) => outcome,
    };

    if !(outcome.value.is_finite() && outcome.value > 0.0) {
        Guess::Unreadable("the result must be greater than 0".into())
    } else if quantity.fits(&outcome.dim) {
        Guess::Value(outcome.value)
    } else {
        Guess::WrongUnit(estimate::count(outcome.value, &outcome.dim))
    }
}

/// The sheet with the units that people leave out or only say: “/86400” divides by seconds, and “a
/// day” by a day.
fn with_implied_units(sheet: &str) -> String {
    const MEANINGS: [(&str, &str); 7] = [
        ("86400", "(86400 s)"),
        ("86,400", "(86400 s)"),
        ("3600", "(3600 s)"),
        ("3,600", "(3600 s)"),
        (" a day", "/day"),
        (" a second", "/s"),
        ("tps", "rps"),
    ];
    let mut text = sheet.to_string();
    for (said, meant) in MEANINGS {
        text = replace_phrase(&text, said, meant);
    }
    text
}

/// Replaces `said` with `meant`. A number is left alone where it is part of a longer number, or has
/// a unit already.
fn replace_phrase(text: &str, said: &str, meant: &str) -> String {
    let is_in_number = |letter: char| letter.is_ascii_digit() || letter == '.' || letter == ',';
    // An x means “times”.
    let begins_unit = |letter: char| letter.is_alphabetic() && letter != 'x';
    let is_number = said.starts_with(is_in_number);

    let mut pieces = text.split(said);
    let mut changed = pieces.next().unwrap_or_default().to_string();
    for rest in pieces {
        let is_longer = changed.ends_with(is_in_number) || rest.starts_with(is_in_number);
        let has_unit = rest.trim_start_matches(' ').starts_with(begins_unit);
        changed += if is_number && (is_longer || has_unit) { said } else { meant };
        changed += rest;
    }
    changed
}

/// The sheet with “/s” after each rate that lacks only that. Later lines can then build on it.
fn with_seconds(text: &str) -> Sheet {
    let mut sheet = Sheet::read(text);
    let mut text = text.to_string();
    for quantity in [Quantity::Writes, Quantity::Reads, Quantity::Bandwidth] {
        let lacks_unit =
            |index: &usize| matches!(guess(&sheet, *index, quantity), Guess::WrongUnit(_));
        let Some(index) = line_of(&sheet, quantity).filter(lacks_unit) else { continue };
        let changed =
            with_line(&text, quantity, &format!("({}) / (1 s)", sheet.lines[index].calculation()));
        let reading = Sheet::read(&changed);
        if matches!(guess(&reading, index, quantity), Guess::Value(_)) {
            text = changed;
            sheet = reading;
        }
    }
    sheet
}

/// The estimates in a sheet. A line counts as it is typed. Only if that gives no fitting unit are
/// the implied units tried.
pub fn judge(text: &str, facts: &Facts) -> [Estimate; 4] {
    let sheet = Sheet::read(text);
    let implied = with_implied_units(text);
    let readings = [&sheet, &Sheet::read(&implied), &with_seconds(text), &with_seconds(&implied)];
    Quantity::ALL.map(|quantity| {
        let index = line_of(&sheet, quantity);
        let typed = index
            .and_then(|index| sheet.lines.get(index))
            .map_or("", |line| line.calculation().trim());
        let read =
            |sheet: &Sheet| index.map_or(Guess::Missing, |index| guess(sheet, index, quantity));
        let fitting = readings.into_iter().map(read).find(|guess| matches!(guess, Guess::Value(_)));
        let guess = fitting.unwrap_or_else(|| read(&sheet));
        Estimate { quantity, typed: typed.into(), guess, truth: quantity.truth(facts) }
    })
}

/// The sheet with another calculation for a quantity. An empty calculation removes the line.
pub fn with_line(text: &str, quantity: Quantity, calculation: &str) -> String {
    let calculation = calculation.trim().replace(['\n', '\r'], " ");
    let new = (!calculation.is_empty()).then(|| format!("{} = {calculation}", quantity.key()));
    let mut lines: Vec<&str> = text.lines().collect();
    let place = line_of(&Sheet::read(text), quantity)
        .map_or(lines.len()..lines.len(), |index| index..index + 1);
    lines.splice(place, new.as_deref());
    lines.join("\n")
}

impl Estimate {
    pub fn value(&self) -> Option<f64> {
        match self.guess {
            Guess::Value(value) => Some(value),
            _ => None,
        }
    }

    /// The factor between the estimate and the truth, which is at least 1.
    pub fn factor(&self) -> Option<f64> {
        self.value().map(|value| (value / self.truth).max(self.truth / value))
    }

    /// Whether it has a unit such as “kb”, which is bits, but is often typed for bytes.
    pub fn has_small_b(&self) -> bool {
        self.typed
            .split(|letter: char| !letter.is_alphabetic())
            .any(|word| ["kb", "Kb", "Mb", "Gb", "Tb", "Pb"].contains(&word))
    }

    pub fn grade(&self) -> Grade {
        if self.guess == Guess::Missing {
            return Grade::Missing;
        }
        match self.factor() {
            Some(factor) if factor <= GOOD_FACTOR => Grade::Good,
            Some(factor) if factor <= ROUGH_FACTOR => Grade::Rough,
            _ => Grade::Wrong,
        }
    }

    /// The reader's result, without a judgement.
    pub fn result(&self) -> String {
        match &self.guess {
            Guess::Missing => "–".into(),
            Guess::Unreadable(why) => format!("no result: {why}"),
            Guess::WrongUnit(shown) => shown.clone(),
            Guess::Value(value) => self.quantity.shown(*value),
        }
    }

    /// How far it is off, in a few words.
    pub fn verdict(&self) -> String {
        let value = match self.guess {
            Guess::Missing => return "not estimated".into(),
            Guess::Unreadable(_) => return "no result".into(),
            Guess::WrongUnit(_) => return "wrong unit".into(),
            Guess::Value(value) => value,
        };
        let factor = self.factor().unwrap_or(1.0);
        if factor < 1.05 {
            return "within 5%".into();
        }
        let times = shown_factor(factor);
        let direction = if value > self.truth { "high" } else { "low" };
        format!("{times}\u{a0}× too {direction}")
    }
}
