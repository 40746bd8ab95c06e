//! The clients, their requests, and what they were told.

use super::Frame;
use super::flights::trace;
use super::layout::{Arrangement, Layout};
use super::network::CLEARANCE_PX;
use crate::World;
use crate::clients::{TRIES, value_name};
use crate::trail::DWELL;
use cluster::{CLIENTS, NodeId};
use draw::motion::{between, lerp};
use draw::scene::Token;
use sim::{MS, Micros};
use sketch::sizes::MARK_ARM;
use sketch::{Curve, Em, Look, Place, Point, Sketch, Text};

/// How many of the latest writes and reads are searched for those of one client.
const SEARCHED: usize = 8;
/// How long the line of an acknowledged write stays.
const OK_STAYS: Micros = 60 * MS;
/// A client of this size has room for its latest write and its latest read beside it.
const LEAST_SIZE_WITH_BOTH: Em = Em(2.4);
const SUMMARY_LINE: Em = Em(1.1);

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Outcome {
    Waiting,
    Right,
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

/// A write or a read, as its client sees it.
pub struct Request {
    pub sent: Micros,
    pub server: NodeId,
    asked: String,
    /// The answer, with the moments at which it leaves and arrives.
    answer: Option<(String, Micros, Micros)>,
    /// How long the answer is drawn after its arrival.
    stays: Micros,
    pub outcome: Outcome,
    /// When the client will send the request again.
    retry_at: Option<Micros>,
    pub summary: String,
}

/// What a client makes of having no answer yet. An answer usually takes as long as three messages.
fn silence(world: &World, sent: Micros) -> &'static str {
    if world.now < sent + 4 * world.settings.mean_delay.micros() { "waiting" } else { "no answer" }
}

fn latest_write(world: &World, client: usize) -> Option<Request> {
    let mut recent = world.record.writes.iter().enumerate().rev().take(SEARCHED);
    let (place, write) = recent.find(|(_, write)| write.client == client)?;
    let value = place + 1;
    let ok = format!("ack v{value}");
    let takes = world.settings.mean_delay.micros();
    let answer = match write.answered {
        Some(at) => Some((at.saturating_sub(takes), at)),
        None => write.acknowledged.filter(|at| at + takes > world.now).map(|at| (at, at + takes)),
    };
    let retries =
        !world.settings.retry_after.is_zero() && write.answered.is_none() && write.tries < TRIES;
    let mut overwritten = world.record.trail.replaced.iter().filter(|old| old.was_committed);
    let (outcome, result) = match write.answered {
        None => (Outcome::Waiting, silence(world, write.sent)),
        Some(_) if overwritten.any(|old| old.entry.value() == Some(value as u32)) => {
            (Outcome::Wrong, "ack, but lost")
        }
        Some(_) => (Outcome::Right, "ack"),
    };
    Some(Request {
        sent: write.sent,
        server: write.leader,
        asked: if write.times_sent > 1 {
            format!("v{value} again")
        } else {
            format!("write v{value}")
        },
        answer: answer.map(|(leaves, arrives)| (ok, leaves, arrives)),
        stays: OK_STAYS,
        outcome,
        retry_at: retries.then(|| write.waits_since + world.settings.retry_after.micros()),
        summary: format!("v{value}: {result}"),
    })
}

fn latest_read(world: &World, client: usize) -> Option<Request> {
    let read = world.record.reads.iter().rev().take(SEARCHED).find(|read| read.client == client)?;
    let value = value_name(read.value);
    let (outcome, summary) = match read.answered {
        None => (Outcome::Waiting, format!("read: {}", silence(world, read.sent))),
        Some(_) if read.is_old => (Outcome::Wrong, format!("read {value}: stale")),
        Some(_) => (Outcome::Right, format!("read {value}")),
    };
    let answer = read.answered.map(|at| (format!("it is {value}"), at, at));
    Some(Request {
        sent: read.sent,
        server: read.server,
        asked: "read".into(),
        answer,
        stays: DWELL,
        outcome,
        retry_at: None,
        summary,
    })
}

/// A client's latest write and its latest read, the newer one first.
pub fn requests(world: &World, client: usize) -> Vec<Request> {
    match (latest_write(world, client), latest_read(world, client)) {
        (Some(write), Some(read)) if read.sent >= write.sent => vec![read, write],
        (write, read) => write.into_iter().chain(read).collect(),
    }
}

/// The way from a client to a server. It sets out straight up or down, so that it passes no other
/// server.
fn route(layout: &Layout, client: usize, server: NodeId) -> Curve {
    /// In the ring, it turns towards its server after this share of the height.
    const BEND: f32 = 0.75;
    let person = layout.clients[client];
    let start = person.middle();
    let end = layout.centre(server);
    let y = match layout.arrangement {
        Arrangement::Ring => lerp(start.y, end.y, BEND).min(end.y + 2.0 * layout.radius),
        Arrangement::Rows => end.y,
    };
    let control = Point { y, ..start };
    let from = start.towards(control, person.h / 2.0 + CLEARANCE_PX);
    Curve { from, control, to: end.towards(control, layout.radius + CLEARANCE_PX) }
}

/// Draws each client's latest request, or its answer.
pub fn draw_requests(sketch: &mut Sketch, frame: &Frame) {
    /// The share of the way from the client at which an answer sets out.
    const NEAR_SERVER: f32 = 0.8;
    let now = frame.world.now;
    let near_client = if frame.layout.arrangement == Arrangement::Ring { 0.16 } else { 0.3 };
    for client in (0..CLIENTS.len()).filter(|_| frame.shown.clients) {
        let Some(request) = requests(frame.world, client).into_iter().next() else { continue };
        let route = route(&frame.layout, client, request.server);
        match request.answer {
            None => {
                sketch.curved_arrow(&route, 1.0, trace(Token::Ink, 0.6).dashed());
                sketch.label(
                    Text::tag(&request.asked, Look::Solid(Token::Ink))
                        .or(request.asked.trim_start_matches("write "))
                        .important(),
                    near(&route, near_client),
                );
            }
            Some((words, leaves, arrives)) if now <= arrives + request.stays => {
                let colour =
                    if request.outcome == Outcome::Wrong { Token::Red } else { Token::Green };
                sketch.curved_arrow(&route.reversed(), 1.0, trace(colour, 0.8));
                let share = lerp(NEAR_SERVER, near_client, between(now, leaves, arrives));
                sketch.label(
                    Text::tag(&words, Look::Tinted(colour)).important(),
                    near(&route, share),
                );
            }
            Some(_) => {}
        }
    }
}

/// On a route, as near to a share of it as there is room.
fn near(route: &Curve, share: f32) -> Place {
    const DETOURS: [f32; 8] = [0.12, 0.24, 0.36, 0.48, -0.1, -0.16, -0.3, -0.45];
    let at = |detour: f32| Place::at(route.at((share + detour).clamp(0.0, 0.9)));
    DETOURS.iter().fold(at(0.0), |place, detour| place.or(at(*detour)))
}

pub fn draw(sketch: &mut Sketch, frame: &Frame) {
    // The second client appears with its first request.
    let is_there = |client: &usize| {
        frame.shown.clients && (*client == 0 || frame.world.record.clients[*client].is_some())
    };
    for client in (0..CLIENTS.len()).filter(is_there) {
        draw_client(sketch, frame, client);
    }
}

fn draw_client(sketch: &mut Sketch, frame: &Frame, client: usize) {
    /// The size of a person within the ring of its timer, as a share of its size without one.
    const IN_TIMER: f32 = 0.66;
    let Frame { world, layout, .. } = frame;
    let area = sketch.inside(layout.clients[client]);
    let name = world.name(CLIENTS[client]);
    let requests = requests(world, client);
    sketch.hit_area(area, cluster::node(CLIENTS[client]), &name);
    let retry_at = requests.iter().find_map(|request| request.retry_at);
    if let Some(at) = retry_at {
        let left =
            at.saturating_sub(world.now) as f32 / world.settings.retry_after.micros().max(1) as f32;
        sketch.timer_ring(area.middle(), area.h / 2.0 + sketch.space.tiny, left, Token::Ink);
    }
    sketch.person(
        area.middle(),
        if retry_at.is_some() { IN_TIMER * area.h } else { area.h },
        Token::Soft,
    );
    sketch.keep_clear(area);

    let name = Text::name(&name).small();
    let line = SUMMARY_LINE * sketch.em;
    let mut direction = 1.0;
    let mut start = area.right_middle().right(sketch.space.medium);
    let mut summaries = requests.len().min(1);
    let step = match layout.arrangement {
        Arrangement::Rows => Point::new(sketch.width_of(&name) + sketch.space.medium, 0.0),
        // The words stand on the outer side, above each other.
        Arrangement::Ring => {
            if client == 0 {
                direction = -1.0;
                start = area.left_middle().left(sketch.space.medium);
            }
            if area.h >= LEAST_SIZE_WITH_BOTH * sketch.em {
                summaries = requests.len();
            }
            start = start.up(line * summaries as f32 / 2.0);
            Point::new(0.0, line)
        }
    };
    write_from(sketch, start, direction, name);
    for request in requests.iter().take(summaries) {
        start = start.moved(step.x, step.y);
        draw_summary(sketch, start, direction, request);
    }
}

/// `direction` is 1 to write to the right of `start`, and −1 to write to its left.
fn write_from(sketch: &mut Sketch, start: Point, direction: f32, text: Text) {
    sketch.label(
        text,
        if direction < 0.0 { Place::ending_at(start) } else { Place::starting_at(start) },
    );
}

/// Writes what a client was told, with a tick or a cross.
fn draw_summary(sketch: &mut Sketch, start: Point, direction: f32, request: &Request) {
    let colour = request.outcome.colour();
    let text = Text::new(&request.summary).small().ink(colour);
    let arm = MARK_ARM * sketch.em;
    let mark = sketch.disc_inside(
        start.right(direction * (sketch.width_of(&text) + sketch.space.small + arm)),
        arm,
    );
    write_from(sketch, start, direction, text);
    match request.outcome {
        Outcome::Waiting => {}
        Outcome::Right => sketch.tick(mark, arm),
        Outcome::Wrong => sketch.cross(mark, arm),
    }
}
