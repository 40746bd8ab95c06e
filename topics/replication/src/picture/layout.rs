//! Where everything stands in the picture with one leader. It does not depend on who leads, so
//! nothing jumps in a failover.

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
    pub clients: [Seat; 2],
    pub watchers: Vec<Seat>,
    /// The band between the rows and the watchers, in which their wires run.
    pub bus: Area,
    pub gauges: Gauges,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Arrangement {
    /// A server's role and state stand in a column beside it.
    Wide,
    /// The log begins right at the server, whose state stands above it.
    Compact,
}

/// The slim figures below the rows. One that is not shown has an empty area.
pub struct Gauges {
    pub outage: Area,
    pub trip: Area,
    pub lag: Area,
    pub freeze: Area,
}

pub struct Row {
    pub area: Area,
    /// The strip above the log: a leader's oks wait there, and a follower has its markers there.
    pub strip: Area,
    pub log: Area,
    pub database: Area,
    /// The room for words beside the database.
    pub caption: Area,
}

/// The place of a client or a watcher.
#[derive(Clone, Copy)]
pub struct Seat {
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

/// A row keeps this height, even if the gauges have to go.
const LOWEST_ROW: Em = Em(2.35);
/// A row keeps this height, even if the wires above the header have to go.
const COMFORTABLE_ROW: Em = Em(4.6);
const HIGHEST_ROW: Em = Em(9.5);
const HEADER: Em = Em(3.1);
const WRITE_LOOP: Em = Em(2.3);
/// The height of the lines from the modes to their gates.
const LEADS: Em = Em(1.1);
/// A client with its words.
const CLIENT_WIDTH: Em = Em(10.5);
const WIDEST_NOTE: Em = Em(26.5);
/// The note with its rule, on a phone and elsewhere.
const COMPACT_NOTE_GAP: Em = Em(3.1);
const NOTE_GAP: Em = Em(3.5);
const HIGHEST_NOTE_GAP: Em = Em(4.6);
const NARROWEST_GAUGE: Em = Em(16.5);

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
        // other gauges may.
        let spares_rows =
            !is_wide && seats_height(sketch, world, parts, sizes) > em && !has_bars(parts);
        let least = height_with(if spares_rows { COMFORTABLE_ROW } else { LOWEST_ROW });
        let Foot { body, seats, watchers, gauges } =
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
            |count: usize| Track::share(count as f32).at_most(HIGHEST_ROW * em * count as f32);
        let gap = Track::share(0.95).at_least(note_gap * em).at_most(HIGHEST_NOTE_GAP * em);
        let above = if parts != Parts::ALL && parts.has(Extra::LowNote) { servers - 1 } else { 1 };
        let [header, upper, gap, lower] =
            body.rows(0.0, [fixed(HEADER), rows(above), gap, rows(servers - above)]);
        let header = header.moved(0.0, -leads.h);
        let row = |id: usize| {
            if id < above { upper.row(id, above) } else { lower.row(id - above, servers - above) }
        };

        let between_rows = databases.union(logs).in_row(gap);
        let (note, beside_note) = between_rows.split_left(WIDEST_NOTE * em);
        let [_, note, _] = note.rows(0.0, [Track::share(2.0), sketch.note_row(2), Track::rest()]);
        let client = |row: Area| {
            let figure =
                Area::around(rail.in_row(row).middle(), sizes.person * em, sizes.person * em);
            Seat::with_words_until(sketch, sketch.inside(figure), CLIENT_WIDTH * em)
        };
        let loop_corner = Point::new(after_trunk.middle().x, header.y - write_loop.h / 2.0);
        Layout {
            arrangement,
            header: header.split_left(logs.x.max(CLIENT_WIDTH * em)).1.split_right(space.medium).0,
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
            clients: [client(header), client(seats.bottom_part(sizes.person * em + space.large))],
            watchers: watcher_seats(
                sketch,
                watcher_count(world, parts),
                watchers.split_top(sizes.bus * em).1,
                sizes,
            ),
            bus: seats.top_part(sizes.bus * em),
            gauges,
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
    world.record.clients[1].does.is_some()
}

/// The height that the watchers and client 2 need.
fn seats_height(sketch: &Sketch, world: &World, parts: Parts, sizes: &Sizes) -> f32 {
    if watcher_count(world, parts) > 0 {
        sizes.bus * sketch.em + sizes.watcher * sketch.em + sketch.space.small
    } else if has_second_client(world) {
        sizes.person * sketch.em + sketch.space.large
    } else {
        sketch.space.small
    }
}

/// What stands below the rows: client 2 on the left, the watchers on the right, and the gauges
/// between or below them.
struct Foot {
    /// The rest of the picture.
    body: Area,
    seats: Area,
    watchers: Area,
    gauges: Gauges,
}

impl Foot {
    /// The gauges leave the body `least` pixels.
    fn new(
        sketch: &Sketch,
        world: &World,
        parts: Parts,
        sizes: &Sizes,
        trunk: Area,
        least: f32,
    ) -> Foot {
        const BAR_HEIGHTS: [Em; 2] = [Em(3.5), Em(4.8)];
        const FREEZE_HEIGHTS: [Em; 2] = [Em(5.6), Em(7.0)];
        const LAG_HEIGHTS: [Em; 2] = [Em(5.8), Em(7.6)];
        /// Beside a lower body, a gauge is less than its greatest height.
        const BODY_OF_FULL_GAUGES: Em = Em(35.0);
        let em = sketch.em;
        let frame = sketch.frame();
        let whole = frame.padded(sketch.space.medium, 0.0);
        let beside_client =
            whole.split_left(if has_second_client(world) { CLIENT_WIDTH * em } else { 0.0 }).1;
        let watchers_width =
            (sizes.watcher * em + sizes.watcher_words * em) * watcher_count(world, parts) as f32;
        let watchers =
            beside_client.left_part(trunk.middle().x - beside_client.x).right_part(watchers_width);
        let between = if watchers.is_empty() {
            beside_client
        } else {
            beside_client.left_part(watchers.x - beside_client.x)
        };
        let seats = seats_height(sketch, world, parts, sizes);
        let (column, above_gauges) =
            if between.w >= NARROWEST_GAUGE * em { (between, 0.0) } else { (whole, seats) };

        let gauge = |part: Extra, [lowest, highest]: [Em; 2]| {
            let track = Track::share(highest.0).at_least(lowest * em).at_most(highest * em);
            track.optional().only_if(parts.has(part))
        };
        let body = Track::share(BODY_OF_FULL_GAUGES.0).at_least(least + above_gauges);
        let tracks = [
            body,
            gauge(Extra::Outage, BAR_HEIGHTS),
            gauge(Extra::Trip, BAR_HEIGHTS),
            gauge(Extra::Lag, LAG_HEIGHTS),
            gauge(Extra::Freeze, FREEZE_HEIGHTS),
        ];
        let [body, outage, trip, lag, freeze] = column.rows(0.0, tracks);
        let (body, foot) = frame.split_bottom(seats.max(frame.h - body.h + above_gauges));
        let seats = foot.top_part(seats);
        let body = body.split_bottom((body.h - least).min(em / 2.0).max(0.0)).0;
        Foot {
            body,
            seats,
            watchers: watchers.in_row(seats),
            gauges: Gauges { outage, trip, lag, freeze },
        }
    }
}

impl Row {
    fn new(sketch: &Sketch, area: Area, databases: Area, captions: Area, logs: Area) -> Row {
        const HIGHEST_STRIP: Em = Em(2.7);
        const HIGHEST_LOG: Em = Em(4.0);
        const LOWEST_DATABASE: Em = Em(1.9);
        const MOST_HEIGHT_PER_WIDTH: f32 = 1.15;
        let em = sketch.em;
        let strip = Track::share(30.0).at_most(HIGHEST_STRIP * em);
        let log = Track::share(31.0).at_most(HIGHEST_LOG * em);
        let [_, strip, log, _] =
            logs.in_row(area).rows(0.0, [Track::rest(), strip, log, Track::share(3.0)]);
        let height = (log.h + sketch.space.small)
            .max(LOWEST_DATABASE * em)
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

    /// The height at which oks and markers stand.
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

impl Seat {
    /// A seat with two lines of words on its right, which end at the x `right`.
    pub fn with_words_until(sketch: &Sketch, figure: Area, right: f32) -> Seat {
        let start = figure.right_middle().right(sketch.space.small);
        let line = LINE_HEIGHT * sketch.em;
        Seat { figure, words: Area::between(start.up(line), Point::new(right, start.y + line)) }
    }
}

/// The watchers stand side by side, each with its words on its left.
fn watcher_seats(sketch: &Sketch, count: usize, room: Area, sizes: &Sizes) -> Vec<Seat> {
    let size = sizes.watcher * sketch.em;
    let seat = |index: usize| {
        let (words, figure) = room.top_part(size).column(index, count).split_right(size);
        Seat {
            figure,
            words: words
                .split_right(sketch.space.small)
                .0
                .flattened_to(2.0 * (LINE_HEIGHT * sketch.em)),
        }
    };
    (0..count).map(seat).collect()
}
