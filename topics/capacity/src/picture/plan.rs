//! Decides which lines of a sheet get a *panel* (a heading with a shape) in the main picture, and
//! which shape each has. That depends only on a line's unit, name and formula, so no preset is
//! treated specially.

use super::blocks;
use super::day::Day;
use super::disks::Piles;
use super::icons::Icon;
use crate::eval::Eval;
use crate::formula::{addends, choice, factors};
use crate::quantity::Quantity;

/// With at most this many results, the counts and rates that they start from are drawn, too.
const FEW_PANELS: usize = 3;

pub struct Panel {
    pub line: usize,
    pub form: Form,
    /// Other lines that the shape shows.
    pub includes: Vec<usize>,
}

pub enum Form {
    /// The load over a day, for a peak rate.
    Day(Day),
    /// `pipe` is the line of the bandwidth that leaves these servers.
    Racks { pipe: Option<usize> },
    /// A bandwidth. `is_joined` says whether it is connected to the racks before it.
    Pipe { cargo: Icon, is_joined: bool },
    /// Piles of disks, for storage.
    Piles(Piles),
    /// A sum of costs.
    Bill,
    /// A block diagram, for an availability.
    Blocks,
    /// As many icons as the value says. With a `whole`, they are the coloured part of that line's
    /// icons.
    Icons { icon: Icon, whole: Option<usize> },
    /// A bar up to 100%.
    Share,
}

impl Panel {
    fn of(eval: &Eval, line: usize) -> Panel {
        let mut includes = Vec::new();
        let quantity = eval.quantity(line);
        let source = scaled_line(eval, line);
        let is_part = |whole: &usize| eval.number(line) <= eval.number(*whole);
        let form = if let Some(day) = source.and_then(|average| Day::of(eval, average, line)) {
            includes.push(day.average);
            Form::Day(day)
        } else if blocks::is_composed(eval, line) {
            includes.extend(eval.uses(line));
            Form::Blocks
        } else if let Some(items) = addends(eval, line)
            && quantity == Quantity::Money
        {
            includes = items;
            Form::Bill
        } else {
            match quantity {
                Quantity::Machines => {
                    if let Some(choice) = choice(eval, line).filter(|choice| choice.largest) {
                        includes = choice.others;
                        includes.push(choice.chosen);
                    }
                    let mut causes = includes.iter().flat_map(|need| eval.uses(*need)).copied();
                    Form::Racks {
                        pipe: causes.find(|cause| eval.quantity(*cause) == Quantity::Bandwidth),
                    }
                }
                Quantity::Bandwidth => Form::Pipe { cargo: Icon::of(eval, line), is_joined: false },
                Quantity::Storage => Form::Piles(Piles::of(eval, line)),
                Quantity::Plain
                    if (0.0..1.0).contains(&eval.number(line))
                        || eval.value(line).ends_with('%') =>
                {
                    Form::Share
                }
                Quantity::Count | Quantity::Rate => {
                    let whole = source.filter(is_part);
                    includes.extend(whole.filter(|whole| eval.is_input(*whole)));
                    Form::Icons { icon: Icon::of(eval, line), whole }
                }
                _ => Form::Icons { icon: Icon::of(eval, line), whole: None },
            }
        };
        Panel { line, form, includes }
    }

    pub fn day(&self) -> Option<&Day> {
        if let Form::Day(day) = &self.form { Some(day) } else { None }
    }

    pub fn begins_row(&self) -> bool {
        matches!(self.form, Form::Racks { pipe: Some(_) }) || self.fills_row()
    }

    pub fn ends_row(&self) -> bool {
        self.is_joined_pipe() || self.fills_row()
    }

    pub fn is_joined_pipe(&self) -> bool {
        matches!(self.form, Form::Pipe { is_joined: true, .. })
    }

    fn fills_row(&self) -> bool {
        match self.form {
            Form::Day(_) => true,
            Form::Blocks => self.includes.len() > 2,
            Form::Racks { pipe: None } => !self.includes.is_empty(),
            _ => false,
        }
    }
}

/// Whether a line is an input, or a ratio that is calculated from numbers alone.
pub fn is_given(eval: &Eval, line: usize) -> bool {
    eval.is_input(line) || (eval.quantity(line) == Quantity::Ratio && eval.uses(line).is_empty())
}

/// The line of which this one is a multiple or a share.
fn scaled_line(eval: &Eval, line: usize) -> Option<usize> {
    let mut lines = factors(eval, line).into_iter().filter_map(|factor| factor.line);
    lines.find(|used| eval.is_comparable(*used, line))
}

/// The panels in the order of the sheet, but with servers before their pipe. Most inputs have none,
/// because their values are shown in the formulas of the results.
pub fn panels(eval: &Eval) -> Vec<Panel> {
    let lines = (0..eval.sheet.lines.len())
        .filter(|line| eval.sheet.lines[*line].outcome.is_some() && !eval.is_for_order[*line]);
    let mut panels: Vec<_> = lines.map(|line| Panel::of(eval, line)).collect();
    let included: Vec<_> = panels.iter().flat_map(|panel| &panel.includes).copied().collect();
    panels.retain(|panel| !included.contains(&panel.line));

    // Keep the results. If they are few, keep the counts and rates that they start from, too.
    let is_result = |panel: &Panel| {
        !is_given(eval, panel.line)
            || eval.used_by[panel.line].iter().all(|user| eval.sheet.outcome(*user).is_none())
    };
    let has_room = panels.iter().filter(|panel| is_result(panel)).count() <= FEW_PANELS
        && panels.iter().all(|panel| panel.day().is_none());
    panels.retain(|panel| {
        is_result(panel)
            || (has_room && matches!(eval.quantity(panel.line), Quantity::Count | Quantity::Rate))
    });

    // Move each group of racks right before its pipe, and join the two.
    for racks in 0..panels.len() {
        let Form::Racks { pipe: Some(line) } = panels[racks].form else { continue };
        let Some(pipe) =
            panels[..racks].iter().position(|panel| panel.line == line && !panel.is_joined_pipe())
        else {
            continue;
        };
        if let Form::Pipe { is_joined, .. } = &mut panels[pipe].form {
            *is_joined = true;
        }
        let racks = panels.remove(racks);
        panels.insert(pipe, racks);
    }
    panels
}

/// The panel that shows a line, or else one whose calculation uses it.
pub fn home_of<'a>(eval: &Eval, panels: &'a [Panel], line: usize) -> Option<&'a Panel> {
    let showing = |line: &usize| {
        panels.iter().find(|panel| panel.line == *line || panel.includes.contains(line))
    };
    showing(&line).or_else(|| eval.used_by.get(line)?.iter().find_map(showing))
}
