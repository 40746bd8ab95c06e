//! The actions that the reader can take on a running design, such as crashing a machine, and their
//! buttons. Each becomes a fault in the engine.

use super::run::{Run, part_subject};
use crate::model::{Fault, Health, Kind, Role, Target, Trouble, WHOLE, edit};
use explainer::ActionButton;
use explainer::words::within;
use serde::{Deserialize, Serialize};
use sim::{MS, Micros, SECOND};

/// How long a spike, a slow part and a hot key last.
const TEMPORARY_FAULT_TIME: Micros = 2 * SECOND;
/// A reader who changes the design waits at most this long for the first fault that they have
/// caused.
const FIRST_KEPT_AT: Micros = 3 * SECOND;
/// The factor by which `Action::Slow` slows a part.
const SLOWDOWN: u64 = 10;
/// The factor by which `Action::Spike` multiplies the load.
const SPIKE: u32 = 3;
const HOT_SHARE: u64 = WHOLE / 2;
const MAX_LOAD_PERCENT: u32 = 800;
const MAX_RATE: u32 = 40_000_000;

/// In a link, `Crash("db")` is `crash(db)`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// Crashes one more machine of a part. In a database, that is a primary.
    Crash(String),
    /// Restarts the crashed machines of a part.
    Restart(String),
    /// Makes a part ten times slower for two seconds.
    Slow(String),
    /// Makes a cache or a CDN forget its keys.
    Empty(String),
    /// Sets the load to a percentage of the usual one.
    Load(u32),
    /// Triples the load for two seconds.
    Spike,
    /// For two seconds, half of the requests ask for one key.
    Hot,
    /// At the start: runs the design without its faults, at this many requests a second.
    Rate(u32),
}

impl explainer::LinkAction for Action {}

impl Run {
    pub fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        if !self.can_run() {
            return Err("the design cannot run yet; finish it first".into());
        }
        let whole_part = |name: &String| Target { name: name.clone(), machine: None };
        let load = |percent: u32| Trouble::Load(u64::from(percent) * WHOLE / 100);
        match action {
            Action::Crash(name) => {
                let part = self.design().find(name).ok_or_else(|| self.no_such_part())?;
                let machine = self
                    .next_to_crash(part)
                    .ok_or("this part has no running machine; choose another")?;
                let trouble = Trouble::Crash(Target { machine: Some(machine), name: name.clone() });
                self.cause(at, trouble, None)?;
            }
            Action::Restart(name) => {
                self.cause(at, Trouble::Restart(whole_part(name)), None)?;
            }
            Action::Slow(name) => self.cause(
                at,
                Trouble::Slow(whole_part(name), SLOWDOWN * WHOLE),
                Some(TEMPORARY_FAULT_TIME),
            )?,
            Action::Empty(name) => self.cause(at, Trouble::Empty(whole_part(name)), None)?,
            Action::Load(percent) => {
                self.load_percent = within(*percent, 1..=MAX_LOAD_PERCENT, "the load in percent")?;
                self.cause(at, load(*percent), None)?;
            }
            Action::Spike => self.cause(
                at,
                load((SPIKE * self.load_percent).min(MAX_LOAD_PERCENT)),
                Some(TEMPORARY_FAULT_TIME),
            )?,
            Action::Hot => self.cause(at, Trouble::Hot(HOT_SHARE), Some(TEMPORARY_FAULT_TIME))?,
            Action::Rate(_) if at > 0 || !self.actions.is_empty() => {
                return Err("the rate can only be set by the first action, at 0 s; use load(200) \
                            later"
                    .into());
            }
            Action::Rate(rate) => {
                self.restart_at_rate(within(*rate, 1..=MAX_RATE, "the rate")?.into())
            }
        }
        self.final_goals = None;
        self.actions.push((at, link::call::write(action)));
        self.report_log(at);
        Ok(())
    }

    /// Starts a fault now, and remembers it.
    fn cause(&mut self, at: Micros, trouble: Trouble, lasts: Option<Micros>) -> Result<(), String> {
        self.engine.inject(&trouble, lasts)?;
        self.caused.push(Fault { at, trouble, lasts });
        Ok(())
    }

    /// The design's faults, and those that the reader has caused. Under a brief, only the brief's
    /// count.
    pub fn faults(&self) -> Vec<Fault> {
        let mut faults = self.written().faults.clone();
        if self.brief().is_some() {
            return faults;
        }

        // Without faults in the text, the reader's are moved forward so that the next run shows
        // them soon.
        let shift = match self.caused.first() {
            Some(first) if faults.is_empty() => first.at.saturating_sub(FIRST_KEPT_AT),
            _ => 0,
        };
        for fault in &self.caused {
            let at_whole_ms = (fault.at - shift) / MS * MS;
            faults.push(Fault { at: at_whole_ms, ..fault.clone() });
        }
        faults
    }

    /// The text from which the next change starts: with a line for each of `faults`.
    pub(super) fn text_with_faults(&self) -> Result<String, String> {
        match self.faults() {
            faults if faults == self.written().faults => Ok(self.text().into()),
            faults => edit::set_faults(self.text(), &faults),
        }
    }

    fn no_such_part(&self) -> String {
        let names: Vec<_> = self.design().parts.iter().map(|part| part.name.as_str()).collect();
        format!("there is no such part: the parts are {}", names.join(", "))
    }

    /// The running machine that `Action::Crash` hits: a primary if there is one.
    fn next_to_crash(&self, part: usize) -> Option<usize> {
        let machines = self.engine.machines(part);
        let running =
            || machines.iter().enumerate().filter(|(_, machine)| machine.health != Health::Crashed);
        let primary = running().find(|(_, machine)| matches!(machine.role, Role::Primary { .. }));
        primary.or(running().next()).map(|(index, _)| index)
    }

    pub fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        if !self.can_run() {
            return Vec::new();
        }
        let mut buttons = vec![
            ActionButton::new("Load spike", Action::Spike, 'k'),
            ActionButton::new(
                "Double the load",
                Action::Load((2 * self.load_percent).min(MAX_LOAD_PERCENT)),
                'd',
            ),
            ActionButton::new("Halve the load", Action::Load((self.load_percent / 2).max(1)), 'l'),
            ActionButton::new("Hot key", Action::Hot, 'o'),
        ];
        for (index, part) in
            self.design().parts.iter().enumerate().filter(|(_, part)| part.kind != Kind::Clients)
        {
            let name = || part.name.clone();
            let has_crashed =
                self.engine.machines(index).iter().any(|machine| machine.health == Health::Crashed);
            let crash = if part.machines() > 1 { "Crash a machine" } else { "Crash it" };
            let mut add = |label, action, shortcut| {
                buttons.push(ActionButton::new(label, action, shortcut).about(part_subject(index)));
            };
            if self.next_to_crash(index).is_some() {
                add(crash, Action::Crash(name()), 'c');
            }
            add("Slow it down", Action::Slow(name()), 'w');
            if matches!(part.kind, Kind::Cache | Kind::Cdn) {
                add("Empty it", Action::Empty(name()), 'e');
            }
            if has_crashed {
                add("Restart it", Action::Restart(name()), 'r');
            }
        }
        buttons
    }
}
