//! Raft-specific user actions. Generic faults, such as crashes and partitions, are in the `cluster`
//! crate.

use crate::model::{Outbox, Role, has};
use crate::record::leader;
use crate::regions::region_of;
use crate::server::{Timer, server_of, step};
use crate::settings::{Action, ReadMode, Setting};
use crate::subjects::current_members;
use crate::{Rules, World, clients, lock, trail};
use cluster::side::side_of;
use cluster::{Actions, MOST_LETTERED, NodeId, Nodes, client_of, id_of, letter, node};
use explainer::words::within;
use explainer::{ActionButton, Assignment, Tone};

impl Actions for Rules {
    fn act(world: &mut World, action: &Action) -> Result<(), String> {
        match *action {
            Action::TryWrite | Action::TryRead if leader(world).is_none() => {
                clients::find_no_leader(world)
            }
            Action::Write | Action::TryWrite => clients::write(world, leader_id(world)?),
            Action::WriteTo(number) => clients::write(world, require_leader(world, number)?),
            Action::Read | Action::TryRead => clients::read(world, leader_id(world)?),
            Action::ReadFrom(number) => clients::read(world, require_leader(world, number)?),
            Action::HandOver(number) => hand_over(world, id_of(number, world.count())?)?,
            Action::Elect(number) => {
                let id = world.running_id(number)?;
                if leads(world, id) {
                    return Err(format!(
                        "{} is a leader, so it has no election timer; choose a follower",
                        letter(id)
                    ));
                }
                world.run(id, |context| Rules::timer(context, Timer::Election));
            }
            Action::Add(number) => {
                let next = (world.count() + 1).min(MOST_LETTERED) as u32;
                let number = within(number, 1..=next, "the id of the server to add")?;
                change_members(world, number as NodeId - 1, true)?;
            }
            Action::Remove(number) => change_members(world, id_of(number, world.count())?, false)?,
            Action::Outage(region) => {
                within(region, 1..=world.settings.regions as u32, "the number of a region")?;
                for id in 0..world.count() as NodeId {
                    if region_of(&world.settings, id) == region && world.is_up(id) {
                        world.act(&Action::Crash(u32::from(id) + 1))?;
                    }
                }
                world.log_event(
                    Tone::Bad,
                    None,
                    &format!("Region {region} fails."),
                    "All of its servers are down.",
                );
            }
            Action::Lock(number) => lock::request(world, client_of(number)?)?,
            Action::Stall(number, ms) => {
                lock::stall(world, client_of(number)?, within(ms, 1..=60_000, "a stall in ms")?)
            }
            Action::Store(number) => lock::store(world, client_of(number)?)?,
            _ => {}
        }
        Ok(())
    }

    fn present_values(world: &World) -> Vec<Assignment> {
        vec![Setting::Servers.to(current_members(world).count_ones() as usize)]
    }

    fn action_buttons(world: &World) -> Vec<ActionButton<Action>> {
        let mut out = standing_offers(world);
        if let Some((from, leader)) = leader(world) {
            let members = leader.members();
            let can_change = leader.can_change_members();
            if can_change
                && let Some(free) = (1..=MOST_LETTERED as u8).find(|server| !has(members, *server))
            {
                out.push(
                    ActionButton::new("Add a server", Action::Add(free.into()), 'a')
                        .about(node(from)),
                );
            }
            for (id, server) in world.nodes().filter(|(_, server)| has(members, server.id)) {
                let number = u32::from(id) + 1;
                if can_change && members.count_ones() > 1 {
                    out.push(world.node_offer(id, "Remove @", Action::Remove(number), 'm'));
                }
                if id != from
                    && world.is_up(id)
                    && leader.clone().transfer_leadership(server.id, &mut Outbox::new())
                {
                    out.push(world.node_offer(id, "Hand over to @", Action::HandOver(number), 'o'));
                }
            }
            out.extend(lock::action_buttons(world));
        }
        for (id, server) in world.running() {
            let number = u32::from(id) + 1;
            let mut offer = |label, act, key| out.push(world.node_offer(id, label, act, key));
            if server.role == Role::Leader {
                offer("Write to @", Action::WriteTo(number), 'g');
                offer("Read from @", Action::ReadFrom(number), 'o');
            } else {
                offer("Fire @’s timer", Action::Elect(number), 't');
            }
            if world.settings.read_mode == ReadMode::Lease {
                offer("Slow @’s clock", Action::Drift(number, 20), 'z');
            }
            if world.settings.regions > 1 {
                offer("Crash @’s region", Action::Outage(region_of(&world.settings, id)), 'f');
            }
        }
        out
    }
}

pub fn leader_id(world: &World) -> Result<NodeId, String> {
    let (id, _) = leader(world).ok_or("no server is the leader now; wait until one is elected")?;
    Ok(id)
}

fn leads(world: &World, id: NodeId) -> bool {
    world.node(id).is_some_and(|server| server.role == Role::Leader)
}

/// Resolves a 1-based server number to its id. Fails unless the server is running and considers
/// itself the leader.
fn require_leader(world: &World, number: u32) -> Result<NodeId, String> {
    let id = world.running_id(number)?;
    if !leads(world, id) {
        return Err(format!("{} is not a leader; send reads and writes to a leader", letter(id)));
    }
    Ok(id)
}

fn hand_over(world: &mut World, to: NodeId) -> Result<(), String> {
    let from = leader_id(world)?;
    if from == to {
        return Err(format!("{} is the leader already", letter(to)));
    }
    let mut has_started = false;
    world.run(from, |context| {
        step(context, |server, out| has_started = server.transfer_leadership(server_of(to), out))
    });
    if !has_started {
        return Err(format!(
            "{} lacks entries of the leader, so it cannot take over yet",
            letter(to)
        ));
    }
    let text = "It starts an election at once, and the others do not ignore it.";
    world.log_node_event(Tone::Plain, from, &format!("asks {} to take over", letter(to)), text);
    Ok(())
}

fn change_members(world: &mut World, id: NodeId, is_added: bool) -> Result<(), String> {
    let from = leader_id(world)?;
    let Some(leader) = world.node(from).filter(|leader| leader.can_change_members()) else {
        return Err("the leader has not committed its last change or its first entry yet; wait \
                    for that"
            .into());
    };
    let members = leader.members();
    let changed = members ^ (1 << server_of(id));
    match (has(members, server_of(id)), is_added) {
        (true, true) => return Err(format!("{} is a member already", letter(id))),
        (false, false) => {
            return Err(format!("{} is not a member, so it cannot be removed", letter(id)));
        }
        _ if changed == 0 => {
            return Err("the last server cannot be removed; add another one first".into());
        }
        _ => {}
    }
    if usize::from(id) == world.count() {
        world.add_node();
    }
    let count = changed.count_ones();
    let does = if is_added { "is added" } else { "is removed" };
    let text = format!(
        "The leader writes the new members into its log. A majority is now {} of {count}.",
        count / 2 + 1
    );
    world.log_node_event(Tone::Plain, id, does, &text);
    trail::move_on(world);
    world.run(from, |context| step(context, |server, out| server.change_members(changed, out)));
    Ok(())
}

/// The buttons that are always there, so that they keep their places during an election.
fn standing_offers(world: &World) -> Vec<ActionButton<Action>> {
    let leader = leader(world).map(|(id, _)| id);
    let (write, read) = if leader.is_some() {
        (Action::Write, Action::Read)
    } else {
        (Action::TryWrite, Action::TryRead)
    };
    let mut out = vec![ActionButton::new("Write a value", write, 'w')];
    if let Some(id) = leader.or_else(|| world.running().next().map(|(id, _)| id)) {
        let label = if leader.is_some() { "Crash the leader" } else { "Crash a server" };
        out.push(ActionButton::new(label, Action::Crash(u32::from(id) + 1), 'k'));
    }
    if !world.network.is_whole() {
        out.push(ActionButton::new("Heal the network", Action::Heal, 'h'));
    } else if world.count() > 1 {
        let half: Vec<_> = (0..world.count() as NodeId / 2).collect();
        out.push(ActionButton::new(
            "Partition the network",
            Action::Cut(side_of(&half, world.count())),
            'd',
        ));
    }
    out.push(ActionButton::new("Read the value", read, 'r'));
    let can_cut = world.network.is_whole() && world.count() > 1;
    if can_cut && let Some(id) = leader {
        let act = Action::Cut(side_of(&[id], world.count()));
        out.push(ActionButton {
            label: "Cut off the leader".into(),
            act,
            subject: None,
            key: None,
        });
    }
    out
}
