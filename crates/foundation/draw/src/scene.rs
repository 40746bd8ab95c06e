//! A picture as plain data: two layers of shapes in CSS pixels, laid out for their display size.
//! The canvas renderer, the SVG renderer and hit testing all use this data.

mod geometry;

pub(crate) use geometry::{ASCENT, DESCENT, path_bounds};
pub use geometry::{on_circle, text_width, turn_of};

use crate::legible::LeftOut;
use std::rc::Rc;

/// Font weights, as in CSS.
pub(crate) const REGULAR: u16 = 400;
pub(crate) const BOLD: u16 = 600;

/// A symbolic colour, which the theme maps to RGB. The hues come from the Okabe–Ito palette,
/// darkened for the light theme and lightened for the dark theme.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[repr(u8)]
pub enum Token {
    /// The background of the page.
    Paper,
    /// The background of a picture.
    Card,
    /// The main colour of text.
    Ink,
    /// Grey, for less important text and lines.
    Soft,
    /// Faint, for borders and grid lines.
    Line,
    /// A faint fill.
    Wash,
    Blue,
    Orange,
    Green,
    Red,
    Sky,
    Pink,
    Gold,
    /// Near black in both themes. Used for text on bright hues, where neither `Card` nor `Ink` is
    /// legible in both themes.
    Night,
}

impl Token {
    pub const COUNT: usize = 14;
    pub const ALL: [Token; Token::COUNT] = [
        Token::Paper,
        Token::Card,
        Token::Ink,
        Token::Soft,
        Token::Line,
        Token::Wash,
        Token::Blue,
        Token::Orange,
        Token::Green,
        Token::Red,
        Token::Sky,
        Token::Pink,
        Token::Gold,
        Token::Night,
    ];
    /// The categorical palette, in the order in which its colours are assigned.
    pub const HUES: [Token; 7] = [
        Token::Blue,
        Token::Orange,
        Token::Green,
        Token::Pink,
        Token::Sky,
        Token::Red,
        Token::Gold,
    ];

    /// The colour for text on a background of this colour. It can be read in both themes, because a
    /// scene is drawn without knowing its theme.
    pub const fn text_on(self) -> Token {
        match self {
            Token::Orange | Token::Sky => Token::Night,
            Token::Paper | Token::Card | Token::Wash | Token::Line => Token::Ink,
            _ => Token::Card,
        }
    }
}

/// A colour of the theme, with an opacity from 0 to 255.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ink {
    pub token: Token,
    pub alpha: u8,
}

impl Ink {
    pub const fn with_alpha(token: Token, alpha: u8) -> Ink {
        Ink { token, alpha }
    }
}

impl From<Token> for Ink {
    fn from(token: Token) -> Ink {
        Ink { token, alpha: 255 }
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Stroke {
    pub ink: Ink,
    pub width: f32,
    /// Lengths of a dash and of the gap after it, in pixels; `None` for a solid line.
    pub dash: Option<(f32, f32)>,
}

impl Stroke {
    pub fn new(ink: impl Into<Ink>, width: f32) -> Stroke {
        Stroke { ink: ink.into(), width, dash: None }
    }
    pub fn dashed(ink: impl Into<Ink>, width: f32, on: f32, off: f32) -> Stroke {
        Stroke { ink: ink.into(), width, dash: Some((on, off)) }
    }
}

/// Which point of a text its `x` refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anchor {
    Start,
    Middle,
    End,
}

/// A typeface.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Face {
    Sans,
    Serif,
    Mono,
}

/// A segment of a path, as in SVG. The numbers are pairs of x and y.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Seg {
    Move(f32, f32),
    Line(f32, f32),
    /// A cubic Bézier curve: two control points and the end.
    Cubic(f32, f32, f32, f32, f32, f32),
    Close,
}

/// A drawing primitive. Angles are in turns (1 = 360°), clockwise from the top, so that a hash
/// value maps directly to an angle.
#[derive(Clone, Debug, PartialEq)]
pub enum Shape {
    Line {
        x1: f32,
        y1: f32,
        x2: f32,
        y2: f32,
        stroke: Stroke,
    },
    Circle {
        x: f32,
        y: f32,
        r: f32,
        fill: Option<Ink>,
        stroke: Option<Stroke>,
    },
    Rect {
        x: f32,
        y: f32,
        w: f32,
        h: f32,
        /// The radius of the corners.
        r: f32,
        fill: Option<Ink>,
        stroke: Option<Stroke>,
    },
    Path {
        segs: Rc<[Seg]>,
        fill: Option<Ink>,
        stroke: Option<Stroke>,
    },
    /// Many arcs of one ring, all in one colour. Each arc is a span (from, to) in turns, and the
    /// ring lies between two radii.
    Arcs {
        x: f32,
        y: f32,
        inner: f32,
        outer: f32,
        spans: Rc<[(f32, f32)]>,
        fill: Ink,
    },
    /// Many dots of one size and colour.
    Dots {
        at: Rc<[(f32, f32)]>,
        r: f32,
        fill: Ink,
    },
    /// `y` is the baseline of the text. A text of size 0 is not painted, but carries
    /// information: it is a [`LeftOut`] or a [`NoteMark`](crate::note::NoteMark).
    Text {
        x: f32,
        y: f32,
        size: f32,
        weight: u16,
        face: Face,
        anchor: Anchor,
        fill: Ink,
        text: String,
    },
}

/// An entity that the user can hover over or follow, such as a server. It is highlighted everywhere
/// at once: in the picture, the log, the text and the charts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Subject {
    pub kind: &'static str,
    pub id: u32,
}

impl Subject {
    /// Parses a name such as `server-6`. `None` unless its prefix is in `kinds`.
    pub fn read(word: &str, kinds: &[&'static str]) -> Option<Subject> {
        let (kind, id) = word.rsplit_once('-')?;
        let kind = kinds.iter().find(|allowed| **allowed == kind)?;
        Some(Subject { kind, id: id.parse().ok()? })
    }

    /// The subject's name in links and lessons, such as `server-6`.
    pub fn word(self) -> String {
        format!("{}-{}", self.kind, self.id)
    }
}

/// A shape's hover and click behaviour: the entity it represents, its label, and its click action,
/// such as `crash(3)`.
#[derive(Clone, Debug, PartialEq)]
pub struct Hit {
    pub subject: Option<Subject>,
    pub label: String,
    /// An action, or a link that begins with `#/`.
    pub act: Option<String>,
}

impl Hit {
    /// The link that a click opens, if the shape leads to another explainer.
    pub fn door(&self) -> Option<&str> {
        self.act.as_deref().filter(|act| act.starts_with("#/"))
    }
}

/// A shape in a layer, and how it reacts to the pointer.
#[derive(Clone, Debug, PartialEq)]
pub struct Item {
    pub shape: Shape,
    pub hit: Option<Rc<Hit>>,
}

/// Very many points, painted in one pixel buffer below all other shapes of the layer.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Cloud {
    /// The positions of the points, as pairs of x and y in CSS pixels.
    pub xy: Rc<Vec<f32>>,
    /// For each point, the index of its colour in `inks`.
    pub ink: Rc<Vec<u8>>,
    pub inks: Vec<Ink>,
    /// The side of the square that is painted for each point, in CSS pixels.
    pub size: f32,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Layer {
    /// Identifies the layer's content: the renderer skips repainting while this number is
    /// unchanged. 0 forces a repaint.
    pub revision: u64,
    pub cloud: Option<Cloud>,
    pub items: Vec<Item>,
}

/// Hit-test points for many small entities of one kind, such as keys. The point nearest to the
/// pointer is selected.
#[derive(Clone, Debug, PartialEq)]
pub struct Picks {
    pub kind: &'static str,
    /// The `(x, y, id)` of each selectable point.
    pub at: Vec<(f32, f32, u32)>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Scene {
    pub width: f32,
    pub height: f32,
    /// The static layer, shared between frames.
    pub base: Rc<Layer>,
    /// The animated layer, rebuilt for every frame.
    pub live: Layer,
    pub picks: Option<Rc<Picks>>,
}

impl Layer {
    /// Every shape that is painted, bottom first.
    pub fn shapes(&self) -> impl Iterator<Item = &Shape> {
        self.items
            .iter()
            .map(|item| &item.shape)
            .filter(|shape| !matches!(shape, Shape::Text { size: 0.0, .. }))
    }

    pub fn add(&mut self, shape: Shape) {
        self.items.push(Item { shape, hit: None });
    }
    /// Adds a shape that reacts to the pointer.
    pub fn add_hit(&mut self, shape: Shape, hit: &Rc<Hit>) {
        self.items.push(Item { shape, hit: Some(hit.clone()) });
    }
}

impl Scene {
    /// The topmost interactive shape within `grace` pixels of a position. The tolerance allows for
    /// imprecise touch input.
    pub fn hit(&self, x: f32, y: f32, grace: f32) -> Option<&Rc<Hit>> {
        if let Some((_, hit)) = self.hits().find(|(shape, _)| shape.distance(x, y) <= 0.0) {
            return Some(hit);
        }

        // No shape is exactly under the position, so take the nearest one.
        let (_, nearest) = self
            .hits()
            .map(|(shape, hit)| (shape.distance(x, y), hit))
            .filter(|(distance, _)| *distance <= grace)
            .min_by(|(a, _), (b, _)| a.total_cmp(b))?;
        Some(nearest)
    }

    /// The subject in `picks` nearest to a position, if it is within `grace` pixels.
    pub fn pick(&self, x: f32, y: f32, grace: f32) -> Option<Subject> {
        let picks = self.picks.as_ref()?;
        let (squared_distance, id) = picks
            .at
            .iter()
            .map(|&(px, py, id)| ((px - x) * (px - x) + (py - y) * (py - y), id))
            .min_by(|(a, _), (b, _)| a.total_cmp(b))?;
        (squared_distance <= grace * grace).then_some(Subject { kind: picks.kind, id })
    }

    /// All interactive shapes, the topmost first.
    pub fn hits(&self) -> impl Iterator<Item = (&Shape, &Rc<Hit>)> {
        let live = self.live.items.iter().rev();
        live.chain(self.base.items.iter().rev())
            .filter_map(|item| item.hit.as_ref().map(|hit| (&item.shape, hit)))
    }

    /// Every shape that is painted, bottom first.
    pub fn shapes(&self) -> impl Iterator<Item = &Shape> {
        self.base.shapes().chain(self.live.shapes())
    }

    /// The labels that found no room.
    pub fn left_out(&self) -> impl Iterator<Item = LeftOut<'_>> {
        self.base.items.iter().chain(&self.live.items).filter_map(|item| LeftOut::of(&item.shape))
    }
}
