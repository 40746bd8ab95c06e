//! Helpers for tests by keyboard: moving the focus with Tab, and checking that a reader can see it.

use std::thread::sleep;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use serde_json::json;

use crate::page::{Page, equal};

/// A JavaScript expression that describes any keyboard focus problem. It is empty if the focused
/// element and its focus ring are visible.
const FOCUS_FAULT: &str = "\
    (() => {
        const it = document.activeElement;
        if (!it || it === document.body || it === document.documentElement)
            return 'no element has the focus';
        const label = (it.getAttribute('aria-label') ?? it.textContent).slice(0, 40);
        const name = `${it.tagName.toLowerCase()}.${it.className} “${label}”`;
        const box = it.getBoundingClientRect();
        if (!it.checkVisibility() || box.width < 1 || box.height < 1)
            return `${name} has the focus, but is not visible`;
        if (!it.matches(':focus-visible'))
            return `${name} has the focus, but no :focus-visible`;
        const ringed = (node, up) => {
            const style = getComputedStyle(node);
            const own =
                (style.outlineStyle !== 'none' && parseFloat(style.outlineWidth) >= 1) ||
                style.boxShadow !== 'none';
            return own || (up > 0 && ringed(node.parentElement, up - 1));
        };
        if (!ringed(it, 1)) return `${name} has the focus, but no ring`;
        const clip = (low, high, most) => [Math.max(low, 1), Math.min(high, most - 1)];
        const [left, right] = clip(box.left, box.right, innerWidth),
            [top, bottom] = clip(box.top, box.bottom, innerHeight);
        if (left > right || top > bottom) return `${name} has the focus, but is off the screen`;
        const seen = [0.5, 0.1, 0.9].some(x =>
            [0.5, 0.1, 0.9].some(y => {
                const there = document.elementFromPoint(
                    left + (right - left) * x,
                    top + (bottom - top) * y
                );
                return there && (it.contains(there) || there.contains(it));
            })
        );
        return seen ? '' : `${name} has the focus, but is covered`;
    })()";

/// Returns what is wrong with the keyboard focus, or an empty text. Waits for up to 0.6 s, because
/// the page scrolls back to the focused element if something above it has grown.
pub fn focus_fault(page: &Page) -> Result<String> {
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

pub fn assert_focus_visible(page: &Page) -> Result<()> {
    equal("what is wrong with the focus", focus_fault(page)?, String::new())
}

/// A JavaScript function that lists the tab stops in order, limited to the open dialog if there is
/// one.
pub const STOPS: &str = "\
    const stops = () => {
        const within = document.querySelector('dialog[open]') ?? document;
        const all = within.querySelectorAll(
            'a[href], button, input, select, textarea, summary, [tabindex=\"0\"]'
        );
        return [...all].filter(
            it =>
                !it.disabled &&
                it.tabIndex >= 0 &&
                it.checkVisibility({ visibilityProperty: true }) &&
                !it.closest('[inert]')
        );
    };";

/// Moves the focus to the element of the expression `target`, only with Tab and Shift+Tab.
pub fn tab_to(page: &Page, target: &str) -> Result<()> {
    page.wait_until(target)?;
    // How many stops the target is ahead of the focus; negative if it is behind.
    let distance = format!(
        "{STOPS};
        const [all, target, here] = [stops(), {target}, document.activeElement];
        const at = all.indexOf(here);
        const before = it =>
            here !== document.body &&
            here.compareDocumentPosition(it) & Node.DOCUMENT_POSITION_PRECEDING;
        if (!all.includes(target)) return null;
        const to = all.indexOf(target),
            past = all.filter(before).length;
        return at >= 0 ? to - at : to >= past ? to - past + 1 : to - past;"
    );
    // Tries several times to reach the element. The number of Tab presses may be wrong, because the
    // offered actions change while a run plays, and because some browsers also stop at areas that
    // scroll.
    for _ in 0..5 {
        let far = page.run(&distance, &[])?;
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

/// A JavaScript expression for the first element that matches a selector.
pub fn element(css: &str) -> String {
    format!("document.querySelector({})", json!(css))
}

/// Opens “More” in the bar of actions, by keyboard.
pub fn open_more(page: &Page) -> Result<()> {
    tab_to(page, &element(".actions .more"))?;
    if page.count(".more[aria-expanded=true]")? == 0 {
        page.key("Enter")?;
    }
    Ok(())
}
