//! The picture for local caches. The application servers are boxes, one above the other. Each has
//! its user at the left, its own cache (a shelf) at the right, and its own road to the database. If
//! deletes are broadcast, a channel at the far left joins the servers.

use super::pieces::{self, GROUND, WRITE};
use super::{Picture, Shelved, application, database, foot, note, road, shelf, short_run};
use crate::subjects;
use crate::types::{ClientId, MessageKind as Kind, Outcome, Place as Party};
use crate::world::World;
use draw::motion::between;
use draw::scene::{Scene, Token};
use explainer::View;
use explainer::words::number;
use sim::Micros;
use sketch::sizes::{CARD_CORNER, DOT_RADIUS, MEDIUM, THICK};
use sketch::{Area, Em, Look, Path, Place, Size, Sketch, Style, Text, Track};

const MAX_SERVER_HEIGHT: Em = Em(10.0);
const BROADCAST_WIDTH: Em = Em(1.4);
const USER_WIDTH: Em = Em(6.5);
const USER_WIDTH_ON_PHONE: Em = Em(5.4);
const LOOKUP_WIDTH: Em = Em(3.2);
/// A lower road has no room for a label beside the keys that travel on it.
const LABELLED_ROAD: Em = Em(5.0);
const LEAST_SHELF: Em = Em(2.4);

pub fn scene(world: &World, at: Micros, view: &View) -> Scene {
    let mut sketch = Sketch::new(view);
    let picture = Picture::new(&sketch, world, at, view);
    let layout = &picture.layout;
    let margin = if world.settings().broadcasts() { BROADCAST_WIDTH * sketch.em } else { 0.0 };
    let (channel, all) = layout.shelves.split_left(margin);
    let grid = all.grid(1, world.nodes.len(), sketch.space.medium);
    let servers: Vec<_> = grid
        .cells()
        .map(|cell| cell.flattened_to(cell.h.min(MAX_SERVER_HEIGHT * sketch.em)))
        .collect();

    let mut shelved = Vec::new();
    for (server, id) in servers.iter().zip(0..) {
        draw_server(&mut sketch, &picture, id, *server, &mut shelved);
        draw_road(&mut sketch, &picture, id, layout.road.in_row(*server));
    }
    if world.settings().broadcasts() {
        draw_broadcasts(&mut sketch, &picture, channel, &servers);
    }

    let outdated = picture.outdated(&shelved).map(|placed| placed.key);
    let row = database::draw(&mut sketch, &picture, outdated);
    short_run::draw(&mut sketch, &picture);
    foot::draw(&mut sketch, &picture);
    note::draw(&mut sketch, &picture, &[], outdated.map(|key| (key, row.middle())));
    sketch.finish()
}

fn draw_server(
    sketch: &mut Sketch,
    picture: &Picture,
    id: ClientId,
    area: Area,
    shelved: &mut Vec<Shelved>,
) {
    let Picture { world, at, .. } = picture;
    let Some((node, client)) = world.node(id).zip(world.clients.get(usize::from(id))) else {
        return;
    };
    let em = sketch.em;
    let is_stale = node.entries.iter().flatten().any(|entry| world.stale_since(entry).is_some());
    sketch.rect(
        area,
        CARD_CORNER * em,
        Style::filled(GROUND).outlined(if is_stale { Token::Red } else { Token::Soft }, MEDIUM),
    );

    let is_phone = sketch.size == Size::Phone;
    let user = Track::fixed(if is_phone { USER_WIDTH_ON_PHONE } else { USER_WIDTH } * em);
    let [head, body] = area
        .inset(sketch.space.small)
        .rows(0.0, [sketch.lines(1).optional(), Track::rest().at_least(LEAST_SHELF * em)]);
    let [user, lookup, cache] = body
        .columns(0.0, [user, Track::fixed(LOOKUP_WIDTH * em).only_if(!is_phone), Track::rest()]);
    application::draw_client(sketch, picture, client, id, user);
    sketch.hit_area(cache, subjects::node(id), &world.naming.cache(id));
    shelf::draw_node(sketch, picture, node, cache, shelved);

    // The heading: whose server it is, and the state of its cache.
    let owner = world.naming.client(id);
    let name = if world.naming.is_plain {
        Text::name(&owner)
    } else {
        Text::name(&format!("{owner}’s server"))
    };
    sketch.label(name.small().optional(), Place::left_in(head));
    let state = if world
        .in_flight(*at)
        .any(|message| message.kind == Kind::Invalidate && message.to == Party::Node(id))
    {
        Text::name("a delete is on its way").or("delete coming").small().ink(WRITE)
    } else if is_stale {
        Text::name("local cache with a stale copy").or("stale copy").small().ink(Token::Red)
    } else {
        world
            .naming
            .custom_caches
            .label(sketch, id.into(), cache.w)
            .unwrap_or(Text::soft("local cache"))
    };
    sketch.label(state.optional(), Place::right_in(cache.in_row(head)));

    // An arrow from the cache to the user shows a hit.
    let request =
        picture.trip_of(id).map(|trip| trip.request).filter(|request| !picture.is_earlier(request));
    if let Some(hit) = request.filter(|request| request.outcome == Some(Outcome::Hit) && !is_phone)
    {
        let colour = pieces::colour_of(world, hit);
        sketch.arrow(lookup.point(0.9, 0.6), lookup.point(0.0, 0.6), Style::line(colour, THICK));
        let word =
            Text::name(if world.is_stale(hit) { "stale" } else { "hit" }).small().ink(colour);
        sketch.label(word.optional(), Place::inside(lookup.row(0, 2)));
    }
}

fn draw_road(sketch: &mut Sketch, picture: &Picture, id: ClientId, area: Area) {
    let Picture { world, at, .. } = picture;
    let start = area.left_middle().right(THICK);
    let end = area.right_middle().left(THICK);
    sketch.rect(area.padded(MEDIUM, 0.0).flattened_to(sketch.em), 0.0, Style::filled(Token::Wash));
    let trip = picture.trip_of(id).filter(|trip| !picture.is_earlier(trip.request));
    if let Some(message) = trip.and_then(|trip| trip.latest(&[Kind::Query, Kind::Write])) {
        let colour = road::colour_of(message);
        sketch.arrow(start, end, Style::line(colour, THICK));
        if area.h >= LABELLED_ROAD * sketch.em {
            sketch.label(
                Text::tag(road::purpose(world, message), Look::Solid(colour)).optional(),
                Place::inside(area.row(0, 2)),
            );
        }
    }

    // A query travels there and back while the database works on it. A write only travels there.
    let is_ours = |from| [Party::Client(id), Party::Node(id)].contains(&from);
    let jobs = world
        .db
        .serving
        .iter()
        .filter(|job| is_ours(job.message.from) && !picture.is_background(&job.message));
    for job in jobs.take(road::MOST_TRAVELLERS) {
        let done = between(*at, job.begun, job.ends);
        let share = if job.message.kind == Kind::Query { 2.0 * done.min(1.0 - done) } else { done };
        road::draw_traveller(sketch, picture, &job.message, start.along(end, share));
    }

    let waiting = world.db.waiting.iter().filter(|job| is_ours(job.message.from)).count();
    if waiting > 0 {
        sketch.label(
            Text::soft(&format!("{} in the queue", number(waiting))).on_patch().optional(),
            Place::inside(area.row(1, 2)),
        );
    }
}

/// The channel that joins the servers, with the deletes that travel on it.
fn draw_broadcasts(
    sketch: &mut Sketch,
    Picture { world, at, .. }: &Picture,
    channel: Area,
    servers: &[Area],
) {
    let radius = sketch.space.small;
    let route = |from: ClientId, to: ClientId| {
        let [from, to] = [from, to]
            .map(|id| channel.in_row(servers.get(usize::from(id)).copied().unwrap_or(channel)));
        Path::rounded(
            &[from.right_middle(), from.left_middle(), to.left_middle(), to.right_middle()],
            radius,
        )
    };

    for id in 1..servers.len() as ClientId {
        sketch.path(&route(0, id), Style::line(Token::Line, THICK));
    }
    for delete in world
        .in_flight(*at)
        .filter(|message| message.kind == Kind::Invalidate)
        .take(road::MOST_TRAVELLERS)
    {
        if let (Party::Client(from), Party::Node(to)) = (delete.from, delete.to)
            && from != to
        {
            let path = route(from, to);
            sketch.arrow_along(&path, Style::line(WRITE, MEDIUM));
            sketch.circle(
                path.point_at(delete.progress(*at)),
                DOT_RADIUS * sketch.em + MEDIUM,
                Style::filled(WRITE),
            );
        }
    }
}
