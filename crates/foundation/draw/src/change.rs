//! Diffs two versions of a layer to find the areas to repaint and how far shapes moved.
//!
//! Shapes have no identity, so the diff relies on their order: from one frame to the next, a
//! picture draws mostly the same shapes in the same sequence.

use super::bounds::Bounds;
use super::polyline::distance;
use super::scene::{Cloud, Item, Layer, Shape, path_bounds};

/// An area of a picture: its left, top, right and bottom, in CSS pixels.
pub type Area = (f32, f32, f32, f32);

/// The maximum number of separately repainted areas. Each costs a clip and a pass over all shapes,
/// so more areas would cost more than they save.
const MAX_AREAS: usize = 24;

/// How many shapes the diff looks ahead for the next match between the old and the new layer.
const LOOKAHEAD: usize = 24;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Change {
    /// The areas in which the two layers look different; empty if they look the same. `None`: the
    /// whole layer has to be repainted.
    pub areas: Option<Vec<Area>>,
    /// The largest distance that any shape moved, in pixels. `None` if a shape appeared,
    /// disappeared or changed its variant. Text is ignored, because labels jump to wherever there
    /// is room.
    pub moved: Option<f32>,
}

/// Compares two versions of a layer.
pub fn between(before: &Layer, after: &Layer) -> Change {
    let (mut old, mut new) = without_common_ends(&before.items, &after.items);
    let mut areas = Vec::new();
    let mut moved = Some(0.0);

    while let (Some(next_old), Some(next_new)) = (old.first(), new.first()) {
        if next_old.shape == next_new.shape {
            old = skip(old, 1);
            new = skip(new, 1);
            continue;
        }

        // If as many shapes were removed as added, assume that they are the same shapes and have
        // moved.
        let (removed, added) = items_until_match(old, new);
        if removed == added {
            for (from, to) in old.iter().zip(new).take(removed) {
                moved = larger_if_known(moved, shape_movement(&from.shape, &to.shape));
            }
        } else {
            moved = None;
        }

        let changed = old.iter().take(removed).chain(new.iter().take(added));
        areas.extend(changed.map(|item| painted(&item.shape)));
        old = skip(old, removed);
        new = skip(new, added);
    }

    // Shapes that are left in only one of the layers were added or removed.
    if !old.is_empty() || !new.is_empty() {
        moved = None;
        areas.extend(old.iter().chain(new).map(|item| painted(&item.shape)));
    }

    // A cloud of points is one pixel buffer, so it cannot be repainted in parts.
    if before.cloud != after.cloud {
        let cloud_moved = cloud_movement(before.cloud.as_ref(), after.cloud.as_ref());
        return Change { areas: None, moved: larger_if_known(moved, cloud_moved) };
    }
    Change { areas: merge_areas(areas), moved }
}

/// Strips the shapes with which both lists begin, and those with which both end.
fn without_common_ends<'a>(old: &'a [Item], new: &'a [Item]) -> (&'a [Item], &'a [Item]) {
    let is_same = |(old, new): &(&Item, &Item)| old.shape == new.shape;

    let prefix = old.iter().zip(new).take_while(is_same).count();
    let old = skip(old, prefix);
    let new = skip(new, prefix);

    let suffix = old.iter().rev().zip(new.iter().rev()).take_while(is_same).count();
    let old = old.get(..old.len() - suffix).unwrap_or_default();
    let new = new.get(..new.len() - suffix).unwrap_or_default();
    (old, new)
}

fn skip(items: &[Item], count: usize) -> &[Item] {
    items.get(count..).unwrap_or_default()
}

/// How many items to skip in `old` and in `new` to reach the next matching shape. Prefers skipping
/// the same number in both.
fn items_until_match(old: &[Item], new: &[Item]) -> (usize, usize) {
    let is_match = |in_old: usize, in_new: usize| match (old.get(in_old), new.get(in_new)) {
        (Some(old), Some(new)) => old.shape == new.shape,
        _ => false,
    };
    for count in 1..LOOKAHEAD {
        if is_match(count, count) {
            return (count, count);
        }
        // Require two consecutive matches after an insertion or deletion, because a single shape
        // often matches by chance.
        if is_match(count, 0) && is_match(count + 1, 1) {
            return (count, 0);
        }
        if is_match(0, count) && is_match(1, count + 1) {
            return (0, count);
        }
    }
    (1, 1)
}

fn larger_if_known(a: Option<f32>, b: Option<f32>) -> Option<f32> {
    Some(a?.max(b?))
}

/// How far a shape's centre, end point or corners moved, in pixels. `None` if the two shapes are
/// not comparable.
fn shape_movement(old: &Shape, new: &Shape) -> Option<f32> {
    use Shape::{Arcs, Circle, Dots, Line, Path, Rect, Text};

    let movement = match (old, new) {
        (Text { .. }, Text { .. }) => 0.0,
        (Line { x2: old_x, y2: old_y, .. }, Line { x2: x, y2: y, .. })
        | (Circle { x: old_x, y: old_y, .. }, Circle { x, y, .. }) => {
            distance((*old_x, *old_y), (*x, *y))
        }
        (Arcs { spans: old_spans, .. }, Arcs { spans, outer, .. }) => {
            // The distance along the outer edge that the end of the last arc has moved.
            let turns = match (old_spans.last(), spans.last()) {
                (Some((_, old_end)), Some((_, end))) => (old_end - end).abs(),
                _ => 0.0,
            };
            turns * outer * std::f32::consts::TAU
        }
        (Dots { at: old_dots, .. }, Dots { at: dots, .. }) if old_dots.len() == dots.len() => {
            let pairs = old_dots.iter().zip(dots.iter());
            pairs.map(|(from, to)| distance(*from, *to)).fold(0.0, f32::max)
        }
        (Path { segs: old_segs, .. }, Path { segs, .. }) => {
            corner_movement(path_bounds(old_segs)?, path_bounds(segs)?)
        }
        (Rect { x: old_x, y: old_y, w: old_w, h: old_h, .. }, Rect { x, y, w, h, .. }) => {
            let from = Bounds::from((*old_x, *old_y, old_x + old_w, old_y + old_h));
            let to = Bounds::from((*x, *y, x + w, y + h));
            corner_movement(from, to)
        }
        _ => return None,
    };
    Some(movement)
}

/// How far the top left or the bottom right corner moved, whichever is more.
fn corner_movement(old: Bounds, new: Bounds) -> f32 {
    let top_left = distance((old.left, old.top), (new.left, new.top));
    let bottom_right = distance((old.right, old.bottom), (new.right, new.bottom));
    top_left.max(bottom_right)
}

/// The largest distance that a point of a cloud moved. `None` if the number of points has changed.
fn cloud_movement(old: Option<&Cloud>, new: Option<&Cloud>) -> Option<f32> {
    let old_xy = &old?.xy;
    let new_xy = &new?.xy;
    if old_xy.len() != new_xy.len() {
        return None;
    }
    let pairs = old_xy.as_chunks::<2>().0.iter().zip(new_xy.as_chunks::<2>().0);
    Some(pairs.map(|(from, to)| distance((from[0], from[1]), (to[0], to[1]))).fold(0.0, f32::max))
}

/// The area that a shape may paint: its bounds and a margin. The margin is larger for text, because
/// fonts differ.
pub fn painted(shape: &Shape) -> Area {
    let (left, top, right, bottom) = shape.bounds();
    let (margin_x, margin_y) = match shape {
        Shape::Text { size, .. } => ((right - left) * 0.12 + size * 0.3, size * 0.4),
        _ => (1.0, 1.0),
    };
    (left - margin_x, top - margin_y, right + margin_x, bottom + margin_y)
}

/// Whether two areas overlap.
pub fn meet(a: Area, b: Area) -> bool {
    Bounds::from(a).overlaps(b.into(), 0.0)
}

/// The number of pixels in an area.
pub fn size((left, top, right, bottom): Area) -> f32 {
    (right - left) * (bottom - top)
}

/// The smallest area that contains both.
fn union(a: Area, b: Area) -> Area {
    Bounds::from(a).union(b.into()).into()
}

/// Merges areas whose bounding box is no larger than their combined size, then merges the closest
/// pairs until at most `MAX_AREAS` remain. `None` if an area is not finite.
fn merge_areas(areas: Vec<Area>) -> Option<Vec<Area>> {
    let is_free_to_merge = |a: Area, b: Area| size(union(a, b)) <= size(a) + size(b);

    let mut merged: Vec<Area> = Vec::new();
    for mut area in areas {
        if !size(area).is_finite() {
            return None;
        }
        while let Some(index) = merged.iter().position(|other| is_free_to_merge(area, *other)) {
            area = union(area, merged.swap_remove(index));
        }
        merged.push(area);

        if merged.len() > MAX_AREAS {
            // The later one is removed first, so that the earlier one keeps its index.
            let (earlier, later) = cheapest_pair(&merged)?;
            let both = union(merged.swap_remove(later), merged.swap_remove(earlier));
            merged.push(both);
        }
    }
    Some(merged)
}

/// The indices, in ascending order, of the two areas that can be merged with the fewest extra
/// pixels.
fn cheapest_pair(areas: &[Area]) -> Option<(usize, usize)> {
    let extra_pixels = |&(earlier, later): &(usize, usize)| {
        size(union(areas[earlier], areas[later])) - size(areas[earlier]) - size(areas[later])
    };
    let pairs = (0..areas.len()).flat_map(|later| (0..later).map(move |earlier| (earlier, later)));
    pairs.min_by(|a, b| extra_pixels(a).total_cmp(&extra_pixels(b)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scene::{Anchor, Face, Stroke, Token};
    use proptest::collection::vec;
    use proptest::prelude::*;
    use std::rc::Rc;

    /// With its radius and the margin of 1, a dot paints 5 pixels to each side.
    fn dot(x: f32, y: f32) -> Shape {
        Shape::Circle { x, y, r: 4.0, fill: Some(Token::Blue.into()), stroke: None }
    }

    fn label(x: f32, text: &str) -> Shape {
        Shape::Text {
            x,
            y: 20.0,
            size: 12.0,
            weight: 400,
            face: Face::Sans,
            anchor: Anchor::Middle,
            fill: Token::Ink.into(),
            text: text.into(),
        }
    }

    fn line_to(x2: f32) -> Shape {
        Shape::Line { x1: 0.0, y1: 0.0, x2, y2: 0.0, stroke: Stroke::new(Token::Red, 2.0) }
    }

    fn layer(shapes: &[Shape]) -> Layer {
        let mut layer = Layer::default();
        for shape in shapes {
            layer.add(shape.clone());
        }
        layer
    }

    fn diff(before: &[Shape], after: &[Shape]) -> Change {
        between(&layer(before), &layer(after))
    }

    #[test]
    fn equal_shapes_are_no_change_even_with_another_revision() {
        let shapes = [dot(5.0, 5.0), label(50.0, "v1")];
        let before = Layer { revision: 1, ..layer(&shapes) };
        let after = Layer { revision: 2, ..layer(&shapes) };

        assert_eq!(between(&before, &after), Change { areas: Some(vec![]), moved: Some(0.0) });
        assert_eq!(diff(&[], &[]).areas, Some(vec![]));
    }

    #[test]
    fn a_short_move_repaints_one_area() {
        let still = || label(200.0, "still");
        let change = diff(&[still(), dot(5.0, 5.0)], &[still(), dot(8.0, 9.0)]);
        assert_eq!(change.moved, Some(5.0));
        assert_eq!(change.areas, Some(vec![(0.0, 0.0, 13.0, 14.0)]));
    }

    #[test]
    fn a_long_move_repaints_two_areas() {
        let still = || label(200.0, "still");
        let change = diff(&[dot(5.0, 5.0), still()], &[dot(105.0, 5.0), still()]);
        assert_eq!(change.areas.map(|areas| areas.len()), Some(2));
    }

    #[test]
    fn an_insertion_repaints_only_the_new_shape_and_makes_the_movement_unknown() {
        let still = || label(200.0, "still");
        let change = diff(&[dot(5.0, 5.0), still()], &[dot(5.0, 5.0), dot(50.0, 5.0), still()]);
        assert_eq!(change, Change { areas: Some(vec![(45.0, 0.0, 55.0, 10.0)]), moved: None });
    }

    #[test]
    fn a_growing_line_counts_as_movement_and_a_jumping_label_does_not() {
        let change = diff(&[label(10.0, "a"), line_to(10.0)], &[label(90.0, "b"), line_to(12.0)]);
        assert_eq!(change.moved, Some(2.0));
    }

    #[test]
    fn another_kind_of_shape_makes_the_movement_unknown() {
        assert_eq!(diff(&[line_to(1.0)], &[dot(1.0, 1.0)]).moved, None);
    }

    #[test]
    fn a_changed_cloud_repaints_the_whole_layer() {
        let no_cloud = layer(&[dot(5.0, 5.0)]);
        let cloud_at = |x: f32| {
            let cloud = Cloud {
                xy: Rc::new(vec![x, 1.0, 50.0, 50.0]),
                ink: Rc::new(vec![0, 0]),
                inks: vec![Token::Red.into()],
                size: 1.0,
            };
            Layer { cloud: Some(cloud), ..no_cloud.clone() }
        };

        let before = cloud_at(1.0);
        assert_eq!(between(&before, &cloud_at(4.0)), Change { areas: None, moved: Some(3.0) });
        assert_eq!(between(&before, &cloud_at(1.0)).areas, Some(vec![]));
        assert_eq!(between(&before, &no_cloud), Change { areas: None, moved: None });
    }

    #[test]
    fn many_changes_are_merged_into_a_limited_number_of_areas() {
        let row_of_dots =
            |x: f32| -> Vec<Shape> { (0..40).map(|nth| dot(x + nth as f32 * 30.0, 1.0)).collect() };
        let areas = diff(&row_of_dots(0.0), &row_of_dots(1.0)).areas.unwrap_or_default();
        assert!((1..=MAX_AREAS).contains(&areas.len()), "{areas:?}");
    }

    #[test]
    fn a_shape_without_a_finite_position_repaints_the_whole_layer() {
        assert_eq!(diff(&[], &[dot(f32::NAN, 1.0)]).areas, None);
    }

    fn any_shape() -> impl Strategy<Value = Shape> {
        (0u8..3, 0.0f32..300.0, 0.0f32..300.0).prop_map(|(kind, x, y)| match kind {
            0 => dot(x, y),
            1 => label(x, "words"),
            _ => Shape::Line { x1: x, y1: y, x2: y, y2: x, stroke: Stroke::new(Token::Ink, 1.5) },
        })
    }

    proptest! {
        #[test]
        fn every_added_or_removed_shape_lies_in_a_repainted_area(
            before in vec(any_shape(), 0..12),
            added in vec(any_shape(), 0..12),
            kept in 0usize..6,
        ) {
            let after: Vec<Shape> = before.iter().take(kept).cloned().chain(added).collect();

            if let Some(areas) = diff(&before, &after).areas {
                let is_repainted =
                    |shape: &Shape| areas.iter().any(|area| union(*area, painted(shape)) == *area);
                for shape in before.iter().filter(|shape| !after.contains(shape)) {
                    prop_assert!(is_repainted(shape), "{shape:?} was removed");
                }
                for shape in after.iter().filter(|shape| !before.contains(shape)) {
                    prop_assert!(is_repainted(shape), "{shape:?} was added");
                }
            }
        }
    }
}
