//! Compares the two sides of an `=`. People leave units out and convert them by hand, so each has
//! several readings.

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
    /// In base units, then without its units of time, then without any units.
    pub readings: [f64; 3],
    pub dim: Dim,
    pub literals: Vec<Literal>,
    pub is_amount: bool,
}

fn unit_of_time(unit: &Unit) -> f64 {
    let known = unit.words.iter().filter_map(|(word, power)| Some((units::unit(word)?, *power)));
    let times = known.filter(|(unit, _)| unit.dim == Dim::of(Base::Time));
    times.fold(
        1.0,
        |all, (unit, power)| if power > 0 { all * unit.factor } else { all / unit.factor },
    )
}

impl Side {
    pub fn of(sheet: &Sheet, i: usize) -> Option<Side> {
        let outcome = sheet.outcome(i)?;
        let line = &sheet.lines[i];
        let among = sheet.dependencies(i);
        let without = |size: fn(&Unit) -> f64| {
            sheet.value_with(&among, &|id| {
                sheet.literals[id].1.at(0.5) / size(&sheet.literals[id].1.unit)
            })
        };
        let parsed = line.parsed.as_ref()?;
        // List prices are no literals whose units could be left out, and bills are by the month.
        let readings = if among.iter().any(|line| !sheet.prices_in(*line).is_empty()) {
            let period = if outcome.dim.exponent(&Base::Time) < 0 {
                quantity::Unit::MONTH.factor()
            } else {
                1.0
            };
            [outcome.value, outcome.value * period, outcome.value * period]
        } else {
            [outcome.value, without(unit_of_time), without(|unit| unit.factor)]
        };
        Some(Side {
            text: line.calculation().trim().into(),
            readings,
            dim: outcome.dim.clone(),
            literals: sheet.literals.iter().filter(|it| it.0 == i).map(|it| it.1.clone()).collect(),
            is_amount: matches!(parsed.expr.kind, Kind::Literal(_)),
        })
    }

    /// What `B` and `Tb` mean depends on the side before.
    pub fn read(text: &str, before: Option<&Side>) -> Option<Side> {
        let mut bare =
            wording::bare(text, &Names::default()).split_whitespace().collect::<Vec<_>>().join(" ");
        let typed = text
            .trim_end_matches('.')
            .trim_matches([' ', '`', '*', '~'])
            .split(" - ")
            .next()?
            .into();
        if let Some(before) = before.filter(|it| it.kind().1 == 0) {
            let amount = bare.split('/').next().unwrap_or_default().trim_end();
            let is_bare_b =
                amount.strip_suffix('B').is_some_and(|it| !it.ends_with(char::is_alphabetic));
            if is_bare_b && before.readings[1] >= 1e8 {
                bare = bare.replace('B', "G");
            } else if amount.ends_with('b') {
                bare = bare.replace('b', "B");
            }
        }
        let mut sheet = Sheet::split(&bare, crate::line::parts).parse();
        sheet.resolve_names(|_, _| {});
        sheet.calculate(Sheet::evaluate_as_meant);
        Some(Side { text: typed, ..Side::of(&sheet, 0)? })
    }

    /// The exponents of time and data.
    pub fn kind(&self) -> (i16, i16) {
        (self.dim.exponent(&Base::Time), self.dim.exponent(&Base::Data))
    }

    /// Whether some of its plain numbers convert a unit by this factor.
    fn converts_by(&self, factor: f64) -> bool {
        let plain = self.literals.iter().filter(|it| it.unit.words.is_empty()).map(|it| it.low);
        let mut products = vec![1.0];
        for number in plain
            .filter(|it| CONVERSIONS.iter().any(|known| is_rounded(it / known)))
            .take(MOST_CONVERSIONS)
        {
            products = products.iter().flat_map(|it| [*it, it * number, it / number]).collect();
        }
        products.iter().any(|product| is_rounded(product / factor))
    }

    /// This side divided by the claim, in the best reading that their units allow.
    pub fn times(&self, claim: &Side) -> f64 {
        if self.is_uptime_for(claim) {
            return (1.0 - self.readings[0]) / claim.readings[0];
        }
        let [exact, timeless, bare] = [0, 1, 2].map(|i| self.readings[i] / claim.readings[i]);
        let (time, data) = self.kind();
        let (claimed_time, claimed_data) = claim.kind();
        if let Some((used, needed)) = self.wrong_period(claim) {
            return if needed > 1.0 { exact / used } else { exact * used };
        }
        let is_by_hand = !is_rounded(exact) && self.converts_by(exact / timeless);
        let usual = if time != claimed_time || is_by_hand { timeless } else { exact };
        let has = |number: f64| {
            self.literals.iter().any(|it| it.low == number && it.unit.words.is_empty())
        };
        let others = [
            (time == claimed_time || claimed_time == 0, exact),
            (data != claimed_data || self.converts_by(usual / bare), bare),
            (has(8.0) && claim.has_bits(), usual / 8.0),
            (has(8.0) && self.has_bits(), usual * 8.0),
        ];
        others
            .iter()
            .find(|it| it.0 && is_rounded(it.1) && !is_rounded(usual))
            .map_or(usual, |it| it.1)
    }

    fn has_bits(&self) -> bool {
        self.literals.iter().any(|it| it.unit.words.iter().any(|word| word.0.ends_with("bit")))
    }

    /// As in `99.9% = 43 min/month`.
    fn is_uptime_for(&self, claim: &Side) -> bool {
        let is_share_of_time = claim.dim.is_plain()
            && claim.readings[0] < 0.1
            && claim.readings[0] < claim.readings[1];
        self.dim.is_plain() && (0.9..1.0).contains(&self.readings[0]) && is_share_of_time
    }

    /// The factor that `5 KB/min × 86400 = 432 MB/day` uses, and the one that it needs.
    fn wrong_period(&self, claim: &Side) -> Option<(f64, f64)> {
        let [exact, timeless] = [0, 1].map(|i| self.readings[i] / claim.readings[i]);
        let used = self
            .literals
            .iter()
            .find(|it| it.unit.words.is_empty() && [1440.0, 3600.0, 86_400.0].contains(&it.low))?;
        let are_rates = self.kind().0 == -1 && claim.kind().0 == -1;
        let needed = exact / timeless;
        (are_rates && is_rounded(timeless) && !self.converts_by(needed))
            .then_some((used.low, needed))
    }

    /// This amount with the noun that `read` leaves out, such as the posts of `180M posts/day`.
    pub fn with_noun(&self) -> Option<Side> {
        let typed = Side::of(&Sheet::read(&self.text), 0)?;
        let is_same = typed.is_amount
            && typed.readings[0] == self.readings[0]
            && typed.dim.without_nouns() == self.dim;
        let counts =
            typed.dim.nouns().all(|(noun, power)| power > 0 && self.text.contains(&plural(noun)));
        Some(typed).filter(|it| is_same && counts && it.dim == it.dim.without_counts())
    }

    /// Whether a claim agrees in its number, and has a unit that this side leaves out. A unit that
    /// contradicts this side's is a slip.
    pub fn is_completed_by(&self, claim: &Side) -> bool {
        let is_kept = |base: &Base| self.dim.exponent(base) == claim.dim.exponent(base);
        let is_left_out = |base: &Base| {
            self.dim.exponent(base) == 0
                && self.literals.iter().all(|it| it.unit.dim.exponent(base) == 0)
        };
        // As in `62,208,000 / 4,000,000 MB per broker`, whose first number is in MB, too.
        let divides_bare_size = self.kind().1 < 0 && claim.kind().1 == 0;
        let fits = |base: &Base| {
            is_kept(base) || is_left_out(base) || (*base == Base::Data && divides_bare_size)
        };
        let says_more =
            claim.dim.without_counts().parts().iter().any(|it| self.dim.exponent(&it.0) != it.1);
        (says_more || divides_bare_size)
            && [Base::Time, Base::Data, Base::Dollar, Base::Euro].iter().all(fits)
            && self.objection(claim).is_none()
    }

    /// The unit, if this side is a single amount.
    pub fn unit(&self) -> Option<&Unit> {
        self.literals.first().filter(|_| self.is_amount).map(|it| &it.unit)
    }

    /// A multiple of this side, in its own unit unless that takes too many digits.
    pub fn scaled(&self, times: f64) -> String {
        let value = self.readings[0] * times;
        let Some(unit) = self.unit() else { return crate::count(value, &self.dim) };
        let mut shown = show_in(value, &self.dim, unit);
        if self.kind().1 == 1 && !self.has_bits() && !(0.1..1e3).contains(&(value / unit.factor)) {
            let mut size = crate::show(
                crate::number::to_digits(self.readings[1] * times, 4),
                &Dim::of(Base::Data),
            );
            size.units.extend(shown.units.into_iter().skip(1));
            shown = size;
        }
        if self.literals[0].percent { crate::percent(value, 1.0 - value) } else { shown.text() }
    }

    /// As in the middle of `2 × 3 = 6 × 10 = 60`.
    pub fn goes_on_in(&self, next: &Side) -> bool {
        let first = next.literals.first().filter(|_| !next.is_amount);
        first.is_some_and(|it| is_rounded(it.at(0.5) / unit_of_time(&it.unit) / self.readings[1]))
    }

    /// Neither `1 character = 2 bytes` nor `5 posts/user/day → 20M posts/day` is an equation.
    pub fn is_equated_with(&self, claim: &Side) -> bool {
        let Some(unit) = self.unit() else {
            // In `5 years × 3 replicas = 27 TB`, the size stands somewhere else.
            let has_days = self.literals.iter().any(|it| [30.0, 365.0].contains(&it.low));
            let is_duration = self.kind() == (1, 0) || (self.kind() == (0, 0) && has_days);
            let lacks_size = is_duration && claim.kind().1 == 1 && self.readings[2] < 1e4;
            return !lacks_size || is_rounded(self.times(claim));
        };
        let divisors =
            |side: &Side| side.text.matches('/').count() + side.text.matches(" per ").count();
        let is_of_each =
            divisors(self) > usize::from(self.kind().0 < 0) || self.text.contains("user");
        let last_word = self.text.rsplit(|it: char| !it.is_alphabetic()).next().unwrap_or_default();
        let describes_a_thing = self.kind().0 >= 0 && units::is_counted(last_word);
        let converts = claim.unit().is_some_and(|it| it.factor != unit.factor)
            && !is_of_each
            && !describes_a_thing;
        self.is_uptime_for(claim)
            || (self.kind() == claim.kind()
                && ((converts && self.kind() != (0, 0)) || is_rounded(self.times(claim))))
    }

    pub fn objection(&self, claim: &Side) -> Option<String> {
        let times = self.times(claim);
        let value = self.readings[0];
        let claimed = claim.readings[0];
        let is_rounded_up = claim.kind() == (0, 0) && libm::ceil(value) == claimed;
        let has_other_nines =
            claim.text.starts_with("99.") && claimed < 1.0 && (value - claimed).abs() > 0.000_51;
        if (is_rounded(times) && !has_other_nines) || value == claimed || is_rounded_up {
            return None;
        }
        let right = if times.is_finite() { claim.scaled(times) } else { self.scaled(1.0) };
        if let Some((used, needed)) = self.wrong_period(claim) {
            let [used, needed] = [used, needed.max(1.0 / needed)].map(crate::number::words);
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
