//! The lecture editor's commands that involve the simulation on the screen or lead to another page.
//!
//! A lecture is a lesson in Markdown that a teacher writes, and its slides are the lesson's steps.
//! The `Desk` holds the lecture that is being edited. A fragment is the part of a URL after `#`.

use super::desk::{Desk, use_desk};
use super::{Task, files, lecture_fragment, receipt, way_back};
use crate::learning::writing::{READY_LECTURE, Writing};
use crate::markup::address;
use crate::web::dom::{browser, notice};
use crate::web::loading::topics;
use crate::web::state::arrival::{Arrival, open_anew};
use crate::web::state::{PageContext, Place};
use teaching::Lesson;
use teaching::lesson::draft::DraftStep;
use teaching::lesson::{self, authoring, own};

/// Carries out what a button elsewhere in the app has requested.
pub fn run(task: Task) {
    let desk = use_desk();
    desk.catch_up();
    notice::dismiss();
    match task {
        Task::AddRun(page) => add(desk, run_as_slide(page).into_iter().collect()),
        Task::AddStep(place) => add(desk, step_as_slide(place).into_iter().collect()),
        Task::AddChapter(lesson) => add(desk, authoring::draft_of(lesson).steps),
        Task::PresentReadyLecture => {
            let teachers = address::as_fragment(&address::on_front_page(address::TEACHERS));
            present_from(teachers, &fragment_of(READY_LECTURE, 0));
        }
        Task::EditReadyLecture => edit(desk, READY_LECTURE.into(), 0),
        Task::StartFrom(page, lesson) => {
            let place = page.with_untracked(|state| state.lesson.step().and(state.lesson.place));
            let current_slide = place.map_or(0, |place| lesson.position_of(place.step));
            edit(desk, markdown_of(lesson), current_slide);
        }
        Task::Edit(text) => edit(desk, text, 0),
        Task::OpenFiles(list) => files::open_files(list),
        Task::OpenText(text) => files::open_text(text),
    }
}

/// The address at which a lecture plays from a slide, counted from 0.
pub fn fragment_of(text: &str, slide: usize) -> String {
    link::write(&own::link(&link::packed::pack(text), slide))
}

/// Presents a lecture in full screen. Leaving the presentation returns to the editor.
pub fn present(fragment: &str) {
    browser::fullscreen(true);
    present_from(lecture_fragment(), fragment);
}

fn present_from(origin: String, fragment: &str) {
    way_back::set(origin);
    open_anew(fragment, Some(Arrival::Present));
}

/// Opens a lecture with the Share dialog.
pub fn share(fragment: &str) {
    way_back::set(lecture_fragment());
    open_anew(fragment, Some(Arrival::Share));
}

fn markdown_of(lesson: &Lesson) -> String {
    match lesson.own {
        Some(user_written) => user_written.text.into(),
        None => lesson::write(&authoring::draft_of(lesson)),
    }
}

/// Opens a text as a lecture of its own, at one of its slides.
pub fn edit(desk: Desk, text: String, slide: usize) {
    desk.open_text(text);
    desk.select(slide);
    show_lecture_page();
}

fn show_lecture_page() {
    if !browser::exists(".lecture") {
        open_anew(&lecture_fragment(), None);
    }
}

/// Calls `Writing::undo` or `Writing::redo`. If the keyboard focus was among the thumbnails, it
/// moves to the slide that is selected afterwards.
pub fn step_history(desk: Desk, undo_or_redo: fn(&mut Writing)) {
    let had_focus = browser::focused_within(".lecture-slides, .receipt").is_some();
    desk.restructure(undo_or_redo);
    if had_focus {
        focus_selected();
    }
}

/// Focuses the selected thumbnail, or else the first button that adds a slide.
pub fn focus_selected() {
    browser::after_ms(0, || browser::focus("[data-slide] [aria-current], .add-slides button"));
}

pub fn tell_author(page: PageContext, message: &str) {
    page.update(|state| state.messages.say("My lecture", message));
}

/// The step that ends at the moment on the screen.
pub fn step_on_screen(page: PageContext) -> Option<DraftStep> {
    page.update(|state| state.pause());
    if let Some(what) = page.with_untracked(|state| state.run().data_missing_from_link()) {
        let why =
            format!("a slide has its data in its link, and this is too large for one: {what}");
        tell_author(page, &why);
        return None;
    }
    if page.is_comparing() {
        tell_author(page, "a slide shows one run, so it has only Run 1; make Run 2 the next slide");
    }
    page.run().with_untracked(|player| authoring::step_of_run(player, page.parts()))
}

fn run_as_slide(page: PageContext) -> Option<DraftStep> {
    Some(DraftStep { title: page.entry()?.meta.title.into(), ..step_on_screen(page)? })
}

/// A slide that refers to a step of a built-in lesson, or a copy of a step that a user has written.
fn step_as_slide(Place { lesson, step }: Place) -> Option<DraftStep> {
    if lesson.own.is_none() {
        return Some(DraftStep::referring_to(lesson, lesson.step(step)?));
    }
    authoring::draft_of(lesson).steps.into_iter().nth(lesson.position_of(step))
}

/// Adds slides at the end, and stays on the page.
fn add(desk: Desk, steps: Vec<DraftStep>) {
    if steps.is_empty() {
        return;
    }
    match add_slides(desk, steps) {
        Ok(added) => {
            // The message names the lecture, because the teacher may have many.
            let title = desk.with_untracked(|writing| link::shorten(writing.title()));
            let added = added.trim_end_matches('.');
            receipt::show(desk, format!("{added} of “{title}”."));
        }
        Err(refusal) => notice::announce(&refusal),
    }
}

/// Adds slides at the end. Either way, the result is a sentence for the teacher.
pub fn add_slides(desk: Desk, steps: Vec<DraftStep>) -> Result<String, String> {
    let count = steps.len();
    desk.restructure(|writing| writing.add_steps(steps)).map_err(|why| not_added(&why))?;
    let last = desk.with_untracked(|writing| writing.steps().len());
    Ok(match count {
        1 => format!("Added as slide {last}."),
        _ => format!("Added as slides {} to {last}.", last + 1 - count),
    })
}

pub fn not_added(why: &str) -> String {
    format!("Nothing was added: {why}.")
}

/// Opens the selected slide's simulation, paused at the slide's end, with its form beside it.
pub fn change_simulation(desk: Desk) {
    let Some(step) = desk.with_untracked(Writing::step) else { return };
    if topics::find(&step.topic).is_none() {
        return;
    }

    let link = step.link();
    let at = link.at.max(Some(step.until));
    let paused_at_end = link::Link { at, play: false, versus: None, ..link };
    notice::dismiss();
    open_anew(&link::write(&paused_at_end), Some(Arrival::Write));
}
