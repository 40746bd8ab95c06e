//! Five ways to bring the same events from a server to a client.
//!
//! A [`Script`] says when events happen and when the client is offline. [`Lane::run`] plays it with
//! one [`Way`], and records every message, every connection and what became of each event. The
//! picture draws each such record as one lane.

use super::{Ms, wire};
use std::ops::Range;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Way {
    Poll,
    LongPoll,
    Sse,
    WebSocket,
    Webhook,
}

#[derive(Clone, Copy, Debug)]
pub struct Rules {
    /// The time that a message takes in one direction.
    pub latency: Ms,
    pub poll_interval: Ms,
    /// How long the server holds a long poll before it answers with nothing.
    pub hold: Ms,
    /// How long a client waits after a failure. A webhook's sender doubles this wait after each
    /// try.
    pub retry: Ms,
    /// Whether a client that comes back names the last event that it has. Short polling always
    /// does.
    pub resumes: bool,
    /// A proxy next to the server closes a connection on which the server is silent for this long.
    pub idle_timeout: Option<Ms>,
    /// The server sends a heartbeat on a stream after this much silence.
    pub heartbeat: Option<Ms>,
    pub payload_bytes: u32,
    pub header_bytes: u32,
}

/// What happens, whichever way is used. Both lists are in order of time.
#[derive(Clone, Default, Hash)]
pub struct Script {
    /// An event's id is its index plus one.
    pub events: Vec<Ms>,
    /// The times in which the client cannot be reached. An empty one only breaks the connection.
    pub outages: Vec<Range<Ms>>,
    pub end: Ms,
}

impl Script {
    /// How many events have happened up to and including this moment.
    pub fn happened(&self, at: Ms) -> u32 {
        self.events.partition_point(|event| *event <= at) as u32
    }

    pub fn time_of(&self, event: u32) -> Option<Ms> {
        self.events.get(event as usize).copied()
    }

    /// The moment at which a connection breaks that is opened at `from`.
    fn next_break(&self, from: Ms) -> Ms {
        let outage = self.outages.iter().find(|outage| outage.end > from);
        outage.map_or(Ms::MAX, |outage| outage.start.max(from))
    }
}

/// What a message carries.
#[derive(Clone, Debug, PartialEq)]
pub enum Cargo {
    /// A request, with the id of the last event that the client has, if it names one.
    Request(Option<u32>),
    /// The events with these indices. A poll's answer may have none.
    Events(Range<u32>),
    /// The head of a stream, or the switch to WebSocket.
    Accept,
    Heartbeat,
    /// A receiver's answer to a webhook.
    Acknowledgement,
}

/// A message between the client and the server, in either direction.
#[derive(Clone, Debug)]
pub struct Flight {
    pub cargo: Cargo,
    pub sent: Ms,
    /// When its connection broke, if that was before it arrived.
    pub lost: Option<Ms>,
    pub bytes: u32,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Ending {
    Answered,
    Broken,
    IdleTimeout,
}

/// A request or a stream, for as long as it is open.
#[derive(Clone, Debug)]
pub struct Connection {
    pub open: Range<Ms>,
    pub ending: Ending,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Fate {
    Delivered,
    DeliveredAgain,
    /// The server has passed over the event, so it will never arrive.
    Missed,
}

#[derive(Clone, Copy, Debug)]
pub struct Outcome {
    pub event: u32,
    pub at: Ms,
    pub fate: Fate,
}

/// Everything that happens on one way. What happens up to a moment depends only on the script up to
/// that moment.
pub struct Lane {
    pub way: Way,
    pub flights: Vec<Flight>,
    pub connections: Vec<Connection>,
    pub outcomes: Vec<Outcome>,
}

impl Lane {
    pub fn run(way: Way, rules: Rules, script: &Script) -> Lane {
        let lane = Lane { way, flights: Vec::new(), connections: Vec::new(), outcomes: Vec::new() };
        let mut run = Run { lane, rules, script, seen: 0, breaks: Ms::MAX };
        if way == Way::Webhook {
            for event in 0..script.happened(script.end) {
                run.post(event);
            }
            return run.lane;
        }
        let mut at = 0;
        while at <= script.end {
            at = run.connect(at).max(at + 1);
        }
        run.lane
    }

    pub fn outcomes_until(&self, now: Ms, fate: Fate) -> impl Iterator<Item = &Outcome> {
        self.outcomes.iter().filter(move |outcome| outcome.at <= now && outcome.fate == fate)
    }

    pub fn requests(&self, now: Ms) -> usize {
        self.connections.iter().filter(|connection| connection.open.start <= now).count()
    }

    pub fn bytes(&self, now: Ms) -> u64 {
        self.flights
            .iter()
            .filter(|flight| flight.sent <= now)
            .map(|flight| u64::from(flight.bytes))
            .sum()
    }

    pub fn idle_timeouts(&self, now: Ms) -> impl Iterator<Item = Ms> {
        let timed_out =
            self.connections.iter().filter(|connection| connection.ending == Ending::IdleTimeout);
        timed_out.map(|connection| connection.open.end).filter(move |at| *at <= now)
    }

    pub fn mean_delay(&self, script: &Script, now: Ms) -> Option<Ms> {
        let mut total = 0;
        let mut count = 0;
        for outcome in self.outcomes_until(now, Fate::Delivered) {
            let Some(happened) = script.time_of(outcome.event) else { continue };
            total += u64::from(outcome.at - happened);
            count += 1;
        }
        total.checked_div(count).map(|mean| mean as Ms)
    }
}

/// A lane while it is being computed, one connection after another.
struct Run<'a> {
    lane: Lane,
    rules: Rules,
    script: &'a Script,
    /// How many events the client has received or missed.
    seen: u32,
    /// When the current connection breaks.
    breaks: Ms,
}

impl Run<'_> {
    /// Makes one request, and returns the time of the next.
    fn connect(&mut self, at: Ms) -> Ms {
        let way = self.lane.way;
        let rules = self.rules;
        self.breaks = self.script.next_break(at);
        let resumes = rules.resumes || way == Way::Poll;
        // The id of the last event that the client has, if it names one.
        let after = if resumes && self.seen > 0 { Some(self.seen) } else { None };
        let bytes = match way {
            Way::Sse => wire::sse_request(rules.header_bytes, after),
            Way::WebSocket => wire::ws_request(rules.header_bytes, after.unwrap_or(0)),
            _ => wire::poll_request(rules.header_bytes, after.unwrap_or(0)),
        };

        let (until, ending) = match self.send(Cargo::Request(after), at, bytes) {
            None => (self.breaks, Ending::Broken),
            Some(arrived) => {
                if !resumes {
                    self.pass_over_old_events(arrived);
                }
                if matches!(way, Way::Sse | Way::WebSocket) {
                    self.stream(arrived)
                } else {
                    self.answer(arrived)
                }
            }
        };
        self.lane.connections.push(Connection { open: at..until, ending });

        match (way, ending) {
            (Way::Poll, _) => until.max(at + rules.poll_interval),
            (_, Ending::Answered) => until,
            _ => until.saturating_add(rules.retry),
        }
    }

    /// Returns when the message arrives, unless it is lost.
    fn send(&mut self, cargo: Cargo, sent: Ms, bytes: u32) -> Option<Ms> {
        let arrives = sent + self.rules.latency;
        let is_lost = self.breaks < arrives || self.breaks == sent;
        let lost = is_lost.then_some(self.breaks);
        self.lane.flights.push(Flight { cargo, sent, lost, bytes });
        if is_lost { None } else { Some(arrives) }
    }

    fn send_events(&mut self, events: Range<u32>, sent: Ms, bytes: u32) -> Option<Ms> {
        let at = self.send(Cargo::Events(events.clone()), sent, bytes)?;
        self.seen = events.end;
        self.lane.outcomes.extend(events.map(|event| Outcome { event, at, fate: Fate::Delivered }));
        Some(at)
    }

    /// Without resuming, the events from before a request arrives are missed.
    fn pass_over_old_events(&mut self, at: Ms) {
        let old = self.script.events.partition_point(|event| *event < at) as u32;
        self.lane.outcomes.extend((self.seen..old).map(|event| Outcome {
            event,
            at,
            fate: Fate::Missed,
        }));
        self.seen = self.seen.max(old);
    }

    /// How the connection ends, if it does not survive the server's silence between two moments.
    fn ending_in_silence(&self, from: Ms, until: Ms) -> Option<(Ms, Ending)> {
        let timeout = self
            .rules
            .idle_timeout
            .map(|timeout| from + timeout)
            .filter(|timeout| *timeout <= until);
        match timeout.map(|timeout| timeout + self.rules.latency) {
            Some(noticed) if noticed <= self.breaks => Some((noticed, Ending::IdleTimeout)),
            Some(_) => Some((self.breaks, Ending::Broken)),
            None => (self.breaks < until).then_some((self.breaks, Ending::Broken)),
        }
    }

    /// Answers a poll, after holding it if it is a long one. Returns when and how it ends.
    fn answer(&mut self, arrived: Ms) -> (Ms, Ending) {
        let hold = if self.lane.way == Way::LongPoll { self.rules.hold } else { 0 };
        let next_event = self.script.time_of(self.seen).unwrap_or(Ms::MAX);
        let at = next_event.clamp(arrived, arrived + hold);
        if let Some(ending) = self.ending_in_silence(arrived, at) {
            return ending;
        }
        let events = self.seen..self.script.happened(at).max(self.seen);
        let bytes = wire::poll_answer(events.len() as u32, self.rules.payload_bytes);
        match self.send_events(events, at, bytes) {
            Some(received) => (received, Ending::Answered),
            None => (self.breaks, Ending::Broken),
        }
    }

    /// Writes events and heartbeats to an SSE stream or a WebSocket. Returns when and how it ends.
    fn stream(&mut self, arrived: Ms) -> (Ms, Ending) {
        let is_sse = self.lane.way == Way::Sse;
        let rules = self.rules;
        let accept_bytes = if is_sse { wire::sse_accept(rules.retry) } else { wire::ws_accept() };
        self.send(Cargo::Accept, arrived, accept_bytes);

        let mut last_write = arrived;
        let mut event = self.seen;
        while last_write <= self.script.end {
            let event_at = self.script.time_of(event).unwrap_or(Ms::MAX).max(last_write);
            let heartbeat_at =
                rules.heartbeat.map_or(Ms::MAX, |silence| last_write + silence.max(1));
            let at = event_at.min(heartbeat_at);
            if let Some(ending) = self.ending_in_silence(last_write, at) {
                return ending;
            }

            if at > self.script.end {
                break;
            } else if at == event_at {
                let sse_bytes =
                    wire::sse_event(rules.resumes.then_some(event + 1), rules.payload_bytes);
                let bytes = if is_sse { sse_bytes } else { wire::ws_frame(rules.payload_bytes) };
                self.send_events(event..event + 1, at, bytes);
                event += 1;
            } else {
                let bytes = if is_sse { wire::sse_heartbeat() } else { wire::ws_heartbeat() };
                self.send(Cargo::Heartbeat, at, bytes);
            }
            last_write = at;
        }
        (self.breaks, Ending::Broken)
    }

    /// Posts an event until the receiver has acknowledged it.
    fn post(&mut self, event: u32) {
        let Some(mut at) = self.script.time_of(event) else { return };
        let mut wait = self.rules.retry.max(1);
        let mut fate = Fate::Delivered;
        while at <= self.script.end {
            self.breaks = self.script.next_break(at);
            let bytes = wire::webhook_request(self.rules.payload_bytes);
            if let Some(arrived) = self.send(Cargo::Events(event..event + 1), at, bytes) {
                self.lane.outcomes.push(Outcome { event, at: arrived, fate });
                // If the acknowledgement is lost, the next attempt delivers a duplicate.
                fate = Fate::DeliveredAgain;

                let acknowledged =
                    self.send(Cargo::Acknowledgement, arrived, wire::webhook_answer());
                if let Some(done) = acknowledged {
                    self.lane
                        .connections
                        .push(Connection { open: at..done, ending: Ending::Answered });
                    return;
                }
            }

            self.lane
                .connections
                .push(Connection { open: at..self.breaks, ending: Ending::Broken });
            at = self.breaks.saturating_add(wait);
            wait = wait.saturating_mul(2);
        }
    }
}
