//! The laws of `tests/laws/` on the real page, whose widgets could remember something of their own.
//! `WALK_SEED=7` takes other walks.

use std::thread::sleep;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use moving_parts::explainers::{Entry, REGISTRY};
use moving_parts::sim::random::{Stream, stream};
use serde_json::{Value, json};

use super::Test;
use crate::browser::Browser;
use crate::page::{Page, equal};

const READ_SCREEN: &str = concat!(include_str!("screen.js"), "return readScreen();");
/// The page writes its address and its work within this time.
const REST: Duration = Duration::from_millis(450);
const PATIENCE: Duration = Duration::from_secs(40);

/// The topics with plans, sheets or designs, whose walks are longer.
const WITH_WORK: [&str; 7] =
    ["hash-ring", "quorum", "kafka", "cache", "latency", "capacity", "design"];

/// Kinds of presses, as selectors. These only look at something.
const LOOKING: [&str; 6] = [
    QUESTION,
    ".questions > button",
    ".to-own, .to-question",
    ".key-results option",
    "[role=tab]",
    BACK,
];
const CHANGING: [&str; 9] = [
    ".asked [type=range]",
    ".asked option, .chart-rows input",
    ".setting-group [type=range], .sliders [type=range]",
    ".offers .story, .offers [data-act]",
    ".templates button",
    ".plan .seg button, .plan-change option",
    ".plan-steps :is(.remove, .down)",
    ".board-palette button",
    ".action-end .history",
];
const QUESTION: &str = ".questions > a";
/// Stands for the browser's Back button.
const BACK: &str = "back";

pub fn tests() -> Vec<Test> {
    let test = |entry: &'static Entry| Test {
        name: format!("walks::{}", entry.meta.slug),
        source: file!(),
        run: Box::new(|page| clicked_equals_loaded(page, entry.meta.slug)),
        // Other drivers cannot click an option of a closed list.
        on: &[Browser::Chromium],
    };
    REGISTRY.iter().map(test).collect()
}

/// Presses one of the elements of a kind. Returns its words, or `None` if there is none.
fn press(page: &Page, kind: &str, random: &mut Stream) -> Result<Option<String>> {
    if kind == BACK {
        let has_earlier = page.eval("navigation.canGoBack")? == true;
        return has_earlier.then(|| page.back().map(|()| BACK.into())).transpose();
    }
    let mark = "const [kind, number] = arguments;
        document.querySelector('[data-walked]')?.removeAttribute('data-walked');
        const all = [...document.querySelectorAll(kind)].filter(it =>
            (it.closest('select') ?? it).checkVisibility({ visibilityProperty: true }) &&
            !it.closest(':disabled, [aria-disabled=true], [hidden]'));
        const chosen = all[number % all.length];
        chosen?.setAttribute('data-walked', '');
        chosen?.scrollIntoView({ block: 'center' });
        return chosen && [chosen.type === 'range', chosen.ariaLabel ?? chosen.textContent];";
    let chosen = page.run(mark, &[json!(kind), json!(random.below(1_000))])?;
    let Some((is_slider, words)) = serde_json::from_value::<Option<(bool, String)>>(chosen)? else {
        return Ok(None);
    };
    if is_slider {
        page.eval("document.querySelector('[data-walked]').focus()")?;
        page.key(if random.below(2) == 0 { "ArrowLeft" } else { "ArrowRight" })?;
    } else {
        page.click("[data-walked]")?;
    }
    Ok(Some(words))
}

/// The screen, once it has stopped changing, without the focus and the pointer on it.
fn screen_at_rest(page: &Page) -> Result<Value> {
    page.move_to(1.0, 1.0)?;
    let (started, mut before) = (Instant::now(), Value::Null);
    while started.elapsed() < PATIENCE {
        page.eval("document.activeElement.blur()")?;
        let screen = page.run(READ_SCREEN, &[])?;
        if !screen.is_null() && screen == before {
            return Ok(screen);
        }
        before = screen;
        sleep(REST);
    }
    bail!("the page does not come to rest")
}

fn stored_work(screen: &Value) -> Vec<(&String, &Value)> {
    let entries = screen["storages"][0].as_object().into_iter().flatten();
    entries.filter(|(key, _)| key.starts_with("moving-parts.work.")).collect()
}

/// Loads a screen's link afresh, with the storage that it had.
fn check_against_loaded(page: &Page, clicked: &Value) -> Result<()> {
    page.forget_before_load();
    page.before_load(&format!(
        "[localStorage, sessionStorage].forEach((storage, index) => {{
            storage.clear();
            Object.assign(storage, {}[index]);
        }});",
        clicked["storages"]
    ));
    page.open(clicked["fragment"].as_str().context("no fragment")?)?;
    let started = Instant::now();
    loop {
        let loaded = page.run(READ_SCREEN, &[])?;
        let has_same_words = loaded["lines"] == clicked["lines"];
        if has_same_words && has_same_picture(clicked, &loaded) {
            return Ok(());
        }
        if started.elapsed() > PATIENCE / 2 {
            ensure!(!has_same_words, "the pictures differ");
            let [clicked, loaded] = [clicked, &loaded].map(|screen| {
                screen["lines"].as_array().into_iter().flatten().map(Value::to_string).collect()
            });
            bail!(difference(clicked, loaded));
        }
        sleep(REST / 4);
    }
}

/// A part that is painted again has slightly other edges, so a square's darkness may differ a little.
fn has_same_picture(one: &Value, other: &Value) -> bool {
    const MOST_OF_255: u64 = 6;
    let [one, other] = [one, other]
        .map(|screen| screen["squares"].as_array().into_iter().flatten().filter_map(Value::as_u64));
    one.zip(other).all(|(one, other)| one.abs_diff(other) <= MOST_OF_255)
}

fn difference(clicked: Vec<String>, loaded: Vec<String>) -> String {
    let same = clicked.iter().zip(&loaded).take_while(|(one, other)| one == other).count();
    let [clicked, loaded] = [clicked, loaded]
        .map(|lines| lines.into_iter().skip(same.saturating_sub(2)).take(6).collect::<String>());
    format!("\nclicked: {clicked}\nloaded:  {loaded}")
}

fn clicked_equals_loaded(page: &mut Page, slug: &str) -> Result<()> {
    let seed = std::env::var("WALK_SEED").map_or(Ok(1), |text| text.parse())?;
    let random = &mut stream(seed, slug);
    let length = if WITH_WORK.contains(&slug) { 10 } else { 3 };
    page.reduced_motion()?;
    page.open(&format!("#/{slug}"))?;

    let mut screens = vec![screen_at_rest(page)?];
    equal("work before any press", stored_work(&screens[0]), Vec::new())?;
    let mut presses = Vec::new();
    let kinds = [&LOOKING[..], &CHANGING].concat();
    for _ in 0..20 * length {
        let kind = kinds[random.below(kinds.len() as u32) as usize];
        let Some(words) = press(page, kind, random)? else { continue };
        presses.push(words);
        let mut screen = screen_at_rest(page).with_context(|| format!("after {presses:?}"))?;
        let has_stored = screens.last().map(stored_work) != Some(stored_work(&screen));
        ensure!(!(has_stored && LOOKING.contains(&kind)), "looking stores work: {presses:?}");
        // Latency's picture keeps the request from before an edit, dashed, until another run opens.
        if slug == "latency" && kind != QUESTION {
            screen["squares"].take();
        }
        screens.push(screen);
        if presses.len() == length {
            break;
        }
    }

    for (done, screen) in screens.iter().enumerate().skip(1) {
        check_against_loaded(page, screen)
            .with_context(|| format!("{} after {:?}", screen["fragment"], &presses[..done]))?;
    }
    page.assert_clean()
}
