//! Icons for the components of a system: people, servers, databases, cluster nodes, workers, and
//! the entries of their logs.

use crate::sizes::{BADGE_RADIUS, THIN};
use crate::{Area, Em, Path, Place, Point, Sketch, Style, Text, WIRE, tint};
use draw::scene::{Ink, Token};

/// How a component is drawn, depending on its state. A state has the same look in every topic.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
    /// Grey: running, and not what the picture is about.
    Plain,
    /// A pale colour: running, and identified by this colour.
    Tinted(Token),
    /// A full colour: in charge, or certain.
    Solid(Token),
    /// Dashed: standing by, not certain yet, or given up.
    Ghost(Token),
    /// Faint, under a cross: crashed.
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

    /// The colour of a component with this look, for the lines that belong to it.
    pub fn colour(self) -> Token {
        match self {
            Look::Solid(colour) | Look::Tinted(colour) | Look::Ghost(colour) => colour,
            Look::Plain | Look::Down => Token::Soft,
        }
    }

    /// The colour of text on a component with this look.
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
    /// Its command or value, such as `x=1`. It is left out of a small cell.
    pub content: &'a str,
    pub look: Look,
}

impl Sketch {
    /// A client or a user, `size` high.
    pub fn person(&mut self, middle: Point, size: f32, ink: impl Into<Ink>) {
        let style = Style::filled(ink);
        let head = middle.up(0.26 * size);
        self.circle(head, 0.23 * size, style);
        // The shoulders are the upper half of an ellipse.
        let body = Area::around(middle.down(0.5 * size), 0.88 * size, 0.92 * size);
        self.path(&Path::default().arc(body, -0.25, 0.25).close(), style);
    }

    /// A machine, as a rack that fills the area. A higher rack has more units.
    pub fn server(&mut self, area: Area, look: Look) {
        const MIN_HEIGHT_FOR_DETAILS: f32 = 6.0;

        let preferred_unit_height = (area.w * 0.34).max(1.0);
        let units = ((area.h / preferred_unit_height).round() as usize).clamp(1, 12);
        let lamp_colour = match look {
            Look::Plain => Token::Green,
            Look::Tinted(colour) => colour,
            _ => look.text(),
        };
        let slot_style = Style::line(Ink::with_alpha(look.text(), 130), 1.3);

        for index in 0..units {
            let unit = area.row(index, units).inset(1.0);
            self.rect(unit, unit.h * 0.28, look.style());
            // A running unit has a lamp on the left, and a slot on the right.
            if unit.h >= MIN_HEIGHT_FOR_DETAILS && look != Look::Down {
                let lamp_radius = (unit.h * 0.13).max(1.2);
                self.circle(unit.point(0.2, 0.5), lamp_radius, Style::filled(lamp_colour));
                self.line(unit.point(0.48, 0.5), unit.point(0.84, 0.5), slot_style);
            }
        }
        self.cross_if_down(area.middle(), area.w.min(area.h) * 0.3, look);
    }

    /// A database or a disk, as a cylinder with a short name on it.
    pub fn database(&mut self, area: Area, look: Look, name: &str) {
        // The outline is the far half of the upper ellipse and the near half of the lower one.
        let lid = area.top_part((area.w * 0.32).min(area.h * 0.4));
        let base = area.bottom_part(lid.h);
        let outline = Path::default().arc(lid, -0.25, 0.25).arc(base, 0.25, 0.75).close();
        self.path(&outline, look.style());

        let rim_style = match look.style().stroke {
            Some(stroke) => Style { fill: None, stroke: Some(stroke) },
            None => Style::line(Token::Card, 1.6),
        };
        self.path(&Path::default().arc(lid, 0.25, 0.75), rim_style);

        let text_scale = (0.36 * area.w / self.em).min(1.35);
        let name = Text::name(name).scaled(text_scale).ink(look.text()).shrinking();
        let below_lid = area.bottom_part(area.h - 0.7 * lid.h).padded(2.0, 0.0);
        self.label(name, Place::inside(below_lid));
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

    /// A worker, as a gear that is rotated by `turns`. Draw its job in the middle.
    pub fn gear(&mut self, centre: Point, radius: f32, turns: f32, look: Look) {
        const TEETH: u32 = 10;
        // The corners of one tooth: how far along it each is, and at which share of the radius.
        const TOOTH: [(f32, f32); 4] = [(0.0, 0.84), (0.12, 1.0), (0.42, 1.0), (0.54, 0.84)];
        let corners = (0..TEETH).flat_map(|tooth| {
            TOOTH.map(|(along_tooth, share_of_radius)| {
                let angle = turns + (tooth as f32 + along_tooth) / TEETH as f32;
                centre.on_circle(radius * share_of_radius, angle)
            })
        });
        self.path(&Path::through(corners).close(), look.style());
        self.cross_if_down(centre, radius * 0.3, look);
    }

    /// A crown, which marks a leader, `width` wide.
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
        let square = Area::around(middle, width, width);
        self.path(&Path::in_area(square, &outline).close(), Style::filled(colour));
    }

    /// A cell of a log, with its text if the text fits. `None` is a slot that has no entry yet.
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

    /// The network link between two components.
    pub fn wire(&mut self, route: &Path) {
        self.path(route, Style::line(WIRE, THIN));
    }

    fn cross_if_down(&mut self, at: Point, arm: f32, look: Look) {
        if look == Look::Down {
            self.cross(at, arm);
        }
    }

    /// Marks a component that is down with a small cross at `edge`. If `edge` is too close to the
    /// name in the `middle`, the cross moves further out.
    fn crash_badge(&mut self, middle: Point, edge: Point, look: Look) {
        const CLEAR_OF_NAME: Em = Em(1.4);
        if look == Look::Down {
            let distance = middle.distance_to(edge).max(CLEAR_OF_NAME * self.em);
            let at = middle.towards(edge, distance);
            self.failure_badge(at, BADGE_RADIUS * self.em);
        }
    }
}
