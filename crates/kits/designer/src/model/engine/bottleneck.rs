//! Finds the part that holds a design back in one second of a run, and explains it in a sentence.
//!
//! Each part gets a [`Severity`], and the part with the highest is the bottleneck. Loads are in
//! millionths of the capacity (`WHOLE` is 100%).

use super::node::Node;
use super::plan::Plan;
use crate::model::design::Op;
use crate::model::kinds::Kind;
use crate::model::report::{Bottleneck, Second, Symptom, share};
use crate::model::topology;
use crate::model::units::{Unit, WHOLE, whole_percent};
use sim::SECOND;

/// From this load on, a part is as good as full.
const NEARLY_FULL: u64 = WHOLE * 95 / 100;

const BYTES_IN_A_MEGABIT: u64 = 125_000;

/// A part whose queue takes this long has not recovered yet.
const LONG_WAIT: u64 = SECOND / 5;

/// How badly a part is doing. The symptom decides, and then the amount.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Severity {
    symptom: Symptom,
    /// The load, or the number of calls that are affected, depending on the symptom.
    amount: u64,
}

#[derive(Clone, Hash)]
pub struct Finding {
    pub bottleneck: Bottleneck,
    pub severity: Severity,
}

/// By how much the backlog of the queues before these workers has grown.
fn growth(plan: &Plan, workers: usize, second: &Second, before: Option<&Second>) -> u64 {
    let queues = plan.design.wires.iter().filter(|wire| wire.to == workers).map(|wire| wire.from);
    let grown = |queue: usize| {
        second.parts[queue]
            .waiting
            .saturating_sub(before.map_or(0, |earlier| earlier.parts[queue].waiting))
    };
    queues.map(|queue| grown(queue) + second.parts[queue].refused).sum()
}

/// The part behind these workers that is full or refuses their calls, so that more workers would
/// not help.
fn holds_up(plan: &Plan, workers: usize, second: &Second) -> Option<usize> {
    let behind = topology::members(topology::reach(&plan.design, workers, &|wire| wire.writes));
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

/// The gravest symptom of a part. `before` is the previous second.
fn diagnose(
    plan: &Plan,
    node: &Node,
    part: usize,
    second: &Second,
    before: Option<&Second>,
) -> Severity {
    let part_plan = &plan.parts[part];
    let figures = &second.parts[part];
    let is_workers = part_plan.kind == Kind::Workers;

    let cannot_keep_up = figures.load >= NEARLY_FULL * 9 / 10 || node.running() == 0;
    // In a sampled run, a few samples more or less can make a machine look overloaded.
    let has_queue = figures.waiting + figures.refused > 0 || figures.load >= NEARLY_FULL;
    let is_contended =
        node.conflicts * 100 > figures.calls || node.lock_wait > part_plan.slots * SECOND / 2;
    let is_piling_up =
        || is_workers && cannot_keep_up && growth(plan, part, second, before) > figures.calls / 50;
    let has_long_queue = || {
        let queued_work = figures.waiting * part_plan.work[Op::Read as usize];
        part_plan.kind != Kind::Queue
            && queued_work > LONG_WAIT * part_plan.slots * node.running().max(1)
    };

    let (symptom, amount) = if node.down > 0 && !part_plan.is_aside {
        (Symptom::Down, node.down)
    } else if node.unreached > 0 {
        (Symptom::Unreachable, node.unreached)
    } else if is_contended {
        (Symptom::Contended, node.conflicts)
    } else if node.held_by.is_some() && node.unconnected == 0 {
        (Symptom::OutOfThreads, figures.threads)
    } else if !is_workers && figures.busiest > WHOLE && has_queue {
        (Symptom::Overloaded, figures.busiest)
    } else if node.unconnected > 0 {
        (Symptom::OutOfConnections, node.unconnected)
    } else if is_piling_up() {
        (Symptom::PilingUp, growth(plan, part, second, before))
    } else if node.late > 0 {
        (Symptom::Late, node.late)
    } else if !part_plan.is_aside && cuts_off(plan, part, second).is_some() {
        (Symptom::CutOff, second.figures.errors)
    } else if figures.refused > 0 && !part_plan.is_aside {
        (Symptom::Limiting, figures.refused)
    } else if figures.busiest >= NEARLY_FULL && has_queue {
        (Symptom::NearlyFull, figures.busiest)
    } else if has_long_queue() {
        (Symptom::CatchingUp, figures.waiting)
    } else {
        // Workers share one queue, so only chance makes one of them busier.
        (Symptom::Busy, if is_workers { figures.load } else { figures.busiest })
    };
    Severity { symptom, amount }
}

/// The bottleneck of a second, or `None` if all parts are idle.
pub fn find(
    plan: &Plan,
    nodes: &[Node],
    second: &Second,
    before: Option<&Second>,
) -> Option<Finding> {
    let (severity, worst) = (0..nodes.len())
        .filter(|part| plan.parts[*part].kind != Kind::Clients)
        .map(|part| (diagnose(plan, &nodes[part], part, second, before), part))
        .max()?;
    let Severity { symptom, amount } = severity;
    if symptom == Symptom::Busy && amount == 0 {
        return None;
    }

    // A part that only waits for another is not the cause.
    let cause = match symptom {
        Symptom::PilingUp if nodes[worst].running() > 0 => holds_up(plan, worst, second),
        Symptom::OutOfThreads => nodes[worst].held_by,
        _ => None,
    };
    let part = cause.unwrap_or(worst);
    let bottleneck = Bottleneck {
        part,
        load: second.parts[part].busiest,
        symptom,
        is_trouble: symptom != Symptom::Busy,
        sentence: explain(plan, nodes, second, severity, part, worst),
    };
    Some(Finding { bottleneck, severity })
}

/// A sentence that blames `part` for the symptom that shows at `sufferer`, often the same part.
fn explain(
    plan: &Plan,
    nodes: &[Node],
    second: &Second,
    severity: Severity,
    part: usize,
    sufferer: usize,
) -> String {
    let name = &plan.design.parts[part].name;
    let caller = &plan.design.parts[sufferer].name;
    let count = Unit::Count.show(severity.amount);
    match severity.symptom {
        Symptom::Down if nodes[part].running() == 0 => {
            format!("“{name}” is down: {count} calls a second fail there.")
        }
        Symptom::Down => {
            format!("{count} calls a second go to a crashed machine of “{name}”, and fail.")
        }
        Symptom::PilingUp if nodes[part].running() == 0 => {
            format!("“{name}” is down: {count} messages a second pile up.")
        }
        Symptom::PilingUp if plan.parts[part].kind != Kind::Workers => {
            format!("“{name}” takes no more from the workers: {count} messages a second pile up.")
        }
        Symptom::CutOff => {
            let caller =
                cuts_off(plan, part, second).map_or("", |caller| &plan.design.parts[caller].name);
            format!(
                "The circuit breaker of “{caller}” is open: its calls to “{name}” fail at once."
            )
        }
        Symptom::PilingUp => {
            format!(
                "“{name}” cannot keep up: {count} more messages arrive each second than it \
                 handles."
            )
        }
        Symptom::Unreachable => {
            format!("“{name}” is out of reach: {count} calls a second get no response.")
        }
        Symptom::Contended if severity.amount > 0 => {
            format!(
                "{count} writes a second fail in “{name}”, because another has changed their row."
            )
        }
        Symptom::Contended => {
            format!("Writes wait for the same rows of “{name}”, and keep its slots taken.")
        }
        Symptom::OutOfThreads => {
            format!(
                "“{name}” is the bottleneck: “{caller}” has run out of threads, waiting for it."
            )
        }
        Symptom::OutOfConnections => {
            format!("{count} calls a second find no free connection in “{name}”.")
        }
        Symptom::CatchingUp => {
            format!("“{name}” is catching up: {count} requests still wait there.")
        }
        Symptom::Late => {
            format!("“{name}” answers too late: each second, {count} of its calls time out.")
        }
        Symptom::Limiting => {
            let requests = explainer::words::count(severity.amount as usize, "request");
            format!("“{name}” refuses {requests} a second.")
        }
        Symptom::Overloaded | Symptom::NearlyFull | Symptom::Busy => {
            load_sentence(plan, &nodes[part], part, second, severity.symptom)
        }
    }
}

/// Says how loaded a part is: its network, its busiest machine, or its machines on average.
fn load_sentence(
    plan: &Plan,
    node: &Node,
    part: usize,
    second: &Second,
    symptom: Symptom,
) -> String {
    let name = &plan.design.parts[part].name;
    let figures = &second.parts[part];
    let percent = |load: u64| format!("{}%", Unit::Count.show(whole_percent(load)));
    let verdict = if symptom == Symptom::Busy { "the busiest part" } else { "the bottleneck" };
    let is_one_machine = symptom != Symptom::Busy && figures.load < NEARLY_FULL;
    let is_uneven =
        figures.busiest * 4 > figures.load * 5 && plan.parts[part].kind != Kind::Workers;
    let megabits = figures.bytes / BYTES_IN_A_MEGABIT;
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
    let is_storm = symptom == Symptom::Overloaded && retries * 5 > figures.calls;
    let storm = if is_storm {
        format!(" Callers retry {} times a second.", Unit::Count.show(retries))
    } else {
        String::new()
    };
    format!("“{name}” is {verdict}: {load}.{storm}")
}
