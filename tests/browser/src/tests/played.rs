//! While a run with expensive frames plays, a worker paints it, and the reader must not see a
//! difference. WebKit cannot hand canvases over to a worker, so there the page paints.

use std::thread::sleep;
use std::time::Duration;

use anyhow::{Context, Result};
use serde_json::json;

use crate::page::{Page, equal};

crate::tests::tests![
    the_worker_s_last_picture_equals_the_page_s on [Chromium, Firefox],
    pointing_and_speed_while_a_worker_paints on [Chromium, Firefox],
    two_runs_by_a_worker on [Chromium, Firefox],
    painting_changes_sides_many_times on [Chromium, Firefox],
    the_page_paints_on_without_the_worker on [Chromium, Firefox],
    the_tooltip_follows_the_run,
];

/// A script that makes painting on the page slow on any machine, so that a worker takes over.
/// `copyOf` returns the pixels of some canvases, laid on top of each other.
const SLOW_PAINTING: &str = "\
    const cleared = CanvasRenderingContext2D.prototype.clearRect;
    CanvasRenderingContext2D.prototype.clearRect = function (...all) {
        for (const since = performance.now(); performance.now() - since < 2;);
        cleared.apply(this, all);
    };
    window.copyOf = canvases => {
        const copy = document.createElement('canvas');
        [copy.width, copy.height] = [canvases[0].width, canvases[0].height];
        const on = copy.getContext('2d', { willReadFrequently: true });
        // The canvases are transparent, so the copy gets the white background of the card on which they lie.
        on.fillStyle = '#fff';
        on.fillRect(0, 0, copy.width, copy.height);
        canvases.forEach(canvas => on.drawImage(canvas, 0, 0));
        return on.getImageData(0, 0, copy.width, copy.height);
    };";

/// When a run ends, the page removes the worker's canvases, often before they show its last
/// picture. This script holds the page's timers back while a worker paints, until `release()`, so
/// that the page does not notice the end.
const HELD_TIMERS: &str = "\
    const later = window.setTimeout,
        cancel = window.clearTimeout,
        held = new Map();
    window.setTimeout = (run, ms, ...all) => {
        const isHeld = () => window.isHolding && document.querySelector('[data-covered]');
        const id = later(() => (isHeld() ? held.set(id, () => run(...all)) : run(...all)), ms);
        return id;
    };
    window.clearTimeout = id => (held.delete(id), cancel(id));
    window.release = () => {
        window.isHolding = false;
        held.forEach(run => run());
        held.clear();
    };";

/// `pictures(css)` copies the canvases that `css` finds in each picture. `apart(css)` counts, for
/// each picture, the colour values that differ from those in `expected`.
const COMPARING: &str = "
    window.pictures = (css) => [...document.querySelectorAll('.stage')]
        .map(stage => [...stage.querySelectorAll(css)]).filter(all => all.length).map(copyOf);
    window.apart = (css) => pictures(css).map(({ width, data }, nth) => {
        const was = expected[nth];
        if (was.width !== width || was.data.length !== data.length) return data.length;
        let count = 0;
        for (let i = 0; i < data.length; i++) count += Math.abs(data[i] - was.data[i]) > 4;
        return count;
    });";
const PAINTED_BY_WORKER: &str = ".stage-side .stage[data-covered]";

fn play(page: &Page, link: &str) -> Result<()> {
    page.open(link)?;
    page.wait_for(".stage canvas[width]")?;
    page.click(".play")?;
    page.wait_for(PAINTED_BY_WORKER)
}

/// Waits until the canvases that `css` finds show another picture than now.
fn wait_for_movement(page: &Page, css: &str) -> Result<()> {
    page.run(
        "window.look = () =>
            document.querySelector(arguments[0]) &&
            copyOf([...document.querySelectorAll(arguments[0])]).data;
        window.before = look();",
        &[json!(css)],
    )?;
    page.wait_until("look()?.some((value, i) => value !== before[i])").context("nothing moves")
}

/// Waits until the canvases that `css` finds show the two expected pictures. At the edge of a
/// clipped area, a browser may draw a curve in slightly different shades. So a few colour values
/// may differ.
fn wait_for_the_expected_pictures(page: &Page, css: &str) -> Result<()> {
    let apart = format!("apart({css:?})");
    page.wait_until(&format!("{apart}.filter(values => values < 100).length === 2")).with_context(
        || format!("too many colour values differ: {}", page.eval(&apart).unwrap_or_default()),
    )
}

fn the_worker_s_last_picture_equals_the_page_s(page: &mut Page) -> Result<()> {
    [SLOW_PAINTING, HELD_TIMERS, COMPARING].iter().for_each(|script| page.before_load(script));
    // The screen is large enough for all pictures, because browsers do not update canvases that are
    // off the screen.
    page.size(1280, 1400)?;
    for link in ["#/kafka?", "#/kafka?follow=consumer-1&"] {
        page.open(&format!("{link}t=65.5"))?;
        page.wait_for(".stage canvas[width]")?;
        page.wait_text(".transport .t", "65.5 s")?;
        page.settle()?;
        page.run("window.expected = pictures('canvas'); window.isHolding = true", &[])?;

        page.follow(&format!("{link}t=57"))?;
        page.wait_text(".transport .t", "57.0 s")?;
        page.click(".play")?;
        page.wait_for(PAINTED_BY_WORKER)?;
        wait_for_movement(page, ".stage-side .over")?;
        wait_for_the_expected_pictures(page, ".over")?;

        page.run("release()", &[])?;
        page.wait_gone(".over")?;
        page.wait_for(".play[aria-label=Play]")?;
        page.wait_text(".transport .t", "65.5 s")?;
        wait_for_the_expected_pictures(page, "canvas")?;
    }
    page.assert_clean()
}

fn pointing_and_speed_while_a_worker_paints(page: &mut Page) -> Result<()> {
    page.before_load(SLOW_PAINTING);
    play(page, "#/kafka?t=3")?;
    page.find(".stage-side .stage", "Ada")?;
    equal("pictures that the worker paints", page.count(PAINTED_BY_WORKER)?, 1)?;
    let time = || page.text(".transport .t");
    let goes_on = |from: &str| {
        page.wait_until(&format!(
            "document.querySelector('.transport .t').textContent !== {from:?}"
        ))
    };
    goes_on(&time()?)?;
    // After a change of speed, the page paints for a moment, and then the worker paints again.
    page.key("]")?;
    page.wait_text(".speed", "2×")?;
    page.wait_for(PAINTED_BY_WORKER)?;
    page.key(" ")?;
    page.wait_gone(".over")?;
    let stands = time()?;
    sleep(Duration::from_millis(400));
    equal("the time while it rests", time()?, stands)?;
    page.assert_clean()
}

fn two_runs_by_a_worker(page: &mut Page) -> Result<()> {
    page.before_load(SLOW_PAINTING);
    play(page, "#/kafka?do=2s:join&t=3&vs.assignor=cooperative-sticky")?;
    equal("pictures", page.count(".stage[data-covered]")?, 4)?;
    page.menu("Compare")?;
    page.wait_until("document.querySelectorAll('.stage-side').length === 1")?;
    page.assert_clean()
}

fn painting_changes_sides_many_times(page: &mut Page) -> Result<()> {
    page.before_load(SLOW_PAINTING);
    play(page, "#/kafka?t=3")?;
    for round in 0..12 {
        // After a change of speed, and during a pause, the page paints instead of the worker.
        page.key(if round % 2 == 0 { "]" } else { "[" })?;
        page.wait_for(PAINTED_BY_WORKER)?;
        page.key(" ")?;
        page.wait_gone(".over")?;
        page.key(" ")?;
        page.wait_for(PAINTED_BY_WORKER)?;
    }
    page.assert_clean()
}

/// If the worker fails in the middle of a run, or if canvases cannot be handed over, the page
/// paints.
fn the_page_paints_on_without_the_worker(page: &mut Page) -> Result<()> {
    let fails = "\
        const workers = [];
        const made = window.Worker;
        window.Worker = class extends made {
            constructor(...all) {
                super(...all);
                workers.push(this);
            }
        };
        window.fail = () => workers.forEach(worker => worker.onerror?.(new Event('error')));";
    page.before_load(fails);
    page.before_load(SLOW_PAINTING);
    play(page, "#/kafka?t=3")?;
    page.run("window.fail()", &[])?;
    page.wait_gone(".over")?;
    wait_for_movement(page, ".stage-side .live")?;
    equal("canvases of a worker", page.count(".over")?, 0)?;

    page.before_load("delete HTMLCanvasElement.prototype.transferControlToOffscreen;");
    page.open("#/kafka?t=4")?;
    page.wait_for(".stage canvas[width]")?;
    page.click(".play")?;
    sleep(Duration::from_millis(1_500));
    wait_for_movement(page, ".stage-side .live")?;
    equal("canvases for a worker", page.count(".over")?, 0)?;
    page.assert_clean()
}

/// While the pointer stays in one place and the run goes on, the tooltip changes.
fn the_tooltip_follows_the_run(page: &mut Page) -> Result<()> {
    page.open("#/kafka?t=5")?;
    page.wait_for(".stage canvas[width]")?;
    let (x, y) = page.find(".stage-side .stage", "partition 0")?;
    let tooltip = "document.querySelector('.tip:not([hidden])')?.textContent ?? ''";
    page.wait_until(&format!("({tooltip}).includes('partition 0')"))?;
    let first = page.eval(tooltip)?;
    page.key(" ")?;
    page.wait_until(&format!("({tooltip}).includes('partition 0') && ({tooltip}) !== {first}"))?;
    page.key(" ")?;
    // The right mouse button opens the browser's menu and must not follow anything.
    page.run(
        "const [clientX, clientY] = arguments;
        const where = { clientX, clientY, bubbles: true, isPrimary: true, button: 2 };
        for (const kind of ['pointerdown', 'pointerup'])
            document
                .querySelector('.stage-side .stage .live')
                .dispatchEvent(new PointerEvent(kind, where));",
        &[json!(x), json!(y)],
    )?;
    equal("followed", page.eval("document.querySelector('.follow select').value")?, json!(""))?;
    page.assert_clean()
}
