//! Finds what makes a text hard to read: other texts, the picture's edge, and lines. Also records
//! the labels that a picture has no room for.

use super::bounds::Bounds;
use super::note::NoteMark;
use super::pen::Area;
use super::scene::{Anchor, Face, Ink, Scene, Seg, Shape, Stroke, Token, text_width};

/// A label that found no room. A layer holds it as a text of size 0, which is never painted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LeftOut<'a> {
    pub words: &'a str,
    /// Whether the picture can be understood without it.
    pub is_optional: bool,
}

impl LeftOut<'_> {
    /// The invisible text that records this label. Its colour says whether the label is optional.
    pub fn shape(self) -> Shape {
        let fill = if self.is_optional { Token::Soft } else { Token::Red }.into();
        let text = self.words.into();
        Shape::Text {
            x: 0.0,
            y: 0.0,
            size: 0.0,
            weight: 0,
            face: Face::Sans,
            anchor: Anchor::Start,
            fill,
            text,
        }
    }

    /// The inverse of [`LeftOut::shape`]. `None` for any other shape.
    pub fn of(shape: &Shape) -> Option<LeftOut<'_>> {
        match shape {
            Shape::Text { size: 0.0, fill, text, .. } if !NoteMark::is(shape) => {
                Some(LeftOut { words: text, is_optional: fill.token == Token::Soft })
            }
            _ => None,
        }
    }
}

/// A text shape's slightly undersized bounding box, and its string. `None` for blank text and other
/// shapes.
fn text_box(shape: &Shape) -> Option<(Area, &str)> {
    let Shape::Text { x, y, size, weight, face, anchor, text, .. } = shape else { return None };
    if text.trim().is_empty() {
        return None;
    }
    let w = text_width(text, *size, *weight, *face);
    // The box extends from the baseline to the top of the lowercase letters.
    let h = size * 0.6;
    Some((Area { x: anchor.left_edge(*x, w), y: y - h, w, h }, text))
}

/// Describes the first text that leaves the picture or overlaps another.
pub fn first_overlap(scene: &Scene) -> Option<String> {
    // In pixels.
    const TOLERANCE: f32 = 0.5;

    let Scene { width, height, .. } = *scene;
    let texts: Vec<(Area, &str)> = scene.shapes().filter_map(text_box).collect();
    for (index, (area, text)) in texts.iter().enumerate() {
        let leaves_picture = area.x < -TOLERANCE
            || area.y < -TOLERANCE
            || area.x + area.w > width + TOLERANCE
            || area.y + area.h > height + TOLERANCE;
        if leaves_picture {
            return Some(format!("“{text}” {area:?} leaves the picture of {width}×{height}"));
        }
        for (other_area, other_text) in &texts[..index] {
            if area.touches(other_area, -TOLERANCE) {
                return Some(format!("“{text}” {area:?} lies on “{other_text}” {other_area:?}"));
            }
        }
    }
    None
}

/// Describes the first text that a line crosses, or that a shape covers.
pub fn first_crossed_text(scene: &Scene) -> Option<String> {
    obstructed_texts(scene).into_iter().next()
}

/// Describes each text that a line crosses, or that a shape covers.
pub fn obstructed_texts(scene: &Scene) -> Vec<String> {
    let obstacles = Obstacles::new(&mut scene.shapes());
    let mut descriptions = Vec::new();
    for (depth, shape) in scene.shapes().enumerate() {
        let Shape::Text { text, .. } = shape else { continue };
        if text.trim().is_empty() {
            continue;
        }
        let area = Bounds::of(shape).to_area();
        if let Some(obstacle) = obstacles.in_way_of(area, depth) {
            let Area { x, y, .. } = area;
            let obstacle: String = format!("{obstacle:?}").chars().take(150).collect();
            descriptions
                .push(format!("“{text}” at {x:.0}, {y:.0} is crossed or covered by {obstacle}"));
        }
    }
    descriptions
}

/// The two ends of a straight line.
type Piece = [(f32, f32); 2];

/// Approximates a path by short straight lines.
pub fn straight_pieces(segs: &[Seg]) -> Vec<Piece> {
    const PIECES_OF_CURVE: u32 = 12;

    let mut pieces = Vec::new();
    let mut subpath_start = (0.0, 0.0);
    let mut current = subpath_start;
    for seg in segs {
        let (x0, y0) = current;
        let mut line_to = |end| {
            pieces.push([current, end]);
            current = end;
        };
        match *seg {
            Seg::Move(x, y) => {
                subpath_start = (x, y);
                current = subpath_start;
            }
            Seg::Line(x, y) => line_to((x, y)),
            Seg::Close => line_to(subpath_start),
            Seg::Cubic(x1, y1, x2, y2, x3, y3) => {
                for piece in 1..=PIECES_OF_CURVE {
                    let t = piece as f32 / PIECES_OF_CURVE as f32;
                    line_to((cubic([x0, x1, x2, x3], t), cubic([y0, y1, y2, y3], t)));
                }
            }
        }
    }
    pieces
}

/// One coordinate of a cubic Bézier curve, at `t` from 0 to 1.
fn cubic([start, control_1, control_2, end]: [f32; 4], t: f32) -> f32 {
    let u = 1.0 - t;
    u * u * u * start + 3.0 * u * t * (u * control_1 + t * control_2) + t * t * t * end
}

/// The shapes of a picture that may cross or cover a text.
pub struct Obstacles<'a> {
    /// From the bottom up, each with its bounding box.
    shapes: Vec<(&'a Shape, Area)>,
}

/// How a shape overlaps the letters of a text.
#[derive(PartialEq)]
enum Overlap {
    Apart,
    /// The shape's outline passes through them.
    Crosses,
    Encloses,
}

impl Overlap {
    fn crosses_if(is_crossing: bool) -> Overlap {
        if is_crossing { Overlap::Crosses } else { Overlap::Apart }
    }
}

/// Whether a line in this colour disturbs a text. Grid lines and tints do not.
fn is_strong(ink: Ink) -> bool {
    ink.alpha >= 100 && !matches!(ink.token, Token::Paper | Token::Card | Token::Wash | Token::Line)
}

fn is_opaque(ink: Ink) -> bool {
    ink.alpha >= 200
}

impl<'a> Obstacles<'a> {
    pub fn new(shapes: &mut dyn Iterator<Item = &'a Shape>) -> Self {
        Obstacles { shapes: shapes.map(|shape| (shape, Bounds::of(shape).to_area())).collect() }
    }

    /// A shape that crosses or covers a text in this area. `depth` is the number of shapes that are
    /// painted before the text.
    pub fn in_way_of(&self, text: Area, depth: usize) -> Option<&'a Shape> {
        // Widths are overestimated, and most letters have room above and below them.
        let letters =
            Area::around(text.middle(), (0.9 * text.w - 2.0).max(1.0), (text.h - 7.0).max(1.0));

        let mut crossing = None;
        for (index, (shape, bounding_box)) in self.shapes.iter().enumerate() {
            if !bounding_box.touches(&letters, 0.0) {
                continue;
            }
            let (fill, stroke) = fill_and_stroke(shape);
            // A line that is wider than the letters, such as a pipe, is their background.
            let has_strong_line =
                stroke.is_some_and(|stroke| is_strong(stroke.ink) && stroke.width < letters.h);
            let has_strong_edge = has_strong_line || fill.is_some_and(is_strong);
            let has_opaque_fill = fill.is_some_and(is_opaque);
            if !has_strong_edge && !has_opaque_fill {
                continue;
            }

            let covers_text = has_opaque_fill && index >= depth;
            match overlap(shape, letters) {
                Overlap::Crosses | Overlap::Encloses if covers_text => return Some(shape),
                Overlap::Crosses if has_strong_edge => crossing = Some(*shape),
                // An opaque background under the text hides all that was painted before it.
                Overlap::Encloses if has_opaque_fill => crossing = None,
                _ => {}
            }
        }
        crossing
    }
}

fn fill_and_stroke(shape: &Shape) -> (Option<Ink>, Option<Stroke>) {
    match shape {
        Shape::Line { stroke, .. } => (None, Some(*stroke)),
        Shape::Circle { fill, stroke, .. }
        | Shape::Rect { fill, stroke, .. }
        | Shape::Path { fill, stroke, .. } => (*fill, *stroke),
        Shape::Arcs { fill, .. } | Shape::Dots { fill, .. } => (Some(*fill), None),
        Shape::Text { .. } => (None, None),
    }
}

fn overlap(shape: &Shape, letters: Area) -> Overlap {
    let is_in_shape = |(x, y): (f32, f32)| shape.distance(x, y) <= 0.0;
    let corners = letters.corners();
    match shape {
        Shape::Rect { .. } | Shape::Circle { .. } | Shape::Arcs { .. }
            if corners.into_iter().all(is_in_shape) =>
        {
            Overlap::Encloses
        }
        Shape::Rect { x, y, .. } | Shape::Circle { x, y, .. } => {
            // If these shapes touch the letters at all, they contain the point of the letters that
            // is nearest to (x, y).
            let nearest_x = x.max(letters.x).min(letters.x + letters.w);
            let nearest_y = y.max(letters.y).min(letters.y + letters.h);
            Overlap::crosses_if(is_in_shape((nearest_x, nearest_y)))
        }
        Shape::Arcs { .. } => Overlap::crosses_if(
            corners.into_iter().any(is_in_shape) || is_in_shape(letters.middle()),
        ),
        Shape::Line { x1, y1, x2, y2, .. } => {
            Overlap::crosses_if(letters.crossed((*x1, *y1), (*x2, *y2), 0.0))
        }
        Shape::Dots { at, r, .. } => {
            // Each dot counts as a square of a little less than its diameter.
            let side = 1.6 * r;
            let touches = |dot: &(f32, f32)| Area::around(*dot, side, side).touches(&letters, 0.0);
            Overlap::crosses_if(at.iter().any(touches))
        }
        Shape::Path { segs, .. } => path_overlap(&straight_pieces(segs), letters),
        Shape::Text { .. } => Overlap::Apart,
    }
}

fn path_overlap(pieces: &[Piece], letters: Area) -> Overlap {
    if pieces.iter().any(|[from, to]| letters.crossed(*from, *to, 0.0)) {
        return Overlap::Crosses;
    }

    // A point is inside an outline if a ray from it to the right crosses the outline an odd number
    // of times.
    let (x, y) = letters.middle();
    let crosses_ray = |[(x0, y0), (x1, y1)]: &&Piece| {
        let passes_height_of_ray = (*y0 > y) != (*y1 > y);
        passes_height_of_ray && x < x0 + (x1 - x0) * (y - y0) / (y1 - y0)
    };
    let crossings = pieces.iter().filter(crosses_ray).count();
    if crossings % 2 == 1 { Overlap::Encloses } else { Overlap::Apart }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scene::Layer;

    /// Whether a text around (50, 50) is obstructed, with these shapes under it and over it.
    fn is_obstructed(under: &[Shape], over: &[Shape]) -> bool {
        let text = Shape::Text {
            x: 50.0,
            y: 55.0,
            size: 14.0,
            weight: 400,
            face: Face::Sans,
            anchor: Anchor::Middle,
            fill: Token::Ink.into(),
            text: "name".into(),
        };
        let mut live = Layer::default();
        for shape in under.iter().chain([&text]).chain(over) {
            live.add(shape.clone());
        }
        let scene = Scene { width: 100.0, height: 100.0, live, ..Scene::default() };
        first_crossed_text(&scene).is_some()
    }

    fn line(token: Token) -> Shape {
        Shape::Line { x1: 50.0, y1: 0.0, x2: 50.0, y2: 100.0, stroke: Stroke::new(token, 1.5) }
    }

    fn disc(r: f32, token: Token) -> Shape {
        Shape::Circle { x: 50.0, y: 50.0, r, fill: Some(token.into()), stroke: None }
    }

    #[test]
    fn a_line_obstructs_a_text_unless_it_is_faint_or_hidden() {
        assert!(is_obstructed(&[line(Token::Blue)], &[]));
        assert!(!is_obstructed(&[line(Token::Line)], &[]));
        assert!(!is_obstructed(&[line(Token::Blue), disc(30.0, Token::Card)], &[]));
        assert!(is_obstructed(&[disc(30.0, Token::Card)], &[line(Token::Blue)]));
    }

    #[test]
    fn a_shape_obstructs_a_text_that_it_covers_or_is_too_small_for() {
        assert!(!is_obstructed(&[disc(30.0, Token::Blue)], &[]));
        assert!(is_obstructed(&[disc(8.0, Token::Blue)], &[]));
        assert!(is_obstructed(&[], &[disc(30.0, Token::Card)]));
    }

    #[test]
    fn a_curve_obstructs_only_where_it_runs() {
        // A U-shaped curve whose lowest point is at three quarters of `y`.
        let curve = |y| Shape::Path {
            segs: [Seg::Move(0.0, 0.0), Seg::Cubic(0.0, y, 100.0, y, 100.0, 0.0)].into(),
            fill: None,
            stroke: Some(Stroke::new(Token::Ink, 1.0)),
        };
        assert!(is_obstructed(&[curve(67.0)], &[]));
        assert!(!is_obstructed(&[curve(100.0)], &[]));
    }
}
