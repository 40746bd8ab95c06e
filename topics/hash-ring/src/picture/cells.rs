//! Many servers, as one cell each. Cassandra's cells stand in their racks, and are filled as high
//! as their share.

use super::{Extra, LOAD_HUES, Picture, shows};
use crate::amounts::Unit;
use crate::subjects;
use crate::world::World;
use draw::scene::{Ink, Token};
use explainer::words::{count, number};
use sketch::sizes::{HAIRLINE, LINE_HEIGHT, MEDIUM};
use sketch::{Area, Em, Key, Place, Sketch, Style, Text, faded};

const GLASS_ALPHA: u8 = 36;
const MOST_LABELLED: usize = 64;
const SMALLEST_LABELLED: Em = Em(1.7);
const SMALLEST_NAMED: Em = Em(2.8);

/// Whether the cells show how much each server has, and not only a colour.
fn has_levels(world: &World) -> bool {
    world.has_racks() || world.unit() == Unit::Bytes
}

/// The number of lines that name the fullest and the emptiest server.
pub fn extreme_lines(world: &World) -> usize {
    if has_levels(world) && !world.counts_requests() { 2 } else { 0 }
}

impl Picture<'_> {
    pub(super) fn draw_cells(&self, sketch: &mut Sketch) {
        self.draw_caption(sketch);
        self.draw_heading(sketch);
        self.draw_racks(sketch);
        let most = self.world.live.iter().map(|id| self.world.burden(*id)).fold(1, u64::max) as f32;
        for id in self.stage.shown.iter().copied() {
            let cell = self.stage.seat(id);
            let colour = self.hue(id);
            let is_lit = self.lit_server() == Some(id);
            let ink = if is_lit { colour.into() } else { faded(colour) };
            let style = match self.world.live.binary_search(&id) {
                Ok(_) if has_levels(self.world) => {
                    let level = cell.bottom_part(cell.h * self.world.burden(id) as f32 / most);
                    sketch.rect(level, cell.w / 10.0, Style::filled(ink));
                    let glass = Style::filled(Ink::with_alpha(colour, GLASS_ALPHA));
                    if is_lit { glass.outlined(Token::Ink, MEDIUM) } else { glass }
                }
                Ok(_) if is_lit => Style::filled(ink).outlined(Token::Ink, MEDIUM),
                Ok(_) => Style::filled(ink),
                Err(_) => Style::line(Token::Soft, HAIRLINE),
            };
            sketch.rect(cell, cell.w / if has_levels(self.world) { 10.0 } else { 5.0 }, style);
            sketch.name_last_shape(subjects::server(id), &self.tip(id));
        }
    }

    /// Whether each cell has room for its server's amount.
    fn has_cell_labels(&self, sketch: &Sketch) -> bool {
        let is_roomy = |id: &u16| self.stage.seat(*id).h >= SMALLEST_LABELLED * sketch.em;
        !has_levels(self.world)
            && self.stage.shown.len() <= MOST_LABELLED
            && self.stage.shown.iter().all(is_roomy)
    }

    pub(super) fn label_cells(&self, sketch: &mut Sketch) {
        if !self.has_cell_labels(sketch) {
            return;
        }
        for (id, server) in self.world.up() {
            let ink =
                if self.lit_server() == Some(id) { self.hue(id).text_on() } else { Token::Ink };
            let name = Text::soft(server.shown_name()).or(&format!("#{}", id + 1)).ink(ink);
            let amount = Text::name(&number(self.amount(id))).ink(ink);
            let cell = self.stage.seat(id);
            let text = if cell.h >= SMALLEST_NAMED * sketch.em {
                name.over(amount)
            } else {
                amount.small()
            };
            sketch.label(text.optional(), Place::inside(cell));
        }
    }

    fn draw_heading(&self, sketch: &mut Sketch) {
        let (title, rest) = self.stage.heading.split_top(LINE_HEIGHT * sketch.em);
        let (extremes, legend) = rest.split_top(title.h * extreme_lines(self.world) as f32);
        let what = if self.world.counts_requests() { "requests" } else { self.world.unit().noun() };
        let mut servers = Text::name(&count(self.world.live.len(), "server"));
        if self.has_cell_labels(sketch) {
            servers = servers.then(Text::soft(&format!("and their {what}")).optional());
        }
        sketch.label(servers, Place::left_in(title));
        if !extremes.is_empty()
            && let Some((fullest, emptiest)) = self.world.fullest_and_emptiest()
        {
            self.draw_extreme(sketch, extremes.row(0, 2), fullest, ["Fullest", "Max"]);
            self.draw_extreme(sketch, extremes.row(1, 2), emptiest, ["Emptiest", "Min"]);
        }
        if shows(self.view, Extra::Colours) {
            let (words, keys) = legend.split_top(title.h);
            sketch.label(
                Text::soft(&format!("{what} ÷ average")).or(&format!("{what} ÷ mean")),
                Place::left_in(words),
            );
            let key = |(_, colour, words)| Key::square(Text::soft(words), Style::filled(colour));
            sketch.legend(keys, LOAD_HUES.map(key).into());
        }
    }

    fn draw_extreme(&self, sketch: &mut Sketch, line: Area, id: u16, [long, short]: [&str; 2]) {
        let words = Text::soft(&format!("{long}, {}:", self.short_name(id)))
            .or(&format!("{long}:"))
            .or(short);
        let unit = self.world.unit();
        let stored = self.world.stored(id);
        let amount = Text::name(&unit.text(stored)).small().or(&unit.short_text(stored));
        sketch.label(words.then(amount), Place::left_in(line));
    }
}
