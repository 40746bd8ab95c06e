//! A drawing backend that lets the `plotters` crate draw into a `Layer`.
//!
//! `plotters` uses integer coordinates, so its drawing area is scaled up tenfold. It has no theme
//! colours or dashes, so they are encoded in RGB: red holds the colour's `Token`, green the dash
//! length, and blue the gap length.

use std::cell::Cell;
use std::convert::Infallible;
use std::rc::Rc;

use plotters::style::text_anchor::{HPos, VPos};
use plotters::style::{Color, RGBColor, ShapeStyle};
use plotters_backend::{
    BackendColor, BackendCoord, BackendStyle, BackendTextStyle, DrawingBackend, DrawingErrorKind,
};

use crate::bounds::Bounds;
use crate::scene::{
    ASCENT, Anchor, DESCENT, Face, Ink, Layer, REGULAR, Seg, Shape, Stroke, Token, text_width,
};

/// The number of `plotters` coordinate units per CSS pixel.
pub const UNITS_PER_PIXEL: f32 = 10.0;

pub fn to_backend_units(pixels: f32) -> i32 {
    (pixels * UNITS_PER_PIXEL).round() as i32
}

fn to_pixels((x, y): BackendCoord) -> (f32, f32) {
    (x as f32 / UNITS_PER_PIXEL, y as f32 / UNITS_PER_PIXEL)
}

/// Encodes a stroke as a style of `plotters`.
pub fn to_style(Stroke { ink, width, dash }: Stroke) -> ShapeStyle {
    let (dash, gap) = dash.unwrap_or((0.0, 0.0));
    let color = RGBColor(ink.token as u8, dash as u8, gap as u8).mix(f64::from(ink.alpha) / 255.0);
    ShapeStyle { color, filled: false, stroke_width: to_backend_units(width).unsigned_abs() }
}

/// Decodes a colour that [`to_style`] has made. `None` if it is invisible.
fn to_ink(colour: BackendColor) -> Option<Ink> {
    let (token_index, _, _) = colour.rgb;
    let token = Token::ALL.get(usize::from(token_index))?;
    let alpha = (colour.alpha * 255.0).round() as u8;
    if alpha == 0 { None } else { Some(Ink::with_alpha(*token, alpha)) }
}

/// Decodes a style that [`to_style`] has made. `None` if it is invisible.
fn to_stroke(style: &impl BackendStyle) -> Option<Stroke> {
    let ink = to_ink(style.color())?;
    let (_, dash, gap) = style.color().rgb;
    let dash = if dash == 0 { None } else { Some((f32::from(dash), f32::from(gap))) };
    Some(Stroke { ink, width: style.stroke_width() as f32 / UNITS_PER_PIXEL, dash })
}

/// The rectangle at which lines are clipped. It is `None` while the grid is drawn, and is then set
/// for the data. It is shared, because `plotters` owns the backend in the meantime.
pub type SharedClip = Rc<Cell<Option<Bounds>>>;

pub struct LayerBackend<'a> {
    pub layer: &'a mut Layer,
    /// The size of the drawing area, in pixels.
    pub width: f32,
    pub height: f32,
    pub clip: SharedClip,
}

type DrawResult = Result<(), DrawingErrorKind<Infallible>>;

impl LayerBackend<'_> {
    /// Adds a line to the layer. This function is not generic, so that it is compiled only once and
    /// not for each of plotters' types.
    fn add_line(&mut self, points: &[(f32, f32)], stroke: Stroke) {
        let is_grid = self.clip.get().is_none();
        if is_grid
            && let [(x1, y1), (x2, y2)] = *points
            && y1 == y2
        {
            // A thin horizontal line is moved to the middle of a pixel, or it would blur.
            let y = (y1.floor() + 0.5).min(self.height - 0.5);
            self.layer.add(Shape::Line { x1, y1: y, x2, y2: y, stroke });
            return;
        }

        let clip = self.clip.get().unwrap_or(Bounds::of_size(self.width, self.height));
        let segs = clip_line(points, clip);
        if !segs.is_empty() {
            self.layer.add(Shape::Path { segs: Rc::from(segs), fill: None, stroke: Some(stroke) });
        }
    }

    /// The x-coordinate and the anchor for a text. A label at the end of an axis moves inwards if
    /// it would leave the picture.
    fn align_text(&self, x: f32, text_width: f32, alignment: HPos) -> (f32, Anchor) {
        let left = match alignment {
            HPos::Left => x,
            HPos::Center => x - text_width / 2.0,
            HPos::Right => x - text_width,
        };
        let leftwards = (self.width - text_width - left).min(0.0);
        let shift = leftwards.max(-left);

        // A centred text that has to move is anchored at the picture's edge, so that it stays
        // inside whatever its real width is.
        match alignment {
            HPos::Left => (x + shift, Anchor::Start),
            HPos::Right => (x + shift, Anchor::End),
            HPos::Center if shift > 0.0 => (left + shift, Anchor::Start),
            HPos::Center if shift < 0.0 => (left + text_width + shift, Anchor::End),
            HPos::Center => (x, Anchor::Middle),
        }
    }

    /// The baseline for a text of this size, kept inside the picture.
    fn baseline(&self, y: f32, size: f32, alignment: VPos) -> f32 {
        let baseline = match alignment {
            VPos::Top => y + size * ASCENT,
            VPos::Center => y + size * 0.35,
            VPos::Bottom => y - size * DESCENT,
        };
        baseline.min(self.height - size * DESCENT).max(size * ASCENT)
    }
}

impl DrawingBackend for LayerBackend<'_> {
    type ErrorType = Infallible;

    fn get_size(&self) -> (u32, u32) {
        (to_backend_units(self.width).unsigned_abs(), to_backend_units(self.height).unsigned_abs())
    }

    fn ensure_prepared(&mut self) -> DrawResult {
        Ok(())
    }

    fn present(&mut self) -> DrawResult {
        Ok(())
    }

    fn draw_pixel(&mut self, _: BackendCoord, _: BackendColor) -> DrawResult {
        Ok(())
    }

    fn draw_line<S: BackendStyle>(
        &mut self,
        from: BackendCoord,
        to: BackendCoord,
        style: &S,
    ) -> DrawResult {
        self.draw_path([from, to], style)
    }

    fn draw_path<S: BackendStyle, I: IntoIterator<Item = BackendCoord>>(
        &mut self,
        path: I,
        style: &S,
    ) -> DrawResult {
        let mut points = Vec::new();
        for point in path {
            points.push(to_pixels(point));
        }
        if let Some(stroke) = to_stroke(style) {
            self.add_line(&points, stroke);
        }
        Ok(())
    }

    // Charts never draw circles, rectangles or polygons through `plotters`. These stubs override
    // the default methods, which would add a rasterizer to the WebAssembly binary.
    fn draw_circle<S: BackendStyle>(
        &mut self,
        _: BackendCoord,
        _: u32,
        _: &S,
        _: bool,
    ) -> DrawResult {
        Ok(())
    }

    fn draw_rect<S: BackendStyle>(
        &mut self,
        _: BackendCoord,
        _: BackendCoord,
        _: &S,
        _: bool,
    ) -> DrawResult {
        Ok(())
    }

    fn fill_polygon<S: BackendStyle, I: IntoIterator<Item = BackendCoord>>(
        &mut self,
        _: I,
        _: &S,
    ) -> DrawResult {
        Ok(())
    }

    fn draw_text<S: BackendTextStyle>(
        &mut self,
        text: &str,
        style: &S,
        at: BackendCoord,
    ) -> DrawResult {
        let Some(fill) = to_ink(style.color()) else { return Ok(()) };
        if text.is_empty() {
            return Ok(());
        }

        let size = style.size() as f32 / UNITS_PER_PIXEL;
        let width = text_width(text, size, REGULAR, Face::Sans);
        let (x, y) = to_pixels(at);
        let (x, anchor) = self.align_text(x, width, style.anchor().h_pos);
        self.layer.add(Shape::Text {
            x,
            y: self.baseline(y, size, style.anchor().v_pos),
            size,
            weight: REGULAR,
            face: Face::Sans,
            anchor,
            fill,
            text: text.to_string(),
        });
        Ok(())
    }

    fn estimate_text_size<S: BackendTextStyle>(
        &self,
        text: &str,
        style: &S,
    ) -> Result<(u32, u32), DrawingErrorKind<Infallible>> {
        let size = style.size() as f32;
        Ok((text_width(text, size, REGULAR, Face::Sans) as u32, size as u32))
    }
}

/// Clips a line at a rectangle. A line that leaves the rectangle and comes back becomes several
/// pieces.
fn clip_line(points: &[(f32, f32)], clip: Bounds) -> Vec<Seg> {
    let mut segs = Vec::with_capacity(points.len());
    let mut previous_end = None;
    for pair in points.windows(2) {
        let Some([start, end]) = clip_segment(pair[0], pair[1], clip) else {
            previous_end = None;
            continue;
        };
        if previous_end != Some(start) {
            let (x, y) = start;
            segs.push(Seg::Move(x, y));
        }
        let (x, y) = end;
        segs.push(Seg::Line(x, y));
        previous_end = Some(end);
    }
    segs
}

/// The ends of the part of a straight line that lies in a rectangle, by Liang and Barsky's method.
fn clip_segment(
    (x0, y0): (f32, f32),
    (x1, y1): (f32, f32),
    clip: Bounds,
) -> Option<[(f32, f32); 2]> {
    let dx = x1 - x0;
    let dy = y1 - y0;

    // For each edge: how far the line moves outwards, and how far inside that edge it starts.
    let edges = [
        (-dx, x0 - clip.left),
        (dx, clip.right - x0),
        (-dy, y0 - clip.top),
        (dy, clip.bottom - y0),
    ];
    // The shares of the line's length at which it enters and leaves the rectangle.
    let mut enter = 0.0f32;
    let mut leave = 1.0f32;
    for (outwards, depth) in edges {
        if outwards == 0.0 {
            // The line is parallel to this edge.
            if depth < 0.0 {
                return None;
            }
        } else if outwards < 0.0 {
            enter = enter.max(depth / outwards);
        } else {
            leave = leave.min(depth / outwards);
        }
    }
    if enter > leave {
        return None;
    }

    // Rounding errors must not put a new end outside of the rectangle.
    let point_at = |share: f32| {
        let x = (x0 + dx * share).max(clip.left).min(clip.right);
        let y = (y0 + dy * share).max(clip.top).min(clip.bottom);
        (x, y)
    };
    let start = if enter > 0.0 { point_at(enter) } else { (x0, y0) };
    let end = if leave < 1.0 { point_at(leave) } else { (x1, y1) };
    Some([start, end])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_is_cut_where_it_leaves_the_rectangle() {
        let clip = Bounds::of_size(10.0, 10.0);
        // The line enters from the left, leaves at the bottom, and comes back from there.
        let line = [(-5.0, 5.0), (5.0, 5.0), (5.0, 15.0), (8.0, 15.0), (8.0, 5.0)];
        let expected = [
            Seg::Move(0.0, 5.0),
            Seg::Line(5.0, 5.0),
            Seg::Line(5.0, 10.0),
            Seg::Move(8.0, 10.0),
            Seg::Line(8.0, 5.0),
        ];
        assert_eq!(clip_line(&line, clip), expected);
        assert!(clip_line(&[(20.0, 20.0), (30.0, 30.0)], clip).is_empty());
    }
}
