//! Stores the position of a presentation in the tab, so that a reload returns to the same slide.
//! The URL has only the lesson's step, and not the slide or how far it has been played (its
//! `Beat`).

use super::{PageContext, Place};
use crate::state::slideshow::Position;
use crate::state::steps::order;
use crate::web::dom::browser;
use crate::web::dom::storage::Store;

/// Its value is the digest of the step's link, the slide's index in the deck, and the beat's index.
const KEY: &str = "moving-parts.presenting.1";

fn digest_of(place: Place) -> u64 {
    sim::digest(&link::write(&place.lesson.link(place.step)))
}

pub fn save(page: PageContext, position: Position) {
    let slide = page.with_untracked(|state| position.index(state));
    let digest = digest_of(position.place);
    let beat = position.beat_index();
    Store::Tab.set(KEY, &format!("{digest} {slide} {beat}"));
}

pub fn forget() {
    Store::Tab.remove(KEY);
}

/// The position at which the page's step was presented before a reload.
pub fn find(page: PageContext) -> Option<Position> {
    if !browser::was_reloaded() {
        return None;
    }
    let stored = Store::Tab.get(KEY)?;
    let numbers: Vec<u64> = stored.split(' ').filter_map(|number| number.parse().ok()).collect();
    let [digest, slide, beat] = numbers[..] else { return None };
    page.with_untracked(|state| {
        let place = state.lesson.place.filter(|place| digest_of(*place) == digest)?;
        let deck = crate::slides::deck_of(place.lesson, &order::step_order(state, place));
        let start = Position::start_of(place.lesson, *deck.get(slide as usize)?);
        start.at_beat(beat as usize)
    })
}
