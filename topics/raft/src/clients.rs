//! The clients' writes and reads.

use crate::World;
use crate::model::{Command, Entry, ReadRule, Server, Servers};
use crate::readouts::FRESH_READS;
use crate::record::{Alarm, leader};
use crate::server::{node_of, step};
use crate::settings::{Duplicates, ReadMode};
use crate::trail::{self, Moment};
use cluster::{CLIENTS, Label, NodeId, letter};
use draw::scene::Token;
use explainer::Tone;
use sim::Micros;

/// How many times a client attempts a write before it gives up.
pub const TRIES: u32 = 5;

#[derive(Clone, Hash)]
pub struct Write {
    pub client: usize,
    pub sent: Micros,
    /// When the client's wait for an answer last began.
    pub waits_since: Micros,
    /// When a leader first committed the value.
    pub committed: Option<Micros>,
    /// When the leader sent its answer.
    pub acknowledged: Option<Micros>,
    pub answered: Option<Micros>,
    /// The leader that the client has sent the value to.
    pub leader: NodeId,
    pub tries: u32,
    /// How many times the client has sent the value. A try that finds no leader sends nothing.
    pub times_sent: u32,
}

#[derive(Clone, Hash)]
pub struct Read {
    pub client: usize,
    pub server: NodeId,
    pub proof: Proof,
    pub sent: Micros,
    /// The 0-based log index of the latest committed value when the read began.
    pub latest: Option<usize>,
    pub answered: Option<Micros>,
    pub value: Option<u32>,
    pub is_old: bool,
}

/// How a leader makes sure that it may answer a read.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum Proof {
    None,
    Lease,
    /// A majority answers this round of heartbeats.
    Round(u64),
    /// The read is committed as the entry with this index and term.
    Entry {
        index: u32,
        term: u32,
    },
}

pub fn value_name(value: Option<u32>) -> String {
    value.map_or("nothing".into(), |value| format!("v{value}"))
}

/// Follows “answers”, where “nothing” would read as silence.
pub fn answer_name(value: Option<u32>) -> String {
    if value.is_some() { value_name(value) } else { "“no value”".into() }
}

/// The index of the last entry whose value was applied, skipping deduplicated retries.
fn last_applied_write_index(world: &World, entries: &[Entry]) -> Option<usize> {
    let is_first = |place: usize| {
        entries[..place].iter().all(|earlier| earlier.command != entries[place].command)
    };
    let applies_duplicates = world.settings.duplicates == Duplicates::Applied;
    (0..entries.len()).rfind(|place| {
        entries[*place].value().is_some() && (applies_duplicates || is_first(*place))
    })
}

/// The client that talks to a server: client 1, unless only client 2 is on the server's side of a
/// partition.
fn client_for(world: &World, id: NodeId) -> usize {
    let reaches = |client: usize| !world.network.is_cut(CLIENTS[client], id);
    if !reaches(0) && reaches(1) { 1 } else { 0 }
}

pub fn write(world: &mut World, id: NodeId) {
    let client = client_for(world, id);
    let sent = world.now;
    world.record.writes.push(Write {
        client,
        sent,
        waits_since: sent,
        committed: None,
        acknowledged: None,
        answered: None,
        leader: id,
        tries: 1,
        times_sent: 1,
    });
    let value = world.record.writes.len() as u32;
    let text = "The leader writes it into its log and sends it to the others.";
    world.log_node_event(
        Tone::Plain,
        CLIENTS[client],
        &format!("gives {} the value v{value}", letter(id)),
        text,
    );
    send_value(world, client, id, value);
}

/// A client has a request, but no server to send it to.
pub fn find_no_leader(world: &mut World) {
    world.record.requests_without_leader += 1;
    let text = "Only a leader takes requests, so the client has to retry after the election.";
    world.log_node_event(Tone::Warn, CLIENTS[0], "finds no leader", text);
    trail::mark(world, Moment::FoundNoLeader);
}

fn send_value(world: &mut World, client: usize, id: NodeId, value: u32) {
    trail::move_on(world);
    if !world.settings.retry_after.is_zero() {
        world.set_alarm(world.settings.retry_after.micros(), Alarm::Retry(value));
    }
    world.record.clients[client] = Some(format!("v{value} pending"));
    world.draw_message(CLIENTS[client], id, 0, Label::request("write v#", Token::Ink).of(value));
    propose(world, id, Command::Value(value));
}

pub fn propose(world: &mut World, id: NodeId, command: Command) {
    world.run(id, |context| step(context, |server, out| _ = server.propose(command, out)));
}

/// Records that leader `id` committed `value`, and replies to the client if the write was sent to
/// this leader. Returns whether this is the value's first commit.
pub fn acknowledge(world: &mut World, id: NodeId, value: u32) -> bool {
    let Some(write) = world.record.writes.get_mut(value as usize - 1) else { return false };
    let is_new = write.committed.is_none();
    let client = CLIENTS[write.client];
    let takes = world.settings.mean_delay.micros();
    write.committed.get_or_insert(world.now);
    if write.leader == id {
        write.acknowledged = Some(world.now);
        world.draw_message(id, client, takes, Label::reply("ack v#", Token::Green).of(value));
        world.set_alarm(takes, Alarm::Answer(value));
    }
    is_new
}

pub fn receive_answer(world: &mut World, value: u32) {
    let place = value as usize - 1;
    // Drop the reply if the leader has crashed since sending it.
    if let Some(write) = world.record.writes.get(place).filter(|write| world.is_up(write.leader)) {
        world.record.clients[write.client] = Some(format!("v{value} done"));
        world.record.writes[place].answered.get_or_insert(world.now);
    }
}

pub fn retry(world: &mut World, value: u32) {
    let to = leader(world).map(|(id, _)| id);
    let Some(write) = world.record.writes.get_mut(value as usize - 1) else { return };
    if write.answered.is_some() || write.tries >= TRIES {
        return;
    }
    write.tries += 1;
    write.waits_since = world.now;
    let Some(id) = to else {
        return world.set_alarm(world.settings.retry_after.micros(), Alarm::Retry(value));
    };
    write.leader = id;
    write.times_sent += 1;
    let client = write.client;
    let text = "It has no answer, so it cannot know whether the value was committed.";
    world.log_node_event(
        Tone::Warn,
        CLIENTS[client],
        &format!("sends v{value} again, to {}", letter(id)),
        text,
    );
    send_value(world, client, id, value);
}

/// The length of a leader's read lease: 90% of the election timeout, to allow for clock drift.
pub fn lease_length(world: &World) -> Micros {
    world.settings.election_timeout.micros() * 9 / 10
}

/// What is left of a leader's read lease, by its own clock. `None` if it has no valid lease.
pub fn lease_left(world: &World, leader: &Server) -> Option<Micros> {
    let clock = world.monotonic(node_of(leader.id));
    if !leader.has_read_lease(clock.saturating_sub(lease_length(world))) {
        return None;
    }
    // With leases, a round's number is the time at which its heartbeats were sent.
    let rounds = leader.progress.iter().map(|progress| progress.round).chain([leader.round]);
    let confirmed = rounds.filter(|round| leader.is_majority(confirmers(leader, *round))).max()?;
    Some((confirmed + lease_length(world)).saturating_sub(clock))
}

/// The leader, and the servers that have answered this round of its heartbeats or a later one.
pub fn confirmers(leader: &Server, round: u64) -> Servers {
    let answered =
        leader.progress.iter().enumerate().filter(|(_, progress)| progress.round >= round);
    answered.fold(1 << leader.id, |set, (id, _)| set | 1 << id)
}

pub fn read(world: &mut World, id: NodeId) {
    let Some(leader) = world.node(id) else { return };
    let client = client_for(world, id);
    let latest = last_applied_write_index(world, &world.record.committed);
    let (rule, proof, text) = match world.settings.read_mode {
        ReadMode::Majority => (
            ReadRule::Majority,
            Proof::Round(leader.round + 1),
            "The leader first asks the others whether they still follow it.",
        ),
        ReadMode::Log => (
            ReadRule::Log,
            Proof::Entry { index: leader.log.len() as u32 + 1, term: leader.term },
            "The leader writes the read into its log, and answers once that entry is committed.",
        ),
        ReadMode::Lease
            if leader.has_read_lease(world.monotonic(id).saturating_sub(lease_length(world))) =>
        {
            (ReadRule::AtOnce, Proof::Lease, "By its own clock, the leader still has its lease.")
        }
        ReadMode::Lease => (
            ReadRule::Majority,
            Proof::Round(leader.round.max(world.monotonic(id)) + 1),
            "The leader has no valid lease, so it first asks the others.",
        ),
        ReadMode::AtOnce => (ReadRule::AtOnce, Proof::None, "The leader answers at once."),
    };
    let read = Read {
        client,
        server: id,
        proof,
        sent: world.now,
        latest,
        answered: None,
        value: None,
        is_old: false,
    };
    world.record.reads.push(read);
    let number = world.record.reads.len() as u32;
    trail::move_on(world);
    world.record.clients[client] = Some("read pending".into());
    world.draw_message(CLIENTS[client], id, 0, Label::request("read", Token::Ink));
    world.log_node_event(Tone::Plain, CLIENTS[client], &format!("reads from {}", letter(id)), text);
    world.run(id, |context| step(context, |server, out| _ = server.read(number, rule, out)));
}

pub fn answer_read(world: &mut World, id: NodeId, number: u32) {
    let applied = world
        .node(id)
        .and_then(|server| server.log.get(..server.commit as usize))
        .unwrap_or_default();
    let place = last_applied_write_index(world, applied);
    let value = place.and_then(|place| applied[place].value());
    let Some(read) = world.record.reads.get_mut(number as usize - 1) else { return };
    read.answered = Some(world.now);
    read.value = value;
    read.is_old = place < read.latest;
    let client = read.client;
    let got = value_name(value);
    let (tone, text) = match read.is_old {
        true => (Tone::Bad, "A newer value had been committed before the client asked."),
        false => (Tone::Plain, "No newer value had been committed when the client asked."),
    };
    if read.is_old {
        world.violate(
            FRESH_READS,
            format!(
                "{} answers {}, although a newer value was committed.",
                world.link(id),
                answer_name(value)
            ),
        );
    }
    world.record.clients[client] = Some(format!("got {got}"));
    world.draw_message(id, CLIENTS[client], 0, Label::reply("value", Token::Green));
    world.log_node_event(tone, CLIENTS[client], &format!("gets {got}"), text);
    trail::mark(world, Moment::Answered(number));
}
