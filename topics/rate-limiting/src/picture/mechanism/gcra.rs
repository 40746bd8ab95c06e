//! Draws GCRA (the generic cell rate algorithm) as a bar that begins now and reaches into the
//! future. Each request books one block of it, and the blocks slide out to the left as time passes.
//! A flag marks their end, which is the only number stored. The red line on the right is the limit.

use super::{Detail, Joints, reading};
use crate::picture::counter::CounterView;
use crate::picture::marks::{MOST_PLACES, user_colour};
use draw::scene::Token;
use explainer::words::{duration, seconds};
use sketch::sizes::{CELL_CORNER, MEDIUM, THICK};
use sketch::{Area, Em, Path, Place, Point, Sketch, Style, Text, Track};

const MAX_WIDTH: Em = Em(44.0);
const MAX_HEIGHT: Em = Em(11.0);
const MAX_FLAG_HEIGHT: Em = Em(2.0);
const MIN_BLOCK_WIDTH_PX: f32 = 5.0;
const READING_SCALE: f32 = 1.15;

pub fn draw(sketch: &mut Sketch, area: Area, counter: &CounterView, detail: Detail) -> Joints {
    let em = sketch.em;
    let whole = area
        .padded(sketch.space.medium, 0.0)
        .narrowed_to(MAX_WIDTH * em)
        .flattened_to(MAX_HEIGHT * em);
    let words = sketch.lines(1).only_if(detail == Detail::Labelled);
    let flag = Track::rest().at_most(MAX_FLAG_HEIGHT * em);
    let [above, flag, track, overhang, below] =
        whole.rows(0.0, [words, flag, Track::share(2.8), Track::share(0.3), words]);
    let blocks = counter.deadline().saturating_sub(counter.now) as f32 / counter.interval() as f32;
    let booked = track.left_part(track.w * blocks / counter.capacity as f32);
    let pole = booked.in_row(flag).top_right();

    sketch.rect(track, CELL_CORNER * em, Style::filled(Token::Wash));
    draw_bookings(sketch, booked, track.w / counter.capacity as f32, counter, detail);
    let ends = track.padded(0.0, -overhang.h);
    sketch.line(ends.top_left(), ends.bottom_left(), Style::line(Token::Ink, MEDIUM));
    sketch.line(ends.top_right(), ends.bottom_right(), Style::line(Token::Red, MEDIUM).dashed());

    sketch.line(pole, booked.bottom_right(), Style::line(Token::Ink, MEDIUM));
    let cloth = Area {
        x: pole.x,
        y: pole.y,
        w: (0.7 * flag.h).min(area.right() - pole.x),
        h: flag.h / 2.0,
    };
    sketch.path(
        &Path::in_area(cloth, &[(0.0, 0.0), (1.0, 0.5), (0.0, 1.0)]).close(),
        Style::filled(Token::Ink),
    );
    if detail == Detail::Bare {
        return Joints { outlet: track.bottom_middle(), focus: pole, top: pole };
    }

    let stored = Text::name(&format!("tokens back at {}", seconds(counter.deadline()))).small();
    let over_flag =
        sketch.area_of(&stored, Point { x: pole.x, ..above.middle() }).moved_into(above);
    sketch.label(stored, Place::at(over_flag.middle()));
    let furthest = seconds(counter.now + counter.interval() * counter.capacity as u64);
    sketch.label(
        Text::name(&format!("now {}", seconds(counter.now))).or("now").small(),
        Place::left_in(below.column(0, 3)),
    );
    sketch.label(Text::soft(&furthest), Place::right_in(below));
    sketch.label(reading(counter, READING_SCALE), Place::inside(below));
    let top = Point::new(pole.x, above.y - THICK);
    Joints { outlet: below.bottom_middle().down(THICK), focus: top, top }
}

/// A block for each booking, counted from the flag, or one bar if they are too many.
fn draw_bookings(
    sketch: &mut Sketch,
    booked: Area,
    block_width: f32,
    counter: &CounterView,
    detail: Detail,
) {
    const GAP_SHARE: f32 = 0.03;
    let colour = user_colour(counter.user);
    let corner = CELL_CORNER * sketch.em;
    if counter.capacity > MOST_PLACES || block_width < MIN_BLOCK_WIDTH_PX {
        return sketch.rect(booked, corner, Style::filled(colour));
    }
    let mut rest = booked;
    while rest.w > 1.0 {
        let (earlier, block) = rest.split_right(block_width);
        let block = block.inset((GAP_SHARE * block_width).clamp(0.7, THICK));
        sketch.rect(block, corner, Style::filled(colour));
        if detail == Detail::Labelled && !earlier.is_empty() {
            let length = Text::name(&duration(counter.interval())).small().ink(colour.text_on());
            sketch.label(length.optional(), Place::inside(block.padded(THICK, 0.0)));
        }
        rest = earlier;
    }
}
