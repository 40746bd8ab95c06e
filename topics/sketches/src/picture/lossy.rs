//! Draws lossy counting. Each entry of the table is a pile of bricks, one for each counted arrival,
//! on a dashed base for the arrivals that it may have missed. A water line rises by one with each
//! window. At the end of a window, the entries that do not reach above it are dropped.

use super::parts::{BAR_CORNER, MIN_BOX_WIDTH, QUIET, between_levels, bricks, slim, thread};
use super::{FOLLOWED, Note, Stage};
use crate::experiment::{Phase, Verb};
use crate::model::{Entry, Lossy, Summary};
use draw::scene::{Ink, Token};
use explainer::words::{count, number, shortened};
use sketch::sizes::{CELL_CORNER, HAIRLINE, LINE_HEIGHT, MARK_ARM, MEDIUM};
use sketch::{Area, Em, Place, Point, Sketch, Style, Text, Track, tint};

const LINE: Token = Token::Sky;
const FEWEST_SLOTS: usize = 7;
const WINDOW_HEIGHT: Em = Em(0.9);
const MAX_PILE_WIDTH: Em = Em(3.6);
/// The least room of an entry that keeps its name.
const NAMED_SLOT: Em = Em(3.3);
const MIN_SLOT_WIDTH_PX: f32 = 5.0;

/// The piles of the entries, with the heights in them.
struct Piles {
    plot: Area,
    slots: usize,
    /// The height of one arrival.
    unit: f32,
    em: f32,
}

impl Piles {
    fn slot(&self, index: usize) -> Area {
        self.plot.column(index, self.slots)
    }

    fn column(&self, index: usize) -> Area {
        slim(self.slot(index)).narrowed_to(MAX_PILE_WIDTH * self.em)
    }

    /// The counted arrivals of an entry, above those that it may have missed.
    fn counted(&self, index: usize, entry: Entry) -> Area {
        between_levels(self.column(index), self.unit, entry.missed as f32..entry.at_most() as f32)
    }
}

pub fn draw(sketch: &mut Sketch, stage: &Stage, after: &Lossy) -> Note {
    let em = sketch.em;
    let is_pruning = stage.focus.is_some_and(|focus| focus.phase == Phase::Pruning);
    // The dropped entries stay as a trail, until the next item comes.
    let table = match &*stage.before.summary {
        Summary::Lossy(before) if is_pruning => before,
        _ => after,
    };
    let text_line = sketch.lines(1);
    let tracks =
        [Track::fixed(WINDOW_HEIGHT * em), Track::rest(), text_line, Track::share(12.0), text_line];
    let [window, _, counts, plot, names] = stage.area.rows(0.0, tracks);

    // A picture without a margin shows few entries, so that they keep their names.
    let narrowest = if stage.margin.is_empty() { NAMED_SLOT * em } else { MIN_SLOT_WIDTH_PX };
    let entries = shown_entries(stage, table, (plot.w / narrowest) as usize);
    let (line, _) = last_window(table);
    let unit = plot.h / top(&entries, line) as f32;
    let piles = Piles { plot, slots: entries.len().max(FEWEST_SLOTS), unit, em };
    let water = between_levels(plot, unit, 0.0..line as f32);
    let is_dropped = |entry: &Entry| is_pruning && entry.at_most() <= line;
    let followed =
        entries.iter().position(|(item, _)| stage.focus.is_some_and(|focus| **item == *focus.item));

    draw_window(sketch, stage, window, table);
    label_table(sketch, stage, counts.union(plot), after, entries.len() < table.entries().len());
    sketch.rect(water, 0.0, Style::filled(tint(LINE)));
    if !is_pruning && let Some(slot) = followed {
        let (_, entry) = entries[slot];
        draw_thread(sketch, stage, &piles, slot, entry);
    }

    for (slot, (item, entry)) in entries.iter().enumerate() {
        let is_followed = followed == Some(slot);
        draw_entry(sketch, stage, &piles, slot, *entry, is_followed, is_dropped(entry));
        draw_name(sketch, piles.slot(slot).in_row(names), item, is_followed);
    }
    draw_line(sketch, stage, water, line);

    let foot = |slot: usize| piles.slot(slot).in_row(names).bottom_middle();
    if is_pruning {
        let slot = entries.iter().position(|(_, entry)| is_dropped(entry))?;
        return Some((Text::note("Not above the line at the window’s end: dropped."), foot(slot)));
    }
    Some((note(stage, table)?, foot(followed?)))
}

/// The count at the top of the plot. Higher piles are cut off, so that the line stays visible.
fn top(entries: &[(&str, Entry)], line: u32) -> u32 {
    const LEAST_TOP: u32 = 4;
    let highest = entries.iter().map(|(_, entry)| entry.at_most()).fold(LEAST_TOP, u32::max);
    highest.min(9 * line + 6).max(2 * line)
}

/// How many entries there are, and whether only the highest are drawn.
fn label_table(sketch: &mut Sketch, stage: &Stage, area: Area, table: &Lossy, is_cut: bool) {
    let entries = explainer::words::entries(table.entries().len() as u64);
    stage.side_label(
        sketch,
        area.row(0, 2),
        &entries,
        if is_cut { "the highest" } else { "their counts" },
    );
    if stage.margin.is_empty() && is_cut {
        let text = Text::soft(&format!("the highest of {entries}")).on_patch();
        sketch.label(text, Place::aligned_in(area, 1.0, 0.0));
    }
}

/// The thread turns above all piles, and then goes straight down to the count of its own.
fn draw_thread(sketch: &mut Sketch, stage: &Stage, piles: &Piles, slot: usize, entry: Entry) {
    let count_height = LINE_HEIGHT * sketch.em;
    let turn = piles.slot(slot).top_middle().up(count_height);
    let above_pile = if entry.count > 0 { count_height } else { 0.0 };
    let goal = piles.counted(slot, entry).top_middle().up(above_pile);
    thread(sketch, stage.origin, turn, 2.0 * stage.reach());
    thread(sketch, turn, goal, 2.0 * stage.reach() - 1.0);
}

fn draw_entry(
    sketch: &mut Sketch,
    stage: &Stage,
    piles: &Piles,
    slot: usize,
    entry: Entry,
    is_followed: bool,
    is_dropped: bool,
) {
    let column = piles.column(slot);
    let counted = piles.counted(slot, entry);
    let ink = if is_dropped {
        Ink::with_alpha(Token::Red, 70)
    } else if is_followed {
        FOLLOWED.into()
    } else {
        QUIET
    };
    if entry.missed > 0 && column.w >= MIN_BOX_WIDTH {
        let base = between_levels(column, piles.unit, 0.0..entry.missed as f32);
        sketch.rect(base, BAR_CORNER, Style::line(QUIET, HAIRLINE).dashed());
    }

    bricks(sketch, column, piles.unit, entry.missed as f32..entry.at_most() as f32, ink);
    if is_dropped {
        sketch.cross(counted.middle(), stage.motion * (MARK_ARM * sketch.em).min(column.w / 2.0));
    } else if entry.count > 0 && column.w >= sketch.em {
        let text = Text::name(&number(entry.count)).small().optional();
        sketch.label(text, Place::above(counted).within(column.w + sketch.em));
    }
}

/// A narrow slot has no name: one or two letters would say nothing.
fn draw_name(sketch: &mut Sketch, slot: Area, item: &str, is_followed: bool) {
    const FEWEST_LETTERS: usize = 5;
    let text = Text::new(item).small().ink(if is_followed { FOLLOWED } else { Token::Ink });
    let least = sketch.width_of(&Text::soft(&shortened(item, FEWEST_LETTERS)));
    let room = slot.padded(sketch.space.tiny, 0.0);
    sketch.label(sketch.clipped(text, room.w.max(least)).optional(), Place::inside(room));
}

/// Without a margin, the line's label stands above the counts.
fn draw_line(sketch: &mut Sketch, stage: &Stage, water: Area, line: u32) {
    let text = Text::name(&format!("line at {}", number(line))).small().ink(LINE);
    let spot = |end: Point, lines: f32| Place::ending_at(end.up(LINE_HEIGHT * sketch.em * lines));
    let above = |lines| spot(water.top_right(), lines).or(spot(water.point(0.75, 0.0), lines));
    let place = if stage.margin.is_empty() {
        above(2.0).or(above(3.0))
    } else {
        Place::left_of(water.top_left())
    };
    sketch.line(water.top_left(), water.top_right(), Style::line(LINE, MEDIUM));
    sketch.label(text, place);
}

fn note(stage: &Stage, table: &Lossy) -> Option<Text> {
    let focus = stage.done()?;
    let name = shortened(&focus.item, 10);
    let truth = stage.now.truth.count(&focus.item);
    let words = match table.entry(&focus.item) {
        None => format!("No entry for {name}; its true count is {}.", number(truth)),
        Some(Entry { missed: 0, .. }) => format!("Never dropped, so the count of {name} is exact."),
        Some(entry) if focus.verb == Verb::Add => {
            format!("Dashed: it may have missed {} of {name}.", count(entry.missed, "arrival"))
        }
        Some(entry) => {
            let missed = number(truth.saturating_sub(entry.count));
            format!("It may have missed {}, and has missed {missed}.", number(entry.missed))
        }
    };
    Some(Text::note(&words))
}

/// The entries from the highest one, as many as have room. The followed item is always among them,
/// with a count of 0 if it has no entry.
fn shown_entries<'a>(stage: &Stage<'a>, table: &'a Lossy, room: usize) -> Vec<(&'a str, Entry)> {
    let absent = stage
        .focus
        .filter(|focus| focus.phase != Phase::Batch && table.entry(&focus.item).is_none());
    let all: Vec<_> = table
        .entries()
        .chain(absent.map(|focus| (&*focus.item, Entry { count: 0, missed: 0 })))
        .collect();
    let sorted = sim::order::sorted_by_key(all, |(_, entry)| !u64::from(entry.at_most()));
    let is_followed = |item: &str| stage.focus.is_some_and(|focus| *focus.item == *item);
    sorted
        .into_iter()
        .enumerate()
        .filter(|(rank, (item, _))| *rank < room || is_followed(item))
        .map(|(_, entry)| entry)
        .collect()
}

/// The number of the window that has the latest item, and how many items it has.
fn last_window(table: &Lossy) -> (u32, u32) {
    match table.filled() {
        0 if table.ended() > 0 => (table.ended(), table.window()),
        filled => (table.ended() + 1, filled),
    }
}

/// A seat for each item of the window.
fn draw_window(sketch: &mut Sketch, stage: &Stage, row: Area, table: &Lossy) {
    let size = table.window();
    let (window, filled) = last_window(table);
    let remark = format!("{} of {}", number(filled), number(size));
    stage.side_label(
        sketch,
        row.moved(0.0, sketch.space.medium),
        &format!("window {}", number(window)),
        &remark,
    );
    if row.w / (size as f32) < MIN_BOX_WIDTH {
        return sketch.meter(row, filled as f32 / size as f32, LINE);
    }

    for seat in 0..size {
        let style = if seat < filled { Style::filled(LINE) } else { Style::line(QUIET, HAIRLINE) };
        sketch.rect(slim(row.column(seat as usize, size as usize)), CELL_CORNER * sketch.em, style);
    }
}
