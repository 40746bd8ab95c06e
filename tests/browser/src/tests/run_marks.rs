//! A text says which run it describes, once the reader has changed the figure beside it.

use anyhow::{Result, ensure};
use serde_json::json;

use super::touching::slide;
use crate::page::{Page, equal};

crate::tests::tests![
    an_article_marks_its_text_without_moving_it,
    a_text_without_numbers_is_marked_beside_a_phones_figure,
    the_first_screen_is_marked,
    a_step_and_an_embedded_lesson_are_marked,
    a_slide_is_marked_during_a_what_if,
];

const MARK: &str = "At the starting settings";
const ON_SLIDE: &str = "The words below are about the starting settings";

/// Waits until the reader can see this text within an element, or until they cannot.
fn wait_seen(page: &Page, within: &str, text: &str, is_seen: bool) -> Result<()> {
    let element = format!("document.querySelector({})", json!(within));
    page.wait_until(&format!("{element}?.innerText.includes({}) === {is_seen}", json!(text)))
}

fn open_figure(page: &Page, topic: &str, step: &str) -> Result<String> {
    let passage = format!("[data-step='{step}']");
    page.open(&format!("#/{topic}/{step}"))?;
    page.wait_for(&format!("[data-alive] {passage}"))?;
    page.scroll_to(&format!("{passage} .frame"))?;
    page.wait_for(&format!("{passage} canvas[width]"))?;
    Ok(passage)
}

fn an_article_marks_its_text_without_moving_it(page: &mut Page) -> Result<()> {
    page.reduced_motion()?;
    for (width, height) in [(1280, 800), (390, 844)] {
        page.size(width, height)?;
        let passage = open_figure(page, "cache", "production.5")?;
        let slider = format!("{passage} input");
        let layout = || Ok::<_, anyhow::Error>([page.rect(&passage)?, page.rect(&slider)?]);
        let before = layout()?;
        wait_seen(page, &passage, MARK, false)?;

        slide(page, &slider, 10)?;
        wait_seen(page, &format!("{passage} .before"), MARK, true)?;
        page.wait_text(&format!("{passage} .mark-notice"), "describes the starting settings")?;
        let quoted = page.text(&format!("{passage} tr:nth-child(3) .figure"))?;
        wait_seen(page, &format!("{passage} .live-values"), &format!("{quoted} → "), true)?;
        equal("the passage and its slider", layout()?, before)?;

        let [left, _, length, _] = page.rect(&format!("{passage} .after .run-mark button"))?;
        ensure!(left + length <= f64::from(width), "“Start again” is cut off");
        page.press(&format!("{passage} .after"), "Start again")?;
        wait_seen(page, &passage, MARK, false)?;
        page.wait_text(&format!("{passage} .value"), "60")?;
    }
    page.assert_clean()
}

fn a_text_without_numbers_is_marked_beside_a_phones_figure(page: &mut Page) -> Result<()> {
    page.size(390, 844)?;
    let passage = open_figure(page, "databases", "rows.2")?;
    slide(page, &format!("{passage} input"), 0)?;
    wait_seen(page, &format!("{passage} .after"), MARK, true)?;
    let [_, slider_top, ..] = page.rect(&format!("{passage} input"))?;
    let [_, mark_top, ..] = page.rect(&format!("{passage} .after .run-mark"))?;
    ensure!(mark_top - slider_top < 150.0, "the mark is far from the slider");

    // The slider's first position needs no mark.
    slide(page, &format!("{passage} input"), 2)?;
    wait_seen(page, &passage, MARK, false)?;
    page.assert_clean()
}

fn the_first_screen_is_marked(page: &mut Page) -> Result<()> {
    page.open("quorum.html")?;
    page.wait_for(".first-answer canvas[width]")?;
    page.press(".first-answer", "Let Ben wait for only 2")?;
    wait_seen(page, ".in-short", MARK, true)?;
    wait_seen(page, ".scene", MARK, true)?;
    page.press(".first-answer", "Let Ben wait for 3")?;
    wait_seen(page, ".first-answer", MARK, false)?;
    page.assert_clean()
}

fn a_step_and_an_embedded_lesson_are_marked(page: &mut Page) -> Result<()> {
    for options in ["", "?embed"] {
        page.goto(&format!("{}app.html{options}#/databases?lesson=rows.2", page.url()))?;
        wait_seen(page, ".tell", MARK, false)?;
        slide(page, ".control input", 0)?;
        wait_seen(page, ".tell", MARK, true)?;
        page.press(".tell", "Start again")?;
        wait_seen(page, ".tell", MARK, false)?;
    }
    page.assert_clean()
}

fn a_slide_is_marked_during_a_what_if(page: &mut Page) -> Result<()> {
    page.goto(&format!("{}app.html?present#/raft?lesson=elect.3", page.url()))?;
    wait_seen(page, ".slide-foot", ON_SLIDE, false)?;
    page.key("w")?;
    page.press(".what-if-panel", "Write a value")?;
    wait_seen(page, ".slide-foot", ON_SLIDE, true)?;
    page.press(".slide-foot", "Go back")?;
    wait_seen(page, ".slide-foot", ON_SLIDE, false)?;
    page.assert_clean()
}
