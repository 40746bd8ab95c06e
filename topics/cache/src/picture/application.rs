//! Draws the application: a box with a column for each client. A client is a person or a server.
//! Above it are the key (a product) that it has asked for, and the value (a price) that it got.

use super::Picture;
use super::pieces::{self, GROUND};
use crate::model::Bloom;
use crate::subjects;
use crate::types::{Client, ClientId, Outcome, Request};
use draw::scene::Token;
use explainer::Subjects;
use sketch::sizes::{BADGE_RADIUS, CARD_CORNER, HAIRLINE, ICON, MEDIUM};
use sketch::{Area, Em, Look, Place, Sketch, Style, Text, Track};

const LEAST_PEOPLE_HEIGHT: Em = Em(3.4);
const SIGN_HEIGHT: Em = Em(2.2);
/// A narrower client has no room for a price.
const PRICED_WIDTH: Em = Em(4.6);
const MAX_ANSWER_WIDTH: Em = Em(7.5);
const FILTER_HEIGHT: Em = Em(1.2);
/// More clients than this are drawn as servers.
const MOST_NAMED: usize = 5;
const MOST_BITS: u64 = 600;
/// From this many waiting or answered requests on, a crowd is drawn in place of a single request.
const LEAST_CROWD: usize = 3;

pub fn draw(sketch: &mut Sketch, picture: &Picture) {
    let Picture { world, layout, .. } = picture;
    let area = layout.application;
    let em = sketch.em;
    sketch.rect(area, CARD_CORNER * em, Style::filled(GROUND).outlined(Token::Soft, MEDIUM));
    let title = Track::share(0.3).at_least(ICON * em).at_most(SIGN_HEIGHT * em).optional();
    let [people, title] = area.rows(0.0, [Track::rest().at_least(LEAST_PEOPLE_HEIGHT * em), title]);
    if !title.is_empty() {
        sketch.line(title.top_left(), title.top_right(), Style::line(Token::Line, HAIRLINE));
        let row = title.padded(sketch.space.medium, sketch.space.small);
        let [icon, name] =
            row.columns(sketch.space.medium, [Track::fixed(ICON * em), Track::rest()]);
        sketch.server(icon, Look::Plain);
        sketch.label(Text::name("Application").or("App"), Place::left_in(name.in_row(title)));
    }

    for (client, id) in world.clients.iter().zip(0..) {
        draw_client(
            sketch,
            picture,
            client,
            id,
            layout.client(id).in_row(people).inset(sketch.space.tiny),
        );
    }
    if let Some(filter) = &world.setup.bloom {
        draw_filter(sketch, filter, layout.ways.flattened_to(FILTER_HEIGHT * em));
    }
}

pub fn draw_client(
    sketch: &mut Sketch,
    picture: &Picture,
    client: &Client,
    id: ClientId,
    area: Area,
) {
    let world = picture.world;
    let request = picture.trip_of(id).map(|trip| trip.request);
    let colour = request.map_or(Token::Soft, |request| pieces::colour_of(picture.world, request));
    let is_named = world.clients.len() <= MOST_NAMED || world.naming.has_named_clients();
    // A server with a local cache has the name in its heading.
    let has_caption = is_named && !world.settings().is_local();
    let [request_area, body, name] =
        area.rows(0.0, [Track::share(1.15), Track::rest(), sketch.lines(1).only_if(has_caption)]);
    sketch.hit_area(area, subjects::client(id), &world.naming.client(id));

    // Requests that are at the database are drawn there.
    let jobs = world.db.serving.iter().chain(&world.db.waiting);
    let at_database = jobs
        .filter_map(|job| world.request(job.message.request?))
        .filter(|request| request.client == id)
        .count();
    let waiting = (client.open_requests as usize).saturating_sub(at_database);
    let size = 0.92 * body.shorter_side();
    if is_named {
        pieces::client(sketch, world, body.middle(), size, colour);
    } else {
        pieces::machine(sketch, body.middle(), size, colour);
    }

    let answered = request.map_or(0, |request| picture.answered_like(request));
    let (crowd, crowd_colour) =
        if waiting > answered { (waiting, Token::Soft) } else { (answered, colour) };
    let follows_one_request = picture.hides_workload && picture.own.len() == 1;
    if crowd >= LEAST_CROWD && !follows_one_request {
        pieces::crowd(
            sketch,
            request_area.padded(sketch.space.tiny, 0.0),
            crowd,
            sketch.em,
            crowd_colour,
        );
    } else if let Some(request) = request {
        draw_request(sketch, picture, request, request_area.padded(0.0, sketch.space.tiny));
    }

    if client.pause.is_some() {
        sketch.pause_badge(body.fitted(1.0).right_middle(), BADGE_RADIUS * sketch.em);
    }
    if request.is_some_and(|request| world.has_unread_answer(request)) {
        sketch.label(Text::tag("answer waits", Look::Plain).optional(), Place::above(area));
    }
    if has_caption {
        let words = world
            .naming
            .custom_clients
            .small_form(sketch, id.into(), name.w)
            .unwrap_or_else(|| world.naming.client(id));
        sketch.label(Text::soft(&words).optional(), Place::inside(name));
    }
}

/// Draws the requested key, and beside it the answer if there is one and it fits.
fn draw_request(
    sketch: &mut Sketch,
    Picture { world, .. }: &Picture,
    request: &Request,
    area: Area,
) {
    let subject = subjects::request(request.id);
    sketch.hit_area(area, subject, &world.name(subject).unwrap_or_default());
    if request.is_open()
        || request.outcome == Some(Outcome::Failed)
        || area.w < PRICED_WIDTH * sketch.em
    {
        return pieces::bubble(sketch, world, request.key, area, pieces::colour_of(world, request));
    }
    let area = area.padded(sketch.space.tiny, 0.0).narrowed_to(MAX_ANSWER_WIDTH * sketch.em);
    let (shape, price) = area.split_left(0.34 * area.w);
    pieces::bubble(sketch, world, request.key, shape, pieces::colour_of(world, request));
    let look = if world.is_stale(request) {
        Look::Tinted(Token::Red)
    } else {
        pieces::price_look(world, request.version)
    };
    pieces::tag(sketch, world, price, &pieces::price(world, request.key, request.version), look);
}

/// The filter's bits, as a barrier on the way to the cache.
fn draw_filter(sketch: &mut Sketch, filter: &Bloom, area: Area) {
    sketch.card(area, sketch.space.tiny, Look::Tinted(Token::Blue));
    let bits = filter.bits().min(MOST_BITS);
    let grid = area.inset(sketch.space.tiny).packed(bits as usize, 1.0, 0.0);
    let set =
        (0..bits).filter(|bit| filter.is_set(*bit)).map(|bit| grid.cell(bit as usize).middle());
    sketch.dots(set, grid.cell(0).shorter_side() / 2.0, Token::Blue);
    let name = Text::name("Bloom filter").or("filter").small().ink(Token::Blue).on_patch();
    sketch.label(name.optional(), Place::right_of(area));
}
