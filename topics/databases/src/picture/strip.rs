//! Draws a store as one *strip* of tiles, collection after collection, and the path of the reading
//! head along it.
//!
//! A *tile* is one record, or one post inside a user's document or partition (a *nest*). Each
//! *slot* of the strip holds one tile, or a stack of small ones. Slots that the operation needs are
//! enlarged. The head jumps between slots in arcs through the `air`, the area above the strip.
//!
//! The layout always runs from left to right. For an upright strip, `Direction` swaps x and y on
//! the way in and again for drawing, so an area's `h` is then its width on the screen.

use super::cells::{Cell, Painter, collection_colour};
use super::direction::Direction;
use super::{meaning, signs};
use crate::model::{Collection, Field, Operation, Place};
use crate::stores::Activity;
use draw::scene::Token;
use explainer::words::count;
use sketch::sizes::{CELL_CORNER, HAIRLINE, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Path, Point, Sketch, Style, Text, WIRE};

/// How many tiles a stack holds. In an upright strip, it may hold more.
const MIN_STACK_SIZE: usize = 3;
/// In an upright strip, a stack holds one tile for each such width.
const STACKED_WIDTH: Em = Em(1.9);
/// What an operation needs gets this width, as long as that takes no more than
/// `MAX_ENLARGED_SHARE` of the strip.
const LEGIBLE_WIDTH: Em = Em(3.6);
const LEGIBLE_HEIGHT: Em = Em(1.5);
const MAX_ENLARGED_SHARE: f32 = 0.52;
/// With less room for each record, untouched rows are stacked too.
const MIN_UNSTACKED_WIDTH: Em = Em(2.8);
const MIN_UNSTACKED_HEIGHT: Em = Em(1.45);
const MIN_STACKED_HEIGHT: Em = Em(3.0);
const NUMBER_RADIUS: Em = Em(0.62);
const MAX_NUMBERED_JUMPS: usize = 9;
const WORK_WIDTH: Em = Em(1.6);
const HEAD_SIZE: Em = Em(1.5);

/// The tiles at one position of the strip.
struct Slot {
    /// The place of its first cell.
    first: Place,
    area: Area,
    tiles: Vec<Vec<Cell>>,
    rows: usize,
    is_needed: bool,
}

pub struct Strip {
    area: Area,
    slots: Vec<Slot>,
}

impl Strip {
    pub fn new(
        sketch: &Sketch,
        area: Area,
        painter: &Painter,
        collections: &[Collection],
    ) -> Strip {
        let area = painter.direction.area(area);
        let (stack_size, min_unstacked, legible) = match painter.direction {
            Direction::Across => (MIN_STACK_SIZE, MIN_UNSTACKED_WIDTH, LEGIBLE_WIDTH),
            Direction::Down => (
                ((area.h / (STACKED_WIDTH * sketch.em)) as usize).max(MIN_STACK_SIZE),
                MIN_UNSTACKED_HEIGHT,
                LEGIBLE_HEIGHT,
            ),
        };

        let nested_posts = if painter.store.records(Collection::Nests).is_empty() {
            0
        } else {
            painter.stores.site.posts.len()
        };
        let records: usize =
            collections.iter().map(|collection| painter.store.records(*collection).len()).sum();
        let is_crowded = area.w < min_unstacked * sketch.em * (records + nested_posts) as f32;
        let is_stackable = |tile: &Vec<Cell>| {
            area.h >= MIN_STACKED_HEIGHT * sketch.em && can_stack(painter, tile, is_crowded)
        };

        let mut slots = Vec::new();
        for &collection in collections {
            let tiles = tiles_of(painter, collection);
            // Neighbours share a stack only within one nest.
            let nest = |tile: &[Cell]| match tile.first() {
                Some((place, _)) if collection == Collection::Nests => Some(place.record),
                _ => None,
            };
            let runs = tiles.chunk_by(|one, next| {
                is_stackable(one) && is_stackable(next) && nest(one) == nest(next)
            });
            for stack in runs.flat_map(|run| run.chunks(stack_size)) {
                let Some(&(first, _)) = stack.iter().flatten().next() else { continue };
                let is_needed = stack.iter().flatten().any(|(place, _)| painter.needs(*place));
                let rows = if stack.iter().any(is_stackable) { stack_size } else { 1 };
                slots.push(Slot { first, rows, area, tiles: stack.to_vec(), is_needed });
            }
        }
        let mut strip = Strip { area, slots };
        strip.spread(sketch, legible);
        strip
    }

    /// Gives each slot its area. The needed slots get the `legible` width, and the others share the
    /// rest.
    fn spread(&mut self, sketch: &Sketch, legible: Em) {
        let room =
            self.area.padded(sketch.space.medium, (self.area.h / 12.0).min(sketch.space.medium));
        let gap = (sketch.space.medium + MEDIUM).min(room.w / self.slots.len().max(1) as f32);
        let gaps = self.slots.chunk_by(is_same_group).count().saturating_sub(1);
        let width = room.w - gap * gaps as f32;

        let needed = self.slots.iter().filter(|slot| slot.is_needed).count() as f32;
        let others = self.slots.len() as f32 - needed;
        let legible = (legible * sketch.em).min(MAX_ENLARGED_SHARE * width / needed.max(1.0));
        let large = legible.max(width / (needed + others).max(1.0));
        let small = (width - large * needed) / others.max(1.0);

        let mut x = room.x;
        for group in self.slots.chunk_by_mut(is_same_group) {
            for slot in group {
                let w = if slot.is_needed { large } else { small };
                slot.area = Area { x, w, ..room }.padded((w / 16.0).min(THICK), 0.0);
                x += w;
            }
            x += gap;
        }
    }

    /// Each collection, with the area that it takes.
    pub fn collections(&self) -> impl Iterator<Item = (Collection, Area)> {
        let collections =
            self.slots.chunk_by(|one, next| one.first.collection == next.first.collection);
        collections.filter_map(|slots| {
            let start = slots.first()?;
            Some((start.first.collection, start.area.union(slots.last()?.area)))
        })
    }

    pub fn slot_of(&self, place: Place) -> Option<Area> {
        self.slots
            .iter()
            .rfind(|slot| slot.first.collection == place.collection && slot.first <= place)
            .map(|slot| slot.area)
    }

    pub fn draw(&self, sketch: &mut Sketch, painter: &Painter) {
        let direction = painter.direction;
        sketch.rect(
            direction.area(self.area),
            THIN,
            Style::filled(Token::Wash).outlined(WIRE, HAIRLINE),
        );

        // A frame in the user's colour goes around each nest.
        for group in self.slots.chunk_by(is_same_group) {
            if let Some((user, last)) = group.first().zip(group.last())
                && user.first.collection == Collection::Nests
            {
                let style = Style::filled(Token::Card)
                    .outlined(sketch::hue(user.first.record as usize), THIN);
                sketch.rect(
                    direction
                        .area(user.area.union(last.area))
                        .grown(sketch.space.small.min(THICK + THIN)),
                    CELL_CORNER * sketch.em,
                    style,
                );
            }
        }

        // A line separates two collections.
        for (one, next) in self.slots.iter().zip(self.slots.iter().skip(1)) {
            if one.first.collection != next.first.collection {
                let border =
                    Area::between(one.area.top_right(), next.area.bottom_left()).in_row(self.area);
                sketch.line(
                    direction.point(border.top_middle()),
                    direction.point(border.bottom_middle()),
                    Style::line(WIRE, THIN),
                );
            }
        }

        for slot in &self.slots {
            let stack = slot.area.grid(1, slot.rows, sketch.space.small.min(slot.area.h / 30.0));
            for (cells, area) in slot.tiles.iter().zip(stack.cells()) {
                painter.tile(sketch, direction.area(area), cells);
            }
        }
    }

    /// For a workload of many operations (`Activity::Mix`): draws a bar over each collection, as
    /// high as the number of cells that were read or written there.
    pub fn draw_work(&self, sketch: &mut Sketch, painter: &Painter, air: Area) {
        const LEAST_SCALE: u32 = 800;
        let most = painter.usage.cost.cells.max(LEAST_SCALE);
        let is_upright = painter.direction == Direction::Down;
        let room =
            if is_upright { air.h } else { (air.h - sketch.em - sketch.space.medium).max(0.0) };
        for (collection, span) in self.collections() {
            let work = painter.work_on(collection);
            let colour = collection_colour(collection);
            let bar = span
                .in_row(air)
                .bottom_part(room * work as f32 / most as f32)
                .narrowed_to(WORK_WIDTH * sketch.em);
            let bar = painter.direction.area(bar);
            sketch.rect(bar, THIN, Style::filled(colour));
            let text = Text::name(&count(work as usize, "cell")).small().ink(colour).optional();
            let place = if is_upright {
                sketch::Place::ending_at(bar.top_right().up(0.5 * bar.h))
            } else {
                sketch::Place::above(bar)
            };
            sketch.label(text, place);
        }
    }

    /// A numbered arc for each jump so far, a line wherever the head has read on, and the head
    /// itself.
    pub fn draw_head_path(&self, sketch: &mut Sketch, painter: &Painter, air: Area, start: Point) {
        let size = (HEAD_SIZE * sketch.em).min(air.h / 2.0);
        let on_screen = |point| painter.direction.point(point);
        let mut head = start;
        let mut arc_tops = Vec::new();
        for touch in painter.touches().iter().take(painter.usage.cost.cells as usize) {
            let Some(slot) = self.slot_of(touch.place) else { continue };
            let to = Point::new(slot.middle().x, air.bottom() - size / 3.0);
            if touch.is_jump {
                let is_backwards = to.x < head.x;
                let from = head.right(if is_backwards { -size / 2.0 } else { THICK });
                let (_, below_numbers) = air.split_top(NUMBER_RADIUS * sketch.em);
                let arc = arc(from, to.up(size / 3.0), below_numbers).mapped(&on_screen);
                match painter.usage.cost.jumps as usize {
                    0..=MAX_NUMBERED_JUMPS => {
                        sketch.arrow_along(&arc, Style::line(Token::Ink, MEDIUM))
                    }
                    _ => sketch.path(&arc, Style::line(Token::Ink, HAIRLINE)),
                }
                arc_tops.push(arc.point_at(0.5));
            } else if to.x != head.x {
                sketch.line(on_screen(head), on_screen(to), Style::line(Token::Ink, THICK));
            }
            head = to;
        }

        if !arc_tops.is_empty() {
            let sign = if painter.direction == Direction::Down {
                signs::SIDEWAYS_HEAD
            } else {
                signs::HEAD
            };
            signs::draw(
                sketch,
                Area::around(on_screen(head.down(size / 6.0)), size, size),
                sign,
                Token::Ink,
            );
        }
        draw_numbers(sketch, &arc_tops);
    }
}

/// A tile for each record of a collection. A nest is cut before each post.
fn tiles_of(painter: &Painter, collection: Collection) -> Vec<Vec<Cell>> {
    let begins_tile =
        |(_, value): &Cell| collection == Collection::Nests && value.field == Field::Post;
    let mut tiles = Vec::new();
    for record in 0..painter.store.records(collection).len() as u32 {
        let cells = painter.cells(collection, record);
        tiles.extend(cells.chunk_by(|_, next| !begins_tile(next)).map(<[Cell]>::to_vec));
    }
    tiles
}

/// Whether a tile may share its slot. One that the operation needs may not, except for the many
/// short records that `Operation::Total` scans.
fn can_stack(painter: &Painter, tile: &[Cell], is_crowded: bool) -> bool {
    let Some((first, _)) = tile.first() else { return false };
    let is_needed = tile.iter().any(|(place, _)| painter.needs(*place));
    let is_short = meaning::is_stacked(first.collection);
    let activity = &painter.stores.activity;
    if is_short && matches!(activity, Activity::One { operation: Operation::Total, .. }) {
        return true;
    }
    if is_needed {
        return false;
    }
    let is_touched = || painter.touches().iter().any(|touch| touch.place == *first);
    is_short || matches!(activity, Activity::Mix { .. }) || (is_crowded && !is_touched())
}

/// The jumps are numbered only if all numbers have room.
fn draw_numbers(sketch: &mut Sketch, arc_tops: &[Point]) {
    let radius = NUMBER_RADIUS * sketch.em;
    let is_apart = |top: &Point| {
        arc_tops.iter().filter(|other| other.distance_to(*top) < 2.0 * radius).count() == 1
    };
    if arc_tops.len() <= MAX_NUMBERED_JUMPS && arc_tops.iter().all(is_apart) {
        for (number, top) in (1u32..).zip(arc_tops) {
            sketch.circle(*top, radius, Style::filled(Token::Ink));
            sketch.label(
                Text::name(&number.to_string()).small().ink(Token::Card).optional(),
                sketch::Place::at(*top),
            );
        }
    }
}

/// The curve of a jump. A longer one rises higher.
pub fn arc(from: Point, to: Point, air: Area) -> Path {
    const LEAST_RISE: f32 = 0.7;
    /// A curve goes three quarters of the way to its control points.
    const MOST_RISE: f32 = 1.33;
    /// The way back stays below the way there.
    const BACKWARDS: f32 = 0.42;
    const LEAN: f32 = 0.1;
    let headroom = (to.y - air.y).max(0.0);
    let direction_factor = if to.x < from.x { BACKWARDS } else { 1.0 };
    let length_factor = (LEAST_RISE + (to.x - from.x).abs() / air.w.max(1.0)).min(MOST_RISE);
    let rise = headroom * direction_factor * length_factor;
    let control = |share| Point::new(from.along(to, share).x, (to.y - rise).max(0.0));
    Path::at(from).curve_to(control(LEAN), control(1.0 - LEAN), to)
}

/// Whether two slots are drawn without a gap: they are in the same collection, and the same nest.
fn is_same_group(one: &Slot, next: &Slot) -> bool {
    one.first.collection == next.first.collection
        && (one.first.collection != Collection::Nests || one.first.record == next.first.record)
}
