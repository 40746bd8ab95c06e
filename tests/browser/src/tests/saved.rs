//! A figure that Share has saved as one file.

use std::fs;

use anyhow::{Result, ensure};
use serde_json::json;

use super::export::{KEEP, kept};
use super::figure_editor;
use super::host::{Host, html};
use crate::page::{Page, equal};
use crate::setup;

crate::tests::tests![
    a_saved_figure_plays_from_a_disk,
    a_saved_lesson_fits_into_a_page,
    a_saved_figure_has_its_caption_and_controls,
    a_saved_figure_has_its_chart_and_no_panels,
];

/// Returns the file's name, its content, and the code that Share gives for it.
fn save(page: &Page, fragment: &str, content: &str) -> Result<(String, String, String)> {
    page.before_load(KEEP);
    page.open(fragment)?;
    figure_editor::open(page, "More")?;
    page.press(".figure-editor", content)?;
    page.press(".editor-foot", "Save as a file")?;
    let (name, _, bytes) = kept(page, 0)?;
    page.wait_text(figure_editor::STATUS, &format!("The download of {name}"))?;
    page.wait_text(".editor-advice", "It will have about")?;
    let advice = page.text(".editor-advice")?;
    let megabytes = advice.rsplit(' ').nth(1).unwrap_or_default().parse::<f64>()?;
    let saved = bytes.len();
    ensure!((megabytes - saved as f64 / 1e6).abs() < 0.1, "{advice}, but it has {saved} bytes");
    let code = figure_editor::code(page)?;
    Ok((name, String::from_utf8(bytes)?, code))
}

fn a_saved_figure_plays_from_a_disk(page: &mut Page) -> Result<()> {
    // The editor keeps the moment of an earlier figure.
    let run = "#/quorum?w=1&r=1&do=1ms:write(1,x);12ms:read(2,x)&t=5ms&figure=moment";
    let (name, content, _) = save(page, run, "Simulator")?;
    ensure!(content.len() < 1_100_000, "the file has {} bytes", content.len());
    ensure!(content.contains("plotters v"), "the notices of the libraries are missing");
    let file = setup::shared_with_browser(&name)?;
    fs::write(&file, content)?;
    page.goto(&setup::file_url(&file)?)?;
    page.wait_text(".transport .t", "5.0 ms")?;
    page.click(".transport .play")?;
    page.wait_until("parseFloat(document.querySelector('.transport .t').textContent) > 12")?;
    page.wait_until("location.hash.includes('w=1&r=1&rev=12&do=0.001s:write')")?;
    page.key("?")?;
    page.wait_for("dialog .keys")?;
    equal("links to a site on this computer", page.count("a[href]")?, 0)?;
    page.follow("#/raft")?;
    page.wait_text(".note", "These files have only: quorum")?;
    fs::remove_file(file)?;
    page.assert_clean()
}

fn a_saved_lesson_fits_into_a_page(page: &mut Page) -> Result<()> {
    // The site's service worker would go on with requests of its own, and its cache could hide the
    // lesson's.
    page.before_load(
        "if (navigator.serviceWorker)
            navigator.serviceWorker.register = () => new Promise(() => {});",
    );
    let (name, content, code) = save(page, "#/quorum?lesson=replicas.1", "Whole lesson")?;
    let style = "<style>[data-scheme=slate] { background: #15171c; color: #eee }</style>";
    let host = Host::new(page, &html(style, &code))?;
    fs::write(host.folder.join(name), content)?;
    page.goto("about:blank")?;
    page.take_requested()?;
    page.goto(&host.server.url())?;
    let inside = "document.querySelector('iframe').contentDocument";
    let theme = format!("{inside}.documentElement.dataset.theme");
    page.wait_until(&format!("{inside}.querySelector('.lesson h1')"))?;
    page.wait_until(&format!(
        "{inside}.querySelector('main').offsetHeight ===
            document.querySelector('iframe').offsetHeight"
    ))?;
    equal("the first theme", page.eval(&theme)?, json!("light"))?;
    page.run("document.body.dataset.scheme = 'slate'", &[])?;
    page.wait_until(&format!("{theme} === 'dark'"))?;
    // WebKit's driver cannot switch to a frame of the same site.
    page.run(&format!("{inside}.querySelector('.steps .next').click()"), &[])?;
    page.wait_until(&format!("{inside}.querySelector('.dots').ariaLabel.startsWith('Step 2 of')"))?;
    equal("requests to the site", page.take_requested()?, vec![])?;
    equal("errors", page.errors()?, vec![])
}

fn a_saved_figure_has_its_caption_and_controls(page: &mut Page) -> Result<()> {
    let (name, content, _) =
        save(page, "#/hash-ring?figure.caption=Monday&figure.control=vnodes=1..64&t=1", "Figure")?;
    let file = setup::shared_with_browser(&name)?;
    fs::write(&file, content)?;
    page.goto(&setup::file_url(&file)?)?;
    page.wait_text("figcaption", "Monday")?;
    page.wait_for(".figure-bar input[type=range]")?;
    fs::remove_file(file)?;
    page.assert_clean()
}

fn a_saved_figure_has_its_chart_and_no_panels(page: &mut Page) -> Result<()> {
    let figure = "#/hash-ring?names=shop&servers=4&placement=mod-n&keys=1000&do=3s:add&t=9\
                  &figure.chart=moved.servers&figure.readout=handed-over";
    let (name, content, _) = save(page, figure, "Figure")?;
    ensure!(content.len() < 1_600_000, "the file has {} bytes", content.len());
    let file = setup::shared_with_browser(&name)?;
    fs::write(&file, content)?;
    page.goto(&setup::file_url(&file)?)?;
    page.wait_for(".own-figure-readouts b")?;
    super::questions::complete_curves(page)?;
    fs::remove_file(file)?;
    page.assert_clean()
}
