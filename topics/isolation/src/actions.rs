//! The reader's actions and their buttons.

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
                self.case = Rc::new(self.reordered(schedule, letters)?);
                self.told = self.case.run.beats.len() as u32;
                self.finish(at);
            }
        }
        Ok(())
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let case = &self.case;
        let taken = self.case.taken();
        if self.settings.show == Show::Table || taken.is_empty() {
            return Vec::new();
        }
        let of_session = |session| {
            taken
                .iter()
                .copied()
                .filter(|step| case.session_of(*step) == session)
                .collect::<Vec<_>>()
        };
        let sessions: Vec<_> = case.schedule.sessions().into_iter().map(of_session).collect();
        let in_turns = (0..taken.len())
            .flat_map(|nth| sessions.iter().filter_map(move |steps| steps.get(nth).copied()));
        let mut offers = vec![
            ActionButton::new("Play again", Action::Replay, 'a'),
            ActionButton::new(
                "One session after the other",
                self.order_action(&sessions.concat()),
                'o',
            ),
            ActionButton::new(
                "Take turns",
                self.order_action(&in_turns.into_iter().collect::<Vec<_>>()),
                't',
            ),
        ];
        for (place, step) in taken.iter().enumerate() {
            let is_other = |other: &usize| case.session_of(taken[*other]) != case.session_of(*step);
            let earlier = (0..place).rfind(is_other).map(|to| ("Move earlier", to, 'e'));
            let later = (place..taken.len()).find(is_other).map(|to| ("Move later", to, 'l'));
            for (label, to, key) in earlier.into_iter().chain(later) {
                offers.push(
                    ActionButton::new(
                        label,
                        self.order_action(&moves::moved(case, place, to)),
                        key,
                    )
                    .about(case.subject(*step)),
                );
            }
        }
        offers
    }
}
