//! The dialog that lists a topic's lessons.

use crate::learning::speaker_notes::link_for_students;
use crate::state::steps::navigation;
use crate::state::steps::order;
use crate::web::dom::{browser, frame};
use crate::web::state::use_page;
use crate::web::tools::authoring::dropping::FileButton;
use crate::web::tools::authoring::{self, Task};
use crate::web::tools::slide_export::{SlideDownloads, Source};
use crate::web::widgets::step::LessonList;
use leptos::prelude::*;
use teaching::Lesson;

#[component]
pub fn LessonsDialog() -> impl IntoView {
    let page = use_page();
    let print =
        move |_| browser::open_in_new_tab("handout", &link::write(&link_for_students(page.link())));
    let downloads = |lesson: &'static Lesson| {
        view! {
            <p class="soft">{format!("Take “{}” with you:", lesson.title)}</p>
            <SlideDownloads source=move || Source::Lesson(lesson) />
        }
    };
    let downloadable =
        if frame::embedded() { None } else { page.with_untracked(order::lesson_here) };
    view! {
        <p>{page.with_untracked(|state| state.run().meta().question)}</p>
        <LessonList />
        <div class="row">
            <button type="button" on:click=print>"Print a lesson"</button>
            {page.place().map(|place| view! { <OpenLessonButtons lesson=place.lesson /> })}
            <FileButton label="Open a lesson file" />
        </div>
        {downloadable.map(downloads)}
    }
}

#[component]
fn OpenLessonButtons(lesson: &'static Lesson) -> impl IntoView {
    let page = use_page();
    let explore = move |_| {
        page.layout.dialog.set(None);
        page.update(navigation::leave_lesson);
    };
    view! {
        <button type="button" on:click=explore>"Explore on your own"</button>
        <button type="button" on:click=move |_| authoring::request(Task::StartFrom(page, lesson))>
            {if lesson.own.is_some() { "Edit this lesson" } else { "Start my own from this one" }}
        </button>
    }
}
