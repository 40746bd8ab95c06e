//! Decides which lines of a sheet get a panel, and which shape each has. No preset is treated
//! specially.

use super::blocks;
use super::day::Day;
use super::disks::Piles;
use super::icons::Icon;
use crate::formula::{addends, choice, factors};
use crate::quantity::Quantity;
use crate::world::Eval;

/// With at most this many results, the counts and rates that they start from are drawn, too.
const FEW_PANELS: usize = 3;

pub struct Panel {
    pub line: usize,
    pub form: Form,
    /// Other lines that the shape shows.
    pub includes: Vec<usize>,
}

pub enum Form {
    Day(Day),
    /// `pipe` is the line of the bandwidth that leaves these servers.
    Racks {
        pipe: Option<usize>,
    },
    Pipe {
        cargo: Icon,
        is_joined: bool,
    },
    Piles(Piles),
    Bill,
    Blocks,
    /// As many icons as the value says. With a `whole`, they are the coloured part of that line's
    /// icons.
    Icons {
        icon: Icon,
        whole: Option<usize>,
    },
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
        } else if let Some(items) = addends(eval, line).filter(|_| quantity == Quantity::Money) {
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
/// because they stand in the formulas of the results.
pub fn panels(eval: &Eval) -> Vec<Panel> {
    let lines = (0..eval.sheet.lines.len())
        .filter(|line| eval.sheet.lines[*line].outcome.is_some() && !eval.is_for_order[*line]);
    let mut all: Vec<_> = lines.map(|line| Panel::of(eval, line)).collect();
    let included: Vec<_> = all.iter().flat_map(|panel| &panel.includes).copied().collect();
    all.retain(|panel| !included.contains(&panel.line));
    let is_result = |panel: &Panel| {
        !is_given(eval, panel.line)
            || eval.used_by[panel.line].iter().all(|user| eval.sheet.outcome(*user).is_none())
    };
    let has_room = all.iter().filter(|it| is_result(it)).count() <= FEW_PANELS
        && all.iter().all(|it| it.day().is_none());
    all.retain(|it| {
        is_result(it)
            || (has_room && matches!(eval.quantity(it.line), Quantity::Count | Quantity::Rate))
    });
    for racks in 0..all.len() {
        let Form::Racks { pipe: Some(line) } = all[racks].form else { continue };
        let Some(pipe) = all[..racks].iter().position(|it| it.line == line && !it.is_joined_pipe())
        else {
            continue;
        };
        if let Form::Pipe { is_joined, .. } = &mut all[pipe].form {
            *is_joined = true;
        }
        let racks = all.remove(racks);
        all.insert(pipe, racks);
    }
    all
}

/// The panel that shows a line, or else one whose calculation uses it.
pub fn home_of<'a>(eval: &Eval, panels: &'a [Panel], line: usize) -> Option<&'a Panel> {
    let showing = |line: &usize| {
        panels.iter().find(|panel| panel.line == *line || panel.includes.contains(line))
    };
    showing(&line).or_else(|| eval.used_by.get(line)?.iter().find_map(showing))
}
