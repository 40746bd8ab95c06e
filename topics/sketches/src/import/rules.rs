//! The findings about a pasted stream: its distinct and most frequent items, and what had to be
//! left out or made up. Each rule returns one finding, or `None` if it has nothing to say.

use crate::model::HyperLogLog;
use crate::settings::MOST_ITEMS;
use crate::stream::Stream;
use crate::words::brief;
use explainer::own_data::{Finding, Rule, Span};
use explainer::words::{count, number, percent};

pub struct Items {
    pub stream: Stream,
    /// The first items with their places in the paste, for highlighting.
    pub cells: Vec<(String, Span)>,
    /// Whether the paste has more items than can be read.
    pub has_more: bool,
    /// How many items have no response time.
    pub untimed: usize,
    /// How many response times were too long to be kept.
    pub capped: usize,
    pub are_totals: bool,
}

pub const RULES: &[Rule<Items>] =
    &[distinct, most_frequent, left_out, made_up_order, missing_times, capped_times];

fn distinct(Items { stream, .. }: &Items) -> Option<Finding> {
    let length = stream.length();
    let mut registers = HyperLogLog::new(HyperLogLog::REDIS_PRECISION);
    for item in stream.distinct(length) {
        registers.add(item.as_bytes());
    }
    let head = format!(
        "You have {} among {}.",
        count(stream.distinct(length).len(), "distinct item"),
        number(length)
    );
    let reason =
        format!("PFCOUNT of Redis, which estimates, would say {}.", number(registers.count()));
    Some(Finding::note(head).because(reason).on_field("item"))
}

fn most_frequent(Items { stream, cells, .. }: &Items) -> Option<Finding> {
    let item = stream.most_frequent(1, stream.length()).next()?;
    let most = stream.arrivals(&item, stream.length()).len();
    if most <= 1 {
        return None;
    }
    let share = percent(most as f64 / f64::from(stream.length()));
    let finding =
        Finding::note(format!("The most frequent item is “{}”, with {share}.", brief(&item)));
    let places = cells.iter().filter(|(other, _)| *other == item).map(|(_, at)| *at);
    Some(finding.on(places))
}

fn left_out(items: &Items) -> Option<Finding> {
    let words =
        format!("Only the first {} items are used, and the rest was not read.", number(MOST_ITEMS));
    items.has_more.then(|| Finding::note(words))
}

fn made_up_order(items: &Items) -> Option<Finding> {
    let words = "Each row was read as an item with its total, so the order in the run is made up.";
    items.are_totals.then(|| Finding::limit(words))
}

fn missing_times(items: &Items) -> Option<Finding> {
    let finding = Finding::note(format!(
        "The response time is missing for {}.",
        count(items.untimed, "item")
    ));
    (items.untimed > 0 && items.stream.has_times())
        .then(|| finding.because("The run uses a neighbouring row’s."))
}

fn capped_times(items: &Items) -> Option<Finding> {
    let words =
        format!("Longer times count as 65,535 ms, which changes {}.", count(items.capped, "item"));
    (items.capped > 0 && items.stream.has_times()).then(|| Finding::limit(words))
}
