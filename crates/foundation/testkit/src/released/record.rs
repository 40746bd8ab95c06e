//! The format of a topic's `tests/released_runs.txt`.
//!
//! ```text
//! corrections 0
//! 12 #events=6c1cff0459c8bb10 durable?=holds share=87.51881(90) stale=3
//! ```
//!
//! A line begins with the number of a line in `tests/released_links.txt`. Brackets have what the
//! page shows, where that differs from the value.

use std::collections::BTreeMap;

/// What a link shows, by name.
pub type Values = BTreeMap<String, String>;

#[derive(Debug, Default, PartialEq)]
pub struct Record {
    /// How many corrections the model had when the values were recorded.
    pub corrections: usize,
    pub runs: BTreeMap<usize, Values>,
}

impl Record {
    pub fn read(text: &str) -> Record {
        let mut record = Record::default();
        for line in text.lines() {
            let (head, rest) = line.split_once(' ').expect(line);
            if head == "corrections" {
                record.corrections = rest.parse().expect(line);
                continue;
            }
            let pairs = rest.split(' ').map(|pair| pair.split_once('=').expect(line));
            let values = pairs.map(|(name, value)| (name.into(), value.into())).collect();
            record.runs.insert(head.parse().expect(line), values);
        }
        record
    }

    pub fn write(&self) -> String {
        let mut text = format!("corrections {}\n", self.corrections);
        for (number, values) in &self.runs {
            let pairs: String =
                values.iter().map(|(name, value)| format!(" {name}={value}")).collect();
            text += &format!("{number}{pairs}\n");
        }
        text
    }

    /// Describes each recorded value of a link that is different or missing in `current`.
    pub fn changes<'a>(
        &'a self,
        number: usize,
        current: &'a Values,
    ) -> impl Iterator<Item = String> {
        self.runs.get(&number).into_iter().flatten().filter_map(|(name, was)| {
            match current.get(name) {
                Some(now) if now == was => None,
                Some(now) => Some(format!("{name} was {was}, and is {now}")),
                None => Some(format!("{name} was {was}, and is gone")),
            }
        })
    }
}

/// A readout's value, and the numbers in its text. A reader notices another rounding as much as
/// another value.
pub fn readout(value: Option<f64>, text: &str) -> String {
    let exact = value.map_or("-".into(), number);
    let text = text.replace(',', "");
    let numbers = text
        .split(|letter: char| !letter.is_ascii_digit() && letter != '.')
        .map(|it| it.trim_matches('.'));
    let shown = numbers.filter(|digits| !digits.is_empty()).collect::<Vec<_>>().join(",");
    if shown.is_empty() || shown == exact { exact } else { format!("{exact}({shown})") }
}

/// A whole number exactly, and any other to seven digits: more than a page shows, and too few for a
/// sum in another order to differ.
fn number(value: f64) -> String {
    let rounded =
        if value.fract() == 0.0 { value } else { format!("{value:.6e}").parse().unwrap_or(value) };
    // Adding zero turns -0 into 0.
    (rounded + 0.0).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "corrections 2\n3 lag=0.25 safe?=holds\n7 lag=-\n";

    fn changes(now: &str) -> Vec<String> {
        Record::read(TEXT).changes(3, &Record::read(now).runs[&3]).collect()
    }

    #[test]
    fn a_record_is_written_as_it_was_read() {
        assert_eq!(Record::read(TEXT).write(), TEXT);
    }

    #[test]
    fn a_changed_or_missing_value_is_a_change_and_a_new_one_is_none() {
        assert_eq!(changes("3 lag=0.25 new=1 safe?=holds"), [""; 0]);
        assert_eq!(
            changes("3 lag=0.26"),
            ["lag was 0.25, and is 0.26", "safe? was holds, and is gone"]
        );
    }

    #[test]
    fn the_shown_number_is_recorded_without_its_words() {
        assert_eq!(
            ["88", "90", "about 90."].map(|text| readout(Some(87.5), text)),
            ["87.5(88)", "87.5(90)", "87.5(90)"]
        );
        assert_eq!([readout(Some(1200.0), "1,200"), readout(None, "–")], ["1200", "-"]);
    }

    #[test]
    fn counts_are_exact_and_fractions_are_rounded() {
        assert_eq!(
            [20_000_001.0, 0.1 + 0.2, 2.0 / 3.0, -0.0].map(number),
            ["20000001", "0.3", "0.6666667", "0"]
        );
    }
}
