//! Draws a count-min sketch as rows of counters. A line (the "thread") leads from the followed item
//! through its counter in each row. Beside the rows, a bar splits each of these counters into the
//! item's own share and the share of other items. The top-k list is below.

use super::parts::{BAR_CORNER, MIN_BOX_WIDTH, QUIET, Thinned, between_levels, thread};
use super::{FOLLOWED, Note, OTHERS, Stage};
use crate::experiment::Phase;
use crate::model::{CountMin, TopList};
use draw::scene::Token;
use explainer::words::{count, number, shortened};
use sketch::sizes::{CARD_CORNER, CELL_CORNER, MEDIUM, THIN};
use sketch::{Area, Em, Place, Point, Sketch, Style, Text, Track, tint};

/// A counter is drawn as full at this many times the mean.
const FULL_MULTIPLE_OF_MEAN: u32 = 2;
/// A counter is not drawn as full below this value.
const LEAST_FULL: u32 = 4;
const MIN_COUNTER_WIDTH_PX: f32 = 10.0;
const MIN_LIT_COUNTER_WIDTH: Em = Em(0.7);
const COUNT_MARGINS: Em = Em(2.0);
const MAX_ROW_HEIGHT: Em = Em(5.5);
/// The least room that the rows leave to the top-k list.
const ROWS_OVER_LIST: Em = Em(5.0);
const MIN_LIST_HEIGHT: Em = Em(2.9);
const MAX_LIST_HEIGHT: Em = Em(5.5);
const MIN_SHARES_WIDTH: Em = Em(7.6);
const SHARE_HEIGHT: Em = Em(1.1);
const TOP_BAR_HEIGHT: Em = Em(0.7);

pub fn draw(sketch: &mut Sketch, stage: &Stage, table: &CountMin, top: Option<&TopList>) -> Note {
    let em = sketch.em;
    let list = Track::rest()
        .at_least(MIN_LIST_HEIGHT * em)
        .at_most(MAX_LIST_HEIGHT * em)
        .optional()
        .only_if(top.is_some());
    let [body, list] = stage
        .area
        .rows(sketch.space.small, [Track::share(3.0).at_least(ROWS_OVER_LIST * em), list]);
    let [counters, shares] =
        body.columns(em, [Track::share(3.0), Track::rest().at_least(MIN_SHARES_WIDTH * em)]);
    let top = if list.is_empty() { None } else { top };

    draw_rows(sketch, stage, counters, table);
    if let Some(top) = top {
        draw_top(sketch, stage, list, &top.ranked(table));
    }
    if stage.reach() < 1.0 {
        return None;
    }

    let focus = stage.focus?;
    let values: Vec<_> = stage.places().into_iter().map(|place| table.counter(place)).collect();
    let own = stage.now.truth.count(&focus.item);
    let least = *values.iter().min()?;
    let winner = draw_shares(sketch, shares, &values, &focus.item, own);

    if top.is_some() && focus.phase == Phase::Batch {
        let first = list.column(0, stage.now.settings.top as usize);
        return Some((Text::note("Only the top-k list holds names."), first.bottom_middle()));
    }
    if focus.phase == Phase::Finding {
        return None;
    }
    let words = match least.saturating_sub(own) {
        0 => format!("The smallest counter, {}, is the true count.", number(least)),
        excess => {
            format!("The smallest counter, {}, is {} too high.", number(least), number(excess))
        }
    };
    Some((Text::note(&words), winner?))
}

/// One of the rows in an area. The gaps between them leave room for the item's thread.
fn lane(sketch: &Sketch, area: Area, row: usize, depth: usize) -> Area {
    const HEIGHT_SHARE: f32 = 0.74;
    let lane = area.row(row, depth);
    lane.flattened_to((HEIGHT_SHARE * lane.h).min(MAX_ROW_HEIGHT * sketch.em))
}

fn draw_rows(sketch: &mut Sketch, stage: &Stage, area: Area, table: &CountMin) {
    let width = table.width();
    let depth = table.depth() as usize;
    let cells = Thinned::new(width, area.w / MIN_COUNTER_WIDTH_PX);
    let drawn = || {
        (0..table.depth()).flat_map(|row| cells.places().map(move |column| row * width + column))
    };
    let highest = drawn().map(|place| table.counter(place)).fold(LEAST_FULL, u32::max);

    // In a wide table, the few counters of frequent items would flatten all others.
    let full =
        highest.min(LEAST_FULL + FULL_MULTIPLE_OF_MEAN * stage.now.truth.total() / width) as f32;
    let own = stage.focus.map_or(0, |focus| stage.now.truth.count(&focus.item));
    let places = stage.places();

    let mut from = stage.origin;
    for row in 0..depth {
        let lane = lane(sketch, area, row, depth);
        let first = row as u32 * width;
        // How far the thread has come from the row above to this one. At 1, its counter lights up.
        let reached = stage.reach() * depth as f32 - row as f32;
        let lit = if reached >= 1.0 { places.get(row).copied() } else { None };
        let remark = cells.remark().unwrap_or_else(|| count(width, "counter"));
        stage.side_label(
            sketch,
            lane,
            &format!("row {}", row + 1),
            if row == 0 { &remark } else { "" },
        );
        if cells.column(lane, 0).w < MIN_BOX_WIDTH {
            sketch.rect(lane, CELL_CORNER * sketch.em, Style::filled(Token::Wash));
        }

        for column in cells.places().filter(|column| Some(first + column) != lit) {
            draw_counter(
                sketch,
                cells.column(lane, column),
                table.counter(first + column),
                full,
                None,
            );
        }

        let Some(place) = places.get(row) else { continue };
        let cell = cells.column(lane, place % width);
        thread(sketch, from, cell.top_middle(), reached);
        from = cell.bottom_middle();
        if lit.is_some() {
            let cell =
                Area::around(cell.middle(), cell.w.max(MIN_LIT_COUNTER_WIDTH * sketch.em), cell.h);
            draw_counter(sketch, cell, table.counter(*place), full, Some(own));
        }
    }
}

/// A counter is filled to its value. `own` is the share of the followed item, if this is one of its
/// counters.
fn draw_counter(sketch: &mut Sketch, cell: Area, value: u32, full: f32, own: Option<u32>) {
    let corner = CELL_CORNER * sketch.em;
    if cell.w >= MIN_BOX_WIDTH {
        sketch.rect(cell, corner, Style::filled(Token::Wash));
    }

    let mut fill = |from: u32, to: u32, token: Token| {
        if to > from {
            let part = between_levels(cell, cell.h / full, from as f32..to as f32);
            sketch.rect(
                part,
                BAR_CORNER,
                Style::filled(if own.is_some() { token.into() } else { QUIET }),
            );
        }
    };
    match own {
        Some(own) => {
            fill(0, own, FOLLOWED);
            fill(own, value, OTHERS);
            sketch.rect(cell, corner, Style::line(FOLLOWED, MEDIUM));
        }
        None => fill(0, value, Token::Soft),
    }
}

/// A bar for each of the item's counters. The smallest has a frame and names. Returns a point on
/// that frame.
fn draw_shares(
    sketch: &mut Sketch,
    area: Area,
    values: &[u32],
    item: &str,
    own: u32,
) -> Option<Point> {
    let most = *values.iter().max()?;
    let winner = values.iter().rposition(|value| Some(value) == values.iter().min())?;
    let room = area.w - sketch.width_of(&Text::name(&number(most))) - COUNT_MARGINS * sketch.em;
    for (row, value) in values.iter().enumerate() {
        let lane = lane(sketch, area, row, values.len()).padded(sketch.space.medium, 0.0);
        let tracks = [
            sketch.lines(1).optional(),
            Track::fixed(SHARE_HEIGHT * sketch.em),
            sketch.lines(1).optional(),
        ];
        let [over, bars, under] = lane.rows(0.0, tracks);
        let bar = draw_split_bar(sketch, bars, room / most.max(1) as f32, own, *value);
        sketch.label(Text::name(&number(*value)), Place::right_of(bar));
        if row == winner {
            for (name, share, ink, line) in
                [(item, own, FOLLOWED, over), ("others", value.saturating_sub(own), OTHERS, under)]
            {
                let text = Text::name(&format!("{}: {}", shortened(name, 7), number(share)));
                sketch.label(text.small().ink(ink).optional(), Place::left_in(line));
            }
        }
    }

    let frame = lane(sketch, area, winner, values.len()).padded(0.0, -THIN);
    sketch.rect(frame, CARD_CORNER * sketch.em, Style::line(Token::Ink, THIN));
    Some(frame.bottom_right().left(sketch.space.small))
}

/// A bar from the left of a row, of which the true count has the item's colour. Returns the bar.
fn draw_split_bar(sketch: &mut Sketch, row: Area, unit: f32, truth: u32, estimate: u32) -> Area {
    let bar = row.left_part(unit * estimate as f32);
    let (own, foreign) = bar.split_left(unit * truth as f32);
    for (part, colour) in [(own, FOLLOWED), (foreign, OTHERS)] {
        if !part.is_empty() {
            sketch.rect(part, BAR_CORNER, Style::filled(colour));
        }
    }
    bar
}

fn draw_top(sketch: &mut Sketch, stage: &Stage, area: Area, ranked: &[(&str, u32)]) {
    let places = stage.now.settings.top as usize;
    let highest = ranked.first().map_or(1, |(_, estimate)| *estimate).max(1) as f32;
    let tracks =
        [sketch.lines(1), Track::fixed(TOP_BAR_HEIGHT * sketch.em), sketch.lines(1).optional()];
    stage.side_label(sketch, area, &format!("top {places}"), "by estimate");
    for (place, card) in area.grid(places, 1, sketch.space.small).cells().enumerate() {
        let is_followed = ranked
            .get(place)
            .zip(stage.focus)
            .is_some_and(|((item, _), focus)| **item == *focus.item);
        let style = if is_followed {
            Style::filled(tint(FOLLOWED)).outlined(FOLLOWED, THIN)
        } else {
            Style::line(Token::Line, THIN)
        };
        sketch.rect(card, CARD_CORNER * sketch.em, style);
        let Some((item, estimate)) = ranked.get(place) else { continue };
        let truth = stage.now.truth.count(item);
        let [name, bar, counts] =
            card.padded(sketch.space.small, 0.0).rows(sketch.space.tiny, tracks);
        sketch.label(sketch.clipped(Text::new(item).small(), name.w), Place::inside(name));
        draw_split_bar(sketch, bar, bar.w / highest, truth, *estimate);
        let text = Text::soft(&format!("{}, true {}", number(*estimate), number(truth)))
            .or(&number(*estimate));
        sketch.label(text.optional(), Place::inside(card.in_row(counts)));
    }
}
