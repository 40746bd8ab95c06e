//! Requests that wait in HAProxy because servers have reached their `maxconn`.

use super::{Backend, Method};
use sim::random::Stream;
use std::collections::VecDeque;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Placement {
    Server(usize),
    Queued,
    /// No server is usable.
    Refused,
}

/// The waiting requests of one backend, each with its number in the order of arrival.
#[derive(Clone, Debug, Hash)]
pub struct Queue<T> {
    for_any_server: VecDeque<(u64, T)>,
    for_one_server: Vec<VecDeque<(u64, T)>>,
    arrivals: u64,
}

impl<T> Default for Queue<T> {
    fn default() -> Queue<T> {
        Queue { for_any_server: VecDeque::new(), for_one_server: Vec::new(), arrivals: 0 }
    }
}

impl<T> Queue<T> {
    /// Chooses a server for a new request, or keeps the request. The caller counts the server's new
    /// connection.
    pub fn place(
        &mut self,
        backend: &mut Backend,
        request: T,
        address: &[u8],
        random: &mut Stream,
    ) -> Placement {
        if backend.candidates().next().is_none() {
            return Placement::Refused;
        }
        // These methods conclude from a queue that all servers are full, and do not move on in
        // their rotation.
        let skips_choice =
            matches!(backend.method, Method::RoundRobin | Method::StaticRr | Method::First);
        let is_known_full = skips_choice && !self.for_any_server.is_empty();
        let chosen = if is_known_full { None } else { backend.choose(address, random) };
        self.for_one_server.resize_with(backend.servers.len(), VecDeque::new);
        let line = match chosen {
            Some(index) if backend.servers[index].has_room() => return Placement::Server(index),
            Some(index) => &mut self.for_one_server[index],
            None => &mut self.for_any_server,
        };
        self.arrivals += 1;
        line.push_back((self.arrivals, request));
        Placement::Queued
    }

    /// The oldest request that a server may take now. Ask whenever one of its connections has
    /// ended.
    pub fn take_for(&mut self, backend: &Backend, index: usize) -> Option<T> {
        if !backend.servers[index].has_room() {
            return None;
        }
        let shared = backend.is_in_use(index).then_some(&mut self.for_any_server);
        let lines = shared.into_iter().chain(self.for_one_server.get_mut(index));
        let line = lines.min_by_key(|line| line.front().map_or(u64::MAX, |(number, _)| *number))?;
        line.pop_front().map(|(_, request)| request)
    }

    /// Removes a request that is the first of its line and has waited too long, as `timeout queue`
    /// does.
    pub fn take_expired(&mut self, has_expired: impl Fn(&T) -> bool) -> Option<T> {
        let mut lines = std::iter::once(&mut self.for_any_server).chain(&mut self.for_one_server);
        lines
            .find_map(|line| line.pop_front_if(|(_, request)| has_expired(request)))
            .map(|(_, request)| request)
    }

    pub fn waiting(&self) -> usize {
        self.for_any_server.len() + self.for_one_server.iter().map(VecDeque::len).sum::<usize>()
    }
}
