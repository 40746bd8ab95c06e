//! The reader's actions and their buttons: asking a machine for ids, setting its clock, changing
//! its machine id, restarting it, and crashing a ticket server. An action counts machines from 1,
//! while the functions here take indices from 0.

use crate::settings::{Action, Scheme, Settings};
use crate::subjects::SubjectKind;
use crate::world::ledger::{Change, Incident};
use crate::world::{self, MOST_ASKED, World, letter, subject};
use explainer::words::{count, no_such, within};
use explainer::{ActionButton, Actions, Tone};
use sim::Micros;
use std::rc::Rc;

/// How far a button sets a clock.
const CLOCK_STEP_MS: i64 = 3;
/// How far a clock can be wrong. A card shows only the last three digits of a time.
pub const MOST_CLOCK_ERROR_MS: i64 = 500;

impl Actions for World {
    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        if self.pasted.is_some() {
            return Err("no machine runs while your own ids are shown; remove them first".into());
        }
        let step =
            |ms| within(ms, 1..=MOST_CLOCK_ERROR_MS as u32, "a clock’s step in ms").map(i64::from);
        match *action {
            Action::Ask(machine, ids) => self.ask(at, self.machine(machine)?, ids),
            Action::Back(machine, ms) => self.set_clock(at, self.machine(machine)?, -step(ms)?),
            Action::Ahead(machine, ms) => self.set_clock(at, self.machine(machine)?, step(ms)?),
            Action::Number(machine, number) => self.renumber(at, self.machine(machine)?, number),
            Action::Restart(machine) => {
                self.restart(at, self.machine(machine)?);
                Ok(())
            }
            Action::Crash(server) => self.switch_server(at, server, false),
            Action::Repair(server) => self.switch_server(at, server, true),
        }
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        if self.pasted.is_some() {
            return Vec::new();
        }

        let mut buttons = self.main_buttons();
        for machine in 0..self.machines.len() {
            for button in self.machine_buttons(machine) {
                let is_new = buttons.iter().all(|listed| listed.act != button.act);
                if is_new {
                    buttons.push(button.about(subject(SubjectKind::Machine, machine)));
                }
            }
        }
        buttons
    }

    fn latest(_settings: &Settings) -> Micros {
        world::END
    }
}

impl World {
    /// The buttons that are always shown: a burst of requests, and the faults that suit the scheme.
    fn main_buttons(&self) -> Vec<ActionButton<Action>> {
        let settings = &self.settings;
        // For Snowflake, the burst is meant to use up the sequence of one millisecond.
        let burst = match settings.scheme {
            Scheme::Snowflake if settings.sequence_bits >= 10 => 5_000,
            Scheme::Snowflake => (settings.layout().ids_per_ms() as u32 * 3 / 2).max(6),
            _ => 6,
        };
        // Machine B, or A if it is the only one.
        let second = 1.min(self.machines.len() - 1);

        let mut buttons = Vec::new();
        buttons.extend(self.ask_button(0, burst, 'a'));
        buttons.extend(self.clock_button(second, -CLOCK_STEP_MS, 'b'));

        if let Some(machine_b) = self.machines.get(1)
            && machine_b.identity().is_some()
        {
            let (label, number) = if machine_b.number == 2 {
                ("Give B the machine id of A", self.machines[0].number.into())
            } else {
                ("Give B its own machine id", 2)
            };
            buttons.push(ActionButton::new(label, Action::Number(2, number), 'n'));
            return buttons;
        }

        match settings.scheme {
            Scheme::Uuid7 | Scheme::Ulid => {
                buttons.extend(self.clock_button(second, CLOCK_STEP_MS, 'h'));
            }
            Scheme::Ticket => {
                buttons.push(if self.servers.first().is_some_and(|server| server.is_running) {
                    ActionButton::new("Crash ticket server 1", Action::Crash(1), 'c')
                } else {
                    ActionButton::new("Repair ticket server 1", Action::Repair(1), 'c')
                });
                buttons.push(ActionButton::new("Restart A", Action::Restart(1), 'n'));
            }
            Scheme::Random | Scheme::Uuid4 => {
                buttons.extend(self.ask_button(second, 50, 'b'));
                buttons.extend(self.ask_button(0, 2_000, 'n'));
            }
            Scheme::Snowflake | Scheme::Increment => {}
        }
        buttons
    }

    /// The buttons that belong to one machine.
    fn machine_buttons(&self, machine: usize) -> Vec<ActionButton<Action>> {
        let mut buttons = Vec::new();
        buttons.extend(self.ask_button(machine, 1, 'i'));
        buttons.extend(self.clock_button(machine, -CLOCK_STEP_MS, 'u'));
        buttons.extend(self.clock_button(machine, CLOCK_STEP_MS, 'o'));

        let has_state_in_memory =
            self.settings.uses_clock() || self.settings.scheme == Scheme::Ticket;
        if has_state_in_memory {
            let label = format!("Restart {}", letter(machine));
            buttons.push(ActionButton::new(&label, Action::Restart(machine as u32 + 1), 'x'));
        }
        buttons
    }

    /// `None` if the run has no room for that many more requests.
    fn ask_button(&self, machine: usize, ids: u32, key: char) -> Option<ActionButton<Action>> {
        if self.asked + ids > MOST_ASKED {
            return None;
        }
        let label = format!("Ask {} for {}", letter(machine), count(ids as usize, "id"));
        Some(ActionButton::new(&label, Action::Ask(machine as u32 + 1, ids), key))
    }

    /// `None` if the ids do not use a clock, or the clock cannot be set that far.
    fn clock_button(
        &self,
        machine: usize,
        step_ms: i64,
        key: char,
    ) -> Option<ActionButton<Action>> {
        if !self.settings.uses_clock() || !self.can_step_clock(machine, step_ms) {
            return None;
        }
        let number = machine as u32 + 1;
        let ms = step_ms.unsigned_abs() as u32;
        let (direction, action) = if step_ms < 0 {
            ("back", Action::Back(number, ms))
        } else {
            ("ahead", Action::Ahead(number, ms))
        };
        let label = format!("Set {}’s clock {direction} {ms} ms", letter(machine));
        Some(ActionButton::new(&label, action, key))
    }

    pub fn can_step_clock(&self, machine: usize, step_ms: i64) -> bool {
        self.machines
            .get(machine)
            .is_some_and(|machine| (machine.clock_error_ms + step_ms).abs() <= MOST_CLOCK_ERROR_MS)
    }

    /// The index of the machine that an action names.
    fn machine(&self, number: u32) -> Result<usize, String> {
        let index = (number as usize).checked_sub(1).filter(|index| *index < self.machines.len());
        index.ok_or_else(|| no_such("machine", number, self.machines.len()))
    }

    fn ask(&mut self, at: Micros, machine: usize, ids: u32) -> Result<(), String> {
        if within(ids, 1..=MOST_ASKED, "the number of ids")? > MOST_ASKED - self.asked {
            return Err(format!(
                "one run can ask for at most {}; start it again",
                count(MOST_ASKED as usize, "id")
            ));
        }
        self.asked += ids;
        self.request(at, machine, ids, Tone::Plain);
        Ok(())
    }

    fn set_clock(&mut self, at: Micros, machine: usize, step_ms: i64) -> Result<(), String> {
        if !self.can_step_clock(machine, step_ms) {
            return Err(format!(
                "a clock can be wrong by at most {MOST_CLOCK_ERROR_MS} ms; choose a smaller step"
            ));
        }

        self.machines[machine].clock_error_ms += step_ms;
        self.record(Some(machine), Change::Clock { step_ms });
        let direction = if step_ms < 0 { "back" } else { "ahead" };
        let head =
            format!("{}’s clock is set {direction} by {} ms", letter(machine), step_ms.abs());
        let text = match (self.settings.uses_clock(), step_ms < 0) {
            (true, true) => "It shows the same milliseconds a second time.",
            (true, false) => "It skips those milliseconds.",
            (false, _) => "These ids do not depend on a clock.",
        };
        self.report_fault(at, machine, head, text);
        Ok(())
    }

    fn renumber(&mut self, at: Micros, machine: usize, number: u32) -> Result<(), String> {
        let number = within(number, 0..=999, "a machine id")? as u16;
        self.machines[machine].set_number(&self.settings, number);
        self.record(Some(machine), Change::Number(number));
        let text = match self.machines[machine].identity() {
            None => "These ids do not depend on a machine id.",
            Some(_) if self.shares_identity(machine) => {
                "Another machine has the same one, and neither of them knows."
            }
            Some(_) => "No other machine has that one.",
        };
        self.report_fault(
            at,
            machine,
            format!("{} gets the machine id {number}", letter(machine)),
            text,
        );
        Ok(())
    }

    /// Whether another machine has the same number or offset.
    pub fn shares_identity(&self, machine: usize) -> bool {
        let identity = self.machines.get(machine).and_then(|machine| machine.identity());
        identity.is_some()
            && self.machines.iter().filter(|other| other.identity() == identity).count() > 1
    }

    fn restart(&mut self, at: Micros, machine: usize) {
        self.machines[machine].restart(&self.settings);
        self.record(Some(machine), Change::Restart);
        let text = match self.settings.scheme {
            Scheme::Snowflake | Scheme::Uuid7 | Scheme::Ulid => {
                "It forgets its last id, which was only in memory."
            }
            Scheme::Ticket => "It forgets the rest of its block, which was only in memory.",
            Scheme::Increment => "Its counter is on disk, and goes on.",
            Scheme::Random | Scheme::Uuid4 => "It has nothing to forget.",
        };
        self.report_fault(at, machine, format!("{} restarts", letter(machine)), text);
    }

    /// Notes a change in the ledger, so that the picture can mark it between the answers.
    fn record(&mut self, machine: Option<usize>, change: Change) {
        let ledger = Rc::make_mut(&mut self.ledger);
        ledger.incidents.push(Incident { answers_before: ledger.answers.len(), machine, change });
    }

    fn report_fault(&mut self, at: Micros, machine: usize, head: String, text: &str) {
        self.report(
            at,
            Tone::Warn,
            head,
            text.into(),
            Some(subject(SubjectKind::Machine, machine)),
        );
    }

    /// Crashes or repairs a ticket server.
    fn switch_server(&mut self, at: Micros, number: u32, is_running: bool) -> Result<(), String> {
        let index = (number as usize).wrapping_sub(1);
        let servers = self.servers.len();
        let server =
            self.servers.get_mut(index).ok_or_else(|| no_such("ticket server", number, servers))?;
        if server.is_running == is_running {
            return Err(format!(
                "ticket server {number} is already {}",
                if is_running { "running" } else { "down" }
            ));
        }

        server.is_running = is_running;
        self.record(None, Change::Server { is_running });
        let (tone, verb, text) = if is_running {
            (Tone::Plain, "runs again", "Its counter was on disk, and goes on.")
        } else {
            (Tone::Warn, "crashes", "It hands out no more ids.")
        };
        self.report(
            at,
            tone,
            format!("Ticket server {number} {verb}"),
            text.into(),
            Some(subject(SubjectKind::Server, index)),
        );
        Ok(())
    }
}
