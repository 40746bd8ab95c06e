//! Chooses what a frame of the picture shows: its form, the key, one write and one read, and the
//! nodes. The modules that draw all get this [`Shown`].
//!
//! An operation is *manual* if the user started it, and random otherwise. A `NodeSet` is a bit
//! mask, and `op.counted` is the set of replicas whose answers made up the operation's quorum.

use super::{Extra, highlight, looks};
use crate::model::entry::Entry;
use crate::observer::event_texts::kind_text;
use crate::promise::Overlap;
use crate::subjects;
use crate::subjects::SubjectKind;
use crate::types::*;
use crate::world::World;
use draw::scene::Subject;
use draw::scene::Token;
use explainer::View;
use sim::Micros;
use sketch::Look;

/// With more random operations a second, they overlap too much to be followed one by one.
const MOST_SINGLE_LOAD: u64 = 20;
/// A larger cluster shows only the nodes that matter to one key.
const MOST_NODES_IN_FULL: usize = 9;

#[derive(Clone, Copy, PartialEq)]
pub enum Form {
    /// One write and one read, each with its quorum.
    Single,
    /// All operations as dots.
    Crowd,
    /// The comparison of two Merkle trees.
    Tree,
}

#[derive(Clone, Copy)]
pub struct Shown<'a> {
    pub world: &'a World,
    pub view: &'a View,
    pub at: Micros,
    pub form: Form,
    pub key: KeyId,
    pub write: Option<&'a Op>,
    /// The write before `write`, if it is another client's.
    pub rival: Option<&'a Op>,
    pub read: Option<&'a Op>,
    /// The length to which the note shortens custom names.
    pub name_letters: usize,
}

impl<'a> Shown<'a> {
    pub fn new(world: &'a World, at: Micros, view: &'a View) -> Shown<'a> {
        let key = highlight::key_shown(world, view);
        let mut shown = Shown {
            world,
            view,
            at,
            form: Form::Single,
            key,
            write: None,
            rival: None,
            read: None,
            name_letters: usize::MAX,
        };

        let leads_to_op = |message: &Subject| {
            matches!(SubjectKind::of(*message), Some(SubjectKind::Message | SubjectKind::Client))
        };
        let focus = view.focus.filter(|subject| highlight::names_op(*subject));
        let follow =
            view.follow.filter(|subject| highlight::names_op(*subject) || leads_to_op(subject));
        // A click on a client or a message singles out a random operation. The user's own stay in
        // their order.
        let pointed = focus.or(follow).and_then(|subject| {
            highlight::op_of(world, subject)
                .filter(|op| !op.is_manual || highlight::names_op(subject))
        });
        let manual = shown
            .latest(&|op| op.is_manual)
            .filter(|op| op.pending_events > 0 || op.id + 1 == world.next_op);

        let is_busy = world.setup.settings.total_load() > MOST_SINGLE_LOAD;
        if shown.has_part(Extra::Tree) || (pointed.is_none() && shown.has_just_compared()) {
            shown.form = Form::Tree;
        } else if is_busy && pointed.or(manual).is_none() {
            shown.form = Form::Crowd;
        } else if let Some(op) = pointed.or(manual).or_else(|| shown.latest(&|_| true)) {
            shown.centre_on(op, is_busy);
            if pointed.is_none() && shown.read.is_some_and(|read| shown.is_outdated(read)) {
                shown.read = None;
            }
        }
        shown
    }

    /// Whether a finished read would be misleading, or in the way, after what has happened since.
    fn is_outdated(&self, read: &Op) -> bool {
        let world = self.world;
        let has_succeeded = read.outcome == Some(Outcome::Ok);
        // Its quorum would seem to have a dead replica.
        if has_succeeded && read.counted & world.nodes_down() != 0 {
            return true;
        }
        let Some(end) = read.completed else { return false };

        // Hints are drawn where the read's wires are.
        let hint = self
            .background()
            .find(|message| message.kind == MessageKind::Replay && message.lost.is_none());
        let hides_hint = hint.is_some_and(|hint| end < hint.sent && hint.arrives <= self.at);
        // The reader's desk should show where the next read will go.
        let has_moved = world.has_moved_since(read.client, read.id);
        // Its responses would seem to cross the partition.
        let crosses_cut =
            members(read.counted).any(|node| world.partition.separates(read.coordinator, node));
        let predates_cut = has_succeeded && (end <= world.partition.since || crosses_cut);
        hides_hint || has_moved || predates_cut
    }

    /// Shows `op` together with the operation of the other kind that it is related to.
    fn centre_on(&mut self, op: &'a Op, is_busy: bool) {
        self.key = op.key;
        let before = |kind, id| self.latest(&|op| op.kind == kind && op.id < id);
        let (write, read) = match op.kind {
            OpKind::Write => {
                let overlaps =
                    |read: &&Op| !is_busy && read.completed.is_none_or(|end| end > op.invoked);
                (Some(op), before(OpKind::Read, op.id).filter(overlaps))
            }
            OpKind::Read if is_busy => (
                self.latest(&|entry| {
                    entry.kind == OpKind::Write && entry.value == self.world.freshness(op).newest
                }),
                Some(op),
            ),
            OpKind::Read => (before(OpKind::Write, op.id), Some(op)),
        };
        let rival = write.and_then(|write| {
            self.latest(&|op| op.id < write.id)
                .filter(|op| op.kind == write.kind && op.is_manual && op.client != write.client)
        });
        self.write = write;
        self.read = read;
        self.rival = rival;
    }

    /// The latest operation on the shown key that fits.
    pub fn latest(&self, fits: &dyn Fn(&Op) -> bool) -> Option<&'a Op> {
        self.world.ops.iter().rev().map(|op| &**op).find(|op| op.key == self.key && fits(op))
    }

    /// The messages of hints and anti-entropy that are on their way, or were sent since the latest
    /// operation began.
    pub fn background(&self) -> impl Iterator<Item = &'a Message> {
        let since = self.world.ops.back().map_or(0, |op| op.invoked);
        let at = self.at;
        self.world
            .background
            .iter()
            .rev()
            .map(|message| &**message)
            .filter(move |message| message.sent >= since || message.is_in_flight(at))
    }

    fn has_just_compared(&self) -> bool {
        self.world.setup.settings.anti_entropy_interval.is_zero()
            && self.background().any(|message| message.kind == MessageKind::Merkle)
    }

    /// The later one of the write and the read.
    pub fn last_op(&self) -> Option<&'a Op> {
        self.read.filter(|read| self.write.is_none_or(|write| write.id < read.id)).or(self.write)
    }

    /// “Ben’s read”.
    pub fn op_name(&self, op: &Op) -> String {
        let kind = if self.world.is_delete(op.value) { "delete" } else { kind_text(op.kind) };
        let number = self.read_number(op).map(|number| format!(" {number}")).unwrap_or_default();
        format!("{}’s {kind}{number}", self.client_name(op.client))
    }

    /// “#2”, from the user's second read by a client on. Writes need no number, because their
    /// prices differ.
    pub fn read_number(&self, op: &Op) -> Option<String> {
        let is_counted = |other: &Op| {
            other.is_manual
                && other.kind == OpKind::Read
                && other.client == op.client
                && other.id <= op.id
        };
        let number = self.world.ops.iter().filter(|op| is_counted(op)).count();
        (is_counted(op) && number > 1).then(|| format!("#{number}"))
    }

    pub fn client_name(&self, client: ClientId) -> String {
        self.world.naming.client_within(client, self.name_letters)
    }

    pub fn node_name(&self, node: NodeId) -> String {
        self.node_names(only(node))
    }

    pub fn node_names(&self, set: NodeSet) -> String {
        self.world.naming.nodes_within(set, self.name_letters)
    }

    pub fn has_part(&self, part: Extra) -> bool {
        self.view.parts.has(part)
    }

    /// Whether a disk shows only its price, and the rule only its sum.
    pub fn is_sparse(&self) -> bool {
        self.has_part(Extra::SparsePhone) && sketch::Size::of(self.view) == sketch::Size::Phone
    }

    pub fn hides_reader(&self) -> bool {
        self.read.is_none() && self.form == Form::Single && self.has_part(Extra::HideIdleReader)
    }

    /// The client that is drawn as the writer or the reader while there is no such operation to
    /// show.
    pub fn idle_client(&self, kind: OpKind) -> ClientId {
        match kind {
            OpKind::Write => 0,
            OpKind::Read => self.world.next_reader(),
        }
    }

    /// The data centre of the coordinator at a desk.
    pub fn dc_at_desk(&self, kind: OpKind, op: Option<&Op>) -> usize {
        op.map_or_else(
            || self.world.dc_of_client(self.idle_client(kind)),
            |op| self.world.dc(op.coordinator),
        )
    }

    /// What the levels promise for the write and the read that are shown.
    pub fn overlap(&self) -> Overlap {
        if self.form == Form::Crowd {
            return self.world.overlap_of_clients(self.key);
        }
        let writer_dc = self.dc_at_desk(OpKind::Write, self.write);
        let reader_dc = self.dc_at_desk(OpKind::Read, self.read);
        self.world.overlap(self.key, writer_dc, reader_dc)
    }

    /// The day on which the shown write began, if it is a delete that the coordinator has not
    /// refused.
    pub fn day_of_delete(&self) -> Option<u32> {
        self.world
            .write_record(self.write?.value)
            .filter(|record| record.is_delete && !record.refused)
            .map(|record| record.day)
    }

    /// The replicas that are in the write's set and in the read's.
    pub fn in_both(&self) -> NodeSet {
        let both =
            self.write.zip(self.read).map_or(0, |(write, read)| write.counted & read.counted);
        if self.has_sets() { both } else { 0 }
    }

    /// Whether the quorums are outlined. A single replica needs no outline, and it would distract
    /// from a picture about two writes' timestamps, or their merge.
    pub fn has_sets(&self) -> bool {
        let is_about_stamps = (self.rival.is_some() && self.has_part(Extra::Stamps))
            || self.has_part(Extra::NoteMerge);
        self.world.replicas(self.key).len() > 1 && !is_about_stamps
    }

    /// A price has its write's colour until a later write makes it an old price.
    pub fn look_of(&self, versions: &[Entry]) -> Look {
        let Some(value) = versions.iter().map(|entry| entry.value).max() else {
            return Look::Ghost(Token::Soft);
        };
        let mut shown_writes = [self.write, self.rival].into_iter().flatten();
        if let Some(op) = shown_writes.find(|op| op.value == value) {
            return Look::Solid(looks::colour(op.kind, op.client));
        }
        let newest = self.write.map_or(self.world.checker().newest(self.key), |op| op.value);
        if value >= newest { Look::Solid(Token::Orange) } else { Look::Plain }
    }

    /// The nodes to draw, from left to right. The nodes of a data centre are next to each other,
    /// and within it so are the nodes on one side of a partition.
    pub fn nodes(&self) -> Vec<NodeId> {
        let world = self.world;
        let mut set = self.nodes_with_data() | self.notable_nodes();

        // A partition is visible only if there is a node on each side.
        let hides_a_side =
            world.partition.side.is_some_and(|side| set & side == 0 || set & !side == 0);
        let side = world.partition.side.unwrap_or(0);
        let needs_all = hides_a_side || world.setup.settings.sloppy_quorum;
        if self.has_part(Extra::Others) || (needs_all && !self.is_large()) {
            set = world.all_nodes();
        } else if hides_a_side {
            let hidden = if set & side == 0 { side } else { !side };
            set |= members(hidden).next().map_or(NO_NODES, only);
        }

        let mut nodes = Vec::new();
        for dc in 0..MOST_DATA_CENTRES {
            let in_dc = || members(set).filter(move |id| world.dc(*id) == dc);
            let is_with_first_node = |id: &NodeId| has(side, *id) == has(side, 0);
            nodes.extend(in_dc().filter(is_with_first_node));
            nodes.extend(in_dc().filter(|id| !is_with_first_node(id)));
        }
        nodes
    }

    fn is_large(&self) -> bool {
        self.world.nodes.len() > MOST_NODES_IN_FULL
    }

    /// The nodes that store or exchange the data that is shown.
    fn nodes_with_data(&self) -> NodeSet {
        let world = self.world;
        let mut set = set_of(world.replicas(self.key));
        if self.form == Form::Tree {
            for end in self.background().flat_map(|message| [message.from, message.to]) {
                if let Endpoint::Node(id) = end {
                    insert(&mut set, id);
                }
            }
            set
        } else if self.is_large() {
            self.write.iter().chain(&self.read).fold(set, |set, op| set | op.asked)
        } else {
            collect_set(world.setup.replicas.iter().flatten().copied())
        }
    }

    /// The nodes that have a fault or a hint, or that the user points at.
    fn notable_nodes(&self) -> NodeSet {
        let world = self.world;
        let mut set = collect_set(world.partition.links.iter().flat_map(|(a, b)| [*a, *b]));
        for (node, id) in world.nodes.iter().zip(0..) {
            // If a whole data centre is down, drawing its replicas is enough.
            let is_implied =
                self.is_large() && !world.nodes.iter().any(|other| other.up && other.dc == node.dc);
            let has_fault = (!node.up && !is_implied)
                || node.slowdown > 1
                || node.skew > 0
                || node.wiped_at.is_some();
            let is_lit = [self.view.focus, self.view.follow].contains(&Some(subjects::node(id)));
            if has_fault || is_lit || !node.hints.is_empty() {
                insert(&mut set, id);
            }
        }
        set
    }
}
