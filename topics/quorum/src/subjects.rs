//! Text output for the cluster: names, status descriptions, and the picture's alt text.

use crate::import::{self, Data};
use crate::naming::{self, found};
use crate::observer::event_texts::kind_text;
use crate::picture::{drawn_nodes, highlight, looks};
use crate::settings::MessageDelays;
use crate::types::*;
use crate::world::World;
use cluster::NodeId;
use draw::scene::{Subject, Token};
use explainer::words::milliseconds_number;
use explainer::{NameGroup, Subjects, Tone, grouped};
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Node = "node",
        Client = "client",
        Key = "key",
        Op = "op",
        Message = "message",
        Check = "check",
        Set = "set",
    }
}

impl Subjects for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;
    const NAME_GROUPS: &'static [&'static str] = &naming::GROUPS;
    const SHOP_WORDS: &'static [&'static str] = &["mug", "shirt", "lamp", "product", "price", "$"];

    fn name_groups(&self) -> Vec<NameGroup> {
        self.naming.groups(&self.setup.settings)
    }

    fn followable(&self) -> Vec<Subject> {
        let mut all: Vec<_> = members(drawn_nodes(self)).map(node).collect();
        all.extend((0..self.clients.len()).map(|id| client(id as ClientId)));
        all.extend((0..self.setup.replicas.len()).take(6).map(|id| key(id as KeyId)));
        // List user-started operations before random operations, each group newest first.
        let own = self.ops.iter().rev().filter(|op| op.own).take(8);
        let others = self.ops.iter().rev().filter(|op| !op.own).take(4);
        all.extend(own.chain(others).map(|known| op(known.id)));
        all
    }

    fn name(&self, subject: Subject) -> Option<String> {
        highlight::name(self, subject).or_else(|| self.plain_name(subject))
    }

    fn state(&self, subject: Subject) -> Option<String> {
        highlight::state(self, subject).or_else(|| self.plain_state(subject))
    }

    /// Describes the picture for readers who cannot see it.
    fn describe(&self, at: Micros) -> String {
        let mut out = format!(
            "{} nodes, {} replicas of each key. {} ",
            self.nodes.len(),
            self.setup.settings.replication_factor(),
            self.promise_text()
        );
        let drawn = drawn_nodes(self);
        let centres = self.setup.settings.data_centres;
        for dc in (0..centres).filter(|_| centres > 1) {
            let nodes = self.nodes_of_dc(dc) & drawn;
            if nodes != 0 {
                out += &format!("Data centre {} has {}. ", dc + 1, self.naming.nodes(nodes));
            }
        }
        if self.setup.settings.deletes {
            out += &format!("It is day {}. ", self.calendar.today);
        }
        for (node, id) in self.nodes.iter().zip(0..).filter(|(_, id)| has(drawn, *id)) {
            let state = if node.up { "" } else { "is down, " };
            let slow = if node.slow > 1 {
                format!(", is {} times as slow", node.slow)
            } else {
                String::new()
            };
            let ahead = if node.skew > 0 {
                format!(", its clock is {} ms ahead", milliseconds_number(node.skew))
            } else {
                String::new()
            };
            out += &format!(
                "{} {state}{}{slow}{ahead}. ",
                self.naming.node(id),
                self.contents_text(node)
            );
        }
        if let Some(side) = self.partition.side {
            out += &format!(
                "The network is partitioned: {} on one side. ",
                self.naming.nodes(side & drawn)
            );
        }
        let flying = self.flying(at).count();
        let mut first = self.ops.iter().filter(|op| op.completed.is_none());
        if flying > 0 {
            let way = |message| highlight::message_name(self, message);
            // The description of the picture names at most six messages that are on their way.
            let ways: Vec<String> = self.flying(at).take(6).map(way).collect();
            let more = if flying > ways.len() {
                format!(" and {} more", flying - ways.len())
            } else {
                String::new()
            };
            out += &format!("On the way: {}{more}. ", ways.join("; "));
        }
        if let Some(op) = first.next() {
            out += &format!(
                "{}’s {} of {} has {} so far. ",
                self.naming.client(op.client),
                kind_text(op.kind),
                self.naming.value_of(op.key),
                self.answers_text(op)
            );
        }
        out.trim_end().into()
    }

    fn ink(&self, subject: Subject) -> Option<Token> {
        match SubjectKind::of(subject)? {
            SubjectKind::Client => {
                Some(looks::person_colour(subject.id.checked_sub(1)? as ClientId))
            }
            SubjectKind::Op | SubjectKind::Message => {
                highlight::op_of(self, subject).map(|op| looks::colour(op.kind, op.client))
            }
            SubjectKind::Set => SETS.get(subject.id.checked_sub(1)? as usize).map(|set| set.1),
            _ => None,
        }
    }
}

/// The things `set-1`, `set-2` and `set-3`.
pub const SETS: [(&str, Token); 3] = [
    ("the write quorum", Token::Orange),
    ("the read quorum", Token::Blue),
    ("the replicas in both quorums", Token::Green),
];

/// The name of a key in links: x, y, z, k4 …
pub fn key_name(key: KeyId) -> String {
    match key {
        0 => "x".into(),
        1 => "y".into(),
        2 => "z".into(),
        more => format!("k{}", more + 1),
    }
}

/// Parses a key from its name or its 1-based number.
pub fn key_of(text: &str) -> Option<KeyId> {
    match text {
        "x" => Some(0),
        "y" => Some(1),
        "z" => Some(2),
        other => other.strip_prefix('k').unwrap_or(other).parse::<KeyId>().ok()?.checked_sub(1),
    }
}

impl World {
    /// Logs a summary of the settings as the first event of the run.
    pub(super) fn announce(&mut self, data: &Data) {
        let settings = self.setup.settings.clone();
        let n = settings.replication_factor();
        let nodes = self.nodes.len();
        let head = match settings.keys {
            1 => format!(
                "{} is on {}.",
                self.naming.value_of(0),
                self.naming.nodes(set_of(self.replicas(0)))
            ),
            _ => format!("Each {} is stored on {n} of {nodes} nodes.", self.naming.value_noun()),
        };
        let now =
            match (settings.load > 0, settings.capped_load_duration() < settings.load_duration) {
                (false, _) => String::new(),
                (true, short) => {
                    let ends = format!(
                        " The load ends after {} ms, with {} operations.",
                        settings.capped_load_duration().0,
                        grouped(settings.most_random_ops() as i64)
                    );
                    let ends = if short { ends.as_str() } else { "" };
                    format!(
                        " {} client{} {} operations/s in all.{ends}",
                        settings.clients,
                        if settings.clients == 1 { " sends" } else { "s send" },
                        grouped(settings.total_load() as i64)
                    )
                }
            };
        let text = format!("{}{now}", self.promise_text());
        if settings.delays != MessageDelays::Own {
            return self.log_event(0, head, text, Tone::Plain, None);
        }
        match import::words(data) {
            Some(own) => self.log_event(0, head, format!("{text} {own}"), Tone::Plain, None),
            None => {
                self.log_event(0, head, text, Tone::Plain, None);
                let text = "This run uses plain delays of 1 to 20 ms instead. Add your own under \
                            “Your data”."
                    .into();
                self.log_event(
                    0,
                    "There are no delays of yours here.".into(),
                    text,
                    Tone::Warn,
                    None,
                );
            }
        }
    }

    fn plain_name(&self, subject: Subject) -> Option<String> {
        let index = subject.id.checked_sub(1)?;
        match SubjectKind::of(subject)? {
            SubjectKind::Node => ((index as usize) < self.nodes.len())
                .then(|| format!("node {}", self.naming.node(index as NodeId))),
            SubjectKind::Client => ((index as usize) < self.clients.len())
                .then(|| self.naming.client(index as ClientId)),
            SubjectKind::Key => ((index as usize) < self.setup.replicas.len())
                .then(|| self.naming.key(index as KeyId)),
            SubjectKind::Set => SETS.get(index as usize).map(|set| set.0.into()),
            // Name an operation even before it starts, because a URL may already refer to it.
            SubjectKind::Op => (subject.id <= 10_000_000).then(|| match self.op(index) {
                Some(op) => format!("operation {}: {}", subject.id, self.op_text(op)),
                None => format!("operation {}", subject.id),
            }),
            _ => None,
        }
    }

    fn plain_state(&self, subject: Subject) -> Option<String> {
        let index = subject.id.checked_sub(1)?;
        match SubjectKind::of(subject)? {
            SubjectKind::Node => {
                let node = self.nodes.get(index as usize)?;
                let held = self.contents_text(node);
                let hints = match node.hints.len() {
                    0 => String::new(),
                    1 => ", keeps a hint".into(),
                    n => format!(", keeps {n} hints"),
                };
                let slow = if node.slow > 1 {
                    format!(", {} times as slow", node.slow)
                } else {
                    String::new()
                };
                let dead = if node.dead == 0 {
                    String::new()
                } else {
                    format!(", considers {} dead", self.naming.nodes(node.dead))
                };
                Some(format!("{}{held}{hints}{slow}{dead}", if node.up { "" } else { "down; " }))
            }
            SubjectKind::Client => {
                let client = self.clients.get(index as usize)?;
                Some(match client.busy.len() {
                    0 => format!("beside {}, waits for nothing", self.naming.node(client.home)),
                    1 => "waits for an answer".into(),
                    n => format!("waits for {n} responses"),
                })
            }
            SubjectKind::Set => {
                let [write, read] = [OpKind::Write, OpKind::Read]
                    .map(|it| self.latest(it).map_or(0, |op| op.counted));
                [write, read, write & read].get(index as usize).map(|set| self.naming.nodes(*set))
            }
            SubjectKind::Key => {
                let key = index as KeyId;
                let hold = self.replicas(key).iter().map(|node| {
                    let held = self.node(*node).and_then(|node| node.store.get(usize::from(key)));
                    format!(
                        "{} {}",
                        self.naming.node(*node),
                        held.map_or("nothing".into(), |held| self.naming.versions(held))
                    )
                });
                Some(hold.collect::<Vec<_>>().join(", "))
            }
            SubjectKind::Op => {
                let op = self.op(index)?;
                let by = self.naming.node(op.coordinator);
                Some(match (op.phase, op.outcome) {
                    (Phase::Asking, _) => format!("on its way to {by}"),
                    (Phase::Gathering, _) => format!("{by} has {}", self.answers_text(op)),
                    (Phase::Comparing, _) => format!("{by} compares versions"),
                    (Phase::Repairing, _) => {
                        format!("{by} repairs {}", self.naming.nodes(op.repairing))
                    }
                    (Phase::Answering, _) => "the answer is on its way".into(),
                    (Phase::Orphaned, _) => format!("{by} crashed and has forgotten it"),
                    (Phase::Done, Some(Outcome::Ok)) if op.kind == OpKind::Write => {
                        "acknowledged".into()
                    }
                    (Phase::Done, Some(Outcome::Ok)) => {
                        format!("returned {}", self.naming.versions(found(&op.versions)))
                    }
                    (Phase::Done, Some(Outcome::Timeout)) => "timed out".into(),
                    (Phase::Done, Some(Outcome::Unavailable)) => "refused".into(),
                    (Phase::Done, _) => "failed".into(),
                })
            }
            _ => None,
        }
    }

    fn contents_text(&self, node: &Node) -> String {
        let stored = node.store.iter().zip(0..).filter(|(held, _)| !held.is_empty());
        let all: Vec<String> = stored
            .map(|(held, key)| {
                format!("{} for {}", self.naming.versions(held), self.naming.the_key(key))
            })
            .collect();
        if all.is_empty() { "holds nothing".into() } else { format!("holds {}", all.join(", ")) }
    }
}

pub fn node(id: NodeId) -> Subject {
    SubjectKind::Node.subject(u32::from(id) + 1)
}

pub fn client(id: ClientId) -> Subject {
    SubjectKind::Client.subject(u32::from(id) + 1)
}

/// The `Subject` (hover or follow target) for an operation. Subject ids start at 1, while `OpId`s
/// start at 0.
pub fn op(id: OpId) -> Subject {
    SubjectKind::Op.subject(id + 1)
}

pub fn key(id: KeyId) -> Subject {
    SubjectKind::Key.subject(u32::from(id) + 1)
}
