//! Draws the parts of a small design without cards. A part's machines are stacked in a column, with
//! its name above and its remarks below. The requests that wait for it form a *heap*: half an oval
//! of dots on its left.

use super::figures::{self, Machine, READ, STALE, WRITE};
use super::{Picture, databases};
use crate::model::{Key, Kind, Part, PartFigures, Unit, WHOLE};
use crate::workbench::remarks::Remarks;
use crate::workbench::run::part_subject;
use draw::scene::Token;
use sim::SECOND;
use sketch::sizes::{CARD_CORNER, LINE_HEIGHT, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Place, Point, Product, Sketch, Style, Text};

/// The room for a part's name above it, and for its remarks below.
pub const HEAD: Em = Em(1.8);
pub const FOOT: Em = Em(2.7);
const MAX_STACKED: u64 = 6;
/// The numbers of waiting requests that make the smallest heap and the largest.
const SMALLEST_HEAP: u64 = 100;
const LARGEST_HEAP: f32 = 2_000.0;
/// The largest heap, as shares of the stream's length and of the picture's height.
const HEAP_DEPTH: f32 = 0.7;
const HEAP_HEIGHT: f32 = 0.56;
const HEAP_PITCH: Em = Em(0.62);
/// The rate from which clients are enough people for a tall column.
const LARGE_CROWD: u64 = 700;
/// How many product icons a machine of a cache shows.
const PRODUCTS: usize = 6;

/// Whether a part's machines are drawn above each other, each with its own stream.
pub fn is_stacked(part: &Part) -> bool {
    let has_rows =
        matches!(part.kind, Kind::Service | Kind::Database | Kind::Cache | Kind::Balancer);
    has_rows && part.max_machines() <= MAX_STACKED && part.get(Key::Shards) <= 1
}

/// The preferred height of a part without its labels. `room` is the height of the picture.
pub fn height(part: &Part, width: f32, room: f32) -> f32 {
    let machines = part.max_machines() as f32;
    match part.kind {
        Kind::Clients if room > 3.0 * width && part.get(Key::Rate) >= LARGE_CROWD => {
            (0.7 * room).min(2.8 * width)
        }
        Kind::Clients => 1.3 * width,
        Kind::Service => ((0.4 + 0.2 * machines) * room).max(width),
        Kind::Database => ((0.25 + 0.25 * machines) * room).max(width),
        Kind::Balancer => (0.15 + 0.2 * machines) * room,
        _ => 0.9 * width * machines.max(1.0),
    }
}

impl Picture<'_> {
    pub(super) fn draw_open(&self, sketch: &mut Sketch, index: usize, is_trouble: bool) {
        let body = self.plan.places[index];
        let part = &self.run.design().parts[index];
        let figures = self.recent.parts.get(index).copied().unwrap_or_default();
        sketch.hit_area(body, part_subject(index), &part.name);
        if is_stacked(part) {
            self.draw_stack(sketch, index);
        } else {
            self.draw_inside(sketch, body.padded(sketch.space.small, 0.0), index, &figures);
        }
        let wanted = if part.kind == Kind::Queue { Remarks::All } else { Remarks::BesideMachines };
        let mut remarks = self.remarks(index, &figures, wanted);
        if part.kind != Kind::Queue {
            self.draw_heap(sketch, index, &figures);
        }
        let lost = self.run.engine().totals().lost;
        if lost > 0
            && self.only(&|_, part| part.kind == Kind::Database) == Some(index)
            && part.get(Key::Replicas) > 0
        {
            remarks.truncate(1);
            remarks.push(Unit::Count.show(lost) + " lost");
        }
        let column = body.padded(-self.plan.gap / 3.0, 0.0);
        let name = Text::name(&part.name).shrinking().or(&draw::pen::truncate(
            part.name.clone(),
            body.w,
            sketch.em,
        ));
        sketch.label(name, Place::above(body).within(column.w));
        let mut line =
            Area { y: body.bottom() + sketch.space.tiny, h: LINE_HEIGHT * sketch.em, ..column };
        for remark in remarks.iter().take(2) {
            // A bare rate such as “500/s” is spelt out if there is room.
            let long = if remark.contains(' ') {
                remark.clone()
            } else {
                remark.replace("/s", " requests/s")
            };
            let ink = remark_colour(remark, &figures, is_trouble);
            let text = Text::soft(&long).or(&remark.replace(" of", "")).ink(ink).optional();
            let room = if long == *remark { line.w } else { body.w };
            sketch.label(text, Place::at(line.middle()).within(room));
            line.y += line.h;
        }
    }

    /// Where the annotation's line ends: on the top machine, or above the name if the name is in
    /// the way.
    pub(super) fn shoulder(&self, sketch: &Sketch, index: usize) -> Point {
        /// As a share of the part's width.
        const OFF_MIDDLE: f32 = 0.37;
        let body = self.plan.places[index];
        let part = &self.run.design().parts[index];
        if !is_stacked(part)
            || sketch.width_of(&Text::name(&part.name)) / 2.0 + THICK > OFF_MIDDLE * body.w
        {
            return body.top_middle().up(HEAD * sketch.em);
        }
        let machines = self.machines(index).len().max(1);
        let depth = match (part.kind, machines) {
            (Kind::Database, 1) => 0.06,
            (Kind::Database, _) => 0.16,
            _ => 0.0,
        };
        body.row(0, machines).point(0.5 + OFF_MIDDLE, depth).down(THICK)
    }

    /// The area of a part from its first running machine to its last.
    pub(super) fn running(&self, index: usize) -> Area {
        let body = self.plan.places[index];
        let machines = self.machines(index);
        let rows = (0..machines.len())
            .filter(|row| !machines[*row].is_down)
            .map(|row| body.row(row, machines.len()));
        rows.reduce(Area::union).unwrap_or(body)
    }

    fn draw_stack(&self, sketch: &mut Sketch, index: usize) {
        let body = self.plan.places[index];
        let kind = self.run.design().parts[index].kind;
        let machines = self.machines(index);
        if machines.len() > 1 && kind != Kind::Database {
            sketch.rect(body, CARD_CORNER * sketch.em, Style::filled(Token::Line));
        }
        if kind == Kind::Service
            && figures::open_racks(sketch, body, &machines, self.at as f32 / SECOND as f32)
        {
            return;
        }
        if kind == Kind::Database && self.recent.figures.writes > 0 {
            let running =
                self.running(index).padded(0.0, body.h / machines.len().max(1) as f32 / 2.0);
            sketch.line(running.top_middle(), running.bottom_middle(), Style::line(WRITE, THICK));
        }
        for (row, &machine) in machines.iter().enumerate() {
            let cell = body.row(row, machines.len()).inset(THICK);
            match kind {
                Kind::Database if machines.len() == 1 => databases::cylinder(sketch, cell, machine),
                Kind::Database => databases::named_copy(sketch, cell, machine),
                Kind::Service => figures::rack(sketch, cell, machine),
                _ => draw_box(sketch, cell, kind, machine, row),
            }
        }
    }

    /// How many of the waiting requests have come within their caller's timeout, so that somebody
    /// still waits for them.
    fn still_wanted(&self, index: usize, figures: &PartFigures) -> u64 {
        let design = self.run.design();
        let timeout =
            |part: usize| Some(design.parts[part].get(Key::Timeout)).filter(|timeout| *timeout > 0);
        let callers = design.wires.iter().filter(|wire| wire.to == index).map(|wire| wire.from);
        let patience =
            callers.filter_map(timeout).max().or(design.clients().filter_map(timeout).max());
        match self.recent.figures.errors {
            0 => figures.waiting,
            _ => {
                figures.calls.saturating_sub(figures.refused) * patience.unwrap_or(SECOND) / SECOND
            }
        }
    }

    /// The area of the heap in front of a part, or `None` if it has none.
    pub(super) fn heap(&self, index: usize, em: f32) -> Option<Area> {
        let waiting = self.recent.parts.get(index)?.waiting;
        if !self.plan.is_open || waiting < SMALLEST_HEAP {
            return None;
        }
        let body = self.running(index);
        let size = (waiting as f32 / LARGEST_HEAP).sqrt().min(1.0);
        let depth = (size * HEAP_DEPTH * self.plan.gap).max(HEAP_PITCH * em);
        let height = size * (HEAP_HEIGHT * self.plan.sheet.h).min(body.h);
        let is_shown = self.run.design().parts[index].kind != Kind::Queue;
        is_shown.then(|| Area::around(body.left_middle().left(depth / 2.0), depth, height))
    }

    /// Draws the waiting requests as half an oval, whose area shows their number. The oldest, at
    /// the centre, are hollow if their callers have given up.
    fn draw_heap(&self, sketch: &mut Sketch, index: usize, figures: &PartFigures) {
        let Some(oval) = self.heap(index, sketch.em) else { return };
        let body = self.running(index);
        let pitch = HEAP_PITCH * sketch.em;
        let ink = if self.recent.wires.iter().any(|wire| wire.reads > 0) { READ } else { WRITE };
        let depth = oval.w;
        let half_height = oval.h / 2.0;
        let given_up = 1.0 - self.still_wanted(index, figures) as f32 / figures.waiting as f32;
        let rows = (half_height / pitch) as i32;
        for row in -rows..=rows {
            for column in 0..=(depth / pitch) as i32 {
                let x = pitch * (column as f32 + if row % 2 == 0 { 0.5 } else { 1.0 });
                let y = pitch * row as f32;
                // The share of the oval that is nearer to the centre than this dot.
                let inner_share = (x * x) / (depth * depth) + (y * y) / (half_height * half_height);
                if inner_share <= 1.0 {
                    let style =
                        Style::filled(if inner_share < given_up { Token::Card } else { ink })
                            .outlined(ink, THIN);
                    sketch.circle(body.left_middle().moved(-x, y), 0.36 * pitch, style);
                }
            }
        }
        let count = Text::name(&Unit::Count.show(figures.waiting)).small().ink(ink);
        let reach = half_height.max(self.inflow(index, sketch.em) / 2.0);
        let heap =
            Area::around(body.left_middle().left(self.plan.gap / 2.0), self.plan.gap, 2.0 * reach);
        let place = Place::below(heap).or(Place::above(heap));
        sketch.label(count.over(Text::soft("wait").ink(ink)).optional(), place);
    }
}

/// Draws a machine of a cache with some product icons in it, or one of a balancer with two arrows.
fn draw_box(sketch: &mut Sketch, cell: Area, kind: Kind, machine: Machine, number: usize) {
    machine.draw_case(sketch, cell);
    let inside = cell.flattened_to(cell.w).scaled(0.86);
    if kind == Kind::Cache && !machine.is_down {
        let count = if inside.w > 2.0 * inside.h { PRODUCTS / 2 } else { PRODUCTS };
        for (key, place) in
            (number * count..).zip(figures::cells(inside, count, inside.w, inside.w))
        {
            sketch.product(place.middle(), 0.72 * place.w, Product::nth(key), READ);
        }
    } else if !machine.is_down {
        for end in [0.2, 0.8] {
            sketch.arrow(
                inside.point(0.2, 0.5),
                inside.point(0.9, end),
                Style::line(Token::Soft, MEDIUM),
            );
        }
        sketch.circle(
            inside.point(0.2, 0.5),
            0.12 * inside.shorter_side(),
            Style::filled(Token::Soft),
        );
    }
    machine.draw_fault(sketch, cell);
}

/// The colour of a remark, which goes by its last word.
fn remark_colour(remark: &str, figures: &PartFigures, is_trouble: bool) -> Token {
    let usual = if is_trouble { Token::Red } else { Token::Soft };
    match remark.rsplit(' ').next().unwrap_or_default() {
        "stale" => STALE,
        "load" if figures.load < WHOLE => Token::Soft,
        "load" | "fail" | "fail/s" | "down" | "lost" => Token::Red,
        _ => usual,
    }
}
