//! Signs that mean the same in every topic.

use crate::sizes::{MEDIUM, THICK, THIN};
use crate::{Area, Em, Path, Place, Point, Sketch, Style, Text};
use draw::scene::{Ink, Token};

/// The votes for a leader, a failover or a read.
#[derive(Clone, Copy, Debug)]
pub struct Tally<'a> {
    pub seats: usize,
    /// How many votes win, usually a majority.
    pub needed: usize,
    pub yes: usize,
    pub no: usize,
    /// A letter for each voter that has said yes. It may be empty.
    pub letters: &'a str,
    pub colour: Token,
}

/// The room for the bar of a tally.
const MAJORITY_BAR: Em = Em(0.4);
/// The height of a tally that stands in a line of text.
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
        let legs = bow.in_row(body);
        let outline = Path::at(legs.top_left()).arc(bow, -0.25, 0.25).line_to(legs.top_right());
        self.path(&outline, Style::line(colour, (0.11 * sign.w).max(THIN)));
        self.rect(body, 0.12 * sign.w, Style::filled(colour));
        self.circle(body.middle(), 0.09 * sign.w, Style::filled(Token::Card));
    }

    /// Returns the phone's screen.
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

    /// Crashed or lost: a cross on a disc, which can be seen on any ground.
    pub fn failure_badge(&mut self, at: Point, radius: f32) {
        let at = self.badge_disc(at, radius);
        self.cross(at, radius * 0.42);
    }

    /// Paused or stalled.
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

    /// The sign of a search, `size` high.
    pub fn magnifier(&mut self, middle: Point, size: f32) {
        let area = Area::around(middle, size, size);
        let style = Style::line(Token::Soft, 1.6);
        self.circle(area.point(0.4, 0.4), 0.34 * size, style);
        self.line(area.point(0.64, 0.64), area.point(0.96, 0.96), style);
    }

    /// The area of a tally that stands in a line of text, and begins at a point.
    pub fn tally_area(&self, left: Point, seats: usize) -> Area {
        let h = TALLY_IN_LINE * self.em;
        let w = seats as f32 * h + MAJORITY_BAR * self.em;
        Area::around(left.right(w / 2.0), w, h)
    }

    /// A seat for each voter, and a bar behind the last seat that is needed. Votes fill the seats
    /// from the left, and refusals from the right. Labels keep out of it.
    pub fn tally(&mut self, area: Area, Tally { seats, needed, yes, no, letters, colour }: Tally) {
        let bar_width = MAJORITY_BAR * self.em;
        let pitch = ((area.w - bar_width) / seats.max(1) as f32).min(area.h + 1.0);
        let area = self.inside(area.narrowed_to(pitch * seats as f32 + bar_width));
        let radius = pitch / 2.0 - 1.0;
        for seat in 0..seats {
            let after_bar = if seat >= needed { bar_width } else { 0.0 };
            let centre = area.left_middle().right(pitch * (seat as f32 + 0.5) + after_bar);
            if seat < yes {
                self.circle(centre, radius, Style::filled(colour));
                let letter = Text::name(letters.get(seat..=seat).unwrap_or_default())
                    .small()
                    .ink(colour.text_on());
                self.label(letter.optional(), Place::inside(Area::of_disc(centre, 0.7 * radius)));
                continue;
            }
            self.circle(
                centre,
                radius - 0.6,
                Style::filled(Token::Card).outlined(Token::Soft, 1.2),
            );
            if seat + no >= seats {
                self.cross(centre, radius * 0.45);
            }
        }
        let bar = area.top_left().moved(pitch * needed as f32 + bar_width / 2.0, -1.0);
        self.line(bar, bar.down(area.h + 2.0), Style::line(Token::Ink, 1.8));
        self.keep_clear(area.inset(2.0));
    }

    /// The water between two regions. A flat ocean has its shores above and below, and any other at
    /// its sides.
    pub fn ocean(&mut self, area: Area) {
        const WAVE_LENGTH: Em = Em(2.4);
        const HIGHEST_WAVE: Em = Em(0.22);
        let is_flat = area.w > 2.0 * area.h;
        let turned = |point: Point| if is_flat { point } else { Point::new(point.y, point.x) };
        let flat = Area::between(turned(area.top_left()), turned(area.bottom_right()));

        let steps = 2 * (flat.w / (WAVE_LENGTH * self.em)).max(1.0) as u32;
        let swell = (0.12 * flat.h).min(HIGHEST_WAVE * self.em);
        let crest = |step: u32, y: f32| {
            let x = flat.x + flat.w * (step as f32 / steps as f32);
            Point::new(x, if step.is_multiple_of(2) { y + swell } else { y - swell })
        };
        let near = flat.y + 1.5 * swell;
        let far = flat.bottom() - swell;
        let shore = (1..=steps)
            .fold(Path::at(crest(0, near)), |path, step| path.sweep_to(crest(step, near)));
        let water = (0..steps)
            .rev()
            .fold(shore.line_to(crest(steps, far)), |path, step| path.sweep_to(crest(step, far)));
        self.path(&water.close().mapped(&turned), Style::filled(Ink::with_alpha(Token::Sky, 50)));
    }
}
