//! The grid on which posting lists are drawn. It has a row for each term and a column for each
//! document, and a posting (a document that contains the term) is a bead where the two meet.
//!
//! Optionally, the database is above the grid, as a row of sheets. The segments of the index are
//! then panels behind the columns of their documents.

use super::Shown;
use super::page::{draw_page_icon, paper};
use crate::engine::{Change, Engine, Holdup};
use crate::subjects::document_subject;
use draw::scene::{Ink, Token};
use explainer::words::number;
use sketch::sizes::{CELL_CORNER, HAIRLINE, LINE_HEIGHT, MARK_ARM, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, WIRE, faded};

pub const CORNER: Em = Em(0.35);
const MAX_SHEET_HEIGHT: Em = Em(3.6);
/// The least width of a column that holds its document's number.
const NUMBERED_COLUMN: Em = Em(1.35);
/// The most that a posting or a sheet is wide, and that a posting is high.
const MAX_CELL_SIZE: Em = Em(3.2);
/// The height that is kept for a line of text under a posting.
const MIN_REMARK_HEIGHT: Em = Em(1.1);
const QUIET: Ink = Ink::with_alpha(Token::Soft, 110);

pub struct Board {
    /// The column of the terms and other names.
    names: Area,
    /// The row of the database's documents. It has no height if the database is not shown.
    sheets: Area,
    /// The row of the segments' titles, likewise.
    titles: Area,
    /// The rows, without their terms.
    pub lists: Area,
    pub rows: usize,
    /// The document of each column, in rising order.
    documents: Vec<u32>,
    em: f32,
}

impl Board {
    /// Only the lists, with columns for these documents.
    pub fn new(sketch: &Sketch, area: Area, documents: Vec<u32>, rows: usize) -> Board {
        let [names, lists] = area
            .columns(sketch.space.small, [Track::fixed(tab_width(sketch, area)), Track::rest()]);
        let none = lists.top_part(0.0);
        Board { names, sheets: none, titles: none, lists, rows, documents, em: sketch.em }
    }

    /// A board with a column for every document, under the row of the database.
    pub fn under_database(sketch: &Sketch, area: Area, engine: &Engine, rows: usize) -> Board {
        let board =
            Board::new(sketch, area, (1..=engine.last_document()).collect::<Vec<_>>(), rows);
        let sheets =
            Track::fixed((area.h / 5.0).min(MAX_SHEET_HEIGHT * sketch.em).min(area.w / 12.0));
        let [sheets, index] = board.lists.rows(sketch.space.small, [sheets, Track::rest()]);
        let (titles, lists) = index.split_top(LINE_HEIGHT * sketch.em + sketch.space.tiny);
        Board { sheets, titles, lists, ..board }
    }

    /// Whether a column is wide enough for its document's number.
    pub fn has_numbers(&self) -> bool {
        self.column(1).w >= NUMBERED_COLUMN * self.em
    }

    pub fn has_column(&self, document: u32) -> bool {
        self.documents.contains(&document)
    }

    /// A document's part of all rows.
    pub fn column(&self, document: u32) -> Area {
        self.lists.column(
            self.documents.partition_point(|earlier| *earlier < document),
            self.documents.len().max(1),
        )
    }

    pub fn row(&self, row: usize) -> Area {
        self.lists.row(row, self.rows)
    }

    /// The area of a posting's bead.
    pub fn cell(&self, row: usize, document: u32) -> Area {
        const BEAD_SHARE: f32 = 0.8;
        let room = self.column(document).in_row(self.row(row));
        let room = if self.has_high_rows() {
            room.split_bottom(MIN_REMARK_HEIGHT * self.em).0
        } else {
            room
        };
        let cell =
            room.scaled(BEAD_SHARE).grown(HAIRLINE / 2.0).flattened_to(MAX_CELL_SIZE * self.em);
        if self.has_numbers() { cell.fitted(1.0) } else { cell }
    }

    /// Whether a row holds a posting and a line of text below it.
    pub fn has_high_rows(&self) -> bool {
        self.row(0).h >= 2.0 * (LINE_HEIGHT * self.em) + MIN_REMARK_HEIGHT * self.em
    }

    /// The line of text under the postings of a row.
    pub fn remark_row(&self, row: usize) -> Area {
        let whole = self.row(row);
        whole
            .bottom_part(whole.bottom() - self.cell(row, 1).bottom())
            .top_part(LINE_HEIGHT * self.em)
    }

    /// The columns from one document to another, from the titles down.
    pub fn span(&self, first: u32, last: u32) -> Area {
        self.column(first).in_row(self.titles).union(self.column(last))
    }

    /// Draws all that is behind and above the lists.
    pub fn draw(&self, sketch: &mut Sketch, engine: &Engine, shown: Shown) {
        sketch.label(Text::soft("database"), Place::left_in(self.names.in_row(self.sheets)));
        sketch.label(Text::soft("index"), Place::left_in(self.names.in_row(self.titles)));
        self.draw_sheets(sketch, engine);
        self.draw_segments(sketch, engine, shown.segments);
        self.draw_unseen(sketch, engine);
        if engine.is_cut {
            self.draw_cut(sketch, engine);
        }
    }

    fn draw_segments(&self, sketch: &mut Sketch, engine: &Engine, has_titles: bool) {
        let mut titled_shard = None;
        for segment in &engine.segments {
            let mut documents = segment.lengths.keys().copied();
            let Some(first) = documents.next() else { continue };
            let panel = self.span(first, documents.next_back().unwrap_or(first));
            let style = Style::filled(Token::Wash).outlined(QUIET, HAIRLINE);
            sketch.rect(
                panel.narrowed_to((panel.w - sketch.space.tiny).max(1.0)),
                CORNER * self.em,
                style,
            );
            if !has_titles && engine.settings.shards <= 1 {
                continue;
            }

            let title = if engine.settings.shards > 1 {
                format!("shard {}", segment.shard + 1)
            } else {
                "segment".into()
            };
            let is_repeated = titled_shard == Some(segment.shard);
            titled_shard = Some(segment.shard);
            self.draw_title(sketch, panel, Text::soft(&title).optional_if(is_repeated));
        }
    }

    /// Draws a dashed column for each new document that is in no segment yet.
    fn draw_unseen(&self, sketch: &mut Sketch, engine: &Engine) {
        let mut titled_place = None;
        for (change, place) in &engine.unseen {
            let Change::Add(document) = *change else { continue };
            let (title, colour) = match place {
                Holdup::Buffer => ("buffer", Token::Ink),
                Holdup::Outbox => ("outbox", Token::Orange),
                Holdup::Lost => ("lost", Token::Red),
            };
            let panel = self.span(document, document);
            sketch.rect(panel, CORNER * self.em, Style::line(colour, THIN).dashed());
            if *place == Holdup::Outbox && self.has_numbers() {
                let copy = Area::around(panel.middle(), self.cell(0, document).w, self.sheets.h);
                draw_page_icon(sketch, copy, engine, document, paper(colour));
            }
            let is_repeated = titled_place == Some(place);
            titled_place = Some(place);
            self.draw_title(sketch, panel, Text::new(title).small().optional_if(is_repeated));
        }
    }

    /// Draws a panel's title. One that is wider gets a background, which hides the panel's outline.
    fn draw_title(&self, sketch: &mut Sketch, panel: Area, title: Text) {
        let is_wider = sketch.width_of(&title) > panel.w + sketch.space.small;
        sketch.label(
            if is_wider { title.on_patch() } else { title },
            Place::at(panel.in_row(self.titles).middle()),
        );
    }

    fn first_outbox_column(&self, engine: &Engine) -> Option<Area> {
        let waiting =
            engine.changes_in(Holdup::Outbox).find(|change| matches!(change, Change::Add(_)));
        waiting.map(|change| self.column(change.document()))
    }

    /// The cut between the database and the index. It leaves the outbox on the side of the
    /// database.
    fn draw_cut(&self, sketch: &mut Sketch, engine: &Engine) {
        let outbox =
            self.first_outbox_column(engine).map(|column| column.moved(-sketch.space.tiny, 0.0));
        let y = self.sheets.bottom().midpoint(self.titles.y);
        sketch.zigzag(
            Point::new(self.names.x, y),
            Point::new(outbox.map_or(self.lists.right(), |column| column.x), y),
        );
        if let Some(outbox) = outbox {
            sketch.zigzag(outbox.top_left(), outbox.bottom_left());
        }
    }

    /// Draws the database. If the columns are narrow, it is one bar, on which only the deleted and
    /// the highlighted documents are drawn.
    fn draw_sheets(&self, sketch: &mut Sketch, engine: &Engine) {
        const MIN_WIDTH_PX: f32 = 2.0;
        if !self.has_numbers() {
            let all = format!("documents 1 to {}", number(self.documents.len()));
            sketch.rect(
                self.sheets,
                CELL_CORNER * self.em,
                Style::filled(Token::Card).outlined(WIRE, HAIRLINE),
            );
            sketch.label(Text::new(&all).on_patch(), Place::inside(self.sheets));
        }

        for &document in &self.documents {
            let is_lit = sketch.is_lit(document_subject(document));
            if self.has_numbers() || is_lit || engine.deleted.contains(&document) {
                let middle = self.column(document).in_row(self.sheets).middle();
                let sheet =
                    Area::around(middle, self.cell(0, document).w.max(MIN_WIDTH_PX), self.sheets.h);
                draw_page_icon(sketch, sheet, engine, document, paper(Token::Soft));
                if engine.deleted.contains(&document) {
                    sketch.cross(sheet.middle(), MARK_ARM * self.em);
                }
            }
        }
    }

    /// Draws a term, and the line that carries its postings. The line ends before the outbox.
    pub fn draw_term(
        &self,
        sketch: &mut Sketch,
        engine: &Engine,
        row: usize,
        term: &str,
        colour: Token,
    ) {
        let tag = self.names.in_row(self.cell(row, 1));
        let line = Style::line(Ink::with_alpha(colour, QUIET.alpha), THIN);
        let end = self.first_outbox_column(engine).map_or(self.lists.right(), |column| column.x);
        sketch.line(tag.right_middle(), Point::new(end, tag.middle().y), line);
        draw_tab(sketch, tag, term, colour);
    }

    /// Postings in one style. Postings of deleted documents are red.
    pub fn draw_postings(
        &self,
        sketch: &mut Sketch,
        engine: &Engine,
        row: usize,
        documents: &[u32],
        look: Look,
    ) {
        if !self.has_numbers() {
            // Without room for beads, each posting is a vertical stroke.
            let mut strokes = Path::default();
            for document in documents {
                let cell = self.cell(row, *document);
                strokes = strokes.jump_to(cell.top_middle()).line_to(cell.bottom_middle());
            }
            let ink = if let Look::Solid(colour) | Look::Tinted(colour) = look {
                colour
            } else {
                Token::Line
            };
            return sketch.path(&strokes, Style::line(ink, self.column(1).w.max(1.0)));
        }

        for document in documents {
            let look =
                if engine.tombstones.contains(document) { Look::Ghost(Token::Red) } else { look };
            draw_bead(sketch, self.cell(row, *document), *document, look);
        }
    }
}

fn tab_width(sketch: &Sketch, row: Area) -> f32 {
    (row.w / 7.0).max(sketch.width_of(&Text::name("database")))
}

fn draw_tab(sketch: &mut Sketch, tab: Area, term: &str, colour: Token) {
    let look = if colour == Token::Soft { Look::Plain } else { Look::Solid(colour) };
    sketch.rect(tab, CORNER * sketch.em, look.style());
    sketch.label(
        sketch.clipped(Text::name(term).ink(look.text()), tab.w - sketch.space.small),
        Place::at(tab.middle()),
    );
}

pub fn draw_bead(sketch: &mut Sketch, bead: Area, document: u32, look: Look) {
    sketch.hit_area(bead, document_subject(document), &format!("Document {document}"));
    sketch.rect(bead, bead.h / 2.0, Style::filled(Token::Card));
    sketch.rect(bead, bead.h / 2.0, look.style());
    let text = Text::name(&document.to_string()).scaled(bead.h / (MAX_CELL_SIZE * sketch.em));
    sketch.label(text.ink(look.text()), Place::at(bead.middle()));
}

/// Draws a term with a chain of `length` unnumbered beads. Returns the place for one more posting.
pub fn draw_chain(
    sketch: &mut Sketch,
    row: Area,
    term: &str,
    length: usize,
    colour: Token,
) -> Area {
    const LEAST_PLACES: usize = 8;
    let (tab, rest) = row.split_left(tab_width(sketch, row));
    let pitch = (rest.w - row.h) / length.max(LEAST_PLACES) as f32;
    let string = rest.left_part(pitch * length as f32);
    let pale = if colour == Token::Soft { Token::Line.into() } else { faded(colour) };
    sketch.line(string.left_middle(), string.right_middle(), Style::line(pale, THIN));

    // The opaque dots hide the line behind the translucent ones.
    for ink in [Token::Card.into(), pale] {
        sketch.dots(
            (0..length).map(|bead| string.column(bead, length).middle()),
            pitch.min(row.h) / 2.6,
            ink,
        );
    }
    draw_tab(sketch, tab, term, colour);
    Area { x: string.right(), w: row.h, ..row }
}
