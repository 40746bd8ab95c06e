//! Draws a scene's shapes on a 2D canvas context.
//!
//! Calls into the browser are slow. So the context's properties are cached (`Pen`), each colour is
//! formatted only once (`Inks`), and many arcs or dots are drawn as one path.

use draw::scene::{Anchor, Face, Ink, Seg, Shape, Stroke, Token};
use draw::svg::font_stack;
use draw::theme::Theme;
use js_sys::Math;
use sim::decimal::fixed;
use std::f64::consts::{PI, TAU};
use wasm_bindgen::JsValue;
use web_sys::CanvasRenderingContext2d;

/// The number of values that a colour's alpha can have.
const ALPHA_LEVELS: usize = 256;

/// The colours of a theme as CSS text. Each is formatted once.
#[derive(Default)]
pub struct Inks {
    pub theme: Theme,
    /// One slot for each combination of colour token and alpha. Empty until the first use.
    formatted: Vec<Option<Box<str>>>,
}

impl Inks {
    pub fn new(theme: Theme) -> Inks {
        Inks { theme, formatted: Vec::new() }
    }

    pub fn css(&mut self, ink: Ink) -> &str {
        if self.formatted.is_empty() {
            self.formatted.resize(Token::COUNT * ALPHA_LEVELS, None);
        }
        let theme = self.theme;
        let index = ink.token as usize * ALPHA_LEVELS + usize::from(ink.alpha);
        match self.formatted.get_mut(index) {
            Some(slot) => slot.get_or_insert_with(|| theme.css(ink).into()),
            None => "",
        }
    }
}

/// A cache of a canvas context's current properties. A field is `None` if its value is unknown.
#[derive(Clone, Default)]
pub struct Pen {
    fill: Option<Ink>,
    stroke: Option<Ink>,
    width: Option<f32>,
    dash: Option<(f32, f32)>,
    /// Size, weight and face.
    font: Option<(f32, u16, Face)>,
    anchor: Option<Anchor>,
}

/// Draws shapes and sets only those properties of the context that change.
pub struct Brush<'a> {
    pub context: &'a CanvasRenderingContext2d,
    pub pen: &'a mut Pen,
    pub inks: &'a mut Inks,
}

impl Brush<'_> {
    pub fn set_fill(&mut self, ink: Ink) {
        if self.pen.fill != Some(ink) {
            self.pen.fill = Some(ink);
            self.context.set_fill_style_str(self.inks.css(ink));
        }
    }

    fn set_stroke(&mut self, stroke: Stroke) {
        if self.pen.stroke != Some(stroke.ink) {
            self.pen.stroke = Some(stroke.ink);
            self.context.set_stroke_style_str(self.inks.css(stroke.ink));
        }
        if self.pen.width != Some(stroke.width) {
            self.pen.width = Some(stroke.width);
            self.context.set_line_width(stroke.width.into());
        }
        if self.pen.dash != stroke.dash {
            self.pen.dash = stroke.dash;
            let dash = js_sys::Array::new();
            if let Some((on, off)) = stroke.dash {
                dash.push(&JsValue::from_f64(on.into()));
                dash.push(&JsValue::from_f64(off.into()));
            }
            let _ = self.context.set_line_dash(&dash);
        }
    }

    /// Paints the current path.
    fn fill_and_stroke(&mut self, fill: Option<Ink>, stroke: Option<Stroke>) {
        if let Some(ink) = fill {
            self.set_fill(ink);
            self.context.fill();
        }
        if let Some(stroke) = stroke {
            self.set_stroke(stroke);
            self.context.stroke();
        }
    }

    pub fn shape(&mut self, shape: &Shape) {
        let context = self.context;
        match shape {
            // Shapes without fill and stroke are invisible. They only mark an area for the pointer.
            Shape::Circle { fill: None, stroke: None, .. }
            | Shape::Rect { fill: None, stroke: None, .. }
            | Shape::Path { fill: None, stroke: None, .. } => {}
            Shape::Line { x1, y1, x2, y2, stroke } => {
                context.begin_path();
                context.move_to((*x1).into(), (*y1).into());
                context.line_to((*x2).into(), (*y2).into());
                self.fill_and_stroke(None, Some(*stroke));
            }
            Shape::Circle { x, y, r, fill, stroke } => {
                context.begin_path();
                let _ = context.arc((*x).into(), (*y).into(), r.max(0.0).into(), 0.0, TAU);
                self.fill_and_stroke(*fill, *stroke);
            }
            Shape::Rect { x, y, w, h, r, fill: Some(ink), stroke: None } if *r <= 0.0 => {
                self.set_fill(*ink);
                context.fill_rect((*x).into(), (*y).into(), (*w).into(), (*h).into());
            }
            Shape::Rect { x, y, w, h, r, fill, stroke } => {
                context.begin_path();
                self.add_rounded_rect(
                    (*x).into(),
                    (*y).into(),
                    (*w).into(),
                    (*h).into(),
                    (*r).into(),
                );
                self.fill_and_stroke(*fill, *stroke);
            }
            Shape::Path { segs, fill, stroke } => {
                context.begin_path();
                self.add_segments(segs);
                self.fill_and_stroke(*fill, *stroke);
            }
            Shape::Arcs { x, y, inner, outer, spans, fill } => {
                context.begin_path();
                let centre = (f64::from(*x), f64::from(*y));
                for &(from, to) in spans.iter() {
                    self.add_ring_segment(centre, (*inner).into(), (*outer).into(), from, to);
                }
                self.fill_and_stroke(Some(*fill), None);
            }
            Shape::Dots { at, r, fill } => {
                context.begin_path();
                let r = f64::from(r.max(0.0));
                for &(x, y) in at.iter() {
                    let x = f64::from(x);
                    let y = f64::from(y);
                    context.move_to(x + r, y);
                    let _ = context.arc(x, y, r, 0.0, TAU);
                }
                self.fill_and_stroke(Some(*fill), None);
            }
            Shape::Text { size: 0.0, .. } => {}
            Shape::Text { x, y, size, weight, face, anchor, fill, text } => {
                self.set_font((*size, *weight, *face));
                self.set_anchor(*anchor);
                self.set_fill(*fill);
                let _ = context.fill_text(text, (*x).into(), (*y).into());
            }
        }
    }

    fn set_anchor(&mut self, anchor: Anchor) {
        if self.pen.anchor != Some(anchor) {
            self.pen.anchor = Some(anchor);
            self.context.set_text_align(match anchor {
                Anchor::Start => "left",
                Anchor::Middle => "center",
                Anchor::End => "right",
            });
        }
    }

    fn set_font(&mut self, font: (f32, u16, Face)) {
        if self.pen.font != Some(font) {
            self.pen.font = Some(font);
            let (size, weight, face) = font;
            let size = fixed(size.into(), 2);
            self.context.set_font(&format!("{weight} {size}px {}", font_stack(face)));
        }
    }

    fn add_rounded_rect(&self, x: f64, y: f64, w: f64, h: f64, r: f64) {
        let context = self.context;
        let r = r.min(w / 2.0).min(h / 2.0);
        if r <= 0.0 {
            return context.rect(x, y, w, h);
        }
        let right = x + w;
        let bottom = y + h;
        context.move_to(x + r, y);
        let _ = context.arc_to(right, y, right, bottom, r);
        let _ = context.arc_to(right, bottom, x, bottom, r);
        let _ = context.arc_to(x, bottom, x, y, r);
        let _ = context.arc_to(x, y, right, y, r);
        context.close_path();
    }

    fn add_segments(&self, segs: &[Seg]) {
        let context = self.context;
        for seg in segs {
            match *seg {
                Seg::Move(x, y) => context.move_to(x.into(), y.into()),
                Seg::Line(x, y) => context.line_to(x.into(), y.into()),
                Seg::Cubic(x1, y1, x2, y2, x, y) => {
                    let [x1, y1, x2, y2, x, y] = [x1, y1, x2, y2, x, y].map(f64::from);
                    context.bezier_curve_to(x1, y1, x2, y2, x, y);
                }
                Seg::Close => context.close_path(),
            }
        }
    }

    /// Adds a segment of a ring to the path. `inner` and `outer` are radii. `from` and `to` are
    /// fractions of a full turn, clockwise from the top.
    fn add_ring_segment(&self, (x, y): (f64, f64), inner: f64, outer: f64, from: f32, to: f32) {
        let to = if to < from { to + 1.0 } else { to };
        let turn = f64::from(to - from).min(1.0);
        if turn.is_nan() || turn <= 0.0 {
            return;
        }
        let context = self.context;
        // Browsers may round sine and cosine differently. Here that is harmless: the result is only
        // seen, never compared.
        let move_to = |r: f64, angle: f64| {
            context.move_to(x + r * Math::cos(angle), y + r * Math::sin(angle))
        };
        // A canvas counts angles in radians, and from the right.
        let from = f64::from(from) * TAU - PI / 2.0;
        let to = from + turn * TAU;

        move_to(outer, from);
        let _ = context.arc(x, y, outer.max(0.0), from, to);
        // A full ring is two separate circles, without a line between them.
        let is_full_ring = turn >= 0.9999;
        if is_full_ring {
            move_to(inner, to);
        }
        let _ = context.arc_with_anticlockwise(x, y, inner.max(0.0), to, from, true);
        context.close_path();
    }
}
