//! Draws a sequence diagram of the last request, with time running down from each replica. Once the
//! request is answered, only the messages that it has waited for stay, with their labels and
//! delays.

use super::map::Map;
use crate::record::Call;
use crate::{World, subjects};
use cluster::{Flight, NodeId};

use draw::scene::Token;
use explainer::words::milliseconds;
use sim::{MS, Micros};
use sketch::sizes::{PILL_HEIGHT, THICK, THIN};
use sketch::{Area, Look, Path, Place, Point, Sketch, Style, Text};

const LEAST_SPAN: Micros = 120 * MS;

/// The messages that led to a request's answer, the last one first.
fn awaited<'a>(call: &Call, flights: &'a [Flight]) -> Vec<&'a Flight> {
    // A replica confirms a copy before it answers, so of two messages that arrive together, the
    // second matters.
    let cause = |to: NodeId, at| {
        flights
            .iter()
            .rfind(|message| message.to == to && message.arrives == at && message.lost.is_none())
    };
    let last = call.latency().and_then(|latency| cause(call.request.via, call.begun.at + latency));
    std::iter::successors(last, |flight| cause(flight.from, flight.sent)).collect()
}

/// Returns the end of the bar that shows the client's wait.
pub fn draw(sketch: &mut Sketch, world: &World, map: &Map, area: Area) -> Option<Point> {
    for lane in map.replicas.iter().map(|replica| replica.in_row(area)) {
        sketch.line(lane.top_middle(), lane.bottom_middle(), Style::line(Token::Line, THICK));
    }
    let call = world.record.calls.last()?;
    let begun = call.begun.at;
    let ended = call.ended().unwrap_or(world.now);
    let hue = subjects::hue(call.client);
    let plot = area.padded(0.0, sketch.space.medium);
    let span = (ended - begun).max(LEAST_SPAN);
    let point = |id, at: Micros| {
        map.replica(id).in_row(plot).point(0.5, at.saturating_sub(begun) as f32 / span as f32)
    };
    let mut flights = world.recent_flights(world.now - begun);
    flights.retain(|flight| (begun..ended).contains(&flight.sent));
    let awaited = awaited(call, &flights);
    for flight in &flights {
        let from = point(flight.from, flight.sent);
        let until = flight.lost.unwrap_or(flight.arrives).min(ended);
        let to = from.along(point(flight.to, flight.arrives), flight.progress(until));
        if awaited.iter().any(|message| message.number == flight.number) {
            sketch.arrow(from, to, Style::line(hue, THICK));
            let time = milliseconds(flight.arrives - flight.sent);
            let text = Text::tag(
                &format!("{} · {time}", flight.label.text(world.count())),
                Look::Tinted(hue),
            );
            sketch.label(
                text.or(&time).optional(),
                Place::along(&Path::through([from, to])).within(0.6 * from.distance_to(to)),
            );
        } else if awaited.is_empty() {
            sketch.arrow(from, to, Style::line(hue, THIN));
        }
    }

    let aside = if call.request.via == 0 { -sketch.em } else { sketch.em };
    let bar =
        Area::between(point(call.request.via, begun), point(call.request.via, ended).right(aside));
    sketch.card(bar, THICK, Look::Solid(hue));
    sketch.person(bar.top_middle().moved(1.6 * aside, sketch.em), PILL_HEIGHT * sketch.em, hue);
    Some(bar.bottom_middle())
}
