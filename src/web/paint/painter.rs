//! Paints scenes on two stacked canvases: static content on the lower one, moving content on the
//! upper one.
//!
//! Painting happens sixty times a second, so the painter minimises canvas calls. It paints only
//! changes, skips redundant property updates, and formats each colour once per theme. It also
//! batches bands and dots into one path, and draws point clouds as one pixel buffer.

use std::cell::Cell;
use std::f64::consts::{PI, TAU};
use std::rc::Rc;

use gloo_events::EventListener;
use js_sys::Math;
use wasm_bindgen::{Clamped, JsCast, JsValue};
use web_sys::{
    CanvasRenderingContext2d, EventTarget, HtmlCanvasElement, ImageBitmapRenderingContext,
    ImageData, OffscreenCanvas,
};

use super::cover::Cover;
use crate::web::dom::browser;
use draw::change::{Area, meet, painted, size};
use draw::scene::{Anchor, Cloud, Face, Ink, Layer, Scene, Seg, Shape, Stroke, Token};
use draw::sheet::Sheet as Paper;
use draw::svg::font_stack;
use draw::theme::Theme;
use sim::decimal::fixed;

/// The maximum pixel ratio for point clouds. A higher resolution costs more and looks the same.
const MAX_CLOUD_RATIO: f64 = 2.0;

/// If more than this share of a picture has changed, it is painted in full.
const REPAINT_ALL_FROM: f32 = 0.4;

pub struct Painter {
    base: Sheet,
    live: Sheet,
    /// Whether both layers are painted on the upper canvas, as in a worker.
    one_canvas: bool,
    /// The lower layer of the current picture.
    backdrop: Rc<Layer>,
    inks: Inks,
    /// Size in CSS pixels, pixel ratio and theme of the current picture.
    shown: Option<(f32, f32, f64, Theme)>,
    pixels: Vec<u8>,
}

/// One canvas and its state.
struct Sheet {
    canvas: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
    /// The off-screen canvas to paint on, and the context that presents it. `None` if painting goes
    /// directly to `canvas`.
    back_buffer: Option<(OffscreenCanvas, ImageBitmapRenderingContext)>,
    pen: Pen,
    /// Whether this canvas has never been painted. Browsers skip compositing such a canvas, so it
    /// is left untouched while its layer is empty.
    blank: bool,
    /// The revision of the layer that was painted last. `None`: the layer has to be painted in
    /// full.
    revision: Option<u64>,
    /// Set when the browser has restored a lost drawing context. The canvas is empty then.
    restored: Rc<Cell<bool>>,
    _listener: EventListener,
}

impl Painter {
    /// `None` if the browser gives no 2D context.
    pub fn new(base: HtmlCanvasElement, live: HtmlCanvasElement) -> Option<Painter> {
        Painter::with_base(Sheet::buffered(&base).or_else(|| Sheet::new(base))?, live, false)
    }

    /// Creates a painter for a single canvas that was transferred to a worker. The
    /// `OffscreenCanvas` is cast to an ordinary canvas, which has the same methods.
    pub fn offscreen(paper: OffscreenCanvas) -> Option<Painter> {
        let back_buffer = OffscreenCanvas::new(1, 1).ok()?;
        Painter::with_base(Sheet::new(back_buffer.unchecked_into())?, paper.unchecked_into(), true)
    }

    fn with_base(base: Sheet, live: HtmlCanvasElement, one_canvas: bool) -> Option<Painter> {
        let live = Sheet::new(live)?;
        Some(Painter {
            base,
            live,
            one_canvas,
            backdrop: Rc::default(),
            inks: Inks::default(),
            shown: None,
            pixels: Vec::new(),
        })
    }

    /// Creates a canvas over this picture, on which a worker can paint.
    pub fn cover(&self) -> Option<(Cover, OffscreenCanvas)> {
        Cover::new(&self.live.canvas)
    }

    /// Paints a scene. `dpr` is the pixel ratio. Does nothing while the drawing contexts are lost.
    pub fn paint(&mut self, scene: &Scene, theme: Theme, dpr: f64) {
        self.paint_in(scene, theme, dpr, None);
    }

    /// Like `paint`, for a scene in which only the moving layer has changed since the last one, and
    /// only within `areas`.
    pub fn paint_in(&mut self, scene: &Scene, theme: Theme, dpr: f64, areas: Option<&[Area]>) {
        let dpr = if dpr.is_finite() { dpr.clamp(0.5, MAX_CLOUD_RATIO) } else { 1.0 };
        let shown = (scene.width, scene.height, dpr, theme);
        let repaint_all = self.shown != Some(shown);
        if self.shown.is_none_or(|s| s.3 != theme) {
            self.inks = Inks::new(theme);
            // The same colour token maps to a different colour in the new theme, so reset the
            // cached state of both contexts.
            self.base.pen = Pen::default();
            self.live.pen = Pen::default();
        }
        if self.shown.is_none_or(|s| (s.0, s.1, s.2) != (scene.width, scene.height, dpr)) {
            self.base.resize(scene, dpr);
            self.live.resize(scene, dpr);
        }
        self.shown = Some(shown);
        let inks = &mut self.inks;
        let pixels = &mut self.pixels;
        // Most scenes have an empty lower layer without a revision. Painting it again would repaint
        // the whole picture.
        let is_as_before =
            scene.base.revision == 0 && scene.base == self.backdrop && !self.base.restored.get();
        self.backdrop = scene.base.clone();
        // An empty lower layer need not be painted, because the card behind the canvas has the same
        // colour. But if both layers share a canvas, the lower one must be painted, because copying
        // it is what clears the canvas.
        let below = ((repaint_all || !is_as_before) && self.base.begin(&scene.base, repaint_all))
            || (repaint_all && self.one_canvas);
        if below {
            self.base.paint(&scene.base, scene, dpr, inks, pixels, None);
            self.base.fill_background(scene, inks);
            self.base.show();
        }
        let under = self.one_canvas.then_some(&self.base.canvas);
        let repaint_all = repaint_all || (below && self.one_canvas);
        // If most of the picture has changed, painting all of it costs less.
        let all = scene.width * scene.height;
        match areas.filter(|areas| {
            areas.iter().map(|area| size(*area)).sum::<f32>() < all * REPAINT_ALL_FROM
        }) {
            Some(areas) if !repaint_all && !self.live.restored.get() => {
                self.live.paint_areas(&scene.live, areas, dpr, inks, under);
            }
            _ if self.live.begin(&scene.live, repaint_all) || (repaint_all && self.one_canvas) => {
                self.live.paint(&scene.live, scene, dpr, inks, pixels, under);
            }
            _ => {}
        }
    }

    /// Flushes the browser's queued drawing commands, for benchmarks.
    pub fn settle(&self) {
        let _ = self.live.context.get_image_data(0.0, 0.0, 1.0, 1.0);
    }
}

impl Sheet {
    fn new(canvas: HtmlCanvasElement) -> Option<Sheet> {
        let context = canvas.get_context("2d").ok()??.unchecked_into::<CanvasRenderingContext2d>();
        Some(Sheet::with_context(canvas, context, None))
    }

    /// Creates a double-buffered canvas. Unlike an ordinary canvas, it is not composited again
    /// whenever anything on the page moves. `None` if the browser lacks support.
    fn buffered(canvas: &HtmlCanvasElement) -> Option<Sheet> {
        let back_buffer = OffscreenCanvas::new(1, 1).ok()?;
        // The cast works because off-screen and ordinary 2D contexts have the same methods.
        let context =
            back_buffer.get_context("2d").ok()??.unchecked_into::<CanvasRenderingContext2d>();
        let shown = canvas
            .get_context("bitmaprenderer")
            .ok()??
            .unchecked_into::<ImageBitmapRenderingContext>();
        Some(Sheet::with_context(canvas.clone(), context, Some((back_buffer, shown))))
    }

    fn with_context(
        canvas: HtmlCanvasElement,
        context: CanvasRenderingContext2d,
        back_buffer: Option<(OffscreenCanvas, ImageBitmapRenderingContext)>,
    ) -> Sheet {
        let restored = Rc::new(Cell::new(false));
        let flag = restored.clone();
        let target: &EventTarget =
            back_buffer.as_ref().map_or(&canvas, |back_buffer| &back_buffer.0);
        let _listener = EventListener::new(target, "contextrestored", move |_| {
            flag.set(true);
            // The restored canvas is empty and a paused run paints no frames, so force a full
            // repaint.
            browser::resized();
        });
        Sheet {
            canvas,
            context,
            back_buffer,
            pen: Pen::default(),
            blank: true,
            revision: None,
            restored,
            _listener,
        }
    }

    /// Sets the size of the canvas. This empties the canvas and resets its properties, even if the
    /// size is the same.
    fn resize(&mut self, scene: &Scene, dpr: f64) {
        let width = device_pixels(scene.width, dpr);
        let height = device_pixels(scene.height, dpr);
        self.canvas.set_width(width);
        self.canvas.set_height(height);
        if let Some((back_buffer, _)) = &self.back_buffer {
            back_buffer.set_width(width);
            back_buffer.set_height(height);
        }
        self.set_properties(dpr);
    }

    /// Sets those properties of the drawing context that are the same for all shapes.
    fn set_properties(&mut self, dpr: f64) {
        let _ = self.context.set_transform(dpr, 0.0, 0.0, dpr, 0.0, 0.0);
        self.context.set_text_baseline("alphabetic");
        self.context.set_line_join("round");
        self.pen = Pen::default();
        self.revision = None;
    }

    /// Whether the layer has to be painted.
    fn begin(&mut self, layer: &Layer, repaint_all: bool) -> bool {
        let same = layer.revision != 0 && self.revision == Some(layer.revision);
        let empty = self.blank
            && layer.items.is_empty()
            && layer.cloud.is_none()
            && self.back_buffer.is_none();
        (!same || repaint_all || self.restored.get()) && !empty
    }

    /// Paints a layer in full. `under` is a finished picture that is copied below the layer.
    fn paint(
        &mut self,
        layer: &Layer,
        scene: &Scene,
        dpr: f64,
        inks: &mut Inks,
        pixels: &mut Vec<u8>,
        under: Option<&HtmlCanvasElement>,
    ) {
        if self.restored.take() {
            self.set_properties(dpr);
        }
        self.revision = Some(layer.revision);
        self.blank = false;
        match &layer.cloud {
            _ if under.is_some() => {
                self.wipe((0.0, 0.0, scene.width.into(), scene.height.into()), dpr, under);
                layer
                    .cloud
                    .iter()
                    .for_each(|cloud| draw_cloud(&self.context, cloud, scene, dpr, inks.theme));
            }
            // `put_image_data` overwrites every pixel, so the canvas needs no clearing.
            Some(cloud) => {
                let width = device_pixels(scene.width, dpr);
                let height = device_pixels(scene.height, dpr);
                rasterize(cloud, width, height, dpr, inks.theme, pixels);
                let data =
                    ImageData::new_with_u8_clamped_array_and_sh(Clamped(pixels), width, height);
                if let Ok(data) = data {
                    let _ = self.context.put_image_data(&data, 0.0, 0.0);
                }
            }
            None => self.wipe((0.0, 0.0, scene.width.into(), scene.height.into()), dpr, None),
        }
        let mut brush = Brush { context: &self.context, pen: &mut self.pen, inks };
        for item in &layer.items {
            brush.shape(&item.shape);
        }
    }

    /// Clears an area of the canvas and copies the same area of `under` into it.
    fn wipe(
        &self,
        (x, y, w, h): (f64, f64, f64, f64),
        dpr: f64,
        under: Option<&HtmlCanvasElement>,
    ) {
        let Some(under) = under else { return self.context.clear_rect(x, y, w, h) };
        // Reset the transform to copy `under` in device pixels, unscaled.
        let _ = self.context.set_transform(1.0, 0.0, 0.0, 1.0, 0.0, 0.0);
        let _ = self.context.draw_image_with_html_canvas_element(under, 0.0, 0.0);
        let _ = self.context.set_transform(dpr, 0.0, 0.0, dpr, 0.0, 0.0);
    }

    /// Paints only within `areas`, which are rounded to whole pixels.
    fn paint_areas(
        &mut self,
        layer: &Layer,
        areas: &[Area],
        dpr: f64,
        inks: &mut Inks,
        under: Option<&HtmlCanvasElement>,
    ) {
        self.revision = Some(layer.revision);
        let bounds: Vec<Area> = match areas {
            [] => return,
            _ => layer.items.iter().map(|item| painted(&item.shape)).collect(),
        };
        self.blank = false;
        for area in areas {
            let pixel = |v: f64| v / dpr;
            let x = pixel((f64::from(area.0) * dpr).floor());
            let y = pixel((f64::from(area.1) * dpr).floor());
            let right = pixel((f64::from(area.2) * dpr).ceil());
            let bottom = pixel((f64::from(area.3) * dpr).ceil());
            let whole = (x as f32, y as f32, right as f32, bottom as f32);
            self.context.save();
            self.context.begin_path();
            self.context.rect(x, y, right - x, bottom - y);
            self.context.clip();
            self.wipe((x, y, right - x, bottom - y), dpr, under);
            let mut pen = self.pen.clone();
            let mut brush = Brush { context: &self.context, pen: &mut pen, inks };
            for (item, bounds) in layer.items.iter().zip(&bounds) {
                if meet(*bounds, whole) {
                    brush.shape(&item.shape);
                }
            }
            // `restore` removes the clip. It also reverts the colours and other properties cached
            // in `self.pen`.
            self.context.restore();
        }
    }

    /// Shows the picture that was painted off screen.
    fn show(&mut self) {
        let Some((back_buffer, shown)) = &self.back_buffer else { return };
        if let Ok(bitmap) = back_buffer.transfer_to_image_bitmap() {
            shown.transfer_from_image_bitmap(&bitmap);
        }
    }

    /// Fills the background behind the finished picture. This comes last, because a pixel buffer
    /// would have erased a background that was painted before.
    fn fill_background(&mut self, scene: &Scene, inks: &mut Inks) {
        let _ = self.context.set_global_composite_operation("destination-over");
        let mut brush = Brush { context: &self.context, pen: &mut self.pen, inks };
        brush.fill(Token::Card.into());
        self.context.fill_rect(0.0, 0.0, scene.width.into(), scene.height.into());
        let _ = self.context.set_global_composite_operation("source-over");
    }
}

/// Paints all pictures of an exported sheet on a single canvas, which must have the size of the
/// sheet.
pub fn draw(context: &CanvasRenderingContext2d, paper: &Paper, theme: Theme) {
    let mut inks = Inks::new(theme);
    let scale = f64::from(paper.scale);
    let _ = context.reset_transform();
    context.set_text_baseline("alphabetic");
    context.set_line_join("round");
    context.set_fill_style_str(inks.css(Token::Card.into()));
    context.fill_rect(0.0, 0.0, paper.width.into(), paper.height.into());
    for part in &paper.parts {
        let x = f64::from(part.x) * scale;
        let y = f64::from(part.y) * scale;
        context.save();
        let _ = context.set_transform(scale, 0.0, 0.0, scale, x, y);
        context.begin_path();
        context.rect(0.0, 0.0, part.scene.width.into(), part.scene.height.into());
        context.clip();
        let mut pen = Pen::default();
        for layer in [&*part.scene.base, &part.scene.live] {
            if let Some(cloud) = &layer.cloud {
                draw_cloud(context, cloud, &part.scene, scale, theme);
            }
            let mut brush = Brush { context, pen: &mut pen, inks: &mut inks };
            for item in &layer.items {
                brush.shape(&item.shape);
            }
        }
        context.restore();
    }
}

/// Draws a cloud of points. This needs a second canvas, because a pixel buffer would replace
/// everything below the cloud.
fn draw_cloud(
    context: &CanvasRenderingContext2d,
    cloud: &Cloud,
    scene: &Scene,
    scale: f64,
    theme: Theme,
) {
    let width = device_pixels(scene.width, scale);
    let height = device_pixels(scene.height, scale);
    let mut pixels = Vec::new();
    rasterize(cloud, width, height, scale, theme, &mut pixels);
    let Ok(back_buffer) = OffscreenCanvas::new(width, height) else { return };
    let painted = || {
        let own = back_buffer.get_context("2d").ok()??.unchecked_into::<CanvasRenderingContext2d>();
        let data =
            ImageData::new_with_u8_clamped_array_and_sh(Clamped(&pixels), width, height).ok()?;
        own.put_image_data(&data, 0.0, 0.0).ok()?;
        // An `OffscreenCanvas` is passed as an ordinary canvas here, because the browser's function
        // takes both.
        let back_buffer = back_buffer.unchecked_ref::<HtmlCanvasElement>();
        let w = f64::from(scene.width);
        let h = f64::from(scene.height);
        context.draw_image_with_html_canvas_element_and_dw_and_dh(back_buffer, 0.0, 0.0, w, h).ok()
    };
    let _ = painted();
    // A film makes one such canvas for each frame, so its pixels must not wait for garbage
    // collection.
    back_buffer.set_width(0);
}

/// Converts a length from CSS pixels to device pixels.
fn device_pixels(px: f32, dpr: f64) -> u32 {
    // Some browsers refuse very large canvases, and image data needs at least one pixel.
    (f64::from(px) * dpr).round().clamp(1.0, 8192.0) as u32
}

/// Rasterises a point cloud. Each point is a square of whole pixels; where two overlap, the more
/// opaque one wins.
fn rasterize(cloud: &Cloud, width: u32, height: u32, dpr: f64, theme: Theme, pixels: &mut Vec<u8>) {
    let width = width as usize;
    let height = height as usize;
    pixels.clear();
    pixels.resize(width * height * 4, 0);
    let palette: Vec<[u8; 4]> = cloud
        .inks
        .iter()
        .map(|ink| {
            let [r, g, b] = theme.rgb(ink.token);
            [r, g, b, ink.alpha]
        })
        .collect();
    let side = (f64::from(cloud.size) * dpr).round().clamp(1.0, 64.0) as i32;
    let scale = dpr as f32;
    let half = side as f32 / 2.0;
    for (point, ink) in cloud.xy.chunks_exact(2).zip(cloud.ink.iter()) {
        let Some(colour) = palette.get(usize::from(*ink)) else { continue };
        // Distant points are clamped and NaN becomes 0, so no index is out of bounds. `floor` is
        // used because it is a single wasm instruction, while `round` is a function call.
        let left = ((point[0] * scale - half + 0.5).floor() as i32).clamp(-100_000, 100_000);
        let top = ((point[1] * scale - half + 0.5).floor() as i32).clamp(-100_000, 100_000);
        let from_x = left.max(0) as usize;
        let to_x = ((left + side).max(0) as usize).min(width);
        let from_y = top.max(0) as usize;
        let to_y = ((top + side).max(0) as usize).min(height);
        if from_x >= to_x {
            continue;
        }
        for y in from_y..to_y {
            let row = (y * width + from_x) * 4..(y * width + to_x) * 4;
            let Some(row) = pixels.get_mut(row) else { continue };
            for pixel in row.chunks_exact_mut(4) {
                if let [r, g, b, a] = pixel
                    && *a <= colour[3]
                {
                    [*r, *g, *b, *a] = *colour;
                }
            }
        }
    }
}

/// The colours of a theme as CSS text. Each is formatted once.
#[derive(Default)]
struct Inks {
    theme: Theme,
    formatted: Vec<Option<Box<str>>>,
}

impl Inks {
    fn new(theme: Theme) -> Inks {
        Inks { theme, formatted: Vec::new() }
    }

    fn css(&mut self, ink: Ink) -> &str {
        if self.formatted.is_empty() {
            self.formatted.resize(Token::COUNT * 256, None);
        }
        let theme = self.theme;
        let index = ink.token as usize * 256 + usize::from(ink.alpha);
        match self.formatted.get_mut(index) {
            Some(slot) => slot.get_or_insert_with(|| theme.css(ink).into()),
            None => "",
        }
    }
}

/// A cache of a canvas context's current properties. A field is `None` if its value is unknown.
#[derive(Clone, Default)]
struct Pen {
    fill: Option<Ink>,
    stroke: Option<Ink>,
    width: Option<f32>,
    dash: Option<(f32, f32)>,
    font: Option<(f32, u16, Face)>,
    anchor: Option<Anchor>,
}

/// Draws shapes and sets only those properties of the context that change.
struct Brush<'a> {
    context: &'a CanvasRenderingContext2d,
    pen: &'a mut Pen,
    inks: &'a mut Inks,
}

impl Brush<'_> {
    fn fill(&mut self, ink: Ink) {
        if self.pen.fill != Some(ink) {
            self.pen.fill = Some(ink);
            self.context.set_fill_style_str(self.inks.css(ink));
        }
    }

    fn stroke(&mut self, stroke: Stroke) {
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

    fn finish(&mut self, fill: Option<Ink>, stroke: Option<Stroke>) {
        if let Some(ink) = fill {
            self.fill(ink);
            self.context.fill();
        }
        if let Some(stroke) = stroke {
            self.stroke(stroke);
            self.context.stroke();
        }
    }

    fn shape(&mut self, shape: &Shape) {
        let c = self.context;
        match shape {
            // Shapes without fill and stroke are invisible. They only mark an area for the pointer.
            Shape::Circle { fill: None, stroke: None, .. }
            | Shape::Rect { fill: None, stroke: None, .. }
            | Shape::Path { fill: None, stroke: None, .. } => {}
            Shape::Line { x1, y1, x2, y2, stroke } => {
                c.begin_path();
                c.move_to((*x1).into(), (*y1).into());
                c.line_to((*x2).into(), (*y2).into());
                self.finish(None, Some(*stroke));
            }
            Shape::Circle { x, y, r, fill, stroke } => {
                c.begin_path();
                let _ = c.arc((*x).into(), (*y).into(), r.max(0.0).into(), 0.0, TAU);
                self.finish(*fill, *stroke);
            }
            Shape::Rect { x, y, w, h, r, fill: Some(ink), stroke: None } if *r <= 0.0 => {
                self.fill(*ink);
                c.fill_rect((*x).into(), (*y).into(), (*w).into(), (*h).into());
            }
            Shape::Rect { x, y, w, h, r, fill, stroke } => {
                c.begin_path();
                self.rounded((*x).into(), (*y).into(), (*w).into(), (*h).into(), (*r).into());
                self.finish(*fill, *stroke);
            }
            Shape::Path { segs, fill, stroke } => {
                c.begin_path();
                self.segs(segs);
                self.finish(*fill, *stroke);
            }
            Shape::Arcs { x, y, inner, outer, spans, fill } => {
                c.begin_path();
                for &(from, to) in spans.iter() {
                    self.band(
                        ((*x).into(), (*y).into()),
                        (*inner).into(),
                        (*outer).into(),
                        from,
                        to,
                    );
                }
                self.finish(Some(*fill), None);
            }
            Shape::Dots { at, r, fill } => {
                c.begin_path();
                let r = f64::from(r.max(0.0));
                for &(x, y) in at.iter() {
                    let x = f64::from(x);
                    let y = f64::from(y);
                    c.move_to(x + r, y);
                    let _ = c.arc(x, y, r, 0.0, TAU);
                }
                self.finish(Some(*fill), None);
            }
            Shape::Text { size: 0.0, .. } => {}
            Shape::Text { x, y, size, weight, face, anchor, fill, text } => {
                self.font((*size, *weight, *face));
                if self.pen.anchor != Some(*anchor) {
                    self.pen.anchor = Some(*anchor);
                    c.set_text_align(match anchor {
                        Anchor::Start => "left",
                        Anchor::Middle => "center",
                        Anchor::End => "right",
                    });
                }
                self.fill(*fill);
                let _ = c.fill_text(text, (*x).into(), (*y).into());
            }
        }
    }

    fn font(&mut self, font: (f32, u16, Face)) {
        if self.pen.font != Some(font) {
            self.pen.font = Some(font);
            let (size, weight, face) = font;
            self.context.set_font(&format!(
                "{weight} {}px {}",
                fixed(size.into(), 2),
                font_stack(face)
            ));
        }
    }

    fn rounded(&self, x: f64, y: f64, w: f64, h: f64, r: f64) {
        let c = self.context;
        let r = r.min(w / 2.0).min(h / 2.0);
        if r <= 0.0 {
            return c.rect(x, y, w, h);
        }
        let right = x + w;
        let bottom = y + h;
        c.move_to(x + r, y);
        let _ = c.arc_to(right, y, right, bottom, r);
        let _ = c.arc_to(right, bottom, x, bottom, r);
        let _ = c.arc_to(x, bottom, x, y, r);
        let _ = c.arc_to(x, y, right, y, r);
        c.close_path();
    }

    fn segs(&self, segs: &[Seg]) {
        let c = self.context;
        for seg in segs {
            match *seg {
                Seg::Move(x, y) => c.move_to(x.into(), y.into()),
                Seg::Line(x, y) => c.line_to(x.into(), y.into()),
                Seg::Cubic(a, b, d, e, x, y) => {
                    c.bezier_curve_to(a.into(), b.into(), d.into(), e.into(), x.into(), y.into());
                }
                Seg::Close => c.close_path(),
            }
        }
    }

    /// Adds a part of a ring to the path. A canvas counts angles from the right, a scene from the
    /// top.
    fn band(&self, (x, y): (f64, f64), inner: f64, outer: f64, from: f32, to: f32) {
        let to = if to < from { to + 1.0 } else { to };
        let turn = f64::from(to - from).min(1.0);
        if turn.is_nan() || turn <= 0.0 {
            return;
        }
        let c = self.context;
        // Browsers may round sine and cosine differently. Here that is harmless: the result is only
        // seen, never compared.
        let at = |r: f64, angle: f64| c.move_to(x + r * Math::cos(angle), y + r * Math::sin(angle));
        let from = f64::from(from) * TAU - PI / 2.0;
        let to = from + turn * TAU;
        at(outer, from);
        let _ = c.arc(x, y, outer.max(0.0), from, to);
        if turn >= 0.9999 {
            at(inner, to);
        }
        let _ = c.arc_with_anticlockwise(x, y, inner.max(0.0), to, from, true);
        c.close_path();
    }
}
