//! Draws the current frame for an export.

use super::hidden_canvas::HiddenCanvas;
use super::state::download_status;
use crate::export::{self, PictureOptions};
use crate::web::dom::browser;
use crate::web::state::PageContext;
use draw::sheet::Sheet;
use draw::theme::Theme;
use web_sys::Blob;

/// Saves the current frame as a PNG at twice its on-screen size, and returns a status message.
pub async fn save_moment(page: PageContext, name: String) -> String {
    let Some(sheet) = draw(page, None, Vec::new()) else { return String::new() };
    let blob = png(&at_double_resolution(sheet), browser::theme()).await;
    download_status(&name, blob.is_some_and(|blob| browser::save_file(&name, &blob)))
}

/// Lays out the current frame at a `(width, height)`, or else at its size on the page.
pub fn draw(page: PageContext, size: Option<(u32, u32)>, caption: Vec<String>) -> Option<Sheet> {
    let (width_on_page, room) = page.pictures().size();
    let (width, height) = size.unzip();
    let width = width.unwrap_or(width_on_page.round() as u32);
    let options = PictureOptions {
        width,
        height,
        room,
        parts: page.parts(),
        diagram: None,
        caption,
        plain: size.is_none(),
    };
    let sheet = page.pictures().draw_runs(|runs| export::sheet(runs, &options));
    // Drawing the export overwrote the run's cached layout. Repainting restores the on-screen
    // layout.
    page.pictures().paint();
    sheet
}

/// The same picture with twice as many pixels in each direction.
pub fn at_double_resolution(sheet: Sheet) -> Sheet {
    Sheet { width: sheet.width * 2, height: sheet.height * 2, scale: sheet.scale * 2.0, ..sheet }
}

/// `None` if the browser has no room for the picture.
pub async fn png(sheet: &Sheet, theme: Theme) -> Option<Blob> {
    let canvas = HiddenCanvas::new(sheet.width, sheet.height)?;
    canvas.draw(sheet, theme);
    canvas.png().await
}
