//! The buttons for the actions that are possible now. General buttons are always shown, and the
//! others only while the user has selected their client, key or node.

use crate::protocol::Protocol;
use crate::settings::Action;
use crate::subjects::{self, key_name};
use crate::types::*;
use cluster::side::side_of;
use draw::scene::Subject;
use explainer::ActionButton;

/// The number of the client that acts if the user has selected none. Actions count from 1.
const FIRST_CLIENT: u32 = 1;
const SLOWDOWN: u32 = 10;
const SKEW_MS: u32 = 50;

/// A list of buttons that is being built.
#[derive(Default)]
struct Buttons {
    list: Vec<ActionButton<Action>>,
    /// What must be selected for the next buttons to be shown; `None` for general buttons.
    subject: Option<Subject>,
}

impl Buttons {
    fn add(&mut self, label: String, act: Action) {
        self.list.push(ActionButton { label, act, subject: self.subject, key: None });
    }

    /// Adds a button that a key on the keyboard also triggers.
    fn add_with_key(&mut self, key: char, label: String, act: Action) {
        self.list.push(ActionButton { label, act, subject: self.subject, key: Some(key) });
    }
}

/// The number by which an action names a node or a client.
fn number_of(id: impl Into<u32>) -> u32 {
    id.into() + 1
}

impl Protocol {
    pub(super) fn possible_actions(&self) -> Vec<ActionButton<Action>> {
        let mut buttons = Buttons::default();
        self.add_operation_buttons(&mut buttons);
        self.add_crash_and_restart_buttons(&mut buttons);
        self.add_data_centre_buttons(&mut buttons);
        self.add_partition_button(&mut buttons);

        for client in self.client_ids() {
            buttons.subject = Some(subjects::client(client));
            self.add_client_buttons(&mut buttons, client);
        }
        if self.keys().len() > 1 {
            for key in self.keys() {
                buttons.subject = Some(subjects::key(key));
                self.add_key_buttons(&mut buttons, key);
            }
        }
        for (node, id) in self.nodes.iter().zip(0..) {
            buttons.subject = Some(subjects::node(id));
            self.add_node_buttons(&mut buttons, id, node);
        }
        buttons.list
    }

    /// The client that reads by default: the second one (Ben), unless there is only one.
    pub(crate) fn usual_reader(&self) -> ClientId {
        if self.clients.len() > 1 { 1 } else { 0 }
    }

    /// The client that the general “Read” button uses: the first one that a partition separates
    /// from the first node, or else the usual reader.
    pub(crate) fn next_reader(&self) -> ClientId {
        let is_cut_off = |client: &Client| self.partition.separates(0, client.home);
        if self.partition.side.is_some()
            && let Some(index) = self.clients.iter().position(is_cut_off)
        {
            return index as ClientId;
        }
        self.usual_reader()
    }

    /// Operations on the first key.
    fn add_operation_buttons(&self, buttons: &mut Buttons) {
        let value = self.naming.value_noun();
        let write = Action::Write(FIRST_CLIENT, key_name(0));
        let read = Action::Read(number_of(self.next_reader()), key_name(0));
        buttons.add_with_key('w', format!("Write a new {value}"), write);
        buttons.add_with_key('r', format!("Read the {value}"), read);

        if self.setup.settings.deletes {
            buttons.add(format!("Delete the {value}"), Action::Delete(FIRST_CLIENT, key_name(0)));
            buttons.add("A week passes".into(), Action::Wait(7));
        }
    }

    /// A crash and a restart that need no selected node.
    fn add_crash_and_restart_buttons(&self, buttons: &mut Buttons) {
        // The first key's replicas crash from the last one on, which spares the coordinators for as
        // long as possible. Those in the first client's data centre go first.
        let running = || self.replicas(0).iter().copied().filter(|id| self.is_up(*id));
        let last_local = running().rfind(|id| self.dc(*id) == self.dc_of_client(0));
        if let Some(victim) = last_local.or_else(|| running().next_back()) {
            let name = self.naming.node(victim);
            buttons.add(format!("Crash node {name}"), Action::Crash(number_of(victim)));
        }

        if let Some(crashed) = self.node_ids().find(|id| !self.is_up(*id)) {
            let name = self.naming.node(crashed);
            buttons.add(format!("Restart node {name}"), Action::Restart(number_of(crashed)));
        }
    }

    /// Moving the reading client between data centres, and losing or restoring the last centre.
    fn add_data_centre_buttons(&self, buttons: &mut Buttons) {
        let centres = self.setup.settings.data_centres;
        if centres == 1 {
            return;
        }

        // Node 1 is in data centre 1, and node 2 in data centre 2, so one number names both.
        let reader = self.usual_reader();
        let home_dc = self.client(reader).map_or(0, |client| self.dc(client.home));
        let destination = if home_dc == 0 { 2 } else { 1 };
        let label = format!("{} moves to centre {destination}", self.naming.client(reader));
        buttons.add(label, Action::Via(number_of(reader), destination));

        let last = centres as u32;
        let is_last_running = members(self.nodes_of_dc(centres - 1)).any(|node| self.is_up(node));
        if is_last_running {
            buttons.add(format!("Centre {last} fails"), Action::CrashCentre(last));
        } else {
            buttons.add(format!("Centre {last} comes back"), Action::RestartCentre(last));
        }
    }

    /// Heals the network, or cuts off the second data centre or else the first half of the nodes.
    fn add_partition_button(&self, buttons: &mut Buttons) {
        if !self.partition.is_fully_connected() {
            return buttons.add_with_key('h', "Heal the network".into(), Action::Heal);
        }

        let side: Vec<NodeId> = if self.setup.settings.data_centres > 1 {
            members(self.nodes_of_dc(1)).collect()
        } else {
            (0..self.nodes.len() as NodeId / 2).collect()
        };
        let cut = Action::Cut(side_of(&side, self.nodes.len()));
        buttons.add_with_key('d', "Partition the network".into(), cut);
    }

    fn add_client_buttons(&self, buttons: &mut Buttons, id: ClientId) {
        let name = self.naming.client(id);
        let value = self.naming.value_noun();
        let write = Action::Write(number_of(id), key_name(0));
        let read = Action::Read(number_of(id), key_name(0));
        buttons.add_with_key('w', format!("{name} writes a new {value}"), write);
        buttons.add_with_key('r', format!("{name} reads the {value}"), read);

        let home = self.client(id).map_or(0, |client| client.home);
        let next_node = (home + 1) % self.setup.settings.coordinator_count() as NodeId;
        let label = format!("{name} connects to {}", self.naming.node(next_node));
        buttons.add_with_key('g', label, Action::Via(number_of(id), number_of(next_node)));
    }

    fn add_key_buttons(&self, buttons: &mut Buttons, key: KeyId) {
        let value = self.naming.value_of(key);
        let write = Action::Write(FIRST_CLIENT, key_name(key));
        let read = Action::Read(FIRST_CLIENT, key_name(key));
        buttons.add_with_key('w', format!("Write {value}"), write);
        buttons.add_with_key('r', format!("Read {value}"), read);
    }

    fn add_node_buttons(&self, buttons: &mut Buttons, id: NodeId, node: &Node) {
        let name = self.naming.node(id);
        let number = number_of(id);

        if node.up {
            self.add_running_node_buttons(buttons, id, node);
        } else {
            buttons.add_with_key('b', format!("{name} comes back"), Action::Restart(number));
        }
        let label = format!("{name} comes back with an empty disk");
        buttons.add_with_key('e', label, Action::Wipe(number));

        if !self.holdable_writes(id).is_empty() {
            buttons.add_with_key('u', format!("Hold up the write to {name}"), Action::Hold(number));
        }
        if self.nodes.len() > 1 && self.partition.side.is_none() {
            let cut = Action::Cut(side_of(&[id], self.nodes.len()));
            buttons.add_with_key('x', format!("Cut {name} off"), cut);
        }
    }

    fn add_running_node_buttons(&self, buttons: &mut Buttons, id: NodeId, node: &Node) {
        let name = self.naming.node(id);
        let number = number_of(id);
        buttons.add_with_key('c', format!("{name} crashes"), Action::Crash(number));

        let (label, factor) = if node.slowdown == 1 {
            (format!("{name} becomes slow"), SLOWDOWN)
        } else {
            (format!("{name} is fast again"), 1)
        };
        buttons.add_with_key('l', label, Action::Slow(number, factor));

        let (label, ahead_ms) = if node.skew == 0 {
            (format!("{name}’s clock runs {SKEW_MS} ms ahead"), SKEW_MS)
        } else {
            (format!("{name}’s clock is set right"), 0)
        };
        buttons.add_with_key('k', label, Action::Skew(number, ahead_ms));

        if let Some(peer) = self.node_ids().find(|peer| self.check_can_sync(id, *peer).is_ok()) {
            let label = format!("{name} compares Merkle trees with {}", self.naming.node(peer));
            buttons.add_with_key('y', label, Action::Sync(number, number_of(peer)));
        }
    }
}
