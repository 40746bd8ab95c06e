//! A strip with a heap of dots for each second of a run, one dot for each write. Red dots are
//! *mishaps*: damage that causes no error, such as a seat that is sold twice.

use crate::model::decisions::Mishap;
use designer::model::Engine;
use draw::scene::Token;
use sim::SECOND;
use sketch::sizes::HAIRLINE;
use sketch::{Area, Key, Sketch, Style, Text, Track, faded};

/// A heap has at least this many places, so that a quiet first second does not get huge dots.
const LEAST_PLACES: u64 = 75;
/// A dot's radius, as a share of its place.
const DOT_SHARE: f32 = 0.42;

pub fn draw(sketch: &mut Sketch, area: Area, engine: &Engine, mishap: Mishap) {
    let [legend, plot] = area.rows(sketch.space.tiny, [sketch.lines(1), Track::rest()]);
    let keys = vec![
        Key::words(Text::name("Writes of each second").or("Writes").small().optional()),
        Key::dot(Text::soft(mishap.sound), Style::filled(faded(Token::Green))),
        Key::dot(Text::soft(mishap.damaged), Style::filled(Token::Red)),
    ];
    sketch.legend(legend, keys);

    let seconds = engine.seconds().iter().map(|second| &second.figures);
    let counts: Vec<_> =
        seconds.map(|figures| (figures.get(mishap.metric), mishap.sound_writes(figures))).collect();
    let places = counts.iter().map(|(damaged, sound)| damaged + sound).fold(LEAST_PLACES, u64::max);
    let heaps = plot.grid((engine.design().length() / SECOND) as usize, 1, sketch.space.small);
    for heap in heaps.cells() {
        sketch.line(heap.bottom_left(), heap.bottom_right(), Style::line(Token::Line, HAIRLINE));
    }
    for ((damaged, sound), heap) in counts.into_iter().zip(heaps.cells()) {
        let grid = heap.packed(places as usize, 1.0, 0.0);
        let from_bottom =
            |dot: u64| grid.cell(grid.columns * grid.rows - 1 - dot as usize).middle();
        let radius = DOT_SHARE * grid.cell(0).shorter_side();
        sketch.dots((0..sound).map(from_bottom), radius, faded(Token::Green));
        sketch.dots((sound..sound + damaged).map(from_bottom), radius, Token::Red);
    }
}
