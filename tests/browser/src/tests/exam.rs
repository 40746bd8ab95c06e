//! Exams on paper and as homework.

use anyhow::{Result, ensure};
use serde_json::json;

use super::export::{KEEP, kept};
use super::own_lessons::drop_files;
use crate::page::{Page, equal};

crate::tests::tests![
    homework_is_answered_and_marked,
    homework_asks_about_an_ambiguous_number,
    a_copied_file_is_flagged_and_the_gradebook_gets_both_accounts,
    the_key_fits_the_sheets,
    only_the_teacher_s_address_leads_to_the_key,
    a_zip_is_marked_and_kept_until_it_is_erased
];

const FOREIGN: &str = include_str!("../../../samples/hand-in-format-1.txt");
/// `FOREIGN` and a PDF, in folders that are named as Moodle names them.
const ZIP: &[u8] = include_bytes!("../../../samples/moodle-submissions.zip");
const OWN: &str = include_str!("../../../samples/exercise-format-1.md");

/// Works out the smallest read quorum from the N and W in each of these questions.
fn solved(page: &Page, questions: &str) -> Result<Vec<u64>> {
    let script = "return [...document.querySelectorAll(arguments[0])]
        .map(question => question.textContent.match(/\\d+/g)).map(([n, w]) => n - w + 1)";
    Ok(serde_json::from_value(page.run(script, &[json!(questions)])?)?)
}

fn begin(page: &Page, name: &str) -> Result<()> {
    page.wait_for(".exam-name")?;
    page.run("document.querySelector('.exam-name input').value = arguments[0]", &[json!(name)])?;
    page.press(".exam-name", "Begin")?;
    page.wait_for(".exam-hand-in")
}

fn homework_is_answered_and_marked(page: &mut Page) -> Result<()> {
    page.before_load(KEEP);
    page.open("#/homework?exercise=quorum/smallest-read&seed=1")?;
    begin(page, "=<B>  E\u{301}")?;
    page.type_into(".exam-task input", &solved(page, ".exercise-asks")?[0].to_string())?;
    page.wait_text(".exam-hand-in", "1 of 1 answered")?;
    equal("verdicts", page.count("[data-verdict]")?, 0)?;
    page.reload()?;
    page.press(".exam-students", "Continue as =<B> É")?;
    page.wait_text(".exam-hand-in", "1 of 1 answered")?;
    page.press("main", "Use another name")?;
    begin(page, "=<b> é")?;
    page.press(".exam-hand-in", "Save the file to hand in")?;
    let file = String::from_utf8(kept(page, 0)?.2)?;

    page.follow("#/exam?exercise=quorum/smallest-read&seed=1")?;
    page.wait_for(".exam-choice")?;
    drop_files(
        page,
        &[("cut.txt", &file[..file.len() - 20]), ("good.txt", &file), ("other.txt", FOREIGN)],
    )?;
    page.wait_text(".exam-marks tbody th", "=<b> é")?;
    page.wait_text(".exam-problems", "cut.txt: the file is cut off")?;
    page.wait_text(".exam-problems", "other.txt: “Student 7” has answered another homework")?;
    page.press(".exam-card", "Save as CSV")?;
    let csv = String::from_utf8(kept(page, 1)?.2)?;
    ensure!(csv.contains("\r\n\"'=<b> é\",1,1,1,good.txt,\r\n"), "{csv}");
    ensure!(csv.contains("\r\n,,,,cut.txt,"), "{csv}");
    ensure!(
        csv.contains(
            "\r\n,,,,other.txt,Not counted: “Student 7” has answered another homework.\r\n"
        ),
        "{csv}"
    );
    equal("lines", csv.lines().count(), 4)?;
    page.assert_clean()
}

fn homework_asks_about_an_ambiguous_number(page: &mut Page) -> Result<()> {
    page.before_load(KEEP);
    page.open("#/homework?exercise=hash-ring/mod-n&seed=7")?;
    begin(page, "Student 8")?;
    page.type_into(".exam-task input", "1.700")?;
    page.wait_text(".answer-reading", "Which do you mean?")?;
    page.press(".exam-hand-in", "Save the file to hand in")?;
    page.wait_text(".exam-hand-in", "Not saved yet")?;
    page.press(".answer-reading", "1700 keys")?;
    page.wait_text(".exam-hand-in", "1 of 1 answered")?;
    page.press(".exam-hand-in", "Save the file to hand in")?;
    let file = String::from_utf8(kept(page, 0)?.2)?;
    ensure!(file.contains("Answer 1: 1700 "), "{file}");
    page.assert_clean()
}

fn a_copied_file_is_flagged_and_the_gradebook_gets_both_accounts(page: &mut Page) -> Result<()> {
    page.before_load(KEEP);
    page.open("#/exam")?;
    page.wait_for(".exam-choice")?;
    drop_files(page, &[("7student_LATE_17_70_a.txt", FOREIGN), ("8student_18_80_a.txt", FOREIGN)])?;
    page.wait_text(".exam-card h2", "2 students, 50% right")?;
    page.wait_text(".exam-doubts", "The same file came from 8student (Canvas 18)")?;
    page.wait_text(".exam-doubts", "The same file came from 7student (Canvas 17)")?;
    page.wait_text(".exam-gradebook", "includes 2 students listed under “Please check”")?;
    page.press(".exam-gradebook", "Save for Canvas")?;
    let csv = String::from_utf8(kept(page, 0)?.2)?;
    ensure!(
        csv.ends_with("Points Possible,,,,,2\r\n7student,17,,,,1\r\n8student,18,,,,1\r\n"),
        "{csv}"
    );
    page.assert_clean()
}

fn the_key_fits_the_sheets(page: &mut Page) -> Result<()> {
    page.before_load(KEEP);
    page.open("#/exam?exercise=quorum/smallest-read&students=3&seed=1")?;
    drop_files(page, &[("own.md", OWN)])?;
    page.wait_text(".exam-card h2", "2 questions")?;
    page.press(".exam-card", "Moodle XML")?;
    page.wait_text(".exam-card", "kB)")?;
    page.press(".exam-card", "Save for Moodle")?;
    equal("PNG files", String::from_utf8(kept(page, 0)?.2)?.matches(">iVBORw0KGgo").count(), 3)?;
    page.press(".exam-card", "Print the papers")?;
    page.wait_for(".exam-sheet")?;
    let answers = solved(page, ".exam-question h3 + p")?;
    equal("questions", answers.len(), 6)?;
    page.wait_text(".exam-save-key", "Save the key before you print")?;
    page.press(".exam-save-key", "Save the key")?;
    // Parsing the file's head would violate the page's Content Security Policy.
    let script = "\
        const file = new DOMParser().parseFromString(
            arguments[0].split('</style>')[1],
            'text/html'
        );
        return [...file.querySelectorAll('.exam-key a')].map(answer => +answer.textContent);";
    let file = String::from_utf8(kept(page, 1)?.2)?;
    equal("the saved key", page.run(script, &[json!(file)])?, json!(answers))?;
    page.click(".exam-head [href*='show=key']")?;
    page.wait_for(".exam-key")?;
    let key = page
        .eval("[...document.querySelectorAll('.exam-key a')].map(answer => +answer.textContent)")?;
    equal("the key", key, json!(answers))?;
    page.assert_clean()
}

fn only_the_teacher_s_address_leads_to_the_key(page: &mut Page) -> Result<()> {
    const KEY: &str = "document.querySelector('.exam-key').textContent";
    page.open("#/exam?exercise=quorum/smallest-read")?;
    page.wait_for(".exam-choice")?;
    equal("warnings", page.count(".exam-exposed")?, 0)?;
    let homework: String =
        serde_json::from_value(page.eval("document.querySelector('a[href*=homework]').hash")?)?;
    page.press(".exam-card", "Print the key")?;
    page.wait_for(".exam-key")?;
    let key = page.eval(KEY)?;
    page.reload()?;
    page.wait_for(".exam-key")?;
    equal("the key after a reload", &page.eval(KEY)?, &key)?;

    page.follow(&(homework.replace("homework", "exam") + "&show=key"))?;
    page.wait_text(".exam-exposed", "Students can work out")?;
    page.wait_for(".exam-key")?;
    ensure!(page.eval(KEY)? != key, "the homework's link gives the key");
    page.press(".exam-exposed", "Add a secret")?;
    page.press(".exam-card", "Print the papers")?;
    page.wait_for(".exam-question")?;
    page.reload()?;
    page.wait_for(".exam-question")?;
    equal("warnings", page.count(".exam-exposed")?, 0)?;
    equal(
        "a secret in the printed address",
        page.eval("/secret=[0-9a-f]{32}/.test(location.hash)")?,
        json!(false),
    )?;
    page.assert_clean()
}

fn a_zip_is_marked_and_kept_until_it_is_erased(page: &mut Page) -> Result<()> {
    page.open("#/exam")?;
    page.wait_for(".exam-choice")?;
    let script = "\
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([new Uint8Array(arguments[0])], 'class.zip'));
        document.body.dispatchEvent(
            new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true })
        );";
    page.run(script, &[json!(ZIP)])?;
    page.wait_text(".exam-card h2", "1 student, 50% right")?;
    page.reload()?;
    page.wait_text(".exam-marks tbody th", "Moodle 11, as “Student 7”")?;
    page.wait_text(".exam-problems", "scan.pdf: this is not the text file")?;
    page.press(".exam-card", "Erase these marks")?;
    page.reload()?;
    page.wait_for(".exam-drop")?;
    page.assert_clean()
}
