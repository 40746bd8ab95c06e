//! The log: the searches for the trend on each day, the rebuilds between days, and whether the
//! trend was suggested.
//!
//! It is a bar chart below the trie, with a column for each day. Under a bar are the day's number
//! and a tick (suggested) or a cross (missed). A blue line between two days is a rebuild.

use super::{TREND, short_quote};
use crate::service::{LAST_DAY, Log};
use draw::scene::Token;
use explainer::words::number;
use sketch::sizes::{CARD_CORNER, CELL_CORNER, HAIRLINE, MARK_ARM, MEDIUM, THIN};
use sketch::{Area, Em, Key, Path, Place, Point, Sketch, Style, Text, Track, WIRE};

pub const LEAST_HEIGHT: Em = Em(6.0);
const REBUILD: Token = Token::Blue;
const SIGN_WIDTH: Em = Em(0.7);
const WEEK: usize = 7;

/// Draws the chart, and returns the sentence that explains it.
pub fn draw(sketch: &mut Sketch, area: Area, log: &Log) -> Text {
    let trend = short_quote(&log.trend);
    let head = Track::fixed(sketch.em + 2.0 * sketch.space.small);
    let [head, body] = area.rows(0.0, [head, Track::rest()]);
    let keys = keys(log);
    let [title, legend] =
        head.columns(0.0, [Track::rest(), Track::fixed(sketch.width_of_legend(&keys))]);

    sketch.line(area.top_left(), area.top_right(), Style::line(Token::Line, HAIRLINE));
    let text = Text::name(&format!("Query log: searches for {trend} each day"))
        .or(&format!("Log of {trend}"));
    sketch.label(text.or("Log"), Place::left_in(title));
    sketch.legend(legend, keys);
    if log.days.is_empty() {
        sketch.rect(
            body.inset(sketch.space.tiny),
            CARD_CORNER * sketch.em,
            Style::line(Token::Line, THIN).dashed(),
        );
        sketch.label(Text::soft("no day has passed since the last rebuild"), Place::inside(body));
    } else {
        draw_days(sketch, body, log);
    }
    note(log, &trend)
}

/// The entries of the legend.
fn keys(log: &Log) -> Vec<Key<'static>> {
    let mut keys = Vec::new();
    if log.days.iter().any(|day| day.is_suggested && !day.is_trending) {
        keys.push(Key::drawn(Text::soft("no trend"), SIGN_WIDTH, |sketch, sign| {
            draw_stale(sketch, sign.middle())
        }));
    }
    if !log.days.is_empty() {
        keys.push(Key::drawn(Text::soft("rebuild"), MARK_ARM, draw_rebuild));
    }
    keys
}

fn draw_days(sketch: &mut Sketch, area: Area, log: &Log) {
    const BAR_SHARE: f32 = 0.7;
    const MIN_BAR_HEIGHT_PX: f32 = 1.5;
    let suggested = Text::soft("suggested");
    let [names, days] =
        area.columns(sketch.space.tiny, [Track::fixed(sketch.width_of(&suggested)), Track::rest()]);
    let line = Track::fixed(sketch.em + sketch.space.small);
    let [bars, numbers, marks] = days.rows(0.0, [Track::rest(), line, line]);
    sketch.label(Text::soft("day"), Place::left_in(names.in_row(numbers)));
    sketch.label(suggested, Place::left_in(names.in_row(marks)));
    sketch.line(bars.bottom_left(), bars.bottom_right(), Style::line(WIRE, HAIRLINE));
    if log.days.iter().any(|day| day.is_trending) {
        sketch
            .label(Text::soft(&number(log.peak)), Place::aligned_in(names.in_row(bars), 1.0, 0.0));
    }

    for (index, column) in bars.grid(LAST_DAY as usize, 1, 0.0).cells().enumerate() {
        let day = log.days.get(index);
        if day.is_some() || (index + 1).is_multiple_of(WEEK) {
            sketch.label(
                Text::soft(&number(index + 1)).optional(),
                Place::inside(column.in_row(numbers)),
            );
        }

        let Some(day) = day else { continue };
        let height = bars.h * day.searches as f32 / log.peak.max(1) as f32;
        let bar = column.bottom_part(height.max(MIN_BAR_HEIGHT_PX));
        sketch.rect(
            bar.narrowed_to(BAR_SHARE * bar.w),
            CELL_CORNER * sketch.em,
            Style::filled(TREND),
        );
        let mark = column.in_row(marks).middle();
        match (day.is_suggested, day.is_trending) {
            (true, true) => sketch.tick(mark, MARK_ARM * sketch.em),
            (true, false) => draw_stale(sketch, mark),
            (false, true) => sketch.cross(mark, MARK_ARM * sketch.em),
            (false, false) => sketch.circle(mark, THIN, Style::filled(Token::Soft)),
        }

        if day.ends_with_rebuild && index + 1 < log.days.len() {
            draw_rebuild(sketch, column);
        }
    }
}

/// A line at the end of a day's column.
fn draw_rebuild(sketch: &mut Sketch, day: Area) {
    sketch.line(day.top_right(), day.bottom_right(), Style::line(REBUILD, MEDIUM));
}

/// Marks a day on which the trend is suggested although few search for it.
fn draw_stale(sketch: &mut Sketch, at: Point) {
    let tick = Path::in_area(
        Area::of_disc(at, MARK_ARM * sketch.em),
        &[(0.0, 0.5), (0.35, 0.85), (1.0, 0.1)],
    );
    sketch.path(&tick, Style::line(Token::Orange, MEDIUM));
}

fn note(log: &Log, trend: &str) -> Text {
    let top = |rest: &str, short_rest: &str| {
        Text::note(&format!("{trend} is today’s top search, {rest}."))
            .or(&format!("{trend} is top today, {short_rest}."))
    };
    match log.days.last().map(|day| (day.is_trending, day.is_suggested)) {
        Some((true, false)) => top("but its score in the trie is too low", "but scores too low"),
        Some((true, true)) => top("and the trie knows it", "and the trie knows it"),
        Some((false, true)) => {
            Text::note(&format!("Few search for {trend} today, but the trie suggests it."))
                .or(&format!("{trend} is rare today, but suggested."))
        }
        _ => Text::note("Searches go to the log. The trie learns of them only at a rebuild.")
            .or("The trie learns from the log only at a rebuild."),
    }
}
