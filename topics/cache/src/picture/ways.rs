//! Draws the *ways*: the short arrows between each client and the cache (a shelf) above it. They
//! stay until the client's next request.
//!
//! A way has two lanes. The left one carries the request up. The right one carries the answer down,
//! or a later store or delete up. A miss is a *dead end*: a dashed left lane that ends in a cross.
//! A `Trip` is a request with its messages.

use super::{Picture, Shelved, Trip, pieces};
use crate::types::{Message, MessageKind as Kind, Outcome, Request};
use draw::scene::Token;
use sketch::sizes::{MARK_ARM, MEDIUM, THICK};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text};

/// Between the way up and the way down.
const LANE_GAP: Em = Em(1.9);
/// Narrower or shorter ways have no numbers and words.
const LABELLED_WIDTH: Em = Em(4.6);
const LABELLED_HEIGHT: Em = Em(3.3);
/// The least distance from the middle of a cross to another way, and the most that a cross moves
/// aside, in its arms.
const CROSS_CLEARANCE: f32 = 2.8;
const MOST_SHIFT: u8 = 30;
/// The messages that a client sends to the cache.
const VISITS: &[Kind] = &[Kind::Get, Kind::Put, Kind::Set, Kind::Delete];
const REFUSALS: &[Kind] = &[Kind::Miss, Kind::Wait, Kind::Refused];
/// The last message between a client and the shelf.
const ENDS: &[Kind] = &[Kind::Value, Kind::Accepted, Kind::Set, Kind::Delete];

impl Trip<'_> {
    /// The newest message of one of these kinds.
    pub fn latest(&self, kinds: &[Kind]) -> Option<&Message> {
        self.messages.iter().copied().find(|message| kinds.contains(&message.kind))
    }

    /// The message to the cache that comes before the database.
    fn opening_visit(&self) -> Option<&Message> {
        let first_message = self.messages.last().copied();
        let early_delete = first_message.filter(|message| message.kind == Kind::Delete);
        self.latest(&[Kind::Get, Kind::Put]).or(early_delete)
    }

    /// The number of the step in which this request goes to the database, if it does.
    pub fn road_step(&self) -> Option<u32> {
        self.latest(&[Kind::Query, Kind::Write])?;
        Some(if self.opening_visit().is_some() { 2 } else { 1 })
    }
}

/// Whether there is room and time to read the numbers of a request's steps.
pub fn are_numbered(sketch: &Sketch, picture: &Picture) -> bool {
    let Picture { world, layout, .. } = picture;
    let has_room = layout.client(0).w >= LABELLED_WIDTH * sketch.em
        && layout.ways.h >= LABELLED_HEIGHT * sketch.em;
    has_room && world.nodes.len() == 1 && picture.is_calm()
}

pub fn draw(sketch: &mut Sketch, picture: &Picture, shelved: &[Shelved]) {
    let routes: Vec<_> =
        picture.trips.iter().map(|trip| Route::of(sketch, picture, trip, shelved)).collect();
    let mut taken = Vec::new();
    if routes.iter().any(Route::is_refused) {
        taken.extend(routes.iter().flat_map(|route| route.outline(sketch)));
    }
    for route in &routes {
        let dead_end = route.is_refused().then(|| clear_dead_end(sketch, route, &mut taken));
        draw_trip(sketch, picture, route, dead_end);
    }
}

/// Where a trip runs between its client and the shelf.
struct Route<'a> {
    trip: &'a Trip<'a>,
    /// Where its key is drawn, if it is on the shelf.
    cell: Option<Area>,
    /// The space above the client.
    column: Area,
    /// The lanes start at the bottom corners of this area…
    feet: Area,
    /// …and end at the top corners of this one.
    heads: Area,
}

impl<'a> Route<'a> {
    fn of(
        sketch: &Sketch,
        picture: &Picture,
        trip: &'a Trip<'a>,
        shelved: &[Shelved],
    ) -> Route<'a> {
        let cell =
            shelved.iter().find(|placed| placed.key == trip.request.key).map(|placed| placed.cell);
        let column = picture
            .layout
            .client(trip.request.client)
            .in_row(picture.layout.ways)
            .padded(0.0, MEDIUM);
        let feet = Area::around(
            column.point(0.4, 0.5),
            (LANE_GAP * sketch.em).min(0.36 * column.w),
            column.h,
        );
        Route { trip, cell, column, feet, heads: heads(picture, trip.request, cell, feet) }
    }

    /// The number of the step to the database. A hit has none, even if it starts a refresh.
    fn database_step(&self) -> Option<u32> {
        if self.trip.request.outcome == Some(Outcome::Hit) { None } else { self.trip.road_step() }
    }

    fn is_refused(&self) -> bool {
        self.trip.latest(REFUSALS).is_some()
    }

    /// Points along this route's arrows, about the width of a cross apart. Crosses have to avoid
    /// them.
    fn outline(&self, sketch: &Sketch) -> Vec<Point> {
        let [first, last] = [0.0, 1.0].map(|side| lane(self.feet, self.heads, side));
        let corners = match self.trip.latest(ENDS) {
            None if self.is_refused() => return Vec::new(),
            Some(end) if !end.is_reply() && self.is_refused() => last.to_vec(),
            _ => vec![first[0], first[1], first[2], first[3], last[3], last[2], last[1], last[0]],
        };
        let path = Path::rounded(&corners, LANE_GAP * sketch.em);
        let length: f32 = corners.windows(2).map(|pair| pair[0].distance_to(pair[1])).sum();
        let steps = (length / (2.0 * (MARK_ARM * sketch.em))) as u32 + 1;
        (0..=steps).map(|step| path.point_at(step as f32 / steps as f32)).collect()
    }
}

/// The lane of a refused request, with its end moved aside until its cross is clear of all points
/// that are `taken`. The cross is added to them.
fn clear_dead_end(sketch: &Sketch, route: &Route, taken: &mut Vec<Point>) -> [Point; 4] {
    let arm = MARK_ARM * sketch.em;
    let moved = |arms: f32| lane(route.feet, route.heads.moved(arms * arm, 0.0), 0.0);
    let is_clear = |lane: &[Point; 4]| {
        let cross = cross_of(sketch, lane);
        cross.x >= sketch.stage().x
            && taken.iter().all(|point| point.distance_to(cross) > CROSS_CLEARANCE * arm)
    };
    let shifts = (0..MOST_SHIFT).flat_map(|arms| [-f32::from(arms), f32::from(arms)]);
    let lane = shifts.map(moved).find(is_clear).unwrap_or(moved(0.0));
    taken.push(cross_of(sketch, &lane));
    lane
}

fn cross_of(sketch: &Sketch, [.., head]: &[Point; 4]) -> Point {
    head.down(1.5 * (MARK_ARM * sketch.em))
}

/// Where a request meets the shelf: under its key's `cell`, beside the other clients who want that
/// key. It goes straight up instead while it misses, or if there is a Bloom filter.
fn heads(picture: &Picture, request: &Request, cell: Option<Area>, feet: Area) -> Area {
    let Picture { world, layout, trips, .. } = picture;
    let is_sharded = world.nodes.len() > 1;
    let home = if is_sharded { world.home(request.key).map(|id| layout.shelf(id)) } else { None };
    let is_missing = request.is_open() && request.outcome == Some(Outcome::Miss);
    let cell = if is_missing || world.setup.bloom.is_some() { None } else { cell };
    let Some(goal) = cell.or(home) else { return feet };

    let visits = |trip: &Trip| trip.request.id == request.id || trip.latest(VISITS).is_some();
    let same_key = trips.iter().filter(|trip| trip.request.key == request.key && visits(trip));
    let to_the_left = same_key.clone().filter(|trip| trip.request.client < request.client).count();
    let place = goal.column(to_the_left, same_key.count());
    place.narrowed_to(if picture.is_calm() { feet.w.min(place.w / 2.0) } else { 0.0 }).in_row(feet)
}

/// The corners of the left (0) or right (1) lane, from the client up to the shelf. The outer lane
/// bends later.
fn lane(feet: Area, heads: Area, side: f32) -> [Point; 4] {
    let lean = ((heads.middle().x - feet.middle().x) / feet.h.max(1.0)).clamp(-1.0, 1.0);
    let shift = 0.12 * lean * (side - 0.5);
    [
        feet.point(side, 1.0),
        feet.point(side, 0.52 + shift),
        heads.point(side, 0.24 + shift),
        heads.point(side, 0.0),
    ]
}

/// An arrow through the first `share` of the corners.
fn draw_arrow(sketch: &mut Sketch, corners: &[Point], share: f32, style: Style) {
    let reached = share * (corners.len() - 1) as f32;
    let passed = (reached as usize).min(corners.len() - 2);
    let mut corners = corners[..passed + 2].to_vec();
    corners[passed + 1] = corners[passed].along(corners[passed + 1], reached - passed as f32);
    sketch.arrow_along(&Path::rounded(&corners, LANE_GAP * sketch.em), style);
}

fn draw_trip(sketch: &mut Sketch, picture: &Picture, route: &Route, dead_end: Option<[Point; 4]>) {
    let &Route { trip, cell, feet, heads, .. } = route;
    let Picture { world, at, .. } = picture;
    let request = trip.request;
    let first = lane(feet, heads, 0.0);
    let last = lane(feet, heads, 1.0);
    let back = [last[3], last[2], last[1], last[0]];
    let colour =
        if picture.is_earlier(request) { Token::Line } else { pieces::colour_of(world, request) };
    let style = Style::line(colour, if feet.w < sketch.em { MEDIUM } else { THICK });
    let ask = trip.latest(&[Kind::Get, Kind::Put]);
    let refusal = trip.latest(REFUSALS);
    let end = trip.latest(ENDS);
    let road_step = route.database_step();

    let has_product_left = cell.is_none()
        && end.is_some_and(|message| message.kind != Kind::Delete && message.arrives < *at);
    // In a rush, a cross would look wrong once somebody else has put the product on the shelf.
    let is_overtaken = !picture.is_calm() && cell.is_some() && refusal.is_some() && end.is_none();
    if has_product_left || is_overtaken {
        return;
    }
    if request.outcome == Some(Outcome::Filtered) {
        let (_, below_filter) = feet.split_top(feet.h.midpoint(sketch.em));
        return draw_dead_end(sketch, lane(below_filter, below_filter, 0.5), Token::Blue);
    }

    if let Some(answer) = end.filter(|message| message.is_reply() && road_step.is_none()) {
        // Many loops would tangle, so a busy run shows only the answers.
        let both = [first, back];
        let corners = if picture.is_calm() { both.as_flattened() } else { &back };
        draw_arrow(sketch, corners, answer.progress(*at).midpoint(1.0), style);
    } else {
        match (ask, dead_end) {
            (Some(_), Some(lane)) => draw_dead_end(sketch, lane, colour),
            (Some(ask), None) => draw_arrow(sketch, &first, ask.progress(*at), style),
            (None, _) => {}
        }
        if let Some(end) = end {
            draw_arrow(
                sketch,
                if end.is_reply() { &back } else { &last },
                end.progress(*at),
                style,
            );
        }
    }

    if !picture.is_earlier(request) {
        draw_labels(sketch, picture, route, colour);
    }
}

/// One word for the latest thing that has happened between a client and the cache.
fn word_for(picture: &Picture, trip: &Trip) -> &'static str {
    let request = trip.request;
    if picture.world.is_stale(request) {
        return "stale";
    }
    match trip.latest(ENDS).or(trip.latest(REFUSALS)).map(|message| message.kind) {
        Some(Kind::Value) if request.outcome == Some(Outcome::Hit) => "hit",
        Some(Kind::Accepted) => "ok",
        Some(Kind::Set) => "store",
        Some(Kind::Delete) => "delete",
        Some(Kind::Wait) => "wait",
        Some(Kind::Miss) if request.lease_token != 0 => "lease",
        _ => "",
    }
}

/// Numbers the steps of a request on its lanes, and writes a word beside the right lane.
fn draw_labels(sketch: &mut Sketch, picture: &Picture, route: &Route, colour: Token) {
    let &Route { trip, column, feet, heads, .. } = route;
    let world = picture.world;
    let request = trip.request;
    let last = lane(feet, heads, 1.0);
    let has_asked = trip.latest(&[Kind::Get, Kind::Put]).is_some();
    let end = trip.latest(ENDS);
    let ends_in_arrowhead = route.database_step().is_some() && end.is_some_and(Message::is_reply);
    let middle =
        |[foot, ..]: [Point; 4]| foot.up(if ends_in_arrowhead { 0.36 } else { 0.24 } * feet.h);

    if let Some(step) = route.database_step()
        && are_numbered(sketch, picture)
    {
        let mut draw_number = |lane, number: u32| {
            let tag = Text::tag(&number.to_string(), Look::Solid(colour));
            sketch.label(tag.optional(), Place::at(middle(lane)));
        };
        if has_asked {
            draw_number(lane(feet, heads, 0.0), 1);
        }
        if end.is_some() {
            let deletes_first = !has_asked && trip.opening_visit().is_some();
            draw_number(last, if deletes_first { 1 } else { step + 1 });
        }
    }

    let word = word_for(picture, trip);
    // If the next client says “stale” too, once is enough.
    let is_said_next_door = world.is_stale(request)
        && picture.own.len() < 2
        && picture
            .trip_of(request.client + 1)
            .is_some_and(|trip| world.is_stale(trip.request) && !picture.is_earlier(trip.request));
    if !is_said_next_door && column.w >= LABELLED_WIDTH * sketch.em && world.setup.bloom.is_none() {
        let beside = Place::right_of(middle(last).right(THICK))
            .or(Place::right_of(Area::of_disc(middle(last), feet.w / 2.0)));
        let text = match picture.answered_like(request) {
            many @ 2.. if !word.is_empty() => Text::name(&format!("{many} × {word}")).or(word),
            _ => Text::name(word),
        };
        sketch.label(text.ink(colour).optional(), beside);
    }
}

fn draw_dead_end(sketch: &mut Sketch, lane: [Point; 4], colour: Token) {
    let [foot, knee, shoulder, head] = lane;
    let arm = MARK_ARM * sketch.em;
    let way = Path::rounded(&[foot, knee, shoulder, head.down(2.5 * arm)], LANE_GAP * sketch.em);
    sketch.path(&way, Style::line(colour, MEDIUM).dashed());
    sketch.path(
        &Path::default().with_cross(cross_of(sketch, &lane), arm),
        Style::line(colour, THICK),
    );
}
