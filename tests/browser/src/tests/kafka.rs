//! The Kafka explainer in the page.

use anyhow::{Result, ensure};
use serde_json::json;

use crate::page::Page;

crate::tests::tests![
    a_join_has_events_and_a_diagram,
    a_comparison_has_both_diagrams,
    a_lesson_asks_and_answers_from_the_run,
    a_long_step_plays_faster,
    the_reader_s_own_group,
    a_large_group_is_drawn,
    a_consumer_is_crashed_and_added_in_the_picture,
    three_protocols_run_side_by_side,
];

/// A JavaScript expression for the number of different colours in a picture, with all its canvases.
/// An empty picture has one.
fn colours(selector: &str) -> String {
    format!(
        "(() => {{
            const all = [...document.querySelectorAll('{selector}')].filter(
                c => c.width && c.height
            );
            if (!all.length) return 0;
            const copy = document.createElement('canvas');
            [copy.width, copy.height] = [all[0].width, all[0].height];
            const on = copy.getContext('2d');
            all.forEach(c => on.drawImage(c, 0, 0));
            const d = on.getImageData(0, 0, copy.width, copy.height).data;
            const kinds = new Set();
            for (let i = 0; i < d.length; i += 4)
                kinds.add((d[i] << 16) | (d[i + 1] << 8) | d[i + 2]);
            return kinds.size;
        }})()"
    )
}

fn a_join_has_events_and_a_diagram(page: &mut Page) -> Result<()> {
    page.open("#/kafka?t=1")?;
    page.wait_caption("6 partitions and 3 consumers")?;
    // The diagram of partition ownership over time is below the play bar and visible without
    // scrolling.
    let [_, timeline_top, ..] = page.rect(".scrub")?;
    let [_, top, _, height] = page.rect(".lanes")?;
    ensure!(top >= timeline_top && top + height <= 800.0, "the diagram is at {top} + {height}");
    page.click(".actions button")?;
    // The test reads the log of events and not the caption: an event stays in the log, while the
    // caption changes as the run goes on.
    page.numbers()?;
    page.wait_text(".log", "Dev starts")?;
    page.open("#/kafka?do=2s:join&t=9")?;
    page.numbers()?;
    page.wait_text(".log", "The rebalance took")?;
    page.wait_text(".figures", "without a consumer, added up over all partitions")?;
    page.wait_until(&format!("{} > 8", colours(".lanes canvas")))?;
    page.assert_clean()
}

fn a_comparison_has_both_diagrams(page: &mut Page) -> Result<()> {
    page.open("#/kafka?do=2s:join&t=9&vs.assignor=cooperative-sticky")?;
    page.wait_until("document.querySelectorAll('.stage-side').length === 2")?;
    page.wait_until("document.querySelectorAll('.lanes').length === 2")?;
    page.wait_until(&format!("{} > 8", colours(".lanes + .lanes canvas")))?;
    page.assert_clean()
}

/// A lesson's step that covers almost a minute of the run plays in less than 19 seconds, so that
/// nobody waits long for the answer.
fn a_long_step_plays_faster(page: &mut Page) -> Result<()> {
    page.open("#/kafka?lesson=crash.1")?;
    page.press(".answers", "45 s")?;
    let begun = std::time::Instant::now();
    page.wait_text(".verdict", "Right:")?;
    ensure!(begun.elapsed().as_secs() < 19, "55 seconds of the run took {:?}", begun.elapsed());
    page.assert_clean()
}

fn a_lesson_asks_and_answers_from_the_run(page: &mut Page) -> Result<()> {
    page.open("#/kafka?lesson=eager.2")?;
    page.press(".answers", "6")?;
    page.wait_text(".verdict", "Right: 6.")?;
    page.wait_text(".told .figure", "6")?;
    page.assert_clean()
}

fn the_reader_s_own_group(page: &mut Page) -> Result<()> {
    page.open("#/kafka")?;
    page.wait_for(".stage canvas[width]")?;
    page.menu("Your data")?;
    page.wait_for("dialog[open] textarea")?;
    let text = "GROUP  TOPIC  PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG  CONSUMER-ID  HOST  CLIENT-ID\n\
                bills  due  0  120  150  30  app-1-aaaa  /10.0.0.1  app-1\n\
                bills  due  1  90  90  0  app-2-bbbb  /10.0.0.2  app-2\n\
                bills  due  two  1  1  0  app-2-bbbb  /10.0.0.2  app-2\n";
    page.run("document.querySelector('dialog textarea').value = arguments[0]", &[json!(text)])?;
    page.click("dialog .row .primary")?;
    page.wait_for("dialog .result .found")?;
    page.wait_text("dialog", "Line 4")?;
    page.run("document.querySelector('.to-simulator button').click()", &[])?;
    page.wait_gone("dialog[open]")?;
    page.wait_caption("2 partitions and 2 consumers")?;
    // Kafka's own session timeout, not the first view's.
    page.wait_until("document.querySelector('#knob-session').value === '45'")?;
    page.assert_clean()
}

fn a_large_group_is_drawn(page: &mut Page) -> Result<()> {
    page.open("#/kafka?partitions=500&consumers=100&rate=500&process=100&do=1s:join&t=3")?;
    page.wait_caption("C")?;
    page.wait_until(&format!("{} > 8", colours(".stage canvas")))?;
    page.assert_clean()
}

fn a_consumer_is_crashed_and_added_in_the_picture(page: &mut Page) -> Result<()> {
    page.size(1280, 800)?;
    for (handle, action) in [("Ben crashes", "crash(2)"), ("A consumer joins", "join")] {
        page.open("#/kafka?t=5")?;
        page.wait_for(".stage .live[aria-label]")?;
        let (x, y) = page.find(".stage-side .stage", handle)?;
        page.click_at(x, y)?;
        page.wait_until(&format!("location.hash.includes('{action}')"))?;
    }
    page.assert_clean()
}

fn three_protocols_run_side_by_side(page: &mut Page) -> Result<()> {
    page.open("#/kafka?beside=on&do=2s:join&t=12")?;
    page.numbers()?;
    for protocol in ["Eager", "Cooperative", "KIP-848"] {
        page.wait_text(".figures", &format!("added up: {protocol}"))?;
    }
    page.assert_clean()
}
