//! A time line of the attempts, with a row for each client.
//!
//! An attempt is a bar: grey while it runs, green if it succeeded, and with a red cross at its end
//! if it failed. A dashed orange line is time spent waiting at the breaker, and a circle is a
//! planned retry. A strip above the rows shows the breaker's state, and faults are shaded.

use super::attempts::{self, RETRY, client_hue};
use super::{Extra, Lane, breaker, clients, load};
use crate::records::{Attempt, NAMES, RequestHistory};
use crate::settings::BackoffKind;
use draw::scene::{Ink, Token};
use flow::{HasTraffic, Outcome};
use sim::{Micros, SECOND};
use sketch::sizes::{CELL_CORNER, HAIRLINE, LINE_HEIGHT, MARK_ARM, MEDIUM, THICK, THIN};
use sketch::{
    Area, Em, FAULT_SHADE, Look, Path, Place, Point, Sketch, Style, Text, TimeScale, Track, WIRE,
    faded,
};

const RUNNING: Ink = Ink::with_alpha(Token::Soft, 90);
const MAX_SPAN: Micros = 10 * SECOND;

/// The scale stands still until the present nears its end, and then scrolls. The rest is room for
/// planned retries.
pub fn time_scale(plot: Area, lane: Lane) -> TimeScale {
    let settings = &lane.calls.settings;
    let mut length = settings.traffic().run_length.micros().min(MAX_SPAN);
    if !lane.is_manual() {
        let end = (lane.now() + length / 4).max(length);
        return TimeScale { plot, from: end - length, to: end };
    }

    // With only the user's requests, the axis is no longer than they need.
    let has_waits = |lane: Lane| {
        let settings = &lane.calls.settings;
        settings.backoff != BackoffKind::None
            || !settings.timeout.is_zero()
            || lane.calls.breaker.is_some()
    };
    if !lane.each().any(has_waits) {
        length = length.min((5 * settings.service_time.micros()).max(SECOND / 2));
    }
    if lane.shows(Extra::Ledger) {
        length = length * 3 / 5;
    }
    // Without traffic, the axis begins at the first request and stays with the last.
    let histories = || {
        lane.each()
            .flat_map(|lane| lane.calls.records.clients.all())
            .flat_map(|client| &client.histories)
    };
    let first = histories().map(|history| history.born).min().unwrap_or(lane.now());
    let last = histories()
        .map(|history| history.end().map_or(lane.now(), |(at, _)| at))
        .max()
        .unwrap_or(first);
    let end = (first.saturating_sub(length / 10) + length).max(last + length / 20);
    TimeScale { plot, from: end - length, to: end }
}

/// The marks of all rows, collected by their look so that each look is one shape.
#[derive(Default)]
struct Marks {
    /// The backoff between two attempts, as far as it has passed.
    waits: Path,
    /// The rest of a backoff.
    planned: Path,
    planned_attempts: Path,
    held: Path,
    running: Path,
    succeeded: Path,
    failed: Path,
    /// The place of the latest failure or planned retry, for a note.
    latest: Option<Point>,
}

fn add(path: &mut Path, change: impl FnOnce(Path) -> Path) {
    *path = change(std::mem::take(path));
}

fn add_line(path: &mut Path, from: f32, to: f32, y: f32) {
    if to > from {
        add(path, |path| path.jump_to(Point::new(from, y)).line_to(Point::new(to, y)));
    }
}

impl Marks {
    /// Adds the marks of one request at height `y`. `arm` is the size of a cross.
    fn add_history(
        &mut self,
        history: &RequestHistory,
        axis: TimeScale,
        y: f32,
        arm: f32,
        now: Micros,
    ) {
        let cross_width = 2.4 * arm + THIN;
        let mut end_before: Option<f32> = None;
        let mut last_failure = None;
        for attempt in &history.attempts {
            let ended = attempt.ended.map_or(now, |(at, _)| at);
            if ended < axis.from {
                continue;
            }
            let sent = axis.x(attempt.sent);
            let admitted = axis.x(attempt.admitted.unwrap_or(ended));

            // Attempts that end at the same moment are drawn side by side.
            let end = axis
                .x(ended)
                .max(end_before.map_or(0.0, |before| before + cross_width))
                .min(axis.plot.right());
            add_line(&mut self.waits, end_before.unwrap_or(sent), sent, y);
            add_line(&mut self.held, sent, admitted, y);
            match attempt.ended {
                Some((_, Outcome::Good)) => {
                    add_line(&mut self.succeeded, admitted, end.max(admitted + MEDIUM), y)
                }
                Some(_) => {
                    add_line(&mut self.running, admitted, axis.x(ended), y);
                    add(&mut self.failed, |path| path.with_cross(Point::new(end, y), arm));
                    last_failure = Some(end);
                }
                None => add_line(&mut self.running, admitted, end, y),
            }
            end_before = Some(end);
        }

        if let (Some(at), Some(end)) = (history.retry_at, end_before) {
            add_line(&mut self.waits, end, axis.x(now), y);
            add_line(&mut self.planned, axis.x(now).max(end), axis.x(at), y);
            if at <= axis.to {
                add(&mut self.planned_attempts, |path| {
                    attempts::with_circle(path, Point::new(axis.x(at), y), arm)
                });
            }
        }

        let latest = history
            .retry_at
            .map(|at| axis.x(at))
            .or(last_failure)
            .map(|x| Point::new(x, y - 2.5 * arm));
        let has_retry = history.attempts.len() > 1 || history.retry_at.is_some();
        if has_retry
            && let Some(latest) = latest
            && self.latest.is_none_or(|before| latest.x > before.x + 1.0)
        {
            self.latest = Some(latest);
        }
    }

    fn draw(&self, sketch: &mut Sketch, bar: f32, arm: f32) {
        let stroke = arm / 2.0;
        sketch.path(&self.waits, Style::line(Token::Line, HAIRLINE));
        sketch.path(&self.planned, Style::line(faded(RETRY), stroke.min(HAIRLINE)).dashed());
        sketch.path(&self.held, Style::line(Token::Orange, (bar / 3.0).max(THIN)).dashed());
        sketch.path(&self.running, Style::line(RUNNING, bar));
        sketch.path(&self.succeeded, Style::line(Token::Green, bar));
        sketch.path(&self.failed, Style::line(Token::Red, stroke.clamp(HAIRLINE, THICK)));
        sketch.path(
            &self.planned_attempts,
            Style::filled(Token::Card).outlined(RETRY, stroke.clamp(HAIRLINE, MEDIUM)),
        );
    }
}

/// Draws the breaker's states and the clients' rows, and the time axis in the row `moments` if
/// there is one. Returns where a note may point.
pub fn draw(sketch: &mut Sketch, area: Area, lane: Lane, moments: Option<Area>) -> Option<Point> {
    /// In one of several lanes, the names are left out if the plot would be narrower than this.
    const NARROW_PLOT: Em = Em(22.0);
    let Sketch { em, space, .. } = *sketch;
    let widest = ["attempt 8", "Max"].map(Text::name);
    let plot =
        Track::rest().at_least(if lane.is_alone() { area.w * 0.8 } else { NARROW_PLOT * em });
    let names = if lane.is_alone() {
        sketch.column_for(&widest)
    } else {
        sketch.column_for(&widest).optional()
    };
    let names = if lane.compares_breakers() { Track::fixed(space.small) } else { names };
    let [names, plot] = area.split_right(space.medium).0.columns(space.small, [names, plot]);

    let states = Track::share(1.0)
        .at_least(em)
        .at_most(LINE_HEIGHT * em)
        .only_if(lane.calls.breaker.is_some());
    let [states, rows] = plot.rows(space.tiny, [states, Track::share(4.5)]);
    let axis = time_scale(plot, lane);

    if !states.is_empty() {
        draw_breaker_states(sketch, axis, states, lane);
    }
    for band in load::faults(lane) {
        let shade = axis.during(band.from, band.until, rows);
        sketch.rect(shade, 0.0, Style::filled(FAULT_SHADE));
        if lane.is_alone() {
            let place = Place::inside(shade.top_part(LINE_HEIGHT * em))
                .or(Place::aligned_in(shade, 0.5, 1.0));
            sketch.label(Text::new(band.label).small().optional(), place);
        }
    }
    sketch.line(plot.bottom_left(), plot.bottom_right(), Style::line(WIRE, HAIRLINE));
    if clients::waiting(lane.system) > 0 {
        sketch.moment_line(
            TimeScale { plot: rows, ..axis },
            lane.now(),
            Style::line(WIRE, HAIRLINE),
        );
    }
    if let Some(moments) = moments {
        sketch.time_axis(TimeScale { plot: plot.in_row(moments.top_part(0.0)), ..axis });
    }
    match lane.calls.records.clients.all() {
        [only] if lane.is_manual() => {
            draw_attempts_apart(sketch, axis, rows, names, only.histories.back()?, lane)
        }
        _ => draw_clients(sketch, axis, rows, names, lane),
    }
}

/// Draws a row for each client. Returns where a note may point.
fn draw_clients(
    sketch: &mut Sketch,
    axis: TimeScale,
    rows: Area,
    names: Area,
    lane: Lane,
) -> Option<Point> {
    const BAR_SHARE_OF_ROW: f32 = 0.7;
    let count = lane
        .each()
        .map(|lane| lane.calls.records.clients.all().len())
        .fold(if lane.is_manual() && lane.is_alone() { 1 } else { NAMES.len() }, usize::max);
    let height = rows.h / count as f32;
    let bar = (BAR_SHARE_OF_ROW * height).min(LINE_HEIGHT * sketch.em).max(height / 2.5).max(THIN);
    let arm = (height / 3.0).min(MARK_ARM * sketch.em).max(bar / 5.0).max(THIN);

    let mut marks = Marks::default();
    let mut latest = Vec::new();
    let mut result = None;
    for (index, client) in lane.calls.records.clients.all().iter().enumerate() {
        let row = rows.row(index, count);
        for history in &client.histories {
            marks.add_history(history, axis, row.middle().y, arm, lane.now());
        }
        if lane.has_names() {
            draw_name(sketch, names.in_row(row), index, lane);
            if lane.is_manual() && lane.is_alone() {
                let timeout = lane.calls.settings.timeout.micros();
                result = result.or(draw_result(
                    sketch,
                    axis,
                    row.flattened_to(bar),
                    client.histories.back(),
                    timeout,
                ));
            }
            latest.extend(
                client
                    .histories
                    .back()
                    .and_then(|history| history.attempts.last())
                    .map(|last| (row, last)),
            );
        }
    }
    marks.draw(sketch, bar, arm);

    // Say what the breaker did with the newest attempts.
    let newest = latest.iter().map(|(_, last)| last.sent).max();
    latest.retain(|(_, last)| Some(last.sent) == newest && treatment(last).is_some());
    let has_trial = latest.iter().any(|(_, last)| last.is_trial);
    for (index, (row, last)) in latest.iter().enumerate() {
        let Some((word, colour)) = treatment(last) else { continue };
        // Low rows have room only for the trial's word, and for one that stands for the calls
        // beside the trial.
        let is_needed = last.is_trial || (has_trial && index == latest.len() / 2);
        let start = axis.point(last.sent, *row).left(arm);
        let text = Text::new(word).small().ink(colour).optional_if(!is_needed);
        sketch.label(text, Place::left_of(start).within(start.x - rows.x));
    }

    let end_of = |(row, last): &(Area, &Attempt)| {
        axis.point(last.ended.map_or(lane.now(), |(at, _)| at), *row).up(bar / 2.0)
    };
    marks.latest.or(latest.first().map(end_of)).or(result)
}

/// A client's name, under its icon if the time line is the only panel.
fn draw_name(sketch: &mut Sketch, area: Area, client: usize, lane: Lane) {
    let hue = client_hue(client);
    let figure = Track::fixed(area.w).optional().only_if(lane.shows(Extra::OnePanel));
    let [figure, caption] = area.rows(0.0, [figure, sketch.lines(1)]);
    if !figure.is_empty() {
        sketch.person(figure.middle(), figure.h, hue);
    }
    let name = Text::name(NAMES.get(client).copied().unwrap_or_default()).small().ink(hue);
    sketch.label(name.optional(), Place::inside(caption));
}

/// Says how a request ended, and shows the time that an answer had to spare. Returns the end of its
/// bar.
fn draw_result(
    sketch: &mut Sketch,
    axis: TimeScale,
    row: Area,
    history: Option<&RequestHistory>,
    timeout: Micros,
) -> Option<Point> {
    let (at, words, ink) = match history?.end()? {
        (at, Outcome::Good) => (at, "answered", Token::Green),
        (at, Outcome::TimedOut) => (at, "timed out", Token::Red),
        _ => return None,
    };
    let spare = axis.during(at, at.max(history?.attempts.last()?.sent + timeout), row);
    if spare.w > THIN {
        sketch.rect(spare, 0.0, Look::Ghost(ink).style());
        sketch.line(spare.top_right(), spare.bottom_right(), Style::line(Token::Red, THICK));
    }
    let room = row.split_left(spare.right() + sketch.em - row.x).1;
    sketch.label(Text::name(words).small().ink(ink).optional(), Place::left_in(room));
    Some(spare.top_right())
}

/// What the breaker did with an attempt, if it did not just let it pass.
fn treatment(attempt: &Attempt) -> Option<(&'static str, Token)> {
    let was_refused =
        attempt.admitted.is_none() && matches!(attempt.ended, Some((_, Outcome::Refused)));
    if was_refused {
        Some(("refused", Token::Red))
    } else if attempt.is_trial {
        Some(("trial", Token::Soft))
    } else if was_held(attempt) {
        Some(("held", Token::Orange))
    } else {
        None
    }
}

/// Whether the breaker has made an attempt wait, or still does.
fn was_held(attempt: &Attempt) -> bool {
    attempt.admitted.map_or(attempt.ended.is_none(), |admitted| admitted > attempt.sent)
}

/// Draws the only request with a row for each attempt. If the server still works on an attempt
/// after its timeout, its bar continues dashed.
fn draw_attempts_apart(
    sketch: &mut Sketch,
    axis: TimeScale,
    rows: Area,
    names: Area,
    history: &RequestHistory,
    lane: Lane,
) -> Option<Point> {
    const MAX_BAR_HEIGHT: Em = Em(2.4);
    let Sketch { em, space, .. } = *sketch;
    let hue = client_hue(0);

    // The label of a fault goes above the rows.
    let rows = rows.split_top((LINE_HEIGHT * em).min(rows.h / 5.0)).1;
    let mut spot = None;
    for (index, attempt) in
        history.attempts.iter().enumerate().filter(|(_, attempt)| attempt.sent >= axis.from)
    {
        let row = rows.row(index, history.attempts.len().max(2));
        sketch.label(
            Text::name(&format!("attempt {}", index + 1)).small(),
            Place::left_in(names.in_row(row)),
        );
        let ended = attempt.ended.map_or(lane.now(), |(at, _)| at);
        let bar = axis.during(
            attempt.sent,
            ended,
            row.flattened_to((row.h / 2.0).min(MAX_BAR_HEIGHT * em)),
        );
        sketch.rect(bar, CELL_CORNER * em, Style::filled(hue));
        let arm = (bar.h / 3.0).min(MARK_ARM * em);
        let mark = bar.right_middle().right(2.0 * arm);
        match attempt.ended {
            Some((_, Outcome::TimedOut)) => {
                let late = axis.during(ended, attempt.served.unwrap_or(lane.now()), bar);
                sketch.rect(late, CELL_CORNER * em, Look::Ghost(hue).style());
                let wall = bar.right_part(0.0).padded(0.0, -space.tiny);
                sketch.line(wall.top_left(), wall.bottom_left(), Style::line(Token::Red, THICK));
                if index == 0 {
                    sketch.label(Text::name("timeout").small().ink(Token::Red), Place::above(wall));
                }
                if index == 0 && attempt.served.is_some() {
                    let served = Text::soft("served all the same").or("served");
                    sketch.label(served, Place::right_of(late).within(rows.right() - late.right()));
                }
            }
            Some((_, Outcome::Good)) => sketch.tick(mark, arm),
            Some(_) => sketch.cross(mark, arm),
            None => {}
        }
        spot = Some(bar.right_middle());
    }
    spot
}

fn draw_breaker_states(sketch: &mut Sketch, axis: TimeScale, strip: Area, lane: Lane) {
    for (from, until, state) in lane.calls.records.breaker_spans(lane.now()) {
        let (word, hue) = breaker::describe(state);
        sketch.labelled_bar(
            axis.during(from, until, strip),
            Look::Tinted(hue),
            Text::new(word).optional(),
        );
    }
}

/// What the breaker did with the latest calls that came together.
pub fn summary(lane: Lane) -> Text {
    let latest =
        || lane.calls.records.clients.all().iter().filter_map(|client| client.histories.back());
    let born = latest().map(|history| history.born).max();
    let together = latest().filter(|history| Some(history.born) == born);
    let calls: Vec<_> = together.filter_map(|history| history.attempts.first()).collect();
    if !calls.iter().any(|call| call.is_trial) {
        return Text::new("");
    }

    let refused = calls.iter().filter(|call| call.admitted.is_none() && !was_held(call)).count();
    // For each call that had to wait: when it was let through, if it has been.
    let held: Vec<_> =
        calls.iter().filter(|call| was_held(call)).map(|call| call.admitted).collect();
    Text::new(&match held.as_slice() {
        [] if refused == 0 => String::new(),
        [] => format!("refuses {refused} during the trial"),
        [first @ Some(_), ..] if held.iter().all(|other| other == first) => {
            format!("holds {}, then lets all through", held.len())
        }
        [Some(_), ..] => format!("holds {}, and runs one at a time", held.len()),
        [None, ..] => format!("holds {} during the trial", held.len()),
    })
}
