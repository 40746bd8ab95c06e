//! The reader's own data in the quorum explainer: delays, and histories that the dialog checks for
//! linearizability.

use anyhow::{Result, ensure};
use serde_json::json;

use super::tests;
use crate::page::{Page, copied, equal};

tests![
    a_history_is_checked_and_drawn,
    // WebKitGTK asks for the system's theme only when it starts. So it cannot run the next test,
    // which changes the theme while the page is open.
    a_drawn_history_follows_the_theme on [Chromium, Firefox],
    a_long_search_can_be_cancelled,
    own_delays_and_a_bad_line,
    a_fit_travels_in_the_link,
    bad_input_loses_nothing,
    the_poster_s_run_shows_a_write_and_a_read,
    dragging_the_bar_of_w_makes_the_read_stale,
    pressing_a_price_holds_it_up,
];

const STAGE: &str = ".stage-side .stage";
const AREA: &str = "document.querySelector('dialog textarea')";

fn paste(page: &Page, tab: u32, text: &str) -> Result<()> {
    page.menu("Your data")?;
    page.wait_for("dialog[open] textarea")?;
    paste_into_open_dialog(page, tab, text)
}

/// Puts a text into the dialog for the reader's own data, which must be open, and lets the page
/// read the text.
fn paste_into_open_dialog(page: &Page, tab: u32, text: &str) -> Result<()> {
    page.click(&format!("dialog .seg button:nth-child({tab})"))?;
    page.run(&format!("{AREA}.value = arguments[0]"), &[json!(text)])?;
    page.click("dialog .row .primary")?;
    page.wait_for("dialog .result :is(.found, .note)")
}

/// A JavaScript expression for the number of different colours in the drawn history. An empty
/// picture has one.
fn colours() -> String {
    format!(
        "(context => {{
            const {{ width, height }} = context.canvas;
            const all = new Set();
            const d = context.getImageData(0, 0, width, height).data;
            for (let i = 0; i < d.length; i += 4)
                all.add((d[i] << 16) | (d[i + 1] << 8) | d[i + 2]);
            return all.size;
        }})({})",
        copied("dialog .drawn canvas.live")
    )
}

fn the_poster_s_run_shows_a_write_and_a_read(page: &mut Page) -> Result<()> {
    page.open(&format!("#/quorum?{}", moving_parts::explainers::quorum::ENTRY.meta.opening))?;
    page.wait_for(".stage canvas[width]")?;
    // The run opens at the time shown on its poster.
    page.numbers()?;
    page.wait_text(".log", "$9 is acknowledged to Ann")?;
    page.wait_text(".log", "Ben gets $9")?;
    page.assert_clean()
}

fn dragging_the_bar_of_w_makes_the_read_stale(page: &mut Page) -> Result<()> {
    page.size(1280, 800)?;
    page.open(&format!("#/quorum?{}", moving_parts::explainers::quorum::ENTRY.meta.opening))?;
    page.wait_for(".stage canvas[width]")?;
    let (x, y) = page.find(STAGE, "the write quorum")?;
    let [left, ..] = page.rect(STAGE)?;
    // The way to the left end may be too short to count as a drag, so it also leads upwards.
    page.drag((x, y), (left + 2.0, y - 40.0))?;
    page.wait_until("location.hash.includes('w=1')")?;
    page.key("End")?;
    page.numbers()?;
    page.wait_text(".log", "Ben gets $8")?;
    page.assert_clean()
}

fn pressing_a_price_holds_it_up(page: &mut Page) -> Result<()> {
    page.size(1280, 800)?;
    page.open("#/quorum?delay=worst&do=0:write(1,x)&t=40ms")?;
    page.wait_for(".stage canvas[width]")?;
    page.wait_caption("")?;
    let (x, y) = page.find(STAGE, "Hold up the write to C")?;
    page.click_at(x, y)?;
    page.wait_caption("The write to C is held up.")?;
    page.assert_clean()
}

/// A history that is not linearizable: a read finds the new value, and a later read finds the old
/// one.
const STALE: &str = "{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :write, :value 1}\n\
                     {:process 0, :type :invoke, :f :write, :value 2}\n\
                     {:process 1, :type :invoke, :f :read, :value nil}\n{:process 1, :type :ok, :f :read, :value 2}\n\
                     {:process 2, :type :invoke, :f :read, :value nil}\n{:process 2, :type :ok, :f :read, :value 1}\n\
                     {:process 0, :type :ok, :f :write, :value 2}\n";

fn a_history_is_checked_and_drawn(page: &mut Page) -> Result<()> {
    page.open("#/quorum?v=1&w=1")?;
    page.wait_for(".stage canvas[width]")?;
    // The page writes its own form of the link a moment after it has opened.
    page.wait_until("location.hash.includes('rev=')")?;
    let before = page.eval("location.hash")?;
    paste(page, 3, STALE)?;
    page.wait_text("dialog .result", "4 operations by 3 clients on 1 key")?;
    page.wait_text(
        "dialog .finding",
        "The read → 1 (operation 3, client 2) found the old value 1",
    )?;
    page.wait_until(&format!("{} > 8", colours()))?;
    let words =
        page.text("dialog .finding > span")?.split_whitespace().collect::<Vec<_>>().join(" ");
    equal(
        "the picture's words",
        page.attribute("dialog .drawn .live", "aria-label")?,
        Some(words),
    )?;
    equal("a button to show it", page.count("dialog .to-simulator")?, 0)?;
    // In the picture of the history, the tooltip of a bar names the bar's operation.
    page.run("document.querySelector('dialog .drawn').scrollIntoView({block: 'center'})", &[])?;
    let area = page.eval(
        "(r => [r.left + r.width * 0.25, r.top + 72])(
            document.querySelector('dialog .drawn .live').getBoundingClientRect()
        )",
    )?;
    for step in 0..12 {
        let x = area[0].as_f64().unwrap_or(0.0) - 90.0 + f64::from(step) * 20.0;
        let y = area[1].as_f64().unwrap_or(0.0);
        page.move_to(x, y)?;
        if page
            .attribute("dialog .drawn .live", "title")?
            .is_some_and(|title| title.contains("write = 1 (operation 0"))
        {
            break;
        }
        ensure!(step < 11, "no bar has a tooltip with its operation");
    }
    for width in [320, 360, 768] {
        page.size(width, 740)?;
        page.wait_until(
            "document.querySelector('dialog .drawn').getBoundingClientRect().right <= innerWidth",
        )?;
        page.wait_until(
            "document.querySelector('dialog').scrollWidth <=
                document.querySelector('dialog').clientWidth",
        )?;
    }
    // If the last read finds the new value, too, the history is linearizable.
    page.click(".edit-paste")?;
    paste_into_open_dialog(page, 3, &STALE.replace(":read, :value 1}", ":read, :value 2}"))?;
    page.wait_text("dialog .finding", "The operations can be put into an order")?;
    page.key("Escape")?;
    page.wait_gone("dialog[open]")?;
    equal("the run", page.eval("location.hash")?, before)?;
    page.assert_clean()
}

fn a_drawn_history_follows_the_theme(page: &mut Page) -> Result<()> {
    page.open("#/quorum?w=1")?;
    page.wait_for(".stage canvas[width]")?;
    paste(page, 3, STALE)?;
    page.wait_until(&format!("{} > 8", colours()))?;
    let picture = copied("dialog .drawn canvas");
    let corner = format!("[...{picture}.getImageData(2, 2, 1, 1).data].slice(0, 3).join()");
    let light = page.eval(&corner)?;
    page.dark()?;
    page.wait_until(&format!("{corner} !== {light}"))?;
    page.assert_clean()
}

/// Checking this history takes a minute. Each key has concurrent compare-and-sets on two disjoint
/// groups of values. `tests/own.rs` explains why that is slow.
fn a_long_search_can_be_cancelled(page: &mut Page) -> Result<()> {
    page.open("#/quorum?w=1")?;
    page.wait_for(".stage canvas[width]")?;
    let mut pairs: Vec<(u32, u32)> =
        (0..7).flat_map(|a| (0..7).map(move |b| (a, b))).filter(|(a, b)| a != b).collect();
    pairs.extend([(10, 11), (11, 12), (12, 10)]);
    let name = |value: u32| if value == 0 { "null".to_string() } else { value.to_string() };
    let mut text = String::new();
    for key in 0..100 {
        for (client, (a, b)) in pairs.iter().enumerate() {
            text += &format!(
                "{{\"client\": {client}, \"op\": \"cas\", \"key\": {key}, \"value\": [{}, {}], \"start\": 0, \"end\": 9}}\n",
                name(*a),
                name(*b)
            );
        }
    }
    paste(page, 3, &text)?;
    page.wait_text("dialog .result", "4,500 operations by 45 clients on 100 keys")?;
    page.wait_until("document.querySelector('dialog .result progress')?.value > 0")?;
    // The page still responds during the search.
    let begun = std::time::Instant::now();
    page.wait_until(
        "new Promise(done => requestAnimationFrame(() => requestAnimationFrame(() => done(true))))",
    )?;
    ensure!(begun.elapsed().as_millis() < 1_000, "two frames took {:?}", begun.elapsed());
    page.click("dialog .under-way button")?;
    page.wait_gone("dialog .result progress")?;
    equal("an answer", page.count("dialog .finding")?, 0)?;
    ensure!(
        page.eval(&format!("{AREA}.value.length"))?.as_u64() > Some(1_000),
        "the paste is gone"
    );
    page.assert_clean()
}

fn own_delays_and_a_bad_line(page: &mut Page) -> Result<()> {
    page.open("#/quorum?n=3")?;
    page.wait_for(".stage canvas[width]")?;
    paste(page, 1, "# ms\n1.5\n2\n<b>fast</b>\n12.25\n")?;
    page.wait_text("dialog .result", "3 delays; median 2 ms, 99th percentile 12.25 ms")?;
    page.wait_text("dialog .result", "is not a delay: write milliseconds, such as 12.5")?;
    page.click("dialog .result .primary")?;
    page.wait_gone("dialog[open]")?;
    page.wait_until(
        "location.hash.includes('delay=own') && location.hash.includes('own=1.5,2,12.25')",
    )?;
    page.wait_caption("your 3 samples")?;
    page.reload()?;
    page.wait_caption("your 3 samples")?;
    equal("markup from a paste", page.count("main b b, .stage b, select b")?, 0)?;
    page.assert_clean()
}

fn a_fit_travels_in_the_link(page: &mut Page) -> Result<()> {
    page.open("#/quorum?w=1")?;
    page.wait_for(".stage canvas[width]")?;
    // The pasted delays are the quantiles of an exponential distribution, plus a millisecond each.
    page.menu("Your data")?;
    page.wait_for("dialog[open] textarea")?;
    page.click("dialog .seg button:nth-child(2)")?;
    let fill = "\
        value = Array.from({ length: 4000 }, (_, i) =>
            (1 - 6 * Math.log((i + 0.5) / 4000)).toFixed(3)
        ).join('\\n')";
    page.run(&format!("{AREA}.{fill}"), &[])?;
    page.click("dialog .row .primary")?;
    page.wait_text("dialog .result", "4,000 delays; median 5.1")?;
    page.wait_text("dialog .result", "fitted by")?;
    page.click("dialog .result .primary")?;
    page.wait_until("location.hash.includes('delay=own') && location.hash.includes('own-fit=')")?;
    page.wait_caption("your fit")?;
    page.reload()?;
    page.wait_caption("your fit")?;
    // This link asks for the reader's own delays, but does not contain any. So the run says that
    // there are none.
    page.open("#/quorum?delay=own")?;
    page.wait_caption("There are no delays of yours here.")?;
    page.assert_clean()
}

fn bad_input_loses_nothing(page: &mut Page) -> Result<()> {
    page.open("#/quorum?n=5&nodes=7")?;
    page.wait_for(".stage canvas[width]")?;
    paste(page, 3, "{:process 1, :type :explode}\nhello\n{\"broken\": [\n")?;
    page.wait_text("dialog .result", "Line 2: this is not an operation")?;
    equal("a verdict", page.count("dialog .finding")?, 0)?;
    equal("the paste", page.eval(&format!("{AREA}.value.includes('hello')"))?, json!(true))?;
    paste_into_open_dialog(page, 1, "one\ntwo\n")?;
    page.wait_text("dialog .result", "1 line could not be used.")?;
    equal("nothing to show", page.count("dialog .result .primary")?, 0)?;
    equal("the paste", page.eval(&format!("{AREA}.value.includes('two')"))?, json!(true))?;
    page.key("Escape")?;
    page.wait_gone("dialog[open]")?;
    page.wait_caption("The mug’s price is on")?;
    equal(
        "the run",
        page.eval("location.hash.includes('nodes=7&n=5') && !location.hash.includes('own')")?,
        json!(true),
    )?;
    page.assert_clean()
}
