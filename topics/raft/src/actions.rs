//! The user's actions that are specific to Raft, and their buttons. Generic faults, such as crashes
//! and partitions, are handled by the `cluster` crate.
//!
//! Actions name servers and clients by numbers from 1. An action that is not possible returns a
//! message that says why.

use crate::model::{Outbox, Role, Server, ServerId, ServerSet};
use crate::record::leader;
use crate::regions::region_of;
use crate::server::{Timer, node_of, number_of, server_of, step};
use crate::settings::{Action, ReadMode, Setting, Settings};
use crate::subjects::current_members;
use crate::{Rules, World, clients, lock, recent};
use cluster::side::side_of;
use cluster::{MOST_LETTERED, NodeId, Nodes, client_of, id_of, letter, node};
use explainer::words::within;
use explainer::{ActionButton, Actions, Assignment, Simulation, TextAction, Tone};
use sim::Micros;

/// A cluster can grow until it runs out of letters for its servers.
const MAX_SERVERS: usize = MOST_LETTERED;
const MAX_CLIENT_PAUSE_MS: u32 = 60_000;
/// The speed to which the "Slow clock" button sets a clock.
const SLOW_CLOCK_PERCENT: u32 = 20;

#[derive(Clone, Copy, PartialEq)]
enum MemberChange {
    Add,
    Remove,
}

impl Actions<Settings> for World {
    const TEXT_ACTIONS: &'static [TextAction] = &[cluster::CUT_OFF];

    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        self.advance(at);
        self.apply(action, perform)
    }

    /// After changes of the members, the number of servers differs from its setting.
    fn present_values(&self) -> Vec<Assignment> {
        vec![Setting::Servers.to(current_members(self).size() as usize)]
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let mut buttons = main_buttons(self);
        if let Some((_, leader)) = leader(self) {
            add_member_buttons(&mut buttons, self, leader);
            buttons.extend(lock::action_buttons(self));
        }
        for (id, server) in self.running() {
            add_server_buttons(&mut buttons, self, id, server);
        }
        buttons.extend(self.fault_buttons());
        buttons
    }
}

fn perform(world: &mut World, action: &Action) -> Result<(), String> {
    match *action {
        Action::TryWrite | Action::TryRead if leader(world).is_none() => {
            clients::find_no_leader(world);
        }
        Action::Write | Action::TryWrite => clients::write(world, leader_id(world)?),
        Action::WriteTo(number) => clients::write(world, require_leader(world, number)?),
        Action::Read | Action::TryRead => clients::read(world, leader_id(world)?),
        Action::ReadFrom(number) => clients::read(world, require_leader(world, number)?),
        Action::HandOver(number) => hand_over(world, id_of(number, world.count())?)?,
        Action::Elect(number) => fire_election_timer(world, world.running_id(number)?)?,
        Action::Add(number) => {
            // This is a new server with the next number, or one that was removed earlier.
            let highest = (world.count() + 1).min(MAX_SERVERS) as u32;
            let number = within(number, 1..=highest, "the id of the server to add")?;
            change_members(world, number as NodeId - 1, MemberChange::Add)?;
        }
        Action::Remove(number) => {
            change_members(world, id_of(number, world.count())?, MemberChange::Remove)?;
        }
        Action::Outage(region) => crash_region(world, region)?,
        Action::Lock(number) => lock::request(world, client_of(number)?)?,
        Action::Stall(number, ms) => {
            let client = client_of(number)?;
            let ms = within(ms, 1..=MAX_CLIENT_PAUSE_MS, "a stall in ms")?;
            lock::pause_client(world, client, ms);
        }
        Action::Store(number) => lock::write_to_storage(world, client_of(number)?)?,
        // The generic faults never get here.
        _ => {}
    }
    Ok(())
}

pub fn leader_id(world: &World) -> Result<NodeId, String> {
    let (id, _) = leader(world).ok_or("no server is the leader now; wait until one is elected")?;
    Ok(id)
}

fn believes_it_leads(world: &World, id: NodeId) -> bool {
    world.node(id).is_some_and(|server| server.role == Role::Leader)
}

/// Resolves a 1-based server number to its id. Fails unless the server is running and considers
/// itself the leader.
fn require_leader(world: &World, number: u32) -> Result<NodeId, String> {
    let id = world.running_id(number)?;
    if !believes_it_leads(world, id) {
        return Err(format!("{} is not a leader; send reads and writes to a leader", letter(id)));
    }
    Ok(id)
}

fn fire_election_timer(world: &mut World, id: NodeId) -> Result<(), String> {
    if believes_it_leads(world, id) {
        let name = letter(id);
        return Err(format!("{name} is a leader, so it has no election timer; choose a follower"));
    }
    world.run(id, |context| Rules::timer(context, Timer::Election));
    Ok(())
}

fn crash_region(world: &mut World, region: u32) -> Result<(), String> {
    within(region, 1..=world.settings.regions as u32, "the number of a region")?;
    for id in 0..world.count() as NodeId {
        if region_of(&world.settings, id) == region && world.is_up(id) {
            world.apply(&Action::Crash(number_of(id)), perform)?;
        }
    }
    let head = format!("Region {region} fails.");
    world.log_event(Tone::Bad, None, &head, "All of its servers are down.");
    Ok(())
}

fn hand_over(world: &mut World, successor: NodeId) -> Result<(), String> {
    let leader = leader_id(world)?;
    let name = letter(successor);
    if successor == leader {
        return Err(format!("{name} is the leader already"));
    }

    let mut has_started = false;
    world.run(leader, |context| {
        step(context, |server, out| {
            has_started = server.transfer_leadership(server_of(successor), out);
        });
    });
    if !has_started {
        return Err(format!("{name} lacks entries of the leader, so it cannot take over yet"));
    }

    let text = "It starts an election at once, and the others do not ignore it.";
    world.log_node_event(Tone::Plain, leader, &format!("asks {name} to take over"), text);
    Ok(())
}

fn change_members(world: &mut World, id: NodeId, change: MemberChange) -> Result<(), String> {
    let leader_id = leader_id(world)?;
    let Some(leader) = world.node(leader_id).filter(|leader| leader.can_change_members()) else {
        let why = "the leader has not committed its last change or its first entry yet; wait for \
                   that";
        return Err(why.into());
    };

    let mut members = leader.members();
    let name = letter(id);
    let is_member = members.contains(server_of(id));
    match change {
        MemberChange::Add if is_member => return Err(format!("{name} is a member already")),
        MemberChange::Add => members.insert(server_of(id)),
        MemberChange::Remove if is_member => members.remove(server_of(id)),
        MemberChange::Remove => {
            return Err(format!("{name} is not a member, so it cannot be removed"));
        }
    }
    if members.is_empty() {
        return Err("the last server cannot be removed; add another one first".into());
    }

    let is_new_server = usize::from(id) == world.count();
    if is_new_server {
        world.add_node();
    }

    let size = members.size();
    let majority = size / 2 + 1;
    let does = if change == MemberChange::Add { "is added" } else { "is removed" };
    let text = format!(
        "The leader writes the new members into its log. A majority is now {majority} of {size}."
    );
    world.log_node_event(Tone::Plain, id, does, &text);
    recent::clear_highlight(world);
    world
        .run(leader_id, |context| step(context, |server, out| server.change_members(members, out)));
    Ok(())
}

/// The buttons that need no selected server. The first ones exist with and without a leader, so
/// that they keep their places during an election.
fn main_buttons(world: &World) -> Vec<ActionButton<Action>> {
    let leader = leader(world).map(|(id, _)| id);
    let servers = world.count();
    let can_partition = world.network.is_whole() && servers > 1;

    let write = if leader.is_some() { Action::Write } else { Action::TryWrite };
    let mut buttons = vec![ActionButton::new("Write a value", write, 'w')];

    if let Some(id) = leader {
        buttons.push(ActionButton::new("Crash the leader", Action::Crash(number_of(id)), 'k'));
    } else if let Some((id, _)) = world.running().next() {
        buttons.push(ActionButton::new("Crash a server", Action::Crash(number_of(id)), 'k'));
    }

    if !world.network.is_whole() {
        buttons.push(ActionButton::new("Heal the network", Action::Heal, 'h'));
    } else if can_partition {
        let first_half: Vec<_> = (0..servers as NodeId / 2).collect();
        let cut = Action::Cut(side_of(&first_half, servers));
        buttons.push(ActionButton::new("Partition the network", cut, 'd'));
    }

    let read = if leader.is_some() { Action::Read } else { Action::TryRead };
    buttons.push(ActionButton::new("Read the value", read, 'r'));

    if can_partition && let Some(id) = leader {
        let label = "Cut off the leader".into();
        let act = Action::Cut(side_of(&[id], servers));
        buttons.push(ActionButton { label, act, subject: None, key: None });
    }
    buttons
}

// `node_button` makes a button that appears while its server is selected. It replaces the `@` in the
// label with the server's name.

/// The buttons that add a member, remove one, or make one the leader.
fn add_member_buttons(buttons: &mut Vec<ActionButton<Action>>, world: &World, leader: &Server) {
    let members = leader.members();
    let can_change = leader.can_change_members();
    let first_free_id = (1..=MAX_SERVERS as ServerId).find(|id| !members.contains(*id));
    if can_change && let Some(free) = first_free_id {
        let button = ActionButton::new("Add a server", Action::Add(free.into()), 'a');
        buttons.push(button.about(node(node_of(leader.id))));
    }

    // A trial on a copy of the leader shows whether a transfer would start.
    let can_take_over = |id| leader.clone().transfer_leadership(id, &mut Outbox::new());
    for (id, member) in world.nodes().filter(|(_, server)| members.contains(server.id)) {
        let number = number_of(id);
        if can_change && members.size() > 1 {
            buttons.push(world.node_button(id, "Remove @", Action::Remove(number), 'm'));
        }
        if member.id != leader.id && world.is_up(id) && can_take_over(member.id) {
            buttons.push(world.node_button(id, "Hand over to @", Action::HandOver(number), 'o'));
        }
    }
}

fn add_server_buttons(
    buttons: &mut Vec<ActionButton<Action>>,
    world: &World,
    id: NodeId,
    server: &Server,
) {
    let number = number_of(id);
    let mut add = |label, action, key| buttons.push(world.node_button(id, label, action, key));
    if server.role == Role::Leader {
        add("Write to @", Action::WriteTo(number), 'g');
        add("Read from @", Action::ReadFrom(number), 'o');
    } else {
        add("Fire @’s timer", Action::Elect(number), 't');
    }
    if world.settings.read_mode == ReadMode::Lease {
        add("Slow @’s clock", Action::Drift(number, SLOW_CLOCK_PERCENT), 'z');
    }
    if world.settings.regions > 1 {
        add("Crash @’s region", Action::Outage(region_of(&world.settings, id)), 'f');
    }
}
