//! Computes all the numbers of the system with a *sheet*: a text of named calculations with units,
//! which the crate `estimate` evaluates. Other modules look results up by the name of their line,
//! such as `"web_load"`.
//!
//! The sheet has two templates, whose `{placeholders}` are filled with the settings and the
//! system's state. `needs.txt` decides which parts are needed, and `machines.txt` sizes the parts
//! that are built.

use crate::settings::{Setting, Settings};
use crate::stages::STAGES;
use crate::world::{Failure, System};
use estimate::{Sheet, number};
use explainer::{SettingsSchema, grouped};

/// How many slow jobs a machine of the first size finishes in a second.
const JOBS_PER_SECOND: u32 = 4;

/// The settings that grow with the size of a machine.
const MACHINE_CAPACITIES: &[Setting] =
    &[Setting::WebCapacity, Setting::ReadCapacity, Setting::WriteCapacity, Setting::DiskTb];

/// The evaluated sheet.
pub struct Estimate {
    /// The first half of the sheet: the assumptions, and the need for each part.
    pub needs: String,
    /// The name and value of each line, in base units. Checkpoints keep estimates, and a parsed
    /// sheet is much larger.
    values: Vec<(String, f64)>,
}

impl Estimate {
    pub fn of(settings: &Settings, system: &System) -> Estimate {
        let setting = |key: &str| {
            let Some(index) = Settings::SCHEMA.iter().position(|spec| spec.key == key) else {
                return 0;
            };
            let factor = if Settings::SCHEMA[index].is_among(MACHINE_CAPACITIES) {
                system.machine_size
            } else {
                1
            };
            settings.get(index) * i64::from(factor)
        };
        let needs = substitute(include_str!("needs.txt"), &|key| match key {
            "users" => grouped(system.users.into()),
            "job-limit" => (JOBS_PER_SECOND * system.machine_size).to_string(),
            _ => setting(key).to_string(),
        });
        let machines = substitute(include_str!("machines.txt"), &|_| state_lines(system));
        let sheet = Sheet::read(&format!("{needs}{machines}"));
        let named =
            |index: usize| Some((sheet.lines[index].name.clone()?, sheet.outcome(index)?.value));
        Estimate { values: (0..sheet.lines.len()).filter_map(named).collect(), needs }
    }

    /// The value of a line in base units. NaN if there is no such line.
    pub fn value(&self, line: &str) -> f64 {
        self.values.iter().find(|(name, _)| name == line).map_or(f64::NAN, |(_, value)| *value)
    }

    /// Replaces each `{line}` in a text by the line's value. Counts and rates get no unit: the text
    /// names it.
    pub fn fill_template(&self, text: &str) -> String {
        substitute(text, &|line| {
            let is_share = ["_need", "_load", "_ratio"].iter().any(|end| line.ends_with(end));
            // The unit in which the value is shown, with its size in bytes and seconds.
            let (size, unit) = match line {
                "traffic" | "uplink" => (125e6, " Gbit/s"),
                "stored" | "disk" => (1e12, " TB"),
                "uptime" => (86_400.0, " days"),
                _ => {
                    if is_share {
                        (0.01, "%")
                    } else {
                        (1.0, "")
                    }
                }
            };
            format_three_digits(self.value(line) / size) + unit
        })
    }
}

/// A number with three significant digits: “5,070”, “1.74 million”.
pub fn format_three_digits(value: f64) -> String {
    number::words(number::to_digits(value, 3))
}

/// The lines that tell the sheet which parts are built and which have failed, as 0 or 1.
fn state_lines(system: &System) -> String {
    let mut lines = String::new();
    for stage in &STAGES {
        lines += &format!("has_{} = {}\n", stage.key, u8::from(system.has(stage.adds)));
    }
    for (line, failure) in [
        ("web_down", Failure::Web),
        ("primary_down", Failure::Database),
        ("cache_empty", Failure::Cache),
        ("site_down", Failure::Site),
    ] {
        lines += &format!("{line} = {}\n", u8::from(system.failure == Some(failure)));
    }
    lines + &format!("hot_share = {}%\n", system.hot_percent)
}

/// Replaces each `{name}` in a template.
fn substitute(template: &str, value_of: &dyn Fn(&str) -> String) -> String {
    let mut text = String::new();
    for piece in template.split('{') {
        match piece.split_once('}') {
            Some((name, after)) => text.extend([&value_of(name), after]),
            None => text += piece,
        }
    }
    text
}
