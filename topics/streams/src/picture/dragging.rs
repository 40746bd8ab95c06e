//! Dragging a view to another arrival time, or the watermark to another lag.

use super::plot::Plot;
use crate::actions::{MOST_DELAY_SECONDS, hold_up};
use crate::model::{Ms, SECOND_MS};
use crate::settings::{Action, MOST_LAG_SECONDS, Setting, Settings, Show, ms};
use crate::workload::{END_MS, Times};
use crate::world::windowing::Windowing;
use crate::world::{Job, World};
use explainer::{Drag, Drawn, Gesture, Seconds, Strokes, View};
use sim::Micros;
use sketch::{Point, Sketch};

const REACH_PX: f32 = 12.0;
/// A shorter drag is a click.
const CLICK_PX: f32 = 4.0;

pub struct Dragging;

/// What a drag asks for, in whole seconds.
enum Change {
    Delay { view: usize, seconds: Ms },
    HoldUp { view: usize },
    Lag(Ms),
}

fn change(run: &Windowing, plot: &Plot, drag: Drag) -> Option<Change> {
    let [from, to] = [drag.from, drag.to].map(|(x, y)| Point::new(x, y));
    let pressed = plot.times_at(from);
    let released = plot.times_at(to);
    let rounded = |time: Ms, most: Ms| ((time + SECOND_MS / 2) / SECOND_MS).clamp(0, most);
    let moment = pressed.arrived.min(run.now).min(END_MS - 1);
    let height = run.stairs.iter().rfind(|(at, _)| *at <= moment).map_or(0, |(_, height)| *height);
    let watermark = run.settings.has_watermark().then(|| (None, plot.at(moment, height)));
    let views = run
        .views
        .iter()
        .enumerate()
        .filter_map(|(index, it)| Some((Some(index), plot.of_view(*it, run.now)?)));
    let near = views.chain(watermark).filter(|(_, at)| at.distance_to(from) <= REACH_PX);
    Some(match near.min_by_key(|(_, at)| at.distance_to(from) as u32)?.0 {
        Some(view) if from.distance_to(to) < CLICK_PX => Change::HoldUp { view },
        Some(view) => Change::Delay {
            view,
            seconds: rounded(
                released.arrived - run.views[view].happened,
                MOST_DELAY_SECONDS.into(),
            ),
        },
        None => Change::Lag(rounded(
            ms(run.settings.lag) + pressed.happened - released.happened,
            MOST_LAG_SECONDS,
        )),
    })
}

/// The run as it will be when the reader lets go.
pub fn preview(run: &Windowing, plot: &Plot, drag: Drag) -> Option<Windowing> {
    let mut changed = run.clone();
    match change(run, plot, drag)? {
        Change::Delay { view, seconds } => {
            changed.views[view] = Times::delayed(run.views[view].happened, seconds * SECOND_MS)
        }
        Change::Lag(seconds) => changed.settings.lag = Seconds(seconds as u64),
        Change::HoldUp { .. } => return None,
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
        Ok(
            match change(run, &Plot::new(&Sketch::new(view), view, run.now), Drag { from, to })
                .ok_or("")?
            {
                Change::Delay { view, seconds } => {
                    Drawn::Act(Action::Delay(view as u32 + 1, seconds as u32))
                }
                Change::HoldUp { view } => Drawn::Act(hold_up(run, view)),
                Change::Lag(seconds) => Drawn::Set(vec![Setting::Lag.to(seconds)]),
            },
        )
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
