//! The layout, coordinates and axes of the plot of events ("views"): the time of arrival runs to
//! the right, and the time at which the event happened runs upwards.

use super::{Extra, batch_column};
use crate::import::length;
use crate::model::windows::Window;
use crate::model::{Ms, SECOND_MS};
use crate::workload::{END_MS, SPAN_MS, Times};
use crate::world::windowing::Stairs;
use draw::scene::Token;
use explainer::View;
use sketch::sizes::HAIRLINE;
use sketch::{Area, Em, Path, Place, Point, Size, Sketch, Style, Text, Track};

const TICKS_WIDTH: Em = Em(1.7);
/// The room for counts after the end of the input.
const TAIL: Em = Em(3.6);
const CLOSE_UP_MS: Ms = 30 * SECOND_MS;
const TICK_SECONDS: usize = 10;

pub struct Plot {
    /// The times at the upper right corner of the field.
    pub limits: Times,
    pub heading: Area,
    /// The area between the axes.
    pub field: Area,
    /// The field and the room for the last counts.
    pub room: Area,
    /// The column of a batch job's counts. It is empty when they are hidden.
    pub batch: Area,
    ticks: Area,
    footer: Area,
}

impl Plot {
    pub fn new(sketch: &Sketch, view: &View, now: Ms) -> Plot {
        let line = || sketch.lines(1);
        let stage = sketch.stage();
        let is_close_up = view.parts.has(Extra::First30Seconds) && now <= CLOSE_UP_MS;
        let limits = if is_close_up {
            Times { arrived: CLOSE_UP_MS, happened: CLOSE_UP_MS }
        } else {
            Times { arrived: END_MS, happened: SPAN_MS }
        };

        let gap = Track::fixed(sketch.em / 2.0);
        let [heading, _, body, ticks, footer] =
            stage.rows(sketch.space.tiny, [line(), gap, Track::rest(), line(), line()]);
        let [_, room, batch] = body.columns(
            sketch.space.tiny,
            [Track::fixed(TICKS_WIDTH * sketch.em), Track::rest(), batch_column(sketch, view)],
        );
        Plot {
            limits,
            heading,
            field: room.split_right(TAIL * sketch.em).0,
            room,
            batch,
            ticks,
            footer,
        }
    }

    pub fn at(&self, arrived: Ms, happened: Ms) -> Point {
        let share = |time: Ms, of: Ms| time.clamp(0, of) as f32 / of as f32;
        self.field
            .point(share(arrived, self.limits.arrived), 1.0 - share(happened, self.limits.happened))
    }

    /// Where a view is drawn, once it has happened. Until it arrives, it moves right with `now`.
    pub fn of_view(&self, view: Times, now: Ms) -> Option<Point> {
        (view.happened.min(view.arrived) <= now)
            .then(|| self.at(view.arrived.min(now), view.happened))
    }

    /// The inverse of `at`. It also works up to one field's size outside the field.
    pub fn times_at(&self, point: Point) -> Times {
        let time = |share: f32, of: Ms| (share.clamp(-1.0, 2.0) * of as f32) as Ms;
        Times {
            arrived: time((point.x - self.field.x) / self.field.w, self.limits.arrived),
            happened: time((self.field.bottom() - point.y) / self.field.h, self.limits.happened),
        }
    }

    /// The corners of a watermark's stairs, up to `now`.
    pub fn corners(&self, stairs: &Stairs, now: Ms) -> Vec<Point> {
        let mut corners = vec![self.at(0, 0)];
        let mut height = 0;
        for &(at, next) in stairs {
            corners.extend([self.at(at, height), self.at(at, next)]);
            height = next;
        }
        corners.push(self.at(now, height));
        corners
    }

    /// A window of event time, between two moments of the run.
    pub fn band(&self, window: Window, from: Ms, to: Ms) -> Area {
        Area::between(self.at(from, window.start), self.at(to, window.end))
    }

    pub fn draw_axes(&self, sketch: &mut Sketch, second_ms: Ms) {
        let line = Style::line(Token::Soft, HAIRLINE);
        sketch.path(
            &Path::through([
                self.room.top_left(),
                self.room.bottom_left(),
                self.room.bottom_right(),
            ]),
            line,
        );
        for second in (0..=self.limits.happened / SECOND_MS).step_by(TICK_SECONDS) {
            let below = self.at(second * SECOND_MS, 0);
            let beside = self.at(0, second * SECOND_MS);
            let number = Text::soft(&second.to_string());
            sketch.line(below, below.down(sketch.space.tiny), line);
            if sketch.size != Size::Phone || second > 0 {
                sketch
                    .label(number.clone(), Place::at(Point { y: self.ticks.middle().y, ..below }));
                if second > 0 {
                    sketch.label(number, Place::left_of(beside));
                }
            }
        }

        let unit = if second_ms == SECOND_MS {
            "in seconds".into()
        } else {
            format!("1 s stands for {}", length(second_ms))
        };
        sketch.label(
            Text::name("When it arrived,").then(Text::soft(&unit)),
            Place::inside(self.footer),
        );
        sketch.label(Text::name("When the view happened"), Place::left_in(self.heading));
    }
}
