//! Timestamps and clock errors as text, and the sentences that explain them.

use crate::model::{
    Discard, Event, Exchange, Id, Inversion, Ms, Overtaking, Relation, Run, Scheme, machine_name,
    vector_text,
};
use explainer::words::count;

/// A number with a real minus sign.
pub fn number(value: i64) -> String {
    format!("{}{}", if value < 0 { "−" } else { "" }, value.unsigned_abs())
}

/// Microseconds as milliseconds, with a decimal where it is not 0: “−2.5 ms”.
pub fn millis(micros: i64) -> String {
    let tenths = (micros.unsigned_abs() + 50) / 100;
    let sign = if micros < 0 && tenths > 0 { "−" } else { "" };
    match tenths % 10 {
        0 => format!("{sign}{} ms", tenths / 10),
        tenth => format!("{sign}{}.{tenth} ms", tenths / 10),
    }
}

/// “15 ms ahead”, “2.5 ms behind” or “right”.
pub fn clock_error(micros: i64) -> String {
    match micros {
        -49..=49 => "right".into(),
        _ => format!("{} {}", millis(micros.abs()), if micros > 0 { "ahead" } else { "behind" }),
    }
}

pub fn stamp_of(run: &Run, event: &Event, scheme: Scheme) -> String {
    match scheme {
        Scheme::Wall => number(event.wall),
        Scheme::Lamport => event.lamport.counter.to_string(),
        Scheme::Vector => vector_text(&event.vector, run.machines()),
        Scheme::Hybrid => format!("({},{})", number(event.hybrid.time), event.hybrid.counter),
        Scheme::CommitWait if event.value.is_some() => number(run.commit_timestamp(event)),
        Scheme::CommitWait => String::new(),
    }
}

/// An event's timestamp by the run's own scheme. It is empty if the event has none.
pub fn stamp(run: &Run, event: &Event) -> String {
    stamp_of(run, event, run.rules.scheme)
}

/// The values of some writes: “2”, “1 and 2”.
pub fn values(run: &Run, writes: &[Id], between: &str) -> String {
    let holds = |event: &&Event| writes.contains(&event.id);
    let values = run
        .events
        .iter()
        .filter(holds)
        .filter_map(|write| write.value)
        .map(|value| value.to_string());
    values.into_iter().collect::<Vec<_>>().join(between)
}

/// How an event has got its timestamp, as the picture shows it at `now`.
pub fn derivation(run: &Run, event: &Event, now: Ms) -> String {
    let name = event.name();
    let machine = machine_name(event.machine);
    let own = stamp(run, event);
    let previous = run.previous(event);
    let sender = run.sender(event);
    let wall = number(event.wall);
    match (run.rules.scheme, sender) {
        (Scheme::Wall, _) => format!("At true time {}, {machine}’s clock shows {own}.", event.at),
        (Scheme::Lamport, Some(sender)) => {
            let before = previous.map_or(0, |event| event.lamport.counter);
            format!(
                "{machine} had {before}, and the message brings {}. The larger plus 1 is {own}.",
                stamp(run, sender)
            )
        }
        (Scheme::Lamport, None) => {
            format!("{machine} adds 1 to its counter, so {name} gets {own}.")
        }
        (Scheme::Vector, Some(sender)) => {
            format!(
                "{machine} merges {} into its vector, and counts {name}: {own}.",
                stamp(run, sender)
            )
        }
        (Scheme::Vector, None) => {
            format!("{machine} adds 1 to its own counter, so {name} gets {own}.")
        }
        (Scheme::Hybrid, _) if event.hybrid.counter == 0 => {
            format!("{machine}’s clock shows {wall}, the highest time it knows: {own}.")
        }
        (Scheme::Hybrid, _) => {
            format!(
                "{machine}’s clock shows {wall}, but it has seen {}. It counts on: {own}.",
                number(event.hybrid.time)
            )
        }
        (Scheme::CommitWait, _) if event.value.is_none() => {
            format!("{name} is no write, so it needs no timestamp.")
        }
        (Scheme::CommitWait, _) if now < event.done => {
            format!("It may be as late as {own}. {machine} waits until {own} has certainly passed.")
        }
        (Scheme::CommitWait, _) => {
            format!(
                "{machine} has waited {} ms. Now {own} has certainly passed, and {machine} \
                 acknowledges.",
                event.done - event.at
            )
        }
    }
}

pub fn inversion(run: &Run, Inversion { cause, effect }: Inversion) -> String {
    let first = stamp(run, cause);
    let second = stamp(run, effect);
    format!(
        "{} happened before {}, but their timestamps are {first} and {second}.",
        cause.name(),
        effect.name()
    )
}

pub fn lost_write(run: &Run, discard: Discard) -> String {
    let Some((loser, winner)) = run.event(discard.loser).zip(run.event(discard.winner)) else {
        return String::new();
    };
    let lost = loser.value.unwrap_or(0);
    let kept = winner.value.unwrap_or(0);
    let low = stamp(run, loser);
    let high = stamp(run, winner);
    format!(
        "x={lost} was written later, but loses to x={kept}, with timestamp {low} against {high}."
    )
}

pub fn replaced_write(run: &Run, discard: Discard) -> String {
    let Some((loser, winner)) = run.event(discard.loser).zip(run.event(discard.winner)) else {
        return String::new();
    };
    let lost = loser.value.unwrap_or(0);
    let kept = winner.value.unwrap_or(0);
    format!(
        "x={kept} wins over x={lost}, with timestamp {} against {}.",
        stamp(run, winner),
        stamp(run, loser)
    )
}

pub fn overtaking(run: &Run, Overtaking { early, late }: Overtaking) -> String {
    let sender = |event| run.sender(event).map(Event::name).unwrap_or_default();
    let machine = machine_name(early.machine);
    let second = sender(early);
    let first = sender(late);
    format!("{machine} delivers the message from {second} before the earlier one from {first}.")
}

pub fn held_back(event: &Event, now: Ms) -> String {
    let machine = machine_name(event.machine);
    if now < event.at {
        format!("{machine} holds this message back: an earlier one is missing.")
    } else {
        format!("{machine} has held this message back for {} ms.", event.at - event.arrived)
    }
}

pub fn offset(exchange: &Exchange) -> String {
    let sample = exchange.sample;
    let trip = number(sample.delay());
    let estimate = millis(sample.t4 * 1_000 + sample.offset_micros());
    format!("T3 plus half the round trip of {trip} ms gives the time: {estimate}.")
}

pub fn cones(run: &Run, event: &Event, now: Ms) -> String {
    let [before, after, concurrent] = [Relation::Before, Relation::After, Relation::Concurrent]
        .map(|relation| run.count_related(event, relation, now));
    let name = event.name();
    let before = count(before, "event");
    let so_far = if run.events.iter().any(|event| event.at > now) { "So far, " } else { "" };
    format!(
        "{so_far}{name} has {before} in its past, {after} in its future, and {concurrent} \
         concurrent with it."
    )
}
