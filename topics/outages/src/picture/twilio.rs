//! Billing between a card and the balances, over customers with a coin for each charge.

use super::replay::{Edges, Note, Replay, within};
use crate::world::TopUp;
use designer::model::{Health, Key};
use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, CELL_CORNER, MARK_ARM, MEDIUM};
use sketch::{
    Area, Em, FAULT_SHADE, Look, Path, Place, Point, Size, Sketch, Style, Text, Track, faded,
};

const CARD: Edges = [0, 8, 22, 30];
const BILLING: Edges = [45, 8, 57, 30];
const BALANCES: Edges = [80, 8, 99, 30];
const NOTE: Edges = [0, 36, 100, 43];
const CUSTOMERS: Edges = [0, 48, 100, 100];
const CARD_ASPECT: f32 = 1.55;
/// Within the card.
const CHIP: Edges = [11, 24, 29, 48];
const CARD_NUMBER: Edges = [11, 66, 89, 74];
/// A stack has room for at least this many coins, so that they keep their size with fewer retries.
const LOWEST_STACK: usize = 4;
const ARROW_STEP: Em = Em(0.7);

pub fn draw(sketch: &mut Sketch, replay: &Replay) {
    let card = replay.place(CARD).fitted(CARD_ASPECT);
    let [billing, balances] = [BILLING, BALANCES].map(|edges| replay.place(edges).fitted(1.0));
    let design = replay.world.run.design();
    let charges_last = design.wires.last().map(|wire| wire.to) == design.find("bank");
    let [charge, credit] =
        if charges_last { ["2. charge", "1. credit"] } else { ["1. charge", "2. credit"] };
    call(
        sketch,
        replay,
        [billing.left_middle(), card.right_middle()],
        "bank",
        charge,
        Token::Orange,
    );
    call(
        sketch,
        replay,
        [billing.right_middle(), balances.left_middle()],
        "balances",
        credit,
        Token::Green,
    );
    bank_card(sketch, replay, card);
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
    customers(sketch, replay);
    if replay.note == Some(Note::Task) {
        let words = if charges_last {
            "Billing charges the card last."
        } else {
            "Billing charges the card first."
        };
        replay.note(sketch, replay.place(NOTE), words, Some(billing.bottom_middle()));
    }
}

/// An arrow for each attempt of a top-up that reaches a part.
fn call(
    sketch: &mut Sketch,
    replay: &Replay,
    [from, to]: [Point; 2],
    part: &str,
    words: &str,
    colour: Token,
) {
    let start = from.towards(to, sketch.space.medium);
    let end = to.towards(from, sketch.space.large);
    let is_failing =
        replay.world.top_ups().last().is_some_and(|it| !it.is_credited || it.is_unpaid());
    let is_called = replay.figures(part).calls > 0;
    let retries =
        if is_failing && is_called { replay.world.option("top-ups", Key::Retries) } else { 0 };
    let step = ARROW_STEP * sketch.em;
    let highest = step * retries as f32 / 2.0;
    for attempt in 0..=retries {
        let [start, end] = [start, end].map(|point| point.up(highest - step * attempt as f32));
        if !is_called {
            sketch.arrow(start, end, Style::line(faded(Token::Soft), MEDIUM).dashed());
        } else if replay.is(part, Health::Crashed) {
            sketch.line(start, end.towards(start, step), Style::line(colour, MEDIUM).dashed());
            sketch.cross(end, step / 3.0);
        } else {
            sketch.arrow(start, end, Style::line(colour, MEDIUM));
        }
    }
    sketch.label(
        Text::name(words).small().ink(colour),
        Place::above(from.along(to, 0.5).up(highest + step / 2.0)),
    );
}

fn bank_card(sketch: &mut Sketch, replay: &Replay, card: Area) {
    replay.part(sketch, card, "bank");
    let look = replay.look("bank", Look::Solid(Token::Blue));
    sketch.card(card, CARD_CORNER * sketch.em, look);
    sketch.rect(within(card, CHIP), CELL_CORNER * sketch.em, Style::filled(faded(look.text())));
    for digits in within(card, CARD_NUMBER).grid(4, 1, sketch.space.small).cells() {
        sketch.rect(digits, digits.h / 2.0, Style::filled(look.text()));
    }
}

/// A sample of the top-ups from the whole run, with the latest on the right.
fn customers(sketch: &mut Sketch, replay: &Replay) {
    let area = replay.place(CUSTOMERS);
    let [coins, people, marks] =
        area.rows(sketch.space.small, [Track::share(3.5), Track::rest(), sketch.lines(1)]);
    let names = ["charges", "customer", "credited"].map(Text::soft);
    let [heads, columns] =
        area.columns(sketch.space.medium, [sketch.column_for(&names), Track::rest()]);
    for (name, row) in names.into_iter().zip([coins.bottom_part(people.h), people, marks]) {
        sketch.label(name, Place::left_in(heads.in_row(row)));
    }
    replay.part(sketch, columns.in_row(people), "top-ups");
    let top_ups = replay.world.top_ups();
    let levels = top_ups.iter().map(|it| it.charges).fold(LOWEST_STACK, usize::max);
    let places = if sketch.size == Size::Phone { 6 } else { 8 };
    let shown = top_ups.len().min(places);
    for index in 0..shown {
        let Some(top_up) = top_ups.get((index + 1) * top_ups.len() / shown - 1) else { continue };
        let column = columns.column(index, places).padded(sketch.space.medium, 0.0);
        if !top_up.is_credited || top_up.is_unpaid() {
            sketch.rect(
                column.grown(sketch.space.small),
                CARD_CORNER * sketch.em,
                Style::filled(FAULT_SHADE),
            );
        }
        let top = coin_stack(sketch, column.in_row(coins), top_up, levels);
        sketch.person(column.in_row(people).middle(), people.h.min(column.w), Token::Soft);
        let mark = column.in_row(marks).middle();
        let arm = MARK_ARM * sketch.em;
        if top_up.is_credited {
            sketch.tick(mark, arm)
        } else {
            sketch.cross(mark, arm)
        }
        if index + 1 == shown && replay.note == Some(Note::Result) {
            replay.note(sketch, replay.place(NOTE), &verdict(top_up), Some(top));
        }
    }
}

/// Returns the top of the stack. A charge that is missing is a dashed coin.
fn coin_stack(sketch: &mut Sketch, area: Area, top_up: &TopUp, levels: usize) -> Point {
    let mut top = area.bottom_middle().down(sketch.space.small);
    for level in 0..top_up.charges.max(usize::from(top_up.is_unpaid())) {
        let look = match level {
            _ if top_up.is_unpaid() => Look::Ghost(Token::Red),
            0 if top_up.is_credited => Look::Tinted(Token::Orange),
            _ => Look::Solid(Token::Red),
        };
        let coin = area.row(levels - 1 - level, levels).fitted(1.0).scaled(0.95);
        sketch.circle(coin.middle(), coin.w / 2.0, look.style());
        dollar_sign(sketch, coin, look.text());
        top = coin.top_middle();
    }
    top
}

fn dollar_sign(sketch: &mut Sketch, coin: Area, colour: Token) {
    const UPPER_BOW: Edges = [37, 29, 63, 50];
    const LOWER_BOW: Edges = [37, 50, 63, 71];
    let bows = Path::default().arc(within(coin, UPPER_BOW), 0.2, -0.5).arc(
        within(coin, LOWER_BOW),
        0.0,
        0.7,
    );
    sketch.path(
        &bows.jump_to(coin.point(0.5, 0.2)).line_to(coin.point(0.5, 0.8)),
        Style::line(colour, coin.w / 18.0),
    );
}

fn verdict(top_up: &TopUp) -> String {
    let charged = match top_up.charges {
        0 => "Not charged".into(),
        1 => "Charged once".into(),
        times => format!("Charged {times} times"),
    };
    charged + if top_up.is_credited { ", and credited." } else { ", and never credited." }
}
