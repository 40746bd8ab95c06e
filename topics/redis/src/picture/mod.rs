//! Lays out the picture, and has the shapes that its modules share.
//!
//! From top to bottom there are the last command with its reply (only in pictures that take
//! commands), a sentence of explanation, and the mechanism, which one of the modules draws.

mod board;
mod forgetting;
mod lock;
mod memory;
mod saving;
mod thread;
mod values;

use crate::World;
use crate::lab::console::Console;
use crate::lab::items::Item;
use crate::lab::{Lab, Stage};
use crate::model::protocol::Reply;
use crate::settings::{Settings, Show};
use crate::subjects::{COMMAND, item};
use draw::scene::{Scene, Token};
use explainer::words::shortened;
use explainer::{Drawing, Part, View};
use sim::Micros;
use sketch::sizes::{CARD_CORNER, CELL_CORNER, MEDIUM, PILL_HEIGHT};
use sketch::{Area, Em, Look, Place, Point, Size, Sketch, Style, Text, Track, faded};
use steps::Moment;

/// Generous, so that a reply which is cut to its room also fits when it wraps.
const LETTER_WIDTH: Em = Em(0.65);
/// The size of a pin of the memory chip.
const PIN: Em = Em(0.4);

/// A note, and the place at which it points.
type PointedNote = Option<(String, Point)>;

explainer::parts! {
    pub enum Extra {
        Names = Part::button("names", "Names of all players").shown_first(),
    }
}

impl Drawing<Settings> for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, _at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let moment = &self.moment();
        let mut canvas = Sketch::new(view);
        let lab = moment.after;
        let sketch = &mut canvas;
        let items = &lab.items();

        let prompt =
            Track::fixed(PILL_HEIGHT * sketch.em).only_if(matches!(lab.stage, Stage::Console(_)));
        // A long reply needs the note's row even where an author has replaced the note.
        let is_for_replies = !sketch.has_note_room() && matches!(lab.stage, Stage::Console(_));
        let band = if is_for_replies { sketch.lines(2) } else { sketch.note_row(2) };
        let [prompt, band, body] =
            sketch.stage().rows(sketch.space.medium, [prompt, band, Track::rest()]);
        let (_, body) = body.split_top(sketch.space.medium);

        let mut long_reply = None;
        let plain = |target| (lab.note(), target);
        let note = match &lab.stage {
            Stage::Console(console) => {
                long_reply = draw_prompt(sketch, prompt, console);
                draw_data(sketch, body, console, items, moment, view)
            }
            Stage::Thread(trace) => thread::draw_queue(sketch, body, lab, trace),
            Stage::Pipeline => thread::draw_pipeline(sketch, body, lab),
            Stage::Crash(writes) => saving::draw_writes(sketch, body, writes, lab.settings.saving),
            Stage::Snapshot(fork, _) => saving::draw_fork(sketch, body, fork, items),
            Stage::Eviction { memory, refused } => {
                forgetting::draw_eviction(sketch, body, memory, *refused > 0).map(plain)
            }
            Stage::Lock(locking) => {
                Some(plain(lock::draw(sketch, body, locking, items, moment.motion())))
            }
        };

        match (long_reply, note) {
            (None, Some((words, target))) => sketch.note(band, Text::note(&words), target),
            (reply, _) => {
                sketch.label(reply.unwrap_or(Text::note(&lab.note())), Place::left_in(band))
            }
        }
        canvas.finish()
    }
}

fn draw_data(
    sketch: &mut Sketch,
    body: Area,
    console: &Console,
    items: &[Item],
    moment: &Moment<Lab>,
    view: &View,
) -> PointedNote {
    match (console.picture(moment.after.settings.show), console.sorted_set()) {
        (Show::Board, Some(set)) => {
            let has_names = view.parts.has(Extra::Names);
            let highlights_first_player = console.line.is_empty() && !view.parts.hides_note();
            let board = board::Board { console, set, items, has_names, highlights_first_player };
            return board::draw(sketch, body, &board, moment.motion());
        }
        (Show::Memory, Some(set)) => memory::draw_packing(sketch, body, console, set),
        (Show::Table, _) => memory::draw_tables(sketch, body, console, items, moment),
        (Show::Expiry, _) => forgetting::draw_expiry(sketch, body, console, items),
        (Show::Sets, _) => values::draw_sets(sketch, body, console, items),
        _ => return values::draw_keys(sketch, body, console, items),
    }
    None
}

/// The memory, as a chip with pins on both sides. Returns the room for its data.
fn draw_chip(sketch: &mut Sketch, area: Area) -> Area {
    let pin = PIN * sketch.em;
    for row in area.padded(0.0, pin).grid(1, 9, 0.0).cells() {
        sketch.rect(row.flattened_to(pin), MEDIUM, Style::filled(faded(Token::Ink)));
    }
    let case = area.padded(pin, 0.0);
    sketch.rect(
        case,
        CARD_CORNER * sketch.em,
        Style::filled(Token::Card).outlined(Token::Ink, MEDIUM),
    );
    case.inset(sketch.space.small + pin)
}

/// Returns the reply if it is too long for the row, and so needs the room of the note.
fn draw_prompt(sketch: &mut Sketch, row: Area, console: &Console) -> Option<Text> {
    let (words, look) = match &*console.line {
        "" => ("your command", Look::Ghost(Token::Soft)),
        line => (line, Look::Solid(Token::Blue)),
    };
    let command = sketch.clipped(Text::name(words).ink(look.text()), row.w - row.h);
    let (pill, rest) = row.split_left(sketch.width_of(&command) + row.h);
    sketch.hit_area(pill, COMMAND, "The command");
    sketch.card(pill, pill.h / 2.0, look);
    sketch.label(command, Place::inside(pill));

    let reply = console.reply.as_ref()?;
    let lines = if sketch.size == Size::Phone { 2.4 } else { 2.0 };
    let words = shortened(&reply.text(), (lines * row.w / (LETTER_WIDTH * sketch.em)) as usize);
    let ink = if matches!(reply, Reply::Error(_)) { Token::Red } else { Token::Ink };
    let text = Text::soft("reply").then(Text::name(&words).ink(ink));
    let room = rest.padded(sketch.space.medium, 0.0);
    if sketch.width_of(&text) > room.w {
        return Some(
            Text::new(&words)
                .or(&shortened(&words, 60))
                .or(&shortened(&words, 24))
                .ink(ink)
                .wrapping(),
        );
    }
    sketch.label(text, Place::left_in(room));
    None
}

fn draw_tile(sketch: &mut Sketch, area: Area, look: Look) {
    sketch.card(area, (CELL_CORNER * sketch.em).min(area.w / 3.0), look);
}

/// A tile with as much of some words as fits.
fn draw_cell(sketch: &mut Sketch, area: Area, look: Look, words: &str) {
    draw_tile(sketch, area, look);
    let text = sketch
        .clipped(Text::new(&shortened(words, 50)).ink(look.text()), area.w - sketch.space.tiny);
    sketch.label(text.optional(), Place::inside(area));
}

/// Makes an area the item with this id, with its action. Call it before you draw the item.
fn make_clickable(sketch: &mut Sketch, area: Area, items: &[Item], id: &[u8]) {
    if let Some((index, found)) = items.iter().enumerate().find(|(_, item)| item.id == id) {
        sketch.hit_area(area, item(index), &found.name);
        sketch.action_button(area, &found.label, &found.act);
    }
}
