//! Two clients that want the same lock, and what happened last. This applies the reader's
//! actions to the model's `Lock`, and words each result as a note for the picture.

use crate::model::lock::{CLIENTS, Lock, owner};
use crate::settings::Action;
use derive_where::derive_where;
use explainer::words::{no_such, within};

#[derive(Clone)]
#[derive_where(Hash)]
pub struct Locking {
    pub lock: Lock,
    /// The client that has just asked, and which servers agreed.
    pub votes: Option<(usize, Vec<bool>)>,
    /// The client that has just released the lock.
    pub releaser: Option<usize>,
    #[derive_where(skip)]
    pub note: String,
    /// For each client, the time since it asked for the lock.
    pub worked_seconds: [u32; 2],
}

/// The index of a client, server or page whose number counts from 1, or an error that names `what`.
pub fn index(what: &str, number: u32, count: usize) -> Result<usize, String> {
    match (number as usize).checked_sub(1) {
        Some(index) if index < count => Ok(index),
        _ => Err(no_such(what, number, count)),
    }
}

impl Locking {
    pub fn new(servers: usize) -> Locking {
        Locking {
            lock: Lock::new(servers),
            votes: None,
            releaser: None,
            worked_seconds: [0; 2],
            note: "The key “lock” does not exist: the lock is free.".into(),
        }
    }

    /// The label and the action of what a client can do next.
    pub fn button(&self, client: usize) -> (String, Action) {
        let name = CLIENTS[client];
        let number = client as u32 + 1;
        if self.lock.is_working[client] {
            (format!("{name} releases"), Action::Release(number))
        } else {
            (format!("{name} locks"), Action::Lock(number))
        }
    }

    pub fn perform(&mut self, action: &Action, checks_owner: bool) -> Result<(), String> {
        self.votes = None;
        self.releaser = None;
        self.note = match *action {
            Action::Lock(client) => self.acquire(index("client", client, CLIENTS.len())?),
            Action::Release(client) => {
                let client = index("client", client, CLIENTS.len())?;
                self.releaser = Some(client);
                let name = CLIENTS[client];
                let foreign_keys_deleted = self.lock.release(client, checks_owner);
                if foreign_keys_deleted == 0 {
                    format!("{name} is done. It deletes no lock but its own.")
                } else {
                    format!("{name} is done, and deletes the lock of {}.", CLIENTS[1 - client])
                }
            }
            Action::Restart(number) => {
                let server = index("server", number, self.lock.servers.len())?;
                self.lock.servers[server].keys = Default::default();
                format!("Server {number} restarts without its data.")
            }
            Action::Wait(seconds) => {
                let ms = 1_000 * i64::from(within(seconds, 1..=86_400, "the wait in seconds")?);
                self.worked_seconds = self.worked_seconds.map(|time| time.saturating_add(seconds));
                let keys_before = self.keys();
                self.lock.servers.iter_mut().for_each(|server| server.now_ms += ms);
                let expiry = if self.keys() < keys_before { " The key expires." } else { "" };
                format!("{seconds} s pass.{expiry}")
            }
            _ => return Err(crate::actions::OTHER_PICTURE.into()),
        };
        Ok(())
    }

    /// How many servers store the lock's key.
    pub fn keys(&self) -> usize {
        self.lock.servers.iter().filter_map(owner).count()
    }

    /// Lets a client ask for the lock, and returns the note about the result.
    fn acquire(&mut self, client: usize) -> String {
        let name = CLIENTS[client];
        if self.lock.is_working[client] {
            return format!("{name} is already at work, so it does not ask again.");
        }
        self.worked_seconds[client] = 0;
        let votes = self.lock.acquire(client);
        let result = match (self.lock.is_working[client], self.lock.holders()) {
            (false, _) => "It must wait.",
            (_, 1) => "It holds the lock.",
            _ => "Now both clients are at work.",
        };
        let votes_in_favour = votes.iter().filter(|agreed| **agreed).count();
        let note = match (votes_in_favour, votes.len()) {
            (0, 1) => format!("The key exists, so {name} is refused. {result}"),
            (_, 1) => format!("There was no key, so {name} has set it. {result}"),
            (yes, all) => format!(
                "{name} got {yes} of {all} servers, and needs {}. {result}",
                self.lock.majority()
            ),
        };
        self.votes = Some((client, votes));
        note
    }
}
