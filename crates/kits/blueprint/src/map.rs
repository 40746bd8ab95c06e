//! The map of all parts of a design, with their state and the traffic between them.
//!
//! Each part (`Block`) is an icon (`Sign`) with its name and state. A `Wire` is an arrow on a band
//! whose width and moving dots show its rate. If the topic gives every part a *seat* in a grid,
//! the icons are large. Otherwise the parts are cards in an automatic layout. A *door* is a small
//! button that links to the topic which explains a part.

mod signs;

pub use signs::Sign;

use crate::layout::{Extent, Layout};
use draw::scene::{Subject, Token};
use sim::{Micros, SECOND};
use sketch::sizes::{CARD_CORNER, DOT_RADIUS, HAIRLINE, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, WIRE, tint};

/// The size of a part where there is room.
const BLOCK_WIDTH: Em = Em(10.0);
const BLOCK_HEIGHT: Em = Em(9.0);
/// In a lower part, the icon is drawn beside the text.
const LEAST_WITH_SIGN_ON_TOP: Em = Em(5.4);
/// In a lower part, the name is small.
const LEAST_WITH_LARGE_NAME: Em = Em(2.8);
const MIN_SIGN_SIZE: Em = Em(1.3);
const MAX_SIGN_SIZE: Em = Em(5.0);
const MAX_SIGN_SIZE_BESIDE: Em = Em(2.8);
const METER_HEIGHT: Em = Em(0.26);
pub const LINK_BADGE_RADIUS: Em = Em(0.65);
/// How many pixels wider a wire is for each digit of its rate.
const WIDTH_PER_DIGIT: f32 = 2.5;
const MIN_ROUTE_LENGTH_WITH_DOTS: Em = Em(3.0);
const COLUMNS: usize = 3;
const MAX_SEATED_SIGN_SIZE: Em = Em(7.0);

/// How long a dot of traffic takes along a wire.
const CROSSING: Micros = 2 * SECOND;

#[derive(Clone, Debug)]
pub struct Block {
    pub sign: Sign,
    /// At most 13 characters fit on a phone.
    pub name: String,
    /// Its state in two or three words, such as “93% hits”.
    pub detail: String,
    pub look: Look,
    /// How much of its capacity is used, where 1 is all.
    pub load: Option<f32>,
    /// The link to its explainer.
    pub door: Option<String>,
    /// The same thing in the first picture.
    pub subject: Option<Subject>,
}

impl Block {
    pub fn new(sign: Sign, name: &str, detail: &str) -> Block {
        Block {
            sign,
            name: name.into(),
            detail: detail.into(),
            look: Look::Plain,
            load: None,
            door: None,
            subject: None,
        }
    }
}

#[derive(Clone, Copy, Debug)]
pub struct Wire {
    pub from: usize,
    pub to: usize,
    /// Requests a second. The wire has a dot for each digit of this number.
    pub rate: f64,
}

#[derive(Clone, Debug, Default)]
pub struct Map {
    /// In the order in which a request meets them.
    pub blocks: Vec<Block>,
    pub wires: Vec<Wire>,
    /// The names of the parts, row by row, with joined parts as neighbours. If a name is missing,
    /// the map places itself, in smaller cards.
    pub seats: &'static [[&'static str; COLUMNS]],
}

impl Map {
    /// Returns the number by which wires name the part.
    pub fn add(&mut self, block: Block) -> usize {
        self.blocks.push(block);
        self.blocks.len() - 1
    }

    /// A wire to the part itself, or to a part that is not on the map, is left out.
    pub fn join(&mut self, from: usize, to: usize, rate: f64) {
        if from != to && from.max(to) < self.blocks.len() {
            self.wires.push(Wire { from, to, rate });
        }
    }

    /// Draws each part in its seat, as a large icon over its text. Draws nothing and returns `None`
    /// if a part has no seat.
    fn draw_seated(&self, sketch: &mut Sketch, area: Area, at: Micros) -> Option<()> {
        let cells = area.grid(COLUMNS, self.seats.len().max(1), 0.0);
        let mut places = Vec::new();
        for block in &self.blocks {
            let seat = self.seats.as_flattened().iter().position(|name| *name == block.name)?;
            let cell = cells.cell(seat);
            let sign = Track::rest().at_most((MAX_SEATED_SIGN_SIZE * sketch.em).min(cell.w / 2.0));
            let [sign, words] = cell.padded(0.0, cell.h / 10.0).rows(0.0, [sign, sketch.lines(2)]);
            places.push([sign.fitted(1.0), words]);
        }

        // The end of a wire at one part, given the icon at its other end. A wire to a lower row
        // begins under the text.
        let gap = sketch.space.medium;
        let end = |[sign, words]: [Area; 2], [other, _]: [Area; 2]| {
            if other.y > words.y {
                words.bottom_middle().right((other.x - sign.x) / 8.0)
            } else {
                sign.edge_towards(other.middle(), gap)
            }
        };
        for wire in &self.wires {
            let from = *places.get(wire.from)?;
            let to = *places.get(wire.to)?;
            wire.draw(sketch, &Path::through([end(from, to), end(to, from)]), at);
        }

        for (block, [sign, words]) in self.blocks.iter().zip(places) {
            block.draw_seated(sketch, sign, words);
        }
        Some(())
    }

    pub fn draw(&self, sketch: &mut Sketch, area: Area, at: Micros) {
        if self.draw_seated(sketch, area, at).is_some() {
            return;
        }
        let ends: Vec<_> = self.wires.iter().map(|wire| (wire.from, wire.to)).collect();
        let wanted = Extent { w: BLOCK_WIDTH * sketch.em, h: BLOCK_HEIGHT * sketch.em };
        let layout = Layout::of(self.blocks.len(), &ends, area, wanted);
        for (wire, route) in self.wires.iter().zip(&layout.routes) {
            wire.draw(sketch, route, at);
        }
        for (block, place) in self.blocks.iter().zip(layout.places) {
            block.draw(sketch, place);
        }
    }
}

impl Wire {
    fn draw(&self, sketch: &mut Sketch, route: &Path, at: Micros) {
        let digits = (self.rate.ceil() as u64).checked_ilog10().map_or(0, |log| log + 1);
        let stream = Style::line(
            tint(Token::Blue),
            DOT_RADIUS * sketch.em + WIDTH_PER_DIGIT * digits as f32,
        );
        if digits > 0 {
            sketch.path(route, stream);
        }
        sketch.arrow_along(route, Style::line(WIRE, THIN));

        // The dots are evenly spaced, and keep clear of both ends of the arrow.
        let travelled = (at % CROSSING) as f32 / CROSSING as f32;
        let dots = (0..digits).map(|dot| {
            route.point_at(0.12 + 0.7 * (travelled + dot as f32 / digits as f32).fract())
        });
        if route.point_at(0.0).distance_to(route.point_at(1.0))
            > MIN_ROUTE_LENGTH_WITH_DOTS * sketch.em
        {
            sketch.dots(dots, DOT_RADIUS * sketch.em, Token::Blue);
        }
    }
}

impl Block {
    fn is_overloaded(&self) -> bool {
        self.load.is_some_and(|load| load >= 1.0)
    }

    fn sign_look(&self) -> Look {
        if self.is_overloaded() {
            return Look::Tinted(Token::Red);
        }
        match self.look {
            Look::Plain => Look::Tinted(self.sign.colour()),
            look => look,
        }
    }

    fn draw_seated(&self, sketch: &mut Sketch, sign: Area, words: Area) {
        if let Some(subject) = self.subject {
            sketch.hit_area(sign.union(words), subject, &self.name);
        }
        self.sign.draw(sketch, sign, self.sign_look());
        sketch.label(
            Text::name(&self.name).over(Text::soft(&self.detail).optional()).shrinking(),
            Place::inside(words),
        );
        if let Some(link) = &self.door {
            let radius = LINK_BADGE_RADIUS * sketch.em;
            let centre = sign.bottom_right().moved(radius + sketch.space.small, -radius);
            link_badge(sketch, centre, &self.name, link);
        }
    }

    fn draw(&self, sketch: &mut Sketch, place: Area) {
        if let Some(subject) = self.subject {
            sketch.hit_area(place, subject, &self.name);
        }
        let is_troubled = self.look == Look::Down || self.is_overloaded();
        let ink = if is_troubled { Token::Red } else { Token::Soft };
        let look = self.sign_look();
        let style = if matches!(look, Look::Ghost(_)) {
            look.style()
        } else if is_troubled {
            Style::filled(Token::Card).outlined(ink, THIN)
        } else {
            Style::filled(Token::Wash)
        };
        sketch.rect(place, CARD_CORNER * sketch.em, style);

        let name =
            Text::name(&self.name).scaled((place.h / (LEAST_WITH_LARGE_NAME * sketch.em)).min(1.0));
        let words = name.over(Text::soft(&self.detail).ink(ink).optional()).shrinking();
        let [sign, caption, meter] = self.divide(sketch, place, &words);
        if !sign.is_empty() {
            self.sign.draw(sketch, sign.fitted(1.0), look);
        }
        sketch.label(words, Place::inside(caption));
        if let Some(load) = self.load {
            sketch.meter(meter, load.min(1.0), if load >= 1.0 { Token::Red } else { Token::Blue });
        }
        if let Some(link) = &self.door {
            link_badge(sketch, place.top_right().left(sketch.space.tiny), &self.name, link);
        }
    }

    /// The areas of the sign, the words and the meter.
    fn divide(&self, sketch: &Sketch, place: Area, words: &Text) -> [Area; 3] {
        let meter = Track::fixed(METER_HEIGHT * sketch.em).only_if(self.load.is_some());
        let inside = place.inset(THIN + sketch.space.small);
        if place.h >= LEAST_WITH_SIGN_ON_TOP * sketch.em {
            let sign = Track::rest().at_most(MAX_SIGN_SIZE * sketch.em);
            let [sign, caption, meter] =
                inside.rows(sketch.space.tiny, [sign, sketch.lines(2), meter]);
            return [sign, place.in_row(caption), meter];
        }

        // In a low card, the icon is beside the text, or is left out if there is no room.
        let sign = Track::rest()
            .at_least(MIN_SIGN_SIZE * sketch.em)
            .at_most(MAX_SIGN_SIZE_BESIDE * sketch.em)
            .optional();
        let caption = Track::rest().at_least(sketch.width_of(&words.clone().small()));
        let door = Track::fixed(LINK_BADGE_RADIUS * sketch.em / 2.0).only_if(self.door.is_some());
        let [beside, caption, _] = inside.columns(sketch.space.tiny, [sign, caption, door]);
        if beside.is_empty() {
            let [caption, meter] = caption.rows(0.0, [Track::rest(), meter]);
            return [beside, if meter.is_empty() { caption.in_row(place) } else { caption }, meter];
        }
        let [sign, meter] =
            beside.rows(sketch.space.tiny, [Track::rest().at_most(beside.w), meter]);
        [sign, caption.in_row(place), meter]
    }
}

/// A small round button that opens `link`, for the corner of a part.
pub fn link_badge(sketch: &mut Sketch, centre: Point, name: &str, link: &str) {
    if !sketch.has_buttons {
        return;
    }
    let radius = LINK_BADGE_RADIUS * sketch.em;
    let badge = sketch.inside(Area::of_disc(centre, radius));
    sketch.circle(
        badge.middle(),
        radius,
        Style::filled(Token::Card).outlined(Token::Soft, HAIRLINE),
    );
    sketch.link_icon(badge.middle(), radius);
    sketch.make_link(badge, name, link);
}
