//! Builds the rules of a step in a lesson, a slide or an embedded figure. An article has them
//! prerendered.

use super::{Extent, binding};
use crate::markup::algorithm;
use crate::markup::{Words, div, fragment, handle, tag};
use crate::state::steps::playing;
use crate::web::dom::bind::Bound;
use crate::web::dom::{browser, frame};
use crate::web::loading::{LoadingPart, Missing, load_style};
use crate::web::state::use_page;
use crate::web::widgets::words::about_run;
use leptos::prelude::*;
use teaching::Step;
use teaching::algorithm::{Cursor, Rules, Walkthrough};
use teaching::lesson::library::{files_in, is_bundle};

type Build = Box<dyn FnOnce() -> AnyView>;
pub type Load = fn(&'static Step, Extent) -> LoadingPart<Build, Missing>;

/// Fetches the step's source code and, in an embedded figure, the style sheet.
pub fn load(step: &'static Step, extent: Extent) -> LoadingPart<Build, Missing> {
    Box::pin(async move {
        let listings = listings_of(step.topic);
        if frame::embedded() {
            load_style("algorithm-style").await?;
        }
        let listings = listings.await;
        Ok(Box::new(move || build(step, extent, &listings)) as Build)
    })
}

/// The request starts at once. The result is empty if the topic has no such file.
fn listings_of(topic: &str) -> impl Future<Output = String> + use<> {
    // Within the single file, names have no hashes.
    let file = browser::meta(&format!("rust-{topic}"));
    let file = file.unwrap_or_else(|| format!("lessons/{}", algorithm::listings_file(topic)));
    let request = browser::text_of(&file);
    async { request.await.filter(|text| is_bundle(text)).unwrap_or_default() }
}

fn build(step: &'static Step, extent: Extent, listings: &str) -> AnyView {
    let page = use_page();
    let Some(rules) = step.rules() else { return ().into_any() };
    let (before, after) = match extent {
        Extent::WholeText => step.blocks_around_rules(),
        Extent::Rules => Default::default(),
    };
    let write = |words: Words| {
        let no_event =
            Cursor { walkthrough: &Walkthrough::default(), progress: Default::default() };
        div("explained-algorithm").children([
            handle::PROSE.div().children(before.iter().map(|block| words.block(block))),
            algorithm::stepper(no_event),
            algorithm::panel(step, &rules, no_event, fragment()),
            handle::PROSE.div().children(after.iter().map(|block| words.block(block))),
        ])
    };
    about_run(&page.with_untracked(playing::outcome), &write, &|root| {
        if let Some(pane) = root.try_find(handle::LISTING) {
            fill_listing(&pane, &rules, listings);
        }
        binding::bind(root, page, step);
    })
}

/// `listings` comes from the build, and so may be used as HTML.
fn fill_listing(pane: &Bound, rules: &Rules, listings: &str) {
    const MISSING: &str = "This source code could not be loaded. Only the listings of the \
                           built-in lessons can be included.";
    let html_of = |include: &&str| match files_in(listings).find(|(name, _)| name == include) {
        Some((_, html)) => html.into(),
        None => tag("p").class("source-path").text(MISSING).written(),
    };
    let html: String = rules.includes.iter().map(html_of).collect();
    if let Some(pane) = pane.element() {
        pane.set_inner_html(&html);
    }
}
