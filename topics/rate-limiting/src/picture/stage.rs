//! The layout for one user at one gateway. From the top down: a note that says what is happening,
//! a large drawing of the algorithm (its *mechanism*), the road on which requests travel to the
//! server, and their history. A *pail* is the drawing of either bucket algorithm.

use super::counter::CounterView;
use super::marks::{self, bold_number, user_colour};
use super::mechanism::{self, Joints, Pail};
use super::notes::{self, Target};
use super::road::{self, Road};
use super::{Lane, World, history, rows};
use crate::settings::{LimiterKind, Scope};
use draw::scene::Token;
use explainer::Parts;
use explainer::settings::Choice;
use sketch::sizes::{CARD_CORNER, HAIRLINE, LINE_HEIGHT, THIN};
use sketch::{Area, Em, Path, Place, Point, Sketch, Style, Text, Track, WIRE};

/// The note, the mechanism and the road keep this height, even if the history has to go.
const MIN_LIMITER_HEIGHT: Em = Em(14.5);
/// The height of a mechanism that hangs above the road.
const MAX_MECHANISM_HEIGHT: Em = Em(19.0);
const MIN_WIDTH_BESIDE_NOTE: Em = Em(40.0);
const NEIGHBOUR_SIZE: Em = Em(11.0);

/// Whether there is one other user, whose token bucket fits beside the first user's.
pub fn can_show_neighbour(sketch: &Sketch, lane: &Lane, users: usize) -> bool {
    const LEAST_WIDTH: Em = Em(52.0);
    const LEAST_HEIGHT: Em = Em(26.0);
    let settings = &lane.topic.settings;
    let has_room =
        sketch.frame().w >= LEAST_WIDTH * sketch.em && sketch.frame().h >= LEAST_HEIGHT * sketch.em;
    has_room
        && users == 2
        && settings.scope == Scope::User
        && settings.limiter == LimiterKind::TokenBucket
}

pub fn has_room_for_two(sketch: &Sketch, area: Area) -> bool {
    const LEAST_WIDTH: Em = Em(48.0);
    const LEAST_HEIGHT: Em = Em(25.0);
    area.w >= LEAST_WIDTH * sketch.em && area.h >= LEAST_HEIGHT * sketch.em
}

pub fn draw(sketch: &mut Sketch, area: Area, world: &World, parts: Parts, users: usize) {
    const MOST_HEIGHT_PER_WIDTH: f32 = 1.3;
    let lane = world.first();
    let counter = CounterView::first(lane);
    let limiter = counter.settings.limiter;
    let is_note_beside = mechanism::is_pail(limiter) && area.w >= MIN_WIDTH_BESIDE_NOTE * sketch.em;
    let area = area.flattened_to(MOST_HEIGHT_PER_WIDTH * area.w);
    let area = history::draw_below(sketch, area, MIN_LIMITER_HEIGHT, lane, parts);
    let note_row = notes::row(sketch, area).only_if(!is_note_beside);
    let [band, area] = area.rows(sketch.space.large, [note_row, Track::rest()]);

    let Limiter { above_road, road, joints } = draw_limiter(sketch, area, world, &counter);
    if users > 1 {
        draw_neighbour(sketch, above_road, lane);
    }

    let note = notes::about_counter(&counter);
    let text = Text::note(&note.words);
    if is_note_beside {
        let target =
            if note.target == Target::Barrier { road.bounce_point() } else { joints.focus };
        sketch.note(room_beside_pail(sketch, above_road, &counter, &road, &text), text, target);
    } else {
        sketch.note(band, text, joints.target_from_above(limiter));
    }
}

/// The area for a note at the lower left of a bucket.
fn room_beside_pail(
    sketch: &Sketch,
    area: Area,
    counter: &CounterView,
    road: &Road,
    note: &Text,
) -> Area {
    let pail = Pail::new(area, counter.capacity, sketch.em);
    // A leaky bucket's pipe rises from the user.
    let has_pipe = counter.settings.limiter == LimiterKind::LeakyQueue;
    let left = if has_pipe { road.above_user().x + pail.pipe_width } else { area.x };
    let room = Area::between(
        Point { x: left, ..area.top_left() },
        Point { x: pail.body.x, ..area.bottom_left() },
    );
    let (room, _) = room.split_bottom(sketch.space.medium);
    room.bottom_part(sketch.height_of(note, room.w).min(room.h / 2.0))
}

/// Two algorithms side by side, above their tracks.
pub fn draw_two(sketch: &mut Sketch, area: Area, world: &World) {
    const MAX_TRACK_HEIGHT: Em = Em(8.0);
    const TITLE_SCALE: f32 = 1.1;
    let space = sketch.space;
    let tracks = Track::share(0.3).at_most(MAX_TRACK_HEIGHT * sketch.em);
    let [band, titles, limiters, tracks] =
        area.rows(space.medium, [notes::row(sketch, area), sketch.lines(1), Track::rest(), tracks]);
    let (tracks, _) = tracks.split_bottom(LINE_HEIGHT * sketch.em);
    let columns = area.grid(2, 1, space.huge);
    let all: Vec<_> = world.lanes.iter().map(|lane| &lane.topic.trail.everyone).collect();
    let tallest = history::tallest(sketch, history::scale(world.first(), columns.cell(0)), &all);

    sketch.line(titles.top_middle(), area.bottom_middle(), Style::line(Token::Line, HAIRLINE));
    let mut target = area.middle();
    for (lane, column) in world.lanes.iter().zip(columns.cells()) {
        let limiter = lane.topic.settings.limiter;
        sketch.label(
            Text::name(limiter.label()).scaled(TITLE_SCALE),
            Place::left_in(column.in_row(titles)),
        );
        let joints =
            draw_limiter(sketch, column.in_row(limiters), world, &CounterView::first(lane)).joints;
        target = joints.target_from_above(limiter);

        let track = &lane.topic.trail.everyone;
        let plot = rows::draw_titled_track(
            sketch,
            column.in_row(tracks),
            lane,
            track,
            Text::new(""),
            tallest,
        );
        history::draw_axis(sketch, lane, plot);
    }
    let (note, _) = notes::about_lanes(&world.lanes);
    sketch.note(band, note, target);
}

/// Where the parts of a limiter were drawn.
struct Limiter {
    above_road: Area,
    road: Road,
    joints: Joints,
}

/// The mechanism, and the road under it.
fn draw_limiter(sketch: &mut Sketch, area: Area, world: &World, counter: &CounterView) -> Limiter {
    let limiter = counter.settings.limiter;
    let [above_road, road] = area.rows(0.0, [Track::rest(), Road::row(sketch, area.w)]);
    let road = Road::new(sketch, road, counter);
    let (above_gap, _) = above_road.split_bottom(sketch.space.large);
    let hanging = above_gap.bottom_part(MAX_MECHANISM_HEIGHT * sketch.em);
    let area = if mechanism::is_pail(limiter) { above_road } else { hanging };

    sketch.hit_area(area, flow::Place::Gate(0).subject(), "Limiter");
    let inflow = if limiter == LimiterKind::LeakyQueue {
        Some(mechanism::draw_inlet(sketch, area, counter, road.above_user()))
    } else {
        None
    };
    let joints = mechanism::draw(sketch, area, counter);
    if !mechanism::is_pail(limiter) {
        // A line from the mechanism to the barrier that it controls.
        let from = joints.outlet;
        let to = road.barrier_top();
        let y = from.y.midpoint(to.y) - sketch.space.tiny;
        let corners = [from, Point { y, ..from }, Point { y, ..to }, to];
        sketch.path(&Path::rounded(&corners, CARD_CORNER * sketch.em), Style::line(WIRE, THIN));
    }
    if let Some(pipe) = &inflow {
        road::draw_inflow(sketch, world, counter, pipe);
    }
    road.draw(sketch, world, counter);
    Limiter { above_road, road, joints }
}

/// The second user's bucket, in the upper right corner.
fn draw_neighbour(sketch: &mut Sketch, area: Area, lane: &Lane) {
    let size = NEIGHBOUR_SIZE * sketch.em;
    let counter = CounterView::new(lane, 1, 0);
    let tracks = [Track::rest().at_most(size), sketch.lines(1), sketch.lines(1)];
    let corner =
        area.right_part(size).top_part((0.75 * area.h).min(size + 3.0 * (LINE_HEIGHT * sketch.em)));
    let [bucket, name, reading] = corner.rows(sketch.space.small, tracks);
    let text = Text::name(&marks::user_name(1));
    let [person, name] =
        name.columns(sketch.space.small, [sketch.lines(1), Track::fixed(sketch.width_of(&text))]);

    mechanism::draw_bare(sketch, bucket, &counter);
    sketch.person(person.middle(), person.h, user_colour(1));
    sketch.label(text, Place::left_in(name));
    let left =
        bold_number(counter.left, Token::Ink).then(Text::soft("left in another bucket").or("left"));
    sketch.label(left, Place::at(reading.middle()));
}
