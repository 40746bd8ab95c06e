//! Draws each balancer's *housing*, a disc or a box in which `faces` shows its latest decision.
//!
//! The first balancer may have a standby machine below it. A pulsing heartbeat connects the two,
//! and a tag with the IP address marks the one that takes the requests.

use super::faces;
use super::lane::Lane;
use super::layout::Housing;
use crate::pool::{Pool, TAKEOVER};
use draw::motion::{between, lerp};
use draw::scene::Token;
use explainer::grouped;
use explainer::words::seconds;
use sim::SECOND;
use sketch::sizes::{BADGE_RADIUS, CARD_CORNER, MARK_ARM, MEDIUM, PILL_HEIGHT, THIN};
use sketch::{Area, Em, Look, Path, Place, Sketch, Style, Text, WIRE};

/// The address to which clients connect. It is from a range that is reserved for examples.
const ADDRESS: &str = "192.0.2.1";

pub fn name(pool: &Pool, balancer_id: usize) -> String {
    if pool.balancers.len() == 1 {
        "Balancer".into()
    } else {
        format!("Balancer {}", balancer_id + 1)
    }
}

pub fn draw(sketch: &mut Sketch, lane: &Lane) {
    for balancer_id in 0..lane.pool.balancers.len() {
        let housing = lane.housing_of(balancer_id);
        sketch.hit_area(
            housing.area,
            flow::Place::Gate(balancer_id).subject(),
            &name(lane.pool, balancer_id),
        );
        draw_name(sketch, lane, housing, balancer_id);
        if lane.pool.is_balancer_up(balancer_id, lane.now()) {
            draw_housing(sketch, housing, Style::filled(Token::Paper).outlined(WIRE, THIN));
            faces::draw(sketch, lane, balancer_id);
            draw_report_timer(sketch, lane, housing);
            draw_waiting(sketch, housing, lane.pool.balancers[balancer_id].queue.waiting());
        } else {
            draw_crashed(sketch, housing);
        }
    }
    if let Some(spare) = lane.spare_housing() {
        draw_spare(sketch, lane, spare);
        draw_address(sketch, lane.housing_of(0), spare);
    }
}

fn draw_name(sketch: &mut Sketch, lane: &Lane, housing: Housing, balancer_id: usize) {
    if housing.name.is_empty() {
        return;
    }
    let is_standby = lane.plan.standby.is_some_and(|standby| standby.area == housing.area);
    let name = if is_standby { "Standby".into() } else { name(lane.pool, balancer_id) };
    let is_layer_4 = lane.pool.settings.is_layer_4();
    let layer = if is_layer_4 { 4 } else { 7 };
    let with_layer = format!("{name}, layer {layer}");
    let longest = if is_layer_4 || lane.shown.layer { &with_layer } else { &name };
    sketch.label(
        Text::name(longest).or(&name).shrinking(),
        Place::inside(housing.name.padded(-sketch.space.medium, 0.0)),
    );
}

fn draw_housing(sketch: &mut Sketch, housing: Housing, style: Style) {
    if housing.is_disc() {
        sketch.circle(housing.area.middle(), housing.area.h / 2.0, style);
    } else {
        sketch.rect(housing.area, CARD_CORNER * sketch.em, style);
    }
}

/// The number of requests that wait for a server with a free connection, on the rim of the housing.
fn draw_waiting(sketch: &mut Sketch, housing: Housing, waiting: usize) {
    if waiting > 0 {
        let text =
            Text::tag(&format!("{} waiting", grouped(waiting as i64)), Look::Solid(Token::Ink));
        let rim = housing.area.bottom_part(PILL_HEIGHT * sketch.em);
        sketch.label(text.important(), Place::at(rim.middle()).or(Place::at(rim.left_middle())));
    }
}

fn draw_crashed(sketch: &mut Sketch, housing: Housing) {
    draw_housing(sketch, housing, Look::Down.style());
    sketch.cross(housing.area.middle(), housing.area.h / 6.0);
}

/// The time until the next load report, as the rim of a disc or a small ring in a panel's corner.
fn draw_report_timer(sketch: &mut Sketch, lane: &Lane, housing: Housing) {
    let Some(age) = lane.report_age() else { return };
    let left = 1.0 - between(age, 0, lane.pool.settings.report_interval.micros());
    if housing.is_disc() {
        sketch.timer_ring(housing.area.middle(), housing.area.h / 2.0, left, Token::Soft);
    } else {
        let corner = housing.area.inset(sketch.space.small);
        let radius = (BADGE_RADIUS * sketch.em).min(corner.h / 2.0);
        sketch.timer_ring(corner.top_left().moved(radius, radius), radius, left, Token::Ink);
    }
}

/// The machine without the address: it listens, counts the silence, or has crashed and been
/// replaced.
fn draw_spare(sketch: &mut Sketch, lane: &Lane, housing: Housing) {
    let pool = lane.pool;
    let area = housing.area;
    let is_silent = !pool.is_balancer_up(0, lane.now());
    let has_crashed = !is_silent && !pool.trail.balancer_crashes.is_empty();
    draw_name(sketch, lane, housing, 0);
    draw_heartbeat(sketch, lane, !is_silent && !has_crashed);
    if has_crashed {
        return draw_crashed(sketch, housing);
    }
    draw_housing(sketch, housing, Look::Ghost(Token::Soft).style());
    if is_silent {
        let left = pool.dead_until.saturating_sub(lane.now());
        let ring = area.fitted(1.0).scaled(0.8);
        sketch.timer_ring(ring.middle(), ring.h / 2.0, between(left, 0, TAKEOVER), Token::Orange);
        sketch.label(
            Text::name(&seconds(left)).scaled(1.5).shrinking(),
            Place::inside(ring.scaled(0.85)),
        );
    } else {
        sketch.label(Text::soft("stands by").or("waits"), Place::inside(area));
    }
}

/// The link between the two machines, which pulses once a second, or lies flat.
fn draw_heartbeat(sketch: &mut Sketch, lane: &Lane, is_beating: bool) {
    /// How far the link is from the left of the machines, as a share of their width.
    const INDENT: f32 = 0.08;
    /// How far from its top a disc's rim is at that place.
    const RIM: f32 = 0.23;
    const MAX_PULSE_WIDTH: Em = Em(1.4);
    /// The corners of the heartbeat's zigzag, as shares of its width and height.
    const PULSE: [(f32, f32); 6] =
        [(0.5, 0.0), (0.5, 0.33), (0.0, 0.42), (1.0, 0.58), (0.5, 0.67), (0.5, 1.0)];

    let upper = lane.plan.housings[0];
    let Some(lower) = lane.plan.standby else { return };
    let rim = if upper.is_disc() { RIM } else { 0.0 };
    let link = Area::between(upper.area.point(INDENT, 1.0 - rim), lower.area.point(INDENT, rim));
    if !is_beating {
        sketch.line(link.top_middle(), link.bottom_middle(), Style::line(WIRE, THIN).dashed());
        return sketch.cross(link.middle(), MARK_ARM * sketch.em);
    }

    let widest = MAX_PULSE_WIDTH * sketch.em;
    let width = lerp(widest, widest / 3.0, between(lane.now() % SECOND, 0, SECOND));
    sketch.path(
        &Path::in_area(link.padded(-width / 2.0, 0.0), &PULSE),
        Style::line(Token::Green, MEDIUM),
    );
    let end = link.middle().moved(-widest / 2.0, sketch.em);
    sketch.label(Text::soft("heartbeat").optional(), Place::ending_at(end).within(end.x));
}

/// The address is drawn at the corner of its machine that faces away from the other machine, or
/// else beside its name.
fn draw_address(sketch: &mut Sketch, housing: Housing, spare: Housing) {
    const HALF_OF_NAME: Em = Em(2.8);
    let em = sketch.em;
    let inner = housing.area.padded(0.0, PILL_HEIGHT * em / 2.0);
    let corner = if housing.area.y < spare.area.y { inner.top_left() } else { inner.bottom_left() };
    let beside_name =
        housing.name.bottom_middle().moved(HALF_OF_NAME * em, -(PILL_HEIGHT * em) / 2.0);
    let place = Place::ending_at(corner).within(corner.x).or(Place::starting_at(beside_name));
    sketch.label(
        Text::tag(ADDRESS, Look::Solid(Token::Ink)),
        place.or(Place::at(housing.area.bottom_middle())),
    );
}
