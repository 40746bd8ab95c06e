//! A lesson in a classroom: a presentation with the keys of a slide clicker, notes in a second
//! window, and handouts.

use anyhow::{Context, Result, ensure};
use serde_json::json;

use super::sample_explainers;
use crate::page::{Page, equal};

crate::tests::tests![
    a_slide_clicker_drives_the_presentation,
    the_clicker_shows_a_solution_and_returns_to_the_lesson_before,
    a_what_if_happens_on_the_slide,
    leaving_takes_present_out_of_the_url,
    notes_in_a_second_window,
    steps_have_their_charts,
    a_handout_has_all_steps_and_answers
];

fn a_slide_clicker_drives_the_presentation(page: &mut Page) -> Result<()> {
    page.open("#/hash-ring?lesson=join-leave.2")?;
    page.wait_for(".lesson .guess")?;
    page.press("header", "Present")?;
    page.wait_text(".slide .prompt", "What share of the keys")?;
    equal("besides the slide", page.count("header, .lesson, .steps, .slide .prose")?, 0)?;
    // The class says its answer aloud, and the teacher shows the right one with the clicker.
    page.key("PageDown")?;
    page.wait_for(".options .right")?;
    // E shows the explanation, and N goes to the next slide.
    page.key("e")?;
    page.wait_text(".slide-prose", "On average a sixth moves")?;
    page.key("n")?;
    page.wait_text(".slide h1", "A graceful leave")?;
    page.key("e")?;
    page.key("PageUp")?;
    page.wait_for(".options .right")?;
    page.key("PageUp")?;
    page.wait_gone(".options .right")?;
    page.wait_text(".slide h1", "16 virtual nodes")?;
    page.key("End")?;
    page.wait_text(".slide h1", "A client with an outdated list")?;
    page.key("Home")?;
    page.wait_text(".slide h1", "A new server with one point")?;
    // B and the full stop darken the screen, and light it again.
    page.key("b")?;
    page.wait_for(".blank")?;
    page.key(".")?;
    page.wait_gone(".blank")?;
    page.key("Control+b")?;
    equal("dark screens after Control+b", page.count(".blank")?, 0)?;
    // The help, the QR code, and the way out.
    page.key("?")?;
    page.wait_text(".present-help", "darken the screen")?;
    page.key("Escape")?;
    page.wait_gone(".present-help")?;
    page.key("q")?;
    page.wait_for(".present-code svg")?;
    page.key("q")?;
    page.key("Escape")?;
    page.wait_gone(".present-bar")?;
    equal(
        "the header is back",
        page.eval("document.querySelector('header').offsetHeight > 0")?,
        json!(true),
    )?;
    page.assert_clean()
}

fn the_clicker_shows_a_solution_and_returns_to_the_lesson_before(page: &mut Page) -> Result<()> {
    page.goto(&format!("{}?present#/capacity?lesson=savings.1", page.url()))?;
    page.wait_text(".slide h1", "Cutting the bill")?;
    page.key("PageDown")?;
    page.wait_text(".slide .prompt", "below $275,000")?;
    page.key("PageDown")?;
    page.wait_text("[data-revealed] .answer", "400 kB")?;
    // From the first step, the way back leads through the opening.
    for key in ["Home", "PageUp", "PageUp"] {
        page.key(key)?;
    }
    page.wait_until("location.hash.includes('lesson=cost.')")?;
    page.wait_text(".slide-text", "retention")?;
    page.assert_clean()
}

fn a_what_if_happens_on_the_slide(page: &mut Page) -> Result<()> {
    page.goto(&format!("{}?present#/hash-ring?lesson=shop.4", page.url()))?;
    let (x, y) = page.find(".slide .pictures", "Willow: ")?;
    page.wait_for(".room-pointer:not([hidden])")?;
    page.click_at(x, y)?;
    page.wait_for(".slide[data-what-if]")?;
    page.key("w")?;
    page.wait_for(".what-if-panel .knob")?;
    page.key("PageDown")?;
    page.wait_gone(".slide[data-what-if], .what-if-panel")?;
    page.wait_text(".slide h1", "A server joins the ring")?;
    equal("answers that were given away", page.count(".options .right")?, 0)?;
    page.assert_clean()
}

fn leaving_takes_present_out_of_the_url(page: &mut Page) -> Result<()> {
    page.goto(&format!("{}?present&theme=dark#/hash-ring?lesson=join-leave.2", page.url()))?;
    page.press(".present-bar", "Leave")?;
    page.wait_for(".lesson .guess")?;
    equal("the query", page.eval("location.search")?, json!("?theme=dark"))?;
    page.follow("#/quorum?lesson=majority.1")?;
    page.wait_text(".lesson h1", "W = 2")?;
    page.assert_clean()
}

fn notes_in_a_second_window(page: &mut Page) -> Result<()> {
    page.goto(&format!("{}?present#/hash-ring?lesson=join-leave.2", page.url()))?;
    page.wait_for(".present-bar")?;
    let class = page.window()?;
    page.key("s")?;
    let mut notes = None;
    for _ in 0..100 {
        notes = page.windows()?.into_iter().find(|window| *window != class);
        if notes.is_some() {
            break;
        }
        std::thread::sleep(std::time::Duration::from_millis(100));
    }
    let notes = notes.context("no second window")?;
    page.switch(&notes)?;
    page.wait_text(".notes-page .where", "slide 3 of")?;
    page.wait_text(".notes-page .verdict", "%")?;
    page.wait_text(".speaker-bar .primary", "Reveal")?;
    page.click(".speaker-bar .primary")?;
    page.switch(&class)?;
    page.wait_for(".options .right")?;
    page.key("n")?;
    page.wait_text(".slide h1", "A graceful leave")?;
    page.switch(&notes)?;
    page.wait_text(".notes-page h1", "A graceful leave")?;
    page.wait_text(".notes-page aside h2", "A crash")?;
    page.switch(&class)?;
    page.wait_until("location.hash.includes('join-leave.3')")?;
    // After the presentation window reloads, the notes window stays in sync with it.
    page.reload()?;
    page.wait_for(".present-bar")?;
    page.switch(&notes)?;
    page.key("PageUp")?;
    page.wait_text(".notes-page .where", "slide 3 of")?;
    page.switch(&class)?;
    page.wait_text(".slide h1", "16 virtual nodes")?;
    page.assert_clean()
}

fn steps_have_their_charts(page: &mut Page) -> Result<()> {
    for (width, height) in [(1280, 720), (1920, 1080)] {
        page.size(width, height)?;
        for (step, plays) in [
            ("quorum?lesson=one-answer.4", true),
            ("cache?lesson=scan.7", false),
            ("hash-ring?lesson=vnodes.3", true),
        ] {
            page.goto(&format!("{}?present#/{step}", page.url()))?;
            page.wait_for(".present-bar")?;
            if plays {
                page.key("PageDown")?;
            }
            page.wait_for(".step-charts .panel:not([hidden]) canvas")?;
            // The chart and the step's picture fit on one screen.
            page.wait_until(
                "[...document.querySelectorAll('.step-charts canvas, .pictures canvas')]
                    .map(canvas => canvas.getBoundingClientRect())
                    .every(box => box.height > 60 && box.bottom <= innerHeight + 1)",
            )
            .with_context(|| format!("{step} is higher than a screen of {width} × {height}"))?;
        }
    }
    page.size(1280, 800)?;
    // The chart of a question appears with the answer. The next step has no chart.
    page.open("#/hash-ring?lesson=vnodes.3")?;
    page.wait_text(".step-charts", "comes with the answer")?;
    equal("before the answer", page.count(".step-charts canvas")?, 0)?;
    page.click(".answers button")?;
    page.wait_for(".step-charts canvas")?;
    page.click(".steps .next")?;
    page.wait_gone(".step-charts")?;
    // An embedded figure with the lesson has the charts, too.
    page.goto(&format!("{}?embed&controls=play,lesson#/quorum?lesson=tail.5", page.url()))?;
    page.wait_until("document.querySelector('.step-charts canvas[width]')?.offsetHeight > 100")?;
    // On the page for readers without scripts, the charts are SVG files.
    let fetch_chart = "fetch('quorum--one-answer.html')
        .then(response => response.text())
        .then(html => fetch(html.match(/charts.quorum.one-answer.4-staleness.svg/)?.[0] ?? ''))
        .then(response => response.text())";
    let file = page.eval(fetch_chart)?;
    ensure!(
        file.as_str().is_some_and(|svg| svg.starts_with("<svg") && svg.contains("W = 2")),
        "{file}"
    );
    page.assert_clean()
}

fn a_handout_has_all_steps_and_answers(page: &mut Page) -> Result<()> {
    for entry in sample_explainers() {
        let slug = entry.meta.slug;
        let lesson = &teaching::lessons_of(entry)[0];
        page.goto(&format!("{}?handout#/{slug}?lesson={}.1", page.url(), lesson.slug))?;
        page.wait_for("section.paper-step")?;
        equal("steps", page.count("section.paper-step")?, lesson.steps.len() as u64)?;
        let asked =
            lesson.steps.iter().filter(|step| step.ask.is_some() || step.task.is_some()).count();
        equal("answers", page.count(".paper-answers li")?, asked as u64)?;
        let drawn = "\
            [...document.querySelectorAll('.paper-picture')].every(
                it => it.complete && it.naturalWidth > 300
            )";
        page.wait_until(drawn).with_context(|| format!("a picture of {slug} is missing"))?;
        let charts: usize = lesson.steps.iter().map(|step| step.charts.len()).sum();
        page.wait_until(&format!(
            "document.querySelectorAll('.paper-charts img').length === {charts}"
        ))?;
        let text = page.text(".paper")?;
        ensure!(!text.contains(['{', '}']) || text.contains("{tag}"), "{slug}: {text}");
    }
    page.assert_clean()
}
