//! The capacity explainer's second picture: a tornado diagram, a reliability block diagram, or a
//! comparison of all quantities on logarithmic axes.

use super::{Extra, blocks, scales, tornado};
use crate::eval::Eval;
use crate::subjects::line_index;
use crate::world::World;
use draw::scene::Scene;
use explainer::{Diagram, View};
use sim::Micros;
use sketch::{Area, Place, Size, Sketch, Text, Track};

fn diagram(eval: &Eval, before: Option<&Eval>, view: &View) -> Scene {
    let mut sketch = Sketch::new(view);
    let lit = view
        .lit()
        .and_then(line_index)
        .filter(|line| eval.named(*line) && eval.sheet.outcome(*line).is_some());
    draw_analysis(&mut sketch, eval, before, lit, view.parts.has(Extra::Published));
    sketch.finish()
}

/// Draws the first kind of picture that applies. `lit` is the line that the reader has selected.
fn draw_analysis(
    sketch: &mut Sketch,
    eval: &Eval,
    before: Option<&Eval>,
    lit: Option<usize>,
    shows_published: bool,
) {
    if let Some(line) = lit {
        if let Some(whole) = blocks::behind(eval, line) {
            return blocks::draw_with_downtimes(sketch, eval, before, whole);
        }
        let has_ranges = tornado::draw(sketch, eval, line);
        if has_ranges {
            return;
        }
        if let Some(containing) = blocks::largest(eval, lit) {
            return blocks::draw_with_downtimes(sketch, eval, before, containing);
        }
    }

    let has_sizes = scales::draw(sketch, eval, lit, shows_published);
    if has_sizes {
        return;
    }
    match blocks::largest(eval, None) {
        Some(whole) => blocks::draw_with_downtimes(sketch, eval, before, whole),
        None => {
            sketch.label(Text::heading("No sizes to compare yet."), Place::inside(sketch.stage()))
        }
    }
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
        if !world.sizes && view.lit().is_none() {
            return None;
        }
        Some(diagram(&world.eval, world.before.as_deref(), view))
    }

    fn placeholder(&self) -> &'static str {
        "Click a quantity to see which of its inputs matters most."
    }

    fn description(&self) -> &'static str {
        "The inputs that matter most for a result, the parts of an availability, or the sizes of \
         all quantities."
    }
}
