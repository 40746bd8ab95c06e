//! Turns the values of a field into times in milliseconds.
//!
//! One value often leaves something open, which the other values then decide:
//!
//! - whether a bare number such as `12.5` is in seconds or in another unit,
//! - whether `03/04/2026` begins with the month or with the day,
//! - on which day `00:00:01` is, and in which year `Jan 1`.
//!
//! If they do not decide it, the user is asked through the [`Picker`].

use super::moment::{self, Day, Moment, Precision};
use super::names;
use super::notation::Notation;
use super::picker::{Guess, Picker};
use super::sample::{Field, Sample};
use link::shorten;
use std::ops::Range;

const MINUTE_MS: i64 = 60_000;
const DAY_MS: i64 = 24 * 60 * MINUTE_MS;
const YEAR_MS: i64 = 366 * DAY_MS;
/// Numbers of more than 3,000 years are no times.
const LATEST_US: f64 = 1e17;

// The sizes of units, in µs.
const SECOND_US: f64 = 1e6;
const NANOSECOND_US: f64 = 1e-3;
const TICK_US: f64 = 0.1;
const SPREADSHEET_DAY_US: f64 = 86_400e6;
/// The units that bare numbers can have.
const UNITS: [(&str, f64); 7] = [
    ("seconds", SECOND_US),
    ("milliseconds", 1e3),
    ("microseconds", 1.0),
    ("nanoseconds", NANOSECOND_US),
    ("ticks of 100 ns", TICK_US),
    ("minutes", 60e6),
    ("spreadsheet days", SPREADSHEET_DAY_US),
];

#[derive(Clone, Copy, PartialEq)]
enum DateOrder {
    MonthFirst,
    DayFirst,
}

/// A time whose date can be read in both orders.
struct AmbiguousDate {
    /// An index into `Timeline::times_ms`.
    index: u32,
    /// How many days later it is if the day comes first.
    shift_days: i32,
}

/// Collects the times of all records. Call `push` for each, and then `finish`.
pub struct Timeline {
    /// The size of a bare number's unit in µs. `None` if the values are dates or Unix times.
    unit_us: Option<f64>,
    notation: Notation,
    /// If the numbers are the gaps between requests, their sum so far.
    sum_of_gaps_us: Option<f64>,
    /// `None` until a date has shown it.
    date_order: Option<DateOrder>,
    /// While `date_order` is unknown, dates are read with the month first.
    times_ms: Vec<i64>,
    /// The times that must be corrected if it turns out that the day comes first.
    ambiguous_dates: Vec<AmbiguousDate>,
    /// The latest time that lacked a date or a year.
    previous_periodic_ms: Option<i64>,
    /// What is added to such times for the midnights or New Years that have passed.
    passed_periods_ms: i64,
    finest_precision: Precision,
}

impl Timeline {
    /// Decides how the values of a field are read.
    pub fn new(sample: &Sample, field: &Field, picker: &mut Picker) -> Timeline {
        let notation = Notation::settle(sample, field, picker);
        let unit_us = decide_unit(field, notation, picker);
        let has_gaps = unit_us.is_some() && decide_whether_gaps(field, picker);
        Timeline {
            unit_us,
            notation,
            sum_of_gaps_us: has_gaps.then_some(0.0),
            date_order: None,
            times_ms: Vec::new(),
            ambiguous_dates: Vec::new(),
            previous_periodic_ms: None,
            passed_periods_ms: 0,
            finest_precision: Precision::Day,
        }
    }

    /// Adds a time. `date` is the value of a separate field for the date, or empty.
    pub fn push(&mut self, date: &str, time: &str) -> Result<(), String> {
        let ms = if self.unit_us.is_none()
            && let Some(moment) = moment::read(time)
        {
            self.moment_to_ms(date, moment, time)?
        } else {
            self.number_to_ms(time).ok_or_else(|| self.why_unreadable(time))?
        };
        self.times_ms.push(ms);
        Ok(())
    }

    fn number_to_ms(&mut self, text: &str) -> Option<i64> {
        self.finest_precision = Precision::Fraction;
        let value_us = match self.unit_us {
            Some(unit_us) => self.notation.duration(text, unit_us)?,
            None => moment::unix_us(self.notation.number(text)?)?,
        };
        let time_us = value_us + self.sum_of_gaps_us.unwrap_or(0.0);
        let is_plausible = value_us >= 0.0 && time_us < LATEST_US;
        if !is_plausible {
            return None;
        }

        if let Some(sum) = &mut self.sum_of_gaps_us {
            *sum = time_us;
        }
        Some((time_us / 1e3 + 0.5) as i64)
    }

    fn why_unreadable(&self, text: &str) -> String {
        let example = if self.unit_us.is_some() { "12.5" } else { "2026-01-31T10:00:00" };
        if text.is_empty() {
            return format!("this line has no time; write one such as {example}");
        }
        format!("“{}” is not a time like the others; write one such as {example}", shorten(text))
    }

    /// `text` is the source of `moment`, for error messages.
    fn moment_to_ms(&mut self, date: &str, moment: Moment, text: &str) -> Result<i64, String> {
        if moment.precision == Precision::Day {
            return Err(format!("“{}” has no time of day", shorten(text)));
        }
        let day = match date {
            "" => moment.day,
            _ => moment::day(date).ok_or_else(|| format!("“{}” is not a date", shorten(date)))?,
        };
        self.finest_precision = self.finest_precision.max(moment.precision);

        let clock_ms = (moment.clock_us + 500).div_euclid(1_000);
        let on_day = |day: i32| i64::from(day) * DAY_MS + clock_ms;
        match day {
            Day::Known(day) => Ok(on_day(day)),
            Day::Missing => Ok(self.add_passed_periods(clock_ms, DAY_MS)),
            Day::Yearless(day) => Ok(self.add_passed_periods(on_day(day), YEAR_MS)),
            Day::Either { month_first, day_first } => {
                self.choose_reading(month_first, day_first).map(on_day).ok_or_else(|| {
                    let text = shorten(text);
                    format!("“{text}” has day and month in another order than the dates before it")
                })
            }
        }
    }

    /// Continues times that start again after each day or year. A jump over three quarters of the
    /// period has crossed its end, in either direction, since some logs have the newest line first.
    fn add_passed_periods(&mut self, ms: i64, period_ms: i64) -> i64 {
        let step = ms - self.previous_periodic_ms.unwrap_or(ms);
        self.previous_periodic_ms = Some(ms);
        if step.abs() > period_ms / 4 * 3 {
            self.passed_periods_ms -= step.signum() * period_ms;
        }
        ms + self.passed_periods_ms
    }

    /// Chooses between the readings of a date such as `03/04/2026`. The first date that has only
    /// one reading decides the order for all.
    fn choose_reading(&mut self, month_first: Option<i32>, day_first: Option<i32>) -> Option<i32> {
        if self.date_order.is_none() {
            match (month_first, day_first) {
                (Some(month_first), Some(day_first)) => {
                    let index = self.times_ms.len() as u32;
                    let shift_days = day_first - month_first;
                    self.ambiguous_dates.push(AmbiguousDate { index, shift_days });
                }
                (Some(_), None) => self.set_date_order(DateOrder::MonthFirst),
                (None, _) => self.set_date_order(DateOrder::DayFirst),
            }
        }
        if self.date_order == Some(DateOrder::DayFirst) { day_first } else { month_first }
    }

    fn set_date_order(&mut self, order: DateOrder) {
        self.date_order = Some(order);
        let ambiguous_dates = std::mem::take(&mut self.ambiguous_dates);
        if order == DateOrder::DayFirst {
            shift_to_day_first(&mut self.times_ms, &ambiguous_dates);
        }
    }

    /// Whether the times have hours and minutes, but no seconds.
    pub fn lacks_seconds(&self) -> bool {
        self.finest_precision == Precision::Minute
    }

    /// The times in the order in which they were added, in ms since the last whole minute before
    /// the earliest one.
    pub fn finish(&mut self, picker: &mut Picker) -> Vec<u64> {
        // The order of day and month matters only if it moves some times more than others.
        let does_order_matter =
            self.ambiguous_dates.windows(2).any(|pair| pair[0].shift_days != pair[1].shift_days);
        if does_order_matter {
            self.ask_for_date_order(picker);
        }

        let Some(earliest) = self.times_ms.iter().min() else { return Vec::new() };
        let start = earliest.div_euclid(MINUTE_MS) * MINUTE_MS;
        self.times_ms.iter().map(|ms| (ms - start) as u64).collect()
    }

    /// The guess is the order that puts the times closer together.
    fn ask_for_date_order(&mut self, picker: &mut Picker) {
        let mut day_first_ms = self.times_ms.clone();
        shift_to_day_first(&mut day_first_ms, &self.ambiguous_dates);
        let is_day_first_closer = spread(&day_first_ms) < spread(&self.times_ms);
        let guess = if is_day_first_closer { DateOrder::DayFirst } else { DateOrder::MonthFirst };

        let question = "These dates can begin with the month or with the day. Which is it?";
        let options = [("month first", DateOrder::MonthFirst), ("day first", DateOrder::DayFirst)];
        let order = picker.choose("dates", &options, Guess::doubtful(guess, question));
        if order == DateOrder::DayFirst {
            self.times_ms = day_first_ms;
        }
    }
}

fn shift_to_day_first(times_ms: &mut [i64], ambiguous_dates: &[AmbiguousDate]) {
    for date in ambiguous_dates {
        times_ms[date.index as usize] += i64::from(date.shift_days) * DAY_MS;
    }
}

/// The distance from the earliest time to the latest.
fn spread(times: &[i64]) -> i64 {
    match (times.iter().min(), times.iter().max()) {
        (Some(earliest), Some(latest)) => latest - earliest,
        _ => 0,
    }
}

/// Decides whether numbers are the gaps between requests. Numbers that are in order are times.
fn decide_whether_gaps(field: &Field, picker: &mut Picker) -> bool {
    let are_unordered = field.filled().count() > 3 && !field.is_ordered();
    let guess = if names::GAP.fits(&field.name) {
        Guess::sure(true)
    } else if are_unordered && !names::TIME.fits(&field.name) {
        let question =
            "These numbers are not in order. Are they times, or the gaps between requests?";
        Guess::doubtful(false, question)
    } else {
        return false;
    };
    picker.choose("numbers", &[("times", false), ("gaps", true)], guess)
}

/// Decides the unit of a field's bare numbers, in µs. `None` if it has dates or Unix times.
fn decide_unit(field: &Field, notation: Notation, picker: &mut Picker) -> Option<f64> {
    if field.is_mostly(|value| moment::read(value).is_some()) {
        return None;
    }
    let mut numbers: Vec<f64> = field.filled().filter_map(|value| notation.number(value)).collect();
    if numbers.is_empty() {
        return Some(SECOND_US);
    }
    numbers.sort_by(f64::total_cmp);
    let guess = guess_unit(field, &numbers)?;
    Some(picker.choose("unit", &UNITS, guess))
}

/// Guesses the unit of some sorted numbers, in µs. `None` if they are Unix times.
fn guess_unit(field: &Field, numbers: &[f64]) -> Option<Guess<f64>> {
    /// Windows and .NET count ticks since the years 1601 and 1.
    const TICKS_OF_TODAY: Range<f64> = 1e17..7e17;
    /// As seconds, a larger number would be thousands of years.
    const MOST_SECONDS: f64 = 1e11;
    /// Whole numbers that are further apart on average may well have a smaller unit than seconds.
    const MOST_SECONDS_APART: f64 = 50.0;
    let range = numbers.last()? - numbers.first()?;
    let median = sim::quantile::upper(numbers, 0.5)?;
    let named_unit = names::unit(&field.name);

    // Nanoseconds since a start can be as large as a Unix time in seconds, but they differ more
    // from each other.
    if moment::unix_us(median).is_some() && (named_unit.is_none() || range < median / 100.0) {
        return None;
    }
    if let Some(unit) = named_unit
        && UNITS.iter().any(|(_, size)| *size == unit)
    {
        return Some(Guess::sure(unit));
    }
    if TICKS_OF_TODAY.contains(&median) {
        return Some(Guess::sure(TICK_US));
    }
    if may_be_spreadsheet_days(field, median) {
        // As days, the numbers would cover less than a week.
        let unit = if range < 7.0 { SPREADSHEET_DAY_US } else { SECOND_US };
        let question = "Are these numbers a spreadsheet’s day numbers, or seconds?";
        return Some(Guess::doubtful(unit, question));
    }

    let question = "Nothing names the unit of these times. Which is it?";
    if median >= MOST_SECONDS {
        return Some(Guess::doubtful(NANOSECOND_US, question));
    }
    let are_whole = numbers.iter().all(|number| number.fract() == 0.0);
    let are_far_apart = range > MOST_SECONDS_APART * numbers.len() as f64;
    Some(Guess::asking_if(are_whole && are_far_apart, SECOND_US, question))
}

/// A spreadsheet writes a time as a day number with a long fraction: `46095.41667`.
fn may_be_spreadsheet_days(field: &Field, median: f64) -> bool {
    let Range { start, end } = moment::SPREADSHEET_DAYS;
    let has_long_fraction =
        |value: &str| value.rsplit_once(['.', ',']).is_some_and(|(_, digits)| digits.len() >= 5);
    (f64::from(start)..f64::from(end)).contains(&median) && field.is_mostly(has_long_fraction)
}
