//! Draws the leaky bucket: requests pour into a bucket, wait there, and leak out of its hole at an
//! even pace.

use super::pail::{Pail, Pipe};
use super::{Detail, Joints};
use crate::picture::counter::CounterView;
use crate::picture::marks::{self, user_colour};
use draw::motion::{between, lerp};
use draw::scene::Token;
use sim::{MS, Micros};
use sketch::sizes::{MEDIUM, THIN};
use sketch::{Area, Path, Point, Sketch, Style, tint};

/// How long a request is seen pouring in, or spilling over.
const SPLASH: Micros = 700 * MS;
const MOST_SPILLED: usize = 6;
const HOLE: f32 = 0.07;
/// From the middle of the highest drop to the surface, in radii.
const SURFACE_OVER_DROP: f32 = 1.2;

pub fn draw(sketch: &mut Sketch, area: Area, counter: &CounterView, detail: Detail) -> Joints {
    let pail = Pail::new(area, counter.capacity, sketch.em);
    let colour = user_colour(counter.user);
    let waiting = counter.used();
    let pipe = pail.pipe_from(&[short_inlet(&pail)]);
    pail.draw_pipe(sketch, &pipe);
    pail.draw(sketch, HOLE);
    if let Some(top) = waiting.checked_sub(1) {
        pail.flood(
            sketch,
            pail.place(top).y - SURFACE_OVER_DROP * pail.radius,
            Style::filled(tint(colour)),
        );
    }
    pail.fill(sketch, waiting, colour, &|sketch, at| marks::drop(sketch, at, pail.radius, colour));
    pail.label(sketch, area, counter, detail);
    draw_splash(sketch, &pail, &pipe, area, counter);
    if waiting > 0 {
        draw_swelling_drop(sketch, &pail, counter);
    }
    Joints {
        outlet: pail.spout,
        focus: pail.spout.left(HOLE * pail.body.w / 2.0),
        top: pail.shoulder(),
    }
}

/// The next drop swells in the hole until its time has come.
fn draw_swelling_drop(sketch: &mut Sketch, pail: &Pail, counter: &CounterView) {
    // The fraction of the interval that has passed since the last request left.
    let ripeness = (counter.surplus - counter.surplus.floor()) as f32;
    let radius = pail.body.h * lerp(0.03, 0.075, ripeness);
    marks::drop(sketch, pail.spout.up(radius / 3.0), radius, user_colour(counter.user));
}

/// Where the bucket's own piece of pipe begins.
fn short_inlet(pail: &Pail) -> Point {
    Point::new(pail.body.x, pail.inlet.y)
}

/// Draws the pipe that leads from a user up to the bucket in `area`. Returns it with the bucket's
/// own piece.
pub fn draw_inlet(sketch: &mut Sketch, area: Area, counter: &CounterView, from: Point) -> Pipe {
    let pail = Pail::new(area, counter.capacity, sketch.em);
    let corner = Point::new(from.x, pail.inlet.y);
    sketch.pipe(
        &Path::rounded(&[from, corner, short_inlet(&pail).right(1.0)], pail.pipe_width),
        pail.pipe_width,
    );
    pail.pipe_from(&[from, corner])
}

/// The latest requests: a jet from the tap for those that were admitted, and a spill for those that
/// were not.
fn draw_splash(sketch: &mut Sketch, pail: &Pail, pipe: &Pipe, area: Area, counter: &CounterView) {
    let radius = pipe.load_radius();
    if counter.verdicts(SPLASH / 2).any(|verdict| verdict.refusal.is_none()) {
        let surface =
            Point::new(pail.tap.x, pail.place(counter.used().saturating_sub(1)).y - pail.radius);
        sketch.line(
            pail.tap.down(radius / 2.0),
            surface,
            Style::line(user_colour(counter.user), MEDIUM).dashed(),
        );
    }
    let route = pail.spill_route(area);
    let spilled = counter.verdicts(SPLASH).filter(|verdict| verdict.refusal.is_some());
    for (nth, verdict) in spilled.take(MOST_SPILLED).enumerate() {
        if nth == 0 {
            sketch.path(&route, Style::line(Token::Red, THIN).dashed());
        }
        let at = route.point_at(between(counter.now, verdict.at, verdict.at + SPLASH));
        marks::drop(sketch, sketch.disc_inside(at, radius), radius, Token::Red);
    }
}
