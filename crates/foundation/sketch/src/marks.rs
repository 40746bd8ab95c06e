//! Small symbols such as crosses and arrows, and shapes that show a time or a quantity. Lengths are
//! in pixels, and a symbol's `arm` is the distance from its middle to its side.

use crate::sizes::MEDIUM;
use crate::{Area, Path, Point, Sketch, Style, WIRE};
use draw::scene::{Ink, Layer, Token};

/// The line of a cross or a tick, which is wider in a larger one.
fn mark_style(colour: Token, arm: f32) -> Style {
    Style::line(colour, (arm * 0.4).clamp(1.5, 3.5))
}

impl Sketch {
    /// A red cross, which means failed, lost or refused.
    pub fn cross(&mut self, at: Point, arm: f32) {
        self.path(&Path::default().with_cross(at, arm), mark_style(Token::Red, arm));
    }

    /// A green tick, which means succeeded.
    pub fn tick(&mut self, at: Point, arm: f32) {
        let path =
            Path::in_area(Area::of_disc(at, arm), &[(0.0, 0.5), (0.35, 0.875), (1.05, 0.075)]);
        self.path(&path, mark_style(Token::Green, arm));
    }

    /// A “^” that shows the direction of a flow. `heading` is in turns, clockwise from up.
    pub fn chevron(&mut self, at: Point, arm: f32, heading: f32, ink: impl Into<Ink>) {
        let area = Area::around(at, 2.0 * arm, arm);
        let pointing_up = Path::in_area(area, &[(0.0, 1.0), (0.5, 0.0), (1.0, 1.0)]);
        self.path(&pointing_up.rotated(at, heading), Style::line(ink, MEDIUM));
    }

    /// A straight arrow. It is not drawn if it is no longer than a pixel.
    pub fn arrow(&mut self, from: Point, to: Point, style: Style) {
        let length = from.distance_to(to);
        if length > 1.0 {
            let neck = to.towards(from, style.arrow_head_length().min(length));
            self.line(from, neck, style);
            self.arrow_head(neck, to, style);
        }
    }

    /// An arrow along a route, with its tip at the route's end.
    pub fn arrow_along(&mut self, route: &Path, style: Style) {
        let Some([before, tip]) = route.arrival() else { return };
        let neck = tip.towards(before, style.arrow_head_length());
        self.path(&route.ending_at(neck), style);
        self.arrow_head(neck, tip, style);
    }

    /// A filled triangle, whose base has its middle at `neck`.
    fn arrow_head(&mut self, neck: Point, tip: Point, style: Style) {
        let Some(stroke) = style.stroke else { return };
        let half_width = 0.45 * neck.distance_to(tip);
        let heading = neck.turn_to(tip);
        let left = neck.on_circle(half_width, heading - 0.25);
        let right = neck.on_circle(half_width, heading + 0.25);
        self.path(&Path::through([tip, left, right]).close(), Style::filled(stroke.ink));
    }

    /// A red zigzag line, which means a cut in the network.
    pub fn zigzag(&mut self, from: Point, to: Point) {
        let teeth = (from.distance_to(to) / 6.0).max(2.0) as u32;
        let across = from.turn_to(to) + 0.25;
        let corner = |tooth: u32| {
            let swing = if tooth.is_multiple_of(2) { 2.5 } else { -2.5 };
            from.along(to, tooth as f32 / teeth as f32).on_circle(swing, across)
        };
        self.path(&Path::through((0..=teeth).map(corner)), Style::line(Token::Red, 1.6));
    }

    /// Fills an area with slanted lines, `step` pixels apart.
    pub fn hatch(&mut self, area: Area, step: f32, style: Style) {
        let Some(stroke) = style.stroke else { return };
        let mut lines = Layer::default();
        draw::pen::hatch(&mut lines, &area.into(), step.max(1.0), stroke);
        self.items.extend(lines.items);
    }

    /// A timer. `left` is the share of its time that is still to run, from 1 down to 0.
    pub fn timer_ring(&mut self, centre: Point, radius: f32, left: f32, colour: Token) {
        let width = (radius * 0.14).clamp(2.5, 6.0);
        self.circle(centre, radius - width / 2.0, Style::line(Token::Line, width));
        self.sector(centre, radius - width..radius, 0.0..left.min(1.0), colour.into());
    }

    /// A bar that is filled to a share, from 0 to 1.
    pub fn meter(&mut self, area: Area, share: f32, colour: Token) {
        self.rect(area, area.h, Style::filled(Token::Line));
        if share > 0.0 {
            self.rect(area.left_part(area.w * share), area.h, Style::filled(colour));
        }
    }

    /// An open tray for what is put aside, such as dead letters.
    pub fn tray(&mut self, area: Area) {
        let slope = (area.h * 0.2).min(area.w / 4.0);
        let corners = [
            area.top_left(),
            area.bottom_left().right(slope),
            area.bottom_right().left(slope),
            area.top_right(),
        ];
        self.path(
            &Path::rounded(&corners, 6.0),
            Style::filled(Token::Wash).outlined(Token::Soft, 2.0),
        );
    }

    /// A pipe along a route, in which messages wait or travel.
    pub fn pipe(&mut self, route: &Path, width: f32) {
        self.path(route, Style::line(WIRE, width + 3.0));
        self.path(route, Style::line(Token::Wash, width));
    }

    /// Fills an area with `count` dots, row by row from the bottom, so that the pile's size shows
    /// the number. The dots are as large as `capacity` of them can be, up to `largest_radius`; give
    /// piles that are compared the same capacity. Where single dots would be too small, the area
    /// is filled to the same level.
    pub fn pile(
        &mut self,
        area: Area,
        count: usize,
        capacity: usize,
        largest_radius: f32,
        ink: impl Into<Ink>,
    ) {
        // The spacing is the distance between the centres of neighbouring dots.
        const SPACING_PER_RADIUS: f32 = 2.3;
        const MIN_SPACING: f32 = 3.0;

        if count == 0 {
            return;
        }
        let capacity = capacity.max(count);
        let dots_that_fit =
            |spacing: f32| (area.w / spacing) as usize * (area.h / spacing) as usize;
        let mut spacing = SPACING_PER_RADIUS * largest_radius;
        while spacing >= MIN_SPACING && dots_that_fit(spacing) < capacity {
            spacing *= 0.94;
        }

        if spacing < MIN_SPACING {
            let filled = area.bottom_part((area.h * count as f32 / capacity as f32).max(1.0));
            self.rect(filled, 2.0, Style::filled(ink));
            return;
        }

        let columns = ((area.w / spacing) as usize).max(1);
        let half_row = spacing * (columns - 1) as f32 / 2.0;
        let bottom_left = area.bottom_middle().moved(-half_row, -spacing / 2.0);
        let centres = (0..count).map(|dot| {
            let column = dot % columns;
            let row = dot / columns;
            bottom_left.right(spacing * column as f32).up(spacing * row as f32)
        });
        self.dots(centres, spacing / SPACING_PER_RADIUS, ink);
    }
}
