//! Quantities of the same dimension on a common logarithmic axis.

use super::bars::{self, Bar};
use super::diagram::titled;
use crate::quantity::Quantity;
use crate::world::Eval;
use draw::scene::Token;
use estimate::number::magnitude;
use sketch::{Look, Sketch, Style, Text};

/// An axis with more powers of ten has no marks.
const MOST_MARKS: i32 = 30;

/// `false`: no line has a value with a unit.
pub fn draw(sketch: &mut Sketch, eval: &Eval, lit: Option<usize>, shows_published: bool) -> bool {
    let mut all = Vec::new();
    let published = |line: usize| {
        eval.published[line].as_ref().filter(|it| shows_published && !it.agrees && it.value > 0.0)
    };
    let mut groups = groups(eval, lit);
    let compares =
        |group: &Vec<usize>| group.len() > 1 || group.iter().any(|line| published(*line).is_some());
    let has_lit = |group: &Vec<usize>| group.first().copied() == lit;
    if groups.first().is_some_and(|group| has_lit(group) && compares(group)) {
        groups.truncate(1);
    } else if groups.iter().any(compares) {
        groups.retain(|group| compares(group) || has_lit(group));
    }
    for group in groups {
        let values = group
            .iter()
            .flat_map(|line| [Some(eval.number(*line)), published(*line).map(|it| it.value)]);
        let powers = values.flatten().map(magnitude);
        let (first, last) =
            powers.fold((i32::MAX, i32::MIN), |all, it| (all.0.min(it - 1), all.1.max(it + 1)));
        let decades = last - first;
        let bar =
            |line: Option<usize>, name: String, value: String, number: f64, style: Style| Bar {
                line,
                name,
                detail: String::new(),
                value,
                span: 0.0..(libm::log10(number) as f32 - first as f32) / decades as f32,
                style,
                marks: (1..decades)
                    .filter(|_| decades <= MOST_MARKS)
                    .map(|nth| nth as f32 / decades as f32)
                    .collect(),
            };
        for line in group {
            all.push(bar(
                Some(line),
                eval.title(line),
                eval.value(line),
                eval.number(line),
                Style::filled(eval.colour(line)),
            ));
            let wrong = Look::Tinted(Token::Red).style().dashed();
            all.extend(
                published(line)
                    .map(|it| bar(None, "published".into(), it.text.clone(), it.value, wrong)),
            );
        }
    }
    if !all.is_empty() {
        let room = titled(
            sketch,
            "Orders of magnitude",
            Text::note("From one mark to the next, a value grows tenfold."),
        );
        bars::draw(sketch, room, &all);
    }
    !all.is_empty()
}

/// The lines by their dimensions: the lit line first, and then from the end of the sheet, where its
/// results are.
fn groups(eval: &Eval, lit: Option<usize>) -> Vec<Vec<usize>> {
    let has_size = |it: &usize| {
        eval.named(*it)
            && eval.is_known(*it)
            && eval.number(*it) > 0.0
            && eval.quantity(*it) != Quantity::Plain
    };
    let others = (0..eval.sheet.lines.len())
        .rev()
        .filter(|line| Some(*line) != lit && !eval.is_for_order[*line]);
    let mut groups: Vec<Vec<usize>> = Vec::new();
    for line in lit.into_iter().chain(others).filter(has_size) {
        match groups.iter_mut().find(|group| eval.is_comparable(group[0], line)) {
            Some(group) => group.push(line),
            None => groups.push(vec![line]),
        }
    }
    groups
}
