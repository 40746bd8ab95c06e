//! The links between the regions, the cuts in them, and the messages on them.

use super::map::Map;
use crate::model::Design;
use crate::settings::Action;
use crate::{World, readouts};
use cluster::{Flight, NodeId};
use draw::motion::MessageKind;
use draw::scene::Token;
use explainer::words::milliseconds;
use sim::{MS, Micros};
use sketch::sizes::{BADGE_RADIUS, MEDIUM, PILL_HEIGHT};
use sketch::{Area, Curve, Em, Look, Path, Place, Sketch, Style, Text};

/// How long a lost message stays in the picture, unless the network heals first.
const LOST_SHOWN_FOR: Micros = 280 * MS;
/// The width of a link of the chain, in pixels.
const CHAIN_WIDTH: f32 = 3.5;
const TEAR_WIDTH: Em = Em(0.8);
const LINK_CUT_LENGTH: Em = Em(3.2);
/// From a message's pill to the tip of its arrow.
const NOSE: Em = Em(1.1);

fn pairs(world: &World) -> impl Iterator<Item = (NodeId, NodeId)> {
    let count = world.settings.replicas();
    (0..count).flat_map(move |west| (west + 1..count).map(move |east| (west, east)))
}

fn is_parted(world: &World, a: NodeId, b: NodeId) -> bool {
    world.network.side.as_ref().is_some_and(|side| side.has(a) != side.has(b))
}

/// The share of the way at which a link breaks: where the partition crosses it, or else in its
/// middle.
fn breaking_point(world: &World, map: &Map, from: NodeId, to: NodeId) -> f32 {
    let border = (from.min(to)..from.max(to)).find(|west| is_parted(world, *west, west + 1));
    match border {
        Some(west) if is_parted(world, from, to) => {
            let link = map.link(from, to);
            (map.border(west).x - link.from.x) / (link.to.x - link.from.x)
        }
        _ => 0.5,
    }
}

pub fn draw_links(sketch: &mut Sketch, world: &World, map: &Map) {
    for (west, east) in pairs(world) {
        let link = map.link(west, east);
        let is_cut = world.network.is_cut(west, east) || world.network.is_cut(east, west);
        let is_chain = world.settings.design() == Design::Chain && east == west + 1;
        let style = if is_chain {
            Style::line(Token::Soft, CHAIN_WIDTH)
        } else {
            Style::line(Token::Soft, MEDIUM)
        };
        let style = if is_cut { style.dashed() } else { style };
        if is_chain {
            sketch.curved_arrow(&link, 1.0, style);
        } else {
            sketch.path(&link.path(1.0), style);
        }

        if is_cut && !is_parted(world, west, east) {
            let cut = link_cut(sketch, map, west, east);
            sketch.zigzag(cut.top_middle(), cut.bottom_middle());
        }
    }

    let last = world.settings.replicas() - 1;
    for west in (0..last).filter(|west| is_parted(world, *west, west + 1)) {
        let border = map.border(west);
        // If only the middle region is cut off, the link that passes north of it stays whole.
        let y = if is_parted(world, 0, last) { border.y } else { map.replica(1).y };
        draw_tear(
            sketch,
            border.bottom_part(border.bottom() - y).padded(-(TEAR_WIDTH * sketch.em), 0.0),
        );
    }
}

/// A partition tears the map in two.
fn draw_tear(sketch: &mut Sketch, area: Area) {
    let edge = |left: f32| {
        (0..=8_u8).map(move |corner| {
            area.point(left + f32::from(corner % 2) / 2.0, f32::from(corner) / 8.0)
        })
    };
    sketch
        .path(&Path::through(edge(0.0).chain(edge(0.5).rev())).close(), Style::filled(Token::Card));
    for left in [0.0, 0.5] {
        sketch.path(&Path::through(edge(left)), Style::line(Token::Red, MEDIUM));
    }
}

/// The upright line that cuts a single link.
fn link_cut(sketch: &Sketch, map: &Map, west: NodeId, east: NodeId) -> Area {
    Area::around(map.link(west, east).at(0.5), 0.0, LINK_CUT_LENGTH * sketch.em)
        .moved_into(map.area)
}

pub fn label_cuts(sketch: &mut Sketch, world: &World, map: &Map) {
    const MOST_SHARE_OF_MAP: f32 = 0.22;
    for west in (0..world.settings.replicas() - 1).filter(|west| is_parted(world, *west, west + 1))
    {
        let border = map.border(west).padded(0.0, sketch.em);
        let ends = Place::at(border.bottom_middle()).or(Place::at(border.top_middle()));
        let text = Text::tag("network partition", Look::Solid(Token::Red))
            .or("partition")
            .or("cut")
            .optional();
        sketch.label_then(text, ends.within(MOST_SHARE_OF_MAP * map.area.w), |sketch, tag| {
            if let Some(tag) = tag {
                sketch.action_button(tag, "Heal the network", &Action::Heal);
            }
        });
    }

    for (west, east) in
        pairs(world).filter(|(a, b)| world.network.is_cut(*a, *b) && !is_parted(world, *a, *b))
    {
        let cut = link_cut(sketch, map, west, east).grown(sketch.space.small);
        let place = Place::right_of(cut.row(3, 4))
            .or(Place::right_of(cut.row(0, 4)))
            .or(Place::around(cut));
        sketch.label(Text::name("link cut").or("cut").small().ink(Token::Red), place);
    }
}

pub fn label_round_trips(sketch: &mut Sketch, world: &World, map: &Map) {
    let flights = world.recent_flights(0);
    for (west, east) in pairs(world) {
        let Some((there, back)) =
            readouts::one_way(world, west, east).zip(readouts::one_way(world, east, west))
        else {
            continue;
        };
        let time = milliseconds(there + back);
        let middle = map.link(west, east).at(0.5);
        let lane = Area::around(middle, 0.0, PILL_HEIGHT * sketch.em);
        let room = map.replica(east).x - map.replica(west).right() - sketch.em;
        let place = Place::below(lane)
            .or(Place::above(lane))
            .or(Place::above(middle))
            .or(Place::below(middle));

        // The label gives way to a message on this link.
        let is_busy = flights.iter().any(|flight| {
            flight.arrives > world.now
                && [[west, east], [east, west]].contains(&[flight.from, flight.to])
        });
        sketch.label(
            Text::soft(&format!("{time} round trip")).or(&time).optional_if(is_busy),
            place.within(room),
        );
    }
}

/// A message, and where on its link it is drawn.
struct Placed<'a> {
    flight: &'a Flight,
    words: String,
    link: Curve,
    /// The shares of the way at which its middle and its front are.
    middle: f32,
    front: f32,
}

fn place<'a>(sketch: &Sketch, world: &World, map: &Map, flight: &'a Flight) -> Placed<'a> {
    let link = map.link(flight.from, flight.to);
    let mut share = flight.progress(world.now);
    let mut words = flight.label.text(world.count());
    let width_of = |words: &str| sketch.width_of(&Text::tag(words, Look::Plain));
    if world.network.is_cut(flight.from, flight.to)
        && world.record.cuts.last().is_some_and(|(begun, _)| *begun <= flight.sent)
    {
        // The network drops a message after half of its time, and the picture does so at the cut.
        let cut_at = breaking_point(world, map, flight.from, flight.to);
        share = (2.0 * share).min(1.0) * cut_at;
        if width_of(&words) + NOSE * sketch.em > cut_at * link.length() || world.count() > 2 {
            words.clear();
        }
    }

    // A message trails its front, so it passes no cut and covers no replica.
    let half = (width_of(&words) / 2.0 / link.length()).min(0.5);
    let nose = half + NOSE * sketch.em / link.length();
    let middle = (share - nose).max(half);
    Placed { flight, words, link, middle, front: (middle + nose).min(1.0) }
}

/// Between two regions, the way of the last write stays as a trail once both have it.
fn draw_last_copy(sketch: &mut Sketch, world: &World, map: &Map) {
    let is_shown = world.count() == 2
        && world.network.is_whole()
        && world.settings.design().answers_alone()
        && crate::replicas::agree(world);
    if is_shown && let Some(write) = world.record.calls.iter().rfind(|call| call.has_written()) {
        let link = map.link(write.request.via, 1 - write.request.via);
        let hue = crate::subjects::hue(write.client);
        sketch.curved_arrow(&link, 1.0, Style::line(hue, CHAIN_WIDTH));
        sketch.label(
            Text::name(&format!("{} copied", write.content())).ink(hue).optional(),
            Place::above(link.at(0.5).up(sketch.em / 2.0)),
        );
    }
}

pub fn draw_messages(sketch: &mut Sketch, world: &World, map: &Map) {
    draw_last_copy(sketch, world, map);
    let flights = world.recent_flights(LOST_SHOWN_FOR);
    let healed = world.record.cuts.last().and_then(|(_, healed)| *healed).unwrap_or(0);
    let shown = flights.iter().rev().filter(|flight| match flight.lost {
        Some(_) => flight.sent >= healed,
        None => flight.arrives > world.now,
    });
    let mut placed: Vec<Placed> = Vec::new();
    for flight in shown {
        // A cut link shows only its newest message. Among three replicas, the sum of two ids
        // identifies a link.
        let shares_link =
            |other: &Placed| other.flight.from + other.flight.to == flight.from + flight.to;
        if !world.network.is_cut(flight.from, flight.to) || !placed.iter().any(shares_link) {
            placed.push(place(sketch, world, map, flight));
        }
    }

    for message in placed.iter().filter(|message| message.flight.lost.is_none()) {
        sketch.curved_arrow(
            &message.link,
            message.front,
            Style::line(message.flight.label.hue, MEDIUM),
        );
    }
    // The newest messages that matter get room for their words first. The others are dots.
    for is_minor in [false, true] {
        for message in placed.iter().filter(|message| {
            is_minor == (message.flight.label.is_routine() || message.flight.lost.is_some())
        }) {
            draw_message(sketch, world, message);
        }
    }
}

fn draw_message(
    sketch: &mut Sketch,
    world: &World,
    Placed { flight, words, link, middle, front }: &Placed,
) {
    let subject = flight.subject();
    let name = flight.name(world.count());
    let hue = flight.label.hue;
    if flight.lost.is_none() {
        let look = if flight.label.look == MessageKind::Request {
            Look::Solid(hue)
        } else {
            Look::Tinted(hue)
        };
        return sketch.message_then(link.at(*middle), words, look, move |sketch, pill| {
            sketch.hit_area(pill, subject, &name)
        });
    }

    let end = sketch.disc_inside(link.at(*front), BADGE_RADIUS * sketch.em);
    sketch.failure_badge(end, BADGE_RADIUS * sketch.em);
    sketch.label_then(
        Text::tag(words, Look::Ghost(hue)).optional(),
        Place::at(link.at(*middle)),
        move |sketch, pill| {
            sketch.hit_area(pill.unwrap_or(end.into()), subject, &name);
        },
    );
}
