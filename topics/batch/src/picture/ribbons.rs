//! What moves between tasks: ribbons that are as wide as their number of records, and the records
//! on them.

use super::Moment;
use super::flow::Source;
use super::pieces::{self, Fill, MARK_SIZE};
use crate::model::{Origin, Record, Stage};
use crate::run::{Attempt, FETCH_TIME, State};
use draw::scene::{Ink, Token};
use sketch::{Area, Em, Path, Point, Sketch, Style};

const WIDEST_STRAND: Em = Em(0.6);
/// How much of a box's height its ribbons may take.
const MOUTH_SHARE: f32 = 0.8;
/// How many records are on their way to one task at a time.
const IN_FLIGHT: u64 = 5;
const PLANNED_ALPHA: u8 = 45;
const USED_ALPHA: u8 = 115;

/// Draws a ribbon below two points, and returns its middle line.
fn ribbon(sketch: &mut Sketch, from: Point, to: Point, width: f32, ink: Ink) -> Path {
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
    (at < attempt.end && leaves < now && now < arrives)
        .then(|| route.point_at(draw::motion::between(now, leaves, arrives)))
}

fn draw_travellers(sketch: &mut Sketch, travellers: &[(Point, &Record)], moment: Moment) {
    let size = MARK_SIZE * sketch.em;
    for (point, record) in travellers {
        pieces::mark(sketch, Area::around(*point, size, size), record, Fill::Processed, moment);
    }
}

pub fn shuffle(sketch: &mut Sketch, sources: &[Source], reducers: &[Area], moment: Moment) {
    let Moment { run, at, .. } = moment;
    let partitions = &run.plan.partitions;
    let sent = |source: &Source| {
        partitions.iter().flatten().filter(|record| record.origin == source.origin).count()
    };
    let mouths = sources.iter().map(|source| {
        (source.area, sent(source).max(run.file.records.len() / run.plan.splits.len()))
    });
    let mouths = mouths.chain(reducers.iter().copied().zip(partitions.iter().map(Vec::len)));
    let strand = mouths
        .map(|(area, records)| MOUTH_SHARE * area.h / records.max(1) as f32)
        .fold(WIDEST_STRAND * sketch.em, f32::min);
    let mut travellers = Vec::new();
    for source in sources {
        let is_replaced =
            || sources.iter().filter(|other| other.origin == source.origin).count() > 1;
        let has_output = match source.attempt {
            Some(attempt) => {
                attempt.outcome == State::Done
                    && attempt.end <= at
                    && !(attempt.has_failed(at) && is_replaced())
            }
            None => source.origin == Origin::Table && at > 0,
        };
        if !has_output {
            continue;
        }

        let mut from = source.area.right_middle().up(strand * sent(source) as f32 / 2.0);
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
            let colour = |record: &Record| {
                if record.origin == Origin::Table { Token::Soft } else { moment.colour(record.key) }
            };
            let mut left: Vec<_> = input
                .iter()
                .enumerate()
                .filter(|(_, record)| record.origin == source.origin)
                .collect();
            while let Some(token) = left.first().map(|(_, record)| colour(record)) {
                let bundle: Vec<_> =
                    left.extract_if(.., |(_, record)| colour(record) == token).collect();
                let width = strand * bundle.len() as f32;
                let alpha = if moment.follows_one_key && token == Token::Soft {
                    PLANNED_ALPHA
                } else {
                    alpha
                };
                let route = ribbon(sketch, from, to, width, Ink::with_alpha(token, alpha));
                (from, to) = (from.down(width), to.down(width));
                travellers.extend(bundle.into_iter().filter_map(|(nth, record)| {
                    Some((travelling(&route, nth, attempt?, moment)?, record))
                }));
            }
        }
    }
    draw_travellers(sketch, &travellers, moment);
}

/// The table, and its copy beside each map task.
pub fn broadcast(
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
        let fetches_table = attempt.fetches > if attempt.is_remote { attempt.records } else { 0 };
        if fetches_table {
            let from =
                table.left_middle().down(width * (index as f32 - sources.len() as f32 / 2.0));
            let route = ribbon(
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
