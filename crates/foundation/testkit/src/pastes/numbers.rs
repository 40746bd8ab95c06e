//! Checks that a finding about pasted data quotes its numbers correctly. A finding names the cells
//! of the paste that it is based on. They are read again here, independently of the topic's parser,
//! and the finding's text must contain their sum, perhaps rounded or in another unit.

use explainer::own_data::{Evidence, Mark, Span, Text};
use parsers::paste::Answer;

#[derive(Clone, Copy, PartialEq)]
enum Dimension {
    Seconds,
    Bytes,
    BitRate,
    Percent,
}

#[derive(Clone, Copy)]
struct Unit {
    dimension: Dimension,
    factor: f64,
}

impl Unit {
    fn named(word: &str) -> Option<Unit> {
        const KIBI: f64 = 1024.0;
        let (dimension, factor) = match word {
            "ns" | "nanoseconds" => (Dimension::Seconds, 1e-9),
            "µs" | "us" | "microseconds" => (Dimension::Seconds, 1e-6),
            "ms" | "msec" | "milliseconds" => (Dimension::Seconds, 1e-3),
            "s" | "second" | "seconds" => (Dimension::Seconds, 1.0),
            "min" | "minute" | "minutes" => (Dimension::Seconds, 60.0),
            "h" | "hour" | "hours" => (Dimension::Seconds, 3600.0),
            "day" | "days" => (Dimension::Seconds, 86_400.0),
            "year" | "years" => (Dimension::Seconds, 365.0 * 86_400.0),
            "B" | "bytes" => (Dimension::Bytes, 1.0),
            "kB" | "KB" => (Dimension::Bytes, 1e3),
            "MB" => (Dimension::Bytes, 1e6),
            "GB" => (Dimension::Bytes, 1e9),
            "TB" => (Dimension::Bytes, 1e12),
            // Redis writes only the first letter.
            "KiB" | "K" => (Dimension::Bytes, KIBI),
            "MiB" | "M" => (Dimension::Bytes, KIBI * KIBI),
            "GiB" | "G" => (Dimension::Bytes, KIBI * KIBI * KIBI),
            "TiB" | "T" => (Dimension::Bytes, KIBI * KIBI * KIBI * KIBI),
            "bit/s" | "bits" => (Dimension::BitRate, 1.0),
            "kbit/s" => (Dimension::BitRate, 1e3),
            "Mbit/s" => (Dimension::BitRate, 1e6),
            "%" => (Dimension::Percent, 1.0),
            _ => return None,
        };
        Some(Unit { dimension, factor })
    }

    fn at_start_of(text: &str) -> Option<Unit> {
        Unit::named(
            text.trim_start().split(|c: char| !c.is_alphabetic() && !"/%".contains(c)).next()?,
        )
    }
}

/// A number without its sign.
#[derive(Clone, Copy)]
struct Quantity {
    number: f64,
    /// By how much it may have been rounded.
    tolerance: f64,
    unit: Option<Unit>,
}

impl Quantity {
    fn factor(self) -> f64 {
        self.unit.map_or(1.0, |unit| unit.factor)
    }

    /// Whether this is the pasted quantity, perhaps rounded, or converted to the unit that it
    /// names.
    fn repeats(self, pasted: Quantity) -> bool {
        let is_near = |number: f64| {
            (self.number - number).abs() <= self.tolerance
                && (self.number == 0.0) == (number == 0.0)
        };
        let converted = pasted.number * pasted.factor() / self.factor();
        match (self.unit, pasted.unit) {
            (Some(said), Some(meant)) => said.dimension == meant.dimension && is_near(converted),
            // A cell that names no unit has the finding's, or else seconds or bytes.
            (Some(_), None) => is_near(pasted.number) || is_near(converted),
            (None, _) => is_near(pasted.number),
        }
    }
}

/// Reads digits with commas between thousands, and the unit at the start of the text behind them.
fn quantity(digits: &str, behind: &str) -> Option<Quantity> {
    /// A number that ends in zeros may have been rounded by this share.
    const ROUNDING: f64 = 0.005;
    const HALF_A_DIGIT: f64 = 0.5005;
    let digits = digits.replace(',', "");
    let number: f64 = digits.parse().ok()?;
    let decimals = digits.split_once('.').map_or(0, |(_, decimals)| decimals.len());
    let mut tolerance = (0..decimals).fold(HALF_A_DIGIT, |worth, _| worth / 10.0);
    if decimals == 0 && digits.ends_with('0') {
        tolerance = tolerance.max(number * ROUNDING);
    }
    Some(Quantity { number, tolerance, unit: Unit::at_start_of(behind) })
}

/// All numbers in a text, with their units.
fn quantities(mut text: &str) -> Vec<Quantity> {
    let mut found = Vec::new();
    while let Some(start) = text.find(|letter: char| letter.is_ascii_digit()) {
        let rest = &text[start..];
        let digits =
            rest.split(|c: char| !c.is_ascii_digit() && !".,".contains(c)).next().unwrap_or(rest);
        let digits = digits.trim_end_matches(['.', ',']);
        text = &rest[digits.len()..];
        found.extend(quantity(digits, text));
    }
    found
}

/// The first unit that the explanation of a cell's field spells out: “How long the command ran, in
/// microseconds”.
fn unit_of_field(text: &Text, cell: Span) -> Option<Unit> {
    let marks = text.marks();
    let innermost =
        marks.iter().filter(|(at, _)| at.covers(cell)).min_by_key(|(at, _)| at.to - at.from)?;
    let Mark::Value(meaning) = innermost.1 else { return None };
    let words = meaning.words.split(|letter: char| !letter.is_alphabetic());
    words
        .filter(|word| word.ends_with("seconds") || ["bytes", "bits"].contains(word))
        .find_map(Unit::named)
}

/// `comma` replaces each comma, which may stand between thousands or before decimals.
fn read_cell(text: &Text, at: Span, comma: &str) -> Option<Quantity> {
    let cell = text.at(at).replace(',', comma);
    let first = *quantities(&cell).first()?;
    let behind = text.at(Span { from: at.to, to: u32::MAX, ..at });
    let unit = first.unit.or_else(|| Unit::at_start_of(behind)).or_else(|| unit_of_field(text, at));
    // Only the whole cell has an exponent, as in 1e+06.
    Some(Quantity { number: cell.parse().map_or(first.number, f64::abs), unit, ..first })
}

/// In the unit of the first cell.
fn sum(cells: impl Iterator<Item = Quantity>) -> Option<Quantity> {
    cells.reduce(|sum, cell| Quantity {
        number: sum.number + cell.number * cell.factor() / sum.factor(),
        ..sum
    })
}

fn says(words: &str, pasted: Quantity) -> bool {
    quantities(words).iter().any(|said| said.repeats(pasted))
}

pub fn contradictions(answer: &Answer) -> Vec<String> {
    let text = &answer.text;
    let mut faults = Vec::new();
    for finding in answer.findings() {
        for evidence in &finding.evidence {
            let Evidence::Sum(spans) = evidence else { continue };
            let cells: Vec<_> =
                spans.iter().map(|at| text.at(*at)).filter(|cell| !cell.is_empty()).collect();
            // Either meaning of a comma will do.
            let sums = ["", "."]
                .map(|comma| sum(spans.iter().filter_map(|at| read_cell(text, *at, comma))));
            if !cells.is_empty() && !sums.iter().flatten().any(|sum| says(&finding.words(), *sum)) {
                faults.push(format!("“{}” does not say {}", finding.words(), cells.join(" + ")));
            }
        }
    }
    faults
}

#[cfg(test)]
mod tests {
    use super::*;

    fn agrees(words: &str, cell: &str, meaning: &'static str) -> bool {
        let text = Text::new(cell, meaning);
        let at = text.mark(text.as_str().trim(), "field");
        says(words, read_cell(&text, at, "").unwrap())
    }

    #[test]
    fn a_number_may_be_rounded_or_converted_but_not_changed() {
        for (cell, right, wrong) in [
            ("83.33%", "83%", ["17%", "83 s", "1"]),
            ("21.9 GB", "22 GB", ["22 MB", "22 GiB", "22 ms"]),
            ("7200", "2 hours", ["2 minutes", "2 nodes", "7 nodes"]),
            ("41000", "41,000", ["0", "41", "41,001"]),
        ] {
            assert!(agrees(right, cell, "field\t\tA value."), "{right}");
            assert_eq!(
                wrong.map(|words| agrees(words, cell, "field\t\tA value.")),
                [false; 3],
                "{wrong:?}"
            );
        }
    }

    #[test]
    fn a_bare_number_has_the_unit_of_its_field() {
        let verdicts = ["15 ms", "15 s", "15,000 ms", "15 kB"]
            .map(|it| agrees(it, "15000", "field\t\tIn microseconds."));
        assert_eq!(verdicts, [true, false, false, false]);
    }
}
