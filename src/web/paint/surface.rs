//! One of the two canvases of a `Painter`. It paints one layer of a scene, in full or only in the
//! areas that have changed. `dpr` is always the number of device pixels per CSS pixel.

use super::brush::{Brush, Inks, Pen};
use super::cloud::{device_pixels, draw_cloud, rasterize};
use crate::web::dom::browser;
use draw::change::{Area, meet, painted};
use draw::scene::{Layer, Scene, Token};
use gloo_events::EventListener;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::{Clamped, JsCast};
use web_sys::{
    CanvasRenderingContext2d, EventTarget, HtmlCanvasElement, ImageBitmapRenderingContext,
    ImageData, OffscreenCanvas,
};

/// One canvas and its state.
pub struct Surface {
    pub canvas: HtmlCanvasElement,
    pub context: CanvasRenderingContext2d,
    /// The off-screen canvas to paint on, and the context that presents it. `None` if painting goes
    /// directly to `canvas`.
    back_buffer: Option<(OffscreenCanvas, ImageBitmapRenderingContext)>,
    pub pen: Pen,
    /// Whether this canvas has never been painted. Browsers skip compositing such a canvas, so it
    /// is left untouched while its layer is empty.
    blank: bool,
    /// The revision of the layer that was painted last. `None`: the layer has to be painted in
    /// full.
    revision: Option<u64>,
    /// Set when the browser has restored a lost drawing context. The canvas is empty then.
    pub restored: Rc<Cell<bool>>,
    _listener: EventListener,
}

impl Surface {
    pub fn new(canvas: HtmlCanvasElement) -> Option<Surface> {
        let context = canvas.get_context("2d").ok()??.unchecked_into::<CanvasRenderingContext2d>();
        Some(Surface::with_context(canvas, context, None))
    }

    /// Creates a double-buffered canvas. Unlike an ordinary canvas, it is not composited again
    /// whenever anything on the page moves. `None` if the browser lacks support.
    pub fn buffered(canvas: &HtmlCanvasElement) -> Option<Surface> {
        let back_buffer = OffscreenCanvas::new(1, 1).ok()?;
        // The cast works because off-screen and ordinary 2D contexts have the same methods.
        let context =
            back_buffer.get_context("2d").ok()??.unchecked_into::<CanvasRenderingContext2d>();
        let shown = canvas
            .get_context("bitmaprenderer")
            .ok()??
            .unchecked_into::<ImageBitmapRenderingContext>();
        Some(Surface::with_context(canvas.clone(), context, Some((back_buffer, shown))))
    }

    fn with_context(
        canvas: HtmlCanvasElement,
        context: CanvasRenderingContext2d,
        back_buffer: Option<(OffscreenCanvas, ImageBitmapRenderingContext)>,
    ) -> Surface {
        let restored = Rc::new(Cell::new(false));
        let flag = restored.clone();
        let target: &EventTarget = back_buffer.as_ref().map_or(&canvas, |(offscreen, _)| offscreen);
        let _listener = EventListener::new(target, "contextrestored", move |_| {
            flag.set(true);
            // The restored canvas is empty and a paused run paints no frames, so force a full
            // repaint.
            browser::resized();
        });
        Surface {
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
    pub fn resize(&mut self, scene: &Scene, dpr: f64) {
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

    pub fn needs_painting(&self, layer: &Layer, repaint_all: bool) -> bool {
        let is_empty = layer.items.is_empty() && layer.cloud.is_none();
        if is_empty && self.blank && self.back_buffer.is_none() {
            return false;
        }
        // The revision 0 means that it is unknown whether the layer has changed.
        let is_up_to_date = layer.revision != 0 && self.revision == Some(layer.revision);
        !is_up_to_date || repaint_all || self.restored.get()
    }

    /// Paints a layer in full. `under` is a finished picture that is copied below the layer.
    pub fn paint(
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
        if let Some(cloud) = &layer.cloud
            && under.is_none()
        {
            // `put_image_data` overwrites every pixel, so the canvas needs no clearing.
            let width = device_pixels(scene.width, dpr);
            let height = device_pixels(scene.height, dpr);
            rasterize(cloud, width, height, dpr, inks.theme, pixels);
            let data = ImageData::new_with_u8_clamped_array_and_sh(Clamped(pixels), width, height);
            if let Ok(data) = data {
                let _ = self.context.put_image_data(&data, 0.0, 0.0);
            }
        } else {
            self.wipe((0.0, 0.0, scene.width.into(), scene.height.into()), dpr, under);
            if let Some(cloud) = &layer.cloud {
                draw_cloud(&self.context, cloud, scene, dpr, inks.theme);
            }
        }

        let mut brush = Brush { context: &self.context, pen: &mut self.pen, inks };
        for item in &layer.items {
            brush.shape(&item.shape);
        }
    }

    /// Clears a rectangle of the canvas. If there is a picture `under`, it is copied over the whole
    /// canvas instead, as far as the current clip allows.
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
    pub fn paint_areas(
        &mut self,
        layer: &Layer,
        areas: &[Area],
        dpr: f64,
        inks: &mut Inks,
        under: Option<&HtmlCanvasElement>,
    ) {
        self.revision = Some(layer.revision);
        if areas.is_empty() {
            return;
        }
        self.blank = false;

        let round_down = |css_px: f32| (f64::from(css_px) * dpr).floor() / dpr;
        let round_up = |css_px: f32| (f64::from(css_px) * dpr).ceil() / dpr;
        let bounds: Vec<Area> = layer.items.iter().map(|item| painted(&item.shape)).collect();
        for &(left, top, right, bottom) in areas {
            let x = round_down(left);
            let y = round_down(top);
            let right = round_up(right);
            let bottom = round_up(bottom);
            let rounded_area = (x as f32, y as f32, right as f32, bottom as f32);

            self.context.save();
            self.context.begin_path();
            self.context.rect(x, y, right - x, bottom - y);
            self.context.clip();
            self.wipe((x, y, right - x, bottom - y), dpr, under);
            // `restore` below also reverts the colours and other properties, so the brush gets a
            // copy of their cache.
            let mut pen = self.pen.clone();
            let mut brush = Brush { context: &self.context, pen: &mut pen, inks };
            for (item, bounds) in layer.items.iter().zip(&bounds) {
                if meet(*bounds, rounded_area) {
                    brush.shape(&item.shape);
                }
            }
            self.context.restore();
        }
    }

    /// Shows the picture that was painted off screen.
    pub fn show(&mut self) {
        let Some((back_buffer, shown)) = &self.back_buffer else { return };
        if let Ok(bitmap) = back_buffer.transfer_to_image_bitmap() {
            shown.transfer_from_image_bitmap(&bitmap);
        }
    }

    /// Fills the background behind the finished picture. This comes last, because a pixel buffer
    /// would have erased a background that was painted before.
    pub fn fill_background(&mut self, scene: &Scene, inks: &mut Inks) {
        let _ = self.context.set_global_composite_operation("destination-over");
        let mut brush = Brush { context: &self.context, pen: &mut self.pen, inks };
        brush.set_fill(Token::Card.into());
        self.context.fill_rect(0.0, 0.0, scene.width.into(), scene.height.into());
        let _ = self.context.set_global_composite_operation("source-over");
    }
}
