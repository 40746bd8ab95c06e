//! Draws the token bucket: tokens come down a pipe and drip into a bucket. What does not fit
//! spills.

use super::pail::{Pail, Pipe};
use super::{Detail, Joints};
use crate::picture::counter::CounterView;
use crate::picture::glow;
use crate::picture::marks::{self, TOKEN_COLOUR};
use crate::subjects::TOKENS;
use draw::motion::lerp;
use explainer::words::duration;
use sim::{MS, Micros, SECOND, decimal};
use sketch::sizes::{LINE_HEIGHT, THIN};
use sketch::{Area, Em, Place, Point, Sketch, Style, Text, faded};

/// How long a token falls from the tap into the bucket, at most.
const FALL: Micros = 180 * MS;
/// Tokens that follow each other faster than this are drawn as a stream.
const FASTEST_DRIP: Micros = 80 * MS;
const TOKENS_IN_PIPE: f32 = 3.0;
const HOLE: f32 = 0.19;
/// In radii of a token.
const GLOW_RADIUS: f32 = 1.3;

pub fn draw(sketch: &mut Sketch, area: Area, counter: &CounterView, detail: Detail) -> Joints {
    let pail = Pail::new(area, counter.capacity, sketch.em);
    let pipe = pail.pipe_from(&[pail.inlet]);
    pail.draw_pipe(sketch, &pipe);
    pail.draw(sketch, HOLE);
    if let Some(ink) = glow::ink(sketch, TOKENS) {
        sketch.path(&pipe.route, Style::line(ink, pipe.width));
        sketch.dots(
            (0..counter.left).map(|token| pail.place(token)),
            GLOW_RADIUS * pail.radius,
            ink,
        );
    }
    pail.fill(sketch, counter.left, TOKEN_COLOUR, &|sketch, at| {
        marks::coin(sketch, at, pail.radius, 255)
    });
    pail.label(sketch, area, counter, detail);

    if counter.interval() < FASTEST_DRIP {
        draw_stream(sketch, &pail, &pipe, counter);
    } else {
        draw_drips(sketch, &pail, &pipe, counter);
    }
    if counter.surplus >= 1.0 {
        draw_spill(sketch, &pail, &pipe, area, counter);
    }
    if detail == Detail::Labelled {
        label_refill(sketch, &pail, area, counter);
    }
    let focus =
        if counter.used() == 0 { pail.brim_start() } else { pail.place(0).down(pail.radius) };
    Joints { outlet: pail.spout, focus, top: pail.shoulder() }
}

/// How far the next token has come since the last one landed, up to 1.
fn drip_phase(counter: &CounterView) -> f32 {
    let phase = (counter.surplus - counter.surplus.floor()) as f32;
    // When a request finds the bucket full, the refill begins anew. The tokens in the pipe then
    // change their pace for one interval, so that they do not jump.
    // (`wasted_refill` is how far the next token had come by then, in per cent.)
    let head_start =
        match counter.verdicts(counter.interval() - 1).find_map(|verdict| verdict.wasted_refill) {
            Some(percent @ ..=50) => f32::from(percent) / 100.0,
            Some(percent) => f32::from(percent) / 100.0 - 1.0,
            None => 0.0,
        };
    lerp(head_start, 1.0, phase)
}

/// Where the next token lands. In a full bucket, that is the rim.
fn landing(pail: &Pail, counter: &CounterView) -> Point {
    if counter.used() == 0 { pail.body.top_middle() } else { pail.place(counter.left) }
}

/// Single tokens: some in the pipe, and perhaps one that falls from the tap.
fn draw_drips(sketch: &mut Sketch, pail: &Pail, pipe: &Pipe, counter: &CounterView) {
    /// As a share of the time between two tokens.
    const MAX_FALL_SHARE: f32 = 0.45;
    let fall = (FALL as f32 / counter.interval() as f32).min(MAX_FALL_SHARE);
    let phase = drip_phase(counter);
    let radius = pipe.load_radius();
    for token in 0..=TOKENS_IN_PIPE as u32 {
        let intervals_to_tap = token as f32 + 1.0 - phase - fall;
        if intervals_to_tap < 0.0 {
            let fallen = -intervals_to_tap / fall;
            let to = landing(pail, counter);
            let at =
                Point::new(lerp(pail.tap.x, to.x, fallen * fallen), lerp(pail.tap.y, to.y, fallen));
            let landed_radius = if counter.used() == 0 { radius } else { pail.radius.max(radius) };
            marks::coin(sketch, at, lerp(radius, landed_radius, fallen * fallen), 255);
        } else if intervals_to_tap <= TOKENS_IN_PIPE {
            let at = pipe.route.point_at(1.0 - intervals_to_tap / TOKENS_IN_PIPE);
            // A token grows out of the pipe's open end.
            marks::coin(sketch, at, radius.min(at.x - pail.inlet.x), 255);
        }
    }
}

/// A stream of small tokens, for a rate that is too high to follow each.
fn draw_stream(sketch: &mut Sketch, pail: &Pail, pipe: &Pipe, counter: &CounterView) {
    const IN_PIPE: u32 = 24;
    const FALLING: u32 = 6;
    let phase = (counter.now % FASTEST_DRIP) as f32 / FASTEST_DRIP as f32;
    let radius = pipe.load_radius() / 2.0;
    let in_pipe =
        (0..IN_PIPE).map(|token| pipe.route.point_at((token as f32 + phase) / IN_PIPE as f32));
    let surface = Point { x: pail.tap.x, ..landing(pail, counter) };
    let falling =
        (0..FALLING).map(|token| pail.tap.along(surface, (token as f32 + phase) / FALLING as f32));
    sketch.dots(
        in_pipe.filter(|at| at.x >= pail.inlet.x + radius).chain(falling),
        radius,
        TOKEN_COLOUR,
    );
}

/// A token that bounces off the full bucket, and fades.
fn draw_spill(sketch: &mut Sketch, pail: &Pail, pipe: &Pipe, area: Area, counter: &CounterView) {
    const FLIGHT: Micros = 500 * MS;
    const LAST_ALPHA: f32 = 70.0;
    let route = pail.spill_route(area);
    sketch.path(&route, Style::line(faded(TOKEN_COLOUR), THIN).dashed());
    let flown = match counter.interval() {
        ..FASTEST_DRIP => (counter.now % FLIGHT) as f32 / FLIGHT as f32,
        interval => counter.surplus.fract() as f32 * (interval as f32 / FLIGHT as f32).max(1.0),
    };
    if flown < 1.0 {
        let at = sketch.disc_inside(route.point_at(flown), pipe.load_radius());
        marks::coin(sketch, at, pipe.load_radius(), lerp(255.0, LAST_ALPHA, flown) as u8);
    }
}

/// The rate under the pipe. Beside a large bucket, the time between two tokens is shown above it.
fn label_refill(sketch: &mut Sketch, pail: &Pail, area: Area, counter: &CounterView) {
    const MIN_WIDTH_WITH_INTERVAL: Em = Em(13.0);
    const MIN_HEIGHT_WITH_INTERVAL: Em = Em(8.0);
    const MOST_LINES: f32 = 3.0;
    let em = sketch.em;
    let line = LINE_HEIGHT * em;
    let interval = counter.interval();
    let under_pipe = Point::new(area.x, pail.inlet.y + pail.pipe_width / 2.0 + sketch.space.medium);
    let mut room = Area::between(under_pipe, pail.body.bottom_left().left(sketch.space.small));
    if room.w >= MIN_WIDTH_WITH_INTERVAL * em
        && pail.body.h >= MIN_HEIGHT_WITH_INTERVAL * em
        && interval >= FASTEST_DRIP
    {
        let spacing = (pail.tap.x - pail.inlet.x + pail.tap.y - pail.inlet.y) / TOKENS_IN_PIPE;
        let row = Area { x: area.x + em, w: spacing, ..room.top_part(em) };
        marks::dimension(sketch, row, Text::soft(&duration(interval)).optional());
        (_, room) = room.split_top(line + sketch.space.small);
    }
    let rate = if interval <= SECOND {
        let tokens = decimal::trimmed(SECOND as f64 / interval as f64, 1);
        let noun = if tokens == "1" { "token" } else { "tokens" };
        Text::soft(&format!("{tokens} {noun} a second")).or(&format!("{tokens}/s"))
    } else {
        Text::soft(&format!("1 token every {}", duration(interval)))
            .or(&format!("1 in {}", duration(interval)))
    };
    let text = Text::name("Refill").over(rate).wrapping();
    sketch.label(text, Place::aligned_in(room.top_part(MOST_LINES * line), 0.0, 0.0));
}
