//! Transcoding: the pieces of each quality fill up, above the workers' jobs over time.

use super::screen::draw_frames;
use super::title;
use crate::model::LADDER;
use crate::model::transcoding::{Job, SETUP};
use crate::settings::Action;
use crate::subjects::{span, worker};
use crate::world::World;
use draw::motion::between;
use draw::scene::Token;
use explainer::words::count;
use sim::{Micros, SECOND};
use sketch::sizes::{CELL_CORNER, HAIRLINE, MEDIUM};
use sketch::{Area, Em, Look, Place, Sketch, Style, Text, TimeScale, Track, faded};

const MIN_QUALITIES_HEIGHT: Em = Em(4.4);
/// A smaller piece is a plain bar.
const MIN_WIDTH_WITH_FRAMES: Em = Em(2.3);
const STRIP_HEIGHT: Em = Em(3.2);
const MAX_LANE_HEIGHT: Em = Em(4.0);
const GEAR_WIDTH: Em = Em(1.8);
/// The time axis ends at a multiple of this.
const AXIS_STEP: Micros = 35 * SECOND;
const GEAR_TURN: Micros = 20 * SECOND;

pub fn draw(sketch: &mut Sketch, world: &World) {
    let line = sketch.lines(1);
    let is_cut = world.settings.pieces > 1;
    let qualities = if is_cut {
        Track::fixed(STRIP_HEIGHT * sketch.em)
    } else {
        Track::share(0.5).at_least(MIN_QUALITIES_HEIGHT * sketch.em)
    };
    let lanes = Track::rest().at_most(MAX_LANE_HEIGHT * sketch.em * world.settings.workers as f32);
    let gap = Track::fixed(sketch.space.small);
    let [head, qualities, _, note, _, lanes, _axis] = sketch
        .stage()
        .rows(sketch.space.small, [line, qualities, gap, sketch.note_row(1), gap, lanes, line]);
    let names_width =
        sketch.width_of(&Text::soft("slow")) + GEAR_WIDTH * sketch.em + sketch.space.small;

    let pieces = count(world.settings.pieces, "chunk");
    let jobs = format!("in {pieces} × {} renditions = {} jobs", LADDER.len(), world.jobs.len());
    title(sketch, head, "The upload", &jobs, &pieces);
    if is_cut {
        draw_pieces(sketch, world, qualities);
    } else {
        draw_qualities(sketch, world, qualities, names_width);
    }

    let (names, plot) = lanes.split_left(names_width);
    let scale = TimeScale { plot, from: 0, to: world.end().next_multiple_of(AXIS_STEP) };
    for index in 0..world.settings.workers {
        draw_worker(sketch, world, index, names.row(index, world.settings.workers), scale);
    }

    sketch.time_axis(scale);
    sketch.moment_line(scale, world.now, Style::line(Token::Ink, MEDIUM));
    if world.is_over() {
        let words = format!(
            "With {}, it is ready after {}.",
            count(world.settings.workers, "worker"),
            span(world.end())
        );
        sketch.note(note, Text::note(&words), scale.point(world.end(), plot.top_part(0.0)));
    }
}

fn draw_pieces(sketch: &mut Sketch, world: &World, strip: Area) {
    for piece in strip
        .grid(
            world.settings.pieces,
            1,
            sketch.space.large.min(strip.w / world.settings.pieces as f32 / 8.0),
        )
        .cells()
    {
        sketch.rect(piece, CELL_CORNER * sketch.em, Style::filled(Token::Soft));
        if piece.w >= MIN_WIDTH_WITH_FRAMES * sketch.em {
            draw_frames(sketch, piece, LADDER.len() - 1, 1.0);
        }
    }
}

fn draw_qualities(sketch: &mut Sketch, world: &World, area: Area, names_width: f32) {
    let (names, plot) = area.split_left(names_width);
    let grid = plot.grid(world.settings.pieces, LADDER.len(), sketch.space.small);
    let corner = CELL_CORNER * sketch.em;
    for job in &world.jobs {
        let cell = grid.at(job.piece, LADDER.len() - 1 - job.rung);
        let colour = world.colour(job.rung);
        sketch.rect(cell, corner, Style::filled(Token::Wash).outlined(faded(colour), HAIRLINE));
        let done = between(world.now, job.begins + SETUP, job.ends);
        sketch.rect(cell.left_part(cell.w * done), corner, Style::filled(colour));
        if cell.h >= MIN_WIDTH_WITH_FRAMES * sketch.em {
            draw_frames(sketch, cell, job.rung, done);
        }
        let name = Text::name(&world.quality_name(job.rung)).small().ink(colour);
        sketch.label(name, Place::starting_at(names.in_row(cell).left_middle()));
    }
}

fn draw_worker(sketch: &mut Sketch, world: &World, index: usize, name: Area, scale: TimeScale) {
    let lane = scale.plot.in_row(name).padded(0.0, sketch.space.tiny);
    let number = index as u32 + 1;
    sketch.hit_area(name.union(lane), worker(index), &format!("Worker {number}"));
    sketch.line(
        lane.left_middle(),
        scale.point(world.now, lane),
        Style::line(Token::Line, MEDIUM).dashed(),
    );
    let mut running = None;
    for job in world.jobs.iter().filter(|job| job.worker == index && job.begins <= world.now) {
        draw_job(sketch, world, job, lane, scale);
        running = (world.now < job.ends).then(|| Look::Tinted(world.colour(job.rung)));
    }

    let (gear, words) = name.split_left(GEAR_WIDTH * sketch.em);
    let turns = running.map_or(0.0, |_| world.now as f32 / GEAR_TURN as f32);
    sketch.gear(gear.middle(), gear.shorter_side() * 0.38, turns, running.unwrap_or(Look::Plain));
    if world.is_slow.get(index) == Some(&true) {
        sketch.label(Text::soft("slow").ink(Token::Red), Place::starting_at(words.left_middle()));
    }
    sketch.action_button(name, &world.speed_label(index), &Action::Slow(number));
}

fn draw_job(sketch: &mut Sketch, world: &World, job: &Job, lane: Area, scale: TimeScale) {
    let [set_up, ends] = [job.begins + SETUP, job.ends].map(|at| at.min(world.now));
    let bar = scale.during(set_up, ends, lane);
    let colour = world.colour(job.rung);
    sketch.rect(scale.during(job.begins, set_up, lane), 0.0, Style::filled(faded(Token::Soft)));
    sketch.rect(bar, CELL_CORNER * sketch.em, Style::filled(colour));
    if job.piece == 0 && job.ends <= world.now {
        let time = span(job.ends - job.begins);
        let text =
            Text::name(&format!("{} {time}", world.quality_name(job.rung))).or(&time).small();
        sketch.label(
            text.ink(colour.text_on()).optional(),
            Place::at(bar.middle()).within(bar.w - sketch.space.medium),
        );
    }
}
