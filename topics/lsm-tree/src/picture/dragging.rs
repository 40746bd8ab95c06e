//! Lets the reader choose the key of a get by dragging: either along the key axis, or by the
//! vertical line of the get that is on the screen.

use super::Picture;
use super::bands::{Bands, Focus};
use super::layout::KeyScale;
use super::reads::get_tag;
use crate::settings::{Action, Settings};
use crate::store::{Detail, Store};
use draw::scene::Token;
use explainer::{Drawn, Gesture, Strokes, View};
use sim::Micros;
use sketch::sizes::THICK;
use sketch::{Place, Point, Sketch, Style};
use steps::World;

/// How far from the line of a get the pointer still grabs it, in pixels.
const REACH: f32 = 14.0;

pub struct DraggedGet;

fn layout(world: &World<Store>, view: &View) -> (Bands, KeyScale) {
    let sketch = Sketch::new(view);
    let bands = Bands::new(&sketch, world.shown(), view);
    (bands, bands.scale(world.shown(), sketch.em))
}

impl Strokes<steps::World<Store>> for DraggedGet {
    fn gesture(
        &self,
        world: &World<Store>,
        _at: Micros,
        view: &View,
        (x, y): (f32, f32),
    ) -> Option<Gesture> {
        let (bands, scale) = layout(world, view);
        let is_getting = world.moment().step().is_some_and(|step| step.detail == Detail::Get);
        let last_get = world.shown().last_get.as_ref();
        let is_on_get =
            is_getting && last_get.is_some_and(|get| (x - scale.x(get.lookup.key)).abs() <= REACH);
        let grip =
            if is_on_get { bands.axis.union(bands.memtable).union(bands.disk) } else { bands.axis };
        let shows_axis = matches!(bands.focus, Focus::Everything | Focus::Bottom);
        (shows_axis && grip.contains(Point::new(x, y))).then_some(Gesture::Drag)
    }

    fn stroke(
        &self,
        world: &World<Store>,
        _at: Micros,
        view: &View,
        _: (f32, f32),
        (x, _): (f32, f32),
    ) -> Result<Drawn<Action>, &'static str> {
        let (_, scale) = layout(world, view);
        Ok(Drawn::Act(Action::Get(scale.key_at(x) as u32)))
    }

    fn hint(&self, _settings: &Settings) -> &'static str {
        "Drag along the key axis to get a key."
    }
}

impl Picture<'_> {
    /// Shows where the get will fall when the reader lets go.
    pub(super) fn draw_dragged_get(&mut self, pointer: Point) {
        let key = self.scale.key_at(pointer.x);
        let top = self.at(key, self.bands.memtable).middle();
        self.sketch.begin_overlay();
        self.sketch.line(
            top,
            Point { y: self.bands.disk.bottom(), ..top },
            Style::line(Token::Blue, THICK),
        );
        self.sketch.label(get_tag(key, Token::Blue), Place::at(top));
    }
}
