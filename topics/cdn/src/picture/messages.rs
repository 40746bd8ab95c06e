//! The wires, and what travels on them.

use super::{Stage, Station, answered, colour};
use crate::model::OK;
use crate::site::{self, Content, NAMED_USERS, REGIONS};
use crate::world::{Due, Message, Payload, Source, Visit};
use draw::motion::between;
use draw::scene::Token;
use explainer::words::milliseconds;
use sim::Micros;
use sketch::sizes::{CARD_CORNER, DOT_RADIUS, THICK};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text};

/// The dots of a crowd leave the wire within a square of this size, so that many look like many.
const CROWD_SPREAD: Em = Em(1.3);

fn distance_from_user(station: Station) -> u8 {
    match station {
        Station::User(_) => 0,
        Station::Edge(_) => 1,
        Station::Shield => 2,
        Station::Origin => 3,
    }
}

fn point_between(stage: &Stage, from: Station, to: Station, region: u32, share: f32) -> Point {
    if distance_from_user(from) < distance_from_user(to) {
        Path::through(stage.layout.route(from, to, region)).point_at(share)
    } else {
        Path::through(stage.layout.route(to, from, region)).point_at(1.0 - share)
    }
}

pub fn draw_wires(sketch: &mut Sketch, stage: &Stage) {
    for station in stage.stations() {
        let region = match station {
            Station::User(user) => site::home_of(user),
            Station::Edge(region) => region,
            Station::Shield => 0,
            Station::Origin => continue,
        };
        let route = stage.layout.route(station, stage.world.upstream_of(station, region), region);
        sketch.wire(&Path::rounded(&route, CARD_CORNER * sketch.em));
    }
}

pub fn trail_style() -> Style {
    Style::line(Token::Green, THICK)
}

/// Marks the way that the latest answer has come, with an arrow on each wire.
pub fn draw_trail(sketch: &mut Sketch, stage: &Stage) {
    let Some((visit, outcome)) = answered(stage.world) else { return };
    let source = outcome.source.place(stage.world, visit);
    let mut near = Station::User(visit.user);
    while near != source && near != Station::Origin {
        let far = stage.world.upstream_of(near, visit.region);
        let route = stage.layout.route(near, far, visit.region);
        if let [end, before, ..] = *route {
            sketch.path(&Path::through(route.iter().skip(1).copied()), trail_style());
            sketch.arrow(before, end, trail_style());
        }
        near = far;
    }
}

/// Writes the round trip of each long wire beside it.
pub fn label_wires(sketch: &mut Sketch, stage: &Stage) {
    for (region, city) in (0..).zip(&REGIONS).filter(|(region, _)| stage.layout.shows(Station::Edge(*region))) {
        let edge = Station::Edge(region);
        let [from, to] = *stage.layout.route(edge, stage.world.upstream_of(edge, region), region) else { continue };
        let text = Text::soft(&milliseconds(city.round_trip)).optional_if(!stage.layout.is_close_up());
        // The piece of the wire that is as wide as the label.
        let half = (sketch.width_of(&text) / (to.x - from.x).abs().max(1.0)).min(1.0) / 2.0;
        let piece = Area::between(from.along(to, 0.5 - half), from.along(to, 0.5 + half));
        let outside = from.down(sketch.space.large.copysign(from.y - to.y));
        let beyond = if from.x > to.x { Place::left_of(outside) } else { Place::right_of(outside) };
        let over_hub = Place::at(Point { y: from.y, ..to }.towards(from, sketch.space.medium));
        sketch.label(text, Place::above(piece).or(Place::below(piece)).or(beyond).or(over_hub));
    }
}

/// Where a user's request or one of its handshakes is, and its name.
fn handshake(stage: &Stage, message: &Message, visit: Visit) -> (f32, &'static str) {
    let round_trip = stage.world.round_trip(message.from, message.to, message.region);
    let elapsed = stage.at.saturating_sub(visit.began);
    let there_and_back = 2.0 * between(elapsed % round_trip, 0, round_trip);
    (1.0 - (1.0 - there_and_back).abs(), if elapsed < round_trip { "TCP" } else { "TLS" })
}

/// How far a message has come, its words, and its look.
fn appearance(stage: &Stage, message: &Message, arrives: Micros) -> (f32, String, Look) {
    let settings = &stage.world.settings;
    let share = between(stage.at, message.left, arrives);
    match &message.payload {
        Payload::Request(visit, _) if stage.at < message.left => {
            let (share, name) = handshake(stage, message, *visit);
            (share, name.into(), Look::Solid(if name == "TCP" { Token::Sky } else { Token::Pink }))
        }
        Payload::Request(_, request) => {
            let words = if request.headers.has("if-none-match") { "changed?" } else { "GET" };
            (share, words.into(), Look::Solid(Token::Ink))
        }
        Payload::Response(_, response, _) if response.status == OK => {
            let content = Content::of(response);
            (share, content.tag(settings), Look::Solid(colour(settings, content)))
        }
        Payload::Response(_, _, Source::Unreachable) if message.from == Station::Origin => {
            (share, "refused".into(), Look::Solid(Token::Red))
        }
        Payload::Response(_, response, source) => {
            let colour =
                if matches!(source, Source::Refused(_) | Source::Unreachable) { Token::Red } else { Token::Green };
            (share, response.status.to_string(), Look::Solid(colour))
        }
        Payload::Purge => (share, "purge".into(), Look::Solid(Token::Red)),
        Payload::Upload { version } => {
            let content = Content { file: 1, version: *version, audience: 0 };
            (share, format!("all v{version}"), Look::Solid(colour(settings, content)))
        }
    }
}

/// Messages of named users carry their words. Those of other visitors are dots.
pub fn draw(sketch: &mut Sketch, stage: &Stage) {
    for (arrives, due) in stage.world.agenda.iter() {
        let Due::Message(message) = due else { continue };
        if !stage.layout.shows(message.to) {
            continue;
        }
        let (share, words, look) = appearance(stage, message, arrives);
        let at = point_between(stage, message.from, message.to, message.region, share);
        match &message.payload {
            Payload::Request(visit, _) | Payload::Response(visit, ..) if visit.user >= NAMED_USERS => {
                let spread = if visit.is_in_crowd { CROWD_SPREAD * sketch.em } else { 0.0 };
                let aside = |steps: u32| ((visit.id / REGIONS.len() as u32) % steps) as f32 / (steps - 1) as f32;
                let at = Area::around(at, spread, spread).point(aside(3), aside(5));
                let radius = DOT_RADIUS * sketch.em;
                sketch.circle(sketch.disc_inside(at, radius), radius, look.style());
            }
            _ => sketch.message(at, &words, look),
        }
    }
}
