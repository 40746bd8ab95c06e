//! Topics that show a whole system: their links to other explainers, their estimate, and what the reader types into them.

use anyhow::Result;

use super::tour::looks_right;
use crate::page::Page;

crate::tests::tests![
    a_component_opens_its_explainer_and_back_returns,
    an_estimate_opens_as_a_sheet_from_its_lesson
];

fn a_component_opens_its_explainer_and_back_returns(page: &mut Page) -> Result<()> {
    page.size(1280, 800)?;
    page.open("#/")?;
    page.wait_text(".shelves", "Whole designs")?;
    page.open("#/url-shortener?t=0s")?;
    page.type_into(".give input", "example.com/<b>?a=(1);2")?;
    page.key("Enter")?;
    page.wait_until("location.hash.includes('shorten(')")?;
    looks_right(page, "a shortened address")?;
    let (x, y) = page.find(".stage", "Open the topic: counter")?;
    page.click_at(x, y)?;
    page.wait_until("location.hash.startsWith('#/ids')")?;
    page.run("history.back()", &[])?;
    page.wait_explore("URL shortener")?;
    page.wait_until("location.hash.includes('shorten(')")?;
    page.assert_clean()
}

fn an_estimate_opens_as_a_sheet_from_its_lesson(page: &mut Page) -> Result<()> {
    page.size(1280, 800)?;
    page.open("#/chat?lesson=design.2")?;
    page.wait_for(".guess")?;
    page.settle()?;
    let (x, y) = page.find(".stage", "Open the topic: estimate")?;
    page.click_at(x, y)?;
    page.wait_text(".pad-lines", "23,148")?;
    page.assert_clean()
}
