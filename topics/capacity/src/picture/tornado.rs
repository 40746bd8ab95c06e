//! A tornado diagram: how much each range among the inputs matters for a result. Its bar (a
//! *swing*) goes from the result at the range's low end to that at its high end. The widest is at
//! the top.

use super::bars::{self, Bar};
use super::diagram::titled;
use crate::eval::Eval;
use crate::page;
use crate::quantity::Quantity;
use estimate::{Base, Literal, MOST_RANGES, Swing};
use sketch::{Sketch, Style, Text, faded};

/// The axis is logarithmic if its ends are more than this many times apart.
const WIDEST_LINEAR: f64 = 20.0;

/// The name of a number. Within a calculation, its unit may say more than the name of its line: `80
/// kB/view` is the “view size”, and `2,000 views/s/server` the “server speed”.
pub fn input_name(eval: &Eval, line: usize, literal: &Literal) -> String {
    if eval.is_input(line) {
        return eval.title(line);
    }
    match literal.unit.dim.parts() {
        [(Base::Data, 1), (Base::Thing(noun), -1)] => format!("{} size", eval.wording.shown(noun)),
        [(Base::Time, -1), (Base::Thing(_), 1), (machine @ Base::Thing(noun), -1)]
        | [(Base::Time, -1), (machine @ Base::Thing(noun), -1), (Base::Thing(_), 1)]
            if Quantity::is_machine(machine) =>
        {
            format!("{} speed", eval.wording.shown(noun))
        }
        _ => eval.title(line),
    }
}

/// Draws the diagram. Returns `false`, and draws nothing, if the result is hidden or depends on no
/// range.
pub fn draw(sketch: &mut Sketch, eval: &Eval, result: usize) -> bool {
    let swings = eval.tornado(result);
    let middle = eval.number(result);
    if swings.is_empty() || !eval.is_known(result) {
        return false;
    }

    let ends = |swing: &Swing| (swing.low.min(swing.high), swing.low.max(swing.high));
    let (low, top) = swings
        .iter()
        .map(ends)
        .fold((middle, middle), |(low, top), (from, to)| (low.min(from), top.max(to)));
    let is_logarithmic = low > 0.0 && top > low * WIDEST_LINEAR;
    let share = |value: f64| {
        if is_logarithmic {
            (libm::log(value / low) / libm::log(top / low)) as f32
        } else {
            ((value - low.min(0.0)) / (top - low.min(0.0))) as f32
        }
    };
    let bar = |(nth, swing): (usize, &Swing)| {
        let (line, literal) = eval.sheet.literals.get(swing.literal)?;
        let (from, to) = ends(swing);
        Some(Bar {
            line: Some(*line).filter(|line| eval.named(*line) && *line != result),
            detail: eval.literal_text(literal).replace("..", "–"),
            name: input_name(eval, *line, literal),
            value: page::between(eval, result, from, to),
            span: share(from)..share(to),
            style: Style::filled(if nth == 0 {
                eval.colour(result).into()
            } else {
                faded(eval.colour(result))
            }),
            marks: vec![share(middle)],
        })
    };

    let mut remark =
        format!("The line marks {}: all inputs at their midpoints.", eval.value(result));
    if !eval.compares_all_ranges(result) {
        remark += &format!(" This calculator compares only the {MOST_RANGES} widest ranges.");
    }
    let remark = Text::note(&remark);
    let room = titled(sketch, &format!("What matters most for {}", eval.title(result)), remark);
    bars::draw(sketch, room, &swings.iter().enumerate().filter_map(bar).collect::<Vec<_>>());
    true
}
