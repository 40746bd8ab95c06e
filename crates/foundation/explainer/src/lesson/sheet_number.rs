//! A slider over one number of a calculator's text: `sheet:daily users`. The number keeps its unit.

use super::Attempt;
use crate::Player;

#[derive(Clone, Debug, PartialEq)]
pub struct SheetNumber {
    /// One of `names`. An index would not do, because an action can add or remove lines.
    name: String,
    /// In rising order, each with its unit.
    pub values: Vec<String>,
}

impl SheetNumber {
    /// The name of each number: that of its slider, counted if an earlier one has the same.
    pub fn names(run: &dyn Player) -> Vec<String> {
        let sliders = run.sliders().unwrap_or_default();
        let mut names = Vec::new();
        for (nth, slider) in sliders.iter().enumerate() {
            let earlier = sliders.iter().take(nth).filter(|it| it.name == slider.name).count();
            let label = slider.name.split_whitespace().collect::<Vec<_>>().join(" ");
            names.push(if earlier == 0 { label } else { format!("{label} ({})", earlier + 1) });
        }
        names
    }

    pub fn find(run: &dyn Player, name: &str) -> Result<SheetNumber, String> {
        let names = SheetNumber::names(run);
        match names.iter().position(|known| known == name) {
            Some(nth) => Ok(SheetNumber { name: name.into(), values: run.slider_values(nth) }),
            None if names.is_empty() => Err("this run has no sheet with numbers".into()),
            None => Err(format!(
                "the sheet has no such number; it has {}",
                link::shorten(&names.join(", "))
            )),
        }
    }

    fn index_in(&self, run: &dyn Player) -> Option<usize> {
        let names = SheetNumber::names(run);
        // Once an action has put a count before a line's only number, “db” is called “db: time”.
        let has_gained_a_role =
            |name: &String| name.rsplit_once(": ").is_some_and(|(line, _)| line == self.name);
        names
            .iter()
            .position(|name| *name == self.name)
            .or_else(|| names.iter().rposition(has_gained_a_role))
    }

    /// The number as a run has it now. After an action, that may be none of `values`.
    pub fn value_in(&self, run: &dyn Player) -> String {
        run.sliders()
            .and_then(|all| Some(all.get(self.index_in(run)?)?.value.clone()))
            .unwrap_or_default()
    }

    pub fn position_in(&self, run: &dyn Player) -> Option<usize> {
        let value = self.value_in(run);
        self.values.iter().position(|it| *it == value)
    }

    /// Gives the attempt the text of `run`, with another value. That text has the effects of all
    /// actions, so they go.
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
