//! Gives a pasted column the type that all its cells have.

use crate::model::table::{Cell, Column, Kind, parse_scaled_decimal};
use parsers::records::{Field, Notation, Part, Picker, Place, Sample, Timeline};

const MOST_DECIMALS: usize = 18;
/// Up to here, a float holds every whole number.
const MAX_EXACT_INTEGER: f64 = 9e15;
const DAY_MS: u64 = 86_400_000;
const CURRENCIES: [char; 4] = ['$', '€', '£', '¥'];

/// Whether a cell among numbers or dates has no value. Among texts, “NA” may be Namibia.
pub fn is_gap(text: &str) -> bool {
    matches!(text, "" | "NA" | "<NA>" | "#N/A" | "n/a" | "NaN" | "nan" | "NaT" | "None" | "?")
}

pub struct RawColumn {
    pub place: Place,
    pub texts: Vec<String>,
    /// Whether most of the first rows have a number here.
    pub is_numeric: bool,
    name: String,
    notation: Notation,
    /// `None`: the column has no dates in its first rows.
    timeline: Option<Timeline>,
}

/// Adds midnight to a date that has no time of day.
fn with_clock(text: &str) -> String {
    if text.contains(':') { text.into() } else { format!("{text} 00:00:00") }
}

fn is_date(text: &str) -> bool {
    let is_time_of_day =
        text.trim_start_matches(|letter: char| letter.is_ascii_digit()).starts_with(':');
    let has_moment =
        Part::Time(0).find(&with_clock(text)).is_some_and(|found| found.len() > "00:00:00".len());
    has_moment && !is_time_of_day && parsers::duration::number(text).is_none()
}

impl RawColumn {
    pub fn new(sample: &Sample, field: &Field, picker: &mut Picker) -> RawColumn {
        RawColumn {
            place: field.place.clone(),
            texts: Vec::new(),
            is_numeric: field.share(|text| parsers::duration::number(text).is_some()) > 0.8,
            name: if field.name.is_empty() { &field.label } else { &field.name }.clone(),
            notation: Notation::settle(sample, field, picker),
            timeline: field.is_mostly(is_date).then(|| Timeline::new(sample, field, picker)),
        }
    }

    pub fn typed(mut self, picker: &mut Picker) -> Column {
        self.numbers().or_else(|| self.dates(picker)).unwrap_or_else(|| {
            let cell = |text: String| if text.is_empty() { Cell::Null } else { Cell::Text(text) };
            Column::new(&self.name, &self.texts.into_iter().map(cell).collect::<Vec<_>>())
        })
    }

    /// With its name, and a separator after each cell.
    pub fn csv_bytes(&self) -> u64 {
        self.texts.iter().chain([&self.name]).map(|text| text.len() as u64 + 1).sum()
    }

    fn filled(&self) -> impl Iterator<Item = &String> {
        self.texts.iter().filter(|text| !is_gap(text))
    }

    /// `None`: some cell is neither a gap nor readable.
    fn read_with(&self, mut read: impl FnMut(&str) -> Option<Cell>) -> Option<Column> {
        let cells =
            self.texts.iter().map(|text| if is_gap(text) { Some(Cell::Null) } else { read(text) });
        Some(Column::new(&self.name, &cells.collect::<Option<Vec<_>>>()?))
    }

    /// Keeps the pasted text of each value, so that it is shown as the reader wrote it.
    fn with_spellings(&self, column: Column, kind: Kind) -> Column {
        let mut spellings = vec![String::new(); column.values.len()];
        for (text, rank) in self.texts.iter().zip(&column.ranks) {
            if let Some(spelling) = spellings.get_mut(*rank as usize) {
                spelling.clone_from(text);
            }
        }
        Column { kind, spellings: spellings.into(), ..column }
    }

    /// Reads the column as exact decimals, or else as whole numbers, or else as doubles. A leading
    /// zero, as in a postal code, makes a text. So does a whole number beyond 64 bits.
    fn numbers(&self) -> Option<Column> {
        let is_code = |text: &String| {
            let is_too_long =
                text.bytes().all(|byte| byte.is_ascii_digit()) && text.parse::<i64>().is_err();
            is_too_long || text.contains('_') || matches!(text.as_bytes(), [b'0', b'0'..=b'9', ..])
        };
        if self.filled().next().is_none() || self.filled().any(is_code) {
            return None;
        }

        let decimals = self.filled().filter_map(|text| Some(text.split_once('.')?.1.len())).max();
        let decimals = decimals.unwrap_or(0).min(MOST_DECIMALS) as u32;
        let exact = self.read_with(|text| parse_scaled_decimal(text, decimals).map(Cell::Number));
        if let Some(column) = exact
            && self.notation == Notation::DecimalPoint
        {
            return Some(Column { decimals, ..column });
        }

        let whole = |text: &str| {
            self.notation
                .number(text)
                .filter(|value| value.fract() == 0.0 && value.abs() < MAX_EXACT_INTEGER)
        };
        if decimals == 0
            && let Some(column) = self.read_with(|text| Some(Cell::Number(whole(text)? as i64)))
        {
            return Some(column);
        }

        let doubles = self.read_with(|text| {
            self.notation.number(text.trim_matches(CURRENCIES).trim()).map(Cell::double)
        })?;
        Some(self.with_spellings(doubles, Kind::Double))
    }

    /// Dates count from the earliest one, which keeps their order and their differences.
    fn dates(&mut self, picker: &mut Picker) -> Option<Column> {
        let mut timeline = self.timeline.take()?;
        self.filled().try_for_each(|text| timeline.push("", &with_clock(text))).ok()?;
        let has_clock = self.filled().any(|text| text.contains(':'));
        let (kind, unit_ms) = if has_clock { (Kind::Timestamp, 1) } else { (Kind::Date, DAY_MS) };
        let mut times_ms = timeline.finish(picker).into_iter();
        let column = self.read_with(|_| Some(Cell::Number((times_ms.next()? / unit_ms) as i64)))?;
        Some(self.with_spellings(column, kind))
    }
}
