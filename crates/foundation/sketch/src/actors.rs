//! The things that act: people, servers, databases, workers, and the entries of their logs.

use crate::sizes::{BADGE_RADIUS, THIN};
use crate::{Area, Em, Path, Place, Point, Sketch, Style, Text, WIRE, tint};
use draw::scene::{Ink, Token};

/// A state has the same look in every topic.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
    /// Grey: running, and not the subject.
    Plain,
    /// A pale colour: running, with an identity.
    Tinted(Token),
    /// A full colour: in charge, or certain.
    Solid(Token),
    /// Dashed: standing by, not certain yet, or given up.
    Ghost(Token),
    /// Faint, under a cross.
    Down,
}

impl Look {
    pub fn style(self) -> Style {
        match self {
            Look::Plain => Style::filled(Token::Wash).outlined(Token::Soft, 1.6),
            Look::Tinted(colour) => Style::filled(tint(colour)).outlined(colour, 1.6),
            Look::Solid(colour) => Style::filled(colour),
            Look::Ghost(colour) => Style::filled(Token::Card).outlined(colour, 1.6).dashed(),
            Look::Down => {
                Style::filled(Token::Card).outlined(Ink::with_alpha(Token::Soft, 110), 1.4)
            }
        }
    }

    /// The colour of a thing with this look, for the lines that belong to it.
    pub fn colour(self) -> Token {
        match self {
            Look::Solid(colour) | Look::Tinted(colour) | Look::Ghost(colour) => colour,
            Look::Plain | Look::Down => Token::Soft,
        }
    }

    /// The colour of text on a thing with this look.
    pub fn text(self) -> Token {
        match self {
            Look::Solid(colour) => colour.text_on(),
            Look::Down | Look::Ghost(_) => Token::Soft,
            Look::Plain | Look::Tinted(_) => Token::Ink,
        }
    }
}

/// An entry of a log.
#[derive(Clone, Copy, Debug)]
pub struct Entry<'a> {
    /// Its number or term.
    pub head: &'a str,
    /// What it says, such as `x=1`. It is left out of a small cell.
    pub content: &'a str,
    pub look: Look,
}

impl Sketch {
    /// A client or a user, `size` high.
    pub fn person(&mut self, middle: Point, size: f32, ink: impl Into<Ink>) {
        let style = Style::filled(ink);
        self.circle(middle.up(0.26 * size), 0.23 * size, style);
        let body = Area::around(middle.down(0.5 * size), 0.88 * size, 0.92 * size);
        self.path(&Path::default().arc(body, -0.25, 0.25).close(), style);
    }

    /// A machine, as a rack that fills the area. A higher rack has more units.
    pub fn server(&mut self, area: Area, look: Look) {
        let units = ((area.h / (area.w * 0.34).max(1.0)).round() as usize).clamp(1, 12);
        let lamp = match look {
            Look::Plain => Token::Green,
            Look::Tinted(colour) => colour,
            _ => look.text(),
        };
        for unit in (0..units).map(|unit| area.row(unit, units).inset(1.0)) {
            self.rect(unit, unit.h * 0.28, look.style());
            if unit.h >= 6.0 && look != Look::Down {
                self.circle(unit.point(0.2, 0.5), (unit.h * 0.13).max(1.2), Style::filled(lamp));
                self.line(
                    unit.point(0.48, 0.5),
                    unit.point(0.84, 0.5),
                    Style::line(Ink::with_alpha(look.text(), 130), 1.3),
                );
            }
        }
        self.cross_if_down(area.middle(), area.w.min(area.h) * 0.3, look);
    }

    /// A database or a disk, with a short name on it.
    pub fn database(&mut self, area: Area, look: Look, name: &str) {
        let top = area.top_part((area.w * 0.32).min(area.h * 0.4));
        let body =
            Path::default().arc(top, -0.25, 0.25).arc(area.bottom_part(top.h), 0.25, 0.75).close();
        self.path(&body, look.style());
        let rim = look
            .style()
            .stroke
            .map_or(Style::line(Token::Card, 1.6), |it| Style { fill: None, stroke: Some(it) });
        self.path(&Path::default().arc(top, 0.25, 0.75), rim);
        let name = Text::name(name)
            .scaled((0.36 * area.w / self.em).min(1.35))
            .ink(look.text())
            .shrinking();
        self.label(name, Place::inside(area.bottom_part(area.h - 0.7 * top.h).padded(2.0, 0.0)));
        self.crash_badge(area.middle(), area.point(0.95, 0.9), look);
    }

    /// A node of a cluster: a disc with its name, and a few words under that if they fit.
    pub fn node(&mut self, centre: Point, radius: f32, look: Look, name: &str, detail: &str) {
        self.circle(centre, radius, look.style());
        let name = Text::name(name).scaled((0.7 * radius / self.em).min(1.55));
        let text = name.over(Text::soft(detail).optional()).ink(look.text());
        self.label(text, Place::inside(Area::around(centre, 1.7 * radius, 1.45 * radius)));
        self.crash_badge(centre, centre.on_circle(radius * 0.95, 0.125), look);
    }

    /// Something that works on a job: a gear, turned by `turns`. Draw the job in its middle.
    pub fn gear(&mut self, centre: Point, radius: f32, turns: f32, look: Look) {
        const TEETH: u32 = 10;
        // The corners of one tooth: how far along it each is, and at which share of the radius.
        const TOOTH: [(f32, f32); 4] = [(0.0, 0.84), (0.12, 1.0), (0.42, 1.0), (0.54, 0.84)];
        let corners = (0..TEETH).flat_map(|tooth| {
            TOOTH.map(|(part, out)| {
                centre.on_circle(radius * out, turns + (tooth as f32 + part) / TEETH as f32)
            })
        });
        self.path(&Path::through(corners).close(), look.style());
        self.cross_if_down(centre, radius * 0.3, look);
    }

    /// The sign of a leader, `width` wide.
    pub fn crown(&mut self, middle: Point, width: f32, colour: Token) {
        let outline = [
            (0.1, 0.82),
            (0.0, 0.3),
            (0.3, 0.52),
            (0.5, 0.16),
            (0.7, 0.52),
            (1.0, 0.3),
            (0.9, 0.82),
        ];
        self.path(
            &Path::in_area(Area::around(middle, width, width), &outline).close(),
            Style::filled(colour),
        );
    }

    /// A cell of a log, with its words if they fit. `None` is a place that has no entry yet.
    pub fn log_cell(&mut self, area: Area, entry: Option<Entry>) {
        let radius = area.w.min(area.h) * 0.16;
        let Some(Entry { head, content, look }) = entry else {
            return self.rect(area, radius, Style::filled(Token::Wash));
        };
        self.rect(area, radius, look.style());
        let text = Text::name(head).over(Text::soft(content).optional()).ink(look.text());
        self.label(text.shrinking().optional(), Place::inside(area.inset(1.5)));
        self.crash_badge(area.middle(), area.point(0.92, 0.92), look);
    }

    /// The link between two things.
    pub fn wire(&mut self, route: &Path) {
        self.path(route, Style::line(WIRE, THIN));
    }

    fn cross_if_down(&mut self, at: Point, arm: f32, look: Look) {
        if look == Look::Down {
            self.cross(at, arm);
        }
    }

    /// A small cross at the edge of a thing, whose name has to stay legible.
    fn crash_badge(&mut self, middle: Point, edge: Point, look: Look) {
        const CLEAR_OF_NAME: Em = Em(1.4);
        if look == Look::Down {
            let at = middle.towards(edge, middle.distance_to(edge).max(CLEAR_OF_NAME * self.em));
            self.failure_badge(at, BADGE_RADIUS * self.em);
        }
    }
}
