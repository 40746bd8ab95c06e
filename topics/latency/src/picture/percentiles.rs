//! The table below a trace, with the median and p99 of one call, of each part of the request, and
//! of the whole. A `Leg` is one step of the request, a *part* is a top-level step, and a *call* is
//! one run of a step that has no steps under it.

use crate::legs::Leg;
use crate::model::path::Distribution;
use crate::model::show::time;
use crate::request_times::{median, p99, part_times, slow_percent, step_times};
use crate::world::{Setup, World};
use draw::scene::Token;
use sketch::sizes::HAIRLINE;
use sketch::{Area, Em, Place, Size, Sketch, Style, Text, Track};

const MAX_TABLE_WIDTH: Em = Em(36.0);
/// The shares of the table's width: a name, the median, p99, and the share of the time of slow
/// requests.
const COLUMNS: [f32; 4] = [2.3, 1.0, 1.0, 1.5];

/// The time of one call, if it is equal for all steps that stand alone (`Leg::is_countable`).
fn common_call_time(setup: &Setup) -> Option<&Distribution> {
    let mut times = setup.legs.iter().filter(|leg| leg.is_countable).map(|leg| leg.time.as_ref());
    let first = times.next()?;
    if times.all(|other| other == first) { first } else { None }
}

/// The step in which each call of a fan-out takes the first answer of its replicas.
fn replica_leg(setup: &Setup) -> Option<&Leg> {
    let fan_out_index = setup.legs.iter().position(|leg| leg.replicas.is_some())?;
    // `replicas` is set on the fan-out. The step that asks them is nested in it, and comes next.
    setup.legs.get(fan_out_index + 1)
}

/// The parts that get a row. A single part is the whole request, and gets none.
fn parts_with_a_row<'a>(parts: &'a [&'a Leg]) -> &'a [&'a Leg] {
    if parts.len() > 1 { parts } else { &[] }
}

/// The number of rows that `draw` needs.
pub fn line_count(setup: &Setup, parts: &[&Leg]) -> usize {
    const HEAD_AND_WHOLE: usize = 2;
    let mut count = HEAD_AND_WHOLE + parts_with_a_row(parts).len();
    if common_call_time(setup).is_some() {
        count += 1;
    }
    if replica_leg(setup).is_some() {
        count += 1;
    }
    count
}

pub fn draw(sketch: &mut Sketch, area: Area, world: &World, parts: &[&Leg]) {
    let setup = &world.setup;
    let outcome = world.setup.outcome();
    let area = area.narrowed_to(area.w.min(MAX_TABLE_WIDTH * sketch.em));
    let columns = area.columns(sketch.space.small, COLUMNS.map(Track::share));
    let plain = |words: &str| Text::new(words).small();

    // Collect the cells of each row.
    let mut head = vec![Text::soft(""), Text::soft("p50"), Text::soft("p99")];
    if !parts_with_a_row(parts).is_empty() {
        head.push(Text::soft("share of p99").or("of p99"));
    }
    let mut table = vec![head];
    if let Some(call) = common_call_time(setup) {
        table.push(vec![
            plain("one call"),
            plain(&time(call.at(0.5))),
            plain(&time(call.at(0.99))),
        ]);
    }
    if let Some(leg) = replica_leg(setup)
        && let Some(measured) = outcome.rows.get(leg.line)
    {
        let [median, p99] = step_times(measured);
        table.push(
            [format!("first of {} replicas", leg.count), median, p99]
                .iter()
                .map(|words| plain(words))
                .collect(),
        );
    }
    for leg in parts_with_a_row(parts) {
        let Some(measured) = outcome.rows.get(leg.line) else { continue };
        let [median, p99] = part_times(setup, measured);
        let share = slow_percent(&outcome, measured.slow.took) + "%";
        let text_of = |label: &str| {
            plain(&if sketch.size == Size::Phone {
                leg.label_with_count(label)
            } else {
                leg.label_with_arrangement(label)
            })
        };
        let name = sketch.clipped_among(&leg.label, &setup.labels(), columns[0].w, &text_of);
        table.push(vec![name, plain(&median), plain(&p99), plain(&share)]);
    }
    let whole = [
        ("whole request".into(), Token::Ink),
        (median(world), Token::Blue),
        (p99(world), Token::Orange),
    ];
    table
        .push(whole.iter().map(|(words, colour)| Text::name(words).small().ink(*colour)).collect());

    // Draw the rows, with a rule below the header and one above the whole request.
    let row_count = table.len();
    for (index, cells) in table.into_iter().enumerate() {
        let row = area.row(index, row_count);
        if index == 1 || index + 1 == row_count {
            sketch.line(row.top_left(), row.top_right(), Style::line(Token::Line, HAIRLINE));
        }
        for (column_index, (text, column)) in cells.into_iter().zip(columns).enumerate() {
            let cell = column.in_row(row);
            match column_index {
                0 if index == 0 => {}
                0 => sketch.label(sketch.clipped(text, cell.w), Place::left_in(cell)),
                _ => sketch.label(text, Place::right_in(cell)),
            }
        }
    }
}
