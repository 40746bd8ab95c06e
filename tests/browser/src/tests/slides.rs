//! Every slide of the headline topics' main lessons fits an old projector.

use anyhow::{Context, Result, ensure};
use moving_parts::explainers::find;
use moving_parts::explainers::lesson::Outline;
use moving_parts::front::figures::HEADLINES;
use moving_parts::slides::{Slide, deck};

use crate::browser::ALL;
use crate::page::Page;
use crate::tests::Test;

/// Nothing needs scrolling, the picture is not shrunk, and the words can be read from the last row.
const FITS: &str =
    "[...document.querySelectorAll('.slide, .slide-text, .slide-foot, .picture-place')].every(it =>
        it.scrollHeight <= it.clientHeight + 1 && it.scrollWidth <= it.clientWidth + 1
            && it.getBoundingClientRect().bottom <= innerHeight)
    && [...document.querySelectorAll('.slide :is(h1, .prompt, .options li, .prose)')].every(it =>
        parseFloat(getComputedStyle(it).fontSize) >= 26)";

pub fn tests() -> Vec<Test> {
    let test = |slug: &'static str| Test {
        name: format!("slides::{slug}"),
        source: file!(),
        run: Box::new(move |page: &mut Page| all_slides_fit(page, slug)),
        on: ALL,
    };
    HEADLINES.iter().map(|headline| test(headline.figure.topic)).collect()
}

fn all_slides_fit(page: &mut Page, slug: &str) -> Result<()> {
    page.reduced_motion()?;
    page.size(1024, 768)?;
    let entry = find(slug).context("an explainer")?;
    let lessons = Outline::of(teaching::lessons_of(entry)).main;
    let first = lessons.first().context("a lesson")?;
    page.goto(&format!(
        "{}?present#/{slug}?lesson={}.{}",
        page.url(),
        first.slug,
        first.first_step()
    ))?;
    page.wait_for(".slide")?;
    for lesson in lessons {
        for part in deck(lesson) {
            go_on_to(page, Slide::of(lesson, part, Some(entry)).context("a slide")?.title)?;
        }
    }
    page.assert_clean()
}

/// Presses the remote until a slide has this title, and checks every slide on the way.
fn go_on_to(page: &Page, wanted: &str) -> Result<()> {
    const MOST_PRESSES: usize = 4;
    let mut presses = 0;
    loop {
        page.settle()?;
        page.wait_gone(".computing")?;
        let title = page.text(".slide h1")?;
        page.wait_until(FITS).with_context(|| format!("“{title}” does not fit"))?;
        if title == wanted {
            return Ok(());
        }
        ensure!(
            presses < MOST_PRESSES,
            "the remote is at “{title}”, and has not reached “{wanted}”"
        );
        page.key("PageDown")?;
        presses += 1;
    }
}
