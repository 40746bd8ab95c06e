//! What became of the requests over time: passed ones are dots above a line, refused ones crosses
//! below it. Such a timeline is a *track*, and requests that are close in time are stacked in a
//! *column*. Above the track, a step chart may show the *level*: how many requests were allowed.

use super::marks::{self, TOKEN_COLOUR, bold_number, user_colour};
use super::{Extra, Lane, glow};
use crate::settings::{Beside, LimiterKind, Reaction};
use crate::subjects::{PASSED, REFUSED, REQUESTS};
use crate::trail::{self, Batch, Marks};
use draw::scene::{Ink, Token};
use explainer::{Parts, grouped};
use flow::{TICK, Topic};
use sim::{Micros, SECOND};
use sketch::sizes::{HAIRLINE, LINE_HEIGHT, MEDIUM, THIN};
use sketch::{Area, Em, Path, Place, Point, Sketch, Style, Text, TimeScale, Track, WIRE, tint};

const MIN_TRACK_HEIGHT: Em = Em(2.4);
const MAX_TRACK_HEIGHT: Em = Em(5.4);
const LEVEL_HEIGHT: Em = Em(3.0);
/// The column left of the plots.
const MIN_LABELS_WIDTH: Em = Em(6.6);
const MAX_LABELS_WIDTH: Em = Em(8.0);
/// From one mark to the next.
const MIN_PITCH: Em = Em(0.4);
const MAX_PITCH: Em = Em(0.52);
/// Marks may come as near as this share of their pitch.
const CLOSEST: f32 = 0.8;

/// The stretch of time that all tracks of a picture show.
pub fn scale(lane: &Lane, plot: Area) -> TimeScale {
    let length = lane.topic.settings.history_length();
    TimeScale {
        plot,
        from: lane.system.now.saturating_sub(length),
        to: lane.system.now.max(length),
    }
}

fn mark_pitch(sketch: &Sketch) -> f32 {
    const MARKS_ACROSS: f32 = 80.0;
    (sketch.frame().w / MARKS_ACROSS).max(MIN_PITCH * sketch.em).min(MAX_PITCH * sketch.em)
}

/// Joins the batches that would be drawn on top of each other.
fn columns(sketch: &Sketch, scale: TimeScale, marks: &Marks) -> Vec<Batch> {
    let ticks = ((scale.to - scale.from) / TICK) as f32;
    let ticks_per_column =
        (CLOSEST * mark_pitch(sketch) * ticks / scale.plot.w.max(1.0)).ceil().max(1.0);
    let length = TICK * ticks_per_column as Micros;

    let mut columns: Vec<Batch> = Vec::new();
    for batch in marks.since(scale.from) {
        match columns.last_mut().filter(|column| column.at / length == batch.at / length) {
            Some(column) => column.count += batch.count,
            None => columns.push(batch),
        }
    }
    columns
}

/// The largest number of requests in one column of any of these tracks, so that they can share a
/// scale.
pub fn tallest(sketch: &Sketch, scale: TimeScale, tracks: &[&trail::Track]) -> u32 {
    let marks = tracks.iter().flat_map(|track| [&track.passed, &track.refused]);
    marks
        .flat_map(|marks| columns(sketch, scale, marks))
        .map(|column| column.count)
        .max()
        .unwrap_or(1)
}

/// Writes “now” and round moments under a plot.
pub fn draw_axis(sketch: &mut Sketch, lane: &Lane, plot: Area) {
    let scale = scale(lane, plot);
    sketch.label(
        Text::new("now").small(),
        Place::below(Point::new(scale.x(lane.system.now), plot.bottom())),
    );
    sketch.time_axis(scale);
}

/// Draws the optional parts at the bottom of an area, if the height `needed` is left above them.
/// Returns the area above them.
pub fn draw_below(sketch: &mut Sketch, area: Area, needed: Em, lane: &Lane, parts: Parts) -> Area {
    let em = sketch.em;
    let has_track = parts.has(Extra::History);
    let has_level = parts.has(Extra::Level);
    let axis = LINE_HEIGHT * em;
    let lowest_part = if has_track { MIN_TRACK_HEIGHT } else { LEVEL_HEIGHT };
    let highest_track = if has_track { MAX_TRACK_HEIGHT * em } else { 0.0 };
    let level_height = if has_level { LEVEL_HEIGHT * em } else { 0.0 };
    let least = axis + lowest_part * em;
    let most = axis + highest_track + level_height;
    let history =
        Track::share(0.25).at_least(least).at_most(most).optional().only_if(has_track || has_level);
    let [rest, history] =
        area.rows(sketch.space.small, [Track::rest().at_least(needed * em), history]);
    if history.is_empty() {
        return rest;
    }

    // If there is no room for both parts, the level is left out.
    let level = Track::fixed(LEVEL_HEIGHT * em).only_if(has_level);
    let level = if has_track { level.optional() } else { level };
    let track = Track::rest().at_least(MIN_TRACK_HEIGHT * em).only_if(has_track);
    let [level, track, _] = history.rows(0.0, [level, track, sketch.lines(1)]);
    let labels = Track::share(0.2).at_least(MIN_LABELS_WIDTH * em).at_most(MAX_LABELS_WIDTH * em);
    let [labels, plot, _] = history.columns(0.0, [labels, Track::rest(), Track::fixed(em)]);

    if !level.is_empty() {
        draw_level(
            sketch,
            labels.in_row(level),
            plot.in_row(level.padded(0.0, sketch.space.small)),
            lane,
        );
    }
    if has_track {
        let everyone = &lane.topic.trail.everyone;
        draw_track(
            sketch,
            plot.in_row(track),
            lane,
            everyone,
            tallest(sketch, scale(lane, plot), &[everyone]),
        );
        let passed = total(&everyone.passed, Token::Green).then(Text::soft("passed"));
        let refused = total(&everyone.refused, Token::Red).then(Text::soft("refused"));
        sketch.label(passed.over(refused), Place::starting_at(labels.in_row(track).left_middle()));
    }
    let (above_axis, _) = plot.split_bottom(axis);
    draw_axis(sketch, lane, above_axis);
    rest
}

/// How many requests have passed, or were refused, in the whole run.
pub fn total(marks: &Marks, colour: Token) -> Text {
    bold_number(marks.total as usize, if marks.total == 0 { Token::Soft } else { colour }).small()
}

/// `tallest` is the number of requests that fills half the plot's height.
pub fn draw_track(
    sketch: &mut Sketch,
    plot: Area,
    lane: &Lane,
    track: &trail::Track,
    tallest: u32,
) {
    let scale = scale(lane, plot);
    for (area, group) in [(plot, REQUESTS), (plot.row(0, 2), PASSED), (plot.row(1, 2), REFUSED)] {
        glow::draw(sketch, area, group);
    }
    draw_window_edges(sketch, scale, lane);
    sketch.line(plot.left_middle(), plot.right_middle(), Style::line(Token::Line, HAIRLINE));
    sketch.moment_line(scale, lane.system.now, Style::line(Token::Ink, HAIRLINE));
    for (marks, fate) in [(&track.passed, Fate::Passed), (&track.refused, Fate::Refused)] {
        let columns = columns(sketch, scale, marks);
        draw_columns(sketch, scale, &columns, fate, tallest);
        // Among many tracks, only a few columns would have room for a number.
        if lane.topic.settings.beside != Beside::All {
            number_columns(sketch, scale, &columns, fate);
        }
    }
    draw_retry_wait(sketch, scale, lane, track);
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Fate {
    Passed,
    Refused,
}

impl Fate {
    fn colour(self) -> Token {
        if self == Fate::Passed { Token::Green } else { Token::Red }
    }

    /// The point so many pixels from a track's line, on this fate's side.
    fn off_line(self, on_line: Point, pixels: f32) -> Point {
        if self == Fate::Passed { on_line.up(pixels) } else { on_line.down(pixels) }
    }
}

/// Stacks the requests of each column. Where the marks would not fit, a column is a bar.
fn draw_columns(
    sketch: &mut Sketch,
    scale: TimeScale,
    columns: &[Batch],
    fate: Fate,
    tallest: u32,
) {
    const RADIUS_SHARE: f32 = 0.44;
    let half = scale.plot.h / 2.0 - HAIRLINE;
    let pitch = mark_pitch(sketch).min(half).max(0.0);
    let radius = RADIUS_SHARE * pitch;
    let step = ((half - pitch) / (tallest.max(2) - 1) as f32).min(pitch).max(0.0);

    let mut singles = Vec::new();
    let mut bars = Path::default();
    for &Batch { at, count } in columns {
        let first = fate.off_line(scale.point(at, scale.plot), pitch / 2.0 + HAIRLINE);
        if count == 1 || step >= CLOSEST * pitch {
            singles.extend((0..count).map(|nth| fate.off_line(first, step * nth as f32)));
        } else {
            let end = fate.off_line(first, step * (count - 1) as f32 + radius);
            bars = bars.jump_to(fate.off_line(first, -radius)).line_to(end);
        }
    }

    sketch.path(&bars, Style::line(fate.colour(), CLOSEST * 2.0 * radius));
    if fate == Fate::Passed {
        return sketch.dots(singles, radius, fate.colour());
    }
    let crosses =
        singles.into_iter().fold(Path::default(), |path, at| path.with_cross(at, CLOSEST * radius));
    sketch.path(&crosses, Style::line(fate.colour(), THIN));
}

/// Writes the size of each burst that has no other column near it.
fn number_columns(sketch: &mut Sketch, scale: TimeScale, columns: &[Batch], fate: Fate) {
    const MIN_BURST_SIZE: u32 = 3;
    const FAR_APART: Micros = 4 * TICK;
    let pitch = mark_pitch(sketch);
    let on_line = |at| scale.point(at, scale.plot);
    let height = (scale.plot.h / 2.0).min(LINE_HEIGHT * sketch.em + pitch / 2.0);
    for (index, column) in columns.iter().enumerate() {
        let before = columns[..index].last().map(|previous| previous.at);
        let after = columns.get(index + 1).map(|next| next.at);
        let is_far = |other: Micros| other.abs_diff(column.at) > FAR_APART;
        if column.count < MIN_BURST_SIZE || !before.is_none_or(is_far) || !after.is_none_or(is_far)
        {
            continue;
        }

        // The number goes to the left of the column, or else to its right.
        let room_until = |until| {
            Area::between(on_line(column.at), fate.off_line(on_line(until), height))
                .padded(pitch, 0.0)
        };
        let left = Place::right_in(room_until(before.unwrap_or(scale.from)));
        let right = Place::left_in(room_until(after.unwrap_or(scale.to)));
        let number = bold_number(column.count as usize, fate.colour()).small().optional();
        sketch.label(number, left.or(right));
    }
}

/// Dashed lines where fixed windows meet, and a band where the counters were lost.
fn draw_window_edges(sketch: &mut Sketch, scale: TimeScale, lane: &Lane) {
    let settings = &lane.topic.settings;
    if matches!(settings.limiter, LimiterKind::FixedWindow | LimiterKind::SlidingCounter) {
        let window = settings.window.micros();
        for index in scale.from / window + 1..=scale.to / window {
            sketch.moment_line(scale, index * window, Style::line(WIRE, HAIRLINE).dashed());
        }
    }
    if let Some(at) = lane.topic.trail.counters_lost_at.filter(|at| scale.shows(*at)) {
        let band = Area::around(scale.point(at, scale.plot), MAX_PITCH * sketch.em, scale.plot.h);
        sketch.rect(band, 0.0, Style::filled(Ink::with_alpha(Token::Red, 60)));
    }
}

/// Marks the time of `Retry-After`, if the only refusals belong to one burst and clients wait.
fn draw_retry_wait(sketch: &mut Sketch, scale: TimeScale, lane: &Lane, track: &trail::Track) {
    if lane.topic.settings.reaction != Reaction::Wait
        || track.refused.since(scale.from).count() != 1
    {
        return;
    }
    let refused = lane
        .topic
        .trail
        .verdicts_since(scale.from)
        .find_map(|verdict| Some((verdict.at, verdict.refusal?)));
    if let Some((at, refusal)) = refused {
        let wait =
            scale.during(at, at + Micros::from(refusal.retry_after) * SECOND, scale.plot.row(1, 2));
        let text = Text::soft(&format!("Retry-After: {} s", refusal.retry_after));
        let (_, after_marks) = wait.split_left(mark_pitch(sketch));
        marks::dimension(sketch, after_marks, text.or(&format!("{} s", refusal.retry_after)));
    }
}

/// How many requests the first counter would have let pass at each moment.
fn draw_level(sketch: &mut Sketch, labels: Area, plot: Area, lane: &Lane) {
    let scale = scale(lane, plot);
    let settings = &lane.topic.settings;
    let now = lane.system.now;
    let (name, latest) = lane.topic.level(&lane.system);
    let y = |level: f64| {
        plot.bottom() - plot.h * (level.floor() as f32 / settings.capacity() as f32).clamp(0.0, 1.0)
    };

    let mut levels = lane.system.levels(scale.from);
    levels.push((now, latest));
    let mut height = y(levels.first().map_or(latest, |(_, level)| *level));
    let mut line = Path::at(Point::new(plot.x, height));
    for (at, level) in levels {
        if y(level) != height {
            line = line
                .line_to(Point::new(scale.x(at), height))
                .line_to(Point::new(scale.x(at), y(level)));
            height = y(level);
        }
    }
    let line = line.line_to(Point::new(scale.x(now), height));
    let under =
        line.clone().line_to(Point::new(scale.x(now), plot.bottom())).line_to(plot.bottom_left());

    let colour =
        if settings.limiter == LimiterKind::TokenBucket { TOKEN_COLOUR } else { user_colour(0) };
    sketch.line(plot.bottom_left(), plot.bottom_right(), Style::line(Token::Line, HAIRLINE));
    sketch.path(&under.close(), Style::filled(tint(colour)));
    sketch.path(&line, Style::line(colour, MEDIUM));
    sketch.moment_line(
        TimeScale { plot: plot.in_row(labels), ..scale },
        now,
        Style::line(Token::Ink, HAIRLINE),
    );

    sketch.label(Text::soft(name), Place::starting_at(labels.left_middle()));
    sketch.label(
        Text::soft(&grouped(settings.capacity() as i64)).optional(),
        Place::left_of(plot.top_left()),
    );
    sketch.label(Text::soft("0").optional(), Place::left_of(plot.bottom_left()));
}
