//! The picture of a ranking. At the top, each term of the query is an iron weight, which is larger
//! the rarer the term is. At the bottom are the best documents as pages. On each page is a tower as
//! high as its score, with a block for each term that adds to it.

use super::page::{draw_paper, paper, write};
use crate::engine::{Engine, Search};
use crate::model::{Hit, SATURATION, Word, best};
use draw::scene::Token;
use explainer::words::number;
use sim::decimal;
use sketch::sizes::{CELL_CORNER, LINE_HEIGHT, THICK};
use sketch::{Area, Em, Path, Place, Sketch, Style, Text, Track, hue};

const MAX_PAGE_WIDTH: Em = Em(17.0);
pub const MOST_PAGES: usize = 5;
const MOST_WEIGHTS: usize = 3;

/// The area of one of `count` pages in a row.
pub fn page_at(sketch: &Sketch, row: Area, index: usize, count: usize) -> Area {
    row.grid(count.max(1), 1, sketch.space.large)
        .cell(index)
        .narrowed_to(MAX_PAGE_WIDTH * sketch.em)
}

/// A page on which the words of the query are marked in their colours.
pub fn draw_page(
    sketch: &mut Sketch,
    page: Area,
    engine: &Engine,
    search: &Search,
    document: u32,
    has_score: bool,
) {
    let hit = search.outcome.hits.iter().find(|hit| hit.document == document);
    let stored_text = if search.ghosts.contains(&document) { None } else { engine.text(document) };
    let (style, text) = match (stored_text, hit) {
        (None, _) => (paper(Token::Red).dashed(), "deleted"),
        (Some(text), None) => (paper(Token::Soft).dashed(), text),
        (Some(text), Some(_)) => (paper(Token::Soft), text),
    };
    let mut head = Text::name(&document.to_string());
    if has_score && let Some(hit) = hit {
        head = head.then(Text::soft(&decimal::fixed(hit.score, 2)).optional());
    }

    if hit.is_none() {
        head = head.then(Text::soft("not found").or("missed").optional());
    }
    draw_paper(sketch, page, document, style);
    write(sketch, page, head, text, &|word| {
        let tokens = engine.settings.tokenizer().tokens(word);
        let matches = |asked: &Word| tokens.iter().any(|token| asked.fits(&token.term));
        let query_word = search.query.words.iter().position(matches)?;
        Some(hue(search.query.phrase_of(query_word)))
    });
}

/// The weights of the terms, and under them the best pages, each with its tower.
pub fn draw_ranking(sketch: &mut Sketch, engine: &Engine, search: &Search, hits: &[Hit]) {
    let tracks = [Track::share(2.0), Track::share(9.0), sketch.note_row(1)];
    let [weights, body, note] = sketch.stage().rows(sketch.em, tracks);
    let [towers, pages] = body.rows(sketch.space.small, [Track::share(5.0), Track::share(3.8)]);
    draw_weights(sketch, weights, engine, search);
    let places = (engine.settings.top as usize).min(MOST_PAGES).min(search.outcome.hits.len());
    let best = best(hits, places);
    for (index, hit) in best.iter().enumerate() {
        let page = page_at(sketch, pages, index, places);
        let has_score = false;
        draw_page(sketch, page, engine, search, hit.document, has_score);
        draw_tower(
            sketch,
            page.in_row(towers).padded(page.w / 6.0, 0.0),
            search,
            hit,
            repeats(engine, search, hit),
        );
    }

    // The note explains the first page that has several terms, or else the best page.
    let Some(first) = best.first() else {
        return sketch.label(Text::note("No match so far."), Place::inside(body));
    };
    let length = |hit: &Hit| engine.tokens_of(hit.document).len();
    let has_several_terms = |hit: &Hit| hit.parts.iter().filter(|part| **part > 0.0).count() > 1;
    let with_several_terms = best.iter().enumerate().find(|(_, hit)| has_several_terms(hit));
    let words = match with_several_terms {
        Some((0, _)) => "Its terms add up to the best score.".into(),
        Some((_, hit)) => format!("It has more terms, but is {} words long.", length(hit)),
        None if repeats(engine, search, first) > 1 => {
            "Each repeat here adds less to the score.".into()
        }
        None if first.parts.len() > 1 => "The weight of its word puts it first.".into(),
        None => format!(
            "It leads, with a length of {}.",
            explainer::words::count(length(first), "word")
        ),
    };
    let page = page_at(sketch, pages, with_several_terms.map_or(0, |(index, _)| index), places);
    sketch.note(note, Text::note(&words), page.bottom_middle());
}

/// How often a document has the query's only word. It is 1 if anything else counts for the score.
fn repeats(engine: &Engine, search: &Search, hit: &Hit) -> usize {
    let [word] = &search.query.words[..] else { return 1 };
    if engine.settings.length_penalty.0 != 0 {
        return 1;
    }
    engine.tokens_of(hit.document).iter().filter(|token| word.fits(&token.term)).count()
}

/// Draws a score as a tower, with a slice for each of the `repeats` of a word. The scale fits the
/// final results, so that a tower keeps its height during the search.
fn draw_tower(sketch: &mut Sketch, room: Area, search: &Search, hit: &Hit, repeats: usize) {
    /// Scores near 0 stay low.
    const LEAST_FULL_SCORE: f64 = 0.5;
    const MIN_PART_HEIGHT_PX: f32 = 2.0;
    let full = search.outcome.hits.iter().map(|hit| hit.score).fold(LEAST_FULL_SCORE, f64::max);
    let height = room.h - LINE_HEIGHT * sketch.em - sketch.space.small;
    let mut above_tower = room;
    for (phrase, score) in hit.parts.iter().enumerate().filter(|(_, score)| **score > 0.0) {
        let (rest, part) =
            above_tower.split_bottom(((score / full) as f32 * height).max(MIN_PART_HEIGHT_PX));
        sketch.rect(part, CELL_CORNER * sketch.em, Style::filled(hue(phrase)));

        // BM25 gives each further repeat less, so the slices get thinner towards the top.
        let worth = |times: usize| times as f32 / (times as f32 + SATURATION as f32);
        for depth in (1..repeats).map(|times| 1.0 - worth(times) / worth(repeats)) {
            sketch.line(
                part.point(0.0, depth),
                part.point(1.0, depth),
                Style::line(Token::Card, THICK),
            );
        }
        above_tower = rest;
    }

    let score = decimal::fixed(hit.score, 2);
    sketch.label(
        if hit.score < full {
            Text::name(&score)
        } else {
            Text::name(&format!("score {score}")).or(&score)
        },
        Place::above(above_tower.bottom_middle()),
    );
}

/// Each term as an iron weight, whose area grows with what it weighs.
fn draw_weights(sketch: &mut Sketch, row: Area, engine: &Engine, search: &Search) {
    const HEAVIEST: f32 = 2.0;
    const LEAST_SCALE: f32 = 0.15;
    let Some((_, counts)) = search.outcome.counts.first() else { return };
    let shown = counts.holding.len().min(MOST_WEIGHTS);
    let phrases = search.query.phrases.iter().zip(&counts.holding).take(shown);
    for (phrase, (words, holding)) in phrases.enumerate() {
        let tracks = [Track::fixed(row.h), Track::rest().at_most(MAX_PAGE_WIDTH * sketch.em / 2.0)];
        let [icon, name] = row.column(phrase, shown).columns(sketch.space.medium, tracks);
        let weight = counts.weight(phrase, engine.settings.weighting);
        let iron = icon.scaled((weight as f32 / HEAVIEST).min(1.0).sqrt().max(LEAST_SCALE));
        sketch.circle(iron.point(0.5, 0.18), iron.w / 7.0, Style::line(hue(phrase), iron.w / 12.0));
        sketch.path(
            &Path::in_area(iron, &[(0.18, 0.3), (0.82, 0.3), (1.0, 1.0), (0.0, 1.0)]).close(),
            Style::filled(hue(phrase)),
        );
        let term = search.query.words.get(words.start).map_or("", |word| &word.term);
        let rarity = Text::soft(&format!("in {}", explainer::words::count(*holding, "document")))
            .or(&format!("in {}", number(*holding)));
        sketch.label(
            sketch.clipped(Text::name(term).ink(hue(phrase)), name.w).over(rarity),
            Place::left_in(name),
        );
    }
}
