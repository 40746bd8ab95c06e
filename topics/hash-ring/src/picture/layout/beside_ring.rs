//! Divides the picture between the ring and what is beside or below it: the servers, the card that
//! compares with hash mod N, and the line with the typical range.
//!
//! Each `divide_*` function sets the areas of one `ServerForm`, and returns the room for the ring.

use super::rows_and_cells::heading_lines;
use super::{LARGEST_CELL, Layout, SIDE_SHARE, ServerForm};
use crate::amounts::Unit;
use crate::picture::cards::balance_card_height;
use crate::picture::cells::fullest_and_emptiest_lines;
use crate::picture::{Extra, MOST_NAMED, shows};
use crate::world::World;
use explainer::View;
use sketch::sizes::LINE_HEIGHT;
use sketch::{Area, Em, Size, Sketch, Track};

/// The share of the width that bars get on a phone.
const SLIM_BARS_SHARE: f32 = 0.22;
/// The share of the width for the arrows of a handover, left of the rows.
const ARROWS_SHARE: f32 = 0.1;
const BAR_ROW: Em = Em(2.6);
/// The least height of cells in racks under a ring, with their heading and their card.
const RACKED_CELL_LINES: usize = 12;
/// The lowest card with stacks. If two do not fit above each other, they are side by side where
/// there is room.
const MIN_CARD_HEIGHT: Em = Em(14.0);
const COMPARISON_HEIGHT: Em = Em(4.8);

impl Layout {
    pub(super) fn divide_beside_ring(
        &mut self,
        sketch: &Sketch,
        world: &World,
        view: &View,
        mut room: Area,
    ) -> Area {
        if shows(view, Extra::Typical) && world.typical_peak().is_some() {
            let list = Track::rest().at_least(LINE_HEIGHT * sketch.em * self.list_lines() as f32);
            let line = sketch.lines(1).optional();
            [room, self.typical_range] = room.rows(sketch.space.small, [list, line]);
        }

        let ring = match self.form {
            ServerForm::OnlyOnRing => room,
            ServerForm::Legend => self.divide_for_legend(sketch, view, room),
            ServerForm::Stacks => self.divide_for_stacks(sketch, view, room),
            ServerForm::Bars => self.divide_for_bars(sketch, room),
            ServerForm::Rows | ServerForm::Cells => self.divide_for_list(sketch, world, view, room),
        };
        if self.form == ServerForm::Rows && shows(view, Extra::Handovers) {
            return self.make_room_for_arrows(ring, ARROWS_SHARE * room.w);
        }
        ring
    }

    /// The lines that a list of the servers needs at least.
    fn list_lines(&self) -> usize {
        self.shown_servers.len().min(MOST_NAMED)
    }

    fn divide_for_legend(&mut self, sketch: &Sketch, view: &View, room: Area) -> Area {
        let comparison_line = sketch.lines(1).only_if(shows(view, Extra::ModN));
        let [ring, legend, comparison] =
            room.rows(sketch.space.small, [Track::rest(), sketch.lines(1), comparison_line]);
        self.server_list = legend;
        self.comparison = comparison;
        ring
    }

    /// The stacks are in a card, and the stacks of hash mod N in a second one.
    fn divide_for_stacks(&mut self, sketch: &Sketch, view: &View, room: Area) -> Area {
        let gap = sketch.space.medium;
        let rest = Track::rest();
        let has_two_cards = shows(view, Extra::ModN);

        let is_low_and_wide = room.h / 2.0 < MIN_CARD_HEIGHT * sketch.em && room.w > 2.0 * room.h;
        if has_two_cards && is_low_and_wide {
            let card = Track::fixed((room.w - room.h) * 0.4);
            let [ring, first_card, second_card] = room.columns(gap, [rest, card, card]);
            self.server_list = first_card;
            self.comparison = second_card;
            return ring;
        }

        let [ring, side] = room.columns(gap, [rest, Track::fixed(SIDE_SHARE * room.w)]);
        [self.server_list, self.comparison] = side.rows(gap, [rest, rest.only_if(has_two_cards)]);
        ring
    }

    fn divide_for_bars(&mut self, sketch: &Sketch, room: Area) -> Area {
        let share = if sketch.size == Size::Phone { SLIM_BARS_SHARE } else { SIDE_SHARE };
        let [ring, side] =
            room.columns(sketch.space.large, [Track::rest(), Track::fixed(share * room.w)]);

        let bars = Track::rest().at_most(BAR_ROW * sketch.em * self.shown_servers.len() as f32);
        [self.heading, self.server_list, self.caption] =
            side.rows(0.0, [sketch.lines(1), bars, sketch.lines(1)]);
        ring
    }

    /// Rows or cells are below the ring in a tall picture, and otherwise right of it.
    fn divide_for_list(&mut self, sketch: &Sketch, world: &World, view: &View, room: Area) -> Area {
        let gap = sketch.space.medium;
        let rest = Track::rest();
        let line_height = LINE_HEIGHT * sketch.em;

        let has_racks_of_cells = self.form == ServerForm::Cells && world.has_racks();
        let lines = if has_racks_of_cells { RACKED_CELL_LINES } else { self.list_lines() };
        let list_height = line_height * lines as f32;
        let is_tall = room.h > room.w + list_height / 2.0;
        let [ring, side] = if is_tall {
            room.rows(gap, [rest.at_most(room.w), rest.at_least(list_height)])
        } else {
            room.columns(sketch.space.large, [rest, Track::fixed(self.list_width(sketch, world))])
        };

        // The caption and the card are left out if the servers would get less than this.
        let least_height = if self.form == ServerForm::Rows {
            list_height
        } else if fullest_and_emptiest_lines(world) == 0 {
            0.0
        } else {
            line_height * heading_lines(sketch, world, view) as f32 + LARGEST_CELL * sketch.em
        };
        let servers = rest.at_least(least_height);

        let is_about_data = !world.counts_requests();
        let card = if world.unit() == Unit::Bytes {
            let height = balance_card_height(sketch, world, side.w);
            Track::fixed(height).optional().only_if(is_about_data)
        } else {
            Track::fixed(COMPARISON_HEIGHT * sketch.em).optional().only_if(shows(view, Extra::ModN))
        };
        let [list, comparison] = side.rows(gap, [servers, card]);
        self.comparison = comparison;

        let has_caption = is_about_data && world.tokens_text().is_some();
        let caption = sketch.lines(1).optional().only_if(has_caption);
        [self.caption, self.server_list] = list.rows(sketch.space.tiny, [caption, servers]);
        ring
    }

    /// Takes the room from the rows if they are below the ring, and otherwise from the ring.
    /// Returns what is left for the ring.
    fn make_room_for_arrows(&mut self, ring: Area, width: f32) -> Area {
        let are_rows_below = self.server_list.x < ring.right();
        if are_rows_below {
            (self.arrows, self.server_list) = self.server_list.split_left(width);
            return ring;
        }
        self.arrows = ring.right_part(width);
        let (rest, _) = ring.split_right(width);
        rest
    }
}
