//! Opens a lesson that a teacher has written, whose Markdown is packed into the link. If the text
//! cannot be unpacked or has a mistake, an error page is shown instead.

use crate::web::dom::{browser, frame};
use crate::web::loading::LoadingPart;
use crate::web::loading::own_lesson::{self, Failure};
use crate::web::state::OwnLesson;
use crate::web::tools::authoring::{self, Task};
use explainer::revision::names_run;
use explainer::words::capitalised;
use leptos::prelude::*;
use link::Link;
use teaching::Lesson;
use teaching::lesson::draft::LineError;
use teaching::lesson::own;
use wasm_split_helpers::{SplitLoaderError, wasm_split};

pub enum Loaded {
    /// The lesson, and the link that opens its step. The link no longer contains the Markdown.
    Lesson(Link, OwnLesson),
    /// Builds the page that names the lesson's mistake.
    FileError(Box<dyn Fn() -> AnyView>),
}

/// Reads the lesson, and loads its explainers. Fails if one of them cannot be loaded.
pub async fn load(mut link: Link, packed_text: String) -> Result<Loaded, ()> {
    let text = match link::packed::unpack(&packed_text) {
        Ok(text) => text,
        Err(why) => {
            let page = move || view! { <UnreadableLink why /> }.into_any();
            return Ok(Loaded::FileError(Box::new(page)));
        }
    };

    let loaded = match own_lesson::load(&text, &link.slug).await {
        Ok(loaded) => loaded,
        Err(Failure::Missing) => return Err(()),
        Err(Failure::Mistake(error)) => {
            let page =
                move || view! { <Mistake error=error.clone() text=text.clone() /> }.into_any();
            return Ok(Loaded::FileError(Box::new(page)));
        }
    };

    // With `back`, the reader has left the lesson to explore, and the link must stay as it is.
    if link.back.is_none() {
        point_at_step(&mut link, loaded.lesson);
    }
    Ok(Loaded::Lesson(link, loaded))
}

/// Makes the link open the step that it names, or else the first. Unless the link describes a run
/// of its own, it also gets that step's topic.
fn point_at_step(link: &mut Link, lesson: &Lesson) {
    let number = link.lesson.as_ref().map_or(1, |(_, number)| *number);
    link.lesson = Some((own::SLUG.into(), number));

    let Some(step) = lesson.steps.get(number - 1).or(lesson.steps.first()) else { return };
    if !names_run(link) || link.slug.is_empty() {
        link.slug = step.topic.into();
    }
}

#[component]
fn UnreadableLink(why: &'static str) -> impl IntoView {
    browser::set_title("This lesson cannot be opened · Moving Parts");
    frame::set_screen("mistake");
    view! {
        <main class="mistake">
            <h1 tabindex="-1" data-landing="">"This lesson cannot be opened"</h1>
            <p role="alert">{capitalised(why)} "."</p>
            {(!frame::embedded()).then(|| view! { <a href="#/">"Go to the front page"</a> })}
        </main>
    }
}

/// Quotes the line of `text` that has the mistake, and offers to open the editor.
#[component]
fn Mistake(error: LineError, text: String) -> impl IntoView {
    browser::set_title("A lesson with a mistake · Moving Parts");
    frame::set_screen("mistake");
    let (number, why) = error;
    let line = text
        .split('\n')
        .nth(number - 1)
        .map(|line| link::shorten(line.trim()))
        .filter(|line| !line.is_empty());
    let mend = move |_| authoring::request(Task::Edit(text.clone()));
    let ways_out = view! {
        <div class="row">
            <button type="button" class="primary" on:click=mend>"Mend it in the editor"</button>
            <a href="#/">"Go to the front page"</a>
        </div>
    };
    view! {
        <main class="mistake">
            <h1 tabindex="-1" data-landing="">"This lesson has a mistake"</h1>
            <p role="alert">{format!("Line {number}: {why}.")}</p>
            {line.map(|line| view! { <p class="mono soft">{line}</p> })}
            {(!frame::embedded()).then_some(ways_out)}
        </main>
    }
}

/// The signature of `load`.
type LoadOwnLesson = fn(Link, String) -> LoadingPart<Loaded, ()>;

#[wasm_split(own_lesson, fallible)]
pub fn own_lesson_module() -> Result<LoadOwnLesson, SplitLoaderError> {
    Ok(|link, text| Box::pin(load(link, text)))
}
