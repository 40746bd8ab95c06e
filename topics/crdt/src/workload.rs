//! Random edits, spread evenly over the first minute.

use crate::actions::{self, Intent};
use crate::model::counter::CounterRule;
use crate::settings::DataType;
use crate::world::World;
use sim::{Micros, SECOND};

pub const WORDS: [&str; 7] = ["sat", "ran", "big", "red", "dog", "fox", "owl"];
pub const CITIES: [&str; 5] = ["Oslo", "Rome", "Lima", "Pune", "Kobe"];
pub const GROCERIES: [&str; 4] = ["milk", "eggs", "tea", "rice"];
const DURATION: Micros = 60 * SECOND;
/// A text with this many words gets no more: an edit replaces one.
const ENOUGH_WORDS: usize = 3;

/// When the next random edit is due, if any is left.
pub fn next_moment(world: &World) -> Option<Micros> {
    let done = world.random_edits;
    let all = world.settings.edits;
    (done < all).then(|| SECOND / 2 + DURATION * Micros::from(done) / Micros::from(all))
}

/// When the last random edit is due, unless it has been made.
pub fn last_moment(world: &World) -> Option<Micros> {
    let all = Micros::from(world.settings.edits);
    next_moment(world).map(|_| SECOND / 2 + DURATION * (all - 1) / all)
}

/// Every edit draws the same three numbers, so that all rules get the same workload.
pub fn edit(world: &mut World, at: Micros) {
    world.random_edits += 1;
    let [who, how, what] = [(); 3].map(|()| world.random.below(1 << 16) as usize);
    let site = world.replicas()[who % world.replicas().len()];
    let takes_away = how % 5 < 2;
    let amount = 1 + what as u32 % 3;
    let intent = match world.settings.data_type {
        DataType::Counter if takes_away && world.settings.counter != CounterRule::G => {
            Intent::Subtract(amount)
        }
        DataType::Counter => Intent::Add(amount),
        DataType::Register => Intent::Write(CITIES[what % CITIES.len()]),
        DataType::Set if takes_away => Intent::Remove(GROCERIES[what % GROCERIES.len()]),
        DataType::Set => Intent::Put(GROCERIES[what % GROCERIES.len()]),
        DataType::Text => {
            let (position, deleted, inserted) =
                rewording(&world.replica(site).value(), how, WORDS[what % WORDS.len()]);
            // The edit is left out if the reader has used up the run's characters.
            return actions::edit(world, at, site, position, deleted, &inserted)
                .unwrap_or_default();
        }
    };
    actions::change_state(world, at, site, intent).unwrap_or_default();
}

/// The position, the number of deleted characters and the new text of an edit that adds or replaces
/// a word.
fn rewording(text: &str, choice: usize, word: &str) -> (u32, u32, String) {
    let lengths: Vec<_> = text.split(' ').map(|word| word.chars().count() as u32).collect();
    if lengths.len() < ENOUGH_WORDS {
        return (text.chars().count() as u32, 0, format!(" {word}"));
    }
    let chosen = choice % lengths.len();
    (lengths[..chosen].iter().map(|length| length + 1).sum(), lengths[chosen], word.into())
}
