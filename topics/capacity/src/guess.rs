//! Lines whose values are hidden until the reader has guessed them.

use crate::edit;
use crate::formula::formula;
use crate::settings::Action;
use crate::subjects::line;
use crate::world::World;
use explainer::{ActionButton, Event, Tone};
use link::shorten;
use sim::Micros;

/// A caption contains the calculation of a value only if it has at most this many characters.
const LONGEST: usize = 110;

impl World {
    /// Hides the value of a line and of all lines that depend on it.
    pub fn hide(&mut self, at: Micros, name: &str) -> Result<(), String> {
        let i = edit::find(&self.eval.sheet, name)?;
        if self.eval.hidden[i] || self.eval.sheet.outcome(i).is_none() {
            return Err(format!(
                "“{}” cannot be hidden: it is hidden already, or has no value",
                shorten(name)
            ));
        }
        self.hidden_names.extend(self.eval.sheet.lines[i].name.clone());
        self.change(self.text.to_string());
        self.before = None;
        // Removes all captions that were added at the current moment, because they contain the
        // value that is now hidden.
        self.events.retain(|event| event.at < at);
        // If only the hidden line uses an input, the picture may have no card for this input. So
        // the formula shows the value of the input, not its name.
        let eval = &self.eval;
        let inlined = |i: usize| !eval.hidden[i] && eval.is_input(i) && eval.used_by[i].len() == 1;
        let formula = formula(eval, i, &inlined);
        let text = match formula.is_empty() || formula.chars().count() > LONGEST {
            true => "The value is hidden, so that you can guess it.".into(),
            false => format!("The formula is {formula}."),
        };
        let head = format!("{} = ?", eval.title(i));
        self.events.push(Event { at, head, text, tone: Tone::Plain, subject: Some(line(i)) });
        Ok(())
    }

    /// Shows the values of a line and of all lines that it depends on. The caption says how the
    /// value is calculated.
    pub fn show(&mut self, at: Micros, name: &str) -> Result<(), String> {
        let i = edit::find(&self.eval.sheet, name)?;
        if !self.eval.hidden[i] {
            return Err(format!("the value of “{}” is shown already", shorten(name)));
        }
        let sheet = self.eval.sheet.clone();
        let needed = self.eval.sheet.dependencies(i);
        let shown =
            |name: &String| sheet.find(name).is_none_or(|line| line == i || needed.contains(&line));
        self.hidden_names.retain(|name| !shown(name));
        self.change(self.text.to_string());
        let eval = &self.eval;
        let working: String =
            estimate::working(&eval.sheet, i).into_iter().map(|piece| piece.text).collect();
        let text = match working.is_empty() || working.chars().count() > LONGEST {
            true => "The value is no longer hidden.".into(),
            false => format!("That is {}.", eval.wording.shown(&working)),
        };
        let head = format!("{} = {}.", eval.title(i), eval.value(i));
        self.events.push(Event { at, head, text, tone: Tone::Plain, subject: Some(line(i)) });
        Ok(())
    }

    /// For each hidden line, a button that shows its value.
    pub fn offers_to_show(&self) -> impl Iterator<Item = ActionButton<Action>> {
        self.hidden_names.iter().filter_map(|name| {
            let i = self.eval.sheet.find(name)?;
            let act = Action::Show(name.clone());
            Some(ActionButton {
                label: format!("Show {}", self.eval.title(i)),
                act,
                subject: Some(line(i)),
                key: None,
            })
        })
    }
}
