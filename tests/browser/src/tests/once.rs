//! A choice acts once: at a double click, and when it is made by keyboard.

use anyhow::Result;
use serde_json::json;

use super::export::KEEP;
use super::keeping::lecture_of_two;
use super::my_work::double_click;
use crate::page::{Page, equal};

crate::tests::tests![
    a_plan_loses_one_step_and_gains_the_chosen_one,
    a_lecture_is_changed_and_saved_once
];

const STEPS: &str = ".plan-steps[aria-busy=false] li";

fn a_plan_loses_one_step_and_gains_the_chosen_one(page: &mut Page) -> Result<()> {
    page.open("#/quorum?explore=change")?;
    page.press(".plan", "A safe order")?;
    page.wait_for(".plan .seg :last-child[aria-pressed=true]")?;
    let steps_at_rest =
        || page.settle().and_then(|()| page.wait_for(STEPS)).and_then(|()| page.count(STEPS));
    let before = steps_at_rest()?;
    double_click(page, ".plan-steps", "✕")?;
    equal("steps after a double click", steps_at_rest()?, before - 1)?;

    // The focus is on “Add a step” now.
    page.key("ArrowDown")?;
    equal("steps after an arrow key", steps_at_rest()?, before - 1)?;
    for key in ["Enter", "Tab", "Enter"] {
        page.key(key)?;
    }
    equal("steps after a choice", steps_at_rest()?, before)?;
    page.assert_clean()
}

fn a_lecture_is_changed_and_saved_once(page: &mut Page) -> Result<()> {
    page.before_load(KEEP);
    lecture_of_two(page)?;
    double_click(page, ".slide-actions", "Remove")?;
    page.settle()?;
    page.wait_text(".lecture-summary", "1 slide ·")?;

    page.click(".download-menu summary")?;
    double_click(page, ".download-menu", "PowerPoint")?;
    page.wait_until("window.kept.length > 0")?;
    page.settle()?;
    equal("downloads", page.eval("window.kept.length")?, json!(1))?;
    page.assert_clean()
}
