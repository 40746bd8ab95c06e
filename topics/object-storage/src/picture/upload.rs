//! The photo on the reader's computer, and what has reached the store.

use super::{mark_main_subject, pixels};
use crate::store::Store;
use draw::scene::Token;
use sketch::sizes::{BADGE_RADIUS, CARD_CORNER, THICK};
use sketch::{Area, Look, Place, Sketch, Style, Text, Track, WIRE};

const COMPUTER: &str = "Your computer";

pub fn draw(sketch: &mut Sketch, room: Area, store: &Store) {
    let upload = store.upload;
    let [computer, network, storage] =
        room.rows(0.0, [Track::share(2.2), Track::rest(), Track::share(2.2)]);
    mark_main_subject(sketch, storage, store);
    let sent = Text::name(COMPUTER).over(Text::soft(&format!("{} MB sent", upload.sent_mb())));
    let wasted = Text::soft(&format!("{} MB in vain", upload.wasted_mb)).ink(Token::Red);
    let source =
        draw_machine(sketch, computer, if upload.wasted_mb > 0 { sent.over(wasted) } else { sent });
    let held = Text::name("The store").over(Text::soft(&format!("holds {} MB", upload.held_mb)));
    let listed = Text::soft(if upload.is_complete() { "one object" } else { "no object yet" });
    let target = draw_machine(sketch, storage, held.over(listed));
    let parts = source.grid(store.settings.upload_parts as usize, 1, sketch.space.small);
    for (part, cell) in (0..).zip(parts.cells()) {
        let first = part * upload.part_mb;
        let arrived = upload.held_mb.saturating_sub(first).min(upload.part_mb);
        pixels::draw(sketch, cell, pixels::columns(store, first, upload.part_mb));
        let wire = cell.in_row(network);
        let style = if arrived > 0 {
            Style::line(pixels::DATA, THICK)
        } else {
            Style::line(WIRE, THICK).dashed()
        };
        sketch.arrow(wire.top_middle(), wire.bottom_middle(), style);
        if store.is_disconnected && first == upload.held_mb {
            sketch.failure_badge(wire.middle(), BADGE_RADIUS * sketch.em);
        }

        let slot = cell.in_row(target);
        pixels::draw_empty(sketch, slot);
        if arrived > 0 && !upload.is_complete() {
            let filled = slot.left_part(slot.w * arrived as f32 / upload.part_mb as f32);
            pixels::draw(sketch, filled, pixels::columns(store, first, arrived));
        }
    }

    if upload.is_complete() {
        pixels::draw(sketch, target, &store.photo);
    }
    let parts = format!(
        "{} of {} MB",
        explainer::words::count(store.settings.upload_parts, "part"),
        upload.part_mb
    );
    sketch.label(Text::soft(&parts), Place::left_in(network.padded(sketch.space.large, 0.0)));
}

/// Returns the place for the photo.
fn draw_machine(sketch: &mut Sketch, area: Area, text: Text) -> Area {
    sketch.card(area, CARD_CORNER * sketch.em, Look::Plain);
    let names = Track::rest().at_least(sketch.width_of(&Text::name(COMPUTER)) + sketch.space.small);
    let [name, photo] =
        area.inset(sketch.space.large).columns(sketch.space.small, [names, Track::share(2.0)]);
    sketch.label(text, Place::left_in(name));
    photo.fitted(pixels::PHOTO_ASPECT)
}
