//! Places the labels of a picture, after all its shapes are drawn.
//!
//! Labels are placed one by one, the important ones first. Each tries all its positions with its
//! longest wording, then in smaller sizes if it may shrink, and then with shorter wordings. It
//! never covers another label, and avoids lines where it has a choice. The scene records the labels
//! that find no room.

use crate::place::{Relation, Spot};
use crate::text::{Background, Block, Importance};
use crate::{Area, Em, Place, Sketch, Style, Text};
use draw::legible::{LeftOut, Obstacles};
use draw::scene::{Shape, Token};

/// The gap between an object and a label beside it.
const BESIDE: Em = Em(0.3);
/// How many pixels a label may be larger than its place. Widths are overestimated, and letters
/// leave room above them.
const OVERHANG: f32 = 2.0;
/// How many pixels a patch is wider than its text, at each side.
const PATCH_MARGIN: f32 = 2.0;

/// A label that waits to be placed.
pub(crate) struct Label {
    text: Text,
    place: Place,
    /// How many shapes were drawn before it, and so lie below it.
    depth: usize,
    on_placed: Option<OnPlaced>,
}

impl Label {
    fn has_several_spots(&self) -> bool {
        self.place.spots.len() > 1
    }

    fn is_optional(&self) -> bool {
        self.text.importance == Importance::Optional
    }

    /// Whether a line through this spot is a reason to look elsewhere, or to leave the label out.
    fn avoids_lines_at(&self, spot: &Spot) -> bool {
        let hides_lines = matches!(self.text.background, Background::Patch | Background::Pill(_));
        let may_be_left_out = self.is_optional() && spot.relation != Relation::Inside;
        !hides_lines && (self.has_several_spots() || may_be_left_out)
    }
}

/// Draws what depends on a label's position. It gets `None` if the label has found no room.
type OnPlaced = Box<dyn FnOnce(&mut Sketch, Option<Area>)>;

/// A label that has found room.
struct Placed {
    area: Area,
    shapes: Vec<Shape>,
    /// How many of the text's phrases are shown. The others were dropped to make it fit.
    phrases: usize,
}

impl Sketch {
    /// Adds a label. It gets its position when the picture is finished.
    pub fn label(&mut self, text: Text, place: Place) {
        self.add_label(text, place, None);
    }

    /// A label with something that depends on its position, such as a line to it or a button on
    /// it. `draw` runs when the labels are placed, and gets the label's area, or `None` if it has
    /// found no room.
    pub fn label_then(
        &mut self,
        text: Text,
        place: Place,
        draw: impl FnOnce(&mut Sketch, Option<Area>) + 'static,
    ) {
        self.add_label(text, place, Some(Box::new(draw)));
    }

    fn add_label(&mut self, text: Text, place: Place, on_placed: Option<OnPlaced>) {
        // A heading looks like a note, but stays if an author has replaced or removed the note.
        let is_replaced = !self.has_note_room() && !text.is_heading;
        let is_hidden = text.is_note() && (self.hides_note || is_replaced);
        if !text.is_empty() && !is_hidden {
            self.labels.push(Label { text, place, depth: self.items.len(), on_placed });
        } else if let Some(on_placed) = on_placed {
            on_placed(self, None);
        }
    }

    /// Keeps labels out of an area, except for those that are placed inside it.
    pub fn keep_clear(&mut self, area: Area) {
        self.kept_clear.push(area);
    }

    /// Records in the scene that a text has found no room.
    pub(crate) fn leave_out(&mut self, text: &Text) {
        if !text.is_empty() {
            let is_optional = text.importance == Importance::Optional;
            self.add(LeftOut { words: &text.words(), is_optional }.shape());
        }
    }

    /// Places the labels so far, and adds their areas to `taken`.
    pub(crate) fn place_labels(&mut self) {
        let labels = std::mem::take(&mut self.labels);
        let placements = self.find_placements(&labels);

        // Rebuild the list of shapes, with each label at the depth at which it was added. Labels
        // with a background go on top of everything instead.
        let mut other_items = std::mem::take(&mut self.items).into_iter();
        let mut depth = 0;
        let mut on_top = Vec::new();
        let mut callbacks = Vec::new();
        for (label, placed) in labels.into_iter().zip(placements) {
            self.items.extend(other_items.by_ref().take(label.depth - depth));
            depth = label.depth;

            if let Some(on_placed) = label.on_placed {
                callbacks.push((on_placed, placed.as_ref().map(|placed| placed.area)));
            }
            let Some(placed) = placed else {
                self.leave_out(&label.text);
                continue;
            };
            for words in label.text.dropped_phrases(placed.phrases) {
                self.add(LeftOut { words, is_optional: true }.shape());
            }
            if label.text.background == Background::None {
                self.add_all(placed.shapes);
            } else {
                on_top.extend(placed.shapes);
            }
        }
        self.items.extend(other_items);
        self.add_all(on_top);

        for (on_placed, area) in callbacks {
            on_placed(self, area);
        }
    }

    /// Finds room for the labels by their priority. The result is in the order of `labels`.
    fn find_placements(&mut self, labels: &[Label]) -> Vec<Option<Placed>> {
        let obstacles = Obstacles::new(&mut self.items.iter().map(|item| &item.shape));
        let mut placements: Vec<Option<Placed>> = labels.iter().map(|_| None).collect();
        for importance in [Importance::Important, Importance::Normal, Importance::Optional] {
            // A label with one spot has no other to go to, so it comes before those that have.
            for has_choice in [false, true] {
                for (label, placement) in labels.iter().zip(&mut placements) {
                    let is_its_turn = label.text.importance == importance
                        && label.has_several_spots() == has_choice;
                    if is_its_turn && let Some(placed) = self.find_room(label, &obstacles) {
                        self.taken.push(placed.area);
                        *placement = Some(placed);
                    }
                }
            }
        }
        placements
    }

    fn find_room(&self, label: &Label, obstacles: &Obstacles) -> Option<Placed> {
        let mut text = label.text.clone();
        // The first position that has room but is crossed by a line. It is the last resort.
        let mut crossed = None;
        loop {
            for factor in text.shrink_factors() {
                for spot in &label.place.spots {
                    let block = self.typeset(&text, factor, spot.max_width);
                    let Some(area) = self.area_at(spot, &block) else { continue };
                    if !self.is_free(area, spot) {
                        continue;
                    }

                    let placed = || {
                        let mut shapes = self.background_shapes(text.background, area);
                        shapes.extend(block.shapes(area, spot.share_left));
                        Placed { area, shapes, phrases: text.phrase_count() }
                    };
                    let is_crossed = label.avoids_lines_at(spot)
                        && obstacles.in_way_of(area.into(), label.depth).is_some();
                    if !is_crossed {
                        return Some(placed());
                    }
                    crossed.get_or_insert_with(placed);
                }
            }
            if !text.shorten() {
                // An optional label is better left out than crossed.
                return if label.is_optional() { None } else { crossed };
            }
        }
    }

    /// The area of a block at a spot. `None` if it is too large for the spot or the picture.
    pub(crate) fn area_at(&self, spot: &Spot, block: &Block) -> Option<Area> {
        let frame = self.frame();
        let max_width = (spot.max_width + OVERHANG).min(frame.w - OVERHANG);
        let max_height = (spot.max_height + OVERHANG).min(frame.h - OVERHANG);
        if block.w > max_width || block.h > max_height {
            return None;
        }

        // The block is aligned as if it had the gap as a margin on all sides.
        let gap = if spot.relation == Relation::Beside { BESIDE * self.em } else { 0.0 };
        let x = spot.anchor.x + gap - (block.w + 2.0 * gap) * spot.share_left;
        let y = spot.anchor.y + gap - (block.h + 2.0 * gap) * spot.share_above;
        Some(self.inside(Area { x, y, w: block.w, h: block.h }))
    }

    /// Whether a label in this area would cover no other label, and no zone that is kept clear.
    fn is_free(&self, area: Area, spot: &Spot) -> bool {
        let letters = area.inset(0.5);
        if self.taken.iter().any(|label| label.overlaps(letters)) {
            return false;
        }
        let is_label_of =
            |zone: &Area| spot.relation == Relation::Inside && zone.contains(area.middle());
        self.kept_clear.iter().all(|zone| is_label_of(zone) || !zone.overlaps(letters))
    }

    fn background_shapes(&self, background: Background, area: Area) -> Vec<Shape> {
        match background {
            Background::None => Vec::new(),
            Background::Patch => {
                let patch = self.inside(area.padded(-PATCH_MARGIN, 0.0));
                vec![crate::pen::rect(patch, PATCH_MARGIN, Style::filled(Token::Card))]
            }
            Background::Pill(look) => crate::messages::opaque(area, area.h, look).into(),
            Background::Box(style) => vec![crate::pen::rect(area, area.h / 4.0, style)],
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::sizes::MEDIUM;
    use crate::{Area, Look, Place, Point, Sketch, Style, Text};
    use draw::scene::{Scene, Shape, Token};

    const MIDDLE: Point = Point::new(100.0, 50.0);

    fn scene_of(draw: impl Fn(&mut Sketch)) -> Scene {
        let mut sketch = Sketch::new(&explainer::View::sized(200.0, 100.0));
        draw(&mut sketch);
        sketch.finish()
    }

    /// Each text with the height of its baseline.
    fn texts(scene: &Scene) -> Vec<(&str, f32)> {
        let texts = scene.shapes().filter_map(|shape| match shape {
            Shape::Text { text, y, .. } => Some((text.as_str(), *y)),
            _ => None,
        });
        texts.collect()
    }

    fn words(scene: &Scene) -> Vec<&str> {
        texts(scene).into_iter().map(|(words, _)| words).collect()
    }

    /// Each label that found no room, and whether it is optional.
    fn left_out(scene: &Scene) -> Vec<(&str, bool)> {
        scene.left_out().map(|label| (label.words, label.is_optional)).collect()
    }

    #[test]
    fn the_more_important_label_stays_and_the_others_are_recorded() {
        let scene = scene_of(|sketch| {
            sketch.label(Text::new("optional").optional(), Place::at(MIDDLE));
            sketch.label(Text::new("normal"), Place::at(MIDDLE));
            sketch.label(Text::new("important").important(), Place::at(MIDDLE));
        });
        assert_eq!(words(&scene), ["important"]);
        assert_eq!(left_out(&scene), [("optional", true), ("normal", false)]);
    }

    #[test]
    fn a_label_shortens_its_last_phrase_first() {
        let text =
            || Text::name("Server 1").or("1").then(Text::soft("is down").or("down").optional());
        let within =
            |width| scene_of(|sketch| sketch.label(text(), Place::at(MIDDLE).within(width)));
        assert_eq!(words(&within(190.0)), ["Server 1", "is down"]);
        assert_eq!(words(&within(115.0)), ["Server 1", "down"]);
        assert_eq!(words(&within(80.0)), ["Server 1"]);
        assert_eq!(words(&within(20.0)), ["1"]);
        assert_eq!(left_out(&within(20.0)), [("is down", true)]);
        assert_eq!(left_out(&within(2.0)), [("Server 1 is down", false)]);
    }

    #[test]
    fn a_label_avoids_a_line_that_is_drawn_after_it() {
        let scene = scene_of(|sketch| {
            sketch.label(Text::new("name"), Place::above(MIDDLE).or(Place::below(MIDDLE)));
            sketch.label(Text::new("extra").optional(), Place::above(MIDDLE));
            sketch.line(MIDDLE, MIDDLE.up(40.0), Style::line(Token::Blue, MEDIUM));
        });
        assert!(matches!(texts(&scene)[..], [("name", y)] if y > MIDDLE.y));
        assert_eq!(left_out(&scene), [("extra", true)]);
    }

    #[test]
    fn a_boxed_label_avoids_a_line_that_a_tag_hides() {
        let is_below = |text: Text| {
            let scene = scene_of(|sketch| {
                sketch.line(MIDDLE, MIDDLE.up(40.0), Style::line(Token::Blue, MEDIUM));
                sketch.label(text.clone(), Place::above(MIDDLE).or(Place::below(MIDDLE)));
            });
            matches!(texts(&scene)[..], [("35", y)] if y > MIDDLE.y)
        };
        assert!(is_below(Text::new("35").boxed(Look::Plain.style())));
        assert!(!is_below(Text::tag("35", Look::Plain)));
    }

    #[test]
    fn an_area_that_is_kept_clear_holds_only_its_own_label() {
        let card = Area::around(MIDDLE, 180.0, 60.0);
        let scene = scene_of(|sketch| {
            sketch.label(Text::new("stranger"), Place::starting_at(card.left_middle()));
            sketch.label(Text::new("own"), Place::right_in(card));
            sketch.keep_clear(card);
        });
        assert_eq!(words(&scene), ["own"]);
    }

    #[test]
    fn a_label_is_moved_into_the_picture() {
        let scene = scene_of(|sketch| {
            sketch.label(Text::new("at the corner"), Place::at(Point::new(199.0, 0.0)))
        });
        assert_eq!(draw::legible::first_overlap(&scene), None);
        assert_eq!(words(&scene), ["at the corner"]);
    }

    #[test]
    fn what_depends_on_a_label_learns_its_position() {
        let scene = scene_of(|sketch| {
            sketch.label(Text::new("first"), Place::above(MIDDLE));
            sketch.label_then(
                Text::new("second"),
                Place::above(MIDDLE).or(Place::below(MIDDLE)),
                |sketch, area| {
                    sketch.label(Text::new("third"), Place::below(area.unwrap()));
                },
            );
        });
        let [_, ("second", second_y), ("third", third_y)] = texts(&scene)[..] else {
            panic!("{:?}", texts(&scene));
        };
        assert!(MIDDLE.y < second_y && second_y < third_y);
    }

    #[test]
    fn a_clipped_text_fits_its_width() {
        let scene = scene_of(|sketch| {
            for (words, y) in [("a cat", 20.0), ("a cat in a boat", 60.0)] {
                let text = sketch.clipped(Text::new(words), 60.0);
                sketch.label(text, Place::at(Point::new(MIDDLE.x, y)).within(60.0));
            }
        });
        assert_eq!(words(&scene), ["a cat", "a cat i…"]);
    }

    #[test]
    fn a_message_without_room_is_a_dot() {
        let scene = scene_of(|sketch| {
            sketch.message(MIDDLE, "append 8", Look::Solid(Token::Blue));
            sketch.label(Text::name("A"), Place::at(MIDDLE));
        });
        assert_eq!(words(&scene), ["A"]);
        assert!(scene.shapes().any(|shape| matches!(shape, Shape::Rect { w, .. } if *w < 14.0)));
        assert_eq!(draw::legible::obstructed_texts(&scene), [""; 0]);
    }

    #[test]
    fn the_line_of_a_note_passes_behind_labels() {
        let scene = scene_of(|sketch| {
            sketch.label(Text::name("in the way"), Place::at(MIDDLE));
            sketch.note(sketch.frame().top_part(20.0), Text::note("Look here."), MIDDLE.down(40.0));
        });
        assert_eq!(words(&scene), ["in the way", "Look here."]);
        assert_eq!(draw::legible::obstructed_texts(&scene).len(), 0);
    }
}
