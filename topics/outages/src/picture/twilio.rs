//! The picture of Twilio's repeated charges.
//!
//! A *top-up* makes billing charge a customer's card and credit their balance. At the top, billing
//! is between the bank's card and the balances, with an arrow to each for every attempt. Below is a
//! row of customers, each with a coin for every charge, and a tick if the balance was credited.

use super::replay::{Edges, Note, Replay, within};
use crate::world::TopUp;
use designer::model::{Health, Key};
use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, CELL_CORNER, MARK_ARM, MEDIUM};
use sketch::{
    Area, Em, FAULT_SHADE, Look, Path, Place, Point, Size, Sketch, Style, Text, Track, faded,
};

// Each area is [left, top, right, bottom], in per cent.
const CARD: Edges = [0, 8, 22, 30];
const BILLING: Edges = [45, 8, 57, 30];
const BALANCES: Edges = [80, 8, 99, 30];
const NOTE: Edges = [0, 36, 100, 43];
const CUSTOMERS: Edges = [0, 48, 100, 100];
const CARD_ASPECT: f32 = 1.55;

// These two are in per cent of the card.
const CHIP: Edges = [11, 24, 29, 48];
const CARD_NUMBER: Edges = [11, 66, 89, 74];

/// A stack has room for at least this many coins, so that they keep their size with fewer retries.
const MIN_STACK_LEVELS: usize = 4;
/// The distance between the arrows of two attempts.
const ARROW_STEP: Em = Em(0.7);

/// One of the two calls that billing makes for a top-up.
struct Call {
    /// The name of the called part in the design.
    callee: &'static str,
    from: Point,
    to: Point,
    label: &'static str,
    colour: Token,
}

pub fn draw(sketch: &mut Sketch, replay: &Replay) {
    let card = replay.place(CARD).fitted(CARD_ASPECT);
    let billing = replay.place(BILLING).fitted(1.0);
    let balances = replay.place(BALANCES).fitted(1.0);

    // Billing makes its calls in the order of the design's wires.
    let design = replay.world.run.design();
    let charges_last = design.wires.last().map(|wire| wire.to) == design.find("bank");
    let charge = Call {
        callee: "bank",
        from: billing.left_middle(),
        to: card.right_middle(),
        label: if charges_last { "2. charge" } else { "1. charge" },
        colour: Token::Orange,
    };
    let credit = Call {
        callee: "balances",
        from: billing.right_middle(),
        to: balances.left_middle(),
        label: if charges_last { "1. credit" } else { "2. credit" },
        colour: Token::Green,
    };
    draw_call_arrows(sketch, replay, charge);
    draw_call_arrows(sketch, replay, credit);

    draw_bank_card(sketch, replay, card);
    replay.racks(sketch, billing, "billing");
    replay.part(sketch, balances, "balances");
    sketch.database(
        balances,
        replay.look("balances", Look::Tinted(Token::Green)),
        if replay.is("balances", Health::Crashed) { "down" } else { "$" },
    );
    for (name, area) in [("Bank", card), ("Billing", billing), ("Balances", balances)] {
        sketch.label(Text::name(name), Place::above(area.in_row(balances)));
    }

    draw_customers(sketch, replay);
    if replay.note == Some(Note::Task) {
        let text = if charges_last {
            "Billing charges the card last."
        } else {
            "Billing charges the card first."
        };
        replay.note(sketch, replay.place(NOTE), text, Some(billing.bottom_middle()));
    }
}

/// An arrow for each attempt of a top-up. It is grey if the call is not made, and ends in a cross
/// if the callee is down.
fn draw_call_arrows(sketch: &mut Sketch, replay: &Replay, call: Call) {
    let Call { callee, from, to, label, colour } = call;
    let is_failing = replay.world.top_ups().last().is_some_and(TopUp::has_gone_wrong);
    let is_called = replay.figures(callee).calls > 0;
    let retries =
        if is_failing && is_called { replay.world.option("top-ups", Key::Retries) } else { 0 };

    // The arrows are stacked around the straight line between the two parts.
    let step = ARROW_STEP * sketch.em;
    let highest = step * retries as f32 / 2.0;
    for attempt in 0..=retries {
        let height = highest - step * attempt as f32;
        let start = from.towards(to, sketch.space.medium).up(height);
        let end = to.towards(from, sketch.space.large).up(height);
        if !is_called {
            sketch.arrow(start, end, Style::line(faded(Token::Soft), MEDIUM).dashed());
        } else if replay.is(callee, Health::Crashed) {
            sketch.line(start, end.towards(start, step), Style::line(colour, MEDIUM).dashed());
            sketch.cross(end, step / 3.0);
        } else {
            sketch.arrow(start, end, Style::line(colour, MEDIUM));
        }
    }

    sketch.label(
        Text::name(label).small().ink(colour),
        Place::above(from.along(to, 0.5).up(highest + step / 2.0)),
    );
}

fn draw_bank_card(sketch: &mut Sketch, replay: &Replay, card: Area) {
    replay.part(sketch, card, "bank");
    let look = replay.look("bank", Look::Solid(Token::Blue));
    sketch.card(card, CARD_CORNER * sketch.em, look);
    sketch.rect(within(card, CHIP), CELL_CORNER * sketch.em, Style::filled(faded(look.text())));
    for digits in within(card, CARD_NUMBER).grid(4, 1, sketch.space.small).cells() {
        sketch.rect(digits, digits.h / 2.0, Style::filled(look.text()));
    }
}

/// A sample of the top-ups from the whole run, with the latest on the right.
fn draw_customers(sketch: &mut Sketch, replay: &Replay) {
    let area = replay.place(CUSTOMERS);
    let [coins, people, marks] =
        area.rows(sketch.space.small, [Track::share(3.5), Track::rest(), sketch.lines(1)]);
    let headings = ["charges", "customer", "credited"].map(Text::soft);
    let [heading_column, columns] =
        area.columns(sketch.space.medium, [sketch.column_for(&headings), Track::rest()]);
    for (heading, row) in headings.into_iter().zip([coins.bottom_part(people.h), people, marks]) {
        sketch.label(heading, Place::left_in(heading_column.in_row(row)));
    }
    replay.part(sketch, columns.in_row(people), "top-ups");

    let top_ups = replay.world.top_ups();
    let levels = top_ups.iter().map(|top_up| top_up.charges).fold(MIN_STACK_LEVELS, usize::max);
    let places = if sketch.size == Size::Phone { 6 } else { 8 };
    let shown = top_ups.len().min(places);
    for index in 0..shown {
        // The run is cut into `shown` equal stretches, and the last top-up of each is drawn.
        let last_of_stretch = (index + 1) * top_ups.len() / shown - 1;
        let Some(top_up) = top_ups.get(last_of_stretch) else { continue };

        let column = columns.column(index, places).padded(sketch.space.medium, 0.0);
        if top_up.has_gone_wrong() {
            let shade = column.grown(sketch.space.small);
            sketch.rect(shade, CARD_CORNER * sketch.em, Style::filled(FAULT_SHADE));
        }
        let top = draw_coin_stack(sketch, column.in_row(coins), top_up, levels);
        sketch.person(column.in_row(people).middle(), people.h.min(column.w), Token::Soft);

        let mark = column.in_row(marks).middle();
        let arm = MARK_ARM * sketch.em;
        if top_up.is_credited {
            sketch.tick(mark, arm)
        } else {
            sketch.cross(mark, arm)
        }

        let is_latest = index + 1 == shown;
        if is_latest && replay.note == Some(Note::Result) {
            replay.note(sketch, replay.place(NOTE), &verdict(top_up), Some(top));
        }
    }
}

/// Draws a coin for each charge, in an area with room for `levels` coins. A charge that should not
/// have been made is red, and a missing one is dashed. Returns the top of the stack.
fn draw_coin_stack(sketch: &mut Sketch, area: Area, top_up: &TopUp, levels: usize) -> Point {
    let coins = if top_up.is_unpaid() { 1 } else { top_up.charges };
    let mut top = area.bottom_middle().down(sketch.space.small);
    for level in 0..coins {
        let look = if top_up.is_unpaid() {
            Look::Ghost(Token::Red)
        } else if level == 0 && top_up.is_credited {
            Look::Tinted(Token::Orange)
        } else {
            Look::Solid(Token::Red)
        };
        let coin = area.row(levels - 1 - level, levels).fitted(1.0).scaled(0.95);
        sketch.circle(coin.middle(), coin.w / 2.0, look.style());
        draw_dollar_sign(sketch, coin, look.text());
        top = coin.top_middle();
    }
    top
}

fn draw_dollar_sign(sketch: &mut Sketch, coin: Area, colour: Token) {
    const UPPER_BOW: Edges = [37, 29, 63, 50];
    const LOWER_BOW: Edges = [37, 50, 63, 71];
    let letter_s = Path::default().arc(within(coin, UPPER_BOW), 0.2, -0.5).arc(
        within(coin, LOWER_BOW),
        0.0,
        0.7,
    );
    let with_stroke = letter_s.jump_to(coin.point(0.5, 0.2)).line_to(coin.point(0.5, 0.8));
    sketch.path(&with_stroke, Style::line(colour, coin.w / 18.0));
}

fn verdict(top_up: &TopUp) -> String {
    let charged = match top_up.charges {
        0 => "Not charged".into(),
        1 => "Charged once".into(),
        times => format!("Charged {times} times"),
    };
    charged + if top_up.is_credited { ", and credited." } else { ", and never credited." }
}
