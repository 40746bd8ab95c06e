//! Draws the result of a search that has found no run with two chosen values.
//!
//! It is a histogram made of dots: each pile has the states that the search first reached after the
//! same number of steps, from the initial state on the left to the deepest on the right.

use super::shapes::draw_cell_background;
use super::{Layout, TableNote};
use crate::model::search::{MAX_BALLOT, SearchResult};
use draw::scene::Token;
use explainer::words::count;
use sketch::{Area, Look, Place, Sketch, Text, Track};

const DOTS_PER_ROW: u32 = 4;
const MAX_DOTS_PER_PILE: u32 = 200;
/// A dot's radius, as a share of the distance to the next dot.
const DOT_RADIUS_SHARE: f32 = 0.42;

pub fn draw(sketch: &mut Sketch, result: &SearchResult, layout: &Layout) -> TableNote {
    let [plot, axis] =
        layout.table.inset(sketch.space.medium).rows(0.0, [Track::rest(), sketch.lines(1)]);
    draw_cell_background(sketch, layout.table);
    let states_per_dot = draw_piles(sketch, plot, &result.states_by_depth);

    sketch.label(Text::soft("start"), Place::aligned_in(axis, 0.0, 1.0));
    let max_depth = result.states_by_depth.len() - 1;
    let end = format!("after {}", count(max_depth, "step"));
    sketch.label(Text::soft(&end), Place::aligned_in(axis, 1.0, 1.0));

    let per_dot = match states_per_dot {
        1 => "one state".into(),
        several => format!("up to {several} states"),
    };
    let legend = Text::soft(&format!("a dot: {per_dot} of ballots 1 to {MAX_BALLOT}"))
        .or(&format!("a dot: {per_dot}"));
    let header = layout.table.in_row(layout.header);
    sketch.label(legend, Place::inside(header));

    let verdict = Text::new("no state has two chosen values").or("none has two values");
    sketch.pill(layout.table.in_row(layout.footer), Look::Solid(Token::Ink), verdict);

    TableNote {
        text: "No order of arrivals and losses chooses two values.".into(),
        target: header.top_middle().up(sketch.space.tiny),
    }
}

/// Draws a pile of dots for each depth. Returns how many states one dot represents.
fn draw_piles(sketch: &mut Sketch, plot: Area, states_by_depth: &[u32]) -> u32 {
    let piles = states_by_depth.len();
    let most_states = states_by_depth.iter().copied().max().unwrap_or(1);
    let states_per_dot = most_states.div_ceil(MAX_DOTS_PER_PILE);
    let most_rows = most_states.div_ceil(states_per_dot * DOTS_PER_ROW);
    let step_x = plot.w / piles as f32 / (DOTS_PER_ROW + 1) as f32;
    let step_y = plot.h / most_rows as f32;
    let radius = DOT_RADIUS_SHARE * step_x.min(step_y);

    for (depth, states) in states_by_depth.iter().enumerate() {
        let first_dot = plot.column(depth, piles).bottom_left().right(step_x).up(step_y / 2.0);
        let dots = (0..states.div_ceil(states_per_dot)).map(|dot| {
            let column = dot % DOTS_PER_ROW;
            let row = dot / DOTS_PER_ROW;
            first_dot.right(column as f32 * step_x).up(row as f32 * step_y)
        });
        sketch.dots(dots, radius, Token::Green);
    }
    states_per_dot
}
