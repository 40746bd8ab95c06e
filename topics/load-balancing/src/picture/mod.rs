//! Draws the picture. Requests come from the left, a balancer shows how it decides, and the servers
//! on the right work through their queues.
//!
//! That is one *lane*. If a second policy is compared, its lane is below the first. A note says
//! what matters most, and optional charts are at the bottom.

pub mod balancers;
mod choices;
mod clients;
mod faces;
mod heading;
mod history;
pub mod lane;
mod layout;
mod note;
mod queues;
mod servers;
mod sessions;
mod wires;

use crate::pool::Pool;
use crate::{Settings, World};
use draw::scene::Scene;
use explainer::{Drawing, Part, View};
use lane::Lane;
use layout::Layout;
use sim::Micros;
use sketch::Sketch;

/// The optional parts that are drawn: those that are asked for, and those that the run is about.
#[derive(Clone, Copy)]
pub struct Shown {
    speed: bool,
    counts: bool,
    picks: bool,
    latency: bool,
    errors: bool,
    sessions: bool,
    users: bool,
    standby: bool,
    layer: bool,
    tail: bool,
    choices: bool,
}

impl Shown {
    fn of(pool: &Pool, view: &View) -> Shown {
        let is_asked = |part| view.parts.has(part);
        let sessions = is_asked(Extra::Sessions) || pool.settings.has_local_sessions();
        Shown {
            speed: is_asked(Extra::Speed),
            counts: is_asked(Extra::Counts),
            picks: is_asked(Extra::Picks),
            latency: is_asked(Extra::Latency),
            errors: is_asked(Extra::Errors),
            tail: is_asked(Extra::Tail),
            choices: is_asked(Extra::Choices),
            sessions,
            users: sessions || is_asked(Extra::Layer) || pool.settings.keeps_connections(),
            layer: is_asked(Extra::Layer),
            standby: pool.settings.has_standby
                && (is_asked(Extra::Standby) || !pool.trail.balancer_crashes.is_empty()),
        }
    }
}

explainer::parts! {
    pub enum Extra {
        Speed = Part::button("speed", "Speed").shown_first(),
        Counts = Part::button("counts", "Requests per server"),
        Picks = Part::button("picks", "Latest picks"),
        Latency = Part::button("latency", "Latency").shown_first(),
        Errors = Part::button("errors", "Errors over time"),
        Sessions = Part::button("sessions", "Sessions"),
        Standby = Part::button("standby", "Standby"),
        Layer = Part::button("layer", "Layer 4 or 7"),
        Tail = Part::button("tail", "p50 and p99, if latency is off"),
        Choices = Part::button("choices", "One, two or three choices"),
        HideFirstLane = Part::for_steps("hide-first-lane"),
        HideSecondLane = Part::for_steps("hide-second-lane"),
    }
}

impl Drawing<Settings> for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, _at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let mut sketch = Sketch::new(view);
        let shown = Shown::of(&self.first().topic, view);
        let drawn = match self.lanes.as_slice() {
            [_, second] if view.parts.has(Extra::HideFirstLane) => std::slice::from_ref(second),
            [first, _] if view.parts.has(Extra::HideSecondLane) => std::slice::from_ref(first),
            all => all,
        };
        let layout = Layout::new(&sketch, self.first(), drawn.len(), shown);
        let longest_queue =
            self.lanes.iter().map(|lane| lane.topic.longest_queue).max().unwrap_or(0);
        let lanes: Vec<_> = drawn
            .iter()
            .zip(&layout.lanes)
            .map(|(lane, plan)| Lane {
                pool: &lane.topic,
                system: &lane.system,
                plan,
                shown,
                longest_queue,
            })
            .collect();

        let arriving = clients::Arriving::of(self);
        for lane in &lanes {
            heading::draw(&mut sketch, lane);
            wires::draw(&mut sketch, lane);
            clients::draw(&mut sketch, lane, &arriving);
            balancers::draw(&mut sketch, lane);
            wires::draw_kept_connections(&mut sketch, lane);
            sessions::draw(&mut sketch, lane);
            servers::draw(&mut sketch, lane);
            queues::draw(&mut sketch, lane);
        }

        if !layout.latency.is_empty() {
            let draw = if shown.latency { history::draw_latencies } else { history::draw_tails };
            draw(&mut sketch, layout.latency, &lanes);
        }
        if !layout.choices.is_empty() {
            choices::draw(&mut sketch, layout.choices);
        }
        if !layout.errors.is_empty() {
            history::draw_errors(&mut sketch, layout.errors, &lanes);
        }
        if let Some(first) = lanes.first() {
            heading::draw_column_titles(&mut sketch, first);
            heading::draw_legend(&mut sketch, layout.legend, first);
        }
        if !layout.note.is_empty() {
            note::draw(&mut sketch, layout.note, &lanes, self.recent_action());
        }
        sketch.finish()
    }
}
