//! What a reader of a post sees until its figure has loaded.

use std::fs;

use anyhow::{Result, ensure};
use serde_json::json;

use super::export::{KEEP, kept};
use super::figure_editor;
use super::host::{Host, SCRIPT, html, state, wait_painted};
use crate::page::{Page, equal};

crate::tests::tests![
    a_poster_holds_the_figures_place,
    a_missing_poster_leaves_the_caption_and_the_figure,
    a_poster_outlasts_a_failed_download,
    a_changed_figure_loses_its_poster,
    a_poster_has_the_finished_chart_with_the_chosen_result,
    a_dark_poster_prints_light on [Chromium],
];

const RING: &str = "#/hash-ring?servers=4&do=1s:add&t=6&figure.caption=Monday%20%26%20%3Cb%3E";
const SHADOW: &str = "document.querySelector('moving-parts').shadowRoot";
const IS_SHOWN: &str = "decode().then(() => true, () => false)";

pub struct SavedPoster {
    pub name: String,
    pub svg: String,
    /// The script and the element.
    pub code: String,
}

/// Saves the poster of a ring in the editor of the site at this URL.
pub fn save_poster(page: &Page, site: &str) -> Result<SavedPoster> {
    page.goto(&format!("{site}{RING}"))?;
    page.wait_for(".stage canvas[width]")?;
    page.run(KEEP, &[])?;
    figure_editor::open(page, "Code")?;
    page.press(".editor-foot", "Make a poster")?;
    page.wait_until(&format!("document.querySelector('.editor-poster')?.{IS_SHOWN}"))?;
    page.press(".editor-foot", "Save the poster")?;
    let (name, _, bytes) = kept(page, 0)?;
    page.wait_text(figure_editor::STATUS, &format!("The download of {name}"))?;
    Ok(SavedPoster { name, svg: String::from_utf8(bytes)?, code: figure_editor::code(page)? })
}

/// Waits for the poster of a figure with `loading=click`, and starts the figure. The page must not
/// move.
pub fn assert_poster_gives_way(page: &Page) -> Result<()> {
    page.wait_until(&format!("{SHADOW}?.querySelector('img')?.{IS_SHOWN}"))?;
    let reserved = page.rect("moving-parts")?[3];
    page.click("moving-parts")?;
    wait_painted(page, "moving-parts")?;
    let live = page.rect("moving-parts")?[3];
    ensure!(
        (reserved - live).abs() <= 2.0,
        "{reserved} px were reserved for a figure of {live} px"
    );
    equal("a poster is left", page.eval(&format!("!!{SHADOW}.querySelector('img')"))?, json!(false))
}

/// A post in a column of 720 px, whose figure waits for a click.
pub fn post_with(code: &str) -> String {
    let code = code.replace("<moving-parts ", "<moving-parts loading=click ");
    html("<style>main { width: 720px }</style>", &format!("<main>{code}</main>"))
}

fn a_poster_holds_the_figures_place(page: &mut Page) -> Result<()> {
    let SavedPoster { name, svg, code } = save_poster(page, &page.url())?;
    ensure!(
        svg.contains("Monday &amp; &lt;b&gt;") && svg.contains("</text>"),
        "the poster lacks words"
    );
    let host = Host::new(page, &post_with(&code))?;
    fs::write(host.folder.join(name), svg)?;
    page.goto(&host.server.url())?;
    assert_poster_gives_way(page)?;
    let live = page.rect("moving-parts")?[3];

    // A feed has only the element.
    fs::write(host.folder.join("feed.html"), post_with(code.lines().last().unwrap_or_default()))?;
    page.goto(&format!("{}feed.html", host.server.url()))?;
    page.wait_until(&format!("document.querySelector('img').{IS_SHOWN}"))?;
    let in_feed = page.rect("img")?[3];
    ensure!((in_feed - live).abs() <= 2.0, "the image has {in_feed} px, and the figure {live} px");
    Ok(())
}

fn a_missing_poster_leaves_the_caption_and_the_figure(page: &mut Page) -> Result<()> {
    let figure =
        format!("<moving-parts params=\"{RING}\" poster=gone.svg heights=nonsense></moving-parts>");
    let _host = Host::open(page, &post_with(&[SCRIPT, &figure].concat()))?;
    page.wait_until(&format!("{SHADOW}?.querySelector('button').textContent.includes('Monday')"))?;
    ensure!(page.rect("moving-parts")?[3] > 400.0, "no height is reserved");
    equal("the moment", state(page, "moving-parts")?["time"].as_f64(), Some(6.0))?;
    wait_painted(page, "moving-parts")
}

fn a_poster_outlasts_a_failed_download(page: &mut Page) -> Result<()> {
    let SavedPoster { name, svg, code } = save_poster(page, &page.url())?;
    // A copy of the figure's page and scripts, without the program.
    let host = Host::new(page, &post_with(&code.replace(&page.url(), "/")))?;
    for file in fs::read_dir(page.dist())? {
        let file = file?;
        let file_name = file.file_name().to_string_lossy().into_owned();
        if file_name == "app.html" || file_name.ends_with(".js") || file_name.ends_with(".css") {
            fs::copy(file.path(), host.folder.join(file_name))?;
        }
    }
    fs::write(host.folder.join(name), svg)?;
    page.goto(&host.server.url())?;
    page.wait_until(&format!("{SHADOW}?.querySelector('img')?.{IS_SHOWN}"))?;
    page.click("moving-parts")?;

    let reason = format!("{SHADOW}.querySelector('a')");
    page.wait_until(&format!("{reason}?.textContent.includes('did not load')"))?;
    page.wait_until(&format!("{SHADOW}.querySelector('img').offsetHeight > 400"))?;
    page.run(&format!("{reason}.click()"), &[])?;
    page.wait_until(&format!(
        "{SHADOW}.querySelector('iframe.ready')?.contentDocument.body.textContent
            .includes('could not be loaded')"
    ))
}

fn a_changed_figure_loses_its_poster(page: &mut Page) -> Result<()> {
    let SavedPoster { name, code, .. } = save_poster(page, &page.url())?;
    ensure!(code.contains(&format!(" poster=\"{name}\"")), "{code}");
    page.press(".editor-tabs", "Edit")?;
    page.type_into("[aria-label=Caption]", "!")?;
    page.wait_text(".editor-advice", "make its poster again")?;
    let code = figure_editor::code(page)?;
    ensure!(!code.contains(&name) && code.contains(" heights=\""), "{code}");
    page.assert_clean()
}

fn a_poster_has_the_finished_chart_with_the_chosen_result(page: &mut Page) -> Result<()> {
    page.open("#/quorum?explore=quorums")?;
    page.wait_for(".stage canvas[width]")?;
    figure_editor::open(page, "Edit")?;
    page.scroll_to(".editor-charts")?;
    page.press(".editor-charts", "Read quorum R")?;
    page.wait_text(".editor-chips", "Read quorum R")?;
    page.press(".editor-foot", "Make a poster")?;
    page.wait_until(&format!("document.querySelector('.editor-poster')?.{IS_SHOWN}"))?;

    let svg = page.eval("decodeURIComponent(document.querySelector('.editor-poster').src)")?;
    let svg = svg.as_str().unwrap_or_default();
    ensure!(svg.contains("no read is stale") && svg.contains("aria-busy=\"false\""));
    ensure!(svg.contains("Stale reads just after") && !svg.contains("Crashes that reads tolerate"));
    page.assert_clean()
}

fn a_dark_poster_prints_light(page: &mut Page) -> Result<()> {
    let shown = format!(
        "[...{SHADOW}.querySelectorAll('img')].filter(it => it.offsetHeight && it.naturalWidth)
            .map(it => it.src.split('/').pop()).join()"
    );
    let element = "<moving-parts explainer=hash-ring theme=dark loading=click></moving-parts>";
    let _host = Host::open(page, &html("", &format!("{SCRIPT}{element}")))?;
    page.wait_until(&format!("{SHADOW} && {shown} === 'hash-ring-dark.svg'"))?;
    page.devtools("Emulation.setEmulatedMedia", json!({ "media": "print" }))?;
    let printed = page.wait_until(&format!("{shown} === 'hash-ring-light.svg'"));
    page.devtools("Emulation.setEmulatedMedia", json!({ "media": "" }))?;
    printed
}
