//! Simulates a channel whose comments go through a store and four servers to many readers.
//!
//! Each server works in rounds, and makes one push to each of its readers in a round. Readers are
//! counted, not simulated one by one: a server goes through them at an even pace.

use super::{END, INNER_DELAY, Journal, belongs_elsewhere};
use crate::model::{Backlog, Fanout, spread_readers};
use crate::readouts::Invariant;
use crate::settings::{Action, Settings};
use explainer::Tone;
use explainer::words::{count, seconds, within};
use sim::{Micros, Queue, SECOND};

/// The time within which a comment should reach every reader.
pub const DEADLINE: Micros = 2 * SECOND;
pub const SERVERS: usize = 4;
/// The assumed number of inboxes that the store writes to in a second.
pub const WRITES_A_SECOND: u64 = 20_000;
/// The assumed number of pushes that one server makes in a second.
pub const PUSHES_A_SECOND: u64 = 50_000;
const MOST_AT_ONCE: u32 = 50;

#[derive(Clone, Hash)]
pub struct Server {
    pub readers: u32,
    pub backlog: Backlog,
    pub round_began: Micros,
    /// How long a round takes.
    pub round_time: Micros,
}

#[derive(Clone, Hash)]
enum Due {
    /// The background traffic posts its comment with this number.
    Regular(u64),
    /// A comment reaches the servers.
    Arrival,
    /// This server has pushed to the last of its readers.
    RoundEnd(usize),
    /// The comment with this index should have reached every reader by now.
    Deadline(u32),
}

#[derive(Clone, Hash)]
pub struct Channel {
    pub settings: Settings,
    pub servers: Vec<Server>,
    /// When each comment was posted.
    pub posted: Vec<Micros>,
    /// How many comments have reached every reader.
    pub delivered: u32,
    /// The longest time that one of them took.
    pub longest: Option<Micros>,
    pub journal: Journal,
    agenda: Queue<Due>,
    now: Micros,
}

impl Server {
    /// The share of its readers that the current round has reached.
    pub fn progress(&self, at: Micros) -> f32 {
        if self.backlog.round().is_empty() {
            return 0.0;
        }
        draw::motion::between(at, self.round_began, self.round_began + self.round_time)
    }
}

impl Channel {
    pub fn new(settings: &Settings) -> Channel {
        let server = |readers: u32| {
            let round_time = match settings.fanout {
                // All servers wait for the same store, which is slower than each of them.
                Fanout::Inbox => u64::from(settings.readers) * SECOND / WRITES_A_SECOND,
                Fanout::Log | Fanout::Batch => u64::from(readers) * SECOND / PUSHES_A_SECOND,
            };
            Server { readers, backlog: Backlog::default(), round_began: 0, round_time }
        };

        let mut journal = Journal::default();
        let text = format!("{SERVERS} servers hold their connections.");
        let head = count(settings.readers as usize, "reader") + " are connected";
        journal.record(0, Tone::Plain, None, &head, &text);

        let mut agenda = Queue::default();
        if settings.rate > 0 {
            agenda.schedule(SECOND / u64::from(settings.rate), Due::Regular(1));
        }
        let servers = spread_readers(settings.readers, SERVERS).into_iter().map(server).collect();
        let settings = settings.clone();
        Channel {
            settings,
            servers,
            posted: Vec::new(),
            delivered: 0,
            longest: None,
            journal,
            agenda,
            now: 0,
        }
    }

    pub fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        let Action::Post(comments) = action else { return Err(belongs_elsewhere(action)) };
        let comments = within(*comments, 1..=MOST_AT_ONCE, "the number of comments")?;
        self.now = at;
        for _ in 0..comments {
            self.post();
        }

        let head = format!("A posts {}", count(comments as usize, "comment"));
        let text = format!("The channel has {}.", count(self.settings.readers as usize, "reader"));
        self.journal.record(at, Tone::Plain, None, &head, &text);
        Ok(())
    }

    pub fn advance(&mut self, to: Micros) {
        while let Some((at, due)) = self.agenda.pop(to) {
            self.now = at;
            match due {
                Due::Regular(index) => {
                    self.post();
                    let next = (index + 1) * SECOND / u64::from(self.settings.rate.max(1));
                    if next <= END {
                        self.agenda.schedule(next, Due::Regular(index + 1));
                    }
                }
                Due::Arrival => {
                    for server in 0..self.servers.len() {
                        self.servers[server].backlog.add();
                        self.begin_round(server);
                    }
                }
                Due::RoundEnd(server) => self.end_round(server),
                Due::Deadline(comment) => self.check_deadline(comment),
            }
        }
    }

    /// When the last comment will have been delivered, found by running a copy to its end.
    pub fn settled(&self) -> Micros {
        if self.settings.rate > 0 {
            return END;
        }
        let mut ahead = self.clone();
        ahead.agenda.retain(|_, due| !matches!(due, Due::Deadline(_)));
        ahead.advance(sim::time::MAX);
        ahead.now
    }

    /// How long the oldest comment that some reader lacks has been under way.
    pub fn lag(&self, at: Micros) -> Option<Micros> {
        self.posted.get(self.delivered as usize).map(|posted| at.saturating_sub(*posted))
    }

    /// How many comments have reached the store.
    pub fn stored(&self, at: Micros) -> usize {
        self.posted.partition_point(|posted| posted + INNER_DELAY <= at)
    }

    /// How many writes the store has made.
    pub fn writes(&self, at: Micros) -> u64 {
        match (self.settings.fanout, self.servers.first()) {
            (Fanout::Inbox, Some(server)) => {
                let comments =
                    f64::from(server.backlog.delivered()) + f64::from(server.progress(at));
                (comments * f64::from(self.settings.readers) + 0.5) as u64
            }
            _ => self.stored(at) as u64,
        }
    }

    fn post(&mut self) {
        self.agenda.schedule(self.now + 2 * INNER_DELAY, Due::Arrival);
        self.agenda.schedule(self.now + DEADLINE + 1, Due::Deadline(self.posted.len() as u32));
        self.posted.push(self.now);
    }

    fn begin_round(&mut self, index: usize) {
        let server = &mut self.servers[index];
        if server.backlog.begin_round(self.settings.fanout) {
            server.round_began = self.now;
            self.agenda.schedule(self.now + server.round_time, Due::RoundEnd(index));
        }
    }

    fn end_round(&mut self, server: usize) {
        self.servers[server].backlog.end_round();
        self.begin_round(server);

        // A comment counts as delivered when the slowest server has finished with it.
        let delivered =
            self.servers.iter().map(|server| server.backlog.delivered()).min().unwrap_or(0);
        if delivered <= self.delivered {
            return;
        }
        let Some(took) = self.lag(self.now) else { return };

        let first = self.delivered + 1;
        let (head, text) = if first == delivered {
            (format!("Comment #{first} has reached all readers"), "That took")
        } else {
            (format!("Comments #{first}–{delivered} have reached all readers"), "The oldest took")
        };
        let tone = if took > DEADLINE { Tone::Warn } else { Tone::Plain };
        self.journal.record(self.now, tone, None, &head, &format!("{text} {}.", seconds(took)));
        self.longest = self.longest.max(Some(took));
        self.delivered = delivered;
    }

    /// Reports the first comment that misses its deadline.
    fn check_deadline(&mut self, comment: u32) {
        if comment >= self.delivered && !self.journal.violations.contains(Invariant::Prompt) {
            let why = format!(
                "After {}, some readers still lack comment #{}.",
                seconds(DEADLINE),
                comment + 1
            );
            self.journal.record(self.now, Tone::Bad, None, "A comment is late", &why);
            self.journal.violations.add_with(Invariant::Prompt, self.now, || why);
        }
    }
}
