//! The lecture editor. A lecture is a lesson that a teacher writes, and its slides are the steps.
//!
//! The editor has a page of its own (`lecture`), and the tab “Slide” beside a topic's picture
//! (`panel`). It also opens the files that readers drop (`files`). Its code is a separate
//! WebAssembly module that is loaded on first use, through the entry points in this file.

mod checker;
mod commands;
mod controls_form;
mod desk;
pub mod dropping;
mod exam_files;
mod fields;
mod files;
mod folders;
mod insertions;
mod lecture;
mod mistakes;
mod moments;
mod panel;
mod question_form;
mod receipt;
mod step_form;
pub mod way_back;

use crate::learning::writing;
use crate::web::dom::remount::Remount;
use crate::web::dom::{frame, hosting, notice};
use crate::web::loading::Lazy;
use crate::web::state::{PageContext, Place, Tab, use_page};
use lecture::LecturePage;
use leptos::prelude::*;
use panel::SlidePanel;
use teaching::Lesson;
use wasm_split_helpers::{SplitLoaderError, wasm_split};

/// A command for the editor from elsewhere in the app. See `request`.
pub enum Task {
    /// Makes the page's run and moment a slide.
    AddRun(PageContext),
    AddStep(Place),
    /// Adds all steps of one of our lessons.
    AddChapter(&'static Lesson),
    PresentReadyLecture,
    EditReadyLecture,
    /// Opens a lesson as a further lecture.
    StartFrom(PageContext, &'static Lesson),
    /// Opens a text as a further lecture.
    Edit(String),
    OpenFiles(Vec<folders::Picked>),
    /// Opens a pasted lesson or course.
    OpenText(String),
}

/// The entry points of the lazily loaded module.
struct Authoring {
    page: fn() -> AnyView,
    panel: fn() -> AnyView,
    run: fn(Task),
}

#[wasm_split(authoring, fallible)]
fn authoring_module() -> Result<Authoring, SplitLoaderError> {
    Ok(Authoring {
        page: || view! { <LecturePage /> }.into_any(),
        panel: || view! { <SlidePanel /> }.into_any(),
        run: commands::run,
    })
}

/// The address of the lecture's page.
pub fn lecture_fragment() -> String {
    format!("#/{}", writing::SLUG)
}

#[component]
pub fn LectureScreen() -> impl IntoView {
    frame::set_screen("lecture");
    view! {
        <div class="contents">
            <Lazy load=authoring_module let:module>{(module.page)()}</Lazy>
        </div>
    }
}

/// The form of a slide's run. It is loaded when its tab is opened.
#[component]
pub fn WritingPanel() -> impl IntoView {
    let page = use_page();
    let is_open = Memo::new(move |_| page.tab() == Tab::Writing);
    let editor = || {
        view! {
            <div class="contents">
                <Lazy load=authoring_module let:module>{(module.panel)()}</Lazy>
            </div>
        }
    };
    view! {
        <div class="contents">
            <Remount on=is_open let:is_open>{is_open.then(editor)}</Remount>
        </div>
    }
}

/// Loads the editor, and gives it a task.
pub fn request(task: Task) {
    leptos::task::spawn_local(async move {
        match authoring_module().await {
            Ok(module) => (module.run)(task),
            Err(_) => notice::announce(hosting::recover().await),
        }
    });
}
