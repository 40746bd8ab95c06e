//! Draws a pool of connections from a server to a database.
//!
//! Time runs to the right, and each connection has a row ("lane"). A round trip is a triangle that
//! goes up to the database and down again: first the handshakes, and then the numbered requests.

use super::{signs, time_scale};
use crate::pool::Turn;
use crate::subjects::REQUESTS;
use crate::world::World;
use draw::motion::between;
use draw::scene::Token;
use explainer::View;
use explainer::words::{count, milliseconds, number};
use sim::Micros;
use sketch::sizes::{HAIRLINE, MEDIUM};
use sketch::{Area, Em, Look, Path, Place, Sketch, Style, Text, TimeScale, Track, WIRE, tint};

const MIN_SIZE_WITH_NUMBER: Em = Em(3.4);
const DEVICE: Em = Em(2.6);

pub fn draw(sketch: &mut Sketch, world: &World, view: &View) {
    let tracks = [
        sketch.lines(1),
        sketch.lines(1),
        Track::rest(),
        Track::fixed(sketch.em / 2.0),
        sketch.note_row(2),
    ];
    let [axis, heads, lanes, _, note] = sketch.stage().rows(sketch.space.medium, tracks);
    let [ends, plot] =
        lanes.columns(sketch.space.medium, [Track::fixed(DEVICE * sketch.em), Track::rest()]);
    let scale = time_scale(world, view, plot);
    let row = |lane: u32| {
        let row = plot.row(lane as usize, world.settings.pool as usize);
        row.bottom_part(0.76 * row.h)
    };
    signs::axis(sketch, scale, axis);
    sketch.hit_area(plot, REQUESTS, "The requests");
    for (nth, lane) in (1_u32..).zip((0..world.settings.pool).map(row)) {
        draw_lane(sketch, lane, ends, nth);
    }

    for (index, turn) in world.turns.iter().enumerate() {
        let lane_scale = TimeScale { plot: row(turn.lane), ..scale };
        let name = Text::new(&number(index + 1)).small().optional();
        draw_turn(sketch, world, lane_scale, turn, name);
    }

    let ready = world.settings.handshakes().len() as Micros * world.settings.rtt.micros();
    sketch.label(
        Text::name("handshakes").small().ink(Token::Green).optional(),
        Place::right_in(heads.left_part(scale.x(ready) - heads.x)),
    );
    sketch.label(
        Text::name("requests").small().ink(Token::Blue),
        Place::starting_at(scale.point(ready, heads).right(sketch.em)),
    );

    let words = if world.is_done() {
        let connections = count(world.opened(), "connection");
        let time = milliseconds(world.elapsed);
        format!("With {connections}, the last response comes after {time}.")
    } else {
        "A request waits until a connection is free.".into()
    };
    sketch.note(note, Text::note(&words), scale.during(0, world.elapsed, plot).bottom_right());
}

/// A connection's name and base line, and its two machines in the column `ends`.
fn draw_lane(sketch: &mut Sketch, lane: Area, ends: Area, nth: u32) {
    let [database, server] = [0, 2].map(|third| ends.in_row(lane).row(third, 3).fitted(1.0));
    sketch.line(database.bottom_middle(), server.top_middle(), Style::line(Token::Blue, MEDIUM));
    sketch.database(database, Look::Tinted(Token::Blue), "");
    sketch.server(server, Look::Plain);

    let above = lane.top_part(lane.h / 4.0).moved(0.0, -lane.h / 4.0);
    let name = Text::soft(&format!("connection {nth}")).optional();
    sketch.label(name, Place::left_in(above.union(ends.in_row(above))));
    sketch.line(lane.bottom_left(), lane.bottom_right(), Style::line(WIRE, HAIRLINE));
}

/// The round trips of one request, as far as they have got: any handshakes, and the request itself.
fn draw_turn(sketch: &mut Sketch, world: &World, scale: TimeScale, turn: &Turn, name: Text) {
    let rtt = world.settings.rtt.micros();
    let handshakes = if turn.opens_connection { world.settings.handshakes() } else { &[] };
    for trip in 0..=handshakes.len() {
        let begins = turn.begins + trip as Micros * rtt;
        let area = scale.during(begins, begins + rtt, scale.plot);
        let colour =
            handshakes.get(trip).map_or(Token::Blue, |handshake| signs::colour(*handshake));

        // The triangle up to now. Its peak is halfway through the round trip.
        let share = between(world.elapsed, begins, begins + rtt);
        let way = Path::through(
            [0.0, share.min(0.5), share].map(|x| area.point(x, (1.0 - 2.0 * x).abs())),
        );
        if share < 1.0 {
            return sketch.path(&way, Style::line(colour, MEDIUM));
        }

        sketch.path(&way, Style::filled(tint(colour)).outlined(colour, MEDIUM));
        let middle = area.point(0.5, 0.8);
        let size = (area.w / 2.2).min(area.h / 3.0);
        if let Some(handshake) = handshakes.get(trip) {
            signs::handshake(sketch, Area::around(middle, size, size), *handshake);
        } else if area.shorter_side() >= MIN_SIZE_WITH_NUMBER * sketch.em {
            sketch.label(name.clone().bold().ink(colour), Place::at(middle));
        }
    }
}
