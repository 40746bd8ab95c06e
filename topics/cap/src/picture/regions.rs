//! Draws each region: the replica with its values, and the clients that use it.

use super::map::Map;
use crate::model::{Design, Key, MOST_REPLICAS, Replica};
use crate::record::{Call, Outcome, assignment};
use crate::settings::Action;
use crate::{World, clients, subjects};
use cluster::NodeId;
use draw::motion::between;
use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, CELL_CORNER, MEDIUM, PILL_HEIGHT, THICK};
use sketch::{Area, Em, Look, Path, Place, Point, Size, Sketch, Style, Text};

const MAX_VALUE_HEIGHT: Em = Em(2.8);
/// On a lower replica, the values cover its lid, and its letter stands with its city.
const LEAST_WITH_LID: Em = Em(4.4);
const MAX_BUBBLE_WIDTH: Em = Em(13.0);
const MAX_BUBBLE_HEIGHT: Em = Em(3.0);
const MOST_BUBBLES: usize = 2;

/// While the network is cut, a frame joins two neighbours that still form a majority.
pub fn draw_majority(sketch: &mut Sketch, world: &World, map: &Map) {
    let can_talk = |east: &NodeId| {
        world.is_up(east - 1) && world.is_up(*east) && !world.network.is_cut(east - 1, *east)
    };
    let is_needed = world.settings.design() == Design::Majority && !world.network.is_whole();
    if is_needed && let Some(east) = (1..world.settings.replicas()).find(can_talk) {
        let pair = map
            .replica(east - 1)
            .union(map.replica(east))
            .padded(-sketch.space.medium, -sketch.space.small);
        sketch.card(pair, CARD_CORNER * sketch.em, Look::Tinted(Token::Green));
        sketch.label(
            Text::new("majority").small().ink(Token::Green).optional(),
            Place::inside(pair.row(0, 3)),
        );
    }
}

pub fn draw_replica(sketch: &mut Sketch, world: &World, map: &Map, id: NodeId, replica: &Replica) {
    let area = map.replica(id);
    sketch.hit_area(area, cluster::node(id), &world.title(id));
    sketch.database(area, if world.is_up(id) { Look::Plain } else { Look::Ghost(Token::Red) }, "");
    let keys = world.record.keys();
    let has_lid = area.shorter_side() > LEAST_WITH_LID * sketch.em;
    let body = Area::between(
        area.point(0.12, if has_lid || keys.len() == 1 { 0.36 } else { 0.12 }),
        area.point(0.88, 0.9),
    );
    for (key, cell) in keys.iter().zip(body.grid(1, keys.len(), sketch.space.tiny).cells()) {
        draw_value(sketch, world, cell.flattened_to(MAX_VALUE_HEIGHT * sketch.em), *key, replica);
    }

    let letter = world.name(id);
    let city =
        if map.has_moved && id == 0 { "moved closer" } else { world.settings.city(id).name() };
    if has_lid {
        sketch.label(Text::name(&letter), Place::at(area.top_middle().down(0.16 * area.w)));
    }
    let name = if has_lid { city.into() } else { format!("{letter} · {city}") };
    sketch
        .label(Text::new(&name).or(&letter).small(), Place::below(area.grown(sketch.space.small)));

    let held = replica
        .held()
        .first()
        .map(|update| format!("{} waits", assignment(update.request.key, update.version.value)));
    let signs = [
        (world.fault_label(id), Look::Tinted(Token::Red)),
        (held, Look::Ghost(Token::Ink)),
        (subjects::role(world, id).map(String::from), Look::Solid(Token::Ink)),
    ];
    let higher = area.moved(0.0, -(PILL_HEIGHT * sketch.em + sketch.space.tiny));
    for (words, look) in signs {
        let beside = Place::left_of(area.row(0, 2)).or(Place::right_of(area.row(0, 2)));
        sketch.label(
            Text::tag(&words.unwrap_or_default(), look),
            Place::above(area).or(Place::above(higher)).or(beside),
        );
    }
}

/// A thought bubble above the last replica.
pub fn draw_doubt(sketch: &mut Sketch, world: &World, map: &Map) {
    let replica = map.replica(world.settings.replicas() - 1);
    let cloud = Area::between(
        map.area.point(0.56, 0.03),
        Point::new(map.area.right() - sketch.space.medium, replica.y - sketch.em),
    );
    let style = Style::filled(Token::Card).outlined(Token::Ink, MEDIUM);
    sketch.rect(cloud, cloud.h / 2.0, style);
    sketch.circle(replica.top_middle().up(sketch.em / 2.0), sketch.em / 4.0, style);
    sketch.label(
        Text::name("Has A changed x?").scaled(1.3).shrinking(),
        Place::inside(cloud.padded(sketch.space.medium, 0.0)),
    );
}

/// A value has the colour of the client that wrote it.
fn draw_value(sketch: &mut Sketch, world: &World, cell: Area, key: Key, replica: &Replica) {
    const SHARE_OF_HEIGHT: f32 = 0.7;
    const MAX_TEXT_SCALE: f32 = 1.8;
    let value = replica.version(key).value;
    let writer = world.record.write_of(key, value).map(|call| subjects::hue(call.client));
    sketch.rect(cell, CELL_CORNER * sketch.em, Style::filled(writer.unwrap_or(Token::Card)));
    let text = Text::name(&assignment(key, value)).ink(writer.map_or(Token::Ink, Token::text_on));
    let text = text
        .scaled((SHARE_OF_HEIGHT * cell.h.min(cell.w / 2.0) / sketch.em).min(MAX_TEXT_SCALE))
        .shrinking();
    sketch.label(
        text,
        Place::inside(cell.padded(sketch.space.tiny, 0.0)).or(Place::at(cell.middle())),
    );
}

/// A client, wired to its replica, above its latest requests. Returns the lower edge of the last
/// one.
pub fn draw_client(
    sketch: &mut Sketch,
    world: &World,
    map: &Map,
    [people, speech]: [Area; 2],
    client: u16,
) -> Option<Point> {
    let seat = map.replica(client).in_row(people).bottom_part(0.75 * people.h).fitted(1.0);
    let via = map
        .replica(world.record.clients.get(usize::from(client))?.replica)
        .in_row(map.area)
        .bottom_middle();
    sketch.path(
        &Path::at(via).sweep_upright_to(seat.top_middle().up(THICK)),
        Style::line(subjects::hue(client), THICK),
    );
    draw_person(sketch, world, seat, client);
    let number = (client + 1).to_string();
    let place = if client + 1 == world.settings.replicas() {
        Place::left_of(seat)
    } else {
        Place::right_of(seat)
    };
    let is_tight = sketch.size == Size::Phone && world.count() > 2;
    let prefix = if is_tight { "" } else { "Client " };
    let name = Text::name(&format!("{prefix}{number}")).or(&number);
    sketch.label(name.small().ink(subjects::hue(client)), place);

    let width =
        (speech.w / MOST_REPLICAS as f32 - sketch.space.medium).min(MAX_BUBBLE_WIDTH * sketch.em);
    let room = Area::around(seat.in_row(speech).middle(), width, speech.h).moved_into(speech);
    if speech.is_empty() {
        return None;
    }
    let calls: Vec<_> = world.record.calls_of(client).collect();

    let calls = calls.rchunks(MOST_BUBBLES).next()?;
    let room = room.top_part(room.h.min(MAX_BUBBLE_HEIGHT * sketch.em * calls.len() as f32));
    if calls.len() > 1 && calls.iter().all(|call| call.has_timed_out()) {
        sketch.card(room, CARD_CORNER * sketch.em, Look::Ghost(Token::Red));
        sketch.label(Text::name("no answers").ink(Token::Red), Place::inside(room));
        return Some(room.bottom_middle());
    }
    for (call, bubble) in calls.iter().zip(room.grid(1, calls.len(), sketch.space.small).cells()) {
        draw_bubble(sketch, world, bubble, call);
    }
    Some(room.bottom_middle())
}

fn draw_bubble(sketch: &mut Sketch, world: &World, area: Area, call: &Call) {
    let (words, look) = match call.outcome {
        Outcome::Waiting => (call.words() + " …", Look::Ghost(subjects::hue(call.client))),
        Outcome::TimedOut(_) => (
            if call.is_write() { "write hangs" } else { "no answer" }.into(),
            Look::Ghost(Token::Red),
        ),
        _ if world.record.verdicts.broken_by(call).is_some() => {
            (call.words(), Look::Solid(Token::Red))
        }
        _ => (call.words(), Look::Tinted(subjects::hue(call.client))),
    };
    sketch.card(area, CARD_CORNER * sketch.em, look);
    let text = Text::name(&words).ink(if call.has_timed_out() { Token::Red } else { look.text() });
    sketch.label(
        text.scaled((area.h.min(area.w / 4.0) / sketch.em / 2.2).max(1.0)).shrinking(),
        Place::inside(area.padded(sketch.space.small, 0.0)),
    );
}

/// While a client waits, a ring around it shows how much of its timeout is left.
fn draw_person(sketch: &mut Sketch, world: &World, area: Area, client: u16) {
    const SIZE_IN_RING: f32 = 0.62;
    if clients::can_request(world) {
        let number = u32::from(client) + 1;
        sketch.action_button(
            area,
            &format!("Client {number} writes x"),
            &Action::Write(number, "x".into()),
        );
    }

    sketch.keep_clear(area.inset(sketch.space.small));
    let Some(call) = world.record.last_call_of(client).filter(|call| call.ended().is_none()) else {
        return sketch.person(area.middle(), area.h, subjects::hue(client));
    };
    let used = between(world.now, call.begun.at, call.begun.at + world.settings.timeout.micros());
    sketch.person(area.middle(), SIZE_IN_RING * area.h, subjects::hue(client));
    sketch.timer_ring(area.middle(), area.h / 2.0, 1.0 - used, subjects::hue(client));
}
