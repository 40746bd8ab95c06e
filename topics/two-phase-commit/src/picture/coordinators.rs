//! Draws a coordinator's card: its title, a server, and the last entry of its log.

use super::{Stage, parts};
use crate::model::COORDINATOR;
use crate::server::Node;
use cluster::NodeId;
use draw::scene::Token;
use sketch::{Em, Look, Place, Sketch, Text, Track};

const MIN_ENTRY_WIDTH: Em = Em(7.5);

pub fn draw(sketch: &mut Sketch, stage: &Stage, id: NodeId, node: &Node) {
    let inner = parts::draw_card(sketch, stage, id, Some(Token::Blue));
    let [head, body] = inner.rows(sketch.space.tiny, [sketch.lines(1), Track::rest()]);
    let role = if successor(stage) == Some(id) {
        "new leader"
    } else if stage.setup.tolerated > 0 && node.machine.leads() {
        "leader"
    } else {
        "coordinator"
    };

    let name = stage.world.name(id);
    let title = match stage.world.fault_label(id) {
        Some(fault) => Text::name(&format!("{role} {name}: {fault}"))
            .or(&format!("{name}: {fault}"))
            .or(&name)
            .ink(Token::Red),
        None if successor(stage) == Some(id) => {
            Text::name(role).small().then(Text::name(&name).small())
        }
        None => Text::name(&format!("{role} {name}")).small(),
    };

    let is_narrow = head.w < MIN_ENTRY_WIDTH * sketch.em;
    sketch.label(if is_narrow { Text::name(&name) } else { title }, Place::inside(head));
    let tracks = [
        Track::fixed(1.3 * body.h).optional(),
        Track::rest().at_least(body.w.min(MIN_ENTRY_WIDTH * sketch.em)),
    ];
    let [rack, log] = body.columns(sketch.space.medium, tracks);
    if !rack.is_empty() {
        sketch.server(
            rack,
            if stage.world.is_up(id) { Look::Tinted(Token::Blue) } else { Look::Down },
        );
    }
    parts::draw_log(sketch, stage, id, node, log);
}

/// The coordinator that has reached an outcome in place of the first one, which is down.
pub fn successor(stage: &Stage) -> Option<NodeId> {
    if stage.world.is_up(COORDINATOR) {
        return None;
    }
    let mut leaders = stage
        .world
        .running()
        .filter(|(id, node)| !stage.is_participant(*id) && node.state().outcome().is_some());
    leaders.next().map(|(id, _)| id)
}
