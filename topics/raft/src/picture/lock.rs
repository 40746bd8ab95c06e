//! The lock, the two clients that want it, and the storage that it protects, from left to right.

use super::network::CLEARANCE_PX;
use super::note::Target;
use super::{Form, Frame, clients, redlock};
use crate::World;
use crate::lock::{Outcome, Request, SESSION_TIMEOUT, queue};
use crate::record::leader;
use cluster::CLIENTS;
use draw::scene::Token;
use sketch::sizes::{BADGE_RADIUS, LINE_HEIGHT, MARK_ARM, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, WIRE};

/// The colours of the clients differ from those of the first terms.
pub const CLIENT_COLOURS: [Token; 2] = [sketch::hue(2), sketch::hue(3)];
/// In less height, a client's name and belief share one line.
const LOWEST_WITH_TWO_LINES: Em = Em(13.0);
const LARGEST_CLIENT_RADIUS: Em = Em(2.6);
/// The width of the wall that checks tokens.
const FENCE_WIDTH: Em = Em(0.3);

#[derive(Clone, Copy)]
pub enum LockPart {
    Lock,
    Client(usize),
    Storage,
}

struct Places {
    lock: Area,
    clients: [Point; 2],
    client_radius: f32,
    storage: Area,
    /// How many lines the words of a client take.
    caption_lines: usize,
}

impl Places {
    fn new(sketch: &Sketch, area: Area) -> Places {
        /// The height of the lock and the storage is at most these shares of the area's height and
        /// width.
        const SIGN_OF_HEIGHT: f32 = 0.42;
        const SIGN_OF_WIDTH: f32 = 0.13;
        const LOCK_ASPECT: f32 = 0.85;
        const STORAGE_ASPECT: f32 = 0.95;
        let [lock, _claims, clients, _writes, storage] =
            area.columns(0.0, [18.0, 23.0, 10.0, 27.0, 22.0].map(Track::share));
        let caption_lines = if area.h >= LOWEST_WITH_TWO_LINES * sketch.em { 2 } else { 1 };
        let caption = sketch.lines(caption_lines);
        let client =
            Track::share(2.0).at_most(clients.w.min(2.0 * (LARGEST_CLIENT_RADIUS * sketch.em)));
        let between = Track::share(0.7).at_most(clients.w);
        let [_, first, _, second, _] =
            clients.rows(0.0, [caption, client, between, client, caption]);
        let size = (area.h * SIGN_OF_HEIGHT).min(area.w * SIGN_OF_WIDTH);
        let sign = |column: Area, aspect: f32| {
            Area::around(column.middle().up(sketch.space.medium), aspect * size, size)
        };
        Places {
            lock: sign(lock, LOCK_ASPECT),
            clients: [first.middle(), second.middle()],
            client_radius: first.h / 2.0,
            storage: sign(storage, STORAGE_ASPECT),
            caption_lines,
        }
    }

    /// The point at which a line from elsewhere meets a client.
    fn edge_of(&self, client: usize, elsewhere: Point) -> Point {
        self.clients[client].towards(elsewhere, self.client_radius + CLEARANCE_PX)
    }
}

/// Draws the lock with its clients. Returns the point at which the note's line ends, if the note is
/// about them.
pub fn draw(sketch: &mut Sketch, frame: &Frame, target: Target) -> Option<Point> {
    let world = frame.world;
    let places = Places::new(sketch, frame.layout.lock?);
    let queue = queue(&world.record.committed);
    draw_lock(sketch, places.lock, queue.first());
    draw_storage(sketch, frame, places.storage);
    let mut captions = [Point::default(); 2];
    for (client, caption) in captions.iter_mut().enumerate() {
        *caption = draw_client(sketch, world, &places, client);
        draw_claim(sketch, frame, &places, client, &queue);
        draw_write(sketch, frame, &places, client);
    }
    let Target::Lock(part) = target else { return None };
    Some(match part {
        LockPart::Lock => places.lock.top_middle().up(CLEARANCE_PX),
        LockPart::Client(client) => captions[client].left(sketch.space.medium),
        LockPart::Storage => places.storage.top_middle().up(CLEARANCE_PX),
    })
}

/// What a client has to show for its request.
fn receipt(frame: &Frame, noun: &str, number: u32) -> String {
    match frame.shown.form {
        Form::Redlock => format!("value {}", redlock::random_value(number)),
        _ => format!("{noun} {number}"),
    }
}

/// A padlock, which is open while nobody holds it.
fn draw_lock(sketch: &mut Sketch, area: Area, holder: Option<&Request>) {
    let look = holder.map_or(Look::Plain, |holder| Look::Solid(CLIENT_COLOURS[holder.client]));
    let body = area.bottom_part(0.58 * area.h);
    let radius = 0.29 * area.w;
    let bow = Area::of_disc(area.top_middle().down(radius + 2.0), radius);
    let right_end = if holder.is_some() { body.y } else { bow.middle().y - 1.0 };
    let shackle = Path::at(Point::new(bow.x, body.y))
        .arc(bow, -0.25, 0.25)
        .line_to(Point::new(bow.right(), right_end));
    sketch.path(&shackle, Style::line(Token::Soft, 0.1 * area.w));
    sketch.rect(body, 0.14 * area.w, look.style());
    let keyhole = body.point(0.5, 0.42);
    sketch.circle(keyhole, 0.09 * area.w, Style::filled(look.text()));
    sketch.line(keyhole, body.point(0.5, 0.72), Style::line(look.text(), 0.07 * area.w));

    let state = match holder {
        Some(holder) => {
            let name = format!("client {}", holder.client + 1);
            Text::soft(&format!("held by {name}")).or(&name)
        }
        None => Text::soft("free"),
    };
    write_caption(sketch, area, "Lock", state);
}

/// A name and a state, which stay centred under their thing.
fn write_caption(sketch: &mut Sketch, thing: Area, name: &str, state: Text) {
    let to_edge = thing.middle().x.min(sketch.frame().w - thing.middle().x);
    sketch.label(
        Text::name(name).small().over(state),
        Place::below(thing).within(2.0 * to_edge + sketch.em),
    );
}

fn draw_storage(sketch: &mut Sketch, frame: &Frame, area: Area) {
    let world = frame.world;
    let lock = &world.record.lock;
    let look =
        lock.stored.map_or(Look::Plain, |stored| Look::Tinted(CLIENT_COLOURS[stored.client]));
    sketch.database(area, look, "");
    if let Some(stored) = lock.stored {
        sketch.person(area.point(0.5, 0.62), area.h * 0.42, CLIENT_COLOURS[stored.client]);
    }
    let data =
        lock.stored.map_or("empty".into(), |stored| format!("client {}’s data", stored.client + 1));
    write_caption(sketch, area, "Storage", Text::soft(&data));
    if !world.settings.fencing {
        return;
    }
    let width = FENCE_WIDTH * sketch.em;
    let fence = area.top_left().left(width + CLEARANCE_PX);
    sketch.line(fence, fence.down(area.h), Style::line(Token::Ink, width));
    if lock.highest_token > 0 {
        // It ends before the middle, where a note's line comes down.
        let end = area.top_middle().up(LINE_HEIGHT * sketch.em / 2.0 + sketch.space.tiny);
        let rule = match frame.shown.form {
            Form::Redlock => format!("only {}", redlock::random_value(lock.highest_token)),
            _ => format!("token ≥ {}", lock.highest_token),
        };
        sketch.label(Text::name(&rule).small(), Place::left_of(end));
    }
}

/// Returns the left end of the client's words.
fn draw_client(sketch: &mut Sketch, world: &World, places: &Places, client: usize) -> Point {
    /// The height of a person, in radii of its session's ring.
    const PERSON_IN_RING: f32 = 1.1;
    const PERSON_ALONE: f32 = 1.6;
    let lock = &world.record.lock;
    let session = &lock.sessions[client];
    let centre = places.clients[client];
    let radius = places.client_radius;
    let colour = CLIENT_COLOURS[client];
    let area = Area::of_disc(centre, radius);
    let name = world.name(CLIENTS[client]);
    sketch.hit_area(area, cluster::node(CLIENTS[client]), &name);
    if session.is_open {
        // Only a leader counts a session's time, and a new leader begins afresh.
        let is_counted = leader(world).is_some_and(|(_, leader)| leader.term == lock.term);
        let silent = if is_counted { world.now.saturating_sub(session.renewed) } else { 0 };
        sketch.timer_ring(centre, radius, 1.0 - silent as f32 / SESSION_TIMEOUT as f32, colour);
    }
    sketch.person(
        centre,
        radius * if session.is_open { PERSON_IN_RING } else { PERSON_ALONE },
        colour,
    );
    let is_paused = session.stalled_until > world.now;
    if is_paused {
        sketch.pause_badge(area.point(0.9, 0.22), BADGE_RADIUS * sketch.em);
    }

    let belief = match session.token {
        Some(_) => "“I hold the lock”".into(),
        None if session.is_open => "waits".into(),
        None => clients::requests(world, client)
            .into_iter()
            .next()
            .map(|it| it.summary)
            .unwrap_or_default(),
    };
    let title = Text::name(&[name.as_str(), if is_paused { ", paused" } else { "" }].concat())
        .or(&name)
        .small();
    let belief = Text::new(&belief).small();
    let caption = if places.caption_lines > 1 { title.over(belief) } else { title.then(belief) };
    // The first client has its words above it, and the second below.
    let distance = radius + LINE_HEIGHT * sketch.em * places.caption_lines as f32 / 2.0;
    let middle = if client == 0 { centre.up(distance) } else { centre.down(distance) };
    let left_end = middle.left(sketch.width_of(&caption) / 2.0);
    sketch.label(caption, Place::at(middle));
    left_end
}

/// The line between the lock and a client: solid for the holder, dashed for one that waits, and
/// broken for one that only believes that it holds the lock.
fn draw_claim(
    sketch: &mut Sketch,
    frame: &Frame,
    places: &Places,
    client: usize,
    queue: &[Request],
) {
    let colour = CLIENT_COLOURS[client];
    let from = places.lock.point(1.0, if client == 0 { 0.58 } else { 0.84 }).right(CLEARANCE_PX);
    let to = places.edge_of(client, from);
    let place = queue.iter().position(|request| request.client == client);
    let (noun, number, look) = match (place, frame.world.record.lock.sessions[client].token) {
        (Some(0), _) => {
            sketch.line(from, to, Style::line(colour, THICK));
            ("token", queue[0].token, Look::Solid(colour))
        }
        (Some(place), _) => {
            sketch.line(from, to, Style::line(colour, THIN).dashed());
            ("entry", queue[place].token, Look::Ghost(colour))
        }
        (None, Some(token)) => {
            sketch.line(from.along(to, 0.14), to, Style::line(WIRE, THIN).dashed());
            sketch.cross(from.along(to, 0.1), MARK_ARM * sketch.em);
            ("token", token, Look::Tinted(colour))
        }
        (None, None) => return,
    };
    sketch.label(Text::tag(&receipt(frame, noun, number), look), Place::at(from.along(to, 0.58)));
}

/// A client's last write to the storage, and whether it got in.
fn draw_write(sketch: &mut Sketch, frame: &Frame, places: &Places, client: usize) {
    /// The middle and the greatest width of the write's words, as shares of its way.
    const WORDS_AT: f32 = 0.38;
    const WORDS_WIDTH: f32 = 0.76;
    let colour = CLIENT_COLOURS[client];
    let door = places.storage.point(0.0, if client == 0 { 0.36 } else { 0.76 }).left(CLEARANCE_PX);
    let from = places.edge_of(client, door);
    let before_fence = door.towards(from, sketch.em);
    let Some(write) = frame.world.record.lock.writes[client] else {
        return sketch.line(from, before_fence, Style::line(Token::Line, THIN));
    };
    match write.outcome {
        Outcome::Taken => sketch.arrow(from, door, Style::line(colour, MEDIUM)),
        Outcome::Overwrites => sketch.arrow(from, door, Style::line(Token::Red, THICK)),
        Outcome::Refused => {
            let arm = MARK_ARM * sketch.em;
            sketch.line(from, before_fence.towards(from, 2.0 * arm), Style::line(colour, MEDIUM));
            sketch.cross(before_fence, arm);
        }
    }
    let token = receipt(frame, "token", write.token);
    let short = if frame.shown.form == Form::Redlock { "write" } else { &token };
    let tag = Text::tag(&format!("write, {token}"), Look::Solid(colour)).or(short);
    sketch.label(
        tag,
        Place::at(from.along(door, WORDS_AT)).within(WORDS_WIDTH * from.distance_to(door)),
    );
}
