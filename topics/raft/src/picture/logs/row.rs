//! Draws one server's row in the table of logs: its name, its snapshot, and its entries.
//!
//! An entry is a cell in the colour of its term, with the term above the command. It is only an
//! outline until this server knows that it is committed. A leader's next free cell is a button that
//! writes a value.

use super::grid::Grid;
use super::{draw_flag, duplicate_handling};
use crate::World;
use crate::clients::{LeadershipProof, value_name};
use crate::model::{Command, Entry, Server, ServerSet};
use crate::picture::Frame;
use crate::picture::servers::add_write_button;
use crate::recent::Highlight;
use crate::server::node_of;
use crate::settings::Duplicates;
use crate::subjects::{command_text, term_colour};
use draw::scene::Token;
use sketch::sizes::{MARK_ARM, MEDIUM};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, WIRE};

/// The height of each of a cell's two lines.
const MIN_LINE_HEIGHT: Em = Em(1.0);
const MAX_LINE_HEIGHT: Em = Em(1.6);
const CROWN_WIDTH: Em = Em(1.2);
const REPLACED_TAG_HEIGHT: Em = Em(1.15);
/// How many of the latest reads are searched for the one that an entry belongs to.
const SEARCH_DEPTH: usize = 16;

pub fn draw(sketch: &mut Sketch, frame: &Frame, grid: &Grid, server: &Server) {
    let world = frame.world;
    let id = node_of(server.id);
    draw_name(sketch, frame, grid.row_of(grid.table.names, id), server);
    if server.compacted >= grid.indexes.start {
        draw_snapshot(sketch, world, grid, server);
    }

    let just_replaced = world.record.recent.just_replaced(id, world.now);
    let mut replaced_value = None;
    for index in grid.indexes.clone().filter(|index| *index > server.compacted) {
        let cell = grid.cell(id, index);
        let Some(entry) = server.entry_at(index) else {
            sketch.log_cell(cell, None);
            let is_next = index == server.last_index() + 1 && frame.is_running_leader(server);
            if is_next && sketch.has_buttons {
                draw_plus(sketch, cell);
                add_write_button(sketch, cell, server);
            }
            continue;
        };
        draw_entry(sketch, world, grid, server, index, entry);
        if let Some(old) = just_replaced.filter(|old| old.index == index) {
            replaced_value = old.entry.value().map(|value| (cell, value));
        }
    }

    // The tag comes last, because it may be wider than its cell.
    if let Some((cell, value)) = replaced_value {
        draw_replaced_tag(sketch, cell, value);
    }
}

/// The letter of a server, after a cross if it is down or a crown if it leads.
fn draw_name(sketch: &mut Sketch, frame: &Frame, area: Area, server: &Server) {
    if area.is_empty() {
        return;
    }
    let world = frame.world;
    let id = node_of(server.id);
    let letter = area.point(0.74, 0.5);
    sketch.hit_area(
        Area::around(letter, sketch.em, sketch.em),
        cluster::node(id),
        &world.title(id),
    );
    let is_active = world.is_up(id) && frame.is_member(server);
    let ink = if is_active { Token::Ink } else { Token::Soft };
    sketch.label(Text::name(&world.name(id)).ink(ink), Place::at(letter));

    let icon = area.point(0.32, 0.5);
    if !world.is_up(id) {
        sketch.cross(icon, MARK_ARM * sketch.em);
    } else if frame.is_running_leader(server) {
        sketch.crown(icon, CROWN_WIDTH * sketch.em, term_colour(server.current_term));
    }
}

fn draw_entry(
    sketch: &mut Sketch,
    world: &World,
    grid: &Grid,
    server: &Server,
    index: u32,
    entry: Entry,
) {
    let id = node_of(server.id);
    let colour = term_colour(entry.term);
    // Entries that have just replaced others are not highlighted, even if the note is about them.
    let just_replaced = world.record.recent.just_replaced(id, world.now);
    let is_replacement = just_replaced.is_some_and(|old| old.index <= index);
    let is_highlighted = grid.is_highlighted(id, index, entry) && !is_replacement;

    let term = Text::new(&format!("t{}", entry.term)).optional();
    let (look, heading) = if index > server.commit_index {
        (Look::Ghost(colour), term)
    } else {
        match duplicate_handling(world, index, entry) {
            Some(Duplicates::Applied) => (Look::Solid(Token::Red), Text::new("again")),
            Some(Duplicates::Ignored) => (Look::Plain, Text::new("ignored").or("skip")),
            None if is_highlighted => (Look::Solid(colour), term),
            None => (Look::Tinted(colour), term),
        }
    };

    let cell = grid.cell(id, index);
    draw_blank_cell(sketch, cell, look);
    let ink = if matches!(look, Look::Solid(_)) { look.text() } else { Token::Ink };
    let [upper, lower] = lines_of(sketch, cell);
    sketch.label(heading.small().ink(ink), Place::inside(upper));
    let command = command_label(world, index, entry, lower.h / sketch.em);
    sketch.label(command.ink(ink), Place::inside(lower.padded(1.0, 0.0)));
}

fn draw_blank_cell(sketch: &mut Sketch, cell: Area, look: Look) {
    sketch.log_cell(cell, Some(sketch::Entry { head: "", content: "", look }));
}

/// The lines of a cell for its term and its command. In a low cell, the first is empty.
fn lines_of(sketch: &Sketch, cell: Area) -> [Area; 2] {
    let min_height = MIN_LINE_HEIGHT * sketch.em;
    let line = Track::content(min_height, MAX_LINE_HEIGHT * sketch.em);
    // In a high cell, the lines keep away from the edges.
    let text_height = (0.8 * cell.h).max(2.0 * min_height + 1.0);
    cell.flattened_to(text_height).rows(0.0, [line.optional(), line])
}

/// An entry's command, with a shorter form for narrow cells. A value grows with its line, whose
/// height is given in ems.
fn command_label(world: &World, index: u32, entry: Entry, line_height: f32) -> Text {
    const VALUE_SHARE_OF_LINE: f32 = 0.8;
    const MAX_VALUE_SCALE: f32 = 1.15;
    let command = command_text(entry.command);
    let bold = Text::name(&command).small();
    match entry.command {
        Command::Empty if is_read(world, index, entry) => Text::name("read").small(),
        Command::Empty => Text::soft(&command).or("–"),
        Command::Value(value) => {
            let scale = (VALUE_SHARE_OF_LINE * line_height).min(MAX_VALUE_SCALE);
            bold.or(&value.to_string()).scaled(scale).shrinking()
        }
        Command::Members(servers) => bold.or(&format!("n={}", servers.size())),
        Command::Lock(client) => bold.or(&format!("L{}", client + 1)),
        Command::EndSession(client) => bold.or(&format!("E{}", client + 1)),
    }
}

/// Whether a no-op was appended for a read that goes through the log.
fn is_read(world: &World, index: u32, entry: Entry) -> bool {
    let proof = LeadershipProof::Entry { index, term: entry.term };
    world.record.reads.iter().rev().take(SEARCH_DEPTH).any(|read| read.proof == proof)
}

fn draw_plus(sketch: &mut Sketch, cell: Area) {
    let square = Area::of_disc(cell.middle(), (MARK_ARM * sketch.em).min(cell.h / 3.0));
    let plus = Path::at(square.left_middle())
        .line_to(square.right_middle())
        .jump_to(square.top_middle())
        .line_to(square.bottom_middle());
    sketch.path(&plus, Style::line(WIRE, MEDIUM));
}

/// One block in place of the entries that a server has compacted, with the value that they led to.
fn draw_snapshot(sketch: &mut Sketch, world: &World, grid: &Grid, server: &Server) {
    let id = node_of(server.id);
    let first = grid.cell(id, grid.indexes.start);
    let last = grid.cell(id, server.compacted.min(grid.indexes.end - 1));
    let block = Area { w: last.right() - first.x, ..first };

    let is_just_installed = match world.record.recent.highlight(world.now) {
        Some((Highlight::InstalledSnapshot(receiver), _)) => receiver == id,
        _ => false,
    };
    let look =
        if is_just_installed { Look::Solid(term_colour(server.current_term)) } else { Look::Plain };
    draw_blank_cell(sketch, block, look);

    let compacted = server.log.iter().take(server.compacted as usize);
    let value = value_name(compacted.rev().find_map(Entry::value));
    let text = Text::name(&format!("snapshot: {value}")).or("snapshot").or("snap");
    sketch.label(text.small().ink(look.text()), Place::inside(block));
}

/// A red tag at the top of a cell that says which value the cell had before. A low cell gets only a
/// cross.
fn draw_replaced_tag(sketch: &mut Sketch, cell: Area, value: u32) {
    let [upper, lower] = lines_of(sketch, cell);
    if upper.is_empty() {
        sketch.cross(cell.point(0.85, 0.25), (MARK_ARM * sketch.em).min(cell.h / 5.0));
        return;
    }

    // The tag may cover the term, but never the command.
    let text = Text::name(&format!("was v{value}")).small().ink(Token::Card);
    let width = sketch.width_of(&text) + sketch.space.small;
    let height = REPLACED_TAG_HEIGHT * sketch.em;
    let y = (cell.y + height / 4.0).min(lower.y - height / 2.0);
    let tag = sketch.inside(Area::around(Point { y, ..cell.middle() }, width, height));
    draw_flag(sketch, tag, Token::Red, text);
    sketch.keep_clear(tag.inset(1.0));
}
