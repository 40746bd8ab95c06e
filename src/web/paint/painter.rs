//! Paints scenes on two stacked canvases: the scene's static `base` layer on the lower one, and its
//! moving `live` layer on the upper one.
//!
//! Painting happens sixty times a second, so a layer is repainted only if it has changed, and only
//! where it has. A worker has just one visible canvas. There the base layer is painted off screen
//! and copied below the live layer.

use super::brush::{Brush, Inks, Pen};
use super::cloud::draw_cloud;
use super::cover::Cover;
use super::surface::Surface;
use draw::change::{Area, size};
use draw::scene::{Layer, Scene, Token};
use draw::sheet::Sheet;
use draw::theme::Theme;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, OffscreenCanvas};

/// The maximum pixel ratio. A higher resolution costs more and looks the same.
const MAX_PIXEL_RATIO: f64 = 2.0;

/// If more than this share of a picture has changed, painting all of it costs less.
const REPAINT_ALL_FROM: f32 = 0.4;

pub struct Painter {
    base: Surface,
    live: Surface,
    /// Whether only the upper canvas is visible, as in a worker.
    one_canvas: bool,
    /// The base layer of the previous scene.
    last_base_layer: Rc<Layer>,
    inks: Inks,
    /// `None` before the first scene.
    format: Option<Format>,
    /// The buffer for point clouds, which is kept to save an allocation in each frame.
    pixels: Vec<u8>,
}

/// The properties of a picture whose change requires a full repaint.
#[derive(Clone, Copy, PartialEq)]
struct Format {
    /// Width and height in CSS pixels.
    size: (f32, f32),
    dpr: f64,
    theme: Theme,
}

impl Painter {
    /// `None` if the browser gives no 2D context.
    pub fn new(base: HtmlCanvasElement, live: HtmlCanvasElement) -> Option<Painter> {
        let base = Surface::buffered(&base).or_else(|| Surface::new(base))?;
        Some(Painter::with_surfaces(base, Surface::new(live)?))
    }

    /// Creates a painter for a single canvas that was transferred to a worker. The
    /// `OffscreenCanvas` is cast to an ordinary canvas, which has the same methods.
    pub fn offscreen(canvas: OffscreenCanvas) -> Option<Painter> {
        let base = Surface::new(OffscreenCanvas::new(1, 1).ok()?.unchecked_into())?;
        let live = Surface::new(canvas.unchecked_into())?;
        Some(Painter { one_canvas: true, ..Painter::with_surfaces(base, live) })
    }

    fn with_surfaces(base: Surface, live: Surface) -> Painter {
        Painter {
            base,
            live,
            one_canvas: false,
            last_base_layer: Rc::default(),
            inks: Inks::default(),
            format: None,
            pixels: Vec::new(),
        }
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
        let dpr = if dpr.is_finite() { dpr.clamp(0.5, MAX_PIXEL_RATIO) } else { 1.0 };
        let is_new_format = self.adopt_format(scene, theme, dpr);
        let has_painted_base = self.paint_base(scene, dpr, is_new_format);

        // On a shared canvas, a new base layer only appears when the live layer is painted in full.
        let repaint_all = is_new_format || (has_painted_base && self.one_canvas);
        let under = self.one_canvas.then_some(&self.base.canvas);
        if let Some(areas) = areas
            && is_small_change(areas, scene)
            && !repaint_all
            && !self.live.restored.get()
        {
            self.live.paint_areas(&scene.live, areas, dpr, &mut self.inks, under);
        } else if self.live.needs_painting(&scene.live, repaint_all)
            || (repaint_all && self.one_canvas)
        {
            self.live.paint(&scene.live, scene, dpr, &mut self.inks, &mut self.pixels, under);
        }
    }

    /// Adapts the colours and the canvases to a scene. Returns whether anything had to change.
    fn adopt_format(&mut self, scene: &Scene, theme: Theme, dpr: f64) -> bool {
        let format = Format { size: (scene.width, scene.height), dpr, theme };
        let previous = self.format.replace(format);

        if previous.is_none_or(|previous| previous.theme != theme) {
            self.inks = Inks::new(theme);
            // The same colour token maps to a different colour in the new theme, so reset the
            // cached state of both contexts.
            self.base.pen = Pen::default();
            self.live.pen = Pen::default();
        }
        if previous.is_none_or(|previous| previous.size != format.size || previous.dpr != dpr) {
            self.base.resize(scene, dpr);
            self.live.resize(scene, dpr);
        }
        previous != Some(format)
    }

    /// Paints the base layer if needed, and returns whether it was painted.
    fn paint_base(&mut self, scene: &Scene, dpr: f64, repaint_all: bool) -> bool {
        // Most scenes have an empty base layer with the revision 0, which means “unknown”. Such
        // layers are compared by content, because painting one would repaint the whole picture.
        let is_unchanged = scene.base.revision == 0
            && scene.base == self.last_base_layer
            && !self.base.restored.get();
        self.last_base_layer = scene.base.clone();

        let is_outdated =
            (repaint_all || !is_unchanged) && self.base.needs_painting(&scene.base, repaint_all);
        // An empty base layer need not be painted, because the card behind the canvas has the same
        // colour. But on a shared canvas it must be, because copying it is what clears that canvas.
        let is_needed_for_clearing = repaint_all && self.one_canvas;
        if !is_outdated && !is_needed_for_clearing {
            return false;
        }

        self.base.paint(&scene.base, scene, dpr, &mut self.inks, &mut self.pixels, None);
        self.base.fill_background(scene, &mut self.inks);
        self.base.show();
        true
    }

    /// Flushes the browser's queued drawing commands, for benchmarks.
    pub fn settle(&self) {
        let _ = self.live.context.get_image_data(0.0, 0.0, 1.0, 1.0);
    }
}

fn is_small_change(areas: &[Area], scene: &Scene) -> bool {
    let changed: f32 = areas.iter().map(|area| size(*area)).sum();
    changed < scene.width * scene.height * REPAINT_ALL_FROM
}

/// Paints all pictures of an exported sheet on a single canvas, which must have the size of the
/// sheet.
pub fn draw(context: &CanvasRenderingContext2d, sheet: &Sheet, theme: Theme) {
    let mut inks = Inks::new(theme);
    let scale = f64::from(sheet.scale);
    let _ = context.reset_transform();
    context.set_text_baseline("alphabetic");
    context.set_line_join("round");
    context.set_fill_style_str(inks.css(Token::Card.into()));
    context.fill_rect(0.0, 0.0, sheet.width.into(), sheet.height.into());

    for part in &sheet.parts {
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
