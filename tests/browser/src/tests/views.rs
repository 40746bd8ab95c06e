//! The page's alternative views: presentation, teacher's notes, handout and embedded figure. They
//! must meet the same requirements as the main view, including accessibility.

use anyhow::Result;
use moving_parts::explainers::Entry;
use serde_json::Value;

use crate::page::Page;

/// A view of the page, such as the presentation or the handout.
pub struct View {
    pub query: &'static str,
    /// The selector of an element that appears when this view is ready.
    pub shown_by: &'static str,
    /// A key that opens an overlay, such as help, and the overlay's selector.
    pub more: Option<(&'static str, &'static str)>,
}

pub const VIEWS: &[View] = &[
    View { query: "present", shown_by: ".present-bar", more: None },
    View { query: "present", shown_by: ".present-bar", more: Some(("?", ".present-help")) },
    View { query: "present", shown_by: ".present-bar", more: Some(("q", ".present-code svg")) },
    View { query: "speaker", shown_by: ".notes-page .where", more: None },
    View { query: "handout", shown_by: ".paper-step", more: None },
    View { query: "embed", shown_by: ".stage-card .live", more: None },
    View { query: "embed&controls=all", shown_by: ".stage-card .live", more: None },
];

/// Opens the dialog of a button at the top of the page, and waits until it is loaded. `false` if
/// this explainer has no such button.
pub fn open_dialog(page: &Page, button: &str) -> Result<bool> {
    let pressed = page.run(
        "const button = [...document.querySelectorAll('header button')].find(it =>
            it.textContent.includes(arguments[0])
        );
        button?.click();
        return !!button;",
        &[button.into()],
    )?;
    if pressed == Value::Bool(false) {
        return Ok(false);
    }
    page.wait_until("document.querySelector('dialog[open] .sheet-body')?.textContent.length > 20")?;
    Ok(true)
}

impl View {
    /// Opens this view at a lesson's first question. Returns the URL suffix, which identifies the
    /// view in error messages.
    pub fn open(&self, page: &Page, entry: &Entry) -> Result<String> {
        let asks = teaching::lessons_of(entry).iter().find_map(|lesson| {
            let step = lesson.steps.iter().find(|step| step.ask.is_some())?;
            Some(format!("?lesson={}.{}", lesson.slug, step.name))
        });
        let fragment = format!("?{}#/{}{}", self.query, entry.meta.slug, asks.unwrap_or_default());
        page.goto(&format!("{}{fragment}", page.url()))?;
        page.wait_for(self.shown_by)?;
        let Some((key, more)) = self.more else { return Ok(fragment) };
        page.key(key)?;
        page.wait_for(more)?;
        Ok(format!("{fragment}, {key}"))
    }
}
