//! The captions that describe each step of adding, looking up or removing an item.

use super::{Experiment, Focus, Union, Verb, items};
use crate::model::Summary;
use crate::settings::Method;
use crate::words::{brief, list_in_words};
use explainer::words::{bytes, count, number, percent};

/// A headline, and a sentence with the numbers.
type Caption = (String, String);

pub fn size_in_words(summary: &Summary) -> String {
    let cells = summary.cell_count() as usize;
    match summary {
        Summary::Bloom(_) => count(cells, "bit"),
        Summary::Counting(_) => count(cells, "counter"),
        Summary::CountMin(table, _) => {
            format!(
                "{} of {}",
                count(table.depth() as usize, "row"),
                count(table.width() as usize, "counter")
            )
        }
        Summary::HyperLogLog(_) => count(cells, "register"),
        Summary::Lossy(table) => format!("windows of {}", items(table.window())),
        Summary::Frugal(frugal) => count(frugal.numbers_kept() as usize, "number"),
        Summary::DdSketch(sketch) => count(sketch.buckets().count(), "bucket"),
        Summary::List => "an entry for each distinct item".into(),
    }
}

impl Focus {
    /// The different ones among the other items, in a phrase.
    pub fn others_in_words(&self) -> String {
        const MOST_COMPARED: usize = 16;
        let mut names = Vec::new();
        for (index, (_, other)) in self.others.iter().enumerate() {
            let mut earlier = self.others.iter().take(index.min(MOST_COMPARED));
            if earlier.all(|(_, name)| name != other) {
                names.push(brief(other));
            }
        }
        list_in_words(&names)
    }
}

impl Experiment {
    /// “median” or “p99”.
    pub fn percentile_name(&self) -> String {
        if self.settings.percentile == 50 {
            "median".into()
        } else {
            format!("p{}", self.settings.percentile)
        }
    }

    pub fn state_in_words(&self) -> String {
        if !self.is_whole() {
            return "Each of the two servers has a sketch of the items that it took.".into();
        }
        if self.union == Union::Intersected {
            let (_, text) = self.union_in_words();
            return text;
        }

        if let (Some(filter), Some((rate, _))) =
            (self.summary.filter(), self.false_positive_rates())
        {
            let ones = number(filter.ones());
            let size = size_in_words(&self.summary);
            return format!(
                "Of {size}, {ones} are set. Of items that never came, {} get a “maybe”.",
                percent(rate)
            );
        }

        if let Summary::Lossy(table) = &*self.summary {
            let kept = number(table.entries().len());
            let distinct = count(self.truth.distinct(), "distinct item");
            return format!("The table holds {kept} of {distinct}.");
        }

        let (estimate, truth) = self.estimate_and_truth();
        match self.settings.method {
            Method::HyperLogLog => {
                format!(
                    "It estimates {estimate} distinct items in {}; there are {truth}.",
                    bytes(self.summary.bytes())
                )
            }
            Method::List => {
                format!(
                    "It holds {} in {}.",
                    count(self.truth.distinct(), "item"),
                    bytes(self.used_bytes())
                )
            }
            Method::Frugal | Method::DdSketch => {
                format!(
                    "The estimate is {estimate} ms; the true {} is {truth} ms.",
                    self.percentile_name()
                )
            }
            _ => format!(
                "The latest item, {}, is estimated at {estimate}; its true count is {truth}.",
                brief(&self.watched)
            ),
        }
    }

    fn estimate_and_truth(&self) -> (String, String) {
        self.reading()
            .map(|reading| (number(reading.estimate), number(reading.truth)))
            .unwrap_or_default()
    }

    /// “Bit” or “counter”.
    pub fn cell_noun(&self) -> &'static str {
        if self.settings.method == Method::Bloom { "bit" } else { "counter" }
    }

    pub(super) fn finding_in_words(&self, focus: &Focus) -> Caption {
        let name = brief(&focus.item);
        let head = match focus.verb {
            Verb::Add if self.settings.is_timed() => {
                format!("A response took {} ms.", number(focus.time))
            }
            Verb::Add => format!("Adding {name}."),
            Verb::Ask => format!("Looking up {name}."),
            Verb::Remove => format!("Removing {name}."),
        };

        let text = match &*self.summary {
            Summary::Bloom(_) | Summary::Counting(_) => {
                let places: Vec<_> =
                    self.summary.places(&focus.item).into_iter().map(number).collect();
                format!(
                    "Each hash function chooses a {}: {}.",
                    self.cell_noun(),
                    list_in_words(&places)
                )
            }
            Summary::CountMin(..) => "In each row, a hash function chooses one counter.".into(),
            Summary::HyperLogLog(registers) => {
                let split = registers.split(focus.item.as_bytes());
                format!(
                    "Its hash chooses register {}, and has rank {}.",
                    number(split.register),
                    split.rank
                )
            }
            Summary::Lossy(_) => "It is looked up in the table.".into(),
            Summary::List => "It is looked up in the list.".into(),
            Summary::DdSketch(_) => "The time decides which bucket counts it.".into(),
            Summary::Frugal(frugal) => {
                format!("It is compared with the estimate, {} ms.", number(frugal.estimate()))
            }
        };
        (head, text)
    }

    /// The sketch of one of two servers, or else the only one.
    fn sketch_of(&self, server: usize) -> &Summary {
        self.servers.get(server).unwrap_or(&self.summary)
    }

    pub(super) fn adding_in_words(&self, before: &Experiment, focus: &Focus) -> Caption {
        let name = brief(&focus.item);
        let old = before.sketch_of(focus.server);
        let new = self.sketch_of(focus.server);
        let mut changed = Vec::new();
        for place in new.places(&focus.item) {
            if old.cell(place) != new.cell(place) && !changed.contains(&place) {
                changed.push(place);
            }
        }

        let text = match (old, new) {
            (_, Summary::DdSketch(_)) => {
                return (
                    "Its bucket counts one more.".into(),
                    "The response time itself is forgotten.".into(),
                );
            }
            (_, Summary::List) => self.state_in_words(),
            (Summary::Frugal(old), Summary::Frugal(new)) => {
                let head = match new.estimate() - old.estimate() {
                    0 => "The estimate stays.".into(),
                    by => {
                        format!(
                            "The estimate moves {} by {} ms.",
                            if by > 0 { "up" } else { "down" },
                            number(by.abs())
                        )
                    }
                };
                return (head, "The response time itself is forgotten.".into());
            }
            (Summary::Lossy(old), Summary::Lossy(new)) => match old.entry(&focus.item) {
                Some(_) => format!("Its count rises to {}.", number(new.estimate(&focus.item))),
                None if new.ended() == 0 => "It gets a new entry.".into(),
                None => {
                    format!(
                        "It gets a new entry, which may have missed {}.",
                        count(new.ended() as usize, "arrival")
                    )
                }
            },
            (_, Summary::HyperLogLog(registers)) => {
                let register = registers.split(focus.item.as_bytes()).register;
                let verb = if changed.is_empty() { "stays at" } else { "rises to" };
                format!("Register {} {verb} {}.", number(register), registers.register(register))
            }
            (_, Summary::Bloom(_)) if changed.is_empty() => {
                "All its bits were set already, so nothing changes.".into()
            }
            (_, Summary::Bloom(_)) => {
                format!(
                    "It has set {}. The item itself is not stored.",
                    count(changed.len(), "bit")
                )
            }
            _ => format!("It has raised {}.", count(changed.len(), "counter")),
        };
        (format!("Added {name}."), text)
    }

    pub(super) fn answer_in_words(&self, focus: &Focus) -> Caption {
        let name = brief(&focus.item);
        let is_there = self.truth.count(&focus.item) > 0;
        let noun = self.cell_noun();
        let others = focus.others_in_words();
        if self.settings.is_filter() {
            let clear = self
                .summary
                .places(&focus.item)
                .into_iter()
                .find(|place| self.summary.cell(*place) == 0);
            let text = match (clear, is_there) {
                (Some(place), false) => {
                    format!("Its {noun} {} is 0. Adding it would have set that.", number(place))
                }
                (Some(place), true) => {
                    format!("A false negative: a removal has cleared its {noun} {}.", number(place))
                }
                (None, true) => format!("All its {noun}s are set, and it was indeed added."),
                (None, false) if others.is_empty() => {
                    "A false positive: removed items have left its counters set.".into()
                }
                (None, false) => format!("A false positive: its {noun}s were set by {others}."),
            };
            return (
                format!("Is {name} there? {}.", if clear.is_some() { "No" } else { "Maybe" }),
                text,
            );
        }

        if self.settings.method == Method::List {
            return (
                format!("Is {name} there? {}.", if is_there { "Yes" } else { "No" }),
                self.state_in_words(),
            );
        }

        if self.settings.method == Method::HyperLogLog {
            return (
                format!("HyperLogLog keeps no list to find {name} in."),
                self.state_in_words(),
            );
        }

        let (estimate, truth) = self.estimate_and_truth();
        let reason = if estimate == truth {
            String::new()
        } else if self.settings.method == Method::Lossy {
            " The rest was forgotten when its entry was dropped.".into()
        } else if others.is_empty() {
            String::new()
        } else {
            format!(" Even its smallest counter is shared, most of all with {others}.")
        };
        (
            format!("The estimate for {name} is {estimate}."),
            format!("Its true count is {truth}.{reason}"),
        )
    }

    pub(super) fn removal_in_words(&self, focus: &Focus, is_accepted: bool) -> Caption {
        let name = brief(&focus.item);
        if !is_accepted {
            return (format!("The filter says “no” to {name}."), "So nothing is removed.".into());
        }
        let text = if !focus.others.is_empty() {
            format!("Now the filter says “no” to {}, wrongly.", focus.others_in_words())
        } else if self.settings.method == Method::Counting {
            "Its counters go down, unless they are stuck at 15. No item is lost.".into()
        } else {
            "Its bits are cleared. By luck, no other item needs them.".into()
        };
        (format!("Removed {name}."), text)
    }

    pub fn union_in_words(&self) -> Caption {
        if self.union == Union::Intersected {
            let (estimate, truth) = self.estimate_and_truth();
            let text = format!(
                "A plus B, less the merged count, gives {estimate} items on both servers; there \
                 are {truth}."
            );
            return ("How many items have both seen?".into(), text);
        }
        let rule = match self.settings.method {
            Method::Bloom => "A bit is set if either server has set it.",
            Method::HyperLogLog => "Each register takes the higher of the two ranks.",
            _ => "Each counter is the sum of the two.",
        };
        ("The sketches are merged.".into(), rule.into())
    }
}
