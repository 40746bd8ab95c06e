//! The clients that the picture shows. A client has one request at a time; a new request goes to
//! one that is idle.

use super::keep;
use flow::{Outcome, Request};
use sim::{MS, Micros};
use std::collections::VecDeque;

/// The names of the first clients. Their initials differ from the letters of the servers.
pub const NAMES: [&str; 5] = ["Kim", "Lea", "Max", "Ned", "Pia"];
/// A request that finds this many clients busy is not recorded.
pub const MOST_CLIENTS: usize = 60;
const HISTORIES_KEPT: usize = 12;
/// How long a client shows the result of a request before it may send another.
const REST: Micros = 500 * MS;

#[derive(Clone, Copy, Default, Hash)]
pub struct Attempt {
    pub sent: Micros,
    /// When the breaker let it through. Without a breaker, that is at once.
    pub admitted: Option<Micros>,
    pub is_trial: bool,
    /// Whether the client has hedged it.
    pub has_copy: bool,
    /// When it ended for the client, and how.
    pub ended: Option<(Micros, Outcome)>,
    /// When a server was done with it, which may be after its timeout.
    pub served: Option<Micros>,
}

/// One request with all its attempts.
#[derive(Clone, Hash)]
pub struct RequestHistory {
    id: u32,
    pub born: Micros,
    pub attempts: Vec<Attempt>,
    /// When the next attempt will be sent, while the client waits for that.
    pub retry_at: Option<Micros>,
}

impl RequestHistory {
    /// When the request ended, and how its last attempt did.
    pub fn end(&self) -> Option<(Micros, Outcome)> {
        if self.retry_at.is_some() {
            return None;
        }
        self.attempts.last()?.ended
    }
}

#[derive(Clone, Default, Hash)]
pub struct Client {
    /// Its latest requests, the oldest first.
    pub histories: VecDeque<RequestHistory>,
    /// From when it may send a new request.
    idle_from: Micros,
}

impl Client {
    pub fn is_idle(&self, now: Micros) -> bool {
        self.idle_from <= now
    }
}

#[derive(Clone, Default, Hash)]
pub struct Clients(Vec<Client>);

impl Clients {
    /// The clients that have sent a request so far.
    pub fn all(&self) -> &[Client] {
        &self.0
    }

    /// Gives a new request to an idle client, and returns that client's index.
    pub fn assign(&mut self, request: &Request) -> Option<u8> {
        let index = self.choose(request.born)?;
        if index == self.0.len() {
            self.0.push(Client::default());
        }
        let client = self.0.get_mut(index)?;
        let history = RequestHistory {
            id: request.id,
            born: request.born,
            attempts: Vec::new(),
            retry_at: None,
        };
        keep(&mut client.histories, history, HISTORIES_KEPT);
        client.idle_from = Micros::MAX;
        Some(index as u8)
    }

    /// The index of the client for a new request, which is one past the end for a new client. The
    /// clients with names take turns, and the others are needed only while those are busy.
    fn choose(&self, now: Micros) -> Option<usize> {
        let new_client = self.0.len();
        if new_client < NAMES.len() {
            return Some(new_client);
        }

        let idle = || self.0.iter().enumerate().filter(|(_, client)| client.is_idle(now));
        let longest_idle_named = idle()
            .take_while(|(index, _)| *index < NAMES.len())
            .min_by_key(|(_, client)| client.idle_from);
        match longest_idle_named.or_else(|| idle().next()) {
            Some((index, _)) => Some(index),
            None => (new_client < MOST_CLIENTS).then_some(new_client),
        }
    }

    fn history_mut(
        &mut self,
        client: Option<u8>,
        request: &Request,
    ) -> Option<&mut RequestHistory> {
        self.0
            .get_mut(usize::from(client?))?
            .histories
            .back_mut()
            .filter(|history| history.id == request.id)
    }

    pub fn attempt_mut(&mut self, client: Option<u8>, request: &Request) -> Option<&mut Attempt> {
        self.history_mut(client, request)?.attempts.get_mut(usize::from(request.retries))
    }

    pub fn send(&mut self, client: Option<u8>, request: &Request, now: Micros) {
        if let Some(history) = self.history_mut(client, request) {
            history.attempts.push(Attempt { sent: now, ..Attempt::default() });
            history.retry_at = None;
        }
    }

    /// Ends an attempt. Without a retry, its request ends too.
    pub fn end(
        &mut self,
        client: Option<u8>,
        request: &Request,
        ended: (Micros, Outcome),
        retry_at: Option<Micros>,
    ) {
        let Some(history) = self.history_mut(client, request) else { return };
        history.retry_at = retry_at;
        if let Some(last) = history.attempts.last_mut() {
            last.ended = Some(ended);
        }
        if retry_at.is_none()
            && let Some(client) = client.and_then(|index| self.0.get_mut(usize::from(index)))
        {
            let (ended_at, _) = ended;
            client.idle_from = ended_at + REST;
        }
    }
}
