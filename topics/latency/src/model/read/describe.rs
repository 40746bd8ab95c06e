//! Describes a parsed line for the user: the name of its step, and how its time was calculated.

use super::Concurrency;
use super::known::named;
use super::sum::Parser;
use super::value::Value;
use super::vocabulary::{CONNECTING, MOBILE_NETWORKS, is_among};
use crate::model::reading::Reading;
use crate::model::show::time;

impl Parser<'_> {
    /// The step's name: the line without the numbers and operators that the calculation used. If
    /// nothing is left, it is the whole line.
    pub fn name(&self) -> String {
        let is_used = |index: usize| {
            self.operands.iter().chain(&self.signs).any(|span| span.contains(&index))
        };
        let blank = |(index, letter): (usize, char)| {
            if is_used(index) || "=~≈|`@".contains(letter) { ' ' } else { letter }
        };
        let rest: String = self.line.char_indices().map(blank).collect();
        let rest = rest
            .split_whitespace()
            .collect::<Vec<_>>()
            .join(" ")
            .replace(" ,", ",")
            .replace("( )", "");
        let mut name = rest.trim_matches([' ', ',', ':', '+', '.']);

        // Drop connecting words at the end, such as the “over” of “send 5 MB over 1 Gbps”. After a
        // single time, the last word stays: “log in 5 ms”.
        let connects = |word: &str| {
            is_among(word, CONNECTING)
                && ((self.operands.len() > 1 && word != "A") || !word.contains(char::is_alphabetic))
        };
        while let Some((shorter, _)) = name.rsplit_once(' ').filter(|(_, last)| connects(last)) {
            name = shorter.trim_end_matches([' ', ',']);
        }
        if name.is_empty() || (name != "a" && connects(name)) {
            self.line.into()
        } else {
            name.into()
        }
    }

    /// How the line was read, with the operands in the order of the line.
    pub fn reading(&self, value: &Value, concurrency: Concurrency, name: &str) -> Reading {
        let mut operands = Vec::new();
        for span in self.operands.iter().chain(&self.described_sizes) {
            let place =
                operands.partition_point(|earlier: &super::Span| earlier.start < span.start);
            operands.insert(place, span.clone());
        }
        let repetition = if concurrency == Concurrency::Serial { value.repetition } else { None };
        let words = self.words(value, concurrency, name);
        Reading {
            role: None,
            words,
            operands,
            repetition,
            transfer: value.transfer,
            known: value.known,
            question: None,
        }
    }

    /// Explains the calculation, such as “3 × 70 ms, one after another”. Empty if the explanation
    /// would only repeat the line.
    fn words(&self, value: &Value, concurrency: Concurrency, name: &str) -> String {
        let shown = value.shown.as_str();
        let origin = value.delays.first().map_or("", |delay| delay.origin.as_str());
        let is_single_time = value.fixed_ns().is_some_and(|ns| time(ns) == shown);
        let has_number_in_name = name != self.line
            && name.split([' ', '(']).any(|word| {
                word.starts_with(char::is_numeric)
                    && !(value.known.is_some() && is_among(word, MOBILE_NETWORKS))
            });
        let repeats_line = is_single_time
            && !has_number_in_name
            && self.line.replace(' ', "").contains(&shown.replace(' ', ""));
        let is_in_bits = shown.contains("bps") || shown.contains("bit");

        let mut words = if value.is_parallel {
            format!("{shown} at once")
        } else if concurrency != Concurrency::Serial {
            format!("{}, each {shown}", concurrency.words())
        } else if value.known.is_some() {
            shown.into()
        } else if value.runs > 1 {
            format!("{shown}, one after another")
        } else if let Some(transfer) = value.transfer
            && value.repetition.is_none()
            && is_in_bits
        {
            let size = shown.split(" ÷ ").next().unwrap_or_default().trim_start_matches('(');
            let rate = bits(transfer.bytes_per_second);
            format!("{size} is {}, at {rate} a second", bits(transfer.bytes))
        } else if is_single_time && !origin.is_empty() {
            origin.into()
        } else if repeats_line {
            String::new()
        } else if let [only] = value.delays.as_slice()
            && value.varies()
        {
            super::step::words(&only.time)
        } else {
            shown.into()
        };

        if self.has_parts {
            let gap = if words.is_empty() { "" } else { "; " };
            words.extend([gap, "its other times are parts of this one"]);
        }
        for row in &self.known_rows {
            words.extend([" · ", &self.numbers.citation(*row).unwrap_or_default()]);
        }
        // Point out a number that went into the name, unless it is a part of a known number's name.
        let names_known_number =
            || value.known.is_some() && (!self.described_sizes.is_empty() || named(name).is_some());
        if has_number_in_name && !names_known_number() {
            words.extend([", named “", name, "”"]);
        }
        words
    }
}

/// A size in words, such as “40 megabits”.
fn bits(bytes: f64) -> String {
    const UNITS: [(f64, &str); 4] =
        [(1e12, " terabits"), (1e9, " gigabits"), (1e6, " megabits"), (1e3, " kilobits")];
    let bits = bytes * 8.0;
    let (size, unit) = UNITS.into_iter().find(|(size, _)| bits >= *size).unwrap_or((1.0, " bits"));
    estimate::digits(bits / size) + if bits == size { unit.trim_end_matches('s') } else { unit }
}
