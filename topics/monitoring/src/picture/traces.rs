//! The three pictures of traces. `draw_trace` is a waterfall with a bar (a span) for each service.
//! `draw_signals` puts that between a metric and a log line. `draw_sampling` has a bin of kept and
//! a bin of dropped traces.

use super::times::colour_of;
use super::{Handle, Picture, slice};
use crate::experiment::Timed;
use crate::model::requests::{COUNT, SERVICES};
use crate::settings::{Setting, Show};
use crate::subjects::SubjectKind;
use crate::words::ms;
use draw::scene::Token;
use explainer::words::count;
use sketch::sizes::{HAIRLINE, THICK, THIN};
use sketch::{Area, Em, Path, Place, Style, Text, Track, tint};

const NAME_WIDTH: Em = Em(6.8);
const TIME_WIDTH: Em = Em(6.2);
const MAX_SPAN_HEIGHT: Em = Em(3.0);
const MIN_TRACE_HEIGHT: Em = Em(8.0);
const LOG_LINES: f32 = 2.2;
const TRACE_TO_METRIC_HEIGHT: f32 = 1.8;
const CARD_ASPECT: f32 = 1.2;
const FEWEST_PLACES: usize = 28;
const SIGN_OF_CARD: f32 = 0.65;
const REQUESTS_PER_MINUTE: usize = 10;
/// What each service logs when it is the slow one.
const CAUSES: [&str; 5] =
    ["no free thread", "memory cleanup", "row locked", "no connection", "fraud check"];
/// The sign for a trace: where each of three spans begins and ends.
const SPANS_OF_SIGN: [(f32, f32); 3] = [(0.0, 1.0), (0.1, 0.55), (0.55, 1.0)];

impl Picture<'_> {
    pub(super) fn draw_trace(&mut self, body: Area, timed: &Timed) {
        let request = timed.requests[timed.traced()];
        let culprit = self.settings.culprit as usize;
        let em = self.sketch.em;
        self.selectable(body, SubjectKind::Trace);
        let body = self.heading(
            body,
            &format!("Trace {}", request.trace_id),
            "one request, from left to right",
        );
        let tracks = [Track::fixed(NAME_WIDTH * em), Track::rest(), Track::fixed(TIME_WIDTH * em)];
        let [names, plot, times] = body.columns(self.sketch.space.small, tracks);
        let now =
            if self.settings.show == Show::Trace { self.so_far(request.ms) } else { request.ms };
        let share = |time: u32| time.min(now) as f32 / request.ms as f32;
        let lane = |service: usize| {
            plot.row(service, SERVICES.len()).flattened_to((plot.h / 8.0).min(MAX_SPAN_HEIGHT * em))
        };

        for (nth, (service, span)) in SERVICES.iter().zip(request.trace(culprit)).enumerate() {
            let row = body.row(nth, SERVICES.len());
            if nth == culprit && request.is_slow() {
                self.sketch.rect(row.padded(0.0, THIN), THICK, Style::filled(Token::Wash));
            }

            let depth =
                std::iter::successors(service.caller, |caller| SERVICES[*caller].caller).count();
            let indented = names
                .in_row(row)
                .left_middle()
                .right((depth + 1) as f32 * self.sketch.space.medium);
            self.sketch.label(Text::new(service.name), Place::starting_at(indented));
            let handle = Handle {
                area: row,
                setting: Setting::Culprit,
                value: nth as u32,
                range: 0..=4,
                per_pixel: None,
            };
            if request.is_slow() {
                self.handles.push(handle);
            }
            if span.start_ms >= now {
                continue;
            }

            let colour = if nth == culprit { colour_of(request.ms) } else { Token::Blue };
            let until = |time: u32| slice(lane(nth), share(span.start_ms), share(time));
            let bar = until(span.end_ms);
            self.sketch.rect(bar, THIN, Style::filled(Token::Card));
            self.sketch.rect(bar, THIN, Style::filled(tint(colour)).outlined(colour, HAIRLINE));
            self.sketch.rect(until(span.start_ms + span.own_ms), THIN, Style::filled(colour));
            if self.settings.show == Show::Trace {
                let own = until(span.start_ms + span.own_ms);
                let (_, waiting) = bar.split_left(own.w);
                self.sketch.label(Text::soft("waits").optional(), Place::inside(waiting));
                if nth == culprit && request.is_slow() {
                    self.target.get_or_insert(own.bottom_middle());
                }
            }

            if let Some(caller) = service.caller {
                // The arrow keeps clear of the ends of earlier spans.
                let start = bar.left_part(bar.w.min(self.sketch.em));
                let from = start.in_row(lane(caller)).bottom_middle();
                self.sketch.arrow(from, start.top_middle(), Style::line(Token::Soft, HAIRLINE));
            }

            if span.end_ms <= now {
                let text = Text::name(&ms(span.end_ms - span.start_ms)).ink(colour);
                self.sketch.label(
                    text,
                    Place::ending_at(
                        times.in_row(row).right_middle().left(self.sketch.space.medium),
                    ),
                );
            }
        }
    }

    pub(super) fn draw_signals(&mut self, body: Area, timed: &Timed) {
        let trace =
            Track::share(TRACE_TO_METRIC_HEIGHT).at_least(MIN_TRACE_HEIGHT * self.sketch.em);
        let [metric, trace, log] = body.rows(
            self.sketch.space.medium,
            [Track::rest(), trace, Track::fixed(self.line_height() * LOG_LINES)],
        );
        self.selectable(metric, SubjectKind::Metric);
        self.selectable(log, SubjectKind::Log);
        let plot = self.heading(metric, "Metric", "the slowest request of each minute");
        let slowest = |times: &[u32]| times.iter().copied().fold(1, u32::max);
        let minutes = COUNT / REQUESTS_PER_MINUTE;
        let highest = slowest(&timed.times) as f32;
        let columns = plot.grid(minutes, 1, self.sketch.space.small).cells();
        for (column, time) in columns.zip(timed.times.chunks(REQUESTS_PER_MINUTE).map(slowest)) {
            self.sketch.rect(
                column.bottom_part(plot.h * time as f32 / highest),
                THIN,
                Style::filled(colour_of(time)),
            );
        }

        self.baseline(plot);
        let signals_shown = 1 + self.so_far(3);
        if signals_shown >= 2 {
            self.draw_trace(trace, timed);
            let traced = plot.column(timed.traced() / REQUESTS_PER_MINUTE, minutes);
            let time = timed.times[timed.traced()];
            let dot = traced.point(0.5, 1.0 - time as f32 / highest).down(THICK);
            self.sketch.circle(dot, THICK, Style::filled(Token::Ink));
            if timed.requests[timed.traced()].is_slow() {
                let text =
                    Text::soft(&format!("trace {}", timed.requests[timed.traced()].trace_id))
                        .optional();
                self.sketch
                    .label(text, Place::left_of(Area::around(dot.down(THICK), traced.w, 0.0)));
            }
        } else {
            self.selectable(trace, SubjectKind::Trace);
        }

        if signals_shown >= 3 {
            let request = timed.requests[timed.traced()];
            let culprit = self.settings.culprit as usize;
            let line = self.heading(log, "Log", &format!("of the {}", SERVICES[culprit].name));
            let cause = if request.is_slow() { CAUSES[culprit] } else { "ok" };
            let words = format!("{cause}, took {}", ms(request.trace(culprit)[culprit].own_ms));
            self.sketch.rect(line, THICK, Style::filled(Token::Wash));
            let text = Text::name(&format!("trace={}:", request.trace_id))
                .then(Text::new(&words).ink(colour_of(request.ms)));
            self.sketch.label(text, Place::left_in(line.padded(self.sketch.space.medium, 0.0)));
        }
    }

    pub(super) fn draw_sampling(&mut self, body: Area, timed: &Timed) {
        self.selectable(body, SubjectKind::Requests);
        let [dropped, kept] = body.columns(self.sketch.space.large, [Track::rest(), Track::rest()]);
        for (bin, is_kept) in [(kept, true), (dropped, false)] {
            self.draw_bin(bin, timed, is_kept);
        }
    }

    /// The kept or the dropped traces, piled up with the slow ones at the bottom.
    fn draw_bin(&mut self, area: Area, timed: &Timed, is_kept: bool) {
        let decided =
            timed.requests.iter().zip(&timed.is_kept).take(self.so_far(COUNT as u32) as usize);
        let inside = decided.filter(|(_, kept)| **kept == is_kept);
        let all = inside.clone().count();
        let slow = inside.filter(|(request, _)| request.is_slow()).count();

        let (name, colour) = if is_kept { ("kept", Token::Blue) } else { ("dropped", Token::Line) };
        let bin = self.heading(area, &count(all, "trace"), name).inset(THICK);
        let walls = [bin.top_left(), bin.bottom_left(), bin.bottom_right(), bin.top_right()];
        self.sketch.path(&Path::rounded(&walls, self.sketch.em), Style::line(Token::Soft, THICK));

        let places =
            timed.is_kept.iter().filter(|kept| **kept == is_kept).count().max(FEWEST_PLACES);
        let grid = bin.inset(self.sketch.em / 2.0).packed(places, CARD_ASPECT, THICK);
        for (nth, cell) in grid.cells().take(all).enumerate() {
            // The grid is mirrored, so that the bin fills from the bottom.
            let card = cell.moved(0.0, 2.0 * (bin.middle().y - cell.middle().y));
            self.sketch.rect(
                card,
                THICK,
                Style::filled(if nth < slow { Token::Red } else { colour }),
            );
            if is_kept || nth < slow {
                for (row, &(from, to)) in SPANS_OF_SIGN.iter().enumerate() {
                    let span =
                        slice(card.scaled(SIGN_OF_CARD).row(row, SPANS_OF_SIGN.len()), from, to);
                    self.sketch.rect(
                        span.flattened_to(span.h / 2.0),
                        THIN,
                        Style::filled(Token::Card),
                    );
                }
            }

            if nth == 0 && slow > 0 {
                self.target = Some(card.bottom_middle());
                self.remark = Some(format!(
                    "You {} the traces of {}.",
                    if is_kept { "can study" } else { "have lost" },
                    count(slow, "slow request")
                ));
            }
        }
    }
}
