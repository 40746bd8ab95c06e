//! The reader's actions: how each one changes the cluster, and which ones the page offers now.

use crate::client::Request;
use crate::protocol::Protocol;
use crate::settings::{Action, SKEWED_NODE, Setting};
use crate::subjects::{self, client, key_name, key_of, node};
use crate::types::*;
use crate::world::World;
use cluster::side::{Side, side_of};
use explainer::words::no_such;
use explainer::{ActionButton, Actions, Assignment, Simulation, TextAction, Tone, impossible};
use sim::{MS, Micros};
use std::rc::Rc;

impl Actions for World {
    const TEXT_ACTIONS: &'static [TextAction] = &[TextAction {
        label: "Nodes to cut off",
        hint: "write the nodes of one side, such as AB",
        act: "cut",
        is_main: false,
    }];

    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        if self.must_wait(action) { self.postpone(at, action) } else { self.perform(at, action) }
    }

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

    fn replaces(action: &Action, setting: Setting) -> bool {
        setting == Setting::ClockSkew
            && matches!(action, Action::Skew(number, _) if *number as usize == SKEWED_NODE + 1)
    }

    fn present_values(&self) -> Vec<Assignment> {
        let settings = &self.setup.settings;
        let replicas = settings.replication_factor();
        vec![
            Setting::Nodes.to(self.nodes.len()),
            Setting::Replicas.to(settings.replicas.min(settings.nodes)),
            Setting::WriteQuorum.to(settings.write_quorum.min(replicas)),
            Setting::ReadQuorum.to(settings.read_quorum.min(replicas)),
            Setting::ClockSkew.to(self.nodes.get(SKEWED_NODE).map_or(0, |node| node.skew / MS)),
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
    pub(super) fn perform(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        let event = self.observer.next_event();
        match action {
            Action::Write(client, key) => {
                let client = self.client_of(*client)?;
                let key = self.known_key(key)?;
                self.invoke(at, client, Request::Write, key, true);
            }
            Action::Read(client, key) => {
                let client = self.client_of(*client)?;
                let key = self.known_key(key)?;
                self.invoke(at, client, Request::Read, key, true);
            }
            Action::Crash(number) => self.crash_node(at, *number)?,
            Action::Restart(number) => self.restart_node(at, *number)?,
            Action::Wipe(number) => self.wipe_node(at, *number)?,
            Action::Slow(number, factor) => self.slow_node(at, *number, *factor)?,
            Action::Skew(number, ahead) => self.skew_clock(at, *number, *ahead)?,
            Action::Cut(side) => self.cut_network(at, side)?,
            Action::CutLink(a, b) => self.cut_link(at, *a, *b)?,
            Action::Heal => self.heal_network(at)?,
            Action::Sync(a, b) => self.start_sync(at, *a, *b)?,
            Action::CrashCentre(number) => self.crash_centre(at, *number)?,
            Action::RestartCentre(number) => self.restart_centre(at, *number)?,
            Action::Delete(..) | Action::Wait(_) if !self.setup.settings.deletes => {
                return Err("this run has no deletes; turn on the setting “Deletes and \
                            tombstones”"
                    .into());
            }
            Action::Delete(client, key) => {
                let client = self.client_of(*client)?;
                let key = self.known_key(key)?;
                self.invoke(at, client, Request::Delete, key, true);
            }
            Action::Wait(days) => self.let_days_pass(at, *days)?,
            Action::Hold(number) => self.hold(at, self.node_of(*number)?)?,
            Action::Via(who, to) => self.connect_client(at, *who, *to)?,
        }
        self.observer.note_action(action, event);
        Ok(())
    }

    fn crash_node(&mut self, at: Micros, number: u32) -> Result<(), String> {
        let id = self.node_of(number)?;
        if !self.is_up(id) {
            return Err(format!(
                "{} cannot crash, because it is down already",
                self.naming.node(id)
            ));
        }
        self.take_down(at, id);
        let text = "It keeps its disk, but forgets the operations that it was coordinating.".into();
        self.log_event(
            at,
            format!("{} crashes.", self.naming.node(id)),
            text,
            Tone::Bad,
            Some(node(id)),
        );
        Ok(())
    }

    fn restart_node(&mut self, at: Micros, number: u32) -> Result<(), String> {
        let id = self.node_of(number)?;
        if self.is_up(id) {
            return Err(format!("node {} is already running", self.naming.node(id)));
        }
        self.bring_up(id);
        let text = "It still has its disk, but has missed everything that was written while it \
                    was down."
            .into();
        self.log_event(
            at,
            format!("{} comes back.", self.naming.node(id)),
            text,
            Tone::Plain,
            Some(node(id)),
        );
        self.restarted(at, id);
        Ok(())
    }

    fn wipe_node(&mut self, at: Micros, number: u32) -> Result<(), String> {
        let id = self.node_of(number)?;
        if self.is_up(id) {
            self.take_down(at, id);
        }
        let hints = self.node(id).map_or(0, |node| node.hints.len());
        if let Some(node) = self.node_mut(id) {
            node.store.iter_mut().for_each(|held| *held = Rc::default());
            node.issued.iter_mut().for_each(|issued| *issued = Issued::default());
            node.hints.clear();
            node.wiped = Some(at);
            node.lamport = 0;
        }
        self.bring_up(id);
        let hints = if hints > 0 { " Its hints are gone, too." } else { "" };
        let head = format!("{} comes back with an empty disk.", self.naming.node(id));
        self.log_event(
            at,
            head,
            format!("It answers again, but has no data.{hints}"),
            Tone::Bad,
            Some(node(id)),
        );
        for key in 0..self.setup.replicas.len() {
            self.watch_stored(at, key as KeyId);
        }
        self.restarted(at, id);
        Ok(())
    }

    fn slow_node(&mut self, at: Micros, number: u32, factor: u32) -> Result<(), String> {
        let id = self.node_of(number)?;
        if !(1..=100).contains(&factor) {
            return Err(format!("the slowdown must be a factor from 1 to 100, not {factor}"));
        }
        if let Some(node) = self.node_mut(id) {
            node.slow = factor;
        }
        let (head, text) = match factor {
            1 => (
                format!("{} is back to its usual speed.", self.naming.node(id)),
                "Messages to and from it take their usual time.".into(),
            ),
            _ => (
                format!("{} becomes slow.", self.naming.node(id)),
                format!("Messages to and from it take {factor} times as long."),
            ),
        };
        self.log_event(at, head, text, Tone::Warn, Some(node(id)));
        Ok(())
    }

    fn skew_clock(&mut self, at: Micros, number: u32, ahead: u32) -> Result<(), String> {
        let id = self.node_of(number)?;
        if ahead > 10_000 {
            return Err(format!("a clock can be 0 to 10000 ms ahead, not {ahead}"));
        }
        if let Some(node) = self.node_mut(id) {
            node.skew = Micros::from(ahead) * MS;
        }
        let head = format!("The clock of {} is {ahead} ms ahead now.", self.naming.node(id));
        let text = "Writes that it coordinates get timestamps from the future.".into();
        let text = if ahead == 0 { "It is right again.".into() } else { text };
        self.log_event(at, head, text, Tone::Warn, Some(node(id)));
        Ok(())
    }

    fn read_side(&self, text: &str) -> Result<NodeSet, String> {
        let nodes = 0..self.nodes.len() as NodeId;
        // The kit reads letters only up to I, so it gets them as numbers.
        let node_named =
            |name: char| nodes.clone().find(|id| letter(*id).eq_ignore_ascii_case(&name));
        let lettered: Option<Vec<NodeId>> = text.chars().map(node_named).collect();
        let numbered =
            lettered.map(|ids| side_of(&members(set_of(&ids)).collect::<Vec<_>>(), nodes.len()));
        let side = Side::read(numbered.as_deref().unwrap_or(text), nodes.len())?;
        Ok(set_of(&nodes.filter(|id| side.has(*id)).collect::<Vec<_>>()))
    }

    fn cut_network(&mut self, at: Micros, side: &str) -> Result<(), String> {
        let side = self.read_side(side)?;
        if self.partition.side == Some(side) {
            return Err("the network is already partitioned in this way".into());
        }
        self.partition.side = Some(side);
        self.partition.since = at;
        self.lose_cut_messages(at);
        let head = "The network is partitioned.".into();
        let text = format!(
            "The network cuts {} off from the rest. Each client stays on the side of its node.",
            self.naming.nodes(side)
        );
        self.log_event(at, head, text, Tone::Bad, None);
        self.update_silence(at);
        Ok(())
    }

    fn cut_link(&mut self, at: Micros, a: u32, b: u32) -> Result<(), String> {
        let a = self.node_of(a)?;
        let b = self.node_of(b)?;
        let link = (a.min(b), a.max(b));
        if a == b {
            return Err(
                "both ends of the link are the same node; choose two different nodes".into()
            );
        }
        if self.partition.links.contains(&link) {
            return Err(format!(
                "{} and {} are cut off from each other already",
                self.naming.node(a),
                self.naming.node(b)
            ));
        }
        self.partition.links.push(link);
        self.partition.since = at;
        self.lose_cut_messages(at);
        let text = "Both nodes still reach all other nodes.".into();
        let head =
            format!("The link between {} and {} is cut.", self.naming.node(a), self.naming.node(b));
        self.log_event(at, head, text, Tone::Bad, None);
        self.update_silence(at);
        Ok(())
    }

    fn heal_network(&mut self, at: Micros) -> Result<(), String> {
        if self.partition.is_fully_connected() {
            return Err("the network is not partitioned".into());
        }
        self.partition = Partition { since: at, ..Partition::default() };
        let text = "Lost messages stay lost, unless they are sent again.".into();
        self.log_event(at, "The network has healed.".into(), text, Tone::Plain, None);
        self.update_silence(at);
        Ok(())
    }

    fn start_sync(&mut self, at: Micros, a: u32, b: u32) -> Result<(), String> {
        let a = self.node_of(a)?;
        let b = self.node_of(b)?;
        self.can_sync(a, b)?;
        let head =
            format!("{} sends its Merkle tree to {}.", self.naming.node(a), self.naming.node(b));
        let text = "The tree has a hash for each of 16 ranges of keys, and above them a hash for \
                    every two hashes."
            .into();
        self.log_event(at, head, text, Tone::Plain, Some(node(a)));
        self.sync(at, a, b);
        Ok(())
    }

    fn connect_client(&mut self, at: Micros, who: u32, to: u32) -> Result<(), String> {
        let who = self.client_of(who)?;
        let to = self.node_of(to)?;
        let last = self.setup.settings.coordinator_count() as NodeId - 1;
        if to > last {
            return Err(format!(
                "with vector clocks, only the nodes {} to {} can coordinate here",
                self.naming.node(0),
                self.naming.node(last)
            ));
        }
        let Some(client) = self.clients.get_mut(usize::from(who)) else {
            impossible!("`client_of` returns only clients that exist");
            return Ok(());
        };
        if client.home == to {
            return Err(format!(
                "{} uses {} already",
                self.naming.client(who),
                self.naming.node(to)
            ));
        }
        client.home = to;
        client.coordinator = to;
        client.first_op_since_move = Some(self.next_op);
        let head = format!("{} connects to {}.", self.naming.client(who), self.naming.node(to));
        let text = format!(
            "From now on {} coordinates the operations of this client.",
            self.naming.node(to)
        );
        self.log_event(at, head, text, Tone::Plain, Some(subjects::client(who)));
        Ok(())
    }

    fn possible_actions(&self) -> Vec<ActionButton<Action>> {
        let offer =
            |label: String, act: Action, subject, key| ActionButton { label, act, subject, key };
        let value = self.naming.value_noun();
        let mut out = vec![
            offer(format!("Write a new {value}"), Action::Write(1, "x".into()), None, Some('w')),
            offer(
                format!("Read the {value}"),
                Action::Read(u32::from(self.next_reader()) + 1, "x".into()),
                None,
                Some('r'),
            ),
        ];
        if self.setup.settings.deletes {
            out.push(offer(
                format!("Delete the {value}"),
                Action::Delete(1, "x".into()),
                None,
                None,
            ));
            out.push(offer("A week passes".into(), Action::Wait(7), None, None));
        }
        out.extend(self.replica_offers());
        out.extend(
            self.data_centre_offers().into_iter().map(|(label, act)| offer(label, act, None, None)),
        );
        let half: Vec<NodeId> = match self.setup.settings.data_centres {
            2.. => members(self.nodes_of_dc(1)).collect(),
            _ => (0..self.nodes.len() as NodeId / 2).collect(),
        };
        if self.partition.is_fully_connected() {
            out.push(offer(
                "Partition the network".into(),
                Action::Cut(side_of(&half, self.nodes.len())),
                None,
                Some('d'),
            ));
        } else {
            out.push(offer("Heal the network".into(), Action::Heal, None, Some('h')));
        }
        for id in 0..self.clients.len() as ClientId {
            let subject = Some(client(id));
            let number = u32::from(id) + 1;
            let name = self.naming.client(id);
            out.push(offer(
                format!("{name} writes a new {value}"),
                Action::Write(number, "x".into()),
                subject,
                Some('w'),
            ));
            out.push(offer(
                format!("{name} reads the {value}"),
                Action::Read(number, "x".into()),
                subject,
                Some('r'),
            ));
            let home = self.clients.get(usize::from(id)).map_or(0, |client| client.home);
            let next = (usize::from(home) + 1) % self.setup.settings.coordinator_count();
            let label = format!("{name} connects to {}", self.naming.node(next as NodeId));
            out.push(offer(label, Action::Via(number, next as u32 + 1), subject, Some('g')));
        }
        let keys = if self.setup.replicas.len() > 1 { self.setup.replicas.len() } else { 0 };
        for id in 0..keys as KeyId {
            let subject = Some(subjects::key(id));
            let name = key_name(id);
            let what = self.naming.value_of(id);
            out.push(offer(
                format!("Write {what}"),
                Action::Write(1, name.clone()),
                subject,
                Some('w'),
            ));
            out.push(offer(format!("Read {what}"), Action::Read(1, name), subject, Some('r')));
        }
        for (state, id) in self.nodes.iter().zip(0..) {
            let subject = Some(node(id));
            let number = u32::from(id) + 1;
            let name = self.naming.node(id);
            if state.up {
                out.push(offer(
                    format!("{name} crashes"),
                    Action::Crash(number),
                    subject,
                    Some('c'),
                ));
                let (label, factor) = match state.slow {
                    1 => (format!("{name} becomes slow"), 10),
                    _ => (format!("{name} is fast again"), 1),
                };
                out.push(offer(label, Action::Slow(number, factor), subject, Some('l')));
                let (label, ahead) = match state.skew {
                    0 => (format!("{name}’s clock runs 50 ms ahead"), 50),
                    _ => (format!("{name}’s clock is set right"), 0),
                };
                out.push(offer(label, Action::Skew(number, ahead), subject, Some('k')));
                let other =
                    (0..self.nodes.len() as NodeId).find(|other| self.can_sync(id, *other).is_ok());
                if let Some(other) = other {
                    let label =
                        format!("{name} compares Merkle trees with {}", self.naming.node(other));
                    out.push(offer(
                        label,
                        Action::Sync(number, u32::from(other) + 1),
                        subject,
                        Some('y'),
                    ));
                }
            } else {
                out.push(offer(
                    format!("{name} comes back"),
                    Action::Restart(number),
                    subject,
                    Some('b'),
                ));
            }
            out.push(offer(
                format!("{name} comes back with an empty disk"),
                Action::Wipe(number),
                subject,
                Some('e'),
            ));
            if !self.holdable(id).is_empty() {
                out.push(offer(
                    format!("Hold up the write to {name}"),
                    Action::Hold(number),
                    subject,
                    Some('u'),
                ));
            }
            if self.nodes.len() > 1 && self.partition.side.is_none() {
                out.push(offer(
                    format!("Cut {name} off"),
                    Action::Cut(side_of(&[id], self.nodes.len())),
                    subject,
                    Some('x'),
                ));
            }
        }
        out
    }

    /// Crashes and restarts that need no selected node. The mug's replicas in Ann's data centre go
    /// first, from the last one on, which spares the coordinators for as long as possible.
    fn replica_offers(&self) -> impl Iterator<Item = ActionButton<Action>> {
        let running = || self.replicas(0).iter().copied().filter(|id| self.is_up(*id));
        let victim = running()
            .rfind(|id| self.dc(*id) == self.dc_of_client(0))
            .or_else(|| running().next_back());
        let crashed = (0..self.nodes.len() as NodeId).find(|id| !self.is_up(*id));
        let crash = victim.map(|id| {
            (format!("Crash node {}", self.naming.node(id)), Action::Crash(u32::from(id) + 1))
        });
        let restart = crashed.map(|id| {
            (format!("Restart node {}", self.naming.node(id)), Action::Restart(u32::from(id) + 1))
        });
        crash.into_iter().chain(restart).map(|(label, act)| ActionButton {
            label,
            act,
            subject: None,
            key: None,
        })
    }

    /// Ben, unless Ann is the only client.
    pub(crate) fn usual_reader(&self) -> ClientId {
        ClientId::from(self.clients.len() > 1)
    }

    /// The first client that a partition separates from the first node, or else the usual reader.
    pub(crate) fn next_reader(&self) -> ClientId {
        let cut_off = self
            .partition
            .side
            .and_then(|_| self.clients.iter().position(|it| self.partition.parts(0, it.home)));
        cut_off.map_or(self.usual_reader(), |client| client as ClientId)
    }

    /// The labels and actions that move the reader between data centres, and that lose the last
    /// centre or restore it.
    fn data_centre_offers(&self) -> Vec<(String, Action)> {
        let last = self.setup.settings.data_centres;
        if last == 1 {
            return Vec::new();
        }
        let reader = self.usual_reader();
        let home = self.clients.get(usize::from(reader)).map_or(0, |client| self.dc(client.home));
        // Node 1 is in data centre 1, and node 2 in data centre 2.
        let to = if home == 0 { 2 } else { 1 };
        let moving = (
            format!("{} moves to centre {to}", self.naming.client(reader)),
            Action::Via(u32::from(reader) + 1, to),
        );
        let losing = if members(self.nodes_of_dc(last - 1)).any(|node| self.is_up(node)) {
            (format!("Centre {last} fails"), Action::CrashCentre(last as u32))
        } else {
            (format!("Centre {last} comes back"), Action::RestartCentre(last as u32))
        };
        vec![moving, losing]
    }

    pub(crate) fn nodes_of_dc(&self, dc: usize) -> NodeSet {
        (0..self.nodes.len() as NodeId)
            .filter(|node| self.dc(*node) == dc)
            .fold(0, |set, node| set | 1 << node)
    }

    /// The nodes of a data centre that are running, or those that are down.
    fn nodes_of_centre(&self, number: u32, are_up: bool) -> Result<Vec<NodeId>, String> {
        let centres = self.setup.settings.data_centres;
        let dc = number.checked_sub(1).map(|dc| dc as usize).filter(|dc| *dc < centres);
        let dc = dc.ok_or_else(|| no_such("data centre", number, centres))?;
        let nodes: Vec<_> =
            members(self.nodes_of_dc(dc)).filter(|node| self.is_up(*node) == are_up).collect();
        if nodes.is_empty() {
            let state = if are_up { "down" } else { "running" };
            return Err(format!("all nodes of data centre {number} are {state} already"));
        }
        Ok(nodes)
    }

    fn crash_centre(&mut self, at: Micros, number: u32) -> Result<(), String> {
        let nodes = self.nodes_of_centre(number, true)?;
        nodes.iter().for_each(|node| self.take_down(at, *node));
        let text = format!(
            "That takes down {}. The disks are out of reach, but not lost.",
            self.naming.nodes(set_of(&nodes))
        );
        self.log_event(at, format!("Data centre {number} fails."), text, Tone::Bad, None);
        Ok(())
    }

    fn restart_centre(&mut self, at: Micros, number: u32) -> Result<(), String> {
        let nodes = self.nodes_of_centre(number, false)?;
        let text = "Its nodes have missed everything that was written while they were down.".into();
        self.log_event(at, format!("Data centre {number} comes back."), text, Tone::Plain, None);
        nodes.iter().for_each(|node| self.bring_up(*node));
        nodes.iter().for_each(|node| self.restarted(at, *node));
        Ok(())
    }

    fn node_of(&self, number: u32) -> Result<NodeId, String> {
        match number.checked_sub(1).filter(|id| (*id as usize) < self.nodes.len()) {
            Some(id) => Ok(id as NodeId),
            None => Err(no_such("node", number, self.nodes.len())),
        }
    }

    fn client_of(&self, number: u32) -> Result<ClientId, String> {
        match number.checked_sub(1).filter(|id| (*id as usize) < self.clients.len()) {
            Some(id) => Ok(id as ClientId),
            None => Err(no_such("client", number, self.clients.len())),
        }
    }

    fn known_key(&self, text: &str) -> Result<KeyId, String> {
        let keys = self.setup.replicas.len();
        key_of(text).filter(|key| usize::from(*key) < keys).ok_or_else(|| match keys {
            1 => format!("there is no key “{}”, only x", link::shorten(text)),
            _ => {
                format!(
                    "there is no key “{}”: the keys are x to {}",
                    link::shorten(text),
                    key_name(keys as KeyId - 1)
                )
            }
        })
    }

    fn take_down(&mut self, at: Micros, id: NodeId) {
        if let Some(node) = self.node_mut(id) {
            node.up = false;
            node.dead = 0;
            node.silent.iter_mut().for_each(|silent| *silent = None);
        }
        self.orphan_operations(id);
        self.update_silence(at);
    }

    fn bring_up(&mut self, id: NodeId) {
        if let Some(node) = self.node_mut(id) {
            node.up = true;
        }
    }

    fn can_sync(&self, a: NodeId, b: NodeId) -> Result<(), String> {
        match () {
            _ if a == b => Err("choose two different nodes to compare".into()),
            _ if !self.is_up(a) => {
                Err(format!("{} cannot compare its data, because it is down", self.naming.node(a)))
            }
            _ if !self.is_up(b) => {
                Err(format!("{} cannot compare its data, because it is down", self.naming.node(b)))
            }
            _ if !self.reaches(a, b) => Err(format!(
                "{} and {} cannot compare their data, because the network between them is cut",
                self.naming.node(a),
                self.naming.node(b)
            )),
            _ if self.shared_keys(a, b).is_empty() => Err(format!(
                "{} and {} have no key in common that they could compare",
                self.naming.node(a),
                self.naming.node(b)
            )),
            _ => Ok(()),
        }
    }
}
