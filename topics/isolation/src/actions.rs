//! The user's actions and their buttons: replay the schedule, or put its steps into another order.

use crate::moves;
use crate::settings::{Action, Show};
use crate::world::World;
use explainer::{ActionButton, Actions};
use sim::Micros;
use std::rc::Rc;

impl Actions for World {
    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        if self.settings.show == Show::Table {
            return Err("the table of anomalies has no steps; open one of its cells first".into());
        }
        match action {
            Action::Replay => self.begin(at),
            Action::Order(schedule, letters) => {
                self.scenario = Rc::new(self.reordered(schedule, letters)?);
                self.played = self.scenario.run.beats.len() as u32;
                self.finish(at);
            }
        }
        Ok(())
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let scenario = &self.scenario;
        let taken = self.scenario.taken();
        if self.settings.show == Show::Table || taken.is_empty() {
            return Vec::new();
        }

        let mut steps_by_session: Vec<Vec<u32>> = Vec::new();
        for session in scenario.schedule.sessions() {
            let steps = taken.iter().copied().filter(|step| scenario.session_of(*step) == session);
            steps_by_session.push(steps.collect());
        }
        let serial = self.order_action(&steps_by_session.concat());
        let alternating = self.order_action(&round_robin(&steps_by_session, taken.len()));
        let mut buttons = vec![
            ActionButton::new("Play again", Action::Replay, 'a'),
            ActionButton::new("One session after the other", serial, 'o'),
            ActionButton::new("Take turns", alternating, 't'),
        ];

        // Each step can move past the nearest step of another session, in either direction.
        for (from, step) in taken.iter().enumerate() {
            let is_of_other_session = |position: &usize| {
                scenario.session_of(taken[*position]) != scenario.session_of(*step)
            };
            let move_button = |label, to, key| {
                let action = self.order_action(&moves::steps_after_move(scenario, from, to));
                ActionButton::new(label, action, key).about(scenario.subject(*step))
            };
            if let Some(to) = (0..from).rfind(is_of_other_session) {
                buttons.push(move_button("Move earlier", to, 'e'));
            }
            if let Some(to) = (from..taken.len()).find(is_of_other_session) {
                buttons.push(move_button("Move later", to, 'l'));
            }
        }
        buttons
    }
}

/// The first step of every session, then the second of every session, and so on.
fn round_robin(steps_by_session: &[Vec<u32>], rounds: usize) -> Vec<u32> {
    let mut order = Vec::new();
    for round in 0..rounds {
        order.extend(steps_by_session.iter().filter_map(|steps| steps.get(round)));
    }
    order
}
