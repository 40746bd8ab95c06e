//! Imports the user's own keys, to show how evenly a shuffle would spread them.
//!
//! `reading` adds up the records of each key, `rules` turns the totals into findings, and a small
//! sample in the same proportions becomes the file of the simulated job.

mod guess;
mod pairs;
mod reading;
mod rules;

use crate::model::File;
use crate::settings::Setting;
use explainer::SettingSpec;
use explainer::own_data::{Fit, Import, InputMode, OwnData};
use explainer::words::number;
use parsers::records::{self, find};
use std::any::Any;

/// The most imported records that are simulated.
pub const MOST_IN_RUN: usize = 96;
const MAX_LENGTH_IN_LINK: usize = 4_000;
const NULL: &str = "NULL";

/// The keys of the run's records, one on each line.
#[derive(Clone, Default)]
pub struct Data(Option<String>);

impl Data {
    pub fn file(&self) -> Option<File> {
        let keys: Vec<_> = self.0.as_ref()?.split('\n').map(hashed_form).collect();
        Some(File::of_words(&keys))
    }
}

/// A key as the partitioner takes it, for which NULL is the empty text.
fn hashed_form(key: &str) -> &str {
    if key == NULL { "" } else { key }
}

impl OwnData for Data {
    const PLAYS_AT_ONCE: bool = true;
    const IMPORTS: &'static [Import] = &[Import {
        key: "sample",
        kind: "shuffle-keys",
        title: "The keys of your job",
        hint: "Paste what df.groupBy(\"key\").count().orderBy(\"count\", \
               ascending=False).show(1000, False) prints, or any table of keys and counts. Shares \
               count only the pasted keys. Rows as CSV or JSON work too: choose the field by \
               which you join or group. Up to 200,000 different keys or 64 MB are read.",
        example: "+-------+-----+\n\
                  |country|count|\n\
                  +-------+-----+\n\
                  |     US|61200|\n\
                  |   NULL|14800|\n\
                  |     DE| 9100|\n\
                  |     IN| 8300|\n\
                  |     BR| 4400|\n\
                  |     JP| 2200|\n\
                  +-------+-----+\n",
        fit: |text| {
            records::fit(text, |sample, lines| {
                Fit::Possible
                    .only_if(find::totals(sample).is_some() || guess::is_series_of_counts(lines))
            })
        },
        fields: include_str!("fields.tsv"),
        input_mode: InputMode::Rows,
        most_bytes: records::MOST_BYTES,
        read: reading::read,
    }];

    fn adopt(&mut self, made: Box<dyn Any>) {
        if let Ok(data) = made.downcast::<Data>() {
            *self = *data;
        }
    }

    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        match &self.0 {
            Some(keys) if keys.len() > MAX_LENGTH_IN_LINK => (Vec::new(), Some("your keys".into())),
            Some(keys) => (vec![("sample", keys.clone())], None),
            None => (Vec::new(), None),
        }
    }

    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        if key != "sample" {
            return None;
        }
        let is_key = |line: &str| !line.is_empty() && !line.contains(char::is_control);
        let is_too_long =
            value.len() > MAX_LENGTH_IN_LINK || value.split('\n').count() > MOST_IN_RUN;
        if is_too_long || !value.split('\n').all(is_key) {
            let bytes = number(MAX_LENGTH_IN_LINK);
            return Some(Err(format!(
                "write 1 to {MOST_IN_RUN} lines with a key each, in at most {bytes} bytes"
            )));
        }
        self.0 = Some(value.into());
        Some(Ok(()))
    }

    fn replaces(&self, setting: &SettingSpec) -> bool {
        self.0.is_some()
            && setting.is_among(&[Setting::Input, Setting::Records, Setting::Keys, Setting::Hot])
    }
}
