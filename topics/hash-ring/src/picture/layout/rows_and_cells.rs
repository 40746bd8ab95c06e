//! Gives each server its row, or its cell in a grid. With several Cassandra racks, the servers of
//! each rack are together in a box.

use super::{
    LARGEST_CELL, Layout, MOST_STACKS, NARROWEST_LIST, RACK_NAME_WIDTH, RACK_PADDING, RackBox,
    ServerForm, places_with_spare,
};
use crate::picture::cells::fullest_and_emptiest_lines;
use crate::picture::piles::{Growth, Piles, all_replicas};
use crate::picture::{Extra, shows};
use crate::world::World;
use explainer::View;
use sim::order;
use sketch::{Area, Em, Size, Sketch, Track};

/// A list beside piles has room for a name and its remainder.
const MIN_WIDTH_BESIDE_PILES: Em = Em(11.5);
/// A row of one line needs this much more for what its server has given and got.
const DIFFERENCES_WIDTH: Em = Em(3.5);
/// The share of the width for a list that says only how many keys stayed.
const BRIEF_LIST_SHARE: f32 = 0.22;
const MAX_ROW_HEIGHT: Em = Em(4.6);
/// The room for a rack's number, if its name does not fit.
const RACK_NUMBER_WIDTH: Em = Em(1.2);
/// Racks of cells that would be lower than this are side by side.
const MIN_RACK_HEIGHT: Em = Em(1.7);
/// The largest square for one dot in a pile.
const LARGEST_DOT_CELL: Em = Em(1.45);
const LARGEST_CELL_WITHOUT_RING: Em = Em(8.0);
/// A cell is this share of its place in the grid. The rest is the gap.
const CELL_SHARE: f32 = 0.86;

impl Layout {
    /// Without a ring, each row has a pile of its server's keys on its right.
    pub(super) fn place_rows(&mut self, sketch: &Sketch, world: &World, view: &View) {
        let row_count = match self.form {
            ServerForm::Bars => self.shown_servers.len(),
            _ => places_with_spare(world, self.shown_servers.len()),
        };
        let room = match self.ring {
            Some(_) => self.server_list.flattened_to(MAX_ROW_HEIGHT * sketch.em * row_count as f32),
            None => self.server_list,
        };
        if world.has_racks() {
            return self.place_rows_in_racks(sketch, world, room);
        }

        let width = self.row_width(sketch, world, view, row_count);
        let mut pile_areas = vec![Area::default(); world.servers.len()];
        for (index, id) in self.shown_servers.iter().enumerate() {
            let (row, pile) = room.row(index, row_count).split_left(width);
            self.server_areas[usize::from(*id)] = row;
            pile_areas[usize::from(*id)] = pile.padded(sketch.space.medium, 0.1 * pile.h);
        }

        if self.ring.is_none() {
            let capacity = pile_capacity(world, view);
            let largest = LARGEST_DOT_CELL * sketch.em;
            let replicas = all_replicas(world);
            self.piles = Some(Piles::new(replicas, &pile_areas, Growth::Right, capacity, largest));
        }
    }

    /// The width of a row without its pile.
    fn row_width(&self, sketch: &Sketch, world: &World, view: &View, row_count: usize) -> f32 {
        let whole = self.server_list.w;
        if self.ring.is_some() {
            whole
        } else if row_count > MOST_STACKS {
            (self.list_width(sketch, world) + DIFFERENCES_WIDTH * sketch.em).min(whole / 2.0)
        } else if shows(view, Extra::Stayed) && row_count < MOST_STACKS - 1 {
            BRIEF_LIST_SHARE * whole
        } else {
            self.list_width(sketch, world).max(MIN_WIDTH_BESIDE_PILES * sketch.em).min(whole / 2.0)
        }
    }

    fn place_rows_in_racks(&mut self, sketch: &Sketch, world: &World, room: Area) {
        let racks = self.servers_by_rack(world);
        let tracks = racks.iter().map(|(_, ids)| Track::share(ids.len() as f32)).collect();
        for ((rack, ids), area) in racks.iter().zip(room.rows_of(sketch.space.small, tracks)) {
            let rows = self.add_rack_box(sketch, *rack, area, NARROWEST_LIST);
            for (index, id) in ids.iter().enumerate() {
                self.server_areas[usize::from(*id)] = rows.row(index, ids.len());
            }
        }
    }

    pub(super) fn place_cells(&mut self, sketch: &Sketch, world: &World, view: &View) {
        let tracks = [sketch.lines(heading_lines(sketch, world, view)), Track::rest()];
        let [heading, room] = self.server_list.rows(sketch.space.small, tracks);
        self.heading = heading;

        if world.has_racks() {
            self.place_cells_in_racks(sketch, world, room);
        } else {
            let ids = self.shown_servers.clone();
            self.place_in_grid(sketch, room, &ids, ids.len());
        }
    }

    fn place_cells_in_racks(&mut self, sketch: &Sketch, world: &World, room: Area) {
        let racks = self.servers_by_rack(world);
        let racks_per_column = ((room.h / (MIN_RACK_HEIGHT * sketch.em)) as usize).max(1);
        let columns = racks.len().div_ceil(racks_per_column).max(1);
        let grid = room.grid(columns, racks.len().div_ceil(columns), sketch.space.small);

        // All racks have as many places as the largest, so that their cells have the same size.
        let places = racks.iter().map(|(_, ids)| ids.len()).max().unwrap_or(1);
        for ((rack, ids), area) in racks.iter().zip(grid.cells()) {
            let inside = self.add_rack_box(sketch, *rack, area, LARGEST_CELL);
            let inside = inside.padded(0.0, sketch.space.tiny);
            let squares = inside.packed(places, 1.0, 0.0);
            let side = squares.cell(0).shorter_side().min(LARGEST_CELL * sketch.em);
            self.place_in_grid(
                sketch,
                inside.flattened_to(squares.rows as f32 * side),
                ids,
                places,
            );
        }
    }

    /// Gives these servers the first of `places` squares, which begin at the top of the room.
    fn place_in_grid(&mut self, sketch: &Sketch, room: Area, ids: &[u16], places: usize) {
        let squares = room.packed(places, 1.0, 0.0);
        let largest = if self.ring.is_some() { LARGEST_CELL } else { LARGEST_CELL_WITHOUT_RING };
        let side = squares.cell(0).shorter_side().min(largest * sketch.em);

        let grid =
            room.top_part(side * squares.rows as f32).grid(squares.columns, squares.rows, 0.0);
        for (id, cell) in ids.iter().zip(grid.cells()) {
            self.server_areas[usize::from(*id)] = cell.narrowed_to(side).scaled(CELL_SHARE);
        }
    }

    /// Each rack that has shown servers, with their ids.
    fn servers_by_rack(&self, world: &World) -> Vec<(u16, Vec<u16>)> {
        let with_rack = |id: &u16| (u64::from(world.rack_of(*id)), u32::from(*id));
        let mut sorted: Vec<(u64, u32)> = self.shown_servers.iter().map(with_rack).collect();
        order::sort(&mut sorted);

        let mut racks = Vec::new();
        for members in sorted.chunk_by(|(rack, _), (next_rack, _)| rack == next_rack) {
            let (rack, _) = members[0];
            racks.push((rack as u16, members.iter().map(|(_, id)| *id as u16).collect()));
        }
        racks
    }

    /// Returns the room for the rack's servers. The room for its name shrinks until they have
    /// `wanted_width`.
    fn add_rack_box(&mut self, sketch: &Sketch, rack: u16, area: Area, wanted_width: Em) -> Area {
        let em = sketch.em;
        let inner = area.padded(RACK_PADDING * em, 0.0);
        let name_width =
            (RACK_NAME_WIDTH * em).min(inner.w - wanted_width * em).max(RACK_NUMBER_WIDTH * em);
        let (name_area, servers) = inner.split_left(name_width);
        self.rack_boxes.push(RackBox { rack, area, name_area });
        servers
    }
}

/// How many dots each pile has room for: an eighth more than the mean. Usually that is the mean
/// after one server has left, so that the dots keep their size when it does.
fn pile_capacity(world: &World, view: &View) -> u32 {
    let initial = world.setup.initial_servers.max(2);
    let servers = if shows(view, Extra::Stayed) { initial } else { initial - 1 };
    (world.holders.len() * 9 / 8 / servers) as u32
}

/// The number of lines above cells: a title, the fullest and emptiest server, and a colour legend.
pub(super) fn heading_lines(sketch: &Sketch, world: &World, view: &View) -> usize {
    let legend_lines = if !shows(view, Extra::Colours) {
        0
    } else if world.settings().uses_ring() && sketch.size == Size::Phone {
        5
    } else {
        3
    };
    1 + fullest_and_emptiest_lines(world) + legend_lines
}
