//! The three forms of a date in HTTP (RFC 9110, section 5.6.7).

use super::{SECOND, Time};
use time::{Date, Month, OffsetDateTime};

const MONTHS: [&str; 12] =
    ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];

/// Reads a date such as `Sun, 06 Nov 1994 08:49:37 GMT`.
pub fn http_date(text: &str) -> Option<Time> {
    let words: Vec<&str> =
        text.split([' ', ',', '-', ':']).filter(|word| !word.is_empty()).collect();
    let (day, month, year, clock) = match *words.as_slice() {
        [_, day, month, year, hour, minute, second, zone] if zone.eq_ignore_ascii_case("GMT") => {
            (day, month, year, [hour, minute, second])
        }
        // C's `asctime`: `Sun Nov  6 08:49:37 1994`.
        [_, month, day, hour, minute, second, year] => (day, month, year, [hour, minute, second]),
        _ => return None,
    };
    let number = |word: &str, most: u16| {
        word.parse::<u16>().ok().filter(|value| *value <= most).map(i64::from)
    };
    let month = MONTHS.iter().position(|name| name.eq_ignore_ascii_case(month))?;
    let month = Month::January.nth_next(month as u8);
    let year = match number(year, 9_999)? {
        short @ 0..70 => short + 2_000,
        short @ 70..100 => short + 1_900,
        year => year,
    };
    let [hour, minute, second] = clock;
    let seconds = number(hour, 23)? * 3_600 + number(minute, 59)? * 60 + number(second, 60)?;
    // A day that the month lacks, such as 31 April, runs over into the next month.
    let first_of_month = Date::from_calendar_date(year as i32, month, 1).ok()?;
    let days =
        (first_of_month - OffsetDateTime::UNIX_EPOCH.date()).whole_days() + number(day, 31)? - 1;
    Some((days * 86_400 + seconds) * SECOND)
}
