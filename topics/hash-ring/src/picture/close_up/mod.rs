//! *Close-ups*: pictures of one mechanism, which replace the ordinary picture in the lesson steps
//! about it. This file chooses the close-up, and has the elements that several of them share.

mod before_and_after;
mod hot_key;
mod jumps;
mod owners_load;
mod replicas;
mod scores;
mod table;

use super::appearance::ANY_WIDTH;
use super::handover::transfer_progress;
use super::{Extra, FEW_KEYS, Picture, shows};
use crate::lookup::Lookup;
use crate::model::{Placement, slots_create};
use crate::settings::{KeyPlacement, MaglevTable};
use crate::start;
use crate::whole_change::WholeChange;
use crate::world::World;
use draw::motion::between;
use draw::scene::Scene;
use explainer::View;
use hot_key::HotKeyFlow;
use sketch::{Area, Em, Place, Point, Size, Sketch, Text, Track};

/// With more servers, a step gets the ordinary picture.
const MOST_SERVERS: usize = 8;
/// The room for a server's icon and name before its row. A phone has only the name.
const ROW_HEAD: Em = Em(7.5);
const PHONE_ROW_HEAD: Em = Em(4.2);
const ROW_ICON: Em = Em(2.3);
const MAX_ROW_HEIGHT: Em = Em(5.5);
/// Where servers are columns: the width of an icon or a bar, as a share of its column.
const COLUMN_SHARE: f32 = 0.66;
/// Where servers are columns: the radius of the key, as a share of the room's height.
const KEY_SHARE: f32 = 0.07;

pub enum CloseUp {
    BeforeAndAfter(WholeChange),
    HotKey(HotKeyFlow),
    /// With the ids of all servers, in clockwise order.
    Replicas(Vec<u16>),
    /// A lookup under jump hash.
    Jumps,
    /// A lookup under rendezvous hashing.
    Scores,
    /// A lookup in the table of Maglev or Redis, with the placement at the start of the run.
    Table(Placement),
}

impl CloseUp {
    /// `None` unless the view asks for a close-up, and the run suits it.
    pub fn new(world: &World, view: &View) -> Option<CloseUp> {
        if shows(view, Extra::BeforeAndAfter) {
            return Some(CloseUp::BeforeAndAfter(world.whole_change()));
        }
        if world.servers.len() > MOST_SERVERS {
            return None;
        }
        if world.settings().uses_ring() {
            CloseUp::of_ring(world, view)
        } else if shows(view, Extra::Rule) && world.lookup.is_some() && !world.live.is_empty() {
            CloseUp::of_lookup(world)
        } else {
            None
        }
    }

    fn of_ring(world: &World, view: &View) -> Option<CloseUp> {
        if shows(view, Extra::Requests) {
            return HotKeyFlow::new(world).map(CloseUp::HotKey);
        }
        if shows(view, Extra::Replicas) && world.setup.keys.len() <= FEW_KEYS {
            let first_key = *world.setup.positions.get(world.rank_of(0)?)?;
            return Some(CloseUp::Replicas(servers_clockwise_from(world, first_key)));
        }
        None
    }

    fn of_lookup(world: &World) -> Option<CloseUp> {
        match world.settings().placement {
            KeyPlacement::Jump => Some(CloseUp::Jumps),
            KeyPlacement::Rendezvous => Some(CloseUp::Scores),
            // Only the smallest table has room for each entry.
            KeyPlacement::Maglev if world.settings().maglev_table != MaglevTable::Tiny => None,
            KeyPlacement::Maglev | KeyPlacement::Redis => {
                Some(CloseUp::Table(placement_of_first(world, world.setup.initial_servers)))
            }
            _ => None,
        }
    }
}

/// The placement if exactly the first `servers` servers were up. Its indices are their ids.
fn placement_of_first(world: &World, servers: usize) -> Placement {
    let ids: Vec<u16> = (0..servers as u16).collect();
    start::build_placement(world.settings(), &world.servers, &ids, &slots_create(servers as u32))
}

/// The ids of all servers, up or not, in the order in which a walk on the ring first meets them.
fn servers_clockwise_from(world: &World, position: u64) -> Vec<u16> {
    let servers = world.servers.len();
    let mut ids = Vec::new();
    placement_of_first(world, servers).replicas_at(position, servers, &mut ids);
    ids.into_iter().map(|id| id as u16).collect()
}

/// Writes two lines at the top, and returns the room under them.
fn draw_heading(sketch: &mut Sketch, bold_line: &str, second_line: &str) -> Area {
    let [note, room] = sketch.stage().rows(sketch.space.large, [sketch.note_row(2), Track::rest()]);
    sketch.label(Text::note(bold_line).bold().shrinking(), Place::inside(note.row(0, 2)));
    sketch.label(Text::note(second_line).shrinking(), Place::inside(note.row(1, 2)));
    room
}

/// Divides the room for some rows into their heads on the left, and their bodies.
fn split_rows(sketch: &Sketch, room: Area, rows: usize) -> (Area, Area) {
    let head = if sketch.size == Size::Phone { PHONE_ROW_HEAD } else { ROW_HEAD };
    room.flattened_to(MAX_ROW_HEIGHT * sketch.em * rows as f32).split_left(head * sketch.em)
}

impl Picture<'_> {
    pub(super) fn close_up_scene(&self, close_up: &CloseUp) -> Scene {
        let mut sketch = Sketch::new(self.view);
        match (close_up, self.world.lookup.as_deref()) {
            (CloseUp::BeforeAndAfter(whole), _) => self.draw_before_and_after(&mut sketch, whole),
            (CloseUp::HotKey(flow), _) => self.draw_hot_key(&mut sketch, flow),
            (CloseUp::Replicas(servers), _) => self.draw_replicas(&mut sketch, servers),
            (CloseUp::Jumps, Some(lookup)) => self.draw_jumps(&mut sketch, lookup),
            (CloseUp::Scores, Some(lookup)) => self.draw_scores(&mut sketch, lookup),
            (CloseUp::Table(at_start), Some(lookup)) => {
                self.draw_lookup_table(&mut sketch, lookup, at_start)
            }
            (_, None) => {}
        }
        sketch.finish()
    }

    /// A server's icon and name, at the left of its row.
    fn draw_row_head(&self, sketch: &mut Sketch, room: Area, id: u16) {
        let icon = Track::fixed(ROW_ICON * sketch.em).only_if(sketch.size != Size::Phone);
        let [icon, name] = room.columns(sketch.space.medium, [icon, Track::rest()]);
        self.add_server_hit_area(sketch, room, id);
        if !icon.is_empty() {
            sketch.server(icon.padded(0.0, sketch.space.tiny).fitted(1.0), self.icon_look(id));
        }
        sketch.label(self.name_text(sketch, id, ANY_WIDTH), Place::left_in(name));
    }

    /// A server's icon and name, at the bottom of its column.
    fn draw_column_foot(&self, sketch: &mut Sketch, icon: Area, name: Area, id: u16) {
        self.add_server_hit_area(sketch, icon, id);
        sketch.server(icon, self.icon_look(id));
        sketch.label(self.name_text(sketch, id, ANY_WIDTH).small(), Place::inside(name));
    }

    /// How far the lookup has come, from 0 to 1.
    fn lookup_progress(&self, lookup: &Lookup) -> f32 {
        between(self.at, lookup.at, lookup.found_at())
    }

    /// Where a single key is on its way to a new owner. After the handover, that is `to`.
    fn key_in_handover(&self, from: Point, to: Point) -> Point {
        from.along(to, transfer_progress(self.world, self.at, 0, 1))
    }
}
