//! Forms of the picture that show one mechanism, for the steps about it.

mod hot_key;
mod replicas;
mod rules;
mod table;

use super::{Extra, FEW_KEYS, Picture, shows};
use crate::model::{Placement, slots_create};
use crate::settings::{KeyPlacement, MaglevTable};
use crate::world::World;
use crate::{start, subjects};
use draw::scene::Scene;
use explainer::View;
use hot_key::Flow;
use sketch::{Area, Em, Place, Size, Sketch, Text, Track};
use std::rc::Rc;

/// With more servers, a step gets the ordinary picture.
const MOST_SERVERS: usize = 8;
/// The room for a server before its row. A phone has only the name.
const ROW_HEAD: Em = Em(7.5);
const PHONE_ROW_HEAD: Em = Em(4.2);
const ROW_RACK: Em = Em(2.3);
const HIGHEST_ROW: Em = Em(5.5);

pub enum CloseUp {
    HotKey(Flow),
    /// The servers in clockwise order.
    Replicas(Vec<u16>),
    Jumps,
    Scores,
    /// The placement at the start of the run.
    Table(Placement),
}

impl CloseUp {
    pub fn new(world: &World, view: &View) -> Option<CloseUp> {
        let settings = &world.setup.settings;
        if world.servers.len() > MOST_SERVERS {
            return None;
        }
        if settings.ring_like() && shows(view, Extra::Requests) {
            return Flow::new(world).map(CloseUp::HotKey);
        }
        if settings.ring_like()
            && shows(view, Extra::Replicas)
            && world.setup.keys.len() <= FEW_KEYS
        {
            let first_key = *world.setup.position.get(world.rank_of(0)?)?;
            return Some(CloseUp::Replicas(clockwise_from(world, first_key)));
        }
        match settings.placement {
            _ if !shows(view, Extra::Rule) || world.lookup.is_none() || world.live.is_empty() => {
                None
            }
            KeyPlacement::Jump => Some(CloseUp::Jumps),
            KeyPlacement::Rendezvous => Some(CloseUp::Scores),
            KeyPlacement::Maglev if settings.maglev_table != MaglevTable::Tiny => None,
            KeyPlacement::Maglev | KeyPlacement::Redis => {
                Some(CloseUp::Table(placement_of(world, world.setup.servers)))
            }
            _ => None,
        }
    }
}

/// The placement if the first `servers` servers were up, so that its indices are their ids.
fn placement_of(world: &World, servers: usize) -> Placement {
    let ids: Vec<_> = (0..servers as u16).collect();
    start::placement(
        &world.setup.settings,
        &world.servers,
        &ids,
        &Rc::new(slots_create(servers as u32)),
    )
}

/// All servers, up or not, in the order in which a walk first meets them.
fn clockwise_from(world: &World, position: u64) -> Vec<u16> {
    let mut ids = Vec::new();
    placement_of(world, world.servers.len()).replicas_at(position, world.servers.len(), &mut ids);
    ids.into_iter().map(|id| id as u16).collect()
}

/// Writes a note of two lines at the top, and returns the room under it.
fn draw_heading(sketch: &mut Sketch, head: &str, rest: &str) -> Area {
    let [note, room] = sketch.stage().rows(sketch.space.large, [sketch.note_row(2), Track::rest()]);
    sketch.label(Text::note(head).bold().shrinking(), Place::inside(note.row(0, 2)));
    sketch.label(Text::note(rest).shrinking(), Place::inside(note.row(1, 2)));
    room
}

/// Divides the room into the heads of some rows, and the rest of them.
fn split_rows(sketch: &Sketch, room: Area, rows: usize) -> (Area, Area) {
    let head = if sketch.size == Size::Phone { PHONE_ROW_HEAD } else { ROW_HEAD };
    room.flattened_to(HIGHEST_ROW * sketch.em * rows as f32).split_left(head * sketch.em)
}

impl Picture<'_> {
    pub(super) fn close_up(&self, form: &CloseUp) -> Scene {
        let mut sketch = Sketch::new(self.view);
        match (form, self.world.lookup.as_deref()) {
            (CloseUp::HotKey(flow), _) => self.draw_hot_key(&mut sketch, flow),
            (CloseUp::Replicas(order), _) => self.draw_replicas(&mut sketch, order),
            (CloseUp::Jumps, Some(lookup)) => self.draw_jumps(&mut sketch, lookup),
            (CloseUp::Scores, Some(lookup)) => self.draw_scores(&mut sketch, lookup),
            (CloseUp::Table(first), Some(lookup)) => {
                self.draw_lookup_table(&mut sketch, lookup, first)
            }
            (_, None) => {}
        }
        sketch.finish()
    }

    fn draw_row_head(&self, sketch: &mut Sketch, room: Area, id: u16) {
        let rack = Track::fixed(ROW_RACK * sketch.em).only_if(sketch.size != Size::Phone);
        let [rack, name] = room.columns(sketch.space.medium, [rack, Track::rest()]);
        sketch.hit_area(room, subjects::server(id), &self.tip(id));
        if !rack.is_empty() {
            sketch.server(rack.padded(0.0, sketch.space.tiny).fitted(1.0), self.look(id));
        }
        sketch.label(self.name(sketch, id, f32::MAX), Place::left_in(name));
    }
}
