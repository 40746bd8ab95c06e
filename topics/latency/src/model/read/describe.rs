//! The name of a step, and how its line was read.

use super::Amount;
use super::known::named;
use super::sum::Parser;
use super::value::Value;
use super::vocabulary::{CONNECTING, MOBILE_NETWORKS, is_among};
use crate::model::reading::Reading;
use crate::model::show::time;

impl Parser<'_> {
    /// What the calculation has left of the line, or else all of it.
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
        // After a single time, the last word is meant as it is: “log in 5 ms”.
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

    pub fn reading(&self, value: &Value, many: Amount, name: &str) -> Reading {
        let mut operands = Vec::new();
        for span in self.operands.iter().chain(&self.described_sizes) {
            let place =
                operands.partition_point(|earlier: &super::Span| earlier.start < span.start);
            operands.insert(place, span.clone());
        }
        let repetition = value.repetition.filter(|_| many == Amount::Once);
        let words = self.words(value, many, name);
        Reading {
            words,
            operands,
            repetition,
            transfer: value.transfer,
            known: value.known,
            question: None,
        }
    }

    fn words(&self, value: &Value, many: Amount, name: &str) -> String {
        let shown = value.shown.as_str();
        let origin = value.delays.first().map_or("", |delay| delay.origin.as_str());
        let is_single = value.fixed_ns().is_some_and(|ns| time(ns) == shown);
        let has_named_number = name != self.line
            && name.split([' ', '(']).any(|word| {
                word.starts_with(char::is_numeric)
                    && !(value.known.is_some() && is_among(word, MOBILE_NETWORKS))
            });
        let mut words = match value.transfer {
            _ if value.is_parallel => format!("{shown} at once"),
            _ if many != Amount::Once => format!("{}, each {shown}", many.words()),
            _ if value.known.is_some() => shown.into(),
            _ if value.runs > 1 => format!("{shown}, one after another"),
            Some(transfer)
                if value.repetition.is_none()
                    && (shown.contains("bps") || shown.contains("bit")) =>
            {
                let size = shown.split(" ÷ ").next().unwrap_or_default().trim_start_matches('(');
                format!(
                    "{size} is {}, at {} a second",
                    bits(transfer.bytes),
                    bits(transfer.bytes_per_second)
                )
            }
            _ if is_single && !origin.is_empty() => origin.into(),
            _ if is_single
                && !has_named_number
                && self.line.replace(' ', "").contains(&shown.replace(' ', "")) =>
            {
                String::new()
            }
            _ => match value.delays.as_slice() {
                [only] if value.varies() => super::step::words(&only.time),
                _ => shown.into(),
            },
        };
        for row in &self.known_rows {
            words.extend([" · ", &self.numbers.citation(*row).unwrap_or_default()]);
        }
        if has_named_number
            && (value.known.is_none() || (self.described_sizes.is_empty() && named(name).is_none()))
        {
            words.extend([", named “", name, "”"]);
        }
        words
    }
}

fn bits(bytes: f64) -> String {
    const UNITS: [(f64, &str); 4] =
        [(1e12, " terabits"), (1e9, " gigabits"), (1e6, " megabits"), (1e3, " kilobits")];
    let bits = bytes * 8.0;
    let (size, unit) = UNITS.into_iter().find(|(size, _)| bits >= *size).unwrap_or((1.0, " bits"));
    estimate::digits(bits / size) + if bits == size { unit.trim_end_matches('s') } else { unit }
}
