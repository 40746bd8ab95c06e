//! Parses timestamps: numbers in any unit, dates, and times of day.

use super::form::Form;
use sim::decimal;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Time {
    /// A time that is a whole number, in an unknown unit.
    Whole(i64),
    /// A time that has a fraction or was written as a date, in seconds.
    Real(f64),
}

impl Time {
    pub fn number(self) -> f64 {
        match self {
            Time::Whole(n) => n as f64,
            Time::Real(v) => v,
        }
    }

    /// Converts the timestamp to microseconds. `real` means that the history's timestamps are in
    /// seconds; otherwise they are already in microseconds.
    pub fn micros(self, real: bool) -> i128 {
        match self {
            Time::Whole(n) if !real => i128::from(n),
            time => libm::round(time.number() * 1e6) as i128,
        }
    }
}

pub(super) fn of(form: &Form) -> Option<Time> {
    match form {
        Form::Number(raw) => number(raw.trim_end_matches(['N', 'M'])).or_else(|| date(raw)),
        Form::Text(text) | Form::Symbol(text) => number(text).or_else(|| date(text)),
        _ => None,
    }
}

fn number(text: &str) -> Option<Time> {
    text.parse().map(Time::Whole).ok().or_else(|| decimal::parse(text).map(Time::Real))
}

/// Parses `2024-05-01T10:00:00.25Z`, `2024-05-01 10:00:00,25` or `10:00:00` into seconds since
/// 1970, or since midnight if there is no date.
pub fn date(text: &str) -> Option<Time> {
    let text = text.trim().trim_end_matches('Z');
    let (day, time) =
        text.split_once(['T', ' ']).map_or((None, text), |(day, time)| (Some(day), time));
    let (time, zone) = time.split_at(time.find(['+', '-', ' ']).unwrap_or(time.len()));
    let time = time.replace(',', ".");
    let mut parts = time.split(':');
    let hour = parts.next()?;
    let minute = parts.next()?;
    let second = parts.next()?;
    let hours: i64 = hour.parse().ok().filter(|hour| (0..24).contains(hour))?;
    let minutes: i64 = minute.parse().ok().filter(|minute| (0..60).contains(minute))?;
    let seconds = decimal::parse(second).filter(|second| (0.0..61.0).contains(second))?;

    let ahead = day.and(minutes_ahead(zone)).unwrap_or(0);
    let days = match day {
        Some(day) => days_since_1970(day)?,
        None => 0,
    };
    Some(Time::Real(((days * 24 + hours) * 60 + minutes - ahead) as f64 * 60.0 + seconds))
}

/// Parses `2024-05-01` or `2024/05/01`.
fn days_since_1970(date: &str) -> Option<i64> {
    /// The days from 1 March of the year 0 to 1 January 1970.
    const EPOCH: i64 = 719_468;
    let mut parts = date.split(['-', '/']).map(|part| part.parse::<u16>().ok().map(i64::from));
    let year = parts.next()??;
    let month = parts.next()??;
    let day = parts.next()??;
    if !(1..10_000).contains(&year) || !(1..=12).contains(&month) || !(1..=31).contains(&day) {
        return None;
    }

    // Years begin in March here, so that a leap day is the last day of its year. From March on,
    // every five months have 153 days.
    let (year, month) = if month > 2 { (year, month - 3) } else { (year - 1, month + 9) };
    let leap_days = year / 4 - year / 100 + year / 400;
    let day_of_year = (153 * month + 2) / 5 + day - 1;
    Some(365 * year + leap_days + day_of_year - EPOCH)
}

/// Parses an offset from UTC: `+02:00`, `-0530` or `+02`. Clients in different time zones may write
/// to one history.
fn minutes_ahead(zone: &str) -> Option<i64> {
    let (sign, digits) = zone.split_whitespace().next()?.split_at_checked(1)?;
    let (hours, minutes) = digits.split_at_checked(2)?;
    let minutes =
        if minutes.is_empty() { 0 } else { minutes.trim_start_matches(':').parse::<u8>().ok()? };
    let ahead = i64::from(hours.parse::<u8>().ok()?) * 60 + i64::from(minutes);
    match sign {
        "+" => Some(ahead),
        "-" => Some(-ahead),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dates_and_numbers() {
        let at = |text: &str| of(&Form::Text(text.into()));
        for (text, time) in [
            ("12", Time::Whole(12)),
            ("1.5", Time::Real(1.5)),
            ("1970-01-01T00:00:00Z", Time::Real(0.0)),
            ("2024-05-01T10:00:00.25Z", Time::Real(1_714_557_600.25)),
            ("2024-05-01 10:00:00,25", Time::Real(1_714_557_600.25)),
            ("2000-02-29T02:00:01+02:00", Time::Real(951_782_401.0)),
            ("2000-02-28 18:30:01 -0530 XST", Time::Real(951_782_401.0)),
            ("2000-02-29 00:00:01 UTC", Time::Real(951_782_401.0)),
            ("10:00:01", Time::Real(36_001.0)),
        ] {
            assert_eq!(at(text), Some(time), "{text}");
        }
        for text in ["", "later", "25:00:00", "2024-13-01T00:00:00", "1:2", "::", "T::"] {
            assert_eq!(at(text), None, "{text}");
        }
    }
}
