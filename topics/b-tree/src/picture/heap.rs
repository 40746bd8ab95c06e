//! A schematic heap under the tree: neighbouring keys point to rows that lie far apart.

use super::{BAR_CORNER, CHANGED, QUIET, bar_in};
use sketch::sizes::HAIRLINE;
use sketch::{Area, Em, Place, Sketch, Style, Text, Track, WIRE};

pub const HEIGHT: Em = Em(6.0);
const PAGES: usize = 12;
/// The pages that a few keys point to, in the order of the keys.
const TARGETS: [usize; 6] = [3, 0, 7, 4, 11, 8];

pub fn draw(sketch: &mut Sketch, area: Area) {
    let [pointers, pages, names] =
        area.rows(0.0, [Track::share(2.0), Track::rest(), sketch.lines(1)]);
    for page in 0..PAGES {
        let ink = if page + 1 == PAGES { CHANGED.into() } else { QUIET };
        sketch.rect(bar_in(pages, page, PAGES), BAR_CORNER, Style::filled(ink));
    }
    for (nth, page) in TARGETS.into_iter().enumerate() {
        let from = pointers.column(nth, TARGETS.len()).top_middle();
        sketch.arrow(from, bar_in(pages, page, PAGES).top_middle(), Style::line(WIRE, HAIRLINE));
    }
    let name = Text::name("heap: unsorted rows, not to scale").or("heap").small();
    sketch.label(name, Place::left_in(names.column(0, 2)));
    sketch
        .label(Text::soft("new rows go here").or("new rows"), Place::right_in(names.column(1, 2)));
}
