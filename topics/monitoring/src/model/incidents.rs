//! Incidents under steady traffic, what they cost of the error budget, and how well a rule reports
//! them.

use super::alerts::{Rule, State};
use super::counter::Series;

pub const MINUTES: u32 = 16 * 60;
const REQUESTS_PER_MINUTE: u64 = 1000;
/// At 1,000 requests a minute, one may fail in each minute of 30 days.
pub const BUDGET: u32 = 30 * 24 * 60;
/// An incident is worth an alert if it lasts this long, so that a person can help. No rule uses
/// this number.
const SERIOUS_MINUTES: u32 = 15;
/// The healthy minutes before the first, which fill the longest window.
const HISTORY: u32 = 360;
/// An alert that begins this many minutes after an incident still belongs to it.
const GRACE: u32 = 5;
/// A flapping incident fails for the first `FLAP_MINUTES` of each period.
const FLAP_PERIOD: u32 = 14;
const FLAP_MINUTES: u32 = 4;

#[derive(Clone, Copy)]
pub struct Incident {
    pub name: &'static str,
    pub begins: u32,
    pub minutes: u32,
    /// How many in 1,000 requests fail.
    pub per_thousand: u32,
    pub is_flapping: bool,
}

pub const DAY: [Incident; 5] = [
    Incident::steady("blip", 50, 2, 60),
    Incident::steady("blip", 185, 2, 70),
    Incident::steady("trickle", 215, 320, 8),
    Incident { is_flapping: true, ..Incident::steady("flapping", 630, 74, 80) },
    Incident::steady("outage", 860, 30, 100),
];

/// The day, with this many failures in 1,000 during its second blip.
pub fn day_with_blip(per_thousand: u32) -> [Incident; 5] {
    let mut day = DAY;
    day[1].per_thousand = per_thousand;
    day
}

impl Incident {
    pub const fn steady(
        name: &'static str,
        begins: u32,
        minutes: u32,
        per_thousand: u32,
    ) -> Incident {
        Incident { name, begins, minutes, per_thousand, is_flapping: false }
    }

    pub fn ends(&self) -> u32 {
        self.begins + self.minutes
    }

    /// The minute at which a rule that has not fired has missed the incident.
    pub fn deadline(&self) -> u32 {
        (self.ends() + GRACE).min(MINUTES)
    }

    pub fn failures_in(&self, minute: u32) -> u32 {
        let is_on = |age: u32| {
            age < self.minutes && (!self.is_flapping || age % FLAP_PERIOD < FLAP_MINUTES)
        };
        if minute.checked_sub(self.begins).is_some_and(is_on) { self.per_thousand } else { 0 }
    }

    pub fn is_serious(&self) -> bool {
        self.minutes >= SERIOUS_MINUTES
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Outcome {
    Caught { delay: u32 },
    Missed,
    FalseAlarm,
    Ignored,
}

/// What one rule did.
pub struct Watch {
    /// By minute.
    pub states: Vec<State>,
    /// For each incident, with the minute at which it is decided.
    pub outcomes: Vec<(u32, Outcome)>,
}

impl Watch {
    pub fn of(rule: &Rule, incidents: &[Incident]) -> Watch {
        let mut failed = Series::default();
        let mut all = Series::default();
        let mut failures = 0;
        for minute in 0..=HISTORY + MINUTES {
            failed.push(minute * 60, u64::from(failures));
            all.push(minute * 60, u64::from(minute) * REQUESTS_PER_MINUTE);
            if let Some(minute) = minute.checked_sub(HISTORY) {
                failures +=
                    incidents.iter().map(|incident| incident.failures_in(minute)).sum::<u32>();
            }
        }

        let states = rule.states(&failed, &all, HISTORY..HISTORY + MINUTES + 1);
        let judge = |incident: &Incident| {
            let fired = (incident.begins..=incident.deadline())
                .find(|minute| states[*minute as usize] == State::Firing);
            let outcome = match (fired, incident.is_serious()) {
                (Some(minute), true) => Outcome::Caught { delay: minute - incident.begins },
                (Some(_), false) => Outcome::FalseAlarm,
                (None, true) => Outcome::Missed,
                (None, false) => Outcome::Ignored,
            };
            (fired.unwrap_or(incident.deadline()), outcome)
        };
        Watch { outcomes: incidents.iter().map(judge).collect(), states }
    }

    pub fn count(&self, wanted: Outcome) -> usize {
        self.outcomes.iter().filter(|(_, outcome)| *outcome == wanted).count()
    }

    pub fn longest_delay(&self) -> Option<u32> {
        self.outcomes
            .iter()
            .filter_map(|(_, outcome)| match outcome {
                Outcome::Caught { delay } => Some(*delay),
                _ => None,
            })
            .max()
    }
}
