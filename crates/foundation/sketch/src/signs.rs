//! Icons that mean the same in every topic, such as a padlock or a heart, and a tally of votes. The
//! numbers in an icon's code are fractions of its size.

use crate::sizes::{MEDIUM, THICK, THIN};
use crate::{Area, Em, Path, Place, Point, Sketch, Style, Text};
use draw::scene::{Ink, Token};

/// The votes for a leader, a failover or a read.
#[derive(Clone, Copy, Debug)]
pub struct Tally<'a> {
    /// The number of voters.
    pub seats: usize,
    /// How many votes win, usually a majority.
    pub needed: usize,
    pub yes: usize,
    pub no: usize,
    /// A letter for each voter that has said yes. It may be empty.
    pub letters: &'a str,
    pub colour: Token,
}

/// The room for the vertical bar that shows in a tally how many votes are needed.
const MAJORITY_BAR: Em = Em(0.4);
/// The height of a tally inside a line of text.
const TALLY_IN_LINE: Em = Em(0.95);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shackle {
    Closed,
    Open,
}

impl Sketch {
    pub fn padlock(&mut self, area: Area, colour: Token, shackle: Shackle) {
        let sign = area.fitted(1.0);
        let body = Area::between(sign.point(0.1, 0.41), sign.point(0.9, 0.99));
        let bow = Area::between(sign.point(0.26, 0.04), sign.point(0.74, 0.52));
        let bow = if shackle == Shackle::Open { bow.moved(0.44 * sign.w, 0.0) } else { bow };
        // The shackle is half a circle, with a straight leg down to the body on each side.
        let legs = bow.in_row(body);
        let outline = Path::at(legs.top_left()).arc(bow, -0.25, 0.25).line_to(legs.top_right());
        self.path(&outline, Style::line(colour, (0.11 * sign.w).max(THIN)));
        self.rect(body, 0.12 * sign.w, Style::filled(colour));
        let keyhole_radius = 0.09 * sign.w;
        self.circle(body.middle(), keyhole_radius, Style::filled(Token::Card));
    }

    /// Draws a smartphone that fills the area, and returns the area of its screen.
    pub fn phone(&mut self, area: Area, colour: Token) -> Area {
        let rim = (0.08 * area.shorter_side()).min(self.space.medium);
        self.rect(area, 2.0 * rim, Style::filled(Token::Card).outlined(colour, THICK));
        self.line(
            area.point(0.38, 1.0).up(rim),
            area.point(0.62, 1.0).up(rim),
            Style::line(colour, MEDIUM),
        );
        area.padded(rim / 2.0, 1.5 * rim)
    }

    /// Crashed or lost: a cross on a disc, which can be seen on any background.
    pub fn failure_badge(&mut self, at: Point, radius: f32) {
        let at = self.badge_disc(at, radius);
        self.cross(at, radius * 0.42);
    }

    /// Paused or stalled: two bars on a disc.
    pub fn pause_badge(&mut self, at: Point, radius: f32) {
        let bars = Area::around(self.badge_disc(at, radius), 0.56 * radius, 0.84 * radius);
        let style = Style::line(Token::Red, (radius * 0.23).max(1.8));
        self.line(bars.top_left(), bars.bottom_left(), style);
        self.line(bars.top_right(), bars.bottom_right(), style);
    }

    /// Returns the disc's centre, which is moved into the picture.
    fn badge_disc(&mut self, at: Point, radius: f32) -> Point {
        let at = self.disc_inside(at, radius);
        self.circle(at, radius, Style::filled(Token::Card).outlined(Token::Red, 1.6));
        at
    }

    /// A heartbeat or a health probe.
    pub fn heart(&mut self, middle: Point, radius: f32) {
        let at = |right: f32, down: f32| middle.moved(right * radius, down * radius);
        let heart = Path::at(at(0.0, 0.95))
            .curve_to(at(-1.45, -0.1), at(-0.75, -1.3), at(0.0, -0.45))
            .curve_to(at(0.75, -1.3), at(1.45, -0.1), at(0.0, 0.95));
        self.path(&heart.close(), Style::filled(Token::Ink).outlined(Token::Card, 1.2));
    }

    /// A key, such as a session or an idempotency key.
    pub fn key(&mut self, middle: Point, length: f32, colour: Token) {
        let style = Style::line(colour, (0.11 * length).max(1.3));
        let at = |right: f32, down: f32| middle.moved(right * length, down * length);
        self.circle(at(-0.28, 0.0), 0.19 * length, style);
        let shaft = Path::through([at(-0.09, 0.0), at(0.46, 0.0), at(0.46, 0.22)]);
        self.path(&shaft.jump_to(at(0.24, 0.0)).line_to(at(0.24, 0.18)), style);
    }

    /// A magnifying glass, which means a search, `size` high.
    pub fn magnifier(&mut self, middle: Point, size: f32) {
        let area = Area::around(middle, size, size);
        let style = Style::line(Token::Soft, 1.6);
        self.circle(area.point(0.4, 0.4), 0.34 * size, style);
        self.line(area.point(0.64, 0.64), area.point(0.96, 0.96), style);
    }

    /// The area of a tally inside a line of text, which begins at a point.
    pub fn tally_area(&self, left: Point, seats: usize) -> Area {
        let h = TALLY_IN_LINE * self.em;
        let w = seats as f32 * h + MAJORITY_BAR * self.em;
        Area::around(left.right(w / 2.0), w, h)
    }

    /// Draws a row of circles, one seat for each voter, with a bar after the last seat that is
    /// needed to win. Votes fill the seats from the left, and refusals cross them out from the
    /// right. Labels avoid it.
    pub fn tally(&mut self, area: Area, Tally { seats, needed, yes, no, letters, colour }: Tally) {
        let bar_width = MAJORITY_BAR * self.em;
        let seat_width = ((area.w - bar_width) / seats.max(1) as f32).min(area.h + 1.0);
        let area = self.inside(area.narrowed_to(seat_width * seats as f32 + bar_width));
        let radius = seat_width / 2.0 - 1.0;

        for seat in 0..seats {
            let after_bar = if seat >= needed { bar_width } else { 0.0 };
            let centre = area.left_middle().right(seat_width * (seat as f32 + 0.5) + after_bar);
            if seat < yes {
                self.circle(centre, radius, Style::filled(colour));
                let letter = letters.get(seat..=seat).unwrap_or_default();
                let text = Text::name(letter).small().ink(colour.text_on()).optional();
                self.label(text, Place::inside(Area::of_disc(centre, 0.7 * radius)));
            } else {
                let empty_seat = Style::filled(Token::Card).outlined(Token::Soft, 1.2);
                self.circle(centre, radius - 0.6, empty_seat);
                let has_refused = seat + no >= seats;
                if has_refused {
                    self.cross(centre, radius * 0.45);
                }
            }
        }

        let bar_top = area.top_left().moved(seat_width * needed as f32 + bar_width / 2.0, -1.0);
        self.line(bar_top, bar_top.down(area.h + 2.0), Style::line(Token::Ink, 1.8));
        self.keep_clear(area.inset(2.0));
    }

    /// The water between two regions, as a band with two wavy edges. They are at the top and the
    /// bottom of a wide area, and at the sides of any other.
    pub fn ocean(&mut self, area: Area) {
        const WAVE_LENGTH: Em = Em(2.4);
        const MAX_AMPLITUDE: Em = Em(0.22);

        // The band is built horizontally. For a vertical one, x and y are swapped before and after.
        let is_wide = area.w > 2.0 * area.h;
        let oriented = |point: Point| if is_wide { point } else { Point::new(point.y, point.x) };
        let band = Area::between(oriented(area.top_left()), oriented(area.bottom_right()));

        // Each wave takes two steps: to its crest and to its trough.
        let steps = 2 * (band.w / (WAVE_LENGTH * self.em)).max(1.0) as u32;
        let amplitude = (0.12 * band.h).min(MAX_AMPLITUDE * self.em);
        let wave_point = |step: u32, y: f32| {
            let x = band.x + band.w * (step as f32 / steps as f32);
            Point::new(x, if step.is_multiple_of(2) { y + amplitude } else { y - amplitude })
        };

        // Go right along the upper edge, and back along the lower one.
        let top = band.y + 1.5 * amplitude;
        let bottom = band.bottom() - amplitude;
        let mut water = Path::at(wave_point(0, top));
        for step in 1..=steps {
            water = water.sweep_to(wave_point(step, top));
        }
        water = water.line_to(wave_point(steps, bottom));
        for step in (0..steps).rev() {
            water = water.sweep_to(wave_point(step, bottom));
        }
        self.path(&water.close().mapped(&oriented), Style::filled(Ink::with_alpha(Token::Sky, 50)));
    }
}
