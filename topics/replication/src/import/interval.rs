//! PostgreSQL's intervals, in each `IntervalStyle`: `1 day 00:00:02.5`, `@ 1 min 2.5 secs`,
//! `PT1M2.5S`, `1 0:00:02.5`.

use quantity::{Notation, Number, Separators, Unit};
use sim::{Micros, SECOND};

const DAY_SECONDS: f64 = 86_400.0;
const NOTATION: Notation = Notation::printed(&[
    ("m", Unit::MINUTE),
    ("mon mons", Unit::DAY.times(30.0)),
    ("year years", Unit::DAY.times(365.25)),
])
.with_separators(Separators::Ungrouped);

/// The length of an interval, or `None` if the text is not an interval. A number without a unit is
/// not one.
pub fn read(text: &str) -> Option<Micros> {
    // ISO 8601 begins with "P", and PostgreSQL's verbose style with "@".
    let seconds = match text.strip_prefix('P') {
        Some(parts) => with_units(&parts.replace('T', "").to_lowercase())?,
        None => with_clock(text.trim_start_matches('@').trim())?,
    };
    Some((seconds * SECOND as f64 + 0.5) as Micros)
}

/// A number that is not negative.
fn number(text: &str) -> Option<f64> {
    Some(Number::parse(text, Separators::Ungrouped).ok()?.value)
        .filter(|value| value.is_sign_positive())
}

/// The seconds in a text that may end with hours, minutes and seconds between colons.
fn with_clock(text: &str) -> Option<f64> {
    let (days, clock) = text.rsplit_once(' ').unwrap_or(("0", text));
    let clock_parts: Vec<_> = clock.split(':').collect();
    let [hours, minutes, seconds] = clock_parts[..] else {
        return with_units(text);
    };
    let days = number(days).map(|days| days * DAY_SECONDS).or_else(|| with_units(days))?;
    Some(days + number(hours)? * 3_600.0 + number(minutes)? * 60.0 + number(seconds)?)
}

/// The seconds in a text of numbers that each have a unit.
fn with_units(text: &str) -> Option<f64> {
    let interval = NOTATION.parse(text).ok()?;
    interval
        .unit?
        .convert(interval.number.value, Unit::SECOND)
        .filter(|seconds| seconds.is_sign_positive())
}

#[cfg(test)]
mod tests {
    use super::read;

    #[test]
    fn every_style_gives_the_same_length() {
        let styles = [
            "1 day 02:03:04.5",
            "26:03:04,5",
            "1 2:03:04.5",
            "@ 1 day 2 hours 3 mins 4.5 secs",
            "0 years 0 mons 1 days 2 hours 3 mins 4.5 secs",
            "P1DT2H3M4.5S",
        ];
        for text in styles {
            assert_eq!(read(text), Some(93_784_500_000), "{text}");
        }
        for text in ["", "P", "1704", "16 kB", "03:04.5", "-00:00:01", "0/6176C8", "1:2:x", "é"] {
            assert_eq!(read(text), None, "{text}");
        }
    }
}
