//! Draws the wires between users, edges and the origin, and the messages that travel on them.

use super::{Framing, Node, Stage, colour, crowd_size, latest_answer, region_colour, region_of};
use crate::model::OK;
use crate::site::{self, Content, NAMED_USERS, REGIONS};
use crate::world::{Due, Message, Payload, Source, Visit};
use draw::motion::between;
use draw::scene::Token;
use explainer::words::milliseconds;
use sim::Micros;
use sketch::sizes::{DOT_RADIUS, THICK, THIN};
use sketch::{Area, Curve, Em, Look, Place, Point, Sketch, Style, Text, WIRE, faded};

/// The dots of a crowd leave the wire within a square of this size, so that many look like many.
const CROWD_SPREAD: Em = Em(1.3);

fn distance_from_user(node: Node) -> u8 {
    match node {
        Node::User(_) => 0,
        Node::Edge(_) => 1,
        Node::Shield => 2,
        Node::Origin => 3,
    }
}

fn point_between(stage: &Stage, from: Node, to: Node, region: u32, share: f32) -> Point {
    if distance_from_user(from) < distance_from_user(to) {
        stage.layout.route(from, to, region).at(share)
    } else {
        stage.layout.route(to, from, region).at(1.0 - share)
    }
}

/// The wires. Those over which the latest answer has come are arrows.
pub fn draw_wires(sketch: &mut Sketch, stage: &Stage) {
    let Stage { world, layout, .. } = stage;
    let has_crowd = crowd_size(world) > 0;
    if !has_crowd {
        for user in stage.nodes().filter(|node| matches!(node, Node::User(_))) {
            let region = region_of(user);
            draw_wire(sketch, stage, user, layout.route(user, Node::Edge(region), region));
        }
    }
    for region in (0..REGIONS.len() as u32).filter(|region| layout.shows(Node::Edge(*region))) {
        let route = layout.route(Node::Edge(region), Node::Origin, region);
        let is_alone = layout.framing == Framing::East { regions: 1 };
        if is_alone && !world.settings.has_edges() {
            return draw_round_trips(sketch, stage, route);
        } else if has_crowd {
            // The more of the crowd's requests reach the origin, the thicker is the wire.
            let share = (world.totals.origin_requests as f32 / crowd_size(world) as f32).min(1.0);
            sketch.path(
                &route.path(0.9),
                Style::line(faded(region_colour(region)), THIN + share * sketch.space.large),
            );
            sketch.curved_arrow(&route, 0.96, Style::line(region_colour(region), THICK));
        } else {
            draw_wire(sketch, stage, Node::Edge(region), route);
        }
        if is_alone {
            let text = Text::name(&milliseconds(site::region(region).round_trip));
            sketch.label(text.optional(), Place::starting_at(route.at(0.5).up(sketch.em)));
        }
    }
}

/// The wire from `near` towards the origin.
fn draw_wire(sketch: &mut Sketch, stage: &Stage, near: Node, route: Curve) {
    let answer = latest_answer(stage.world).filter(|(visit, outcome)| {
        let source = outcome.source.place(stage.world, *visit);
        [Node::User(visit.user), Node::Edge(visit.region)].contains(&near)
            && distance_from_user(source) > distance_from_user(near)
    });
    let Some((visit, outcome)) = answer else {
        return sketch.path(&route.path(1.0), Style::line(WIRE, THIN).dashed());
    };
    sketch.curved_arrow(&route.reversed(), 0.95, Style::line(region_colour(visit.region), THICK));
    if outcome.source == Source::Confirmed && matches!(near, Node::Edge(_)) {
        sketch.message(route.at(0.55).up(sketch.em + THICK), "304", Look::Solid(Token::Green));
    }
}

/// Without an edge, both handshakes and the request cross the world. Each leaves an arc.
fn draw_round_trips(sketch: &mut Sketch, stage: &Stage, route: Curve) {
    sketch.path(&route.path(1.0), Style::line(WIRE, THIN).dashed());
    let Some(trip) = stage.world.trips.last() else { return };
    let round_trip = site::region(0).round_trip;
    for ((began, phase), side) in trip.phases.iter().zip([1.0, 0.0, -1.0]) {
        let has_returned = began + round_trip <= stage.at;
        if !has_returned {
            continue;
        }
        let aside = side * route.length() / 5.0;
        let arc = Curve { control: route.control.moved(aside / 2.0, -aside), ..route };
        let (colour, ..) = super::trips::appearance(*phase);
        sketch.path(&arc.path(1.0), Style::line(colour, THICK));
        sketch.message(arc.at(0.5), &milliseconds(round_trip), Look::Solid(colour));
    }
}

/// The appearance of a request that still waits for its connection: a packet that goes there and
/// back once for TCP, and once for TLS.
fn handshake(stage: &Stage, message: &Message, visit: Visit) -> (f32, String, Look) {
    let round_trip = stage.world.round_trip(message.from, message.to, message.region);
    let elapsed = stage.at.saturating_sub(visit.began);
    let there_and_back = 2.0 * between(elapsed % round_trip, 0, round_trip);
    let share = 1.0 - (1.0 - there_and_back).abs();
    let (name, colour) =
        if elapsed < round_trip { ("TCP", Token::Blue) } else { ("TLS", Token::Pink) };
    (share, name.into(), Look::Solid(colour))
}

/// How far a message has come (from 0 to 1), its label, and its style.
fn appearance(stage: &Stage, message: &Message, arrives: Micros) -> (f32, String, Look) {
    let settings = &stage.world.settings;
    let share = between(stage.at, message.left, arrives);
    match &message.payload {
        Payload::Request(visit, _) if stage.at < message.left => handshake(stage, message, *visit),
        Payload::Request(_, request) => {
            let words = if request.headers.has("if-none-match") { "changed?" } else { "GET" };
            (share, words.into(), Look::Solid(Token::Ink))
        }
        Payload::Response(_, response, _) if response.status == OK => {
            let content = Content::of(response);
            (share, content.tag(settings), Look::Solid(colour(settings, content)))
        }
        Payload::Response(_, _, Source::Unreachable) if message.from == Node::Origin => {
            (share, "refused".into(), Look::Solid(Token::Red))
        }
        Payload::Response(_, response, source) => {
            let colour = if matches!(source, Source::Refused(_) | Source::Unreachable) {
                Token::Red
            } else {
                Token::Green
            };
            (share, response.status.to_string(), Look::Solid(colour))
        }
        Payload::Purge => (share, "purge".into(), Look::Solid(Token::Red)),
        Payload::Upload { version } => {
            let content = Content { file: 1, version: *version, audience: 0 };
            (share, format!("all v{version}"), Look::Solid(colour(settings, content)))
        }
    }
}

/// Messages of named users have a label. Messages of other visitors are dots.
pub fn draw(sketch: &mut Sketch, stage: &Stage) {
    for (arrives, due) in stage.world.agenda.iter() {
        let Due::Message(message) = due else { continue };
        if !stage.layout.shows(message.to) {
            continue;
        }
        let (share, words, look) = appearance(stage, message, arrives);
        let at = point_between(stage, message.from, message.to, message.region, share);
        match &message.payload {
            Payload::Request(visit, _) | Payload::Response(visit, ..)
                if visit.user >= NAMED_USERS =>
            {
                let spread = if visit.is_in_crowd { CROWD_SPREAD * sketch.em } else { 0.0 };
                // A fixed offset from 0 to 1 for each visit, which differs between neighbours.
                let aside = |steps: u32| {
                    ((visit.id / REGIONS.len() as u32) % steps) as f32 / (steps - 1) as f32
                };
                let at = Area::around(at, spread, spread).point(aside(3), aside(5));
                let radius = DOT_RADIUS * sketch.em;
                sketch.circle(sketch.disc_inside(at, radius), radius, look.style());
            }
            _ => sketch.message(at, &words, look),
        }
    }
}
