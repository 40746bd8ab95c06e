//! Decides how a new part is wired into a design: next to the selected part if that makes sense,
//! and otherwise where such a part usually goes. For example, a balancer goes into the wire in
//! front of a service, and a database behind a service.

use crate::model::{Design, Kind, Wire, WireMode, edit, read};

/// Adds a part and its wires. Returns the new text, and the name of the new part.
pub fn add(
    text: &str,
    design: &Design,
    kind: Kind,
    selected: Option<usize>,
) -> Result<(String, String), String> {
    let name = |part: usize| design.parts[part].name.as_str();
    if let Some(wire) = wire_for(design, kind, selected) {
        let (mut text, added) = edit::add_between(text, kind, name(wire.from), name(wire.to))?;
        // The other callers of the balancer's target go through the balancer too.
        if kind == Kind::Balancer {
            for other in
                design.wires.iter().filter(|other| other.to == wire.to && other.from != wire.from)
            {
                let joined = edit::join_like(&text, design, other, &added, other.mode);
                text = joined
                    .and_then(|text| edit::unjoin(&text, name(other.from), name(other.to)))
                    .unwrap_or(text);
            }
        }
        return Ok((text, added));
    }
    let caller = caller_for(design, kind, selected);
    let mut targets = targets_for(design, kind);
    if kind == Kind::Workers {
        // Workers need a queue, and a new queue comes with its workers.
        let Some(queue) = caller else { return add(text, design, Kind::Queue, selected) };
        match design.wires_from(queue).next().map(|wire| wire.to) {
            // The queue's workers have no job yet, so there is no point in adding more.
            Some(first) if is_dead_end(design, first) => {
                return Ok((text.into(), name(first).into()));
            }
            // Further workers do the same job as the first.
            Some(first) => targets.extend(design.wires_from(first).map(|wire| wire.to)),
            None => targets.extend(job_behind(design, queue)),
        }
    }
    let (mut text, added) = edit::add(text, kind, caller.map(name))?;
    for target in targets {
        text = edit::join(&text, &added, name(target), WireMode::Usual).unwrap_or(text);
    }
    // Several clients share the first part that they get.
    for (index, part) in design.parts.iter().enumerate() {
        if part.kind == Kind::Clients && is_dead_end(design, index) {
            text = edit::join(&text, &part.name, &added, WireMode::Usual).unwrap_or(text);
        }
    }
    Ok((text, added))
}

/// Takes away the workers that `edit` gives to a new queue: the reader adds their own.
pub fn without_workers(text: &str, queue: &str) -> Result<String, String> {
    let design = read(text).design;
    let workers = design.find(queue).and_then(|queue| design.wires_from(queue).next());
    workers.map_or(Ok(text.into()), |wire| edit::remove(text, &design.parts[wire.to].name))
}

/// What the first workers of a queue call: a part that nothing calls yet, or else a part that
/// stores writes and is called by the queue's caller.
fn job_behind(design: &Design, queue: usize) -> Option<usize> {
    let keeps_writes = |part: &usize| design.parts[*part].kind.keeps_writes();
    let has_no_caller = |part: &usize| design.wires.iter().all(|wire| wire.to != *part);
    let uncalled = (0..design.parts.len())
        .filter(has_no_caller)
        .find(|part| Kind::Workers.may_join(design.parts[*part].kind));
    let caller = design.wires.iter().find(|wire| wire.to == queue)?.from;
    let beside = || design.wires_from(caller).filter(|wire| keeps_writes(&wire.to));
    uncalled.or(beside().find(|wire| !wire.writes).or(beside().next()).map(|wire| wire.to))
}

/// Joins two parts. If a CDN is joined to an object store, its reads go there, and only its writes
/// still go to its other targets.
pub fn join(text: &str, design: &Design, from: &str, to: &str) -> Result<String, String> {
    let of_kind = |name, kind| design.find(name).filter(|part| design.parts[*part].kind == kind);
    let cdn = if of_kind(to, Kind::Store).is_some() { of_kind(from, Kind::Cdn) } else { None };
    let is_to_app = |wire: &&Wire| {
        Some(wire.from) == cdn
            && wire.mode == WireMode::Usual
            && design.parts[wire.to].kind != Kind::Store
    };
    let others: Vec<_> = design.wires.iter().filter(is_to_app).collect();
    let text = edit::join(
        text,
        from,
        to,
        if others.is_empty() { WireMode::Usual } else { WireMode::Reads },
    )?;
    others.iter().try_fold(text, |text, wire| {
        edit::join(&text, from, &design.parts[wire.to].name, WireMode::Writes)
    })
}

fn is_dead_end(design: &Design, part: usize) -> bool {
    design.wires_from(part).next().is_none()
}

/// The wire into which a part of this kind is inserted, if it belongs between two others.
fn wire_for(design: &Design, kind: Kind, selected: Option<usize>) -> Option<&Wire> {
    let fits = |wire: &&Wire| {
        let from = design.parts[wire.from].kind;
        let to = design.parts[wire.to].kind;
        match kind {
            Kind::Cdn => from == Kind::Clients && to != Kind::Cdn,
            Kind::Balancer | Kind::Limiter => {
                from != kind && to != kind && from.may_join(kind) && kind.may_join(to)
            }
            Kind::Queue => from == Kind::Service && to.keeps_writes() && wire.writes,
            _ => false,
        }
    };
    let wires = || design.wires.iter().filter(fits);
    let to_outside =
        wires().find(|wire| kind == Kind::Queue && design.parts[wire.to].kind == Kind::Outside);
    // A rate limiter belongs at the entrance, even though the part that was added last is still
    // selected.
    let is_meant =
        |wire: &&Wire| kind != Kind::Limiter || design.parts[wire.to].kind != Kind::Database;
    let before_selected = wires().filter(is_meant).find(|wire| Some(wire.to) == selected);
    before_selected
        .or(to_outside)
        .or(wires().find(|wire| Some(wire.from) == selected))
        .or(wires().next())
}

/// The part that sends requests to a new part of this kind.
fn caller_for(design: &Design, kind: Kind, selected: Option<usize>) -> Option<usize> {
    let kind_of = |part: usize| design.parts[part].kind;
    let is_usual = |part: &usize| match kind {
        Kind::Cache | Kind::Database | Kind::Queue | Kind::Store | Kind::Outside => {
            matches!(kind_of(*part), Kind::Service | Kind::Workers)
        }
        // It has found no wire to go into, so it can only be added where the design ends.
        Kind::Cdn | Kind::Balancer | Kind::Limiter => {
            kind_of(*part) != Kind::Cache
                && kind_of(*part).may_join(kind)
                && is_dead_end(design, *part)
        }
        _ => kind_of(*part) != Kind::Cache && kind_of(*part).may_join(kind),
    };
    let callers = || (0..design.parts.len()).filter(is_usual);
    let unfinished = callers().find(|part| is_dead_end(design, *part));
    let service = callers().find(|part| kind_of(*part) == Kind::Service);
    selected.filter(is_usual).or(unfinished).or(service).or(callers().next())
}

/// New clients send where the first clients do. A new service calls the parts that nothing has
/// called so far.
fn targets_for(design: &Design, kind: Kind) -> Vec<usize> {
    let parts = 0..design.parts.len();
    match kind {
        Kind::Clients => {
            let first = parts.clone().find(|part| design.parts[*part].kind == Kind::Clients);
            design
                .wires
                .iter()
                .filter(|wire| Some(wire.from) == first)
                .map(|wire| wire.to)
                .collect()
        }
        Kind::Service => {
            parts.filter(|part| design.wires.iter().all(|wire| wire.to != *part)).collect()
        }
        _ => Vec::new(),
    }
}
