//! The capacity explainer's second picture: a tornado diagram, a reliability block diagram, or a
//! comparison of all quantities on logarithmic axes.

use super::{Extra, blocks, scales, tornado};
use crate::index;
use crate::world::{Eval, World};
use draw::scene::Scene;
use explainer::{Diagram, View};
use sim::Micros;
use sketch::{Area, Place, Size, Sketch, Text, Track};

fn diagram(eval: &Eval, before: Option<&Eval>, view: &View) -> Scene {
    let mut sketch = Sketch::new(view);
    let lit =
        view.lit().and_then(index).filter(|i| eval.named(*i) && eval.sheet.outcome(*i).is_some());
    if let Some(whole) = lit.and_then(|line| blocks::behind(eval, line)) {
        blocks::draw_with_downtimes(&mut sketch, eval, before, whole);
    } else if !lit.is_some_and(|line| tornado::draw(&mut sketch, eval, line)) {
        let around = lit.and_then(|_| blocks::largest(eval, lit));
        if around.is_some()
            || !scales::draw(&mut sketch, eval, lit, view.parts.has(Extra::Published))
        {
            match around.or_else(|| blocks::largest(eval, None)) {
                Some(whole) => blocks::draw_with_downtimes(&mut sketch, eval, before, whole),
                None => sketch.label(
                    Text::heading("No sizes to compare yet."),
                    Place::inside(sketch.stage()),
                ),
            }
        }
    }
    sketch.finish()
}

/// Writes a title at the top and a note at the bottom. Returns the room between them.
pub fn titled(sketch: &mut Sketch, title: &str, note: Text) -> Area {
    let note_row = sketch.note_row(if sketch.size == Size::Phone { 2 } else { 1 });
    let [top, room, bottom] =
        sketch.stage().rows(sketch.space.medium, [sketch.lines(1), Track::rest(), note_row]);
    sketch.label(sketch.clipped(Text::name(title), top.w), Place::left_in(top));
    sketch.label(note.optional(), Place::left_in(bottom));
    room
}

pub struct Analysis;

impl Diagram<World> for Analysis {
    fn draw(&self, world: &World, _at: Micros, view: &View) -> Option<Scene> {
        (world.sizes || view.lit().is_some())
            .then(|| diagram(&world.eval, world.before.as_deref(), view))
    }

    fn placeholder(&self) -> &'static str {
        "Click a quantity to see which of its inputs matters most."
    }

    fn description(&self) -> &'static str {
        "The inputs that matter most for a result, the parts of an availability, or the sizes of \
         all quantities."
    }
}
