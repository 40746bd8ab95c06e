//! Changes the currency of a whole sheet. There is no exchange rate: only the signs change.

use crate::settings::Action;
use crate::world::World;
use explainer::{ActionButton, Event, Tone};
use sim::Micros;

#[derive(Clone, Copy)]
pub enum Currency {
    Usd,
    Eur,
}

impl Currency {
    fn sign(self) -> &'static str {
        match self {
            Currency::Usd => "$",
            Currency::Eur => "€",
        }
    }

    fn other(self) -> Currency {
        match self {
            Currency::Usd => Currency::Eur,
            Currency::Eur => Currency::Usd,
        }
    }

    /// Whether a calculation in the text has this currency's sign.
    fn is_in(self, text: &str) -> bool {
        text.lines().any(|line| estimate::without_remark(line).contains(self.sign()))
    }

    /// The text with this currency's sign in place of the other's. Remarks stay as they are.
    fn applied_to(self, text: &str) -> String {
        let lines = text.split_inclusive('\n').map(|line| line.split_at(estimate::remark_at(line)));
        lines
            .map(|(calculation, remark)| {
                calculation.replace(self.other().sign(), self.sign()) + remark
            })
            .collect()
    }
}

impl World {
    fn uses_list_prices(&self) -> bool {
        (0..self.eval.sheet.lines.len()).any(|line| !self.eval.sheet.prices_in(line).is_empty())
    }

    pub fn set_currency(&mut self, at: Micros, currency: Currency) -> Result<(), String> {
        if self.uses_list_prices() {
            return Err(
                "list prices are in dollars: for another currency, choose your own prices".into()
            );
        }
        if !currency.other().is_in(&self.text) {
            return Err(format!("the sheet has no price in {}", currency.other().sign()));
        }

        self.change(currency.applied_to(&self.text));
        self.before = None;
        let head = format!("Prices are in {}.", currency.sign());
        let text = "Their numbers are the same: no exchange rate was applied.".into();
        self.events.push(Event { at, head, text, tone: Tone::Plain, subject: None });
        Ok(())
    }

    /// This world with all prices in euros, for when the reader types a price in euros into the
    /// slider of `line`. `None` if that would relabel a price in dollars that the reader has
    /// written.
    pub fn example_in_euros(&self, line: usize) -> Option<World> {
        let is_own_price = |text: &str| {
            Currency::Usd.is_in(text)
                && self
                    .preset
                    .text(self.eval.prices)
                    .lines()
                    .all(|example_line| example_line != text)
        };
        if self.text.lines().enumerate().any(|(other, text)| other != line && is_own_price(text)) {
            return None;
        }
        let mut world = self.clone();
        world.set_currency(0, Currency::Eur).ok()?;
        Some(world)
    }

    /// Puts a button that switches to euros first, if mixed currencies may have broken a line.
    pub fn offer_currency(&self, buttons: &mut Vec<ActionButton<Action>>) {
        let is_mixed = Currency::Usd.is_in(&self.text) && Currency::Eur.is_in(&self.text);
        if is_mixed && !self.uses_list_prices() && !self.eval.faults().is_empty() {
            let label = "Replace each $ sign by €".into();
            buttons.insert(0, ActionButton { label, act: Action::Euros, subject: None, key: None });
        }
    }
}
