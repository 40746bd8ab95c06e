//! Divides requests between an old and a new program, as the weights of an nginx `upstream` do.

use traffic_control::balancing::nginx::{Method, Peer, Upstream};

#[derive(Clone, Hash)]
pub struct Split(Upstream);

impl Split {
    pub fn new(percent_new: u64) -> Split {
        let peers = vec![Peer::new(100 - percent_new as i64), Peer::new(percent_new as i64)];
        Split(Upstream::new(Method::RoundRobin, peers, &|_| String::new()))
    }

    pub fn next_is_new(&mut self) -> bool {
        // The old program is peer 0, and the new one peer 1.
        self.0.choose(&[], 0, 0) == Some(1)
    }
}
