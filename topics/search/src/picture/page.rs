//! A document as a page. Its words are written out if they have room, and are strokes if not.

use crate::engine::Engine;
use crate::subjects::document_subject;
use draw::scene::Token;
use sketch::sizes::{CELL_CORNER, HAIRLINE, LINE_HEIGHT, THIN};
use sketch::{Area, Em, Path, Place, Sketch, Style, Text, faded, tint};

const MAX_FOLD_SIZE: Em = Em(1.0);
const BETWEEN_WORDS: Em = Em(0.35);
const STROKE_FOR_LETTER: Em = Em(0.24);
const MAX_PRINT_SCALE: f32 = 1.4;
const LARGE_PRINT_FROM: Em = Em(10.0);

/// Gives the colour in which a word is highlighted, if it is.
pub type Marker<'a> = &'a dyn Fn(&str) -> Option<Token>;

/// Which words of a page are written out. The others are drawn as strokes.
#[derive(Clone, Copy, PartialEq)]
enum Spelling {
    AllWords,
    MarkedWords,
}

struct PlacedWord<'a> {
    word: &'a str,
    /// `None` if the word is drawn as a stroke.
    text: Option<Text>,
    area: Area,
}

/// Draws an empty sheet with a folded corner.
pub fn draw_paper(sketch: &mut Sketch, page: Area, document: u32, style: Style) {
    let fold = (page.w.min(page.h) / 4.0).min(MAX_FOLD_SIZE * sketch.em);
    let top = page.top_right().left(fold);
    let side = page.top_right().down(fold);
    sketch.hit_area(page, document_subject(document), &format!("Document {document}"));
    sketch.path(
        &Path::through([page.bottom_left(), page.top_left(), top, side, page.bottom_right()])
            .close(),
        style,
    );
    sketch.path(&Path::through([top, top.down(fold), side]), style);
}

pub fn paper(edge: Token) -> Style {
    Style::filled(Token::Card).outlined(edge, THIN)
}

/// Draws a small page with strokes in place of its text.
pub fn draw_page_icon(
    sketch: &mut Sketch,
    page: Area,
    engine: &Engine,
    document: u32,
    style: Style,
) {
    const LETTERS_IN_LINE: usize = 10;
    const LINES: usize = 4;
    draw_paper(sketch, page, document, style);
    let body = Area::between(page.point(0.18, 0.3), page.point(0.82, 0.88));
    let text = engine.text(document).unwrap_or_default().as_bytes();
    let mut strokes = Path::default();
    for (line, letters) in text.chunks(LETTERS_IN_LINE).take(LINES).enumerate() {
        let row = body.row(line, LINES);
        strokes = strokes
            .jump_to(row.left_middle())
            .line_to(row.point(letters.len() as f32 / LETTERS_IN_LINE as f32, 0.5));
    }
    sketch.path(&strokes, Style::line(faded(Token::Soft), page.h.min(page.w) / 20.0));
}

/// Writes a page's head and text. If the text is too long, only its marked words are spelled out.
pub fn write(sketch: &mut Sketch, page: Area, head: Text, text: &str, marker: Marker) {
    const WORDS_BEFORE_MARK: usize = 5;
    const MOST_WORDS: usize = 400;
    let (top, body) = page
        .padded(sketch.space.small.max(page.w / 24.0), sketch.space.small)
        .split_top(LINE_HEIGHT * sketch.em);
    sketch.label(
        head,
        Place::left_in(top.split_right(MAX_FOLD_SIZE * sketch.em).0.moved(sketch.space.tiny, 0.0)),
    );

    let words: Vec<_> = text.split_whitespace().take(MOST_WORDS).collect();
    let first_mark = words.iter().position(|word| marker(word).is_some());
    let scale = (page.w / (LARGE_PRINT_FROM * sketch.em)).min(MAX_PRINT_SCALE);
    let from_mark =
        words.get(first_mark.unwrap_or(0).saturating_sub(WORDS_BEFORE_MARK)..).unwrap_or_default();

    // Try ever more compact layouts until one has room for all its words. A scale of 0 gives the
    // smallest print.
    let layouts = [
        (&*words, scale, Spelling::AllWords),
        (&words, 0.0, Spelling::AllWords),
        (&words, 0.0, Spelling::MarkedWords),
        (from_mark, 0.0, Spelling::MarkedWords),
    ];
    let mut placed = Vec::new();
    for (words, scale, spelling) in layouts {
        let spells_all = spelling == Spelling::AllWords || first_mark.is_none();
        placed = flow(sketch, body, words, scale.max(1.0), &|word| {
            let is_spelled = spells_all || marker(word).is_some();
            is_spelled.then(|| Text::new(word).scaled(scale))
        });
        if placed.len() == words.len() {
            break;
        }
    }

    for PlacedWord { word, text, area } in placed {
        let Some(text) = text else {
            sketch.rect(
                area.flattened_to(area.h / 5.0).grown(HAIRLINE / 2.0),
                0.0,
                Style::filled(Token::Line),
            );
            continue;
        };
        if let Some(colour) = marker(word) {
            sketch.rect(
                area.inset(HAIRLINE / 2.0),
                CELL_CORNER * sketch.em,
                Style::filled(tint(colour)),
            );
        }
        sketch.label(text, Place::at(area.middle()));
    }
}

/// Lays words out in lines, up to the first that does not fit. `spelling` gives a word's text, or
/// `None` for a stroke.
fn flow<'a>(
    sketch: &Sketch,
    body: Area,
    words: &[&'a str],
    scale: f32,
    spelling: &dyn Fn(&str) -> Option<Text>,
) -> Vec<PlacedWord<'a>> {
    let gap = BETWEEN_WORDS * sketch.em * scale;
    let mut area = Area { w: 0.0, h: LINE_HEIGHT * sketch.em * scale + sketch.space.tiny, ..body };
    let mut placed = Vec::new();
    for word in words {
        let text = spelling(word).map(|text| sketch.clipped(text, body.w - gap));
        let width = match &text {
            Some(text) => sketch.width_of(text),
            None => STROKE_FOR_LETTER * sketch.em * word.len() as f32,
        };
        area = Area { x: area.right(), w: (width + gap).min(body.w), ..area };
        if area.right() > body.right() {
            area = Area { x: body.x, y: area.bottom(), ..area };
        }
        if area.bottom() > body.bottom() {
            break;
        }
        placed.push(PlacedWord { word, text, area });
    }
    placed
}
