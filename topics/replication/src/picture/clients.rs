//! The clients, their wires, and the trail of what they last wrote and read.

use super::layout::Seat;
use super::network::{quiet_wire, rounded};
use super::strips::Strips;
use super::{Extra, LEFTWARDS, Server, Stage};
use crate::World;
use crate::clients::Activity;
use crate::clients::{Read, Write, names};
use crate::record::Turn;
use cluster::CLIENTS;
use draw::scene::{Ink, Token};
use sketch::sizes::{CARD_CORNER, MARK_ARM, MEDIUM, THICK, THIN};
use sketch::{Em, Look, Place, Point, Sketch, Style, Text, WIRE};

/// The way from a client along the rail, and then across to a point.
fn over_rail(stage: &Stage, client: usize, to: Point) -> Vec<Point> {
    let figure = stage.layout.clients[client.min(1)].figure.grown(MEDIUM);
    let start = if to.y > figure.middle().y { figure.bottom_middle() } else { figure.top_middle() };
    vec![start, Point::new(start.x, to.y), to]
}

/// The way of a read from a client to a server. The answer comes back the same way.
pub fn read_route(stage: &Stage, client: usize, server: Server) -> Vec<Point> {
    over_rail(stage, client, server.row.database.left_middle())
}

/// The way between a client and the place `x` in a leader's lane.
pub fn lane_route(stage: &Stage, client: usize, leader: Server, x: f32) -> Vec<Point> {
    over_rail(stage, client, leader.row.on_lane(x))
}

/// The way of a write to the end of a leader's log.
pub fn write_route(stage: &Stage, client: usize, leader: Server) -> Vec<Point> {
    let end = stage.gliding_x(leader.id, |positions| positions.received) + stage.window.pitch / 2.0;
    let end = Point::new(end.min(stage.layout.logs.right()), leader.row.log.y + THICK);
    let Some(corner) = stage.layout.write_loop.filter(|_| client == 0) else {
        return lane_route(stage, client, leader, end.x);
    };
    let mut route = over_rail(stage, client, corner);
    route.extend([Point::new(corner.x, end.y), end]);
    route
}

fn present(world: &World) -> impl Iterator<Item = usize> {
    (0..CLIENTS.len()).filter(|client| world.record.clients[*client].does.is_some())
}

pub fn draw_wires(sketch: &mut Sketch, stage: &Stage) {
    let world = stage.world;
    let wire = quiet_wire();
    for client in present(world) {
        for server in
            stage.servers().filter(|server| !world.network.is_cut(CLIENTS[client], server.id))
        {
            sketch.path(&rounded(sketch, &read_route(stage, client, server)), wire);
            if server.has_lane() && stage.shows(Extra::Gate) {
                sketch.path(
                    &rounded(sketch, &lane_route(stage, client, server, server.row.log.x)),
                    wire,
                );
            }
            if server.is_leading() && client == 0 && stage.layout.write_loop.is_some() {
                let route = write_route(stage, client, server);
                sketch.path(&rounded(sketch, &route), wire);
                if let Some(&end) = route.last() {
                    sketch.chevron(end, MARK_ARM * sketch.em, LEFTWARDS, WIRE);
                }
            }
        }
    }
}

pub fn draw(sketch: &mut Sketch, stage: &Stage, strips: &mut Strips) {
    for client in present(stage.world) {
        draw_client(sketch, stage.world, client, stage.layout.clients[client]);
    }
    if let Some(Turn::Read) = super::notes::fresh_turn(stage.world) {
        draw_read_trails(sketch, stage, strips);
    }
}

/// A client, with its name and what it last did or heard on its right.
pub fn draw_client(
    sketch: &mut Sketch,
    world: &World,
    client: usize,
    Seat { figure, words }: Seat,
) {
    let name = world.name(CLIENTS[client]);
    sketch.hit_area(figure, cluster::node(CLIENTS[client]), &name);
    sketch.person(figure.middle(), figure.h, Token::Soft);
    let activity = world.record.clients[client].does.as_ref().unwrap_or(&Activity::Idle);
    let does = &activity.label();
    let rate = format!("{} writes/s", world.settings.writes_per_second);
    let state = match activity {
        Activity::NoLeader => Text::name(does).ink(Token::Red),
        _ if client == 0 && world.settings.writes_per_second > 0 => Text::soft(&rate),
        Activity::Acknowledged(_) => Text::name(does).ink(Token::Green),
        _ => Text::new(does),
    };
    sketch.label(Text::name(&name).over(state.small()), Place::starting_at(words.left_middle()));
}

/// The latest write, with its value.
pub fn last_write(world: &World) -> Option<(u32, &Write)> {
    Some((world.record.writes.len() as u32, world.record.writes.last()?))
}

/// The way that each client's last ok has come, with the ok on it.
pub fn draw_ok_trails(sketch: &mut Sketch, stage: &Stage, strips: &Strips) {
    const CLEAR_OF_GATE: Em = Em(2.4);
    if !stage.is_quiet() || matches!(super::notes::fresh_turn(stage.world), Some(Turn::Read)) {
        return;
    }
    let writes = &stage.world.record.writes;
    let mut has_trail = [false; 2];
    for (index, write) in (0..writes.len()).rev().zip(writes.iter().rev()).take(2) {
        let is_latest = !std::mem::replace(&mut has_trail[write.client], true);
        let Some(leader) = stage
            .server(write.leader)
            .filter(|it| it.is_leading() || (it.has_led() && write.is_lost))
        else {
            continue;
        };
        let value = index as u32 + 1;
        let Some(index) =
            leader.index_of(value).filter(|_| is_latest && write.acknowledged.is_some())
        else {
            continue;
        };
        let x = stage.window.middle(index);
        let mut route = lane_route(stage, write.client, leader, x);
        route.push(Point::new(x, leader.row.log.y));
        sketch.path(
            &rounded(sketch, &route),
            Style::line(Ink::with_alpha(Token::Green, 190), MEDIUM),
        );
        let halfway = strips.free_from(leader).midpoint(x).min(x - CLEAR_OF_GATE * sketch.em);
        sketch.message(
            leader.row.on_lane(halfway),
            &format!("ack v{value}"),
            Look::Solid(Token::Green),
        );
    }
}

/// The last read, and the one before it if the last has gone back in time.
fn draw_read_trails(sketch: &mut Sketch, stage: &Stage, strips: &mut Strips) {
    let record = &stage.world.record;
    let Some(last) = &record.last_read else { return };
    let mut own_reads =
        record.reads.iter().rev().take(8).filter(|read| read.is_done && read.client == last.client);
    match own_reads.nth(1).filter(|_| last.missed_read().is_some()) {
        Some(earlier) => {
            draw_read_trail(sketch, stage, strips, last, "then");
            draw_read_trail(sketch, stage, strips, earlier, "first");
        }
        None => draw_read_trail(sketch, stage, strips, last, "read"),
    }
}

fn draw_read_trail(
    sketch: &mut Sketch,
    stage: &Stage,
    strips: &mut Strips,
    read: &Read,
    when: &str,
) {
    let (Some(asked), Some(server)) = (stage.server(read.asked), stage.server(read.answered_by))
    else {
        return;
    };
    let is_bad = match stage.shows(Extra::Mistake) {
        true => read.values.iter().any(|value| stage.is_mistake(*value)),
        false => read.is_stale(),
    };
    let colour = if is_bad { Token::Red } else { Token::Green };
    if asked.id != server.id {
        sketch.path(
            &rounded(sketch, &read_route(stage, read.client, asked)),
            Style::line(Token::Ink, THIN).dashed(),
        );
        strips.label(sketch, asked, Text::tag("forwarded", Look::Plain));
    }
    sketch.path(
        &rounded(sketch, &read_route(stage, read.client, server)),
        Style::line(colour, THICK),
    );
    if let Some(cell) = read.applied.checked_sub(1).and_then(|index| stage.cell(server.id, index)) {
        sketch.rect(cell.grown(THICK), CARD_CORNER * sketch.em, Style::line(colour, THICK));
    }
    strips.label(
        sketch,
        server,
        Text::tag(&format!("{when}: {}", names(&read.values)), Look::Solid(colour)),
    );
}
