//! Reads dates and times of day as programs, people and spreadsheets write them, such as
//! `2026-03-14T22:00:02Z`, `14/Mar/2026:15:00:02 -0700` or `3/14/26, 10:00 PM`.
//!
//! The result is a [`Moment`], which may be incomplete or ambiguous. `Timeline` resolves that with
//! the help of the other values of the same field.

mod clock;
mod cursor;
mod date;

use cursor::Cursor;
use date::days_since_1970;
use std::ops::Range;

const SECOND_US: i64 = 1_000_000;
/// Spreadsheets number the days of the years 2000 to 2063 like this.
pub const SPREADSHEET_DAYS: Range<u32> = 36_526..60_000;
const SPREADSHEET_DAY_OF_1970: i32 = 25_569;
/// A number that nothing else shows to be a year must be at least this.
const EARLIEST_BARE_YEAR: u32 = 1990;

/// The date of a moment, in days since 1970.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Day {
    /// The text is only a time of day.
    Missing,
    Known(i32),
    /// A date without a year, as syslog writes it. It is counted as if it were in 2000.
    Yearless(i32),
    /// A date such as 03/04/2026. A reading is `None` if there is no such day.
    Either {
        month_first: Option<i32>,
        day_first: Option<i32>,
    },
}

/// The smallest unit that a text gives.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Precision {
    Day,
    Minute,
    Second,
    Fraction,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Moment {
    pub day: Day,
    /// The time since the day's midnight in UTC. A time zone can make it negative.
    pub clock_us: i64,
    pub precision: Precision,
}

/// Reads the moment at the start of a text. Returns it with its length in bytes.
pub fn at_start(text: &str) -> Option<(Moment, usize)> {
    if !may_begin_moment(text) {
        return None;
    }
    let mut cursor = Cursor::new(text);
    let moment = parse_moment(&mut cursor)?;
    Some((moment, text.len() - cursor.rest().len()))
}

/// Rules out most words cheaply, which keeps long traces quick.
fn may_begin_moment(text: &str) -> bool {
    const INITIALS_OF_MONTHS_AND_WEEKDAYS: &str = "JFMASONDTWjfmasond";
    match text.bytes().take_while(u8::is_ascii_digit).count() {
        0 => text.starts_with(|first: char| INITIALS_OF_MONTHS_AND_WEEKDAYS.contains(first)),
        // An hour, day or month, a year, a compact date, or a compact date with its time.
        digits => matches!(digits, 1 | 2 | 4 | 8 | 14),
    }
}

fn parse_moment(cursor: &mut Cursor) -> Option<Moment> {
    cursor.attempt(date::weekday);
    let Some(day) = date::with_separators(cursor) else {
        return cursor.attempt(compact).or_else(|| clock::time_of_day(cursor, Day::Missing));
    };

    let with_time = cursor.attempt(|cursor| {
        cursor.skip(" at ");
        cursor.take_while(|letter| " \tT:_-,@".contains(letter));
        clock::time_of_day(cursor, day)
    });
    let Some(mut moment) = with_time else {
        return Some(Moment { day, clock_us: 0, precision: Precision::Day });
    };

    if let Day::Yearless(yearless) = day
        && let Some(known) = cursor.attempt(|cursor| date::year_after_time(cursor, yearless))
    {
        moment.day = Day::Known(known);
    }
    Some(moment)
}

/// `20260314T100000`, `20260314100000`, `20260314 10:00:00`.
fn compact(cursor: &mut Cursor) -> Option<Moment> {
    let (date_digits, mut time_digits) = cursor.digits().split_at_checked("YYYYMMDD".len())?;
    let [year, month, day] = split_compact(date_digits.parse().ok()?);
    if year < EARLIEST_BARE_YEAR {
        return None;
    }
    let day = Day::Known(days_since_1970(year, month, day)?);

    if time_digits.is_empty() {
        cursor.one_of("T-_ ")?;
        if let Some(moment) = cursor.attempt(|cursor| clock::time_of_day(cursor, day)) {
            return Some(moment);
        }
        time_digits = cursor.digits();
    }
    if time_digits.len() != "HHMMSS".len() {
        return None;
    }
    let [hour, minute, second] = split_compact(time_digits.parse().ok()?);
    clock::finish(cursor, day, hour, minute, Some(second))
}

/// Splits 20260314 into 2026, 3 and 14, and 100002 into 10, 0 and 2.
fn split_compact(number: u32) -> [u32; 3] {
    [number / 10_000, number / 100 % 100, number % 100]
}

/// Reads a text that is a moment and nothing else, apart from brackets and the name of a time zone.
pub fn read(text: &str) -> Option<Moment> {
    let text = text.trim_matches(['[', ']', '\'', ' ']);
    let (moment, length) = at_start(text)?;
    let rest = text[length..].trim_start();

    let is_unknown_zone = rest.len() <= 5
        && rest.ends_with('T')
        && rest.bytes().all(|byte| byte.is_ascii_uppercase());
    let is_in_brackets = rest.starts_with(['(', '[']);
    // Go appends the reading of its monotonic clock.
    let is_monotonic_clock = rest.starts_with("m=+");
    (rest.is_empty() || is_unknown_zone || is_in_brackets || is_monotonic_clock).then_some(moment)
}

/// Reads a date without a time of day, which may also be `20260314` or a spreadsheet's day number.
pub fn day(text: &str) -> Option<Day> {
    let Ok(number) = text.parse::<u32>() else {
        let moment = read(text)?;
        let is_only_date = moment.day != Day::Missing && moment.clock_us == 0;
        return is_only_date.then_some(moment.day);
    };

    if SPREADSHEET_DAYS.contains(&number) {
        return Some(Day::Known(number as i32 - SPREADSHEET_DAY_OF_1970));
    }
    let [year, month, day] = split_compact(number);
    days_since_1970(year, month, day).map(Day::Known)
}

/// Converts a Unix time in s, ms, µs or ns to µs. Its size tells the unit. Returns `None` if no
/// unit gives a year from 1998 to 2099.
pub fn unix_us(number: f64) -> Option<f64> {
    const UNITS_US: [f64; 4] = [1e6, 1e3, 1.0, 1e-3];
    const PLAUSIBLE_US: Range<f64> = 9e14..4.1e15;
    UNITS_US.into_iter().map(|unit| number * unit).find(|us| PLAUSIBLE_US.contains(us))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn unix_ms(text: &str) -> Option<i64> {
        let moment = read(text)?;
        let (Day::Known(day) | Day::Either { month_first: Some(day), day_first: None }) =
            moment.day
        else {
            return None;
        };
        Some(i64::from(day) * 86_400_000 + moment.clock_us / 1_000)
    }

    #[test]
    fn one_moment_is_read_in_many_forms() {
        /// From `date -u -d '2026-03-14 22:00:02' +%s`.
        const WHOLE_SECOND_MS: i64 = 1_773_525_602_000;
        for (text, fraction_ms) in [
            ("2026-03-14T22:00:02Z", 0),
            ("2026-03-14 22:00:02,120", 120),
            ("2026-03-14T23:00:02.120456789+01:00", 120),
            ("2026-03-15 03:30:02.5 +0530 IST", 500),
            ("2026-03-14 17:00:02-05", 0),
            ("2026/03/14 - 22:00:02", 0),
            ("[14/Mar/2026:15:00:02 -0700]", 0),
            ("14-Mar-26 22.00.02.120", 120),
            ("14. März 2026 23:00:02 CET", 0),
            ("14.03.2026 22:00:02", 0),
            ("3/14/26, 10:00:02\u{202f}PM", 0),
            ("Mar 14, 2026 @ 22:00:02.120", 120),
            ("March 14th 2026, 22:00:02.120", 120),
            ("Saturday, March 14, 2026 at 10:00:02 p.m.", 0),
            ("Sat, 14 Mar 2026 22:00:02 GMT", 0),
            ("Sat Mar 14 18:00:02 EDT 2026", 0),
            ("Sat Mar 14 2026 23:00:02 GMT+0100 (Central European Standard Time)", 0),
            ("20260314T220002Z", 0),
            ("20260314220002", 0),
            ("2026年3月14日 22:00:02", 0),
        ] {
            assert_eq!(unix_ms(text), Some(WHOLE_SECOND_MS + fraction_ms), "{text}");
        }
    }

    #[test]
    fn twelve_am_is_midnight_and_twelve_pm_is_noon() {
        let hour = |text| read(text).map(|moment| moment.clock_us / SECOND_US / 3_600);
        assert_eq!(hour("12:00:00 AM"), Some(0));
        assert_eq!(hour("12:00:00 PM"), Some(12));
        assert_eq!(hour("1:00 pm"), Some(13));
    }

    #[test]
    fn other_texts_are_no_moments() {
        for text in [
            "",
            "200",
            "0.031",
            "10.1.20.3",
            "2026-02-30 10:00:00",
            "25:00:00",
            "13/13/2026",
            "1:2",
            "May",
        ] {
            assert_eq!(read(text), None, "{text}");
        }
    }
}
