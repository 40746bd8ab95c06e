//! The servers' logs, side by side, with the number of copies of each entry and the commit line.

use super::Frame;
use super::layout::Table;
use super::note::Target;
use super::servers::{leads, write_handle};
use crate::World;
use crate::clients::Proof;
use crate::lock::queue;
use crate::model::{Command, Entry, Server, Servers, has};
use crate::record::leader;
use crate::server::node_of;
use crate::settings::Duplicates;
use crate::subjects::{EMPTY, command_text, term_colour};
use crate::trail::{DWELL, Moment, is_cut_off};
use cluster::NodeId;
use draw::scene::Token;
use sketch::sizes::{CELL_CORNER, MARK_ARM, MEDIUM, PILL_HEIGHT, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, WIRE};
use std::ops::Range;

const MOST_COLUMNS: u32 = 10;
/// The least width of a column. It is more in a table that is wide, and again more for high rows or
/// long contents.
const NARROW_COLUMN: Em = Em(2.8);
const COLUMN: Em = Em(3.7);
const WIDE_COLUMN: Em = Em(4.2);
const WIDE_TABLE: Em = Em(16.0);
const HIGH_ROW: Em = Em(4.0);
/// The gap between cells, as a share of a row's height.
const GAP_OF_ROW: f32 = 0.12;
/// The height of each of a cell's two lines.
const LOWEST_LINE: Em = Em(1.0);
const HIGHEST_LINE: Em = Em(1.6);
const CROWN_WIDTH: Em = Em(1.2);
const REPLACED_TAG_HEIGHT: Em = Em(1.15);

/// The part of the logs that is in view.
struct Grid {
    table: Table,
    servers: usize,
    /// The indexes of the entries that have a column.
    indexes: Range<u32>,
    /// The entry that the note is about.
    lit: Option<(u32, Entry)>,
    target: Target,
    /// The distance between two cells.
    gap: f32,
}

impl Grid {
    fn new(sketch: &Sketch, frame: &Frame, table: Table, target: Target, longest: u32) -> Grid {
        let world = frame.world;
        let em = sketch.em;
        let lit = match target {
            Target::Entry { server, index } => {
                world.node(server).and_then(|it| entry_at(it, index)).map(|it| (index, it))
            }
            Target::Lock(_) => holders_entry(world),
            Target::Server(_) | Target::Tail { .. } => None,
        };
        let row = table.rows.row(0, world.count());
        let is_wide = row.w > WIDE_TABLE * em;
        let narrowest = match (is_wide, frame.shown.lock) {
            (true, true) => WIDE_COLUMN,
            (true, false) if row.h > HIGH_ROW * em => WIDE_COLUMN,
            (true, false) | (false, true) => COLUMN,
            (false, false) => NARROW_COLUMN,
        };
        let columns = ((row.w / (narrowest * em)) as u32).clamp(1, MOST_COLUMNS);
        // One column stays free for the next entry, unless there are only a few.
        let end = (longest + if columns > 4 { 2 } else { 1 }).max(columns + 1);
        let first = match target {
            Target::Entry { index, .. } | Target::Tail { index, .. } => index.min(end - columns),
            _ => end - columns,
        };
        let gap = (row.h * GAP_OF_ROW).min(if is_wide {
            sketch.space.medium
        } else {
            sketch.space.small
        });
        Grid { table, servers: world.count(), indexes: first..first + columns, lit, target, gap }
    }

    fn column(&self, index: u32) -> Area {
        self.table
            .rows
            .column(index.saturating_sub(self.indexes.start) as usize, self.indexes.len())
    }

    fn is_lit(&self, id: NodeId, index: u32, entry: Entry) -> bool {
        match self.target {
            Target::Tail { server, index: first } => server == id && index >= first,
            _ => self.lit == Some((index, entry)),
        }
    }

    fn cell(&self, id: NodeId, index: u32) -> Area {
        self.column(index).row(id.into(), self.servers).inset(self.gap / 2.0)
    }
}

pub fn entry_at(server: &Server, index: u32) -> Option<Entry> {
    server.log.get(index.checked_sub(1)? as usize).copied()
}

/// How many members have stored an entry, whether they are running or not.
pub fn copies(world: &World, members: Servers, index: u32, entry: Entry) -> u32 {
    world
        .nodes()
        .filter(|(_, server)| has(members, server.id) && entry_at(server, index) == Some(entry))
        .count() as u32
}

/// Draws the logs. Returns the point at which the note's line meets the number of the entry that it
/// is about.
pub fn draw(sketch: &mut Sketch, frame: &Frame, target: Target) -> Option<Point> {
    let world = frame.world;
    let table = frame.layout.logs?;
    let longest = world.nodes().map(|(_, server)| server.log.len() as u32).max().unwrap_or(0);
    let grid = Grid::new(sketch, frame, table, target, longest);

    draw_cut(sketch, frame, &grid);
    draw_commit_line(sketch, frame, &grid);
    for (id, server) in world.nodes() {
        draw_name(sketch, frame, table.names.row(id.into(), grid.servers), server);
        draw_row(sketch, frame, &grid, server);
    }
    draw_indexes(sketch, frame, &grid, longest);
    // A log that has only its first, empty entry has nothing worth counting.
    let has_content = longest > 1 || !world.record.writes.is_empty();
    if has_content && !table.foot.is_empty() {
        draw_copies(sketch, frame, &grid);
    }
    let (Target::Entry { index, .. } | Target::Tail { index, .. }) = target else { return None };
    // With the lock, the note stands below the logs, and its line would cross them.
    (!frame.shown.lock)
        .then(|| grid.column(index).in_row(table.head).top_middle().up(sketch.space.tiny))
}

/// The request of the client that holds the lock.
fn holders_entry(world: &World) -> Option<(u32, Entry)> {
    let index = queue(&world.record.committed).first()?.token;
    Some((index, *world.record.committed.get(index as usize - 1)?))
}

/// The letter of a server, after a cross if it is down or a crown if it leads.
fn draw_name(sketch: &mut Sketch, frame: &Frame, area: Area, server: &Server) {
    if area.is_empty() {
        return;
    }
    let world = frame.world;
    let id = node_of(server.id);
    let sign = area.point(0.32, 0.5);
    let letter = area.point(0.74, 0.5);
    sketch.hit_area(
        Area::around(letter, sketch.em, sketch.em),
        cluster::node(id),
        &world.title(id),
    );
    let ink =
        if world.is_up(id) && has(frame.members, server.id) { Token::Ink } else { Token::Soft };
    sketch.label(Text::name(&world.name(id)).ink(ink), Place::at(letter));
    if !world.is_up(id) {
        sketch.cross(sign, MARK_ARM * sketch.em);
    } else if leads(frame, server) {
        sketch.crown(sign, CROWN_WIDTH * sketch.em, term_colour(server.term));
    }
}

fn draw_row(sketch: &mut Sketch, frame: &Frame, grid: &Grid, server: &Server) {
    let id = node_of(server.id);
    if server.compacted >= grid.indexes.start {
        draw_snapshot(sketch, frame.world, grid, id, server);
    }
    let mut replaced = None;
    for index in grid.indexes.clone().filter(|index| *index > server.compacted) {
        let cell = grid.cell(id, index);
        if let Some(entry) = entry_at(server, index) {
            replaced = draw_entry(sketch, frame.world, grid, server, index, entry)
                .map(|it| (cell, it))
                .or(replaced);
            continue;
        }
        sketch.log_cell(cell, None);
        if index as usize == server.log.len() + 1 && leads(frame, server) {
            draw_plus(sketch, cell);
            write_handle(sketch, cell, server);
        }
    }
    // The tag comes last, because it may be wider than its cell.
    if let Some((cell, value)) = replaced {
        draw_replaced(sketch, cell, value);
    }
}

fn content(world: &World, index: u32, entry: Entry) -> String {
    let proof = Proof::Entry { index, term: entry.term };
    let is_read = || world.record.reads.iter().rev().take(16).any(|read| read.proof == proof);
    if entry.command == Command::Empty && is_read() {
        "read".into()
    } else {
        command_text(entry.command)
    }
}

/// The lines of a cell for its term and its content. A low cell has only the second.
fn lines_of(sketch: &Sketch, cell: Area) -> [Area; 2] {
    let line = Track::content(LOWEST_LINE * sketch.em, HIGHEST_LINE * sketch.em);
    // The lines of a high cell keep together.
    cell.flattened_to((0.8 * cell.h).max(2.0 * (LOWEST_LINE * sketch.em) + 1.0))
        .rows(0.0, [line.optional(), line])
}

/// Returns the value that the entry has just replaced, if any.
fn draw_entry(
    sketch: &mut Sketch,
    world: &World,
    grid: &Grid,
    server: &Server,
    index: u32,
    entry: Entry,
) -> Option<u32> {
    let id = node_of(server.id);
    let cell = grid.cell(id, index);
    let colour = term_colour(entry.term);
    let is_committed = index <= server.commit;
    let mut replaced = world
        .record
        .trail
        .replaced
        .iter()
        .filter(|old| old.server == id && old.at + DWELL >= world.now);
    let replaced = replaced.find(|old| old.index <= index);
    let term = Text::new(&format!("t{}", entry.term)).optional();
    let (look, head) = match repeated_effect(world, index, entry) {
        _ if !is_committed => (Look::Ghost(colour), term),
        Some(Duplicates::Applied) => (Look::Solid(Token::Red), Text::new("again")),
        Some(Duplicates::Ignored) => (Look::Plain, Text::new("ignored").or("skip")),
        None if grid.is_lit(id, index, entry) && replaced.is_none() => (Look::Solid(colour), term),
        None => (Look::Tinted(colour), term),
    };
    sketch.log_cell(cell, Some(sketch::Entry { head: "", content: "", look }));
    let ink = if matches!(look, Look::Solid(_)) { look.text() } else { Token::Ink };
    let [upper, lower] = lines_of(sketch, cell);
    sketch.label(head.small().ink(ink), Place::inside(upper));
    let text = content_text(&content(world, index, entry), entry.command, lower.h / sketch.em);
    sketch.label(text.ink(ink), Place::inside(lower.padded(1.0, 0.0)));
    replaced.filter(|old| old.index == index)?.entry.value()
}

/// A value grows with its line, whose height is given in text sizes.
fn content_text(content: &str, command: Command, line_height: f32) -> Text {
    const VALUE_OF_LINE: f32 = 0.8;
    const LARGEST_VALUE: f32 = 1.15;
    let strong = Text::name(content).small();
    match command {
        Command::Empty if content == EMPTY => Text::soft(content).or("–"),
        Command::Empty => strong,
        Command::Value(value) => strong
            .or(&value.to_string())
            .scaled((VALUE_OF_LINE * line_height).min(LARGEST_VALUE))
            .shrinking(),
        Command::Members(servers) => strong.or(&format!("n={}", servers.count_ones())),
        Command::Lock(client) => strong.or(&format!("L{}", client + 1)),
        Command::EndSession(client) => strong.or(&format!("E{}", client + 1)),
    }
}

fn draw_plus(sketch: &mut Sketch, cell: Area) {
    let sign = Area::of_disc(cell.middle(), (MARK_ARM * sketch.em).min(cell.h / 3.0));
    let bar = Path::at(sign.left_middle()).line_to(sign.right_middle());
    sketch.path(
        &bar.jump_to(sign.top_middle()).line_to(sign.bottom_middle()),
        Style::line(WIRE, MEDIUM),
    );
}

/// One block in place of the entries that a server has dropped. It says which value they led to.
fn draw_snapshot(sketch: &mut Sketch, world: &World, grid: &Grid, id: NodeId, server: &Server) {
    let first = grid.cell(id, grid.indexes.start);
    let last = grid.cell(id, server.compacted.min(grid.indexes.end - 1));
    let block = Area { w: last.right() - first.x, ..first };
    let is_new = matches!(world.record.trail.recent(world.now), Some((Moment::InstalledSnapshot(at), _)) if at == id);
    let look = if is_new { Look::Solid(term_colour(server.term)) } else { Look::Plain };
    sketch.log_cell(block, Some(sketch::Entry { head: "", content: "", look }));
    let value = server.log.iter().take(server.compacted as usize).rev().find_map(Entry::value);
    let long = format!("snapshot: {}", crate::clients::value_name(value));
    sketch.label(
        Text::name(&long).or("snapshot").or("snap").small().ink(look.text()),
        Place::inside(block),
    );
}

/// A tag that says which value a cell had before. It takes the place of the term if it must. A low
/// cell gets a cross.
fn draw_replaced(sketch: &mut Sketch, cell: Area, value: u32) {
    let [upper, lower] = lines_of(sketch, cell);
    if upper.is_empty() {
        return sketch.cross(cell.point(0.85, 0.25), (MARK_ARM * sketch.em).min(cell.h / 5.0));
    }
    let text = Text::name(&format!("was v{value}")).small().ink(Token::Card);
    let h = REPLACED_TAG_HEIGHT * sketch.em;
    let middle = Point { y: (cell.y + h / 4.0).min(lower.y - h / 2.0), ..cell.middle() };
    let tag = sketch.inside(Area::around(middle, sketch.width_of(&text) + sketch.space.small, h));
    draw_flag(sketch, tag, Token::Red, text);
    sketch.keep_clear(tag.inset(1.0));
}

fn draw_flag(sketch: &mut Sketch, area: Area, colour: Token, text: Text) {
    sketch.rect(area, CELL_CORNER * sketch.em, Style::filled(colour));
    sketch.label(text.important(), Place::inside(area));
}

/// Continues a partition between the rows.
fn draw_cut(sketch: &mut Sketch, frame: &Frame, grid: &Grid) {
    for id in frame
        .ids()
        .skip(1)
        .filter(|id| is_cut_off(frame.world, id - 1) != is_cut_off(frame.world, *id))
    {
        let row = grid.table.names.union(grid.table.rows).row(id.into(), grid.servers);
        sketch.line(row.top_left(), row.top_right(), Style::line(Token::Red, THIN).dashed());
    }
}

/// The first entry in view in whose place another was committed. The commit line passes before it.
fn first_rival(world: &World, grid: &Grid, server: &Server) -> Option<u32> {
    grid.indexes.clone().filter(|index| *index > server.commit).find(|index| {
        let committed = world.record.committed.get(*index as usize - 1);
        entry_at(server, *index).zip(committed).is_some_and(|(own, committed)| own != *committed)
    })
}

fn draw_commit_line(sketch: &mut Sketch, frame: &Frame, grid: &Grid) {
    let Table { head, rows, foot, names } = grid.table;
    let committed = frame.world.record.committed.len() as u32;
    if committed + 1 < grid.indexes.start || committed >= grid.indexes.end {
        return;
    }
    let x = grid.column(committed + 1).x.min(rows.right() - 1.0);
    let mut corners = vec![Point::new(x, head.middle().y)];
    for (id, server) in frame.world.nodes() {
        if let Some(index) = first_rival(frame.world, grid, server) {
            let row = grid.column(index).row(id.into(), grid.servers);
            // Neighbouring rows share one detour.
            if corners.last().is_some_and(|last| id == 0 || last.y > row.y - 1.0) {
                corners.pop();
            } else {
                corners.push(Point::new(x, row.y));
            }
            corners.extend([row.top_left(), row.bottom_left(), Point::new(x, row.bottom())]);
        }
    }
    corners.push(Point::new(x, foot.bottom()));
    sketch.path(&Path::through(corners), Style::line(Token::Ink, THICK));
    if foot.is_empty() {
        return;
    }
    let text = Text::name("commit index").small().ink(Token::Card);
    let w = sketch.width_of(&text) + sketch.space.large;
    let left = if x - w >= names.x || x + w > rows.right() {
        x + THICK / 2.0 - w
    } else {
        x - THICK / 2.0
    };
    let flag =
        Area { x: left, w, ..foot.bottom_part((foot.h / 2.0 - 1.0).min(PILL_HEIGHT * sketch.em)) };
    draw_flag(sketch, sketch.inside(flag), Token::Ink, text);
}

fn draw_indexes(sketch: &mut Sketch, frame: &Frame, grid: &Grid, longest: u32) {
    let Table { head, names, .. } = grid.table;
    for index in grid.indexes.clone().filter(|index| *index <= longest) {
        let number = index.to_string();
        let is_lit = grid.lit.is_some_and(|(lit, _)| lit == index);
        let text = if is_lit { Text::name(&number) } else { Text::soft(&number) };
        sketch.label(text, Place::inside(grid.column(index).in_row(head)));
    }
    // In rows, the first client's words stand there.
    if !names.is_empty() || !frame.shown.clients {
        sketch.label(Text::soft("entry"), Place::left_of(head));
    }
}

/// The entry at an index whose copies are counted: that of the note, of the leader, or of the
/// newest log.
fn counted_entry(world: &World, grid: &Grid, index: u32) -> Option<Entry> {
    let lit = grid.lit.filter(|(lit, _)| *lit == index).map(|(_, entry)| entry);
    let committed = || world.record.committed.get(index as usize - 1).copied();
    let newest = || {
        world
            .nodes()
            .filter_map(|(_, server)| entry_at(server, index))
            .max_by_key(|entry| entry.term)
    };
    lit.or_else(|| entry_at(leader(world)?.1, index)).or_else(committed).or_else(newest)
}

fn draw_copies(sketch: &mut Sketch, frame: &Frame, grid: &Grid) {
    let world = frame.world;
    let line = grid.table.foot.row(0, 2).padded(0.0, 1.0).flattened_to(PILL_HEIGHT * sketch.em);
    for index in grid.indexes.clone() {
        let Some(entry) = counted_entry(world, grid, index) else { continue };
        let count = format!(
            "{}/{}",
            copies(world, frame.members, index, entry),
            frame.members.count_ones()
        );
        let cell = grid.column(index).in_row(line);
        let mut text = Text::soft(&count);
        if grid.lit == Some((index, entry)) {
            let is_committed = index as usize <= world.record.committed.len()
                && world
                    .nodes()
                    .any(|(_, it)| it.commit >= index && entry_at(it, index) == Some(entry));
            text = text.bold().ink(if is_committed { Token::Card } else { Token::Ink });
            let look = if is_committed { Look::Solid(Token::Ink) } else { Look::Ghost(Token::Ink) };
            sketch.card(cell.narrowed_to(sketch.width_of(&text) + sketch.em), cell.h, look);
        }
        sketch.label(text, Place::inside(cell));
    }
    sketch.label(Text::soft("copies"), Place::left_of(line));
}

/// What became of a committed value that an earlier entry has, too. `None` for any other entry.
pub fn repeated_effect(world: &World, index: u32, entry: Entry) -> Option<Duplicates> {
    let write =
        world.record.writes.get(entry.value()? as usize - 1).filter(|write| write.times_sent > 1);
    let (this, earlier) =
        world.record.committed.get(..write.and(Some(index))? as usize)?.split_last()?;
    (*this == entry && earlier.iter().any(|other| other.command == entry.command))
        .then_some(world.settings.duplicates)
}
