//! Every record on its way: from the file through a map task and the shuffle to a reducer.
//!
//! From left to right, the columns are the file's splits, the map tasks, the shuffle's ribbons, the
//! reducers and their results. A broadcast join has the copies of its table and the table itself in
//! place of the shuffle and the reducers. Other jobs without a shuffle leave those columns out.

use super::{Moment, pieces, ribbons};
use crate::model::{HOTTEST, Origin, Record, Stage, Task};
use crate::run::{Attempt, Reason, Run, State};
use crate::settings::{Action, Input, Job};
use crate::subjects::{key_name, worker_name, worker_subject};
use draw::scene::Token;
use explainer::words::{count, number};
use sketch::sizes::{HAIRLINE, LINE_HEIGHT, THIN};
use sketch::{Area, Em, Look, Place, Point, Size, Sketch, Style, Text, Track, WIRE};

const MOST_TASKS: usize = 8;
pub const MOST_RECORDS: usize = 200;
const MIN_ROW_HEIGHT: Em = Em(1.25);
const MAX_ROW_HEIGHT: Em = Em(26.0);
const NAME_WIDTH: Em = Em(1.4);
const FILES_WIDTH: Em = Em(4.2);
const SHEET_HEIGHT: Em = Em(2.4);
const SHEET_ASPECT: f32 = 0.8;
/// How much of its column the table of a broadcast takes.
const TABLE_SHARE: f32 = 0.6;
const RESULT_WIDTH: Em = Em(5.3);
/// How wide the smallest reducer is beside the largest.
const MIN_REDUCER_WIDTH_SHARE: f32 = 0.55;

/// A box of the map column: an attempt at a split, a split that waits, or the table of a shuffle
/// join.
pub struct Source<'a> {
    pub origin: Origin,
    pub attempt: Option<&'a Attempt>,
    pub area: Area,
}

/// Whether the job is small enough for this view.
pub fn fits(sketch: &Sketch, area: Area, run: &Run) -> bool {
    let tasks = run.plan.splits.len().max(run.plan.partitions.len());
    tasks <= MOST_TASKS
        && run.file.records.len() <= MOST_RECORDS
        && (tasks + 1) as f32 * (MIN_ROW_HEIGHT * sketch.em) < area.h
}

/// The picture's columns, from left to right. Those that a job does not need have no width.
#[derive(Clone, Copy)]
struct Columns {
    files: Area,
    maps: Area,
    /// The ribbons of a shuffle, or the copies of a broadcast table.
    transfer: Area,
    /// The reducers, or the table of a broadcast.
    reducers: Area,
    results: Area,
}

impl Columns {
    fn new(sketch: &Sketch, body: Area, run: &Run) -> Columns {
        let shuffles = !run.plan.partitions.is_empty();
        let broadcasts = run.settings.job == Job::Broadcast;
        let is_phone = sketch.size == Size::Phone;
        let has_remarks =
            run.begun(run.end).iter().any(|attempt| remark(attempt, run.end).is_some());

        let files =
            Track::fixed(FILES_WIDTH * sketch.em).only_if(!is_phone || !shuffles || has_remarks);
        let transfer =
            Track::share(if is_phone { 2.3 } else { 3.2 }).only_if(shuffles || broadcasts);
        let reducers = Track::share(3.0).only_if(shuffles || broadcasts);
        let results = Track::share(if shuffles { 1.4 } else { 0.5 })
            .at_least(RESULT_WIDTH * sketch.em + sketch.space.medium)
            .only_if(!broadcasts);

        let [files, maps, transfer, reducers, results] =
            body.columns(0.0, [files, Track::share(3.0), transfer, reducers, results]);
        let results = results.right_part((results.w - sketch.space.medium).max(0.0));
        Columns { files, maps, transfer, reducers, results }
    }
}

/// Draws the view, and returns where the note points.
pub fn draw(sketch: &mut Sketch, area: Area, moment: Moment) -> Option<Point> {
    let run = moment.run;
    let job = run.settings.job;
    let [head, body] = moment.titled(sketch, area);
    let columns = Columns::new(sketch, body, run);
    draw_titles(sketch, head, columns, run);

    let Columns { files, maps, transfer, reducers, results } = columns;
    let sources = sources(sketch, maps, moment);
    let is_in_note = |attempt: &Attempt| {
        moment
            .attempt_in_note()
            .is_some_and(|noted| (noted.task, noted.worker) == (attempt.task, attempt.worker))
    };
    let mut target = sources
        .iter()
        .find(|source| job == Job::Apart || source.attempt.is_some_and(is_in_note))
        .map(|source| source.area);

    if !run.plan.partitions.is_empty() {
        let boxes = reducer_boxes(sketch, reducers, moment);
        ribbons::draw_shuffle(sketch, &sources, &boxes, moment);
        for (task, area) in run.plan.tasks(Stage::Reduce).zip(boxes) {
            draw_reducer(sketch, area, task, moment);
            let beside = Area::between(
                area.top_right().right(sketch.space.medium),
                results.in_row(area).bottom_right(),
            );
            draw_results(sketch, beside, task, moment);
            if target.is_none() && shows_final_note(task, moment) {
                target = Some(area);
            }
        }
    } else if job == Job::Broadcast {
        let table = reducers.right_part(TABLE_SHARE * reducers.w).flattened_to(body.h / 2.0);
        ribbons::draw_broadcast(
            sketch,
            &sources,
            transfer.left_part(0.8 * transfer.w),
            table,
            moment,
        );
    } else {
        for source in &sources {
            if let Some(attempt) = source.attempt.filter(|attempt| !attempt.has_failed(moment.at)) {
                draw_results(sketch, results.in_row(source.area), attempt.task, moment);
            }
        }
    }

    for source in &sources {
        draw_split(sketch, files.in_row(source.area), source, moment);
        draw_source(sketch, source, moment);
    }

    // Only point at a box at the edge, since a line to an inner box would cut its neighbours.
    let point = moment.facing_note(target?);
    let is_at_edge = (point.y - moment.facing_note(body).y).abs() < sketch.em;
    is_at_edge.then_some(point)
}

/// Writes the name of each column into the row `head`.
fn draw_titles(sketch: &mut Sketch, head: Area, columns: Columns, run: &Run) {
    let Columns { files, maps, transfer, reducers, results } = columns;
    let job = run.settings.job;
    let shuffles = !run.plan.partitions.is_empty();
    if !shuffles {
        let input =
            Text::name(if run.plan.splits.len() > 1 { "Splits" } else { "File" }).or("File");
        sketch.label(input, Place::left_in(files.in_row(head)));
    }

    let mut title = |column: Area, name: &str, more: &str| {
        let text = if more.is_empty() {
            Text::name(name)
        } else {
            Text::name(name).then(Text::soft(more).optional())
        };
        let place = if column == results { Place::left_in } else { Place::inside };
        sketch.label(text, place(column.in_row(head)));
    };
    match job {
        Job::Alone => title(maps, "One machine", ""),
        Job::Count if run.settings.combiner => title(maps, "Map", "+ combine"),
        Job::Broadcast => title(maps, "Map", "+ join"),
        _ => title(maps, "Map", ""),
    }

    if job == Job::Broadcast {
        title(transfer, "Copies", "");
        let table = reducers.right_part(TABLE_SHARE * reducers.w);
        title(table, "Prices", &count(run.plan.table.len(), "row"));
    } else if !shuffles {
        title(results, "Result", "");
    }

    if shuffles {
        title(reducers, "Reduce", if job == Job::Join { "+ join" } else { "" });
        sketch.label(
            Text::name("Shuffle").then(Text::soft("by key").optional()),
            Place::inside(transfer.in_row(head)),
        );
    }
}

/// Whether the note at the end of the job should point at this reducer: it counted too much, or
/// else has the most frequent key.
fn shows_final_note(task: Task, Moment { world, run, at, has_note_below, .. }: Moment) -> bool {
    let has_hottest = run.plan.input(task).iter().any(|record| record.key == HOTTEST);
    if !world.is_done() {
        return false;
    }
    let counted_too_much = surplus(run, task, &run.results(task, at)) > 0;
    counted_too_much || (has_hottest && !has_note_below)
}

/// Lays out the map column. A split has one box, or two if it has several attempts and one of the
/// last two has not failed.
fn sources<'a>(
    sketch: &Sketch,
    column: Area,
    Moment { run, at, .. }: Moment<'a>,
) -> Vec<Source<'a>> {
    let mut rows = Vec::new();
    if run.settings.job == Job::Join {
        rows.push((Origin::Table, None));
    }
    for task in run.plan.tasks(Stage::Map) {
        let attempts: Vec<_> =
            run.begun(at).iter().filter(|attempt| attempt.task == task).collect();
        let origin = Origin::Split(task.index);
        match attempts[..] {
            [.., earlier, latest] if !earlier.has_failed(at) || !latest.has_failed(at) => {
                rows.extend([(origin, Some(earlier)), (origin, Some(latest))]);
            }
            _ => rows.push((origin, run.leading(task, at))),
        }
    }

    let areas = column.rows_of(
        row_gap(sketch, column, rows.len()),
        vec![Track::rest().at_most(MAX_ROW_HEIGHT * sketch.em); rows.len()],
    );
    rows.into_iter()
        .zip(areas)
        .map(|((origin, attempt), area)| Source { origin, attempt, area })
        .collect()
}

fn row_gap(sketch: &Sketch, column: Area, rows: usize) -> f32 {
    const GAP_SHARE: f32 = 0.14;
    (GAP_SHARE * column.h / rows as f32).min(sketch.space.large)
}

/// A word and its colour for an attempt that is out of the ordinary.
fn remark(attempt: &Attempt, at: sim::Micros) -> Option<(&'static str, Token)> {
    if attempt.state(at) == State::Lost {
        return Some(("lost", Token::Red));
    }
    if attempt.is_slow(at) {
        return Some(("slow", Token::Red));
    }
    match attempt.reason {
        Reason::Backup => Some(("backup", Token::Ink)),
        Reason::Repeat => Some(("again", Token::Ink)),
        Reason::First => None,
    }
}

/// A task's piece of the file, or a word about its trouble.
fn draw_split(sketch: &mut Sketch, area: Area, source: &Source, moment: Moment) {
    if area.is_empty() || source.origin == Origin::Table {
        return;
    }
    if let Some((word, ink)) = source.attempt.and_then(|attempt| remark(attempt, moment.at)) {
        return sketch.label(Text::name(word).small().ink(ink).optional(), Place::left_in(area));
    }

    let sheet =
        area.left_part(area.w / 2.0).flattened_to(SHEET_HEIGHT * sketch.em).fitted(SHEET_ASPECT);
    pieces::sheet(sketch, sheet, Look::Plain);
    for height in [0.45, 0.7] {
        sketch.line(
            sheet.point(0.22, height),
            sheet.point(0.78, height),
            Style::line(Token::Soft, HAIRLINE),
        );
    }

    let gap = sketch.space.small;
    sketch.arrow(
        sheet.right_middle().right(gap),
        area.right_middle().left(gap),
        Style::line(WIRE, THIN),
    );
}

/// Writes the worker's letter into a task's box, and returns the room for records.
fn draw_worker(sketch: &mut Sketch, area: Area, attempt: Option<&Attempt>, moment: Moment) -> Area {
    let inner = area.inset((area.h / 12.0).min(sketch.space.medium));
    let (name, room) = inner.split_left(NAME_WIDTH * sketch.em);
    let is_named = moment.names_workers && sketch.size != Size::Phone;
    if let Some(attempt) = attempt {
        let letter = worker_name(attempt.worker, moment.run);
        sketch.hit_area(
            name.fitted(1.0),
            worker_subject(attempt.worker),
            &format!("Worker {letter}"),
        );
        if is_named {
            sketch.label(Text::soft(&letter).bold().optional(), Place::inside(name));
        }
    }
    if is_named { room } else { inner }
}

fn draw_source(sketch: &mut Sketch, &Source { origin, attempt, area }: &Source, moment: Moment) {
    let Moment { run, at, .. } = moment;
    let Origin::Split(index) = origin else {
        let name = Text::soft("prices");
        let (label, room) =
            area.inset(sketch.space.tiny).split_left(sketch.width_of(&name) + sketch.space.medium);
        pieces::plain_box(sketch, area);
        sketch.label(name.optional(), Place::at(label.middle()));
        // The copies for the salts are made when the job starts.
        let hidden_copies = if at == 0 { run.settings.salts - 1 } else { 0 };
        let rows = &run.plan.table[hidden_copies..];
        return pieces::records(sketch, room, rows, rows.len(), None, moment);
    };

    let task = Task { stage: Stage::Map, index };
    pieces::task_box(sketch, area, task, attempt, moment);
    let room = draw_worker(sketch, area, attempt, moment);
    pieces::records(
        sketch,
        room,
        run.plan.input(task),
        run.plan.input(task).len(),
        attempt,
        moment,
    );
    let Some(attempt) = attempt else { return };
    pieces::slow_handle(sketch, area, attempt, moment);
}

/// Lays out the reducers. Their boxes are equal at first. As the map tasks progress, each box
/// approaches a size in proportion to its input.
fn reducer_boxes(sketch: &Sketch, column: Area, Moment { run, at, .. }: Moment) -> Vec<Area> {
    let plan = &run.plan;
    let progress = |task| {
        run.begun(at)
            .iter()
            .filter(|attempt| attempt.task == task)
            .map(|attempt| attempt.progress(at))
            .fold(0.0, f32::max)
    };

    let mapped_share = plan.tasks(Stage::Map).map(progress).sum::<f32>() / plan.splits.len() as f32;
    let size = |records: &Vec<Record>| {
        1.0 - mapped_share
            + mapped_share * records.len() as f32 / plan.largest_partition().max(1) as f32
    };
    let rows = plan.partitions.len();
    let sizes: Vec<_> = plan.partitions.iter().map(size).collect();
    let gap = row_gap(sketch, column, rows);
    let least = (LINE_HEIGHT * sketch.em).min(column.h / rows as f32 - gap);
    let areas = column
        .rows_of(gap, sizes.iter().map(|size| Track::share(size + 0.2).at_least(least)).collect());
    let width = |size: f32| match run.settings.input {
        Input::Words => column.w,
        Input::Orders => {
            column.w * (MIN_REDUCER_WIDTH_SHARE + (1.0 - MIN_REDUCER_WIDTH_SHARE) * size)
        }
    };
    areas.iter().zip(sizes).map(|(area, size)| area.left_part(width(size))).collect()
}

fn draw_reducer(sketch: &mut Sketch, area: Area, task: Task, moment: Moment) {
    let Moment { world, run, at, .. } = moment;
    let attempt = run.leading(task, at);
    let input = run.plan.input(task);
    pieces::task_box(sketch, area, task, attempt, moment);
    let room = draw_worker(sketch, area, attempt, moment);
    let Some(attempt) = attempt else { return };

    // Records that were counted twice are drawn a second time, after the real ones.
    let shows_extra = world.is_done() && input.iter().all(|record| record.count == 1);
    let extra = if shows_extra { surplus(run, task, &run.results(task, at)) } else { 0 };
    let counted = [input, input.get(..extra).unwrap_or_default()].concat();
    pieces::records(sketch, room, &counted, attempt.fetched(at) + extra, Some(attempt), moment);
    if is_hot(run, task) && world.can_salt() && run.settings.input == Input::Orders {
        sketch.action_button(area, "Salt the hot key", &Action::Salt);
    } else {
        pieces::slow_handle(sketch, area, attempt, moment);
    }
}

/// Whether a reducer has the most frequent key, and more than its share of the records.
fn is_hot(run: &Run, task: Task) -> bool {
    let input = run.plan.input(task);
    input.iter().any(|record| record.key == HOTTEST)
        && input.len() * run.plan.partitions.len() > run.plan.shuffled()
}

/// How many more records a task's results count than its input has.
fn surplus(run: &Run, task: Task, results: &[Record]) -> usize {
    let sum = |records: &[Record]| records.iter().map(|record| record.count).sum::<usize>();
    sum(results).saturating_sub(sum(run.plan.input(task)))
}

/// A warning under a task's counts: they are too high, or one hot key has overloaded the task.
fn warning(run: &Run, task: Task, results: &[Record]) -> Option<Text> {
    let surplus = surplus(run, task, results);
    if surplus > 0 {
        return Some(Text::new(&(number(surplus) + " extra")).ink(Token::Red));
    }
    let has_hot_key = results.len() == 1 && is_hot(run, task) && run.plan.is_skewed();
    has_hot_key.then(|| Text::new("hot key").ink(pieces::key_colour(HOTTEST)))
}

/// As many of a task's counts as there is room for.
fn draw_results(sketch: &mut Sketch, area: Area, task: Task, moment: Moment) {
    let run = moment.run;
    let mut results = run.results(task, moment.at);
    if moment.follows_one_key && task.stage == Stage::Map {
        results.retain(|result| result.key == HOTTEST);
    }

    if results.is_empty() {
        return;
    }
    if !matches!(run.settings.job, Job::Count | Job::Alone | Job::Apart) {
        let sum = number(results.iter().map(|result| result.count).sum::<usize>());
        let verb = if run.settings.job == Job::Join { " priced" } else { " done" };
        return sketch.label(
            Text::new(&format!("{sum}{verb}")).or(&sum).small().optional(),
            Place::left_in(area),
        );
    }

    let line = LINE_HEIGHT * sketch.em;
    let lines = ((area.h / line) as usize).clamp(1, results.len());
    let block =
        Area::around(area.middle(), area.w, (lines as f32 * line * 1.4).min(area.h).max(line));
    let has_spare_line = area.h >= (lines + 1) as f32 * line;
    if has_spare_line && let Some(warning) = warning(run, task, &results) {
        let below = block.row(lines - 1, lines).moved(0.0, line);
        sketch.label(warning.small().optional(), Place::starting_at(below.left_middle()));
    }

    for (index, result) in results.iter().enumerate().take(lines) {
        let salt = result.salt.map_or(String::new(), |salt| format!("#{salt}"));
        let more = if index + 1 == lines && lines < results.len() { " …" } else { "" };
        let times = if run.settings.input == Input::Words { " × " } else { " " };
        let count = number(result.count);
        let key = key_name(&run.file, result.key);
        let words = format!("{count}{times}{key}{salt}{more}");
        let text = Text::name(&words).ink(moment.colour(result.key));
        let text = sketch
            .clipped(if sketch.width_of(&text) > area.w { text.small() } else { text }, area.w);
        sketch.label(text.optional(), Place::starting_at(block.row(index, lines).left_middle()));
    }
}
