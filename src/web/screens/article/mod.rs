//! A topic's article. The build has prerendered it as HTML (`crate::article`). This module attaches
//! the live figures and the menus, and records how far the reader has read.
//!
//! Each chapter of an article is a lesson, and each passage with its figure is a step of that
//! lesson. A `Place` names such a step.

mod autoplay;
mod chapter;
mod figure;
mod menu;
mod stills;

use crate::learning::course::Course;
use crate::markup::{address, handle};
use crate::web::dom::bind::Bound;
use crate::web::dom::observers::in_window;
use crate::web::dom::owned::{Timer, effect};
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::dom::written::{self, Written};
use crate::web::dom::{browser, frame};
use crate::web::loading::topics::{self, Card};
use crate::web::loading::{Lazy, LoadingPart, Missing};
use crate::web::state::progress::note_step;
use crate::web::state::{Dialog, Place, reload, use_page};
use crate::web::tools::dialogs::Dialogs;
use crate::web::widgets::courses::ReadersCourse;
use crate::web::widgets::{terms, top_bar};
use chapter::Chapter;
use explainer::Entry;
use figure::{Article, Figure, Spot, WithRun};
use leptos::ev;
use leptos::prelude::*;
use menu::MenuLines;
use std::cell::RefCell;
use std::rc::Rc;
use teaching::StepName;
use teaching::lesson::archive;
use wasm_split_helpers::{SplitLoaderError, wasm_split};

/// A CSS margin that shrinks the viewport to a thin band, 40% from its top. Whatever crosses this
/// band counts as being read.
const READING_LINE: &str = "-40% 0px -59%";
/// The same band with all of the page above it. Whatever reaches into it has been reached.
const REACHED: &str = "1000000px 0px -59%";
/// A step counts as read when it has been there for this long.
const READ_MS: u32 = 1_500;

#[component]
pub fn ArticleScreen(card: &'static Card) -> impl IntoView {
    frame::set_screen("article");
    let loading = move || -> LoadingPart<_, Missing> {
        Box::pin(async move {
            let entry = card.load_with_lessons().await.ok_or(Missing)?;
            let open = article_module().await.map_err(|_| Missing)?;
            open(entry).await
        })
    };
    view! {
        <div class="contents">
            <Lazy load=loading let:build>{build()}</Lazy>
        </div>
    }
}

type Build = Box<dyn FnOnce() -> AnyView>;
type Open = fn(&'static Entry) -> LoadingPart<Build, Missing>;

#[wasm_split(article, fallible)]
fn article_module() -> Result<Open, SplitLoaderError> {
    Ok(|entry| Box::pin(open(entry)))
}

/// Loads the page of the article that contains the step that the URL names. If the article leaves
/// that step out, this redirects to the step's own screen.
async fn open(entry: &'static Entry) -> Result<Build, Missing> {
    let slug = entry.meta.slug;
    let fragment = browser::fragment();
    let reference = fragment.rsplit('/').next().and_then(split_reference);
    if needs_archive(entry, reference) {
        topics::find(slug).ok_or(Missing)?.load_archive().await.ok_or(Missing)?;
    }
    let name = match reference.and_then(|reference| place_of(entry, reference)) {
        Some(place) if is_left_out(place) => {
            return Ok(Box::new(move || {
                browser::redirect_to(&link::write(&place.lesson.link(place.step)));
                ().into_any()
            }));
        }
        Some(place) => address::page_of(slug, place.lesson),
        None if link::is_empty(&fragment) => browser::own_page().unwrap_or(slug.into()),
        None if written::has_target() => written::shown(),
        None => slug.into(),
    };
    let page = written::load(&name).await.ok_or(Missing)?;
    Ok(Box::new(move || view! { <LiveArticle entry page /> }.into_any()))
}

/// Splits a reference such as `elect.2`. Anything but a number after the dot means the chapter.
fn split_reference(reference: &str) -> Option<(&str, StepName)> {
    let (lesson, step) = reference.split_once('.').filter(|(lesson, _)| !lesson.is_empty())?;
    Some((lesson, StepName::read(step).unwrap_or(StepName::DEFAULT)))
}

fn place_of(entry: &Entry, (lesson, step): (&str, StepName)) -> Option<Place> {
    Some(Place { lesson: archive::lesson_named(entry, lesson)?, step })
}

/// Whether a step has only a screen of its own. Step 1 has the same address as its chapter.
fn is_left_out(place: Place) -> bool {
    place.step != StepName::DEFAULT && place.get().is_some_and(|step| !step.is_in_article())
}

/// Whether the URL's file or the `reference` in its fragment names something that is not live.
fn needs_archive(entry: &Entry, reference: Option<(&str, StepName)>) -> bool {
    let misses_chapter = |lesson: &str| archive::lesson_named(entry, lesson).is_none();
    let misses_step = |(lesson, step): (&str, StepName)| match step {
        StepName::DEFAULT => misses_chapter(lesson),
        _ => archive::is_needed_for_step(entry, lesson, step),
    };
    let page = browser::own_page().unwrap_or_default();
    address::chapter_of(&page).is_some_and(misses_chapter) || reference.is_some_and(misses_step)
}

/// Attaches behaviour to the prerendered page. The view that it returns has only the parts that are
/// not prerendered.
#[component]
fn LiveArticle(entry: &'static Entry, page: Written) -> impl IntoView {
    let root = page.mount();
    let heading = root.find(handle::ARTICLE_TITLE);
    let title = heading.element().and_then(|h1| h1.text_content()).unwrap_or_default();
    browser::set_title(&format!("{title} · Moving Parts"));
    terms::bind_terms(&root);

    let article = Article {
        entry,
        playing: State::new(None),
        reading: State::new(None),
        last_read: State::new(None),
    };
    let chapters: Vec<_> = archive::with_live_lessons(entry)
        .into_iter()
        .filter(|lesson| !lesson.is_in_short())
        .map(|lesson| Chapter::bind(&root, lesson))
        .collect();
    bind_passages(article, find_passages(entry, &root, &chapters));
    record_progress(article);
    let current = follow_chapters(&root, &chapters);

    // If the page has reloaded itself while the dialog for sharing was open, it opens again.
    let share_presses = State::new(if reload::take_dialog().is_some() { 1 } else { 0 });
    let share = move || _ = share_presses.set(share_presses.get_untracked() + 1);
    for button in root.find_all(handle::TO_SHARE) {
        button.on(ev::click, move |_| share());
    }
    top_bar::bind_topic_bar(&root.find(handle::TOP_BAR), || {
        view! { <MenuLines article chapters=chapters.clone() current share /> }
    });
    let show_course = move |course: &Course, fragment: &str| {
        for chapter in &chapters {
            chapter.show_in_course(&root, course, fragment);
        }
    };
    view! {
        <Sharing article presses=share_presses />
        <ReadersCourse on_load=show_course />
    }
}

/// A prerendered section of the article, with one figure.
struct Passage {
    spot: Spot,
    section: Bound,
    /// `None` for the article's opening.
    chapter: Option<Chapter>,
}

/// The page's passages in reading order.
fn find_passages(entry: &Entry, root: &Bound, chapters: &[Chapter]) -> Vec<Passage> {
    let mut passages = Vec::new();
    if let Some(section) = root.try_find(handle::OPENS_WITH)
        && let Some(place) =
            split_reference(&section.data(handle::OPENS_WITH)).and_then(|it| place_of(entry, it))
    {
        passages.push(Passage { spot: Spot::FirstScreen(place), section, chapter: None });
    }

    for &chapter in chapters {
        let Some(chapter_section) = chapter.section(root) else { continue };
        let sections = chapter_section.find_all(handle::PASSAGE);
        for (step, section) in chapter.lesson.article_steps().into_iter().zip(sections) {
            let spot = Spot::InChapter(Place { lesson: chapter.lesson, step: step.name });
            passages.push(Passage { spot, section, chapter: Some(chapter) });
        }
    }
    passages
}

fn bind_passages(article: Article, passages: Vec<Passage>) {
    for Passage { spot, section, chapter } in &passages {
        follow_reader(article, *spot, section);
        figure::bind(section, Figure::new(article, *spot), *chapter);
    }
    article.last_read.set(passages.first().map(|passage| passage.spot));
    let places = passages.iter().map(|passage| (Some(passage.spot), passage.section.clone()));
    follow_last_reached(places.collect(), article.last_read);

    let frames =
        passages.iter().map(|passage| (passage.spot.place(), passage.section.find(handle::FRAME)));
    stills::bind(article.entry, frames.collect());
}

/// Updates `Article::reading` when a passage enters or leaves the `READING_LINE`.
fn follow_reader(article: Article, spot: Spot, section: &Bound) {
    let crosses = move |is_read: bool| {
        if is_read {
            article.reading.set(Some(spot));
        } else if article.reading.get_untracked() == Some(spot) {
            article.reading.set(None);
        }
    };
    in_window(section, READING_LINE, Rc::new(crosses));
}

/// Notes each step at which the reader stays, so that they can continue there.
fn record_progress(article: Article) {
    let timer = Timer::new();
    effect(move || match article.reading.get() {
        Some(Spot::InChapter(place)) => timer.start(READ_MS, move || note_step(place)),
        Some(Spot::FirstScreen(_)) | None => timer.cancel(),
    });
}

/// Keeps `latest` at the value of the last section that the reader has reached. That is right after
/// a jump too, in which no section crosses the `READING_LINE`.
fn follow_last_reached<T>(sections: Vec<(T, Bound)>, latest: State<T>)
where
    T: Copy + Default + PartialEq + Send + Sync + 'static,
{
    let reached = Rc::new(RefCell::new(vec![None; sections.len()]));
    let first = latest.get_untracked();
    for (index, (value, section)) in sections.into_iter().enumerate() {
        let reached = reached.clone();
        let update = move |is_reached: bool| {
            reached.borrow_mut()[index] = is_reached.then_some(value);
            let last = reached.borrow().iter().rev().find_map(|value| *value);
            latest.set(last.unwrap_or(first));
        };
        in_window(&section, REACHED, Rc::new(update));
    }
}

/// Returns the index of the chapter that is being read, and highlights it in the table of contents.
fn follow_chapters(root: &Bound, chapters: &[Chapter]) -> State<usize> {
    let with_section = |(index, chapter): (usize, &Chapter)| Some((index, chapter.section(root)?));
    let sections: Vec<_> = chapters.iter().enumerate().filter_map(with_section).collect();
    let current = State::new(sections.first().map_or(0, |(index, _)| *index));
    follow_last_reached(sections, current);

    let contents = root.try_find(handle::CONTENTS);
    for (index, chapter) in chapters.iter().enumerate() {
        for link in contents.iter().flat_map(|contents| chapter.links(contents)) {
            link.attr("aria-current", move || (current.get() == index).then(|| "true".into()));
        }
    }
    current
}

/// The dialog for sharing or embedding the figure that was read last. Each increment of `presses`
/// opens it. It simulates a run of its own, because a figure far from the viewport has none.
#[component]
fn Sharing(article: Article, presses: State<u32>) -> impl IntoView {
    let dialog = move |presses: u32| {
        if presses == 0 {
            return None;
        }
        let spot = article.last_read.get()?;
        Some(view! { <WithRun figure=Figure::new(article, spot) show=OpenShareDialog /> })
    };
    view! {
        <div class="contents">
            <Remount on=Memo::new(move |_| presses.get()) children=dialog />
        </div>
    }
}

#[component]
fn OpenShareDialog() -> impl IntoView {
    let page = use_page();
    // A dialog can open only when it is in the page.
    Timer::new().start(0, move || page.open_dialog(Dialog::Share));
    view! { <Dialogs /> }
}
