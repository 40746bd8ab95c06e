//! An article's lines in the top bar's menu. They are about the chapter and the figure that the
//! reader has reached, so that the text itself needs no buttons for them.

use super::chapter::Chapter;
use super::figure::Article;
use crate::web::dom::browser;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::tools::authoring::{self, Task};
use leptos::prelude::*;

/// `current` is the index of the chapter that is being read.
#[component]
pub fn MenuLines(
    article: Article,
    chapters: Vec<Chapter>,
    current: State<usize>,
    share: impl Fn() + Copy + 'static,
) -> impl IntoView {
    let of_chapter =
        move |index: usize| chapters.get(index).map(|&chapter| view! { <ChapterLines chapter /> });
    let add_figure = move |_| {
        if let Some(spot) = article.last_read.get_untracked() {
            authoring::request(Task::AddStep(spot.place()));
        }
    };
    view! {
        <div class="menu-group">
            <Remount on=Memo::new(move |_| current.get()) children=of_chapter />
            <button type="button" on:click=add_figure>"Add this figure to my lecture"</button>
        </div>
        <button type="button" class="only-small" on:click=move |_| share()>"Share"</button>
        <button type="button" on:click=|_| browser::print()>"Print"</button>
    }
}

#[component]
fn ChapterLines(chapter: Chapter) -> impl IntoView {
    let lesson = chapter.lesson;
    let steps = link::write(&lesson.link(lesson.first_step()));
    let mark = move || if chapter.is_finished() { "Mark as not done" } else { "Mark as done" };
    let toggle = move |_| chapter.set_finished(!untrack(|| chapter.is_finished()));
    view! {
        <p>{lesson.title}</p>
        <button type="button" on:click=toggle prop:textContent=mark />
        <a href=steps.clone()>"Step by step"</a>
        <a href=format!("?present{steps}")>"Slides"</a>
        <a href=format!("?handout{steps}")>"Handout"</a>
        <button type="button" on:click=move |_| authoring::request(Task::AddChapter(lesson))>
            "Add this chapter to my lecture"
        </button>
    }
}
