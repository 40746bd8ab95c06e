//! The plan of a change to a running system: its editor, its chart and its buttons.

use anyhow::{Result, ensure};

use crate::page::{Page, equal};

crate::tests::tests![
    the_obvious_order_breaks_and_the_reader_edits_the_other,
    the_search_counts_its_runs_and_the_checklist_has_the_link,
    a_plan_is_kept_in_my_work,
    a_figure_has_the_plan_s_chart_and_no_editor,
];

const PLAN: &str = "#/quorum?explore=change";
const STEPS: &str = ".plan-steps[aria-busy=false] li";
const CHART: &str = ".plan-cost svg";

fn open_safe_order(page: &Page) -> Result<()> {
    page.open(PLAN)?;
    page.wait_for(&format!("{STEPS}[data-broken]"))?;
    page.press(".plan", "A safe order")?;
    page.wait_for(".plan .seg :last-child[aria-pressed=true]")?;
    page.wait_for(STEPS)?;
    equal("broken steps", page.count(&format!("{STEPS}[data-broken]"))?, 0)
}

fn wait_steps(page: &Page, count: u64) -> Result<()> {
    page.wait_until(&format!("document.querySelectorAll('{STEPS}').length === {count}"))
}

fn the_obvious_order_breaks_and_the_reader_edits_the_other(page: &mut Page) -> Result<()> {
    open_safe_order(page)?;
    page.wait_text(CHART, "none in this run")?;
    let steps = page.count(STEPS)?;
    let first = page.text(&format!("{STEPS}:first-of-type .plan-step"))?;

    // Without its first step, the order is no longer safe.
    page.click(&format!("{STEPS}:first-of-type .remove"))?;
    wait_steps(page, steps - 1)?;
    page.wait_for(&format!("{STEPS}[data-broken]"))?;
    page.wait_text(CHART, "up to")?;
    page.reload()?;
    wait_steps(page, steps - 1)?;

    page.press(".plan", "A safe order")?;
    wait_steps(page, steps)?;
    page.click(&format!("{STEPS}:first-of-type .down"))?;
    page.wait_for(&format!("{STEPS}:nth-of-type(2) button:focus"))?;
    page.press(".action-end", "Undo")?;
    page.wait_text(&format!("{STEPS}:first-of-type .plan-step"), &first)?;
    page.assert_clean()
}

fn the_search_counts_its_runs_and_the_checklist_has_the_link(page: &mut Page) -> Result<()> {
    open_safe_order(page)?;
    page.run("navigator.clipboard.writeText = async text => { window.copiedText = text; }", &[])?;
    page.press(".actions", "Copy as a checklist")?;
    page.wait_text(".plan-status", "copied")?;
    let copied = page.eval("copiedText")?;
    let list = copied.as_str().unwrap_or_default();
    equal("boxes", list.matches("- [ ] ").count() as u64, page.count(STEPS)?)?;
    ensure!(list.contains("Way back") && list.contains("explore=change"), "{list}");

    page.press(".actions", "Try to break it")?;
    page.wait_until(
        "/[1-9]\\d* run|breaks it/.test(document.querySelector('.plan-status').textContent)",
    )?;
    page.assert_clean()
}

fn a_plan_is_kept_in_my_work(page: &mut Page) -> Result<()> {
    open_safe_order(page)?;
    let steps = page.count(STEPS)?;
    page.click(&format!("{STEPS}:last-of-type .remove"))?;
    wait_steps(page, steps - 1)?;
    page.follow("#/work")?;
    page.wait_text("main", "Plan")?;
    page.open("#/quorum")?;
    page.click(".latest-work button")?;
    wait_steps(page, steps - 1)?;
    page.wait_text(".questions [aria-current=true]", "Change it live")?;
    page.assert_clean()
}

fn a_figure_has_the_plan_s_chart_and_no_editor(page: &mut Page) -> Result<()> {
    page.open(PLAN)?;
    page.wait_for(&format!("{STEPS}[data-broken]"))?;
    page.wait_until("location.hash.includes('do=')")?;
    let description = page.text(&format!("{CHART} title"))?;
    let run = page.eval("location.hash.replace('&explore=change', '')")?;
    page.open(&format!(
        "app.html?embed{}&figure=moment&figure.chart=plan",
        run.as_str().unwrap_or_default()
    ))?;
    page.wait_text(&format!(".own-figure {CHART} title"), &description)?;
    equal("editors", page.count(".plan")?, 0)?;
    page.assert_clean()
}
