//! The plainer picture: each phone shows what its replica holds now, and the messages pass below
//! the phones.

use super::entries::{entries, focus};
use super::tiles::{Surface, TileGroup};
use super::{phones, slips, wires};
use crate::model::Author;
use crate::words::name;
use crate::world::{World, subject};
use sim::Micros;
use sketch::sizes::LINE_HEIGHT;
use sketch::{Area, Em, Path, Place, Sketch, Text, Track};

const MAX_HEAD_HEIGHT: Em = Em(2.2);
const MAX_PHONE_HEIGHT: Em = Em(13.0);

pub fn draw(sketch: &mut Sketch, world: &World, at: Micros, stage: Area, note_row: Track) {
    let head = Track::rest().at_least(LINE_HEIGHT * sketch.em).at_most(MAX_HEAD_HEIGHT * sketch.em);
    let body = Track::share(5.0).at_most(MAX_PHONE_HEIGHT * sketch.em);
    let [heads, bodies, lane, note] =
        stage.rows(sketch.space.small, [head, body, Track::share(2.0), note_row]);

    let sites = world.sites();
    let columns = bodies.grid(sites.len(), 1, sketch.space.large);
    let frames: Vec<_> = sites.iter().copied().zip(columns.cells()).collect();
    for &(site, frame) in &frames {
        let has_merged = false;
        let caption = phones::caption(world, at, site, has_merged);
        phones::draw_head(
            sketch,
            world,
            site,
            frame.in_row(heads).padded(sketch.space.small, 0.0),
            caption,
        );
        draw_phone(sketch, world, site, frame, note);
    }
    slips::draw_opening_note(sketch, world, note);

    let port = |site| {
        frames.iter().find(|(other, _)| *other == site).map(|(_, frame)| frame.bottom_middle())
    };
    wires::draw_messages(sketch, world, at, &|sender, receiver| {
        // Each direction has its own depth, so that two messages pass each other.
        let dip = lane.h * if sender < receiver { 0.5 } else { 1.1 };
        let from = port(sender)?;
        let to = port(receiver)?;
        Some(Path::at(from).curve_to(from.down(dip), to.down(dip), to))
    });
}

fn draw_phone(sketch: &mut Sketch, world: &World, site: Author, frame: Area, note: Area) {
    sketch.hit_area(frame, subject(site), name(site));
    let screen = phones::draw_case(sketch, site, frame);
    let title =
        Track::rest().at_least(LINE_HEIGHT * sketch.em).at_most(MAX_HEAD_HEIGHT * sketch.em);
    let [title, room] = screen.rows(sketch.space.tiny, [title, Track::share(4.0)]);
    let is_shared = false;
    sketch.label(slips::title(world, site, is_shared).shrinking(), Place::inside(title));

    let held = entries(world, world.replica(site));
    let words = world.note.as_ref().filter(|(noted, _)| *noted == site).map(|(_, words)| words);
    let highlighted = words.and_then(|words| focus(world, site, &held, words));
    let group = TileGroup::new(sketch, Surface::Present, frame, room, held, highlighted);
    group.draw(sketch, world);
    if let Some(words) = words {
        let tile = if group.is_one_row() { group.highlighted.unwrap_or(frame) } else { frame };
        sketch.note(note, Text::note(words), tile.bottom_middle());
    }
}
