//! A picture of phi accrual without the rest of the cluster: the chart of phi, and below it two
//! nodes, one of which listens to the other's heartbeats.

use super::{Extra, accrual};
use crate::World;
use crate::trace::{OBSERVER, phi};
use draw::scene::Token;
use explainer::View;
use explainer::words::seconds;
use sketch::sizes::MEDIUM;
use sketch::{Em, Look, Place, Sketch, Style, Text, Track, WIRE};

const NODE: Em = Em(3.2);
const MAX_PAIR_WIDTH: Em = Em(30.0);

pub fn is_shown(world: &World, view: &View) -> bool {
    let shows = |part| view.parts.has(part);
    shows(Extra::Pair) && !shows(Extra::Phi) && phi::watched_member(world).is_some()
}

pub fn draw(sketch: &mut Sketch, world: &World) {
    let Some((member, arrivals)) = phi::watched_member(world) else { return };
    let Sketch { em, space, .. } = *sketch;
    let gap = Track::fixed(space.medium);
    let node = Track::fixed(NODE * em);
    let [note, _, chart, _, pair, states] = sketch
        .stage()
        .rows(space.small, [sketch.note_row(2), gap, Track::rest(), gap, node, sketch.lines(1)]);
    let pair = pair.padded(space.huge, 0.0).narrowed_to(MAX_PAIR_WIDTH * em);
    let [sender, link, listener] = pair.columns(space.small, [node, Track::rest(), node]);

    for (id, area, role) in [(member, sender, "sends"), (OBSERVER, listener, "listens")] {
        let (look, state) = match world.fault_label(id) {
            Some(fault) => (Look::Ghost(Token::Red), Text::name(&fault).small().ink(Token::Red)),
            None => (Look::Plain, Text::soft(role)),
        };
        sketch.hit_area(area, cluster::node(id), &world.name(id));
        sketch.node(area.middle(), area.shorter_side() / 2.0, look, &world.name(id), "");
        sketch.label(state, Place::at(area.in_row(states).middle()));
    }

    sketch.arrow(link.left_middle(), link.right_middle(), Style::line(WIRE, MEDIUM).dashed());
    let ago = seconds(arrivals.silence(world.now)) + " ago";
    sketch.label(
        Text::new(&format!("last heartbeat {ago}")).or(&ago).small(),
        Place::inside(link.row(0, 2)),
    );

    let level = arrivals.phi(world.now);
    let (side, verdict) =
        if level < phi::THRESHOLD { ("is below", "alive") } else { ("has reached", "dead") };
    let words = format!("Phi {side} the threshold, so {} counts as {verdict}.", world.name(member));
    if let Some(now) = accrual::draw(sketch, world, chart, &[]) {
        sketch.note(note, Text::note(&words), now);
    }
}
