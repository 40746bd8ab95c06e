//! The queries as the rows of a table, which a scan reads one after the other.

use super::{Note, SEARCHED, SUGGESTED};
use crate::service::Service;
use draw::scene::Token;
use explainer::words::{count, number};
use sketch::sizes::CELL_CORNER;
use sketch::{Area, Em, Place, Point, Sketch, Style, Text, Track, tint};
use steps::Moment;

const MIN_NAMED_ROW_HEIGHT: Em = Em(1.5);
const ROW_ASPECT: f32 = 2.4;
const MOST_ROWS: usize = 2_000;
/// Shuffles the sorted queries, since a table has no useful order. It is a prime greater than
/// `MOST_QUERIES`, so stepping by it reaches each query once.
const MIXING_STRIDE: usize = 10_613;

pub(super) fn draw(sketch: &mut Sketch, area: Area, moment: &Moment<Service>) -> Note {
    let queries = moment.after.trie.queries();
    let prefix = moment.after.prefix();
    let read_count = moment.cost().visited as usize;

    let drawn_count = queries.len().min(MOST_ROWS);
    // With this many columns, a row is about `ROW_ASPECT` times as wide as high.
    let columns = (drawn_count as f32 * area.w / area.h / ROW_ASPECT).sqrt().max(1.0) as usize;
    let rows = drawn_count.div_ceil(columns).max(1);
    let grid = area.grid(columns, 1, sketch.space.small);
    let highest_count = queries.iter().map(|query| query.count).fold(1, Ord::max);
    let mut bottom_match: Option<Point> = None;
    for index in 0..drawn_count {
        let Some(query) = queries.get(index * MIXING_STRIDE % queries.len()) else { continue };
        let row = grid.cell(index / rows).row(index % rows, rows);
        // Not every query may be drawn, so compare shares:
        // index / drawn_count < read_count / queries.
        let is_read = index * queries.len() < read_count * drawn_count;
        let colour = match (is_read, query.text.starts_with(&prefix)) {
            (false, _) => Token::Soft,
            (true, false) => SEARCHED,
            (true, true) => SUGGESTED,
        };
        if colour == SUGGESTED && bottom_match.is_none_or(|point| point.y < row.bottom()) {
            bottom_match = Some(row.bottom_middle());
        }

        // A row that is too low for text is a plain stripe.
        if row.h < MIN_NAMED_ROW_HEIGHT * sketch.em {
            sketch.rect(
                row.padded(0.0, row.h / 7.0),
                row.h / 4.0,
                Style::filled(if colour == SUGGESTED { colour.into() } else { tint(colour) }),
            );
            continue;
        }

        let row = row.padded(0.0, sketch.space.tiny);
        let [name, bar] =
            row.padded(sketch.space.medium, 0.0).columns(0.0, [Track::rest(), Track::rest()]);
        sketch.rect(row, CELL_CORNER * sketch.em, Style::filled(tint(colour)));
        sketch.meter(
            bar.flattened_to(sketch.em),
            query.count as f32 / highest_count as f32,
            colour,
        );
        sketch.label(sketch.clipped(Text::name(&query.text), name.w), Place::left_in(name));
    }

    if moment.after.suggestions.is_none() {
        return Note::plain(Text::note("Which queries begin with your text?"));
    }
    let rows_read = count(read_count, "row");
    let matching = number(queries.iter().filter(|query| query.text.starts_with(&prefix)).count());
    let text = Text::note(&format!("All {rows_read} are read, and {matching} match."));
    Note { text, target: bottom_match }
}
