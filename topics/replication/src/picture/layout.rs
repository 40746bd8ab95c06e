//! The layout of the picture with one leader. It does not depend on who leads, so nothing jumps in
//! a failover.
//!
//! ```text
//! client 1                     header: what an ack waits for
//! rail | database | caption | strip, and below it the log | trunk      one row for each server,
//! rail | database | caption | strip, and below it the log | trunk      with the note between two
//! client 2          panels              watchers, on the bus
//! ```
//!
//! The *watchers* are the failover managers. The clients' messages travel on the *rail*, the
//! servers' on the *trunk*, and the watchers' on the *bus*.

use super::Extra;
use crate::World;
use explainer::Parts;
use sketch::sizes::LINE_HEIGHT;
use sketch::{Area, Em, Point, Size, Sketch, Track};

pub struct Layout {
    pub arrangement: Arrangement,
    /// The band above the logs, which says what the gate waits for.
    pub header: Area,
    pub rows: Vec<Row>,
    /// The room for the note, below the first row or above the last.
    pub note: Area,
    /// What the note leaves of the room between those rows.
    pub beside_note: Area,
    /// The column of the logs.
    pub logs: Area,
    /// The width of an entry while no follower lags.
    pub usual_entry: f32,
    /// The upright line on which the clients' messages travel.
    pub rail_x: f32,
    /// The column in which the servers' messages travel.
    pub trunk: Area,
    /// The upper right corner of the wire that takes client 1's writes around the logs, if there is
    /// room for it.
    pub write_loop: Option<Point>,
    pub clients: [IconPlace; 2],
    pub watchers: Vec<IconPlace>,
    /// The band between the rows and the watchers, in which their wires run.
    pub bus: Area,
    pub panels: Panels,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Arrangement {
    /// A server's role and state are in a column beside it.
    Wide,
    /// The log begins right at the server, whose state is written above it.
    Compact,
}

/// The slim figures below the rows. One that is not shown has an empty area.
pub struct Panels {
    pub outage: Area,
    pub trip: Area,
    pub lag: Area,
    pub freeze: Area,
}

pub struct Row {
    pub area: Area,
    /// The strip above the log: a leader's acks wait there, and a follower has its markers there.
    pub strip: Area,
    pub log: Area,
    pub database: Area,
    /// The room for words beside the database.
    pub caption: Area,
}

/// The place of a client or a watcher: its icon, and the text beside it.
#[derive(Clone, Copy)]
pub struct IconPlace {
    pub figure: Area,
    pub words: Area,
}

/// The measures that depend on the arrangement.
struct Sizes {
    rail: Em,
    database: Em,
    caption: Em,
    entry: Em,
    trunk: Em,
    after_trunk: Em,
    person: Em,
    watcher: Em,
    watcher_words: Em,
    bus: Em,
}

const WIDE: Sizes = Sizes {
    rail: Em(3.7),
    database: Em(3.4),
    caption: Em(7.1),
    entry: Em(3.9),
    trunk: Em(2.2),
    after_trunk: Em(1.9),
    person: Em(2.6),
    watcher: Em(3.4),
    watcher_words: Em(7.8),
    bus: Em(2.4),
};
const COMPACT: Sizes = Sizes {
    rail: Em(2.4),
    database: Em(3.0),
    caption: Em(0.7),
    entry: Em(2.8),
    trunk: Em(1.3),
    after_trunk: Em(1.0),
    person: Em(1.7),
    watcher: Em(2.2),
    watcher_words: Em(6.4),
    bus: Em(1.3),
};

/// A row keeps this height, even if the panels have to go.
const MIN_ROW_HEIGHT: Em = Em(2.35);
/// A row keeps this height, even if the wires above the header have to go.
const COMFORTABLE_ROW: Em = Em(4.6);
const MAX_ROW_HEIGHT: Em = Em(9.5);
const HEADER: Em = Em(3.1);
const WRITE_LOOP: Em = Em(2.3);
/// The height of the lines from the modes to their gates.
const LEADS: Em = Em(1.1);
/// A client with its words.
const CLIENT_WIDTH: Em = Em(10.5);
const MAX_NOTE_WIDTH: Em = Em(26.5);
/// The note with its rule, on a phone and elsewhere.
const COMPACT_NOTE_GAP: Em = Em(3.1);
const NOTE_GAP: Em = Em(3.5);
const MAX_NOTE_GAP_HEIGHT: Em = Em(4.6);
const MIN_PANEL_WIDTH: Em = Em(16.5);

impl Layout {
    pub fn new(sketch: &Sketch, world: &World, parts: Parts) -> Layout {
        let em = sketch.em;
        let space = sketch.space;
        let frame = sketch.frame();
        let (arrangement, sizes, note_gap) = match sketch.size {
            Size::Phone => (Arrangement::Compact, &COMPACT, COMPACT_NOTE_GAP),
            _ => (Arrangement::Wide, &WIDE, NOTE_GAP),
        };

        let fixed = |size: Em| Track::fixed(size * em);
        let [rail, databases, captions, logs, _, trunk, after_trunk] = frame.columns(
            0.0,
            [
                fixed(sizes.rail),
                fixed(sizes.database),
                fixed(sizes.caption),
                Track::rest().at_least(em),
                Track::fixed(space.medium),
                fixed(sizes.trunk),
                fixed(sizes.after_trunk),
            ],
        );

        let servers = usize::from(world.settings.servers());
        let height_with = |row: Em| HEADER * em + note_gap * em + row * em * servers as f32;
        let is_wide = arrangement == Arrangement::Wide;
        // The lag shows in the rows as well, so its chart must not squeeze them as much as the
        // other panels may.
        let spares_rows =
            !is_wide && icon_row_height(sketch, world, parts, sizes) > em && !has_bars(parts);
        let least = height_with(if spares_rows { COMFORTABLE_ROW } else { MIN_ROW_HEIGHT });
        let Foot { body, icon_row, watchers, panels } =
            Foot::new(sketch, world, parts, sizes, trunk, least);

        let [write_loop, leads, body] = body.rows(
            0.0,
            [
                fixed(WRITE_LOOP)
                    .optional()
                    .only_if(is_wide && world.settings.writes_per_second > 0),
                fixed(LEADS).optional().only_if(is_wide && parts.has(Extra::Modes)),
                Track::rest().at_least(height_with(COMFORTABLE_ROW)),
            ],
        );
        let rows =
            |count: usize| Track::share(count as f32).at_most(MAX_ROW_HEIGHT * em * count as f32);
        let gap = Track::share(0.95).at_least(note_gap * em).at_most(MAX_NOTE_GAP_HEIGHT * em);
        // `above` is the number of rows above the note.
        let has_low_note = parts != Parts::ALL && parts.has(Extra::LowNote);
        let above = if has_low_note { servers - 1 } else { 1 };
        let [header, upper, gap, lower] =
            body.rows(0.0, [fixed(HEADER), rows(above), gap, rows(servers - above)]);
        let header = header.moved(0.0, -leads.h);
        let row = |id: usize| {
            if id < above { upper.row(id, above) } else { lower.row(id - above, servers - above) }
        };

        let between_rows = databases.union(logs).in_row(gap);
        let (note, beside_note) = between_rows.split_left(MAX_NOTE_WIDTH * em);
        let [_, note, _] = note.rows(0.0, [Track::share(2.0), sketch.note_row(2), Track::rest()]);
        let client = |row: Area| {
            let figure =
                Area::around(rail.in_row(row).middle(), sizes.person * em, sizes.person * em);
            IconPlace::with_words_until(sketch, sketch.inside(figure), CLIENT_WIDTH * em)
        };
        let loop_corner = Point::new(after_trunk.middle().x, header.y - write_loop.h / 2.0);
        let (_, right_of_client) = header.split_left(logs.x.max(CLIENT_WIDTH * em));
        let (header_text, _) = right_of_client.split_right(space.medium);
        let (_, below_bus) = watchers.split_top(sizes.bus * em);

        Layout {
            arrangement,
            header: header_text,
            rows: (0..servers)
                .map(|server| Row::new(sketch, row(server), databases, captions, logs))
                .collect(),
            note,
            beside_note,
            logs,
            usual_entry: sizes.entry * em,
            rail_x: rail.middle().x,
            trunk,
            write_loop: (!write_loop.is_empty()).then_some(loop_corner),
            clients: [
                client(header),
                client(icon_row.bottom_part(sizes.person * em + space.large)),
            ],
            watchers: watcher_places(sketch, watcher_count(world, parts), below_bus, sizes),
            bus: icon_row.top_part(sizes.bus * em),
            panels,
        }
    }

    pub fn trunk_x(&self) -> f32 {
        self.trunk.middle().x
    }
}

fn has_bars(parts: Parts) -> bool {
    [Extra::Outage, Extra::Trip, Extra::Freeze].into_iter().any(|part| parts.has(part))
}

fn watcher_count(world: &World, parts: Parts) -> usize {
    let is_hidden = parts != Parts::ALL && parts.has(Extra::NoWatcher);
    if is_hidden { 0 } else { usize::from(world.settings.nodes() - world.settings.servers()) }
}

fn has_second_client(world: &World) -> bool {
    world.record.clients[1].activity.is_some()
}

/// The height that the watchers and client 2 need.
fn icon_row_height(sketch: &Sketch, world: &World, parts: Parts, sizes: &Sizes) -> f32 {
    if watcher_count(world, parts) > 0 {
        sizes.bus * sketch.em + sizes.watcher * sketch.em + sketch.space.small
    } else if has_second_client(world) {
        sizes.person * sketch.em + sketch.space.large
    } else {
        sketch.space.small
    }
}

/// What is below the rows: client 2 on the left, the watchers on the right, and the panels between
/// or below them.
struct Foot {
    /// The rest of the picture.
    body: Area,
    icon_row: Area,
    watchers: Area,
    panels: Panels,
}

impl Foot {
    /// The panels leave the body `least` pixels.
    fn new(
        sketch: &Sketch,
        world: &World,
        parts: Parts,
        sizes: &Sizes,
        trunk: Area,
        least: f32,
    ) -> Foot {
        /// Each panel's least and greatest height.
        const BAR_HEIGHTS: [Em; 2] = [Em(3.5), Em(4.8)];
        const FREEZE_HEIGHTS: [Em; 2] = [Em(5.6), Em(7.0)];
        const LAG_HEIGHTS: [Em; 2] = [Em(5.8), Em(7.6)];
        /// The height of the body at which the panels reach their greatest height.
        const BODY_OF_FULL_PANELS: Em = Em(35.0);
        let em = sketch.em;
        let frame = sketch.frame();
        let whole = frame.padded(sketch.space.medium, 0.0);
        // Divide the width between client 2, the watchers, and what is left between them.
        let client_width = if has_second_client(world) { CLIENT_WIDTH * em } else { 0.0 };
        let (_, beside_client) = whole.split_left(client_width);
        let watchers_width =
            (sizes.watcher * em + sizes.watcher_words * em) * watcher_count(world, parts) as f32;
        let watchers =
            beside_client.left_part(trunk.middle().x - beside_client.x).right_part(watchers_width);
        let between = if watchers.is_empty() {
            beside_client
        } else {
            beside_client.left_part(watchers.x - beside_client.x)
        };
        let icon_row = icon_row_height(sketch, world, parts, sizes);

        // The panels go between the icons if there is room, and else below them.
        let (column, above_panels) =
            if between.w >= MIN_PANEL_WIDTH * em { (between, 0.0) } else { (whole, icon_row) };

        let panel = |part: Extra, [lowest, highest]: [Em; 2]| {
            let track = Track::share(highest.0).at_least(lowest * em).at_most(highest * em);
            track.optional().only_if(parts.has(part))
        };
        let body = Track::share(BODY_OF_FULL_PANELS.0).at_least(least + above_panels);
        let tracks = [
            body,
            panel(Extra::Outage, BAR_HEIGHTS),
            panel(Extra::Trip, BAR_HEIGHTS),
            panel(Extra::Lag, LAG_HEIGHTS),
            panel(Extra::Freeze, FREEZE_HEIGHTS),
        ];
        let [body, outage, trip, lag, freeze] = column.rows(0.0, tracks);

        let (body, foot) = frame.split_bottom(icon_row.max(frame.h - body.h + above_panels));
        let icon_row = foot.top_part(icon_row);
        let margin = (body.h - least).min(em / 2.0).max(0.0);
        let (body, _) = body.split_bottom(margin);
        Foot {
            body,
            icon_row,
            watchers: watchers.in_row(icon_row),
            panels: Panels { outage, trip, lag, freeze },
        }
    }
}

impl Row {
    fn new(sketch: &Sketch, area: Area, databases: Area, captions: Area, logs: Area) -> Row {
        const MAX_STRIP_HEIGHT: Em = Em(2.7);
        const MAX_LOG_HEIGHT: Em = Em(4.0);
        const MIN_DATABASE_HEIGHT: Em = Em(1.9);
        const MOST_HEIGHT_PER_WIDTH: f32 = 1.15;
        let em = sketch.em;
        let strip = Track::share(30.0).at_most(MAX_STRIP_HEIGHT * em);
        let log = Track::share(31.0).at_most(MAX_LOG_HEIGHT * em);
        let [_, strip, log, _] =
            logs.in_row(area).rows(0.0, [Track::rest(), strip, log, Track::share(3.0)]);
        let height = (log.h + sketch.space.small)
            .max(MIN_DATABASE_HEIGHT * em)
            .min(MOST_HEIGHT_PER_WIDTH * databases.w);
        let level = Area::around(log.middle(), log.w, area.h);
        let database = databases.in_row(level).flattened_to(height);
        Row {
            area,
            strip,
            log,
            database,
            caption: captions.in_row(level).split_left(sketch.space.medium).1,
        }
    }

    /// The height at which acks and markers are drawn.
    pub fn lane_y(&self) -> f32 {
        self.strip.point(0.0, 0.4).y
    }

    pub fn on_lane(&self, x: f32) -> Point {
        Point::new(x, self.lane_y())
    }

    /// A point level with the middle of the log.
    pub fn on_log(&self, x: f32) -> Point {
        Point::new(x, self.log.middle().y)
    }
}

impl IconPlace {
    /// An icon with two lines of text on its right, which end at the x coordinate `right`.
    pub fn with_words_until(sketch: &Sketch, figure: Area, right: f32) -> IconPlace {
        let start = figure.right_middle().right(sketch.space.small);
        let line = LINE_HEIGHT * sketch.em;
        IconPlace {
            figure,
            words: Area::between(start.up(line), Point::new(right, start.y + line)),
        }
    }
}

/// The watchers are side by side, each with its text on its left.
fn watcher_places(sketch: &Sketch, count: usize, room: Area, sizes: &Sizes) -> Vec<IconPlace> {
    let size = sizes.watcher * sketch.em;
    let place = |index: usize| {
        let (words, figure) = room.top_part(size).column(index, count).split_right(size);
        let (words, _gap) = words.split_right(sketch.space.small);
        IconPlace { figure, words: words.flattened_to(2.0 * (LINE_HEIGHT * sketch.em)) }
    };
    (0..count).map(place).collect()
}
