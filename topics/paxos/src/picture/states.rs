//! The states that a search has reached without finding two chosen values. Each column is one step
//! farther from the start.

use super::{Layout, Note, draw_ground};
use crate::model::search::{BALLOTS, Finding};
use draw::scene::Token;
use explainer::words::count;
use sketch::{Area, Look, Place, Sketch, Text, Track};

const DOTS_IN_A_ROW: u32 = 4;
const MOST_DOTS_IN_A_COLUMN: u32 = 200;
/// A dot's radius, as a share of the distance to the next dot.
const DOT_SHARE: f32 = 0.42;

pub fn draw(sketch: &mut Sketch, finding: &Finding, layout: &Layout) -> Note {
    let [field, axis] =
        layout.table.inset(sketch.space.medium).rows(0.0, [Track::rest(), sketch.lines(1)]);
    draw_ground(sketch, layout.table);
    let states_per_dot = draw_levels(sketch, field, &finding.levels);
    sketch.label(Text::soft("start"), Place::aligned_in(axis, 0.0, 1.0));
    let end = format!("after {}", count(finding.levels.len() - 1, "step"));
    sketch.label(Text::soft(&end), Place::aligned_in(axis, 1.0, 1.0));

    let dot = if states_per_dot == 1 {
        "one state".into()
    } else {
        format!("up to {states_per_dot} states")
    };
    let key =
        Text::soft(&format!("a dot: {dot} of ballots 1 to {BALLOTS}")).or(&format!("a dot: {dot}"));
    let caption = layout.table.in_row(layout.titles);
    sketch.label(key, Place::inside(caption));
    let verdict = Text::new("no state has two chosen values").or("none has two values");
    sketch.pill(layout.table.in_row(layout.verdicts), Look::Solid(Token::Ink), verdict);
    (
        "No order of arrivals and losses chooses two values.".into(),
        caption.top_middle().up(sketch.space.tiny),
    )
}

/// A pile of dots for each level. Returns how many states a dot stands for.
fn draw_levels(sketch: &mut Sketch, field: Area, levels: &[u32]) -> u32 {
    let fullest = levels.iter().copied().max().unwrap_or(1);
    let states_per_dot = fullest.div_ceil(MOST_DOTS_IN_A_COLUMN);
    let across = field.w / levels.len() as f32 / (DOTS_IN_A_ROW + 1) as f32;
    let up = field.h / fullest.div_ceil(states_per_dot * DOTS_IN_A_ROW) as f32;
    for (level, states) in levels.iter().enumerate() {
        let first = field.column(level, levels.len()).bottom_left().right(across).up(up / 2.0);
        let place = |dot: u32| {
            first.right((dot % DOTS_IN_A_ROW) as f32 * across).up((dot / DOTS_IN_A_ROW) as f32 * up)
        };
        sketch.dots(
            (0..states.div_ceil(states_per_dot)).map(place),
            DOT_SHARE * across.min(up),
            Token::Green,
        );
    }
    states_per_dot
}
