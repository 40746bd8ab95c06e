//! The answers to the “what if” questions about a group: a block for each case, such as the crash
//! of a consumer, with a bar for each protocol.

use crate::import::answer::{Answer, secs};
use crate::import::whatif::CASES;
use draw::scene::{Scene, Subject, Token};
use explainer::View;
use explainer::words::number;
use sketch::{Area, Em, Place, Sketch, Text};

const BAR_HEIGHT: Em = Em(0.7);
/// More than any answer needs. The picture is cut to the height that it uses.
const SHEET_HEIGHT_PX: f32 = 10_000.0;

pub fn scene(answer: &Answer, width: f32) -> Scene {
    let mut sketch = Sketch::new(&View::sized(width.clamp(280.0, 900.0), SHEET_HEIGHT_PX));
    let mut rest = sketch.stage();
    let scale = "Bars: seconds without a consumer, added up over all partitions. Each case has \
                 its own scale. The traffic and the restart time are invented, and others can \
                 reverse the order.";
    write(&mut sketch, &mut rest, Text::soft(scale));
    take(&mut rest, 0.0, sketch.space.large);
    for (index, case) in CASES.iter().enumerate() {
        write(&mut sketch, &mut rest, Text::name(&answer.title(*case)));
        let outcome = |plan| answer.runs.outcome(index, plan);
        let most =
            (0..answer.runs.plans.len()).filter_map(outcome).map(|it| it.unread).fold(1, u64::max);
        for ((nth, plan), colour) in
            answer.runs.plans.iter().enumerate().zip([Token::Orange, Token::Blue, Token::Green])
        {
            let top = rest.top_left();
            let name = format!("{}{}", plan.name, if nth == 0 { ", as it is" } else { "" });
            if let Some(found) = outcome(nth) {
                write(
                    &mut sketch,
                    &mut rest,
                    Text::new(&format!("{name}: {}", secs(found.unread))).small(),
                );
                let bar = take(&mut rest, BAR_HEIGHT * sketch.em, sketch.space.small);
                sketch.meter(bar, found.unread as f32 / most as f32, colour);
                let late = if found.took.is_none() { "; not over after an hour" } else { "" };
                let detail = format!(
                    "{} moved; longest pause {}{late}",
                    number(found.moved),
                    secs(found.longest)
                );
                write(&mut sketch, &mut rest, Text::soft(&detail));
            } else {
                write(
                    &mut sketch,
                    &mut rest,
                    Text::new(&name).small().over(Text::soft(&answer.why_not(*case))),
                );
            }
            sketch.hit_area(
                Area::between(top, rest.top_right()),
                Subject { kind: "protocol", id: nth as u32 + 1 },
                &answer.full(index, nth),
            );
            take(&mut rest, 0.0, sketch.space.small);
        }
        take(&mut rest, 0.0, sketch.space.large);
    }
    write(&mut sketch, &mut rest, Text::soft(&answer.notes()));
    let height = (rest.y + sketch.space.medium).ceil();
    Scene { height, ..sketch.finish() }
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
