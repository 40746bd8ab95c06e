//! Draws the network between the servers, and the places where it is cut.
//!
//! A vertical *trunk* at the right has a *branch* to the end of each server's log. At the bottom it
//! continues as the *bus* to the *watchers* (failover managers). The broad pale band along the
//! trunk is the replication stream.

use super::servers::warning;
use super::{Extra, LEFTWARDS, RIGHTWARDS, Server, Stage};
use crate::record::{KeyEvent, leaders};
use crate::subjects::colour;
use cluster::NodeId;
use draw::scene::{Ink, Token};
use sketch::sizes::{MARK_ARM, MEDIUM, THICK};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, faded};

/// A wire that is always there, whether or not something travels on it.
pub fn quiet_wire() -> Style {
    Style::line(Token::Line, MEDIUM)
}

pub fn rounded_path(sketch: &Sketch, points: &[Point]) -> Path {
    const BEND: Em = Em(0.8);
    Path::rounded(points, BEND * sketch.em)
}

/// Where the wire to the watchers leaves the trunk.
fn bus_start(stage: &Stage) -> Point {
    Point::new(stage.layout.trunk_x(), stage.layout.bus.point(0.0, 0.25).y)
}

/// The points from the trunk to a node: to the end of a server's log, or to a watcher.
pub fn branch(stage: &Stage, id: NodeId) -> Vec<Point> {
    let layout = &stage.layout;
    if let Some(Server { row, .. }) = stage.server(id) {
        return vec![
            row.on_log(layout.trunk_x()),
            row.on_log(stage.gliding_x(id, |positions| positions.received)),
        ];
    }
    let Some(place) = layout.watchers.get(usize::from(id) - layout.rows.len()) else {
        return Vec::new();
    };
    let start = bus_start(stage);
    let end = place.figure.top_middle();
    vec![start, Point::new(end.x, start.y), end]
}

/// The points that a message passes between two nodes.
pub fn route(stage: &Stage, from: NodeId, to: NodeId) -> Vec<Point> {
    let are_watchers = stage.server(from).is_none() && stage.server(to).is_none();
    // Between two watchers, a message need not go back to the trunk.
    let skipped = if are_watchers { 1 } else { 0 };
    let outward = branch(stage, from).into_iter().skip(skipped).rev();
    let inward = branch(stage, to).into_iter().skip(skipped);
    outward.chain(inward).collect()
}

pub fn draw_stream(sketch: &mut Sketch, stage: &Stage) {
    const MOST_SHARE_OF_LOG: f32 = 0.8;
    let Stage { layout, world, .. } = stage;
    let Some(last_row) = layout.rows.last() else { return };
    let last_server = world.settings.servers() - 1;
    for id in (world.settings.servers()..).take(layout.watchers.len()) {
        let mut points = branch(stage, id);
        points.insert(0, last_row.on_log(layout.trunk_x()));
        sketch.path(&rounded_path(sketch, &points), Style::line(Token::Line, THICK));
    }

    let newest = leaders(world).map(|(_, replica)| replica.epoch).max();
    let ink = Ink::with_alpha(newest.map_or(Token::Soft, |epoch| colour(world, epoch)), 26);
    let width = layout.trunk.w.min(MOST_SHARE_OF_LOG * last_row.log.h);
    // Each branch stops short of its log.
    let end = |id| {
        let end = branch(stage, id).last().copied().unwrap_or_default();
        Point::new((end.x + width / 2.0).min(layout.trunk_x()), end.y)
    };
    let fork = |id| Point { x: layout.trunk_x(), ..end(id) };
    let mut stream =
        Path::rounded(&[end(0), fork(0), fork(last_server), end(last_server)], sketch.em);
    for id in 1..last_server {
        stream = stream.jump_to(fork(id)).line_to(end(id));
    }
    sketch.path(&stream, Style::line(ink, width));

    if stage.shows(Extra::Legend) {
        let words = if stage.servers().all(|server| server.is_up) {
            "copying"
        } else {
            "replication has stopped"
        };
        let corner = Point::new(layout.trunk.right(), last_row.log.bottom() + sketch.em);
        sketch.label(Text::soft(words).optional(), Place::ending_at(corner));
    }
    // A deposed leader's last copies travel against the stream.
    if !matches!(super::notes::fresh_key_event(world), Some(KeyEvent::SteppedDown(_))) {
        draw_chevrons(sketch, stage);
    }
}

/// Shows which way the entries flow: out of each leader's row, and into each follower's.
fn draw_chevrons(sketch: &mut Sketch, stage: &Stage) {
    for server in stage.servers().filter(|server| server.is_up) {
        let epoch = server.node.replica.epoch;
        let is_fed = stage.server(epoch.leader).is_some_and(|leader| Server::is_leading(&leader));
        if is_fed && (server.is_leading() || !stage.world.network.is_cut(epoch.leader, server.id)) {
            let heading = if server.is_leading() { RIGHTWARDS } else { LEFTWARDS };
            let ink = faded(colour(stage.world, epoch));
            sketch.chevron(server.row.log.right_middle(), MARK_ARM * sketch.em, heading, ink);
        }
    }
}

/// The height of the border above a row, or above the watchers.
fn border_y(stage: &Stage, id: NodeId) -> f32 {
    stage.server(id).map_or(stage.layout.bus.y, |server| {
        server.row.strip.point(0.0, if server.has_led() { 0.0 } else { 0.25 }).y
    })
}

/// The place on a node's own branch at which a broken link is shown.
fn branch_break(stage: &Stage, id: NodeId) -> Point {
    match (stage.server(id), &branch(stage, id)[..]) {
        (Some(server), _) => server.row.log.right_middle(),
        (None, [.., corner, end]) => corner.along(*end, 0.5),
        (None, _) => bus_start(stage),
    }
}

/// The end of a cut link at which its break is shown: not at a leader, whose branch serves all its
/// links.
fn broken_end(stage: &Stage, one: NodeId, other: NodeId) -> NodeId {
    let has_led = |id| stage.server(id).is_some_and(|server| server.has_led());
    let upper = one.min(other);
    let lower = one.max(other);
    if has_led(lower) && !has_led(upper) { upper } else { lower }
}

/// Where messages between two nodes end while the network between them is cut.
pub fn break_between(stage: &Stage, from: NodeId, to: NodeId) -> Option<Point> {
    let network = &stage.world.network;
    if network.connection(from).is_muted {
        return Some(branch_break(stage, from));
    }
    if let Some(side) = network.side.as_ref().filter(|side| side.has(from) != side.has(to)) {
        // The message stops at the first border between rows that the partition separates.
        let last_row = from.max(to).min(stage.world.settings.servers());
        let mut borders =
            (from.min(to) + 1..=last_row).filter(|id| side.has(id - 1) != side.has(*id));
        let border = if from < to { borders.next() } else { borders.next_back() };
        return Some(border.map_or(branch_break(stage, from.max(to)), |id| {
            Point::new(stage.layout.trunk_x(), border_y(stage, id))
        }));
    }
    if network.cut_links.contains(&(from, to)) {
        return Some(branch_break(stage, broken_end(stage, from, to)));
    }
    None
}

pub fn draw_cuts(sketch: &mut Sketch, stage: &Stage) {
    let world = stage.world;
    draw_partition(sketch, stage);
    for id in (0..world.settings.nodes()).filter(|id| world.network.connection(*id).is_muted) {
        draw_break(sketch, stage, id, "");
    }
    for &(one, other) in world.network.cut_links.iter().filter(|(one, other)| one < other) {
        let end = broken_end(stage, one, other);
        let far_end = if end == one { other } else { one };
        draw_break(sketch, stage, end, &format!("no link to {}", world.name(far_end)));
    }

    // A partition between two watchers is a vertical line.
    let Some(side) = &world.network.side else { return };
    for (id, place) in (world.settings.servers()..).zip(&stage.layout.watchers).skip(1) {
        if side.has(id - 1) != side.has(id) {
            sketch.zigzag(
                Point::new(place.words.x, stage.layout.bus.y),
                Point::new(place.words.x, place.figure.bottom()),
            );
        }
    }
}

fn draw_partition(sketch: &mut Sketch, stage: &Stage) {
    let world = stage.world;
    let Some(side) = &world.network.side else { return };
    let last_row = world.settings.servers().min(world.settings.nodes() - 1);
    let across = sketch.stage();
    for id in (1..=last_row).filter(|id| side.has(id - 1) != side.has(*id)) {
        let y = border_y(stage, id);
        sketch.zigzag(Point::new(across.x, y), Point::new(across.right(), y));
        let tag = Text::tag("partition", Look::Solid(Token::Red)).optional();
        sketch.label(tag, Place::left_of(Point::new(stage.layout.logs.right(), y)));
    }
}

fn draw_break(sketch: &mut Sketch, stage: &Stage, id: NodeId, words: &str) {
    const WIDTH: Em = Em(0.7);
    const MAX_HEIGHT: Em = Em(3.2);
    let at = branch_break(stage, id);
    let em = sketch.em;
    let Some(server) = stage.server(id) else {
        sketch.zigzag(at.left(em), at.right(em));
        return sketch.label(warning(words), Place::left_of(at.left(em)));
    };
    let gap = Area::around(at, WIDTH * em, server.row.log.h.min(MAX_HEIGHT * em));
    sketch.rect(gap, 0.0, Style::filled(Token::Card));
    sketch.zigzag(gap.top_middle(), gap.bottom_middle());
    sketch.keep_clear(gap);
    // The words leave room for the log's next entry.
    let room = gap.x - stage.window.x(server.node.replica.log.len() as f32 + 1.0);
    sketch.label(warning(words).or("no link").optional(), Place::left_of(gap).within(room));
}
