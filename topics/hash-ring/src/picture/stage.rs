//! Chooses the picture's form, and divides its room.

use super::cards::balance_height;
use super::cells::extreme_lines;
use super::close_up::CloseUp;
use super::hands::Held;
use super::piles::{Growth, Piles, replicas};
use super::ring::Ring;
use super::stacks::Stacks;
use super::{Extra, MOST_NAMED, shows};
use crate::amounts::Unit;
use crate::settings::KeyPlacement;
use crate::world::{Cause, State, World};
use explainer::{ShortNames, View};
use sim::order;
use sketch::sizes::LINE_HEIGHT;
use sketch::{Area, Em, Point, Size, Sketch, Text, Track};

/// Up to this many keys are drawn one by one, with their shapes.
pub const FEW_KEYS: usize = 36;
pub const MOST_STACKS: usize = 7;
/// The share of the width that the servers get beside a ring.
const SIDE_SHARE: f32 = 0.27;
const NARROWEST_LIST: Em = Em(8.6);
/// A list beside piles has room for a name and its remainder.
const NARROWEST_BESIDE_PILES: Em = Em(11.5);
/// The share of the width for a list that says only how many keys stayed.
const BRIEF_LIST_SHARE: f32 = 0.22;
/// The share of the width that bars get on a phone.
const SLIM_BARS_SHARE: f32 = 0.22;
/// The share of the width for the arrows of a handover, left of the rows.
const ARROWS_SHARE: f32 = 0.1;
const BAR_ROW: Em = Em(2.6);
/// What a row needs beside the server's name.
const ROW_EXTRAS: Em = Em(5.0);
/// The room for the name of a rack, left of its rows.
const RACK_NAME_WIDTH: Em = Em(3.6);
const RACK_NUMBER_WIDTH: Em = Em(1.2);
const RACK_PADDING: Em = Em(0.45);
/// Racks of cells that would be lower than this stand side by side.
const LOWEST_RACK: Em = Em(1.7);
/// The least height of cells in racks under a ring, with their words and their card.
const RACKED_CELL_LINES: usize = 12;
const HIGHEST_ROW: Em = Em(4.6);
/// The lowest card with stacks. If two do not fit above each other, they stand side by side where
/// there is room.
const LOWEST_CARD: Em = Em(14.0);
/// In a narrower picture, one card of stacks would leave the ring too little room.
const NARROWEST_WITH_CARD: Em = Em(46.0);
const COMPARISON_HEIGHT: Em = Em(4.8);
const TABLE_HEIGHT: Em = Em(1.3);
const LARGEST_DOT_CELL: Em = Em(1.45);
const LARGEST_CELL: Em = Em(4.0);
const LARGEST_CELL_WITHOUT_RING: Em = Em(8.0);

/// How the servers are shown, apart from their points on a ring.
#[derive(Clone, Copy, Default, PartialEq)]
pub enum Servers {
    #[default]
    OnlyOnRing,
    /// A line of names and counts under the ring.
    Legend,
    /// Side by side, each under a stack of its products.
    Stacks,
    Rows,
    /// A bar for each, against the average. Only the lit server has a colour.
    Bars,
    Cells,
}

#[derive(Default)]
pub struct Stage {
    /// If there is one, it is the whole picture.
    pub close_up: Option<CloseUp>,
    pub names: Option<ShortNames>,
    pub servers: Servers,
    pub ring: Option<Ring>,
    pub held: Option<Held>,
    /// The ids of the servers that are shown, in ascending order.
    pub shown: Vec<u16>,
    /// The room for all servers, and the row or cell of each, by its id.
    pub side: Area,
    seats: Vec<Area>,
    /// Each rack, with the area behind its servers and the room for its name.
    pub racks: Vec<(u16, Area, Area)>,
    pub stacks: Option<Stacks>,
    /// Without a ring: the dots beside each row.
    pub piles: Option<Piles>,
    /// Each of these is empty if the picture does not have it.
    pub comparison: Area,
    pub note: Area,
    pub table: Area,
    pub caption: Area,
    pub heading: Area,
    pub gauge: Area,
    pub arrows: Area,
}

impl Stage {
    pub fn new(world: &World, view: &View) -> Stage {
        let names = world.short_names();
        if let Some(form) = CloseUp::new(world, view) {
            return Stage { close_up: Some(form), names, ..Stage::default() };
        }
        let sketch = Sketch::new(view);
        // A server that has left stays until the next change, because its keys are seen to move
        // away from it.
        let last = world.change.as_ref().map(|change| change.cause);
        let all = (0u16..).zip(&world.servers);
        let shown = all
            .filter(|(id, server)| server.state != State::Left || last == Some(Cause::Leave(*id)));
        let shown: Vec<_> = shown.map(|(id, _)| id).collect();
        let seats = vec![Area::default(); world.servers.len()];
        let mut stage = Stage {
            servers: form(world, view, shown.len()),
            names,
            shown,
            seats,
            ..Stage::default()
        };
        if world.setup.settings.ring_like() {
            let room = stage.divide_beside_ring(&sketch, world, view);
            let mut ring = Ring::new(&sketch, world, room, shows(view, Extra::Spare));
            stage.held = view.drag.and_then(|drag| Held::new(world, &ring, drag));
            if let Some(held) = stage.held {
                ring.preview(world, held);
            }
            stage.ring = Some(ring);
        } else {
            use KeyPlacement::*;
            let has_table = matches!(world.setup.settings.placement, Redis | Maglev | MaglevXx);
            let table = Track::fixed(TABLE_HEIGHT * sketch.em).only_if(has_table);
            [stage.note, stage.table, stage.side] = sketch
                .stage()
                .rows(sketch.space.medium, [sketch.note_row(2), table, Track::rest()]);
        }
        match stage.servers {
            Servers::Stacks => {
                let has_spare = stage.ring.is_some() || shows(view, Extra::Spare);
                let columns =
                    if has_spare { slots(world, stage.shown.len()) } else { stage.shown.len() };
                stage.stacks = Some(Stacks::new(
                    &sketch,
                    world,
                    stage.side,
                    &stage.shown,
                    columns,
                    replicas(world),
                ))
            }
            Servers::Rows | Servers::Bars => {
                stage.place_rows(&sketch, world, shows(view, Extra::Stayed))
            }
            Servers::Cells => stage.place_cells(&sketch, world, view),
            Servers::OnlyOnRing | Servers::Legend => {}
        }
        stage
    }

    pub fn seat(&self, id: u16) -> Area {
        self.seats.get(usize::from(id)).copied().unwrap_or(self.side)
    }

    /// Whether a dot that flies to or from a server would hide words here.
    pub fn has_words_near(&self, at: Point, radius: f32) -> bool {
        let is_near = |area: Area| !area.is_empty() && area.grown(radius).contains(at);
        let in_racks = match self.servers {
            Servers::Rows => self.racks.iter().any(|(_, area, _)| is_near(*area)),
            _ => self.racks.iter().any(|(.., name)| is_near(*name)),
        };
        in_racks || is_near(self.caption) || is_near(self.heading)
    }

    /// Returns the room for the ring.
    fn divide_beside_ring(&mut self, sketch: &Sketch, world: &World, view: &View) -> Area {
        let gap = sketch.space.medium;
        let em = sketch.em;
        let mut all = sketch.stage();
        if shows(view, Extra::Typical) && world.typical_peak().is_some() {
            let list =
                Track::rest().at_least(LINE_HEIGHT * em * self.shown.len().min(MOST_NAMED) as f32);
            [all, self.gauge] = all.rows(sketch.space.small, [list, sketch.lines(1).optional()]);
        }
        let compares = shows(view, Extra::ModN);
        let rest = Track::rest();
        let (ring, side);
        match self.servers {
            Servers::OnlyOnRing => ring = all,
            Servers::Legend => {
                [ring, self.side, self.comparison] = all.rows(
                    sketch.space.small,
                    [rest, sketch.lines(1), sketch.lines(1).only_if(compares)],
                );
            }
            Servers::Stacks
                if compares && all.h / 2.0 < LOWEST_CARD * em && all.w > 2.0 * all.h =>
            {
                let card = Track::fixed((all.w - all.h) * 0.4);
                [ring, self.side, self.comparison] = all.columns(gap, [rest, card, card]);
            }
            Servers::Stacks => {
                [ring, side] = all.columns(gap, [rest, Track::fixed(SIDE_SHARE * all.w)]);
                [self.side, self.comparison] = side.rows(gap, [rest, rest.only_if(compares)]);
            }
            Servers::Bars => {
                let share = if sketch.size == Size::Phone { SLIM_BARS_SHARE } else { SIDE_SHARE };
                [ring, side] = all.columns(sketch.space.large, [rest, Track::fixed(share * all.w)]);
                let bars = rest.at_most(BAR_ROW * em * self.shown.len() as f32);
                [self.heading, self.side, self.caption] =
                    side.rows(0.0, [sketch.lines(1), bars, sketch.lines(1)]);
            }
            Servers::Rows | Servers::Cells => {
                let is_racked = self.servers == Servers::Cells && world.has_racks();
                let lines =
                    if is_racked { RACKED_CELL_LINES } else { self.shown.len().min(MOST_NAMED) };
                let rows = LINE_HEIGHT * em * lines as f32;
                [ring, side] = if all.h > all.w + rows / 2.0 {
                    all.rows(gap, [rest.at_most(all.w), rest.at_least(rows)])
                } else {
                    all.columns(
                        sketch.space.large,
                        [rest, Track::fixed(self.list_width(sketch, world))],
                    )
                };
                let tells_data = !world.counts_requests();
                let caption =
                    sketch.lines(1).optional().only_if(tells_data && world.tokens_text().is_some());
                let card = match world.unit() {
                    Unit::Bytes => Track::fixed(balance_height(sketch, world, side.w))
                        .optional()
                        .only_if(tells_data),
                    _ => Track::fixed(COMPARISON_HEIGHT * em).optional().only_if(compares),
                };
                let least = match self.servers {
                    Servers::Rows => rows,
                    _ if extreme_lines(world) == 0 => 0.0,
                    _ => {
                        LINE_HEIGHT * em * heading_lines(sketch, world, view) as f32
                            + LARGEST_CELL * em
                    }
                };
                let list;
                [list, self.comparison] = side.rows(gap, [rest.at_least(least), card]);
                [self.caption, self.side] =
                    list.rows(sketch.space.tiny, [caption, rest.at_least(least)]);
            }
        }
        if self.servers == Servers::Rows && shows(view, Extra::Handovers) {
            let width = ARROWS_SHARE * all.w;
            if self.side.x < ring.right() {
                (self.arrows, self.side) = self.side.split_left(width);
            } else {
                self.arrows = ring.right_part(width);
                return ring.split_right(width).0;
            }
        }
        ring
    }

    fn list_width(&self, sketch: &Sketch, world: &World) -> f32 {
        let names = self
            .shown
            .iter()
            .take(MOST_NAMED)
            .map(|id| sketch.width_of(&Text::name(world.server_name(*id))));
        let wanted = names.fold(0.0, f32::max) + ROW_EXTRAS * sketch.em;
        let whole = sketch.stage().w;
        let rows = wanted.min(whole / 3.0).max(SIDE_SHARE * whole).max(NARROWEST_LIST * sketch.em);
        let for_racks = RACK_NAME_WIDTH * sketch.em + RACK_PADDING * sketch.em;
        (rows + if world.has_racks() { for_racks } else { 0.0 }).min(whole / 2.0)
    }

    fn place_rows(&mut self, sketch: &Sketch, world: &World, is_brief: bool) {
        let count = if self.servers == Servers::Bars {
            self.shown.len()
        } else {
            slots(world, self.shown.len())
        };
        let (rows, width) = match self.ring {
            Some(_) => {
                (self.side.flattened_to(HIGHEST_ROW * sketch.em * count as f32), self.side.w)
            }
            None if count > MOST_STACKS => (self.side, self.list_width(sketch, world)),
            None if is_brief && count < MOST_STACKS - 1 => {
                (self.side, BRIEF_LIST_SHARE * self.side.w)
            }
            None => (
                self.side,
                self.list_width(sketch, world)
                    .max(NARROWEST_BESIDE_PILES * sketch.em)
                    .min(self.side.w / 2.0),
            ),
        };
        if world.has_racks() {
            return self.place_rows_in_racks(sketch, world, rows);
        }
        let mut trays = self.seats.clone();
        for (index, id) in self.shown.iter().map(|id| usize::from(*id)).enumerate() {
            let (seat, tray) = rows.row(index, count).split_left(width);
            (self.seats[id], trays[id]) = (seat, tray.padded(sketch.space.medium, 0.1 * tray.h));
        }
        if self.ring.is_none() {
            // There is room for the keys of one server that leaves, so that the dots keep their
            // size.
            let room_for =
                world.holders.len() * 9 / 8 / (world.setup.servers.max(2) - usize::from(!is_brief));
            let largest = LARGEST_DOT_CELL * sketch.em;
            self.piles =
                Some(Piles::new(replicas(world), &trays, Growth::Right, room_for as u32, largest));
        }
    }

    /// The ids of the servers that are shown, for each rack that has any.
    fn by_rack(&self, world: &World) -> Vec<(u16, Vec<u16>)> {
        let mut all: Vec<_> =
            self.shown.iter().map(|id| (u64::from(world.rack_of(*id)), u32::from(*id))).collect();
        order::sort(&mut all);
        let racks = all.chunk_by(|a, b| a.0 == b.0);
        racks
            .map(|rack| (rack[0].0 as u16, rack.iter().map(|(_, id)| *id as u16).collect()))
            .collect()
    }

    /// Returns the room for the rack's servers. Its name gives way until that is `wanted_width`
    /// wide.
    fn add_rack(&mut self, sketch: &Sketch, rack: u16, area: Area, wanted_width: Em) -> Area {
        let inner = area.padded(RACK_PADDING * sketch.em, 0.0);
        let em = sketch.em;
        let name_width =
            (RACK_NAME_WIDTH * em).min(inner.w - wanted_width * em).max(RACK_NUMBER_WIDTH * em);
        let (name, servers) = inner.split_left(name_width);
        self.racks.push((rack, area, name));
        servers
    }

    fn place_rows_in_racks(&mut self, sketch: &Sketch, world: &World, room: Area) {
        let racks = self.by_rack(world);
        let tracks = racks.iter().map(|(_, ids)| Track::share(ids.len() as f32)).collect();
        for ((rack, ids), area) in racks.iter().zip(room.rows_of(sketch.space.small, tracks)) {
            let rows = self.add_rack(sketch, *rack, area, NARROWEST_LIST);
            for (index, id) in ids.iter().enumerate() {
                self.seats[usize::from(*id)] = rows.row(index, ids.len());
            }
        }
    }

    fn place_cells(&mut self, sketch: &Sketch, world: &World, view: &View) {
        let heading = sketch.lines(heading_lines(sketch, world, view));
        let room = Track::rest();
        let cells;
        [self.heading, cells] = self.side.rows(sketch.space.small, [heading, room]);
        if !world.has_racks() {
            let ids = self.shown.clone();
            return self.seat_in_grid(sketch, cells, &ids, ids.len());
        }
        let racks = self.by_rack(world);
        let columns =
            racks.len().div_ceil(((cells.h / (LOWEST_RACK * sketch.em)) as usize).max(1)).max(1);
        let grid = cells.grid(columns, racks.len().div_ceil(columns), sketch.space.small);
        let places = racks.iter().map(|(_, ids)| ids.len()).max().unwrap_or(1);
        for ((rack, ids), area) in racks.iter().zip(grid.cells()) {
            let room =
                self.add_rack(sketch, *rack, area, LARGEST_CELL).padded(0.0, sketch.space.tiny);
            let fitted = room.packed(places, 1.0, 0.0);
            let height =
                fitted.rows as f32 * fitted.cell(0).shorter_side().min(LARGEST_CELL * sketch.em);
            self.seat_in_grid(sketch, room.flattened_to(height), ids, places);
        }
    }

    fn seat_in_grid(&mut self, sketch: &Sketch, room: Area, ids: &[u16], places: usize) {
        let grid = room.packed(places, 1.0, 0.0);
        let largest = if self.ring.is_some() { LARGEST_CELL } else { LARGEST_CELL_WITHOUT_RING };
        let size = grid.cell(0).shorter_side().min(largest * sketch.em);
        let grid = room.top_part(size * grid.rows as f32).grid(grid.columns, grid.rows, 0.0);
        for (id, cell) in ids.iter().zip(grid.cells()) {
            self.seats[usize::from(*id)] = cell.narrowed_to(size).scaled(0.86);
        }
    }
}

/// The number of lines above cells.
fn heading_lines(sketch: &Sketch, world: &World, view: &View) -> usize {
    let legend = if !shows(view, Extra::Colours) {
        0
    } else if world.setup.settings.ring_like() && sketch.size == Size::Phone {
        5
    } else {
        3
    };
    1 + extreme_lines(world) + legend
}

/// How many servers get room. There is a spare place, so that nothing shifts when the first
/// newcomer joins.
pub fn slots(world: &World, shown: usize) -> usize {
    shown.max(world.setup.servers + 1)
}

fn form(world: &World, view: &View, shown: usize) -> Servers {
    let is_small = world.setup.keys.len() <= FEW_KEYS && shown <= MOST_STACKS;
    let has_side =
        [Extra::Counts, Extra::ModN, Extra::Average].into_iter().any(|part| shows(view, part));
    let is_narrow = Size::of(view) == Size::Phone
        || (view.width < NARROWEST_WITH_CARD * view.text && !shows(view, Extra::ModN));
    match (world.setup.settings.ring_like(), world.has_few_points()) {
        _ if world.servers.len() > MOST_NAMED => Servers::Cells,
        _ if world.counts_requests() || world.has_racks() || world.unit() == Unit::Bytes => {
            Servers::Rows
        }
        (false, _) if is_small => Servers::Stacks,
        (true, _) if shows(view, Extra::Fullest) && shows(view, Extra::Average) => Servers::Bars,
        (true, true) if !has_side && shown <= MOST_STACKS => Servers::OnlyOnRing,
        (true, true) if is_small && is_narrow => Servers::Legend,
        (true, true) if is_small => Servers::Stacks,
        _ => Servers::Rows,
    }
}
