//! An author makes a figure of their own in Share's editor.

use anyhow::{Result, ensure};
use serde_json::json;

use super::export::{KEEP, choose, kept};
use crate::page::{Page, equal};

crate::tests::tests![
    the_preview_follows_the_author,
    a_mistake_is_named_and_nothing_is_lost,
    the_draft_waits_while_the_author_sets_numbers,
    it_opens_after_a_rebalance,
    a_sliders_range_is_typed,
    two_policies_are_compared_by_their_hit_ratio,
    the_code_names_the_authors_address,
    pasted_code_is_edited_again,
    a_picture_has_the_authors_words,
    a_size_that_cuts_the_figure_off_is_named,
    a_dark_figure_is_exported_dark,
    an_articles_figure_keeps_its_controls,
];

const RING: &str = "#/hash-ring?servers=4&do=1s:add&t=6";
const SHOWN_FRAME: &str = ".editor-frames iframe:not([inert])";
pub const CAPTION: &str = "[aria-label=Caption]";
const SERVERS: &str = ".editor-names [aria-label=Servers]";
pub const STATUS: &str = ".editor-foot [role=status]";

/// Opens the editor through Share, and then one of its panes.
pub fn open(page: &Page, pane: &str) -> Result<()> {
    page.press("header", "Share")?;
    page.click(".to-editor")?;
    page.wait_for(SHOWN_FRAME)?;
    page.press(".editor-tabs", pane)
}

/// Goes from the settled moment, at which the editor opens, back to the moment on the page.
pub fn go_back_to(page: &Page, moment: &str) -> Result<()> {
    page.wait_for(SHOWN_FRAME)?;
    page.scroll_to(".editor-settled")?;
    page.press(".editor-settled", moment)
}

/// The code, once the figure's heights have been measured.
pub fn code(page: &Page) -> Result<String> {
    page.wait_until("document.querySelector('textarea[aria-label=Code][aria-busy=false]')")?;
    value(page, "textarea[aria-label=Code]")
}

fn value(page: &Page, field: &str) -> Result<String> {
    Ok(serde_json::from_value(page.eval(&format!("document.querySelector('{field}').value"))?)?)
}

/// Waits until a property of the preview's body is truthy.
pub fn wait_in_preview(page: &Page, property: &str) -> Result<()> {
    page.wait_until(&format!(
        "document.querySelector('{SHOWN_FRAME}').contentDocument.body.{property}"
    ))
}

fn write_own_words(page: &Page) -> Result<()> {
    page.type_into(SERVERS, "fra-01..05")?;
    page.press(".figure-editor", "Own words")?;
    page.type_into("#own-note", "Our alert fired")?;
    page.type_into(CAPTION, "Monday & <b>more</b>")?;
    wait_in_preview(page, "textContent.includes('Monday & <b>more</b>')")
}

fn a_size_that_cuts_the_figure_off_is_named(page: &mut Page) -> Result<()> {
    page.open(&format!("{RING}&figure.chart=moved.servers&figure.caption=Monday"))?;
    open(page, "More")?;
    page.wait_text(".editor-widths", "As your readers will see it")?;
    choose(page, "Size of the figure", "on a slide of Slidev")?;
    page.wait_text(".editor-widths", "This size cuts off")?;
    choose(page, "Size of the figure", "full width")?;
    page.wait_text(".editor-widths", "As your readers will see it")
}

fn a_dark_figure_is_exported_dark(page: &mut Page) -> Result<()> {
    page.open(RING)?;
    open(page, "More")?;
    page.press("[aria-label=Theme]", "Dark")?;
    page.press(".editor-tabs", "GIF, PNG, SVG")?;
    page.wait_until(
        "/dark/i.test(document.querySelector('[aria-label=Colours]')?.selectedOptions[0].text)",
    )
}

fn the_preview_follows_the_author(page: &mut Page) -> Result<()> {
    page.open(RING)?;
    open(page, "Edit")?;
    let has_picture = format!(
        "document.querySelector('{SHOWN_FRAME}')?.contentDocument.querySelector('canvas[width]')"
    );
    page.wait_until(&has_picture)?;
    page.run(&format!("window.gaps = 0; setInterval(() => {{ gaps += !{has_picture} }}, 5)"), &[])?;
    let history = page.eval("history.length")?;
    write_own_words(page)?;
    page.click(".editor-add")?;
    page.press(".editor-offers", "fra-02")?;
    wait_in_preview(page, "querySelector('.figure-bar').textContent.includes('fra-02')")?;
    equal("ways to add a fourth control", page.count(".editor-add")?, 0)?;
    page.clear(SERVERS)?;
    page.type_into(SERVERS, "ams-01..05")?;
    wait_in_preview(page, "querySelector('.figure-bar').textContent.includes('ams-02')")?;
    page.press(".editor-widths", "Phone")?;
    wait_in_preview(page, "offsetWidth < 390")?;
    equal("moments without a picture", page.eval("gaps")?, json!(0))?;
    equal("entries in the history", page.eval("history.length")?, history)?;
    page.assert_clean()
}

fn the_draft_waits_while_the_author_sets_numbers(page: &mut Page) -> Result<()> {
    for start in [RING, "#/hash-ring?lesson=shop.2"] {
        page.open(start)?;
        open(page, "Edit")?;
        page.clear(CAPTION)?;
        page.type_into(CAPTION, start)?;
        let figure = |code: String| {
            code.split("&amp;")
                .filter(|it| it.starts_with("figure."))
                .map(String::from)
                .collect::<Vec<_>>()
        };
        let before = figure(code(page)?);
        page.press(".figure-editor", "Set your own numbers")?;
        page.wait_gone("dialog[open]")?;
        page.wait_for("[data-tab=Settings]")?;
        open(page, "Edit")?;
        equal("caption", value(page, CAPTION)?.as_str(), start)?;
        equal("layout and controls", figure(code(page)?), before)?;
    }
    page.assert_clean()
}

fn it_opens_after_a_rebalance(page: &mut Page) -> Result<()> {
    const TO_COME: &str = "querySelector('.own-figure-final')?.textContent";
    page.open("#/hash-ring?servers=3&keys=24&do=1s:add&t=1.1")?;
    open(page, "Edit")?;
    page.scroll_to(".editor-readouts")?;
    page.press(".editor-readouts", "Keys moved in all")?;
    wait_in_preview(page, &format!("{TO_COME} === ''"))?;
    go_back_to(page, "1.1")?;
    wait_in_preview(page, &format!("{TO_COME}.includes('in the end')"))?;
    page.assert_clean()
}

fn a_sliders_range_is_typed(page: &mut Page) -> Result<()> {
    page.open("#/quorum?n=3&r=2&figure.control=r")?;
    open(page, "Edit")?;
    page.press(".editor-chip", "Read quorum")?;
    page.type_into("#control-range", "1..")?;
    page.wait_text(".editor-side", "write a range within")?;
    page.key("3")?;
    wait_in_preview(page, "querySelector('.control input')?.max === '3'")?;
    page.assert_clean()
}

fn two_policies_are_compared_by_their_hit_ratio(page: &mut Page) -> Result<()> {
    page.open(
        "#/cache?rule=lru&t=0.3&figure.control=rule&figure.label=Policy&figure.caption=Ours",
    )?;
    open(page, "Edit")?;
    page.press(".editor-chip", "Policy")?;
    page.press(".editor-choices", "MRU")?;
    page.press(".editor-readouts", "Overall hit ratio")?;
    wait_in_preview(page, "querySelector('.own-figure-readouts')")?;
    choose(page, "Where it goes", "Medium")?;
    page.goto(&code(page)?)?;
    page.wait_text("figcaption", "Ours")?;
    equal("options", page.count(".control .switch button")?, 2)?;
    page.wait_text(".own-figure-readouts", "%")?;
    let authors = page.text(".own-figure-readouts b")?;
    page.press(".control", "MRU")?;
    page.wait_text(".own-figure-readouts", &format!("{authors} →"))?;
    page.press("figcaption", "Start again")?;
    page.wait_until("!document.querySelector('.own-figure-readouts').textContent.includes('→')")?;
    page.assert_clean()
}

fn the_code_names_the_authors_address(page: &mut Page) -> Result<()> {
    page.open(RING)?;
    open(page, "Code")?;
    page.type_into("#hosted-address", "/figures")?;
    let code = code(page)?;
    ensure!(
        code.starts_with("<script src=\"/figures/embed.js\"") && !code.contains(&page.url()),
        "{code}"
    );
    page.assert_clean()
}

fn a_mistake_is_named_and_nothing_is_lost(page: &mut Page) -> Result<()> {
    page.open(RING)?;
    open(page, "Edit")?;
    page.type_into(CAPTION, "Kept")?;
    page.type_into(SERVERS, "fra, fra")?;
    page.wait_text(".editor-mistake", "fra")?;
    page.press(".editor-foot", "Copy the code")?;
    page.wait_text(STATUS, "Correct this first")?;
    page.wait_until(&format!("document.activeElement.matches('{SERVERS}')"))?;
    page.key("Escape")?;
    page.wait_gone("dialog[open]")?;
    page.open("#/hash-ring?servers=7&t=1")?;
    open(page, "Edit")?;
    equal(
        "the fields",
        [value(page, CAPTION)?, value(page, SERVERS)?].join("|").as_str(),
        "Kept|fra, fra",
    )?;
    ensure!(code(page)?.contains("servers=7"), "the figure keeps the earlier run");
    page.assert_clean()
}

fn pasted_code_is_edited_again(page: &mut Page) -> Result<()> {
    page.open(RING)?;
    open(page, "Edit")?;
    write_own_words(page)?;
    page.press(".editor-tabs", "More")?;
    page.press(".figure-editor", "Dark")?;
    let published = code(page)?;
    let minified = published.replace("&amp;", "&#x26;").replace("\"dark\"", "dark");
    // Each pasted code, and the one that it gives.
    let mut codes = vec![(published.clone(), published.clone()), (minified, published.clone())];
    for destination in ["Hugo", "Canvas", "dev.to"] {
        choose(page, "Where it goes", destination)?;
        codes.push((code(page)?, code(page)?));
    }
    // A bare address does not say where it was meant to go.
    choose(page, "Where it goes", "Notion")?;
    codes.push((code(page)?, published));
    for (pasted, published) in codes {
        page.open("#/quorum?w=1")?;
        open(page, "Code")?;
        page.press(".figure-editor", "Open it")?;
        page.wait_text("#earlier-figure + p", "This text has no figure")?;
        page.run(
            "document.querySelector('#earlier-figure').value = arguments[0]",
            &[json!(pasted)],
        )?;
        page.press(".figure-editor", "Open it")?;
        page.wait_until(&format!(
            "document.querySelector('dialog[open] {SERVERS}')?.value === 'fra-01..05'"
        ))?;
        equal(&format!("the code after pasting {pasted}"), &code(page)?, &published)?;
    }
    page.assert_clean()
}

fn a_picture_has_the_authors_words(page: &mut Page) -> Result<()> {
    page.before_load(KEEP);
    page.open(RING)?;
    open(page, "Edit")?;
    write_own_words(page)?;
    page.press(".editor-tabs", "SVG")?;
    page.press(".figure-editor", "Save SVG")?;
    let svg = String::from_utf8(kept(page, 0)?.2)?;
    for words in ["fra-05", "Our alert fired", "Monday &amp; &lt;b"] {
        ensure!(svg.contains(words), "the SVG lacks “{words}”");
    }
    choose(page, "Where it goes", "dev.to")?;
    page.press(".editor-foot", "Make a GIF")?;
    page.wait_text(".take", "pictures of 640")?;
    page.assert_clean()
}

fn an_articles_figure_keeps_its_controls(page: &mut Page) -> Result<()> {
    page.open("hash-ring.html")?;
    page.wait_for(".frame canvas[width]")?;
    open(page, "Edit")?;
    let label = page.text(".editor-chip button")?;
    ensure!(!label.is_empty(), "the control has no label");
    page.wait_text("[data-opens-with] .figure-bar", &label)?;
    wait_in_preview(
        page,
        &format!("querySelector('.figure-bar').textContent.includes({})", json!(label)),
    )?;
    page.assert_clean()
}
