//! Small signs, and shapes that show a time or a quantity.

use crate::sizes::MEDIUM;
use crate::{Area, Path, Point, Sketch, Style, WIRE};
use draw::scene::{Ink, Layer, Token};

impl Sketch {
    /// Failed, lost or refused.
    pub fn cross(&mut self, at: Point, arm: f32) {
        self.path(
            &Path::default().with_cross(at, arm),
            Style::line(Token::Red, (arm * 0.4).clamp(1.5, 3.5)),
        );
    }

    /// Succeeded.
    pub fn tick(&mut self, at: Point, arm: f32) {
        let path =
            Path::in_area(Area::of_disc(at, arm), &[(0.0, 0.5), (0.35, 0.875), (1.05, 0.075)]);
        self.path(&path, Style::line(Token::Green, (arm * 0.4).clamp(1.5, 3.5)));
    }

    /// The direction of a flow. `heading` is in turns, clockwise from up.
    pub fn chevron(&mut self, at: Point, arm: f32, heading: f32, ink: impl Into<Ink>) {
        let up =
            Path::in_area(Area::around(at, 2.0 * arm, arm), &[(0.0, 1.0), (0.5, 0.0), (1.0, 1.0)]);
        self.path(&up.rotated(at, heading), Style::line(ink, MEDIUM));
    }

    pub fn arrow(&mut self, from: Point, to: Point, style: Style) {
        if from.distance_to(to) > 1.0 {
            let neck = to.towards(from, style.arrow_head_length().min(from.distance_to(to)));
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

    fn arrow_head(&mut self, neck: Point, tip: Point, style: Style) {
        let Some(stroke) = style.stroke else { return };
        let side =
            |turn: f32| neck.on_circle(0.45 * neck.distance_to(tip), neck.turn_to(tip) + turn);
        self.path(
            &Path::through([tip, side(-0.25), side(0.25)]).close(),
            Style::filled(stroke.ink),
        );
    }

    /// A cut in the network.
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

    /// A pipe along a route, in which things wait or travel.
    pub fn pipe(&mut self, route: &Path, width: f32) {
        self.path(route, Style::line(WIRE, width + 3.0));
        self.path(route, Style::line(Token::Wash, width));
    }

    /// Fills an area with `count` dots, row by row from the bottom, so that the pile's size shows
    /// the number. The dots are as large as `capacity` of them can be, up to `largest`; give piles
    /// that are compared the same capacity. Where single dots would be too small, the area is
    /// filled to the same level.
    pub fn pile(
        &mut self,
        area: Area,
        count: usize,
        capacity: usize,
        largest: f32,
        ink: impl Into<Ink>,
    ) {
        const SMALLEST_STEP: f32 = 3.0;
        let capacity = capacity.max(count).max(1);
        let fit = |step: f32| (area.w / step) as usize * (area.h / step) as usize;
        let mut step = 2.3 * largest;
        while step >= SMALLEST_STEP && fit(step) < capacity {
            step *= 0.94;
        }
        if count == 0 {
            return;
        }
        if step < SMALLEST_STEP {
            let level = area.bottom_part((area.h * count as f32 / capacity as f32).max(1.0));
            return self.rect(level, 2.0, Style::filled(ink));
        }
        let columns = ((area.w / step) as usize).max(1);
        let first = area.bottom_middle().moved(-step * (columns - 1) as f32 / 2.0, -step / 2.0);
        let place = |dot: usize| {
            first.right(step * (dot % columns) as f32).up(step * (dot / columns) as f32)
        };
        self.dots((0..count).map(place), step / 2.3, ink);
    }
}
