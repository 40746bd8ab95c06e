//! The panel "Messages per node": three piles with one dot for each message that a node sends per
//! second. They compare this run with the theory for SWIM and for all-to-all heartbeats.

use super::draw_title;
use crate::World;
use crate::readouts::load;
use draw::scene::Token;
use explainer::grouped;
use sim::decimal::trimmed;
use sketch::{Area, Place, Point, Sketch, Text, Track};

/// The size of the cluster for which theory is shown.
const LARGE_CLUSTER: usize = 1_000;
/// A ping, and on average one ack.
const SWIM_LOAD: usize = 2;
/// A dot's radius, as a share of the distance to the next.
const DOT_OF_STEP: f32 = 0.4;

pub fn draw(sketch: &mut Sketch, world: &World, area: Area) {
    let body = draw_title(
        sketch,
        area,
        Text::new("Messages per node and second").or("Messages/s per node"),
    );
    let small_pile = Track::rest().at_least(sketch.space.large);
    let [measured, measured_pile, swim, swim_pile, all_to_all, large_pile] = body.rows(
        sketch.space.tiny,
        [
            sketch.lines(1),
            small_pile,
            sketch.lines(1),
            small_pile,
            sketch.lines(2),
            Track::share(5.0),
        ],
    );
    // All dots have the size at which the largest pile fits.
    let columns =
        (LARGE_CLUSTER as f32 * large_pile.w / large_pile.h.max(1.0)).sqrt().ceil() as usize + 1;
    let step =
        (large_pile.w / columns as f32).min(large_pile.h / LARGE_CLUSTER.div_ceil(columns) as f32);

    // Writes a number and its source in `line`, and draws that many dots in `pile`.
    let mut draw_row = |line: Area, pile: Area, value: Option<f64>, colour: Token, source: Text| {
        let number = value.map_or("–".into(), |value| trimmed(value, 1));
        sketch.label(Text::name(&number).ink(colour).then(source), Place::left_in(line));
        // The small addend keeps a rounding error from costing the last row.
        let rows = (pile.h / step.max(0.1) + 0.01) as usize;
        let dot_count = (columns * rows).min(value.unwrap_or(0.0).round() as usize);
        let first = Point::new(pile.x + step / 2.0, pile.y + step / 2.0);
        let dot = |index: usize| {
            first.moved(step * (index % columns) as f32, step * (index / columns) as f32)
        };
        sketch.dots((0..dot_count).map(dot), step * DOT_OF_STEP, colour);
    };

    let source = Text::soft(&format!("measured, {} nodes", world.count())).or("measured");
    draw_row(measured, measured_pile, load(world), Token::Ink, source);
    let source = Text::soft("theory: SWIM, any size").or("theory: SWIM");
    draw_row(swim, swim_pile, Some(SWIM_LOAD as f64), Token::Blue, source);
    let size = Text::soft(&format!("with {} nodes", grouped(LARGE_CLUSTER as i64)));
    let source = Text::soft("theory: all to all").over(size);
    draw_row(all_to_all, large_pile, Some((LARGE_CLUSTER - 1) as f64), Token::Orange, source);
}
