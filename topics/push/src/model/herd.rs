//! A thundering herd: when a server is replaced, all its clients reconnect to the new one.
//!
//! The new server accepts a limited number of handshakes in each second. A refused client waits and
//! tries again. With a fixed wait the clients return in waves; a random wait spreads them out.

use super::Ms;
use sim::random::Stream;
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// The first random wait is at most this long, as RFC 6455 suggests in section 7.2.3.
const FIRST_WINDOW: Ms = 5_000;
const MOST_DOUBLINGS: usize = 3;

#[derive(Clone, Copy)]
pub struct Rules {
    pub clients: u32,
    /// How many handshakes the new server accepts in each second. It refuses the rest.
    pub capacity: u32,
    /// The wait before each try. `None` is a random wait, whose limit doubles after each refusal.
    pub fixed_wait: Option<Ms>,
    /// The old server closes its connections evenly over this time.
    pub drain: Ms,
}

/// Times are counted from the start of the deploy.
pub struct Client {
    pub dropped: Ms,
    pub refusals: Vec<Ms>,
    pub accepted: Ms,
}

#[derive(Clone, Copy, Default)]
pub struct Tries {
    pub accepted: u32,
    pub refused: u32,
}

pub struct Herd {
    pub clients: Vec<Client>,
}

impl Herd {
    pub fn run(rules: Rules, random: &mut Stream) -> Herd {
        let mut wait = |refusals: usize| match rules.fixed_wait {
            Some(wait) => wait.max(1),
            None => 1 + random.below(FIRST_WINDOW << refusals.min(MOST_DOUBLINGS)),
        };
        let mut clients = Vec::new();
        // Each client's next attempt, the earliest first.
        let mut due = BinaryHeap::new();
        for index in 0..rules.clients {
            let dropped =
                (u64::from(rules.drain) * u64::from(index) / u64::from(rules.clients)) as Ms;
            clients.push(Client { dropped, refusals: Vec::new(), accepted: 0 });
            due.push(Reverse((dropped + wait(0), index)));
        }

        let mut second = 0;
        let mut accepted = 0;
        while let Some(Reverse((at, index))) = due.pop() {
            let client = &mut clients[index as usize];
            if at / 1_000 > second {
                second = at / 1_000;
                accepted = 0;
            }
            if accepted < rules.capacity.max(1) {
                accepted += 1;
                client.accepted = at;
            } else {
                client.refusals.push(at);
                due.push(Reverse((at + wait(client.refusals.len()), index)));
            }
        }
        Herd { clients }
    }

    /// When the last client is accepted.
    pub fn all_back(&self) -> Ms {
        self.clients.iter().map(|client| client.accepted).max().unwrap_or(0)
    }

    /// How many clients are on the new server.
    pub fn back(&self, now: Ms) -> usize {
        self.clients.iter().filter(|client| client.accepted <= now).count()
    }

    /// How many clients are on neither server.
    pub fn away(&self, now: Ms) -> usize {
        self.clients
            .iter()
            .filter(|client| (client.dropped..client.accepted).contains(&now))
            .count()
    }

    pub fn first_refusal(&self) -> Option<Ms> {
        self.clients.iter().filter_map(|client| client.refusals.first().copied()).min()
    }

    /// The tries in each second, up to a moment.
    pub fn per_second(&self, now: Ms) -> Vec<Tries> {
        let second = |at: Ms| (at / 1_000) as usize;
        let mut tries = vec![Tries::default(); second(now.min(self.all_back())) + 1];
        for client in &self.clients {
            for refusal in client.refusals.iter().filter(|at| **at <= now) {
                tries[second(*refusal)].refused += 1;
            }
            if client.accepted <= now {
                tries[second(client.accepted)].accepted += 1;
            }
        }
        tries
    }
}
