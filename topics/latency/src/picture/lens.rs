//! One *lens* of the journey picture: a round window on some hardware (a core, a machine, a
//! datacenter or the globe), with two arrows for a round trip and a dot that travels along them.
//!
//! The plain numbers in this file are the artwork's coordinates, as shares of the lens's radius.
//! Each function that draws hardware returns the paths there and back.

use crate::legs::CALIFORNIA;
use crate::model::cities;
use crate::settings::User;
use crate::trips::Site;
use draw::scene::{Ink, Token};
use explainer::settings::Choice;
use sketch::sizes::{HAIRLINE, MEDIUM, THICK, THIN};
use sketch::{Area, Globe, Look, Path, Place, Point, Sketch, Style, Text, WIRE, tint};

/// The middle of the globe, in degrees east and north.
const ATLANTIC: (f32, f32) = (-66.0, 36.0);
/// A larger lens shows the inside of the processor.
const CLOSE_RADIUS_PX: f32 = 100.0;
/// The traveller turns this far before the end of an arrow, so that it does not hide the head.
const ARROWHEAD_PX: f32 = 9.0;
const BLUR_DOTS: usize = 8;
/// A smaller lens has thinner lines and fewer details.
const SMALL_RADIUS_PX: f32 = 42.0;

#[derive(Clone, Copy)]
pub enum Motion {
    /// The trip's time is still to be guessed.
    Unknown,
    /// The share of the round trip that is done.
    At(f32),
    /// Too fast to follow: a stream of dots, which has turned by this share.
    Blur(f32),
}

#[derive(Clone, Copy)]
pub struct Lens {
    pub centre: Point,
    pub radius: f32,
    pub site: Site,
    pub user: User,
}

impl Lens {
    /// The point this many radii to the right of the centre, and below it.
    fn point(self, right: f32, down: f32) -> Point {
        self.centre.moved(right * self.radius, down * self.radius)
    }

    fn area(self, middle: Point, w: f32, h: f32) -> Area {
        Area::around(middle, w * self.radius, h * self.radius)
    }

    fn globe(self) -> Globe {
        Globe { centre: self.centre, radius: self.radius, east: ATLANTIC.0, north: ATLANTIC.1 }
    }

    pub fn city(self, name: &str) -> Point {
        cities::find(name)
            .map_or(self.centre, |city| self.globe().project(city.east as f32, city.north as f32).0)
    }

    pub fn user_radius(self) -> f32 {
        (0.11 * self.radius).max(7.0)
    }

    /// Where the processor or the server is drawn. The lens to the left magnifies this spot.
    pub fn origin(self) -> Point {
        match self.site {
            Site::Core => self.centre,
            Site::Earth => self.city(CALIFORNIA),
            _ => self.point(-0.55, 0.0),
        }
    }

    pub fn draw(self, sketch: &mut Sketch, motion: Motion, is_current: bool) {
        let colour = self.site.colour();
        sketch.circle(self.centre, self.radius, Style::filled(Token::Card));
        if self.site != Site::Earth {
            sketch.circle(self.centre, self.radius, Style::filled(Ink::with_alpha(colour, 18)));
        }

        let paths = match self.site {
            Site::Core => self.draw_core(sketch),
            Site::Datacenter => self.draw_datacenter(sketch),
            Site::Earth => self.draw_earth(sketch),
            _ => self.draw_machine(sketch, motion),
        };
        sketch.circle(
            self.centre,
            self.radius,
            Style::line(colour, if is_current { THICK } else { THIN }),
        );

        for path in &paths {
            if self.radius < SMALL_RADIUS_PX {
                sketch.path(path, Style::line(colour, THIN));
            } else {
                sketch.arrow_along(
                    path,
                    Style::line(colour, (0.02 * self.radius).clamp(THIN, THICK)),
                );
            }
        }

        let dot = (0.05 * self.radius).clamp(2.6, 7.0);
        match motion {
            Motion::Unknown => {}
            Motion::At(share) => {
                let length = paths[0].point_at(0.0).distance_to(paths[0].point_at(1.0));
                let reach = (1.0 - (dot + ARROWHEAD_PX) / length.max(1.0)).max(0.5);
                draw_traveller(sketch, on_round_trip(&paths, share, reach), dot);
            }
            Motion::Blur(share) => {
                let at = |nth: usize| {
                    on_round_trip(
                        &paths,
                        (3.0 * share + nth as f32 / BLUR_DOTS as f32).fract(),
                        1.0,
                    )
                };
                sketch.dots((0..BLUR_DOTS).map(at), 0.7 * dot, colour);
            }
        }
    }

    /// A chip. If the lens is large enough, it shows the core and its cache.
    fn draw_core(self, sketch: &mut Sketch) -> [Path; 2] {
        draw_chip(sketch, self.area(self.centre, 1.05, 1.05), Token::Card);
        if self.radius > CLOSE_RADIUS_PX {
            sketch.gear(self.point(-0.32, 0.0), 0.13 * self.radius, 0.0, Look::Tinted(Token::Soft));
            let cache = self.area(self.point(0.31, 0.0), 0.2, 0.4);
            for cell in cache.grid(2, 4, THICK).cells() {
                sketch.rect(cell, 2.0, Look::Tinted(Token::Sky).style());
            }
            sketch.label(Text::soft("cache").optional(), Place::below(cache));
            return round_trip(self.point(-0.17, 0.0), self.point(0.18, 0.0), 0.55);
        }
        let ring = self.area(self.centre, 0.6, 0.6);
        [Path::default().arc(ring, -0.22, 0.22), Path::default().arc(ring, 0.28, 0.72)]
    }

    /// The processor at the left, and at the right what it waits for: a gear for work, a disk, or a
    /// board of memory or flash chips.
    fn draw_machine(self, sketch: &mut Sketch, motion: Motion) -> [Path; 2] {
        let colour = self.site.colour();
        let case = Style::filled(tint(colour)).outlined(colour, THIN);
        let device = self.point(0.5, 0.0);
        let corner = 0.06 * self.radius;
        let turn = if let Motion::At(share) | Motion::Blur(share) = motion { share } else { 0.0 };
        let is_drive = self.site >= Site::Ssd;

        // A drive is drawn inside a case, together with the processor and its memory.
        if is_drive {
            sketch.rect(
                self.area(self.centre, 1.66, 0.96),
                corner,
                Style::filled(Token::Card).outlined(WIRE, THIN),
            );
            sketch.rect(
                self.area(self.point(-0.5, 0.33), 0.42, 0.1),
                1.0,
                Look::Tinted(Token::Sky).style(),
            );
        }

        let side = if is_drive { 0.24 } else { 0.34 };
        draw_chip(sketch, self.area(self.origin(), side, side), Token::Soft);
        sketch.rect(
            self.area(self.origin(), 0.4 * side, 0.4 * side),
            1.0,
            Style::filled(Token::Card),
        );
        match self.site {
            Site::Work => sketch.gear(device, 0.27 * self.radius, turn / 4.0, Look::Tinted(colour)),
            Site::Disk => {
                let platter = 0.28 * self.radius;
                sketch.circle(device, platter, case);
                sketch.circle(device, 0.65 * platter, Style::line(tint(colour), HAIRLINE));
                sketch.dots(
                    [device, device.on_circle(0.65 * platter, turn)],
                    0.15 * platter,
                    colour,
                );
                sketch.line(
                    self.point(0.74, 0.38),
                    self.point(0.46, 0.17),
                    Style::line(Token::Soft, THICK),
                );
            }
            _ => {
                let (board, chips) = if is_drive {
                    (self.area(device, 0.46, 0.7), 3)
                } else {
                    (self.area(device, 0.32, 1.12), 4)
                };
                sketch.rect(board, corner, case);
                for index in 0..chips {
                    sketch.rect(
                        board.scaled(0.88).row(index, chips).scaled(0.62),
                        1.0,
                        Style::filled(colour),
                    );
                }
            }
        }
        round_trip(
            self.origin().right(0.85 * side * self.radius),
            self.point(if self.site == Site::Memory { 0.3 } else { 0.2 }, 0.0),
            0.55,
        )
    }

    /// Two rows of racks, and two servers between them.
    fn draw_datacenter(self, sketch: &mut Sketch) -> [Path; 2] {
        for right in [-0.55, -0.185, 0.185, 0.55] {
            for down in [-0.48, 0.48] {
                let rack = self.area(self.point(right, down), 0.25, 0.33);
                for unit in 0..3 {
                    sketch.rect(
                        rack.row(unit, 3),
                        2.0,
                        Style::filled(Token::Card)
                            .outlined(Ink::with_alpha(Token::Soft, 95), HAIRLINE),
                    );
                }
            }
        }

        for middle in [self.origin(), self.point(0.55, 0.0)] {
            sketch.server(self.area(middle, 0.34, 0.38), Look::Tinted(self.site.colour()));
        }
        round_trip(self.point(-0.36, 0.0), self.point(0.36, 0.0), 0.36)
    }

    /// The globe, with the user's city and the server in California.
    fn draw_earth(self, sketch: &mut Sketch) -> [Path; 2] {
        sketch.globe(self.globe());
        let home = self.city(self.user.label());
        let server = self.origin();
        let badge = self.user_radius();
        draw_server_badge(sketch, server, badge);
        draw_user_badge(sketch, home, badge);
        round_trip(home.towards(server, badge), server.towards(home, badge), -0.3)
    }
}

/// A square with three pins on each side.
fn draw_chip(sketch: &mut Sketch, body: Area, fill: Token) {
    const PIN: f32 = 0.2;
    let mut pins = Path::default();
    for along in [0.25, 0.5, 0.75] {
        pins = pins.jump_to(body.point(along, -PIN)).line_to(body.point(along, 1.0 + PIN));
        pins = pins.jump_to(body.point(-PIN, along)).line_to(body.point(1.0 + PIN, along));
    }
    let width = (0.06 * body.w).max(HAIRLINE);
    sketch.path(&pins, Style::line(Token::Soft, width));
    sketch.rect(body, 0.1 * body.w, Style::filled(fill).outlined(Token::Soft, width));
}

/// The path there and the path back. Each bends to its left by `bend` times its length.
pub fn round_trip(from: Point, to: Point, bend: f32) -> [Path; 2] {
    [(from, to), (to, from)].map(|(from, to)| {
        let aside = |point: Point, share: f32| {
            point.on_circle(share * bend * from.distance_to(to), from.turn_to(to) - 0.25)
        };
        Path::at(aside(from, 0.12)).bend_to(aside(from.along(to, 0.5), 1.0), aside(to, 0.12))
    })
}

/// The point after this share of a round trip. `reach` is the share of each path that is travelled.
fn on_round_trip([there, back]: &[Path; 2], share: f32, reach: f32) -> Point {
    if share < 0.5 {
        there.point_at(2.0 * share * reach)
    } else {
        back.point_at((2.0 * share - 1.0) * reach)
    }
}

/// The request or the answer on its way.
pub fn draw_traveller(sketch: &mut Sketch, at: Point, radius: f32) {
    sketch.circle(at, radius + THIN / 2.0, Style::filled(Token::Ink).outlined(Token::Card, THIN));
}

pub fn draw_user_badge(sketch: &mut Sketch, at: Point, radius: f32) {
    sketch.circle(at, radius, Style::filled(Token::Card).outlined(Token::Blue, MEDIUM));
    sketch.person(at, 1.2 * radius, Token::Blue);
}

pub fn draw_server_badge(sketch: &mut Sketch, at: Point, radius: f32) {
    sketch.circle(at, radius, Style::filled(Token::Card).outlined(Token::Pink, MEDIUM));
    for unit in 0..3 {
        sketch.rect(
            Area::of_disc(at, 0.65 * radius).row(unit, 3).scaled(0.75),
            1.5,
            Style::filled(Token::Pink),
        );
    }
}
