//! A server with one core that handles messages: on a thread for each connection, or in one event
//! loop.

use super::Ms;
use std::collections::VecDeque;

#[derive(Clone, Copy, Debug, Hash)]
pub struct Message {
    pub at: Ms,
    pub connection: u8,
    /// How long its handler computes.
    pub work: Ms,
    /// How long its handler then waits for a slow call, such as a query.
    pub call: Ms,
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Handled {
    pub began: Ms,
    pub answered: Ms,
}

/// How a loop learns which connections are ready.
#[derive(Clone, Copy, PartialEq)]
pub enum Readiness {
    /// `select` and `poll` check every connection, in order.
    Scan,
    /// `epoll` keeps a list of those that are ready.
    ReadyList,
}

/// One return from `select` or `epoll_wait`.
pub struct Wakeup {
    pub at: Ms,
    /// The indices of the messages that this turn of the loop handles, in order.
    pub batch: Vec<u32>,
}

#[derive(Default)]
pub struct Schedule {
    /// One entry for each message.
    pub handled: Vec<Handled>,
    pub wakeups: Vec<Wakeup>,
}

impl Schedule {
    /// How many connections the kernel has checked up to a moment.
    pub fn checks(&self, readiness: Readiness, connections: u32, now: Ms) -> u64 {
        let checked = |wakeup: &Wakeup| match readiness {
            Readiness::Scan => u64::from(connections),
            Readiness::ReadyList => wakeup.batch.len() as u64,
        };
        self.wakeups.iter().filter(|wakeup| wakeup.at <= now).map(checked).sum()
    }
}

/// An empty queue for each connection, for the indices of its unread messages.
fn empty_inboxes(messages: &[Message]) -> Vec<VecDeque<usize>> {
    let connections = messages.iter().map(|message| usize::from(message.connection) + 1).max();
    vec![VecDeque::new(); connections.unwrap_or(0)]
}

/// A thread that waits for a slow call gives up the core. `messages` are in order of time.
pub fn threads(messages: &[Message]) -> Schedule {
    let mut inboxes = empty_inboxes(messages);
    for (index, message) in messages.iter().enumerate() {
        inboxes[usize::from(message.connection)].push_back(index);
    }

    let mut handled = vec![Handled::default(); messages.len()];
    // When each thread, and the one core, is free again.
    let mut thread_free = vec![0; inboxes.len()];
    let mut core_free = 0;
    loop {
        // Of each connection's oldest message, the one whose thread can run first gets the core.
        let heads = inboxes
            .iter()
            .zip(&thread_free)
            .filter_map(|(inbox, free)| Some((*inbox.front()?, *free)));
        let runnable = heads.map(|(index, free)| (messages[index].at.max(free), index));
        let Some((ready, index)) = runnable.min() else {
            return Schedule { handled, wakeups: Vec::new() };
        };

        let message = messages[index];
        let began = ready.max(core_free);
        core_free = began + message.work;
        handled[index] = Handled { began, answered: core_free + message.call };
        thread_free[usize::from(message.connection)] = handled[index].answered;
        inboxes[usize::from(message.connection)].pop_front();
    }
}

/// Each turn handles one message of every ready connection, and then the awaited calls that had
/// ended before the turn. Unless a handler `awaits` its slow call, the loop stands still during it.
/// `messages` are in order of time.
pub fn event_loop(messages: &[Message], readiness: Readiness, awaits: bool) -> Schedule {
    let mut schedule =
        Schedule { handled: vec![Handled::default(); messages.len()], wakeups: Vec::new() };
    let mut inboxes = empty_inboxes(messages);
    let mut upcoming = messages.iter().enumerate().peekable();
    let mut now = 0;
    // The connections with unread messages, in the order in which they became ready.
    let mut ready = Vec::new();
    // When each awaited call ends, and the index of its message.
    let mut calls = Vec::<(Ms, usize)>::new();
    loop {
        while let Some((index, message)) = upcoming.next_if(|(_, message)| message.at <= now) {
            let connection = usize::from(message.connection);
            inboxes[connection].push_back(index);
            if !ready.contains(&connection) {
                ready.push(connection);
            }
        }

        // Level-triggered epoll drops a connection from its list only now, so one that is ready
        // again keeps its place.
        ready.retain(|connection| !inboxes[*connection].is_empty());
        let batch: Vec<usize> = match readiness {
            Readiness::Scan => inboxes.iter_mut().filter_map(VecDeque::pop_front).collect(),
            Readiness::ReadyList => {
                ready.iter().filter_map(|connection| inboxes[*connection].pop_front()).collect()
            }
        };

        let ended: Vec<_> = calls.extract_if(.., |(ends, _)| *ends <= now).collect();
        if batch.is_empty() && ended.is_empty() {
            // Nothing is ready, so the loop sleeps until the next message or the end of a call.
            let next_message = upcoming.peek().map(|(_, message)| message.at);
            let Some(next) = calls.iter().map(|(ends, _)| *ends).chain(next_message).min() else {
                return schedule;
            };
            now = next;
            continue;
        }

        schedule
            .wakeups
            .push(Wakeup { at: now, batch: batch.iter().map(|index| *index as u32).collect() });
        for index in batch {
            let message = messages[index];
            let began = now;
            now += message.work;
            if awaits && message.call > 0 {
                calls.push((now + message.call, index));
            } else {
                now += message.call;
            }
            schedule.handled[index] = Handled { began, answered: now };
        }

        for (_, index) in ended {
            schedule.handled[index].answered = now;
        }
    }
}
