//! Names the part that holds a design back.

use super::node::Node;
use super::plan::Plan;
use crate::model::kinds::Kind;
use crate::model::report::{Bottleneck, Matter, Second, share};
use crate::model::sense;
use crate::model::units::{Unit, WHOLE};
use sim::SECOND;

/// From this load on, a part is as good as full.
const NEARLY_FULL: u64 = WHOLE * 95 / 100;

/// A part whose queue takes this long has not recovered yet.
const LONG_WAIT: u64 = SECOND / 5;

#[derive(Clone, Hash)]
pub struct Finding {
    pub bottleneck: Bottleneck,
    pub gravity: (Matter, u64),
}

/// By how much the backlog of the queues before these workers has grown.
fn growth(plan: &Plan, workers: usize, second: &Second, before: Option<&Second>) -> u64 {
    let queues = plan.design.wires.iter().filter(|wire| wire.to == workers).map(|wire| wire.from);
    let grown = |queue: usize| {
        second.parts[queue].waiting.saturating_sub(before.map_or(0, |it| it.parts[queue].waiting))
    };
    queues.map(|queue| grown(queue) + second.parts[queue].refused).sum()
}

/// The part behind these workers that is full or refuses their calls, so that more workers would
/// not help.
fn holds_up(plan: &Plan, workers: usize, second: &Second) -> Option<usize> {
    let behind = sense::members(sense::reach(&plan.design, workers, &|wire| wire.writes));
    let called = behind
        .filter(|part| plan.parts[*part].kind != Kind::Workers && !plan.parts[*part].is_aside);
    let is_full = |part: &usize| {
        let figures = &second.parts[*part];
        figures.busiest >= NEARLY_FULL || figures.refused * 20 > figures.calls
    };
    called.filter(is_full).max_by_key(|part| second.parts[*part].busiest)
}

/// A caller whose circuit breaker keeps calls from this part.
fn cuts_off(plan: &Plan, part: usize, second: &Second) -> Option<usize> {
    let mut wires = plan.design.wires.iter().zip(&second.wires);
    wires
        .find(|(wire, figures)| wire.to == part && figures.is_breaker_open)
        .map(|(wire, _)| wire.from)
}

pub fn find(
    plan: &Plan,
    nodes: &[Node],
    second: &Second,
    before: Option<&Second>,
) -> Option<Finding> {
    let gravity = |part: usize| {
        let own = &plan.parts[part];
        let node = &nodes[part];
        let figures = &second.parts[part];
        let is_workers = own.kind == Kind::Workers;

        let cannot_keep_up = figures.load >= NEARLY_FULL * 9 / 10 || node.running() == 0;
        // In a sampled run, a few samples more or less can make a machine look overloaded.
        let has_queue = figures.waiting + figures.refused > 0 || figures.load >= NEARLY_FULL;
        if node.down > 0 && !own.is_aside {
            (Matter::Down, node.down)
        } else if node.unreached > 0 {
            (Matter::Unreachable, node.unreached)
        } else if node.conflicts * 100 > figures.calls || node.lock_wait > own.slots * SECOND / 2 {
            (Matter::Contended, node.conflicts)
        } else if node.held_by.is_some() && node.unconnected == 0 {
            (Matter::OutOfThreads, figures.threads)
        } else if !is_workers && figures.busiest > WHOLE && has_queue {
            (Matter::Overloaded, figures.busiest)
        } else if node.unconnected > 0 {
            (Matter::OutOfConnections, node.unconnected)
        } else if is_workers
            && cannot_keep_up
            && growth(plan, part, second, before) > figures.calls / 50
        {
            (Matter::PilingUp, growth(plan, part, second, before))
        } else if node.late > 0 {
            (Matter::Late, node.late)
        } else if !own.is_aside && cuts_off(plan, part, second).is_some() {
            (Matter::CutOff, second.figures.errors)
        } else if figures.refused > 0 && !own.is_aside {
            (Matter::Limiting, figures.refused)
        } else if figures.busiest >= NEARLY_FULL && has_queue {
            (Matter::NearlyFull, figures.busiest)
        } else if own.kind != Kind::Queue
            && figures.waiting * own.work[0] > LONG_WAIT * own.slots * node.running().max(1)
        {
            (Matter::CatchingUp, figures.waiting)
        } else {
            // Workers share one queue, so only chance makes one of them busier.
            (Matter::Busy, if is_workers { figures.load } else { figures.busiest })
        }
    };
    let parts = (0..nodes.len()).filter(|part| plan.parts[*part].kind != Kind::Clients);
    let (gravity, part) = parts
        .map(|part| (gravity(part), part))
        .max()
        .filter(|worst| worst.0 != (Matter::Busy, 0))?;
    let is_held_up = gravity.0 == Matter::PilingUp && nodes[part].running() > 0;
    let caller = &plan.design.parts[part].name;
    let holder = nodes[part].held_by.filter(|_| gravity.0 == Matter::OutOfThreads);
    let part =
        is_held_up.then(|| holds_up(plan, part, second)).flatten().or(holder).unwrap_or(part);
    let name = &plan.design.parts[part].name;
    let figures = &second.parts[part];
    let count = Unit::Count.show(gravity.1);
    let sentence = match gravity.0 {
        Matter::Down if nodes[part].running() == 0 => {
            format!("“{name}” is down: {count} calls a second fail there.")
        }
        Matter::Down => {
            format!("{count} calls a second go to a crashed machine of “{name}”, and fail.")
        }
        Matter::PilingUp if nodes[part].running() == 0 => {
            format!("“{name}” is down: {count} messages a second pile up.")
        }
        Matter::PilingUp if plan.parts[part].kind != Kind::Workers => {
            format!("“{name}” takes no more from the workers: {count} messages a second pile up.")
        }
        Matter::CutOff => {
            let caller =
                cuts_off(plan, part, second).map_or("", |caller| &plan.design.parts[caller].name);
            format!(
                "The circuit breaker of “{caller}” is open: its calls to “{name}” fail at once."
            )
        }
        Matter::PilingUp => {
            format!(
                "“{name}” cannot keep up: {count} more messages arrive each second than it \
                 handles."
            )
        }
        Matter::Unreachable => {
            format!("“{name}” is out of reach: {count} calls a second get no response.")
        }
        Matter::Contended if gravity.1 > 0 => {
            format!(
                "{count} writes a second fail in “{name}”, because another has changed their row."
            )
        }
        Matter::Contended => {
            format!("Writes wait for the same rows of “{name}”, and keep its slots taken.")
        }
        Matter::OutOfThreads => {
            format!(
                "“{name}” is the bottleneck: “{caller}” has run out of threads, waiting for it."
            )
        }
        Matter::OutOfConnections => {
            format!("{count} calls a second find no free connection in “{name}”.")
        }
        Matter::CatchingUp => {
            format!("“{name}” is catching up: {count} requests still wait there.")
        }
        Matter::Late => {
            format!("“{name}” answers too late: each second, {count} of its calls time out.")
        }
        Matter::Limiting => {
            format!(
                "“{name}” refuses {} a second.",
                explainer::words::count(gravity.1 as usize, "request")
            )
        }
        Matter::Overloaded | Matter::NearlyFull | Matter::Busy => {
            load_sentence(plan, &nodes[part], part, second, gravity.0)
        }
    };
    let is_trouble = gravity.0 != Matter::Busy;
    Some(Finding {
        bottleneck: Bottleneck {
            part,
            load: figures.busiest,
            matter: gravity.0,
            is_trouble,
            sentence,
        },
        gravity,
    })
}

fn load_sentence(plan: &Plan, node: &Node, part: usize, second: &Second, matter: Matter) -> String {
    let name = &plan.design.parts[part].name;
    let figures = &second.parts[part];
    let percent =
        |load: u64| format!("{}%", Unit::Count.show((load + WHOLE / 200) / (WHOLE / 100)));
    let verdict = if matter == Matter::Busy { "the busiest part" } else { "the bottleneck" };
    let is_one_machine = matter != Matter::Busy && figures.load < NEARLY_FULL;
    let is_uneven =
        figures.busiest * 4 > figures.load * 5 && plan.parts[part].kind != Kind::Workers;
    let megabits = figures.bytes / 125_000;
    let bandwidth = plan.parts[part].bandwidth * node.running();
    let load = if bandwidth > 0 && share(megabits, bandwidth) >= NEARLY_FULL {
        format!(
            "it has to move {}, and its network carries {}",
            Unit::Bandwidth.show(megabits),
            Unit::Bandwidth.show(bandwidth)
        )
    } else if is_one_machine || is_uneven {
        let machine =
            node.machines.iter().position(|machine| machine.load == figures.busiest).unwrap_or(0);
        let busiest = percent(figures.busiest);
        let mean = percent(figures.load);
        format!(
            "its machine {} gets {busiest} of its capacity, while the average is {mean}",
            machine + 1
        )
    } else {
        format!("it gets {} of its capacity", percent(figures.load))
    };
    let retries: u64 = second.parts.iter().map(|part| part.retries).sum();
    let is_storm = matter == Matter::Overloaded && retries * 5 > figures.calls;
    let storm = if is_storm {
        format!(" Callers retry {} times a second.", Unit::Count.show(retries))
    } else {
        String::new()
    };
    format!("“{name}” is {verdict}: {load}.{storm}")
}
