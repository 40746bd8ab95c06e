//! What moves between tasks: ribbons that are as wide as their number of records, and the records
//! on them.

use super::Moment;
use super::flow::Source;
use super::pieces::{self, Fill, MARK_SIZE};
use crate::model::{Origin, Record, Stage};
use crate::run::{Attempt, FETCH_TIME, Run, State};
use draw::scene::{Ink, Token};
use sim::Micros;
use sketch::{Area, Em, Path, Point, Sketch, Style};

/// A strand is the width that one record adds to a ribbon.
const MAX_STRAND_WIDTH: Em = Em(0.6);
/// How much of a box's height its ribbons may take.
const MOUTH_SHARE: f32 = 0.8;
/// How many records are on their way to one task at a time.
const IN_FLIGHT: u64 = 5;
const PLANNED_ALPHA: u8 = 45;
const USED_ALPHA: u8 = 115;

/// Draws a ribbon whose upper edge runs from `from` to `to`, and returns its middle line.
fn draw_ribbon(sketch: &mut Sketch, from: Point, to: Point, width: f32, ink: Ink) -> Path {
    let outline =
        Path::at(from).sweep_to(to).line_to(to.down(width)).sweep_to(from.down(width)).close();
    sketch.path(&outline, Style::filled(ink));
    Path::at(from.down(width / 2.0)).sweep_to(to.down(width / 2.0))
}

/// Where the nth record that an attempt fetches is, if it is on its way.
fn travelling(
    route: &Path,
    nth: usize,
    attempt: &Attempt,
    Moment { at, .. }: Moment,
) -> Option<Point> {
    let arrives = (nth as u64 + 1) * FETCH_TIME;
    let leaves = arrives.saturating_sub(IN_FLIGHT * FETCH_TIME);
    let now = attempt.work_done(at);
    let is_under_way = at < attempt.end && leaves < now && now < arrives;
    if !is_under_way {
        return None;
    }
    Some(route.point_at(draw::motion::between(now, leaves, arrives)))
}

fn draw_travellers(sketch: &mut Sketch, travellers: &[(Point, &Record)], moment: Moment) {
    let size = MARK_SIZE * sketch.em;
    for (point, record) in travellers {
        pieces::mark(sketch, Area::around(*point, size, size), record, Fill::Processed, moment);
    }
}

/// How many records a source sends to all reducers together.
fn records_sent(source: &Source, run: &Run) -> usize {
    run.plan.partitions.iter().flatten().filter(|record| record.origin == source.origin).count()
}

/// The widest strand at which the ribbons fit the side of every box.
fn strand_width(em: f32, sources: &[Source], reducers: &[Area], run: &Run) -> f32 {
    let outputs = sources.iter().map(|source| {
        let split_size = run.file.records.len() / run.plan.splits.len();
        (source.area, records_sent(source, run).max(split_size))
    });
    let inputs = reducers.iter().copied().zip(run.plan.partitions.iter().map(Vec::len));
    outputs
        .chain(inputs)
        .map(|(area, records)| MOUTH_SHARE * area.h / records.max(1) as f32)
        .fold(MAX_STRAND_WIDTH * em, f32::min)
}

/// Whether ribbons leave a source. Lost output keeps its ribbons until another attempt replaces it.
fn has_output(source: &Source, sources: &[Source], at: Micros) -> bool {
    let Some(attempt) = source.attempt else { return source.origin == Origin::Table && at > 0 };
    let has_finished = attempt.outcome == State::Done && attempt.end <= at;
    let has_second_box = sources.iter().filter(|other| other.origin == source.origin).count() > 1;
    let is_replaced = attempt.has_failed(at) && has_second_box;
    has_finished && !is_replaced
}

/// Draws the ribbons from each finished source to the reducers, one for each colour of record.
pub fn draw_shuffle(sketch: &mut Sketch, sources: &[Source], reducers: &[Area], moment: Moment) {
    let Moment { run, at, .. } = moment;
    let strand = strand_width(sketch.em, sources, reducers, run);
    let colour = |record: &Record| {
        if record.origin == Origin::Table { Token::Soft } else { moment.colour(record.key) }
    };

    let mut travellers = Vec::new();
    for source in sources.iter().filter(|source| has_output(source, sources, at)) {
        // `from` and `to` move down as the ribbons are stacked at both ends.
        let mut from =
            source.area.right_middle().up(strand * records_sent(source, run) as f32 / 2.0);
        for (task, area) in run.plan.tasks(Stage::Reduce).zip(reducers) {
            let input = run.plan.input(task);
            let attempt = run.leading(task, at);
            let before = input.partition_point(|record| record.origin < source.origin);
            let mut to =
                area.left_middle().down(strand * (before as f32 - input.len() as f32 / 2.0));
            let alpha = if attempt.is_some_and(|attempt| !attempt.has_failed(at)) {
                USED_ALPHA
            } else {
                PLANNED_ALPHA
            };

            // Take this source's records out of the reducer's input, one colour at a time.
            let mut remaining: Vec<_> = input
                .iter()
                .enumerate()
                .filter(|(_, record)| record.origin == source.origin)
                .collect();
            while let Some(token) = remaining.first().map(|(_, record)| colour(record)) {
                let bundle: Vec<_> =
                    remaining.extract_if(.., |(_, record)| colour(record) == token).collect();
                let width = strand * bundle.len() as f32;
                let alpha = if moment.follows_one_key && token == Token::Soft {
                    PLANNED_ALPHA
                } else {
                    alpha
                };
                let route = draw_ribbon(sketch, from, to, width, Ink::with_alpha(token, alpha));
                from = from.down(width);
                to = to.down(width);
                travellers.extend(bundle.into_iter().filter_map(|(nth, record)| {
                    Some((travelling(&route, nth, attempt?, moment)?, record))
                }));
            }
        }
    }
    draw_travellers(sketch, &travellers, moment);
}

/// The table, and its copy beside each map task.
pub fn draw_broadcast(
    sketch: &mut Sketch,
    sources: &[Source],
    copies: Area,
    table: Area,
    moment: Moment,
) {
    /// A table of this many rows has the widest ribbon.
    const MANY_ROWS: f32 = 24.0;
    let rows = &moment.run.plan.table;
    let gap = sketch.space.tiny;
    let width =
        MOUTH_SHARE * table.h / sources.len() as f32 * (rows.len() as f32 / MANY_ROWS).min(1.0);
    let mut travellers = Vec::new();
    for (index, source) in sources.iter().enumerate() {
        let Some(attempt) = source.attempt.filter(|attempt| !attempt.has_failed(moment.at)) else {
            continue;
        };
        let copy = copies.in_row(source.area).padded(gap, 0.0);
        // Whatever an attempt fetches beyond a remote split is the table.
        let split_fetches = if attempt.is_remote { attempt.records } else { 0 };
        let fetches_table = attempt.fetches > split_fetches;
        if fetches_table {
            let from =
                table.left_middle().down(width * (index as f32 - sources.len() as f32 / 2.0));
            let route = draw_ribbon(
                sketch,
                from,
                copy.right_middle().up(width / 2.0),
                width,
                Ink::with_alpha(Token::Soft, USED_ALPHA),
            );
            travellers.extend(
                rows.iter().enumerate().filter_map(|(nth, row)| {
                    Some((travelling(&route, nth, attempt, moment)?, row))
                }),
            );
        }

        pieces::plain_box(sketch, copy);
        let arrived = if fetches_table { attempt.fetched(moment.at) } else { rows.len() };
        pieces::records(sketch, copy.inset(gap), rows, arrived, None, moment);
    }

    pieces::plain_box(sketch, table);
    pieces::records(sketch, table.inset(sketch.space.small), rows, rows.len(), None, moment);
    draw_travellers(sketch, &travellers, moment);
}
