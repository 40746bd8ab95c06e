//! Messages from top to bottom, with what they leave behind: two writers, and OAuth.

use super::Frame;
use super::signs::{self, large};
use crate::cases::dialogue::{Fate, Message};
use crate::cases::{Case, etag, oauth};
use crate::settings::Action;
use crate::subjects::{CLIENT, LOGIN, SERVER};
use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, MEDIUM, PILL_HEIGHT, THICK};
use sketch::{Area, Em, Look, Place, Point, Size, Sketch, Style, Text, Track};

const HEAD_HEIGHT: Em = Em(2.6);
const HOLDINGS_HEIGHT: Em = Em(3.0);

#[derive(Clone, Copy)]
enum Party {
    App,
    Person(Token),
    Server,
    Thief,
}

/// Draws the parties over their columns, and as many of the last messages as fit. `rows` are
/// expected in all.
fn draw_messages(
    sketch: &mut Sketch,
    parties: &[(Area, Party, &str)],
    messages: &[Message],
    rows: usize,
    motion: f32,
) {
    let icon = Track::fixed(HEAD_HEIGHT * sketch.em).only_if(sketch.size != Size::Phone);
    let mut lanes = Vec::new();
    for &(column, party, name) in parties {
        let [sign, title, lane] =
            column.rows(sketch.space.tiny, [icon, sketch.lines(1), Track::rest()]);
        match party {
            _ if sign.is_empty() => {}
            Party::App => _ = sketch.phone(sign.fitted(0.6), Token::Blue),
            Party::Person(colour) => sketch.person(sign.middle(), sign.h, colour),
            Party::Server => sketch.server(sign.fitted(1.0), Look::Plain),
            Party::Thief => signs::thief(sketch, sign.middle(), sign.h),
        }

        sketch.label(Text::name(name), Place::at(title.middle()));
        sketch.line_behind_labels(
            lane.top_middle(),
            lane.bottom_middle(),
            Style::line(Token::Line, MEDIUM),
        );
        lanes.push(lane);
    }

    let fitting = lanes.first().map_or(0.0, |lane| lane.h / (PILL_HEIGHT * sketch.em)) as usize;
    let rows = rows.max(messages.len()).min(fitting).max(1);
    let shown = &messages[messages.len().saturating_sub(rows)..];
    for (index, message) in shown.iter().enumerate() {
        let (Some(from), Some(to)) = (lanes.get(message.from), lanes.get(message.to)) else {
            continue;
        };
        let line = |lane: &Area| {
            lane.row(index, rows).flattened_to(PILL_HEIGHT * sketch.em).point(0.5, 0.85)
        };
        draw_message(
            sketch,
            [line(from), line(to)],
            message,
            if index + 1 == shown.len() { motion } else { 1.0 },
        );
    }
}

pub fn colour_of(message: &Message) -> Token {
    match message.fate {
        Fate::Plain => Token::Blue,
        Fate::Granted => Token::Green,
        Fate::Refused => Token::Red,
        Fate::Lost => Token::Soft,
    }
}

fn draw_message(sketch: &mut Sketch, [from, to]: [Point; 2], message: &Message, motion: f32) {
    const RAISE: Em = Em(0.75);
    let text = Text::name(&message.words).ink(colour_of(message));
    let (text, width) =
        if sketch.size == Size::Phone { (text.small(), MEDIUM) } else { (text, THICK) };
    sketch.arrow(from, from.along(to, motion.max(0.1)), Style::line(colour_of(message), width));
    sketch.label(text, Place::at(from.along(to, 0.5).up(RAISE * sketch.em)));
}

/// For each party, its column and the card under it.
fn columns(sketch: &Sketch, room: Area, count: usize) -> Vec<(Area, Area)> {
    let height = (HOLDINGS_HEIGHT * sketch.em).max(0.17 * room.h);
    let gap = if sketch.size == Size::Desk { sketch.space.small } else { 0.0 };
    room.grid(count, 1, sketch.space.medium)
        .cells()
        .map(|column| (column.split_bottom(height + gap).0, column.bottom_part(height)))
        .collect()
}

pub fn draw_writers(sketch: &mut Sketch, room: Area, case: &etag::Writers, frame: &Frame) {
    let columns = columns(sketch, room, etag::NAMES.len());
    sketch.hit_area(columns[0].1, CLIENT, "Ada’s list");
    sketch.hit_area(columns[1].1, SERVER, "The server’s list");
    frame.handle(sketch, columns[2].1, &Action::Send);
    let kinds = [Party::Person(Token::Blue), Party::Server, Party::Person(Token::Pink)];
    let parties = [0, 1, 2].map(|index| (columns[index].0, kinds[index], etag::NAMES[index]));
    draw_messages(sketch, &parties, &case.messages, 6, frame.motion);
    for (index, &(_, card)) in columns.iter().enumerate() {
        let is_receiver = case.messages.last().is_some_and(|message| message.to == index);
        let list = match frame.arrived {
            Case::Etag(arrived) if is_receiver => &arrived.lists[index],
            _ => &case.lists[index],
        };
        let (look, mut caption) = match (kinds[index], case.lost()) {
            (Party::Person(colour), _) => (Look::Tinted(colour), "copy".to_string()),
            (_, Some(lost)) => (Look::Tinted(Token::Red), format!("{lost} is lost")),
            _ => (Look::Plain, "list".into()),
        };
        sketch.card(card, CARD_CORNER * sketch.em, look);
        if frame.settings.if_match {
            caption += &format!(", ETag v{}", list.version);
        }

        if !list.items.is_empty() {
            sketch.label(
                large(sketch, Text::name(&list.items.join(", "))).over(Text::soft(&caption)),
                Place::inside(card),
            );
        }
    }
}

pub fn draw_oauth(sketch: &mut Sketch, room: Area, case: &oauth::Flow, frame: &Frame) {
    let columns = columns(sketch, room, oauth::THIEF + usize::from(frame.settings.leak));
    sketch.hit_area(columns[0].0, CLIENT, "The app");
    sketch.hit_area(columns[2].0, LOGIN, "The login server");
    frame.handle(sketch, columns[0].1, &Action::Send);
    let kinds = [Party::App, Party::Person(Token::Blue), Party::Server, Party::Thief];
    let parties: Vec<_> = columns
        .iter()
        .enumerate()
        .map(|(index, it)| (it.0, kinds[index], oauth::NAMES[index]))
        .collect();
    draw_messages(sketch, &parties, &case.messages, 2 * parties.len(), frame.motion);
    let arrived = if let Case::Oauth(arrived) = frame.arrived { arrived } else { case };
    for (party, &(_, card)) in columns.iter().enumerate() {
        let colour = if party == oauth::THIEF { Token::Red } else { Token::Green };
        sketch.card(
            card,
            CARD_CORNER * sketch.em,
            if arrived.knows(party, "token") { Look::Tinted(colour) } else { Look::Plain },
        );
        let known = if arrived.known[party].is_empty() {
            "nothing".into()
        } else {
            arrived.known[party].join(", ")
        };
        let words = if sketch.size == Size::Phone {
            Text::new(&known).small()
        } else {
            Text::new(&format!("holds {known}"))
        };
        sketch.label(words.wrapping().shrinking(), Place::inside(card.inset(sketch.space.tiny)));
    }
}
