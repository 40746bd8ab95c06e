//! Draws point clouds. A cloud has too many points for a canvas call each, so they are written into
//! a buffer of pixels, which goes to the canvas in one call.

use draw::scene::{Cloud, Scene};
use draw::theme::Theme;
use wasm_bindgen::{Clamped, JsCast};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, ImageData, OffscreenCanvas};

/// Draws a cloud of points. This needs a second canvas, because a pixel buffer would replace
/// everything below the cloud.
pub fn draw_cloud(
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
    let copy_to_context = || {
        let buffer_context =
            back_buffer.get_context("2d").ok()??.unchecked_into::<CanvasRenderingContext2d>();
        let data =
            ImageData::new_with_u8_clamped_array_and_sh(Clamped(&pixels), width, height).ok()?;
        buffer_context.put_image_data(&data, 0.0, 0.0).ok()?;
        // An `OffscreenCanvas` is passed as an ordinary canvas here, because the browser's function
        // takes both.
        let back_buffer = back_buffer.unchecked_ref::<HtmlCanvasElement>();
        let w = f64::from(scene.width);
        let h = f64::from(scene.height);
        context.draw_image_with_html_canvas_element_and_dw_and_dh(back_buffer, 0.0, 0.0, w, h).ok()
    };
    let _ = copy_to_context();
    // A film makes one such canvas for each frame, so its pixels must not wait for garbage
    // collection.
    back_buffer.set_width(0);
}

/// Converts a length from CSS pixels to device pixels.
pub fn device_pixels(px: f32, dpr: f64) -> u32 {
    // Some browsers refuse very large canvases, and image data needs at least one pixel.
    (f64::from(px) * dpr).round().clamp(1.0, 8192.0) as u32
}

/// Fills `pixels` with the RGBA bytes of a point cloud, in rows of `width` device pixels.
/// Each point is a square of whole pixels; where two overlap, the more
/// opaque one wins.
pub fn rasterize(
    cloud: &Cloud,
    width: u32,
    height: u32,
    dpr: f64,
    theme: Theme,
    pixels: &mut Vec<u8>,
) {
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
    // The side of each point's square, in device pixels.
    let side = (f64::from(cloud.size) * dpr).round().clamp(1.0, 64.0) as i32;
    let scale = dpr as f32;
    let half = side as f32 / 2.0;
    for (point, ink) in cloud.xy.as_chunks::<2>().0.iter().zip(cloud.ink.iter()) {
        let Some(colour) = palette.get(usize::from(*ink)) else { continue };
        let [.., alpha] = *colour;
        // Distant points are clamped and NaN becomes 0, so no index is out of bounds. `floor` is
        // used because it is a single wasm instruction, while `round` is a function call.
        let left = ((point[0] * scale - half + 0.5).floor() as i32).clamp(-100_000, 100_000);
        let top = ((point[1] * scale - half + 0.5).floor() as i32).clamp(-100_000, 100_000);
        // Clip the square to the buffer.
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
            for pixel in row.as_chunks_mut::<4>().0 {
                let [.., earlier_alpha] = *pixel;
                if earlier_alpha <= alpha {
                    *pixel = *colour;
                }
            }
        }
    }
}
