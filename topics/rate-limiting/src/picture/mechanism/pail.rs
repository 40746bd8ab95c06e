//! The bucket and the pipe above it, which the token bucket and the leaky bucket share.
//!
//! The pipe comes from the left and ends in a *tap* above the bucket. The bucket narrows from its
//! *rim* to its floor, which has a *spout*. It has a round *place* for each token or drop, and the
//! dashed line above the top row is its *brim*. The *pitch* is the distance between two places.

use super::{Detail, MIN_LABELLED_WIDTH, reading_with};
use crate::picture::counter::CounterView;
use crate::picture::marks::{self, MOST_PLACES};
use crate::settings::LimiterKind;
use draw::motion::lerp;
use draw::scene::Token;
use explainer::grouped;
use sketch::sizes::{HAIRLINE, THICK, THIN};
use sketch::{Area, Em, Path, Place, Point, Sketch, Style, Text, WIRE};

const MAX_WIDTH: Em = Em(21.0);
const MAX_PIPE_WIDTH: Em = Em(3.2);
const ASPECT: f32 = 1.4;
/// The width of the floor, as a share of the rim's.
const TAPER: f32 = 0.68;
// Shares of the bucket's height.
const SPOUT_LENGTH: f32 = 0.09;
const TAP_OVER_RIM: f32 = 0.26;
const BRIM_UNDER_RIM: f32 = 0.16;
const CORNER: f32 = 0.08;
const FLOOR_MARGIN: f32 = 0.04;
const MAX_PITCH: f32 = 0.33;

const MIN_PITCH_PX: f32 = 3.5;
const MOST_NESTED: usize = 18;

/// The pipe that leads to the tap.
pub struct Pipe {
    pub route: Path,
    pub width: f32,
}

impl Pipe {
    /// The radius of a token or a drop in it.
    pub fn load_radius(&self) -> f32 {
        0.4 * self.width
    }
}

pub struct Pail {
    /// From the rim down to the floor.
    pub body: Area,
    /// The lower end of the hole in the floor.
    pub spout: Point,
    /// The lower end of the pipe.
    pub tap: Point,
    pub pipe_width: f32,
    /// The left end of the pipe.
    pub inlet: Point,
    /// The centres of the places, from the bottom up. Empty if they would be too small to see.
    places: Vec<Point>,
    pub radius: f32,
    /// The y of the line up to which the bucket can be filled.
    brim: f32,
    capacity: usize,
}

fn pipe_width_in(area: Area, em: f32) -> f32 {
    (0.13 * area.h).min(0.09 * area.w).min(MAX_PIPE_WIDTH * em).max(THICK)
}

/// A bucket leaves room for the pipe above it, and for labels at its sides if it has any.
fn bucket_width_in(area: Area, em: f32) -> f32 {
    let share = if area.w >= MIN_LABELLED_WIDTH * em { 0.52 } else { 0.8 };
    (0.9 * area.h).min(share * area.w).min(MAX_WIDTH * em)
}

impl Pail {
    pub fn new(area: Area, capacity: usize, em: f32) -> Pail {
        // In widths of the pipe.
        const MIN_DROP_LENGTH: f32 = 1.2;
        const MAX_DROP_LENGTH: f32 = 2.2;
        let pipe_width = pipe_width_in(area, em);
        let width = bucket_width_in(area, em);
        let height = width / ASPECT;
        let spout = area.bottom_middle();
        let body = Area::around(spout.up(SPOUT_LENGTH * height + height / 2.0), width, height);

        let tap = Point::new(
            spout.x,
            (body.y - TAP_OVER_RIM * height).max(area.y + MIN_DROP_LENGTH * pipe_width),
        );
        // The bounds of a thick line reach beyond its end.
        let inlet_x = area.x.max(pipe_width / 2.0 + 1.0);
        let inlet = Point::new(
            inlet_x,
            (tap.y - MAX_DROP_LENGTH * pipe_width).max(area.y + pipe_width / 2.0),
        );

        let brim = body.y + BRIM_UNDER_RIM * height;
        let mut pail = Pail {
            body,
            spout,
            tap,
            pipe_width,
            inlet,
            places: Vec::new(),
            radius: 0.0,
            brim,
            capacity,
        };
        pail.arrange_places(MAX_PITCH * height);
        pail
    }

    fn width_at(&self, y: f32) -> f32 {
        self.body.w * lerp(1.0, TAPER, (y - self.body.y) / self.body.h.max(1.0))
    }

    /// Finds the largest places of which enough fit under the brim, and lowers the brim to their
    /// top row.
    fn arrange_places(&mut self, mut pitch: f32) {
        const USABLE_WIDTH: f32 = 0.95;
        const NEXT_SMALLER: f32 = 0.97;
        // Shares of the pitch.
        const RADIUS: f32 = 0.43;
        const BRIM_OVER_TOP_ROW: f32 = 0.58;
        let floor = self.body.bottom() - FLOOR_MARGIN * self.body.h;
        while pitch >= MIN_PITCH_PX {
            let row_y = |row: usize| floor - pitch * (row as f32 + 0.5);
            let fitting = |row: usize| (USABLE_WIDTH * self.width_at(row_y(row)) / pitch) as usize;
            let rows = ((floor - self.brim) / pitch) as usize;
            // A few things nest like oranges if each row has one more than the row below it.
            let lowest_row =
                (0..rows).map(|row| fitting(row).saturating_sub(row)).min().unwrap_or(0);
            let row_length = |row: usize| {
                if self.capacity <= MOST_NESTED { lowest_row + row } else { fitting(row) }
            };
            if (0..rows).map(row_length).sum::<usize>() < self.capacity {
                pitch *= NEXT_SMALLER;
                continue;
            }

            let mut places = Vec::new();
            for row in 0..rows {
                let length = row_length(row).min(self.capacity - places.len());
                let first =
                    Point::new(self.spout.x - pitch * (length as f32 - 1.0) / 2.0, row_y(row));
                places.extend((0..length).map(|place| first.right(pitch * place as f32)));
            }
            self.brim = places.last().map_or(self.brim, |top| top.y - BRIM_OVER_TOP_ROW * pitch);
            self.places = places;
            self.radius = RADIUS * pitch;
            return;
        }
    }

    /// Where the nth thing in the bucket lies, or the brim if it does not fit.
    pub fn place(&self, index: usize) -> Point {
        self.places.get(index).copied().unwrap_or(Point::new(self.spout.x, self.level(index + 1)))
    }

    /// The y up to which this many things fill the bucket, if they are too small to draw singly.
    fn level(&self, count: usize) -> f32 {
        lerp(self.body.bottom(), self.brim, (count as f32 / self.capacity as f32).min(1.0))
    }

    pub fn pipe_from(&self, start: &[Point]) -> Pipe {
        let corners = [start, &[Point::new(self.tap.x, self.inlet.y), self.tap]].concat();
        Pipe { route: Path::rounded(&corners, self.pipe_width), width: self.pipe_width }
    }

    pub fn draw_pipe(&self, sketch: &mut Sketch, pipe: &Pipe) {
        let collar = Area::around(self.tap, 1.2 * pipe.width + THICK, 0.22 * pipe.width + HAIRLINE);
        sketch.pipe(&pipe.route, pipe.width);
        sketch.rect(collar, THICK, Style::filled(Token::Soft));
    }

    /// `hole` is the width of the hole in the floor, as a share of the rim's.
    pub fn draw(&self, sketch: &mut Sketch, hole: f32) {
        const HEIGHT_PER_WIDTH_OF_LINE: f32 = 55.0;
        let body = self.body;
        let outline =
            Style::line(Token::Ink, (body.h / HEIGHT_PER_WIDTH_OF_LINE).clamp(THIN, THICK));
        // `side` is −1 for the left wall, and 1 for the right.
        let wall = |side: f32| {
            let at = |width: f32, down: f32| body.point(0.5 + side * width / 2.0, down);
            [at(1.0, 0.0), at(TAPER, 1.0), at(hole, 1.0), at(hole, 1.0 + SPOUT_LENGTH)]
        };
        let left = wall(-1.0);
        let mut right = wall(1.0);
        right.reverse();

        let corner = CORNER * body.h;
        sketch.path(
            &Path::rounded(&[left, right].concat(), corner).close(),
            Style::filled(Token::Wash),
        );
        for wall in [left, right] {
            sketch.path(&Path::rounded(&wall, corner), outline);
        }
        let rim =
            Path::default().arc(Area::around(body.top_middle(), body.w, 2.0 * corner), 0.0, 1.0);
        sketch.path(&rim.close(), Style { fill: Some(Token::Card.into()), ..outline });
    }

    /// Fills the lowest `count` places, with `draw_one` if they are few and large.
    pub fn fill(
        &self,
        sketch: &mut Sketch,
        count: usize,
        colour: Token,
        draw_one: &dyn Fn(&mut Sketch, Point),
    ) {
        const MIN_DRAWN_RADIUS_PX: f32 = 3.0;
        let (taken, free) = self.places.split_at(count.min(self.places.len()));
        if self.places.is_empty() {
            self.flood(sketch, self.level(count), Style::filled(colour));
        } else if self.capacity > MOST_PLACES || self.radius < MIN_DRAWN_RADIUS_PX {
            sketch.dots(taken.iter().copied(), self.radius, colour);
            sketch.dots(free.iter().copied(), self.radius, Token::Line);
        } else {
            taken.iter().for_each(|at| draw_one(sketch, *at));
            free.iter().for_each(|at| marks::empty_place(sketch, *at, self.radius, WIRE));
        }
    }

    /// Paints the bucket from its floor up to a level.
    pub fn flood(&self, sketch: &mut Sketch, level: f32, style: Style) {
        let floor = self.body.bottom() - THIN;
        if level < floor {
            let edge = |y: f32, side: f32| {
                Point::new(self.spout.x + side * (self.width_at(y) / 2.0 - THIN), y)
            };
            let corners =
                [edge(level, -1.0), edge(floor, -1.0), edge(floor, 1.0), edge(level, 1.0)];
            sketch.path(&Path::rounded(&corners, CORNER * self.body.h).close(), style);
        }
    }

    /// The capacity as a line, and the counter's reading beside the floor.
    pub fn label(&self, sketch: &mut Sketch, area: Area, counter: &CounterView, detail: Detail) {
        const BUCKET_OF_ORDINARY_TEXT: Em = Em(6.0);
        const MAX_READING_SCALE: f32 = 1.6;
        if detail == Detail::Bare {
            return;
        }
        // The words may reach a little into the gap beside the area.
        let edge = area.right() + sketch.space.medium;
        let room = |start: Point| Place::starting_at(start).within(edge - start.x);
        let end = Point::new(self.body.right() + FLOOR_MARGIN * self.body.h, self.brim);
        let size = grouped(self.capacity as i64);
        let capacity = Text::soft(&format!("capacity {size}")).or(&format!("max {size}")).or(&size);
        sketch.line(self.brim_start(), end, Style::line(Token::Ink, HAIRLINE).dashed());
        sketch.label(capacity, room(end.right(sketch.space.small)));

        let (number, short) = counter.reading();
        let words = match counter.settings.limiter {
            LimiterKind::TokenBucket => {
                Text::soft(if number == 1 { "token left" } else { "tokens left" }).or(&short)
            }
            _ => Text::soft(&short).optional(),
        };
        let scale =
            (self.body.h / (BUCKET_OF_ORDINARY_TEXT * sketch.em)).clamp(1.0, MAX_READING_SCALE);
        let y = self.body.bottom() - scale * sketch.em / 2.0;
        let beside_wall = self.spout.x + self.width_at(y - sketch.em) / 2.0 + sketch.space.medium;
        sketch.label(reading_with(counter, scale, words), room(Point::new(beside_wall, y)));
    }

    /// The left end of the line for the capacity.
    pub fn brim_start(&self) -> Point {
        Point::new(self.spout.x - self.width_at(self.brim) / 2.0, self.brim)
    }

    /// See `Joints::top`.
    pub fn shoulder(&self) -> Point {
        self.body.point(1.0, 0.0)
    }

    /// The path of a token or drop that does not fit any more, over the right side of the rim.
    pub fn spill_route(&self, area: Area) -> Path {
        let start = self.body.top_middle();
        let beyond = self.body.point(1.3, -0.02);
        let end = Point { x: beyond.x.min(area.right() - self.radius), ..beyond };
        let y = (self.tap.y - CORNER * self.body.h).max(area.y);
        Path::at(start).curve_to(
            Point { y, ..start.along(end, 0.35) },
            Point { y, ..start.along(end, 0.8) },
            end,
        )
    }
}
