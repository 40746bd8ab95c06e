//! The reader's actions and their buttons.
//!
//! The *sheet* is a text with one named quantity on each line. Most actions rewrite that text (see
//! `edit`) and evaluate it again. An *input* is a line that is only a number, and an *order* is the
//! number of machines to buy (see `order`).

use crate::currency::Currency;
use crate::quantity::Quantity;
use crate::settings::Action;
use crate::subjects::line_subject;
use crate::world::World;
use crate::{edit, order, sliders};
use explainer::{ActionButton, Actions, TextAction};
use sim::Micros;

/// No more buttons for solving are added once there are this many buttons.
const MOST_BUTTONS: usize = 6;
/// For how many amounts of data a button offers to add servers.
const MOST_ADDED: usize = 2;

impl World {
    /// A button that multiplies or divides an input. Its action names no value, so that an embedded
    /// figure can keep the button after the input has changed.
    fn offer_to_scale(
        &self,
        input: usize,
        scale: fn(String) -> Action,
        label: String,
    ) -> Option<ActionButton<Action>> {
        let sheet = &self.eval.sheet;
        let can_be_scaled = edit::scaled(sheet, input, 1.0).is_some();
        if !can_be_scaled {
            return None;
        }
        let name = sheet.lines[input].name.clone()?;
        Some(ActionButton { label, act: scale(name), subject: None, key: None })
    }

    fn scale(&mut self, at: Micros, name: &str, times: f64) -> Result<(), String> {
        let sheet = &self.eval.sheet;
        let value = edit::scaled(sheet, edit::find(sheet, name)?, times).ok_or(
            "only an input above 0 and below 10¹⁵ can be multiplied or divided: set its value \
             instead",
        )?;
        self.act(at, &Action::Set(name.into(), value))
    }

    /// Buttons that add the lines which the order lacks: for any machines at all, for a price, or
    /// for data that has no machines.
    fn offers_to_add_lines(&self) -> Vec<ActionButton<Action>> {
        let eval = &self.eval;
        let has_machines =
            (0..eval.sheet.lines.len()).any(|line| eval.quantity(line) == Quantity::Machines);

        // The name and the formula of each missing line.
        let mut missing = Vec::new();
        match self.order() {
            Some(Ok(order)) => {
                if let Some(Err(price)) = order.rent(eval)
                    && let Some(formula) = price.suggestion
                {
                    missing.push((price.name, formula));
                }
                for data in order.data_without_machines(eval).into_iter().take(MOST_ADDED) {
                    missing.extend(order::servers_for_data(eval, data));
                }
            }
            Some(Err(_)) if !has_machines => {
                missing.extend(
                    order::servers_formula(eval).map(|formula| ("servers".into(), formula)),
                );
            }
            _ => {}
        }

        let can_be_added = |(name, formula): &(String, String)| {
            eval.sheet.find(name).is_none()
                && edit::set(&self.text, &eval.sheet, name, formula).is_ok()
        };
        let button = |(name, formula): (String, String)| {
            let label = format!("Add a line for {}", name.replace('_', " "));
            ActionButton { label, act: Action::Set(name, formula), subject: None, key: None }
        };
        missing.into_iter().filter(can_be_added).map(button).collect()
    }
}

impl Actions for World {
    const TEXT_ACTIONS: &'static [TextAction] = &[TextAction {
        label: "Solve backwards",
        hint: "write a result and its goal, such as servers = 10",
        act: "goal",
        is_main: false,
    }];

    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        match action {
            Action::Set(name, expression) => {
                let completed = sliders::with_unit_of_input(self, name, expression);
                let expression = completed.as_ref().unwrap_or(expression);
                let (text, changed) = edit::set(&self.text, &self.eval.sheet, name, expression)?;
                let before = self.change(text);
                let previous = match before.sheet.find(name) {
                    Some(old) if before.sheet.outcome(old).is_some() => {
                        format!("It was {}. ", before.value_or_range(old))
                    }
                    _ => String::new(),
                };
                let head = format!(
                    "{} = {}.",
                    self.eval.title(changed),
                    self.eval.value_or_range(changed)
                );
                self.announce_change(at, head, previous, changed, &before);
            }
            Action::Multiply(_, 0) | Action::Divide(_, 0) => {
                return Err("write a factor of 1 or more".into());
            }
            Action::Multiply(name, factor) => self.scale(at, name, f64::from(*factor))?,
            Action::Divide(name, factor) => self.scale(at, name, 1.0 / f64::from(*factor))?,
            Action::Drop(name) => {
                let text = edit::drop(&self.text, &self.eval.sheet, name)?;
                self.change(text);
                self.before = None;
                self.announce_sheet(at);
            }
            Action::Solve(result, wanted, input) => self.solve(at, result, wanted, input)?,
            Action::Want(request) => self.want(at, request)?,
            Action::Goal(request) => self.propose(at, request)?,
            Action::Euros => self.set_currency(at, Currency::Eur)?,
            Action::Dollars => self.set_currency(at, Currency::Usd)?,
            Action::Hide(name) => self.hide(at, name)?,
            Action::Show(name) => self.show(at, name)?,
        }
        Ok(())
    }

    /// Builds the action buttons: take a solution, reveal a hidden line, scale the demand, or ask
    /// what halves a result.
    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let eval = &self.eval;
        let mut buttons = self.proposals.clone();
        buttons.extend(self.offers_to_show());

        let mut inputs =
            (0..eval.sheet.lines.len()).filter(|line| eval.is_input(*line) && eval.is_known(*line));
        let is_demand = |line: &usize| {
            matches!(eval.quantity(*line), Quantity::Count | Quantity::Rate)
                || eval.is_called(*line, &["users", "dau"])
        };
        if let Some(demand) = inputs.clone().find(is_demand) {
            let title = eval.title(demand);
            let things = eval.noun(demand).map(|noun| eval.wording.shown(&estimate::plural(noun)));
            // “The users” means the line `daily users`, but “the records” may not mean `backlog`.
            let counted = things.filter(|things| title.contains(things)).unwrap_or(title);
            buttons.extend(self.offer_to_scale(
                demand,
                |name| Action::Multiply(name, 10),
                format!("10× the {counted}"),
            ));
            if eval.figure(demand) >= Some(10.0) {
                buttons.extend(self.offer_to_scale(
                    demand,
                    |name| Action::Divide(name, 10),
                    "A tenth as many".into(),
                ));
            }
        }
        buttons.extend(self.offers_to_add_lines());

        for result in eval.results().into_iter().rev().filter(|line| !eval.hidden[*line]) {
            let Some(name) = eval.sheet.lines[result].name.clone() else { continue };
            let Some((wanted, _)) = self.way_to_halve(result) else { continue };
            let label =
                format!("Solve for {} = {}", eval.title(result), eval.wording.shown(&wanted));
            let act = Action::Goal(format!("{name} = {wanted}"));
            buttons.push(ActionButton {
                label,
                act,
                subject: Some(line_subject(result)),
                key: None,
            });
            if buttons.len() >= MOST_BUTTONS {
                break;
            }
        }

        if buttons.is_empty() {
            let double = |name| Action::Multiply(name, 2);
            buttons.extend(inputs.find_map(|line| {
                self.offer_to_scale(line, double, format!("Double {}", eval.title(line)))
            }));
        }
        self.offer_currency(&mut buttons);

        // Without a subject, a button is shown even if no line is selected.
        if let Some(first) = buttons.first_mut() {
            first.subject = None;
        }
        buttons
    }
}
