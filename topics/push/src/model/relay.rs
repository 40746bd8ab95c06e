//! A chat message on its way from one WebSocket server to a client of another.

use super::Ms;
use std::ops::Range;

/// How long a message takes on each connection. It is slow enough to be watched.
pub const HOP: Ms = 800;

#[derive(Clone, Copy, PartialEq)]
pub enum Broker {
    /// Passes a message to the subscribers that are connected, and forgets it.
    PubSub,
    /// Keeps its messages, so that a subscriber can go on after the last one that it has read.
    Stream,
}

#[derive(Clone, Copy)]
pub struct Journey {
    pub sent: Ms,
    /// When the broker passes the message to the second server, if it ever does.
    pub forwarded: Option<Ms>,
}

impl Journey {
    /// During `outages`, which do not overlap, the second server has no connection to the broker.
    pub fn new(sent: Ms, broker: Option<Broker>, outages: &[Range<Ms>]) -> Journey {
        let unforwarded = Journey { sent, forwarded: None };
        let published = unforwarded.published();
        let outage =
            outages.iter().find(|outage| outage.start < published && published < outage.end);
        match (broker, outage) {
            (None, _) | (Some(Broker::PubSub), Some(_)) => unforwarded,
            (Some(Broker::Stream), Some(outage)) => Journey { sent, forwarded: Some(outage.end) },
            (Some(_), None) => Journey { sent, forwarded: Some(published) },
        }
    }

    /// When the message reaches the other clients of the first server, and the broker if there is
    /// one.
    pub fn published(self) -> Ms {
        self.sent + 2 * HOP
    }

    /// When the message reaches the clients of the second server.
    pub fn relayed(self) -> Option<Ms> {
        self.forwarded.map(|at| at + 2 * HOP)
    }

    pub fn is_relayed(self, now: Ms) -> bool {
        self.relayed().is_some_and(|at| at <= now)
    }

    pub fn is_missed(self, now: Ms) -> bool {
        self.forwarded.is_none() && self.published() <= now
    }
}
