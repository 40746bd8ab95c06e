//! Draws the log of Multi-Paxos as a table: a column for each slot, and a row for each acceptor.
//!
//! A cell has the acceptor's latest vote, in solid colour if its value is chosen. A thick line
//! follows the last slot whose command can be applied.

use super::shapes::draw_cell_background;
use super::{Layout, TableNote};
use crate::model::{SLOTS, Value, Vote};
use crate::names;
use crate::subjects::slot_subject;
use crate::world::World;
use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, LINE_HEIGHT, PILL_HEIGHT, THICK};
use sketch::{Area, Em, Look, Place, Sketch, Style, Text, Track};

const MIN_SLOT_WIDTH: Em = Em(3.3);
/// How many slots an empty log shows, if they fit.
const MIN_SLOTS_SHOWN: usize = 5;
const MAX_TILE_HEIGHT: Em = Em(6.5);
const MAX_VALUE_SCALE: f32 = 1.4;

pub fn draw(sketch: &mut Sketch, world: &World, layout: &Layout) -> Option<TableNote> {
    // Show the used slots and a free one. If they do not fit, show the last that are used.
    let last_used = world.system.tallies.iter().map(|tally| usize::from(tally.slot)).max();
    let used = last_used.map_or(0, |slot| slot + 1);
    let fitting = ((layout.table.w / (MIN_SLOT_WIDTH * sketch.em)) as usize).clamp(2, SLOTS);
    let shown = (used + 1).max(MIN_SLOTS_SHOWN).min(fitting);
    let first_shown = used.saturating_sub(shown);
    // A slot that is out of view gets the nearest column.
    let column_of =
        |slot: usize| layout.table.column(slot.saturating_sub(first_shown).min(shown - 1), shown);

    for slot in first_shown..first_shown + shown {
        draw_slot(sketch, world, layout, slot, column_of(slot));
    }
    if world.ready_slots() > first_shown {
        let last_ready = column_of(world.ready_slots() - 1);
        let style = Style::line(Token::Ink, THICK);
        sketch.line(last_ready.top_right(), last_ready.bottom_right(), style);
    }

    let (text, slot) = note(world, last_used?);
    Some(TableNote { text, target: column_of(slot).in_row(layout.header).top_middle() })
}

fn draw_slot(sketch: &mut Sketch, world: &World, layout: &Layout, slot: usize, column: Area) {
    let number = (slot + 1).to_string();
    let name = format!("slot {number}");
    sketch.hit_area(column.inset(sketch.space.small), slot_subject(slot), &name);
    draw_cell_background(sketch, column);
    let title = Text::name(&name).small().or(&number);
    sketch.label(title, Place::inside(column.in_row(layout.header)));

    for (id, acceptor) in (0..).zip(&world.system.acceptors) {
        let Some(vote) = acceptor.votes[slot] else { continue };
        let cell = layout.cell(column, id).inset(sketch.space.small);
        let tile = cell.flattened_to(MAX_TILE_HEIGHT * sketch.em);
        let colour = names::value_colour(vote.value);
        let is_chosen = world.system.chosen(slot).any(|tally| tally.vote.value == vote.value);
        let look = if is_chosen { Look::Solid(colour) } else { Look::Tinted(colour) };
        draw_vote(sketch, world, tile, vote, look);
    }

    draw_status(sketch, world, slot, column.in_row(layout.footer).inset(sketch.space.tiny));
}

/// A tile with the ballot above the value. A low tile has only the value.
fn draw_vote(sketch: &mut Sketch, world: &World, tile: Area, vote: Vote, look: Look) {
    sketch.rect(tile, CARD_CORNER * sketch.em, look.style());
    let ballot_track = Track::fixed(PILL_HEIGHT * sketch.em).optional();
    let value_track = Track::rest().at_least(LINE_HEIGHT * sketch.em);
    let [ballot_area, value_area] = tile.rows(0.0, [ballot_track, value_track]);

    if !ballot_area.is_empty() {
        let ballot = vote.ballot;
        let colour = names::ballot_colour(&world.config(), ballot);
        let text = Text::new(&format!("ballot {ballot}")).or(&format!("b{ballot}"));
        sketch.labelled_bar(ballot_area.inset(sketch.space.tiny), Look::Tinted(colour), text);
    }

    let if_too_narrow = if vote.value == Value::NoOp { "–" } else { "" };
    let text = Text::name(&names::value(vote.value)).or(if_too_narrow);
    let scale = MAX_VALUE_SCALE.min(value_area.h / (PILL_HEIGHT * sketch.em));
    sketch.label(text.scaled(scale).shrinking().ink(look.text()), Place::inside(value_area));
}

/// Says under a slot whether it is chosen, chosen twice, or open. An unused slot gets nothing.
fn draw_status(sketch: &mut Sketch, world: &World, slot: usize, area: Area) {
    if let Some(value) = world.chosen_value(slot) {
        if world.system.chosen(slot).any(|tally| tally.vote.value != value) {
            sketch.pill(area, Look::Solid(Token::Red), Text::new("twice").or("2×"));
        } else {
            sketch.pill(area, Look::Solid(Token::Ink), Text::new("chosen").or("✓"));
        }
        return;
    }

    let has_votes = world.system.tallies.iter().any(|tally| usize::from(tally.slot) == slot);
    let is_gap = (slot..SLOTS).any(|later| world.chosen_value(later).is_some());
    if has_votes || is_gap {
        sketch.label(Text::soft("open"), Place::inside(area));
    }
}

/// The sentence above the table, and the slot that it is about. `last` is the last slot that has a
/// vote. Sentences number the slots from 1.
fn note(world: &World, last: usize) -> (String, usize) {
    if let Some((first, second)) = world.system.conflict() {
        let first_value = names::value(first.vote.value);
        let second_value = names::value(second.vote.value);
        let number = first.slot + 1;
        let text = format!("Both {first_value} and {second_value} are chosen for slot {number}.");
        return (text, first.slot.into());
    }

    let first_open = world.ready_slots();
    if let Some(blocked) = (first_open..SLOTS).find(|slot| world.chosen_value(*slot).is_some()) {
        let text = format!(
            "Slot {} is still open, so the command in slot {} has to wait.",
            first_open + 1,
            blocked + 1
        );
        return (text, first_open);
    }

    let mut last_three = last.saturating_sub(2)..=last;
    if let Some(gap) = last_three.find(|slot| world.chosen_value(*slot) == Some(Value::NoOp)) {
        let number = gap + 1;
        let text =
            format!("No promise reported a vote for slot\u{a0}{number}, so a no-op fills it.");
        return (text, gap);
    }

    if let Some(text) = takeover_note(world, last) {
        return (text, last.saturating_sub(1));
    }

    let number = last + 1;
    let text = match world.system.chosen(last).last() {
        Some(tally) => {
            let value = names::value(tally.vote.value);
            format!("Ballot {} has chosen {value} for slot {number}.", tally.vote.ballot)
        }
        None => {
            format!("Slot {number} needs {} votes in one ballot.", world.config().vote_quorum())
        }
    };
    (text, last)
}

/// A sentence about a new leader, if the ballot that has chosen the last slot has also chosen
/// another proposer's command in the slot before.
fn takeover_note(world: &World, last: usize) -> Option<String> {
    let ballot = world.system.chosen(last).last()?.vote.ballot;
    let previous_slot = last.checked_sub(1)?;
    let previous = world.system.chosen(previous_slot).find(|tally| tally.vote.ballot == ballot)?;
    let leader = world.config().owner(ballot);
    match previous.vote.value {
        Value::Input { proposer, .. } if proposer != leader => {
            let name = names::proposer(leader);
            Some(format!("{name} has proposed the old commands again, in ballot {ballot}."))
        }
        _ => None,
    }
}
