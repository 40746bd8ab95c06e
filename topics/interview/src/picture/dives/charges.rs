//! The picture of a payment that is retried. At the top, a shop calls a bank, gets no answer in
//! time, and calls again. Below, the buyer's card statement shows whether she was charged twice,
//! which depends on idempotency keys.
//!
//! `now` is the progress of this animation, from 0 to 1.

use super::{Dive, mark_part, progress};
use crate::model::decisions::Pick;
use crate::picture::choice::{draw_bank, draw_credit_card};
use crate::picture::{note_row, sub_area};
use designer::model::choices::Idempotent;
use draw::scene::Token;
use sketch::sizes::{CELL_CORNER, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Product, Sketch, Style, Text, Track};

/// One call from the shop to the bank.
#[derive(Clone, Copy)]
struct Attempt {
    /// When it leaves, as a share of the animation.
    leaves: f32,
    label: &'static str,
    colour: Token,
    /// Where its arrow runs, as a share of the height between shop and bank.
    down: f32,
}

const FIRST: Attempt =
    Attempt { leaves: 0.0, label: "Charge $40", colour: Token::Blue, down: 0.18 };
const RETRY: Attempt =
    Attempt { leaves: 0.6, label: "Again: $40", colour: Token::Orange, down: 0.88 };
/// How long an attempt travels, as a share of the animation.
const TRAVEL: f32 = 0.3;
/// In a higher line of the statement than this, the words grow.
const ROOMY_LINE: Em = Em(2.2);
/// The stripes of the shop's awning.
const STRIPES: usize = 5;
/// The teeth of the statement's torn edge.
const TEETH: usize = 24;

pub fn draw(sketch: &mut Sketch, area: Area, Dive { engine, at, pick, case, .. }: Dive) {
    let note = note_row(sketch);
    let [names, street, home, note] =
        area.rows(sketch.space.medium, [sketch.lines(1), Track::rest(), Track::share(1.3), note]);
    let [shop, road, bank] =
        street.columns(sketch.space.medium, [Track::rest(), Track::share(1.9), Track::rest()]);
    let [shop, bank] =
        [shop, bank].map(|house| house.flattened_to(1.2 * house.w).narrowed_to(1.2 * house.h));
    mark_part(sketch, shop, engine, "shops");
    let has_keys = mark_part(sketch, bank, engine, "bank")
        .is_some_and(|part| part.chosen::<Idempotent>() != Idempotent::Off);
    draw_shop(sketch, shop);
    draw_bank(sketch, bank, Token::Soft);
    sketch.label(Text::name("Shop"), Place::inside(shop.in_row(names)));
    sketch.label(
        Text::name("Bank").then(Text::soft(if case == 0 { "checks keys" } else { "ignores keys" })),
        Place::right_in(names),
    );
    let now = progress(at);
    draw_attempts(sketch, road, now, pick == Pick::A);

    let card = sub_area(home, 0.0..0.3, 0.2..0.8).fitted(1.55);
    draw_credit_card(sketch, card, Token::Blue);
    sketch.label(Text::name("Ann’s card"), Place::below(card));
    let paper = sub_area(home, 0.36..1.0, 0.1..0.93);
    let slot = bank.in_row(paper).top_middle();
    sketch.arrow(bank.bottom_middle(), slot, Style::line(Token::Soft, THICK));
    if let Some(repeat) = draw_statement(sketch, paper, now, has_keys) {
        let words = if has_keys {
            "The bank has seen this key before, so Ann pays once."
        } else if pick == Pick::A {
            "The bank ignores the key, so Ann still pays twice."
        } else {
            "With no key, the retry looks new, so Ann pays twice."
        };
        sketch.note(note, Text::note(words), repeat.bottom_middle());
    }
}

fn draw_shop(sketch: &mut Sketch, area: Area) {
    sketch.rect(sub_area(area, 0.06..0.94, 0.2..1.0), 0.0, Look::Plain.style());
    sketch.rect(sub_area(area, 0.64..0.86, 0.5..1.0), 0.0, Look::Tinted(Token::Blue).style());
    sketch.product(area.point(0.35, 0.66), 0.4 * area.shorter_side(), Product::nth(1), Token::Blue);
    for stripe in 0..STRIPES {
        let cloth = Style::filled(if stripe.is_multiple_of(2) { Token::Blue } else { Token::Card });
        let place = area.row(0, 3).column(stripe, STRIPES);
        sketch.rect(place, place.w / 4.0, cloth.outlined(Token::Blue, THIN));
    }
}

/// The two calls, and between them a clock for the shop's timeout.
fn draw_attempts(sketch: &mut Sketch, road: Area, now: f32, has_keys: bool) {
    for Attempt { leaves, label, colour, down } in [FIRST, RETRY] {
        if now < leaves {
            continue;
        }
        let tip = road.point(((now - leaves) / TRAVEL).min(1.0), down);
        sketch.arrow(road.point(0.0, down), tip, Style::line(colour, THICK));
        sketch.label(Text::tag(label, Look::Solid(colour)), Place::at(road.point(0.5, down)));
        if has_keys {
            sketch.key(road.point(0.09, down).up(sketch.em), 0.12 * road.w, Token::Green);
        }
    }
    let timer = Area::of_disc(road.point(0.24, 0.53), 0.12 * road.shorter_side());
    sketch.circle(timer.middle(), timer.w / 2.0, Style::line(Token::Soft, THICK));
    let hand = timer.middle().on_circle(0.36 * timer.w, (now / RETRY.leaves).min(1.0) / 3.0);
    sketch.path(
        &Path::at(timer.point(0.5, 0.16)).line_to(timer.middle()).line_to(hand),
        Style::line(Token::Ink, THIN),
    );
    sketch.label(
        Text::new("no response for 1 s").or("1 s of silence").or("1 s"),
        Place::right_of(timer.grown(THICK)).within(road.right() - timer.right()),
    );
}

/// Draws the card statement, with a line for each attempt that has arrived. Returns the line of the
/// retry, once that is there.
fn draw_statement(sketch: &mut Sketch, paper: Area, now: f32, has_keys: bool) -> Option<Area> {
    let mut edge = Path::at(paper.top_right()).line_to(paper.top_left());
    for tooth in 0..=TEETH {
        edge =
            edge.line_to(paper.point(tooth as f32 / TEETH as f32, 1.0 - 0.06 * (tooth % 2) as f32));
    }
    sketch.path(&edge.close(), Style::filled(Token::Card).outlined(Token::Soft, THIN));
    let lines = sub_area(paper, 0.05..0.95, 0.03..0.86).grid(1, 3, sketch.space.small);
    sketch.label(Text::soft("Card statement"), Place::inside(lines.cell(0)));
    if now < FIRST.leaves + TRAVEL {
        return None;
    }
    draw_charge(sketch, lines.cell(1), "One shirt", "−$40", Token::Blue);

    if now < RETRY.leaves + TRAVEL {
        return None;
    }
    let repeat = lines.cell(2);
    if has_keys {
        draw_charge(sketch, repeat, "Same key", "$0", Token::Green);
    } else {
        draw_charge(sketch, repeat, "Same shirt", "−$40", Token::Red);
    }
    Some(repeat)
}

fn draw_charge(sketch: &mut Sketch, line: Area, item: &str, price: &str, colour: Token) {
    let scale = (line.h / (ROOMY_LINE * sketch.em)).max(1.0);
    sketch.card(line, CELL_CORNER * sketch.em, Look::Tinted(colour));
    let words = line.padded(sketch.space.large, 0.0);
    sketch.label(Text::new(item).scaled(scale), Place::left_in(words));
    sketch.label(Text::name(price).ink(colour).scaled(scale), Place::right_in(words));
}
