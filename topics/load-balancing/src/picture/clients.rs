//! Draws the left edge of a lane: the requests that are about to arrive, the users who send them,
//! and the requests that a balancer refuses.
//!
//! Users are drawn only where they matter, as with sessions. If there is room, each has a row with
//! its number, an icon and its cookie. Otherwise they are a pile of dots.

use super::faces::draw_cookie;
use super::lane::Lane;
use super::queues::FILL;
use super::wires::{QUIET, port_of};
use crate::pool::{Pool, User};
use crate::settings::Sessions;
use draw::motion::between;
use draw::pen::fade;
use draw::scene::{Ink, Token};
use explainer::grouped;
use flow::{Request, World};
use sim::{MS, Micros, SECOND};
use sketch::sizes::{DOT_RADIUS, HAIRLINE, ICON, MARK_ARM, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Path, Place, Point, Sketch, Style, Text, WIRE, hue};

/// Above this many requests a second, they are drawn as a stream.
pub const MOST_SINGLE_REQUESTS: u64 = 60;
const REFUSAL_SHOWN: Micros = 700 * MS;
const MAX_REQUEST_RADIUS: Em = Em(1.2);
const MAX_RADIUS_AMONG_USERS: Em = Em(0.75);
const MIN_USER_HEIGHT: Em = Em(1.05);
const MAX_USER_HEIGHT: Em = Em(3.0);

/// The requests that will arrive next. The picture shows them approaching the balancer.
pub struct Arriving {
    /// How long before its arrival a request comes into the picture.
    span: Micros,
    requests: Vec<Request>,
}

impl Arriving {
    pub fn of(world: &World<Pool>) -> Arriving {
        let rate = world.first().topic.settings.rate;
        let span = (2 * SECOND / rate.max(1)).clamp(120 * MS, 500 * MS);
        let most = if rate > MOST_SINGLE_REQUESTS { 0 } else { 10 };
        Arriving { span, requests: world.upcoming(span, most) }
    }
}

pub fn draw(sketch: &mut Sketch, lane: &Lane, arriving: &Arriving) {
    let area = lane.plan.clients;
    sketch.hit_area(area, flow::Place::Clients.subject(), "Clients");
    if has_single_users(sketch, lane) {
        for user in 0..user_count(lane) {
            draw_user(sketch, lane, user);
        }
    } else {
        let style = stream_style(sketch, lane.pool.settings.rate);
        for balancer_id in 0..lane.pool.balancers.len() {
            sketch.path(&path_to_balancer(sketch, lane, balancer_id), style);
        }
        draw_source(sketch, lane);
    }
    draw_arriving(sketch, lane, arriving);
    draw_refusals(sketch, lane);
}

/// Each request is a dot that fades in and moves towards its balancer. Its area is its work.
fn draw_arriving(sketch: &mut Sketch, lane: &Lane, arriving: &Arriving) {
    let area = lane.plan.clients;
    let track = lane.plan.server_places.first().map_or(0.0, |places| places.track.shorter_side());
    let limit = if lane.shown.users { MAX_RADIUS_AMONG_USERS } else { MAX_REQUEST_RADIUS };
    let largest = (FILL * track.min(area.w / 2.5) / 2.0).min(limit * sketch.em);
    for request in &arriving.requests {
        let radius = lane.radius_of(request.work, largest);
        let share = 1.0 - between(request.born, lane.now(), lane.now() + arriving.span);
        let at = path_to_balancer(sketch, lane, request.user.into()).point_at(share);
        let short_of_rim = if lane.shown.users { 0.0 } else { share * (radius + THIN) };
        let at = sketch.disc_inside(at.left(short_of_rim), radius);
        sketch.circle(at, radius, Style::filled(fade(Token::Soft.into(), 6.0 * share)));
    }
}

/// A thin wire for single requests, and for a stream a line that widens with each power of ten.
fn stream_style(sketch: &Sketch, rate: u64) -> Style {
    const WIDTH_PER_DECADE: Em = Em(0.45);
    const RATE_WITHOUT_WIDTH: f32 = 20.0;
    if rate <= MOST_SINGLE_REQUESTS {
        return Style::line(QUIET, THIN);
    }
    Style::line(WIRE, WIDTH_PER_DECADE * sketch.em * libm::log10f(rate as f32 / RATE_WITHOUT_WIDTH))
}

/// Names the requests, and shows their users as a crowd if these matter but are too many to draw
/// one by one.
fn draw_source(sketch: &mut Sketch, lane: &Lane) {
    let Sketch { em, space, .. } = *sketch;
    let area = lane.plan.clients;
    let (above, below) = area.split_top(source(lane).y - area.y);
    let (_, below_requests) = below.split_top(MAX_REQUEST_RADIUS * em + space.medium);
    let caption = Place::aligned_in(below_requests, 0.0, 0.0);
    if lane.shown.users {
        let users = user_count(lane);
        sketch.label(Text::soft(&format!("{} users", grouped(users as i64))).wrapping(), caption);
        let crowd = above.split_right(area.w / 3.0).0.split_bottom(space.medium).0;
        sketch.pile(crowd, users, users, DOT_RADIUS * em, WIRE);
    } else if lane.plan.housings.len() == 1 && lane.plan.standby.is_none() {
        sketch.label(Text::soft("requests").optional(), caption);
    }
}

/// Where requests begin if their users are not drawn: level with the middle of the balancers.
fn source(lane: &Lane) -> Point {
    const INDENT_PX: f32 = 8.0;
    let plan = lane.plan;
    let machines = plan
        .housings
        .iter()
        .chain(&plan.standby)
        .fold(plan.housings[0].area, |all, housing| all.union(housing.area));
    Point::new(plan.clients.x + INDENT_PX.min(plan.clients.w / 2.0), machines.middle().y)
}

/// The path of a user's requests to its balancer.
fn path_to_balancer(sketch: &Sketch, lane: &Lane, user_index: usize) -> Path {
    let inlet = lane.housing_of(lane.pool.balancer_of(user_index)).area.left_middle();
    let end =
        if lane.pool.settings.keeps_connections() { port_of(lane, user_index) } else { inlet };
    Path::at(start_of_requests(sketch, lane, user_index)).sweep_to(end)
}

pub fn user_count(lane: &Lane) -> usize {
    lane.pool.settings.users.max(lane.pool.users.len())
}

fn has_single_users(sketch: &Sketch, lane: &Lane) -> bool {
    lane.shown.users && lane.plan.clients.h / user_count(lane) as f32 >= MIN_USER_HEIGHT * sketch.em
}

/// The room of one user, and the columns in it.
struct UserPlaces {
    cell: Area,
    number: Area,
    figure: Area,
    /// Empty without sticky sessions.
    cookie: Area,
}

fn places_of(sketch: &Sketch, lane: &Lane, user_index: usize) -> UserPlaces {
    const DIGIT: Em = Em(0.65);
    let em = sketch.em;
    let row =
        lane.plan.clients.row(user_index, user_count(lane)).flattened_to(MAX_USER_HEIGHT * em);
    let cell = row.split_right(row.w / 5.0).0;
    let digits = if user_count(lane) < 10 { 1.0 } else { 2.0 };
    let (number, rest) = cell.split_left(digits * (DIGIT * em) + sketch.space.tiny);
    let size = (rest.w / 2.0).min(ICON * em);
    let (figure, rest) = rest.split_left(size.min(cell.h * 0.6));
    let has_cookie = lane.pool.settings.sessions == Sessions::Sticky;
    let cookie_width =
        if has_cookie { size.max(MIN_USER_HEIGHT * em) + sketch.space.tiny } else { 0.0 };
    UserPlaces { cell, number, figure, cookie: rest.left_part(cookie_width) }
}

/// Where a user's requests begin.
pub fn start_of_requests(sketch: &Sketch, lane: &Lane, user_index: usize) -> Point {
    if !has_single_users(sketch, lane) || user_index >= user_count(lane) {
        return source(lane);
    }
    let cookie = places_of(sketch, lane, user_index).cookie;
    cookie.right_middle().right(sketch.space.small)
}

fn draw_user(sketch: &mut Sketch, lane: &Lane, user_index: usize) {
    let pool = lane.pool;
    let state = pool.users.get(user_index).copied().unwrap_or_default();
    if !pool.settings.keeps_connections() {
        let is_latest = lane
            .decision(pool.balancer_of(user_index))
            .is_some_and(|decision| usize::from(decision.user) == user_index);
        let style =
            if is_latest { Style::line(Token::Ink, MEDIUM) } else { Style::line(QUIET, HAIRLINE) };
        sketch.path(&path_to_balancer(sketch, lane, user_index), style);
    }

    let UserPlaces { cell, number, figure, cookie } = places_of(sketch, lane, user_index);
    if pool.settings.has_local_sessions() || !lane.shown.sessions {
        sketch.label(Text::name(&(user_index + 1).to_string()).small(), Place::inside(number));
    }
    sketch.person(figure.middle(), figure.w, ink_of(pool, state));
    if !cookie.is_empty()
        && let Some(process) = state.session
    {
        draw_cookie(sketch, cookie.middle(), cookie.shorter_side() / 2.0, process.server);
    }
    let under =
        Area { y: figure.middle().y + figure.w / 2.0, h: (cell.h - figure.w) * 0.75, ..cell };
    draw_lost_logins(sketch, under, state.sessions_lost);
}

/// A user has the colour of the server that holds its session or its connection.
fn ink_of(pool: &Pool, user: User) -> Ink {
    let lasting_connection = if pool.settings.keeps_connections() { user.connection } else { None };
    match user.session.or(lasting_connection) {
        Some(process) if pool.is_running(&process) => hue(process.server).into(),
        _ => WIRE,
    }
}

/// One cross for each session that a user has lost, or a bar if the crosses do not fit.
fn draw_lost_logins(sketch: &mut Sketch, area: Area, lost: usize) {
    const MIN_STEP_PX: f32 = 4.0;
    let step = sketch.em.min(area.w / lost.max(1) as f32);
    if step < MIN_STEP_PX {
        return sketch.rect(area.flattened_to(THICK), THICK, Style::filled(Token::Red));
    }
    for index in 0..lost {
        sketch.cross(area.left_middle().right(step * (index as f32 + 0.5)), step.min(area.h) * 0.3);
    }
}

/// Requests that a balancer has just refused bounce off it.
fn draw_refusals(sketch: &mut Sketch, lane: &Lane) {
    const MOST: usize = 4;
    let recent =
        lane.system.hops.iter().rev().take_while(|hop| hop.at + REFUSAL_SHOWN > lane.now());
    // A hop that goes nowhere is a request that has ended there.
    let refusals =
        recent.filter(|hop| hop.from == hop.to && matches!(hop.to, flow::Place::Gate(_)));
    for (nth, hop) in refusals.take(MOST).enumerate() {
        let housing = lane.housing_of(lane.pool.balancer_of(hop.request.user.into()));
        let share = (nth + 1) as f32 / MOST as f32;
        let arm = MARK_ARM * sketch.em;
        let start = housing.area.left_middle().left(arm);
        let reach = (start.x - lane.plan.clients.x) * 0.7;

        // With a standby, the crosses stay low, because the address is drawn above the inlet.
        let rise = housing.area.h * if lane.plan.standby.is_some() { 0.2 } else { 0.42 };
        sketch.cross(sketch.disc_inside(start.left(share * reach).up(share * rise), arm), arm);
    }
}
