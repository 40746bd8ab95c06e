//! The reader's actions and their buttons. Generic faults, such as crashes and partitions, are in
//! the `cluster` crate.

use crate::World;
use crate::member::{self, Body};
use crate::record::{self, Alarm, UpdateKind, active};
use crate::settings::{Action, Setting, Settings};
use crate::trace::{Request, Situation};
use cluster::{NodeId, id_of};
use explainer::{ActionButton, Actions, Assignment, Simulation, TextAction, Tone};
use sim::{Micros, SECOND};

pub const REQUEST_TIMEOUT: Micros = SECOND;

impl Actions<Settings> for World {
    const TEXT_ACTIONS: &'static [TextAction] = &[cluster::CUT_OFF];

    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        self.advance(at);
        self.apply(action, perform)
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let mut buttons = Vec::new();
        // Actions number the nodes from 1.
        let number_of = |id: NodeId| u32::from(id) + 1;

        let middle_node = active(self).nth(active(self).count() / 2);
        if let Some((id, _)) = middle_node {
            buttons.push(ActionButton::new("Start a rumour", Action::Rumour(number_of(id)), 'r'));
            buttons.push(ActionButton::new("Crash a node", Action::Crash(number_of(id)), 'k'));
        }

        let not_overloaded =
            || active(self).filter(|(id, _)| self.network.connection(*id).jitter_ms == 0);
        if let Some((id, _)) = not_overloaded().nth(not_overloaded().count() / 2) {
            let overload = Action::Jitter(number_of(id), 1000);
            buttons.push(ActionButton::new("Overload a node", overload, 'o'));
        }
        if self.count() < self.settings.most_nodes() {
            buttons.push(ActionButton::new("Add a node", Action::Join, 'j'));
        }

        // Each node has buttons of its own. In their labels, `@` becomes the node's name.
        let key_owner = self.record.tracked.subject;
        let request_label = format!("Ask @ for a key of {}", self.name(key_owner));
        for (id, _) in active(self) {
            let request = Action::Request(number_of(id), number_of(key_owner));
            buttons.push(self.node_button(id, &request_label, request, 'q'));
            let lossy = Action::Lossy(number_of(id), 30);
            buttons.push(self.node_button(id, "Drop 30% of @’s messages", lossy, 'y'));
        }
        buttons.extend(self.fault_buttons());
        buttons
    }

    fn present_values(&self) -> Vec<Assignment> {
        vec![Setting::Nodes.to(self.count())]
    }

    fn latest(settings: &Settings) -> Micros {
        if settings.nodes > 100 { 60 * SECOND } else { 240 * SECOND }
    }
}

pub(crate) fn perform(world: &mut World, action: &Action) -> Result<(), String> {
    match *action {
        Action::Rumour(number) => start_rumour(world, world.running_id(number)?),
        Action::Join => join(world)?,
        Action::Request(entry, owner) => {
            let entry = world.running_id(entry)?;
            let owner = id_of(owner, world.count())?;
            forward_request(world, entry, owner);
        }
        _ => {}
    }
    Ok(())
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
    world.record.trace.situation = Situation::News;
    record::begin_tracking(world, UpdateKind::Rumour(rumour), id);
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
    world.record.trace.situation = Situation::News;
    record::handle_start(world, id);
    Ok(())
}

/// Forwards a request from node `entry` to `owner`, or to the next listed node if `owner` is
/// missing from the member list of `entry`. That list may be stale.
fn forward_request(world: &mut World, entry: NodeId, owner: NodeId) {
    let is_listed = |id: &NodeId| world.node(entry).is_some_and(|node| node.state(*id).is_listed());
    let mut ring_from_owner = (owner..world.count() as NodeId).chain(0..owner);
    let to = ring_from_owner.find(is_listed).unwrap_or(entry);
    let does = format!("gets a request for a key of {}", world.name(owner));
    let text = format!("By its own list, {} is the node to serve it.", world.name(to));
    world.log_node_event(Tone::Plain, entry, &does, &text);

    // A node that serves the key itself answers at once.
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

/// Logs a failure if the request with this index is still unanswered.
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
