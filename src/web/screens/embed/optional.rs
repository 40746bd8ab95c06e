//! The optional parts of an embedded figure, which its author can ask for in the URL. They are in
//! two separate modules, and a plain figure downloads neither.

use crate::web::dom::frame;
use crate::web::loading::{Lazy, LoadingPart, topics};
use crate::web::widgets::actions::Actions;
use crate::web::widgets::checks::Checks;
use crate::web::widgets::readouts::{ReadoutStrip, Readouts};
use crate::web::widgets::related::RelatedTopics;
use crate::web::widgets::settings::Settings;
use crate::web::widgets::step::{LessonScreen, LessonText};
use leptos::prelude::*;
use link::Link;
use link::frame::Show;
use wasm_split_helpers::{SplitLoaderError, wasm_split};

#[derive(Clone, Copy)]
pub enum Part {
    /// A lesson's step with its text.
    Lesson,
    /// The list of lessons.
    Lessons,
    Actions,
    /// A compact row of the main readouts.
    Strip,
    Readouts,
    Settings,
    Checks,
}

type Build = fn(Part) -> AnyView;

impl Part {
    /// The parts to load before a link's first view. One part is enough for each module.
    pub fn needed_by(link: &Link) -> Vec<Part> {
        let mut parts = Vec::new();
        if topics::figure_needs_panels(frame::show(), link) {
            parts.push(Part::Settings);
        }
        if link.lesson.is_some() && frame::shows(Show::LESSON) {
            parts.push(Part::Lesson);
        }
        parts
    }

    pub fn load(self) -> LoadingPart<Build> {
        match self {
            Part::Lesson | Part::Lessons => Box::pin(lesson_module()),
            _ => Box::pin(panels_module()),
        }
    }
}

#[component]
pub fn OptionalPart(part: Part) -> impl IntoView {
    view! {
        <div class="contents">
            <Lazy load=move || part.load() let:build>{build(part)}</Lazy>
        </div>
    }
}

#[wasm_split(lesson, fallible)]
fn lesson_module() -> Result<Build, SplitLoaderError> {
    Ok(|part| match part {
        Part::Lesson => view! { <LessonScreen /> }.into_any(),
        _ => view! { <LessonText /> }.into_any(),
    })
}

#[wasm_split(panels, fallible)]
fn panels_module() -> Result<Build, SplitLoaderError> {
    Ok(|part| match part {
        Part::Actions => view! { <Actions /> }.into_any(),
        Part::Strip => view! { <ReadoutStrip /> }.into_any(),
        Part::Readouts => view! { <Readouts /> }.into_any(),
        Part::Settings => view! { <Settings footer=RelatedTopics /> }.into_any(),
        Part::Checks => view! { <Checks /> }.into_any(),
        Part::Lesson | Part::Lessons => ().into_any(),
    })
}
