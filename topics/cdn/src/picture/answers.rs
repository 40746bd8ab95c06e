//! Draws a row of bars: what the origin has sent for each of the latest visits to a page. A whole
//! page is a tall bar, and a 304 or no answer a flat one.

use super::colour;
use crate::world::{Source, World};
use draw::scene::Token;
use sketch::{Area, Look, Place, Sketch, Text, Track};

const VISITS: usize = 3;

pub fn draw(sketch: &mut Sketch, world: &World, area: Area) {
    let [head, body] = area.rows(sketch.space.tiny, [sketch.lines(1), Track::rest()]);
    sketch.label(Text::soft("What the origin sent, visit by visit"), Place::left_in(head));
    let trips = world.trips.iter().skip(world.trips.len().saturating_sub(VISITS));
    for (cell, trip) in body.grid(VISITS, 1, sketch.space.medium).cells().zip(trips) {
        let flat = cell.flattened_to(sketch.em + sketch.space.medium);
        let (area, look, text) = match trip.outcome.map(|outcome| (outcome.source, outcome.content))
        {
            Some((Source::Origin, Some(content))) => {
                let tag = content.tag(&world.settings);
                (
                    cell,
                    Look::Tinted(colour(&world.settings, content)),
                    Text::name(&format!("whole page, {tag}")).or(&tag),
                )
            }
            Some((Source::Confirmed, _)) => {
                (flat, Look::Plain, Text::name("304 Not Modified").or("only “304”"))
            }
            Some(_) => (flat, Look::Ghost(Token::Soft), Text::new("nothing")),
            None => (flat, Look::Ghost(Token::Soft), Text::new("…")),
        };
        sketch.labelled_bar(area, look, text);
    }
}
