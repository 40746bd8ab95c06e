//! A crowd clicks A's link. Streams of clicks run through the server, and those that fail heap up.
//!
//! From left to right: the visitors, the server, and the cache. The database is below. Without a
//! cache, its place shows the heap of failed clicks.

use super::Context;
use super::parts::{Backend, COLOUR_OF_A, Wire};
use crate::model::Answerer;
use crate::site::{Crowd, Outcome};
use crate::subjects::CROWD;
use draw::scene::Token;
use explainer::words::number;
use sim::{Micros, SECOND};
use sketch::sizes::{LINE_HEIGHT, THIN};
use sketch::{Area, Em, Place, Point, Sketch, Style, Text, tint};

/// Steps of this share of a band spread dots evenly over it.
const GOLDEN_ANGLE: f32 = 0.381_966;
/// The people's share of the stage's width.
const PEOPLE: f32 = 0.22;

pub fn draw(sketch: &mut Sketch, context: &Context, crowd: &Crowd) {
    let site = context.site;
    let tick = crowd.latest();
    let (people, rest) = context.stage.split_left(PEOPLE * context.stage.w);
    let backend = Backend::new(sketch, context, rest);
    draw_visitors(sketch, people.split_right(sketch.space.small).0, crowd);

    let [read, cached, failed] =
        [Outcome::Read, Outcome::Cached, Outcome::Failed].map(|outcome| tick.rate(&[outcome]));
    let entrance = backend.server.left_middle();
    let has_cache = site.settings.cache > 0;
    let to_server = Wire { from: Point { x: rest.x, ..entrance }, to: entrance };
    let streams = [
        (to_server, read + cached + failed, COLOUR_OF_A),
        (backend.to_table, if has_cache { read + failed } else { read }, COLOUR_OF_A),
        if has_cache {
            (backend.to_cache, cached, Token::Green)
        } else {
            (backend.to_cache, failed, Token::Red)
        },
    ];
    for (wire, rate, colour) in streams {
        if rate == 0 {
            continue;
        }
        let band = draw_stream(sketch, wire, rate, colour, context.moment.now);
        let place = if wire.is_upright() {
            Place::left_of(band)
        } else {
            Place::above(band).or(Place::below(band))
        };
        sketch.label(Text::name(&format!("{rate}/s")).small().ink(colour), place);
    }

    backend.draw(sketch, context);
    if !has_cache && failed > 0 {
        draw_failures(sketch, backend.cache, crowd);
    }

    let is_cached = site.service.answerer(site.link.key, site.now) == Answerer::Cache;
    let (words, target) = if failed > 0 {
        let heap = if has_cache { None } else { Some(backend.cache) };
        ("The database cannot keep up, so clicks fail.", heap)
    } else if !crowd.is_viral() {
        ("Clicks are spread over many links.", None)
    } else if tick.of(Outcome::Remembered) > 0 {
        ("Browsers that cached the 301 no longer ask.", Some(people))
    } else if is_cached {
        ("The cache absorbs the spike with one entry.", Some(backend.cache))
    } else {
        ("The database keeps up with the clicks.", None)
    };
    context.note(sketch, words, target.map(Area::top_middle));
}

/// A sample of the visitors, each in the colour of their latest click.
fn draw_visitors(sketch: &mut Sketch, area: Area, crowd: &Crowd) {
    const PERSONS: usize = 24;
    let (room, caption) = area.split_bottom(LINE_HEIGHT * sketch.em);
    sketch.hit_area(room, CROWD, "The visitors of A’s link");
    sketch.label(Text::name("visitors").small(), Place::inside(caption));
    let columns = if room.w > room.h { 6 } else { 4 };
    for (index, cell) in room.grid(columns, PERSONS / columns, THIN).cells().enumerate() {
        let share = (index as f32 * GOLDEN_ANGLE).fract();
        let visitor = (share * crowd.visitors.len() as f32) as usize;
        let colour = match crowd.visitors.get(visitor) {
            Some(Some(Outcome::Failed)) => Token::Red,
            Some(Some(Outcome::Remembered)) => Token::Pink,
            Some(Some(_)) => COLOUR_OF_A,
            _ => Token::Line,
        };
        sketch.person(cell.middle(), 0.9 * cell.shorter_side(), colour);
    }
}

/// A heap of crosses that grows from the bottom, with one for every few failed clicks.
fn draw_failures(sketch: &mut Sketch, area: Area, crowd: &Crowd) {
    const CLICKS_OF_CROSS: usize = 25;
    const COLUMNS: usize = 6;
    const ROWS: usize = 8;
    let failed = crowd.failed();
    sketch.rect(area, sketch.space.medium, Style::filled(tint(Token::Red)));
    let (caption, room) = area.inset(sketch.space.small).split_top(2.0 * (LINE_HEIGHT * sketch.em));
    sketch.label(
        Text::name(&(number(failed) + " failed")).or(&number(failed)).small(),
        Place::inside(caption),
    );
    for index in 0..failed.div_ceil(CLICKS_OF_CROSS).min(COLUMNS * ROWS) {
        let cell = room.row(ROWS - 1 - index / COLUMNS, ROWS).column(index % COLUMNS, COLUMNS);
        sketch.cross(cell.middle(), cell.shorter_side() / 4.0);
    }
}

/// A band of moving dots, which is wider the more clicks it carries. Returns the band.
fn draw_stream(sketch: &mut Sketch, wire: Wire, rate: u32, colour: Token, now: Micros) -> Area {
    /// The rate of a band that would be as wide as the picture is high.
    const FULL_RATE: f32 = 3_600.0;
    const DOT: Em = Em(0.19);
    let width = sketch.space.small + sketch.stage().h * rate as f32 / FULL_RATE;
    let radius = DOT * sketch.em;
    let line = Area::between(wire.from, wire.to);
    let band = if wire.is_upright() {
        line.padded(-width / 2.0, 0.0)
    } else {
        line.padded(0.0, -width / 2.0)
    };
    sketch.rect(band, 0.0, Style::filled(tint(colour)));

    // Each dot runs the length of the band once a second, at its own distance from the middle.
    let travelled = (now % SECOND) as f32 / SECOND as f32;
    let dots = (band.w * band.h / sketch.em / sketch.em) as u32 + 1;
    let place = |dot: u32| {
        let point = wire.at(0.05 + 0.9 * (travelled + dot as f32 / dots as f32).fract());
        let aside = ((dot as f32 * GOLDEN_ANGLE).fract() - 0.5) * (width - 3.0 * radius);
        if wire.is_upright() { point.right(aside) } else { point.down(aside) }
    };
    sketch.dots((0..dots).map(place), radius, colour);
    band
}
