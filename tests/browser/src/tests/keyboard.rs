//! The page without a pointer: lessons and actions work by keyboard, each drag has an alternative,
//! and the reader always sees which element has the focus.

use std::thread::sleep;
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use moving_parts::explainers::{ActionButton, Entry, find};
use moving_parts::link;
use serde_json::{Value, json};

use super::faces::FACES;
use super::sample_explainers;
use super::tour::looks_right;
use crate::page::{Page, equal};

// Where Tab stops depends on the browser and its settings, so these tests run in one browser only.
crate::tests::tests![
    the_first_link_skips_the_bar,
    a_lesson_from_start_to_end on [Chromium],
    every_action on [Chromium],
    every_drag_has_an_alternative on [Chromium],
    no_button_loses_the_focus on [Chromium],
    from_the_front_page_and_back on [Chromium],
    other_forms_of_the_page_by_keyboard on [Chromium],
];

/// A JavaScript expression that describes any keyboard focus problem. It is empty if the focused
/// element and its focus ring are visible.
const FOCUS_FAULT: &str = "(() => {
    const it = document.activeElement;
    if (!it || it === document.body || it === document.documentElement) return 'no element has the focus';
    const name = `${it.tagName.toLowerCase()}.${it.className} “${(it.getAttribute('aria-label') ?? it.textContent).slice(0, 40)}”`;
    const box = it.getBoundingClientRect();
    if (!it.checkVisibility() || box.width < 1 || box.height < 1) return `${name} has the focus, but is not visible`;
    if (!it.matches(':focus-visible')) return `${name} has the focus, but no :focus-visible`;
    const ringed = (node, up) => {
        const style = getComputedStyle(node);
        const own = style.outlineStyle !== 'none' && parseFloat(style.outlineWidth) >= 1 || style.boxShadow !== 'none';
        return own || up > 0 && ringed(node.parentElement, up - 1);
    };
    if (!ringed(it, 1)) return `${name} has the focus, but no ring`;
    const clip = (low, high, most) => [Math.max(low, 1), Math.min(high, most - 1)];
    const [left, right] = clip(box.left, box.right, innerWidth), [top, bottom] = clip(box.top, box.bottom, innerHeight);
    if (left > right || top > bottom) return `${name} has the focus, but is off the screen`;
    const seen = [0.5, 0.1, 0.9].some(x => [0.5, 0.1, 0.9].some(y => {
        const there = document.elementFromPoint(left + (right - left) * x, top + (bottom - top) * y);
        return there && (it.contains(there) || there.contains(it));
    }));
    return seen ? '' : `${name} has the focus, but is covered`;
})()";

/// Returns what is wrong with the keyboard focus, or an empty text. Waits for up to 0.6 s, because
/// the page scrolls back to the focused element if something above it has grown.
fn focus_fault(page: &Page) -> Result<String> {
    let mut wrong = json!("");
    for _ in 0..20 {
        wrong = page.eval(FOCUS_FAULT)?;
        if wrong == json!("") {
            break;
        }
        sleep(Duration::from_millis(30));
    }
    Ok(wrong.as_str().unwrap_or_default().into())
}

fn assert_focus_visible(page: &Page) -> Result<()> {
    equal("what is wrong with the focus", focus_fault(page)?, String::new())
}

/// A JavaScript function that lists the tab stops in order, limited to the open dialog if there is
/// one.
const STOPS: &str = "const stops = () => {
    const within = document.querySelector('dialog[open]') ?? document;
    const all = within.querySelectorAll('a[href], button, input, select, textarea, summary, [tabindex=\"0\"]');
    return [...all].filter(it => !it.disabled && it.tabIndex >= 0 && it.checkVisibility() && !it.closest('[inert]'));
};";

/// Moves the focus to the element of the expression `target`, only with Tab and Shift+Tab.
fn tab_to(page: &Page, target: &str) -> Result<()> {
    page.wait_until(target)?;
    let ways = format!(
        "{STOPS}
         const [all, target, here] = [stops(), {target}, document.activeElement];
         const at = all.indexOf(here);
         const before = it => here !== document.body && (here.compareDocumentPosition(it) & Node.DOCUMENT_POSITION_PRECEDING);
         if (!all.includes(target)) return null;
         const to = all.indexOf(target), past = all.filter(before).length;
         return at >= 0 ? to - at : to >= past ? to - past + 1 : to - past"
    );
    // Tries several times to reach the element. The number of Tab presses may be wrong, because the
    // offered actions change while a run plays, and because some browsers also stop at areas that
    // scroll.
    for _ in 0..5 {
        let far = page.run(&ways, &[])?;
        let far = far.as_i64().with_context(|| format!("Tab does not stop at {target}"))?;
        page.keys(if far < 0 { "Shift+Tab" } else { "Tab" }, far.unsigned_abs() as usize)?;
        if page.eval(&format!("document.activeElement === {target}"))? == json!(true) {
            return assert_focus_visible(page);
        }
    }
    bail!(
        "Tab does not lead to {target} but to {}",
        page.eval("document.activeElement.outerHTML.slice(0, 200)")?
    )
}

fn the(css: &str) -> String {
    format!("document.querySelector({})", json!(css))
}

fn a_lesson_from_start_to_end(page: &mut Page) -> Result<()> {
    for entry in sample_explainers() {
        page.open(&format!("#/{}", entry.meta.slug))?;
        tab_to(page, &the(".more-menu summary"))?;
        page.key("Enter")?;
        tab_to(page, &the(".more-menu button:nth-child(2)"))?;
        page.key("Enter")?;
        tab_to(page, &the(".chapter"))?;
        page.key("Enter")?;
        let Some(lesson) = (entry.lessons)().first() else { continue };
        if !lesson.opening.is_empty() {
            page.wait_until(&format!(
                "document.activeElement.textContent === {}",
                json!(lesson.title)
            ))?;
            tab_to(page, &the(".steps .next"))?;
            page.key("Enter")?;
        }
        for (step, (_, it)) in (1..).zip(lesson.reading_order()) {
            page.wait_step(step)?;
            // The step's heading has the focus, so that a screen reader goes on from there.
            page.wait_until(&format!(
                "document.activeElement.textContent === {}",
                json!(it.title)
            ))?;
            assert_focus_visible(page)?;
            if let Some(ask) = &it.ask {
                let nth = step % ask.options.len().max(1) + 1;
                tab_to(page, &the(&format!(".answers button:nth-child({nth})")))?;
                page.key("Enter")?;
                // At four times the usual speed, the run reaches its end sooner.
                page.keys("]", 2)?;
                page.wait_for(".verdict")?;
                assert_focus_visible(page)?;
            }
            looks_right(page, lesson.slug)?;
            tab_to(page, &the(".steps .next"))?;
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

fn open_more(page: &Page) -> Result<()> {
    tab_to(page, &the(".actions .more"))?;
    if page.count(".more[aria-expanded=true]")? == 0 {
        page.key("Enter")?;
    }
    Ok(())
}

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
        let shown_text = "['.caption', '.log', '.notes', '.stage .live'].map(css => { const it = \
                          document.querySelector(css); return it?.textContent + \
                          it?.getAttribute('aria-label') }).join()";
        let mut verbs = Vec::new();
        for word in kinds(entry) {
            let mut offers = offered(entry, &word);
            offers.retain(|offer| {
                let verb = offer.act.split('(').next().unwrap_or_default().to_string();
                let new = !verbs.contains(&verb);
                verbs.extend(new.then_some(verb));
                new
            });
            if offers.is_empty() {
                continue;
            }
            follow(page, &word)?;
            for offer in offers {
                let what = format!("{}, {word}: {} ({})", entry.meta.slug, offer.label, offer.act);
                let button = format!(
                    "[...document.querySelectorAll('.actions button')].find(it => it.textContent \
                     === {})",
                    json!(offer.label)
                );
                focus(page, &button).with_context(|| what.clone())?;
                page.key("Enter")?;
                page.wait_until(&format!(
                    "decodeURIComponent(location.hash).includes(decodeURIComponent({})) || \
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

/// An alternative to a drag: its name, and a function that does it. The function gets the bounds of
/// the dragged element in the viewport: left, top, width, height.
type Way = (&'static str, fn(&Page, [f64; 4]) -> Result<()>);

/// Something that can be dragged, and the clicks or keys that do the same.
struct Drag {
    what: &'static str,
    /// The element that is dragged, or onto which something is dragged.
    on: &'static str,
    /// A JavaScript expression that is false before the drag and true after it.
    changes: &'static str,
    drag: fn(&Page, [f64; 4]) -> Result<()>,
    others: &'static [Way],
}

const DRAGS: &[Drag] = &[
    Drag {
        what: "the moment",
        on: ".scrub input",
        changes: "document.querySelector('.scrub input').value > 1000",
        drag: |page, [x, y, w, h]| page.drag((x + 8.0, y + h / 2.0), (x + w * 0.6, y + h / 2.0)),
        others: &[
            ("a click on the line", |page, [x, y, w, h]| page.click_at(x + w * 0.6, y + h / 2.0)),
            ("arrow keys", |page, _| {
                tab_to(page, &the(".scrub input"))?;
                page.keys("PageUp", 3)
            }),
            ("the key for the end", |page, _| page.key("End")),
            ("a click on “Next event”", |page, _| {
                for _ in 0..4 {
                    page.click("[aria-label='Next event']")?;
                }
                Ok(())
            }),
        ],
    },
    Drag {
        what: "a setting",
        on: ".knob input[type=range]",
        changes: "!['3', ''].includes(document.querySelector('#knob-n').value)",
        drag: |page, [x, y, w, h]| {
            page.drag((x + w * 0.3, y + h / 2.0), (x + w * 0.9, y + h / 2.0))
        },
        others: &[
            ("a click on its line", |page, [x, y, w, h]| page.click_at(x + w * 0.9, y + h / 2.0)),
            ("arrow keys", |page, _| {
                tab_to(page, &the(".knob input[type=range]"))?;
                page.keys("ArrowRight", 2)
            }),
            ("its number", |page, _| super::own_question::set(page, "n", "5")),
        ],
    },
    Drag {
        what: "a line that cuts the network",
        on: ".stage .live",
        changes: "/cut/.test(location.hash)",
        drag: |page, [x, y, w, h]| {
            page.drag((x + w * 0.5, y + h * 0.1), (x + w * 0.5, y + h * 0.9))
        },
        others: &[
            ("a click on “Partition the network”", |page, _| {
                let button = "[...document.querySelectorAll('.actions button')].find(it => \
                              it.textContent.startsWith('Partition the network'))";
                page.run(&format!("{button}.dataset.here = ''"), &[])?;
                page.more_actions()?;
                page.click("[data-here]")
            }),
            ("its key", |page, _| page.key("d")),
            ("the field for who is cut off", |page, _| {
                open_more(page)?;
                tab_to(page, &the(".give input"))?;
                page.keys("A", 1)?;
                page.key("Enter")
            }),
        ],
    },
    Drag {
        what: "a file",
        on: "dialog textarea",
        changes: "document.querySelector('dialog .result')?.textContent.length > 20",
        drag: |page, _| {
            let drop = "const data = new DataTransfer(); data.items.add(new File(['invoke write 1'], 'a.txt'));
                document.querySelector('dialog textarea').dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }));";
            page.run(drop, &[]).map(drop_value)
        },
        others: &[
            ("a paste", |page, _| {
                tab_to(page, &the("dialog textarea"))?;
                page.keys("x", 3)?;
                tab_to(page, &the("dialog .row .primary"))?;
                page.key("Enter")
            }),
            ("a file that is chosen", |page, _| {
                tab_to(page, &the("dialog input[type=file]"))?;
                let file = crate::setup::shared_with_browser("chosen.txt")?;
                std::fs::write(&file, "1.5")?;
                let typed = page.type_into("dialog input[type=file]", &file.display().to_string());
                page.wait_for("dialog .result .found")?;
                let _ = std::fs::remove_file(file);
                typed
            }),
        ],
    },
];

fn drop_value(_: Value) {}

fn every_drag_has_an_alternative(page: &mut Page) -> Result<()> {
    // Collects all elements that listen for a drag, to check that `DRAGS` has them all.
    page.before_load(
        "window.draggable = new Set();
         const was = EventTarget.prototype.addEventListener;
         EventTarget.prototype.addEventListener = function (kind, ...rest) {
             if (/^(pointerdown|mousedown|touchstart|dragstart|drop|wheel|gesturestart)$/.test(kind) && this instanceof Element) draggable.add(this);
             return was.call(this, kind, ...rest);
         };",
    );
    let open = |on: &str| -> Result<()> {
        page.open("#/quorum?n=3&do=2ms:write(1,x);30ms:read(2,x);60ms:write(1,x)")?;
        page.wait_for(".stage canvas[width]")?;
        if on.starts_with("dialog") {
            page.run(
                "[...document.querySelectorAll('header button')].find(it => \
                 it.textContent.includes('data')).click()",
                &[],
            )?;
        }
        page.wait_for(on)?;
        page.run(
            "document.querySelector(arguments[0]).scrollIntoView({ block: 'center' })",
            &[json!(on)],
        )?;
        page.wait_until(&format!(
            "document.querySelector({}).getBoundingClientRect().width > 20",
            json!(on)
        ))
        .map(drop)
    };
    for it in DRAGS {
        let ways = std::iter::once(("the drag itself", it.drag)).chain(it.others.iter().copied());
        for (way, act) in ways {
            let what = format!("{}: {way}", it.what);
            open(it.on)?;
            ensure!(
                page.eval(&format!("!!({})", it.changes))? == json!(false),
                "{what}: the expression is true before the drag"
            );
            let place = page.rect(it.on)?;
            act(page, place).with_context(|| what.clone())?;
            page.wait_until(it.changes).with_context(|| what.clone())?;
        }
    }
    let known: Vec<&str> = DRAGS.iter().map(|it| it.on).collect();
    let mut unknown = Vec::new();
    let mut seen = 0;
    for entry in sample_explainers() {
        page.open(&format!("#/{}", entry.meta.slug))?;
        page.wait_for(".stage .live")?;
        page.run(
            "document.querySelector('.numbers summary')?.click(); \
             [...document.querySelectorAll('header button')].find(it => \
             it.textContent.includes('ata'))?.click()",
            &[],
        )?;
        sleep(Duration::from_millis(700));
        let found = page.run(
            "const all = [...draggable, ...document.querySelectorAll('input[type=range], [draggable=true]')].filter(it => it.isConnected);
             return [all.length, all.filter(it => !it.matches(arguments[0])).map(it => it.outerHTML.slice(0, 120))]",
            // A calculator's examples and names handle a press of the mouse only to leave the focus
            // in the editor. Only a question has a chart, so `questions` tests the alternatives to
            // dragging its dot.
            &[json!(known.join(", ") + ", .pad-examples button, #pad-names, .chart-body")],
        )?;
        let (count, other): (usize, Vec<String>) = serde_json::from_value(found)?;
        seen += count;
        unknown.extend(other);
    }
    ensure!(seen > 20, "only {seen} elements can be dragged, or they are not counted");
    equal("elements that can be dragged, but are not in DRAGS", unknown, vec![])?;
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
        let first = (entry.lessons)()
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
                "{STOPS}
                 window.known ??= new Set(arguments[0]);
                 const name = it => (it.closest('dialog') ? 'dialog ' : '') + it.className + '|' + (it.getAttribute('aria-label') ?? it.textContent);
                 const fit = it => ['BUTTON', 'SUMMARY'].includes(it.tagName) && !known.has(name(it))
                     && !/^(Present|Print|Download|Save|Slides|Make the film)/.test(it.textContent) && !it.matches('.chapter:not(:first-child), .moment ~ .moment');
                 window.target = stops().find(fit) ?? null;
                 if (target) known.add(name(target));
                 return target && name(target)"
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
        let card = the(&format!(".exhibit[href='{}.html']", entry.meta.slug));
        tab_to(page, &card)?;
        page.key("Enter")?;
        page.wait_text("h1", entry.meta.title)?;
        // After the reader has opened an explainer, the focus is in the explainer's page, so that a
        // screen reader goes on from there.
        page.wait_until(
            "document.activeElement?.closest('main') || document.activeElement === document.body",
        )?;
        tab_to(page, &the("header .mark"))?;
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
    for face in FACES {
        let what = face.open(page, entry)?;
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
        if face.query != "handout" && been < stops.min(3) {
            wrong.push(format!("{what}: Tab reaches only {been} of {stops} elements"));
        }
    }
    ensure!(wrong.is_empty(), "{}", wrong.join("\n"));
    page.assert_clean()
}

fn the_first_link_skips_the_bar(page: &mut Page) -> Result<()> {
    // WebKit shows the focus only in an active window. On the virtual display, that is one which
    // reaches the middle, where the pointer rests.
    page.size(1440, 900)?;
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
