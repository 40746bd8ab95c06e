//! Draws the steady state's report on stale reads. Under a few lines of text are two tables: one
//! with a row for each of several times to live, and one for a few single keys. Each row has a bar
//! of stale reads, fresh hits and misses.

use super::BAR_IN_ROW;
use crate::picture::Extra;
use crate::picture::pieces::{self, HIT, MISS};
use crate::steady_state::{Reads, Staleness};
use crate::wording::{rounded_time, share};
use crate::world::World;
use draw::scene::Token;
use explainer::View;
use explainer::words::{abbreviated, number};
use sim::{Micros, SECOND};
use sketch::sizes::{ICON, LINE_HEIGHT};
use sketch::{Area, Em, Key, Place, Size, Sketch, Style, Text, Track, faded};

const MAX_ROW_HEIGHT: Em = Em(2.3);
const MAX_LONE_ROW_HEIGHT: Em = Em(4.4);
const NAME_WIDTH: Em = Em(17.0);
const NARROW_NAME_WIDTH: Em = Em(5.6);
const NUMBER_WIDTH: Em = Em(4.8);
const ALTERNATIVE_WIDTH: Em = Em(11.5);
/// From this width on, the table has a column for an alternative write strategy.
const ALTERNATIVE_FROM: Em = Em(55.0);

#[derive(Clone, Copy, PartialEq)]
pub enum Detail {
    /// Only the bar of each time to live.
    Bars,
    Report,
}

impl Detail {
    pub fn of(view: &View) -> Detail {
        if view.parts.has(Extra::Bars) { Detail::Bars } else { Detail::Report }
    }
}

fn answer(state: &Staleness, detail: Detail) -> Text {
    Text::note(&match detail {
        Detail::Bars => {
            format!(
                "In the long run, {} of the reads are stale.",
                share(state.cache.reads.stale_share())
            )
        }
        Detail::Report => state.result(),
    })
}

fn comparison(state: &Staleness) -> Text {
    Text::name(&state.comparison()).small().wrapping().optional()
}

fn assumptions(state: &Staleness) -> Text {
    Text::soft(&state.assumptions()).wrapping().optional()
}

/// The room for the answer, the comparison, the assumptions, the table of times to live, and the
/// table of keys.
fn bands(sketch: &Sketch, state: &Staleness, detail: Detail) -> [Area; 5] {
    let stage = sketch.stage();
    let is_report = detail == Detail::Report;
    let highest_row = if is_report { MAX_ROW_HEIGHT } else { MAX_LONE_ROW_HEIGHT };
    let text = |text: Text| Track::fixed(sketch.height_of(&text, stage.w) + 1.0);
    let table = |rows: usize| {
        let rows = (rows + 1) as f32;
        Track::share(rows)
            .at_least(rows * (LINE_HEIGHT * sketch.em))
            .at_most(rows * (highest_row * sketch.em))
    };
    let tracks = [
        text(answer(state, detail)).only_if(sketch.has_note_room()),
        text(comparison(state)).only_if(is_report).optional(),
        text(assumptions(state)).only_if(is_report).optional(),
        table(state.by_ttl.len()),
        table(state.by_key.len()).only_if(is_report).optional(),
    ];
    stage.rows(sketch.space.medium, tracks)
}

/// The row of each time to live, under the table's head.
pub fn ttl_rows(sketch: &Sketch, state: &Staleness, detail: Detail) -> Vec<(Option<Micros>, Area)> {
    let [_, _, _, table, _] = bands(sketch, state, detail);
    state
        .by_ttl
        .iter()
        .zip(1..)
        .map(|(sample, index)| (sample.ttl, table.row(index, state.by_ttl.len() + 1)))
        .collect()
}

/// The columns of a row: the name, the bar, the share of stale reads, their age, the share of
/// misses, and the share of stale reads under the alternative write strategy. A narrow picture
/// lacks the last, and a phone also the age.
fn columns(sketch: &Sketch, row: Area, detail: Detail) -> [Area; 6] {
    let is_narrow = sketch.size == Size::Phone || detail == Detail::Bars;
    let name = Track::fixed(if is_narrow { NARROW_NAME_WIDTH } else { NAME_WIDTH } * sketch.em);
    let number = Track::fixed(NUMBER_WIDTH * sketch.em);
    let alternative = Track::fixed(ALTERNATIVE_WIDTH * sketch.em)
        .only_if(!is_narrow && row.w >= ALTERNATIVE_FROM * sketch.em);
    row.padded(sketch.space.small, 0.0).columns(
        sketch.space.small,
        [name, Track::rest(), number, number.only_if(!is_narrow), number, alternative],
    )
}

pub fn draw(sketch: &mut Sketch, world: &World, state: &Staleness, detail: Detail) {
    let chosen = world.settings().time_to_live();
    let [note, compared, small_print, by_ttl, by_key] = bands(sketch, state, detail);
    sketch.label(answer(state, detail), Place::left_in(note));
    if detail == Detail::Report {
        sketch.label(comparison(state), Place::left_in(compared));
        sketch.label(assumptions(state), Place::left_in(small_print));
    }

    draw_head(sketch, by_ttl.row(0, state.by_ttl.len() + 1), state, detail);
    for ((ttl, row), sample) in ttl_rows(sketch, state, detail).into_iter().zip(&state.by_ttl) {
        if ttl == chosen {
            super::highlight(sketch, row);
        }
        let name = draw_reads(sketch, row, &sample.reads, detail);
        let [.., alternative] = columns(sketch, row, detail);
        if !alternative.is_empty() {
            sketch.label(
                Text::new(&share(sample.alternative_stale_share)).small(),
                Place::right_in(alternative),
            );
        }
        sketch.label(Text::name(&ttl_name(ttl)), Place::left_in(name));
    }

    if by_key.is_empty() {
        return;
    }
    let row = |index: usize| by_key.row(index, state.by_key.len() + 1);
    let title =
        Text::soft(&format!("single keys by popularity; time to live: {}", ttl_name(chosen)));
    sketch.label(title.optional(), Place::left_in(row(0).padded(sketch.space.small, 0.0)));
    for (key, index) in state.by_key.iter().zip(1..) {
        let (icon, name) =
            draw_reads(sketch, row(index), &key.reads, detail).split_left(ICON * sketch.em);
        let id = key.rank - 1;
        pieces::sign(
            sketch,
            world,
            id,
            icon.middle(),
            0.8 * icon.shorter_side(),
            world.naming.colour(id),
        );
        let mut text = Text::name(&format!("#{}", number(key.rank)))
            .or(&format!("#{}", abbreviated(key.rank)))
            .small();
        if key.writes_per_second > 0.0 {
            let gap = rounded_time(SECOND as f64 / key.writes_per_second);
            text = text.then(Text::soft(&format!("· a write every {gap}")).optional());
        }
        sketch.label(text, Place::left_in(name));
    }
}

fn ttl_name(ttl: Option<Micros>) -> String {
    ttl.map_or("no limit".into(), |ttl| rounded_time(ttl as f64))
}

fn draw_head(sketch: &mut Sketch, row: Area, state: &Staleness, detail: Detail) {
    let [name, bar, stale, age, misses, alternative] = columns(sketch, row, detail);
    sketch.label(Text::soft("time to live").or("TTL"), Place::left_in(name));
    sketch.legend(
        bar,
        vec![Key::square(
            Text::soft("fresh hits").or("fresh").optional(),
            Style::filled(faded(HIT)),
        )],
    );
    sketch.label(Text::soft("stale").ink(Token::Red), Place::right_in(stale));
    if !age.is_empty() {
        sketch.label(Text::soft("mean age").or("age"), Place::right_in(age));
    }
    sketch.label(Text::soft("misses").ink(MISS), Place::right_in(misses));
    if !alternative.is_empty() {
        sketch.label(
            Text::soft(&format!("stale {}", state.alternative_name())),
            Place::right_in(alternative),
        );
    }
}

/// Draws a row's bar and numbers, and returns the area for its name.
fn draw_reads(sketch: &mut Sketch, row: Area, reads: &Reads, detail: Detail) -> Area {
    let [name, bar, stale, age, misses, _] = columns(sketch, row, detail);
    let bar = bar.flattened_to(BAR_IN_ROW * row.h);
    let width = |share: f64| bar.w * share as f32;
    let (hits, missed) = bar.split_right(width(reads.miss_share()));
    sketch.rect(hits, 0.0, Style::filled(faded(HIT)));
    sketch.rect(missed, 0.0, Style::filled(MISS));
    sketch.rect(bar.left_part(width(reads.stale_share())), 0.0, Style::filled(Token::Red));

    let percentage = |value: f64| {
        let nearly = if value < 0.5 { "≈0%" } else { "≈100%" };
        Text::name(&share(value)).or(nearly).small()
    };
    let mean_age = match reads.mean_age() {
        None => Text::soft("–"),
        Some(age) if age.is_finite() => Text::soft(&rounded_time(age)).or("long"),
        Some(_) => Text::soft("no limit"),
    };
    sketch.label(percentage(reads.stale_share()).ink(Token::Red), Place::right_in(stale));
    if !age.is_empty() {
        sketch.label(mean_age, Place::right_in(age));
    }
    sketch.label(percentage(reads.miss_share()).ink(MISS), Place::right_in(misses));
    name
}
