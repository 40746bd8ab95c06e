//! Turns a link into a script for a real Cassandra cluster (see `recorder/`): the faults, the
//! queries, and the delay of each message. The model's outcomes are kept for the comparison, and
//! never reach the recorder.

mod limits;
mod outcomes;
mod trace;

use crate::import::Data;
use crate::model::level::{self, Level};
use crate::settings::{ReadRepair, Settings};
use crate::types::*;
use crate::world::World;
use explainer::{Explainer, Player, SettingsSchema, Simulation, revision};
use link::{Complaint, Link};
use serde::Serialize;
use sim::Micros;

/// Finds the run of a lesson's step, by their names. A topic cannot read its lessons itself.
pub type RunOfStep = fn(&str, usize) -> Option<Link>;

/// It is serialised as JSON for the recorder, which relies on the names of its fields.
#[derive(Default, Serialize)]
pub struct Script {
    link: String,
    nodes: usize,
    centres: usize,
    /// For each key, its keyspace's replication factor in each data centre.
    factors: Vec<PerDataCentre>,
    timeout_ms: u64,
    speculate_ms: u64,
    dead_after_ms: u64,
    grace_days: u32,
    repairs_on_read: bool,
    keeps_hints: bool,
    events: Vec<(Micros, Event)>,
    /// In the order of sending, which decides between messages that arrive at the same time.
    transits: Vec<Transit>,
    /// What the model did with each query.
    #[serde(skip)]
    pub operations: Vec<Operation>,
    /// What the nodes store at the end.
    #[serde(skip)]
    pub state: String,
}

/// What the model did with a query, in the notation of the module `outcomes`.
pub struct Operation {
    /// “2. write v2 via A”.
    pub title: String,
    /// What the nodes stored when the query arrived.
    pub state_before: String,
    /// The replicas that a read asked and repaired.
    pub requests: String,
    pub outcome: String,
}

/// Something that the recorder does to the cluster.
#[derive(Serialize)]
#[serde(tag = "is", rename_all = "kebab-case")]
enum Event {
    /// A client's request arrives at its coordinator, `node`.
    Query {
        /// Identifies the query, and the `Transit`s of the messages that it causes.
        cause: String,
        node: NodeId,
        key: KeyId,
        level: Option<&'static str>,
        statement: Statement,
    },
    /// From now on, these nodes are down and these links are cut.
    Faults {
        down: Vec<NodeId>,
        cut: Vec<(NodeId, NodeId)>,
    },
    /// A node loses its disk.
    Wipe {
        node: NodeId,
    },
    /// The first heartbeat after a silence arrives.
    Heartbeat {
        node: NodeId,
        peer: NodeId,
    },
    /// `node` tries to deliver its hints for `peer`.
    SendHints {
        cause: String,
        node: NodeId,
        peer: NodeId,
    },
    /// These replicas compare and exchange their versions of a key.
    Repair {
        key: KeyId,
        nodes: Vec<NodeId>,
    },
    EndDay,
    BeginDay,
}

#[derive(Serialize)]
#[serde(tag = "is", rename_all = "kebab-case")]
enum Statement {
    Read,
    Write { value: Value, timestamp: Micros },
    Delete { timestamp: Micros },
}

/// How the network treats a message, if Cassandra sends it too.
#[derive(Serialize)]
struct Transit {
    /// The `cause` of the event that has led to the message.
    cause: String,
    /// Cassandra's name for this kind of message (its “verb”).
    kind: &'static str,
    sender: NodeId,
    receiver: NodeId,
    delay: Micros,
    /// Whether the setting `loss` takes the message.
    is_dropped: bool,
    /// Whether this is a write that arrives, so that its receiver can pass it on in its data
    /// centre.
    can_relay: bool,
}

impl Script {
    /// Runs a link in the model, and returns its script, or why Cassandra cannot run it. `text` is
    /// a URL, its fragment, or only the fragment's query.
    pub fn of(text: &str, run_of_step: RunOfStep) -> Result<Script, String> {
        let link = read_link(text, run_of_step)?;
        let player = open(&link)?;
        let mut settings = Settings::new();
        for index in 0..Settings::SCHEMA.len() {
            settings.set(index, player.setting_value(index));
        }
        limits::check_size(&settings)?;

        let mut world = World::new(&settings, player.seed(), &Data::default());
        let traced = trace::run(&mut world, &link)?;
        limits::check_run(&world, &link)?;

        Ok(Script {
            link: link::write(&link),
            nodes: settings.node_count(),
            centres: settings.data_centres,
            factors: world.keys().map(|key| world.replication_factors(Level::All, key)).collect(),
            timeout_ms: settings.timeout.0,
            speculate_ms: settings.speculative_retry_after.0,
            dead_after_ms: settings.dead_after.0,
            grace_days: settings.grace_days,
            repairs_on_read: settings.read_repair == ReadRepair::Blocking,
            keeps_hints: settings.hinted_handoff,
            ..traced
        })
    }
}

/// The page tolerates bad parts of a link, and returns complaints beside the result. Here, any
/// complaint is an error.
fn without_complaints<T>((value, complaints): (T, Vec<Complaint>)) -> Result<T, String> {
    if complaints.is_empty() {
        return Ok(value);
    }
    let lines: Vec<_> = complaints
        .iter()
        .map(|complaint| format!("{}: {}", complaint.part, complaint.why))
        .collect();
    Err(lines.join("\n"))
}

fn open(link: &Link) -> Result<Box<dyn Player>, String> {
    without_complaints((crate::ENTRY.open)(link))
}

/// Parses a link to a single run of this topic. A link to a lesson's step gives that step's run.
fn read_link(text: &str, run_of_step: RunOfStep) -> Result<Link, String> {
    let fragment = match text.split_once('#') {
        Some((_, fragment)) => format!("#{fragment}"),
        None if text.contains('?') => format!("#/{}", text.trim_start_matches('/')),
        None => format!("#/quorum?{text}"),
    };
    let parsed = without_complaints(link::parse(&fragment))?;
    let (link, _) = revision::opened(&World::META, &parsed);

    if link.slug != World::META.slug {
        return Err("this is no link of the topic quorum; give one that has #/quorum?".into());
    }
    if link.versus.is_some() {
        let why = "vs: the link compares two runs; leave out its vs parts, and give one run at a \
                   time";
        return Err(why.into());
    }

    if let Some((slug, number)) = &link.lesson
        && !revision::names_run(&link)
    {
        let why = format!("lesson={slug}.{number}: no such step; see REFERENCE.md");
        return run_of_step(slug, *number).ok_or(why);
    }
    Ok(link)
}

/// The consistency level that waits for as many replicas as the operation does, if Cassandra has
/// one.
fn level_name(world: &World, op: &Op) -> Option<&'static str> {
    let level = world.level(op.kind);
    if !matches!(level, Level::Count(_)) {
        return Some(level.name());
    }

    let replicas: u8 = world.replication_factors(Level::All, op.key).iter().sum();
    let equivalent = match world.needed(op.kind, op.key, 0) {
        needed if needed == level::quorum(replicas) => Level::Quorum,
        needed if needed == replicas => Level::All,
        1 => Level::One,
        2 => Level::Two,
        3 => Level::Three,
        _ => return None,
    };
    Some(equivalent.name())
}
