//! A topic's article, as a newcomer reads it.

use anyhow::{Result, ensure};
use serde_json::json;

use crate::page::{Page, equal};

crate::tests::tests![
    nothing_jumps_and_only_near_figures_have_a_run,
    the_first_screen_answers_and_has_one_thing_to_press,
    a_guess_plays_its_variation,
    an_essays_table_follows_its_fault_and_its_rows,
    a_deeper_chapter_is_a_page_of_its_own,
    the_menu_has_the_last_chapter_after_a_jump_to_the_end,
    a_released_address_leads_to_its_step,
    a_chapter_is_ticked_by_its_task_and_not_by_scrolling,
    a_task_is_solved_by_keyboard_and_stays_solved,
    a_term_is_defined_and_leads_to_its_step,
    a_click_on_a_drawn_search_box_lets_the_reader_type,
    it_can_be_read_without_scripts on [Chromium],
    the_single_file_has_articles,
];

// Two steps of the article on rate limiting.
const QUESTION: &str = "[data-step='bucket.2']";
const TASK: &str = "[data-step='bucket.6']";

/// Scrolls to a step's figure, and waits until it runs.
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
        go_to(page, QUESTION)?;
        let seen =
            page.eval(&format!("document.querySelector(\"{QUESTION}\").innerText"))?.to_string();
        ensure!(seen.contains("let 5 requests pass"), "the explanation waits: {seen}");
        page.wait_for(&format!("{QUESTION} .replay[aria-label=Pause]"))?;
        page.wait_for(&format!("{QUESTION} .replay .stroked"))?;
        for step in [TASK, "[data-step='edge.1']", "[data-step='gateways.4']"] {
            go_to(page, step)?;
        }
        page.wait_gone(&format!("{QUESTION} canvas"))?;
        equal("the heights of the steps", page.eval(HEIGHTS)?, before)?;
    }
    page.assert_clean()
}

fn the_first_screen_answers_and_has_one_thing_to_press(page: &mut Page) -> Result<()> {
    for (width, height) in [(1280, 800), (390, 844)] {
        page.size(width, height)?;
        page.open("quorum.html")?;
        page.wait_for(".first-answer canvas[width]")?;
        for part in [".first-answer .pill", ".in-short .prose", ".start-reading a"] {
            let bottom = page.eval(&format!(
                "document.querySelector('{part}').getBoundingClientRect().bottom"
            ))?;
            ensure!(
                bottom.as_f64() <= Some(height.into()),
                "{part} ends at {bottom}, below the first screen"
            );
        }
        page.press(".first-answer", "Let Ben wait for only 2")?;
        page.wait_for(".first-answer canvas[aria-label*='they may share none']")?;
        page.wait_text(".first-answer .pill", "Let Ben wait for 3")?;
    }
    page.assert_clean()
}

fn a_guess_plays_its_variation(page: &mut Page) -> Result<()> {
    page.open("quorum.html")?;
    go_to(page, ".passage:has(.guess-strip)")?;
    equal(
        "the reply before a guess",
        page.eval("document.querySelector('.reply').innerText")?,
        json!(""),
    )?;
    page.click(".guess-strip button:not([data-right])")?;
    page.wait_until("document.querySelector('.reply').innerText.startsWith('Not quite.')")?;
    page.wait_for(".passage:has(.before[data-changed]) .replay .stroked")?;
    page.click(".after[data-changed] .reset")?;
    page.wait_gone("[data-changed]")?;
    page.assert_clean()
}

fn an_essays_table_follows_its_fault_and_its_rows(page: &mut Page) -> Result<()> {
    const STEP: &str = ".passage:has(.alternatives)";
    const LOST_BY_WRITE_BACK: &str = "Number(
        [...document.querySelectorAll('.alternative')]
            .find(it => it.textContent.startsWith('Write-back')).lastChild.textContent
    )";
    page.open("cache.html")?;
    go_to(page, STEP)?;
    equal("headings of steps", page.count(".passage h3")?, 0)?;
    equal("rows", page.count(".alternative")?, 6)?;
    equal("writes lost", page.eval(LOST_BY_WRITE_BACK)?, json!(0))?;

    page.click(".alternatives input")?;
    page.wait_until(&format!("{LOST_BY_WRITE_BACK} > 0"))?;
    page.press(".alternatives", "Write-back")?;
    page.wait_text(".alternative [aria-pressed=true]", "Write-back")?;
    page.wait_for(".alternatives input:checked")?;

    page.click(&format!("{STEP} .after .reset"))?;
    page.wait_until(&format!("{LOST_BY_WRITE_BACK} === 0"))?;
    page.wait_gone(".alternatives input:checked")?;
    page.assert_clean()
}

fn the_menu_has_the_last_chapter_after_a_jump_to_the_end(page: &mut Page) -> Result<()> {
    page.open("quorum.html")?;
    page.wait_for("[data-alive] h1")?;
    page.run("scrollTo({ top: document.body.scrollHeight, behavior: 'instant' })", &[])?;
    page.click(".more-menu summary")?;
    page.wait_text(".menu-group", "Which W and R should you use?")
}

fn a_deeper_chapter_is_a_page_of_its_own(page: &mut Page) -> Result<()> {
    let single_file = crate::setup::file_url(&page.dist().join("moving-parts.html"))?;
    for address in [page.url() + "quorum.html", single_file + "#/quorum/read"] {
        page.goto(&address)?;
        page.click("[data-alive] .deeper [data-leads-to=sloppy]")?;
        page.wait_text("[data-alive] h1", "sloppy quorum")?;
        go_to(page, ".passage")?;
        page.menu("Mark as done")?;
        page.click(".ways-out a")?;
        page.wait_for(".deeper [data-leads-to=sloppy][data-finished]")?;
        page.back()?;
        page.wait_text("[data-alive] h1", "sloppy quorum")?;
    }
    Ok(())
}

fn a_released_address_leads_to_its_step(page: &mut Page) -> Result<()> {
    page.open("quorum.html#/quorum/sloppy.2")?;
    page.wait_for("[data-step='sloppy.2'] canvas[width]")?;
    // The article skips this step.
    page.follow("#/quorum/quorum-rule.3")?;
    page.wait_text(".lesson h1", "A small W needs a large R")?;
    page.back()?;
    page.wait_for("[data-step='sloppy.2'] canvas[width]")?;
    page.assert_clean()
}

fn a_chapter_is_ticked_by_its_task_and_not_by_scrolling(page: &mut Page) -> Result<()> {
    page.open("rate-limiting.html")?;
    go_to(page, "[data-chapter=bucket] .passage:last-of-type")?;
    page.wait_until("localStorage['moving-parts.work.1.progress-0']?.includes('bucket')")?;
    equal("ticks after scrolling", page.count("[data-finished]")?, 0)?;
    go_to(page, TASK)?;
    page.click(&format!("{TASK} .solve"))?;
    page.wait_for(".toc [data-leads-to=bucket][data-finished]")?;
    page.reload()?;
    page.wait_for(".toc [data-leads-to=bucket][data-finished]")?;
    page.assert_clean()
}

fn a_task_is_solved_by_keyboard_and_stays_solved(page: &mut Page) -> Result<()> {
    let state = format!("{TASK} .task-state");
    page.open("rate-limiting.html")?;
    go_to(page, TASK)?;
    page.run("document.querySelector(arguments[0] + ' input').focus()", &[json!(TASK)])?;
    page.keys("ArrowRight", 2)?;
    page.wait_text(&state, "The goal is lower.")?;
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
    page.wait_text(":target h2", "Token bucket and leaky bucket")?;
    page.assert_clean()
}

fn it_can_be_read_without_scripts(page: &mut Page) -> Result<()> {
    page.devtools("Emulation.setScriptExecutionDisabled", json!({ "value": true }))?;
    page.goto(&format!("{}rate-limiting.html#/rate-limiting/bucket.2", page.url()))?;
    page.devtools("Emulation.setScriptExecutionDisabled", json!({ "value": false }))?;
    page.wait_until("document.querySelector(':target img').naturalWidth === 760")?;
    let seen = page.eval("document.querySelector(':target').innerText")?.to_string();
    ensure!(seen.contains("let 5 requests pass") && seen.contains("How many pass?"), "{seen}");
    equal("live figures", page.count("canvas")?, 0)
}

fn the_single_file_has_articles(page: &mut Page) -> Result<()> {
    page.goto(&crate::setup::file_url(&page.dist().join("moving-parts.html"))?)?;
    super::front::search_finds(
        page,
        "Token bucket and leaky bucket",
        "Token bucket and leaky bucket",
    )?;
    page.key("Enter")?;
    page.wait_for("[data-step='bucket.1'] canvas[width]")?;
    page.run("dispatchEvent(new Event('beforeprint'))", &[])?;
    equal("stills on paper", page.count(".on-paper")?, page.count(".frame")?)?;
    page.scroll_to(".recap")?;
    page.wait_until("document.querySelector('.recap img').naturalWidth > 0")?;
    page.click(".next-topic")?;
    page.wait_text("h1", "Retries")
}
