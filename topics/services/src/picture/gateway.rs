//! The gateway's routes. Each has a slider that moves its requests from the monolith to a service.
//!
//! From left to right there are the users, the gateway with a card for each route, the lanes with
//! the new services on them, and the monolith, whose parts empty as their requests move away. A
//! `share` is the percentage of a route's requests that go to its service.

use super::{Frame, Note, bands, draw_panel, panel_content, panel_title, shop, traffic};
use crate::settings::{Action, Setting, Settings, Show, Tls};
use crate::subjects::{ROUTE_COLOURS, SubjectKind, nth};
use crate::world::World;
use crate::world::gateway::{Backend, Gateway, REST, ROUTES, lane, shares};
use draw::scene::Token;
use explainer::words::count;
use explainer::{Drag, Drawn, Gesture, Strokes, View};
use sim::Micros;
use sketch::sizes::{BADGE_RADIUS, CARD_CORNER, CELL_CORNER, LINE_HEIGHT, MEDIUM};
use sketch::{Area, Em, Look, Path, Place, Point, Shackle, Sketch, Style, Text, Track, tint};

const PART_NAMES: [&str; 3] = ["Orders", "Search", "the rest"];
/// For each route, the part of the shop whose icon it has.
const ICONS: [usize; 3] = [1, 0, 3];
const SLIDER_SETTINGS: [Setting; REST] = [Setting::Orders, Setting::Search];
const SLIDER_HEIGHT: Em = Em(0.4);
const SLIDER_STEP_PERCENT: f32 = 5.0;
const LEAST_GATEWAY_WIDTH: Em = Em(8.7);
const LEAST_USERS_WIDTH: Em = Em(3.8);
const LEAST_BOX_WIDTH: Em = Em(6.0);
const LEAST_SERVICE_LINES: f32 = 2.0;
const KEY_WIDTH: Em = Em(1.6);
const LOCK_WIDTH: Em = Em(0.9);

struct Layout {
    users: Area,
    gateway: Area,
    /// The room of the lanes and the services.
    between: Area,
    monolith: Area,
    cards: [Area; 3],
}

impl Layout {
    fn new(sketch: &Sketch, area: Area) -> Layout {
        let wide = |least: Em| Track::rest().at_least(least * sketch.em);
        let tracks = [
            wide(LEAST_USERS_WIDTH),
            wide(LEAST_GATEWAY_WIDTH),
            Track::share(2.1),
            wide(LEAST_BOX_WIDTH),
        ];
        let [users, gateway, between, monolith] = area.columns(0.0, tracks);
        let cards = panel_content(sketch, gateway)
            .rows(sketch.space.medium, [1.0, 1.0, 0.7].map(Track::share));
        Layout { users, gateway, between, monolith, cards }
    }

    fn slider(&self, route: usize) -> Area {
        self.cards[route].row(1, 2).narrowed_to(self.cards[route].w * 0.75)
    }

    /// The route whose slider is held, and the percentage under the pointer.
    fn dragged(&self, Drag { from, to }: Drag) -> Option<(usize, u64)> {
        let route = (0..REST)
            .find(|route| self.cards[*route].row(1, 2).contains(Point::new(from.0, from.1)))?;
        let percent =
            100.0 * ((to.0 - self.slider(route).x) / self.slider(route).w).clamp(0.0, 1.0);
        Some((route, ((percent / SLIDER_STEP_PERCENT).round() * SLIDER_STEP_PERCENT) as u64))
    }
}

pub struct RouteSliders;

impl Strokes<World> for RouteSliders {
    fn gesture(
        &self,
        world: &World,
        at: Micros,
        view: &View,
        point: (f32, f32),
    ) -> Option<Gesture> {
        self.stroke(world, at, view, point, point).ok().map(|_| Gesture::Drag)
    }

    fn stroke(
        &self,
        world: &World,
        _at: Micros,
        view: &View,
        from: (f32, f32),
        to: (f32, f32),
    ) -> Result<Drawn<Action>, &'static str> {
        let sketch = Sketch::new(view);
        let [_, area, ..] = bands(&sketch, world, view);
        let dragged = Layout::new(&sketch, area).dragged(Drag { from, to });
        // An empty error means that the stroke is ignored without a message.
        if world.settings.show != Show::Gateway {
            return Err("");
        }
        let (route, percent) = dragged.ok_or("")?;
        Ok(Drawn::Set(vec![SLIDER_SETTINGS[route].to(percent as i64)]))
    }

    fn hint(&self, settings: &Settings) -> &'static str {
        if settings.show == Show::Gateway {
            "Drag a route’s slider to move its requests."
        } else {
            ""
        }
    }
}

pub(super) fn draw(
    sketch: &mut Sketch,
    frame: Frame,
    gateway: &Gateway,
    drag: Option<Drag>,
) -> Note {
    let layout = Layout::new(sketch, frame.area);
    let tls = frame.world.settings.tls;
    let mut shares = shares(&frame.world.settings);
    if let Some((route, percent)) = drag.and_then(|drag| layout.dragged(drag)) {
        shares[route] = percent;
    }

    for (number, at) in traffic::draw_inflow(sketch, layout.users, frame.at) {
        draw_request(
            sketch,
            at,
            (tls == Tls::Off).then_some(ROUTE_COLOURS[number as usize % ROUTES.len()]),
        );
    }
    if tls != Tls::Off {
        let lock = layout.users.row(3, 4).scaled(0.8).fitted(1.0).moved(0.0, -layout.users.h / 8.0);
        sketch.padlock(lock, Token::Orange, Shackle::Closed);
        sketch.label(Text::name("TLS").ink(Token::Orange).optional(), Place::below(lock));
    }

    for (route, share) in shares.into_iter().enumerate() {
        draw_lanes(sketch, frame, &layout, route, share);
    }
    draw_gateway(sketch, layout.gateway, matches!(tls, Tls::End | Tls::Again));
    let parts = draw_panel(sketch, layout.monolith, Text::name("Monolith"));
    for (route, share) in shares.into_iter().enumerate() {
        draw_route(sketch, &layout, route, share);
        draw_monolith_part(sketch, parts.in_row(layout.cards[route]), route, share);
    }
    note(sketch, frame, gateway, &layout)
}

/// A part of the monolith, filled as far as it still gets its route's requests.
fn draw_monolith_part(sketch: &mut Sketch, part: Area, route: usize, share: u64) {
    let colour = ROUTE_COLOURS[route];
    let corner = CELL_CORNER * sketch.em;
    let look = if share == 0 { Look::Tinted(colour) } else { Look::Ghost(colour) };
    sketch.card(part, corner, look);
    if (1..100).contains(&share) {
        let remaining = part.bottom_part(part.h * (100 - share) as f32 / 100.0);
        sketch.rect(remaining, corner, Style::filled(tint(colour)));
    }
    if share < 100 {
        draw_icon(sketch, part, route)
    } else {
        sketch.label(Text::soft("moved"), Place::inside(part))
    }
}

fn note(sketch: &Sketch, frame: Frame, gateway: &Gateway, layout: &Layout) -> Note {
    let key = Some(layout.gateway.top_right().left(KEY_WIDTH * sketch.em));
    if frame.world.log.requests.is_empty() {
        return ("Users know only the gateway’s address.".into(), key);
    }
    let words = match frame.world.settings.tls {
        Tls::Pass => "No key, so no paths to read: all goes to the monolith.".into(),
        Tls::End => "TLS ends here: with the key, the gateway reads the path.".into(),
        Tls::Again => "The gateway decrypts, reads the path, and encrypts again.".into(),
        Tls::Off => {
            let old = gateway.total(Backend::Monolith);
            let all = count(frame.world.log.requests.len(), "request");
            return (
                format!("The monolith has answered {old} of {all}."),
                Some(layout.monolith.top_middle()),
            );
        }
    };
    (words, key)
}

fn draw_gateway(sketch: &mut Sketch, area: Area, has_key: bool) {
    let (name, key) =
        panel_title(sketch, area).split_right(if has_key { KEY_WIDTH * sketch.em } else { 0.0 });
    sketch.card(area, CARD_CORNER * sketch.em, Look::Plain);
    sketch.label(Text::name("Gateway"), Place::inside(name));
    if has_key {
        sketch.key(key.middle(), key.w, Token::Orange);
    }
}

fn draw_icon(sketch: &mut Sketch, area: Area, route: usize) {
    shop::draw_named_icon(
        sketch,
        area,
        ICONS[route],
        ROUTE_COLOURS[route],
        Some(Text::name(PART_NAMES[route]).small()),
    );
}

/// A dot, or a padlock for a request whose route cannot be seen.
fn draw_request(sketch: &mut Sketch, at: Point, colour: Option<Token>) {
    if let Some(colour) = colour {
        return traffic::draw_dot(sketch, at, colour);
    }
    let lock = Area::around(at, LOCK_WIDTH * sketch.em, LOCK_WIDTH * sketch.em);
    sketch.padlock(lock, Token::Orange, Shackle::Closed);
}

/// A route's lanes to the monolith and to its service, each as wide as its share of the requests.
fn draw_lanes(sketch: &mut Sketch, frame: Frame, layout: &Layout, route: usize, share: u64) {
    let row = layout.between.in_row(layout.cards[route]);
    let colour = ROUTE_COLOURS[route];
    let tls = frame.world.settings.tls;
    let widest = traffic::LANE_WIDTH * sketch.em;
    let (upper, lower) = row
        .split_bottom((row.h / 3.0).min(row.h - LEAST_SERVICE_LINES * (LINE_HEIGHT * sketch.em)));
    let service = upper.right_part(row.w * 0.62).left_part(row.w * 0.52);
    let straight = if route == REST { row } else { lower };
    let to_monolith = Path::through([straight.left_middle(), straight.right_middle()]);
    let to_service = traffic::sweep(row.left_middle(), service.left_middle());

    let lanes =
        [(Backend::Monolith, to_monolith, 100 - share), (Backend::Service, to_service, share)];
    for (backend, path, percent) in lanes {
        if percent > 0 {
            sketch.path(
                &path,
                Style::line(tint(colour), (widest * percent as f32 / 100.0).max(MEDIUM)),
            );
        }
        let is_readable = matches!(tls, Tls::Off | Tls::End);
        for (_, progress) in traffic::travelling(frame, lane(route, backend)) {
            draw_request(sketch, path.point_at(progress), is_readable.then_some(colour));
        }
    }

    if share > 0 {
        sketch.rect(service, CARD_CORNER * sketch.em, Style::filled(Token::Card));
        sketch.card(service, CARD_CORNER * sketch.em, Look::Tinted(colour));
        draw_icon(sketch, service, route);
        // The topmost service has the column's heading.
        if route == 0 || frame.world.settings.orders.is_zero() {
            let heading = service.in_row(panel_title(sketch, layout.gateway));
            sketch.label(Text::soft("services"), Place::at(heading.middle()));
        }
    }
}

/// A route's card in the gateway, with its slider.
fn draw_route(sketch: &mut Sketch, layout: &Layout, route: usize, share: u64) {
    let card = layout.cards[route];
    let colour = ROUTE_COLOURS[route];
    let outline = Style::filled(Token::Card).outlined(colour, MEDIUM);
    sketch.hit_area(card, nth(SubjectKind::Route, route), &format!("Route {}", ROUTES[route]));
    sketch.rect(card, CARD_CORNER * sketch.em, outline);
    if route == REST {
        return sketch.label(Text::name("all the rest").ink(colour), Place::inside(card));
    }
    let name = Text::name(ROUTES[route]).small().ink(colour);
    let name =
        if (1..100).contains(&share) { name.then(Text::soft(&format!("{share}%"))) } else { name };
    sketch.label(name, Place::aligned_in(card.row(0, 2), 0.5, 0.8));
    let track = layout.slider(route).flattened_to(SLIDER_HEIGHT * sketch.em);
    let share = share as f32 / 100.0;
    sketch.meter(track, share, colour);
    sketch.circle(track.point(share, 0.5), BADGE_RADIUS * sketch.em, outline);
}
