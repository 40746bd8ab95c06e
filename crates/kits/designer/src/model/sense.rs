//! Whether a design makes sense.

use super::choices::Delivery;
use super::design::{Design, Op, Part, Trouble, Way, Wire};
use super::kinds::Kind;
use super::options::Key;
use super::text::Problem;
use super::units::WHOLE;
use super::ways;

/// The most parts that one request may visit, counting a part each time.
const MOST_VISITS: u64 = 100;
const MOST_MACHINES: u64 = 2_000;

/// A set of parts: one bit for each.
pub type Parts = u64;

pub fn members(parts: Parts) -> impl Iterator<Item = usize> {
    let without_lowest = |rest: &Parts| Some(rest & rest.wrapping_sub(1));
    let rests = std::iter::successors(Some(parts), without_lowest);
    rests.take_while(|rest| *rest != 0).map(|rest| rest.trailing_zeros() as usize)
}

/// A part, and all that it reaches over the wires that are followed.
pub fn reach(design: &Design, from: usize, follows: &dyn Fn(&Wire) -> bool) -> Parts {
    let mut reached: Parts = 1 << from;
    loop {
        let before = reached;
        for wire in design.wires.iter().filter(|wire| before >> wire.from & 1 == 1 && follows(wire))
        {
            reached |= 1 << wire.to;
        }
        if reached == before {
            return reached;
        }
    }
}

/// Whether a part is a cache that its caller asks first and fills itself.
pub fn is_aside(design: &Design, part: usize) -> bool {
    design.parts[part].kind == Kind::Cache && design.wires_from(part).next().is_none()
}

/// Whether a part calls all of its targets in turn. The other kinds pass a request on to one of
/// them.
pub fn calls_all(part: &Part) -> bool {
    matches!(part.kind, Kind::Service | Kind::Workers | Kind::Cache)
        || part.chosen::<Delivery>() == Delivery::ToAll
}

/// Whether clients send any requests of this sort.
pub fn sends(design: &Design, part: usize, op: Op) -> bool {
    let part = &design.parts[part];
    part.kind == Kind::Clients && part.get(Key::Writes) != if op == Op::Read { WHOLE } else { 0 }
}

/// The way of a target that is named twice, if that makes sense.
pub fn merged(first: Way, second: Way) -> Option<Way> {
    match (first, second) {
        (Way::Reads, Way::Writes) | (Way::Writes, Way::Reads) => Some(Way::Both),
        (Way::Named, way) | (way, Way::Named) => Some(way),
        _ => None,
    }
}

pub fn check_way(design: &Design, from: usize, to: usize, way: Way) -> Result<(), String> {
    if way == Way::Named
        && matches!(design.parts[from].kind, Kind::Clients | Kind::Cache | Kind::Queue)
    {
        return Err("Clients, caches and queues treat all their requests alike. Use a plain \
                    arrow."
            .into());
    }
    let has_messages = |part: usize| matches!(design.parts[part].kind, Kind::Queue | Kind::Workers);
    if matches!(way, Way::Reads | Way::Both) && (has_messages(from) || has_messages(to)) {
        return Err(
            "Only writes pass through a queue and its workers. Send the reads elsewhere.".into()
        );
    }
    Ok(())
}

pub fn check_join(design: &Design, from: usize, to: usize, way: Way) -> Result<(), String> {
    let source = &design.parts[from];
    let target = &design.parts[to];
    if !source.kind.may_join(target.kind) {
        let kinds: Vec<&str> =
            Kind::ALL.into_iter().filter(|to| source.kind.may_join(*to)).map(Kind::word).collect();
        let advice = match target.kind {
            _ if kinds.is_empty() => "It only answers: join other parts to it.".into(),
            Kind::Workers => "Put a queue between them.".into(),
            _ => format!("Join it to one of these kinds: {}.", kinds.join(", ")),
        };
        return Err(format!(
            "“{}” cannot send requests to “{}”. {advice}",
            source.name, target.name
        ));
    }
    if reach(design, to, &|_| true) >> from & 1 == 1 {
        if source.kind == Kind::Workers && design.wires_from(to).any(|wire| wire.to == from) {
            return Err(format!(
                "To let “{}” feed its own queue, give it an option such as spawn=0.5.",
                source.name
            ));
        }
        let from = &source.name;
        let to = &target.name;
        return Err(format!(
            "Requests from “{from}” to “{to}” would go round in a circle. Remove one of its \
             arrows."
        ));
    }
    check_way(design, from, to, way)
}

pub fn check_trouble(design: &Design, trouble: &Trouble) -> Result<(), String> {
    let Some(target) = trouble.target() else { return Ok(()) };
    let parts = design.targets(target);
    if parts.is_empty() {
        return Err(format!("No part is called “{}”.", target.name));
    }
    for part in parts.into_iter().map(|part| &design.parts[part]) {
        if part.kind == Kind::Clients {
            return Err("Clients do not fail. Name another part, or change their load.".into());
        }
        if matches!(trouble, Trouble::Empty(_)) && !matches!(part.kind, Kind::Cache | Kind::Cdn) {
            return Err(format!("“{}” cannot be emptied. Name a cache or a CDN.", part.name));
        }
        if target.machine.is_some_and(|machine| machine as u64 >= part.machines()) {
            return Err(format!(
                "The last machine of “{}” is number {}. Name one it has.",
                part.name,
                part.machines()
            ));
        }
    }
    Ok(())
}

/// For each part, how many parts a request visits from there on at most, without retries.
pub fn visits(design: &Design, op: Op) -> Vec<u64> {
    let mut visits = vec![1u64; design.parts.len()];
    for _ in 0..design.parts.len() {
        for (index, part) in design.parts.iter().enumerate() {
            let behind = design
                .wires_from(index)
                .filter(|wire| wire.carries(op))
                .map(|wire| visits[wire.to]);
            let behind = if calls_all(part) { behind.sum() } else { behind.max().unwrap_or(0) };
            visits[index] = (1 + behind).min(MOST_VISITS + 1);
        }
    }
    visits
}

/// Why requests of this sort cannot go on from a part that they reach, and whether that stops the
/// design.
fn dead_end(design: &Design, index: usize, op: Op) -> Option<(bool, String)> {
    let name = &design.parts[index].name;
    let kind = design.parts[index].kind;
    let requests = op.plural();
    let onward = || design.wires_from(index).filter(|wire| wire.carries(op));
    if kind.keeps_writes()
        || is_aside(design, index)
        || onward().any(|wire| !is_aside(design, wire.to))
    {
        return None;
    }
    let is_joined = design.wires_from(index).next().is_some();
    Some(match (kind, op) {
        (Kind::Queue, _) => {
            (true, format!("Nobody takes the messages of “{name}”. Join it to workers."))
        }
        (Kind::Service | Kind::Workers, Op::Write) => (
            false,
            format!(
                "Writes end at “{name}”, which keeps nothing, so they are lost. Join it to a \
                 database."
            ),
        ),
        (Kind::Service | Kind::Cache, Op::Read) if onward().next().is_some() => (
            true,
            format!(
                "Reads that miss the cache have nowhere to go from “{name}”. Join it to a \
                 database."
            ),
        ),
        (Kind::Service | Kind::Workers, Op::Read) => return None,
        _ if is_joined => (
            true,
            format!("“{name}” has nowhere to send {requests}. Join it to a part that takes them."),
        ),
        _ => (true, format!("“{name}” has nowhere to send requests. Join it to a service.")),
    })
}

/// A warning if a part deals the same requests out to an object store and to something else.
fn odd_split(design: &Design, index: usize, op: Op) -> Option<String> {
    let part = Some(&design.parts[index]).filter(|part| !calls_all(part))?;
    let targets = || {
        design.wires_from(index).filter(|wire| wire.carries(op)).map(|wire| &design.parts[wire.to])
    };
    let store = targets().find(|it| it.kind == Kind::Store)?;
    let other = targets().find(|it| it.kind != Kind::Store)?;
    let name = &part.name;
    let requests = op.plural();
    let store = &store.name;
    let other = &other.name;
    Some(format!(
        "“{name}” sends some of its {requests} straight to “{store}”, past “{other}”. Choose \
         which of the two gets them."
    ))
}

/// What makes no sense in a design whose ways are chosen.
pub fn problems(design: &Design) -> Vec<Problem> {
    let mut problems: Vec<Problem> = Vec::new();
    let mut add = |part: Option<usize>, stops: bool, sentence: String| {
        let line = part.map_or(0, |part| design.parts[part].line);
        let place = if stops {
            problems.iter().filter(|problem| problem.stops).count()
        } else {
            problems.len()
        };
        problems.insert(place, Problem { line, range: 0..0, sentence, part, stops });
    };
    if design.rate() == 0 {
        add(None, true, "Nobody sends requests. Add clients.".into());
        return problems;
    }
    if design.machines()
        + design.parts.iter().map(|part| part.most_machines() - part.machines()).sum::<u64>()
        > MOST_MACHINES
    {
        add(
            None,
            true,
            format!("A design has at most {MOST_MACHINES} machines. Use fewer, with more slots."),
        );
    }
    let views: Vec<_> =
        design.clients().map(|clients| (clients, ways::as_seen_by(design, clients))).collect();
    let mut streams = Vec::new();
    for op in Op::BOTH {
        let senders = views.iter().filter(|(clients, _)| sends(design, *clients, op));
        streams
            .extend(senders.map(|(clients, view)| {
                (view, op, reach(view, *clients, &|wire| wire.carries(op)))
            }));
    }
    let visits = Op::BOTH.map(|op| visits(design, op));
    for (index, part) in design.parts.iter().enumerate() {
        let arriving = || streams.iter().filter(|(.., reached)| reached >> index & 1 == 1);
        if arriving().next().is_none() {
            let advice =
                if part.kind == Kind::Workers { "Join a queue to it" } else { "Join a part to it" };
            add(
                Some(index),
                false,
                format!("No request reaches “{}”. {advice}, or remove it.", part.name),
            );
        } else if let Some((stops, sentence)) =
            arriving().find_map(|(view, op, _)| dead_end(view, index, *op))
        {
            add(Some(index), stops, sentence);
        } else if part.kind == Kind::Clients
            && visits.iter().any(|visits| visits[index] > MOST_VISITS)
        {
            add(
                Some(index),
                true,
                format!("One request would make more than {MOST_VISITS} calls. Remove arrows."),
            );
        } else if let Some(sentence) =
            arriving().find_map(|(view, op, _)| odd_split(view, index, *op))
        {
            add(Some(index), false, sentence);
        }
    }
    problems
}
