//! Draws the nodes that watch the leader: separate failover managers at the bottom of the picture,
//! or the followers themselves. A ring shows the time left until one considers the leader dead, and
//! a *tally* shows the votes that it has collected for a failover.

use super::Stage;
use super::layout::IconPlace;
use super::strips::Strips;
use crate::record::newest_leader;
use crate::server::Timer;
use crate::{World, failover, subjects};
use cluster::NodeId;
use draw::motion::between;
use draw::scene::Token;
use sim::{MS, Micros};
use sketch::sizes::BADGE_RADIUS;
use sketch::{Area, Em, Look, Place, Point, Sketch, Style, Tally, Text};

/// A silence that is longer than this is more than the usual time between two heartbeats.
const USUAL_SILENCE: Micros = 70 * MS;

pub fn draw(sketch: &mut Sketch, stage: &Stage, strips: &mut Strips) {
    const RING_RADIUS: Em = Em(0.65);
    let world = stage.world;
    for (id, place) in (world.settings.servers()..).zip(&stage.layout.watchers) {
        draw_watcher(sketch, world, id, *place);
    }
    let voters = world.settings.failover_voters();
    for server in stage
        .servers()
        .filter(|server| server.is_up && !server.is_leading() && voters.contains(&server.id))
    {
        draw_timeout(
            sketch,
            world,
            server.id,
            server.row.database.top_right(),
            RING_RADIUS * sketch.em,
        );
        if has_tally(world, server.id) {
            strips.skip_to_log(server);
            let start = strips.take(server, tally_area(sketch, world, Point::default()).w);
            draw_tally(sketch, world, server.id, tally_area(sketch, world, start));
        }
    }
}

fn is_suspicious(world: &World, id: NodeId) -> bool {
    world.is_up(id) && world.node(id).is_some_and(|node| node.failover.is_suspicious)
}

/// When a node last heard the leader, and when it will consider the leader dead.
fn timeout(world: &World, id: NodeId) -> Option<(Micros, Micros)> {
    let mut timers = world.timers(id);
    timers
        .find(|(timer, ..)| *timer == Timer::Failover(failover::Timer::Silence))
        .map(|(_, from, until)| (from, until))
}

fn draw_timeout(sketch: &mut Sketch, world: &World, id: NodeId, centre: Point, radius: f32) {
    let left =
        timeout(world, id).map_or(0.0, |(from, until)| 1.0 - between(world.now, from, until));
    sketch.circle(centre, radius, Style::filled(Token::Card));
    sketch.timer_ring(centre, radius, left, Token::Orange);
}

fn draw_watcher(
    sketch: &mut Sketch,
    world: &World,
    id: NodeId,
    IconPlace { figure, words }: IconPlace,
) {
    const DISC_SHARE_OF_RING: f32 = 0.7;
    let centre = figure.middle();
    let radius = figure.shorter_side() / 2.0;
    sketch.hit_area(figure, cluster::node(id), &subjects::title(world, id));
    let look = match (world.is_up(id), is_suspicious(world, id)) {
        (false, _) => Look::Down,
        (true, true) => Look::Tinted(Token::Orange),
        (true, false) => Look::Plain,
    };
    draw_timeout(sketch, world, id, centre, radius);
    sketch.node(centre, DISC_SHARE_OF_RING * radius, look, &world.name(id), "");
    if world.paused_until(id).is_some() {
        sketch.pause_badge(centre.towards(figure.top_right(), radius), BADGE_RADIUS * sketch.em);
    }

    let upper = words.row(0, 2);
    if has_tally(world, id) {
        draw_tally(
            sketch,
            world,
            id,
            tally_area(sketch, world, upper.right_middle()).moved_into(upper),
        );
    } else {
        sketch.label(Text::new("manager").small(), Place::right_in(upper));
    }
    sketch.label(state(world, id).small(), Place::ending_at(words.row(1, 2).right_middle()));
}

/// The line of text under a manager's title.
fn state(world: &World, id: NodeId) -> Text {
    let known = world.node(id).map_or(0, |node| node.replica.epoch.leader);
    let leader = world.name(known);
    let successor = newest_leader(world).filter(|(newest, _)| *newest != known);
    let silence = timeout(world, id).map_or(0, |(from, _)| world.now.saturating_sub(from));
    if let Some(fault) = world.fault_label(id) {
        Text::new(&fault).ink(Token::Red)
    } else if is_suspicious(world, id)
        && let Some((successor, _)) = successor
    {
        Text::new(&format!("awaits {}", world.name(successor)))
    } else if is_suspicious(world, id) {
        Text::new(&format!("misses {leader}"))
    } else if silence > USUAL_SILENCE {
        Text::new(&format!("{} ms silent", silence / MS))
    } else {
        Text::soft(&format!("hears {leader}"))
    }
}

/// Whether a node wants a failover, and needs other nodes' votes or a majority for it.
fn has_tally(world: &World, id: NodeId) -> bool {
    is_suspicious(world, id) && world.settings.failover_voters().len() > 1
}

/// How many votes a node has for a failover, and how many make a majority.
pub fn votes(world: &World, id: NodeId) -> (usize, usize) {
    (
        world.node(id).map_or(0, |node| node.failover.votes),
        world.settings.failover_voters().len() / 2 + 1,
    )
}

fn tally_area(sketch: &Sketch, world: &World, start: Point) -> Area {
    sketch.tally_area(start, world.settings.failover_voters().len())
}

/// A node's votes for a failover.
fn draw_tally(sketch: &mut Sketch, world: &World, id: NodeId, area: Area) {
    let seats = world.settings.failover_voters().len();
    let (yes, needed) = votes(world, id);
    sketch.tally(area, Tally { seats, needed, yes, no: 0, letters: "", colour: Token::Orange });
}
