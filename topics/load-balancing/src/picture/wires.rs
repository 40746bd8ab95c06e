//! Draws the wires from the balancers to the servers. A wire is as wide as its server's share of
//! the requests, dashed if the server is out of rotation, and bold if it was chosen last.
//! Connections that stay open are drawn one by one instead.

use super::clients;
use super::lane::Lane;
use super::layout::Form;
use draw::scene::{Ink, Token};
use flow::Health;
use sketch::sizes::{MEDIUM, THICK, THIN};
use sketch::{Path, Point, Sketch, Style, faded, hue, tint};

/// Of the connections that stay open, only this many are drawn.
const MOST_CONNECTIONS: usize = 24;
/// The width of one server's connections, as a share of the balancer's height.
const BUNDLE_WIDTH: f32 = 0.09;
/// The width of all streams together, as a share of a track's height.
const ALL_STREAMS: f32 = 0.7;
pub const QUIET: Ink = Ink::with_alpha(Token::Soft, 70);

pub fn draw(sketch: &mut Sketch, lane: &Lane) {
    let pool = lane.pool;
    let has_rows = lane.plan.form == Form::Rows;
    if pool.settings.keeps_connections() && has_rows {
        return;
    }
    for (balancer_id, balancer) in pool.balancers.iter().enumerate() {
        // Columns share one rail, which would darken with every translucent line on it.
        let quiet = Style::line(if has_rows { QUIET } else { Token::Line.into() }, THIN);
        for server in 0..pool.servers.len() {
            let is_open = balancer.uses(server) && pool.is_balancer_up(balancer_id, lane.now());
            let open = if has_rows { stream(lane, server) } else { quiet };
            sketch.path(
                &to_server(lane, balancer_id, server),
                if is_open { open } else { quiet.dashed() },
            );
        }
    }

    for balancer_id in 0..pool.balancers.len() {
        let Some(decision) = lane.decision(balancer_id) else { continue };
        if lane.system.stations[decision.server].health != Health::Up {
            continue;
        }
        // Of two random choices, the one that lost gets a dashed line.
        if let Some((first, second)) = decision.pair {
            for drawn in [first, second] {
                if drawn != decision.server {
                    sketch.path(
                        &lane.route(balancer_id, drawn),
                        Style::line(hue(drawn), THIN).dashed(),
                    );
                }
            }
        }
        sketch.path(
            &to_server(lane, balancer_id, decision.server),
            Style::line(hue(decision.server), THICK),
        );
    }
}

/// The path from a balancer to the end of a server's queue.
fn to_server(lane: &Lane, balancer_id: usize, server: usize) -> Path {
    let route = lane.route(balancer_id, server);
    let goes_on = lane.plan.form == Form::Rows && !lane.pool.settings.sends_probes();
    if goes_on { route.line_to(lane.plan.server_places[server].card.left_middle()) } else { route }
}

/// A band whose width is the server's share of all requests.
fn stream(lane: &Lane, server: usize) -> Style {
    let stations = &lane.system.stations;
    let all: usize = stations.iter().map(|station| station.received + 1).sum();
    let share = (stations[server].received + 1) as f32 / all as f32;
    Style::line(
        tint(hue(server)),
        THIN + share * ALL_STREAMS * lane.plan.server_places[server].track.h,
    )
}

/// Each connection that stays open, as one line from its user through the balancer to its server.
pub fn draw_kept_connections(sketch: &mut Sketch, lane: &Lane) {
    if !lane.pool.settings.keeps_connections() {
        return;
    }
    for user in 0..lane.pool.users.len().min(MOST_CONNECTIONS) {
        let Some((server, path)) = kept_connection(sketch, lane, user) else { continue };
        let is_latest = lane
            .decision(lane.pool.balancer_of(user))
            .is_some_and(|decision| usize::from(decision.user) == user);
        let quiet = Style::line(faded(hue(server)), MEDIUM);
        sketch.path(&path, if is_latest { Style::line(hue(server), THICK) } else { quiet });
    }
}

/// Where a user's connection enters its balancer.
pub fn port_of(lane: &Lane, user: usize) -> Point {
    lane.housing_of(lane.pool.balancer_of(user)).area.point(0.14, 0.3 + 0.4 * share_of(lane, user))
}

/// The place of a user's connection among those that are drawn, from 0 to 1.
fn share_of(lane: &Lane, user: usize) -> f32 {
    ((user % MOST_CONNECTIONS) as f32 + 0.5)
        / clients::user_count(lane).min(MOST_CONNECTIONS) as f32
}

/// The server and the whole way of a user's connection, if it is open.
fn kept_connection(sketch: &Sketch, lane: &Lane, user: usize) -> Option<(usize, Path)> {
    let pool = lane.pool;
    let balancer_id = pool.balancer_of(user);
    let is_open = |process: &_| {
        pool.can_reach(balancer_id, process) && pool.is_balancer_up(balancer_id, lane.now())
    };
    let server = pool.users[user].connection.filter(is_open)?.server;

    let housing = lane.housing_of(balancer_id);
    let user_share = share_of(lane, user);
    let server_share = (server as f32 + 0.5) / pool.servers.len() as f32;
    let path =
        Path::at(clients::start_of_requests(sketch, lane, user)).sweep_to(port_of(lane, user));
    let path = match lane.plan.form {
        Form::Rows => {
            // The connections of one server run side by side.
            let places = &lane.plan.server_places[server];
            let way_out = housing.area.point(0.86, 0.28 + 0.44 * server_share);
            let shift =
                (user_share - 0.5) * (BUNDLE_WIDTH * housing.area.h).min(places.track.h / 2.0);
            path.sweep_to(way_out.down(shift))
                .sweep_to(places.entrance.down(shift))
                .line_to(places.card.left_middle().down(shift))
        }
        Form::Columns { .. } => path.sweep_to(housing.area.right_middle()),
    };
    Some((server, path))
}
