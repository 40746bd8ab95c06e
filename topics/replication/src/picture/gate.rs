//! Draws how a leader holds back its acknowledgements (acks).
//!
//! Above the leader's log runs a *lane*, in which each write's ack waits as a pill. The *gate* is a
//! post with a knob at the commit point: acks to its left have gone to the client. If commits wait
//! for a follower, a line, the *tie*, connects the gate to that follower's marker.

use super::markers::{self, Marker};
use super::network::quiet_wire;
use super::{Server, Stage};
use crate::World;
use crate::model::Commit;
use crate::server::Timer;
use draw::motion::between;
use draw::scene::{Ink, Token};
use explainer::words::count;
use sim::Micros;
use sketch::sizes::{BADGE_RADIUS, CARD_CORNER, MEDIUM, PILL_HEIGHT, THICK, THIN};
use sketch::{Area, Em, Look, Path, Point, Sketch, Style, Text, WIRE};
use std::cmp::Reverse;

/// The follower whose confirmation moves a leader's gate: if two must confirm, the one that is
/// second furthest.
pub fn deciding_follower<'a>(stage: &'a Stage, leader: Server) -> Option<Server<'a>> {
    let commit = stage.world.settings.commit();
    let replica = &leader.node.replica;
    if !leader.is_leading() || !commit.waits_for_followers() || replica.has_fallen_back {
        return None;
    }
    ranked_follower(stage, leader, commit)
}

/// The follower that decides a commit in this mode: the nth furthest, if n must confirm.
pub fn ranked_follower<'a>(stage: &'a Stage, leader: Server, commit: Commit) -> Option<Server<'a>> {
    let followers = || {
        stage.servers().filter(|server| {
            server.id != leader.id && server.node.replica.epoch == leader.node.replica.epoch
        })
    };
    // Among equally advanced followers, a running one comes first, and then the lower id.
    let rank = |server: &Server| {
        (server.node.replica.confirmable(commit), server.is_up, Reverse(server.id))
    };
    let ahead_of = |server: &Server| followers().filter(|other| rank(other) > rank(server)).count();
    followers().find(|server| ahead_of(server) + 1 == stage.world.settings.confirmations)
}

pub fn gate_x(stage: &Stage, leader: Server) -> f32 {
    stage.gliding_x(leader.id, |positions| positions.acknowledged)
}

/// The route of a follower's confirmation, from its marker at `x` to the leader's gate.
pub fn tie(sketch: &Sketch, stage: &Stage, leader: Server, follower: Server, x: f32) -> Path {
    let gate = leader.row.on_lane(gate_x(stage, leader));
    let is_below_leader = follower.id > leader.id;
    let (from_y, to_y) = if is_below_leader {
        let top_of_marker = follower.row.lane_y() - markers::tag_height(sketch, follower) / 2.0;
        (top_of_marker, leader.row.log.bottom())
    } else {
        (follower.row.log.bottom(), leader.row.strip.y)
    };
    Path::at(Point::new(x, from_y)).sweep_upright_to(Point::new(gate.x, to_y)).line_to(gate)
}

/// Draws what lies behind the logs: each lane, and a glow along the column of the write whose ack
/// is next.
pub fn draw_lanes(sketch: &mut Sketch, stage: &Stage) {
    for leader in stage.servers().filter(Server::has_ack_lane) {
        let Server { row, node, .. } = leader;
        let replica = &node.replica;
        sketch.line(row.on_lane(row.database.x), row.on_lane(row.log.right()), quiet_wire());
        let has_waiting_ack = replica.acknowledged < replica.log.len();
        if !has_waiting_ack {
            continue;
        }
        let Some(follower) = deciding_follower(stage, leader) else {
            continue;
        };
        let left = stage.window.x(replica.acknowledged as f32);
        let right = stage.window.x(replica.acknowledged as f32 + 1.0);
        let rows = row.strip.union(row.log.union(follower.row.log).grown(THICK));
        let column = Area { x: left, w: right - left, ..rows };
        sketch.rect(
            column,
            CARD_CORNER * sketch.em,
            Style::filled(Ink::with_alpha(Token::Orange, 30)),
        );
    }
}

pub fn draw(sketch: &mut Sketch, stage: &Stage) {
    for leader in stage.servers().filter(Server::has_ack_lane) {
        draw_waiting_acks(sketch, stage, leader);
        draw_tie(sketch, stage, leader);
        draw_gate(sketch, stage, leader);
    }
}

fn draw_tie(sketch: &mut Sketch, stage: &Stage, leader: Server) {
    let world = stage.world;
    let (Some(follower), Some(marker)) =
        (deciding_follower(stage, leader), Marker::of(world.settings.commit()))
    else {
        return;
    };
    if !follower.is_up {
        return;
    }
    let tie = tie(sketch, stage, leader, follower, stage.gliding_x(follower.id, marker.position()));
    let is_heard = !world.network.is_cut(follower.id, leader.id);
    let is_behind_note = gate_x(stage, leader) <= stage.layout.note.right();
    let ink = Ink::with_alpha(Token::Ink, if is_behind_note { 70 } else { 255 });
    sketch.path(
        &tie,
        if is_heard { Style::line(ink, MEDIUM) } else { Style::line(ink, THIN).dashed() },
    );
}

/// The top of a gate's post.
pub fn knob(stage: &Stage, leader: Server) -> Point {
    Point::new(gate_x(stage, leader), leader.row.strip.y)
}

/// MySQL's timeout for the oldest write that waits: when it began, and when it ends.
pub fn fallback_timer(world: &World, leader: Server) -> Option<(Micros, Micros)> {
    let acknowledged = leader.node.replica.acknowledged;
    let mut timers = world.timers(leader.id);
    let oldest = timers.find(
        |(timer, ..)| matches!(timer, Timer::Fallback(_, entries) if *entries > acknowledged),
    );
    oldest.map(|(_, from, until)| (from, until))
}

fn draw_gate(sketch: &mut Sketch, stage: &Stage, leader: Server) {
    const KNOB_SHARE_OF_STRIP: f32 = 0.2;
    // In radii of the knob.
    const POST_WIDTH: f32 = 0.9;
    const KNOB_OUTLINE: f32 = 0.42;
    const TIMER_RADIUS: f32 = 1.9;
    /// How far the gate swings open when MySQL stops waiting for followers, in turns.
    const SWING: f32 = -0.2;

    let knob = knob(stage, leader);
    let radius = (KNOB_SHARE_OF_STRIP * leader.row.strip.h).min(BADGE_RADIUS * sketch.em);
    let foot = Point::new(knob.x, leader.row.log.y - radius / 2.0);
    let has_fallen_back = leader.node.replica.has_fallen_back;
    let ink = match (leader.is_leading(), has_fallen_back) {
        (false, _) => Token::Soft,
        (true, true) => Token::Red,
        (true, false) => Token::Ink,
    };

    if has_fallen_back {
        sketch.line(knob, foot, Style::line(WIRE, THIN).dashed());
    }
    let post = Path::through([knob, foot]).rotated(knob, if has_fallen_back { SWING } else { 0.0 });
    sketch.path(&post, Style::line(ink, POST_WIDTH * radius));
    if let Some((from, until)) = fallback_timer(stage.world, leader) {
        sketch.circle(knob, TIMER_RADIUS * radius, Style::filled(Token::Card));
        sketch.timer_ring(
            knob,
            TIMER_RADIUS * radius,
            1.0 - between(stage.world.now, from, until),
            Token::Orange,
        );
    }
    sketch.circle(knob, radius, Style::filled(Token::Card).outlined(ink, KNOB_OUTLINE * radius));
}

fn draw_waiting_acks(sketch: &mut Sketch, stage: &Stage, leader: Server) {
    /// The acks of narrower entries share one pill.
    const MIN_ENTRY_WIDTH: Em = Em(2.0);
    let replica = &leader.node.replica;
    let waiting = replica.acknowledged.max(stage.window.first_index())..replica.log.len();

    // The next ack to leave has the strongest colour.
    let look = |index: usize| match (leader.is_leading(), index == replica.acknowledged) {
        (false, _) => Look::Ghost(Token::Soft),
        (true, true) => Look::Solid(Token::Orange),
        (true, false) => Look::Tinted(Token::Orange),
    };

    if stage.window.pitch < MIN_ENTRY_WIDTH * sketch.em {
        if let Some(cells) = stage.window.run(leader.row, waiting.start, waiting.end) {
            let acks = replica.log.len().saturating_sub(replica.acknowledged);
            let text = Text::new(&count(acks, "ack")).or(&acks.to_string()).optional();
            draw_ack(sketch, leader, cells, look(waiting.end), text);
        }
        return;
    }
    for index in waiting {
        let (Some(cell), Some(entry)) =
            (stage.window.cell(leader.row, index), replica.log.get(index))
        else {
            continue;
        };
        let text = if leader.is_leading() {
            Text::new(&format!("ack v{}", entry.value)).or("ack")
        } else {
            Text::new("no ack").or("no")
        };
        draw_ack(sketch, leader, cell, look(index), text.optional_if(index > replica.acknowledged));
    }
}

/// A pill on the lane, with a line to its entries.
fn draw_ack(sketch: &mut Sketch, leader: Server, cells: Area, look: Look, text: Text) {
    const SHARE_OF_STRIP: f32 = 0.75;
    /// A wider pill keeps clear of the gate.
    const MAX_PILL_WIDTH: Em = Em(3.4);
    let height = (SHARE_OF_STRIP * leader.row.strip.h).max(sketch.em).min(PILL_HEIGHT * sketch.em);
    let pill = Area::around(
        leader.row.on_lane(cells.middle().x),
        cells.w.min(MAX_PILL_WIDTH * sketch.em).max(cells.w - sketch.em),
        height,
    );
    sketch.line(pill.bottom_middle(), cells.top_middle(), Style::line(WIRE, THIN));
    sketch.pill(pill, look, text);
}
