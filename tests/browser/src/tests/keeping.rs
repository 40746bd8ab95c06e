//! Work is kept through a paste, a refused download, a reload and another tab's edits.

use anyhow::{Result, ensure};
use serde_json::json;

use super::export::{KEEP, kept};
use super::my_work::{ASKS_BEFORE_CLOSING, SHEET, close_second_tab, listed_titles, second_tab};
use super::own_lessons::drop_files;
use crate::page::{Page, equal};

crate::tests::tests![
    a_sheet_that_is_pasted_over_can_be_restored,
    a_new_sheet_and_a_new_design_leave_the_old_ones,
    a_refused_download_and_a_restore_without_room_still_ask,
    a_note_goes_on_while_another_tab_moves_and_removes_slides,
    two_tabs_that_type_at_once_lose_no_letter,
    what_is_being_typed_survives_a_reload,
    an_interviews_clock_stands_still_while_it_is_closed,
    a_wrong_guess_in_an_article_is_asked_again,
];

const PAD: &str = ".pad textarea";
const TITLE: &str = ".slide-form input";
const NOTES: &str = ".slide-form .field:last-of-type textarea";
const MARKDOWN: &str = "document.querySelector('.writing-markdown textarea').value";
const FILL_STORAGE: &str = "for (let size = 1 << 22, key = 0; size; ) {
    try { localStorage.setItem('k' + key++, 'x'.repeat(size)); } catch { size >>= 1; }
}";

fn press_keys(page: &Page, letters: &str) -> Result<()> {
    letters.chars().try_for_each(|letter| page.key(&letter.to_string()))
}

fn a_sheet_that_is_pasted_over_can_be_restored(page: &mut Page) -> Result<()> {
    page.size(1280, 720)?;
    page.open("#/capacity?sheet=")?;
    page.type_into(PAD, "users = 5")?;
    page.wait_until("location.hash.includes('5')")?;
    let paste = "const field = document.querySelector(arguments[0]);
        field.select();
        document.execCommand('insertText', false, 'orders = 7');";
    page.run(paste, &[json!(PAD)])?;
    page.wait_until("location.hash.includes('7')")?;

    page.open("#/work")?;
    equal("my work", listed_titles(page)?, json!(["orders = 7"]))?;
    page.click(".versions summary")?;
    page.wait_text(".versions pre", "users = 5")?;
    page.press(".versions", "Restore")?;
    page.wait_text(".work-list .open", "users = 5")?;
    page.press(".work-list", "Rename")?;
    page.wait_for(".work-list input:focus")?;
    press_keys(page, "Shop")?;
    page.key("Enter")?;
    page.wait_text(".undoable", "Renamed to “Shop”")?;
    page.click(".work-list .open")?;
    page.wait_until(&format!("{SHEET} === 'users = 5'"))?;
    page.assert_clean()
}

fn a_new_sheet_and_a_new_design_leave_the_old_ones(page: &mut Page) -> Result<()> {
    page.size(1280, 800)?;
    page.open("#/capacity")?;
    page.tab("Sheet")?;
    page.type_into(PAD, "\nmine = 1 GB")?;
    page.wait_until("location.hash.includes('GB')")?;
    page.press(".question-head", "New sheet")?;
    page.wait_until(&format!("{SHEET} === ''"))?;
    page.type_into(PAD, "users = 5")?;

    page.open("#/design?challenge=busy")?;
    page.click("[data-key='design/add/cache']")?;
    page.wait_until("location.hash.includes('cache')")?;
    page.press(".bench-undo", "New design")?;
    page.wait_until("!location.hash.includes('busy')")?;
    page.click("[data-key='design/add/database']")?;
    page.wait_until("location.hash.includes('database')")?;

    page.open("#/work")?;
    page.wait_text(".work-list", "users = 5")?;
    equal("items", page.count(".work-list li")?, 4)?;
    // A sheet opens on its text, also if it began in a question.
    page.press(".work-list", "Photo sharing")?;
    page.wait_text("[role=tab][aria-selected=true]", "Sheet")?;
    page.assert_clean()
}

fn a_refused_download_and_a_restore_without_room_still_ask(page: &mut Page) -> Result<()> {
    page.before_load(KEEP);
    page.open("#/lecture")?;
    page.run(FILL_STORAGE, &[])?;
    page.press(".add-slides", "A text slide")?;
    page.press(".storage-warning", "Save as a file")?;
    let (name, _, bytes) = kept(page, 0)?;
    page.wait_text(".announced.done", "The download of moving-parts-work.txt has started.")?;
    equal("a question after the download", page.eval(ASKS_BEFORE_CLOSING)?, json!(true))?;

    let another = String::from_utf8(bytes)?.replace("lecture-1", "lecture-2").replace("A new", "A");
    drop_files(page, &[(&name, &another)])?;
    page.wait_text(".announced.done", "has no room for 1 lecture")?;
    drop_files(page, &[(&name, "")])?;
    page.wait_text(".announced:not(.storage-warning)", "this file is empty")?;
    // Making room lets the tab store its work, and so close without a question.
    page.run("localStorage.clear()", &[])?;
    equal("a question with room", page.eval(ASKS_BEFORE_CLOSING)?, json!(false))?;
    page.assert_clean()
}

/// Opens a lecture with the slides One and Two, of which the second is selected.
pub fn lecture_of_two(page: &Page) -> Result<()> {
    page.size(1280, 800)?;
    page.open("#/lecture")?;
    for title in ["One", "Two"] {
        page.press(".add-slides", "A text slide")?;
        page.wait_until("document.activeElement.value === 'A new slide'")?;
        press_keys(page, title)?;
    }
    page.wait_until(&format!("{MARKDOWN}.includes('## Two')"))
}

fn a_note_goes_on_while_another_tab_moves_and_removes_slides(page: &mut Page) -> Result<()> {
    const IN_OTHER_TAB: &str = "other.document.querySelector(arguments[0]).click()";
    lecture_of_two(page)?;
    let (first, _) = second_tab(page, "#/lecture")?;
    page.wait_for(TITLE)?;
    page.switch(&first)?;
    page.type_into(NOTES, "private end")?;
    page.keys("ArrowLeft", 3)?;
    page.wait_until(&format!("other.{MARKDOWN}.includes('private end')"))?;

    page.run(IN_OTHER_TAB, &[json!("[aria-label='Move the slide later']")])?;
    page.wait_text(".slide-form h2", "Slide 1")?;
    press_keys(page, "note")?;
    page.wait_until(&format!("/## Two[^#]*Notes: private noteend[^#]*## One/.test({MARKDOWN})"))?;

    page.wait_until(&format!("other.{MARKDOWN}.includes('noteend')"))?;
    page.run(IN_OTHER_TAB, &[json!("[data-slide='0'] button")])?;
    page.wait_until("other.document.querySelector('.slide-form input').value === 'Two'")?;
    page.run(IN_OTHER_TAB, &[json!(".slide-actions button:last-child")])?;
    page.wait_until(&format!("!other.{MARKDOWN}.includes('## Two')"))?;
    page.settle()?;
    press_keys(page, "xyz")?;
    page.wait_until(&format!("/## Two[^#]*Notes: private notexyzend/.test(other.{MARKDOWN})"))?;
    close_second_tab(page, &first)?;
    page.assert_clean()
}

fn two_tabs_that_type_at_once_lose_no_letter(page: &mut Page) -> Result<()> {
    const LETTERS: &str = "the quick brown fox jumps over a lazy dog";
    /// Types into whatever has the focus, from the moment `arguments[2]` on.
    const TYPE: &str = "const [css, letters, start] = arguments;
        document.querySelector(css).focus();
        (async () => {
            await new Promise(go => setTimeout(go, start - Date.now()));
            for (const letter of letters) {
                document.execCommand('insertText', false, letter);
                await new Promise(go => setTimeout(go, 15));
            }
        })();";
    lecture_of_two(page)?;
    let first = page.window()?;
    let earlier = page.windows()?;
    // Without an opener, the tab has a process of its own.
    page.run("open(location.href, '', 'noopener,popup,width=1280,height=800')", &[])?;
    let second = loop {
        if let Some(window) = page.windows()?.into_iter().find(|it| !earlier.contains(it)) {
            break window;
        }
    };
    page.switch(&second)?;
    page.wait_for(NOTES)?;
    let start = page.eval("Date.now() + 1000")?;
    page.run(TYPE, &[json!(NOTES), json!(LETTERS), start.clone()])?;
    page.switch(&first)?;
    page.run(TYPE, &[json!(NOTES), json!(LETTERS), start])?;

    let has_both = format!("{MARKDOWN}.split('Notes: {LETTERS}\\n').length === 3");
    page.wait_until(&has_both)?;
    page.switch(&second)?;
    page.wait_until(&has_both)?;
    page.wait_text(".lecture-summary", "2 slides")?;
    page.run("setTimeout(close)", &[])?;
    page.switch(&first)?;
    page.assert_clean()
}

fn what_is_being_typed_survives_a_reload(page: &mut Page) -> Result<()> {
    const FIELD: &str = ".bench-input input";
    page.size(1280, 800)?;
    page.open("#/capacity?sheet=")?;
    page.type_into(PAD, "disk = 77 G")?;
    page.wait_until("location.hash.includes('77')")?;
    let type_and_reload = "window.isBeforeReload = true;
        document.execCommand('insertText', false, 'B');
        location.reload();";
    page.run(type_and_reload, &[])?;
    page.wait_until(&format!("!window.isBeforeReload && {SHEET} === 'disk = 77 GB'"))?;
    page.open("#/work")?;
    equal("my work", listed_titles(page)?, json!(["disk = 77 GB"]))?;

    page.open("#/interview?record=2&problem=chat&step=estimate")?;
    page.type_into(FIELD, "4321/s")?;
    page.reload()?;
    page.wait_until("document.activeElement.value === '4321/s'")?;
    page.key("Enter")?;
    page.wait_until("location.hash.includes('4321')")?;
    page.assert_clean()
}

fn an_interviews_clock_stands_still_while_it_is_closed(page: &mut Page) -> Result<()> {
    page.open("#/interview")?;
    page.press(".bench", "Chat")?;
    page.wait_text(".bench-clock", "44:5")?;
    page.wait_until("document.querySelector('.bench-clock').textContent < '44:57'")?;

    page.before_load("{ const now = Date.now; Date.now = () => now() + 20 * 3600e3; }");
    page.open("#/work")?;
    page.press(".work-list", "Chat")?;
    page.wait_text(".bench-clock", "left")?;
    let left = page.text(".bench-clock")?;
    ensure!(("44:00".."44:57").contains(&left.as_str()), "{left}");
    page.click("[data-key='step/estimate']")?;
    page.wait_until(r"/spent=\d\d?(,|%2C)/.test(location.hash)")?;
    page.assert_clean()
}

fn a_wrong_guess_in_an_article_is_asked_again(page: &mut Page) -> Result<()> {
    page.open("quorum.html")?;
    page.scroll_to(".guess-strip")?;
    page.wait_for(".passage:has(.guess-strip) canvas")?;
    page.click(".guess-strip button:not([data-right])")?;
    page.wait_for(".guess-strip[data-answered]")?;
    page.open("#/courses")?;
    page.wait_text(".missed", "asked again in 3 days")?;
    page.click(".missed a")?;
    page.wait_for(".guess-strip:not([data-answered])")?;
    page.assert_clean()
}
