//! An author's own figure, as its readers see it.

use anyhow::{Result, ensure};
use serde_json::json;

use super::host::{Host, SCRIPT, assert_only, html, state};
use crate::page::{Page, equal};

crate::tests::tests![
    it_opens_at_the_authors_moment_with_only_their_controls,
    a_readers_action_replaces_the_rest_of_the_script,
    a_setting_beyond_its_effect_is_explained,
    a_number_that_still_changes_shows_its_final_value,
    a_sheets_number_keeps_its_unit,
    an_authors_words_are_text_and_not_ours,
    the_poster_is_the_caption_and_show_chooses_rows,
];

/// The settings of a figure with a note, a caption, a labelled button and a slider.
const RING: &str = "servers=4&do=1s:add&t=6&picture.note=Our%20alert&figure=moment&\
                    figure.caption=A%20fifth%20server.&figure.control=add&\
                    figure.label=One%20more&figure.control=vnodes";
const DESCRIPTION: &str = "document.querySelector('canvas.live').ariaLabel";

fn open_alone(page: &Page, fragment: &str) -> Result<()> {
    page.goto(&format!("{}app.html?embed{fragment}", page.url()))?;
    page.wait_for(".own-figure canvas")
}

fn it_opens_at_the_authors_moment_with_only_their_controls(page: &mut Page) -> Result<()> {
    let start = RING.replace("=moment", "=start");
    let body = format!(
        "<iframe src=\"FIGURES/app.html?embed#/hash-ring?{RING}\" width=720 \
         height=620></iframe><moving-parts id=moment explainer=hash-ring \
         params=\"{RING}\"></moving-parts><moving-parts id=start explainer=hash-ring \
         params=\"{start}\"></moving-parts>"
    );
    let host = Host::open(page, &html(SCRIPT, &body))?;
    equal("the author's moment", state(page, "#moment")?["time"].as_f64(), Some(6.0))?;
    equal("the start", state(page, "#start")?["time"].as_f64(), Some(0.0))?;
    page.frame(Some("iframe"))?;
    page.wait_text("figcaption", "A fifth server.")?;
    equal("controls", page.count(".controls > *")?, 2)?;
    equal("other rows", page.count(".steps, .scrub, .authorship, .note")?, 0)?;
    page.wait_until(&format!("{DESCRIPTION}.includes('Our alert')"))?;
    page.press(".controls", "One more")?;
    page.wait_until(&format!(
        "!{DESCRIPTION}.includes('Our alert') && {DESCRIPTION}.includes('6 servers')"
    ))?;
    page.press("figcaption", "Start again")?;
    page.wait_until(&format!(
        "{DESCRIPTION}.includes('Our alert') && {DESCRIPTION}.includes('5 servers')"
    ))?;
    equal("the address", page.eval("location.hash")?, json!(format!("#/hash-ring?{RING}")))?;
    page.frame(None)?;
    assert_only(page, &host)
}

fn a_readers_action_replaces_the_rest_of_the_script(page: &mut Page) -> Result<()> {
    open_alone(
        page,
        "#/hash-ring?servers=4&do=50s:add;50s:add&figure=start&figure.control=add&figure.\
         label=More",
    )?;
    page.press(".controls", "More")?;
    page.wait_until(&format!("{DESCRIPTION}.includes('5 servers')"))?;
    page.assert_clean()
}

fn a_setting_beyond_its_effect_is_explained(page: &mut Page) -> Result<()> {
    open_alone(page, "#/quorum?n=3&r=3&figure.control=r%3D1..5")?;
    equal("caveats at first", page.text(".own-figure-caveats")?.as_str(), "")?;
    page.run("document.querySelector('.control input').focus()", &[])?;
    page.key("ArrowRight")?;
    page.wait_text(".own-figure-caveats", "3 replicas")?;
    page.assert_clean()
}

fn a_number_that_still_changes_shows_its_final_value(page: &mut Page) -> Result<()> {
    let figure = "#/hash-ring?servers=3&keys=24&do=1s:add&figure.readout=handed-over";
    open_alone(page, &format!("{figure}&t=20"))?;
    page.wait_until("parseInt(document.querySelector('.own-figure-readouts b').textContent) > 0")?;
    let moved = page.text(".own-figure-readouts b")?;
    ensure!(!page.text(".own-figure-readouts")?.contains("in the end"), "all keys have moved");
    open_alone(page, &format!("{figure}&t=1.1"))?;
    page.wait_text(".own-figure-readouts", &format!("in the end {moved}"))?;
    page.assert_clean()
}

fn a_sheets_number_keeps_its_unit(page: &mut Page) -> Result<()> {
    open_alone(
        page,
        "#/latency?show=sheet&path=gateway%205%20ms%0Adb%2020%20ms&t=5&figure.control=sheet:db",
    )?;
    page.wait_text(".control .value", "20 ms")?;
    page.run("document.querySelector('.control input').focus()", &[])?;
    page.key("ArrowRight")?;
    page.wait_text(".control .value", "30 ms")?;
    page.wait_until(&format!("/35(\\.0)?\\sms/.test({DESCRIPTION})"))?;
    page.assert_clean()
}

fn an_authors_words_are_text_and_not_ours(page: &mut Page) -> Result<()> {
    let words = "<i>a</i> [b](#/quorum) **c**";
    let text = moving_parts::link::encode(words);
    open_alone(
        page,
        &format!("#/hash-ring?figure.caption={text}&figure.control=vnodes&figure.label={text}"),
    )?;
    page.wait_text("figcaption p", words)?;
    page.wait_text(".control-name", words)?;
    page.wait_text(".authorship", "not by Moving Parts")?;
    let credit = page.attribute(".made-with", "href")?.unwrap_or_default();
    ensure!(
        credit.contains(&format!("figure.caption={text}")) && !credit.contains("?embed"),
        "{credit}"
    );
    page.open("#/hash-ring?picture.note=Ours")?;
    page.wait_text(".authorship", "not by Moving Parts")?;
    page.follow("#/quorum?w=1")?;
    page.wait_until("document.title.includes('uorum') && !document.querySelector('.authorship')")?;
    page.assert_clean()
}

fn the_poster_is_the_caption_and_show_chooses_rows(page: &mut Page) -> Result<()> {
    // A minifier has dropped the value of `controls`.
    let body = format!(
        "<moving-parts id=rows explainer=quorum controls \
         show=play,speed></moving-parts><moving-parts id=run explainer=quorum loading=click \
         params=\"w=1&r=1\"></moving-parts><moving-parts id=own explainer=hash-ring loading=click \
         params=\"{RING}\"></moving-parts>"
    );
    let host = Host::open(page, &html(SCRIPT, &body))?;
    state(page, "#rows")?;
    let within = |id: &str, css: &str| {
        format!("document.getElementById('{id}').shadowRoot.querySelector('{css}')")
    };
    page.wait_until(&format!(
        "{}.src.includes('controls=play%2Cspeed')",
        within("rows", "iframe")
    ))?;
    let poster = page.eval(&format!("{}.innerHTML", within("own", "button")))?;
    equal(
        "our picture for another run",
        page.eval(&format!("!!{}", within("run", "img")))?,
        json!(false),
    )?;
    equal("the poster", poster, json!("Show the figure: A fifth server."))?;
    assert_only(page, &host)
}
