//! Courses, and what the page remembers of a reader.

use anyhow::{Context, Result};
use serde_json::json;

use super::own_lessons::{LESSON, drop_files};
use crate::page::{Page, equal};

crate::tests::tests![
    a_course_leads_from_lesson_to_lesson,
    the_front_page_and_a_reload_keep_the_course_and_the_position,
    a_missed_prediction_is_asked_again_after_some_days,
    progress_is_saved_erased_and_opened,
    an_own_course_opens_with_its_lessons,
    a_figure_stores_nothing,
    a_course_works_without_storage,
];

const STORED: &str = "localStorage.length + sessionStorage.length";

fn finish_the_first_lesson(page: &Page) -> Result<()> {
    page.open("")?;
    page.click(".way-in .go-on[href*=scale-out]")?;
    page.wait_for("[data-alive] .part:has(.to-course)")?;
    page.menu("Mark as done")?;
    page.wait_for(".toc [data-finished]")?;
    page.click(".to-course")?;
    page.wait_text(".course-start", "1 of 12 lessons finished")
}

fn a_course_leads_from_lesson_to_lesson(page: &mut Page) -> Result<()> {
    finish_the_first_lesson(page)?;
    page.wait_text(".go-on", "Continue: Latency and round-trip time")?;
    page.click(".go-on")?;
    page.wait_text(".course-place b", "Lesson 2 of 12")?;
    page.reload()?;
    page.wait_text(".signpost", "Next: Load balancing: sharing the work")?;
    page.click(".signpost .go-on")?;
    page.wait_text("h1", "Load balancing")?;
    page.wait_text(".signpost", "That was lesson 3 of 12")?;
    page.click(".signpost .go-on")?;
    page.wait_text("h1", "Caching")?;
    page.scroll_to("[data-alive] .part:has(.to-course) .passage:nth-of-type(2)")?;
    page.wait_until("/cache.*\\.2$/m.test(localStorage['moving-parts.work.1.progress-0'])")?;
    page.open("")?;
    page.wait_text(".returning", "Continue: Why cache? Cache-aside and the hit ratio, step 2")?;
    equal("finished stops", page.count(".first-path .finished")?, 3)?;
    page.wait_text(".first-path [aria-current]", "Why cache?")?;
    page.click(".returning a")?;
    page.wait_until("document.activeElement.closest('.passage')?.dataset.step.endsWith('.2')")?;
    page.assert_clean()
}

fn the_front_page_and_a_reload_keep_the_course_and_the_position(page: &mut Page) -> Result<()> {
    page.open("#/courses?course=week")?;
    page.wait_text(".course-lessons span small", "Scaling")?;
    page.click(".go-on")?;
    page.wait_text(".course-place", "An interview in a week")?;
    page.scroll_to(".signpost")?;
    page.reload()?;
    page.wait_for(".signpost")?;
    page.wait_until(
        "Math.abs(document.querySelector('.signpost').getBoundingClientRect().top) < innerHeight",
    )?;
    page.open("")?;
    page.wait_text(".way-in .go-on", "Continue your course")?;
    page.click(".way-in .go-on")?;
    page.wait_text(".course-place", "An interview in a week")?;
    page.assert_clean()
}

fn a_missed_prediction_is_asked_again_after_some_days(page: &mut Page) -> Result<()> {
    page.open("#/hash-ring?lesson=join-leave.2")?;
    page.press(".answers", "83%")?;
    page.wait_text(".verdict", "Not “about 83%”")?;
    page.follow("#/courses")?;
    page.wait_text(".missed", "asked again in 3 days")?;

    page.before_load("{ const now = Date.now; Date.now = () => now() + 4 * 86400e3; }");
    page.open("")?;
    page.wait_text(".returning", "Try 1 missed prediction again")?;
    page.click(".returning a[href='#/courses']")?;
    page.wait_text(".missed", "What share of the keys will change their server?")?;
    page.click(".missed a")?;
    page.press(".answers", "15%")?;
    page.wait_text(".verdict", "Right")?;
    page.press(".steps", "Done")?;
    page.wait_text("h1", "Courses and your progress")?;
    equal("missed predictions", page.count(".missed")?, 0)?;
    page.assert_clean()
}

fn progress_is_saved_erased_and_opened(page: &mut Page) -> Result<()> {
    page.open("#/hash-ring?lesson=join-leave.6")?;
    page.wait_step(6)?;
    page.follow("#/courses")?;
    page.wait_text("main", "You have finished 0 lessons.")?;
    page.open("#/courses")?;
    for step in 1..=5 {
        page.follow(&format!("#/hash-ring?lesson=join-leave.{step}"))?;
        page.wait_step(step)?;
    }
    page.follow("#/courses")?;
    page.wait_text("main", "You have finished 1 lesson.")?;
    // Catches the file that would be downloaded.
    let watch = "const was = URL.createObjectURL;
        URL.createObjectURL = blob => {
            blob.text().then(text => { window.saved = text; });
            return was.call(URL, blob);
        };
        HTMLAnchorElement.prototype.click = () => {};";
    page.run(watch, &[])?;
    page.press("main", "Save my work as a file")?;
    page.wait_until("window.saved")?;
    let saved = page.eval("saved")?;
    page.press(".announced", "Dismiss")?;
    page.press("main", "Erase")?;
    page.wait_text("main", "You have finished 0 lessons.")?;
    equal("stored keys", page.eval(super::my_work::STORED_KEYS)?, json!([]))?;
    drop_files(page, &[("progress.txt", saved.as_str().context("a text")?)])?;
    page.wait_text("main", "You have finished 1 lesson.")?;
    page.assert_clean()
}

fn an_own_course_opens_with_its_lessons(page: &mut Page) -> Result<()> {
    let course = ("course.md", include_str!("../../../samples/course-format-1.md"));
    page.open("")?;
    drop_files(page, &[course])?;
    page.wait_text("main [role=alert]", "Line 17: the file lesson-format-1.md is missing")?;
    drop_files(page, &[course, ("lesson-format-1.md", LESSON)])?;
    page.wait_text("main", "Put together by The teacher")?;
    page.click("section:last-of-type .course-lessons a")?;
    for step in 1..=3 {
        page.wait_step(step)?;
        page.click(".steps .next")?;
    }
    page.wait_text(".course-lessons .finished", "Growing a cache")?;
    page.assert_clean()
}

fn a_figure_stores_nothing(page: &mut Page) -> Result<()> {
    page.goto(&format!("{}?embed#/hash-ring?lesson=join-leave.2", page.url()))?;
    page.press(".answers", "83%")?;
    page.wait_text(".verdict", "Not “about 83%”")?;
    equal("stored values", page.eval(STORED)?, json!(0))?;
    page.assert_clean()
}

fn a_course_works_without_storage(page: &mut Page) -> Result<()> {
    page.before_load(
        "const get = () => { throw new DOMException('no', 'SecurityError'); };
        for (const name of ['localStorage', 'sessionStorage']) {
            Object.defineProperty(window, name, { get });
        }",
    );
    finish_the_first_lesson(page)?;
    page.follow("#/courses")?;
    page.wait_text("main", "your progress ends with this tab")?;
    page.assert_clean()
}
