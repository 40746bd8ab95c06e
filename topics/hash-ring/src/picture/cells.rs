//! Many servers, as a grid with one small square (a *cell*) for each, under a heading. A cell's
//! colour shows its server's load. Cassandra's cells are grouped by rack, and are filled to a level
//! that shows their share.

use super::appearance::{LOAD_COLOURS, LoadColour};
use super::{Extra, Picture, shows};
use crate::amounts::Unit;
use crate::world::World;
use draw::scene::{Ink, Token};
use explainer::words::{count, number};
use sketch::sizes::{HAIRLINE, LINE_HEIGHT, MEDIUM};
use sketch::{Em, Key, Place, Sketch, Style, Text, faded};

/// The opacity of the part of a cell above its level.
const UNFILLED_ALPHA: u8 = 36;
/// Cells show their amounts as numbers if there are at most so many, and each is at least so high.
const MOST_LABELLED: usize = 64;
const SMALLEST_LABELLED: Em = Em(1.7);
/// From this height on, a cell shows its server's name too.
const SMALLEST_NAMED: Em = Em(2.8);

/// Whether the cells show how much each server has, and not only a colour.
fn has_levels(world: &World) -> bool {
    world.has_racks() || world.unit() == Unit::Bytes
}

/// The number of lines in the heading that name the fullest and the emptiest server.
pub fn fullest_and_emptiest_lines(world: &World) -> usize {
    if has_levels(world) && !world.counts_requests() { 2 } else { 0 }
}

impl Picture<'_> {
    pub(super) fn draw_cells(&self, sketch: &mut Sketch) {
        self.draw_caption(sketch);
        self.draw_cells_heading(sketch);
        self.draw_rack_boxes(sketch);

        let usages = self.world.live.iter().map(|id| self.world.usage(*id));
        let highest_usage = usages.fold(1, u64::max) as f32;
        for &id in &self.layout.shown_servers {
            self.draw_cell(sketch, id, highest_usage);
            self.link_last_shape_to_server(sketch, id);
        }
    }

    fn draw_cell(&self, sketch: &mut Sketch, id: u16, highest_usage: f32) {
        let cell = self.layout.server_area(id);
        let corner_radius = if has_levels(self.world) { cell.w / 10.0 } else { cell.w / 5.0 };
        if self.world.index_of(id).is_none() {
            // The server is down or has left.
            sketch.rect(cell, corner_radius, Style::line(Token::Soft, HAIRLINE));
            return;
        }

        let colour = self.colour(id);
        let is_highlighted = self.highlighted_server() == Some(id);
        let ink = if is_highlighted { colour.into() } else { faded(colour) };
        let mut style = Style::filled(ink);
        if has_levels(self.world) {
            let filled = cell.bottom_part(cell.h * self.world.usage(id) as f32 / highest_usage);
            sketch.rect(filled, corner_radius, Style::filled(ink));
            style = Style::filled(Ink::with_alpha(colour, UNFILLED_ALPHA));
        }
        if is_highlighted {
            style = style.outlined(Token::Ink, MEDIUM);
        }
        sketch.rect(cell, corner_radius, style);
    }

    /// Whether each cell has room for its server's amount.
    fn has_cell_labels(&self, sketch: &Sketch) -> bool {
        let ids = &self.layout.shown_servers;
        let is_roomy = |id: &u16| self.layout.server_area(*id).h >= SMALLEST_LABELLED * sketch.em;
        !has_levels(self.world) && ids.len() <= MOST_LABELLED && ids.iter().all(is_roomy)
    }

    /// The labels are drawn apart from the cells, because they change during a handover.
    pub(super) fn label_cells(&self, sketch: &mut Sketch) {
        if !self.has_cell_labels(sketch) {
            return;
        }
        for (id, server) in self.world.up() {
            let is_highlighted = self.highlighted_server() == Some(id);
            let ink = if is_highlighted { self.colour(id).text_on() } else { Token::Ink };
            let name = Text::soft(server.shown_name()).or(&format!("#{}", id + 1)).ink(ink);
            let amount = Text::name(&number(self.shown_amount(id))).ink(ink);

            let cell = self.layout.server_area(id);
            let has_name = cell.h >= SMALLEST_NAMED * sketch.em;
            let text = if has_name { name.over(amount) } else { amount.small() };
            sketch.label(text.optional(), Place::inside(cell));
        }
    }

    fn draw_cells_heading(&self, sketch: &mut Sketch) {
        let world = self.world;
        let (title_line, rest) = self.layout.heading.split_top(LINE_HEIGHT * sketch.em);
        let (extremes, legend) =
            rest.split_top(title_line.h * fullest_and_emptiest_lines(world) as f32);
        let noun = world.usage_noun();

        let mut title = Text::name(&count(world.live.len(), "server"));
        if self.has_cell_labels(sketch) {
            title = title.then(Text::soft(&format!("and their {noun}")).optional());
        }
        sketch.label(title, Place::left_in(title_line));

        if !extremes.is_empty()
            && let Some((fullest, emptiest)) = world.fullest_and_emptiest()
        {
            let fullest = self.extreme_text(fullest, "Fullest", "Max");
            let emptiest = self.extreme_text(emptiest, "Emptiest", "Min");
            sketch.label(fullest, Place::left_in(extremes.row(0, 2)));
            sketch.label(emptiest, Place::left_in(extremes.row(1, 2)));
        }

        if shows(self.view, Extra::Colours) {
            let (legend_title, swatches) = legend.split_top(title_line.h);
            let text = Text::soft(&format!("{noun} ÷ average")).or(&format!("{noun} ÷ mean"));
            sketch.label(text, Place::left_in(legend_title));
            let swatch =
                |band: LoadColour| Key::square(Text::soft(band.label), Style::filled(band.colour));
            sketch.legend(swatches, LOAD_COLOURS.map(swatch).into());
        }
    }

    /// “Fullest, node-3: 412 GB”, with shorter forms down to “Max 412 GB”.
    fn extreme_text(&self, id: u16, label: &str, short_label: &str) -> Text {
        let name = self.name_in_sentence(id);
        let words =
            Text::soft(&format!("{label}, {name}:")).or(&format!("{label}:")).or(short_label);

        let unit = self.world.unit();
        let stored = self.world.stored(id);
        words.then(Text::name(&unit.text(stored)).small().or(&unit.short_text(stored)))
    }
}
