//! Turns the values of a field into times. What one value leaves open, the others decide: the unit
//! of numbers, the order of day and month, and when midnight or New Year has passed.

use super::moment::{self, Day, Moment, Precision};
use super::names;
use super::notation::Notation;
use super::picker::{Guess, Picker};
use super::sample::{Field, Sample};
use link::shorten;
use sim::order::sorted_floats;

const HOUR_MS: i64 = 3_600_000;
const DAY_MS: i64 = 24 * HOUR_MS;
const YEAR_MS: i64 = 366 * DAY_MS;
/// Numbers of more than 3,000 years are no times.
const LATEST_US: f64 = 1e17;

/// The units that bare numbers can have, each with its size in µs.
const UNITS: [(&str, f64); 7] = [
    ("seconds", 1e6),
    ("milliseconds", 1e3),
    ("microseconds", 1.0),
    ("nanoseconds", 1e-3),
    ("ticks of 100 ns", 0.1),
    ("minutes", 60e6),
    ("spreadsheet days", SPREADSHEET_DAY_US),
];
const SPREADSHEET_DAY_US: f64 = 86_400e6;

#[derive(Clone, Copy, PartialEq)]
enum Order {
    MonthFirst,
    DayFirst,
}

pub struct Timeline {
    /// The size of a bare number's unit in µs. `None`: the values are dates or Unix times.
    unit_us: Option<f64>,
    notation: Notation,
    /// If the numbers are the gaps between requests, their sum so far.
    gaps_us: Option<f64>,
    /// The order of day and month, once a date has shown it.
    order: Option<Order>,
    /// The times in ms. While `order` is open, they are read with the month first.
    times_ms: Vec<i64>,
    /// The times that differ if the day comes first, as `(index, difference in days)`.
    swapped: Vec<(u32, i32)>,
    /// The latest time without a date or a year, and what has been added to it for midnights or New
    /// Years.
    previous_ms: Option<i64>,
    carried_ms: i64,
    finest: Precision,
}

impl Timeline {
    /// Settles how the values of a field are read.
    pub fn new(sample: &Sample, field: &Field, picker: &mut Picker) -> Timeline {
        let notation = Notation::settle(sample, field, picker);
        let numbers = sorted_floats(
            &field.filled().filter_map(|value| notation.number(value)).collect::<Vec<_>>(),
        );
        let is_dated = field.is_mostly(|value| moment::read(value).is_some());
        let unit_us = match guess_unit(field, &numbers) {
            _ if is_dated => None,
            _ if numbers.is_empty() => Some(UNITS[0].1),
            None => None,
            Some(guess) => {
                let value = UNITS.iter().position(|unit| unit.1 == guess.value).unwrap_or(0);
                let options = UNITS.iter().map(|unit| unit.0.into()).collect();
                Some(
                    UNITS
                        [picker.option("unit", options, Guess { value, question: guess.question })]
                    .1,
                )
            }
        };
        let gaps_us = (unit_us.is_some() && are_gaps(field, picker)).then_some(0.0);
        let times_ms = Vec::new();
        let swapped = Vec::new();
        Timeline {
            unit_us,
            notation,
            gaps_us,
            order: None,
            times_ms,
            swapped,
            previous_ms: None,
            carried_ms: 0,
            finest: Precision::Day,
        }
    }

    /// Adds a time. `date` is the value of a separate field for the date, or empty.
    pub fn push(&mut self, date: &str, time: &str) -> Result<(), String> {
        let ms = match moment::read(time) {
            Some(found) if self.unit_us.is_none() => self.moment_ms(date, found, time)?,
            _ => {
                let us = match self.unit_us {
                    Some(unit) => self.notation.duration(time, unit),
                    None => self.notation.number(time).and_then(moment::unix_us),
                };
                self.finest = Precision::Fraction;
                let us = us.filter(|us| *us >= 0.0).map(|us| us + self.gaps_us.unwrap_or(0.0));
                let us = us.filter(|us| *us < LATEST_US).ok_or_else(|| self.no_time(time))?;
                self.gaps_us = self.gaps_us.map(|_| us);
                (us / 1e3 + 0.5) as i64
            }
        };
        self.times_ms.push(ms);
        Ok(())
    }

    fn no_time(&self, text: &str) -> String {
        let example = if self.unit_us.is_some() { "12.5" } else { "2026-01-31T10:00:00" };
        match text {
            "" => format!("this line has no time; write one such as {example}"),
            _ => format!(
                "“{}” is not a time like the others; write one such as {example}",
                shorten(text)
            ),
        }
    }

    fn moment_ms(&mut self, date: &str, time: Moment, text: &str) -> Result<i64, String> {
        if time.precision == Precision::Day {
            return Err(format!("“{}” has no time of day", shorten(text)));
        }
        let day = match date {
            "" => time.day,
            _ => moment::day(date).ok_or_else(|| format!("“{}” is not a date", shorten(date)))?,
        };
        let clock_ms = (time.clock_us + 500).div_euclid(1_000);
        let at = |day: i32| i64::from(day) * DAY_MS + clock_ms;
        self.finest = self.finest.max(time.precision);
        Ok(match day {
            Day::Known(day) => at(day),
            Day::Missing => self.carry(clock_ms, DAY_MS),
            Day::Yearless(day) => self.carry(at(day), YEAR_MS),
            Day::Either { month_first, day_first } => {
                at(self.settle_day(month_first, day_first).ok_or_else(|| {
                    format!(
                        "“{}” has day and month in another order than the dates before it",
                        shorten(text)
                    )
                })?)
            }
        })
    }

    /// Continues times that repeat with a period. A jump over most of the period has crossed its
    /// end, in either direction, since some logs have the newest line first.
    fn carry(&mut self, ms: i64, period_ms: i64) -> i64 {
        let step = ms - self.previous_ms.replace(ms).unwrap_or(ms);
        if step.abs() > period_ms / 4 * 3 {
            self.carried_ms -= step.signum() * period_ms;
        }
        ms + self.carried_ms
    }

    fn settle_day(&mut self, month_first: Option<i32>, day_first: Option<i32>) -> Option<i32> {
        match (self.order, month_first, day_first) {
            (None, Some(one), Some(other)) => {
                self.swapped.push((self.times_ms.len() as u32, other - one))
            }
            (None, Some(_), None) => self.set_order(Order::MonthFirst),
            (None, None, _) => self.set_order(Order::DayFirst),
            (Some(_), ..) => {}
        }
        if self.order == Some(Order::DayFirst) { day_first } else { month_first }
    }

    fn set_order(&mut self, order: Order) {
        self.order = Some(order);
        let swapped = std::mem::take(&mut self.swapped);
        if order == Order::DayFirst {
            swap(&mut self.times_ms, &swapped);
        }
    }

    /// Whether the times have hours and minutes, but no seconds.
    pub fn lacks_seconds(&self) -> bool {
        self.finest == Precision::Minute
    }

    /// The times in the order in which they were added, in ms since the last whole minute before
    /// the earliest one.
    pub fn finish(&mut self, picker: &mut Picker) -> Vec<u64> {
        // The order matters only if it moves some times more than others.
        if self.swapped.windows(2).any(|pair| pair[0].1 != pair[1].1) {
            let span =
                |times: &[i64]| times.iter().max().unwrap_or(&0) - times.iter().min().unwrap_or(&0);
            let mut day_first = self.times_ms.clone();
            swap(&mut day_first, &self.swapped);
            let guess = usize::from(span(&day_first) < span(&self.times_ms));
            let question = "These dates can begin with the month or with the day. Which is it?";
            if picker.option(
                "dates",
                vec!["month first".into(), "day first".into()],
                Guess::asking_if(true, guess, question),
            ) == 1
            {
                self.times_ms = day_first;
            }
        }
        let start = self.times_ms.iter().min().map_or(0, |first| first.div_euclid(60_000) * 60_000);
        self.times_ms.iter().map(|ms| (ms - start) as u64).collect()
    }
}

/// Settles whether numbers are the gaps between requests. Numbers that are in order are times.
fn are_gaps(field: &Field, picker: &mut Picker) -> bool {
    let is_named = names::GAP.fits(&field.name);
    let is_doubtful =
        field.filled().count() > 3 && !field.is_ordered() && !names::TIME.fits(&field.name);
    let question = "These numbers are not in order. Are they times, or the gaps between requests?";
    let guess = Guess::asking_if(!is_named, usize::from(is_named), question);
    (is_named || is_doubtful)
        && picker.option("numbers", vec!["times".into(), "gaps".into()], guess) == 1
}

fn swap(times_ms: &mut [i64], swapped: &[(u32, i32)]) {
    for (index, days) in swapped {
        times_ms[*index as usize] += i64::from(*days) * DAY_MS;
    }
}

/// Guesses the size in µs of the unit of some sorted numbers. `None`: they are Unix times.
fn guess_unit(field: &Field, numbers: &[f64]) -> Option<Guess<f64>> {
    let first = *numbers.first()?;
    let last = *numbers.last()?;
    let median = sim::quantile::upper(numbers, 0.5)?;
    let named = names::unit(&field.name);
    // Nanoseconds since a start can be as large as a Unix time in seconds, but they differ more
    // from each other.
    if moment::unix_us(median).is_some() && (named.is_none() || last - first < median / 100.0) {
        return None;
    }
    if let Some(unit) = named.filter(|named| UNITS.iter().any(|unit| unit.1 == *named)) {
        return Some(Guess::sure(unit));
    }
    // Windows and .NET count ticks since the years 1601 and 1.
    if (1e17..7e17).contains(&median) {
        return Some(Guess::sure(0.1));
    }
    let has_long_fraction =
        |value: &str| value.rsplit_once(['.', ',']).is_some_and(|it| it.1.len() >= 5);
    // A spreadsheet numbers the days of the years 2000 to 2063 like this.
    if (36_526.0..60_000.0).contains(&median) && field.is_mostly(has_long_fraction) {
        let unit = if last - first < 7.0 { SPREADSHEET_DAY_US } else { 1e6 };
        return Some(Guess::asking_if(
            true,
            unit,
            "Are these numbers a spreadsheet’s day numbers, or seconds?",
        ));
    }
    let is_sparse = numbers.iter().all(|number| number.fract() == 0.0)
        && last - first > 50.0 * numbers.len() as f64;
    let unit = if median >= 1e11 { 1e-3 } else { 1e6 };
    Some(Guess::asking_if(
        is_sparse || median >= 1e11,
        unit,
        "Nothing names the unit of these times. Which is it?",
    ))
}
