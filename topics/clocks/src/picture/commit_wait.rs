//! Draws commit wait. A machine's interval of possible times slides along the axis of true time,
//! and a write waits until all of it has passed the write's timestamp.

use super::{Picture, colour};
use crate::model::{Event, Machine, Scheme};
use crate::words;
use draw::scene::Token;
use sketch::sizes::{MARK_ARM, MEDIUM, THIN};
use sketch::{Area, Em, Path, Place, Point, Style, Text, tint};

const INTERVAL_HEIGHT: Em = Em(1.1);
/// From an event to the middle of its machine's interval.
const TO_INTERVAL: Em = Em(1.2);
const OK_RADIUS: Em = Em(0.75);

impl Picture<'_> {
    pub(super) fn draw_waits(&mut self) {
        if self.run.rules.scheme != Scheme::CommitWait {
            return;
        }
        let writes: Vec<_> =
            self.run.events_until(self.now).filter(|event| event.value.is_some()).collect();
        for machine in 0..self.world.plan.machines() {
            // After a wait, the interval stops there, to show that it has passed the timestamp.
            let latest = writes.iter().rfind(|write| write.machine == machine);
            let at = latest.map_or(self.exact_now, |write| self.exact_now.min(write.done as f32));
            let interval = self.draw_interval(machine, at);
            // During the wait, the write's timestamp may be drawn on top of the interval.
            if latest.is_some_and(|write| write.done <= self.now) {
                self.sketch.keep_clear(interval.inset(MEDIUM));
            }
        }

        for write in writes {
            self.draw_commit_wait(write);
            self.draw_flag(write);
        }
    }

    /// The point for a true time, at the height of a machine's interval.
    fn on_interval(&self, machine: Machine, true_time: f32) -> Point {
        let on_line = Point::new(self.layout.x(true_time), self.layout.y(machine));
        self.layout
            .outer_side(machine)
            .away_from(on_line, self.layout.radius + TO_INTERVAL * self.sketch.em)
    }

    /// Draws, in brackets, the times that the machine considers possible at the true time `at`.
    fn draw_interval(&mut self, machine: Machine, at: f32) -> Area {
        let uncertainty = self.run.rules.uncertainty as f32;
        let shows =
            at + self.run.clock_error_micros(machine, (at * 1_000.0) as i64) as f32 / 1_000.0;
        let [earliest, latest] =
            [shows - uncertainty, shows + uncertainty].map(|end| self.on_interval(machine, end));
        let area =
            Area::between(earliest, latest).padded(0.0, -(INTERVAL_HEIGHT * self.sketch.em) / 2.0);
        let serif = area.h / 4.0;
        self.sketch.rect(area, 0.0, Style::filled(tint(Token::Gold)));
        for (side, inward) in [(0.0, serif), (1.0, -serif)] {
            let [top, bottom] = [area.point(side, 0.0), area.point(side, 1.0)];
            let bracket = Path::through([top.right(inward), top, bottom, bottom.right(inward)]);
            self.sketch.path(&bracket, Style::line(Token::Ink, THIN));
        }

        let name = Text::soft("possible times").or("possible").optional();
        self.sketch.label(name, Place::inside(area.padded(serif / 2.0, 0.0)));
        area
    }

    /// The bar of a wait, with a check mark once it is over.
    fn draw_commit_wait(&mut self, write: &Event) {
        let bar = self.draw_wait(write.machine, write.at..write.done, colour(write.machine));
        let radius = OK_RADIUS * self.sketch.em;
        let (_, after_event) = bar.split_left(self.layout.radius);
        let (free, _) = after_event.split_right(radius);
        self.sketch
            .label(Text::new("commit wait").or("wait").small().optional(), Place::inside(free));
        if write.done <= self.now {
            self.sketch.circle(
                bar.right_middle(),
                radius,
                Style::filled(Token::Card).outlined(Token::Green, THIN),
            );
            self.sketch.tick(bar.right_middle(), MARK_ARM * self.sketch.em);
        }
    }

    /// Draws a write's timestamp as a flag whose pole is at that true time. The pole reaches beyond
    /// the machine's interval if there is room.
    fn draw_flag(&mut self, write: &Event) {
        let is_lost = self.run.lost_writes(self.now).iter().any(|lost| lost.loser == write.id);
        let ink = if is_lost { Token::Red } else { colour(write.machine) };
        let stamp = self.stamp(&words::stamp(self.run, write), ink).important();
        let side = self.layout.outer_side(write.machine);
        let at_interval = self.on_interval(write.machine, self.run.commit_timestamp(write) as f32);
        let size = self.sketch.area_of(&stamp, at_interval);
        let flag = |top: Point| Area::around(top.left(size.w / 2.0), size.w, size.h);
        let beyond = side.away_from(at_interval, (size.h + INTERVAL_HEIGHT * self.sketch.em) / 2.0);
        let has_room = self.layout.plot.contains(side.away_from(beyond, size.h / 2.0));
        let top = if has_room { beyond } else { at_interval };
        let foot = side.away_from(
            Point { y: self.layout.y(write.machine), ..top },
            OK_RADIUS * self.sketch.em,
        );
        self.sketch.line(foot, top, Style::line(ink, MEDIUM));
        self.label_mark(write.id, flag(top), stamp, Place::ending_at(top), None);
    }
}
