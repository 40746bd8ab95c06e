//! What the worksheet offers: examples of the syntax, known numbers, and names to complete.

use crate::model::numbers::{MEASUREMENTS, NumberSet};
use crate::model::table::NUMBERS;
use crate::model::{light::mentions, read, script};
use crate::picture::lens::{Lens, Motion};
use crate::settings::User;
use crate::trips::Site;
use explainer::View;
use explainer::page::{Example, KnownName, KnownNumber};
use sim::spelling::Lowercase;
use sketch::Sketch;
use sketch::sizes::THIN;
use std::collections::BTreeSet;

pub const EXAMPLES: &[Example] = &[
    Example { label: "Repeat", text: "3 round trips x 70 ms" },
    Example { label: "Transfer", text: "send 5 MB over 100 Mbps" },
    Example { label: "Percentiles", text: "db 10 ms p99 60 ms" },
    Example { label: "In parallel", text: "shards: all of 20 x 5..40 ms" },
    Example { label: "Cache", text: "cache 1 ms, hit 90%, else:\n    database 20 ms" },
    Example { label: "Distance", text: "fibre London – Sydney, round trip" },
    Example { label: "Budget", text: "budget 500 ms" },
];

/// A button's name, its line, and its picture.
type Button = (&'static str, &'static str, Site);

const CLASSIC_BUTTONS: [Button; 5] = [
    ("Memory read", "memory read", Site::Memory),
    ("SSD read", "ssd read", Site::Ssd),
    ("Datacenter trip", "datacenter round trip", Site::Datacenter),
    ("Disk seek", "disk seek", Site::Disk),
    ("Ocean and back", "ocean", Site::Earth),
];
const TODAY_BUTTONS: [Button; 5] = [
    ("Memory read", "memory read", Site::Memory),
    ("SSD read", "ssd read", Site::Ssd),
    ("Cross-AZ trip", "cross-AZ round trip", Site::Datacenter),
    ("S3 GET", "S3 GET", Site::Datacenter),
    ("Ocean and back", "ocean", Site::Earth),
];
const ICON_PX: f32 = 54.0;

/// The time that a line with only this name has, as text.
fn value_of(name: &str, numbers: NumberSet) -> Option<String> {
    Some(read::step(name, numbers)?.value?.result())
}

/// The buttons that add a well-known latency number to the worksheet, each with an icon.
pub fn known_numbers(numbers: NumberSet) -> Vec<KnownNumber> {
    let button = |(name, line, site)| {
        let view = View::sized(ICON_PX, ICON_PX);
        let mut sketch = Sketch::new(&view);
        let centre = sketch.stage().middle();
        let lens = Lens { centre, radius: ICON_PX / 2.0 - THIN, site, user: User::Amsterdam };
        let is_current = false;
        lens.draw(&mut sketch, Motion::Unknown, is_current);
        Some(KnownNumber { name, value: value_of(line, numbers)?, line, icon: sketch.finish() })
    };
    let buttons = if numbers == NumberSet::Today { TODAY_BUTTONS } else { CLASSIC_BUTTONS };
    buttons.into_iter().filter_map(button).collect()
}

/// The names that the lines above `line` define, the nearest first, and then the known numbers.
pub fn known_names(entries: &[script::Entry], line: usize, numbers: NumberSet) -> Vec<KnownName> {
    let mut names: Vec<KnownName> = Vec::new();
    let mut suggested = BTreeSet::new();
    let mut suggest = |name: &str, value: Option<String>| {
        if let Some(value) = value
            && suggested.insert(name.to_ascii_lowercase())
        {
            names.push(KnownName { name: name.into(), value });
        }
    };

    let above = &entries[..line.min(entries.len())];
    let variables: Vec<_> = above
        .iter()
        .filter(|entry| entry.source.is_assignment())
        .map(|entry| entry.name.lowercase())
        .collect();
    for entry in above.iter().rev() {
        let is_plain =
            entry.name.chars().all(|letter| letter.is_alphanumeric() || " _".contains(letter));
        if is_plain && entry.name.starts_with(char::is_alphabetic) {
            suggest(&entry.name, entry.value.as_ref().map(read::Value::result));
        }
    }

    let measured = MEASUREMENTS.iter().map(|measurement| measurement.name);
    let classic_only =
        NUMBERS.iter().enumerate().filter(|(row, _)| NumberSet::Today.measurement(*row).is_none());
    for name in measured.chain(classic_only.filter_map(|(_, number)| number.names.first().copied()))
    {
        // After `disk = 7 ms`, “disk seek” means that variable.
        let lowercase = name.lowercase();
        let is_shadowed = variables.iter().any(|variable| mentions(&lowercase, variable));
        if !is_shadowed {
            suggest(name, value_of(name, numbers));
        }
    }
    names
}
