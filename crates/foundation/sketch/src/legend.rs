//! A legend, in one or several lines. Each of its entries, called a key, is a small symbol (its
//! sign) followed by a text that says what the symbol means.

use crate::sizes::{CELL_CORNER, LINE_HEIGHT, MARK_ARM};
use crate::text::Importance;
use crate::{Area, Em, Place, Sketch, Style, Text};

/// The height of every sign, and the width of most.
const SIGN: Em = Em(0.8);
/// The width of a sample of a line.
const LINE_SIGN: Em = Em(1.5);
const AFTER_SIGN: Em = Em(0.3);
const BETWEEN_KEYS: Em = Em(0.7);

type DrawSign<'a> = Box<dyn Fn(&mut Sketch, Area) + 'a>;

/// An entry of a legend.
pub struct Key<'a> {
    text: Text,
    sign_width: Em,
    draw_sign: DrawSign<'a>,
}

impl<'a> Key<'a> {
    /// `draw_sign` gets an area of this width, and as high as a letter.
    pub fn drawn(
        text: Text,
        sign_width: Em,
        draw_sign: impl Fn(&mut Sketch, Area) + 'a,
    ) -> Key<'a> {
        Key { text, sign_width, draw_sign: Box::new(draw_sign) }
    }

    pub fn square(text: Text, style: Style) -> Key<'a> {
        Key::drawn(text, SIGN, move |sketch, sign| {
            sketch.rect(sign, CELL_CORNER * sketch.em, style)
        })
    }

    pub fn dot(text: Text, style: Style) -> Key<'a> {
        Key::drawn(text, SIGN, move |sketch, sign| {
            sketch.circle(sign.middle(), MARK_ARM * sketch.em, style)
        })
    }

    pub fn line(text: Text, style: Style) -> Key<'a> {
        Key::drawn(text, LINE_SIGN, move |sketch, sign| {
            sketch.line(sign.left_middle(), sign.right_middle(), style)
        })
    }

    pub fn cross(text: Text) -> Key<'a> {
        Key::drawn(text, SIGN, |sketch, sign| sketch.cross(sign.middle(), MARK_ARM * sketch.em))
    }

    /// Words without a sign, such as the legend's title.
    pub fn words(text: Text) -> Key<'a> {
        // The negative width cancels the gap that follows a sign.
        Key::drawn(text, Em(-AFTER_SIGN.0), |_, _| {})
    }
}

impl Sketch {
    /// Fills an area from the left, with as many lines as its height allows. If the keys do not
    /// fit, they get their shorter wordings, and then optional ones are dropped, the last first.
    pub fn legend(&mut self, area: Area, mut keys: Vec<Key>) {
        let mut cells = self.cells_of(area, &keys);
        while cells.len() < keys.len() {
            self.shorten_or_drop_one(&mut keys);
            cells = self.cells_of(area, &keys);
        }

        let used_height = cells.last().map_or(0.0, |last| last.bottom() - area.y);
        for (key, cell) in keys.into_iter().zip(cells) {
            // Centre the lines vertically.
            let cell = cell.moved(0.0, (area.h - used_height) / 2.0);
            let sign = cell.left_part(key.sign_width * self.em).flattened_to(SIGN * self.em);
            (key.draw_sign)(self, sign);
            let words = cell.right_part(self.width_of(&key.text));
            // A sign is useless without its text, so the text is placed before other labels.
            self.label(key.text.important(), Place::left_in(words));
        }
    }

    /// Shortens the last key that can be shortened. Failing that, drops the last optional key, or
    /// else the last of all. `keys` must not be empty.
    fn shorten_or_drop_one(&mut self, keys: &mut Vec<Key>) {
        for key in keys.iter_mut().rev() {
            if key.text.shorten() {
                return;
            }
        }
        let optional = keys.iter().rposition(|key| key.text.importance == Importance::Optional);
        let dropped = keys.remove(optional.unwrap_or(keys.len() - 1));
        self.leave_out(&dropped.text);
    }

    /// The width of a legend whose keys are all in one line, with their longest wordings.
    pub fn width_of_legend(&self, keys: &[Key]) -> f32 {
        keys.iter().map(|key| self.width_of_key(key) + BETWEEN_KEYS * self.em).sum()
    }

    fn width_of_key(&self, key: &Key) -> f32 {
        key.sign_width * self.em + AFTER_SIGN * self.em + self.width_of(&key.text)
    }

    /// The cells of the keys, up to the first that does not fit.
    fn cells_of(&self, area: Area, keys: &[Key]) -> Vec<Area> {
        let h = (LINE_HEIGHT * self.em).min(area.h);
        let mut next = area.top_left();
        let mut cells = Vec::new();
        for w in keys.iter().map(|key| self.width_of_key(key)) {
            let needs_new_line = next.x + w > area.right();
            if needs_new_line {
                next = area.top_left().down(next.y - area.y + h);
            }
            let is_too_large = w > area.w || h < SIGN * self.em;
            let is_below_area = next.y + h > area.bottom() + 1.0;
            if is_too_large || is_below_area {
                break;
            }
            cells.push(Area { x: next.x, y: next.y, w, h });
            next = next.right(w + BETWEEN_KEYS * self.em);
        }
        cells
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use draw::scene::Shape;

    struct Outcome {
        shown: Vec<String>,
        /// The texts that are left out although they are not optional.
        missing: Vec<String>,
    }

    /// Draws three keys in an area of this size.
    fn legend(w: f32, h: f32) -> Outcome {
        let mut sketch = Sketch::new(&explainer::View::sized(600.0, 100.0));
        let texts = [
            Text::soft("extra").optional(),
            Text::soft("timed out").or("late"),
            Text::soft("lost"),
        ];
        sketch.legend(Area { x: 10.0, y: 10.0, w, h }, texts.map(Key::cross).into());
        let scene = sketch.finish();
        let shown = scene.shapes().filter_map(|shape| match shape {
            Shape::Text { text, .. } => Some(text.clone()),
            _ => None,
        });
        let missing = scene.left_out().filter(|label| !label.is_optional);
        Outcome {
            shown: shown.collect(),
            missing: missing.map(|label| label.words.into()).collect(),
        }
    }

    #[test]
    fn a_legend_wraps_then_shortens_then_drops() {
        assert_eq!(legend(170.0, 40.0).shown, ["extra", "timed out", "lost"]);
        assert_eq!(legend(170.0, 20.0).shown, ["extra", "late", "lost"]);

        let narrow = legend(110.0, 20.0);
        assert_eq!(narrow.shown, ["late", "lost"]);
        assert!(narrow.missing.is_empty());

        let too_narrow = legend(60.0, 20.0);
        assert_eq!(too_narrow.shown, ["late"]);
        assert_eq!(too_narrow.missing, ["lost"]);
    }
}
