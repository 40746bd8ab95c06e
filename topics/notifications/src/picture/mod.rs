//! The picture: for each channel a winding queue, its workers and its provider, and the phone of
//! user A. Marketing messages (*offers*) are blue price tags, a login code is an orange key, and
//! likes are pink. This file puts the picture together, and has the shapes that its modules share.

mod calls;
mod charts;
mod layout;
mod notes;
mod phone;
pub mod plan;
mod provider;
mod queue;
mod snake;
mod trays;
mod tries;

use crate::world::{Content, Job, World};
use draw::scene::{Ink, Scene, Token};
use explainer::words::number;
use explainer::{Drawing, Part, View};
use layout::{Focus, Layout};
use sim::{Micros, decimal};
use sketch::sizes::THIN;
use sketch::{Area, Em, Look, Path, Point, Size, Sketch, Style, Text};

/// The colour of batches that were ahead of a late login code, and have left the queue since.
const TRAIL: Ink = Ink::with_alpha(Token::Blue, 90);
const CODE_HEIGHT: Em = Em(1.6);

explainer::parts! {
    pub enum Extra {
        Backlog = Part::button("backlog", "Backlog over time"),
        Funnel = Part::button("funnel", "From queued to opened"),
        Trays = Part::button("trays", "Trays before a call fails").shown_first(),
        Requirements = blueprint::REQUIREMENTS,
        Estimate = blueprint::ESTIMATE,
        Map = blueprint::MAP,
        Line = Part::for_steps("line"),
        Tries = Part::for_steps("tries"),
        Backoff = Part::for_steps("backoff"),
        NoPhone = Part::for_steps("no-phone"),
    }
}

impl Drawing for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let mut sketch = Sketch::new(view);
        let layout = Layout::of(&sketch, self, &|part| view.parts.has(part));
        let mut front = None;
        for (lane, places) in self.lanes().zip(&layout.lanes) {
            trays::draw(&mut sketch, self, lane, at, places);
            if layout.focus == Focus::Backoff {
                tries::draw_backoff(&mut sketch, self, lane, places, layout.note);
                return sketch.finish();
            }

            let front_of_lane = match layout.focus {
                Focus::Tries => tries::draw(&mut sketch, self, lane, at, places),
                _ => queue::draw(&mut sketch, self, lane, at, places),
            };
            // The note may point at the first lane.
            front.get_or_insert(front_of_lane);
            if layout.focus == Focus::All {
                calls::draw_wires(&mut sketch, lane, places);
                calls::draw(&mut sketch, self, lane, at, places);
            }
            provider::draw(&mut sketch, self, lane, at, places);
            phone::draw_last_mile(&mut sketch, self, lane, at, places, layout.phone);
        }

        phone::draw(&mut sketch, self, at, layout.phone);
        if !layout.backlog.is_empty() {
            charts::draw_over_time(&mut sketch, self, at, &layout);
        }
        if !layout.funnel.is_empty() {
            charts::draw_funnel(&mut sketch, self, layout.funnel);
        }
        notes::draw(&mut sketch, self, at, &layout, front);
        sketch.finish()
    }
}

/// A number of messages in few characters: “950”, “12.5 k”, “9.85 M”.
pub fn short(messages: u64) -> String {
    match messages {
        0..10_000 => decimal::grouped(messages as i64),
        10_000..1_000_000 => {
            let decimals = if messages < 100_000 { 1 } else { 0 };
            decimal::trimmed(messages as f64 / 1e3, decimals) + "\u{a0}k"
        }
        _ => {
            let decimals = if messages < 10_000_000 { 2 } else { 1 };
            decimal::trimmed(messages as f64 / 1e6, decimals) + "\u{a0}M"
        }
    }
}

/// A label with a number of messages and a suffix. The number is abbreviated if room is short.
fn count_label(messages: u64, suffix: &str) -> Text {
    Text::new(&(number(messages) + suffix)).or(&(short(messages) + suffix)).small()
}

/// Chooses a message's label. On a small screen, the long one would cover too much of the picture.
fn label_for_size(sketch: &Sketch, long: &'static str, short: &'static str) -> &'static str {
    if sketch.size == Size::Phone { short } else { long }
}

fn colour(content: Content) -> Token {
    match content {
        Content::Offer => Token::Blue,
        Content::Code => Token::Orange,
        Content::Likes(_) => Token::Pink,
    }
}

/// Draws a single job: a batch for other users as a price tag, a login code as a key, and anything
/// else for user A as a labelled pill.
fn draw_job(sketch: &mut Sketch, at: Point, job: Job) {
    let look = Look::Solid(colour(job.content));
    let words = match job.content {
        Content::Offer if !job.is_for_a => {
            return sketch
                .path(&with_price_tag(Path::default(), at, at.right(sketch.em)), look.style());
        }
        Content::Offer => label_for_size(sketch, "A’s offer", "for A"),
        Content::Code => return draw_code(sketch, at, CODE_HEIGHT * sketch.em, look),
        Content::Likes(_) => &job.content.name(),
    };
    // A rim sets the pill off from batches of the same colour.
    sketch.message_then(at, words, look, |sketch, pill| {
        sketch.rect(sketch.inside(pill.grown(THIN / 2.0)), pill.h, Style::line(Token::Card, THIN));
    });
}

/// A login code is a key on a card.
fn draw_code(sketch: &mut Sketch, at: Point, height: f32, look: Look) {
    let card = sketch.inside(Area::around(at, 1.4 * height, height));
    sketch.card(card, height / 5.0, look);
    sketch.key(
        card.middle(),
        height,
        if matches!(look, Look::Solid(_)) { Token::Card } else { look.colour() },
    );
}

/// Adds the sign of offers to a path: a price tag with a hole, which points at `ahead` and nearly
/// reaches it.
fn with_price_tag(mut path: Path, middle: Point, ahead: Point) -> Path {
    // The corners, as distances along and across the line from `middle` to `ahead`.
    const OUTLINE: &[(f32, f32)] =
        &[(0.86, 0.0), (0.36, 0.54), (-0.78, 0.54), (-0.78, -0.54), (0.36, -0.54)];
    const HOLE: &[(f32, f32)] = &[(0.5, 0.0), (0.34, -0.16), (0.18, 0.0), (0.34, 0.16)];

    let x = ahead.x - middle.x;
    let y = ahead.y - middle.y;
    for corners in [OUTLINE, HOLE] {
        for (index, (along, aside)) in corners.iter().enumerate() {
            let corner = middle.moved(along * x - aside * y, along * y + aside * x);
            path = if index == 0 { path.jump_to(corner) } else { path.line_to(corner) };
        }
        path = path.close();
    }
    path
}

/// Draws a link to another explainer, centred on `middle`.
fn draw_link_around(sketch: &mut Sketch, middle: Point, name: &str, link: &str) {
    sketch.link_button(middle.left(sketch.link_button_area(middle, name).w / 2.0), name, link);
}
