//! The sentences of the event log, and the tooltips of machines and marks. A *mark* is a point on a
//! machine's line in the diagram: an event, a jump of the clock or a part of an NTP exchange.

use crate::examples::message_label;
use crate::model::{self, Id, Kind, Machine, Ms, Scheme, machine_name};
use crate::words;
use crate::world::{World, mark_subject};
use explainer::words::count;
use explainer::{Event, Tone};
use sim::Micros;

pub fn start(at: Micros, scheme: Scheme) -> Event {
    let text = match scheme {
        Scheme::Wall => "Each machine stamps its events with its own wall clock.",
        Scheme::Lamport => {
            "Each machine stamps its events with a counter, which its messages carry."
        }
        Scheme::Vector => {
            "Each machine keeps a counter for every machine, and its messages carry them all."
        }
        Scheme::Hybrid => {
            "Each machine stamps its events with the highest time that it knows, and a counter."
        }
        Scheme::CommitWait => "Each machine knows only an interval in which the true time lies.",
    };
    Event {
        at,
        head: "True time runs to the right".into(),
        text: text.into(),
        tone: Tone::Plain,
        subject: None,
    }
}

/// The log entries for what happens in one millisecond of the diagram.
pub fn at(world: &World, now: Ms) -> Vec<Event> {
    let run = &*world.run;
    let mut entries = Vec::new();
    let mut log = |id: Id, tone: Tone, head: String, text: String| {
        let subject = Some(mark_subject(id));
        entries.push(Event { at: world.moment(now), head, text, tone, subject });
    };

    for exchange in &run.exchanges {
        let [ask, serve, adjust] = exchange.ids;
        let name = machine_name(exchange.machine);
        if exchange.asked == now {
            let text = format!(
                "It notes T1, the time on its own clock: {}.",
                words::number(exchange.sample.t1)
            );
            log(ask, Tone::Plain, format!("{name} asks the time server"), text);
        } else if exchange.served == now {
            let text = "It notes T2 when the request arrives, and T3 when the reply leaves.".into();
            log(serve, Tone::Plain, "The time server replies".into(), text);
        } else if exchange.answered == now {
            let text = format!("The offset is {}.", words::millis(exchange.sample.offset_micros()));
            log(adjust, Tone::Plain, format!("{name} corrects its clock"), text);
        }
    }

    for jump in run.jumps.iter().filter(|jump| jump.at == now) {
        let direction = if jump.by < 0 { "back" } else { "forward" };
        let head = format!(
            "{}’s clock is set {direction} by {} ms",
            machine_name(jump.machine),
            jump.by.abs()
        );
        let text = format!("The clock is now {}.", clock_error(world, jump.machine, now));
        log(jump.id, Tone::Warn, head, text);
    }

    for event in &run.events {
        let name = machine_name(event.machine);
        if event.at == now {
            let (tone, text) = outcome(world, event);
            log(
                event.id,
                tone,
                format!("{}: {name} {}", event.name(), what_happens(world, event)),
                text,
            );
        } else if event.arrived == now {
            let text =
                "Its header counts an earlier message that has not been delivered yet.".into();
            log(event.id, Tone::Warn, format!("{name} holds a message back"), text);
        } else if event.done == now {
            let text = "Its timestamp is now in the past on every clock that is within the \
                        uncertainty."
                .into();
            log(
                event.id,
                Tone::Plain,
                format!("{name} acknowledges x={}", event.value.unwrap_or(0)),
                text,
            );
        }
    }

    for lost in run.lost_writes(now).into_iter().filter(|lost| lost.at == now) {
        let head = format!("{} drops the later write", machine_name(lost.machine));
        log(
            lost.loser,
            Tone::Bad,
            head,
            "The higher timestamp wins, and nobody gets an error.".into(),
        );
    }
    entries
}

/// The predicate of a sentence about an event, such as "writes x=2".
pub fn what_happens(world: &World, event: &model::Event) -> String {
    let message = |receive| {
        message_label(world.settings.example, receive)
            .map_or("a message".into(), |label| format!("the {label}"))
    };
    match (event.value, world.run.sender(event), world.plan.effects(event.id).next()) {
        (Some(value), ..) => format!("writes x={value}"),
        (_, Some(sender), _) => format!("receives {} from {}", message(event.id), sender.name()),
        (.., Some(receive)) => format!("sends {}", message(receive.id)),
        _ => "has a local event".into(),
    }
}

/// An event's timestamp, or what is wrong with the event.
fn outcome(world: &World, event: &model::Event) -> (Tone, String) {
    let run = &*world.run;
    let now = event.at;
    let stamp = words::stamp(run, event);
    if run.overtakings(now).iter().any(|overtaking| overtaking.early.id == event.id) {
        return (Tone::Bad, "A message that happened before this one is still on its way.".into());
    }

    let inversions = run.inversions(now);
    if let Some(inversion) = inversions.iter().find(|inversion| inversion.effect.id == event.id) {
        let cause = inversion.cause.name();
        let text = format!("Its timestamp is {stamp}, which is not above that of {cause}.");
        return (Tone::Bad, text);
    }

    let holds = replica(world, event.machine, now);
    if stamp.is_empty() {
        return (Tone::Plain, holds.unwrap_or("Only writes get a timestamp.".into()));
    }
    let holds = holds.map(|holds| format!(" {holds}")).unwrap_or_default();
    (Tone::Plain, format!("Its timestamp is {stamp}.{holds}"))
}

/// A sentence on the values of `x` that a machine holds, if it holds any.
fn replica(world: &World, machine: Machine, now: Ms) -> Option<String> {
    let kept = world.run.kept(machine, now);
    let values = words::values(&world.run, kept, " and x=");
    (!kept.is_empty()).then(|| format!("{} holds x={values}.", machine_name(machine)))
}

pub fn clock_error(world: &World, machine: Machine, now: Ms) -> String {
    words::clock_error(world.run.clock_error_micros(machine, now * 1_000))
}

pub fn after_edit(world: &World, id: Id) -> String {
    match (world.run.event(id), world.plan.mark(id)) {
        (Some(event), _) if event.at <= world.now() => outcome(world, event).1,
        (_, Ok(mark)) if mark.at > world.now() => {
            "It is dashed until the diagram has played that far.".into()
        }
        _ => "All timestamps are computed again.".into(),
    }
}

pub fn mark_name(world: &World, id: Id) -> Option<String> {
    let mark = world.plan.mark(id).ok()?;
    let machine = machine_name(mark.machine);
    Some(match mark.kind {
        Kind::Jump(_) => format!("The jump of {machine}’s clock"),
        Kind::Ask => format!("{machine}’s NTP request"),
        Kind::Serve(_) => format!("The arrival of {machine}’s NTP request"),
        Kind::Adjust(_) => format!("The NTP reply to {machine}"),
        _ => format!("Event {}", world.run.event(id)?.name()),
    })
}

/// For an event, its time by all four clocks.
pub fn mark_state(world: &World, id: Id) -> Option<String> {
    let mark = world.plan.mark(id).ok()?;
    let run = &*world.run;
    Some(match run.event(id) {
        Some(event) if event.at <= world.now() => {
            let [wall, lamport, vector, hybrid] =
                [Scheme::Wall, Scheme::Lamport, Scheme::Vector, Scheme::Hybrid]
                    .map(|scheme| words::stamp_of(run, event, scheme));
            format!(
                "true time {} ms, wall clock {wall}, Lamport {lamport}, vector {vector}, hybrid \
                 {hybrid}",
                event.at
            )
        }
        None if mark.at <= world.now() => format!("true time {} ms", mark.at),
        _ => "still to come".into(),
    })
}

pub fn machine_state(world: &World, machine: Machine) -> String {
    let events =
        world.run.events_until(world.now()).filter(|event| event.machine == machine).count();
    let values = words::values(&world.run, world.run.kept(machine, world.now()), " and x=");
    let events = count(events, "event");
    if values.is_empty() { events } else { format!("{events}, holds x={values}") }
}
