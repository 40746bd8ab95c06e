//! What a slide's picture plays, and for how long.

use super::PICTURE;
use draw::scene::Scene;
use explainer::{Entry, Parts, Player, View};
use sim::Micros;
use teaching::{Step, handout};

/// An audience needs this long to find what moves.
const LEAST_SECONDS: f64 = 4.0;
/// A longer run plays faster.
const MOST_SECONDS: f64 = 15.0;
/// The main part is at least a tenth of the step. An event that follows its action sooner only
/// announces what the picture then shows, so it does not mark the end.
const MOST_STEP_PER_MAIN_PART: Micros = 10;

/// A stretch of a run, and how long it takes to watch. Its main part is slowed or hurried to a
/// length that a room can follow. What is left after it plays at the usual speed.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Timing {
    pub start: Micros,
    pub end: Micros,
    /// 0 if nothing moves.
    pub seconds: f64,
    main_end: Micros,
    main_seconds: f64,
    /// The topic's usual speed, in simulated microseconds a second.
    pace: f64,
}

impl Timing {
    /// A short step begins with its first action, and its main part ends with its last event.
    pub fn of(run: &dyn Player, start: Micros, end: Micros) -> Timing {
        let end = end.min(run.end()).max(start);
        let pace = run.meta().pace.max(1) as f64;
        if start == end || !run.is_playable() {
            return Timing { start, end, seconds: 0.0, main_end: end, main_seconds: 0.0, pace };
        }
        let usual_seconds = |span: Micros| span as f64 / pace;
        let is_short = usual_seconds(end - start) < LEAST_SECONDS;
        let main_part = if is_short { action_and_result(run, start, end) } else { None };
        let (start, main_end) = main_part.unwrap_or((start, end));
        let main_seconds = usual_seconds(main_end - start).clamp(LEAST_SECONDS, MOST_SECONDS);
        Timing {
            start,
            end,
            seconds: main_seconds + usual_seconds(end - main_end),
            main_end,
            main_seconds,
            pace,
        }
    }

    /// The moment of the run that is shown after this many seconds.
    pub fn moment(&self, second: f64) -> Micros {
        if second >= self.seconds {
            self.end
        } else if second >= self.main_seconds {
            self.main_end + ((second - self.main_seconds) * self.pace) as Micros
        } else {
            self.start
                + ((self.main_end - self.start) as f64 * second / self.main_seconds) as Micros
        }
    }

    /// The speed at a moment, in per cent of the usual one. It is rounded down, so that nothing is
    /// over too soon.
    pub fn percent_at(&self, now: Micros) -> u64 {
        if now >= self.main_end || self.seconds == 0.0 {
            return 100;
        }
        (100.0 * (self.main_end - self.start) as f64 / self.pace / self.main_seconds) as u64
    }
}

/// The moments of the first action and the last event between `start` and `end`.
fn action_and_result(run: &dyn Player, start: Micros, end: Micros) -> Option<(Micros, Micros)> {
    let action =
        run.link().actions.iter().map(|(at, _)| *at).find(|at| (start..end).contains(at))?;
    let result = run.all_events().iter().map(|event| event.at).filter(|at| *at <= end).max()?;
    let is_long_enough = result.saturating_sub(action) * MOST_STEP_PER_MAIN_PART >= end - start;
    is_long_enough.then_some((action, result))
}

/// The animation of a slide: the step's run, or the solution of its task.
pub struct Film<'a> {
    pub timing: Timing,
    player: Box<dyn Player>,
    step: &'a Step,
}

impl<'a> Film<'a> {
    pub fn of(entry: &Entry, step: &'a Step) -> Film<'a> {
        let attempt = step.solution(entry).unwrap_or_else(|| step.attempt());
        let (player, _) = (entry.open)(&attempt.link);
        Film { timing: Timing::of(&*player, player.now(), attempt.until), player, step }
    }

    pub fn seconds(&self) -> f64 {
        self.timing.seconds
    }

    /// The picture after this many seconds. From `seconds` on, it is the last one.
    pub fn scene_at(&mut self, second: f64) -> Scene {
        self.player.seek(self.timing.moment(second));
        scene(&mut *self.player, self.step)
    }
}

/// The picture beside an open question, which is the step's first frame. For a task it is the last
/// frame, which shows that the goal is not met yet.
pub fn asked_scene(entry: &Entry, step: &Step) -> Scene {
    let mut player =
        if step.task.is_some() { handout::run(entry, step) } else { handout::opened(entry, step) };
    scene(&mut *player, step)
}

fn scene(player: &mut dyn Player, step: &Step) -> Scene {
    handout::refine(player);
    let parts = Parts::named(player.parts(), step.parts);
    let view = View { follow: player.followed(), parts, is_export: true, ..PICTURE.view() };
    handout::picture(player, step, &view)
}
