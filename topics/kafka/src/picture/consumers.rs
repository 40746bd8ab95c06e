//! Consumers as gears, each with the record that it works on, and with its timers as rings.

use super::{Extra, Form, Picture};
use crate::names::colour_of;
use crate::settings::Action;
use crate::subjects;
use crate::system::MAX_CONSUMERS;
use crate::system::consumer::Consumer;
use crate::system::inspect::MemberView;
use crate::types::Phase;
use draw::motion::between;
use draw::scene::{Ink, Token};
use sim::{Micros, SECOND};
use sketch::sizes::{CARD_CORNER, HAIRLINE, LINE_HEIGHT, PILL_HEIGHT, THIN};
use sketch::{Area, Em, Look, Place, Point, Size, Sketch, Style, Text};

const LARGEST_GEAR: Em = Em(5.2);
/// From this height of a seat on, the name stands below the gear.
const TALL_SEAT: Em = Em(3.4);
/// Below this height of a seat, consumers stand in several columns, without names and wires.
const LOWEST_SEAT: Em = Em(1.15);
/// The share of a low seat's width that its name gets.
const NAME_SHARE: f32 = 0.54;
/// About the height of what stands above and below the seats.
const PANEL_ENDS: Em = Em(4.0);
/// The radius inside a timer's ring, as a share of the ring's.
const INSIDE_RING: f32 = 0.76;
/// The size of an idle consumer's gear, as a share of a busy one's.
const IDLE_SCALE: f32 = 0.6;
/// The size of a dead member and of its successor, which share a seat, as a share of the seat's.
const SHARED_SCALE: f32 = 0.64;
/// A gear turns by one tooth for each record.
const TURN_PER_RECORD: f32 = 0.1;

pub struct Seat {
    centre: Point,
    /// It includes the room for a ring.
    radius: f32,
    /// `None` in a crowd.
    caption: Option<Area>,
}

impl Seat {
    pub fn over_name(sketch: &Sketch, area: Area, largest: Em) -> Seat {
        let line = LINE_HEIGHT * sketch.em;
        let largest = (largest * sketch.em).min(0.7 * area.w);
        let words = if area.h >= 0.8 * largest + 2.0 * line { 2.0 * line } else { line };
        let size = (area.h - words).min(largest).max(0.0);
        let (gear, caption) = area.flattened_to(size + words).split_top(size);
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
        self.caption.map(|_| self.centre.right(self.radius))
    }

    /// Where the wire from the coordinator arrives.
    pub fn left_socket(&self) -> Option<Point> {
        let caption = self.caption?;
        Some(if caption.y > self.centre.y {
            self.centre.left(self.radius)
        } else {
            caption.left_middle()
        })
    }
}

struct Timer {
    name: &'static str,
    left: Micros,
    length: Micros,
    colour: Token,
}

impl Picture<'_> {
    /// The ground of the group, with a handle that adds a consumer. Returns the room for the seats.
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
        let button = foot.top_part(PILL_HEIGHT * sketch.em).narrowed_to(area.w / 2.0);
        sketch.rect(button, button.h, Style::line(Token::Soft, HAIRLINE).dashed());
        sketch.label(Text::soft("+ add").or("+"), Place::inside(button));
        sketch.handle(button, "A consumer joins", &Action::Join);
        seats
    }

    /// The width in which seats have room for own names.
    pub(super) fn seats_width(&self, sketch: &Sketch, most: f32, height: f32) -> f32 {
        let height = height - PANEL_ENDS * sketch.em;
        let is_tall = height >= TALL_SEAT * sketch.em * self.world.consumers().len() as f32;
        let share = if is_tall { 1.0 } else { NAME_SHARE };
        self.own_names_width(sketch, most * share) / share + sketch.space.medium
    }

    pub(super) fn seats(&self, sketch: &Sketch, area: Area) -> Vec<Seat> {
        let count = self.world.consumers().len();
        let height = area.h / count.max(1) as f32;
        let crowd = area.packed(count, 1.0, 0.0);
        let seat = |index| {
            let row = area.row(index, count);
            let (gear, caption) = if height < LOWEST_SEAT * sketch.em {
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
        sketch.hit_area(
            seat.caption.map_or(disc.scaled(0.5), |it| it.union(disc)),
            subjects::consumer(who.id),
            &name,
        );
        let mut status = Text::soft(self.status(who));
        let mut radius = seat.radius;
        let mut centre = seat.centre;
        let mut draw_timer = |sketch: &mut Sketch, timer: Timer, centre, radius| {
            sketch.timer_ring(centre, radius, between(timer.left, 0, timer.length), timer.colour);
            let left = format!("{} s", timer.left.div_ceil(SECOND));
            status = Text::soft(&format!("{} {left}", timer.name)).or(&left).ink(timer.colour);
        };
        let members = || self.group.members.iter().filter(|it| it.who == Some(who.id));
        let old_timer =
            members().find(|it| it.is_replaced).and_then(|it| self.session_timer(who, it));
        if old_timer.is_some() {
            radius *= SHARED_SCALE;
            centre = sketch.disc_inside(disc.point(0.75, 0.68), radius);
        }
        let outer = radius;
        let session =
            members().find(|it| !it.is_replaced).and_then(|it| self.session_timer(who, it));
        for timer in [session, self.poll_timer(who)].into_iter().flatten() {
            draw_timer(sketch, timer, centre, radius);
            radius *= INSIDE_RING;
        }
        self.draw_gear(sketch, who, centre, radius.min(0.9 * outer));
        if let Some(timer) = old_timer {
            let centre = sketch.disc_inside(disc.point(0.22, 0.32), outer);
            draw_timer(sketch, timer, centre, outer);
            sketch.gear(centre, INSIDE_RING * outer, 0.0, Look::Down);
        }

        if who.leads && self.shows(Extra::Leader) {
            sketch.crown(disc.point(0.1, 0.05), 0.6 * seat.radius, Token::Ink);
        }

        let Some(caption) = seat.caption else { return };
        let number = who.id.number();
        let (does, act) = if who.is_running() {
            ("crashes", Action::Crash(number))
        } else {
            ("starts", Action::Start(number))
        };
        sketch.handle(disc.scaled(0.5), &format!("{name} {does}"), &act);
        let ink = if self.is_spare(who) { Token::Soft } else { colour_of(who.id) };
        let text = self.consumer_label(sketch, who.id, caption.w).ink(ink);
        let has_two_lines = caption.h > PILL_HEIGHT * sketch.em;
        let text =
            if has_two_lines { text.over(status.optional()) } else { text.then(status.optional()) };
        let is_below = caption.y > seat.centre.y;
        sketch.label(text, Place::aligned_in(caption, 0.5, if is_below { 0.0 } else { 0.5 }));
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
        } else if self.world.consumers().iter().any(|it| self.is_spare(it)) {
            Look::Solid(colour)
        } else {
            Look::Tinted(colour)
        };
        sketch.gear(centre, radius, TURN_PER_RECORD * progress, look);
        let hub = 0.58 * radius;
        let ground = Style::filled(Token::Card);
        sketch.circle(
            centre,
            hub,
            if who.claims.is_empty() { ground.outlined(colour, HAIRLINE).dashed() } else { ground },
        );
        if who.phase == Phase::Hung {
            sketch.pause_badge(centre, hub);
        } else if let Some(fetched) =
            who.busy.and(who.unprocessed.front()).filter(|_| !self.shows(Extra::CloseUp))
        {
            let fate =
                self.world.observer.fates.get(fetched.record as usize).copied().unwrap_or_default();
            let colour = if fate.poison { Token::Red } else { self.record_colour(fate.key) };
            let sign = Area::of_disc(centre, 0.9 * hub);
            let offset = Text::name(&fetched.offset.to_string()).small().optional();
            // Stories write the numbers of records, which are not their offsets.
            let is_story = matches!(Form::of(self.world, self.view), Form::SingleRecords(_));
            if self.shows_offsets()
                && !is_story
                && sketch.width_of(&offset).max(sketch.em) <= sign.w
            {
                sketch.label(
                    offset.ink(if fate.poison { Token::Red } else { colour_of(who.id) }),
                    Place::at(centre),
                );
            } else {
                self.draw_key(sketch, sign, fate.key, colour.into());
            }
        }
    }

    /// Whether a consumer has no partition, and no rebalance is about to give it one.
    fn is_spare(&self, who: &Consumer) -> bool {
        who.is_idle() && !self.is_rebalancing()
    }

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
            _ if who.works_without_membership() => "is out",
            _ if who.slow_record().is_some() => "is busy",
            _ if who.process.closing => "closes",
            _ if self.is_spare(who) => "is idle",
            _ if who.claims.is_empty()
                && !self.world.history_of(who).has_processed
                && who.process.started > 0 =>
            {
                "is new"
            }
            _ if who.claims.is_empty() => "waits",
            _ if who.claims.iter().any(|claim| claim.paused) => "pauses",
            _ => "",
        }
    }

    /// The time until the coordinator gives up on a member. A silent member always shows it.
    fn session_timer(&self, who: &Consumer, member: &MemberView) -> Option<Timer> {
        let is_silent = member.is_replaced
            || matches!(who.phase, Phase::Down | Phase::Hung)
            || (who.is_silent_at_work(self.world.settings(), self.world.cluster())
                && who.slow_record().is_some());
        if !is_silent && !self.shows(Extra::Session) {
            return None;
        }
        let ends = member.session_ends?;
        let name = if member.is_replaced { "old session" } else { "session" };
        let length = self.world.settings().session_timeout.micros();
        let colour = if is_silent { Token::Red } else { Token::Soft };
        Some(Timer { name, left: ends.saturating_sub(self.at).min(length), length, colour })
    }

    /// The time until a consumer has to poll again. It always shows once half of it is gone.
    fn poll_timer(&self, who: &Consumer) -> Option<Timer> {
        let length = self.world.settings().max_poll_interval.micros();
        let is_kept_from_polling = (who.busy.is_some()
            && self.world.settings().processes_in_poll_loop())
            || who.phase == Phase::Revoking;
        let left = if is_kept_from_polling {
            (who.last_poll + length).saturating_sub(self.at)
        } else {
            length
        };
        let is_urgent = left < length / 2;
        let colour = if is_urgent { Token::Red } else { Token::Soft };
        let has_limit = self.world.settings().client.has_poll_limit();
        (who.is_running() && has_limit && (is_urgent || self.shows(Extra::Poll))).then_some(Timer {
            name: "poll",
            left,
            length,
            colour,
        })
    }
}
