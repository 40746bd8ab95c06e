//! The ids that the reader has pasted, and sentences about them: their kinds, duplicates, times and
//! signs of rounding. The captions and the import's findings both use these sentences.

use crate::model::{Id, Layout, javascript, uuid};
use crate::settings::Settings;
use crate::words::{date, moment};
use explainer::words::{count, percent_number};
use sim::decimal::grouped;
use std::collections::BTreeMap;

/// Smaller numbers are read as counters. In Twitter's layout, they would be from the epoch's first
/// three days.
pub const LEAST_SNOWFLAKE: u64 = 1 << 50;

#[derive(Clone, Hash)]
pub struct Pasted {
    pub ids: Vec<Id>,
    /// The indexes of the ids that equal an earlier one.
    pub duplicates: Vec<u32>,
    /// Whether no id is a number large enough to be a Snowflake id. Any numbers are then counters.
    pub has_no_snowflakes: bool,
}

/// The name of an id's format.
pub fn kind(id: Id) -> String {
    match id {
        Id::Number(_) => "number".into(),
        Id::Ulid(_) => "ULID".into(),
        Id::Object(_) => "ObjectId".into(),
        Id::Uuid(bits) => match uuid::version(bits) {
            Some(version @ 1..=8) => format!("UUIDv{version}"),
            _ => "non-standard UUID".into(),
        },
    }
}

/// The dates that a number has in the layouts that are most often met.
pub fn possible_dates(number: u64) -> String {
    let date_in = |layout: Layout| date(layout.split(number).unix_ms as i64);
    let twitter = date_in(Layout::TWITTER);
    let discord = date_in(Layout::DISCORD);
    format!("{twitter} at Twitter, but {discord} at Discord")
}

impl Pasted {
    pub fn new(ids: Vec<Id>) -> Pasted {
        let mut first_index: BTreeMap<u128, u32> = BTreeMap::new();
        let mut duplicates = Vec::new();
        for (index, id) in (0..).zip(&ids) {
            let first = *first_index.entry(id.bits()).or_insert(index);
            if first != index {
                duplicates.push(index);
            }
        }
        let has_no_snowflakes = !ids.iter().any(|id| matches!(id, Id::Number(LEAST_SNOWFLAKE..)));
        Pasted { ids, duplicates, has_no_snowflakes }
    }

    pub fn has_snowflakes(&self) -> bool {
        !self.has_no_snowflakes
    }

    pub fn numbers(&self) -> impl Iterator<Item = u64> {
        self.ids
            .iter()
            .filter_map(|id| if let Id::Number(number) = id { Some(*number) } else { None })
    }

    /// Whether an id is a number large enough to consist of a time, a machine id and a sequence.
    pub fn is_snowflake(id: Id) -> bool {
        matches!(id, Id::Number(LEAST_SNOWFLAKE..))
    }

    pub fn unix_ms(id: Id, settings: &Settings) -> Option<i64> {
        let layout = if Pasted::is_snowflake(id) { settings.known_layout() } else { None };
        id.unix_ms(layout.as_ref())
    }

    /// Sentences about the ids, without the last full stop.
    pub fn summary(&self, settings: &Settings) -> String {
        let sentences = [
            Some(self.census()),
            self.times(settings),
            self.epoch(settings),
            self.counter(),
            self.signs_of_rounding(),
        ];
        sentences.into_iter().flatten().collect::<Vec<_>>().join(". ")
    }

    /// “2 ULIDs, 1 number”.
    pub fn kinds(&self) -> String {
        let mut kinds: Vec<(String, usize)> = Vec::new();
        for kind in self.ids.iter().map(|id| kind(*id)) {
            match kinds.iter_mut().find(|(name, _)| *name == kind) {
                Some((_, ids)) => *ids += 1,
                None => kinds.push((kind, 1)),
            }
        }
        kinds.iter().map(|(kind, ids)| count(*ids, kind)).collect::<Vec<_>>().join(", ")
    }

    /// Says how many ids there are of each kind, and whether any repeats.
    fn census(&self) -> String {
        let kinds = self.kinds();
        match self.duplicates.first().and_then(|index| self.ids.get(*index as usize)) {
            Some(id) => {
                format!(
                    "You have {kinds}, with {}: the id {} repeats",
                    count(self.duplicates.len(), "duplicate"),
                    id.text()
                )
            }
            None if self.ids.len() > 1 => format!("You have {kinds}, all different"),
            None => format!("You have {kinds}"),
        }
    }

    /// Says which times the ids contain.
    pub fn times(&self, settings: &Settings) -> Option<String> {
        let times = || self.ids.iter().filter_map(|id| Pasted::unix_ms(*id, settings));
        let Some((first, last)) = times().min().zip(times().max()) else {
            return self.numbers().next().is_none().then(|| "Such ids hold no time".into());
        };
        let subject = match (times().count(), self.ids.len()) {
            (_, 1) => "It holds".into(),
            (dated, all) if dated == all => "They hold".into(),
            (1, _) => "One of them holds".into(),
            (dated, _) => grouped(dated as i64) + " of them hold",
        };
        Some(if first == last {
            format!("{subject} the time {}", moment(first))
        } else {
            format!("{subject} times from {} to {}", moment(first), moment(last))
        })
    }

    /// Says from which epoch Snowflake ids are dated, or that it is unknown.
    pub fn epoch(&self, settings: &Settings) -> Option<String> {
        let number = self.numbers().find(|number| *number >= LEAST_SNOWFLAKE)?;
        Some(match settings.known_layout() {
            Some(layout) => {
                format!(
                    "The numbers are read as Snowflake ids with the epoch {}",
                    date(layout.epoch_ms as i64)
                )
            }
            None => format!(
                "A bare number does not say its epoch or its fields: {number} would be from {}. \
                 Choose the epoch to see times",
                possible_dates(number)
            ),
        })
    }

    /// Says how much of a 32-bit integer the largest counter uses.
    pub fn counter(&self) -> Option<String> {
        if self.has_snowflakes() {
            return None;
        }
        let largest = self.numbers().max()?;
        let limit = i32::MAX as u64;
        let room = if largest > limit {
            "is too large for a signed 32-bit integer".into()
        } else if largest < limit / 10_000 {
            "uses less than 0.01% of a signed 32-bit integer".into()
        } else {
            let percent = percent_number(largest as f64 / limit as f64);
            format!("uses {percent}% of a signed 32-bit integer")
        };
        Some(format!("Numbers this small are read as counters, without fields. The largest {room}"))
    }

    /// Signs that a program has rounded the numbers. One id shows them by chance about once in a
    /// hundred times.
    pub fn signs_of_rounding(&self) -> Option<String> {
        let long: Vec<_> =
            self.numbers().filter(|number| *number >= 100_000_000_000_000_000).collect();

        // A spreadsheet keeps 15 significant digits.
        let has_15_digits = |number: &u64| number.is_multiple_of(10u64.pow(number.ilog10() - 14));
        let is_as_javascript_prints = |number: &u64| {
            number.is_multiple_of(10) && javascript::printed(*number) == u128::from(*number)
        };
        let culprit = if long.is_empty() {
            return None;
        } else if long.iter().all(has_15_digits) {
            "have only zeros after 15 digits, as if a spreadsheet had"
        } else if long.iter().all(is_as_javascript_prints) {
            "end in zeros, as if JavaScript had"
        } else {
            return None;
        };
        Some(format!("The long numbers {culprit} rounded them. If so, their last bits are wrong"))
    }
}
