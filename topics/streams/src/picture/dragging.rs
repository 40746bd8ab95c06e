//! Dragging a view to another arrival time, or the watermark to another lag.
//!
//! In the plot, each event ("view") is a mark, with its arrival time to the right and its event
//! time upwards. The watermark is a rising staircase.

use super::plot::Plot;
use crate::actions::{MAX_DELAY_SECONDS, delay_further};
use crate::model::{Ms, SECOND_MS};
use crate::settings::{Action, MAX_LAG_SECONDS, Setting, Settings, Show, ms};
use crate::workload::{END_MS, Times};
use crate::world::windowing::Windowing;
use crate::world::{Job, World};
use explainer::{Drag, Drawn, Gesture, Seconds, Strokes, View};
use sim::Micros;
use sketch::{Point, Sketch};

/// How close to a view or the watermark a drag must start.
const REACH_PX: f32 = 12.0;
/// A shorter drag is a click.
const CLICK_PX: f32 = 4.0;

pub struct Dragging;

/// What a drag asks for, in whole seconds.
enum Change {
    Delay { view: usize, seconds: Ms },
    DelayFurther { view: usize },
    Lag(Ms),
}

/// What the pointer has taken hold of.
enum Grabbed {
    View(usize),
    Watermark,
}

/// The nearest view or point of the watermark within reach of `pointer`.
fn grabbed_at(run: &Windowing, plot: &Plot, pointer: Point) -> Option<Grabbed> {
    let mut candidates = Vec::new();
    for (index, view) in run.views.iter().enumerate() {
        if let Some(at) = plot.of_view(*view, run.now) {
            candidates.push((Grabbed::View(index), at));
        }
    }
    if run.settings.has_watermark() {
        let moment = plot.times_at(pointer).arrived.min(run.now).min(END_MS - 1);
        let latest_rise = run.stairs.iter().rfind(|(at, _)| *at <= moment);
        let watermark = latest_rise.map_or(0, |(_, height)| *height);
        candidates.push((Grabbed::Watermark, plot.at(moment, watermark)));
    }

    let near = candidates.into_iter().filter(|(_, at)| at.distance_to(pointer) <= REACH_PX);
    let (grabbed, _) = near.min_by_key(|(_, at)| at.distance_to(pointer) as u32)?;
    Some(grabbed)
}

fn change(run: &Windowing, plot: &Plot, drag: Drag) -> Option<Change> {
    let [from, to] = [drag.from, drag.to].map(|(x, y)| Point::new(x, y));
    let pressed = plot.times_at(from);
    let released = plot.times_at(to);
    let whole_seconds = |time: Ms, max: Ms| ((time + SECOND_MS / 2) / SECOND_MS).clamp(0, max);

    Some(match grabbed_at(run, plot, from)? {
        Grabbed::View(view) if from.distance_to(to) < CLICK_PX => Change::DelayFurther { view },
        Grabbed::View(view) => {
            let delay = released.arrived - run.views[view].happened;
            Change::Delay { view, seconds: whole_seconds(delay, MAX_DELAY_SECONDS.into()) }
        }
        Grabbed::Watermark => {
            let lag = ms(run.settings.lag) + pressed.happened - released.happened;
            Change::Lag(whole_seconds(lag, MAX_LAG_SECONDS))
        }
    })
}

/// The run as it will be when the user releases the pointer.
pub fn preview(run: &Windowing, plot: &Plot, drag: Drag) -> Option<Windowing> {
    let mut changed = run.clone();
    match change(run, plot, drag)? {
        Change::Delay { view, seconds } => {
            changed.views[view] = Times::delayed(run.views[view].happened, seconds * SECOND_MS)
        }
        Change::Lag(seconds) => changed.settings.lag = Seconds(seconds as u64),
        Change::DelayFurther { .. } => return None,
    }
    Some(changed.rerun(&changed.settings, run.now))
}

impl Strokes<World> for Dragging {
    fn gesture(
        &self,
        world: &World,
        at: Micros,
        view: &View,
        point: (f32, f32),
    ) -> Option<Gesture> {
        self.stroke(world, at, view, point, point).ok().map(|_| Gesture::Drag)
    }

    fn stroke(
        &self,
        world: &World,
        _at: Micros,
        view: &View,
        from: (f32, f32),
        to: (f32, f32),
    ) -> Result<Drawn<Action>, &'static str> {
        let Job::Windows(run) = &world.job else { return Err("") };
        let plot = Plot::new(&Sketch::new(view), view, run.now);
        let change = change(run, &plot, Drag { from, to }).ok_or("")?;
        Ok(match change {
            Change::Delay { view, seconds } => {
                Drawn::Act(Action::Delay(view as u32 + 1, seconds as u32))
            }
            Change::DelayFurther { view } => Drawn::Act(delay_further(run, view)),
            Change::Lag(seconds) => Drawn::Set(vec![Setting::Lag.to(seconds)]),
        })
    }

    fn hint(&self, settings: &Settings) -> &'static str {
        match settings.show {
            Show::Windows if settings.has_watermark() => {
                "Drag a view sideways, or the watermark up and down."
            }
            Show::Windows => "Drag a view sideways to change its delay.",
            Show::Storage | Show::Workers => "",
        }
    }
}
