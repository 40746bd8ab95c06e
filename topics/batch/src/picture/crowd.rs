//! A job that is too large to show its records: each task is a cell that fills up.
//!
//! The map tasks are a grid at the left, and the reducers a grid at the right.

use super::{Moment, pieces};
use crate::model::Stage;
use crate::run::{Attempt, Reason, Run, State};
use crate::subjects::{MOST_LISTED, task_name, task_subject};
use draw::scene::{Ink, Token};
use explainer::words::number;
use sim::Micros;
use sketch::sizes::THIN;
use sketch::{Area, Path, Place, Point, Sketch, Style, Text, Track, tint};

const CELL_SHARE: f32 = 0.76;

/// What decides the colour of an attempt. `Troubled` means slow or failed.
#[derive(Clone, Copy, PartialEq)]
pub enum Kind {
    Map,
    Reduce,
    Troubled,
    Backup,
}

impl Kind {
    pub const ALL: [Kind; 4] = [Kind::Map, Kind::Reduce, Kind::Troubled, Kind::Backup];

    pub fn of(attempt: &Attempt, at: Micros) -> Kind {
        let is_running_slowly = attempt.is_slow(at) && at > attempt.start;
        if attempt.has_failed(at) || is_running_slowly {
            Kind::Troubled
        } else if attempt.reason == Reason::Backup {
            Kind::Backup
        } else if attempt.task.stage == Stage::Map {
            Kind::Map
        } else {
            Kind::Reduce
        }
    }

    pub fn ink(self) -> Ink {
        match self {
            Kind::Map => Ink::with_alpha(Token::Sky, 55),
            Kind::Reduce => Token::Blue.into(),
            Kind::Troubled => Token::Red.into(),
            Kind::Backup => Token::Ink.into(),
        }
    }
}

/// Returns where the note points.
pub fn draw(sketch: &mut Sketch, body: Area, moment: Moment) -> Option<Point> {
    let shuffles = !moment.run.plan.partitions.is_empty();
    let [maps, reducers] =
        body.columns(sketch.space.huge, [Track::rest(), Track::rest().only_if(shuffles)]);
    let mut target = draw_stage(sketch, maps, Stage::Map, "Map", moment);
    if shuffles {
        sketch.chevron(body.middle(), sketch.space.medium, 0.25, Token::Soft);
        target = target.or(draw_stage(sketch, reducers, Stage::Reduce, "Reduce", moment));
    }
    target
}

/// `Run::leading` for every task of a stage, in one pass, since there may be a thousand tasks.
fn leading_attempts(run: &Run, stage: Stage, at: Micros) -> Vec<Option<&Attempt>> {
    let mut leading: Vec<Option<&Attempt>> = vec![None; run.plan.inputs(stage).len()];
    for attempt in run.begun(at).iter().filter(|attempt| attempt.task.stage == stage) {
        let slot = &mut leading[attempt.task.index];
        if slot.is_none_or(|earlier| earlier.has_failed(at)) {
            *slot = Some(attempt);
        }
    }
    leading
}

/// Draws the title and the grid of one stage. Returns where the note points, if it is in this grid.
fn draw_stage(
    sketch: &mut Sketch,
    area: Area,
    stage: Stage,
    name: &str,
    moment: Moment,
) -> Option<Point> {
    let Moment { run, at, .. } = moment;
    let leading = leading_attempts(run, stage, at);

    let done = leading.iter().flatten().filter(|attempt| attempt.state(at) == State::Done).count();
    let tally = [number(done), number(leading.len())].join(" of ");
    let [head, body] = moment.titled(sketch, area);
    sketch.label(
        Text::name(name).then(Text::soft(&format!("{tally} tasks done")).or(&tally)),
        Place::left_in(head),
    );

    let slow = leading
        .iter()
        .flatten()
        .filter(|attempt| attempt.is_slow(at) && attempt.start < at)
        .count();
    if slow > 0 {
        sketch.label(
            Text::name(&(number(slow) + " slow")).ink(Token::Red).optional(),
            Place::right_in(head),
        );
    }

    let grid = body.packed(leading.len(), 1.0, 0.0);
    let cell = |index| grid.cell(index).scaled(CELL_SHARE);
    for (task, attempt) in run.plan.tasks(stage).zip(&leading).take(MOST_LISTED) {
        sketch.hit_area(cell(task.index), task_subject(task), &task_name(task));
        if let Some(attempt) = attempt
            && leading.len() <= MOST_LISTED
        {
            pieces::slow_handle(sketch, cell(task.index), attempt, moment);
        }
    }

    // Grey cells first, and then each task's progress on top of them.
    fill(sketch, &mut (0..leading.len()).map(cell), tint(Token::Soft));
    for kind in Kind::ALL {
        let attempts = leading
            .iter()
            .flatten()
            .filter(|attempt| Kind::of(attempt, at) == kind && attempt.start < at.max(1));
        let mut levels = attempts
            .map(|attempt| cell(attempt.task.index).bottom_part(cell(0).h * attempt.progress(at)));
        fill(sketch, &mut levels, kind.ink());
    }

    let in_note = moment.attempt_in_note().filter(|attempt| attempt.task.stage == stage)?;
    let noticed = cell(in_note.task.index);
    // From the corner, the note's line runs between the cells.
    Some(moment.facing_note(noticed).right(noticed.w / 2.0 + THIN))
}

/// Many rectangles as one shape.
fn fill(sketch: &mut Sketch, areas: &mut dyn Iterator<Item = Area>, ink: Ink) {
    let add = |path: Path, area: Area| {
        path.jump_to(area.top_left())
            .line_to(area.top_right())
            .line_to(area.bottom_right())
            .line_to(area.bottom_left())
            .close()
    };
    sketch.path(&areas.filter(|area| area.h > 0.0).fold(Path::default(), add), Style::filled(ink));
}
