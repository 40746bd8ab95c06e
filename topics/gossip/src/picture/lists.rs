//! The panel "Membership lists": a table with a row for each node and a column for each member. A
//! cell's colour shows what that node believes about that member. A large cluster shows a sample of
//! its nodes.

use super::beliefs::{self, Focus, entry_style, focus, sample};
use super::traffic::shown_request;
use super::{draw_title, longest_name, short_name};
use crate::World;
use crate::member::Detector;
use crate::settings::Method;
use crate::trace::Belief;
use cluster::NodeId;
use draw::scene::Token;
use explainer::grouped;
use sketch::sizes::{CELL_CORNER, LINE_HEIGHT, MEDIUM};
use sketch::{Area, Em, Key, Place, Sketch, Style, Text, Track};

const MIN_ROWS: usize = 5;
const MAX_ROWS: usize = 20;
const MIN_CELL_SIZE: Em = Em(0.6);
const MAX_CELL_HEIGHT: Em = Em(3.6);
/// The least size of a cell with a counter, with a word, and with a timer.
const MIN_HEIGHT_WITH_TEXT: Em = Em(0.95);
const MIN_WIDTH_WITH_WORD: Em = Em(2.6);
const MIN_HEIGHT_WITH_TIMER: Em = Em(2.0);
const TIMER_HEIGHT_PX: f32 = 3.5;

pub fn draw(sketch: &mut Sketch, world: &World, area: Area, highlighted: Option<NodeId>) {
    let em = sketch.em;
    let count = world.count();
    let has_counters = world.settings.method == Method::Counters;
    let names_width = longest_name(sketch, world).max(em) + sketch.space.small;
    let table = area.split_left(names_width).1.padded(1.0, 0.0);
    let side = table.w.min(table.h - 3.0 * (LINE_HEIGHT * em));
    let most = ((side / (MIN_CELL_SIZE * em)) as usize).clamp(MIN_ROWS, MAX_ROWS);

    // The table outlines one node's row, or else the tracked member's column.
    let row = shown_request(world).map(|request| request.entry).or(highlighted);
    let outlines_column = focus(world) == Focus::Member && row.is_none();
    let column = if outlines_column { Some(world.record.tracked.subject) } else { None };
    let ids = sample(count, most, row.or(column).unwrap_or(0));

    let shown = ids.len();
    let highest = table.w.min(MAX_CELL_HEIGHT * em * shown as f32);
    let cells = Track::rest()
        .at_least(highest.min(MIN_HEIGHT_WITH_TEXT * em * shown as f32))
        .at_most(highest);
    let line = sketch.lines(1);
    let legend = Track::fixed(LINE_HEIGHT * em + sketch.space.medium).optional();
    let [heading, members, grid, legend] = table.rows(0.0, [line, line, cells, legend]);

    let noun = if has_counters { "Heartbeat counters" } else { "Membership lists" };
    let whose = if shown < count {
        format!("{shown} of {}", grouped(count as i64))
    } else {
        "a row for each node".into()
    };
    draw_title(sketch, area.in_row(heading), Text::new(&format!("{noun}: {whose}")).or(noun));

    let looked_at = row.or(column);
    for (place, id) in ids.iter().copied().enumerate() {
        draw_list(sketch, world, grid.row(place, shown), id, &ids, has_counters);
        write_names(
            sketch,
            world,
            id,
            grid.row(place, shown),
            members.column(place, shown),
            place,
            looked_at,
        );
    }
    if let Some(place) = ids.iter().position(|id| Some(*id) == looked_at) {
        let outline =
            if row.is_some() { grid.row(place, shown) } else { grid.column(place, shown) };
        sketch.rect(outline, CELL_CORNER * em, Style::line(Token::Ink, MEDIUM));
    }
    if !legend.is_empty() {
        draw_legend(sketch, world, area.in_row(legend).bottom_part(LINE_HEIGHT * em));
    }
}

/// Names a node beside its row and at the head of its column. In a dense table, names may be
/// omitted, except the name of `looked_at`, the outlined node.
fn write_names(
    sketch: &mut Sketch,
    world: &World,
    id: NodeId,
    row: Area,
    head: Area,
    place: usize,
    looked_at: Option<NodeId>,
) {
    let name = world.name(id);
    let is_spare = looked_at != Some(id);
    sketch.label(
        Text::name(&name).small().optional_if(is_spare && row.h < sketch.em),
        Place::left_of(row),
    );

    // All columns use the same form of name. If names are wider than a column, every other one is
    // left out.
    let words = if longest_name(sketch, world) + sketch.space.tiny < head.w {
        &name
    } else {
        short_name(&name)
    };
    let room = if is_spare && place % 2 == 1 { head.w - sketch.space.small } else { f32::MAX };
    sketch.label(Text::soft(words).optional_if(is_spare), Place::at(head.middle()).within(room));
}

/// The list of one node.
fn draw_list(
    sketch: &mut Sketch,
    world: &World,
    row: Area,
    holder: NodeId,
    members: &[NodeId],
    has_counters: bool,
) {
    if !world.is_up(holder) {
        sketch.rect(row.inset(1.0), CELL_CORNER * sketch.em, Style::filled(Token::Wash));
        let place = Place::inside(row).or(Place::left_in(row.padded(sketch.space.medium, 0.0)));
        return sketch.label(Text::soft("down").optional(), place);
    }
    for (place, member) in members.iter().enumerate() {
        draw_entry(sketch, world, row.column(place, members.len()), holder, *member, has_counters);
    }
}

/// One cell: what `holder` believes about `member`, as a colour and, if there is room, as a word or
/// a heartbeat counter.
fn draw_entry(
    sketch: &mut Sketch,
    world: &World,
    cell: Area,
    holder: NodeId,
    member: NodeId,
    has_counters: bool,
) {
    /// Shares of the cell's shorter side.
    const MARGIN: f32 = 0.06;
    const CORNER: f32 = 0.16;
    let Some(node) = world.node(holder) else { return };
    let em = sketch.em;
    let belief = Belief::about(member, node);
    let (style, ink) = entry_style(belief);
    let cell = cell.inset((cell.shorter_side() * MARGIN).min(sketch.space.tiny));
    sketch.rect(cell, cell.shorter_side() * CORNER, style);
    if cell.h < MIN_HEIGHT_WITH_TEXT * em {
        return;
    }

    let text = if let Detector::Heartbeats(table) = &node.detector
        && has_counters
        && belief != Belief::Nothing
    {
        let is_tracked = focus(world) == Focus::Member && member == world.record.tracked.subject;
        let is_timing_out = is_tracked && holder != member && belief != Belief::Dead;
        if is_timing_out && cell.h >= MIN_HEIGHT_WITH_TIMER * em {
            let bar = Area::around(cell.point(0.5, 0.84), 0.7 * cell.w, TIMER_HEIGHT_PX);
            let share_left = beliefs::timeout_share_left(world, table.ages[usize::from(member)]);
            sketch.meter(bar, share_left, beliefs::SUSPECT);
        }
        Text::name(&table.counters[usize::from(member)].to_string())
    } else if cell.w < MIN_WIDTH_WITH_WORD * em {
        return;
    } else {
        let short_form = if matches!(belief, Belief::Suspect(_)) { "?" } else { "" };
        Text::new(beliefs::word(belief)).or(short_form)
    };
    sketch.label(text.small().ink(ink).optional(), Place::inside(cell));
}

/// If the legend has too little room, it omits "suspect", and also "dead" once nodes have rejoined.
fn draw_legend(sketch: &mut Sketch, world: &World, row: Area) {
    let key = |belief: Belief, text: Text| Key::square(text, entry_style(belief).0);
    let is_swim = world.settings.method == Method::Swim;
    let has_rejoined = is_swim && !world.record.trace.reunion.is_empty();
    let mut keys = vec![key(Belief::Alive(0), Text::soft("alive"))];
    if has_rejoined {
        keys.push(key(Belief::Joined, Text::soft("new identity")));
    }
    keys.push(key(Belief::Dead, Text::soft("dead").optional_if(has_rejoined)));
    if is_swim {
        keys.push(key(Belief::Suspect(0), Text::soft("suspect").optional()));
    }
    sketch.legend(row, keys);
}
