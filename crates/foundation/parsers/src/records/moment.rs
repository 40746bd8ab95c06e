//! Dates and times of day, as programs, people and spreadsheets write them.

use time::{Date, Month};

const SECOND_US: i64 = 1_000_000;
const JULIAN_DAY_OF_1970: i32 = 2_440_588;
const SPREADSHEET_DAY_OF_1970: i32 = 25_569;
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

/// The date of a moment, in days since 1970.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Day {
    Missing,
    Known(i32),
    /// A date without a year, as syslog writes it.
    Yearless(i32),
    /// A date such as 03/04/2026. A reading is `None` if there is no such day.
    Either {
        month_first: Option<i32>,
        day_first: Option<i32>,
    },
}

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
    /// The time since the day's midnight in UTC.
    pub clock_us: i64,
    pub precision: Precision,
}

/// A position in a text. Methods that return `None` may have moved it, unless they are called
/// through `attempt`.
#[derive(Clone, Copy)]
struct Cursor<'a>(&'a str);

impl<'a> Cursor<'a> {
    fn attempt<T>(&mut self, read: impl FnOnce(&mut Cursor<'a>) -> Option<T>) -> Option<T> {
        let mut ahead = *self;
        let found = read(&mut ahead)?;
        *self = ahead;
        Some(found)
    }

    fn take_while(&mut self, holds: impl Fn(char) -> bool) -> &'a str {
        let (taken, rest) = self.0.split_at(self.0.find(|c| !holds(c)).unwrap_or(self.0.len()));
        self.0 = rest;
        taken
    }

    fn sign(&mut self, among: &str) -> Option<char> {
        let sign = self.0.chars().next().filter(|c| among.contains(*c))?;
        self.0 = &self.0[sign.len_utf8()..];
        Some(sign)
    }

    fn spaces(&mut self) {
        self.take_while(|c| c == ' ' || c == '\u{202f}');
    }

    fn digits(&mut self) -> &'a str {
        self.take_while(|c| c.is_ascii_digit())
    }

    fn number(&mut self, shortest: usize, longest: usize) -> Option<u32> {
        Some(self.digits())
            .filter(|digits| (shortest..=longest).contains(&digits.len()))?
            .parse()
            .ok()
    }

    fn year(&mut self) -> Option<u32> {
        self.attempt(|at| at.number(4, 4)).or_else(|| Some(2000 + self.number(2, 2)?))
    }

    fn month_name(&mut self) -> Option<u32> {
        let word = self.take_while(char::is_alphabetic);
        let month =
            MONTHS.iter().position(|names| names.iter().any(|name| abbreviates(word, name)))?;
        self.sign(".");
        Some(month as u32 + 1)
    }

    fn weekday(&mut self) -> Option<()> {
        let word = self.take_while(char::is_alphabetic);
        WEEKDAYS.iter().find(|name| abbreviates(word, name))?;
        self.sign(",");
        self.sign(" ").map(drop)
    }

    /// `2026-03-14`, `2026/Mar/14`, `2026年3月14日`.
    fn year_first(&mut self) -> Option<Day> {
        let year = self.number(4, 4)?;
        self.sign("-/.年")?;
        let month = self.attempt(|at| at.number(1, 2)).or_else(|| self.month_name())?;
        self.sign("-/.月")?;
        let day = self.number(1, 2)?;
        self.sign("日");
        days(year, month, day).map(Day::Known)
    }

    /// `3/14/2026`, `14.03.26`. Dates with dots always begin with the day.
    fn year_last(&mut self) -> Option<Day> {
        let first = self.number(1, 2)?;
        let separator = self.sign("-/.")?;
        let second = self.number(1, 2)?;
        self.sign("-/.").filter(|sign| *sign == separator)?;
        let year = self.year().filter(|_| !self.0.starts_with(separator))?;
        let month_first = days(year, first, second);
        let day_first = days(year, second, first);
        match separator {
            '.' => day_first.map(Day::Known),
            _ => month_first.or(day_first).map(|_| Day::Either { month_first, day_first }),
        }
    }

    /// `14/Mar/2026`, `14 March 2026`, `14. März 2026`.
    fn day_then_name(&mut self) -> Option<Day> {
        let day = self.number(1, 2)?;
        self.sign(".");
        self.sign("-/ ")?;
        let month = self.month_name()?;
        self.year_or_none(month, day)
    }

    /// `Mar 14, 2026`, `March 14th 2026`, `Mar  4`.
    fn name_then_day(&mut self) -> Option<Day> {
        let month = self.month_name()?;
        self.sign("-/ ")?;
        self.spaces();
        let day = self.number(1, 2)?;
        self.attempt(|at| {
            ["st", "nd", "rd", "th"].contains(&at.take_while(char::is_alphabetic)).then_some(())
        });
        self.year_or_none(month, day)
    }

    fn year_or_none(&mut self, month: u32, day: u32) -> Option<Day> {
        let year = self.attempt(|at| {
            at.sign(",");
            at.sign("-/ ")?;
            // Two digits before a colon are an hour.
            at.attempt(|at| at.number(4, 4))
                .or_else(|| at.year().filter(|_| !at.0.starts_with(':')))
        });
        match year {
            Some(year) => days(year, month, day).map(Day::Known),
            None => days(ANY_YEAR, month, day).map(Day::Yearless),
        }
    }

    /// `20260314T100000`, `20260314100000`, `20260314 10:00:00`.
    fn compact(&mut self) -> Option<Moment> {
        let pairs =
            |text: &str| text.parse::<u32>().ok().map(|n| (n / 10_000, n / 100 % 100, n % 100));
        let (date, clock) = self.digits().split_at_checked(8)?;
        let (year, month, day) = pairs(date).filter(|date| date.0 >= 1990)?;
        let day = Day::Known(days(year, month, day)?);
        if clock.is_empty() {
            self.sign("T-_ ")?;
            if let Some(moment) = self.attempt(|at| at.clock(day)) {
                return Some(moment);
            }
        }
        let clock = if clock.is_empty() { self.digits() } else { clock };
        let (hour, minute, second) = pairs(clock).filter(|_| clock.len() == 6)?;
        self.after_seconds(day, hour, minute, Some(second))
    }

    fn clock(&mut self, day: Day) -> Option<Moment> {
        let hour = self.number(1, 2)?;
        let separator = self.sign(if day == Day::Missing { ":" } else { ":.-" })?;
        let minute = self.number(2, 2)?;
        let second = self.attempt(|at| {
            at.sign(":.-").filter(|sign| *sign == separator).and_then(|_| at.number(2, 2))
        });
        match second {
            None if separator != ':' => None,
            // Spreadsheets show times with fractions as minutes and seconds: `59:02.1`.
            None if day == Day::Missing
                && self.0.starts_with(['.', ','])
                && !Cursor(&self.0[1..]).digits().is_empty() =>
            {
                self.after_seconds(day, 0, hour, Some(minute))
            }
            _ => self.after_seconds(day, hour, minute, second),
        }
    }

    /// Reads what may follow the seconds: their fraction, AM or PM, and a time zone.
    fn after_seconds(
        &mut self,
        day: Day,
        hour: u32,
        minute: u32,
        second: Option<u32>,
    ) -> Option<Moment> {
        let fraction_us = self.attempt(|at| {
            let sign = second.and(at.sign(".,:"))?;
            // A comma may also end a column, in which case an address or a path can follow.
            let digits = at.digits();
            let is_fraction =
                !digits.is_empty() && (sign == '.' || !at.0.starts_with(['.', ':', '/']));
            let places = digits.bytes().chain(std::iter::repeat(b'0')).take(6);
            is_fraction.then(|| places.fold(0, |sum, digit| sum * 10 + i64::from(digit - b'0')))
        });
        let half_day = self.attempt(|at| {
            at.spaces();
            let word = at.take_while(|c| c.is_ascii_alphabetic() || c == '.');
            ["am", "pm", "a.m.", "p.m."].iter().position(|half| word.eq_ignore_ascii_case(half))
        });
        let hour =
            half_day.filter(|_| hour <= 12).map_or(hour, |half| hour % 12 + 12 * (half as u32 % 2));
        if hour > 23 || minute > 59 || second.is_some_and(|second| second > 60) {
            return None;
        }
        let named = self.attempt(Cursor::zone_name);
        let ahead_minutes = self.attempt(Cursor::zone_offset).or(named).unwrap_or(0);
        self.attempt(Cursor::zone_name);
        let seconds =
            (i64::from(hour * 60 + minute) - ahead_minutes) * 60 + i64::from(second.unwrap_or(0));
        let precision = match (second, fraction_us) {
            (None, _) => Precision::Minute,
            (_, None) => Precision::Second,
            _ => Precision::Fraction,
        };
        Some(Moment { day, clock_us: seconds * SECOND_US + fraction_us.unwrap_or(0), precision })
    }

    fn zone_name(&mut self) -> Option<i64> {
        self.sign(" ");
        let word = self.take_while(|c| c.is_ascii_alphabetic());
        ZONES.iter().find(|zone| zone.0 == word).map(|zone| zone.1 * 60)
    }

    /// `+02:00`, ` -0530` or `+02`, in minutes.
    fn zone_offset(&mut self) -> Option<i64> {
        let is_apart = self.sign(" ").is_some();
        let sign = if self.sign("+-")? == '-' { -1 } else { 1 };
        let (hours, minutes) =
            self.attempt(|at| at.number(4, 4)).map(|n| (n / 100, n % 100)).or_else(|| {
                let hours = self.number(1, 2)?;
                let minutes = self.attempt(|at| at.sign(":").and_then(|_| at.number(2, 2)));
                Some((hours, minutes.or((!is_apart).then_some(0))?))
            })?;
        (hours < 15 && minutes < 60).then(|| sign * i64::from(hours * 60 + minutes))
    }

    fn moment(&mut self) -> Option<Moment> {
        self.attempt(Cursor::weekday);
        let forms =
            [Cursor::year_first, Cursor::year_last, Cursor::day_then_name, Cursor::name_then_day];
        let Some(day) = forms.into_iter().find_map(|form| self.attempt(form)) else {
            return self.attempt(Cursor::compact).or_else(|| self.clock(Day::Missing));
        };
        let timed = self.attempt(|at| {
            at.0 = at.0.strip_prefix(" at ").unwrap_or(at.0);
            at.take_while(|c| " \tT:_-,@".contains(c));
            at.clock(day)
        });
        let Some(mut moment) = timed else {
            return Some(Moment { day, clock_us: 0, precision: Precision::Day });
        };
        if let Day::Yearless(known) = day {
            // `date` and C's `ctime` write the year last.
            let date = Date::from_julian_day(known + JULIAN_DAY_OF_1970).ok()?;
            let in_year = |year| days(year, u8::from(date.month()).into(), date.day().into());
            let year = |at: &mut Cursor| {
                at.sign(" ").and_then(|_| at.number(4, 4)).filter(|year| *year >= 1990)
            };
            moment.day = self.attempt(|at| in_year(year(at)?)).map_or(day, Day::Known);
        }
        Some(moment)
    }
}

fn abbreviates(word: &str, name: &str) -> bool {
    word.len() >= 3 && name.get(..word.len()).is_some_and(|start| start.eq_ignore_ascii_case(word))
}

/// The days from 1970 to a date. Spreadsheets give a time without a date the year 1899.
fn days(year: u32, month: u32, day: u32) -> Option<i32> {
    let month = Month::try_from(u8::try_from(month).ok()?).ok()?;
    let date = Date::from_calendar_date(year as i32, month, u8::try_from(day).ok()?).ok()?;
    (1899..2100).contains(&year).then(|| date.to_julian_day() - JULIAN_DAY_OF_1970)
}

/// Reads the moment at the start of a text. Returns it with its length in bytes.
pub fn at_start(text: &str) -> Option<(Moment, usize)> {
    // Most words are ruled out here, which keeps long traces quick: a moment has a separator within
    // its first word.
    let digits = text.bytes().take_while(u8::is_ascii_digit).count();
    let may_be = match digits {
        0 => text.starts_with(|c: char| "JFMASONDTWjfmasond".contains(c)),
        _ => matches!(digits, 1 | 2 | 4 | 8 | 14),
    };
    let mut cursor = Cursor(text);
    let moment = if may_be { cursor.moment()? } else { return None };
    Some((moment, text.len() - cursor.0.len()))
}

/// Reads a text that is a moment and nothing else, apart from brackets and the name of a time zone.
pub fn read(text: &str) -> Option<Moment> {
    let text = text.trim_matches(['[', ']', '\'', ' ']);
    let (moment, length) = at_start(text)?;
    let rest = text[length..].trim_start();
    let is_zone = rest.len() <= 5
        && rest.ends_with('T')
        && rest.bytes().all(|byte| byte.is_ascii_uppercase());
    (rest.is_empty() || is_zone || rest.starts_with(['(', '[']) || rest.starts_with("m=+"))
        .then_some(moment)
}

/// Reads a date without a time of day, which may also be `20260314` or a spreadsheet's day number.
pub fn day(text: &str) -> Option<Day> {
    match text.parse::<u32>() {
        Ok(serial @ 36_526..60_000) => Some(Day::Known(serial as i32 - SPREADSHEET_DAY_OF_1970)),
        Ok(number) => days(number / 10_000, number / 100 % 100, number % 100).map(Day::Known),
        Err(_) => read(text)
            .filter(|found| found.day != Day::Missing && found.clock_us == 0)
            .map(|found| found.day),
    }
}

/// Converts a Unix time in s, ms, µs or ns to µs. Its size tells the unit. `None`: no unit gives a
/// year from 1998 to 2099.
pub fn unix_us(number: f64) -> Option<f64> {
    [1e6, 1e3, 1.0, 1e-3]
        .into_iter()
        .map(|unit| number * unit)
        .find(|us| (9e14..4.1e15).contains(us))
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

    /// The expected number is what `date -u -d '2026-03-14 22:00:02' +%s` prints.
    #[test]
    fn one_moment_in_many_forms() {
        for (text, ms) in [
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
            assert_eq!(unix_ms(text), Some(1_773_525_602_000 + ms), "{text}");
        }
    }

    #[test]
    fn twelve_o_clock() {
        let hour = |text| read(text).map(|moment| moment.clock_us / SECOND_US / 3_600);
        assert_eq!(
            ["12:00:00 AM", "12:00:00 PM", "1:00 pm"].map(hour),
            [Some(0), Some(12), Some(13)]
        );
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
