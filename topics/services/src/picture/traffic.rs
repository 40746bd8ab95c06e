//! Draws the traffic that several pictures share: the users, the *lanes* on which requests travel
//! as dots or, if they fail, as crosses, and a chart of the failures over time.

use super::Frame;
use crate::world::TICK;
use crate::world::log::Request;
use draw::scene::Token;
use sim::{Micros, SECOND};
use sketch::sizes::{HAIRLINE, THIN};
use sketch::{Area, Em, Path, Place, Point, Size, Sketch, Style, Text, Track, faded, tint};

/// How long a request is seen on its lane.
pub const FLIGHT: Micros = SECOND;
pub const LANE_WIDTH: Em = Em(1.1);
pub const REQUEST_RADIUS: Em = Em(0.33);
pub const USERS_WIDTH: Em = Em(3.0);
const PERSON: Em = Em(2.3);
const HISTORY_SECONDS: u64 = 20;
const INFLOW_ROWS: u64 = 3;

pub fn sweep(from: Point, to: Point) -> Path {
    Path::at(from).sweep_to(to)
}

pub fn draw_users(sketch: &mut Sketch, middle: Point) {
    let size = PERSON * sketch.em;
    sketch.person(middle, size, Token::Soft);
    sketch.label(Text::soft("users"), Place::below(Area::around(middle, size, size)));
}

/// Users at the left of an area, and their road to its right edge. Returns the coming requests'
/// numbers and places.
pub fn draw_inflow(sketch: &mut Sketch, area: Area, at: Micros) -> Vec<(u64, Point)> {
    let (people, road) = match sketch.size {
        Size::Phone => (area.moved(0.0, -2.0 * (PERSON * sketch.em)), area),
        _ => area.split_left(USERS_WIDTH * sketch.em),
    };
    draw_users(sketch, people.middle());
    let road = road.flattened_to(LANE_WIDTH * sketch.em * INFLOW_ROWS as f32);
    sketch.rect(road, 0.0, Style::filled(tint(Token::Soft)));
    let road = road.padded(2.0 * (REQUEST_RADIUS * sketch.em), 0.0);

    // Request `number` reaches the end of the road at tick `number + 1`.
    let seen = if sketch.size == Size::Phone { INFLOW_ROWS } else { 2 * INFLOW_ROWS };
    let place = |number: u64| {
        let share = 1.0 - ((number + 1) * TICK - at) as f32 / (seen * TICK) as f32;
        (number, road.row((number % INFLOW_ROWS) as usize, INFLOW_ROWS as usize).point(share, 0.5))
    };
    (at / TICK..at / TICK + seen).map(place).collect()
}

pub fn draw_dot(sketch: &mut Sketch, at: Point, colour: Token) {
    sketch.circle(at, REQUEST_RADIUS * sketch.em, Style::filled(colour));
}

/// A lane in use has a colour. One that is not is a dashed line.
pub fn draw_lane(sketch: &mut Sketch, route: &Path, colour: Option<Token>) {
    let unused = Style::line(Token::Line, THIN).dashed();
    sketch.path(
        route,
        colour.map_or(unused, |colour| Style::line(tint(colour), LANE_WIDTH * sketch.em)),
    );
}

/// The requests on a lane, and the share of it that each has covered.
pub fn travelling(frame: Frame<'_>, lane: usize) -> impl Iterator<Item = (&Request, f32)> {
    /// Keeps a request clear of the boxes at both ends.
    const MARGIN: f32 = 0.05;
    let recent = frame.world.log.after(frame.at.saturating_sub(FLIGHT));
    recent.filter(move |(_, request)| request.is_in(lane)).map(move |(_, request)| {
        let age = frame.at.saturating_sub(request.at);
        (request, MARGIN + (1.0 - 2.0 * MARGIN) * age as f32 / FLIGHT as f32)
    })
}

pub fn draw_requests(sketch: &mut Sketch, frame: Frame, lane: usize, route: &Path, colour: Token) {
    for (request, share) in travelling(frame, lane) {
        if request.has_failed {
            sketch.cross(route.point_at(share), REQUEST_RADIUS * sketch.em);
        } else {
            // Requests travel in two rows, so that those on a busy lane stay apart.
            let side = if (request.at / TICK).is_multiple_of(2) { 0.8 } else { -0.8 };
            draw_dot(
                sketch,
                route.point_at(share).down(side * (REQUEST_RADIUS * sketch.em)),
                colour,
            );
        }
    }
}

/// A bar for each second, in which the failed requests are red.
pub fn history(sketch: &mut Sketch, Frame { world, at, area }: Frame) {
    let from = at.div_ceil(SECOND).saturating_sub(HISTORY_SECONDS) * SECOND;
    let until = from + HISTORY_SECONDS * SECOND;
    let lanes = sketch.lanes(area, from, until, vec![(Text::soft("requests"), Track::rest())]);
    for start in (from..until).step_by(SECOND as usize) {
        let sent =
            || world.log.after(start).take_while(|(_, request)| request.at <= start + SECOND);
        let failed = sent().filter(|(_, request)| request.has_failed).count();
        let bar = lanes.scale.during(start, start + SECOND, lanes.row(0)).padded(HAIRLINE, 0.0);
        for (count, ink) in [(sent().count(), faded(Token::Soft)), (failed, Token::Red.into())] {
            if count > 0 {
                sketch.rect(
                    bar.bottom_part(bar.h * count as f32 / (SECOND / TICK) as f32),
                    0.0,
                    Style::filled(ink),
                );
            }
        }
    }
}
