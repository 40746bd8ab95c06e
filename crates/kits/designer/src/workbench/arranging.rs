//! The commands that move parts and change notes. Their keys begin with `design/board/`, and they
//! change no result.

use super::commands::{Change, key, unknown};
use super::run::{Run, note_subject};
use crate::model::{Spot, StickyNote, edit};
use explainer::form::{Effect, Reveal, Select};
use sim::SECOND;

pub fn note_key(verb: &str, note: usize) -> String {
    key(&["board", verb, &note.to_string()])
}

/// Spots as the value of a command.
pub fn write_spots(spots: &[Spot]) -> String {
    spots.iter().map(|spot| format!("{},{}", spot.along, spot.across)).collect::<Vec<_>>().join(" ")
}

fn read_spots(value: &str) -> Result<Vec<Spot>, String> {
    let percent = |word: &str| word.parse().ok().filter(|it| *it <= 100);
    let spot = |(along, across)| Some(Spot { along: percent(along)?, across: percent(across)? });
    value
        .split_whitespace()
        .map(|pair| pair.split_once(',').and_then(spot).ok_or_else(unknown))
        .collect()
}

/// `value` has a spot for each part of the run, and then for the one that `text` adds.
pub fn place(run: &Run, text: &str, added: Option<&str>, value: &str) -> Result<String, String> {
    let names = run.written().parts.iter().map(|part| part.name.as_str()).chain(added);
    edit::place(text, &names.zip(read_spots(value)?).collect::<Vec<_>>())
}

/// New notes stand in two rows along the edges, where the automatic layout leaves most room.
fn usual_spot(note: usize) -> Spot {
    Spot { along: 10 + 16 * (note / 2) as u8, across: if note.is_multiple_of(2) { 92 } else { 8 } }
}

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
            let index = number.parse().ok().filter(|it| *it < notes.len()).ok_or_else(unknown)?;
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
