//! Judges whether pasted ids are in order as they are listed. Each id is compared with the one
//! before it. If some go against the list's direction, the finding explains the worst of them by
//! the times and machines that the ids contain.

use super::rules::Ids;
use crate::model::{Id, object_id, uuid};
use crate::pasted::{Pasted, kind};
use crate::settings::Settings;
use explainer::own_data::Finding;
use explainer::words::{capitalised, number, quantity};
use std::cmp::Ordering;

/// The explanation for ids whose times are out of order.
const CLOCK: &str = "If they are listed as they were made, a clock stepped back or the machines’ \
                     clocks differ, so the ids do not give the order of events";
/// The explanation for ids without a time that are out of order.
const COUNTER: &str = "Blocks of ids, late commits or a query without ORDER BY cause that, so a \
                       larger id need not be a later row";

/// Two neighbours in the list.
struct Step {
    /// The position of the second id, counted from 1.
    position: usize,
    ids: [Id; 2],
    /// How the second id compares with the first.
    direction: Ordering,
    /// `None`: the ids hold no time.
    elapsed_ms: Option<i64>,
}

pub fn is_version_1(id: Id) -> bool {
    matches!(id, Id::Uuid(bits) if uuid::version(bits) == Some(1))
}

/// All pairs of neighbours that differ.
fn steps(ids: &[Id], settings: &Settings) -> Vec<Step> {
    // The difference between two times does not depend on the epoch.
    let layout = settings.layout();
    let time = |id: Id| id.unix_ms(Pasted::is_snowflake(id).then_some(&layout));
    // A UUIDv1 is compared by its time first, because its bits begin with the time's low end.
    let key = |id: Id| {
        let ticks = if is_version_1(id) { uuid::ticks(id.bits()) } else { None };
        (ticks, id.bits())
    };
    let step = |(pair, position): (&[Id], usize)| Step {
        position,
        ids: [pair[0], pair[1]],
        direction: key(pair[1]).cmp(&key(pair[0])),
        elapsed_ms: time(pair[1]).zip(time(pair[0])).map(|(second, first)| second - first),
    };
    ids.windows(2).zip(2..).map(step).filter(|step| step.direction.is_ne()).collect()
}

/// Whether the newest ids come first. Steps within one tick of the clock say nothing about that.
fn is_descending(steps: &[Step]) -> bool {
    let count_going = |direction| {
        steps
            .iter()
            .filter(|step| step.direction == direction && step.elapsed_ms != Some(0))
            .count()
    };
    count_going(Ordering::Less) > 2 * count_going(Ordering::Greater)
}

/// The times in the ids, if they all come from SQL Server's `NEWSEQUENTIALID()` on one machine.
/// That makes a UUIDv1, and reverses the bytes in each of its first three groups.
pub fn sequential_guid_times(ids: &[Id]) -> Option<Vec<u64>> {
    /// Version 1, and the highest bits of any time from 1811 to 2039.
    const VERSION_AND_ERA: u64 = 0x11;
    if ids.len() <= 1 || ids.iter().any(|id| is_version_1(*id)) {
        return None;
    }

    // The lower 64 bits identify the machine, and must be the same in all ids.
    let machine = ids.first()?.bits() as u64;
    let ticks = |id: &Id| {
        let Id::Uuid(bits) = *id else { return None };
        let ticks = ((bits >> 64) as u64).swap_bytes();
        (bits as u64 == machine && ticks >> 56 == VERSION_AND_ERA).then_some(ticks)
    };
    ids.iter().map(ticks).collect()
}

/// The finding about the order of the ids.
pub fn order(facts: &Ids) -> Option<Finding> {
    let ids = &facts.pasted.ids;
    let steps = steps(&facts.pasted.ids, &facts.settings);
    let first = steps.first()?.ids[0];
    let caveat = match &facts.time_field {
        Some(field) => format!("Their order is not compared with {field}."),
        None => String::new(),
    };
    // Ids that were not read could be out of order, so order is claimed only for a whole list.
    let in_order = |words: &str| {
        if facts.gap.is_none() { Some(Finding::note(words).because(&caveat)) } else { None }
    };
    if ids.iter().any(|id| kind(*id) != kind(first)) {
        return Some(Finding::note(
            "The order of the ids is not judged, because they are of different kinds.",
        ));
    }

    if let Some(times) = sequential_guid_times(ids) {
        const ORIGIN: &str = "The ids seem to come from SQL Server’s NEWSEQUENTIALID()";
        if times.is_sorted() {
            return in_order(&format!(
                "{ORIGIN}, and ascend as it compares them, which is not as text."
            ));
        }
        return Some(
            Finding::risk(format!("{ORIGIN}, but do not ascend as it compares them."))
                .on(facts.cells.clone()),
        );
    }

    let (order, wrong_direction) = if is_descending(&steps) {
        ("descending", Ordering::Greater)
    } else {
        ("ascending", Ordering::Less)
    };
    let breaks: Vec<_> = steps.iter().filter(|step| step.direction == wrong_direction).collect();
    let is_uuid_without_time = matches!(first, Id::Uuid(bits) if uuid::unix_ms(bits).is_none());
    if is_uuid_without_time {
        if breaks.is_empty() {
            return in_order(
                "The ids are sorted, but that order need not be the one in which they were made.",
            );
        }
        let reason = "Their sorted order need not be the one in which they were made.";
        return Some(Finding::note("The ids are not in order.").because(reason));
    }

    let subject = if is_version_1(first) { "the ids’ times" } else { "the ids" };

    // The worst break is the first of those with the largest jump in time.
    let Some(worst) = breaks.iter().rev().max_by_key(|step| step.elapsed_ms.map(i64::abs)) else {
        let condition = if wrong_direction.is_gt() {
            ", which is right only if the newest is listed first"
        } else {
            ""
        };
        return in_order(&format!("As listed, {subject} are in {order} order{condition}."));
    };
    let places = if breaks.len() > 1 {
        format!(" in {} places", number(breaks.len()))
    } else {
        String::new()
    };
    let finding = Finding::risk(format!("As listed, {subject} are not in {order} order{places}."));
    let cells = facts.cells[worst.position - 2..worst.position].iter().copied();
    Some(finding.because(capitalised(&worst.explained(&facts.settings)) + ".").on(cells))
}

impl Step {
    /// Says how this pair is out of order, and what can cause that.
    fn explained(&self, settings: &Settings) -> String {
        let this = ordinal(self.position);
        let previous = ordinal(self.position - 1);
        let (size, side) =
            if self.direction.is_lt() { ("smaller", "before") } else { ("larger", "after") };
        let is_assumed = Pasted::is_snowflake(self.ids[0]) && settings.known_layout().is_none();
        let assumption = if is_assumed { "with Snowflake’s usual fields, " } else { "" };
        match self.elapsed_ms {
            None => format!("the {this} is {size} than the {previous}. {COUNTER}"),
            Some(0) => format!(
                "{assumption}the {this} is {size} than the {previous}, {}",
                self.within_tick(settings)
            ),
            Some(ms) => format!(
                "{assumption}the time of the {this} is {} {side} that of the {previous}. {CLOCK}",
                span(ms.abs())
            ),
        }
    }

    /// Why two ids with the same time can be out of order, as the end of a sentence.
    fn within_tick(&self, settings: &Settings) -> &'static str {
        let machine = |number| settings.layout().split(number).machine;
        match self.ids {
            [Id::Object(one), Id::Object(next)]
                if object_id::process(one) != object_id::process(next) =>
            {
                "from another process in the same second. Within a second, ObjectIds sort by \
                 process"
            }
            [Id::Object(_), _] => {
                "from the same process and second. Its counter wrapped around, or the ids are not \
                 listed as they were made"
            }
            [Id::Number(one), Id::Number(next)] if machine(one) != machine(next) => {
                "from another machine in the same millisecond. Within a millisecond, such ids sort \
                 by machine"
            }
            [Id::Number(_), _] => {
                "from the same machine and millisecond. Its sequence started again, which risks \
                 duplicates, or the ids are not listed as they were made"
            }
            [Id::Uuid(bits), _] if uuid::ticks(bits).is_some() => {
                "in the same millisecond. They come from several generators, or are not listed as \
                 they were made"
            }
            _ => {
                "in the same millisecond. Within a millisecond their bits may be random, unless \
                 all come from one monotonic generator"
            }
        }
    }
}

fn ordinal(position: usize) -> String {
    let ending = match (position % 100, position % 10) {
        (11..=13, _) => "th",
        (_, 1) => "st",
        (_, 2) => "nd",
        (_, 3) => "rd",
        _ => "th",
    };
    number(position) + ending
}

/// A duration in the largest unit that fits at least twice.
fn span(ms: i64) -> String {
    const UNITS: [(i64, &str); 4] =
        [(86_400_000, "days"), (3_600_000, "hours"), (60_000, "minutes"), (1_000, "s")];
    let (unit_ms, unit) =
        UNITS.into_iter().find(|(unit_ms, _)| ms >= 2 * unit_ms).unwrap_or((1, "ms"));
    format!("{} {unit}", quantity(ms as f64 / unit_ms as f64))
}
