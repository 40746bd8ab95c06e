//! The inside of clients: a crowd, and how it fares.

use super::figures::{LEAST_SHOWN, STALE, cells};
use draw::scene::Token;
use sketch::{Area, Em, Sketch};

/// The number of people for each number of digits that the rate has.
const CROWDS: [usize; 6] = [1, 2, 6, 12, 20, 30];
const LARGEST_PERSON: Em = Em(5.0);

/// Shares from 0 to 1 that say how clients fare.
pub struct Fate {
    pub failing: f32,
    pub stale: f32,
}

/// More requests are more people. Those whose requests fail are red, and those who read old values
/// pink.
pub fn crowd(sketch: &mut Sketch, area: Area, rate: f64, Fate { failing, stale }: Fate) {
    let digits = (rate as u64).checked_ilog10().unwrap_or(0) as usize;
    let room = (area.w * area.h / (sketch.em * sketch.em)) as usize;
    let count = CROWDS[digits.min(CROWDS.len() - 1)].min(room.max(2));
    let people = |share: f32| {
        if share < LEAST_SHOWN { 0 } else { (share * count as f32).round().max(1.0) as usize }
    };
    for (index, cell) in
        cells(area, count, LARGEST_PERSON * sketch.em, LARGEST_PERSON * sketch.em).enumerate()
    {
        let ink = match index {
            _ if index < people(failing) => Token::Red,
            _ if index + people(stale) >= count => STALE,
            _ => Token::Soft,
        };
        sketch.person(cell.middle(), 0.84 * cell.w, ink);
    }
}
