//! The editor's commands that move parts and change sticky notes, such as
//! `design/board/move-note/2`. They change the design's text, but no result of its run.

use super::commands::{Change, key, unknown};
use super::run::{Run, note_subject};
use crate::model::{Spot, StickyNote, edit};
use explainer::form::{Effect, Reveal, Select};
use sim::SECOND;

pub fn note_key(verb: &str, note: usize) -> String {
    key(&["board", verb, &note.to_string()])
}

/// Writes positions as the value of a command: `10,50 40,50`.
pub fn write_spots(spots: &[Spot]) -> String {
    let pairs: Vec<_> =
        spots.iter().map(|spot| format!("{},{}", spot.along, spot.across)).collect();
    pairs.join(" ")
}

fn read_spots(value: &str) -> Result<Vec<Spot>, String> {
    let percent = |word: &str| word.parse().ok().filter(|percent| *percent <= 100);
    let spot = |(along, across)| Some(Spot { along: percent(along)?, across: percent(across)? });
    value
        .split_whitespace()
        .map(|pair| pair.split_once(',').and_then(spot).ok_or_else(unknown))
        .collect()
}

/// Writes the positions of all parts into `text`. `value` has one for each part of the run, and
/// then one for the part `added`.
pub fn place(run: &Run, text: &str, added: Option<&str>, value: &str) -> Result<String, String> {
    let names = run.written().parts.iter().map(|part| part.name.as_str()).chain(added);
    edit::place(text, &names.zip(read_spots(value)?).collect::<Vec<_>>())
}

/// New notes go in two rows along the edges, where the automatic layout leaves most room.
fn usual_spot(note: usize) -> Spot {
    Spot { along: 10 + 16 * (note / 2) as u8, across: if note.is_multiple_of(2) { 92 } else { 8 } }
}

/// Carries out a command. `words` are the pieces of its key after `design/board/`.
pub fn command(run: &Run, words: &[&str], value: &str) -> Result<Change, String> {
    let text = run.text();
    let notes = &run.arrangement().notes;
    let opening = |note| Effect {
        select: Select::Subject(note_subject(note)),
        reveal: Reveal::Options,
        play: None,
    };
    let mut effect = Effect::default();
    let text = match *words {
        ["place"] => place(run, text, None, value)?,
        ["tidy"] => edit::tidy(text)?,
        ["new-note"] => {
            let spot = read_spots(value)?.pop().unwrap_or(usual_spot(notes.len()));
            effect = opening(notes.len());
            edit::set_note(text, notes.len(), Some(StickyNote::new(spot, "Note")?))?
        }
        [verb, number] => {
            let index =
                number.parse().ok().filter(|index| *index < notes.len()).ok_or_else(unknown)?;
            let note = &notes[index];
            let changed = match verb {
                "open-note" => {
                    return Ok(Change { text: run.text().into(), effect: opening(index) });
                }
                "write-note" => Some(StickyNote::new(note.spot, value)?),
                "move-note" => Some(StickyNote::new(
                    read_spots(value)?.pop().ok_or_else(unknown)?,
                    &note.words,
                )?),
                "remove-note" => {
                    effect.select = Select::Nothing;
                    None
                }
                _ => return Err(unknown()),
            };
            edit::set_note(text, index, changed)?
        }
        _ => return Err(unknown()),
    };
    // A new text would drop the reader's actions, so they are played again.
    let actions: Vec<_> = run
        .actions
        .iter()
        .map(|(at, action)| format!("{}.{:06}s:{action}", at / SECOND, at % SECOND))
        .collect();
    effect.play = (!actions.is_empty()).then(|| actions.join(";"));
    Ok(Change { text, effect })
}
