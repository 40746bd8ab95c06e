//! The answers to the “what if” questions about a group: a block for each case, such as the crash
//! of a consumer, with a bar for each protocol.

use crate::import::answer::{Answer, secs};
use crate::import::whatif::{CASES, Case};
use crate::wording::partition_seconds;
use draw::scene::{Scene, Token};
use explainer::View;
use explainer::words::number;
use sketch::{Area, Em, Place, Sketch, Text};
/// The colours of the bars, in the order of the protocols.
const COLOURS: [Token; 3] = [Token::Orange, Token::Blue, Token::Green];

const BAR_HEIGHT: Em = Em(0.7);
/// More than any answer needs. The picture is cut to the height that it uses.
const SHEET_HEIGHT_PX: f32 = 10_000.0;

explainer::subject_kinds! {
    /// What the user can point at in this picture.
    enum BarKind {
        Protocol = "protocol",
    }
}

pub fn scene(answer: &Answer, width: f32) -> Scene {
    let mut sketch = Sketch::new(&View::sized(width.clamp(280.0, 900.0), SHEET_HEIGHT_PX));
    // The part of the sheet that is still free. Everything is cut off its top.
    let mut rest = sketch.stage();
    let intro = "Bars: the time without a consumer, added up over all partitions. Each case has \
                 its own scale. The traffic and the restart time are invented, and others can \
                 reverse the order.";
    write(&mut sketch, &mut rest, Text::soft(intro));
    take(&mut rest, 0.0, sketch.space.large);

    for (index, case) in CASES.iter().enumerate() {
        write(&mut sketch, &mut rest, Text::name(&answer.title(*case)));
        draw_case(&mut sketch, &mut rest, answer, index, *case);
        take(&mut rest, 0.0, sketch.space.large);
    }

    write(&mut sketch, &mut rest, Text::soft(&answer.notes()));
    let height = (rest.y + sketch.space.medium).ceil();
    Scene { height, ..sketch.finish() }
}

/// Draws the result of each protocol for a case, which is `CASES[case_index]`.
fn draw_case(sketch: &mut Sketch, rest: &mut Area, answer: &Answer, case_index: usize, case: Case) {
    let plans = &answer.runs.plans;
    let outcome_of = |plan_index| answer.runs.outcome(case_index, plan_index);
    let outcomes = (0..plans.len()).filter_map(outcome_of);
    let full_bar = outcomes.map(|outcome| outcome.unread).fold(1, u64::max);

    for (plan_index, (plan, colour)) in plans.iter().zip(COLOURS).enumerate() {
        let top = rest.top_left();
        // The first plan is the group's own protocol.
        let name = format!("{}{}", plan.name, if plan_index == 0 { ", as it is" } else { "" });
        if let Some(outcome) = outcome_of(plan_index) {
            write(
                sketch,
                rest,
                Text::new(&format!("{name}: {}", partition_seconds(outcome.unread))).small(),
            );
            let bar = take(rest, BAR_HEIGHT * sketch.em, sketch.space.small);
            sketch.meter(bar, outcome.unread as f32 / full_bar as f32, colour);

            let moved = number(outcome.moved);
            let longest = secs(outcome.longest);
            let late = if outcome.took.is_none() { "; not over after an hour" } else { "" };
            write(
                sketch,
                rest,
                Text::soft(&format!("{moved} moved; longest pause {longest}{late}")),
            );
        } else {
            write(sketch, rest, Text::new(&name).small().over(Text::soft(&answer.why_not(case))));
        }

        let subject = BarKind::Protocol.subject(plan_index as u32 + 1);
        sketch.hit_area(
            Area::between(top, rest.top_right()),
            subject,
            &answer.full(case_index, plan_index),
        );
        take(rest, 0.0, sketch.space.small);
    }
}

/// Cuts a row, and a gap below it, off the top of the room that is left.
fn take(rest: &mut Area, height: f32, gap: f32) -> Area {
    let row = rest.top_part(height);
    *rest = rest.split_top(height + gap).1;
    row
}

fn write(sketch: &mut Sketch, rest: &mut Area, text: Text) {
    let text = text.wrapping();
    let height = sketch.height_of(&text, rest.w);
    sketch.label(text, Place::left_in(take(rest, height, sketch.space.small)));
}
