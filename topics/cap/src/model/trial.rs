//! Tries one request on replicas that have nothing else to do.

use super::{Design, Effect, Key, Message, Operation, Replica, ReplicaId, Request};
use sim::{Micros, Queue};

/// How long a client of the replica `via` waits for its answer; `None` if it never comes. `delay`
/// says how long a message takes from one replica to another, or that it is lost.
pub fn trial(
    design: Design,
    replicas: ReplicaId,
    via: ReplicaId,
    operation: Operation,
    delay: &dyn Fn(ReplicaId, ReplicaId) -> Option<Micros>,
) -> Option<Micros> {
    let mut all: Vec<Replica> =
        (0..replicas).map(|id| Replica::new(design, id, replicas)).collect();
    let mut queue: Queue<(ReplicaId, ReplicaId, Message)> = Queue::default();
    queue.schedule(0, (via, via, Message::Forward(Request { id: 0, via, key: Key::X, operation })));
    while let Some((now, (from, at, message))) = queue.pop(Micros::MAX) {
        for effect in all.get_mut(usize::from(at))?.receive(from, message, now) {
            let Effect::Send(to, message) = effect else { return Some(now) };
            if let Some(delay) = delay(at, to) {
                queue.schedule(now.saturating_add(delay), (at, to, message));
            }
        }
    }
    None
}
