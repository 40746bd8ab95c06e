//! The reader's actions and their buttons. Generic faults, such as crashes and partitions, are in
//! the `cluster` crate.

use crate::member::{self, Body};
use crate::record::{self, Alarm, UpdateKind, active};
use crate::settings::{Action, Setting, Settings};
use crate::trace::{Request, Topic};
use crate::{Rules, World};
use cluster::{Actions, NodeId, id_of};
use explainer::{ActionButton, Assignment, Tone};
use sim::{Micros, SECOND};

pub const REQUEST_TIMEOUT: Micros = SECOND;

impl Actions for Rules {
    fn act(world: &mut World, action: &Action) -> Result<(), String> {
        match *action {
            Action::Rumour(number) => start_rumour(world, world.running_id(number)?),
            Action::Join => join(world)?,
            Action::Request(entry, owner) => {
                forward(world, world.running_id(entry)?, id_of(owner, world.count())?)
            }
            _ => {}
        }
        Ok(())
    }

    fn action_buttons(world: &World) -> Vec<ActionButton<Action>> {
        let mut out = Vec::new();
        if let Some((id, _)) = active(world).nth(active(world).count() / 2) {
            let number = u32::from(id) + 1;
            out.push(ActionButton::new("Start a rumour", Action::Rumour(number), 'r'));
            out.push(ActionButton::new("Crash a node", Action::Crash(number), 'k'));
        }
        let unburdened =
            || active(world).filter(|(id, _)| world.network.connection(*id).jitter_ms == 0);
        if let Some((id, _)) = unburdened().nth(unburdened().count() / 2) {
            out.push(ActionButton::new(
                "Overload a node",
                Action::Jitter(u32::from(id) + 1, 1000),
                'o',
            ));
        }
        if world.count() < world.settings.most_nodes() {
            out.push(ActionButton::new("Add a node", Action::Join, 'j'));
        }
        let subject = world.record.story.subject;
        let label = format!("Ask @ for a key of {}", world.name(subject));
        for (id, _) in active(world) {
            let number = u32::from(id) + 1;
            out.push(world.node_offer(
                id,
                &label,
                Action::Request(number, u32::from(subject) + 1),
                'q',
            ));
            out.push(world.node_offer(
                id,
                "Drop 30% of @’s messages",
                Action::Lossy(number, 30),
                'y',
            ));
        }
        out
    }

    fn present_values(world: &World) -> Vec<Assignment> {
        vec![Setting::Nodes.to(world.count())]
    }

    fn latest(settings: &Settings) -> Micros {
        if settings.nodes > 100 { 60 * SECOND } else { 240 * SECOND }
    }
}

fn start_rumour(world: &mut World, id: NodeId) {
    world.record.rumours += 1;
    let rumour = world.record.rumours;
    world.log_node_event(
        Tone::Plain,
        id,
        "starts a rumour",
        "It adds the rumour to messages that it sends anyway.",
    );
    world.record.trace.topic = Topic::News;
    record::begin_story(world, UpdateKind::Rumour(rumour), id);
    world.run(id, |context| member::hear_rumour(context, rumour, None));
}

fn join(world: &mut World) -> Result<(), String> {
    if world.count() >= world.settings.most_nodes() {
        return Err(format!(
            "the cluster already has {} nodes, the most for this method; start with fewer, so \
             that one can join",
            world.count()
        ));
    }
    let id = world.add_node();
    world.log_node_event(
        Tone::Plain,
        id,
        "joins",
        "It knows the address of one member, its seed node, and introduces itself there.",
    );
    world.record.trace.topic = Topic::News;
    record::started(world, id);
    Ok(())
}

/// Forwards a request from node `entry` to `owner`, or to the next listed node if `owner` is
/// missing from the member list of `entry`. That list may be stale.
fn forward(world: &mut World, entry: NodeId, owner: NodeId) {
    let is_listed = |id: &NodeId| world.node(entry).is_some_and(|node| node.state(*id).is_listed());
    let to = (owner..world.count() as NodeId).chain(0..owner).find(is_listed).unwrap_or(entry);
    let does = format!("gets a request for a key of {}", world.name(owner));
    let text = format!("By its own list, {} is the node to serve it.", world.name(to));
    world.log_node_event(Tone::Plain, entry, &does, &text);
    let number = world.record.requests.len();
    let is_answered = to == entry;
    world.record.requests.push(is_answered);
    world.record.trace.request =
        Some(Request { entry, owner, to, at: world.now, flights: Vec::new() });
    if !is_answered {
        world.run(entry, |context| member::send(context, to, Body::Request(number)));
        world.set_alarm(REQUEST_TIMEOUT, Alarm::Request(number, entry));
    }
}

pub fn time_out_request(world: &mut World, number: usize, entry: NodeId) {
    let is_answered = world.record.requests[number];
    if !is_answered {
        world.log_node_event(
            Tone::Bad,
            entry,
            "has no answer to the request",
            "It has waited for a second.",
        );
    }
}
