//! Draws requests as a cart on the road from the user to the server. Requests that arrive within
//! the same 100 ms share a cart, which has one piece of cargo for each.

use super::marks::{self, user_colour};
use crate::settings::LimiterKind;
use draw::scene::Token;
use explainer::grouped;
use sketch::sizes::THIN;
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text};

// A cart's measures, as shares of its width.
/// From its middle to a wheel.
const AXLE: f32 = 0.28;
const WHEEL_RADIUS: f32 = 0.09;
const FLOOR_HEIGHT: f32 = 0.13;
/// How much shorter the floor is than the rim, at each side.
const SLOPE: f32 = 0.08;
const USUAL_DEPTH: f32 = 0.39;
/// A small cart is up to this deep, so that its label fits.
const GREATEST_DEPTH: f32 = 0.56;
const LABEL_HEIGHT: Em = Em(1.2);

#[derive(Clone, Copy)]
pub enum Cargo {
    Tokens,
    /// Outlines of the tokens that the requests still need.
    NoTokens,
    Drops,
    Requests,
}

impl Cargo {
    /// What a cart carries until it has passed this limiter.
    pub fn before(limiter: LimiterKind) -> Cargo {
        if limiter == LimiterKind::TokenBucket { Cargo::NoTokens } else { Cargo::Requests }
    }

    pub fn after(limiter: LimiterKind) -> Cargo {
        match limiter {
            LimiterKind::TokenBucket => Cargo::Tokens,
            LimiterKind::LeakyQueue => Cargo::Drops,
            _ => Cargo::Requests,
        }
    }
}

pub struct Cart {
    pub x: f32,
    pub count: u32,
    pub look: Look,
    pub cargo: Cargo,
    /// Its label if it has one request.
    pub name: &'static str,
}

impl Cart {
    /// `ground` is the y of the road.
    pub fn draw(&self, sketch: &mut Sketch, ground: f32, width: f32, has_label: bool) {
        let foot = Point::new(self.x, ground);
        let depth = (LABEL_HEIGHT * sketch.em).max(USUAL_DEPTH * width).min(GREATEST_DEPTH * width);
        let tub = Area::around(foot.up(FLOOR_HEIGHT * width + depth / 2.0), width, depth);
        let floor = tub.padded(SLOPE * width, 0.0);
        let corners = [tub.top_left(), floor.bottom_left(), floor.bottom_right(), tub.top_right()];
        let body = Path::rounded(&corners, WHEEL_RADIUS * width).close();

        self.draw_cargo(sketch, tub.top_middle(), width);
        for wheel in [foot.left(AXLE * width), foot.right(AXLE * width)] {
            let style = Style::filled(Token::Card).outlined(self.look.colour(), THIN);
            sketch.circle(wheel.up(WHEEL_RADIUS * width), WHEEL_RADIUS * width, style);
        }
        sketch.path(&body, Style::filled(Token::Card));
        sketch.path(&body, self.look.style());
        if has_label && (self.count > 1 || !self.name.is_empty()) {
            let count = grouped(self.count.into());
            let label = if self.count > 1 {
                Text::name(&format!("×{count}")).or(&count)
            } else {
                Text::name(self.name)
            };
            let label = label.ink(self.look.text());
            sketch.label(label.shrinking().optional(), Place::inside(floor.padded(THIN, 0.0)));
        }
    }

    /// A heap with one piece for each request, up to fifteen.
    fn draw_cargo(&self, sketch: &mut Sketch, rim: Point, width: f32) {
        const MAX_BASE_WIDTH: u32 = 5;
        const HEAP_SHARE: f32 = 0.92;
        // The heights of the lowest pieces over the rim, and of a row over the next, in radii.
        const BOTTOM_ROW_LIFT: f32 = 0.7;
        const ROW_PITCH: f32 = 1.7;
        let colour = self.look.colour();
        // The heap is a triangle. Find the shortest bottom row with which it holds all pieces.
        let base = (1..MAX_BASE_WIDTH)
            .find(|base| base * (base + 1) / 2 >= self.count)
            .unwrap_or(MAX_BASE_WIDTH);
        let pieces_across = if self.count > 2 { base + 1 } else { 2 };
        let radius = HEAP_SHARE * width / pieces_across as f32 / 2.0;
        let places = (0..base).flat_map(|row| (0..base - row).map(move |place| (row, place)));
        for (row, place) in places.take(self.count as usize) {
            let across = (2 * place + row + 1) as f32 - base as f32;
            let at =
                rim.right(radius * across).up(radius * (BOTTOM_ROW_LIFT + ROW_PITCH * row as f32));
            match self.cargo {
                Cargo::Tokens => marks::coin(sketch, at, radius, 255),
                Cargo::NoTokens => marks::empty_place(sketch, at, HEAP_SHARE * radius, colour),
                Cargo::Drops => marks::drop(sketch, at, radius, user_colour(0)),
                Cargo::Requests => {
                    sketch.circle(at.down(radius / 3.0), HEAP_SHARE * radius, Style::filled(colour))
                }
            }
        }
    }
}
