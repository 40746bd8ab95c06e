//! Measures the page in a browser, from outside and with the page's own benchmarks. Prints a line
//! about the browser, and then JSON rows with name, value and unit.

use std::path::Path;
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result};
use serde_json::{Value, json};

use crate::driver::Driver;
use crate::page::Page;

const RUNS: usize = 5;
/// The length of one measurement of the main thread's load.
const WINDOW: Duration = Duration::from_secs(4);

/// A script that runs before the page's own scripts, and records the time at which the first
/// picture appears.
const NOTE_FIRST_PICTURE: &str = "const wait = () => {
    const hasBeenSized = (canvas) => canvas.width !== 300 || canvas.height !== 150;
    const drawn = [...document.querySelectorAll('.stage canvas')].some(hasBeenSized);
    if (drawn) window.firstPicture ??= performance.now();
    else requestAnimationFrame(wait);
};
requestAnimationFrame(wait);";

/// An almost empty page for comparison, on which only a dot of 8 pixels moves. `EVERY` is replaced
/// by the number of frames between two moves.
const DOT: &str = "data:text/html,<canvas width=860 height=560></canvas><script>
const pen = document.querySelector('canvas').getContext('2d'); let at = 0, turn = 0;
const move = () => { pen.clearRect(at, 0, 8, 8); pen.fillRect(at = (at + 3) % 800, 0, 8, 8) };
const go = () => { if (++turn % EVERY == 0) move(); requestAnimationFrame(go) };
go();</script>";

pub fn run(driver: &Driver, dist: &Path) -> Result<()> {
    let mut rows = Vec::new();
    let mut row = |name: String, value: f64, unit: &str| {
        rows.push(json!({ "name": name, "value": value, "unit": unit }))
    };
    for slug in ["", "hash-ring", "quorum", "kafka", "cache", "latency", "capacity"] {
        let first =
            (0..RUNS).map(|_| first_picture(driver, dist, slug)).collect::<Result<Vec<f64>>>()?;
        let name = if slug.is_empty() { "front page" } else { slug };
        row(format!("{name}: first picture of a new visitor"), median(first), "ms");
    }
    for (name, every) in [("at 60 frames/s", 1), ("at 30 frames/s", 2), ("never", 1_000_000_000)] {
        let page = Page::new(driver, dist)?;
        page.goto(&DOT.replace("EVERY", &every.to_string()))?;
        row(format!("a dot that moves {name}: main thread"), main_thread_load(&page)?, "%");
    }
    for (slug, query) in PLAYED {
        let page = Page::new(driver, dist)?;
        page.open(&format!("#/{slug}?{}", if query.is_empty() { "t=0" } else { query }))?;
        page.wait_for(".transport")?;
        thread::sleep(Duration::from_secs(1));
        page.key(" ")?;
        thread::sleep(Duration::from_millis(500));
        let name = if query.is_empty() { "with its defaults" } else { query };
        row(format!("{slug}, {name}, playing: main thread"), main_thread_load(&page)?, "%");
    }
    // The page's own benchmarks come in parts. After the last one, it answers with nothing.
    let page = Page::new(driver, dist)?;
    page.open("")?;
    page.wait_until("typeof window.movingParts?.bench === 'function'")
        .context("the page has no function for benchmarks")?;
    let about = page.eval("navigator.userAgent")?;
    for part in 0.. {
        let answer = page.eval(&format!("window.movingParts.bench({part})"))?;
        let Some(answer) = answer.as_str().filter(|answer| !answer.is_empty()) else { break };
        let Value::Array(more) = serde_json::from_str(answer).context("the page's rows")? else {
            break;
        };
        rows.extend(more);
    }
    println!("{}\n{}", about.as_str().unwrap_or_default(), Value::Array(rows));
    Ok(())
}

/// The topics and settings whose playback is measured.
const PLAYED: [(&str, &str); 7] = [
    ("hash-ring", ""),
    ("hash-ring", "do=0.1s:add;3s:crash(2);6s:add;9s:add;12s:add"),
    ("quorum", ""),
    ("quorum", "load=40&span=4000"),
    ("kafka", ""),
    ("cache", ""),
    ("cache", "nodes=3&keys=400&capacity=40&rate=2000&span=3000"),
];

/// How long a new visitor's browser takes from the navigation to the first picture, in
/// milliseconds.
fn first_picture(driver: &Driver, dist: &Path, slug: &str) -> Result<f64> {
    let page = Page::new(driver, dist)?;
    page.before_load(NOTE_FIRST_PICTURE);
    page.goto(&format!("{}#/{slug}", page.url()))?;
    page.wait_until("window.firstPicture")?;
    page.eval("window.firstPicture")?.as_f64().context("the page did not note a time")
}

/// The load of the page's main thread in per cent of a core: the median of three measurements.
fn main_thread_load(page: &Page) -> Result<f64> {
    // The seconds that the thread has worked so far, and the current time.
    let busy = || -> Result<(f64, f64)> {
        let answer = page.devtools("Performance.getMetrics", json!({}))?;
        let metrics = answer["metrics"].as_array().context("no metrics")?;
        let value =
            |name: &str| metrics.iter().find(|metric| metric["name"] == name)?["value"].as_f64();
        value("TaskDuration").zip(value("Timestamp")).context("no such metrics")
    };
    page.devtools("Performance.enable", json!({}))?;
    let mut shares = Vec::new();
    for _ in 0..3 {
        let (before, began) = busy()?;
        thread::sleep(WINDOW);
        let (after, ended) = busy()?;
        shares.push((after - before) / (ended - began) * 100.0);
    }
    Ok(median(shares))
}

fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    values.get(values.len() / 2).copied().unwrap_or(0.0)
}
