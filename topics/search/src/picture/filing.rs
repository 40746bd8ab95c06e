//! The pictures of the index while nothing is searched: the posting lists of its commonest terms,
//! or a new document whose words are added to the lists.

use super::Shown;
use super::board::{Board, draw_bead, draw_chain};
use super::page::{draw_paper, paper};
use crate::engine::{Change, Engine, Focus, Holdup, Stage};
use crate::model::Word;
use crate::settings::Action;
use draw::scene::Token;
use explainer::words::count;
use sketch::sizes::MEDIUM;
use sketch::{Area, Em, Look, Path, Place, Sketch, Style, Text, Track, hue};
use steps::Moment;

const MOST_TERMS: usize = 5;
const MOST_WORDS: usize = 7;
const MAX_ROW_HEIGHT: Em = Em(3.4);

/// The documents that contain a term.
pub fn list_of(engine: &Engine, term: &str) -> Vec<u32> {
    engine.documents_with(&Word { term: term.into(), is_prefix: false })
}

/// Draws the lists of the commonest terms, with a note on what the last action did.
pub fn draw_index(sketch: &mut Sketch, moment: &Moment<Engine>, shown: Shown) {
    let engine = moment.after;
    let terms = if shown.pair { vec!["heron", "the"] } else { engine.common_terms(MOST_TERMS) };
    let mut area = sketch.stage();
    if let Some(words) = outcome(moment) {
        let [index, note] = area.rows(sketch.space.large, [Track::rest(), sketch.note_row(1)]);
        sketch.label(Text::note(words), Place::left_in(note));
        area = index;
    }
    draw_lists(sketch, area, engine, &terms, shown);
}

/// What the user's action has done to the index.
fn outcome(moment: &Moment<Engine>) -> Option<&'static str> {
    match moment.operation()? {
        Action::Merge if moment.cost().written == 0 => Some("There is nothing to merge."),
        Action::Merge => Some("The segments are merged."),
        Action::Cut => Some("Changes no longer reach the index."),
        Action::Heal => Some("Changes reach the index again."),
        _ => None,
    }
}

fn draw_lists(
    sketch: &mut Sketch,
    area: Area,
    engine: &Engine,
    terms: &[&str],
    shown: Shown,
) -> Board {
    let board = Board::under_database(sketch, area, engine, terms.len());
    board.draw(sketch, engine, shown);
    for (row, term) in terms.iter().enumerate() {
        board.draw_term(sketch, engine, row, term, hue(row));
        board.draw_postings(sketch, engine, row, &list_of(engine, term), Look::Tinted(hue(row)));
    }
    board
}

/// Draws a new document as a page on the left, with lines from its words to their terms' lists on
/// the right. If the segments are shown, it draws the document's way into them instead.
pub fn draw_document(
    sketch: &mut Sketch,
    moment: &Moment<Engine>,
    document: u32,
    stage: Stage,
    shown: Shown,
) {
    let engine = moment.after;
    let mut tokens = engine.tokens_of(document);
    let hidden_words = tokens.len().saturating_sub(MOST_WORDS);
    tokens.truncate(MOST_WORDS);

    // The distinct terms, in the order of their first words.
    let mut terms = Vec::new();
    for token in &tokens {
        if !terms.contains(&token.term.as_str()) {
            terms.push(&token.term);
        }
    }

    if shown.segments {
        return draw_delivery(sketch, engine, document, stage, &terms, shown);
    }

    let [note, body] = sketch.stage().rows(sketch.space.large, [sketch.note_row(1), Track::rest()]);
    let [page, _, index] =
        body.columns(0.0, [Track::share(3.0), Track::share(2.0), Track::share(9.0)]);
    let page = page.padded(0.0, page.h / 8.0);
    let height = (MAX_ROW_HEIGHT * sketch.em).min(index.w / 7.0);
    let row_of = |row| index.row(row, terms.len()).flattened_to(height);
    draw_paper(sketch, page, document, paper(Token::Soft));
    sketch.label(
        Text::name(&format!("Document {document}")).or(&format!("No. {document}")),
        Place::above(page).within(page.w),
    );
    if hidden_words > 0 {
        sketch.label(Text::soft(&count(hidden_words, "more word")), Place::below(page));
    }

    for (line, token) in tokens.iter().enumerate() {
        let word = page.inset(sketch.space.medium).row(line, tokens.len());
        let row = terms.iter().position(|term| *term == token.term).unwrap_or(0);
        sketch.label(
            sketch.clipped(Text::name(&token.word).ink(hue(row)), word.w),
            Place::inside(word),
        );
        if stage > Stage::Words {
            sketch.path(
                &Path::at(page.in_row(word).right_middle()).sweep_to(row_of(row).left_middle()),
                Style::line(hue(row), MEDIUM),
            );
        }
    }

    // The new postings slide in from the right, in the step that sends the document.
    let motion = if matches!(moment.before.focus, Focus::Document(_, Stage::Terms)) {
        moment.motion()
    } else {
        1.0
    };
    let has_arrived = stage == Stage::Sent
        && matches!(engine.holdup_of(Change::Add(document)), None | Some(Holdup::Buffer));
    for (row, term) in terms.iter().enumerate() {
        let earlier_postings = list_of(engine, term).partition_point(|other| *other < document);
        let end = draw_chain(sketch, row_of(row), term, earlier_postings, hue(row));
        if has_arrived {
            let bead = row_of(row).right_part(end.w).blended(end, motion);
            draw_bead(sketch, bead, document, Look::Solid(hue(row)));
            if row == 0 {
                sketch.note(
                    note,
                    Text::note("Each term’s list gains one posting."),
                    bead.top_middle(),
                );
            }
        }
    }
}

/// How far a new document has come on its way from the database into a segment.
fn draw_delivery(
    sketch: &mut Sketch,
    engine: &Engine,
    document: u32,
    stage: Stage,
    terms: &[&str],
    shown: Shown,
) {
    let [index, note] =
        sketch.stage().rows(sketch.space.large, [Track::rest(), sketch.note_row(1)]);
    let board = draw_lists(sketch, index, engine, terms, shown);
    let Some(place) = engine.holdup_of(Change::Add(document)) else {
        let state = if stage == Stage::Sent { "can now be found" } else { "is split into terms" };
        return sketch.note(
            note,
            Text::note(&format!("Document {document} {state}.")),
            board.column(document).bottom_middle(),
        );
    };

    if place == Holdup::Buffer {
        for row in 0..terms.len() {
            board.draw_postings(sketch, engine, row, &[document], Look::Solid(hue(row)));
        }
    }
    sketch.note(
        note,
        Text::note(&explain_holdup(engine, document)),
        board.column(document).bottom_middle(),
    );
}

/// Why searches do not see a document.
pub fn explain_holdup(engine: &Engine, document: u32) -> String {
    let why = match engine.holdup_of(Change::Add(document)) {
        Some(Holdup::Buffer) => "is still in the buffer",
        Some(Holdup::Outbox) => "is still in the outbox",
        _ => "never reached the index",
    };
    format!("Document {document} {why}.")
}
