//! “Your simulation”: the ways there and back, its results and its groups of settings.

use anyhow::{Result, ensure};
use serde_json::json;

use super::focus::assert_focus_visible;
use super::own_question::set;
use super::questions::{
    COMPLETE, DESCRIPTION, DOT_VALUE, complete_curves, slider, type_value, wait_servers,
};
use crate::page::{Page, equal};

crate::tests::tests![
    a_value_beyond_the_range_leaves_the_question_and_one_press_leads_back,
    results_and_their_chart_follow_a_setting_and_the_chosen_result,
    the_search_opens_a_closed_group,
    the_reader_s_sheet_stays_from_one_question_to_the_next,
];

fn a_value_beyond_the_range_leaves_the_question_and_one_press_leads_back(
    page: &mut Page,
) -> Result<()> {
    page.open("#/hash-ring?explore=balance")?;
    type_value(page, "vnodes", "8")?;
    type_value(page, "servers", "40")?;
    page.wait_text("h1", "Your simulation")?;
    wait_servers(page, 40)?;
    page.wait_for("#knob-servers:focus")?;
    assert_focus_visible(page)?;
    let values =
        "['servers', 'vnodes', 'keys'].map(it => document.getElementById(`knob-${it}`).value)";
    equal("the settings", page.eval(values)?, json!(["40", "8", "1,000"]))?;
    page.wait_until("location.hash.includes('servers=40') && !location.hash.includes('explore=')")?;

    page.press("aside", "Back to “Balance”")?;
    wait_servers(page, 5)?;
    page.wait_for(&format!("{}[aria-valuetext='8']", slider("vnodes")))?;
    // The reader's simulation has waited.
    page.press(".questions", "Your simulation")?;
    wait_servers(page, 40)?;
    page.assert_clean()
}

fn results_and_their_chart_follow_a_setting_and_the_chosen_result(page: &mut Page) -> Result<()> {
    let assert_charted = |nth: u32| {
        let name = page.text(&format!(".key-results dl > :nth-child({nth}) dt"))?.to_lowercase();
        let number = page.eval(&format!(
            "document.querySelector('.key-results dl > :nth-child({nth}) dd').firstChild.data"
        ))?;
        page.wait_until(&format!(
            "document.querySelector(`{DESCRIPTION}`)?.textContent.toLowerCase().startsWith({})",
            json!(format!("{name} over time"))
        ))?;
        page.wait_text(&format!("{COMPLETE} {DOT_VALUE}"), number.as_str().unwrap_or("a number"))
    };
    page.open("#/hash-ring?servers=4&do=2s:add&t=6")?;
    let curve = complete_curves(page)?;
    assert_charted(1)?;
    let results = page.text(".key-results dl")?;

    set(page, "servers", "9")?;
    wait_servers(page, 10)?;
    ensure!(page.text(".key-results dl")? != results, "the results are still {results}");
    assert_charted(1)?;
    ensure!(complete_curves(page)? != curve, "the curve of 4 servers passes for that of 9");

    page.click(".key-results option:nth-child(2)")?;
    assert_charted(2)?;
    set(page, "servers", "3")?;
    wait_servers(page, 4)?;
    assert_charted(2)?;
    page.assert_clean()
}

fn the_search_opens_a_closed_group(page: &mut Page) -> Result<()> {
    const GROUP: &str = ".setting-group:has(#knob-timeout)";
    page.open("#/quorum?explore=quorums")?;
    page.own_simulation()?;
    page.wait_for(&format!("{GROUP}:not([open])"))?;
    equal("open groups", page.count(".setting-group[open]")?, 1)?;
    page.type_into(".setting-finder input", "timeout\n")?;
    page.wait_for(&format!("{GROUP}[open] #knob-timeout:focus"))?;
    assert_focus_visible(page)?;
    page.assert_clean()
}

fn the_reader_s_sheet_stays_from_one_question_to_the_next(page: &mut Page) -> Result<()> {
    const USERS: &str = "sheet:daily users";
    const SHEET: &str = "document.querySelector('.pad textarea').value";
    page.open("#/capacity?explore=size")?;
    type_value(page, USERS, "50M")?;
    page.tab("Sheet")?;
    page.click(".pad textarea")?;
    page.run(crate::keys::CARET_TO_END, &[])?;
    page.type_into(".pad textarea", "\nmine = 7 GB")?;
    page.wait_text(".pad-lines", "mine = 7 GB")?;

    page.ask("order")?;
    page.wait_until("location.hash.includes('explore=order')")?;
    page.wait_until(&format!("/50 M users.*mine = 7 GB/s.test({SHEET})"))?;
    page.wait_until(&format!(
        "document.querySelector(`.asked[data-key='{USERS}'] .text`).value.startsWith('50 M')"
    ))?;
    page.assert_clean()
}
