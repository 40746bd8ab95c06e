//! Chooses the picture's form, and divides its room.
//!
//! With a ring, the ring is on the left and the servers are beside or below it (`beside_ring`).
//! Without one, a note and perhaps a lookup table are at the top, and the servers take the rest.
//! `rows_and_cells` then gives each server its area.

mod beside_ring;
mod rows_and_cells;

use super::close_up::CloseUp;
use super::gestures::DraggedServer;
use super::piles::{Piles, all_replicas};
use super::ring::Ring;
use super::stacks::Stacks;
use super::{Extra, MOST_NAMED, shows};
use crate::amounts::Unit;
use crate::change::Cause;
use crate::servers::State;
use crate::settings::KeyPlacement;
use crate::world::World;
use explainer::{ShortNames, View};
use sketch::sizes::LINE_HEIGHT;
use sketch::{Area, Em, Point, Size, Sketch, Text, Track};

/// Up to this many keys are drawn one by one, with their shapes.
pub const FEW_KEYS: usize = 36;
/// Up to this many servers can be drawn side by side, under stacks of their keys.
pub const MOST_STACKS: usize = 7;

/// The share of the width that the servers get beside a ring.
const SIDE_SHARE: f32 = 0.27;
const NARROWEST_LIST: Em = Em(8.6);
/// What a row needs beside the server's name.
const ROW_EXTRAS: Em = Em(5.0);
/// The room for the name of a Cassandra rack, left of its rows.
const RACK_NAME_WIDTH: Em = Em(3.6);
const RACK_PADDING: Em = Em(0.45);
const LARGEST_CELL: Em = Em(4.0);
/// In a narrower picture, one card of stacks would leave the ring too little room.
const MIN_WIDTH_WITH_CARD: Em = Em(46.0);
/// The summary of all changes is left out if the rest of the picture would be lower than this.
const MIN_HEIGHT_ABOVE_SUMMARY: Em = Em(15.0);
const TABLE_HEIGHT: Em = Em(1.3);

/// How the servers are shown, apart from their points on a ring.
#[derive(Clone, Copy, Default, PartialEq)]
pub enum ServerForm {
    #[default]
    OnlyOnRing,
    /// A line of names and counts under the ring.
    Legend,
    /// Side by side, each under a stack of its keys.
    Stacks,
    /// A row for each, with its icon, name and amount.
    Rows,
    /// A bar for each, against the average. Only the highlighted server has a colour.
    Bars,
    /// A small square for each of many servers.
    Cells,
}

/// The box behind the servers of one Cassandra rack.
pub struct RackBox {
    pub rack: u16,
    pub area: Area,
    pub name_area: Area,
}

/// Where everything is. An `Area` is empty if the picture does not have that element.
#[derive(Default)]
pub struct Layout {
    /// If there is one, it is the whole picture.
    pub close_up: Option<CloseUp>,
    /// Abbreviations, if the servers have custom or pasted names.
    pub short_names: Option<ShortNames>,
    pub form: ServerForm,
    pub ring: Option<Ring>,
    pub dragged: Option<DraggedServer>,

    /// The ids of the servers that are shown, in ascending order.
    pub shown_servers: Vec<u16>,
    /// The room for all servers together.
    pub server_list: Area,
    /// The row or cell of each server, by its id.
    server_areas: Vec<Area>,
    pub rack_boxes: Vec<RackBox>,
    pub stacks: Option<Stacks>,
    /// Without a ring: the dots beside each row.
    pub piles: Option<Piles>,

    /// The card that compares with hash mod N, or with the time before a change.
    pub comparison: Area,
    /// The note above the servers, if there is no ring to write it in.
    pub note: Area,
    /// Redis's slots or Maglev's entries.
    pub table: Area,
    /// A line above Cassandra's servers, or under the bars.
    pub caption: Area,
    /// The lines above cells or bars.
    pub heading: Area,
    /// The line under the ring that compares it with other rings.
    pub typical_range: Area,
    /// The arrows of a handover, left of the rows.
    pub arrows: Area,
    /// The card that sums up all changes, and its text.
    pub summary: Option<(Area, Text)>,
}

impl Layout {
    pub fn new(world: &World, view: &View) -> Layout {
        let short_names = world.short_names();
        if let Some(close_up) = CloseUp::new(world, view) {
            return Layout { close_up: Some(close_up), short_names, ..Layout::default() };
        }

        let shown_servers = shown_servers(world);
        let mut layout = Layout {
            form: choose_form(world, view, shown_servers.len()),
            short_names,
            shown_servers,
            server_areas: vec![Area::default(); world.servers.len()],
            ..Layout::default()
        };

        let sketch = Sketch::new(view);
        let room = layout.place_summary(&sketch, world, view);
        if world.settings().uses_ring() {
            layout.place_ring(&sketch, world, view, room);
        } else {
            layout.divide_without_ring(&sketch, world, room);
        }
        match layout.form {
            ServerForm::Stacks => layout.place_stacks(&sketch, world, view),
            ServerForm::Rows | ServerForm::Bars => layout.place_rows(&sketch, world, view),
            ServerForm::Cells => layout.place_cells(&sketch, world, view),
            ServerForm::OnlyOnRing | ServerForm::Legend => {}
        }
        layout
    }

    /// A server's row or cell. For `NO_SERVER`, it is the room of all servers.
    pub fn server_area(&self, id: u16) -> Area {
        self.server_areas.get(usize::from(id)).copied().unwrap_or(self.server_list)
    }

    /// Whether a dot that flies to or from a server would hide text here.
    pub fn has_text_near(&self, at: Point, radius: f32) -> bool {
        let is_near = |area: Area| !area.is_empty() && area.grown(radius).contains(at);
        // Rows have text all over a rack's box, and cells only in its name.
        let text_area = |rack_box: &RackBox| match self.form {
            ServerForm::Rows => rack_box.area,
            _ => rack_box.name_area,
        };
        self.rack_boxes.iter().map(text_area).any(is_near)
            || is_near(self.caption)
            || is_near(self.heading)
    }

    /// Returns the room that is left above the summary.
    fn place_summary(&mut self, sketch: &Sketch, world: &World, view: &View) -> Area {
        let stage = sketch.stage();
        let is_wanted = shows(view, Extra::AllChanges) && world.settings().sums_up_changes();
        if !is_wanted || world.totals.changes < 2 {
            return stage;
        }

        let text = Text::new(&world.whole_change_text()).small().wrapping();
        let margins = 2.0 * sketch.space.medium;
        let card = Track::fixed(sketch.height_of(&text, stage.w - margins) + margins).optional();
        // Rows need a line each, and there may be a note of two lines above them.
        let rows = if self.form == ServerForm::Rows { self.shown_servers.len() } else { 0 };
        let list_height = LINE_HEIGHT * sketch.em * (rows + 2) as f32;
        let rest = Track::rest().at_least(list_height.max(MIN_HEIGHT_ABOVE_SUMMARY * sketch.em));
        let [room, card] = stage.rows(sketch.space.small, [rest, card]);
        if !card.is_empty() {
            self.summary = Some((card, text));
        }
        room
    }

    fn place_ring(&mut self, sketch: &Sketch, world: &World, view: &View, room: Area) {
        let room = self.divide_beside_ring(sketch, world, view, room);
        let mut ring = Ring::new(sketch, world, room, shows(view, Extra::Spare));
        self.dragged = view.drag.and_then(|drag| DraggedServer::new(world, &ring, drag));
        if let Some(dragged) = self.dragged {
            ring.preview_drop(world, dragged);
        }
        self.ring = Some(ring);
    }

    fn divide_without_ring(&mut self, sketch: &Sketch, world: &World, room: Area) {
        use KeyPlacement::*;
        let has_table = matches!(world.settings().placement, Redis | Maglev | MaglevXx);
        let table = Track::fixed(TABLE_HEIGHT * sketch.em).only_if(has_table);
        let tracks = [sketch.note_row(2), table, Track::rest()];
        [self.note, self.table, self.server_list] = room.rows(sketch.space.medium, tracks);
    }

    fn place_stacks(&mut self, sketch: &Sketch, world: &World, view: &View) {
        let ids = &self.shown_servers;
        let has_spare = self.ring.is_some() || shows(view, Extra::Spare);
        let columns = if has_spare { places_with_spare(world, ids.len()) } else { ids.len() };
        let replicas = all_replicas(world);
        self.stacks = Some(Stacks::new(sketch, world, self.server_list, ids, columns, replicas));
    }

    /// The width of a list of servers, from the longest name.
    fn list_width(&self, sketch: &Sketch, world: &World) -> f32 {
        let name_width = |id: &u16| sketch.width_of(&Text::name(world.server_name(*id)));
        let widest_name =
            self.shown_servers.iter().take(MOST_NAMED).map(name_width).fold(0.0, f32::max);
        let wanted = widest_name + ROW_EXTRAS * sketch.em;

        let whole = sketch.stage().w;
        let mut width =
            wanted.min(whole / 3.0).max(SIDE_SHARE * whole).max(NARROWEST_LIST * sketch.em);
        if world.has_racks() {
            width += RACK_NAME_WIDTH * sketch.em + RACK_PADDING * sketch.em;
        }
        width.min(whole / 2.0)
    }
}

/// How many servers get room. There is a spare place, so that nothing shifts when the first
/// newcomer joins.
pub fn places_with_spare(world: &World, shown: usize) -> usize {
    shown.max(world.setup.initial_servers + 1)
}

/// A server that has left is shown until the next change, because its keys are seen to move away
/// from it.
fn shown_servers(world: &World) -> Vec<u16> {
    let latest_cause = world.change.as_ref().map(|change| change.cause);
    let is_shown = |id: &u16| {
        world.state_of(*id) != Some(State::Left) || latest_cause == Some(Cause::Leave(*id))
    };
    (0..world.servers.len() as u16).filter(is_shown).collect()
}

fn choose_form(world: &World, view: &View, shown_servers: usize) -> ServerForm {
    if world.servers.len() > MOST_NAMED {
        return ServerForm::Cells;
    }
    if world.counts_requests() || world.has_racks() || world.unit() == Unit::Bytes {
        return ServerForm::Rows;
    }

    let has_few_servers = shown_servers <= MOST_STACKS;
    let fits_stacks = has_few_servers && world.setup.keys.len() <= FEW_KEYS;
    if !world.settings().uses_ring() {
        return if fits_stacks { ServerForm::Stacks } else { ServerForm::Rows };
    }
    if shows(view, Extra::Fullest) && shows(view, Extra::Average) {
        return ServerForm::Bars;
    }
    if !world.has_few_points() {
        return ServerForm::Rows;
    }

    let needs_list =
        shows(view, Extra::Counts) || shows(view, Extra::ModN) || shows(view, Extra::Average);
    let is_narrow = Size::of(view) == Size::Phone
        || (view.width < MIN_WIDTH_WITH_CARD * view.text && !shows(view, Extra::ModN));
    if has_few_servers && !needs_list {
        ServerForm::OnlyOnRing
    } else if !fits_stacks {
        ServerForm::Rows
    } else if is_narrow {
        ServerForm::Legend
    } else {
        ServerForm::Stacks
    }
}
