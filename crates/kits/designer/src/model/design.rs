//! The data of a design: its parts, the wires between them, its goals and its faults.
//!
//! A *part* is a component such as a service or a database, and is identified by its index. A
//! *wire* is an arrow along which one part calls another. Shares and factors are integers in
//! millionths (`WHOLE`).

use super::choices::{Choice, Region};
use super::kinds::Kind;
use super::options::{Key, Spec};
use super::topology::{Parts, contains};
use super::units::{Unit, WHOLE};
use crate::model::versions::DesignRules;
use sim::{MS, Micros, SECOND};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Design {
    pub parts: Vec<Part>,
    /// They never form a cycle.
    pub wires: Vec<Wire>,
    pub goals: Vec<Goal>,
    pub faults: Vec<Fault>,
    pub rules: DesignRules,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Part {
    pub name: String,
    pub kind: Kind,
    /// The options that the text sets or implies.
    pub options: Vec<(Key, u64)>,
    /// Its line in the text, from 0.
    pub line: usize,
}

/// Whether a request reads or writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Op {
    Read,
    Write,
}

/// Which requests a wire carries, according to the text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum WireMode {
    /// Whatever makes sense for the two parts.
    Usual,
    Reads,
    Writes,
    Both,
    /// Only the requests of the clients that it names.
    Named,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Wire {
    pub from: usize,
    pub to: usize,
    pub mode: WireMode,
    /// The clients that the text names for it, as in `for uploads -> files`.
    pub named: Parts,
    /// For reads and for writes: the clients whose requests take it.
    pub(super) taken_by: [Parts; 2],
    /// What it carries in effect, for any clients.
    pub reads: bool,
    pub writes: bool,
}

/// A result of a run that a goal can limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Metric {
    P50,
    P95,
    P99,
    Errors,
    Stale,
    Lost,
    Backlog,
    Machines,
    Duplicates,
    /// Lost updates: writes that overwrote a change which they had not seen.
    Clashes,
    Cost,
    /// No design may let work pile up without end, so a text cannot set this goal.
    Growth,
}

/// A figure of the whole run must be at most this.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Goal {
    pub metric: Metric,
    pub most: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Fault {
    pub at: Micros,
    pub trouble: Trouble,
    /// `None`: until the run ends.
    pub lasts: Option<Micros>,
}

/// What happens in a fault.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Trouble {
    Crash(Target),
    /// Crashed machines run again, and slow ones have their usual speed.
    Restart(Target),
    /// Work takes this many times as long, in millionths.
    Slow(Target, u64),
    /// A cache or CDN forgets its keys.
    Empty(Target),
    /// This share of all requests, in millionths, asks for the most popular key on top of its usual
    /// ones.
    Hot(u64),
    /// The clients send this many times their `rate`, in millionths.
    Load(u64),
    /// No call and no replication passes between this region and the others. Clients still reach
    /// it.
    Cut(Region),
}

/// The machines that a fault hits.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Target {
    /// A part's name. Failing that, the word of a kind or a region, for all that is of that kind or
    /// in it.
    pub name: String,
    /// From 0; `None` is all machines. A database counts shard by shard, each with its first
    /// primary first.
    pub machine: Option<usize>,
}

impl Design {
    pub fn find(&self, name: &str) -> Option<usize> {
        self.parts.iter().position(|part| part.name.eq_ignore_ascii_case(name))
    }

    /// The parts that a fault hits.
    pub fn targets(&self, target: &Target) -> Vec<usize> {
        let whole = Target { machine: None, ..target.clone() };
        // The first two machines of a part are in all of its regions.
        let is_hit = |part: &usize| {
            (0..self.parts[*part].machines().clamp(1, 2))
                .any(|machine| self.hits(&whole, *part, machine as usize))
        };
        (0..self.parts.len()).filter(is_hit).collect()
    }

    /// Whether a fault with this target hits a machine of a part.
    pub fn hits(&self, target: &Target, part: usize, machine: usize) -> bool {
        let is_named = match (self.find(&target.name), Region::read(&target.name)) {
            (Some(named), _) => named == part,
            (None, Some(region)) => self.parts[part].region_of(machine) == Some(region),
            (None, None) => Kind::read(&target.name) == Some(self.parts[part].kind),
        };
        is_named && target.machine.is_none_or(|wanted| wanted == machine)
    }

    /// The parts that send requests. Each is one kind of request.
    pub fn clients(&self) -> impl Iterator<Item = usize> {
        (0..self.parts.len()).filter(|part| self.parts[*part].kind == Kind::Clients)
    }

    /// The value that an option has if this design's text leaves it out.
    pub fn default_of(&self, spec: &Spec) -> u64 {
        let own = self.rules.defaults.iter().find(|(word, _)| *word == spec.word);
        own.and_then(|(_, value)| spec.read(value).ok()).unwrap_or(spec.default)
    }

    pub fn wires_from(&self, part: usize) -> impl Iterator<Item = &Wire> {
        self.wires.iter().filter(move |wire| wire.from == part)
    }

    pub fn wires_to(&self, part: usize) -> impl Iterator<Item = &Wire> {
        self.wires.iter().filter(move |wire| wire.to == part)
    }

    /// The factors by which faults multiply the load, in millionths.
    pub(super) fn surges(&self) -> impl Iterator<Item = u64> {
        self.faults.iter().filter_map(|fault| match fault.trouble {
            Trouble::Load(factor) => Some(factor),
            _ => None,
        })
    }

    /// `machines`, and those that autoscaling may add.
    pub(super) fn max_machines(&self) -> u64 {
        let added: u64 = self.parts.iter().map(|part| part.max_machines() - part.machines()).sum();
        self.machines() + added
    }

    /// The machines that count against a budget.
    pub fn machines(&self) -> u64 {
        let is_ours = |part: &&Part| !matches!(part.kind, Kind::Clients | Kind::Outside);
        self.parts.iter().filter(is_ours).map(Part::machines).sum()
    }

    /// The requests a second of all clients.
    pub fn rate(&self) -> u64 {
        self.parts.iter().map(|part| part.get(Key::Rate)).sum()
    }

    /// How long a run lasts: ten seconds, or five beyond the last fault and the time to reroute and
    /// to start machines.
    pub fn length(&self) -> Micros {
        let last =
            self.faults.iter().map(|fault| fault.at + fault.lasts.unwrap_or(0)).max().unwrap_or(0);
        let longest = |time: fn(&Part) -> u64| self.parts.iter().map(time).max().unwrap_or(0);
        let growing = longest(|part| {
            if part.max_machines() > part.machines() { 2 * part.get(Key::Startup) } else { 0 }
        });
        let reaction = (longest(|part| part.get(Key::Reroute)) + growing).min(60 * SECOND);
        (last + reaction + 5 * SECOND).max(10 * SECOND).next_multiple_of(SECOND)
    }

    /// The goals of the text. Without any: 99% of the answers within 200 ms, at most 1% errors, no
    /// lost write, and, if there is a queue, a backlog of at most 1,000. Also no clash on a row, and
    /// at most 5% stale reads if the rules say so.
    pub fn goals_or_usual(&self) -> Vec<Goal> {
        if !self.goals.is_empty() {
            return self.goals.clone();
        }
        let mut usual =
            vec![(Metric::P99, 200 * MS), (Metric::Errors, WHOLE / 100), (Metric::Lost, 0)];
        if self.parts.iter().any(|part| part.kind == Kind::Queue) {
            usual.push((Metric::Backlog, 1_000));
        }
        if self.rules.limits_stale_reads {
            usual.push((Metric::Stale, WHOLE / 20));
        }
        if self.parts.iter().any(|part| part.get(Key::Hold) > 0) {
            usual.push((Metric::Clashes, 0));
        }
        usual.into_iter().map(|(metric, most)| Goal { metric, most }).collect()
    }
}

impl Part {
    /// The value of an option, or its default. 0 if the kind has no such option.
    pub fn get(&self, key: Key) -> u64 {
        let set = self.options.iter().find(|(option, _)| *option == key).map(|(_, value)| *value);
        set.or_else(|| self.kind.spec(key).map(|spec| spec.default)).unwrap_or(0)
    }

    /// The value of an option that is a choice, or the first choice if the kind has no such option.
    pub fn chosen<C: Choice>(&self) -> C {
        C::ALL[self.get(C::KEY) as usize % C::ALL.len()]
    }

    /// The region of a machine. Clients, a CDN and an outside service are in no region.
    pub fn region_of(&self, machine: usize) -> Option<Region> {
        self.kind.spec(Key::Region)?;

        // The first machine of each shard is its original primary.
        let is_replica = !(machine as u64).is_multiple_of(1 + self.get(Key::Replicas));
        match self.chosen::<Option<Region>>() {
            Some(replica_region) if is_replica => Some(replica_region),
            _ => Some(self.chosen()),
        }
    }

    /// The number of machines, including those that autoscaling may add.
    pub fn max_machines(&self) -> u64 {
        self.machines().max(self.get(Key::GrowTo))
    }

    /// The chosen word of an option that is a choice, for a label or a link.
    pub fn word(&self, key: Key) -> &'static str {
        match self.kind.spec(key).map(|spec| spec.unit) {
            Some(Unit::Choice(words)) => {
                words.get(self.get(key) as usize).copied().unwrap_or_default()
            }
            _ => "",
        }
    }

    pub fn set(&mut self, key: Key, value: u64) {
        self.options.retain(|option| option.0 != key);
        self.options.push((key, value));
    }

    /// A CDN, an object store and an outside service are one machine each.
    pub fn machines(&self) -> u64 {
        match self.kind {
            Kind::Clients => 0,
            Kind::Database => self.get(Key::Shards) * (1 + self.get(Key::Replicas)),
            _ => self.get(Key::Machines).max(1),
        }
    }
}

impl Wire {
    /// Whether the reads or the writes of these clients travel along this wire.
    pub fn is_taken_by(&self, clients: usize, op: Op) -> bool {
        contains(self.taken_by[op as usize], clients)
    }

    /// Whether the text reserves this wire for these clients, as in `for uploads -> files`.
    pub fn is_named_for(&self, clients: usize) -> bool {
        contains(self.named, clients)
    }

    pub fn carries(&self, op: Op) -> bool {
        if op == Op::Read { self.reads } else { self.writes }
    }
}

impl Op {
    pub const BOTH: [Op; 2] = [Op::Read, Op::Write];

    pub fn plural(self) -> &'static str {
        if self == Op::Read { "reads" } else { "writes" }
    }
}

impl Metric {
    pub const ALL: [Metric; 11] = [
        Metric::P50,
        Metric::P95,
        Metric::P99,
        Metric::Errors,
        Metric::Stale,
        Metric::Lost,
        Metric::Backlog,
        Metric::Machines,
        Metric::Duplicates,
        Metric::Clashes,
        Metric::Cost,
    ];

    /// The metric's name in a text, its label and its unit.
    fn words(self) -> (&'static str, &'static str, Unit) {
        match self {
            Metric::P50 => ("p50", "Median latency", Unit::Time),
            Metric::P95 => ("p95", "p95 latency", Unit::Time),
            Metric::P99 => ("p99", "p99 latency", Unit::Time),
            Metric::Errors => ("errors", "Errors", Unit::Share),
            Metric::Stale => ("stale", "Stale reads", Unit::Share),
            Metric::Lost => ("lost", "Lost writes", Unit::Count),
            Metric::Backlog => ("backlog", "Backlog at the end", Unit::Count),
            Metric::Machines => ("machines", "Machines", Unit::Count),
            Metric::Duplicates => ("duplicates", "Duplicate writes", Unit::Count),
            Metric::Clashes => ("clashes", "Lost updates", Unit::Count),
            Metric::Cost => ("cost", "Monthly cost", Unit::Money),
            Metric::Growth => ("growth", "Backlog growth", Unit::Rate),
        }
    }

    /// The metric's name in a text.
    pub fn word(self) -> &'static str {
        self.words().0
    }

    pub fn label(self) -> &'static str {
        self.words().1
    }

    pub fn unit(self) -> Unit {
        self.words().2
    }

    pub fn read(word: &str) -> Option<Metric> {
        Metric::ALL.into_iter().find(|metric| metric.word().eq_ignore_ascii_case(word))
    }
}

impl Goal {
    /// Its line in a text.
    pub fn line(&self) -> String {
        format!("goal {} <= {}", self.metric.word(), self.metric.unit().write(self.most))
    }

    /// Such as “p99 latency: at most 200 ms”.
    pub fn describe(&self) -> String {
        let bound = if self.most == 0 {
            "none".into()
        } else {
            format!("at most {}", self.metric.unit().show(self.most))
        };
        format!("{}: {bound}", self.metric.label())
    }
}

impl Trouble {
    pub fn target(&self) -> Option<&Target> {
        match self {
            Trouble::Crash(target)
            | Trouble::Restart(target)
            | Trouble::Slow(target, _)
            | Trouble::Empty(target) => Some(target),
            Trouble::Hot(_) | Trouble::Load(_) | Trouble::Cut(_) => None,
        }
    }

    pub fn target_mut(&mut self) -> Option<&mut Target> {
        match self {
            Trouble::Crash(target)
            | Trouble::Restart(target)
            | Trouble::Slow(target, _)
            | Trouble::Empty(target) => Some(target),
            Trouble::Hot(_) | Trouble::Load(_) | Trouble::Cut(_) => None,
        }
    }

    /// What happens, as a clause: “machine 1 of db crashes”.
    pub fn describe(&self) -> String {
        let name = |target: &Target| match target.machine {
            Some(machine) => format!("machine {} of {}", machine + 1, target.name),
            None => target.name.clone(),
        };
        match self {
            Trouble::Crash(target) => format!("{} crashes", name(target)),
            Trouble::Restart(target) => format!("{} is back to normal", name(target)),
            Trouble::Slow(target, factor) => {
                format!("{} takes {} times as long", name(target), Unit::Factor.show(*factor))
            }
            Trouble::Empty(target) => format!("{} is emptied", name(target)),
            Trouble::Hot(share) => {
                format!("one key draws {} of the requests", Unit::Share.show(*share))
            }
            Trouble::Cut(region) => format!("{} is cut off from the other regions", region.word()),
            Trouble::Load(factor) => {
                format!("the load is {} times the usual", Unit::Factor.show(*factor))
            }
        }
    }
}

impl Fault {
    /// Its line in a text.
    pub fn line(&self) -> String {
        let name = |target: &Target| match target.machine {
            Some(machine) => format!("{} machine {}", target.name, machine + 1),
            None => target.name.clone(),
        };
        let what = match &self.trouble {
            Trouble::Crash(target) => format!("crash {}", name(target)),
            Trouble::Restart(target) => format!("restart {}", name(target)),
            Trouble::Slow(target, factor) => {
                format!("slow {} x{}", name(target), Unit::Factor.write(*factor))
            }
            Trouble::Empty(target) => format!("empty {}", name(target)),
            Trouble::Hot(share) => format!("hot {}", Unit::Share.write(*share)),
            Trouble::Cut(region) => format!("cut {}", region.word()),
            Trouble::Load(factor) => format!("load x{}", Unit::Factor.write(*factor)),
        };
        let lasts =
            self.lasts.map(|lasts| format!(" for {}", Unit::Time.write(lasts))).unwrap_or_default();
        format!("fault at {}: {what}{lasts}", Unit::Time.write(self.at))
    }

    /// Such as “At 3 s, machine 1 of db crashes for 5 s.”
    pub fn describe(&self) -> String {
        let lasts =
            self.lasts.map(|lasts| format!(" for {}", Unit::Time.show(lasts))).unwrap_or_default();
        format!("At {}, {}{lasts}.", Unit::Time.show(self.at), self.trouble.describe())
    }
}
