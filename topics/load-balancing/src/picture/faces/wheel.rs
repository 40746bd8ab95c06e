//! Shows round robin inside a balancer: a wheel with a sector for each server, and a pointer that
//! turns from one to the next. A sector is as large as its server's weight. Angles are in turns, so
//! 1.0 is a full circle.

use super::Face;
use crate::picture::lane::letter;
use draw::scene::Token;
use sketch::sizes::{HAIRLINE, THIN};
use sketch::{Area, Em, Path, Place, Sketch, Style, Text, WIRE};
use std::ops::Range;

/// The edges of the sectors, as shares of the radius.
const INNER: f32 = 0.52;
const OUTER: f32 = 0.9;
/// The circle of arrows that shows the direction, as a share of the radius.
const ARROWS: f32 = 0.3;
const MIN_RADIUS_WITH_ARROWS: Em = Em(4.0);
const MAX_LETTER_SCALE: f32 = 1.5;

pub fn draw(sketch: &mut Sketch, face: &Face) {
    let Face { centre, radius, .. } = *face;
    let gap = (0.04 / face.servers() as f32).min(0.008);
    let [inner, outer] = [INNER, OUTER].map(|share| Area::of_disc(centre, share * radius));
    for server in 0..face.servers() {
        let Range { start, end } = sector(face, server);
        let look = face.look_of(server);
        let outline =
            Path::default().arc(outer, start + gap, end - gap).arc(inner, end - gap, start + gap);
        sketch.path(&outline.close(), look.style());

        // The server's letter, in the middle of its sector.
        let ring = radius * (INNER + OUTER) / 2.0;
        let room = (radius * (OUTER - INNER)).min((end - start) * std::f32::consts::TAU * ring);
        let text = Text::name(&letter(server))
            .scaled((0.55 * room / sketch.em).min(MAX_LETTER_SCALE))
            .ink(look.text());
        let cell = Area::around(centre.on_circle(ring, (start + end) / 2.0), room, room);
        sketch.label(text.optional(), Place::inside(cell));
    }

    if radius >= MIN_RADIUS_WITH_ARROWS * sketch.em {
        sketch.circle(centre, ARROWS * radius, Style::line(Token::Line, THIN));
        for turn in [0.0, 0.25, 0.5, 0.75] {
            sketch.chevron(
                centre.on_circle(ARROWS * radius, turn),
                radius * 0.04,
                turn + 0.25,
                WIRE,
            );
        }
    }

    let needle = Path::in_area(inner, &[(0.5, 0.0), (0.57, 0.5), (0.5, 0.62), (0.43, 0.5)]).close();
    sketch.path(&needle.rotated(centre, heading(face)), Style::filled(Token::Ink));
    let pin = Style::filled(Token::Card).outlined(Token::Ink, (radius * 0.025).max(HAIRLINE));
    sketch.circle(centre, radius * 0.065, pin);
}

/// Where a server's sector begins and ends, in turns.
fn sector(face: &Face, server: usize) -> Range<f32> {
    let weight_before =
        |end: usize| (0..end).map(|earlier| face.lane.pool.weight_of(earlier)).sum::<u32>() as f32;
    let total = weight_before(face.servers());
    weight_before(server) / total..weight_before(server + 1) / total
}

/// The pointer's angle. It always turns clockwise.
fn heading(face: &Face) -> f32 {
    let Some(decision) = face.decision else { return 0.0 };
    let middle_of = |server| {
        let Range { start, end } = sector(face, server);
        (start + end) / 2.0
    };
    let from = middle_of(decision.server_before);
    let to = middle_of(decision.server);
    let clockwise_distance = if to < from { to + 1.0 - from } else { to - from };
    from + clockwise_distance * face.progress()
}
