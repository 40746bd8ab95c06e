//! Finds what makes a text hard to read: other texts, the picture's edge, and lines. Also records
//! the labels that a picture has no room for.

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
    let w = text_width(text, *size, *weight, *face);
    let x = match anchor {
        Anchor::Start => *x,
        Anchor::Middle => x - w / 2.0,
        Anchor::End => x - w,
    };
    // The box extends from the baseline to the top of the lowercase letters.
    (!text.trim().is_empty()).then_some((Area { x, y: y - size * 0.6, w, h: size * 0.6 }, text))
}

/// Describes the first text that leaves the picture or overlaps another.
pub fn first_overlap(scene: &Scene) -> Option<String> {
    let all: Vec<(Area, &str)> = scene.shapes().filter_map(text_box).collect();
    for (i, (a, text)) in all.iter().enumerate() {
        if a.x < -0.5
            || a.y < -0.5
            || a.x + a.w > scene.width + 0.5
            || a.y + a.h > scene.height + 0.5
        {
            return Some(format!(
                "“{text}” {a:?} leaves the picture of {}×{}",
                scene.width, scene.height
            ));
        }
        if let Some((b, other)) = all[..i].iter().find(|(b, _)| a.touches(b, -0.5)) {
            return Some(format!("“{text}” {a:?} lies on “{other}” {b:?}"));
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
    let describe = |(depth, shape): (usize, &Shape)| {
        let Shape::Text { text, .. } = shape else { return None };
        let (left, top, right, bottom) = shape.bounds();
        let found = obstacles
            .in_way_of(Area { x: left, y: top, w: right - left, h: bottom - top }, depth)?;
        let found: String = format!("{found:?}").chars().take(150).collect();
        (!text.trim().is_empty())
            .then(|| format!("“{text}” at {left:.0}, {top:.0} is crossed or covered by {found}"))
    };
    scene.shapes().enumerate().filter_map(describe).collect()
}

type Piece = [(f32, f32); 2];

/// A path as short straight lines.
pub fn straight_pieces(segs: &[Seg]) -> Vec<Piece> {
    const PIECES_OF_CURVE: u32 = 12;
    let mut pieces = Vec::new();
    let mut start = (0.0, 0.0);
    let mut at = start;
    for seg in segs {
        let from = at;
        let mut line_to = |to| pieces.push([std::mem::replace(&mut at, to), to]);
        match *seg {
            Seg::Move(x, y) => (start, at) = ((x, y), (x, y)),
            Seg::Line(x, y) => line_to((x, y)),
            Seg::Close => line_to(start),
            Seg::Cubic(a, b, c, d, x, y) => {
                for t in (1..=PIECES_OF_CURVE).map(|piece| piece as f32 / PIECES_OF_CURVE as f32) {
                    let u = 1.0 - t;
                    let mix =
                        |p, q, r, s| u * u * u * p + 3.0 * u * t * (u * q + t * r) + t * t * t * s;
                    line_to((mix(from.0, a, c, x), mix(from.1, b, d, y)));
                }
            }
        }
    }
    pieces
}

/// The shapes of a picture from the bottom up, as things that may be in a text's way.
pub struct Obstacles<'a> {
    shapes: Vec<(&'a Shape, Area)>,
}

/// How a shape lies to the letters of a text.
#[derive(PartialEq)]
enum Meeting {
    Apart,
    /// The shape's outline passes through them.
    Edge,
    Around,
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
        let with_bounds = |shape: &'a Shape| {
            let (x, y, right, bottom) = shape.bounds();
            (shape, Area { x, y, w: right - x, h: bottom - y })
        };
        Obstacles { shapes: shapes.map(with_bounds).collect() }
    }

    /// A shape that crosses or covers a text in this area, which lies above `depth` of the shapes.
    pub fn in_way_of(&self, text: Area, depth: usize) -> Option<&'a Shape> {
        // Widths are overestimated, and most letters have room above and below them.
        let letters =
            Area::around(text.middle(), (0.9 * text.w - 2.0).max(1.0), (text.h - 7.0).max(1.0));
        let mut found = None;
        for (index, (shape, _)) in
            self.shapes.iter().enumerate().filter(|(_, (_, it))| it.touches(&letters, 0.0))
        {
            let (fill, stroke) = paint(shape);
            // A line that is wider than the letters, such as a pipe, is their ground.
            let has_line =
                stroke.is_some_and(|stroke| is_strong(stroke.ink) && stroke.width < letters.h);
            let hides = fill.is_some_and(is_opaque);
            if !has_line && !hides && !fill.is_some_and(is_strong) {
                continue;
            }
            match meeting(shape, letters) {
                Meeting::Edge | Meeting::Around if hides && index >= depth => return Some(shape),
                Meeting::Edge if has_line || fill.is_some_and(is_strong) => found = Some(*shape),
                Meeting::Around if hides => found = None,
                _ => {}
            }
        }
        found
    }
}

fn paint(shape: &Shape) -> (Option<Ink>, Option<Stroke>) {
    match shape {
        Shape::Line { stroke, .. } => (None, Some(*stroke)),
        Shape::Circle { fill, stroke, .. }
        | Shape::Rect { fill, stroke, .. }
        | Shape::Path { fill, stroke, .. } => (*fill, *stroke),
        Shape::Arcs { fill, .. } | Shape::Dots { fill, .. } => (Some(*fill), None),
        Shape::Text { .. } => (None, None),
    }
}

fn meeting(shape: &Shape, letters: Area) -> Meeting {
    let (x, y) = letters.middle();
    let of = |is_touched: bool, is_within: bool| match (is_touched, is_within) {
        (_, true) => Meeting::Around,
        (true, false) => Meeting::Edge,
        (false, false) => Meeting::Apart,
    };
    let nearest_to = |x: f32, y: f32| {
        (x.max(letters.x).min(letters.x + letters.w), y.max(letters.y).min(letters.y + letters.h))
    };
    let is_inside = |(x, y): (f32, f32)| shape.distance(x, y) <= 0.0;
    let has_all_corners = || letters.corners().into_iter().all(is_inside);
    match shape {
        Shape::Line { x1, y1, x2, y2, .. } => {
            of(letters.crossed((*x1, *y1), (*x2, *y2), 0.0), false)
        }
        Shape::Rect { x, y, .. } | Shape::Circle { x, y, .. } => {
            of(is_inside(nearest_to(*x, *y)), has_all_corners())
        }
        Shape::Arcs { .. } => {
            of(letters.corners().into_iter().chain([(x, y)]).any(is_inside), has_all_corners())
        }
        Shape::Dots { at, r, .. } => of(
            at.iter().any(|dot| Area::around(*dot, 1.6 * r, 1.6 * r).touches(&letters, 0.0)),
            false,
        ),
        Shape::Path { segs, .. } => {
            let pieces = straight_pieces(segs);
            if pieces.iter().any(|[from, to]| letters.crossed(*from, *to, 0.0)) {
                return Meeting::Edge;
            }
            // A point is inside an outline if a ray from it crosses the outline an odd number of
            // times.
            let is_on_ray = |[from, to]: &&Piece| {
                (from.1 > y) != (to.1 > y)
                    && x < from.0 + (to.0 - from.0) * (y - from.1) / (to.1 - from.1)
            };
            of(false, pieces.iter().filter(is_on_ray).count() % 2 == 1)
        }
        Shape::Text { .. } => Meeting::Apart,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scene::Layer;

    /// Whether a text around (50, 50) is obstructed, with these shapes under it and over it.
    fn is_obstructed(under: &[Shape], over: &[Shape]) -> bool {
        let mut live = Layer::default();
        under.iter().for_each(|shape| live.add(shape.clone()));
        let face = crate::scene::Face::Sans;
        let anchor = Anchor::Middle;
        let fill = Token::Ink.into();
        live.add(Shape::Text {
            x: 50.0,
            y: 55.0,
            size: 14.0,
            weight: 400,
            face,
            anchor,
            fill,
            text: "name".into(),
        });
        over.iter().for_each(|shape| live.add(shape.clone()));
        first_crossed_text(&Scene { width: 100.0, height: 100.0, live, ..Scene::default() })
            .is_some()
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
    fn a_shape_obstructs_a_text_that_it_covers_or_cannot_hold() {
        assert!(!is_obstructed(&[disc(30.0, Token::Blue)], &[]));
        assert!(is_obstructed(&[disc(8.0, Token::Blue)], &[]));
        assert!(is_obstructed(&[], &[disc(30.0, Token::Card)]));
    }

    #[test]
    fn a_curve_obstructs_only_where_it_runs() {
        let curve = |y| Shape::Path {
            segs: [Seg::Move(0.0, 0.0), Seg::Cubic(0.0, y, 100.0, y, 100.0, 0.0)].into(),
            fill: None,
            stroke: Some(Stroke::new(Token::Ink, 1.0)),
        };
        assert!(is_obstructed(&[curve(67.0)], &[]));
        assert!(!is_obstructed(&[curve(100.0)], &[]));
    }
}
