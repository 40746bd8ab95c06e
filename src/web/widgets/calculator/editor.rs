//! A calculator's text editor. Each line has its result beside it (below it on a phone), and the current line's
//! step-by-step calculation appears below the editor. The text field is transparent: elements behind it render the
//! visible text, so that results and error marks can appear inline.

use super::own_lines;
use crate::web::dom::browser;
use crate::web::dom::ui::{El, button, div, effect, el, key, p, value_of};
use crate::web::state::PageState;
use explainer::{Note, Page};
use leptos::prelude::*;
use leptos::task::spawn_local;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use web_sys::{HtmlElement, HtmlTextAreaElement};

/// Only this many lines are shown with their results, because each result needs several elements.
const MAX_RESULTS: usize = 400;
/// The maximum number of errors listed below the editor. Later errors usually follow from the first few.
const MAX_ERRORS: usize = 3;
/// If a result has more characters than this, the column of results becomes wider.
const WIDE_RESULT: usize = 20;
/// Pairs of a length and a CSS class, for wide and for narrow pages. A longer line may wrap, so its height is unknown.
/// The class tells the browser not to skip that line's layout.
const LONG_LINES: [(usize, &str); 2] = [(55, " long longer"), (27, " long")];

pub fn editor(page: PageState) -> Vec<El> {
    let label = page.with_untracked(0, |player| player.page_label()).unwrap_or_default();
    let content = Rc::new(RefCell::new(Page::default()));
    let caret_line = RwSignal::new(None::<usize>);
    let updates = RwSignal::new(0u32);
    let field = el("textarea").label(label).attr("spellcheck", "false").attr("autocapitalize", "off");
    let field = field.attr("autocomplete", "off").attr("rows", "1");
    let area = field.cast::<HtmlTextAreaElement>();
    {
        let (content, area) = (content.clone(), area.clone());
        effect(move || {
            let shown_side = page.comparison.side.get();
            let Some(now) = page.with_text(shown_side, |player| player.page()) else { return };
            if let Some(area) = &area {
                let shown = area.value();
                // The field has the text already if the reader has typed it.
                if shown != now.text {
                    own_lines::note_change(page, shown_side, &shown, &now.text);
                    area.set_value(&now.text);
                }
                let rows = now.notes.len().max(1) as u32;
                if area.rows() != rows {
                    area.set_rows(rows);
                }
            }
            *content.borrow_mut() = now;
            let _ = updates.try_update(|n| *n = n.wrapping_add(1));
        });
    }
    let update_caret_line = {
        let area = area.clone();
        move || {
            let caret = area.as_ref().and_then(|area| area.selection_start().ok().flatten());
            let text = area.as_ref().map(|area| area.value()).unwrap_or_default();
            // Browsers count the caret's position in UTF-16 units.
            let line = caret.map(|caret| text.encode_utf16().take(caret as usize).filter(|c| *c == 10).count());
            if caret_line.get_untracked() != line {
                caret_line.set(line);
            }
        }
    };
    let lit = {
        let content = content.clone();
        move |line: Option<usize>| {
            let content = content.borrow();
            line.and_then(|line| content.notes.get(line)?.subject)
        }
    };
    let moved = {
        let (update_caret_line, lit) = (update_caret_line.clone(), lit.clone());
        move || {
            update_caret_line();
            page.set_focus(lit(caret_line.get_untracked()));
        }
    };
    let on = moved.clone();
    let field = field.on("input", {
        let moved = moved.clone();
        move |event| {
            let text = value_of(&event);
            own_lines::keep(page, &text);
            page.write(&text);
            moved();
        }
    });
    let field = field.on("keyup", move |_| moved()).on("click", {
        let on = on.clone();
        move |_| on()
    });
    let field = field.on("focus", move |_| on()).on("blur", move |_| {
        caret_line.set(None);
        page.set_focus(None);
    });
    let sheet = div("pad-paper");
    let lines = div("pad-lines").attr("aria-hidden", "true");
    let scrolled = lines.clone();
    let field = field.on("scroll", move |_| {
        if let (Some(area), Some(lines)) = (&area, scrolled.cast::<HtmlElement>()) {
            let _ = lines.style().set_property("--left", &format!("{}px", area.scroll_left()));
        }
    });
    // The selected line: the one with the caret, or else the one that defines the quantity the reader follows.
    let chosen: Rc<dyn Fn() -> Option<usize>> = {
        let content = content.clone();
        Rc::new(move || {
            let line = |it| content.borrow().notes.iter().position(|note| note.subject == Some(it));
            caret_line.get().or_else(|| page.followed().and_then(line))
        })
    };
    let (shown, mark, paper) = (content.clone(), chosen.clone(), lines.clone());
    let (whole, wide) = (sheet.clone(), Cell::new(false));
    // Only changed rows are built again: a sheet may have hundreds of lines, and a keystroke changes few.
    let rows: RefCell<Vec<(u64, El)>> = RefCell::default();
    effect(move || {
        updates.track();
        let (content, mut rows) = (shown.borrow(), rows.borrow_mut());
        let (here, lit) = (mark(), page.highlighted_subject());
        // Ranges and long results need more room beside the lines.
        let ranged =
            content.notes.iter().any(|note| !note.short.is_empty() || note.result.chars().count() > WIDE_RESULT);
        if wide.replace(ranged) != ranged {
            let _ = whole.clone().class(if ranged { "pad-paper ranged" } else { "pad-paper" });
        }
        let mut count = 0;
        for (i, text) in content.text.split('\n').enumerate() {
            let note = content.notes.get(i).filter(|_| i < MAX_RESULTS);
            let on = here == Some(i) || lit.is_some() && note.is_some_and(|note| note.subject == lit);
            let visible = note.map(|note| (&note.result, &note.short, &note.fault, &note.doubt));
            let key = key(&(text, visible, on));
            count = i + 1;
            match rows.get_mut(i) {
                Some(old) if old.0 == key => {}
                Some(old) => {
                    let now = row(text, note, on);
                    old.1.replace_with(&now);
                    *old = (key, now);
                }
                None => {
                    let now = row(text, note, on);
                    let _ = paper.clone().child(now.clone());
                    rows.push((key, now));
                }
            }
        }
        for (_, old_row) in rows.drain(count..) {
            old_row.remove();
        }
    });
    let (whole, below) = (content.clone(), content.clone());
    let pick = chosen.clone();
    let under = div("pad-under").attr("aria-live", "polite").live(
        move || {
            updates.track();
            let (content, line) = (whole.borrow(), chosen());
            let note = line.and_then(|line| content.notes.get(line)).map(|note| (&note.range, &note.doubt));
            // A line's step-by-step calculation includes results from other lines, so rebuild it when any result
            // changes.
            let results: Vec<_> = content.notes.iter().map(|note| (&note.result, &note.fault)).collect();
            key(&(line, &content.text, note, results))
        },
        move || {
            let content = below.borrow();
            let side = page.comparison.side.get_untracked();
            let full = |line: usize| page.with_untracked(side, |player| player.worked(line)).flatten();
            let text = |line: usize| content.text.split('\n').nth(line).unwrap_or_default();
            let mut parts = match pick().and_then(|line| Some((line, content.notes.get(line)?))) {
                Some((line, note)) if note.fault.is_some() => worked(text(line), note),
                Some((line, _)) => full(line).map(|note| worked(text(line), &note)).unwrap_or_default(),
                // No line is selected, so show an example calculation: for the line with the latest event, or else for
                // the last line with a result.
                None => {
                    let latest = page
                        .with_untracked(side, |player| player.events().last().and_then(|event| event.subject))
                        .flatten();
                    let latest = content.notes.iter().position(|note| latest.is_some() && note.subject == latest);
                    let lines = latest.into_iter().chain((0..content.notes.len()).rev());
                    let lines = lines.filter(|line| !content.notes[*line].result.is_empty());
                    let example = lines.filter_map(|line| Some((line, full(line)?)));
                    let found = example.into_iter().find(|(_, note)| note.working.len() > 1);
                    let mut parts = found.map(|(line, note)| worked(text(line), &note)).unwrap_or_default();
                    parts.truncate(2);
                    parts
                }
            };
            if pick().is_none() {
                let faults = content.notes.iter().enumerate();
                let wrong: Vec<(usize, &str)> =
                    faults.filter_map(|(i, note)| Some((i + 1, &*note.fault.as_ref()?.why))).collect();
                if wrong.is_empty() {
                    parts.push(p(content.hint).class("soft"));
                }
                // Errors are repeated here in full, because there may be no room for them beside the line.
                parts.extend(
                    wrong.iter().take(MAX_ERRORS).map(|(line, why)| p(&format!("Line {line}: {why}")).class("wrong")),
                );
                if let Some(more) = wrong.len().checked_sub(MAX_ERRORS).filter(|more| *more > 0) {
                    parts.push(p(&format!("Lines with further errors: {more}.")).class("wrong"));
                }
            }
            parts
        },
    );
    let title = move || match (page.comparison.on.get(), page.comparison.side.get()) {
        (false, _) => label.to_string(),
        (true, 0) => format!("{label}: A"),
        (true, _) => format!("{label}: B"),
    };
    let replaced = move || {
        updates.track();
        own_lines::replaced(page, &content.borrow().text)
    };
    let head = div("pad-head").child(el("h2").class("small").text(title)).child(put_back_button(page, replaced));
    let mut parts = vec![head, sheet.child(lines).child(field), under];
    parts.extend(copy_buttons(page));
    parts
}

/// It stands above the results, which are built anew while they are sampled. Among them, it would lose a press.
fn put_back_button(page: PageState, replaced: impl Fn() -> Option<String> + Clone + 'static) -> El {
    let lines = replaced.clone();
    let put_back = move || {
        if let Some(text) = untrack(&lines) {
            page.write(&text);
        }
    };
    let offered = replaced.clone();
    div("contents").live(
        move || u64::from(replaced().is_some()),
        move || Vec::from_iter(offered().map(|_| button("Put my own lines back", put_back.clone()).class("linkish"))),
    )
}

/// A button for each other form in which the text can be copied.
pub(super) fn copy_buttons(page: PageState) -> Option<El> {
    const COPIED_MS: u32 = 4_000;
    let copies = move |side: usize| page.with_untracked(side, |player| player.page().copies).unwrap_or_default();
    let status = el("span").class("soft").attr("role", "status");
    let copy_button = |(nth, (label, _)): (usize, (&'static str, String))| {
        let status = status.clone();
        button(label, move || {
            let Some((_, text)) = copies(page.comparison.side.get_untracked()).into_iter().nth(nth) else { return };
            let status = status.clone();
            spawn_local(async move {
                let said = if browser::copy(text).await { "Copied." } else { "The browser did not allow copying." };
                if let Some(node) = status.node() {
                    node.set_text_content(Some(said));
                    let node = node.clone();
                    browser::after_ms(COPIED_MS, move || node.set_text_content(None));
                }
            });
        })
    };
    let buttons = Vec::from_iter(copies(0).into_iter().enumerate().map(copy_button));
    (!buttons.is_empty()).then(|| div("row pad-copies").child(buttons).child(status))
}

/// Builds the editor row for one line of text and its result.
fn row(text: &str, note: Option<&Note>, on: bool) -> El {
    let (body, remark) = text.split_at(text.find('#').unwrap_or(text.len()));
    let code = match note.and_then(|note| note.fault.as_ref()) {
        Some(fault) => {
            let (from, to) = (boundary(body, fault.from), boundary(body, fault.to.max(fault.from + 1)));
            let part = |from: usize, to: usize| body.get(from..to).unwrap_or_default();
            // An error at the end of a line has no characters to mark, so a space after the line is marked.
            let wrong = if from == to { " " } else { part(from, to) };
            el("code").text(part(0, from)).child(el("u").text(wrong)).text(part(to, body.len()))
        }
        None => el("code").text(body),
    };
    let code = if remark.is_empty() { code } else { code.child(el("span").class("soft").text(remark)) };
    let result = note.map(|note| {
        let summary = || [&note.result, " ", &note.range, " ", note.doubt.as_deref().unwrap_or_default()].concat();
        let full = note.fault.as_ref().map_or_else(summary, |fault| fault.why.clone());
        let result = el("span").class("gives").attr("title", full.trim());
        match (&note.fault, note.result.is_empty()) {
            (Some(fault), _) => result.child(el("span").class("wrong").text(&fault.why)),
            // A line with only a number needs no result, but a warning about the number is shown.
            (None, true) => match &note.doubt {
                Some(doubt) => {
                    // Only the start of a warning fits beside the line. The full warning appears below the editor.
                    let short = doubt.split(':').next().unwrap_or(doubt);
                    result.child(el("span").class("doubt").text("? ")).child(el("small").text(short))
                }
                None => result,
            },
            (None, false) => {
                let range = if note.short.is_empty() { String::new() } else { format!(" {}", note.short) };
                let doubt = note.doubt.as_ref().map(|_| el("span").class("doubt").text(" ?"));
                result.text("= ").child(el("b").text(&note.result)).child(doubt).child(el("small").text(&range))
            }
        }
    });
    let alone = result.is_none()
        || note.is_some_and(|note| note.fault.is_none() && note.result.is_empty() && note.doubt.is_none());
    let letters = text.chars().map(|letter| if letter < '\u{1100}' { 1 } else { 2 }).sum::<usize>();
    let long = LONG_LINES.iter().find(|(most, _)| letters > *most).map_or("", |(_, class)| class);
    let class = [if on { "pad-row lit" } else { "pad-row" }, if alone { " alone" } else { "" }, long].concat();
    let row = div(&class);
    if let Some(row) = row.cast::<HtmlElement>() {
        let _ = row.style().set_property("--own", &format!("{letters}ch"));
    }
    row.child(el("span").class("code").child(code)).child(result)
}

/// The first UTF-8 character boundary at or after `at`.
fn boundary(text: &str, at: usize) -> usize {
    let mut at = at.min(text.len());
    while !text.is_char_boundary(at) {
        at += 1;
    }
    at
}

/// Renders a line's step-by-step calculation, with its comment and warnings.
fn worked(text: &str, note: &Note) -> Vec<El> {
    if let Some(fault) = &note.fault {
        return vec![p(&fault.why).class("wrong")];
    }
    let (text, remark) = text.split_once('#').unwrap_or((text, ""));
    let mut parts = Vec::new();
    if !note.working.is_empty() {
        let pieces = note.working.iter().map(|piece| match piece.struck {
            true => el("s").text(&piece.text),
            false => el("span").text(&piece.text),
        });
        parts.push(el("p").class("whiteboard").child(pieces));
    }
    if !note.result.is_empty() {
        let name = text.split(['=', ':']).next().unwrap_or_default().trim();
        let line = el("p").text(&format!("{name}: ")).child(el("b").text(&note.result));
        let line = if note.rough.is_empty() { line } else { line.text(&format!(", {}", note.rough)) };
        parts.push(if note.range.is_empty() { line } else { line.text(&format!(", {}", note.range)) });
    }
    parts.extend((!remark.trim().is_empty()).then(|| p(remark.trim()).class("soft")));
    parts.extend(note.doubt.as_ref().map(|doubt| p(doubt).class("caveat")));
    parts
}
