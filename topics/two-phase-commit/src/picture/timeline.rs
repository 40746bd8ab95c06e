//! The transaction over time: a line for each node, its messages, and the stretch for which a
//! database is in doubt.

use super::Stage;
use crate::subjects::IN_DOUBT;
use cluster::NodeId;
use draw::motion::between;
use sketch::sizes::{DOT_RADIUS, THIN};
use sketch::{Area, Place, Sketch, Style, Text, Track, WIRE, faded};

pub fn draw(sketch: &mut Sketch, stage: &Stage) {
    let world = stage.world;
    let area = stage.layout.timeline;
    if area.is_empty() {
        return;
    }

    let caption = Text::name("time in doubt").small().ink(IN_DOUBT);
    let tracks = [
        Track::fixed(sketch.em),
        Track::rest(),
        Track::fixed(sketch.width_of(&caption) + sketch.em),
    ];
    let [names, lanes, end] = area.columns(sketch.space.small, tracks);
    let lane = |id: NodeId| lanes.row(id.into(), world.count());
    let point = |id, at| lane(id).point(between(at, world.record.began, world.now + 1), 0.5);
    for id in 0..stage.setup.nodes() {
        sketch.label(
            Text::soft(&world.name(id)).optional(),
            Place::at(names.in_row(lane(id)).middle()),
        );
        sketch.line(lane(id).left_middle(), lane(id).right_middle(), Style::line(WIRE, THIN));
        let row = world.record.row(id);
        if let Some(since) = row.prepared_at {
            let stretch =
                Area::between(point(id, since), point(id, row.ended_at.unwrap_or(world.now)));
            sketch.rect(
                stretch.grown(DOT_RADIUS * sketch.em),
                THIN,
                Style::filled(faded(IN_DOUBT)),
            );
        }
    }
    sketch.label(caption.optional(), Place::right_in(end));

    let flights = world.recent_flights(world.now - world.record.began);
    for flight in flights.iter().filter(|flight| flight.arrives <= world.now) {
        let to = point(flight.to, flight.arrives);
        sketch.arrow(point(flight.from, flight.sent), to, Style::line(flight.label.hue, THIN));
        if flight.lost.is_some() {
            sketch.cross(to, DOT_RADIUS * sketch.em);
        }
    }
}
