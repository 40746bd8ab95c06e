//! Draws the two clients: each as a person, with the results of its latest write and read beside
//! it. An arrow shows a request that waits for its answer, or an answer that has just been sent.
//!
//! If the servers form a ring, the clients are below it. If they are in rows, one client is above
//! the rows and one below.

use super::Frame;
use super::layout::{Arrangement, Layout};
use super::messages::message_line;
use super::network::CLEARANCE_PX;
use crate::World;
use crate::clients::{MAX_TRIES, value_name};
use crate::recent::HIGHLIGHT_DURATION;
use cluster::{CLIENTS, NodeId};
use draw::motion::{between, lerp};
use draw::scene::Token;
use sim::{MS, Micros};
use sketch::sizes::MARK_ARM;
use sketch::{Area, Curve, Em, Look, Place, Point, Sketch, Text};

/// How many of the latest writes and reads are searched for one client's requests.
const SEARCH_DEPTH: usize = 8;
/// How long the arrow of an acknowledgement stays after its arrival.
const ACK_LINGERS: Micros = 60 * MS;
/// A client of this size has room for both its latest write and its latest read beside it.
const MIN_SIZE_FOR_TWO_SUMMARIES: Em = Em(2.4);
const SUMMARY_LINE_HEIGHT: Em = Em(1.1);

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Outcome {
    Waiting,
    Right,
    /// A stale read, or an acknowledged write that was lost.
    Wrong,
}

impl Outcome {
    pub fn colour(self) -> Token {
        match self {
            Outcome::Waiting => Token::Soft,
            Outcome::Right => Token::Green,
            Outcome::Wrong => Token::Red,
        }
    }
}

/// A write or a read, as the picture shows it.
pub struct Request {
    pub sent: Micros,
    pub server: NodeId,
    /// The label on the request's arrow, such as “write v3”.
    label: String,
    answer: Option<Answer>,
    pub outcome: Outcome,
    /// When the client will send the request again.
    retry_at: Option<Micros>,
    /// The text beside the client, such as “v3: ack”.
    pub summary: String,
}

struct Answer {
    label: String,
    leaves: Micros,
    arrives: Micros,
    /// How long it is still drawn after its arrival.
    lingers: Micros,
}

/// A client's latest write and its latest read, the newer one first.
fn requests(world: &World, client: usize) -> Vec<Request> {
    match (latest_write(world, client), latest_read(world, client)) {
        (Some(write), Some(read)) if read.sent >= write.sent => vec![read, write],
        (write, read) => write.into_iter().chain(read).collect(),
    }
}

pub fn latest_request(world: &World, client: usize) -> Option<Request> {
    requests(world, client).into_iter().next()
}

fn latest_write(world: &World, client: usize) -> Option<Request> {
    let mut newest_first = world.record.writes.iter().enumerate().rev().take(SEARCH_DEPTH);
    let (position, write) = newest_first.find(|(_, write)| write.client == client)?;
    let value = position as u32 + 1;

    let delay = world.settings.mean_delay.micros();
    let ack = |leaves, arrives| {
        Some(Answer { label: format!("ack v{value}"), leaves, arrives, lingers: ACK_LINGERS })
    };
    let answer = match (write.answered, write.acknowledged) {
        (Some(arrived), _) => ack(arrived.saturating_sub(delay), arrived),
        (None, Some(left)) if world.now < left + delay => ack(left, left + delay),
        (None, _) => None,
    };

    let mut replaced = world.record.recent.replaced.iter();
    let is_lost = replaced.any(|old| old.was_committed && old.entry.value() == Some(value));
    let (outcome, result) = match write.answered {
        None => (Outcome::Waiting, waiting_text(world, write.sent)),
        Some(_) if is_lost => (Outcome::Wrong, "ack, but lost"),
        Some(_) => (Outcome::Right, "ack"),
    };

    let retry_after = world.settings.retry_after;
    let will_retry = !retry_after.is_zero() && write.answered.is_none() && write.tries < MAX_TRIES;
    let is_repeated = write.times_sent > 1;
    Some(Request {
        sent: write.sent,
        server: write.leader,
        label: if is_repeated { format!("v{value} again") } else { format!("write v{value}") },
        answer,
        outcome,
        retry_at: if will_retry { Some(write.waits_since + retry_after.micros()) } else { None },
        summary: format!("v{value}: {result}"),
    })
}

fn latest_read(world: &World, client: usize) -> Option<Request> {
    let mut newest_first = world.record.reads.iter().rev().take(SEARCH_DEPTH);
    let read = newest_first.find(|read| read.client == client)?;
    let value = value_name(read.value);

    let (outcome, summary) = match read.answered {
        None => (Outcome::Waiting, format!("read: {}", waiting_text(world, read.sent))),
        Some(_) if read.is_stale => (Outcome::Wrong, format!("read {value}: stale")),
        Some(_) => (Outcome::Right, format!("read {value}")),
    };
    let answer = read.answered.map(|at| Answer {
        label: format!("it is {value}"),
        leaves: at,
        arrives: at,
        lingers: HIGHLIGHT_DURATION,
    });
    Some(Request {
        sent: read.sent,
        server: read.server,
        label: "read".into(),
        answer,
        outcome,
        retry_at: None,
        summary,
    })
}

/// The result of an unanswered request. An answer usually takes as long as three messages, so it is
/// overdue after four.
fn waiting_text(world: &World, sent: Micros) -> &'static str {
    let is_overdue = world.now >= sent + 4 * world.settings.mean_delay.micros();
    if is_overdue { "no answer" } else { "waiting" }
}

/// The curve from a client to a server. It sets out straight up or down, so that it passes no other
/// server.
fn route(layout: &Layout, client: usize, server: NodeId) -> Curve {
    /// In the ring, it turns towards its server after this share of the height.
    const BEND: f32 = 0.75;
    let person = layout.clients[client];
    let start = person.middle();
    let end = layout.centre(server);
    let bend_y = match layout.arrangement {
        Arrangement::Ring => lerp(start.y, end.y, BEND).min(end.y + 2.0 * layout.radius),
        Arrangement::Rows => end.y,
    };
    let control = Point { y: bend_y, ..start };
    Curve {
        from: start.towards(control, person.h / 2.0 + CLEARANCE_PX),
        control,
        to: end.towards(control, layout.radius + CLEARANCE_PX),
    }
}

/// Draws the arrow of each client's latest request, or the arrow of its answer.
pub fn draw_requests(sketch: &mut Sketch, frame: &Frame) {
    if !frame.shown.clients {
        return;
    }
    let now = frame.world.now;
    // The places of labels, as shares of the route from the client to the server.
    let near_client = if frame.is_ring() { 0.16 } else { 0.3 };
    let near_server = 0.8;

    for client in 0..CLIENTS.len() {
        let Some(request) = latest_request(frame.world, client) else { continue };
        let route = route(&frame.layout, client, request.server);
        match request.answer {
            None => {
                sketch.curved_arrow(&route, 1.0, message_line(Token::Ink, 0.6).dashed());
                let tag = Text::tag(&request.label, Look::Solid(Token::Ink))
                    .or(request.label.trim_start_matches("write "));
                sketch.label(tag.important(), place_on(&route, near_client));
            }
            Some(answer) if now <= answer.arrives + answer.lingers => {
                let is_wrong = request.outcome == Outcome::Wrong;
                let colour = if is_wrong { Token::Red } else { Token::Green };
                sketch.curved_arrow(&route.reversed(), 1.0, message_line(colour, 0.8));
                let progress = between(now, answer.leaves, answer.arrives);
                let place = place_on(&route, lerp(near_server, near_client, progress));
                sketch.label(Text::tag(&answer.label, Look::Tinted(colour)).important(), place);
            }
            Some(_) => {}
        }
    }
}

/// A place for a label at this share of a route, or as near to it as there is room.
fn place_on(route: &Curve, share: f32) -> Place {
    const FALLBACK_OFFSETS: [f32; 8] = [0.12, 0.24, 0.36, 0.48, -0.1, -0.16, -0.3, -0.45];
    let at = |offset: f32| Place::at(route.at((share + offset).clamp(0.0, 0.9)));
    FALLBACK_OFFSETS.iter().fold(at(0.0), |place, offset| place.or(at(*offset)))
}

/// Draws the people. The second client appears with its first request.
pub fn draw(sketch: &mut Sketch, frame: &Frame) {
    if !frame.shown.clients {
        return;
    }
    for (client, status) in frame.world.record.client_status.iter().enumerate() {
        if client == 0 || status.is_some() {
            draw_client(sketch, frame, client);
        }
    }
}

/// The side of a point on which a text is written.
#[derive(Clone, Copy)]
enum Side {
    Left,
    Right,
}

impl Side {
    fn place(self, start: Point) -> Place {
        match self {
            Side::Left => Place::ending_at(start),
            Side::Right => Place::starting_at(start),
        }
    }

    fn offset(self, start: Point, distance: f32) -> Point {
        match self {
            Side::Left => start.left(distance),
            Side::Right => start.right(distance),
        }
    }
}

fn draw_client(sketch: &mut Sketch, frame: &Frame, client: usize) {
    let world = frame.world;
    let area = sketch.inside(frame.layout.clients[client]);
    let name = world.name(CLIENTS[client]);
    let requests = requests(world, client);
    sketch.hit_area(area, cluster::node(CLIENTS[client]), &name);
    draw_person(sketch, world, area, requests.iter().find_map(|request| request.retry_at));

    // In the ring, the two clients are side by side, and their texts face outwards.
    let side = if frame.is_ring() && client == 0 { Side::Left } else { Side::Right };
    let mut start = match side {
        Side::Left => area.left_middle().left(sketch.space.medium),
        Side::Right => area.right_middle().right(sketch.space.medium),
    };
    let has_room_for_two = frame.is_ring() && area.h >= MIN_SIZE_FOR_TWO_SUMMARIES * sketch.em;
    let summaries = if has_room_for_two { requests.len() } else { requests.len().min(1) };

    // In the ring, the summaries are below the name. In rows, they follow it on its line.
    let name = Text::name(&name).small();
    let step = if frame.is_ring() {
        let line_height = SUMMARY_LINE_HEIGHT * sketch.em;
        start = start.up(line_height * summaries as f32 / 2.0);
        Point::new(0.0, line_height)
    } else {
        Point::new(sketch.width_of(&name) + sketch.space.medium, 0.0)
    };
    sketch.label(name, side.place(start));
    for request in requests.iter().take(summaries) {
        start = start.moved(step.x, step.y);
        draw_summary(sketch, start, side, request);
    }
}

/// While a retry is due, the person is smaller, and a ring round it shows the time left.
fn draw_person(sketch: &mut Sketch, world: &World, area: Area, retry_at: Option<Micros>) {
    const SCALE_INSIDE_RING: f32 = 0.66;
    let mut size = area.h;
    if let Some(retry_at) = retry_at {
        let time_left = retry_at.saturating_sub(world.now) as f32;
        let share_left = time_left / world.settings.retry_after.micros().max(1) as f32;
        sketch.timer_ring(area.middle(), area.h / 2.0 + sketch.space.tiny, share_left, Token::Ink);
        size *= SCALE_INSIDE_RING;
    }
    sketch.person(area.middle(), size, Token::Soft);
    sketch.keep_clear(area);
}

/// Writes the result of a request, followed by a tick or a cross once it has one.
fn draw_summary(sketch: &mut Sketch, start: Point, side: Side, request: &Request) {
    let text = Text::new(&request.summary).small().ink(request.outcome.colour());
    let arm = MARK_ARM * sketch.em;
    let after_text = side.offset(start, sketch.width_of(&text) + sketch.space.small + arm);
    let mark = sketch.disc_inside(after_text, arm);

    sketch.label(text, side.place(start));
    match request.outcome {
        Outcome::Waiting => {}
        Outcome::Right => sketch.tick(mark, arm),
        Outcome::Wrong => sketch.cross(mark, arm),
    }
}
