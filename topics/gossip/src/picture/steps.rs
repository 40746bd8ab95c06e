//! The panel "Steps of a probe": SWIM's four steps (ping, indirect probe, suspect, declare dead).
//! Each has a round sign, a name and a remark, which show how far the highlighted probe has come.

use super::beliefs::{DEAD, HELP, SUSPECT};
use super::nodes::suspicion_timer;
use crate::World;
use crate::member::PING_TIMEOUT;
use crate::trace::probes::{self, Outcome, ProbeTrail};
use draw::motion::between;
use draw::scene::Token;
use explainer::words::{count, seconds};
use sim::{Micros, SECOND};
use sketch::sizes::{HAIRLINE, MEDIUM};
use sketch::{Area, Em, Place, Point, Sketch, Style, Text};

const STEPS: usize = 4;
/// In less height, the steps are drawn side by side.
const MIN_COLUMN_HEIGHT: Em = Em(5.0);
const MAX_COLUMN_HEIGHT: Em = Em(26.0);
const MAX_RADIUS: Em = Em(1.6);
/// The radius of a step's sign is at most these shares of its cell's width and height.
const RADIUS_OF_WIDTH: f32 = 0.095;
const RADIUS_OF_HEIGHT: f32 = 0.42;
const LINE: Em = Em(1.25);

#[derive(Clone, Copy, PartialEq)]
enum Progress {
    NotReached,
    /// With the start and the end of its timer.
    Running(Micros, Micros),
    TimedOut,
    /// The member has shown that it is alive.
    Answered,
    /// The last step, which has no timer, has happened.
    Reached,
}

impl Progress {
    fn ink(self) -> Token {
        if self == Progress::NotReached { Token::Soft } else { Token::Ink }
    }
}

/// The progress of each of the four steps, in the order of `steps`.
fn progress(world: &World, trail: &ProbeTrail) -> [Progress; STEPS] {
    use Progress::*;
    let helpers = if trail.helpers().next().is_some() { TimedOut } else { NotReached };
    match trail.outcome {
        Outcome::Open if world.now < trail.ping_ends => {
            [Running(trail.began, trail.ping_ends), NotReached, NotReached, NotReached]
        }
        Outcome::Open => [TimedOut, Running(trail.ping_ends, trail.ends), NotReached, NotReached],
        Outcome::Acked(None) => [Answered, NotReached, NotReached, NotReached],
        Outcome::Acked(Some(_)) => [TimedOut, Answered, NotReached, NotReached],
        Outcome::Suspected => {
            let timer = suspicion_timer(world, trail.probe.origin, trail.probe.target);
            [
                TimedOut,
                helpers,
                timer.map_or(NotReached, |(from, until)| Running(from, until)),
                NotReached,
            ]
        }
        Outcome::Refuted(_) => [TimedOut, helpers, Answered, NotReached],
        Outcome::Declared => [TimedOut, helpers, TimedOut, Reached],
    }
}

struct Step {
    name: Text,
    colour: Token,
    /// How long the step waits, and for what.
    wait: Option<(Micros, &'static str)>,
}

fn steps(world: &World) -> [Step; STEPS] {
    let settings = &world.settings;

    // The prober and its target cannot be helpers.
    let helpers = settings.indirect_probes.min(world.count() - 2);
    let ask = match helpers {
        0 => Text::name("Wait"),
        _ => Text::name(&count(helpers, "indirect probe")).or("Indirect probe").or("Indirect"),
    };
    let suspicion = settings.suspicion_time.micros();
    [
        Step { name: Text::name("Ping"), colour: Token::Ink, wait: Some((PING_TIMEOUT, "ack")) },
        Step { name: ask, colour: HELP, wait: Some((SECOND - PING_TIMEOUT, "ack")) },
        Step {
            name: Text::name("Suspect"),
            colour: SUSPECT,
            wait: Some((suspicion, "refutation")),
        },
        Step { name: Text::name("Declare dead").or("Dead"), colour: DEAD, wait: None },
    ]
}

/// The line under a step's name.
fn remark(world: &World, step: &Step, progress: Progress) -> Text {
    let Some((wait, awaited)) = step.wait else {
        return Text::soft("and tell the others").or("and gossip it");
    };
    let wait = sim::time::seconds(wait) + " s";
    let [long, short] = match progress {
        Progress::Running(_, until) => {
            let left = seconds(until.saturating_sub(world.now));
            [format!("{left} of {wait} left"), format!("{left} left")]
        }
        Progress::TimedOut => [format!("no {awaited} in {wait}"), format!("{wait} passed")],
        Progress::Answered => [format!("{awaited} in time"), "in time".into()],
        Progress::NotReached | Progress::Reached => {
            [format!("waits up to {wait}"), format!("up to {wait}")]
        }
    };
    Text::soft(&long).or(&short)
}

/// Draws the steps side by side in a flat area, and else one below the other.
pub fn draw(sketch: &mut Sketch, world: &World, area: Area) {
    let Sketch { em, space, .. } = *sketch;
    let is_strip = area.h < MIN_COLUMN_HEIGHT * em;
    let grid = if is_strip {
        sketch.line(area.top_left(), area.top_right(), Style::line(Token::Line, HAIRLINE));
        area.split_top(space.small).1.grid(STEPS, 1, 0.0)
    } else {
        area.flattened_to(MAX_COLUMN_HEIGHT * em).grid(1, STEPS, 0.0)
    };

    let reached =
        probes::shown(world).map_or([Progress::NotReached; STEPS], |trail| progress(world, trail));
    for (index, (step, progress)) in steps(world).iter().zip(reached).enumerate() {
        let cell = grid.cell(index);
        let radius = (cell.w * RADIUS_OF_WIDTH).min(cell.h * RADIUS_OF_HEIGHT).min(MAX_RADIUS * em);
        let centre = cell.left_middle().right(radius);
        if !is_strip && index + 1 < STEPS {
            let clear = radius + space.small;
            sketch.arrow(
                centre.down(clear),
                centre.down(cell.h - clear),
                Style::line(Token::Line, MEDIUM),
            );
        }

        draw_sign(sketch, world.now, centre, radius, index + 1, step.colour, progress);
        let words = cell.split_left(2.0 * radius + space.medium).1.flattened_to(2.0 * (LINE * em));
        sketch.label(
            step.name.clone().ink(progress.ink()).shrinking(),
            Place::left_in(words.row(0, 2)),
        );
        sketch.label(remark(world, step, progress), Place::left_in(words.row(1, 2)));
    }
}

/// A circle with the step's number, or with its result.
fn draw_sign(
    sketch: &mut Sketch,
    now: Micros,
    centre: Point,
    radius: f32,
    number: usize,
    colour: Token,
    progress: Progress,
) {
    match progress {
        Progress::Running(from, until) => {
            sketch.timer_ring(centre, radius, 1.0 - between(now, from, until), colour)
        }
        Progress::NotReached => {
            sketch.circle(centre, radius - 1.0, Style::line(Token::Line, MEDIUM))
        }
        Progress::TimedOut | Progress::Answered => {
            sketch.circle(centre, radius - 1.0, Style::line(colour, MEDIUM))
        }
        Progress::Reached => sketch.circle(centre, radius, Style::filled(colour)),
    }

    let ink = match progress {
        Progress::TimedOut => return sketch.cross(centre, 0.3 * radius),
        Progress::Answered => return sketch.tick(centre, 0.4 * radius),
        Progress::Reached => colour.text_on(),
        _ => progress.ink(),
    };
    sketch.label(Text::name(&number.to_string()).ink(ink), Place::at(centre));
}
