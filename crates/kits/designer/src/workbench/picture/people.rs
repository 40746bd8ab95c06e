//! Draws clients as a crowd of people, coloured by what happens to their requests.

use super::figures::{MIN_SHARE_SHOWN, STALE, cells};
use draw::scene::Token;
use sketch::{Area, Em, Sketch};

/// The number of people for each number of digits that the rate has.
const CROWDS: [usize; 6] = [1, 2, 6, 12, 20, 30];
const LARGEST_PERSON: Em = Em(5.0);

/// The shares of the requests that fail, and of the reads that are stale, from 0 to 1.
pub struct Outcomes {
    pub failing: f32,
    pub stale: f32,
}

/// More requests are more people. Those whose requests fail are red, and those who read old values
/// pink.
pub fn crowd(sketch: &mut Sketch, area: Area, rate: f64, Outcomes { failing, stale }: Outcomes) {
    let digits = (rate as u64).checked_ilog10().unwrap_or(0) as usize;
    let room = (area.w * area.h / (sketch.em * sketch.em)) as usize;
    let count = CROWDS[digits.min(CROWDS.len() - 1)].min(room.max(2));
    let people = |share: f32| {
        if share < MIN_SHARE_SHOWN { 0 } else { (share * count as f32).round().max(1.0) as usize }
    };
    for (index, cell) in
        cells(area, count, LARGEST_PERSON * sketch.em, LARGEST_PERSON * sketch.em).enumerate()
    {
        let ink = if index < people(failing) {
            Token::Red
        } else if index + people(stale) >= count {
            STALE
        } else {
            Token::Soft
        };
        sketch.person(cell.middle(), 0.84 * cell.w, ink);
    }
}
