//! Whether a user counts as online. The caller says what time it is, in any unit.

explainer::choice! {
    /// When a user counts as offline.
    pub enum Detection {
        Heartbeat = ("heartbeat", "The heartbeats have stopped"),
        Connection = ("connection", "The connection breaks"),
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Status {
    Online,
    Offline,
}

#[derive(Clone, Debug, Hash)]
pub struct Tracker {
    detection: Detection,
    timeout: u64,
    /// When the server last heard of the user. `None` while the user counts as offline.
    heard: Option<u64>,
}

impl Tracker {
    /// Tracks a user who is online at the time 0.
    pub fn new(detection: Detection, timeout: u64) -> Tracker {
        Tracker { detection, timeout, heard: Some(0) }
    }

    pub fn status(&self) -> Status {
        if self.heard.is_some() { Status::Online } else { Status::Offline }
    }

    /// When the user will count as offline, unless a heartbeat comes.
    pub fn deadline(&self) -> Option<u64> {
        match self.detection {
            Detection::Heartbeat => self.heard.map(|heard| heard.saturating_add(self.timeout)),
            Detection::Connection => None,
        }
    }

    /// A heartbeat or a new connection has arrived.
    pub fn hear(&mut self, now: u64) {
        self.heard = Some(now);
    }

    pub fn disconnect(&mut self) {
        if self.detection == Detection::Connection {
            self.heard = None;
        }
    }

    pub fn expire(&mut self, now: u64) {
        if self.deadline().is_some_and(|deadline| deadline <= now) {
            self.heard = None;
        }
    }
}
