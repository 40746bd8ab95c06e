//! A cell of the twelve sales: a day is the face of a die, a city is a shape, and a price is a bar.

use crate::model::sales::{CITY, DAY, PRICE};
use crate::model::table::Table;
use crate::subjects::{SubjectKind, subject};
use draw::scene::Ink;
use sketch::sizes::{CELL_CORNER, THICK, THIN};
use sketch::{Area, Path, Place, Sketch, Style, Text, hue, tint};

const SKIPPED_GROUND_ALPHA: u8 = 16;
const SKIPPED_SIGN_ALPHA: u8 = 80;
const PRICE_AT_FULL_HEIGHT: f32 = 9.0;
/// Sizes as shares of a cell’s shorter side.
const PIP_RADIUS: f32 = 0.1;
const SIGN_SIZE: f32 = 0.48;
const BAR_WIDTH: f32 = 0.3;
const BAR_HEIGHT: f32 = 0.72;
const PIP_PAIRS: [[(f32, f32); 2]; 2] = [[(0.0, 1.0), (1.0, 0.0)], [(0.0, 0.0), (1.0, 1.0)]];

/// What the query has done with a cell. It is `Resting` until the scan has reached it.
#[derive(Clone, Copy, PartialEq)]
pub enum Light {
    Resting,
    Read,
    Skipped,
}

impl Light {
    pub fn of(has_had_turn: bool, is_read: bool) -> Light {
        match (has_had_turn, is_read) {
            (false, _) => Light::Resting,
            (true, true) => Light::Read,
            (true, false) => Light::Skipped,
        }
    }
}

pub fn draw_cell(
    sketch: &mut Sketch,
    area: Area,
    table: &Table,
    column: usize,
    rank: u32,
    light: Light,
) {
    let colour = hue(column);
    let (ground, ink) = match light {
        // A column that the reader points at is outlined, whatever the query does.
        _ if sketch.is_lit(subject(SubjectKind::Column, column)) => {
            (Style::filled(tint(colour)).outlined(colour, THICK), colour.into())
        }
        Light::Resting => (Style::filled(tint(colour)), colour.into()),
        Light::Read => (Style::filled(tint(colour)).outlined(colour, THIN), colour.into()),
        Light::Skipped => (
            Style::filled(Ink::with_alpha(colour, SKIPPED_GROUND_ALPHA)),
            Ink::with_alpha(colour, SKIPPED_SIGN_ALPHA),
        ),
    };
    sketch.rect(area, CELL_CORNER * sketch.em, ground);
    let side = area.shorter_side();
    let number = table.columns[column].value(rank).number().unwrap_or(0);
    let sign = area.fitted(1.0).scaled(SIGN_SIZE);
    match column {
        DAY => {
            let pairs = PIP_PAIRS
                .into_iter()
                .take(number as usize / 2)
                .flatten()
                .map(|(x, y)| sign.point(x, y));
            sketch.dots(
                pairs.chain((number % 2 == 1).then(|| sign.middle())),
                side * PIP_RADIUS,
                ink,
            );
        }
        CITY => draw_city(sketch, sign, rank, ink),
        PRICE => {
            let full = Area::around(area.middle(), side * BAR_WIDTH, area.h * BAR_HEIGHT);
            sketch.rect(
                full.bottom_part(full.h * number as f32 / PRICE_AT_FULL_HEIGHT),
                THIN,
                Style::filled(ink),
            );
        }
        _ => sketch.label(Text::new(&number.to_string()).shrinking(), Place::at(area.middle())),
    }
}

/// A row’s price to the right of its bar, so that sums can be checked.
pub fn draw_price_digit(sketch: &mut Sketch, cell: Area, table: &Table, row: usize) {
    let prices = &table.columns[PRICE];
    let (_, room) = cell.split_right((cell.w - cell.shorter_side() * BAR_WIDTH) / 2.0);
    sketch.label(
        Text::new(&prices.written(prices.cell(row))).small().optional(),
        Place::inside(room),
    );
}

pub fn draw_city(sketch: &mut Sketch, sign: Area, rank: u32, ink: Ink) {
    match rank {
        0 => sketch.path(
            &Path::through([sign.top_middle(), sign.bottom_right(), sign.bottom_left()]).close(),
            Style::filled(ink),
        ),
        _ => sketch.rect(sign, THIN, Style::filled(ink)),
    }
}
