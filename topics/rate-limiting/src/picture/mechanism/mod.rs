//! How each algorithm works, drawn for one counter in an area of any size.
//!
//! A *counter* is the limiter's state for one client, and its *reading* is the number that it
//! holds, such as “7 of 10”. The drawing of an algorithm is its *mechanism*.

mod belt;
mod concurrency;
mod fixed_window;
mod gcra;
mod leaky_bucket;
mod pail;
mod sliding_window;
mod token_bucket;

use super::counter::CounterView;
use super::marks::bold_number;
use crate::settings::LimiterKind;
use draw::scene::Token;
use sketch::sizes::{THICK, THIN};
use sketch::{Area, Em, Look, Place, Point, Sketch, Style, Text};

pub use leaky_bucket::draw_inlet;
pub use pail::{Pail, Pipe};

/// A smaller mechanism has only shapes, and its reading beside them.
const MIN_LABELLED_WIDTH: Em = Em(14.0);
const MIN_LABELLED_HEIGHT: Em = Em(6.0);
const MIN_READING_WIDTH: Em = Em(2.4);
/// The width of a mechanism that is only a box.
const MAX_BOX_WIDTH: Em = Em(30.0);

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Detail {
    Labelled,
    /// Only shapes, because there is no room for words among them.
    Bare,
}

/// The points of a mechanism to which other things are joined.
#[derive(Clone, Copy)]
pub struct Joints {
    /// The lower end, from which a line leads to the barrier on the road.
    pub outlet: Point,
    /// What a note about the mechanism points at.
    pub focus: Point,
    /// A point of its outline that a line from above reaches without crossing anything.
    pub top: Point,
}

impl Joints {
    /// Where the line of a note above the mechanism should end.
    pub fn target_from_above(&self, limiter: LimiterKind) -> Point {
        if is_pail(limiter) { self.top } else { self.focus }
    }
}

pub fn draw(sketch: &mut Sketch, area: Area, counter: &CounterView) -> Joints {
    let em = sketch.em;
    if area.h >= MIN_LABELLED_HEIGHT * em && area.w >= MIN_LABELLED_WIDTH * em {
        return draw_with(sketch, area, counter, Detail::Labelled);
    }
    let (number, words) = counter.reading();
    let words = Text::soft(&words);
    let width = sketch.width_of(&words).max(MIN_READING_WIDTH * em) + sketch.space.small;
    let (shapes, mut beside) = area.split_right(width);
    if is_pail(counter.settings.limiter) {
        // A bucket does not fill the width, and its reading stays near it.
        beside.x = beside.x.min(shapes.middle().x + 0.6 * shapes.h);
    }
    sketch
        .label(bold_number(number, count_colour(counter)).over(words), Place::at(beside.middle()));
    draw_bare(sketch, shapes, counter)
}

/// Draws only the shapes.
pub fn draw_bare(sketch: &mut Sketch, area: Area, counter: &CounterView) -> Joints {
    draw_with(sketch, area, counter, Detail::Bare)
}

fn draw_with(sketch: &mut Sketch, area: Area, counter: &CounterView, detail: Detail) -> Joints {
    let draw = match counter.settings.limiter {
        LimiterKind::TokenBucket => token_bucket::draw,
        LimiterKind::LeakyQueue => leaky_bucket::draw,
        LimiterKind::Gcra => gcra::draw,
        LimiterKind::FixedWindow => fixed_window::draw_aligned,
        LimiterKind::WindowFromFirst => fixed_window::draw_from_first_request,
        LimiterKind::SlidingLog => sliding_window::draw_log,
        LimiterKind::SlidingCounter => sliding_window::draw_counter,
        LimiterKind::Concurrency => concurrency::draw,
    };
    draw(sketch, area, counter, detail)
}

/// Whether the mechanism is a bucket, which is drawn directly above the road and leaves room on
/// both sides.
pub fn is_pail(limiter: LimiterKind) -> bool {
    matches!(limiter, LimiterKind::TokenBucket | LimiterKind::LeakyQueue)
}

/// A count is red while its counter refuses.
pub fn count_colour(counter: &CounterView) -> Token {
    if counter.left == 0 { Token::Red } else { Token::Ink }
}

/// The counter's reading, such as “7 of 10”, with a number that is up to `scale` times as large as
/// ordinary text.
pub fn reading(counter: &CounterView, scale: f32) -> Text {
    let (_, words) = counter.reading();
    reading_with(counter, scale, Text::soft(&words).optional())
}

fn reading_with(counter: &CounterView, scale: f32, words: Text) -> Text {
    bold_number(counter.reading_at(counter.left), count_colour(counter))
        .scaled(scale)
        .shrinking()
        .then(words)
}

/// The size of the number at the top of a box, as a multiple of ordinary text.
fn heading_scale(sketch: &Sketch, frame: Area) -> f32 {
    const BOX_OF_ORDINARY_TEXT: Em = Em(7.0);
    (frame.h / (BOX_OF_ORDINARY_TEXT * sketch.em)).clamp(1.1, 2.4)
}

/// The box of the window or the slots that count now. A higher box has a thicker outline.
fn current_box(frame: Area) -> Style {
    const HEIGHT_PER_WIDTH_OF_LINE: f32 = 70.0;
    Look::Plain
        .style()
        .outlined(Token::Ink, (frame.h / HEIGHT_PER_WIDTH_OF_LINE).clamp(THIN, THICK))
}

/// The corner radius and the padding of a box.
fn box_margin(frame: Area) -> f32 {
    (0.055 * frame.h).max(THIN)
}
