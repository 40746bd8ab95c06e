//! The reader's actions and their buttons.

use crate::World;
use crate::calls::Calls;
use crate::recovery::Recovery;
use crate::settings::{Action, Settings};
use explainer::words::within;
use explainer::{ActionButton, Actions, Tone};
use flow::{HasTraffic, Health, Lane, System};
use sim::Micros;
use sim::time::{self, ms};

const STALL_MS: u32 = 2_000;
const MAX_STALL_MS: u32 = 10_000;

/// The label of `Action::Trip`, on its button and on the breaker in the picture.
pub const TRIP_LABEL: &str = "Open the breaker";

/// The button that stalls the servers. Stalls overlap instead of adding up, so it asks for what is
/// left of the present one, too.
pub fn stall(system: &System) -> ActionButton<Action> {
    let left_ms = (system.stalled_until.saturating_sub(system.now) / sim::MS) as u32;
    let label = if left_ms == 0 { "Stall for 2 s" } else { "Stall longer" };
    ActionButton::new(label, Action::Stall(MAX_STALL_MS.min(left_ms + STALL_MS)), 's')
}

impl Actions<Settings> for World {
    fn act(&mut self, _at: Micros, action: &Action) -> Result<(), String> {
        self.apply(action, perform)
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let Lane { topic: calls, system } = self.first();
        // A burst is two seconds of work.
        let burst = Action::Burst(
            ((2.0 * calls.settings.capacity()) as u32).clamp(4, flow::MAX_BURST_SIZE),
        );
        let mut buttons = vec![stall(system), ActionButton::new("Send a burst", burst, 'r')];
        if calls.breaker.is_some() {
            buttons.push(ActionButton::new(TRIP_LABEL, Action::Trip, 'o'));
        }
        buttons.extend(system.fault_buttons(Some(0)));
        buttons
    }

    fn latest(settings: &Settings) -> Micros {
        settings.traffic().latest()
    }
}

fn perform(calls: &mut Calls, system: &mut System, action: &Action) -> Result<(), String> {
    // `flow` has already applied any crash, restart or slowdown.
    let is_sound =
        system.stations.iter().all(|station| station.health == Health::Up && station.slow == 1);
    for (station, out_of_memory) in system.stations.iter().zip(&mut calls.records.out_of_memory) {
        if station.health != Health::Down {
            *out_of_memory = None;
        }
    }

    let lasts = match *action {
        Action::Burst(_) => return Ok(()),
        Action::Trip => return calls.trip(system),
        Action::Stall(length) => {
            let length = within(length, 100..=MAX_STALL_MS, "the length of a stall in ms")?;
            let lasts = ms(length.into());
            system.stall(lasts);
            let who =
                if system.stations.len() == 1 { "The server stalls" } else { "All servers stall" };
            let head = format!("{who} for {} s.", time::seconds(lasts));
            system.log_event(Tone::Bad, &head, "No work gets done, but requests still arrive.");
            lasts
        }
        // The fault ends with the stall, or else just after this moment, so that the next tick
        // reports it.
        _ => system.stalled_until.saturating_sub(system.now).max(1),
    };

    // While a server is still faulty, nobody knows when the fault will end.
    calls.recovery = Recovery { fault_ends: is_sound.then_some(system.now + lasts), took: None };
    Ok(())
}
