//! Paints a slide's picture into a file: a GIF, or a PNG if nothing moves.

use super::job::{Job, Stop};
use crate::export::deck::animation::{self, Frame, Visual};
use crate::export::deck::page::{Area, Picture};
use crate::export::deck::pptx::Image;
use crate::export::png;
use crate::slides::Film;
use crate::web::tools::export::hidden_canvas::HiddenCanvas;
use draw::gif::Gif;
use draw::palette::{Counts, Palette};
use draw::scene::{Scene, Token};
use draw::sheet::{Placed, Sheet};
use draw::theme::Theme;

/// Pixels in the file for each CSS pixel. A slide is then as wide as a Full HD projector.
const SCALE: f32 = 1.5;
const NO_ROOM: &str = "The browser has no room for the pictures. Close other tabs, and try again.";

struct Painter {
    canvas: HiddenCanvas,
    width: u32,
    height: u32,
    scale: f32,
}

impl Painter {
    fn new(area: Area, still: &Scene) -> Result<Painter, String> {
        let scale = SCALE * area.width / still.width;
        let to_pixels = |length: f32| (length * SCALE).ceil().max(1.0) as u32;
        let width = to_pixels(area.width);
        let height = to_pixels(area.height);
        Ok(Painter {
            canvas: HiddenCanvas::new(width, height).ok_or(NO_ROOM)?,
            width,
            height,
            scale,
        })
    }

    fn pixels(&self, scene: Scene) -> Result<Vec<u8>, String> {
        let parts = vec![Placed { x: 0.0, y: 0.0, scene }];
        self.canvas.draw(
            &Sheet { width: self.width, height: self.height, scale: self.scale, parts },
            Theme::Light,
        );
        Ok(self.canvas.pixels().ok_or(NO_ROOM)?)
    }
}

pub async fn paint(picture: &mut Picture<Visual<'_>>, job: &Job) -> Result<Image, Stop> {
    let visual = &mut picture.content;
    let painter = Painter::new(picture.area, &visual.still)?;
    let still = painter.pixels(visual.still.clone())?;
    match &mut visual.film {
        Some(film) => Ok(Image::Gif(gif(film, &still, &painter, job).await?)),
        None => Ok(Image::Png(png::write(&still, painter.width, painter.height, Theme::Light))),
    }
}

async fn gif(
    film: &mut Film<'_>,
    still: &[u8],
    painter: &Painter,
    job: &Job,
) -> Result<Vec<u8>, Stop> {
    // The palette is chosen from the colours of the still picture and of a few sample frames.
    let mut counts = Counts::default();
    counts.add(still);
    for second in animation::sample_seconds(film.seconds()) {
        job.pause(0.0).await?;
        counts.add(&painter.pixels(film.scene_at(second))?);
    }
    let palette = Palette::of(&counts, &Token::ALL.map(|token| Theme::Light.rgb(token)));
    let mut gif = Gif::new(painter.width as u16, painter.height as u16, palette)?;
    let frames = animation::frames(film.seconds());
    // Equal consecutive frames are merged. So a scene waits here, with how long it is held, until a
    // different one follows.
    let mut waiting: Option<(Scene, u16)> = None;
    for (index, &Frame { second, hold }) in frames.iter().enumerate() {
        job.pause(index as f64 / frames.len() as f64).await?;
        let scene = film.scene_at(second);
        if let Some((_, held)) = waiting.as_mut().filter(|(same, _)| *same == scene) {
            *held += hold;
        } else if let Some((earlier, held)) = waiting.replace((scene, hold)) {
            gif.add(&painter.pixels(earlier)?, held)?;
        }
    }
    if let Some((last, held)) = waiting {
        gif.add(&painter.pixels(last)?, held)?;
    }
    let (bytes, _frame_count) = gif.finish()?;
    Ok(bytes)
}
