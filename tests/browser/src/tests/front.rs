//! The front page: its first screen, the growing system, and the search.

use anyhow::{Result, ensure};
use moving_parts::front::figures::HEADLINES;
use serde_json::json;

use crate::page::{Page, equal};

crate::tests::tests![
    the_system_grows_and_its_parts_link_to_articles,
    the_first_screen_has_all_in_view_and_each_figure_answers,
    each_of_the_six_leads_to_its_essay_and_its_tool,
    an_engineer_has_three_ways_in,
    a_figure_rests_out_of_view,
    it_waits_for_a_reader_who_wants_no_motion,
    it_can_be_read_without_scripts on [Chromium],
    the_single_file_has_its_pictures_and_pages,
    the_search_works_by_keyboard_and_by_pointer
];

pub fn search_finds(page: &Page, query: &str, title: &str) -> Result<()> {
    page.wait_for(".home[data-alive]")?;
    page.type_into(".search input", query)?;
    page.wait_text(".matches [aria-selected=true]", title)
}

const PIXELS: &str =
    "[...document.querySelectorAll('.headline canvas')].map(it => it.toDataURL()).join()";

fn wait_description(page: &Page, figure: &str, words: &str) -> Result<()> {
    page.wait_until(&format!(
        "document.querySelector('{figure} .live')?.getAttribute('aria-label')?.includes('{words}')"
    ))
}

fn is_moving(page: &Page) -> Result<bool> {
    let before = page.eval(PIXELS)?;
    std::thread::sleep(std::time::Duration::from_millis(700));
    Ok(page.eval(PIXELS)? != before)
}

fn the_system_grows_and_its_parts_link_to_articles(page: &mut Page) -> Result<()> {
    const CACHE: &str = ".doors a[href='cache.html']";
    page.open("#/index/growth")?;
    page.wait_for(".growth canvas[width]")?;
    page.run("document.querySelector('#users').focus()", &[])?;
    page.key("Home")?;
    page.wait_text(".reason:not([hidden])", "1 user: one server.")?;
    page.wait_gone(CACHE)?;
    page.keys("ArrowRight", 4)?;
    page.wait_text(".reason:not([hidden])", "users: a cache.")?;
    wait_description(page, ".growth", "Cache")?;
    page.wait_for(CACHE)?;
    let [left, top, width, height] = page.rect(CACHE)?;
    page.click_at(left + width / 2.0, top + height / 2.0)?;
    page.wait_text(".reading h1", "Caching")?;
    page.assert_clean()
}

fn the_first_screen_has_all_in_view_and_each_figure_answers(page: &mut Page) -> Result<()> {
    for (width, height) in [(375, 844), (390, 844), (1280, 720)] {
        page.size(width, height)?;
        page.open("")?;
        page.wait_for(".headline canvas[width]")?;
        for part in [".way-in .go-on", ".press", ".tiles"] {
            let [_, top, _, length] = page.rect(part)?;
            ensure!(
                top + length <= f64::from(height),
                "{part} is below the first screen at {width} px"
            );
        }
    }
    for (number, headline) in (1..).zip(&HEADLINES) {
        let figure = format!(".headline:nth-child({number})");
        page.wait_for(&format!("{figure} canvas[width]"))?;
        for label in headline.presses.iter().map(|(label, _)| *label).chain(["Start again"]) {
            equal("refusals", page.count(".note")?, 0)?;
            page.press(&figure, label)?;
        }
        page.run("document.querySelector('.tiles :checked').focus()", &[])?;
        page.key("ArrowRight")?;
    }
    page.click(".tile input")?;
    wait_description(page, ".headline", "4 servers")?;
    page.press(".headline", "Add a server")?;
    wait_description(page, ".headline", "5 servers")?;
    page.click(".headline .to-read")?;
    page.wait_text(".reading h1", "Consistent hashing")?;
    page.assert_clean()
}

fn each_of_the_six_leads_to_its_essay_and_its_tool(page: &mut Page) -> Result<()> {
    page.size(1280, 720)?;
    page.open("")?;
    page.wait_for(".home[data-alive]")?;
    ensure!(page.rect(".home-topics")?[3] <= 720.0, "the topics take over a screen");
    equal("links to essays", page.count(".tile .to-essay")?, 6)?;
    page.wait_text(".tile:last-child .to-tool", "Calculator")?;
    page.click(".tile:last-child .to-tool")?;
    page.wait_text(".tabs", "Sheet")?;
    page.back()?;
    page.click(".home[data-alive] .tile:nth-child(4) .to-essay")?;
    page.wait_text(".reading h1", "Caching strategies")?;
    page.assert_clean()
}

fn an_engineer_has_three_ways_in(page: &mut Page) -> Result<()> {
    for (nth, title) in
        [(1, "What does this service need?"), (2, "add replicas"), (3, "Slack, 2022")]
    {
        page.open("")?;
        page.click(&format!(".home[data-alive] .at-work li:nth-child({nth}) a"))?;
        page.wait_text(".question-head h1", title)?;
    }
    page.assert_clean()
}

fn a_figure_rests_out_of_view(page: &mut Page) -> Result<()> {
    page.open("")?;
    page.click(".tile:nth-child(3) input")?;
    page.wait_for(".headline:nth-child(3) canvas[width]")?;
    page.scroll_to(".home-courses")?;
    page.settle()?;
    ensure!(!is_moving(page)?, "it is painted out of view");
    page.run(&format!("window.rested = {PIXELS}; scrollTo(0, 0)"), &[])?;
    page.wait_until(&format!("rested !== {PIXELS}"))?;
    page.assert_clean()
}

fn it_waits_for_a_reader_who_wants_no_motion(page: &mut Page) -> Result<()> {
    page.reduced_motion()?;
    page.open("")?;
    page.wait_for(".headline canvas[width]")?;
    page.wait_for(".headline[data-running] .replay[aria-label=Play]")?;
    page.press(".headline", "Add a server")?;
    wait_description(page, ".headline", "5 servers")?;
    page.settle()?;
    ensure!(!is_moving(page)?, "it moves");
    page.assert_clean()
}

fn it_can_be_read_without_scripts(page: &mut Page) -> Result<()> {
    page.devtools("Emulation.setScriptExecutionDisabled", json!({ "value": true }))?;
    page.goto(&page.url())?;
    page.devtools("Emulation.setScriptExecutionDisabled", json!({ "value": false }))?;
    ensure!(page.rect(".home-still svg")?[2] > 600.0, "the first still is not shown");
    equal("the height of a button that cannot work", page.rect(".press")?[3], 0.0)?;
    page.click(".tile:nth-child(2) input")?;
    page.wait_until("document.querySelector('.headline img').offsetWidth > 600")?;
    page.click(".home-courses summary")?;
    page.click(".first-path .go-on")?;
    page.wait_text(".reading h1", "Scaling out")
}

fn the_single_file_has_its_pictures_and_pages(page: &mut Page) -> Result<()> {
    page.goto(&crate::setup::file_url(&page.dist().join("moving-parts.html"))?)?;
    page.wait_for(".headline canvas[width]")?;
    page.wait_until(
        "[...document.querySelectorAll('.tiles img')].every(it => it.naturalWidth > 0)",
    )?;
    page.run("addEventListener('pointerdown', () => { window.leftAt = scrollY }, true)", &[])?;
    // At the page's very end, the position is lost if anything adds height later. Chromium
    // sometimes restores it by itself, which would hide that.
    page.run("history.scrollRestoration = 'manual'; scrollTo(0, 1e6)", &[])?;
    page.click("footer a[href*=checked]")?;
    page.wait_text(".checked main", "HAProxy")?;
    page.back()?;
    page.wait_until(
        "leftAt > 2 * innerHeight && Math.abs(scrollY - leftAt) < 2
            && document.querySelector('.first-screen')",
    )?;
    page.assert_clean()
}

fn the_search_works_by_keyboard_and_by_pointer(page: &mut Page) -> Result<()> {
    page.open("")?;
    search_finds(page, "R + W > N", "Why W + R > N works")?;
    page.key("ArrowDown")?;
    page.key("Enter")?;
    page.wait_text(".reading h1", "Linearizability")?;
    page.back()?;
    search_finds(page, "why is my consumer idle", "Why a consumer is idle")?;
    page.wait_text("#result-0 .matched", "more consumers than partitions")?;
    page.click(".matches a")?;
    page.wait_text(".reading h1", "partition assignors")?;
    page.back()?;
    search_finds(page, "kafka", "Kafka")?;
    let covered = "\
        [...document.querySelectorAll('.matches a')].filter(it => {
            const box = it.getBoundingClientRect();
            return !it.contains(
                document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2)
            );
        }).length";
    equal("results behind the figure", page.eval(covered)?, 0.into())?;
    page.clear(".search input")?;
    page.type_into(".search input", "<img src=zzz>")?;
    page.wait_text(".matches", "No topic or lesson matches")?;
    equal("images", page.count(".matches img")?, 0)?;
    page.key("Escape")?;
    page.wait_gone(".matches p")?;
    page.assert_clean()
}
