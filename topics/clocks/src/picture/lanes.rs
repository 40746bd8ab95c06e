//! Draws the frame of the space-time diagram: a horizontal line for each machine, with its clock at
//! the left and its replica of `x` at the right, and the axis of true time below.

use super::layout::{Detail, Layout};
use super::{Picture, colour};
use crate::model::{Kind, Lane, Machine, Ms, machine_name};
use crate::words;
use crate::world::{machine_subject, mark_subject};
use draw::scene::{Ink, Token};
use sketch::sizes::{CELL_CORNER, HAIRLINE, MARK_ARM, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Style, Text, WIRE};
use std::ops::Range;

/// The hand of a clock goes round once in this time.
const DIAL_MS: f32 = 100.0;
/// A smaller error is written as none.
const LEAST_ERROR_MICROS: i64 = 50;
const WAIT_HEIGHT: Em = Em(1.35);
const NOW_LINE: Ink = Ink::with_alpha(Token::Soft, 70);
const ERROR_WEDGE: Ink = Ink::with_alpha(Token::Red, 70);

impl Picture<'_> {
    pub(super) fn draw_lanes(&mut self) {
        self.draw_axis();
        for machine in 0..self.world.plan.machines() {
            self.draw_line(Lane::Machine(machine), colour(machine));
            self.draw_machine(machine);
            if self.world.plan.has(Kind::is_write) {
                self.draw_replica(machine);
            }
        }
        if !self.run.exchanges.is_empty() {
            self.draw_line(Lane::TimeServer, Token::Soft);
            let dial = self
                .draw_header(Lane::TimeServer, Text::name("time server").or("server").shrinking());
            self.draw_dial(dial, self.exact_now, Token::Soft);
        }
    }

    fn draw_axis(&mut self) {
        let Layout { plot, axis, headers, span, .. } = self.layout;
        if self.layout.detail != Detail::Full {
            let end =
                self.layout.point(0, span).down(self.sketch.em).left(self.sketch.space.medium);
            let words = if self.spotlight.is_none() { "time" } else { "" };
            return self.sketch.label(Text::soft(words).optional(), Place::ending_at(end));
        }

        let rule = Style::line(WIRE, HAIRLINE);
        let arm = MARK_ARM * self.sketch.em;
        self.sketch.line(axis.top_left(), axis.top_right(), rule);
        let (_, numbers) = axis.split_top(arm / 2.0);
        let title = Area { w: headers.w + self.sketch.em, ..headers.in_row(numbers) };
        self.sketch.label(Text::soft("true time, ms").or("true ms"), Place::left_in(title));
        for time in (0..=span).step_by(if span > 200 { 100 } else { 20 }).skip(1) {
            let tick = Point::new(self.layout.x(time as f32), axis.y);
            self.sketch.line(tick, tick.down(arm / 2.0), rule);
            self.sketch.label(
                Text::soft(&time.to_string()).optional(),
                Place::at(Point { y: numbers.middle().y, ..tick }),
            );
        }

        // The present: a vertical line, with a triangle on the axis.
        if self.now < span {
            let tip = Point::new(self.layout.x(self.exact_now), axis.y);
            let base = tip.up(1.5 * arm);
            self.sketch.line(
                Point { y: plot.y, ..tip },
                Point { y: plot.bottom(), ..tip },
                Style::line(NOW_LINE, THIN),
            );
            self.sketch.path(
                &Path::through([base.left(arm), base.right(arm), tip]).close(),
                Style::filled(Token::Ink),
            );
        }
    }

    /// Draws a machine's line: strong up to the present, and pale from there on.
    fn draw_line(&mut self, lane: Lane, colour: Token) {
        const TO_COME_ALPHA: u8 = 80;
        let row = self.layout.row(lane);
        let now = Point { x: self.layout.x(self.exact_now), ..row.middle() };
        if self.now >= self.layout.span {
            return self.sketch.arrow(row.left_middle(), now, Style::line(colour, THICK));
        }
        self.sketch.line(
            now,
            row.right_middle(),
            Style::line(Ink::with_alpha(colour, TO_COME_ALPHA), MEDIUM),
        );
        self.sketch.line(row.left_middle(), now, Style::line(colour, THICK));
    }

    /// The part of a wait that has passed, as a bar on a machine's line. Returns the bar.
    pub(super) fn draw_wait(&mut self, machine: Machine, wait: Range<Ms>, colour: Token) -> Area {
        let start = self.layout.point(machine, wait.start);
        let end = Point { x: self.layout.x(self.exact_now.min(wait.end as f32)), ..start };
        let bar = Area::between(start, end).padded(0.0, -(WAIT_HEIGHT * self.sketch.em) / 2.0);
        self.sketch.card(bar, CELL_CORNER * self.sketch.em, Look::Tinted(colour));
        bar
    }

    /// Writes the name at the left of a line. Returns the square under it, for a clock or a rack.
    fn draw_header(&mut self, lane: Lane, name: Text) -> Area {
        const OF_WIDTH: f32 = 0.7;
        const OF_HEIGHT: f32 = 0.38;
        let header =
            self.layout.headers.in_row(self.layout.row(lane)).moved(-self.sketch.space.small, 0.0);
        let square =
            header.narrowed_to(OF_WIDTH * header.w).flattened_to(OF_HEIGHT * header.h).fitted(1.0);
        self.sketch.label(name, Place::above(square).within(self.layout.plot.x));
        square
    }

    pub(super) fn draw_machine(&mut self, machine: Machine) {
        const RACK_ASPECT: f32 = 0.8;
        let name = machine_name(machine);
        let square =
            self.draw_header(Lane::Machine(machine), Text::name(name).ink(colour(machine)));
        self.sketch.hit_area(square, machine_subject(machine), &format!("Machine {name}"));
        if !self.run.rules.scheme.reads_wall_clock() || self.layout.detail == Detail::Order {
            return self.sketch.server(square.fitted(RACK_ASPECT), Look::Tinted(colour(machine)));
        }

        let error = self.run.clock_error_micros(machine, (self.exact_now * 1_000.0) as i64);
        self.draw_dial(square, self.exact_now + error as f32 / 1_000.0, colour(machine));
        let (long, sign) = if error.abs() < LEAST_ERROR_MICROS {
            ("no error".into(), "±")
        } else {
            (words::clock_error(error), if error > 0 { "+" } else { "" })
        };
        let signed = [sign, &words::millis(error)].concat();
        let text = Text::soft(&long).or(&signed).or(signed.trim_end_matches(" ms"));
        self.sketch
            .label(text, Place::below(square).within(self.layout.plot.x - self.sketch.space.small));
    }

    /// A clock face. A red wedge lies between its hand and true time.
    fn draw_dial(&mut self, dial: Area, shows: f32, colour: Token) {
        const HOURS: u8 = 10;
        const THINNEST_WEDGE: f32 = 0.002;
        let turns = shows / DIAL_MS;
        let true_turns = self.exact_now / DIAL_MS;
        let centre = dial.middle();
        let face = dial.scaled(0.8);
        let on_face = |turns: f32| centre.on_circle(face.w / 2.0, turns);
        self.sketch.circle(
            centre,
            dial.w / 2.0,
            Style::filled(Token::Card).outlined(colour, MEDIUM),
        );
        if (turns - true_turns).abs() > THINNEST_WEDGE {
            let wedge = Path::at(centre).arc(
                face,
                true_turns,
                turns.max(true_turns - 1.0).min(true_turns + 1.0),
            );
            self.sketch.path(&wedge.close(), Style::filled(ERROR_WEDGE));
        }

        self.sketch.dots(
            (0..HOURS).map(|hour| on_face(f32::from(hour) / f32::from(HOURS))),
            dial.w / 40.0,
            Token::Soft,
        );
        self.sketch.line(centre, on_face(turns), Style::line(Token::Ink, MEDIUM));
        self.sketch.circle(centre, MEDIUM, Style::filled(Token::Ink));
    }

    fn draw_replica(&mut self, machine: Machine) {
        /// The side of the cylinder under its lid, as a share of its height.
        const FACE: f32 = 0.7;
        let kept = self.run.kept(machine, self.now);
        let values = words::values(self.run, kept, ",");
        let text = if kept.is_empty() {
            Text::name("no x")
        } else {
            Text::name(&format!("x={values}")).or(&values)
        };

        // The cylinder has the colour of the machine whose write it holds, unless it holds several.
        let writer = if let [only] = kept { self.run.event(*only) } else { None };
        let look = writer.map_or(Look::Plain, |write| Look::Tinted(colour(write.machine)));
        let room = self.layout.replicas.in_row(self.layout.row(Lane::Machine(machine)));
        let room =
            room.split_left(self.sketch.space.medium).1.padded(0.0, self.sketch.space.medium);
        let cylinder = room.flattened_to(room.w);
        self.sketch.database(cylinder, look, "");
        self.sketch.label(
            text.shrinking(),
            Place::inside(cylinder.bottom_part(FACE * cylinder.h).padded(THICK, 0.0)),
        );
    }

    /// A clock that is set by hand: a bolt on its line.
    pub(super) fn draw_jumps(&mut self) {
        for jump in &self.run.jumps {
            let disc = self.layout.disc(self.layout.point(jump.machine, jump.at));
            let name = crate::captions::mark_name(self.world, jump.id).unwrap_or_default();
            self.sketch.hit_area(disc, mark_subject(jump.id), &name);
            self.draw_bolt(disc, jump.at <= self.now);

            let words =
                [if jump.by > 0 { "+" } else { "" }, &words::millis(jump.by * 1_000)].concat();
            let outer = self.layout.outer_side(jump.machine);
            let place = outer.opposite().of(disc).or(outer.of(disc));
            self.label_mark(jump.id, disc, Text::name(&words).small().ink(Token::Red), place, None);
        }
    }

    pub(super) fn draw_bolt(&mut self, square: Area, has_struck: bool) {
        const OUTLINE: [(f32, f32); 6] =
            [(0.65, 0.0), (0.22, 0.58), (0.48, 0.58), (0.35, 1.0), (0.78, 0.4), (0.52, 0.4)];
        let struck = Style::filled(Token::Red).outlined(Token::Card, HAIRLINE);
        let style = if has_struck { struck } else { Look::Ghost(Token::Red).style() };
        self.sketch.path(&Path::in_area(square, &OUTLINE).close(), style);
        self.sketch.keep_clear(square.narrowed_to(square.w / 2.0));
    }
}
