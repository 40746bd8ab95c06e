//! Draws messages: a single one as an envelope with its number, and many as small envelopes, dots
//! or a bar on a `Shelf`. Each message asks to charge a customer, whose name and price are made up
//! here.

use super::Moment;
use crate::settings::Settings;
use draw::scene::{Ink, Token};
use flow::{Request, RequestKind};
use sketch::sizes::{CELL_CORNER, HAIRLINE};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, hue, tint};

/// An envelope's width, divided by its height.
pub const ASPECT: f32 = 1.38;
/// The same for the cell of a shelf that holds one.
pub const CELL_ASPECT: f32 = 1.3;
/// The share of a cell's height that its envelope takes.
const FILLED: f32 = 0.82;
/// The colour of a message that is delivered again.
pub const AGAIN: Token = Token::Pink;
pub const URGENT: Token = Token::Orange;
/// Smaller cells hold dots in place of envelopes.
const MIN_ENVELOPE_SIZE: f32 = 12.0;
/// With smaller cells, the messages melt into a bar.
const MIN_DOT_SIZE: f32 = 4.4;
const MOST_ROWS: usize = 12;
/// The corners of a small envelope after its upper left one, as shares of its width and height.
const OUTLINE_AND_FLAP: [(f32, f32); 6] =
    [(0.0, 1.0), (1.0, 1.0), (1.0, 0.0), (0.0, 0.0), (0.5, 0.45), (1.0, 0.0)];

pub fn customer(request: &Request) -> String {
    const NAMES: [&str; 12] =
        ["Ann", "Bob", "Cy", "Dan", "Eve", "Fay", "Gus", "Hal", "Ida", "Jo", "Kim", "Lea"];
    let user = usize::from(request.user);
    NAMES.get(user).map_or_else(|| format!("User {}", user + 1), |name| (*name).into())
}

/// A made-up amount from $3 to $25, which varies from one message to the next.
pub fn price(request: &Request) -> String {
    format!("${}", 3 + request.id % 23 * 17 % 23)
}

pub fn is_redelivered(request: &Request) -> bool {
    request.kind == RequestKind::Retry
}

/// In a FIFO queue each customer has a colour, because the order holds for each customer.
pub fn colour(settings: &Settings, request: &Request) -> Token {
    if is_redelivered(request) {
        AGAIN
    } else if request.is_urgent {
        URGENT
    } else if settings.is_fifo() {
        hue(request.user.into())
    } else {
        Token::Blue
    }
}

pub fn look(settings: &Settings, request: &Request) -> Look {
    let colour = colour(settings, request);
    if is_redelivered(request) || request.is_urgent {
        Look::Solid(colour)
    } else {
        Look::Tinted(colour)
    }
}

/// A long number keeps its last digits, which are enough to tell neighbours apart.
fn short_number(id: u32) -> String {
    if id >= 1_000 { format!("…{}{}", id / 10 % 10, id % 10) } else { id.to_string() }
}

fn holds_number(sketch: &Sketch, height: f32, id: u32) -> bool {
    height > sketch.em && sketch.width_of(&Text::name(&short_number(id)).small()) < ASPECT * height
}

/// Draws an envelope of this height, with the message's number if the number fits. Returns its
/// area.
pub fn draw(sketch: &mut Sketch, at: Point, height: f32, look: Look, id: u32) -> Area {
    /// A lower envelope gives the room of its flap to the number.
    const MIN_HEIGHT_WITH_FLAP_AND_NUMBER: Em = Em(1.6);
    const MAX_NUMBER_SCALE: f32 = 1.4;
    const SHARE_UNDER_FLAP: f32 = 0.68;
    let area = sketch.inside(Area::around(at, ASPECT * height, height));
    let ink = if let Look::Ghost(colour) = look { colour } else { look.text() };
    let scale = (height / 2.4 / sketch.em).min(MAX_NUMBER_SCALE);
    let number = Text::name(&id.to_string())
        .or(&short_number(id))
        .ink(ink)
        .scaled(scale)
        .shrinking()
        .optional();

    let is_high = height >= MIN_HEIGHT_WITH_FLAP_AND_NUMBER * sketch.em;
    let has_number = holds_number(sketch, height, id);
    if has_number && !is_high {
        sketch.card(area, CELL_CORNER * sketch.em, look);
    } else {
        sketch.envelope(area, look, "");
    }
    if has_number {
        let face = if is_high { area.bottom_part(SHARE_UNDER_FLAP * height) } else { area };
        sketch.label(number, Place::inside(face.padded(HAIRLINE, 0.0)));
    }
    area
}

/// The first of 1, 2, 5, 10, 20 … that is at least `least`.
pub fn round_up(least: usize) -> usize {
    let mut round = (0..9).flat_map(|power| [1, 2, 5].map(|factor| factor * 10usize.pow(power)));
    round.find(|round| *round >= least).unwrap_or(least)
}

/// The end of a shelf from which it fills.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Front {
    Left,
    Right,
}

/// An area that fills with messages column by column, so that their number is a length.
#[derive(Clone, Copy)]
pub struct Shelf {
    pub area: Area,
    front: Front,
    /// 0 if the messages melt into a bar.
    pub rows: usize,
    /// The length that one message adds.
    pub step: f32,
}

impl Shelf {
    /// The shelf with the largest cells that holds `capacity` messages.
    pub fn holding(capacity: usize, area: Area, front: Front) -> Shelf {
        for rows in 1..=MOST_ROWS {
            let height = area.h / rows as f32;
            let width = if height < MIN_ENVELOPE_SIZE { height } else { height * CELL_ASPECT };
            if height >= MIN_DOT_SIZE && rows * (area.w / width) as usize >= capacity {
                return Shelf { area, front, rows, step: width / rows as f32 };
            }
        }
        Shelf { area, front, rows: 0, step: area.w / round_up(capacity) as f32 }
    }

    /// The same shelf, with its columns spread so that `capacity` messages reach its far end.
    pub fn spread_for(self, capacity: usize) -> Shelf {
        Shelf {
            step: self.area.w / capacity.max(1).next_multiple_of(self.rows.max(1)) as f32,
            ..self
        }
    }

    pub fn envelope_height(&self) -> f32 {
        if self.rows == 0 { 0.0 } else { FILLED * self.area.h / self.rows as f32 }
    }

    /// Whether the envelopes are large enough for the number of any message so far.
    pub fn has_numbers(&self, sketch: &Sketch, moment: Moment) -> bool {
        holds_number(sketch, self.envelope_height(), moment.system.stats.total.sent)
    }

    /// The far edge of the last column of this many messages.
    pub fn end_of(&self, count: usize) -> f32 {
        self.x_after(count.next_multiple_of(self.rows.max(1)) as f32)
    }

    /// The place of a number of messages on the shelf's scale.
    pub fn x_after(&self, count: f32) -> f32 {
        let length = (count * self.step).min(self.area.w);
        if self.front == Front::Left { self.area.x + length } else { self.area.right() - length }
    }

    /// The middle of the nth message's cell.
    pub fn place(&self, nth: usize) -> Point {
        let rows = self.rows.max(1);
        let x = self.x_after(((nth / rows) as f32 + 0.5) * rows as f32);
        Point { x, ..self.area.row(nth % rows, rows).middle() }
    }

    /// Draws `count` messages in a few shapes, without numbers. `colours` is read only as far as
    /// single ones are drawn.
    pub fn fill_small(
        &self,
        sketch: &mut Sketch,
        count: usize,
        colours: &mut dyn Iterator<Item = Token>,
    ) {
        if self.rows == 0 {
            const BAR_ALPHA: u8 = 190;
            let [front, end] = [0.0, count as f32].map(|count| self.x_after(count));
            let bar = Area { x: front.min(end), w: (end - front).abs(), ..self.area };
            let ink = Ink::with_alpha(colours.next().unwrap_or(Token::Blue), BAR_ALPHA);
            return sketch.rect(bar, CELL_CORNER * sketch.em, Style::filled(ink));
        }

        let mut groups: Vec<(Token, Vec<Point>)> = Vec::new();
        for (nth, colour) in colours.take(count).enumerate() {
            match groups.iter_mut().find(|(known, _)| *known == colour) {
                Some((_, places)) => places.push(self.place(nth)),
                None => groups.push((colour, vec![self.place(nth)])),
            }
        }
        let height = self.envelope_height();
        for (colour, places) in groups {
            if self.area.h / (self.rows as f32) < MIN_ENVELOPE_SIZE {
                sketch.dots(places, height / 2.0, colour);
                continue;
            }
            let mut envelopes = Path::default();
            for place in places {
                let area = Area::around(place, ASPECT * height, height);
                envelopes = envelopes.jump_to(area.top_left());
                for (x, y) in OUTLINE_AND_FLAP {
                    envelopes = envelopes.line_to(area.point(x, y));
                }
            }
            sketch.path(&envelopes, Style::filled(tint(colour)).outlined(colour, HAIRLINE));
        }
    }

    /// Draws `count` messages, with their numbers if the cells are large enough.
    pub fn fill(
        &self,
        sketch: &mut Sketch,
        moment: Moment,
        count: usize,
        all: &mut dyn Iterator<Item = &Request>,
    ) {
        let settings = moment.settings;
        if !self.has_numbers(sketch, moment) {
            return self.fill_small(
                sketch,
                count,
                &mut all.map(|request| colour(settings, request)),
            );
        }
        for (nth, request) in all.take(count).enumerate() {
            draw(
                sketch,
                self.place(nth),
                self.envelope_height(),
                look(settings, request),
                request.id,
            );
        }
    }
}
