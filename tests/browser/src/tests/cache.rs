//! The cache explainer in the page.

use anyhow::{Result, ensure};
use serde_json::json;

use crate::page::Page;

crate::tests::tests![
    a_read_is_a_miss_and_then_a_hit,
    the_stale_set_is_seen_and_prevented,
    the_shelf_is_resized_by_its_edge,
    a_comparison_has_both_strips,
    figures_follow_a_run_while_it_plays,
    the_curve_of_this_workload,
    the_reader_s_own_trace,
    a_binary_file_is_refused,
];

/// Settings of a run in which only the reader's actions happen.
const STILL: &str = "rate=0&warm=0&keys=8&capacity=8&clients=2";

fn a_read_is_a_miss_and_then_a_hit(page: &mut Page) -> Result<()> {
    page.open("#/cache?follow=key-1")?;
    let [_, timeline_top, ..] = page.rect(".scrub")?;
    let [_, top, _, height] = page.rect(".lanes")?;
    ensure!(top >= timeline_top && top + height <= 800.0, "the diagram is at {top} + {height}");
    page.open(&format!("#/cache?{STILL}&do=1ms:read(1,1)&t=0.0255"))?;
    page.wait_caption("Ann gets $8 for the mug. A miss: 24.0 ms.")?;
    page.open(&format!("#/cache?{STILL}&do=1ms:read(1,1);30ms:read(2,1)&t=0.04"))?;
    page.wait_caption("Ben gets $8 for the mug. A hit: 2.0 ms.")?;
    page.numbers()?;
    page.wait_text(".figures", "50.0")?;
    page.assert_clean()
}

fn the_stale_set_is_seen_and_prevented(page: &mut Page) -> Result<()> {
    // Ann's read stalls before it fills the cache, and meanwhile Ben writes and then reads.
    let race = "bound=50&do=1ms:read(1,1);10ms:pause(1,60);30ms:write(2,1);90ms:read(2,1)&t=0.14";
    page.open(&format!("#/cache?{STILL}&{race}"))?;
    page.numbers()?;
    page.wait_text("aside", "Ben had written $9 for the mug, but Ben’s read returned $8")?;
    page.open(&format!("#/cache?{STILL}&flight=lease&{race}"))?;
    page.numbers()?;
    page.wait_text("aside", "Ben gets $9 for the mug")?;
    page.wait_until("!document.querySelector('aside').textContent.includes('had written $9')")?;
    // After the reader has answered the lesson's question, the run shows the result.
    page.open("#/cache?lesson=race.3")?;
    page.press(".answers", "$8, the old value")?;
    page.wait_text(".lesson", "The old value came into the cache after the delete")?;
    page.assert_clean()
}

fn the_shelf_is_resized_by_its_edge(page: &mut Page) -> Result<()> {
    page.size(1280, 800)?;
    page.open("#/cache?rate=0&t=0.01")?;
    page.wait_text(".stroke-hint", "Drag the cache’s edge")?;
    page.settle()?;
    let [x, y, w, h] = page.rect(".stage .live")?;
    page.drag((x + w * 0.66, y + h * 0.25), (x + w * 0.34, y + h * 0.25))?;
    page.wait_until("location.hash.includes('capacity=4')")?;
    page.assert_clean()
}

fn a_comparison_has_both_strips(page: &mut Page) -> Result<()> {
    page.open("#/cache?t=0.3&vs.rule=fifo&follow=key-1")?;
    page.wait_until("document.querySelectorAll('.stage-side').length === 2")?;
    page.wait_until("document.querySelectorAll('.lanes').length === 2")?;
    page.wait_text(".figures.strip", "reads so far were hits")?;
    page.assert_clean()
}

/// While a run plays, the numbers beside the picture change, even if there is no new event and the
/// picture is not on screen.
fn figures_follow_a_run_while_it_plays(page: &mut Page) -> Result<()> {
    page.open("#/cache?t=0.1")?;
    page.wait_for(".stage canvas[width]")?;
    page.numbers()?;
    let before = page.text(".figures")?;
    page.key(" ")?;
    page.wait_until(&format!(
        "document.querySelector('.figures').innerText !== {}",
        json!(before)
    ))?;
    page.key(" ")?;
    page.assert_clean()
}

fn the_curve_of_this_workload(page: &mut Page) -> Result<()> {
    page.open("#/cache?seed=7")?;
    page.charts()?;
    page.wait_text(".charts-place", "Bélády")?;
    let descriptions = "\
        [...document.querySelectorAll('.charts-place [aria-label]')]
            .map(it => it.ariaLabel)
            .join(' ')";
    page.wait_until(&format!("{descriptions}.includes('S3-FIFO')"))?;
    page.assert_clean()
}

fn read_trace(page: &mut Page, text: &str) -> Result<()> {
    page.open("#/cache")?;
    page.wait_for(".stage canvas[width]")?;
    page.menu("Your data")?;
    page.wait_for("dialog[open] textarea")?;
    page.run("document.querySelector('dialog textarea').value = arguments[0]", &[json!(text)])?;
    page.click("dialog .row .primary")
}

fn the_reader_s_own_trace(page: &mut Page) -> Result<()> {
    // The pasted trace is a loop of twelve keys, repeated ten times, and then a line without a
    // request.
    let round: String = (0..12)
        .map(|key| format!("17000000{key}.5 [0 127.0.0.1:6000] \"GET\" \"user:{key}\"\n"))
        .collect();
    read_trace(page, &(round.repeat(10) + "what is this?\n"))?;
    page.wait_text("dialog .result", "120")?;
    page.wait_text("dialog .result", "12 keys")?;
    page.wait_text("dialog .result", "Line 121")?;
    page.wait_until(
        "document.querySelector('dialog .result canvas, dialog .result svg') !== null",
    )?;
    page.assert_clean()
}

fn a_binary_file_is_refused(page: &mut Page) -> Result<()> {
    read_trace(page, "\u{0}\u{1}\u{2}\n")?;
    page.wait_text("dialog .result", "This is a binary or compressed file")?;
    page.assert_clean()
}
