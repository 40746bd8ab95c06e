//! Draws how a server design works. The busy connections are lettered circles in a row, each with
//! its waiting messages below it, and the idle ones are dots at the right. At the bottom is either
//! a gear and a stack for each thread, or the one gear of the event loop.

use super::{Design, Job};
use crate::model::Ms;
use crate::model::server::Readiness;
use crate::picture::progress;
use crate::stage::server::{BUSY, Kind, letter};
use draw::scene::{Ink, Token};
use explainer::words::number;
use sketch::sizes::CELL_CORNER;
use sketch::{Area, Em, Key, Look, Path, Place, Point, Sketch, Style, Text, Track, hue};

/// How long the connections that a wakeup has checked stay marked.
const FLASH: Ms = 400;
const CHECKED: Ink = Ink::with_alpha(Token::Gold, 90);
const STACK: Look = Look::Tinted(Token::Orange);
/// `select` cannot watch more connections.
const MOST_SELECTED: u32 = 1_024;
/// The width of the busy connections, as a multiple of the idle ones.
const BUSY_TO_IDLE: f32 = 4.0;
const MIN_IDLE_WIDTH: Em = Em(4.0);
/// The side of a connection's square is at most this share of the height.
const SOCKET_SHARE: f32 = 0.27;
/// The radius of a connection or a gear, as a share of its square. The rest is for a mark or a ring
/// around it.
const RADIUS_SHARE: f32 = 0.41;
/// How the inboxes, the wires to the loop, the loop and the stacks share the height.
const INBOX_WEIGHT: f32 = 1.4;
const FUNNEL_WEIGHT: f32 = 0.9;
const LOOP_WEIGHT: f32 = 2.2;
const STACK_WEIGHT: f32 = 0.8;
const MAX_LOOP_HEIGHT: Em = Em(11.0);
const MAX_STACK_HEIGHT: Em = Em(4.0);
/// An envelope's width, as a share of its connection's square, and as a multiple of its height.
const ENVELOPE_SHARE: f32 = 0.6;
const ENVELOPE_ASPECT: f32 = 1.4;
/// The share of its seat's height that an envelope fills.
const ENVELOPE_FILL: f32 = 0.88;
/// The distance between idle connections, and how much less it is for each tenfold number.
const IDLE_PITCH: Em = Em(1.5);
const IDLE_PITCH_STEP: Em = Em(0.22);
/// The radius of an idle connection, as a share of that distance.
const IDLE_DOT_SHARE: f32 = 0.3;
/// The radius of a gear without its teeth, and of the ring around it, as multiples of the gear's.
const GEAR_BODY: f32 = 0.84;
const GEAR_RING: f32 = 1.18;
/// The size of a gear's letter, as a share of its radius, and at most as a multiple of ordinary
/// text.
const LETTER_TO_GEAR: f32 = 0.7;
const MAX_LETTER_SCALE: f32 = 1.55;
const TURNS_PER_MESSAGE: f32 = 0.2;
const AWAITED_RADIUS: Em = Em(0.85);
const MOST_AWAITED: usize = 3;

fn radius_in(square: Area) -> f32 {
    RADIUS_SHARE * square.shorter_side()
}

impl Design<'_> {
    pub(super) fn draw_mechanism(&self, sketch: &mut Sketch, area: Area) {
        let has_threads = self.kind == Kind::Threads;
        let [title, body] = area.rows(sketch.space.tiny, [sketch.lines(1), Track::rest()]);
        let tracks =
            [Track::share(BUSY_TO_IDLE), Track::rest().at_least(MIN_IDLE_WIDTH * sketch.em)];
        let [busy, idle] = body.columns(sketch.space.tiny, tracks);
        let side = (busy.w / f32::from(BUSY)).min(SOCKET_SHARE * body.h);
        let square = Track::fixed(side);
        let [middle, bottom] = if has_threads {
            [square, Track::share(STACK_WEIGHT).at_most(MAX_STACK_HEIGHT * sketch.em)]
        } else {
            [
                Track::share(FUNNEL_WEIGHT),
                Track::share(LOOP_WEIGHT).at_most(MAX_LOOP_HEIGHT * sketch.em),
            ]
        };

        let [sockets, inboxes, middle, bottom] =
            busy.rows(0.0, [square, Track::share(INBOX_WEIGHT), middle, bottom]);
        let [crowd, caption] =
            idle.in_row(sockets.union(inboxes)).rows(0.0, [Track::rest(), sketch.lines(1)]);
        let to_loop =
            |from: Point| Path::at(from).sweep_upright_to(bottom.middle().up(radius_in(bottom)));

        sketch.legend(title, vec![Key::words(Text::name(self.kind.name())), self.key()]);
        if has_threads {
            self.draw_idle(sketch, idle.in_row(middle.union(bottom)), Token::Orange);
        } else {
            self.mark_checked(sketch, sockets, crowd);
            sketch.wire(&to_loop(caption.bottom_middle()));
        }

        self.draw_idle(sketch, crowd, Token::Soft);
        let total = number(self.idle_count());
        sketch.label(
            Text::soft(&format!("{total} idle")).or(&total),
            Place::inside(caption.padded(-sketch.space.small, 0.0)),
        );
        for connection in 0..BUSY {
            let column = busy.column(connection.into(), BUSY.into()).narrowed_to(side);
            let socket = column.in_row(sockets);
            let end = if has_threads {
                column.in_row(middle).middle()
            } else {
                column.in_row(middle).top_middle()
            };
            sketch.wire(&Path::through([socket.middle(), end]));
            if has_threads {
                let job = self.jobs().find(|job| job.message.connection == connection);
                self.draw_thread(sketch, column.in_row(middle), job);
                let stack = column.in_row(bottom).narrowed_to(2.0 * radius_in(socket));
                sketch.rect(stack, CELL_CORNER * sketch.em, STACK.style());
            } else {
                sketch.wire(&to_loop(end));
            }

            sketch.circle(socket.middle(), radius_in(socket), Style::filled(Token::Card));
            sketch.node(
                socket.middle(),
                radius_in(socket),
                Look::Tinted(hue(connection.into())),
                &letter(connection),
                "",
            );
            self.draw_inbox(
                sketch,
                column.in_row(inboxes).narrowed_to(ENVELOPE_SHARE * side),
                connection,
            );
        }

        if !has_threads {
            self.draw_loop(sketch, bottom.fitted(1.0));
        }
    }

    /// The legend's entry: for a thread's stack, or for the mark on checked connections.
    fn key(&self) -> Key<'static> {
        if self.kind == Kind::Threads {
            return Key::square(Text::soft("stack").optional(), STACK.style());
        }
        let call = match self.server.readiness {
            Readiness::Scan if self.server.settings.connections > MOST_SELECTED => "poll",
            Readiness::Scan => "select",
            Readiness::ReadyList => "epoll",
        };
        Key::square(Text::soft(&format!("checked by {call}")).or(call), Style::filled(CHECKED))
    }

    /// Marks the connections that the latest wakeup has checked.
    fn mark_checked(&self, sketch: &mut Sketch, sockets: Area, crowd: Area) {
        let scans = self.server.readiness == Readiness::Scan;
        let latest = self.schedule.wakeups.iter().rfind(|wakeup| wakeup.at <= self.now);
        let Some(wakeup) = latest.filter(|wakeup| self.now < wakeup.at + FLASH) else { return };
        let mut mark =
            |area: Area| sketch.rect(area, CELL_CORNER * sketch.em, Style::filled(CHECKED));
        for connection in 0..BUSY {
            let is_from_here =
                |index: &u32| self.server.messages[*index as usize].connection == connection;
            if scans || wakeup.batch.iter().any(is_from_here) {
                mark(sockets.column(connection.into(), BUSY.into()).fitted(1.0));
            }
        }

        if scans {
            mark(crowd);
        }
    }

    fn idle_count(&self) -> usize {
        self.server.settings.connections as usize - usize::from(BUSY)
    }

    /// Dots for the idle connections, or for the threads that sleep for them.
    fn draw_idle(&self, sketch: &mut Sketch, area: Area, colour: Token) {
        let idle = self.idle_count();
        let pitch = (IDLE_PITCH * sketch.em
            - IDLE_PITCH_STEP * sketch.em * idle.max(1).ilog10() as f32)
            .min(area.h);
        let columns = ((area.w / pitch) as usize).min(idle).max(1);
        let rows = ((area.h / pitch) as usize).min(idle.div_ceil(columns));
        let seats = area.bottom_part(pitch * rows as f32).grid(columns, rows, 0.0);
        sketch.dots(seats.cells().take(idle).map(Area::middle), IDLE_DOT_SHARE * pitch, colour);
    }

    /// The messages that wait, the oldest at the bottom.
    fn draw_inbox(&self, sketch: &mut Sketch, area: Area, connection: u8) {
        let waiting: Vec<_> = self
            .arrived()
            .filter(|(message, handled)| {
                message.connection == connection && handled.began > self.now
            })
            .collect();
        let height = (area.h / waiting.len().max(2) as f32).min(area.w / ENVELOPE_ASPECT);
        for (index, (message, _)) in waiting.iter().enumerate() {
            let seat = area.bottom_part(height).moved(0.0, -height * index as f32);
            let colour = if message.call > 0 { Token::Red } else { hue(connection.into()) };
            sketch.envelope(seat.flattened_to(ENVELOPE_FILL * height), Look::Solid(colour), "");
        }
    }

    /// A gear: grey while the thread sleeps, turning while it works, and red while it is blocked.
    fn draw_thread(&self, sketch: &mut Sketch, square: Area, job: Option<Job>) {
        let centre = square.middle();
        let radius = radius_in(square);
        sketch.circle(centre, GEAR_BODY * radius, Style::filled(Token::Card));
        let Some(Job { message, handled, is_in_call }) = job else {
            return sketch.gear(centre, radius, 0.0, Look::Plain);
        };
        let scale = (LETTER_TO_GEAR * radius / sketch.em).min(MAX_LETTER_SCALE);
        let worked = handled.began + message.work;
        let look =
            Look::Solid(if is_in_call { Token::Red } else { hue(message.connection.into()) });
        sketch.gear(
            centre,
            radius,
            TURNS_PER_MESSAGE * progress(self.now, handled.began, worked),
            look,
        );
        if is_in_call {
            sketch.timer_ring(
                centre,
                GEAR_RING * radius,
                1.0 - progress(self.now, worked, handled.answered),
                Token::Red,
            );
        }

        sketch.label(
            Text::name(&letter(message.connection)).scaled(scale).ink(look.text()),
            Place::at(centre),
        );
    }

    /// The loop's one thread, with its state on the left and the calls that it awaits on the right.
    fn draw_loop(&self, sketch: &mut Sketch, square: Area) {
        let is_awaited = |job: &Job| job.is_in_call && self.awaits();
        let job = self.jobs().find(|job| !is_awaited(job));
        self.draw_thread(sketch, square, job);
        let state = match job {
            None => Text::soft("sleeps"),
            Some(Job { is_in_call: true, .. }) => Text::soft("blocked").ink(Token::Red).bold(),
            Some(_) => Text::soft("works"),
        };
        sketch.label(state, Place::left_of(square));

        let radius = AWAITED_RADIUS * sketch.em;
        let mut last = None;
        for Job { message, handled, .. } in self.jobs().filter(is_awaited).take(MOST_AWAITED) {
            let centre = last.unwrap_or(square).right_middle().right(sketch.space.medium + radius);
            let called = handled.began + message.work;
            sketch.timer_ring(
                centre,
                radius,
                1.0 - progress(self.now, called, called + message.call),
                Token::Red,
            );
            sketch.label(Text::name(&letter(message.connection)).small(), Place::at(centre));
            last = Some(Area::of_disc(centre, radius));
        }

        if let Some(ring) = last {
            sketch.label(Text::soft("awaited"), Place::right_of(ring));
        }
    }
}
