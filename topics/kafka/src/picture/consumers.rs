//! Draws the consumers in a panel, one above the other. Each is a gear that turns as it works, with
//! the present record in its hub, a caption with its name and status, and a ring for each timer
//! that is running out. A `Seat` is the place of one consumer.

use super::{Extra, Form, Picture};
use crate::names::colour_of;
use crate::settings::Action;
use crate::subjects;
use crate::system::MAX_CONSUMERS;
use crate::system::consumer::Consumer;
use crate::system::inspect::MemberView;
use crate::types::{FetchedRecord, Phase};
use draw::motion::between;
use draw::scene::{Ink, Token};
use sim::{Micros, SECOND};
use sketch::sizes::{CARD_CORNER, HAIRLINE, LINE_HEIGHT, PILL_HEIGHT, THIN};
use sketch::{Area, Em, Look, Place, Point, Size, Sketch, Style, Text};

const LARGEST_GEAR: Em = Em(5.2);
/// From this height of a seat on, the name is below the gear. Otherwise it is on its left.
const TALL_SEAT: Em = Em(3.4);
/// Below this height of a seat, consumers are packed into several columns, without names and wires.
const MIN_SEAT_HEIGHT: Em = Em(1.15);
/// The share of a low seat's width that its name gets.
const NAME_SHARE: f32 = 0.54;
/// About the height of the heading above the seats and the button below them.
const PANEL_ENDS: Em = Em(4.0);
/// The radius inside a timer's ring, as a share of the ring's.
const INSIDE_RING: f32 = 0.76;
/// The size of an idle consumer's gear, as a share of a busy one's.
const IDLE_SCALE: f32 = 0.6;
/// The size of a dead member and of its successor, which share a seat, as a share of the seat's.
const SHARED_SCALE: f32 = 0.64;
/// A gear turns by one tooth for each record.
const TURN_PER_RECORD: f32 = 0.1;

/// Where a consumer's gear and caption are drawn.
pub struct Seat {
    centre: Point,
    /// It includes the room for a ring.
    radius: f32,
    /// `None` if there are too many consumers for captions.
    caption: Option<Area>,
}

impl Seat {
    /// A seat in `area` with the gear above the caption. `largest` limits the gear's diameter.
    pub fn over_name(sketch: &Sketch, area: Area, largest: Em) -> Seat {
        let line = LINE_HEIGHT * sketch.em;
        let largest = (largest * sketch.em).min(0.7 * area.w);
        let caption_height = if area.h >= 0.8 * largest + 2.0 * line { 2.0 * line } else { line };
        let size = (area.h - caption_height).min(largest).max(0.0);
        let (gear, caption) = area.flattened_to(size + caption_height).split_top(size);
        Seat { centre: gear.middle(), radius: size / 2.0, caption: Some(caption) }
    }

    pub fn top(&self) -> Point {
        self.centre.up(self.radius)
    }

    /// The right edge of the gear.
    pub fn flank(&self) -> Point {
        self.centre.right(0.85 * self.radius)
    }

    /// Where a wire from a log arrives. All of them share one arrowhead.
    pub fn socket(&self) -> Option<Point> {
        let has_wires = self.caption.is_some();
        if has_wires { Some(self.centre.right(self.radius)) } else { None }
    }

    /// Where the wire from the coordinator arrives.
    pub fn left_socket(&self) -> Option<Point> {
        let caption = self.caption?;
        let is_caption_below = caption.y > self.centre.y;
        Some(if is_caption_below { self.centre.left(self.radius) } else { caption.left_middle() })
    }
}

/// A timeout of a consumer, which is drawn as a ring around its gear.
struct Timer {
    name: &'static str,
    remaining: Micros,
    length: Micros,
    colour: Token,
}

impl Timer {
    /// Draws the ring, and returns the text for the consumer's caption.
    fn draw(&self, sketch: &mut Sketch, centre: Point, radius: f32) -> Text {
        sketch.timer_ring(centre, radius, between(self.remaining, 0, self.length), self.colour);
        let seconds = format!("{} s", self.remaining.div_ceil(SECOND));
        Text::soft(&format!("{} {seconds}", self.name)).or(&seconds).ink(self.colour)
    }
}

impl Picture<'_> {
    /// Draws the panel, with a button that adds a consumer. Returns the room for the seats.
    pub(super) fn draw_panel(&self, sketch: &mut Sketch, area: Area) -> Area {
        if sketch.size == Size::Phone {
            return area;
        }
        let ground = Style::filled(Ink::with_alpha(Token::Wash, 90)).outlined(Token::Line, THIN);
        sketch.rect(area, CARD_CORNER * sketch.em, ground);
        let area = area.inset(sketch.space.tiny);
        if !self.shows(Extra::Coordinator) || self.world.consumers().len() >= MAX_CONSUMERS {
            return area;
        }

        let (seats, foot) = area.split_bottom(PILL_HEIGHT * sketch.em + sketch.space.small);
        if sketch.has_buttons {
            let button = foot.top_part(PILL_HEIGHT * sketch.em).narrowed_to(area.w / 2.0);
            sketch.rect(button, button.h, Style::line(Token::Soft, HAIRLINE).dashed());
            sketch.label(Text::soft("+ add").or("+"), Place::inside(button));
            sketch.action_button(button, "A consumer joins", &Action::Join);
        }
        seats
    }

    /// The width that the seats need for names that the user has chosen, up to about `most`.
    pub(super) fn seats_width(&self, sketch: &Sketch, most: f32, height: f32) -> f32 {
        let height = height - PANEL_ENDS * sketch.em;
        let is_tall = height >= TALL_SEAT * sketch.em * self.world.consumers().len() as f32;
        let share = if is_tall { 1.0 } else { NAME_SHARE };
        self.custom_names_width(sketch, most * share) / share + sketch.space.medium
    }

    pub(super) fn seats(&self, sketch: &Sketch, area: Area) -> Vec<Seat> {
        let count = self.world.consumers().len();
        let height = area.h / count.max(1) as f32;
        let crowd = area.packed(count, 1.0, 0.0);
        let seat = |index| {
            let row = area.row(index, count);
            let (gear, caption) = if height < MIN_SEAT_HEIGHT * sketch.em {
                (crowd.cell(index), None)
            } else if height < TALL_SEAT * sketch.em {
                let (caption, gear) = row.split_left(NAME_SHARE * row.w);
                (gear.left_part(0.85 * gear.w), Some(caption))
            } else {
                return Seat::over_name(sketch, row, LARGEST_GEAR);
            };
            Seat { centre: gear.middle(), radius: gear.shorter_side() / 2.0, caption }
        };
        (0..count).map(seat).collect()
    }

    pub(super) fn draw_consumers(&self, sketch: &mut Sketch, seats: &[Seat]) {
        for (who, seat) in self.world.consumers().iter().zip(seats) {
            self.draw_consumer(sketch, who, seat);
        }
    }

    pub(super) fn draw_consumer(&self, sketch: &mut Sketch, who: &Consumer, seat: &Seat) {
        let name = self.world.naming().consumer_name(who.id);
        let disc = Area::of_disc(seat.centre, seat.radius);
        let hit_area = seat.caption.map_or(disc.scaled(0.5), |caption| caption.union(disc));
        sketch.hit_area(hit_area, subjects::consumer(who.id), &name);

        let timer_text = self.draw_gear_and_timers(sketch, who, seat);
        if who.leads && self.shows(Extra::Leader) {
            sketch.crown(disc.point(0.1, 0.05), 0.6 * seat.radius, Token::Ink);
        }

        let Some(caption) = seat.caption else { return };
        let number = who.id.number();
        let (verb, action) = if who.is_running() {
            ("crashes", Action::Crash(number))
        } else {
            ("starts", Action::Start(number))
        };
        sketch.action_button(disc.scaled(0.5), &format!("{name} {verb}"), &action);

        let status = timer_text.unwrap_or_else(|| Text::soft(self.status(who)));
        let ink = if self.is_spare(who) { Token::Soft } else { colour_of(who.id) };
        let text = self.consumer_label(sketch, who.id, caption.w).ink(ink);
        let has_two_lines = caption.h > PILL_HEIGHT * sketch.em;
        let text =
            if has_two_lines { text.over(status.optional()) } else { text.then(status.optional()) };
        let is_below = caption.y > seat.centre.y;
        sketch.label(text, Place::aligned_in(caption, 0.5, if is_below { 0.0 } else { 0.5 }));
    }

    /// Returns the text of the timer that was drawn last, if any was.
    fn draw_gear_and_timers(
        &self,
        sketch: &mut Sketch,
        who: &Consumer,
        seat: &Seat,
    ) -> Option<Text> {
        let disc = Area::of_disc(seat.centre, seat.radius);
        let members = || self.group.members.iter().filter(|member| member.who == Some(who.id));
        let session_of = |member| self.session_timer(who, member);
        let session = members().find(|member| !member.is_replaced).and_then(session_of);

        // After a crash and a restart, the group still has the dead member until its session ends.
        // The two share the seat: the dead one at the top left, the new one at the bottom right.
        let old_session = members().find(|member| member.is_replaced).and_then(session_of);
        let mut outer_radius = seat.radius;
        let mut centre = seat.centre;
        if old_session.is_some() {
            outer_radius *= SHARED_SCALE;
            centre = sketch.disc_inside(disc.point(0.75, 0.68), outer_radius);
        }

        let mut timer_text = None;
        let mut radius = outer_radius;
        for timer in [session, self.poll_timer(who)].into_iter().flatten() {
            timer_text = Some(timer.draw(sketch, centre, radius));
            radius *= INSIDE_RING;
        }
        self.draw_gear(sketch, who, centre, radius.min(0.9 * outer_radius));

        if let Some(timer) = old_session {
            let centre = sketch.disc_inside(disc.point(0.22, 0.32), outer_radius);
            timer_text = Some(timer.draw(sketch, centre, outer_radius));
            sketch.gear(centre, INSIDE_RING * outer_radius, 0.0, Look::Down);
        }
        timer_text
    }

    fn draw_gear(&self, sketch: &mut Sketch, who: &Consumer, centre: Point, radius: f32) {
        if !who.is_running() {
            let look =
                if self.world.has_closed(who.id) { Look::Ghost(Token::Soft) } else { Look::Down };
            return sketch.gear(centre, radius, 0.0, look);
        }
        if self.is_spare(who) {
            return sketch.gear(centre, IDLE_SCALE * radius, 0.0, Look::Tinted(Token::Soft));
        }

        let colour = colour_of(who.id);
        let progress = who.busy.map_or(0.0, |(from, to)| between(self.at, from, to));
        let look = if who.works_without_membership() {
            Look::Ghost(colour)
        } else if self.world.consumers().iter().any(|other| self.is_spare(other)) {
            // A stronger colour sets it apart from the idle ones.
            Look::Solid(colour)
        } else {
            Look::Tinted(colour)
        };
        sketch.gear(centre, radius, TURN_PER_RECORD * progress, look);

        let hub_radius = 0.58 * radius;
        let mut hub = Style::filled(Token::Card);
        if who.claims.is_empty() {
            hub = hub.outlined(colour, HAIRLINE).dashed();
        }
        sketch.circle(centre, hub_radius, hub);

        if who.phase == Phase::Hung {
            sketch.pause_badge(centre, hub_radius);
        } else if who.busy.is_some()
            && !self.shows(Extra::CloseUp)
            && let Some(record) = who.unprocessed.front()
        {
            self.draw_record_in_hub(sketch, who, record, centre, hub_radius);
        }
    }

    /// The record that a consumer works on: its offset if that fits, or else the icon of its key.
    fn draw_record_in_hub(
        &self,
        sketch: &mut Sketch,
        who: &Consumer,
        record: &FetchedRecord,
        centre: Point,
        hub_radius: f32,
    ) {
        // Records from before the run have no status.
        let status =
            self.world.observer.fates.get(record.record as usize).copied().unwrap_or_default();
        let room = Area::of_disc(centre, 0.9 * hub_radius);
        let offset = Text::name(&record.offset.to_string()).small().optional();
        let does_offset_fit = || sketch.width_of(&offset).max(sketch.em) <= room.w;
        // The pictures of single records number them in another way, which offsets would confuse.
        let has_other_numbers = matches!(Form::of(self.world, self.view), Form::SingleRecords(_));

        if self.shows_offsets() && !has_other_numbers && does_offset_fit() {
            let colour = if status.poison { Token::Red } else { colour_of(who.id) };
            sketch.label(offset.ink(colour), Place::at(centre));
        } else {
            let colour = if status.poison { Token::Red } else { self.record_colour(status.key) };
            self.draw_key(sketch, room, status.key, colour.into());
        }
    }

    /// Whether a consumer has no partition, and no rebalance is about to give it one.
    fn is_spare(&self, who: &Consumer) -> bool {
        who.is_idle() && !self.is_rebalancing()
    }

    /// The words that follow a consumer's name. Empty if it simply reads.
    fn status(&self, who: &Consumer) -> &'static str {
        match who.phase {
            Phase::Down
                if who.incarnation > 0 && self.world.system.start_time(who.id).is_some() =>
            {
                "restarts"
            }
            Phase::Down if self.world.has_closed(who.id) => "has left",
            Phase::Down => "is down",
            Phase::Hung => "is frozen",
            Phase::Revoking => "lets go",
            Phase::Finding | Phase::Joining | Phase::Syncing | Phase::Steady => self.activity(who),
        }
    }

    /// The status of a consumer whose process runs normally.
    fn activity(&self, who: &Consumer) -> &'static str {
        if who.works_without_membership() {
            "is out"
        } else if who.slow_record().is_some() {
            "is busy"
        } else if who.process.closing {
            "closes"
        } else if self.is_spare(who) {
            "is idle"
        } else if who.claims.is_empty() {
            let is_new = !self.world.history_of(who).has_processed && who.process.started > 0;
            if is_new { "is new" } else { "waits" }
        } else if who.claims.iter().any(|claim| claim.paused) {
            "pauses"
        } else {
            ""
        }
    }

    /// The time until the coordinator removes a member. It is shown on request, and always for a
    /// member that sends no heartbeats.
    fn session_timer(&self, who: &Consumer, member: &MemberView) -> Option<Timer> {
        let is_too_busy_for_heartbeats = who.slow_record().is_some()
            && who.is_silent_at_work(self.world.settings(), self.world.cluster());
        let is_silent = member.is_replaced
            || matches!(who.phase, Phase::Down | Phase::Hung)
            || is_too_busy_for_heartbeats;
        if !is_silent && !self.shows(Extra::Session) {
            return None;
        }

        let ends = member.session_ends?;
        let name = if member.is_replaced { "old session" } else { "session" };
        let length = self.world.settings().session_timeout.micros();
        let colour = if is_silent { Token::Red } else { Token::Soft };
        Some(Timer { name, remaining: ends.saturating_sub(self.at).min(length), length, colour })
    }

    /// The time until a consumer has to poll again. It is shown on request, and always once half of
    /// it is gone.
    fn poll_timer(&self, who: &Consumer) -> Option<Timer> {
        let settings = self.world.settings();
        if !who.is_running() || !settings.client.has_poll_limit() {
            return None;
        }

        let length = settings.max_poll_interval.micros();
        let is_busy_in_poll_loop = who.busy.is_some() && settings.processes_in_poll_loop();
        let remaining = if is_busy_in_poll_loop || who.phase == Phase::Revoking {
            (who.last_poll + length).saturating_sub(self.at)
        } else {
            length
        };
        let is_urgent = remaining < length / 2;
        if !is_urgent && !self.shows(Extra::Poll) {
            return None;
        }
        let colour = if is_urgent { Token::Red } else { Token::Soft };
        Some(Timer { name: "poll", remaining, length, colour })
    }
}
