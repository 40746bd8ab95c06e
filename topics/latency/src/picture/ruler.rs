//! The picture of the guessing lesson: a logarithmic ruler from 1 ns to 1 s. Each number that the
//! reader has guessed gets a *flag*: a pole at its time, with a dot and a name.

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
const MAX_ROW_HEIGHT: Em = Em(2.4);
/// Flags of shorter times are drawn below the ruler and the others above it, so that no pole
/// crosses a name.
const FIRST_ABOVE_NS: f64 = 1e5;
const ROWS_ABOVE: f32 = 6.0;
const ROWS_BELOW: f32 = 4.0;

pub fn scene(frame: Frame) -> Scene {
    let mut sketch = Sketch::new(frame.view);
    let (long, short): (Vec<_>, Vec<_>) =
        flagged_numbers(frame).partition(|(_, entry)| entry.ns >= FIRST_ABOVE_NS);
    let rows_above = if long.is_empty() { 1.0 } else { ROWS_ABOVE };
    let rows = |count: f32| Track::share(count).at_most(MAX_ROW_HEIGHT * sketch.em * count);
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

/// The numbers that get a flag, with their indices in `NUMBERS`, the shortest first: the L1 cache
/// and memory as landmarks, those that were asked before, and the current one once it is revealed.
fn flagged_numbers(frame: Frame) -> impl Iterator<Item = (usize, Number)> {
    let question_index = |number_index: usize| {
        ASKED
            .iter()
            .position(|key| NUMBERS.get(number_index).is_some_and(|entry| entry.key == *key))
    };
    let current = frame.number();
    let is_flagged = move |number_index: &usize| {
        if *number_index == current {
            return frame.world.is_revealed(current);
        }
        [L1, MEMORY].contains(number_index)
            || (question_index(*number_index).is_some()
                && question_index(*number_index) < question_index(current))
    };
    frame
        .world
        .setup
        .order
        .iter()
        .copied()
        .filter(is_flagged)
        .filter_map(move |number_index| Some((number_index, frame.world.number(number_index)?)))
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

/// Names the current number, and either asks for it or gives the range of its sources.
fn draw_note(sketch: &mut Sketch, area: Area, frame: Frame) {
    let number_index = frame.number();
    let Some(entry) = NUMBERS.get(number_index) else { return };
    let (least, most) = entry.range();
    let rest = if !frame.world.is_revealed(number_index) {
        sketch.hit_area(area, number(number_index), entry.name);
        "Where on the ruler does it belong?".into()
    } else if least < most {
        format!("Sources say {} to {}.", time(least), time(most))
    } else {
        format!("The sources agree on {}.", time(entry.ns))
    };
    let head = Text::note(entry.name).or(Trip::of(number_index).name).bold();
    sketch.label(head.over(Text::note(&rest).optional()), Place::left_in(area));
}

/// Draws a pole from the ruler to `row`. The current number's pole grows out of a band that spans
/// the times of its sources.
fn draw_flag(
    sketch: &mut Sketch,
    frame: Frame,
    (number_index, entry): (usize, Number),
    ruler: Area,
    row: Area,
) {
    let trip = Trip::of(number_index);
    let colour = trip.site.colour();
    let is_above = row.y < ruler.y;
    let is_current = number_index == frame.number();
    let foot = Point::new(x_of(ruler, entry.ns), if is_above { ruler.y } else { ruler.bottom() });
    let tip = Point::new(foot.x, row.middle().y);

    let radius = DOT_RADIUS * sketch.em;
    let name =
        if sketch.size == Size::Phone && sketch.width_of(&Text::new(entry.name)) > row.w / 4.0 {
            trip.name
        } else {
            entry.name
        };
    let head = Area::of_disc(tip, radius);
    sketch.hit_area(head, number(number_index), entry.name);

    let text = if is_current {
        let (least, most) = entry.range();
        let sources = Area::between(
            Point { x: x_of(ruler, least), ..foot },
            Point { x: x_of(ruler, most), ..foot },
        );
        sketch.rect(sources.grown(radius), radius, Style::filled(faded(colour)));
        let grown =
            between(frame.at, frame.world.selected_at, frame.world.selected_at + GROWTH_TIME);
        sketch.line(foot, foot.along(tip, grown), Style::line(colour, THICK));
        let words = |name: &str| format!("{name}: {}", time(entry.ns));
        Text::tag(&words(name), Look::Tinted(colour)).or(&words(trip.name))
    } else {
        sketch.line(foot, tip, Style::line(faded(colour), THIN));
        Text::soft(name).or(trip.name).then(Text::name(&time(entry.ns)).small())
    };
    sketch.circle(tip, radius, Style::filled(colour));
    sketch.label(text, if is_above { Place::left_of(head) } else { Place::right_of(head) });
}
