//! The replicas in simulated time: what arrives, what it changes, and what the checks make of it.
//!
//! A site is a replica (A, B or C) or the server. The network is quiet when no message is in flight
//! or waiting; only then must the replicas agree.

use crate::model::Author;
use crate::model::ot::Applied;
use crate::model::register::Write;
use crate::model::sequence::Sequence;
use crate::model::set::Member;
use crate::network::{Content, Message, Network};
use crate::replica::Replica;
use crate::settings::{Action, DataType, Settings};
use crate::subjects::SubjectKind;
use crate::words::{self, name, reading, reading_at_change};
use crate::{story, workload};
use derive_where::derive_where;
use draw::scene::Subject;
use explainer::report::Violations;
use explainer::{Event, Simulation, Tone};
use sim::random::{Stream, stream};
use sim::{MS, Micros, SECOND};
use std::rc::Rc;

explainer::checks! {
    pub enum Invariant {
        Agree = (
            "agree",
            "Once all edits have arrived, all replicas read the same",
            "The replicas differ, although all edits have arrived",
        ),
        Exact = (
            "exact",
            "Every increment and decrement counts exactly once",
            "An increment or decrement was lost, or counted twice",
        ),
        Floor = ("floor", "The count is never below zero", "The count fell below zero"),
        Kept = (
            "kept",
            "A write is replaced only by a write that has seen it",
            "A write was replaced by one that had not seen it",
        ),
        Meant = (
            "meant",
            "An item is in the set unless a remove has seen all its adds",
            "The set does not match its adds and removes",
        ),
    }
}

/// What a correct clock shows at the start. No skew is larger, so no clock is negative.
const CLOCK_AT_START: Micros = 30 * SECOND;

#[derive(Clone, Hash)]
pub struct Node {
    pub replica: Replica,
    /// A hidden copy that gets the same edits under a rule that loses nothing, for the checks.
    pub reference: Option<Replica>,
    pub latest: Option<Rc<Change>>,
    /// The state that it sent after its own latest edit.
    pub sent: Option<Rc<Content>>,
}

/// An edit or a merge on one replica.
#[derive(Hash)]
pub struct Change {
    pub before: Replica,
    /// The message that was merged. An edit of the replica's own user has none.
    pub message: Option<Message>,
    /// The edits by position that it has applied.
    pub applied: Vec<Applied>,
}

/// How much A stores at a moment.
#[derive(Clone, Copy, Hash)]
pub struct Growth {
    pub at: Micros,
    pub visible: u32,
    pub tombstones: u32,
}

/// All that any replica has ever held. It gives each entry the same column on all replicas.
#[derive(Clone, Hash)]
pub struct Everything {
    pub characters: Sequence,
    pub members: Vec<Member>,
    pub writes: Vec<Write>,
}

#[derive(Clone)]
#[derive_where(Hash)]
pub struct World {
    pub settings: Settings,
    /// One for each of `Author::ALL`, of which `sites` are in use.
    nodes: [Node; Author::ALL.len()],
    pub network: Network,
    pub everything: Everything,
    /// The replica on which something has happened last, and the reason for its result.
    #[derive_where(skip)]
    pub note: Option<(Author, String)>,
    /// The edits in the server's order.
    pub log: Vec<Rc<Applied>>,
    pub growth: Vec<Growth>,
    /// How many characters have been inserted in the whole run.
    pub typed: u32,
    pub refused: u32,
    pub random_edits: u32,
    pub random: Stream,
    pub events: Vec<Event>,
    pub violations: Violations<Invariant>,
}

pub fn subject(site: Author) -> Subject {
    match site {
        Author::Server => SubjectKind::Server.subject(1),
        replica => SubjectKind::Replica.subject(replica.index() as u32 + 1),
    }
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = ();

    fn new(settings: &Settings, seed: u64, _data: &()) -> World {
        let node = |own| Node {
            replica: Replica::new(settings, own),
            reference: Replica::reference(settings),
            latest: None,
            sent: None,
        };
        let characters = Sequence::new(settings.start.text());
        let mut world = World {
            settings: settings.clone(),
            nodes: Author::ALL.map(node),
            network: Network::new(settings.delay.micros()),
            everything: Everything { characters, members: Vec::new(), writes: Vec::new() },
            note: None,
            log: Vec::new(),
            growth: Vec::new(),
            typed: 0,
            refused: 0,
            random_edits: 0,
            random: stream(seed, "edits"),
            events: Vec::new(),
            violations: Violations::default(),
        };

        let text = format!(
            "Each reads {}, and accepts edits without asking the others.",
            reading(world.replica(Author::A))
        );
        let head = "The replicas start out the same".into();
        world.events.push(Event { at: 0, head, text, tone: Tone::Plain, subject: None });
        world.measure_growth(0);
        world
    }

    fn advance(&mut self, to: Micros) {
        loop {
            let next_edit = workload::next_moment(self).filter(|at| *at <= to);
            if let Some(message) = self.network.travelling.take_arrival(next_edit.unwrap_or(to)) {
                self.deliver(message);
            } else if let Some(at) = next_edit {
                workload::edit(self, at);
            } else {
                return;
            }
        }
    }

    fn settled(&self) -> Micros {
        // The server passes an edit on, so that it travels twice.
        let onward =
            |to: Author| if to == Author::Server { self.network.longest_delay() } else { 0 };
        let arrivals =
            self.network.travelling.iter().map(|message| message.arrives + onward(message.to));
        let first_stop = if self.settings.has_server() { Author::Server } else { Author::A };
        let edits = workload::last_moment(self)
            .map(|at| at + self.network.longest_delay() + onward(first_stop));
        arrivals.chain(edits).chain(self.events.last().map(|event| event.at)).max().unwrap_or(0)
    }

    fn events(&self) -> &[Event] {
        &self.events
    }
}

impl World {
    pub fn node(&self, site: Author) -> &Node {
        &self.nodes[site.index()]
    }

    pub fn node_mut(&mut self, site: Author) -> &mut Node {
        &mut self.nodes[site.index()]
    }

    pub fn replica(&self, site: Author) -> &Replica {
        &self.node(site).replica
    }

    pub fn replicas(&self) -> &'static [Author] {
        &Author::REPLICAS[..(self.settings.replicas as usize).min(Author::REPLICAS.len())]
    }

    /// The replicas, with the server between A and B.
    pub fn sites(&self) -> Vec<Author> {
        let mut sites = self.replicas().to_vec();
        if self.settings.has_server() {
            sites.insert(1, Author::Server);
        }
        sites
    }

    /// Whether two sites exchange messages. With a server, replicas talk only to the server.
    pub fn are_linked(&self, from: Author, to: Author) -> bool {
        let involves_server = from == Author::Server || to == Author::Server;
        from != to && (involves_server || !self.settings.has_server())
    }

    /// What a replica's clock shows, in whole tenths of a second.
    pub fn clock(&self, replica: Author, at: Micros) -> Micros {
        let behind = if replica == Author::B { self.settings.skew.micros() } else { 0 };
        (CLOCK_AT_START + at).saturating_sub(behind) / (100 * MS) * (100 * MS)
    }

    pub fn invariants(&self) -> &'static [Invariant] {
        match self.settings.data_type {
            DataType::Text => &[Invariant::Agree],
            DataType::Counter => &[Invariant::Agree, Invariant::Exact, Invariant::Floor],
            DataType::Register => &[Invariant::Agree, Invariant::Kept],
            DataType::Set => &[Invariant::Agree, Invariant::Meant],
        }
    }

    /// How many different values the replicas read.
    pub fn different_values(&self) -> usize {
        let values: Vec<_> =
            self.replicas().iter().map(|site| self.replica(*site).value()).collect();
        words::count_distinct(&values)
    }

    /// The value that the edits add up to, if all have arrived and some replica reads another one.
    pub fn expected_if_wrong(&self) -> Option<&Replica> {
        if !self.network.is_quiet() {
            return None;
        }
        let reference = self.node(Author::A).reference.as_ref()?;
        let is_same = |replica: &Replica| match (replica, reference) {
            (Replica::Register(own), Replica::Register(all)) => own.writes == all.writes,
            _ => replica.value() == reference.value(),
        };
        self.replicas().iter().any(|site| !is_same(self.replica(*site))).then_some(reference)
    }

    /// Sends to all linked sites but the author.
    pub fn broadcast(&mut self, at: Micros, from: Author, author: Author, content: &Rc<Content>) {
        for to in self.sites() {
            if to != author && self.are_linked(from, to) {
                self.network.send(at, from, to, content.clone());
            }
        }
    }

    fn deliver(&mut self, message: Message) {
        let at = message.arrives;
        let site = message.to;
        let node = self.node_mut(site);
        let before = node.replica.clone();
        let mut applied = Vec::new();
        for content in &message.cargo.contents {
            match (&mut node.replica, &**content) {
                (Replica::Sequence(sequence), Content::Update(update)) => sequence.apply(update),
                (Replica::Positions(text), Content::Edit(edit)) => {
                    applied.extend(text.receive(edit))
                }
                (replica, Content::State { state, reference }) => {
                    replica.merge(state);
                    if let Some(own) = &mut node.reference {
                        own.merge(reference);
                    }
                }
                _ => {}
            }
        }

        if site == Author::Server {
            for entry in &applied {
                self.broadcast(
                    at,
                    site,
                    entry.edit.id.author,
                    &Rc::new(Content::Edit(entry.edit.clone())),
                );
                self.log.push(Rc::new(entry.clone()));
            }
        }

        let head = story::arrival(&message);
        let change = Change { before, message: Some(message), applied };
        let note = story::merge(self, site, &change);
        self.record(at, site, head, note, change);
    }

    /// Stores a change, checks its result, and adds an event with the headline `head`.
    pub fn record(&mut self, at: Micros, site: Author, head: String, note: String, change: Change) {
        let before = change.before.value();
        let verb = if before == self.replica(site).value() { "still" } else { "now" };
        let mut text = format!(
            "{} {verb} reads {}.",
            name(site),
            reading_at_change(&before, self.replica(site))
        );
        self.node_mut(site).latest = Some(Rc::new(change));
        self.note = Some((site, note));
        self.measure_growth(at);

        let fault = self.check(at, site);
        match &fault {
            Some(fault) => text = format!("{text} {fault}"),
            None if self.network.is_quiet() => {
                text += " All edits have arrived, and the replicas agree."
            }
            None => {}
        }
        self.add_event(at, site, if fault.is_some() { Tone::Bad } else { Tone::Plain }, head, text);
    }

    pub fn add_event(&mut self, at: Micros, site: Author, tone: Tone, head: String, text: String) {
        self.events.push(Event { at, head, text, tone, subject: Some(subject(site)) });
    }

    /// Records every violated invariant, and returns the explanation of the first. It never quotes
    /// users' text, because links in an explanation are rendered.
    fn check(&mut self, at: Micros, site: Author) -> Option<String> {
        let mut faults = Vec::new();
        if self.network.is_quiet() && self.different_values() > 1 {
            faults.push((
                Invariant::Agree,
                "All edits have arrived, but the replicas differ.".to_string(),
            ));
        }

        match self.expected_if_wrong() {
            Some(total @ Replica::Counter(_)) => {
                faults.push((Invariant::Exact, format!("The true count is {}.", total.value())))
            }
            Some(Replica::Register(_)) => faults.push((
                Invariant::Kept,
                "A write is lost, though no later write had seen it.".into(),
            )),
            Some(Replica::Set(meant)) => {
                let meant = meant.items();
                let has_more = |site: &Author| match self.replica(*site) {
                    Replica::Set(own) => {
                        own.items().iter().any(|item| meant.binary_search(item).is_err())
                    }
                    _ => false,
                };
                let is_back = self.replicas().iter().any(has_more);
                faults.push((
                    Invariant::Meant,
                    if is_back { "A removed item is back." } else { "An added item is missing." }
                        .into(),
                ));
            }
            _ => {}
        }

        if self.replica(site).size() < 0 {
            faults.push((
                Invariant::Floor,
                "Together, the replicas have subtracted more than there was.".into(),
            ));
        }
        let first = faults.first().map(|(_, why)| why.clone());
        for (invariant, why) in faults {
            self.violations.add_with(invariant, at, || why);
        }
        first
    }

    fn measure_growth(&mut self, at: Micros) {
        let replica = self.replica(Author::A);
        let visible = replica.size() as u32;
        let tombstones = replica.tombstones() as u32;
        let is_new = self
            .growth
            .last()
            .is_none_or(|last| (last.visible, last.tombstones) != (visible, tombstones));
        if is_new && self.settings.has_tombstones() {
            self.growth.push(Growth { at, visible, tombstones });
        }
    }

    /// The result of merging the state after each replica's latest edit, in every order.
    pub fn merge_orders(&self) -> Vec<(Vec<Author>, Replica)> {
        let state = |site: Author| match self.node(site).sent.as_deref()? {
            Content::State { state, .. } => Some((site, state)),
            _ => None,
        };
        let states: Vec<_> = self.replicas().iter().copied().filter_map(state).collect();
        let mut orders: Vec<_> =
            states.iter().map(|(site, state)| (vec![*site], (*state).clone())).collect();

        // Each round extends every order by each site that it does not contain yet.
        for _ in 1..states.len() {
            for (order, so_far) in std::mem::take(&mut orders) {
                for (site, state) in states.iter().filter(|(site, _)| !order.contains(site)) {
                    let mut merged = so_far.clone();
                    merged.merge(state);
                    let mut longer_order = order.clone();
                    longer_order.push(*site);
                    orders.push((longer_order, merged));
                }
            }
        }
        orders
    }
}
