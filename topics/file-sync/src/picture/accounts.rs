//! Your file above the chunk store, and another user's chunks below it, each with the server's
//! answer.

use super::pieces::{NEW, draw_panel, draw_tile, old_colour};
use crate::model::store::ChunkHash;
use crate::run::accounts::{Accounts, FILE};
use crate::subjects::SERVER;
use draw::scene::Token;
use sketch::sizes::{ICON, MEDIUM, THICK};
use sketch::{Area, Em, Look, Path, Place, Point, Size, Sketch, Style, Text, Track, WIRE};

const MAX_TILE_HEIGHT: Em = Em(3.2);
const MAX_FILE_WIDTH: Em = Em(24.0);

pub fn draw(sketch: &mut Sketch, room: Area, accounts: &Accounts) {
    let gap = sketch.space.small;
    let row = || Track::share(1.0).at_most(MAX_TILE_HEIGHT * sketch.em);
    let line = || sketch.lines(if sketch.size == Size::Phone { 1 } else { 2 });
    let tracks = [
        line(),
        row(),
        Track::share(0.7),
        Track::share(2.2),
        Track::share(1.3),
        sketch.lines(1),
        row(),
        line(),
    ];

    let [you, yours, _, server, _, answers, theirs, other] = room.rows(0.0, tracks);
    draw_user(sketch, you, "your file");
    draw_user(
        sketch,
        other,
        if accounts.is_guessing { "another user’s guesses" } else { "another user’s file" },
    );
    let shelves = draw_stores(sketch, server, accounts);
    let yours = yours.narrowed_to(MAX_FILE_WIDTH * sketch.em).grid(FILE.len(), 1, gap);
    let stored = |store: usize, at: usize| shelves[store].column(at, FILE.len());
    for (at, word) in FILE.iter().enumerate() {
        draw_tile(sketch, yours.cell(at), Look::Tinted(old_colour(at)), Text::name(word));
        draw_join(
            sketch,
            yours.cell(at).bottom_middle(),
            stored(0, at).top_middle(),
            Style::line(old_colour(at), MEDIUM),
        );
    }

    let offered = accounts.offered();
    let last = shelves.len() - 1;
    let theirs =
        theirs.narrowed_to(MAX_FILE_WIDTH * sketch.em * offered.len() as f32 / FILE.len() as f32);
    for (index, (area, word)) in theirs.grid(offered.len(), 1, gap).cells().zip(offered).enumerate()
    {
        let Some(&was_there) = accounts.answers.get(index) else {
            draw_tile(sketch, area, Look::Plain, Text::name(word));
            continue;
        };
        let colour = match (was_there, accounts.is_guessing) {
            (true, true) => Token::Red,
            (true, false) => old_colour(index),
            (false, true) => Token::Soft,
            (false, false) => NEW,
        };
        draw_tile(sketch, area, Look::Tinted(colour), Text::name(word));
        let answer = area.in_row(answers);
        sketch.label(
            if was_there { Text::name("have it").small() } else { Text::soft("send it") },
            Place::inside(answer),
        );
        let (to, style) = match accounts.stores[last].position(ChunkHash::of(word.as_bytes())) {
            Some(at) => (stored(last, at), Style::line(colour, THICK)),
            None => {
                (shelves[last].column(index, offered.len()), Style::line(WIRE, MEDIUM).dashed())
            }
        };
        draw_join(sketch, answer.top_middle(), to.in_row(server).bottom_middle(), style);
    }
}

fn draw_join(sketch: &mut Sketch, from: Point, to: Point, style: Style) {
    sketch.path(&Path::at(from).sweep_upright_to(to), style);
}

fn draw_user(sketch: &mut Sketch, row: Area, words: &str) {
    let text = Text::name(words);
    let size = row.h.min(ICON * sketch.em) - sketch.space.small;
    let area = sketch.area_of(&text, row.middle());
    sketch.person(area.left_middle().left(size), size, Token::Soft);
    sketch.label(text, Place::inside(row));
}

/// Returns the row of chunks in each store.
fn draw_stores(sketch: &mut Sketch, area: Area, accounts: &Accounts) -> Vec<Area> {
    let names: &[&str] = if accounts.stores.len() == 1 {
        &["server: one chunk store for all accounts"]
    } else {
        &["server: your store", "server: their store"]
    };
    sketch.hit_area(area, SERVER, "Server");
    let panels = area.grid(names.len(), 1, sketch.space.large);
    let mut shelves = Vec::new();
    for (index, store) in accounts.stores.iter().enumerate() {
        draw_panel(sketch, panels.cell(index));
        let inner =
            panels.cell(index).inset(sketch.space.medium).narrowed_to(MAX_FILE_WIDTH * sketch.em);
        let [shelf, name] = inner.rows(
            sketch.space.small,
            [Track::rest().at_most(MAX_TILE_HEIGHT * sketch.em), sketch.lines(1)],
        );
        sketch.label(Text::new(names[index]), Place::inside(name));
        let cells = shelf.grid(FILE.len(), 1, sketch.space.small);
        for (at, (_, word)) in store.chunks.iter().enumerate() {
            draw_tile(
                sketch,
                cells.cell(at),
                Look::Tinted(if index == 0 { old_colour(at) } else { NEW }),
                Text::name(word),
            );
        }
        shelves.push(shelf);
    }
    shelves
}
