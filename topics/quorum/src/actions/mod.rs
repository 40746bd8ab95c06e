//! The user's actions: operations of clients, and faults of nodes and of the network.
//!
//! Each action is checked first. If it is impossible, it changes nothing, and its error is a
//! message for the user. Actions number nodes and clients from 1; the simulation counts from 0.

mod buttons;
mod network_faults;
mod node_faults;

use crate::change::Step;
use crate::client::{Origin, Request};
use crate::protocol::Protocol;
use crate::settings::{Action, MAX_FACTOR, SKEWED_NODE, Setting};
use crate::subjects::{self, key_name, parse_key};
use crate::types::*;
use crate::world::World;
use explainer::words::{no_such, within};
use explainer::{ActionButton, Actions, Assignment, Simulation, TextAction, Tone, impossible};
use sim::{MS, Micros};

impl Actions for World {
    const TEXT_ACTIONS: &'static [TextAction] = &[TextAction {
        label: "Nodes to cut off",
        hint: "write the nodes of one side, such as AB",
        act: "cut",
        is_main: false,
    }];

    /// While days are passing, most actions are postponed (see `agenda`).
    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        if self.must_wait(action) { self.postpone(at, action) } else { self.perform(at, action) }
    }

    /// Runs a copy ahead, to find when the action would no longer be postponed.
    fn ready_at(&self, now: Micros, action: &Action) -> Micros {
        let mut world = self.clone();
        let mut at = now;
        while world.must_wait(action)
            && let Some(next) = world.queue.next_at()
        {
            at = next;
            world.advance(at);
        }
        at
    }

    /// The picture has room for one write and one read.
    fn reason_to_wait(&self, now: Micros, action: &Action) -> Option<String> {
        if self.must_wait(action) {
            return Some("days are still passing".into());
        }
        let (kind, noun) = match action {
            Action::Write(..) | Action::Delete(..) => (OpKind::Write, "write"),
            Action::Read(..) => (OpKind::Read, "read"),
            _ => return None,
        };
        let previous = self.ops.iter().rev().find(|op| op.is_manual && op.kind == kind)?;
        if previous.completed.is_none() {
            return Some(format!("the previous {noun} is still under way"));
        }
        let has_messages = previous.messages.iter().any(|message| message.ends_at() >= now);
        has_messages.then(|| format!("messages of the previous {noun} are still on their way"))
    }

    /// Only one action overrides a setting: skewing the clock of the node that the setting skews.
    fn replaces(action: &Action, setting: Setting) -> bool {
        setting == Setting::ClockSkew
            && matches!(action, Action::Skew(number, _) if *number as usize == SKEWED_NODE + 1)
    }

    /// The values in effect, where an action or another setting has changed or limited them.
    fn present_values(&self) -> Vec<Assignment> {
        let settings = self.original_settings();
        let replicas = settings.replication_factor();
        let skew_ms = self.nodes.get(SKEWED_NODE).map_or(0, |node| node.skew / MS);
        vec![
            Setting::Nodes.to(self.nodes.len()),
            Setting::Replicas.to(settings.replicas.min(settings.nodes)),
            Setting::WriteQuorum.to(settings.write_quorum.min(replicas)),
            Setting::ReadQuorum.to(settings.read_quorum.min(replicas)),
            Setting::ClockSkew.to(skew_ms),
        ]
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        if self.has_postponed_actions() {
            self.with_postponed_actions().possible_actions()
        } else {
            self.possible_actions()
        }
    }
}

impl Protocol {
    pub(crate) fn perform(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        let needs_deletes = matches!(action, Action::Delete(..) | Action::Wait(_));
        if needs_deletes && !self.setup.settings.deletes {
            let why = "this run has no deletes; turn on the setting “Deletes and tombstones”";
            return Err(why.into());
        }

        let first_event = self.observer.next_event();
        match action {
            Action::Write(client, key) => self.start_operation(at, Request::Write, *client, key)?,
            Action::Read(client, key) => self.start_operation(at, Request::Read, *client, key)?,
            Action::Delete(client, key) => {
                self.start_operation(at, Request::Delete, *client, key)?;
            }
            Action::Via(client, node) => self.connect_client(at, *client, *node)?,
            Action::Crash(node) => self.crash_node(at, *node)?,
            Action::Restart(node) => self.restart_node(at, *node)?,
            Action::Wipe(node) => self.wipe_node(at, *node)?,
            Action::Slow(node, factor) => self.slow_node(at, *node, *factor)?,
            Action::Skew(node, ahead_ms) => self.skew_clock(at, *node, *ahead_ms)?,
            Action::CrashCentre(centre) => self.crash_centre(at, *centre)?,
            Action::RestartCentre(centre) => self.restart_centre(at, *centre)?,
            Action::Cut(side) => self.cut_network(at, side)?,
            Action::CutLink(a, b) => self.cut_link(at, *a, *b)?,
            Action::Heal => self.heal_network(at)?,
            Action::Hold(node) => self.hold_writes(at, self.node_id_of(*node)?)?,
            Action::Sync(from, to) => self.start_sync(at, *from, *to)?,
            Action::Wait(days) => self.let_days_pass(at, *days)?,
            Action::Factor(factor) => {
                let most = self.nodes.len().min(MAX_FACTOR) as u32;
                let factor = within(*factor, 1..=most, "the replication factor")?;
                self.plan_step(at, action, Step::Factor(factor as usize))?;
            }
            Action::Repair => self.plan_step(at, action, Step::Repair)?,
            Action::ReadLevel(word) => {
                let level = self.level_named(OpKind::Read, word)?;
                self.plan_step(at, action, Step::Level(OpKind::Read, level))?;
            }
            Action::WriteLevel(word) => {
                let level = self.level_named(OpKind::Write, word)?;
                self.plan_step(at, action, Step::Level(OpKind::Write, level))?;
            }
        }
        if affects_reach(action) {
            self.note_fault_in_change(at);
        }
        self.observer.note_action(action, first_event);

        // A fault may have destroyed the last copy of a write: on a disk, in a message or in the
        // memory of its coordinator.
        for key in self.keys() {
            self.check_durability(at, key);
        }
        Ok(())
    }

    fn start_operation(
        &mut self,
        at: Micros,
        request: Request,
        client: u32,
        key: &str,
    ) -> Result<(), String> {
        let client = self.client_id_of(client)?;
        let key = self.key_id_of(key)?;
        self.invoke(at, client, request, key, Origin::User);
        Ok(())
    }

    /// Makes a node the home and the coordinator of a client.
    fn connect_client(&mut self, at: Micros, client: u32, node: u32) -> Result<(), String> {
        let id = self.client_id_of(client)?;
        let node = self.node_id_of(node)?;
        let client_name = self.naming.client(id);
        let node_name = self.naming.node(node);

        let last_coordinator = self.setup.settings.coordinator_count() as NodeId - 1;
        if node > last_coordinator {
            let first = self.naming.node(0);
            let last = self.naming.node(last_coordinator);
            return Err(format!(
                "with vector clocks, only the nodes {first} to {last} can coordinate here"
            ));
        }
        let Some(client) = self.clients.get_mut(usize::from(id)) else {
            impossible!("`client_id_of` returns only clients that exist");
            return Ok(());
        };
        if client.home == node {
            return Err(format!("{client_name} uses {node_name} already"));
        }

        client.home = node;
        client.coordinator = node;
        client.first_op_since_move = Some(self.next_op);

        let head = format!("{client_name} connects to {node_name}.");
        let text = format!("This client sends its next request to {node_name}.");
        self.log_event(at, head, text, Tone::Plain, Some(subjects::client(id)));
        Ok(())
    }

    /// Starts one round of anti-entropy between two nodes.
    fn start_sync(&mut self, at: Micros, from: u32, to: u32) -> Result<(), String> {
        let from = self.node_id_of(from)?;
        let to = self.node_id_of(to)?;
        self.check_can_sync(from, to)?;

        let sender = self.naming.node(from);
        let receiver = self.naming.node(to);
        let head = format!("{sender} sends its Merkle tree to {receiver}.");
        let text = "The tree has a hash for each of 16 ranges of keys, and above them a hash for \
                    every two hashes.";
        self.log_event(at, head, text.into(), Tone::Plain, Some(subjects::node(from)));
        self.send_merkle_tree(at, from, to);
        Ok(())
    }

    fn check_can_sync(&self, a: NodeId, b: NodeId) -> Result<(), String> {
        if a == b {
            return Err("choose two different nodes to compare".into());
        }
        for node in [a, b] {
            if !self.is_up(node) {
                let name = self.naming.node(node);
                return Err(format!("{name} cannot compare its data, because it is down"));
            }
        }

        let obstacle = if !self.reaches(a, b) {
            "cannot compare their data, because the network between them is cut"
        } else if self.shared_keys(a, b).is_empty() {
            "have no key in common that they could compare"
        } else {
            return Ok(());
        };
        Err(format!("{} and {} {obstacle}", self.naming.node(a), self.naming.node(b)))
    }

    fn node_id_of(&self, number: u32) -> Result<NodeId, String> {
        Ok(index_of("node", number, self.nodes.len())? as NodeId)
    }

    fn client_id_of(&self, number: u32) -> Result<ClientId, String> {
        Ok(index_of("client", number, self.clients.len())? as ClientId)
    }

    fn key_id_of(&self, text: &str) -> Result<KeyId, String> {
        let keys = self.keys();
        if let Some(key) = parse_key(text)
            && keys.contains(&key)
        {
            return Ok(key);
        }

        let text = link::shorten(text);
        if keys.len() == 1 {
            return Err(format!("there is no key “{text}”, only x"));
        }
        let last = key_name(keys.end - 1);
        Err(format!("there is no key “{text}”: the keys are x to {last}"))
    }
}

/// Whether an action can change which replicas a client reaches, or what they store.
fn affects_reach(action: &Action) -> bool {
    use Action::*;
    matches!(
        action,
        Crash(_)
            | Restart(_)
            | Wipe(_)
            | CrashCentre(_)
            | RestartCentre(_)
            | Cut(_)
            | CutLink(..)
            | Heal
            | Via(..)
    )
}

/// Turns a number from 1 to `count` into an index. `noun` names what is counted, for the error.
fn index_of(noun: &str, number: u32, count: usize) -> Result<usize, String> {
    let index = (number as usize).checked_sub(1).filter(|index| *index < count);
    index.ok_or_else(|| no_such(noun, number, count))
}
