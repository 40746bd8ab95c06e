//! A Gantt chart: a lane for each worker, with a bar for each attempt at a task. Time runs from
//! left to right. With many workers, the lanes have no names and the bars are thin lines.

use super::crowd::Kind;
use super::{Moment, pieces};
use crate::model::Stage;
use crate::run::{Attempt, Harm, Reason, Run, State};
use crate::subjects::{MOST_LISTED, worker_name, worker_subject};
use draw::scene::Token;
use sim::{Micros, SECOND};
use sketch::sizes::{CELL_CORNER, HAIRLINE, LINE_HEIGHT, MARK_ARM, THICK, THIN};
use sketch::{
    Area, Em, Look, Path, Place, Point, Sketch, Style, Text, TimeScale, Track, WIRE, tint,
};

const MIN_LANE_HEIGHT: Em = Em(1.2);
const MAX_LANE_HEIGHT: Em = Em(1.7);
const NAME_WIDTH: Em = Em(2.4);
/// Shares of the picture's height.
const USUAL_SHARE: f32 = 0.22;
const MAX_HEIGHT_SHARE: f32 = 0.33;
const BAR_SHARE: f32 = 0.88;
/// A bar of this height shows its records.
const TALL_BAR: Em = Em(2.4);
/// The axis begins with this length, and grows with the job. So it does not tell when the job will
/// end.
const FIRST_SPAN: Micros = 48 * SECOND;

pub fn height(sketch: &Sketch, run: &Run) -> f32 {
    let workers = run.settings.workers as f32;
    let room = sketch.stage().h;
    let lane = (USUAL_SHARE * room / workers)
        .max(MIN_LANE_HEIGHT * sketch.em)
        .min(MAX_LANE_HEIGHT * sketch.em);
    (lane * workers).min(MAX_HEIGHT_SHARE * room) + LINE_HEIGHT * sketch.em + sketch.space.medium
}

/// The area of an attempt's bar, as far as it has grown.
fn bar(scale: TimeScale, attempt: &Attempt, Moment { run, at, .. }: Moment) -> Area {
    let lane = scale.plot.row(attempt.worker, run.settings.workers);
    scale.during(attempt.start.min(at), attempt.end.min(at), lane.flattened_to(BAR_SHARE * lane.h))
}

/// Returns where the note points.
pub fn draw(sketch: &mut Sketch, area: Area, moment: Moment) -> Option<Point> {
    let Moment { run, at, .. } = moment;
    let has_many_workers = run.settings.workers > MOST_LISTED;
    let shows_launches = has_many_workers && !run.settings.launch.is_zero();
    let line = sketch.lines(1);
    let [axis, area] = moment.titled(sketch, area);
    let [launches, body] = area.rows(0.0, [line.only_if(shows_launches), Track::rest()]);
    let title = Text::soft("workers");
    let coordinator = Text::soft("coordinator");
    let widest = if shows_launches { &coordinator } else { &title };
    let names_width =
        if has_many_workers { sketch.width_of(widest) } else { NAME_WIDTH * sketch.em };
    let [names, plot, _] = body.columns(
        sketch.space.medium,
        [Track::fixed(names_width), Track::rest(), Track::fixed(sketch.space.small)],
    );

    // The time axis. Its numbers appear once the job has started.
    let span = if has_many_workers { FIRST_SPAN / 2 } else { FIRST_SPAN };
    let scale = TimeScale { plot, from: 0, to: span.min(run.time_alone()).max(at) };
    let rule = plot.in_row(Area::of_disc(moment.facing_note(axis), 0.0));
    sketch.line(rule.top_left(), rule.top_right(), Style::line(WIRE, HAIRLINE));
    if at > 0 {
        sketch.time_axis(TimeScale {
            plot: plot.in_row(axis.top_part(0.0)).moved(0.0, -sketch.space.tiny),
            ..scale
        });
    }

    if shows_launches {
        sketch.label(coordinator, Place::at(names.in_row(launches).middle()));
        draw_launches(sketch, scale, launches, moment);
    }
    if has_many_workers {
        sketch.label(title, Place::at(names.middle()));
        draw_thin_lanes(sketch, scale, moment);
    } else {
        for worker in 0..run.settings.workers {
            draw_worker(sketch, names.row(worker, run.settings.workers), worker, moment);
            draw_pauses(sketch, scale, worker, moment);
        }
        run.begun(at).iter().for_each(|attempt| draw_attempt(sketch, scale, attempt, moment));
    }

    for crash in run.crashes(at) {
        let arm = MARK_ARM * sketch.em;
        let point =
            scale.point(crash.at, plot.row(crash.worker, run.settings.workers)).right(2.0 * arm);
        sketch.cross(point, arm);
        if moment.has_note_below && !has_many_workers {
            sketch.label(
                Text::name("crashed").ink(Token::Red).small().optional(),
                Place::starting_at(point.right(2.0 * arm)),
            );
        }
    }

    moment
        .attempt_in_note()
        .filter(|attempt| attempt.start < at)
        .map(|attempt| moment.facing_note(bar(scale, &attempt, moment)))
}

/// The coordinator's lane: a bar for each stretch in which it starts one task after another.
fn draw_launches(
    sketch: &mut Sketch,
    scale: TimeScale,
    lane: Area,
    Moment { run, at, .. }: Moment,
) {
    let launch = run.settings.launch.micros();
    for stretch in run.begun(at).chunk_by(|earlier, next| next.start == earlier.start + launch) {
        let from = stretch[0].start.saturating_sub(launch);
        let until = from + stretch.len() as u64 * launch;
        let area = scale.during(from.min(at), until.min(at), lane.flattened_to(BAR_SHARE * lane.h));
        let look = Look::Solid(Token::Orange);
        draw_bar(sketch, area, look.style(), "starts tasks", look.text());
    }
}

/// Draws a bar with a label at its left, out of the way of the note's line. Returns the room that
/// is left for records, if the bar is large enough to have any.
fn draw_bar(
    sketch: &mut Sketch,
    area: Area,
    style: Style,
    words: &str,
    ink: Token,
) -> Option<Area> {
    if area.w <= THIN {
        return None;
    }
    sketch.rect(area.left_part(area.w - THIN), CELL_CORNER * sketch.em, style);
    let text = Text::new(words).small().ink(ink).optional();
    let is_tall = area.h >= TALL_BAR * sketch.em;
    let (title, rest) = area.split_top(if is_tall { LINE_HEIGHT * sketch.em } else { area.h });
    let is_named = !words.is_empty()
        && area.h >= sketch.em
        && sketch.width_of(&text) + sketch.space.medium < area.w;
    if is_named {
        sketch.label(text, Place::starting_at(title.left_middle().right(sketch.space.small)));
    }

    let is_high_enough = is_tall || (!is_named && area.h > MAX_LANE_HEIGHT * sketch.em);
    let has_room = is_high_enough && area.w > sketch.em;
    let room = if is_named { rest } else { area };
    if has_room { Some(room.inset(sketch.space.small)) } else { None }
}

/// A dashed line wherever a worker has nothing to do between two tasks, or after its last.
fn draw_pauses(
    sketch: &mut Sketch,
    scale: TimeScale,
    worker: usize,
    Moment { run, at, .. }: Moment,
) {
    let lane = scale.plot.row(worker, run.settings.workers);
    let is_tall = lane.h > TALL_BAR * sketch.em;
    if !is_tall || run.is_down(worker, at) {
        return;
    }

    let attempts = || {
        run.begun(at)
            .iter()
            .filter(|attempt| attempt.worker == worker && attempt.start < attempt.end)
    };
    for attempt in attempts().filter(|attempt| attempt.end < at) {
        let following = attempts().find(|later| later.start >= attempt.end);
        let next = following.map_or(at, |later| later.start.min(at));
        let pause = scale.during(attempt.end, next, lane);
        sketch.line(
            pause.left_middle(),
            pause.right_middle(),
            Style::line(WIRE, HAIRLINE).dashed(),
        );
        let word = if attempt.state(at) == State::FetchFailed { "fetch fails" } else { "idle" };
        // The note's line may pass through the middle of a last pause.
        let room = if next == at { pause.column(1, 2) } else { pause };
        sketch.label(Text::soft(word).on_patch().optional(), Place::inside(room));
    }
}

fn draw_worker(sketch: &mut Sketch, area: Area, worker: usize, moment: Moment) {
    let name = worker_name(worker, moment.run);
    let is_down = moment.run.is_down(worker, moment.at);
    let (icon, label) = area.split_left(0.6 * area.w);
    sketch.hit_area(area, worker_subject(worker), &format!("Worker {name}"));
    sketch.server(icon.scaled(0.8).fitted(1.0), if is_down { Look::Down } else { Look::Plain });
    sketch.label(Text::name(&name).small().optional(), Place::at(label.middle()));
    pieces::harm_handle(sketch, area, worker, Harm::Crash, moment);
}

/// The words on an attempt's bar. Ordinary attempts are labelled only in the first lane.
fn bar_label(attempt: &Attempt, at: Micros) -> &'static str {
    let is_slow = attempt.is_slow(at);
    match attempt.state(at) {
        State::Overtaken if is_slow => return "slow, then stopped",
        State::Overtaken => return "stopped",
        State::Lost => return "lost",
        State::FetchFailed => return "failed",
        State::Running | State::Done => {}
    }
    if is_slow {
        return "slow";
    }

    let is_first_lane = attempt.worker == 0;
    match (attempt.reason, attempt.task.stage) {
        (Reason::Backup, _) => "backup",
        (Reason::Repeat, Stage::Map) => "again",
        (_, Stage::Merge) => "sum",
        (_, Stage::Map) if is_first_lane => "map",
        (_, Stage::Reduce) if is_first_lane => "reduce",
        _ => "",
    }
}

fn bar_style(attempt: &Attempt, at: Micros, colour: Token) -> Style {
    if attempt.has_failed(at) {
        return Look::Ghost(Token::Red).style();
    }
    if attempt.is_slow(at) {
        return Look::Tinted(Token::Red).style();
    }
    match attempt.task.stage {
        Stage::Map if attempt.reason == Reason::First => Look::Plain.style(),
        Stage::Map => Style::filled(Token::Card).outlined(Token::Ink, THICK),
        Stage::Reduce | Stage::Merge => Look::Tinted(colour).style(),
    }
}

/// An attempt's bar, in two pieces: the time spent fetching, and the time spent processing.
fn draw_attempt(sketch: &mut Sketch, scale: TimeScale, attempt: &Attempt, moment: Moment) {
    let Moment { run, at, .. } = moment;
    let whole = bar(scale, attempt, moment);
    let colour = pieces::task_colour(run, attempt.task);
    let name = bar_label(attempt, at);
    let style = bar_style(attempt, at, colour);

    let fetch_width =
        if attempt.has_failed(at) { 0.0 } else { scale.x(attempt.fetch_end()) - whole.x };
    let (fetching, working) = whole.split_left(fetch_width.min(whole.w).max(0.0));
    draw_bar(
        sketch,
        fetching,
        Style::filled(tint(colour)),
        if attempt.worker == 0 { "fetch" } else { "" },
        Token::Ink,
    );
    if let Some(room) = draw_bar(sketch, working, style, name, Token::Ink) {
        let input = run.plan.input(attempt.task);
        if attempt.end <= at
            && attempt.processed(at) > 0
            && input.len() <= super::flow::MOST_RECORDS
        {
            pieces::records(sketch, room, input, input.len(), Some(attempt), moment);
        } else if attempt.state(at) == State::FetchFailed {
            sketch.cross(room.middle(), MARK_ARM * sketch.em);
        }
    }

    if at < attempt.end && whole.w > sketch.em {
        pieces::slow_handle(sketch, whole, attempt, moment);
    }
}

/// With many workers, each attempt is a line, and all lines of one colour are one shape.
fn draw_thin_lanes(sketch: &mut Sketch, scale: TimeScale, moment: Moment) {
    let width = (BAR_SHARE * scale.plot.h / moment.run.settings.workers as f32).max(THIN);
    for kind in Kind::ALL {
        let attempts = moment
            .run
            .begun(moment.at)
            .iter()
            .filter(|attempt| Kind::of(attempt, moment.at) == kind);
        let bars = attempts.map(|attempt| bar(scale, attempt, moment)).filter(|bar| bar.w > 0.0);
        let lines = bars.fold(Path::default(), |path, bar| {
            path.jump_to(bar.left_middle()).line_to(bar.right_middle())
        });
        sketch.path(&lines, Style::line(kind.ink(), width));
    }
}
