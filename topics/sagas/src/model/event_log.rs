//! Event sourcing with a separate read model (CQRS), for one bank account.
//!
//! Commands append deposits and withdrawals to a log, whose length is its version. A projector
//! applies the events one by one to the read model, a stored balance that answers queries. Because
//! it lags, a query can be stale, and a withdrawal that is checked against it can overdraw the
//! account. So can two concurrent withdrawals, unless an append must name the version it expects.

use super::{Breach, Downtime};
use crate::readouts::Invariant;

/// The commands that arrive by themselves, in dollars.
const COMMANDS: [i32; 10] = [50, 30, -20, 40, -60, 20, 50, -30, 10, -40];
pub const MOST_EVENTS: usize = 16;

explainer::choice! {
    pub enum Basis {
        Log = ("log", "The event log"),
        ReadModel = ("read-model", "The read model"),
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rules {
    /// The balance against which a withdrawal is checked.
    pub basis: Basis,
    /// How long the projector takes to apply an event.
    pub beats_per_event: u32,
    /// Whether a query waits until the read model has all events that came before it.
    pub queries_wait: bool,
    /// Whether an append fails if the log has grown since its command was checked.
    pub expects_version: bool,
}

/// A server that checks a command in one beat, and appends its event in a later one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Writer {
    amount: i32,
    /// The balance that it has read, and the number of events in that balance.
    pub balance: i32,
    pub version: u32,
    pub progress: Progress,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Progress {
    Checked,
    /// Its event has this number.
    Appended(u32),
    /// The log no longer has the expected version.
    Conflict,
    Rejected,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Query {
    /// The length of the log when the query was asked.
    pub version: u32,
    /// `None` while the query waits.
    pub answer: Option<Answer>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Answer {
    pub balance: i32,
    /// How many events the read model had applied.
    pub position: u32,
}

impl Query {
    /// How many of the events before the query its answer lacks.
    pub fn missed_events(self) -> u32 {
        self.answer.map_or(0, |answer| self.version.saturating_sub(answer.position))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Happening {
    /// An event with this amount is in the log.
    Appended(i32),
    /// A withdrawal of this negative amount was not covered.
    Rejected(i32),
    /// An append has failed, because it expected this version.
    Conflict(u32),
    /// The projector has applied the event with this number.
    Applied(u32),
    /// The query has got this balance.
    Answered(i32),
    /// The projector runs again.
    Restarted,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct EventLog {
    pub rules: Rules,
    /// Deposits and withdrawals, in dollars.
    pub events: Vec<i32>,
    /// The balance in the read model.
    pub shown: i32,
    /// How many events the read model has applied. It is stored together with the balance.
    pub position: u32,
    /// Whether the projector ignores withdrawals.
    pub has_bug: bool,
    pub query: Option<Query>,
    /// How many withdrawals have failed, for lack of money or for their version.
    pub rejected: u32,
    /// The servers of the latest concurrent commands.
    pub writers: Vec<Writer>,
    pub downtime: Downtime,
    /// The beats that the projector has spent on its current event.
    worked: u32,
    /// The commands that have yet to arrive, with the next one last.
    commands: Vec<i32>,
}

impl EventLog {
    pub fn new(rules: Rules, commands: u32, has_bug: bool) -> EventLog {
        EventLog {
            rules,
            events: Vec::new(),
            shown: 0,
            position: 0,
            has_bug,
            query: None,
            rejected: 0,
            writers: Vec::new(),
            downtime: Downtime::default(),
            worked: 0,
            commands: COMMANDS.into_iter().take(commands as usize).rev().collect(),
        }
    }

    pub fn version(&self) -> u32 {
        self.events.len() as u32
    }

    pub fn lag(&self) -> u32 {
        self.version() - self.position
    }

    pub fn balance_at(&self, version: u32) -> i32 {
        self.events.iter().take(version as usize).sum()
    }

    pub fn balance(&self) -> i32 {
        self.balance_at(self.version())
    }

    /// Whether nothing more will happen without an action.
    pub fn is_quiet(&self) -> bool {
        self.commands.is_empty()
            && self.pending() == 0
            && self.lag() == 0
            && !self.downtime.is_down()
    }

    /// The commands that are checked, but not yet appended.
    fn pending(&self) -> usize {
        self.writers.iter().filter(|writer| writer.progress == Progress::Checked).count()
    }

    /// Fails if the log could not hold this many more commands.
    fn admit(&self, commands: usize) -> Result<(), String> {
        if self.events.len() + self.commands.len() + self.pending() + commands > MOST_EVENTS {
            return Err(format!("a run has at most {MOST_EVENTS} events; start a new run"));
        }
        Ok(())
    }

    /// Checks a command and appends its event, with nothing in between.
    pub fn command(&mut self, amount: i32) -> Result<Happening, String> {
        self.admit(1)?;
        Ok(self.check_and_append(amount))
    }

    /// Two servers each check a command, before either appends.
    pub fn race(&mut self, amount: i32) -> Result<(), String> {
        if self.pending() > 0 {
            return Err("two withdrawals are under way; wait until they have ended".into());
        }
        self.admit(2)?;
        self.writers = vec![self.check(amount), self.check(amount)];
        Ok(())
    }

    /// Reads the balance, and decides whether it covers the amount.
    fn check(&mut self, amount: i32) -> Writer {
        let (balance, version) = match self.rules.basis {
            Basis::Log => (self.balance(), self.version()),
            Basis::ReadModel => (self.shown, self.position),
        };
        let is_covered = amount >= 0 || balance + amount >= 0;
        if !is_covered {
            self.rejected += 1;
        }
        Writer {
            amount,
            balance,
            version,
            progress: if is_covered { Progress::Checked } else { Progress::Rejected },
        }
    }

    /// Lets the first of the concurrent servers that has checked its command try to append it.
    fn append_pending(&mut self) -> Option<Happening> {
        let version = self.version();
        let writer = self.writers.iter_mut().find(|writer| writer.progress == Progress::Checked)?;
        if self.rules.expects_version && writer.version != version {
            writer.progress = Progress::Conflict;
            self.rejected += 1;
            return Some(Happening::Conflict(writer.version));
        }
        writer.progress = Progress::Appended(version + 1);
        self.events.push(writer.amount);
        Some(Happening::Appended(writer.amount))
    }

    fn check_and_append(&mut self, amount: i32) -> Happening {
        let Writer { progress, version, .. } = self.check(amount);
        if progress == Progress::Rejected {
            return Happening::Rejected(amount);
        }
        // A deposit rests on no balance, so it expects no version.
        if self.rules.expects_version && amount < 0 && version != self.version() {
            self.rejected += 1;
            return Happening::Conflict(version);
        }
        self.events.push(amount);
        Happening::Appended(amount)
    }

    /// Asks the read model for the balance. `None` if the query has to wait.
    pub fn ask(&mut self) -> Option<Happening> {
        self.query = Some(Query { version: self.version(), answer: None });
        self.answer()
    }

    fn answer(&mut self) -> Option<Happening> {
        let query = self.query.as_mut().filter(|query| query.answer.is_none())?;
        if self.rules.queries_wait && self.position < query.version {
            return None;
        }
        query.answer = Some(Answer { balance: self.shown, position: self.position });
        Some(Happening::Answered(self.shown))
    }

    /// Empties the read model, so that a correct projector replays the whole log.
    pub fn rebuild(&mut self) {
        self.shown = 0;
        self.position = 0;
        self.worked = 0;
        self.has_bug = false;
    }

    pub fn crash_projector(&mut self) -> Result<(), String> {
        self.downtime.crash()?;
        self.worked = 0;
        Ok(())
    }

    pub fn beat(&mut self) -> Vec<Happening> {
        let mut happenings = Vec::new();
        if self.downtime.beat() {
            happenings.push(Happening::Restarted);
        }
        happenings.extend(self.project());
        happenings.extend(self.answer());

        // The log handles one command in a beat, and those that are already checked go first.
        if let Some(happening) = self.append_pending() {
            happenings.push(happening);
        } else if let Some(amount) = self.commands.pop() {
            happenings.push(self.check_and_append(amount));
        }
        happenings
    }

    /// Lets the projector work for one beat on the next event.
    fn project(&mut self) -> Option<Happening> {
        if self.downtime.is_down() {
            return None;
        }
        let amount = *self.events.get(self.position as usize)?;
        self.worked += 1;
        if self.worked < self.rules.beats_per_event {
            return None;
        }
        self.shown += if self.has_bug { amount.max(0) } else { amount };
        self.position += 1;
        self.worked = 0;
        Some(Happening::Applied(self.position))
    }

    pub fn breaches(&self) -> Vec<Breach> {
        let mut breaches = Vec::new();
        if let Some(Query { version, answer: Some(Answer { position, .. }) }) = self.query
            && position < version
        {
            breaches.push((
                Invariant::Fresh,
                format!("A query after event {version} got the balance after event {position}."),
            ));
        }

        let shown = self.shown;
        let applied = self.balance_at(self.position);
        if shown != applied {
            breaches.push((
                Invariant::Faithful,
                format!("The read model says ${shown}, but its events add up to ${applied}."),
            ));
        }

        if self.balance() < 0 {
            breaches.push((
                Invariant::Covered,
                format!("The account is overdrawn by ${}.", -self.balance()),
            ));
        }
        breaches
    }
}
