//! One SQL value. Numbers are fixed-point, so that arithmetic on them is exact.

use std::cmp::Ordering;
use std::fmt;
use std::sync::Arc;

/// Numbers are exact to this many decimal places.
pub const DECIMALS: u32 = 6;
/// The number 1, in the millionths of `Datum::Number`.
pub const ONE: i128 = 10_i128.pow(DECIMALS);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Datum {
    Null,
    Boolean(bool),
    /// In millionths.
    Number(i128),
    Text(Arc<str>),
}

impl From<i32> for Datum {
    fn from(whole: i32) -> Datum {
        Datum::Number(i128::from(whole) * ONE)
    }
}

impl Datum {
    /// Reads `12` or `-0.5`.
    pub fn parse_number(text: &str) -> Option<Datum> {
        let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
        let missing = DECIMALS.checked_sub(fraction.len() as u32)?;
        let digits: i64 = [whole, fraction].concat().parse().ok()?;
        Some(Datum::Number(i128::from(digits) * 10_i128.pow(missing)))
    }

    /// True counts as 1, as in MariaDB.
    pub fn millionths(&self) -> Option<i128> {
        match self {
            Datum::Boolean(truth) => Some(i128::from(*truth) * ONE),
            Datum::Number(number) => Some(*number),
            Datum::Null | Datum::Text(_) => None,
        }
    }

    pub fn int(&self) -> Option<i32> {
        self.millionths()
            .filter(|number| number % ONE == 0)
            .and_then(|number| (number / ONE).try_into().ok())
    }

    /// The value as a condition. `None` is SQL's “unknown”.
    pub fn truth(&self) -> Option<bool> {
        self.millionths().map(|number| number != 0)
    }

    /// `None` if either is NULL. Texts are compared without their case and their trailing spaces.
    pub fn compare(&self, other: &Datum) -> Option<Ordering> {
        let folded = |text: &str| text.trim_end().to_ascii_lowercase();
        match (self, other) {
            (Datum::Text(left), Datum::Text(right)) => Some(folded(left).cmp(&folded(right))),
            _ => Some(self.millionths()?.cmp(&other.millionths()?)),
        }
    }

    /// The value as an SQL literal.
    pub fn sql(&self) -> String {
        if let Datum::Text(text) = self {
            format!("'{}'", text.replace('\'', "''"))
        } else {
            self.to_string()
        }
    }
}

impl fmt::Display for Datum {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        match self {
            Datum::Null => out.write_str("NULL"),
            Datum::Boolean(truth) => write!(out, "{truth}"),
            Datum::Text(text) => out.write_str(if text.is_empty() { "''" } else { text }),
            Datum::Number(number) => {
                let sign = if *number < 0 { "-" } else { "" };
                let places = DECIMALS as usize;
                let digits =
                    format!("{sign}{}.{:0places$}", (number / ONE).abs(), (number % ONE).abs());
                out.write_str(digits.trim_end_matches('0').trim_end_matches('.'))
            }
        }
    }
}
