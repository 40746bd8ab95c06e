//! Draws one request as a waterfall, with a row for each call: the part's name on the left,
//! indented under its caller; a bar on a time axis; and the duration on the right. A bar is red
//! while the call is queued, green during its work, and grey while it waits for other parts.

use crate::model::{Ending, Op, Span, Trace, Unit};
use crate::workbench::Run;
use draw::pen::truncate;
use draw::scene::{Ink, Token};
use sketch::sizes::{BADGE_RADIUS, CELL_CORNER, HAIRLINE};
use sketch::{Area, Em, Place, Sketch, Style, Text, TimeScale, Track};

const HEAD: Em = Em(1.9);
const ROW: Em = Em(2.0);
const MIN_ROW_HEIGHT: Em = Em(1.0);
/// The waterfall keeps room for this many calls, so that the parts stay in place from one request
/// to the next.
const LEAST_ROWS: usize = 3;
/// How far a call's name is indented from its caller's.
const INDENT: Em = Em(0.5);
/// The most that the names take of the width, and the least that the bars do.
const NAMES_SHARE: f32 = 0.26;
const BARS_SHARE: f32 = 0.42;
/// The height of a bar, as a share of its row.
const BAR_SHARE: f32 = 0.8;
const SHORTEST_BAR_PX: f32 = 1.5;

pub fn height(sketch: &Sketch, trace: &Trace) -> f32 {
    HEAD * sketch.em + ROW * sketch.em * trace.spans.len().max(LEAST_ROWS) as f32
}

pub fn draw(sketch: &mut Sketch, area: Area, run: &Run, trace: &Trace) {
    let Some(whole) = trace.spans.first() else { return };
    let em = sketch.em;
    sketch.line(area.top_left(), area.top_right(), Style::line(Token::Line, HAIRLINE));
    let (head, body) = area.split_top(HEAD * em);
    let spans = &trace.spans[..trace.spans.len().min((body.h / (MIN_ROW_HEIGHT * em)) as usize)];
    draw_head(sketch, head, trace, spans.len());

    let name_of = |span: &Span| Text::new(run.part_name(span.part)).small();
    let indent_of = |span: &Span| (INDENT * em * span.depth as f32).min(NAMES_SHARE * body.w / 2.0);
    let widest = spans
        .iter()
        .map(|span| indent_of(span) + sketch.width_of(&name_of(span)))
        .fold(0.0, f32::max);
    let endings: Vec<_> = spans.iter().map(ending).collect();
    let names = Track::fixed(widest.min(NAMES_SHARE * body.w));
    let bars = Track::rest().at_least(BARS_SHARE * body.w);
    let [names, plot, results] =
        body.columns(sketch.space.large, [names, bars, sketch.column_for(&endings)]);

    let end = trace.spans.iter().map(|span| span.ended).max().unwrap_or(0);
    let scale = TimeScale { plot, from: whole.began, to: end.max(whole.began + 1) };
    let rows = spans.len().max((body.h / (ROW * em)) as usize);
    for (index, (span, ending)) in spans.iter().zip(endings).enumerate() {
        let name = names.row(index, rows).split_left(indent_of(span)).1;
        let cut = truncate(run.part_name(span.part).into(), name.w, em);
        sketch.label(name_of(span).or(&cut), Place::left_in(name));
        draw_bar(sketch, plot.row(index, rows), scale, span);
        sketch.label(ending, Place::left_in(results.row(index, rows)));
    }
}

/// The title. The waterfall has room for `shown` of the calls.
fn draw_head(sketch: &mut Sketch, area: Area, trace: &Trace, shown: usize) {
    let noun = if trace.op == Op::Read { "One read" } else { "One write" };
    let cut = if shown < trace.spans.len() {
        format!(", {shown} of {} calls", trace.spans.len())
    } else {
        "".into()
    };
    sketch.label(
        Text::name(&format!("{noun}{cut}, from start to end")).or(&format!("{noun}{cut}")),
        Place::left_in(area),
    );
}

fn draw_bar(sketch: &mut Sketch, row: Area, scale: TimeScale, span: &Span) {
    let stretches = [
        (span.began, span.started, Token::Red, "waits in the queue", "queued"),
        (span.started, span.worked, Token::Green, "works", ""),
        (span.worked, span.ended, Token::Soft, "waits for a response", "waits"),
    ];
    for (from, to, colour, words, short) in stretches.into_iter().filter(|(from, to, ..)| to > from)
    {
        let ink = Ink::with_alpha(colour, if colour == Token::Soft { 50 } else { 130 });
        let bar = scale.during(from, to, row.flattened_to(BAR_SHARE * row.h));
        sketch.rect(
            Area { w: bar.w.max(SHORTEST_BAR_PX), ..bar },
            CELL_CORNER * sketch.em,
            Style::filled(ink),
        );
        sketch.label(
            Text::new(words).or(short).small().optional(),
            Place::inside(bar.in_row(row).padded(sketch.em, 0.0)),
        );
    }
    if span.ending.is_failure() {
        sketch.failure_badge(scale.point(span.ended, row), BADGE_RADIUS * sketch.em);
    }
}

/// How long a call took, and how it ended. If room is short, the time is dropped, since the bar
/// shows it.
fn ending(span: &Span) -> Text {
    let time = Unit::Time.show(span.ended.saturating_sub(span.began));
    let text = match span.ending {
        Ending::Done => Text::new(&time),
        ending => Text::new(&format!("{time}, {}", ending.label())).or(ending.label()),
    };
    text.small().ink(if span.ending.is_failure() || span.ending == Ending::Stale {
        Token::Red
    } else {
        Token::Ink
    })
}
