//! The page without a pointer: lessons and actions work by keyboard,
//! and the reader always sees which element has the focus.

use std::thread::sleep;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use moving_parts::explainers::{ActionButton, Entry, find};
use moving_parts::link;
use serde_json::json;

use super::focus::{STOPS, assert_focus_visible, element, focus_fault, open_more, tab_to};
use super::sample_explainers;
use super::tour::looks_right;
use super::views::VIEWS;
use crate::page::Page;

// Where Tab stops depends on the browser and its settings, so these tests run in one browser only.
crate::tests::tests![
    the_first_link_skips_the_bar,
    a_lesson_from_start_to_end on [Chromium],
    every_action on [Chromium],
    no_button_loses_the_focus on [Chromium],
    from_the_front_page_and_back on [Chromium],
    other_forms_of_the_page_by_keyboard on [Chromium],
];

fn a_lesson_from_start_to_end(page: &mut Page) -> Result<()> {
    for entry in sample_explainers() {
        page.open(&format!("#/{}", entry.meta.slug))?;
        tab_to(page, &element(".more-menu summary"))?;
        page.key("Enter")?;
        tab_to(page, &element(".more-menu button:nth-child(2)"))?;
        page.key("Enter")?;
        tab_to(page, &element(".chapter"))?;
        page.key("Enter")?;
        let Some(lesson) = teaching::lessons_of(entry).first() else { continue };
        if !lesson.opening.is_empty() {
            page.wait_until(&format!(
                "document.activeElement.textContent === {}",
                json!(lesson.title)
            ))?;
            tab_to(page, &element(".steps .next"))?;
            page.key("Enter")?;
        }
        for (number, step) in (1..).zip(lesson.steps) {
            page.wait_step(number)?;
            // The step's heading has the focus, so that a screen reader goes on from there.
            page.wait_until(&format!(
                "document.activeElement.textContent === {}",
                json!(step.title)
            ))?;
            assert_focus_visible(page)?;
            if let Some(ask) = &step.ask {
                let nth = number % ask.options.len().max(1) + 1;
                tab_to(page, &element(&format!(".answers button:nth-child({nth})")))?;
                page.key("Enter")?;
                // At four times the usual speed, the run reaches its end sooner.
                page.keys("]", 2)?;
                page.wait_for(".verdict")?;
                assert_focus_visible(page)?;
            }
            looks_right(page, lesson.slug)?;
            tab_to(page, &element(".steps .next"))?;
            page.key("Enter")?;
        }
    }
    page.assert_clean()
}

/// The actions that the page offers while the reader follows the subject named `follow`.
fn offered(entry: &Entry, follow: &str) -> Vec<ActionButton> {
    let fragment = format!(
        "#/{}{}",
        entry.meta.slug,
        if follow.is_empty() { String::new() } else { format!("?follow={follow}") }
    );
    let (player, _) = (entry.open)(&link::parse(&fragment).0);
    let subject = player.followed();
    let mut all: Vec<ActionButton> = Vec::new();
    for offer in player.action_buttons() {
        if (offer.subject.is_none() || offer.subject == subject)
            && all.iter().all(|earlier| earlier.act != offer.act)
        {
            all.push(offer);
        }
    }
    all
}

/// The name of one followable subject of each kind, in link syntax. The first name is empty, for
/// following nothing.
fn kinds(entry: &Entry) -> Vec<String> {
    let (player, _) = (entry.open)(&link::parse(&format!("#/{}", entry.meta.slug)).0);
    let mut kinds: Vec<&str> = Vec::new();
    let mut words = vec![String::new()];
    for subject in player.followable() {
        if !kinds.contains(&subject.kind) && player.subject_name(subject).is_some() {
            kinds.push(subject.kind);
            words.push(format!("{}-{}", subject.kind, subject.id));
        }
    }
    words
}

const CHOSEN: &str = "document.querySelector('.follow select')";

fn follow(page: &Page, word: &str) -> Result<()> {
    open_more(page)?;
    tab_to(page, CHOSEN)?;
    page.key("Home")?;
    let far =
        page.eval(&format!("[...{CHOSEN}.options].findIndex(it => it.value === {})", json!(word)))?;
    let far = far
        .as_i64()
        .filter(|far| *far >= 0)
        .with_context(|| format!("{word} cannot be followed"))?;
    page.keys("ArrowDown", far as usize)?;
    page.wait_until(&format!("{CHOSEN}.value === {}", json!(word)))?;
    assert_focus_visible(page)
}

/// Focuses the element that `target` evaluates to, by script; use `tab_to` to test keyboard
/// navigation. Press a key first, or the browser shows no focus ring.
fn focus(page: &Page, target: &str) -> Result<()> {
    page.wait_until(target)?;
    page.run(&format!("({target}).focus()"), &[])?;
    assert_focus_visible(page)
}

/// Triggers each kind of action by its button and by its shortcut: first with no subject followed,
/// then while following one subject of each kind.
fn every_action(page: &mut Page) -> Result<()> {
    let mut done = 0;
    for entry in sample_explainers() {
        // With a time, the link opens the default run and not the first view.
        page.open(&format!("#/{}?t=0", entry.meta.slug))?;
        page.wait_for(".actions")?;
        page.wait_caption("")?;
        let shown_text = "\
            ['.caption', '.log', '.notes', '.stage .live']
                .map(css => {
                    const it = document.querySelector(css);
                    return it?.textContent + it?.getAttribute('aria-label');
                })
                .join()";
        // Each kind of action, such as `crash`, is tried only once.
        let mut verbs = std::collections::BTreeSet::new();
        for word in kinds(entry) {
            let mut offers = offered(entry, &word);
            offers.retain(|offer| {
                let verb = offer.act.split('(').next().unwrap_or_default().to_string();
                verbs.insert(verb)
            });
            if offers.is_empty() {
                continue;
            }
            follow(page, &word)?;
            for offer in offers {
                let what = format!("{}, {word}: {} ({})", entry.meta.slug, offer.label, offer.act);
                let button = format!(
                    "[...document.querySelectorAll('.actions button')].find(
                        it => it.textContent === {}
                    )",
                    json!(offer.label)
                );
                focus(page, &button).with_context(|| what.clone())?;
                page.key("Enter")?;
                page.wait_until(&format!(
                    "decodeURIComponent(location.hash).includes(decodeURIComponent({})) ||
                        document.querySelector('.note')",
                    json!(offer.act)
                ))
                .with_context(|| what.clone())?;
                assert_focus_visible(page).with_context(|| what.clone())?;
                page.key("u")?;
                page.wait_until("!location.hash.includes('do=')")?;
                if let Some(letter) = offer.key {
                    let before = page.eval(shown_text)?;
                    page.key(&letter.to_string())?;
                    page.wait_until(&format!("{shown_text} !== {before}"))
                        .with_context(|| format!("{what} by {letter}"))?;
                    assert_focus_visible(page).with_context(|| format!("{what} by {letter}"))?;
                    page.key("u")?;
                }
                done += 1;
            }
        }
    }
    ensure!(done > 15, "only {done} actions");
    println!("    {done} actions");
    page.assert_clean()
}

/// Presses all buttons, one after the other. After each one, a visible element must have the focus.
fn no_button_loses_the_focus(page: &mut Page) -> Result<()> {
    let mut wrong = Vec::new();
    // The names of the buttons already pressed, so that a button on several screens is tested only
    // once.
    let mut pressed: Vec<String> = Vec::new();
    for entry in sample_explainers() {
        let slug = entry.meta.slug;
        let first = teaching::lessons_of(entry)
            .first()
            .map_or(String::new(), |lesson| format!("#/{slug}?lesson={}.1", lesson.slug));
        for fragment in [format!("#/{slug}?colour=red"), format!("#/{slug}?compare=1&t=1"), first] {
            page.open(&fragment)?;
            page.wait_for("h1")?;
            page.settle()?;
            page.key("Tab")?;
            // Buttons that open a window, save a file or fill the screen are left out, because the
            // browser then moves the focus.
            let next = format!(
                "{STOPS};
                window.known ??= new Set(arguments[0]);
                const name = it =>
                    (it.closest('dialog') ? 'dialog ' : '') +
                    it.className +
                    '|' +
                    (it.getAttribute('aria-label') ?? it.textContent);
                const fit = it =>
                    ['BUTTON', 'SUMMARY'].includes(it.tagName) &&
                    !known.has(name(it)) &&
                    !/^(Present|Print|Download|Save|Slides|Make the film)/.test(
                        it.textContent
                    ) &&
                    !it.matches('.chapter:not(:first-child), .moment ~ .moment');
                window.target = stops().find(fit) ?? null;
                if (target) known.add(name(target));
                return target && name(target);"
            );
            for _ in 0..30 {
                let name = page.run(&next, &[json!(pressed)])?;
                let Some(name) = name.as_str() else {
                    if page.count("dialog[open]")? == 0 {
                        break;
                    }
                    page.key("Escape")?;
                    page.wait_gone("dialog[open]")?;
                    sleep(Duration::from_millis(60));
                    let fault = focus_fault(page)?;
                    if !fault.is_empty() {
                        wrong.push(format!("{fragment}: after Esc: {fault}"));
                    }
                    continue;
                };
                if let Err(error) = focus(page, "window.target") {
                    if !focus_fault(page)?.is_empty() {
                        wrong.push(format!("{fragment}: to {name}: {error:#}"));
                        continue;
                    }
                    // Some buttons disappear when another one is pressed. Only then may Tab fail to
                    // reach a button.
                    ensure!(
                        page.eval("!window.target.isConnected")? == json!(true),
                        "{fragment}: {name}: {error:#}"
                    );
                    continue;
                }
                page.key("Enter")?;
                pressed.push(name.into());
                sleep(Duration::from_millis(60));
                let fault = focus_fault(page)?;
                if !fault.is_empty() {
                    wrong.push(format!("{fragment}: after {name}: {fault}"));
                }
            }
        }
    }
    println!("    {} buttons", pressed.len());
    ensure!(wrong.is_empty(), "{}", wrong.join("\n"));
    page.assert_clean()
}

fn from_the_front_page_and_back(page: &mut Page) -> Result<()> {
    page.open("")?;
    page.wait_for(".card")?;
    for entry in sample_explainers() {
        let card = format!(".exhibit[href='{}.html']", entry.meta.slug);
        if page.count(&format!(".shelf:not([open]) {card}"))? == 1 {
            tab_to(page, &element(&format!(".shelf:has({card}) summary")))?;
            page.key("Enter")?;
        }
        tab_to(page, &element(&card))?;
        page.key("Enter")?;
        page.wait_text("h1", entry.meta.title)?;
        // After the reader has opened an explainer, the focus is in the explainer's page, so that a
        // screen reader goes on from there.
        page.wait_until(
            "document.activeElement?.closest('main') || document.activeElement === document.body",
        )?;
        tab_to(page, &element("header .mark"))?;
        page.key("Enter")?;
        page.wait_for(".card")?;
    }
    page.assert_clean()
}

/// In every view, such as the presentation, Tab reaches the controls and the focused element is
/// visible.
fn other_forms_of_the_page_by_keyboard(page: &mut Page) -> Result<()> {
    let mut wrong = Vec::new();
    let entry = find("quorum").context("an explainer")?;
    for view in VIEWS {
        let what = view.open(page, entry)?;
        // Charts load only when they are on screen, and then move everything below them. So the
        // test loads them before it presses Tab.
        if page.count(".charts-place")? > 0 {
            page.charts()?;
        }
        page.settle()?;
        page.run("scrollTo(0, 0)", &[])?;
        page.settle()?;
        let stops =
            page.run(&format!("{STOPS} return stops().length"), &[])?.as_u64().unwrap_or_default();
        // If an overlay such as help is open, one of its elements is already focused, so count it
        // as visited.
        let mut been =
            u64::from(page.eval("document.activeElement !== document.body")? == json!(true));
        for _ in 0..stops {
            page.key("Tab")?;
            // After the last element, Tab goes to the browser's own buttons.
            if page.eval("document.activeElement === document.body")? == json!(true) {
                break;
            }
            been += 1;
            let fault = focus_fault(page)?;
            if !fault.is_empty() {
                wrong.push(format!("{what}: {fault}"));
            }
        }
        if view.query != "handout" && been < stops.min(3) {
            wrong.push(format!("{what}: Tab reaches only {been} of {stops} elements"));
        }
    }
    ensure!(wrong.is_empty(), "{}", wrong.join("\n"));
    page.assert_clean()
}

fn the_first_link_skips_the_bar(page: &mut Page) -> Result<()> {
    for (address, shown) in
        [("", ".home[data-alive]"), ("quorum.html", ".frame canvas"), ("#/quorum?w=1", ".tabs")]
    {
        page.open(address)?;
        page.wait_for(shown)?;
        page.key("Tab")?;
        page.wait_text(":focus", "Skip to the content")?;
        ensure!(page.rect(":focus")?[2] > 100.0, "{address}: the link stays hidden");
        page.key("Enter")?;
        page.key("Tab")?;
        page.wait_for("main :focus")?;
        page.wait_for(shown)?;
    }
    page.assert_clean()
}
