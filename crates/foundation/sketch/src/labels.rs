//! Finds room for labels, when all shapes are drawn. A label tries each of its wordings at each of
//! its places. It never covers another label, and avoids lines where it has a choice. The scene
//! records those that find no room.

use crate::place::{Relation, Spot};
use crate::text::{Block, Ground, Importance};
use crate::{Area, Em, Place, Sketch, Style, Text};
use draw::legible::{LeftOut, Obstacles};
use draw::scene::{Shape, Token};

/// Between a thing and a label beside it.
const BESIDE: Em = Em(0.3);
/// How many pixels a label may be larger than its place. Widths are overestimated, and letters
/// leave room above them.
const OVERHANG: f32 = 2.0;
/// How many pixels a patch is wider than its text, at each side.
const PATCH_MARGIN: f32 = 2.0;

pub(crate) struct Label {
    text: Text,
    place: Place,
    /// How many shapes lie below it.
    depth: usize,
    then: Option<Then>,
}

/// Draws what depends on where a label stands. It gets `None` if the label has found no room.
type Then = Box<dyn FnOnce(&mut Sketch, Option<Area>)>;

/// A label that has found room.
struct Placed {
    area: Area,
    shapes: Vec<Shape>,
    phrases: usize,
}

impl Sketch {
    pub fn label(&mut self, text: Text, place: Place) {
        self.add_label(text, place, None);
    }

    /// A label with something that depends on where it stands, such as a line to it or a handle on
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

    fn add_label(&mut self, text: Text, place: Place, then: Option<Then>) {
        let is_hidden =
            text.is_note() && (self.hides_note || (!self.has_note_room() && !text.is_heading));
        if !text.is_empty() && !is_hidden {
            self.labels.push(Label { text, place, depth: self.items.len(), then });
        } else if let Some(then) = then {
            then(self, None);
        }
    }

    /// Keeps labels out of an area, except for those that are placed inside it.
    pub fn keep_clear(&mut self, area: Area) {
        self.kept_clear.push(area);
    }

    /// Records a text that has no room, when a piece has found that out by itself.
    pub(crate) fn leave_out(&mut self, text: &Text) {
        if !text.is_empty() {
            self.add(
                LeftOut {
                    words: &text.words(),
                    is_optional: text.importance == Importance::Optional,
                }
                .shape(),
            );
        }
    }

    /// Places the labels so far, and adds their areas to `taken`.
    pub(crate) fn place_labels(&mut self) {
        let labels = std::mem::take(&mut self.labels);
        let positions = self.find_rooms(&labels);
        let mut shapes_below = std::mem::take(&mut self.items).into_iter();
        let mut depth = 0;
        let mut on_top = Vec::new();
        let mut dependants = Vec::new();
        for (label, placed) in labels.into_iter().zip(positions) {
            self.items.extend(shapes_below.by_ref().take(label.depth - depth));
            depth = label.depth;
            dependants
                .extend(label.then.map(|then| (then, placed.as_ref().map(|placed| placed.area))));
            let Some(placed) = placed else {
                self.leave_out(&label.text);
                continue;
            };
            for words in label.text.words_after(placed.phrases) {
                self.add(LeftOut { words, is_optional: true }.shape());
            }
            match label.text.ground {
                Ground::None => placed.shapes.into_iter().for_each(|shape| self.add(shape)),
                Ground::Patch | Ground::Pill(_) | Ground::Box(_) => on_top.extend(placed.shapes),
            }
        }
        self.items.extend(shapes_below);
        on_top.into_iter().for_each(|shape| self.add(shape));
        dependants.into_iter().for_each(|(then, area)| then(self, area));
    }

    fn find_rooms(&mut self, labels: &[Label]) -> Vec<Option<Placed>> {
        let obstacles = Obstacles::new(&mut self.items.iter().map(|item| &item.shape));
        let mut positions: Vec<_> = labels.iter().map(|_| None).collect();
        for importance in [Importance::Important, Importance::Normal, Importance::Optional] {
            // A label with one place has no other to go to, so it comes before those that have.
            for has_choice in [false, true] {
                for (label, position) in labels.iter().zip(&mut positions) {
                    if label.text.importance == importance
                        && (label.place.spots.len() > 1) == has_choice
                    {
                        *position = self.find_room(label, &obstacles);
                        self.taken.extend(position.as_ref().map(|placed| placed.area));
                    }
                }
            }
        }
        positions
    }

    fn find_room(&self, label: &Label, obstacles: &Obstacles) -> Option<Placed> {
        let is_optional = label.text.importance == Importance::Optional;
        let mut text = label.text.clone();
        // The first position that has room, but is crossed by a line.
        let mut crossed = None;
        loop {
            for factor in text.shrink_factors() {
                for spot in &label.place.spots {
                    let block = self.set(&text, factor, spot.most_width);
                    let Some(area) =
                        self.area_at(spot, &block).filter(|area| self.is_free(*area, spot))
                    else {
                        continue;
                    };
                    let placed = || Placed {
                        area,
                        shapes: [
                            self.ground(text.ground, area),
                            block.shapes(area, spot.share_left),
                        ]
                        .concat(),
                        phrases: text.phrase_count(),
                    };
                    let can_give_way = label.place.spots.len() > 1
                        || (is_optional && spot.relation != Relation::Inside);
                    let minds_lines =
                        can_give_way && matches!(text.ground, Ground::None | Ground::Box(_));
                    if !minds_lines || obstacles.in_way_of(area.into(), label.depth).is_none() {
                        return Some(placed());
                    }
                    crossed.get_or_insert_with(placed);
                }
            }
            if !text.shorten() {
                return crossed.filter(|_| !is_optional);
            }
        }
    }

    /// Where a block stands at a spot. `None` if it is too large for the spot or the picture.
    pub(crate) fn area_at(&self, spot: &Spot, block: &Block) -> Option<Area> {
        let frame = self.frame();
        if block.w > (spot.most_width + OVERHANG).min(frame.w - OVERHANG)
            || block.h > (spot.most_height + OVERHANG).min(frame.h - OVERHANG)
        {
            return None;
        }
        let gap = if spot.relation == Relation::Beside { BESIDE * self.em } else { 0.0 };
        let x = spot.anchor.x + gap - (block.w + 2.0 * gap) * spot.share_left;
        let y = spot.anchor.y + gap - (block.h + 2.0 * gap) * spot.share_above;
        Some(self.inside(Area { x, y, w: block.w, h: block.h }))
    }

    fn is_free(&self, area: Area, spot: &Spot) -> bool {
        let letters = area.inset(0.5);
        let is_own =
            |zone: &Area| spot.relation == Relation::Inside && zone.contains(area.middle());
        !self.taken.iter().any(|other| other.overlaps(letters))
            && self.kept_clear.iter().all(|zone| is_own(zone) || !zone.overlaps(letters))
    }

    fn ground(&self, ground: Ground, area: Area) -> Vec<Shape> {
        match ground {
            Ground::None => Vec::new(),
            Ground::Patch => {
                let patch = self.inside(area.padded(-PATCH_MARGIN, 0.0));
                vec![crate::pen::rect(patch, PATCH_MARGIN, Style::filled(Token::Card))]
            }
            Ground::Pill(look) => crate::messages::opaque(area, area.h, look).into(),
            Ground::Box(style) => vec![crate::pen::rect(area, area.h / 4.0, style)],
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::sizes::MEDIUM;
    use crate::{Area, Look, Place, Point, Sketch, Style, Text};
    use draw::scene::{Scene, Shape, Token};

    const MIDDLE: Point = Point::new(100.0, 50.0);

    fn drawn(draw: impl Fn(&mut Sketch)) -> Scene {
        let mut sketch = Sketch::new(&explainer::View::sized(200.0, 100.0));
        draw(&mut sketch);
        sketch.finish()
    }

    /// Each text with the height of its baseline.
    fn texts(scene: &Scene) -> Vec<(&str, f32)> {
        scene
            .shapes()
            .filter_map(|it| {
                if let Shape::Text { text, y, .. } = it { Some((&**text, *y)) } else { None }
            })
            .collect()
    }

    fn words(scene: &Scene) -> Vec<&str> {
        texts(scene).into_iter().map(|(words, _)| words).collect()
    }

    fn left_out(scene: &Scene) -> Vec<(&str, bool)> {
        scene.left_out().map(|it| (it.words, it.is_optional)).collect()
    }

    #[test]
    fn the_more_important_label_stays_and_the_others_are_recorded() {
        let scene = drawn(|sketch| {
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
        let within = |width| drawn(|sketch| sketch.label(text(), Place::at(MIDDLE).within(width)));
        assert_eq!(words(&within(190.0)), ["Server 1", "is down"]);
        assert_eq!(words(&within(115.0)), ["Server 1", "down"]);
        assert_eq!(words(&within(80.0)), ["Server 1"]);
        assert_eq!(words(&within(20.0)), ["1"]);
        assert_eq!(left_out(&within(20.0)), [("is down", true)]);
        assert_eq!(left_out(&within(2.0)), [("Server 1 is down", false)]);
    }

    #[test]
    fn a_label_avoids_a_line_that_is_drawn_after_it() {
        let scene = drawn(|sketch| {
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
            let scene = drawn(|sketch| {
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
        let scene = drawn(|sketch| {
            sketch.label(Text::new("stranger"), Place::starting_at(card.left_middle()));
            sketch.label(Text::new("own"), Place::right_in(card));
            sketch.keep_clear(card);
        });
        assert_eq!(words(&scene), ["own"]);
    }

    #[test]
    fn a_label_is_moved_into_the_picture() {
        let scene = drawn(|sketch| {
            sketch.label(Text::new("at the corner"), Place::at(Point::new(199.0, 0.0)))
        });
        assert_eq!(draw::legible::first_overlap(&scene), None);
        assert_eq!(words(&scene), ["at the corner"]);
    }

    #[test]
    fn what_depends_on_a_label_learns_where_it_stands() {
        let scene = drawn(|sketch| {
            sketch.label(Text::new("first"), Place::above(MIDDLE));
            sketch.label_then(
                Text::new("second"),
                Place::above(MIDDLE).or(Place::below(MIDDLE)),
                |sketch, area| {
                    sketch.label(Text::new("third"), Place::below(area.unwrap()));
                },
            );
        });
        assert!(
            matches!(texts(&scene)[..], [_, ("second", y), ("third", lower)] if MIDDLE.y < y && y < lower)
        );
    }

    #[test]
    fn a_clipped_text_fits_its_width() {
        let scene = drawn(|sketch| {
            for (words, y) in [("a cat", 20.0), ("a cat in a boat", 60.0)] {
                let text = sketch.clipped(Text::new(words), 60.0);
                sketch.label(text, Place::at(Point::new(MIDDLE.x, y)).within(60.0));
            }
        });
        assert_eq!(words(&scene), ["a cat", "a cat i…"]);
    }

    #[test]
    fn a_message_without_room_is_a_dot() {
        let scene = drawn(|sketch| {
            sketch.message(MIDDLE, "append 8", Look::Solid(Token::Blue));
            sketch.label(Text::name("A"), Place::at(MIDDLE));
        });
        assert_eq!(words(&scene), ["A"]);
        assert!(scene.shapes().any(|shape| matches!(shape, Shape::Rect { w, .. } if *w < 14.0)));
        assert_eq!(draw::legible::obstructed_texts(&scene), [""; 0]);
    }

    #[test]
    fn the_line_of_a_note_passes_behind_labels() {
        let scene = drawn(|sketch| {
            sketch.label(Text::name("in the way"), Place::at(MIDDLE));
            sketch.note(sketch.frame().top_part(20.0), Text::note("Look here."), MIDDLE.down(40.0));
        });
        assert_eq!(words(&scene), ["in the way", "Look here."]);
        assert_eq!(draw::legible::obstructed_texts(&scene).len(), 0);
    }
}
