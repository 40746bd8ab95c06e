//! The next student, and other local files, get neither a student's answers nor an exam's secret.

use anyhow::{Result, ensure};
use serde_json::json;

use super::export::kept;
use super::my_work::{HAND_IN, HOMEWORK, answer_field, begin_as_ada, save_hand_in};
use super::own_lessons::drop_files;
use crate::page::{Page, equal};
use crate::setup;

crate::tests::tests![
    handing_in_offers_a_removal_that_the_next_student_cannot_undo,
    a_students_own_file_opens_as_homework,
    a_new_homework_has_a_seal_of_its_own,
    the_single_file_stores_no_readable_answer_or_secret,
];

const STORAGE: &str = "JSON.stringify([localStorage, sessionStorage])";

fn handing_in_offers_a_removal_that_the_next_student_cannot_undo(page: &mut Page) -> Result<()> {
    begin_as_ada(page)?;
    page.type_into(&answer_field(2), "5")?;
    save_hand_in(page)?;
    page.wait_text(".exam-leaving:not([hidden])", "remove your answers")?;

    page.follow("#/work")?;
    page.press("main", "Save my work as a file")?;
    let backup = String::from_utf8(kept(page, 1)?.2)?;
    ensure!(!backup.contains("Ada"), "{backup}");

    page.follow(HOMEWORK)?;
    page.press(".exam-students", "Remove")?;
    page.press(".removal", "Remove them")?;
    page.type_into(".exam-name input", "Ben\n")?;
    page.wait_text(".exam-hand-in", "0 of 2 answered")?;
    equal("offers to undo", page.count(".undoable")?, 0)?;
    page.assert_clean()
}

fn a_students_own_file_opens_as_homework(page: &mut Page) -> Result<()> {
    page.open("#/work")?;
    drop_files(page, &[("mine.homework.txt", HAND_IN)])?;
    page.press(".exam-students", "Continue as Student 7")?;
    page.wait_for(".exam-hand-in")?;
    page.assert_clean()
}

fn a_new_homework_has_a_seal_of_its_own(page: &mut Page) -> Result<()> {
    const LINK: &str = "document.querySelector('[aria-label=\"Link to the homework\"]')?.value";
    let new_homework = || -> Result<String> {
        page.open("#/exam?exercise=quorum/lost-disks")?;
        page.wait_until(&format!("/seal=[0-9a-f]{{32}}/.test({LINK})"))?;
        Ok(serde_json::from_value(page.eval(&format!("new URL({LINK}).hash"))?)?)
    };
    let seal_of = |link: &str| link.split('&').find(|it| it.starts_with("seal=")).map(String::from);
    let (homework, another) = (new_homework()?, new_homework()?);
    let [seal, other_seal] = [&homework, &another].map(|link| seal_of(link).unwrap_or_default());
    ensure!(seal != other_seal, "two exams have {seal}");

    page.open(&homework)?;
    page.type_into(".exam-name input", "Ada\n")?;
    page.type_into(&answer_field(1), "1")?;
    page.wait_text(".exam-hand-in", "1 of 1 answered")?;
    page.open(&homework.replace(&seal, &other_seal))?;
    page.wait_for(".exam-name")?;
    equal("students with the seed alone", page.count(".exam-students li")?, 0)?;
    page.open(&homework)?;
    page.wait_text(".exam-students", "Continue as Ada")?;
    page.assert_clean()
}

fn the_single_file_stores_no_readable_answer_or_secret(page: &mut Page) -> Result<()> {
    const SECRET: &str = "00112233445566778899aabbccddeeff";
    let file = setup::file_url(&page.dist().join("moving-parts.html"))?;
    page.goto(&format!("{file}{HOMEWORK}"))?;
    page.type_into(".exam-name input", "Ada Byte\n")?;
    page.type_into(&answer_field(1), "70707")?;
    page.wait_text(".exam-hand-in", "1 of 2 answered")?;

    let exam = format!("{file}{}&secret={SECRET}", HOMEWORK.replace("homework", "exam"));
    page.goto(&format!("{exam}&students=2&show=sheets"))?;
    page.wait_until("location.hash.includes('hidden-')")?;
    page.reload()?;
    page.wait_for("main .exam-link[href*='00112233']")?;
    page.follow("#/work")?;
    page.wait_text(".locked-homework", "1 locked homework assignment")?;
    page.follow("#/exam")?;
    page.wait_for(".exam-choice")?;
    drop_files(page, &[("a.homework.txt", HAND_IN)])?;
    page.wait_text(".exam-card h2", "1 student")?;

    let stored = page.eval(STORAGE)?.to_string();
    for private in ["Ada Byte", "70707", "Student 7", SECRET, "lost-disks"] {
        ensure!(!stored.contains(private), "{private} is in {stored}");
    }
    page.goto(&format!("{file}{HOMEWORK}"))?;
    page.press(".exam-students", "Continue as Ada Byte")?;
    let answer = format!("document.querySelector('{}')?.value", answer_field(1));
    page.wait_until(&format!("{answer}?.replace(/\\D/g, '') === '70707'"))?;
    // Other tests open the same file.
    page.run("localStorage.clear(); sessionStorage.clear()", &[])?;
    equal("console errors", json!(page.errors()?), json!([]))
}
