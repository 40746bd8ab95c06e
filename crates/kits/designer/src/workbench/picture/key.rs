//! Draws the legend under the cards: the marks for reads and writes on the left, and the scale of a
//! sampled run on the right.

use super::Picture;
use super::figures::{READ, WRITE};
use sketch::{Area, Place, Size, Sketch, Text};

impl Picture<'_> {
    pub(super) fn draw_key(&self, sketch: &mut Sketch, row: Area) {
        if row.is_empty() || !self.run.can_run() {
            return;
        }
        if sketch.size != Size::Phone && !self.plan.is_open {
            sketch.label(
                Text::soft("● reads").ink(READ).then(Text::soft("◆ writes").ink(WRITE)),
                Place::left_in(row),
            );
        }
        let scale = self.run.engine().scale();
        if scale > 1 {
            let remark = Text::soft(&format!("1 in {scale} requests is simulated"));
            sketch.label(remark.or(&format!("scaled 1 : {scale}")), Place::right_in(row));
        }
    }
}
