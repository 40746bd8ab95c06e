//! The two clients: they route their requests, handle the responses, and check read-your-writes and
//! monotonic reads.
//!
//! The database has a single key. The nth write of a run writes the value n, shown as "vn", so a
//! value also identifies its write. The value 0 means "nothing".

use crate::World;
use crate::model::{Commit, Entry, conflicts, includes};
use crate::readouts::Invariant;
use crate::record::{KeyEvent, find_lost, followers, leaders, missing_writes, set_key_event};
use crate::server::Message;
use crate::settings::{Leaders, ReadSource};
use cluster::{CLIENTS, NodeId};
use derive_where::derive_where;
use explainer::Tone;
use sim::{MS, Micros, SECOND};

/// The indices into a client's `seen` values.
const LAST_WRITTEN: usize = 0;
const LAST_READ: usize = 1;

/// What a client last did or heard.
#[derive(Clone)]
pub enum Activity {
    Idle,
    Waiting(u32),
    Acknowledged(u32),
    NoLeader,
    Reading,
    /// With the result in words.
    HasRead(String),
}

impl Activity {
    pub fn label(&self) -> String {
        match self {
            Activity::Idle => String::new(),
            Activity::Waiting(value) => format!("waits for v{value}"),
            Activity::Acknowledged(value) => format!("ack for v{value}"),
            Activity::NoLeader => "no leader".into(),
            Activity::Reading => "reads".into(),
            Activity::HasRead(result) => format!("read {result}"),
        }
    }
}

#[derive(Clone, Default)]
#[derive_where(Hash)]
pub struct Client {
    /// `None` before the client's first request.
    #[derive_where(skip)]
    pub activity: Option<Activity>,
    leader: Option<NodeId>,
    /// The values of the client's last acknowledged write and last read, in that order; 0 if there
    /// is none.
    seen: [u32; 2],
    /// How many reads the client has sent.
    reads: usize,
}

#[derive(Clone, Hash)]
pub struct Write {
    pub client: usize,
    pub leader: NodeId,
    /// What the leader waited for when the write was sent.
    pub commit: Commit,
    pub sent: Micros,
    pub acknowledged: Option<Micros>,
    pub is_lost: bool,
    /// How prominent the write's events are in the log. Automatic writes are `Minor`.
    tone: Tone,
}

#[derive(Clone, Default, Hash)]
pub struct Read {
    pub client: usize,
    /// The server that the client asked, and the one that answered. They differ if the read was
    /// forwarded.
    pub asked: NodeId,
    pub answered_by: NodeId,
    /// How many entries the answering server had applied.
    pub applied: usize,
    /// Whether the client has the answer.
    pub is_done: bool,
    /// The client's `seen` values when it sent the read.
    seen: [u32; 2],
    /// Which of the values in `seen` the answering server lacked.
    lacked: [bool; 2],
    pub values: Vec<u32>,
    /// The read's staleness: the time since the oldest write it missed was acknowledged, or 0 if it
    /// missed none.
    pub age: Micros,
}

impl Read {
    /// The client's own last write, if the answer is older.
    pub fn missed_write(&self) -> Option<u32> {
        self.lacked[LAST_WRITTEN].then_some(self.seen[LAST_WRITTEN])
    }

    /// The value of the client's previous read, if the answer is older.
    pub fn missed_read(&self) -> Option<u32> {
        self.lacked[LAST_READ].then_some(self.seen[LAST_READ])
    }

    pub fn is_stale(&self) -> bool {
        self.age > 0 || self.lacked.contains(&true)
    }
}

/// The values that a read of `entries` returns. There can be several after a write conflict.
pub fn read_values(world: &World, entries: &[Entry]) -> Vec<u32> {
    match world.settings.resolution() {
        Some(resolution) => conflicts::resolve(entries, resolution),
        None => entries.last().map(|entry| entry.value).into_iter().collect(),
    }
}

/// Values as the user sees them: "v3", or "v3, v4".
pub fn names(values: &[u32]) -> String {
    match values {
        [] => "nothing".into(),
        [one] => format!("v{one}"),
        [one, other] => format!("v{one}, v{other}"),
        _ => format!("{} values", values.len()),
    }
}

/// Picks the client's leader: its current leader if still leading and reachable, else the reachable
/// leader with the highest epoch.
fn connect(world: &mut World, client: usize) -> Option<NodeId> {
    let current = match world.settings.leaders {
        Leaders::One => world.record.clients[client].leader,
        Leaders::Two => Some(client as NodeId),
    };
    let reached = leaders(world).filter(|(id, _)| !world.network.is_cut(CLIENTS[client], *id));
    let (found, _) = reached.max_by_key(|(id, replica)| (Some(*id) == current, replica.epoch))?;
    world.record.clients[client].leader = Some(found);
    Some(found)
}

pub fn start_automatic_writes(world: &mut World) {
    if world.settings.writes_per_second > 0 && !world.record.has_write_alarm {
        world.record.has_write_alarm = true;
        world.set_alarm(MS, ());
    }
}

/// Sends client 1's next automatic write and schedules the one after, unless the load is now 0.
pub fn write_automatically(world: &mut World) {
    let interval = SECOND.checked_div(world.settings.writes_per_second);
    world.record.has_write_alarm = interval.is_some();
    if let Some(interval) = interval {
        world.set_alarm(interval, ());
        write(world, 0, Tone::Minor);
    }
}

/// Sends a new value to the client's leader.
pub fn write(world: &mut World, client: usize, tone: Tone) {
    let Some(to) = connect(world, client) else { return fail(world, client, tone) };
    let commit = world.settings.commit();
    let write = Write {
        client,
        leader: to,
        commit,
        sent: world.now,
        acknowledged: None,
        is_lost: false,
        tone,
    };
    let value = world.record.writes.push(write) as u32 + 1;
    world.record.clients[client].activity = Some(Activity::Waiting(value));

    if tone != Tone::Minor {
        world.record.key_event = None;
        world.record.user_write = Some(value);
        let text = "It waits for the acknowledgement (ack).";
        world.log_node_event(
            tone,
            CLIENTS[client],
            &format!("sends v{value} to {}", world.name(to)),
            text,
        );
    }
    world.send(CLIENTS[client], to, Message::Write(value));
}

fn fail(world: &mut World, client: usize, tone: Tone) {
    world.record.failed += 1;
    world.record.clients[client].activity = Some(Activity::NoLeader);
    world.log_node_event(tone, CLIENTS[client], "finds no leader", "Its request fails.");
}

/// The follower that gets a client's next read; `None` if the read goes to a leader.
fn follower_to_read_from(world: &World, client: usize) -> Option<NodeId> {
    let turn = match world.settings.read_source {
        ReadSource::Leader => return None,
        ReadSource::SameFollower => client,
        ReadSource::EachFollower | ReadSource::CaughtUpFollower => {
            world.record.clients[client].reads
        }
    };

    let is_reached = |id: &NodeId| !world.network.is_cut(CLIENTS[client], *id);
    let followers: Vec<NodeId> = followers(world).map(|(id, _)| id).filter(is_reached).collect();
    if followers.is_empty() { None } else { Some(followers[turn % followers.len()]) }
}

pub fn read(world: &mut World, client: usize) {
    let to = follower_to_read_from(world, client).or_else(|| connect(world, client));
    let Some(to) = to else { return fail(world, client, Tone::Warn) };
    let seen = world.record.clients[client].seen;
    let number = world.record.reads.push(Read { client, asked: to, seen, ..Read::default() });
    let state = &mut world.record.clients[client];
    state.activity = Some(Activity::Reading);
    state.reads += 1;

    let text = "A server shows only the writes that it has applied: the solid ones in its log.";
    world.log_node_event(
        Tone::Plain,
        CLIENTS[client],
        &format!("reads from {}", world.name(to)),
        text,
    );
    world.send(CLIENTS[client], to, Message::Read { number, needs: seen });
}

/// Lets server `id` answer the read with this index. What the answer lacks is recorded, so that the
/// checks can detect stale reads.
pub fn answer_read(world: &mut World, id: NodeId, number: usize) {
    let entries = world.node(id).map(|node| node.replica.readable().to_vec()).unwrap_or_default();
    let missing = missing_writes(world, &entries);
    let oldest_missed_ack = missing
        .iter()
        .filter_map(|value| world.record.writes.get(*value as usize - 1)?.acknowledged)
        .min();
    let values = read_values(world, &entries);
    // A write that lost a conflict is in the log, but no read shows it.
    let has_two_leaders = world.settings.resolution().is_some();
    let newest = if has_two_leaders { conflicts::siblings(&entries) } else { Vec::new() };
    let is_hidden = |value| newest == [value] && !values.contains(&value);

    let Some(read) = world.record.reads.get_mut(number) else { return };
    read.lacked = read.seen.map(|value| !includes(&entries, value) || is_hidden(value));
    let to = CLIENTS[read.client];
    let value = values.last().copied().unwrap_or(0);
    read.values = values;
    read.answered_by = id;
    read.applied = entries.len();
    read.age = oldest_missed_ack.map_or(0, |acknowledged| world.now - acknowledged);
    world.send(id, to, Message::Answer { number, value });
}

pub fn receive(world: &mut World, client: usize, from: NodeId, message: Message) {
    match message {
        Message::Done(value) => receive_acknowledgement(world, client, value),
        Message::Answer { number, value } => receive_answer(world, client, from, number, value),
        _ => fail(world, client, Tone::Minor),
    }
}

fn receive_acknowledgement(world: &mut World, client: usize, value: u32) {
    let Some(write) = world.record.writes.get_mut(value as usize - 1) else { return };
    write.acknowledged = Some(world.now);
    let tone = write.tone;
    let state = &mut world.record.clients[client];
    state.seen[LAST_WRITTEN] = value;
    state.activity = Some(Activity::Acknowledged(value));

    let disks = world
        .nodes()
        .filter(|(_, node)| includes(&node.replica.log[..node.replica.flushed], value))
        .count();
    let text = match world.settings.leaders {
        Leaders::One => format!(
            "When the ack arrived, v{value} was on {disks} of {} disks.",
            world.settings.servers()
        ),
        Leaders::Two => "Its leader has not waited for the other region.".into(),
    };
    world.log_node_event(tone, CLIENTS[client], &format!("gets the ack for v{value}"), &text);
    find_lost(world);
}

fn receive_answer(world: &mut World, client: usize, from: NodeId, number: usize, value: u32) {
    let Some(read) = world.record.reads.get_mut(number) else { return };
    read.is_done = true;
    let read = read.clone();
    let address = CLIENTS[client];
    let got = names(&read.values);
    let state = &mut world.record.clients[client];
    state.seen[LAST_READ] = value;
    state.activity = Some(Activity::HasRead(got.clone()));

    let (mut tone, mut text) = if read.age > 0 {
        (Tone::Warn, "That server does not show a write that has been acknowledged.".to_string())
    } else {
        (Tone::Plain, "That server has every acknowledged write.".to_string())
    };
    let guarantees = [
        (LAST_WRITTEN, Invariant::OwnWrites, "written"),
        (LAST_READ, Invariant::Monotonic, "read"),
    ];
    for (index, claim, did) in guarantees {
        if read.lacked[index] {
            tone = Tone::Bad;
            text = format!("The client had {did} v{} before.", read.seen[index]);
            world.violate(
                claim,
                format!("{} gets {got} from {}. {text}", world.link(address), world.link(from)),
            );
        }
    }
    world.log_node_event(tone, address, &format!("gets {got} from {}", world.name(from)), &text);
    world.record.last_read = Some(read);
    set_key_event(world, KeyEvent::Read);
}
