//! The sequence diagrams of conditional writes and of OAuth. Each party has a column, in which
//! messages run from top to bottom. A card under the column shows what the party holds.

use super::Frame;
use super::icons::{self, large};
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

/// Draws the parties, and as many of the latest messages as fit. `rows` is the number of messages
/// that the case is expected to have, so that the spacing stays the same while they appear.
fn draw_messages(
    sketch: &mut Sketch,
    parties: &[(Area, Party, &str)],
    messages: &[Message],
    rows: usize,
    motion: f32,
) {
    let icon_row = Track::fixed(HEAD_HEIGHT * sketch.em).only_if(sketch.size != Size::Phone);
    let mut lanes = Vec::new();
    for &(column, party, name) in parties {
        let [icon, title, lane] =
            column.rows(sketch.space.tiny, [icon_row, sketch.lines(1), Track::rest()]);
        if !icon.is_empty() {
            match party {
                Party::App => _ = sketch.phone(icon.fitted(0.6), Token::Blue),
                Party::Person(colour) => sketch.person(icon.middle(), icon.h, colour),
                Party::Server => sketch.server(icon.fitted(1.0), Look::Plain),
                Party::Thief => icons::thief(sketch, icon.middle(), icon.h),
            }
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

/// The areas of one party.
#[derive(Clone, Copy)]
struct Column {
    /// Its icon, name and lifeline.
    lifeline: Area,
    /// The card at the bottom, which shows what it holds.
    card: Area,
}

fn columns(sketch: &Sketch, room: Area, count: usize) -> Vec<Column> {
    let height = (HOLDINGS_HEIGHT * sketch.em).max(0.17 * room.h);
    let gap = if sketch.size == Size::Desk { sketch.space.small } else { 0.0 };
    room.grid(count, 1, sketch.space.medium)
        .cells()
        .map(|column| Column {
            lifeline: column.split_bottom(height + gap).0,
            card: column.bottom_part(height),
        })
        .collect()
}

pub fn draw_writers(sketch: &mut Sketch, room: Area, case: &etag::Writers, frame: &Frame) {
    let columns = columns(sketch, room, etag::NAMES.len());
    sketch.hit_area(columns[0].card, CLIENT, "Ada’s list");
    sketch.hit_area(columns[1].card, SERVER, "The server’s list");
    frame.make_clickable(sketch, columns[2].card, &Action::Send);
    let kinds = [Party::Person(Token::Blue), Party::Server, Party::Person(Token::Pink)];
    let parties =
        [0, 1, 2].map(|index| (columns[index].lifeline, kinds[index], etag::NAMES[index]));
    draw_messages(sketch, &parties, &case.messages, 6, frame.motion);

    // Each party's copy of the list. The receiver's changes only when the message arrives.
    for (index, &Column { card, .. }) in columns.iter().enumerate() {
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
    // The thief is the last party.
    let party_count = if frame.settings.leak { oauth::NAMES.len() } else { oauth::THIEF };
    let columns = columns(sketch, room, party_count);
    sketch.hit_area(columns[0].lifeline, CLIENT, "The app");
    sketch.hit_area(columns[2].lifeline, LOGIN, "The login server");
    frame.make_clickable(sketch, columns[0].card, &Action::Send);
    let kinds = [Party::App, Party::Person(Token::Blue), Party::Server, Party::Thief];
    let parties: Vec<_> = columns
        .iter()
        .enumerate()
        .map(|(index, column)| (column.lifeline, kinds[index], oauth::NAMES[index]))
        .collect();
    draw_messages(sketch, &parties, &case.messages, 2 * parties.len(), frame.motion);

    let arrived = if let Case::Oauth(arrived) = frame.arrived { arrived } else { case };
    for (party, &Column { card, .. }) in columns.iter().enumerate() {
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
