//! Records, files and tasks, as all views draw them.
//!
//! A record is either a "mark", a small shape in the colour of its key, or a "chip", a label with
//! its word or its subtotal. A "handle" is an area that the user can click to cause an action.

use super::Moment;
use crate::model::{Origin, Record, Stage, Task};
use crate::run::{Attempt, Harm, Run};
use crate::settings::Input;
use crate::subjects::{key_name, task_name, task_subject};
use draw::scene::{Ink, Token};
use explainer::words::number;
use sketch::sizes::{CELL_CORNER, HAIRLINE, MEDIUM, THIN};
use sketch::{Area, Em, Look, Path, Place, Sketch, Style, Text, faded, tint};

pub const MARK_SIZE: Em = Em(1.05);
const MAX_CELL_SIZE: Em = Em(1.9);
const MARK_SHARE: f32 = 0.72;
const MIN_CHIP_HEIGHT: Em = Em(1.15);
const MAX_CHIP_HEIGHT: Em = Em(2.0);
const MAX_CHIP_WIDTH: Em = Em(5.5);
const ROOMY_SCALE: f32 = 1.7;
const BOX_CORNER: Em = Em(0.55);
/// Beyond this, a colour no longer says which key is meant.
pub const MOST_COLOURED_KEYS: usize = 12;

/// How far a record has come, which decides how its mark is filled.
#[derive(Clone, Copy, PartialEq)]
pub enum Fill {
    Waiting,
    Processed,
    /// Processed by an attempt that has failed.
    Wasted,
    /// Counted a second time.
    Extra,
}

pub fn key_colour(key: usize) -> Token {
    const COLOURS: [Token; 6] =
        [Token::Pink, Token::Blue, Token::Green, Token::Orange, Token::Sky, Token::Gold];
    COLOURS[key % COLOURS.len()]
}

/// A reducer has the colour of its most frequent key.
pub fn task_colour(run: &Run, task: Task) -> Token {
    if task.stage == Stage::Map {
        return Token::Soft;
    }
    if run.file.keys() > MOST_COLOURED_KEYS {
        return Token::Blue;
    }
    // Keys are numbered from the most frequent one.
    let most_frequent = run.plan.input(task).iter().map(|record| record.key).min();
    most_frequent.map_or(Token::Soft, key_colour)
}

/// A record in the shape and colour of its key. A row of the table is a price tag, grey if no
/// record needs it.
pub fn mark(sketch: &mut Sketch, square: Area, record: &Record, fill: Fill, moment: Moment) {
    const TAG: &[(f32, f32)] =
        &[(-0.15, 0.5), (0.2, 0.12), (1.15, 0.12), (1.15, 0.88), (0.2, 0.88)];
    const TRIANGLE: &[(f32, f32)] = &[(0.5, 0.0), (1.0, 0.95), (0.0, 0.95)];
    const DIAMOND: &[(f32, f32)] = &[(0.5, -0.05), (1.05, 0.5), (0.5, 1.05), (-0.05, 0.5)];
    let colour =
        if record.key < moment.run.file.keys() { moment.colour(record.key) } else { Token::Line };
    let style = match fill {
        Fill::Waiting => Style::filled(Token::Card).outlined(colour, THIN),
        Fill::Processed => Style::filled(colour),
        Fill::Wasted => Style::filled(Ink::with_alpha(colour, 90)),
        Fill::Extra => Style::filled(tint(Token::Red)).outlined(Token::Red, MEDIUM),
    };
    match (record.origin, record.key % 4) {
        (Origin::Table, _) => sketch.path(
            &Path::in_area(square, TAG).close(),
            Style::filled(colour).outlined(Token::Ink, HAIRLINE),
        ),
        (_, 0) => sketch.circle(square.middle(), square.w / 2.0, style),
        (_, 1) => sketch.rect(square.scaled(0.88), HAIRLINE, style),
        (_, 2) => sketch.path(&Path::in_area(square, TRIANGLE).close(), style),
        _ => sketch.path(&Path::in_area(square, DIAMOND).close(), style),
    }
}

/// Lays out `all` records, and draws the first `shown`. Those that `attempt` has processed are
/// filled in.
pub fn records(
    sketch: &mut Sketch,
    area: Area,
    all: &[Record],
    shown: usize,
    attempt: Option<&Attempt>,
    moment: Moment,
) {
    let Moment { run, at, .. } = moment;
    let fill = |index| match attempt {
        Some(attempt) if index < attempt.processed(at) => {
            if attempt.has_failed(at) {
                Fill::Wasted
            } else {
                Fill::Processed
            }
        }
        Some(attempt) if index >= run.plan.input(attempt.task).len() => Fill::Extra,
        _ => Fill::Waiting,
    };
    if all.is_empty() {
        return;
    }

    if let Some(chips) = chips(sketch, area, all, run) {
        for (index, (chip, text)) in chips.into_iter().enumerate().take(shown) {
            let colour = moment.colour(all[index].key);
            let style = match fill(index) {
                Fill::Processed if colour == Token::Soft => Style::filled(tint(colour)),
                Fill::Processed => Look::Tinted(colour).style(),
                _ => Style::filled(Token::Card).outlined(Token::Line, THIN),
            };
            sketch.rect(chip, CELL_CORNER * sketch.em, style);
            sketch.label(text.optional(), Place::at(chip.middle()));
        }
        return;
    }

    let grid = area.packed(all.len(), 1.0, 0.0);
    for (index, record) in all.iter().enumerate().take(shown) {
        let cell = grid.cell(index);
        let size = MARK_SHARE * cell.w.min(cell.h).min(MAX_CELL_SIZE * sketch.em);
        mark(sketch, Area::around(cell.middle(), size, size), record, fill(index), moment);
    }
}

/// The place and the text of each record's chip. Returns `None` if a record has nothing to write,
/// or if there is no room for all.
fn chips(sketch: &Sketch, area: Area, all: &[Record], run: &Run) -> Option<Vec<(Area, Text)>> {
    let has_subtotals = all.iter().any(|record| record.count > 1);
    let text = |record: &Record| {
        if record.origin == Origin::Table {
            return None;
        }
        let key = || key_name(&run.file, record.key);
        match (run.settings.input, has_subtotals) {
            (Input::Words, true) => Some(format!("{} {}", key(), number(record.count))),
            (Input::Words, false) => Some(key()),
            (Input::Orders, true) => Some(number(record.count)),
            (Input::Orders, false) => None,
        }
    };

    let texts: Vec<Text> =
        all.iter().map(|record| Some(Text::new(&text(record)?).small())).collect::<Option<_>>()?;
    let width =
        texts.iter().map(|text| sketch.width_of(text)).fold(0.0, f32::max) + sketch.space.small;
    let height = MIN_CHIP_HEIGHT * sketch.em;
    let gap = sketch.space.small;
    let fits_one_row = all.len() as f32 * (width.max(MAX_CHIP_WIDTH * sketch.em) + gap) <= area.w;
    let grid = if fits_one_row {
        area.grid(all.len(), 1, gap)
    } else {
        area.packed(all.len(), width / height, gap)
    };

    // Without a shuffle there may be room to enlarge the chips.
    let is_roomy = run.plan.partitions.is_empty()
        && fits_one_row
        && grid.cell(0).w > ROOMY_SCALE * width
        && area.h > 2.0 * (MAX_CHIP_HEIGHT * sketch.em);
    let scale = if is_roomy { ROOMY_SCALE } else { 1.0 };
    let chip = |(cell, text): (Area, Text)| {
        let chip = cell
            .flattened_to(MAX_CHIP_HEIGHT * sketch.em * scale)
            .narrowed_to(width.max(MAX_CHIP_WIDTH * sketch.em) * scale);
        (chip, if is_roomy { text.scaled(scale) } else { text })
    };
    let all_fit = grid.cell(0).w >= width && grid.cell(0).h >= height;
    if all_fit { Some(grid.cells().zip(texts).map(chip).collect()) } else { None }
}

/// A piece of the file: a sheet with a folded corner.
pub fn sheet(sketch: &mut Sketch, area: Area, look: Look) {
    const OUTLINE: &[(f32, f32)] = &[(0.0, 0.0), (0.68, 0.0), (1.0, 0.25), (1.0, 1.0), (0.0, 1.0)];
    sketch.path(&Path::in_area(area, OUTLINE).close(), look.style());
}

pub fn plain_box(sketch: &mut Sketch, area: Area) {
    sketch.rect(area, BOX_CORNER * sketch.em, Look::Plain.style());
}

/// The box of a task, without its records.
pub fn task_box(
    sketch: &mut Sketch,
    area: Area,
    task: Task,
    attempt: Option<&Attempt>,
    Moment { run, at, follows_one_key, .. }: Moment,
) {
    let colour = if follows_one_key { Token::Soft } else { task_colour(run, task) };
    let style = match attempt {
        None => Style::filled(Token::Card).outlined(faded(Token::Soft), THIN).dashed(),
        Some(attempt) if attempt.has_failed(at) => Look::Ghost(Token::Red).style(),
        Some(attempt) if attempt.is_slow(at) => {
            Style::filled(tint(Token::Red)).outlined(Token::Red, MEDIUM)
        }
        Some(_) => Style::filled(Ink::with_alpha(colour, 14)).outlined(colour, MEDIUM),
    };
    sketch.hit_area(area, task_subject(task), &task_name(task));
    sketch.rect(area, BOX_CORNER * sketch.em, style);
}

/// Lets a click on `area` slow down or crash a worker, if that is possible now.
pub fn harm_handle(
    sketch: &mut Sketch,
    area: Area,
    worker: usize,
    harm: Harm,
    Moment { world, .. }: Moment,
) {
    if worker < crate::subjects::MOST_LISTED && world.can_harm(worker, harm) {
        let (label, act) = world.button(worker, harm);
        sketch.action_button(area, &label, &act);
    }
}

/// A click slows a running task down. After the job, it does so to a first task of the next run.
pub fn slow_handle(sketch: &mut Sketch, area: Area, attempt: &Attempt, moment: Moment) {
    if moment.at < attempt.end || (moment.world.is_done() && attempt.assigned == 0) {
        harm_handle(sketch, area, attempt.worker, Harm::Slow, moment);
    }
}
