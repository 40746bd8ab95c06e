//! Draws the current frame for an export.

use super::hidden_canvas::HiddenCanvas;
use super::state::download_status;
use super::subject;
use crate::export::figure::USUAL_WIDTH;
use crate::export::{self, NamedRun, PictureOptions, Subject};
use crate::web::dom::browser;
use crate::web::state::PageContext;
use draw::sheet::Sheet;
use draw::theme::Theme;
use teaching::handout;
use web_sys::Blob;

/// Saves the current frame as a PNG at twice its on-screen size, and returns a status message.
pub async fn save_moment(page: PageContext, name: String, theme: Theme) -> String {
    let sheet = match draw(page, None, Vec::new()).await {
        Ok(sheet) => sheet,
        Err(why) => return why,
    };
    let blob = png(&at_double_resolution(sheet), theme).await;
    download_status(&name, blob.is_some_and(|blob| browser::save_file(&name, &blob)))
}

/// Lays out the current frame at a `(width, height)`, or else at its size on the page. A figure's
/// frame is the one with which it opens. The error is a message for the user.
pub async fn draw(
    page: PageContext,
    size: Option<(u32, u32)>,
    caption: Vec<String>,
) -> Result<Sheet, String> {
    let (width_on_page, room) = page.pictures().size();
    let subject = subject::of(page, room).await?;
    let (width, height) = size.unzip();
    let options = |usual_width| PictureOptions {
        subject: subject.clone(),
        width: width.unwrap_or(usual_width),
        height,
        caption: caption.clone(),
        plain: size.is_none(),
    };
    if let Subject::Figure(figure) = &subject {
        let (names, mut copies) =
            page.with_untracked(|state| (state.run_titles(), state.runs.copies()));
        if copies.is_empty() {
            // The editor has been closed while the chart was computed.
            return Err(String::new());
        }
        for run in &mut copies {
            run.seek(figure.times.opening);
            handout::refine(&mut **run);
        }
        let runs = copies.iter_mut().map(|run| &mut **run as _);
        return Ok(export::sheet(&mut NamedRun::all(&names, runs), &options(USUAL_WIDTH)));
    }

    let options = options(width_on_page.round() as u32);
    let sheet = page.pictures().draw_runs(|runs| export::sheet(runs, &options));
    // Drawing the export overwrote the run's cached layout. Repainting restores the on-screen
    // layout.
    page.pictures().paint();
    sheet.ok_or_else(String::new)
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
