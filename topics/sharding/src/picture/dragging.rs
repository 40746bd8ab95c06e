//! Handles drags. The user can drag a border between two ranges, a shard to a machine, or a key of
//! a directory to a shard; any other drag across the keys queries them.

use super::Picture;
use super::layout::Layout;
use crate::model::ShardId;
use crate::router::Cut;
use crate::settings::{Action, Method, Settings};
use crate::words::shard_name;
use crate::world::World;
use draw::scene::Token;
use explainer::{Drawn, Gesture, Strokes, View};
use sim::Micros;
use sketch::sizes::{CELL_CORNER, MEDIUM, THICK};
use sketch::{Area, Look, Place, Point, Size, Sketch, Style, Text, tint};

/// How far from a border it can be taken, in pixels.
const REACH: f32 = 9.0;

pub struct Dragging;

/// What a drag does if it ends now. Everything is counted from 0.
#[derive(Clone, Copy)]
enum Effect {
    Border { border: u32, column: u32 },
    Move { shard: ShardId, machine: u32 },
    Assign { column: u32, shard: ShardId },
    Query { first: u32, last: u32 },
}

/// The index of the area that is nearest to `x`, in whole pixels from its edge.
fn nearest(areas: impl Iterator<Item = Area>, x: f32) -> Option<u32> {
    let distance = |area: &Area| (x - area.middle().x).abs().max(area.w / 2.0) - area.w / 2.0;
    let (index, _) = (0..).zip(areas).min_by_key(|(_, area)| distance(area) as u32)?;
    Some(index)
}

fn effect(world: &World, layout: &Layout, from: Point, to: Point) -> Option<Effect> {
    if let Some(cell) = layout.cells.iter().find(|cell| cell.area.grown(THICK).contains(from)) {
        let machine = nearest(layout.machines.iter().copied(), to.x)?;
        return Some(Effect::Move { shard: cell.shard, machine });
    }

    // Every other drag begins on the keys.
    if !layout.rows.union(layout.map).padded(-THICK, -REACH / 2.0).contains(from) {
        return None;
    }
    let first = layout.column_at(from.x);
    let last = layout.column_at(to.x);
    match &world.router.cut {
        Cut::Borders(borders) => {
            let gap = |column: &u32| (layout.column(layout.map, *column).x - from.x).abs();
            let held = (0..)
                .zip(borders)
                .filter(|(_, column)| gap(column) <= REACH)
                .min_by_key(|(_, column)| gap(column) as u32);
            if let Some((border, _)) = held {
                let column = layout.column_at(to.x + layout.column(layout.map, 0).w / 2.0);
                return Some(Effect::Border { border, column });
            }
        }
        Cut::Directory(_) if to.y > layout.machine(0).y - REACH => {
            let index = nearest(layout.cells.iter().map(|cell| cell.area), to.x)?;
            let cell = layout.cells.get(index as usize)?;
            return Some(Effect::Assign { column: first, shard: cell.shard });
        }
        _ => {}
    }
    Some(Effect::Query { first: first.min(last), last: first.max(last) })
}

impl Strokes<World> for Dragging {
    fn gesture(
        &self,
        world: &World,
        _at: Micros,
        view: &View,
        point: (f32, f32),
    ) -> Option<Gesture> {
        let point = Point::from(point);
        let sketch = Sketch::new(view);
        let layout = Layout::new(&sketch, world);
        // On a phone, a finger above the map scrolls the page.
        let scrolls = sketch.size == Size::Phone && point.y < layout.map.y - 2.0 * REACH;
        if scrolls {
            return None;
        }
        effect(world, &layout, point, point).map(|_| Gesture::Drag)
    }

    fn stroke(
        &self,
        world: &World,
        _at: Micros,
        view: &View,
        from: (f32, f32),
        to: (f32, f32),
    ) -> Result<Drawn<Action>, &'static str> {
        let layout = Layout::new(&Sketch::new(view), world);

        // An empty error means that the drag does nothing, and needs no message.
        let action = match effect(world, &layout, from.into(), to.into()).ok_or("")? {
            Effect::Move { shard, machine } if world.store.machine_of(shard) == machine => {
                return Err("");
            }
            Effect::Move { shard, machine } => Action::Move(shard + 1, machine + 1),
            Effect::Border { border, column } => Action::Border(border + 1, column + 1),
            Effect::Assign { column, shard } => Action::Assign(column + 1, shard + 1),
            Effect::Query { first, last } => Action::Keys(first + 1, last + 1),
        };
        Ok(Drawn::Act(action))
    }

    fn hint(&self, settings: &Settings) -> &'static str {
        match settings.method {
            Method::Range => {
                "Drag a boundary, a shard to another machine, or across keys to query them."
            }
            Method::Directory => "Drag a key to a shard, or a shard to another machine.",
            Method::Hash | Method::Function => {
                "Drag a shard to another machine, or across keys to query them."
            }
        }
    }
}

impl Picture<'_> {
    /// Shows what will happen when the user lets go.
    pub(super) fn draw_drag(&mut self, from: Point, to: Point) {
        let Picture { sketch, layout, world, .. } = self;
        let Some(effect) = effect(world, layout, from, to) else { return };
        let label = |column| world.table().column_label(column).to_string();
        let keys = |first, last| layout.columns(layout.rows.union(layout.map), first, last);
        let (target, words) = match effect {
            Effect::Border { column, .. } => {
                (keys(column, column).left_part(MEDIUM), label(column))
            }
            Effect::Move { shard, machine } => (layout.machine(machine), shard_name(world, shard)),
            Effect::Assign { column, shard } => {
                (layout.cell(shard, world.store.machine_of(shard)), label(column))
            }
            Effect::Query { first, last } if first == last => (keys(first, last), label(first)),
            Effect::Query { first, last } => {
                (keys(first, last), format!("{} to {}", label(first), label(last)))
            }
        };
        sketch.begin_overlay();
        sketch.rect(
            target,
            CELL_CORNER * sketch.em,
            Style::filled(tint(Token::Blue)).outlined(Token::Blue, THICK),
        );
        sketch.label(Text::tag(&words, Look::Solid(Token::Blue)), Place::above(to.up(sketch.em)));
    }
}
