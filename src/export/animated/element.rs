//! Turns shapes into SVG elements that can be compared between frames. Each shape is moved to the
//! origin before `draw::svg` writes it, so that it is the same element wherever it is.

use crate::export::{path_data, xml};
use crate::thumbnails::with_fewer_dots;
use draw::scene::{Cloud, Layer, Scene, Seg, Shape};
use draw::sheet::{Placed, Sheet};
use std::collections::BTreeSet;
use std::rc::Rc;

/// The attributes that may change during an element's life. A colour may not, because the rules of
/// the dark theme find an element by its colour.
const ANIMATED: [&str; 10] = [
    "d",
    "width",
    "height",
    "r",
    "rx",
    "font-size",
    "stroke-width",
    "fill-opacity",
    "stroke-opacity",
    "opacity",
];
/// These are 0 at the origin.
const POSITIONS: [&str; 4] = ["x", "y", "cx", "cy"];

#[derive(Debug, PartialEq, Eq, Hash)]
pub struct Element {
    pub tag: String,
    /// The attributes that are never animated, as markup.
    pub fixed: String,
    /// The escaped words of a text.
    pub content: String,
    /// The name and value of each attribute in `ANIMATED` that it has.
    pub animated: Vec<(&'static str, String)>,
    /// Where its origin is, in tenths of a unit.
    pub at: [i32; 2],
}

/// Makes the elements of all frames, and remembers the colours that they need.
#[derive(Default)]
pub struct Elements {
    dark_rules: BTreeSet<String>,
}

impl Elements {
    /// The visible elements of a picture, the lowest first.
    pub fn of(&mut self, picture: &Placed) -> Vec<Element> {
        let mut live = Layer::default();
        let mut origins = Vec::new();
        for layer in [&*picture.scene.base, &picture.scene.live] {
            let cloud = layer.cloud.iter().flat_map(as_dots);
            for mut shape in cloud.chain(layer.shapes().filter(|it| is_painted(it)).cloned()) {
                let (x, y) = move_to_origin(&mut shape);
                origins.push([picture.x + x, picture.y + y].map(|at| (at * 10.0).round() as i32));
                live.add(shape);
            }
        }

        let scene = with_fewer_dots(Scene { live, ..Scene::default() });
        let parts = vec![Placed { x: 0.0, y: 0.0, scene }];
        let svg = draw::svg::sheet_in_both_themes(&Sheet { scale: 1.0, parts, ..Sheet::default() });
        // The first line has the style sheet, the second begins the picture, and each further one
        // is a shape.
        let mut lines = svg.lines();
        let rules = lines.next().and_then(|head| head.split_once("dark){")?.1.split_once("}<"));
        let (rules, _) = rules.unwrap_or_default();
        self.dark_rules.extend(rules.split_inclusive('}').map(String::from));
        lines.skip(1).zip(origins).filter_map(|(line, at)| Element::read(line, at)).collect()
    }

    /// The CSS rules that replace each light colour by its dark one.
    pub fn dark_rules(&self) -> String {
        self.dark_rules.iter().map(String::as_str).collect()
    }
}

impl Element {
    /// Reads a line such as `<circle cx="0" cy="0" r="2" fill="#0072b2"/>`.
    fn read(line: &str, at: [i32; 2]) -> Option<Element> {
        let (start, rest) = line.strip_prefix('<')?.split_once('>')?;
        let (tag, attributes) = start.split_once(' ')?;
        let content = rest.strip_suffix("</text>").unwrap_or_default().into();
        let mut element =
            Element { tag: tag.into(), fixed: String::new(), content, animated: Vec::new(), at };
        for (name, value) in xml::attributes(attributes) {
            if let Some(name) = ANIMATED.into_iter().find(|known| *known == name) {
                let path = if name == "d" { path_data::read(value) } else { None };
                let short =
                    path.map(|(letters, points)| path_data::relative(&letters, &points, [0, 0]));
                element.animated.push((name, short.unwrap_or_else(|| value.into())));
            } else if !POSITIONS.contains(&name) {
                element.fixed += &format!(" {name}=\"{value}\"");
            }
        }
        Some(element)
    }

    /// Equal for two elements if animations can turn one into the other.
    pub fn kind(&self) -> u64 {
        let names: Vec<_> = self.animated.iter().map(|(name, _)| name).collect();
        sim::digest(&(&self.tag, &self.fixed, &self.content, names))
    }

    /// Equal for two elements that differ at most in their place.
    pub fn look(&self) -> u64 {
        sim::digest(&(&self.tag, &self.fixed, &self.content, &self.animated))
    }
}

/// Some shapes are there only to be pointed at.
fn is_painted(shape: &Shape) -> bool {
    match shape {
        Shape::Circle { fill, stroke, .. }
        | Shape::Rect { fill, stroke, .. }
        | Shape::Path { fill, stroke, .. } => {
            fill.is_some_and(|ink| ink.alpha > 0) || stroke.is_some()
        }
        Shape::Line { stroke, .. } => stroke.ink.alpha > 0,
        Shape::Dots { at, .. } => !at.is_empty(),
        Shape::Arcs { .. } | Shape::Text { .. } => true,
    }
}

/// Dots take a third of the bytes of a cloud's squares. More opaque colours lie on top.
fn as_dots(cloud: &Cloud) -> Vec<Shape> {
    let inks = sim::order::sorted_by_key(0..cloud.inks.len(), |ink| cloud.inks[*ink].alpha.into());
    let dots_of = |index: usize| {
        let points = cloud.xy.as_chunks().0.iter().zip(cloud.ink.iter());
        let own = points.filter(|(_, ink)| usize::from(**ink) == index);
        let at = own.map(|(&[x, y], _)| (x, y)).collect();
        Shape::Dots { at, r: cloud.size / 2.0, fill: cloud.inks[index] }
    };
    inks.into_iter().map(dots_of).filter(is_painted).collect()
}

/// Moves the first point of a shape to (0, 0), and returns where it was. Dots move each by itself,
/// so they stay.
fn move_to_origin(shape: &mut Shape) -> (f32, f32) {
    // Without the rounding, errors of the subtraction would change a path's digits as it moves.
    let minus = |value: f32, origin: f32| ((value - origin) * 64.0).round() / 64.0;
    match shape {
        Shape::Circle { x, y, .. }
        | Shape::Rect { x, y, .. }
        | Shape::Arcs { x, y, .. }
        | Shape::Text { x, y, .. } => (std::mem::take(x), std::mem::take(y)),
        Shape::Line { x1, y1, x2, y2, .. } => {
            (*x2, *y2) = (minus(*x2, *x1), minus(*y2, *y1));
            (std::mem::take(x1), std::mem::take(y1))
        }
        Shape::Path { segs, .. } => {
            let Some(&Seg::Move(left, top)) = segs.first() else { return (0.0, 0.0) };
            let moved = segs.iter().map(|seg| match *seg {
                Seg::Move(x, y) => Seg::Move(minus(x, left), minus(y, top)),
                Seg::Line(x, y) => Seg::Line(minus(x, left), minus(y, top)),
                Seg::Cubic(x1, y1, x2, y2, x, y) => {
                    let [x1, x2, x] = [x1, x2, x].map(|x| minus(x, left));
                    let [y1, y2, y] = [y1, y2, y].map(|y| minus(y, top));
                    Seg::Cubic(x1, y1, x2, y2, x, y)
                }
                Seg::Close => Seg::Close,
            });
            *segs = moved.collect::<Rc<[Seg]>>();
            (left, top)
        }
        Shape::Dots { .. } => (0.0, 0.0),
    }
}
