//! Compares orders of magnitude: each quantity is a bar, and quantities of the same dimension share
//! a logarithmic axis.

use super::bars::{self, Bar};
use super::diagram::titled;
use crate::eval::Eval;
use crate::quantity::Quantity;
use draw::scene::Token;
use estimate::number::magnitude;
use sketch::{Look, Sketch, Style, Text};

/// An axis with more powers of ten has no marks.
const MOST_MARKS: i32 = 30;

/// Draws the bars, and returns whether there are any. `lit` is the selected line. With
/// `shows_published`, a wrong published figure gets a red bar below its line.
pub fn draw(sketch: &mut Sketch, eval: &Eval, lit: Option<usize>, shows_published: bool) -> bool {
    let mut all_bars = Vec::new();
    let published = |line: usize| {
        eval.published[line]
            .as_ref()
            .filter(|figure| shows_published && !figure.agrees && figure.value > 0.0)
    };

    // Prefer groups that compare something: only the selected line's group if it does, or else all
    // groups that do.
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
        let values = group.iter().flat_map(|line| {
            [Some(eval.number(*line)), published(*line).map(|figure| figure.value)]
        });
        let powers = values.flatten().map(magnitude);
        // The axis goes from a power of ten below the smallest value to one above the largest.
        let (first, last) = powers.fold((i32::MAX, i32::MIN), |(first, last), power| {
            (first.min(power - 1), last.max(power + 1))
        });
        let decades = last - first;
        let marks = if decades <= MOST_MARKS { 1..decades } else { 0..0 };
        let bar =
            |line: Option<usize>, name: String, value: String, number: f64, style: Style| Bar {
                line,
                name,
                detail: String::new(),
                value,
                span: 0.0..(libm::log10(number) as f32 - first as f32) / decades as f32,
                style,
                marks: marks.clone().map(|nth| nth as f32 / decades as f32).collect(),
            };
        for line in group {
            all_bars.push(bar(
                Some(line),
                eval.title(line),
                eval.value(line),
                eval.number(line),
                Style::filled(eval.colour(line)),
            ));
            let wrong = Look::Tinted(Token::Red).style().dashed();
            all_bars.extend(published(line).map(|figure| {
                bar(None, "published".into(), figure.text.clone(), figure.value, wrong)
            }));
        }
    }

    if !all_bars.is_empty() {
        let room = titled(
            sketch,
            "Orders of magnitude",
            Text::note("From one mark to the next, a value grows tenfold."),
        );
        bars::draw(sketch, room, &all_bars);
    }
    !all_bars.is_empty()
}

/// The lines by their dimensions: the lit line first, and then from the end of the sheet, where its
/// results are.
fn groups(eval: &Eval, lit: Option<usize>) -> Vec<Vec<usize>> {
    let has_size = |line: &usize| {
        eval.named(*line)
            && eval.is_known(*line)
            && eval.number(*line) > 0.0
            && eval.quantity(*line) != Quantity::Plain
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
