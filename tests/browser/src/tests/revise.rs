//! The page to revise from.

use anyhow::Result;
use serde_json::json;

use crate::page::{Page, equal};

crate::tests::tests![
    a_course_is_revised_and_leads_to_what_is_due,
    progress_of_format_1_is_kept_until_it_is_erased
];

fn store_progress(page: &Page, format: u32, text: &str) -> Result<()> {
    page.open("#/courses")?;
    page.run(
        "localStorage['moving-parts.progress.' + arguments[0]] = arguments[1]",
        &[json!(format), json!(text)],
    )?;
    page.reload()
}

fn a_course_is_revised_and_leads_to_what_is_due(page: &mut Page) -> Result<()> {
    store_progress(
        page,
        2,
        &include_str!("../../../samples/progress-format-2.txt").replace("right", "wrong"),
    )?;
    page.click(".switch a[href*=revise]")?;
    page.wait_text(".revise h1", "A first hour")?;
    equal("things that are due", page.count(".revise-group li [data-firmness=due]")?, 1)?;
    page.wait_for(".revise-card a[href^='#/practice'][href$=smallest-read]")?;
    page.follow("#/revise?topics=quorum,nonsense")?;
    page.wait_text(".revise-problem", "There is no topic “nonsense”")?;
    equal("topics", page.count(".revise-group")?, 1)?;
    page.assert_clean()
}

fn progress_of_format_1_is_kept_until_it_is_erased(page: &mut Page) -> Result<()> {
    store_progress(page, 1, include_str!("../../../samples/progress-format-1.txt"))?;
    page.follow("#/hash-ring?lesson=join-leave.1")?;
    page.wait_until("localStorage['moving-parts.work.1.progress-0']?.includes('elect.3')")?;
    page.open("#/courses")?;
    page.wait_text("main", "You have finished 1 lesson.")?;
    page.press("main", "Erase")?;
    page.wait_text("main", "You have finished 0 lessons.")?;
    equal("stored keys", page.eval(super::my_work::STORED_KEYS)?, json!([]))?;
    page.assert_clean()
}
