//! Shows the policies that compare all servers, as a small bar chart inside the balancer. Each
//! server has a column with its load (open requests, expected time or bytes) above a chip with its
//! letter. The chosen server is highlighted.

use super::Face;
use crate::picture::lane::draw_chip;
use crate::picture::layout::TIGHT_LINE;
use crate::picture::queues::FILL;
use crate::policy::Family;
use draw::scene::Token;
use explainer::grouped;
use sim::MS;
use sketch::sizes::{CELL_CORNER, ICON, THICK};
use sketch::{Area, Em, Place, Sketch, Style, Text, Track, hue};

const MAX_COLUMN_WIDTH: Em = Em(3.2);
const MIN_HEIGHT_UNDER_TITLE: Em = Em(2.3);
const MIN_WIDTH_WITH_LETTER: Em = Em(0.9);
const MIN_WIDTH_WITH_COUNT: Em = Em(1.3);
const MIN_WIDTH_WITH_TIME: Em = Em(2.0);
const MIN_HEIGHT_WITH_VALUE: Em = Em(3.0);

pub fn draw(sketch: &mut Sketch, face: &Face, family: Family) {
    let Sketch { em, space, .. } = *sketch;
    let servers = face.servers();
    let tracks = [sketch.lines(1).optional(), Track::rest().at_least(MIN_HEIGHT_UNDER_TITLE * em)];
    let [heading, area] = face.area.rows(space.small, tracks);
    sketch.label(title(face, family).optional(), Place::inside(heading.padded(-space.small, 0.0)));

    let area = area.narrowed_to(MAX_COLUMN_WIDTH * em * servers as f32);
    let width = area.w / servers as f32;
    let has_letters = width >= MIN_WIDTH_WITH_LETTER * em && area.h >= 2.0 * (TIGHT_LINE * em);
    let chip_height =
        if has_letters { (0.8 * width).min(ICON * em).max(TIGHT_LINE * em) } else { THICK };
    let is_count = matches!(family, Family::FewestOpen | Family::FirstFree);
    let value_width = if is_count { MIN_WIDTH_WITH_COUNT } else { MIN_WIDTH_WITH_TIME };
    let has_values = family != Family::FewestBytes
        && width >= value_width * em
        && area.h - chip_height >= MIN_HEIGHT_WITH_VALUE * em;

    // A balancer's own counts are drawn as they are now, so that they agree with the servers beside
    // them.
    let is_live = is_count && face.lane.report_age().is_none();
    let load_of = |server| if is_live { face.balancer.load(server) } else { face.load(server) };
    let top = (0..servers).map(load_of).fold(least_top(face, is_count), u64::max);
    for server in 0..servers {
        let column = area.column(server, servers);
        let load = load_of(server);
        let is_chosen = face.chosen() == Some(server);
        let is_used = face.balancer.uses(server);
        let (bar, chip) = column.split_bottom(chip_height);
        draw_chip(sketch, chip.narrowed_to(0.86 * width), server, face.look_of(server));

        let (_, room) = bar.split_top(if has_values { TIGHT_LINE * em } else { 0.0 });
        let (room, _) = room.split_bottom(space.tiny);
        let colour = if is_used { hue(server) } else { Token::Line };
        let filled = draw_column(sketch, room, load, top, is_count, colour);
        if has_values && is_used {
            // A time is shown in whole milliseconds.
            let value = if is_count { load } else { (load + MS / 2) / MS };
            let value = grouped(value as i64);
            let text = if is_chosen { Text::name(&value).small() } else { Text::soft(&value) };
            sketch.label(
                text.optional(),
                Place::inside(bar.top_part(filled.y - bar.y).bottom_part(TIGHT_LINE * em)),
            );
        }
    }
}

/// What the columns measure.
fn title(face: &Face, family: Family) -> Text {
    let is_reported = face.lane.report_age().is_some();
    let (long, short) = match (family, is_reported) {
        (Family::Fastest, _) => ("expected time, ms", "latency"),
        (Family::FewestBytes, _) => ("recent bytes", "bytes"),
        (_, true) => ("open, as reported", "reported"),
        (_, false) => ("open requests", "open"),
    };
    Text::soft(long).or(short)
}

/// The least load that fills a column.
fn least_top(face: &Face, is_count: bool) -> u64 {
    let least = if is_count { 2 } else { face.lane.pool.settings.service_time.micros() / 4 };
    least.max(1)
}

/// A stack of dots for a small count, and otherwise a bar. Returns the part of the room that it
/// fills.
fn draw_column(
    sketch: &mut Sketch,
    room: Area,
    load: u64,
    top: u64,
    is_count: bool,
    colour: Token,
) -> Area {
    const MIN_DOT_SIZE_PX: f32 = 5.0;
    let room = room.narrowed_to(room.w * 2.0 / 3.0);
    let step = (room.h / top as f32).min(room.w);
    if is_count && step >= MIN_DOT_SIZE_PX {
        let dot = |index| room.bottom_middle().up(step * (index as f32 + 0.5));
        sketch.dots((0..load).map(dot), FILL * step / 2.0, colour);
        return room.bottom_part(step * load as f32);
    }
    let bar = room.bottom_part(room.h * load as f32 / top as f32);
    sketch.rect(bar, CELL_CORNER * sketch.em, Style::filled(colour));
    bar
}
