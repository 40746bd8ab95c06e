//! Where a key comes from: a counter, a hash or the stock. Each is drawn directly above the
//! wheels, which show the key's characters as an odometer does (see `making`).

use super::Context;
use super::making::Wheels;
use super::parts::{COLOUR_OF_A, LINK_BUTTON_HEIGHT, draw_ticket};
use super::plan::{COUNTER_EXPLAINER_URL, RANDOM_EXPLAINER_URL};
use crate::model::base62::BASE;
use crate::model::digest;
use crate::site::Making;
use crate::subjects::SOURCE;
use draw::scene::Token;
use sim::decimal::grouped;
use sketch::sizes::{CARD_CORNER, CELL_CORNER, LINE_HEIGHT, MEDIUM, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, faded};

/// The characters of a number of 128 bits.
const DIGEST_CHARACTERS: usize = 22;

/// The long address narrows to the counter's number.
pub fn draw_funnel(sketch: &mut Sketch, area: Area, making: &Making) {
    const FUNNEL: [(f32, f32); 4] = [(0.06, 0.0), (0.94, 0.0), (0.72, 1.0), (0.28, 1.0)];
    const WIDTH: Em = Em(12.0);
    sketch.path(&Path::in_area(area, &FUNNEL).close(), Style::filled(Token::Wash));
    let row = Area::around(area.middle(), WIDTH * sketch.em, LINK_BUTTON_HEIGHT * sketch.em);
    draw_counter(sketch, row, making.attempt.candidate.number);
}

/// The counter, and the divisions whose remainders drop onto the wheels.
pub fn draw_divisions(sketch: &mut Sketch, area: Area, making: &Making, wheels: &Wheels) {
    const MAX_COUNTER_HEIGHT: Em = Em(3.4);
    const MIN_STEP_HEIGHT: Em = Em(1.1);
    let head = Track::rest()
        .at_least(LINK_BUTTON_HEIGHT * sketch.em)
        .at_most(MAX_COUNTER_HEIGHT * sketch.em);
    let [head, stair] = area.rows(sketch.space.small, [head, Track::share(4.0)]);
    let mut rest = making.attempt.candidate.number;
    draw_counter(sketch, head, rest);

    // Each division gets a line of its own, like the steps of a stair. Without room for that, only
    // the latest division is written, over a single row of remainders.
    let has_stair = stair.h >= MIN_STEP_HEIGHT * sketch.em * wheels.count as f32;
    let (latest, row) = stair.split_bottom(LINE_HEIGHT * sketch.em + sketch.space.tiny);
    let known = making.known_characters();
    for place in 0..known {
        let wheel = wheels.wheel(place);
        let dividend = grouped(rest as i64);
        let remainder = (rest % BASE).to_string();
        let result = Text::name(&remainder).ink(COLOUR_OF_A);
        let step = if has_stair { stair.row(place, wheels.count) } else { row };
        let spot = sketch.area_of(&result, wheel.in_row(step).middle());
        sketch.label(result, Place::inside(spot));
        rest /= BASE;
        if has_stair {
            let start =
                Point { y: (spot.bottom() + sketch.space.tiny).min(wheel.y), ..spot.middle() };
            sketch.arrow(start, wheel.top_middle(), Style::line(faded(COLOUR_OF_A), THIN));
            let words = format!("{dividend} ÷ 62 leaves");
            let division = Text::new(&words).shrinking();
            sketch.label(division, Place::left_of(spot).within(spot.x - area.x));
        } else if place + 1 == known {
            sketch.label(
                Text::soft("remainders"),
                Place::right_in(row.left_part(wheels.area.x - row.x)),
            );
            let division =
                format!("{dividend} ÷ 62 = {}, leaves {remainder}", grouped(rest as i64));
            sketch.label(
                Text::new(&division).small().or(&format!("{dividend} ÷ 62")),
                Place::right_in(latest),
            );
        }
    }
}

fn draw_counter(sketch: &mut Sketch, row: Area, number: u64) {
    const ASPECT: f32 = 7.0;
    /// The digits' share of the counter's height.
    const DIGITS: f32 = 0.56;
    let door_width = sketch.link_button_area(row.middle(), "counter").w;
    let tracks = [Track::rest().at_least(door_width), Track::content(0.0, ASPECT * row.h)];
    let [door, counter] = row.columns(sketch.space.medium, tracks);
    sketch.link_button(door.right_part(door_width).left_middle(), "counter", COUNTER_EXPLAINER_URL);
    sketch.hit_area(counter, SOURCE, "The counter");
    sketch.rect(counter, CARD_CORNER * sketch.em, Style::filled(Token::Ink));
    let digits =
        Text::name(&grouped(number as i64)).ink(Token::Card).scaled(DIGITS * counter.h / sketch.em);
    sketch.label(digits.shrinking(), Place::inside(counter.padded(sketch.space.small, 0.0)));
}

/// The hash of each of the latest tries.
pub fn draw_hashes(
    sketch: &mut Sketch,
    context: &Context,
    area: Area,
    making: &Making,
    wheels: &Wheels,
) {
    const MIN_TRY_HEIGHT: Em = Em(2.5);
    const MAX_TRY_HEIGHT: Em = Em(5.0);
    const MOST_TRIES: usize = 3;

    /// The share of the height in which lines lead from the hash to the wheels.
    const FUNNEL: f32 = 0.18;
    let area = area.split_bottom(FUNNEL * area.h).0;
    let tries = making.earlier.len() + 1;
    let shown =
        tries.min((area.h / (MIN_TRY_HEIGHT * sketch.em)).max(1.0) as usize).min(MOST_TRIES);
    let rows = area.bottom_part(MAX_TRY_HEIGHT * sketch.em * shown as f32);
    sketch.hit_area(rows, SOURCE, "The hash");
    for (row, retry) in (tries - shown..tries).enumerate() {
        let is_latest = retry + 1 == tries;
        let is_taken = !is_latest || making.is_contested();
        let (outcome, colour) =
            if is_taken { ("taken", Token::Red) } else { ("kept", COLOUR_OF_A) };
        let row = rows.row(row, shown);
        let (above, cells) = row.split_bottom(row.h / 2.0);
        let input = match retry {
            0 => Text::soft("MD5 of the URL, in base 62:"),
            _ => Text::soft(&format!("MD5 of the URL + “#{retry}”:")),
        };
        let caption = above.bottom_part(LINE_HEIGHT * sketch.em);
        sketch.label(input.then(Text::name(outcome).small().ink(colour)), Place::right_in(caption));

        let alphabet = context.site.service.design.alphabet;
        let hash = alphabet.encode(digest(&making.address, retry as u32), DIGEST_CHARACTERS);
        draw_hash(sketch, cells, &hash, wheels.count, colour);

        if !is_latest {
            continue;
        }
        // A curve leads from each kept character down to its wheel.
        for place in 0..making.known_characters() {
            let from =
                cells.column(DIGEST_CHARACTERS - 1 - place, DIGEST_CHARACTERS).bottom_middle();
            let route = Path::at(from).sweep_upright_to(wheels.wheel(place).top_middle());
            sketch.path(&route, Style::line(faded(colour), THIN));
        }
    }
}

/// A hash, with the cut before the characters that are kept.
fn draw_hash(sketch: &mut Sketch, cells: Area, hash: &str, length: usize, colour: Token) {
    const MAX_CHARACTER_WIDTH: Em = Em(1.15);
    const LINE_SHARE: f32 = 0.68;
    const MAX_TEXT_SCALE: f32 = 1.5;
    let pitch = cells.w / DIGEST_CHARACTERS as f32;
    let scale = (pitch / (MAX_CHARACTER_WIDTH * sketch.em))
        .min(LINE_SHARE * cells.h / sketch.em)
        .min(MAX_TEXT_SCALE);
    let cut = DIGEST_CHARACTERS.saturating_sub(length);
    let (before, kept) = cells.split_left(pitch * cut as f32);
    let dropped = Text::soft(hash.get(..cut).unwrap_or_default()).scaled(scale);
    let before = before.right_part(sketch.width_of(&dropped) + sketch.space.large);
    sketch.rect(before.union(kept), CELL_CORNER * sketch.em, Style::filled(Token::Wash));
    sketch.label(dropped, Place::inside(before));
    sketch.rect(kept, CELL_CORNER * sketch.em, Look::Tinted(colour).style());
    for place in cut..DIGEST_CHARACTERS {
        let character = Text::name(hash.get(place..=place).unwrap_or_default()).scaled(scale);
        sketch.label(character, Place::at(cells.column(place, DIGEST_CHARACTERS).middle()));
    }
}

/// The keys that were made in advance. The next one is the lowest on the right.
pub fn draw_stock(sketch: &mut Sketch, area: Area, making: &Making) {
    const COLUMNS: usize = 4;
    const MOST_ROWS: usize = 3;
    const MIN_ROW_HEIGHT: Em = Em(1.7);
    const MAX_KEY_HEIGHT: Em = Em(2.6);
    let tray = Track::share(6.0).at_least(MIN_ROW_HEIGHT * sketch.em);
    let [head, tray, chute] = area.rows(
        sketch.space.small,
        [Track::fixed(LINK_BUTTON_HEIGHT * sketch.em).optional(), tray, Track::rest()],
    );
    if !head.is_empty() {
        let door = sketch.link_button(head.left_middle(), "random", RANDOM_EXPLAINER_URL);
        let words = head.split_left(door.w + sketch.space.medium).1;
        sketch.label(
            Text::soft("a key pool, made in advance").or("a key pool"),
            Place::left_in(words),
        );
    }

    sketch.hit_area(tray, SOURCE, "The key pool");
    sketch.rect(tray, CARD_CORNER * sketch.em, Look::Plain.style());
    let rows = ((tray.h / (MIN_ROW_HEIGHT * sketch.em)) as usize).clamp(1, MOST_ROWS);
    let cells = tray.inset(sketch.space.small).grid(COLUMNS, rows, sketch.space.small);
    for (place, waiting) in making.stock.iter().enumerate().take(rows * COLUMNS) {
        let pill = cells.cell(rows * COLUMNS - 1 - place).flattened_to(MAX_KEY_HEIGHT * sketch.em);
        let is_chosen = *waiting == making.attempt.candidate;
        let has_left_pool = making.known_characters() > 0;
        let look = if !is_chosen {
            Look::Tinted(Token::Soft)
        } else if has_left_pool {
            Look::Ghost(COLOUR_OF_A)
        } else {
            Look::Solid(COLOUR_OF_A)
        };
        draw_ticket(sketch, pill, look, waiting.key.text());
        if is_chosen {
            sketch.arrow(
                pill.bottom_middle(),
                pill.in_row(chute).bottom_middle(),
                Style::line(COLOUR_OF_A, MEDIUM),
            );
        }
    }
}
