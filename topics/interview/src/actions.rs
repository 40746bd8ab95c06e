//! The actions that links and lessons can play in an interview, such as asking a question. The
//! reader's own clicks go through the form instead (`form::commands`).

use crate::model::decisions::Pick;
use crate::model::estimates::{self, Quantity};
use crate::model::named;
use crate::model::question::Question;
use crate::model::record::{Seen, Step};
use crate::settings::Action;
use crate::world::World;
use designer::model::edit;
use explainer::{ActionButton, Actions};
use sim::Micros;
use std::rc::Rc;

impl Actions for World {
    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        match (action, self.step()) {
            (Action::Next, None) => self.turn(at),
            (Action::Ask(key), Some(Step::Ask)) => {
                let question = Question::read(key, self.record.rules)?;
                Rc::make_mut(&mut self.record).ask(question)?;
                self.arriving = Some((question, at));
                self.add_caption(at);
            }
            (Action::HandIn, Some(Step::Estimate)) => {
                Rc::make_mut(&mut self.record).seen = self.record.seen.max(Seen::Estimates);
                self.handed_in_at = Some(at);
                self.add_caption(at);
            }
            (Action::Times(key, factor), Some(Step::Estimate)) => {
                self.multiply(at, key, *factor)?
            }
            (Action::Try(_) | Action::Suppose(_) | Action::Set(..), _) => self.vary(at, action)?,
            (Action::Next, ..) => {
                return Err("a problem has been chosen; use the form to choose another".into());
            }
            (Action::Ask(_), ..) => {
                return Err("choose a problem, and go to the step “Ask” first".into());
            }
            (Action::HandIn | Action::Times(..), ..) => {
                return Err("choose a problem, and go to the step “Estimate” first".into());
            }
        }
        Ok(())
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        if self.facts.is_some() {
            return Vec::new();
        }
        vec![ActionButton::new("Show the next problem", Action::Next, 'n')]
    }
}

impl World {
    /// Multiplies the reader's estimate of the quantity `key` by a factor.
    fn multiply(&mut self, at: Micros, key: &str, factor: u32) -> Result<(), String> {
        let quantity = named(key, &Quantity::ALL, Quantity::key)?;
        let estimate =
            self.estimates.get(quantity as usize).filter(|estimate| estimate.value().is_some());
        let (estimate, facts) =
            estimate.zip(self.facts.as_ref()).ok_or("estimate this quantity first")?;
        if factor != 1 {
            let sheet = estimates::with_line(
                &self.record.sheet,
                quantity,
                &format!("({}) × {factor}", estimate.typed),
            );
            self.estimates = estimates::judge(&sheet, facts).into();
            Rc::make_mut(&mut self.record).sheet = sheet;
        }
        self.add_caption(at);
        Ok(())
    }

    /// Begins the run anew with one thing changed.
    fn vary(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        if at > 0 {
            return Err("this changes the whole run; do it at 0s".into());
        }
        let mut record = (*self.record).clone();
        let mut facts = self.facts.clone().ok_or("choose a problem first")?;
        match (action, record.step) {
            (Action::Try(key), Step::Decide) => record.trying = Some(Pick::read(key)?),
            (Action::Suppose(key), Step::Decide) => {
                facts.cases[record.decision_kind as usize] =
                    named(key, &[0, 1], |case| ["first", "second"][case])?
            }
            (Action::Set(part, option, value), _) => {
                record.set_design(&edit::set(&record.design_text(), part, option, value)?)
            }
            _ => return Err("go to the step “Decide” first".into()),
        }
        *self = World::of(&record, Some(facts));
        Ok(())
    }
}
