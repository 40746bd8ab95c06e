//! Questions and figures at the reader's own settings.

use anyhow::{Result, ensure};

use super::questions::{
    COMPLETE, CURVE_TITLE, DESCRIPTION, DOT_VALUE, complete_curves, type_value, wait_servers,
};
use crate::page::{Page, equal};

crate::tests::tests![
    a_chart_waits_for_a_long_pause,
    a_story_follows_the_controls,
    a_stored_link_and_a_figure_keep_their_chart_under_computed_labels,
];

fn a_chart_waits_for_a_long_pause(page: &mut Page) -> Result<()> {
    let group = "partitions=3&even=on&keys=3&rate=3&copies=1&heartbeat=1&span=300";
    page.open(&format!("#/kafka?{group}&session=40&do=13.1s:crash(3)&t=13&explore=crash"))?;
    page.wait_text(&format!("{COMPLETE} {DOT_VALUE}"), "40")?;
    page.assert_clean()
}

fn a_story_follows_the_controls(page: &mut Page) -> Result<()> {
    page.open("#/hash-ring?explore=resize")?;
    type_value(page, "target", "14")?;
    page.press(".actions", "Resize to 14 servers")?;
    page.wait_until("location.hash.includes('resize(14)')")?;
    page.wait_text("h1", "when a cluster resizes")?;
    page.assert_clean()
}

/// The question's words are about a ring, and this run has none.
fn a_stored_link_and_a_figure_keep_their_chart_under_computed_labels(
    page: &mut Page,
) -> Result<()> {
    const RUN: &str = "#/hash-ring?names=shop&servers=4&placement=mod-n&keys=1000&do=3s:add&t=9";
    let chart = || {
        complete_curves(page)?;
        let heading = page.text(".question-chart h2")?;
        equal("the heading", heading.as_str(), "Results by Servers at the start")?;
        let title = page.text(CURVE_TITLE)?;
        ensure!(!title.contains("ring"), "the curve is called “{title}”");
        page.wait_for(DOT_VALUE)?;
        page.text(DESCRIPTION)
    };
    page.open(&format!("{RUN}&explore=moved"))?;
    page.wait_text("h1", "Your simulation")?;
    wait_servers(page, 5)?;
    let numbers = chart()?;
    page.back_to_question()?;
    page.wait_text(".question-chart h2", "On a ring")?;

    page.open(&format!("app.html?embed{RUN}&figure=moment&figure.chart=moved.servers"))?;
    equal("the figure's numbers", chart()?, numbers)?;
    page.assert_clean()
}
