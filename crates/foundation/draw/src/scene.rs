//! A picture as plain data: two layers of shapes in CSS pixels, laid out for their display size.
//! The canvas renderer, the SVG renderer and hit testing all use this data.

use crate::legible::LeftOut;
use crate::pen::is_wide;
use std::rc::Rc;

/// A symbolic colour, which the theme maps to RGB. The hues come from the Okabe–Ito palette,
/// darkened for the light theme and lightened for the dark theme.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[repr(u8)]
pub enum Token {
    Paper,
    Card,
    Ink,
    Soft,
    Line,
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

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anchor {
    Start,
    Middle,
    End,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Face {
    Sans,
    Serif,
    Mono,
}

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
    /// `y` is the baseline of the text. A text of size 0 is a `LeftOut` or a `NoteMark`.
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
        Some(Subject { kind: kinds.iter().find(|known| **known == kind)?, id: id.parse().ok()? })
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
    /// The link that a click opens, if the shape is a door to another explainer.
    pub fn door(&self) -> Option<&str> {
        self.act.as_deref().filter(|act| act.starts_with("#/"))
    }
}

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
    pub fn add_hit(&mut self, shape: Shape, hit: &Rc<Hit>) {
        self.items.push(Item { shape, hit: Some(hit.clone()) });
    }
}

impl Scene {
    /// The topmost interactive shape within `grace` pixels of a position. The tolerance allows for
    /// imprecise touch input.
    pub fn hit(&self, x: f32, y: f32, grace: f32) -> Option<&Rc<Hit>> {
        let exact = self.hits().find(|(shape, _)| shape.distance(x, y) <= 0.0);
        exact
            .or_else(|| {
                self.hits()
                    .map(|found| (found.0.distance(x, y), found))
                    .filter(|(far, _)| *far <= grace)
                    .min_by(|a, b| a.0.total_cmp(&b.0))
                    .map(|(_, found)| found)
            })
            .map(|(_, hit)| hit)
    }

    /// The subject in `picks` nearest to a position, if it is within `grace` pixels.
    pub fn pick(&self, x: f32, y: f32, grace: f32) -> Option<Subject> {
        let picks = self.picks.as_ref()?;
        let far = |at: &(f32, f32, u32)| (at.0 - x) * (at.0 - x) + (at.1 - y) * (at.1 - y);
        let nearest = picks.at.iter().min_by(|a, b| far(a).total_cmp(&far(b)))?;
        (far(nearest) <= grace * grace).then_some(Subject { kind: picks.kind, id: nearest.2 })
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

impl Shape {
    /// The distance from a point to the shape; 0 or less inside of it.
    pub fn distance(&self, px: f32, py: f32) -> f32 {
        let away = |dx: f32, dy: f32| (dx * dx + dy * dy).sqrt();
        match self {
            Shape::Circle { x, y, r, .. } => away(px - x, py - y) - r,
            Shape::Rect { x, y, w, h, .. } => {
                let dx = (x - px).max(px - (x + w));
                let dy = (y - py).max(py - (y + h));
                if dx <= 0.0 && dy <= 0.0 { dx.max(dy) } else { away(dx.max(0.0), dy.max(0.0)) }
            }
            Shape::Arcs { x, y, inner, outer, spans, .. } => {
                let r = away(px - x, py - y);
                let turn = turn_of(px - x, py - y);
                let inside = spans.iter().any(|&(from, to)| {
                    let (from, to) = (from, if to < from { to + 1.0 } else { to });
                    (from..=to).contains(&turn) || (from..=to).contains(&(turn + 1.0))
                });
                if inside { (inner - r).max(r - outer) } else { f32::INFINITY }
            }
            Shape::Dots { at, r, .. } => {
                at.iter().map(|(x, y)| away(px - x, py - y) - r).fold(f32::INFINITY, f32::min)
            }
            Shape::Line { x1, y1, x2, y2, stroke } => {
                let dx = x2 - x1;
                let dy = y2 - y1;
                let along = ((px - x1) * dx + (py - y1) * dy) / (dx * dx + dy * dy).max(1e-6);
                let along = along.clamp(0.0, 1.0);
                away(px - (x1 + along * dx), py - (y1 + along * dy)) - stroke.width / 2.0
            }
            Shape::Path { segs, .. } => {
                let Some((x0, y0, x1, y1)) = bounds_of(segs) else { return f32::INFINITY };
                let dx = (x0 - px).max(px - x1).max(0.0);
                away(dx, (y0 - py).max(py - y1).max(0.0))
            }
            Shape::Text { .. } => {
                let (x0, y0, x1, y1) = self.bounds();
                away((x0 - px).max(px - x1).max(0.0), (y0 - py).max(py - y1).max(0.0))
            }
        }
    }

    /// Left, top, right and bottom of the painted shape, including strokes. The width of text is an
    /// estimate.
    pub fn bounds(&self) -> (f32, f32, f32, f32) {
        let grown =
            |(x0, y0, x1, y1): (f32, f32, f32, f32), by: f32| (x0 - by, y0 - by, x1 + by, y1 + by);
        let half = |stroke: &Option<Stroke>| stroke.map_or(0.0, |s| s.width / 2.0);
        match self {
            Shape::Line { x1, y1, x2, y2, stroke } => {
                grown((x1.min(*x2), y1.min(*y2), x1.max(*x2), y1.max(*y2)), stroke.width / 2.0)
            }
            Shape::Circle { x, y, r, stroke, .. } => grown((*x, *y, *x, *y), r + half(stroke)),
            Shape::Rect { x, y, w, h, stroke, .. } => grown((*x, *y, x + w, y + h), half(stroke)),
            Shape::Path { segs, stroke, .. } => {
                grown(bounds_of(segs).unwrap_or_default(), half(stroke))
            }
            Shape::Arcs { x, y, outer, .. } => grown((*x, *y, *x, *y), *outer),
            Shape::Dots { at, r, .. } => {
                let all = at.iter().fold((f32::MAX, f32::MAX, f32::MIN, f32::MIN), |b, &(x, y)| {
                    (b.0.min(x), b.1.min(y), b.2.max(x), b.3.max(y))
                });
                if at.is_empty() { (0.0, 0.0, 0.0, 0.0) } else { grown(all, *r) }
            }
            Shape::Text { x, y, size, weight, face, anchor, text, .. } => {
                let w = text_width(text, *size, *weight, *face);
                let left = match anchor {
                    Anchor::Start => *x,
                    Anchor::Middle => x - w / 2.0,
                    Anchor::End => x - w,
                };
                (left, y - size * 0.8, left + w, y + size * 0.22)
            }
        }
    }
}

pub(super) fn bounds_of(segs: &[Seg]) -> Option<(f32, f32, f32, f32)> {
    let mut all: Option<(f32, f32, f32, f32)> = None;
    let mut take = |x: f32, y: f32| {
        all = Some(match all {
            None => (x, y, x, y),
            Some(b) => (b.0.min(x), b.1.min(y), b.2.max(x), b.3.max(y)),
        });
    };
    for seg in segs {
        match *seg {
            Seg::Move(x, y) | Seg::Line(x, y) => take(x, y),
            Seg::Cubic(a, b, c, d, x, y) => {
                take(a, b);
                take(c, d);
                take(x, y);
            }
            Seg::Close => {}
        }
    }
    all
}

/// The angle of the vector (`dx`, `dy`) in turns, clockwise from straight up, in `0.0..1.0`.
pub fn turn_of(dx: f32, dy: f32) -> f32 {
    let turn = libm::atan2f(dx, -dy) / std::f32::consts::TAU;
    if turn < 0.0 { turn + 1.0 } else { turn }
}

/// The point of a circle at an angle in turns.
pub fn on_circle(x: f32, y: f32, r: f32, turn: f32) -> (f32, f32) {
    let angle = turn * std::f32::consts::TAU;
    (x + r * libm::sinf(angle), y - r * libm::cosf(angle))
}

/// Estimates text width without font metrics. Overestimates slightly, because system fonts differ.
pub fn text_width(text: &str, size: f32, weight: u16, face: Face) -> f32 {
    const WIDE: f32 = 1.05;
    if face == Face::Mono {
        let wide = text.chars().filter(|c| is_wide(*c)).count();
        return (text.chars().count() - wide) as f32 * size * 0.602 + wide as f32 * size * WIDE;
    }
    let em: f32 =
        text.chars()
            .map(|c| match c {
                'i' | 'j' | 'l' | '|' | '\'' | '.' | ',' | ':' | ';' | '!' => 0.32,
                ' ' | '\u{a0}' | 'f' | 't' | 'r' | '(' | ')' | '[' | ']' | 'I' | '-' | '/' => 0.42,
                'm' | 'w' | 'M' | 'W' | '%' | '@' | '→' | '×' => 0.95,
                'A'..='Z' => 0.72,
                '0'..='9' => 0.637,
                'Ж' | 'М' | 'Ф' | 'Ш' | 'Щ' | 'Ы' | 'Ю' | 'ж' | 'м' | 'ф' | 'ш' | 'щ' | 'ы'
                | 'ю' => 0.95,
                'А'..='Я' => 0.72,
                c if is_wide(c) => WIDE,
                _ => 0.62,
            })
            .sum();
    em * size * if weight >= 600 { 1.08 } else { 1.0 }
}
