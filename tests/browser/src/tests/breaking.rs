//! “Try to break it”.

use anyhow::{Result, ensure};

use crate::page::{Page, equal};

crate::tests::tests![
    a_failure_is_found_remedied_and_closed,
    a_search_is_cancelled_and_gets_other_faults,
    a_counterexample_is_an_ordinary_link,
];

fn search(page: &Page, fragment: &str) -> Result<()> {
    page.open(fragment)?;
    page.press("aside", "Try to break it")
}

fn a_failure_is_found_remedied_and_closed(page: &mut Page) -> Result<()> {
    search(page, "#/quorum?sloppy=on&hints=on&suspect=20&do=1ms:crash(5)")?;
    page.wait_text(".guarantees button:first-child[aria-pressed=true]", "broken by")?;
    page.wait_text(".timeline-steps", "✕")?;
    page.wait_for(".stage .step-number")?;
    let steps = page.count(".counterexample li")?;
    equal("marks on the timeline", page.count(".timeline-steps .step-number")?, steps + 1)?;
    page.wait_text(".guarantees", "no failure in 400 runs")?;
    page.wait_text(".remedy", "a strict quorum")?;
    page.click(".remedy")?;
    page.wait_text(".remedy-remark .ok", "Gain here")?;
    page.wait_text(".remedy-remark .no", "Cost here")?;
    equal("marks with the remedy", page.count(".timeline-steps .step-number")?, steps)?;
    page.press(".breaking", "Close")?;
    page.wait_until(
        "location.hash.includes('sloppy=on') && location.hash.includes('do=0.001s:crash(5)')",
    )?;
    page.wait_until("document.activeElement.textContent === 'Try to break it'")?;
    page.wait_gone(".step-number")?;
    page.assert_clean()
}

fn a_search_is_cancelled_and_gets_other_faults(page: &mut Page) -> Result<()> {
    page.open("#/quorum?n=3&w=1&r=3")?;
    // A fast machine would finish before the driver can click.
    let cancel_at_once = "new MutationObserver((_, observer) => {
        const cancel = document.querySelector('.search-progress button');
        if (cancel) { observer.disconnect(); cancel.click(); }
    }).observe(document.body, { childList: true, subtree: true })";
    page.run(cancel_at_once, &[])?;
    page.press("aside", "Try to break it")?;
    page.wait_text(".search-progress", "Cancelled")?;
    ensure!(!page.text(".guarantees")?.contains("400"), "the search went on");
    page.press(".breaking", "Resume")?;
    page.wait_text(".search-progress", "no proof")?;
    page.wait_text(".fault-kinds", "Not tried: lost disks")?;
    equal("steps", page.count(".counterexample li")?, 0)?;
    page.click(".fault-kinds .fold summary")?;
    page.click(".fault-kinds input:not(:checked)")?;
    page.wait_text(".counterexample", "disk")?;
    page.assert_clean()
}

fn a_counterexample_is_an_ordinary_link(page: &mut Page) -> Result<()> {
    search(page, "#/kafka?acks=1")?;
    page.wait_text(".guarantees button", "broken by 1 fault")?;
    page.click(".guarantees button")?;
    page.wait_until("location.hash.includes('brokers')")?;
    page.reload()?;
    page.wait_text(".numbers summary", "✕")?;
    page.wait_text(".picture-note", "lost")?;
    page.assert_clean()
}
