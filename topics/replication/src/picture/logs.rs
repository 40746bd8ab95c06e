//! Draws each server's log as a row of entries. An entry is dashed while it is only in memory, pale
//! on disk, and solid once it is applied. Entries that are lost, or that only the leader has, are
//! red.

use super::servers::warning;
use super::{Extra, Server, Stage};
use crate::World;
use crate::model::{Entry, Replica};
use crate::record::in_common;
use crate::server::Timer;
use crate::subjects::colour;
use draw::motion::between;
use draw::scene::Token;
use sketch::sizes::{CELL_CORNER, HAIRLINE};
use sketch::{Area, Em, Look, Place, Sketch, Text};

/// Entries that are narrower than this many pixels merge into bars.
const LEAST_PITCH: f32 = 8.0;

pub fn draw(sketch: &mut Sketch, stage: &Stage) {
    for server in stage.servers() {
        let at_risk_from = at_risk_from(stage, server);
        if stage.window.pitch >= LEAST_PITCH {
            draw_cells(sketch, stage, server, at_risk_from);
            draw_work(sketch, stage, server);
        } else {
            draw_bars(sketch, stage, server, at_risk_from);
        }
        draw_gap(sketch, stage, server);
        label_log_out_of_view(sketch, stage, server);
    }
}

/// The index of the first entry that only this leader has. If writes at risk are not shown, or for
/// a follower, it is the log's length.
fn at_risk_from(stage: &Stage, server: Server) -> usize {
    let log = &server.node.replica.log;
    if !stage.shows(Extra::Risk) || !server.node.replica.is_leader {
        return log.len();
    }
    let others = stage.world.running().filter(|(id, _)| *id != server.id);
    others.map(|(_, node)| in_common(log, &node.replica.log)).max().unwrap_or(0)
}

pub fn is_lost(world: &World, entry: &Entry) -> bool {
    world
        .record
        .writes
        .get((entry.value as usize).wrapping_sub(1))
        .is_some_and(|write| write.is_lost)
}

/// The look of an entry in this colour, by how far the server has got with it.
pub fn entry_look(replica: &Replica, index: usize, colour: Token) -> Look {
    if index >= replica.flushed {
        Look::Ghost(colour)
    } else if index >= replica.applied {
        Look::Tinted(colour)
    } else {
        Look::Solid(colour)
    }
}

fn look(world: &World, server: Server, index: usize, at_risk_from: usize) -> Look {
    let replica = &server.node.replica;
    let Some(entry) = replica.log.get(index) else { return Look::Plain };
    let is_on_disk = index < replica.flushed;
    if is_lost(world, entry) || index >= at_risk_from {
        if is_on_disk { Look::Tinted(Token::Red) } else { Look::Ghost(Token::Red) }
    } else if server.is_up {
        entry_look(replica, index, colour(world, entry.epoch))
    } else if is_on_disk {
        Look::Plain
    } else {
        Look::Ghost(Token::Soft)
    }
}

fn draw_cells(sketch: &mut Sketch, stage: &Stage, server: Server, at_risk_from: usize) {
    for (index, entry) in
        server.node.replica.log.iter().enumerate().skip(stage.window.first_index())
    {
        let Some(cell) = stage.window.cell(server.row, index) else { continue };
        let is_lost = is_lost(stage.world, entry);
        let (words, look) = if is_lost {
            ("lost", Look::Solid(Token::Red))
        } else if stage.is_mistake(entry.value) {
            ("bad", entry_look(&server.node.replica, index, Token::Red))
        } else {
            ("", look(stage.world, server, index, at_risk_from))
        };
        draw_cell(sketch, cell, entry.value, remark(words), look);
    }
}

fn remark(words: &str) -> Text {
    Text::soft(words).optional()
}

/// An entry with its value. A narrow entry has no room for the value.
pub fn draw_cell(sketch: &mut Sketch, cell: Area, value: u32, below: Text, look: Look) {
    const MIN_HEIGHT_WITH_LARGE_VALUE: Em = Em(2.5);
    const LARGE_VALUE: f32 = 1.25;
    const SHARE_FOR_WORDS: f32 = 0.86;
    const CORNER_SHARE: f32 = 0.16;
    let is_large = cell.h >= MIN_HEIGHT_WITH_LARGE_VALUE * sketch.em;
    let value = Text::name(&format!("v{value}")).scaled(if is_large { LARGE_VALUE } else { 1.0 });
    sketch.card(cell, CORNER_SHARE * cell.shorter_side(), look);
    let room = cell.scaled(SHARE_FOR_WORDS).moved(0.0, -HAIRLINE);
    sketch.label(value.over(below).ink(look.text()).shrinking().optional(), Place::inside(room));
}

/// Draws a zoomed-out log with one bar for each run of entries that look alike.
fn draw_bars(sketch: &mut Sketch, stage: &Stage, server: Server, at_risk_from: usize) {
    let replica = &server.node.replica;
    let mut from = 0;
    let borders = [replica.applied, replica.flushed, at_risk_from, replica.log.len()];
    while let Some(to) = borders.into_iter().filter(|to| *to > from).min() {
        if let Some(bar) = stage.window.run(server.row, from, to) {
            sketch.rect(
                bar,
                CELL_CORNER * sketch.em,
                look(stage.world, server, to - 1, at_risk_from).style(),
            );
        }
        from = to;
    }
}

/// A small meter in the entry that the server is flushing or applying.
fn draw_work(sketch: &mut Sketch, stage: &Stage, server: Server) {
    const HALF_OF_VALUE: Em = Em(0.65);
    // Shares of the cell.
    const METER_WIDTH: f32 = 0.7;
    const METER_HEIGHT: f32 = 0.08;
    let replica = &server.node.replica;
    let work = stage.world.timers(server.id).filter_map(|(timer, from, until)| match timer {
        Timer::Flush => Some((replica.flushed, from, until)),
        Timer::Replay if !server.has_led() => Some((replica.applied, from, until)),
        _ => None,
    });
    for (index, from, until) in work {
        let (Some(cell), Some(entry)) =
            (stage.window.cell(server.row, index), replica.log.get(index))
        else {
            continue;
        };
        // In a low cell, the meter lies on the lower edge.
        let under_value =
            cell.bottom_part(cell.h / 2.0 - HALF_OF_VALUE * sketch.em).bottom_part(sketch.em);
        let meter = Area::around(
            under_value.middle(),
            METER_WIDTH * cell.w,
            (METER_HEIGHT * cell.h).max(HAIRLINE),
        );
        sketch.meter(
            meter,
            between(stage.world.now, from, until),
            colour(stage.world, entry.epoch),
        );
    }
}

/// Draws an empty red cell for a write that this server lacks or has dropped after a failover.
fn draw_gap(sketch: &mut Sketch, stage: &Stage, server: Server) {
    let gap = stage.world.record.gaps.get(usize::from(server.id)).copied().flatten();
    let Some(gap) = gap.filter(|gap| gap.index == server.node.replica.log.len()) else { return };
    if let Some(cell) = stage.window.cell(server.row, gap.index) {
        let fate = remark(if server.has_led() { "missing" } else { "dropped" });
        draw_cell(sketch, cell, gap.value, fate, Look::Ghost(Token::Red));
    }
}

fn label_log_out_of_view(sketch: &mut Sketch, stage: &Stage, server: Server) {
    let log = &server.node.replica.log;
    let is_out_of_view = log.len() <= stage.window.first_index();
    if is_out_of_view && let Some(last) = log.last() {
        let words = format!("its log ends at v{}", last.value);
        sketch.label(Text::soft(&words), Place::right_of(server.row.log.left_middle()));
    }
}

/// Says what the red entries of the first row are, below them.
pub fn label_risk(sketch: &mut Sketch, stage: &Stage) {
    const MAX_LABEL_WIDTH: Em = Em(10.6);
    let Some(server) = stage.server(0).filter(Server::is_leading) else { return };
    let replica = &server.node.replica;
    let from = at_risk_from(stage, server);
    let Some(run) = stage.window.run(server.row, from, replica.log.len()) else { return };
    let text = warning("at risk in a failover").or("at risk").wrapping().optional();
    let room = stage.layout.beside_note;
    let below_run =
        Area { x: run.x + sketch.space.medium, ..room.left_part(MAX_LABEL_WIDTH * sketch.em) }
            .moved_into(room);
    sketch.label(text, Place::aligned_in(below_run, 0.0, 0.0));
}
