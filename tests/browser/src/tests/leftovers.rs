//! Ways on which a screen could keep something of the one before it, and that a walk through Explore
//! does not take.

use anyhow::{Context, Result, ensure};
use moving_parts::{article, explainers};
use serde_json::json;
use teaching::StepName;

use super::keeping::lecture_of_two;
use super::my_work::{SHEET, listed_titles};
use super::questions::{DESCRIPTION, slider, type_value};
use crate::page::{Page, equal};

crate::tests::tests![
    a_slider_has_its_own_questions_stops,
    a_figure_comes_alive_as_its_still_shows_it,
    the_chart_over_time_is_of_the_result_that_its_list_names,
    the_chart_over_time_reaches_a_run_that_has_played_on,
    a_plan_with_a_typed_size_keeps_its_change,
    another_change_is_another_plan,
    a_sheet_is_one_item_under_every_question,
    a_new_sheet_keeps_the_known_numbers,
    the_speaker_gets_the_lecture_that_is_presented,
    an_algorithms_figure_is_as_it_was_left,
    the_front_page_is_as_it_was_left,
];

const STEPS: &str = ".plan-steps[aria-busy=false] li";

fn a_slider_has_its_own_questions_stops(page: &mut Page) -> Result<()> {
    page.open("#/kafka")?;
    page.ask("change")?;
    page.wait_for(STEPS)?;
    page.eval(&format!("document.querySelector('{}').focus()", slider("rate")))?;
    page.key("Home")?;
    page.wait_until("location.hash.includes('rate=2000&')")?;
    page.wait_text(".questions [aria-current=true]", "Change it live")?;
    page.assert_clean()
}

/// This step has a moment of its own, and no `Until`.
fn a_figure_comes_alive_as_its_still_shows_it(page: &mut Page) -> Result<()> {
    const FIGURE: &str = "[data-step='stolen.2']";
    page.reduced_motion()?;
    page.open("#/apis/stolen.2")?;
    page.wait_for(&format!("{FIGURE} canvas[width]"))?;
    let entry = explainers::find("apis").context("no such topic")?;
    let lesson = teaching::lessons_of(entry).iter().find(|lesson| lesson.slug == "stolen");
    let step = lesson.and_then(|lesson| lesson.step(StepName(2))).context("no such step")?;
    let (still, _) = article::pictured_run(entry, step);
    page.wait_until(&format!(
        "document.querySelector(\"{FIGURE} canvas[role=img]\")?.ariaLabel?.includes({})",
        json!(still.describe())
    ))
}

fn the_chart_over_time_is_of_the_result_that_its_list_names(page: &mut Page) -> Result<()> {
    page.reduced_motion()?;
    page.open("#/cache")?;
    page.own_simulation()?;
    page.wait_for(DESCRIPTION)?;
    page.type_into(&page.setting("write")?, "Write-back")?;
    page.wait_until("location.hash.includes('write=')")?;
    page.wait_until(&format!(
        "document.querySelector(`{DESCRIPTION}`)?.textContent.toLowerCase().startsWith(
            document.querySelector('.key-results select').selectedOptions[0].text.toLowerCase())"
    ))
}

fn the_chart_over_time_reaches_a_run_that_has_played_on(page: &mut Page) -> Result<()> {
    const AXES: &str = "document.querySelector('.key-results [aria-busy=false] svg')?.textContent";
    page.open("#/quorum")?;
    page.own_simulation()?;
    page.wait_until(&format!("window.before = {AXES}"))?;
    page.wait_until("parseFloat(document.querySelector('.transport .t').textContent) > 250")?;
    page.click(".action-end .play")?;
    page.wait_until(&format!("{AXES} && {AXES} !== window.before"))?;
    page.wait_until("/[?&]t=0.[2-9]/.test(location.hash)")?;
    let clicked = page.eval(AXES)?;
    page.reload()?;
    page.wait_until(&format!("{AXES} === {clicked}"))
}

fn a_plan_with_a_typed_size_keeps_its_change(page: &mut Page) -> Result<()> {
    page.open("#/kafka?explore=change")?;
    page.wait_for(STEPS)?;
    type_value(page, "restart", "45")?;
    page.wait_until("location.hash.includes('restart=45')")?;
    let checklist = || {
        page.wait_for(STEPS)?;
        page.run("navigator.clipboard.writeText = async text => { window.copied = text; }", &[])?;
        page.press(".actions", "Copy as a checklist")?;
        page.wait_text(".plan-status", "copied")?;
        page.eval("copied.split('- [ ]')[0].replace(/http\\S+/g, '')")
    };
    let before = checklist()?;
    ensure!(before.to_string().contains("cooperative"), "{before}");
    page.open("#/work")?;
    page.click(".work-list .open")?;
    equal("the checklist's head", checklist()?, before)
}

fn another_change_is_another_plan(page: &mut Page) -> Result<()> {
    page.open("#/kafka?explore=change")?;
    page.wait_for(STEPS)?;
    type_value(page, "consumers", "12")?;
    page.wait_until("Object.values(localStorage).some(item => item.includes('consumers=12'))")?;
    page.click(".plan-change option[value='change-protocol']")?;
    page.wait_until("location.hash.includes('explore=change-protocol')")?;
    page.click(&format!("{STEPS} .remove"))?;
    page.wait_text(".latest-work", "Your other plan")?;
    page.follow("#/work")?;
    equal("plans", listed_titles(page)?.as_array().map(Vec::len), Some(2))
}

fn a_sheet_is_one_item_under_every_question(page: &mut Page) -> Result<()> {
    page.open("#/capacity?sheet=")?;
    page.type_into(".pad textarea", "users = 5 M")?;
    page.wait_until("location.hash.includes('M')")?;
    for question in ["size", "kafka", "order", "peak-load", "storage"] {
        page.ask(question)?;
    }
    page.wait_until(&format!("{SHEET} === 'users = 5 M'"))?;
    page.follow("#/work")?;
    equal("my work", listed_titles(page)?, json!(["users = 5 M"]))
}

fn a_new_sheet_keeps_the_known_numbers(page: &mut Page) -> Result<()> {
    const CHOSEN: &str = ".worksheet .switch [aria-pressed=true]";
    for numbers in ["today", "classic"] {
        page.open(&format!("#/latency?numbers={numbers}&path=db:%205%20ms"))?;
        let before = page.text(CHOSEN)?;
        page.press(".question-head", "New sheet")?;
        page.wait_until(&format!("{SHEET} === ''"))?;
        equal("the known numbers", page.text(CHOSEN)?, before)?;
    }
    Ok(())
}

fn the_speaker_gets_the_lecture_that_is_presented(page: &mut Page) -> Result<()> {
    const NOTES: &str = ".slide-form .field:last-of-type textarea";
    lecture_of_two(page)?;
    let class = page.window()?;
    page.type_into(NOTES, "last week")?;
    page.press(".slide-actions", "Present from here")?;
    page.wait_for(".present-bar")?;
    page.key("s")?;
    let speaker = (0..100).find_map(|_| {
        std::thread::sleep(std::time::Duration::from_millis(100));
        page.windows().ok()?.into_iter().find(|window| *window != class)
    });
    let speaker = speaker.context("no second window")?;
    page.switch(&speaker)?;
    page.wait_text(".speaker-notes", "last week")?;

    page.switch(&class)?;
    page.follow("#/lecture")?;
    page.click("[data-slide='1'] button")?;
    page.type_into(NOTES, " and today")?;
    page.press(".slide-actions", "Present from here")?;
    page.wait_for(".present-bar")?;
    page.switch(&speaker)?;
    page.wait_text(".speaker-notes", "last week and today")?;
    page.run("setTimeout(close)", &[])?;
    page.switch(&class)
}

fn an_algorithms_figure_is_as_it_was_left(page: &mut Page) -> Result<()> {
    const FIGURE: &str = "[data-step='algorithm.1']";
    page.reduced_motion()?;
    page.open("cache--algorithm.html")?;
    let come_to_figure = || {
        page.scroll_to(&format!("{FIGURE} .frame"))?;
        page.wait_for(&format!("{FIGURE} canvas[width]"))
    };
    come_to_figure()?;
    page.press(FIGURE, "Ben reads the mug")?;
    page.wait_for(&format!("{FIGURE} .undo-press:not([hidden])"))?;
    page.press(FIGURE, "‹ Back")?;
    page.settle()?;
    let position = page.text(&format!("{FIGURE} .event-number"))?;
    let why = page.attribute(&format!("{FIGURE} .controls [aria-disabled=true]"), "title")?;
    ensure!(why.is_some_and(|why| why.contains("still under way")), "no button has to wait");

    page.eval("scrollTo(0, document.body.scrollHeight)")?;
    page.wait_gone(&format!("{FIGURE} canvas"))?;
    come_to_figure()?;
    page.settle()?;
    equal("the event", page.text(&format!("{FIGURE} .event-number"))?, position)?;
    page.press(FIGURE, "Undo")?;
    page.wait_text(&format!("{FIGURE} .event-number"), "Event 1 of")?;
    page.assert_clean()
}

fn the_front_page_is_as_it_was_left(page: &mut Page) -> Result<()> {
    // The first link loads another file, and the second changes only the fragment.
    for (nth, link) in [(3, ".shelf[open] li a"), (4, "a[href='#/work']")] {
        let shelf = format!(".shelf:nth-of-type({nth})");
        page.open("")?;
        page.wait_for("[data-written][data-alive]")?;
        page.click(&format!("{shelf} summary"))?;
        page.scroll_to(&format!("{shelf} li a"))?;
        page.settle()?;
        let [_, top, ..] = page.rect(&shelf)?;
        page.run("document.querySelector(arguments[0]).click()", &[json!(link)])?;
        page.wait_gone(".shelf")?;
        page.back()?;
        page.wait_until(&format!(
            "Math.abs(document.querySelector('{shelf}[open]')?.getBoundingClientRect().y - {top}) < 40"
        ))
        .with_context(|| format!("back from {link}"))?;
    }
    Ok(())
}
