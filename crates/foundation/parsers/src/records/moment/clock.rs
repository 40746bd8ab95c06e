//! Parses the time of day in a timestamp, with its fraction, AM or PM, and time zone:
//! `10:00:02.120 PM +01:00`.

use super::cursor::Cursor;
use super::{Day, Moment, Precision, SECOND_US};

/// Names of time zones, with their hours ahead of UTC. Other zones count as UTC, which shifts all
/// times alike.
const ZONES: [(&str, i64); 16] = [
    ("Z", 0),
    ("UTC", 0),
    ("GMT", 0),
    ("BST", 1),
    ("CET", 1),
    ("CEST", 2),
    ("EET", 2),
    ("EEST", 3),
    ("EDT", -4),
    ("EST", -5),
    ("CDT", -5),
    ("CST", -6),
    ("MDT", -6),
    ("MST", -7),
    ("PDT", -7),
    ("PST", -8),
];

/// Reads a time of day that belongs to `day`. After a date, it may also be written as `22.00.02` or
/// `22-00-02`.
pub fn time_of_day(cursor: &mut Cursor, day: Day) -> Option<Moment> {
    let hour = cursor.short_number()?;
    let separator = cursor.one_of(if day == Day::Missing { ":" } else { ":.-" })?;
    let minute = cursor.number_of_length(2)?;
    let second = cursor.attempt(|cursor| {
        if cursor.one_of(":.-")? == separator { cursor.number_of_length(2) } else { None }
    });
    if second.is_none() && separator != ':' {
        return None;
    }

    // Spreadsheets show times with fractions as minutes and seconds: `59:02.1`.
    let has_decimals = matches!(cursor.rest().as_bytes(), [b'.' | b',', b'0'..=b'9', ..]);
    if second.is_none() && day == Day::Missing && has_decimals {
        let real_minute = hour;
        let real_second = minute;
        return finish(cursor, day, 0, real_minute, Some(real_second));
    }
    finish(cursor, day, hour, minute, second)
}

/// Reads what may follow the seconds: their fraction, AM or PM, and a time zone.
pub fn finish(
    cursor: &mut Cursor,
    day: Day,
    hour: u32,
    minute: u32,
    second: Option<u32>,
) -> Option<Moment> {
    let fraction_us = if second.is_some() { cursor.attempt(fraction_us) } else { None };
    let hour = match cursor.attempt(start_of_half_day) {
        Some(start) if hour <= 12 => start + hour % 12,
        _ => hour,
    };
    // A minute with a leap second has a second 60.
    if hour > 23 || minute > 59 || second.is_some_and(|second| second > 60) {
        return None;
    }

    let utc_minutes = i64::from(hour * 60 + minute) - minutes_ahead_of_utc(cursor);
    let utc_seconds = utc_minutes * 60 + i64::from(second.unwrap_or(0));
    let clock_us = utc_seconds * SECOND_US + fraction_us.unwrap_or(0);
    let precision = match (second, fraction_us) {
        (None, _) => Precision::Minute,
        (Some(_), None) => Precision::Second,
        (Some(_), Some(_)) => Precision::Fraction,
    };
    Some(Moment { day, clock_us, precision })
}

/// Reads `.120`, `,120` or `:120` as 120,000 µs.
fn fraction_us(cursor: &mut Cursor) -> Option<i64> {
    let separator = cursor.one_of(".,:")?;
    let digits = cursor.digits();
    // A comma may also end a column, in which case the digits can begin an address or a path.
    let begins_next_column = separator != '.' && cursor.rest().starts_with(['.', ':', '/']);
    if digits.is_empty() || begins_next_column {
        return None;
    }

    let six_digits = digits.bytes().chain(std::iter::repeat(b'0')).take(6);
    Some(six_digits.fold(0, |number, digit| number * 10 + i64::from(digit - b'0')))
}

/// Reads AM as hour 0, and PM as hour 12.
fn start_of_half_day(cursor: &mut Cursor) -> Option<u32> {
    const HALVES: [(&str, u32); 4] = [("am", 0), ("a.m.", 0), ("pm", 12), ("p.m.", 12)];
    cursor.skip_spaces();
    let word = cursor.take_while(|letter| letter.is_ascii_alphabetic() || letter == '.');
    let (_, start) = HALVES.iter().find(|(name, _)| word.eq_ignore_ascii_case(name))?;
    Some(*start)
}

/// Reads a time zone, and returns 0 if there is none. A name may precede or follow an offset, as in
/// `GMT+0100` and `+0100 CET`, but then the offset decides.
fn minutes_ahead_of_utc(cursor: &mut Cursor) -> i64 {
    let by_name = cursor.attempt(zone_name);
    let by_offset = cursor.attempt(zone_offset);
    cursor.attempt(zone_name);
    by_offset.or(by_name).unwrap_or(0)
}

/// One of `ZONES`, in minutes.
fn zone_name(cursor: &mut Cursor) -> Option<i64> {
    cursor.skip(" ");
    let word = cursor.take_while(|letter| letter.is_ascii_alphabetic());
    let (_, hours) = ZONES.iter().find(|(name, _)| *name == word)?;
    Some(hours * 60)
}

/// `+02:00`, ` -0530` or `+02`, in minutes.
fn zone_offset(cursor: &mut Cursor) -> Option<i64> {
    let is_after_space = cursor.one_of(" ").is_some();
    let sign = if cursor.one_of("+-")? == '-' { -1 } else { 1 };

    let (hours, minutes) = match cursor.attempt(|cursor| cursor.number_of_length(4)) {
        Some(compact) => (compact / 100, compact % 100),
        None => {
            let hours = cursor.short_number()?;
            let minutes = cursor.attempt(|cursor| {
                cursor.one_of(":")?;
                cursor.number_of_length(2)
            });
            // After a space, `-5` is more likely a number of its own.
            if minutes.is_none() && is_after_space {
                return None;
            }
            (hours, minutes.unwrap_or(0))
        }
    };
    let is_plausible = hours < 15 && minutes < 60;
    is_plausible.then(|| sign * i64::from(hours * 60 + minutes))
}
