//! The download size of an embedded figure, and saving a figure as one self-contained HTML file.

use super::state::Editor;
use crate::web::dom::download;
use crate::web::dom::{browser, hosting, site};
use crate::web::loading;
use crate::web::state::PageContext;
use link::frame;
use wasm_bindgen::JsValue;

/// A sentence on how much the figure downloads in a post, from the build's `figures.txt`.
///
/// A line of that file has a topic's slug, then four sizes in bytes with Brotli, then the same four
/// with gzip: a plain figure, one with a lesson, the part that figures share, and the text editor.
pub async fn weight(page: PageContext, has_extras: bool) -> Option<String> {
    let has_editor = page.run().with_untracked(|player| !player.text_label().is_empty())?;
    let slug = page.topic();
    let file = browser::text_of("figures.txt").await?;
    let line = file.lines().find_map(|line| line.strip_prefix(slug)?.strip_prefix(' '))?;
    let sizes: Vec<_> = line.split(' ').filter_map(|bytes| bytes.parse::<u32>().ok()).collect();
    let kilobytes = |&[plain, with_lesson, shared, editor]: &[u32; 4]| {
        let total = match (has_extras, has_editor) {
            (true, _) => with_lesson,
            (false, true) => plain + editor,
            (false, false) => plain,
        };
        (total.div_ceil(1_000), shared.div_ceil(1_000))
    };
    let (brotli, shared) = kilobytes(sizes.first_chunk()?);
    let (gzip, shared_gzip) = kilobytes(sizes.last_chunk()?);
    Some(format!(
        "With its usual parts, the figure downloads about {brotli} KB with Brotli, or {gzip} KB \
         with gzip, as from GitHub Pages. Other figures on the same page reuse {shared} or \
         {shared_gzip} KB of that."
    ))
}

impl Editor {
    /// A `SavedFigure` of `.ci/types/site.d.ts`.
    pub fn saved_figure(self) -> JsValue {
        let (frame, link) = (self.frame(), self.link());
        let has_own_lesson = self.embedded_lesson().is_some_and(|lesson| lesson.own.is_some());
        let site = if site::is_public() { browser::public_address() } else { String::new() };
        browser::object(&[
            ("title", self.title().into()),
            ("topics", self.topics().into()),
            ("hasExtras", loading::topics::figure_needs_extras(frame.show, &link).into()),
            ("hasOwnLesson", has_own_lesson.into()),
            ("isCalculator", self.page.with_untracked(|state| state.has_text()).into()),
            ("query", frame::write(&frame).into()),
            ("link", link::write(&link).into()),
            ("site", site.into()),
        ])
    }
}

/// A sentence on the size of a `saved_figure`, before it is made.
pub async fn size(figure: JsValue) -> Option<String> {
    let bytes = hosting::ask("figureBytes", &figure).await?.as_f64()?;
    Some(format!("It will have about {} MB.", sim::decimal::fixed(bytes / 1e6, 1)))
}

/// Saves a `saved_figure`, and says how that went.
pub async fn save(name: String, figure: JsValue) -> String {
    match hosting::figure_file(&figure).await {
        Some(file) if browser::save(&name, "text/html", &file) => {
            let kilobytes = sim::decimal::grouped(file.len().div_ceil(1_000) as i64);
            download::started(&format!("{name} ({kilobytes} KB)"))
        }
        Some(_) => "The browser did not allow the download.".into(),
        None => hosting::recover().await.into(),
    }
}
