//! How much each range matters for a result: a bar goes from the result at the range's low end to
//! that at its high end.

use super::bars::{self, Bar};
use super::diagram::titled;
use crate::page;
use crate::quantity::Quantity;
use crate::world::Eval;
use estimate::{Base, Literal, Swing};
use sketch::{Sketch, Style, Text, faded};

/// The axis is logarithmic if its ends are more than this many times apart.
const WIDEST_LINEAR: f64 = 20.0;

/// What a number stands for. Within a calculation, its unit may say that better than the name of
/// its line.
pub fn input_name(eval: &Eval, line: usize, literal: &Literal) -> String {
    match literal.unit.dim.parts() {
        _ if eval.is_input(line) => eval.title(line),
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

/// `false`: the line depends on no range.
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
        .fold((middle, middle), |all, it| (all.0.min(it.0), all.1.max(it.1)));
    let share = |value: f64| match low > 0.0 && top > low * WIDEST_LINEAR {
        true => (libm::log(value / low) / libm::log(top / low)) as f32,
        false => ((value - low.min(0.0)) / (top - low.min(0.0))) as f32,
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
    let remark = Text::note(&format!(
        "The line marks {}: all inputs at their midpoints.",
        eval.value(result)
    ));
    let room = titled(sketch, &format!("What matters most for {}", eval.title(result)), remark);
    bars::draw(sketch, room, &swings.iter().enumerate().filter_map(bar).collect::<Vec<_>>());
    true
}
