//! A lesson's slides as a PDF and as a PowerPoint file.

use anyhow::{Context, Result, ensure};
use base64::Engine;
use serde_json::json;
use std::io::{Cursor, read_to_string};

use super::export::{KEEP, kept};
use crate::page::{Page, equal};

crate::tests::tests![
    the_pdf_has_a_wide_page_for_each_slide_and_two_for_a_question on [Chromium],
    a_cancelled_powerpoint_file_is_not_saved_and_the_next_one_is,
];

const LESSON: &str = "# Two slides

- Format: 2

## Rings & <things>

- Run: none
- Notes: Welcome them.

## A key has its partition

- Run: `#/kafka?consumers=1&rate=12&keys=6&process=40&t=8`
- Until: 12s

> How many partitions get records?

1. all six `6`
2. fewer `5`

Answer: `used`

Only {used} do.
";

fn open(page: &Page) -> Result<()> {
    page.before_load(KEEP);
    page.before_load("window.print = () => { window.printedAs = document.title; };");
    let text = moving_parts::link::packed::pack(LESSON);
    page.open(&format!("#/kafka?lesson=own.2&lesson-text={text}"))?;
    page.menu("Lessons")
}

fn the_pdf_has_a_wide_page_for_each_slide_and_two_for_a_question(page: &mut Page) -> Result<()> {
    open(page)?;
    page.press(".slide-downloads", "PDF")?;
    page.wait_text(".slide-downloads [role=status]", "3 pages")?;
    equal("the file’s name", page.eval("window.printedAs")?, json!("Two slides"))?;
    let has_tick = "[...document.querySelectorAll('.printed-slide')].map(it => \
                    it.textContent.includes('✓\u{2002}fewer'))";
    equal("the answer", page.eval(has_tick)?, json!([false, false, true]))?;
    let printed = page.devtools("Page.printToPDF", json!({ "preferCSSPageSize": true }))?;
    let pdf = base64::engine::general_purpose::STANDARD
        .decode(printed["data"].as_str().context("no PDF")?)?;
    let pdf = String::from_utf8_lossy(&pdf);
    equal("pages", pdf.matches("/MediaBox").count(), 3)?;
    equal("pages of 16:9", pdf.matches("/MediaBox [0 0 960 540]").count(), 3)?;
    page.key("Escape")?;
    page.wait_gone(".printed-slides")?;
    page.assert_clean()
}

fn a_cancelled_powerpoint_file_is_not_saved_and_the_next_one_is(page: &mut Page) -> Result<()> {
    open(page)?;
    page.wait_for(".slide-downloads")?;
    // One script presses both buttons, so that the export cannot end between them.
    page.run(
        "[...document.querySelectorAll('.slide-downloads button')]
            .slice(1)
            .forEach(it => it.click())",
        &[],
    )?;
    page.wait_text(".slide-downloads [role=status]", "Cancelled")?;
    page.press(".slide-downloads", "PowerPoint")?;
    page.wait_text(".slide-downloads [role=status]", "The download of Two-slides.pptx")?;
    let (_, _, bytes) = kept(page, 0)?;
    equal("saved files", page.eval("window.kept.length")?, json!(1))?;
    let mut file = zip::ZipArchive::new(Cursor::new(bytes))?;
    let title = read_to_string(file.by_name("ppt/slides/slide1.xml")?)?;
    ensure!(title.contains("Rings &amp; &lt;things&gt;"), "{title}");
    let still = file.by_name("ppt/media/image2.png")?.size();
    let animation = file.by_name("ppt/media/image3.gif")?.size();
    ensure!(still > 5_000 && animation > 3 * still, "{still} and {animation} bytes");
    page.assert_clean()
}
