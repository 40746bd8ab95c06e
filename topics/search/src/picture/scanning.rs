//! The picture of a scan without the index. All documents are pages in a grid, and a trail winds
//! through those that have been read. A page with the wanted word is highlighted.

use super::page::{draw_page_icon, draw_paper, paper, write};
use super::walking::{draw_field, field_row};
use crate::engine::{Engine, Scan};
use draw::scene::Token;
use explainer::words::count;
use sketch::sizes::THICK;
use sketch::{Em, Look, Path, Place, Sketch, Style, Text, Track, hue, tint};

const MIN_OPEN_PAGE_HEIGHT: Em = Em(3.4);
const PAGE_SHARE: f32 = 0.82;
const TRAIL: Token = Token::Orange;

pub fn draw(sketch: &mut Sketch, engine: &Engine, scan: &Scan) {
    let tracks = [field_row(sketch), Track::rest(), sketch.note_row(1)];
    let [field, grid, note] = sketch.stage().rows(sketch.space.large, tracks);
    draw_field(sketch, field, &scan.word);
    let stored = engine.stored().count().max(1);
    let rows = (stored as f32 * grid.h / grid.w).sqrt().ceil().max(1.0) as usize;
    let columns = stored.div_ceil(rows);

    // The rows run left to right and right to left in turn, so that the trail is unbroken.
    let page_at = |index: usize| {
        let row = index / columns;
        let along = index % columns;
        let column = if row.is_multiple_of(2) { along } else { columns - 1 - along };
        grid.row(row, stored.div_ceil(columns)).column(column, columns).scaled(PAGE_SHARE)
    };

    let read = engine.stored().filter(|(document, _)| *document <= scan.reached).count();
    let trail = (0..read)
        .fold(Path::at(page_at(0).middle()), |path, index| path.line_to(page_at(index).middle()));
    sketch.path(&trail, Style::line(TRAIL, THICK));
    let marker = |word: &str| {
        let tokens = engine.settings.tokenizer().tokens(word);
        let has_term = tokens.iter().any(|token| token.term == scan.term);
        has_term.then_some(hue(0))
    };
    for (index, (document, text)) in engine.stored().enumerate() {
        let page = page_at(index);
        sketch.rect(page, 0.0, Style::filled(Token::Card));
        if index >= read {
            draw_page_icon(sketch, page, engine, document, paper(Token::Line));
        } else if marker(text).is_none() {
            draw_page_icon(sketch, page, engine, document, Style::filled(tint(TRAIL)));
        } else if page.h < MIN_OPEN_PAGE_HEIGHT * sketch.em {
            draw_paper(sketch, page, document, Look::Solid(hue(0)).style());
        } else {
            draw_paper(sketch, page, document, paper(hue(0)));
            write(sketch, page, Text::name(&document.to_string()), text, &marker);
        }
    }

    if read < stored {
        return sketch.label(Text::note(&scan.progress()), Place::left_in(note));
    }
    let words =
        format!("It reads all {} to find {}.", count(stored, "document"), scan.documents_found);
    sketch.note(note, Text::note(&words), page_at(stored - 1).bottom_middle());
}
