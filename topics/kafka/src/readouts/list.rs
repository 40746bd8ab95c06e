//! Collects readouts, and formats their values. A value of `None` is not known yet, and is shown as
//! a dash.

use crate::names::Naming;
use crate::wording::bare_seconds;
use explainer::{Readout, grouped};
use sim::{Micros, SECOND};

pub struct ReadoutList<'a> {
    naming: Naming<'a>,
    /// This is appended to each further label that is not empty.
    pub label_suffix: String,
    pub readouts: Vec<Readout>,
}

impl<'a> ReadoutList<'a> {
    pub fn new(naming: Naming<'a>) -> ReadoutList<'a> {
        ReadoutList { naming, label_suffix: String::new(), readouts: Vec::new() }
    }

    /// `value` has the number and the text that shows it. `label` calls consumers by their ids.
    pub fn add(
        &mut self,
        key: &'static str,
        value: Option<(f64, String)>,
        unit: &'static str,
        label: &str,
    ) {
        let (value, text) = match value {
            Some((value, text)) => (Some(value), text),
            None => (None, "–".into()),
        };
        let mut label = label.to_string();
        if !label.is_empty() {
            label.push_str(&self.label_suffix);
        }
        self.readouts.push(Readout {
            key,
            value,
            text,
            unit,
            label: self.naming.with_names(&label),
        });
    }

    /// Says of the latest readout that the true value may be higher.
    pub fn mark_as_lower_limit(&mut self) {
        if let Some(readout) = self.readouts.last_mut() {
            readout.text.insert_str(0, "at least ");
        }
    }

    /// A whole number without a unit, which is always known.
    pub fn count(&mut self, key: &'static str, count: u64, label: &str) {
        self.whole(key, Some(count), "", label);
    }

    /// A whole number, with separators between its thousands.
    pub fn whole(
        &mut self,
        key: &'static str,
        number: Option<u64>,
        unit: &'static str,
        label: &str,
    ) {
        self.add(key, number.map(|number| (number as f64, grouped(number as i64))), unit, label);
    }

    /// A whole number without separators or a unit.
    pub fn ungrouped(&mut self, key: &'static str, number: Option<i64>, label: &str) {
        self.add(key, number.map(|number| (number as f64, number.to_string())), "", label);
    }

    pub fn seconds(&mut self, key: &'static str, time: Option<Micros>, label: &str) {
        self.time(key, time, "s", label);
    }

    /// A time that is added up over partitions.
    pub fn partition_seconds(&mut self, key: &'static str, time: Option<Micros>, label: &str) {
        self.time(key, time, "partition-seconds", label);
    }

    fn time(&mut self, key: &'static str, time: Option<Micros>, unit: &'static str, label: &str) {
        let value = time.map(|time| (time as f64 / SECOND as f64, bare_seconds(time)));
        self.add(key, value, unit, label);
    }
}
