//! Draws one device of a conversation: a phone whose screen has a chat bubble for each message.
//!
//! The user's own messages are on the right, with their delivery ticks. Red marks a message that is
//! missing, duplicated or above the one that it answers.

use crate::actions::number_of;
use crate::model::{Bubble, Entry, Order};
use crate::picture::phone::{self, Phone};
use crate::readouts::mark_name;
use crate::settings::Action;
use crate::world::device_subject;
use crate::world::talk::{Client, Talk, USERS, stamp_time};
use draw::scene::Token;
use explainer::words::seconds;
use sketch::sizes::{CARD_CORNER, DOT_RADIUS, LINE_HEIGHT, THICK};
use sketch::{Area, Em, Look, Place, Point, Size, Sketch, Style, Text, hue};

/// A screen has room for at least this many bubbles.
const FEWEST_ROWS: usize = 2;
const KEYS_IN_A_ROW: usize = 7;
const MAX_ROW_HEIGHT: Em = Em(4.8);
/// A lower bubble has only one line.
const TWO_LINE_BUBBLE: Em = Em(2.6);
/// A bubble's height, as a share of its row's.
const BUBBLE_SHARE: f32 = 0.88;
/// A bubble leaves this share of its row free, as far as it stays `FULL_BUBBLE` wide.
const INDENT_SHARE: f32 = 0.12;
const FULL_BUBBLE: Em = Em(7.0);
/// In a higher bubble, the words grow.
const ORDINARY_BUBBLE: Em = Em(3.4);

/// The key by which an entry is sorted, as text: its sequence number or its timestamp.
pub fn position(talk: &Talk, entry: Entry) -> String {
    match talk.settings.order_in_use() {
        Order::Clock => seconds(stamp_time(entry.stamp)),
        Order::Number | Order::Arrival => {
            entry.number.map(|number| format!("#{number}")).unwrap_or_default()
        }
    }
}

/// Draws the device with this index, and returns where a note about it should point.
pub fn draw(sketch: &mut Sketch, talk: &Talk, index: usize, area: Area, shows_ids: bool) -> Point {
    let em = sketch.em;
    let client = &talk.clients[index];
    let is_tablet = client.name != USERS[client.user];
    let name = Text::name(client.name).or(if is_tablet { "tablet" } else { "" });
    let state = if client.has_signal { "" } else { "offline" };
    sketch.hit_area(area, device_subject(index), client.name);
    let name = name.then(Text::soft(state).optional());
    let Phone { signal, screen } =
        phone::draw(sketch, area, name, hue(client.user), client.has_signal);

    // A click on the signal bars takes the device offline or online.
    let number = number_of(index);
    let (verb, action) = if client.has_signal {
        ("offline", Action::Offline(number))
    } else {
        ("online", Action::Online(number))
    };
    sketch.action_button(signal, &format!("{}: go {verb}", client.name), &action);

    let missing = client.missing.iter().map(|message| Bubble { message: *message, entry: None });
    let bubbles: Vec<_> = client.device.screen().iter().copied().chain(missing).collect();

    // Bubbles have the same size on all devices, so that their screens can be compared.
    let most = talk
        .clients
        .iter()
        .map(|client| client.device.screen().len() + client.missing.len())
        .fold(FEWEST_ROWS, usize::max);
    let pitch = (screen.h / most as f32).min(MAX_ROW_HEIGHT * em).max(LINE_HEIGHT * em);
    let hidden = bubbles.len().saturating_sub(((screen.h + THICK) / pitch) as usize);
    for (row, bubble) in bubbles.iter().skip(hidden).enumerate() {
        let row = Area { y: screen.y + pitch * row as f32, h: BUBBLE_SHARE * pitch, ..screen };
        draw_bubble(sketch, talk, client, *bubble, row, shows_ids);
    }

    if bubbles.len() < FEWEST_ROWS && screen.h > screen.w {
        // A keyboard fills the lower third of an almost empty screen.
        let keyboard = screen.row(2, 3).inset(sketch.space.small);
        for key in keyboard.grid(KEYS_IN_A_ROW, 3, THICK).cells() {
            sketch.rect(key, THICK, Style::filled(Token::Wash));
        }
    }

    let is_about_top = bubbles.len() == 1 || talk.early_answer(client).is_some();
    if is_about_top && client.has_signal { screen.top_middle() } else { area.top_middle() }
}

fn draw_bubble(
    sketch: &mut Sketch,
    talk: &Talk,
    client: &Client,
    bubble: Bubble,
    row: Area,
    shows_ids: bool,
) {
    let em = sketch.em;

    let message = talk.message(bubble.message);
    let is_own = message.user == client.user;
    let is_missing = client.missing.contains(&bubble.message);
    let width = (row.w - INDENT_SHARE * row.w).max(FULL_BUBBLE * em);
    let area = if is_own { row.right_part(width) } else { row.left_part(width) };
    let look = if is_missing {
        Look::Ghost(Token::Red)
    } else if bubble.entry.is_none() {
        Look::Ghost(hue(message.user))
    } else {
        Look::Tinted(hue(message.user))
    };
    let corner = (area.h / 3.0).min(CARD_CORNER * em);
    sketch.rect(area, corner, look.style());

    let is_duplicate = client.device.copies(bubble.message) > 1;
    let is_early = talk.early_answer(client).is_some_and(|(answer, _)| answer == bubble.message);
    if is_duplicate || is_early {
        sketch.rect(area, corner, Style::line(Token::Red, THICK));
    }

    // The text takes the first line, and a detail the second if there is room. The last line ends
    // with the delivery ticks or a cross.
    let detail = bubble_detail(talk, client, bubble, sketch.size, shows_ids);
    let lines = if area.h > TWO_LINE_BUBBLE * em && !detail.is_empty() { 2 } else { 1 };
    let inside = area.padded((area.w / 16.0).min(corner), 0.0);
    let inside = inside.flattened_to((BUBBLE_SHARE * inside.h).max(LINE_HEIGHT * em));
    let sign_width = if is_own || is_missing { phone::MARK_WIDTH * em } else { 0.0 };
    let (last, sign) = inside.row(lines - 1, lines).split_right(sign_width);

    let ink = if is_missing { Token::Soft } else { Token::Ink };
    let words = phone::cut_to_fit(&message.text).ink(ink);
    let words = words.scaled((area.h / (ORDINARY_BUBBLE * em)).max(1.0)).shrinking();
    sketch.label(words, Place::left_in(if lines == 1 { last } else { inside.row(0, lines) }));
    if lines > 1 {
        sketch.label(Text::soft(&detail).optional(), Place::left_in(last));
    }

    if is_missing {
        sketch.cross(sign.middle(), DOT_RADIUS * em);
    } else if is_own {
        phone::mark(sketch, sign.middle(), talk.mark(client, bubble.message));
    }
}

/// The small print under a bubble's text. It may be empty.
fn bubble_detail(
    talk: &Talk,
    client: &Client,
    bubble: Bubble,
    size: Size,
    shows_ids: bool,
) -> String {
    if client.missing.contains(&bubble.message) {
        return "missing".into();
    }

    let is_own = talk.message(bubble.message).user == client.user;
    if shows_ids && is_own {
        return format!("id {}", talk.id_of(bubble.message));
    }

    let is_about_order = talk.settings.order_in_use() == Order::Clock || talk.clients.len() > 2;
    if is_about_order && let Some(entry) = bubble.entry {
        let is_left_to_log = size == Size::Phone && talk.settings.has_log();
        return if is_left_to_log { String::new() } else { position(talk, entry) };
    }

    let is_latest = bubble.message as usize + 1 == talk.messages.len();
    if is_own && is_latest {
        return mark_name(talk.mark(client, bubble.message)).into();
    }
    String::new()
}
