//! Observes a run: records its reads, writes and changes of leader, and derives the event log and
//! the violations of the checks. The servers send `Report`s here.
//!
//! The nth write of a run writes the value n, so a value also identifies its write. An *epoch* is
//! one leader's numbered term.

use crate::clients::{self, Activity, Client, Read, Write, names};
use crate::history::{self, History};
use crate::model::{Entry, MOST_SERVERS, Replica, conflicts};
use crate::readouts::Invariant;
use crate::server::{Message, Node};
use crate::settings::{Action, Leaders};
use crate::{Rules, World, actions, subjects};
use cluster::{CLIENTS, Fault, Label, NodeId, Protocol, Status};
use explainer::words::count;
use explainer::{Import, Tone};
use sim::{CowVec, MS, Micros};

#[derive(Clone, Default, Hash)]
pub struct Record {
    pub clients: [Client; 2],
    /// All client writes in order: the write of value `n` is at index `n - 1`.
    pub writes: CowVec<Write>,
    pub reads: CowVec<Read>,
    pub last_read: Option<Read>,
    /// How many requests have found no leader.
    pub failed: usize,
    pub promotions: usize,
    pub most_leaders: usize,
    /// The value of the write that the latest action has sent.
    pub user_write: Option<u32>,
    /// The total duration of past leaderless periods.
    past_leaderless_time: Micros,
    /// The start of the current leaderless period, if any.
    leaderless_since: Option<Micros>,
    /// Whether client 1's next automatic write is scheduled.
    pub has_write_alarm: bool,
    pub history: History,
    pub last_outage: Option<Outage>,
    pub last_freeze: Option<Freeze>,
    /// The latest key event, and its moment.
    pub key_event: Option<(Micros, KeyEvent)>,
    /// For each server, the latest write that a failover has taken from it or never given to it.
    pub gaps: [Option<Gap>; MOST_SERVERS],
    /// With two leaders: what a read returns at each of them.
    pub shown: [Shown; 2],
}

/// A time without a leader.
#[derive(Clone, Copy, Hash)]
pub struct Outage {
    pub began: Micros,
    /// When the first failure timeout ran out.
    pub noticed: Option<Micros>,
    pub ended: Option<Micros>,
}

/// A pause of the leader.
#[derive(Clone, Copy, Hash)]
pub struct Freeze {
    pub leader: NodeId,
    /// When it sent its last message to a node that watches it.
    pub silent_since: Micros,
    pub began: Micros,
    pub until: Micros,
}

/// Something decisive that has happened. The picture's note stays with it for a while.
#[derive(Clone, Copy, Hash)]
pub enum KeyEvent {
    Promoted(NodeId),
    SteppedDown(NodeId),
    Dropped(NodeId),
    /// Acknowledged writes are lost. `first` is the value of the oldest.
    Lost {
        first: u32,
        count: usize,
    },
    /// A client has got the answer in `Record::last_read`.
    Read,
    CaughtUp(NodeId),
}

/// A write that is missing from a log, and the place where it would be.
#[derive(Clone, Copy, Hash)]
pub struct Gap {
    pub index: usize,
    pub value: u32,
}

/// The values that a read returns. A merged set can have thousands, so only some are kept.
#[derive(Clone, Default, Hash)]
pub struct Shown {
    pub values: Vec<u32>,
    pub count: usize,
    /// How many entries had been applied when the values were computed.
    applied: usize,
}

/// How long a key event stays the latest news, unless the run is idle.
pub const NEWS_FOR: Micros = 250 * MS;

impl Protocol for Rules {
    type Action = Action;
    /// The only alarm: it triggers client 1's next automatic write.
    type Alarm = ();
    type Record = Record;
    const IMPORTS: &'static [Import] = crate::import::IMPORTS;
    const NODE: &'static str = "server";

    fn open(world: &mut World) {
        log_start_event(world);
        world.record.most_leaders = intended_leaders(world);
        world.record.clients[0].activity = Some(Activity::Idle);
        if world.settings.leaders == Leaders::Two {
            world.record.clients[1].activity = Some(Activity::Idle);
        }
        clients::start_automatic_writes(world);
    }

    fn alarm(world: &mut World, (): ()) {
        clients::write_automatically(world);
    }

    fn client_receives(world: &mut World, client: usize, from: NodeId, message: Message) {
        clients::receive(world, client, from, message);
    }

    fn observe(world: &mut World, id: NodeId, report: Report) {
        let Some(Replica { epoch, log, .. }) = world.node(id).map(|node| node.replica.clone())
        else {
            return;
        };
        let (tone, does, text) = match report {
            Report::Progress => {
                update_shown(world, id);
                return history::sample(world);
            }

            // An entry of an earlier epoch was written through another leader, so it gets no ack.
            Report::Committed(entry) if entry.epoch != epoch => return find_lost(world),
            Report::Committed(Entry { value, .. }) => {
                let client =
                    world.record.writes.get(value as usize - 1).map_or(0, |write| write.client);
                return world.send(id, CLIENTS[client], Message::Done(value));
            }
            Report::Read(number) => return clients::answer_read(world, id, number),
            Report::Suspects => {
                if let Some(outage) = &mut world.record.last_outage
                    && outage.ended.is_none()
                {
                    outage.noticed.get_or_insert(world.now);
                }
                (
                    Tone::Warn,
                    "considers the leader dead".into(),
                    "It has heard no heartbeat for too long.".into(),
                )
            }
            Report::Promoted => {
                world.record.promotions += 1;
                set_key_event(world, KeyEvent::Promoted(id));
                let text = format!(
                    "Its log has {}, and all followers will copy it.",
                    count(log.len(), "write")
                );
                (Tone::Plain, format!("becomes the leader of epoch {}", epoch.number), text)
            }
            Report::SteppedDown(why) => {
                set_key_event(world, KeyEvent::SteppedDown(id));
                (Tone::Plain, "steps down".into(), why.into())
            }
            Report::Dropped(writes, gap) => {
                set_gap(world, id, gap);
                set_key_event(world, KeyEvent::Dropped(id));
                let text = "It makes its log equal to the new leader’s.";
                (Tone::Warn, format!("drops {}", count(writes, "write")), text.into())
            }
            Report::FellBack => (
                Tone::Warn,
                "stops waiting for followers".into(),
                "It replicates asynchronously until they catch up.".into(),
            ),
        };
        world.log_event(tone, Some(id), &format!("{} {does}.", subjects::title(world, id)), &text);
        check_leaders(world);
    }

    fn observe_fault(world: &mut World, fault: &Fault) {
        actions::update_connections(world, fault);
        world.record.user_write = None;
        world.record.key_event = None;
        world.record.last_freeze = new_freeze(world).or(world.record.last_freeze);
        check_leaders(world);
        history::sample(world);
    }

    fn is_calm(world: &World) -> bool {
        let is_idle = |(_, node): (_, &Node)| {
            node.replica.flushed.min(node.replica.applied) == node.replica.log.len()
        };
        leaders(world).count() == intended_leaders(world)
            && world.running().all(is_idle)
            && most_lag(world) == 0
    }

    fn label(message: &Self::Message) -> Label {
        subjects::label(message)
    }

    fn status(world: &World, id: NodeId, node: &Self::Node) -> Status {
        subjects::status(world, id, node)
    }

    fn client(world: &World, client: usize) -> Option<String> {
        world.record.clients[client].activity.as_ref().map(Activity::label)
    }
}

fn intended_leaders(world: &World) -> usize {
    match world.settings.leaders {
        Leaders::One => 1,
        Leaders::Two => 2,
    }
}

/// The leader's current pause, unless it is already on record.
fn new_freeze(world: &World) -> Option<Freeze> {
    let (leader, _) = newest_leader(world)?;
    let until = world
        .paused_until(leader)
        .filter(|until| world.record.last_freeze.is_none_or(|freeze| freeze.until != *until))?;
    let voters = world.settings.failover_voters();
    let flights = world.recent_flights(world.settings.failure_timeout.micros());
    let sent = flights
        .iter()
        .filter(|flight| flight.from == leader && voters.contains(&flight.to))
        .map(|flight| flight.sent);
    Some(Freeze { leader, silent_since: sent.max().unwrap_or(world.now), began: world.now, until })
}

/// Records a key event. What merely follows from a recent loss does not replace it.
pub fn set_key_event(world: &mut World, turn: KeyEvent) {
    let follows_loss = match world.record.key_event {
        Some((at, KeyEvent::Lost { .. })) => world.now < at + NEWS_FOR,
        _ => false,
    };
    if !follows_loss || matches!(turn, KeyEvent::Lost { .. } | KeyEvent::Read) {
        world.record.key_event = Some((world.now, turn));
    }
}

/// What a node tells the observer about itself.
pub enum Report {
    /// The server may have received, flushed, applied or acknowledged entries.
    Progress,
    /// The leader may now acknowledge this entry.
    Committed(Entry),
    /// The server is ready to answer the read at this index in `Record::reads`.
    Read(usize),
    /// The node considers the leader dead.
    Suspects,
    Promoted,
    SteppedDown(&'static str),
    /// How many writes the server has dropped, and the first of them.
    Dropped(usize, Gap),
    /// A MySQL leader has given up waiting for followers.
    FellBack,
}

/// The running servers that consider themselves leader.
pub fn leaders(world: &World) -> impl Iterator<Item = (NodeId, &Replica)> {
    world.running().map(|(id, node)| (id, &node.replica)).filter(|(_, replica)| replica.is_leader)
}

/// The leader of the newest epoch, even if it has crashed. All servers eventually converge on its
/// log.
pub fn newest_leader(world: &World) -> Option<(NodeId, &Replica)> {
    let id = world.nodes().map(|(_, node)| node.replica.epoch).max()?.leader;
    Some((id, &world.node(id)?.replica)).filter(|(_, replica)| replica.is_leader)
}

fn set_gap(world: &mut World, id: NodeId, gap: Gap) {
    if let Some(place) = world.record.gaps.get_mut(usize::from(id)) {
        *place = Some(gap);
    }
}

fn update_shown(world: &mut World, id: NodeId) {
    const KEPT_VALUES: usize = 8;
    let (Some(node), Some(known)) = (world.node(id), world.record.shown.get(usize::from(id)))
    else {
        return;
    };
    let applied = node.replica.applied;
    if world.settings.leaders == Leaders::Two && applied != known.applied {
        let all = clients::read_values(world, node.replica.readable());
        let values = all[all.len().saturating_sub(KEPT_VALUES)..].to_vec();
        world.record.shown[usize::from(id)] = Shown { values, count: all.len(), applied };
    }
}

/// Updates all that depends on who leads: outages, the check for a single leader, and lost writes.
pub fn check_leaders(world: &mut World) {
    let all: Vec<NodeId> = leaders(world).map(|(id, _)| id).collect();
    world.record.most_leaders = world.record.most_leaders.max(all.len());
    world.record.past_leaderless_time = time_without_leader(world);
    let had_leader = world.record.leaderless_since.is_none();
    let has_leader = !all.is_empty();
    if had_leader && !has_leader {
        world.record.last_outage = Some(Outage { began: world.now, noticed: None, ended: None });
    } else if !had_leader
        && has_leader
        && let Some(outage) = &mut world.record.last_outage
    {
        outage.ended = Some(world.now);
    }
    world.record.leaderless_since = if has_leader { None } else { Some(world.now) };
    if let [a, b, ..] = all[..] {
        world.violate(
            Invariant::OneLeader,
            format!(
                "{} and {} both take writes: the old leader has not heard that it was replaced.",
                world.link(a),
                world.link(b)
            ),
        );
    }
    find_lost(world);
}

pub fn time_without_leader(world: &World) -> Micros {
    let current = world.record.leaderless_since.map_or(0, |since| world.now - since);
    world.record.past_leaderless_time + current
}

/// The values of acknowledged writes that are missing from `entries` and not yet marked as lost.
pub fn missing_writes(world: &World, entries: &[Entry]) -> Vec<u32> {
    let mut is_missing: Vec<bool> = world
        .record
        .writes
        .iter()
        .map(|write| write.acknowledged.is_some() && !write.is_lost)
        .collect();
    for entry in entries {
        is_missing[entry.value as usize - 1] = false;
    }
    (1..).zip(is_missing).filter_map(|(value, is_missing)| is_missing.then_some(value)).collect()
}

/// Finds acknowledged writes that can never be read again, marks them as lost, and reports them.
pub fn find_lost(world: &mut World) {
    match world.settings.leaders {
        Leaders::One => find_lost_with_one_leader(world),
        Leaders::Two => find_lost_with_two_leaders(world),
    }
}

/// A write is lost if the newest leader lacks it, because all servers will copy that leader's log.
fn find_lost_with_one_leader(world: &mut World) {
    let Some((id, leader)) = newest_leader(world) else { return };
    let missing = missing_writes(world, &leader.log);
    let index = leader.log.len();
    let has_written = leader.log.last().is_some_and(|entry| entry.epoch == leader.epoch);
    if !has_written && let Some(&value) = missing.first() {
        set_gap(world, id, Gap { index, value });
    }
    mark_lost(world, missing, id, "leads without");
}

/// A write is lost if neither leader has it, or if a conflicting write has won against it.
fn find_lost_with_two_leaders(world: &mut World) {
    let logs =
        [0, 1].map(|id| world.node(id).map(|node| node.replica.log.to_vec()).unwrap_or_default());
    mark_lost(world, missing_writes(world, &logs.concat()), 0, "and B both lack");
    for (log, id) in logs.iter().zip(0..) {
        let mut losers = conflicts::siblings(log);
        let shown = clients::read_values(world, log);
        let acknowledged = missing_writes(world, &[]);
        losers.retain(|value| !shown.contains(value) && acknowledged.contains(value));
        mark_lost(world, losers, id, "has a write with a higher timestamp, so it discards");
    }
}

/// Marks writes as lost, and reports that as "Server `id` `why` `values`".
fn mark_lost(world: &mut World, values: Vec<u32>, id: NodeId, why: &str) {
    for value in &values {
        if let Some(write) = world.record.writes.get_mut(*value as usize - 1) {
            write.is_lost = true;
        }
    }
    if let Some(&first) = values.first() {
        set_key_event(world, KeyEvent::Lost { first, count: values.len() });
        let head = if values.len() == 1 {
            "An acknowledged write is lost."
        } else {
            "Acknowledged writes are lost."
        };
        world.violate(
            Invariant::Durable,
            format!(
                "{} {why} {}, for which the client got an ack.",
                world.link(id),
                names(&values)
            ),
        );
        world.log_event(
            Tone::Bad,
            Some(id),
            head,
            &format!("{} {why} {}.", world.title(id), names(&values)),
        );
    }
}

/// Replication lag: the number of writes that are readable on the newest leader but not on
/// `replica`.
pub fn lag(world: &World, replica: &Replica) -> usize {
    if replica.is_leader {
        return 0;
    }
    let Some((_, leader)) = newest_leader(world) else { return 0 };
    leader.readable().len() - in_common(leader.readable(), replica.readable())
}

/// How many entries two logs share. Logs that agree in one entry agree in all before it, so the
/// search begins at the end.
pub fn in_common(one: &[Entry], other: &[Entry]) -> usize {
    one.iter().zip(other).rposition(|(a, b)| a == b).map_or(0, |index| index + 1)
}

/// The running servers that do not consider themselves leader.
pub fn followers(world: &World) -> impl Iterator<Item = (NodeId, &Node)> {
    world.running().filter(|(id, node)| *id < world.settings.servers() && !node.replica.is_leader)
}

/// The follower with the most lag, and that lag.
pub fn slowest_follower(world: &World) -> Option<(NodeId, usize)> {
    followers(world).map(|(id, node)| (id, lag(world, &node.replica))).max_by_key(|(_, lag)| *lag)
}

pub fn most_lag(world: &World) -> usize {
    slowest_follower(world).map_or(0, |(_, lag)| lag)
}

pub fn log_start_event(world: &mut World) {
    let (head, text) = match world.settings.leaders {
        Leaders::One => {
            ("Server A is the leader.", "It takes all writes, and its followers copy its log.")
        }
        Leaders::Two => (
            "Servers A and B both lead.",
            "Each takes the writes of its own client, and passes them on afterwards.",
        ),
    };
    world.log_event(Tone::Plain, None, head, text);
}
