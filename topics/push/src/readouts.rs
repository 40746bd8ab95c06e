//! The readouts and checks.

use crate::world::World;
use explainer::{Check, Ranked, Readout, Readouts};

explainer::checks! {
    pub enum Invariant {
        Accepted = (
            "accepted",
            "The new server refuses no client",
            "The new server refused a client",
        ),
        Complete = ("complete", "No event is missed", "An event was missed"),
        Once = ("once", "No event arrives twice", "An event arrived twice"),
        Open = ("open", "The proxy closes no connection", "The proxy closed a connection"),
        Relayed = (
            "relayed",
            "Every message reaches the clients of both servers",
            "A message did not reach the clients of both servers",
        ),
        Unstalled = (
            "unstalled",
            "No message waits for another connection’s slow call",
            "A message waited for another connection’s slow call",
        ),
        Loads = ("loads", "No tab waits for a connection", "A tab waited for a connection"),
    }
}

impl Readouts for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("poll-delay", "short polling latency"),
        Ranked::lower_is_better("ws-delay", "WebSocket latency"),
        Ranked::lower_is_better("missed", "missed events"),
        Ranked::lower_is_better("poll-requests", "short polls in all"),
        Ranked::lower_is_better("long-delay", "long polling latency"),
        Ranked::lower_is_better("sse-delay", "SSE latency"),
        Ranked::lower_is_better("hook-delay", "webhook latency"),
        Ranked::lower_is_better("long-requests", "long polls in all"),
        Ranked::neutral("sse-bytes", "all SSE traffic"),
        Ranked::neutral("ws-bytes", "all WebSocket traffic"),
        Ranked::lower_is_better("closed", "idle timeouts"),
        Ranked::neutral("live", "live tabs"),
        Ranked::lower_is_better("hanging", "waiting tabs"),
        Ranked::neutral("sockets", "open connections"),
        Ranked::lower_is_better("peak", "peak attempts a second"),
        Ranked::lower_is_better("recovery", "time to reconnect all"),
        Ranked::lower_is_better("refused", "refused attempts"),
        Ranked::neutral("reached", "messages delivered"),
        Ranked::lower_is_better("stranded", "lost messages"),
        Ranked::lower_is_better("threads-memory", "memory with threads"),
        Ranked::lower_is_better("loop-memory", "memory with event loop"),
        Ranked::lower_is_better("threads-wait", "longest wait, threads"),
        Ranked::lower_is_better("loop-wait", "longest wait, loop"),
        Ranked::lower_is_better("checked", "socket checks"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        self.stage.readouts(self.now())
    }

    fn checks(&self) -> Vec<Check> {
        self.stage.checks(self.now())
    }
}
