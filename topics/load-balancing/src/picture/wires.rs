//! The links from the balancers to the servers.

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
    for (gate, balancer) in pool.balancers.iter().enumerate() {
        // Columns share one rail, which would darken with every translucent line on it.
        let quiet = Style::line(if has_rows { QUIET } else { Token::Line.into() }, THIN);
        for server in 0..pool.servers.len() {
            let is_open = balancer.uses(server) && pool.is_balancer_up(gate, lane.now());
            let open = if has_rows { stream(lane, server) } else { quiet };
            sketch
                .path(&to_server(lane, gate, server), if is_open { open } else { quiet.dashed() });
        }
    }
    for gate in 0..pool.balancers.len() {
        let Some(decision) =
            lane.decision(gate).filter(|it| lane.system.stations[it.server].health == Health::Up)
        else {
            continue;
        };
        for rival in decision
            .pair
            .into_iter()
            .flat_map(<[usize; 2]>::from)
            .filter(|server| *server != decision.server)
        {
            sketch.path(&lane.route(gate, rival), Style::line(hue(rival), THIN).dashed());
        }
        sketch.path(
            &to_server(lane, gate, decision.server),
            Style::line(hue(decision.server), THICK),
        );
    }
}

/// The way from a balancer to the end of a server's queue.
fn to_server(lane: &Lane, gate: usize, server: usize) -> Path {
    let route = lane.route(gate, server);
    let goes_on = lane.plan.form == Form::Rows && !lane.pool.settings.sends_probes();
    if goes_on { route.line_to(lane.plan.seats[server].card.left_middle()) } else { route }
}

/// A band whose width is the server's share of all requests.
fn stream(lane: &Lane, server: usize) -> Style {
    let stations = &lane.system.stations;
    let all: usize = stations.iter().map(|station| station.received + 1).sum();
    let share = (stations[server].received + 1) as f32 / all as f32;
    Style::line(tint(hue(server)), THIN + share * ALL_STREAMS * lane.plan.seats[server].track.h)
}

/// Each connection that stays open, as one line from its user through the balancer to its server.
pub fn draw_kept_connections(sketch: &mut Sketch, lane: &Lane) {
    if !lane.pool.settings.keeps_connections() {
        return;
    }
    for user in 0..lane.pool.users.len().min(MOST_CONNECTIONS) {
        let Some((server, path)) = kept_connection(sketch, lane, user) else { continue };
        let is_latest =
            lane.decision(lane.pool.gate_of(user)).is_some_and(|it| usize::from(it.user) == user);
        let quiet = Style::line(faded(hue(server)), MEDIUM);
        sketch.path(&path, if is_latest { Style::line(hue(server), THICK) } else { quiet });
    }
}

/// Where a user's connection enters its balancer.
pub fn port_of(lane: &Lane, user: usize) -> Point {
    lane.dial_of(lane.pool.gate_of(user)).area.point(0.14, 0.3 + 0.4 * share_of(lane, user))
}

/// The place of a user's connection among those that are drawn, from 0 to 1.
fn share_of(lane: &Lane, user: usize) -> f32 {
    ((user % MOST_CONNECTIONS) as f32 + 0.5)
        / clients::user_count(lane).min(MOST_CONNECTIONS) as f32
}

/// The server and the whole way of a user's connection, if it is open.
fn kept_connection(sketch: &Sketch, lane: &Lane, user: usize) -> Option<(usize, Path)> {
    let pool = lane.pool;
    let gate = pool.gate_of(user);
    let is_open =
        |process: &_| pool.can_reach(gate, process) && pool.is_balancer_up(gate, lane.now());
    let server = pool.users[user].connection.filter(is_open)?.server;
    let dial = lane.dial_of(gate);
    let user_share = share_of(lane, user);
    let server_share = (server as f32 + 0.5) / pool.servers.len() as f32;
    let path = Path::at(clients::socket_of(sketch, lane, user)).sweep_to(port_of(lane, user));
    let path = match lane.plan.form {
        Form::Rows => {
            // The connections of one server run side by side.
            let seat = &lane.plan.seats[server];
            let way_out = dial.area.point(0.86, 0.28 + 0.44 * server_share);
            let shift = (user_share - 0.5) * (BUNDLE_WIDTH * dial.area.h).min(seat.track.h / 2.0);
            path.sweep_to(way_out.down(shift))
                .sweep_to(seat.entrance.down(shift))
                .line_to(seat.card.left_middle().down(shift))
        }
        Form::Columns { .. } => path.sweep_to(dial.area.right_middle()),
    };
    Some((server, path))
}
