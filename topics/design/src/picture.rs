//! The picture of the design, and dragging in it. `designer::workbench` draws it.

use crate::form::FormState;
use crate::settings::Settings;
use crate::world::World;
use designer::workbench::{self, Action, Shown};
use draw::scene::Scene;
use explainer::{Drawing, Drawn, Gesture, Part, Strokes, View};
use sim::Micros;

explainer::parts! {
    pub enum Extra {
        Figures = Part::button("figures", "Main figures").shown_first(),
        History = Part::button("history", "Over time"),
        Slowest = Part::button("slowest", "Slowest request"),
    }
}

impl Drawing for World {
    type ViewCache = FormState;
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, at: Micros, view: &View, _state: &mut FormState) -> Scene {
        workbench::scene(&self.run, at, view, shown(self, view))
    }
}

/// What the picture shows besides the parts. The drawing board, which is the view with a camera,
/// also shows the charts once there is a fault to watch.
pub fn shown(world: &World, view: &View) -> Shown {
    let has = |part| view.parts.has(part);
    Shown {
        figures: has(Extra::Figures),
        chart: has(Extra::History) || (view.camera.is_some() && !world.run.faults().is_empty()),
        slowest: has(Extra::Slowest),
    }
}

pub struct Dragging;

impl Strokes<World> for Dragging {
    fn gesture(
        &self,
        world: &World,
        _at: Micros,
        view: &View,
        point: (f32, f32),
    ) -> Option<Gesture> {
        workbench::gesture(&world.run, view, shown(world, view), point.into())
    }

    fn stroke(
        &self,
        world: &World,
        _at: Micros,
        view: &View,
        from: (f32, f32),
        to: (f32, f32),
    ) -> Result<Drawn<Action>, &'static str> {
        workbench::stroke(&world.run, view, shown(world, view), from.into(), to.into())
            .map(Drawn::Command)
    }

    fn hint(&self, _settings: &Settings) -> &'static str {
        workbench::HINT
    }
}
