//! Lays out and draws the *stage*, the path of an attempt from left to right:
//!
//! ```text
//! clients | retry budget | breaker | services | wires | queues and servers
//! ```
//!
//! A queue is a *pipe*, and a server a *gear*. A single server with enough room is drawn under a
//! winding pipe. Otherwise each server has a row.

use super::pipe::{GAP, Pipe};
use super::server::WITH_HALO;
use super::{Extra, Lane, ServerSpots, Spots, breaker, budget, clients, queue, server};
use draw::scene::Token;
use explainer::words::count;
use sketch::sizes::{LINE_HEIGHT, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, WIRE};

/// From this height on, a single server is under its queue, and the breaker shows its states.
const TALL: Em = Em(18.0);
const MAX_GEAR_SIZE: Em = Em(9.0);
/// The room for a server's name and state, if they are beside it.
const MIN_LABEL_WIDTH: Em = Em(4.8);
const MAX_LABEL_WIDTH: Em = Em(8.0);

/// A column's share of the width, and its limits. The servers have a share of 3.
struct Column {
    share: f32,
    least: Em,
    most: Em,
}

const CROWD: Column = Column { share: 0.85, least: Em(5.6), most: Em(10.0) };
const NAMED_CLIENTS: Column = Column { share: 1.2, ..CROWD };
const BUDGET: Column = Column { share: 1.2, least: Em(5.0), most: Em(10.0) };
const LARGE_BREAKER: Column = Column { share: 1.85, least: Em(7.0), most: Em(15.5) };
const SMALL_BREAKER: Column = Column { most: Em(8.6), ..LARGE_BREAKER };
const SERVICE: Column = Column { share: 0.6, least: Em(3.6), most: Em(6.0) };

impl Column {
    /// The track for `count` such columns side by side.
    fn track(&self, count: usize, em: f32) -> Track {
        let times = count as f32;
        let track = Track::share(self.share * times).at_least(self.least * em * times);
        track.at_most(self.most * em * times).only_if(count > 0)
    }
}

/// The columns for clients, budget, breaker, services, wires and servers. They are the same in all
/// lanes.
fn columns(sketch: &Sketch, area: Area, lane: Lane) -> [Area; 6] {
    const MIN_SERVERS_WIDTH: Em = Em(11.0);
    let em = sketch.em;
    let has_budget = lane.each().any(|lane| !lane.calls.settings.retry_budget.is_zero());
    let has_breaker = lane.each().any(|lane| lane.calls.breaker.is_some());
    let clients = if lane.has_names() { NAMED_CLIENTS } else { CROWD };
    let breaker = if area.h >= TALL * em { LARGE_BREAKER } else { SMALL_BREAKER };
    let wires = if lane.system.stations.len() > 1 { sketch.space.huge } else { sketch.space.large };
    let tracks = [
        clients.track(1, em),
        BUDGET.track(if has_budget { 1 } else { 0 }, em),
        breaker.track(if has_breaker { 1 } else { 0 }, em),
        SERVICE.track(lane.calls.settings.layers - 1, em),
        Track::fixed(wires),
        Track::share(3.0).at_least(MIN_SERVERS_WIDTH * em),
    ];
    area.columns(0.0, tracks)
}

/// Whether a stage in this area has room for the note, beside its server.
pub fn holds_note(sketch: &Sketch, area: Area, lane: Lane) -> bool {
    let [.., servers] = columns(sketch, area, lane);
    lane.system.stations.len() == 1 && servers.shorter_side() >= TALL * sketch.em
}

/// The `y` of a wire through an area, with room for a lever and a title above it.
pub fn wire_height(sketch: &Sketch, area: Area) -> f32 {
    const ROOM_ABOVE: Em = Em(4.6);
    const ROOM_ABOVE_IF_TALL: Em = Em(5.6);
    const SHARE_ABOVE: f32 = 0.43;
    let room = if area.h >= TALL * sketch.em { ROOM_ABOVE_IF_TALL } else { ROOM_ABOVE };
    area.y + (SHARE_ABOVE * area.h).min(room * sketch.em)
}

/// The count of queued attempts goes into the `heading` over the stage, if there is one. Returns
/// the area for the note, if the stage `holds_note`.
pub fn draw(
    sketch: &mut Sketch,
    area: Area,
    heading: Option<Area>,
    lane: Lane,
    spots: &mut Spots,
) -> Area {
    const FLATTEST_STACK: f32 = 0.75;
    let [clients, budget, breaker, services, wires, servers] = columns(sketch, area, lane);
    let is_tall = servers.h >= TALL * sketch.em;
    let is_stacked =
        lane.system.stations.len() == 1 && (is_tall || servers.h >= FLATTEST_STACK * servers.w);

    let title = sketch.lines(1).only_if(is_tall && heading.is_none());
    let key = sketch.lines(1).only_if(heading.is_none());
    let [title, key, queues] =
        servers.rows(if is_tall { sketch.space.small } else { 0.0 }, [title, key, Track::rest()]);
    if !title.is_empty() {
        sketch.label(Text::name("Queue"), Place::left_in(title));
    }
    queue::draw_counts(sketch, heading.map_or(key, |heading| heading.right_part(servers.w)), lane);
    let mut note = Area::default();
    if is_stacked {
        note = draw_stacked(sketch, queues, lane, spots);
    } else {
        draw_rows(sketch, queues, lane, spots);
    }

    // The wire runs straight into a single queue, unless that would take room from the budget, the
    // breaker or the services on it.
    let usual = wire_height(sketch, area);
    let is_bare = budget.is_empty() && breaker.is_empty() && services.is_empty();
    let y = match spots.servers.as_slice() {
        [only] if (only.mouth.y - usual).abs() < sketch.em || (is_bare && !lane.has_names()) => {
            only.mouth.y
        }
        [only] if is_bare && only.mouth.y > usual => only.mouth.y,
        _ => usual,
    };
    let outlet = Point::new(clients.right(), y);
    let fork = Point::new(wires.x, y);
    let trunk = Path::through([outlet, fork]);
    sketch.wire(
        &spots
            .servers
            .iter()
            .fold(trunk, |wires, server| wires.jump_to(fork).sweep_to(server.mouth)),
    );

    clients::draw(sketch, clients, outlet, lane);
    spots.budget = budget::draw(sketch, budget, y, lane);
    spots.breaker = breaker::draw(sketch, breaker, y, lane);
    let layers = lane.calls.settings.layers;
    for layer in 1..layers {
        draw_service(sketch, services.column(layer - 1, layers - 1), y, lane, layer);
    }
    note
}

fn draw_service(sketch: &mut Sketch, column: Area, y: f32, lane: Lane, layer: usize) {
    let name = format!("Service {layer}");
    let size = (column.w / 2.0).min(column.h / 3.0);
    let rack = Area::around(Point { y, ..column.middle() }, size, size);
    sketch.hit_area(rack, flow::Place::Gate(layer).subject(), &name);
    sketch.rect(rack, 0.0, Style::filled(Token::Card));
    sketch.server(rack, Look::Plain);
    sketch.label(
        Text::name(&name).small().or(&format!("S{layer}")),
        Place::above(rack).within(column.w),
    );
    let calls = count(lane.calls.counts.calls[layer - 1] as usize, "call");
    sketch.label(Text::soft(&calls).optional(), Place::below(rack).within(column.w));
}

/// Draws the next server in the square `gear`, with its queue.
fn draw_server(sketch: &mut Sketch, pipe: Pipe, gear: Area, lane: Lane, spots: &mut Spots) {
    let index = spots.servers.len();
    let (head, limit) = queue::draw(sketch, pipe, lane, index);
    server::draw(sketch, gear, lane, index);
    spots.servers.push(ServerSpots {
        mouth: pipe.mouth(),
        gear: gear.point(0.19, 0.65),
        head,
        limit,
    });
}

/// A winding queue above its server. Returns the free area beside the server.
fn draw_stacked(sketch: &mut Sketch, area: Area, lane: Lane, spots: &mut Spots) -> Area {
    const MAX_PIPE_SHARE: f32 = 0.17;
    const MAX_GEAR_SHARE: f32 = 0.42;
    const MIN_GEAR_SIZE_OVER_LABEL: Em = Em(7.6);
    const MIN_TRAY_WIDTH: Em = Em(14.0);
    const MAX_TRAY_WIDTH: Em = Em(18.0);
    const MAX_TRAY_HEIGHT: Em = Em(5.0);
    let Sketch { em, space, .. } = *sketch;
    let winding = Track::share(1.2).at_most(Pipe::height(true, MAX_PIPE_SHARE * area.w));
    let [winding, lower] = area.rows(space.medium, [winding, Track::rest()]);
    let gear = Track::rest().at_least((MIN_GEAR_SIZE_OVER_LABEL * em).min(MAX_GEAR_SHARE * area.w));
    let [gear, below_gear] = lower.rows(0.0, [gear, sketch.lines(2).optional()]);
    let size = gear.h.min(MAX_GEAR_SHARE * area.w).min(MAX_GEAR_SIZE * em);
    let (beside, column) = lower.split_right(size);
    let gear = column.top_part(size).scaled(1.0 / WITH_HALO);
    let pipe =
        Pipe { area: winding, is_winding: true, exit: gear.point(0.5, 0.1), hidden: gear.h / 10.0 };
    draw_server(sketch, pipe, gear, lane, spots);

    let beside = beside.split_right(space.small).0;
    // Beside the server's label, a tray is too low for attempts with names.
    let has_tray = lane.shows(Extra::Discarded) && !(below_gear.is_empty() && lane.has_names());
    let tray =
        Track::content(MIN_TRAY_WIDTH * em, MAX_TRAY_WIDTH * em).optional().only_if(has_tray);
    let label = if below_gear.is_empty() { MAX_LABEL_WIDTH * em } else { space.large };
    let [_, tray, label] =
        beside.columns(space.small, [Track::rest(), tray, Track::fixed(label.min(beside.w))]);

    let foot =
        if tray.is_empty() { sketch.lines(2) } else { Track::rest().at_most(MAX_TRAY_HEIGHT * em) };
    let [note, foot] = beside.split_top(space.medium).1.rows(space.small, [Track::rest(), foot]);
    if below_gear.is_empty() {
        sketch.label(server::label(lane, 0), Place::right_in(label.in_row(foot)));
    } else {
        sketch.label(server::label(lane, 0), Place::below(gear).within(column.w));
    }
    if !tray.is_empty() {
        let tray = tray.in_row(foot);
        server::draw_tray(sketch, tray, lane);
        let rim = tray.top_right().right(space.small);
        sketch.arrow(gear.middle().towards(rim, size / 2.0), rim, Style::line(WIRE, THIN).dashed());
    }
    note
}

/// A row for each server, with its queue at its left and its name at its right.
fn draw_rows(sketch: &mut Sketch, area: Area, lane: Lane, spots: &mut Spots) {
    const MIN_WINDING_HEIGHT: Em = Em(6.0);
    /// Labels and the tray get room beyond their least only from longer queues.
    const SHORT_QUEUE: Em = Em(16.0);
    const TRAY_WIDTH: Em = Em(6.4);
    const MIN_TRAY_HEIGHT: Em = Em(3.0);
    const MAX_TRAY_HEIGHT: Em = Em(5.0);
    let Sketch { em, space, .. } = *sketch;
    let servers = lane.system.stations.len();
    let is_winding = servers == 1 && area.h >= MIN_WINDING_HEIGHT * em && !lane.is_manual();
    let wide = Track::rest().at_least(SHORT_QUEUE * em + MAX_LABEL_WIDTH * em);
    let tray = Track::fixed(TRAY_WIDTH * em)
        .optional()
        .only_if(lane.shows(Extra::Discarded) && !is_winding);
    let [area, tray] = area.columns(0.0, [wide, tray]);

    let label_width =
        (area.w - SHORT_QUEUE * em).min(MAX_LABEL_WIDTH * em).max(MIN_LABEL_WIDTH * em);
    let (queues, labels) = area.split_right(label_width);
    let labels = labels.split_left(space.small).1;
    let mut tray = tray.flattened_to(MAX_TRAY_HEIGHT * em);
    for index in 0..servers {
        let (pipe, gear) = lay_out_row(queues.row(index, servers), is_winding, em);
        draw_server(sketch, pipe, gear, lane, spots);
        let mut label = labels.row(index, servers);
        if is_winding {
            let has_tray = lane.shows(Extra::Discarded) && label.w >= TRAY_WIDTH * em;
            let under =
                Track::content(MIN_TRAY_HEIGHT * em, MAX_TRAY_HEIGHT * em).only_if(has_tray);
            let name = if has_tray { sketch.lines(2) } else { Track::fixed(WITH_HALO * gear.h) };
            [_, label, tray] = label.rows(0.0, [Track::rest(), name, under]);
        }
        let has_two_lines = label.h.ceil() >= 2.0 * (LINE_HEIGHT * em);
        let text = if has_two_lines {
            server::label(lane, index)
        } else {
            server::label_in_one_line(lane, index)
        };
        sketch.label(text, Place::left_in(label));
    }
    if !tray.is_empty() {
        server::draw_tray(sketch, tray, lane);
    }
}

/// A pipe, and the gear at its right end.
fn lay_out_row(row: Area, is_winding: bool, em: f32) -> (Pipe, Area) {
    const MAX_STRAIGHT_PIPE_WIDTH: Em = Em(3.2);
    const MAX_GEAR_SHARE: f32 = 0.35;
    /// The share of the height that the gear beside a winding pipe may take.
    const GEAR_SHARE_OF_WINDING: f32 = 0.72;
    let highest = if is_winding { GEAR_SHARE_OF_WINDING * row.h } else { row.h };
    let size = highest.min(MAX_GEAR_SHARE * row.w).min(MAX_GEAR_SIZE * em);
    let (length, column) = row.split_right(size);
    let halo = if is_winding { column.bottom_part(size) } else { column.flattened_to(size) };
    let gear = halo.scaled(1.0 / WITH_HALO);
    let y = gear.middle().y;
    // Two and a half rows of a winding pipe lie above the gear's centre.
    let widest =
        if is_winding { (y - row.y - 2.0 * GAP) / 2.5 } else { MAX_STRAIGHT_PIPE_WIDTH * em };
    let width = widest.min(size / 2.0);
    let area =
        length.top_part(y + width / 2.0 - row.y).bottom_part(Pipe::height(is_winding, width));
    (Pipe { area, is_winding, exit: gear.point(0.2, 0.5), hidden: gear.w / 5.0 }, gear)
}
