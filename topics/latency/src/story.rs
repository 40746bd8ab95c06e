//! Captions for the current latency number and for the request.

use crate::calls;
use crate::costs;
use crate::model::show::{humanised, time, two};
use crate::model::table::{Number, PUBLICATIONS};
use crate::settings::User;
use crate::subjects::number;
use crate::trips::OCEAN;
use crate::world::{Setup, World};
use explainer::settings::Choice;
use explainer::words;
use explainer::{Event, Tone};
use sim::Micros;

/// A qualifier to append to a latency number's name, such as “, round trip”. Empty if there is
/// none, or if the name already includes it.
pub fn conditions(number: &Number) -> String {
    let is_in_name = number.name.contains(number.conditions)
        || (number.conditions == "round trip" && number.name.ends_with("and back"));
    if is_in_name { String::new() } else { format!(", {}", number.conditions) }
}

/// Formats the ratio of two latencies: “200 times as long as” or “1/15 of the time of”.
fn ratio_in_words(times: f64) -> String {
    match times {
        times if times > 0.95 && times < 1.05 => "as long as".into(),
        times if times > 0.1 => format!("{} times as long as", two(times)),
        times => format!("1/{} of the time of", two(1.0 / times)),
    }
}

/// The sources of a latency number, such as “25 ns: Dean 2010, Norvig · 100 ns: Dean 2007”.
pub fn sources_text(world: &World, place: usize) -> String {
    let one = |(ns, derived, names): &(f64, bool, Vec<&str>)| {
        let about = if *derived { "computed from a rate, " } else { "" };
        format!("{}: {about}{}", time(*ns), names.join(", "))
    };
    world.number_set().values(place).iter().map(one).collect::<Vec<_>>().join(" · ")
}

/// A caption has at most this many characters.
const CAPTION: usize = 170;

/// The user's round trip in words, if the globe shows it in place of the current number, the trip
/// over the ocean.
pub fn moved_trip(world: &World) -> Option<String> {
    let settings = &world.setup.settings;
    let has_globe = !world.is_table_open && !settings.table();
    let is_moved = has_globe && world.current_number() == OCEAN && settings.user != User::Amsterdam;
    is_moved.then(|| {
        format!(
            "{} to California and back: {}",
            settings.user.label(),
            time(settings.user.round_trip_ns())
        )
    })
}

/// Words to put before the current trip of the journey, if the reader's own request does not make
/// it.
pub fn aside(world: &World) -> &'static str {
    let makes_trip = world.setup.legs.iter().any(|leg| leg.number == Some(world.current_number()));
    if world.is_own_journey() && !world.is_table_open && !makes_trip {
        "For comparison, "
    } else {
        ""
    }
}

/// The caption of the current latency number.
pub fn number_caption(world: &World, at: Micros) -> Event {
    let place = world.current_number();
    let Some(it) = world.number(place) else {
        return Event {
            at, head: "–".into(), text: "–".into(), tone: Tone::Plain, subject: None
        };
    };
    if let Some(trip) = moved_trip(world) {
        let text = format!("From Amsterdam, it takes {}.", time(it.ns));
        return Event {
            at,
            head: format!("{}{trip}.", aside(world)),
            text,
            tone: Tone::Plain,
            subject: Some(number(place)),
        };
    }
    let head = format!("{}{}: {}{}.", aside(world), it.name, time(it.ns), conditions(&it));
    let with = world.compared_with().and_then(|place| world.number(place));
    let mut text = match with {
        Some(with) => format!(
            "This is {} “{}” ({}).",
            ratio_in_words(it.ns / with.ns),
            with.name,
            time(with.ns)
        ),
        None => {
            format!("If a nanosecond were a second, this would take {}.", humanised(it.ns))
        }
    };
    // Append as many sentences of the number’s note as fit. Stop at the first one that cites a
    // source, because citations belong in the “All sources” panel.
    let letters = |text: &str| text.chars().count();
    let names_source = |text: &str| {
        PUBLICATIONS
            .iter()
            .any(|it| it.name.split(' ').next().is_some_and(|who| text.contains(who)))
    };
    for sentence in it.note.split_inclusive(". ").take_while(|sentence| !names_source(sentence)) {
        if letters(&head) + letters(&text) + letters(sentence) + 2 > CAPTION {
            break;
        }
        text = format!("{} {sentence}", text.trim_end());
    }
    Event {
        at,
        head,
        text: text.trim_end().into(),
        tone: Tone::Plain,
        subject: Some(number(place)),
    }
}

const WHOLE: &str = "The whole request";
const ADD_STEP: &str = "Write a step, such as “query 5 ms”.";
const PERCENTILES: &str =
    "Half of all requests are faster than the median, and one in a hundred is slower than p99.";

/// The caption of the request at the beginning of a run. It has no times, because the request may
/// not be sampled yet.
pub fn path_given(setup: &Setup, at: Micros) -> Event {
    // A trace draws only the outermost steps.
    let is_traced = !setup.settings.numbers() && !calls::parts(setup).is_empty();
    let steps = setup.legs.iter().filter(|leg| leg.depth == 0 || !is_traced).count();
    let (head, text) = match steps {
        0 => ("A request without steps.".into(), ADD_STEP.to_string()),
        1 => {
            let text = if setup.path.varies() {
                PERCENTILES
            } else {
                "Its bar is as long as the step takes."
            };
            (
                format!("A request with one step: {}.", shortened(setup.title().unwrap_or(WHOLE))),
                text.into(),
            )
        }
        n => (
            format!("A request with {n} steps."),
            "The bar of a step shows when it begins and when it ends.".into(),
        ),
    };
    Event { at, head, text, tone: Tone::Plain, subject: None }
}

/// The name of a step, cut off if it is too long for a sentence.
pub fn shortened(name: &str) -> String {
    const MOST_LETTERS: usize = 40;
    words::shortened(name, MOST_LETTERS)
}

/// The caption after the reader has opened or closed the table.
pub fn table(world: &World, at: Micros) -> Event {
    let (head, text) = match world.is_table_open {
        true => ("The whole table.", "Press a number to see who has published it."),
        false => ("The trips and your request.", "Press a place to add its trip."),
    };
    Event { at, head: head.into(), text: text.into(), tone: Tone::Plain, subject: None }
}

/// The caption after a change of the request's steps.
pub fn path(world: &World, at: Micros) -> Event {
    let setup = &world.setup;
    let outcome = world.setup.outcome();
    let has_one_step = setup.title().is_some();
    let before = world
        .previous
        .as_ref()
        .map(|previous| (previous, previous.outcome().median))
        .filter(|(previous, ns)| *ns > 0.0 && !previous.path.varies());
    let text = match before {
        _ if setup.path.body.is_empty() && world.is_journey() => {
            "Press a place to add its trip.".into()
        }
        _ if setup.path.body.is_empty() => ADD_STEP.into(),
        _ if outcome.median <= 0.0 => "No step of this request takes any time.".into(),
        Some((previous, ns)) if !setup.path.varies() => {
            let name = match previous.title() {
                None => "the previous request".to_string(),
                Some(title) => format!("“{}”", shortened(title)),
            };
            format!("This is {} {name} ({}).", ratio_in_words(outcome.median / ns), time(ns))
        }
        _ if !setup.path.varies() => "Every request takes the same time.".into(),
        _ if has_one_step => PERCENTILES.into(),
        _ => costs::cause(world),
    };
    let head =
        match setup.path.varies() || setup.path.body.is_empty() || setup.path.budget.is_some() {
            true => costs::verdict(world),
            false => {
                format!("{}: {}.", shortened(setup.title().unwrap_or(WHOLE)), time(outcome.median))
            }
        };
    Event { at, head, text, tone: Tone::Plain, subject: None }
}
