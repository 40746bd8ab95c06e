//! A lesson's control such as `sheet:daily users`: a slider for one number of a *sheet*, the
//! editable text of a calculator topic. Moving the slider rewrites that number in the text.

use super::Attempt;
use explainer::Player;

#[derive(Clone, Debug, PartialEq)]
pub struct SheetNumber {
    /// One of `names`. An index would not do, because an action can add or remove lines.
    name: String,
    /// The values that the slider can have, in rising order, each with its unit.
    pub values: Vec<String>,
}

impl SheetNumber {
    /// The name of each number in the sheet. A repeated name gets a count: `db`, `db (2)`.
    pub fn names(run: &dyn Player) -> Vec<String> {
        let sliders = run.sliders().unwrap_or_default();
        let mut names = Vec::new();
        for (index, slider) in sliders.iter().enumerate() {
            let words: Vec<&str> = slider.name.split_whitespace().collect();
            let name = words.join(" ");
            let repeats =
                sliders.iter().take(index).filter(|earlier| earlier.name == slider.name).count();
            names.push(if repeats == 0 { name } else { format!("{name} ({})", repeats + 1) });
        }
        names
    }

    /// The number with this name. The error lists the names that the sheet has.
    pub fn find(run: &dyn Player, name: &str) -> Result<SheetNumber, String> {
        let names = SheetNumber::names(run);
        if names.is_empty() {
            return Err("this run has no sheet with numbers".into());
        }
        let Some(index) = names.iter().position(|candidate| candidate == name) else {
            let list = link::shorten(&names.join(", "));
            return Err(format!("the sheet has no such number; it has {list}"));
        };
        Ok(SheetNumber { name: name.into(), values: run.slider_values(index) })
    }

    /// The index of this number among the run's current sliders.
    fn index_in(&self, run: &dyn Player) -> Option<usize> {
        let names = SheetNumber::names(run);
        if let Some(index) = names.iter().position(|name| *name == self.name) {
            return Some(index);
        }
        // An action may have put a count before the line's only number. The line “db” then has the
        // numbers “db: count” and “db: time”, of which the last is the original one.
        names
            .iter()
            .rposition(|name| name.rsplit_once(": ").is_some_and(|(line, _)| line == self.name))
    }

    /// The number as a run has it now. After an action, that may be none of `values`.
    pub fn value_in(&self, run: &dyn Player) -> String {
        let sliders = run.sliders().unwrap_or_default();
        let slider = self.index_in(run).and_then(|index| sliders.get(index));
        slider.map(|slider| slider.value.clone()).unwrap_or_default()
    }

    /// The index in `values` of the number as a run has it now.
    pub fn position_in(&self, run: &dyn Player) -> Option<usize> {
        let current = self.value_in(run);
        self.values.iter().position(|value| *value == current)
    }

    /// Moves the slider: gives the attempt the sheet of `run`, with the value at `position` for
    /// this number. That sheet already has the effects of all actions, so they are removed.
    pub fn choose(
        &self,
        position: usize,
        run: &dyn Player,
        attempt: &mut Attempt,
    ) -> Result<(), String> {
        let value = self.values.get(position).ok_or("the slider has no such value")?;
        let index = self.index_in(run).ok_or("the line with this number was removed")?;
        attempt.set(run.text_link_key(), &run.text_with_slider_at(index, value)?);
        attempt.link.actions.clear();
        Ok(())
    }
}
