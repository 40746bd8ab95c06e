//! Draws the long, winding road to the database, and the queue in front of it. The road begins at
//! the application, at the cache, or at both, depending on who reads and writes the database. Its
//! length represents the time of an operation, so keys travel along it while the database works.

use super::{Extra, Picture, pieces, ways};
use crate::settings::WriteStrategy;
use crate::subjects;
use crate::types::{Message, MessageKind as Kind, Outcome, Place as Sender};
use crate::world::World;
use draw::motion::between;
use draw::scene::Token;
use explainer::words::number;
use sketch::sizes::{ICON, LINE_HEIGHT, THICK};
use sketch::{Area, Em, Look, Path, Place, Point, Size, Sketch, Style, Text};

/// The distance from the middle of the road to the middle of a lane.
const LANE: Em = Em(0.45);
const BACKGROUND_RADIUS: Em = Em(0.3);
pub const MOST_TRAVELLERS: usize = 24;

pub fn colour_of(message: &Message) -> Token {
    if message.kind == Kind::Query { pieces::MISS } else { pieces::WRITE }
}

/// The latest message to the database that is under way, or whose request is still shown. In a
/// lesson step about a write, that write stays.
pub fn latest_to_database<'a>(picture: &Picture<'a>) -> Option<&'a Message> {
    let world = picture.world;
    let is_shown = |id| {
        picture.trips.iter().any(|trip| trip.request.id == id)
            || world.request(id).is_some_and(|request| request.is_open())
    };
    let mut to_database = world
        .messages()
        .iter()
        .rev()
        .map(|message| &**message)
        .filter(|message| message.to == Sender::Db && !picture.is_background(message));
    let keeps_write = picture.has(Extra::Write);
    let latest = to_database.next().filter(|trip| {
        (keeps_write && trip.kind == Kind::Write) || trip.request.is_none_or(is_shown)
    });
    latest.or_else(|| to_database.find(|trip| trip.request.is_some_and(is_shown)))
}

/// `There` leads to the database, and `Middle` is the centre line of the road.
#[derive(Clone, Copy, PartialEq)]
enum Lane {
    There,
    Middle,
    Back,
}

/// The path of one lane between `start` and the database: a straight ramp, and then some waves.
fn route(sketch: &Sketch, Picture { layout, .. }: &Picture, start: Sender, lane: Lane) -> Path {
    let width = (LANE * sketch.em).min(layout.road.h / 8.0);
    let side = match lane {
        Lane::There => -1.0,
        Lane::Middle => 0.0,
        Lane::Back => 1.0,
    };
    let shift = width * side;
    let area = layout.road.padded(THICK, 2.5 * width).moved(0.0, shift);
    let (ramp, waves) = area.split_left(sketch.space.huge + sketch.space.medium);
    let waves = waves.split_right(sketch.em).0.flattened_to(waves.h.min(waves.w / 6.0));

    let corner = ramp.point(0.65, 0.5).left(shift);
    let mut entrance = match start {
        Sender::Node(_) => {
            vec![Point::new(corner.x, layout.ways.y + THICK), corner, waves.left_middle()]
        }
        _ => vec![ramp.left_middle(), waves.left_middle()],
    };

    let bends = if sketch.size == Size::Phone { 2 } else { 4 };
    let crest = |index: usize| {
        waves.point((index as f32 + 0.7) / (bends as f32 + 0.4), ((index + 1) % 2) as f32)
    };
    let mut crests: Vec<_> = (0..bends).map(crest).collect();
    if lane != Lane::Back {
        let path = crests.into_iter().fold(Path::rounded(&entrance, sketch.em), Path::sweep_to);
        return path.sweep_to(waves.right_middle()).line_to(area.right_middle());
    }

    // The way back passes the same points in reverse.
    crests.reverse();
    entrance.pop();
    let path = crests
        .into_iter()
        .fold(Path::at(area.right_middle()).line_to(waves.right_middle()), Path::sweep_to);
    let path = path.sweep_to(waves.left_middle());
    match entrance[..] {
        [top, corner] => path.bend_to(corner, corner.up(sketch.em)).line_to(top),
        _ => path.line_to(ramp.left_middle()),
    }
}

/// Where a note's line meets the road.
pub fn first_bend(sketch: &Sketch, picture: &Picture) -> Point {
    route(sketch, picture, Sender::Client(0), Lane::There).point_at(0.25)
}

pub fn draw(sketch: &mut Sketch, picture: &Picture) {
    let Picture { world, layout, at, .. } = picture;
    let settings = world.settings();
    let cache_writes =
        matches!(settings.write_strategy(), WriteStrategy::Through | WriteStrategy::Back);
    let clients_write = !cache_writes && settings.write_fraction() > 0.0 && settings.rate > 0;
    let has_log = settings.write_strategy() == WriteStrategy::ChangeLog;
    let starts = [
        (Sender::Client(0), !settings.is_read_through() || clients_write),
        (Sender::Node(0), settings.is_read_through() || cache_writes || has_log),
    ];

    let bed = Style::line(Token::Wash, (4.0 * (LANE * sketch.em)).min(layout.road.h / 2.0));
    for (start, _) in starts.into_iter().filter(|(_, is_used)| *is_used) {
        sketch.path(&route(sketch, picture, start, Lane::Middle), bed);
    }
    if let Some(message) = latest_to_database(picture) {
        draw_trail(sketch, picture, message);
    } else if world.db.waiting.is_empty() {
        sketch.label(Text::soft("slow path").optional(), Place::above(layout.road.point(0.6, 0.1)));
    }

    // A query travels there and back while the database works on it. A write only travels there.
    let mut taken: Vec<Point> = Vec::new();
    for job in world.db.serving.iter().take(MOST_TRAVELLERS) {
        let done = between(*at, job.begun, job.ends);
        let (lane, share) = match job.message.kind {
            Kind::Query if done > 0.5 => (Lane::Back, 2.0 * done - 1.0),
            Kind::Query => (Lane::There, 2.0 * done),
            _ => (Lane::There, done),
        };
        let middle = route(sketch, picture, job.message.from, lane).point_at(share);
        if picture.is_background(&job.message) {
            sketch.circle(middle, BACKGROUND_RADIUS * sketch.em, Style::filled(Token::Line));
            continue;
        }
        // On a busy road, a product that would cover another is left out.
        if picture.is_calm()
            || taken.iter().all(|other| other.distance_to(middle) > ICON * sketch.em)
        {
            draw_traveller(sketch, picture, &job.message, middle);
            taken.push(middle);
        }
    }

    for delete in world.in_flight(*at).filter(|message| message.kind == Kind::Invalidate) {
        let middle = route(sketch, picture, delete.to, Lane::Back).point_at(delete.progress(*at));
        sketch.message(middle, "delete", Look::Solid(pieces::WRITE));
    }

    let waiting = world.db.waiting.len();
    if waiting > 0 {
        let (people, caption) = layout.crowd.split_bottom(LINE_HEIGHT * sketch.em);
        pieces::crowd(sketch, people, waiting, ICON * sketch.em, pieces::MISS);
        let text = Text::name(&format!("{} in the queue", number(waiting)))
            .or(&format!("{} wait", number(waiting)));
        sketch.label(text.small().optional(), Place::right_in(caption));
    }
}

pub fn draw_traveller(sketch: &mut Sketch, picture: &Picture, message: &Message, middle: Point) {
    let Picture { world, layout, .. } = picture;
    let size = (ICON * sketch.em + sketch.space.small).min(0.6 * layout.road.h);
    let disc = Area::around(middle, size, size).moved_into(layout.road.union(layout.mismatch));
    sketch.hit_area(disc, subjects::message(message.id), &world.message_name(message));
    pieces::bubble(sketch, world, message.key, disc, colour_of(message));
}

/// Draws arrows along the road for a message and its answer, with a word for its purpose.
fn draw_trail(sketch: &mut Sketch, picture: &Picture, message: &Message) {
    let Picture { world, layout, at, .. } = picture;
    let request = message.request.and_then(|id| world.request(id));
    let is_at_work =
        world.db.serving.iter().chain(&world.db.waiting).any(|job| job.message.id == message.id);
    let is_earlier = match request {
        Some(request) => picture.is_earlier(request),
        None => {
            !is_at_work && world.shown_action().is_some_and(|action| message.arrives < action.at)
        }
    };
    let colour = if is_earlier { Token::Line } else { colour_of(message) };
    sketch.arrow_along(
        &route(sketch, picture, message.from, Lane::There),
        Style::line(colour, THICK),
    );
    if !is_at_work && *at >= message.arrives && world.db.up {
        sketch.arrow_along(
            &route(sketch, picture, message.from, Lane::Back),
            Style::line(colour, THICK),
        );
    }
    if !world.db.waiting.is_empty() {
        return;
    }

    let word = purpose(world, message);
    let trip = picture.trips.iter().find(|trip| Some(trip.request.id) == message.request);
    let trip =
        trip.filter(|trip| trip.latest(&[Kind::Get, Kind::Put, Kind::Set, Kind::Delete]).is_some());
    let is_numbered = ways::are_numbered(sketch, picture);
    let step = if is_numbered { trip.and_then(|trip| trip.road_step()) } else { None };
    let words = step.map_or(word.into(), |step| format!("{step} · {word}"));
    let text = if is_earlier {
        Text::soft(&format!("earlier {word}"))
    } else {
        Text::tag(&words, Look::Solid(colour))
    };
    sketch.label(text.optional(), Place::above(layout.road.point(0.6, 0.1)));
}

/// One word for why a message goes to the database.
pub fn purpose(world: &World, message: &Message) -> &'static str {
    let request = message.request.and_then(|id| world.request(id));
    let bypasses_cache =
        world.nodes.is_empty() || request.is_some_and(|read| read.outcome == Some(Outcome::Direct));
    let is_refresh = request.is_none_or(|read| read.outcome == Some(Outcome::Early));
    match message.kind {
        Kind::Query if bypasses_cache => "read",
        Kind::Query if is_refresh => "refresh",
        Kind::Query => "miss",
        Kind::Flush => "flush",
        _ => "write",
    }
}
