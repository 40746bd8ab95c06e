//! Draws requests on an axis of response times: the fast ones as piles of dots, and the slow ones
//! as red people. Upright lines mark the mean and the p99, for all requests or for each host.

use super::{Extra, Handle, Picture, slice};
use crate::experiment::{Timed, times_of_host};
use crate::model::requests::{COUNT, SLOW_MS, mean};
use crate::settings::Setting;
use crate::subjects::SubjectKind;
use crate::words::ms;
use draw::scene::Token;
use explainer::words::number;
use sketch::sizes::{MEDIUM, THICK};
use sketch::{Area, Place, Style, Text, Track};

const MIN_AXIS_MS: u32 = 1000;
const AXIS_OVERHANG: f32 = 1.1;
const TICK_MS: usize = 500;
/// The slow requests can be grabbed within this share of their time.
const SLOW_SPREAD: f32 = 0.08;
const PILE_MS: f32 = 110.0;
/// How many dots stand side by side in a pile.
const ABREAST: u32 = 3;
const PERSON_OF_PLOT: f32 = 0.034;
/// All requests have arrived after this share of the run, so that they can be seen before the
/// result.
const ARRIVING: f32 = 0.8;

/// The time at the right edge, in ms.
pub fn axis_end(timed: &Timed) -> f32 {
    timed.times.iter().copied().fold(MIN_AXIS_MS, u32::max) as f32 * AXIS_OVERHANG
}

pub fn colour_of(time: u32) -> Token {
    if time > SLOW_MS { Token::Red } else { Token::Blue }
}

impl Picture<'_> {
    /// The share of the requests that have arrived.
    pub(super) fn arrived(&self) -> f32 {
        (self.progress / ARRIVING).min(1.0)
    }

    pub(super) fn requests_heading(&mut self, body: Area) -> Area {
        let body =
            self.heading(body, &format!("{COUNT} requests"), "by the milliseconds they took");
        let (_, rest) = body.split_top(self.sketch.em / 2.0);
        rest
    }

    pub(super) fn draw_times(&mut self, body: Area, timed: &Timed) {
        let body = self.requests_heading(body);
        let line = self.sketch.lines(1);
        let end = axis_end(timed);
        let [marks, plot, axis] = body.rows(self.sketch.space.small, [line, Track::rest(), line]);
        self.selectable(plot, SubjectKind::Requests);
        self.draw_time_axis(axis, end);
        if self.is_done {
            self.mark(marks, plot, "mean", mean(&timed.times) as f32, end, Token::Ink);
            if self.has(Extra::P99) {
                self.draw_p99(marks, plot, timed);
            }

            let first_slow = timed.times.iter().filter(|time| **time > SLOW_MS).min();
            self.target = first_slow.map(|time| plot.point(*time as f32 / end, 1.0).down(THICK));
            let fast = Text::name(&format!("{} fast", COUNT - self.settings.slow as usize))
                .ink(Token::Blue)
                .optional();
            let beside =
                slice(plot, SLOW_MS as f32 / end, *first_slow.unwrap_or(&SLOW_MS) as f32 / end);
            self.sketch.label(fast, Place::aligned_in(beside, 0.0, 0.85));
        }
        self.draw_piles(plot, &timed.times, end);
        self.slow_handle(plot, end);
    }

    /// Marks the p99, with an arrow from the mean that says how many times as long it is.
    fn draw_p99(&mut self, marks: Area, plot: Area, timed: &Timed) {
        let end = axis_end(timed);
        let mean = mean(&timed.times);
        let p99 = timed.true_p99 as f32;
        let (above_people, _) = plot.split_bottom(self.line_height() + THICK);
        self.mark(marks, above_people, "p99", p99, end, Token::Red);

        let factor = (f64::from(timed.true_p99) / mean).round() as u32;
        if factor > 1 {
            let gap =
                slice(plot, mean as f32 / end, p99 / end).top_part(plot.h / 6.0).padded(THICK, 0.0);
            self.sketch.arrow(
                gap.bottom_left(),
                gap.bottom_right(),
                Style::line(Token::Red, MEDIUM),
            );
            let text = Text::name(&format!("{factor} times as long")).ink(Token::Red).optional();
            self.sketch.label(text, Place::aligned_in(gap.inset(THICK), 0.5, 1.0));
        }
    }

    /// A row for each of the two hosts, and a third for both together.
    pub(super) fn draw_hosts(&mut self, body: Area, timed: &Timed) {
        let (rows, axis) = body.split_bottom(self.line_height());
        let end = axis_end(timed);
        self.selectable(rows, SubjectKind::Requests);
        self.draw_time_axis(axis, end);
        for (host, row) in rows.grid(1, 3, self.sketch.space.small).cells().enumerate() {
            let p99 = timed.host_p99.get(host);
            let times =
                if p99.is_some() { times_of_host(&timed.times, host) } else { timed.times.clone() };
            let plot = self.heading(
                row,
                ["Host 1", "Host 2", "Both"][host],
                &format!("{} requests", times.len()),
            );
            let (marks, piles) = plot.split_top(self.line_height());
            match p99 {
                _ if !self.is_done => {}
                Some(p99) => self.mark(marks, piles, "p99", *p99 as f32, end, Token::Ink),
                None => {
                    self.mark(
                        row.top_part(marks.h),
                        plot,
                        "true p99",
                        timed.true_p99 as f32,
                        end,
                        Token::Red,
                    );
                    self.mark(marks, piles, "average", timed.reported_p99 as f32, end, Token::Ink);
                }
            }
            self.draw_piles(piles, &times, end);
        }
        self.slow_handle(rows, end);
    }

    /// A line through the plot at a time, with its name in the row above.
    pub(super) fn mark(
        &mut self,
        row: Area,
        plot: Area,
        name: &str,
        time: f32,
        end: f32,
        colour: Token,
    ) {
        let top = plot.point(time / end, 0.0);
        self.sketch.line_behind_labels(top, top.down(plot.h), Style::line(colour, MEDIUM));
        self.label_in_row(
            Text::name(&format!("{name}: {}", ms(time))).ink(colour).optional(),
            row,
            top.x,
        );
    }

    pub(super) fn slow_handle(&mut self, plot: Area, end: f32) {
        let value = self.settings.slow_ms;
        let area = slice(
            plot,
            value as f32 * (1.0 - SLOW_SPREAD) / end,
            value as f32 * (1.0 + SLOW_SPREAD) / end,
        );
        let handle = Handle {
            area,
            setting: Setting::SlowMs,
            value,
            range: 550..=3000,
            per_pixel: Some((end / plot.w, 0.0)),
        };
        if self.settings.slow > 0 {
            self.handles.push(handle);
        }
    }

    pub(super) fn draw_time_axis(&mut self, row: Area, end: f32) {
        for time in (0..end as u32).step_by(TICK_MS) {
            self.label_in_row(
                Text::soft(&number(time)).optional(),
                row,
                row.point(time as f32 / end, 0.0).x,
            );
        }
    }

    fn draw_piles(&mut self, plot: Area, times: &[u32], end: f32) {
        let mut heights = vec![0; (end / PILE_MS) as usize + 1];
        // Gives each time its pile, and its position in that pile.
        let stack = |time: &u32| {
            let pile = (*time as f32 / PILE_MS) as usize;
            heights[pile] += 1;
            (*time, pile, heights[pile] - 1)
        };
        let stacked: Vec<_> = times.iter().map(stack).collect();
        let width = plot.w * PILE_MS / end;
        let pitch = (width - THICK) / ABREAST as f32;
        let most_rows = heights.into_iter().fold(1, u32::max).div_ceil(ABREAST);
        let step = ((plot.h - THICK) / most_rows as f32).min(pitch);
        self.baseline(plot);
        for &(time, pile, nth) in &stacked[..(self.arrived() * times.len() as f32) as usize] {
            let below = (nth / ABREAST) as f32 * step;
            if time > SLOW_MS {
                let size = (PERSON_OF_PLOT * plot.w).min(self.line_height());
                self.sketch.person(
                    plot.point(time as f32 / end, 1.0).up(size / 2.0 + below),
                    size,
                    Token::Red,
                );
            } else {
                let across =
                    pile as f32 * width + THICK / 2.0 + ((nth % ABREAST) as f32 + 0.5) * pitch;
                let middle = plot.bottom_left().right(across).up(step / 2.0 + below);
                self.sketch.circle(middle, (step * 0.45).max(MEDIUM), Style::filled(Token::Blue));
            }
        }
    }
}
