//! Tests of what a screen reader says: descriptions of pictures, and announcements of events. Also
//! checks that the page does nothing while its tab is in the background.

use std::thread::sleep;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use moving_parts::explainers::find;
use serde_json::json;

use crate::page::{Page, equal};

crate::tests::tests![
    a_picture_has_the_explainer_s_description,
    a_run_is_announced_at_a_calm_pace,
    a_tab_in_the_background_rests,
];

/// A picture's description has the explainer's own text. If the reader follows a subject, the
/// description also includes its state.
fn a_picture_has_the_explainer_s_description(page: &mut Page) -> Result<()> {
    for slug in ["hash-ring", "capacity"] {
        let entry = find(slug).context("an explainer")?;
        // With a seed, the link opens the default run and not the first view.
        let link = format!("#/{slug}?seed=7");
        let (player, _) = (entry.open)(&moving_parts::link::parse(&link).0);
        let subject = player
            .followable()
            .into_iter()
            .find(|subject| player.describe_subject(*subject).is_some());
        let subject = subject.with_context(|| format!("{slug} has nothing to follow"))?;
        let told = |text: &str| {
            let label = "document.querySelector('.stage .live')?.getAttribute('aria-label')";
            page.wait_until(&format!("{label}?.includes({})", json!(text)))
                .with_context(|| format!("{slug}: {text}"))
        };
        page.open(&link)?;
        told(&player.describe())?;
        page.follow(&format!("{link}&follow={}-{}", subject.kind, subject.id))?;
        told(&player.describe_subject(subject).unwrap_or_default())?;
    }
    page.assert_clean()
}

/// A script that records announcements, which are changes of the text in a live region.
const LISTEN: &str = "\
    window.said = [];
    new MutationObserver(changes => {
        const regions = new Set();
        for (const { target } of changes) {
            const it = (target.nodeType === 1 ? target : target.parentElement)?.closest(
                '[aria-live], [role=status], [role=alert]'
            );
            if (it && it.getAttribute('aria-live') !== 'off') regions.add(it);
        }
        for (const it of regions) {
            const text = it.textContent.trim();
            if (text && text !== it.saidLast)
                said.push([performance.now() | 0, text.slice(0, 120)]);
            it.saidLast = text;
        }
    }).observe(document.body, { subtree: true, childList: true, characterData: true });";

/// Even at the highest speed and with many events, a run has at most ten announcements in ten
/// seconds, and is not silent.
fn a_run_is_announced_at_a_calm_pace(page: &mut Page) -> Result<()> {
    // All explainers share the announcement code, so three runs are enough: few events, very many,
    // and none.
    let runs = [
        (
            "#/hash-ring?do=1s:add;2s:crash(2);3s:add;4s:leave(1);5s:hot(25);6s:add;7s:crash(3);\
             8s:add",
            true,
        ),
        ("#/cache?t=0", true),
        ("#/capacity?t=0", false),
    ];
    for (link, moves) in runs {
        page.open(link)?;
        page.wait_for(".stage canvas[width]")?;
        page.run(LISTEN, &[])?;
        page.keys("]", 3)?;
        if moves {
            page.run(
                "document.querySelector('.play').click();
                window.again = setInterval(
                    () => document.querySelector('.play[aria-label=Play]')?.click(),
                    50
                );",
                &[],
            )?;
        }
        let seconds = if moves { 10 } else { 2 };
        sleep(Duration::from_secs(seconds));
        let said: Vec<(f64, String)> =
            serde_json::from_value(page.eval("(clearInterval(window.again), said)")?)?;
        println!("    {link}: {} in {seconds} s", said.len());
        ensure!(said.len() as u64 <= seconds, "{link} has too many announcements: {said:#?}");
        ensure!(!moves || said.len() >= 2, "{link} is silent: {said:?}");
        // If the reader goes to the next event, its announcement comes at once.
        if moves {
            page.key("Home")?;
            // The last announcement may be of that very event.
            page.wait_until(
                "[...document.querySelectorAll('.heard[role=status]')].every(
                    it => !it.textContent
                )",
            )?;
            page.run("said.length = 0", &[])?;
            page.key("ArrowRight")?;
            page.wait_until("said.length > 0")?;
            page.wait_caption("")?;
            let caption = page.text(".caption")?;
            let told: Vec<(f64, String)> = serde_json::from_value(page.eval("said")?)?;
            let told: String =
                told.last().map_or(String::new(), |(_, text)| text.chars().take(30).collect());
            ensure!(caption.starts_with(told.trim_end()), "{told:?} is not {caption:?}");
        }
    }
    page.assert_clean()
}

fn a_tab_in_the_background_rests(page: &mut Page) -> Result<()> {
    let moment = "Number(document.querySelector('.scrub input').value)";
    for slug in ["hash-ring", "quorum", "kafka", "cache"] {
        page.open(&format!("#/{slug}?seed=7"))?;
        page.wait_for(".stage canvas[width]")?;
        page.run(
            "window.painted = 0;
            for (const { prototype } of [
                CanvasRenderingContext2D,
                OffscreenCanvasRenderingContext2D
            ]) {
                const was = prototype.clearRect;
                prototype.clearRect = function (...all) {
                    painted++;
                    return was.apply(this, all);
                };
            }
            // A script cannot put its own tab into the background, so the test only makes the page believe it.
            window.away = false;
            Object.defineProperty(document, 'hidden', { get: () => away });
            window.turn = on => {
                away = on;
                document.dispatchEvent(new Event('visibilitychange'));
            };
            document.querySelector('.play').click();",
            &[],
        )?;
        page.wait_until(&format!("{moment} > 200"))?;
        let left = page
            .eval(&format!("(turn(true), window.was = painted, {moment})"))?
            .as_f64()
            .unwrap_or_default();
        sleep(Duration::from_secs(3));
        let away: (f64, f64) =
            serde_json::from_value(page.eval(&format!("[painted - was, {moment}]"))?)?;
        equal("pictures, and the moment, while nobody looks", away, (0.0, left))?;
        page.run(
            &format!(
                "turn(false);
                const look = () =>
                    {moment} > {left} ? (window.back = {moment}) : setTimeout(look);
                look();"
            ),
            &[],
        )?;
        page.wait_until("window.back")?;
        let back = page.eval("back")?.as_f64().unwrap_or_default();
        // The run does not catch up on the three seconds in the background.
        ensure!(back - left < 1_500.0, "{slug} went from {left} to {back}");
        page.wait_until(&format!("{moment} > {back}"))?;
    }
    page.assert_clean()
}
