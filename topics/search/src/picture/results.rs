//! The documents that were found, and their scores as towers made of their terms.

use super::page::{draw_paper, paper, write};
use crate::engine::{Engine, Search};
use crate::model::{Hit, SATURATION, best};
use draw::scene::Token;
use explainer::words::number;
use sim::decimal;
use sketch::sizes::{CELL_CORNER, LINE_HEIGHT, THICK};
use sketch::{Area, Em, Path, Place, Sketch, Style, Text, Track, hue};

const WIDEST_PAGE: Em = Em(17.0);
pub const MOST_PAGES: usize = 5;
const MOST_WEIGHTS: usize = 3;

pub fn page_at(sketch: &Sketch, row: Area, index: usize, count: usize) -> Area {
    row.grid(count.max(1), 1, sketch.space.large).cell(index).narrowed_to(WIDEST_PAGE * sketch.em)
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
    let (style, text) =
        match (engine.text(document).filter(|_| !search.ghosts.contains(&document)), hit) {
            (None, _) => (paper(Token::Red).dashed(), "deleted"),
            (Some(text), None) => (paper(Token::Soft).dashed(), text),
            (Some(text), Some(_)) => (paper(Token::Soft), text),
        };
    let mut head = Text::name(&document.to_string());
    if let Some(hit) = hit.filter(|_| has_score) {
        head = head.then(Text::soft(&decimal::fixed(hit.score, 2)).optional());
    }

    if hit.is_none() {
        head = head.then(Text::soft("not found").or("missed").optional());
    }
    draw_paper(sketch, page, document, style);
    write(sketch, page, head, text, &|word| {
        let tokens = engine.settings.tokenizer().tokens(word);
        let asked = search
            .query
            .words
            .iter()
            .position(|asked| tokens.iter().any(|it| asked.fits(&it.term)))?;
        Some(hue(search.query.phrase_of(asked)))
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
        draw_page(sketch, page, engine, search, hit.document, false);
        draw_tower(
            sketch,
            page.in_row(towers).padded(page.w / 6.0, 0.0),
            search,
            hit,
            repeats(engine, search, hit),
        );
    }

    let Some(first) = best.first() else {
        return sketch.label(Text::note("No match so far."), Place::inside(body));
    };
    let length = |hit: &Hit| {
        engine.settings.tokenizer().tokens(engine.text(hit.document).unwrap_or_default()).len()
    };
    let has_several_terms = |hit: &Hit| hit.parts.iter().filter(|part| **part > 0.0).count() > 1;
    let mixed = best.iter().enumerate().find(|(_, hit)| has_several_terms(hit));
    let words = match mixed {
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
    let page = page_at(sketch, pages, mixed.map_or(0, |(index, _)| index), places);
    sketch.note(note, Text::note(&words), page.bottom_middle());
}

/// How often a document has the query's only word. It is 1 if anything else counts for the score.
fn repeats(engine: &Engine, search: &Search, hit: &Hit) -> usize {
    let ([word], 0) = (&search.query.words[..], engine.settings.length_penalty.0) else { return 1 };
    let tokens = engine.settings.tokenizer().tokens(engine.text(hit.document).unwrap_or_default());
    tokens.iter().filter(|token| word.fits(&token.term)).count()
}

/// The scale is that of the final results, so that towers keep their height. Each repeat is a
/// slice.
fn draw_tower(sketch: &mut Sketch, room: Area, search: &Search, hit: &Hit, repeats: usize) {
    /// Scores near 0 stay low.
    const LEAST_FULL_SCORE: f64 = 0.5;
    const LOWEST_PART_PX: f32 = 2.0;
    let full = search.outcome.hits.iter().map(|hit| hit.score).fold(LEAST_FULL_SCORE, f64::max);
    let height = room.h - LINE_HEIGHT * sketch.em - sketch.space.small;
    let mut free = room;
    for (phrase, score) in hit.parts.iter().enumerate().filter(|(_, score)| **score > 0.0) {
        let (rest, part) = free.split_bottom(((score / full) as f32 * height).max(LOWEST_PART_PX));
        sketch.rect(part, CELL_CORNER * sketch.em, Style::filled(hue(phrase)));
        let worth = |times: usize| times as f32 / (times as f32 + SATURATION as f32);
        for depth in (1..repeats).map(|times| 1.0 - worth(times) / worth(repeats)) {
            sketch.line(
                part.point(0.0, depth),
                part.point(1.0, depth),
                Style::line(Token::Card, THICK),
            );
        }
        free = rest;
    }

    let score = decimal::fixed(hit.score, 2);
    sketch.label(
        if hit.score < full {
            Text::name(&score)
        } else {
            Text::name(&format!("score {score}")).or(&score)
        },
        Place::above(free.bottom_middle()),
    );
}

/// Each term as an iron weight, whose area grows with what it weighs.
fn draw_weights(sketch: &mut Sketch, row: Area, engine: &Engine, search: &Search) {
    const HEAVIEST: f32 = 2.0;
    const LEAST_SCALE: f32 = 0.15;
    let Some((_, counts)) = search.outcome.counts.first() else { return };
    let shown = counts.holding.len().min(MOST_WEIGHTS);
    for (phrase, (words, holding)) in
        search.query.phrases.iter().zip(&counts.holding).take(shown).enumerate()
    {
        let tracks = [Track::fixed(row.h), Track::rest().at_most(WIDEST_PAGE * sketch.em / 2.0)];
        let [sign, name] = row.column(phrase, shown).columns(sketch.space.medium, tracks);
        let weight = counts.weight(phrase, engine.settings.weighting);
        let iron = sign.scaled((weight as f32 / HEAVIEST).min(1.0).sqrt().max(LEAST_SCALE));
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
