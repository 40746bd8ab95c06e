//! A topic's article, as a newcomer reads it.

use anyhow::{Result, ensure};
use serde_json::json;

use crate::page::{Page, equal};

crate::tests::tests![
    nothing_jumps_and_only_near_figures_have_a_run,
    a_task_is_solved_by_keyboard_and_stays_solved,
    a_term_is_defined_and_leads_to_its_step,
    a_click_on_a_drawn_search_box_lets_the_reader_type,
    it_can_be_read_without_scripts on [Chromium],
    the_single_file_has_articles,
];

const GUESS: &str = "[data-step='bucket.2']";
const TASK: &str = "[data-step='bucket.6']";

fn go_to(page: &Page, step: &str) -> Result<()> {
    page.scroll_to(&format!("{step} .frame"))?;
    page.wait_for(&format!("{step} canvas[width]"))
}

fn nothing_jumps_and_only_near_figures_have_a_run(page: &mut Page) -> Result<()> {
    const HEIGHTS: &str = "[...document.querySelectorAll('.passage')].map(it => it.offsetHeight)";
    for (width, height) in [(1280, 800), (390, 844)] {
        page.size(width, height)?;
        page.open("rate-limiting.html")?;
        let before = page.eval(HEIGHTS)?;
        go_to(page, GUESS)?;
        let is_explained =
            format!("getComputedStyle(document.querySelector(\"{GUESS} .after p\")).visibility === 'visible'");
        equal("explained before the guess", page.eval(&is_explained)?, json!(false))?;
        page.click(&format!("{GUESS} [data-choice='1']"))?;
        page.wait_text(&format!("{GUESS} .reply"), "Not “2”. That is one second’s refill.")?;
        page.wait_until(&is_explained)?;
        go_to(page, GUESS)?;
        page.wait_for(&format!("{GUESS} .replay .stroked"))?;
        for step in [TASK, "[data-step='edge.1']", "[data-step='clients.2']"] {
            go_to(page, step)?;
        }
        page.wait_gone(&format!("{GUESS} canvas"))?;
        equal("the heights of the steps", page.eval(HEIGHTS)?, before)?;
    }
    page.follow("#/courses")?;
    page.wait_text(".missed", "How many pass?")?;
    page.assert_clean()
}

fn a_task_is_solved_by_keyboard_and_stays_solved(page: &mut Page) -> Result<()> {
    let state = format!("{TASK} .task-state");
    page.open("rate-limiting.html")?;
    go_to(page, TASK)?;
    page.run("document.querySelector(arguments[0] + ' input').focus()", &[json!(TASK)])?;
    page.keys("ArrowRight", 2)?;
    page.wait_text(&state, "Not yet")?;
    page.wait_text(&format!("{TASK} .fact .n"), "5")?;
    page.keys("ArrowRight", 2)?;
    page.wait_text(&state, "Done")?;
    page.click(&format!("{TASK} .to-run"))?;
    page.wait_until("document.querySelector('#knob-burst')?.value === '9'")?;
    page.back()?;
    page.wait_text(&state, "Done")?;
    page.click(&format!("{TASK} .reset"))?;
    page.wait_text(&format!("{TASK} .value"), "5")?;
    page.assert_clean()
}

fn a_click_on_a_drawn_search_box_lets_the_reader_type(page: &mut Page) -> Result<()> {
    const STEP: &str = "[data-step='terms.1']";
    page.open("search.html")?;
    go_to(page, STEP)?;
    page.click(&format!("{STEP} .live"))?;
    page.wait_until("document.activeElement.matches('.own-words input')")?;
    for key in ["z", "e", "b", "r", "a", "Enter"] {
        page.key(key)?;
    }
    page.click(&format!("{STEP} .to-run"))?;
    page.wait_until("location.hash.includes('search(zebra)')")?;
    page.assert_clean()
}

fn a_term_is_defined_and_leads_to_its_step(page: &mut Page) -> Result<()> {
    const TERM: &str = "[data-term=token-bucket][role=button]";
    page.open("rate-limiting.html")?;
    page.click(TERM)?;
    page.wait_text(".definition", "Token bucket")?;
    page.key("Escape")?;
    page.wait_gone(".definition")?;
    page.key("Enter")?;
    page.click(".definition a")?;
    page.wait_text(":target ~ .part h2", "A bucket and a burst")?;
    page.assert_clean()
}

fn it_can_be_read_without_scripts(page: &mut Page) -> Result<()> {
    page.devtools("Emulation.setScriptExecutionDisabled", json!({ "value": true }))?;
    page.goto(&format!("{}rate-limiting.html#/rate-limiting/bucket.2", page.url()))?;
    page.devtools("Emulation.setScriptExecutionDisabled", json!({ "value": false }))?;
    page.wait_until("document.querySelector(':target img').naturalWidth === 760")?;
    let seen = page.eval("document.querySelector(':target').innerText")?.to_string();
    ensure!(
        seen.contains("let 5 requests pass") && seen.contains("Answer: it is 5") && !seen.contains("Just show me"),
        "{seen}"
    );
    equal("live figures", page.count("canvas")?, 0)
}

fn the_single_file_has_articles(page: &mut Page) -> Result<()> {
    page.goto(&crate::setup::file_url(&page.dist().join("moving-parts.html"))?)?;
    super::front::search_finds(page, "GCRA", "A bucket and a burst")?;
    page.key("Enter")?;
    page.wait_for("[data-step='bucket.5'] canvas[width]")?;
    page.run("dispatchEvent(new Event('beforeprint'))", &[])?;
    equal("stills on paper", page.count(".on-paper")?, page.count(".frame")?)?;
    page.scroll_to(".next-topic")?;
    page.wait_until("document.querySelector('.next-topic img').naturalWidth > 0")?;
    page.click(".next-topic")?;
    page.wait_text("h1", "Retries")
}
