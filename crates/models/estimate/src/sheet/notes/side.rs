//! Compares the two sides of an `=`. People leave units out and convert them by hand, so each has
//! several readings: `5 GB/day × 30` is literally a rate, but is 150 GB without its unit of time.
//! A claimed result is right if a reading that fits its unit agrees, apart from rounding.

use super::wording;
use crate::dim::{Base, Dim, plural};
use crate::line::Names;
use crate::parse::{Kind, Literal};
use crate::published::is_rounded;
use crate::sheet::Sheet;
use crate::show::show_in;
use crate::units::{self, Unit};

/// The numbers with which people convert units by hand.
const CONVERSIONS: [f64; 15] = [
    7.0, 8.0, 12.0, 24.0, 30.0, 52.0, 60.0, 365.0, 730.0, 1e3, 1440.0, 3600.0, 86_400.0, 1e6, 2.6e6,
];
const MOST_CONVERSIONS: usize = 6;

/// One side of an `=`.
#[derive(Clone)]
pub struct Side {
    pub text: String,
    /// In base units, with every unit taken literally.
    pub value: f64,
    /// The value if units of time are ignored: 5 × 10⁹ for `5 GB/day`.
    pub without_time: f64,
    /// The value if all units are ignored: 5 for `5 GB/day`.
    pub without_units: f64,
    pub dim: Dim,
    pub literals: Vec<Literal>,
    /// Whether it is a single number with its unit, and not a calculation.
    pub is_amount: bool,
}

/// The part of a unit's factor that comes from units of time.
fn unit_of_time(unit: &Unit) -> f64 {
    let mut factor = 1.0;
    for (word, power) in &unit.words {
        if let Some(time) = units::unit(word)
            && time.dim == Dim::of(Base::Time)
        {
            factor = if *power > 0 { factor * time.factor } else { factor / time.factor };
        }
    }
    factor
}

impl Side {
    /// The calculation of line `i`.
    pub fn of(sheet: &Sheet, i: usize) -> Option<Side> {
        let outcome = sheet.outcome(i)?;
        let line = &sheet.lines[i];
        let among = sheet.dependencies(i);
        let without = |size: fn(&Unit) -> f64| {
            sheet.value_with(&among, &|id| {
                let (_, literal) = &sheet.literals[id];
                literal.at(0.5) / size(&literal.unit)
            })
        };
        let parsed = line.parsed.as_ref()?;
        // List prices are no literals whose units could be left out, and bills are by the month.
        let (without_time, without_units) =
            if among.iter().any(|line| !sheet.prices_in(*line).is_empty()) {
                let period = if outcome.dim.exponent(&Base::Time) < 0 {
                    quantity::Unit::MONTH.factor()
                } else {
                    1.0
                };
                (outcome.value * period, outcome.value * period)
            } else {
                (without(unit_of_time), without(|unit| unit.factor))
            };

        let literals = sheet.literals_of(i).iter();
        Some(Side {
            text: line.calculation().trim().into(),
            value: outcome.value,
            without_time,
            without_units,
            dim: outcome.dim.clone(),
            literals: literals.map(|(_, literal)| literal.clone()).collect(),
            is_amount: matches!(parsed.expr.kind, Kind::Literal(_)),
        })
    }

    /// Evaluates a text without its prose. What `B` and `Tb` mean depends on the side before.
    pub fn read(text: &str, before: Option<&Side>) -> Option<Side> {
        let without_prose = wording::bare(text, &Names::default());
        let words: Vec<&str> = without_prose.split_whitespace().collect();
        let mut bare = words.join(" ");

        // After a side without bytes, a large `73B` means billions, and `Tb` hardly means bits.
        if let Some(before) = before
            && before.data_exponent() == 0
        {
            let amount = bare.split('/').next().unwrap_or_default().trim_end();
            let is_bare_b = amount
                .strip_suffix('B')
                .is_some_and(|number| !number.ends_with(char::is_alphabetic));
            if is_bare_b && before.without_time >= 1e8 {
                bare = bare.replace('B', "G");
            } else if amount.ends_with('b') {
                bare = bare.replace('b', "B");
            }
        }

        let mut sheet = Sheet::split(&bare, crate::line::parts).parse();
        sheet.resolve_names(|_, _| {});
        sheet.calculate(Sheet::evaluate_as_meant);
        let without_markup = text.trim_end_matches('.').trim_matches([' ', '`', '*', '~']);
        let without_remark = without_markup.split(" - ").next()?;
        Some(Side { text: without_remark.into(), ..Side::of(&sheet, 0)? })
    }

    pub fn time_exponent(&self) -> i16 {
        self.dim.exponent(&Base::Time)
    }

    pub fn data_exponent(&self) -> i16 {
        self.dim.exponent(&Base::Data)
    }

    /// The exponents of time and data: `(0, 0)` for a count.
    pub fn exponents(&self) -> (i16, i16) {
        (self.time_exponent(), self.data_exponent())
    }

    /// Its numbers that have no unit.
    fn plain_numbers(&self) -> impl Iterator<Item = f64> {
        self.literals
            .iter()
            .filter(|literal| literal.unit.words.is_empty())
            .map(|literal| literal.low)
    }

    /// Whether some of its plain numbers convert a unit by this factor.
    fn converts_by(&self, factor: f64) -> bool {
        let is_conversion =
            |number: &f64| CONVERSIONS.iter().any(|known| is_rounded(number / known));
        // Each number may be left out, multiply or divide.
        let mut products = vec![1.0];
        for number in self.plain_numbers().filter(is_conversion).take(MOST_CONVERSIONS) {
            products = products
                .iter()
                .flat_map(|product| [*product, product * number, product / number])
                .collect();
        }
        products.iter().any(|product| is_rounded(product / factor))
    }

    /// This side divided by the claim, in the best reading that their units allow.
    pub fn ratio_to(&self, claim: &Side) -> f64 {
        if self.is_uptime_for(claim) {
            return (1.0 - self.value) / claim.value;
        }
        let exact = self.value / claim.value;
        let timeless = self.without_time / claim.without_time;
        let unitless = self.without_units / claim.without_units;
        if let Some((used, needed)) = self.wrong_period(claim) {
            return if needed > 1.0 { exact / used } else { exact * used };
        }

        let has_same_time = self.time_exponent() == claim.time_exponent();
        let is_converted_by_hand = !is_rounded(exact) && self.converts_by(exact / timeless);
        let usual = if !has_same_time || is_converted_by_hand { timeless } else { exact };
        if is_rounded(usual) {
            return usual;
        }

        // Accept another reading if it is plausible and makes the claim right.
        let has_same_data = self.data_exponent() == claim.data_exponent();
        let has_eight = self.plain_numbers().any(|number| number == 8.0);
        let other_readings = [
            (has_same_time || claim.time_exponent() == 0, exact),
            (!has_same_data || self.converts_by(usual / unitless), unitless),
            (has_eight && claim.has_bits(), usual / 8.0),
            (has_eight && self.has_bits(), usual * 8.0),
        ];
        for (is_plausible, ratio) in other_readings {
            if is_plausible && is_rounded(ratio) {
                return ratio;
            }
        }
        usual
    }

    fn has_bits(&self) -> bool {
        let mut words = self.literals.iter().flat_map(|literal| &literal.unit.words);
        words.any(|(word, _)| word.ends_with("bit"))
    }

    /// Whether this is an availability and the claim its downtime, as in `99.9% = 43 min/month`.
    fn is_uptime_for(&self, claim: &Side) -> bool {
        let is_share_of_time =
            claim.dim.is_plain() && claim.value < 0.1 && claim.value < claim.without_time;
        self.dim.is_plain() && (0.9..1.0).contains(&self.value) && is_share_of_time
    }

    /// The factor that `5 KB/min × 86400 = 432 MB/day` uses, and the one that it needs.
    fn wrong_period(&self, claim: &Side) -> Option<(f64, f64)> {
        let used =
            self.plain_numbers().find(|number| [1440.0, 3600.0, 86_400.0].contains(number))?;
        let exact = self.value / claim.value;
        let timeless = self.without_time / claim.without_time;
        let needed = exact / timeless;
        let are_rates = self.time_exponent() == -1 && claim.time_exponent() == -1;
        (are_rates && is_rounded(timeless) && !self.converts_by(needed)).then_some((used, needed))
    }

    /// This amount with the noun that `read` leaves out, such as the posts of `180M posts/day`.
    pub fn with_noun(&self) -> Option<Side> {
        let typed = Side::of(&Sheet::read(&self.text), 0)?;
        let is_same =
            typed.is_amount && typed.value == self.value && typed.dim.without_nouns() == self.dim;
        let counts =
            typed.dim.nouns().all(|(noun, power)| power > 0 && self.text.contains(&plural(noun)));
        let keeps_noun = typed.dim == typed.dim.without_counts();
        (is_same && counts && keeps_noun).then_some(typed)
    }

    /// Whether a claim agrees in its number, and has a unit that this side leaves out. A unit that
    /// contradicts this side's is a mistake.
    pub fn is_completed_by(&self, claim: &Side) -> bool {
        let is_kept = |base: &Base| self.dim.exponent(base) == claim.dim.exponent(base);
        let is_left_out = |base: &Base| {
            self.dim.exponent(base) == 0
                && self.literals.iter().all(|literal| literal.unit.dim.exponent(base) == 0)
        };
        // As in `62,208,000 / 4,000,000 MB per broker`, whose first number is in MB, too.
        let divides_bare_size = self.data_exponent() < 0 && claim.data_exponent() == 0;
        let fits = |base: &Base| {
            is_kept(base) || is_left_out(base) || (*base == Base::Data && divides_bare_size)
        };
        let claimed = claim.dim.without_counts();
        let says_more =
            claimed.parts().iter().any(|(base, power)| self.dim.exponent(base) != *power);
        (says_more || divides_bare_size)
            && [Base::Time, Base::Data, Base::Dollar, Base::Euro].iter().all(fits)
            && self.objection(claim).is_none()
    }

    /// The unit, if this side is a single amount.
    pub fn unit(&self) -> Option<&Unit> {
        if self.is_amount { Some(&self.literals.first()?.unit) } else { None }
    }

    /// A multiple of this side, in its own unit unless that takes too many digits.
    pub fn scaled(&self, ratio: f64) -> String {
        let value = self.value * ratio;
        let Some(unit) = self.unit() else { return crate::count(value, &self.dim) };
        let mut shown = show_in(value, &self.dim, unit);
        // Replace `54,750 GB` by `54.75 TB`, and keep the denominators.
        if self.data_exponent() == 1
            && !self.has_bits()
            && !(0.1..1e3).contains(&(value / unit.factor))
        {
            let mut size = crate::show(
                crate::number::to_digits(self.without_time * ratio, 4),
                &Dim::of(Base::Data),
            );
            size.units.extend(shown.units.into_iter().skip(1));
            shown = size;
        }
        if self.literals[0].percent { crate::percent(value, 1.0 - value) } else { shown.text() }
    }

    /// Whether `next` calculates on with this side's result, as in `2 × 3 = 6 × 10 = 60`.
    pub fn goes_on_in(&self, next: &Side) -> bool {
        let Some(first) = next.literals.first() else { return false };
        !next.is_amount && is_rounded(first.at(0.5) / unit_of_time(&first.unit) / self.without_time)
    }

    /// Whether the `=` between the sides is meant as an equation. The `=` of
    /// `1 character = 2 bytes` is not, nor is the arrow of `5 posts/user/day → 20M posts/day`.
    pub fn is_equated_with(&self, claim: &Side) -> bool {
        let Some(unit) = self.unit() else {
            // In `5 years × 3 replicas = 27 TB`, the size is given somewhere else.
            let has_days = self.literals.iter().any(|literal| [30.0, 365.0].contains(&literal.low));
            let is_duration =
                self.exponents() == (1, 0) || (self.exponents() == (0, 0) && has_days);
            let lacks_size = is_duration && claim.data_exponent() == 1 && self.without_units < 1e4;
            return !lacks_size || is_rounded(self.ratio_to(claim));
        };
        if self.is_uptime_for(claim) {
            return true;
        }
        if self.exponents() != claim.exponents() {
            return false;
        }

        // Two amounts are equated if they agree, or if the second only changes the unit.
        let divisors = self.text.matches('/').count() + self.text.matches(" per ").count();
        let time_divisors = if self.time_exponent() < 0 { 1 } else { 0 };
        let is_per_item = divisors > time_divisors || self.text.contains("user");
        let last_word = self.text.rsplit(|c: char| !c.is_alphabetic()).next().unwrap_or_default();
        let describes_an_item = self.time_exponent() >= 0 && units::is_counted(last_word);
        let changes_unit = claim.unit().is_some_and(|claimed| claimed.factor != unit.factor);
        let is_conversion =
            changes_unit && !is_per_item && !describes_an_item && self.exponents() != (0, 0);
        is_conversion || is_rounded(self.ratio_to(claim))
    }

    /// A message, if the claim is not the value of this side.
    pub fn objection(&self, claim: &Side) -> Option<String> {
        let ratio = self.ratio_to(claim);
        let value = self.value;
        let claimed = claim.value;
        let is_rounded_up = claim.exponents() == (0, 0) && libm::ceil(value) == claimed;
        // 99.9% is not a rounded 99.99%.
        let has_other_nines =
            claim.text.starts_with("99.") && claimed < 1.0 && (value - claimed).abs() > 0.000_51;
        if (is_rounded(ratio) && !has_other_nines) || value == claimed || is_rounded_up {
            return None;
        }
        let right = if ratio.is_finite() { claim.scaled(ratio) } else { self.scaled(1.0) };
        if let Some((used, needed)) = self.wrong_period(claim) {
            let used = crate::number::words(used);
            let needed = crate::number::words(needed.max(1.0 / needed));
            return Some(format!(
                "these times differ by a factor of {needed}, not {used}: it is {right}, not {}",
                claim.text
            ));
        }
        let hint =
            if self.has_bits() == claim.has_bits() { "" } else { ": a byte (B) has 8 bits (b)" };
        Some(format!("{} is {right}, not {}{hint}", self.text, claim.text))
    }
}
