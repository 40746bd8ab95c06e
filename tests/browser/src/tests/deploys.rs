//! Pages and figures that are open while the site is published anew, on a host that caches as
//! GitHub Pages does.
//!
//! `deploy` publishes a second version, in which the files with the given prefixes have new names.
//! An open page that then asks for one of the old names has to reload itself.

use anyhow::{Result, ensure};
use serde_json::json;

use super::host::{Host, SCRIPT, html, state};
use super::offline::wait_until_stored;
use crate::page::{Page, equal};
use crate::version::{BUILD, deploy};

crate::tests::tests![
    share_opens_with_the_readers_run,
    an_article_opens_share,
    an_article_opens_explore,
    a_stored_page_reaches_a_topic_that_was_not_stored,
    a_worker_that_cannot_be_updated_is_bypassed,
    the_second_figure_of_a_post_loads,
    a_cached_page_starts_without_its_scripts,
    data_that_no_link_holds_is_not_lost,
];

fn share_opens_with_the_readers_run(page: &mut Page) -> Result<()> {
    page.cache_as_github_pages()?;
    page.open("#/hash-ring?servers=3")?;
    page.wait_caption("3 servers")?;
    let new_version = deploy(page, &["dialogs-", "export-"])?;
    // The press comes before the page has written the action into its address.
    page.run(
        "dispatchEvent(new KeyboardEvent('keydown', { key: 'a' }));
        document.querySelector('.to-share').click();",
        &[],
    )?;
    page.wait_for("dialog[open] .copy input")?;
    equal("the build", page.eval(BUILD)?, json!(new_version.build))?;
    page.wait_until("/servers=3.*:add/.test(document.querySelector('.copy input').value)")
}

fn an_article_opens_share(page: &mut Page) -> Result<()> {
    page.cache_as_github_pages()?;
    page.open("quorum.html")?;
    page.wait_for(".frame canvas[width]")?;
    let _new_version = deploy(page, &["dialogs-"])?;
    page.press("header", "Share")?;
    page.wait_for("dialog[open] .copy input")
}

fn an_article_opens_explore(page: &mut Page) -> Result<()> {
    page.cache_as_github_pages()?;
    page.open("quorum.html")?;
    page.wait_for(".frame canvas[width]")?;
    let _new_version = deploy(page, &["screens-"])?;
    page.click(".to-explore")?;
    page.wait_for(".tabs")
}

fn a_stored_page_reaches_a_topic_that_was_not_stored(page: &mut Page) -> Result<()> {
    page.as_built();
    page.cache_as_github_pages()?;
    page.open("quorum.html")?;
    wait_until_stored(page)?;
    let new_version = deploy(page, &["raft", "lessons/raft-"])?;
    page.follow("#/raft?regions=3")?;
    page.wait_for(".tabs")?;
    equal("the build", page.eval(BUILD)?, json!(new_version.build))?;
    page.wait_until("location.hash.includes('regions=3')")?;
    equal("messages", page.count(".note")?, 0)
}

/// The new version lacks a file that its worker has to store.
fn a_worker_that_cannot_be_updated_is_bypassed(page: &mut Page) -> Result<()> {
    page.as_built();
    page.open("quorum.html")?;
    wait_until_stored(page)?;
    let new_version = deploy(page, &["raft", "dialogs-"])?;
    std::fs::remove_file(new_version.folder.join("dialogs-22222222.wasm"))?;
    page.follow("#/raft")?;
    page.wait_for(".tabs")?;
    equal("the build", page.eval(BUILD)?, json!(new_version.build))
}

fn the_second_figure_of_a_post_loads(page: &mut Page) -> Result<()> {
    page.cache_as_github_pages()?;
    let figures = "<moving-parts id=a explainer=hash-ring></moving-parts>
        <moving-parts id=b explainer=quorum params=w=1 loading=click></moving-parts>";
    let _host = Host::open(page, &html(SCRIPT, figures))?;
    state(page, "#a")?;
    let _new_version = deploy(page, &["quorum", "hash_ring", "lesson-", "lessons/hash-ring-"])?;
    let link = state(page, "#b")?["link"].to_string();
    ensure!(link.contains("quorum") && link.contains("w=1"), "the second figure shows {link}");
    // The first figure needs its lessons only now.
    page.run("document.querySelector('#a').step(2)", &[])?;
    page.wait_until("document.querySelector('#a').state().then((it) => it.step === 2)")
}

/// The browser still has the page, but no longer the files that it names.
fn a_cached_page_starts_without_its_scripts(page: &mut Page) -> Result<()> {
    page.cache_as_github_pages()?;
    page.goto(&format!("{}404.html", page.url()))?;
    page.wait_text("h1", "There is no such page")?;
    page.goto(&format!("{}licences.txt", page.url()))?;
    page.eval("fetch('app.html').then((it) => it.text()).then(() => true)")?;
    let new_version = deploy(page, &["app_bg-"])?;
    page.goto(&format!("{}app.html#/quorum?w=1", page.url()))?;
    page.wait_for(".tabs")?;
    equal("the build", page.eval(BUILD)?, json!(new_version.build))
}

fn data_that_no_link_holds_is_not_lost(page: &mut Page) -> Result<()> {
    page.open("#/hash-ring?servers=3")?;
    page.wait_for(".stage canvas[width]")?;
    super::ring::paste(
        page,
        1,
        &(0..20_000).map(|number| format!("key:{number}\n")).collect::<String>(),
    )?;
    page.click("dialog .result .primary")?;
    let _new_version = deploy(page, &["dialogs-"])?;
    page.press("header", "Share")?;
    page.wait_text("dialog .note", "The site has been updated")?;
    page.key("Escape")?;
    page.wait_caption("20,000 keys")
}
