//! The two sets of known numbers: the classic table, and today's measurements from
//! `data/today.tsv`.
//!
//! A number's *row* is its index in `NUMBERS`. The numbers that only today's set has follow after
//! those.

use super::read::time_ns;
use super::show::{SECOND, time};
use super::table::{NUMBERS, Number, PUBLICATIONS};
use sim::decimal;
use std::sync::LazyLock;

pub const TODAY_TSV: &str = include_str!("../../data/today.tsv");
const KIB: f64 = 1024.0;

/// A set of latency numbers. Where both sets have a number, this chooses its time. A number that
/// only one set has is known in both.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum NumberSet {
    #[default]
    Classic,
    Today,
}

/// A line of the data file. The README explains its columns.
pub struct Measurement {
    pub row: usize,
    pub name: &'static str,
    /// All spellings, with `;` between them.
    pub names: &'static str,
    pub ns: f64,
    /// The ends of the source's range, as written in the file. Empty if it gives none.
    pub low: &'static str,
    pub high: &'static str,
    /// The largest size for which the time holds.
    kib: Option<f64>,
    mib_per_second: Option<f64>,
    pub place: &'static str,
    pub source: &'static str,
    pub year: &'static str,
    pub basis: &'static str,
    pub conditions: &'static str,
}

pub static MEASUREMENTS: LazyLock<Vec<Measurement>> = LazyLock::new(|| {
    let mut all = Vec::new();
    for line in TODAY_TSV.lines() {
        if let Some(measurement) = Measurement::parse(line, NUMBERS.len() + all.len()) {
            all.push(measurement);
        }
    }
    all
});

impl Measurement {
    /// Parses one line of the file. It gets `new_row` unless its first name names a classic number.
    /// `None` for the header, or any other line without a valid time.
    pub fn parse(line: &'static str, new_row: usize) -> Option<Measurement> {
        let cells: Vec<_> = line.split('\t').collect();
        let [names, typical, low, high, kib, rate, place, source, year, basis, conditions] =
            cells[..]
        else {
            return None;
        };
        let name = names.split(';').next()?;
        Some(Measurement {
            row: super::table::named(name).unwrap_or(new_row),
            name,
            names,
            ns: time_ns(typical)?,
            low,
            high,
            kib: decimal::parse(kib),
            mib_per_second: decimal::parse(rate),
            place,
            source,
            year,
            basis,
            conditions,
        })
    }

    /// The time for this many bytes. `None` if the source does not cover this size.
    pub fn ns_for(&self, bytes: f64) -> Option<f64> {
        let more_kib = bytes / KIB - self.kib?;
        Some(if more_kib > 0.0 {
            self.ns + more_kib / KIB / self.mib_per_second? * SECOND
        } else {
            self.ns
        })
    }
}

impl NumberSet {
    /// Today's measurement for a row. `None` if this set takes the row's time from the classic
    /// table.
    pub(crate) fn measurement(self, row: usize) -> Option<&'static Measurement> {
        MEASUREMENTS
            .iter()
            .find(|today| today.row == row && (self == NumberSet::Today || row >= NUMBERS.len()))
    }

    /// A row of the table, with this set's time.
    pub fn number(self, row: usize) -> Option<Number> {
        let classic = NUMBERS.get(row)?;
        Some(match self.measurement(row) {
            Some(today) if today.ns != classic.ns => {
                let conditions =
                    if today.conditions.is_empty() { classic.conditions } else { today.conditions };
                Number { ns: today.ns, conditions, why: "", note: "", ..*classic }
            }
            _ => *classic,
        })
    }

    /// The rows of the table, the fastest first. On a tie, the row with more sources comes first.
    pub(crate) fn by_length(self) -> Vec<usize> {
        let key = |row: usize| {
            self.number(row).map(|number| (number.ns, std::cmp::Reverse(number.said.len())))
        };
        let mut rows = Vec::new();
        for row in 0..NUMBERS.len() {
            rows.insert(rows.partition_point(|other| key(*other) <= key(row)), row);
        }
        rows
    }

    /// The year of the source from which this set takes the row's time.
    pub(crate) fn year(self, row: usize) -> Option<u16> {
        self.measurement(row).map_or(NUMBERS.get(row)?.year(), |number| number.year.parse().ok())
    }

    /// As `Number::values`. Today's time is compared with the classic one.
    pub(crate) fn values(self, row: usize) -> Vec<(f64, bool, Vec<&'static str>)> {
        let Some(classic) = NUMBERS.get(row) else { return Vec::new() };
        match self.measurement(row) {
            Some(today) => vec![
                (today.ns, false, vec![today.source, today.year]),
                (classic.ns, false, vec!["the classic number"]),
            ],
            None => classic.values(),
        }
    }

    /// Such as “Ookla 2024, second-hand, 29 ms to 33 ms, in the UK”.
    pub(crate) fn citation(self, row: usize) -> Option<String> {
        let Some(today) = self.measurement(row) else {
            let number = NUMBERS.get(row)?;
            let figure = number.said.iter().find(|said| said.ns == number.ns)?;
            return Some(PUBLICATIONS.get(usize::from(figure.by))?.name.into());
        };
        let range = if today.low.is_empty() {
            String::new()
        } else {
            format!("{} to {}", today.low, today.high)
        };
        let basis = if today.basis == "measured" { "" } else { today.basis };
        let set = if self == NumberSet::Classic { "from today’s numbers" } else { "" };
        let mut words = format!("{} {}", today.source, today.year);
        for part in [basis, &range, today.conditions, set] {
            if !part.is_empty() {
                words.extend([", ", part]);
            }
        }
        Some(words)
    }

    /// A row's time in ns, and its name with that time.
    pub(crate) fn time(self, row: usize) -> Option<(f64, String)> {
        let (name, ns) = match self.number(row) {
            Some(number) => (number.name, number.ns),
            None => self.measurement(row).map(|number| (number.name, number.ns))?,
        };
        Some((ns, format!("{name}, {}", time(ns))))
    }
}
