//! The picture of a search in progress. Under the search field, each word of the query has its
//! posting list (the documents that contain it) as a row of beads, along which a cursor moves. The
//! matching documents are pages at the bottom.

use super::Shown;
use super::board::{Board, draw_chain};
use super::filing::{explain_holdup, list_of};
use super::long_lists;
use super::results::{MOST_PAGES, draw_page, draw_ranking, page_at};
use crate::engine::{Change, Engine, Holdup, Search, reads_before, reads_shown};
use crate::model::{Hit, Read, Word, best};
use crate::subjects::document_subject;
use draw::scene::Token;
use explainer::words::{count, number};
use sim::decimal;
use sketch::sizes::{ICON, MEDIUM, THIN};
use sketch::{Area, Em, Look, Path, Place, Size, Sketch, Style, Text, Track, WIRE, hue, tint};
use steps::Moment;

const FIELD_HEIGHT: Em = Em(2.0);
const MAX_JUMP_HEIGHT: Em = Em(3.0);
const WIRES_HEIGHT: Em = Em(1.4);
/// How many pixels a cursor or a band is larger than a posting, at each side.
const AROUND_POSTING_PX: f32 = 3.0;
const MOST_COLUMNS: usize = 16;
const MAX_WORD_WIDTH: Em = Em(13.0);
const OTHER_TERMS: usize = 2;
const MATCH: Token = Token::Green;

/// Draws a search that has read `reads` postings, in the form that suits the shown parts and the
/// length of the lists.
pub fn draw(
    sketch: &mut Sketch,
    moment: &Moment<Engine>,
    search: &Search,
    reads: usize,
    is_done: bool,
    shown: Shown,
) {
    let engine = moment.after;
    let first = |count: usize| search.outcome.reads.get(..count).unwrap_or_default();
    let done = first(reads_shown(moment, reads));
    let hits = search.hits(done.len());
    if shown.scores && !shown.segments && !shown.pair {
        return draw_ranking(sketch, engine, search, hits);
    }
    let [field, body] =
        sketch.stage().rows(sketch.space.medium, [field_row(sketch), Track::rest()]);
    draw_field(sketch, field, &search.text);

    let board = if shown.segments {
        draw_storage(sketch, body, engine, search, hits, is_done, shown)
    } else if listed_documents(engine, search).len() > MOST_COLUMNS {
        return long_lists::draw(sketch, body, engine, search, done, shown.scores);
    } else {
        draw_matches(sketch, body, engine, search, hits, is_done, shown)
    };
    for row in 0..board.rows {
        draw_list(sketch, &board, engine, search, row, done);
    }

    if !is_done {
        draw_cursors(
            sketch,
            &board,
            first(reads_before(moment, reads)),
            first(reads),
            moment.motion(),
        );
    }
}

/// Lays out the lists, and draws a page for each match, with a line to its postings. Returns the
/// board on which the lists are still to be drawn.
fn draw_matches(
    sketch: &mut Sketch,
    area: Area,
    engine: &Engine,
    search: &Search,
    hits: &[Hit],
    is_done: bool,
    shown: Shown,
) -> Board {
    let [body, note] =
        area.padded(sketch.space.small, 0.0).rows(sketch.em, [Track::rest(), sketch.note_row(1)]);
    let is_narrow = sketch.size == Size::Phone && search.lists.len() == 1 && !shown.stems;
    let index_share = if is_narrow { 3.0 } else { 5.0 };
    let [index, pages] =
        body.rows(WIRES_HEIGHT * sketch.em, [Track::share(index_share), Track::share(3.0)]);

    // A query of one word leaves room above its list, for its stems or for other terms.
    let is_crowded = is_narrow && search.outcome.hits.len() >= MOST_PAGES;
    let has_room_above = search.lists.len() == 1 && !is_crowded;
    let only_word = if has_room_above { search.query.words.first() } else { None };
    let [above, lists] = index
        .padded(0.0, AROUND_POSTING_PX)
        .rows(sketch.space.medium, [Track::share(1.6).only_if(only_word.is_some()), Track::rest()]);
    let board = Board::new(sketch, lists, listed_documents(engine, search), search.lists.len());
    match only_word {
        Some(word) if shown.stems => draw_stems(sketch, above, &board, engine, word, hits),
        Some(word) => draw_other_terms(sketch, above, engine, word),
        None => {}
    }

    // A document that the reader follows gets a page even if the search does not find it.
    let all_hits = &search.outcome.hits;
    let missed = engine.documents_to_follow().find(|&document| {
        sketch.is_lit(document_subject(document))
            && all_hits.iter().all(|hit| hit.document != document)
    });
    let missed_pages = if missed.is_some() { 1 } else { 0 };
    let found = all_hits.len().min(MOST_PAGES - missed_pages);
    let places = found + missed_pages;
    for (index, hit) in hits.iter().enumerate() {
        let band = draw_match_band(sketch, &board, search, hit.document);
        if index < found {
            let page = page_at(sketch, pages, index, places);

            sketch.path(
                &Path::at(band.bottom_middle()).sweep_upright_to(page.top_middle()),
                Style::line(MATCH, MEDIUM),
            );
            let has_score = false;
            draw_page(sketch, page, engine, search, hit.document, has_score);
        }
    }

    if !is_done {
        return board;
    }
    if let Some(document) = missed {
        let has_score = false;
        draw_page(
            sketch,
            page_at(sketch, pages, found, places),
            engine,
            search,
            document,
            has_score,
        );
    }

    if hits.is_empty() {
        sketch.label(Text::note("Nothing matches."), Place::inside(note));
    } else {
        sketch.note(
            note,
            conclusion(search, hits, shown),
            page_at(sketch, pages, 0, places).bottom_middle(),
        );
    }
    board
}

/// Highlights the postings of a matching document across all lists. Returns the highlighted area.
fn draw_match_band(sketch: &mut Sketch, board: &Board, search: &Search, document: u32) -> Area {
    let style = Style::filled(tint(MATCH));

    // A phrase of several words has positions written under its postings, which need more room.
    let has_positions = search.query.phrases.len() < board.rows;
    if has_positions {
        let band = board.column(document).padded(THIN, -AROUND_POSTING_PX);
        sketch.rect(band, sketch.space.medium, style);
        return band;
    }

    let last_row = board.rows.saturating_sub(1);
    let postings = board.cell(0, document).union(board.cell(last_row, document));
    let band = postings.grown(AROUND_POSTING_PX);
    sketch.rect(band, band.w / 2.0, style);
    band
}

/// The documents that are in any list of the search.
fn listed_documents(engine: &Engine, search: &Search) -> Vec<u32> {
    (1..=engine.last_document())
        .filter(|document| search.lists.iter().any(|list| list.binary_search(document).is_ok()))
        .collect()
}

/// Above each posting, the word that made it, with the ending that was cut off.
fn draw_stems(
    sketch: &mut Sketch,
    area: Area,
    board: &Board,
    engine: &Engine,
    word: &Word,
    hits: &[Hit],
) {
    for hit in hits {
        let tokens = engine.tokens_of(hit.document);
        let Some(token) = tokens.iter().find(|token| word.fits(&token.term)) else { continue };
        let (stem, ending) =
            token.word.split_at_checked(token.term.len()).unwrap_or((&token.word, ""));
        let room = board
            .column(hit.document)
            .in_row(area)
            .row(0, 2)
            .padded(sketch.em / 2.0, sketch.space.small)
            .narrowed_to(MAX_WORD_WIDTH * sketch.em);

        let [kept, cut] = room.columns(
            sketch.space.small,
            [Track::share(2.6), Track::rest().only_if(!ending.is_empty())],
        );
        for (part, letters, look) in [
            (kept, stem, Look::Tinted(hue(0))),
            (cut.moved(0.0, cut.h / 3.0), ending, Look::Ghost(Token::Red)),
        ] {
            if !letters.is_empty() {
                sketch.card(part, sketch.space.small, look);
                sketch.label(Text::name(letters).scaled(1.3).shrinking(), Place::inside(part));
            }
        }

        sketch.arrow(
            room.bottom_middle(),
            board.cell(0, hit.document).top_middle(),
            Style::line(hue(0), MEDIUM),
        );
    }
}

/// The note that sums up a finished search.
fn conclusion(search: &Search, hits: &[Hit], shown: Shown) -> Text {
    let found = count(hits.len(), "document");
    let is_in_all = |hit: &Hit| search.lists.iter().all(|list| list.contains(&hit.document));
    let words = match &search.query.words[..] {
        [word] if shown.stems => format!("Each blue word is indexed as “{}”.", word.term),
        [word] => format!("“{}” leads straight to {found}.", word.term),
        [_, _] if search.query.phrases.len() == 1 => "Here the two words are neighbours.".into(),
        [_, _] if hits.iter().all(is_in_all) => format!("The two lists share {found}."),
        _ => format!("The lists lead to {found}."),
    };
    Text::note(&words).or(&found)
}

/// Draws the lists of a few other terms in grey, to show that the search does not read them.
fn draw_other_terms(sketch: &mut Sketch, others: Area, engine: &Engine, word: &Word) {
    let terms = engine.common_terms(OTHER_TERMS + 1).into_iter().filter(|term| !word.fits(term));
    for (term, row) in terms.zip(others.grid(1, OTHER_TERMS, sketch.space.medium).cells()) {
        draw_chain(
            sketch,
            row.flattened_to(FIELD_HEIGHT * sketch.em),
            term,
            list_of(engine, term).len(),
            Token::Soft,
        );
    }
}

/// Draws the database, the segments, a note and the best pages. Returns the board on which the
/// lists are still to be drawn.
fn draw_storage(
    sketch: &mut Sketch,
    area: Area,
    engine: &Engine,
    search: &Search,
    hits: &[Hit],
    is_done: bool,
    shown: Shown,
) -> Board {
    let [index, note, pages] =
        area.rows(sketch.space.large, [Track::share(2.0), sketch.note_row(1), Track::rest()]);
    let board = Board::under_database(sketch, index, engine, search.lists.len());
    board.draw(sketch, engine, shown);
    if shown.scores {
        draw_weights(sketch, &board, engine, search);
    }

    let places = (engine.settings.top as usize).min(MOST_PAGES);
    for (index, hit) in best(hits, places).iter().enumerate() {
        draw_page(
            sketch,
            page_at(sketch, pages, index, places),
            engine,
            search,
            hit.document,
            shown.scores,
        );
    }

    // The note points at a document if something is to be said about one.
    let mut remark = if is_done { fault(engine, search) } else { None };
    if remark.is_none() && shown.copy {
        let document = hits.first().map_or(1, |hit| hit.document);
        remark = Some(("The search asks only this copy.".into(), document));
    }
    if let Some((words, document)) = remark {
        let is_whole_column = shown.scores || board.rows > 1;
        let target = if is_whole_column { board.column(document) } else { board.cell(0, document) };
        sketch.note(note, Text::note(&words), target.bottom_middle());
    } else {
        let found = count(hits.len(), "document");
        let words = if is_done {
            format!("{found} found, the best first:")
        } else {
            format!("Searching: {found} found so far.")
        };
        sketch.label(Text::note(&words), Place::left_in(note));
    }
    board
}

/// What is wrong with the results, and the document that shows it.
fn fault(engine: &Engine, search: &Search) -> Option<(String, u32)> {
    if let Some(&missed) = search.missed.first() {
        return Some((explain_holdup(engine, missed), missed));
    }
    let &ghost = search.ghosts.first()?;
    Some((format!("The index still has document {ghost}."), ghost))
}

/// The height of the search field.
pub fn field_row(sketch: &Sketch) -> Track {
    Track::fixed(FIELD_HEIGHT * sketch.em)
}

pub fn draw_field(sketch: &mut Sketch, area: Area, text: &str) {
    let (icon, words) = area.padded(sketch.space.medium, 0.0).split_left(ICON * sketch.em);
    sketch.rect(area, area.h, Style::filled(Token::Card).outlined(WIRE, THIN));
    sketch.magnifier(icon.middle(), sketch.em);
    sketch.label(sketch.clipped(Text::name(text), words.w), Place::left_in(words));
}

/// Each list's cursor, on its way from the last posting that was read before this step to the last
/// one after it.
fn draw_cursors(sketch: &mut Sketch, board: &Board, before: &[Read], after: &[Read], motion: f32) {
    for row in 0..board.rows {
        let last =
            |reads: &[Read]| reads.iter().rfind(|read| read.word == row).map(|read| read.document);
        let Some(to) = last(after) else { continue };
        let cursor =
            board.cell(row, last(before).unwrap_or(1)).blended(board.cell(row, to), motion);
        let corner = cursor.w / 2.0 + AROUND_POSTING_PX;
        sketch.rect(cursor.grown(AROUND_POSTING_PX), corner, Style::line(Token::Ink, MEDIUM));
    }
}

/// Draws the list of the query's word number `row`. `done` are the postings read so far.
fn draw_list(
    sketch: &mut Sketch,
    board: &Board,
    engine: &Engine,
    search: &Search,
    row: usize,
    done: &[Read],
) {
    let Some((word, list)) = search.query.words.get(row).zip(search.lists.get(row)) else { return };
    let phrase = search.query.phrase_of(row);
    let colour = hue(phrase);
    let read: Vec<_> =
        done.iter().filter(|read| read.word == row).map(|read| read.document).collect();
    let unread: Vec<_> =
        list.iter().copied().filter(|document| read.binary_search(document).is_err()).collect();

    // Documents in the buffer get a faint bead, since the search cannot see them yet.
    let is_waiting = |document: &u32| {
        let has_word = |text| {
            engine.settings.tokenizer().tokens(text).iter().any(|token| word.fits(&token.term))
        };
        engine.holdup_of(Change::Add(*document)) == Some(Holdup::Buffer)
            && board.has_column(*document)
            && engine.text(*document).is_some_and(has_word)
    };
    let waiting: Vec<_> = search.missed.iter().copied().filter(is_waiting).collect();

    let star = if word.is_prefix { "*" } else { "" };
    board.draw_term(sketch, engine, row, &format!("{}{star}", word.term), colour);
    board.draw_postings(sketch, engine, row, &unread, Look::Plain);
    board.draw_postings(sketch, engine, row, &read, Look::Tinted(colour));
    board.draw_postings(sketch, engine, row, &waiting, Look::Ghost(colour));
    draw_jumps(sketch, board, row, done, colour);

    let is_in_long_phrase = search.query.phrases.get(phrase).is_some_and(|words| words.len() > 1);
    if board.has_numbers() && is_in_long_phrase {
        draw_positions(sketch, board, engine, search, row, word);
    }
}

/// An arc for each skip pointer that the cursor has followed.
fn draw_jumps(sketch: &mut Sketch, board: &Board, row: usize, done: &[Read], colour: Token) {
    /// An arc reaches only half as high as its control point.
    const CONTROL_HEIGHT: f32 = 1.6;
    let top = |document| board.cell(row, document).top_middle();
    let rise = (CONTROL_HEIGHT * (top(1).y - board.row(row).y)).min(MAX_JUMP_HEIGHT * sketch.em);
    let mut jumps = Path::default();
    for read in done.iter().filter(|read| read.word == row) {
        let Some(from) = read.skipped_from.map(top) else { continue };
        let to = top(read.document);
        jumps = jumps.jump_to(from).bend_to(from.along(to, 0.5).up(rise.min(to.x - from.x)), to);
    }
    sketch.path(&jumps, Style::line(colour, THIN));
}

/// Writes under a posting where its document has the word, if it is in all lists.
fn draw_positions(
    sketch: &mut Sketch,
    board: &Board,
    engine: &Engine,
    search: &Search,
    row: usize,
    word: &Word,
) {
    const MOST_POSITIONS: usize = 4;
    for segment in &engine.segments {
        for posting in segment.list(word).iter() {
            if !search.lists.iter().all(|list| list.contains(&posting.document)) {
                continue;
            }
            let shown = posting.positions.iter().take(MOST_POSITIONS);
            let from_one: Vec<_> = shown.map(|position| (position + 1).to_string()).collect();
            let positions = from_one.join(",");
            let text = Text::soft(&format!("word {positions}")).or(&positions);
            let place = Place::inside(
                board
                    .column(posting.document)
                    .in_row(board.remark_row(row))
                    .moved(0.0, AROUND_POSTING_PX),
            );
            sketch.label(text.optional_if(!board.has_high_rows()), place);
        }
    }
}

/// Writes under each single word how rare it is: once, or in each shard if they count for
/// themselves.
fn draw_weights(sketch: &mut Sketch, board: &Board, engine: &Engine, search: &Search) {
    let is_local = search.best_overall.is_some();
    let shown_counts = if is_local { usize::MAX } else { 1 };
    for (shard, counts) in search.outcome.counts.iter().take(shown_counts) {
        let segments =
            engine.segments.iter().filter(|segment| !is_local || segment.shard == *shard);
        let mut documents = segments.flat_map(|segment| segment.lengths.keys().copied());
        let Some(first) = documents.next() else { continue };
        let span = board
            .span(first, documents.next_back().unwrap_or(first))
            .padded(sketch.space.small, 0.0);
        let phrases = search.query.phrases.iter().zip(&counts.holding).enumerate();
        for (phrase, (words, holding)) in phrases.filter(|(_, (words, _))| words.len() == 1) {
            let weight = format!(
                "weight {}",
                decimal::fixed(counts.weight(phrase, engine.settings.weighting), 2)
            );
            let whole =
                format!("in {} of {}: {weight}", number(*holding), number(counts.documents));
            let text = Text::soft(&whole).or(&weight).optional_if(!board.has_high_rows());
            sketch.label(text, Place::left_in(span.in_row(board.remark_row(words.start))));
        }
    }
}
