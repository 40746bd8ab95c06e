//! What a run reports. All counts are of real requests: the scale of a sampled run is already
//! applied. Shares and loads are in millionths (`WHOLE` is 100%).

use super::design::{Goal, Metric, Op};
use super::units::{Unit, WHOLE};
use derive_where::derive_where;
use sim::Micros;

/// `some` as a share of `all` in millionths, or 0 if `all` is 0.
pub(super) fn share(some: u64, all: u64) -> u64 {
    (u128::from(some) * u128::from(WHOLE)).checked_div(all.into()).unwrap_or(0) as u64
}

/// What the clients saw, in one second or in the whole run. A request counts when it ends.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Figures {
    /// Reads and writes that succeeded.
    pub reads: u64,
    pub writes: u64,
    /// Requests that failed, after all retries.
    pub errors: u64,
    /// Those of the errors that a rate limiter refused.
    pub limited: u64,
    /// Reads that got an older value than one whose write had been acknowledged.
    pub stale: u64,
    /// Acknowledged writes that nothing keeps.
    pub lost: u64,
    /// Messages that wait in queues at the end.
    pub backlog: u64,
    pub machines: u64,
    /// Writes that a part has carried out again, because their caller repeated them.
    pub duplicates: u64,
    /// Writes that read a row before another had changed it, and went through, as in a seat that is
    /// sold twice.
    pub clashes: u64,
    /// Dollars a month.
    pub cost: u64,
    /// The requests and messages that keep piling up, each second.
    pub growth: u64,
    /// Latencies of the requests that succeeded; 0 if none did.
    pub mean: Micros,
    pub p50: Micros,
    pub p95: Micros,
    pub p99: Micros,
}

impl Figures {
    pub fn requests(&self) -> u64 {
        self.reads + self.writes + self.errors
    }

    /// The figure that a goal limits, in the unit of the metric.
    pub fn get(&self, metric: Metric) -> u64 {
        match metric {
            Metric::P50 => self.p50,
            Metric::P95 => self.p95,
            Metric::P99 => self.p99,
            Metric::Errors => share(self.errors, self.requests()),
            Metric::Stale => share(self.stale, self.reads),
            Metric::Lost => self.lost,
            Metric::Backlog => self.backlog,
            Metric::Machines => self.machines,
            Metric::Duplicates => self.duplicates,
            Metric::Clashes => self.clashes,
            Metric::Cost => self.cost,
            Metric::Growth => self.growth,
        }
    }

    /// Compares these figures with one of a design's `goals`. Latencies are those of the requests
    /// that succeeded, so a goal for latency is missed if none did, or if too many have failed.
    pub fn judge(&self, goal: Goal, goals: &[Goal]) -> GoalResult {
        let value = self.get(goal.metric);
        let mut result =
            GoalResult { goal, value, is_met: value <= goal.most, is_close: false, errors: None };
        let Some(slow_share) = goal.metric.slow_share() else { return result };

        // A percentile leaves room for a few failures, and a goal for errors may excuse more.
        let for_errors = goals.iter().find(|goal| goal.metric == Metric::Errors);
        let most = for_errors.map_or(slow_share, |goal| goal.most.max(slow_share));
        let errors = self.get(Metric::Errors);
        if result.is_met && errors > most {
            result.errors = Some(ExcessErrors { share: errors, most });
        }
        result.is_met &= result.errors.is_none() && self.reads + self.writes > 0;
        result
    }
}

impl Metric {
    /// For a percentile of latency: the share of the requests that may be slower.
    pub fn slow_share(self) -> Option<u64> {
        match self {
            Metric::P50 => Some(WHOLE / 2),
            Metric::P95 => Some(WHOLE / 20),
            Metric::P99 => Some(WHOLE / 100),
            _ => None,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[derive_where(Hash)]
pub struct GoalResult {
    pub goal: Goal,
    pub value: u64,
    pub is_met: bool,
    /// Whether the run is sampled, and so near the goal that a full run may end on its other side.
    pub is_close: bool,
    /// For a goal for latency that is missed only because too many requests have failed.
    #[derive_where(skip)]
    pub errors: Option<ExcessErrors>,
}

/// The share of the requests that failed, and the most that a goal for latency allows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ExcessErrors {
    pub share: u64,
    pub most: u64,
}

/// Whether a run meets its goals, from best to worst. `TooClose` means that a sampled run cannot
/// decide it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Standing {
    Meets,
    TooClose,
    Misses,
}

impl Standing {
    pub fn of(goals: &[GoalResult]) -> Standing {
        goals.iter().map(GoalResult::standing).max().unwrap_or(Standing::Meets)
    }
}

impl GoalResult {
    pub fn standing(&self) -> Standing {
        match (self.is_close, self.is_met) {
            (true, _) => Standing::TooClose,
            (false, true) => Standing::Meets,
            (false, false) => Standing::Misses,
        }
    }

    /// The metric that decides this result.
    pub fn deciding_metric(&self) -> Metric {
        if self.errors.is_some() { Metric::Errors } else { self.goal.metric }
    }

    /// What the run has reached: “340 ms”, or why its latency does not count.
    pub fn reached(&self) -> String {
        if let Some(errors) = self.errors {
            format!("no response for {}", Unit::Share.show(errors.share))
        } else if !self.is_met && self.value <= self.goal.most {
            "no responses".into()
        } else {
            self.goal.metric.unit().show(self.value)
        }
    }

    /// Such as “p99 latency: 340 ms (goal: at most 200 ms)”.
    pub fn describe(&self) -> String {
        let label = self.goal.metric.label();
        let reached = self.reached();
        if self.goal.metric == Metric::Growth {
            return format!("{label}: {reached}");
        }
        format!(
            "{label}: {reached} (goal: at most {})",
            self.goal.metric.unit().show(self.goal.most)
        )
    }
}

/// One second of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Second {
    pub figures: Figures,
    /// In the order of the design's parts and wires.
    pub parts: Vec<PartFigures>,
    pub wires: Vec<WireFigures>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct PartFigures {
    /// The calls that arrived, retries included. For clients: the new requests.
    pub calls: u64,
    /// The calls that it refused, or that found their machine crashed. For clients: the requests
    /// that failed.
    pub refused: u64,
    /// For clients: the requests that succeeded.
    pub answered: u64,
    /// The calls that it repeated.
    pub retries: u64,
    /// The work that arrived, as a share of what its running machines can do. Above `WHOLE`, queues
    /// grow.
    pub load: u64,
    /// The same for its busiest machine.
    pub busiest: u64,
    /// The requests that wait at the end of the second. For a queue: its backlog.
    pub waiting: u64,
    pub hits: u64,
    pub misses: u64,
    /// The threads that are in use at the end of the second.
    pub threads: u64,
    pub bytes: u64,
}

impl PartFigures {
    pub fn hit_ratio(&self) -> Option<u64> {
        (self.hits + self.misses > 0).then(|| share(self.hits, self.hits + self.misses))
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct WireFigures {
    pub reads: u64,
    pub writes: u64,
    /// The calls that failed or timed out.
    pub failed: u64,
    pub is_breaker_open: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Health {
    Running,
    Slow,
    Crashed,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Role {
    Plain,
    Primary { shard: usize },
    Replica { shard: usize },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct MachineState {
    pub health: Health,
    pub role: Role,
    /// In the last whole second.
    pub load: u64,
    pub waiting: u64,
}

/// Keys of about the same popularity, as a cache sees them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct KeyGroup {
    /// Their share of all reads.
    pub reads: u64,
    /// The share of their reads for which the cache has a copy, which may have expired.
    pub held: u64,
}

/// What is wrong with a part, from the mildest to the gravest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Symptom {
    Busy,
    NearlyFull,
    CatchingUp,
    Limiting,
    CutOff,
    Late,
    PilingUp,
    OutOfConnections,
    Overloaded,
    OutOfThreads,
    Contended,
    Unreachable,
    Down,
}

/// The part that holds the design back, or would be the first to.
#[derive(Clone, Debug, PartialEq, Eq)]
#[derive_where(Hash)]
pub struct Bottleneck {
    pub part: usize,
    /// The load of its busiest machine.
    pub load: u64,
    /// Whether it is overloaded, down or refusing. Otherwise it is only the busiest.
    pub is_trouble: bool,
    pub symptom: Symptom,
    #[derive_where(skip)]
    pub sentence: String,
}

/// How a call ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Ending {
    Done,
    Hit,
    Miss,
    /// Answered with an old value.
    Stale,
    /// Its machine had crashed.
    Down,
    /// The queue was full.
    Full,
    Limited,
    BreakerOpen,
    TimedOut,
    /// No connection was free.
    PoolFull,
    /// Another write had changed the row.
    Conflict,
    /// A region is cut off.
    Unreachable,
}

impl Ending {
    pub fn is_failure(self) -> bool {
        !matches!(self, Ending::Done | Ending::Hit | Ending::Miss | Ending::Stale)
    }

    pub fn label(self) -> &'static str {
        match self {
            Ending::Done => "done",
            Ending::Hit => "hit",
            Ending::Miss => "miss",
            Ending::Stale => "stale",
            Ending::Down => "down",
            Ending::Full => "queue full",
            Ending::Limited => "over the limit",
            Ending::BreakerOpen => "breaker open",
            Ending::TimedOut => "timed out",
            Ending::PoolFull => "no free connection",
            Ending::Conflict => "conflict",
            Ending::Unreachable => "unreachable",
        }
    }
}

/// One request, followed from its client and back.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Trace {
    pub op: Op,
    /// The key's rank in popularity, from 1.
    pub key: u64,
    /// In the order in which they began. The first is the whole request, at its clients.
    pub spans: Vec<Span>,
}

/// One call: it waits from `began` to `started`, is worked on until `worked`, and calls other parts
/// until `ended`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Span {
    pub part: usize,
    pub machine: usize,
    /// 0 for the clients, 1 for the part that they call, and so on.
    pub depth: usize,
    pub began: Micros,
    pub started: Micros,
    pub worked: Micros,
    pub ended: Micros,
    pub ending: Ending,
}
