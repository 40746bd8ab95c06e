//! Draws the bulkhead. From left to right there are the requests for two services, the gateway's
//! threads, and the services. A busy thread is a bar with a wire to the service that it waits for.
//! The *bulkhead*, a limit on the threads that Photos may hold, is a wall between the bars.

use super::{Frame, Note, alarming, draw_panel, handle, panel_content, share_left, traffic};
use crate::actions::toggle_photos;
use crate::subjects::{SERVICE_COLOURS, SubjectKind, nth};
use crate::world::bulkhead::{Bulkhead, CALL_TIME, ORDERS, PHOTOS, SERVICES, THREADS};
use draw::scene::Token;
use explainer::words::{count, duration};
use sketch::sizes::{BADGE_RADIUS, CELL_CORNER, HAIRLINE, LINE_HEIGHT, MEDIUM};
use sketch::{Area, Em, Look, Path, Place, Sketch, Style, Text, Track};

const RACK: Em = Em(4.0);
const SERVICE_WIDTH: Em = Em(5.5);

pub fn draw(sketch: &mut Sketch, frame: Frame, bulkhead: &Bulkhead) -> Note {
    let tracks = [
        Track::share(1.1),
        Track::share(1.3),
        Track::share(0.8),
        Track::fixed(SERVICE_WIDTH * sketch.em),
    ];
    let [roads, gateway, _, services] = frame.area.columns(0.0, tracks);
    let pool = panel_content(sketch, gateway);
    let racks = [PHOTOS, ORDERS].map(|service| {
        let row = pool.row(service, SERVICES.len());
        draw_requests(sketch, Frame { area: roads.in_row(row), ..frame }, bulkhead, service);
        draw_service(sketch, services.in_row(row), bulkhead, service)
    });
    if bulkhead.photos_hangs {
        sketch.pause_badge(racks[PHOTOS].top_right(), BADGE_RADIUS * sketch.em);
    }
    handle(sketch, racks[PHOTOS], &toggle_photos(bulkhead.photos_hangs));

    // The threads below the wall move down to make room for it.
    let limit = frame.world.settings.limit;
    let wall_height = if limit < THREADS { LINE_HEIGHT * sketch.em } else { 0.0 };
    let slot = |thread: usize| {
        let shift = if thread < limit { 0.0 } else { wall_height };
        pool.top_part(pool.h - wall_height).row(thread, THREADS).moved(0.0, shift)
    };
    draw_panel(sketch, gateway, Text::name("Gateway’s threads").or("Threads"));
    for (thread, call) in bulkhead.threads.iter().enumerate() {
        let bar = slot(thread).padded(sketch.space.small, slot(thread).h / 7.0);
        let corner = CELL_CORNER * sketch.em;
        sketch.rect(bar, corner, Style::filled(Token::Card).outlined(Token::Line, HAIRLINE));
        let Some(call) = call else { continue };
        let colour = SERVICE_COLOURS[call.service];
        let wait = bulkhead.wait(call.service);
        sketch.card(bar, corner, Look::Tinted(colour));
        sketch.rect(
            bar.right_part(bar.w * share_left(call.since + wait, frame.at, wait)),
            corner,
            Style::filled(colour),
        );
        let end = services.in_row(racks[call.service]).left_middle();
        let wire =
            traffic::sweep(bar.right_middle(), end).line_to(racks[call.service].left_middle());
        sketch.path(&wire, Style::line(colour, MEDIUM));
    }
    if limit < THREADS {
        let wall = gateway.in_row(slot(limit - 1).union(slot(limit)).flattened_to(wall_height));
        sketch.rect(wall, 0.0, Style::filled(Token::Ink));
        sketch.label(Text::name("bulkhead").small().ink(Token::Card), Place::at(wall.middle()));
    }

    let photos = bulkhead.held_by(PHOTOS);
    let orders = bulkhead.held_by(ORDERS);
    let words = match bulkhead.needlessly_refused {
        0 => format!("Of {THREADS} threads, Photos holds {photos} and Orders holds {orders}."),
        refused => {
            format!(
                "Too tight: {refused} of {} came while Photos was healthy.",
                count(bulkhead.refused[PHOTOS], "refusal")
            )
        }
    };
    (words, Some(gateway.top_middle()))
}

/// The lane of the requests for one service, and how many were refused.
fn draw_requests(sketch: &mut Sketch, frame: Frame, bulkhead: &Bulkhead, service: usize) {
    let colour = SERVICE_COLOURS[service];
    let road =
        frame.area.flattened_to(traffic::LANE_WIDTH * sketch.em).padded(sketch.space.large, 0.0);
    let route = Path::through([road.left_middle(), road.right_middle()]);
    traffic::draw_lane(sketch, &route, Some(colour));
    traffic::draw_requests(sketch, frame, service, &route, colour);

    sketch.label(Text::soft(&format!("for {}", SERVICES[service])), Place::above(road));
    let refused = format!("{} refused", bulkhead.refused[service]);
    let text =
        if bulkhead.refused[service] > 0 { alarming(&refused) } else { Text::soft(&refused) };
    sketch.label(text, Place::below(road));
}

/// Returns the area of the service's rack.
fn draw_service(sketch: &mut Sketch, area: Area, bulkhead: &Bulkhead, service: usize) -> Area {
    let [rack, name] = area.rows(0.0, [Track::rest().at_most(RACK * sketch.em), sketch.lines(2)]);
    let rack = rack.narrowed_to(RACK * sketch.em);
    sketch.hit_area(rack, nth(SubjectKind::Service, service), SERVICES[service]);
    sketch.server(rack, Look::Tinted(SERVICE_COLOURS[service]));

    let state =
        if bulkhead.hangs(service) { alarming("hangs") } else { Text::soft(&duration(CALL_TIME)) };
    sketch.label(Text::name(SERVICES[service]).over(state), Place::inside(name));
    rack
}
