//! The download size of an embedded figure, and saving a figure as one self-contained HTML file.

use crate::web::dom::download;
use crate::web::dom::{browser, hosting, site};
use crate::web::loading;
use crate::web::state::PageContext;
use link::Link;
use link::frame::{self, Frame};
use teaching::Lesson;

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

/// Saves the figure, and says how that went.
pub async fn save(
    name: String,
    title: String,
    frame: Frame,
    link: Link,
    lesson: Option<&Lesson>,
    is_calculator: bool,
) -> String {
    // A teacher's own lesson may have steps in several explainers.
    let mut topics = vec![link.slug.as_str()];
    topics.extend(lesson.iter().flat_map(|lesson| lesson.steps).map(|step| step.topic));
    topics.dedup();
    let site = if site::is_public() { browser::public_address() } else { String::new() };
    let figure = browser::object(&[
        ("title", title.into()),
        ("topics", topics.join(" ").into()),
        ("hasExtras", loading::topics::figure_needs_extras(frame.show, &link).into()),
        ("hasOwnLesson", lesson.is_some_and(|lesson| lesson.own.is_some()).into()),
        ("isCalculator", is_calculator.into()),
        ("query", frame::write(&frame).into()),
        ("link", link::write(&link).into()),
        ("site", site.into()),
    ]);
    match hosting::figure_file(&figure).await {
        Some(file) if browser::save(&name, "text/html", &file) => {
            let kilobytes = sim::decimal::grouped(file.len().div_ceil(1_000) as i64);
            download::started(&format!("{name} ({kilobytes} KB)"))
        }
        Some(_) => "The browser did not allow the download.".into(),
        None => hosting::recover().await.into(),
    }
}
