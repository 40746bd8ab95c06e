//! Keys with their values, and two sets that overlap.

use super::{PointedNote, draw_cell, draw_chip, make_clickable};
use crate::lab::console::Console;
use crate::lab::items::Item;
use crate::model::Bytes;
use crate::model::protocol::{Reply, printable};
use crate::model::value::Value;
use draw::scene::Token;
use explainer::words::shortened;
use sketch::sizes::{LINE_HEIGHT, MEDIUM, PILL_HEIGHT};
use sketch::{Area, Em, Look, Place, Sketch, Style, Text, Track, tint};

const MOST_KEYS: usize = 6;
const MOST_ITEMS: usize = 4;
const MOST_PEOPLE: usize = 6;

const PERSON: Em = Em(3.2);

/// Up to six keys in two rows, each as a tag above its value. The key named last is always shown.
pub fn draw_keys(
    sketch: &mut Sketch,
    body: Area,
    console: &Console,
    items: &[Item],
) -> PointedNote {
    // The keys keep their order while the table grows.
    let mut shown: Vec<(&Bytes, &Value)> = Vec::new();
    for (key, entry) in console.server.keys.iter() {
        if shown.len() < MOST_KEYS - 1 || *key == console.key {
            shown.insert(shown.partition_point(|(other, _)| *other > key), (key, &entry.value));
        }
    }

    let columns = shown.len().div_ceil(2).max(1);
    let mut note = None;
    let grid = draw_chip(sketch, body).grid(columns, 2, sketch.em);
    for (index, (area, (key, value))) in grid.cells().zip(shown).enumerate() {
        make_clickable(sketch, area, items, key);
        let [head, room] =
            area.rows(sketch.space.medium, [Track::fixed(PILL_HEIGHT * sketch.em), Track::rest()]);
        let tag = head.left_part((0.55 * head.w).min(4.0 * head.h));
        let colour = if *key == console.key { Token::Blue } else { Token::Soft };
        sketch.price_tag(tag, &shortened(&printable(key), 8), Look::Solid(colour));
        let lifetime = console
            .server
            .ms_left(key)
            .map_or(String::new(), |ms| format!(", {} s", (ms + 500) / 1_000));
        let kind = Text::soft(&format!("{}{lifetime}", value.type_name())).or(value.type_name());
        sketch.label(kind, Place::right_of(tag).within(head.w - tag.w));
        draw_value(sketch, room, value);

        let is_in_top_row = index < columns;
        if *key == console.key && is_in_top_row {
            note =
                Some(("The key leads straight to its value in memory.".into(), tag.top_middle()));
        }
    }
    note
}

/// A string is one large text, a hash a stack of fields, a set a bag of balls, and a list a chain.
fn draw_value(sketch: &mut Sketch, room: Area, value: &Value) {
    let mut items = contents(value);
    if items.len() > MOST_ITEMS {
        items.truncate(MOST_ITEMS - 1);
        items.push(format!("+{}", value.count() - items.len()));
    }
    if let Value::Set(_) = value {
        sketch.card(room, room.h / 2.0, Look::Tinted(Token::Green));
    }
    for (index, item) in items.iter().enumerate() {
        let column = room.grid(items.len(), 1, sketch.em).cell(index);
        match value {
            Value::Text { .. } => {
                sketch.card(room, sketch.space.medium, Look::Tinted(Token::Blue));
                sketch.label(
                    Text::name(&shortened(item, 12))
                        .ink(Token::Blue)
                        .scaled(3.0)
                        .shrinking()
                        .optional(),
                    Place::inside(room),
                );
            }
            Value::Hash(_) => {
                draw_cell(sketch, room.row(index, items.len()), Look::Tinted(Token::Orange), item)
            }
            Value::Set(_) => {
                let ball = room.scaled(0.8).column(index, items.len());
                sketch.circle(
                    ball.middle(),
                    0.44 * ball.shorter_side(),
                    Look::Solid(Token::Green).style(),
                );
                sketch.label(
                    Text::name(&shortened(item, 6)).ink(Token::Green.text_on()).optional(),
                    Place::inside(ball),
                );
            }
            _ => {
                draw_cell(
                    sketch,
                    column.flattened_to(0.6 * room.h),
                    Look::Tinted(Token::Pink),
                    item,
                );
                if index > 0 {
                    sketch.arrow(
                        column.left_middle().left(sketch.em),
                        column.left_middle(),
                        Style::line(Token::Pink, MEDIUM),
                    );
                }
            }
        }
    }
}

fn contents(value: &Value) -> Vec<String> {
    let texts = |items: &[Bytes]| items.iter().map(|item| printable(item)).collect::<Vec<_>>();
    match value {
        Value::Text { bytes, .. } => vec![printable(bytes)],
        Value::List(items) => texts(items),
        Value::Hash(fields) => fields.pairs.iter().map(|pair| texts(pair).join(": ")).collect(),
        Value::Set(set) => texts(&set.members),
        Value::Sorted(set) => set.list.iter().map(|node| printable(&node.member)).collect(),
    }
}

/// A Venn diagram of the sets `online` and `friends`. The members in the last reply are blue.
pub fn draw_sets(sketch: &mut Sketch, body: Area, console: &Console, items: &[Item]) {
    let [titles, field] =
        body.rows(sketch.space.small, [sketch.lines(1), Track::rest().at_most(body.w / 2.0)]);
    let [left, both, right] = [0, 1, 2].map(|index| field.column(index, 3));
    for (name, side, colour) in [("online", left, Token::Green), ("friends", right, Token::Orange)]
    {
        sketch.rect(
            side.union(both),
            field.h / 4.0,
            Style::filled(tint(colour)).outlined(colour, MEDIUM),
        );
        let title = format!("{name}: {}", console.members(name).len());
        sketch.label(Text::name(&title).ink(colour), Place::inside(side.in_row(titles)));
    }

    let online = console.members("online");
    let friends = console.members("friends");
    for (area, set, other, is_shared) in [
        (left, online, friends, false),
        (both, online, friends, true),
        (right, friends, online, false),
    ] {
        let people: Vec<_> = set
            .iter()
            .filter(|member| other.contains(member) == is_shared)
            .take(MOST_PEOPLE)
            .collect();
        let seats = area.inset(sketch.space.large).grid(
            people.len().clamp(1, 2),
            people.len().div_ceil(2).max(1),
            0.0,
        );
        for (seat, member) in seats.cells().zip(people) {
            make_clickable(sketch, seat, items, member);
            let is_replied = match &console.reply {
                Some(Reply::List(replied)) => replied.contains(&Reply::Bulk(member.clone())),
                _ => false,
            };
            let ink = if is_replied { Token::Blue } else { Token::Soft };
            let line = LINE_HEIGHT * sketch.em;
            let [figure, label] =
                seat.rows(0.0, [Track::rest().at_most(PERSON * sketch.em), Track::fixed(line)]);
            let name = shortened(&printable(member), 6);
            sketch.person(figure.middle(), figure.h - sketch.space.small, ink);
            sketch.label(Text::name(&name).ink(ink).optional(), Place::inside(label));
        }
    }
}
