//! One ruler of powers of ten, which gains a flag with each number that the reader has guessed.

use super::Frame;
use crate::guess::ASKED;
use crate::model::show::time;
use crate::model::table::{NUMBERS, Number};
use crate::subjects::number;
use crate::trips::{L1, MEMORY, Trip};
use crate::world::GROWTH_TIME;
use draw::motion::between;
use draw::scene::{Scene, Token};
use sketch::sizes::{CELL_CORNER, DOT_RADIUS, HAIRLINE, THICK, THIN};
use sketch::{Area, Em, Look, Place, Point, Size, Sketch, Style, Text, Track, faded};

/// The powers of ten, in ns, at the ruler's ends.
const LEFT_END: f64 = -0.6;
const RIGHT_END: f64 = 9.5;
const LAST_MARK: u32 = 9;
const RULER_HEIGHT: Em = Em(2.3);
const HIGHEST_ROW: Em = Em(2.4);
/// Shorter times hang below the ruler and longer ones stand on it, so that no pole crosses a name.
const FIRST_ABOVE_NS: f64 = 1e5;
const ROWS_ABOVE: f32 = 6.0;
const ROWS_BELOW: f32 = 4.0;

pub fn scene(frame: Frame) -> Scene {
    let mut sketch = Sketch::new(frame.view);
    let (long, short): (Vec<_>, Vec<_>) =
        flagged(frame).partition(|(_, it)| it.ns >= FIRST_ABOVE_NS);
    let rows_above = if long.is_empty() { 1.0 } else { ROWS_ABOVE };
    let rows = |count: f32| Track::share(count).at_most(HIGHEST_ROW * sketch.em * count);
    let tracks = [
        sketch.note_row(2),
        rows(rows_above),
        Track::fixed(RULER_HEIGHT * sketch.em),
        rows(ROWS_BELOW),
    ];
    let [note, above, ruler, below] = sketch.stage().rows(sketch.space.small, tracks);
    draw_ruler(&mut sketch, ruler);
    draw_note(&mut sketch, note, frame);
    // Few flags spread out, up to twice their final distance.
    let height = above.h / (long.len() as f32).max(ROWS_ABOVE / 2.0);
    for (nth, flag) in long.into_iter().enumerate() {
        draw_flag(
            &mut sketch,
            frame,
            flag,
            ruler,
            above.bottom_part(height).moved(0.0, -height * nth as f32),
        );
    }
    for (nth, flag) in short.iter().rev().enumerate() {
        draw_flag(&mut sketch, frame, *flag, ruler, below.row(nth, short.len()));
    }
    sketch.finish()
}

/// Two landmarks, the numbers that were asked before, and the current one once it is revealed. The
/// shortest is first.
fn flagged(frame: Frame) -> impl Iterator<Item = (usize, Number)> {
    let turn = |place: usize| {
        ASKED.iter().position(|key| NUMBERS.get(place).is_some_and(|it| it.key == *key))
    };
    let current = frame.number();
    let is_flagged = move |place: &usize| {
        if *place == current {
            return frame.world.shown(current);
        }
        [L1, MEMORY].contains(place) || (turn(*place).is_some() && turn(*place) < turn(current))
    };
    frame
        .world
        .setup
        .order
        .iter()
        .copied()
        .filter(is_flagged)
        .filter_map(move |place| Some((place, frame.world.number(place)?)))
}

fn x_of(ruler: Area, ns: f64) -> f32 {
    ruler.x
        + ruler.w * ((libm::log10(ns) - LEFT_END) / (RIGHT_END - LEFT_END)).clamp(0.0, 1.0) as f32
}

fn draw_ruler(sketch: &mut Sketch, ruler: Area) {
    sketch.rect(
        ruler,
        CELL_CORNER * sketch.em,
        Style::filled(Token::Wash).outlined(Token::Soft, HAIRLINE),
    );
    let length = ruler.h / 6.0;
    for power in 0..=LAST_MARK {
        let ns = f64::from(10_u32.pow(power));
        let top = Point::new(x_of(ruler, ns), ruler.y);
        for start in [top, top.down(ruler.h - length)] {
            sketch.line(start, start.down(length), Style::line(Token::Soft, THIN));
        }
        let middle = Place::at(top.down(ruler.h / 2.0));
        if power % 3 == 0 {
            sketch.label(Text::name(&time(ns)), middle);
        } else if sketch.size != Size::Phone {
            sketch.label(Text::soft(&10_u32.pow(power % 3).to_string()).optional(), middle);
        }
    }
}

fn draw_note(sketch: &mut Sketch, area: Area, frame: Frame) {
    let place = frame.number();
    let Some(it) = NUMBERS.get(place) else { return };
    let (least, most) = it.range();
    let rest = if !frame.world.shown(place) {
        sketch.hit_area(area, number(place), it.name);
        "Where on the ruler does it belong?".into()
    } else if least < most {
        format!("Sources say {} to {}.", time(least), time(most))
    } else {
        format!("The sources agree on {}.", time(it.ns))
    };
    let head = Text::note(it.name).or(Trip::of(place).name).bold();
    sketch.label(head.over(Text::note(&rest).optional()), Place::left_in(area));
}

/// The current number's flag grows out of a band that spans its sources.
fn draw_flag(
    sketch: &mut Sketch,
    frame: Frame,
    (place, it): (usize, Number),
    ruler: Area,
    row: Area,
) {
    let trip = Trip::of(place);
    let colour = trip.site.colour();
    let is_above = row.y < ruler.y;
    let is_current = place == frame.number();
    let foot = Point::new(x_of(ruler, it.ns), if is_above { ruler.y } else { ruler.bottom() });
    let tip = Point::new(foot.x, row.middle().y);
    let radius = DOT_RADIUS * sketch.em;
    let name = if sketch.size == Size::Phone && sketch.width_of(&Text::new(it.name)) > row.w / 4.0 {
        trip.name
    } else {
        it.name
    };
    let head = Area::of_disc(tip, radius);
    sketch.hit_area(head, number(place), it.name);
    let text = if is_current {
        let (least, most) = it.range();
        let sources = Area::between(
            Point { x: x_of(ruler, least), ..foot },
            Point { x: x_of(ruler, most), ..foot },
        );
        sketch.rect(sources.grown(radius), radius, Style::filled(faded(colour)));
        let grown = between(frame.at, frame.world.since, frame.world.since + GROWTH_TIME);
        sketch.line(foot, foot.along(tip, grown), Style::line(colour, THICK));
        let words = |name: &str| format!("{name}: {}", time(it.ns));
        Text::tag(&words(name), Look::Tinted(colour)).or(&words(trip.name))
    } else {
        sketch.line(foot, tip, Style::line(faded(colour), THIN));
        Text::soft(name).or(trip.name).then(Text::name(&time(it.ns)).small())
    };
    sketch.circle(tip, radius, Style::filled(colour));
    sketch.label(text, if is_above { Place::left_of(head) } else { Place::right_of(head) });
}
