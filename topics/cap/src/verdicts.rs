//! Hands the clients' history to the checkers after each answer, and keeps the first breach of each
//! guarantee.

use crate::clients::Alarm;
use crate::model::{Operation, Stamp, UNWRITTEN};
use crate::record::{Call, Outcome};
use crate::{World, replicas};
use explainer::Tone;
use explainer::report::Claim;
use histories::history::{self, History, Kind, Op};
use histories::order::Verdict;
use histories::session::{self, ObservedVersion, Sessions};
use histories::{linear, order};
use std::rc::Rc;

/// How many partial orders the search for a sequential order may try.
const MOST_ORDERS: usize = 20_000;

explainer::checks! {
    pub enum Invariant {
        Available = (
            "available",
            "Every request to a running replica is answered in time",
            "A running replica did not answer a request in time",
        ),
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Guarantee {
    Linearizable,
    Sequential,
    Causal,
    MonotonicReads,
    ReadYourWrites,
    Eventual,
}

use Guarantee::{Causal, Eventual, Linearizable, MonotonicReads, ReadYourWrites, Sequential};

impl Guarantee {
    /// The strongest comes first. Of monotonic reads and read your writes, neither implies the
    /// other.
    pub const ALL: [Guarantee; 6] =
        [Linearizable, Sequential, Causal, MonotonicReads, ReadYourWrites, Eventual];

    pub fn claim(self) -> Claim {
        match self {
            Linearizable => Claim::new(
                "linearizable",
                "Linearizable: the replicas behave like a single copy",
                "Not linearizable: the replicas did not behave like a single copy",
            ),
            Sequential => Claim::new(
                "sequential",
                "Sequential: one order of all requests explains every read",
                "Not sequential: no single order of requests explains every read",
            ),
            Causal => Claim::new(
                "causal",
                "Causal: no client sees an effect without its cause",
                "Not causal: a client saw an effect without its cause",
            ),
            MonotonicReads => Claim::new(
                "monotonic-reads",
                "Monotonic reads: no client’s reads go back in time",
                "No monotonic reads: a client’s reads went back in time",
            ),
            ReadYourWrites => Claim::new(
                "read-your-writes",
                "Read your writes: every client sees its own writes",
                "No “read your writes”: a client missed its own write",
            ),
            Eventual => Claim::new(
                "eventual",
                "Eventual: the replicas agree once the network is whole and quiet",
                "Not eventual: the replicas still differ on a whole, quiet network",
            ),
        }
    }

    pub fn name(self) -> &'static str {
        match self {
            MonotonicReads => "monotonic reads",
            ReadYourWrites => "read your writes",
            _ => self.claim().key,
        }
    }

    /// Why a read breaks this guarantee, as the end of “Client 1 reads x=0, …”.
    pub fn reason(self) -> &'static str {
        match self {
            Linearizable => "which a single copy could not have answered",
            Sequential => "and no single order explains all reads",
            Causal => "which contradicts what it has seen before",
            MonotonicReads => "although it has read a newer value before",
            ReadYourWrites => "although it has written a newer value",
            Eventual => "and the replicas will never agree",
        }
    }
}

impl session::Version for Stamp {
    fn covers(&self, other: &Stamp) -> bool {
        self >= other
    }
}

#[derive(Clone, Debug, Hash)]
pub struct Verdicts {
    sessions: Sessions<Stamp>,
    /// The first read that broke each guarantee, by its id. A read's weakest guarantee comes last.
    pub breaches: Vec<(u32, Guarantee)>,
    /// The guarantees whose search reached its limit at the last read.
    undecided: Vec<Guarantee>,
}

impl Default for Verdicts {
    fn default() -> Verdicts {
        Verdicts { sessions: Sessions::new(0), breaches: Vec::new(), undecided: Vec::new() }
    }
}

impl Verdicts {
    /// The weakest guarantee that this request was the first to break.
    pub fn broken_by(&self, call: &Call) -> Option<Guarantee> {
        self.breaches
            .iter()
            .rfind(|(id, _)| *id == call.request.id)
            .map(|(_, guarantee)| *guarantee)
    }
}

pub fn verdict(world: &World, guarantee: Guarantee) -> Verdict {
    if is_broken(world, guarantee) {
        Verdict::Broken
    } else if world.record.verdicts.undecided.contains(&guarantee) {
        Verdict::Undecided
    } else {
        Verdict::Holds
    }
}

pub fn is_broken(world: &World, guarantee: Guarantee) -> bool {
    !world.violations.holds(guarantee.claim())
}

/// A request without an answer may still take effect.
fn history(calls: &[Call]) -> History {
    let op = |call: &Call| {
        let completed =
            if let Outcome::Answered(moment, _) = call.outcome { Some(moment.order) } else { None };
        Op {
            id: call.request.id,
            client: call.client.into(),
            key: call.request.key as u32,
            kind: match call.request.operation {
                Operation::Write(value) => Kind::Write(value),
                Operation::Claim(value) if !call.is_refused() => Kind::Cas(UNWRITTEN, value),
                _ => Kind::Read(call.answer().map(|version| version.value)),
            },
            invoked: call.begun.order,
            completed,
            outcome: if completed.is_some() {
                history::Outcome::Ok
            } else {
                history::Outcome::Info
            },
        }
    };
    History { ops: calls.iter().map(op).collect(), ..History::default() }
}

/// The checkers of sequential and causal order know no conditions, so they get each claim as a
/// plain write.
fn without_conditions(history: &History) -> History {
    let plain = |op: &Op| Op { kind: op.gives().map_or(op.kind, Kind::Write), ..*op };
    History { ops: history.ops.iter().map(plain).collect(), ..History::default() }
}

/// Checks a request that has just ended.
pub fn judge(world: &mut World, call: &Call) {
    judge_within(world, call, linear::STEPS, MOST_ORDERS);
}

/// As `judge`, with the given limits on the searches for a linearizable and a sequential order.
pub fn judge_within(world: &mut World, call: &Call, most_steps: u64, most_orders: usize) {
    let number = call.client + 1;
    let via = call.request.via;
    let Outcome::Answered(ended, version) = call.outcome else {
        if world.is_up(via) {
            let why = format!(
                "Replica {} is running, but did not answer client {number} in time.",
                world.link(via)
            );
            world.violate(Invariant::Available, why);
        }
        return;
    };

    let id = call.request.id;
    let client = call.client.into();
    let key = call.request.key as u32;
    let session_call =
        session::Call { id, client, key, invoked: call.begun.order, completed: ended.order };
    let sessions = &mut world.record.verdicts.sessions;
    let counts = |sessions: &Sessions<Stamp>| {
        [session::Guarantee::MonotonicReads, session::Guarantee::ReadYourWrites]
            .map(|guarantee| sessions.broken(guarantee))
    };
    // The session guarantees are checked incrementally: a count of breaches that grows is a breach.
    let [backward_reads_before, missed_writes_before] = counts(sessions);
    match call.request.operation {
        Operation::Write(_) => return sessions.wrote(&session_call, &version.stamp),
        Operation::Claim(_) if call.is_write() => sessions.wrote(&session_call, &version.stamp),
        _ => {
            sessions.read(
                &session_call,
                &[ObservedVersion { write: version.value, begun: 0, version: version.stamp }],
            );
        }
    }
    let [backward_reads, missed_writes] = counts(sessions);

    let history = Rc::new(history(&world.record.calls));
    let mut undecided = Vec::new();
    let mut broken = Vec::new();
    for guarantee in [Linearizable, Sequential, Causal, MonotonicReads, ReadYourWrites] {
        if is_broken(world, guarantee) {
            continue;
        }
        let verdict = match guarantee {
            Linearizable => match linear::check(&history, most_steps) {
                linear::Verdict::Broken(_) => Verdict::Broken,
                linear::Verdict::Undecided(_) => Verdict::Undecided,
                _ => Verdict::Holds,
            },
            Sequential if world.record.successful_claims(call.request.key) > 1 => Verdict::Broken,
            Sequential => order::sequential(&without_conditions(&history), most_orders),
            Causal => order::causal(&without_conditions(&history)),
            MonotonicReads if backward_reads > backward_reads_before => Verdict::Broken,
            ReadYourWrites if missed_writes > missed_writes_before => Verdict::Broken,
            _ => Verdict::Holds,
        };
        match verdict {
            Verdict::Undecided => undecided.push(guarantee),
            Verdict::Broken => {
                // The stronger guarantees include this one, so that decides them too.
                broken.append(&mut undecided);
                broken.push(guarantee);
            }
            // A guarantee that holds implies all weaker ones.
            Verdict::Holds if guarantee != MonotonicReads => break,
            Verdict::Holds => {}
        }
    }

    for guarantee in broken {
        let content = call.content();
        let reason = guarantee.reason();
        let replica = world.link(via);
        let why = if call.is_write() {
            format!("Replica {replica} let client {number} claim a key that was taken.")
        } else {
            format!("Client {number} read {content} from replica {replica}, {reason}.")
        };
        world.violate(guarantee.claim(), why);
        world.record.verdicts.breaches.push((id, guarantee));
    }
    set_undecided(world, undecided);
}

fn set_undecided(world: &mut World, undecided: Vec<Guarantee>) {
    for guarantee in &undecided {
        if !world.record.verdicts.undecided.contains(guarantee) {
            let head = format!("It is undecided whether the history is {}.", guarantee.name());
            world.log_event(
                Tone::Warn,
                None,
                &head,
                "The search for an order of the requests reached its limit.",
            );
        }
    }
    world.record.verdicts.undecided = undecided;
}

/// Whether the replicas differ although all can talk, and none has a write left to resend.
fn may_stay_different(world: &World) -> bool {
    let is_all_running = (0..world.settings.replicas())
        .all(|id| world.is_up(id) && world.paused_until(id).is_none());
    is_all_running
        && world.network.is_whole()
        && !replicas::agree(world)
        && !replicas::will_resend(world)
}

/// Plans `judge_agreement` for when the messages that are under way have arrived.
pub fn watch_agreement(world: &mut World) {
    if !is_broken(world, Eventual) && may_stay_different(world) {
        let last =
            world.recent_flights(0).iter().map(|flight| flight.arrives).fold(world.now, u64::max);
        world.set_alarm(last - world.now + 1, Alarm::Quiet);
    }
}

/// Eventual consistency sets no deadline. So it is broken only if the replicas differ, and nothing
/// will change that.
pub fn judge_agreement(world: &mut World) {
    if !is_broken(world, Eventual)
        && may_stay_different(world)
        && world.recent_flights(0).is_empty()
    {
        let why = "The network is whole and quiet, but a replica has missed a write, and nothing \
                   sends it again.";
        world.violate(Eventual.claim(), why.into());
        world.log_event(Tone::Bad, None, "The replicas stay different.", why);
    }
}
