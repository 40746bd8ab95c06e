//! Divides the Raft picture into areas. The result depends only on the size of the picture, its
//! optional parts and the number of servers, so nothing jumps while a run plays.
//!
//! ```text
//! Ring                              Rows
//!
//! note                              note
//!    B     C    |  logs             client 1     | head
//!  A         D  |                   ( A  badge   | logs or
//!    clients    |  time line        ( B  badge   | time line
//!                                   client 2     | foot
//! ```
//!
//! A *badge* is the text beside a server. If the lock is shown, it takes the bottom of the picture,
//! and the note moves down to be next to it. Directions are in turns, clockwise from the top.

use super::{Form, Shown};
use cluster::NodeId;
use sketch::sizes::{ICON, LINE_HEIGHT};
use sketch::{Area, Em, Point, Size, Sketch, Track};

pub const BADGE_WIDTH: Em = Em(6.55);
/// The room that a crown takes above a server of the ring, as a share of the server's radius.
pub const CROWN_HEIGHT: f32 = 0.5;
const MIN_LOCK_HEIGHT: Em = Em(9.0);

/// The least room for a ring that has tables beside it. Each server and the clients add to its
/// height.
const MIN_WIDTH_FOR_RING_AND_TABLES: Em = Em(46.0);
const MIN_RING_HEIGHT: Em = Em(11.0);
const RING_HEIGHT_PER_SERVER: Em = Em(1.5);
const RING_HEIGHT_FOR_CLIENTS: Em = Em(3.5);
const MAX_RADIUS_IN_RING: Em = Em(4.0);
const MAX_CLIENT_SIZE: Em = Em(3.0);

const MAX_ROW_HEIGHT: Em = Em(5.5);
const MAX_RADIUS_IN_ROW: Em = Em(2.4);
/// The room above and below the rows, for a client and for the head or foot of the table.
const ROWS_MARGIN: Em = Em(2.0);

const LOG_NAMES_WIDTH: Em = Em(3.4);
const MIN_LOG_HEIGHT: Em = Em(2.4);
const MAX_LOG_HEIGHT: Em = Em(6.4);
/// The room under the logs, for the number of copies and the label of the commit line.
const LOG_FOOT_IN_ROWS: Em = Em(2.7);
const LOG_FOOT_BESIDE_RING: Em = Em(3.8);
/// The height of one server's lane in the time line.
const MIN_LANE_HEIGHT: Em = Em(1.25);
const MAX_LANE_HEIGHT: Em = Em(8.0);

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Arrangement {
    /// The servers form a circle that is open at the bottom, where the clients are. Messages cross
    /// its middle.
    Ring,
    /// For little room: each server is at the beginning of its log, and messages arch to the left.
    Rows,
}

/// A part that has one row for each server: the logs, or the time line.
#[derive(Clone, Copy)]
pub struct Table {
    /// The line above the rows.
    pub head: Area,
    pub rows: Area,
    /// The room below the rows. It is empty where the lock needs that room.
    pub foot: Area,
    /// The column for the servers' names. It is empty where the servers themselves are drawn there.
    pub names: Area,
}

pub struct Layout {
    pub arrangement: Arrangement,
    /// The room of the servers and their messages.
    pub network: Area,
    /// The centre of each server.
    pub centres: Vec<Point>,
    /// The radius of a server, including the ring of its timer.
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
        let tracks = [
            sketch.note_row(2).only_if(!shown.lock),
            Track::share(4.0),
            sketch.note_row(2).only_if(shown.lock),
            Track::share(3.0).at_least(MIN_LOCK_HEIGHT * sketch.em).only_if(shown.lock),
        ];
        let [note_on_top, cluster, note_above_lock, lock] =
            sketch.stage().rows(sketch.space.small, tracks);

        let can_add_tables_to_ring =
            shown.form != Form::Timers && fits_ring_and_tables(sketch, cluster, servers, shown);
        let layout = if !shown.has_tables() || can_add_tables_to_ring {
            ring(sketch, cluster, servers, shown)
        } else {
            rows(sketch, cluster, servers, shown)
        };

        if shown.lock {
            Layout { lock: Some(lock), note: note_above_lock, ..layout }
        } else {
            Layout { note: note_on_top, ..layout }
        }
    }

    pub fn centre(&self, id: NodeId) -> Point {
        self.centres.get(usize::from(id)).copied().unwrap_or_default()
    }

    /// The row of a server, from its messages to the end of its badge.
    pub fn row(&self, id: NodeId) -> Area {
        self.network.row(id.into(), self.centres.len())
    }

    /// The direction from the ring's middle to the gap between a server and the next.
    pub fn direction_of_gap_after(&self, id: NodeId) -> f32 {
        direction_in_ring(f32::from(id) + 0.5, self.centres.len())
    }

    /// Whether a server is in the upper half of the ring, or level with its middle.
    pub fn is_upper(&self, id: NodeId) -> bool {
        on_unit_circle(id.into(), self.centres.len()).y < 0.01
    }

    /// Whether a server is above a point, and less than `reach` to its side.
    pub fn has_server_above(&self, point: Point, reach: f32) -> bool {
        self.centres
            .iter()
            .any(|centre| centre.y < point.y - 1.0 && (centre.x - point.x).abs() < reach)
    }
}

fn fits_ring_and_tables(sketch: &Sketch, room: Area, servers: usize, shown: Shown) -> bool {
    let em = sketch.em;
    let for_servers = RING_HEIGHT_PER_SERVER * em * servers as f32;
    let for_clients = if shown.clients { RING_HEIGHT_FOR_CLIENTS * em } else { 0.0 };
    let min_height = MIN_RING_HEIGHT * em + for_servers + for_clients;
    room.w >= MIN_WIDTH_FOR_RING_AND_TABLES * em && room.h >= min_height
}

/// The direction of a position in the ring. The servers have the positions 0, 1, 2, …, and −0.5 is
/// the opening at the bottom.
fn direction_in_ring(position: f32, servers: usize) -> f32 {
    const DOWN: f32 = 0.5;
    DOWN + (position + 0.5) / servers.max(1) as f32
}

fn on_unit_circle(server: usize, servers: usize) -> Point {
    Point::default().on_circle(1.0, direction_in_ring(server as f32, servers))
}

/// The ring above its clients, and the tables beside both. The caller places the note and the lock.
fn ring(sketch: &Sketch, room: Area, servers: usize, shown: Shown) -> Layout {
    /// A client's size, as a share of the room's height.
    const CLIENT_SHARE: f32 = 0.08;
    /// The servers' radii together, with the radii of `SPARE_SERVERS` more, take this share of the
    /// network's shorter side.
    const RADII_SHARE: f32 = 0.62;
    const SPARE_SERVERS: f32 = 1.8;
    let Sketch { em, space, .. } = *sketch;

    let [cluster, beside] =
        room.columns(space.medium, [Track::rest(), Track::rest().only_if(shown.has_tables())]);
    let client_size = (room.h * CLIENT_SHARE).min(MAX_CLIENT_SIZE * em).max(ICON * em);
    let client_track = Track::fixed(client_size).only_if(shown.clients);
    let [network, client_row] = cluster.rows(space.large, [Track::rest(), client_track]);
    let centred_client = client_row.narrowed_to(client_size);
    let clients = [-0.9, 0.9].map(|offset| centred_client.moved(offset * client_size, 0.0));

    let radii = servers.max(3) as f32 + SPARE_SERVERS;
    let radius = (network.shorter_side() * RADII_SHARE / radii).min(MAX_RADIUS_IN_RING * em);
    let (_, tables) = beside.split_top(space.small);
    let (logs, timeline) = logs_and_timeline(sketch, tables, servers, shown);
    Layout {
        arrangement: Arrangement::Ring,
        network,
        centres: ring_centres(sketch, network, servers, radius),
        radius,
        clients,
        logs,
        timeline,
        lock: None,
        note: Area::default(),
    }
}

/// Stretches a circle of servers over an area, and leaves room for their badges above and below.
fn ring_centres(sketch: &Sketch, network: Area, servers: usize, radius: f32) -> Vec<Point> {
    const BADGE_SHARE_OF_HEIGHT: f32 = 0.135;
    const MAX_BADGE_HEIGHT: Em = Em(3.9);
    /// The limits of the ring's width divided by its height.
    const MAX_ASPECT: f32 = 2.4;
    const MIN_ASPECT: f32 = 0.9;

    let badge_height = (network.h * BADGE_SHARE_OF_HEIGHT).min(MAX_BADGE_HEIGHT * sketch.em);
    // A long tally of votes needs more than the small margin of a phone.
    let needs_wide_margin = servers > 4 && sketch.size == Size::Phone;
    let margin = if needs_wide_margin { sketch.space.large } else { sketch.space.medium };
    let side_padding = radius.max(BADGE_WIDTH * sketch.em / 2.0) + margin;
    let (_, below_crown) = network.split_top(CROWN_HEIGHT * radius);
    let room = below_crown.padded(side_padding, radius + badge_height);
    let room = room.narrowed_to(MAX_ASPECT * room.h);
    let room = room.flattened_to(if servers == 4 { room.w } else { room.w / MIN_ASPECT });

    // Map the bounding box of the servers on a unit circle onto the room.
    let mut bounds = Area::from(on_unit_circle(0, servers));
    for server in 1..servers {
        bounds = bounds.union(on_unit_circle(server, servers).into());
    }
    // With one or two servers the box has no width or no height, and they are centred.
    let share = |offset: f32, length: f32| if length > 0.01 { offset / length } else { 0.5 };
    let stretched = |point: Point| {
        room.point(share(point.x - bounds.x, bounds.w), share(point.y - bounds.y, bounds.h))
    };
    (0..servers).map(|server| stretched(on_unit_circle(server, servers))).collect()
}

/// The tables beside a ring: the logs, and under them the time line if there is room for both.
fn logs_and_timeline(
    sketch: &Sketch,
    room: Area,
    servers: usize,
    shown: Shown,
) -> (Option<Table>, Option<Table>) {
    let em = sketch.em;
    let line = LINE_HEIGHT * em;
    let log_foot = LOG_FOOT_BESIDE_RING * em;
    let all_rows = |row_height: Em| row_height * em * servers as f32;

    let min_logs = line + all_rows(MIN_LOG_HEIGHT) + log_foot;
    let min_timeline = line + all_rows(MIN_LANE_HEIGHT) + line;
    let logs_track = Track::share(2.0).at_least(min_logs).only_if(shown.logs);
    let mut timeline_track = Track::rest().at_least(min_timeline).only_if(shown.timeline);
    if shown.logs {
        timeline_track = timeline_track.optional();
    }
    let [logs, timeline] = room.rows(sketch.space.large, [logs_track, timeline_track]);

    let table_in = |area: Area, names_width: f32, max_row_height: Em, foot_height: f32| {
        if area.is_empty() {
            return None;
        }
        let (names, body) = area.split_left(names_width);
        let rows_track = Track::rest().at_most(all_rows(max_row_height));
        let [head, rows, foot] =
            body.rows(0.0, [sketch.lines(1), rows_track, Track::fixed(foot_height)]);
        Some(Table { head, rows, foot, names: names.in_row(rows) })
    };
    (
        table_in(logs, LOG_NAMES_WIDTH * em, MAX_LOG_HEIGHT, log_foot),
        table_in(timeline, line, MAX_LANE_HEIGHT, line),
    )
}

/// From left to right: the arches of the messages, the servers, their badges, and one table. The
/// caller places the note and the lock.
fn rows(sketch: &Sketch, room: Area, servers: usize, shown: Shown) -> Layout {
    /// A server's radius is at most these shares of its row's height and of the room's width.
    const RADIUS_SHARE_OF_ROW: f32 = 0.46;
    const RADIUS_SHARE_OF_WIDTH: f32 = 0.052;
    const ARCHES_SHARE: f32 = 0.22;
    /// Messages matter less beside the lock, and the logs more.
    const ARCHES_SHARE_WITH_LOCK: f32 = 0.08;
    let em = sketch.em;
    let is_only_timers = shown.form == Form::Timers;

    let head_height = if shown.lock { LINE_HEIGHT } else { ROWS_MARGIN };
    let max_row_height = if is_only_timers { MAX_LANE_HEIGHT } else { MAX_ROW_HEIGHT };
    let foot_height = if shown.logs { LOG_FOOT_IN_ROWS } else { ROWS_MARGIN };
    let tracks = [
        Track::fixed(head_height * em),
        Track::rest().at_most(max_row_height * em * servers as f32),
        Track::fixed(foot_height * em).only_if(!shown.lock),
    ];
    let [head, body, foot] = room.rows(0.0, tracks);

    let radius = (body.row(0, servers).h * RADIUS_SHARE_OF_ROW)
        .min(body.w * RADIUS_SHARE_OF_WIDTH)
        .min(MAX_RADIUS_IN_ROW * em);
    let arches_share = if shown.lock { ARCHES_SHARE_WITH_LOCK } else { ARCHES_SHARE };
    let arches_width = if is_only_timers { 0.0 } else { body.w * arches_share };
    let badge_width = if is_only_timers { em } else { BADGE_WIDTH * em };
    let network_width = arches_width + 2.0 * radius + sketch.space.medium + badge_width;
    let (network, table_rows) = body.split_left(network_width);

    let table = Table {
        head: table_rows.in_row(head).bottom_part(LINE_HEIGHT * em),
        rows: table_rows,
        foot: table_rows.in_row(foot),
        names: table_rows.left_part(0.0),
    };
    let centre_of = |row| network.row(row, servers).left_middle().right(arches_width + radius);
    let client_size = ICON * em;
    Layout {
        arrangement: Arrangement::Rows,
        network,
        centres: (0..servers).map(centre_of).collect(),
        radius,
        clients: [
            head.top_part(client_size).left_part(client_size),
            foot.bottom_part(client_size).left_part(client_size),
        ],
        logs: if shown.logs { Some(table) } else { None },
        timeline: if shown.logs { None } else { Some(table) },
        lock: None,
        note: Area::default(),
    }
}
