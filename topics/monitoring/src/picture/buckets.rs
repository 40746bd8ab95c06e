//! Draws a histogram on an axis of response times. Each request is a tick at its exact time, from
//! which a dot falls into its bucket and joins a pile. At the end, a red line leads from the true
//! p99 to where the buckets estimate it.

use super::times::{axis_end, colour_of};
use super::{Extra, Handle, Picture, slice};
use crate::experiment::{P99, Timed};
use crate::model::histogram::Histogram;
use crate::model::requests::COUNT;
use crate::settings::{BOUND_SETTINGS, Show};
use crate::subjects::SubjectKind;
use crate::words::figure;
use draw::scene::Token;
use explainer::words::{abbreviated, number};
use sketch::sizes::{HAIRLINE, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Path, Place, Point, Style, Text, Track, faded, tint};

/// How many requests are in the air at once.
const FALLING: usize = 14;
/// The distance between dots shrinks by this factor until all piles fit.
const PITCH_STEP: f32 = 0.9;
const PITCH_TRIES: usize = 30;
const MIN_PITCH: f32 = 0.5;
const DOT_RADIUS_OF_PITCH: f32 = 0.42;
const BAR_OF_BUCKET: f32 = 0.8;
const GUESS_RADIUS: Em = Em(0.42);
/// A bucket with more requests than this keeps its pile, because their guessed places would
/// overlap.
const MOST_SPREAD: f64 = 12.0;

/// Buckets on an axis of time.
struct Tray<'a> {
    area: Area,
    end: f32,
    histogram: &'a Histogram,
}

impl Tray<'_> {
    fn x(&self, time: impl Into<f64>) -> f32 {
        self.area.point((time.into() as f32 / self.end).min(1.0), 0.0).x
    }

    fn bucket(&self, bucket: usize) -> Area {
        let upper =
            self.histogram.upper_bounds.get(bucket).map_or(1.0, |bound| *bound as f32 / self.end);
        slice(
            self.area,
            (self.histogram.lower_bound(bucket) as f32 / self.end).min(1.0),
            upper.min(1.0),
        )
    }

    fn bucket_of(&self, time: u32) -> usize {
        self.histogram.upper_bounds.partition_point(|bound| *bound < f64::from(time))
    }

    fn columns(&self, bucket: usize, pitch: f32) -> usize {
        (((self.bucket(bucket).w - THICK) / pitch) as usize).max(1)
    }

    /// The largest distance between dots at which no pile is higher than `height`.
    fn pitch(&self, largest: f32, height: f32) -> f32 {
        let rows = |bucket, pitch| {
            (self.histogram.count_in(bucket) as usize).div_ceil(self.columns(bucket, pitch))
        };
        let fits = |pitch: &f32| {
            (0..self.histogram.cumulative.len())
                .all(|bucket| rows(bucket, *pitch) as f32 * pitch <= height)
        };
        std::iter::successors(Some(largest), |pitch| Some(pitch * PITCH_STEP))
            .take(PITCH_TRIES)
            .find(fits)
            .unwrap_or(MIN_PITCH)
    }

    /// Where the `nth` dot of a bucket's pile rests.
    fn seat(&self, bucket: usize, nth: usize, pitch: f32) -> Point {
        let columns = self.columns(bucket, pitch);
        let used = columns.min(self.histogram.count_in(bucket) as usize).max(1);
        let right = (nth % columns) as f32 - (used - 1) as f32 / 2.0;
        self.bucket(bucket)
            .bottom_middle()
            .right(right * pitch)
            .up(((nth / columns) as f32 + 0.5) * pitch + MEDIUM)
    }
}

impl Picture<'_> {
    pub(super) fn draw_buckets(&mut self, body: Area, timed: &Timed) {
        let body = self.requests_heading(body);
        let line = self.sketch.lines(1);
        let tracks = [line, line, Track::rest(), Track::share(5.0), line];
        let [marks, exact, _, area, axis] = body.rows(self.sketch.space.tiny, tracks);
        let tray = Tray { area, end: axis_end(timed), histogram: &timed.histogram };

        // The bucket with the p99 is highlighted. If it has few requests, they are shown spread
        // evenly over it, as Prometheus assumes.
        let lit = (self.is_done && self.has(Extra::P99)).then(|| timed.histogram.bucket_at(P99));
        let is_fixed = self.settings.show == Show::Buckets;
        let spread = lit.filter(|bucket| {
            is_fixed
                && *bucket < tray.histogram.upper_bounds.len()
                && tray.histogram.count_in(*bucket) <= MOST_SPREAD
        });

        self.selectable(area, SubjectKind::Buckets);
        self.draw_walls(&tray, axis, lit);
        self.baseline(exact);
        self.slow_handle(exact, tray.end);
        self.draw_falling(&tray, exact, &timed.times, spread);
        if lit.is_none() {
            self.target =
                Some(tray.bucket(timed.histogram.bucket_at(P99)).bottom_middle().down(THIN));
            return self
                .sketch
                .label(Text::soft("exact times, soon forgotten"), Place::left_in(marks));
        }

        let room = spread.map_or(area.w, |bucket| {
            tray.bucket(bucket).w / tray.histogram.count_in(bucket) as f32
        });
        let radius = (GUESS_RADIUS * self.sketch.em).min(room / 2.0).max(THICK);
        let floor = area.bottom() - radius - THICK;
        let mut guess = |time: u32, x: f32, line: Style, dot: Style| {
            let to = Point::new(x, floor);
            self.sketch.path(
                &Path::at(Point::new(tray.x(time), exact.bottom())).sweep_upright_to(to),
                line,
            );
            self.sketch.circle(to, radius, dot);
        };
        if let Some(bucket) = spread {
            // Each time has a number, so that equal times get different ranks.
            let inside: Vec<_> = timed
                .times
                .iter()
                .copied()
                .filter(|time| tray.bucket_of(*time) == bucket)
                .zip(0..)
                .collect();
            for request @ (time, _) in &inside {
                let share = inside.iter().filter(|other| *other <= request).count() as f32
                    / inside.len() as f32;
                let hollow = Style::filled(Token::Card).outlined(Token::Red, THIN);
                guess(
                    *time,
                    tray.bucket(bucket).point(share, 0.0).x,
                    Style::line(faded(Token::Red), HAIRLINE).dashed(),
                    hollow,
                );
            }
        }

        let x = tray.x(timed.reported_p99);
        guess(timed.true_p99, x, Style::line(Token::Red, THICK), Style::filled(Token::Red));
        self.mark(marks, exact, "true p99", timed.true_p99 as f32, tray.end, Token::Red);
        self.target = Some(Point::new(x, floor + radius));
    }

    fn draw_walls(&mut self, tray: &Tray, axis: Area, lit: Option<usize>) {
        let is_fixed = self.settings.show == Show::Buckets;
        for bucket in 0..tray.histogram.cumulative.len() {
            let is_open = bucket == tray.histogram.upper_bounds.len();
            if is_fixed || (!is_open && tray.bucket(bucket).w > THIN) {
                self.draw_bucket(
                    tray.bucket(bucket),
                    lit == Some(bucket),
                    is_open,
                    if is_fixed { MEDIUM } else { HAIRLINE },
                );
            }
        }

        if !is_fixed {
            return self.draw_time_axis(axis, tray.end);
        }
        for (setting, value) in BOUND_SETTINGS.into_iter().zip(self.settings.upper_bounds()).rev() {
            let area = Area { x: tray.x(value), w: 0.0, ..tray.area };
            self.knob(area.top_left());
            self.label_in_row(Text::soft(&number(value)).optional(), axis, area.x);
            self.handles.push(Handle {
                area,
                setting,
                value,
                range: 50..=1000,
                per_pixel: Some((tray.end / tray.area.w, 0.0)),
            });
        }
    }

    fn draw_bucket(&mut self, area: Area, is_lit: bool, is_open: bool, width: f32) {
        let corners = [area.top_left(), area.bottom_left(), area.bottom_right(), area.top_right()];
        if is_lit || !is_open {
            self.sketch.rect(
                area,
                0.0,
                Style::filled(tint(if is_lit { Token::Red } else { Token::Sky })),
            );
        }
        self.sketch.path(
            &Path::rounded(&corners[..if is_open { 3 } else { 4 }], THICK),
            Style::line(Token::Ink, width),
        );
    }

    /// Each request’s exact time, its dot, and the count of each bucket. The bucket `spread` gets
    /// no dots.
    fn draw_falling(&mut self, tray: &Tray, exact: Area, times: &[u32], spread: Option<usize>) {
        let pitch = tray.pitch(self.sketch.em, tray.area.h - self.line_height() - self.sketch.em);
        let released = self.arrived() * (COUNT + FALLING) as f32;
        let mut seated = vec![0; tray.histogram.cumulative.len()];
        for (nth, &time) in times.iter().enumerate().take(released as usize) {
            let bucket = tray.bucket_of(time);
            let from = Point::new(tray.x(time), exact.bottom());
            self.sketch.line(from, from.up(self.sketch.em), Style::line(colour_of(time), HAIRLINE));
            let fallen = ((released - nth as f32) / FALLING as f32).min(1.0);
            let seat = tray.seat(bucket, seated[bucket], pitch);
            let at =
                if fallen < 1.0 { from.down((seat.y - from.y) * fallen * fallen) } else { seat };
            if fallen >= 1.0 {
                seated[bucket] += 1;
            }
            if spread != Some(bucket) {
                self.sketch.circle(
                    at,
                    (pitch * DOT_RADIUS_OF_PITCH).max(THIN),
                    Style::filled(colour_of(time)),
                );
            }
        }

        for (bucket, count) in seated.into_iter().enumerate().filter(|(_, count)| *count > 0) {
            let top = tray.seat(bucket, count - 1, pitch).y - pitch - self.line_height();
            let room =
                Area { y: top, h: self.line_height(), ..tray.bucket(bucket) }.padded(THICK, 0.0);
            let text = Text::name(&number(count)).optional();
            if self.settings.show == Show::Buckets && spread != Some(bucket) {
                let text = if self.arrived() < 1.0 { text.on_patch() } else { text };
                self.sketch.label(text, Place::inside(room.padded(0.0, -THICK)));
            }
        }
    }

    /// The buckets are equally wide, because real ones span several orders of magnitude.
    pub(super) fn draw_pasted_histogram(&mut self, body: Area, histogram: &Histogram) {
        let body = self.heading(body, "Your buckets", "drawn equally wide");
        let line = self.sketch.lines(1);
        let [report, counts, tray, axis] =
            body.rows(self.sketch.space.small, [line, line, Track::rest(), line]);
        let buckets = histogram.cumulative.len();
        let lit = histogram.bucket_at(P99);
        let fullest = (0..buckets).map(|bucket| histogram.count_in(bucket)).fold(0.0, f64::max);
        self.selectable(tray, SubjectKind::Buckets);

        // The bounds of the p99 get the room for their labels first.
        for bucket in (0..buckets).map(|nth| (nth + lit.saturating_sub(1)) % buckets) {
            let area = tray.column(bucket, buckets);
            let count = histogram.count_in(bucket);
            self.draw_bucket(area, bucket == lit, bucket + 1 == buckets, HAIRLINE);
            let filled = area
                .narrowed_to(area.w * BAR_OF_BUCKET)
                .bottom_part(area.h * (count / fullest) as f32 * self.progress);
            self.sketch.rect(filled, 0.0, Style::filled(Token::Blue));
            self.sketch.label(
                Text::soft(&figure(count)).or(&abbreviated(count)).optional(),
                Place::inside(area.in_row(counts)),
            );
            if let Some(bound) = histogram.upper_bounds.get(bucket) {
                self.label_in_row(Text::soft(&figure(*bound)).optional(), axis, area.right());
            }
        }

        if let Some(p99) = histogram.quantile(P99) {
            let lower = histogram.lower_bound(lit);
            let share = histogram
                .upper_bounds
                .get(lit)
                .filter(|upper| **upper > lower)
                .map_or(0.0, |upper| (p99 - lower) / (upper - lower));
            let top = tray.column(lit, buckets).point(share as f32, 0.0);
            self.sketch.line(top, top.down(tray.h), Style::line(Token::Red, THICK));
            self.label_in_row(
                Text::name(&format!("reported p99: {}", figure(p99))).ink(Token::Red),
                report,
                top.x,
            );
        }
    }
}
