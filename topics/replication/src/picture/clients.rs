//! Draws the clients, their wires to the servers, and *trails*: coloured lines that stay along the
//! route of the last acknowledgement (ack) or read.
//!
//! The wires run along the *rail*, a vertical line at the left edge, and branch off to each
//! server's row. Acks leave a leader along its *lane*, the strip above its log.

use super::layout::IconPlace;
use super::network::{quiet_wire, rounded_path};
use super::strips::Strips;
use super::{Extra, LEFTWARDS, Server, Stage};
use crate::World;
use crate::clients::Activity;
use crate::clients::{Read, Write, names};
use crate::record::KeyEvent;
use cluster::CLIENTS;
use draw::scene::{Ink, Token};
use sketch::sizes::{CARD_CORNER, MARK_ARM, MEDIUM, THICK, THIN};
use sketch::{Em, Look, Place, Point, Sketch, Style, Text, WIRE};

/// The route from a client along the rail, and then horizontally to a point.
fn over_rail(stage: &Stage, client: usize, to: Point) -> Vec<Point> {
    let figure = stage.layout.clients[client.min(1)].figure.grown(MEDIUM);
    let start = if to.y > figure.middle().y { figure.bottom_middle() } else { figure.top_middle() };
    vec![start, Point::new(start.x, to.y), to]
}

/// The route of a read from a client to a server. The answer comes back the same way.
pub fn read_route(stage: &Stage, client: usize, server: Server) -> Vec<Point> {
    over_rail(stage, client, server.row.database.left_middle())
}

/// The route between a client and the position `x` in a leader's lane.
pub fn lane_route(stage: &Stage, client: usize, leader: Server, x: f32) -> Vec<Point> {
    over_rail(stage, client, leader.row.on_lane(x))
}

/// The route of a write to the end of a leader's log. If there is room, client 1's writes loop over
/// the logs and arrive from the right.
pub fn write_route(stage: &Stage, client: usize, leader: Server) -> Vec<Point> {
    let end = stage.gliding_x(leader.id, |positions| positions.received) + stage.window.pitch / 2.0;
    let end = Point::new(end.min(stage.layout.logs.right()), leader.row.log.y + THICK);
    let write_loop = if client == 0 { stage.layout.write_loop } else { None };
    let Some(corner) = write_loop else {
        return lane_route(stage, client, leader, end.x);
    };
    let mut route = over_rail(stage, client, corner);
    route.extend([Point::new(corner.x, end.y), end]);
    route
}

/// The clients that are shown. Client 2 appears with its first request.
fn present(world: &World) -> impl Iterator<Item = usize> {
    (0..CLIENTS.len()).filter(|client| world.record.clients[*client].activity.is_some())
}

pub fn draw_wires(sketch: &mut Sketch, stage: &Stage) {
    let world = stage.world;
    let wire = quiet_wire();
    for client in present(world) {
        for server in
            stage.servers().filter(|server| !world.network.is_cut(CLIENTS[client], server.id))
        {
            sketch.path(&rounded_path(sketch, &read_route(stage, client, server)), wire);
            if server.has_ack_lane() && stage.shows(Extra::Gate) {
                sketch.path(
                    &rounded_path(sketch, &lane_route(stage, client, server, server.row.log.x)),
                    wire,
                );
            }
            if server.is_leading() && client == 0 && stage.layout.write_loop.is_some() {
                let route = write_route(stage, client, server);
                sketch.path(&rounded_path(sketch, &route), wire);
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
    if let Some(KeyEvent::Read) = super::notes::fresh_key_event(stage.world) {
        draw_read_trails(sketch, stage, strips);
    }
}

/// A client, with its name and what it last did or heard on its right.
pub fn draw_client(
    sketch: &mut Sketch,
    world: &World,
    client: usize,
    IconPlace { figure, words }: IconPlace,
) {
    let name = world.name(CLIENTS[client]);
    sketch.hit_area(figure, cluster::node(CLIENTS[client]), &name);
    sketch.person(figure.middle(), figure.h, Token::Soft);
    let activity = world.record.clients[client].activity.as_ref().unwrap_or(&Activity::Idle);
    let does = &activity.label();
    let rate = format!("{} writes/s", world.settings.writes_per_second);
    let writes_automatically = client == 0 && world.settings.writes_per_second > 0;
    let state = if matches!(activity, Activity::NoLeader) {
        Text::name(does).ink(Token::Red)
    } else if writes_automatically {
        Text::soft(&rate)
    } else if matches!(activity, Activity::Acknowledged(_)) {
        Text::name(does).ink(Token::Green)
    } else {
        Text::new(does)
    };
    sketch.label(Text::name(&name).over(state.small()), Place::starting_at(words.left_middle()));
}

/// The latest write, with its value.
pub fn last_write(world: &World) -> Option<(u32, &Write)> {
    Some((world.record.writes.len() as u32, world.record.writes.last()?))
}

/// Draws the route by which each client's last ack came, with the ack on it.
pub fn draw_ack_trails(sketch: &mut Sketch, stage: &Stage, strips: &Strips) {
    const CLEAR_OF_GATE: Em = Em(2.4);
    if !stage.has_no_automatic_writes()
        || matches!(super::notes::fresh_key_event(stage.world), Some(KeyEvent::Read))
    {
        return;
    }
    let writes = &stage.world.record.writes;
    let mut has_trail = [false; 2];
    for (index, write) in (0..writes.len()).rev().zip(writes.iter().rev()).take(2) {
        let is_clients_latest = !has_trail[write.client];
        has_trail[write.client] = true;
        if !is_clients_latest || write.acknowledged.is_none() {
            continue;
        }
        let Some(leader) = stage.server(write.leader) else { continue };
        // An old leader keeps the trail only if its ack turned out to be a broken promise.
        let keeps_trail = leader.is_leading() || (leader.has_led() && write.is_lost);
        if !keeps_trail {
            continue;
        }
        let value = index as u32 + 1;
        let Some(log_index) = leader.index_of(value) else { continue };

        let x = stage.window.middle(log_index);
        let mut route = lane_route(stage, write.client, leader, x);
        route.push(Point::new(x, leader.row.log.y));
        sketch.path(
            &rounded_path(sketch, &route),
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
    let went_back_in_time = last.missed_read().is_some();
    match own_reads.nth(1) {
        Some(earlier) if went_back_in_time => {
            draw_read_trail(sketch, stage, strips, last, "then");
            draw_read_trail(sketch, stage, strips, earlier, "first");
        }
        _ => draw_read_trail(sketch, stage, strips, last, "read"),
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
    let is_bad = if stage.shows(Extra::Mistake) {
        read.values.iter().any(|value| stage.is_mistake(*value))
    } else {
        read.is_stale()
    };
    let colour = if is_bad { Token::Red } else { Token::Green };

    if asked.id != server.id {
        sketch.path(
            &rounded_path(sketch, &read_route(stage, read.client, asked)),
            Style::line(Token::Ink, THIN).dashed(),
        );
        strips.label(sketch, asked, Text::tag("forwarded", Look::Plain));
    }
    sketch.path(
        &rounded_path(sketch, &read_route(stage, read.client, server)),
        Style::line(colour, THICK),
    );

    // Outline the entry that the read returned.
    if let Some(cell) = read.applied.checked_sub(1).and_then(|index| stage.cell(server.id, index)) {
        sketch.rect(cell.grown(THICK), CARD_CORNER * sketch.em, Style::line(colour, THICK));
    }
    strips.label(
        sketch,
        server,
        Text::tag(&format!("{when}: {}", names(&read.values)), Look::Solid(colour)),
    );
}
