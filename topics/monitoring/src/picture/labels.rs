//! Draws the time series of one metric in a table, with a column for each page and a row for each
//! host. Each series in a cell is a small staircase, or a dot if there are many.

use super::Picture;
use crate::subjects::SubjectKind;
use sketch::sizes::{MEDIUM, THICK};
use sketch::{Area, Em, Path, Place, Style, Text, hue, tint};

const PAGES: [&str; 4] = ["home", "search", "cart", "pay"];
const NAME_WIDTH: Em = Em(3.8);
/// More series than this in a cell are drawn as dots.
const MOST_LINES: usize = 14;
/// The sign for a series: a counter that rises.
const STAIRS: [(f32, f32); 6] =
    [(0.1, 0.8), (0.35, 0.8), (0.35, 0.55), (0.65, 0.55), (0.65, 0.2), (0.9, 0.2)];

impl Picture<'_> {
    pub(super) fn draw_labels(&mut self, body: Area) {
        let pages = self.settings.pages;
        let hosts = self.settings.hosts;
        let each = self.settings.series_per_cell();
        let detail =
            if each > MOST_LINES { "each dot is a series" } else { "each rising line is a series" };
        let (head, rest) = self.heading(body, "One metric", detail).split_top(self.line_height());
        let (names, table) = rest.split_left(NAME_WIDTH * self.sketch.em);
        let table = table.top_part(table.w / 2.0 * hosts as f32);
        let grid = table.grid(pages, hosts, self.sketch.space.medium);
        self.selectable(table, SubjectKind::Series);
        for (page, name) in PAGES.iter().enumerate().take(pages) {
            self.sketch.label(
                Text::soft(&format!("page={name}")).or(name),
                Place::inside(grid.at(page, 0).in_row(head)),
            );
        }

        for host in 0..hosts {
            self.sketch.label(
                Text::soft(&format!("host={}", host + 1)),
                Place::left_in(names.in_row(grid.at(0, host))),
            );
        }

        let born = self.so_far(self.settings.series() as u32) as usize;
        for (nth, cell) in grid.cells().enumerate() {
            let colour = hue(nth % pages);
            self.sketch.rect(cell, THICK, Style::filled(tint(colour)));
            let places = cell.inset(THICK).packed(each, 1.0, 0.0);
            let radius = places.cell(0).shorter_side() * 0.35;
            // The series appear in turn over the cells.
            let places = places.cells().take(born.saturating_sub(nth).div_ceil(pages * hosts));
            if each > MOST_LINES {
                self.sketch.dots(places.map(Area::middle), radius, colour);
            } else {
                for place in places {
                    let stairs = Path::in_area(place.fitted(1.0), &STAIRS);
                    self.sketch.path(&stairs, Style::line(colour, MEDIUM));
                }
            }
        }
    }
}
