//! Shows the hash policies inside a balancer: a key, such as the user's address, becomes a number,
//! which picks a cell of a table or a place on a ring.

use super::Face;
use crate::picture::lane::draw_chip;
use crate::picture::layout::TIGHT_LINE;
use draw::scene::{Ink, Token};
use sketch::sizes::{LINE_HEIGHT, MEDIUM, PILL_HEIGHT};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, hue};

/// A ring has hundreds of points for each server. It is drawn from this many samples.
const RING_SAMPLES: u32 = 128;

/// From top to bottom: the key, a funnel for the hash function, the hash, and an arrow to the
/// chosen server in a row of all servers. In a low housing, the upper parts are left out.
pub fn draw_table(sketch: &mut Sketch, face: &Face) {
    const MIN_RADIUS_WITH_REMAINDERS: Em = Em(5.5);
    const MIN_HEIGHT_WITH_KEY: Em = Em(2.0);
    const MIN_HEIGHT_WITH_FUNNEL: Em = Em(5.4);

    let Sketch { em, space, .. } = *sketch;
    let servers = face.servers();
    let area = face.area.moved(0.0, -space.small);
    let (mut room, table) =
        area.split_bottom((area.h / 5.0).max(TIGHT_LINE * em).min(area.h / 2.0));
    for server in 0..servers {
        let cell = table.column(server, servers);
        draw_chip(sketch, cell.narrowed_to(0.88 * cell.w), server, face.look_of(server));
        if face.radius >= MIN_RADIUS_WITH_REMAINDERS * em && !face.lane.pool.is_weighted() {
            sketch.label(
                Text::soft(&server.to_string()).optional(),
                Place::below(cell).within(cell.w),
            );
        }
    }

    let Some(decision) = face.decision else {
        return sketch.label(Text::soft("hash").optional(), Place::inside(room));
    };
    let (key, hash) = face.balancer.key_and_hash(decision.user);
    let has_funnel = room.h >= MIN_HEIGHT_WITH_FUNNEL * em;
    if room.h >= MIN_HEIGHT_WITH_KEY * em {
        draw_key(sketch, face, room.top_middle().down(space.small), &key);
        room = room.split_top(space.small + PILL_HEIGHT * em / 2.0).1;
    }
    if has_funnel {
        room = draw_funnel(sketch, face, room, hash, decision.server);
    }
    let cell = table.column(decision.server, servers).top_middle().up(space.tiny);
    sketch.arrow(room.top_middle(), cell, Style::line(hue(decision.server), MEDIUM));
}

/// Draws the hash function as a funnel, with its result below. Returns the rest of `area`.
fn draw_funnel(sketch: &mut Sketch, face: &Face, area: Area, hash: u32, server: usize) -> Area {
    const MAX_FUNNEL_WIDTH: Em = Em(8.0);
    let Sketch { em, space, .. } = *sketch;
    let (upper, rest) = area.split_top(area.h / 3.0);
    let (_, funnel) = upper.split_top(space.tiny);
    let funnel = funnel.narrowed_to((0.7 * area.w).min(MAX_FUNNEL_WIDTH * em));
    let outline = Path::in_area(funnel, &[(0.0, 0.0), (1.0, 0.0), (0.72, 1.0), (0.28, 1.0)]);
    sketch.path(&outline.close(), Look::Plain.style());
    sketch.label(Text::name("hash").small(), Place::inside(funnel));

    // With weights, or without some server, the remainder is not simply the number of a cell.
    let servers = face.servers();
    let is_plain = hash as usize % servers == server;
    let number = hash.to_string();
    let sum = format!("{hash} mod {servers} = {server}");
    let (line, rest) = rest.split_top(LINE_HEIGHT * em + space.tiny);
    let text = Text::new(if is_plain { &sum } else { &number }).or(&number).small();
    sketch.label(text, Place::at(line.middle()).within(2.0 * face.radius - space.medium));
    rest
}

/// Draws what is hashed.
fn draw_key(sketch: &mut Sketch, face: &Face, at: Point, key: &str) {
    sketch.label(
        Text::tag(key, Look::Solid(Token::Soft)).or("key"),
        Place::at(at).within(2.0 * face.radius),
    );
}

/// The ring of a consistent hash, coloured by server, with an arrow to the latest key's place.
pub fn draw_ring(sketch: &mut Sketch, face: &Face) {
    /// The edges of the ring, as shares of the radius.
    const INNER: f32 = 0.72;
    const OUTER: f32 = 0.88;
    const MIN_RADIUS_WITH_KEY: Em = Em(4.0);
    let Face { centre, radius, .. } = *face;
    let owner = |sample: u32| face.balancer.ring_owner(sample * (u32::MAX / RING_SAMPLES));

    // Neighbouring samples with the same owner form one arc.
    let mut start = 0.0;
    for sample in 0..RING_SAMPLES {
        let server = owner(sample);
        if sample + 1 < RING_SAMPLES && owner(sample + 1) == server {
            continue;
        }
        let end = (sample + 1) as f32 / RING_SAMPLES as f32;
        if let Some(server) =
            server.filter(|server| *server < face.servers() && face.balancer.uses(*server))
        {
            let fill =
                Ink::with_alpha(hue(server), if face.chosen() == Some(server) { 255 } else { 120 });
            sketch.sector(centre, INNER * radius..OUTER * radius, start..end, fill);
        }
        start = end;
    }

    let Some(decision) = face.decision else { return };
    let (key, hash) = face.balancer.key_and_hash(decision.user);
    let size = (0.28 * radius).max(TIGHT_LINE * sketch.em).min(0.38 * radius);
    let place = centre.on_circle(radius * (INNER + OUTER) / 2.0, hash as f32 / u32::MAX as f32);
    sketch.arrow(centre, place.towards(centre, 0.7 * size), Style::line(Token::Ink, MEDIUM));
    draw_chip(
        sketch,
        Area::around(place, size, size),
        decision.server,
        face.look_of(decision.server),
    );
    if radius >= MIN_RADIUS_WITH_KEY * sketch.em {
        draw_key(sketch, face, centre, &key);
    }
}
