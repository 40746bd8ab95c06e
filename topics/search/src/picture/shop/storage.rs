//! The strip under the shop's map. It shows the products as they are stored, in one tray for each
//! list, and below that the number of comparisons and the legend.

use super::{COMPARED, MISSED, RESULT, ShopPicture, draw_centre};
use crate::settings::Show;
use crate::shop::catalogue::{CELLS, INDEX, PRODUCTS, products};
use draw::scene::Token;
use explainer::words::count;
use sketch::sizes::{CELL_CORNER, THIN};
use sketch::{Area, Em, Key, Place, Style, Text, Track, tint};

const ROWS: usize = 2;
/// The largest radius of a product, as a share of its slot's width.
const SLOT_SHARE: f32 = 0.42;
const CENTRE_SIGN: Em = Em(1.0);

impl ShopPicture<'_> {
    /// One list of all products, or a list behind each centre.
    pub(super) fn draw_storage(&mut self) {
        let area = self.layout.storage;
        if self.settings.show != Show::Cells {
            self.draw_tray(area, !self.compared.is_empty());
            return self.draw_list(area, &products().collect::<Vec<_>>());
        }
        let widths =
            INDEX.lists.iter().map(|list| Track::share((list.len().div_ceil(ROWS) + ROWS) as f32));
        let trays = area.columns_of(self.sketch.space.small, widths.collect());
        for ((cell, list), tray) in (0..).zip(&INDEX.lists).zip(trays) {
            self.draw_tray(tray, self.is_open(cell));
            let head = tray.left_part(tray.h / 2.0).moved(THIN, 0.0);
            draw_centre(self.sketch, head.fitted(1.0));
            self.draw_list(tray.right_part(tray.w - head.w), list);
        }
    }

    fn draw_tray(&mut self, area: Area, is_read: bool) {
        let read = Style::filled(tint(COMPARED)).outlined(COMPARED, THIN);
        self.sketch.rect(
            area,
            CELL_CORNER * self.sketch.em,
            if is_read { read } else { Style::filled(Token::Wash) },
        );
    }

    fn draw_list(&mut self, area: Area, list: &[u32]) {
        let slots = area.inset(self.sketch.space.small).grid(list.len().div_ceil(ROWS), ROWS, 0.0);
        for (product, slot) in list.iter().zip(slots.cells()) {
            self.sketch.circle(
                slot.middle(),
                self.layout.dot_radius.min(slot.w * SLOT_SHARE),
                self.style_of(*product),
            );
        }
    }

    /// The comparisons that the search has made or, before any, how the products are stored.
    fn cost(&self) -> Text {
        let Some(lookup) = self.lookup.filter(|lookup| lookup.comparisons() > 0) else {
            let lists = if self.settings.show == Show::Cells { CELLS } else { 1 };
            return Text::name(&format!(
                "{} in {}",
                count(PRODUCTS.len(), "product"),
                count(lists, "list")
            ))
            .small();
        };

        let total = count(lookup.comparisons(), "comparison");
        let products = self.compared.len();
        match lookup.centres_compared() {
            0 => Text::name(&total).small(),
            centres => Text::name(&format!("{centres} centroids + {products} products = {total}"))
                .or(&format!("{centres} + {products} = {total}"))
                .or(&total)
                .small(),
        }
    }

    pub(super) fn draw_legend(&mut self) {
        let dot = |words, colour: Token| Key::dot(Text::soft(words), Style::filled(colour));
        let mut keys = Vec::new();
        if self.settings.filters() {
            keys.push(dot("on sale", Token::Soft));
        } else if self.settings.show == Show::Cells {
            keys.push(Key::drawn(Text::soft("centroid"), CENTRE_SIGN, |sketch, at| {
                draw_centre(sketch, at.fitted(1.0))
            }));
        }

        if let Some(lookup) = self.lookup {
            if !lookup.results().is_empty() {
                keys.push(dot("result", RESULT));
            }
            if lookup.missed().next().is_some() {
                keys.push(dot("missed", MISSED));
            }
        }
        let tracks = [Track::rest(), Track::fixed(self.sketch.width_of_legend(&keys) + THIN)];
        let [cost, legend] = self.layout.legend.columns(self.sketch.space.small, tracks);
        self.sketch.label(self.cost(), Place::left_in(cost));
        self.sketch.legend(legend, keys);
    }
}
