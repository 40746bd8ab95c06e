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
const STORIES_KEPT: usize = 12;
/// How long a client shows the result of a request before it may send another.
const REST: Micros = 500 * MS;

#[derive(Clone, Copy, Default, Hash)]
pub struct Try {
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

/// One request with all its tries.
#[derive(Clone, Hash)]
pub struct Story {
    id: u32,
    pub born: Micros,
    pub tries: Vec<Try>,
    /// When the next try will be sent, while the client waits for that.
    pub retry_at: Option<Micros>,
}

impl Story {
    /// When the request ended, and how its last try did.
    pub fn end(&self) -> Option<(Micros, Outcome)> {
        self.tries.last()?.ended.filter(|_| self.retry_at.is_none())
    }
}

#[derive(Clone, Default, Hash)]
pub struct Client {
    /// Its latest requests, the oldest first.
    pub stories: VecDeque<Story>,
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
        let story = Story { id: request.id, born: request.born, tries: Vec::new(), retry_at: None };
        keep(&mut client.stories, story, STORIES_KEPT);
        client.idle_from = Micros::MAX;
        Some(index as u8)
    }

    /// The clients with names take turns, and the others are needed only while those are busy.
    fn choose(&self, now: Micros) -> Option<usize> {
        let idle = || self.0.iter().enumerate().filter(|(_, client)| client.is_idle(now));
        let named = idle()
            .take_while(|(index, _)| *index < NAMES.len())
            .min_by_key(|(_, client)| client.idle_from);
        let known = named.or_else(|| idle().next()).filter(|_| self.0.len() >= NAMES.len());
        known.map(|(index, _)| index).or((self.0.len() < MOST_CLIENTS).then_some(self.0.len()))
    }

    fn story_mut(&mut self, client: Option<u8>, request: &Request) -> Option<&mut Story> {
        self.0
            .get_mut(usize::from(client?))?
            .stories
            .back_mut()
            .filter(|story| story.id == request.id)
    }

    pub fn try_mut(&mut self, client: Option<u8>, request: &Request) -> Option<&mut Try> {
        self.story_mut(client, request)?.tries.get_mut(usize::from(request.retries))
    }

    pub fn send(&mut self, client: Option<u8>, request: &Request, now: Micros) {
        if let Some(story) = self.story_mut(client, request) {
            story.tries.push(Try { sent: now, ..Try::default() });
            story.retry_at = None;
        }
    }

    /// Ends a try. Without a retry, its request ends too.
    pub fn end(
        &mut self,
        client: Option<u8>,
        request: &Request,
        ended: (Micros, Outcome),
        retry_at: Option<Micros>,
    ) {
        let Some(story) = self.story_mut(client, request) else { return };
        story.retry_at = retry_at;
        if let Some(last) = story.tries.last_mut() {
            last.ended = Some(ended);
        }
        if let (Some(client), None) =
            (client.and_then(|index| self.0.get_mut(usize::from(index))), retry_at)
        {
            client.idle_from = ended.0 + REST;
        }
    }
}
