//! The search box and the suggestions that the user sees.
//!
//! A wide picture draws them on a phone's screen at the left (`draw_upright`). A narrow one draws
//! them as a strip along the top (`draw_flat`).

use super::{SUGGESTED, TREND, WALKED};
use crate::model::{Arrival, Request, Suggestion};
use crate::service::{Service, Stage};
use crate::subjects::SEARCH_BOX;
use draw::scene::Token;
use explainer::words::count;
use sketch::sizes::{CARD_CORNER, CELL_CORNER, ICON, LINE_HEIGHT, MEDIUM, THIN};
use sketch::{Area, Em, Place, Sketch, Style, Text, Track, tint};

const FIELD_HEIGHT: Em = Em(2.6);
const SUGGESTION_HEIGHT: Em = Em(2.0);
const FLAT_HEIGHT: Em = Em(2.7);

/// A phone with the box, its list and a keyboard.
pub fn draw_upright(sketch: &mut Sketch, area: Area, service: &Service) {
    let screen =
        sketch.phone(area.flattened_to(2.0 * area.w), Token::Soft).inset(sketch.space.tiny);
    let list = Track::content(0.0, SUGGESTION_HEIGHT * sketch.em * service.settings.top as f32);
    let [field, list, rest] = screen
        .rows(sketch.space.small, [Track::fixed(FIELD_HEIGHT * sketch.em), list, Track::rest()]);
    draw_field(sketch, field, &service.text);
    if rest.h >= rest.w / 2.0 {
        draw_keyboard(sketch, rest.bottom_part(rest.w / 2.0), &service.text);
    }

    let suggestions = suggestions_or_placeholder(sketch, list, service);
    let highest = suggestions.iter().map(|suggestion| suggestion.count).fold(1, Ord::max);
    let rows = list.grid(1, service.settings.top as usize, sketch.space.small);
    for (suggestion, row) in suggestions.iter().zip(rows.cells()) {
        let bar = row.left_part(row.w * suggestion.count as f32 / highest as f32);
        sketch.rect(bar, CELL_CORNER * sketch.em, Style::filled(tint(colour(service, suggestion))));
        let remark = match suggestion.typos {
            0 => String::new(),
            typos => count(typos, "typo"),
        };
        label_ends(sketch, row, Text::name(&suggestion.text), &remark);
    }
}

/// The key that was pressed last is lit.
fn draw_keyboard(sketch: &mut Sketch, area: Area, typed: &str) {
    for (index, letters) in ["qwertyuiop", "asdfghjkl", "zxcvbnm"].into_iter().enumerate() {
        let row = area.row(index, 3).narrowed_to(area.w * letters.len() as f32 / 10.0);
        for (column, letter) in letters.chars().enumerate() {
            let colour = if typed.ends_with(letter) { WALKED } else { Token::Line };
            sketch.rect(
                row.column(column, letters.len()).inset(THIN),
                CELL_CORNER * sketch.em,
                Style::filled(colour),
            );
        }
    }
}

pub fn flat_track(sketch: &Sketch) -> Track {
    Track::fixed(FLAT_HEIGHT * sketch.em)
}

/// The box beside two rows of suggestions.
pub fn draw_flat(sketch: &mut Sketch, area: Area, service: &Service) {
    let [field, list] = area.columns(sketch.space.medium, [Track::share(2.0), Track::share(5.0)]);
    draw_field(sketch, field, &service.text);
    let cells =
        list.grid((service.settings.top as usize).div_ceil(2), 2, sketch.space.small).cells();
    for (suggestion, cell) in suggestions_or_placeholder(sketch, list, service).iter().zip(cells) {
        sketch.rect(
            cell,
            CELL_CORNER * sketch.em,
            Style::filled(tint(colour(service, suggestion))),
        );
        sketch.label(
            sketch.clipped(Text::name(&suggestion.text).small(), cell.w),
            Place::inside(cell),
        );
    }
}

/// A query at the left end of a row, and its count at the right end.
pub fn label_ends(sketch: &mut Sketch, row: Area, query: Text, remark: &str) {
    let count = Text::soft(remark);
    let row = row.padded(sketch.space.small, 0.0);
    let room = row.w - sketch.width_of(&count) - sketch.space.small;
    sketch.label(sketch.clipped(query, room), Place::starting_at(row.left_middle()));
    if !remark.is_empty() {
        sketch.label(count, Place::ending_at(row.right_middle()));
    }
}

fn draw_field(sketch: &mut Sketch, area: Area, typed: &str) {
    const TYPED_SCALE: f32 = 1.15;
    let (icon, words) = area.padded(sketch.space.small, 0.0).split_left(ICON * sketch.em);
    let text = sketch.clipped(Text::name(typed).scaled(TYPED_SCALE), words.w - sketch.space.small);
    let caret = words
        .flattened_to(LINE_HEIGHT * sketch.em)
        .left_part(sketch.width_of(&text) + sketch.space.tiny);
    sketch.hit_area(area, SEARCH_BOX, "The search box");
    sketch.rect(area, CARD_CORNER * sketch.em, Style::filled(Token::Card).outlined(WALKED, MEDIUM));
    sketch.magnifier(icon.middle(), sketch.em);
    sketch.label(text, Place::left_in(words));
    sketch.line(caret.top_right(), caret.bottom_right(), Style::line(WALKED, THIN));
}

/// Returns the suggestions. If there are none, draws a placeholder: a dashed box while no answer
/// has come, or "no suggestions" for an empty answer.
fn suggestions_or_placeholder<'a>(
    sketch: &mut Sketch,
    list: Area,
    service: &'a Service,
) -> &'a [Suggestion] {
    match service.suggestions.as_deref() {
        None => sketch.rect(list, CARD_CORNER * sketch.em, Style::line(Token::Line, THIN).dashed()),
        Some([]) => sketch.label(Text::soft("no suggestions"), Place::inside(list)),
        Some(suggestions) => return suggestions,
    }
    &[]
}

fn colour(service: &Service, suggestion: &Suggestion) -> Token {
    let is_overwriting = |request: &Request| request.arrival == Some(Arrival::Overwrote);
    match &service.stage {
        Stage::Log(log) if log.trend == suggestion.text => TREND,
        Stage::Network(network) if network.client.shown.as_ref().is_some_and(is_overwriting) => {
            Token::Red
        }
        _ => SUGGESTED,
    }
}
