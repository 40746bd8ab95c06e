//! Parses the date in a timestamp, with numbers or the month's name, in any usual order.

use super::cursor::Cursor;
use super::{Day, EARLIEST_BARE_YEAR};
use time::{Date, Month};

const JULIAN_DAY_OF_1970: i32 = 2_440_588;
/// The year of a date that names none. It is a leap year, so that 29 February exists.
const ANY_YEAR: u32 = 2000;

/// Each month's names: the English one, of which three letters are enough, and German ones that
/// differ.
const MONTHS: [&[&str]; 12] = [
    &["january", "januar"],
    &["february", "februar"],
    &["march", "märz", "mrz"],
    &["april"],
    &["may", "mai"],
    &["june", "juni"],
    &["july", "juli"],
    &["august"],
    &["september"],
    &["october", "oktober"],
    &["november"],
    &["december", "dezember"],
];
const WEEKDAYS: [&str; 7] =
    ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"];

/// `None` if there is no such date, or if its year is implausible.
pub fn days_since_1970(year: u32, month: u32, day: u32) -> Option<i32> {
    // Spreadsheets give a time without a date the year 1899.
    if !(1899..2100).contains(&year) {
        return None;
    }
    let month = Month::try_from(u8::try_from(month).ok()?).ok()?;
    let date = Date::from_calendar_date(year as i32, month, u8::try_from(day).ok()?).ok()?;
    Some(date.to_julian_day() - JULIAN_DAY_OF_1970)
}

/// Consumes `Sat ` or `Saturday, `.
pub fn weekday(cursor: &mut Cursor) -> Option<()> {
    let word = cursor.take_while(char::is_alphabetic);
    WEEKDAYS.iter().find(|name| is_abbreviation_of(word, name))?;
    cursor.skip(",");
    cursor.one_of(" ")?;
    Some(())
}

/// Reads a date whose parts are separated. The cursor does not move if there is none.
pub fn with_separators(cursor: &mut Cursor) -> Option<Day> {
    let forms = [year_first, year_last, day_then_month_name, month_name_then_day];
    forms.into_iter().find_map(|form| cursor.attempt(form))
}

/// `2026-03-14`, `2026/Mar/14`, `2026年3月14日`.
fn year_first(cursor: &mut Cursor) -> Option<Day> {
    let year = cursor.number_of_length(4)?;
    cursor.one_of("-/.年")?;
    let month = cursor.attempt(Cursor::short_number).or_else(|| month_name(cursor))?;
    cursor.one_of("-/.月")?;
    let day = cursor.short_number()?;
    cursor.skip("日");
    days_since_1970(year, month, day).map(Day::Known)
}

/// `3/14/2026`, `14.03.26`.
fn year_last(cursor: &mut Cursor) -> Option<Day> {
    let first = cursor.short_number()?;
    let separator = cursor.one_of("-/.")?;
    let second = cursor.short_number()?;
    if cursor.one_of("-/.")? != separator {
        return None;
    }
    let year = year(cursor)?;
    if cursor.rest().starts_with(separator) {
        // A fourth part follows, as in the address `10.1.20.3`.
        return None;
    }

    let month_first = days_since_1970(year, first, second);
    let day_first = days_since_1970(year, second, first);
    if separator == '.' {
        // Dates with dots always begin with the day.
        day_first.map(Day::Known)
    } else if month_first.is_some() || day_first.is_some() {
        Some(Day::Either { month_first, day_first })
    } else {
        None
    }
}

/// `14/Mar/2026`, `14 March 2026`, `14. März 2026`.
fn day_then_month_name(cursor: &mut Cursor) -> Option<Day> {
    let day = cursor.short_number()?;
    cursor.skip(".");
    cursor.one_of("-/ ")?;
    let month = month_name(cursor)?;
    with_optional_year(cursor, month, day)
}

/// `Mar 14, 2026`, `March 14th 2026`, `Mar  4`.
fn month_name_then_day(cursor: &mut Cursor) -> Option<Day> {
    let month = month_name(cursor)?;
    cursor.one_of("-/ ")?;
    cursor.skip_spaces();
    let day = cursor.short_number()?;
    cursor.attempt(ordinal_suffix);
    with_optional_year(cursor, month, day)
}

fn ordinal_suffix<'a>(cursor: &mut Cursor<'a>) -> Option<&'a str> {
    let word = cursor.take_while(char::is_alphabetic);
    matches!(word, "st" | "nd" | "rd" | "th").then_some(word)
}

fn with_optional_year(cursor: &mut Cursor, month: u32, day: u32) -> Option<Day> {
    match cursor.attempt(year_after_month_and_day) {
        Some(year) => days_since_1970(year, month, day).map(Day::Known),
        None => days_since_1970(ANY_YEAR, month, day).map(Day::Yearless),
    }
}

fn year_after_month_and_day(cursor: &mut Cursor) -> Option<u32> {
    cursor.skip(",");
    cursor.one_of("-/ ")?;
    if let Some(year) = cursor.attempt(|cursor| cursor.number_of_length(4)) {
        return Some(year);
    }
    let year = year(cursor)?;
    // Two digits before a colon are an hour.
    if cursor.rest().starts_with(':') { None } else { Some(year) }
}

/// `date` and C's `ctime` write the year last: `Mar 14 18:00:02 2026`. Reads such a year, and moves
/// the day of a `Day::Yearless` into it.
pub fn year_after_time(cursor: &mut Cursor, yearless_day: i32) -> Option<i32> {
    cursor.one_of(" ")?;
    let year = cursor.number_of_length(4).filter(|year| *year >= EARLIEST_BARE_YEAR)?;
    let date = Date::from_julian_day(yearless_day + JULIAN_DAY_OF_1970).ok()?;
    days_since_1970(year, u8::from(date.month()).into(), date.day().into())
}

/// `2026` or `26`.
fn year(cursor: &mut Cursor) -> Option<u32> {
    let full_year = cursor.attempt(|cursor| cursor.number_of_length(4));
    full_year.or_else(|| Some(2000 + cursor.number_of_length(2)?))
}

/// Reads `Mar`, `Mar.` or `March` as 3.
fn month_name(cursor: &mut Cursor) -> Option<u32> {
    let word = cursor.take_while(char::is_alphabetic);
    let index =
        MONTHS.iter().position(|names| names.iter().any(|name| is_abbreviation_of(word, name)))?;
    cursor.skip(".");
    Some(index as u32 + 1)
}

fn is_abbreviation_of(word: &str, name: &str) -> bool {
    word.len() >= 3 && name.get(..word.len()).is_some_and(|start| start.eq_ignore_ascii_case(word))
}
