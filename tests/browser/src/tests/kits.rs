//! Tests of page features from the kits, the simulation code that several explainers share.

use anyhow::Result;

use super::tour::looks_right;
use crate::page::Page;

crate::tests::tests![the_same_traffic_opens_in_another_explainer];

fn the_same_traffic_opens_in_another_explainer(page: &mut Page) -> Result<()> {
    page.open("#/load-balancing?arrivals=bursts&rate=17&seed=5")?;
    page.more_actions()?;
    page.click(".neighbours a[href*='rate-limiting']")?;
    page.wait_explore("Rate limiting")?;
    page.wait_until(
        "['arrivals=bursts', 'rate=17', 'seed=5'].every(part => location.hash.includes(part))",
    )?;
    looks_right(page, "rate limiting")?;
    page.back()?;
    page.wait_explore("Load balancing")?;
    page.assert_clean()
}
