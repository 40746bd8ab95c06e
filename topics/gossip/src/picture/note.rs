//! The note: one sentence above the picture that says what is happening, with a line to the node or
//! link that it is about.
//!
//! Phi, a client's request or a fresh action take precedence. Otherwise the note describes the
//! tracked update: the rumour or the membership change that the picture follows.

use super::beliefs::{Focus, false_revival, focus, listed_count};
use super::layout::Layout;
use super::links::break_point;
use super::ring::{Disc, Formation, MAX_IN_MESH, Ring};
use super::tags::has_rejoined;
use super::traffic::{example_node, shown_request};
use super::tree::Wave;
use crate::World;
use crate::actions::REQUEST_TIMEOUT;
use crate::member::MONITOR;
use crate::record::{active, rounds};
use crate::settings::Method;
use crate::trace::probes::{self, Outcome, ProbeTrail};
use crate::trace::{Belief, OBSERVER, Request, phi};
use cluster::NodeId;
use explainer::Simulation;
use explainer::words::{count, number, seconds};
use sim::decimal::fixed;
use sketch::{Point, Sketch, Text};

/// What the note's line points at.
pub enum Target {
    Node(NodeId),
    Link(NodeId, NodeId),
    Point(Point),
}

/// The sentence, and what its line points at.
type Note = (String, Target);

/// `phi_now` is the end of the line of phi, if the line is drawn.
pub fn draw(
    sketch: &mut Sketch,
    world: &World,
    layout: &Layout,
    ring: &Ring,
    phi_now: Option<Point>,
    wave: Option<&Wave>,
) {
    let special = phi_now
        .and_then(|at| phi_note(world, at))
        .or(shown_request(world).map(|request| request_note(world, request)));
    let (words, target) = special
        .or_else(|| action_note(world))
        .unwrap_or_else(|| on_tracked_update(world, ring, wave));
    let point = match target {
        Target::Node(_) if ring.formation == Formation::Crowd && focus(world) == Focus::Rumour => {
            // Point at the topmost node that knows the rumour.
            let updates = wave.iter().flat_map(|wave| &wave.updates);
            let knowing = updates.map(|update| ring.home(update.node).centre);
            let topmost = knowing.reduce(|top, at| if at.y < top.y { at } else { top });
            topmost.unwrap_or(ring.centre).up(ring.radius)
        }
        Target::Node(id) => point_on_rim(ring, id),
        Target::Link(a, b) => break_point(ring, a, b).along(ring.home(b).centre, 0.4),
        Target::Point(point) => point,
    };
    sketch.note(layout.note, Text::note(&words), point);
}

/// Names a fresh fault or repair that the note on the tracked update would not mention.
fn action_note(world: &World) -> Option<Note> {
    let event = world.fresh_action().filter(|event| world.events().last() == Some(event))?;
    let id = world.node_in(event);
    let is_untold = match id {
        Some(id) => focus(world) == Focus::Member && world.is_up(id),
        None => focus(world) != Focus::Partition && world.network.is_whole(),
    };
    if is_untold {
        Some((event.head.clone(), Target::Node(id.unwrap_or(world.record.tracked.subject))))
    } else {
        None
    }
}

pub fn on_tracked_update(world: &World, ring: &Ring, wave: Option<&Wave>) -> Note {
    match (focus(world), wave) {
        (Focus::Partition, _) => partition_note(world),
        (Focus::Rumour | Focus::Newcomer, Some(wave)) => spread_note(world, wave),
        (Focus::Member, _) if world.settings.method == Method::Swim => swim_note(world),
        (Focus::Member, _) => heartbeat_note(world),
        _ => routine_note(world, ring),
    }
}

/// Where a line from above touches a node. It ends at a side, where it misses the tags: at the
/// inner side, unless other nodes are in the way there.
fn point_on_rim(ring: &Ring, id: NodeId) -> Point {
    /// The top of the monitor's rack, as a share of its radius.
    const TOP_OF_RACK: f32 = 0.75;
    /// A little above the side, in turns from the top.
    const SIDE: f32 = 0.19;
    const GAP_PX: f32 = 2.5;
    let Disc { centre, radius } = ring.disc(id);
    if ring.hub == Some(id) {
        return centre.up(TOP_OF_RACK * radius);
    }
    let inwards = if centre.x < ring.centre.x { SIDE } else { -SIDE };
    let [inner, outer] = [inwards, -inwards].map(|turn| centre.on_circle(radius + GAP_PX, turn));
    let is_hidden = |end: Point| {
        ring.homes
            .iter()
            .any(|other| other.y < centre.y - radius && (other.x - end.x).abs() < radius)
    };
    if ring.formation != Formation::Crowd && is_hidden(inner) && !is_hidden(outer) {
        outer
    } else {
        inner
    }
}

/// Describes the normal operation of the failure detector.
fn routine_note(world: &World, ring: &Ring) -> Note {
    let id = example_node(world, ring).unwrap_or(0);
    let node = world.title(id);
    let words = match world.settings.method {
        Method::Swim => match probes::shown(world) {
            Some(trail) => return probe_note(world, trail),
            None => "Once a second, each node pings one other node and waits for its ack.".into(),
        },
        Method::Counters => format!(
            "{node}, like every node, sends all its counters to random partners each second."
        ),
        Method::AllToAll => {
            format!(
                "{node}, like every node, sends a heartbeat to all {} others each second.",
                world.count() - 1
            )
        }
        Method::Monitor => {
            return (
                "Each node sends the monitor a heartbeat, and gets the membership list back."
                    .into(),
                Target::Node(MONITOR),
            );
        }
    };
    (words, Target::Node(id))
}

/// Whether nobody repeats the rumour, although some have not heard it.
pub fn has_rumour_died(world: &World) -> bool {
    focus(world) == Focus::Rumour
        && world.record.tracked.spread_time().is_none()
        && !is_rumour_repeated(world)
}

fn is_rumour_repeated(world: &World) -> bool {
    let latest = world.nodes().map(|(_, node)| node.rumour).max();
    world
        .running()
        .any(|(_, node)| Some(node.rumour) == latest && node.repeats_rumour(&world.settings))
}

/// Describes how far a rumour, or the news of a joined node, has spread.
fn spread_note(world: &World, wave: &Wave) -> Note {
    let tracked = &world.record.tracked;
    let path = wave.path_to(wave.updates.last().map(|update| update.node));
    let (Some(&first), Some(&last)) = (path.first(), path.last()) else {
        return (String::new(), Target::Node(tracked.subject));
    };
    let informed = number(tracked.informed_count());
    let audience = number(tracked.audience);
    let spread_time = tracked.spread_time();
    let is_at_source = path.len() == 1;
    let words = if has_rumour_died(world) {
        format!("{informed} of {audience} nodes know, and have stopped repeating it.")
    } else if is_at_source && focus(world) == Focus::Rumour {
        let source = world.name(last);
        format!("Only {source} knows the rumour. It adds it to the messages that it sends anyway.")
    } else if spread_time == Some(0) && focus(world) == Focus::Newcomer {
        let newcomer = world.title(tracked.subject);
        let words = format!("{newcomer} is back so soon that all others still list it.");
        return (words, Target::Node(tracked.subject));
    } else if spread_time.is_none() && world.network.side.is_some() {
        format!("{informed} of {audience} nodes know. The news cannot cross the partition.")
    } else if is_at_source {
        let newcomer = world.title(tracked.subject);
        format!("{newcomer} has started, and introduces itself to one member.")
    } else if let Some(spread_time) = spread_time {
        let rounds = rounds(spread_time);
        if world.count() > MAX_IN_MESH {
            format!("All {audience} nodes have heard the news after {rounds} rounds.")
        } else {
            let node = world.title(last);
            let hops = count(path.len() - 1, "hop");
            let source = world.name(first);
            format!("{node} hears it last, {hops} from {source}. All know after {rounds} rounds.")
        }
    } else {
        format!("{informed} of {audience} nodes know, and each of them tells others.")
    };

    // While the news spreads, the line stays at its source.
    (words, Target::Node(if tracked.known_by_all.is_some() { last } else { first }))
}

/// Describes what SWIM makes of a node that may have failed.
fn swim_note(world: &World) -> Note {
    let tracked = &world.record.tracked;
    let subject = tracked.subject;
    let name = world.name(tracked.subject);
    // What the member believes about itself, or `None` if it has crashed.
    let own_belief = match world.node(subject) {
        Some(node) if world.is_up(subject) => Some(Belief::about(subject, node)),
        _ => None,
    };
    let trail = probes::shown(world);
    let is_refuted = |trail: &ProbeTrail| {
        world.record.trace.refutation.first().is_some_and(|flight| flight.sent > trail.began)
    };
    let words = match (own_belief, trail) {
        (Some(Belief::Dead), _) => {
            format!(
                "{} has not crashed. But it hears that it was declared dead, and stops.",
                world.title(subject)
            )
        }
        (None, _) if tracked.known_by_all.is_some() => all_know(world),
        (Some(Belief::Alive(incarnation @ 1..)), Some(trail))
            if is_refuted(trail) && trail.outcome != Outcome::Declared =>
        {
            format!(
                "{} refutes it: “alive” with incarnation {incarnation} beats “suspect” with {}.",
                world.title(subject),
                incarnation - 1
            )
        }
        (_, Some(trail)) => return probe_note(world, trail),
        (None, None) => format!(
            "{} has crashed. The others can find out only by pinging it.",
            world.title(subject)
        ),
        (_, None) => format!("The others can judge {name} only by how it answers their pings."),
    };
    (words, Target::Node(subject))
}

/// The sentence for when all nodes consider the tracked member dead.
fn all_know(world: &World) -> String {
    let tracked = &world.record.tracked;
    let verdict =
        format!("{} stays silent, so the cluster considers it dead.", world.title(tracked.subject));
    match world.running().find(|(id, node)| *id != tracked.subject && !node.state(*id).is_listed())
    {
        Some((id, _)) => format!("{verdict} But healthy {} is out, too.", world.name(id)),
        None => verdict,
    }
}

fn probe_note(world: &World, trail: &ProbeTrail) -> Note {
    let origin = trail.probe.origin;
    let target = trail.probe.target;
    let tracked = &world.record.tracked;
    let node = world.title(origin);
    let name = world.name(origin);
    let other = world.name(target);
    let helpers = trail.helpers().count();
    let is_down = !world.is_up(target);
    let words = match trail.outcome {
        Outcome::Open if helpers > 0 => {
            format!(
                "No ack in time, so {name} asks {} to ping {other}, too.",
                count(helpers, "other node")
            )
        }
        Outcome::Open => format!("{node} pings {other}, and waits for the ack."),
        Outcome::Acked(None) if is_down => {
            format!("{node} has an ack that {other} sent before it crashed.")
        }
        Outcome::Acked(None) => {
            format!("{node} has pinged {other} and has its ack, so {other} is alive.")
        }
        Outcome::Acked(Some(helper)) => {
            let words = format!(
                "No direct ack comes, but {} relays ping and ack. So {name} does not suspect \
                 {other}.",
                world.name(helper)
            );
            let is_broken = world.network.cut_links.contains(&(origin, target));
            return (
                words,
                if is_broken { Target::Link(origin, target) } else { Target::Node(helper) },
            );
        }
        Outcome::Suspected => match tracked.suspected {
            Some(after) if is_down => format!(
                "No ack from {other}: {name} suspects it, {} after the crash, and gossips that.",
                seconds(after)
            ),
            _ => format!("No ack from {other}: {name} suspects it, and waits for a refutation."),
        },
        Outcome::Refuted(_) => {
            format!("{node} has heard that {other} is alive, and drops its suspicion.")
        }
        Outcome::Declared => match tracked.declared {
            Some(after) if is_down => {
                format!(
                    "{name} hears no ack or refutation: {other} is declared dead, {} after the \
                     crash.",
                    seconds(after)
                )
            }
            _ => format!(
                "No ack in time: {name} considers {other} dead, although {other} has not crashed."
            ),
        },
    };
    (words, Target::Node(origin))
}

/// Describes what a heartbeat method makes of a node that may have failed.
fn heartbeat_note(world: &World) -> Note {
    let tracked = &world.record.tracked;
    let updates = &world.record.trace.updates;
    let subject = tracked.subject;
    let name = world.name(tracked.subject);
    let has_monitor = world.settings.method == Method::Monitor;
    let is_down = !world.is_up(subject);
    if has_monitor && !world.is_up(MONITOR) {
        let loss = if is_down { format!("that {name} is gone") } else { "a failure".into() };
        return (
            format!("The heartbeats go to a dead monitor. No node is left to notice {loss}."),
            Target::Node(MONITOR),
        );
    }
    if let Some(update) = false_revival(world)
        && let Some(informant) = update.informant
        && tracked.informed_count() < tracked.audience
    {
        let words = format!(
            "{name} is down. But {} had forgotten {name}, and takes it back from the list of {}.",
            world.name(update.node),
            world.name(informant)
        );
        return (words, Target::Node(update.node));
    }
    if tracked.informed_count() >= tracked.audience.max(1) {
        return (all_know(world), Target::Node(if has_monitor { MONITOR } else { subject }));
    }
    if is_down && let Some(declared_after) = tracked.declared {
        let first_to_notice = updates.get(0).map_or(subject, |update| update.node);
        let node = world.title(first_to_notice);
        let after = seconds(declared_after);
        let words = format!(
            "The counter of {name} stands still. {node} declares it dead, {after} after the crash."
        );
        return (words, Target::Node(first_to_notice));
    }

    let words = if tracked.informed_count() > 0 {
        let node = world.title(subject);
        format!("{node} has not crashed, but its heartbeats are late. It is considered dead.")
    } else {
        let timeout = world.settings.heartbeat_timeout.0;
        format!(
            "Without a new heartbeat for more than {timeout} s, {name} will be considered dead."
        )
    };
    (words, Target::Node(subject))
}

fn request_note(world: &World, request: &Request) -> Note {
    let entry = world.title(request.entry);
    let to = world.name(request.to);
    let is_answered = world.record.requests.last() == Some(&true);
    let words = if is_answered {
        let entry = world.name(request.entry);
        format!("By the list of {entry}, {to} serves the key. The request is answered.")
    } else if world.now < request.at + REQUEST_TIMEOUT {
        format!("{entry} has {to} on its list, so it forwards the request there.")
    } else {
        format!("{entry} had {to} on its list and forwarded the request there. No answer came.")
    };
    (words, Target::Node(request.to))
}

fn partition_note(world: &World) -> Note {
    let Some((id, node)) = active(world).next() else {
        return ("No node is left.".into(), Target::Node(0));
    };
    let listed = number(listed_count(world, node));
    let all = number(world.count());
    let lists = format!("{} lists {listed} of {all} nodes.", world.title(id));
    if world.network.side.is_some() {
        return (format!("No message crosses the partition. {lists}"), Target::Node(id));
    }
    let Some(hello) = world.record.trace.reunion.first() else {
        return (format!("The network has healed. {lists}"), Target::Node(id));
    };

    let sender = world.title(hello.from);
    let words = if world.node(hello.from).is_some_and(|node| has_rejoined(world, hello.from, node))
    {
        format!("{sender} learns that it was declared dead, and rejoins. {lists}")
    } else {
        format!("{sender} contacts {}, which it considers dead.", world.name(hello.to))
    };
    (words, Target::Node(hello.from))
}

fn phi_note(world: &World, at: Point) -> Option<Note> {
    let (member, arrivals) = phi::watched_member(world)?;
    let level = arrivals.phi(world.now);
    let name = world.name(member);
    let silence = seconds(arrivals.silence(world.now));
    let is_timed_out = !world.node(OBSERVER)?.state(member).is_listed();
    let phi = fixed(level, 1);
    let words = if level >= phi::THRESHOLD {
        format!(
            "After {silence} of silence, phi is {phi}. Cassandra would now mark {name} as down."
        )
    } else if is_timed_out {
        format!(
            "The fixed timeout says that {name} is dead. Phi is only {phi}, below the threshold."
        )
    } else {
        let words = format!(
            "Phi rises while {name} is silent, and falls to 0 with each of its heartbeats."
        );
        return Some((words, Target::Node(member)));
    };
    Some((words, Target::Point(at)))
}
