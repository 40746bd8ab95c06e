//! Draws a row for one, two and more dead disks at once, each with the shards that are left and its
//! chance in a year. Below them is the durability that follows, such as 99.9999999%.

use super::{mark_main_subject, pixels};
use crate::model::durability::nines;
use crate::store::{FIRE_CHANCE, Store, format_two_digits, one_in};
use draw::scene::Token;
use explainer::words::count;
use sketch::sizes::CARD_CORNER;
use sketch::{Area, Place, Sketch, Style, Text, Track, tint};

const DIGIT_SCALE: f32 = 2.2;

pub fn draw(sketch: &mut Sketch, room: Area, store: &Store) {
    let code = store.object.code;
    let [head, ladder, result] =
        room.rows(sketch.space.small, [sketch.lines(1), Track::rest(), sketch.lines(3)]);
    let longest_name = sketch.width_of(&Text::name("4 dead disks")) + sketch.space.small;
    let tracks = [Track::share(1.0).at_least(longest_name), Track::share(1.3), Track::share(1.3)];
    let [names, shards, odds] =
        room.padded(sketch.space.medium, 0.0).columns(sketch.space.medium, tracks);
    sketch.label(Text::soft("At the same time").or("At once"), Place::left_in(names.in_row(head)));
    sketch.label(Text::soft("Chance in a year"), Place::right_in(odds.union(shards).in_row(head)));
    let by_disks = (1..=code.parity + 1)
        .map(|dead| (count(dead, "dead disk"), dead, store.settings.yearly_chance(dead)));
    // Each risk has a name, the number of shards that it destroys, and its yearly chance.
    let mut risks: Vec<_> = by_disks.collect();
    if store.counts_fire {
        risks.push(("A fire".into(), code.total(), FIRE_CHANCE));
    }
    let rows = ladder.grid(1, risks.len(), sketch.space.small);
    for (index, ((name, dead, chance), row)) in (0..).zip(risks.iter().zip(rows.cells())) {
        let (ground, outcome) = if *dead > code.parity {
            (tint(Token::Red), Text::soft("photo lost").ink(Token::Red))
        } else {
            (Token::Wash.into(), Text::soft("photo whole"))
        };
        sketch.rect(row, CARD_CORNER * sketch.em, Style::filled(ground));
        sketch.label(
            Text::name(name).shrinking().over(outcome.optional()),
            Place::left_in(names.in_row(row)),
        );
        let strip = shards.in_row(row).padded(0.0, sketch.space.small);
        for (shard, cell) in
            strip.grid(store.written.len(), 1, sketch.space.small).cells().enumerate()
        {
            let cell = cell.fitted(pixels::shard_aspect(store));
            if shard < *dead as usize {
                pixels::draw_gone(sketch, cell);
            } else {
                pixels::draw_shard(sketch, cell, store, shard);
            }
        }

        let mut text = Text::name(&one_in(*chance)).wrapping();
        let adds_a_disk = (1..=code.parity).contains(&index);
        if adds_a_disk {
            let factor = format_two_digits(store.settings.yearly_chance(dead - 1) / chance);
            text = text.over(Text::soft(&format!("{factor} times rarer")).optional());
        }
        sketch.label(text, Place::right_in(odds.in_row(row)));
    }

    mark_main_subject(sketch, result, store);
    let loss = store.yearly_loss();
    let percent = match nines(loss) as usize {
        0..=2 => ((100.0 * (1.0 - loss)) as u32).to_string(),
        nines => format!("99.{}", "9".repeat(nines - 2)),
    };
    let [digits, caption] = result.rows(0.0, [Track::rest(), sketch.lines(1)]);
    sketch.label(
        Text::name(&format!("{percent}%")).scaled(DIGIT_SCALE).shrinking().ink(Token::Green),
        Place::inside(digits),
    );
    let name = Text::name(&format!("Durability: {}", count(nines(loss), "nine")));
    sketch.label(
        name.then(Text::soft("the chance to survive a year").optional()),
        Place::inside(caption),
    );
}
