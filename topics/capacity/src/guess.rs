//! Lines whose values are hidden until the reader has guessed them.

use crate::edit;
use crate::formula::formula;
use crate::settings::Action;
use crate::subjects::line_subject;
use crate::world::World;
use explainer::{ActionButton, Event, Tone};
use link::shorten;
use sim::Micros;

/// A caption contains the calculation of a value only if it has at most this many characters.
const LONGEST: usize = 110;

impl World {
    /// Hides the value of a line and of all lines that depend on it.
    pub fn hide(&mut self, at: Micros, name: &str) -> Result<(), String> {
        let line = edit::find(&self.eval.sheet, name)?;
        if self.eval.hidden[line] || self.eval.sheet.outcome(line).is_none() {
            return Err(format!(
                "“{}” cannot be hidden: it is hidden already, or has no value",
                shorten(name)
            ));
        }

        self.hidden_names.extend(self.eval.sheet.lines[line].name.clone());
        self.change(self.text.to_string());
        self.before = None;
        // Removes all captions that were added at the current moment, because they contain the
        // value that is now hidden.
        self.events.retain(|event| event.at < at);

        // If only the hidden line uses an input, the picture may have no card for this input. So
        // the formula shows the value of the input, not its name.
        let eval = &self.eval;
        let inlined = |line: usize| {
            !eval.hidden[line] && eval.is_input(line) && eval.used_by[line].len() == 1
        };
        let formula = formula(eval, line, &inlined);
        let text = if formula.is_empty() || formula.chars().count() > LONGEST {
            "The value is hidden, so that you can guess it.".into()
        } else {
            format!("The formula is {formula}.")
        };
        let head = format!("{} = ?", eval.title(line));
        self.events.push(Event {
            at,
            head,
            text,
            tone: Tone::Plain,
            subject: Some(line_subject(line)),
        });
        Ok(())
    }

    /// Shows the values of a line and of all lines that it depends on. The caption says how the
    /// value is calculated.
    pub fn show(&mut self, at: Micros, name: &str) -> Result<(), String> {
        let line = edit::find(&self.eval.sheet, name)?;
        if !self.eval.hidden[line] {
            return Err(format!("the value of “{}” is shown already", shorten(name)));
        }

        let sheet = self.eval.sheet.clone();
        let needed = self.eval.sheet.dependencies(line);
        let shown = |name: &String| {
            sheet.find(name).is_none_or(|other| other == line || needed.contains(&other))
        };
        self.hidden_names.retain(|name| !shown(name));
        self.change(self.text.to_string());

        let eval = &self.eval;
        let working: String =
            estimate::working(&eval.sheet, line).into_iter().map(|piece| piece.text).collect();
        let text = if working.is_empty() || working.chars().count() > LONGEST {
            "The value is no longer hidden.".into()
        } else {
            format!("That is {}.", eval.wording.shown(&working))
        };
        let head = format!("{} = {}.", eval.title(line), eval.value(line));
        self.events.push(Event {
            at,
            head,
            text,
            tone: Tone::Plain,
            subject: Some(line_subject(line)),
        });
        Ok(())
    }

    /// For each hidden line, a button that shows its value.
    pub fn offers_to_show(&self) -> impl Iterator<Item = ActionButton<Action>> {
        self.hidden_names.iter().filter_map(|name| {
            let line = self.eval.sheet.find(name)?;
            let act = Action::Show(name.clone());
            Some(ActionButton {
                label: format!("Show {}", self.eval.title(line)),
                act,
                subject: Some(line_subject(line)),
                key: None,
            })
        })
    }
}
