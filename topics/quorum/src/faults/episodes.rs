//! The requests and faults from which “Try to break it” draws its runs.
//!
//! An *episode* is a short list of *moves*: actions, each with a range for its random delay after
//! the previous one. All episodes concern the first key, whose replicas are the first N nodes, and
//! the first two clients, Ann and Ben.

use super::{read_quorum, write_quorum};
use crate::naming::Naming;
use crate::protocol::HOP;
use crate::settings::{Action, Settings};
use crate::subjects::{self, key_name};
use crate::types::{ClientId, NodeId};
use cluster::side::side_of;
use explainer::Names;
use explainer::faults::{Episode, FaultKind, Move};
use sim::{MS, Micros};
use std::ops::Range;

const ANN: ClientId = 0;
/// The usual duration of a request within one data centre.
const LOCAL_REQUEST: Micros = 30 * MS;
const REQUESTS_IN_WINDOW: Micros = 16;
const SLOWDOWN: u32 = 100;
const CLOCK_ERROR_MS: u32 = 500;

pub struct Episodes<'a> {
    settings: &'a Settings,
    naming: Naming,
    /// The usual duration of a request that waits for the farthest replica.
    request_time: Micros,
}

impl<'a> Episodes<'a> {
    pub fn new(settings: &'a Settings, names: &Names) -> Self {
        let one_way = settings.delay_to_other_dcs() + settings.extra_delay();
        let request_time = LOCAL_REQUEST + 2 * one_way;
        Episodes { settings, naming: Naming::new(settings, names), request_time }
    }

    /// The time in which episodes begin.
    pub fn window(&self) -> Range<Micros> {
        0..REQUESTS_IN_WINDOW * self.request_time
    }

    /// Episodes without faults, in which a read closely follows one of Ann's writes.
    pub fn workload(&self) -> Vec<Episode> {
        let mut episodes = Vec::new();
        for client in self.clients() {
            let early_read = self.read(client).after(HOP..self.request_time);
            episodes.push(vec![self.write(ANN), early_read.clone()]);
            episodes.push(vec![self.write(client), self.write(ANN), early_read]);
        }
        episodes
    }

    pub fn faults(&self) -> Vec<FaultKind> {
        let by_default = |name, episodes| FaultKind { name, is_default: true, episodes };
        let optional = |name, episodes| FaultKind { name, is_default: false, episodes };
        vec![
            by_default("crashes", self.for_each_replica(Self::crashes)),
            by_default("network cuts", self.cuts()),
            by_default("slow nodes", self.for_each_replica(Self::slowdowns)),
            by_default("delayed writes", self.for_each_replica(Self::delayed_writes)),
            optional("lost disks", self.for_each_replica(Self::lost_disks)),
            optional("wrong clocks", self.for_each_replica(Self::wrong_clocks)),
        ]
    }

    fn for_each_replica(&self, episodes: fn(&Self, NodeId) -> Vec<Episode>) -> Vec<Episode> {
        let replicas = 0..self.settings.replication_factor() as NodeId;
        replicas.flat_map(|node| episodes(self, node)).collect()
    }

    fn crashes(&self, node: NodeId) -> Vec<Episode> {
        let crash = self.fault(node, Action::Crash, "crashes");
        let restart = self.recovery(node, Action::Restart, "restarts");
        self.requests_around(crash, restart)
    }

    fn slowdowns(&self, node: NodeId) -> Vec<Episode> {
        let slow = self.fault(node, |number| Action::Slow(number, SLOWDOWN), "slows down");
        let fast = self.recovery(node, |number| Action::Slow(number, 1), "recovers");
        self.requests_around(slow, fast)
    }

    fn wrong_clocks(&self, node: NodeId) -> Vec<Episode> {
        let ahead = self.fault(node, |number| Action::Skew(number, CLOCK_ERROR_MS), "runs ahead");
        let on_time = self.recovery(node, |number| Action::Skew(number, 0), "is on time");
        self.requests_around(ahead, on_time)
    }

    /// The write is held up just as the coordinator sends it, one hop after the request.
    fn delayed_writes(&self, node: NodeId) -> Vec<Episode> {
        let hold = self.fault(node, Action::Hold, "must wait").after(HOP..HOP);
        self.between_write_and_reads(&[hold])
    }

    /// This node alone loses its disk, or all nodes up to it do.
    fn lost_disks(&self, node: NodeId) -> Vec<Episode> {
        let wipe =
            |node| self.fault(node, Action::Wipe, "loses disk").after(HOP..self.request_time);
        let several_wipes: Vec<_> = (0..=node).map(wipe).collect();

        let mut episodes = self.between_write_and_reads(&[wipe(node)]);
        episodes.extend(self.between_write_and_reads(&several_wipes));
        episodes
    }

    fn cuts(&self) -> Vec<Episode> {
        let cuts: Vec<_> = self.sides().iter().map(|side| self.cut(side)).collect();
        let mut episodes = Vec::new();
        for cut in &cuts {
            let heal = Move::ordinary(Action::Heal, "Network heals");
            episodes.extend(self.requests_around(cut.clone(), heal));

            // The partition shifts, and shifts back.
            for other_cut in cuts.iter().filter(|other_cut| *other_cut != cut) {
                for reader in self.clients() {
                    episodes.push(vec![
                        cut.clone(),
                        self.write(ANN),
                        other_cut.clone(),
                        self.read(reader),
                        cut.clone(),
                        self.read(reader),
                    ]);
                }
            }
        }
        episodes
    }

    /// The sides that a partition can cut off: Ann's node, a write quorum with it, a read quorum
    /// without it, and each data centre.
    fn sides(&self) -> Vec<Vec<NodeId>> {
        let node_count = self.settings.node_count();
        let centres = self.settings.data_centres;
        // Nodes are dealt out to the data centres in turn.
        let nodes_of_dc = |dc: usize| (dc as NodeId..node_count as NodeId).step_by(centres);

        // Takes nodes one data centre after the other, and always leaves one for the other side.
        let side_from = |first: usize, size: usize| -> Vec<NodeId> {
            let by_centre = (0..centres).flat_map(nodes_of_dc);
            by_centre.skip(first).take(size.min(node_count - 1)).collect()
        };

        let mut sides = vec![
            side_from(0, 1),
            side_from(0, write_quorum(self.settings)),
            side_from(1, read_quorum(self.settings)),
        ];
        if centres > 1 {
            sides.extend((0..centres).map(|dc| nodes_of_dc(dc).collect()));
        }
        for side in &mut sides {
            side.sort_unstable();
        }
        sides
    }

    /// Episodes with requests before, during and after a fault.
    fn requests_around(&self, fault: Move, recovery: Move) -> Vec<Episode> {
        let fault = fault.after(self.pause());
        let recovery = recovery.after(self.pause());
        let detection_time = self.settings.dead_after.micros();

        let mut episodes = Vec::new();
        for reader in self.clients() {
            // Ann writes during the fault: at once, or as soon as it has been detected.
            for wait in [0, detection_time] {
                for ending in self.endings(reader, &fault, &recovery) {
                    let mut episode = vec![fault.clone(), just_after(wait, self.write(ANN))];
                    episode.extend(ending);
                    episodes.push(episode);
                }
            }

            // The fault comes between two reads.
            let late_read = just_after(detection_time, self.read(reader));
            episodes.push(vec![self.write(ANN), self.read(reader), fault.clone(), late_read]);

            // The fault lasts from before a delete until after its grace period.
            if self.settings.deletes {
                let wait = Action::Wait(self.settings.grace_days + 1);
                episodes.push(vec![
                    self.write(ANN),
                    fault.clone(),
                    self.request(ANN, Action::Delete, "deletes"),
                    Move::ordinary(wait, "Days pass").after(self.pause()),
                    recovery.clone(),
                    self.read(reader),
                ]);
            }
        }
        episodes
    }

    /// What can follow a write during a fault.
    fn endings(&self, reader: ClientId, fault: &Move, recovery: &Move) -> [Vec<Move>; 4] {
        let recovery_after_timeout = just_after(self.settings.timeout.micros(), recovery.clone());
        // The fault returns only after a longer pause, because a read that finds different digests
        // needs a second round.
        let relapse = fault.clone().after(2 * self.request_time..3 * self.request_time);
        [
            vec![self.read(reader), recovery.clone(), self.read(reader)],
            vec![self.read(reader), self.ann_reconnects(), self.read(ANN)],
            vec![recovery_after_timeout, just_after(0, self.read(reader))],
            vec![recovery.clone(), self.read(ANN), relapse, self.ann_reconnects(), self.read(ANN)],
        ]
    }

    /// For each client, an episode of Ann's write, these faults, and two reads by that client.
    fn between_write_and_reads(&self, faults: &[Move]) -> Vec<Episode> {
        let episode = |reader| {
            let mut episode = vec![self.write(ANN)];
            episode.extend_from_slice(faults);
            episode.extend([self.read(reader), self.read(reader)]);
            episode
        };
        self.clients().map(episode).collect()
    }
}

// Single moves.
impl Episodes<'_> {
    /// Ann, and Ben if there is a second client.
    fn clients(&self) -> Range<ClientId> {
        0..self.settings.clients.min(2) as ClientId
    }

    /// A delay that is usually long enough for the previous request to end.
    fn pause(&self) -> Range<Micros> {
        self.request_time..self.request_time * 3 / 2
    }

    fn write(&self, client: ClientId) -> Move {
        self.request(client, Action::Write, "writes")
    }

    fn read(&self, client: ClientId) -> Move {
        self.request(client, Action::Read, "reads")
    }

    /// `action` takes the client's number and the key's name.
    fn request(&self, client: ClientId, action: fn(u32, String) -> Action, verb: &str) -> Move {
        let action = action(u32::from(client) + 1, key_name(0));
        let label = format!("{} {verb}", self.naming.client(client));
        Move::ordinary(action, label).about(subjects::client(client)).after(self.pause())
    }

    /// Ann turns from node 1 to the next node in her data centre.
    fn ann_reconnects(&self) -> Move {
        let next_node = 1 + self.settings.data_centres as u32;
        let action = Action::Via(u32::from(ANN) + 1, next_node);
        let label = format!("{} moves", self.naming.client(ANN));
        Move::ordinary(action, label).about(subjects::client(ANN)).after(self.pause())
    }

    /// `action` takes the node's number.
    fn fault(&self, node: NodeId, action: fn(u32) -> Action, verb: &str) -> Move {
        let label = format!("{} {verb}", self.naming.node(node));
        Move::fault(action(u32::from(node) + 1), label).about(subjects::node(node))
    }

    fn recovery(&self, node: NodeId, action: fn(u32) -> Action, verb: &str) -> Move {
        Move { is_fault: false, ..self.fault(node, action, verb) }
    }

    fn cut(&self, side: &[NodeId]) -> Move {
        let action = Action::Cut(side_of(side, self.settings.node_count()));
        let subject = side.first().copied().map(subjects::node);
        Move { subject, ..Move::fault(action, "Network cut") }.after(self.pause())
    }
}

/// Delays a move by a few ms more than `wait`.
fn just_after(wait: Micros, step: Move) -> Move {
    step.after(wait + 2 * HOP..wait + 4 * HOP)
}
