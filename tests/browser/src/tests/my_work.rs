//! Nothing that a user made is lost, or shown to the next person: two tabs, a shared computer, an
//! earlier release's storage, and a page that is a local file.

use anyhow::{Context, Result, ensure};
use serde_json::json;

use super::export::{KEEP, kept};
use super::figure_editor;
use super::own_lessons::drop_files;
use crate::page::{Page, equal};
use crate::setup;

crate::tests::tests![
    practice_exams_and_courses_lead_to_my_work_on_a_phone,
    homework_in_two_tabs_has_both_answers,
    homework_asks_who_is_there_and_can_be_removed,
    undo_in_one_tab_keeps_the_notes_from_another,
    a_sheet_is_offered_with_its_changes_and_follows_another_tab,
    a_design_an_interview_and_a_figure_open_again,
    a_double_click_erases_progress_once_and_undo_restores_it,
    an_earlier_releases_work_arrives_and_moves_to_another_browser,
    the_single_file_asks_before_it_closes_on_an_unsaved_lecture,
];

pub const HOMEWORK: &str = "#/homework?exercise=quorum/lost-disks,quorum/who-stores&seed=7";
pub const HAND_IN: &str = include_str!("../../../samples/hand-in-format-1.txt");
const PROGRESS: &str = include_str!("../../../samples/progress-format-2.txt");
/// All keys but that of the count of writes, by which tabs take turns.
pub const STORED_KEYS: &str = "[localStorage, sessionStorage].flatMap(Object.keys)
    .filter(key => key !== 'moving-parts.writes.1')";
pub const SHEET: &str = "document.querySelector('.pad textarea')?.value";
pub const ASKS_BEFORE_CLOSING: &str =
    "!dispatchEvent(new Event('beforeunload', { cancelable: true }))";

/// Opens a fragment in a second tab and switches to it. Returns the first tab and the second.
pub fn second_tab(page: &Page, fragment: &str) -> Result<(String, String)> {
    let first = page.window()?;
    let earlier = page.windows()?;
    page.run("window.other = open(arguments[0])", &[json!(page.url() + fragment)])?;
    page.wait_until("other.document.querySelector('main')")?;
    let second = page.windows()?.into_iter().find(|window| !earlier.contains(window));
    let second = second.context("no second tab")?;
    page.switch(&second)?;
    Ok((first, second))
}

pub fn close_second_tab(page: &Page, first: &str) -> Result<()> {
    page.switch(first)?;
    page.run("other.close()", &[]).map(drop)
}

pub fn listed_titles(page: &Page) -> Result<serde_json::Value> {
    page.wait_for(".work-list li")?;
    page.eval("[...document.querySelectorAll('.work-list b')].map(it => it.textContent)")
}

pub fn double_click(page: &Page, within: &str, says: &str) -> Result<()> {
    page.wait_text(within, says)?;
    let script = "\
        const button = [...document.querySelectorAll(arguments[0] + ' button')]
            .find(it => it.textContent.includes(arguments[1]));
        button.scrollIntoView({ block: 'center' });
        const { x, y, width, height } = button.getBoundingClientRect();
        const click = detail => document
            .elementFromPoint(x + width / 2, y + height / 2)
            .dispatchEvent(new MouseEvent('click', { detail, bubbles: true }));
        click(1);
        return new Promise(done => setTimeout(() => done(click(2)), 100));";
    page.run(script, &[json!(within), json!(says)]).map(drop)
}

pub fn answer_field(number: u32) -> String {
    format!(".exam-task:nth-of-type({number}) input")
}

pub fn begin_as_ada(page: &Page) -> Result<()> {
    page.open(HOMEWORK)?;
    page.type_into(".exam-name input", "Ada\n")?;
    page.type_into(&answer_field(1), "1")?;
    page.wait_text(".exam-hand-in", "1 of 2 answered")
}

pub fn save_hand_in(page: &Page) -> Result<String> {
    page.wait_text(".exam-hand-in", "2 of 2 answered")?;
    page.run(KEEP, &[])?;
    page.press(".exam-hand-in", "Save the file to hand in")?;
    Ok(String::from_utf8(kept(page, 0)?.2)?)
}

fn homework_in_two_tabs_has_both_answers(page: &mut Page) -> Result<()> {
    begin_as_ada(page)?;
    let (first, _) = second_tab(page, HOMEWORK)?;
    page.press(".exam-students", "Continue as Ada")?;
    page.type_into(&answer_field(2), "5")?;
    let from_second = save_hand_in(page)?;
    close_second_tab(page, &first)?;
    page.wait_until(&format!("document.querySelector('{}').value === '5'", answer_field(2)))?;
    let from_first = save_hand_in(page)?;
    for file in [&from_first, &from_second] {
        ensure!(file.contains("Answer 1: 1 ") && file.contains("Answer 2: 5 "), "{file}");
    }

    page.follow(&HOMEWORK.replace("homework", "exam"))?;
    page.wait_for(".exam-choice")?;
    drop_files(page, &[("first.txt", &from_first), ("second.txt", &from_second)])?;
    page.wait_text(".exam-card h2", "1 student, 100% right")?;
    page.assert_clean()
}

fn homework_asks_who_is_there_and_can_be_removed(page: &mut Page) -> Result<()> {
    begin_as_ada(page)?;
    page.open(HOMEWORK)?;
    page.wait_text(".exam-students", "Continue as Ada")?;
    equal("questions before the name", page.count(".exam-task")?, 0)?;
    page.type_into(".exam-name input", "Ben\n")?;
    page.wait_text(".exam-hand-in", "0 of 2 answered")?;
    page.press("main", "Use another name")?;
    page.press(".exam-students", "Continue as Ada")?;
    page.wait_text(".exam-hand-in", "1 of 2 answered")?;

    page.press(".exam-hand-in", "Remove my answers")?;
    page.wait_text(".removal", "cannot be undone")?;
    // The question begins on its harmless answer.
    page.wait_for(".removal button:focus")?;
    page.key(" ")?;
    page.wait_gone(".removal")?;
    page.wait_text(".exam-hand-in", "1 of 2 answered")?;
    let has_name = "JSON.stringify([localStorage, sessionStorage]).includes('Ada')";
    equal("Ada in the storage", page.eval(has_name)?, json!(false))?;

    page.press(".exam-hand-in", "Remove my answers")?;
    page.press(".removal", "Remove them")?;
    page.wait_text(".announced.done", "removed")?;
    equal("offers to undo", page.count(".undoable")?, 0)?;
    page.reload()?;
    page.wait_text(".exam-students", "Continue as Ben")?;
    equal("students", page.count(".exam-students li")?, 1)?;
    page.assert_clean()
}

fn undo_in_one_tab_keeps_the_notes_from_another(page: &mut Page) -> Result<()> {
    const MARKDOWN: &str = "document.querySelector('.writing-markdown textarea').value";
    page.open("#/lecture")?;
    page.press(".add-slides", "A text slide")?;
    page.type_into(".slide-form input", " retitled")?;
    let (first, _) = second_tab(page, "#/lecture")?;
    page.type_into(".slide-form .field:last-of-type textarea", "My notes")?;
    close_second_tab(page, &first)?;
    page.wait_until(&format!("{MARKDOWN}.includes('My notes')"))?;
    page.menu("Undo")?;
    page.wait_until(&format!("!{MARKDOWN}.includes('retitled')"))?;
    page.reload()?;
    page.wait_text(".lecture-summary", "1 slide ·")?;
    page.wait_until(&format!("/## A new slide\\n[^]*Notes: My notes/.test({MARKDOWN})"))?;
    page.assert_clean()
}

fn a_sheet_is_offered_with_its_changes_and_follows_another_tab(page: &mut Page) -> Result<()> {
    page.size(1280, 720)?;
    page.open("#/capacity")?;
    page.press("main", "10× the users")?;
    page.wait_until(&format!("{SHEET}?.includes('300 M users')"))?;

    let (first, _) = second_tab(page, "#/capacity")?;
    page.wait_text(".latest-work", "Photo sharing")?;
    ensure!(page.rect(".latest-work")?[1] < 100.0, "the offer is not at the top");
    page.click(".latest-work button")?;
    page.wait_until(&format!("{SHEET}?.includes('300 M users')"))?;
    page.tab("Sheet")?;
    page.type_into(".pad textarea", "\nmine = 1 GB\n")?;
    page.wait_until("location.hash.includes('mine')")?;
    close_second_tab(page, &first)?;
    page.wait_until(&format!("/300 M users/.test({SHEET}) && /mine = 1 GB/.test({SHEET})"))?;
    page.click(".bar-tools > a[href='#/work']")?;
    page.wait_text(".work-list", "Photo sharing")?;
    equal("items", page.count(".work-list li")?, 1)?;
    page.assert_clean()
}

fn practice_exams_and_courses_lead_to_my_work_on_a_phone(page: &mut Page) -> Result<()> {
    page.size(390, 720)?;
    page.open("#/work")?;
    for (fragment, content) in
        [("#/practice", ".practice-page"), ("#/exam", "main.exam"), ("#/courses", ".to-courses")]
    {
        page.follow(fragment)?;
        page.wait_for(content)?;
        page.click(".bar-tools > a[href='#/work']")?;
        page.wait_text("main h1", "My work")?;
    }
    page.assert_clean()
}

fn a_design_an_interview_and_a_figure_open_again(page: &mut Page) -> Result<()> {
    const BUSY: &str = "#/design?challenge=busy";
    const HAS_CACHE: &str = "decodeURIComponent(location.hash).includes('cache: cache')";
    page.size(1280, 800)?;
    page.open(BUSY)?;
    page.click("[data-key='design/add/cache']")?;
    page.wait_until(HAS_CACHE)?;
    page.open(BUSY)?;
    page.press(".latest-work", "One busy server")?;
    page.wait_until(HAS_CACHE)?;

    page.open("#/interview")?;
    page.press(".bench", "Chat")?;
    page.wait_until("location.hash.includes('problem=chat')")?;
    page.open("#/interview")?;
    page.press(".latest-work", "Chat")?;
    page.wait_until("location.hash.includes('problem=chat')")?;

    page.open("#/hash-ring?servers=7&t=1")?;
    figure_editor::open(page, "Edit")?;
    page.type_into(figure_editor::CAPTION, "Our ring")?;
    page.run("sessionStorage.clear()", &[])?;
    page.open("#/work")?;
    equal("my work", listed_titles(page)?, json!(["Our ring", "Chat", "One busy server"]))?;
    page.press(".work-list", "Our ring")?;
    page.type_into(figure_editor::CAPTION, " today")?;
    ensure!(figure_editor::code(page)?.contains("servers=7"), "the figure has another run");
    page.open("#/work")?;
    equal(
        "after an edit",
        listed_titles(page)?,
        json!(["Our ring today", "Chat", "One busy server"]),
    )?;
    page.assert_clean()
}

fn a_double_click_erases_progress_once_and_undo_restores_it(page: &mut Page) -> Result<()> {
    page.open("#/courses")?;
    drop_files(page, &[("progress.txt", PROGRESS)])?;
    page.wait_text(".announced", "Added your progress.")?;
    page.wait_text("main", "You have finished 1 lesson")?;
    double_click(page, "main", "Erase")?;
    page.wait_text("main", "You have finished 0 lessons.")?;
    page.press(".undoable", "Undo")?;
    page.wait_text("main", "You have finished 1 lesson")?;
    page.assert_clean()
}

fn an_earlier_releases_work_arrives_and_moves_to_another_browser(page: &mut Page) -> Result<()> {
    let stored = json!({
        "draft.1": include_str!("../../../samples/draft-format-1.txt"),
        "lecture.1.7": "Moving Parts draft, format 1, saved at 1000\n# Week 1\n",
        "texts.1.capacity": "20\n# Größe\ndisk = 3TB",
        "homework.1.0000.student 7": HAND_IN,
        "progress.2": PROGRESS,
    });
    let titles =
        json!(["Quorums: Student 7", "Growing a cache", "Lessons and practice", "Week 1", "Größe"]);
    page.before_load(KEEP);
    page.open("#/work")?;
    page.wait_text("main", "Nothing yet")?;
    let store = "for (const [key, value] of Object.entries(arguments[0]))
        localStorage['moving-parts.' + key] = value";
    page.run(store, &[stored])?;
    page.reload()?;
    equal("after the update", &listed_titles(page)?, &titles)?;
    page.press("main", "Save my work as a file")?;
    let (name, _, bytes) = kept(page, 0)?;
    page.wait_text(".announced", "Homework is not in it")?;

    page.run("localStorage.clear(); sessionStorage.clear()", &[])?;
    page.open("#/lecture")?;
    drop_files(page, &[(&name, &String::from_utf8(bytes)?)])?;
    page.wait_text(".announced", "Added 2 lectures, 1 sheet and your progress.")?;
    let without_homework = json!(titles.as_array().context("no list")?[1..]);
    equal("in another browser", listed_titles(page)?, without_homework)?;
    double_click(page, ".work-list", "Delete")?;
    page.wait_text(".undoable", "Deleted “Growing a cache”")?;
    equal("items after a double click", page.count(".work-list li")?, 3)?;
    page.press(".work-list", "Größe")?;
    page.wait_until(&format!("{SHEET} === '# Größe\\ndisk = 3TB'"))?;
    page.assert_clean()
}

fn the_single_file_asks_before_it_closes_on_an_unsaved_lecture(page: &mut Page) -> Result<()> {
    page.open("#/lecture")?;
    page.press(".add-slides", "A title slide")?;
    equal("a question on the hosted site", page.eval(ASKS_BEFORE_CLOSING)?, json!(false))?;

    let file = setup::file_url(&page.dist().join("moving-parts.html"))?;
    page.goto(&format!("{file}#/work"))?;
    page.wait_text("main", "This page is a local file")?;
    page.press("main", "New lecture")?;
    page.wait_text(".lecture-summary", "No slides yet")?;
    equal("a question before any change", page.eval(ASKS_BEFORE_CLOSING)?, json!(false))?;
    page.press(".add-slides", "A title slide")?;
    page.wait_text(".lecture-summary", "not downloaded yet")?;
    equal("a question after a change", page.eval(ASKS_BEFORE_CLOSING)?, json!(true))?;
    page.run(KEEP, &[])?;
    page.click(".to-my-work")?;
    page.press("main", "Save my work as a file")?;
    kept(page, 0)?;
    equal("a question after saving", page.eval(ASKS_BEFORE_CLOSING)?, json!(false))?;
    // Other tests open the same file.
    page.run("localStorage.clear()", &[])?;
    equal("console errors", page.errors()?, vec![])
}
