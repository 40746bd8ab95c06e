//! A distributed lock in the style of etcd and ZooKeeper. A client joins the lock's queue through a
//! log entry, and leaves the queue when its session expires.

use crate::actions::leader_id;
use crate::clients::propose;
use crate::model::{Command, Entry};
use crate::readouts::FENCED;
use crate::record::{Alarm, leader};
use crate::settings::Action;
use crate::{World, trail};
use cluster::{CLIENTS, Label, node};
use draw::scene::Token;
use explainer::{ActionButton, Tone};
use sim::{MS, Micros};

const RENEW_EVERY: Micros = 50 * MS;
pub const SESSION_TIMEOUT: Micros = 200 * MS;

#[derive(Clone, Default, Hash)]
pub struct Lock {
    pub sessions: [Session; 2],
    /// The term of the leader that tracks session timeouts. Used to detect a change of leader.
    pub term: u32,
    /// Set from the first request for the lock on.
    pub is_alarm_set: bool,
    /// The highest fencing token that the storage has seen.
    pub highest_token: u32,
    /// The last write that the storage has taken.
    pub stored: Option<Request>,
    /// The last write of each client.
    pub writes: [Option<StorageWrite>; 2],
    pub stale_writes: usize,
}

#[derive(Clone, Default, Hash)]
pub struct Session {
    pub is_open: bool,
    pub renewed: Micros,
    pub stalled_until: Micros,
    /// The fencing token (the log index of the client's lock request), set while the client
    /// believes it holds the lock.
    pub token: Option<u32>,
}

/// A client's write to the storage.
#[derive(Clone, Copy, Hash)]
pub struct StorageWrite {
    pub at: Micros,
    pub token: u32,
    pub outcome: Outcome,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum Outcome {
    Taken,
    /// The storage has seen a higher token, and checks tokens.
    Refused,
    /// The write replaces that of a later holder of the lock.
    Overwrites,
}

/// A client's place in the lock's queue.
#[derive(Clone, Copy, Hash)]
pub struct Request {
    pub client: usize,
    /// The log index of the request, which is its fencing token.
    pub token: u32,
}

/// Replays `entries` to build the lock's queue. The first client holds the lock.
pub fn queue(entries: &[Entry]) -> Vec<Request> {
    let mut queue = Vec::new();
    for (entry, index) in entries.iter().zip(1..) {
        match entry.command {
            Command::Lock(client) => queue.push(Request { client, token: index }),
            Command::EndSession(client) => queue.retain(|request| request.client != client),
            _ => {}
        }
    }
    queue
}

pub fn request(world: &mut World, client: usize) -> Result<(), String> {
    let id = leader_id(world)?;
    let lock = &mut world.record.lock;
    if lock.sessions[client].is_open {
        return Err(format!("client {} has asked for the lock already", client + 1));
    }
    lock.sessions[client] = Session { is_open: true, renewed: world.now, ..Session::default() };
    if !lock.is_alarm_set {
        lock.is_alarm_set = true;
        world.set_alarm(RENEW_EVERY, Alarm::Sessions);
    }
    world.record.clients[client] = Some("wants the lock".into());
    world.draw_message(CLIENTS[client], id, 0, Label::request("lock", Token::Ink));
    world.log_node_event(
        Tone::Plain,
        CLIENTS[client],
        "asks for the lock",
        "Its request becomes an entry of the log.",
    );
    trail::move_on(world);
    propose(world, id, Command::Lock(client));
    Ok(())
}

pub fn stall(world: &mut World, client: usize, ms: u32) {
    world.record.lock.sessions[client].stalled_until = world.now + Micros::from(ms) * MS;
    let text = "It does not renew its session, and hears nothing from the servers.";
    world.log_node_event(Tone::Warn, CLIENTS[client], &format!("pauses for {ms} ms"), text);
}

pub fn renew_sessions(world: &mut World) {
    world.set_alarm(RENEW_EVERY, Alarm::Sessions);
    // Only a leader that has committed an entry of its own term knows who holds the lock.
    let Some((id, server)) = leader(world).filter(|(_, it)| it.term_at(it.commit) == it.term)
    else {
        return;
    };
    let proposed = queue(&server.log);
    let term = server.term;
    let holder =
        queue(server.log.get(..server.commit as usize).unwrap_or_default()).first().copied();
    // A new leader does not know when sessions were last renewed, so their timeouts start again.
    let is_new_leader = world.record.lock.term != term;
    world.record.lock.term = term;
    for (client, address) in CLIENTS.into_iter().enumerate() {
        let session = &mut world.record.lock.sessions[client];
        let renews = session.is_open && session.stalled_until <= world.now;
        let is_queued = proposed.iter().any(|request| request.client == client);
        if renews || is_new_leader {
            session.renewed = world.now;
        }
        let token = holder.filter(|holder| holder.client == client).map(|holder| holder.token);
        if is_queued && world.now - session.renewed >= SESSION_TIMEOUT {
            let text = "The client has been silent for too long. Its place in the queue goes with \
                        its session.";
            world.log_node_event(
                Tone::Warn,
                id,
                &format!("ends the session of client {}", client + 1),
                text,
            );
            propose(world, id, Command::EndSession(client));
        } else if renews && !is_queued {
            *session = Session::default();
            world.record.clients[client] = Some("has no lock".into());
            world.log_node_event(
                Tone::Plain,
                address,
                "learns that its session is over",
                "It has to ask for the lock again.",
            );
        } else if renews
            && session.token != token
            && let Some(index) = token
        {
            session.token = token;
            world.record.clients[client] = Some(format!("lock, token {index}"));
            let text = format!(
                "Its request is the oldest one left. It is entry {index} of the log: that is its \
                 token."
            );
            world.log_node_event(Tone::Plain, address, "holds the lock", &text);
        }
        if renews {
            world.draw_message(address, id, 0, Label::request("still here", Token::Soft));
        }
    }
}

/// A client writes to the storage that the lock protects. A stalled client resumes and writes
/// before it can learn that its session has expired.
pub fn store(world: &mut World, client: usize) -> Result<(), String> {
    let lock = &mut world.record.lock;
    let token = lock.sessions[client]
        .token
        .ok_or(format!("client {0} does not hold the lock; do lock({0}) first", client + 1))?;
    lock.highest_token = lock.highest_token.max(token);
    lock.sessions[client].stalled_until = 0;
    let is_stale = token < lock.highest_token;
    let outcome = match (is_stale, world.settings.fencing) {
        (false, _) => Outcome::Taken,
        (true, true) => Outcome::Refused,
        (true, false) => Outcome::Overwrites,
    };
    lock.writes[client] = Some(StorageWrite { at: world.now, token, outcome });
    if outcome != Outcome::Refused {
        lock.stored = Some(Request { client, token });
    }
    let (tone, text) = match outcome {
        Outcome::Taken => (Tone::Plain, "The storage takes the write."),
        Outcome::Refused => {
            (Tone::Plain, "The storage has seen a higher token, and refuses the write.")
        }
        Outcome::Overwrites => {
            lock.stale_writes += 1;
            world.violate(
                FENCED,
                format!(
                    "{} no longer holds the lock, and overwrites what a later holder wrote.",
                    world.link(CLIENTS[client])
                ),
            );
            (
                Tone::Bad,
                "The storage takes the write, although a later holder of the lock has written \
                 already.",
            )
        }
    };
    world.log_node_event(
        tone,
        CLIENTS[client],
        &format!("writes to the storage with token {token}"),
        text,
    );
    Ok(())
}

/// The action buttons for the lock, shown once a client has requested the lock or while the user
/// follows a client.
pub fn action_buttons(world: &World) -> Vec<ActionButton<Action>> {
    let lock = &world.record.lock;
    let mut out = Vec::new();
    for ((session, client), number) in lock.sessions.iter().zip(CLIENTS).zip(1..) {
        let subject = (!lock.is_alarm_set).then(|| node(client));
        let mut offer = |verb, act| {
            out.push(ActionButton {
                label: format!("{verb} client {number}"),
                act,
                subject,
                key: None,
            })
        };
        if !session.is_open {
            offer("Lock as", Action::Lock(number));
        } else if session.token.is_some() {
            offer("Pause", Action::Stall(number, 1000));
            offer("Store as", Action::Store(number));
        }
    }
    out
}
