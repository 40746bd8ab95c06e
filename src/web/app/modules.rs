//! Decides which WebAssembly modules a link needs for its first view, and loads them.
//!
//! The build moves the code behind each `wasm_split` function into a module of its own, so an
//! embedded figure does not download the full page's screens. Calling such a function is
//! asynchronous, and fetches its module the first time.

use super::topic_page::TopicPage;
use crate::state::{Asked, Topic, take_question};
use crate::web::dom::frame;
use crate::web::loading::topics::{Card, figure_needs_extras};
use crate::web::loading::{Lazy, LoadingPart};
use crate::web::screens::classroom;
use crate::web::screens::embed::{self, optional::Part};
use crate::web::state::{Host, environment};
use explainer::Entry;
use leptos::prelude::*;
use leptos::task::spawn_local;
use link::frame::Kind;
use link::{Complaint, Link};
use teaching::lesson::archive;
use wasm_split_helpers::{SplitLoaderError, wasm_split};

/// Builds a screen.
type Build = fn() -> AnyView;

#[wasm_split(screens, fallible)]
fn screens_module() -> Result<Build, SplitLoaderError> {
    Ok(|| view! { <TopicPage /> }.into_any())
}

type TakeQuestion = fn(&Entry, &mut Link, &mut Vec<Complaint>) -> Asked;

/// Loads the function that takes a question out of a link. Embedded figures do not need it.
#[wasm_split(screens, fallible)]
pub fn question_module() -> Result<TakeQuestion, SplitLoaderError> {
    Ok(|entry, link, complaints| take_question(entry, link, complaints, &environment(Host::Window)))
}

#[wasm_split(figure, fallible)]
fn figure_module() -> Result<Build, SplitLoaderError> {
    Ok(|| embed::Figure().into_any())
}

#[wasm_split(own_figure, fallible)]
fn own_figure_module() -> Result<Build, SplitLoaderError> {
    Ok(|| embed::own_figure::OwnFigure().into_any())
}

/// Loads the screen for the page's display options. `is_own_figure` means that the link describes
/// a figure that its author has put together.
fn load_screen(is_own_figure: bool) -> LoadingPart<Build> {
    match frame::kind() {
        Kind::Page | Kind::Present => Box::pin(screens_module()),
        Kind::Embed if is_own_figure => Box::pin(own_figure_module()),
        Kind::Embed => Box::pin(figure_module()),
        Kind::Speaker | Kind::Handout => Box::pin(classroom::classroom_module()),
    }
}

/// The screen that shows a simulation: the full page, an embedded figure, or a classroom view.
#[component]
pub fn RunScreen(is_own_figure: bool) -> impl IntoView {
    view! {
        <div class="contents">
            <Lazy load=move || load_screen(is_own_figure) let:build>{build()}</Lazy>
        </div>
    }
}

/// Whether a link names something that has left the topic, or its page leads on to such a step.
fn needs_archive(entry: &Entry, link: &Link) -> bool {
    let counts_through_steps = environment(Host::Window).counts_through_steps();
    let has_archived_steps =
        |(slug, _): &(String, usize)| archive::is_needed_for_lesson(entry, slug);
    archive::is_needed_for_link(entry, link)
        || (counts_through_steps && link.lesson.as_ref().is_some_and(has_archived_steps))
}

/// Loads the topic and every module that the link's first view needs. `None` if the topic cannot be
/// loaded. Other failures are ignored here, because `<Lazy>` offers a retry later.
pub async fn load_all(card: &Card, link: &Link) -> Option<Topic> {
    let is_own_figure = link::figure::is_in(link);
    let parts =
        if frame::embedded() && !is_own_figure { Part::needed_by(link) } else { Vec::new() };
    let needs_extras = !frame::embedded() || figure_needs_extras(frame::show(), link);
    // Start all downloads now, so that they run in parallel.
    spawn_local(async move { drop(load_screen(is_own_figure).await) });
    for &part in &parts {
        spawn_local(async move { drop(part.load().await) });
    }
    let topic = if needs_extras {
        let entry = card.load_with_lessons().await?;
        if needs_archive(entry, link) {
            card.load_archive().await?;
        }
        Topic::WithExtras(entry)
    } else {
        Topic::Plain(card.load_without_extras(std::slice::from_ref(link)).await.ok()?)
    };

    // Wait for the downloads that were started above.
    drop(load_screen(is_own_figure).await);
    for part in parts {
        drop(part.load().await);
    }
    Some(topic)
}
