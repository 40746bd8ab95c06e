//! Where the parts of the picture stand. This depends only on the room, the parts and the number of
//! servers.

use super::{Form, Shown};
use cluster::NodeId;
use sketch::sizes::{ICON, LINE_HEIGHT};
use sketch::{Area, Em, Point, Size, Sketch, Track};

/// The width of the words that stand next to a server.
pub const BADGE_WIDTH: Em = Em(6.55);
/// The room that a crown takes above a server of the ring, as a share of the server's radius.
pub const CROWN_HEIGHT: f32 = 0.5;
const LOWEST_LOCK: Em = Em(9.0);

/// The least room for a ring that has tables beside it. Each server and the clients add to its
/// height.
const NARROWEST_RING_WITH_TABLES: Em = Em(46.0);
const LOWEST_RING: Em = Em(11.0);
const RING_HEIGHT_PER_SERVER: Em = Em(1.5);
const RING_HEIGHT_FOR_CLIENTS: Em = Em(3.5);
const LARGEST_RADIUS_IN_RING: Em = Em(4.0);
const LARGEST_CLIENT: Em = Em(3.0);

const HIGHEST_ROW: Em = Em(5.5);
const LARGEST_RADIUS_IN_ROW: Em = Em(2.4);
/// The room above the rows, for the first client and the head of a table.
const HEAD_OF_ROWS: Em = Em(2.0);

const LOG_NAMES_WIDTH: Em = Em(3.4);
const LOWEST_LOG: Em = Em(2.4);
const HIGHEST_LOG: Em = Em(6.4);
/// The room under the logs, for the number of copies and the name of the commit line.
const LOWEST_LOG_FOOT: Em = Em(2.7);
const HIGHEST_LOG_FOOT: Em = Em(3.8);
const LOWEST_LANE: Em = Em(1.25);
const HIGHEST_LANE: Em = Em(8.0);

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Arrangement {
    /// The servers stand in a circle that is open at the bottom, where the clients are. Messages
    /// cross its middle.
    Ring,
    /// For little room: each server stands at the beginning of its log, and messages arch to the
    /// left.
    Rows,
}

/// A part that has one row for each server.
#[derive(Clone, Copy)]
pub struct Table {
    /// The line above the rows.
    pub head: Area,
    pub rows: Area,
    /// It is empty where the lock needs the room.
    pub foot: Area,
    /// The column left of the rows. It is empty where the servers themselves stand there.
    pub names: Area,
}

pub struct Layout {
    pub arrangement: Arrangement,
    /// The room of the servers and their messages.
    pub network: Area,
    pub centres: Vec<Point>,
    /// The outer radius of a server's timer.
    pub radius: f32,
    /// A square for each client.
    pub clients: [Area; 2],
    pub logs: Option<Table>,
    pub timeline: Option<Table>,
    pub lock: Option<Area>,
    pub note: Area,
}

impl Layout {
    pub fn new(sketch: &Sketch, servers: usize, shown: Shown) -> Layout {
        let em = sketch.em;
        // A note about the lock stands between the service and the lock, so that its line is short.
        let [note_on_top, service, note_between, lock] = sketch.stage().rows(
            sketch.space.small,
            [
                sketch.note_row(2).only_if(!shown.lock),
                Track::share(4.0),
                sketch.note_row(2).only_if(shown.lock),
                Track::share(3.0).at_least(LOWEST_LOCK * em).only_if(shown.lock),
            ],
        );
        let for_clients = if shown.clients { RING_HEIGHT_FOR_CLIENTS * em } else { 0.0 };
        let ring_height =
            LOWEST_RING * em + RING_HEIGHT_PER_SERVER * em * servers as f32 + for_clients;
        let fits_ring = service.w >= NARROWEST_RING_WITH_TABLES * em && service.h >= ring_height;
        let arrange = if (fits_ring && shown.form != Form::Timers) || !shown.has_tables() {
            ring
        } else {
            rows
        };
        let note = if shown.lock { note_between } else { note_on_top };
        Layout {
            lock: shown.lock.then_some(lock),
            note,
            ..arrange(sketch, service, servers, shown)
        }
    }

    pub fn centre(&self, id: NodeId) -> Point {
        self.centres.get(usize::from(id)).copied().unwrap_or_default()
    }

    /// The row of a server, from its messages to the end of its badge.
    pub fn row(&self, id: NodeId) -> Area {
        self.network.row(id.into(), self.centres.len())
    }

    /// The direction in which the gap after a server leads out of the ring.
    pub fn turn_after(&self, id: NodeId) -> f32 {
        turn(f32::from(id) + 0.5, self.centres.len())
    }

    /// Whether a server of the ring has its words above it, and not below.
    pub fn is_upper(&self, id: NodeId) -> bool {
        Point::default().on_circle(1.0, turn(f32::from(id), self.centres.len())).y < 0.01
    }

    /// Whether a server stands above a point, and less than `reach` to its side.
    pub fn has_server_above(&self, point: Point, reach: f32) -> bool {
        self.centres
            .iter()
            .any(|other| other.y < point.y - 1.0 && (other.x - point.x).abs() < reach)
    }
}

/// The direction of a place of the ring, clockwise from the top. Place −0.5 is the opening at the
/// bottom.
fn turn(place: f32, servers: usize) -> f32 {
    0.5 + (place + 0.5) / servers.max(1) as f32
}

/// The ring over its clients, and the tables beside both.
fn ring(sketch: &Sketch, room: Area, servers: usize, shown: Shown) -> Layout {
    /// A client's size, as a share of the room's height.
    const CLIENT_SHARE: f32 = 0.08;
    /// The servers' radii together, with those of `SPARE_SERVERS` more, take this share of the
    /// network's shorter side.
    const RADII_SHARE: f32 = 0.62;
    const SPARE_SERVERS: f32 = 1.8;
    let Sketch { em, space, .. } = *sketch;
    let [cluster, tables] =
        room.columns(space.medium, [Track::rest(), Track::rest().only_if(shown.has_tables())]);
    let client_size = (room.h * CLIENT_SHARE).min(LARGEST_CLIENT * em).max(ICON * em);
    let [network, foot] = cluster
        .rows(space.large, [Track::rest(), Track::fixed(client_size).only_if(shown.clients)]);
    let clients =
        [-0.9, 0.9].map(|side| foot.narrowed_to(client_size).moved(side * client_size, 0.0));
    let radius = network.shorter_side() * RADII_SHARE / (servers.max(3) as f32 + SPARE_SERVERS);
    let radius = radius.min(LARGEST_RADIUS_IN_RING * em);
    let centres = ring_centres(sketch, network, servers, radius);
    let [logs, timeline] = stacked_tables(sketch, tables.split_top(space.small).1, servers, shown);
    let note = Area::default();
    Layout {
        arrangement: Arrangement::Ring,
        network,
        centres,
        radius,
        clients,
        logs,
        timeline,
        lock: None,
        note,
    }
}

/// Stretches a circle of servers over an area, and leaves room for their words above and below.
fn ring_centres(sketch: &Sketch, network: Area, servers: usize, radius: f32) -> Vec<Point> {
    const BADGE_SHARE_OF_HEIGHT: f32 = 0.135;
    const HIGHEST_BADGE: Em = Em(3.9);
    const WIDEST_ASPECT: f32 = 2.4;
    const NARROWEST_ASPECT: f32 = 0.9;
    let badge = (network.h * BADGE_SHARE_OF_HEIGHT).min(HIGHEST_BADGE * sketch.em);
    // A long tally of votes needs more than the small margin of a phone.
    let margin = if servers > 4 && sketch.size == Size::Phone {
        sketch.space.large
    } else {
        sketch.space.medium
    };
    let sides = radius.max(BADGE_WIDTH * sketch.em / 2.0) + margin;
    let room = network.split_top(CROWN_HEIGHT * radius).1.padded(sides, radius + badge);
    let room = room.narrowed_to(WIDEST_ASPECT * room.h);
    let room = room.flattened_to(if servers == 4 { room.w } else { room.w / NARROWEST_ASPECT });

    let on_unit_circle =
        |place: usize| Point::default().on_circle(1.0, turn(place as f32, servers));
    let span = (1..servers).fold(Area::from(on_unit_circle(0)), |span, place| {
        span.union(on_unit_circle(place).into())
    });
    // One server stands in the middle, and two stand side by side.
    let share = |along: f32, length: f32| if length > 0.01 { along / length } else { 0.5 };
    let stretched =
        |at: Point| room.point(share(at.x - span.x, span.w), share(at.y - span.y, span.h));
    (0..servers).map(|place| stretched(on_unit_circle(place))).collect()
}

/// The logs, and under them the time line if there is room for both.
fn stacked_tables(sketch: &Sketch, room: Area, servers: usize, shown: Shown) -> [Option<Table>; 2] {
    let em = sketch.em;
    let line = LINE_HEIGHT * em;
    let log_foot = HIGHEST_LOG_FOOT * em;
    let all = |row: Em| row * em * servers as f32;
    let for_logs =
        Track::share(2.0).at_least(line + all(LOWEST_LOG) + log_foot).only_if(shown.logs);
    let for_lanes = Track::rest().at_least(line + all(LOWEST_LANE) + line).only_if(shown.timeline);
    let for_lanes = if shown.logs { for_lanes.optional() } else { for_lanes };
    let [logs, lanes] = room.rows(sketch.space.large, [for_logs, for_lanes]);
    let table = |area: Area, names_width: f32, highest_row: Em, foot: f32| {
        let (names, body) = area.split_left(names_width);
        let rows = Track::rest().at_most(all(highest_row));
        let [head, rows, foot] = body.rows(0.0, [sketch.lines(1), rows, Track::fixed(foot)]);
        (!area.is_empty()).then_some(Table { head, rows, foot, names: names.in_row(rows) })
    };
    [
        table(logs, LOG_NAMES_WIDTH * em, HIGHEST_LOG, log_foot),
        table(lanes, line, HIGHEST_LANE, line),
    ]
}

/// From left to right: the arches of the messages, the servers, their badges, and one table.
fn rows(sketch: &Sketch, room: Area, servers: usize, shown: Shown) -> Layout {
    /// A server's radius is at most these shares of its row's height and of the room's width.
    const RADIUS_OF_ROW: f32 = 0.46;
    const RADIUS_OF_WIDTH: f32 = 0.052;
    const ARCHES_OF_WIDTH: f32 = 0.22;
    /// Messages matter less beside the lock, and the logs more.
    const ARCHES_OF_WIDTH_WITH_LOCK: f32 = 0.08;
    let em = sketch.em;
    let [head, body, foot] = room.rows(
        0.0,
        [
            Track::fixed(if shown.lock { LINE_HEIGHT } else { HEAD_OF_ROWS } * em),
            Track::rest().at_most(
                if shown.form == Form::Timers { HIGHEST_LANE } else { HIGHEST_ROW }
                    * em
                    * servers as f32,
            ),
            Track::fixed(if shown.logs { LOWEST_LOG_FOOT } else { HEAD_OF_ROWS } * em)
                .only_if(!shown.lock),
        ],
    );
    let radius = (body.row(0, servers).h * RADIUS_OF_ROW)
        .min(body.w * RADIUS_OF_WIDTH)
        .min(LARGEST_RADIUS_IN_ROW * em);
    let arches = body.w * if shown.lock { ARCHES_OF_WIDTH_WITH_LOCK } else { ARCHES_OF_WIDTH };
    let (arches, badge) =
        if shown.form == Form::Timers { (0.0, em) } else { (arches, BADGE_WIDTH * em) };
    let (network, rows) = body.split_left(arches + 2.0 * radius + sketch.space.medium + badge);
    let table = Table {
        head: rows.in_row(head).bottom_part(LINE_HEIGHT * em),
        rows,
        foot: rows.in_row(foot),
        names: rows.left_part(0.0),
    };
    Layout {
        arrangement: Arrangement::Rows,
        network,
        centres: (0..servers)
            .map(|row| network.row(row, servers).left_middle().right(arches + radius))
            .collect(),
        radius,
        clients: [head.top_part(ICON * em), foot.bottom_part(ICON * em)]
            .map(|line| line.left_part(ICON * em)),
        logs: shown.logs.then_some(table),
        timeline: (!shown.logs).then_some(table),
        lock: None,
        note: Area::default(),
    }
}
