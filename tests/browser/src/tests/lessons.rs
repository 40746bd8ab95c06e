//! Lessons as a reader takes them: questions and answers, buttons that stay in place, and exploring
//! in between.

use anyhow::{Context, Result, ensure};
use moving_parts::explainers::lesson::own;
use moving_parts::link;
use serde_json::json;

use super::sample_explainers;
use crate::page::{Page, equal};

crate::tests::tests![
    an_answer_plays_the_step_to_its_end,
    a_reload_asks_the_question_again,
    buttons_stay_in_their_places,
    the_end_key_stops_at_the_end_of_the_step,
    exploring_a_copy_of_the_run_and_coming_back,
    an_old_link_with_other_settings_has_no_lesson_text,
    after_a_click_space_plays,
    the_latency_explainer_compares_requests,
    an_empty_last_line_has_help,
    the_archive_is_fetched_only_for_a_step_that_it_has,
    a_lecture_opens_with_an_archived_step_and_a_missing_one,
];

const ASKED: &str = "#/quorum?lesson=majority.4";
const TIME: &str = ".transport .t";

fn an_answer_plays_the_step_to_its_end(page: &mut Page) -> Result<()> {
    page.open(ASKED)?;
    page.wait_for(".answers button")?;
    // Until the reader has chosen an answer, neither the number under the picture nor the text
    // shows the right one.
    page.wait_text(".fact .n", "?")?;
    equal("verdicts", page.count(".lesson .verdict")?, 0)?;
    let begins = page.text(TIME)?;
    // Pressing the number key of an option chooses this option.
    page.key("1")?;
    page.wait_for(".answers .chosen, .answers .right")?;
    page.wait_until(&format!("document.querySelector('{TIME}').textContent !== {begins:?}"))?;
    page.wait_text(".lesson .verdict", "Right:")?;
    page.wait_for(".answers .right")?;
    ensure!(page.text(".fact .n")? != "?", "the figure is still hidden");
    page.assert_clean()
}

fn the_archive_is_fetched_only_for_a_step_that_it_has(page: &mut Page) -> Result<()> {
    const HAS_FETCHED: &str =
        "performance.getEntriesByType('resource').some((it) => it.name.includes('--archive'))";
    let entry = moving_parts::explainers::find("kafka").context("no topic")?;
    let lesson =
        teaching::lessons_of(entry).iter().find(|it| it.steps_by_name().len() > it.steps.len());
    let lesson = lesson.context("no step is archived")?;
    let mut steps = lesson.steps_by_name().into_iter();
    let archived = steps.find(|step| lesson.live_step(step.name).is_none()).context("no step")?;

    page.open(&link::write(&lesson.link(lesson.first_step())))?;
    page.wait_for(&format!(".dots[aria-label='Step 1 of {}']", lesson.steps.len()))?;
    ensure!(page.eval(HAS_FETCHED)? == json!(false), "a live step has fetched the archive");

    page.follow(&link::write(&lesson.link(archived.name)))?;
    page.wait_text(".lesson h1", archived.title)?;
    page.wait_for(&format!(".dots[aria-label$=' of {}']", lesson.steps.len() + 1))?;
    ensure!(page.eval(HAS_FETCHED)? == json!(true), "the step has not come from the archive");
    page.assert_clean()
}

fn a_lecture_opens_with_an_archived_step_and_a_missing_one(page: &mut Page) -> Result<()> {
    let lecture = "# Mine\n\n- Format: 2\n\n\
                   ## Old\n\n- Built-in step: `#/kafka?lesson=idle.1`\n\n\
                   ## Lost\n\n- Built-in step: `#/new?lesson=a.1`\n";
    page.open(&link::write(&own::link(lecture, 0)))?;
    page.wait_text(".lesson", "consumer")?;
    page.follow(&link::write(&own::link(lecture, 1)))?;
    page.wait_text(".lesson", "there is no built-in step “#/new?lesson=a.1”")?;
    page.assert_clean()
}

fn a_reload_asks_the_question_again(page: &mut Page) -> Result<()> {
    page.open(ASKED)?;
    page.wait_for(TIME)?;
    let begins = page.text(TIME)?;
    page.click(".answers button")?;
    page.wait_for(".lesson .verdict")?;
    page.wait_until("/[?&]t=/.test(location.hash)")?;
    page.reload()?;
    page.wait_for(".answers button")?;
    equal("verdicts", page.count(".lesson .verdict")?, 0)?;
    equal("the moment", page.text(TIME)?, begins)?;
    page.assert_clean()
}

/// In all steps of a lesson, the buttons are in the same places and nothing scrolls, on a large
/// screen and on a phone. On a phone the picture takes the room that the words leave, so there the
/// play bar moves with its lower edge.
fn buttons_stay_in_their_places(page: &mut Page) -> Result<()> {
    const PLACES: &str = "\
        JSON.stringify(
            [
                '.steps .back',
                '.steps .next',
                ...(innerWidth > 860 ? ['.transport .try', '.play'] : [])
            ].map(css => {
                const box = document.querySelector(css)?.getBoundingClientRect();
                return box && [box.x, box.y].map(Math.round);
            })
        )";
    // On a phone, a step with controls scrolls below its buttons.
    const WHOLE: &str = "\
        (document.documentElement.scrollHeight <= innerHeight ||
            (innerWidth <= 860 && !!document.querySelector('.figure-bar'))) &&
            ['.pictures', '.steps'].every(css => {
                const box = document.querySelector(css).getBoundingClientRect();
                return box.top >= 0 && box.bottom <= innerHeight + 1;
            })";
    for (width, height) in [(1280, 800), (390, 844)] {
        page.size(width, height)?;
        for entry in sample_explainers() {
            let lesson = &teaching::lessons_of(entry)[0];
            let mut known = None;
            page.open(&format!("#/{}?lesson={}.1", entry.meta.slug, lesson.slug))?;
            // A phone's scroll bar takes no room.
            page.run("document.documentElement.style.scrollbarWidth = 'none'", &[])?;
            for (step, position) in lesson.steps.iter().map(|step| step.name).zip(1..) {
                page.follow(&format!("#/{}?lesson={}.{step}", entry.meta.slug, lesson.slug))?;
                page.wait_step(position)?;
                ensure!(
                    page.eval(WHOLE)? == json!(true),
                    "{} {}.{step} is not on one screen",
                    entry.meta.slug,
                    lesson.slug
                );
                let places = page.eval(PLACES)?;
                let known = known.get_or_insert_with(|| places.clone());
                equal(&format!("{} {}.{step}", entry.meta.slug, lesson.slug), &places, known)?;
            }
        }
    }
    page.assert_clean()
}

fn the_end_key_stops_at_the_end_of_the_step(page: &mut Page) -> Result<()> {
    page.open("#/hash-ring?lesson=join-leave.1")?;
    page.wait_step(1)?;
    page.key("End")?;
    page.wait_for(".play:not([aria-label=Pause])")?;
    page.wait_text(TIME, "4.0 s")?;
    page.assert_clean()
}

fn exploring_a_copy_of_the_run_and_coming_back(page: &mut Page) -> Result<()> {
    page.open("#/kafka?lesson=eager.2")?;
    page.click(".answers button:nth-child(3)")?;
    page.wait_text(".lesson .verdict", "Right")?;
    let run = page.eval("location.hash.match(/do=[^&]*/)[0]")?;
    page.click(".try")?;
    page.wait_text(".door", "The lesson waits at step 2")?;
    page.wait_until(&format!(
        "location.hash.includes({run}) && /back=eager.2/.test(location.hash)"
    ))?;
    page.click(".actions button")?;
    page.wait_until("/;/.test(location.hash.match(/do=[^&]*/)[0])")?;
    page.press(".door", "Back to the lesson")?;
    // After the reader has explored and come back, the lesson is as it was before: its question is
    // still answered.
    page.wait_text(".lesson .verdict", "Right")?;
    page.wait_until(&format!("location.hash.match(/do=[^&]*/)[0] === {run}"))?;
    // After a reload in Explore, there is still a way back to the lesson.
    page.click(".try")?;
    page.wait_until("/back=eager.2/.test(location.hash)")?;
    page.reload()?;
    page.press(".door", "Back to the lesson")?;
    page.wait_step(2)?;
    page.assert_clean()
}

/// A link from an older version may have settings that no longer match the lesson step.
fn an_old_link_with_other_settings_has_no_lesson_text(page: &mut Page) -> Result<()> {
    page.open("#/quorum?r=1&delay=lnkd-disk&load=60&span=2000&lesson=majority.2")?;
    page.wait_text(".lesson", "This link opens the step with settings or actions")?;
    equal("questions", page.count(".guess")?, 0)?;
    page.press(".lesson", "Show the lesson’s run")?;
    page.wait_until(
        "!document.querySelector('.lesson').textContent.includes('This link opens the step')",
    )?;
    page.wait_text(".lesson h1", "Stale reads and majorities")?;
    equal("questions", page.count(".guess")?, 1)?;
    page.assert_clean()
}

/// After a click on a button, the space bar plays the run. If the reader came to the button by
/// keyboard, the space bar presses the button.
fn after_a_click_space_plays(page: &mut Page) -> Result<()> {
    page.open("#/hash-ring?t=0")?;
    page.wait_for(".speed")?;
    page.click(".speed")?;
    let speed = page.text(".speed")?;
    page.key(" ")?;
    page.wait_for(".play[aria-label=Pause]")?;
    equal("speed", page.text(".speed")?, speed.clone())?;
    page.key(" ")?;
    page.wait_for(".play[aria-label=Play]")?;
    page.run("document.querySelector('.speed').focus()", &[])?;
    page.key(" ")?;
    page.wait_until(&format!("document.querySelector('.speed').textContent !== {speed:?}"))?;
    equal("paused", page.count(".play[aria-label=Play]")?, 1)?;
    page.assert_clean()
}

fn the_latency_explainer_compares_requests(page: &mut Page) -> Result<()> {
    page.open("#/latency")?;
    page.wait_for(".stage-side")?;
    page.menu("Compare")?;
    page.wait_until("document.querySelectorAll('.stage-side').length === 2")?;
    page.wait_until("/show=path/.test(location.hash)")?;
    // The comparison shows the path of a request. When the comparison ends, the page shows the
    // table again.
    page.menu("Compare")?;
    page.wait_until("/show=journey/.test(location.hash) && !/vs\\./.test(location.hash)")?;
    page.wait_until("document.querySelectorAll('.stage-side').length === 1")?;
    page.assert_clean()
}

fn an_empty_last_line_has_help(page: &mut Page) -> Result<()> {
    page.open("#/latency?show=path&path=query%205%20ms")?;
    page.wait_for(".pad textarea")?;
    page.click(".pad textarea")?;
    page.run(crate::keys::CARET_TO_END, &[])?;
    page.type_into(".pad textarea", "\n")?;
    page.wait_text(".pad-examples", "all of")?;
    ensure!(page.count(".pad .wrong")? == 0, "an empty line is marked as a mistake");
    page.assert_clean()
}
