//! Three simple views of the servers' shares: a bar chart beside the ring, a one-line legend under
//! it, and for Redis and Maglev the lookup table as a coloured strip.

use super::Picture;
use super::appearance::ANY_WIDTH;
use super::arcs::sampled_owners;
use crate::servers::NO_SERVER;
use draw::scene::Token;
use explainer::words::number;
use sketch::sizes::{HAIRLINE, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Place, Size, Sketch, Style, Text};

/// The room before a bar: for a name, and on a phone for a number.
const BAR_NAME_WIDTH: Em = Em(5.6);
const BAR_NUMBER_WIDTH: Em = Em(1.7);

impl Picture<'_> {
    /// A horizontal bar for each server, and a dashed line at the average.
    pub(super) fn draw_bars(&self, sketch: &mut Sketch) {
        let average = self.shown_average().unwrap_or(0);
        let highest = self.highest_amount(average);
        let name_width = if sketch.size == Size::Phone { BAR_NUMBER_WIDTH } else { BAR_NAME_WIDTH };
        let (names, plot) = self.layout.server_list.split_left(name_width * sketch.em);
        let length_of = |amount: u64| plot.w * amount as f32 / highest;

        let heading = Text::name("Keys on each server").or("Keys each").or("Keys").small();
        sketch.label(heading, Place::left_in(self.layout.heading));
        for (id, _) in self.world.up() {
            let row = self.layout.server_area(id);
            self.add_server_hit_area(sketch, row, id);
            let name = self.name_text(sketch, id, ANY_WIDTH).small();
            sketch.label(name, Place::left_in(names.in_row(row)));
            let bar = plot.in_row(row.scaled(0.6)).left_part(length_of(self.shown_amount(id)));
            sketch.rect(bar, MEDIUM, Style::filled(self.server_ink(id)));
        }

        let up_to_average = plot.left_part(length_of(average));
        let top = up_to_average.top_right().down(sketch.space.small);
        let bottom = up_to_average.bottom_right();
        sketch.line(top, bottom, Style::line(Token::Ink, THIN).dashed());

        let label = Text::new("average").small();
        let caption = self.layout.caption;
        let under_line = Area::around(bottom, sketch.width_of(&label) + THICK, caption.h);
        sketch.label(label, Place::inside(under_line.moved_into(caption)));
    }

    /// “Cedar: 8” for each server, underlined in its colour.
    pub(super) fn draw_legend(&self, sketch: &mut Sketch) {
        let cells = self.layout.server_list.grid(self.world.live.len().max(1), 1, 0.0).cells();
        let level = self.abbreviation_level(sketch);
        for ((id, _), cell) in self.world.up().zip(cells) {
            let (text_area, underline) = cell.split_bottom(MEDIUM);
            sketch.label(self.legend_entry(id, level), Place::inside(text_area));
            let underline = underline.padded(sketch.space.large, 0.0);
            sketch.rect(underline, HAIRLINE, Style::filled(self.colour(id)));
        }
    }

    /// The entry falls back to ever shorter names, and at last to the number alone.
    fn legend_entry(&self, id: u16, level: usize) -> Text {
        let keys = number(self.keys_in_legend(id));
        let with_keys = |name: &str| format!("{name}: {keys}");

        let mut names =
            self.layout.short_names.iter().flat_map(|names| names.forms(id.into()).skip(level));
        let longest_name = names.next().unwrap_or(self.world.server_name(id));
        let mut text = Text::name(&with_keys(longest_name)).small();
        for shorter_name in names {
            text = text.or(&with_keys(shorter_name));
        }
        text.or(&keys)
    }

    /// A server's number of keys. During a drag, it is the number that the server would have.
    fn keys_in_legend(&self, id: u16) -> u64 {
        let is_preview = self.layout.dragged.is_some() && self.world.replication_factor() == 1;
        match &self.layout.ring {
            Some(ring) if is_preview => {
                let ranks = 0..ring.disc_angles.len() as u32;
                ranks.filter(|rank| self.shown_owner(ring, *rank) == id).count() as u64
            }
            _ => self.held_by(id),
        }
    }

    /// The first level of abbreviation at which all custom names fit into the legend, so that they
    /// are shortened alike.
    fn abbreviation_level(&self, sketch: &Sketch) -> usize {
        let Some(names) = &self.layout.short_names else { return 0 };
        let entries = self.world.live.len().max(1);
        let width = self.layout.server_list.w / entries as f32 - sketch.space.small;
        let most_keys = number(self.most_held());
        let fits = |name: &String| {
            sketch.width_of(&Text::name(&format!("{name}: {most_keys}")).small()) <= width
        };

        let levels = names.levels();
        let shortest_level = levels.len().saturating_sub(1);
        levels.iter().position(|names| names.iter().all(fits)).unwrap_or(shortest_level)
    }

    /// The table of slots or entries, as a strip in the colours of their servers.
    pub(super) fn draw_table_strip(&self, sketch: &mut Sketch) {
        let strip = self.layout.table;
        if strip.is_empty() {
            return;
        }
        let mut start = 0.0;
        for (end, owner) in sampled_owners(self.world, (strip.w / THIN) as u64) {
            let stretch = Area::between(strip.point(start, 0.0), strip.point(end, 1.0));
            if owner == NO_SERVER {
                sketch.rect(stretch, 0.0, Style::filled(Token::Line));
            } else {
                sketch.rect(stretch, 0.0, Style::filled(self.server_ink(owner)));
                self.link_last_shape_to_server(sketch, owner);
            }
            start = end;
        }
    }
}
