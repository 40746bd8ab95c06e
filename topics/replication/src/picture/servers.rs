//! Draws the server at the left of each row: a database icon, with its role, its epoch (term of
//! leadership) and its fault.

use super::layout::{Arrangement, Row};
use super::strips::Strips;
use super::{Extra, Server, Stage};
use crate::World;
use crate::server::Replay;
use crate::settings::Action;
use crate::subjects::colour;
use cluster::NodeId;
use draw::scene::Token;
use explainer::words::{milliseconds, seconds};
use sim::{MS, SECOND};
use sketch::sizes::BADGE_RADIUS;
use sketch::{Area, Look, Place, Sketch, Text};

/// Lets the user point at a server or its log to select it.
pub fn make_pointable(sketch: &mut Sketch, stage: &Stage) {
    for Server { id, row, .. } in stage.servers() {
        let area = row.database.union(row.log).in_row(row.log);
        sketch.hit_area(area, cluster::node(id), &stage.world.title(id));
    }
}

pub fn draw(sketch: &mut Sketch, stage: &Stage, strips: &mut Strips) {
    let world = stage.world;
    for server in stage.servers() {
        draw_database(sketch, world, server.id, server.row.database);
        if stage.layout.arrangement == Arrangement::Wide {
            let Row { caption: level, area, .. } = *server.row;
            let raised = Place::aligned_in(level.in_row(area), 0.0, 1.0);
            sketch.label(caption(world, server), Place::left_in(level).or(raised));
        } else if let Some(state) = short_state(world, server) {
            // The label needs a background, because the leader's lane may run behind it.
            strips.label(sketch, server, state.on_patch());
        } else if stage.shows(Extra::Legend) {
            strips.label(sketch, server, caption(world, server));
        }
    }
}

/// A server as a database icon. A leader wears a crown, and clicking it crashes it.
pub fn draw_database(sketch: &mut Sketch, world: &World, id: NodeId, area: Area) {
    let Some(replica) = world.node(id).map(|node| &node.replica) else { return };
    let name = world.name(id);
    let colour = colour(world, replica.epoch);
    let look = match (world.is_up(id), replica.is_leader) {
        (false, _) => Look::Down,
        (true, true) => Look::Solid(colour),
        (true, false) => Look::Plain,
    };
    sketch.database(area, look, &name);
    if look == Look::Solid(colour) {
        let width = area.shorter_side() / 2.0;
        sketch.crown(area.top_middle().up(width / 3.0), width, colour);
        sketch.action_button(area, &format!("Crash {name}"), &Action::Crash(u32::from(id) + 1));
    }
    if world.paused_until(id).is_some() {
        sketch.pause_badge(area.point(0.9, 0.85), BADGE_RADIUS * sketch.em);
    }
}

/// What holds up a follower's replay: in full, and in a word or two.
fn slow_replay(world: &World, server: Server) -> Option<(String, &'static str)> {
    let delay = world.settings.apply_delay_of(server.id);
    if !server.is_up || server.node.replica.is_leader {
        None
    } else if server.node.replay != Replay::Running {
        Some(("replay paused".into(), "no replay"))
    } else if server.node.extra_replay_ms > 0 {
        let each = server.node.replay_time(&world.settings) / MS;
        Some((format!("applies one in\u{a0}{each}\u{a0}ms"), "slow"))
    } else if delay > 0 {
        let delay = if delay < SECOND { milliseconds(delay) } else { seconds(delay) };
        Some((format!("applies {delay} late"), "late"))
    } else {
        None
    }
}

/// A small red label.
pub fn warning(words: &str) -> Text {
    Text::name(words).small().ink(Token::Red)
}

/// A server's epoch, once there has been a failover.
fn epoch(world: &World, server: Server) -> Option<Text> {
    let epoch = server.node.replica.epoch;
    let is_news = world.record.promotions > 0 && epoch.number > 0;
    is_news
        .then(|| Text::name(&format!("epoch {}", epoch.number)).small().ink(colour(world, epoch)))
}

/// The one thing that matters most about a server.
fn short_state(world: &World, server: Server) -> Option<Text> {
    match (world.fault_label(server.id), slow_replay(world, server)) {
        // The icon already shows a crash.
        (Some(_), _) if !server.is_up => None,
        (Some(fault), _) => Some(warning(&fault)),
        (None, Some((_, short))) => Some(warning(short)),
        (None, None) if server.has_led() => epoch(world, server),
        (None, None) => None,
    }
}

/// A server's role, above its fault and its slow replay or its epoch.
fn caption(world: &World, server: Server) -> Text {
    let role = match (server.is_leading(), server.has_led()) {
        (true, _) => Text::name("leader"),
        (false, true) => Text::new("old leader").ink(Token::Soft),
        (false, false) => Text::new("follower").ink(Token::Soft),
    };
    let fault = world.fault_label(server.id).unwrap_or_default();
    let state = match slow_replay(world, server) {
        Some((full, short)) => warning(&full).or(short),
        None if server.is_up && server.has_led() => epoch(world, server).unwrap_or(Text::new("")),
        None => Text::new(""),
    };
    role.over(warning(&fault)).over(state.optional_if(!fault.is_empty())).wrapping()
}
