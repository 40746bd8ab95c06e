//! A server with a fixed number of worker slots, and a queue for requests that find every slot
//! busy.

use crate::Request;
use sim::Micros;
use std::collections::VecDeque;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Health {
    Up,
    Down,
    /// The server answers every request quickly, with an error.
    Failing,
}

#[derive(Clone, Copy, Hash)]
pub struct Job {
    pub request: Request,
    pub began: Micros,
    pub ends: Micros,
}

#[derive(Clone, Hash)]
pub struct Station {
    pub health: Health,
    /// The multiplier for this server's service times.
    pub slow: u32,
    pub queue_limit: usize,
    pub queue: VecDeque<Request>,
    pub(crate) slots: Vec<Option<Job>>,
    pub(crate) busy: usize,
    /// The number of client requests sent to this server.
    pub received: usize,
}

impl Station {
    pub(crate) fn new(slots: usize, queue_limit: usize) -> Station {
        Station {
            health: Health::Up,
            slow: 1,
            queue_limit,
            queue: VecDeque::new(),
            slots: vec![None; slots],
            busy: 0,
            received: 0,
        }
    }

    /// The number of requests in service or queued at this server.
    pub fn load(&self) -> usize {
        self.busy + self.queue.len()
    }

    pub fn slots(&self) -> usize {
        self.slots.len()
    }

    /// What each slot works on.
    pub fn jobs(&self) -> &[Option<Job>] {
        &self.slots
    }

    pub(crate) fn is_full(&self) -> bool {
        self.load() >= self.slots().saturating_add(self.queue_limit)
    }
}

impl Request {
    /// Adds this request to `queue`. An urgent request goes ahead of all non-urgent requests.
    pub fn enqueue(self, queue: &mut VecDeque<Request>) {
        let place = if self.is_urgent {
            queue.partition_point(|waiting| waiting.is_urgent)
        } else {
            queue.len()
        };
        queue.insert(place, self);
    }
}
