//! The lane above a leader's log, in which each write's ok waits, and the gate that lets the oks
//! out.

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

/// The follower whose confirmation moves a leader's gate: if two must confirm, the one that is
/// second furthest.
pub fn decider<'a>(stage: &'a Stage, leader: Server) -> Option<Server<'a>> {
    let commit = stage.world.settings.commit();
    let replica = &leader.node.replica;
    if !leader.is_leading() || !commit.waits_for_followers() || replica.has_fallen_back {
        return None;
    }
    ranked_follower(stage, leader, commit)
}

pub fn ranked_follower<'a>(stage: &'a Stage, leader: Server, commit: Commit) -> Option<Server<'a>> {
    let followers = || {
        stage
            .servers()
            .filter(|it| it.id != leader.id && it.node.replica.epoch == leader.node.replica.epoch)
    };
    let rank = |it: &Server| (it.node.replica.confirmable(commit), it.is_up, !it.id);
    let ahead_of = |it: &Server| followers().filter(|other| rank(other) > rank(it)).count();
    followers().find(|it| ahead_of(it) + 1 == stage.world.settings.confirmations)
}

pub fn gate_x(stage: &Stage, leader: Server) -> f32 {
    stage.gliding_x(leader.id, |positions| positions.acknowledged)
}

/// The way of a follower's confirmation, from its marker at `x` to the leader's gate.
pub fn tie(sketch: &Sketch, stage: &Stage, leader: Server, follower: Server, x: f32) -> Path {
    let gate = leader.row.on_lane(gate_x(stage, leader));
    let (from_y, to_y) = match follower.id > leader.id {
        true => (
            follower.row.lane_y() - markers::tag_height(sketch, follower) / 2.0,
            leader.row.log.bottom(),
        ),
        false => (follower.row.log.bottom(), leader.row.strip.y),
    };
    Path::at(Point::new(x, from_y)).sweep_upright_to(Point::new(gate.x, to_y)).line_to(gate)
}

/// What lies below the logs: each lane, and a glow along the column of the write whose ok is next.
pub fn draw_lanes(sketch: &mut Sketch, stage: &Stage) {
    for leader in stage.servers().filter(Server::has_lane) {
        let Server { row, node, .. } = leader;
        let replica = &node.replica;
        sketch.line(row.on_lane(row.database.x), row.on_lane(row.log.right()), quiet_wire());
        let Some(follower) =
            decider(stage, leader).filter(|_| replica.acknowledged < replica.log.len())
        else {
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
    for leader in stage.servers().filter(Server::has_lane) {
        draw_waiting_oks(sketch, stage, leader);
        draw_tie(sketch, stage, leader);
        draw_gate(sketch, stage, leader);
    }
}

fn draw_tie(sketch: &mut Sketch, stage: &Stage, leader: Server) {
    let world = stage.world;
    let (Some(follower), Some(marker)) =
        (decider(stage, leader), Marker::of(world.settings.commit()))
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
    /// In turns.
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

fn draw_waiting_oks(sketch: &mut Sketch, stage: &Stage, leader: Server) {
    /// The oks of narrower entries share one pill.
    const NARROWEST_ENTRY: Em = Em(2.0);
    let replica = &leader.node.replica;
    let waiting = replica.acknowledged.max(stage.window.first_index())..replica.log.len();
    let look = |index: usize| match (leader.is_leading(), index == replica.acknowledged) {
        (false, _) => Look::Ghost(Token::Soft),
        (true, true) => Look::Solid(Token::Orange),
        (true, false) => Look::Tinted(Token::Orange),
    };
    if stage.window.pitch < NARROWEST_ENTRY * sketch.em {
        if let Some(cells) = stage.window.run(leader.row, waiting.start, waiting.end) {
            let oks = replica.log.len().saturating_sub(replica.acknowledged);
            let text = Text::new(&count(oks, "ack")).or(&oks.to_string()).optional();
            draw_ok(sketch, leader, cells, look(waiting.end), text);
        }
        return;
    }
    for index in waiting {
        let (Some(cell), Some(entry)) =
            (stage.window.cell(leader.row, index), replica.log.get(index))
        else {
            continue;
        };
        let text = match leader.is_leading() {
            true => Text::new(&format!("ack v{}", entry.value)).or("ack"),
            false => Text::new("no ack").or("no"),
        };
        draw_ok(sketch, leader, cell, look(index), text.optional_if(index > replica.acknowledged));
    }
}

/// A pill on the lane, with a line to its entries.
fn draw_ok(sketch: &mut Sketch, leader: Server, cells: Area, look: Look, text: Text) {
    const SHARE_OF_STRIP: f32 = 0.75;
    /// A wider pill keeps clear of the gate.
    const WIDEST: Em = Em(3.4);
    let height = (SHARE_OF_STRIP * leader.row.strip.h).max(sketch.em).min(PILL_HEIGHT * sketch.em);
    let pill = Area::around(
        leader.row.on_lane(cells.middle().x),
        cells.w.min(WIDEST * sketch.em).max(cells.w - sketch.em),
        height,
    );
    sketch.line(pill.bottom_middle(), cells.top_middle(), Style::line(WIRE, THIN));
    sketch.pill(pill, look, text);
}
