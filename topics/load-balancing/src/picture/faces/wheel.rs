//! Round robin: a pointer that turns from server to server. A server's sector is as large as its
//! weight.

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
const SMALLEST_RADIUS_WITH_ARROWS: Em = Em(4.0);
const LARGEST_LETTER: f32 = 1.5;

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
        let ring = radius * (INNER + OUTER) / 2.0;
        let room = (radius * (OUTER - INNER)).min((end - start) * std::f32::consts::TAU * ring);
        let text = Text::name(&letter(server))
            .scaled((0.55 * room / sketch.em).min(LARGEST_LETTER))
            .ink(look.text());
        let cell = Area::around(centre.on_circle(ring, (start + end) / 2.0), room, room);
        sketch.label(text.optional(), Place::inside(cell));
    }
    if radius >= SMALLEST_RADIUS_WITH_ARROWS * sketch.em {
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
        |end: usize| (0..end).map(|it| face.lane.pool.weight_of(it)).sum::<u32>() as f32;
    let total = weight_before(face.servers());
    weight_before(server) / total..weight_before(server + 1) / total
}

/// The pointer always turns clockwise.
fn heading(face: &Face) -> f32 {
    let Some(decision) = face.decision else { return 0.0 };
    let [from, to] = [decision.server_before, decision.server].map(|server| {
        let Range { start, end } = sector(face, server);
        (start + end) / 2.0
    });
    let way = if to < from { to + 1.0 - from } else { to - from };
    from + way * face.progress()
}
