//! The note: one sentence about what matters most at this moment, with a line to the place where it
//! happens.
//!
//! The user's latest action comes first. Otherwise each *finder* looks for one kind of event in a
//! lane (one policy's simulation), and the gravest event wins. If there is none, the note explains
//! the policy.

use super::lane::{Lane, letter};
use super::layout::Housing;
use super::queues;
use crate::fleet::Role;
use crate::health::probes_in_a_row;
use crate::policy::Family;
use crate::settings::{Action, HealthChecks, Sessions};
use draw::scene::Token;
use explainer::grouped;
use explainer::words::count;
use flow::{Health, RecentAction};
use sim::{Micros, SECOND};
use sketch::sizes::{HAIRLINE, THICK};
use sketch::{Area, Place, Point, Sketch, Style, Text};

/// How long the note stays with a takeover.
const TAKEOVER_NOTE_LASTS: Micros = 5 * SECOND;

/// The sentence, and the point at which its line ends.
type Note = (String, Point);
/// Looks for one kind of event in a lane.
type Finder = fn(&Lane) -> Option<Note>;

/// From the gravest event to the most ordinary.
const FINDERS: [Finder; 9] = [
    balancer_crash,
    ejection,
    broken_server,
    deploy,
    lost_session,
    unused_server,
    old_report,
    full_servers,
    jam,
];

pub fn draw(sketch: &mut Sketch, area: Area, lanes: &[Lane], recent: Option<RecentAction<Action>>) {
    // If both lanes have an event, the note is about the one in which it does more harm.
    let harm = |lane: &Lane| (lane.system.stats.given_up, lane.pool.longest_queue);
    let mut order: Vec<_> = lanes.iter().collect();
    if let [first, second] = order[..]
        && harm(second) > harm(first)
    {
        order.reverse();
    }
    let event = FINDERS.iter().find_map(|finder| order.iter().find_map(|lane| finder(lane)));
    let usual =
        event.or(lanes.first().map(policy)).map(|(words, target)| (Text::note(&words), target));
    let on_action = recent.and_then(|recent| action(lanes.first()?, &recent));
    let Some((text, target)) = on_action.or(usual) else { return };

    match lanes {
        [only] if target.x >= only.plan.titles.right() - HAIRLINE => {
            draw_by_margin(sketch, area, text, target)
        }
        _ => sketch.note(area, text, target),
    }
}

/// A note whose line runs down the right margin, so that it crosses no other server.
fn draw_by_margin(sketch: &mut Sketch, area: Area, text: Text, target: Point) {
    sketch.label_then(text, Place::aligned_in(area, 0.0, 0.0), move |sketch, used| {
        let Some(used) = used else { return };
        let start = used.bottom_left().down(THICK);
        let [corner, turn] = [start, target].map(|point| Point { x: area.right(), ..point });
        // These are two separate lines, so that a thumbnail's crop can leave out each of them.
        for end in [start, turn] {
            sketch.line(corner, end, Style::line(Token::Ink, HAIRLINE));
        }
        sketch.note_line(turn, target);
    });
}

/// A point on a balancer's rim that the note's line reaches without crossing it.
fn rim(lane: &Lane, housing: Housing) -> Point {
    const CLEAR_OF_HOUSING_PX: f32 = 5.0;
    if housing.is_disc() && lane.plan.housings.len() == 1 && lane.plan.standby.is_none() {
        housing
            .area
            .middle()
            .on_circle(housing.area.h / 2.0, if lane.plan.is_note_above { 0.13 } else { 0.34 })
    } else {
        housing.area.right_middle().right(CLEAR_OF_HOUSING_PX)
    }
}

fn action(lane: &Lane, recent: &RecentAction<Action>) -> Option<(Text, Point)> {
    let server = match recent.action {
        Action::CrashBalancer => return None,
        Action::Add => lane.pool.servers.len().checked_sub(1),
        Action::Deploy => lane.pool.draining,
        _ => recent.station(),
    };
    let target = match server.filter(|server| *server < lane.plan.server_places.len()) {
        Some(server) => queues::tail(lane, server),
        None => rim(lane, lane.housing_of(0)),
    };
    Some((recent.note(), target))
}

fn balancer_crash(lane: &Lane) -> Option<Note> {
    let pool = lane.pool;
    let crashed_at = *pool.trail.balancer_crashes.last()?;
    let Some(spare) = lane.spare_housing() else {
        return Some((
            "The balancer is down, and no standby takes its place.".into(),
            rim(lane, lane.housing_of(0)),
        ));
    };
    if lane.now() < pool.dead_until {
        return Some((
            "The standby hears no heartbeat. It waits 3 s to be sure, and requests are refused."
                .into(),
            rim(lane, spare),
        ));
    }
    let words = format!(
        "After {} s without a heartbeat, the standby has taken over the address.",
        (pool.dead_until - crashed_at) / SECOND
    );
    (lane.now() < pool.dead_until + TAKEOVER_NOTE_LASTS)
        .then(|| (words, rim(lane, lane.housing_of(0))))
}

/// A health check has taken a server out.
fn ejection(lane: &Lane) -> Option<Note> {
    let pool = lane.pool;
    let is_passive = !pool.settings.sends_probes();
    let is_out = |server: &usize| {
        let balancer = &pool.balancers[0];
        let has_failed = if is_passive {
            !balancer.upstream.peers[*server].is_down
        } else {
            pool.servers[*server].has_failed_probes
        };
        has_failed && balancer.weight(*server) == 0
    };
    let out: Vec<_> = (0..pool.servers.len()).filter(is_out).collect();
    let server = *out.first()?;

    let name = lane.system.station_name(server);
    let are_healthy = out.iter().all(|server| lane.system.stations[*server].health == Health::Up);
    let is_busy = are_healthy && !lane.system.stations[server].queue.is_empty();
    let words = if is_passive {
        format!(
            "{name} failed a request, so it is taken out for {} s.",
            pool.servers[server].spec.fail_timeout_s
        )
    } else if is_busy && out.len() > 1 {
        format!(
            "These {} servers are only busy, but their probes (hearts) wait too long.",
            out.len()
        )
    } else if is_busy {
        format!("{name} is only busy, but its probes wait too long. It is taken out.")
    } else {
        format!(
            "{name} failed {}, so it gets no more requests.",
            probes_in_a_row(pool.settings.fall)
        )
    };
    Some((words, queues::tail(lane, server)))
}

/// A server is broken, but still gets requests.
fn broken_server(lane: &Lane) -> Option<Note> {
    let pool = lane.pool;
    let stations = &lane.system.stations;
    let server = (0..stations.len())
        .find(|&server| stations[server].health != Health::Up && pool.balancers[0].uses(server))?;
    let letter = letter(server);
    let errors = count(pool.servers[server].errors, "error");
    let checks_connections =
        matches!(pool.settings.health_checks, HealthChecks::Passive | HealthChecks::Connect);
    let is_check_blind = checks_connections && stations[server].health == Health::Failing;

    let words = if is_check_blind {
        format!("Server {letter} answers with errors, but accepts connections. So it stays in use.")
    } else if pool.is_probed(server) {
        let probes = probes_in_a_row(pool.settings.fall);
        format!("Server {letter} is broken. It gets requests until it has failed {probes}.")
    } else {
        match pool.settings.policy.family() {
            Family::Fastest => format!(
                "Errors take no time, so server {letter} looks fastest. It has returned {errors}."
            ),
            Family::FewestOpen | Family::TwoDice | Family::FewestBytes | Family::FirstFree => {
                format!(
                    "Errors take no time, so server {letter} looks idle. It has returned {errors}."
                )
            }
            _ => format!(
                "Server {letter} is broken, but still gets its share. It has returned {errors}."
            ),
        }
    };
    Some((words, queues::tail(lane, server)))
}

fn deploy(lane: &Lane) -> Option<Note> {
    let pool = lane.pool;
    if let Some(server) = pool.draining {
        let end = if pool.settings.has_local_sessions() {
            "restarts and forgets its sessions"
        } else {
            "restarts"
        };
        let words = if lane.system.stations[server].health == Health::Up {
            format!("Server {} finishes its requests. Then it {end}.", letter(server))
        } else {
            format!("Server {} gets the new version, but stays broken.", letter(server))
        };
        return Some((words, lane.plan.server_places[server].entrance));
    }

    let has_store = lane.shown.sessions && !pool.settings.has_local_sessions();
    let words = "The servers have restarted, and every session is still in the store.";
    (has_store && pool.servers[0].deploys > 0).then(|| (words.into(), store_edge(lane)))
}

fn store_edge(lane: &Lane) -> Point {
    Point { x: lane.plan.titles.right(), ..lane.plan.store.middle() }
}

fn lost_session(lane: &Lane) -> Option<Note> {
    let lost = lane.pool.trail.lost_session?;
    let user = lost.user + 1;
    let from = letter(lost.from);
    let to = letter(lost.to);
    let places = &lane.plan.server_places[lost.to];
    let words = if lost.was_erased {
        format!(
            "User {user} had a session on server {from}, which forgot it. The user logged in \
             again on {to}."
        )
    } else {
        format!("User {user} was a stranger to server {to}, and had to log in again.")
    };
    Some((words, if lost.to == 0 { places.card.top_middle() } else { places.shelf.right_middle() }))
}

/// A server that was added after the clients had opened their lasting connections.
fn unused_server(lane: &Lane) -> Option<Note> {
    let pool = lane.pool;
    let stations = &lane.system.stations;
    let server =
        (pool.settings.servers..stations.len()).find(|server| stations[*server].received == 0)?;
    let words = format!("No connection leads to server {}, so it stays idle.", letter(server));
    pool.settings.keeps_connections().then(|| (words, lane.plan.server_places[server].entrance))
}

/// A server has far more open requests than its last load report said.
fn old_report(lane: &Lane) -> Option<Note> {
    let age = lane.report_age()?;
    let server = lane.pool.trail.jam?;
    let open = lane.system.stations[server].load();
    let reported = lane.pool.balancers[0].known[server].connections;
    if open as i64 <= reported + 2 {
        return None;
    }

    let name = letter(server);
    let then = count(reported.max(0) as usize, "open request");
    let seconds = (age + SECOND / 2) / SECOND;
    let now = grouped(open as i64);
    let words = format!(
        "Server {name} reported {then} {seconds} s ago, and is still judged by that. Now it has \
         {now}."
    );
    Some((words, queues::tail(lane, server)))
}

fn full_servers(lane: &Lane) -> Option<Note> {
    let balancer_id =
        lane.pool.balancers.iter().position(|balancer| balancer.queue.waiting() > 0)?;
    let words = "A server at its limit of connections gets no more. Requests wait in the balancer \
                 until one is free.";
    Some((words.into(), rim(lane, lane.housing_of(balancer_id))))
}

/// One server's queue is much longer than the others.
fn jam(lane: &Lane) -> Option<Note> {
    let server = lane.pool.trail.jam?;
    let stations = &lane.system.stations;
    let station = &stations[server];
    let large = 3 * lane.pool.settings.service_time.micros();
    let letter = letter(server);
    let has_large_job = matches!(station.jobs(), [Some(job)] if job.request.work > large);
    let place = if station.slow > 1 {
        format!("the slow server {letter}")
    } else if has_large_job {
        format!("server {letter} behind a large one")
    } else {
        format!("server {letter}")
    };

    let in_use = stations
        .iter()
        .zip(&lane.pool.servers)
        .filter(|(_, other)| other.spec.role == Role::Ordinary);
    let idle =
        match in_use.filter(|(other, _)| other.load() == 0 && other.health == Health::Up).count() {
            0 => String::new(),
            1 => ", while another server is idle".into(),
            idle => format!(", while {idle} servers are idle"),
        };
    let verb = if station.queue.len() == 1 { "waits" } else { "wait" };
    let words = format!("{} {verb} at {place}{idle}.", count(station.queue.len(), "request"));
    Some((words, queues::tail(lane, server)))
}

/// What the balancer does while nothing else happens.
fn policy(lane: &Lane) -> Note {
    let settings = &lane.pool.settings;
    if lane.pool.trail.balancer_crashes.is_empty()
        && let Some(spare) = lane.spare_housing()
    {
        return ("The standby waits while it hears a heartbeat.".into(), rim(lane, spare));
    }

    let words = if settings.keeps_connections() {
        "All requests of a user travel over one connection, which stays open."
    } else if settings.sessions == Sessions::Sticky {
        "Each user’s cookie names the server that holds the session."
    } else if settings.sends_probes() && settings.probe_interval.0 == 1 {
        "The balancer probes each server every second."
    } else if lane.pool.routes_by_path() {
        "Requests for /reports go to server A, and all others to the rest."
    } else if lane.shown.layer && settings.is_layer_4() {
        "Each request opens a new connection, which gets a new choice."
    } else if lane.shown.layer {
        "The balancer reads each request, and chooses a server for it."
    } else if lane.system.stations.iter().all(|station| station.queue.len() > 1) {
        let words = "The servers cannot keep up, so requests wait at every one.";
        return (words.into(), queues::tail(lane, 0));
    } else if lane.pool.servers.len() == 1 {
        "There is only one server, so it gets every request."
    } else {
        how_policy_chooses(lane)
    };
    (words.into(), rim(lane, lane.housing_of(0)))
}

fn how_policy_chooses(lane: &Lane) -> &'static str {
    let is_weighted = lane.pool.is_weighted();
    match lane.pool.settings.policy.family() {
        Family::Turns if is_weighted => {
            "A server gets as many turns as its weight, and they are spread out."
        }
        Family::Turns => "Round robin gives each server its turn, busy or not.",
        Family::FewestOpen if is_weighted => {
            "The server with the fewest open requests for its weight gets the next."
        }
        Family::FewestOpen => "The balancer counts open requests, and steers around busy servers.",
        Family::FirstFree => "The first server with a free slot gets the next request.",
        Family::Fastest => {
            "The server from which a response is expected soonest gets the next request."
        }
        Family::FewestBytes => {
            "The server that has lately sent the fewest bytes gets the next request."
        }
        Family::OneDie => "The server is picked at random, busy or not.",
        Family::TwoDice => "Of two random servers, the one with fewer open requests gets the next.",
        Family::HashTable => {
            "The same user always has the same hash, and so goes to the same server."
        }
        Family::HashRing => {
            "A user’s hash is a place on a ring, and the server there gets the request."
        }
    }
}
